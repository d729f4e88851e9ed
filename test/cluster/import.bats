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
    'No.,Nazwa,Kategoria,Cena\n1,Soup,Starters,"6,50"\n2,Crème,Sweets,1200\n1,Soup,Starters,"6,50"\n'; do
    [[ $file != *'\xe8'* ]] || file=${file/€/\\x80}
    same "$clean" "$(plan catalog "$file" --currency EUR)" "$file"
  done
}

@test "sizes, allergens, VAT and dishes with one name" {
  business restaurant
  local pizza='Funghi: EUR 6.00, unlimited units, options: Size: Klein, Groß +3.50'
  same "$pizza" "$(plan catalog 'Name;Preis Klein;Preis Groß\nFunghi;6,00;9,50\n' --currency EUR)"
  same "$pizza" "$(plan catalog 'Name;Size;Price\nFunghi;Klein;6,00\n;Groß;9,50\n' --currency EUR)"
  same 'Pie: EUR 9.00, unlimited units, VAT 7 %, allergens: eggs milk' "$(plan catalog 'Name;Preis;MwSt;Allergene\nPie;9 €;0,07;Milch, Eier\n')"
  same 'Pie: EUR 9.00, unlimited units' "$(plan catalog 'Name;Preis;Allergene\nPie;9 €;A, C\n')"
  matches '*line 2: The allergens of these dishes stay unstated*' "$(maitre catalog import file.csv)"
  printf 'Name;Preis;Allergene\nTart;9 €;Milch\n' >tart.csv
  maitre catalog import tart.csv --yes >/dev/null
  matches '*"A, C" must be none, or some of*' "$(plan catalog 'Name;Preis;Allergene\nTart;9 €;A, C\n')"
  same 'Duck (kg): EUR 31.00, unlimited units | Pie: EUR 4.00, unlimited units' \
    "$(plan catalog 'item,price,price unit\nDuck,31€,kg\nLobster,on request,kg\nPie,4€,each\n')"
  matches 'Lamb (Curry): GBP 9.00*Lamb (Grill): GBP 12.00*' "$(plan catalog 'Course,Dish,Price\nCurry,Lamb,£9\nGrill,Lamb,£12\n')"
}

# dishes FILE OPTION...: the plan of a menu in euros, in short.
dishes() { plan catalog "$@" --currency EUR | sed 's/, unlimited units//g; s/EUR //g'; }

@test "a text with commas and no quotes is joined where only one reading fits" {
  business restaurant
  same 'Pie: 4.00, allergens: eggs milk' "$(dishes 'name,price,allergens\nPie,4,milk,eggs\n')"
  matches '*line 2: These rows have more cells*"allergens"*' "$(maitre catalog import file.csv --currency EUR)"
  same 'Fish, chips: 9.00' "$(dishes 'name,price\nFish,chips,9\n')"
  same 'Fish, chips: 9.00' "$(dishes 'name,price,notes\nFish, chips,9,\n')"
  same 'Pie: 4.00, allergens: eggs milk' "$(dishes 'name,price,description,allergens\nPie,4,Warm, sweet,milk, eggs\n')"
  maitre catalog import file.csv --currency EUR --yes >/dev/null
  same 'Warm, sweet' "$(maitre catalog get Pie --json | jq -r .offer.description)"
  matches '"Tart": there are more cells* | "Bun": there are more cells*' \
    "$(dishes 'name,description,price\nTart,warm,sweet,4\nBun,soft,2,50\n')"
  same 'Flan: 4.00 | Bun: 2.00' "$(dishes 'Flan,Baked with eggs, cream, and sugar,4\nBun,Soft and fresh from the oven,2\n')"
  same 'Flan: 4.00' "$(dishes 'id,name,notes,price\n1,Flan,Warm, sweet,4\n')"
  matches '"Soup": there are more cells*' "$(dishes 'name,price\nSoup,from 6,50\n')"
}

@test "sizes are found by their values, and a single size stays in the name" {
  business restaurant
  local heading
  for heading in contenance Menge pojemność served; do
    same 'Rioja: 4.00, options: Size: 1 dl, Bottle +20.00 | Cava (75cl): 30.00' \
      "$(dishes "name,$heading,price\nRioja,1 dl,4\nRioja,Bottle,24\nCava,75cl,30\n")" "$heading"
  done
  maitre catalog import file.csv --currency EUR --yes >/dev/null
  matches '*0 new, 0 to change, 2 as they are' "$(maitre catalog import file.csv)"
  same 'Tea: 3.00' "$(dishes 'name,spice,price\nTea,medium,3\n')"
  same 'Bao (Pork): 4.00 | Bao (Tofu): 3.00' "$(dishes 'name,filling,price\nBao,Pork,4\nBao,Tofu,3\n')"
  same detail "$(maitre catalog import file.csv --json | jq -r '.columns[1].meaning')"
}

@test "one run lists all questions, and an abbreviated rate plan is spelt out" {
  business hotel
  matches 'What does the column "capacity" mean? | In which currency*' "$(plan catalog 'name,price,capacity\nLoft,85,2\n')"
  matches 'Which column has the name? | In which currency*' "$(plan catalog 'name_de,name_en,price\nDach,Loft,85\n')"
  matches 'Which column has the price? | In which currency*' "$(plan catalog 'name,price per person\nLoft,85\n')"
  matches '*Bed and breakfast EUR 95.00' "$(plan catalog 'name,price,bb,sleeps\nLoft,€85,€95,1\n')"
  maitre catalog import file.csv --yes >/dev/null
  matches '*1 unit, for 1 person*' "$(maitre catalog get Loft)"
}

