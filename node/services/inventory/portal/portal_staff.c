/* The export for staff: the provider's confirmed bookings, with the guests' names. */
#include "node/services/inventory/portal/portal.h"

#include <stdio.h>

#include "node/services/accounts/contact/contact.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/days.h"
#include "schemas/runtime/reference.h"

#define PAST_DAYS 31
#define PAGE_EVENTS 400

struct listing {
    const struct calendar *calendar;
    struct calendar_export_reply *reply;
    char (*summaries)[CALENDAR_SUMMARY_LEN_MAX + 1];
    struct source {
        struct id reservation;
        size_t item;
    } * sources;
};

/* "Ann Daly: 2 x Double, 3 guests (K7M2QP)", followed by a start time and a venue if they fit. */
static struct bytes summarise (struct service_call *call, const struct reservation *booked,
    const struct reserve_item *item, char out[CALENDAR_SUMMARY_LEN_MAX + 1])
{
    char quantity[16] = "", people[32] = "", reference[REFERENCE_LEN + 1];
    struct key key = key_entity (TABLE_OFFER, &item->offer);
    const struct id provider = offer_head_of (call, &item->offer).provider;
    const struct contact contact = contact_is_forgotten (booked, &provider) ? (struct contact){0} : booked->contact;
    struct bytes guest = contact.has_name ? contact.name : BYTES_LITERAL ("");
    struct offer offer = {.name = BYTES_LITERAL ("")};
    size_t mark = call->arena->used;
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* a head stands for an offer */
        return BYTES_LITERAL ("?");
    }
    if (reserve_item_quantity (item) > 1)
        (void) snprintf (quantity, sizeof quantity, "%u x ", (unsigned) reserve_item_quantity (item));
    if (item->has_people)
        (void) snprintf (people, sizeof people, ", %u guest%s", (unsigned) item->people, item->people == 1 ? "" : "s");
    reference_write (&booked->reservation, reference);
    (void) snprintf (out, CALENDAR_SUMMARY_LEN_MAX + 1, "%.*s%s%s%.*s%s (%s)", (int) guest.len,
        (const char *) guest.data, guest.len > 0 ? ": " : "", quantity, (int) offer.name.len,
        (const char *) offer.name.data, people, reference);
    const struct bytes details[] = {contact.start_time, contact.venue};
    for (size_t i = 0; i < sizeof details / sizeof *details; i++) {
        size_t len = strlen (out);
        if (details[i].len > 0 && len + 2 + details[i].len <= CALENDAR_SUMMARY_LEN_MAX)
            (void) snprintf (out + len, CALENDAR_SUMMARY_LEN_MAX + 1 - len, ", %.*s", (int) details[i].len,
                (const char *) details[i].data);
    }
    call->arena->used = mark;
    return bytes_text (out);
}

static void add_item (struct service_call *call, struct listing *list, const struct reservation *booked, size_t index)
{
    const struct reserve_item *item = &booked->items[index];
    uint64_t end = item->first + reserve_item_taken (booked, item);
    struct offer_head head;
    if (!offer_head_load (call, &item->offer, &head) || !id_equal (&head.provider, &list->calendar->provider) ||
        calendar_bucket_s (&head) == 0 || end == item->first ||
        calendar_start_s (&head, end) / ZONE_DAY_S > DAY_NUMBER_MAX)
        return;
    bool nights = head.bucket_kind == BUCKET_KIND_NIGHT;
    size_t row = list->reply->events_count++;
    list->sources[row] = (struct source){booked->reservation, index};
    list->reply->events[row] = (struct calendar_event){.summary = summarise (call, booked, item, list->summaries[row]),
        .stamp_ms = reserve_lookup_changed_ms (booked),
        .has_arrival = nights,
        .arrival = item->first,
        .has_departure = nights,
        .departure = end,
        .has_start_ms = !nights,
        .start_ms = calendar_start_s (&head, item->first) * 1000,
        .has_end_ms = !nights,
        .end_ms = calendar_start_s (&head, end) * 1000};
}

/* Every row counts as skipped, so that the memory of its reservation is taken back. */
static enum service_row list_row (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    struct reservation booked;
    if (list->reply->events_count + RESERVATION_ITEMS_COUNT_MAX > PAGE_EVENTS)
        return SERVICE_ROW_FULL;
    if (reserve_load (call, id, &booked) && booked.state == RESERVE_STATE_CONFIRMED)
        for (size_t i = 0; i < booked.items_count; i++)
            add_item (call, list, &booked, i);
    return SERVICE_ROW_SKIPPED;
}

bool portal_staff_export (
    struct service_call *call, const struct calendar *calendar, struct calendar_export_reply *reply)
{
    struct key key = key_entity (TABLE_PROVIDER, &calendar->provider);
    struct provider provider;
    struct service_page page;
    struct listing list = {.calendar = calendar,
        .reply = reply,
        .summaries = service_alloc (call, PAGE_EVENTS * sizeof *list.summaries),
        .sources = service_alloc (call, PAGE_EVENTS * sizeof *list.sources)};
    struct reserve_walk walk = {.page = &page, .visit = list_row, .argument = &list};
    if (!reserve_lookup_is_complete (call->state)) {
        service_refuse (call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING",
            "older bookings are still being indexed after the upgrade; try again in a few minutes", NULL);
        return false;
    }
    if (!service_page_open (call, &page))
        return false;
    if (!service_load (call, &key, &provider_type, &provider)) {
        service_damage (call); /* providers are never deleted */
        return false;
    }
    uint64_t today = zone_day (provider.has_zone ? &provider.zone : NULL, (int64_t) (call->time_ms / 1000));
    reserve_walk_days (call, &walk, &calendar->provider, today > PAST_DAYS ? today - PAST_DAYS : 0, DAY_NUMBER_MAX);
    for (size_t i = 0; i < reply->events_count; i++)
        reply->events[i].uid = portal_uid (call, &list.sources[i].reservation, list.sources[i].item);
    reply->has_name = true;
    reply->name = provider.name;
    reply->has_page_token = walk.token.len > 0;
    reply->page_token = walk.token;
    return !call->damaged;
}
