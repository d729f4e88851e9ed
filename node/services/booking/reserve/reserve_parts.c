#include "node/services/booking/reserve/reserve_parts.h"

#include <stdio.h>

#include "node/services/base/rights.h"
#include "node/services/base/rows.h"
#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "schemas/generated/txn.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

#define PARTS_MAX RESERVATION_PARTS_COUNT_MAX

static_assert (TXN_VOTES_PARTS_COUNT_MAX == PARTS_MAX, "each part of a reservation has a vote");

uint32_t reserve_parts_shard_of (const struct service_call *call, const struct id *id)
{
    return placement_shard (id_hash (id), call->config->shard_count);
}

/* ---- before it is made */

static void refuse_as_there (struct service_call *call, const struct txn_refusal *refused)
{
    struct refusal refusal;
    char *text = service_zero (call, refused->reason.len + 1), *message = service_zero (call, refused->message.len + 1);
    memcpy (text, refused->reason.data, refused->reason.len);
    memcpy (message, refused->message.data, refused->message.len);
    bool reads = codec_decode (&refusal_type, refused->body, CODEC_STRICT, call->arena, &refusal, NULL) == STATUS_OK;
    if (call->rules < RULES_5)
        refusal.has_provider = refusal.has_about = refusal.has_provider_due_minor = false;
    service_refuse (call, (enum status) refused->status, text, message, reads ? &refusal : NULL);
}

static void refuse_many (struct service_call *call)
{
    struct refusal refusal = {
        .has_field = true, .field = BYTES_LITERAL ("items"), .has_limit = true, .limit = PARTS_MAX + 1};
    service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY_SHARDS",
        "the offers are on more shards than one reservation may take from; make several reservations", &refusal);
}

static size_t count_others (const struct service_call *call, const struct reserve_item *items, size_t count)
{
    size_t shards = 0;
    for (size_t i = 0; i < count; i++) {
        size_t same = 0;
        while (same < i &&
               reserve_parts_shard_of (call, &items[same].offer) != reserve_parts_shard_of (call, &items[i].offer))
            same++;
        shards += same == i && !service_is_local (call, &items[i].offer);
    }
    return shards;
}

bool reserve_parts_spread (struct service_call *call, const struct reserve_item *items, size_t count)
{
    size_t others = count_others (call, items, count);
    return others > 0 && others <= PARTS_MAX;
}

bool reserve_parts_many (struct service_call *call, const struct reserve_item *items, size_t count)
{
    return count_others (call, items, count) > PARTS_MAX;
}

bool reserve_parts_open (struct service_call *call, const struct reserve_item *items, size_t count, bool waits,
    struct reserve_shares *shares)
{
    struct txn_votes votes;
    *shares = (struct reserve_shares){.items = items, .count = count};
    if (reserve_parts_many (call, items, count)) {
        refuse_many (call);
        return false;
    }
    if (call->prepared.len == 0)
        return true;
    if (codec_decode (&txn_votes_type, call->prepared, CODEC_STRICT, call->arena, &votes, NULL) != STATUS_OK) {
        service_damage (call);
        return false;
    }
    shares->sold_out = waits && votes.has_refused && bytes_equal (votes.refused.reason, BYTES_LITERAL ("SOLD_OUT"));
    bool is_sale =
        call->method->number == METHOD_NUMBER_RESERVE_CREATE || call->method->number == METHOD_NUMBER_RESERVE_MOVE;
    bool is_unpaid = bytes_equal (votes.refused.reason, BYTES_LITERAL ("NOT_PAID"));
    struct refusal unpaid;
    if (is_unpaid && call->rules >= RULES_6 && (is_sale || call->method->number == METHOD_NUMBER_RESERVE_CONFIRM) &&
        codec_decode (&refusal_type, votes.refused.body, CODEC_STRICT, call->arena, &unpaid, NULL) == STATUS_OK) {
        shares->unpaid = service_clone (call, &unpaid, 1, 0, sizeof unpaid);
    } else if (is_sale && !waits && (is_unpaid || bytes_equal (votes.refused.reason, BYTES_LITERAL ("SOLD_OUT")))) {
        shares->lacks = service_clone (call, &votes.refused, 1, 0, sizeof votes.refused);
    } else if (votes.has_refused && !shares->sold_out) {
        refuse_as_there (call, &votes.refused);
        return false;
    }
    struct reserve_item *own = service_alloc (call, count * sizeof *own);
    shares->wanted = service_alloc (call, count * sizeof *own);
    shares->count = 0;
    for (size_t i = 0; i < count; i++)
        if (service_is_local (call, &items[i].offer))
            own[shares->count++] = items[i];
        else
            shares->wanted[shares->wanted_count++] = items[i];
    shares->items = own;
    shares->parts = votes.parts;
    shares->parts_count = votes.parts_count;
    shares->version = votes.version;
    call->order = &call->request_id;
    return true;
}

