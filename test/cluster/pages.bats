#!/usr/bin/env bats
# What the pages show, run as it stands there: a page that goes wrong turns this red.

load helpers

# What the quickstart leaves, and with it the names that are taken.
setup_file() { cluster_new 3 --gateway && PATH=$BIN:$PATH "$ROOT/scripts/town"; }
teardown_file() { cluster_end; }

# As a reader has them: the repository's folder with a build, and the programs in the path.
setup() {
  cd "$BATS_TEST_TMPDIR" || return 1
  ln -s "$ROOT/scripts" scripts
  ln -s "$BIN" build
  export PATH=$BIN:$PATH MAITRED_BIN=$BIN HOME=$BATS_TEST_TMPDIR
}
teardown() { show_logs; }

reader() { MAITRED_DIR=$CLUSTER bash -eu -o pipefail "$@" 3>&- 4>&-; }

RECIPES=client/manual/developers/recipes.md

# recipe HEADING: runs the commands of that section, and answers their questions with yes.
recipe() {
  block "$RECIPES" "$1" sh |
    sed -E 's/^maitre (catalog import|reserve import|order change|auth erase) .*/& --yes/' >examples
  [ -s examples ]
  reader examples >said
}

@test "recipes: a booking is made, moved and cancelled, a hold confirmed, a request approved" {
  recipe "Bookings at the desk"
  same 2 "$(grep -c '^confirmed: 28 Dec.*Ann Daly' said)" "booked and looked up"
  same 1 "$(grep -c '^confirmed: 29 Dec.*Ann Daly' said)" "moved"
  same 2 "$(grep -cE '^confirmed: .*(Ben Okri|Cara Lee)' said)" "the hold and the request"
  same 2 "$(grep -c '^confirmed: 11 Jan.*Dev Rao' said)" "booked and reinstated"
  matches '*,cancelled,Ann Daly,*' "$(maitre reserve list --provider Anchor --csv | tr '\n' ' ')"
}

@test "recipes: rooms are named, assigned, blocked and cleaned" {
  recipe "Named rooms"
  matches "*$(block "$RECIPES" "Named rooms" text | sed 's/[][]/?/g' | tr -s ' \n' ' ')*" "$(tr -s ' \n' ' ' <said)"
  same 1 "$(grep -c '^unit 21 (Suite), booked as Double, locked' said)" "the upgrade"
}

@test "recipes: a business, its offers, terms and spreadsheets" {
  recipe "Providers and opening hours"
  matches '*Whitby*GB123456789*' "$(maitre catalog get Belmont --json)"
  recipe "Offers and capacity"
  matches '*Double,room,night,95.00,GBP,14,*' "$(maitre catalog list --provider Cliffside --csv | tr '\n' ' ')"
  recipe "A fixed cancellation fee"
  matches '*"cancel_fee_minor":2500*' "$(maitre catalog get Beacon/Double --json)"
  block "$RECIPES" "Importing offers and exporting lists" csv >rooms.csv
  recipe "Importing offers and exporting lists"
  same 2 "$(grep -c '^Mermaid,' offers.csv)" "imported offers"
  block "$RECIPES" "Importing bookings" csv | sed "s/2047/$(($(date +%Y) + 2))/g" >bookings.csv
  recipe "Importing bookings"
  same 25500 "$(ask reservation.total_minor reserve get "Ann Daly" --provider Mermaid)" "the imported booking"
}

@test "recipes: rate plans, extras, an agreed price, a promotion code and charges" {
  recipe "Rate plans, extras and charges"
  matches '*Saver (saver)*EUR 208.00*EUR 228.00*With breakfast (bb)*EUR 268.00*' "$(tr '\n' ' ' <said)"
  same 43500 "$(ask reservation.total_minor reserve get "Ann Daly" --provider Lindenhof)" "three nights and the minibar"
  same 15800 "$(ask reservation.total_minor reserve get "Ben Okri" --provider Lindenhof)" "the agreed price"
  matches '*discount SPRING47 on Double (VAT 7 %)*' "$(maitre reserve get "Cara Lee" --provider Lindenhof | tr '\n' ' ')"
  matches '*SPRING47*10 %*1 of 50*charge 2: 1 x Parking*voided*' "$(tr '\n' ' ' <said)"
  matches '*charges and discounts",,,-12.00,*' "$(maitre reserve list --provider Lindenhof --csv | tr '\n' ' ')"
}

@test "recipes: prices by date, restrictions, deposits and fees" {
  recipe "Prices by date"
  matches '*Sat 3 Jul 2049 *GBP 130.00 *2*Sun 4 Jul 2049 *GBP 110.00 *no arrival*' "$(tr '\n' ' ' <said)"
  same 9000 "$(maitre catalog days Garden 2049-08-06 --json | jq '.days[0].effective.price_minor')" "a cleared price"
  recipe "Deposits and cancellation steps"
  matches '*deposit: GBP 90.00*no-show: GBP 240.00*GBP 100.00 until 18 Aug 2049 18:00*then GBP 150.00*deposit: GBP 270.00*' "$(tr '\n' ' ' <said)"
}

