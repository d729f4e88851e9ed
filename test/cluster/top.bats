#!/usr/bin/env bats
# maitre top in a real terminal and for scripts, and the tables of the cluster commands.
load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
setup() { cluster up 3>&-; }
teardown() {
  terminal kill-server 2>/dev/null || true
  show_logs
}

terminal() { tmux -f /dev/null -S "$BATS_TEST_TMPDIR/tmux" "$@" 3>&-; }
open_top() { terminal new-session -d -x 80 -y 24 "'$BIN/maitre' top; echo \"exit \$?\"; read -r _"; }
on_screen() { terminal capture-pane -p | grep -E "$1"; }
sees() { until_true 20 on_screen "$1" || { terminal capture-pane -p; return 1; }; }
holds() { "$BIN/maitre" top --json | jq -e "$1"; }
reports() { until_true 20 holds "$1" || { "$BIN/maitre" top; return 1; }; }

@test "top, status, ring and members fit 80 columns, and name replicas by their nodes" {
  same "" "$({ maitre top --once; maitre status --shards; maitre cluster ring; maitre node list; } | grep -E '.{81}|[[:cntrl:]]')"
  same 9 "$(maitre cluster ring | grep -cE '^ +[0-8] +([123]|none) +[123] [123] [123] +[0-9]+$')"
  run -2 maitre top sideways
  matches '*does not take sideways*' "$output"
}

@test "only operators see traffic, and a bad token hides nothing else" {
  writes_show() { new_provider && holds 'any(.nodes[].traffic; .writes_per_s > 0 and .p99_us > 0)'; }
  until_true 20 writes_show
  MAITRE_TOKEN=expired reports 'all(.nodes[]; .answers and .traffic == null) and any(.notes[]; test("token"))'
}

@test "the screen follows a failover, the loss of the majority and the recovery" {
  open_top
  sees '^3 of 3 nodes answer. All 9 shards have a leader'
  sees '^node +2 .*L'
  cluster kill 2
  sees '2 silent: no answer'
  sees '^ +1 .* 2 dead$'
  sees 'ago +[1-9] +[0-9.]+m?s  node 2 lost the lead; elected [13]'
  cluster kill 3
  sees '^1 of 3 nodes answers. .* 9 unknown'
  sees 'may be down, or may serve'
  reports '.nodes[0].answers and any(.elections[]; .previous == 2)'
  cluster kill 1
  sees '^No node answers'
  run -6 "$BIN/maitre" top --once
  cluster up 3>&-
  sees '^3 of 3 nodes answer. All 9 shards have a leader'
}

@test "keys choose a pane, scroll in a small window, and quit" {
  open_top
  sees BELIEVES
  terminal send-keys e
  sees 'for shard'
  terminal resize-window -x 80 -y 6
  terminal send-keys a Down
  sees 'up/down: 2-5 of'
  terminal resize-window -x 40 -y 6
  sees 'Widen'
  terminal send-keys q
  sees '^exit 0'
}

# bats test_tags=long
@test "a paused leader costs an election timeout, its lag grows, and it gets its shards back by handover" {
  reports 'all(.nodes[]; .leads > 0) and all(.shards[].replicas[]; .lag == 0)'
  cluster pause 3
  reports 'any(.elections[]; .previous == 3 and (.handover | not) and .pause_ms >= 400)'
  lags() { new_provider && holds 'any(.shards[].replicas[]; .node == 3 and .lag > 0)'; }
  until_true 20 lags
  cluster resume 3
  reports 'any(.elections[]; .handover and any(.leaders[]; . == 3)) and all(.shards[].replicas[]; .lag == 0)'
}
