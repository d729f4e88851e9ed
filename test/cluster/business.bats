#!/usr/bin/env bats
# One business at a time, on real nodes: undo, suspension, export and deletion.
load helpers

setup_file() {
  cluster_new 3 || return 1
  eval "$(cluster env)"
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

year=$(($(date +%Y) + 1))
hotel() { # NAME
  provider=$(new_provider hotel "$1" --group coast --address "1 Quay")
  offer=$(maitre catalog put-offer "$1" room Double --price "GBP 90.00" --capacity 1 --bucket-kind night \
    --first-bucket "$year-01-01" --last-bucket "$year-12-31" --json | jq -r .id)
}
book() { maitre reserve create "$offer:$year-05-$1:1" --for "$2" --json | jq -er .reservation; }
patch() { maitre call catalog.PatchOffer "{\"offer\": \"$offer\", $1}" >/dev/null; }
as_bob() { MAITRE_TOKEN=$bob "$@"; }
refused() { # PATTERN COMMAND...
  run "${@:2}"
  [ "$status" -ne 0 ] && matches "*$1*" "$output"
}

@test "an undo of several pages equals its preview, and keeps what others did later" {
  hotel Seaview
  bob=$(user_token bob)
  maitre call catalog.AddMembers "{\"provider\": \"$provider\", \"members\": [{\"login\": \"bob\", \"role\": \"owner\"}]}"
  patch '"extras": [{"code": "tea", "name": "Tea", "price_minor": 300, "per": "stay"}]'
  ann=$(book 01 Ann) again=$(book 03 Cy)
  for booking in "$ann" "$(book 02 Ben)" "$again"; do as_bob maitre reserve cancel "$booking"; done
  as_bob patch '"clear": ["extras"], "occupancy": {"base_adults": 1, "extra_adult_minor": 7}'
  as_bob maitre catalog set-days "$offer" "$year-06-01" "$year-06-03" --price "GBP 1.00"
  for price in $(seq 101); do as_bob patch "\"price_minor\": $price"; done
  as_bob patch '"name": "Twin"'
  maitre catalog set-days "$offer" "$year-06-02" --price "GBP 120.00"
  book 02 Dee
  maitre reserve reinstate "$again"
  maitre reserve cancel "$again"

  matches '*bob*Twin; price: GBP 90.00 -> GBP 0.01*extra Tea: GBP 3.00 -> none*' "$(maitre catalog changes Seaview)"
  preview=$(maitre catalog undo Seaview 2020-01-01 --by bob --json)
  jq -e '.changes | length == 106 and map(select(.reason) | [.name, .outcome, .reason]) == [["Twin", "partly",
    "STALE_VERSION"], ["Cy", "conflict", "STALE_VERSION"], ["Ben", "conflict", "SOLD_OUT"]]' <<<"$preview"
  refused 'no change in this period' maitre catalog undo Seaview 2020-01-01 2020-01-02 --by bob --yes
  [ "$(maitre catalog undo Seaview 2020-01-01 --by bob --yes --json)" = "$preview" ]
  maitre catalog get "$offer" --json |
    jq -e '.offer | [.name, .price_minor, .extras[0].price_minor, .occupancy] == ["Twin", 9000, 300, null]'
  maitre catalog days "$offer" "$year-06-01" "$year-06-03" --json | jq -e '[.days[].effective.price_minor] == [9000, 12000, 9000]'
  matches '*confirmed*' "$(maitre reserve get "$ann" | head -n 3)"
  maitre catalog undo Seaview 2020-01-01 --by bob --yes --json | jq -e '[.changes[].outcome] == ["conflict", "conflict"]'
  as_bob patch '"price_minor": 600'
  for _ in 1 2; do # one's own undo is no change to undo
    as_bob maitre catalog undo Seaview 2020-01-01 --by bob --yes
    maitre catalog get "$offer" --json | jq -e '.offer.price_minor == 9000'
  done
  maitre auth erase bob --yes
  maitre catalog changes Seaview --json | jq -e 'all(.changes[]; .actor_login == null)'
}

