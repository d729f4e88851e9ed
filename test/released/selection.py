"""Chooses the released tests that must run: those that use only what was published, and that today's tests do not
repeat. Pure."""
import re
from functools import cache

from usage import Tree

# A test is left out if its code matches one of these.
LEFT_OUT = {
    'it needs a browser': r'playwright|chromium',
    'it needs the programs or data of another release': r'test/compat|LAST_RELEASE|build_release',
    "it reads or edits a node's data folder": r'/data-(\d|\$\w+)"?/|/data-[*?]|\b(find|grep) .*/data-',
    "it inspects a node's counters of bytes or compactions": r'\bmetric \S+ (\w*_bytes|log_cuts_total)',
    'it loads code into a program, or runs a program that is not published':
        r'preload_|\$BIN"?/test/(?!chaos/chaos_simulate\b)|\b(edit_row|hold_lock|power_cut|maitred_other_rules)\b',
    'it inspects or builds the sources':
        r'\$ROOT"?/(schemas|node|router|build)\b|git -C'
        r'|\btest/(chaos(?!/scenarios|/chaos_simulate\b)|sim|bench|machines)\b'
        r'|\bscripts/(lib|packaging|site|check|quickstart|optimise)\b',
}

# From the named test on, the tests of these suites build on what the earlier ones left behind, and so run with them.
ORDERED_FROM = {
    'grow': 'a fourth node joins, takes its share and leaves again under load',
    'replace': 'a wiped node under load: refused, replaced, and from then on it counts',
    'wedding': 'every call, every error, and the page with the keys',
    'worker': 'scripts/cluster starts a worker where it is configured',
}


@cache
def why_left_out(code: str) -> set[str]:
    return {why for why, pattern in LEFT_OUT.items() if re.search(pattern, code)}


@cache
def without_soname(text: str) -> str:
    """The library's number is no part of a program's source, so a test is the same with another one."""
    return re.sub(r'(libmaitre(?:\.so\.)?)\d+', r'\1', text)


def find_difference(released: Tree, today: Tree, suite: str, name: str) -> str:
    """What the released test uses that today's test of this name does not. Whatever was only added is no difference."""
    if name not in today.suite(suite).tests:
        return 'today has no such test'
    todays = today.all_of(suite, name)
    missing = released.all_of(suite, name) - todays
    if missing:
        alike = {(where, without_soname(text)) for where, text in todays}
        missing = {where for where, text in missing if (where, without_soname(text)) not in alike}
    return f'this differs: {", ".join(sorted(missing))}' if missing else ''


def find_left_out(released: Tree, suite: str, name: str) -> str:
    found = set().union(*(why_left_out(part.text) for part in released.code_of(suite, name)))
    return next((why for why in LEFT_OUT if why in found), '')


def choose(released: Tree, today: Tree, suite: str, listed: set[str]) -> dict[str, dict[str, str]]:
    """For each tier that has any, the tests to run and why. `listed` names those that are expected to fail."""
    names, was_long = list(released.suite(suite).tests), released.suite(suite).long_tests
    first_ordered = names.index(ORDERED_FROM[suite]) if suite in ORDERED_FROM else len(names)
    tiers = {}
    for name in names:
        why = 'exceptions.toml lists it' if name in listed else find_difference(released, today, suite, name)
        if not why or find_left_out(released, suite, name):
            continue
        is_long = name in was_long or name in today.suite(suite).long_tests
        chosen = tiers.setdefault('long' if is_long else 'standard', {})
        for earlier in names[first_ordered:names.index(name)]:
            if (name in was_long or earlier not in was_long) and not find_left_out(released, suite, earlier):
                chosen.setdefault(earlier, 'a later test builds on it')
        chosen[name] = why
    return tiers
