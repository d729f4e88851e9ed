#include "node/services/inventory/gate/inventory.h"

#include "node/services/inventory/units/load.h"
#include "node/services/base/amount.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/units/units_board.h"

static bool are_same (struct counter_runs a, struct counter_runs b)
{
    bool same = a.count == b.count;
    for (size_t i = 0; same && i < a.count; i++)
        same = id_equal (&a.list[i].offer, &b.list[i].offer) && a.list[i].kind == b.list[i].kind &&
               a.list[i].first == b.list[i].first && a.list[i].count == b.list[i].count &&
               a.list[i].quantity == b.list[i].quantity;
    return same;
}

struct counter_plan *inventory_plan (struct service_call *call, const struct inventory_change *change)
{
    struct counter_plan *plan = counter_plan_new (call, &change->customer);
    counter_plan_runs (plan, change->held, -1);
    counter_plan_runs (plan, change->wanted, 1);
    return plan;
}

static void move_blocks (struct service_call *call, struct counter_runs runs, int sign)
{
    for (size_t i = 0; i < runs.count; i++) {
        const struct counter_run *run = &runs.list[i];
        if (run->kind != COUNTER_RUN_BLOCKED)
            continue;
        const struct offer_head head = offer_head_of (call, &run->offer);
        const struct resources *resources = resources_open (call, &head, NULL);
        counter_add_blocked (call, &run->offer, run->first, run->count, sign * (int) run->quantity);
        counter_publish (call, &head, sign > 0, (uint32_t) run->first, (uint32_t) (run->first + run->count - 1));
        if (resources != NULL)
            resources_tell (resources, (struct range){run->first, run->first + run->count}, sign > 0);
    }
}

static void move_counters (struct service_call *call, const struct inventory_change *change)
{
    size_t mark = call->arena->used;
    counter_plan_commit (inventory_plan (call, change));
    move_blocks (call, change->held, -1);
    move_blocks (call, change->wanted, 1);
    call->arena->used = mark;
}

static void serve_overbooked (struct service_call *call, const struct id *provider)
{
    for (struct id offer = {{0}}; counter_next_offer (call, provider, TABLE_UNIT_UNASSIGNED, &offer);) {
        const struct offer_head head = offer_head_of (call, &offer);
        units_offer_room (call, &offer, units_past_before (call, &head), UINT64_MAX);
    }
}

/* What a released run frees beyond its own counters, units and rivals. */
static void serve_others (
    struct service_call *call, const struct inventory_change *change, const struct counter_run *run)
{
    const struct offer_head head = offer_head_of (call, &run->offer);
    bool had_kept = change->reservation != NULL &&
                    resource_kept_release (call, change->reservation, run, change->wanted, change->may_return);
    if (had_kept || (head.features & (OFFER_LIMITS_BOOKINGS | OFFER_HAS_LOOSE_QUOTA)) != 0)
        counter_freed_provider (call, &head.provider);
    if (had_kept || (head.features & OFFER_HAS_USE) != 0 || run->kind == COUNTER_RUN_BLOCKED)
        serve_overbooked (call, &head.provider);
}

size_t inventory_move (struct service_call *call, const struct inventory_change *change)
{
    bool runs_change = !are_same (change->held, change->wanted);
    if (runs_change)
        move_counters (call, change);
    if (change->is_recorded) {
        resource_items_follow (call, change->demand, false);
    } else if (change->demand != NULL) {
        /* Resources come first, so that no overbooked stay gets a unit that these items take. */
        resource_guests_leave (call, change->demand);
        resource_items_follow (call, change->demand, !change->demand->is_adopted);
        units_follow (call, change->demand);
    }
    size_t moved = change->arrangement != NULL ? units_change_commit (change->arrangement) : 0;
    for (size_t i = 0; runs_change && i < change->held.count && !call->damaged; i++)
        serve_others (call, change, &change->held.list[i]);
    if (runs_change && change->reservation != NULL)
        resource_kept_return (call, change->reservation, change->wanted);
    const struct resources *former = change->former_rivals;
    if (former != NULL)
        resources_tell (former, (struct range){former->own.head.first, former->own.head.last + UINT64_C (1)}, false);
    if (change->set_up != NULL && !PLANTED (THING_SET_UP_SERVES_NOBODY))
        counter_freed_provider (call, change->set_up);
    if (change->set_up != NULL && call->freed != NULL && call->rules >= RULES_5 && !call->for_portal)
        call->freed->set_up = *change->set_up;
    if (change->set_up != NULL && change->frees_units)
        serve_overbooked (call, change->set_up);
    return moved;
}

