/* What the command line reads and shows, without a cluster: other people's text, columns, dates, amounts. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <locale.h>
#include <stdlib.h>

#include "client/formats/date_show.h"
#include "client/cli/output/grid.h"
#include "client/formats/json_value.h"
#include "schemas/formats/money.h"
#include "client/formats/prices.h"
#include "client/formats/text.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/reserve.h"

static int set_locale (void **state)
{
    (void) state;
    return setlocale (LC_CTYPE, "C.UTF-8") != NULL ? 0 : -1;
}

static void test_client_text__shows_what_would_steer_a_terminal (void **state)
{
    (void) state;
    static const char *const texts[][2] = {
        {"Ann Daly", "Ann Daly"},
        {"Zoë Ødegård, 東京", "Zoë Ødegård, 東京"},
        {"\x1b[31mred\x1b[2J", "\\x1b[31mred\\x1b[2J"},
        {"two\nrows\r\tand a tab", "two\\nrows\\r\\tand a tab"},
        {"\xc2\x9b"
         "1A up, \u202e turned",
            "\\u{9b}1A up, \\u{202e} turned"},
        {"in\u200bvisible\ufeff", "in\\u{200b}visible\\u{feff}"},
        {"no \xff UTF-8 \xc3", "no \\xff UTF-8 \\xc3"},
        {"e\u0301", "e\u0301"},
        {"a\u0301\u0301\u0301\u0301\u0301", "a\u0301\u0301\u0301\u0301\\u{301}"},
    };
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        char *shown = text_visible (texts[i][0]);
        assert_string_equal (shown, texts[i][1]);
        assert_int_equal (text_width (texts[i][0]), text_width (shown));
        free (shown);
    }
    assert_int_equal (text_width ("東京"), 4);
    assert_int_equal (text_width ("e\u0301"), 1);
}

/* The text in parts of so many columns, with a bar behind each. */
static void assert_parts (const char *text, size_t width, const char *want)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    do {
        text_print_part (out, &text, width, true);
        fputc ('|', out);
    } while (*text != '\0');
    char *got = text_end (&pieces);
    assert_string_equal (got, want);
    free (got);
}

static void test_client_text__is_folded_as_wide_as_it_looks (void **state)
{
    (void) state;
    assert_parts ("東京", 6, "東京  |");
    assert_parts ("Zoë Ødegård Smith", 8, "Zoë     |Ødegård |Smith   |");
    assert_parts ("東京都千代田区", 5, "東京 |都千 |代田 |区   |"); /* no half of a character */
    assert_parts ("Featherstone", 8, "Feathers|tone    |");
    assert_parts ("two words", 9, "two words|");
    assert_parts ("", 3, "   |");
    assert_parts ("\n", 1, "\\n|"); /* wider than any column: it goes through */
}

static void test_client_text__looks_for_words_as_people_do (void **state)
{
    (void) state;
    assert_true (text_same ("Seaview ", "seaview"));
    assert_true (text_same ("Tea\u00a0", " Tea"));
    assert_true (text_same ("ÉCLAIR  au  café", "éclair au café"));
    assert_false (text_same ("Tea", "Team"));
    assert_true (text_has ("Miss Ann Daly", "ann"));
    assert_false (text_has ("Miss Ann Daly", "bob"));
}

static void test_client_grid__folds_texts_and_never_numbers (void **state)
{
    (void) state;
    struct grid grid = {.columns = 2, .right = {[1] = true}};
    struct text_pieces pieces;
    grid_add (&grid, "Guest");
    grid_add (&grid, "Total");
    grid_add (&grid, "A very long name of a guest");
    grid_add (&grid, "GBP 540.00");
    grid_print (&grid, text_begin (&pieces), 26);
    grid_close (&grid);
    char *got = text_end (&pieces);
    assert_string_equal (got, "  Guest              Total\n  A very long   GBP 540.00\n  name of a\n  guest\n");
    free (got);
}

