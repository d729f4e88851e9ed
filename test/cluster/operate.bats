#!/usr/bin/env bats
# bats file_tags=long
# scripts/chaos operate: every recipe of the manual leads back to three healthy copies, whatever came before it.
load helpers

operate() {
  run --separate-stderr "$ROOT/scripts/chaos" operate --bin "$BIN" --json "$@"
  # shellcheck disable=SC2154 # set by run
  printf '%s\n' "$stderr"
  same 0 "$status" "exit code"
  [ "$(printf '%s' "$output" | json bookings)" -ge 1 ]
}

# With this seed the first three operations hit node 1, and the fourth hits node 2, whose files know no other node.
@test "a grown cluster loses disks and machines after its keys have changed" {
  operate --found new --seed 150 --in-order --operations rekey,replace,remove,replace,mistake,machine
}

@test "operations in the order of a seed" {
  operate --steps 4 --seed "${MAITRED_CHAOS_SEED:-7}"
}
