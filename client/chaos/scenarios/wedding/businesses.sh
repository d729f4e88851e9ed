#!/bin/sh
# Creates the hall and the band, and saves the client's arguments: their offers, and the time.
set -eu

# create KIND NAME GROUP OFFER-KIND
create() {
  maitre catalog put-provider "$1" "$2" --group "$3" --timeout 30000 >&2
  maitre catalog put-offer "$2" "$4" Wedding --price "GBP 2500.00" --bucket-kind night --capacity 1 \
    --first-bucket 2050-01-01 --last-bucket 2052-12-31 --timeout 30000 | grep '^id: ' | cut -c5-
}

# These groups are on different shards of two, so each booking needs a two-phase commit.
{
  create conference_hall "Orchard Hall" halls hall
  create band "The Swing Five" players band
  date +%s
} >"$MAITRE_CHAOS_DIR/arguments"