static void test_client_date__reads_the_usual_spellings (void **state)
{
    (void) state;
    static const char *const dates[][2] = {{"2026-12-24", "2026-12-24"}, {"2026/12/24", "2026-12-24"},
        {"20261224", "2026-12-24"}, {"24 Dec 2026", "2026-12-24"}, {"Thu, 24 December 2026", "2026-12-24"},
        {"Dec 24th, 2026", "2026-12-24"}, {"24-Dec-26", "2026-12-24"}, {"24.12.2026", "2026-12-24"},
        {"3.4.2027", "2027-04-03"}, {"24/12/2026", "2026-12-24"}, {"12/24/2026", "2026-12-24"},
        {"2027-03-28T09", "2027-03-28 09:00"}, {"2027-03-28 09:00", "2027-03-28 09:00"},
        {"28 Mar 2027 9:00 pm", "2027-03-28 21:00"}, {"2026-01-01T00:00:00Z", "2026-01-01 00:00 +0000"},
        {"2028-02-29", "2028-02-29"}};
    char text[DATE_TEXT_SIZE];
    struct date date;
    for (size_t i = 0; i < sizeof dates / sizeof *dates; i++) {
        assert_int_equal (date_read (dates[i][0], DATE_ORDER_UNKNOWN, &date), DATE_FINE);
        assert_string_equal (date_write (&date, text), dates[i][1]);
    }
    assert_string_equal (date_show_day (20811, text), "24 Dec 2026");
    assert_string_equal (date_show_bucket (NULL, ZONE_HOUR_S, 20811 * 24 + 9, text), "24 Dec 2026 09:00");
}

static void test_client_date__refuses_what_is_none_or_two (void **state)
{
    (void) state;
    static const char *const none[] = {"", "hello", "12", "2026", "2026-12", "9:00", "2027-01-01x", "2027-01-01 25:00"};
    static const char *const impossible[] = {"2027-02-30", "2027-02-29", "31 Apr 2027", "2026-13-01", "20270230"};
    struct date date;
    for (size_t i = 0; i < sizeof none / sizeof *none; i++)
        assert_int_equal (date_read (none[i], DATE_ORDER_UNKNOWN, &date), DATE_NONE);
    for (size_t i = 0; i < sizeof impossible / sizeof *impossible; i++)
        assert_int_equal (date_read (impossible[i], DATE_ORDER_UNKNOWN, &date), DATE_IMPOSSIBLE);
    assert_int_equal (date_read ("03/04/2027", DATE_ORDER_UNKNOWN, &date), DATE_AMBIGUOUS);
    assert_int_equal (date_read ("24/12/26", DATE_ORDER_UNKNOWN, &date), DATE_AMBIGUOUS);
    assert_int_equal (date_read ("03/04/2027", DATE_DAY_FIRST, &date), DATE_FINE);
    assert_int_equal (date.day, date_days (2027, 4, 3));
    assert_int_equal (date_read ("03/04/2027", DATE_MONTH_FIRST, &date), DATE_FINE);
    assert_int_equal (date.day, date_days (2027, 3, 4));
    assert_int_equal (date_days (2027, 2, 30), -1);
    assert_int_equal (date_days (1970, 1, 1), 0);
}

