"""Lays out the last release's tests around what today's tree publishes.

From the release: its tests, examples, scenarios and manual.
From today: the programs, the library with its headers and its number, the scripts, and the simulator of Stripe, whose
API moves on.
"""
import io
import re
import shlex
import subprocess
import tarfile
from pathlib import Path

from usage import C_TESTS, FOLDER

ROOT = Path(__file__).resolve().parents[2]

# The selection compares these with today's.
COMPARED = ['README.md', 'client/examples', 'client/chaos/scenarios', 'client/manual', FOLDER]
FROM_RELEASE = [*COMPARED, 'schemas', 'scripts/lib/common.sh', 'test/npm', 'test/support']
FROM_TODAY = ['client/include', 'router/worker/simulator', 'scripts/monitoring', 'scripts/sample']


class Error(Exception):
    pass


def git(*words: str) -> bytes:
    return subprocess.run(['git', '-C', ROOT, *words], check=True, capture_output=True).stdout


def last_release() -> str:
    return re.search(r'(?m)^LAST_RELEASE=(\w+)', (ROOT / 'scripts/lib/common.sh').read_text())[1]


def has_commit(commit: str) -> bool:
    try:
        git('cat-file', '-e', f'{commit}^{{commit}}')
    except (subprocess.CalledProcessError, FileNotFoundError):
        return False
    return True


def decode(data: bytes) -> str:
    return data.decode(errors='surrogateescape')  # pictures too


def read_released_files(commit: str, patches: list[dict]) -> dict[str, str]:
    with tarfile.open(fileobj=io.BytesIO(git('archive', commit, *COMPARED))) as archive:
        files = {member.name: decode(archive.extractfile(member).read()) for member in archive if member.isfile()}
    for patch in patches:
        if patch['old'] not in files.get(patch['file'], ''):
            raise Error(f'the released {patch["file"]} does not have this text, so remove its patch: {patch["old"]}')
        files[patch['file']] = files[patch['file']].replace(patch['old'], patch['new'])
    return files


def read_todays_files() -> dict[str, str]:
    paths = [path for name in COMPARED for path in (ROOT / name, *(ROOT / name).rglob('*')) if path.is_file()]
    return {str(path.relative_to(ROOT)): decode(path.read_bytes()) for path in paths}


def count_failpoints(commit: str) -> int:
    """How many failpoints the release's sweep made act: all but those that need a corrupted folder."""
    header = git('show', f'{commit}:node/failpoint/failpoint_points.h').decode()
    situations = re.findall(r'(?m)^POINT \(\s*\w+,\s+"[^"]+",\s+\w+,\s+"(\w+)"', header)
    return sum(situation not in ('mend', 'rot') for situation in situations)


def create_root(root: Path, commit: str, files: dict[str, str], library_number: str) -> None:
    root.mkdir()
    subprocess.run(['tar', '-x', '-C', root], input=git('archive', commit, *FROM_RELEASE), check=True)
    for path, text in files.items():
        text = re.sub(r'(libmaitre(?:\.so\.)?)\d+', rf'\g<1>{library_number}', text)
        (root / path).write_bytes(text.encode(errors='surrogateescape'))
    for path in FROM_TODAY:
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).symlink_to(ROOT / path)
    for script in (ROOT / 'scripts').iterdir():
        if script.is_file() and script.suffix == '':  # a link would look for today's lib/ beside itself
            wrapper = root / 'scripts' / script.name
            wrapper.write_text(f'#!/bin/sh\nexec {shlex.quote(str(script))} "$@"\n')
            wrapper.chmod(0o755)


def link_entries(source: Path, target: Path, but: list[str]) -> None:
    target.mkdir()
    for entry in source.iterdir():
        if entry.name not in but:
            (target / entry.name).symlink_to(entry)


def create_build(build: Path, today: Path, commit: str) -> None:
    link_entries(today, build, but=['npm', 'tools'])
    link_entries(today / 'tools', build / 'tools', but=C_TESTS)
    packages = today / f'npm-{commit}'  # kept for the next run
    packages.mkdir(exist_ok=True)
    (build / 'npm').symlink_to(packages)


def build_site(today: Path) -> None:
    """Or each suite with a gateway would build one in its temporary folder."""
    if (today / 'tools').is_dir() and not (today / 'site/index.html').is_file():
        subprocess.run([ROOT / 'scripts/site', '--bin', today])  # a gateway also runs without it


def compile_test(name: str, root: Path, build: Path) -> None:
    """With today's headers, as the programs of the release's users would be."""
    library = (build / 'client/src').resolve()
    cache = (build / 'CMakeCache.txt').read_text()
    compiler = re.search(r'(?m)^CMAKE_C_COMPILER:\w+=(.*)', cache)[1]
    sanitizers = [f'-fsanitize={names}' for names in re.findall(r'(?m)^MAITRED_SANITIZE:\w+=(.+)', cache)]
    command = [compiler, '-D_GNU_SOURCE', '-Wall', '-Wextra', '-Wno-missing-field-initializers', '-Werror', *sanitizers,
               '-I', root / 'client/include', '-I', library / 'include', root / f'test/cluster/tools/{name}.c',
               '-L', library, f'-Wl,-rpath,{library}', '-lmaitre', '-lcmocka', '-o', build / 'tools' / name]
    compiled = subprocess.run(command, capture_output=True, text=True)
    if compiled.returncode != 0:
        raise Error(f"the released {name}.c does not build with today's library:\n{compiled.stderr}")


def create(folder: Path, commit: str, files: dict[str, str], today: Path, c_tests: list[str]) -> tuple[Path, Path]:
    """Returns the root and the build folder in which the released tests can run."""
    library = today / 'client/src/libmaitre.so'
    if not (today / 'tools').is_dir() or not library.is_symlink():
        raise Error(f'{today} is no build with tests: run scripts/test --fast, or name one with --bin')
    root, build = folder / 'root', folder / 'bin'
    create_root(root, commit, files, library.readlink().name.split('.')[2])
    create_build(build, today, commit)
    for name in c_tests:
        compile_test(name, root, build)
    return root, build
