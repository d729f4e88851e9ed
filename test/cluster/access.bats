#!/usr/bin/env bats
# Who may do what, on real nodes: members of providers, and tokens that end at once, everywhere.

load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

password="open sesame"
enroll() { printf '%s\n' "$password" | maitre auth register "$1" --password-stdin >/dev/null; }
login() { printf '%s\n' "${2:-$password}" | maitre auth login "$1" --password-stdin --json | json access_token; }
everywhere() { # STATUS COMMAND...: how it ends on every node
  local wanted=$1 node
  shift
  for node in 1 2 3; do run "$@" --node "$node"; [ "$status" = "$wanted" ] || { echo "node $node: $status, $output"; return 1; }; done
}

@test "a provider's members act for it, a rival does not" {
  local name
  for name in owner rival clerk guest; do enroll $name; done
  maitre auth set-role owner customer,staff >/dev/null
  maitre auth set-role rival customer,staff >/dev/null
  OWNER=$(login owner) RIVAL=$(login rival) CLERK=$(login clerk) GUEST=$(login guest)
  maitre catalog put-provider hotel Seaview --token "$OWNER" >/dev/null
  maitre catalog put-offer Seaview room Double --price 'GBP 90.00' --bucket-kind night --first-bucket 2047-01-01 \
    --last-bucket 2047-12-31 --capacity 5 --token "$OWNER" >/dev/null
  maitre reserve create Seaview/Double:2047-05-01:2 --note 'the code is 1234' --token "$GUEST" >/dev/null
  run maitre reserve list --provider Seaview --token "$RIVAL"
  [ "$status" = 7 ]
  run maitre reserve list --provider Seaview --token "$CLERK"
  [ "$status" = 7 ]
  maitre catalog add-members Seaview clerk:staff --token "$OWNER" >/dev/null
  maitre reserve list --provider Seaview --token "$CLERK" | grep -q Double
  maitre catalog members Seaview --token "$CLERK" | grep -q 'clerk *staff'
  maitre catalog remove-member Seaview clerk --token "$OWNER" >/dev/null
  run maitre reserve list --provider Seaview --token "$CLERK"
  [ "$status" = 7 ]
}

@test "a login that nobody has is no member, and an API key does not take a user's or a provider's id" {
  local provider user id
  enroll early
  user=$(maitre auth user early --json | json user)
  provider=$(maitre catalog put-provider hotel Lookups --json | json id)
  run maitre catalog add-members Lookups early:staff late:staff --json
  [[ $output == *NO_USER* ]]
  run maitre catalog members Lookups
  [[ $output != *early* ]]
  enroll late
  maitre catalog add-members Lookups early:staff late:staff >/dev/null
  for id in "$user" "$provider"; do
    run maitre call auth.CreateApiKey "{\"key\": \"$id\", \"name\": \"twin\", \"roles\": 1}" --json
    [[ $output == *EXISTS* ]]
  done
}

@test "an API key does not take the id of a reservation, an order or a payment" {
  local reservation order payment id
  maitre catalog put-provider restaurant Twins >/dev/null
  maitre catalog put-offer Twins dish Soup --price 'GBP 4.00' --capacity 9 --first-bucket 0 --last-bucket 0 >/dev/null
  reservation=$(maitre reserve create Twins/Soup:0 --json | json reservation)
  order=$(maitre order place Twins Soup:1 --json | json order)
  payment=${order:0:30}$([ "${order:30}" = 00 ] && echo 01 || echo 00)
  maitre call pay.Create "{\"payment\": \"$payment\", \"about\": \"$order\", \"way\": \"desk\"}" >/dev/null
  for id in "$reservation" "$order" "$payment"; do
    run maitre call auth.CreateApiKey "{\"key\": \"$id\", \"name\": \"twin\", \"roles\": 1}" --json
    matches '*EXISTS*' "$output"
  done
}

@test "a desk cannot name a provider of any shard as the customer" {
  local token group provider
  enroll dora
  maitre catalog put-provider restaurant Diner >/dev/null
  maitre catalog put-offer Diner dish Stew --price 'GBP 4.00' --capacity 9 --first-bucket 0 --last-bucket 0 >/dev/null
  maitre catalog add-members Diner dora:staff >/dev/null
  token=$(login dora)
  for group in north south east west; do
    provider=$(maitre catalog put-provider hotel "Inn $group" --group "$group" --json | json id)
    run maitre reserve create Diner/Stew:0 --customer "$provider" --token "$token"
    matches '*BAD_ID*' "$output"
    run maitre order place Diner Stew:1 --customer "$provider" --token "$token"
    matches '*BAD_ID*' "$output"
  done
  maitre reserve create Diner/Stew:0 --for "Ann Daly" --token "$token" >/dev/null
}

