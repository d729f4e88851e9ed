#!/usr/bin/env bats
# A hotel run by names and dates alone: nobody types an id, and nobody reads one.
load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

# day DAYS: that many days from now, as a clerk writes it.
day() { LC_ALL=C date -u -d "+$1 days" '+%-d %b %Y'; }
# says PATTERN COMMAND...: the command succeeds, and its words match.
says() {
  local pattern=$1 said
  shift
  said=$(maitre "$@" 2>&1) || { echo "maitre $*: $said" >&2; return 1; }
  matches "$pattern" "$said"
}

@test "a clerk's morning: open the hotel, look at next week, book, change, cancel, and send the accountant the list" {
  cd "$BATS_TEST_TMPDIR"
  # As a spreadsheet saves it: a title, semicolons, a currency sign, Windows line ends.
  printf '%s\r\n' 'Seaview, rooms of this year;;;;;;' ';;;;;;' 'Room type;Rate;Rooms;From;To;Cancel before;Cancel fee' \
    "Double;£90,00;3;$(day 0);$(day 400);14;£20" "Single;£60,00;2;$(day 0);$(day 400);;" >rooms.csv
  says '*Seaview*' catalog put-provider hotel Seaview
  export MAITRE_PROVIDER=Seaview
  says '*2 new, 0 to change*nothing was changed*' catalog import rooms.csv
  says '*done' catalog import rooms.csv --yes
  says "*$(day 7) *3 of 3 *2 of 2*$(day 13) *3 of 3 *2 of 2*" avail check "Seaview:$(day 7):7"

  says "confirmed: $(day 7), 3 nights, 2 x Double, GBP 540.00, Ann Daly*" \
    reserve create "Double:$(day 7):3:2" --for "Ann Daly" --note "arrives late"
  run maitre reserve create "Double:$(day 8):2:2" --for "Ben Okri"
  same 4 "$status" "sold out ($output)"
  matches "*Double is sold out on $(day 8) (1 left); free again: $(day 10), 2 nights*" "$output"
  run maitre reserve create "Double:$(day 10):2:2" --for "Ben Okri" --expected-total "JPY 36000"
  matches '*is in JPY, but the booking is in GBP*' "$output"
  says "confirmed: $(day 10), 2 nights*Ben Okri*" reserve create "Double:$(day 10):2:2" --for "Ben Okri" \
    --expected-total "GBP 360.00"
  run maitre reserve cancel "Ben Okri" --expected-fee "EUR 20.00"
  same 2 "$status" "a fee in another currency ($output)"

  says "confirmed: $(day 7), 2 nights, 2 x Double, GBP 360.00, Ann Daly"$'\n'"*" reserve move "Ann Daly" "Double:$(day 7):2:2"
  # The fee falls on the first night, so giving up the last one was free.
  says "cancelled: $(day 7), 2 nights*GBP 360.00, Ann Daly; fee GBP 20.00*" reserve cancel "Ann Daly"
  says "*$(day 7) *3 of 3*" avail check "Double:$(day 7)"

  says "confirmed: $(day 0), 2 nights*Cara Finn*" reserve create "Double:$(day 0):2" --for "Cara Finn"
  says "checked_in: $(day 0)*" reserve check-in "Cara Finn"
  says "*$(day 0)*checked_in*Cara Finn*" reserve list --stage checked_in
  says "*$(day 0)*checked_in*Cara Finn*" reserve list --guests arriving
  says "*$(day 0)*checked_in*Cara Finn*" reserve list --guests staying --day "$(day 1)"
  says "*$(day 0)*checked_in*Cara Finn*" reserve list --guests leaving --day "$(day 2)"
  says "*no bookings*" reserve list --guests leaving
  ref=$(maitre reserve list --find finn | awk '/Cara/ {print $NF}')
  says "completed: $(day 0)*" reserve check-out "${ref:0:3} $(tr '[:upper:]' '[:lower:]' <<<"${ref:3}")"
  says "*$(day 1) *3 of 3*" avail check "Double:$(day 1)"
  says "completed: *on sale again: $(day 0), 2 nights*" reserve get "Cara Finn"
  says "checked_in: $(day 0)*" reserve undo "Cara Finn"
  says "*checked_in*Cara Finn*" reserve list --first-day "$(day 1)" --last-day "$(day 3)" --changed-since "$(day -1)"
  says "requested until *: $(day 4), 1 night*" reserve create "Double:$(day 4)" --for "Dan Hale" --mode request
  says "*$(day 4)*requested*Dan Hale*" reserve list --stage requested
  says "waiting: $(day 4)*number 1 in the waiting list*" reserve create "Double:$(day 4):1:3" --for "Eve Lund" --mode waitlist
  says "declined: $(day 4)*" reserve decide "Dan Hale" decline
  says "held until *: $(day 4)*" reserve get "Eve Lund"
  says "confirmed: $(day 4)*" reserve confirm "Eve Lund"

  maitre reserve list --csv >list.csv
  # from,length,provider,what,units,price,total,fee,due,currency,state,guest,...
  same "Ann Daly 20.00 cancelled" "$(awk -F, '$12 == "Ann Daly" {print $12, $9, $11}' list.csv)"
  same "Ben Okri 360.00 confirmed" "$(awk -F, '$12 == "Ben Okri" {print $12, $9, $11}' list.csv)"
}

