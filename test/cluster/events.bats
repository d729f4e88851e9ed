#!/usr/bin/env bats
# Readers of the feed: killed leaders and killed readers cost them no event, and nobody hears what is not his.
load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
teardown() {
  load_abort
  stop_reader
  show_logs
}

# follow [CURSORS]: everything that happens, a line each, to the end of $seen.
follow() {
  "$BIN/maitre" events watch --all --json --from "${1:-oldest}" >>"$seen" 2>"$BATS_TEST_TMPDIR/reader.err" 3>&- &
  reader=$!
}
stop_reader() {
  [ -z "${reader:-}" ] || ! kill -0 "$reader" 2>/dev/null || kill -KILL "$reader"
  [ -z "${reader:-}" ] || wait "$reader" || true
  reader=""
  [ ! -s "${seen:-}" ] || sed -i '${/}$/!d}' "$seen" # what was half written is not read
}
# Where each shard's feed was last.
cursors() { jq -rs 'group_by(.shard) | map(max_by(.seq).cursor) | join(",")' "$seen"; }
# shellcheck disable=SC2154 # load_begin sets history
# has_all: every booking that was acknowledged is among the events.
has_all() {
  [ -z "$(comm -23 <(jq -r .reservation "$history" | sort) <(jq -r 'select(.kind == "reservation").entity' "$seen" | sort))" ]
}
# Shard by shard the events are 1, 2, 3 ...: in order, none missing, none twice.
in_order() { jq -es 'group_by(.shard) | all(.[]; map(.seq) == [range(1; length + 1)])' "$seen" >/dev/null; }

@test "leaders and readers are killed: every acknowledged booking is heard of, once and in order" {
  seen=$BATS_TEST_TMPDIR/seen
  : >"$seen"
  follow
  load_begin
  for round in 1 2 3; do
    victim=$(leader_of shard:"$round")
    cluster kill "$victim"
    goes_on 100
    if [ "$round" = 2 ]; then
      stop_reader
      follow "$(cursors)"
    fi
    cluster start "$victim"
    healthy
  done
  load_ends_well
  until_true 20 has_all
  stop_reader
  in_order
  # Another reader, who begins now, is told the same.
  jq -cS . "$seen" | sort >"$BATS_TEST_TMPDIR/first"
  rm "$seen"
  follow
  until_true 20 has_all
  stop_reader
  jq -cS . "$seen" | sort >"$BATS_TEST_TMPDIR/second"
  [ -z "$(comm -23 "$BATS_TEST_TMPDIR/first" "$BATS_TEST_TMPDIR/second" | head -n 3)" ]
}

@test "a planned stop does not wait for readers" {
  seen=$BATS_TEST_TMPDIR/seen
  provider=$(new_provider)
  follow
  until_true 10 grep -q "$provider" "$seen"
  victim=$(leader_of "$provider") pid=$(node_pid "$victim")
  kill -TERM "$pid"
  until_true 5 gone "$pid"
  run ! grep 'not everything could be finished' "$CLUSTER/node-$victim.log"
  cluster start "$victim"
  healthy
  offer=$(new_offer "$provider")
  until_true 10 grep -q "$offer" "$seen"
}

@test "who watches a provider reads names, and a guest only what is his" {
  provider=$(new_provider hotel Lighthouse)
  offer=$(new_offer "$provider" --name Attic)
  maitre events watch --provider Lighthouse --kinds reservation --from oldest --limit 1 >"$BATS_TEST_TMPDIR/line" 3>&- &
  reader=$!
  maitre reserve create "$offer:5" --provider Lighthouse --for 'Ann Daly'
  wait "$reader"
  matches '*reservation * confirmed: slot 5, 1 x Attic, *Ann Daly*' "$(cat "$BATS_TEST_TMPDIR/line")"
  token=$(user_token carl)
  as "$token" refused 7 NOT_YOURS call events.Read "{\"about\":\"$provider\",\"all\":true}"
  same '["provider","offer","sold"]' "$(as "$token" call call events.Read "{\"about\":\"$provider\",\"oldest\":true}" | jq -c '[.events[].kind]')"
}

@test "a cursor that is none, or another cluster's, is refused with the reason" {
  provider=$(new_provider)
  no_cursor() { refused 2 "$1" call events.Read "{\"about\":\"$provider\",\"cursor\":\"$2\"}"; }
  cursor=$(call call events.Read "{\"about\":\"$provider\"}" | jq -r .cursor)
  no_cursor BAD_CURSOR "${cursor%??}"
  no_cursor BAD_CURSOR hello
  run maitre events watch --all --from "$cursor"
  same 2 "$status"
}
