/* What a leader says to other shards, and what he logs of it. */
#include "node/services/booking/txn/txn_part.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/actor.h"
#include "node/services/base/rows.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/waiting.h"
#include "schemas/generated/log.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

void *txn_room (struct arena *arena, size_t size)
{
    void *memory = arena_alloc (arena, size);
    maitre_assert (memory != NULL);
    return memory;
}

struct bytes txn_encode (struct arena *arena, const struct codec_type *type, const void *value)
{
    size_t len = 0;
    uint8_t *out = txn_room (arena, type->encoded_max);
    enum status status = codec_encode (type, value, out, type->encoded_max, &len);
    maitre_assert (status == STATUS_OK);
    return bytes_of (out, len);
}

static uint32_t shard_of (const struct services_config *config, const struct id *id)
{
    return placement_shard (id_hash (id), config->shard_count);
}

/* ---- a transaction */

/* What `other` has to know: a part that the whole has no more has ended. */
struct txn_news txn_news_of (const struct reservation *reservation, const struct id *other)
{
    const struct reserve_event *last = &reservation->history[reservation->history_count - 1];
    bool was_held = reservation->state == RESERVE_STATE_HELD ||
                    (reservation->history_count > 1 && last[-1].state == RESERVE_STATE_HELD); /* confirmed in part */
    const struct reservation_part *part = reserve_parts_find (reservation->parts, reservation->parts_count, other);
    struct txn_news news = {.to = *other,
        .from = reservation->reservation,
        .version = reservation->version,
        .has_state = true,
        .state = reservation->state,
        .has_hold_expires_ms = reservation->has_hold_expires_ms,
        .hold_expires_ms = reservation->hold_expires_ms,
        .has_actor = true,
        .actor = last->actor,
        .has_taken = part != NULL,
        .taken = part != NULL ? part->attempt : 0,
        .fee_minor = fee_charged (reservation, reservation->has_whole ? NULL : other),
        .waived_minor = reservation->has_whole ? fee_waived (reservation, NULL) : 0};
    news.has_alone = news.alone =
        part != NULL && reservation->items_count + reservation->parts_count == 1 && !reservation->has_withdrawn;
    news.has_waived_minor = news.waived_minor > 0;
    news.has_fee_minor = news.fee_minor > 0 && !PLANTED (TXN_FEE_UNHEARD);
    if (part != NULL)
        contact_put_news (reservation, &news);
    if (!reservation->has_whole && part == NULL)
        news.state = reservation->state >= RESERVE_STATE_RELEASED ? reservation->state
                     : was_held                                   ? RESERVE_STATE_RELEASED
                                                                  : RESERVE_STATE_CANCELLED;
    return news;
}

static void act_as_customer (const struct reservation *whole, struct txn_prepare_request *common)
{
    const struct principal customer = reserve_customer_principal (whole);
    common->actor = actor_of (&customer);
}

static void read_move (struct service_call *call, const struct reservation *whole, struct txn_prepare_request *common)
{
    const struct reserve_move_request *request = call->request;
    if (request->automatic)
        act_as_customer (whole, common);
    for (size_t i = 0; i < whole->withdrawn_count && services_rules (call->state) >= RULES_6; i++)
        common->has_withdrawn = common->has_withdrawn || whole->withdrawn[i].has_agreed_price_minor;
    if (!common->has_withdrawn)
        return;
    common->withdrawn = whole->withdrawn;
    common->withdrawn_count = whole->withdrawn_count;
}

/* As its customer would ask for it now. */
static bool read_try (struct service_call *call, struct txn_prepare_request *common, struct reservation *whole,
    struct reserve_item **items, size_t *count)
{
    const struct txn_try_request *request = call->request;
    struct key key = key_entity (TABLE_RESERVATION, &request->reservation);
    if (!service_load (call, &key, &reservation_type, whole) || !whole->has_wanted)
        return false;
    act_as_customer (whole, common);
    common->customer = whole->customer;
    common->hold = common->has_answer_ms = true;
    common->answer_ms = WAITING_ANSWER_MS;
    *items = whole->wanted;
    *count = whole->wanted_count;
    return true;
}

