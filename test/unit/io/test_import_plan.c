/* Which rows of a file become which offers, for a provider whose offers are known already. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <locale.h>

#include "client/formats/options_text.h"
#include "client/formats/text.h"
#include "client/import/plan/offers.h"

static struct job job;
static struct import_options options;
static struct import_result result;
static struct business home;

static int release (void **state)
{
    (void) state;
    if (job.report != NULL) {
        report_close (&job);
        json_decref (result.report);
        pool_close (&job.pool);
    }
    job = (struct job){0};
    return 0;
}

/* `answer` is an option for a column, or NULL. */
static void begin (uint64_t kind, const char *answer)
{
    release (NULL);
    options = (struct import_options){
        .table = HEADING_OFFERS, .columns = {answer}, .columns_count = answer != NULL, .names_flags = true};
    result = (struct import_result){.outcome = IMPORT_REPORTED};
    job = (struct job){.options = &options, .result = &result, .kind = kind, .currency = "EUR", .home = &home};
    report_init (&job);
    home = (struct business){.name = "Mermaid", .offers_by_name = map_new (&job), .units_by_name = map_new (&job)};
    job.businesses = pool_grow (&job.pool, NULL, 0, sizeof (struct business *));
    job.businesses[job.businesses_count++] = &home;
}

static void have (const char *name, uint64_t price_minor)
{
    struct offer *offer = pool_alloc (&job.pool, sizeof *offer);
    *offer = (struct offer){.name = bytes_text (name), .price_minor = price_minor, .currency = bytes_text ("EUR")};
    memset (&offer->offer, (int) home.offers_count + 1, sizeof offer->offer);
    home.offers = pool_grow (&job.pool, home.offers, home.offers_count, sizeof (const struct offer *));
    map_set (home.offers_by_name, map_key (&job, name), home.offers_count);
    home.offers[home.offers_count++] = offer;
}

static void settle (const char *file)
{
    const struct sheet_options reading = {NULL, NULL, columns_score, &job};
    assert_true (sheet_read (&job.sheet, &job.pool, bytes_text (file), &reading));
    assert_true (columns_read (&job));
    columns_settle (&job, &home);
}

/* The names of the offers, each followed by "|". */
static const char *names (const char *file)
{
    struct offers_entry *entries;
    const char *text = "";
    settle (file);
    size_t count = offers_gather (&job, &entries);
    for (size_t i = 0; i < count; i++)
        text = pool_format (&job.pool, "%s%s|", text, entries[i].name);
    assert_false (report_has (&job, "problems"));
    return text;
}

static const char *dishes (const char *file, const char *answer)
{
    begin (OFFER_KIND_DISH, answer);
    return names (file);
}

static const char *left_out (void)
{
    const json_t *entry = json_array_get (json_object_get (job.report, "skipped"), 0);
    return entry != NULL ? json_string_value (json_object_get (entry, "text")) : "";
}

static void test_import_plan__numbers_tell_dishes_apart (void **state)
{
    (void) state;
    const char *file = "no,name,price\n7,Duck,9\n8,Rice,3\n9a,Duck,9\n";
    assert_string_equal (dishes (file, NULL), "Duck (no. 7)|Rice|Duck (no. 9a)|");
    assert_string_equal (dishes (file, "no=detail"), "Duck (no. 7)|Rice|Duck (no. 9a)|");
    assert_string_equal (dishes (file, "no=ignore"), "Duck|Rice|");
    assert_string_equal (dishes ("id,nr,name,price\n1,20,Duck,9\n2,31,Duck,8\n", NULL), "Duck (no. 20)|Duck (no. 31)|");
    assert_string_equal (dishes ("no,name,price\n1,Duck,9\n2,Duck,9\n", NULL), "Duck (no. 1)|Duck (no. 2)|");
    assert_string_equal (dishes ("no,name,price\n1,Duck,9\n2,Duck,8\n", NULL), "Duck|Duck (2)|");
    assert_string_equal (dishes ("id,name,size,price\n1,Tea,Small,2\n2,Tea,Large,3\n", NULL), "Tea|");
    assert_string_equal (
        dishes ("id,name,description,price\n1,Tea,green,2\n2,Tea,black,2\n", NULL), "Tea (green)|Tea (black)|");
}

