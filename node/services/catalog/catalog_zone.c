/* Hours and slots are counted in UTC, so another time zone gives their bookings other local times unless they move. */
#include "node/services/catalog/catalog.h"

#include <stdlib.h>

#include "node/services/base/trial/draft.h"
#include "node/services/booking/reserve/reserve_shift.h"
#include "node/services/catalog/catalog_seating.h"
#include "node/services/catalog/catalog_use.h"

#define SHIFTED_MAX 100

struct shifted {
    struct id reservation;
    uint64_t start_s;
    int64_t by_s;
};

struct change {
    const struct id *provider;
    const struct time_zone *before, *after;
    bool is_impossible;
    size_t count;
    struct shifted list[SHIFTED_MAX];
};

static void find_shift (struct service_call *call, struct change *change, const struct reservation *booked)
{
    struct shifted shifted = {.reservation = booked->reservation};
    bool comes = false, fits = !booked->has_parts && !booked->has_whole && !booked->has_stages &&
                               booked->stage != RESERVE_STAGE_CHECKED_IN;
    for (size_t i = 0; i < booked->items_count; i++) {
        const struct reserve_item *item = &booked->items[i];
        struct offer_head head = offer_head_of (call, &item->offer);
        if (!id_equal (&head.provider, change->provider) || !zone_on_clock (calendar_bucket_s (&head)))
            continue;
        uint64_t start_s = calendar_start_s (&head, item->first), bucket = item->first;
        int64_t local_s = zone_local (change->before, (int64_t) start_s);
        if (zone_local (change->after, (int64_t) start_s) != local_s) {
            fits = schedule_bucket_at (&head, change->after, local_s, &bucket) && fits;
            comes = comes || (!reserve_stage_is_over (reserve_item_stage (booked, i)) &&
                                 calendar_start_s (&head, amount_max (bucket, item->first) +
                                                              reserve_item_count (item)) > call->time_ms / 1000);
        }
        int64_t by_s = (int64_t) calendar_start_s (&head, bucket) - (int64_t) start_s;
        fits = fits && (shifted.start_s == 0 || by_s == shifted.by_s);
        shifted.start_s = start_s;
        shifted.by_s = by_s;
    }
    if (!comes)
        return;
    change->is_impossible = change->is_impossible || !fits || change->count == SHIFTED_MAX;
    if (change->count < SHIFTED_MAX)
        change->list[change->count++] = shifted;
}

/* Each moves into a time that those before it have left. */
static int compare_shifts (const void *left, const void *right)
{
    const struct shifted *a = left, *b = right;
    int64_t x = a->by_s < 0 ? (int64_t) a->start_s : -(int64_t) a->start_s,
            y = b->by_s < 0 ? (int64_t) b->start_s : -(int64_t) b->start_s;
    return x != y ? (x > y) - (x < y) : id_compare (&a->reservation, &b->reservation);
}

/* False after refusing. */
static bool plan_shifts (struct service_call *call, const struct put_provider_request *request, struct change *change)
{
    size_t begin = call->arena->used;
    struct reserve_ids coming;
    if (!reserve_lookup_coming (call, change->provider, CATALOG_SEATING_RESERVATIONS_MAX, "zone", &coming))
        return false;
    for (size_t i = 0, mark = call->arena->used; i < coming.count && !change->is_impossible;
         i++, call->arena->used = mark) {
        struct reservation booked;
        if (reserve_load (call, &coming.ids[i], &booked) &&
            (booked.state <= RESERVE_STATE_CONFIRMED || booked.stage == RESERVE_STAGE_WAITING))
            find_shift (call, change, &booked);
    }
    call->arena->used = begin;
    qsort (change->list, change->count, sizeof *change->list, compare_shifts);
    if (change->count > 0 && (!request->has_bookings_keep || change->is_impossible))
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ZONE_SHIFTS_BOOKINGS",
            change->is_impossible ? "coming bookings would show other local times in this zone, and cannot all be "
                                    "moved for you; let them keep their instant with bookings_keep, then move them"
                                  : "coming bookings would show other local times in this zone; say with bookings_keep "
                                    "whether they keep their local_time or their instant",
            "bookings_keep");
    return !call->answered;
}

static enum service_row find_clock_offer (struct service_call *call, void *argument, const struct id *id)
{
    struct offer_head head = offer_head_of (call, id);
    (void) argument;
    return zone_on_clock (calendar_bucket_s (&head)) ? SERVICE_ROW_FULL : SERVICE_ROW_SKIPPED;
}

/* Days follow the zone, and may then overlap hours that do not. */
static void check_resources (struct service_call *draft, const struct id *provider)
{
    struct resource_users users;
    struct reserve_ids coming;
    resource_users_load (draft, provider, &users);
    if (users.users_count == 0 || !catalog_clash_list (draft, provider, "zone", &coming))
        return;
    for (size_t i = 0, mark = draft->arena->used; i < users.users_count; i++, draft->arena->used = mark) {
        struct offer offer;
        if (catalog_offer_load (draft, &users.users[i].offer, &offer) &&
            (!draft_has_room (draft) || !catalog_clash_check (draft, &offer, NULL, &coming, false)))
            return;
    }
}

/* The same zone may come with offsets for more years. */
static bool has_same_offsets (const struct service_call *call, const struct change *change)
{
    for (int64_t day = 0, now_s = (int64_t) (call->time_ms / 1000); day < 3660; day++)
        if (zone_offset (change->before, now_s + day * ZONE_DAY_S) !=
            zone_offset (change->after, now_s + day * ZONE_DAY_S))
            return false;
    return true;
}

bool catalog_zone_change (
    struct service_call *call, const struct put_provider_request *request, const struct provider *present)
{
    struct key key = key_entity (TABLE_PROVIDER, &present->provider),
               offers = key_entity (TABLE_PROVIDER_OFFER, &present->provider);
    struct change change = {.provider = &present->provider,
        .before = present->has_zone ? &present->zone : NULL,
        .after = request->has_zone ? &request->zone : NULL};
    if (has_same_offsets (call, &change) ||
        service_list (call, &(struct service_page){.limit = 1}, &offers, false, find_clock_offer, NULL).len == 0)
        return true;
    if (request->bookings_keep != ZONE_KEEP_INSTANT && !plan_shifts (call, request, &change))
        return false;
    struct service_call *draft = draft_begin (call);
    struct provider moved = *present;
    moved.has_zone = request->has_zone;
    moved.zone = request->zone;
    service_store (draft, &key, &provider_type, &moved);
    for (size_t i = 0; i < change.count && !draft->answered && draft_has_room (draft); i++)
        reserve_shift (draft, &change.list[i].reservation, change.provider, change.list[i].by_s);
    if (!draft->answered)
        check_resources (draft, change.provider);
    draft_end (call, draft);
    return !call->answered && !call->damaged;
}
