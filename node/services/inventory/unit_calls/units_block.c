/* units.Block and Unblock, and the claims of portals that are shown as blocks. */
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/base/amount.h"
#include "node/services/base/rows.h"
#include "node/services/inventory/gate/blocks.h"
#include "node/services/inventory/units/resource.h"

static bool open_unit (
    struct service_call *call, const struct id *offer, struct bytes name, struct offer_head *head, uint32_t *number)
{
    struct unit unit;
    if (!unit_calls_open_offer (call, offer, RIGHT_BOOKINGS, head) ||
        !unit_calls_find (call, &head->provider, name, "unit", &unit, number))
        return false;
    if (id_equal (&unit.offer, offer))
        return true;
    service_refuse_field (
        call, STATUS_NOT_FOUND, "NO_UNIT", "this unit belongs to another offer; check the offer", "unit");
    return false;
}

/* ---- what portals claim */

struct claim_search {
    uint32_t unit;
    uint64_t from;
    struct range nights; /* of the earliest claim that has a night from there on */
    struct id calendar;
};

static void find_claim (void *argument, const struct claims *owner, const struct claim *claim)
{
    struct claim_search *search = argument;
    if (owner->unit != search->unit || claim->nights.begin >= claim->nights.end || claim->nights.end <= search->from ||
        claim->nights.begin >= search->nights.begin)
        return;
    search->nights = claim->nights;
    search->calendar = owner->calendar;
}

/* The end of the unit's last occupant that ends by this bucket, or 0. */
static uint64_t previous_end (struct service_call *call, const struct id *offer, uint32_t number, uint64_t bucket)
{
    const struct key first = units_unit_key (TABLE_UNIT_OCCUPANT, offer, number);
    struct key at = units_period_key (TABLE_UNIT_OCCUPANT, offer, number, bucket);
    return rows_previous (call->state, &first, &at) ? bytes_get_u32 (at.b + first.len) + UINT64_C (1) : 0;
}

bool units_claimed_block (
    struct service_call *call, const struct offer_head *head, uint32_t number, uint64_t from, struct unit_block *block)
{
    const struct claim_view view = {.kinds = CLAIMS_OF_GUESTS | CLAIMS_IF_FREE};
    struct claim_search search = {.unit = number, .from = from};
    struct units_occupant next = {.begin = from, .end = from};
    struct calendar calendar;
    do {
        search.from = next.end;
        search.nights = (struct range){UINT64_MAX, UINT64_MAX};
        claims_each (call, head, &view, find_claim, &search);
        if (search.nights.begin == UINT64_MAX)
            return false;
        search.from = amount_max (search.from, search.nights.begin);
        if (!units_occupant_next (call, &head->offer, number, search.from, &next))
            next.begin = UINT64_MAX;
    } while (next.begin <= search.from);
    const struct key key = key_entity (TABLE_CALENDAR, &search.calendar);
    const uint64_t end = amount_min (search.nights.end, next.begin),
                   first = amount_max (search.nights.begin, previous_end (call, &head->offer, number, search.from));
    uint8_t *name = service_alloc (call, CALENDAR_NAME_LEN_MAX);
    const size_t mark = call->arena->used;
    if (!service_load (call, &key, &calendar_type, &calendar))
        return false;
    *block = (struct unit_block){.offer = head->offer,
        .first = amount_max (first, amount_less (search.from + 1, COUNTER_SET_BUCKETS_MAX)),
        .reason = bytes_of (memcpy (name, calendar.name.data, calendar.name.len), calendar.name.len),
        .has_calendar = true,
        .calendar = search.calendar};
    block->count = amount_min (end - block->first, COUNTER_SET_BUCKETS_MAX);
    call->arena->used = mark;
    return true;
}

/* ---- Block */

