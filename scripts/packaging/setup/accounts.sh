# The first administrator and this machine's API keys, for `maitred setup`. Notes:
#   admin-link       the login that still has to get its one-time link
#   admin-password   the random password of an account that is not an administrator yet
#   replaced-keys    the ids of keys that are to be revoked once the services use the new ones
# shellcheck shell=bash disable=SC2154

ROLE_ADMIN=16
administrator=""

# An existing account is promoted only if it has our random password. Anybody can register a login.
administrator_create() {
  administrator=${given[admin]:-$(note_get admin-link)}
  [ -n "$administrator" ] || return 0
  if try auth user "$administrator"; then
    [ $(($(jq .roles <<<"$answer") & ROLE_ADMIN)) = 0 ] || { note_remove admin-password; return 0; }
    if ! note_exists admin-password || ! try auth login "$administrator" --password-stdin <"$STATE_DIR/admin-password"; then
      fail "the account '$administrator' exists and is not an administrator. Choose another login with --admin, or" \
        "promote the account with 'maitre auth set-role' if it is yours"
    fi
  else
    step "Creating the administrator '$administrator'"
    note_set admin-password "$(openssl rand -hex 24)"
    ask empty auth register "$administrator" --password-stdin <"$STATE_DIR/admin-password"
  fi
  ask empty auth set-role "$administrator" customer,staff,operator,admin
  note_remove admin-password
}

administrator_print_link() {
  local link
  [ -n "$administrator" ] || return 0
  link=$(MAITRE_URL=$(site_url) maitre auth reset-link "$administrator" --timeout 30000) ||
    fail "there is no link for '$administrator'; run setup again"
  echo
  say "Open this link to choose the password of the administrator '$administrator'. It works once, within a day." \
    "'maitred setup --admin $administrator' prints a new one."
  printf '\n  %s\n' "$link"
  note_remove admin-link
}

# key_find FILE: sets $key to the id of the key in the file, or to nothing if the cluster does not accept one from it.
key_find() {
  key=""
  [ -s "$1" ] || return 0
  if MAITRE_TOKEN=$(<"$1") try auth whoami; then
    key=$(jq -r .principal <<<"$answer")
  elif [[ $reason != BAD_TOKEN && $reason != TOKEN_* ]]; then
    fail_with_answer "the key in $1 could not be checked"
  fi
}

# key_create FILE PURPOSE ROLES [OPTION...]: keeps a key that works, unless --new-keys was given now or in an
# interrupted run.
key_create() {
  local key token
  key_find "$1"
  [[ -z $key || -n ${given[new-keys]:-} || $(note_get replaced-keys) = *"$key"* ]] || return 0
  step "Creating the API key for the $2"
  token=$(ask .token auth api-key create "$2 of node $node on $(uname -n)" "${@:3}")
  [ -z "$key" ] || note_set replaced-keys "$(note_get replaced-keys) $key"
  write_file "$1" "$token"
}

keys_create() {
  local admin=$CONFIG_DIR/admin.token
  key_create "$GATEWAY_DIR/key" gateway '' --scope gateway
  key_create "$WORKER_DIR/key" worker operator
  # An admin.token that the operator has revoked or deleted does not come back unasked.
  if [ -n "${given[new-keys]:-}" ] || note_exists unfinished || note_exists replaced-keys; then
    key_create "$admin" operator customer,staff,courier,operator,admin
  fi
}

# key_revoke ID: names the links that end with it. They are not handed over unasked, because a thief may have made them.
key_revoke() {
  local links
  try auth api-key revoke "$1" </dev/null || fail_with_answer "the API key $1 was not revoked"
  [ "$(jq .links_complete <<<"$answer")" = true ] ||
    say "The cluster could not name all links of the API key $1. 'maitre hook list' and 'maitre calendar list'" \
      "mark those that have stopped." >&2
  links=$(jq -r '.links[]? | "  \(.kind) \(.name)"' <<<"$answer")
  [ -n "$links" ] || return 0
  say "These webhooks and calendar links have ended with the API key $1:" >&2
  printf '%s\n' "$links" "To keep them, run with the name of another key:" \
    "  maitre auth api-key revoke $1 --hand-over-to KEY" >&2
}

# Finds the keys by the names that key_create has given them.
keys_revoke_of_node() {
  local keys key name
  keys=$(ask ".keys[] | select((.revoked | not) and (.name | test(\"^(gateway|worker|operator|backups) of node $1 on \")))
    | [.key, .name] | @tsv" auth api-key list --all)
  [ -n "$keys" ] || { step "Node $1 has no API keys left that setup created"; return 0; }
  while read -r key name; do
    key_revoke "$key"
    step "Revoked the API key '$name'"
  done <<<"$keys"
  [[ $keys != *backups\ of* ]] ||
    say "That machine took the backups. Run 'maitred setup --backups DIR' on another one." >&2
}

keys_revoke_replaced() {
  local key
  for key in $(note_get replaced-keys); do key_revoke "$key"; done
  note_remove replaced-keys
}