static void test_import_plan__a_chosen_detail_wins (void **state)
{
    (void) state;
    assert_string_equal (dishes ("name,cook,heat,price\nWings,Ann,2,5\nWings,Bob,4,5\n", "heat=detail"),
        "Wings (heat 2)|Wings (heat 4)|");
}

static void test_import_plan__known_dishes_keep_their_names (void **state)
{
    (void) state;
    begin (OFFER_KIND_DISH, NULL);
    have ("Duck", 900);
    have ("Duck (2)", 800);
    assert_string_equal (names ("no,name,price\n1,Duck,9\n2,Duck,9\n3,Duck,8\n"), "Duck|Duck (no. 2)|Duck (2)|");
    begin (OFFER_KIND_DISH, NULL);
    have ("Duck (no. 2)", 900);
    assert_string_equal (names ("no,name,price\n2,Duck,7\n"), "Duck (no. 2)|");
}

static void test_import_plan__rows_that_are_left_out_are_named (void **state)
{
    (void) state;
    assert_string_equal (dishes ("no,name,price\n1,Duck,9\n2,Rice,3\n1,Duck,9\n", NULL), "Duck|Rice|");
    assert_string_equal (left_out (), "\"Duck\" repeats line 2");
    assert_string_equal (dishes ("name,price,likes\nDuck,9,14\nDuck,9,3\n", NULL), "Duck|");
    assert_string_equal (
        left_out (), "\"Duck\" repeats line 2, except for \"likes\"; to keep both, use --column '#3=detail'");
    assert_string_equal (dishes ("name,description,price\nTotale,with everything,12\nTotal,,12\n", NULL), "Totale|");
    assert_string_equal (left_out (), "\"Total\" is a total of other rows");
    begin (OFFER_KIND_ROOM, NULL);
    assert_string_equal (names ("room no,type,price\n101,Twin,80\n102,Twin,80\n101,Twin,80\n"), "Twin|");
    assert_string_equal (left_out (), "room \"101\" repeats line 2");
}

static bool counts_people (const char *rows)
{
    begin (OFFER_KIND_ROOM, NULL);
    settle (pool_format (&job.pool, "name,capacity,price\n%s", rows));
    assert_int_equal (report_has (&job, "questions"), !job_has (&job, MEANING_PEOPLE));
    return job_has (&job, MEANING_PEOPLE);
}

static void test_import_plan__capacity_is_asked_unless_the_names_settle_it (void **state)
{
    (void) state;
    assert_true (counts_people ("Single,1,50\nTwin,2,80\nTriple,3,95\nLoft,5,150\n"));
    assert_true (counts_people ("Single,1,50\nDouble,2,80\nDouble with extra bed,3,95\n"));
    assert_true (counts_people ("Twin (room 4),2,80\nTwin (room 5),2,80\nDouble (room 7),2,80\n"));
    assert_false (counts_people ("Single,1,50\nDouble,2,80\n"));
    assert_false (counts_people ("Twin,2,80\nDouble,2,80\nDeluxe double,2,95\n"));
    assert_false (counts_people ("Single,1,50\nTwin,2,80\nTriple,3,95\nDouble,6,80\n"));
    assert_false (counts_people ("Single,1,50\nTwin,2,80\nTriple,3,95\nStandard,40,80\n"));
}

static void test_import_plan__known_offers_settle_the_column_of_names (void **state)
{
    (void) state;
    const char *file = "name_de,name_en,price\nEnte,Duck,9\nReis,Rice,3\n";
    begin (OFFER_KIND_DISH, NULL);
    settle (file);
    assert_true (report_has (&job, "questions"));
    begin (OFFER_KIND_DISH, NULL);
    have ("Duck", 900);
    have ("Rice", 300);
    assert_string_equal (names (file), "Duck|Rice|");
    assert_false (report_has (&job, "questions"));
}

static void test_import_plan__available_rooms_are_only_free_today (void **state)
{
    (void) state;
    begin (OFFER_KIND_ROOM, NULL);
    settle ("name,price,availability\nTwin,80,available\nLoft,95,available\n");
    assert_string_equal (job.columns[2].reason, "it may only say which rooms are free today");
}

