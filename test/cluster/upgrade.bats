#!/usr/bin/env bats
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr
# scripts/chaos upgrade, as far as one build can show it: every node is stopped and started under load, and the judge agrees.
load helpers

teardown() { cluster_end; }

upgrade() {
  run --separate-stderr "$ROOT/scripts/chaos" upgrade --shards 3 --clients 4 --bin "$BIN" --json "$@"
  printf '%s\n%s\n' "$output" "$stderr"
}

@test "node by node under load, with clients of both builds: nothing is lost" {
  upgrade --from "$BIN" --no-back
  same 0 "$status" "exit code"
  same 3 "$(printf '%s' "$output" | json changes)" "changes"
  [ "$(printf '%s' "$output" | json operations)" -ge 20 ]
  matches '*new*' "$(printf '%s' "$output" | json clients)"
  matches '*old*' "$(printf '%s' "$output" | json clients)"
}

@test "before cluster version 3, a worker gets the lease without naming its machine, and the status is healthy" {
  cluster_held_at 1543444
  echo '--lease 1000' >"$CLUSTER/worker.conf"
  cluster up
  until_true 10 grep -q 'this worker works' "$CLUSTER/worker.log"
  healthy
  # The exit code is 1 again while a shard hands its leadership to its preferred node.
  run --separate-stderr maitre cluster status --json
  same 2 "$(printf '%s' "$output" | json cluster_version)"
}

# A node of the previous release would stop at such an entry, even though the request was refused.
@test "before cluster version 3, a request with a newer value of an enumeration stays out of the log" {
  local id
  cluster_held_at 1543444
  id=$(new_provider restaurant Halfway)
  run maitre hook put "$id" https://unlogged.example/hook --kinds sold
  matches '*UPGRADE_PENDING*' "$output"
  run maitre auth api-key create unlogged.example '' --scope backup
  matches '*UPGRADE_PENDING*' "$output"
  maitre hook put "$id" https://logged.test/hook --kinds order
  grep -rq logged.test "$CLUSTER"/data-?
  same '' "$(grep -rl unlogged.example "$CLUSTER"/data-?)"
}

@test "before cluster version 3, --for names the guest in the note, and commands find the name" {
  local offer dish id
  cluster_held_at 1543444
  export MAITRE_PROVIDER=Halfway
  id=$(new_provider restaurant Halfway)
  offer=$(new_offer "$id")
  dish=$(new_offer "$id" --kind dish --last 0)
  id=$(ask reservation reserve create "$offer:5" --for 'Ann Daly' --note 'arrives late')
  same 'Guest: Ann Daly; arrives late' "$(ask reservation.note reserve get "$id")"
  maitre reserve create "$offer:6" --for 'Ann Dalyell'
  same "$id" "$(ask reservation.reservation reserve get 'ann daly')"
  matches '*, Ben Okri*' "$(maitre order place Halfway "$dish:1" --for 'Ben Okri')"
  same 'Guest: Ben Okri' "$(ask order.note order get 'Ben Okri')"
  run maitre reserve create "$offer:7" --for 'Dan Hale' --telephone '01632 960001'
  matches '*UPGRADE_PENDING*' "$output"
}

# bats test_tags=long
@test "a build that does not start is found at the first node" {
  bin=$BATS_TEST_TMPDIR/bin
  mkdir -p "$bin/test/chaos" "$bin/tools"
  for program in "${CHAOS_PROGRAMS[@]}" tools/json; do [ "$program" = maitred ] || ln -s "$BIN/$program" "$bin/$program"; done
  printf '#!/bin/sh\necho planted\nexit 1\n' >"$bin/maitred"
  chmod +x "$bin/maitred"
  upgrade --from "$BIN" --to "$bin" --kill
  same 9 "$status" "exit code"
  matches '*ended with 1 at its start*planted*' "$stderr"
}

@test "usage errors of chaos upgrade" {
  for wrong in '' '--from /nowhere' '--from' '--what'; do
    # shellcheck disable=SC2086
    run "$ROOT/scripts/chaos" upgrade $wrong --bin "$BIN"
    same 2 "$status" "exit code of $wrong ($output)"
  done
}

# zone_and_key_while_held_at RELEASE
zone_and_key_while_held_at() {
  local put=(catalog put-provider sports_club Zoned --provider Zoned) day
  day=$(date -d '+30 days' +%F)
  cluster_held_at "$1"
  new_offer "$(new_provider sports_club Zoned)" --kind sport --name Squash --bucket-kind hour \
    --first "$day" --last "$day"
  maitre reserve create "Zoned/Squash:${day}T10"
  matches '*may show another local time*Asia/Dubai*' "$(typing i "${put[@]}" --version 1 --zone Asia/Dubai)"
  maitre "${put[@]}" --version 2 --zone Europe/Berlin
  [[ $(typing c "${put[@]}" --version 3 --zone Europe/Berlin) != *'bookings keep'* ]] # the zone stays, so it is no question
  maitre auth api-key create old operator
  maitre auth api-key create new operator
  refused 1 UPGRADE_PENDING auth api-key revoke old --hand-over-to new
  matches "*is revoked*cannot name the key's webhooks*" "$(maitre auth api-key revoke old)"
}

@test "at cluster version 3, a time zone is changed and an API key revoked" { zone_and_key_while_held_at 54544b7; }
@test "at cluster version 4, a time zone is changed and an API key revoked" { zone_and_key_while_held_at fe26677; }
