#!/usr/bin/env bats
# An import asks about an implausible result before it writes, and does not stop a file that is only unusual.
load helpers

setup_file() { cluster_new 1; }
teardown_file() { cluster_end; }
setup() { cd "$BATS_TEST_TMPDIR" || return 1; }
teardown() { show_logs; }

business() {
  export MAITRE_PROVIDER="House $BATS_TEST_NUMBER"
  maitre catalog put-provider "$1" "$MAITRE_PROVIDER" --zone UTC >/dev/null
}
day() { date -u -d "$1 days" +%F; }
rows() { printf '%s\n' "$@" >file.csv; }

# import WHAT OPTION...: prints how many were written, the questions with their answers, the notes and the changes.
import() {
  maitre "$1" import file.csv --json --yes "${@:2}" | jq -r '["wrote \(.written)",
    (.questions[] | .text, (.choices[] | "--\(.option) \(.value)")),
    (.notes[] | "lines \(.lines | map (tostring) | join (",")): \(.text)"), .changes[].words] | join (" | ")'
}

# at_terminal WHAT OPTION...: prints what a person sees up to the first question, which gets no answer.
at_terminal() { script -qec "'$MAITRED_BIN/maitre' $1 import file.csv ${*:2}" /dev/null <<<'' | tr -s '\r\n ' ' '; }

# hotel TYPE,ROOM...
hotel() {
  business hotel
  rows Type,Room,Price "${@/%/,€100}"
  maitre catalog import file.csv --yes >/dev/null
}

@test "no decimal mark imports a price at a thousandth without a question" {
  business restaurant
  rows 'Name;Price' 'Tea;40 TL' 'Bun;62,50 TL' 'Soup;220 TL' 'Platter;1,450 TL' 'Wine;3.000 TL'
  matches 'wrote 0 | Is "1,450 TL" in line 5 *--decimal mixed*' "$(import catalog)"
  matches 'wrote 0 | "3.000 TL" in line 6 is read as TRY 3.00,*mixed | --outliers keep*' "$(import catalog --decimal point)"
  matches 'wrote 0 | "1,450 TL" in line 5 is read as TRY 1.45,*' "$(import catalog --decimal comma)"
  matches 'wrote 5 |*TRY 62.50*TRY 1450.00*TRY 3000.00*' "$(import catalog --decimal mixed)"
  matches 'wrote 1 | lines 6: Check*lines 6: *cost now*' "$(import catalog --decimal point --outliers keep)"
  matches '*outliers must be keep*' "$(import catalog --outliers drop 2>&1)"
}

@test "sizes and choices are checked like prices" {
  business restaurant
  rows 'Name;Price' 'Soup;220 TL' 'Platter;1,450 TL' 'Wine;Glass 400 / Bottle 3.000'
  matches 'wrote 0 |*in line 4 is read as TRY 3.00,*' "$(import catalog --decimal point)"
  rows 'Name;Price;Options' 'Soup;220.50 TL;' 'Toast;400 TL;Caviar +2.000'
  matches 'wrote 0 |*in line 3 is read as TRY 2.00,*' "$(import catalog)"
  matches 'wrote 2 |*Caviar +2000.00*' "$(import catalog --decimal mixed)"
}

@test "unusual prices are imported, and only those far from all others get a note" {
  business restaurant
  rows 'Name;Price' 'Ketchup;€0.30' 'Tea;€2.50' 'Soup;€6.50' 'Steak;€28' 'Champagne;€450'
  matches 'wrote 5 | lines : New offers*' "$(import catalog)"
  echo 'Magnum;€12,000' >>file.csv
  matches 'wrote 1 | lines 7: *far above*"€12,000" in line 7*' "$(import catalog)"
  rows 'Name;Price' 'Pho;45000' 'Rice;50' 'Rolls;30000'
  matches 'wrote 3 | lines 3: *far below*' "$(import catalog --currency VND)"
  rows 'Name;Price' 'Dates;1.250' 'Lamb;95' 'Feast;120'
  matches 'wrote 3 |*KWD 1.250*' "$(import catalog --currency KWD --decimal point)"
  rows 'Name;Price' 'Bun;€2.500' 'Pie;€9.000' 'Cognac;€1,200.000'
  matches 'wrote 3 |*EUR 2.50*' "$(import catalog --decimal point)"
  rows 'Name;Price' 'Roll;€2.500' 'Tart;€9.000' 'Caviar;€450'
  matches 'wrote 3 | lines 2,3: Check*' "$(import catalog --decimal point)"
  rows 'Name;Price' 'Scone;€2.500' 'Flan;€9.000' 'Jeroboam;€1,200'
  matches 'wrote 3 |*lines 2,3: Check*' "$(import catalog --decimal point)"
}

