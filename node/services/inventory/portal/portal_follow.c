/* Makes reservations follow the stays of a portal. What cannot be done becomes a conflict, and is tried again at each
 * fetch. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/inventory/units/load.h"
#include "schemas/runtime/checksum.h"

#define ATTEMPTS_MAX 16  /* stays that one log entry works on */
#define SCANNED_MAX 1000 /* bookings after whose search an entry begins no further stay */

static bool load_booked (struct service_call *call, const struct calendar_stay *stay, struct reservation *reservation)
{
    return stay->has_reservation && reserve_load (call, &stay->reservation, reservation) &&
           reservation->state == RESERVE_STATE_CONFIRMED;
}

bool portal_is_booked (struct service_call *call, const struct calendar_stay *stay)
{
    size_t mark = call->arena->used;
    struct reservation reservation;
    bool booked = load_booked (call, stay, &reservation);
    call->arena->used = mark;
    return booked;
}

bool portal_is_prepaid (const struct portal *portal, const struct calendar_stay *stay)
{
    struct service_call *call = portal->call;
    size_t mark = call->arena->used;
    struct reservation booked;
    bool prepaid = stay->has_reservation && stay->arrival >= portal->today && bills_exist (call, &stay->reservation) &&
                   load_booked (call, stay, &booked) && booked.stage == RESERVE_STAGE_CONFIRMED;
    call->arena->used = mark;
    return prepaid;
}

static bool has_charge (const struct reservation *booked)
{
    for (size_t i = 0; i < booked->lines_count; i++)
        if (booked->lines[i].kind == RESERVE_LINE_KIND_CHARGE && !booked->lines[i].has_voided_ms)
            return true;
    return false;
}

/* A new booking has only the portal's name. */
bool portal_names_guest (const struct portal *portal, const struct reservation *booked)
{
    const struct contact *contact = &booked->contact;
    return contact->has_email || contact->has_telephone ||
           (contact->has_name && !bytes_equal (contact->name, portal->calendar.name));
}

/* A running stay may come back with a start of today, which the portal's time zone can make tomorrow. */
bool portal_is_other_guest (
    const struct portal *portal, const struct calendar_stay *stay, uint64_t arrival, bool has_other_note)
{
    struct service_call *call = portal->call;
    size_t mark = call->arena->used;
    struct reservation booked;
    bool other = false;
    if (load_booked (call, stay, &booked)) {
        bool running = booked.stage != RESERVE_STAGE_CONFIRMED || stay->arrival < portal->today;
        other = running ? arrival > portal->today + !has_other_note
                        : has_charge (&booked) || portal_names_guest (portal, &booked);
    }
    call->arena->used = mark;
    return other;
}

bool portal_is_finished (const struct portal *portal, const struct calendar_stay *stay)
{
    struct service_call *call = portal->call;
    const size_t mark = call->arena->used;
    struct reservation booked;
    const bool is_finished =
        call->rules >= RULES_6 &&
        (stay->dismissed || (stay->arrival <= portal->today && load_booked (call, stay, &booked) &&
                                (booked.stage == RESERVE_STAGE_COMPLETED || booked.stage == RESERVE_STAGE_NO_SHOW)));
    call->arena->used = mark;
    return is_finished;
}

/* ---- outcomes */

static void settle (struct calendar_stay *stay)
{
    stay->settled = true;
    stay->has_conflict = stay->dismissed = stay->has_reason = stay->has_followed = false;
    stay->reason = bytes_text ("");
}

/* `reason` is static text, or NULL. */
static void raise_conflict (
    const struct portal *portal, struct calendar_stay *stay, enum calendar_conflict_kind kind, const char *reason)
{
    if (!stay->has_conflict || stay->conflict != kind) {
        stay->has_conflict = stay->has_since_ms = true;
        stay->conflict = kind;
        stay->since_ms = portal->call->time_ms;
        stay->mailed = stay->dismissed = false;
    }
    stay->has_reason = reason != NULL;
    stay->reason = bytes_text (reason != NULL ? reason : "");
}

