/* Where the table begins, and which column is which.
 */
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/formats/text.h"
#include "client/cli/output/output.h"
#include "client/cli/tables/decode.h"
#include "client/cli/tables/table.h"
#include "client/import/sheet/delimited.h"

#define HEADER_ROWS_MAX 50 /* titles and remarks above it */

/* One pass over the text with one separator. */
struct reading {
    struct table *table;
    bool header_only;
    uint64_t row_line; /* where the present row begins */
    char **cells;
    size_t width;
    size_t place[DELIMITED_CELLS_MAX]; /* which of the caller's columns it is; SIZE_MAX: none */
    size_t header_width;               /* 0: the header is still to come */
    size_t rows_above;
    size_t missing; /* how many columns the row that was most like a header lacks */
    char lacks[200];
    bool failed;
};

/* Whether the cell is one of the spellings: only letters and digits count. */
static bool is_name (const char *cell, const char *spellings)
{
    char *folded = text_fold (cell);
    const char *want = spellings;
    bool same = false;
    while (!same && *want != '\0') {
        const char *have = folded;
        for (;; have++) {
            have += strspn (have, " _-.");
            want += strspn (want, "_");
            if (*have == '\0' || *want != *have)
                break;
            want++;
        }
        same = *have == '\0' && (*want == '\0' || *want == '|') && have > folded;
        want += strcspn (want, "|");
        want += *want == '|';
    }
    free (folded);
    return same;
}

/* Finds the columns in the row; true when it is the header. */
static bool take_header (struct reading *reading)
{
    struct table *table = reading->table;
    size_t missing = 0, used = 0;
    char lacks[sizeof reading->lacks] = "";
    memset (table->has, 0, sizeof table->has);
    for (size_t i = 0; i < reading->width; i++) {
        reading->place[i] = SIZE_MAX;
        for (size_t k = 0; k < table->column_count && reading->place[i] == SIZE_MAX; k++)
            if (!table->has[k] && is_name (reading->cells[i], table->columns[k].spellings))
                reading->place[i] = k;
        if (reading->place[i] != SIZE_MAX)
            table->has[reading->place[i]] = true;
    }
    for (size_t k = 0; k < table->column_count; k++) {
        const char *name = table->columns[k].spellings;
        if (table->has[k] || table->columns[k].optional)
            continue;
        if (used < sizeof lacks - 60)
            used += (size_t) snprintf (
                lacks + used, sizeof lacks - used, "%s%.*s", missing > 0 ? ", " : "", (int) strcspn (name, "|"), name);
        missing++;
    }
    if (missing < reading->missing) {
        reading->missing = missing;
        memcpy (reading->lacks, lacks, sizeof lacks);
    }
    return missing == 0;
}

static bool is_blank (const struct reading *reading)
{
    for (size_t i = 0; i < reading->width; i++)
        if (reading->cells[i][0] != '\0')
            return false;
    return true;
}

static struct table_row *add_row (struct table *table)
{
    if (table->count == table->room) {
        size_t room = table->room == 0 ? 1024 : table->room * 2;
        struct table_row *larger = realloc (table->rows, room * sizeof *larger);
        if (larger == NULL)
            return NULL;
        table->rows = larger;
        table->room = room;
    }
    return memset (&table->rows[table->count++], 0, sizeof *table->rows);
}

static void take_row (struct reading *reading)
{
    struct table *table = reading->table;
    for (size_t i = reading->header_width; i < reading->width; i++) {
        if (reading->cells[i][0] == '\0')
            continue;
        cli_complain (CLI_USAGE,
            "%s, line %llu: there are more cells than column names; a text with a separator in it needs quotes around "
            "it",
            table->path, (unsigned long long) reading->row_line);
        reading->failed = true;
        return;
    }
    struct table_row *row = add_row (table);
    if (row == NULL) {
        cli_complain (CLI_FAILED, "no memory for the rows of %s", table->path);
        reading->failed = true;
        return;
    }
    row->line = reading->row_line;
    for (size_t i = 0; i < reading->width && i < reading->header_width; i++) {
        if (reading->place[i] == SIZE_MAX)
            continue;
        row->cells[reading->place[i]] = reading->cells[i];
        reading->cells[i] = NULL;
    }
}

static bool take_any_row (struct delimited_row *row, void *user)
{
    struct reading *reading = user;
    reading->cells = row->cells;
    reading->width = row->count;
    reading->row_line = row->line;
    for (size_t i = 0; i < row->count; i++)
        text_trim (row->cells[i]);
    if (is_blank (reading))
        return true;
    if (reading->header_width > 0)
        take_row (reading);
    else if (take_header (reading))
        reading->header_width = reading->width;
    else
        reading->rows_above++;
    return !reading->failed &&
           (reading->header_width > 0 ? !reading->header_only : reading->rows_above < HEADER_ROWS_MAX);
}

static void read_with (struct reading *reading, char separator, const char *text, size_t len)
{
    uint64_t line;
    enum delimited_end end = delimited_read (bytes_of (text, len), separator, take_any_row, reading, &line);
    if (end == DELIMITED_NO_MEMORY)
        cli_complain (CLI_FAILED, "no memory for the rows of %s", reading->table->path);
    else if (end == DELIMITED_OPEN_QUOTE)
        cli_complain (CLI_USAGE, "%s, line %llu: a quote is opened and never closed", reading->table->path,
            (unsigned long long) line);
    reading->failed = reading->failed || end != DELIMITED_DONE;
}

