#!/usr/bin/env bats
# The diagnosis on real nodes: status, log and metrics name each fault with its machine, and fall silent when it is over.
load helpers

setup_file() {
  cluster_new 3
  OFFER=$(new_offer "$(new_provider)" --capacity 1000)
  export OFFER
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

# status_has FILTER [OPTION ...]: the status satisfies the jq filter.
status_has() { { maitre cluster status --json "${@:2}" || true; } | jq -en "input | ($1)"; }
# has_problem KIND SEVERITY NODE [OPTION ...]
has_problem() { status_has "any(.problems[]; .kind == \"$1\" and .severity == \"$2\" and .node == $3)" "${@:4}"; }
sound() { status_has '.healthy and .survives == "the loss of any one node"' "$@"; }
# logged NODE FILTER
logged() { jq -enR "any(inputs | fromjson?; $2)" "$CLUSTER/node-$1.log"; }
exported() { http "$(metrics_port "$1")" /metrics | grep -F "$2"; }
status_text() { { maitre cluster status "$@" || true; } | tr -s ' \n' ' '; }

# with_faults NODE: restarts it so that set_fault changes its clock and its disk (client/chaos/preload/preload_chaos.h).
with_faults() {
  cluster stop "$1"
  head -c 104 /dev/zero >"$CLUSTER/faults-$1"
  MAITRED_CHAOS_FILE=$CLUSTER/faults-$1 LD_PRELOAD=$BIN/test/support/preload_chaos.so \
    "$BIN/maitred" --config "$CLUSTER/node-$1.conf" >>"$CLUSTER/node-$1.log" 2>&1 3>&- &
  echo $! >"$CLUSTER/node-$1.pid"
  healthy
}
# set_fault NODE clock_ns|sync_us VALUE
set_fault() {
  python3 -c 'import struct, sys
with open(sys.argv[1], "r+b") as file:
    file.seek({"clock_ns": 0, "sync_us": 40}[sys.argv[2]])
    file.write(struct.pack("q", int(sys.argv[3])))' "$CLUSTER/faults-$1" "$2" "$3"
}

start_worker() {
  "$BIN/maitre-worker" --lease 1000 >>"$CLUSTER/worker.log" 2>&1 3>&- &
  worker=$!
  until_true 10 status_has '.healthy and .activity.worker_active' --node 1
}

@test "a cluster without worker and backup is healthy, and shows the age of its first backup" {
  until_true 20 sound
  until_true 10 status_has .activity --node 1
  matches '*healthy: yes*worker: not in use*last backup: none yet*' "$(status_text --node 1)"
  maitre snapshot save "$BATS_TEST_TMPDIR/backup"
  until_true 10 status_has '.activity.last_backup and .activity.backup_age_ms < 600000' --node 1
  matches '*last backup: * ago, *iB*' "$(status_text --node 1)"
  until_true 10 exported 2 'maitred_backup_recorded 1'
  MAITRE_TOKEN="" status_has '.healthy and .activity == null'
}

@test "a full disk: not healthy, no loss is survived, and every node says whose disk it is" {
  cluster stop 3
  cp "$CLUSTER/node-3.conf" "$BATS_TEST_TMPDIR/conf"
  printf 'limits\n    disk_free_min_mib = %s\n' $(($(df -m --output=avail "$CLUSTER" | tail -n 1) + 50000)) >>"$CLUSTER/node-3.conf"
  "$BIN/maitred" --config "$CLUSTER/node-3.conf" >>"$CLUSTER/node-3.log" 2>&1 3>&- &
  echo $! >"$CLUSTER/node-3.pid"
  for node in 1 2 3; do until_true 20 has_problem disk_full error 3 --node $node; done
  run -1 env -u MAITRE_TOKEN "$BIN/maitre" cluster status --node 1 --timeout 30000
  matches '*healthy: no*no other loss until node 3 has disk space again*disk of node 3 (127.0.0.1) is full*Enlarge the disk*' \
    "$(tr -s ' \n' ' ' <<<"$output")"
  until_true 10 exported 1 'maitred_problem{kind="disk_full",severity="error",node="3",machine="127.0.0.1"} 1'
  until_true 10 metric_is 1 spare_nodes 0
  until_true 10 logged 1 '.problem == "disk_full" and .level == "error" and .peer == 3 and .machine and .advice'
  cluster stop 3
  cp "$BATS_TEST_TMPDIR/conf" "$CLUSTER/node-3.conf"
  cluster start 3
  until_true 20 sound --node 1
}

@test "a wrong clock is blamed on its node, also by that node" {
  with_faults 2
  set_fault 2 clock_ns 600000000000
  for node in 1 2 3; do until_true 10 has_problem clock_wrong error 2 --node $node; done
  matches '*clock of node 2 (127.0.0.1) is 10 min ahead*timedatectl*' "$(status_text --node 1)"
  set_fault 2 clock_ns 0
  until_true 20 sound --node 1
}

# bats test_tags=long
@test "clocks that are all wrong show against log time and the caller's clock" {
  for node in 1 2 3; do with_faults $node; done
  for node in 1 2 3; do set_fault $node clock_ns 600000000000; done
  until_true 10 has_problem log_time_wrong error null --node 1
  until_true 10 has_problem caller_clock_wrong warning null --node 1
  for node in 1 2 3; do set_fault $node clock_ns 0; done
  until_true 20 sound --node 1
}

# bats test_tags=long
@test "a slow disk is named while it is slow" {
  with_faults 3
  set_fault 3 sync_us 300000
  after_booking() { maitre reserve create "$OFFER:$((RANDOM % 1000))" --mode book && "$@"; }
  until_true 20 after_booking has_problem disk_slow error 3 --node 1
  matches '*healthy: no*until node 3 has a fast disk again*disk of node 3 (127.0.0.1) is slow: a synced write takes*' \
    "$(status_text --node 1)"
  set_fault 3 sync_us 0
  until_true 20 after_booking sound --node 1
}

# bats test_tags=long
@test "a worker that died is an error, one that was stopped a warning, and a retired one nothing" {
  start_worker
  run -4 maitre work retire
  kill -KILL "$worker"
  until_true 20 has_problem worker_down error null --node 1
  matches "*healthy: no*The worker on $(uname -n) stopped responding*systemctl start maitre-worker*" "$(status_text --node 1)"
  MAITRE_TOKEN="" status_has 'any(.problems[]; .kind == "worker_down" and .machine == null)' --node 1
  until_true 10 exported 2 'maitred_problem{kind="worker_down",severity="error"'
  until_true 10 logged 3 '.problem == "worker_down" and .level == "error"'

  start_worker
  until_true 10 logged 3 '.problem == "worker_down" and .level == "info"'
  kill -TERM "$worker"
  wait "$worker"
  until_true 20 has_problem worker_down warning null --node 1
  until_true 20 sound --node 1
  maitre work retire
  until_true 10 status_has 'all(.problems[]; .kind != "worker_down")' --node 1
}

@test "links that end with their API key are named, and are a warning until they are handed over or removed" {
  local old i hooks=() providers=()
  old=$(ask token auth api-key create pms operator)
  maitre auth api-key create next-pms operator
  maitre auth api-key create shop customer --scope memberships
  for i in 0 1 2; do
    providers+=("$(new_provider hotel "Linked $i")")
    hooks+=("$(as "$old" ask hook.hook hook put "${providers[i]}" "https://pms.example/$i")")
  done
  as "$old" maitre calendar add Desk --provider "${providers[0]}"
  refused 2 BAD_SUCCESSOR auth api-key revoke pms --hand-over-to pms
  as "$old" maitre hook list "${providers[0]}"
  same 1 "$(call calendar list --all --maker pms | jq '.calendars | length')"
  names_all() {
    call auth api-key revoke pms | jq -e '.links_complete and (.links | length == 4 and all(.handed_over | not))'
  }
  until_true 10 names_all
  for i in 1 2 3; do until_true 20 has_problem links_ended warning null --node "$i"; done
  until_true 20 sound
  matches '*stopped: its API key was revoked*--hand-over-to*' "$(maitre hook list "${providers[1]}")"
  run -1 typing "" auth api-key revoke pms --hand-over-to shop
  matches '*webhook ended*https://pms.example/1*' "$output"
  matches '*not handed over: the new key is neither*calendar link ended*Desk*0 handed over, 4 ended*' "$output"
  [ "$(tr -d '\r' <<<"$output" | wc -L)" -le 80 ]
  maitre hook remove "${hooks[2]}"
  call auth api-key revoke pms --hand-over-to next-pms | jq -e '.links | length == 3 and all(.handed_over)'
  same 2 "$(call hook list --maker next-pms | jq '.hooks | length')"
  call call catalog.CheckLink "{\"link\": \"${hooks[0]}\"}"
  for i in 1 2 3; do until_true 20 status_has 'all(.problems[]; .kind != "links_ended")' --node "$i"; done
}

# bats test_tags=long
@test "mail that keeps failing is a warning until it is dropped" {
  "$BIN/maitre-worker" --mail "smtp://127.0.0.1:$((PORT + 20))" --mail-from desk@example.com --attempts 3 \
    >>"$CLUSTER/worker.log" 2>&1 3>&- &
  worker=$!
  until_true 20 status_has .activity.worker_active
  book_until_a_mail_waits() {
    maitre reserve create "$OFFER:7" --for Ann --email ann@example.com && call work list | jq -e '.tasks[0]'
  }
  until_true 30 book_until_a_mail_waits
  until_true 60 has_problem mail_failing warning null
  drop_all() {
    for task in $(call work list --dead | jq -r '.tasks[].task'); do maitre work retry "$task" --drop; done
    status_has '.activity.worker_active and all(.problems[]; .kind != "mail_failing")'
  }
  until_true 60 drop_all
  kill "$worker"
  wait "$worker"
}

# bats test_tags=long
@test "a gateway that is killed is reported, and one that is shut down is forgotten" {
  local key pids=()
  key=$(ask token auth api-key create gateway '' --scope gateway)
  for offset in 21 22; do
    MAITRE_GATEWAY_KEY=$key "$BIN/maitre-gateway" --listen "127.0.0.1:$((PORT + offset))" >>"$CLUSTER/gateway.log" 2>&1 3>&- &
    pids+=($!)
  done
  for node in 1 2 3; do until_true 20 status_has '.gateways | length == 2' --node $node; done
  kill -KILL "${pids[0]}"
  kill -TERM "${pids[1]}"
  until_true 60 has_problem gateway_down warning null --node 1
  matches "*:$((PORT + 21)) (down)*The gateway at *:$((PORT + 21)) has stopped reporting*" "$(status_text --node 1)"
  status_has '.gateways | length == 1' --node 1
}

@test "the advice for a dead node fits how the nodes were started" {
  cluster stop 1
  cluster start 1
  cluster kill 2
  until_true 20 has_problem node_down error 2 --node 1
  matches '*Run "scripts/cluster start 2" on that machine*' "$(status_text --node 1)"
  cluster start 2
  until_true 20 sound
}
