#!/usr/bin/env bats
# The node's settings for privacy: erased data leaves the files, and weak passwords are refused.
load helpers

setup_file() {
  local n
  cluster_files 3 4 --no-curve
  for n in 1 2 3; do printf 'strong_passwords = 1\nlimits\n    flush_ms = 200\n    purge_ms = 1500\n' >>"$CLUSTER/node-$n.conf"; done
  cluster up && cluster_use
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

# Compression leaves a text without repetitions as it is.
canary=Zq7Xw3Kv9Jy5Qp1Hb8
is_in() { grep -rqsa "$canary" "$@"; }
is_gone() { ! is_in "$CLUSTER"/data-*; }

@test "erased data leaves every node's files, and the rest survives a restart" {
  offer=$(new_offer "$(new_provider hotel Lighthouse)")
  booking=$(ask reservation reserve create "$offer:5" --note "note $canary end")
  for n in 1 2 3; do until_true 20 is_in "$CLUSTER/data-$n/state"; done
  refused 4 NOT_ENDED privacy erase "$booking"
  call reserve cancel "$booking" >/dev/null
  matches "*$canary*" "$(call privacy export "$booking")"
  maitre privacy erase "$booking"
  maitre bench reserve --clients 2 --seconds 2 --warmup 0 --log "$BATS_TEST_TMPDIR/booked.jsonl" >/dev/null
  until_true 20 is_gone
  for n in 1 2 3; do cluster kill $n; done
  cluster up 3>&-
  maitre bench verify "$BATS_TEST_TMPDIR/booked.jsonl"
  same '["guest_erasure","guest_export"]' "$(call privacy log Lighthouse | jq -c '[.entries[].action]')"
}

@test "strong_passwords refuses short and common new passwords" {
  for weak in 'x7#kQ9!z' password123 qwertyuiop harbourmaster1 motdepasse1 Willkommen1; do
    run maitre auth register harbourmaster --password-stdin --json <<<"$weak"
    matches '*BAD_PASSWORD*' "$output"
  done
  maitre auth register generated --password-stdin <<<'qzuvhxeakwoj'
  maitre auth register harbourmaster --password-stdin <<<'walnut ferry lantern'
  run maitre auth change-password harbourmaster --password-stdin --json <<<$'walnut ferry lantern\npassword123'
  matches '*BAD_PASSWORD*' "$output"
}
