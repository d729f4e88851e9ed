/* The maitre command line in a clerk's words: names, dates, hours, prices and tables. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/cli_rig.h"

static void test_client_desk__sold_out_says_where_to_go_on (void **state)
{
    (void) state;
    char offer[64];
    snprintf (offer, sizeof offer, "%s", make_offer ());
    assert_int_equal (run ("reserve create %s:2026-06-01:3:2 --mode book --json", offer), 0);
    assert_int_equal (run ("reserve create %s:2026-06-02 --mode book --json", offer), 4);
    assert_string_equal (field ("reason"), "SOLD_OUT");
    assert_string_equal (field ("earliest_free"), "20608");
    assert_int_equal (run ("reserve create %s:2026-06-02 --mode book", offer), 4);
    assert_non_null (strstr (output, "Double is sold out on 2 Jun 2026 (0 left); free again: 4 Jun 2026, 1 night"));
    assert_int_equal (run ("reserve create %s:2026-06-10:1:2 --mode book --json", offer), 0);
    assert_int_equal (run ("reserve create %s:2026-06-10 --mode book --json", offer), 4);
    assert_string_equal (field ("earliest_free"), "20608");
    assert_string_equal (field ("next_free"), "20615"); /* from the day that was asked for */
    assert_int_equal (run ("reserve create %s:2026-06-10 --mode book", offer), 4);
    assert_non_null (strstr (output, "free again: 11 Jun 2026, 1 night"));
    assert_int_equal (run ("reserve create %s:2026-06-10:21 --mode book", offer), 4);
    assert_non_null (strstr (output, "; nothing else is free"));
    assert_int_equal (run ("call avail.ListFree '{\"offer\":\"%s\",\"limit\":1}' --json", offer), 0);
    assert_string_equal (field ("next"), "20609");
    assert_int_equal (run ("avail check %s:2026-06-01 --json", offer), 0);
    assert_string_equal (field ("confirmed"), "2");
}

/* A hall in London on both days of summer time; programs read hours in UTC as before. */
static void test_client_desk__hours_are_those_of_the_provider (void **state)
{
    (void) state;
    assert_int_equal (run ("catalog put-provider conference_hall Guildhall --zone Europe/London"), 0);
    assert_non_null (strstr (output, "time zone: Europe/London\n"));
    assert_int_equal (run ("catalog put-offer Guildhall hall Aula --price 'GBP 50.00' --bucket-kind hour "
                           "--first-bucket 2027-03-01 --last-bucket 2027-10-31 --capacity 1"),
        0);
    assert_non_null (strstr (output, "open, 1 Mar 2027 00:00 to 31 Oct 2027 23:00\n"));
    assert_int_equal (run ("reserve create 'Aula:2027-03-28T09:2' --for Ann"), 0);
    assert_non_null (strstr (output, "confirmed: 28 Mar 2027 09:00, 2 hours, 1 x Aula, GBP 100.00, Ann\n"));
    assert_int_equal (run ("reserve list --provider Guildhall --json"), 0);
    assert_string_equal (field ("first"), "501728"); /* 2027-03-28T08:00Z */
    assert_int_equal (run ("reserve create 'Aula:28 Mar 2027 01:00' --for Ben"), 2);
    assert_non_null (strstr (output, "2027-03-28 01:00 does not exist: the clocks go forward then"));
    assert_int_equal (run ("reserve create 'Aula:31 Oct 2027 01:00' --for Ben"), 2);
    assert_non_null (strstr (output, "comes twice"));
    assert_int_equal (run ("reserve create 'Aula:2027-10-31T01+0000' --for Ben"), 0);
    assert_non_null (strstr (output, "confirmed: 31 Oct 2027 01:00 +0000, 1 hour"));
    assert_int_equal (run ("avail check Aula:2027-10-31 --json"), 0); /* a day of 25 hours */
    unsigned hours = 0;
    for (const char *at = output; (at = strstr (at, "\"bucket\":")) != NULL; at++)
        hours++;
    assert_int_equal (hours, 25);
    assert_int_equal (run ("reserve list --provider Guildhall --csv"), 0);
    assert_non_null (strstr (output, "\n2027-03-28 09:00,2,Guildhall,Aula"));
    assert_int_equal (run ("catalog put-provider hotel Elsewhere --zone London"), 2);
}

