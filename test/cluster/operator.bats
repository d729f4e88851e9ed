#!/usr/bin/env bats
# What stands around a node at night: probes, log readers, a network that comes late. None of them may stop it.
load helpers

setup() { cluster_files 1 4; }
teardown() {
  [ -z "${pid:-}" ] || gone "$pid" || kill -KILL "$pid"
  let_go
  show_logs
}

# node_with COMMAND...: starts the node by it, as a child of this shell; its log goes where $log says.
node_with() {
  "$@" "$BIN/maitred" --config "$CLUSTER/node-1.conf" 2>"${log:-$CLUSTER/node-1.log}" 3>&- &
  pid=$!
  echo "$pid" >"$CLUSTER/node-1.pid"
}
probe() { http_status "$(metrics_port 1)" "$1"; }
ready() { [ "$(probe /readyz)" = 200 ]; }
# ask_http METHOD PATH: status line, headers and body.
ask_http() {
  exec 7<>"/dev/tcp/127.0.0.1/$(metrics_port 1)" || return 1
  printf '%s %s HTTP/1.1\r\nHost: here\r\nConnection: close\r\n\r\n' "$1" "$2" >&7
  timeout 20 cat <&7 | tr -d '\r'
  exec 7>&- 7<&-
}
taken=()
let_go() {
  local open
  for open in "${taken[@]}"; do exec {open}>&-; done
  taken=()
}
say_nothing() { # PORT COUNT: so many connections, open until let_go
  local open
  for _ in $(seq "$2"); do
    exec {open}<>"/dev/tcp/127.0.0.1/$1"
    taken+=("$open")
  done
}
milliseconds() { date +%s%3N; }

@test "a balancer may ask by GET, HEAD or OPTIONS" {
  node_with env
  until_true 20 ready
  for method in GET HEAD OPTIONS; do
    for path in /livez /readyz /metrics; do matches 'HTTP/1.1 200 *' "$(ask_http $method $path)"; done
  done
  same "" "$(ask_http HEAD /readyz | sed '1,/^$/d')" "body of an answer to HEAD"
  matches 'HTTP/1.1 405 *Allow: GET, HEAD, OPTIONS*' "$(ask_http DELETE /readyz)"
}

@test "hundreds of connections that say nothing keep no probe waiting" {
  node_with env
  until_true 20 ready
  for count in 64 300; do
    say_nothing "$(metrics_port 1)" $count
    before=$(milliseconds)
    same 200 "$(probe /livez)"
    # Silence ends after 5 s: less than that, and nobody waited for it.
    [ $(($(milliseconds) - before)) -lt 4000 ]
    let_go
  done
}

# One of a low priority that holds a lock stops on a busy machine, and with it whoever waits for the lock: only what merges files
# gives way, and not much. RocksDB's threads take their priority with their first work.
log_has_file_after_more_writes() {
  MAITRE_CLUSTER=$CLUSTER/cluster.client MAITRE_TOKEN=$(cat "$CLUSTER/admin.token") \
    maitre bench reserve --clients 16 --value-bytes 4096 --warmup 0 --seconds 2 >/dev/null &&
    find "$CLUSTER/data-1/log" -name '*.sst' | grep -q .
}
@test "no thread of a node gives way to other programs for long" {
  printf 'limits\n    memory_mib = 32\n' >>"$CLUSTER/node-1.conf"
  node_with env
  until_true 20 ready
  until_true 20 log_has_file_after_more_writes
  own=$(ps -o ni= -p "$pid")
  same "" "$(ps -L -o ni=,comm= -p "$pid" | awk -v own="$own" '$1 > own + ($2 == "rocksdb:low" ? 10 : 0)')" "threads that wait behind others"
  same 2 "$(ps -L -o comm= -p "$pid" | grep -c rocksdb:low)" "threads that merge: the log's must not wait for the state's"
}

@test "nobody reads the log: the node serves on, and says how much is missing once somebody does" {
  pipe=$BATS_TEST_TMPDIR/log
  mkfifo "$pipe"
  exec {reader}<>"$pipe"
  dd if=/dev/zero of="$pipe" bs=4096 count=16 oflag=nonblock status=none
  log=$pipe node_with env
  until_true 20 ready
  [ "$(metric 1 log_lines_dropped_total)" -gt 0 ]
  # What is read makes room: the next line tells of those that are missing, and comes itself.
  head -c 65536 <&$reader >/dev/null
  kill -TERM "$pid"
  IFS= read -r -t 60 line <&$reader
  matches '{*lines are missing here*"lines":[1-9]*}' "$line"
  IFS= read -r -t 60 line <&$reader
  matches '{*draining*}' "$line"
  wait "$pid"
}

