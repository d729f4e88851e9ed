# Creates and starts this machine's node for `maitred setup`.
#
# A new node's files are made in $STAGE_DIR, and become $CONFIG_DIR by one rename. It gets a data folder that no other
# node has used, so a node that --start-over replaces keeps its data where it is. Notes:
#   origin, stage-origin   a digest of what the present node, and the one in $STAGE_DIR, were made from
#   restored               a digest of the backup that the present node was restored from
#   stage-data             the data folder of the node in $STAGE_DIR
#   stage-complete         that node only has to be moved into place
# shellcheck shell=bash disable=SC2154

STAGE_DIR=$CONFIG_DIR.new
node="" # its number

# The numbers of the nodes that have a configuration in a folder.
node_numbers() {
  local file
  for file in "$1"/node-*.conf; do basename "$file" .conf | cut -d - -f 2; done
}

# `maitred create-cluster` leaves the files of all nodes in one folder. This machine's is the one that is enabled.
node_find() {
  local all number enabled=()
  mapfile -t all < <(node_numbers "$CONFIG_DIR")
  node=${all[0]:-}
  [ ${#all[@]} -gt 1 ] || return 0
  for number in "${all[@]}"; do
    ! systemctl --quiet is-enabled "maitred@$number" || enabled+=("$number")
  done
  [ ${#enabled[@]} = 1 ] ||
    refuse "$CONFIG_DIR has the files of several nodes; enable exactly one with 'systemctl enable maitred@N'"
  node=${enabled[0]}
}

node_config() { echo "$CONFIG_DIR/node-$node.conf"; }
node_setting() { sed -nE "s/^ *$1 *= *\"?([^\"]*)\"?\$/\\1/p" "$(node_config)" | head -n 1; }
node_data() { node_setting data; }

# HOST:PORT for clients.
node_endpoint() {
  local endpoint advertised
  endpoint=$(awk -v node="$node" '$1 == "node" && $2 == node { print substr($3, 7) }' "$CONFIG_DIR/nodes.conf")
  advertised=$(node_setting advertise)
  echo "${advertised:-${endpoint%:*}}:${endpoint##*:}"
}

node_origin() { digest <<<"${given[join]:-${given[restore]:-} ${given[shards]:-} ${given[address]:-} ${given[zone]:-}}"; }

# Whether this run creates a node. A repeated --join does not, and neither does a repeated command that was interrupted
# after it had created its node.
node_is_wanted() {
  [ -n "$node" ] || return 0
  if [ "$(note_get origin)" = "$(node_origin)" ] && { [ -n "${given[join]:-}" ] || note_exists unfinished; }; then
    return 1
  fi
  [ -n "${given[start-over]:-}" ]
}

# old_status KNOWN_NODES [OPTION...]: the status of the present node's cluster. It needs no token.
old_status() {
  MAITRE_KNOWN_NODES=$1 maitre cluster status --cluster "$CONFIG_DIR/cluster.client" --json "${@:2}" \
    --timeout $((3000 * ${MAITRED_PATIENCE:-1})) 2>/dev/null || true
}

# Prints the address of another node that answers and still counts on this one. If this node is down, the client file
# may name no other, so the nodes that the services have learned of are tried too.
node_live_peer() {
  local file known=$scratch/cluster.client.nodes status others other
  for file in "$CONFIG_DIR/cluster.client.nodes" /var/lib/maitre-{gateway,worker}/cluster.client.nodes; do
    cp "$file" "$known" 2>/dev/null || [[ $file = "$CONFIG_DIR"/* ]] || continue
    status=$(old_status "$known")
    [ "$(jq 'has("nodes")' <<<"$status")" = true ] || continue
    others=$(jq ".nodes[] | select(.node != $node and (.forbidden | not)) | .node" <<<"$status")
    for other in $others; do
      old_status "$known" --node "$other" | jq -er "select(any(.nodes[]?; .node == $node and (.awaited or .forbidden | not)))
        | .nodes[] | select(.node == $other) | .client_endpoint | ltrimstr(\"tcp://\")" | grep . && return 0
    done
    return 0
  done
}

backup_digest() { cat -- "${given[restore]}/MANIFEST" 2>/dev/null | digest || true; }

# --yes does not override these: the first would split a cluster in two, and the second is a command that was repeated.
node_check_start_over() {
  local peer stop="systemctl stop 'maitre-*' 'maitred@*'"
  step "Checking that node $node is not needed any more"
  peer=$(node_live_peer)
  [ -z "$peer" ] ||
    refuse "node $node is a member of a cluster that still runs at $peer. To replace that cluster, first stop it on" \
      "every machine: maitred retire; $stop. To take only this machine out, first run 'maitre node remove $node'"
  if [[ -n ${given[restore]:-} && $(note_get restored) = "$(backup_digest)" ]] &&
    systemctl --quiet is-active "maitred@$node"; then
    refuse "this machine has restored that backup already, and a second restore discards everything that was booked" \
      "since. If you want that, first stop the cluster: $stop"
  fi
}

node_confirm_start_over() {
  local reply=""
  [ -z "${given[yes]:-}" ] || return 0
  [ -t 0 ] || refuse "--start-over stops node $node for good; add --yes to confirm"
  say "Node $node will stop for good, and its cluster will lose this copy of the data. Its files are kept." >&2
  read -r -p "Start over? [y/N] " reply || true
  [[ $reply == [yY]* ]] || refuse "nothing was changed"
}

node_check_existing() {
  local address=${given[address]:-} endpoint
  endpoint=$(node_endpoint)
  if [[ -n ${given[join]:-}${given[restore]:-} && $(note_get origin) != "$(node_origin)" ]]; then
    refuse "this machine is node $node of a cluster already; to put that node aside, add --start-over"
  fi
  if [[ -n ${given[restore]:-} ]] && ! note_exists unfinished; then
    refuse "this machine has restored that backup already; to do it once more, add --start-over"
  fi
  [[ -z $address || $address = "$endpoint" || $address = "${endpoint%:*}" ]] ||
    refuse "this node is at $endpoint; see \"Changing a node's address\" in client/manual/operators/grow.md"
  [[ -z ${given[shards]:-} || ${given[shards]} = "$(node_setting shards)" ]] ||
    refuse "this cluster has $(node_setting shards) shards, which cannot be changed"
  [[ -z ${given[groups]:-} || $(node_setting groups) = 1 ]] || refuse "this cluster exists; use maitre cluster regroup"
}

node_check() {
  if ! node_is_wanted; then
    node_check_existing
    return
  fi
  if [[ -z $node && -z ${given[start-over]:-} ]] && ! note_exists stage-complete; then
    [ -z "$(ls -A "$CONFIG_DIR" 2>/dev/null)" ] ||
      refuse "$CONFIG_DIR has files but no node-N.conf; to put them aside, add --start-over"
    [ -z "$(find "$DATA_DIR" -maxdepth 2 -name log -not -path "$(note_get stage-data)/*" 2>/dev/null)" ] ||
      refuse "$DATA_DIR has a node's data, but $CONFIG_DIR has no configuration for it. Put the configuration back," \
        "or add --start-over to create a new node beside that data"
  fi
  [ -n "$node" ] || return 0
  node_check_start_over
  node_confirm_start_over
}

# Only a join continues where it stopped. Any other unfinished node has never run, and is made again.
stage_prepare() {
  local data
  data=$(note_get stage-data)
  if [[ $(note_get stage-origin) != "$(node_origin)" || -z ${given[join]:-} ]]; then
    note_remove stage-data
    note_remove stage-complete
    rm -rf "$STAGE_DIR" ${data:+"$data"}
    data=""
  fi
  if [ -z "$data" ]; then
    data=$DATA_DIR/data
    [[ ! -e $data && -z $node ]] || data=$DATA_DIR/data-$(date -u +%Y%m%d-%H%M%S)
    note_set stage-origin "$(node_origin)"
    note_set stage-data "$data"
  fi
  install -d -o maitred -g maitred -m 0700 "$STAGE_DIR" "$DATA_DIR"
}

stage_restore() {
  local shards backup=("${given[restore]}" ${given[restore-key]:+--key "${given[restore-key]}"})
  step "Checking the backup"
  if ! maitred snapshot verify "${backup[@]}" --json >"$scratch/backup"; then
    jq -r '.findings[]?' "$scratch/backup" >&2
    [ ! -e "${given[restore]}/LOCK" ] || step "That is an archive; make a backup of it with 'maitre snapshot rewind'."
    return 1
  fi
  shards=$(jq -r .shards "$scratch/backup")
  maitred --new --shards "$shards" "$@" >/dev/null || return 1
  rmdir "$(note_get stage-data)/files"
  step "Restoring the backup"
  maitred snapshot restore "${backup[@]}" --config "$STAGE_DIR/node-1.conf" | sed '/every other node/d' >&2 || return 1
  chown -R maitred:maitred "$(note_get stage-data)"
}

stage_fill() {
  local name options=(--config "$STAGE_DIR" --data "$(note_get stage-data)" --no-start)
  for name in address zone shards; do
    [ -z "${given[$name]:-}" ] || options+=("--$name" "${given[$name]}")
  done
  [ -z "${given[groups]:-}" ] || options+=(--groups)
  if [ -n "${given[join]:-}" ]; then
    step "Joining the cluster"
    [ -n "$(node_numbers "$STAGE_DIR")" ] || maitred join "${given[join]}" "${options[@]}" >/dev/null
  elif [ -n "${given[restore]:-}" ]; then
    stage_restore "${options[@]}"
  else
    step "Creating a cluster"
    maitred --new "${options[@]}" >/dev/null
  fi
}

stage_install() {
  local aside
  aside=$CONFIG_DIR.old-$(date -u +%Y%m%d-%H%M%S)
  [ -z "$node" ] || systemctl --quiet disable --now "maitred@$node"
  if [ -n "$(ls -A "$CONFIG_DIR" 2>/dev/null)" ]; then
    mv -T "$CONFIG_DIR" "$aside"
    step "The former node's files are now in $aside"
  fi
  note_remove admin-password
  note_remove admin-link
  note_remove monitor
  note_remove replaced-keys
  note_remove restored
  [ -z "${given[restore]:-}" ] || note_set restored "$(backup_digest)"
  [ -n "${given[join]:-}${given[restore]:-}" ] || note_set admin-link "${given[admin]:-admin}"
  note_set origin "$(node_origin)"
  note_set unfinished
  note_remove stage-data # from here on, nothing may delete that folder
  mv -T "$STAGE_DIR" "$CONFIG_DIR"
  sync -f "$CONFIG_DIR"
  note_remove stage-complete
  note_remove stage-origin
}

has_strong_passwords() { grep -qsE '^strong_passwords *= *"?1' "$1"/node-*.conf; }

# A restored cluster may have programs that register short passwords, unless this machine's former node refused them.
wants_strong_passwords() {
  [ -z "${given[short-passwords]:-}" ] && { [ -z "${given[restore]:-}" ] || has_strong_passwords "$CONFIG_DIR"; }
}

node_create() {
  local was_running=0
  node_is_wanted || return 0
  if ! { note_exists stage-complete && [[ -d $STAGE_DIR && $(note_get stage-origin) = "$(node_origin)" ]]; }; then
    stage_prepare
    if [ -n "$node" ] && systemctl --quiet is-active "maitred@$node"; then
      was_running=1
      systemctl stop "maitred@$node" # the new node needs its ports
    fi
    if ! stage_fill; then
      [ $was_running = 0 ] || systemctl start "maitred@$node"
      fail "no node was created; the message above says why.${given[join]:+ If you need a new invitation, run maitred setup --invite on a machine of the cluster.}"
    fi
    ! wants_strong_passwords || grep -q '^strong_passwords' "$STAGE_DIR"/node-*.conf ||
      sed -i '$ a strong_passwords = 1' "$STAGE_DIR"/node-*.conf
    note_set stage-complete
  fi
  stage_install
  node_find
}

# From here on, maitre talks to the cluster as an administrator. The token is valid for an hour, and is not stored.
cluster_connect() {
  export MAITRE_CLUSTER=$CONFIG_DIR/cluster.client MAITRE_TOKEN
  MAITRE_TOKEN=$(maitred admin-token --config "$(node_config)")
}

node_serves() {
  cluster_connect && maitre node health --node "$node" --timeout 2000 && maitre auth whoami --timeout 2000
}

node_apply_monitor() {
  local config address=${settings[monitor]:-127.0.0.1}
  config=$(node_config)
  [ "$address" != "$(note_get monitor)" ] || return 0
  if has monitor || note_exists monitor; then # otherwise the operator's own value stays
    sed -i -E "/^metrics/,/^[a-z]/ s/^( +endpoint *= *)[0-9.]+:/\\1$address:/" "$config"
    systemctl try-restart "maitred@$node"
    note_set monitor "$address"
  fi
}

# All anonymous visitors share one allowance in a node, so it exceeds what a gateway lets one address read.
node_apply_limits() {
  local config
  config=$(node_config)
  ! grep -qE '^ +rate_(per_s|burst) *=' "$config" || return 0 # the operator's own values stay
  grep -q '^limits' "$config" || sed -i '$ a limits' "$config"
  sed -i 's/^limits.*/&\n    rate_per_s = 10000\n    rate_burst = 100000/' "$config"
  systemctl try-restart "maitred@$node"
}

node_restarts() { systemctl show --value --property NRestarts "maitred@$node"; }

# node_keeps_exiting RESTARTS_BEFORE: a node that takes over a new key restarts once, which is no failure.
node_keeps_exiting() { systemctl --quiet is-failed "maitred@$node" || [ "$(node_restarts)" -ge $(($1 + 3)) ]; }
node_has_started_or_failed() { node_keeps_exiting "$1" || node_serves; }

# node_fail_exiting SINCE: the node gives its reason as a line of JSON, or as plain text if it did not get that far.
node_fail_exiting() {
  local log
  log=$(journalctl --quiet --output cat --since "@$1" --unit "maitred@$node")
  [[ $log = *"status=4/"* ]] || unit_fail "maitred@$node" "node $node keeps exiting (see client/manual/operators/trouble.md)"
  say "$(jq -Rr 'select(startswith("maitred: ")), (fromjson? | objects | select(.level == "error" and .problem == null) | .event)' \
    <<<"$log" | tail -n 1)" >&2
  fail "node $node keeps exiting, because it cannot use its data folder. If the disk is lost, run" \
    "'maitre node replace $node --no-wait' on another machine, and then setup again. For other causes, see client/manual/operators/trouble.md"
}

node_start() {
  local restarts began=$EPOCHSECONDS
  node_apply_limits
  node_apply_monitor
  systemctl --quiet is-active "maitred@$node" || step "Starting node $node"
  systemctl --quiet enable --now "maitred@$node" || unit_fail "maitred@$node" "node $node does not start"
  restarts=$(node_restarts)
  wait_until "$WAIT_S" node_has_started_or_failed "$restarts" ||
    unit_fail "maitred@$node" "node $node does not serve (see client/manual/operators/trouble.md)"
  ! node_keeps_exiting "$restarts" || node_fail_exiting "$began"
}

cluster_size() { ask '.nodes | length' node list; }

# Without the status's advice, which is for a cluster that is run by hand.
cluster_survives() {
  { maitre cluster status 2>/dev/null || true; } | sed -n 's/^survives: *//p' | sed -E 's/[:;] add (a node|nodes).*//' |
    fold -s -w 68 | sed '2,$s/^/            /'
}

cluster_is_settled() { maitre node list --json | jq -e '.nodes | all(.moves == null)'; }

node_await_copies() {
  note_exists unfinished || return 0
  wait_until $((WAIT_S / 4)) cluster_is_settled || step "The data is still being copied; 'maitre node list' shows the progress"
  note_remove unfinished
}
