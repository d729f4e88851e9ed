#!/bin/sh
# The hall and the band must each have one booking for each couple in the planner's diary.
set -eu
couples=$(wc -l <"$MAITRE_CHAOS_DIR/diary")
for business in "Orchard Hall" "The Swing Five"; do
  bookings=$(maitre reserve list --provider "$business" --state confirmed --all --csv --timeout 30000 |
    tail -n +2 | sed 's/.*,//' | sort -u | wc -l) # each item has a row, which ends with its booking's id
  echo "$business has $bookings bookings for $couples couples"
  [ "$bookings" -eq "$couples" ]
done