/* Two tables in London: the smallest that fits, then the next one, then the nearest times. */
static void test_client_desk__a_table_for_some_people (void **state)
{
    (void) state;
    static const char table[] = "catalog put-offer Pot table 'For %s' --price 'GBP 0' --slot-minutes 30 "
                                "--first-bucket 2099-01-01 --last-bucket 2099-12-31 --capacity 1 --people %d";
    assert_int_equal (run ("catalog put-provider restaurant Pot --zone Europe/London"), 0);
    assert_int_equal (run (table, "four", 4), 0);
    assert_non_null (strstr (output, "GBP 0.00 for 30 minutes, 1 unit, for 4 people\n"));
    assert_non_null (strstr (output, "open, 1 Jan 2099 00:00 to 31 Dec 2099 23:30\n"));
    assert_int_equal (run (table, "two", 2), 0);
    assert_int_equal (run ("reserve table Pot --people 2 --at 2099-07-15T19:30 --for 'Ann Daly'"), 0);
    assert_non_null (
        strstr (output, "confirmed: 15 Jul 2099 19:30, 90 minutes, 1 x For two for 2 people, GBP 0.00, Ann Daly\n"));
    assert_int_equal (run ("reserve table Pot --people 2 --at '15 Jul 2099 20:00' --minutes 60 --json"), 0);
    assert_int_equal (run ("reserve table Pot --people 1 --at 2099-07-15T20:00"), 4);
    assert_non_null (strstr (output, "no table is free then; there is one at 15 Jul 2099 18:00, 15 Jul 2099 18:30, "
                                     "15 Jul 2099 21:00, 15 Jul 2099 21:30\n"));
    assert_int_equal (run ("reserve table Pot --people 9 --at 2099-07-15T12:00"), 4);
    assert_non_null (strstr (output, "TOO_SMALL"));
    assert_int_equal (run ("reserve create 'For four:2099-07-16T19:30:3:1:5' --mode book"), 4);
    assert_non_null (strstr (output, "TOO_SMALL"));
    assert_int_equal (run ("reserve create 'For four:2099-07-16T19:45:3:1:4' --mode book"), 2);
    assert_int_equal (run ("reserve list --provider Pot --guests arriving --day 2099-07-15"), 0);
    assert_non_null (strstr (output, "1 x For two for 2 people"));
    assert_int_equal (run ("catalog list --provider Pot --csv"), 0);
    assert_non_null (strstr (output, ",table,30 minutes,0.00,GBP,1,2099-01-01 00:00,2099-12-31 23:30,"));
}

/* Who works there books at any hour; nothing is offered while it is shut. */
static void test_client_desk__tables_are_offered_while_it_is_open (void **state)
{
    (void) state;
    assert_int_equal (run ("catalog put-provider restaurant Grill --times 18:00-22:30 --last-orders-minutes 30"), 0);
    assert_int_equal (run ("catalog put-offer Grill table Round --price 'GBP 0' --slot-minutes 30 --first-bucket "
                           "2099-01-01 --last-bucket 2099-12-31 --capacity 1 --people 4"),
        0);
    assert_int_equal (run ("reserve table Grill --people 2 --at 2099-07-15T20:30"), 0);
    assert_int_equal (run ("reserve table Grill --people 2 --at 2099-07-15T20:30"), 4);
    assert_non_null (strstr (
        output, "there is one at 15 Jul 2099 18:00, 15 Jul 2099 18:30, 15 Jul 2099 19:00, 15 Jul 2099 22:00\n"));
    assert_int_equal (run ("avail free Grill/Round --first '15 Jul 2099' --limit 100"), 0);
    assert_non_null (strstr (output, "  15 Jul 2099 18:00, 150 minutes\n  "));
    assert_int_equal (run ("avail check 'Grill/Round:2099-07-15T17:30:2'"), 0);
    assert_non_null (strstr (output, "shut, 1 of 1"));
    assert_int_equal (run ("reserve table Grill --people 2 --at 2099-07-15T23:30"), 0);
}

