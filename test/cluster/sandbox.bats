#!/usr/bin/env bats
# shellcheck disable=SC2016 # the shells inside a sandbox expand them
# The sandbox for users' own tests (client/manual/testing/sandbox.md).
load helpers

setup() {
  cd "$BATS_TEST_TMPDIR" || return 1
  export TMPDIR=$BATS_TEST_TMPDIR/sandboxes PATH=$BIN:$PATH no_proxy=127.0.0.1
  mkdir "$TMPDIR"
  owners=()
}
teardown() {
  [ -n "${BATS_TEST_COMPLETED:-}" ] || [ -z "${MAITRE_SANDBOX:-}" ] || tail -n 8 "$MAITRE_SANDBOX"/*.log || true
  kill "${owners[@]}" 2>/dev/null || true
  cluster_end
  until_true 10 all_gone
}

# The processes of this test's sandboxes have its TMPDIR in their environment.
sandbox_processes() {
  pgrep '^maitre(d|-.*)$' | sed 's|.*|/proc/&/environ|' | xargs -r grep -lszxF "TMPDIR=$TMPDIR" | cut -d/ -f3
}
all_gone() { [ -z "$(ls -A "$TMPDIR")$(sandbox_processes)" ]; }

# enter [OPTION ...]: starts a sandbox in the background, and takes over the variables that its command gets.
enter() {
  rm -f variables
  setsid "$BIN/maitre" sandbox "$@" -- bash -c 'export -p | grep " MAITRE_" >part && mv part variables && exec sleep 3600' 3>&- &
  owner=$!
  owners+=("$owner")
  until_true 20 test -e variables
  eval "$(sed 's/^declare -x/export/' variables)"
}
day() { date -u -d "$(ask now sandbox status) $1 days" +%F; }
stage() { ask reservation.stage reserve get "$1"; }
count() { call reserve list --provider Seaview | jq '.reservations | length'; }
# http PATH [option of curl ...]: prints the status, and leaves the response in the file "response".
http() {
  curl -s -o response -w '%{http_code}' -H "Authorization: Bearer $MAITRE_TOKEN" -H 'Content-Type: application/json' "$MAITRE_URL/v1$1" "${@:2}"
}

@test "the command's exit code is passed on, no other cluster is in reach, and nothing is left" {
  MAITRE_URL=http://127.0.0.1:1 MAITRE_ENDPOINTS=tcp://127.0.0.1:1 run -42 "$BIN/maitre" sandbox -- \
    sh -c 'maitre sandbox add-hotel Seaview && [ -z "$MAITRE_URL$MAITRE_ENDPOINTS" ] && exit 42'
  same "" "$(ls -A "$TMPDIR")"
  run -127 "$BIN/maitre" sandbox --nodes 1 -- ./missing
  run -6 "$BIN/maitre" sandbox --nodes 1 --worker-option --retry=never -- true
  matches "*worker has failed: *--retry*" "$output"
  TMPDIR=$PWD/missing run -6 "$BIN/maitre" sandbox -- true
  matches "*set TMPDIR*" "$output"
  run -2 "$BIN/maitre" sandbox pytest
}

@test "two sandboxes share nothing, and each is gone after kill -9" {
  enter
  local first=$owner first_folder=$MAITRE_SANDBOX
  maitre sandbox add-hotel Seaview
  maitre sandbox refuse
  enter --nodes 1 --gateway
  kill -KILL -- "-$first" # its whole process group
  until_true 10 test ! -e "$first_folder"
  same "200 0" "$(http /providers) $(jq '.providers | length' response)"
  [ -n "$(sandbox_processes)" ]
  kill -KILL "$owner"
  until_true 10 all_gone
}

# bats test_tags=long
@test "the next sandbox removes the folder of one whose own processes were killed" {
  local pids
  enter --nodes 1
  mapfile -t pids < <(sandbox_processes)
  kill -STOP "${pids[@]}"
  kill -KILL "${pids[@]}" 2>/dev/null || true
  none_left() { [ -z "$(sandbox_processes)" ]; }
  until_true 10 none_left
  [ -d "$MAITRE_SANDBOX" ]
  "$BIN/maitre" sandbox --nodes 1 -- true
  [ ! -e "$MAITRE_SANDBOX" ]
}

@test "the clock: holds, the waiting list, tokens, cancellation fees and reminders" {
  enter --gateway --worker
  maitre catalog put-provider hotel Seaview
  maitre catalog put-offer Seaview room Double --price "GBP 90.00" --bucket-kind night --capacity 2 \
    --first-bucket "$(day 0)" --last-bucket "$(day 90)" --cancellation "14 days: 50%"
  local night token
  night=$(day 40)
  maitre reserve create "Double:$night" --for Ann --email ann@example.com
  maitre reserve create "Double:$night" --for Ben --mode hold
  maitre reserve create "Double:$night" --for Cem --mode waitlist
  maitre sandbox settle
  same 1 "$(grep -l '^To: .*ann@example.com' "$MAITRE_MAIL"/*.eml | wc -l)" "mails to Ann"
  http /register -d '{"login":"dora","password":"correct horse"}'
  same 200 "$(http /login -d '{"login":"dora","password":"correct horse"}')"
  token=$(jq -r .access_token response)
  same 200 "$(MAITRE_TOKEN=$token http /reservations)"

  maitre sandbox advance 11m
  same "expired held" "$(stage Ben) $(stage Cem)"
  same 401 "$(MAITRE_TOKEN=$token http /reservations)"
  same 200 "$(http /login -d '{"login":"dora","password":"correct horse"}')"
  same 200 "$(MAITRE_TOKEN=$(jq -r .access_token response) http /reservations)"

  maitre sandbox advance $((($(date -u -d "$night" +%s) - $(date -d "$(ask now sandbox status)" +%s)) / 3600))h
  same 1 "$(grep -il '^Subject: .*reminder' "$MAITRE_MAIL"/*.eml | wc -l)" reminders
  same 4500 "$(ask fee_minor reserve cancel Ann)"
  same 0 "$(call work list --dead | jq '.tasks | length')" "dead tasks"
  same "" "$(call status | jq -r '.problems[]?.kind' | grep -E 'clock|time')" "problems with clocks"
  refused 2 SANDBOX_REFUSED sandbox advance 500ms
  refused 2 SANDBOX_REFUSED sandbox advance 9999d
}

# bats test_tags=long
@test "a hold on several shards has expired on all of them when advance returns" {
  local name items=()
  enter --shards 16
  for name in A B C D; do
    maitre sandbox add-hotel $name --rooms 1
    items+=("$name/Double:$(day 5)")
  done
  for name in 1 2 3 4 5; do
    maitre reserve create "${items[@]}" --mode hold --for "Guest $name"
    maitre sandbox advance 10m
  done
  same expired "$(MAITRE_PROVIDER=D stage "Guest 5")"
}

@test "--shift-clock moves the command's own clock, and libmaitre's only once" {
  run -0 "$BIN/maitre" sandbox --nodes 1 --shift-clock -- sh -c 'maitre sandbox advance 100d --json | jq -r .now && date +%s'
  same 100 $(((lines[1] - EPOCHSECONDS + 43200) / 86400)) "days that date is ahead"
  same 100 $((($(date -d "${lines[0]}" +%s) - EPOCHSECONDS + 43200) / 86400)) "days that libmaitre is ahead"
}

@test "an HTTP error without a request id does not advise asking for the outcome" {
  enter --gateway
  local booking
  booking='{"mode":"book","items":[{"offer":"'$(ask offer sandbox add-hotel Seaview)'","from":"'$(day 5)'","to":"'$(day 6)'"}]}'
  maitre sandbox lose-answer --method call.TakeKey
  same "504 null" "$(http /reservations -d "$booking" -H 'Idempotency-Key: one') $(jq .request_id response)"
  matches '*send it again with the same Idempotency-Key' "$(jq -r .detail response)"
  same "201 1" "$(http /reservations -d "$booking" -H 'Idempotency-Key: one') $(count)"
}

@test "lost, refused and delayed calls, as the command line and HTTP see them" {
  enter --gateway
  local offer night id booking error
  offer=$(ask offer sandbox add-hotel Seaview) night=$(day 5)
  booking='{"mode":"book","items":[{"offer":"'$offer'","from":"'$night'","to":"'$(day 6)'"}]}'
  maitre sandbox lose-answer
  refused 5 OUTCOME_UNKNOWN reserve create "Double:$night" --for Ann
  id=$(jq -r .error.request_id <<<"$error")
  same "1 applied" "$(count) $(ask state call outcome "$id")"

  maitre sandbox lose-answer
  same "504 true" "$(http /reservations -d "$booking" -H 'Idempotency-Key: one') $(jq .maybe_applied response)"
  same 2 "$(count)"
  same 201 "$(http /reservations -d "$booking" -H 'Idempotency-Key: one')"
  same 2 "$(count)"

  maitre sandbox refuse --method reserve.Create --calls 2
  refused 6 NO_LEADER reserve create "Double:$night"
  same 503 "$(http /reservations -d "$booking")"
  maitre sandbox refuse --busy --method reserve.Create
  same "429 NODE_BUSY" "$(http /reservations -d "$booking") $(jq -r .reason response)"
  same "2 5" "$(count) $(ask affected_calls sandbox status)"
  maitre sandbox heal

  maitre sandbox delay 1h --method reserve.Create --calls 1
  maitre reserve create "Double:$night" --for Ben --timeout 600000 3>&- &
  delayed() { [ "$(ask affected_calls sandbox status)" = 6 ]; }
  until_true 10 delayed
  same 2 "$(count)"
  maitre sandbox heal
  wait $!
  same 3 "$(count)"
  refused 2 SANDBOX_REFUSED sandbox lose-answer --method reserve.Get
  refused 2 SANDBOX_REFUSED sandbox refuse --method reserve.Nothing
}

@test "the leader is killed and comes back, and faults still reach every node" {
  enter
  local provider leader night
  provider=$(ask provider sandbox add-hotel Seaview) night=$(day 5)
  maitre reserve create "Double:$night" --for Ann
  leader=$(ask killed_node sandbox kill-leader Seaview)
  refused 6 NO_NODE cluster status --node "$leader" --timeout 300
  maitre reserve create "Double:$night" --for Ben
  [ "$(ask leader cluster where --id "$provider")" != "$leader" ]
  maitre sandbox kill-leader
  run ! maitre reserve create "Double:$night" --for Cem --timeout 300
  refused 4 SANDBOX_REFUSED sandbox advance 1h
  maitre sandbox restart
  same "confirmed confirmed" "$(stage Ann) $(stage Ben)"
  same "$(awk '$1 == "node" {print $3}' "$MAITRE_CLUSTER")" "$(call cluster members | jq -r '.nodes[].client_endpoint')" \
    "the addresses that clients learn"
}

@test "the C interface" {
  sandbox_api
}

@test "an ordinary cluster has no sandbox's clock and takes none of its faults" {
  enter --nodes 1
  maitre sandbox advance 1000d
  maitre sandbox refuse
  # Even with everything that a sandbox tells its nodes, and a copy of its clock file.
  MAITRE_SANDBOX_CLOCK=$MAITRE_SANDBOX/clock MAITRE_SANDBOX_NODE=1 cluster_new 1
  cp "$MAITRE_SANDBOX/clock" "$CLUSTER/"
  maitre sandbox lose-answer
  maitre catalog put-provider hotel Seaview
  local verb newest
  for verb in "advance 1d" lose-answer "delay 1s" refuse kill-leader; do
    # shellcheck disable=SC2086 # the words of the verb
    MAITRE_SANDBOX=$CLUSTER refused 3 NO_SANDBOX sandbox $verb
  done
  MAITRE_SANDBOX="" refused 3 NO_SANDBOX sandbox advance 1d
  run -2 maitre sandbox advance 1d --cluster "$MAITRE_CLUSTER"
  maitre catalog put-provider hotel Bellevue
  newest=$(call call cluster.Status '{"shards": true}' | jq '[.shards[].log_time_ms] | max')
  same 0 $(((newest / 1000 - EPOCHSECONDS) / 86400)) "days that the cluster is ahead"
  run ! grep -q MAITRE_SANDBOX "$BIN/maitred"
}

# block LANGUAGE: the code of the manual.
block() { awk -v fence="\`\`\`$1" '$0 == "```" {inside = 0} inside; $0 == fence {inside = 1}' "$ROOT/client/manual/testing/sandbox.md"; }

@test "the manual's cmocka test passes, and catches its mistake, with an installation whose path has a space" {
  grep -q 'MAITRED_SANITIZE:.*=.' "$BIN/CMakeCache.txt" && skip "a user's program has no sanitizers"
  local component prefix="$PWD/my prefix" lib
  for component in library development node testing; do
    cmake --install "$BIN" --component $component --prefix "$prefix" >/dev/null
  done
  lib=$(dirname "$(find "$prefix" -name libmaitre.so)")
  block c >right.c
  cmp right.c "$ROOT/client/examples/testing/test_booking.c"
  grep -v 'options.request_id = ' right.c >wrong.c
  # After the lost answer, REFUSALS attempts are refused.
  sed -e 's/^#include <cmocka.h>$/&\nstatic struct maitre_sandbox *shared;/' -e 's/^    \*state = sandbox;$/& shared = sandbox;/' \
    -e 's/^ *options.request_id = .*/& if (attempt == 1) maitre_sandbox_refuse (shared, NULL, REFUSALS, MAITRE_UNAVAILABLE);/' \
    right.c >refused.c
  for name in 1 2; do sed "s/REFUSALS/$name/" refused.c >refused$name.c; done
  for name in right wrong refused1 refused2; do cc $name.c -I"$prefix/include" -L"$lib" -lmaitre -lcmocka -o $name; done
  PATH=$prefix/bin LD_LIBRARY_PATH=$lib ./right
  run -1 env PATH="$prefix/bin" LD_LIBRARY_PATH="$lib" ./wrong
  matches '*"ALREADY_EXISTS" != "OK"*' "$output"
  PATH=$prefix/bin LD_LIBRARY_PATH=$lib ./refused1
  run -1 env PATH="$prefix/bin" LD_LIBRARY_PATH="$lib" ./refused2
  matches '*"DEADLINE_EXCEEDED" != "OK"*' "$output"
}