bool reserve_parts_lack_nothing (
    struct service_call *call, const struct reserve_shares *shares, const struct reservation *wanted)
{
    if ((shares->lacks != NULL || shares->unpaid != NULL) && !reserve_units_check (call, wanted))
        return false;
    if (shares->lacks != NULL)
        refuse_as_there (call, shares->lacks);
    return shares->lacks == NULL;
}

void reserve_parts_renumber (struct service_call *call, const struct reserve_item *sent, size_t count, size_t added)
{
    static const char start[] = "items[";
    struct refusal refusal;
    if (call->rules < RULES_6 || !call->answered || call->damaged || call->reply->status == STATUS_OK ||
        codec_decode (&refusal_type, call->reply->body, CODEC_STRICT, call->arena, &refusal, NULL) != STATUS_OK ||
        !refusal.has_offer || refusal.field.len < sizeof start ||
        memcmp (refusal.field.data, start, strlen (start)) != 0)
        return;
    char *field = service_zero (call, refusal.field.len + 1), *rest = field + strlen (start), digits[8];
    memcpy (field, refusal.field.data, refusal.field.len);
    size_t index = 0;
    for (; *rest >= '0' && *rest <= '9'; rest++)
        index = 10 * index + (size_t) (*rest - '0');
    const uint32_t shard = reserve_parts_shard_of (call, &refusal.offer);
    refusal.field = BYTES_LITERAL ("items");
    for (size_t i = 0, in_shard = added; i < count; i++)
        if ((call->prepared.len == 0 || reserve_parts_shard_of (call, &sent[i].offer) == shard) &&
            in_shard++ == index) {
            (void) snprintf (digits, sizeof digits, "%u", (unsigned) i);
            refusal.field = bytes_text (service_text (call, start, digits, rest, NULL, NULL, NULL));
        }
    call->answered = false;
    service_refuse (call, call->reply->status, call->reply->reason, call->reply->message, &refusal);
}

void reserve_parts_doubt (struct service_call *call)
{
    service_refuse (call, STATUS_ABORTED, "IN_DOUBT",
        "the reservation is being changed together with another shard; send the same request id again", NULL);
    call->in_doubt = true;
    call->reply->retry_after_ms = 10;
}

bool reserve_parts_are_decided (struct service_call *call, reserve_item_test *matters, const void *argument)
{
    struct key at = {.len = 0};
    bool undecided = false;
    for (size_t mark = call->arena->used; !undecided && rows_next (call->state, key_table (TABLE_PREPARED), &at);) {
        struct txn_prepared prepared;
        size_t items = service_load (call, &at, &txn_prepared_type, &prepared) ? prepared.part.items_count : 0;
        for (size_t i = 0; i < items; i++)
            undecided = undecided || matters (call, argument, &prepared.part, i);
        call->arena->used = mark;
    }
    if (undecided)
        reserve_parts_doubt (call);
    return !undecided;
}

bool reserve_parts_open_move (struct service_call *call, const struct reservation *old, bool whole,
    const struct reserve_item *items, size_t count, struct reserve_shares *shares)
{
    if (!reserve_parts_open (call, items, count, false, shares))
        return false;
    if (!whole) {
        shares->parts = old->parts;
        shares->parts_count = old->parts_count;
    } else if ((old->has_parts || call->prepared.len > 0) &&
               (call->prepared.len == 0 || shares->version != old->version)) {
        reserve_parts_doubt (call); /* it has changed since the others were asked */
        return false;
    }
    return true;
}

const struct reservation_part *reserve_parts_find (
    const struct reservation_part *parts, size_t count, const struct id *reservation)
{
    for (size_t i = 0; i < count; i++)
        if (id_equal (&parts[i].reservation, reservation))
            return &parts[i];
    return NULL;
}