@test "ignored columns with the names of offers, with prices or with the business are pointed out" {
  business restaurant
  rows Name,Price Duck,€9 Rice,€3
  import catalog
  rows Name,Till,Price Ente,Duck,9 Reis,Rice,3
  matches '*"Till" has names of your offers*line 2*Number:*' "$(at_terminal catalog)"
  matches '*Note, line 2: The column "Till"*2 new*done*' "$(at_terminal catalog --yes)"
  rows Name,With,Price Merlot,Duck,6 Sake,Rice,5
  matches 'wrote 2 | lines 2: The column "With"*' "$(import catalog)"
  rows Name,Origin,Price 'Hot duck,Duck,9' 'Hot rice,Rice,3'
  matches 'wrote 2 |*' "$(import catalog)"
  rows Name,Price,Data 'Gin,8,"{""price"":14}"' 'Rum,8,"{""rank"":14}"' 'Port,8,Glass 8 / Bottle 30'
  matches 'wrote 3 | lines 2,4: The column "Data" seems to have prices*' "$(import catalog)"
  rows Name,Price,Lunes,Kilos Wings,9.50,8.50,0.25 Ribs,14.00,,0.40
  matches 'wrote 2 | lines 2: The column "Lunes" seems to have prices. They are not imported. | lines : Prices*' \
    "$(import catalog)"
  rows Name,Price,Where "Jam,2,$MAITRE_PROVIDER" Ham,4,Annex
  matches 'wrote 2 | lines 3: Check that these rows are yours*' "$(import catalog)"
}

@test "a column with the hotel's rooms is asked about, whatever its heading" {
  hotel Cabin,North Cabin,South 'Cabin,Old Barn' Loft,Top
  for heading in Name Number Unid.; do
    rows "Offer,$heading,Arrival,Nights,Booker" "Cabin,South,$(day 10),2,Ana" "Cabin,North,$(day 11),2,Rui"
    matches "wrote 0 |*--column $heading=room*" "$(import reserve)"
  done
  rows Guest,Offer,Unid.,Arrival,Nights "Ana,Cabin,South,$(day 10),2"
  matches 'wrote 0 |*"South" in line 2*--column Unid.=room*' "$(import reserve)"
  matches 'wrote 1 |*room South' "$(import reserve --column Unid.=room)"
  rows Guest,Offer,Unid.,Arrival,Nights "Bo,Cabin,Old Barn,$(day 20),2"
  matches 'wrote 0 |*--column Unid.=room*' "$(import reserve)"
  matches 'wrote 1 |*2 nights' "$(import reserve --column Unid.=ignore)"
  rows Guest,Offer,Unid.,Wish,Arrival,Nights,Total "Cy,Loft,Top,Cabin,$(day 20),2,20000"
  matches 'wrote 1 | lines 2: Check these totals*count as unpaid*lines 2: The column "Wish"*' "$(import reserve)"
  rows Guest,Offer,Wish,Arrival,Nights "Di,Cabin,South,$(day 30),2" "Ed,Cabin,,$(day 30),2"
  matches 'wrote 2 | lines 2: The column "Wish"*' "$(import reserve)"
}