/* The separator with which there is a header; '\0' after a complaint. */
static char find_separator (struct table *table, const char *text, size_t len)
{
    static const char separators[] = ",;\t|";
    struct reading nearest = {.missing = SIZE_MAX};
    for (const char *separator = separators; *separator != '\0'; separator++) {
        struct reading reading = {.table = table, .header_only = true, .missing = SIZE_MAX};
        read_with (&reading, *separator, text, len);
        if (reading.header_width > 0)
            return *separator;
        if (reading.failed)
            return '\0';
        if (reading.missing < nearest.missing)
            nearest = reading;
    }
    if (nearest.missing == SIZE_MAX)
        cli_complain (CLI_USAGE, "%s is empty", table->path);
    else
        cli_complain (CLI_USAGE, "%s has no line with the names of all columns: %s %s missing", table->path,
            nearest.lacks, nearest.missing == 1 ? "is" : "are");
    return '\0';
}

bool table_open (struct table *table, const char *path, const struct table_column columns[], size_t column_count,
    const struct table_options *options)
{
    size_t len = 0;
    *table = (struct table){.path = path, .options = *options, .columns = columns, .column_count = column_count};
    char *text = decode_file (path, options->encoding, &len);
    char separator = text != NULL ? find_separator (table, text, len) : '\0';
    struct reading reading = {.table = table, .missing = SIZE_MAX, .failed = separator == '\0'};
    if (!reading.failed)
        read_with (&reading, separator, text, len);
    free (text);
    return !reading.failed;
}

void table_close (struct table *table)
{
    for (size_t i = 0; i < table->count; i++)
        for (size_t k = 0; k < table->column_count; k++)
            free (table->rows[i].cells[k]);
    free (table->rows);
    table->rows = NULL;
    table->count = 0;
}

/* ---- cells */

const char *table_cell (const struct table_row *row, size_t column)
{
    return row->cells[column] != NULL ? row->cells[column] : "";
}

bool table_is (const struct table_row *row, size_t column, const char *words)
{
    return is_name (table_cell (row, column), words);
}

int table_refuse (const struct table *table, const struct table_row *row, size_t column, const char *why)
{
    const char *name = table->columns[column].spellings, *cell = table_cell (row, column);
    return cli_complain (CLI_USAGE, "%s, line %llu, %.*s: %s%s%s %s", table->path, (unsigned long long) row->line,
        (int) strcspn (name, "|"), name, cell[0] != '\0' ? "\"" : "the cell", cell, cell[0] != '\0' ? "\"" : "",
        cell[0] != '\0' ? why : "is empty");
}

bool table_text (const struct table *table, const struct table_row *row, size_t column, size_t bytes_max)
{
    size_t len = strlen (table_cell (row, column));
    if (len > 0 && len <= bytes_max)
        return true;
    table_refuse (table, row, column, "is too long");
    return false;
}

bool table_date (const struct table *table, const struct table_row *row, size_t column, struct date *out)
{
    enum date_verdict verdict = date_read (table_cell (row, column), table->options.dates, out);
    if (verdict == DATE_FINE)
        return true;
    table_refuse (table, row, column,
        verdict == DATE_AMBIGUOUS ? "can be read as two dates; add --dates day-first or --dates month-first"
                                  : date_why (verdict));
    return false;
}

static bool judge (const struct table *table, const struct table_row *row, size_t column, enum money_verdict verdict)
{
    if (verdict == MONEY_FINE)
        return true;
    table_refuse (table, row, column,
        verdict == MONEY_AMBIGUOUS ? "can be a thousand or a fraction; add --decimal point or --decimal comma"
                                   : money_why (verdict));
    return false;
}

bool table_count (
    const struct table *table, const struct table_row *row, size_t column, uint64_t min, uint64_t max, uint64_t *out)
{
    char why[80];
    if (!judge (table, row, column, money_read_count (table_cell (row, column), table->options.point, out)))
        return false;
    if (*out >= min && *out <= max)
        return true;
    snprintf (why, sizeof why, "must be %llu to %llu", (unsigned long long) min, (unsigned long long) max);
    table_refuse (table, row, column, why);
    return false;
}

bool table_money (
    const struct table *table, const struct table_row *row, size_t column, uint64_t *minor, char currency[4])
{
    return judge (table, row, column, money_read (table_cell (row, column), table->options.point, minor, currency));
}

bool table_take_options (struct cli *cli, struct table_options *options)
{
    bool bad = false;
    const char *dates = cli_take (cli, "--dates", &bad), *decimal = cli_take (cli, "--decimal", &bad);
    *options = (struct table_options){.encoding = cli_take (cli, "--encoding", &bad)};
    if (bad)
        return false;
    if (dates != NULL && strcmp (dates, "day-first") == 0)
        options->dates = DATE_DAY_FIRST;
    else if (dates != NULL && strcmp (dates, "month-first") == 0)
        options->dates = DATE_MONTH_FIRST;
    else if (dates != NULL)
        return cli_complain (CLI_USAGE, "--dates must be day-first or month-first, not %s", dates) == CLI_OK;
    if (decimal != NULL && strcmp (decimal, "point") == 0)
        options->point = MONEY_POINT_DOT;
    else if (decimal != NULL && strcmp (decimal, "comma") == 0)
        options->point = MONEY_POINT_COMMA;
    else if (decimal != NULL)
        return cli_complain (CLI_USAGE, "--decimal must be point or comma, not %s", decimal) == CLI_OK;
    return true;
}