/* Returns whether the attempt has succeeded. A refusal that waits for another shard's decision is no conflict yet. */
static bool conclude (
    const struct portal *portal, struct calendar_stay *stay, enum calendar_conflict_kind kind, const char *reason)
{
    if (reason == NULL)
        settle (stay);
    else if (strcmp (reason, "IN_DOUBT") != 0)
        raise_conflict (portal, stay, kind, reason);
    return reason == NULL;
}

void portal_review_settled (const struct portal *portal, struct calendar_stay *stay)
{
    struct calendar_nights lacking[2];
    if (stay->gone || portal_unbooked (portal, stay, lacking) == 0)
        settle (stay);
    else
        raise_conflict (portal, stay, CALENDAR_CONFLICT_KIND_CANCELLED_HERE, NULL);
}

void portal_review (struct portal *portal)
{
    for (size_t i = 0; i < portal->import.stays_count; i++) {
        struct calendar_stay *stay = &portal->import.stays[i];
        if (stay->settled)
            portal_review_settled (portal, stay);
        else
            stay->pending = !stay->dismissed;
    }
}

/* ---- taking nights */

/* A request of reserve.Create or reserve.Move. */
struct attempt {
    uint32_t method;
    service_apply *apply;
    const void *request;
    struct id reservation;
    const struct reserve_item *item;
    bool needs_room; /* the stay is new to the room plan */
};

/* Returns NULL, or the reason code of the refusal. A new stay gets the room that the portal has sold, and is locked to it. */
static const char *take_nights (struct portal *portal, const struct attempt *attempt)
{
    struct service_call *call = portal->call;
    const struct calendar *calendar = &portal->calendar;
    const struct calendar_nights nights = {attempt->item->first, attempt->item->first + attempt->item->count};
    struct joined_table room = {.offer = calendar->offer, .number = calendar->unit_number};
    const struct units_wish wish = {attempt->reservation, {.tables = &room, .tables_count = 1}};
    bool wishes = calendar->has_unit && attempt->needs_room && id_equal (&attempt->item->offer, &calendar->offer);
    struct bytes name;
    if (wishes && !portal_unit_name (call, calendar, &name))
        return "NO_UNIT";
    bool spared = portal_blocks_spare (portal, &nights);
    call->wish = wishes ? &wish : NULL;
    const char *reason = portal_run (call, attempt->method, attempt->apply, attempt->request);
    if (reason != NULL && strcmp (reason, "SOLD_OUT") == 0 &&
        (call->rules < RULES_6 || portal_convert_is_due (call->state))) {
        struct portal_yield yield = portal_blocks_yield (portal, &nights);
        if (yield.count > 0)
            reason = portal_run (call, attempt->method, attempt->apply, attempt->request);
        portal_blocks_restore (portal, &yield);
    }
    call->wish = NULL;
    if (reason == NULL && wishes)
        (void) portal_run (call, METHOD_NUMBER_UNITS_LOCK, units_lock_apply,
            &(struct units_lock_request){.reservation = attempt->reservation});
    if (spared)
        (void) portal_blocks_follow (portal, reason == NULL ? &nights : NULL);
    return reason;
}

/* ---- new stays */

static struct id new_id (const struct portal *portal, const struct calendar_stay *stay, uint64_t purpose)
{
    const struct service_call *call = portal->call;
    uint64_t seed = checksum64 (2 * stay->number + purpose, id_bytes (&portal->calendar.calendar));
    return id_make (call->time_ms, id_hash (&portal->calendar.offer), checksum64 (seed, id_bytes (&call->request_id)));
}

/* Feeds name neither the guest nor the price. Nights that are past when a stay is first seen are not booked, unless
 * that leaves a guest who arrives in the small hours without a booking. */