@test "recipes: tables, a waiting list and an order" {
  recipe "Tables"
  same 2 "$(grep -c '^confirmed: .*For four' said)" "tables"
  same 2 "$(grep -cE '^checked_in: .*(Cara Lee|Dev Rao)' said)" "walk-ins"
  matches '*15 Jan 2047: 11 covers*' "$(tr '\n' ' ' <said)"
  recipe "The waiting list"
  matches '*waiting: *Ben Okri*confirmed: *Ben Okri*' "$(tr '\n' ' ' <said)"
  recipe "Menus"
  matches '*Starters*Minestrone*celery*Mains*Margherita*Drinks*Lemonade*none*' "$(tr '\n' ' ' <said)"
  recipe "Orders"
  same 1 "$(grep -c '^collected: .*GBP 19.00, Ann Daly' said)" "the changed order"
}

@test "recipes: members come and go, and a person is exported and erased" {
  recipe "Members and API keys"
  same nadia "$(maitre catalog members Regent | grep -oE 'nadia|omar')"
  recipe "Exporting and erasing a person"
  grep -q paula paula.json
  run maitre auth user paula
  same 3 "$status" "the exit code for an erased account"
}

@test "recipes: a guest pays, and gets ten pounds back" {
  recipe "Payments and refunds"
  same 1 "$(grep -c '^Refund receipt 2, ' said)" "receipts for ten pounds"
  matches '*paid at the desk*GBP 180.00*including VAT at 20.00 %*GBP 30.00*' "$(tr '\n' ' ' <said)"
}

@test "recipes: an invoice is issued and corrected, and a week is reported" {
  recipe "Invoices"
  matches 'Invoice 3*14 Mill Road*Due *240.00' "$(cat invoice.txt)"
  recipe "Reports"
  matches '*total *70 *2 *0 *2.86 *200.00 *100.00 *2.86*' "$(cat said)"
}

@test "README.md: the C code compiles, and a booking succeeds while a node is dead" {
  block README.md "Ten lines of C" c >book.c
  cc -fsyntax-only -Wall -Werror -I"$ROOT/client/include" -I"$BIN/schemas/generated" book.c
  block README.md "Killing a node" sh >outage
  reader outage >said
  same 1 "$(grep -c '^confirmed: ' said)" "bookings"
  healthy
}

@test "the quickstart page: a first look" {
  block client/manual/start/quickstart.md "A first look" sh >look
  reader look >said
  same 2 "$(grep -c '^confirmed: ' said)" "bookings, one of them with a node dead"
  healthy
}

# bats test_tags=long
@test "client/manual/developers/c.md: from nothing to a booking, and what is free next week" {
  ln -s "$ROOT/client" client
  ln -s "$ROOT/schemas" schemas
  block client/manual/developers/c.md "A booking in ten minutes" c >night.c
  block client/manual/developers/library.md "The full API" c >week.c
  block client/manual/developers/c.md "A booking in ten minutes" sh >build-it
  grep -v '^cmake -[SB-]' build-it | sed 's/\bnight\b/week/g' >build-again
  reader build-it >said
  matches 'confirmed: three nights from 20??-??-?? for GBP 270.00' "$(tail -n 1 said)"
  reader build-again >said
  [ "$(grep -c '^20..-..-..  Lake view: 11 free$' said)" -ge 3 ]
  [ "$(grep -c '^20.* free$' said)" -ge 7 ]
}

@test "client/manual/developers/http.md: a first booking with curl, and in Python" {
  block client/manual/developers/http.md "A first booking with curl" sh >book
  reader book >said
  same confirmed "$(tail -n 1 said | jq -rs '.[-1].state')"
  block client/manual/developers/http.md "A first booking with curl" python >book.py
  same confirmed "$(eval "$(cluster env)" && python3 book.py 3>&-)"
}

@test "the HTTP API: tokens, and a reservation from its hold to its cancellation" {
  {
    block client/manual/developers/http.md "A first booking with curl" sh | sed 's/Lighthouse/Windmill/; s/Lamp room/Loft/'
    block client/manual/developers/authentication.md "Logging in and refreshing tokens" sh
    block client/manual/developers/authentication.md "Guests without an account" sh
    for heading in "Checking availability" "Quoting a price" "Holding and confirming" "Paying" "Moving and cancelling"; do
      block client/manual/developers/bookings.md "$heading" sh
    done
    block client/manual/developers/events.md "Reading the feed" sh
  } | sed 's/"ann"/"dora"/' >requests
  reader requests | grep '^{' | jq -s . >said
  same "" "$(jq -r '.[].reason // empty' said)" "refusals"
  same "user guest" "$(jq -r '[.[].kind // empty] | join(" ")' said)" "callers"
  same "held confirmed confirmed cancelled" "$(jq -r '[.[-1].events[].reservation_stage] | join(" ")' said)"
}

