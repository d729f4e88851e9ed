/* The rows of a CSV text with a known separator and any line ends. libcsv splits the cells.
 *
 * Thread safety: calls share nothing.
 */
#ifndef MAITRE_IMPORT_DELIMITED_H
#define MAITRE_IMPORT_DELIMITED_H

#include <stddef.h>
#include <stdint.h>

#include "schemas/runtime/bytes.h"

#define DELIMITED_CELLS_MAX 256

struct delimited_row {
    uint64_t line;           /* in which it begins, from 1 */
    struct bytes first_line; /* as it stands in the text */
    /* Without the apostrophe that an export puts before a text that a spreadsheet would run as a formula. A reader may keep a
     * cell by setting it to NULL here, and then frees it. */
    char *cells[DELIMITED_CELLS_MAX];
    size_t count;
    bool is_too_wide; /* a further cell is not empty */
};

enum delimited_end { DELIMITED_DONE, DELIMITED_NO_MEMORY, DELIMITED_OPEN_QUOTE };

/* Calls `take` for each row, until it returns false. A stray quote is forgiven, unless it swallows the rest of the text. Then
 * *line is where that row begins. */
enum delimited_end delimited_read (struct bytes text, char separator,
    bool (*take) (struct delimited_row *row, void *user), void *user, uint64_t *line);

#endif
