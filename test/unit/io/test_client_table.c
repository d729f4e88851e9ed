/* Tables as people save them: each file here is the same small one, saved in another way, or says why it cannot be read. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/output/output.h"
#include "client/cli/tables/table.h"

static char path[] = "/tmp/test_client_table_XXXXXX", complaint[1024];

/* The commands' own one writes to standard error. */
int cli_complain (int exit_code, const char *format, ...)
{
    va_list args;
    va_start (args, format);
    vsnprintf (complaint, sizeof complaint, format, args);
    va_end (args);
    return exit_code;
}

const char *cli_take (struct cli *cli, const char *name, bool *bad)
{
    (void) cli;
    (void) name;
    (void) bad;
    return NULL;
}

static int set_up (void **state)
{
    (void) state;
    int fd = mkstemp (path);
    return fd >= 0 && close (fd) == 0 && setlocale (LC_CTYPE, "C.UTF-8") != NULL ? 0 : -1;
}

static int remove_file (void **state)
{
    (void) state;
    return unlink (path);
}

enum { ITEM, FROM, PRICE, COLUMNS };
static const struct table_column columns[COLUMNS] = {{"item|room_type", false}, {"from", false}, {"price", true}};

/* Saves the bytes and reads them. */
static bool read_bytes (struct table *table, const char *bytes, size_t len, const struct table_options *options)
{
    static const struct table_options none;
    FILE *file = fopen (path, "w");
    assert_non_null (file);
    assert_int_equal (fwrite (bytes, 1, len, file), len);
    assert_int_equal (fclose (file), 0);
    complaint[0] = '\0';
    return table_open (table, path, columns, COLUMNS, options != NULL ? options : &none);
}

static bool read_text (struct table *table, const char *text)
{
    return read_bytes (table, text, strlen (text), NULL);
}

/* The table has two rows: `Tea, black` and `Zoë`, both from 24 December, at 3.95 and 4. */
static void assert_same (struct table *table)
{
    struct date date;
    uint64_t minor;
    char currency[4] = "GBP";
    assert_int_equal (table->count, 2);
    assert_string_equal (table_cell (&table->rows[0], ITEM), "Tea, black");
    assert_string_equal (table_cell (&table->rows[1], ITEM), "Zoë");
    for (size_t i = 0; i < 2; i++) {
        assert_true (table_date (table, &table->rows[i], FROM, &date));
        assert_int_equal (date.day, 20811);
        assert_true (table_money (table, &table->rows[i], PRICE, &minor, currency));
        assert_int_equal (minor, i == 0 ? 395 : 400);
    }
    table_close (table);
}

static void test_client_table__reads_what_spreadsheets_save (void **state)
{
    (void) state;
    static const char *const files[] = {
        "item,from,price\n\"Tea, black\",2026-12-24,3.95\nZoë,2026-12-24,4\n",
        "\xef\xbb\xbfitem,from,price\r\n\"Tea, black\",2026-12-24,3.95\r\nZoë,2026-12-24,4\r\n", /* a mark */
        "item,from,price\r\"Tea, black\",2026-12-24,3.95\rZoë,2026-12-24,4",                     /* old line ends */
        "sep=;\nitem;from;price\nTea, black;24.12.2026;3,95\nZoë;24.12.2026;4,00\n",             /* semicolons */
        "item\tfrom\tprice\nTea, black\t24 Dec 2026\t£3.95\nZoë\tThu 24 Dec 2026\tGBP 4\n",      /* tabs */
        "Price,Remarks,Room Type,FROM\n3.95,x,\"Tea, black\",2026-12-24\n4,,Zoë,24/12/2026\n",   /* other columns */
        ("Menu of the winter\n\nprinted,1 Dec\nitem,from,price,,\n\n\"Tea, black\",2026-12-24,3.95,,\n,,,,\n"
         " Zoë\xc2\xa0,2026-12-24,4.0,,\n,,,,\n"), /* titles, blank rows, spaces */
        "item,from,price\n\"Tea, black\",2026-12-24T00:00:00,3.95E+00\nZoë,12/24/2026,4\n",
    };
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct table table;
        if (!read_text (&table, files[i]))
            fail_msg ("file %zu: %s", i, complaint);
        assert_same (&table);
        assert_string_equal (complaint, "");
    }
}

