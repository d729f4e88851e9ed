/* Rows and columns for people: as wide as they look, and no wider than the terminal where texts can be folded.
 *
 * Room: client/cli/output. Ownership: cells are copied; grid_close frees them. Without memory the rest of the cells stays away.
 */
#ifndef MAITRE_GRID_H
#define MAITRE_GRID_H

#include <stddef.h>
#include <stdio.h>

#include "client/formats/text.h"

#define GRID_COLUMNS_MAX 32

struct grid {
    size_t columns, count, room; /* cells, row by row; the first row has the titles */
    char **cells;
    struct text_pieces pieces;    /* of the cell that is being written */
    bool right[GRID_COLUMNS_MAX]; /* numbers: to the right, and never folded */
    bool whole[GRID_COLUMNS_MAX]; /* never folded */
};

/* The next cell; NULL is an empty one. */
void grid_add (struct grid *grid, const char *text);
void grid_addf (struct grid *grid, const char *format, ...) __attribute__ ((format (printf, 2, 3)));

/* The same in pieces: what is written to the stream until grid_end is the cell. */
FILE *grid_begin (struct grid *grid);
void grid_end (struct grid *grid);

/* How many columns of a terminal a row takes when nothing is folded. */
size_t grid_width (const struct grid *grid);

/* Writes all rows, indented by two columns; the widest texts are folded until a row fits into width_max (0: any width). */
void grid_print (const struct grid *grid, FILE *out, size_t width_max);
void grid_close (struct grid *grid);

#endif