@test "menus without headings, and exports of tills and databases" {
  business restaurant
  same 'Broth: 4.00, in Starters | Stew: 9.00, in Mains' \
    "$(dishes '7,Broth,Clear and made with root vegetables,4,Starters,a/b.png\n12,Stew,Beef that has simmered all night,9,Mains,a/c.png\n')"
  same 'Pizza: 8.00, in Food | Lemonade: 3.00, in Drinks' "$(dishes 'Pizza,Food,8\nLemonade,Drinks,3\n')"
  same 'Chai: 3.00 | Cocoa: 4.00' "$(dishes 'Chai,3,Black tea|Milk|Spices\nCocoa,4,Chocolate|Milk|Sugar\n')"
  same 'Tea: 2.50' "$(dishes 'name,price\nTea,２．５０\n')"
  same 'Tea: 2.50' "$(dishes 'name,price,price_cents\nTea,2.50,250\n')"
  matches 'Is "50.000" in line 3 a thousand*' "$(dishes 'name,price\nTea,10.00\nCrab,50.000\n')"
  same 'Which column has the name?' "$(dishes 'Pike,Lake,8\nCod,Sea,9\n')"
  same 'Which column has the price?' "$(dishes 'Pike,18,25\nCod,19.5,30\n')"
  same 'Pike: 18.00 | Cod: 19.50' "$(dishes 'Pike,18,25\nCod,19.5,30\n' --column '#2=price')"
  same 'Tea: 2.00, VAT 7 %, options: Size: Cup, Pot +3.00 | Bun: 1.00, paused' \
    "$(dishes 'Item Name,Variation Name,Cost,Price,Archived,Tax (7%)\nTea,Cup,1,2,N,Y\nTea,Pot,2,5,N,Y\nBun,,0.4,1,Y,N\n')"
  same 'Tea: 2.00 | Bun: 1.00, paused' "$(dishes 'item,description,price,in stock\nA1,Tea,2,T\nA2,Bun,1,F\n')"
  same 'Are the prices in whole EUR, or in cents?' "$(dishes 'name,price\nTea,250\nBun,320\n')"
  same 'Tea: 2.50 | Bun: 3.20' "$(dishes 'name,price\nTea,250\nBun,320\n' --column price=price_minor)"
  matches 'Tea: VND 20000*Bun: VND 35000*Pie: VND 1200000*' \
    "$(plan catalog 'name;price\nTea;20,000\nBun;35.000\nPie;1.200.000\n' --currency VND)"
  matches 'Tea: IDR 5000.00*' "$(plan catalog 'name;price\nTea;Rp 5.000\n')"
  same 'Tea: 2.00, in Hot, options: Size: Cup, Pot +3.00' "$(dishes 'name,category,size,price\nTea,Hot,Cup,2\n,,Pot,5\n')"
  same 'Dal: 4.00, options: Size: Half, Full +3.00' "$(dishes 'name,Half price,Full price\nDal,4,7\n')"
  matches '*Crab: INR 1250.00*' "$(plan catalog 'name;price\nDal;180\nCrab;1,250\n' --currency INR)"
}

@test "several prices in a cell are sizes, and dishes with one name are told apart" {
  business restaurant
  same 'Dal: 4.00, options: Size: Small, Large +3.00' "$(dishes 'name,price\nDal,4/7\n' --prices sizes)"
  same 'Dal: 4.00, options: Size: Half, Full +3.00' "$(dishes 'name,size,price\nDal,Half/Full,4/7\n')"
  same 'Wine: 4.00, options: Size: Bottle +14.00, Glass' "$(dishes 'name,price\nWine,Bottle 18 / Glass 4\n')"
  same 'Dal: 4.00, options: Size: Large +3.00, Small' "$(dishes 'name,price\nDal,7/4\n' --prices sizes)"
  same 'Cola: 3.00' "$(dishes 'name,price (small),price (large)\nCola,0,3\n')"
  same 'Momo (Pork): 6.00 | Momo (Leek): 6.00' "$(dishes 'sku,name,filling,price\nM1,Momo,Pork,6\nM2,Momo,Leek,6\n')"
  same 'Pie: 6.00' "$(dishes 'name,price,side,extra price\nPie,6,Peas,0\nPie,6,Chips,2\n')"
  same 'Pot: 5.00 | Pot (2): 8.00' "$(dishes 'name,price\nPot,5\nPot,8\nPot,8\n')"
  maitre catalog import file.csv --currency EUR --yes >/dev/null
  matches '*0 new, 0 to change, 2 as they are' "$(maitre catalog import file.csv)"
}

@test "dishes with one name and different descriptions are all kept, under names that stay" {
  business restaurant
  local top='name,description,price\n' long='with roast potatoes and a small mixed salad and'
  local first="Plate,with rice,9\nPlate,$long peas,9\n" second="Plate,with chips,9\nPlate,$long beans,9\n"
  same 'Pie (Leek): 5.00 | Pie (Ham): 5.00' "$(dishes "${top}Pie,Leek,5\nPie,Ham,5\nPie,Ham,5\n" | sed -E 's/, [^|]*[^| ]//g')"
  printf '%b' "${top}Plate,with rice,9\n" >file.csv
  maitre catalog import file.csv --currency EUR --yes >/dev/null
  printf '%b' "$top$first$second" >file.csv
  matches '*Plate (with roast potatoes and a small mixed... [0-9]*Plate (with chips)*3 new, 0 to change, 1 as*' \
    "$(maitre catalog import file.csv --yes)"
  matches '*0 new, 0 to change, 4 as they are' "$(maitre catalog import file.csv)"
  printf '%b' "$top${second//9/8}$first" >file.csv
  same 0 "$(maitre catalog import file.csv --json | jq .new)"
  printf 'name,size,description,price\nCola,Small,A glass,2\nCola,Large,A jug,5\n' >file.csv
  same Cola "$(maitre catalog import file.csv --json | jq -r '.changes[].offer')"
}

@test "a column may mark the rows of sections, which name the sizes" {
  business restaurant
  local file='Type,No,Name,Price 1,Price 2\nCategory,1,Soups,Cup,Bowl\nDish,2,Leek,4,6\nDish,3,Pea,3,4\n'
  file+='Category,4,Pies,Price,\nDish,5,Ham,5,\n'
  local soups='Leek: 4.00, in Soups, options: Size: Cup, Bowl +2.00 | Pea: 3.00, in Soups, options: Size: Cup, Bowl +1.00'
  same "$soups | Ham: 5.00, in Pies" "$(dishes "$file")"
  same 'Leek: 4.00, in Soups | Ham: 5.00, in Soups' "$(dishes 'Type,Name,Price\nSoups,Leek,4\nSoups,Ham,5\n')"
}

