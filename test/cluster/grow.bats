#!/usr/bin/env bats
# Nodes join and leave while the cluster serves: no request fails, nothing acknowledged is lost, whoever dies meanwhile.
load helpers

setup_file() { cluster_new 3 --shards 16 --faults; }
teardown_file() { cluster_end; }
teardown() {
  load_abort
  show_logs
}

invitation() { maitre node invite "$@" --json | json invitation; }
# joins TOKEN [OPTION ...]: only makes the files of a node, in folders of their own. The exit status and $output tell.
joins() {
  local token=$1
  shift
  run --separate-stderr "$BIN/maitred" join "$token" --data "$BATS_TEST_TMPDIR/data" --address "127.0.0.1:$((PORT + 20))" --no-start "$@"
  said=${stderr:-}
}
replicas_of() { ask nodes cluster members | tr -d ' \n' | grep -oE "\"node\":$1,[^}]*" | grep -oE '"replicas":[0-9]+' | tr -dc 0-9; }
members() { ask nodes cluster members --node 1 | grep -o '"node":' | wc -l; }

settled() { ! maitre cluster members --json | grep -q '"moves"'; }
are_paused() { maitre node list | grep -q 'moves are paused'; }
waits_for() { maitre node list --node 1 | grep -q "waits: node $1 has not answered for"; }

@test "a fourth node joins, takes its share and leaves again under load" {
  load_begin 8
  cluster add
  same 4 "$(members)" members
  same 12 "$(replicas_of 4)" "replicas of node 4"
  same 39 "$(($(replicas_of 1) + $(replicas_of 2) + $(replicas_of 3)))" "replicas of the others"
  goes_on 200
  run maitre node remove 4 --dry-run
  matches '12 replicas*go to nodes 1, 2, 3*Any one node may still fail.' "$output"
  # It is taken back while a copy waits for a node that does not answer, which is named.
  maitre cluster pause-moves
  maitre node remove 4 --no-wait --node 1
  cluster pause 3
  maitre cluster pause-moves --resume --node 1
  until_true 30 waits_for 3
  maitre cluster pause-moves --node 1
  maitre node keep 4 --no-wait --node 1
  cluster resume 3
  until_true 30 are_paused
  maitre cluster pause-moves --resume
  until_true 60 settled
  same 4 "$(members)" "members after all"
  same 12 "$(replicas_of 4)" "replicas of node 4 as before"
  maitre node keep 4 | grep -q 'not being removed'
  goes_on 200
  cluster remove 4
  refused 4 HAS_LEFT node keep 4
  same 3 "$(members)" members
  goes_on 200
  load_ends_well
  verified 400
  refused 2 NO_SUCH_NODE node remove 4
}

@test "three copies need three nodes" {
  refused 4 TOO_FEW_NODES node remove 3
  refused 4 TOO_FEW_NODES node remove 3 --dry-run
  refused 2 NO_SUCH_NODE node remove 9
  refused 2 NO_SUCH_NODE node keep 9
  maitre node keep 3 | grep -q 'not being removed'
  refused 7 ADMIN_ONLY node remove 3 --token "$(user_token someone@example.org)"
  refused 7 ADMIN_ONLY node invite --token "$(user_token someone@example.org)"
}

@test "an invitation that is mistyped, unknown, over, used or of another cluster is refused, and says why" {
  local token other
  token=$(invitation)
  joins "${token%?}"
  same 2 "$status" "exit code of a cut one"
  matches '*not all of it*' "$said"
  joins "mj1.abcdefgh"
  same 2 "$status" "exit code of nonsense"
  other=$(invitation --for 1s)
  sleep 1.5
  joins "$other"
  matches '*INVITATION_EXPIRED*' "$said"
  mkdir -p "$BATS_TEST_TMPDIR/full"
  touch "$BATS_TEST_TMPDIR/full/precious"
  joins "$token" --data "$BATS_TEST_TMPDIR/full"
  same 4 "$status" "exit code of a folder that is not empty"
  matches '*full is not empty*' "$said"
  joins "$token" --address "127.0.0.1:$((PORT + 1))"
  same 3 "$status" "exit code of a port in use"
  joins "$token"
  same 0 "$status" "exit code of a good one ($said)"
  joins "$token" --data "$BATS_TEST_TMPDIR/again" --address "127.0.0.1:$((PORT + 30))"
  matches '*INVITATION_USED*' "$said"
  # Nobody starts that node: what was promised to it is taken back.
  refused 4 REPLACING node remove 1
  maitre node remove 5
  same 3 "$(members)" members
}