@test "small numbers that follow the room types are asked about as rooms" {
  hotel Twin,1 Twin,2 Suite,3 Suite,4
  rows Guest,Offer,Key,Cots,Arrival,Nights "Al,Twin,2,1,$(day 1),1" "Bo,Suite,4,1,$(day 2),1" "Cy,Twin,1,2,$(day 3),1" \
    "Di,Suite,3,2,$(day 4),1" "Ed,Twin,2,1,$(day 5),1"
  matches '*"Key" has names of your rooms*Number:*' "$(at_terminal reserve)"
  matches 'wrote 5 | lines 2: The column "Key"*' "$(import reserve)"
}

@test "a reference that does not identify is asked about, but that of a group is not" {
  hotel Twin,101 Twin,102 Twin,103
  rows Reference,Guest,Arrival,Nights "Party,Al,$(day 40),2" "Party,Bo,$(day 40),3" "Party,Cy,$(day 41),1"
  matches 'wrote 3 |*' "$(import reserve)"
  rows Folio,Reference,Guest,Arrival,Nights "F71,direct,Di,$(day 1),2" "F85,direct,Ed,$(day 9),2"
  matches '*"direct" in lines 2 and 3*1 Folio*Number:*' "$(at_terminal reserve)"
  matches 'wrote 2 | lines 3: Unrelated*' "$(import reserve)"
  matches 'wrote 0 | lines 3: Unrelated*' "$(import reserve)"
  echo "F90,direct,Flo,$(day 20),2" >>file.csv
  matches 'wrote 1 |*Flo*' "$(import reserve --column Folio=reference)"
  rows 'Guest ID,Arrival,Nights' "G7,$(day 60),2"
  matches 'wrote 1 | lines 2: *may identify the guest*' "$(import reserve)"
}

@test "the stays of two houses are not booked into one" {
  hotel Villa,Villa
  rows Guest,Site,Arrival,Nights
  for week in {1..9}; do
    printf '%s\n' "Al,1,$(day $((7 * week))),3" "Bo,2,$(day $((7 * week + 1))),3" >>file.csv
  done
  matches '*Many stays overlap, as in lines 2 and 3*Number:*' "$(at_terminal reserve)"
  matches '*Note, line 3: Many stays overlap*' "$(maitre reserve import file.csv 2>&1)"
  matches 'wrote 9 |*Bo*' "$(import reserve --column Site=offer --offer 1= --offer 2=Villa)"
}

@test "an ignored column of bookings is pointed out by what its values are" {
  hotel Twin,101 Twin,102
  local case value meaning number=0
  for case in 'canceled|cancellations' 'paid at the portal|payment statuses' 'in house|statuses' 'a@b.example|e-mail' \
    '(030) 555 01 02|long numbers' '2|small numbers' 'false|yes or no' 'QX77A|codes' 'arrives late with a dog|texts'; do
    IFS='|' read -r value meaning <<<"$case"
    rows Guest,Arrival,Nights,Xy "Al $((++number)),$(day "$number"),1,$value"
    matches "wrote 1 | lines 2: The column \"Xy\" has $meaning*" "$(import reserve)"
  done
  rows Guest,Arrival,Nights,Xy "Bo,$(day 30),1,accepted" "Cy,$(day 30),1,declined"
  matches '*"declined" in line 3*Number:*' "$(at_terminal reserve)"
  matches 'wrote 1 |*Bo*' "$(import reserve --column Xy=state)"
  rows Guest,Arrival,Nights,Xy "Di,$(day 40),1,true" "Ed,$(day 41),1,false" "Flo,$(day 42),1,true"
  matches '*"false" in line 3*Number:*' "$(at_terminal reserve)"
  rows Guest,Arrival,Nights,Adults,Xy "Di,$(day 40),1,2,0" "Ed,$(day 41),1,2,1" "Flo,$(day 42),1,1,0"
  matches '*"1" in line 3*the status*Number:*' "$(at_terminal reserve)"
}

@test "the names of offers are not taken for guests unnoticed" {
  hotel Twin,101 Loft,201
  rows Name,Arrival,Nights "Loft,$(day 1),1"
  matches 'wrote 0 |*--column Name=offer*' "$(import reserve)"
  rows Name,Room,Arrival,Nights "Loft,201,$(day 1),1"
  matches 'wrote 1 | lines 2: The column "Name" has names of your offers*' "$(import reserve)"
}