@test "a suspended business sells nothing and is not found, and its waiting list goes on when it resumes" {
  hotel Harbour
  found() { # prints nothing if the call fails
    local answer
    answer=$(MAITRE_TOKEN='' maitre "$@" --json) && awk '/Harbour/ { n++ } END { print n + 0 }' <<<"$answer"
  }
  seen() { echo "$(found avail search --from "$year-05-09") $(found catalog list --what providers)"; }
  booking=$(book 01 Ann)
  waiting=$(maitre reserve create "$offer:$year-05-01:1" --mode waitlist --json | jq -r .reservation)
  [ "$(seen)" = "1 1" ]
  maitre catalog suspend Harbour
  maitre call catalog.PatchProvider "{\"provider\": \"$provider\", \"description\": \"Open\"}"
  matches '*suspended*' "$(maitre catalog get Harbour)"
  [ "$(seen)" = "0 0" ]
  refused suspended maitre reserve create "$offer:$year-05-02:1"
  maitre reserve cancel "$booking"
  matches '*waiting*' "$(maitre reserve get "$waiting" --json | jq '.reservation.stage')"
  maitre catalog resume Harbour
  [ "$(seen)" = "1 1" ]
  matches '*held*' "$(maitre reserve get "$waiting" --json | jq '.reservation.stage')"
}

@test "a deletion that is tried again checks every booking again" {
  hotel Dune
  offer=$(ask id catalog put-offer Dune room Twin --price "GBP 90.00" --capacity 1 --bucket-kind night \
    --first-bucket "$(date -u -d yesterday +%F)" --last-bucket "$year-12-31")
  stay() { ask reservation reserve create "$offer:$(date -u -d "$1 days" +%F):3" --mode book; }
  stayed=$(stay 0) coming=$(stay 9)
  maitre reserve check-in "$stayed"
  maitre reserve check-out "$stayed"
  maitre catalog suspend Dune
  refused "booking $coming is not over" maitre catalog delete Dune --yes
  maitre reserve undo "$stayed"
  maitre reserve cancel "$coming"
  refused "booking $stayed is not over" maitre catalog delete Dune --yes
  maitre catalog resume Dune
}

@test "a business is exported, and its deletion outlasts the loss of every process" {
  hotel Cliff
  picture=$ROOT/client/manual/pictures/chaos-report.png data=$BATS_TEST_TMPDIR/data
  maitre photo add Cliff "$picture"
  maitre catalog set-short-name Cliff cliff-house
  booking=$(book 01 "Ann Daly")
  maitre invoice create "$booking"
  maitre catalog export Cliff >"$data"
  jq -se '["provider", "member", "offer", "invoice"] - map(.type) == [] and
    map(select(.type == "reservation").record.contact.name) == ["Ann Daly"]' "$data"
  jq -r 'select(.type == "photo_chunk").base64' "$data" | base64 -d | cmp - "$picture"

  refused 'add --yes' maitre catalog delete Cliff
  refused 'suspend it first' maitre catalog delete Cliff --yes
  maitre catalog suspend Cliff
  refused "booking $booking is not over" maitre catalog delete Cliff --yes
  maitre reserve cancel "$booking"
  enter() { maitre call pay.Enter "{\"owner\": \"$provider\", \"amount_minor\": $1, \"currency\": \"GBP\"}"; }
  enter 500
  refused 'balance is not zero' maitre catalog delete Cliff --yes
  enter -500
  for stage in marking sweeping; do
    maitre call catalog.DeleteProvider "{\"provider\": \"$provider\"}" --json | jq -e ".stage == \"$stage\""
    refused NO_PROVIDER maitre catalog resume "$provider"
  done
  for node in 1 2 3; do cluster kill $node; done
  cluster up 3>&-
  refused NO_RESERVATION maitre reserve get "$booking"
  maitre cluster reconcile
  maitre catalog delete "$provider" --yes
  refused NO_SHORT_NAME maitre call catalog.FindShortName '{"short_name": "cliff-house"}'
  refused EXISTS maitre call catalog.PutProvider "{\"provider\": \"$provider\", \"kind\": \"hotel\", \"name\": \"New\", \"group\": \"coast\"}"
  maitre cluster reconcile
}
