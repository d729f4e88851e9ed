# The sample town's past and coming bookings, orders and payments. Sourced by scripts/town, after businesses.sh.
# shellcheck shell=bash disable=SC2154 # it uses their variables

first_names=(Amara Bruno Chloe Dmitri Elif Farid Greta Hugo Imani Jonas Keiko)
last_names=(Abbott Brandt Costa Dubois Eriksen Fraser García Haddad Iqbal Jansen Kowalski Larsen Müller)
guests=0

# Sets $contact to the options that name the next guest.
next_guest() {
  guests=$((guests + 1))
  contact=(--name "${first_names[guests % 11]} ${last_names[guests % 13]}" --telephone "01632 960$((200 + guests))")
}

# stays OFFER ADULTS FIRST-DAY: one room's stays, with short gaps, until three weeks from now.
stays() {
  local at=$3 length id extras
  while [ "$at" -lt 21 ]; do
    next_guest
    length=$((2 + guests * 7 % 4)) extras=()
    [ $((guests % 3)) != 0 ] || extras=(--extras breakfast)
    id=$(run reservation reserve create "$1:$(day "$at"):$length" --adults "$2" "${extras[@]}" "${contact[@]}") || exit 1
    if [ $((at + length)) -lt 0 ] || [ $((guests % 4)) = 0 ]; then step pay create "$id" desk; fi
    [ "$at" -ge 0 ] || step reserve check-in "$id"
    [ $((at + length)) -ge 0 ] || step reserve check-out "$id"
    at=$((at + length + guests % 3 + (at > 7 ? 3 : 0)))
  done
}

hotel_stays() {
  step units block 112 "$(day 2)" --count 3 --reason Painting --provider "$hotel"
  for at in -14 -13 -12 -11 -9 -6 0; do stays "$double" 2 "$at"; done
  for at in -14 -5; do stays "$family" 3 "$at"; done
  for at in -13 0; do stays "$single" 1 "$at"; done
  step units clean {101..109} 112 201 202 {205..208} --provider "$hotel"
  step units clean 110 204 --dirty --provider "$hotel"
}

# The hotel is filled beside the other businesses, whose guests take the names that follow its own.
log=$log.hotel hotel_stays &
hotel_job=$! guests=67

for at in -3 -2 -1 0 1 2; do
  for party in 2@18:00 4@18:30 2@19:00 3@19:30 2@20:30; do
    next_guest
    people=${party%@*} slot=$(($(date -d "$(day "$at") ${party#*@}" +%s) / 1800))
    step reserve create "The Copper Pot/Table for $((people + people % 2)):$slot:3:1:$people" "${contact[@]}"
  done
done
for at in 0 1 2 3; do
  next_guest
  step reserve create "$court:$(($(date -d "$(day "$at") 18:00" +%s) / 1800)):2" "${contact[@]}"
done
next_guest
step reserve create "$great_hall:$(($(date -d "$(day 1) 14:00" +%s) / 1800)):8" "${contact[@]}"

for events in "accept prepare ready collect" "accept prepare ready collect" "accept prepare ready" "accept prepare" accept; do
  next_guest
  id=$(run order order place "$kitchen" "${dishes[7 + guests % 12]}:2" "${dishes[19 + guests % 21]}:1" \
    --tip-minor $((guests % 3 * 100)) "${contact[@]}") || exit 1
  [ "$events" = accept ] || step pay create "$id" desk
  for event in $events; do step order advance "$id" "$event"; done
done

wait "$hotel_job" || exit 1
step auth set-profile guest --name "Robin Hale" --telephone "01632 960199"
step pay enter guest --amount "GBP 1500.00" --note "A welcome to the sample town"
step reserve create "$double:$(day 24):2" --adults 2 --rate-plan bb --customer guest --name "Robin Hale"
step series create "$court:$(day 2) 19:00:2" "$(day 23)" --unit A --rate-plan member --customer guest --name "Robin Hale"
step series create "$hall/East half:$(day 3) 19:00:4" "$(day 38)" --name "Saltmouth Choir"
