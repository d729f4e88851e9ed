/* calendar.Export: whoever has the key reads the calendar. */
#include "node/services/inventory/portal/portal.h"

#include <stdio.h>

#include "node/services/base/link.h"

#define PLACEHOLDER_DAY 10957 /* 1 January 2000 */

/* Takes the same time wherever the keys differ. */
static bool is_key (const struct calendar *calendar, struct bytes key)
{
    unsigned difference = 0;
    if (!calendar->has_key || calendar->key.len != key.len)
        return false;
    for (size_t i = 0; i < key.len; i++)
        difference |= (unsigned) (calendar->key.data[i] ^ key.data[i]);
    return difference == 0;
}

struct bytes portal_uid (struct service_call *call, const struct id *id, uint64_t number)
{
    char digits[ID_TEXT_LEN + 1], uid[CALENDAR_UID_LEN_MAX + 1];
    id_format (id, digits);
    (void) snprintf (uid, sizeof uid, "%s-%llu" PORTAL_UID_END, digits, (unsigned long long) number);
    return service_copy (call, bytes_text (uid));
}

/* Some importers refuse a calendar without events, and careful ones free nothing when they get one. */
static void add_placeholder (
    struct service_call *call, const struct calendar *calendar, struct calendar_export_reply *reply)
{
    reply->events[reply->events_count++] = (struct calendar_event){.uid = portal_uid (call, &calendar->calendar, 0),
        .summary = BYTES_LITERAL ("Not available"),
        .stamp_ms = calendar->created_ms,
        .has_arrival = true,
        .arrival = PLACEHOLDER_DAY,
        .has_departure = true,
        .departure = PLACEHOLDER_DAY + 1};
}

void portal_export_read (struct service_call *call)
{
    const struct calendar_export_request *request = call->request;
    struct calendar_export_reply reply = {0};
    struct calendar calendar;
    if (!portal_load (call, &request->calendar, &calendar) || !is_key (&calendar, request->key) ||
        !link_calendar_works (call, &calendar)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_CALENDAR",
            "there is no calendar at this address, or the address was revoked; ask for the present one", "calendar");
        return;
    }
    reply.events = service_alloc (call, CALENDAR_EXPORT_REPLY_EVENTS_COUNT_MAX * sizeof *reply.events);
    if (calendar.has_offer)
        add_placeholder (call, &calendar, &reply);
    if (!(calendar.has_offer ? portal_nights_export (call, &calendar, &reply)
                             : portal_staff_export (call, &calendar, &reply)))
        return;
    if (reply.events_count == 0 && request->page_token.len == 0)
        add_placeholder (call, &calendar, &reply);
    service_reply_ok (call, &calendar_export_reply_type, &reply);
}
