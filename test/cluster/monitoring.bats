#!/usr/bin/env bats
# What operators watch a cluster with: the worker's endpoints, JSON logs, the alert rules, the dashboard, the support bundle.
load helpers

GUEST=(Quenby Zabriskie quenby.z@guests.example 5550199 'allergic to walnuts')

# A mail server that refuses every recipient and quotes the address, as real ones do.
start_mail_server() {
  python3 -c 'import socketserver, sys
class Refuse(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 test\r\n")
        for line in self.rfile:
            unknown = b"550 5.1.1 Quenby Zabriskie " + line[8:].strip() + b" is unknown\r\n"
            self.wfile.write(unknown if line.startswith(b"RCPT") else b"250 ok\r\n")
socketserver.TCPServer.allow_reuse_address = True
socketserver.TCPServer(("127.0.0.1", int(sys.argv[1])), Refuse).serve_forever()' "$1" >/dev/null 2>&1 3>&- &
  echo $! >"$BATS_FILE_TMPDIR/mail.pid"
}

setup_file() {
  cluster_files 1 4
  export WORKER_PORT=$((PORT + 310))
  start_mail_server $((PORT + 311))
  printf '%s\n' "--metrics 127.0.0.1:$WORKER_PORT" "--mail smtp://127.0.0.1:$((PORT + 311))" '--mail-from desk@hotel.example' \
    '--retry 100' >"$CLUSTER/worker.conf"
  cluster up --gateway
  cluster_use
  eval "$(cluster env)"
  export MAITRE_URL MONITORING=$ROOT/scripts/monitoring
  until_true 10 status_says_worker
  call reserve create "$(new_offer "$(new_provider)" --kind room --bucket-kind night --first 30000 --last 30010):30001" --mode book \
    --for "${GUEST[0]} ${GUEST[1]}" --email "${GUEST[2]}" --telephone "${GUEST[3]}" --note "${GUEST[4]}" >/dev/null
  until_true 20 grep -q 'is abandoned' "$CLUSTER/worker.log"
}
teardown_file() {
  kill "$(cat "$BATS_FILE_TMPDIR/mail.pid")"
  cluster_end
}
teardown() { show_logs; }

status_says_worker() { [ "$(ask activity.worker_active cluster status)" = true ]; }
worker_exports() { http "$WORKER_PORT" /metrics | grep -Fx "$1"; }
all_metrics() { curl -sf "127.0.0.1:$(metrics_port 1)/metrics" "127.0.0.1:$WORKER_PORT/metrics" "$MAITRE_URL/metrics"; }
dashboard_queries() { jq -r '.. | .expr? // empty' "$MONITORING/dashboard.json"; }

@test "the worker is live and ready, and counts its tasks; with a bad key it is not ready" {
  same 200 "$(http_status "$WORKER_PORT" /livez)"
  until_true 10 curl -sf "127.0.0.1:$WORKER_PORT/readyz"
  until_true 10 worker_exports 'maitre_worker_active 1'
  until_true 10 worker_exports 'maitre_worker_attempts_total{kind="mail",result="abandoned"} 1'
  run -2 "$BIN/maitre-worker" --metrics "127.0.0.1:$WORKER_PORT"
  matches '*--metrics names a port that is in use*' "$output"
  run -2 "$BIN/maitre-worker" --metrics 8082

  MAITRE_TOKEN="" "$BIN/maitre-worker" --metrics "127.0.0.1:$((PORT + 312))" --log-format text 2>"$BATS_TEST_TMPDIR/log" 3>&- &
  pid=$!
  until_true 10 grep -q '^maitre-worker: the cluster does not say who works' "$BATS_TEST_TMPDIR/log"
  ready=$(http_status $((PORT + 312)) /readyz)
  kill "$pid"
  same 503 "$ready"
}

@test "gateway and worker log JSON" {
  for program in gateway worker; do
    jq -es "length > 0 and all(.time and .level and .event and .program == \"maitre-$program\")" "$CLUSTER/$program.log"
  done
}

@test "the histograms count calls, syncs, requests and attempts, and their buckets are cumulative" {
  curl -sf "$MAITRE_URL/v1/cluster" >/dev/null
  counted() { all_metrics | awk -v name="$1" '$1 == name && $2 > 0 {found = 1} END {exit !found}'; }
  for name in 'maitred_call_duration_seconds_count{kind="write"}' 'maitred_call_duration_seconds_count{kind="read"}' \
    maitred_sync_duration_seconds_sum 'maitre_gateway_request_duration_seconds_count{kind="read"}' \
    'maitre_worker_attempt_duration_seconds_count{kind="mail"}'; do
    until_true 5 counted "$name"
  done
  same "" "$(all_metrics | awk '/_bucket/ {if ($2 < last) print; last = $2; next}
    /_seconds_count/ {if ($2 != last) print; last = 0}')" "samples out of order"
}

@test "the manual's generated reference lists exactly the metrics that the programs declare" {
  "$ROOT/scripts/site" --bin "$BIN"
  same "$(all_metrics | awk '$2 == "TYPE" {print $3}' | sort -u)" \
    "$(grep -oP '^<td><code>\Kmaitre[a-z_]+' "$BIN/manual/reference/metrics.html" | sort -u)"
}

@test "every metric and label value that the dashboard, the rules and the manual name exists" {
  all_metrics >"$BATS_TEST_TMPDIR/metrics"
  awk '$2 == "TYPE" {print $3; if ($4 == "histogram") print $3 "_bucket"}' "$BATS_TEST_TMPDIR/metrics" | sort -u >"$BATS_TEST_TMPDIR/known"
  cat "$MONITORING"/{dashboard.json,alerts.yml} "$ROOT/client/manual/operators/monitoring.md" | grep -oE '\bmaitre(d|_gateway|_worker)_[a-z_]+' |
    sort -u >"$BATS_TEST_TMPDIR/used"
  [ "$(wc -l <"$BATS_TEST_TMPDIR/used")" -ge 30 ]
  same "" "$(comm -13 "$BATS_TEST_TMPDIR/known" "$BATS_TEST_TMPDIR/used")" "unknown metrics"
  same "" "$(dashboard_queries | grep -vE 'maitre(d|_gateway|_worker)_')" "queries without a metric"
  while IFS='{' read -r name label; do
    grep -q "^$name{.*$label" "$BATS_TEST_TMPDIR/metrics" || { echo "no $name with $label"; return 1; }
  done < <(grep -oE 'maitre[a-z_]+\{[a-z]+="[^"]*"' "$MONITORING/alerts.yml" | grep -v ^maitred_problem)
}

# bats test_tags=long
@test "promtool accepts the rules, their tests, the example, the dashboard's queries and the worker's metrics" {
  promtool=$(promtool_path "$BIN" 3>&-)
  "$promtool" check config "$MONITORING/prometheus.yml"
  "$promtool" test rules "$MONITORING/alerts_test.yml"
  while read -r alert; do grep -q "\b$alert\b" "$MONITORING/alerts_test.yml"; done < <(sed -n 's/.*- alert: //p' "$MONITORING/alerts.yml")
  # shellcheck disable=SC2016 # Grafana's variable
  dashboard_queries | sed 's/$__rate_interval/5m/g' |
    jq -Rn '{groups: [{name: "dashboard", rules: [inputs | {record: "query", expr: .}]}]}' >"$BATS_TEST_TMPDIR/queries.yml"
  "$promtool" check rules --lint=none "$BATS_TEST_TMPDIR/queries.yml"
  curl -sf "127.0.0.1:$WORKER_PORT/metrics" | "$promtool" check metrics
}

# unpack ZIP: into the folder of the same name.
unpack() { python3 -m zipfile -e "$1" "${1%.zip}"; }

@test "a support bundle has status, metrics and logs, and no key, token, password or guest" {
  cd "$BATS_TEST_TMPDIR"
  token=$(user_token quenby)
  grep -q Zabriskie "$CLUSTER/worker.log"
  # A careless operator names files with secrets as logs, and a log may quote one.
  printf 'maitred: bad token %s for %s\nmaitred@1.service: Main process exited, code=exited, status=70\n' "$token" "${GUEST[2]}" >quoted.log
  maitre reserve list --json >bookings.json
  jq -nc '{time: "now", level: "warn", program: "maitre-gateway", event: "slow request at 192.0.2.77",
    template: "slow request at %s", address: "192.0.2.77", ms: 900}' >>quoted.log
  maitre cluster support-bundle bundle.zip "$CLUSTER"/{worker.log,gateway.log} quoted.log bookings.json "$CLUSTER"/*.{secret,token,client,conf}
  same 600 "$(stat -c %a bundle.zip)" mode
  unpack bundle.zip
  jq -e '.nodes[0].state == "alive" and .activity.worker_active' bundle/node-1/status.json
  jq -e '.abandoned.mail == 1' bundle/tasks.json
  grep -q '^maitred_calls_total' bundle/node-1/metrics.txt
  grep -q '^memory_mib = ' bundle/node-1/settings.txt
  grep -q '"event":"node runs"' bundle/node-1/log.txt
  grep -q 'is abandoned' bundle/log-1.txt
  grep -q '^maitred@1.service: Main process exited' bundle/log-3.txt
  grep -q 'slow request' bundle/log-3.txt

  {
    printf '%s\n' "${GUEST[@]}" "$token" 'secret of quenby' 192.0.2.77
    maitre cluster status --json | jq -r '.nodes[].public_key'
    cat "$CLUSTER"/*.{secret,token,client} "$CLUSTER/nodes.conf" | grep -v '^ *#' | tr -s ' "' '\n' | awk 'length >= 40'
  } >private
  [ "$(wc -l <private)" -ge 12 ]
  run -1 grep -riF -f private bundle

  run -4 maitre cluster support-bundle bundle.zip
}

@test "without a valid token or a cluster, the bundle has the rest and says what is missing" {
  cd "$BATS_TEST_TMPDIR"
  MAITRE_TOKEN=wrong maitre cluster support-bundle anonymous.zip --json |
    jq -en 'input | (.files | index("node-1/status.json")) and any(.missing[]; startswith("node-1/metrics"))'
  cluster stop 1
  maitre cluster support-bundle down.zip "$CLUSTER/node-1.log" --timeout 500
  unpack down.zip
  jq -e 'any(.missing[]; startswith("status.json"))' down/bundle.json
  grep -q '"event":"node stops"' down/log-1.txt
}
