#!/usr/bin/env bats
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr
# scripts/cluster on real nodes: every command, one node and three, data that outlives them, usage errors.
load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

status_row() { cluster status | awk -v n="$1" '$1 == n'; }

@test "up: three nodes are ready, on the ports that the manual names" {
  until_true 10 cluster status
  for n in 1 2 3; do
    row=$(status_row "$n")
    matches "$n *$(node_pid "$n") *running *tcp://127.0.0.1:$(client_port "$n") *" "$(echo "$row" | tr -s ' ')"
    for port in "$(client_port "$n")" "$(peer_port "$n")" "$(gossip_port "$n")" "$(metrics_port "$n")"; do
      (exec 7<>"/dev/tcp/127.0.0.1/$port") || { echo "nobody listens on $port"; return 1; }
    done
  done
  all_well() { [ "$(ask healthy cluster status)/$(ask leaderless cluster status)" = true/0 ]; }
  until_true 10 all_well
  same 3 "$(ask 'nodes.#' cluster members)"
}

@test "every program has the same version, and cluster status shows it for every node" {
  version=$(awk '/^#define MAITRE_VERSION_/ {print $3}' "$ROOT/client/include/maitre.h" | paste -sd. -)
  for program in maitre maitred maitre-gateway maitre-worker maitre-wedding; do
    same "$program $version" "$("$BIN/$program" --version)"
  done
  all_shown() { [ "$(maitre cluster status --json | jq -r '[.nodes[].version] | join(" ")')" = "$version $version $version" ]; }
  until_true 10 all_shown
  all_printed() { [ "$(maitre cluster status | grep -c " alive .* $version")" = 3 ]; }
  until_true 10 all_printed
}

@test "up again: nothing is started twice" {
  before=$(node_pid 1)/$(node_pid 2)/$(node_pid 3)
  cluster up
  same "$before" "$(node_pid 1)/$(node_pid 2)/$(node_pid 3)" "process ids"
}

@test "env: its export lines lead to the cluster, with a token that may" {
  run env -u MAITRE_CLUSTER -u MAITRE_TOKEN bash -c "eval \"\$('$ROOT/scripts/cluster' env --dir '$CLUSTER' --bin '$BIN')\" && maitre auth whoami --json"
  same 0 "$status" "exit code ($output)"
  same api_key "$(printf '%s' "$output" | json kind)"
}

@test "leader: an id, a login, a group and a shard each have one, as maitre says" {
  group="leaders of $BATS_TEST_NUMBER"
  provider=$(new_provider hotel Grand --group "$group")
  # Leaderships may move between two questions: then both are asked again.
  agreed() {
    [ "$(ask leader cluster where --id "$provider")" = "$(cluster leader "$provider")" ] &&
      [ "$(ask leader cluster where --group "$group")" = "$(cluster leader "group:$group")" ] &&
      [ "$(cluster leader "$provider")" = "$(cluster leader "group:$group")" ]
  }
  until_true 10 agreed || { maitre cluster status --shards; return 1; }
  matches '[123]' "$(leader_of somebody)"
  matches '[123]' "$(leader_of shard:0)"
}

@test "where: finds a business by its name, also beside an offer of that name, and a booking by its reference" {
  local provider offer shard reference
  provider=$(new_provider hotel Quayside)
  offer=$(new_offer "$provider" --name Quayside)
  shard=$(ask shard cluster where --id "$provider")
  reference=$(maitre reserve create "$offer:1" --mode book --for "Ann Daly" | sed -n 's/^ *ref //p')
  same "$shard" "$(ask shard cluster where Quayside)"
  same "$shard" "$(ask shard cluster where "$reference" --provider "$provider")"
  same "$shard" "$(ask shard cluster where --id "${reference,,}" --provider "$provider")"
  new_provider hotel Inland >/dev/null
  run -2 maitre cluster where "$reference"
  matches '*name its provider with --provider*' "$output"
  run -2 maitre cluster where ZZZZZZ --provider "$provider"
  matches '*there is no provider or offer ZZZZZZ*' "$output"
}

