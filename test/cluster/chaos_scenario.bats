#!/usr/bin/env bats
# shellcheck disable=SC2154,SC2016 # run --separate-stderr sets $stderr, and the scenarios' shells expand the variables
# maitre chaos: scenario files on real nodes.
load helpers

HOTEL='setup maitre catalog put-provider hotel Lakeside --timeout 30000
setup maitre catalog put-offer Lakeside room Double --price "GBP 90.00" --bucket-kind night --capacity 50000 --first-bucket 2050-01-01 --last-bucket 2050-12-31 --timeout 30000'
BOOK='maitre reserve create Lakeside/Double:2050-05-01:2 --mode book --timeout 60000'

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }
teardown() {
  [ -z "${runner:-}" ] || kill -KILL "$runner" 2>/dev/null || true
  [ -z "${prefix:-}" ] || rm -rf "$prefix"
}

# scenario STATUS [option ...]: runs the scenario on standard input, and leaves result.json in $output.
scenario() {
  cat >test.chaos
  run --separate-stderr "$BIN/maitre" chaos run test.chaos --json "${@:2}" </dev/null
  printf '%s\n' "$stderr" "$output"
  same "$1" "$status" "exit status"
}
# finding TEXT: its result and detail.
finding() { jq -r --arg text "$1" '.expectations[] | select(.text | startswith($text)) | "\(.result): \(.detail)"' <<<"$output"; }
# manual_block TITLE: the block of client/manual/testing/chaos.md whose first line has that text.
manual_block() { awk -v title="$1" '/^```/ { if (inside) exit; getline; inside = index($0, title) } inside' "$ROOT/client/manual/testing/chaos.md"; }
# The processes that have this test's folder in their command line or their environment.
leftovers() { grep -las -F "$BATS_TEST_TMPDIR/test-1" /proc/[0-9]*/{cmdline,environ} | grep -v "^/proc/$BASHPID/" | xargs -r ls 2>/dev/null || true; }
nothing_left() { [ ! -e test-1 ] && [ -z "$(leftovers)" ]; }
install_programs() {
  for component in node tools library development gateway testing; do
    cmake --install "$BIN" --prefix "$1" --component $component >/dev/null
  done
}

