/* calendar.Conflicts and Dismiss: what the desk sees of stays that could not be followed. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/messaging/events/events.h"

#define CURSOR_BYTES (ID_SIZE + 8) /* the calendar and number of the last conflict of a page */

struct listing {
    struct service_page page;
    struct calendar_conflicts_reply reply;
    bool with_overlaps;
    uint8_t last[CURSOR_BYTES];
    char (*texts)[CALENDAR_NAME_LEN_MAX + NAME_TEXT_LEN_MAX + UNIT_NAME_LEN_MAX + REASON_TEXT_LEN_MAX];
};

static struct bytes keep (char **room, struct bytes text)
{
    struct bytes kept = bytes_of (*room, text.len);
    if (text.len > 0)
        memcpy (*room, text.data, text.len);
    *room += text.len;
    return kept;
}

/* A row has copies of its texts, because the records of a calendar are too large to keep for a whole page. */
static void add_row (
    struct listing *list, const struct calendar *calendar, const struct offer *offer, const struct calendar_stay *stay)
{
    char *room = list->texts[list->reply.conflicts_count];
    struct calendar_conflict *row = &list->reply.conflicts[list->reply.conflicts_count++];
    *row = (struct calendar_conflict){.calendar = calendar->calendar,
        .number = stay->number,
        .kind = portal_is_conflict (stay) ? stay->conflict : CALENDAR_CONFLICT_KIND_OVERLAPS,
        .offer = calendar->offer,
        .has_unit = calendar->has_unit,
        .arrival = stay->arrival,
        .departure = stay->departure,
        .has_reservation = stay->has_reservation,
        .reservation = stay->reservation,
        .has_reason = stay->has_reason,
        .since_ms = stay->since_ms};
    row->portal = keep (&room, calendar->name);
    row->offer_name = keep (&room, offer->name);
    row->unit = keep (&room, calendar->unit);
    row->reason = keep (&room, stay->reason);
}

static void add_rows (struct service_call *call, struct listing *list, struct calendar *calendar)
{
    struct key key = key_entity (TABLE_OFFER, &calendar->offer);
    struct calendar_import import;
    struct offer offer;
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* offers are never deleted */
        return;
    }
    if (calendar->has_unit)
        (void) portal_unit_name (call, calendar, &calendar->unit);
    portal_import_load (call, &calendar->calendar, &import);
    for (size_t i = 0; i < import.stays_count; i++) {
        const bool overlaps = list->with_overlaps && import.stays[i].overlaps && !portal_is_conflict (&import.stays[i]);
        uint8_t position[CURSOR_BYTES];
        list->reply.total += overlaps;
        memcpy (position, calendar->calendar.b, ID_SIZE);
        bytes_put_u64 (position + ID_SIZE, import.stays[i].number);
        if (list->reply.has_page_token || (!portal_is_conflict (&import.stays[i]) && !overlaps) ||
            bytes_compare (bytes_of (position, sizeof position), list->page.cursor) <= 0)
            continue;
        list->reply.has_page_token =
            !service_page_room (&list->page, list->reply.conflicts_count, CALENDAR_CONFLICT_ENCODED_MAX);
        if (list->reply.has_page_token)
            continue;
        add_row (list, calendar, &offer, &import.stays[i]);
        memcpy (list->last, position, sizeof position);
    }
}

void portal_conflicts_read (struct service_call *call)
{
    const struct calendar_conflicts_request *request = call->request;
    struct listing list = {.with_overlaps = request->overlaps};
    struct id *ids;
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_BOOKINGS) || !service_page_open (call, &list.page))
        return;
    list.reply.conflicts = service_alloc (call, list.page.limit * sizeof *list.reply.conflicts);
    list.texts = service_alloc (call, list.page.limit * sizeof *list.texts);
    size_t count = portal_ids (call, &request->provider, NULL, &ids);
    for (size_t i = 0; i < count && !call->damaged; i++) {
        size_t mark = call->arena->used;
        struct calendar calendar;
        if ((request->has_calendar && !id_equal (&request->calendar, &ids[i])) ||
            !portal_load (call, &ids[i], &calendar))
            continue;
        list.reply.total += calendar.conflicts;
        if ((calendar.conflicts > 0 && !list.reply.has_page_token) || (request->overlaps && calendar.has_offer))
            add_rows (call, &list, &calendar);
        call->arena->used = mark;
    }
    if (list.reply.has_page_token)
        list.reply.page_token = service_page_token (call, &list.page, bytes_of (list.last, sizeof list.last));
    if (!call->damaged)
        service_reply_ok (call, &calendar_conflicts_reply_type, &list.reply);
}

void portal_dismiss_apply (struct service_call *call)
{
    const struct calendar_dismiss_request *request = call->request;
    struct calendar calendar;
    struct portal portal = {0};
    if (!portal_find (call, &request->calendar, RIGHT_BOOKINGS, &calendar) ||
        (calendar.has_offer && !portal_open_to_change (call, &calendar, &portal)))
        return;
    for (size_t i = 0; i < portal.import.stays_count; i++) {
        struct calendar_stay *stay = &portal.import.stays[i];
        struct feed_event event = {.kind = FEED_KIND_WORK, .entity = calendar.calendar, .actor = call->principal.id};
        if (stay->number != request->number || !portal_is_conflict (stay))
            continue;
        stay->dismissed = true;
        stay->pending = false;
        (void) portal_claims_follow (&portal);
        portal_store (&portal);
        events_note (call, &event, &calendar.provider);
        portal_answer (call, portal.calendar);
        return;
    }
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_CONFLICT",
        "the calendar has no such open conflict; list the conflicts again", "number");
}

uint64_t portal_double_bookings (struct service_call *call, const struct id *provider)
{
    const size_t begin = call->arena->used;
    struct id *ids;
    uint64_t count = 0;
    for (size_t i = 0, calendars = portal_ids (call, provider, NULL, &ids), mark = call->arena->used; i < calendars;
         i++, call->arena->used = mark) {
        struct calendar calendar;
        struct portal portal;
        if (!portal_load (call, &ids[i], &calendar) || calendar.conflicts == 0 ||
            !portal_open (call, &calendar, &portal))
            continue;
        for (const struct calendar_stay *stay = portal.import.stays;
             stay != NULL && stay < portal.import.stays + portal.import.stays_count; stay++)
            count += portal_is_conflict (stay) && stay->departure > portal.today &&
                     bytes_equal (stay->reason, BYTES_LITERAL ("SOLD_OUT"));
    }
    call->arena->used = begin;
    return count;
}
