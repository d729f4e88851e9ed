#include "node/services/booking/reserve/sale.h"

#include <stdio.h>

#include "node/services/base/deleted/deleted.h"
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/restriction.h"
#include "node/services/booking/reserve/sale_group.h"
#include "node/services/booking/stay/chain.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/dish.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/stock/sale_window.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/units/units.h"
#include "node/services/inventory/units/units_join.h"
#include "schemas/runtime/assert.h"

static_assert (RESERVATION_ITEMS_COUNT_MAX <= 100 && ORDER_LINES_COUNT_MAX <= 100, "two digits name an item");

enum rule {
    RULE_NONE,
    RULE_FOR_OTHERS,
    RULE_CLOSED,
    RULE_SUSPENDED,
    RULE_GUESTS,
    RULE_QUOTA_ITSELF,
    RULE_BOOKING_ONLY,
    RULE_ORDER_ONLY,
    RULE_SOLD_OUT_TODAY,
    RULE_APPROVAL,
    RULE_QUOTA_CLOSED,
    RULE_PAST,
    RULE_NOT_YET_ON_SALE,
    RULE_RESTRICTION,
    RULE_GROUP,
    RULE_LENGTH,
    RULE_TURN_TIME,
    RULE_PEOPLE,
    RULE_EMPTY_TABLES,
    RULE_HOURS,
};

static const struct reserve_item *item_of (const struct sale *sale)
{
    maitre_assert (sale->index < sale->count);
    return &sale->items[sale->index];
}

/* ---- what is added */

/* Whether the caller is the provider's side, which needs nobody's approval. */
static bool is_seller (struct service_call *call, const struct sale *sale)
{
    return rights_may (call, &sale->head->provider, RIGHT_APPROVE);
}

/* Only an offer's own desk takes it in a customer's name. An order has one provider, which its handler checks. */
static bool is_for_a_stranger (struct service_call *call, const struct sale *sale)
{
    unsigned enough = RIGHT_FOR_OTHERS | (sale->old != NULL ? RIGHT_BOOKINGS : 0);
    return sale->kind != SALE_ORDER && !id_equal (sale->customer, &call->principal.id) &&
           (rights_of (call, &sale->head->provider) & enough) == 0;
}

static bool needs_unit (struct service_call *call, const struct offer_head *head)
{
    const struct offer_head host = taken_host (call, head);
    return units_offer_has_some (call, &host) &&
           (id_equal (&host.offer, &head->offer) || resources_need_units (resources_open (call, &host, NULL)));
}

/* An order has no dates of a stay, no cancellation terms and no hold that ends while it is unpaid. */
static bool needs_booking (const struct offer_head *head)
{
    return head->kind != OFFER_KIND_DISH &&
           (calendar_bucket_s (head) > 0 || head->prepaid ||
               (head->features & (OFFER_HAS_PRICING | OFFER_HAS_TERMS)) != 0 || head->cancel_window_buckets > 0 ||
               head->cancel_window_ms > 0 || head->cancel_hour > 0);
}

static bool adds_units_in (const struct sale *sale, uint64_t bucket)
{
    const struct id *offer = &item_of (sale)->offer;
    return sale->old == NULL || reserve_units_in (sale->items, sale->count, offer, bucket) >
                                    reserve_units_in (sale->old->items, sale->old->items_count, offer, bucket);
}

/* The first bucket beyond the sale window to which the sale adds units; SALE_ADDS_NOTHING if there is none. A place
 * from the waiting list was checked when the customer joined it. */
static uint64_t added_beyond_window (struct service_call *call, const struct sale *sale)
{
    const struct reserve_item *item = item_of (sale);
    uint64_t end = sale->kind == SALE_WAITED ? SALE_WINDOW_ENDLESS : sale_window_end (call, sale->head);
    for (uint64_t bucket = end > item->first ? end : item->first;
         bucket < item->first + reserve_item_count (item) && bucket <= sale->head->last; bucket++)
        if (adds_units_in (sale, bucket))
            return bucket;
    return SALE_ADDS_NOTHING;
}