/* The first dish of the file, as "price in cents|options|description". */
static const char *planned (const char *file)
{
    struct offers_entry *entry;
    struct text_pieces pieces;
    settle (file);
    cell_study (&job);
    assert_true (offers_gather (&job, &entry) > 0);
    offers_find_description_parts (&job);
    assert_true (offers_read (&job, entry));
    offers_note_unused_prices (&job, entry->currency);
    assert_false (report_has (&job, "problems") || report_has (&job, "questions"));
    const struct put_offer_request *want = &entry->want;
    FILE *out = text_begin (&pieces);
    fprintf (out, "%u|", (unsigned) want->price_minor);
    options_text_show (out, want->options, want->options_count, entry->currency);
    fprintf (
        out, "|%.*s", (int) want->description.len, want->has_description ? (const char *) want->description.data : "");
    return pool_adopt (&job.pool, text_end (&pieces));
}

static const char *with_options (const char *cell)
{
    begin (OFFER_KIND_DISH, NULL);
    return planned (
        pool_format (&job.pool, "name,description,price,options\nSoup,Hot,4.00,\"%s\"\nTea,,2.00,Lemon +0.50\n", cell));
}

/* The note that has these words, or NULL. */
static const json_t *note_with (const char *words)
{
    const json_t *notes = json_object_get (job.report, "notes");
    for (size_t i = 0; i < json_array_size (notes); i++)
        if (strstr (json_string_value (json_object_get (json_array_get (notes, i), "text")), words) != NULL)
            return json_array_get (notes, i);
    return NULL;
}

static void test_import_plan__choices_with_prices_become_options (void **state)
{
    (void) state;
    assert_string_equal (with_options ("Cup €4.00 • Bowl €6.50"), "400|Size: Cup, Bowl +2.50|Hot");
    assert_string_equal (with_options ("Cup: 3; Big cup: 4"), "300|Size: Cup, Big cup +1.00|Hot");
    assert_string_equal (with_options ("Egg (+1,50 €), Add ham 2"), "400|Extras 0-2: Egg +1.50, Add ham +2.00|Hot");
    assert_string_equal (with_options ("Medium +1 | Large +2"), "400|Extras 0-1: Medium +1.00, Large +2.00|Hot");
    assert_string_equal (
        with_options ("Cup 4 / Bowl 6 / Egg +1"), "400|Size: Cup, Bowl +2.00; Extras 0-1: Egg +1.00|Hot");
    assert_string_equal (with_options ("Pieces: 4, 8 2.00"), "400|Pieces: 4, 8 +2.00|Hot");
    assert_null (note_with ("cannot be read"));
}

static void test_import_plan__a_remark_that_reads_as_an_option_is_pointed_out (void **state)
{
    (void) state;
    assert_string_equal (with_options ("Note: contains nuts"), "400|Note: contains nuts|Hot");
    assert_non_null (note_with ("only one choice"));
    assert_string_equal (
        with_options ("Side: Rice, Bread; Extra 0-1: Egg"), "400|Side: Rice, Bread; Extra 0-1: Egg|Hot");
    assert_null (note_with ("only one choice"));
}

static void test_import_plan__unreadable_options_stay_in_the_description (void **state)
{
    (void) state;
    static const char *const cells[] = {"One refill.", "Egg 1.00, Ham 2.00", "Egg +£1", "Egg +1, Egg +2",
        "Extras: Egg +1.00", "Egg €1 ~ Ham +€2", "Extras: Egg 1.00 [gravel]"};
    for (size_t i = 0; i < sizeof cells / sizeof *cells; i++) {
        const char *dish = with_options (cells[i]);
        assert_string_equal (dish, pool_format (&job.pool, "400||Hot · %s", cells[i]));
        const json_t *lines = json_object_get (note_with ("cannot be read"), "lines");
        assert_int_equal (json_integer_value (json_array_get (lines, 0)), 2);
    }
}

static void test_import_plan__portions_are_added_to_the_description_once (void **state)
{
    (void) state;
    begin (OFFER_KIND_DISH, NULL);
    assert_string_equal (planned ("name,description,price,quantity\nToast,Rye,3,4 slices\n"), "300||Rye · 4 slices");
    begin (OFFER_KIND_DISH, NULL);
    assert_string_equal (planned ("name,description,price,quantity\nToast,4 slices,3,4 slices\n"), "300||4 slices");
    begin (OFFER_KIND_DISH, "quantity=ignore");
    assert_string_equal (planned ("name,description,price,quantity\nToast,Rye,3,4 slices\n"), "300||Rye");
    assert_true (offers_has_description (&(struct offer){.description = bytes_text ("Rye · 4 slices")}, "Rye"));
    assert_false (offers_has_description (&(struct offer){.description = bytes_text ("Rye and butter")}, "Rye"));
}

