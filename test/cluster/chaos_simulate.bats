#!/usr/bin/env bats
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr
# Chaos scenarios in the simulator. Times are simulated, so these tests can assert on them on any machine.
load helpers

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

# simulate STATUS LINE ...: runs these lines as a scenario in the folder "run", and expects that exit status.
simulate() {
  rm -rf run
  printf '%s\n' "${@:2}" >test.chaos
  run --separate-stderr "$BIN/test/chaos/chaos_simulate" test.chaos --dir run --json
  same "$1" "$status" "exit status ($stderr $output)"
}

SMALL='cluster 3 nodes, 2 shards'

result() { json "$1" <run/result.json; }

# Milliseconds after time zero of the first line of a file that matches, from FROM_MS on.
# first_ms FILE PATTERN [FROM_MS]
first_ms() {
  awk -F'[:,]' -v zero="$(result zero)" -v pattern="$2" -v from="${3:-0}" \
    '$0 ~ pattern && ($2 - zero) / 1e6 >= from {printf "%d\n", ($2 - zero) / 1e6; exit}' "run/$1"
}

# answered FROM_MS TO_MS: the number of writes that were answered in that time.
answered() {
  awk -F'[:,]' -v zero="$(result zero)" -v from="$1" -v to="$2" \
    '!/DEADLINE_EXCEEDED|RESOURCE_EXHAUSTED/ && ($2 - zero) / 1e6 >= from && ($2 - zero) / 1e6 < to {n++} END {print n + 0}' run/calls.jsonl
}

# between LEAST MOST VALUE WHAT
between() { [ "$3" -ge "$1" ] && [ "$3" -le "$2" ] || { echo "$4: $3 is not from $1 to $2" >&2; return 1; }; }

@test "a killed leader is replaced at once, and the run has a report" {
  simulate 0 "$SMALL" 'at 500ms kill the leader of shard 1 for 1s' 'expect nothing lost' 'expect no gap over 100ms' \
    'expect no failed writes' 'expect at least 100 writes'
  same passed "$(printf '%s' "$output" | json result)"
  victim=$(sed -nE 's/.*"begin".*\(node ([0-9])\).*/\1/p' run/nemesis.jsonl)
  same 500 "$(first_ms nemesis.jsonl '"begin"')"
  same 1500 "$(first_ms nemesis.jsonl '"end"')"
  same 500 "$(first_ms leaders.jsonl '"shard":1,"leader":0')"
  between 501 600 "$(first_ms leaders.jsonl "\"shard\":1,\"leader\":[^0$victim]")" "the election"
  matches "*<strong>Passed</strong>*kill the leader of shard 1 (node $victim)*" "$(cat run/report.html)"
}

@test "a fault repeats on random nodes, and shard 0 is a target" {
  simulate 0 "$SMALL" 'duration 4s' 'every 500ms pause a random node for 10ms' 'at 3.7s kill the leader of shard 0' 'expect no duplicates'
  same 7 "$(grep -c '"begin".*random' run/nemesis.jsonl)"
  between 2 3 "$(grep -o 'random node (node .)' run/nemesis.jsonl | sort -u | wc -l)" 'nodes that were hit'
  same 3700 "$(first_ms leaders.jsonl '"shard":0,"leader":0')"
  simulate 1 "$SMALL, a gateway" 'at 0s add a node' 'at 0s kill 4' 'at 0s kill the gateway' 'at 0s run true'
  same 5 "$(grep -c 'not simulated' <<<"$stderr")"
  grep -q 'failures="0" errors="1"' run/junit.xml
}

@test "maitre chaos runs an example in the simulator" {
  run -0 "$BIN/maitre" chaos run "$ROOT/client/chaos/scenarios/rolling-restart.chaos" --simulate --seed 5
  matches '*passed in the simulator, with seed 5*rolling-restart-1/report.html' "$output"
  grep -q 'in the simulator' rolling-restart-1/report.html
}

@test "the same file and seed give the same files, and another seed does not" {
  printf '%s\n' "$SMALL" 'setup true' 'at 200ms kill a follower of Seaview for 300ms' \
    'at 100ms lose 5% of packets' >test.chaos
  for run in a:7 b:7 c:8; do "$BIN/test/chaos/chaos_simulate" test.chaos --dir "${run%:*}" --seed "${run#*:}"; done
  diff -r a b
  run -1 cmp -s a/calls.jsonl c/calls.jsonl
}

