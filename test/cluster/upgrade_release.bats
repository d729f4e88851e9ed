#!/usr/bin/env bats
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr
# bats file_tags=long
# The rolling upgrade from the previous release, under load. That release is built from the git history and kept in the
# build folder; MAITRED_OLD_BIN names a finished build of it instead.
load helpers

@test "from the previous release and back while the upgrade is held, then for good: nothing is lost" {
  [ -n "${MAITRED_OLD_BIN:-}" ] || build_release "$LAST_RELEASE" maitred maitre-cli chaos_load
  run --separate-stderr "$ROOT/scripts/chaos" upgrade --from "${MAITRED_OLD_BIN:-$RELEASE_BIN}" --bin "$BIN" --hold \
    --shards 3 --clients 4 --json
  printf '%s\n%s\n' "$output" "$stderr"
  same 0 "$status" "exit code"
  same 9 "$(json changes <<<"$output")" "node restarts with another build"
  same 1 "$(json refused <<<"$output")" "the old release refuses an upgraded data folder"
  matches '*old*' "$(json clients <<<"$output")"
  matches '*new*' "$(json clients <<<"$output")"
}