/* Hours since 1970 in UTC, as clocks in London show them and as people there type them. */
static void test_client_date__hours_are_the_zones (void **state)
{
    (void) state;
    static struct zone_change changes[] = {{20905 * 86400 + 3600, 3600}, {21122 * 86400 + 3600, 0}};
    const struct time_zone london = {.name = BYTES_LITERAL ("Europe/London"), .changes = changes, .changes_count = 2};
    static const struct {
        const char *text;
        uint64_t hour;
        const char *shown; /* NULL: as it was typed */
    } hours[] = {{"27 Mar 2027 09:00", 20904 * 24 + 9, NULL}, {"28 Mar 2027 00:00", 20905 * 24, NULL},
        {"28 Mar 2027 02:00", 20905 * 24 + 1, NULL}, {"28 Mar 2027 09:00", 20905 * 24 + 8, NULL},
        {"31 Oct 2027 00:00", 21122 * 24 - 1, NULL}, {"31 Oct 2027 01:00 +0100", 21122 * 24, NULL},
        {"31 Oct 2027 01:00 +0000", 21122 * 24 + 1, NULL}, {"31 Oct 2027 02:00", 21122 * 24 + 2, NULL},
        {"2027-06-01T12:00Z", 20970 * 24 + 12, "1 Jun 2027 13:00"},
        {"2027-06-01 09:00 -05:00", 20970 * 24 + 14, "1 Jun 2027 15:00"}};
    char text[DATE_TEXT_SIZE];
    struct date date;
    uint64_t hour;
    for (size_t i = 0; i < sizeof hours / sizeof *hours; i++) {
        assert_int_equal (date_read (hours[i].text, DATE_ORDER_UNKNOWN, &date), DATE_FINE);
        assert_null (date_bucket (&london, &date, ZONE_HOUR_S, false, &hour));
        assert_int_equal (hour, hours[i].hour);
        assert_string_equal (date_show_bucket (&london, ZONE_HOUR_S, hour, text),
            hours[i].shown != NULL ? hours[i].shown : hours[i].text);
        struct date again, shown = date_at (&london, (int64_t) hour * 3600);
        assert_int_equal (date_read (date_write (&shown, text), DATE_ORDER_UNKNOWN, &again), DATE_FINE);
        assert_null (date_bucket (&london, &again, ZONE_HOUR_S, false, &hour));
        assert_int_equal (hour, hours[i].hour);
    }
    static const char *const wrong[][2] = {
        {"2027-03-28T01", "does not exist"}, {"2027-10-31T01", "comes twice"}, {"2027-06-01 09:30", "is no full hour"}};
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal (date_read (wrong[i][0], DATE_ORDER_UNKNOWN, &date), DATE_FINE);
        const char *why = date_bucket (&london, &date, ZONE_HOUR_S, false, &hour);
        assert_ptr_equal (strstr (why, wrong[i][1]), why);
    }
}

/* Tables, by the quarter of an hour. */
static void test_client_date__shorter_than_an_hour (void **state)
{
    (void) state;
    struct date date;
    char text[DATE_TEXT_SIZE];
    uint64_t bucket;
    assert_int_equal (date_read ("2027-01-15T19:30", DATE_ORDER_UNKNOWN, &date), DATE_FINE);
    assert_null (date_bucket (NULL, &date, 900, false, &bucket));
    assert_int_equal (bucket, (20833 * 24 + 19) * 4 + 2);
    assert_string_equal (date_show_bucket (NULL, 900, bucket, text), "15 Jan 2027 19:30");
    assert_int_equal (date_read ("2027-01-15 19:40", DATE_ORDER_UNKNOWN, &date), DATE_FINE);
    assert_non_null (date_bucket (NULL, &date, 900, false, &bucket));
    assert_int_equal (date_read ("2027-01-15", DATE_ORDER_UNKNOWN, &date), DATE_FINE);
    assert_null (date_bucket (NULL, &date, 1800, true, &bucket)); /* the last one of the day */
    assert_int_equal (bucket, 20834 * 48 - 1);
}

