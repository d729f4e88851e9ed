#!/usr/bin/env bats
# shellcheck disable=SC2153 # helpers.bash sets ROOT
# The product in short: three real nodes take bookings from a C program and over HTTP, before and after a kill.
# The smoke tier runs this file, so it needs no browser, Node.js or web site.
load helpers

requirements() { ! sanitized || skip "a user's program has no sanitizers"; }
setup_file() {
  ! would_skip requirements || return 0
  cluster_new 3 || return 1
  export YEAR=$(($(date +%Y) + 1)) API=http://127.0.0.1:$((PORT + 399))/v1
  ROOM=$(new_offer "$(new_provider hotel Lighthouse)" --kind room --bucket-kind night --first "$YEAR-01-01" \
    --last "$YEAR-12-31" --price 9000 --capacity 2)
  GUEST=$(user_token ann)
  export ROOM GUEST
  cc -std=c17 -I"$ROOT/client/include" -I"$BIN/client/src/include" "$ROOT/client/examples/book.c" \
    -L"$BIN/client/src" -Wl,-rpath,"$BIN/client/src" -lmaitre -o "$BATS_FILE_TMPDIR/book" || return 1
  "$BIN/maitre-gateway" --listen "127.0.0.1:$((PORT + 399))" --pid-file "$CLUSTER/gateway.pid" \
    --cluster "$MAITRE_CLUSTER" >"$CLUSTER/gateway.log" 2>&1 3>&- &
  until_true 20 curl -fs --noproxy '*' "$API/providers"
}
setup() { requirements; }
teardown_file() { cluster_end; }
teardown() {
  load_abort
  show_logs
}

# These book the nights of 4 and 5 June.
book_from_c() { as "$GUEST" "$BATS_FILE_TMPDIR/book" "$YEAR-06-04" "$YEAR-06-06"; }
book_over_http() {
  curl -sS --noproxy '*' "$API/reservations" -H 'Content-Type: application/json' -H "Authorization: Bearer $GUEST" \
    -H "Idempotency-Key: $1" \
    -d "{\"mode\":\"book\",\"items\":[{\"offer\":\"$ROOM\",\"from\":\"$YEAR-06-04\",\"to\":\"$YEAR-06-06\"}]}"
}

@test "a C program and an HTTP client book through the death of the leader, and no room is sold twice" {
  local first victim
  first=$(book_over_http first)
  same confirmed "$(json state <<<"$first")" "the booking over HTTP ($first)"

  victim=$(leader_of "$ROOM")
  cluster kill "$victim"
  same "$(json id <<<"$first")" "$(book_over_http first | json id)" "the id after a retry with the same key"
  run -0 book_from_c
  matches 'confirmed: *180.00*' "$output"
  same SOLD_OUT "$(book_over_http third | json reason)"
  run -1 book_from_c
  same 'nothing is free' "$output"

  maitre reserve cancel "$(json id <<<"$first")"
  same confirmed "$(book_over_http fourth | json state)"
  cluster start "$victim"
  healthy
  same cancelled "$(ask reservation.state reserve get "$(json id <<<"$first")" --node "$victim")"
  same SOLD_OUT "$(book_over_http fifth | json reason)"
  maitre cluster reconcile
}

@test "a kill under load fails no request and loses no booking" {
  local victim
  load_begin
  victim=$(leader_of shard:1)
  cluster kill "$victim"
  goes_on 100
  load_ends_well
  same 0 "$(load_field errors)" "failed requests"
  cluster start "$victim"
  healthy
  verified 100
}

@test "a benchmark says whether it measures an unoptimised build" {
  run -0 maitre bench reserve --clients 1 --seconds 1 --warmup 0
  case $(build_type "$BIN") in
    Quick|Debug)
      matches '*unoptimised build*scripts/bench*' "$output"
      same true "$(ask unoptimised cluster status)" ;;
    *) [[ $output != *unoptimised* ]] ;;
  esac
}
