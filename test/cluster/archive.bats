#!/usr/bin/env bats
# The ways back: scheduled backups under a backup key, a restore to a point in time, and a backup from surviving data folders.
load helpers

setup() {
  cd "$BATS_TEST_TMPDIR" || return 1
  ARCHIVE=$PWD/archive
  archiver_pid="" payer_pid="" load_pid="" s3_pid=""
}
teardown() {
  local pid
  for pid in "$archiver_pid" "$payer_pid" "$load_pid" "$s3_pid"; do [ -z "$pid" ] || gone "$pid" || kill -KILL "$pid"; done
  [ -n "${BATS_TEST_COMPLETED:-}" ] || tail -n 20 archiver.log s3.log payer.log load.err 2>/dev/null
  show_logs
  cluster_end
}

archiver_start() {
  [ -s backup.token ] || ask token auth api-key create backup '' --scope backup >backup.token
  "$BIN/maitre" snapshot archive "$ARCHIVE" --token-file backup.token "$@" >>archiver.log 2>&1 3>&- &
  archiver_pid=$!
}
# archiver_ends CODE
archiver_ends() {
  local status=0
  wait "$archiver_pid" || status=$?
  archiver_pid=""
  same "$1" "$status" "exit code of the archiver"
}
archiver_stop() {
  kill "$archiver_pid"
  archiver_ends 0
}
# expect FILTER: jq on one JSON value. It fails if the result is false or null, and also if there is no input.
expect() { jq -enr "input | $1"; }
listed() { maitre snapshot list "$ARCHIVE" --json | expect "$1"; }
iso() { date -u -d "@$1" +%Y-%m-%dT%H:%M:%SZ; }
covers() { listed ".periods | any(.from <= \"$(iso "$1")\" and .until >= \"$(iso "$1")\")"; }
is_current() { listed ".periods[-1].until > \"$(iso "$1")\""; }
archived_now() { until_true 30 is_current "$EPOCHSECONDS"; }

# A second of the cluster's clock that lies after everything before this call, and before everything after it.
next_second() {
  local second=$((EPOCHSECONDS + 2))
  until_true 30 covers "$second" && echo "$second"
}

# restored BACKUP NODES [OPTION ...]: the cluster is replaced by a new one.
restored() {
  local n
  cluster_end
  cluster_files "$2" 8
  for n in $(seq "$2"); do maitre snapshot restore "$1" --config "$CLUSTER/node-$n.conf" "${@:3}" >restore.out; done
  cluster up --nodes "$2"
  cluster_use
}

mjs() {
  BIN=$BIN ROOT=$ROOT CLUSTER=$CLUSTER PORT=$PORT ARCHIVE=$ARCHIVE \
    node --test --test-reporter=tap "$BATS_TEST_DIRNAME/restore/$1.mjs" 3>&-
}
has_gap() { { maitre cluster status --json || true; } | expect "(.problems | any(.kind == \"archive_gap\")) == $1"; }

provider_in() {
  local n=0
  until n=$((n + 1)); [ "$(ask shard cluster where --group "in $1, $n")" = "$1" ]; do [ $n -lt 200 ]; done
  new_provider hotel "House $1" --group "in $1, $n"
}
hook_field() { call call hook.List | expect ".hooks[0].$1"; }
new_hook() {
  call hook put "$1" https://pms.example.com/maitre >/dev/null
  SECRET=$(hook_field secret)
}

