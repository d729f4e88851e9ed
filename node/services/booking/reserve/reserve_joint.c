#include "node/services/booking/reserve/reserve_joint.h"

#include "node/services/base/rights.h"
#include "node/services/base/rows.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/pricing/pricing.h"
#include "schemas/runtime/placement_hash.h"

#define ID_TIME_BYTES 6
#define SAME_TIME_MAX 128 /* reservations of one customer and millisecond among which a part is looked for */

static bool has_provider (struct joint_providers all, const struct id *provider)
{
    for (size_t i = 0; i < all.count; i++)
        if (id_equal (&all.list[i], provider))
            return true;
    return false;
}

static void add_providers (struct joint_providers *all, const struct id *providers, size_t count)
{
    for (size_t i = 0; i < count && all->count < RESERVATION_ITEMS_COUNT_MAX; i++)
        if (!has_provider (*all, &providers[i]))
            all->list[all->count++] = providers[i];
}

static struct joint_providers providers_besides (
    struct service_call *call, const struct reservation *record, const struct id *part)
{
    struct joint_providers all = {.list = service_alloc (call, RESERVATION_ITEMS_COUNT_MAX * sizeof *all.list)};
    struct offer_head head;
    add_providers (&all, record->rest.providers, record->rest.providers_count);
    for (size_t i = 0; i < record->items_count; i++)
        if (offer_head_load (call, &record->items[i].offer, &head))
            add_providers (&all, &head.provider, 1);
    for (size_t i = 0; i < record->parts_count; i++)
        if (!id_equal (&record->parts[i].reservation, part))
            add_providers (&all, record->parts[i].providers, record->parts[i].providers_count);
    return all;
}

struct joint_providers joint_providers (struct service_call *call, const struct reservation *record)
{
    return providers_besides (call, record, &record->reservation);
}

bool joint_find_joined (
    struct service_call *call, const struct reservation *before, const struct reservation *after, struct id *joined)
{
    if (call->rules < RULES_5 || before->state != RESERVE_STATE_CONFIRMED || after->state != RESERVE_STATE_CONFIRMED ||
        after->items_count + joint_items_elsewhere (after) < 2 || before->has_rest != after->has_rest)
        return false;
    const struct joint_providers were = joint_providers (call, before), are = joint_providers (call, after);
    for (size_t i = 0; i < are.count; i++)
        if (!has_provider (were, &are.list[i])) {
            *joined = are.list[i];
            return reserve_parts_within (after, before->items, before->items_count);
        }
    return false;
}

size_t joint_items_elsewhere (const struct reservation *record)
{
    size_t count = record->has_rest ? record->rest.items : record->has_whole;
    for (size_t i = 0; i < record->parts_count; i++)
        count += record->parts[i].items_count;
    return count;
}

struct reservation_rest joint_rest (struct service_call *call, const struct reservation *whole, const struct id *part)
{
    const struct joint_providers others = providers_besides (call, whole, part);
    struct reservation_rest rest = {.version = whole->version,
        .stage = whole->stage,
        .items = whole->items_count,
        .providers = others.list,
        .providers_count = others.count};
    for (size_t i = 0; i < whole->parts_count; i++)
        rest.items += id_equal (&whole->parts[i].reservation, part) ? 0 : whole->parts[i].items_count;
    rest.withdrawals = service_alloc (call, whole->answers_count * sizeof *rest.withdrawals);
    for (size_t i = 0; i < whole->answers_count; i++)
        if (whole->answers[i].kind == ANSWER_KIND_WITHDREW)
            rest.withdrawals[rest.withdrawals_count++] =
                (struct provider_withdrawal){whole->answers[i].provider, whole->answers[i].at_ms};
    return rest;
}

/* The whole's time, and the offer's place. The rest differs by the whole's version, so that a part which has left comes
 * back as another. The low 16 bits of the version go before the id's last four bytes, which keeps the whole's reference. */
