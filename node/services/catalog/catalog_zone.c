/* Hours and slots are counted in UTC, so another time zone gives their bookings other local times unless they move. */
#include "node/services/catalog/catalog.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/services/base/trial/draft.h"
#include "node/services/booking/reserve/reserve_shift.h"
#include "node/services/catalog/catalog_seating.h"
#include "node/services/catalog/catalog_use.h"
#include "node/services/catalog/catalog_zone_closed.h"
#include "node/services/inventory/units/load.h"

#define SHIFTED_MAX 100
#define TEXT_BYTES 200

struct shifted {
    struct id reservation;
    uint64_t start_s;
    int64_t by_s;
};

struct change {
    const struct id *provider;
    const struct time_zone *before, *after;
    bool is_impossible; /* the bookings cannot all keep their local time */
    bool fits_no_slot;  /* one cause of that: the zones differ by a part of a slot */
    bool loses_hours;   /* a booked offer's hours would no longer begin on the hour */
    bool is_partial;    /* not all bookings were looked at */
    size_t found;       /* bookings that would show another local time */
    size_t count;       /* the first of them, in the list */
    struct shifted list[SHIFTED_MAX];
    struct resource_blame blame;
};

static void find_shift (struct service_call *call, struct change *change, const struct reservation *booked)
{
    struct shifted shifted = {.reservation = booked->reservation};
    bool comes = false, has_slot = true, by_hour = false;
    bool fits =
        !booked->has_parts && !booked->has_whole && !booked->has_stages && booked->stage != RESERVE_STAGE_CHECKED_IN;
    for (size_t i = 0; i < booked->items_count; i++) {
        const struct reserve_item *item = &booked->items[i];
        struct offer_head head = offer_head_of (call, &item->offer);
        if (!id_equal (&head.provider, change->provider) || !zone_on_clock (calendar_bucket_s (&head)))
            continue;
        uint64_t start_s = calendar_start_s (&head, item->first), bucket = item->first;
        int64_t local_s = zone_local (change->before, (int64_t) start_s);
        if (zone_local (change->after, (int64_t) start_s) != local_s) {
            by_hour = by_hour || (head.bucket_kind == BUCKET_KIND_HOUR && local_s % 3600 == 0 &&
                                     zone_local (change->after, (int64_t) start_s) % 3600 != 0);
            has_slot = schedule_bucket_at (&head, change->after, local_s, &bucket) && has_slot;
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
    change->found++;
    resource_blame_add (&change->blame, &booked->reservation);
    change->fits_no_slot = change->fits_no_slot || !has_slot;
    change->loses_hours = change->loses_hours || (!has_slot && by_hour);
    change->is_impossible = change->is_impossible || !fits || !has_slot || change->count == SHIFTED_MAX;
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

static void find_shifts (struct service_call *call, struct change *change)
{
    size_t begin = call->arena->used;
    struct reserve_ids coming;
    change->is_partial =
        !reserve_lookup_first_coming (call, change->provider, CATALOG_SEATING_RESERVATIONS_MAX, &coming);
    for (size_t i = 0, mark = call->arena->used; i < coming.count; i++, call->arena->used = mark) {
        struct reservation booked;
        if (reserve_load (call, &coming.ids[i], &booked) &&
            (booked.state <= RESERVE_STATE_CONFIRMED || booked.stage == RESERVE_STAGE_WAITING))
            find_shift (call, change, &booked);
    }
    call->arena->used = begin;
}

/* "3 coming bookings", "at least 1 coming booking", or for a partial search without a result "some coming bookings". */
static const char *count_text (struct service_call *call, const struct change *change)
{
    char *text = service_alloc (call, TEXT_BYTES);
    if (change->found == 0)
        return "some coming bookings";
    snprintf (text, TEXT_BYTES, "%s%zu coming booking%s", change->is_partial ? "at least " : "", change->found,
        change->found == 1 ? "" : "s");
    return text;
}

static void refuse_shifts (struct service_call *call, const struct change *change, bool is_question)
{
    bool can_move = !change->is_impossible && !change->is_partial;
    const char *advice = "; say with bookings_keep whether bookings keep their local_time or their instant";
    if (change->fits_no_slot)
        advice = ", where no slot begins at the old times; bookings can only keep their instant";
    else if (change->found > SHIFTED_MAX || change->is_partial)
        advice = ", and they are too many to be moved at once; keep their instant, then move them";
    else if (!can_move)
        advice = ", and one is checked in or has parts that cannot move together; keep their instant, then move them";
    /* The field tells a client that asks a person which choices to offer. */
    catalog_refuse_sold (call, "ZONE_SHIFTS_BOOKINGS",
        service_text (call, count_text (call, change), change->found == 0 ? " may" : " would",
            " show another local time in this zone", advice, NULL, NULL),
        (struct refusal){.has_field = true, .field = bytes_text (is_question && !can_move ? "zone" : "bookings_keep")},
        &change->blame);
}

static void warn (struct service_call *call, const struct change *change, struct put_reply *reply)
{
    const char *verb = change->found == 0 ? " may now show" : change->found == 1 ? " now shows" : " now show";
    reply->has_shifted_bookings = reply->has_warning = true;
    reply->shifted_bookings = change->found;
    reply->warning = bytes_text (service_text (call, count_text (call, change), verb,
        " another local time, because the time zone has changed and no booking was moved", NULL, NULL, NULL));
}

/* Leaves the bookings that are to be moved in the list. False after refusing. */
static bool plan_shifts (struct service_call *call, const struct put_provider_request *request, struct change *change,
    struct put_reply *reply)
{
    bool moves = request->has_bookings_keep && request->bookings_keep == ZONE_KEEP_LOCAL_TIME;
    struct reserve_ids coming;
    if (!moves && (request->has_bookings_keep || call->rules < RULES_5))
        return true;
    find_shifts (call, change);
    if (change->found == 0 && !change->is_partial)
        return true;
    if (moves && change->is_partial) /* refuses with the cause */
        return reserve_lookup_coming (call, change->provider, CATALOG_SEATING_RESERVATIONS_MAX, "zone", &coming);
    if (moves ? change->is_impossible : (request->has_ask_first && request->ask_first) || change->loses_hours) {
        refuse_shifts (call, change, !moves);
        return false;
    }
    if (!moves) {
        change->count = 0;
        warn (call, change, reply);
    }
    qsort (change->list, change->count, sizeof *change->list, compare_shifts);
    return true;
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

/* A portal's events keep their instant, so a booking that has moved may meet one. */
static void check_shifted (struct service_call *draft, const struct id *provider, const struct id *id)
{
    const struct load_view view = {.claims.kinds = CLAIMS_OF_GUESTS | CLAIM_TIMES, .is_exact = true};
    const size_t mark = draft->arena->used;
    struct load *loads = service_alloc (draft, COUNTER_RUN_BUCKETS_MAX * sizeof *loads);
    struct reservation booked;
    const size_t count =
        reserve_load (draft, id, &booked) && booked.state <= RESERVE_STATE_CONFIRMED ? booked.items_count : 0;
    for (size_t i = 0; i < count; i++) {
        const struct reserve_item *item = &booked.items[i];
        const struct offer_head head = offer_head_of (draft, &item->offer);
        if (!id_equal (&head.provider, provider) || !zone_on_clock (calendar_bucket_s (&head)))
            continue;
        const uint64_t taken = reserve_item_taken (&booked, item);
        inventory_load (draft, &head, RESOURCE_WHOLE, (struct range){item->first, item->first + taken}, &view, loads);
        for (uint64_t k = 0; k < taken; k++)
            if (loads[k].is_taken) {
                catalog_refuse_sold (draft, "RESOURCE_CLASH",
                    "a booking would then overlap another one, or a portal's event; move it first, or keep the instant",
                    (struct refusal){.has_field = true,
                        .field = BYTES_LITERAL ("zone"),
                        .has_offer = true,
                        .offer = item->offer,
                        .has_bucket = true,
                        .bucket = item->first + k},
                    &(struct resource_blame){*provider, 1, {*id}});
                return;
            }
    }
    draft->arena->used = mark;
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

static void report_closed (
    struct service_call *draft, const struct put_provider_request *request, struct put_reply *reply)
{
    if (request->has_ask_first && request->ask_first && !request->has_bookings_keep && draft->rules >= RULES_6) {
        service_refuse_field (draft, STATUS_FAILED_PRECONDITION, "ZONE_SHIFTS_BOOKINGS",
            "coming blocks or closures would show another local time in this zone; say with bookings_keep whether they "
            "keep their local_time or their instant",
            "bookings_keep");
    } else if (draft->rules >= RULES_5) {
        reply->warning = bytes_text (reply->has_warning ? service_text (draft, (const char *) reply->warning.data,
                                                              "; so do blocks or closures", NULL, NULL, NULL, NULL)
                                                        : "coming blocks or closures now show another local time, "
                                                          "because the time zone has changed; check them");
        reply->has_warning = true;
    }
}

/* Cancelled bookings are not moved, so their reinstatement warns. */
static void note_change (struct service_call *draft, const struct id *provider)
{
    const struct key key = key_entity (TABLE_ZONE_CHANGED, provider);
    uint8_t packed[8];
    bytes_put_u64 (packed, draft->time_ms);
    state_put (draft->state, key_of (&key), bytes_of (packed, sizeof packed));
}

bool catalog_zone_change (struct service_call *call, const struct put_provider_request *request,
    const struct provider *present, struct put_reply *reply)
{
    struct key key = key_entity (TABLE_PROVIDER, &present->provider),
               offers = key_entity (TABLE_PROVIDER_OFFER, &present->provider);
    struct change change = {.provider = &present->provider,
        .blame.provider = present->provider,
        .before = present->has_zone ? &present->zone : NULL,
        .after = request->has_zone ? &request->zone : NULL};
    if (has_same_offsets (call, &change))
        return true;
    const bool has_hours =
        service_list (call, &(struct service_page){.limit = 1}, &offers, false, find_clock_offer, NULL).len > 0;
    struct zone_closed closed = {change.provider, change.before, change.after,
        request->has_bookings_keep && request->bookings_keep == ZONE_KEEP_LOCAL_TIME};
    if (has_hours && !plan_shifts (call, request, &change, reply))
        return false;
    struct service_call *draft = draft_begin (call);
    struct provider moved = *present;
    moved.has_zone = request->has_zone;
    moved.zone = request->zone;
    catalog_zone_lift (draft, &closed);
    service_store (draft, &key, &provider_type, &moved);
    for (size_t i = 0; i < change.count && !draft->answered && draft_has_room (draft); i++)
        reserve_shift (draft, &change.list[i].reservation, change.provider, change.list[i].by_s);
    if (!draft->answered)
        catalog_zone_restore (draft, &closed);
    if (!draft->answered && closed.left > 0 && (closed.keeps_local_time || !request->has_bookings_keep))
        report_closed (draft, request, reply);
    if (!draft->answered && reply->has_shifted_bookings)
        reply->warning = bytes_text (catalog_name_sold (draft, (const char *) reply->warning.data, change.blame));
    if (!draft->answered && has_hours)
        check_resources (draft, change.provider);
    for (size_t i = 0; i < change.count && !draft->answered; i++)
        check_shifted (draft, change.provider, &change.list[i].reservation);
    if (has_hours && call->rules >= RULES_6 && (closed.keeps_local_time || !request->has_bookings_keep))
        note_change (draft, change.provider);
    draft_end (call, draft);
    if (!call->answered && call->freed != NULL)
        call->freed->rezoned = present->provider;
    return !call->answered && !call->damaged;
}