@test "a mistake is undone from an encrypted archive, whose key can do nothing else; webhooks keep their secrets" {
  cluster_new 1
  maitre snapshot keygen backup.key
  archiver_start --encrypt-to backup.key.pub
  hotel=$(provider_in 1)
  room=$(new_offer "$hotel" --name 'Attic-with-a-view') band=$(new_offer "$(provider_in 2)")
  as "$(ask token auth api-key create pms operator)" new_hook "$hotel"
  token=$(cat backup.token)
  as "$token" refused 7 NO_TOKEN reserve create "$room:1" --mode book
  as "$token" refused 7 NO_TOKEN call hook.List
  as "$token" refused 7 ADMIN_ONLY call cluster.SnapshotRecount "{\"save\": \"$(random_id)\", \"shard\": 1}"
  refused 2 BAD_ROLES auth api-key create more admin --scope backup
  until_true 30 listed '.periods[0]'
  run maitre snapshot archive "$ARCHIVE"
  same 4 "$status" "a second archiver ($output)"

  booking=$(ask reservation reserve create "$room:1" "$band:1" --mode book)
  before=$(next_second)
  call reserve cancel "$booking"
  matches '*cancelled (20??-??-??T??:??:??Z)*' "$(maitre reserve get "$booking")"
  archived_now
  call cluster activity | expect '.last_backup | .every_ms == 86400000 and .archived_ms > 0'
  run ! grep -r Attic-with-a-view "$ARCHIVE"
  base=$ARCHIVE/$(listed '.backups[0].name')
  same false "$(ask rows_checked snapshot verify "$base")"
  same true "$(ask rows_checked snapshot verify "$base" --key backup.key)"
  run -5 maitre snapshot rewind "$ARCHIVE" --until "$(iso "$before")" --to rewound
  run -2 maitre snapshot rewind "$ARCHIVE" --until "$(iso $((before + 3600)))" --to rewound --key backup.key
  run -2 maitre snapshot rewind "$ARCHIVE" --until "$(iso "$before" | tr -d Z)" --to rewound --key backup.key
  call snapshot rewind "$ARCHIVE" --until "$(iso "$before")" --to rewound --key backup.key |
    expect '.left_out == {"reserve.Cancel": 1}'
  grep "reserve.Cancel,.*,$booking," rewound/left-out.csv
  call auth api-key revoke backup
  archiver_ends 7

  restored rewound 1
  matches '*all sessions*all API keys*backup*Webhooks keep their secrets*' "$(cat restore.out)"
  matches '*Turn backups on again*' "$(cat restore.out)"
  call cluster activity | expect '.last_backup == null'
  same confirmed "$(state_of "$booking")"
  refused 4 SOLD_OUT reserve create "$band:1" --mode book
  maitre cluster reconcile
  call auth api-key list | expect '.keys | length > 0 and all(.revoked)'
  link="{\"link\": \"$(hook_field hook)\"}"
  call call catalog.CheckLink "$link"
  call auth api-key revoke "$(hook_field maker.who)"
  refused 3 NO_LINK call catalog.CheckLink "$link"
  same "$SECRET" "$(hook_field secret)"
  call call hook.Put "{\"hook\": \"$(hook_field hook)\", \"provider\": \"$hotel\", \"url\": \"https://example.com/\"}"
  same "$SECRET" "$(hook_field secret)" "after a change"
  maitre cluster rotate-secret
  until_true 10 hook_field former_secret
  same "$SECRET" "$(hook_field former_secret)" "after a rotation"
  [ "$(hook_field secret)" != "$SECRET" ]
}

@test "an encrypted archive stays encrypted without --encrypt-to, until --no-encrypt is given" {
  cluster_new 1
  maitre snapshot keygen backup.key
  archiver_start --encrypt-to backup.key.pub
  until_true 30 listed '.backups[0].encrypted'
  archiver_stop
  archiver_start --every 1s
  until_true 30 listed '.backups | length > 1'
  archiver_stop
  listed '.backups | all(.encrypted)'
  maitre snapshot verify "$ARCHIVE/$(listed '.backups[-1].name')" --key backup.key
  echo corrupt >"$ARCHIVE/encrypt-to.pub"
  run -2 maitre snapshot archive "$ARCHIVE"
  run -2 maitre snapshot archive "$ARCHIVE" --no-encrypt --encrypt-to backup.key.pub
  archiver_start --no-encrypt
  until_true 30 listed '.backups[-1].encrypted | not'
  archiver_stop
  [ ! -e "$ARCHIVE/encrypt-to.pub" ]
}

@test "with two of three nodes lost, verify points to salvage, and the survivor's folder begins a new cluster" {
  cluster_new 3
  new_hook "$(new_provider)"
  maitre bench pair --across --clients 4 --seconds 1 --warmup 0 --log history --json >/dev/null
  run -4 maitre snapshot salvage "$CLUSTER/data-3" --to salvaged
  # The survivor alone makes the majority for one more write in each shard, so it has all earlier ones.
  cluster kill 1
  maitre bench reserve --clients 8 --seconds 1 --warmup 0 --json >/dev/null
  cluster kill 2
  cluster kill 3
  matches "*maitre snapshot salvage $CLUSTER/data-3 --to*" "$(maitred verify "$CLUSTER/data-3")"
  sums() { find "$CLUSTER/data-3" -type f -exec sha256sum {} + | sort; }
  untouched=$(sums)
  matches '*Missing from it:*all writes after 20*' "$(maitre snapshot salvage "$CLUSTER/data-3" --to salvaged)"
  same "$untouched" "$(sums)" "the folder"
  run -4 maitre snapshot salvage "$CLUSTER/data-3" --to salvaged
  run -2 maitre snapshot salvage "$PWD" --to nothing
  call snapshot salvage "$CLUSTER/data-1" "$CLUSTER/data-3" --to both | expect '.shards[1:] | all(.node == 3)'
  restored salvaged 1
  matches '*Salvaged; writes after 20*' "$(cat restore.out)"
  maitre bench verify history
  same "$SECRET" "$(hook_field secret)"
  maitre cluster reconcile
}

