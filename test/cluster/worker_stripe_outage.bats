#!/usr/bin/env bats
# This needs a cluster of its own, because a worker waits if it lacks a service that earlier workers had.
load helpers

teardown() { show_logs; cluster_end; }

@test "an expired key raises a warning" {
  cluster_new 1
  eval "$(cluster env)"
  BIN=$BIN node --test --test-reporter=tap "$BATS_TEST_DIRNAME/worker/stripe_outage.mjs" 3>&-
}
