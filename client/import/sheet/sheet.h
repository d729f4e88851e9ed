/* The bytes of a CSV or .xlsx file as rows of text.
 *
 * Module: client/import/sheet (iconv, libcsv, libzip, expat, utf8proc). Everything lives in the caller's pool. Thread safety:
 * calls share nothing.
 *
 * Invariants
 *   1. Every cell is valid UTF-8 without spaces at its ends, and every row has a cell that is not empty.
 *   2. A file beyond one of the limits below is refused as soon as the limit is reached.
 *   3. A number from an .xlsx file is written so that it can be read in only one way: 1.234 becomes "1.2340", a date
 *      "2028-03-20", and a percentage "19%". It is rounded as its format shows it.
 *   4. Each row of a merged range has the range's value, in its first column.
 */
#ifndef MAITRE_IMPORT_SHEET_H
#define MAITRE_IMPORT_SHEET_H

#include <stdint.h>

#include "client/import/sheet/pool.h"
#include "schemas/runtime/bytes.h"

#define SHEET_FILE_BYTES_MAX ((size_t) 8 << 20)
#define SHEET_UNPACKED_BYTES_MAX ((size_t) 64 << 20) /* of the XML that is read, and of the text of all cells */
#define SHEET_ROWS_MAX 50000
#define SHEET_COLUMNS_MAX 256
#define SHEET_CELLS_MAX 2000000
#define SHEET_TITLE_ROWS_MAX 50                /* above the headings */
#define SHEET_NOT_CALCULATED "#NOT-CALCULATED" /* the text of a formula without a stored result */

struct sheet_row {
    uint32_t line; /* in the file, from 1 */
    uint32_t count;
    const char **cells;
    uint64_t spaced;                       /* CSV: bit i is set if the separator before cell i is followed by a space */
    uint8_t merged[SHEET_COLUMNS_MAX / 8]; /* see sheet_is_merged */
};

struct sheet_options {
    const char *encoding; /* a name for iconv; NULL: detect it */
    const char *tab;      /* the name of a sheet in an .xlsx file; NULL: the first that is visible and has cells */
    /* How much a row looks like the headings; 0 or less: not at all. It helps to choose the separator. */
    int (*score) (const struct sheet_row *row, void *user);
    void *user;
};

struct sheet {
    struct pool *pool;
    struct sheet_row *rows;
    size_t count, cells, text_bytes;
    char separator;      /* '\0' in an .xlsx file */
    const char *guessed; /* if the encoding was guessed: a cell by which a person can check the guess */
    const char *tab;     /* the sheet that was read */
    const char **tabs;   /* all visible sheets */
    size_t tabs_count;
    const char *error; /* why the file was refused: a sentence that says what to do */
};

/* False with sheet->error. */
bool sheet_read (struct sheet *sheet, struct pool *pool, struct bytes file, const struct sheet_options *options);

/* "" beyond the end of the row. */
static inline const char *sheet_cell (const struct sheet_row *row, size_t column)
{
    return column < row->count ? row->cells[column] : "";
}

/* Whether the cell has its value from a row above, with which it is merged. */
static inline bool sheet_is_merged (const struct sheet_row *row, size_t column)
{
    return column < row->count && (row->merged[column / 8] >> (column % 8) & 1) != 0;
}

/* A name with its accents composed (NFC). A text that is too long for a name stays as it is. */
const char *sheet_compose (struct pool *pool, const char *text);

/* Text in any encoding as UTF-8 with a closing NUL; NULL with sheet->error. Without `encoding`, a byte-order mark
 * decides, then UTF-16 and UTF-8 are tried, and anything else is Windows-1252, which sets sheet->guessed. */
char *sheet_decode (struct sheet *sheet, struct bytes file, const char *encoding, size_t *len);

/* ---- for the readers */

/* Sets the error unless there is one. Returns false. */
bool sheet_refuse (struct sheet *sheet, const char *error);
/* A trimmed and composed copy. */
const char *sheet_text (struct sheet *sheet, const char *text, size_t len);
/* Copies the array, but not the texts; a blank row is left out. False at a limit. */
bool sheet_add_row (struct sheet *sheet, uint32_t line, const char *const *cells, size_t count);
/* Gives the value in line `first` to the rows down to line `last`. False at a limit. */
bool sheet_merge (struct sheet *sheet, size_t column, uint32_t first, uint32_t last);
bool sheet_refuse_width (struct sheet *sheet, uint32_t line);

bool sheet_csv_read (struct sheet *sheet, struct bytes file, const struct sheet_options *options);
bool sheet_xlsx_read (struct sheet *sheet, struct bytes file, const struct sheet_options *options);

#endif
