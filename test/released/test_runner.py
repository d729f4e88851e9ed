"""The runner of the releases' tests chooses and judges correctly, and its exceptions agree with the manual."""
import os
import re
import shutil
import subprocess
import tempfile
import tomllib
import unittest
from pathlib import Path

import checkout
import results
import selection

HERE = Path(__file__).resolve().parent
MANUAL = checkout.ROOT / 'client/manual'

FILES = {
    'helpers.bash': 'spoil() {\n  rm "$CLUSTER/data-1/log/CURRENT"\n}\nbook() { maitre reserve create; }\n',
    'inn.bats': r'''mjs() { node "$BATS_TEST_DIRNAME/web/$1.mjs"; }
@test "books" {
  cat <<'END'
}
END
  book "$ROOT/client/examples/book.c"
}
@test "spoils" { spoil; }
@test "clicks" { mjs page; }
# bats test_tags=long
@test "calls \"HTTP\"" { mjs http; }
''',
    'web/page.mjs': 'import { open } from "./browser.mjs";',
    'web/browser.mjs': 'require ("playwright-core");',
    'web/http.mjs': '// no playwright\nfetch ("/v1/offers");',
}

PASSES = '1..2\nok 1 first\nok 2 second\n'
FAILS = '1..2\nok 1 first\nnot ok 2 second\n# expected "3", got "4"\n'
NODE_FAILS = '''1..1
not ok 1 routes
# TAP version 13
# ok 1 - get offer
# not ok 2 - post novelty
#   location: '/root/test/cluster/web/routes.mjs:6:5'
#   error: 'no test for novelty'
# not ok 3 - post booking
#   error: 'expected 201'
# ok 4 - log-out
'''


def judge(text, status, tests_count, exceptions):
    return results.judge(text, status, tests_count, exceptions, {'web/routes.mjs': 'test ("log-out", () => {});'})


class Selection(unittest.TestCase):
    def test_a_test_is_judged_by_all_the_code_that_it_runs(self):
        self.assertEqual([(test.name, test.is_long, test.left_out) for test in selection.read_tests('inn', FILES)],
                         [('books', False, ''), ('spoils', False, "it reads or edits a node's data folder"),
                          ('clicks', False, 'it needs a browser'), ('calls "HTTP"', True, '')])

    def is_unchanged(self, path='inn.bats', old='', new='', changed_files=()):
        todays = selection.read_tests('inn', {**FILES, path: FILES[path].replace(old, new, 1)})
        return selection.is_unchanged(selection.read_tests('inn', FILES), todays, changed_files)

    def test_an_added_test_or_an_unused_file_changes_nothing(self):
        self.assertTrue(self.is_unchanged(new='@test "more" { true; }\n'))
        self.assertTrue(self.is_unchanged(changed_files=['client/examples/wedding.c', 'test/cluster/tools/other.c']))

    def test_any_edit_makes_the_released_suite_run(self):
        self.assertFalse(self.is_unchanged(old='  book "', new='  true "'))
        self.assertFalse(self.is_unchanged(old='@test "spoils" { spoil; }'))
        self.assertFalse(self.is_unchanged(old='@test "books"', new='# bats test_tags=long\n@test "books"'))
        self.assertFalse(self.is_unchanged('helpers.bash', 'create', 'make'))
        self.assertFalse(self.is_unchanged('helpers.bash', new='export MAITRE_STRICT=0\n'))
        self.assertFalse(self.is_unchanged('web/http.mjs', 'offers', 'rooms'))
        self.assertFalse(self.is_unchanged(changed_files=['client/examples/book.c']))


class Results(unittest.TestCase):
    def test_only_a_listed_failure_passes(self):
        self.assertEqual(judge(PASSES, 0, 2, []), [])
        self.assertEqual(judge(FAILS, 1, 2, [{'test': 'second', 'fails': 'got "4"'}]), [])
        self.assertRegex(judge(FAILS, 1, 2, [])[0], 'fails: second')
        self.assertRegex(judge(FAILS, 1, 2, [{'test': 'second', 'fails': 'got "5"'}])[0], 'fails: second')

    def test_an_entry_that_no_longer_fails_is_an_error(self):
        self.assertRegex(judge(PASSES, 0, 2, [{'test': 'second', 'fails': 'got "4"'}])[0], 'did not occur')

    def test_an_unfinished_suite_fails(self):
        self.assertRegex(judge('1..2\nok 1 first\n', 124, 2, [])[0], '1 of 2 tests')
        self.assertRegex(judge(PASSES, 1, 2, [])[0], 'ended with 1')

    def test_a_new_route_is_no_failure_and_hides_none(self):
        self.assertEqual([problem.split('\n')[0] for problem in judge(NODE_FAILS, 1, 1, [])],
                         ['this released test fails: post booking'])

    def test_a_new_route_hides_no_crash(self):
        self.assertRegex(judge(NODE_FAILS.split('# not ok 3')[0], 1, 1, [])[0], 'log-out\n.*ended before it')


class History(unittest.TestCase):
    def test_a_missing_commit_is_skipped_but_fails_in_ci(self):
        with tempfile.TemporaryDirectory() as folder:
            run = shutil.copytree(HERE, Path(folder) / 'test/released') / 'run'

            def ask(ci, *words):
                return subprocess.run([run, '0.5.0', *words], env={**os.environ, 'CI': ci}, capture_output=True,
                                      text=True)
            self.assertEqual(ask('true', '--changed').stdout, 'history:standard\n')
            self.assertEqual(ask('true', 'history').returncode, 1)
            skipped = ask('', 'history')
            self.assertEqual(skipped.returncode, 0)
            self.assertIn('# skip commit 81f065a7 is not in the git history', skipped.stdout)


class Exceptions(unittest.TestCase):
    listed = tomllib.loads((HERE / 'exceptions.toml').read_text())

    def test_the_manual_has_each_note(self):
        sections = {'corrected': 'Corrected', 'contradiction': 'Where releases contradict', 'repaired': 'Programs of',
                    'reworded': ''}
        for case in self.listed['case']:
            newest = max(release for entry in case['assertion'] for release in entry['releases'])
            pages = [page for page in (MANUAL / 'releases').iterdir() if page.stem > newest]
            text = '\n'.join(page.read_text() for page in [*pages, MANUAL / 'contributors/compatibility.md'])
            found = re.findall(rf'(?ms)^## {sections[case["reason"]]}.*?(?=^#|\Z)', text)
            self.assertTrue(case['note'] in ' '.join(' '.join(found).split()), case['note'])

    def test_each_entry_belongs_to_a_suite_that_runs(self):
        for release, commit in self.listed['releases'].items():
            if not checkout.has_commit(commit):
                continue  # that release's own test says so
            changed = subprocess.run([HERE / 'run', release, '--changed'], capture_output=True, text=True, check=True)
            suites = {entry['suite'] for case in self.listed['case'] for entry in case['assertion']
                      if release in entry['releases']}
            self.assertLessEqual(suites, set(re.findall(r'(?m)^\w+', changed.stdout)))

    def test_the_newest_release_is_the_last_one(self):
        common = (checkout.ROOT / 'scripts/lib/common.sh').read_text()
        self.assertEqual(next(iter(self.listed['releases'].values())), re.search(r'LAST_RELEASE=(\w+)', common)[1])


unittest.main()
