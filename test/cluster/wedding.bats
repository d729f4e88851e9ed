#!/usr/bin/env bats
# The wedding exercise on real nodes: the students' side is in wedding/*.mjs, written from what the page says of the API.
load helpers

setup_file() {
  cluster_new 3 || return 1
  class=$BATS_FILE_TMPDIR/class
  export class WEDDING_PORT=$((PORT + 399)) WEDDING_URL=http://127.0.0.1:$((PORT + 399))
}
teardown_file() { cluster_end; }
teardown() {
  wedding_end
  show_logs
}

# wedding OPTION ...: serves the class until wedding_end.
wedding() {
  "$ROOT/scripts/wedding" --bin "$BIN" --dir "$class" --students 8 --listen "127.0.0.1:$WEDDING_PORT" "$@" \
    >"$BATS_TEST_TMPDIR/wedding.log" 2>&1 3>&- &
  printf '%s\n' $! >"$BATS_FILE_TMPDIR/wedding.pid"
  until_true 20 curl -sf "$WEDDING_URL" || { cat "$BATS_TEST_TMPDIR/wedding.log"; return 1; }
}
wedding_end() {
  local pid
  pid=$(cat "$BATS_FILE_TMPDIR/wedding.pid" 2>/dev/null) || return 0
  rm "$BATS_FILE_TMPDIR/wedding.pid"
  kill -TERM "$pid" && until_true 30 gone "$pid"
}
mjs() { node --test --test-reporter=tap "$BATS_TEST_DIRNAME/wedding/$1.mjs" 3>&-; }

@test "every call, every error, and the page with the keys" {
  wedding --pace 0s
  mjs contract
}

# bats test_tags=long
@test "a race for the earliest common slot, with 503s, delays and a leader that is killed" {
  wedding --pace 0s --unavailable 20% --delay 0..0.2s
  TEACHER=$(jq -r .teacher "$class/class.json") node=$(leader_of group:wedding)
  export TEACHER KILL_LEADER="sleep 1; '$ROOT/scripts/cluster' kill $node --dir '$CLUSTER' --bin '$BIN'"
  mjs race
  cluster start "$node"
}

@test "started again it knows everybody; who is faster than a request a second waits, and then hears 503" {
  wedding
  curl -sf "$WEDDING_URL" -d name=Fay
  wedding_end
  wedding
  same 409 "$(curl -s -o /dev/null -w '%{http_code}' "$WEDDING_URL" -d name=fay)"
  key=$(jq -r '.students[] | select(.name == "Fay") | .hotel' "$class/class.json")
  ask=(curl -s -o /dev/null -w '%{http_code}\n' -H "Authorization: Bearer $key" "$WEDDING_URL/hotel/api/reservation")
  start=$(date +%s%3N)
  for _ in 1 2 3; do same 200 "$("${ask[@]}")"; done
  [ $(($(date +%s%3N) - start)) -ge 2000 ]
  for _ in $(seq 12); do "${ask[@]}" 3>&- & done >"$BATS_TEST_TMPDIR/codes"
  until_true 20 eval "[ \$(wc -l <'$BATS_TEST_TMPDIR/codes') = 12 ]"
  [ "$(grep -c 503 "$BATS_TEST_TMPDIR/codes")" -ge 5 ]
  [ "$(grep -c 200 "$BATS_TEST_TMPDIR/codes")" -ge 5 ]
}

@test "what cannot be served is said" {
  printf '{"token": "x"}' >"$BATS_TEST_TMPDIR/bad.json"
  run "$BIN/maitre-wedding" --class "$BATS_TEST_TMPDIR/bad.json"
  same 2 "$status" && matches '*bad.json needs token, teacher*' "$output"
  for option in '--delay 5..1s' '--delay soon' '--unavailable 101%' '--unavailable 10' '--pace 1' '--delay 31s' '--listen nowhere' '--listen 127.0.0.1:70000'; do
    # shellcheck disable=SC2086
    run "$BIN/maitre-wedding" --class "$class/class.json" $option
    same 2 "$status" "$option" && matches "maitre-wedding: ${option%% *} must be *" "$output"
  done
  jq '.band.offer |= .[:24] + "00000000"' "$class/class.json" >"$BATS_TEST_TMPDIR/foreign.json"
  run "$BIN/maitre-wedding" --class "$BATS_TEST_TMPDIR/foreign.json" --listen "127.0.0.1:$WEDDING_PORT"
  same 2 "$status" && matches '*does not know this class*' "$output"
}