/* A quota is the stock behind other offers. Its provider's side may take some, say to write off spoiled dough. */
static bool takes_quota_itself (struct service_call *call, const struct sale *sale)
{
    return sale->head->kind == OFFER_KIND_QUOTA && sale->kind != SALE_WAITED &&
           !rights_may (call, &sale->head->provider, sale->kind == SALE_ORDER ? RIGHT_ORDERS : RIGHT_APPROVE);
}

/* Whether a reservation adds units on a day for which the dish is sold out. Orders are checked with their stock. */
static bool adds_sold_out (struct service_call *call, const struct sale *sale)
{
    const struct reserve_item *item = item_of (sale);
    uint32_t left[COUNTER_RUN_BUCKETS_MAX], count = reserve_item_count (item);
    if (sale->kind == SALE_ORDER || !dish_has_day_limits (call, sale->head))
        return false;
    maitre_assert (count <= COUNTER_RUN_BUCKETS_MAX);
    dish_left_in (call, sale->head, item->first, count, left);
    for (uint32_t i = 0; i < count; i++)
        if (left[i] == 0 && adds_units_in (sale, item->first + i))
            return true;
    return false;
}

/* Whether more than half of the hours or slots that adjoin the item has passed. A change may keep its start. */
static bool is_mostly_over (struct service_call *call, const struct sale *sale)
{
    const struct offer_head *head = sale->head;
    const struct reserve_item *item = item_of (sale);
    const uint64_t now_s = call->time_ms / 1000;
    struct chains stays;
    if (!zone_on_clock (calendar_bucket_s (head)) || calendar_start_s (head, item->first) >= now_s ||
        sale->kind == SALE_ORDER || (rights_of (call, &head->provider) & (RIGHT_FOR_OTHERS | RIGHT_APPROVE)) != 0)
        return false;
    for (size_t i = 0; sale->old != NULL && i < sale->old->items_count; i++) {
        const struct offer_head was = offer_head_of (call, &sale->old->items[i].offer);
        if (calendar_start_s (&was, sale->old->items[i].first) == calendar_start_s (head, item->first))
            return false;
    }
    chain_find (sale->items, sale->count, chain_items_of (sale->items, sale->count, &item->offer), &stays);
    for (const struct item_chain *stay = stays.list; stay != NULL && stay < stays.list + stays.count; stay++)
        if ((stay->items >> sale->index & 1) != 0 && stay->first == item->first &&
            2 * now_s > calendar_start_s (head, stay->first) + calendar_start_s (head, stay->first + stay->count))
            return calendar_has_past (call, head);
    return false;
}

static bool was_approved (const struct service_call *call, const struct id *offer)
{
    for (size_t i = 0; call->approved != NULL && i < call->approved->items_count; i++)
        if (id_equal (&call->approved->items[i].offer, offer))
            return true;
    return false;
}

static enum rule broken_by_adding (struct service_call *call, const struct sale *sale)
{
    const struct offer_head *head = sale->head;
    if (is_for_a_stranger (call, sale))
        return RULE_FOR_OTHERS;
    if (head->state != OFFER_STATE_OPEN)
        return RULE_CLOSED;
    if (offer_is_suspended (call, &head->provider) && (!call->for_portal || deleted_has (call->state, &head->provider)))
        return RULE_SUSPENDED;
    /* The provider decides for its whole menu whether guests may order: order_guest.c. */
    bool is_on_menu = sale->kind == SALE_ORDER && head->kind == OFFER_KIND_DISH;
    if (rights_is_guest (call) && !head->guests && !is_on_menu)
        return RULE_GUESTS;
    if (takes_quota_itself (call, sale))
        return RULE_QUOTA_ITSELF;
    if (sale->kind == SALE_ORDER && ((needs_booking (head) && !is_seller (call, sale)) || needs_unit (call, head) ||
                                        (head->features & OFFER_HAS_USE) != 0))
        return RULE_BOOKING_ONLY;
    if (sale->kind != SALE_ORDER && dish_has_daily_stock (call, head))
        return RULE_ORDER_ONLY;
    if (adds_sold_out (call, sale))
        return RULE_SOLD_OUT_TODAY;
    if (head->approval && sale->kind != SALE_REQUEST && !was_approved (call, &head->offer) &&
        (sale->kind == SALE_WAITED || !is_seller (call, sale)))
        return RULE_APPROVAL;
    if (taken_state (call, head) != OFFER_STATE_OPEN)
        return RULE_QUOTA_CLOSED;
    if (head->sale_days > 0 && added_beyond_window (call, sale) != SALE_ADDS_NOTHING)
        return RULE_NOT_YET_ON_SALE;
    return calendar_first_open (call, head, sale->added) == sale->added && !is_mostly_over (call, sale) ? RULE_NONE
                                                                                                        : RULE_PAST;
}