@test "methods: describes a method's fields and those of its messages, within 80 columns" {
  run -0 maitre methods reserve.Create
  matches '*mode: enum (hold, book, request, waitlist)*items: list of reserve_item*Reply reserve_reply*' "$output"
  same "" "$(grep -E '.{81}' <<<"$output")" "long lines"
  same offer "$(ask fields.0.name methods reserve_item)"
  same true "$(ask request_fields.0.required methods reserve.Get)"
  same order.Quote "$(ask methods.0.name methods order)"
  run -2 maitre methods reserve.Nothing
}

# same_leader KEY OTHER-KEY
same_leader() { local leader; leader=$(cluster leader "$1") && [ "$leader" = "$(cluster leader "$2")" ]; }

@test "leader: a name is a business or a login, and a mistyped or ambiguous one is refused" {
  for n in 1 2 3 4 5; do
    provider=$(new_provider hotel "Seaview$n")
    MAITRE_PROVIDER=Elsewhere until_true 2 same_leader "Seaview$n" "$provider"
  done
  user_token seaview5 >/dev/null
  until_true 2 same_leader seaview5 login:seaview5
  until_true 2 same_leader business:seaview5 "$provider"
  matches '*taken as a login*' "$(cluster leader seaview5 2>&1)"
  matches 'warning: no business*' "$(cluster leader seaveiw 2>&1)"
  matches 'warning: no business*' "$(cluster leader Seaveiw 2>&1)"
  until_true 2 same_leader Newcomer login:Newcomer
  run -2 cluster kill Seaveiw
  new_provider hotel Seaview1 >/dev/null
  run -1 cluster kill Seaview1
  matches '*may mean several*' "$output"
}

@test "kill and pause take a business, and print the node" {
  new_provider hotel "Old Mill" >/dev/null
  for verb in kill pause stop; do
    for name in "Old Mil" Old oldmill login:nobody business:Old; do run ! cluster $verb "$name"; done
  done
  cluster status
  node=$(cluster pause "Old Mill")
  matches '*paused*' "$(status_row "$node")"
  run -1 cluster start "$node"
  matches "*paused*resume $node*" "$output"
  run -2 cluster resume "Old Mill"
  cluster resume "$node"
  cluster wait
  node=$(cluster kill "Old Mill")
  matches '*stopped*' "$(status_row "$node")"
  cluster start "$node"
  cluster wait
}

@test "start works after all nodes were killed, and wait only when all are back" {
  for n in 1 2 3; do cluster kill $n; done
  run -0 cluster start 1
  matches 'node 1 runs, but*2 3' "$output"
  cluster start 2
  run -1 cluster wait --seconds 1
  matches '*not healthy*node 3 is stopped' "$output"
  cluster start 3
  cluster wait
  cluster status
}

@test "node options are checked, and kept for later starts until they are removed" {
  local build=$BATS_TEST_TMPDIR/build
  noting_build "$build"
  cluster kill 1
  run -2 cluster start 1 --node-options --frobnicate
  run -2 cluster start 1 --node-options '--election-timeout 2s'
  matches '*from 300 to 5000*' "$output"
  BIN=$build cluster start 1 --node-options '--note 7'
  cluster kill 1
  BIN=$build cluster start 1
  cluster kill 1
  BIN=$build cluster start 1 --node-options ''
  same 'node-1.conf --note 7,node-1.conf --note 7,node-1.conf' "$(paste -sd, "$build/starts")"
  cluster wait
}

everybody_leads() { for n in 0 1 2; do [ "$(ask "nodes.$n.leads" cluster status)" -ge 2 ] || return 1; done; }

@test "leadership is spread over the nodes" {
  until_true 15 everybody_leads || { maitre cluster status; return 1; }
}

