#!/usr/bin/env bats
# Options of maitre that contradict each other or the booking, and ids that cannot be looked up.
load helpers

setup_file() {
  cluster_new 1
  PROVIDER=$(new_provider hotel Pier)
  OFFER=$(ask id catalog put-offer Pier room Twin --price 'GBP 90' --bucket-kind night --capacity 9 \
    --first-bucket 2050-01-01 --last-bucket 2050-12-31)
  export PROVIDER OFFER MAITRE_PROVIDER=Pier
}
teardown_file() { cluster_end; }

# ends CODE PATTERN COMMAND...
ends() {
  run maitre "${@:3}"
  same "$1" "$status" "$output"
  matches "$2" "$output"
}

@test "an amount in another currency is refused" {
  ends 2 '*in EUR, but the booking is in GBP' reserve create Twin:2050-06-01 --for Ann --agreed-total 'EUR 50'
  ends 0 '*GBP 50.00*' reserve create Twin:2050-06-01 --for Ann --agreed-total 'GBP 50'
  ends 2 '*both EUR and GBP*' pay create Ann desk --amount 'EUR 10' --tip 'GBP 1'
  ends 2 '*both EUR and GBP*' pay create Ann desk --amount 'EUR 10' --currency GBP
  ends 0 '*GBP 10.00*' pay create Ann desk --amount 'EUR 10' --amount 'GBP 10'
  ends 2 '*in JPY, but the payment is in GBP' pay refund Ann --amount 'JPY 500'
  maitre pay refund Ann --amount 'GBP 5'
  ends 2 '*in EUR, but the bill is in GBP' invoice create Ann --expected-total 'EUR 50'
  maitre calendar add Portal --offer Twin --price 'GBP 70'
  ends 2 '*in EUR, but the offer is in GBP' calendar update Portal --price 'EUR 70'
}

@test "an amount without a currency is never a hundred times too high" {
  maitre catalog put-offer Pier room Tatami --price 'JPY 90000' --bucket-kind night --capacity 9 \
    --first-bucket 2050-01-01 --last-bucket 2050-12-31
  maitre reserve create Tatami:2050-06-01 --for Yuki
  ends 2 '*"JPY 500"' pay create Yuki desk --amount 800 --currency JPY
  ends 0 '*JPY 80*000*' pay create Yuki desk --currency JPY --amount 80000
  ends 2 '*"JPY 500"' pay refund Yuki --amount 500
  maitre pay refund Yuki --amount 'JPY 500'
  maitre reserve create Twin:2050-07-01 --for Zoe
  ends 0 '*GBP 10.00*' pay create Zoe desk --amount 10
}

@test "an option that is overridden or ignored gets a warning" {
  ends 0 'confirmed*' reserve create Twin:2050-06-01 --for Bob --note a --note a
  ends 0 '*--for overrides*Dee*' reserve create Twin:2050-08-01 --for Cy --for Dee
  ends 0 '*did you mean 20%*' reserve charge Dee Bar --price 'GBP 5' --tax-rate 20
  ends 0 '*no extra with this code*' reserve day Pier 2050-08-02 --extra dgo
  ends 0 '*--note overrides*' reserve create Twin:2050-06-01 --for Cy --note a --note b
  ends 0 '*--amount-minor overrides*GBP 0.05*' pay create Bob desk --amount 'GBP 10' --amount-minor 5
  ends 0 '*--provider is ignored*' events watch --provider Pier --everything --from oldest --limit 1
}

@test "the help explains hex: and the change of PATH" {
  ends 0 '*--note*hex:*' reserve create --help
  matches '*first in PATH*' "$(cluster --help)"
}

@test "an outage is not reported as an unknown id" {
  ends 2 '*there is no offer*' events watch --offer "$(random_id)"
  cluster kill 1
  ends 6 '*UNAVAILABLE*' reserve create "$OFFER:2050-06-01" --timeout 200
  ends 6 '*UNAVAILABLE*' events watch --provider "$PROVIDER" --timeout 200
  ends 6 '*UNAVAILABLE*' events watch --offer "$OFFER" --timeout 200
}
