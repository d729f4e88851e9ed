"""The runner of the last release's tests chooses and judges correctly, and its exceptions agree with the manual."""
import os
import re
import shutil
import subprocess
import tempfile
import tomllib
import unittest
from pathlib import Path
from unittest import mock

import checkout
import results
import selection
from usage import Tree

HERE = Path(__file__).resolve().parent
COMMIT = checkout.last_release()

HELPERS, INN, PAGE = 'test/cluster/helpers.bash', 'test/cluster/inn.bats', 'client/manual/inn.md'
HTTP, RIG = 'test/cluster/web/http.mjs', 'test/cluster/web/rig.mjs'
FILES = {
    HELPERS: r'''export PATIENCE=6
spoil() {
  rm "$CLUSTER/data-1/log/CURRENT"
}
book() { maitre reserve create "$ROOM"; } # the guest's
block() { cat "$ROOT/$1"; }
cleanup() { true; }
''',
    INN: r'''load helpers
ROOM='Double
room'
teardown() { cleanup; }
mjs() { node "$BATS_TEST_DIRNAME/web/$1.mjs"; }
@test "books" {
  # A program.
  cat <<'END'
#include <maitre.h>
}
END
  book "$ROOT/client/examples/book.c" libmaitre.so.0
}
@test "spoils" { spoil; }
@test "upgrades" { tar -xf "$ROOT/test/compat/old.tar"; }
@test "clicks" { mjs page; }
@test "reads" { block client/manual/inn.md "Rooms" sh; }
# bats test_tags=long
@test "calls \"HTTP\"" { mjs http; }
''',
    'test/cluster/web/page.mjs': 'import { open } from "./browser.mjs";',
    'test/cluster/web/browser.mjs': 'require ("playwright-core");',
    HTTP: '''// no playwright
import { get } from "./rig.mjs";
const routes = {
  offers: "/v1/offers",
};
test ("offers", () => {
  get (routes.offers, "see client/manual/inn.md");
});
''',
    RIG: '/** Reads. */\nexport const get = (path) => fetch (path);\nexport function put () { return 1; }\n',
    PAGE: '## Rooms\n\nProse.\n\n```sh\nmaitre rooms\n```\n\n```sh\nsecond\n```\n\n'
          '## Tables\n\n```sh\nmaitre tables\n```\n',
    'client/examples/book.c': 'int main;',
    'client/examples/other.c': 'int other;',
}
BOOKS, READS, CALLS = 'books', 'reads', 'calls "HTTP"'


def choose(*edits, listed=()):
    """The tests of each tier after today's files have had these edits."""
    files = dict(FILES)
    for path, old, new in edits:
        assert old in files[path], old
        files[path] = files[path].replace(old, new, 1)
    return {tier: list(tests) for tier, tests in selection.choose(Tree(FILES), Tree(files), 'inn', set(listed)).items()}


