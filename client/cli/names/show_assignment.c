/* The rooms or tables of a reservation, for people. */
#include <stdlib.h>

#include "client/cli/names/show.h"

void show_unit_names (FILE *out, const struct unit_assignment *assignment)
{
    if (assignment->units_count == 0)
        fputs ("no unit", out);
    for (size_t i = 0; i < assignment->units_count; i++)
        fprintf (
            out, "%s%.*s", i > 0 ? "+" : "", (int) assignment->units[i].len, (const char *) assignment->units[i].data);
}

void show_assignment (
    struct directory *directory, const char *indent, const struct unit_assignment *assignment, bool numbered)
{
    char digits[ID_TEXT_LEN + 1];
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    fputs (indent, out);
    if (numbered)
        fprintf (out, "stay %u: ", (unsigned) assignment->stay);
    fputs (assignment->units_count > 0 ? "unit " : "overbooked, ", out);
    show_unit_names (out, assignment);
    if (assignment->has_sold_offer) {
        fprintf (out, " (%s)", directory_name (directory, &assignment->offer, digits));
        fprintf (out, ", booked as %s", directory_name (directory, &assignment->sold_offer, digits));
    }
    fprintf (out, "%s%s", assignment->locked ? ", locked" : "", assignment->dirty ? ", dirty" : "");
    char *line = text_end (&pieces);
    text_print_line (stdout, line);
    free (line);
    if (assignment->has_missing_seats)
        printf ("%swarning: too small for the party by %llu; add places, or assign more\n", indent,
            (unsigned long long) assignment->missing_seats);
}
