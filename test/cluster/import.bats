#!/usr/bin/env bats
# Spreadsheets as people save them, imported with the command line.
load helpers

setup_file() { cluster_new 1; }
teardown_file() { cluster_end; }
setup() { cd "$BATS_TEST_TMPDIR" || return 1; }
teardown() { show_logs; }

# business KIND: a provider for this test.
business() {
  export MAITRE_PROVIDER="House $BATS_TEST_NUMBER $1"
  maitre catalog put-provider "$1" "$MAITRE_PROVIDER" --zone Europe/Berlin >/dev/null
}
day() { date -u -d "$1 days" +%F; }

# plan WHAT FILE OPTION...: the changes that an import would make, or its questions and problems.
plan() {
  local what=$1
  printf '%b' "$2" >file.csv
  shift 2
  maitre "$what" import file.csv --json "$@" 2>said |
    jq -r '[(.changes[] | "\(.offer): \(.words)"), (.questions[], .problems[], .unfit[] | .text)] | join (" | ")'
  grep -v ', line' said || true
}

@test "variants of a menu give the same dishes" {
  business restaurant
  local file clean='Soup: EUR 6.50, unlimited units, in Starters | Crème: EUR 1200.00, unlimited units, in Sweets'
  for file in 'Section,Dish,Price\nStarters,Soup,6.50\nSweets,Crème,1200\n' \
    'Karte, 2047;;\r\n;;\r\nKategorie;Gericht;Preis (€)\r\nStarters;Soup;6,50\r\nSweets;Cr\xe8me;1.200,-\r\nSumme;;1.206,50\r\n' \
    'Nom\tPrix\nStarters\t\nSoup\t6€50\nNom\tPrix\nSweets\nCrème\t1 200,00 €\n' \
    'item_id|item_name|category_name|price_eur\r1|Soup|Starters|6.5\r2|Crème|Sweets|1,200\r' \
    'No.,Nazwa,Kategoria,Cena\n1,Soup,Starters,"6,50"\n2,Crème,Sweets,1200\n3,Soup,Starters,"6,50"\n'; do
    [[ $file != *'\xe8'* ]] || file=${file/€/\\x80}
    same "$clean" "$(plan catalog "$file" --currency EUR)" "$file"
  done
}

@test "sizes, allergens, VAT and dishes with one name" {
  business restaurant
  local pizza='Funghi: EUR 6.00, unlimited units, options: Size: Klein, Groß 3.50'
  same "$pizza" "$(plan catalog 'Name;Preis Klein;Preis Groß\nFunghi;6,00;9,50\n' --currency EUR)"
  same "$pizza" "$(plan catalog 'Name;Size;Price\nFunghi;Klein;6,00\n;Groß;9,50\n' --currency EUR)"
  same 'Pie: EUR 9.00, unlimited units, VAT 7 %, allergens: eggs milk' "$(plan catalog 'Name;Preis;MwSt;Allergene\nPie;9 €;0,07;Milch, Eier\n')"
  matches '*"A, C" must be none, or some of*' "$(plan catalog 'Name;Preis;Allergene\nPie;9 €;A, C\n')"
  same 'Duck (kg): EUR 31.00, unlimited units | Pie: EUR 4.00, unlimited units' \
    "$(plan catalog 'item,price,price unit\nDuck,31€,kg\nLobster,on request,kg\nPie,4€,each\n')"
  matches 'Lamb (Curry): GBP 9.00*Lamb (Grill): GBP 12.00*' "$(plan catalog 'Course,Dish,Price\nCurry,Lamb,£9\nGrill,Lamb,£12\n')"
}

@test "what can be read in two ways is asked, and what cannot be read is named" {
  business hotel
  same 'What does the column "Seats" mean?' "$(plan catalog 'name,price,Seats\nLoft,£85,2\n')"
  same 'Which column has the name?' "$(plan catalog 'name_de,name_en,price\nDach,Loft,£85\n')"
  same 'In which currency are the prices?' "$(plan catalog 'name,price\nLoft,850 kr\n')"
  matches 'Is "£1,250" in line 2 a thousand*' "$(plan catalog 'name;price\nLoft;£1,250\n')"
  matches 'What comes first in the date*' "$(plan catalog 'name,price,from\nLoft,£85,03/04/2047\n')"
  same 'Which column has the price?' "$(plan catalog 'name,price per person\nLoft,£85\n')"
  matches '*"£85 per person" is not one price*' "$(plan catalog 'name,price\nLoft,£85 per person\n')"
  matches '*needs quotes*' "$(plan catalog 'name,price,description\nLoft,85,50\n' --currency EUR)"
  matches '*the price is missing; the file has name, view*' "$(plan catalog 'name,view\nLoft,sea\n')"
  printf 'name,price\nLoft,£85\nCellar,50-60\n' >some.csv
  run maitre catalog import some.csv --yes
  same 2 "$status" "$output"
  matches '*1 new*done' "$(maitre catalog import some.csv --yes --partial 2>/dev/null)"
}

