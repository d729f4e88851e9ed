#!/usr/bin/env bats
# Resources, series, groups and closures on real nodes: the command line, and a race while nodes are killed.
load helpers

setup_file() {
  cluster_new 3 --gateway || return 1
  eval "$(cluster env)"
  export MAITRE_URL
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

# on DAYS: the date so many days after the first Tuesday of June next year.
year=$(($(date +%Y) + 1))
on() { date -u -d "$year-06-01 + $(((9 - $(date -u -d "$year-06-01" +%u)) % 7 + $1)) days" +%F; }

business() { # KIND NAME
  MAITRE_PROVIDER=$(new_provider "$1" "$2" --zone Europe/Berlin)
  export MAITRE_PROVIDER
}
sell() { # KIND NAME [OPTION ...]
  maitre catalog put-offer "$MAITRE_PROVIDER" "$1" "$2" --price "EUR 10.00" --capacity 1 --bucket-kind hour \
    --first-bucket "$year-01-01" --last-bucket "$year-12-31" "${@:3}"
}

# says PATTERN COMMAND...: the command succeeds, and its output has the pattern and fits a terminal of 80 columns.
says() {
  local text
  text=$(SHELL=$BASH script -qec "stty cols 80; $(printf '%q ' "$BIN/maitre" --timeout 30000 "${@:2}")" /dev/null </dev/null) ||
    { echo "maitre ${*:2}: $text"; return 1; }
  echo "$text"
  [ "$(tr -d '\r' <<<"$text" | LC_ALL=C.UTF-8 wc -L)" -le 80 ]
  matches "*$1*" "$(tr -s ' \r\n' ' ' <<<"$text")"
}

@test "the manual's club opens, books a series and closes for rain" {
  block client/manual/developers/schedules.md "On the command line" sh >"$BATS_TEST_TMPDIR/script"
  user_token ann >/dev/null
  matches '*closed: *Ann Daly*cancelled*' "$(PATH=$BIN:$PATH bash -eu "$BATS_TEST_TMPDIR/script")"
}

@test "resources, buffers and sessions are set, shown and removed" {
  business conference_hall Exchange
  sell hall East --resources East
  sell hall Whole --bucket-kind night --day-period 08:00-01:00 --resources East,West
  says 'resources: "East", "West" buffer after: 60 minutes hours of a day: 08:00-01:00' catalog use Whole --after-minutes 60
  maitre reserve create "Whole:$(on 0)"
  refused 4 SOLD_OUT reserve create "East:$(on 1) 01:00"
  says '"West" hours of a day' catalog use Whole --after-minutes ""
  maitre reserve create "East:$(on 1) 01:00"
  sell sport Yoga
  says "session: thu fri 18:00-19:00 from 1 Jun $year until 31 Jul $year session: sat 09:00-11:00" catalog use Yoga \
    --sessions "thu fri 18:00-19:00 from $year-06-01 until 31 Jul $year,Saturday 9:00-11:00"
  for wrong in "thu" "thu 18:00-" "18:00-25:00" "18:00-19:00 from never" "18:00-19:00 soon"; do
    run -2 maitre catalog use Yoga --sessions "$wrong"
    matches '*is no period; write*' "$output"
  done
  run -2 maitre catalog use Yoga --resources East --resources West
  run -4 maitre catalog put-provider conference_hall Exchange --provider Exchange --version 1 --zone Europe/London \
    --ask-first
  matches '*--bookings-keep local_time*' "$output"
  says 'Europe/London' catalog put-provider conference_hall Exchange --provider Exchange --version 1 --zone Europe/London \
    --bookings-keep local_time
}

@test "a new time zone is a question on a terminal, and a warning elsewhere" {
  business sports_club Nuthe
  sell sport Squash
  maitre reserve create "Squash:$(on 7) 18:00" --for Ann
  local put=(catalog put-provider sports_club Nuthe --provider Nuthe)
  run -1 typing c "${put[@]}" --version 1 --zone Europe/London
  matches '*1 coming booking would show another local time in this zone.*nothing was changed*' "$output"
  typing $'what\nl' "${put[@]}" --version 1 --zone Europe/London
  says 18:00 reserve get Ann
  typing i "${put[@]}" --version 2 --zone Europe/Berlin
  says 19:00 reserve get Ann
  run -0 maitre "${put[@]}" --version 3 --zone Europe/London
  matches '*warning: 1 coming booking now shows another local time*' "$output"
  matches '*"shifted_bookings":*1*' "$(typing c "${put[@]}" --version 4 --zone Europe/Athens --json)"
  says 20:00 reserve get Ann
  run -1 typing $'l\nc' "${put[@]}" --version 5 --zone Asia/Kolkata
  matches '*where no*begins*keep? ?i/C]*keep? ?i/C]*nothing was changed*' "${output//$'\r\n'/ }"
}

@test "a series is quoted, booked around a clash, moved and cancelled" {
  business sports_club Spree
  matches '*other prices: 15.00 tue 19:00-22:00*' "$(sell sport Tennis --prices "15 tue 19:00-22:00")"
  maitre units add Tennis A B
  says 'unit B' reserve create "Tennis:$(on 7) 19:00" --unit B
  says '18:00, 1 hour EUR 10.00 A, B * 19:00, 1 hour EUR 15.00 A ' avail grid Tennis "$(on 7)"
  weekly=("Tennis:$(on 0) 19:00" "$(on 21)" --unit B --for "Cara Lee")
  says "total: EUR 45.00 * --skip $(on 7) this is a quote" series quote "${weekly[@]}"
  run -4 maitre series create "${weekly[@]}"
  run -2 maitre series create "${weekly[@]}" --expected-total "GBP 45.00"
  says 'confirmed * skipped * total: EUR 45.00' series create "${weekly[@]}" --skip "$(on 7)" --expected-total "EUR 45.00"
  says 'total: EUR 40.00 this is a quote' series quote-move "Cara Lee, $(on 14)" "Tennis:$(on 16) 08:00:2"
  says '08:00, 2 hours EUR 20.00' series move "Cara Lee, $(on 14)" "Tennis:$(on 16) 08:00:2"
  says 'this is a quote' series quote-cancel "Cara Lee, $(on 16)"
  says 'cancelled' series cancel "Cara Lee, $(on 23)"
  says '19:00* confirmed *08:00* confirmed *08:00* cancelled' series get "Cara Lee, $(on 0)"
  sell sport Tennis --offer Tennis --version "$(ask offer.version catalog get Tennis)" --capacity 2 --prices "15 tue"
  says 'other prices: 15.00 tue version' catalog get Tennis
}

@test "a group has its own price and limits, and is in a person's export" {
  business sports_club Havel
  sell sport Squash
  bob=$(user_token bob)
  says 'for the group Members' catalog rate-plan Squash member --name Member --percent -50 --group Members
  says 'customers by default: cannot book' catalog group-rule Squash "" --max-bookings 0
  says 'group Members: up to 800 days ahead, at most 2 coming' catalog group-rule Squash Members --days-ahead 800 --max-bookings 2
  as "$bob" says '19:00 not in group' avail grid Squash "$(on 0)"
  says "bob Members 31 Dec $year" groups add Havel Members bob --last-day "$year-12-31"
  as "$bob" says 'EUR 5.00 1 rate plan member' avail grid Squash "$(on 0)"
  as "$bob" says 'total: EUR 10.00' series create --rate-plan member "Squash:$(on 0) 19:00" "$(on 7)"
  same Members "$(as "$bob" maitre auth export | json groups.0.groups.0.group)"
  matches "*bob,Members,31 Dec $year*" "$(maitre groups list Havel --csv)"
  says 'no longer in the group' groups remove Havel Members bob
  says 'no customers' groups list Havel Members
  says 'member: Member, -50 %' catalog rate-plan Squash member --group ""
}

@test "slips: positional arguments fill what the options leave open" {
  business sports_club Fredersdorf
  sell sport Boule
  maitre reserve create "Boule:$(on 0) 10:00" --for Cy
  maitre reserve create "Boule:$(on 0) 11:00" --items "Boule:$(on 0) 12:00" "Boule:$(on 0) 13:00" --for Di
  run -2 maitre reserve cancel --reservation Cy Di
  matches '*Di is one word too many*' "$output"
  run -2 maitre reserve cancel Di --reservation=Cy
  says '11:00*12:00*13:00' reserve get Di
  same confirmed "$(ask reservation.state reserve get Di)"
  says '14:00, 1 hour' avail grid --offer Boule "$(on 0)"
  says '14:00, 1 hour' avail grid "$(on 0)" --offer Boule
  maitre catalog require-factor Fredersdorf --required false
}

@test "an argument may be given by position and as an option, with the same value" {
  business sports_club havel
  sell sport Bowls
  maitre reserve create "Bowls:$(on 0) 10:00" --for Eve
  local report
  report=$(call report occupancy havel "$(on 0)" "$(on 0)")
  same "$report" "$(call report occupancy havel "$(on 0)" "$(on 0)" --provider havel)"
  same "$report" "$(call report occupancy --provider=havel havel "$(on 0)" "$(on 0)")"
  same "$report" "$(call report occupancy --first-day "$(on 0)" havel "$(on 0)" "$(on 0)")"
  same "$report" "$(call report occupancy havel --first-day "$(on 0)" "$(on 0)")"
  same "$report" "$(call report occupancy havel "$(on 0)" --first-day "$(on 0)")"
  same 1 "$(ask 'days.#' catalog days Bowls "$(on 0)" --first-day "$(on 0)")"
  says 'Eve' reserve get Eve --reservation Eve
  maitre groups add havel members "$(user_token una >/dev/null && echo una)" --provider havel
  says 'una' groups list havel --provider havel
  [[ $(maitre groups list --provider havel havel) != *una* ]] # the group havel
  says 'Eve' reserve day --provider havel havel "$(on 0)"
  maitre catalog set-short-name havel --provider havel
  same havel "$(ask provider.short_name catalog get havel)"
  run -2 maitre report occupancy havel "$(on 0)" "$(on 0)" --provider spree
}

@test "slips: a skipped day that matches no date is pointed out" {
  business sports_club Wuhle
  sell sport Darts
  run -0 maitre series create "Darts:$(on 0) 19:00" "$(on 35)" --for Flo --skip "$(on 1),$(on 35),$(on 90)"
  same "maitre: --skip $(on 1) matches none of the new dates, so it skips nothing" "$(grep -e --skip <<<"$output")"
  run -1 typing n series cancel "Flo, $(on 0)" --skip "$(on 29)"
  matches "*--skip $(on 29) matches none*anyway?*nothing was changed*" "$output"
  same confirmed "$(ask reservation.state reserve get "Flo, $(on 28)")"
  says 'cancelled * skipped' series cancel "Flo, $(on 21)" --skip "$(on 28)"
  matches '*anyway?*cancelled*' "$(typing y series cancel "Flo, $(on 14)" --skip "$(on 15)")"
  matches '*matches none*' "$(maitre series cancel "Flo, $(on 0)" --skip "$(on 1)" 2>&1 >/dev/null)"
  says 'cancelled*cancelled*cancelled*cancelled*cancelled' series get "Flo, $(on 0)"
}

@test "slips: a watch names the kinds that it can never show" {
  business sports_club Erpe
  sell sport Chess
  maitre reserve create "Chess:$(on 0) 10:00" --for Gus
  same 'maitre: --offer never shows reservation events; use --provider instead' \
    "$(maitre events watch --offer Chess --kinds offer,stock,sold,reservation --from oldest --limit 1 2>&1 >/dev/null)"
  says '--reservation never shows payment' events watch --reservation Gus --kinds reservation,payment --from oldest --limit 1
}

@test "a closure asks first, and cancels more bookings than one call can" {
  business sports_club Dahme
  sell sport Padel
  for hour in 10 11 12 13; do maitre series create "Padel:$(on 0) $hour:00" "$(on 175)" --for "Dan Ito" >/dev/null; done
  says 'would close: * 13:00 to * 00:00 *13:00, 1 hour Padel Dan Ito' catalog close Dahme "$(on 0) 13:00" --dry-run
  run -2 maitre catalog close Dahme "$(on 0)" "$(on 175)"
  matches '*add --yes*' "$output"
  same 104 "$(maitre catalog close Dahme "$(on 0)" "$(on 175)" --offers Padel --reason Roof --yes | grep -c cancelled)"
  says 'open again' catalog reopen Dahme "$(on 0) 12:00" "$(on 175)"
  says 'closed: * 00:00 to * 12:00, Roof' catalog get Padel
}

@test "a restaurant has shifts and a price for large parties" {
  business restaurant Bistro
  sell table Terrace --people 8 --price "EUR 0.00"
  says 'shift Lunch: 12:00-15:00 pacing: at most 6' catalog shift Bistro Lunch --period 12:00-15:00 --pacing 6
  says '60 minutes for up to 2 guests 120 minutes for larger parties pacing' catalog shift Bistro Lunch --turn-times 2:60,8:120
  says 'parties of 6 or more: EUR 10.00 for each guest' catalog party-price Terrace --least-people 6 --person 10.00
  says 'party*EUR 60.00' reserve quote "Terrace:$(on 0) 12:00:1:1:6"
  maitre reserve create "Terrace:$(on 0) 12:00:1:1:6"
  says '12:00 6 6 pacing reached' tables covers Bistro "$(on 0)"
  says 'Minutes * 60' report covers Bistro "$(on 0)" "$(on 0)" --by-offer
  says 'Europe/Berlin version' catalog shift Bistro Lunch --remove
}

@test "a request is paid after its approval, and another asks for other dates" {
  business band Otters
  sell band Evening --bucket-kind night --approval --deposit 50%
  eve=$(user_token eve)
  as "$eve" says 'due after the approval' reserve create "Evening:$(on 4)" --pay-later --name Eve --venue "The Barn" --start-time 19:30
  says 'approved: pay the deposit' reserve decide Eve approve
  maitre pay create Eve desk
  says confirmed reserve get Eve
  says 'venue: The Barn start time: 19:30' reserve get Eve
  request=$(ask reservation reserve create "Evening:$(on 11)" --replaces Eve --customer eve)
  says 'other dates for booking *; take them' reserve decide "$request" approve
  says confirmed reserve move "Eve, $(on 4)" "Evening:$(on 11)"
}

@test "200 customers race for a hall, its halves and series while nodes are killed" {
  rounds=8
  if is_sample; then rounds=2; fi
  ROUNDS=$rounds ROOT=$ROOT BIN=$BIN node --test --test-reporter=tap "$BATS_TEST_DIRNAME/resources/race.mjs" 3>&-
  healthy
  maitre cluster reconcile
}

@test "a refusal names the bookings in the way, also as JSON" {
  business sports_club Dahme
  sell sport Tennis
  maitre units add Tennis A
  maitre reserve create "Tennis:$(on 0) 10:00" --for Ida
  run -4 maitre units remove A --json
  matches '*Ida*' "$(jq -r .error.refusal.bookings <<<"$output")"
}

@test "the plan shows the courts that a class or a closure takes" {
  business sports_club Panke
  sell sport Tennis
  maitre units add Tennis A B
  sell sport Drill --resources B --sessions "tue 18:00-19:00"
  says 'the closure includes: Drill' catalog close Panke "$(on 0)" --offers Tennis --dry-run
  maitre catalog close Panke "$(on 0) 10:00" "$(on 0) 12:00" --yes
  same '[[2,0,0,2],["A",[10,11]],["B",[10,11,18]]]' "$(call units plan "$(on 0)" --days 1 |
    jq -c '[.offers[0].free[9:13], (.unavailable[] | [.unit, .positions])]')"
}

@test "the desk is advised of a full class's next session" {
  business sports_club Wuhle
  sell sport Drill --resources Gym --sessions "tue 18:00-19:00"
  maitre reserve create "Drill:$(on 0) 18:00"
  run -4 maitre reserve create "Drill:$(on 0) 18:00"
  matches "*$(date -d "$(on 7)" '+%-d %b %Y') 18:00*" "$output"
}
