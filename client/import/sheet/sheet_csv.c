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

/* ---- files that a spreadsheet has opened with the wrong separator, and saved again */

/* The length of the quoted cell at the start of a line, or 0 if there is none or it goes on in the next line. */
static size_t quoted_len (const char *line, size_t len)
{
    for (size_t i = 1; line[0] == '"' && i < len; i++)
        if (line[i] == '"' && line[++i] != '"')
            return i;
    return 0;
}

/* Whether the text has a quoted cell of its own, as in `7,""Fish, chips"",9`. */
static bool has_inner_cell (const char *text, size_t len)
{
    for (size_t i = 0; i + 3 < len; i++)
        if (strchr (SEPARATORS, text[i]) != NULL && text[i + 1] == '"' && text[i + 2] == '"')
            return true;
    return len > 2 && text[1] == '"' && text[2] == '"' && memmem (text, len, "\"\",", 3) != NULL;
}

/* Whether no line has several cells. The headings may have, if the other lines are not padded. */
static bool are_all_wrapped (const char *text)
{
    const char *padding = ",; ";
    for (const char *line = text; *line != '\0'; line += strspn (line, "\r\n")) {
        size_t len = strcspn (line, "\r\n"), quoted = quoted_len (line, len);
        bool is_one =
            quoted > 0 ? quoted + strspn (line + quoted, padding) == len : strcspn (line, SEPARATORS "\r\n") == len;
        if (!is_one && line > text)
            return false;
        padding = is_one ? padding : "";
        line += len;
    }
    return true;
}

/* Removes the quotes around whole lines, and the semicolons that pad the lines of a file with commas. */
static const char *unwrap (struct pool *pool, const char *text)
{
    char *copy = pool_alloc (pool, strlen (text) + 1), *out = copy;
    size_t first = strcspn (text, "\r\n"), cells = strcspn (text, ";\r\n");
    bool padded = cells < first && cells + strspn (text + cells, ";") == first && strcspn (text, ",") < cells;
    for (const char *at = text; padded && *at != '\0'; at += strspn (at, "\r\n")) {
        at += strcspn (at, "\r\n");
        padded = at[-1] == ';';
    }
    bool all = are_all_wrapped (text), in_cell = false;
    while (*text != '\0') {
        size_t whole = strcspn (text, "\r\n"), len = whole, quoted = in_cell ? 0 : quoted_len (text, len);
        while (padded && len > 0 && text[len - 1] == ';')
            len--;
        bool wrapped = quoted > 0 && (all ? quoted + strspn (text + quoted, ",; ") == whole
                                          : quoted == len && has_inner_cell (text, len));
        for (size_t i = wrapped; i < (wrapped ? quoted - 1 : len); i++) {
            *out++ = text[i];
            in_cell = in_cell != (!wrapped && text[i] == '"');
            i += wrapped && text[i] == '"';
        }
        text += whole;
        if (*text != '\0')
            *out++ = *text++;
    }
    return copy;
}

/* ---- the separator */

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
    text = unwrap (sheet->pool, text);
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