static void test_import_plan__ignored_prices_get_a_note (void **state)
{
    (void) state;
    const char *file =
        "name,description,price,takeaway price,upsell,shelf,AR\nSoup,Hot,4,3.50,bread for 1 €,R12,حساء\n";
    begin (OFFER_KIND_DISH, NULL);
    planned (file);
    assert_non_null (note_with ("\"takeaway price\" seems to have prices"));
    assert_non_null (note_with ("\"upsell\" seems to have prices"));
    assert_null (note_with ("\"shelf\""));
    assert_null (job.columns[6].reason);
    begin (OFFER_KIND_DISH, "upsell=ignore");
    planned (file);
    assert_null (note_with ("\"upsell\""));
}

static void test_import_plan__a_problem_quotes_its_cell_once (void **state)
{
    (void) state;
    begin (OFFER_KIND_ROOM, NULL);
    settle ("name,price,seasons\nTwin,80,ask us\n");
    report_cell (&job, &job.rows[0], 2, "ask us: is no number");
    const json_t *problem = json_array_get (json_object_get (job.report, "problems"), 0);
    assert_string_equal (json_string_value (json_object_get (problem, "text")), "seasons: \"ask us\" is no number");
}

static void read_prices (const char *file)
{
    settle (file);
    cell_study (&job);
    for (size_t i = 0; i < job.rows_count; i++) {
        char currency[4] = "";
        uint64_t minor = 0;
        assert_true (cell_money (&job, &job.rows[i], job.column_of[MEANING_PRICE], &home, currency, &minor));
    }
}

/* The lines of the note with these words, as JSON; "" if there is none. */
static const char *lines_of (const char *words)
{
    const json_t *notes = json_object_get (job.report, "notes");
    for (size_t i = 0; i < json_array_size (notes); i++) {
        const json_t *note = json_array_get (notes, i);
        if (strstr (json_string_value (json_object_get (note, "text")), words) != NULL)
            return pool_adopt (&job.pool, json_dumps (json_object_get (note, "lines"), JSON_COMPACT));
    }
    return "";
}

/* The choices of the question about the currency, each followed by a space. */
static const char *currencies (const char *zone_name, const char *price)
{
    static struct time_zone zone;
    const char *text = "";
    begin (OFFER_KIND_DISH, NULL);
    zone.name = bytes_text (zone_name);
    home.zone = &zone;
    job.currency[0] = '\0';
    read_prices (pool_format (&job.pool, "name,price\nTea,%s\n", price));
    const json_t *choices = json_object_get (json_array_get (json_object_get (job.report, "questions"), 0), "choices");
    for (size_t i = 0; i < json_array_size (choices); i++)
        text = pool_format (
            &job.pool, "%s%s ", text, json_string_value (json_object_get (json_array_get (choices, i), "value")));
    return text;
}

static void test_import_plan__a_mark_that_is_read_in_two_ways_is_noted (void **state)
{
    (void) state;
    begin (OFFER_KIND_DISH, NULL);
    options.decimal = "comma";
    job.point = MONEY_POINT_COMMA;
    read_prices ("name;price\nTea;10.00\nCake;10.000\nPie;9,50\nJam;8.5\n");
    assert_string_equal (lines_of ("as in \"10.00\", but it separates thousands in \"10.000\" in line 3"), "[2,5]");
    begin (OFFER_KIND_DISH, NULL);
    memcpy (job.currency, "VND", 4);
    read_prices ("name;price\nTea;45,000\nCake;50,00\n");
    assert_string_equal (lines_of ("Their comma"), "[3]");
    begin (OFFER_KIND_DISH, NULL);
    read_prices ("name;price\nTea;9,50\nFeast;1.200,00\n");
    assert_string_equal (lines_of ("decimal mark"), "");
}

static void test_import_plan__descriptions_of_further_sizes_are_noted (void **state)
{
    (void) state;
    assert_string_equal (
        dishes ("name,size,price,description\nTea,S,2,A cup\nTea,M,3,a cup\nTea,L,4,A pot\nTea,XL,5,\n", NULL), "Tea|");
    assert_string_equal (lines_of ("descriptions are left out"), "[4]");
}

