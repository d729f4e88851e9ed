# The results of one run of scripts/test. Sourced after common.sh; the functions run in the root of the repository.
# shellcheck shell=bash
#
# TREE/results-NAME.tsv gets a line as soon as a test ends: passed, failed or skipped; the seconds; the name.
# TREE/results-NAME.open exists until the run has ended, and identifies its options and sources.

# results_open TREE NAME OPTIONS RESTART: keeps the results of an interrupted run with the same options and sources.
# Call it before the build, so that a file which changes meanwhile counts as changed.
results_open() {
  local run
  mkdir -p "$1"
  results=$1/results-$2.tsv results_marker=$1/results-$2.open
  run="$3 $(find CMakeLists.txt README.md .clang-* .shellcheckrc client node router schemas scripts test \
    \( -name __pycache__ -o -name node_modules \) -prune -o -type f -printf '%p %s %T@\n' | LC_ALL=C sort | cksum)"
  if [ "$4" = 0 ] && [ -s "$results" ] && [ "$run" = "$(cat "$results_marker" 2>/dev/null)" ]; then
    say "== resuming an interrupted run, in which $(results_count passed) passed and $(results_count failed) failed"
  else
    : >"$results"
    printf '%s\n' "$run" >"$results_marker"
  fi
}

# results_add passed|failed|skipped SECONDS NAME
results_add() { printf '%s\t%s\t%s\n' "$1" "$2" "$3" >>"$results"; }

results_count() { grep -c "^$1" "$results"; }

# results_names PREFIX: the tests with this prefix that have ended, without the prefix.
results_names() { grep -v '^skipped' "$results" | cut -f 3 | sed -n "s/^$1//p"; }

# results_add_skipped TREE PREFIX: what tests have skipped of themselves. ctest shows no output of a test that passes.
results_add_skipped() {
  awk -F '\t' -v prefix="$2" -v results="$results" 'FILENAME == results { known[$3] = 1; next }
    sub (/^ok [0-9]+ /, "") && sub (/ # skip ?/, ": ") || sub (/^\[  SKIPPED \] test_/, "test_") && sub (/$/, ": skips itself") {
      if (!known[prefix $0]++) print "skipped\t0\t" prefix $0 >>results }' \
    "$results" "$1"/Testing/Temporary/LastTest.log* 2>/dev/null
}

# results_record TREE PREFIX: copies the output of ctest, and adds each result in it. Its JUnit file would come too
# late, because it is written only at the end.
results_record() {
  local line result ended='^ *[0-9]+/[0-9]+ Test +#[0-9]+: ([^ ]+) (.*) ([0-9.]+) sec$'
  while IFS= read -r line; do
    printf '%s\n' "$line"
    [[ $line =~ $ended ]] || continue
    result=failed
    [[ ${BASH_REMATCH[2]} != *' Passed '* ]] || result=passed
    results_add_skipped "$1" "$2"
    results_add $result "${BASH_REMATCH[3]}" "$2${BASH_REMATCH[1]}"
  done
  results_add_skipped "$1" "$2"
}

# results_run_ctest TREE PREFIX JOBS [ctest option ...]: runs those of the chosen tests that have no result yet.
# Afterwards each has one, also if ctest has crashed. Fails if the options choose no test.
results_run_ctest() {
  local tree=$1 prefix=$2 at_once=$3 chosen name pending=$PWD/${results%.tsv}.pending
  chosen=$(ctest --test-dir "$tree" -N "${@:4}" | sed -nE 's/^ *Test +#[0-9]+: //p') ||
    results_add failed 0 "${prefix}ctest cannot list the tests in $tree"
  [ -n "$chosen" ] || return 1
  grep -vxFf <(results_names "$prefix") <<<"$chosen" >"$pending"
  rm -f "$tree"/Testing/Temporary/LastTest.log*
  [ ! -s "$pending" ] ||
    ctest --test-dir "$tree" -j "$at_once" --output-on-failure --output-junit junit.xml --tests-from-file "$pending" 2>&1 |
    results_record "$tree" "$prefix"
  grep -vxFf <(results_names "$prefix") "$pending" | while read -r name; do results_add failed 0 "$prefix$name"; done
  rm -f "$pending"
}

# results_close [NOT-RUN ...]: prints the summary, and succeeds if the run has.
results_close() {
  local passed failed
  passed=$(results_count passed) failed=$(results_count failed)
  sort -t $'\t' -k 2,2rn "$results" | awk -F '\t' '$2 >= 1 && NR <= 10 { printf "%6d s  %s\n", $2, $3 }' >&2
  { grep '^skipped' "$results" | cut -f 3; printf '%s\n' "$@"; } | sed -n 's/^./not run: &/p' >&2
  grep '^failed' "$results" | cut -f 3 | sed 's/^/failed: /' >&2
  rm -f "$results_marker"
  echo "$passed passed, $failed failed"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
}
