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

# new_class OPTION ...: serves a class of this test's own.
new_class() { class=$BATS_TEST_TMPDIR/class && wedding --pace 0s "$@"; }
status_of() { curl -s -o "$BATS_TEST_TMPDIR/body" -w '%{http_code}' "$@"; }
body() { cat "$BATS_TEST_TMPDIR/body"; }
# student SERVICE VERB PATH: the status of a request of the first student.
student() {
  status_of -X "$2" -H "Authorization: Bearer $(jq -r ".students[0].$1" "$class/class.json")" "$WEDDING_URL/$1/api/reservation$3"
}
# first_free SERVICE: its first four free slots.
first_free() { student "$1" GET /available >/dev/null && body | jq -r '[.[:4][].id] | join(" ")'; }
first_free_are() { [ "$(first_free "$1")" = "$2" ]; }
teacher() { curl -s -u "teacher:$(jq -r .teacher "$class/class.json")" "$@"; }
form_secret() { teacher "$WEDDING_URL/teacher/slots" | sed -nE "s/.*name=secret value='([0-9a-f]+)'.*/\\1/p" | head -n 1; }
# control FIELD=VALUE ...: sends the teacher's form and follows the redirect. Prints the status.
control() {
  local field fields=()
  for field in "secret=$(form_secret)" "$@"; do fields+=(--data-urlencode "$field"); done
  teacher -L -o "$BATS_TEST_TMPDIR/body" -w '%{http_code}' "${fields[@]}" "$WEDDING_URL/teacher/slots"
}

@test "the url of api.ini works for clients that join paths and for those that append them" {
  new_class
  curl -sfL -c "$BATS_TEST_TMPDIR/cookies" "$WEDDING_URL" -d name=Gus | sed -n '/\[hotel\]/,/^delay/{s/.*<pre[^>]*>//;p}' >"$BATS_TEST_TMPDIR/api.ini"
  python3 "$BATS_TEST_DIRNAME/wedding/urls.py" "$BATS_TEST_TMPDIR/api.ini"
}

@test "the teacher blocks and releases slots, and takes none from a student" {
  new_class
  same "200 200" "$(student hotel POST /3) $(student hotel POST /400)"
  same 200 "$(control action=block service=both 'slots=1-5, 7, 360-550')"
  matches '*2 slots were not blocked*hotel<td>1-2, 4-5, 7, 360-399, 401-550*band<td>1-5, 7, 360-550*' "$(body)"
  matches '*band<td>1-5, 7, 360-550*' "$(teacher "$WEDDING_URL/teacher")"
  same "6 8 9 10" "$(first_free band)"
  same "409 409" "$(student band POST /1) $(student band DELETE /1)"
  same '200 [{"id":"3"},{"id":"400"}]' "$(student hotel GET '') $(body)"
  same 200 "$(student hotel DELETE /3)"
  same 200 "$(control action=release service=band slots=2-3)"
  same "3 6 8 9, 2 3 6 8" "$(first_free hotel), $(first_free band)"
  same 200 "$(student band POST /2)"

  same 400 "$(control action=release service=both 'slots=1, 551<b>')"
  matches "*There is no slot 551*value='1, 551&#60;b&#62;'*" "$(body)"
  same 400 "$(control action=release service=both "slots=$(printf '1,%.0s' {1..300})1")"
  same "3 6 8 9" "$(first_free hotel)" "after the refusals"
}

