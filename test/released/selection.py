"""Which tests of a release use only what that release published. Pure: it reads texts that the caller provides.

A test is judged by all the code that it can run: its body, its file's fixtures, the shell functions that these name,
and the JavaScript files that they start or import.
"""
import posixpath
import re
from functools import cache
from typing import NamedTuple

# A test is left out if its code matches one of these.
LEFT_OUT = {
    'it needs a browser': r'playwright|chromium',
    "it reads or edits a node's data folder": r'/data-(\d|\$\w+)"?/|/data-[*?]|\b(find|grep) .*/data-',
    "it inspects a node's counters of bytes or compactions": r'\bmetric \S+ (\w*_bytes|log_cuts_total)',
    'it loads code into a program, or runs a program that is not published':
        r'preload_|\$BIN"?/test/(?!chaos/chaos_simulate\b)|\b(edit_row|hold_lock|power_cut|maitred_other_rules)\b',
    'it inspects the sources or the build':
        r'\$ROOT"?/(schemas|node|router|build)\b|git -C|\btest/(chaos(?!/scenarios|/chaos_simulate\b)|sim|bench|machines)\b'
        r'|\bscripts/(lib|packaging|site|check|quickstart)\b',
}

# A failure with one of these messages says only that today's programs have more routes, methods or kinds of failpoint.
COUNTS_ROUTES = re.compile(r'no test for \w+|examples that nobody has tried|every method is walked'
                           r'|points that acted: expected "\d{3}", got "\d{3}"')

FIXTURES = ('setup_file', 'setup', 'teardown', 'teardown_file')


class Test(NamedTuple):
    name: str
    is_long: bool
    left_out: str  # why, or empty
    code: str


def split_blocks(text):
    """Yields (head, code, tags) for each test and function that begins in the first column, and (None, line, '')."""
    lines, at = text.split('\n'), 0
    while at < len(lines):
        head, end = re.match(r'@test "((?:[^"\\]|\\.)*)" \{|(\w+)\(\) [{(]', lines[at]), at
        if head and not re.search(r'[;&] [})]( +#.*)?$|\) [})]$', lines[at]):
            end = find_end(lines, at)
        yield head, '\n'.join(lines[at:end + 1]), lines[at - 1] if at else ''
        at = end + 1


def find_end(lines, at):
    """The line that closes the block. A here-document may have a brace in its first column too."""
    marker = None
    for end in range(at, len(lines)):
        if marker:
            marker = None if lines[end] == marker else marker
        elif end > at and re.match(r'[})]', lines[end]):
            return end
        elif here := re.search(r"(?<!<)<<'?([A-Z]+)'?", lines[end]):
            marker = here[1]
    raise ValueError(f'this block has no end: {lines[at]}')


@cache
def without_comments(code):
    return re.sub(r'(?m)^\s*(#|//).*$', '', code)


@cache
def words_of(piece):
    return frozenset(re.findall(r'\w+', piece))


@cache
def matches(pattern, piece):
    return re.search(pattern, piece) is not None


def with_functions(pieces, functions):
    pieces = list(pieces)
    for piece in pieces:  # which grows meanwhile
        pieces += [functions[name] for name in sorted(words_of(piece) & functions.keys())
                   if functions[name] not in pieces]
    return pieces


def with_scripts(pieces, files):
    """Adds FOLDER/NAME.mjs and its imports if the code has both parts, as in `node FOLDER/$1.mjs` and `mjs NAME`."""
    code = '\n'.join(pieces)
    paths = [path for folder in re.findall(r'DIRNAME"?/(\w+)/', code) for word in sorted(words_of(code))
             if (path := f'{folder}/{word}.mjs') in files]
    for path in paths:  # which grows meanwhile
        imports = {posixpath.normpath(posixpath.join(posixpath.dirname(path), imported))
                   for imported in re.findall(r'from "(\.[^"]+)"', files[path])}
        paths += sorted(imports & files.keys() - set(paths))
    return pieces + [without_comments(files[path]) for path in paths]


def top_level(blocks):
    return '\n'.join(code for head, code, _ in blocks if not head and without_comments(code))


def read_tests(suite, files):
    """The tests of SUITE.bats. `files` maps the paths below test/cluster to their texts."""
    text = files[f'{suite}.bats']
    blocks, helpers = list(split_blocks(text)), list(split_blocks(files['helpers.bash']))
    functions = {head[2]: without_comments(code) for head, code, _ in [*helpers, *blocks] if head and head[2]}
    shared = '\n'.join([top_level(blocks), *(functions.get(name, '') for name in FIXTURES)])
    tests = []
    for head, body, tags in blocks:
        if head and head[1]:
            body = without_comments(body[head.end():])
            pieces = with_scripts(with_functions([shared, body], functions), files)
            why = next((why for why, pattern in LEFT_OUT.items() if any(matches(pattern, one) for one in pieces)), '')
            is_long = '# bats file_tags=long' in text or tags == '# bats test_tags=long'
            tests.append(Test(re.sub(r'\\(.)', r'\1', head[1]), is_long, why, '\n'.join([top_level(helpers), *pieces])))
    if len(tests) != len(re.findall(r'(?m)^@test ', text)):
        raise ValueError(f'not all tests of {suite}.bats were recognised')
    return tests


@cache
def paths_in(code):
    """The files and folders that the code names. JavaScript may import its neighbours."""
    named = re.findall(r'\b(?:README\.md|(?:client|node|router|test/chaos|test/compat)/[\w/.-]+)', code)
    return tuple(re.sub(r'\w+\.mjs$', '', path) for path in named)


def uses_file(code, path):
    if path.startswith('test/cluster/'):
        return posixpath.basename(path).split('.')[0] in words_of(code)
    return path.startswith(paths_in(code))


def is_unchanged(released, todays, changed_files):
    """Whether today's suite has all these tests, with the same code and files and in no later tier."""
    by_name = {test.name: test for test in todays}
    return all(test.name in by_name and by_name[test.name].code == test.code
               and by_name[test.name].is_long <= test.is_long
               and not any(uses_file(test.code, path) for path in changed_files) for test in released)
