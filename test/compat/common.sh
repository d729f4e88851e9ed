# shellcheck shell=bash disable=SC2154 # the scripts set $bin, the build to run
# What the scripts that save and open recordings share. They work on the cluster in $dir/c, which ends with them.
compat=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$compat/../../scripts/lib/common.sh"

dir=$(mktemp -d "${TMPDIR:-/tmp}/maitred-compat.XXXXXX") || exit 1
finish() {
  local status=$? running
  trap - EXIT
  running=$(jobs -p)
  # shellcheck disable=SC2086 # a list of numbers
  [ -z "$running" ] || kill $running 2>/dev/null
  cluster down --purge >/dev/null 2>&1
  rm -rf -- "$dir"
  exit $status
}
trap finish EXIT
trap 'exit 130' INT TERM
port=$(port_base 4) || die "no free ports"

cluster() { "$MAITRED_ROOT/scripts/cluster" "$@" --dir "$dir/c" --bin "$bin"; }

# must COMPLAINT COMMAND...: runs the command silently. If it fails, the script ends with its last lines.
must() { "${@:2}" >"$dir/said" 2>&1 || { echo "$1: $(tail -n 3 "$dir/said")"; exit 1; }; }

start() {
  must "the cluster does not start" cluster up
  eval "$(cluster env)"
}

wait_for_upgrade() {
  for _ in $(seq 300); do
    "$bin/maitre" cluster upgrade --check >/dev/null 2>&1 && return
    sleep 0.2
  done
  must "the cluster version does not rise" "$bin/maitre" cluster upgrade --check
}

# set_limits 'NAME = VALUE'...: replaces the limits of every node.
set_limits() {
  local file
  for file in "$dir"/c/node-*.conf; do
    sed -i '/^limits$/,$d' "$file"
    [ $# = 0 ] || { echo limits; printf '    %s\n' "$@"; } >>"$file"
  done
}
KEEP_MESSAGES='message_days = 36500' # recorded messages must outlast the default of a year

move_ports() { # FROM TO
  FROM=$1 TO=$2 perl -pi -e 's/:(\d{5})\b/":" . ($1 - $ENV{FROM} + $ENV{TO})/ge' \
    "$dir"/c/{nodes.conf,cluster.client,node-*.conf}
}

# pack FILE: stores the stopped cluster as if it had run on port 27000.
pack() {
  set_limits
  move_ports "$port" 27000
  rm -f "$dir"/c/{*.log,*.pid,bin} "$dir"/c/data-*/*/LOG*
  tar -C "$dir/c" --sort=name -cf - . | xz -9e >"$1"
}

unpack() { # FILE
  mkdir "$dir/c" && tar -C "$dir/c" -xJf "$1" || exit 1
  rm -f "$dir/c/cluster.public" # the addresses change, so the signature of cluster.client no longer fits
  move_ports 27000 "$port"
  set_limits "$KEEP_MESSAGES"
}

# restore NAME: replaces the cluster by one node that has the backup $dir/NAME.
restore() {
  local shards
  must "$1 is refused" "$bin/maitred" snapshot verify "$dir/$1" --json
  shards=$(jq .shards "$dir/said")
  must "the cluster does not stop" cluster down --purge
  must "no new cluster" "$bin/maitred" create-cluster --dir "$dir/c" --nodes 1 --port "$port" --shards "$shards"
  set_limits "$KEEP_MESSAGES"
  must "$1 does not restore" "$bin/maitred" snapshot restore "$dir/$1" --config "$dir/c/node-1.conf"
  start
}

symbols() {
  nm -D --defined-only "$bin/client/src/libmaitre.so" | awk '$2 == "T" {print $3}' | sed 's/@.*//' | LC_ALL=C sort -u
}

# recording STEP [ARGUMENT]: a step of rich/recording, on the answers in $dir.
recording() { "$compat/rich/recording" "$1" "$dir/answers.json" "${@:2}" || exit 1; }
