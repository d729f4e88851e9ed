/* iCalendar files (RFC 5545): a calendar's export, and one reservation. They are written from the JSON response, and
 * depend on nothing else, so the same state gives the same bytes. */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/ics/ics_file.h"
#include "schemas/formats/date.h"
#include "schemas/generated/methods.h"

#define DAY_S 86400
#define BATCH_EVENTS 32
#define EVENT_WORK 15000

static const char *text_at (const json_t *object, const char *name)
{
    const char *text = json_string_value (json_object_get (object, name));
    return text != NULL ? text : "";
}

/* False for the number of a slot that has no place in time. */
static bool read_time (const char *text, int64_t *time_s, bool *is_date)
{
    struct date date;
    if (date_read (text, DATE_ISO_ONLY, &date) != DATE_FINE)
        return false;
    *is_date = date.hour < 0;
    *time_s = *is_date ? (int64_t) date.day * DAY_S : (int64_t) date_utc_ms (&date) / 1000;
    return true;
}

static bool read_times (const char *stamp, const char *start, const char *end, struct ics_times *times)
{
    return read_time (stamp, &times->stamp_s, &times->all_day) && read_time (end, &times->end_s, &times->all_day) &&
           read_time (start, &times->start_s, &times->all_day);
}

static void add_event (struct ics_file *file, const json_t *row)
{
    bool days = json_object_get (row, "arrival") != NULL;
    struct ics_times times;
    if (read_times (text_at (row, "stamp_at"), text_at (row, days ? "arrival" : "start_at"),
            text_at (row, days ? "departure" : "end_at"), &times))
        ics_file_add_event (file, text_at (row, "uid"), text_at (row, "summary"), &times);
}

static enum ics_status status_of (const json_t *reservation)
{
    const char *state = text_at (reservation, "state");
    if (strcmp (state, "confirmed") == 0)
        return ICS_CONFIRMED;
    bool open = strcmp (state, "held") == 0 || strcmp (text_at (reservation, "stage"), "waiting") == 0;
    return open ? ICS_TENTATIVE : ICS_CANCELLED;
}

static void add_item (struct ics_file *file, const json_t *reservation, size_t index)
{
    const json_t *expanded = json_object_get (reservation, "expanded");
    const json_t *item = json_array_get (json_object_get (reservation, "items"), index);
    const json_t *offer = json_object_get (json_object_get (expanded, "offers"), text_at (item, "offer"));
    const json_t *provider = json_object_get (json_object_get (expanded, "providers"), text_at (offer, "provider"));
    const char *changed = text_at (reservation, "changed_at");
    const char *venue = text_at (json_object_get (reservation, "contact"), "venue");
    struct ics_item event = {.reservation = text_at (reservation, "id"),
        .provider = text_at (provider, "name"),
        .offer = text_at (offer, "name"),
        .address =
            venue[0] != '\0' && strcmp (text_at (offer, "kind"), "band") == 0 ? venue : text_at (provider, "address"),
        .telephone = text_at (provider, "telephone"),
        .reference = text_at (reservation, "reference"),
        .position = index,
        .version = (uint64_t) json_integer_value (json_object_get (reservation, "version")),
        .quantity = (uint64_t) json_integer_value (json_object_get (item, "quantity")),
        .status = status_of (reservation)};
    if (read_times (changed[0] != '\0' ? changed : text_at (reservation, "created_at"), text_at (item, "from"),
            text_at (item, "to"), &event.times))
        ics_file_add_item (file, &event);
}

/* A whole file with the rows from `first` on, at most BATCH_EVENTS of them. */
static char *batch_text (const json_t *body, const json_t *rows, bool booking, size_t first)
{
    struct ics_file file;
    ics_file_init (&file, booking ? NULL : text_at (body, "name"), false);
    for (size_t i = first; i < json_array_size (rows) && i < first + BATCH_EVENTS; i++) {
        budget_spend (EVENT_WORK);
        if (booking)
            add_item (&file, body, i);
        else
            add_event (&file, json_array_get (rows, i));
    }
    return ics_file_close (&file);
}

/* libical cannot pause, so it writes small files, whose events are joined here. "": no events. NULL: no memory. */
static char *file_text (const json_t *body, bool booking)
{
    static const char end[] = "END:VCALENDAR\r\n";
    const json_t *rows = json_object_get (body, booking ? "items" : "events");
    char *text = NULL;
    size_t len = 0;
    FILE *out = open_memstream (&text, &len);
    bool begun = false, failed = false;
    if (out == NULL)
        return NULL;
    for (size_t first = 0; first < json_array_size (rows) && !failed; first += BATCH_EVENTS) {
        char *batch = batch_text (body, rows, booking, first);
        const char *events = batch != NULL ? strstr (batch, "\nBEGIN:VEVENT") : NULL;
        failed = batch == NULL;
        if (events != NULL) {
            const char *from = begun ? events + 1 : batch;
            fwrite (from, 1, strlen (from) - strlen (end), out);
            begun = true;
        }
        free (batch);
    }
    failed = (begun && fputs (end, out) == EOF) || ferror (out) || failed;
    if (fclose (out) == 0 && !failed)
        return text;
    free (text);
    return NULL;
}

void ics_answer (struct exchange *exchange, const json_t *body)
{
    bool booking = exchange->method->number == METHOD_NUMBER_RESERVE_GET;
    char *text = file_text (body, booking);
    if (text == NULL) {
        problem_answer (
            exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory for the answer");
    } else if (text[0] == '\0') {
        problem_answer (exchange, MHD_HTTP_CONFLICT, "NO_DATES", NULL,
            "nothing in this reservation has a date; read it without .ics");
    } else {
        answer_bytes (exchange, MHD_HTTP_OK, "text/calendar; charset=utf-8", text, strlen (text));
        answer_header (exchange, MHD_HTTP_HEADER_CONTENT_DISPOSITION, "attachment; filename=\"%s.ics\"",
            booking ? "booking" : "calendar");
    }
    free (text);
}