# bats test_tags=long
@test "one folder of six lacks shards, and salvage says which" {
  cluster_new 6 # shard 0 has five replicas
  cluster down
  run -6 maitre snapshot salvage "$CLUSTER/data-1" --to some
  matches '*shards are not in these folders*' "$output"
  [ -z "$(find . -maxdepth 1 -name 'some*')" ]
  call snapshot salvage "$CLUSTER"/data-{1,2,3,4} --to all | expect '.missing_shards == 0'
  for n in 1 2 3 4 5 6; do # until one lacks the system shard
    maitre snapshot salvage "$CLUSTER/data-$n" --to "some-$n" --partial >said
    ! grep 'ALL of shard 0,' said || break
  done
  grep 'ALL of shard 0,' said
  restored "some-$n" 1
  until_true 20 call auth api-key create backup '' --scope backup
  ask reservation reserve create "$(new_offer "$(new_provider)"):1" --mode book
}

# bats test_tags=long
@test "an archiver that is killed goes on, one that is overtaken takes a new backup, and old backups are removed" {
  cluster_files 1 8
  printf 'limits\n    flush_ms = 200\n    flush_mib = 1\n' >>"$CLUSTER/node-1.conf"
  cluster up --nodes 1
  cluster_use
  archiver_start
  until_true 30 listed '.periods[0]'
  kill -KILL "$archiver_pid"
  archiver_ends 137
  torn=$(find "$ARCHIVE" -name '*.log' | sort | tail -n 1)
  truncate -s -5 "$torn"
  archiver_start
  archived_now
  listed '(.periods | length) == 1 and (.backups | length) == 1'

  kill -STOP "$archiver_pid"
  lost=$EPOCHSECONDS
  load_begin 4
  compacted() { has_gap true && [ "$EPOCHSECONDS" -gt $((lost + 2)) ]; }
  until_true 60 compacted
  load_ends_well
  kill -CONT "$archiver_pid"
  archived_now
  grep 'a new backup closes the gap' archiver.log
  until_true 30 has_gap false
  run -2 maitre snapshot rewind "$ARCHIVE" --until "$(iso $((lost + 2)))" --to rewound
  matches '*gap*' "$output"
  archiver_stop
  call snapshot rewind "$ARCHIVE" --to rewound

  first=$(listed '.backups[0].name')
  touch "$ARCHIVE/notes"
  archiver_start --every 1s --keep 1s
  rotated() { [ ! -e "$ARCHIVE/$first" ] && [ ! -e "$torn" ]; }
  until_true 20 rotated
  archiver_stop
  listed '(.backups | length) >= 2'
  [ -e "$ARCHIVE/notes" ]
  restored rewound 1
  verified 50
}

# Books in two shards, pays the second one's part from a wallet, and cancels every other booking.
pay_for_ever() {
  local slot booking part
  for ((slot = 0; ; slot++)); do
    booking=$(ask reservation reserve create "$room:$slot" "$band:$slot" --mode book) &&
      part=$(ask parts.0 call pay.Bill "{\"about\": \"$booking\"}") &&
      call call pay.Create "{\"payment\": \"$(printf '%012x' "$(date +%s%3N)")${part:12:8}$(random_id | cut -c1-12)\",
        \"about\": \"$part\", \"way\": \"wallet\"}" >/dev/null &&
      { [ $((slot % 2)) = 0 ] || call reserve cancel "$booking" >/dev/null; } || true
  done
}

confirmed_slots() { call avail check "$1:0:300" | expect '.rows | map(.confirmed)'; }