@test "an ignored column of a menu is pointed out by what its values are" {
  business restaurant
  local case value meaning number=0
  for case in 'sold out|statuses' 'milk|allergens' '7%|percentages' 'CHF|currencies' 'Desserts|sections'; do
    IFS='|' read -r value meaning <<<"$case"
    rows Name,Price,Xy "Pie $((++number)),€4,$value"
    matches "wrote 1 | lines 2: The column \"Xy\" has $meaning*" "$(import catalog)"
  done
  rows Name,Price,Vegan Tart,4,no Salad,5,yes
  matches 'wrote 2 | lines : *not imported: "Vegan" ("yes" in line 3).*' "$(import catalog)"
}

@test "a section with a second price column keeps its title, and those prices are pointed out" {
  business restaurant
  rows 'Sides;Price;' 'Chips;40;' 'Pies;Price;Price' 'Leek;90;140' 'Beef;110;170'
  matches 'wrote 3 |*"#3" seems to have prices*in Pies*' "$(import catalog --currency INR)"
}

@test "prices that are only guessed from plain numbers are pointed out" {
  business hotel
  rows 204,Twin 101,Single 302,Suite
  matches '*"204" in line 1*Number:*' "$(at_terminal catalog --currency EUR)"
  matches 'wrote 3 | lines 1: No heading*' "$(import catalog --currency EUR)"
}

@test "totals that are prices of one night are pointed out, and the reverse" {
  hotel Twin,101
  rows Guest,Arrival,Nights,Total "Al,$(day 1),3,100" "Bo,$(day 5),4,100"
  matches 'wrote 2 |*lines 2: The column "Total" has*one night*' "$(import reserve)"
  rows 'Guest,Arrival,Nights,Nightly price' "Cy,$(day 11),3,300" "Di,$(day 15),4,400"
  matches 'wrote 2 |*lines 2: The column "Nightly price" has*whole stay*' "$(import reserve)"
}

@test "one small number that is a room is pointed out" {
  hotel Twin,101 Twin,10
  rows Guest,Arrival,Nights,Total,Paid,Xy "Al,$(day 1),1,90,yes,10"
  matches '*"Xy" has names of your rooms*Number:*' "$(at_terminal reserve)"
  matches 'wrote 1 | lines 2: The column "Xy" has names of your rooms*' "$(import reserve)"
}

@test "a repeated import names each difference that it does not apply" {
  hotel Twin,101 Twin,102
  local top=Reference,Guest,Arrival,Nights,Total,Paid,Room,Adults,Email,Phone,Note
  rows "$top" "A1,Al,$(day 1),1,100,50,,,,," "A2,Bo,$(day 3),1,100,50,101,2,b@b.example,555,Cot"
  import reserve
  same 'wrote 0' "$(import reserve)"
  rows "$top" "A1,Al,$(day 1),1,100,50,102,2,,," "A2,Bo,$(day 3),1,100,20,102,2,c@b.example,556,Dog"
  local what report
  report=$(import reserve)
  matches 'wrote 1 |*lines 2: The number of guests *1 night, room 102' "$report"
  for what in e-mail telephone room note 'file says that less'; do matches "*lines 3: The $what *" "$report"; done
  maitre reserve list --csv >file.csv
  same 0 "$(import reserve | grep -c differs)"
  sed -i 's/,Bo,/,Cy,/' file.csv
  matches 'wrote 0 |*The name of the guest*' "$(import reserve)"
}

@test "an exported list is read again after goodwill" {
  hotel Twin,101
  rows Reference,Guest,Arrival,Nights,Total,Paid "A1,Al,$(day 1),1,100,100"
  import reserve
  maitre pay refund Al --amount "EUR 10.00"
  maitre reserve list --csv >file.csv
  grep 'Adjustment to the bill' file.csv
  same 'wrote 0 | lines : The file is read as an export of maitred.' "$(import reserve)"
}

