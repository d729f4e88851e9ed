#!/usr/bin/env bats
# One reservation over providers of different shards: all of it or nothing, whoever dies in between.
load helpers

setup_file() {
  cluster_new 3 --faults
  ALICE=$(user_token alice)
  BOB=$(user_token bob)
  export ALICE BOB
}
teardown_file() { cluster_end; }
teardown() { show_logs; }

row() { call avail check "$1:$2" | json "rows.0.$3"; }
row_is() { [ "$(row "$1" "$2" "$3")" = "$4" ]; }
shard_of() { ask shard cluster where --id "$1"; }

# elsewhere SHARD...: a new provider in none of these shards.
elsewhere() {
  local n group
  for n in {1..300}; do
    group="$BATS_TEST_NUMBER elsewhere $n"
    [[ " $* " == *" $(ask shard cluster where --group "$group") "* ]] || { new_provider band Elsewhere --group "$group"; return; }
  done
  echo "no provider elsewhere" >&2
  return 1
}

# pair [OPTION ...]: a hall and a band of different shards, in $hall and $music.
pair() {
  hotel=$(new_provider hotel Bellevue)
  band=$(elsewhere "$(shard_of "$hotel")")
  hall=$(new_offer "$hotel" --kind hall "$@")
  music=$(new_offer "$band" --kind band "$@")
}
# The part of the newest booking that the band sees.
part() { ask reservations.0.reservation reserve list --provider "$band"; }
part_is() { [ "$(ask reservations.0.state reserve list --provider "$band")" = "$1" ]; }

@test "booked at once: the customer has one booking, each provider sees its own part" {
  pair
  id=$(as "$ALICE" ask reservation reserve create "$hall:3" "$music:3" --mode book)
  same 1/1 "$(row "$hall" 3 confirmed)/$(row "$music" 3 confirmed)"
  same 2000 "$(as "$ALICE" ask reservation.total_minor reserve get "$id")"
  same 2 "$(as "$ALICE" ask 'reservation.items.#' reserve get "$id")"
  same "$music" "$(as "$ALICE" ask reservation.items.1.offer reserve get "$id")"
  same 1 "$(as "$ALICE" ask 'reservations.#' reserve list)"
  until_true 10 part_is confirmed
  same "$id" "$(ask reservations.0.whole reserve list --provider "$band")"
  same 1000 "$(ask reservations.0.total_minor reserve list --provider "$band")"
  as "$ALICE" refused 4 PART_OF_ANOTHER reserve cancel "$(part)"
  same cancelled "$(as "$ALICE" ask state reserve cancel "$id")"
  until_true 10 part_is cancelled
  same 0/0 "$(row "$hall" 3 confirmed)/$(row "$music" 3 confirmed)"
}

@test "a quote covers both shards and takes nothing; a total that has changed is refused" {
  pair
  same 2000 "$(as "$ALICE" ask total_minor reserve quote "$hall:3" "$music:3")"
  matches '*total: GBP 20.00*cancelling:*free*' "$(as "$ALICE" maitre reserve quote "$hall:3" "$music:3")"
  as "$ALICE" refused 4 SOLD_OUT reserve quote "$hall:3" "$music:3:1:1000"
  same 0/0 "$(row "$hall" 3 confirmed)/$(row "$music" 3 confirmed)"
  as "$ALICE" refused 4 PRICE_CHANGED reserve create "$hall:3" "$music:3" --expected-total 10.00
  until_true 10 row_is "$music" 3 confirmed 0
  id=$(as "$ALICE" ask reservation reserve create "$hall:3" "$music:3" --expected-total 20.00)
  same "$music" "$(as "$ALICE" ask lines.1.offer reserve quote-move "$id" "$hall:3" "$music:3:2")"
  same 2000 "$(as "$ALICE" ask lines.1.amount_minor reserve quote-move "$id" "$hall:3" "$music:3:2")"
  same 1000 "$(as "$ALICE" ask total_minor reserve quote-move "$id" "$hall:3")"
  same 'fee: GBP 0.00' "$(as "$ALICE" maitre reserve quote-cancel "$id")"
  same 3000 "$(as "$ALICE" ask total_minor reserve move "$id" "$hall:3" "$music:3:2" --expected-total 30.00)"
}

@test "a provider that a move adds finds the booking by the guest's reference" {
  pair
  id=$(as "$ALICE" ask reservation reserve create "$hall:3")
  reference=$(as "$ALICE" ask reference reserve move "$id" "$hall:3" "$music:3")
  until_true 10 part_is confirmed
  same "$(part)" "$(ask reservations.0.reservation reserve list --provider "$band" --find "$reference")"
}