# Every booking has its one part, in the same state, and the wallet lacks exactly what its payments have kept.
is_whole() {
  local kept wholes
  wholes=$(call reserve list --all-providers --all | expect '.reservations | if all(.withdrawn == null) then length else false end') || return 1
  rm -rf counted
  call snapshot save counted --rate 1000 && call snapshot verify counted | expect ".reservations == 2 * $wholes" || return 1
  same "$(confirmed_slots "$room")" "$(confirmed_slots "$band")" "confirmed slots" || return 1
  kept=$(call call pay.List "{\"customer\": \"$guest\", \"page_size\": 1000}" |
    expect '.payments | if all(.step == null) then map(.captured_minor - .refunded_minor) | add // 0 else false end') || return 1
  call call pay.Statement "{\"owner\": \"$guest\"}" | expect "(.accounts | map(.balance_minor) | add) == 10000000 - $kept"
}

# bats test_tags=long
@test "under load with bookings and wallet payments over shards, and with nodes killed, a point in time is whole" {
  cluster_new 3
  archiver_start
  token=$(user_token alice)
  guest=$(as "$token" ask principal auth whoami)
  wallet=$(ask shard cluster where --id "$guest")
  room=$(new_offer "$(provider_in "$wallet")") band=$(new_offer "$(provider_in $((wallet % 8 + 1)))")
  call call pay.Enter "{\"owner\": \"$guest\", \"amount_minor\": 10000000, \"currency\": \"GBP\"}"
  until_true 30 listed '.periods[0]'
  MAITRE_TOKEN=$token pay_for_ever >payer.log 2>&1 3>&- &
  payer_pid=$!
  history=$PWD/history
  "$BIN/maitre" bench pair --across --groups 5 --clients 2 --seconds 3600 --warmup 0 --timeout 30000 --log "$history" \
    --json >load 2>load.err 3>&- &
  load_pid=$!
  until_true 20 test -s history
  for n in 1 2 3; do
    cluster kill $n
    goes_on
    if [ $n = 2 ]; then
      cp history acknowledged
      point=$((EPOCHSECONDS + 2)) # the log's clock can be a little ahead of this one
    fi
    cluster start $n
    healthy
  done
  until_true 30 covers $((point + 1))
  goes_on
  load_ends_well
  kill "$payer_pid"
  archived_now
  archiver_stop
  same 1 "$(listed '.periods | length')" "periods"
  call snapshot rewind "$ARCHIVE" --until "$(iso "$point")" --to point | expect '.left_out["reserve.Create"] > 0'
  call snapshot rewind "$ARCHIVE" --to latest

  restored point 3
  maitre bench verify acknowledged
  until_true 20 is_whole
  call call pay.List "{\"customer\": \"$guest\"}" | expect '.payments | any(.state == "captured")'
  call reserve list --all-providers --all | expect ".reservations | map(.created_ms) | max < ${point}000"
  maitre cluster reconcile
  restored latest 1
  verified 150
  until_true 20 is_whole
  maitre cluster reconcile
}

# bats test_tags=long
@test "a card refund from after the restored time is booked, and not paid again" {
  cluster_new 1
  archiver_start
  until_true 30 listed '.periods[0]'
  mjs refunds
}

# bats test_tags=long
@test "a restore with card payments and mail in flight loses no money and no mail" {
  "$ROOT/scripts/site" --bin "$BIN" 3>&-
  npm_tools "$BIN" 3>&-
  cluster_new 1
  archiver_start
  until_true 30 listed '.periods[0]'
  mjs in_flight
}

# bats test_tags=long
@test "restores to drawn moments, among failing nodes, workers and mail servers, lose no money and no mail" {
  local seed
  for seed in ${SEEDS:-1 2}; do
    rm -rf "$ARCHIVE" backup.token
    cluster_new 3
    archiver_start
    until_true 30 listed '.periods[0]'
    SEED=$seed mjs drawn
    gone "$archiver_pid" || kill -KILL "$archiver_pid"
    cluster_end
  done
}

@test "neither a restore nor a worker without a mail server drops mails or webhooks" {
  cluster_new 1
  mjs mail
}

@test "receipts and invoices begin a new series after every restore" {
  cluster_new 1
  mjs numbers
}

@test "a retired node does not start, but its folder can be salvaged" {
  cluster_new 1
  run -2 maitred retire --config nothing.conf
  maitred retire --config "$CLUSTER/node-1.conf"
  cluster kill 1
  run -2 timeout 60 "$BIN/maitred" --config "$CLUSTER/node-1.conf"
  matches '*node 1 is retired*' "$output"
  maitre snapshot salvage "$CLUSTER/data-1" --to salvaged
  rm "$CLUSTER/data-1/RETIRED"
  cluster start 1
  healthy
}