@test "kill and start: the node is gone at once, the others serve, it comes back" {
  pid=$(node_pid 2)
  cluster kill 2
  gone "$pid"
  run cluster status
  same 1 "$status" "exit code with a dead node"
  matches '*stopped*no*' "$(status_row 2)"
  new_provider >/dev/null
  run cluster kill 2
  same 1 "$status" "killing it again"
  cluster start 2
  [ "$(node_pid 2)" != "$pid" ]
  run cluster start 2
  same 1 "$status" "starting it again"
  healthy
}

@test "stop: SIGTERM ends a node in order, with status 0" {
  cluster stop 3
  "$BIN/maitred" --config "$CLUSTER/node-3.conf" >>"$CLUSTER/node-3.log" 2>&1 3>&- &
  pid=$!
  echo "$pid" >"$CLUSTER/node-3.pid"
  healthy
  cluster stop 3
  status=0
  wait "$pid" || status=$?
  same 0 "$status" "exit status of the node"
  cluster start 3
  healthy
}

@test "pause and resume: a paused node is seen as one, and is well afterwards" {
  cluster pause 1
  matches '*paused*no*' "$(status_row 1)"
  new_provider >/dev/null
  cluster resume 1
  matches '*running*' "$(status_row 1)"
  healthy
}

@test "logs: the path, and lines of JSON" {
  run --separate-stderr cluster logs 1
  same 0 "$status"
  same "$CLUSTER/node-1.log" "$stderr" "path"
  [ "${#lines[@]}" -gt 0 ]
  for line in "${lines[@]}"; do printf '%s\n' "$line" | json '#' >/dev/null || { echo "no JSON: $line"; return 1; }; done
}

@test "down and up: what was written is still there" {
  provider=$(new_provider hotel "Kept by the disk")
  cluster down
  run cluster status
  same 1 "$status" "exit code when down"
  for n in 1 2 3; do [ ! -e "$CLUSTER/node-$n.pid" ]; done
  cluster up
  healthy
  same "Kept by the disk" "$(ask provider.name catalog get "$provider")"
}

@test "one node serves alone; down --purge removes everything, and nothing else" {
  alone=$(mktemp -d "$BATS_FILE_TMPDIR/alone.XXXXXX")
  port=$(port_base 1)
  (
    CLUSTER=$alone
    cluster up --nodes 1 --port "$port" --shards 4 --no-curve
    cluster_use
    same 1 "$(ask 'nodes.#' cluster members)"
    provider=$(new_provider)
    cluster kill 1
    cluster up
    healthy
    same hotel "$(ask provider.kind catalog get "$provider")"
    cluster down --purge
  )
  [ ! -e "$alone" ]
  mkdir "$alone"
  echo precious >"$alone/file"
  CLUSTER=$alone run cluster down --purge
  same 1 "$status" "purging a folder that is no cluster"
  same precious "$(cat "$alone/file")"
}

# wrong ARGUMENT...: must be refused as a usage error.
wrong() {
  run "$ROOT/scripts/cluster" "$@"
  same 2 "$status" "exit code of 'cluster $*' ($output)" && matches '*scripts/cluster*' "$output"
}

@test "usage errors end with 2 and say where to look" {
  none=$BATS_TEST_TMPDIR/none
  wrong
  wrong frobnicate
  wrong up --nodes x --dir "$none"
  wrong up --nodes 0 --dir "$none" --bin "$BIN"
  wrong up --frobnicate --dir "$none"
  wrong kill --dir "$CLUSTER"
  wrong kill 4 --dir "$CLUSTER"
  wrong kill zero --dir "$CLUSTER"
  wrong leader --dir "$CLUSTER"
  wrong leader shard:x --dir "$CLUSTER"
  wrong status one two --dir "$CLUSTER"
  [ ! -e "$none" ]
  run "$ROOT/scripts/cluster" status --dir "$none" --bin "$BIN"
  same 1 "$status" "no cluster there"
  matches '*scripts/cluster up*' "$output"
  run "$ROOT/scripts/cluster" --help
  same 0 "$status" "help"
}