@test "paid in one go: each provider gets what is his, and gives back what he withdraws" {
  hotel=$(new_provider hotel Bellevue --group "the square")
  choir=$(new_provider band Choir --group "the square")
  band=$(elsewhere "$(shard_of "$hotel")")
  hall=$(new_offer "$hotel" --kind hall)
  music=$(new_offer "$band" --kind band)
  songs=$(new_offer "$choir" --kind band)
  call pay enter alice --amount "GBP 50.00" >/dev/null
  id=$(as "$ALICE" ask reservation reserve create "$hall:7" "$songs:7" "$music:7" --mode hold)
  run as "$ALICE" maitre pay create "$id" wallet
  same 0 "$status" "$output"
  matches "*Bellevue: authorized: GBP 10.00*Choir: authorized: GBP 10.00*Elsewhere: authorized: GBP 10.00*" "$output"
  as "$ALICE" refused 4 NOTHING_DUE pay create "$id" wallet
  as "$ALICE" call reserve confirm "$id" >/dev/null
  until_true 10 part_is confirmed
  paid() { [ "$(ask accounts.0.balance_minor pay account "$1")" = "$2" ]; }
  for each in "$hotel" "$choir" "$band"; do until_true 10 paid "$each" 1000; done
  run as "$ALICE" maitre pay bill "$id"
  matches "price GBP 30.00, due GBP 0.00*Elsewhere: price GBP 10.00, paid GBP 10.00*" "$output"
  call reserve cancel "$(part)" >/dev/null
  until_true 10 paid "$band" 0
  until_true 10 paid alice 3000
  paid "$hotel" 1000
}

@test "held, confirmed, released, prolonged and expired: the other shard follows" {
  pair
  id=$(ask reservation reserve create "$hall:1" "$music:1" --mode hold)
  same 1/1 "$(row "$hall" 1 held)/$(row "$music" 1 held)"
  until_true 10 part_is held
  call reserve prolong "$id" --hold-ttl-ms 900000 >/dev/null
  same confirmed "$(ask state reserve confirm "$id")"
  until_true 10 row_is "$music" 1 confirmed 1
  id=$(ask reservation reserve create "$hall:2" "$music:2" --mode hold)
  same released "$(ask state reserve release "$id")"
  until_true 10 row_is "$music" 2 held 0
  id=$(ask reservation reserve create "$hall:2" "$music:2" --mode hold --hold-ttl-ms 1000)
  until_true 10 row_is "$music" 2 held 0
  same expired "$(state_of "$id")"
  part_is expired
}

@test "sold out on either side, closed, or too many for one customer: nothing is taken anywhere" {
  pair --customer-limit 2
  call reserve create "$music:5" --mode book >/dev/null
  call reserve create "$hall:6" --mode book >/dev/null
  as "$ALICE" refused 4 SOLD_OUT reserve create "$hall:5" "$music:5" --mode book
  same "$music" "$(refusal offer)"
  as "$ALICE" refused 4 SOLD_OUT reserve create "$hall:6" "$music:6" --mode book
  same "$hall" "$(refusal offer)"
  until_true 10 row_is "$music" 6 confirmed 0
  same 0 "$(row "$hall" 5 confirmed)"
  as "$ALICE" call reserve create "$hall:7" "$music:7" --mode book
  as "$ALICE" call reserve create "$music:8" "$hall:8" --mode book
  as "$ALICE" refused 4 USER_LIMIT reserve create "$hall:9" "$music:9" --mode book
  call catalog set-state "$music" closed >/dev/null
  as "$BOB" refused 4 CLOSED reserve create "$hall:9" "$music:9" --mode book
  same 0 "$(row "$hall" 9 confirmed)"
}

@test "a provider takes its own part out; with the last one the booking ends" {
  pair
  id=$(as "$ALICE" ask reservation reserve create "$hall:1" "$music:1" --mode book)
  until_true 10 part_is confirmed
  same cancelled "$(ask state reserve cancel "$(part)")"
  same 0 "$(row "$music" 1 confirmed)"
  left() { [ "$(as "$ALICE" ask 'reservation.items.#' reserve get "$id")" = "$1" ]; }
  until_true 10 left 1
  same "$music" "$(as "$ALICE" ask reservation.withdrawn.0.offer reserve get "$id")"
  same 1000 "$(as "$ALICE" ask reservation.total_minor reserve get "$id")"
  same confirmed "$(as "$ALICE" ask reservation.state reserve get "$id")"
}