@test "numbers of people may be limits or ranges, and a column that cannot be read can be ignored" {
  business hotel
  local people top='Room type,Price,Sleeps\nSingle,€50,1\nTwin,€60,2\n'
  for people in '+4 người' 4+ 'max. 4' '2-4 persons' '2–4' '2 to 4' 3+1; do
    matches '*Loft: *for 4 people*' "$(plan catalog "${top}Loft,€90,$people\n")" "$people"
  done
  matches "*\"many\" is not a number; *--column '#3=ignore'*" "$(plan catalog "${top}Loft,€90,many\n")"
  matches '*3 new*' "$(maitre catalog import file.csv --column '#3=ignore')"
}

# rooms FILE OPTION...: the plan of a room list in euros, in short.
rooms() { plan catalog "$@" --currency EUR | sed -E 's/, [0-9]+ units?, [^,]* to [^,|]*[0-9]//g; s/EUR //g'; }

@test "room numbers and types are found by their values" {
  business hotel
  same 'Twin: 70.00, rooms A11, A12 | Suite: 90.00, room B21' "$(rooms 'A11,Twin,70\nA12,Twin,70\nB21,Suite,90\n')"
  same 'Twin: 70.00, for 2 people, rooms 305, 102 | Suite: 90.00, for 4 people, room 201' \
    "$(rooms '305,vacant,2,70,Twin\n102,occupied,2,70,Twin\n305,vacant,2,70,Twin\n201,dirty,4,90,Suite\n')"
  same 'Twin: 70.00, rooms 1, 3 | Twin 2: 80.00, room 2' "$(rooms 'room_id,bed,rate\n1,Twin,70\n2,Twin,80\n3,Twin,70\n')"
  same 'Twin: 70.00, for 3 people' "$(rooms 'type,price,sleeps\nTwin,70,2 adults + 1 child\n')"
  same 'Twin: 70.00, room 1A' "$(rooms 'room,type,price,occupancy\n1A,Twin,70,Vacant\n')"
  same 'Twin: 70.00 | Suite: 90.00' "$(rooms 'id,type,price\n1,Twin,70\n2,Suite,90\n')"
  matches '*"Twin" stands in line 2 already, but "price" differs' "$(rooms 'type,season,rooms,price\nTwin,low,4,70\nTwin,high,4,90\n')"
}

@test "rooms of one type with the same price are one offer, named by a column or by its rooms" {
  business hotel
  local file='room,type,finish,price\n1,Twin,Plain,70\n2,Twin,Plain,70\n3,Twin,Grand,90\n4,Twin,Grand,90\n'
  local by_rooms='Twin: 70.00, rooms 1, 2 | Twin (3, 4): 90.00, rooms 3, 4'
  same 'Twin (Plain): 70.00, rooms 1, 2 | Twin (Grand): 90.00, rooms 3, 4' "$(rooms "$file")"
  matches '*the column "finish" is added*with --vat*' \
    "$(maitre catalog import file.csv --currency EUR --json | jq -r '[.notes[].text] | join (" ")')"
  same "$by_rooms" "$(rooms "$file" --column finish=ignore)"
  same 'Twin (Plain): 70.00, rooms 1, 2 | Twin (Grand): 90.00, rooms 3, 4 | Twin (Grand) 5: 95.00, room 5' \
    "$(rooms "${file}5,Twin,Grand,95\n" --column finish=detail)"
  same 'Twin (Floor 1): 70.00, rooms 1, 2 | Twin (Floor 2): 90.00, rooms 3, 4' \
    "$(rooms 'room,type,Floor,price\n1,Twin,1,70\n2,Twin,1,70\n3,Twin,2,90\n4,Twin,2,90\n')"
  same "$by_rooms" "$(rooms '1,Twin,vacant,70\n2,Twin,vacant,70\n3,Twin,occupied,90\n4,Twin,occupied,90\n' --column '#1=room')"
  same 'Twin 1: 70.00, room 1 | Twin 2: 90.00, room 2' "$(rooms 'room,type,price,lodger\n1,Twin,70,Ann\n2,Twin,90,Ben\n')"
  printf 'name,price,rooms\nTwin,€70,2\n' >types.csv
  maitre catalog import types.csv --yes >/dev/null
  matches 'Twin: *1, 2 | Twin (Grand): 90.00, rooms 3, 4' "$(rooms "$file")"
}

@test "rooms stay in their offers when the prices or the order of the rows change" {
  business hotel
  # twins ROOM:PRICE...: imports these rooms, and prints the exit code and the offers.
  twins() {
    local code=0
    { echo room,type,price; printf '%s\n' "${@/:/,Twin,€}"; } >twins.csv
    maitre catalog import twins.csv --yes >said 2>&1 || code=$?
    maitre catalog list --provider "$MAITRE_PROVIDER" --json |
      jq -r --arg code "$code" '[$code] + ([.offers[] | "\(.name) \(.capacity)x\(.price_minor / 100)"] | sort) | join (" | ")'
  }
  same '0 | Twin (3, 4) 2x90 | Twin 2x70' "$(twins 1:70 2:70 3:90 4:90)"
  same '0 | Twin (3, 4) 2x70 | Twin 2x90' "$(twins 4:70 3:70 2:90 1:90)"
  same '0 | Twin (3, 4) 2x80 | Twin 2x80' "$(twins 1:80 2:80 3:80 4:80)"
  same '2 | Twin (3, 4) 2x80 | Twin 2x80' "$(twins 1:80 2:80 3:80 4:85)"
  matches '*"€85"*differs*Twin*' "$(cat said)"
  local grown=(10-12:60 13:60 14:60 15:60 1:70 2:70 3:90 4:90 5:90)
  same '0 | Twin (10-12, 13, 14, ...) 6x60 | Twin (3, 4) 3x90 | Twin 2x70' "$(twins "${grown[@]}")"
  same '0 | Twin (10-12, 13, 14, ...) 6x70 | Twin (3, 4) 3x90 | Twin 2x70' "$(twins "${grown[@]/:60/:70}")"
}

