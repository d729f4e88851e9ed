#!/usr/bin/env bats
# Invoices and reports from the command line.
load helpers

setup_file() { cluster_new 3; }
teardown_file() { cluster_end; }
teardown() { show_logs; }

@test "an owner copies extras and terms to all room types, and closes the till" {
  maitre catalog put-provider hotel Pier
  export MAITRE_PROVIDER=Pier
  for name in Twin Loft; do
    maitre catalog put-offer Pier room $name --price 'GBP 100.00' --bucket-kind night \
      --first-bucket 2047-01-01 --last-bucket 2047-12-31 --capacity 2
  done
  maitre catalog extra Twin linen --name Linen --price 9.00 --per stay --mandatory
  same 'offers changed: 1' "$(maitre catalog copy-to-all Twin --extras --terms)"
  maitre reserve create Loft:2047-03-01:1 --for 'Bo Lind'
  maitre pay create 'Bo Lind' desk
  matches 'Open shift in GBP*cash*109.00*' "$(maitre till list Pier)"
  maitre till close Pier --counted 'GBP 158.50' --float 'GBP 50.00'
  matches 'Shift 1 in GBP*Difference*50.00*109.00*159.00*158.50*-0.50*' "$(maitre till list Pier --closed)"
  matches '*difference*' "$(maitre till list Pier --closed --csv)"
}

@test "reports over a replay at the file's rates equal what a script computes from the file" {
  cd "$BATS_TEST_TMPDIR"
  printf '%s\n' hotel,room_type,rooms Harbour,A,3 Harbour,B,2 Harbour,C,1 >rooms.csv
  python3 - >bookings.csv <<'PYTHON'
import random
from datetime import date, timedelta
random.seed(1)
print("booked_on,arrival,nights,hotel,room_type,daily_rate,final_status,final_status_on")
print("2015-01-01,2015-01-01,200,Harbour,A,0,Check-Out,2015-07-20")
for _ in range(200):
    booked = date(2015, 1, 1) + timedelta(random.randrange(140))
    print(booked, booked + timedelta(random.randrange(40)), random.randrange(12), "Harbour", random.choice("AABCD"),
          random.randrange(20000) / 100, random.choice(["Check-Out", "Check-Out", "Canceled"]),
          booked + timedelta(random.randrange(3)), sep=",")
PYTHON
  [ "$(ask refused_sold_out replay hotels bookings.csv --capacity rooms.csv --rates)" -gt 0 ]
  for option in "" --by-offer; do
    maitre report occupancy Harbour 2015-01-01 2015-07-19 ${option:+"$option"} --csv | tail -n +2 | tr -d '\r' |
      LC_ALL=C sort >reported
    python3 "$BATS_TEST_DIRNAME/tools/hotel_report.py" bookings.csv rooms.csv Harbour ${option:+"$option"} | diff - reported
  done
}

@test "the desk prints an invoice to a company, corrects it, and reports the takings" {
  maitre catalog put-provider hotel Seaview --address '1 Quay' --tax-number GB1
  maitre catalog put-offer Seaview room Double --price 'GBP 120.00' --tax-rate 20% --bucket-kind night \
    --first-bucket 2047-01-01 --last-bucket 2047-12-31 --capacity 2
  export MAITRE_PROVIDER=Seaview
  maitre reserve create Double:2047-03-01:2 --for 'Ann Daly'
  maitre pay create 'Ann Daly' desk --amount 'GBP 40.00'
  matches '*,number,time,*,first_day,last_day*,2047-03-01,2047-03-02*' "$(maitre pay receipt 'Ann Daly' --csv)"
  matches 'Preview*To*Ann Daly*' "$(maitre invoice preview 'Ann Daly')"
  printed=$(maitre invoice create 'Ann Daly' --buyer-name $'=Daly\e[2J Ltd' --buyer-address $'4 Mill Road\nLeeds')
  matches 'Invoice 1*1 Quay*GB1*Daly\\x1b*  Leeds*1 Mar 2047*Double*20.00 *200.00 *40.00 *240.00*Paid *40.00*Due *200.00' "$printed"
  [ "$(wc -L <<<"$printed")" -le 80 ]
  refused 4 ALREADY_INVOICED invoice create 'Ann Daly'
  matches 'Credit note 2*Reverses invoice 1*-240.00*Wrong name' "$(maitre invoice credit Seaview 1 --note 'Wrong name')"
  matches '*Reversed by credit note 2*' "$(maitre invoice get Seaview 1)"
  matches '*240.00*reversed by 2*-240.00*reverses 1' "$(maitre invoice list)"
  matches "*2,credit_note,*\"'=Daly*,20.00,-200.00,-40.00,-240.00,GBP,1,*" "$(maitre invoice list --csv)"

  matches 'Amounts in GBP*total *4 *2 *0 *50.00 *200.00 *100.00 *50.00' "$(maitre report occupancy Seaview 2047-03-01 2047-03-02)"
  matches '*total *desk *20.00 *40.00 *0.00 *40.00 *6.67 *33.33' \
    "$(maitre report takings Seaview "$(date -u -d yesterday +%F)" "$(date -u +%F)" --by-way --by-tax-rate)"
  same 'nothing to report for these days' "$(maitre report sales Seaview 2047-03-01 2047-03-02)"
}

