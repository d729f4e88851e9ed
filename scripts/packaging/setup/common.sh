# Paths, messages, files and calls to the cluster for all parts of `maitred setup`.
# shellcheck shell=bash disable=SC2034

CONFIG_DIR=/etc/maitred
DATA_DIR=/var/lib/maitred
GATEWAY_DIR=/etc/maitre-gateway # the units load every file of these three as a credential
WORKER_DIR=/etc/maitre-worker
ARCHIVE_DIR=/etc/maitre-archive
STATE_DIR=/etc/maitred-setup # the settings, and notes on unfinished steps
WAIT_S=$((120 * ${MAITRED_PATIENCE:-1}))

say() { printf '%s\n' "$*" | fold -s -w 80 | sed 's/ $//'; }
step() { printf '%s\n' "$*" >&2; }
# refuse: the command line is wrong, and nothing has changed. fail: a step did not work.
refuse() { say "maitred setup: $*" >&2; exit 2; }
fail() { say "maitred setup: $*" >&2; exit 1; }

# unit_fail UNIT MESSAGE: fails with the unit's last log lines, other than routine ones.
unit_fail() {
  journalctl --quiet --no-pager --output cat --lines 200 --unit "$1" | grep -v '"level":"info"' | tail -n 8 >&2 || true
  fail "$2. The last lines of 'journalctl -u $1' are above. Correct the cause, and run setup again."
}

begin() {
  [ "$(id -u)" = 0 ] || refuse "it needs root: run it with sudo"
  [ -d /run/systemd/system ] || refuse "it needs systemd; without it, see \"A first cluster\" in client/manual/operators/install.md"
  exec 9>/run/maitred-setup.lock
  flock --nonblock 9 || fail "another setup is running on this machine; wait for it to end"
  scratch=/run/maitred-setup
  rm -rf "$scratch"
  mkdir -p "$scratch" "$STATE_DIR" "$GATEWAY_DIR" "$WORKER_DIR"
  trap 'rm -rf "$scratch"' EXIT
  trap 'fail "interrupted; run the same command again to continue"' INT TERM HUP
  unset "${!MAITRE_@}"
}

# write_file PATH TEXT: replaces the file as a whole, unless it has this text already.
write_file() {
  ! cmp -s "$1" <(printf '%s\n' "$2") || return 0
  rm -f "$1.new"
  printf '%s\n' "$2" >"$1.new"
  sync "$1.new"
  mv -T "$1.new" "$1"
  sync "$(dirname "$1")"
}

# Notes outlast an interruption. note_get prints nothing for one that does not exist.
note_set() { write_file "$STATE_DIR/$1" "${2:-}"; }
note_get() { cat "$STATE_DIR/$1" 2>/dev/null || true; }
note_exists() { [ -e "$STATE_DIR/$1" ]; }
note_remove() { rm -f "$STATE_DIR/$1"; }

digest() { sha256sum | cut -c 1-64; }

# wait_until SECONDS COMMAND...
wait_until() {
  local end=$((SECONDS + $1))
  until "${@:2}" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || return 1
    sleep 0.3
  done
}

# try COMMAND...: runs a command of maitre, and leaves its JSON in $answer and the reason code of a refusal in $reason.
try() {
  reason=""
  answer=$(maitre "$@" --json --timeout 30000) && return 0
  reason=$(jq -r '.error.reason // empty' <<<"$answer" 2>/dev/null) || true
  return 1
}

fail_with_answer() {
  fail "$1: $(jq -r '.error.message // empty' <<<"$answer" 2>/dev/null) (${reason:-no answer})"
}

# ask FILTER COMMAND...: prints a part of the answer to a command of maitre, which must succeed.
ask() {
  try "${@:2}" || fail_with_answer "'maitre $2 $3' failed"
  jq -r "$1" <<<"$answer"
}