@test "room numbers are found below an unknown or labelled heading, and --partial is not advised for sound rows" {
  business hotel
  same 'Twin: 70.00, rooms R01, R03 | Twin R02: 80.00, room R02' "$(rooms 'Key,type,price\nR01,Twin,70\nR02,Twin,80\nR03,Twin,70\n')"
  same 'Twin: 70.00, rooms 101, 102' "$(rooms 'type,price,door\nTwin,70,101\nTwin,70,102\n')"
  same 'Twin: 70.00' "$(rooms 'type,price,sqft\nTwin,70,215\nTwin,70,231\n')"
  local file='# Columns: room no,type,price\n\n7,Twin,70\n9,Twin,70\n'
  same 'Twin: 70.00, rooms 7, 9' "$(rooms "$file")"
  same 'Twin: 70.00' "$(rooms "$file" --column '# Columns: room no=ignore')"
  printf 'door,type,price\n17,Twin,€70\n29,Twin,€80\n' >doors.csv
  run maitre catalog import doors.csv
  same 2 "$status" "$output"
  matches '*Lines 2 and 3 have the same name*--column door=room*--prices separate*' "$output"
  [[ $output != *--partial* ]]
  printf 'type,rooms,price\nTwin,4,€70\nTwin,4,€80\n' >seasons.csv
  run maitre catalog import seasons.csv
  matches '*but "price" differs*different names*' "$output"
  [[ $output != *--partial* ]]
  printf 'room no,type,sleeps,price\n1,Twin,2,€70\n2,Suite,0,€90\n3,Suite,2,€90\n' >partly.csv
  matches '*Left out, lines 3, 4: "Suite" has a problem*1 new*' "$(maitre catalog import partly.csv --partial 2>&1)"
}

@test "the price is found below a joined or unknown heading, and never in texts or codes" {
  business hotel
  local heading
  for heading in Dailyrent roomprice pricepernight rent tariff 'Rent per day'; do
    same 'Twin: 70.00' "$(rooms "type,$heading,balcony\nTwin,70,25\n")" "$heading"
  done
  for heading in priceperperson sqft; do
    same 'Which column has the price?' "$(rooms "type,$heading\nTwin,70\n")" "$heading"
  done
  same 'Twin: 70.00' "$(rooms 'type,AR,Preis\nTwin,غرفة,70\n')"
  rooms 'key,type,price\nR11,Twin,70\nR12,Suite,90\n' >/dev/null
  same null "$(maitre catalog import file.csv --currency EUR --json | jq '.columns[0].suggestion')"
  same 'Twin: 70.00' "$(rooms 'type,we ask\nTwin,70\n')"
  matches '*we ask*the price (it is the only column with amounts)*' "$(maitre catalog import file.csv --currency EUR --yes)"
  same 'Which column has the price?' "$(rooms 'type,we ask\nTwin,75\nSuite,90\n')"
  same '' "$(rooms 'type,we ask\nTwin,75\n')"
  matches '*we ask=price*' "$(maitre catalog import file.csv)"
}

@test "the decimal mark is asked only after the currency, and an empty list is exported" {
  business hotel
  local file='type;price\nTwin;45.000\n'
  same 'In which currency are the prices? Any three-letter ISO code works.' "$(plan catalog "$file")"
  matches 'Twin: ARS 45000.00*' "$(plan catalog "$file" --currency ARS)"
  matches 'Is "45.000" in line 2 a thousand*' "$(plan catalog "$file" --currency EUR)"
  run maitre catalog list --provider "$MAITRE_PROVIDER" --csv
  same 0 "$status" "$output"
  matches '*provider,offer,kind,*' "$output"
  same 1 "${#lines[@]}"
}

@test "prices that only their values show are also read once the offers exist" {
  business restaurant
  same 'Tea: 2.00 | Bun: 3.00' "$(dishes 'Tea,2\nBun,3.00\n' --yes)"
  same 'Tea: 2.00 -> 2.50' "$(dishes 'Tea,2.50\nBun,3\n')"
  same 'Bun: 3.00 -> 4.00' "$(dishes 'name,we ask\nTea,€2\nBun,€4\n')"
  same 'Which column has the price?' "$(dishes 'Tea,2.50,20\nBun,3,15\n')"
  same '' "$(dishes 'name,calories\nTea,20\nBun,150\n')"
}

@test "weekend and weekday prices apply on their nights only" {
  business hotel
  local file
  for file in 'type,rate_weekday,rate_weekend\nTwin,70,95\n' 'Zimmertyp;Preis;Wochenendpreis\nTwin;70;95,00\n' \
    'type,Midweek,Weekend\nTwin,70,95\n' 'tipo,precio,precio fin de semana\nTwin,70,95\n'; do
    same 'Twin: 70.00, prices 95.00 fri sat' "$(rooms "$file")" "$file"
  done
  matches '*The weekend is Friday night and Saturday night*' "$(maitre catalog import file.csv --currency EUR)"
  same 'Twin: 95.00, prices 70.00 mon tue wed thu sun' "$(rooms 'type,price,weekday price\nTwin,95,70\n')"
  same 'Twin: 70.00, prices 95.00 fri sat' "$(rooms 'type,price,weekend\nTwin,70,95\n' --column weekend=prices)"
  matches '*"95" names no days*' "$(rooms 'type,price,peak\nTwin,70,95\n' --column peak=prices)"
  same 'Twin: 70.00' "$(rooms 'type,price,weekend,weekend price per person\nTwin,70,1,50\n')"
  matches '*"15" is less than half the usual price*' "$(rooms 'type,price,weekend\nTwin,70,15\n')"
  matches '*"99" differs from line 2*' "$(rooms 'room,type,price,weekend\n1,Twin,70,95\n2,Twin,70,99\n')"
  matches 'Court: 20.00*prices 30.00 sat sun' "$(rooms 'name,price,weekend\nCourt,20,30\n' --kind sport)"
  local summer='120.00 1 Jul 2049 to 31 Aug 2049'
  rooms "type,price,prices\nTwin,70,$summer\n" --yes >/dev/null
  same "Twin: prices 95.00 fri sat; $summer" "$(rooms 'type,weekend\nTwin,95\n' --yes)"
  same '' "$(rooms 'type,weekend\nTwin,95\n')"
  same "Twin: prices 99.00 fri sat; $summer" "$(rooms 'type,weekend\nTwin,99\n')"
}

