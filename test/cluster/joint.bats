#!/usr/bin/env bats
# The command line on joint bookings: the same commands work on one shard and on two, and need no part's id.
load helpers

setup_file() {
  cluster_new 1
  ANN=$(user_token ann) HAL=$(user_token hal) BEN=$(user_token ben)
  DAY=$((EPOCHSECONDS / 86400 + 100))
  export ANN HAL BEN DAY
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

# pair SHARDS [OPTION ...]: the offers $hall of $barn and $music of $notes, on 1 or 2 shards.
pair() {
  local group=1 shard
  shard=$(ask shard cluster where --group g1)
  while [ "$1" = 2 ] && [ "$(ask shard cluster where --group "g$group")" = "$shard" ]; do group=$((group + 1)); done
  barn=$(new_provider conference_hall Barn --group g1)
  notes=$(new_provider band Notes --group "g$group")
  call catalog add-members "$barn" hal:staff >/dev/null
  call catalog add-members "$notes" ben:staff >/dev/null
  hall=$(new_offer "$barn" --kind hall --name Hall --bucket-kind night --first "$DAY" --last $((DAY + 30)) "${@:2}")
  music=$(new_offer "$notes" --kind band --name Music --bucket-kind night --first "$DAY" --last $((DAY + 30)) "${@:2}")
}
couple() { as "$ANN" maitre "$@"; }
band() { MAITRE_PROVIDER=$notes as "$BEN" maitre "$@"; }
venue() { MAITRE_PROVIDER=$barn as "$HAL" maitre "$@"; }
says() { matches "$1" "$("${@:2}" 2>&1)"; }
book() {
  id=$(as "$ANN" ask reservation reserve create "$hall:$1" "$music:$1" "${@:2}")
  ref=$(ask reservation.reference reserve get "$id")
  until_true 10 band reserve get "$ref"
}

answers() {
  pair "$1" --approval
  book "$DAY" --mode request
  says '*joint booking: Barn, Notes*' as "$BEN" maitre reserve get "$id"
  venue reserve decide "$ref" approve
  says '*booking is in GBP*' band reserve decide "$id" approve --agreed-price 'EUR 15.00'
  band reserve decide "$id" approve --agreed-price 'GBP 15.00' --reason Travel
  until_true 10 says 'held*new price*Notes offered GBP 15.00 instead of GBP 10.00: Travel*' couple reserve get "$ref"
  couple reserve confirm "$ref"
  until_true 10 says 'confirmed*' band reserve get "$ref"
  book $((DAY + 1)) --replaces "$ref"
  says '*replaces: *Music, GBP 15.00*' band reserve get "$ref"
  band reserve decide "$ref" decline --reason 'On tour'
  until_true 10 says 'declined*Notes declined: On tour*' couple reserve get "$ref"
}
@test "answers with a price or a reason, on one shard" { answers 1; }
@test "answers with a price or a reason, on two shards" { answers 2; }

money() {
  pair "$1"
  book "$DAY"
  call pay enter ann --amount 'GBP 50.00'
  couple pay create "$ref" wallet --provider "$notes"
  until_true 10 says '*Notes*Music*' couple pay receipt "$ref"
  says '*GBP 10.00*' couple pay get "$ref"
  band reserve charge "$ref" Encore --price 'GBP 2.00'
  band reserve charge "$id" Lights --price 'GBP 1.00'
  says '*GBP 3.00*' band pay create "$id" desk
  couple pay create "$ref" wallet
  until_true 10 says 'price GBP 23.00, due GBP 0.00*' couple pay bill "$ref"
  call call catalog.PatchProvider "{\"provider\":\"$notes\",\"address\":\"1 High St\",\"tax_number\":\"GB1\"}"
  says '*Encore*' band invoice preview "$id" --buyer-name Ann --buyer-address York
  says '*Encore*' band invoice create "$ref" --buyer-name Ann --buyer-address York
  until_true 10 says '*13.00*' couple invoice list --about "$ref"
}
@test "payments, charges, receipts and invoices, on one shard" { money 1; }
@test "payments, charges, receipts and invoices, on two shards" { money 2; }

messages() {
  pair "$1"
  book "$DAY"
  couple message booking "$ref" 'At five?'
  until_true 10 says "*booking $ref*At five?*" band message list --provider "$notes"
  band message booking "$id" Fine.
  until_true 10 says '*ann: At five?*Notes: Fine.*' venue message booking "$ref"
  until_true 10 says '*Notes: Fine.*' couple message booking "$ref" --limit 1
}
@test "one conversation, on one shard" { messages 1; }
@test "one conversation, on two shards" { messages 2; }

reinstating() {
  pair "$1"
  book "$DAY"
  call catalog add-members "$barn" ben:staff
  for _ in 1 2; do
    couple reserve cancel "$ref"
    until_true 10 says 'cancelled*' band reserve get "$ref"
    says 'confirmed*' band reserve reinstate "$ref"
    until_true 10 says 'confirmed*' band reserve get "$ref"
  done
  venue reserve cancel "$id" --reason Flood
  says '*Barn withdrew: Flood*' couple reserve get "$ref"
}
@test "reinstating and withdrawing, on one shard" { reinstating 1; }
@test "reinstating and withdrawing, on two shards" { reinstating 2; }

@test "a couple that waits for two shards is served before a later waiter and a newcomer" {
  pair 2
  first=$(ask reservation reserve create "$music:$DAY")
  book "$DAY" --mode waitlist
  later=$(as "$HAL" ask reservation reserve create "$music:$DAY" --mode waitlist)
  call reserve cancel "$first"
  refused 4 SOLD_OUT reserve create "$music:$DAY"
  until_true 20 says 'held*' couple reserve get "$ref"
  same waiting "$(ask reservation.stage reserve get "$later")"
}

@test "a booking keeps its hours, unless it is to follow the offer" {
  pair 1 --resources Stage --day-period 18:00-23:00
  book "$DAY"
  call catalog use "$music" --day-period 19:00-22:00
  call catalog use "$hall" --day-period 19:00-22:00 --bookings-follow
  same '  hours as sold: Music, 18:00-23:00' "$(couple reserve get "$ref" | grep 'as sold')"
  says 'no double bookings' band catalog conflicts "$notes"
  same 0 "$(ask unlisted catalog conflicts "$notes" "$(date -u +%F)")"
  as "$ANN" refused 7 NOT_YOURS catalog conflicts "$notes"
}

@test "moving a series keeps a later date's own quantity" {
  pair 1 --capacity 2
  dates=$(call series create "$hall:$DAY" "$(date -u -d "@$(((DAY + 7) * 86400))" +%F)")
  call reserve move "$(json dates.1.reservation <<<"$dates")" "$hall:$((DAY + 7)):1:2"
  same 3000 "$(ask total_minor series move "$(json dates.0.reservation <<<"$dates")" "$hall:$((DAY + 1))")"
}
