/* Answers about calendars, for people. */
#include <stdlib.h>

#include "client/cli/calendars/calendars.h"
#include "client/cli/names/show.h"
#include "client/cli/names/show_link.h"

/* What the lines below the table have to explain. */
struct link_notes {
    bool names_providers; /* the list has calendars of several */
    bool unknown, stopped;
};

static void add_maker (
    struct grid *grid, struct directory *directory, const struct calendar *calendar, struct link_notes *notes)
{
    char name[DIRECTORY_NAME_SIZE];
    if (!calendar->has_maker && !(calendar->has_key && calendar->has_member)) {
        grid_add (grid, calendar->has_key ? "unknown" : "");
        notes->unknown = notes->unknown || calendar->has_key;
        return;
    }
    const struct id *who = calendar->has_maker ? &calendar->maker.who : &calendar->member;
    bool stopped = show_link_has_stopped (directory, &calendar->calendar);
    grid_addf (grid, "%s%s", show_link_maker (directory, &calendar->provider, who, name), stopped ? " (stopped)" : "");
    notes->stopped = notes->stopped || stopped;
}

static void add_calendar (
    struct grid *grid, struct directory *directory, const struct calendar *calendar, struct link_notes *notes)
{
    char label[CALENDARS_LABEL_SIZE], time[DATE_TEXT_SIZE];
    char digits[ID_TEXT_LEN + 1];
    if (notes->names_providers)
        grid_add (grid, directory_name (directory, &calendar->provider, digits));
    grid_add (grid, calendars_label (directory, calendar, label));
    grid_add (grid, !calendar->has_url         ? "no import"
                    : calendar->has_fetched_ms ? show_time (directory, &calendar->provider, calendar->fetched_ms, time)
                                               : "not yet");
    grid_addf (grid, "%llu", (unsigned long long) calendar->stays);
    grid_addf (grid, "%llu", (unsigned long long) calendar->conflicts);
    add_maker (grid, directory, calendar, notes);
    grid_addf (grid, "%.*s", (int) calendar->error.len, calendar->has_error ? (const char *) calendar->error.data : "");
}

/* The address stands alone on its line, so that it can be copied. It has only letters, digits and a few signs. */
static void show_address (const struct calendar *calendar)
{
    const char *gateway = getenv ("MAITRE_URL");
    char digits[ID_TEXT_LEN + 1];
    id_format (&calendar->calendar, digits);
    printf ("\nits secret export address%s:\n%s/v1/calendars/%s/export/%.*s.ics\n",
        gateway != NULL ? "" : ", after the gateway's", gateway != NULL ? gateway : "", digits, (int) calendar->key.len,
        (const char *) calendar->key.data);
}

static void show_meanings (const struct calendar *calendar)
{
    static const char *const titles[] = {"Title", "Events", "Taken for", "Chosen"};
    static const char *const meanings[] = {[CALENDAR_MEANING_GUEST] = "guest: a stay, which is booked",
        [CALENDAR_MEANING_TENTATIVE] = "tentative: closed on all portals",
        [CALENDAR_MEANING_BLOCK] = "block: closed here only",
        [CALENDAR_MEANING_TAKEN] = "taken: stays or closed dates",
        [CALENDAR_MEANING_FREE] = "free: nothing is closed"};
    struct grid grid = {.right[1] = true, .whole[2] = true, .whole[3] = true};
    show_titles (&grid, titles, 4);
    for (const struct calendar_title *row = calendar->titles;
         row != NULL && row < calendar->titles + calendar->titles_count; row++) {
        grid_addf (&grid, "\"%.*s\"", (int) row->title.len, row->title.len > 0 ? (const char *) row->title.data : "");
        grid_addf (&grid, "%llu", (unsigned long long) row->events);
        grid_add (&grid, row->meaning < sizeof meanings / sizeof *meanings ? meanings[row->meaning] : NULL);
        grid_add (&grid, row->chosen ? "yes" : "no");
    }
    putchar ('\n');
    grid_print (&grid, stdout, text_columns (stdout));
    grid_close (&grid);
    if (calendar->unlisted_events > 0)
        printf ("  events with other titles, which are taken for guests: %llu\n",
            (unsigned long long) calendar->unlisted_events);
    puts ("\nTo choose a meaning for the next fetches, or automatic to withdraw your choice:\n"
          "maitre calendar update NAME --titles \"TITLE:MEANING\"");
}