@test "client/manual/developers/sync.md: a nightly sync has every booking once, and then every change" {
  block client/manual/developers/sync.md "A nightly sync" python >sync.py
  [ "$(wc -l <sync.py)" -lt 40 ]
  sed -i 's/^query\["changed_since"\].*/&; query["page_size"] = 2/' sync.py # so that it pages
  eval "$(cluster env)"
  local name inn both single
  for name in Inn Annex Barn Camp; do
    maitre catalog put-provider hotel "Sync$name" --group "sync-${name/Annex/Inn}" >/dev/null
    maitre catalog put-offer "Sync$name" room Bed --price "GBP 10.00" --bucket-kind night --capacity 9 \
      --first-bucket 2047-01-01 --last-bucket 2047-12-31 >/dev/null
  done
  book() { maitre reserve create "${@/%//Bed:2047-06-01}" --json | jq -r .reservation; }
  inn=$(maitre catalog get SyncInn --json | jq -r .provider.provider)
  both=$(book SyncInn SyncAnnex SyncBarn SyncCamp) single=$(book SyncInn)
  book SyncBarn SyncInn >/dev/null
  book SyncCamp >/dev/null
  beds() { jq '[.bookings[].items[] | select(.from == "2047-06-01")] | length' bookings.json; }
  python3 sync.py 3>&-
  same 8 "$(beds)" "beds in the first copy"
  mkdir own
  (cd own && python3 ../sync.py "$inn" 3>&- && same true "$(jq --arg id "$both" '.bookings | has($id)' bookings.json)")

  maitre reserve cancel "$single" >/dev/null
  maitre reserve move "$both" SyncAnnex/Bed:2047-06-01 >/dev/null
  python3 sync.py 3>&-
  same 5 "$(beds)" "beds in the second copy"
  same cancelled "$(jq -r --arg id "$single" '.bookings[$id].state' bookings.json)"
  cd own
  python3 ../sync.py "$inn" 3>&-
  same "cancelled null" "$(jq -r --arg a "$single" --arg b "$both" '"\(.bookings[$a].state) \(.bookings[$b])"' bookings.json)"
}

@test "client/manual/developers/cli.md and client/manual/rules/access.md: a script takes a payment, and an API key becomes a member" {
  block client/manual/developers/cli.md "Output" sh >script
  same 16000 "$(reader script | tail -n 1)" "pence paid"
  block client/manual/rules/access.md "API keys" sh | sed 's/Seaview/Pier/' >member
  matches '*Ann Daly*' "$(reader member)"
}

@test "client/manual/developers/protocol.md: a client in another language" {
  "$ROOT/test/cluster/tools/protocol.py" "$MAITRE_CLUSTER" "$MAITRE_TOKEN"
}

@test "client/manual/operators/install.md: on several machines" {
  block client/manual/operators/install.md "On several machines" sh |
    sed "s/10\\.0\\.0\\./127.0.0./g; s/sudo -u maitred//; s#/etc/maitred#cluster#; s#/var/lib/maitred#$PWD#; s/\$/ --port $(port_base 3)/" >addresses
  reader addresses
  CLUSTER=$PWD/cluster
  cluster up
  cluster_use
  same 3 "$(grep -c '^node . tcp://127.0.0.1[123]:' "$MAITRE_CLUSTER")" "nodes with an address of their own"
  cluster_end
}

@test "client/manual/operators/install.md, trouble.md and backups.md: a cluster, a lost disk, a backup, and a new cluster from it" {
  PORT=$(port_base 3)
  # shellcheck disable=SC2016 # the reader's shell expands them
  {
    echo 'trap "kill -9 \$(jobs -p); wait" EXIT'
    block client/manual/operators/install.md "A first cluster" sh
    echo 'maitre catalog put-provider hotel Seaview; kill -9 %3; wait %3 || true'
    # No reader is as quick as this test: the others have to see first that the node is gone.
    echo 'for n in 1 2; do until maitre cluster members --node $n --json | jq -e ".nodes[2].state != \"alive\"" >/dev/null; do sleep 0.1; done; done'
    block client/manual/operators/trouble.md "A disk that is lost or damaged" sh
    echo 'until maitre cluster status; do sleep 1; done'
    block client/manual/operators/backups.md "Taking a backup" sh
    echo 'kill -9 $(jobs -p); wait'
    block client/manual/operators/backups.md "Restoring a backup" sh
    echo 'maitre catalog list --what providers --all'
  } | sed "s/7400/$PORT/; s#/backup/#$PWD/#" >night
  reader night >said 2>errors || { tail -n 20 said errors; return 1; }
  matches '*Seaview*' "$(tail -n 1 said)"
}
