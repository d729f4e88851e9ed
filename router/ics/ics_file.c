#include "router/ics/ics_file.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define TEXT_SIZE 1024

static const char *or_empty (const char *text)
{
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

static struct icaltimetype time_of (int64_t time_s, bool is_date)
{
    return icaltime_from_timet_with_zone ((time_t) time_s, is_date, is_date ? NULL : icaltimezone_get_utc_timezone ());
}

void ics_file_init (struct ics_file *file, const char *name, bool for_mail)
{
    char text[TEXT_SIZE];
    *file = (struct ics_file){.calendar = icalcomponent_new_vcalendar ()};
    if (file->calendar == NULL)
        return;
    icalcomponent_add_property (file->calendar, icalproperty_new_version ("2.0"));
    icalcomponent_add_property (file->calendar, icalproperty_new_prodid ("-//maitred//maitred//EN"));
    icalcomponent_add_property (file->calendar, icalproperty_new_calscale ("GREGORIAN"));
    if (for_mail)
        icalcomponent_add_property (file->calendar, icalproperty_new_method (ICAL_METHOD_PUBLISH));
    if (*or_empty (name) != '\0') {
        icalproperty *title = icalproperty_new_x (printable (name, text));
        icalproperty_set_x_name (title, "X-WR-CALNAME");
        icalcomponent_add_property (file->calendar, title);
    }
}

/* NULL: there is no memory, and the file has no text. */
static icalcomponent *add_event (
    struct ics_file *file, const char *uid, const char *summary, const struct ics_times *times)
{
    char text[TEXT_SIZE];
    if (file->calendar == NULL)
        return NULL;
    icalcomponent *event = icalcomponent_new_vevent ();
    if (event == NULL) {
        icalcomponent_free (file->calendar);
        file->calendar = NULL;
        return NULL;
    }
    icalcomponent_add_property (event, icalproperty_new_uid (uid));
    icalcomponent_add_property (event, icalproperty_new_dtstamp (time_of (times->stamp_s, false)));
    icalcomponent_add_property (event, icalproperty_new_dtstart (time_of (times->start_s, times->all_day)));
    icalcomponent_add_property (event, icalproperty_new_dtend (time_of (times->end_s, times->all_day)));
    icalcomponent_add_property (event, icalproperty_new_summary (printable (summary, text)));
    icalcomponent_add_component (file->calendar, event);
    file->events++;
    return event;
}

void ics_file_add_event (struct ics_file *file, const char *uid, const char *summary, const struct ics_times *times)
{
    (void) add_event (file, uid, summary, times);
}

/* It has no link to the booking, because calendars are shared. */
static void describe (icalcomponent *event, const struct ics_item *item)
{
    const char *reference = or_empty (item->reference), *telephone = or_empty (item->telephone);
    bool labelled = *reference != '\0' && item->reference_label != NULL;
    char lines[TEXT_SIZE], text[TEXT_SIZE];
    snprintf (lines, sizeof lines, "%s%s%s%s%s", labelled ? item->reference_label : "", labelled ? ": " : "", reference,
        *reference != '\0' && *telephone != '\0' ? "\n" : "", telephone);
    if (lines[0] != '\0')
        icalcomponent_set_description (event, printable (lines, text));
}

/* RFC 6068: most punctuation of an address is percent-encoded in its URI. */
static void add_organizer (icalcomponent *event, const char *address)
{
    char uri[TEXT_SIZE] = "mailto:";
    size_t len = strlen (uri);
    for (const char *c = address; *c != '\0' && len + sizeof "%00" <= sizeof uri; c++) {
        bool plain = isalnum ((unsigned char) *c) || strchr ("@.-_+", *c) != NULL;
        len += (size_t) snprintf (uri + len, sizeof uri - len, plain ? "%c" : "%%%02X", (unsigned char) *c);
    }
    icalcomponent_add_property (event, icalproperty_new_organizer (uri));
}

void ics_file_add_item (struct ics_file *file, const struct ics_item *item)
{
    static const icalproperty_status statuses[] = {[ICS_CONFIRMED] = ICAL_STATUS_CONFIRMED,
        [ICS_TENTATIVE] = ICAL_STATUS_TENTATIVE,
        [ICS_CANCELLED] = ICAL_STATUS_CANCELLED};
    char uid[80], quantity[32] = "", text[TEXT_SIZE];
    snprintf (uid, sizeof uid, "%s-%zu@maitred", item->reservation, item->position);
    if (item->quantity > 1)
        snprintf (quantity, sizeof quantity, "%llu x ", (unsigned long long) item->quantity);
    snprintf (text, sizeof text, "%s: %s%s", item->provider, quantity, item->offer);
    icalcomponent *event = add_event (file, uid, text, &item->times);
    if (event == NULL)
        return;
    icalcomponent_set_sequence (event, (int) (item->version & INT32_MAX));
    icalcomponent_set_status (event, statuses[item->status]);
    if (*or_empty (item->address) != '\0')
        icalcomponent_set_location (event, printable (item->address, text));
    if (item->organizer != NULL)
        add_organizer (event, item->organizer);
    describe (event, item);
}

char *ics_file_close (struct ics_file *file)
{
    if (file->calendar == NULL)
        return NULL;
    char *text = file->events > 0 ? icalcomponent_as_ical_string_r (file->calendar) : strdup ("");
    icalcomponent_free (file->calendar);
    file->calendar = NULL;
    return text;
}
