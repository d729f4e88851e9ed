/* The readers of CSV and .xlsx files, and of the amounts, dates and headings in them. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <locale.h>

#include "client/import/cells/allergens.h"
#include "client/import/cells/amount.h"
#include "client/import/cells/day.h"
#include "client/import/cells/heading_words.h"
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/sheet/number_format.h"
#include "schemas/generated/catalog.h"
#include "test/support/xlsx.h"

static struct pool pool;
static struct sheet sheet;

static int release (void **state)
{
    (void) state;
    pool_close (&pool);
    return 0;
}

/* The rows as "LINE:cell|cell\n", or the error. */
static const char *read_all (struct bytes file, const char *tab)
{
    const char *text = "";
    if (!sheet_read (&sheet, &pool, file, &(struct sheet_options){.tab = tab}))
        return sheet.error;
    for (size_t i = 0; i < sheet.count; i++) {
        text = pool_format (&pool, "%s%u:", text, (unsigned) sheet.rows[i].line);
        for (size_t k = 0; k < sheet.rows[i].count; k++)
            text =
                pool_format (&pool, "%s%s%s", text, sheet.rows[i].cells[k], k + 1 < sheet.rows[i].count ? "|" : "\n");
    }
    return text;
}

static void assert_refused (struct bytes file, const char *cause)
{
    assert_false (sheet_read (&sheet, &pool, file, &(struct sheet_options){0}));
    if (strstr (sheet.error, cause) == NULL)
        fail_msg ("expected \"%s\" in \"%s\"", cause, sheet.error);
}

static const char *repeat (const char *text, size_t count)
{
    size_t len = strlen (text);
    char *all = pool_alloc (&pool, len * count + 1);
    for (size_t i = 0; i < len * count; i++)
        all[i] = text[i % len];
    return all;
}

static void test_import_sheet__csv_keeps_lines_and_quoted_cells (void **state)
{
    (void) state;
    assert_string_equal (
        read_all (bytes_text ("a;b\r\n\r\n\"x;\ny\" ;1,5\r'=z;2,5"), NULL), "1:a|b\n3:x;\ny|1,5\n5:=z|2,5\n");
    assert_string_equal (read_all (bytes_text ("sep=|\na,b|c\n"), NULL), "2:a,b|c\n");
    assert_string_equal (read_all (BYTES_LITERAL ("\xff\xfe"
                                                  "a\0\t\0\xe9\0"),
                             NULL),
        "1:a|é\n");
    assert_refused (bytes_text ("a,b\n\"x,1\ny,2\n"), "line 2: a quote");
    assert_refused (BYTES_LITERAL ("name,\0price"), "not text");
    assert_refused (bytes_text ("\xd0\xcf\x11\xe0\xa1"), "old .xls");
}

static void test_import_sheet__xlsx_cells_say_what_their_formats_show (void **state)
{
    (void) state;
    struct bytes file = xlsx_make (&pool, "<si><r><t>Fish </t></r><r><t>&amp; chips</t></r><rPh><t>no</t></rPh></si>",
        "<row r='3'><c r='A3' t='s'><v>0</v></c><c r='C3' s='1'><v>53693</v></c><c s='2'><v>0.19</v></c>"
        "<c s='3'><v>11.499999999999998</v></c><c><v>1.234</v></c><c><f>A1*2</f></c><c t='str'><f>A1</f><v></v></c>"
        "<c t='inlineStr'><is><t> x </t></is></c><c t='b'><v>1</v></c><c s='1'><v>0.8125</v></c></row>");
    assert_string_equal (
        read_all (file, NULL), "3:Fish & chips||2047-01-01|19%|11.5 €|1.2340|#NOT-CALCULATED||x|true|19:30\n");
    assert_int_equal (sheet.tabs_count, 1); /* the other one is hidden */
    assert_non_null (strstr (read_all (file, "Drinks"), "no sheet named Drinks"));
    assert_refused (bytes_of (file.data, file.len - 30), "corrupt");
    assert_refused (xlsx_make (&pool, "", "<row><c t='s'><v>7</v></c></row>"), "corrupt");
}