/* The first bucket of the block in which the unit has another, its own or a portal's; or UINT64_MAX. */
static uint64_t first_blocked (
    struct service_call *call, const struct offer_head *head, uint32_t number, const struct unit_block *block)
{
    const uint64_t end = block->first + block->count;
    struct units_occupant other;
    struct unit_block claimed;
    for (uint64_t from = block->first;
         units_occupant_next (call, &block->offer, number, from, &other) && other.begin < end; from = other.end)
        if ((other.flags & UNITS_FLAG_BLOCK) != 0)
            return amount_max (other.begin, block->first);
    return units_claimed_block (call, head, number, block->first, &claimed) && claimed.first < end
               ? amount_max (claimed.first, block->first)
               : UINT64_MAX;
}

static bool check_period (
    struct service_call *call, const struct offer_head *head, uint32_t number, const struct unit_block *block)
{
    uint64_t end = block->first + block->count;
    struct refusal refusal = {.has_offer = true, .offer = block->offer, .has_bucket = true};
    struct counter_shortage shortage;
    if (end - 1 > BUCKET_NUMBER_MAX) {
        service_refuse_field (
            call, STATUS_OUT_OF_RANGE, "OUT_OF_RANGE", "the block ends too far ahead; check its dates", "first");
        return false;
    }
    refusal.bucket = first_blocked (call, head, number, block);
    if (refusal.bucket != UINT64_MAX) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "BLOCK_OVERLAPS",
            "the unit is already blocked for a part of that time; remove that block first, or choose other dates",
            &refusal);
        return false;
    }
    if (blocks_fit_stock (call, head, block, &shortage) || PLANTED (UNCHECKED_BLOCK))
        return true;
    refusal.bucket = shortage.bucket;
    refusal.has_limit = true;
    refusal.limit = shortage.limit;
    service_refuse (call, STATUS_FAILED_PRECONDITION, "BELOW_COMMITTED",
        "every unit of the offer is booked then; upgrade, move or cancel a booking first, or allow overbooking",
        &refusal);
    return false;
}

void units_block_apply (struct service_call *call)
{
    const struct units_block_request *request = call->request;
    struct units_block_reply reply = {.block = {.unit = request->unit,
                                          .offer = request->offer,
                                          .first = request->first,
                                          .count = request->has_count ? request->count : 1,
                                          .reason = request->reason}};
    const struct unit_block *block = &reply.block;
    struct offer_head head;
    uint32_t number;
    if (!open_unit (call, &request->offer, request->unit, &head, &number))
        return;
    struct units_problem problem;
    size_t moved;
    if (!check_period (call, &head, number, block))
        return;
    if (!blocks_add (call, number, block, &problem, &moved)) {
        unit_calls_refuse_taken (call, &problem,
            resources_open (call, &head, NULL) != NULL
                ? "a booking of this or another offer takes the unit then, buffers included; move that booking first"
                : "the unit has a stay then that is locked, has begun, or fits in no other unit; move that stay first");
        return;
    }
    reply.moved = moved;
    service_reply_ok (call, &units_block_reply_type, &reply);
}

/* ---- Unblock */

void units_unblock_apply (struct service_call *call)
{
    const struct units_unblock_request *request = call->request;
    struct units_block_reply reply = {0};
    struct units_occupant occupant;
    struct unit_block kept;
    struct offer_head head;
    uint32_t number;
    if (!open_unit (call, &request->offer, request->unit, &head, &number))
        return;
    if (!units_occupant_next (call, &head.offer, number, request->bucket, &occupant) ||
        occupant.begin > request->bucket || (occupant.flags & UNITS_FLAG_BLOCK) == 0) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_BLOCK", "the unit is not blocked at that time; check the plan", "bucket");
        return;
    }
    struct key key = units_period_key (TABLE_UNIT_BLOCK, &head.offer, number, occupant.end - 1);
    if (!service_load (call, &key, &unit_block_type, &kept)) {
        service_damage (call);
        return;
    }
    reply.block = kept;
    reply.block.unit = request->unit;
    reply.block.first = request->keep_earlier ? request->bucket : kept.first;
    reply.block.count = occupant.end - reply.block.first;
    blocks_remove (call, number, &kept, reply.block.first);
    service_reply_ok (call, &units_block_reply_type, &reply);
}
