#!/usr/bin/env bats
# People's text stays text: names and notes that would colour a terminal, draw false rows or turn letters around are shown, by every
# command, as what they are.
load helpers

BAD=$'Red\e[31m\nrow \u202eEvil\u009b1A'

teardown() { show_logs; cluster_end; }

# plain COMMAND...: whatever it comes to, nothing of its output is more than text. What it said stays in $said.
plain() {
  said=$(maitre "$@" 2>&1 </dev/null) || true
  local lines=$'|\r|^row '
  [[ " $* " != *' --csv '* ]] || lines="" # a cell may have some
  if printf '%s' "$said" | LC_ALL=C grep -qE $'\e|\xe2\x80\xae|\xc2\x9b'"$lines"; then
    printf 'raw in the output of maitre %s:\n%s\n' "$*" "$(printf '%s' "$said" | cat -v)" >>"$BATS_TEST_TMPDIR/raw"
  fi
}
# shows COMMAND...: and the name is in it.
shows() {
  plain "$@"
  [[ $said == *'x1b[31m'* ]] || printf 'no name in the output of maitre %s:\n%s\n' "$*" "$said" >>"$BATS_TEST_TMPDIR/raw"
}

@test "names, notes and addresses with colours, line ends and marks of direction" {
  cluster_new 1
  : >"$BATS_TEST_TMPDIR/raw"
  shows catalog put-provider hotel "$BAD" --description "$BAD"
  provider=$(ask providers.0.provider catalog list --what providers)
  shows catalog put-offer "$provider" room "$BAD" --price-minor 100 --currency GBP --bucket-kind night --first-bucket 2047-01-01 \
    --last-bucket 2047-12-31 --capacity 1 --description "$BAD"
  offer=$(ask offers.0.offer catalog list --provider "$provider")
  dish=$(new_offer "$provider" --kind dish --name "Soup $BAD" --last 0 --capacity 5)
  shows reserve create "$offer:2047-02-01:2" --for "$BAD" --note "$BAD"
  reservation=$(ask reservations.0.reservation reserve list --provider "$provider" --all)
  shows reserve create "$offer:2047-02-01:1" --for "$BAD"
  shows reserve get "$reservation"
  shows reserve list --provider "$provider" --all
  shows reserve list --provider "$provider" --all --csv
  shows reserve move "$reservation" "$offer:2047-03-01:2"
  shows reserve get "$BAD" --provider "$provider"
  shows reserve cancel "$BAD and more" --provider "$provider"
  for what in 'catalog get' 'avail search' 'avail calendar'; do
    # shellcheck disable=SC2086
    plain $what "$offer"
    # shellcheck disable=SC2086
    plain $what "$provider"
  done
  shows catalog list
  shows catalog list --provider "$BAD"
  shows catalog list --provider "$provider" --csv
  shows catalog adjust "$offer" --first 2047-02-01 --count 1 --capacity 0
  plain catalog set-state "$offer" paused
  plain catalog members "$provider"
  plain catalog members --missing
  shows order quote "$provider" "$dish:1"
  shows order place "$provider" "$dish:1" --address "$BAD" --note "$BAD"
  order=$(ask orders.0.order order list --provider "$provider")
  shows order get "$order"
  shows order list --provider "$provider"
  shows order list --provider "$provider" --csv
  shows order advance "$order" accept --note "$BAD"
  shows order place "$provider" "$dish:100"
  shows auth api-key create "$BAD" customer
  shows auth api-key list
  plain auth register "$BAD" --password-stdin
  plain auth user "$BAD"
  plain cluster where --login "$BAD"
  shows "$BAD"
  shows reserve "$BAD"
  shows reserve list --provider "$BAD none"
  shows catalog put-offer "$BAD none" room X --price-minor 1 --currency GBP --first-bucket 1 --last-bucket 2 --capacity 1
  plain catalog set-state "$offer" "$BAD"
  shows --cluster "$BAD" cluster status
  plain --endpoints "$BAD" cluster status
  shows --token "x" --token-file "$BAD" cluster status
  plain --token "$BAD" reserve list
  shows call "$BAD" '{}'
  plain call catalog.Get "{\"$BAD\": 1}"
  shows snapshot verify "$BAD"
  shows node verify "$BAD"
  printf 'name,kind,by,price,units,from,to\n"New %s",room,night,GBP 1.00,1,2047-01-01,2047-12-31\n' "$BAD" >"$BATS_TEST_TMPDIR/table.csv"
  shows catalog import "$BATS_TEST_TMPDIR/table.csv" --provider "$provider" --yes
  said=$(timeout 3 "$BIN/maitre" events watch --provider "$provider" --all 2>&1) || true
  ! printf '%s' "$said" | LC_ALL=C grep -qE $'\e|\xe2\x80\xae|\xc2\x9b|^row ' || echo "events watch: $said" >>"$BATS_TEST_TMPDIR/raw"
  same "" "$(cat "$BATS_TEST_TMPDIR/raw")" "raw text"
}

@test "a login that only looks like another one, and a password of a few characters, are refused" {
  cluster_new 1
  for login in $'ann\u200b' $'a\u200dnn' $'\u202eann'; do
    printf 'correct horse\n' | refused 2 BAD_LOGIN auth register "$login" --password-stdin
  done
  for password in a abc $'\u00e9\u00e9'; do
    printf '%s\n' "$password" | refused 2 BAD_PASSWORD auth register ann --password-stdin
  done
  printf 'correct horse\n' | maitre auth register $'zo\u00eb' --password-stdin
  printf 'correct horse\nabc\n' | refused 2 BAD_PASSWORD auth change-password $'zo\u00eb' --password-stdin
  printf 'abc\n' | refused 2 BAD_PASSWORD auth reset-password $'zo\u00eb' --password-stdin
  printf 'correct horse\n' | maitre auth login $'zo\u00eb' --password-stdin
}
