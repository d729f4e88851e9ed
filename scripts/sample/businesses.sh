# The sample town's businesses and what they sell. Sourced by scripts/town.
# shellcheck shell=bash disable=SC2154,SC2034 # scripts/town and bookings.sh share its variables

from=$(day -21) to=$(day 400)
hour=$(($(date -u -d "$from" +%s) / 3600))
nights=(--bucket-kind night --first-bucket "$from" --last-bucket "$to")
# Opening hours bind timed slots, but not offers that are sold by the hour.
slots=(--slot-minutes 30 --first-bucket $((hour * 2)) --last-bucket $(((hour + 10100) * 2)))

photo() { step photo add "$1" "$sample/pictures/$2.webp" --caption "$3"; }
offer() { run id catalog put-offer "$@" --currency GBP; }
provider() { # SHORT-NAME PICTURE CAPTION KIND NAME [OPTION ...]
  local id
  id=$(run id catalog put-provider "${@:4}" --zone "$TZ") || exit 1
  step catalog set-short-name "$id" "$1"
  photo "$id" "$2" "$3"
  printf '%s\n' "$id"
}

hotel=$(provider seaview hotel "A white house on the quay, with sailing boats" hotel Seaview --owner "$hotelier" \
  --group fair --description "Twenty-one rooms above the harbour. Breakfast from seven." \
  --address "1 Quay Street, Saltmouth" --telephone "+44 1632 960100" --tax-number GB000000000) || exit 1

room() { # PICTURE NUMBERS NAME DESCRIPTION [OPTION ...]
  local id
  id=$(offer "$hotel" room "$3" --description "$4" "${nights[@]}" --tax-rate 20% --guests "${@:5}") || exit 1
  step units add "$id" "$2"
  step catalog extra "$id" breakfast --name Breakfast --price 12.00 --per person_night --tax-rate 20%
  step catalog extra "$id" parking --name Parking --price 8.00 --per night --tax-rate 20%
  photo "$id" "$1" "$3 with a window to the sea"
  printf '%s\n' "$id"
}
double=$(room double 101-112 "Double room" "A wide bed, a shower and a view of the harbour." \
  --price-minor 9000 --capacity 12 --people 2 --cancel-window-buckets 1) &&
  family=$(room family 201-204 "Family room" "A double bed and two beds for children." \
    --price-minor 14000 --capacity 4 --people 4 --cancel-window-buckets 2 --cancel-fee-minor 2500) &&
  single=$(room single 205-208 "Single room" "Small and quiet, with a desk." \
    --price-minor 6500 --capacity 4 --people 1 --cancel-hour 18) &&
  room suite 301 "Harbour suite" "The whole top floor, with a balcony." \
    --price-minor 24000 --capacity 1 --people 3 --approval >/dev/null || exit 1
for id in "$double" "$family"; do
  step catalog rate-plan "$id" bb --name "Bed and breakfast" --adult 10.00 --includes breakfast
  step catalog rate-plan "$id" saver --name Saver --percent -10 --cancellation non-refundable --deposit 30%
done
step catalog promotion put "$hotel" WELCOME --percent 10

band=$(provider harbour-quartet band "A piano, drums and a double bass on a stage" band "The Harbour Quartet" \
  --owner "$hotelier" --group fair --description "Jazz for weddings and long evenings." --telephone "+44 1632 960101") &&
  offer "$band" band "An evening of music" --price-minor 85000 --capacity 1 "${nights[@]}" --customer-limit 2 \
    --resources Band >/dev/null &&
  offer "$band" band "A whole wedding day" --price-minor 160000 --capacity 1 "${nights[@]}" --resources Band \
    --approval --deposit 25% >/dev/null &&
  hall=$(provider corn-exchange hall "Rows of chairs under arched windows" conference_hall "Corn Exchange" \
    --owner "$hotelier" --description "A hall for 120 people, whole or in halves." --address "Market Square, Saltmouth" \
    --telephone "+44 1632 960102" --times "mon tue wed thu fri sat sun 08:00-23:00") &&
  great_hall=$(offer "$hall" hall "Great hall" --price-minor 2250 --capacity 1 "${slots[@]}" --least-buckets 2) &&
  club=$(provider riverside-courts court "An indoor tennis court" sports_club "Riverside Courts" --owner "$hotelier" \
    --description "Tennis and badminton, indoors." --address "Mill Lane, Saltmouth" --telephone "+44 1632 960103" \
    --times "mon tue wed thu fri sat sun 07:00-22:00") &&
  court=$(offer "$club" sport "Tennis court" --price-minor 900 --capacity 3 "${slots[@]}" --least-buckets 2 --guests \
    --prices "12.00 mon tue wed thu fri 17:00-22:00") || exit 1
step units add "$court" A B C
step catalog rate-plan "$court" member --name "Members' price" --percent -50 --group Members
step catalog group-rule "$court" Members --days-ahead 90
step catalog group-rule "$court" "" --days-ahead 14
step groups add "$club" Members guest
offer "$club" sport "Beginners' class" --price-minor 400 --capacity 8 "${slots[@]}" --guests --resources C \
  --sessions "wed sat 10:00-11:00" >/dev/null
step catalog use "$great_hall" --resources "East half,West half" --after-minutes 60
for half in "East half" "West half"; do
  offer "$hall" hall "$half" --price-minor 1250 --capacity 1 "${slots[@]}" --least-buckets 2 --resources "$half" \
    --after-minutes 30 >/dev/null
done

# It has no opening hours, so that visitors can order at any time of day.
kitchen=$(provider copper-pot restaurant "Two laid tables under copper lamps" restaurant "The Copper Pot" \
  --owner "$cook" --description "Home cooking, to eat in or to take away. The code WELCOME takes 10% off." --address "7 Fore Street, Saltmouth" \
  --telephone "+44 1632 960104" --sections Starters,Mains,Sides,Desserts,Drinks --turn-times 2:90,4:120,8:150 \
  --guest-orders 20 --delivery-zones TQ8:150:1200,TQ7+TQ9:350:2000 --orders-per-quarter 20 --ready-minutes 25) || exit 1
step catalog promotion put "$kitchen" WELCOME --percent 10 --for-orders
step catalog add-members "$kitchen" courier:courier
for seats in 2 4 8; do
  id=$(offer "$kitchen" table "Table for $seats" --people "$seats" --capacity 3 --price-minor 0 "${slots[@]}" --guests) || exit 1
  step units add "$id" "${seats}1-${seats}3"
done
step catalog shift "$kitchen" Lunch --period 12:00-15:00 --turn-times 2:60,8:90
step tables combine "$kitchen" 21 22
dishes=()
while IFS='|' read -r section name price allergens description picture options <&3; do
  takeaway_vat=20%
  [ "$section" != Desserts ] || takeaway_vat=0% # cold food
  id=$(offer "$kitchen" dish "$name" --price-minor "${price/./}" --section "$section" --allergens "$allergens" \
    --description "$description" --tax-rate "$takeaway_vat" --eat-in-tax-rate 20% --guests \
    ${options:+--options "$options"}) || exit 1
  [ -z "$picture" ] || photo "$id" "$picture" "$name"
  dishes+=("$id")
done 3<"$sample/menu.txt"
