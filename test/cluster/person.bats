#!/usr/bin/env bats
# What is kept about people, on real nodes: a password forgotten, everything told, everything emptied.
load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

@test "a link sets a forgotten password, once, and ends what was open" {
  old=$(user_token ann)
  code=$(ask code auth reset-link ann)
  matches "https://seaview.example/#/reset/ann/*" "$(MAITRE_URL=https://seaview.example maitre auth reset-link ann)"
  redeem() { jq -n --arg code "$1" '{login: "ann", old_password: $code, new_password: "another horse"}'; }
  refused 7 BAD_CODE call auth.RedeemReset "$(redeem "$code")" # the later link counts
  code=$(ask code auth reset-link ann)
  call call auth.RedeemReset "$(redeem "$code")" >/dev/null
  refused 7 BAD_CODE call auth.RedeemReset "$(redeem "$code")"
  printf 'another horse\n' | maitre auth login ann --password-stdin >/dev/null
  is_ended() { run maitre auth profile ann --token "$old"; [ "$status" = 7 ]; }
  until_true 3 is_ended # the other nodes learn of it within a second
}

@test "all that is kept about somebody is told, then emptied, and the books stay" {
  token=$(user_token bob)
  user_token carl >/dev/null
  offer=$(new_offer "$(new_provider hotel Lighthouse)")
  as "$token" maitre reserve create "$offer:5" --note 'Bob Moor, gluten free' >/dev/null
  as "$token" maitre message send carl 'Bob Moor here'
  as "$token" maitre auth set-profile bob --name 'Bob Moor' --telephone '01632 960001' >/dev/null
  told=$(as "$token" maitre auth export)
  same '["account","conversation","message","reservation"]' "$(jq -c '[.rows[].what] | sort' <<<"$told")"
  booking=$(jq -r '.rows[].reservation.reservation | strings' <<<"$told")
  refused 7 ADMIN_ONLY auth lock bob --token "$token"
  maitre auth erase bob --yes
  run maitre reserve get "$booking" --json
  same 0 "$status"
  same null "$(jq .reservation.note <<<"$output")"
  same 1 "$(call avail check "$offer:5" | jq ".rows[0].confirmed")"
  refused 3 NO_USER auth user bob

  # Who has no account is found by the number of the customer.
  key=guest.$(head -c 32 /dev/urandom | basenc --base64url | tr -d =)
  open=$(ask id catalog put-offer "$(new_provider hotel Beacon)" room Double --price-minor 1 --currency GBP --first-bucket 0 --last-bucket 9 --capacity 1 --guests)
  booking=$(as "$key" maitre reserve create "$open:5" --email eve@example.com --json | jq -r .reservation)
  guest=$(maitre reserve get "$booking" --json | jq -r .reservation.customer)
  same eve@example.com "$(maitre auth export "$guest" | jq -r '.rows[0].reservation.email')"
  maitre auth erase "$guest" --yes
  same null "$(maitre reserve get "$booking" --json | jq .reservation.email)"
}