@test "surnames in further columns are asked about, and do not make another guest" {
  hotel Twin,101 Twin,102
  local parts=(--column Xa=name_part --column Xb=name_part)
  rows Reference,Name,Xa,Xb,Email,Arrival,Nights "A1,Eva,Soto,Gil,e@b.example,$(day 1),1" "A2,Rui,Paz,,,$(day 3),1"
  matches '*"Xa" has names*line 2*Number:*' "$(at_terminal reserve)"
  matches 'wrote 2 |*"Xa" has names*"Xb" has names*' "$(import reserve)"
  matches 'wrote 0 | lines 2,3: The name of the guest*' "$(import reserve "${parts[@]}")"
  matches 'wrote 0 | lines 2: The name of the guest*' "$(import reserve --column Xa=guest)"
  matches 'wrote 2 | lines 2,3: *may double*Eva Soto Gil, *Rui Paz, *' \
    "$(import reserve "${parts[@]}" --column Reference=ignore)"
}

@test "the explanation of a column agrees with its values" {
  hotel Twin,101 Twin,102
  rows Guest,Room,Arrival,Nights,Total,Xy "Al,101,$(day 1),1,90,0" "Bo,102,$(day 2),1,90,950" "Cy,101,$(day 3),1,90,0"
  matches '*not imported: "Xy" ("950" in line 3)*' "$(import reserve)"
  same room "$(maitre reserve import file.csv --json | jq -r '.columns[1].meaning')"
  rows Name,AR,Price Loft,,90
  same 'it is empty' "$(maitre catalog import file.csv --json --yes | jq -r '.columns[1].reason')"
}

@test "a person is asked about a price far from the others" {
  business restaurant
  rows Name,Price Tea,€3 Soup,€6 Pie,€950
  matches '*"€950" in line 4*Are they right?*Number:*' "$(at_terminal catalog)"
  matches '*far above*3 new*' "$(at_terminal catalog --outliers keep)"
  matches 'wrote 3 | lines 4: *far above*' "$(import catalog)"
  rows Name,Price Tea,€300
  matches '*cost now. Are they right?*line 2*Number:*' "$(at_terminal catalog)"
}

@test "a row with a section and no dish heads the dishes below it, whatever else it has" {
  business restaurant
  rows Category,Xy,Name,Price ,Welcome,, Boissons,Drinks,, ,,Tea,€3 ,,Milk,€2 Plats,Mains,, ,,Pie,€9
  matches 'wrote 3 |*lines 3,6: These rows are taken as sections*' "$(import catalog)"
  matches '*Plats*' "$(maitre catalog get "$MAITRE_PROVIDER/Pie" --json)"
}

@test "a changed stay without a reference is pointed out" {
  hotel Twin,101 Twin,102
  rows Guest,Room,Arrival,Nights "Al Fox,101,$(day 1),1" "Bo Lee,102,$(day 2),1"
  import reserve
  rows Guest,Room,Arrival,Nights "Al Fox,101,$(day 1),1" "Bo Lee,102,$(day 4),1" "Al Fox,101,$(day 9),1"
  matches 'wrote 2 | lines 3: *may replace an imported booking*' "$(import reserve)"
  rows Guest,Room,Arrival,Nights "Bo Lee,102,$(day 20),1"
  matches 'wrote 1 | lines 2: *may replace an imported booking*' "$(import reserve)"
}

@test "a person is asked about ignored names of guests who return often" {
  local guests=('Al Fox' 'Bo Lee' 'Cy Orr') n
  hotel Twin,101
  rows Xy,Room,Arrival,Nights
  for n in {1..9}; do echo "${guests[n % 3]},101,$(day "$n"),1"; done >>file.csv
  matches '*"Xy"*names*Number:*' "$(at_terminal reserve)"
}

@test "titles and sums stop no kind of file" {
  hotel Twin,101
  rows Status,Guest,Arrival,Nights,Total MARCH "ok,Al,$(day 1),2,200" ,,,2,200 APRIL "ok,Bo,$(day 40),1,100"
  matches 'wrote 2 |*' "$(import reserve)"
  rows Room,Type,Price Annex 201,Loft,90 202,Loft,90 'Total annex,,180'
  matches 'wrote 1 |*rooms 201, 202' "$(import catalog)"
  rows Name,Sleeps House Twin,2 Annex Loft,3 Total,5
  matches 'wrote 2 |*for 3 people' "$(import catalog)"
}

