#!/usr/bin/env bats
# Named rooms on real nodes: a replay while nodes are killed, and the plan on a terminal.
load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
teardown() {
  [ -z "${replay_pid:-}" ] || gone "$replay_pid" || kill -KILL "$replay_pid"
  show_logs
}

# bookings COUNT: stays of 1 to 9 nights in two room types over two months. A third of them is cancelled later.
bookings() {
  awk -v count="$1" 'function draw(limit) { seed = (seed * 16807) % 2147483647; return seed % limit }
    BEGIN { seed = 1; print "booked_on,arrival,nights,hotel,room_type,final_status,final_status_on"
      for (i = 0; i < count; i++) { day = 1 + int(i * 20 / count)
        printf "2016-01-%02d,2016-%02d-%02d,%d,Seaview,%s,%s,2016-01-%02d\n", day, 3 + draw(2), 1 + draw(30), 1 + draw(9),
          draw(4) ? "Double" : "Suite", draw(3) ? "Check-Out" : "Canceled", day + draw(8) } }'
}

counts() { for name in created refused_sold_out cancelled cancel_skipped room_nights_held; do json "$name" <"$1"; done | paste -sd' ' -; }

# The Double of the replay with named rooms, once it has this many bookings.
double_has() {
  double=$(maitre catalog list --json | grep -oE '"offer":"[0-9a-f]{32}"[^{}]*"name":"Double"[^{}]*(\{[^{}]*\})?[^{}]*"units":' | cut -d'"' -f4)
  [ -n "$double" ] && [ "$(maitre avail check "$double:2016-03-15" --json | json rows.0.confirmed)" -ge "$1" ]
}

@test "a replay into named rooms gives the counts of the counters while the leader is killed" {
  cd "$BATS_TEST_TMPDIR"
  bookings 900 >bookings.csv
  printf 'hotel,room_type,rooms\nSeaview,Double,32\nSeaview,Suite,10\n' >rooms.csv
  maitre replay hotels bookings.csv --capacity rooms.csv --json >counted.json
  [ "$(json refused_sold_out <counted.json)" -gt 50 ]

  "$BIN/maitre" replay hotels bookings.csv --capacity rooms.csv --units --json >named.json 3>&- &
  replay_pid=$!
  until_true 60 double_has 1
  kill -STOP "$replay_pid"
  victim=$(leader_of "$double")
  cluster kill "$victim"
  kill -CONT "$replay_pid"
  wait "$replay_pid"
  cluster start "$victim"
  same "$(counts counted.json)" "$(counts named.json)" "the counts"
  same $(($(json created <named.json) - $(json cancelled <named.json))) "$(json stays_verified <named.json)" "stays in the plan"
  until_true 60 healthy
  maitre cluster reconcile
}

@test "the plan fits 80 columns, and a guest's name cannot steer the terminal" {
  MAITRE_PROVIDER=$(new_provider hotel Plaza)
  export MAITRE_PROVIDER
  maitre catalog put-offer "$MAITRE_PROVIDER" room Twin --price "GBP 90.00" --bucket-kind night --capacity 1 \
    --first-bucket 2047-01-01 --last-bucket 2047-12-31
  same "Twin has 4 units" "$(maitre units add Twin T08-T10 'The room under the roof')"
  maitre reserve create "Twin:30 Apr 2047:3" --for "$(printf 'Eve\033[2J 山田 and a very long name indeed')"
  maitre units block T10 "3 May 2047" --count 20 --reason Painting
  maitre plan "1 May 2047" --days 20 >"$BATS_TEST_TMPDIR/plan"
  [ "$(LC_ALL=C.UTF-8 wc -L <"$BATS_TEST_TMPDIR/plan")" -le 80 ]
  same 0 "$(grep -c $'\033' "$BATS_TEST_TMPDIR/plan")" "escape characters"
  matches '*T08       <Eve*T10                 #Painting*>*The room under the roof*' "$(tr '\n' ' ' <"$BATS_TEST_TMPDIR/plan")"
}

@test "a check-in warns of a dirty room, and the plan leaves out an amount that does not fit" {
  MAITRE_PROVIDER=$(new_provider hotel Lodge)
  export MAITRE_PROVIDER
  maitre catalog put-offer "$MAITRE_PROVIDER" room Cabin --price "GBP 90.00" --bucket-kind night --capacity 1 \
    --first-bucket 2020-01-01 --last-bucket 2099-12-31
  maitre units add Cabin C1
  maitre units clean C1 --dirty
  maitre reserve create "Cabin:$(date -u +%F):2" --for Ann
  matches '*warning: unit C1 has not been cleaned*' "$(maitre reserve check-in Ann)"
  run maitre reserve check-in Ann
  matches '*CHECKED_IN*' "$output"
  same 0 "$(grep -c 'it is now' <<<"$output")" "lines with a state"
  maitre reserve create "Cabin:1 May 2047:2" --for Benny
  matches '*C1 !      ?Benny             ?*' "$(maitre plan "1 May 2047")"
}