@test "confirmed in part; its provider moves his side, and checks the guest in: the customer sees it" {
  pair
  id=$(as "$ALICE" ask reservation reserve create "$hall:1" "$music:1" --mode hold)
  same confirmed "$(as "$ALICE" ask state reserve confirm "$id" --items "$hall:1")"
  until_true 10 row_is "$music" 1 held 0
  same 1000 "$(as "$ALICE" ask reservation.total_minor reserve get "$id")"
  id=$(as "$ALICE" ask reservation reserve create "$hall:2" "$music:2" --mode book)
  until_true 10 part_is confirmed
  call reserve move "$(part)" "$music:3" >/dev/null
  sees() { [ "$(as "$ALICE" ask "reservation.$1" reserve get "$id")" = "$2" ]; }
  until_true 10 sees items.1.first 3
  call reserve check-in "$(part)" >/dev/null
  until_true 10 sees stages.1 checked_in
  as "$ALICE" refused 4 CHECKED_IN reserve cancel "$id"
}

@test "moved: to other slots, to another provider elsewhere, and on failure all stays as it was" {
  pair --customer-limit 1
  id=$(as "$ALICE" ask reservation reserve create "$hall:1" "$music:1" --mode book)
  as "$ALICE" call reserve move "$id" "$hall:2" "$music:2" >/dev/null
  until_true 10 row_is "$music" 1 confirmed 0
  same 1/1 "$(row "$hall" 2 confirmed)/$(row "$music" 2 confirmed)"
  call reserve create "$music:3" --mode book >/dev/null
  as "$ALICE" refused 4 SOLD_OUT reserve move "$id" "$hall:3" "$music:3"
  same 2 "$(as "$ALICE" ask reservation.items.0.first reserve get "$id")"
  until_true 10 row_is "$hall" 3 confirmed 0
  strings=$(new_offer "$(elsewhere "$(shard_of "$hall")" "$(shard_of "$music")")" --kind band)
  as "$ALICE" call reserve move "$id" "$hall:4" "$strings:4" >/dev/null
  same 1/1 "$(row "$hall" 4 confirmed)/$(row "$strings" 4 confirmed)"
  until_true 10 row_is "$music" 2 confirmed 0
  as "$ALICE" call reserve move "$id" "$hall:5" >/dev/null
  until_true 10 row_is "$strings" 4 confirmed 0
  same 1 "$(as "$ALICE" ask 'reservation.items.#' reserve get "$id")"
  same 1000 "$(as "$ALICE" ask reservation.total_minor reserve get "$id")"
  as "$ALICE" call reserve move "$id" "$music:6" >/dev/null
  same 0/1 "$(row "$hall" 5 confirmed)/$(row "$music" 6 confirmed)"
  as "$ALICE" call reserve cancel "$id" >/dev/null
  until_true 10 row_is "$music" 6 confirmed 0
}

# The two sides have the same: nobody holds the hall without the music.
even() { [ "$(row "$hall" "$1" confirmed)" = "$(row "$music" "$1" confirmed)" ]; }

# bats test_tags=long
@test "killed before and after each word between the shards: both or neither, and the call has an answer" {
  pair
  slot=0
  for side in "$hall" "$music"; do
    for point in send.ask.before send.ask.after receive.asked receive.asked,after:1 send.answer.before send.answer.after; do
      slot=$((slot + 1))
      node=$(leader_of "$side")
      pid=$(node_pid "$node")
      # A late word about the booking before may end it before it has answered.
      call node fail "$node" "${point%,*}" "crash,once${point#"${point%,*}"}" >/dev/null || until_true 10 gone "$pid"
      call reserve create "$hall:$slot" "$music:$slot" --mode book >/dev/null
      until_true 10 even "$slot"
      same 1 "$(row "$hall" "$slot" confirmed)" "booked at $point"
      if gone "$pid"; then
        cluster start "$node"
        healthy
      else
        call node fail "$node" "${point%,*}" off >/dev/null
      fi
    done
  done
  same 12 "$slot"
}

# bats test_tags=long
@test "eight shards at once" {
  shards=() offers=()
  for _ in {1..8}; do
    provider=$(elsewhere "${shards[@]}")
    shards+=("$(shard_of "$provider")")
    offers+=("$(new_offer "$provider")")
  done
  items=("${offers[@]/%/:1}")
  id=$(ask reservation reserve create "${items[@]}" --mode book)
  same 8 "$(ask 'reservation.items.#' reserve get "$id")"
  for offer in "${offers[@]}"; do same 1 "$(row "$offer" 1 confirmed)"; done
  call reserve cancel "$id" >/dev/null
  for offer in "${offers[@]}"; do until_true 10 row_is "$offer" 1 confirmed 0; done
}
