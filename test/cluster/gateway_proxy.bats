#!/usr/bin/env bats
# The HTTP tests through Debian's Caddy, configured as in the manual. The package is only unpacked, because installing it
# would start a web server.
# bats file_tags=long
load helpers

setup_file() {
  cluster_new 3 --gateway --faults || return 1
  npm_tools "$BIN" 3>&- || return 1
  eval "$(cluster env)"
  local folder=$BATS_FILE_TMPDIR upstream=127.0.0.1:$((PORT + 391))
  export MAITRE_URL=http://127.0.0.1:$((PORT + 390)) GATEWAY_URL=http://$upstream
  export BIN CLUSTER SECOND_PORT=$((PORT + 399)) SITE_DIR=$folder/site
  (cd "$folder" && apt-get download -q caddy && dpkg-deb -x caddy_*.deb .) || return 1
  "$BIN/maitre-gateway" --listen "$upstream" --trust-proxy --key-file "$CLUSTER/gateway.token" >"$folder/gateway.log" 2>&1 3>&- &
  export GATEWAY_PID=$!
  {
    printf '{\nadmin off\nauto_https off\n}\n%s {\nbind 127.0.0.1\n' "$MAITRE_URL"
    sed -n "/^    book.example.com {/,/^    }/{/example/d; s/127.0.0.1:8080/$upstream/; p}" "$ROOT/client/manual/operators/gateway.md"
  } >"$folder/Caddyfile"
  XDG_CONFIG_HOME=$folder XDG_DATA_HOME=$folder "$folder/usr/bin/caddy" run --config "$folder/Caddyfile" >"$folder/caddy.log" 2>&1 3>&- &
  export CADDY_PID=$!
  until_true 30 curl -sf "$MAITRE_URL/v1/offers" || { cat "$folder"/*.log; return 1; }
}
teardown_file() {
  kill -KILL "$CADDY_PID" "$GATEWAY_PID" || true
  cluster_end
}
teardown() { show_logs; }

mjs() { node --test --test-reporter=tap "$BATS_TEST_DIRNAME/gateway/$1.mjs" 3>&-; }

@test "the proxy compresses responses" {
  curl -sf -H 'Accept-Encoding: zstd' -D - -o /dev/null "$MAITRE_URL/openapi.json" | grep -i '^content-encoding: zstd'
}

@test "routes" { mjs routes; }
@test "conventions" { mjs conventions; }
@test "search" { mjs search; }
@test "prices" { mjs prices; }
@test "presentation" { mjs presentation; }
@test "tables" { mjs tables; }
@test "books" { mjs books; }
@test "examples" { mjs examples; }
@test "imports" { mjs imports; }
@test "http" { mjs http; }
@test "description" { mjs description; }
@test "feed" { mjs feed; }