static void test_import_plan__allergens_need_no_heading (void **state)
{
    (void) state;
    const char *file = "Scone,3.50,\"Wheat, Egg\"\nLatte,3.00,Milk\nApple,1.00,none\n";
    begin (OFFER_KIND_DISH, NULL);
    settle (file);
    assert_int_equal (job.column_of[MEANING_ALLERGENS], 2);
    begin (OFFER_KIND_DISH, "#3=ignore");
    settle (file);
    assert_false (job_has (&job, MEANING_ALLERGENS));
    begin (OFFER_KIND_DISH, NULL);
    settle ("Cod,13.50,Fish\nHake,12.00,Fish\nOmelette,7.00,Eggs\n");
    assert_false (job_has (&job, MEANING_ALLERGENS));
}

static void test_import_plan__flags_and_copies_raise_no_question (void **state)
{
    (void) state;
    begin (OFFER_KIND_ROOM, NULL);
    settle ("31,Twin,31,80,1,3\n32,Suite,32,95,0,3\n41,Twin,41,80,1,4\n42,Suite,42,95,1,4\n");
    assert_true (columns_require (&job, MEANING_NAME) && columns_require (&job, MEANING_PRICE));
    columns_infer_numbers (&job);
    assert_int_equal (job.column_of[MEANING_PRICE], 3);
    assert_false (report_has (&job, "questions") || job_has (&job, MEANING_PEOPLE));
    assert_int_equal (columns_suggest (&job, 4), MEANING_IGNORE);
    assert_int_equal (columns_suggest (&job, 5), MEANING_AREA);
}

static void test_import_plan__occupants_are_no_names (void **state)
{
    (void) state;
    begin (OFFER_KIND_ROOM, NULL);
    assert_string_equal (names ("number,price,tenant\n2,80,Ann\n5,90,Bob\n7,70,Cy\n"), "Room 2|Room 5|Room 7|");
    assert_false (report_has (&job, "questions"));
}

static void test_import_plan__known_offers_settle_names_without_headings (void **state)
{
    (void) state;
    const char *file = "Ente,Duck,9.00\nReis,Rice,3.00\n";
    begin (OFFER_KIND_DISH, NULL);
    settle (file);
    assert_false (columns_require (&job, MEANING_NAME));
    begin (OFFER_KIND_DISH, NULL);
    have ("Duck", 900);
    have ("Rice", 300);
    settle (file);
    assert_int_equal (job.column_of[MEANING_NAME], 1);
}

static void test_import_plan__namesakes_are_numbered_in_one_way (void **state)
{
    (void) state;
    const char *file = "id,name,price\n1,Duck,9\n2,Duck,9\n3,Rice,3\n4,Rice,4\n";
    assert_string_equal (dishes (file, NULL), "Duck (no. 1)|Duck (no. 2)|Rice (no. 3)|Rice (no. 4)|");
    begin (OFFER_KIND_DISH, NULL);
    have ("Rice", 300);
    have ("Rice (2)", 400);
    assert_string_equal (names (file), "Duck (no. 1)|Duck (no. 2)|Rice|Rice (2)|");
}

static void test_import_plan__the_local_currency_is_offered_first (void **state)
{
    (void) state;
    assert_string_equal (currencies ("America/Lima", "9"), "PEN EUR GBP USD CHF ");
    assert_string_equal (currencies ("Europe/Zurich", "9"), "CHF EUR GBP USD ");
    assert_string_equal (currencies ("UTC", "9"), "EUR GBP USD CHF ");
    assert_memory_equal (currencies ("Australia/Perth", "$9"), "AUD ", 4);
    assert_null (strstr (currencies ("Europe/London", "9 kr"), "GBP"));
}

/* The number of rows that are removed as titles and sums. Each must be in the report. */
static size_t skipped (enum heading_table table, const char *top, const char *rows)
{
    begin (OFFER_KIND_DISH, NULL);
    options.table = table;
    settle (pool_format (&job.pool, "%s%s", top, rows));
    size_t before = job.rows_count, reported = 0;
    totals_skip (&job);
    const json_t *entries = json_object_get (job.report, "skipped");
    for (size_t i = 0; i < json_array_size (entries); i++)
        reported += json_array_size (json_object_get (json_array_get (entries, i), "lines"));
    assert_int_equal (reported, before - job.rows_count);
    return reported;
}

