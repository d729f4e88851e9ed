# shellcheck shell=bash disable=SC2154 # scripts/cluster sets the variables
# What scripts/cluster asks the running nodes: their health, and which of them leads a KEY.

# Prints why not, and fails, unless every node is ready and reports a healthy cluster.
check_health() {
  local n state said
  for n in $(node_list); do
    state=$(node_state "$n")
    [ "$state" = running ] || { echo "node $n is $state"; return 1; }
  done
  [ ! -s "$dir/partition" ] || { echo "it is partitioned"; return 1; }
  for n in $(node_list); do
    said=$(as_admin cluster status --node "$n" --timeout $((2000 * patience)) 2>&1) ||
      { printf 'node %s says:\n%s\n' "$n" "$said"; return 1; }
    [ "$(http_get "$(metrics_port "$n")" /readyz 2>/dev/null)" = 200 ] || { echo "node $n is not ready"; return 1; }
  done
}

where() { (unset MAITRE_PROVIDER; as_admin cluster where "$@" --timeout $((5000 * patience))); }
has_login() { as_admin auth user "$1" --timeout $((5000 * patience)) >/dev/null 2>&1; }

# Prints the option of `maitre cluster where` for a name. Logins are stored in lower case, so such a name is a login first.
option_for_name() {
  local said status
  said=$(where --id "$1" 2>&1)
  status=$?
  if { [ $status != 0 ] || [ "$1" = "${1,,}" ]; } && has_login "$1"; then
    [[ $said == *'there is no '* ]] || say "'$1' is taken as a login; for a business, write business:$1"
    echo --login
  elif [ $status = 0 ]; then
    echo --id
  elif [[ $said != *'there is no '* ]]; then
    say "$said"
    return 1
  elif [ "$command" = leader ] && where --login "$1" >/dev/null 2>&1; then
    say "warning: no business or account is named '$1'; this node would lead a new login of that name"
    echo --login
  else
    usage_error "no business or login is named '$1'"
  fi
}

leader_of() { # KEY
  local option value=${1#*:}
  case $1 in
    business:*) option=--id ;;
    group:*|login:*) option=--${1%%:*} ;;
    shard:*) number "the shard" "$value"; option=--shard ;;
    *) value=$1 option=--id; [[ $1 =~ ^[0-9a-fA-F]{32}$ ]] || option=$(option_for_name "$1") || exit ;;
  esac
  where "$option" "$value" --json 2>/dev/null | sed -nE 's/.*"leader": *([0-9]+).*/\1/p' | grep -v '^0$' && return
  where "$option" "$value" >/dev/null || exit 1 # it says why
  die "the shard of '$1' has no leader that anybody knows: try again, or see 'maitre cluster status'"
}

# Replaces a KEY in $argument by the number of its leader, and prints that.
resolve_node() {
  [[ $argument =~ ^[0-9,]*$ && ! $argument =~ ^[0-9]{32}$ ]] && return
  case $command in
    start|resume) usage_error "$command needs the number that kill, stop or pause printed, because that node no longer leads '$argument'" ;;
  esac
  need_cluster
  need_build OFF maitred maitre
  [[ $argument != login:* ]] || has_login "${argument#*:}" || usage_error "the login '${argument#*:}' was not found"
  argument=$(leader_of "$argument") || exit
  printf '%s\n' "$argument"
}
