#!/usr/bin/env bats
# The safeguards that all programs share: schemas/safeguard.
load helpers

setup() {
  cluster_files 1 2
  cd "$CLUSTER" || return 1
  export MAITRE_CLUSTER=$CLUSTER/cluster.client
  pids=()
  gateway_port=$((PORT + 398)) worker_port=$((PORT + 399))
}

teardown() {
  for pid in "${pids[@]}"; do
    kill -KILL "$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
  done
}

start() {
  "$@" 3>&- &
  pids+=($!)
}

get() { curl -sf --max-time 5 "http://127.0.0.1:$1$2"; }
all_ready() { get "$(metrics_port 1)" /readyz && get "$gateway_port" /readyz && get "$worker_port" /readyz; }
has_dropped() { [[ $(get "$1" /metrics) == *log_lines_dropped_total\ [1-9]* ]]; }

# serve [REDIRECTIONS [LIMIT]]: starts a node, a gateway and a worker.
serve() {
  local with=(prlimit "${2:---core=0}" sh -c "exec \"\$@\" ${1:-2>>log}" -)
  start "${with[@]}" "$BIN/maitred" --config node-1.conf
  start "${with[@]}" "$BIN/maitre-gateway" --listen "127.0.0.1:$gateway_port"
  start "${with[@]}" "$BIN/maitre-worker" --key-file admin.token --metrics "127.0.0.1:$worker_port"
  until_true 10 all_ready
}

# Each server must have lived until now, and must exit with 0.
stop() {
  for index in 2 1 0; do
    kill "${pids[index]}"
    wait "${pids[index]}"
    unset 'pids[index]'
  done
}

@test "a program whose output cannot be written fails" {
  to_full_disk() { "$BIN/$1" "${@:2}" >/dev/full; }
  for program in maitre:1 maitred:7 maitre-gateway:2 maitre-worker:2 maitre-wedding:2 maitre-sandbox:2; do
    run "-${program#*:}" to_full_disk "${program%:*}" --help
    matches '*output is incomplete*' "$output"
  done
  run -1 to_full_disk maitre manual
  run -1 to_full_disk maitre chaos check "$ROOT/client/chaos/scenarios/kill-leader.chaos"
}

@test "a reader that has left is no failure" {
  exec {pipe}> >(:)
  wait $!
  to_nobody() { env "$@" >&"$pipe"; }
  run -141 to_nobody --default-signal=PIPE "$BIN/maitre" manual
  same "" "$output"
  run -0 to_nobody --ignore-signal=PIPE "$BIN/maitre" manual
  run -0 to_nobody "$BIN/maitred" --failpoints
}

@test "servers do not wait for the reader of their log, and report the gap" {
  mkfifo pipe
  exec {reader}<>pipe
  run ! dd if=/dev/zero of=pipe bs=4096 oflag=nonblock
  serve '2>pipe'
  until_true 10 has_dropped "$gateway_port"
  until_true 10 has_dropped "$worker_port"
  run ! dd if=pipe of=/dev/null bs=4096 iflag=nonblock
  run ! get "$gateway_port" "/$(printf '%030000d' 0)" # which is logged
  timeout 60 grep -aq 'maitre-gateway.*lines are missing here.*"lines":[1-9]' <&"$reader"
  stop
}

@test "servers survive a log file that has reached the limit on file sizes" {
  truncate --size 1G log
  serve '2>>log' --fsize=$((1 << 30))
  until_true 10 has_dropped "$worker_port"
  stop
}

@test "servers survive SIGHUP" {
  serve
  kill -HUP "${pids[@]}"
  stop
}

@test "no file or socket takes the place of a closed standard descriptor" {
  serve '<&- >&- 2>&-'
  for pid in "${pids[@]}"; do same /dev/null "$(readlink "/proc/$pid/fd/"{0,1,2} | sort -u)"; done
  stop
}

@test "visitors do not take a gateway's last descriptors" {
  mkdir site
  echo hello >site/file.txt
  start prlimit --nofile=100 "$BIN/maitre-gateway" --listen "127.0.0.1:$gateway_port" --site site
  until_true 10 get "$gateway_port" /livez
  exec {first}<>"/dev/tcp/127.0.0.1/$gateway_port"
  for _ in {1..120}; do exec {other}<>"/dev/tcp/127.0.0.1/$gateway_port"; done
  printf 'GET /livez HTTP/1.0\r\n\r\n' >&"$other"
  run ! read -r -t 0.5 -u "$other" # the last one is not accepted
  printf 'GET /file.txt HTTP/1.0\r\n\r\n' >&"$first"
  matches '* 200 OK*hello' "$(cat <&"$first")"
}

@test "configuration, key and token files may have a byte-order mark and CRLF" {
  resave() { sed -i '1s/^/\xef\xbb\xbf/; s/$/\r/' "$@"; }
  maitre snapshot keygen backup.key
  echo '{}' >request.json
  resave ./*.conf ./*.secret cluster.{client,public} admin.token backup.key{,.pub} request.json
  serve
  maitre --token-file admin.token call cluster.Status - <request.json
  maitre --token-file admin.token snapshot save backup --encrypt-to backup.key.pub
  stop
}
