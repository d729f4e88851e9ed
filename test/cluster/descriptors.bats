#!/usr/bin/env bats
# shellcheck disable=SC2154 # $history is set by load_begin
# A node that runs out of descriptors while it serves: it goes on or ends in order, comes back, and nothing is lost.
load helpers

teardown() { load_abort; show_logs; cluster_end; }

# as_few NODE LIMIT: starts it as a child of this shell, with so many descriptors and no more.
as_few() {
  (ulimit -Sn "$2" && ulimit -Hn "$2" && exec "$BIN/maitred" --config "$CLUSTER/node-$1.conf") >>"$CLUSTER/node-$1.log" 2>&1 3>&- &
  few=$!
  echo "$few" >"$CLUSTER/node-$1.pid"
}
needed() { (ulimit -n 20 && exec "$BIN/maitred" --config "$CLUSTER/node-1.conf") 2>&1 | sed -nE 's/.*needs ([0-9]+) descriptors.*/\1/p'; }
taken=()
let_go() {
  local open
  for open in "${taken[@]}"; do exec {open}>&-; done
  taken=()
}
# take_all COUNT PORT: so many clients connect at once, and say nothing. A node waits 3 s for them (HANDSHAKE_MS).
take_all() {
  local open tracing
  let_go
  tracing=$(trap -p DEBUG)
  trap - DEBUG # bats traces each command, so that the first clients would time out before the last have come
  for _ in $(seq "$1"); do
    exec {open}<>"/dev/tcp/127.0.0.1/$2" || break
    taken+=("$open")
  done
  eval "$tracing"
}
cut_past() { [ "$(metric 1 peer_strangers_cut_total)" -ge "$1" ]; }
open_files() { find "/proc/$1/fd" -mindepth 1 | wc -l; }
# The event loop wakes several times a second, unless a failpoint has stalled it.
is_stalled() { # PID
  local before
  before=$(grep -E '^(State|voluntary_ctxt_switches):' "/proc/$1/status")
  sleep 0.5
  [[ $before == *sleeping* ]] && [ "$before" = "$(grep -E '^(State|voluntary_ctxt_switches):' "/proc/$1/status")" ]
}
# io_ms PID: CPU time of the thread that accepts connections.
io_ms() {
  local task
  for task in "/proc/$1/task"/*; do
    [ "$(cat "$task/comm" 2>/dev/null)" = ZMQbg/IO/0 ] || continue
    sed -E 's/^.*\) //' "$task/stat" | awk -v hz="$(getconf CLK_TCK)" '{printf "%d\n", ($12 + $13) * 1000 / hz}'
    return
  done
}

# bats test_tags=long
@test "more clients than descriptors, under load: the node goes on and does not turn in vain, nothing acknowledged is lost" {
  cluster_new 3
  # State is written back all the time: files are opened all the time.
  for n in 1 2 3; do
    cluster stop "$n"
    printf 'limits\n    flush_ms = 100\n' >>"$CLUSTER/node-$n.conf"
    [ "$n" = 1 ] || cluster start "$n"
  done
  few_are=$(needed)
  [ "$few_are" -gt 50 ]
  few_are=$((few_are + 80)) # enough to serve with, while few ask
  as_few 1 "$few_are"
  healthy
  grep -q 'fewer clients than limits/connections.*"connections":41,' "$CLUSTER/node-1.log"
  load_begin 4
  goes_on
  for _ in 1 2 3; do
    take_all $((few_are + 40)) "$(client_port 1)"
    before=$(io_ms "$few")
    sleep 1
    [ $(($(io_ms "$few") - before)) -lt 600 ]
    goes_on
  done
  let_go
  goes_on 100
  load_ends_well
  verified 50
  kill -TERM "$few"
  wait "$few"
  same "" "$(grep 'Too many open files' "$CLUSTER/node-1.log")"
}

@test "clients that come while the node looks elsewhere: ZeroMQ takes no more of them than leave it descriptors" {
  cluster_new 1 --faults
  cluster stop 1
  few_are=$(($(needed) + 80))
  as_few 1 "$few_are"
  healthy
  call node fail 1 persist.entries.before delay:4000,once
  maitre catalog put-provider hotel Late >/dev/null 3>&- &
  late=$!
  most=0
  until_true 5 is_stalled "$few"
  take_all $((few_are + 40)) "$(client_port 1)"
  while alive $late; do
    now=$(open_files "$few")
    [ "$now" -le "$most" ] || most=$now
  done
  wait $late
  let_go
  [ "$most" -gt $((few_are - 70)) ] # it did look elsewhere: else they are fewer
  [ "$most" -lt $((few_are - 45)) ] # the rest is for the files that the databases may open
  healthy
  kill -TERM "$few"
  wait "$few"
}

# bats test_tags=long
@test "strangers at the ports for nodes: few are kept, a node that comes back gets in, and bookings go on" {
  cluster_new 3
  load_begin 4
  goes_on
  before=$(open_files "$(node_pid 1)")
  cut=0
  for port in "$(peer_port 1)" "$(gossip_port 1)"; do
    cluster kill 2
    take_all 600 "$port"
    until_true 10 cut_past $((cut + 400))
    [ "$(open_files "$(node_pid 1)")" -lt $((before + 300)) ]
    cluster start 2
    healthy
    goes_on 100
    let_go
    cut=$(metric 1 peer_strangers_cut_total)
  done
  load_ends_well
  verified 50
}
