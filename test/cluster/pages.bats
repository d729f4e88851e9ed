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

# guide PAGE: runs all examples of a page of client/guide from top to bottom, and answers their questions with yes.
guide() {
  awk '/^```/ { inside = $0 == "```sh"; next } inside' "$ROOT/client/guide/$1" |
    sed -E 's/^maitre (catalog import|reserve import|order change|auth erase) .*/& --yes/' >examples
  [ -s examples ]
  reader examples >said
}

@test "client/guide/desk.md: a booking is made, moved and cancelled, a hold confirmed, a request approved" {
  guide desk.md
  same 2 "$(grep -c '^confirmed: 28 Dec.*Ann Daly' said)" "booked and looked up"
  same 1 "$(grep -c '^confirmed: 29 Dec.*Ann Daly' said)" "moved"
  same 2 "$(grep -cE '^confirmed: .*(Ben Okri|Cara Lee)' said)" "the hold and the request"
  same 2 "$(grep -c '^confirmed: 11 Jan.*Dev Rao' said)" "booked and reinstated"
  matches '*,cancelled,Ann Daly,*' "$(maitre reserve list --provider Anchor --csv | tr '\n' ' ')"
}

@test "client/guide/rooms.md: rooms are named, assigned, blocked and cleaned" {
  guide rooms.md
  matches "*$(block client/guide/rooms.md "The plan" text | sed 's/[][]/?/g' | tr -s ' \n' ' ')*" "$(tr -s ' \n' ' ' <said)"
  same 1 "$(grep -c '^unit 21 (Suite), booked as Double, locked' said)" "the upgrade"
}

@test "client/guide: a business, its offers, terms and spreadsheets" {
  guide setup.md
  matches '*Whitby*GB123456789*' "$(maitre catalog get Belmont --json)"
  guide offers.md
  matches '*Double,room,night,95.00,GBP,14,*' "$(maitre catalog list --provider Cliffside --csv | tr '\n' ' ')"
  guide cancelling.md
  matches '*"cancel_fee_minor":2500*' "$(maitre catalog get Beacon/Double --json)"
  block client/guide/spreadsheets.md "Importing offers" csv >rooms.csv
  guide spreadsheets.md
  same 2 "$(grep -c '^Mermaid,' offers.csv)" "imported offers"
  block client/guide/moving-in.md Importing csv | sed "s/2047/$(($(date +%Y) + 2))/g" >bookings.csv
  guide moving-in.md
  same 25500 "$(ask reservation.total_minor reserve get "Ann Daly" --provider Mermaid)" "the imported booking"
}

@test "client/guide/rates.md: rate plans, extras, an agreed price, a promotion code and charges" {
  guide rates.md
  matches '*Saver (saver)*EUR 208.00*EUR 228.00*With breakfast (bb)*EUR 268.00*' "$(tr '\n' ' ' <said)"
  same 43500 "$(ask reservation.total_minor reserve get "Ann Daly" --provider Lindenhof)" "three nights and the minibar"
  same 15800 "$(ask reservation.total_minor reserve get "Ben Okri" --provider Lindenhof)" "the agreed price"
  matches '*discount SPRING47 on Double (VAT 7 %)*' "$(maitre reserve get "Cara Lee" --provider Lindenhof | tr '\n' ' ')"
  matches '*SPRING47*10 %*1 of 50*charge 2: 1 x Parking*voided*' "$(tr '\n' ' ' <said)"
  matches '*charges and discounts",,,-12.00,*' "$(maitre reserve list --provider Lindenhof --csv | tr '\n' ' ')"
}

@test "client/guide: prices by date, restrictions, deposits and fees" {
  guide days.md
  matches '*Sat 3 Jul 2049 *GBP 130.00 *2*Sun 4 Jul 2049 *GBP 110.00 *no arrival*' "$(tr '\n' ' ' <said)"
  same 9000 "$(maitre catalog days Garden 2049-08-06 --json | jq '.days[0].effective.price_minor')" "a cleared price"
  guide deposits.md
  matches '*deposit: GBP 90.00*no-show: GBP 240.00*GBP 100.00 until 18 Aug 2049 18:00*then GBP 150.00*deposit: GBP 270.00*' "$(tr '\n' ' ' <said)"
}

@test "client/guide: tables, a waiting list and an order" {
  guide tables.md
  same 2 "$(grep -c '^confirmed: .*For four' said)" "tables"
  same 2 "$(grep -cE '^checked_in: .*(Cara Lee|Dev Rao)' said)" "walk-ins"
  matches '*15 Jan 2047: 11 covers*' "$(tr '\n' ' ' <said)"
  guide waiting.md
  matches '*waiting: *Ben Okri*confirmed: *Ben Okri*' "$(tr '\n' ' ' <said)"
  guide menus.md
  matches '*Starters*Minestrone*celery*Mains*Margherita*Drinks*Lemonade*none*' "$(tr '\n' ' ' <said)"
  guide orders.md
  same 1 "$(grep -c '^collected: .*GBP 19.00, Ann Daly' said)" "the changed order"
}

@test "client/guide: members come and go, and a person is exported and erased" {
  guide staff.md
  same nadia "$(maitre catalog members Regent | grep -oE 'nadia|omar')"
  guide privacy.md
  grep -q paula paula.json
  run maitre auth user paula
  same 3 "$status" "the exit code for an erased account"
}