@test "small numbers in a room list without headings are rooms and people, or are asked about" {
  business hotel
  same 'Twin: 70.00, for 2 people, rooms 1, 2 | Suite: 90.00, for 4 people, room 5' \
    "$(rooms '1;Twin;2;70\n2;Twin;2;70\n5;Suite;4;90\n')"
  local file='1;Twin;1;70\n2;Twin;1;70\n3;Suite;2;90\n'
  same 'What does the column "#3" mean?' "$(rooms "$file")"
  same 'Twin: 70.00, rooms 1, 2 | Suite: 90.00, room 3' "$(rooms "$file" --column '#3=area')"
  file='1;Twin;1;2;70\n2;Twin;1;2;70\n3;Suite;2;4;90\n'
  same 'Which column says how many people fit?' "$(rooms "$file")"
  matches 'Twin: 70.00, for 2 people*' "$(rooms "$file" --column '#4=people')"
  same 'Twin: 70.00, rooms 101, 201' "$(rooms '101;Twin;1;70\n201;Twin;2;70\n')"
}

@test "the preview points at what an ignored column or an odd row may mean" {
  business restaurant
  same 'Soup: 4.00, in first | Pate: 5.00, in first | Stew: 9.00, in second' \
    "$(dishes 'category_id,name,price\nfirst,Soup,4\nfirst,Pate,5\nsecond,Stew,9\n')"
  same 'Soup: 4.00 | Pate: 5.00 | Stew: 9.00' "$(dishes 'category_id,name,price\nC1,Soup,4\nC1,Pate,5\nC2,Stew,9\n')"
  dishes 'id,name,price,noon,station,photo\n7,Soup,4,€3,Cold,a.png\n8,Pate,5,,Cold,a.png\n9,Stew,9,€7,Stove,b.png\n' >/dev/null
  same 'noon=price station=section' \
    "$(maitre catalog import file.csv --currency EUR --json | jq -r '[.columns[].suggestion.value // empty] | join (" ")')"
  matches '*may be useful:*--column noon=price*if it is the price*' "$(maitre catalog import file.csv --currency EUR)"
  dishes 'shop,category,name,price,notes\nBar,,,,Closed\nBar,Drinks,Tea,2,\n' >/dev/null
  matches '*line 2: a row without a name and a price*' "$(maitre catalog import file.csv --currency EUR)"
  same 'Tea: 2.00 | Bun: 3.50' "$(dishes 'name,price,notes\nTea,2,00,\nBun,3,50,\n')"
  matches '*lines 2, 3: These rows have more cells*"price"*' "$(maitre catalog import file.csv --currency EUR)"
  same 'Bun: 3.00' "$(dishes 'name,price,calories\nBun,3,50,\n')"
  matches '*line 2: These rows have an empty cell beyond*' "$(maitre catalog import file.csv --currency EUR)"
  business hotel
  rooms 'type,price,fits\nTwin,70,2\nSuite,90,4\n' >/dev/null
  matches '*--column fits=people*' "$(maitre catalog import file.csv --currency EUR)"
}

@test "new offers get the VAT rate of the option or of the other offers, and the preview says which" {
  business restaurant
  printf 'name,price\nSoup,€5\n' >soup.csv
  printf 'name,price\nCake,€4\n' >cake.csv
  matches '*New offers without a VAT rate get 0 %*' "$(maitre catalog import soup.csv --yes)"
  matches '*change*Soup*VAT 7 %*done' "$(maitre catalog import soup.csv --vat 7 --yes)"
  matches '*Cake*VAT 7 %*new offers get 7 %*' "$(maitre catalog import cake.csv)"
  matches '*Cake*VAT 19 %*done' "$(maitre catalog import cake.csv --vat 19% --yes)"
  matches '*0 to change, 1 as they are' "$(maitre catalog import cake.csv --vat 7)"
  same 'Pie: 4.00' "$(dishes 'name,price\nPie,4\n')"
  matches '*your other offers have several*' "$(maitre catalog import file.csv)"
  matches '*must be a percentage*' "$(dishes 'name,price\nPie,4\n' --vat much)"
}

@test "imports of one file at the same time create each offer once" {
  business hotel
  { echo room,type,price; for n in $(seq 101 160); do echo "$n,Type $((n / 2)),€90"; done; } >rooms.csv
  local n pids=()
  for n in 1 2 3 4; do
    maitre catalog import rooms.csv --yes >"said-$n" 2>&1 3>&- &
    pids+=($!)
  done
  for n in "${pids[@]}"; do wait "$n" || [ $? = 4 ]; done
  names() { maitre catalog list --provider "$MAITRE_PROVIDER" --json | jq -r '[.offers[].name] | join (",")'; }
  same "$(seq -s, -f 'Type %g' 50 80)" "$(names)"
  matches '*0 new, 0 to change, 31 as they are' "$(maitre catalog import rooms.csv)"
}

@test "an offer that was renamed or archived keeps its id from the next import" {
  business restaurant
  printf 'name,price\nSoup,€5\nCake,€4\n' >menu.csv
  maitre catalog import menu.csv --yes >/dev/null
  maitre call catalog.PatchOffer "$(maitre catalog get Soup --json | jq -c '{offer: .offer.offer, name: "Broth"}')" >/dev/null
  maitre catalog archive Cake >/dev/null
  matches '*2 new*done' "$(maitre catalog import menu.csv --yes)"
  same 'Broth Cake Soup' "$(maitre catalog list --provider "$MAITRE_PROVIDER" --json | jq -r '[.offers[].name] | sort | join (" ")')"
}