@test "a mistake is named with its line, before anything is created" {
  printf 'cluster 3 nodes\n\nat 5s kill node 4\n' >test.chaos
  run -2 maitre chaos run test.chaos
  same 'test.chaos:3: there is no node 4: the cluster has 3' "$output"
  run -2 maitre chaos run missing.chaos
  run -2 maitre chaos run test.chaos --shrink many
  printf 'cluster 1 node\nat 1s wipe the disk of 1\n' >test.chaos
  run -1 maitre chaos run test.chaos
  matches "test.chaos:2: the fault 'wipe' is not possible here*" "$output"
  same test.chaos "$(ls)"
  for file in "$ROOT"/client/chaos/scenarios/*.chaos; do maitre chaos check "$file"; done
}

@test "a provider that the setup did not create is named with its line" {
  scenario 1 <<'END'
cluster 1 node, 1 shard
setup maitre catalog put-provider hotel Lakeside --timeout 30000
at 1s kill the leader of Seaview
END
  matches "*test.chaos:3: after the setup commands, there is no single provider named*'Seaview'*" "$stderr"
}

@test "a provider's leader is killed under a command, whose writes are all found again" {
  MAITRE_URL=http://127.0.0.1:1 scenario 0 <<END
cluster 3 nodes, 2 shards
load none
$HOTEL
repeat $BOOK && echo booked | tee -a \$MAITRE_CHAOS_DIR/own
after output booked kill the leader of Lakeside for 500ms
after the election delay packets of the leader of Lakeside by 5ms for 100ms
check test -z "\$MAITRE_URL" && test \$(maitre reserve list --provider Lakeside --all --csv | grep -c ,confirmed,) = \$(wc -l <\$MAITRE_CHAOS_DIR/own)
expect nothing lost
END
  matches "passed: $(wc -l <test-1/own) writes that were acknowledged*" "$(finding 'nothing lost')"
  local shard killed
  shard=$(json providers.0.shard <<<"$output")
  killed=$(jq -s '.[] | select(.event == "begin" and .fault == "kill")' test-1/nemesis.jsonl)
  same "kill the leader of Lakeside (node $(jq -s --argjson shard "$shard" --argjson t "$(json t <<<"$killed")" \
    'map(select(.shard == $shard and .t < $t)) | last.leader' test-1/leaders.jsonl))" "$(json what <<<"$killed")"
  matches "* kill $(json what <<<"$killed" | tr -dc 0-9) for 500ms*" "$(cat test-1/schedule.chaos)"
  same 0 "$(grep -c leader test-1/schedule.chaos)" 'leaders in the schedule'
  same 2 "$(grep -c 'the leader of Lakeside' test-1/roles.chaos)" 'leaders in roles.chaos'
  same 'node-1.log node-2.log node-3.log' "$(cd test-1/cluster && echo *)"
  maitre chaos check test-1/schedule.chaos
}

@test "an expectation with nothing to judge fails" {
  scenario 9 <<'END'
cluster 1 node, 1 shard
load none
run true
at 1h kill 1
expect nothing lost
expect no duplicates
expect no gap over 1s
expect no failed writes
expect at least 1 write
END
  for expectation in 'nothing lost' 'no duplicates' 'no gap' 'no failed writes'; do
    matches 'failed: nothing to judge: no * of the command was seen*' "$(finding "$expectation")"
  done
  matches 'failed: 0 writes*' "$(finding 'at least')"
  matches 'unchecked: *line 4*the command ended*' "$(finding 'the faults happen')"
}

@test "a command that never lost an answer has not shown that it makes no duplicates" {
  scenario 9 <<END
cluster 1 node, 1 shard
load none
$HOTEL
run maitre reserve create Lakeside/Double:2050-05-01:1 --mode book --timeout 60000
expect no duplicates
END
  matches 'failed: nothing to judge: no write had an unknown outcome*' "$(finding 'no duplicates')"
}

@test "a command that was stopped has not succeeded, and a misspelt provider is quoted" {
  scenario 9 <<'END'
cluster 1 node, 1 shard
load none
duration 1s
run sleep 1m
at 0s kill the leader of "Old Mil"
expect the command succeeds
END
  matches 'failed: nothing to judge: *stopped by SIGTERM*' "$(finding 'the command succeeds')"
  matches "unchecked: *line 5*named 'Old Mil'*Check the spelling*" "$(finding 'the faults happen')"
}

@test "a write that the cluster does not have is lost, and a failing command is quoted" {
  # The command claims a second acknowledgement, with the first request id changed in its last digits.
  scenario 9 <<END
cluster 1 node, 1 shard
load none
$HOTEL
run $BOOK; grep reserve.Create \$MAITRE_TRACE_FILE | sed -E 's/[0-9a-f]{8}(","principal)/00000000\\1/' >claim; cat claim >>\$MAITRE_TRACE_FILE; printf '<&\377> giving up'; exit 3
expect nothing lost
END
  matches 'failed: the cluster has no record of 1 of*' "$(finding 'nothing lost')"
  matches 'failed: it exited with status 3*giving up' "$(finding 'the command succeeds')"
  same 'nothing lost (line 6), the command succeeds' "$(/usr/bin/python3 -c 'import xml.etree.ElementTree as xml
print(*(case.get("name") for case in xml.parse("test-1/junit.xml").findall(".//testcase[failure]")), sep=", ")')"
}

# guests FAULT BOOK: three guests are booked by the command BOOK, which has $guest and $attempt. The first attempt
# for the second guest is ended as soon as it has been sent, and it gets no answer because of the fault.
guests() {
  cat >book.sh <<<"exec $2"
  cat >guests.sh <<'END'
export offer=$(curl -s --noproxy '*' $MAITRE_URL/v1/offers | jq -r '.offers[0].id') guest=1 attempt=1
sent() { grep '"waits"' $MAITRE_TRACE_FILE | grep -v '"status"' | grep -c reserve.Create; }
sh book.sh
echo ready
until [ -e hit ]; do sleep 0.01; done
guest=2 sh book.sh &
until [ $(sent) = 2 ]; do sleep 0.01; done
sleep 0.2
kill $!
wait
touch abandoned
for guest in 2 3; do until attempt=2 sh book.sh; do sleep 0.1; done; done
END
  rm -rf hit abandoned test-1
  scenario 9 <<END
cluster 1 node, 1 shard, a gateway
load none
$HOTEL
run sh guests.sh
after output ready $1
$([[ $1 == run* ]] || echo 50ms after output ready run touch hit)
check maitre reserve list --provider Lakeside --all --csv --timeout 30000 | grep -c ,confirmed,
expect no duplicates
expect no failed writes
END
}
# Pauses the node for exactly as long as that attempt lasts.
HOLD='run node=$(pgrep -of "$MAITRE_CHAOS_DIR/cluster/node-1.conf"); kill -STOP $node; touch hit; until [ -e abandoned ]; do sleep 0.01; done; kill -CONT $node'
POST='curl -sf --noproxy "*" $MAITRE_URL/v1/reservations -H "Authorization: Bearer $MAITRE_TOKEN" \
  --json "{\"mode\":\"book\",\"items\":[{\"offer\":\"$offer\",\"from\":\"2050-05-0$guest\",\"to\":\"2050-05-09\"}]}"'

@test "an HTTP client that gives up and retries under a new key has a failed write and a duplicate" {
  guests "$HOLD" "$POST"' -H "Idempotency-Key: $guest-$attempt"'
  same 4 "$(cat test-1/check.log)" bookings
  matches 'failed: 1 of*' "$(finding 'no duplicates')"
  matches 'failed: *3 were acknowledged*1 had an unknown outcome*' "$(finding 'no failed writes')"
}

# bats test_tags=long
@test "an HTTP client that keeps its key makes no duplicate, also behind a paused gateway" {
  for fault in "$HOLD" 'pause the gateway for 5s'; do
    guests "$fault" "$POST"' -H "Idempotency-Key: $guest"'
    same 3 "$(cat test-1/check.log)" bookings
    matches 'passed: none of 3*unknown outcome' "$(finding 'no duplicates')"
  done
}

# bats test_tags=long
@test "a process that is killed during a call has a failed write, and its successor a duplicate" {
  guests 'slow the disk of 1 by 2s for 4s' 'maitre reserve create Lakeside/Double:2050-05-0$guest:1 --mode book --timeout 60000'
  same 4 "$(cat test-1/check.log)" bookings
  matches 'failed: 1 of*' "$(finding 'no duplicates')"
  matches 'failed: *1 had an unknown outcome*' "$(finding 'no failed writes')"
}

# bats test_tags=long
@test "waiting for a read is a gap, and sleeping through the faults proves nothing" {
  local common="cluster 1 node, 1 shard
load none
$HOTEL
after output ready kill all nodes for 3s
expect no gap over 1s
expect no failed writes
run $BOOK; echo ready; until grep -q '\"begin\"' \$MAITRE_CHAOS_DIR/nemesis.jsonl; do sleep 0.01; done"
  scenario 9 <<<"$common; sleep 0.1; maitre catalog get Lakeside --timeout 60000; $BOOK"
  matches 'failed: the longest wait*' "$(finding 'no gap')"
  scenario 9 <<<"$common; sleep 2"
  matches 'failed: nothing to judge*' "$(finding 'no gap')"
  matches 'failed: nothing to judge*' "$(finding 'no failed writes')"
}

# bats test_tags=long
@test "faults repeat, hit the gateway and the worker, and run commands" {
  scenario 9 <<'END'
cluster 3 nodes, 1 shard, a gateway, a worker --lease 1000
load none
setup cp $MAITRE_CHAOS_DIR/cluster/*.pid .
run until [ -e done ] && [ $(grep -c 'begin.*random' $MAITRE_CHAOS_DIR/nemesis.jsonl) -ge 3 ]; do sleep 0.1; done
every 1s pause a random node for 10ms
at 0s kill the gateway for 100ms
after recovery stop the worker for 100ms
after recovery kill the leader of shard 0 for 1s
after the election run touch done; echo no luck; exit 3
check for name in gateway worker; do ! kill -0 $(cat $name.pid) && kill -0 $(cat $MAITRE_CHAOS_DIR/cluster/$name.pid) || exit 1; done
END
  matches 'passed: *' "$(finding 'the check succeeds')"
  matches 'passed: *' "$(finding 'the cluster recovers')"
  matches 'failed: on line 9, the command exited with status 3*no luck' "$(finding 'the faults happen')"
  same "$(grep -c 'begin.*random' test-1/nemesis.jsonl)" "$(grep -c '^at .* pause [123] for' test-1/schedule.chaos)"
  maitre chaos check test-1/schedule.chaos
}

# bats test_tags=long
@test "a node is replaced by a new one, and a removal that is refused fails" {
  scenario 9 <<'END'
cluster 3 nodes, 2 shards
load 4 clients, 50 calls/s
at 0s remove 2
after the previous fault add a node
after the previous fault remove 1
after recovery kill 4 for 100ms
check test "$(maitre node list --json --timeout 30000 | jq -c '[.nodes[].node]')" = '[2,3,4]'
END
  matches 'failed: on line 3, node 2 was not removed: *' "$(finding 'the faults happen')"
  same 1 "$(jq '[.expectations[] | select(.result != "passed")] | length' <<<"$output")"
}

# bats test_tags=long
@test "a node that has restarted finds no way around a partition" {
  scenario 0 <<'END'
cluster 3 nodes, 1 shard
load none
at 2s kill 1 for 100ms
after recovery partition 1 from the rest
run until grep -q 'begin.*partition' $MAITRE_CHAOS_DIR/nemesis.jsonl; do sleep 0.1; done; sleep 1; ! maitre catalog put-provider hotel Minority --node 1 --timeout 20000
END
}

@test "neither Ctrl-C nor kill -9 leaves a process or a file, even of a daemon" {
  local signal
  printf 'cluster 1 node, 1 shard\nload none\nsetup setsid sleep 600 &\nrun trap "" TERM; (sleep 600 &); touch started; sleep 600\n' >test.chaos
  for signal in INT KILL; do
    rm -f started
    "$BIN/maitre" chaos run test.chaos >log 2>&1 3>&- &
    runner=$!
    until_true 20 test -e started
    [ "$(leftovers | wc -l)" -ge 4 ]
    kill -$signal $runner
    wait $runner || true
    runner=""
    until_true 10 nothing_left
  done
}

# bats test_tags=long
@test "client/manual/testing/chaos.md: the first example works from an installation, without root" {
  grep -q 'MAITRED_SANITIZE:.*=.' "$BIN/CMakeCache.txt" && skip "the example is built without sanitizers"
  local user=()
  prefix=$(mktemp -d /tmp/maitred-chaos-manual.XXXXXX) # another user cannot enter the folders of bats
  install_programs "$prefix"
  mkdir -m 777 "$prefix/work"
  chmod 755 "$prefix"
  cd "$prefix/work"
  manual_block '/* book.c */' >book.c
  manual_block '# kill.chaos' | sed 's/over 1s/over 1min/' >kill.chaos # speed is not judged here
  manual_block 'cc book.c' >steps
  echo 'at 1s fill the disk of 1' >root.chaos
  [ "$(id -u)" != 0 ] || user=(setpriv --reuid 65534 --regid 65534 --clear-groups)
  user+=(env PATH="$prefix/bin:$PATH" PKG_CONFIG_PATH="$(dirname "$(find "$prefix" -name maitre.pc)")"
    LD_LIBRARY_PATH="$(dirname "$(find "$prefix" -name libmaitre.so.1)")")
  local refusal report
  refusal=$("${user[@]}" maitre chaos run root.chaos 2>&1) || true
  run "${user[@]}" sh -e steps
  report=$(cat kill-1/report.html) || true
  matches '*passed*nothing lost*Result: passed*Report: kill-1/report.html' "$output"
  matches '*kill the leader of Lakeside*' "$report"
  matches "root.chaos:1: the fault 'diskfull' is not possible here: it takes root*" "$refusal"
}

