/* Prints what calendar_feed_read makes of feeds, for test_calendar_feed.py.
 *
 * Usage: calendar_print FIRST_DAY <FEEDS, where a zero byte ends each feed. Each feed gives a line "feed ERROR", and
 * then a line for each event. A field that is absent is printed as a dash. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "router/worker/calendar_feed.h"

static void print_number (bool is_present, uint64_t number)
{
    if (is_present)
        printf (" %" PRIu64, number);
    else
        printf (" -");
}

static void print_event (const struct maitred_portal_event *event, bool unknown_zone)
{
    printf ("event");
    print_number (true, event->arrival);
    print_number (event->has_start_minute, event->start_minute);
    print_number (event->has_start_ms, event->start_ms);
    print_number (true, event->departure);
    print_number (event->has_end_minute, event->end_minute);
    print_number (event->has_end_ms, event->end_ms);
    printf (" %d %s\n", unknown_zone, event->uid != NULL ? event->uid : "-");
}

int main (int argc, char **argv)
{
    static struct calendar_feed feed;
    char *text = NULL;
    size_t size = 0;
    if (argc != 2) {
        fprintf (stderr, "usage: calendar_print FIRST_DAY <FEEDS\n");
        return 2;
    }
    while (getdelim (&text, &size, '\0', stdin) > 0) {
        calendar_feed_read (&feed, text, strlen (text), (uint32_t) strtoul (argv[1], NULL, 10));
        printf ("feed %s\n", feed.error);
        for (size_t i = 0; i < feed.count; i++)
            print_event (&feed.events[i], feed.events[i].unknown_zone);
    }
    free (text);
    return 0;
}