bool reserve_parts_move_fee (struct service_call *call, const struct reservation *old,
    const struct reserve_shares *shares, bool waive, struct reservation *charged)
{
    struct reservation gone = *old;
    struct reservation_part *left = service_alloc (call, old->parts_count * sizeof *left);
    gone.parts = left;
    gone.parts_count = 0;
    for (size_t i = 0; i < old->parts_count; i++)
        if (reserve_parts_find (shares->parts, shares->parts_count, &old->parts[i].reservation) == NULL)
            left[gone.parts_count++] = old->parts[i];
    for (size_t i = 0; i < shares->parts_count; i++) {
        fee_add (call, charged,
            (struct reservation_fee){.to = shares->parts[i].reservation,
                .cause = FEE_CAUSE_CHANGE,
                .fee_minor = shares->parts[i].fee_minor});
        shares->parts[i].has_fee_minor = false;
    }
    return reserve_parts_fee (call, &gone, FEE_CAUSE_CHANGE, waive, charged);
}

void reserve_parts_limit (struct hold_limits *limits, const struct reservation_part *parts, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        limits->usual_ms = parts[i].usual_ms < limits->usual_ms ? parts[i].usual_ms : limits->usual_ms;
        limits->most_ms = parts[i].most_ms < limits->most_ms ? parts[i].most_ms : limits->most_ms;
    }
}

void reserve_parts_wait (const struct offer_head *heads, uint64_t answer_ms, struct reservation_part *part)
{
    struct hold_limits limits = HOLD_LIMITS_NONE;
    for (size_t i = 0; i < part->items_count; i++)
        hold_limit_answer (&limits, &heads[i], answer_ms);
    part->usual_ms = limits.usual_ms;
    part->most_ms = limits.most_ms;
}

uint64_t reserve_parts_total (const struct reservation *reservation)
{
    uint64_t total = 0; /* which was added without an overflow before */
    for (size_t i = 0; reservation->has_parts && i < reservation->parts_count; i++)
        total += reservation->parts[i].total_minor;
    return total;
}

size_t reserve_parts_count_rates (size_t rates, size_t items)
{
    return rates > 0 ? rates : items;
}

bool reserve_parts_add (struct service_call *call, const struct reserve_shares *shares, struct reservation *reservation)
{
    size_t rates = reserve_parts_count_rates (reservation->rates_count, reservation->items_count);
    size_t lines = reservation->has_lines ? reservation->lines_count : rates;
    for (size_t i = 0; i < shares->parts_count; i++) {
        const struct reservation_part *part = &shares->parts[i];
        rates += reserve_parts_count_rates (part->rates_count, part->items_count);
        lines += part->lines_count;
        if (!bytes_equal (part->currency, reservation->currency)) {
            service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
                "the offers have different currencies; make one reservation for each", "items");
            return false;
        }
        if (__builtin_add_overflow (reservation->total_minor, part->total_minor, &reservation->total_minor)) {
            service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE",
                "the total is larger than can be charged; make several reservations", "items");
            return false;
        }
    }
    if (rates > RESERVATION_RATES_COUNT_MAX || lines > RESERVE_PRICE_LINES_MAX) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY_PRICES",
            "the items have more different prices than one reservation keeps; make several reservations", "items");
        return false;
    }
    reservation->has_parts = shares->parts_count > 0;
    reservation->parts = shares->parts;
    reservation->parts_count = shares->parts_count;
    return true;
}

/* ---- what a part says of itself */

static bool has_provider (const struct reservation_part *part, const struct id *provider)
{
    for (size_t i = 0; i < part->providers_count; i++)
        if (id_equal (&part->providers[i], provider))
            return true;
    return false;
}

/* Numbers are for the part's own desk. The other shard may be at cluster version 3, which has none. */
static struct reserve_item *without_numbers (struct service_call *call, const struct reserve_item *items, size_t count)
{
    struct reserve_item *copies = service_clone (call, items, count, 0, sizeof *copies);
    for (size_t i = 0; i < count; i++)
        copies[i].has_number = false;
    return copies;
}

