/* Any answer for people: its fields as lines, its lists as tables.
 */
#include <stdlib.h>

#include "client/formats/date_show.h"
#include "client/formats/text.h"
#include "client/cli/output/grid.h"
#include "client/cli/output/output.h"

#define TIME_MS_MIN 100000000000 /* 1973: what is less is a duration */

/* Whether a field is a day number. A rate such as mails_per_day is none. */
static bool is_day (const char *name)
{
    const char *last = strrchr (name, '_');
    return strcmp (last != NULL ? last + 1 : name, "day") == 0 && strstr (name, "per_day") == NULL;
}

/* What a number that is a time, a day, an amount or a set of roles means. False: it is none. */
static bool write_meaning (FILE *out, const char *name, const json_t *value)
{
    char text[DATE_TEXT_SIZE];
    size_t len = strlen (name);
    json_int_t number = json_integer_value (value);
    if (!json_is_integer (value))
        return false;
    if (len > 3 && strcmp (name + len - 3, "_ms") == 0 && number > TIME_MS_MIN) {
        fputs (date_show_ms (NULL, (uint64_t) number, text), out);
        return true;
    }
    if (is_day (name)) {
        fputs (date_write (&(struct date){.day = (long) number, .hour = -1}, text), out);
        return true;
    }
    if (strcmp (name, "uptime_ms") == 0) {
        fprintf (out, "%lld s", (long long) number / 1000);
        return true;
    }
    if (strcmp (name, "roles") != 0)
        return false;
    if (number == 0)
        fputs ("none", out);
    const char *between = "";
    for (size_t i = 0; i < role_enum.count; i++) {
        if (((uint64_t) number & role_enum.values[i].value) == 0)
            continue;
        fprintf (out, "%s%s", between, role_enum.values[i].name);
        between = ",";
    }
    return true;
}

const char *cli_spell_name (const char *name, const json_t *value, char out[64])
{
    size_t len = strlen (name);
    bool time = len > 3 && strcmp (name + len - 3, "_ms") == 0 && json_integer_value (value) > TIME_MS_MIN;
    if (time && strcmp (name, "at_ms") == 0)
        snprintf (out, 64, "time");
    else if (time)
        snprintf (out, 64, "%.*s at", (int) len - 3, name);
    else
        snprintf (out, 64, "%s", strcmp (name, "uptime_ms") == 0 ? "uptime" : name);
    return out;
}

static void write_value (FILE *out, const char *name, const json_t *value)
{
    if (write_meaning (out, name, value))
        return;
    if (json_is_string (value))
        fputs (json_string_value (value), out);
    else if (json_is_integer (value))
        fprintf (out, "%lld", (long long) json_integer_value (value));
    else if (json_is_real (value))
        fprintf (out, "%.3f", json_real_value (value));
    else if (json_is_boolean (value))
        fputs (json_is_true (value) ? "yes" : "no", out);
}

/* The fields of an object as a:b:c. */
static void write_flat (FILE *out, const char *own_name, const json_t *value)
{
    const char *name, *between = "";
    json_t *inner;
    write_value (out, own_name, value);
    json_object_foreach ((json_t *) value, name, inner)
    {
        fputs (between, out);
        write_value (out, name, inner);
        between = ":";
    }
}

/* What goes into a cell, on the heap: the elements of an array beside each other. */
static char *make_cell (const char *name, const json_t *value)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    size_t index;
    json_t *element;
    if (!json_is_array (value))
        write_flat (out, name, value);
    json_array_foreach (value, index, element)
    {
        fputs (index > 0 ? " " : "", out);
        write_flat (out, name, element);
    }
    return text_end (&pieces);
}

/* What only programs ask for, and gives way where a terminal is too narrow. */
static bool gives_way (const char *column)
{
    static const char *const names[] = {"uuid", "incarnation", "peer_endpoint"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp (column, names[i]) == 0)
            return true;
    return false;
}

/* Rows of objects; the columns are the names of all rows in the order in which they first come. */
void cli_fill_grid (struct grid *grid, const json_t *rows, bool narrow)
{
    const char *columns[GRID_COLUMNS_MAX], *name;
    char spelled[64];
    size_t index;
    json_t *row, *value;
    json_array_foreach (rows, index, row)
    {
        json_object_foreach (row, name, value)
        {
            size_t at = 0;
            while (at < grid->columns && strcmp (columns[at], name) != 0)
                at++;
            bool shown =
                strcmp (name, "public_key") != 0 && strcmp (name, "next_key") != 0 && !(narrow && gives_way (name));
            if (at == grid->columns && at < GRID_COLUMNS_MAX && shown) {
                grid->right[at] = json_is_number (value);
                grid->whole[at] = strcmp (name, "session") == 0; /* people copy it */
                columns[grid->columns++] = name;
            }
        }
    }
    for (size_t i = 0; i < grid->columns; i++)
        grid_add (grid, cli_spell_name (columns[i], json_object_get (json_array_get (rows, 0), columns[i]), spelled));
    json_array_foreach (rows, index, row)
    {
        for (size_t i = 0; i < grid->columns; i++) {
            char *cell = make_cell (columns[i], json_object_get (row, columns[i]));
            grid_add (grid, cell);
            free (cell);
        }
    }
}

static void print_table (const json_t *rows)
{
    struct grid grid = {0};
    size_t width = text_columns (stdout);
    cli_fill_grid (&grid, rows, false);
    if (width > 0 && grid_width (&grid) > width) {
        grid_close (&grid);
        grid = (struct grid){0};
        cli_fill_grid (&grid, rows, true);
    }
    grid_print (&grid, stdout, width);
    grid_close (&grid);
}

static void print_fields (const json_t *object, int depth)
{
    const char *name;
    char spelled[64];
    json_t *value;
    json_object_foreach ((json_t *) object, name, value)
    {
        bool table = json_array_size (value) > 0 && json_is_object (json_array_get (value, 0));
        char *cell = table || json_is_object (value) ? NULL : make_cell (name, value);
        struct text_pieces pieces;
        fprintf (text_begin (&pieces), "%*s%s:%s%s", depth * 2, "", cli_spell_name (name, value, spelled),
            cell != NULL ? " " : "", cell != NULL ? cell : "");
        char *line = text_end (&pieces);
        text_print_line (stdout, line);
        free (line);
        free (cell);
        if (table)
            print_table (value);
        else if (json_is_object (value))
            print_fields (value, depth + 1);
    }
}

void cli_print_people (const json_t *object)
{
    print_fields (object, 0);
}