# bats test_tags=long
@test "client/manual/testing/chaos.md: a retry under a new request id is caught, and one under the same id passes" {
  grep -q 'MAITRED_SANITIZE:.*=.' "$BIN/CMakeCache.txt" && skip "the example is built without sanitizers"
  compile() {
    manual_block '/* book.c */' | sed -e '/failed = maitred_reserve_create/{r loop.c' -e 'd}' >book.c
    cc -Wall -Wextra -Werror book.c -I"$ROOT/client/include" -I"$BIN/client/src/include" -L"$BIN/client/src" \
      -Wl,-rpath,"$BIN/client/src" -lmaitre -o book
  }
  manual_block '/* retry loop */' >loop.c
  compile
  scenario 9 < <(manual_block '# retry.chaos')
  matches 'failed: *took effect*' "$(finding 'no duplicates')"
  matches 'passed: *of which 0 were retried*look duplicated*' "$(finding 'nothing lost')"
  sed -i 's|.*/\* the mistake \*/|options.request_id = error->request_id;|' loop.c
  compile
  scenario 0 < <(manual_block '# retry.chaos')
  matches 'passed: *of which [1-9]* were retried*until they were answered' "$(finding 'nothing lost')"
}

# bats test_tags=long
@test "the end of one fault does not heal another, and a gap is measured" {
  scenario 9 <<'END'
cluster 3 nodes, 2 shards
load 4 clients, 100 calls/s
at 0s partition the clients from all nodes for 2s
at 100ms partition the clients from all nodes for 100ms
after recovery stop 1 for 200ms
expect no gap over 1.5s
END
  matches 'failed: the longest wait*' "$(finding 'no gap')"
  matches 'passed: *linearizable*' "$(finding 'the built-in load')"
  matches 'passed: *' "$(finding 'the cluster recovers')"
  same 'passed: 3 faults were injected' "$(finding 'the faults happen')"
}

