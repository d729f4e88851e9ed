#!/usr/bin/env bats
# What a request costs the gateway and libmaitre, in counts that do not depend on the machine's speed.
load helpers

REQUESTS=200

setup_file() {
  cluster_new 1 --no-gateway || return 1
  OFFER=$(new_offer "$(new_provider)")
  export OFFER URL=http://127.0.0.1:$((PORT + 391)) COUNTS=$BATS_FILE_TMPDIR/counts
  ! sanitized || return 0
  MAITRED_COUNTS=$COUNTS LD_PRELOAD=$BIN/test/support/preload_count.so "$BIN/maitre-gateway" --listen "${URL#http://}" \
    >"$BATS_FILE_TMPDIR/gateway.log" 2>&1 3>&- &
  export GATEWAY_PID=$!
  until_true 30 curl -sf "$URL/readyz" || { cat "$BATS_FILE_TMPDIR/gateway.log"; return 1; }
}
teardown_file() {
  [ -z "${GATEWAY_PID:-}" ] || kill -KILL "$GATEWAY_PID"
  cluster_end
}
setup() { ! sanitized || skip "a sanitizer has an allocator of its own"; }
teardown() { show_logs; }

booking() {
  printf 'url = "%s/v1/reservations"\nheader = "Idempotency-Key: key-%s"\n' "$URL" "$1"
  printf 'json = "{\\"mode\\":\\"book\\",\\"items\\":[{\\"offer\\":\\"%s\\",\\"from\\":\\"%s\\"}]}"\n' "$OFFER" "$1"
}
availability() { printf 'url = "%s/v1/offers/%s/availability?from=%s&to=%s"\n' "$URL" "$OFFER" "$1" $(($1 + 30)); }

# send REQUEST FIRST LAST: one after the other, on one connection.
send() {
  local number
  for number in $(seq "$2" "$3"); do
    [ "$number" = "$2" ] || echo next
    "$1" "$number"
    printf 'header = "Authorization: Bearer %s"\nfail-with-body\nsilent\n' "$MAITRE_TOKEN"
  done | curl --fail-early --config - >"$BATS_TEST_TMPDIR/answers" || { tail -c 500 "$BATS_TEST_TMPDIR/answers"; return 1; }
}

# near NAME RECORDED BEFORE AFTER: the count for one request is within a tenth, or one, of the recorded one.
near() {
  local each=$((($4 - $3 + REQUESTS / 2) / REQUESTS)) margin=$(($2 / 10 + 1))
  echo "$1: $each for each request, and counts.bats records $2"
  [ "$each" -ge $(($2 - margin)) ] && [ "$each" -le $(($2 + margin)) ]
}

# costs REQUEST CLIENT GATEWAY: the allocations of libmaitre and of the gateway. Neither asks the kernel for the process's id.
costs() {
  local before after status=0
  send "$1" 0 9 || return 1 # fills the caches
  read -ra before < <(od -An -tu8 -w24 "$COUNTS")
  send "$1" 10 $((REQUESTS + 9)) || return 1
  read -ra after < <(od -An -tu8 -w24 "$COUNTS")
  near "allocations of libmaitre" "$2" "${before[0]}" "${after[0]}" || status=1
  near "allocations of the gateway" "$3" "${before[1]}" "${after[1]}" || status=1
  same "${before[2]}" "${after[2]}" "calls of getpid" && return "$status"
}

@test "a booking with a key allocates as recorded" { costs booking 6 100; }

@test "the availability of thirty slots allocates as recorded" { costs availability 2 46; }
