/* What people save and type: tables in any encoding, their cells as dates, amounts and counts, and all of it on a terminal. */
#include <locale.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

#include "client/formats/text.h"
#include "client/cli/output/output.h"
#include "client/cli/tables/table.h"
#include "test/fuzz/fuzz.h"

enum { NAME, DAY, PRICE, COUNT, COLUMNS };
static const struct table_column columns[COLUMNS] = {
    {"item|name", false}, {"from", true}, {"price", true}, {"units", true}};

/* The commands' own one writes to standard error. */
int cli_complain (int exit_code, const char *format, ...)
{
    char text[512];
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (text, sizeof text, format, arguments);
    va_end (arguments);
    maitre_assert (text[0] != '\0');
    return exit_code;
}

/* Nothing that is shown steers a terminal, and no part is wider than it may be but for one character alone. */
static void check_shown (const char *text)
{
    char *shown = text_visible (text);
    for (const char *at = shown; *at != '\0';) {
        int32_t c = text_next (&at);
        maitre_assert (c >= 0 && !text_is_hidden ((uint32_t) c));
    }
    maitre_assert (text_width (shown) == text_width (text));
    free (shown);
    for (const char *rest = text; *rest != '\0';) {
        struct text_pieces pieces;
        const char *before = rest;
        text_print_part (text_begin (&pieces), &rest, 12, true);
        char *part = text_end (&pieces);
        maitre_assert (rest > before && text_width (part) >= 12);
        free (part);
    }
}

static void check_row (const struct table *table, const struct table_row *row)
{
    struct date date;
    uint64_t minor, count;
    char currency[4] = "", shown[MONEY_TEXT_SIZE], day[DATE_TEXT_SIZE];
    for (size_t i = 0; i < COLUMNS; i++)
        check_shown (table_cell (row, i));
    if (table_date (table, row, DAY, &date)) {
        struct date again;
        maitre_assert (date.day >= 0);
        enum date_verdict verdict = date_read (date_write (&date, day), DATE_ORDER_UNKNOWN, &again);
        maitre_assert (verdict == DATE_FINE && again.day == date.day);
    }
    if (table_money (table, row, PRICE, &minor, currency)) {
        uint64_t again;
        enum money_verdict verdict =
            money_read (money_show (minor, currency, shown), MONEY_POINT_DOT, &again, currency);
        maitre_assert (verdict == MONEY_FINE && again == minor);
    }
    if (table_count (table, row, COUNT, 1, 1000, &count))
        maitre_assert (count >= 1 && count <= 1000);
}

int LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
    static int fd = -1;
    char path[64];
    struct table table;
    if (fd < 0) {
        maitre_assert (setlocale (LC_CTYPE, "C.UTF-8") != NULL);
        fd = memfd_create ("table", MFD_CLOEXEC);
        maitre_assert (fd >= 0);
    }
    if (size == 0)
        return 0;
    struct table_options options = {.dates = data[0] % 4, .point = data[0] / 4 % 3};
    bool written = ftruncate (fd, 0) == 0 && pwrite (fd, data + 1, size - 1, 0) == (ssize_t) size - 1;
    maitre_assert (written);
    snprintf (path, sizeof path, "/proc/self/fd/%d", fd);
    if (table_open (&table, path, columns, COLUMNS, &options))
        for (size_t i = 0; i < table.count; i++)
            check_row (&table, &table.rows[i]);
    table_close (&table);
    return 0;
}