static bool book (struct portal *portal, struct calendar_stay *stay, struct bytes note, size_t *scanned)
{
    const bool is_tonight =
        portal->import.converted && stay->departure == portal->today && stay->arrival == portal_tonight (portal);
    uint64_t first = stay->arrival > portal->today || is_tonight ? stay->arrival : portal->today;
    stay->has_reservation = false;
    if (stay->departure <= first) {
        settle (stay);
        return false;
    }
    const enum portal_identity identity = portal_adopt_by_dates (portal, stay, scanned);
    if (identity == PORTAL_SAME)
        settle (stay);
    else if (identity == PORTAL_UNCERTAIN)
        raise_conflict (portal, stay, CALENDAR_CONFLICT_KIND_NOT_BOOKED, PORTAL_MAY_EXIST);
    if (identity != PORTAL_OTHER)
        return false;
    struct reserve_item item = {.offer = portal->calendar.offer,
        .first = first,
        .has_count = true,
        .count = stay->departure - first,
        .has_agreed_price_minor = true,
        .agreed_price_minor = portal->calendar.price_minor};
    const struct reserve_create_request create = {.reservation = new_id (portal, stay, 0),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_customer = true,
        .customer = new_id (portal, stay, 1),
        .has_note = note.len > 0,
        .note = note,
        .has_imported = true,
        .imported = true,
        .has_contact = true,
        .contact = {.has_name = true, .name = portal->calendar.name}};
    const struct attempt attempt = {
        METHOD_NUMBER_RESERVE_CREATE, reserve_create_apply, &create, create.reservation, &item, true};
    const char *reason = item.count <= COUNTER_RUN_BUCKETS_MAX ? take_nights (portal, &attempt) : "TOO_LONG";
    if (!conclude (portal, stay, CALENDAR_CONFLICT_KIND_NOT_BOOKED, reason))
        return false;
    portal_adopt (portal, stay, &create.reservation);
    return true;
}

/* ---- stays that have a reservation */

/* The desk may have added items. Then only a person can tell what the portal's change means for them. */
static bool is_simple (const struct reservation *booked)
{
    return booked->items_count == 1 && !booked->has_parts;
}

/* Whether keeping only these dates would free a night that the portal has not sold, as the desk's extension of the stay. */
static bool frees_unsold (const struct calendar_stay *stay, const struct reservation *booked, struct range wanted)
{
    for (uint64_t night = booked->items->first; night < reserve_item_end (booked->items); night++)
        if ((night < wanted.begin || night >= wanted.end) &&
            (booked->adopted || (stay->has_followed && (night < stay->followed.begin || night >= stay->followed.end))))
            return true;
    return false;
}

/* Portals drop a stay when it is over, and some when it has begun, so only a stay that lies ahead is cancelled. A
 * cancellation would also refund what the guest has paid here, or leave charges unnoticed, which no feed should decide. */
static bool cancel (struct portal *portal, struct calendar_stay *stay, const struct reservation *booked)
{
    const struct reserve_cancel_request request = {
        .reservation = booked->reservation, .has_waive_fee = true, .waive_fee = true};
    bool over = booked->stage == RESERVE_STAGE_COMPLETED || booked->stage == RESERVE_STAGE_NO_SHOW;
    bool begun =
        is_simple (booked) && (booked->stage != RESERVE_STAGE_CONFIRMED || booked->items->first < portal->today);
    if (over || (begun && stay->departure <= portal->today + 1))
        settle (stay);
    else if (begun || stay->unseen || !is_simple (booked) || frees_unsold (stay, booked, (struct range){0}) ||
             has_charge (booked) || bills_exist (portal->call, &booked->reservation))
        raise_conflict (portal, stay, CALENDAR_CONFLICT_KIND_NOT_CANCELLED, NULL);
    else
        return conclude (portal, stay, CALENDAR_CONFLICT_KIND_NOT_CANCELLED,
            portal_run (portal->call, METHOD_NUMBER_RESERVE_CANCEL, reserve_cancel_apply, &request));
    return false;
}

