/* Invariant 7 of calls.h: cancelling costs what the quote said for that time, and no fee exceeds the price. */
#include "schemas/generated/days.h"
#include "node/services/booking/stay/stay.h"
#include "test/calls/calls.h"

/* ---- offers that have all of it, which random requests seldom make */

static struct terms_charge random_charge (struct calls_world *world)
{
    static const struct terms_charge charges[] = {{TERMS_CHARGE_KIND_AMOUNT, 700}, {TERMS_CHARGE_KIND_PERCENT, 33},
        {TERMS_CHARGE_KIND_PERCENT, 100}, {TERMS_CHARGE_KIND_NIGHTS, 1}};
    return charges[calls_below (world, CALLS_COUNT (charges))];
}

/* Under cluster version 2 these calls are refused. */
static void add_room (struct calls_world *world, const struct calls_person *caller, const struct id *provider)
{
    uint64_t today = world->now_ms / CALLS_DAY_MS;
    struct cancel_step always = {.kind = TERMS_CHARGE_KIND_PERCENT, .value = 100};
    struct cancel_step steps[] = {{true, 120, TERMS_CHARGE_KIND_AMOUNT, 500}, {true, 72, TERMS_CHARGE_KIND_NIGHTS, 1},
        {true, calls_below (world, 72), TERMS_CHARGE_KIND_PERCENT, 75}};
    struct rate_plan saver = {.code = BYTES_LITERAL ("small"),
        .name = BYTES_LITERAL ("Saver"),
        .has_terms = true,
        .terms = {.has_cancellation = true, .cancellation = &always, .cancellation_count = 1}};
    struct put_offer_request room = {.offer = calls_new_id (world, id_hash (provider)),
        .provider = *provider,
        .kind = OFFER_KIND_ROOM,
        .name = BYTES_LITERAL ("Room"),
        .price_minor = 3333,
        .currency = BYTES_LITERAL ("GBP"),
        .has_bucket_kind = true,
        .bucket_kind = BUCKET_KIND_NIGHT,
        .first_bucket = today,
        .last_bucket = today + 400,
        .capacity = 12,
        .has_rate_plans = true,
        .rate_plans = &saver,
        .rate_plans_count = 1,
        .has_terms = true,
        .terms = {.has_cancellation = true, .cancellation = steps, .cancellation_count = CALLS_COUNT (steps)}};
    room.terms.has_deposit = calls_chance (world, 40);
    room.terms.deposit = random_charge (world);
    room.terms.has_no_show = calls_chance (world, 70);
    room.terms.no_show = random_charge (world);
    struct calls_call put = {
        .method = method_by_number (METHOD_NUMBER_CATALOG_PUT_OFFER), .caller = caller, .request = &room};
    calls_send (world, &put);
    for (unsigned i = 0; i < 3; i++) {
        struct set_days_request days = {.offer = room.offer,
            .first_day = today + calls_below (world, 9),
            .has_price_minor = true,
            .price_minor = 4999,
            .has_closed = i == 0,
            .closed = i == 0,
            .has_closed_to_arrival = i == 1,
            .closed_to_arrival = i == 1,
            .has_min_stay = i == 2,
            .min_stay = 2};
        struct calls_call set = {
            .method = method_by_number (METHOD_NUMBER_CATALOG_SET_DAYS), .caller = caller, .request = &days};
        calls_send (world, &set);
    }
}

void calls_add_terms (struct calls_world *world, const struct calls_person *caller)
{
    for (size_t i = 0, known = world->known_count; i < known; i++)
        if (world->known[i].table == TABLE_PROVIDER && calls_chance (world, 70))
            add_room (world, caller, &world->known[i].id);
}

/* ---- checks */

/* Asks what cancelling would cost at that time. That is a read, so the world's clock can be put back. */
static void probe (struct calls_world *world, const struct calls_call *done, const struct id *id, uint64_t time_ms,
    const uint64_t *fee_minor)
{
    struct reserve_cancel_request request = {.reservation = *id};
    struct calls_call quote = {
        .method = method_by_number (METHOD_NUMBER_RESERVE_QUOTE_CANCEL), .caller = done->caller, .request = &request};
    struct reserve_quote_reply reply;
    uint64_t now_ms = world->now_ms;
    world->now_ms = time_ms;
    calls_send (world, &quote);
    world->now_ms = now_ms;
    if (fee_minor == NULL) {
        if (quote.reply.status == STATUS_OK)
            calls_fail ("a customer can cancel after the last period of their quote", id);
        return;
    }
    if (quote.reply.status != STATUS_OK)
        calls_fail ("a customer cannot cancel in a period of their quote", id);
    enum status status =
        codec_decode (&reserve_quote_reply_type, quote.reply.body, CODEC_STRICT, &world->step_arena, &reply, NULL);
    maitre_assert (status == STATUS_OK);
    if (reply.fee_minor != *fee_minor)
        calls_fail ("cancelling costs another fee than the quote named for that time", id);
}