@test "a table that went out comes in again, and a customer's text draws no rows on the provider's screen" {
  cd "$BATS_TEST_TMPDIR"
  maitre catalog put-provider restaurant "Bombay Garden" >/dev/null
  printf 'Dish,Price,Stock\nOnion Bhaji,£3.95,20\n"Rice, pilau",£2.50,20\n' >menu.csv
  says '*done' catalog import menu.csv --provider "Bombay Garden" --yes
  says '*2 x Onion Bhaji, 1 x Rice, pilau, GBP 10.40, Ann*' \
    order place "Bombay Garden" "Onion Bhaji:2" "Rice, pilau:1" --for Ann --address $'High Street 1\n\e[31mPAID'
  says '*High Street 1\\n\\x1b\[31mPAID*' order list --provider "Bombay Garden"
  # Stock is what is left now: what was sold stays counted.
  says '*20 -> 22 units*20 -> 21 units*2 to change*' catalog import menu.csv --provider "Bombay Garden"
  maitre catalog list --provider "Bombay Garden" --csv >menu-out.csv
  says '*0 new, 0 to change, 2 as they are*' catalog import menu-out.csv
}

@test "a change keeps the settings that it does not name, and get shows them" {
  cd "$BATS_TEST_TMPDIR"
  says '*opening hours: fri sat 18:00-01:00*12:00-24:00*' catalog put-provider conference_hall Corn --zone Asia/Tokyo \
    --address "1 High Street" --times "fri sat 18:00-01:00" --times 12:00-24:00
  says '*1 High Street*18:00-01:00*ready in: 20*' catalog put-provider conference_hall Corn --provider Corn --version 1 --ready-minutes 20
  local loft=(catalog put-offer Corn hall Loft --capacity 1 --first-bucket 2057-01-01 --last-bucket 2057-12-31)
  says '*VAT: 5.5 %*then for EUR 50.00*pay in advance*' "${loft[@]}" --price "EUR 90.00" --bucket-kind hour --tax-rate "5.5 %" \
    --prepaid --cancel-window-buckets 7 --cancel-fee "EUR 50.00"
  printf 'offer,price\nLoft,EUR 95.00\n' >prices.csv
  says '*done' catalog import prices.csv --provider Corn --yes
  printf 'offer,price\nLoft,JPY 9500\n' >yen.csv
  run maitre catalog import yen.csv --provider Corn --yes
  same 2 "$status" "a fee in the old currency ($output)"
  matches '*changes the currency*' "$output"
  says '*EUR 99.00 an hour*1 Jan 2057*31 Dec 2057*VAT: 5.5 %*then for EUR 50.00*pay in advance*' "${loft[@]}" --price "EUR 99.00" --offer Loft --version 2
  says '*then no more*pay in advance*' "${loft[@]}" --price "EUR 99.00" --offer Loft --version 3 --clear cancel-fee,tax-rate
  same null "$(maitre catalog get Corn/Loft --json | jq .offer.tax_rate)" "the VAT rate"
}

