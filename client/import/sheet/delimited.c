#include "client/import/sheet/delimited.h"

#include <csv.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/formats/formula.h"

struct reading {
    struct delimited_row row;
    bool (*take) (struct delimited_row *row, void *user);
    void *user;
    bool in_row, stopped, no_memory;
};

static void end_cell (void *data, size_t len, void *user)
{
    struct reading *reading = user;
    struct delimited_row *row = &reading->row;
    const char *text = len > 0 ? data : "";
    if (row->count == DELIMITED_CELLS_MAX) {
        row->is_too_wide = row->is_too_wide || len > 0;
        return;
    }
    const size_t skipped = len > 1 && text[0] == '\'' && formula_begins (bytes_of (text + 1, len - 1));
    char *cell = strndup (text + skipped, len - skipped);
    row->cells[row->count++] = cell;
    if (cell == NULL)
        reading->no_memory = reading->stopped = true;
}

static void clear_row (struct delimited_row *row)
{
    while (row->count > 0)
        free (row->cells[--row->count]);
    row->is_too_wide = false;
}

static void end_row (int end, void *user)
{
    struct reading *reading = user;
    (void) end;
    reading->stopped = reading->stopped || !reading->take (&reading->row, reading->user);
    reading->in_row = false;
    clear_row (&reading->row);
}

static bool is_blank (struct bytes line)
{
    for (size_t i = 0; i < line.len; i++)
        if (line.data[i] != ' ' && line.data[i] != '\t')
            return false;
    return true;
}

/* Takes the next line off the text, whatever ends it. */
static struct bytes next_line (struct bytes *text)
{
    size_t len = 0;
    while (len < text->len && text->data[len] != '\n' && text->data[len] != '\r')
        len++;
    const struct bytes line = bytes_of (text->data, len);
    const bool is_crlf = len + 1 < text->len && text->data[len] == '\r' && text->data[len + 1] == '\n';
    len += is_crlf ? 2 : len < text->len;
    *text = bytes_of (text->data + len, text->len - len);
    return line;
}

enum delimited_end delimited_read (
    struct bytes text, char separator, bool (*take) (struct delimited_row *row, void *user), void *user, uint64_t *line)
{
    struct reading reading = {.take = take, .user = user};
    struct csv_parser parser;
    if (csv_init (&parser, 0) != 0)
        return DELIMITED_NO_MEMORY;
    csv_set_delim (&parser, (unsigned char) separator);
    csv_set_blk_size (&parser, 65536);
    for (uint64_t number = 1; text.len > 0 && !reading.stopped; number++) { /* so that every row knows its line */
        const struct bytes piece = next_line (&text);
        if (!reading.in_row) {
            reading.row.line = number;
            reading.row.first_line = piece;
            reading.in_row = !is_blank (piece);
        }
        if (csv_parse (&parser, piece.data, piece.len, end_cell, end_row, &reading) != piece.len ||
            csv_parse (&parser, "\n", 1, end_cell, end_row, &reading) != 1)
            reading.no_memory = reading.stopped = true;
    }
    csv_set_opts (&parser, CSV_STRICT | CSV_STRICT_FINI);
    const bool is_open = !reading.stopped && csv_fini (&parser, end_cell, end_row, &reading) != 0;
    *line = reading.row.line;
    clear_row (&reading.row);
    csv_free (&parser);
    return reading.no_memory ? DELIMITED_NO_MEMORY : is_open ? DELIMITED_OPEN_QUOTE : DELIMITED_DONE;
}