class Selection(unittest.TestCase):
    def test_a_test_is_left_out_for_any_code_that_it_runs(self):
        tree = Tree(FILES)
        self.assertEqual({name: why for name in tree.suite('inn').tests
                          if (why := selection.find_left_out(tree, 'inn', name))},
                         {'spoils': "it reads or edits a node's data folder", 'clicks': 'it needs a browser',
                          'upgrades': 'it needs the programs or data of another release'})
        self.assertEqual(choose((HELPERS, 'CURRENT', 'LOCK')), {})

    def test_what_a_test_does_not_use_brings_nothing_back(self):
        for edit in [(INN, '@test "spoils"', '@test "more" { true; }\n@test "spoils"'),
                     (INN, '# A program.', '# Another.\n\n  # And more.'),
                     (INN, '@test "books"', '# bats test_tags=long\n@test "books"'),
                     (INN, 'load helpers', '# bats file_tags=release\nload helpers\nYEAR=2050'),
                     (INN, '# bats test_tags=long\n', ''),
                     (INN, 'libmaitre.so.0', 'libmaitre.so.1'),
                     (HELPERS, '', 'export TIER=long\nmore() { true; }\n'),
                     (HELPERS, "the guest's", 'a room'),
                     (HELPERS, '{ true; }', '{ false; }'),
                     (HTTP, 'test (', 'test ("more", () => {\n  put ();\n});\ntest ('),
                     (HTTP, '{ get }', '{ get, put }'),
                     (HTTP, '\n};', '\n  rooms: "/v1/rooms",\n};'),
                     (RIG, 'return 1', 'return 2'),
                     (RIG, 'Reads.', 'Gets.'),
                     (PAGE, 'Prose', 'Text'),
                     (PAGE, 'second', 'third'),
                     (PAGE, 'maitre tables', 'maitre seats'),
                     ('client/examples/other.c', 'other', 'another')]:
            with self.subTest(edit):
                self.assertEqual(choose(edit), {})

    def test_an_edit_brings_back_exactly_the_tests_that_use_it(self):
        books, calls = {'standard': [BOOKS]}, {'long': [CALLS]}
        everything = {'standard': [BOOKS, READS], 'long': [CALLS]}
        for *edit, expected in [(INN, '  book "', '  true "', books),
                                (INN, '"books"', '"reserves"', books),
                                (INN, '<maitre.h>', '<maitred.h>', books),
                                (INN, "room'", "bed'", books),
                                (INN, 'mjs()', 'book() { true; }\nmjs()', books),
                                (HELPERS, 'create', 'make', books),
                                ('client/examples/book.c', 'main', 'start', books),
                                (PAGE, 'maitre rooms', 'maitre units', {'standard': [READS]}),
                                (HTTP, '/v1/offers', '/v2/offers', calls),
                                (HTTP, '  get (', '  prepare ();\n  get (', calls),
                                (RIG, 'fetch (path)', 'fetch (path, headers)', calls),
                                (HELPERS, 'PATIENCE=6', 'PATIENCE=60', everything),
                                (INN, 'mjs()', 'setup() { export LENIENT=1; }\nmjs()', everything)]:
            with self.subTest(edit):
                self.assertEqual(choose(edit), expected)

    def test_a_test_that_is_long_today_runs_in_the_long_tier(self):
        for tag in '# bats test_tags=long', '# bats file_tags=release':
            self.assertEqual(choose((INN, '@test "books"', f'{tag}\n@test "books"'), (HELPERS, 'create', 'make')),
                             {'long': [BOOKS]})

    def test_a_listed_test_runs_although_it_is_repeated(self):
        self.assertEqual(choose(listed=[READS]), {'standard': [READS]})

    def test_a_test_of_an_ordered_suite_runs_with_those_before_it(self):
        with mock.patch.dict(selection.ORDERED_FROM, inn=READS):
            self.assertEqual(choose((HTTP, 'v1', 'v2')), {'long': [READS, CALLS]})
        with mock.patch.dict(selection.ORDERED_FROM, inn=BOOKS):
            self.assertEqual(choose((PAGE, 'rooms', 'units')), {'standard': [BOOKS, READS]})
            self.assertEqual(choose((HTTP, 'v1', 'v2')), {'long': [BOOKS, READS, CALLS]})


PASSES = '1..2\nok 1 first\nok 2 second\n'
FAILS = '1..2\nok 1 first\nnot ok 2 second\n# expected "3", got "4"\n'
NODE_FAILS = '''1..2
ok 1 first
not ok 2 second
# TAP version 13
# ok 1 - get offer
# not ok 2 - post novelty
#   location: '/root/test/cluster/web/routes.mjs:6:5'
#   error: 'no test for novelty'
# not ok 3 - post booking
#   error: 'expected 201'
# ok 4 - log-out
'''
WALK_FAILS = '''1..2
ok 1 first
not ok 2 second
# TAP version 13
# not ok 1 - every method is walked
#   expected:
#     0: 'auth.Login'
#     1: 'auth.New'
#     2: 'auth.Newer'
#   actual:
#     0: '%s'
#   operator: 'deepStrictEqual'
'''


def judge(text, status, says=None, test='second'):
    return results.judge('inn', text, status, ['first', 'second'], [{'test': test, 'says': says}] if says else [],
                         {'test/cluster/web/routes.mjs': 'test ("log-out", () => {});'}, failpoints_count=131)


