# The command line of `maitred setup`, and the settings that it keeps from one run to the next.
# shellcheck shell=bash disable=SC2034,SC2154

usage() {
  cat <<'TEXT'
usage: maitred setup [option ...]                    the first machine
       maitred setup --invite [--replaces NODE]      print the command for a
                                                     further machine, or for one
                                                     in the place of a lost node
       maitred setup --join INVITATION [option ...]  a further machine

Creates this machine's node, gateway and worker with their keys, and starts them
as systemd services. On the first machine, it prints a one-time link with which
the first administrator chooses a password.

It is safe to interrupt, and without --start-over to repeat. It remembers the
settings, so give only those that change. The package maitred-doc has manuals:
/usr/share/doc/maitred/client/manual/operators/install.md and setup.md.

A new node
  --address ADDRESS[:PORT]  where the other machines reach this one (default:
                            its first address, port 7401)
  --zone NAME               its failure zone, such as a rack
  --shards N                the shards of a new cluster (default: 64)
  --groups                  place its shards on groups of nodes as it grows
  --short-passwords         let the API accept short and common passwords
  --restore BACKUP          begin the new cluster with the data of a backup
  --restore-key FILE        the secret key of that backup, if it is encrypted
  --start-over              put this machine's present node aside, and create a
                            new one. It asks first, unless you add --yes. It
                            refuses while other nodes count on the present one
Accounts and keys
  --admin LOGIN             create this administrator if necessary, and print a
                            one-time link (default on the first machine: admin)
  --revoke-keys NODE        revoke the API keys of another machine that was
                            stolen or removed, and do nothing else
  --new-keys                replace this machine's API keys and its admin.token,
                            and revoke the old ones
Settings of the web site
  --name HOST               its host name (default: this machine's address)
  --tls-cert FILE           your certificate chain in PEM, and its private key;
  --tls-key FILE            both are copied (default: a self-signed certificate)
  --listen ADDRESS:PORT     default: port 443 of all addresses
  --proxy                   serve plain HTTP to a reverse proxy that terminates
                            TLS for --name (default address: 127.0.0.1:8080)
  --cors ORIGIN             see maitre-gateway --help
Settings of the worker (see maitre-worker --help; files are copied)
  --mail URL   --mail-from ADDRESS   --mail-login FILE   --mail-tls MODE
  --mail-ca FILE   --payments URL   --payments-key FILE   --hooks URL
  --calendars URL   --postcodes URL   --postcodes-match URL   --outcodes FILE
Settings for backups, on one machine (see maitre snapshot archive --help)
  --backups DIR             take scheduled backups, and archive the logs there
  --backups-every TIME      the time between backups (default: 24h)
  --backups-keep TIME       how far back a restore must reach (default: 7d)
  --backups-encrypt-to FILE the public key of maitre snapshot keygen; an
                            encrypted archive remembers it
Other settings
  --monitor ADDRESS         the IPv4 address at which the three services offer
                            their metrics (default: 127.0.0.1). A change
                            restarts the node
  --unset NAME              remove a setting, such as --unset mail-login

exit codes: 0 done; 1 a step failed; 2 wrong options, and nothing was changed
example: maitred setup --name book.example.com --tls-cert fullchain.pem \
             --tls-key privkey.pem
TEXT
}

# A list may be repeated, and has one value on each line. The value of a file is its content.
declare -A SETTING_KIND=([name]=value [tls-cert]=file [tls-key]=file [listen]=value [proxy]=flag [cors]=list
  [mail]=value [mail-from]=value [mail-login]=file [mail-tls]=value [mail-ca]=file [payments]=value [payments-key]=file
  [hooks]=list [calendars]=list [postcodes]=list [postcodes-match]=list [outcodes]=file [monitor]=value
  [backups]=value [backups-every]=value [backups-keep]=value [backups-encrypt-to]=file)
WORKER_SETTINGS=(mail mail-from mail-login mail-tls mail-ca payments payments-key hooks calendars postcodes
  postcodes-match outcodes)
SHARED_SETTINGS=(name proxy cors "${WORKER_SETTINGS[@]}") # the same on every machine
# These apply to one run.
declare -A ACTION_KIND=([invite]=flag [join]=value [address]=value [zone]=value [shards]=value [restore]=value
  [restore-key]=value [replaces]=value [start-over]=flag [yes]=flag [admin]=value [new-keys]=flag [unset]=list
  [revoke-keys]=value [short-passwords]=flag [groups]=flag)
FILE_BYTES_MAX=400000 # systemd allows a service 1 MiB of credentials

declare -A given=() settings=()
shared_changed=0

has() { [ -n "${settings[$1]:-}" ]; }

options_parse() {
  local name kind value
  while [ $# -gt 0 ]; do
    case $1 in
      -h | --help) usage && exit 0 ;;
      --[a-z]*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;;
      --[a-z]*) ;;
      *) refuse "'$1' is not an option; see 'maitred setup --help'" ;;
    esac
    name=${1#--}
    kind=${SETTING_KIND[$name]:-${ACTION_KIND[$name]:-}}
    [ -n "$kind" ] || refuse "there is no option $1; see 'maitred setup --help'"
    shift
    value=1
    if [ "$kind" != flag ]; then
      [[ -n ${1:-} && $1 != -* && $1 != *[[:cntrl:]]* ]] || refuse "--$name needs a value on one line"
      value=$1
      shift
    fi
    [[ $kind != list || -z ${given[$name]:-} ]] || value=${given[$name]}$'\n'$value
    given[$name]=$value
  done
  for name in "${!given[@]}"; do
    [[ -z ${given[invite]:-} || $name = invite || $name = replaces ]] || refuse "--invite does not take --$name"
    [[ -z ${given[revoke-keys]:-} || $name = revoke-keys ]] || refuse "--revoke-keys does not take --$name"
  done
  for name in replaces revoke-keys; do
    [[ ${given[$name]:-1} =~ ^[1-9][0-9]{0,2}$ ]] || refuse "--$name needs the number of a node"
  done
  [[ -z ${given[replaces]:-} || -n ${given[invite]:-} ]] || refuse "--replaces belongs to --invite"
  [[ -z ${given[restore-key]:-} || -n ${given[restore]:-} ]] || refuse "--restore-key belongs to --restore"
  [[ -z ${given[join]:-} || -z ${given[restore]:-}${given[shards]:-} ]] ||
    refuse "--restore and --shards are for the first machine; one that joins gets its data from the cluster"
  [[ -z ${given[join]:-} || -z ${given[groups]:-} ]] || refuse "--groups is for the first machine"
  [[ -z ${given[restore]:-} || -z ${given[shards]:-} ]] || refuse "--restore takes the number of shards from the backup"
  [[ ${given[admin]:-admin} =~ ^[A-Za-z0-9._@+-]{3,64}$ ]] ||
    refuse "--admin needs a login of 3 to 64 letters, digits or ._@+-"
}

