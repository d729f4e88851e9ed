"""Splits shell files, JavaScript files and manual pages into the parts that a test can use. Pure.

The parts have no comments. This relies on the tests' layout: whatever is at the top level begins in the first column.
"""
import re
from functools import cache
from typing import NamedTuple

QUOTED = r'''\\.|'[^']*'|"(?:[^"\\]|\\.)*"'''
SHELL_HEAD = re.compile(r'@test "((?:[^"\\]|\\.)*)" \{|(\w+)\(\) [{(]|(export )?(\w+)=|load (\w+)$')
LONG_TAG = r'# bats %s_tags=.*\b(long|release)\b'


class Shell(NamedTuple):
    tests: dict[str, str]  # the bodies by name, in their order
    long_tests: set[str]
    definitions: dict[str, str]  # functions and variables
    exported: list[str]
    loads: list[str]


class Block(NamedTuple):
    heading: str
    language: str  # empty if the block is indented
    code: str


def without_comments(text: str, sign: str) -> list[str]:
    """The lines, of which those that had only a comment are empty."""
    comment = re.compile(rf'''((?:[^'"`\\]|{QUOTED}|`[^`]*`)*?)(?:^|\s+){sign}(?: |$)''')
    return [found[1].rstrip() if sign in line and (found := comment.match(line)) else line for line in text.split('\n')]


def find_end(lines: list[str], at: int) -> int:
    """The line that closes the block. A here-document may have a brace in its first column too."""
    if re.search(r'[;&] [})]$|\) [})]$', lines[at]):
        return at
    marker = None
    for end in range(at, len(lines)):
        if marker:
            marker = None if lines[end] == marker else marker
        elif end > at and lines[end].startswith(('}', ')')):
            return end
        elif '<<' in lines[end] and (here := re.search(r"(?<!<)<<'?([A-Z]+)'?", lines[end])):
            marker = here[1]
    raise ValueError(f'this block has no end: {lines[at]}')


def find_assignment_end(lines: list[str], at: int) -> int:
    assignment = re.match(rf'''(?s)(?:[^'"\\\n]|{QUOTED})*''', '\n'.join(lines[at:]))[0]
    return at + assignment.count('\n')


@cache
def read_shell(text: str) -> Shell:
    shell, written, lines, at = Shell({}, set(), {}, [], []), text.split('\n'), without_comments(text, '#'), 0
    is_long = re.search(LONG_TAG % 'file', text)
    while at < len(lines):
        end = at
        if head := SHELL_HEAD.match(lines[at]):
            test, function, export, variable, loaded = head.groups()
            end = at if loaded else find_assignment_end(lines, at) if variable else find_end(lines, at)
            code = '\n'.join(filter(None, lines[at:end + 1]))
            if test:
                name = re.sub(r'\\(.)', r'\1', test)
                shell.tests[name] = code[head.end():]
                if is_long or re.match(LONG_TAG % 'test', written[at - 1]):
                    shell.long_tests.add(name)
            elif loaded:
                shell.loads.append(loaded)
            else:
                shell.definitions[function or variable] = code
                shell.exported.extend([variable] if export else [])
        at = end + 1
    if len(shell.tests) != text.count('\n@test ') + text.startswith('@test '):
        raise ValueError(f'not all tests were recognised in the file with this test: {next(iter(shell.tests), "")}')
    return shell


@cache
def read_javascript(text: str) -> list[tuple[str, str]]:
    """The statements but for the imports, each with its name if it defines a function. A table is split by its rows."""
    lines = without_comments(re.sub(r'(?s)/\*\* .*?\*/ ?', '', text), '//')
    statements = []
    for statement in re.split(r'\n(?=[^\s})\]`])', '\n'.join(line for line in lines if line.strip())):
        function = re.match(r'(?:export )?(?:(?:async )?function\*? (\w+)|const (\w+) = (?:async )?(?:\w+|\(.*\)) =>)',
                            statement)
        if re.match(r'(export )?const \w+ = [{\[]\n', statement):
            statements += [('', row) for row in re.split(r'\n(?=(?:  )?\S)(?!  [})\]])', statement)]
        elif not statement.startswith('import '):
            statements.append((function[1] or function[2] if function else '', statement))
    return statements


@cache
def read_page(text: str) -> list[Block]:
    blocks, heading = [], ''
    for found in re.finditer(r'(?m)^#+ (.*)|^```(\w*)\n((?s:.*?))^```|(?<=\n\n)((?:    .*\n)+)', text):
        if found[1]:
            heading = found[1]
        else:
            blocks.append(Block(heading, found[2] or '', found[3] or found[4] or ''))
    return blocks
