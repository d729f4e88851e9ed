/* What an offer takes, when it is closed, and who may book it, for people. */
#include <stdlib.h>

#include "client/cli/catalog/catalog.h"
#include "client/cli/names/show.h"
#include "client/formats/period_text.h"

#define TEXT(bytes) (int) (bytes).len, (const char *) (bytes).data

static void print_wrapped (struct text_pieces *pieces)
{
    char *line = text_end (pieces);
    text_print_line (stdout, line);
    free (line);
}

static void print_use (const struct resource_use *use)
{
    struct text_pieces pieces;
    if (use->resources_count > 0) {
        FILE *out = text_begin (&pieces);
        for (size_t i = 0; i < use->resources_count; i++)
            fprintf (out, "%s\"%.*s\"", i == 0 ? "resources: " : ", ", TEXT (use->resources[i]));
        print_wrapped (&pieces);
    }
    if (use->before_minutes > 0)
        printf ("buffer before: %u minutes\n", (unsigned) use->before_minutes);
    if (use->after_minutes > 0)
        printf ("buffer after: %u minutes\n", (unsigned) use->after_minutes);
    if (use->has_day_period) {
        fputs ("hours of a day: ", text_begin (&pieces));
        period_text_write_times (pieces.out, use->day_period.from_minute, use->day_period.to_minute);
        print_wrapped (&pieces);
    }
    for (size_t i = 0; i < use->sessions_count; i++) {
        fputs ("session: ", text_begin (&pieces));
        period_text_write (pieces.out, &use->sessions[i]);
        print_wrapped (&pieces);
    }
}

static void print_rule (const struct group_rule *rule)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    if (rule->has_group)
        fprintf (out, "group %.*s:", TEXT (rule->group));
    else
        fputs ("customers by default:", out);
    if (rule->has_days_ahead)
        fprintf (out, " up to %u day%s ahead%s", (unsigned) rule->days_ahead, rule->days_ahead == 1 ? "" : "s",
            rule->has_max_bookings ? "," : "");
    if (rule->max_bookings > 0)
        fprintf (
            out, " at most %u coming booking%s", (unsigned) rule->max_bookings, rule->max_bookings == 1 ? "" : "s");
    else if (rule->has_max_bookings)
        fputs (" cannot book", out);
    print_wrapped (&pieces);
}

void show_use (struct directory *directory, const struct offer *offer)
{
    print_use (&offer->use);
    for (size_t i = 0; i < offer->group_rules_count; i++)
        print_rule (&offer->group_rules[i]);
    for (size_t i = 0; i < offer->closures_count; i++) {
        const struct offer_closure *closure = &offer->closures[i];
        char from[DATE_TEXT_SIZE], to[DATE_TEXT_SIZE];
        struct text_pieces pieces;
        fprintf (text_begin (&pieces), "closed: %s to %s",
            show_time (directory, &offer->provider, closure->starts_ms, from),
            show_time (directory, &offer->provider, closure->ends_ms, to));
        if (closure->has_reason)
            fprintf (pieces.out, ", %.*s", TEXT (closure->reason));
        print_wrapped (&pieces);
    }
}
