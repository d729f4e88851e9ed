#!/usr/bin/env bats
# A kitchen on real nodes: dishes with choices, hours, and orders that change at a price that was shown.
load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

dish() { # NAME PRICE [OPTION...]
  maitre catalog put-offer Harbour dish "$1" --price "GBP $2" --bucket-kind pool --first-bucket 0 --last-bucket 0 --capacity 100 \
    "${@:3}" >/dev/null
}

@test "a clerk orders with choices, changes the order, and is told what it costs" {
  maitre catalog put-provider restaurant Harbour --zone Europe/London --ready-minutes 30 >/dev/null
  dish Pizza 9.00 --options 'Size: Small, Large 3.00; Extras 0-3: Cheese 1.00, Ham 1.50 gone'
  dish Tea 2.00
  export MAITRE_PROVIDER=Harbour
  refused 2 BAD_OPTION order place Harbour 'Pizza:1'
  refused 4 SOLD_OUT order place Harbour 'Pizza + Small + Ham:1'
  matches '*2 x Pizza + Large + Cheese, GBP 26.00, Ann Daly*promised for*' \
    "$(maitre order place Harbour 'Pizza + Large + Cheese:2' --for 'Ann Daly')"
  dish Tea 2.50 --offer Tea --version 1
  matches '*GBP 5.00 more than before*nothing was changed*' \
    "$(maitre order change 'Ann Daly' 'Pizza + Large + Cheese:2' Tea:2 </dev/null)"
  matches '*2 x Pizza + Large + Cheese, 2 x Tea, GBP 31.00*' \
    "$(maitre order change 'Ann Daly' 'Pizza + Large + Cheese:2' Tea:2 --yes)"
}

@test "a kitchen that is shut says when it opens" {
  day=$(date -u -d 'tomorrow' +%a)
  maitre catalog put-provider restaurant Night --times "$day 18:00-23:00" >/dev/null
  maitre catalog put-offer Night dish Soup --price 'GBP 4.00' --bucket-kind pool --first-bucket 0 --last-bucket 0 --capacity 9 >/dev/null
  token=$(user_token dora)
  as "$token" refused 4 SHUT order place Night Soup:1
  run as "$token" maitre order place Night Soup:1
  matches '*order again at 2*-*-* 18:00 UTC*' "$output"
  maitre order place Night Soup:1 --for 'Ben Okri' # by who answers the telephone
  evening=$(date -u -d tomorrow +%F)
  maitre catalog put-offer Night table Round --price 'GBP 0' --slot-minutes 30 --people 4 --capacity 1 \
    --first-bucket "$evening" --last-bucket "$evening" >/dev/null
  as "$token" refused 4 SHUT reserve table Night --people 2 --at "${evening}T17:00"
  run as "$token" maitre reserve table Night --people 2 --at "${evening}T17:00"
  matches '*it is shut then; there is one at * 18:00, * 18:30, * 19:00, * 19:30*' "$output"
  as "$token" maitre reserve table Night --people 2 --at "${evening}T19:00"
  maitre reserve table Night --people 2 --at "${evening}T16:00" --for 'Ben Okri'
  matches '*rounded to the start of a slot: * 21:00' "$(maitre reserve table Night --people 2 --at "${evening}T21:07")"
  run as "$token" maitre reserve table Night --people 5 --at "${evening}T19:00"
  matches '*no table for a party of that size*' "$output"
}

@test "a guest uses their own reference, and cannot order an ingredient" {
  maitre catalog put-provider restaurant Quay --pacing 3 >/dev/null
  maitre catalog put-provider restaurant Pier >/dev/null
  maitre catalog put-offer Quay quota Dough --price 'GBP 0' --daily-stock 3 >/dev/null
  maitre catalog put-offer Quay dish Bread --price 'GBP 3.00' --quota Quay/Dough >/dev/null
  maitre catalog put-offer Quay table Round --price 'GBP 0' --slot-minutes 30 --people 4 --capacity 2 \
    --first-bucket 2047-01-01 --last-bucket 2047-01-31 >/dev/null
  token=$(user_token gus)
  as "$token" refused 4 NOT_FOR_SALE order place Quay Dough:3
  placed=$(as "$token" maitre order place Quay Bread:1)
  matches '*1 x Bread; allergens: not stated*' "$placed"
  order=$(awk '$1 == "ref" { print $2 }' <<<"$placed")
  table=$(as "$token" maitre reserve table Quay --people 2 --at 2047-01-08T19:00 | awk '$1 == "ref" { print $2 }')
  run as "$token" maitre reserve table Quay --people 2 --at 2047-01-08T19:00
  matches '*too many guests arrive in that quarter hour; there is one at *' "$output"
  matches 'placed: *1 x Bread*' "$(as "$token" maitre order get "$order")"
  matches '*placed: *2 x Bread, GBP 6.00*' "$(as "$token" maitre order change "$order" Bread:2 --yes)"
  as "$(user_token gia)" refused 7 NOT_YOURS order get "$order" --provider Quay
  matches 'cancelled: *' "$(as "$token" maitre reserve cancel "$table" --provider Quay)"
}

