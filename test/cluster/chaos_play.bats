#!/usr/bin/env bats
# Faults by hand: the playground in a terminal of 80 by 24, and the partitions of scripts/cluster.
load helpers

terminal() { tmux -f /dev/null -S "$home/tmux" "$@"; }
on_screen() { terminal capture-pane -p | grep -E -- "$1"; }
shows() { until_true 40 on_screen "$1" || { terminal capture-pane -p; return 1; }; }
# press KEYS PATTERN
press() { terminal send-keys -l "$1" && shows "$2"; }

# Opens a shell of an ordinary user, with an installation and with the variables of some other cluster.
open_terminal() {
  home=$(mktemp -d /tmp/maitred-play.XXXXXX) # another user cannot enter the folders of bats
  for component in node tools library testing; do
    cmake --install "$BIN" --prefix "$home/usr" --component $component >/dev/null
  done
  chmod 755 "$home"
  mkdir -m 777 "$home/work"
  cd "$home/work" || return 1
  user=(env PATH="$home/usr/bin:$PATH" MAITRE_CLUSTER="$home/other.client" MAITRE_ENDPOINTS=other MAITRE_TOKEN=other)
  [ "$(id -u)" != 0 ] || user+=(setpriv --reuid 65534 --regid 65534 --clear-groups)
  terminal new-session -d -x 80 -y 24 "${user[@]}" sh 3>&-
}

teardown() {
  [ -z "${CLUSTER:-}" ] || cluster_end
  [ -z "${home:-}" ] || { terminal kill-server; until_true 10 rm -rf "$home"; }
}

@test "the playground takes no cluster, and needs a terminal" {
  run -2 maitre chaos play --cluster other.client
  matches '*takes no cluster*' "$output"
  run -2 maitre chaos play --nodes 2
  matches '*from 3 to 9*' "$output"
  run -2 maitre chaos play
  matches '*needs a terminal*' "$output"
}

# bats test_tags=long
@test "a newcomer breaks a cluster with keys, and replays that as a scenario" {
  open_terminal
  press $'maitre chaos play\n' 'Bookings: [1-9][0-9]* acknowledged, 0 lost, 0 double-sold; 0 violations'
  press d 'Three replicas need three nodes'
  press 7 'no such node'
  press k '\[1 killed\]'
  shows '2 of 3 nodes'
  press r '\[1\]'
  shows '3 of 3 nodes'
  press 2c3p '2 cut off \[3 paused\]'
  press h ' 2 \[3\]'
  press a '4 joining'
  shows '\[3\] 4$'
  press 1d 'Nodes: \[2\] 3  4$'
  press 4k '\[4 killed\]'
  press q 'Replay: maitre chaos run playground-1/scenario.chaos'
  on_screen 'Result: passed'
  same 'kill 1,partition 2 from the rest,pause 3,add a node,remove 1,kill 4' \
    "$(sed -nE 's/ for .*//; s/^at [^ ]+ //p' playground-1/scenario.chaos | paste -sd,)"
  run -0 "${user[@]}" maitre chaos run playground-1/scenario.chaos
  matches '*6 faults were injected*' "$output"
  run -0 "${user[@]}" maitre chaos run "$home/usr/share/maitred/scenarios/rolling-restart.chaos" --simulate
}

# bats test_tags=long
@test "a playground that is terminated restores the terminal and leaves nothing" {
  open_terminal
  # shellcheck disable=SC2016 # for the terminal's shell
  press 'stty -g >before; sh -c "echo \$\$ >pid; exec maitre chaos play"; stty -g >after'$'\n' 'Bookings:'
  kill "$(cat pid)"
  until_true 20 cmp before after
  shows Interrupted
  [ ! -e playground-1 ]
}

# believes NODE STATES: what that node says of the nodes 1, 2 and 3.
believes() { [[ $(maitre cluster members --node "$1" --json | jq -r '[.nodes[].state == "alive"] | join(" ")') == "$2" ]]; }

# bats test_tags=long
@test "scripts/cluster cuts a node off, also across its restart, until it is healed" {
  cluster_new 3 --faults
  run -2 cluster partition 1,2,3
  run -2 cluster partition 4
  cluster partition 1
  until_true 20 believes 1 'true false false'
  until_true 20 believes 2 'false true true'
  maitre catalog put-provider hotel Majority --node 2
  run ! maitre catalog put-provider hotel Minority --node 1 --timeout 1000
  cluster kill 1
  cluster start 1
  matches '*receive.frame*drop,from:2+3*' "$(maitre node fail 1)"
  cluster heal
  healthy
  maitre catalog get Majority --node 1
}

@test "scripts/cluster partitions only a cluster that allows faults" {
  cluster_files 3 1
  run -1 cluster partition 1
  matches '*does not allow faults*' "$output"
  [ ! -e "$CLUSTER/partition" ]
}
