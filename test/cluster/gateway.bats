#!/usr/bin/env bats
# The gateway in front of real nodes: the tests themselves are in gateway/*.mjs, on what Node.js brings.
load helpers

setup_file() {
  cluster_new 3 --gateway --faults || return 1
  npm_tools "$BIN" 3>&- || return 1 # gateway/contract.mjs checks every response against openapi.json
  eval "$(cluster env)"
  # A second gateway, where there would be a node 99 for /metrics.
  export MAITRE_URL BIN CLUSTER SECOND_PORT=$((PORT + 399)) SITE_DIR="$BATS_FILE_TMPDIR/site"
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

mjs() { node --test --test-reporter=tap "$BATS_TEST_DIRNAME/gateway/$1.mjs" 3>&-; }

@test "every route: a right, a wrong, an unauthorised and a repeated call" {
  mjs routes
}

@test "conventions: updates, whole objects, expand, paging, filters, errors" {
  mjs conventions
}

@test "a search is sorted and paged across shards, and its results can be booked" {
  mjs search
}

@test "prices: rate plans in a search, and a race for a promotion code" {
  mjs prices
}

@test "photos are uploaded and served, and a short name is one provider's" {
  mjs presentation
}

@test "restaurants: local hours, turn times, pacing, closed days and walk-ins" {
  mjs tables
}

@test "invoices are printed safely, and reports and files of invoices are whole" {
  mjs books
}

@test "every example of openapi.json does what it says" {
  mjs examples
}

# After the examples, which count the rooms that a search finds.
@test "imports: rights, questions, bad files, and other requests meanwhile" {
  mjs imports
}

@test "as a server: keys, cookies, other sites, sizes, slow clients, files" {
  mjs http
}

@test "a rush on one provider is queued, and a new booking is read together with its write" {
  mjs rush
}

@test "visitors share the thread, the reads and the allowances of guests" {
  mjs fairness
}

@test "a response that differs from openapi.json is noticed" {
  mjs description
}

# The packages of test/npm, kept in the build folder.
need_tools() {
  tools=$BIN/npm
  npm_tools "$BIN" 3>&-
}

@test "openapi.json is valid to a public validator" {
  need_tools
  curl -sf "$MAITRE_URL/openapi.json" >"$BATS_TEST_TMPDIR/openapi.json"
  REDOCLY_TELEMETRY=off "$tools/node_modules/.bin/redocly" lint --skip-rule info-license "$BATS_TEST_TMPDIR/openapi.json" 3>&-
}

# bats test_tags=long
@test "a client that a program made of openapi.json books a room" {
  need_tools
  provider=$(new_provider)
  new_offer "$provider" --kind room --name Double --price 9000 --bucket-kind night --first 28125 --last 28489
  rm -rf "$tools/book"
  mkdir "$tools/book"
  cp "$BATS_TEST_DIRNAME/gateway/generated.ts" "$tools/book/"
  cd "$tools"
  node_modules/.bin/openapi-ts -i "$MAITRE_URL/openapi.json" -o book/client --silent 3>&-
  node_modules/typescript/bin/tsc --noEmit --strict --skipLibCheck --target es2022 --module esnext --moduleResolution bundler \
    --types node book/generated.ts 3>&-
  node_modules/.bin/esbuild book/generated.ts --bundle --platform=node --format=esm --outfile=book/book.mjs --log-level=error 3>&-
  run node book/book.mjs "$provider"
  same 0 "$status" "exit code ($output)"
  matches 'booked * for 18000 GBP' "$output"
}

@test "other services verify access tokens by a public library" {
  need_tools
  cp "$BATS_TEST_DIRNAME"/gateway/{jwt,door,contract}.mjs "$tools/"
  node --test --test-reporter=tap "$tools/jwt.mjs" 3>&-
}

@test "a request that fails is found in the logs of gateway and node by its trace" {
  trace=4bf92f3577b34da6a3ce929d0e0e4736
  cluster pause 2 && cluster pause 3
  run curl -s -H "traceparent: 00-$trace-00f067aa0ba902b7-01" "$MAITRE_URL/v1/offers"
  cluster resume 2 && cluster resume 3
  same "$trace" "$(json trace_id <<<"$output")"
  grep "50[34] .*GET /v1/offers after .*trace $trace" "$CLUSTER/gateway.log"
  until_true 10 grep -q "$trace" "$CLUSTER/node-1.log"
  healthy
}

certificate() { # SERIAL
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=localhost \
    -addext subjectAltName=DNS:localhost -set_serial "$1" -keyout key.pem -out cert.pem 2>/dev/null
}

@test "the feed of all shards: pages, streams, stock events, the manual's mirror, and a killed node" {
  mjs feed
  healthy
}

@test "OpenID Connect: the client's authentication, iss, and the log" {
  mjs oidc
}

@test "a path with %00, too many parameters and a huge cookie are refused" {
  code() { curl -s -o /dev/null -w '%{http_code}' "$MAITRE_URL$1" "${@:2}"; }
  same "400 200 414 414 431" "$(code /livez%00/other) $(for count in 300 400 4000; do
    printf '%s ' "$(code "/livez?$(printf 'a=1&%.0s' $(seq $count))")"
  done)$(code /livez --header "Cookie: a=$(printf '%013000d' 0)")"
}

@test "TLS: no door for others without it, and a new certificate without a stop" {
  cd "$BATS_TEST_TMPDIR"
  run "$BIN/maitre-gateway" --listen "0.0.0.0:$SECOND_PORT"
  same 2 "$status" "exit code"
  matches '*--tls-cert*' "$output"
  certificate 1
  "$BIN/maitre-gateway" --listen "127.0.0.1:$SECOND_PORT" --tls-cert cert.pem --tls-key key.pem --pid-file gateway.pid 3>&- &
  secure() { curl -sf --cacert cert.pem "https://localhost:$SECOND_PORT/readyz"; }
  until_true 20 secure
  matches '*Strict-Transport-Security: max-age=31536000*' "$(curl -si --cacert cert.pem "https://localhost:$SECOND_PORT/readyz")"
  [[ $(curl -si "$MAITRE_URL/readyz") != *Strict-Transport-Security* ]]
  certificate 2
  run secure
  [ "$status" != 0 ] # the new one is not in use yet
  kill -HUP "$(cat gateway.pid)"
  until_true 20 secure
  : >key.pem
  kill -HUP "$(cat gateway.pid)"
  secure # a file that is no key changes nothing
  kill "$(cat gateway.pid)"
  wait
}

@test "killed and started again it serves on, and down ends it" {
  pid=$(cat "$CLUSTER/gateway.pid")
  cluster kill gateway
  gone "$pid"
  run cluster env
  [[ $output != *MAITRE_URL* ]]
  cluster up --gateway
  curl -sf "$MAITRE_URL/v1/cluster" | json healthy
  pid=$(cat "$CLUSTER/gateway.pid")
  cluster down
  gone "$pid"
}