@test "the preview of a change counts what it gives back, and a bill is found by the order's number" {
  local day
  maitre catalog put-provider restaurant Oven >/dev/null
  export MAITRE_PROVIDER=Oven
  maitre catalog put-offer Oven quota Dough --price 'GBP 0' --daily-stock 3 >/dev/null
  maitre catalog put-offer Oven dish Bread --price 'GBP 3.00' --quota Oven/Dough >/dev/null
  maitre catalog put-offer Oven dish Pizza --price 'GBP 9.00' --quota Oven/Dough >/dev/null
  maitre order place Oven Pizza:2 Bread:1 --for 'Ann Daly' >/dev/null
  day=$(maitre order get 'Ann Daly' --json | jq -r '.order.created_ms / 1000 | floor | strftime ("%Y-%m-%d")')
  preview() { maitre order change 'Ann Daly' "$@" --json | jq -c '[.orderable, .lines[-1].orderable, .lines[-1].available]'; }
  same '[true,true,2]' "$(preview Bread:3)" "two pizzas make room for two breads"
  same '[false,false,2]' "$(preview Bread:4)" "but not for three"

  same 2100 "$(maitre pay bill "1, $day" --json | jq .bill.due_minor)" "the bill of order 1"
  refused 3 NO_ORDER pay bill "2, $day"
  maitre catalog put-offer Oven dish Tea --price 'GBP 2.00' >/dev/null
  maitre order place Oven Tea:1 --for 1 >/dev/null
  run maitre pay bill "1, $day"
  matches "*is both an order's number and a name*" "$output"
}

@test "a menu is imported, sells out, is ordered from for tomorrow, and survives export and import" {
  cd "$BATS_TEST_TMPDIR"
  maitre catalog put-provider restaurant Lantern --zone Asia/Kolkata >/dev/null
  export MAITRE_PROVIDER=Lantern
  cat >menu.csv <<'CSV'
section,dish,price,allergens,daily stock,options
Starters,Soup,GBP 4.00,"Celery, milk",3,
Starters,Olives,GBP 3.00,none,,
Mains,Pizza,GBP 9.00,gluten,,"Extras 0-2: Cheese 1.00 [milk, eggs], Ham"
Mains,Tea,GBP 2.00,,,"[{""name"":""Size; cup"",""choices"":[{""name"":""No. 2""}]}]"
CSV
  maitre catalog import menu.csv --yes >/dev/null
  maitre catalog put-offer Lantern dish Bread --price 'GBP 1.00' >/dev/null
  matches '*Starters*Soup*celery, milk*3 left*Olives*none*Mains*Pizza*Cheese +1.00*Tea*not stated*Bread*' \
    "$(maitre menu show Lantern --page-size 2 --all)"
  matches '*Starters,Soup,4.00,GBP,"celery, milk",,on sale,3*' "$(maitre menu show Lantern --csv)"

  day=$(date -u -d '+3 days' +%F)
  matches '*number 1 of *, table 5*allergens: gluten, eggs, milk*19:30*' \
    "$(maitre order place Lantern Soup:3 'Pizza + Cheese:1' --at "$day 19:30" --table 5 --for 'Ann Daly')"
  run maitre order place Lantern Soup:1 --at "$day 20:00"
  matches '*SOLD_OUT: Soup is sold out*' "$output"
  maitre order place Lantern Bread:5000 --at "$day 18:00" >/dev/null
  matches '#2, due * 18:00*5000 x Bread; allergens: not stated*#1, due * 19:30, placed, table 5*Ann Daly*' \
    "$(maitre order due Lantern)"
  matches 'accepted: *Ann Daly*promised for * 19:45*' "$(maitre order advance "1, $day" accept --at "$day 19:45")"
  matches '*Ham sold out on: *' "$(maitre menu sold-out Pizza Ham)"

  maitre catalog list --csv >out.csv
  matches '*0 new, 0 to change, 5 as they are*' "$(maitre catalog import out.csv)"
  maitre catalog put-provider restaurant Twin >/dev/null
  sed 's/^Lantern,/Twin,/' out.csv >twin.csv
  maitre catalog import twin.csv --yes >/dev/null
  same "$(sort twin.csv)" "$(maitre catalog list --provider Twin --csv | sort)"

  printf 'dish,allergens\nSoup,nutts\n' >bad.csv
  run maitre catalog import bad.csv --yes
  matches '*line 2*must be none, or some of celery*' "$output"
  printf 'dish,daily stock\nSoup,unlimited\n' >free.csv
  maitre catalog import free.csv --yes >/dev/null
  maitre order place Lantern Soup:9 --at "$day 20:00" >/dev/null
}
