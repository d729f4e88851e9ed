/* CSV with any of the usual separators and line ends. */
#include <string.h>

#include "client/import/sheet/delimited.h"
#include "client/import/sheet/sheet.h"

static_assert (SHEET_COLUMNS_MAX == DELIMITED_CELLS_MAX, "a row that is too wide is refused with this number");

#define SEPARATORS "\t;,|" /* of two that fit equally well, the earlier is taken */
#define SAMPLE_ROWS (SHEET_TITLE_ROWS_MAX + 10)

struct reading {
    struct sheet *sheet;
    size_t rows_max;
};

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

static bool take_row (struct delimited_row *row, void *user)
{
    const struct reading *reading = user;
    struct sheet *sheet = reading->sheet;
    const char *cells[DELIMITED_CELLS_MAX];
    const size_t index = sheet->count;
    if (row->is_too_wide)
        return sheet_refuse_width (sheet, (uint32_t) row->line);
    for (size_t i = 0; i < row->count; i++)
        cells[i] = row->cells[i][0] != '\0' ? sheet_text (sheet, row->cells[i], strlen (row->cells[i])) : "";
    if (sheet->error == NULL)
        sheet_add_row (sheet, (uint32_t) row->line, cells, row->count);
    if (sheet->count > index)
        sheet->rows[index].spaced =
            find_spaced ((const char *) row->first_line.data, row->first_line.len, sheet->separator);
    return sheet->error == NULL && sheet->count < reading->rows_max;
}

static void parse (struct sheet *sheet, const char *text, size_t rows_max)
{
    uint64_t line;
    enum delimited_end end =
        delimited_read (bytes_text (text), sheet->separator, take_row, &(struct reading){sheet, rows_max}, &line);
    if (end == DELIMITED_NO_MEMORY)
        sheet_refuse (sheet, "there is not enough memory for the file; try again");
    else if (end == DELIMITED_OPEN_QUOTE)
        sheet_refuse (sheet,
            pool_format (sheet->pool, "line %u: a quote is opened and never closed; correct it", (unsigned) line));
}

/* ---- files that a spreadsheet has opened with the wrong separator, and saved again */

/* The length of the quoted cell at the start of a line, or 0 if there is none or it goes on in the next line. */
static size_t quoted_len (const char *line, size_t len)
{
    for (size_t i = 1; line[0] == '"' && i < len; i += line[i] == '"' ? 2 : 1)
        if (line[i] == '"' && line[i + 1] != '"')
            return i + 1;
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
