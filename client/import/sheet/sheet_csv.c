/* CSV with any of the usual separators and line ends. libcsv splits the rows. */
#include <csv.h>
#include <string.h>

#include "client/import/sheet/sheet.h"

#define SEPARATORS "\t;,|" /* of two that fit equally well, the earlier is taken */
#define SAMPLE_ROWS (SHEET_TITLE_ROWS_MAX + 10)

struct reading {
    struct sheet *sheet;
    size_t rows_max;
    uint32_t line, row_line; /* where the parser is, and where its row began */
    bool in_row;
    const char *cells[SHEET_COLUMNS_MAX];
    size_t width;
    uint64_t spaced;
};

static void end_cell (void *data, size_t len, void *user)
{
    struct reading *reading = user;
    const char *text = data;
    if (reading->width == SHEET_COLUMNS_MAX) {
        if (len > 0 && reading->sheet->error == NULL)
            sheet_refuse_width (reading->sheet, reading->row_line);
        return;
    }
    /* An export puts an apostrophe before a text that a spreadsheet would run as a formula. */
    size_t skipped = len > 1 && text[0] == '\'' && strchr ("=+-@", text[1]) != NULL;
    reading->cells[reading->width++] = len > 0 ? sheet_text (reading->sheet, text + skipped, len - skipped) : "";
}

static void end_row (int end, void *user)
{
    struct reading *reading = user;
    size_t index = reading->sheet->count;
    (void) end;
    if (reading->sheet->error == NULL)
        sheet_add_row (reading->sheet, reading->row_line, reading->cells, reading->width);
    if (reading->sheet->count > index)
        reading->sheet->rows[index].spaced = reading->spaced;
    reading->width = 0;
    reading->in_row = false;
}

static bool goes_on (const struct reading *reading)
{
    return reading->sheet->error == NULL && reading->sheet->count < reading->rows_max;
}

/* libcsv drops the spaces around a cell. */
static uint64_t find_spaced (const char *line, size_t len, char separator)
{
    uint64_t spaced = 0;
    bool quoted = false;
    for (size_t i = 0, cell = 0; i + 1 < len && cell < 63; i++) {
        quoted = quoted != (line[i] == '"');
        if (!quoted && line[i] == separator)
            spaced |= (uint64_t) (line[i + 1] == ' ') << ++cell;
    }
    return spaced;
}

/* Feeds the parser line by line, so that every row knows its line. */
static void parse (struct sheet *sheet, const char *text, size_t rows_max)
{
    struct reading reading = {.sheet = sheet, .rows_max = rows_max};
    struct csv_parser parser;
    if (csv_init (&parser, 0) != 0) {
        sheet_refuse (sheet, "there is not enough memory for the file; try again");
        return;
    }
    csv_set_delim (&parser, (unsigned char) sheet->separator);
    csv_set_blk_size (&parser, 65536);
    while (*text != '\0' && goes_on (&reading)) {
        size_t len = strcspn (text, "\r\n");
        reading.line++;
        if (!reading.in_row) {
            reading.row_line = reading.line;
            reading.spaced = find_spaced (text, len, sheet->separator);
            reading.in_row = strspn (text, " \t") < len;
        }
        csv_parse (&parser, text, len, end_cell, end_row, &reading);
        csv_parse (&parser, "\n", 1, end_cell, end_row, &reading);
        text += len;
        text += text[0] == '\r' && text[1] == '\n' ? 2 : text[0] != '\0';
    }
    csv_set_opts (&parser, CSV_STRICT | CSV_STRICT_FINI); /* a stray quote is forgiven, unless it swallows the rest */
    if (goes_on (&reading) && csv_fini (&parser, end_cell, end_row, &reading) != 0)
        sheet_refuse (sheet, pool_format (sheet->pool, "line %u: a quote is opened and never closed; correct it",
                                 (unsigned) reading.row_line));
    csv_free (&parser);
}

/* Recognised headings count most, then the number of rows that have the same width. */
static long rate_separator (char separator, const char *text, const struct sheet_options *options)
{
    struct pool pool = {0};
    struct sheet sample = {.pool = &pool, .separator = separator};
    long widths[SHEET_COLUMNS_MAX + 1] = {0}, alike = 0, headings = 0;
    parse (&sample, text, SAMPLE_ROWS);
    for (size_t i = 0; i < sample.count; i++) {
        const struct sheet_row *row = &sample.rows[i];
        if (row->count < 2)
            continue;
        long score = options->score != NULL ? options->score (row, options->user) : 0;
        headings = score > headings ? score : headings;
        widths[row->count]++;
        alike = widths[row->count] > alike ? widths[row->count] : alike;
    }
    pool_close (&pool);
    return headings * (SAMPLE_ROWS + 1) + alike;
}

bool sheet_csv_read (struct sheet *sheet, struct bytes file, const struct sheet_options *options)
{
    size_t len = 0;
    const char *text = sheet_decode (sheet, file, options->encoding, &len);
    if (text == NULL)
        return false;
    if (strlen (text) < len)
        return sheet_refuse (sheet, "the file is not text; save the table as .xlsx or CSV");
    if (len > 5 && strncmp (text, "sep=", 4) == 0 && strchr (SEPARATORS, text[4]) != NULL) { /* as Excel reads it */
        sheet->separator = text[4];
        parse (sheet, text + 5, SIZE_MAX);
        return sheet->error == NULL;
    }
    long best = 0;
    sheet->separator = ',';
    for (const char *separator = SEPARATORS; *separator != '\0'; separator++) {
        long rating = rate_separator (*separator, text, options);
        if (rating > best) {
            best = rating;
            sheet->separator = *separator;
        }
    }
    parse (sheet, text, SIZE_MAX);
    return sheet->error == NULL;
}