static void test_client_prices__are_read_as_they_are_written (void **state)
{
    (void) state;
    static const char *const both[][2] = {{"110.00 fri sat; 150.00 1 Jul 2027 to 31 Aug 2027", NULL},
        {"GBP 110 Friday, Saturday; £150 from 2027-07-01", "110.00 fri sat; 150.00 from 1 Jul 2027"},
        {"24 mon tue 17:00-1:30 from 2027-07-01; 9 0:00-24:00",
            "24.00 mon tue 17:00-01:30 from 1 Jul 2027; 9.00 00:00-24:00"},
        {"95 until 31 Jan 2027;", "95.00 until 31 Jan 2027"},
        {"80 sun 1 Feb 2027 to 28 Feb 2027", "80.00 sun 1 Feb 2027 to 28 Feb 2027"}};
    static const char *const wrong[][2] = {{"free", "free: "}, {"EUR 90 fri", "EUR 90 fri: must be in the currency"},
        {"90 1 Jul 2027 to 30 Jun 2027", "90 1 Jul 2027 to 30 Jun 2027: ends before it begins"},
        {"90 30 Feb 2027 to 3 Mar 2027", "90 30 Feb 2027 to 3 Mar 2027: is a date that does not exist"},
        {"90 someday", "90 someday: is no date"}, {"90 2027-07-01T09", "90 2027-07-01T09: has an hour"}};
    static struct offer_price prices[PRICES_MAX];
    struct prices_terms terms = {ZONE_DAY_S, NULL, "GBP", 0};
    char why[PRICES_WHY_SIZE];
    size_t count;
    for (size_t i = 0; i < sizeof both / sizeof *both; i++) {
        struct text_pieces pieces;
        assert_true (prices_read (both[i][0], &terms, prices, &count, why));
        prices_write (text_begin (&pieces), &terms, prices, count);
        char *text = text_end (&pieces);
        assert_string_equal (text, both[i][both[i][1] != NULL]);
        free (text);
    }
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_false (prices_read (wrong[i][0], &terms, prices, &count, why));
        assert_ptr_equal (strstr (why, wrong[i][1]), why);
    }
    terms.bucket_s = ZONE_HOUR_S; /* whole days */
    assert_true (prices_read ("70 1 Jul 2027 to 1 Jul 2027", &terms, prices, &count, why));
    assert_int_equal (prices[0].last - prices[0].first, 23);
    terms.bucket_s = 0;
    assert_true (prices_read ("70 12 to 20", &terms, prices, &count, why));
    assert_int_equal (prices[0].last, 20);
}

static void test_client_money__reads_and_shows_amounts (void **state)
{
    (void) state;
    static const struct {
        const char *text, *shown;
    } amounts[] = {{"540", "540.00"}, {"3.95", "3.95"}, {"1,540.00", "1540.00"}, {"1.540,00", "1540.00"},
        {"1\u00a0540,00", "1540.00"}, {"£90", "GBP 90.00"}, {"90 eur", "EUR 90.00"}, {"JPY 5400", "JPY 5400"},
        {"KWD 1.5", "KWD 1.500"}, {"1,234,567", "1234567.00"}};
    char shown[MONEY_TEXT_SIZE], currency[4] = "";
    uint64_t minor;
    for (size_t i = 0; i < sizeof amounts / sizeof *amounts; i++) {
        currency[0] = '\0';
        assert_int_equal (money_read (amounts[i].text, MONEY_POINT_UNKNOWN, &minor, currency), MONEY_FINE);
        assert_string_equal (money_show (minor, currency, shown), amounts[i].shown);
    }
    currency[0] = '\0';
    assert_int_equal (money_read ("1.234", MONEY_POINT_UNKNOWN, &minor, currency), MONEY_AMBIGUOUS);
    assert_int_equal (money_read ("1.234", MONEY_POINT_COMMA, &minor, currency), MONEY_FINE);
    assert_int_equal (minor, 123400);
    assert_int_equal (money_read ("1.234", MONEY_POINT_DOT, &minor, currency), MONEY_FRACTION);
    static const char *const none[] = {"", "-5", "abc", "1,23,456", "2.", "1 2 x", "99999999999999999999"};
    for (size_t i = 0; i < sizeof none / sizeof *none; i++)
        assert_int_equal (money_read (none[i], MONEY_POINT_UNKNOWN, &minor, currency), MONEY_NONE);
    assert_int_equal (money_read_count ("12.0", MONEY_POINT_UNKNOWN, &minor), MONEY_FINE);
    assert_int_equal (minor, 12);
    assert_int_equal (money_read_count ("1.5", MONEY_POINT_UNKNOWN, &minor), MONEY_FRACTION);
}

/* The word in the field of that name as JSON, or the complaint. */
static void assert_word (const struct codec_type *type, const char *name, const char *word, const char *want)
{
    struct json_value_error error = {""};
    json_t *object = json_object ();
    char *got = json_value_set (type, object, name, word, &error)
                    ? json_dumps (object, JSON_COMPACT | JSON_PRESERVE_ORDER)
                    : strdup (error.text);
    assert_string_equal (got, want);
    free (got);
    json_decref (object);
}