/* A stay that has begun keeps its first night. */
static uint64_t first_night (
    const struct portal *portal, const struct calendar_stay *stay, const struct reservation *booked)
{
    const struct reserve_item *item = booked->items;
    bool arrived = booked->stage == RESERVE_STAGE_CHECKED_IN || booked->stage == RESERVE_STAGE_COMPLETED;
    if ((item->first <= portal->today && stay->arrival <= portal->today) ||
        (arrived && stay->arrival < item->first + reserve_item_count (item)))
        return item->first;
    return stay->arrival > portal->today ? stay->arrival : portal->today;
}

/* The booking keeps only those of its old nights that the guest still wants, if there are any. */
static void give_up_nights (struct portal *portal, const struct reservation *booked, struct reserve_item wanted)
{
    const struct range old = {booked->items->first, reserve_item_end (booked->items)};
    const struct range kept = range_common (old, (struct range){wanted.first, wanted.first + wanted.count});
    const struct reserve_move_request request = {.reservation = booked->reservation,
        .items = &wanted,
        .items_count = 1,
        .has_waive_fee = true,
        .waive_fee = true};
    wanted.first = kept.begin;
    wanted.count = amount_less (kept.end, kept.begin);
    if (wanted.count > 0 && !range_equal (kept, old))
        (void) portal_run (portal->call, METHOD_NUMBER_RESERVE_MOVE, reserve_move_apply, &request);
}

static bool move (struct portal *portal, struct calendar_stay *stay, const struct reservation *booked)
{
    struct offer_head head;
    if (!is_simple (booked) || !offer_head_load (portal->call, &booked->items->offer, &head) ||
        head.bucket_kind != BUCKET_KIND_NIGHT) {
        raise_conflict (portal, stay, CALENDAR_CONFLICT_KIND_NOT_MOVED, NULL);
        return false;
    }
    struct reserve_item item = booked->items[0];
    uint64_t old_first = item.first, old_end = item.first + reserve_item_count (&item);
    item.first = first_night (portal, stay, booked);
    if (item.first == old_first && stay->departure == old_end) {
        settle (stay);
        return false;
    }
    if (stay->departure <= item.first || stay->departure - item.first > COUNTER_RUN_BUCKETS_MAX)
        return conclude (portal, stay, CALENDAR_CONFLICT_KIND_NOT_MOVED, "OUT_OF_RANGE");
    if (frees_unsold (stay, booked, (struct range){item.first, stay->departure})) {
        raise_conflict (portal, stay, CALENDAR_CONFLICT_KIND_NOT_MOVED, NULL);
        return false;
    }
    item.has_count = true;
    item.count = stay->departure - item.first;
    const struct reserve_move_request request = {
        .reservation = booked->reservation, .items = &item, .items_count = 1, .has_waive_fee = true, .waive_fee = true};
    const struct attempt attempt = {METHOD_NUMBER_RESERVE_MOVE, reserve_move_apply, &request, booked->reservation,
        &item, item.first >= old_end || stay->departure <= old_first};
    if (conclude (portal, stay, CALENDAR_CONFLICT_KIND_NOT_MOVED, take_nights (portal, &attempt)))
        return true;
    if (stay->has_conflict)
        give_up_nights (portal, booked, item);
    return false;
}

/* Another guest's event has taken the place of the one that was booked. */
static void take_note (struct portal *portal, struct calendar_stay *stay, struct bytes note)
{
    struct reservation booked;
    if (stay->replaced && note.len > 0 && load_booked (portal->call, stay, &booked) &&
        !bytes_equal (booked.note, note)) {
        booked.has_note = true;
        booked.note = note;
        portal->call->for_portal = true;
        reserve_store_update (portal->call, &booked);
        portal->call->for_portal = false;
    }
    stay->has_replaced = stay->replaced = false;
}

static void see_overlap (void *argument, const struct resource_rival *rival, struct range seconds, const struct id *id)
{
    (void) rival;
    (void) seconds;
    (void) id;
    *(bool *) argument = true;
}

