#!/usr/bin/env bats
# scripts/quickstart from nothing and again: a build, three nodes, a demonstration, a kill -9, nothing lost.
# It builds the programs. Under a sanitizer that would try nothing: there the sanitized build is its build. The tiers
# before that of a release also use the build that they have.
# bats file_tags=release
load helpers

setup_file() {
  CLUSTER=$BATS_FILE_TMPDIR/quickstart
  PORT=$(port_base 3)
  BUILT=$ROOT/build
  if sanitized || is_sample; then BUILT=$BIN; fi
  export CLUSTER PORT BUILT
}
teardown_file() { "$ROOT/scripts/cluster" down --purge --dir "$CLUSTER" --bin "$BUILT"; }
teardown() { show_logs; }

quickstart() {
  local build=()
  [ "$BUILT" = "$ROOT/build" ] || build=(--bin "$BUILT")
  run env -u MAITRED_GATEWAY "$ROOT/scripts/quickstart" --dir "$CLUSTER" --port "$PORT" "${build[@]}"
}

@test "the first time" {
  quickstart
  same 0 "$status" "exit code ($output)"
  for words in 'is dead' 'collected' 'A small town is open' 'Done in'; do matches "*$words*" "$output"; done
  same 2 "$(printf '%s\n' "$output" | grep -c ' confirmed$')" "bookings that are still there"
  eval "$("$ROOT/scripts/cluster" env --dir "$CLUSTER" --bin "$BUILT")"
  matches "*Ceilidh Five, ??? * 20??: booking*The manual is at $MAITRE_URL/help/*" "$output"
  curl -fsS "$MAITRE_URL/help/" | grep 'maitred manual'
  bash -ec "$(grep -E '^ +maitre (avail|reserve)' <<<"$output")" # what it suggests works
}

@test "what it built links into a program of another compiler's, too" {
  ! sanitized || skip "the sanitized build has no static library"
  cc -std=c17 -fno-lto -I"$ROOT/client/include" -I"$BUILT/client/src/include" "$ROOT/client/examples/wedding.c" \
    "$BUILT/client/src/libmaitre.a" -lzmq -lcbor -o "$BATS_TEST_TMPDIR/wedding"
}

@test "the cluster is left up and healthy" {
  run "$ROOT/scripts/cluster" status --dir "$CLUSTER" --bin "$BUILT"
  same 0 "$status" "exit code ($output)"
}

@test "again: the cluster and the demonstration are kept" {
  before=$(cat "$CLUSTER/demo.env")
  quickstart
  same 0 "$status" "exit code ($output)"
  matches '*there already*' "$output"
  [ "$BUILT" != "$ROOT/build" ] || matches '*no work to do*' "$(cat "$BUILT/build.log")"
  same "$before" "$(cat "$CLUSTER/demo.env")"
}