/* ---- the shape of an item */

typedef bool item_match (const struct reserve_item *other, const struct reserve_item *item);

static bool is_as_short (const struct reserve_item *other, const struct reserve_item *item)
{
    return reserve_item_count (other) <= reserve_item_count (item);
}

static bool begins_together (const struct reserve_item *other, const struct reserve_item *item)
{
    return other->first == item->first;
}

static uint64_t quantity_like (
    const struct reserve_item *items, size_t count, const struct reserve_item *item, item_match *match)
{
    uint64_t quantity = 0;
    for (size_t i = 0; i < count; i++)
        if (id_equal (&items[i].offer, &item->offer) && match (&items[i], item))
            quantity += reserve_item_quantity (&items[i]);
    return quantity;
}

/* An exception that the booking already has may stay, but it may not multiply. */
static bool was_so_before (const struct sale *sale, item_match *match)
{
    if (sale->old == NULL)
        return false;
    uint64_t before = quantity_like (sale->old->items, sale->old->items_count, item_of (sale), match);
    return before >= quantity_like (sale->items, sale->count, item_of (sale), match);
}

static uint64_t units_as_short (const struct chains *stays, uint64_t count)
{
    uint64_t units = 0;
    for (size_t i = 0; i < stays->count; i++)
        units += stays->list[i].count <= count ? stays->list[i].quantity : 0;
    return units;
}

/* Whether the item is in a stay below the minimum, and the booking has more such stays than before. */
static bool adds_short_stay (const struct sale *sale)
{
    const struct id *offer = &item_of (sale)->offer;
    const struct reservation *old = sale->old;
    struct chains before = {0}, after;
    chain_find (sale->items, sale->count, chain_items_of (sale->items, sale->count, offer), &after);
    if (old != NULL)
        chain_find (old->items, old->items_count, chain_items_of (old->items, old->items_count, offer), &before);
    for (size_t i = 0; i < after.count; i++) {
        const struct item_chain *stay = &after.list[i];
        if ((stay->items >> sale->index & 1) != 0 && stay->count < sale->head->least_buckets &&
            units_as_short (&after, stay->count) > units_as_short (&before, stay->count))
            return true;
    }
    return false;
}

/* The minimum applies to stays. Where an offer has restrictions, it is one of them. */
static bool is_too_short (struct service_call *call, const struct sale *sale)
{
    if (reserve_item_count (item_of (sale)) >= sale->head->least_buckets || is_seller (call, sale))
        return false;
    if (sale->kind == SALE_ORDER)
        return !was_so_before (sale, is_as_short);
    return (sale->head->features & OFFER_HAS_RESTRICTIONS) == 0 && adds_short_stay (sale);
}

/* The first bucket from the item's on in which a customer's booking may begin; UINT64_MAX: none. */
static uint64_t first_in_hours (struct service_call *call, const struct sale *sale)
{
    size_t mark = call->arena->used;
    struct hours hours;
    hours_open (call, sale->head, &hours);
    uint64_t first = hours_first (&hours, item_of (sale)->first, reserve_item_count (item_of (sale)));
    call->arena->used = mark;
    return first;
}

/* A stay that was too long already, because the host booked it or the turn times changed, may stay but not grow. */
static bool exceeds_turn_time (struct service_call *call, const struct sale *sale)
{
    const struct reserve_item *item = item_of (sale);
    if (sale->kind == SALE_ORDER || !seating_is_table (sale->head) ||
        seating_exceeded_minutes (call, sale->items, sale->count, sale->index) == 0 || is_seller (call, sale))
        return false;
    for (size_t i = 0; sale->old != NULL && sale->added == SALE_ADDS_NOTHING && i < sale->old->items_count; i++)
        if (reserve_units_in (&sale->old->items[i], 1, &item->offer, item->first) > 0 &&
            seating_exceeded_minutes (call, sale->old->items, sale->old->items_count, i) > 0)
            return false;
    return true;
}

