#!/usr/bin/env bats
# maitre-worker against a real Postfix with Debian's default settings, in namespaces that end with the test.
# bats file_tags=long
load helpers

@test "a default Debian Postfix on the same machine takes the worker's mail" {
  [ -f /usr/share/postfix/main.cf.debian ] || skip "Debian's package postfix is not installed"
  unshare --net --pid --fork true || skip "no network namespaces here"
  BIN=$BIN unshare --net --pid --fork --kill-child --mount-proc "$BATS_TEST_DIRNAME/worker/postfix.sh" 3>&-
}
