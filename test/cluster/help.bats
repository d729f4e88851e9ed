#!/usr/bin/env bats
# The help of maitre. It needs no cluster.
load helpers

# The options below a heading of a command's help, on one line.
section() {
  "$BIN/maitre" help "${@:2}" | sed -nE "/^$1/,/^\$/s/^  (--[a-z-]+).*/\1/p" | paste -sd ' '
}

@test "an option's help and the manual page have its sentence from the schema" {
  local sentence
  sentence=$(sed -nE 's/.*&\(also: [^;]*; //p' "$ROOT/schemas/invoice.cddl")
  matches 'Further bookings *.' "$sentence"
  "$BIN/maitre" help invoice create | tr -s ' \n' ' ' | grep -F "(list) $sentence --lines"
  "$BIN/maitre" manual | tr -s ' \n' ' ' | grep -cF "$sentence"
  matches '*--extra-adult *The surcharge for each adult beyond --base-adults,*' "$("$BIN/maitre" help catalog occupancy)"
  matches '*COUNT: The number of consecutive nights*' "$("$BIN/maitre" help reserve create)"
}

@test "every option of every command is explained, within 80 columns" {
  "$BIN/maitre" manual | sed 's/\\-/-/g; s/\\e/\\/g' >"$BATS_TEST_TMPDIR/manual"
  # A call's option has its sentence below it. Other commands may explain theirs on the same line.
  run awk '/^\.S[HS]/ { command = $0; call = 0 }
    /\([a-z]+\.[A-Z][A-Za-z]+\)$/ { call = 1 }
    length > 80 { print command ": too long: " $0 }
    /^Example/, /^(\.fi)?$/ { next }
    /^      [A-Z]/ || (!call && /^    +[a-z]/) { open = "" }
    !/^    / && open != "" { print command ": not explained: " open; open = "" }
    /^  --/ { options++; if (call ? !/; or$/ : !/[^ ] +[a-z].* [a-z]/) open = $1 }
    END { if (options < 1000) print "only " options " options" }' "$BATS_TEST_TMPDIR/manual"
  same "" "$output"
}

@test "help shows the arguments, then the usual options, then the others" {
  matches '*Arguments*Usual options*Other options*' "$("$BIN/maitre" help reserve create)"
  same --items "$(section Arguments reserve create)"
  matches '--for --mode *' "$(section Usual reserve create)"
  matches '--reservation *--imported *' "$(section Other reserve create)"
  same --hold-ttl-ms "$(section Usual reserve prolong)"
  same --version "$(section Other reserve prolong)"
}

@test "commands are grouped by who uses them" {
  run "$BIN/maitre" help
  matches '*for customers*  reserve *for a business*  catalog *operators*  node *developers*  chaos *' "$output"
}

@test "completion offers all values of an option whose list is folded" {
  matches 'held*checked_in*left' "$("$BIN/maitre" --complete reserve list --stage '')"
}

@test "a command sets apart the options that apply only to another, and still accepts them" {
  local group verb other option
  while read -r group verb other option; do
    same "$option" "$("$BIN/maitre" --complete "$group" "$other" "$option")"
    matches "*$option*" "$(section Accepted "$group" "$verb")"
  done <<'END'
series cancel move --usual-terms
series quote-cancel quote-move --rate-plan
series quote create --telephone
reserve check-in no-show --waive-fee
reserve reinstate undo --item
reserve move quote-move --as-if-paid
reserve quote create --metadata
END
  same '--expected-fee --expected-fee-minor' "$(section Other series cancel)"
}

@test "help names no default for a setting that an update leaves unchanged" {
  # The two that remain are a part of a list, which is replaced whole, and --bookings-keep, which is not stored.
  same $'default: the first day\ndefault: instant' \
    "$("$BIN/maitre" help catalog put-provider | tr -s ' \n' ' ' | grep -oE 'default: [^,)]+')"
}
