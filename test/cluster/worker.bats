#!/usr/bin/env bats
# maitre-worker on a real node, against services that the test runs on loopback: switched off, slow, wrong; workers that are killed.
load helpers

setup_file() {
  cluster_new 1 --gateway || return 1 # for openapi.json, which describes the webhooks
  npm_tools "$BIN" 3>&- || return 1
  eval "$(cluster env)"
  export MAITRE_URL
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

mjs() { BIN=$BIN node --test --test-reporter=tap "$BATS_TEST_DIRNAME/worker/$1.mjs" 3>&-; }

@test "postcodes: two services and a table, whatever is off, slow or wrong" {
  mjs postcodes
}

@test "webhooks: signed, in order, again after a failure, and only where the operator allows it" {
  mjs webhooks
}

@test "calendars: portals' feeds come in, exports go out, and two providers settle" {
  mjs calendars
}

@test "mail: a refused sender loses nothing" {
  mjs mail_refused
}

@test "mail: bookings, orders, a place from the waiting list, and a link for who has no account" {
  mjs mail
}

@test "mail: series, closures, chosen courts and approved requests" {
  mjs mail_schedules
}

@test "mail: joint bookings read the same on one shard and on two" {
  mjs mail_joint
}

@test "mail: notifications, reminders, password resets, and mails that fail" {
  mjs mail_business
}

@test "--check tries the mail server, the card processor and the postcode services" {
  mjs check
}

@test "scripts/cluster starts a worker where it is configured" {
  until_true 20 maitre work retire # the earlier workers sent mail
  printf -- '--lease 1000\n--retry 100\n' >"$CLUSTER/worker.conf"
  cluster up
  until_true 10 grep -q 'this worker works' "$CLUSTER/worker.log"
  pid=$(cat "$CLUSTER/worker.pid")
  cluster kill worker
  gone "$pid"
  cluster start worker
  cluster stop worker
  rm "$CLUSTER/worker.conf"
}

@test "a worker that starts while no node answers says so, and works later" {
  printf -- '--lease 1000\n' >"$CLUSTER/worker.conf"
  cluster stop 1
  : >"$CLUSTER/worker.log"
  cluster start worker
  until_true 30 grep -q 'the cluster does not answer' "$CLUSTER/worker.log"
  cluster start 1
  until_true 30 grep -q 'this worker works' "$CLUSTER/worker.log"
  cluster stop worker
  rm "$CLUSTER/worker.conf"
}
