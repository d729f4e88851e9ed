#!/usr/bin/env bats
# What is kept about people, on real nodes: a password forgotten, everything told, everything emptied.
load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

@test "a link sets a forgotten password, once, and ends what was open" {
  old=$(user_token ann)
  code=$(ask code auth reset-link ann)
  matches "https://seaview.example/reset#ann/*" "$(MAITRE_URL=https://seaview.example maitre auth reset-link ann)"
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

@test "an application is exported, and deleting or erasing its account deletes it" {
  maitre catalog set-signup approval
  for login in ida jon kim; do
    as "$(user_token "$login")" maitre catalog apply hotel "Inn of $login"
  done
  same '["Inn of kim"]' "$(maitre auth export kim | jq -c '[.applications[].name]')"
  kim=$(user_token kim)
  run as "$kim" maitre auth close kim --password 'a wrong guess'
  matches '*password*' "$output"
  same '["Inn of kim"]' "$(maitre auth export kim | jq -c '[.applications[].name]')"
  as "$(user_token lea)" maitre catalog apply hotel "Inn of lea"
  as "$(user_token lea)" maitre auth close lea --password 'secret of lea'
  maitre auth erase ida --yes
  maitre auth delete jon
  same '["Inn of kim"]' "$(maitre catalog applications --json | jq -c '[.applications[].name]')"
  refused 3 NO_USER auth delete jon
  maitre catalog set-signup closed
}

@test "a user's profile is the contact of their booking, also for a provider in another shard" {
  token=$(user_token zoe)
  refused 2 BAD_EMAIL auth set-profile zoe --email zoe.example.com --token "$token"
  as "$token" maitre auth set-profile zoe --name 'Zoë Quill' --telephone '01632 960002' --email ' zoe@example.com' >/dev/null
  items=()
  for name in North South East West; do items+=("$(new_offer "$(new_provider hotel "$name")"):5"); done
  booking=$(as "$token" ask reservation reserve create "${items[@]}")
  all_have() {
    for name in North South East West; do
      [ "$(maitre reserve list --provider "$name" --find quill --json | jq -r '.reservations[].contact | .telephone + " " + .email')" = "$1" ] || return 1
    done
  }
  until_true 10 all_have '01632 960002 zoe@example.com'
  as "$token" maitre reserve update "$booking" --telephone '01632 960003' >/dev/null
  until_true 10 all_have '01632 960003 zoe@example.com'

  # Booking for a user does not reveal their profile.
  booking=$(ask reservation reserve create "${items[0]%:5}:6" --customer zoe)
  same "$(ask user auth user zoe) null" "$(maitre reserve get "$booking" --json | jq -r '.reservation | "\(.customer) \(.contact)"')"
}

@test "two guests with one name are two guests" {
  export MAITRE_PROVIDER=Twins
  offer=$(new_offer "$(new_provider hotel Twins)" --customer-limit 1)
  first=$(ask reservation reserve create "$offer:5" --for 'Ann Daly' --telephone '01632 960001' --metadata 'crm=https://crm.example/a,b')
  matches '*Ann Daly*telephone: 01632 960001*metadata: crm=https://crm.example/a,b*' "$(maitre reserve get 'ann daly')"
  run maitre reserve get 01632-960001
  matches '*is one of these meant?*Ann Daly*' "$output"
  refused 4 USER_LIMIT reserve create "$offer:6" --customer 'Ann Daly'
  second=$(ask reservation reserve create "$offer:6" --for 'Ann Daly')
  maitre reserve cancel "$second"
  run maitre reserve cancel 'Ann Daly'
  same 2 "$status" "a name that two guests have ($output)"
  matches '*several guests match Ann Daly*(confirmed)*(cancelled)*' "$output"
  maitre auth erase "$(maitre reserve get "$first" --json | jq -r .reservation.customer)" --yes
  same null "$(maitre reserve get "$first" --json | jq .reservation.contact)"
  same 'Ann Daly' "$(maitre reserve get "$second" --json | jq -r .reservation.contact.name)"
}
