#!/usr/bin/env bats
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr
# scripts/chaos run on both kinds of network, with each kind of fault.
load helpers

FAULTS=kill,pause,partition,oneway,loss,delay,reset,clock,fsync,slowdisk,bitflip

# chaos_run NETWORK SECONDS [option ...]: the summary is in $output.
chaos_run() {
  run --separate-stderr "$ROOT/scripts/chaos" run --network "$1" --seconds "$2" --seed "${MAITRED_CHAOS_SEED:-$RANDOM}" \
    --clients 8 --bin "$BIN" --json "${@:3}"
  printf '%s\n' "$stderr"
}

# judged: it was hurt, and the checker found enough to judge and nothing wrong with it.
judged() {
  same 0 "$status" "exit code ($output)"
  same fine "$(printf '%s' "$output" | json check.verdict)" "verdict"
  [ "$(printf '%s' "$output" | json check.ok)" -ge 20 ]
  [ "$(printf '%s' "$output" | sed -E 's/.*"faults":\{([^}]*)\}.*/\1/' | tr ',' '\n' | awk -F: '{n += $2} END {print n + 0}')" -ge 2 ]
}

may_make_spaces() { [ "$(id -u)" = 0 ] && [ -c /dev/net/tun ] && unshare --net true 2>/dev/null; }

# bats test_tags=long
@test "mixed faults in network namespaces: the checker finds nothing wrong" {
  may_make_spaces || skip "network namespaces and TUN devices need root"
  chaos_run netns 20 --faults "$FAULTS"
  judged
  same netns "$(printf '%s' "$output" | json network)"
}

# bats test_tags=long
@test "a node joins and leaves, another moves, while nodes are killed: the checker finds nothing wrong" {
  may_make_spaces || skip "network namespaces and TUN devices need root"
  chaos_run netns 15 --faults join,readdress,kill
  judged
  [ "$(printf '%s' "$output" | json faults.join)" -ge 1 ]
  [ "$(printf '%s' "$output" | json faults.readdress)" -ge 1 ]
  matches '*is removed, after*' "$stderr"
}

# bats test_tags=long
@test "the replication factor changes while disks are lost and nodes are killed: the checker finds nothing wrong" {
  chaos_run proxy 25 --nodes 5 --faults resize,wipe,kill
  judged
  [ "$(printf '%s' "$output" | json faults.resize)" -ge 1 ]
}

@test "mixed faults behind the TCP proxy: the checker finds nothing wrong" {
  chaos_run proxy 20 --faults "$FAULTS" --dir "$BATS_TEST_TMPDIR/run"
  judged
  matches '*<strong>Passed</strong>*class=faults*class=throughput*class=latency*class=leaders*' \
    "$(cat "$BATS_TEST_TMPDIR/run/report.html")"
  same proxy "$(printf '%s' "$output" | json network)"
}

# bats test_tags=long
@test "lost disks: a node is emptied and replaced while others are killed, the checker finds nothing wrong" {
  chaos_run proxy 10 --faults wipe,kill
  judged
  [ "$(printf '%s' "$output" | json faults.wipe)" -ge 1 ]
  matches '*is replaced, after*' "$stderr"
}

# bats test_tags=long
@test "copied folders: one beside the node stops by itself, an older one in its place loses nothing" {
  chaos_run proxy 30 --faults copy
  judged
  matches '*stopped by itself*its whole folder is an earlier one*' "$stderr"
}

# bats test_tags=long
@test "suspended and paused machines: clients are served by the new time" {
  chaos_run proxy 20 --faults sleep,kill
  judged
  [ "$(printf '%s' "$output" | json faults.sleep)" -ge 1 ]
}

# bats test_tags=long
@test "a pause of more than half a minute outlives its phase, and ends with the run" {
  # What a seed draws is the same every time: of this one a pause of 38 s is the first. Phases are 6 s here.
  MAITRED_CHAOS_SEED=3 chaos_run proxy 12 --faults pause
  same 0 "$status" "exit code ($output)"
  same fine "$(printf '%s' "$output" | json check.verdict)" "verdict"
  acts=$(printf '%s\n' "$stderr" | awk '$3 == "run" && $4 == "phase" {print "phase"} $3 == "pause" {print $4} $4 == "heal" {print "heal"}' | tr '\n' ' ')
  matches 'phase begin phase *end heal ' "$acts"
  length_ms=$(printf '%s\n' "$stderr" | sed -nE 's/.* stands still for at most ([0-9]+) ms.*/\1/p' | head -n 1)
  [ "$length_ms" -gt 30000 ]
  [ "$length_ms" -le 60000 ]
}