void reserve_parts_describe (struct service_call *call, const struct reservation *part, const struct offer_head *heads,
    uint64_t attempt, struct reservation_part *described)
{
    struct hold_limits limits = HOLD_LIMITS_NONE;
    *described = (struct reservation_part){
        .reservation = part->reservation,
        .attempt = attempt,
        .items = without_numbers (call, part->items, part->items_count),
        .items_count = part->items_count,
        .prices_minor = part->prices_minor,
        .prices_minor_count = part->prices_minor_count,
        .has_rates = part->has_rates,
        .rates = part->rates,
        .rates_count = part->rates_count,
        .has_freed = part->has_freed,
        .freed = without_numbers (call, part->freed, part->freed_count),
        .freed_count = part->freed_count,
        .total_minor = part->total_minor,
        .currency = part->currency,
        .has_version = part->version > 0,
        .version = part->version,
        .providers = service_alloc (call, part->items_count * sizeof (struct id)),
    };
    for (size_t i = 0; i < part->items_count; i++) {
        hold_limit (&limits, &heads[i]);
        if (!has_provider (described, &heads[i].provider))
            described->providers[described->providers_count++] = heads[i].provider;
    }
    described->late = service_alloc (call, STAY_STEPS_MAX * sizeof *described->late);
    described->late_count = stay_steps (call, part, described->late);
    reserve_deposit_describe (call, part, described);
    reserve_price_describe (call, part, described);
    described->usual_ms = limits.usual_ms;
    described->most_ms = limits.most_ms;
    if (part->state == RESERVE_STATE_HELD && call->rules >= RULES_6 && !call->is_trial) {
        const uint64_t until_ms = hold_deadline (call, part->items, part->items_count, UINT64_MAX);
        described->has_hold_until_ms = until_ms != UINT64_MAX;
        described->hold_until_ms = described->has_hold_until_ms ? until_ms : 0;
    }
    described->has_ends_ms = true;
    described->ends_ms = contact_retention_items_end (call, part);
    if (part->stage <= RESERVE_STAGE_CONFIRMED && !part->has_stages)
        return;
    described->has_stages = true;
    described->stages = service_alloc (call, part->items_count * sizeof *described->stages);
    for (size_t i = 0; i < part->items_count; i++)
        described->stages[described->stages_count++] = reserve_item_stage (part, i);
}

/* ---- a reservation that has parts, or is one */

bool reserve_parts_fee (struct service_call *call, const struct reservation *booked, enum fee_cause cause, bool waive,
    struct reservation *charged)
{
    bool desk = service_is_operator (call);
    for (size_t i = 0; booked->has_parts && i < booked->parts_count; i++) {
        const struct reservation_part *part = &booked->parts[i];
        uint64_t left = part->total_minor; /* older steps may exceed the price */
        for (size_t k = 0; k < part->late_count; k++) {
            if (part->late[k].from_ms > call->time_ms)
                continue;
            if (waive && !fee_check_waiver (call, desk))
                return false;
            if (part->late[k].fee_minor == 0 && !desk) {
                stay_refuse_closed (call, &part->items[0].offer, part->items[0].first);
                return false;
            }
            left = amount_less (left, waive ? 0 : part->late[k].fee_minor);
        }
        fee_add (call, charged,
            (struct reservation_fee){.to = part->reservation, .cause = cause, .fee_minor = part->total_minor - left});
    }
    return true;
}

bool reserve_parts_within (const struct reservation *whole, const struct reserve_item *items, size_t count)
{
    for (size_t i = 0; i < count; i++)
        for (uint64_t bucket = items[i].first; bucket - items[i].first < reserve_item_count (&items[i]); bucket++) {
            const struct id *offer = &items[i].offer;
            uint64_t has = reserve_units_in (whole->items, whole->items_count, offer, bucket);
            for (size_t k = 0; k < whole->parts_count; k++)
                has += reserve_units_in (whole->parts[k].items, whole->parts[k].items_count, offer, bucket);
            if (reserve_units_in (items, count, offer, bucket) > has)
                return false;
        }
    return true;
}

/* The rates of items that have one price each. */
static size_t put_rates (struct reserve_rate *out, const struct reserve_rate *rates, size_t rates_count,
    const struct reserve_item *items, const uint64_t *prices, size_t items_count)
{
    for (size_t i = 0; i < rates_count; i++)
        out[i] = rates[i];
    for (size_t i = 0; rates_count == 0 && i < items_count; i++)
        out[i] = (struct reserve_rate){.offer = items[i].offer,
            .first = items[i].first,
            .count = reserve_item_count (&items[i]),
            .quantity = reserve_item_quantity (&items[i]),
            .price_minor = prices[i]};
    return reserve_parts_count_rates (rates_count, items_count);
}

/* How far everything is, one after the other. */
static void show_stages (struct service_call *call, struct reservation *shown, const struct reservation *stored)
{
    uint64_t *stages = service_alloc (call, shown->items_count * sizeof *stages);
    size_t count = 0;
    for (; count < stored->items_count; count++)
        stages[count] = reserve_item_stage (stored, count);
    for (size_t i = 0; i < stored->parts_count; i++)
        for (size_t k = 0; k < stored->parts[i].items_count; k++)
            stages[count++] = stored->parts[i].has_stages ? stored->parts[i].stages[k] : stored->state;
    maitre_assert (count == shown->items_count);
    reserve_stages_put (shown, stages);
}

