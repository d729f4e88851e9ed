/* iCalendar files (RFC 5545): a calendar's export, and one reservation. They are written from the JSON response, and
 * depend on nothing else, so the same state gives the same bytes. */
#include <libical/ical.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "schemas/formats/date.h"
#include "schemas/generated/methods.h"

#define TEXT_SIZE 1024
#define DAY_S 86400

static const char *text_at (const json_t *object, const char *name)
{
    const char *text = json_string_value (json_object_get (object, name));
    return text != NULL ? text : "";
}

/* A TEXT value cannot have control characters. libical escapes the rest. */
static const char *printable (const char *text, char out[TEXT_SIZE])
{
    snprintf (out, TEXT_SIZE, "%s", text);
    for (char *c = out; *c != '\0'; c++)
        if (((unsigned char) *c < ' ' && *c != '\n') || *c == '\x7f')
            *c = ' ';
    return out;
}

/* A date stays a date, and a time is written in UTC. False for the number of a slot that has no place in time. */
static bool read_time (const char *text, struct icaltimetype *time)
{
    struct date date;
    if (date_read (text, DATE_ISO_ONLY, &date) != DATE_FINE)
        return false;
    if (date.hour < 0)
        *time = icaltime_from_timet_with_zone ((time_t) date.day * DAY_S, 1, NULL);
    else
        *time = icaltime_from_timet_with_zone (date_utc_ms (&date) / 1000, 0, icaltimezone_get_utc_timezone ());
    return true;
}

struct event {
    const char *uid, *summary, *stamp, *start, *end;
};

/* NULL if the event has no dates. */
static icalcomponent *add_event (icalcomponent *calendar, const struct event *event)
{
    struct icaltimetype stamp, start, end;
    char text[TEXT_SIZE];
    if (!read_time (event->stamp, &stamp) || !read_time (event->start, &start) || !read_time (event->end, &end))
        return NULL;
    icalcomponent *added = icalcomponent_new_vevent ();
    icalcomponent_add_property (added, icalproperty_new_uid (event->uid));
    icalcomponent_add_property (added, icalproperty_new_dtstamp (stamp));
    icalcomponent_add_property (added, icalproperty_new_dtstart (start));
    icalcomponent_add_property (added, icalproperty_new_dtend (end));
    icalcomponent_add_property (added, icalproperty_new_summary (printable (event->summary, text)));
    icalcomponent_add_component (calendar, added);
    return added;
}

static void add_export (icalcomponent *calendar, const json_t *body)
{
    const json_t *row;
    size_t index;
    char text[TEXT_SIZE];
    if (text_at (body, "name")[0] != '\0') {
        icalproperty *name = icalproperty_new_x (printable (text_at (body, "name"), text));
        icalproperty_set_x_name (name, "X-WR-CALNAME");
        icalcomponent_add_property (calendar, name);
    }
    json_array_foreach (json_object_get (body, "events"), index, row)
    {
        bool days = json_object_get (row, "arrival") != NULL;
        const struct event event = {text_at (row, "uid"), text_at (row, "summary"), text_at (row, "stamp_at"),
            text_at (row, days ? "arrival" : "start_at"), text_at (row, days ? "departure" : "end_at")};
        (void) add_event (calendar, &event);
    }
}

static icalproperty_status status_of (const json_t *reservation)
{
    const char *state = text_at (reservation, "state");
    if (strcmp (state, "confirmed") == 0)
        return ICAL_STATUS_CONFIRMED;
    bool open = strcmp (state, "held") == 0 || strcmp (text_at (reservation, "stage"), "waiting") == 0;
    return open ? ICAL_STATUS_TENTATIVE : ICAL_STATUS_CANCELLED;
}

/* The UID and SEQUENCE let a calendar program replace the event of an earlier file or mail. */
static void add_item (icalcomponent *calendar, const json_t *reservation, size_t index)
{
    const json_t *expanded = json_object_get (reservation, "expanded");
    const json_t *item = json_array_get (json_object_get (reservation, "items"), index);
    const json_t *offer = json_object_get (json_object_get (expanded, "offers"), text_at (item, "offer"));
    const json_t *provider = json_object_get (json_object_get (expanded, "providers"), text_at (offer, "provider"));
    json_int_t quantity = json_integer_value (json_object_get (item, "quantity"));
    const char *changed = text_at (reservation, "changed_at");
    char uid[80], times[32] = "", summary[TEXT_SIZE], text[TEXT_SIZE];
    snprintf (uid, sizeof uid, "%s-%zu@maitred", text_at (reservation, "id"), index);
    if (quantity > 1)
        snprintf (times, sizeof times, "%lld x ", (long long) quantity);
    snprintf (summary, sizeof summary, "%s: %s%s", text_at (provider, "name"), times, text_at (offer, "name"));
    const struct event fields = {uid, summary, changed[0] != '\0' ? changed : text_at (reservation, "created_at"),
        text_at (item, "from"), text_at (item, "to")};
    icalcomponent *event = add_event (calendar, &fields);
    if (event == NULL)
        return;
    icalcomponent_set_sequence (event, (int) json_integer_value (json_object_get (reservation, "version")));
    icalcomponent_set_status (event, status_of (reservation));
    if (text_at (provider, "address")[0] != '\0')
        icalcomponent_set_location (event, printable (text_at (provider, "address"), text));
    snprintf (summary, sizeof summary, "%s\n%s", text_at (reservation, "reference"), text_at (provider, "telephone"));
    icalcomponent_set_description (event, printable (summary, text));
}

void ics_answer (struct exchange *exchange, const json_t *body)
{
    bool booking = exchange->method->number == METHOD_NUMBER_RESERVE_GET;
    icalcomponent *calendar = icalcomponent_new_vcalendar ();
    icalcomponent_add_property (calendar, icalproperty_new_version ("2.0"));
    icalcomponent_add_property (calendar, icalproperty_new_prodid ("-//maitred//maitre-gateway//EN"));
    icalcomponent_add_property (calendar, icalproperty_new_calscale ("GREGORIAN"));
    if (!booking)
        add_export (calendar, body);
    for (size_t i = 0; booking && i < json_array_size (json_object_get (body, "items")); i++)
        add_item (calendar, body, i);
    char *text = icalcomponent_as_ical_string_r (calendar);
    if (text == NULL) {
        problem_answer (
            exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory for the answer");
    } else if (icalcomponent_count_components (calendar, ICAL_VEVENT_COMPONENT) == 0) {
        problem_answer (exchange, MHD_HTTP_CONFLICT, "NO_DATES", NULL,
            "nothing in this reservation has a date; read it without .ics");
    } else {
        answer_bytes (exchange, MHD_HTTP_OK, "text/calendar; charset=utf-8", text, strlen (text));
        answer_header (exchange, MHD_HTTP_HEADER_CONTENT_DISPOSITION, "attachment; filename=\"%s.ics\"",
            booking ? "booking" : "calendar");
    }
    icalmemory_free_buffer (text);
    icalcomponent_free (calendar);
}