static void show_list (struct directory *directory, const json_t *reply)
{
    static const char *const titles[] = {
        "Provider", "Calendar", "Last fetch", "Stays", "Conflicts", "Link by", "Problem"};
    const json_t *rows = json_object_get (reply, "calendars");
    struct calendar *one = rows == NULL ? show_struct (&calendar_type, json_object_get (reply, "calendar")) : NULL;
    struct grid grid = {0};
    struct link_notes notes = {0};
    const json_t *first = json_object_get (json_array_get (rows, 0), "provider");
    for (size_t i = 1; i < json_array_size (rows); i++)
        notes.names_providers |= !json_equal (first, json_object_get (json_array_get (rows, i), "provider"));
    show_titles (&grid, titles + !notes.names_providers, 6 + notes.names_providers);
    if (one != NULL)
        add_calendar (&grid, directory, one, &notes);
    for (size_t i = 0; i < json_array_size (rows); i++) {
        struct calendar *calendar = show_struct (&calendar_type, json_array_get (rows, i));
        if (calendar != NULL)
            add_calendar (&grid, directory, calendar, &notes);
        free (calendar);
    }
    show_table (&grid, reply, "calendars");
    if (notes.stopped)
        puts ("\nA link stops when its maker loses access. If that was an API key, keep the\n"
              "address with maitre auth api-key revoke OLD --hand-over-to NEW. Otherwise give\n"
              "the portal a new one with maitre calendar update NAME --key new. Remove a former\n"
              "member's staff calendar.");
    if (notes.unknown)
        puts ("\nA link whose maker is unknown works until it is replaced or removed.");
    if (one != NULL && one->titles_count > 0)
        show_meanings (one);
    if (one != NULL && one->has_key)
        show_address (one);
    show_warning (json_object_get (reply, "calendar"));
    free (one);
}

static void add_conflict (struct grid *grid, const struct calendar_conflict *conflict)
{
    static const char *const problems[] = {[CALENDAR_CONFLICT_KIND_NOT_BOOKED] = "could not be booked",
        [CALENDAR_CONFLICT_KIND_NOT_MOVED] = "could not be moved there",
        [CALENDAR_CONFLICT_KIND_NOT_CANCELLED] = "left the portal, but is still booked here",
        [CALENDAR_CONFLICT_KIND_CANCELLED_HERE] = "was cancelled or shortened only here",
        [CALENDAR_CONFLICT_KIND_OVERLAPS] = "is booked, but overlaps another booking"};
    struct bytes room = conflict->has_unit ? conflict->unit : conflict->offer_name;
    char day[DATE_TEXT_SIZE];
    grid_addf (grid, "%.*s/%.*s", (int) conflict->portal.len, (const char *) conflict->portal.data, (int) room.len,
        (const char *) room.data);
    grid_addf (grid, "%llu", (unsigned long long) conflict->number);
    grid_add (grid, date_show_day (conflict->arrival, day));
    grid_add (grid, date_show_day (conflict->departure, day));
    FILE *out = grid_begin (grid);
    fputs (conflict->kind < sizeof problems / sizeof *problems ? problems[conflict->kind] : "", out);
    if (conflict->has_reason)
        fprintf (out, " (%.*s)", (int) conflict->reason.len, (const char *) conflict->reason.data);
    grid_end (grid);
}

static void show_conflicts (const json_t *reply)
{
    static const char *const titles[] = {"Calendar", "No.", "Arrival", "Departure", "The stay"};
    const json_t *rows = json_object_get (reply, "conflicts");
    struct grid grid = {0};
    show_titles (&grid, titles, 5);
    for (size_t i = 0; i < json_array_size (rows); i++) {
        struct calendar_conflict *conflict = show_struct (&calendar_conflict_type, json_array_get (rows, i));
        if (conflict != NULL)
            add_conflict (&grid, conflict);
        free (conflict);
    }
    show_table (&grid, reply, "conflicts");
}

bool show_calendars (struct directory *directory, const struct method *method, const json_t *reply)
{
    if (method->reply == &calendar_reply_type || method->reply == &calendar_list_reply_type)
        show_list (directory, reply);
    else if (method->reply == &calendar_conflicts_reply_type)
        show_conflicts (reply);
    else if (method->reply == &calendar_remove_reply_type)
        puts ("the calendar is removed; the bookings that it has made stay");
    else
        return false;
    return true;
}
