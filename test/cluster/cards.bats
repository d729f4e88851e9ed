#!/usr/bin/env bats
# Card payments on a real node, with maitre-worker and the simulator of Stripe.
load helpers

setup_file() {
  cluster_new 1 --gateway || return 1
  npm_tools "$BIN" 3>&- || return 1
  eval "$(cluster env)"
  export MAITRE_URL
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

mjs() { BIN=$BIN ROOT=$ROOT CLUSTER=$CLUSTER node --test --test-reporter=tap "$BATS_TEST_DIRNAME/cards/$1.mjs" 3>&-; }

# First, because it makes a payment before there ever was a worker.
@test "payments, refunds and disputes reach both sets of books, and all requests fit Stripe's types" {
  mjs flows
}

# bats test_tags=long
@test "both sets of books agree after kill -9 at every request to Stripe" {
  mjs kills
}

@test "scripts/cluster runs the simulator for demonstrations, and keeps its payments" {
  cluster up --gateway --demo-cards
  same true "$(curl -s "$MAITRE_URL/v1/session" | jq .cards)"
  "$BIN/maitre" catalog put-provider hotel Demo
  "$BIN/maitre" catalog put-offer Demo room Single --price "GBP 90.00" --capacity 1 --bucket-kind night \
    --first-bucket 2047-01-01 --last-bucket 2047-01-31
  offer=$("$BIN/maitre" catalog get Single --json | jq -r .offer.offer)
  booking=$("$BIN/maitre" reserve create "$offer:2047-01-05:1" --mode book --json | jq -r .reservation)
  payment=$("$BIN/maitre" pay create "$booking" card --json | jq -r .payment)
  payment_is() { [ "$("$BIN/maitre" pay get "$payment" --json | jq -r .payment.state)" = "$1" ]; }
  until_true 20 payment_is action_required
  page=$("$BIN/maitre" pay get "$payment" --json | jq -r .payment.action_url)
  pid=$(cat "$CLUSTER/simulator.pid")
  cluster down
  gone "$pid"
  cluster up --gateway
  matches '*This is not Stripe*' "$(curl -s "$page")"
  same "$MAITRE_URL/bookings/$booking" "$(curl -s -w '%{redirect_url}' -d number=4242424242424242 "$page")"
  until_true 20 payment_is captured
}