settings_load() {
  local name value
  note_exists settings || return 0
  while read -r name value; do
    [ -n "$name" ] || continue
    settings[$name]=$(base64 --decode <<<"$value") || fail "$STATE_DIR/settings is corrupt; remove it, and give all options again"
  done <"$STATE_DIR/settings"
}

# settings_text NAME...
settings_text() {
  local name
  for name in "$@"; do
    ! has "$name" || printf '%s %s\n' "$name" "$(printf '%s' "${settings[$name]}" | base64 --wrap 0)"
  done
}

settings_save() {
  local names
  mapfile -t names < <(printf '%s\n' "${!SETTING_KIND[@]}" | sort)
  note_set settings "$(settings_text "${names[@]}")"
}

read_setting_file() {
  local content
  content=$(head -c $((FILE_BYTES_MAX + 1)) -- "${given[$1]}" 2>/dev/null | tr -d '\0') ||
    refuse "--$1: cannot read ${given[$1]}"
  [[ -n $content && ${#content} -lt $FILE_BYTES_MAX ]] || refuse "--$1: ${given[$1]} is empty or too large"
  settings[$1]=$content
}

# Changes the settings in memory by the command line, and checks those that no service checks.
settings_apply() {
  local name before
  before=$(settings_text "${SHARED_SETTINGS[@]}")
  while read -r name; do
    [ -n "$name" ] || continue
    [ -n "${SETTING_KIND[$name]:-}" ] || refuse "--unset: there is no setting '$name'"
    settings[$name]=""
  done <<<"${given[unset]:-}"
  for name in "${!given[@]}"; do
    case ${SETTING_KIND[$name]:-} in
      file) read_setting_file "$name" ;;
      ?*) settings[$name]=${given[$name]} ;;
    esac
  done
  [ "$before" = "$(settings_text "${SHARED_SETTINGS[@]}")" ] || shared_changed=1

  local ipv4='((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])'
  local listen=${settings[listen]:-0.0.0.0:443}
  [[ ${settings[name]:-x} =~ ^[A-Za-z0-9]([A-Za-z0-9.-]{0,180}[A-Za-z0-9])?$ ]] ||
    refuse "--name needs a host name such as book.example.com, without https:// or a port"
  [[ $listen =~ ^($ipv4|\[[0-9a-fA-F:]+\]):[1-9][0-9]{0,4}$ && ${listen##*:} -le 65535 ]] ||
    refuse "--listen needs an IP address and a port, such as 0.0.0.0:8443 or [::]:8443"
  [[ ${given[monitor]:-0.0.0.0} = 0.0.0.0 || ${given[monitor]} =~ ^$ipv4$ &&
    $(grep -B 1 '/32 host LOCAL' /proc/net/fib_trie) = *" ${given[monitor]}"$'\n'* ]] ||
    refuse "--monitor needs an IPv4 address of this machine"
  ! has proxy || has name || refuse "--proxy needs --name, the host name that the proxy serves"
}