@test "the installed wedding exercise continues a booking after a lost answer and a refusal" {
  local component url key port
  for component in library tools testing; do
    cmake --install "$BIN" --component $component --prefix "$PWD/prefix" >/dev/null
  done
  enter --nodes 1
  port=$(($(port_base 1) + 1))
  url=http://127.0.0.1:$port
  prefix/lib/maitred/testing/scripts/wedding --dir class --students 1 --listen "127.0.0.1:$port" --pace 0s 3>&- &
  owners+=($!)
  until_true 20 curl -sf "$url"
  curl -sf "$url" -d name=Ann >/dev/null
  key=$(jq -r '.students[0].hotel' class/class.json)
  book() { curl -s -o /dev/null -w '%{http_code}' -X POST -H "Authorization: Bearer $key" "$url/hotel/api/reservation/7"; }
  maitre sandbox lose-answer --method reserve.Create
  same 503 "$(book)"
  maitre sandbox refuse --method reserve.Create --calls 1
  same "503 200" "$(book) $(book)"
}

@test "the manual's pytest tests pass, and each catches its mistake" {
  block python >test_right.py
  cmp test_right.py "$ROOT/client/examples/testing/test_checkout.py"
  sed -e '/^    key = /d' -e 's/^    for _ in range(3):$/&\n        key = str(uuid.uuid4())/' \
    -e 's/return "booked" if .*/return "booked"/' test_right.py >test_wrong.py
  cat >>test_right.py <<'END'


def test_no_answer_is_no_refusal(hotel):
    reservation = hold_room(hotel["offer"], hotel["night"])
    sandbox("refuse", "--busy", "--method", "reserve.Confirm")
    with pytest.raises(TimeoutError):
        finish_checkout(reservation)
END
  run -1 env COLUMNS=200 "$BIN/maitre" sandbox --gateway -- "$(command -v pytest-3 || command -v pytest)" -v test_right.py test_wrong.py
  same "3 2" "$(grep -c '^test_right.py::.* PASSED' <<<"$output") $(grep -c '^test_wrong.py::.* FAILED' <<<"$output")" "$output"
  matches "*\['held', 'held'\] == \['held'\]*'booked' == 'please choose again'*" "$output"
}