/* A repeat of a command whose answer was lost finds what it has booked, although another table is free by now. */
static void test_client_desk__the_same_table_is_booked_once (void **state)
{
    (void) state;
    static const char again[] = "reserve table Pot --people 2 --at 2099-07-15T19:30 --json "
                                "--request-id 01a28ff0523e00000000000011223344";
    assert_int_equal (run ("catalog put-provider restaurant Pot"), 0);
    assert_int_equal (run ("catalog put-offer Pot table Round --price 'GBP 0' --slot-minutes 15 --first-bucket "
                           "2099-01-01 --last-bucket 2099-12-31 --capacity 2 --people 4"),
        0);
    assert_int_equal (run (again), 0);
    char first[64];
    snprintf (first, sizeof first, "%s", field ("reservation"));
    assert_int_equal (run (again), 0);
    assert_string_equal (field ("reservation"), first);
    assert_int_equal (run ("avail check Round:2099-07-15T19:30 --json"), 0);
    assert_string_equal (field ("confirmed"), "1");
}

static void test_client_desk__a_hold_is_kept_for_longer (void **state)
{
    (void) state;
    make_offer ();
    assert_int_equal (run ("reserve create 'Double:1 Jun 2026' --mode hold --hold-ttl-ms 60000 --for Ann --json"), 0);
    char until[64];
    snprintf (until, sizeof until, "%s", field ("hold_expires_ms"));
    assert_int_equal (run ("reserve prolong Ann --json"), 0);
    assert_true (strtoull (field ("hold_expires_ms"), NULL, 10) > strtoull (until, NULL, 10) + 500000);
    assert_int_equal (run ("reserve prolong Ann --hold-ttl-ms 2592000000"), 0);
    assert_non_null (strstr (output, "it is held for less than you asked"));
}

static void test_client_desk__prices_for_some_days_are_words (void **state)
{
    (void) state;
    assert_int_equal (run ("catalog put-provider hotel Anchor"), 0);
    assert_int_equal (
        run ("catalog put-offer Anchor room Double --price 'GBP 90.00' --prices '110 fri sat' --bucket-kind night "
             "--first-bucket 2027-01-01 --last-bucket 2027-12-31 --capacity 1 --least-buckets 2"),
        0);
    assert_non_null (strstr (output, "GBP 90.00 a night"));
    assert_non_null (strstr (output, "other prices: 110.00 fri sat\n"));
    assert_int_equal (
        run ("catalog put-offer Anchor room Single --price 'GBP 90.00' --prices '110 someday' --bucket-kind night "
             "--first-bucket 2027-01-01 --last-bucket 2027-12-31 --capacity 1"),
        2);
    assert_non_null (strstr (output, "prices: 110 someday: is no date"));
}

