# Turns the settings of `maitred setup` into the options of the gateway and the worker, and starts both.
# The note started-UNIT is a digest of the files with which the unit was last started.
# shellcheck shell=bash disable=SC2154

GATEWAY_METRICS_PORT=8081
WORKER_METRICS_PORT=8082
GATEWAY_LIMITS=(--address-rate 100 --token-rate 100 --address-writes 1000 --guest-share 25)

site_host() {
  local endpoint
  endpoint=$(node_endpoint)
  echo "${settings[name]:-${endpoint%:*}}"
}

gateway_listen() {
  if has listen; then
    echo "${settings[listen]}"
  elif has proxy; then
    echo 127.0.0.1:8080
  elif [[ -e /proc/net/if_inet6 && $(</proc/sys/net/ipv6/bindv6only) = 0 ]]; then
    echo '[::]:443'
  else
    echo 0.0.0.0:443
  fi
}

site_url() {
  local listen port=""
  listen=$(gateway_listen)
  has proxy || [ "${listen##*:}" = 443 ] || port=:${listen##*:}
  echo "https://$(site_host)$port"
}

# setting_options PREFIX NAME...: prints these settings as options, one word on each line. Files are at PREFIX + NAME.
setting_options() {
  local name value
  for name in "${@:2}"; do
    has "$name" || continue
    if [ "${SETTING_KIND[$name]}" = file ]; then
      printf '%s\n' "--$name" "$1$name"
    else
      while IFS= read -r value; do printf '%s\n' "--$name" "$value"; done <<<"${settings[$name]}"
    fi
  done
}

# worker_write_files FOLDER
worker_write_files() {
  local name
  for name in "${WORKER_SETTINGS[@]}"; do
    [ "${SETTING_KIND[$name]}" = file ] || continue
    if has "$name"; then write_file "$1/$name" "${settings[$name]}"; else rm -f "$1/$name"; fi
  done
}

# The worker knows which options are valid. An outside service that does not answer is only worth a warning.
services_check() {
  local options status=0
  [ "$shared_changed" = 1 ] || return 0
  worker_write_files "$scratch"
  mapfile -t options < <(setting_options "$scratch/" "${WORKER_SETTINGS[@]}")
  [ ${#options[@]} -gt 0 ] || return 0
  step "Checking the worker's settings"
  maitre-worker --check --site "https://${settings[name]:-localhost}" "${options[@]}" >"$scratch/check" 2>&1 || status=$?
  [ $status != 2 ] || refuse "$(sed 's/^maitre-worker: //' "$scratch/check")"
  [ $status = 0 ] || { grep -v '^off ' "$scratch/check"; step "Setup continues; the worker retries what fails."; } >&2
}

gateway_options() {
  local prefix=/run/credentials/maitre-gateway.service/file_ listen
  listen=$(gateway_listen)
  printf '%s\n' --listen "$listen" --key-file "${prefix}key" \
    --metrics "${settings[monitor]:-127.0.0.1}:$GATEWAY_METRICS_PORT" "${GATEWAY_LIMITS[@]}"
  if has proxy; then
    printf '%s\n' --plain --trust-proxy
  else
    printf '%s\n' --tls-cert "${prefix}tls-cert" --tls-key "${prefix}tls-key"
  fi
  [[ $listen != 127.* && $listen != '[::1]'* ]] || printf '%s\n' --host "$(site_host)"
  ! has payments || echo --cards
  setting_options "$prefix" cors
}

worker_options() {
  local prefix=/run/credentials/maitre-worker.service/file_
  printf '%s\n' --key-file "${prefix}key" --site "$(site_url)" \
    --metrics "${settings[monitor]:-127.0.0.1}:$WORKER_METRICS_PORT"
  setting_options "$prefix" "${WORKER_SETTINGS[@]}"
}

# Reads one word from each line. systemd removes one level of backslashes when it reads the file, and another when it
# splits the variable into words.
environment_text() {
  echo "# Written by 'maitred setup'. Your own options belong in /etc/default."
  printf 'SETUP_OPTIONS="%s"\n' "$(sed 's/[[:space:]"'\''\\]/\\&/g' | paste -s -d ' ' | sed 's/["`$\\]/\\&/g')"
}

# service_start UNIT FOLDER: restarts a running unit only if its files have changed.
service_start() {
  local files
  files=$(cat "$CONFIG_DIR/cluster.client" "$2"/* | digest)
  systemctl --quiet enable "$1" # which also reloads the unit files
  if [ "$files" != "$(note_get "started-$1")" ] || ! systemctl --quiet is-active "$1"; then
    step "Starting $1"
    systemctl restart "$1" 2>/dev/null || unit_fail "$1" "$1 does not start"
    note_set "started-$1" "$files"
  fi
}

# The cluster refuses workers without a mail server until it is told that no mail is wanted.
worker_end_mail() {
  if has mail || ! grep -qx mail <<<"${given[unset]:-}"; then return 0; fi
  if [ "$(cluster_size)" = 1 ] && try work retire; then return 0; fi
  say "Once no machine has --mail, run 'maitre work retire'. Until then, this worker waits." >&2
}

services_start() {
  write_file "$GATEWAY_DIR/setup.env" "$(gateway_options | environment_text)"
  worker_write_files "$WORKER_DIR"
  write_file "$WORKER_DIR/setup.env" "$(worker_options | environment_text)"
  service_start maitre-gateway "$GATEWAY_DIR"
  service_start maitre-worker "$WORKER_DIR"
  worker_end_mail
}
