"""Finds all that a test uses: its body, the fixtures, the functions and variables that these name, the JavaScript that
they run, and the files and blocks of the manual that they read. Pure: it reads the texts that the caller provides.

Where the code leaves a doubt, the part counts as used.
"""
import posixpath
import re
from functools import cache
from typing import NamedTuple

import parts

FOLDER = 'test/cluster'
# The tests of libmaitre in tools/NAME.c, which a test runs by their names.
C_TESTS = ('library_api', 'sandbox_api')
SETUPS = ('setup_file', 'setup')


class Part(NamedTuple):
    where: str  # for people
    text: str


@cache
def words_of(code: str) -> frozenset[str]:
    return frozenset(re.findall(r'\w+', code))


@cache
def names_in(code: str) -> frozenset[str]:
    """The variables that shell code reads, and the words that can be commands: not --block, http:// or block.c."""
    return frozenset(re.findall(r'(?<![\w./-])\w+(?![\w.:/=-])', code) + re.findall(r'\$\{?#?(\w+)', code))


@cache
def paths_in(code: str) -> list[tuple[str, str]]:
    """The paths that the code opens, as opposed to those in its messages, each with the $ or { that continues it."""
    return re.findall(r'(?:ROOT"?/|\.\./|[="]|block )(README\.md|(?:client|test)/[\w/.-]+)([${]?)', code)


def find_blocks(page: str, text: str, code: str) -> list[Part]:
    """The blocks that the code names by heading, else by their first words, else by language; else the page."""
    blocks = [block for block in parts.read_page(text)
              if block.language in words_of(code) or not block.language and '^    ' in code]
    fenced = [block for block in blocks if block.language]
    used = [block for block in fenced if '^## ' in code  # which lists all headings
            or any(form % block.heading in code for form in ('"%s"', '## %s', '.md %s '))]
    if used and not re.search(r'block .*" \w+ (\d|\$)', code):  # no argument asks for a further block of a section
        used = list({(block.heading, block.language): block for block in reversed(used)}.values())
    used = used or [block for block in blocks if ' '.join(block.code.split()[:2]) in code]
    if not used and '```' in code.replace('\\', ''):
        used = fenced
    return [Part(f'{page}, "{block.heading}"', block.code) for block in used] if used else [Part(page, text)]


class Tree:
    """The tests of one commit. `files` maps the paths of the repository to their texts."""

    def __init__(self, files: dict[str, str]) -> None:
        self.files = files
        self.paths_below = cache(lambda start: [path for path in files if path.startswith(start)])
        self.definitions = cache(self.read_definitions)
        self.script_parts = cache(self.read_script_parts)

    def suites(self) -> list[str]:
        return sorted(posixpath.basename(path)[:-len('.bats')] for path in self.files if path.endswith('.bats'))

    def suite(self, name: str) -> parts.Shell:
        return parts.read_shell(self.files.get(f'{FOLDER}/{name}.bats', ''))

    def read_definitions(self, suite: str) -> tuple[dict[str, Part], list[str]]:
        """What the suite and its helpers define, and which of it is exported."""
        own = self.suite(suite)
        shells = [*(parts.read_shell(self.files[f'{FOLDER}/{name}.bash']) for name in own.loads), own]
        return ({name: Part(name, code) for shell in shells for name, code in shell.definitions.items()},
                [name for shell in shells for name in shell.exported])

    def shell_parts(self, suite: str, names: set[str]) -> set[Part]:
        definitions, _ = self.definitions(suite)
        used, reached = set(), names & definitions.keys()
        while reached:
            used |= reached
            reached = (set().union(*(names_in(definitions[name].text) for name in reached)) & definitions.keys()) - used
        return {definitions[name] for name in used}

    def read_script_parts(self, script: str) -> set[Part]:
        """The statements of a JavaScript file and of its imports, without the functions that nothing names."""
        paths = [script]
        for path in paths:  # which grows meanwhile
            imports = {posixpath.normpath(posixpath.join(posixpath.dirname(path), imported))
                       for imported in re.findall(r'(?:from|import) "(\.[^"]+)"', self.files[path])}
            paths += sorted(path for path in imports if path in self.files and path not in paths)
        statements = [(name, Part(path, code)) for path in paths
                      for name, code in parts.read_javascript(self.files[path])]
        used, reached = set(), {part for name, part in statements if not name or is_exported_by(part, script)}
        while reached:
            used |= reached
            words = set().union(*(words_of(part.text) for part in reached))
            reached = {part for name, part in statements if name in words} - used
        return used

    def neighbour_parts(self, body: str, shell: set[Part]) -> set[Part]:
        """What the test runs from a folder beside it, as in `node FOLDER/$1.mjs` with `mjs NAME` in its body."""
        used = set()
        for code in (part.text for part in shell if 'DIRNAME' in part.text):
            for folder in re.findall(r'DIRNAME"?/(\w+/|\w+\.mjs)', code):
                for path in self.paths_below(f'{FOLDER}/{folder}'):
                    if stem_of(path) in words_of(code) or stem_of(path) in names_in(body) and '$1.mjs' in code:
                        used |= self.script_parts(path) if path.endswith('.mjs') else {Part(path, self.files[path])}
        return used

    def file_parts(self, pieces: list[str]) -> set[Part]:
        starts = {start for piece in pieces for start in paths_in(piece)}
        starts |= {(f'{FOLDER}/tools/{name}.c', '') for name in C_TESTS if any(name in piece for piece in pieces)}
        code, used = '\n'.join(sorted(pieces)) if starts else '', set()
        for start, continued in starts:
            for path in self.paths_below(start):
                if continued and stem_of(path) not in words_of(code):
                    continue
                if not path.endswith('.md'):
                    used.add(Part(path, self.files[path]))
                elif not continued or posixpath.basename(path) in code or continued == '{':
                    used.update(find_blocks(path, self.files[path], code))
        return used

    def code_of(self, suite: str, test: str) -> set[Part]:
        """The code that decides whether the test passes. That is not the teardown, which only cleans up."""
        body = self.suite(suite).tests[test]
        definitions, exported = self.definitions(suite)
        shell = {Part('its body', body), *self.shell_parts(suite, {*SETUPS, *exported, *names_in(body)})}
        absent = {Part(name, '') for name in SETUPS if name not in definitions}  # so that a new one differs
        return shell | absent | self.neighbour_parts(body, shell)

    def all_of(self, suite: str, test: str) -> set[Part]:
        code = self.code_of(suite, test)
        return code | self.file_parts([part.text for part in code])


def stem_of(path: str) -> str:
    return posixpath.basename(path).split('.')[0]


def is_exported_by(part: Part, script: str) -> bool:
    """The test may call what the file that it names exports."""
    return part.where == script and part.text.startswith('export ')