/* Of what it waits for: what it costs elsewhere is known when it is free. */
static void show_wanted (struct service_call *call, struct reservation *waiting)
{
    size_t own = waiting->items_count, count = own + waiting->wanted_count;
    struct reserve_item *items = service_alloc (call, count * sizeof *items);
    uint64_t *prices = service_zero (call, count * sizeof *prices);
    maitre_assert (count <= RESERVATION_ITEMS_COUNT_MAX);
    memcpy (items, waiting->items, own * sizeof *items);
    memcpy (items + own, waiting->wanted, waiting->wanted_count * sizeof *items);
    memcpy (prices, waiting->prices_minor, own * sizeof *prices);
    waiting->items = items;
    waiting->prices_minor = prices;
    waiting->items_count = waiting->prices_minor_count = count;
}

void reserve_parts_show (struct service_call *call, struct reservation *reservation)
{
    contact_metadata_show_reservation (call, reservation);
    contact_show_reservation (reservation);
    if (reservation->has_wanted)
        show_wanted (call, reservation);
    const struct reservation stored = *reservation;
    if (!reservation->has_parts)
        return;
    reserve_freed_show (call, reservation);
    size_t count = reservation->items_count;
    struct reserve_item *items = service_alloc (call, RESERVATION_ITEMS_COUNT_MAX * sizeof *items);
    uint64_t *prices = service_alloc (call, RESERVATION_ITEMS_COUNT_MAX * sizeof *prices);
    struct reserve_rate *rates = service_alloc (call, RESERVATION_RATES_COUNT_MAX * sizeof *rates);
    if (count > 0) {
        memcpy (items, reservation->items, count * sizeof *items);
        memcpy (prices, reservation->prices_minor, count * sizeof *prices);
    }
    size_t rates_count = put_rates (rates, reservation->rates, reservation->rates_count, items, prices, count);
    for (size_t i = 0; i < reservation->parts_count; i++) {
        const struct reservation_part *part = &reservation->parts[i];
        maitre_assert (count + part->items_count <= RESERVATION_ITEMS_COUNT_MAX);
        memcpy (items + count, part->items, part->items_count * sizeof *items);
        memcpy (prices + count, part->prices_minor, part->items_count * sizeof *prices);
        rates_count += put_rates (
            rates + rates_count, part->rates, part->rates_count, part->items, part->prices_minor, part->items_count);
        reservation->hours =
            service_clone (call, reservation->hours, reservation->hours_count, part->hours_count, sizeof *part->hours);
        for (size_t k = 0; k < part->hours_count; k++)
            reservation->hours[reservation->hours_count++] =
                (struct sold_hours){count + part->hours[k].item, part->hours[k].day_period};
        reservation->has_hours = reservation->hours_count > 0;
        reservation->more_items = service_clone (
            call, reservation->more_items, reservation->more_items_count, part->more_items_count, sizeof *items);
        for (size_t k = 0; k < part->more_items_count; k++)
            reservation->more_items[reservation->more_items_count++] = part->more_items[k];
        reservation->has_more_items = reservation->more_items_count > 0;
        count += part->items_count;
    }
    reservation->items = items;
    reservation->prices_minor = prices;
    reservation->items_count = reservation->prices_minor_count = count;
    reservation->has_rates = rates_count > count;
    reservation->rates = rates;
    reservation->rates_count = reservation->has_rates ? rates_count : 0;
    if (stored.state == RESERVE_STATE_CONFIRMED || stored.stage == RESERVE_STAGE_REQUESTED)
        show_stages (call, reservation, &stored);
}

bool reserve_parts_decided (struct service_call *call, const struct id *part)
{
    struct key key = key_entity (TABLE_PREPARED, part);
    if (!service_exists (call, &key))
        return true;
    reserve_parts_doubt (call);
    return false;
}

bool reserve_parts_allow (struct service_call *call, const struct reservation *reservation)
{
    if (reservation->has_whole && !reserve_parts_decided (call, &reservation->reservation))
        return false;
    if (!reservation->has_whole ||
        reserve_has_right (call, reservation->items, reservation->items_count, RIGHT_BOOKINGS))
        return true;
    char whole[ID_TEXT_LEN + 1];
    id_format (&reservation->whole, whole);
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "PART_OF_ANOTHER",
        service_text (call, "this is a part of reservation ", whole, "; change that one", NULL, NULL, NULL),
        "reservation");
    return false;
}
