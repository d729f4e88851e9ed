/* Columns of a table: measured, fitted, written.
 */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "client/cli/output/grid.h"

#define GAP 2
#define NARROW_MIN 8 /* no column of texts gets narrower than this */

void grid_add (struct grid *grid, const char *text)
{
    if (grid->count == grid->room) {
        size_t room = grid->room == 0 ? 64 : grid->room * 2;
        char **larger = realloc (grid->cells, room * sizeof *larger);
        if (larger == NULL)
            return;
        grid->cells = larger;
        grid->room = room;
    }
    grid->cells[grid->count++] = strdup (text != NULL ? text : "");
}

FILE *grid_begin (struct grid *grid)
{
    return text_begin (&grid->pieces);
}

void grid_end (struct grid *grid)
{
    char *text = text_end (&grid->pieces);
    grid_add (grid, text);
    free (text);
}

void grid_addf (struct grid *grid, const char *format, ...)
{
    va_list args;
    va_start (args, format);
    vfprintf (grid_begin (grid), format, args);
    grid_end (grid);
    va_end (args);
}

static const char *cell (const struct grid *grid, size_t at)
{
    return at < grid->count && grid->cells[at] != NULL ? grid->cells[at] : "";
}

/* Returns their sum with the gaps. */
static size_t measure (const struct grid *grid, size_t widths[GRID_COLUMNS_MAX])
{
    size_t all = grid->columns * GAP;
    memset (widths, 0, GRID_COLUMNS_MAX * sizeof *widths);
    for (size_t i = 0; i < grid->count; i++) {
        size_t width = text_width (cell (grid, i)), *have = &widths[i % grid->columns];
        if (width > *have) {
            all += width - *have;
            *have = width;
        }
    }
    return all;
}

size_t grid_width (const struct grid *grid)
{
    size_t widths[GRID_COLUMNS_MAX];
    return measure (grid, widths);
}

/* Takes from the widest text, column by column, until the row fits or nothing is left to take. */
static void fit (const struct grid *grid, size_t widths[], size_t all, size_t width_max)
{
    while (all > width_max) {
        size_t widest = grid->columns;
        for (size_t i = 0; i < grid->columns; i++)
            if (!grid->right[i] && !grid->whole[i] && widths[i] > NARROW_MIN &&
                (widest == grid->columns || widths[i] > widths[widest]))
                widest = i;
        if (widest == grid->columns)
            return;
        widths[widest]--;
        all--;
    }
}

/* One row, on as many lines as its longest text needs: a text stays in its own column. */
static void print_row (const struct grid *grid, size_t row, const size_t widths[], FILE *out)
{
    const char *rest[GRID_COLUMNS_MAX];
    size_t last;
    for (size_t i = 0; i < grid->columns; i++)
        rest[i] = cell (grid, row + i);
    do {
        for (last = grid->columns; last > 1 && rest[last - 1][0] == '\0';) /* nothing is filled behind the last text */
            last--;
        for (size_t i = 0; i < last; i++) {
            size_t width = text_width (rest[i]);
            bool right = grid->right[i];
            fprintf (out, "%*s", (int) (GAP + (right && widths[i] > width ? widths[i] - width : 0)), "");
            text_print_part (out, &rest[i], right ? width : widths[i], i + 1 < last);
        }
        fputc ('\n', out);
        for (last = 0; last < grid->columns && rest[last][0] == '\0';)
            last++;
    } while (last < grid->columns);
}

void grid_print (const struct grid *grid, FILE *out, size_t width_max)
{
    size_t widths[GRID_COLUMNS_MAX];
    if (grid->columns == 0)
        return;
    size_t all = measure (grid, widths);
    if (width_max > 0)
        fit (grid, widths, all, width_max);
    for (size_t row = 0; row < grid->count; row += grid->columns)
        print_row (grid, row, widths, out);
}

void grid_close (struct grid *grid)
{
    for (size_t i = 0; i < grid->count; i++)
        free (grid->cells[i]);
    free (grid->cells);
    grid->cells = NULL;
    grid->count = grid->room = 0;
}
