#!/usr/bin/env bats
# A read that exceeds its budget on a real node.
load helpers

setup_file() { cluster_new 1; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

@test "a slow read answers in full, and the log and the metrics name its method, provider and caller" {
  local text provider day=$(($(date +%s) / 86400 + 7)) name
  text=$(printf '\xef\xb7\xba%.0s' {1..666}) # each of these characters folds to 18
  provider=$(new_provider hotel Wordy --description "$text")
  for name in {1..200} Seaview; do
    maitre catalog put-offer "$provider" room "Room $name" --description "$text" --price "GBP 90.00" --bucket-kind night \
      --capacity 1 --first-bucket "$day" --last-bucket "$day" >/dev/null
  done
  same 0 "$(metric 1 slow_calls_total)"
  same "Room Seaview" "$(MAITRE_TOKEN='' maitre call avail.Search \
    "{\"from\": $day, \"text\": \"seaview\", \"provider\": \"$provider\"}" --json | jq -r '.results[].name')"
  until_true 10 metric_is 1 slow_calls_total 1
  matches '0.0*' "$(metric 1 "slow_call_work_seconds_total{method=\"avail.Search\",provider=\"$provider\",caller=\"anonymous\"}")"
  until_true 10 grep -q "slow call.*avail.Search.*$provider.*anonymous" "$CLUSTER/node-1.log"
}