void inventory_ask_waiting (struct service_call *call, const struct id *offer)
{
    const struct offer_head head = offer_head_of (call, offer);
    counter_freed_provider (call, &head.provider);
}

/* ---- claims */

/* The flags are no part of what clients see, so the offer keeps its version. */
static void flag_offer (struct service_call *call, const struct offer_head *head, enum offer_feature feature)
{
    const struct key key = key_entity (TABLE_OFFER, &head->offer);
    const size_t mark = call->arena->used;
    struct offer offer;
    struct offer_head flagged;
    if ((head->features & feature) != 0 || !service_load (call, &key, &offer_type, &offer))
        return;
    if (feature == OFFER_HAS_CLAIMS)
        offer.has_claims = offer.claims = true;
    else
        offer.has_loose_quota = offer.loose_quota = true;
    offer_head_make (&offer, &flagged);
    service_store (call, &key, &offer_type, &offer);
    offer_head_store (call, &flagged);
    call->arena->used = mark;
}

static void flag_quotas (struct service_call *call, const struct offer_head *head)
{
    struct offer_head line[TAKEN_LINE_MAX];
    for (size_t i = 1, count = taken_line (call, head, line); i < count; i++)
        flag_offer (call, &line[i], OFFER_HAS_LOOSE_QUOTA);
}

void inventory_flag_quotas (struct service_call *call, const struct id *provider)
{
    const size_t mark = call->arena->used;
    for (const struct quota_link *link = load_lenders (call, provider); link != NULL; link = link->next) {
        const struct offer_head head = offer_head_of (call, &link->offer);
        flag_quotas (call, &head);
    }
    call->arena->used = mark;
}

static bool has_claim (const struct claims *claims, const struct claim *claim, size_t *from)
{
    for (size_t n = 0; n < claims->count; n++) {
        const struct claim *other = &claims->list[(*from + n) % claims->count];
        meter_add (1);
        if (other->kind == claim->kind && other->is_firm == claim->is_firm &&
            range_equal (other->nights, claim->nights) && range_equal (other->seconds, claim->seconds) &&
            id_equal (&other->reservation, &claim->reservation)) {
            *from += n + 1;
            return true;
        }
    }
    return false;
}

/* The days of the claims that the others lack. With fewer others, some may be a second of the same kind. */
static struct range days_beyond (const struct claims *claims, const struct claims *others)
{
    struct range days = {UINT64_MAX, 0};
    for (size_t i = 0, from = 0; i < claims->count; i++) {
        const struct claim *claim = &claims->list[i];
        const uint64_t margin = claim->seconds.end > 0;
        if (claims->count > others->count || !has_claim (others, claim, &from))
            days = (struct range){amount_min (days.begin, amount_less (claim->nights.begin, margin)),
                amount_max (days.end, amount_min (claim->nights.end + margin, DAY_NUMBER_MAX))};
    }
    return days;
}

static void publish_claims (struct service_call *call, const struct offer_head *head, struct range days, bool sold)
{
    const struct taken_stocks stocks = taken_stocks (call, head);
    if (days.begin >= days.end || head->bucket_kind != BUCKET_KIND_NIGHT)
        return;
    for (size_t k = 0; k < stocks.count; k++)
        counter_publish (call, &stocks.heads[k], sold, (uint32_t) days.begin, (uint32_t) (days.end - 1));
    const struct resources *resources = resources_open (call, head, NULL);
    if (resources != NULL)
        resources_tell (resources, days, sold);
    if (sold)
        return;
    counter_freed_provider (call, &head->provider);
    serve_overbooked (call, &head->provider);
}

void inventory_claim (struct service_call *call, struct offer_head *head, const struct claims *claims)
{
    const size_t mark = call->arena->used;
    const struct key key = claims_key (head, &claims->calendar);
    const struct claims before = claims_load (call, head, &claims->calendar);
    const struct bytes packed = claims_pack (call, claims);
    if (!bytes_equal (packed, claims_pack (call, &before))) {
        if (packed.len > 0) {
            flag_offer (call, head, OFFER_HAS_CLAIMS);
            flag_quotas (call, head);
            head->features |= OFFER_HAS_CLAIMS;
            state_put (call->state, key_of (&key), packed);
        } else {
            service_remove (call, &key);
        }
        const struct range sold = days_beyond (claims, &before), freed = days_beyond (&before, claims);
        call->arena->used = mark;
        publish_claims (call, head, sold, true);
        publish_claims (call, head, freed, false);
    }
    call->arena->used = mark;
}