@test "cells that are not one price raise one question, and each of its answers works" {
  business restaurant
  local file='name,price\nTea,2\nCola,3 - 5\nWine,9/4\n'
  same 'How should prices such as "3 - 5" in line 3 be read?' "$(dishes "$file")"
  same 'sizes lowest highest skip' \
    "$(maitre catalog import file.csv --currency EUR --json | jq -r '[.questions[].choices[].value] | join (" ")')"
  same 'Tea: 2.00 | Cola: 3.00, options: Size: Small, Large +2.00 | Wine: 4.00, options: Size: Large +5.00, Small' \
    "$(dishes "$file" --prices sizes)"
  same 'Tea: 2.00 | Cola: 3.00 | Wine: 4.00 | Pie: 6.00' "$(dishes "${file}Pie,from 6\n" --prices lowest)"
  same 'Tea: 2.00 | Cola: 5.00 | Wine: 9.00' "$(dishes "$file" --prices highest)"
  same 'Tea: 2.00' "$(dishes "$file" --prices skip)"
  matches '*"from 6" is not one price*' "$(dishes "${file}Pie,from 6\n" --prices sizes)"
  matches 'How should*In which currency*' "$(plan catalog 'name,price\nCola,3-5\n')"
  same 'Bao: 6.00 | Tea: 2.00 | Pie: 4.00' "$(dishes 'name,count,price\nBao,3,6\nTea,,2\nPie,,4\n')"
  same 'Duck (kg): 31.00' "$(dishes 'name,price\nDuck,31 €/kg\n')"
  same 'Pie: 4.00, options: Size: 1, 2 +2.00' "$(dishes 'name,price 1,price 2\nPie,4,6\n' --prices sizes)"
  same 'Are the prices in whole EUR, or in cents?' "$(dishes 'name_de,name_en,price\nTee,Tea,250\n' --column name_en=name)"
}

@test "a file about several businesses, or with namesakes, comes down to one question" {
  business hotel
  local file='hotel_id,room,type,price\n1,101,Twin,70\n2,101,Twin,80\n2,102,Twin,80\n'
  same 'The column "hotel_id" names 2 businesses. Which is yours?' "$(rooms "$file")"
  same 'Twin: 80.00, rooms 101, 102' "$(rooms "$file" --only hotel_id=2)"
  matches '*no row has hotel_id=3*' "$(rooms "$file" --only hotel_id=3)"
  file='Hotel,type,price\nNorth Inn,Twin,70\nSouth Inn,Loft,80\n'
  matches '*names 2 businesses*' "$(rooms "$file")"
  same 'Loft: 80.00' "$(rooms "$file" --only 'Hotel=South Inn')"
  same 'Twin: 70.00 | Loft: 80.00' "$(rooms "$file" --column Hotel=ignore)"
  file='type,view,price\nTwin,Yard,70\nTwin,Sea,90\nTwin,Sea,90\n'
  matches 'Lines 2 and 3 have the same name*' "$(rooms "$file")"
  matches 'Twin (Yard): EUR 70.00, 1 unit,* | Twin (Sea): EUR 90.00, 2 units*' \
    "$(plan catalog "$file" --currency EUR --column view=detail)"
  same 'Twin: 70.00 | Twin (2): 90.00' "$(rooms "$file" --prices separate)"
  same 'Which column has the name?' "$(rooms 'Cabin,70\nCabin,70\nCabin,70\n')"
  same 'Twin: 70.00' "$(rooms 'Twin,€70,250\n')"
}

@test "no row of an offer is overruled by its first one, and no price changes its period" {
  business restaurant
  local top='name,size,price,available,allergens\n'
  same 'Tea: 3.00, allergens: milk soya, options: Size: Mug, Pot +2.00' \
    "$(dishes "${top}Tea,Cup,2,no,none\nTea,Mug,3,yes,milk\nTea,Pot,5,yes,soy\n" --yes)"
  matches 'Tea: 3.00 -> 5.00*options: Size: Pot' "$(dishes "${top}Tea,Pot,5,yes,soy\n")"
  matches '*"19" differs from line 2*' "$(dishes 'name,size,price,vat\nCola,Cup,2,7\nCola,Jug,5,19\n')"
  business hotel
  same 'Twin: 70.00, room 2' "$(rooms 'room,type,price,state\n1,Twin,70,closed\n2,Twin,70,open\n')"
  matches '*"€20/hour" is the price of an hour*' "$(rooms 'name,price\nStudio,€20/hour\n')"
  matches '*"400" is the price of a day*' "$(rooms 'name,price per day\nBallroom,400\n' --kind hall)"
}

@test "the preview names rooms that are out of order, and suggests nothing doubtful" {
  business hotel
  rooms 'room,type,price,status,maid\n1,Twin,70,Vacant,Ann\n2,Twin,80,MAINTENANCE,Bea\n3,Loft,90,Vacant,Ann\n' --yes >/dev/null
  run maitre catalog import file.csv
  matches '*line 3: The file marks a room as out of order*' "$output"
  [[ $output != *'may be useful'* ]]
  matches '*1,Twin 1,*' "$(maitre units list --csv)"
  matches 'Suite: EUR 120.00*' "$(plan catalog 'type,price\nSuite,120\n')"
  business restaurant
  dishes 'name,price,buying price,diet\nSoup,4,2,Veg\nStew,9,4,Meat\nPie,5,2,Veg\n' >/dev/null
  same '' "$(maitre catalog import file.csv --currency EUR --json | jq -r '.columns[].suggestion // empty')"
}

@test "the apostrophe that guards a formula is written and removed, also in full width" {
  business restaurant
  printf '%s\n' 'name,price' "\"'＋Topping\",€2.00" "\"'=Soup\",€5.00" "\"'Nduja\",€7.00" >menu.csv
  maitre catalog import menu.csv --yes >/dev/null
  same "'Nduja =Soup ＋Topping" "$(maitre catalog list --json | jq -r '[.offers[].name] | sort | join (" ")')"
  maitre catalog list --csv >out.csv
  matches "*\"'＋Topping\"*" "$(cat out.csv)"
  matches '*0 new, 0 to change, 3 as they are' "$(maitre catalog import out.csv)"
}

