#!/usr/bin/env bats
# Restrictions, deposits and no-show fees on real nodes, as an owner, a customer and the desk type them.
load helpers

setup_file() { cluster_new 1; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

day() { LC_ALL=C date -u -d "+$1 days" '+%-d %b %Y'; }

# refused CODE PATTERN COMMAND...
refused() {
  run maitre "${@:3}"
  same "$1" "$status" "$output"
  matches "$2" "$output"
}

# open_room HOTEL OPTION...: the hotel sells a Double for GBP 100.00.
open_room() {
  maitre catalog put-provider hotel "$1" --group "$1" >/dev/null
  maitre catalog put-offer "$1" room Double --price "GBP 100.00" --bucket-kind night --capacity 5 \
    --first-bucket "$(day 0)" --last-bucket "$(day 400)" "${@:2}" >/dev/null
}

@test "terms and days that cannot be read change nothing" {
  open_room Heron --deposit "GBP 20.00" --cancellation "7 days: 50%" --max-stay 9
  refused 2 '*--deposit needs a value such as*' catalog terms Heron/Double --deposit 30
  refused 2 '*currency of the price*' catalog terms Heron/Double --no-show "EUR 5.00"
  refused 2 '*BAD_TERMS*' catalog terms Heron/Double --cancellation "1 day: 10%; 2 days: 20%"
  refused 2 '*needs its currency*' catalog set-days Heron/Double "$(day 1)" --price 90
  refused 2 '*some of monday, tuesday*' catalog set-days Heron/Double "$(day 1)" --weekdays fr --closed
  matches '*at most: 9 nights*deposit: GBP 20.00*7 days before arrival: 50 %*version: 1*' \
    "$(maitre catalog get Heron/Double | tr '\n' ' ')"
}

@test "a customer pays the deposits of hotels on several shards, and a no-show owes its fee" {
  local name id part items=() desk=$MAITRE_TOKEN guest
  for name in Avocet Bittern Curlew Dunlin; do
    open_room "$name" --deposit 30% --no-show "1 night"
    items+=("$name/Double:$(day 0):3")
  done
  maitre auth register ann --password-stdin <<<'correct horse battery' >/dev/null
  guest=$(maitre auth login ann --password-stdin --json <<<'correct horse battery' | jq -r .access_token)
  maitre pay enter ann --amount "GBP 1000.00" >/dev/null

  export MAITRE_TOKEN=$guest
  refused 4 '*NOT_PAID*' reserve create "${items[@]}" --mode book
  id=$(maitre reserve create "${items[@]}" --mode hold --json | jq -r .reservation)
  part=$(maitre pay bill "$id" --json | jq -er '.parts[0]')
  refused 4 '*NOT_PAID*' reserve confirm "$id"
  maitre pay create "$id" wallet >/dev/null
  until_true 20 maitre reserve confirm "$id"
  same 36000 "$(maitre reserve get "$id" --json | jq .reservation.deposit_minor)" "the deposits"

  export MAITRE_TOKEN=$desk
  until_true 20 maitre reserve no-show "$part"
  same true "$(maitre pay bill "$part" --json | jq '(.bills // [.bill]) | all(.owed_minor == 10000)')" "one night is owed"
}

@test "the desk lowers a fee, and is told what change to give" {
  open_room Egret --cancellation "always: 50%"
  export MAITRE_PROVIDER=Egret
  maitre reserve create "Double:$(day 5):3" --for "Ann Daly" >/dev/null
  maitre reserve move "Ann Daly" "Double:$(day 5):1" >/dev/null
  matches '*fee GBP 4.00*' "$(maitre reserve waive-fee "Ann Daly" --amount "GBP 96.00" | tr -s '\n ' ' ')"
  maitre pay create "Ann Daly" desk --amount "GBP 150.00" >/dev/null
  bill_says() { maitre pay bill "Ann Daly" | grep -F "$1"; }
  until_true 20 bill_says "change: GBP 46.00 of the GBP 150.00 given"
  maitre pay create "Ann Daly" desk --amount "GBP 50.00" >/dev/null
  until_true 20 bill_says "credit GBP 50.00"
  matches '*with a tip of GBP 5.00*' "$(maitre pay create "Ann Daly" desk --tip "GBP 5.00")"
  matches '*1 x Tip*guest*GBP 5.00*credit GBP 50.00*' "$(maitre pay bill "Ann Daly" --with-lines)"
  matches '*refund of GBP 50.00*' "$(maitre pay cancel "Ann Daly")"
  matches '*lowered the bill of*GBP 200.00 -> GBP 104.00*' "$(maitre catalog changes Egret)"
}

@test "a customer is told what a move costs, and removes guests without paying first" {
  local id
  open_room Stork --deposit 30% --cancellation "always: 50%" --people 4
  maitre catalog occupancy Stork/Double --base-adults 2 --extra-adult 50.00 >/dev/null
  maitre auth register bea --password-stdin <<<'correct horse battery' >/dev/null
  maitre pay enter bea --amount "GBP 1000.00" >/dev/null
  MAITRE_TOKEN=$(maitre auth login bea --password-stdin --json <<<'correct horse battery' | jq -r .access_token)
  refused 4 '*GBP 120.00 must be paid*add --mode hold*' reserve quote "Stork/Double:$(day 5):2" --adults 4
  id=$(maitre reserve create "Stork/Double:$(day 5):2" --adults 4 --mode hold --json | jq -r .reservation)
  maitre pay create "$id" wallet >/dev/null
  until_true 20 maitre reserve confirm "$id"

  run maitre reserve quote-move "$id" "Stork/Double:$(day 5):3"
  matches '*new total is GBP 600.00*fee for the change is GBP 0.00; GBP 60.00 must be paid*' "$(tr -s '\n ' ' ' <<<"$output")"
  run maitre reserve move "$id" "Stork/Double:$(day 5):3" --json
  same '[6000,60000,0,"GBP"]' "$(jq -c '.error.refusal | [.due_minor, .total_minor, .fee_minor, .currency]' <<<"$output")" "amounts"

  maitre reserve move "$id" "Stork/Double:$(day 5):2" --adults 1 >/dev/null
  same '[20000,10000]' "$(maitre reserve get "$id" --json | jq -c '.reservation | [.total_minor, .fee_minor]')" "price and fee"
  refused 4 '*NOT_PAID*' reserve move "$id" "Stork/Double:$(day 5):2" --adults 2
}
