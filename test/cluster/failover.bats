#!/usr/bin/env bats
# Nodes die and leave under load: nothing acknowledged is lost, and a planned stop fails no request.
load helpers

# The nodes tell every change of a leader in their logs.
setup_file() {
  cluster_files 3 8
  sed -i 's/level = info/level = debug/' "$CLUSTER"/node-*.conf
  # How quickly everything is handed over is the machine's affair: here all of it must be.
  for n in 1 2 3; do printf 'limits\n    drain_ms = 60000\n' >>"$CLUSTER/node-$n.conf"; done
  cluster up
  cluster_use
}
teardown_file() { cluster_end; }
teardown() {
  load_abort
  [ -z "${keeper:-}" ] || gone "$keeper" || kill -CONT "$keeper"
  show_logs
}

# links_down LOG NODE: how often the link to it broke.
links_down() { awk -v mark="\"link down\",\"peer\":$2" 'index($0, mark) {count++} END {print count + 0}' "$1"; }
resident_kib() { awk '$1 == "VmRSS:" {print $2}' "/proc/$1/status"; }

# is_another NODE KEY: somebody else leads by now.
is_another() { local leader; leader=$(cluster leader "$2") && [ "$leader" != "$1" ]; }

# led_until_link_down LOG NODE: how many shards node NODE still led, by the log of another node, when the link to it broke last.
led_until_link_down() {
  sed -nE 's/.*"event":"leader","shard":([0-9]+),"leader":([0-9]+).*/leader \1 \2/p; s/.*"event":"link down","peer":([0-9]+).*/down \1/p' "$1" |
    awk -v node="$2" '$1 == "leader" {leads[$2] = $3} $1 == "down" && $2 == node {count = 0; for (s in leads) count += leads[s] == node} END {print count + 0}'
}

# A frame with the heartbeats of three shards has more than 160 bytes.
sends_only_pulses() {
  local bytes frames
  bytes=$(metric 1 peer_bytes_sent_total) frames=$(metric 1 peer_frames_sent_total)
  sleep 2
  [ $(($(metric 1 peer_bytes_sent_total) - bytes)) -lt $((130 * ($(metric 1 peer_frames_sent_total) - frames))) ]
}

@test "idle shards rest" { until_true 60 sends_only_pulses; }

@test "kill -9 of the leader: bookings go on, and what was acknowledged is there" {
  offer=$(new_offer "$(new_provider)")
  for slot in 1 2 3 4 5; do ids+=("$(ask reservation reserve create "$offer:$slot" --mode book)"); done
  victim=$(leader_of "$offer")
  cluster kill "$victim"
  ids+=("$(ask reservation reserve create "$offer:6" --mode book)")
  refused 4 SOLD_OUT reserve create "$offer:3" --mode book
  for id in "${ids[@]}"; do same confirmed "$(state_of "$id")"; done
  cluster start "$victim"
  healthy
  for id in "${ids[@]}"; do same confirmed "$(ask reservation.state reserve get "$id" --node "$victim")"; done
}

# How long the gap is: scripts/chaos failover measures it, on a machine of its own.
@test "kill -9 under load: no failed request, bookings go on, nothing lost" {
  load_begin
  victim=$(leader_of shard:1)
  cluster kill "$victim"
  # That this can be told from a planned stop, which the next test is about:
  until_true 5 grep -q "\"link down\",\"peer\":$victim" "$CLUSTER/node-$((victim % 3 + 1)).log"
  [ "$(led_until_link_down "$CLUSTER/node-$((victim % 3 + 1)).log" "$victim")" -ge 1 ]
  goes_on 100
  load_ends_well
  same 0 "$(load_field errors)" "failed requests"
  verified 100
  cluster start "$victim"
  healthy
  verified 100
}