struct id joint_part_id (const struct reservation *whole, const struct id *offer)
{
    const unsigned shift = 4;
    uint64_t version = whole->has_wanted ? 1 : whole->version;
    struct id part = whole->reservation;
    bytes_put_u32 (part.b + ID_TIME_BYTES, id_hash (offer));
    for (unsigned i = 0; i < 6; i++)
        part.b[ID_SIZE - 1 - (i + shift) % 6] ^= (uint8_t) (version >> (8 * i));
    return part;
}

struct id joint_waiting_part (const struct service_call *call, const struct reservation *whole, size_t i)
{
    uint32_t shards = call->config->shard_count;
    for (size_t k = 0; k < i; k++)
        if (placement_shard (id_hash (&whole->wanted[k].offer), shards) ==
            placement_shard (id_hash (&whole->wanted[i].offer), shards))
            return (struct id){{0}};
    return joint_part_id (whole, &whole->wanted[i].offer);
}

/* The customer's reservations here that can be the whole or one of its parts. */
static struct key prefix_of (const struct service_call *call, const struct id *whole, const struct id *customer)
{
    struct key prefix = key_entity (TABLE_CUSTOMER_RESERVATION, customer);
    key_bytes (&prefix, bytes_of (whole->b, service_is_local (call, whole) ? ID_SIZE : ID_TIME_BYTES));
    return prefix;
}

bool joint_load (
    struct service_call *call, const struct id *whole, const struct id *customer, struct reservation *booked)
{
    struct key prefix = prefix_of (call, whole, customer), at = {.len = 0};
    for (size_t seen = 0, mark = call->arena->used; seen < SAME_TIME_MAX && rows_next (call->state, prefix, &at);
         seen++) {
        const struct id id = rows_last_id (&at);
        if (reserve_load (call, &id, booked) && booked->state <= RESERVE_STATE_CONFIRMED &&
            id_equal (booked->has_whole ? &booked->whole : &id, whole))
            return true;
        call->arena->used = mark;
    }
    return false;
}

static bool can_succeed (const struct reserve_item *old, const struct reserve_item *item)
{
    return id_equal (&old->offer, &item->offer) && bytes_equal (old->rate_plan, item->rate_plan) &&
           reserve_item_quantity (item) <= reserve_item_quantity (old);
}

const struct reserve_item *joint_keep_agreed (struct service_call *call, const struct id *booking,
    const struct id *customer, const struct reserve_item *items, size_t count)
{
    struct reserve_item *kept = service_clone (call, items, count, 0, sizeof *kept);
    size_t mark = call->arena->used;
    struct reservation booked;
    size_t had = call->rules >= RULES_5 && joint_load (call, booking, customer, &booked) ? booked.items_count : 0;
    uint32_t paired = 0;
    for (size_t i = 0; i < had; i++) {
        const struct pricing_agreed agreed = pricing_item_agreed (booked.lines, booked.lines_count, i);
        size_t k = 0;
        while (k < count && (reserve_has_item (paired, k) || !can_succeed (&booked.items[i], &kept[k])))
            k++;
        paired |= UINT32_C (1) << k;
        if (k < count && agreed.is_agreed && !kept[k].has_agreed_price_minor) {
            kept[k].has_agreed_price_minor = true;
            kept[k].agreed_price_minor = agreed.price_minor;
        }
    }
    call->arena->used = mark;
    return kept;
}

static bool has_offer (const struct reservation *record, const struct id *offer)
{
    for (size_t i = 0; record != NULL && i < record->items_count; i++)
        if (id_equal (&record->items[i].offer, offer))
            return true;
    return false;
}

/* When a provider last withdrew from the record, or 0. */
static uint64_t withdrawal_ms (const struct reservation *record)
{
    uint64_t at_ms = 0;
    for (size_t i = 0; i < record->answers_count; i++)
        if (record->answers[i].kind == ANSWER_KIND_WITHDREW)
            at_ms = amount_max (at_ms, record->answers[i].at_ms);
    return at_ms;
}

