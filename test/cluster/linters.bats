#!/usr/bin/env bats
# The linters of scripts/check on a small copy of the repository, and the scripts on a system without apt.
load helpers

setup() {
  copy=$BATS_TEST_TMPDIR/copy
  mkdir -p "$copy/router/gateway/site/src"
  (cd "$ROOT" && cp -R --parents .shellcheckrc scripts/check scripts/lib test/npm router/gateway/site/{*.json,tools} "$copy")
  echo 'export const one = 1;' >"$copy/router/gateway/site/src/good.ts"
}

# bats test_tags=long
@test "good files pass the linters, and an exempt file is not read" {
  echo 'export const one: number = process.pid;' >"$copy/router/good.ts"
  echo 'print(1)' >"$copy/test/good.py"
  echo 'import os' >"$copy/test/old.py"
  echo test/old.py >>"$copy/scripts/lib/lint-exempt.txt"
  "$copy/scripts/check" --linters --tree "$BIN" 3>&-
}

@test "a new bad file of each kind fails the check" {
  echo 'missing ();' >"$copy/test/bad.mjs"
  echo 'const unused = 1;' >"$copy/test/bad.ts"
  echo 'export const one: number = "1";' >"$copy/router/mistyped.ts"
  echo 'export const same = untyped => untyped;' >"$copy/router/gateway/site/src/loose.ts"
  echo 'import os' >"$copy/test/bad.py"
  printf '#!/usr/bin/env python3\nprint(missing)\n' >"$copy/test/bad_python"
  printf '#!/bin/sh\ncd /tmp\n' >"$copy/test/bad_shell"
  run "$copy/scripts/check" --linters --tree "$BIN" 3>&-
  same 1 "$status" "exit code ($output)"
  for name in bad.mjs bad.ts mistyped.ts loose.ts bad.py bad_python bad_shell; do matches "*/$name*" "$output"; done
  for linter in shellcheck pyflakes eslint tsc; do matches "*check: $linter complains*" "$output"; done
}

# without_apt PACKAGE...: packages_need with a PATH that has only a compiler and a few utilities.
without_apt() {
  mkdir -p "$BATS_TEST_TMPDIR/path"
  for program in cc jq dirname; do ln -sf "$(command -v $program)" "$BATS_TEST_TMPDIR/path"; done
  # shellcheck disable=SC2016 # the inner shell expands them
  run env PATH="$BATS_TEST_TMPDIR/path" "$BASH" -c '. "$0" && packages_need "$@"' "$ROOT/scripts/lib/common.sh" "$@"
}

@test "without apt, the scripts go on if nothing is missing, and otherwise name all that is" {
  without_apt jq libzmq3-dev librocksdb-dev
  same 0 "$status" "exit code ($output)"
  without_apt jq ninja-build libzmq3-dev cmake
  same 1 "$status" "exit code"
  matches '*missing*: ninja-build cmake' "$output"
}