@test "a login that nobody has is not added to a conversation" {
  local token group=0190000000007000800000000000abcd
  enroll talker
  enroll listener
  token=$(login talker)
  people() { echo "{\"conversation\": \"$group\", ${2:-} \"people\": [{\"login\": \"$1\"}]}"; }
  run maitre call message.Start "$(people absent '"login": "talker",')" --token "$token"
  matches '*NO_USER*' "$output"
  maitre call message.Start "$(people listener '"login": "talker",')" --token "$token" >/dev/null
  run maitre call message.AddPeople "$(people absent)" --token "$token"
  matches '*NO_USER*' "$output"
  enroll absent
  maitre call message.AddPeople "$(people absent)" --token "$token" >/dev/null
}

@test "logging out ends that session, and no session of somebody else" {
  local own other
  enroll una
  enroll vic
  own=$(printf '%s\n' "$password" | maitre auth login una --password-stdin --json)
  other=$(printf '%s\n' "$password" | maitre auth login vic --password-stdin --json)
  maitre auth revoke una "$(json session <<<"$other")" --token "$(json access_token <<<"$own")" >/dev/null
  maitre auth revoke una "$(json user <<<"$other")" --token "$(json access_token <<<"$own")" >/dev/null
  maitre auth revoke una "$(json session <<<"$own")" --token "$(json access_token <<<"$own")" >/dev/null
  until_true 3 everywhere 7 maitre reserve list --token "$(json access_token <<<"$own")"
  everywhere 0 maitre reserve list --token "$(json access_token <<<"$other")"
}

@test "every method, called by everybody" {
  export BIN ROOT
  maitre catalog put-provider hotel Somewhere --group walk >/dev/null
  node --test --test-reporter=tap "$BATS_TEST_DIRNAME/access/walk.mjs" 3>&-
}

@test "a lock, a new password and a revocation end tokens on every node within a second" {
  local token
  enroll ann
  token=$(login ann)
  everywhere 0 maitre reserve list --token "$token"
  maitre auth lock ann >/dev/null
  until_true 3 everywhere 7 maitre reserve list --token "$token"
  run login ann
  [ -z "$output" ]
  maitre auth lock ann --unlock >/dev/null
  token=$(login ann)
  everywhere 0 maitre reserve list --token "$token"
  printf 'another one\n' | maitre auth reset-password ann --password-stdin >/dev/null
  until_true 3 everywhere 7 maitre reserve list --token "$token"
  token=$(login ann 'another one')
  maitre auth revoke ann --token "$token" >/dev/null
  until_true 3 everywhere 7 maitre reserve list --token "$token"
}

@test "a new password whose answer was lost is told again, by the token that it ended" {
  local token id change
  enroll dan
  token=$(login dan)
  id=$(maitre auth user dan --json | json user)
  change=(maitre auth change-password dan --password-stdin --json --token "$token"
    --request-id "$(printf '%012x%s%s' "$(date +%s%3N)" "${id:12:8}" "$(random_id | cut -c1-12)")")
  printf '%s\nanother one\n' "$password" | "${change[@]}" >/dev/null
  until_true 3 everywhere 7 maitre reserve list --token "$token"
  [ "$(printf '%s\nanother one\n' "$password" | "${change[@]}" | json replayed)" = true ]
}

@test "roles that are taken away are taken from the tokens too" {
  local token
  enroll boss
  maitre auth set-role boss customer,admin >/dev/null
  token=$(login boss)
  maitre auth set-role boss customer >/dev/null
  everywhere 7 maitre auth api-key create mine admin --token "$token"
  everywhere 0 maitre reserve list --token "$token" # what he still may
}

@test "a revoked key is worth nothing from the first moment after a start" {
  local key
  key=$(maitre auth api-key create till staff --json | json token)
  maitre auth whoami --token "$key" >/dev/null
  maitre auth api-key revoke till >/dev/null
  sleep 4 # the list of all keys, which lasts longer than the rows of what has just ended
  cluster stop 1
  cluster start 1
  until_true 20 maitre auth whoami --node 1
  run maitre auth whoami --node 1 --token "$key"
  [ "$status" = 7 ]
}

@test "a deleted login is free, for somebody else" {
  local first second
  enroll eve
  first=$(maitre auth user eve --json | json user)
  maitre auth delete eve >/dev/null
  enroll eve
  second=$(maitre auth user eve --json | json user)
  [ "$first" != "$second" ]

  # The login now means the second user, also in other shards.
  local group=0190000000007000800000000000abce
  maitre catalog put-provider hotel Eden >/dev/null
  maitre catalog add-members Eden eve:staff >/dev/null
  eve() { maitre catalog members Eden --json | jq -r '.members[] | select(.who == "eve") | .member'; }
  same "$second" "$(eve)" "the member"
  maitre catalog remove-member Eden eve >/dev/null
  same "" "$(eve)" "the removed member"
  enroll adam
  maitre call message.Start '{"conversation": "'$group'", "login": "adam", "title": "Hi", "people": [{"login": "eve"}]}' \
    --token "$(login adam)" >/dev/null
  maitre call message.Leave '{"conversation": "'$group'"}' --token "$(login eve)" >/dev/null
}