static void test_client_desk__names_and_dates_stand_where_ids_are (void **state)
{
    (void) state;
    char offer[64];
    snprintf (offer, sizeof offer, "%s", make_offer ());
    assert_int_equal (run ("reserve create 'double:3 Jun 2026:3:2' --for 'Ann Daly'"), 0);
    assert_non_null (strstr (output, "confirmed: 3 Jun 2026, 3 nights, 2 x Double, GBP 6.00, Ann Daly\n"));
    assert_int_equal (run ("reserve create 'Double:2026-06-03' --for 'Ben'"), 4);
    assert_non_null (strstr (output, "Double is sold out on 3 Jun 2026 (0 left); free again: 6 Jun 2026, 1 night\n"));
    assert_int_equal (run ("reserve move 'ann  daly' Grand/Double:2026-06-10:1"), 0);
    assert_non_null (strstr (output, "10 Jun 2026, 1 night, 1 x Double, GBP 1.00, Ann Daly"));
    assert_int_equal (run ("reserve create Double:2026-06-20 --for 'Ann Daly'"), 0);
    assert_int_equal (run ("reserve cancel 'Ann Daly'"), 2); /* which of the two? */
    assert_non_null (strstr (output, "10 Jun 2026, 1 night"));
    assert_non_null (strstr (output, "20 Jun 2026, 1 night"));
    assert_int_equal (run ("reserve cancel 'Ann Daly, 20 Jun 2026'"), 0);
    assert_non_null (strstr (output, "cancelled: 20 Jun 2026"));
    assert_int_equal (run ("avail check Grand:2026-06-10:2"), 0);
    assert_non_null (strstr (output, "10 Jun 2026  1 of 2"));
    assert_int_equal (run ("catalog put-provider hotel GRAND --json"), 0);
    assert_int_equal (
        run ("catalog put-offer %s room Double --price 'GBP 2' --bucket-kind night --first-bucket 2026-06-01 "
             "--last-bucket 2026-06-30 --capacity 2 --json",
            field ("id")),
        0);
    assert_int_equal (run ("reserve create Double:2026-06-20"), 2);
    assert_non_null (strstr (output, offer));
    assert_int_equal (run ("reserve create Grand/Double:2026-06-20"), 0); /* these very letters win */
    assert_int_equal (run ("reserve create Double:2026-06-20 --provider GRAND"), 0);
    assert_non_null (strstr (output, "GBP 2.00"));
    assert_int_equal (run ("avail check Double:2026-06-20 --provider Grand"), 0);
    assert_non_null (strstr (output, "20 Jun 2026  1 of 2"));
}

static void test_client_desk__a_date_belongs_to_its_offer (void **state)
{
    (void) state;
    assert_int_equal (run ("catalog put-provider conference_hall Hall --json"), 0);
    assert_int_equal (
        run ("catalog put-offer Hall hall Ballroom --price 'GBP 50' --bucket-kind hour --first-bucket 2027-03-01 "
             "--last-bucket 2027-03-31 --capacity 1 --json"),
        0);
    assert_int_equal (run ("catalog get Ballroom --json"), 0);
    assert_string_equal (field ("first_bucket"), "501072"); /* 1 March 2027, 00:00 in hours since 1970 */
    assert_string_equal (field ("last_bucket"), "501815");
    assert_int_equal (run ("reserve create Ballroom:2027-03-28:3"), 2);
    assert_non_null (strstr (output, "Ballroom is given by the hour"));
    assert_int_equal (run ("reserve create Ballroom:2027-03-28T09:3"), 0);
    assert_non_null (strstr (output, "28 Mar 2027 09:00, 3 hours, 1 x Ballroom, GBP 150.00"));
    assert_int_equal (run ("reserve create 'Ballroom:2027-03-28 13:00'"), 0);
    assert_non_null (strstr (output, "28 Mar 2027 13:00, 1 hour"));
    assert_int_equal (run ("reserve create Ballroom"), 2);
    assert_non_null (strstr (output, "Ballroom needs a date"));
    assert_int_equal (run ("reserve create Ballroom:2027-02-30"), 2);
    assert_non_null (strstr (output, "a date that does not exist"));
    assert_int_equal (run ("catalog put-offer Hall hall X --price-minor 2027-01-01"), 2);
    assert_non_null (strstr (output, "price_minor must be a number"));
}

static void test_client_desk__other_peoples_text_stays_text (void **state)
{
    (void) state;
    make_offer ();
    assert_int_equal (run ("reserve create Double:2026-06-03 --for \"$(printf 'Eve\\033[2J\\nfalse row')\""), 0);
    assert_non_null (strstr (output, "Eve\\x1b[2J\\nfalse row"));
    assert_int_equal (run ("reserve list --provider Grand"), 0);
    assert_non_null (strstr (output, "Eve\\x1b[2J\\nfalse row"));
    assert_null (strchr (output, '\033'));
    assert_int_equal (run ("reserve create Double:2026-06-04 --note hex:hello --json"), 0);
    assert_int_equal (run ("reserve get %s --json", field ("reservation")), 0);
    assert_string_equal (field ("note"), "hex:hello");
}