# bats test_tags=long
@test "all nodes keep their logs for an archiver that pauses, and compact them when it is back" {
  cluster_files 3 8
  for n in 1 2 3; do printf 'limits\n    flush_ms = 200\n' >>"$CLUSTER/node-$n.conf"; done
  cluster up --nodes 3
  cluster_use
  archiver_start
  expected() { call cluster status --node "$1" | expect '.activity.last_backup.copied_ms'; }
  for n in 1 2 3; do until_true 30 expected $n; done
  provider=$(provider_in 1)
  archived_now
  archiver_stop
  periods=$(listed '.periods | length')
  # grows METRIC FROM: writes something, and says whether node 2 has counted beyond FROM.
  grows() { new_offer "$provider" && [ "$(metric 2 "$1")" -gt "$2" ]; }
  until_true 60 grows flushes_total $(($(metric 2 flushes_total) + 20))
  cluster kill "$(ask leader cluster where --id "$provider" | tr 2 1)"
  until_true 60 grows flushes_total $(($(metric 2 flushes_total) + 10))
  has_gap false
  cuts=$(metric 2 log_cuts_total)
  archiver_start
  archived_now
  same "$periods" "$(listed '.periods | length')" periods
  until_true 60 grows log_cuts_total $((cuts + 2))
}

@test "an archive that spans the upgrade from version 3 restores a time before it and a time after it" {
  cluster_held_at 54544b7
  archiver_start
  room=$(new_offer "$(provider_in 1)") band=$(new_offer "$(provider_in 2)")
  until_true 30 listed '.periods[0]'
  early=$(ask reservation reserve create "$room:1" "$band:1" --mode book)
  same 3 "$(ask cluster_version cluster status)"
  before=$(next_second)
  maitre cluster upgrade --finish
  until_true 30 maitre cluster upgrade --check
  call reserve cancel "$early"
  late=$(ask reservation reserve create "$room:2" "$band:2" --mode book)
  after=$(next_second)
  call reserve cancel "$late"
  archived_now
  archiver_stop
  call snapshot rewind "$ARCHIVE" --until "$(iso "$before")" --to before |
    expect '.left_out == {"reserve.Cancel": 2, "reserve.Create": 1}'
  call snapshot rewind "$ARCHIVE" --until "$(iso "$after")" --to after | expect '.left_out == {"reserve.Cancel": 1}'

  restored before 1
  same confirmed "$(state_of "$early")"
  refused 3 NO_RESERVATION reserve get "$late"
  maitre cluster reconcile
  restored after 1
  same cancelled "$(state_of "$early")"
  same confirmed "$(state_of "$late")"
  refused 4 SOLD_OUT reserve create "$band:2" --mode book
  maitre cluster reconcile
}

# bats test_tags=long
@test "a growing archive goes to S3 over a slow link as the manual says, and is restored from there" {
  rclone serve s3 --help | grep -q auth-key || skip "no rclone that can serve S3"
  cluster_new 1
  mkdir -p s3/bucket
  export RCLONE_CONFIG=$PWD/rclone.conf
  printf '[s3]\ntype = s3\nprovider = Rclone\nendpoint = http://127.0.0.1:%s\naccess_key_id = tester\nsecret_access_key = secret\n' \
    $((PORT + 20)) >rclone.conf
  rclone serve s3 ./s3 --addr "127.0.0.1:$((PORT + 20))" --auth-key tester,secret >s3.log 2>&1 3>&- &
  s3_pid=$!
  until_true 30 curl -s "http://127.0.0.1:$((PORT + 20))"
  archiver_start
  room=$(new_offer "$(new_provider)")
  until_true 30 listed '.periods[0]'
  booking=$(ask reservation reserve create "$room:1" --mode book)
  moment=$(next_second)
  for _ in $(seq 3000); do new_provider && sleep 0.1; done >/dev/null 2>&1 3>&- &
  load_pid=$!
  read -ra upload < <(sed -n "s|^    \(rclone sync\) /backup/archive|\1 archive|p" "$ROOT/client/manual/operators/backups.md")
  "${upload[@]}" --bwlimit 4k --retries 1
  kill "$load_pid"
  archiver_stop
  rclone copy s3:bucket/archive fetched
  maitre snapshot rewind fetched --until "$(iso "$moment")" --to rewound
  restored rewound 1
  matches '*confirmed*' "$(maitre reserve get "$booking")"
}