@test "the log is JSON, line by line, whatever is sent to the health port" {
  sed -i 's/level = info/level = debug/' "$CLUSTER/node-1.conf"
  node_with env
  until_true 20 ready
  exec 7<>"/dev/tcp/127.0.0.1/$(metrics_port 1)"
  printf '\x01\x02 garbage\r\n\r\n' >&7
  exec 7>&- 7<&-
  exec 7<>"/dev/tcp/127.0.0.1/$(metrics_port 1)"
  printf 'GET /livez HTTP/1.1\r\nContent-Length: x\r\n\r\n' >&7
  exec 7>&- 7<&-
  until_true 10 grep -q metrics/endpoint "$CLUSTER/node-1.log"
  same "" "$(grep -v '^{.*}$' "$CLUSTER/node-1.log")" "lines that are no objects"
}

@test "a data folder that others may read is closed to them, or refused where that cannot be done" {
  mkdir -m 755 "$CLUSTER/data-1"
  node_with env
  until_true 20 ready
  same 700 "$(stat -c %a "$CLUSTER/data-1")"
  grep -q '"folder":"[^"]*data-1","mode_before":"0755"' "$CLUSTER/node-1.log"
  kill -TERM "$pid"
  wait "$pid"
  [ "$(id -u)" = 0 ] || skip "only root can give a folder away"
  # Another's folder, and no right to change that: even root needs a capability.
  chown 65534 "$CLUSTER/data-1"
  chmod 777 "$CLUSTER/data-1"
  status=0
  setpriv --bounding-set=-fowner --inh-caps=-fowner "$BIN/maitred" --config "$CLUSTER/node-1.conf" 2>"$CLUSTER/refused" || status=$?
  same 4 "$status" "exit status ($(cat "$CLUSTER/refused"))"
  matches '*others may enter it*chmod 700*' "$(cat "$CLUSTER/refused")"
}

@test "without CURVE each start says what is open" {
  cluster_files 1 4 --no-curve
  for _ in 1 2; do
    node_with env
    until_true 20 ready
    grep -q '"level":"warn".*CURVE is off.*"peers":"tcp://127.0.0.1:' "$CLUSTER/node-1.log"
    kill -TERM "$pid"
    wait "$pid"
  done
}

@test "ZeroMQ gets the node's own heap and getpid" {
  ! sanitized || skip "a sanitizer has a heap of its own"
  LD_BIND_NOW=1 LD_DEBUG=bindings "$BIN/maitred" --version 2>"$BATS_TEST_TMPDIR/bound"
  grep -q "libzmq.* to .*libmimalloc.* symbol .malloc'" "$BATS_TEST_TMPDIR/bound"
  grep -q "libzmq.* to .*/maitred .* symbol .getpid'" "$BATS_TEST_TMPDIR/bound"
}

@test "the heap may grow on huge pages" {
  ! sanitized && [ -d /sys/kernel/mm/transparent_hugepage ] || skip "no huge pages here"
  printf 'limits\n    memory_mib = 256\n' >>"$CLUSTER/node-1.conf"
  node_with env
  until_true 20 ready
  same $((512 * 1024)) "$(awk '/^Size:/ {size = $2} /^VmFlags:.* hg/ {all += size} END {print all + 0}' "/proc/$pid/smaps")" KiB
}

waits_for() { # ADDRESS
  unshare -n true || skip "no network namespaces here"
  cluster_files 1 4 --host "$1"
  # shellcheck disable=SC2016
  node_with unshare -n sh -c 'ip link set lo up && exec "$@"' sh
  until_true 20 grep -q "waiting for it.*$1" "$CLUSTER/node-1.log"
  alive "$pid"
  nsenter -t "$pid" -n ip addr add "$1" dev lo
  until_true 20 grep -q 'ready: every shard has a leader' "$CLUSTER/node-1.log"
  kill -TERM "$pid"
  wait "$pid"
}

@test "an address that comes late, as at boot: the node waits for it" {
  waits_for 10.9.8.7
}

@test "the node waits for an IPv6 address too" {
  [ -e /proc/net/if_inet6 ] || skip "no IPv6 here"
  waits_for fd00::7
}