newest() { find "$CLUSTER" -maxdepth 1 -name 'node-*.conf' | sed -E 's/.*node-([0-9]+).conf/\1/' | sort -n | tail -n 1; }

has_stopped() { cluster status | grep -qE "^$1 +- +stopped"; }

@test "scripts/cluster forgets a node that was removed without it" {
  cluster add
  maitre node remove "$(newest)"
  until_true 30 has_stopped "$(newest)"
  until_true 30 settled
  cluster remove "$(newest)"
  cluster wait
}

# bats test_tags=long
@test "the newcomer dies while it makes its replicas, and goes on when it is started again" {
  local point
  load_begin 8
  for point in replica.make.before replica.make.after file.rename.after,after:6; do
    MAITRED_FAILPOINTS="${point%%,*}=crash,once${point#"${point%%,*}"}" run cluster add
    [ "$status" != 0 ] || continue # it was passed too late to matter
    cluster start "$(newest)"
    until_true 60 settled
    goes_on 50
    cluster remove "$(newest)"
  done
  load_ends_well
  verified 100
}

# bats test_tags=long
@test "whoever gives replicas away, and the leader of the system shard, may die while a node joins and leaves" {
  local victim
  load_begin 8
  maitre node fail 2 replica.drop.after crash,once --node 2
  cluster add
  until_true 10 gone "$(node_pid 2)"
  rm -f "$CLUSTER/node-2.pid"
  cluster start 2
  victim=$(leader_of shard:0)
  maitre node remove "$(newest)" --no-wait
  cluster kill "$victim"
  goes_on 50
  cluster start "$victim" || true # it may have been the one that leaves
  until_true 60 settled
  goes_on 50
  load_ends_well
  verified 100
}

# bats test_tags=long
@test "a node that lost its folder after others joined is replaced, the newcomer too" {
  local node
  cluster add
  for node in 2 "$(newest)"; do
    cluster kill "$node"
    rm -rf "${CLUSTER:?}/data-$node"
    until_true 20 maitre node replace "$node" --no-wait --node 1
    cluster start "$node"
    until_true 60 settled
  done
  cluster remove "$(newest)"
  healthy
}

leaves() { maitre cluster members --json --node 2 | grep -q '"moves"'; }
three_are_left() { [ "$(members)" = 3 ]; }

# bats test_tags=long
@test "a node that is missed for long is removed by itself, stays if it is back in time, and else is told so" {
  local folder=$BATS_TEST_TMPDIR/kept config pid state=0
  cluster down
  find "$CLUSTER" -maxdepth 1 -name 'node-*.conf' ! -name 'node-[123].conf' -delete # they have left, in the tests above
  sed -i 's/^cluster$/&\n    replace_after_s = 12/' "$CLUSTER"/node-?.conf
  cluster up
  cluster add
  config=$CLUSTER/node-$(newest).conf
  # Node 1 stands still for this long, which keeps the removal from finishing. The delay must be well below replace_after_s,
  # or node 1 is removed as well.
  maitre node fail 1 replica.make.before delay:8000,once --node 1
  cluster kill "$(newest)"
  until_true 60 leaves
  cluster start "$(newest)"
  until_true 60 settled
  same 4 "$(members)" members
  cluster kill "$(newest)"
  until_true 90 three_are_left
  "$BIN/maitred" --config "$config" 2>"$folder" 3>&- &
  pid=$!
  until_true 30 gone "$pid" || { kill -9 "$pid"; tail "$folder"; return 1; }
  wait "$pid" || state=$?
  same 4 "$state" "exit code"
  matches '*it was removed from the cluster*' "$(grep '"level":"error"' "$folder" | tail -n 1)"
  rm -f "$CLUSTER/node-$(newest)."*
}

# bats test_tags=long
@test "a node that is removed before it got anything hears of it, also where others have left before" {
  local pid state=0 number
  joins "$(invitation)"
  same 0 "$status" "exit code of the join ($said)"
  number=$(basename "$BATS_TEST_TMPDIR"/data-config/node-*.conf .conf)
  number=${number#node-}
  "$BIN/maitred" --config "$BATS_TEST_TMPDIR/data-config/node-$number.conf" 2>"$BATS_TEST_TMPDIR/log" 3>&- &
  pid=$!
  maitre node remove "$number" --wait 60
  until_true 30 gone "$pid" || { kill -9 "$pid"; tail "$BATS_TEST_TMPDIR/log"; return 1; }
  wait "$pid" || state=$?
  matches '[04]' "$state"
  same 0 "$(grep -c 'does not reach this machine' "$BATS_TEST_TMPDIR/log")" "warnings of nodes that have left"
}
