/* A provider's closed days, turn times and pacing, for people. */
#include <stdlib.h>

#include "client/cli/catalog/catalog.h"
#include "client/formats/date_show.h"
#include "client/formats/period_text.h"
#include "client/formats/text.h"

void show_exceptions (const struct opening *opening)
{
    char day[DATE_TEXT_SIZE];
    for (size_t i = 0; i < opening->exceptions_count; i++) {
        const struct opening_exception *exception = &opening->exceptions[i];
        unsigned from = (unsigned) exception->from_minute, to = (unsigned) exception->to_minute;
        printf ("%s%s", i == 0 ? "exceptions: " : "            ", date_show_day (exception->first_day, day));
        if (exception->has_last_day)
            printf (" to %s", date_show_day (exception->last_day, day));
        if (exception->has_from_minute)
            printf (" %02u:%02u-%02u:%02u\n", from / 60, from % 60, to == 1440 ? 24 : to / 60 % 24, to % 60);
        else
            puts (" closed");
    }
}

static void print_rules (const char *indent, const struct turn_time *turn_times, size_t count, uint64_t pacing)
{
    for (size_t i = 0; i < count; i++) {
        unsigned people = (unsigned) turn_times[i].people;
        printf (
            "%s%s%u minutes for ", indent, i == 0 ? "turn times: " : "            ", (unsigned) turn_times[i].minutes);
        if (i + 1 < count)
            printf ("up to %u %s\n", people, people == 1 ? "guest" : "guests");
        else
            puts (i == 0 ? "every party" : "larger parties");
    }
    if (pacing > 0)
        printf ("%spacing: at most %u guests in a quarter hour\n", indent, (unsigned) pacing);
}

void show_seating (const struct seating *seating)
{
    print_rules ("", seating->turn_times, seating->turn_times_count, seating->pacing);
    for (size_t i = 0; i < seating->shifts_count; i++) {
        const struct seating_shift *shift = &seating->shifts[i];
        struct text_pieces pieces;
        fputs ("shift", text_begin (&pieces));
        if (shift->has_name)
            fprintf (pieces.out, " %.*s", (int) shift->name.len, (const char *) shift->name.data);
        fputs (": ", pieces.out);
        period_text_write (pieces.out, &shift->period);
        char *line = text_end (&pieces);
        text_print_line (stdout, line);
        free (line);
        print_rules ("  ", shift->turn_times, shift->turn_times_count, shift->pacing);
    }
}