# ---- staff calendars

calendar_key=0123456789abcdef0123456789abcdef
new_link() { ask calendar.calendar calendar add Mine --provider "$1" --key "$calendar_key" --token "$2"; } # PROVIDER TOKEN
link_request() { echo "{\"calendar\": \"$1\", \"key\": \"$calendar_key\"}"; }
link_works() { MAITRE_TOKEN='' maitre call calendar.Export "$(link_request "$1")" >/dev/null; }
link_has_ended() { matches '*NO_CALENDAR*' "$(MAITRE_TOKEN='' maitre call calendar.Export "$(link_request "$1")" 2>&1)"; }

@test "a staff calendar ends while its maker's account is locked, and when it is deleted" {
  local provider link
  provider=$(new_provider hotel Linked)
  enroll lena
  maitre catalog add-members Linked lena:staff >/dev/null
  link=$(new_link "$provider" "$(login lena)")
  link_works "$link"
  maitre auth lock lena >/dev/null
  link_has_ended "$link"
  maitre auth lock lena --unlock >/dev/null
  link_works "$link"
  maitre auth delete lena >/dev/null
  enroll lena
  link_has_ended "$link"
}

@test "a staff calendar ends with its maker's API key, whatever the key's role" {
  local provider role id token link
  provider=$(new_provider hotel Keyed)
  for role in 1 8; do
    id=$(random_id | cut -c1-28)0000 # the id before it differs in several bytes
    token=$(ask token call auth.CreateApiKey "{\"key\": \"$id\", \"name\": \"pms $role\", \"roles\": $role}")
    maitre call catalog.AddMembers "{\"provider\": \"$provider\", \"members\": [{\"member\": \"$id\", \"role\": \"staff\"}]}" >/dev/null
    link=$(new_link "$provider" "$token")
    link_works "$link"
    maitre auth api-key revoke "$id" >/dev/null
    link_has_ended "$link"
  done
}

@test "a staff calendar ends when its maker's API key expires" {
  cat >"$BATS_TEST_TMPDIR/story" <<'SCRIPT'
provider=$(maitre catalog put-provider hotel Expiring --json | jq -r .id)
key=$(maitre auth api-key create pms customer --scope memberships --valid-days 1 --json)
maitre call catalog.AddMembers "$(jq --arg id "$provider" '{provider: $id, members: [{member: .key, role: "staff"}]}' <<<"$key")"
link=$(maitre calendar add Mine --provider "$provider" --token "$(jq -r .token <<<"$key")" --json | jq '.calendar | {calendar, key}')
maitre call calendar.Export "$link"
maitre sandbox advance 2d
echo "two days later"
maitre call calendar.Export "$link"
SCRIPT
  PATH=$BIN:$PATH run "$BIN/maitre" sandbox -- bash -e "$BATS_TEST_TMPDIR/story" 3>&-
  matches '*two days later*NO_CALENDAR*' "$output"
}

@test "an operator's staff calendar ends with that role, and the list says so" {
  local provider link
  provider=$(new_provider hotel Operated)
  enroll otto
  maitre auth set-role otto customer,operator >/dev/null
  link=$(new_link "$provider" "$(login otto)")
  link_works "$link"
  same 0 "$(maitre calendar list --provider "$provider" | grep -c 'stopped\|unknown')"
  maitre auth set-role otto customer >/dev/null
  link_has_ended "$link"
  matches '*Mine*stopped*loses access*' "$(maitre calendar list --provider "$provider")"
}

@test "a staff calendar survives a new role, but not leaving and coming back" {
  local link
  new_provider hotel Rejoined >/dev/null
  enroll rita
  maitre catalog add-members Rejoined rita:staff >/dev/null
  link=$(new_link Rejoined "$(login rita)")
  maitre catalog add-members Rejoined rita:owner >/dev/null
  link_works "$link"
  maitre catalog remove-member Rejoined rita >/dev/null
  maitre catalog add-members Rejoined rita:staff >/dev/null
  link_has_ended "$link"
}

@test "a portal's link ends with its maker's account, and whoever sets its key takes it over" {
  local link offer
  new_provider hotel Listed >/dev/null
  offer=$(ask id catalog put-offer Listed room Double --price "GBP 90.00" --bucket-kind night --capacity 1 \
    --first-bucket 2047-01-01 --last-bucket 2047-12-31)
  enroll paul
  maitre catalog add-members Listed paul:owner >/dev/null
  link=$(ask calendar.calendar calendar add Portal --provider Listed --offer "$offer" --key "$calendar_key" \
    --token "$(login paul)")
  link_works "$link"
  matches '*Portal*paul*' "$(maitre calendar list --provider Listed)"
  maitre auth delete paul >/dev/null
  link_has_ended "$link"
  maitre call calendar.Update "$(link_request "$link")" >/dev/null
  link_works "$link"
}