bool portal_overlaps (const struct portal *portal, const struct calendar_stay *stay)
{
    struct service_call *call = portal->call;
    const size_t mark = call->arena->used;
    struct reservation booked;
    if (!stay->has_ends_s || !stay->settled || stay->has_conflict || stay->gone ||
        stay->ends_s <= call->time_ms / 1000 || !load_booked (call, stay, &booked))
        return false;
    const struct offer_head moved = is_simple (&booked) ? offer_head_of (call, &booked.items->offer) : portal->head;
    const struct offer_head head = offer_is_by_day (&moved) ? moved : portal->head, host = taken_host (call, &head);
    call->arena->used = mark;
    const struct claim other = load_event_clash (call, &head,
        portal->calendar.has_unit ? (uint32_t) portal->calendar.unit_number : CLAIM_ANY_UNIT,
        &(struct claim){.seconds = {stay->starts_s, stay->ends_s}, .reservation = stay->reservation});
    const struct resources *usual = resources_open (call, &host, NULL);
    struct unit_booking booking;
    struct range day;
    bool overlaps = !id_is_zero (&other.reservation);
    if (usual == NULL)
        return overlaps;
    struct resources timed = resources_at_times (usual, (struct range){stay->starts_s, stay->ends_s}, &day);
    timed.demand = &(struct units_demand){.reservation = stay->reservation};
    timed.is_exact = true;
    timed.witness = see_overlap;
    timed.witness_argument = &overlaps;
    (void) resources_first_taken (&timed, RESOURCE_WHOLE, day);
    units_booking_load (call, &stay->reservation, &booking);
    for (size_t i = 0; i < booking.stays_count; i++)
        if (units_place_of (&booking.stays[i])->numbers_count > 0)
            (void) resources_first_taken (&timed, (uint32_t) units_place_of (&booking.stays[i])->numbers[0], day);
    call->arena->used = mark;
    return overlaps;
}

/* ---- the order of work */

/* Cancellations make room for moves, and both for new stays. Returns stays_count if nothing is pending. */
static size_t next_pending (const struct calendar_import *import)
{
    size_t best = import->stays_count;
    unsigned best_rank = 3;
    for (size_t i = 0; i < import->stays_count; i++) {
        const struct calendar_stay *stay = &import->stays[i];
        unsigned rank = stay->gone ? 0 : stay->has_reservation ? 1 : 2;
        if (stay->pending && rank < best_rank) {
            best = i;
            best_rank = rank;
        }
    }
    return best;
}

/* One stay may have been waiting for the nights that another has just left. */
static void retry_moves (struct calendar_import *import)
{
    for (size_t i = 0; i < import->stays_count; i++)
        if (portal_is_conflict (&import->stays[i]) && import->stays[i].conflict == CALENDAR_CONFLICT_KIND_NOT_MOVED)
            import->stays[i].pending = true;
}

void portal_follow (struct portal *portal, const struct bytes *notes, struct calendar_sync_reply *reply)
{
    struct service_call *call = portal->call;
    struct calendar_import *import = &portal->import;
    size_t i = next_pending (import), scanned = 0;
    for (int attempts = 0;
         attempts < ATTEMPTS_MAX && scanned < SCANNED_MAX && i < import->stays_count && !call->damaged; attempts++) {
        size_t mark = call->arena->used;
        struct calendar_stay *stay = &import->stays[i];
        struct reservation booked;
        take_note (portal, stay, notes[i]);
        bool is_booked = load_booked (call, stay, &booked);
        stay->pending = false;
        if (stay->gone && !is_booked) {
            settle (stay);
        } else if (stay->gone) {
            reply->cancelled += cancel (portal, stay, &booked);
        } else if (!is_booked) {
            reply->booked += book (portal, stay, notes[i], &scanned);
        } else if (move (portal, stay, &booked)) {
            reply->moved++;
            retry_moves (import);
        }
        if (is_booked && stay->settled && portal_is_finished (portal, stay)) /* moving it takes no night */
            portal_review_settled (portal, stay);
        call->arena->used = mark;
        i = next_pending (import);
    }
    reply->more = i < import->stays_count;
}
