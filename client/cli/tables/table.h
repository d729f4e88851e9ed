/* Every table that comes in: CSV as people, Windows and spreadsheets save it.
 *
 * Room: client/cli/tables (iconv). Ownership: table_close frees all cells. Thread safety: nothing is shared.
 *
 * UTF-8 or UTF-16 with or without a byte-order mark, else a Windows code page; any line ends; commas, semicolons or tabs; quotes as in RFC
 * 4180; titles and remarks above the header, blank rows, columns in any order and letter case, columns that nobody asked for. What can be
 * read in two ways is refused with the cell, the reason and the option that decides.
 */
#ifndef MAITRE_TABLE_H
#define MAITRE_TABLE_H

#include <stddef.h>
#include <stdint.h>

#include "client/formats/date_show.h"
#include "schemas/formats/money.h"

#define TABLE_COLUMNS_MAX 48

/* A column that the caller knows. Spellings are separated by '|', the first is its name; capitals, spaces, dashes and underscores do not
 * count. */
struct table_column {
    const char *spellings;
    bool optional;
};

/* What only the user can know. */
struct table_options {
    const char *encoding; /* of iconv; NULL: found out */
    enum date_order dates;
    enum money_point point;
};

struct table_row {
    uint64_t line;                  /* in the file, from 1 */
    char *cells[TABLE_COLUMNS_MAX]; /* in the caller's order, without spaces around; NULL: nothing */
};

struct table {
    const char *path;
    struct table_options options;
    const struct table_column *columns;
    size_t column_count;
    bool has[TABLE_COLUMNS_MAX]; /* the file has the column */
    struct table_row *rows;
    size_t count, room;
};

/* Reads the whole file. False after a complaint; table_close is due in either case. */
bool table_open (struct table *table, const char *path, const struct table_column columns[], size_t column_count,
    const struct table_options *options);
void table_close (struct table *table);

/* Takes --encoding, --dates and --decimal. False after a complaint. */
struct cli;
bool table_take_options (struct cli *cli, struct table_options *options);
#define TABLE_OPTIONS_HELP                                                                                             \
    "  --dates ORDER      how to read 03/04/2027: day-first or month-first\n"                                          \
    "  --decimal MARK     the decimal separator in the file: point or comma\n"                                         \
    "  --encoding NAME    the encoding, if not UTF-8 or UTF-16, such as windows-1250\n"

/* What the cell says; "" where there is nothing. */
const char *table_cell (const struct table_row *row, size_t column);

/* Whether the cell is one of the words, which are separated by '|'; only letters and digits count. */
bool table_is (const struct table_row *row, size_t column, const char *words);

/* Complains about a cell: file, line, column, what stands there, and why it cannot be. Returns an exit code. */
int table_refuse (const struct table *table, const struct table_row *row, size_t column, const char *why);

/* The cell as what it must be; false after a complaint. An empty cell is none of them. */
bool table_text (const struct table *table, const struct table_row *row, size_t column, size_t bytes_max);
bool table_date (const struct table *table, const struct table_row *row, size_t column, struct date *out);
bool table_count (
    const struct table *table, const struct table_row *row, size_t column, uint64_t min, uint64_t max, uint64_t *out);
bool table_money (
    const struct table *table, const struct table_row *row, size_t column, uint64_t *minor, char currency[4]);

#endif