@test "the desk splits and combines invoices, saves them, and exports the lines" {
  cd "$BATS_TEST_TMPDIR"
  maitre catalog put-provider hotel Linde --address 'Markt 1' --tax-number DE123456789
  maitre catalog put-offer Linde room Single --price 'EUR 107.00' --tax-rate 7% --bucket-kind night \
    --first-bucket 2047-01-01 --last-bucket 2047-12-31 --capacity 2
  export MAITRE_PROVIDER=Linde
  maitre reserve create Single:2047-03-01:1 Single:2047-03-09:2 --for 'Eva Roth'
  maitre reserve create Single:2047-03-01:1 --for 'Max Kern'
  matches "*it lacks the provider's country*the buyer's address*" "$(maitre invoice preview 'Eva Roth' 2>&1)"
  maitre invoice set Linde --country DE --number-prefix RE- --number-digits 4 --accounts 4300::700
  base64 -d >logo.png <<<iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==
  maitre invoice logo Linde logo.png
  matches '*RE-*4300*' "$(maitre invoice settings Linde)"
  matches 'Invoice RE-0001*Due *214.00' \
    "$(maitre invoice create 'Eva Roth' --also 'Max Kern' --lines 1 --lines 3 --separate --language de --buyer-address Bonn)"
  same 'EUR 200.00 is recorded' "$(maitre invoice pay Linde 1 transfer --amount 200)"
  is_part_paid() { [[ $(maitre invoice list --unpaid) == *RE-0001*' 14.00 unpaid' ]]; }
  until_true 10 is_part_paid
  maitre invoice save Linde 1 one.html
  maitre invoice save Linde 1 one.xml
  matches '*data:image/png*Rechnung RE-0001*PayableAmount*214.00*' "$(cat one.html one.xml)"
  matches '*2047-03-10,*,4300,item,Single,214.00,7.00,200.00,14.00,EUR*' "$(maitre report lines Linde 2047-01-01 2047-12-31 --csv)"
  matches 'Amounts in EUR*4300 *Single *214.00*' "$(maitre report lines Linde 2047-03-01 2047-03-31)"
}

@test "a payment that reaches a firm's lines says so" {
  maitre catalog put-provider hotel Ulme --address 'Markt 2'
  maitre catalog put-offer Ulme room Single --price 'EUR 100.00' --bucket-kind night \
    --first-bucket 2047-01-01 --last-bucket 2047-12-31 --capacity 2
  export MAITRE_PROVIDER=Ulme
  maitre reserve create Single:2047-03-01:1 Single:2047-03-09:1 --for 'Ida Berg'
  maitre invoice create 'Ida Berg' --lines 1 --separate --buyer-name Bolt
  [[ $(maitre pay create 'Ida Berg' desk --amount 'EUR 10' 2>&1) != *warning* ]]
  matches '*warning*--guest-only*' "$(maitre pay create 'Ida Berg' desk --amount 'EUR 120' 2>&1)"
}