static void test_import_plan__only_titles_and_sums_are_skipped (void **state)
{
    (void) state;
    const char *stays = "Arrival,Nights,Guest,Room,Total\n2047-03-01,2,Ann,11,200\n";
    assert_int_equal (
        skipped (HEADING_BOOKINGS, stays, "MARCH\n,,April 2047\n,,,,300\n,3,,,300\nMay,,,,300\n,3,Total May,,300\n"),
        6);
    assert_int_equal (skipped (HEADING_BOOKINGS, stays,
                          ",2,Li Tong,,200\n,,,11,200\nsoon,2,,,200\n53751,,,,200\n2047-03-05;2;Bo;11;200\n"),
        0);
    assert_int_equal (skipped (HEADING_BOOKINGS, "Arrival,Nights,Total\n2047-03-01,2,200\n", ",2,200\n"), 0);
    const char *menu = "name,price\nSoup,4.50\nPie,5\n";
    assert_int_equal (skipped (HEADING_OFFERS, menu, "Total starters,9.50\nSweets\nCake,3\n,3\n,12.50\n"), 3);
    assert_int_equal (skipped (HEADING_OFFERS, menu, "Dim sum,9.50\nTotal breakfast,12\n,7\n"), 0);
}

static void test_import_plan__a_part_of_a_list_names_no_sizes (void **state)
{
    (void) state;
    assert_string_equal (dishes ("name,price\nBao (Veg / Tofu) / Pork,10 / 12\n", NULL), "");
    assert_true (report_has (&job, "questions"));
    begin (OFFER_KIND_DISH, NULL);
    assert_string_equal (planned ("name,price\nTea/Coffee (Hot/Iced),3/4\n"), "300|Size: Hot, Iced +1.00|");
    assert_string_equal (lines_of ("two lists"), "[2]");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown (test_import_plan__numbers_tell_dishes_apart, release),
        cmocka_unit_test_teardown (test_import_plan__a_chosen_detail_wins, release),
        cmocka_unit_test_teardown (test_import_plan__known_dishes_keep_their_names, release),
        cmocka_unit_test_teardown (test_import_plan__rows_that_are_left_out_are_named, release),
        cmocka_unit_test_teardown (test_import_plan__capacity_is_asked_unless_the_names_settle_it, release),
        cmocka_unit_test_teardown (test_import_plan__known_offers_settle_the_column_of_names, release),
        cmocka_unit_test_teardown (test_import_plan__available_rooms_are_only_free_today, release),
        cmocka_unit_test_teardown (test_import_plan__choices_with_prices_become_options, release),
        cmocka_unit_test_teardown (test_import_plan__a_remark_that_reads_as_an_option_is_pointed_out, release),
        cmocka_unit_test_teardown (test_import_plan__unreadable_options_stay_in_the_description, release),
        cmocka_unit_test_teardown (test_import_plan__portions_are_added_to_the_description_once, release),
        cmocka_unit_test_teardown (test_import_plan__ignored_prices_get_a_note, release),
        cmocka_unit_test_teardown (test_import_plan__a_problem_quotes_its_cell_once, release),
        cmocka_unit_test_teardown (test_import_plan__a_mark_that_is_read_in_two_ways_is_noted, release),
        cmocka_unit_test_teardown (test_import_plan__descriptions_of_further_sizes_are_noted, release),
        cmocka_unit_test_teardown (test_import_plan__allergens_need_no_heading, release),
        cmocka_unit_test_teardown (test_import_plan__flags_and_copies_raise_no_question, release),
        cmocka_unit_test_teardown (test_import_plan__occupants_are_no_names, release),
        cmocka_unit_test_teardown (test_import_plan__known_offers_settle_names_without_headings, release),
        cmocka_unit_test_teardown (test_import_plan__namesakes_are_numbered_in_one_way, release),
        cmocka_unit_test_teardown (test_import_plan__the_local_currency_is_offered_first, release),
        cmocka_unit_test_teardown (test_import_plan__only_titles_and_sums_are_skipped, release),
        cmocka_unit_test_teardown (test_import_plan__a_part_of_a_list_names_no_sizes, release),
    };
    return setlocale (LC_CTYPE, "C.UTF-8") != NULL ? cmocka_run_group_tests (tests, NULL, NULL) : 1;
}
