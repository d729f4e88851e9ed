#!/usr/bin/env bats
# How scripts/test counts results and resumes, with real ctest on a few tiny tests.
load helpers

setup() {
  cd "$BATS_TEST_TMPDIR" || return 1
  mkdir tree client node router schemas scripts test
  touch CMakeLists.txt README.md .clang-tidy .shellcheckrc node/source.c
  cat >tree/CTestTestfile.cmake <<'END'
add_test(good sh -c "echo >>good.runs; echo 'ok 1 a part # skip no reason'")
add_test(bad sh -c "echo >>bad.runs; test ! -e broken")
add_test(last sh -c "touch last.began; while test -e waiting; do sleep 0.1; done")
set_tests_properties(good PROPERTIES COST 3)
set_tests_properties(bad PROPERTIES COST 2)
set_tests_properties(last PROPERTIES COST 1 TIMEOUT 120)
END
  cat >tier <<'END'
set -u -o pipefail
. "$ROOT/scripts/lib/common.sh"
. "$ROOT/scripts/lib/results.sh"
results_open tree "${NAME:-all}" options "${RESTART:-0}"
results_add passed 0 "check $$"
results_run_ctest tree asan: 1
results_close
END
  export ROOT
}

interrupted_run() {
  touch tree/waiting
  setsid bash tier >/dev/null 2>&1 3>&- &
  until_true 20 test -e tree/last.began
  until_true 20 grep asan:bad tree/results-all.tsv
  kill -KILL -- "-$!"
  rm tree/waiting
}
runs() { wc -l <"tree/$1.runs"; }

@test "an interrupted run resumes, also after a look at other tests, and its failure stays one" {
  touch tree/broken
  interrupted_run
  rm tree/broken
  NAME=only run -0 bash tier
  run -1 bash tier
  matches '*resuming*not run: asan:a part: no reason*failed: asan:bad*4 passed, 1 failed' "$output"
  same "2 2" "$(runs good) $(runs bad)"
}

@test "a run begins again after it has ended, after an edit, and on request" {
  run -0 bash tier
  run -0 bash tier
  same 2 "$(runs good)"
  rm tree/last.began
  interrupted_run
  echo edited >node/source.c
  run -0 bash tier
  same 4 "$(runs good)"
  rm tree/last.began
  interrupted_run
  RESTART=1 run -0 bash tier
  same 6 "$(runs good)"
  same '4 passed, 0 failed' "${lines[-1]}"
}

@test "a run fails if ctest cannot load its tests, or dies among them" {
  # shellcheck disable=SC2016 # the test's shell expands it
  echo 'add_test(fatal sh -c "kill -KILL $PPID")' >>tree/CTestTestfile.cmake
  run -1 bash tier
  matches '*failed: asan:fatal*' "$output"
  echo 'add_test(' >>tree/CTestTestfile.cmake
  run -1 bash tier
  matches '*failed: asan:ctest cannot list*' "$output"
}
