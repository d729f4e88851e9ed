/* calendar.Conflicts and Dismiss: what the desk sees of stays that could not be followed. */
#include "node/legacy/portal/portal.h"

#include "node/legacy/events/events.h"
#include "node/legacy/unit_calls/unit_calls.h"

#define CURSOR_BYTES (ID_SIZE + 8) /* the calendar and number of the last conflict of a page */

struct listing {
    struct service_page page;
    struct calendar_conflicts_reply reply;
    uint8_t last[CURSOR_BYTES];
    char (*texts)[CALENDAR_NAME_LEN_MAX + NAME_TEXT_LEN_MAX + UNIT_NAME_LEN_MAX + REASON_TEXT_LEN_MAX];
};

void portal_dismiss_apply (struct service_call *call)
{
    const struct calendar_dismiss_request *request = call->request;
    struct calendar calendar;
    struct portal portal = {0};
    if (!portal_find (call, &request->calendar, RIGHT_BOOKINGS, &calendar) ||
        (calendar.has_offer && !portal_open (call, &calendar, &portal)))
        return;
    for (size_t i = 0; i < portal.import.stays_count; i++) {
        struct calendar_stay *stay = &portal.import.stays[i];
        struct feed_event event = {.kind = FEED_KIND_WORK, .entity = calendar.calendar, .actor = call->principal.id};
        if (stay->number != request->number || !portal_is_conflict (stay))
            continue;
        stay->dismissed = true;
        stay->pending = false;
        (void) portal_blocks_follow (&portal, NULL);
        portal_store (&portal);
        events_note (call, &event, &calendar.provider);
        portal_answer (call, portal.calendar);
        return;
    }
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_CONFLICT",
        "the calendar has no such open conflict; list the conflicts again", "number");
}
