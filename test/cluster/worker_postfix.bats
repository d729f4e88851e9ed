#!/usr/bin/env bats
# maitre-worker against a real Postfix with Debian's default settings, in namespaces that end with the test.
# bats file_tags=long
load helpers

@test "a default Debian Postfix on the same machine takes the worker's mail" {
  unshare --net --pid --fork true || skip "no network namespaces here"
  mkdir -p "$BATS_TEST_TMPDIR/partial"
  apt-get install -y -q --download-only --no-install-recommends -o Debug::NoLocking=1 \
    -o Dir::Cache::archives="$BATS_TEST_TMPDIR" postfix
  DEBS=$BATS_TEST_TMPDIR BIN=$BIN unshare --net --pid --fork --kill-child --mount-proc "$BATS_TEST_DIRNAME/worker/postfix.sh" 3>&-
}