@test "what can be read in two ways is asked, and what cannot be read is named" {
  business hotel
  same 'What does the column "Seats" mean?' "$(plan catalog 'name,price,Seats\nLoft,£85,2\n')"
  same 'Which column has the name?' "$(plan catalog 'name_de,name_en,price\nDach,Loft,£85\n')"
  same 'In which currency are the prices? Any three-letter ISO code works.' "$(plan catalog 'name,price\nLoft,850 kr\n')"
  matches 'Is "£1,250" in line 2 a thousand*' "$(plan catalog 'name;price\nLoft;£1,250\n')"
  matches 'What comes first in the date*' "$(plan catalog 'name,price,from\nLoft,£85,03/04/2047\n')"
  same 'Which column has the price?' "$(plan catalog 'name,price per person\nLoft,£85\n')"
  matches 'How should prices such as "£85 per person"*' "$(plan catalog 'name,price\nLoft,£85 per person\n')"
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

  captured() { [ "$(maitre pay list --provider "$MAITRE_PROVIDER" --json | jq '[.payments[].captured_minor] | add')" = "$1" ]; }
  takings() { maitre report takings "$MAITRE_PROVIDER" "$(day -1)" "$(day +2)" --by-way --totals-only "$@"; }
  until_true 20 captured 20000
  same 0 "$(takings --json | jq '.totals | length')" "rows in the takings"
  maitre pay create 'Cara Lee' desk --tender transfer --amount 'GBP 70.00' >/dev/null
  until_true 20 captured 27000
  matches '*transfer*70.00*' "$(takings)"
  matches 'arrivals: 0, in house: 1, departures: 0*Ann Daly*' "$(maitre reserve day "$MAITRE_PROVIDER" --list in_house)"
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

@test "stays that a portal's calendar has booked are listed, and not booked again" {
  business hotel
  printf 'room,type,price\n11,Double,£90\n12,Double,£90\n13,Double,£90\n14,Double,£90\n' >rooms.csv
  maitre catalog import rooms.csv --yes >/dev/null
  maitre calendar add Portal --unit 12 --url https://portal.example/12.ics --json >added.json
  local today=$(($(date +%s) / 86400))
  maitre call calendar.Sync "$(jq -c --argjson day "$today" '.calendar | {calendar, revision, events:
    [[-3, 3], [10, 12], [20, 23]] | map ({uid: "u\(.[0])", summary: "Reserved", arrival: ($day + .[0]), departure: ($day + .[1])})}' added.json)"
  printf '%s\n' 'Guest,Type,Room,Arrival,Nights' "Ann,Double,,$(day -3),6" "Ben,Double,11,$(day +10),2" "Cara,Double,,$(day +10),2" \
    "Dev,Double,12,$(day +10),2" "Eve,Double,,$(day +21),3" >bookings.csv
  run maitre reserve import bookings.csv --yes
  same 4 "$status" "$output"
  matches "*line 6: A portal's calendar has booked a similar stay*3 new*line 5, Dev: a portal's*line 2, Ann: a portal's*" "$output"
  run maitre reserve import bookings.csv --yes
  same 'Ben Cara Eve Portal Portal Portal' "$(maitre reserve list --json | jq -r '[.reservations[].contact.name] | sort | join (" ")')"
}

@test "the preview lists a stay that begins before its quota" {
  business hotel
  local terms=(--price 'EUR 90.00' --bucket-kind night --capacity 2 --first-bucket "$(day -1)" --last-bucket "$(day +30)")
  maitre catalog put-offer "$MAITRE_PROVIDER" quota Wing "${terms[@]}" >/dev/null
  maitre catalog put-offer "$MAITRE_PROVIDER" room Double "${terms[@]}" --quota "$MAITRE_PROVIDER/Wing" >/dev/null
  matches 'Ann: Wing is on sale only from*' "$(plan reserve "Guest,Offer,Arrival,Nights\nAnn,Double,$(day -3),6\n")"
}

# A hotel with three double rooms and a single one.
small_hotel() {
  business hotel
  printf 'room,type,price\n11,Double,€90\n12,Double,€90\n13,Double,€90\n21,Single,€60\n' >rooms.csv
  maitre catalog import rooms.csv --yes >/dev/null
  YEAR=$(($(date +%Y) + 2))
  STAY="Double: Ann Daly, 20 May $YEAR, 3 nights"
}

@test "exports of Beds24, Booking.com, Airbnb and Cloudbeds are recognised" {
  small_hotel
  local top='Ref,Room,Status,FirstNight,Last Night,First Name,Name,Full Name,Adult,Price,Commission,Time Entered,Deposit\n'
  local row="7001,Double,New,20 May $YEAR,22 May $YEAR,Ann,Daly,Ann Daly,2,300.00,45.00,2 Jan 2020"
  same "$STAY, 2 adults, EUR 300.00" "$(plan reserve "$top$row,0.00\n")"
  matches 'The column "Deposit" seems to have amounts*' "$(plan reserve "$top$row,50.00\n")"

  top='Book number,Booked by,Guest name(s),Check-in,Check-out,Booked on,Status,Price,Commission amount,Payment status,Unit type\n'
  row="$YEAR-05-20,$YEAR-05-23,2020-01-02 10:00:00,ok,300 EUR,45 EUR"
  same "$STAY, EUR 300.00, EUR 300.00 paid | $STAY, EUR 300.00" \
    "$(plan reserve "${top}41,Ben Okri,Ann Daly,$row,Paid online,Double\n42,Ann Daly,,$row,,Double\n")"

  top='Date,Type,Confirmation code,Start date,End date,Guest,Listing,Currency,Amount,Paid out,Service fee,Gross earnings\n'
  row="05/20/$YEAR,05/23/$YEAR,Ann Daly,Double,EUR"
  same "$STAY, EUR 300.00, EUR 300.00 paid" "$(plan reserve "${top}01/02/2020,Payout,,,,,,EUR,,241.00,,
01/02/2020,Reservation,HMA,$row,145.50,,4.50,150.00\n01/02/2020,Cancellation Fee,HMB,$row,-50.00,,,
02/02/2020,Reservation,HMA,$row,145.50,,4.50,150.00\n")"
  same "$STAY, EUR 291.00, EUR 291.00 paid" "$(plan reserve "Confirmation code,Status,Start date,End date,Guest name,\
Listing,Currency,Booked,Earnings\nHMA,Arriving in 3 days,$row,2020-01-02,€291.00\n")"

  top='Name,State,Reservation Number,Check in Date,Check out Date,Accommodation Total,Amount Paid,Grand Total,Deposit,Balance Due,Status,Room Type,Room Number\n'
  row="Ann Daly,Ohio,9001,20/05/$YEAR,23/05/$YEAR,270.00,100.00,300.00,150.00,200.00,Confirmed"
  same "$STAY, EUR 300.00, EUR 100.00 paid, room 12" "$(plan reserve "$top$row,Double,12\n")"
  same "$STAY, 2 units, EUR 300.00, EUR 100.00 paid" "$(plan reserve "$top$row,\"Double, Double\",\"11, 12\"\n")"
  matches '*lists several room types*' "$(plan reserve "$top$row,\"Double, Single\",\"11, 21\"\n")"
}

