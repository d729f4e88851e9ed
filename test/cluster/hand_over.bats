#!/usr/bin/env bats
# Which API keys can name another main owner.
load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

id_of() { as "$(user_token "$1")" ask principal auth whoami; }
# owners_key BY-TOKEN [SCOPE]: prints the token of a new key that is an owner of $hotel.
owners_key() {
  local key
  key=$(call auth api-key create "key-$(random_id)" customer --scope "${2:-memberships}") || return 1
  as "$1" call catalog add-members "$hotel" ":owner:$(json key <<<"$key")" >/dev/null && json token <<<"$key"
}
patch() { printf '{"provider": "%s", "owner": "%s"}' "$hotel" "$1"; }
hands_over() {
  as "$1" call call catalog.PatchProvider "$(patch "$2")"
  same "$2" "$(ask provider.owner catalog get "$hotel")"
}
cannot_hand_over() { as "$1" refused 7 NOT_YOURS call catalog.PatchProvider "$(patch "$2")"; }

setup() {
  seller=$(id_of seller) buyer=$(id_of buyer) partner=$(id_of partner)
  hotel=$(new_provider hotel "Inn $BATS_TEST_NUMBER" --owner "$seller")
}

@test "a key hands over if an operator added it, whatever its scope" {
  local scope rotated
  for scope in memberships all_providers; do
    key=$(owners_key "$MAITRE_TOKEN" $scope)
    hands_over "$key" "$buyer"
    hands_over "$key" "$seller"
  done

  rotated=$(ask token auth api-key create rotated operator)
  key=$(owners_key "$rotated")
  maitre auth api-key revoke rotated
  as "$key" maitre catalog put-provider hotel "Inn 1" --provider "$hotel" --owner "$buyer" \
    --version "$(ask provider.version catalog get "$hotel")"
  same "$buyer" "$(ask provider.owner catalog get "$hotel")"
}

@test "the main owner's key hands over, and cannot take the business back" {
  key=$(owners_key "$(user_token seller)")
  hands_over "$key" "$buyer"
  cannot_hand_over "$key" "$seller"
  hands_over "$key" "$buyer" # which changes nothing
}

@test "a further owner's key does not, also after that owner has left" {
  maitre catalog add-members "$hotel" partner:owner
  key=$(owners_key "$(user_token partner)")
  cannot_hand_over "$key" "$partner"
  cannot_hand_over "$(owners_key "$key")" "$partner"
  as "$(user_token partner)" maitre catalog remove-member "$hotel" partner
  cannot_hand_over "$key" "$partner"
  same "$seller" "$(ask provider.owner catalog get "$hotel")"
}