# bats test_tags=long
@test "a random run saves its faults, and writes through the gateway are checked" {
  scenario 0 --seed 7 <<'END'
cluster 3 nodes, 2 shards, a gateway
load none
duration 5s
repeat curl -s --noproxy '*' -H "Authorization: Bearer $MAITRE_TOKEN" -H 'Content-Type: application/json' -d '{"kind":"hotel","name":"Lakeside"}' $MAITRE_URL/v1/providers; sleep 0.1
random delay, clock
expect nothing lost
END
  same "$(grep -c '"event":"begin"' test-1/nemesis.jsonl)" "$(grep -c '^at ' test-1/schedule.chaos)" faults
  maitre chaos check test-1/schedule.chaos
}

# bats test_tags=long
@test "a failing run is shrunk to the fault that causes the failure" {
  scenario 9 --shrink 6 <<'END'
cluster 1 node, 1 shard
load none
repeat sleep 0.1
check ! grep -q '"fault":"kill"' $MAITRE_CHAOS_DIR/nemesis.jsonl
at 0s pause 1 for 10ms
after the previous fault kill 1 for 10ms
at 100ms slow the disk of 1 by 1ms for 10ms
END
  matches '*It still fails with 1 of the 3 faults*' "$stderr"
  matches 'at *s kill 1 for 10ms' "$(grep '^at ' test-1/shrunk/scenario.chaos)"
  [ ! -e test-1/trial ]
}

