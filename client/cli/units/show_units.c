/* Answers about units, for people. */
#include <stdlib.h>

#include "client/cli/names/show.h"
#include "client/cli/units/units.h"
#include "schemas/generated/units.h"

static void add_unit (struct grid *grid, struct directory *directory, const json_t *json)
{
    struct unit *unit = show_struct (&unit_type, json);
    char digits[ID_TEXT_LEN + 1];
    if (unit == NULL)
        return;
    grid_addf (grid, "%.*s", (int) unit->name.len, (const char *) unit->name.data);
    grid_add (grid, directory_name (directory, &unit->offer, digits));
    grid_addf (grid, "%.*s", (int) unit->area.len, unit->area.len > 0 ? (const char *) unit->area.data : "");
    FILE *out = grid_begin (grid);
    if (unit->has_most_people)
        fprintf (
            out, "%u to %u", unit->has_least_people ? (unsigned) unit->least_people : 1, (unsigned) unit->most_people);
    else if (unit->has_least_people)
        fprintf (out, "%u or more", (unsigned) unit->least_people);
    if (unit->walk_in)
        fputs (unit->has_most_people || unit->has_least_people ? ", walk-ins" : "walk-ins", out);
    grid_end (grid);
    grid_add (grid, unit->dirty ? "dirty" : "clean");
    free (unit);
}

static void show_list (struct directory *directory, const json_t *reply)
{
    static const char *const titles[] = {"Unit", "Offer", "Area", "Guests", "Condition"};
    const json_t *units = json_object_get (reply, "units");
    struct grid grid = {0};
    show_titles (&grid, titles, 5);
    if (units == NULL)
        add_unit (&grid, directory, json_object_get (reply, "unit"));
    for (size_t i = 0; i < json_array_size (units); i++)
        add_unit (&grid, directory, json_array_get (units, i));
    show_table (&grid, reply, "units");
}

bool units_fill_csv (struct grid *grid, struct directory *directory, const struct method *method, const json_t *reply)
{
    static const char *const titles[] = {"unit", "offer", "area", "guests", "condition"};
    const json_t *units = json_object_get (reply, "units");
    if (method->number != METHOD_NUMBER_UNITS_LIST)
        return false;
    show_titles (grid, titles, 5);
    for (size_t i = 0; i < json_array_size (units); i++)
        add_unit (grid, directory, json_array_get (units, i));
    return true;
}

static void print_pieces (struct text_pieces *pieces)
{
    char *line = text_end (pieces);
    text_print_line (stdout, line);
    free (line);
}

static long long number_at (const json_t *reply, const char *field)
{
    return (long long) json_integer_value (json_object_get (reply, field));
}

static void show_count (struct directory *directory, const json_t *reply)
{
    const char *offer = json_string_value (json_object_get (reply, "offer"));
    long long units = number_at (reply, "units"), unassigned = number_at (reply, "unassigned");
    char digits[ID_TEXT_LEN + 1];
    struct text_pieces pieces;
    struct id id;
    if (offer == NULL || id_parse (bytes_text (offer), &id) != STATUS_OK)
        return;
    fprintf (text_begin (&pieces), "%s has %lld unit%s", directory_name (directory, &id, digits), units,
        units == 1 ? "" : "s");
    print_pieces (&pieces);
    if (unassigned > 0)
        printf ("  bookings without a unit: %lld; see maitre plan\n", unassigned);
    if (number_at (reply, "pending") > 0)
        printf ("  bookings that get their unit in the next seconds: %lld\n", number_at (reply, "pending"));
}

static void show_block (struct directory *directory, const char *what, const json_t *reply)
{
    struct unit_block *block = show_struct (&unit_block_type, json_object_get (reply, "block"));
    struct text_pieces pieces;
    if (block == NULL)
        return;
    FILE *out = text_begin (&pieces);
    fprintf (out, "%s: %.*s, ", what, (int) block->unit.len, (const char *) block->unit.data);
    show_when (out, directory, directory_get (directory, &block->offer), block->first, block->count, ", ");
    fprintf (out, " (%.*s)", (int) block->reason.len, (const char *) block->reason.data);
    print_pieces (&pieces);
    free (block);
}

static void show_assigned (struct directory *directory, const json_t *reply)
{
    const json_t *assignments = json_object_get (reply, "assignments");
    for (size_t i = 0; i < json_array_size (assignments); i++) {
        struct unit_assignment *assignment = show_struct (&unit_assignment_type, json_array_get (assignments, i));
        if (assignment != NULL)
            show_assignment (directory, "", assignment, json_array_size (assignments) > 1);
        free (assignment);
    }
}

bool show_units (struct directory *directory, const struct method *method, const json_t *reply)
{
    switch (method->number) {
    case METHOD_NUMBER_UNITS_ADD:
    case METHOD_NUMBER_UNITS_REMOVE:
        show_count (directory, reply);
        break;
    case METHOD_NUMBER_UNITS_UPDATE:
    case METHOD_NUMBER_UNITS_LIST:
        show_list (directory, reply);
        break;
    case METHOD_NUMBER_UNITS_CLEAN:
        printf ("changed: %lld\n", number_at (reply, "changed"));
        break;
    case METHOD_NUMBER_UNITS_BLOCK:
    case METHOD_NUMBER_UNITS_UNBLOCK:
        show_block (directory, method->number == METHOD_NUMBER_UNITS_BLOCK ? "blocked" : "on sale again", reply);
        break;
    case METHOD_NUMBER_UNITS_ASSIGN:
    case METHOD_NUMBER_UNITS_LOCK:
        show_assigned (directory, reply);
        break;
    case METHOD_NUMBER_UNITS_PLAN:
        show_plan (directory, reply);
        break;
    default:
        return false;
    }
    if (number_at (reply, "moved") > 0)
        printf ("  other stays that lost or changed their unit: %lld\n", number_at (reply, "moved"));
    return true;
}
