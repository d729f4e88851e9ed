"""Judges what a release's tests printed against the listed exceptions. Pure."""
import re
from typing import NamedTuple

from selection import COUNTS_ROUTES


class Failure(NamedTuple):
    test: str  # of bats, or of a Node.js program that such a test ran
    output: str


def split_results(text, indent=''):
    """Yields (passed, name, output) for each result of a text in the Test Anything Protocol."""
    parts = re.split(rf'(?m)^{indent}(not ok|ok) \d+ (?:- )?(.*)\n', text + '\n')
    for verdict, name, output in zip(parts[1::3], parts[2::3], parts[3::3]):
        yield verdict == 'ok', name, output


def find_unfinished(program, files):
    """The tests that a failed Node.js program did not reach. Node.js reports its crash only if no test had failed."""
    paths = set(re.findall(r"location: '.*/test/cluster/(.*\.mjs):", program))
    names = [name for path in sorted(paths) for name in re.findall(r'(?m)^test \("([^"\\#]+)"', files.get(path, ''))]
    reached = {name.split(' # ')[0] for _, name, _ in split_results(program, ' *')}
    return [Failure(name, 'its program ended before it') for name in names if name not in reached]


def read_failures(text, files):
    """The innermost failures: a test of bats stands for itself unless its last Node.js program names failed tests."""
    failures = []
    for passed, name, output in split_results(text):
        if not passed:
            program = re.sub(r'(?m)^# ?', '', output).split('TAP version 13')[-1]
            inner = [Failure(*result[1:]) for result in split_results(program, ' *') if not result[0]]
            inner = [failure for failure in inner if 'subtestsFailed' not in failure.output]
            failures += (inner or [Failure(name, output)]) + find_unfinished(program, files)
    return failures


def summarise(output):
    """The first lines that say what failed."""
    lines = [line for line in output.split('\n') if line.strip(' #-') and not re.match(r' *(duration_ms|failureType)', line)]
    return '\n'.join(f'    {line[:200]}' for line in lines[:8])


def judge(text, status, tests_count, exceptions, files):
    """What is wrong with a run that printed this text and ended with this status; nothing if it is as listed."""
    failures = read_failures(text, files)
    finished = len(list(split_results(text)))
    problems = []
    if finished != tests_count or status != int(bool(failures)):
        problems.append(f'{finished} of {tests_count} tests finished, and the suite ended with {status}')
    met = []
    for failure in failures:
        entries = [entry for entry in exceptions if entry['test'] == failure.test and entry['fails'] in failure.output]
        met += entries
        if not entries and not COUNTS_ROUTES.search(failure.test + failure.output):
            problems.append(f'this released test fails: {failure.test}\n{summarise(failure.output)}')
    return problems + [f'this listed failure did not occur; remove its entry: {entry["test"]}'
                       for entry in exceptions if entry not in met]