/* A part ends with the items of the last provider that leaves it. It also ends when the customer drops it. */
static bool has_been_withdrawn (struct service_call *call, const struct reservation *record)
{
    for (size_t i = 0; record->has_whole && record->state > RESERVE_STATE_CONFIRMED && i < record->answers_count; i++)
        if (record->answers[i].kind == ANSWER_KIND_WITHDREW &&
            reserve_items_at (call, record, &record->answers[i].provider) != 0)
            return true;
    return false;
}

/* Whether the provider has been in a later part of the booking. */
static bool is_superseded (struct service_call *call, struct key prefix, const struct reservation *part)
{
    const struct id provider = offer_head_of (call, &part->items[0].offer).provider;
    const size_t mark = call->arena->used;
    struct key at = {.len = 0};
    bool found = false;
    for (size_t seen = 0; !found && seen < SAME_TIME_MAX && rows_next (call->state, prefix, &at);
         seen++, call->arena->used = mark) {
        const struct id id = rows_last_id (&at);
        struct reservation later;
        found = reserve_load (call, &id, &later) && later.has_whole && id_equal (&later.whole, &part->whole) &&
                later.created_ms > part->created_ms && reserve_items_at (call, &later, &provider) != 0;
    }
    return found;
}

void joint_find_withdrawn (struct service_call *call, struct reserve_basket *basket)
{
    struct key prefix = prefix_of (call, basket->replaces, &basket->customer), at = {.len = 0};
    uint64_t latest_ms = 0;
    struct reservation latest = {0};
    for (size_t seen = 0; call->rules >= RULES_6 && seen < SAME_TIME_MAX && rows_next (call->state, prefix, &at);
         seen++) {
        const struct id id = rows_last_id (&at);
        const size_t mark = call->arena->used;
        struct reservation record;
        if (!reserve_load (call, &id, &record) ||
            !id_equal (record.has_whole ? &record.whole : &id, basket->replaces) ||
            withdrawal_ms (&record) <= latest_ms) {
            call->arena->used = mark;
            continue;
        }
        latest_ms = withdrawal_ms (&record);
        latest = record;
    }
    if (latest_ms == 0)
        return;
    const bool has_left = has_been_withdrawn (call, &latest) && !is_superseded (call, prefix, &latest);
    basket->withdrawn = has_left ? latest.items : latest.withdrawn;
    basket->withdrawn_count = has_left ? latest.items_count : latest.withdrawn_count;
}

const struct reserve_item *joint_restore_agreed (struct service_call *call, const struct reserve_basket *basket,
    const struct reservation *old, const struct reserve_item *items, size_t count)
{
    struct reserve_item *restored = service_clone (call, items, count, 0, sizeof *restored);
    uint32_t paired = 0;
    for (size_t i = basket->withdrawn_count; i-- > 0;) {
        const struct reserve_item *was = &basket->withdrawn[i];
        if (has_offer (old, &was->offer) || has_offer (call->approved, &was->offer))
            continue; /* it is back already, or the provider has approved a price since */
        size_t k = 0;
        while (k < count &&
               (reserve_has_item (paired, k) || !can_succeed (was, &items[k]) || was->first != items[k].first ||
                   reserve_item_count (was) != reserve_item_count (&items[k]) || was->people < items[k].people))
            k++;
        paired |= UINT32_C (1) << k;
        if (k < count && !items[k].has_agreed_price_minor) {
            restored[k].has_agreed_price_minor = was->has_agreed_price_minor;
            restored[k].agreed_price_minor = was->agreed_price_minor;
        }
    }
    return restored;
}

/* ---- answers */

