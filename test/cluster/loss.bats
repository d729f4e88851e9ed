#!/usr/bin/env bats
# A small loss stays small: what a cluster of five or more nodes serves and says while some of them are gone.
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr, and $error by refused
load helpers

teardown() {
  load_abort
  [ -z "${gateway:-}" ] || kill -KILL "$gateway"
  show_logs
  cluster_end
}

# status_has FILTER [OPTION ...]: the status satisfies the jq filter.
status_has() { { maitre cluster status --json --shards "${@:2}" || true; } | jq -en "input | ($1)"; }
# has_widths SYSTEM OTHERS: nothing moves, and the shards have so many replicas.
has_widths() {
  status_has ".resizing == null and all(.nodes[]; .moves == null) and
    all(.shards[]; (.replicas | length) == if .shard == 0 then $1 else $2 end)" "${@:3}"
}
all_see_widths() { for node in $(seq "$1"); do until_true 60 has_widths "$2" "$3" --node "$node"; done; }
fails_with() { { maitre "${@:2}" --timeout 700 2>&1 || true; } | tr -s ' \n' ' ' | grep -F "$1"; }
is_ready() { [ "$(http_status "$(metrics_port "$1")" /readyz)" = 200 ]; }
nodes_of() { call cluster where --id "$1" | jq -c '[.replicas[].node]'; }
hotel() {
  local id
  id=$(new_provider hotel "$1")
  new_offer "$id" --kind room --name Double --bucket-kind night --capacity 9 --first "$day" --last "$day" >/dev/null
  echo "$id"
}
# zoned ZONE...: a cluster with one node for each argument.
zoned() {
  cluster_files $# 8
  awk -v zones="$*" 'BEGIN { split(zones, zone) } $1 == "node" { $6 = zone[$2] } 1' "$CLUSTER/nodes.conf" >"$CLUSTER/zoned"
  mv "$CLUSTER/zoned" "$CLUSTER/nodes.conf"
  cluster up
  cluster_use
}

@test "with two of five nodes down, the other businesses are found and booked, and no list hides its gap" {
  local day lost down alive name="" url key
  day=$(date -d '+100 days' +%F)
  cluster_new 5 --shards 16
  MAITRE_GATEWAY_KEY=$(ask token auth api-key create gateway '' --scope gateway) \
    "$BIN/maitre-gateway" --listen "127.0.0.1:$((PORT + 20))" >"$CLUSTER/gateway.log" 2>&1 3>&- &
  gateway=$!
  all_see_widths 5 5 3
  lost=$(hotel Lost)
  down=$(nodes_of "$lost" | jq -c '.[1:]')
  alive=$(jq -nr "[1, 2, 3, 4, 5] - $down | .[]")
  for i in $(seq 60); do
    if nodes_of "$(hotel "Inn$i")" | jq -e ". - $down | length > 1"; then name=Inn$i && break; fi
  done
  key=$(ask token auth api-key create pms operator)
  for i in Lost "$name"; do as "$key" maitre hook put "$i" "http://127.0.0.1:1/$i" --kinds order; done
  for node in $(jq '.[]' <<<"$down"); do cluster kill "$node"; done
  for node in $alive; do until_true 20 fails_with 'most of its nodes are down' catalog get "$lost" --node "$node"; done
  until_true 20 fails_with NO_LEADER catalog list --json
  maitre node invite >/dev/null # a write to shard 0
  matches '*is revoked*is incomplete*' "$(maitre auth api-key revoke pms)"
  names_the_rest() {
    call auth api-key revoke pms | jq -e "[.links_complete, .links[].name] == [false, \"http://127.0.0.1:1/$name\"]"
  }
  until_true 20 names_the_rest
  run -0 --separate-stderr maitre reserve create "$name/Double:$day:1"
  matches '*some businesses are unavailable*' "$stderr"
  refused 6 NO_LEADER reserve create "Lost/Double:$day:1"
  run -6 --separate-stderr maitre avail search "$day"
  matches "*$name*" "$output"
  matches '*incomplete*' "$stderr"
  run -6 --separate-stderr maitre catalog list --what providers --partial --all --page-size 1 --json
  jq -e ".missing_shards > 0 and [.providers[].name] == [\"$name\"]" <<<"$output"
  url=http://127.0.0.1:$((PORT + 20))/v1
  until_true 20 curl -sf -o "$BATS_TEST_TMPDIR/page" "$url/search?from=$day&partial=true"
  jq -e '.missing_shards > 0 and (.results | length) == 1' "$BATS_TEST_TMPDIR/page"
  run -22 curl -sf "$url/providers.csv?partial=true"
  until_true 20 fails_with NODE_NOT_REACHED node remove "$(jq '.[0]' <<<"$down")" --dry-run
  until_true 20 status_has "[.gateways[].address | endswith(\":$((PORT + 20))\")] == [true]"
  MAITRE_TOKEN="" status_has '.gateways == null'
  OFFER=$(call catalog get "$name/Double" | jq -r .offer.offer) LOST=$lost DAY=$day BIN=$BIN \
    node --test --test-reporter=tap "$BATS_TEST_DIRNAME/worker/lost_shard.mjs" 3>&-
}