# bats test_tags=long
@test "shrinking keeps a leader, unless only the node that was hit fails again" {
  local common='cluster 1 node, 1 shard
load none
repeat sleep 0.1
at 0s kill the leader of shard 1 for 10ms'
  scenario 9 --shrink 1 <<<"$common"$'\ncheck false'
  matches 'at 0s kill the leader of shard 1 for 10ms' "$(grep '^at ' test-1/shrunk/scenario.chaos)"
  # This check fails in the first run, and then only in runs that name the node.
  scenario 9 --shrink 4 <<<"$common"$'\ncheck ! mkdir first && ! grep -q "^at 0s kill [1]" $MAITRE_CHAOS_DIR/scenario.chaos'
  matches '*Trying again with the nodes that were hit*' "$stderr"
  matches 'at 0s kill 1 for 10ms' "$(grep '^at ' test-2/shrunk/scenario.chaos)"
}

# bats test_tags=long
@test "a random run saves the nodes that it hit, even if it chose them as leaders" {
  scenario 0 --seed 5 <<'END'
load none
duration 6s
repeat sleep 0.1
random kill, pause, partition
END
  same "$(jq -r 'select(.event == "begin" and .fault == "kill") | .what' test-1/nemesis.jsonl |
    sed -E 's/.*node ([0-9, ]*[0-9]).*/\1/; s/,//g')" "$(sed -nE 's/^at .* kill (.*) for .*/\1/p' test-1/schedule.chaos)"
  matches "passed: $(grep -c '"event":"begin"' test-1/nemesis.jsonl) faults were*" "$(finding 'the faults happen')"
}