bool joint_put_answer (struct service_call *call, struct reservation *record, struct provider_answer answer)
{
    struct provider_answer *answers = service_alloc (call, (record->answers_count + 1) * sizeof *answers);
    size_t count = 0;
    for (size_t i = 0; i < record->answers_count; i++)
        if (!id_equal (&record->answers[i].provider, &answer.provider))
            answers[count++] = record->answers[i];
        else if (record->answers[i].at_ms > answer.at_ms ||
                 (record->answers[i].at_ms == answer.at_ms && record->answers[i].kind >= answer.kind))
            return false;
    answer.version = record->version + 1;
    answers[count++] = answer;
    record->has_answers = true;
    record->answers = answers + (count > RESERVATION_ANSWERS_COUNT_MAX);
    record->answers_count = count - (count > RESERVATION_ANSWERS_COUNT_MAX);
    return true;
}

void joint_answer (struct service_call *call, struct reservation *record, const struct reservation *items_of,
    enum answer_kind kind, struct bytes reason)
{
    for (size_t i = 0; i < items_of->items_count && call->rules >= RULES_5; i++)
        if (pricing_is_desk (call, &items_of->items[i].offer))
            (void) joint_put_answer (call, record,
                (struct provider_answer){.provider = offer_head_of (call, &items_of->items[i].offer).provider,
                    .kind = kind,
                    .at_ms = call->time_ms,
                    .has_reason = reason.len > 0,
                    .reason = reason});
}

void joint_forget_answers (struct service_call *call, const struct reservation *old, struct reservation *moved)
{
    if (call->rules < RULES_6 || old->answers_count == 0)
        return;
    const struct provider_answer *all = old->answers, *end = all + old->answers_count;
    const struct joint_providers were = joint_providers (call, old), are = joint_providers (call, moved);
    moved->answers = service_alloc (call, old->answers_count * sizeof *moved->answers);
    moved->answers_count = 0;
    for (const struct provider_answer *answer = all; answer < end; answer++) {
        const bool lapses = answer->kind == ANSWER_KIND_WITHDREW || !has_provider (were, &answer->provider);
        if (!lapses || !has_provider (are, &answer->provider))
            moved->answers[moved->answers_count++] = *answer;
    }
    moved->has_answers = moved->answers_count > 0;
}

bool joint_has_returned (struct service_call *call, const struct reservation *whole, const struct id *part,
    const struct provider_answer *answer)
{
    return call->rules >= RULES_6 && answer->kind == ANSWER_KIND_WITHDREW &&
           has_provider (providers_besides (call, whole, part), &answer->provider);
}

bool joint_has_offer (const struct reservation *record)
{
    for (size_t i = 0; i < record->answers_count; i++)
        if (record->answers[i].kind == ANSWER_KIND_OFFERED)
            return true;
    return false;
}

void joint_show (struct service_call *call, struct reservation *record, bool whole)
{
    if (call->rules < RULES_5 ||
        (record->items_count == 1 && !record->has_parts && !record->has_whole && !record->has_answers))
        return;
    const struct joint_providers all = joint_providers (call, record);
    struct provider_answer *shown = service_alloc (call, record->answers_count * sizeof *shown);
    size_t count = 0;
    record->has_providers = all.count > 1;
    record->providers = all.list;
    record->providers_count = all.count;
    for (size_t i = 0; i < record->answers_count; i++) {
        const struct provider_answer *answer = &record->answers[i];
        bool is_back = answer->kind == ANSWER_KIND_WITHDREW && record->state <= RESERVE_STATE_CONFIRMED &&
                       has_provider (all, &answer->provider);
        bool is_own = whole || (service_is_local (call, &answer->provider) &&
                                   rights_may (call, &answer->provider, RIGHT_BOOKINGS));
        shown[count] = *answer;
        shown[count].has_reason = answer->has_reason && is_own;
        count += !is_back && (is_own || answer->kind == ANSWER_KIND_WITHDREW);
    }
    record->has_answers = count > 0;
    record->answers = shown;
    record->answers_count = count;
}