/* The other shards refuse a customer who would wait in vain, for which they need the booking's currency. */
static void read_waitlist (struct service_call *call, const struct id *first_offer, struct txn_prepare_request *common)
{
    struct offer_head *head = txn_room (call->arena, sizeof *head);
    if (!offer_head_load (call, first_offer, head))
        return;
    common->has_waitlist_currency = true;
    common->waitlist_currency = bytes_of (head->currency, sizeof head->currency);
}

/* What is asked for: of whom, and which items. False when there is nothing to change. */
static bool read_call (struct service_call *call, struct txn_prepare_request *common, struct reservation *whole,
    struct reserve_item **items, size_t *count)
{
    if (call->method->request == &reserve_create_request_type) {
        const struct reserve_create_request *request = call->request;
        *whole = (struct reservation){.reservation = request->reservation};
        common->customer = request->has_customer ? request->customer : call->principal.id;
        common->hold = request->mode != RESERVE_MODE_BOOK;
        common->has_asks = common->asks = request->mode == RESERVE_MODE_REQUEST;
        common->has_pay_later = common->pay_later = request->pay_later;
        common->has_replaces = request->has_replaces;
        common->replaces = request->replaces;
        common->has_answer_ms = common->asks; /* a waiting list for what is free gives an ordinary hold */
        common->answer_ms = OFFER_ANSWER_TTL_MS_DEFAULT;
        if (request->mode == RESERVE_MODE_WAITLIST)
            read_waitlist (call, &request->items[0].offer, common);
        *items = request->items;
        *count = request->items_count;
        return true;
    }
    if (call->method->number == METHOD_NUMBER_TXN_TRY)
        return read_try (call, common, whole, items, count);
    struct id reservation;
    if (call->method->number == METHOD_NUMBER_RESERVE_CONFIRM) {
        const struct reserve_confirm_request *request = call->request;
        reservation = request->reservation;
        *items = request->items;
        *count = request->items_count;
    } else if (call->method->number == METHOD_NUMBER_RESERVE_REINSTATE) {
        reservation = ((const struct reserve_attend_request *) call->request)->reservation;
        common->has_reinstates = common->reinstates = true;
        *count = 0;
    } else {
        const struct reserve_move_request *request = call->request;
        maitre_assert (call->method->request == &reserve_move_request_type);
        reservation = request->reservation;
        common->has_waive_fee = request->has_waive_fee;
        common->waive_fee = request->waive_fee;
        common->has_as_if_paid = common->as_if_paid = request->as_if_paid;
        *items = request->items;
        *count = request->items_count;
    }
    struct key key = key_entity (TABLE_RESERVATION, &reservation);
    if (!service_load (call, &key, &reservation_type, whole) || whole->history_count == 0)
        return false;
    common->customer = whole->customer;
    common->hold = whole->state == RESERVE_STATE_HELD;
    common->has_pay_later = common->pay_later = common->hold && whole->pay_later;
    common->has_confirms = common->confirms = call->method->number == METHOD_NUMBER_RESERVE_CONFIRM;
    if (call->method->request == &reserve_move_request_type)
        read_move (call, whole, common);
    if (*count == 0)
        *count = reserve_deposit_all_items (call, whole, items);
    return true;
}

/* The part that the whole has in that shard already. */
static const struct reservation_part *part_in (
    const struct services_config *config, const struct reservation *whole, uint32_t shard)
{
    for (size_t i = 0; i < whole->parts_count; i++)
        if (shard_of (config, &whole->parts[i].reservation) == shard)
            return &whole->parts[i];
    return NULL;
}

