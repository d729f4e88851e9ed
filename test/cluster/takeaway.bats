#!/usr/bin/env bats
# A takeaway on the command line: delivery zones, its limit of orders, tips, codes and refunds of dishes.
load helpers

setup_file() { cluster_new 1; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

# open_takeaway NAME [OPTION...]
open_takeaway() {
  export MAITRE_PROVIDER=$1
  call catalog put-provider restaurant "$@" --zone Europe/Berlin --address "Ufer 1"
  call catalog put-offer "$1" dish Soup --price "EUR 6.35" --tax-rate 7% --eat-in-tax-rate 19%
  call catalog put-offer "$1" dish Wine --price "EUR 4.99" --tax-rate 19%
}
day() { TZ=Europe/Berlin date -d "$1 days" +%F; }
has_paid() { [ "$(call pay bill "$1" | json bill.paid_minor)" = "$2" ]; }

@test "the longest prefix decides, in any country's spelling" {
  open_takeaway Zones --delivery-zones '10:1,101+00-9:2,e1:3,E1 4:4,D02+k1a:5,1012 A:6,N:7'
  for pair in 10999=1 10115=2 00950=2 00-950=2 e16an=3 "E1W 1AA=3" e14ab=4 "d02 a4xy=5" "K1A 0B1=5" 1012ab=6 "N1 9AA=7"; do
    same "${pair#*=}" "$(call order postcode Zones "${pair%=*}" | json fee_minor)" "$pair"
  done
  for postcode in "E14 5AB" "NW1 1AA" 20095; do refused 4 TOO_FAR order place Zones Soup:1 --postcode "$postcode"; done
  for postcode in 10 "101*"; do refused 2 BAD_POSTCODE order place Zones Soup:1 --postcode "$postcode"; done
  for zones in e1:1,E1:2 '10*:1' -:1; do refused 2 BAD_POSTCODE catalog put-provider restaurant Bad --delivery-zones "$zones"; done
}

@test "the minimum order and the limit for a quarter hour bind customers, but not the desk" {
  open_takeaway Busy --delivery-zones 10:250:1200 --orders-per-quarter 1
  tomorrow=$(day 1) token=$(user_token ann)
  MAITRE_TOKEN=$token refused 4 BELOW_MINIMUM order place Busy Soup:1 --postcode 10115 --tip 20
  MAITRE_TOKEN=$token refused 2 BAD_HANDOVER order place Busy Soup:1 --address "Ufer 2"
  id=$(MAITRE_TOKEN=$token call order place Busy Soup:2 --postcode 10115 --at "$tomorrow 19:00" | json order)
  MAITRE_TOKEN=$token refused 4 BELOW_MINIMUM order change "$id" Soup:1 --yes
  MAITRE_TOKEN=$token call order change "$id" Soup:3 --yes
  MAITRE_TOKEN=$token refused 4 KITCHEN_FULL order place Busy Soup:1 --at "$tomorrow 19:14"
  call order advance "$id" decline
  MAITRE_TOKEN=$token call order place Busy Soup:1 --at "$tomorrow 19:14"
  call order place Busy Soup:1 --postcode 10115 --at "$tomorrow 19:00"
}

@test "a code applies to orders only if it says so, and a declined order returns its use" {
  open_takeaway Codes
  call catalog promotion put Codes TABLES --percent 50
  call catalog promotion put Codes ONCE --percent 50 --for-orders --max-uses 1
  refused 4 PROMOTION_NOT_APPLICABLE order place Codes Soup:2 --promotion-code tables
  same 635 "$(call order place Codes Soup:2 --promotion-code once --for Ann | json total_minor)"
  same 1270 "$(call order change Ann Soup:4 --yes | json total_minor)"
  refused 4 PROMOTION_USED_UP order place Codes Soup:2 --promotion-code once
  call order advance Ann decline
  call order place Codes Soup:2 --promotion-code once
}

@test "--starts and --ends are on the provider's clocks, and --ends-ms is in UTC" {
  open_takeaway Clocks
  matches "*from 1 Jul 2040 00:00 before 2 Jul 2040 18:00*" \
    "$(maitre catalog promotion put Clocks JULY --percent 5 --starts 2040-07-01 --ends "2040-07-02 18:00")"
  matches "*before 2 Jul 2040 20:00*" "$(maitre catalog promotion put Clocks JULY --percent 5 --ends-ms "2040-07-02 18:00")"
}

@test "after the refund of a dish from two payments, the invoice, the sales and the takings agree to the cent" {
  open_takeaway Books --delivery-zones 10:249
  call catalog promotion put Books OFF --amount "EUR 3.33" --for-orders
  same 2833 "$(call order place Books Soup:2 Wine:3 --postcode 10115 --tip 1.50 --promotion-code OFF --for Ann | json total_minor)"
  call order advance Ann accept
  small=$(call pay create Ann desk --amount "EUR 1.00" | json payment)
  until_true 10 has_paid Ann 100
  refused 4 NOT_PAID pay refund "$small" --line wine
  large=$(call pay create Ann desk | json payment)
  until_true 10 has_paid Ann 2833
  call invoice create Ann
  refused 4 TOO_MUCH pay refund "$small" --line wine --quantity 4
  refused 2 BAD_REQUEST pay refund "$small" --line 3
  refused 2 BAD_REQUEST pay refund "$small" --line 1 --amount 1.00
  call pay refund "$small" --line wine
  for payment in "$small" "$large"; do call pay resolve "$payment" 3 --by-hand; done
  has_paid Ann 2394
  refused 4 WRONG_STATE order change Ann Soup:1 --yes
  same '[["Wine",339,1900],["Wine",100,1900]]' \
    "$(call pay receipt Ann | jq -c '[.receipts[] | select(.refund) | .lines[] | [.name, .amount_minor, .tax_rate]]')"
  same "[2394,243]" "$(call invoice preview Ann | jq -c '.invoice | [.total_minor, ([.taxes[].tax_minor] | add)]')"
  same "[2394,243]" "$(call report takings Books "$(day -1)" "$(day 1)" | jq -c '.totals[0] | [.amount_minor, .tax_minor]')"
  same "[2394,243]" "$(call report sales Books "$(day -1)" "$(day 1)" |
    jq -c '.totals[0] | [.amount_minor + .delivery_minor + .tips_minor, .tax_minor + .delivery_tax_minor]')"
}