# bats test_tags=long
@test "businesses undo changes and are deleted under random faults, in the shards of the load" {
  cat >story.sh <<'END'
set -euo pipefail
m() { maitre "$@" --timeout 120000 --json; }
hotel=$(m catalog put-provider hotel Leaving | jq -r .id)
room=$(m catalog put-offer "$hotel" room Double --price "GBP 90.00" --bucket-kind night --capacity 1 \
  --first-bucket 2050-01-01 --last-bucket 2050-12-31 | jq -r .id)
booking=$(m reserve create "$room:2050-05-01:2" | jq -r .reservation)
m reserve cancel "$booking"
actor=$(m catalog changes "$hotel" | jq -r '.changes[0].actor')
m catalog undo "$hotel" 2020-01-01 --by "$actor" --yes | jq -e '[.changes[].outcome] == ["undone"]'
m catalog suspend "$hotel"
m catalog export "$hotel" | jq -se 'map(select(.type == "reservation").record.state) == ["confirmed"]'
m reserve cancel "$booking"
m catalog delete "$hotel" --yes
{ m reserve get "$booking" || true; } | jq -e '.error.reason == "NO_RESERVATION"'
END
  scenario 0 --shrink 0 <<'END'
cluster 3 nodes, 2 shards
load 4 clients
duration 20s
repeat bash story.sh
random kill, pause, partition, power
check maitre cluster reconcile
expect nothing lost
expect the command succeeds
END
}

@test "the command is killed with its children and starts again, on the given ports" {
  local port
  port=$(($(port_base 1) + 20)) # the block's first port can be the gateway's of the block before
  cat >program <<END
[ -e child ] || { setsid sleep 600 & echo \$! >child; echo working; wait; exit 1; }
! kill -0 \$(cat child) && grep :$((port + 1)) \$MAITRE_CLUSTER && maitre chaos run test.chaos --port $port 2>&1 | grep 'port $port is in use'
END
  scenario 0 --port "$port" <<'END'
cluster 1 node, 1 shard
load none
run sh program
after output working kill the command for 100ms
expect the command succeeds
END
}

@test "a run points out repeated writes, an upgrade to the same build, and a fault that was cut short" {
  cat >program <<END
id=\$($BOOK --json >/dev/null && jq -rs 'map(select(.method == "reserve.Create"))[0].request_id' "\$MAITRE_TRACE_FILE")
for _ in 1 2; do $BOOK --request-id \$id || exit; done
END
  scenario 9 <<END
cluster 1 node, 1 shard
load none
$HOTEL
run sh program
at 0s delay packets by 1ms for 10min
at 0s upgrade 1 to this build
expect at least 2 writes
END
  matches 'failed: 1 writes*do not count: 2' "$(finding 'at least')"
  matches '*line 6 was cut short*the command ended' "$(finding 'the faults happen')"
  matches '*which is the same build*' "$stderr"
}

@test "nodes start with a build and options, and are upgraded to another build" {
  echo 'at 0s upgrade 1 to new' >test.chaos
  run -1 maitre chaos check test.chaos
  same 'test.chaos:1: there is no maitred in new' "$output"
  scenario 1 --dir refused <<<$'node options --frobnicate\nduration 1s'
  matches '*does not take the node options*--frobnicate*' "$stderr"
  noting_build "$PWD/old"
  noting_build "$PWD/new"
  printf 'build old\nnode options --note 7\nat 0s upgrade 1 to this build\n' >test.chaos
  run -1 maitre chaos check test.chaos
  matches 'test.chaos:2: this build does not take*--note*' "$output"
  scenario 0 <<'END'
cluster 3 nodes, 1 shard
load 2 clients, 50 calls/s, workloads set
build old
node options --note 7 # a comment
at 0s upgrade 2 3 to new
after the previous fault kill 2 for 1ms
expect p50 under 1min
END
  matches '*Node 2 goes from maitred *to maitred *[0-9].?*Node 3 goes*' "$stderr"
  [[ $stderr != *'same build'* ]]
  same 3 "$(wc -l <old/starts)"
  same 'node-2.conf --note 7,node-3.conf --note 7,node-2.conf --note 7' "$(paste -sd, new/starts)"
  maitre chaos check test-1/schedule.chaos
}

# bats test_tags=long
@test "an upgrade to a build that does not start fails, and the data is still checked" {
  mkdir broken
  ln -s /bin/false broken/maitred
  scenario 9 <<'END'
cluster 3 nodes, 1 shard
load 2 clients, 50 calls/s, workloads set
at 0s upgrade all nodes to broken
expect nothing lost
END
  matches 'failed: on line 3, node 1 exited during its upgrade*' "$(finding 'the faults happen')"
  matches 'passed*' "$(finding 'nothing lost')"
}