/* What goes out as a table comes in again, and changes nothing. */
static void test_client_desk__a_catalogue_comes_from_a_table_and_goes_back (void **state)
{
    (void) state;
    write_file ("rooms.csv", "Our rooms;;;;\nRoom type;Rate;Rooms;From;To\nDouble;£95,00;4;1 Jun 2026;30 Jun 2026\n"
                             "=Suite;£130;2;1 Jun 2026;30 Jun 2026\n");
    make_offer ();
    assert_int_equal (run ("catalog import %s/rooms.csv", folder), 0);
    assert_non_null (strstr (output, "change  Double  GBP 1.00 -> GBP 95.00, 2 -> 4 units\n"));
    assert_non_null (strstr (output, "new     =Suite  GBP 130.00, 2 units, 1 Jun 2026 to 30 Jun 2026\n"));
    assert_int_equal (run ("catalog get Double --json"), 0);
    assert_string_equal (field ("price_minor"), "100"); /* only shown */
    assert_int_equal (run ("catalog import %s/rooms.csv --yes", folder), 0);
    assert_int_equal (run ("catalog get Double --json"), 0);
    assert_string_equal (field ("price_minor"), "9500");
    assert_int_equal (run ("catalog list --csv >%s/out.csv", folder), 0);
    assert_int_equal (run ("catalog list --csv"), 0);
    assert_non_null (strstr (output, "\"'=Suite\",room,night,130.00,GBP,2,2026-06-01,2026-06-30,"));
    assert_int_equal (run ("catalog import %s/out.csv --yes --json", folder), 0);
    assert_string_equal (field ("same"), "2");
    assert_string_equal (field ("applied"), "false");
    /* Weekends, a season, and no single nights. */
    write_file ("seasons.csv", "offer,prices,min nights\nDouble,110 fri sat; 150 15 Jun 2026 to 20 Jun 2026,2\n");
    assert_int_equal (run ("catalog import %s/seasons.csv --yes", folder), 0);
    assert_non_null (strstr (output, "Double  at least 2, prices 110.00 fri sat; 150.00 15 Jun 2026 to 20 Jun 2026\n"));
    assert_int_equal (run ("catalog get Double"), 0);
    assert_non_null (strstr (output, "other prices: 110.00 fri sat; 150.00 15 Jun 2026 to 20 Jun 2026\n"));
    assert_non_null (strstr (output, "customers book at least: 2 nights\n"));
    assert_int_equal (run ("reserve create 'Double:12 Jun 2026:4' --for Ann"), 0); /* Friday to Monday */
    assert_non_null (strstr (output, "GBP 465.00, Ann"));
    assert_int_equal (run ("reserve get Ann"), 0);
    assert_non_null (strstr (output, "  12 Jun 2026, 2 nights, 1 x Double: GBP 110.00 each\n"));
    assert_int_equal (run ("catalog list --csv >%s/out.csv", folder), 0);
    assert_int_equal (run ("catalog import %s/out.csv --yes --json", folder), 0);
    assert_string_equal (field ("same"), "2");
    write_file ("twice.csv", "offer,units\nDouble,1\ndouble,2\n");
    assert_int_equal (run ("catalog import %s/twice.csv --yes", folder), 2);
    assert_non_null (strstr (output, "line 3, offer: \"double\" stands in line 2 already"));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        with_service (test_client_desk__sold_out_says_where_to_go_on),
        with_service (test_client_desk__hours_are_those_of_the_provider),
        with_service (test_client_desk__a_table_for_some_people),
        with_service (test_client_desk__tables_are_offered_while_it_is_open),
        with_service (test_client_desk__the_same_table_is_booked_once),
        with_service (test_client_desk__a_hold_is_kept_for_longer),
        with_service (test_client_desk__prices_for_some_days_are_words),
        with_service (test_client_desk__names_and_dates_stand_where_ids_are),
        with_service (test_client_desk__a_date_belongs_to_its_offer),
        with_service (test_client_desk__other_peoples_text_stays_text),
        with_service (test_client_desk__a_catalogue_comes_from_a_table_and_goes_back),
    };
    return cmocka_run_group_tests (tests, find_program, remove_folder);
}