@test "a refunded dish leaves the VAT of the delivery fee as it was posted" {
  open_takeaway Pennies --delivery-zones 10:249
  call order place Pennies Soup:7 --postcode 10115 --for Ann
  call order advance Ann accept
  payment=$(call pay create Ann desk | json payment)
  until_true 10 has_paid Ann 4694
  for step in 3 4 5 6 7; do
    call pay refund "$payment" --line soup
    call pay resolve "$payment" $step --by-hand
    same "[16,$(call invoice preview Ann | json invoice.tax_minor)]" "$(call report sales Pennies "$(day -1)" "$(day 1)" |
      jq -c '.totals[0] | [.delivery_tax_minor, .tax_minor + .delivery_tax_minor]')"
  done
}

@test "cash for an order that shrinks before it is accepted is handed back, less the change" {
  open_takeaway Cash
  call order place Cash Soup:3 --for Ann
  payment=$(call pay create Ann desk --amount "EUR 20.00" | json payment)
  call order change Ann Soup:1 --yes
  call order advance Ann accept
  until_true 10 has_paid Ann 1905
  same 1270 "$(call pay bill Ann | json bill.refunding_minor)"
  call pay resolve "$payment" 3 --by-hand
  same "[635,42]" "$(call report takings Cash "$(day -1)" "$(day 1)" | jq -c '.totals[0] | [.amount_minor, .tax_minor]')"
}

@test "a reversed invoice is listed until it is replaced or nothing is owed" {
  open_takeaway Papers
  for guest in Ann Ben; do
    call order place Papers Soup:3 --for $guest
    call order advance $guest accept
    call invoice create $guest
    call order change $guest Soup:1 --yes
  done
  waiting() { call invoice list --provider Papers --to-replace | jq -c '[.invoices[].number]'; }
  same "[1,3]" "$(waiting)"
  call invoice create Ann
  same "[3]" "$(waiting)"
  call order advance Ben cancel
  same "[]" "$(waiting)"
}