@test "a row for each room makes types with named rooms, and an export changes nothing" {
  business hotel
  printf '%s\n' 'Zimmernr.;Zimmertyp;Preis;mit Frühstück;Personen;MwSt;von' '101;Doppel;90 €;110 €;2;7%;53693' \
    '102;Doppel;90 €;110 €;3;7%;53693' '201;Suite;150 €;;4;7%;1. Januar 2047' '202;Suite;180 €;;4;7%;01.01.2047' >rooms.csv
  matches '*Doppel*EUR 90.00, 2 units, 1 Jan 2047*for 3 people, VAT 7 %, Mit Frühstück EUR 110.00, rooms 101, 102*Suite 202*EUR 180.00*done' \
    "$(maitre catalog import rooms.csv --yes)"
  matches 'Twin: EUR 70.00, 2 units*rooms 301, 303 | Loft: *room 302' "$(plan catalog '301,Twin,vacant,70\n302,Loft,vacant,90\n303,Twin,vacant,70\n')"
  same '101 102 201 202' "$(maitre units list --json | jq -r '[.units[].name] | sort | join (" ")')"
  matches '*0 new, 0 to change, 3 as they are' "$(maitre catalog import rooms.csv)"
  maitre catalog list --csv >out.csv
  matches '*0 new, 0 to change, 3 as they are' "$(maitre catalog import out.csv)"
}

@test "bookings come with their prices, rooms and payments, and a second import doubles nothing" {
  business hotel
  printf 'room,type,price\n11,Double,£90\n12,Double,£90\n' >rooms.csv
  maitre catalog import rooms.csv --yes >/dev/null
  printf '%s\n' 'Ref,Guest,Room,Check-in,Check-out,Total,Paid,Status' "A1,Ann Daly,12,$(day -2),$(day +3),£400.01,£100,In house" \
    "A2,Ben Okri,12,$(day +3),$(day +6),£100,yes,Confirmed" "A3,Cara Lee,11,$(day +2),$(day +5),£270,,Confirmed" \
    "A4,Dev Rao,11,$(day +4),$(day +5),£90,,Confirmed" "A5,Eve Fox,11,$(day +4),$(day +5),£90,,Cancelled by guest" \
    "A6,Gus Hall,12,$(day -9),$(day -7),£180,,Checked out" >bookings.csv
  run maitre reserve import bookings.csv
  matches '*4 new*1 that do not fit*line 5, Dev Rao: Double is fully booked*nothing was changed*' "$output"
  same 0 "$(maitre reserve list --json | jq '.reservations | length')"
  # As if an import had been interrupted before the payments and rooms.
  run maitre reserve import bookings.csv --yes --column Paid=ignore
  same 4 "$status" "$output"
  run maitre reserve import bookings.csv --yes
  matches '*0 new, 2 to change, 2 as they are*' "$output"
  state() {
    maitre reserve list --json | jq -r '.reservations | sort_by (.contact.name) |
      map ("\(.contact.name) \(.stage) \(.total_minor) \(.due_minor) \(.assignments[0].units[0])") | join (", ")'
  }
  is_settled() {
    [ "$(state)" = 'Ann Daly checked_in 40001 30001 12, Ben Okri confirmed 10000 0 12, Cara Lee confirmed 27000 27000 11, Gus Hall completed 18000 18000 12' ]
  }
  until_true 20 is_settled || { state; false; }
  run maitre reserve import bookings.csv --yes
  matches '*0 new, 0 to change, 4 as they are*' "$output"
  maitre reserve list --csv >out.csv
  matches '*0 new, 0 to change, 4 as they are' "$(maitre reserve import out.csv --yes)"
  cut -d, -f2- bookings.csv | grep -v Dev >plain.csv
  matches '*0 new, 0 to change, 4 as they are' "$(maitre reserve import plain.csv --yes)"
  sed -i 's/£270,,Confirmed/£270,,Cancelled/' bookings.csv
  run maitre reserve import bookings.csv
  matches '*Cara Lee: the file says that it is cancelled, but it is booked here*' "$output"
}

@test "overlapping stays that have begun get the rooms that the file names" {
  business hotel
  printf 'room,type,price\n11,Double,£90\n12,Double,£90\n' >rooms.csv
  maitre catalog import rooms.csv --yes >/dev/null
  printf '%s\n' 'Guest,Room,Check-in,Check-out' "Ann Daly,12,$(day -3),$(day +2)" "Ben Okri,11,$(day -2),$(day +3)" >bookings.csv
  maitre reserve import bookings.csv --yes
  same 'Ann Daly 12, Ben Okri 11' "$(maitre reserve list --json |
    jq -r '.reservations | map ("\(.contact.name) \(.assignments[0].units[0])") | sort | join (", ")')"
}

