"""Lays out a release's tests and programs around what today's tree publishes.

From the release: its tests, examples, scenarios and manual.
From today: the programs, the library and its headers, the scripts, the choice of free ports, the function that
opens idle connections, and the simulator of Stripe, whose API moves on.
"""
import io
import re
import shlex
import shutil
import subprocess
import tarfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

FROM_RELEASE = ['*.md', 'client/examples', 'client/chaos/scenarios', 'client/manual', 'schemas',
                'scripts/lib/common.sh', 'test/chaos/scenarios', 'test/cluster', 'test/compat', 'test/npm', 'test/support']
FROM_TODAY = ['client/include', 'router/worker/simulator', 'scripts/monitoring', 'scripts/sample']
# The release's C tests of libmaitre. They are compiled with today's headers, as its users' programs would be.
C_TESTS = ['library_api', 'sandbox_api']
TEST_SUFFIXES = ('.bats', '.bash', '.mjs')


class Error(Exception):
    pass


def git(*words):
    return subprocess.run(['git', '-C', ROOT, *words], check=True, capture_output=True).stdout


def has_commit(commit):
    try:
        git('cat-file', '-e', f'{commit}^{{commit}}')
    except (subprocess.CalledProcessError, FileNotFoundError):
        return False
    return True


def read_tests(commit):
    """Maps the paths below test/cluster to their texts."""
    with tarfile.open(fileobj=io.BytesIO(git('archive', f'{commit}:test/cluster'))) as archive:
        return {member.name: archive.extractfile(member).read().decode() for member in archive if member.isfile()}


def read_todays_tests():
    folder = ROOT / 'test/cluster'
    return {str(path.relative_to(folder)): path.read_text() for path in folder.rglob('*')
            if path.suffix in TEST_SUFFIXES}


def list_changed_files(commit):
    """The files from the release that differ today, apart from those that read_todays_tests has."""
    paths = git('diff', '--name-only', '--no-renames', '--diff-filter=DM', commit, '--', *FROM_RELEASE).decode().split()
    return [path for path in paths if not (path.startswith('test/cluster/') and path.endswith(TEST_SUFFIXES))]


def use_todays_function(root, path, name):
    """Only for a shell function that asserts nothing."""
    function = re.compile(rf'(?ms)^{name}\(\) \{{$.*?^\}}$')
    todays = function.search((ROOT / path).read_text())[0]
    (root / path).write_text(function.sub(lambda _: todays, (root / path).read_text()))


def create_root(root, commit):
    root.mkdir()
    paths = ['*.md', *git('ls-tree', '--name-only', commit, '--', *FROM_RELEASE).decode().split()]  # those that it has
    subprocess.run(['tar', '-x', '-C', root], input=git('archive', commit, *paths), check=True)
    use_todays_function(root, 'scripts/lib/common.sh', 'port_base')  # its tests share this computer's ports with today's
    use_todays_function(root, 'test/cluster/descriptors.bats', 'take_all')  # the release's is too slow on a busy computer
    for path in FROM_TODAY:
        shutil.rmtree(root / path, ignore_errors=True)  # its README
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).symlink_to(ROOT / path)
    for script in (ROOT / 'scripts').iterdir():
        if script.is_file() and script.suffix == '':  # a link would look for today's lib/ beside itself
            wrapper = root / 'scripts' / script.name
            wrapper.write_text(f'#!/bin/sh\nexec {shlex.quote(str(script))} "$@"\n')
            wrapper.chmod(0o755)


def link_entries(source, target, but):
    target.mkdir()
    for entry in source.iterdir():
        if entry.name not in but:
            (target / entry.name).symlink_to(entry)


def create_build(build, today, commit):
    if not (today / 'tools').is_dir():
        raise Error(f'{today} is no build with tests: run scripts/test --fast, or name one with --bin')
    link_entries(today, build, but=['npm', 'tools'])
    link_entries(today / 'tools', build / 'tools', but=C_TESTS)
    packages = today / f'npm-{commit}'  # kept for the next run
    packages.mkdir(exist_ok=True)
    (build / 'npm').symlink_to(packages)


def compile_test(name, root, build):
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


def create(folder, commit, today, tests):
    """Returns the root and the build folder in which these tests can run."""
    root, build = folder / 'root', folder / 'bin'
    create_root(root, commit)
    create_build(build, today, commit)
    for name in C_TESTS:
        if any(name in test.code for test in tests):
            compile_test(name, root, build)
    return root, build


def apply_patch(root, patch):
    path = root / 'test/cluster' / patch['file']
    text = path.read_text()
    if patch['old'] not in text:
        raise Error(f'{patch["file"]} does not have this text, so remove its patch: {patch["old"]}')
    path.write_text(text.replace(patch['old'], patch['new']))