/* A part in that shard which has left the whole with a fee or payments. It returns, so that these count as on one shard. */
static const struct id *former_part_in (struct service_call *call, const struct reservation *whole, uint32_t shard)
{
    for (size_t i = whole->fees_count; i-- > 0;)
        if (whole->fees[i].fee_minor > 0 && shard_of (call->config, &whole->fees[i].to) == shard)
            return &whole->fees[i].to;
    if (services_rules (call->state) < RULES_5)
        return NULL;
    for (struct key at = {.len = 0}; rows_next (call->state, key_entity (TABLE_PAID_PART, &whole->reservation), &at);) {
        const struct id part = rows_last_id (&at);
        if (shard_of (call->config, &part) == shard)
            return service_clone (call, &part, 1, 0, sizeof part);
    }
    return NULL;
}

static enum service_row add_billed (struct service_call *call, void *argument, const struct id *part)
{
    struct txn_billed *billed = argument;
    (void) call;
    for (size_t i = 0; i < billed->count; i++)
        if (id_equal (&billed->parts[i], part))
            return SERVICE_ROW_TAKEN;
    if (billed->count < TXN_BILLED_MAX)
        billed->parts[billed->count++] = *part;
    else
        billed->has_more = true;
    return SERVICE_ROW_TAKEN;
}

void txn_billed_parts (struct service_call *call, const struct reservation *whole, struct txn_billed *billed)
{
    struct key paid = key_entity (TABLE_PAID_PART, &whole->reservation);
    *billed = (struct txn_billed){0};
    for (size_t i = 0; i < whole->parts_count; i++)
        (void) add_billed (call, billed, &whole->parts[i].reservation);
    for (size_t i = 0; i < whole->fees_count; i++)
        if (!service_is_local (call, &whole->fees[i].to))
            (void) add_billed (call, billed, &whole->fees[i].to);
    (void) service_list (call, &(struct service_page){.limit = PAGE_SIZE_MAX}, &paid, false, add_billed, billed);
    for (size_t i = 0; i < billed->count; i++) {
        size_t at = 0;
        billed->shards[billed->shards_count] = shard_of (call->config, &billed->parts[i]);
        while (billed->shards[at] != billed->shards[billed->shards_count])
            at++;
        billed->shards_count += at == billed->shards_count;
    }
}

/* For pay.Bill. The questions carry the whole's news, which may not have arrived yet. */
static size_t ask_for_bills (struct service_call *call, uint64_t *version, struct txn_ask asks[TXN_PARTS_MAX])
{
    const struct pay_bill_request *request = call->request;
    struct txn_news *news = txn_room (call->arena, TXN_BILLED_MAX * sizeof *news);
    struct key key = key_entity (TABLE_RESERVATION, &request->about);
    struct reservation whole;
    struct txn_billed billed;
    size_t count = 0;
    if (!service_load (call, &key, &reservation_type, &whole) || whole.history_count == 0)
        return 0;
    *version = whole.version;
    txn_billed_parts (call, &whole, &billed);
    for (; count < billed.shards_count && count < TXN_PARTS_MAX; count++) {
        size_t news_count = 0;
        for (size_t i = 0; i < billed.count; i++)
            if (shard_of (call->config, &billed.parts[i]) == billed.shards[count])
                news[news_count++] = txn_news_of (&whole, &billed.parts[i]);
        asks[count] = txn_pass_on (billed.shards[count], news, news_count, call->arena);
        asks[count].method = METHOD_NUMBER_TXN_BILLS;
    }
    return count;
}