# kill_at 'ROLE STEP' FAILPOINT BUSINESS: the only joint booking of a run loses the leader of that business there.
kill_at() {
  rm -rf test-1
  scenario 0 <<END
cluster 3 nodes, 2 shards
load none
setup sh "$ROOT/client/chaos/scenarios/wedding/businesses.sh" && echo 1 >test-1/diary
setup maitre cluster where --id "$3" --json >where
run maitre reserve create "Orchard Hall/Wedding:2050-05-01" "The Swing Five/Wedding:2050-05-01" --mode book --timeout 60000 && timeout 30 sh -c 'until grep -q .end., test-1/nemesis.jsonl; do sleep 0.05; done'
at 0s kill $1 for 100ms
check sh "$ROOT/client/chaos/scenarios/wedding/count.sh"
END
  local killed node
  killed=$(jq 'select(.event == "begin")' test-1/nemesis.jsonl)
  node=$(jq -s --argjson shard "$(json shard <where)" --argjson t "$(json t <<<"$killed")" \
    'map(select(.shard == $shard and .t < $t)) | last.leader' test-1/leaders.jsonl)
  same "kill $1 (node $node)" "$(json what <<<"$killed")"
  grep -q "failpoint $2: pause" "test-1/cluster/node-$node.log"
}

@test "the coordinator of a joint booking is killed after its decision, and both businesses get the booking" {
  kill_at 'the coordinator after the decision' coordinator.decision 'Orchard Hall'
}

# bats test_tags=long
@test "the same at every other step of a joint booking" {
  kill_at 'the coordinator before the prepare' coordinator.prepare 'Orchard Hall'
  kill_at 'the coordinator after the prepare' coordinator.vote 'Orchard Hall'
  kill_at 'a participant before the prepare' participant.prepare 'The Swing Five'
  kill_at 'a participant after the prepare' participant.vote 'The Swing Five'
  kill_at 'a participant after the decision' participant.decision 'The Swing Five'
}

# bats test_tags=long
@test "a booking on one shard reaches no step, and a joint booking after the faults stops no node" {
  scenario 1 <<END
cluster 1 node, 2 shards
load none
setup sh "$ROOT/client/chaos/scenarios/wedding/businesses.sh"
run maitre reserve create "Orchard Hall/Wedding:2050-05-02" --mode book --timeout 60000
at 0s kill the coordinator before the prepare
check maitre reserve create "Orchard Hall/Wedding:2050-05-01" "The Swing Five/Wedding:2050-05-01" --mode book --timeout 30000
END
  matches 'unchecked: *no booking of providers on different shards*' "$(finding 'the faults happen')"
}

# bats test_tags=long
@test "the wedding example: the careful client passes, and the naive one books twice" {
  grep -q 'MAITRED_SANITIZE:.*=.' "$BIN/CMakeCache.txt" && skip "the example is built without sanitizers"
  for component in library development; do cmake --install "$BIN" --prefix "$PWD/usr" --component $component >/dev/null; done
  cp "$ROOT"/client/chaos/scenarios/wedding/* .
  PKG_CONFIG_PATH=$(dirname "$(find "$PWD/usr" -name maitre.pc)")
  LD_LIBRARY_PATH=$(dirname "$(find "$PWD/usr" -name libmaitre.so.1)")
  export PKG_CONFIG_PATH LD_LIBRARY_PATH
  sed -i 's/p50 under 1s/p1 under 1min/' wedding.chaos # speed is not judged here
  scenario 0 <wedding.chaos
  CLIENT=naive scenario 9 <wedding.chaos
  matches 'failed: *Orchard Hall has * bookings for * couples' "$(finding 'the check succeeds')"
}

@test "expectations about gossip follow the real nodes" {
  scenario 9 <<'END'
load 1 client, 20 calls/s
at 1s stop 3 for 4s
expect gossip says 3 is alive
expect gossip says 3 has left
expect gossip on 2 never says 3 has left
END
  matches 'passed: *' "$(finding 'gossip says 3 is alive')"
  matches 'passed: *' "$(finding 'gossip says 3 has left')"
  matches 'failed: at * node 2 said that node 3 is left' "$(finding 'gossip on 2')"
}