static void test_client_table__reads_other_encodings (void **state)
{
    (void) state;
    static const char utf8[] = "item,from,price\n\"Tea, black\",2026-12-24,3.95\nZoë,2026-12-24,4\n";
    static const struct table_options western = {.encoding = "windows-1250"};
    struct table table;
    char wide[400] = "\xff\xfe", narrow[200];
    size_t len = 0;
    for (const char *at = utf8; *at != '\0'; at++)
        narrow[len++] = (unsigned char) *at == 0xc3 ? (char) 0xeb : *at, at += (unsigned char) *at == 0xc3;
    for (size_t i = 0; i < len; i++)
        wide[2 + i * 2] = narrow[i];
    assert_true (read_bytes (&table, wide, 2 + len * 2, NULL));
    assert_same (&table);
    assert_true (read_bytes (&table, wide + 2, len * 2, NULL)); /* without its mark */
    assert_same (&table);
    assert_string_equal (complaint, "");
    assert_true (read_bytes (&table, narrow, len, &western));
    assert_same (&table);
    assert_string_equal (complaint, "");
    assert_true (read_bytes (&table, narrow, len, NULL)); /* a guess, which it says */
    assert_same (&table);
    assert_non_null (strstr (complaint, "read as windows-1252, so that it says \"Zoë\""));
}

static void test_client_table__says_what_is_wrong_with_a_file (void **state)
{
    (void) state;
    static const char *const files[][2] = {
        {"", "is empty"},
        {"item,price\nTea,1\n", "has no line with the names of all columns: from is missing"},
        {"item,from,price\nTea, black,2026-12-24,1\n", "line 2: there are more cells than column names"},
        {"item,from,price\nTea,2026-12-24,1\n\"Cake,2026-12-24,1\n", "line 3: a quote is opened and never closed"},
    };
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct table table;
        assert_false (read_text (&table, files[i][0]));
        if (strstr (complaint, files[i][1]) == NULL)
            fail_msg ("expected \"%s\" in \"%s\"", files[i][1], complaint);
        table_close (&table);
    }
}

static void test_client_table__names_the_cell_the_reason_and_the_option (void **state)
{
    (void) state;
    static const struct table_options decided = {.dates = DATE_DAY_FIRST, .point = MONEY_POINT_COMMA};
    static const char text[] = "item,from,price\nTea,03/04/2027,1.234\nCake,2027-02-30,\n";
    struct table table;
    struct date date;
    uint64_t minor;
    char currency[4] = "GBP";
    assert_true (read_text (&table, text));
    assert_false (table_date (&table, &table.rows[0], FROM, &date));
    assert_non_null (strstr (complaint,
        ", line 2, from: \"03/04/2027\" can be read as two dates; add --dates day-first or --dates month-first"));
    assert_false (table_money (&table, &table.rows[0], PRICE, &minor, currency));
    assert_non_null (strstr (complaint, "add --decimal point or --decimal comma"));
    assert_false (table_date (&table, &table.rows[1], FROM, &date));
    assert_non_null (strstr (complaint, "line 3, from: \"2027-02-30\" is a date that does not exist"));
    assert_false (table_money (&table, &table.rows[1], PRICE, &minor, currency));
    assert_non_null (strstr (complaint, "line 3, price: the cell is empty"));
    table_close (&table);
    assert_true (read_bytes (&table, text, strlen (text), &decided));
    assert_true (table_date (&table, &table.rows[0], FROM, &date));
    assert_int_equal (date.day, date_days (2027, 4, 3));
    assert_true (table_money (&table, &table.rows[0], PRICE, &minor, currency));
    assert_int_equal (minor, 123400);
    table_close (&table);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_client_table__reads_what_spreadsheets_save),
        cmocka_unit_test (test_client_table__reads_other_encodings),
        cmocka_unit_test (test_client_table__says_what_is_wrong_with_a_file),
        cmocka_unit_test (test_client_table__names_the_cell_the_reason_and_the_option),
    };
    return cmocka_run_group_tests (tests, set_up, remove_file);
}