size_t txn_asks (const struct services_config *config, struct state *state, const struct txn_call *from,
    uint64_t attempt, uint64_t *version, struct arena *arena, struct txn_ask asks[TXN_PARTS_MAX])
{
    const struct principal *principal = &from->principal;
    struct service_call call = {
        .config = config, .state = state, .arena = arena, .method = from->method, .principal = *principal};
    struct txn_prepare_request common = {
        .attempt = attempt, .request_id = from->request_id, .actor = actor_of (principal)};
    struct reservation whole;
    struct reserve_item *items;
    size_t items_count, count = 0;
    bool taken[RESERVE_CREATE_REQUEST_ITEMS_COUNT_MAX] = {false};
    void *request = txn_room (arena, from->method->request->size);
    enum status status = codec_decode (from->method->request, from->body, CODEC_STRICT, arena, request, NULL);
    maitre_assert (status == STATUS_OK);
    call.request = request;
    *version = 0;
    if (from->method->number == METHOD_NUMBER_PAY_BILL)
        return ask_for_bills (&call, version, asks);
    if (!read_call (&call, &common, &whole, &items, &items_count))
        return 0;
    *version = whole.version;
    common.whole = whole.reservation;
    for (size_t i = 0; i < items_count; i++) {
        uint32_t shard = shard_of (config, &items[i].offer);
        if (taken[i] || shard == config->shard)
            continue;
        struct txn_prepare_request prepare = common;
        const struct reservation_part *part = part_in (config, &whole, shard);
        const struct id *present = part != NULL ? &part->reservation : former_part_in (&call, &whole, shard);
        prepare.part = present != NULL ? *present : joint_part_id (&whole, &items[i].offer);
        prepare.has_present = present != NULL;
        prepare.has_returns = prepare.returns = present != NULL && part == NULL;
        if (present != NULL)
            prepare.present = txn_news_of (&whole, present);
        prepare.items = txn_room (arena, items_count * sizeof *prepare.items);
        for (size_t k = i; k < items_count; k++) {
            if (shard_of (config, &items[k].offer) != shard)
                continue;
            taken[k] = true;
            prepare.items[prepare.items_count++] = items[k];
        }
        maitre_assert (count < TXN_PARTS_MAX);
        asks[count++] = (struct txn_ask){.shard = shard,
            .method = from->method->class == METHOD_READ ? METHOD_NUMBER_TXN_QUOTE : METHOD_NUMBER_TXN_PREPARE,
            .about = prepare.part,
            .body = txn_encode (arena, &txn_prepare_request_type, &prepare)};
    }
    return count;
}

/* What is sold out may be waited for, where nothing else is wrong, and nobody is asked to pay in vain. */
static int weight_of (const struct txn_answer *answer, uint64_t rules)
{
    if (answer->status == STATUS_OK)
        return 0;
    if (rules >= RULES_6 && bytes_equal (answer->reason, BYTES_LITERAL ("NOT_PAID")))
        return 1;
    return bytes_equal (answer->reason, BYTES_LITERAL ("SOLD_OUT")) ? 2 : 3;
}

/* The first of the weightiest. */
static const struct txn_answer *refusal_of (const struct txn_answer *answers, size_t count, uint64_t rules)
{
    const struct txn_answer *found = NULL;
    for (size_t i = 0; i < count; i++)
        if (weight_of (&answers[i], rules) > (found != NULL ? weight_of (found, rules) : 0))
            found = &answers[i];
    return found;
}

/* The first refusal's body, with the amounts that are due in the later shards. */
static struct bytes sum_unpaid (const struct txn_answer *first, const struct txn_answer *end, struct arena *arena)
{
    struct refusal sum, next;
    if (codec_decode (&refusal_type, first->body, CODEC_STRICT, arena, &sum, NULL) != STATUS_OK)
        return first->body;
    for (const struct txn_answer *answer = first + 1; answer < end; answer++)
        if (answer->status != STATUS_OK &&
            codec_decode (&refusal_type, answer->body, CODEC_STRICT, arena, &next, NULL) == STATUS_OK)
            reserve_unpaid_add (&sum, &next);
    return txn_encode (arena, &refusal_type, &sum);
}

