#!/usr/bin/env bats
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr
# What scripts/chaos does beside its runs: it leaves nothing behind, judges again, plans campaigns, makes tables.
load helpers

# left FOLDER: what still runs with something of this folder, and what is mounted there.
left() {
  local cmdline
  for cmdline in /proc/[0-9]*/cmdline; do
    tr '\0' ' ' 2>/dev/null <"$cmdline" | grep -F "$1" && return 0
  done
  grep -F "$1" /proc/mounts
}
nothing_left() { ! left "$1" && [ ! -e "$1" ]; }

@test "killed with -9 in the middle, a run leaves no process, no mount and no folder" {
  "$ROOT/scripts/chaos" run --seconds 60 --faults kill,pause --bin "$BIN" >/dev/null 2>"$BATS_TEST_TMPDIR/err" &
  nemesis=$!
  until_true 30 grep -q ' phase ' "$BATS_TEST_TMPDIR/err"
  folder=$(find "$TMPDIR" -maxdepth 1 -name "maitred-chaos-run.$nemesis.*")
  [ -n "$folder" ]
  [ "$(left "$folder" | wc -l)" -ge 1 ]
  kill -KILL "$nemesis"
  until_true 10 nothing_left "$folder"
}

# bats test_tags=long
@test "a saved history is judged the same again, and one with a booking taken back with exit code 9 and words" {
  run "$ROOT/scripts/chaos" run --network proxy --seconds 5 --clients 8 --faults kill --dir "$BATS_TEST_TMPDIR/kept" --bin "$BIN"
  same 0 "$status" "exit code"
  history=$BATS_TEST_TMPDIR/kept/history.jsonl
  run "$ROOT/scripts/chaos" replay "$history" --bin "$BIN"
  same 0 "$status" "exit code of a replay"
  # Planted: at the end somebody's confirmed booking is told to be cancelled, which nobody did.
  awk '!done && /"c":100[0-9]+,.*"type":"ok","state":"confirmed","version":1,/ {
    done = sub(/"confirmed","version":1/, "\"cancelled\",\"version\":2")
  } {print} END {exit !done}' "$history" >"$BATS_TEST_TMPDIR/planted.jsonl"
  # That no order explains it may take minutes to show, where it is one of hundreds of operations on the same things: the
  # counts of the final reads contradict it at once.
  run "$ROOT/scripts/chaos" replay "$BATS_TEST_TMPDIR/planted.jsonl" --limit-s 5 --bin "$BIN"
  same 9 "$status" "exit code of a replay with a planted violation ($output)"
  matches '*VIOLATION*' "$output"
  # What the readers of the feed wrote down, whole, and without one event, without the last ones, with one twice.
  events=$BATS_TEST_TMPDIR/kept/events
  feed() { run env -u MAITRE_CLUSTER "$BIN/test/chaos/chaos_feed" --file "$1" --history "$history"; }
  feed "$events"
  same 0 "$status" "exit code of the judge of the feed ($output)"
  # The missing event needs a successor in its shard, or there is no gap to see.
  shard=$(awk '$2 == 2 {print $1; exit}' "$events")
  # shellcheck disable=SC2016 # sed's own words
  for wrong in "/^$shard 1 /d" '30,$d' 20p; do
    sed "$wrong" "$events" >"$events.wrong"
    feed "$events.wrong"
    same 9 "$status" "exit code of the judge of the feed after $wrong ($output)"
  done
}

@test "a build without one of the judges is told before anything starts" {
  mkdir -p "$BATS_TEST_TMPDIR/bin/test/chaos"
  for program in maitred maitre test/chaos/chaos_nemesis test/chaos/chaos_load test/chaos/chaos_check; do
    ln -s "$BIN/$program" "$BATS_TEST_TMPDIR/bin/$program"
  done
  run "$ROOT/scripts/chaos" run --seconds 5 --bin "$BATS_TEST_TMPDIR/bin"
  same 2 "$status" "exit code ($output)"
  matches '*chaos_feed is missing*' "$output"
}