# How much sooner that is: scripts/chaos failover, in a cluster with many bookings in memory.
@test "a killed node's connections end before its memory is freed" {
  ! sanitized || skip "a sanitized node has no memory keeper"
  victim=$(leader_of shard:3)
  witness=$CLUSTER/node-$((victim % 3 + 1)).log
  pid=$(cat "$CLUSTER/node-$victim.pid")
  keeper=$(keepers_of "$pid")
  resident=$(resident_kib "$pid")
  same memory-keeper "$(cat "/proc/$keeper/comm")"
  same 1 "$(find "/proc/$keeper/fd" -mindepth 1 | wc -l)" "descriptors of the keeper"
  before=$(links_down "$witness" "$victim")
  # As long as the keeper sleeps the memory stays: all that follows comes before it is freed.
  kill -STOP "$keeper"
  cluster kill "$victim"
  link_broke() { [ "$(links_down "$witness" "$victim")" -gt "$before" ]; }
  until_true 5 link_broke
  until_true 10 is_another "$victim" shard:3
  [ "$(resident_kib "$keeper")" -ge $((resident / 2)) ]
  kill -CONT "$keeper"
  until_true 10 gone "$keeper"
  cluster start "$victim"
  healthy
  # A node that stops in order leaves none behind.
  pid=$(cat "$CLUSTER/node-$victim.pid")
  keeper=$(keepers_of "$pid")
  cluster stop "$victim"
  gone "$keeper"
  cluster start "$victim"
  healthy
}

@test "SIGTERM under load: the node hands its leaderships over, ends in order, and no request fails" {
  load_begin
  victim=$(leader_of shard:2)
  witness=$CLUSTER/node-$((victim % 3 + 1)).log
  cluster stop "$victim"
  until_true 10 grep -q "\"link down\",\"peer\":$victim" "$witness"
  grep -q '"event":"leader"' "$witness"
  same 0 "$(led_until_link_down "$witness" "$victim")" "shards that node $victim led until it was gone"
  goes_on
  cluster start "$victim"
  load_ends_well
  same 0 "$(load_field errors)" "failed requests"
  verified 100
  healthy
}

@test "two of three dead: refused as unavailable, and right again afterwards" {
  offer=$(new_offer "$(new_provider)")
  id=$(ask reservation reserve create "$offer:1" --mode book)
  cluster kill 1
  cluster kill 2
  status=0
  maitre reserve create "$offer:2" --mode book --timeout 3000 --json >"$BATS_TEST_TMPDIR/answer" || status=$?
  case $status in 5 | 6) ;; *) same "5 or 6" "$status" "exit code ($(cat "$BATS_TEST_TMPDIR/answer"))" ;; esac
  status=0
  maitre reserve get "$id" --timeout 3000 --json >"$BATS_TEST_TMPDIR/answer" || status=$?
  same 6 "$status" "a linearizable read without a majority ($(cat "$BATS_TEST_TMPDIR/answer"))"
  cluster up
  healthy
  same confirmed "$(state_of "$id")"
  # Whatever became of it, it became that once.
  [ "$(call avail check "$offer:2" | json rows.0.confirmed)" -le 1 ]
}

@test "a paused leader is replaced; resumed, it serves nothing stale" {
  offer=$(new_offer "$(new_provider)")
  victim=$(leader_of "$offer")
  cluster pause "$victim"
  id=$(ask reservation reserve create "$offer:1" --mode book --timeout 20000)
  call reserve cancel "$id" --timeout 20000 >/dev/null
  cluster resume "$victim"
  same cancelled "$(ask reservation.state reserve get "$id" --node "$victim" --timeout 20000)"
  healthy
}

@test "a call that was forwarded to a leader which stands still is answered as soon as another one leads" {
  offer=$(new_offer "$(new_provider)")
  id=$(ask reservation reserve create "$offer:1" --mode book)
  # Past the client library, which would ask elsewhere by itself: what this node says. Where the machine is slow another one
  # may lead before the call comes, or led before the pause: then it is served, and it is tried again. Left waiting it is never.
  for _ in $(seq 20); do
    victim=$(leader_of "$offer")
    cluster pause "$victim"
    run raw_call --node $((victim % 3 + 1)) --timeout 20000 --request-id "$id" reserve.Get "a10150$id"
    cluster resume "$victim"
    healthy
    case $output in 'OK '*) ;; *) break ;; esac
  done
  matches 'UNAVAILABLE LEADER_LOST *' "$output"
}

@test "kill -9 of all nodes under load: everything acknowledged is there" {
  load_begin
  goes_on 200
  killed=("$(node_pid 1)" "$(node_pid 2)" "$(node_pid 3)")
  kill -KILL "${killed[@]}"
  for pid in "${killed[@]}"; do until_true 10 gone "$pid"; done
  cluster up
  healthy
  load_end || true # only now: its calls would wait for a node until their time is up
  verified 200
  # And the same once more, from disks that were written by a recovered node.
  for n in 1 2 3; do cluster kill "$n"; done
  cluster up
  healthy
  verified 200
}