static void test_import_sheet__a_number_is_rounded_padded_and_labelled_as_it_is_shown (void **state)
{
    (void) state;
    static const char *const cases[][3] = {{"\"$\"#,##0.00", "70", "$70"}, {"$0.00", "-7.5", "-$7.5"},
        {"_(\"$\"* #,##0.00_);_(\"$\"* \\(#,##0.00\\)", "70", "$70"}, {"#,##0.00\\ \"kr.\"", "9", "9 kr."},
        {"[$CHF-807]\\ 0.00", "9", "CHF 9"}, {"#,##0.00\\ _€", "9", "9"}, {"000", "1", "001"},
        {"\"A-\"00", "7", "A-07"}, {"0.00", "99.9957", "100"}, {"0.00", "1.005", "1.01"}, {"#,##0", "12.5", "13"},
        {"0.0%", "0.05549", "5.5%"}, {"General", "99.9957", "99.9957"}, {"@", "1.5", "1.5"}, {"0.-", "59", "59"},
        {"0,\"k\"", "45500", "45500"}, {"0.00E+00", "1234.5", "1234.5"}, {"# ?/?", "1.5", "1.5"}, {"0\"", "1", "1"},
        {"0\\", "1", "1"}, {"[$", "1", "1"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char text[NUMBER_TEXT_SIZE];
        struct number_format format = number_format_of (164, cases[i][0]);
        assert_true (number_format_write (&format, cases[i][1], false, text));
        assert_string_equal (text, cases[i][2]);
    }
}

static void test_import_sheet__a_zero_that_awaits_calculation_is_no_value (void **state)
{
    (void) state;
    const char *row = "<row><c><f>100*1.2</f><v>0</v></c><c><f>1+1</f><v>2</v></c><c><v>0</v></c></row>";
    assert_string_equal (read_all (xlsx_make (&pool, "", row), NULL), "1:0|2|0\n");
    assert_string_equal (read_all (xlsx_make_with (&pool, "", row, "", "<calcPr fullCalcOnLoad='1'/>"), NULL),
        "1:#NOT-CALCULATED|2|0\n");
}

static void test_import_sheet__a_merged_cell_counts_in_each_of_its_rows (void **state)
{
    (void) state;
    const char *rows = "<row><c><v>1</v></c></row><row><c><v>2</v></c><c r='C2' s='2'><v>0.07</v></c></row>"
                       "<row><c><v>3</v></c></row><row r='5'><c><v>5</v></c></row>";
    const char *ranges = "<mergeCells><mergeCell ref='A1:C1'/><mergeCell ref='C2:C4'/><mergeCell ref='ZZZ1:ZZZ9'/>"
                         "<mergeCell ref='A5:A1'/><mergeCell ref=':'/></mergeCells>";
    assert_string_equal (read_all (xlsx_make_with (&pool, "", rows, ranges, ""), NULL), "1:1\n2:2||7%\n3:3||7%\n5:5\n");
    assert_true (sheet_is_merged (&sheet.rows[2], 2) && !sheet_is_merged (&sheet.rows[1], 2));
    assert_refused (xlsx_make_with (&pool, "", repeat ("<row><c><v>1</v></c></row>", 2000),
                        repeat ("<mergeCell ref='A1:A2000'/>", 2000), ""),
        "2000000 cells");
}

static void test_import_sheet__files_beyond_the_limits_are_refused (void **state)
{
    (void) state;
    assert_refused (bytes_text (repeat ("a", SHEET_FILE_BYTES_MAX + 1)), "larger than 8 MiB");
    assert_refused (bytes_text (repeat ("a,1\n", SHEET_ROWS_MAX + 1)), "more than 50000 rows");
    assert_refused (bytes_text (repeat ("a,", SHEET_COLUMNS_MAX + 1)), "more than 256 columns");
    assert_refused (xlsx_make (&pool, "", "<row><c r='XFD1'><v>1</v></c></row>"), "more than 256 columns");
    assert_refused (xlsx_make (&pool, "", repeat ("<a>", 100)), "corrupt");
    assert_refused (xlsx_make (&pool, "", repeat ("<row/>  ", SHEET_UNPACKED_BYTES_MAX / 8)), "when it is unpacked");
    /* One long text that many cells name. */
    assert_refused (xlsx_make (&pool, pool_format (&pool, "<si><t>%s</t></si>", repeat ("a", 100000)),
                        repeat ("<row><c t='s'><v>0</v></c></row>", 1000)),
        "MiB of text");
}

static void test_import_sheet__prices_are_read_as_people_write_them (void **state)
{
    (void) state;
    static const struct {
        const char *text, *currency;
        uint64_t minor;
    } prices[] = {{"14 zł", "PLN", 1400}, {"R$ 18,00", "BRL", 1800}, {"59,-", "", 5900}, {"£90 per night", "GBP", 9000},
        {"650.000vnd/đêm", "VND", 650000}, {"19,50 lei", "RON", 1950}, {"Fr. 1’250.–", "CHF", 125000},
        {"45k", "", 4500000}, {"12€50", "EUR", 1250}, {"$.50", "USD", 50}, {"Rs.120/-", "INR", 12000},
        {"$12 CAD", "CAD", 1200}, {"1 200,00 Kč", "CZK", 120000}, {"¥1,200", "JPY", 1200},
        {"85 € / Nacht", "EUR", 8500}};
    static const char *const others[] = {"from £90", "£90 pp", "£90 per person", "90 €/Woche", "6.00 / 9.50", "10-12",
        "-5", "(5.00)", "50p", "12 pcs", "5 ABC", "€5 USD", "1.2.3", "2047-01-01", "market price"};
    struct amount amount;
    for (size_t i = 0; i < sizeof prices / sizeof *prices; i++) {
        uint64_t minor = 0;
        if (!amount_parse (prices[i].text, &amount) ||
            amount_minor (&amount, prices[i].currency, MONEY_POINT_UNKNOWN, &minor) != MONEY_FINE)
            fail_msg ("%s is not read", prices[i].text);
        assert_int_equal (minor, prices[i].minor);
        assert_string_equal (
            pool_copy (&pool, amount.currencies, amount.currencies != NULL ? 3 : 0), prices[i].currency);
    }
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        if (amount_parse (others[i], &amount))
            fail_msg ("%s is read as %s", others[i], amount.digits);
}

static void test_import_sheet__dates_and_allergens_are_read_in_other_languages (void **state)
{
    (void) state;
    static const char *const days[] = {
        "53752", "1. März 2047", "vendredi 1er mars 2047", "1 de marzo de 2047", "01.03.2047"};
    struct date date;
    uint64_t set;
    for (size_t i = 0; i < sizeof days / sizeof *days; i++) {
        assert_int_equal (day_read (days[i], DATE_ORDER_UNKNOWN, &date), DATE_FINE);
        assert_int_equal (date.day, date_days (2047, 3, 1));
    }
    assert_int_equal (day_read ("30. Februar 2047", DATE_ORDER_UNKNOWN, &date), DATE_IMPOSSIBLE);
    assert_int_equal (day_read ("12", DATE_ORDER_UNKNOWN, &date), DATE_NONE);
    assert_true (allergens_read ("Lait, œufs et fruits à coque", &set));
    assert_int_equal (set, 64 + 8 + 512);
    assert_false (allergens_read ("gluten free", &set));
    assert_false (allergens_read ("milk, A", &set));
}

/* A word with an accent could never match, and one with two meanings would hide the second. */
static void test_import_sheet__the_dictionary_has_keys_with_one_meaning (void **state)
{
    (void) state;
    char key[WORDS_SIZE];
    for (const struct heading_words *entry = heading_words; entry->words != NULL; entry++)
        for (char *rest = pool_format (&pool, "%s", entry->words); rest != NULL;) {
            const char *word = strsep (&rest, " ");
            assert_string_equal (words_key (word, key), word);
            for (enum heading_table table = HEADING_OFFERS; table <= HEADING_BOOKINGS; table++)
                if ((entry->tables & table) != 0 && heading_read (table, word).meaning != entry->meaning)
                    fail_msg ("%s has two meanings", word);
        }
}

static const char *sizes_of (const char *text)
{
    struct amount_list list;
    const char *all = "";
    if (!amount_list_parse (text, &list))
        return "no list";
    for (unsigned i = 0; i < list.count; i++)
        all = pool_format (&pool, "%s[%s=%s]", all, list.parts[i].label, list.parts[i].price);
    return all;
}

static void test_import_sheet__a_cell_may_list_the_prices_of_sizes (void **state)
{
    (void) state;
    assert_string_equal (sizes_of ("Rs. 90/140"), "[=Rs. 90][=140]");
    assert_string_equal (sizes_of ("Glass: € 4,50 | 0,5 l 9 €"), "[Glass=€ 4,50][0,5 l=9 €]");
    assert_string_equal (sizes_of ("s/4 - s/9"), "[=s/4][=s/9]");
    assert_string_equal (sizes_of ("S/ 4 / S/ 9"), "[=S/ 4][=S/ 9]");
    assert_string_equal (sizes_of ("Cup - 3 / Pot - 5"), "[Cup=3][Pot=5]");
    assert_string_equal (sizes_of ("10–12 €"), "[=10][=12 €]");
    static const char *const others[] = {"12", "90/-", "£90/night", "9/kg", "2047-01-01", "45/60k", "-5", "9/",
        "Glass 4/9", "from 4/from 9", "1/2/3/4/5/6/7"};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        assert_string_equal (sizes_of (others[i]), "no list");
    assert_string_equal (sizes_of (repeat ("1/", 200)), "no list");
}

static void test_import_sheet__headings_and_values_show_what_a_column_is (void **state)
{
    (void) state;
    static const struct {
        const char *text;
        enum meaning meaning;
    } headings[] = {{"ราคา (บาท)", MEANING_PRICE}, {"価格（円）", MEANING_PRICE}, {"메뉴명", MEANING_NAME},
        {"top_category", MEANING_SECTION}, {"category_id", MEANING_IGNORE}, {"category description", MEANING_IGNORE},
        {"Price (large)", MEANING_SIZE_PRICE}, {"price_s", MEANING_SIZE_PRICE}, {"Price (S/)", MEANING_PRICE},
        {"Tax - VAT (7%)", MEANING_VAT}, {"Price (incl. 7% VAT)", MEANING_PRICE}, {"Sold out", MEANING_PAUSED},
        {"gst_percentage", MEANING_VAT}, {"kcal per 100 g", MEANING_IGNORE}, {"Prix week-end", MEANING_WEEKEND_PRICE},
        {"Price (weekend)", MEANING_WEEKEND_PRICE}, {"Rate Sun-Thu", MEANING_WEEKDAY_PRICE},
        {"weekend_bookings", MEANING_IGNORE}};
    for (size_t i = 0; i < sizeof headings / sizeof *headings; i++)
        if (heading_read (HEADING_OFFERS, headings[i].text).meaning != headings[i].meaning)
            fail_msg ("%s is misread", headings[i].text);
    assert_true (values_is_typical_room_number ("204") && values_is_typical_room_number ("B-7"));
    assert_false (values_is_typical_room_number ("220") || values_is_typical_room_number ("199"));
    assert_false (values_may_be_room_number ("101.50") || values_may_be_room_number ("Suite"));
    assert_true (values_is_link ("img/soup.JPG") && values_is_code ("SP-12"));
    assert_false (values_is_link ("St. Louis ribs") || values_is_code ("250g"));
}

static void test_import_sheet__csv_notes_the_spaces_after_separators (void **state)
{
    (void) state;
    assert_string_equal (
        read_all (bytes_text ("a,b,c\n\"x, y\",warm, sweet,4\n"), NULL), "1:a|b|c\n2:x, y|warm|sweet|4\n");
    assert_int_equal (sheet.rows[0].spaced, 0);
    assert_int_equal (sheet.rows[1].spaced, 1 << 2);
}

static void test_import_sheet__sizes_and_allergens_are_known_by_their_words (void **state)
{
    static const struct {
        const char *text;
        uint64_t set;
    } lists[] = {{"vejce, pšenice a vlčí bob", ALLERGEN_EGGS | ALLERGEN_GLUTEN | ALLERGEN_LUPIN}, {"Žádné", 0},
        {"tojás és tej", ALLERGEN_EGGS | ALLERGEN_MILK}, {"γάλα, σουσάμι", ALLERGEN_MILK | ALLERGEN_SESAME},
        {"orzeszki ziemne", ALLERGEN_PEANUTS}, {"яйца и рыба", ALLERGEN_EGGS | ALLERGEN_FISH}};
    uint64_t set;
    (void) state;
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        if (!allergens_read (lists[i].text, &set) || set != lists[i].set)
            fail_msg ("%s is misread", lists[i].text);
    assert_false (allergens_read ("mléko, ovoce", &set));
    assert_true (values_is_size ("0,5 l") && values_is_size ("33cl") && values_is_size ("Bouteille"));
    assert_false (values_is_size ("12") || values_is_size ("Hot") || values_is_size ("Large prawns"));
}

static void test_import_sheet__quotes_around_whole_lines_are_removed (void **state)
{
    (void) state;
    static const char *const files[][2] = {{"\"a;b\"\r\n\r\n\"x;1,5\"\r\n", "1:a|b\n3:x|1,5\n"},
        {"a,b\n\"x,1\"\n\"y,2\"", "1:a|b\n2:x|1\n3:y|2\n"}, {"\"a,b\";;\n\"x,1\";;\n", "1:a|b\n2:x|1\n"},
        {"a,b,c\n1,x,4\n\"2,\"\"y, z\"\",9\"\n", "1:a|b|c\n2:1|x|4\n3:2|y, z|9\n"},
        {"a,b;;\nx,1;;\n", "1:a|b\n2:x|1\n"},
        /* These are sound as they are. */
        {"a,b\n\"Soups, hot\"\nx,1\n", "1:a|b\n2:Soups, hot\n3:x|1\n"},
        {"\"a\",\"b\"\n\"x, y\",\n", "1:a|b\n2:x, y|\n"}, {"Menu, 2047;;\na;b;c\n", "1:Menu, 2047||\n2:a|b|c\n"}};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        assert_string_equal (read_all (bytes_text (files[i][0]), NULL), files[i][1]);
}

static const char *phrase_of (const char *text)
{
    struct amount_phrase phrase;
    return amount_phrase_parse (text, &phrase) ? pool_format (&pool, "%s|%s", phrase.price, phrase.measure) : "none";
}

static void test_import_sheet__an_amount_is_found_among_words (void **state)
{
    (void) state;
    static const char *const phrases[][2] = {{"from £9", "£9|"}, {"ab 6,50 €", "6,50 €|"}, {"from Rs 90", "Rs 90|"},
        {"$12+", "$12|"}, {"£85 per person", "£85|"}, {"31 €/kg", "31 €|kg"}, {"4.20 per 100 g", "4.20|100 g"},
        {"from 9/kg", "9|"}, {"£9", "none"}, {"-5", "none"}, {"50p", "none"}, {"2 for 5", "none"}, {"ask", "none"}};
    for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++)
        assert_string_equal (phrase_of (phrases[i][0]), phrases[i][1]);
    assert_int_equal (amount_period ("£20/hr"), AMOUNT_PERIOD_HOUR);
    assert_int_equal (amount_period ("pricePerNight"), AMOUNT_PERIOD_DAY);
    assert_int_equal (amount_period ("Price"), AMOUNT_PERIOD_NONE);
}