@test "faults that take the majority away stop writes exactly while they last" {
  for fault in 'kill 1 2' 'stop 2 3' 'pause 1 3' 'cut the power' 'partition the clients from all nodes' \
    'block packets from 1 2 3 to the clients' 'lose 100% of packets' 'fill the disk of all nodes'; do
    simulate 9 "$SMALL" "at 200ms $fault for 1500ms" 'expect no gap over 500ms' 'expect nothing lost'
    same failed "$(result expectations.0.result)" "$fault"
    same passed "$(result expectations.1.result)" "$fault"
    between 20 200 "$(answered 0 200)" "writes before $fault"
    from=1000
    [[ $fault != fill* ]] || from=1400 # a node looks at its free space once a second
    same 0 "$(answered "$from" 1700)" "writes during $fault"
    between 20 9999 "$(answered 1700 9999)" "writes after $fault"
  done
  matches '*<strong>Failed</strong>*no gap over 500ms*class=finding*' "$(cat run/report.html)"
}

@test "a leader that falls silent is replaced after a timeout" {
  for fault in 'pause the leader of shard 1' 'partition the leader of shard 1 from the rest' \
    'block packets from the leader of shard 1 to the rest'; do
    simulate 0 "$SMALL" "at 200ms $fault for 1500ms" 'expect no failed writes'
    between 400 1300 "$(first_ms leaders.jsonl '"shard":1,"leader":[^0]')" "the election after $fault"
  done
}

@test "a cluster under the largest load counts as recovered" {
  simulate 0 'load 64 clients, 1000 calls/s' 'at 0s kill 1 for 100ms' 'after recovery kill 2 for 100ms' 'expect nothing lost'
}

@test "slow disks and links slow the writes down" {
  simulate 0 "$SMALL" 'duration 1s' 'expect no gap over 30ms'
  simulate 9 "$SMALL" 'at 100ms slow the disk of all nodes by 40ms for 500ms' 'expect no gap over 30ms'
  simulate 9 "$SMALL" 'at 100ms delay packets by 20ms for 500ms' 'expect no gap over 30ms'
}

@test "the other faults show in the simulator's trace" {
  printf '%s\n' "$SMALL" 'at 100ms reset connections of 2 for 50ms' 'at 500ms fail a sync of 3 for 500ms' \
    'after recovery inject bitflip for 100ms' 'after recovery inject sleep for 100ms' \
    'after recovery shift the clock of 1 by 1h for 300ms' >test.chaos
  "$BIN/test/chaos/chaos_simulate" test.chaos --trace >trace
  grep -A 999999 'scenario: zero' trace >faults
  grep -q 'node 1: .*link down  peer=2' faults
  grep -q 'node 3: a sync fails' faults
  grep -q 'node 3 exits with status 70' faults
  grep -q 'is damaged (bit-flip)' faults
  grep -q 'node 1: its clock is off by 3600000 ms' faults
  printf '%s\n' "$SMALL" 'at 100ms wipe the disk of 2' 'expect nothing lost' >test.chaos
  "$BIN/test/chaos/chaos_simulate" test.chaos --trace >trace
  matches '*node 2 lost its data folder*scenario: end: wipe*scenario: heal*' "$(grep 'lost its\|scenario:' trace)"
}

@test "faults follow events, and overlapping ones do not end each other" {
  simulate 0 "$SMALL" 'after 50 writes pause the leader of shard 2 for 2s' '100ms after the election kill all nodes for 1s' \
    'after recovery kill 1 for 100ms'
  between 50 1000 "$(first_ms nemesis.jsonl '"begin".*"line":2')" "the pause"
  election=$(first_ms leaders.jsonl '"leader":[^0]')
  between "$((election + 100))" "$((election + 101))" "$(first_ms nemesis.jsonl '"begin".*"line":3')" "the kill"
  between "$((election + 1101))" 9999 "$(first_ms nemesis.jsonl '"begin".*"line":4')" "the last fault"
  simulate 0 "$SMALL" 'at 100ms kill 1 2 for 1500ms' 'at 200ms kill 1 2 for 100ms'
  same 0 "$(answered 400 1600)" "writes"
}