@test "unknown statuses, and ignored columns with money, names or dates, are asked about" {
  small_hotel
  local file="Guest,Offer,Arrival,Nights,Total,Status,Payment status\nAnn Daly,Double,$YEAR-05-20,3,300,Pending,Pending\n"
  same 'What does "Pending" in the column "Status" mean?' "$(plan reserve "$file")"
  same 'What does "Pending" in the column "Payment status" mean?' "$(plan reserve "$file" --status pending=confirmed)"
  same "$STAY, EUR 300.00, EUR 300.00 paid" "$(plan reserve "$file" --status pending=confirmed --status Pending=paid)"
  same '' "$(plan reserve "$file" --status Pending=cancelled)"
  matches '*is not a known status*' "$(plan reserve "$file" --partial)"
  matches '*does not say what a status means*' "$(plan reserve "$file" --status Pending=maybe)"
  file="Who,Offer,Arrival,Nights,Total,In hand,Entered,Postcode\nAnn Daly,Double,$YEAR-05-20,3,300,80.00,2.1.2020,50667\n"
  matches '*"Who" seems to have names*"In hand" seems to have amounts*"Entered" seems to have dates*' "$(plan reserve "$file")"
  same "$STAY, EUR 300.00, EUR 80.00 paid" "$(plan reserve "$file" --column Who=guest --column 'In hand=paid' --column Entered=ignore)"
  same "$STAY, EUR 345.60, room 12" \
    "$(plan reserve "Gość;Pokój;Data przyjazdu;Data wyjazdu;Status;Wartość\nAnn Daly;12.0;20.05.$YEAR;23.05.$YEAR;Przyjęta;345,60\n")"
}

@test "a total and a balance stay as the file has them, although the offer has a city tax" {
  small_hotel
  maitre catalog extra Single tax --name 'City tax' --price 5.00 --per person_night --mandatory >/dev/null
  # The first night on sale is taken, so the stay before it is quoted only once that day has been moved back.
  maitre reserve create "Single:$(day 0):3" --for Zoe >/dev/null || maitre reserve create "Single:$(day +1):2" --for Zoe
  printf '%s\n' 'Guest,Offer,Arrival,Nights,Adults,Total,Nightly rate,Paid,Balance' "Ann,Single,$(day +10),3,1,220.01,,100.01,120" \
    "Ben,Single,$(day +20),2,1,200,,50,120" "Cara,Single,$(day +30),2,1,,60,,20" "Dev,Single,$(day -9),2,1,130,,,30" >bookings.csv
  matches '*line 3: What was paid and the balance do not add up*' "$(maitre reserve import bookings.csv --yes)"
  sums() { maitre reserve list --json | jq -r '[.reservations[] | select (.imported) | "\(.contact.name) \(.total_minor) \(.due_minor)"] | sort | join (", ")'; }
  is_settled() { [ "$(sums)" = 'Ann 22001 12000, Ben 20000 12000, Cara 13000 2000, Dev 13000 3000' ]; }
  until_true 20 is_settled || { sums; false; }
  matches '*0 new, 0 to change, 4 as they are*' "$(maitre reserve import bookings.csv --yes)"

  # The first file leaves what a run leaves that is interrupted between the booking and its payment.
  for balance in '' 20; do
    printf '%s\n' 'Reference,Guest,Offer,Arrival,Nights,Adults,Nightly rate,Balance' "E1,Eve,Single,$(day +40),2,1,60,$balance" >late.csv
    maitre reserve import late.csv --yes
  done
  is_paid() { [[ $(sums) = *'Eve 13000 2000' ]]; }
  until_true 20 is_paid || { sums; false; }
}

@test "titles beside repeated headings are sections, and accents and room numbers have one spelling" {
  business restaurant
  same 'Leek: EUR 5.50, unlimited units, in SOUPS | Fish: EUR 12.00, unlimited units, in PIES' \
    "$(plan catalog 'SOUPS,Price\nLeek,5.50\nPIES,Price\nFish,12\n' --currency EUR)"
  matches '*is a formula without a result*' "$(plan catalog 'Dish,Price,VAT\nLeek,5.50,#NOT-CALCULATED\n' --currency EUR)"
  business hotel
  same "$(plan catalog 'Room,Type,Price\n101,Café,€95\n102,Café,€95\n')" \
    "$(plan catalog 'Room,Type,Price\n101.0,Cafe\xcc\x81,€95\n102.0,Café,€95\n')"
}

@test "a replay takes the lines of an order together, wherever they stand" {
  printf '%s\n' order_id,item,quantity,unit_price 7,Soup,1,4.00 8,Soup,2,4.00 7,Bun,1,1.00 >orders.csv
  same '2 3 1300' "$(maitre replay orders orders.csv --stock 9 --json | jq -r '"\(.orders) \(.lines) \(.revenue_minor)"')"
}
