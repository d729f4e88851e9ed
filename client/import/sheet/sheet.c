#include "client/import/sheet/sheet.h"

#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#include "client/formats/text.h"

#define COMPOSED_BYTES_MAX 256 /* the time to sort accents grows with the square of their number */

bool sheet_refuse (struct sheet *sheet, const char *error)
{
    if (sheet->error == NULL)
        sheet->error = error;
    return false;
}

bool sheet_refuse_width (struct sheet *sheet, uint32_t line)
{
    return sheet_refuse (
        sheet, pool_format (sheet->pool, "line %u has more than %d columns; delete those that are not needed",
                   (unsigned) line, SHEET_COLUMNS_MAX));
}

const char *sheet_compose (struct pool *pool, const char *text)
{
    size_t len = 0;
    bool is_ascii = true;
    for (; text[len] != '\0'; len++)
        is_ascii = is_ascii && (unsigned char) text[len] < 0x80;
    char *composed = is_ascii || len > COMPOSED_BYTES_MAX ? NULL : (char *) utf8proc_NFC ((const uint8_t *) text);
    if (composed != NULL && strcmp (composed, text) != 0)
        text = pool_copy (pool, composed, strlen (composed));
    free (composed);
    return text;
}

const char *sheet_text (struct sheet *sheet, const char *text, size_t len)
{
    return len == 0 ? "" : sheet_compose (sheet->pool, text_trim (pool_copy (sheet->pool, text, len)));
}

static bool add_size (struct sheet *sheet, size_t rows, size_t cells, size_t bytes)
{
    sheet->text_bytes += bytes;
    sheet->cells += cells;
    if (sheet->count + rows > SHEET_ROWS_MAX || sheet->cells > SHEET_CELLS_MAX ||
        sheet->text_bytes > SHEET_UNPACKED_BYTES_MAX)
        return sheet_refuse (
            sheet, pool_format (sheet->pool, "the file has more than %d rows, %d cells or %zu MiB of text; split it",
                       SHEET_ROWS_MAX, SHEET_CELLS_MAX, SHEET_UNPACKED_BYTES_MAX >> 20));
    return true;
}

bool sheet_add_row (struct sheet *sheet, uint32_t line, const char *const *cells, size_t count)
{
    size_t bytes = 0;
    for (size_t i = 0; i < count; i++)
        bytes += strlen (cells[i]);
    if (bytes == 0)
        return true;
    if (!add_size (sheet, 1, count, bytes))
        return false;
    const char **copy = pool_alloc (sheet->pool, count * sizeof *copy);
    memcpy (copy, cells, count * sizeof *copy);
    sheet->rows = pool_grow (sheet->pool, sheet->rows, sheet->count, sizeof *sheet->rows);
    sheet->rows[sheet->count++] = (struct sheet_row){.line = line, .count = (uint32_t) count, .cells = copy};
    return true;
}

static int compare_line (const void *line, const void *row)
{
    uint32_t a = *(const uint32_t *) line, b = ((const struct sheet_row *) row)->line;
    return (a > b) - (a < b);
}

bool sheet_merge (struct sheet *sheet, size_t column, uint32_t first, uint32_t last)
{
    struct sheet_row *top =
        sheet->count > 0 ? bsearch (&first, sheet->rows, sheet->count, sizeof *top, compare_line) : NULL;
    if (top == NULL || sheet_cell (top, column)[0] == '\0')
        return true;
    for (struct sheet_row *row = top + 1; row < sheet->rows + sheet->count && row->line <= last; row++) {
        if (!add_size (sheet, 0, column < row->count ? 1 : column + 1, strlen (top->cells[column])))
            return false;
        if (column >= row->count) {
            const char **cells = pool_alloc (sheet->pool, (column + 1) * sizeof *cells);
            for (size_t i = 0; i < column; i++)
                cells[i] = sheet_cell (row, i);
            row->cells = cells;
            row->count = (uint32_t) column + 1;
        }
        row->cells[column] = top->cells[column];
        row->merged[column / 8] |= (uint8_t) (1U << (column % 8));
    }
    return true;
}

static bool begins_with (struct bytes file, const char *start)
{
    return file.len >= strlen (start) && memcmp (file.data, start, strlen (start)) == 0;
}

/* What the file is, if it is a kind that people often choose by mistake; otherwise NULL. */
static const char *other_format (struct bytes file)
{
    static const char *const formats[][2] = {{"\xd0\xcf\x11\xe0", "an old .xls file, or is protected by a password"},
        {"%PDF", "a PDF document"}, {"\x1f\x8b", "compressed with gzip"}, {"<", "a web page or XML"},
        {"BEGIN:VCALENDAR", "a calendar"}, {"[{", "JSON"}, {"{", "JSON"}};
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++)
        if (begins_with (file, formats[i][0]))
            return formats[i][1];
    return NULL;
}

bool sheet_read (struct sheet *sheet, struct pool *pool, struct bytes file, const struct sheet_options *options)
{
    *sheet = (struct sheet){.pool = pool};
    if (file.len > SHEET_FILE_BYTES_MAX)
        return sheet_refuse (
            sheet, pool_format (pool, "the file is larger than %zu MiB; split it", SHEET_FILE_BYTES_MAX >> 20));
    if (other_format (file) != NULL)
        return sheet_refuse (
            sheet, pool_format (pool, "the file is %s; save the table as .xlsx or CSV", other_format (file)));
    bool packed = begins_with (file, "PK\x03\x04");
    if (file.len > 0 && !(packed ? sheet_xlsx_read (sheet, file, options) : sheet_csv_read (sheet, file, options)))
        return false;
    return sheet->count > 0 || sheet_refuse (sheet, "the file is empty; choose another");
}
