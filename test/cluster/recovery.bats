#!/usr/bin/env bats
# Whether a node may stop, and the recovery of shards from their last replica.
load helpers

teardown() { cluster_end; }

has_problem() { { maitre cluster status --json "${@:2}" || true; } | jq -e --arg kind "$1" 'any(.problems[]?; .kind == $kind)'; }
may_not_stop() { ! maitre node may-stop "$@"; }
replicas_of() { call cluster where "$@" | jq -r '[.replicas[].node] | join(" ")'; }
has_five_replicas() { [ "$(replicas_of --shard 0 | wc -w)" = 5 ] && ! maitre node list --json | grep -q '"phase"'; }

@test "a node may not stop or change its key while another one is away" {
  cluster_new 3
  maitre node may-stop --wait 120
  run -2 maitre node may-stop 4
  cluster stop 3
  until_true 20 has_problem node_down --node 1
  run -4 maitre node may-stop 1 --node 1
  same 'node 1 may not stop until node 3 is back' "$output"
  maitre node may-stop 3 --wait 120
  refused 4 QUORUM_AT_RISK node rekey 1
  cluster start 3
  maitre node may-stop 1 --wait 120
  maitre node down 1 --for 5m
  maitre node down 2 --for 5m
  until_true 20 may_not_stop 3 --node 3
  maitre cluster status --node 3 | grep -E '^ +1 +down '
}

@test "two lost nodes of three are a case for salvage" {
  cluster_new 3
  cluster kill 2
  cluster kill 3
  until_true 30 refused 4 CANNOT_RECOVER cluster recover --lost 2,3 --stay-off --node 1
}

@test "a shard continues from its last replica, and the lost machines are refused" {
  cluster_new 5
  until_true 60 has_five_replicas
  offer=$(new_offer "$(new_provider)")
  kept=$(ask reservation reserve create "$offer:1" --mode book)
  read -r survivor first second < <(replicas_of --id "$offer")
  maitre node may-stop --wait 120
  cluster stop "$survivor"
  lost=$(ask reservation reserve create "$offer:2" --mode book)
  cluster kill "$first"
  cluster kill "$second"
  cluster start "$survivor"
  until_true 60 maitre cluster recover --lost "$first,$second" --dry-run --node "$survivor"
  run -4 maitre cluster recover --lost "$first,$second" --node "$survivor"
  matches '*Revocations*Invoice*Nothing was changed*' "$output"
  maitre cluster recover --lost "$first,$second" --stay-off --node "$survivor"
  until_true 60 state_of "$kept"
  refused 3 NO_RESERVATION reserve get "$lost"
  until_true 30 refused 6 SHARD_CLOSED reserve create "$offer:2" --mode book --timeout 1500
  maitre cluster open
  maitre reserve create "$offer:2" --mode book
  refused 4 SOLD_OUT reserve create "$offer:1" --mode book
  run timeout 60 "$BIN/maitred" --config "$CLUSTER/node-$first.conf"
  matches '*removed from the cluster*' "$output"
  maitre node may-stop --wait 120
  maitre cluster reconcile
}

@test "a node that joined may change its key while the first node is away, if the shards can spare both" {
  cluster_files 5 8 --replication 5
  cluster up
  cluster_use
  cluster add
  maitre node may-stop 1 --wait 120
  cluster stop 1
  until_true 20 has_problem node_down --node 6
  maitre node rekey 6
  cluster start 1
  cluster wait
}

@test "the first node of a cluster that has grown repairs a state database that does not open" {
  cluster_new 1
  cluster add
  cluster add
  cluster wait
  cluster stop 1
  echo 'not a manifest' >"$CLUSTER/data-1/state/CURRENT"
  cluster start 1
  cluster wait
  compgen -G "$CLUSTER/data-1/damaged-*"
}

@test "the only node of create-cluster founds no second cluster after it has grown and lost its folder" {
  cluster_new 1
  cluster add
  cluster add
  cluster wait
  cluster kill 1
  rm -rf "${CLUSTER:?}/data-1"
  run timeout 30 "$BIN/maitred" --config "$CLUSTER/node-1.conf"
  matches '*is empty*' "$output"
  until_true 20 maitre node replace 1 --no-wait --node 2
  cluster start 1
  cluster wait
  healthy
}
