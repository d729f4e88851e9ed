#!/usr/bin/env bats
# The tour of client/manual/start/cluster.md, run as it stands there, and the README's scenario.
load helpers

teardown() {
  show_logs
  [ ! -d "${CLUSTER:-}" ] || cluster_end
}

TOUR=client/manual/start/cluster.md

# said HEADING: what that section's commands printed.
said() { awk -v heading="## $1" '/^## / { below = $0 == heading; next } below' "$BATS_TEST_TMPDIR/said"; }

# bats test_tags=long
@test "the tour: gossip, the ring, three replicas, a forwarded call, a failover and a fifth node" {
  local heading shard old new
  cd "$BATS_TEST_TMPDIR"
  ln -s "$ROOT/scripts" scripts
  PORT=$(port_base 5) CLUSTER=$PWD/maitred-tour
  sed -n 's/^## //p' "$ROOT/$TOUR" | while read -r heading; do
    echo "echo '## $heading'"
    block "$TOUR" "$heading" sh
  done | sed "s/8400/$PORT/" >steps
  { declare -p BIN; declare -f maitre; cat steps; } >tour # with the patience of a busy machine
  HOME=$PWD timeout $((60 * MAITRED_PATIENCE)) bash -eu -o pipefail tour >said 3>&- 4>&- || { cat said; return 1; }

  matches '*4  dead*"SUSPECT"*"DEAD"*"ALIVE"*' "$(said "Gossip finds a silent node")"
  shard=$(said "Consistent hashing places a booking" | sed -n 's/^shard: //p' | uniq) # the hotel's and the booking's
  same "$(sed -n "s/^shard $shard: \(\S*\)\t.*/\1/p" said)" \
    "$(said "Three replicas store it" | jq -cs 'map(select(.role) | .node)')" "the ring's nodes, and those with a replica"
  matches 'confirmed: *Ann Daly*' "$(said "Any node answers")"
  matches 'confirmed: *Ben Okri*confirmed: *Ann Daly*' "$(said "Killing the leader")"
  read -r old new < <(sed -nE 's/^node (.) led, and now node (.?) leads$/\1 \2/p' said)
  [ "$old" != "$new" ] # during a handover, nobody leads

  # Of the 24 replicas of shards 1 to 8, a fifth has moved, each to node 5.
  sed -nE 's/^shard [1-8]: (\S+)\tshard .: (\S+)$/{"before": \1, "after": \2}/p' said >rows
  matches '[45]' "$(jq -s 'map(.after - .before) | add | length' rows)"
  same '[5]' "$(jq -cs 'map(.after - .before) | add | unique' rows)" "nodes that got a replica"
  [ ! -e "$CLUSTER" ]
}

@test "the README shows the scenario that it names" {
  same "$(grep -v '^#' "$ROOT/client/chaos/scenarios/kill-leader.chaos")" "$(block README.md "Scripting chaos" text)"
}