static void test_client_words__only_buckets_are_dates (void **state)
{
    (void) state;
    assert_word (&put_offer_request_type, "first-bucket", "24 Dec 2026", "{\"first_bucket\":\"2026-12-24\"}");
    assert_word (&put_offer_request_type, "first-bucket", "20811", "{\"first_bucket\":20811}");
    assert_word (&put_offer_request_type, "first-bucket", "2027-02-30",
        "first_bucket: 2027-02-30 is a date that does not exist");
    assert_word (&put_offer_request_type, "price-minor", "2027-01-01", "price_minor must be a number, not 2027-01-01");
    assert_word (&reserve_create_request_type, "items", "Tea, black:2027-03-28 09:00:3:2",
        "{\"items\":[{\"offer\":\"Tea, black\",\"first\":\"2027-03-28 09:00\",\"count\":3,\"quantity\":2}]}");
    assert_word (&reserve_create_request_type, "items", "Hall:2027-03-28T09:3,Band:7",
        "{\"items\":[{\"offer\":\"Hall\",\"first\":\"2027-03-28 "
        "09:00\",\"count\":3},{\"offer\":\"Band\",\"first\":7}]}");
    assert_word (&reserve_create_request_type, "items", "Hall:2027-10-31T01+0100:3",
        "{\"items\":[{\"offer\":\"Hall\",\"first\":\"2027-10-31 01:00 +0100\",\"count\":3}]}");
    assert_word (
        &put_provider_request_type, "zone", "London", "zone: London is no time zone; write one such as Europe/London");
    assert_word (&put_provider_request_type, "place", "51.501,-0.1416",
        "{\"delivery\":{\"place\":{\"latitude_millionths\":51501000,\"longitude_millionths\":-141600}}}");
    static const char *const nowhere[] = {"51.501", "51.501,", ",1", "91,0", "0,181", "nan,0", "1,2,3"};
    for (size_t i = 0; i < sizeof nowhere / sizeof *nowhere; i++) {
        char want[200];
        snprintf (
            want, sizeof want, "place must be a latitude and a longitude such as 51.501,-0.1416, not %s", nowhere[i]);
        assert_word (&put_provider_request_type, "place", nowhere[i], want);
    }
}

/* The note of a request as the node gets it. */
static void assert_note (const char *note, const char *bytes, size_t len)
{
    uint8_t room[4096];
    struct arena arena;
    struct json_value_error error;
    struct reserve_create_request request;
    json_t *object = json_pack ("{s:s, s:s, s:[], s:s}", "reservation", "018f0000000000000000000000000001", "mode",
        "book", "items", "note", note);
    arena_init (&arena, room, sizeof room);
    assert_int_equal (json_value_to (&reserve_create_request_type, object, &arena, &request, &error), STATUS_OK);
    assert_int_equal (request.note.len, len);
    assert_memory_equal (request.note.data, bytes, len);
    json_t *back = json_value_from (&reserve_create_request_type, &request);
    assert_string_equal (json_string_value (json_object_get (back, "note")), note);
    json_decref (back);
    json_decref (object);
}

static void test_client_words__hex_hello_is_a_text (void **state)
{
    (void) state;
    assert_note ("hex:hello", "hex:hello", 9);
    assert_note ("hex:abc", "hex:abc", 7);
    assert_note ("hex:00ff", "\x00\xff", 2);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_client_text__shows_what_would_steer_a_terminal),
        cmocka_unit_test (test_client_text__is_folded_as_wide_as_it_looks),
        cmocka_unit_test (test_client_text__looks_for_words_as_people_do),
        cmocka_unit_test (test_client_grid__folds_texts_and_never_numbers),
        cmocka_unit_test (test_client_date__reads_the_usual_spellings),
        cmocka_unit_test (test_client_date__refuses_what_is_none_or_two),
        cmocka_unit_test (test_client_date__hours_are_the_zones),
        cmocka_unit_test (test_client_date__shorter_than_an_hour),
        cmocka_unit_test (test_client_prices__are_read_as_they_are_written),
        cmocka_unit_test (test_client_money__reads_and_shows_amounts),
        cmocka_unit_test (test_client_words__only_buckets_are_dates),
        cmocka_unit_test (test_client_words__hex_hello_is_a_text),
    };
    return cmocka_run_group_tests (tests, set_locale, NULL);
}