/* The tables of an offer at which nobody would sit. */
static uint64_t empty_tables (const struct reserve_item *items, size_t count, const struct id *offer)
{
    uint64_t empty = 0;
    for (size_t i = 0; i < count; i++)
        if (id_equal (&items[i].offer, offer) && items[i].has_people &&
            items[i].people < reserve_item_quantity (&items[i]))
            empty += reserve_item_quantity (&items[i]) - items[i].people;
    return empty;
}

/* Such tables would be taken without counting for pacing. Those that the host has booked may stay. */
static bool has_empty_tables (struct service_call *call, const struct sale *sale)
{
    const struct reserve_item *item = item_of (sale);
    if (!seating_is_table (sale->head) || empty_tables (item, 1, &item->offer) == 0 || is_seller (call, sale))
        return false;
    return sale->old == NULL || sale->added != SALE_ADDS_NOTHING ||
           empty_tables (sale->items, sale->count, &item->offer) >
               empty_tables (sale->old->items, sale->old->items_count, &item->offer);
}

/* The provider may have closed that day, or changed its hours, since the customer joined the waiting list. */
static bool is_closed_by_date (struct service_call *call, const struct sale *sale)
{
    size_t mark = call->arena->used;
    struct hours hours;
    hours_open (call, sale->head, &hours);
    bool closed = hours_is_closed_by_date (&hours, item_of (sale)->first);
    call->arena->used = mark;
    return closed;
}

bool sale_has_room (struct service_call *call, const struct reserve_item *item, const struct offer_head *head)
{
    uint64_t tables = reserve_item_quantity (item);
    return reserve_has_room (item, head) ||
           (units_are_tables (head) && (rights_may (call, &head->provider, RIGHT_BOOKINGS) ||
                                           units_tables_seat (call, head, (item->people + tables - 1) / tables)));
}

static bool is_out_of_hours (struct service_call *call, const struct sale *sale)
{
    /* A booking that the desk made outside the hours may stay, but it may not grow past closing time. */
    bool grows = (sale->head->features & OFFER_FOLLOWS_HOURS) != 0 && sale->head->kind != OFFER_KIND_TABLE &&
                 sale->added != SALE_ADDS_NOTHING;
    return (grows || !was_so_before (sale, begins_together)) && first_in_hours (call, sale) != item_of (sale)->first &&
           !PLANTED (TABLES_AT_NIGHT) &&
           (rights_of (call, &sale->head->provider) & (RIGHT_FOR_OTHERS | RIGHT_APPROVE | RIGHT_ORDERS)) == 0;
}

static enum rule broken_by_shape (struct service_call *call, const struct sale *sale)
{
    const struct reserve_item *item = item_of (sale);
    if (is_too_short (call, sale))
        return RULE_LENGTH;
    if (exceeds_turn_time (call, sale))
        return RULE_TURN_TIME;
    if (!sale_has_room (call, item, sale->head) && !PLANTED (ROOM_FOR_ANY))
        return RULE_PEOPLE;
    if (has_empty_tables (call, sale))
        return RULE_EMPTY_TABLES;
    return is_out_of_hours (call, sale) ? RULE_HOURS : RULE_NONE;
}

static enum rule broken_rule (struct service_call *call, const struct sale *sale)
{
    enum rule rule = sale->added != SALE_ADDS_NOTHING ? broken_by_adding (call, sale) : RULE_NONE;
    if (rule == RULE_NONE && restriction_judge (call, sale).kind != RESTRICTION_NONE)
        return RULE_RESTRICTION;
    if (rule == RULE_NONE && (sale->head->features & OFFER_HAS_GROUPS) != 0 && !sale_group_allows (call, sale))
        return RULE_GROUP;
    if (rule == RULE_NONE && sale->kind == SALE_WAITED && is_closed_by_date (call, sale))
        return RULE_HOURS;
    return rule != RULE_NONE || sale->kind == SALE_WAITED ? rule : broken_by_shape (call, sale);
}