@test "a hall is let on its own clocks, dearer at weekends, and customers cannot book yesterday" {
  local year=$(($(date +%Y) + 2)) forward back friday
  first_sunday() { date -ud "$1-01 + $(((7 - $(date -ud "$1-01" +%w)) % 7)) days" +%F; }
  forward=$(first_sunday "$year-10") back=$(first_sunday "$year-04") friday=$(date -ud "$forward - 2 days" +%F)
  says '*time zone: Australia/Sydney*' catalog put-provider conference_hall Harbour --zone Australia/Sydney
  says '*other prices: 80.00 sat sun*' catalog put-offer Harbour hall Aula --price 'AUD 50.00' --prices '80 sat sun' \
    --bucket-kind hour --first-bucket 2026-01-01 --last-bucket "$year-12-31" --capacity 1 --least-buckets 2
  # Clocks go forward on the one day and back on the other.
  same 23 "$(maitre avail check "Harbour/Aula:$forward" --json | grep -o '"bucket"' | wc -l)"
  same 25 "$(maitre avail check "Harbour/Aula:$back" --json | grep -o '"bucket"' | wc -l)"
  # From Friday 22:00 on: two hours of Friday, two of Saturday.
  says "confirmed: $(LC_ALL=C date -ud "$friday" '+%-d %b %Y') 22:00, 4 hours, 1 x Aula, AUD 260.00, Ann*" \
    reserve create "Harbour/Aula:${friday}T22:4" --for Ann
  maitre auth register guest --password secret-enough >/dev/null
  local token
  token=$(ask access_token auth login guest --password secret-enough)
  run maitre --token "$token" reserve create 'Harbour/Aula:2026-01-05T09:2'
  same 4 "$status" "yesterday ($output)"
  matches '*PAST: that time is past*5 Jan 2026 09:00*' "$output"
  run maitre --token "$token" reserve create "Harbour/Aula:$year-01-05T09"
  same 4 "$status" "one hour ($output)"
  matches '*TOO_SHORT*limit: 2*' "$output"
}

@test "a cancellation fee is written like a price, and the desk's list of stuck payments is its provider's" {
  local provider offer
  provider=$(new_provider hotel Quay)
  offer=$(new_offer "$provider" --cancel-window-buckets 2 --cancel-fee 'GBP 25.00')
  same 2500 "$(call catalog get "$offer" | jq '.. | .cancel_fee_minor? | numbers')" "fee"
  clerk=$(user_token quay-clerk)
  maitre catalog add-members Quay quay-clerk:staff
  as "$clerk" refused 7 NOT_YOURS pay stuck
  MAITRE_PROVIDER=Quay as "$clerk" maitre pay stuck
}

@test "a desk withdraws from a joint booking, and is told why it cannot reinstate another" {
  local room music id clerk
  room=$(new_offer "$(new_provider hotel Inn --group lane)")
  music=$(new_offer "$(new_provider band Fiddlers --group lane)" --kind band)
  clerk=$(user_token inn-clerk)
  maitre catalog add-members Inn inn-clerk:staff
  id=$(ask reservation reserve create "$room:3" "$music:3")
  as "$clerk" says 'cancelled: your part of the booking*ref *' reserve cancel "$id"
  id=$(ask reservation reserve create "$room:4")
  maitre reserve cancel "$id"
  maitre catalog set-state "$room" paused
  run maitre reserve reinstate "$id"
  matches '*CLOSED*it is now: paused*' "$output"
}

@test "the operator records a payout as a negative amount" {
  user_token payee >/dev/null
  call pay enter payee --amount 'GBP 80.00'
  same 3000 "$(ask balance_minor pay enter payee --amount-minor -5000 --currency GBP)" "balance"
}