@test "students cannot use the teacher's controls, not even through the teacher's browser" {
  local key secret who page=$WEDDING_URL/teacher/slots block='action=block&service=both&slots=1'
  new_class
  key=$(jq -r '.students[0].hotel' "$class/class.json") secret=$(form_secret)
  same 32 ${#secret}
  for who in 'X-Nobody: 1' "Authorization: Bearer $key" "Cookie: maitre_wedding=$key" \
    "Authorization: Basic $(printf 'x:%s' "$key" | base64)" "Authorization: Basic $(printf x: | base64)"; do
    same 401 "$(status_of -H "$who" "$page")" "$who"
    same 401 "$(status_of -H "$who" "$page" -d "secret=$secret&$block")" "$who"
  done
  for who in '' 'secret=&' "secret=$key&" "secret=${secret}0&"; do
    same 403 "$(teacher -o /dev/null -w '%{http_code}' "$page" -d "$who$block")" "$who"
  done
  teacher -f -o /dev/null "$page?secret=$secret&$block"
  same "1 2 3 4" "$(first_free hotel)"
}

@test "a schedule runs, survives a restart, and is stopped and replaced on the page" {
  local file=$BATS_TEST_TMPDIR/schedule
  printf 'at 0s block 1-20\nat 1s release hotel 20-19 every 1s\nat 1d release 1-5\n' >"$file"
  new_class --schedule "$file"
  same "21 22 23 24" "$(first_free band)" "from the first answer on"
  until_true 20 first_free_are hotel "19 20 21 22"
  same 200 "$(control action=release service=band slots=10)"
  matches '*is running. Steps done: 3 of 4. Next, in 23h * release both 1-5*' "$(body)"

  # The last step falls due while the server is down, and the first is not repeated.
  wedding_end
  jq '.schedule.started_ms -= 86400000' "$class/class.json" >"$file.json" && mv "$file.json" "$class/class.json"
  wedding --pace 0s --schedule "$file"
  matches '*hotel<td>6-18*band<td>6-9, 11-20*has finished*' "$(teacher "$WEDDING_URL/teacher/slots")"

  same 400 "$(control action=start $'schedule=at 0s block 1\r\nat soon block 2 # </textarea>')"
  matches '*Line 2: Write a time*has finished*&#60;/textarea&#62;*' "$(body)"
  same 400 "$(control action=start "schedule=$(printf 'at 0s block 1, 2\n%.0s' {1..500})")"
  matches '*at most 8000 bytes*' "$(body)"
  same "1 2 3 4" "$(first_free band)" "after the refusals"
  same 200 "$(control action=start "schedule=$(printf 'at 2h block 3, 4\n%.0s' {1..400})"$'\nat 0s block band 1')"
  matches '*is running. Steps done: 1 of 801*' "$(body)"
  same "2 3 4 5" "$(first_free band)"
  same 200 "$(control action=stop)"
  wedding_end
  wedding --pace 0s --schedule "$file"
  matches '*was stopped. Steps done: 1 of 801*' "$(teacher "$WEDDING_URL/teacher/slots")"
}

@test "a lost answer comes after the request has taken effect" {
  new_class --lost 100%
  same '500 {"code":500,"message":"Internal error."}' "$(student hotel POST /9) $(body)"
  same '200 [{"id":"9"}]' "$(student hotel GET '') $(body)"
  wedding_end
  wedding --pace 0s --lost 100% --lost-as close
  run -52 student hotel DELETE /9 # curl's status for an empty reply
  same '200 []' "$(student hotel GET '') $(body)"
}

@test "what cannot be served is said" {
  printf '{"token": "x"}' >"$BATS_TEST_TMPDIR/bad.json"
  run "$BIN/maitre-wedding" --class "$BATS_TEST_TMPDIR/bad.json"
  same 2 "$status" && matches '*bad.json needs token, teacher*' "$output"
  for option in '--delay 5..1s' '--delay soon' '--unavailable 101%' '--unavailable 10' '--pace 1' '--lost 10' '--lost-as 404' '--delay 31s' '--listen nowhere' '--listen 127.0.0.1:70000'; do
    # shellcheck disable=SC2086
    run "$BIN/maitre-wedding" --class "$class/class.json" $option
    same 2 "$status" "$option" && matches "maitre-wedding: ${option%% *} must be *" "$output"
  done
  printf '# Monday\nat 5m block 551\n' >"$BATS_TEST_TMPDIR/schedule"
  run -2 "$BIN/maitre-wedding" --class "$class/class.json" --schedule "$BATS_TEST_TMPDIR/schedule"
  matches '*schedule cannot be used*Line 2: There is no slot 551*' "$output"
  jq '.band.offer |= .[:24] + "00000000"' "$class/class.json" >"$BATS_TEST_TMPDIR/foreign.json"
  run "$BIN/maitre-wedding" --class "$BATS_TEST_TMPDIR/foreign.json" --listen "127.0.0.1:$WEDDING_PORT"
  same 2 "$status" && matches '*does not know this class*' "$output"
}