bool sale_is_allowed (struct service_call *call, const struct sale *sale)
{
    return broken_rule (call, sale) == RULE_NONE && !call->damaged;
}

/* ---- refusals */

struct refusal sale_refusal (struct service_call *call, const struct sale *sale)
{
    size_t i = sale->index;
    char digits[3] = {(char) ('0' + i / 10), (char) ('0' + i % 10), '\0'};
    const char *field = service_text (call, sale->kind == SALE_ORDER ? "lines[" : "items[",
        i < 10 ? digits + 1 : digits, "].offer", NULL, NULL, NULL);
    return (struct refusal){
        .has_field = true, .field = bytes_text (field), .has_offer = true, .offer = item_of (sale)->offer};
}

static const char *too_short_message (struct service_call *call, const struct offer_head *head)
{
    bool is_timed = head->bucket_kind == BUCKET_KIND_SLOT && head->slot_minutes > 0;
    const char *unit = head->bucket_kind == BUCKET_KIND_NIGHT  ? " nights"
                       : head->bucket_kind == BUCKET_KIND_HOUR ? " hours"
                       : is_timed                              ? " minutes"
                                                               : " slots";
    char least[11];
    (void) snprintf (least, sizeof least, "%u", head->least_buckets * (is_timed ? head->slot_minutes : 1U));
    return service_text (call, "the minimum for this offer is ", least, unit,
        " in a row; book a longer time, or ask the provider", NULL, NULL);
}

static const char *too_small_message (struct service_call *call, uint64_t limit)
{
    char most[21];
    (void) snprintf (most, sizeof most, "%llu", (unsigned long long) limit);
    return service_text (call, "there is room for at most ", most, limit == 1 ? " person" : " people",
        "; choose a larger offer or a higher quantity", NULL, NULL);
}

static void refuse_too_long (struct service_call *call, const struct sale *sale, struct refusal *refusal)
{
    char minutes[21];
    refusal->has_limit = true;
    refusal->limit = seating_exceeded_minutes (call, sale->items, sale->count, sale->index);
    (void) snprintf (minutes, sizeof minutes, "%llu", (unsigned long long) refusal->limit);
    service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_LONG",
        service_text (call, "a party of this size can keep a table for at most ", minutes,
            " minutes; book a shorter time, or ask the restaurant", NULL, NULL, NULL),
        refusal);
}