# bats test_tags=long
@test "five replicas are made under load, survive two losses, and become three again" {
  cluster_new 5
  load_begin 2
  all_see_widths 5 5 3
  same 16 "$(ask moves cluster replication 5 --dry-run)"
  maitre cluster replication 5
  until_true 30 status_has '.survives == "the loss of any two nodes"'
  cluster kill 1
  cluster kill 2
  goes_on 100
  until_true 20 status_has '.leaderless == 0'
  cluster start 1
  cluster start 2
  maitre cluster replication 3
  all_see_widths 5 5 3
  goes_on 100
  load_ends_well
  verified 200
  maitre cluster reconcile
}

# bats test_tags=long
@test "replicas that wait to move are no outage, and a disk that is lost during the removal is replaced first" {
  local taker
  cluster_new 5 --shards 16
  all_see_widths 5 5 3
  load_begin 2
  maitre cluster pause-moves
  taker=$(call node remove 1 --no-wait | jq '.takers[0]')
  until_true 20 status_has 'any(.shards[]; .last_index == 0) and .leaderless == 0' --node "$taker"
  until_true 20 is_ready "$taker"
  refused 4 REPLACING node remove "$taker"
  matches '*--resume*maitre node keep 1*' "$error"
  cluster kill "$taker"
  rm -r "${CLUSTER:?}/data-$taker"
  maitre cluster pause-moves --resume
  until_true 30 maitre node replace "$taker" --no-wait
  cluster start "$taker"
  until_true 60 status_has '.healthy and [.nodes[].node] == [2, 3, 4, 5]'
  until_true 60 has_widths 3 3
  goes_on 100
  load_ends_well
  verified 100
  maitre cluster reconcile
}

# bats test_tags=long
@test "a dry run warns before the protection against the loss of a zone ends" {
  zoned a a a b c
  until_true 20 status_has .survives_zone
  matches '*no longer survive the loss of a whole zone' "$(maitre node remove 5 --dry-run)"
  same true "$(ask ends_zone_protection cluster replication 5 --dry-run)"
  call node remove 1 --dry-run | jq -e '.ends_zone_protection == null'
  maitre node remove 5
  until_true 20 status_has '.healthy and .survives_zone == false'
}

# bats test_tags=long
@test "nine nodes in three zones lose a zone under load: nothing is lost, and every shard answers again" {
  zoned a a a b b b c c c
  all_see_widths 9 5 3
  until_true 30 status_has .survives_zone
  load_begin 4
  goes_on 200
  kill -KILL "$(node_pid 1)" "$(node_pid 2)" "$(node_pid 3)"
  goes_on 200
  for node in 4 5 6 7 8 9; do until_true 30 status_has '.leaderless == 0 and .survives_zone == false' --node $node; done
  until_true 30 status_has '.survives == "no other loss while 3 nodes are out of service"' --node 4
  maitre catalog list --all --json >/dev/null
  maitre auth api-key create later operator
  load_ends_well
  verified 400
  for node in 1 2 3; do cluster start $node; done
  until_true 60 status_has '.healthy and .survives_zone'
  maitre cluster reconcile
}
