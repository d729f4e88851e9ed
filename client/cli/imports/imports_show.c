#include <stdlib.h>

#include "client/cli/imports/imports.h"
#include "client/cli/output/grid.h"
#include "client/cli/output/output.h"

#define LINES_SHOWN 4
#define WIDTH 80

static const char *text_at (const json_t *object, const char *name)
{
    const char *text = json_string_value (json_object_get (object, name));
    return text != NULL ? text : "";
}

static long long number_at (const json_t *object, const char *name)
{
    return json_integer_value (json_object_get (object, name));
}

/* "lines 3, 5, 8, 9 and 12 other lines", which the caller frees. */
static char *name_lines (const json_t *entry)
{
    const json_t *lines = json_object_get (entry, "lines");
    size_t count = json_array_size (lines);
    size_t shown = count > LINES_SHOWN + 1 ? LINES_SHOWN : count;
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    for (size_t i = 0; i < shown; i++)
        fprintf (out, "%s%lld",
            i > 0       ? ", "
            : count > 1 ? "lines "
                        : "line ",
            (long long) json_integer_value (json_array_get (lines, i)));
    if (count > shown)
        fprintf (out, " and %zu other lines", count - shown);
    return text_end (&pieces);
}

static size_t count_lines (const json_t *report, const char *list)
{
    size_t index, count = 0;
    json_t *entry;
    json_array_foreach (json_object_get (report, list), index, entry) count +=
        json_array_size (json_object_get (entry, "lines"));
    return count;
}

static void print_grid (struct grid *grid, FILE *out)
{
    grid_print (grid, out, text_columns (out));
    grid_close (grid);
}

/* As a shell needs it. */
static void write_word (FILE *out, const char *word)
{
    if (strspn (word, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789=_-.") == strlen (word)) {
        fputs (word, out);
        return;
    }
    fputc ('\'', out);
    for (; *word != '\0'; word++)
        if (*word == '\'')
            fputs ("'\\''", out);
        else
            fputc (*word, out);
    fputc ('\'', out);
}

static void show_suggestions (const json_t *report)
{
    struct grid grid = {.columns = 2, .whole = {[0] = true}};
    size_t index;
    json_t *column;
    json_array_foreach (json_object_get (report, "columns"), index, column)
    {
        const json_t *suggestion = json_object_get (column, "suggestion");
        if (suggestion == NULL)
            continue;
        FILE *cell = grid_begin (&grid);
        fputs ("--column ", cell);
        write_word (cell, text_at (suggestion, "value"));
        grid_end (&grid);
        grid_addf (&grid, "if it is %s", text_at (suggestion, "label"));
    }
    if (grid.count > 0)
        puts ("Ignored columns that may be useful:");
    print_grid (&grid, stdout);
}

static void show_statuses (const json_t *report)
{
    struct grid grid = {.columns = 3};
    size_t index;
    json_t *status;
    json_array_foreach (json_object_get (report, "statuses"), index, status)
    {
        grid_add (&grid, text_at (status, "heading"));
        grid_add (&grid, text_at (status, "value"));
        grid_add (&grid, text_at (status, "label"));
    }
    if (grid.count > 0)
        puts ("Statuses:");
    print_grid (&grid, stdout);
}

void imports_show_columns (const json_t *report)
{
    struct grid grid = {.columns = 2};
    size_t index;
    json_t *column;
    json_array_foreach (json_object_get (report, "columns"), index, column)
    {
        const char *reason = text_at (column, "reason");
        grid_add (&grid, text_at (column, "heading"));
        grid_addf (&grid, "%s%s%s%s", text_at (column, "label"), reason[0] != '\0' ? " (" : "", reason,
            reason[0] != '\0' ? ")" : "");
    }
    puts ("Columns:");
    print_grid (&grid, stdout);
    show_statuses (report);
    if (json_array_size (json_object_get (report, "questions")) == 0)
        show_suggestions (report);
}

static void show_remarks (const json_t *report, const char *list, const char *title, size_t first)
{
    const json_t *entries = json_object_get (report, list);
    for (size_t i = first; i < json_array_size (entries); i++) {
        const json_t *entry = json_array_get (entries, i);
        struct text_pieces pieces;
        char *lines = name_lines (entry);
        fprintf (
            text_begin (&pieces), "%s%s%s: %s", title, lines[0] != '\0' ? ", " : "", lines, text_at (entry, "text"));
        char *text = text_end (&pieces), *visible = text_visible (text);
        text_wrap (stdout, visible, text_columns (stdout) > 0 ? text_columns (stdout) : WIDTH);
        free (visible);
        free (text);
        free (lines);
    }
}

void imports_show_notes (const json_t *report, size_t first)
{
    show_remarks (report, "notes", "Note", first);
}

void imports_show_preview (const json_t *report, size_t most)
{
    const json_t *changes = json_object_get (report, "changes");
    size_t count = json_array_size (changes);
    struct grid grid = {.columns = 3, .whole = {[0] = true}};
    for (size_t i = 0; i < count && i < most; i++) {
        const json_t *change = json_array_get (changes, i);
        grid_add (&grid, json_is_true (json_object_get (change, "new")) ? "new" : "change");
        grid_add (&grid, text_at (change, "offer"));
        grid_add (&grid, text_at (change, "words"));
    }
    if (count > 0)
        puts ("Changes:");
    print_grid (&grid, stdout);
    if (count > most)
        printf ("  and %zu more, which --json lists\n", count - most);
    show_remarks (report, "skipped", "Left out", 0);
    show_remarks (report, "notes", "Note", 0);
    printf ("%lld new, %lld to change, %lld as they are", number_at (report, "new"), number_at (report, "changed"),
        number_at (report, "same"));
    if (count_lines (report, "unfit") > 0)
        printf (", %zu that do not fit", count_lines (report, "unfit"));
    if (count_lines (report, "problems") > 0)
        printf (", %zu with problems", count_lines (report, "problems"));
    putchar ('\n');
    fflush (stdout);
}

void imports_show_faults (const json_t *report, const char *list, const char *path)
{
    size_t index;
    json_t *entry;
    json_array_foreach (json_object_get (report, list), index, entry)
    {
        char *lines = name_lines (entry);
        cli_complain (CLI_USAGE, "%s, %s, %s", path, lines, text_at (entry, "text"));
        free (lines);
    }
}

void imports_show_question (const json_t *question, bool numbered)
{
    FILE *out = numbered ? stdout : stderr;
    struct grid grid = {.columns = 2, .whole = {[0] = true}};
    size_t index;
    json_t *choice;
    fflush (stdout);
    text_print_line (out, text_at (question, "text"));
    json_array_foreach (json_object_get (question, "choices"), index, choice)
    {
        FILE *cell = grid_begin (&grid);
        if (numbered) {
            fprintf (cell, "%zu", index + 1);
        } else {
            fprintf (cell, "--%s ", text_at (choice, "option"));
            write_word (cell, text_at (choice, "value"));
        }
        grid_end (&grid);
        grid_add (&grid, text_at (choice, "label"));
    }
    print_grid (&grid, out);
}