static void test_import_sheet__a_general_word_loses_no_allergen (void **state)
{
    uint64_t set;
    (void) state;
    assert_true (allergens_read ("soy|seafood", &set));
    assert_int_equal (set, ALLERGEN_SOYA | ALLERGEN_FISH | ALLERGEN_CRUSTACEANS | ALLERGEN_MOLLUSCS);
    assert_true (allergens_read ("cereals, milk, sesame seeds", &set));
    assert_int_equal (set, ALLERGEN_GLUTEN | ALLERGEN_MILK | ALLERGEN_SESAME);
    assert_false (allergens_read ("milk, seeds", &set));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown (test_import_sheet__csv_keeps_lines_and_quoted_cells, release),
        cmocka_unit_test_teardown (test_import_sheet__xlsx_cells_say_what_their_formats_show, release),
        cmocka_unit_test_teardown (test_import_sheet__a_number_is_rounded_padded_and_labelled_as_it_is_shown, release),
        cmocka_unit_test_teardown (test_import_sheet__a_zero_that_awaits_calculation_is_no_value, release),
        cmocka_unit_test_teardown (test_import_sheet__a_merged_cell_counts_in_each_of_its_rows, release),
        cmocka_unit_test_teardown (test_import_sheet__files_beyond_the_limits_are_refused, release),
        cmocka_unit_test_teardown (test_import_sheet__prices_are_read_as_people_write_them, release),
        cmocka_unit_test_teardown (test_import_sheet__dates_and_allergens_are_read_in_other_languages, release),
        cmocka_unit_test_teardown (test_import_sheet__the_dictionary_has_keys_with_one_meaning, release),
        cmocka_unit_test_teardown (test_import_sheet__a_cell_may_list_the_prices_of_sizes, release),
        cmocka_unit_test_teardown (test_import_sheet__headings_and_values_show_what_a_column_is, release),
        cmocka_unit_test_teardown (test_import_sheet__csv_notes_the_spaces_after_separators, release),
        cmocka_unit_test_teardown (test_import_sheet__sizes_and_allergens_are_known_by_their_words, release),
        cmocka_unit_test_teardown (test_import_sheet__quotes_around_whole_lines_are_removed, release),
        cmocka_unit_test_teardown (test_import_sheet__an_amount_is_found_among_words, release),
        cmocka_unit_test_teardown (test_import_sheet__a_general_word_loses_no_allergen, release),
    };
    return setlocale (LC_CTYPE, "C.UTF-8") != NULL ? cmocka_run_group_tests (tests, NULL, NULL) : 1;
}