@test "the rooms of a further sheet join those with their type and price, and change no price" {
  business hotel
  # sheet ROOM,PRICE,VIEW...: imports these rooms, and prints all offers.
  sheet() {
    rows Type,Room,Price,View "${@/#/Twin,}"
    import catalog --currency EUR >/dev/null
    maitre catalog list --provider "$MAITRE_PROVIDER" --json |
      jq -r '[.offers[] | "\(.name) \(.capacity)x\(.price_minor / 100)"] | sort | join (" | ")'
  }
  same 'Twin 103 1x60 | Twin 2x80' "$(sheet 101,80 102,80 103,60)"
  same 'Twin 103 3x60 | Twin 3x80' "$(sheet 201,60 202,60 203,80.00)"
  same 'Twin (301, 302) 2x90 | Twin 103 3x60 | Twin 3x80' "$(sheet 301,90 302,90)"
  same 'Twin (301, 302) 3x90 | Twin 103 3x60 | Twin 3x80' "$(sheet 401,90)"
  matches '*Twin (Sea) 2x120 *Twin 5x80' "$(sheet 501,120,Sea 502,120,Sea 503,80,Yard 504,80,Yard)"
  matches '*Twin (Sea) 3x120 *' "$(sheet 601,120,Sea)"
  matches '*Twin (Sea) 3x120 *Twin 701 1x120' "$(sheet 701,120,Yard)"
}

@test "a reference that different guests share refuses no row without a question" {
  hotel Twin,101 Twin,102
  local top=Reference,Guest,Arrival,Nights,Total
  rows $top "A17,Al,$(day 1),2,200" "A17,Bo,$(day 1),2,200"
  matches '*is repeated for one reference*' "$(import reserve 2>&1)"
  rows $top "direct,Al,$(day 1),2,200" "direct,Bo,$(day 2),2,200"
  matches 'wrote 0 | *"direct" in lines 2 and 3*--column Reference=ignore*' "$(import reserve)"
  matches '*is repeated for one reference*' "$(import reserve --column Reference=reference 2>&1)"
  matches '*wrote 1 |*Al*' "$(import reserve --partial 2>&1)"
  matches 'wrote 1 |*Bo*' "$(import reserve --column Reference=ignore)"
  rows $top "direct,Cy,$(day 1),1,100" "direct,Di,$(day 9),2,200"
  matches 'wrote 0 | Unrelated*--column Reference=ignore*' "$(import reserve)"
}

@test "a person is asked about a cell that cannot be read" {
  hotel Twin,101
  rows Guest,Arrival,Nights "Al,$(day 1),2" "Bo,$(day 5),some"
  matches '*line 3, Nights: "some"*Leave out*nothing was changed*' "$(at_terminal reserve)"
  [[ $(at_terminal reserve --yes) != *'Leave out'* ]]
  matches '*Do it*done*' "$(script -qec "'$MAITRED_BIN/maitre' reserve import file.csv" /dev/null <<<$'y\ny')"
}

@test "a stay that is older than the rooms is pointed out" {
  business hotel
  maitre catalog put-offer "$MAITRE_PROVIDER" room Twin --price "EUR 100.00" --capacity 1 --bucket-kind night \
    --first-bucket "$(day -60)" --last-bucket "$(day 60)" >/dev/null
  maitre reserve create "Twin:$(day 20):1" --for Cy >/dev/null # rooms of an unused offer also serve its past
  maitre units add Twin 101 >/dev/null
  rows Guest,Room,Arrival,Nights,Status "Al,101,$(day -30),2,Checked out" "Bo,101,$(day 5),2,Confirmed"
  matches '*Note, line 2: The stay had ended before the rooms*done' "$(maitre reserve import file.csv --yes)"
}