struct bytes txn_votes (
    const struct txn_answer *answers, size_t count, uint64_t version, uint64_t rules, struct arena *arena)
{
    struct txn_votes votes = {
        .has_version = version > 0, .version = version, .parts = txn_room (arena, count * sizeof *votes.parts)};
    const struct txn_answer *refused = refusal_of (answers, count, rules);
    if (refused != NULL) {
        votes.has_refused = true;
        votes.refused = (struct txn_refusal){
            .status = refused->status, .reason = refused->reason, .message = refused->message, .body = refused->body};
        if (rules >= RULES_6 && bytes_equal (refused->reason, BYTES_LITERAL ("NOT_PAID")))
            votes.refused.body = sum_unpaid (refused, answers + count, arena);
    }
    for (size_t i = 0; i < count && refused == NULL; i++) {
        struct txn_prepare_reply reply;
        enum status status = codec_decode (&txn_prepare_reply_type, answers[i].body, CODEC_STRICT, arena, &reply, NULL);
        maitre_assert (status == STATUS_OK);
        reply.part.has_hold_until_ms = reply.part.has_hold_until_ms && rules >= RULES_6;
        votes.parts[votes.parts_count++] = reply.part;
    }
    return txn_encode (arena, &txn_votes_type, &votes);
}

struct txn_ask txn_pass_on (uint32_t shard, struct txn_news *news, size_t count, struct arena *arena)
{
    struct txn_follow_request request = {.news = news, .news_count = count};
    return (struct txn_ask){.shard = shard,
        .method = METHOD_NUMBER_TXN_FOLLOW,
        .about = news[0].to,
        .body = txn_encode (arena, &txn_follow_request_type, &request)};
}

struct txn_ask txn_give_up (
    const struct services_config *config, const struct id *part, uint64_t first, uint64_t last, struct arena *arena)
{
    struct txn_news news = {
        .to = *part, .from = *part, .has_attempt = true, .attempt = last, .has_taken = true, .taken = first};
    return txn_pass_on (shard_of (config, part), &news, 1, arena);
}

/* ---- doubts */

#define DOUBTS_MAX 64

struct doubts {
    struct id ids[DOUBTS_MAX];
    size_t count;
};

static bool doubt_visit (void *argument, struct bytes key, struct bytes value)
{
    struct doubts *doubts = argument;
    (void) value;
    if (key_read_id (key, 1, &doubts->ids[doubts->count]))
        doubts->count++;
    return doubts->count < DOUBTS_MAX;
}

size_t txn_doubts (const struct services_config *config, struct state *state, struct id *behind, uint64_t until_ms,
    struct arena *arena, struct txn_ask *asks, size_t max)
{
    struct service_call call = {.config = config, .state = state, .arena = arena};
    struct key from = key_entity (TABLE_PREPARED, behind), to = key_table (TABLE_PREPARED);
    struct doubts doubts = {.count = 0};
    size_t count = 0;
    key_bytes (&from, BYTES_LITERAL ("\0"));
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, doubt_visit, &doubts);
    *behind = doubts.count == DOUBTS_MAX ? doubts.ids[DOUBTS_MAX - 1] : (struct id){{0}};
    for (size_t i = 0; i < doubts.count && count < max; i++) {
        struct txn_prepared prepared;
        size_t mark = arena->used;
        bool due = txn_load (&call, &doubts.ids[i], &prepared) && prepared.since_ms <= until_ms;
        arena->used = mark; /* only its ids and numbers are needed */
        if (!due)
            continue;
        struct txn_settle_request request = {
            .whole = prepared.part.whole, .part = prepared.part.reservation, .attempt = prepared.attempt};
        asks[count++] = (struct txn_ask){.shard = shard_of (config, &request.whole),
            .method = METHOD_NUMBER_TXN_SETTLE,
            .about = request.part,
            .attempt = request.attempt,
            .body = txn_encode (arena, &txn_settle_request_type, &request)};
    }
    return count;
}
