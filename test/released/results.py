"""Judges what a release's tests printed against the listed exceptions. Pure."""
import json
import re
from collections.abc import Iterator
from typing import NamedTuple


class Failure(NamedTuple):
    test: str  # of bats
    inner: str  # the test of a Node.js program that it ran, or empty
    output: str


def split_results(text: str, indent: str = '') -> Iterator[tuple[bool, str, str]]:
    """Yields (passed, name, output) for each result of a text in the Test Anything Protocol."""
    parts = re.split(rf'(?m)^{indent}(not ok|ok) \d+ (?:- )?(.*)\n', text + '\n')
    for verdict, name, output in zip(parts[1::3], parts[2::3], parts[3::3]):
        yield verdict == 'ok', name, output


def find_unfinished(program: str, files: dict[str, str]) -> list[str]:
    """The tests that a failed Node.js program did not reach. Node.js reports its crash only if no test had failed."""
    paths = set(re.findall(r"location: '.*/(test/cluster/.*\.mjs):", program))
    names = [name for path in sorted(paths) for name in re.findall(r'(?m)^test \("([^"\\#]+)"', files.get(path, ''))]
    reached = {name.split(' # ')[0] for _, name, _ in split_results(program, ' *')}
    return [name for name in names if name not in reached]


def read_failures(text: str, files: dict[str, str]) -> list[Failure]:
    """The innermost failures: a test of bats stands for itself unless its last Node.js program names failed tests."""
    failures = []
    for passed, name, output in split_results(text):
        if not passed:
            program = re.sub(r'(?m)^# ?', '', output).split('TAP version 13')[-1]
            inner = [Failure(name, *result[1:]) for result in split_results(program, ' *') if not result[0]]
            inner = [failure for failure in inner if 'subtestsFailed' not in failure.output]
            failures += inner or [Failure(name, '', output)]
            failures += [Failure(name, test, 'its program ended before it') for test in find_unfinished(program, files)]
    return failures


def summarise(output: str) -> str:
    """The first lines that say what failed."""
    lines = [line for line in output.split('\n')
             if line.strip(' #-') and not re.match(r' *(duration_ms|failureType|type:)', line)]
    return '\n'.join(f'    {line[:200]}' for line in lines[:8])


def is_only_growth(failure: Failure, failpoints_count: int) -> bool:
    """Whether a check that the tests cover everything failed only because today's programs have more."""
    if acted := re.search(r'points that acted: expected "(\d+)", got "(\d+)"', failure.output):
        return failpoints_count <= int(acted[2]) < int(acted[1])
    if failure.inner.startswith('every method is walked'):
        lists = dict(re.findall(r'(?m)^ *(expected|actual):\n((?: +\d+: .*\n)+)', failure.output))
        walked, todays = (set(re.findall(r': (.*)', lists.get(name, ''))) for name in ('actual', 'expected'))
        return walked < todays
    # Another check fails if a route is gone.
    return bool(re.search(r"(?m)^ *error: (\|-\s+|')(no test for \w+|examples that nobody has tried)", failure.output))


def describe(suite: str, failure: Failure) -> str:
    return (f'this released test fails: {failure.inner or failure.test}\n{summarise(failure.output)}\n'
            f'  If the release notes allow that, add this to exceptions.toml:\n    [[case.failure]]\n'
            f'    suite = "{suite}"\n    test = {json.dumps(failure.test)}\n    says = "a part of that message"')


def judge(suite: str, text: str, status: int, tests: list[str], listed: list[dict], files: dict[str, str],
          failpoints_count: int) -> list[str]:
    """What is wrong with a run of these tests that printed this text and ended with this status."""
    failures = read_failures(text, files)
    finished = len(list(split_results(text)))
    problems = []
    if finished != len(tests) or status != int(bool(failures)):
        problems.append(f'{finished} of {len(tests)} tests finished, and the suite ended with {status}')
    met = []
    for failure in failures:
        entries = [entry for entry in listed
                   if entry['test'] == failure.test and entry['says'] in f'{failure.inner}\n{failure.output}']
        met += entries
        if not entries and not is_only_growth(failure, failpoints_count):
            problems.append(describe(suite, failure))
    skipped = {name.split(' # skip')[0] for _, name, _ in split_results(text) if ' # skip' in name}
    return problems + [f'this listed failure did not occur; remove its entry: {entry["test"]}'
                       for entry in listed if entry not in met and entry['test'] in set(tests) - skipped]
