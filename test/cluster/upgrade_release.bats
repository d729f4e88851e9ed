#!/usr/bin/env bats
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr
# bats file_tags=long
# The rolling upgrade from the previous release, under load. That release is built from the git history and kept in the
# build folder; MAITRED_OLD_BIN names a finished build of it instead.
load helpers

RELEASE=fe26677

build_release() {
  local source=$BIN/release-$RELEASE
  old=$source/build
  if [ ! -d "$source" ]; then
    git -C "$ROOT" cat-file -e "$RELEASE^{commit}" 2>/dev/null ||
      skip "commit $RELEASE is not in the git history: use a full clone, or set MAITRED_OLD_BIN to a build of it"
    mkdir -p "$source.new"
    git -C "$ROOT" archive "$RELEASE" | tar -x -C "$source.new"
    mv "$source.new" "$source"
  fi
  cmake -S "$source" -B "$old" -G Ninja -DCMAKE_BUILD_TYPE=None -DCMAKE_C_FLAGS=-w >/dev/null
  cmake --build "$old" --target maitred maitre-cli chaos_load -- --quiet
}

@test "from the previous release and back while the upgrade is held, then for good: nothing is lost" {
  old=${MAITRED_OLD_BIN:-}
  [ -n "$old" ] || build_release
  run --separate-stderr "$ROOT/scripts/chaos" upgrade --from "$old" --bin "$BIN" --hold --shards 3 --clients 4 --json
  printf '%s\n%s\n' "$output" "$stderr"
  same 0 "$status" "exit code"
  same 9 "$(json changes <<<"$output")" "node restarts with another build"
  same 1 "$(json refused <<<"$output")" "the old release refuses an upgraded data folder"
  matches '*old*' "$(json clients <<<"$output")"
  matches '*new*' "$(json clients <<<"$output")"
}