@test "client/guide/payments.md: a guest pays, and gets ten pounds back" {
  guide payments.md
  same 1 "$(grep -c '^Credit note 2, ' said)" "receipts for ten pounds"
  matches '*paid at the desk*GBP 180.00*including VAT at 20.00 %*GBP 30.00*' "$(tr '\n' ' ' <said)"
}

@test "client/guide: an invoice is issued and corrected, and a week is reported" {
  guide invoices.md
  matches 'Invoice 3*14 Mill Road*Due *240.00' "$(cat invoice.txt)"
  guide reports.md
  matches '*total *70 *2 *0 *2.86 *200.00 *100.00 *2.86*' "$(cat said)"
}

@test "README.md: a first look" {
  block README.md "A first look" sh >look
  reader look >said
  same 2 "$(grep -c '^confirmed: ' said)" "bookings, one of them with a node dead"
  healthy
}

# bats test_tags=long
@test "client/README.md: from nothing to a booking, and what is free next week" {
  ln -s "$ROOT/client" client
  ln -s "$ROOT/schemas" schemas
  block client/README.md "A booking in ten minutes" c >night.c
  block client/library.md "The full API" c >week.c
  block client/README.md "A booking in ten minutes" sh >build-it
  grep -v '^cmake -[SB-]' build-it | sed 's/\bnight\b/week/g' >build-again
  reader build-it >said
  matches 'confirmed: three nights from 20??-??-?? for GBP 270.00' "$(tail -n 1 said)"
  reader build-again >said
  [ "$(grep -c '^20..-..-..  Lake view: 11 free$' said)" -ge 3 ]
  [ "$(grep -c '^20.* free$' said)" -ge 7 ]
}

@test "router/gateway/README.md: a first booking with curl, and in Python" {
  block router/gateway/README.md "A first booking with curl" sh >book
  reader book >said
  same confirmed "$(tail -n 1 said | jq -rs '.[-1].state')"
  block router/gateway/README.md "A first booking with curl" python >book.py
  same confirmed "$(eval "$(cluster env)" && python3 book.py 3>&-)"
}

@test "router/gateway/*.md: tokens, and a reservation from its hold to its cancellation" {
  {
    block router/gateway/README.md "A first booking with curl" sh | sed 's/Lighthouse/Windmill/; s/Lamp room/Loft/'
    block router/gateway/authentication.md "Logging in and refreshing tokens" sh
    block router/gateway/authentication.md "Guests without an account" sh
    for heading in "Checking availability" "Quoting a price" "Holding and confirming" "Paying" "Moving and cancelling"; do
      block router/gateway/bookings.md "$heading" sh
    done
    block router/gateway/events.md "Reading the feed" sh
  } | sed 's/"ann"/"dora"/' >requests
  reader requests | grep '^{' | jq -s . >said
  same "" "$(jq -r '.[].reason // empty' said)" "refusals"
  same "user guest" "$(jq -r '[.[].kind // empty] | join(" ")' said)" "callers"
  same "held confirmed confirmed cancelled" "$(jq -r '[.[-1].events[].reservation_stage] | join(" ")' said)"
}

@test "router/gateway/sync.md: a nightly sync has every booking once, and then every change" {
  block router/gateway/sync.md "A nightly sync" python >sync.py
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

@test "client/cli.md and node/access.md: a script takes a payment, and an API key becomes a member" {
  block client/cli.md "Output" sh >script
  same 16000 "$(reader script | tail -n 1)" "pence paid"
  block node/access.md "API keys" sh | sed 's/Seaview/Pier/' >member
  matches '*Ann Daly*' "$(reader member)"
}

@test "schemas/protocol.md: a client in another language" {
  "$ROOT/test/cluster/tools/protocol.py" "$MAITRE_CLUSTER" "$MAITRE_TOKEN"
}

@test "node/install.md: on several machines" {
  block node/install.md "On several machines" sh |
    sed "s/10\\.0\\.0\\./127.0.0./g; s/sudo -u maitred//; s#/etc/maitred#cluster#; s#/var/lib/maitred#$PWD#; s/\$/ --port $(port_base 3)/" >addresses
  reader addresses
  CLUSTER=$PWD/cluster
  cluster up
  cluster_use
  same 3 "$(grep -c '^node . tcp://127.0.0.1[123]:' "$MAITRE_CLUSTER")" "nodes with an address of their own"
  cluster_end
}

@test "node/install.md, trouble.md and backups.md: a cluster, a lost disk, a backup, and a new cluster from it" {
  PORT=$(port_base 3)
  # shellcheck disable=SC2016 # the reader's shell expands them
  {
    echo 'trap "kill -9 \$(jobs -p); wait" EXIT'
    block node/install.md "A first cluster" sh
    echo 'maitre catalog put-provider hotel Seaview; kill -9 %3; wait %3 || true'
    # No reader is as quick as this test: the others have to see first that the node is gone.
    echo 'for n in 1 2; do until maitre cluster members --node $n --json | jq -e ".nodes[2].state != \"alive\"" >/dev/null; do sleep 0.1; done; done'
    block node/trouble.md "A disk that is lost or damaged" sh
    echo 'until maitre cluster status; do sleep 1; done'
    block node/backups.md "Taking a backup" sh
    echo 'kill -9 $(jobs -p); wait'
    block node/backups.md "Restoring a backup" sh
    echo 'maitre catalog list --what providers --all'
  } | sed "s/7400/$PORT/; s#/backup/#$PWD/#" >night
  reader night >said 2>errors || { tail -n 20 said errors; return 1; }
  matches '*Seaview*' "$(tail -n 1 said)"
}
