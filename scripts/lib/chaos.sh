# What the commands of scripts/chaos share: their options, and the folder of a run. Sourced, never run.
# The caller defines `usage`, and sets $invocation to the words with which users call it.
# shellcheck shell=bash disable=SC2034,SC2154
# shellcheck source=scripts/lib/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"

bin=${MAITRED_BIN:-$MAITRED_ROOT/build}
keep=0 json=0 seed="" stage="" evidence=""

wrong() { say "error: $*; see $invocation --help"; exit 2; }

# read_options VALUES SWITCHES ARGUMENT...: the first two list the names of options. --live-ms 5 sets $live_ms to 5, and the
# switch --in-order sets $in_order to 1. --bin and --help need not be listed.
read_options() {
  local with_value=" $1 bin " switches=" $2 " option
  shift 2
  while [ $# -gt 0 ]; do
    option=${1#--}
    case $1 in
      -h|--help) usage; exit 0 ;;
      --*[!a-z-]*|--) wrong "unknown option '$1'" ;;
    esac
    if [[ $1 == --* && $with_value == *" $option "* ]]; then
      [ -n "${2:-}" ] || wrong "$1 needs a value"
      printf -v "${option//-/_}" '%s' "$2"
      shift 2
    elif [[ $1 == --* && $switches == *" $option "* ]]; then
      printf -v "${option//-/_}" 1
      shift
    else
      wrong "unknown option '$1'"
    fi
  done
}

# within OPTION VALUE LOW HIGH: a usage error unless the value is empty or a number within the bounds.
within() { [ -z "$2" ] || need_number "$invocation" "$@"; }

# run_begin NAME [FOLDER]: sets $dir to a temporary folder, or to the given one. When the script ends, it calls the caller's
# `stop_all`. It then removes the folder, unless it was given, $keep is 1, or the exit status is 9, which means a violation.
run_begin() {
  [ -z "${2:-}" ] || keep=1
  dir=${2:-$(mktemp -d "${TMPDIR:-/tmp}/maitred-$1.XXXXXX")}
  [ -n "$dir" ] && mkdir -p "$dir" && dir=$(cd "$dir" && pwd) || exit 1
  trap run_end EXIT
  trap 'exit 130' INT TERM
}
run_end() {
  local status=$?
  trap - EXIT INT TERM
  stop_all
  if [ $keep = 1 ] || [ $status = 9 ]; then say "kept: $dir"; else rm -rf -- "$dir"; fi
  exit $status
}

# violation TEXT: exits with 9. It names the caller's $stage and $seed, and shows the last lines of the files in $dir that
# match the pattern $evidence. Each of the three may be empty.
violation() {
  # shellcheck disable=SC2086 # a pattern
  [ -z "$evidence" ] || tail -n 8 "$dir"/$evidence >&2
  say "VIOLATION: ${stage:+$stage: }${seed:+seed $seed: }$*"
  exit 9
}

# terminate PID...: ends these children of the script, and waits for them. Empty words are skipped.
terminate() {
  local pid
  for pid in "$@"; do
    [ -z "$pid" ] || { kill -TERM "$pid" 2>/dev/null; wait "$pid" 2>/dev/null; }
  done
}

# json_value PATH: that member of the JSON on standard input.
json_value() { "$bin/tools/json" "$1"; }

# run_cluster COMMAND...: scripts/cluster, on a cluster without a gateway in the run's folder.
run_cluster() { MAITRED_GATEWAY=no "$MAITRED_ROOT/scripts/cluster" "$@" --dir "$dir/cluster" --bin "$bin"; }