class Results(unittest.TestCase):
    def test_only_a_listed_failure_passes(self):
        self.assertEqual(judge(PASSES, 0), [])
        self.assertEqual(judge(FAILS, 1, 'got "4"'), [])
        self.assertEqual(judge(NODE_FAILS, 1, 'post booking'), [])
        self.assertRegex(judge(FAILS, 1)[0], '(?s)fails: second.*suite = "inn"\n *test = "second"')
        self.assertRegex(judge(FAILS, 1, 'got "5"')[0], 'fails: second')

    def test_a_listed_failure_must_occur_where_its_test_runs(self):
        self.assertRegex(judge(PASSES, 0, 'got "4"')[0], 'did not occur')
        self.assertEqual(judge(PASSES, 0, 'got "4"', test='of the other tier'), [])
        self.assertEqual(judge(PASSES.replace('second', 'second # skip sanitized'), 0, 'got "4"'), [])

    def test_an_unfinished_suite_fails(self):
        self.assertRegex(judge('1..2\nok 1 first\n', 124)[0], '1 of 2 tests')
        self.assertRegex(judge(PASSES, 1)[0], 'ended with 1')

    def test_a_new_route_is_no_failure_and_hides_none(self):
        self.assertEqual([problem.split('\n')[0] for problem in judge(NODE_FAILS, 1)],
                         ['this released test fails: post booking'])

    def test_a_new_route_hides_no_crash(self):
        self.assertRegex(judge(NODE_FAILS.split('# not ok 3')[0], 1)[0], 'log-out\n.*ended before it')

    def test_a_new_method_hides_no_lost_one(self):
        self.assertEqual(judge(WALK_FAILS % 'auth.Login', 1), [])
        self.assertRegex(judge(WALK_FAILS % 'auth.Lost', 1)[0], 'fails: every method')

    def test_at_least_the_released_number_of_failpoints_must_act(self):
        acted = FAILS.replace('expected "3", got "4"', 'points that acted: expected "140", got "%d"')
        self.assertEqual(judge(acted % 131, 1), [])
        self.assertRegex(judge(acted % 130, 1)[0], 'fails: second')


class History(unittest.TestCase):
    def test_a_missing_commit_is_skipped_but_fails_in_ci(self):
        with tempfile.TemporaryDirectory() as folder:
            run = shutil.copytree(HERE, Path(folder) / 'test/released') / 'run'
            shutil.copytree(checkout.ROOT / 'scripts/lib', Path(folder) / 'scripts/lib')

            def ask(ci, *words):
                return subprocess.run([run, *words], env={**os.environ, 'CI': ci}, capture_output=True, text=True)
            self.assertRegex(ask('true').stdout, '^history\tstandard\t')
            self.assertEqual(ask('true', 'history').returncode, 1)
            skipped = ask('', 'history')
            self.assertEqual(skipped.returncode, 0)
            self.assertIn(f'# skip commit {COMMIT} is not in the git history', skipped.stdout)

    @unittest.skipUnless(checkout.has_commit(COMMIT), 'released_history says why')
    def test_all_failpoints_of_the_release_are_counted(self):
        header = checkout.git('show', f'{COMMIT}:node/failpoint/failpoint_points.h').decode()
        self.assertEqual(checkout.count_failpoints(COMMIT),
                         header.count('\nPOINT (') - header.count('"mend",') - header.count('"rot",'))


class Exceptions(unittest.TestCase):
    cases = tomllib.loads((HERE / 'exceptions.toml').read_text()).get('case', [])

    def test_each_case_has_an_allowed_reason_and_quotes_the_coming_release_notes(self):
        header = (checkout.ROOT / 'client/include/maitre.h').read_text()
        version = '.'.join(re.findall(r'#define MAITRE_VERSION_(?:MAJOR|MINOR|PATCH) +(\d+)', header))
        notes = ' '.join((checkout.ROOT / f'client/manual/releases/{version}.md').read_text().split())
        for case in self.cases:
            self.assertIn(case['reason'], ['corrected', 'removed'])
            self.assertTrue(case['note'] and case['note'] in notes, f'the notes of {version} lack: {case["note"]}')
            self.assertIn(case.keys() - {'reason', 'note'}, [{'failure'}, {'patch'}, {'failure', 'patch'}])

    @unittest.skipUnless(checkout.has_commit(COMMIT), 'released_history says why')
    def test_each_listed_failure_is_of_a_test_that_runs(self):
        chosen = subprocess.run([HERE / 'run'], capture_output=True, text=True, check=True).stdout
        runs = set(re.findall(r'(?m)^(\w+)\t\w+\t(.*)\t', chosen))
        for entry in (entry for case in self.cases for entry in case.get('failure', [])):
            self.assertIn((entry['suite'], entry['test']), runs)
            self.assertTrue(entry['says'])


unittest.main()