# bats test_tags=long
@test "a campaign: a line a run, nothing is run twice, a violation stays with its folder" {
  dir=$BATS_TEST_TMPDIR/campaign
  campaign() {
    run --separate-stderr "$ROOT/scripts/chaos" campaign --dir "$dir" --bin "$BIN" --json "$@"
    printf '%s\n' "$stderr"
  }
  campaign --runs 1 --seconds 6 --seed 1 --nodes 3 --clients 8 --faults kill,reset
  same 0 "$status" "exit code ($output)"
  same 1 "$(printf '%s' "$output" | json pairs_covered)" "pairs covered"
  same fine "$(json verdict <"$dir/campaign.jsonl")" "verdict"
  [ "$(json operations <"$dir/campaign.jsonl")" -ge 20 ]
  before=$(cat "$dir/campaign.jsonl")
  campaign --runs 1
  same 0 "$status" "exit code of the second call"
  same "$before" "$(cat "$dir/campaign.jsonl")" "lines after the second call"
  campaign --seed 2
  same 2 "$status" "exit code with another seed"
  # Planted: a judge that finds every history wrong.
  printf '#!/bin/sh\necho "VIOLATION: slot 1 given twice" >&2\necho "{\\"verdict\\":\\"violation\\",\\"operations\\":7}"\nexit 9\n' \
    >"$dir/build/test/chaos/chaos_check"
  campaign --runs 2
  same 9 "$status" "exit code with a violation"
  same 1 "$(printf '%s' "$output" | json violations)" "violations"
  kept=$(tail -n 1 "$dir/campaign.jsonl" | json kept)
  [ -s "$kept/history.jsonl" ]
  [ -s "$kept/nemesis.jsonl" ]
  matches '*slot 1 given twice*' "$(tail -n 1 "$dir/campaign.jsonl" | json what)"
}

@test "the plan of a campaign has every pair, and does not depend on how many runs are asked for" {
  "$ROOT/scripts/chaos" campaign --plan --seed 5 --runs 60 --bin "$BIN" --faults kill,pause,partition,oneway,loss,delay,reset >"$BATS_TEST_TMPDIR/60"
  "$ROOT/scripts/chaos" campaign --plan --seed 5 --runs 20 --bin "$BIN" --faults kill,pause,partition,oneway,loss,delay,reset >"$BATS_TEST_TMPDIR/20"
  same "$(head -n 20 "$BATS_TEST_TMPDIR/60")" "$(cat "$BATS_TEST_TMPDIR/20")" "the first twenty"
  pairs=$(awk '{n = split($NF, f, ","); for (i = 1; i < n; i++) for (j = i + 1; j <= n; j++) print (f[i] < f[j] ? f[i] "+" f[j] : f[j] "+" f[i])}' \
    "$BATS_TEST_TMPDIR/60" | sort -u | wc -l)
  same 21 "$pairs" "pairs of seven families"
}

# bats test_tags=long
@test "the table of fail-over: a file a row, what is there is not measured again, another system stands beside it" {
  local table=$BATS_TEST_TMPDIR/table other
  other='[ {fault} = kill ] || exit 3; echo "{\"kills\":{kills},\"gap_ms\":{\"median\":5.0,\"p99\":7.0,\"worst\":7.5}}"'
  failover() { run --separate-stderr "$ROOT/scripts/chaos" failover --table --kills 1 --dir "$table" --bin "$BIN" --vs "$other" "$@"; }
  failover --rows kill:one --json
  printf '%s\n' "$stderr"
  same 0 "$status" "exit code ($output)"
  same 0 "$(printf '%s' "$output" | json missing)" "rows that are missing"
  [ -s "$table/kill-one.json" ]
  before=$(stat -c %Y.%i "$table/kill-one.json")
  failover --rows kill:one,transfer:all
  printf '%s\n' "$stderr" "$output"
  same 0 "$status" "exit code"
  same "$before" "$(stat -c %Y.%i "$table/kill-one.json")" "the row that was there"
  [[ $output == *"kill "*"5.0 7.0 7.5 (1)"* ]]
  [[ $output == *"transfer   all      1 "*"cannot be done"* ]]
}

# bats test_tags=long
@test "hostile clients: they are answered, held or cut off, every node goes on, and nothing is lost" {
  run --separate-stderr "$ROOT/scripts/chaos" hostile --kinds halfopen,garbage,huge,calls,unread,logins --seconds 1 --clients 4 --bin "$BIN" --json
  same 0 "$status" "exit code ($stderr)"
  for row in 0 1 2 3 4 5; do
    [ "$(printf '%s' "$output" | json "rows.$row.hostile.done")" -ge 10 ]
    [ "$(printf '%s' "$output" | json "rows.$row.beside_per_second")" -ge 1 ]
  done
  [ "$(printf '%s' "$output" | json rows.3.hostile.answered)" -ge 10 ]
  run "$ROOT/scripts/chaos" hostile --kinds kindness --bin "$BIN"
  same 2 "$status" "an unknown kind"
}

@test "usage errors of chaos run" {
  for wrong in '--faults fire' '--nodes 0' '--nodes 99' '--seconds soon' '--network carrier' '--workloads naps' '--what' 'more'; do
    # shellcheck disable=SC2086
    run "$ROOT/scripts/chaos" run $wrong --bin "$BIN"
    same 2 "$status" "exit code of $wrong ($output)"
    matches '*see scripts/chaos --help*' "$output"
  done
}