static void refuse (struct service_call *call, const struct sale *sale, enum rule rule)
{
    struct refusal refusal = sale_refusal (call, sale);
    const enum status status = STATUS_FAILED_PRECONDITION;
    switch (rule) {
    case RULE_NONE:
        break;
    case RULE_FOR_OTHERS:
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_FOR_OTHERS",
            "only the staff of this offer's provider may book it for a customer; leave the item out, or ask them",
            &refusal);
        break;
    case RULE_SUSPENDED:
        refusal.has_state = true;
        refusal.state = OFFER_STATE_CLOSED;
        service_refuse (call, status, "CLOSED",
            "the provider is suspended and sells nothing; choose another, or ask the operator", &refusal);
        break;
    case RULE_CLOSED:
    case RULE_QUOTA_CLOSED:
        refusal.has_state = true;
        refusal.state = taken_state (call, sale->head);
        service_refuse (call, status, "CLOSED",
            rule == RULE_CLOSED
                ? "the offer is not open for booking now; choose another, or wait until it opens"
                : "the quota that the offer draws on is not open now; choose another, or wait until it opens",
            &refusal);
        break;
    case RULE_GUESTS:
        rights_refuse_guest (call);
        break;
    case RULE_QUOTA_ITSELF:
        service_refuse (call, status, "NOT_FOR_SALE",
            "this is stock that other offers share, and is not sold by itself; choose one of those offers", &refusal);
        break;
    case RULE_BOOKING_ONLY:
        service_refuse (
            call, status, "BOOKING_ONLY", "this offer cannot be ordered; make a reservation for it", &refusal);
        break;
    case RULE_ORDER_ONLY:
        service_refuse (call, status, "ORDER_ONLY",
            "this offer has daily stock and cannot be reserved; place an order for it", &refusal);
        break;
    case RULE_SOLD_OUT_TODAY:
        service_refuse (call, status, "CLOSED", "this dish is sold out for the day; choose another", &refusal);
        break;
    case RULE_APPROVAL:
        service_refuse (call, status, "NEEDS_APPROVAL",
            "the provider approves each booking of this offer; send it as a request", &refusal);
        break;
    case RULE_PAST:
        refusal.has_field = false;
        refusal.has_bucket = true;
        refusal.bucket = sale->added <= BUCKET_NUMBER_MAX ? sale->added : BUCKET_NUMBER_MAX;
        service_refuse (call, status, "PAST", "that time is past; choose a later one", &refusal);
        break;
    case RULE_NOT_YET_ON_SALE:
        refusal.has_bucket = refusal.has_limit = true;
        refusal.bucket = added_beyond_window (call, sale);
        refusal.limit = sale->head->sale_days;
        service_refuse (call, status, "NOT_YET_ON_SALE",
            "that date is not on sale yet; choose an earlier one, come back later, or ask the provider", &refusal);
        break;
    case RULE_RESTRICTION:
        restriction_refuse (call, sale);
        break;
    case RULE_GROUP:
        sale_group_refuse (call, sale, refusal);
        break;
    case RULE_LENGTH:
        refusal.has_field = false;
        refusal.has_limit = true;
        refusal.limit = sale->head->least_buckets;
        service_refuse (call, status, "TOO_SHORT", too_short_message (call, sale->head), &refusal);
        break;
    case RULE_TURN_TIME:
        refuse_too_long (call, sale, &refusal);
        break;
    case RULE_PEOPLE:
        refusal.has_limit = true;
        refusal.limit = (uint64_t) reserve_item_quantity (item_of (sale)) * sale->head->people;
        service_refuse (call, status, "TOO_SMALL", too_small_message (call, refusal.limit), &refusal);
        break;
    case RULE_EMPTY_TABLES:
        service_refuse (call, STATUS_INVALID_ARGUMENT, "BAD_GUESTS",
            "there are fewer guests than tables; book fewer tables, or give the size of the whole party", &refusal);
        break;
    case RULE_HOURS: {
        uint64_t first = first_in_hours (call, sale);
        refusal.has_opens_ms = first != UINT64_MAX;
        refusal.opens_ms = refusal.has_opens_ms ? calendar_start_s (sale->head, first) * 1000 : 0;
        service_refuse (call, status, "SHUT",
            "it is shut at that time; choose one within its opening hours, or ask the provider", &refusal);
        break;
    }
    }
}

static void note_override (const struct service_call *customer, const struct sale *sale, enum rule rule)
{
    struct sale_overrides *overrides = customer->overrides;
    struct services_reply reply = {0};
    struct service_call refused = *customer;
    if ((overrides->rules & 1U << rule) != 0)
        return;
    refused.reply = &reply;
    refuse (&refused, sale, rule);
    overrides->rules |= 1U << rule;
    overrides->reasons[overrides->count++] = bytes_text (reply.reason);
}

/* A booking in the desk's own name is for somebody without an account, who is in no group and has no other bookings. */
static void note_overrides (struct service_call *call, struct sale sale)
{
    struct service_call customer = *call;
    customer.principal =
        (struct principal){.id = sale.head->offer, .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
    if (id_equal (sale.customer, &call->principal.id))
        sale.customer = &customer.principal.id;
    if (restriction_judge (&customer, &sale).kind != RESTRICTION_NONE)
        note_override (&customer, &sale, RULE_RESTRICTION);
    if ((sale.head->features & OFFER_HAS_GROUPS) != 0 && !sale_group_allows (&customer, &sale))
        note_override (&customer, &sale, RULE_GROUP);
    if (is_out_of_hours (&customer, &sale))
        note_override (&customer, &sale, RULE_HOURS);
}

bool sale_check (struct service_call *call, const struct sale *sale)
{
    if (sale->added != SALE_ADDS_NOTHING && !rights_may_buy (call))
        return false;
    enum rule rule = broken_rule (call, sale);
    if (rule != RULE_NONE)
        refuse (call, sale, rule);
    else if (call->overrides != NULL && is_seller (call, sale))
        note_overrides (call, *sale);
    return rule == RULE_NONE && !call->damaged;
}