@test "a planted bug fails a scenario that passes without it" {
  simulate 0 'cluster 3 nodes, 1 shards' 'at 100ms kill 1 for 2s' 'expect nothing lost'
  run -9 "$BIN/test/chaos/chaos_simulate_planted" test.chaos --plant SLOT_SOLD_TWICE --dir planted
  same failed "$(json result <planted/result.json)"
  same unchecked "$(json expectations.0.result <planted/result.json)"
  matches '*<strong>Failed</strong>*invariants hold*shard 1: *' "$(cat planted/report.html)"
}

@test "what the simulator lacks is named by line, and the run is inconclusive" {
  simulate 1 "$SMALL" 'run ./book' 'at 100ms inject heldlock for 1s' 'after recovery kill 1 for 1s' \
    'after output "paid" kill 2' 'at 100ms kill 3 for 100ms' 'expect the command succeeds'
  for line in 2 3 4 5; do matches "*test.chaos:$line: not simulated: *" "$stderr"; done
  same 1 "$(grep -c '"begin"' run/nemesis.jsonl)" "faults"
  same inconclusive "$(result result)"
  same unchecked "$(result expectations.0.result)"
  matches '*<strong>Inconclusive</strong>*line 3 is not simulated*' "$(cat run/report.html)"
  simulate 1 "$SMALL" 'duration 200ms' 'after 100000 writes kill 1'
  matches '*line 3 did not happen*' "$output"
  simulate 1 "$SMALL" 'duration 5s' 'random kill, join'
  matches '*test.chaos:3: not simulated: join *' "$stderr"
  between 0 5000 "$(first_ms leaders.jsonl '"leader":0')" "a random kill"
}

@test "a mistake, or a cluster that is too large, is named by line" {
  simulate 2 "$SMALL" 'at 1s explode 1'
  matches 'test.chaos:2: *' "$stderr"
  simulate 1 '# large' 'cluster 9 nodes' 'duration 1s'
  same 'test.chaos:2: the simulator has at most 7 nodes and 32 shards' "$stderr"
}

@test "calls fail while two nodes are down, but not while one is, and the percentiles show it" {
  local expect=('expect calls fail during the outage' 'expect p50 under 100ms' 'expect p100 under 1s')
  simulate 9 "$SMALL" 'at 200ms kill 1 2 for 3s as an outage' "${expect[@]}"
  same 'passed passed failed' "$(jq -r '[.expectations[:3][].result] | join(" ")' run/result.json)"
  simulate 9 "$SMALL" 'at 200ms kill 1 as an outage' "${expect[@]}"
  same 'failed passed passed' "$(jq -r '[.expectations[:3][].result] | join(" ")' run/result.json)"
  matches '*acknowledged during the outage' "$(result expectations.0.detail)"
}

@test "a scenario expects what gossip says" {
  local faults=("$SMALL" 'load 1 client, 10 calls/s' 'duration 20s' 'at 1s partition 3 from 1 2 for 15s')
  simulate 0 "${faults[@]}" 'expect gossip says 3 is alive at 500ms' 'expect gossip says 3 is suspect' \
    'expect gossip says 3 is dead at 15s' 'expect gossip on 1 never says 2 is dead'
  simulate 9 "${faults[@]}" 'expect gossip never says 3 is dead' 'expect gossip says 2 is alive at 15s' 'expect gossip says 3 has left'
  for i in 0 1 2; do same failed "$(result "expectations.$i.result")"; done
  matches 'at 15.000 s, node 3 said that node 2 is *' "$(result expectations.1.detail)"
  simulate 2 "${faults[@]}" 'expect gossip says 4 is dead'
  simulate 2 "${faults[@]}" 'expect gossip says 3 is dead at 20s'
}

@test "the scenarios of lasting faults pass" {
  for name in broken-link slow-disks full-disks; do
    "$BIN/test/chaos/chaos_simulate" "$ROOT/client/chaos/scenarios/$name.chaos"
  done
}

@test "a node with a slow disk refutes repeated suspicions without falling silent" {
  simulate 0 "$SMALL" 'load 1 client, 10 calls/s' 'duration 60s' 'at 1s slow the disk of 1 by 2s' \
    'at 15s partition 1 from 2 3 for 10s' 'at 40s partition 1 from 2 3 for 4s' 'expect gossip says 1 is alive at 47s'
}
