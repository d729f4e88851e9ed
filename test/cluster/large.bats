#!/usr/bin/env bats
# More state than a node has memory for: it books on, starts at once, and finds everything.
load helpers

teardown() {
  load_abort
  show_logs
  cluster_end
}

metric() { http "$(metrics_port "$1")" /metrics | awk -v name="maitred_$2" '$1 == name {printf "%.0f\n", $2}'; }
# Some of its replicas were still being read when it served.
read_later() { grep -q '"state is in memory"' "$CLUSTER/node-$1.log"; }

@test "three times the memory for state: booked, all nodes killed at once, and everything is there" {
  cluster_files 3 8
  for node in 1 2 3; do printf 'limits\n    memory_mib = 16\n' >>"$CLUSTER/node-$node.conf"; done
  cluster up
  cluster_use
  load_begin 64
  until_true 120 grows_past 35000
  has_evicted_all() { [ "$(metric 1 evicted_bytes_total)" -gt $((16 * 1024 * 1024)) ]; }
  until_true 120 has_evicted_all
  load_ends_well
  for node in 1 2 3; do cluster kill $node; done
  cluster up
  for node in 1 2 3; do until_true 30 read_later $node; done
  verified 35000
  load_begin 8
  goes_on 200
  load_ends_well
  verified 200
}

@test "followers free their history, and have it again when the leader dies" {
  cluster_files 3 1
  for node in 1 2 3; do printf 'limits\n    memory_mib = 64\n    flush_ms = 500\n' >>"$CLUSTER/node-$node.conf"; done
  cluster up
  cluster_use
  load_begin 64
  until_true 120 grows_past 15000
  load_ends_well
  # Sets `leader` to the one of these nodes that holds twice as much as each of the others.
  one_holds_most() {
    leader=$(for node in "$@"; do echo "$(metric "$node" state_bytes) $node"; done | sort -rn |
      awk 'NR == 1 {most = $1; node = $2} NR == 2 && most > 2 * $1 {print node}' | grep .)
  }
  until_true 30 one_holds_most 1 2 3
  cluster kill "$leader"
  until_true 30 one_holds_most $((leader % 3 + 1)) $(((leader + 1) % 3 + 1))
  verified 15000
}

# bats test_tags=long
@test "a thousand clients at once: rows leave memory, and files the log, as quickly as they come" {
  mib=$((1024 * 1024))
  cluster_files 1 8
  printf 'limits\n    memory_mib = 128\n    flush_mib = 2\n' >>"$CLUSTER/node-1.conf"
  cluster up
  cluster_use
  load_begin 1024
  most=0
  has_gone_through_memory() {
    local held
    held=$(metric 1 state_bytes)
    most=$((held > most ? held : most))
    [ $((held + $(metric 1 evicted_bytes_total))) -gt $((256 * mib)) ]
  }
  first_file() { find "$CLUSTER/data-1/log" -name '*.sst' | sort | head -n 1 | grep .; }
  until_true 120 first_file
  file=$(first_file)
  until_true 180 has_gone_through_memory
  until_true 120 test ! -e "$file"
  load_ends_well
  [ "$(metric 1 store_turn_bytes_total)" -lt $((200 * mib)) ] # too little for a merge to have taken it
  echo "at most $((most / mib)) MiB" >&2
  [ "$most" -lt $((160 * mib)) ]
}