bool calls_is_only_customer (struct calls_world *world, const struct calls_person *person)
{
    for (size_t i = 0; i < world->known_count; i++)
        if (world->known[i].table == TABLE_PROVIDER && calls_role_at (world, &world->known[i].id, person) != 0)
            return false;
    return person->principal.roles == ROLE_CUSTOMER && person->principal.kind != PRINCIPAL_KIND_API_KEY;
}

void calls_check_periods (struct calls_world *world, const struct calls_call *done, const struct id *id,
    const struct reserve_quote_reply *quoted)
{
    uint64_t from_ms = world->now_ms;
    if (quoted->deposit_minor > quoted->total_minor || quoted->no_show_minor > quoted->total_minor)
        calls_fail ("a deposit or a no-show costs more than the total", id);
    if (quoted->stage != RESERVE_STAGE_CONFIRMED || !calls_is_only_customer (world, done->caller))
        return;
    for (size_t i = 0; i < quoted->cancellation_count; i++) {
        const struct reserve_cancel_period *period = &quoted->cancellation[i];
        if (period->fee_minor > quoted->total_minor)
            calls_fail ("a quote names a cancellation fee above its total", id);
        probe (world, done, id, from_ms, &period->fee_minor);
        if (!period->has_ends_ms)
            return;
        probe (world, done, id, period->ends_ms - 1, &period->fee_minor);
        from_ms = period->ends_ms;
    }
    probe (world, done, id, from_ms, NULL);
}

static uint64_t no_show_fees (const struct reservation *booking)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < booking->stays_count; i++)
        sum += booking->stays[i].no_show_fee_minor;
    return sum;
}

/* A provider's fees fall only by the hand of its desk, or when nights come back. Parts in other shards report theirs. */
static void check_waivers (struct calls_world *world, const struct reservation *before, const struct reservation *after)
{
    if (before->has_whole && before->state == RESERVE_STATE_CANCELLED &&
        after->version - after->updates > before->version - before->updates)
        return; /* it was reinstated or has returned, by the call that prepared it */
    for (size_t i = 0; i < before->fees_count; i++) {
        const struct id *to = &before->fees[i].to;
        const struct provider *provider = calls_load (world, TABLE_PROVIDER, to);
        if (fee_of (after, to) >= fee_of (before, to) || provider == NULL || !provider->has_members ||
            ((before->has_commitments || before->has_change_fees) && after->updates == before->updates))
            continue;
        uint64_t role = world->cause != NULL ? calls_role_at (world, to, world->cause->caller) : 0;
        if (world->cause == NULL ||
            (role != MEMBER_ROLE_OWNER && role != MEMBER_ROLE_STAFF && !calls_is_operator (world->cause->caller)))
            calls_fail ("somebody who is not its provider's desk lowers a fee", &after->reservation);
    }
}

void calls_check_terms (struct calls_shard *shard, const struct calls_change *change)
{
    if (change->key.data[0] != TABLE_RESERVATION || change->before.data == NULL || change->after.data == NULL)
        return;
    const struct reservation *before = calls_decode (shard->world, &reservation_type, change->before),
                             *after = calls_decode (shard->world, &reservation_type, change->after);
    check_waivers (shard->world, before, after);
    if (!before->has_stays && !after->has_stays)
        return;
    /* A part may hear of a move and of the cancellation after it in one entry. */
    if (!after->has_whole && after->updates == before->updates &&
        after->fee_minor > before->fee_minor + before->total_minor)
        calls_fail ("a fee is higher than the price", &after->reservation);
    if (no_show_fees (after) > after->total_minor && no_show_fees (after) != no_show_fees (before))
        calls_fail ("a no-show fee is higher than the price", &after->reservation);
    for (size_t i = 0; after->state == RESERVE_STATE_CONFIRMED && i < after->items_count; i++)
        for (size_t k = 0; k < after->stays_count; k++)
            if (after->stays[k].has_no_show_fee_minor && stay_of_item (after, i) == &after->stays[k] &&
                (after->has_stages ? after->stages[i] : after->stage) != RESERVE_STAGE_NO_SHOW)
                calls_fail ("a guest who is no no-show owes a no-show fee", &after->reservation);
}