@test "variants of a list of bookings give the same stay" {
  business hotel
  printf 'name,price,rooms,from\nDouble,€90,2,2047-01-01\nSingle,€60,1,2047-01-01\n' >rooms.csv
  maitre catalog import rooms.csv --yes >/dev/null
  local file clean='Double: Zoë Roth, 3 Apr 2047, 2 nights, 2 adults, EUR 170.00'
  for file in 'Guest name,Listing,Start date,End date,# of nights,# of adults,Earnings\nZoë Roth,Double,4/3/2047,4/5/2047,2,2,€170.00\n' \
    'Vorname;Nachname;Zimmer;Anreise;Abreise;Erwachsene;Preis pro Nacht\nZo\xeb;Roth;double;03.04.2047;05.04.2047;2;85,-\n' \
    'Réservations\n\nNom\tChambre\tArrivée\tNuits\tAdultes\tMontant\nZoë Roth\tDouble\t3 avril 2047\t2\t2\t170,00 €\nTotal\t\t\t2\t2\t170\n' \
    'name,stay in,arrival,departure,adults,total\nZoë Roth,Double,53785,53787,2,170\n'; do
    same "$clean" "$(plan reserve "$file")" "$file"
  done
  same 'What does the column "Price" mean?' "$(plan reserve 'Offer,Arrival,Nights,Price\nDouble,2047-04-03,2,85\n')"
  file='Guest,Listing,Arrival,Nights,Adults,Total\nZoë Roth,Cosy loft,2047-04-03,2,2,170\n'
  matches 'Which offer of * is "Cosy loft"?' "$(plan reserve "$file")"
  same "$clean" "$(plan reserve "$file" --offer 'Cosy loft=Double')"
  matches '*does not agree with the arrival*' "$(plan reserve 'Offer,From,To,Nights\nDouble,2047-04-03,2047-04-05,3\n')"
  matches '*must be in EUR*' "$(plan reserve 'Offer,From,Nights,Total\nDouble,2047-04-03,3,£200\n')"
}

@test "rows with one reference share neither amounts nor guests, and a reference of another booking is listed" {
  business hotel
  printf 'name,price,rooms,from\nDouble,€90,3,2047-01-01\n' >rooms.csv
  maitre catalog import rooms.csv --yes >/dev/null
  local top='Ref,Guest,Offer,Arrival,Nights,Total,Paid\n' ann='A1,Ann,Double,2047-05-01,2'
  matches '*Total: "510" is repeated for one reference*' "$(plan reserve "$top$ann,510,\n$ann,510,\n")"
  matches '*Paid: "200" is repeated*' "$(plan reserve "$top$ann,250,200\nA1,Ann,Double,2047-05-03,2,260,200\n")"
  same 'Double: Ann, 1 May 2047, 4 nights, EUR 510.00' "$(plan reserve "$top$ann,250,\nA1,Ann,Double,2047-05-03,2,260,\n")"
  matches '*Ann, 1 May 2047, 2 nights*Ben, 3 May 2047, 2 nights*' "$(plan reserve "$top$ann,250,\nA1,Ben,Double,2047-05-03,2,260,\n")"
  printf '%b' "$top$ann,250,\n" >first.csv
  maitre reserve import first.csv --yes >/dev/null
  matches 'Cara: its reference belongs to a booking of another guest*' "$(plan reserve "${top}A1,Cara,Double,2047-05-01,2,250,100\n")"
  matches 'Cara: its reference is booked here with other dates*' "$(plan reserve "${top}A1,Cara,Double,2047-09-01,2,250,\n")"
  maitre reserve cancel Ann >/dev/null
  matches 'Ann: its reference belongs to*' "$(plan reserve "${top}A1,Ann,Double,2047-05-01,3,250,\n")"
}

@test "the preview lists a stay that begins before its quota" {
  business hotel
  local terms=(--price 'EUR 90.00' --bucket-kind night --capacity 2 --first-bucket "$(day -1)" --last-bucket "$(day +30)")
  maitre catalog put-offer "$MAITRE_PROVIDER" quota Wing "${terms[@]}" >/dev/null
  maitre catalog put-offer "$MAITRE_PROVIDER" room Double "${terms[@]}" --quota "$MAITRE_PROVIDER/Wing" >/dev/null
  matches 'Ann: Wing is on sale only from*' "$(plan reserve "Guest,Offer,Arrival,Nights\nAnn,Double,$(day -3),6\n")"
}
