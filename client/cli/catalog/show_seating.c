/* A provider's closed days, turn times and pacing, for people. */
#include "client/cli/catalog/catalog.h"
#include "client/formats/date_show.h"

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

void show_seating (const struct seating *seating)
{
    for (size_t i = 0; i < seating->turn_times_count; i++) {
        unsigned people = (unsigned) seating->turn_times[i].people;
        printf (
            "%s%u minutes for ", i == 0 ? "turn times: " : "            ", (unsigned) seating->turn_times[i].minutes);
        if (i + 1 < seating->turn_times_count)
            printf ("up to %u %s\n", people, people == 1 ? "guest" : "guests");
        else
            puts (i == 0 ? "every party" : "larger parties");
    }
    if (seating->has_pacing)
        printf ("pacing: at most %u guests in a quarter hour\n", (unsigned) seating->pacing);
}
