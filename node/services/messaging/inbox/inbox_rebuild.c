/* Derives the inbox index from the records: once after an upgrade, and for the consistency check. */
#include "node/services/messaging/inbox/inbox.h"

#include "node/services/base/rows.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/messaging/message/message.h"
#include "node/services/ordering/order/order.h"
#include "node/services/ordering/order/order_lookup.h"

#define BACKFILL_ROWS 250

/* In the order of their tags. Each key ends with the id of a record. */
static const enum table sources[] = {TABLE_RESERVATION, TABLE_CONVERSATION, TABLE_PAYMENT_STEP, TABLE_ORDER_OPEN};

struct expected {
    struct inbox_row rows[RESERVATION_ITEMS_COUNT_MAX];
    size_t count;
    uint64_t since_ms;
};

static bool next_source (struct state *state, struct key *at)
{
    for (size_t i = 0; i < sizeof sources / sizeof *sources; i++)
        if (rows_next (state, key_table (sources[i]), at))
            return true;
    return false;
}

static struct expected rows_of (struct service_call *call, const struct key *source)
{
    const struct id id = rows_last_id (source);
    size_t mark = call->arena->used;
    struct expected found = {0};
    struct reservation request;
    struct conversation conversation;
    struct payment payment;
    struct order order;
    if (source->b[0] == TABLE_RESERVATION && reserve_load (call, &id, &request)) {
        found.since_ms = request.created_ms;
        for (size_t i = 0; request.state == RESERVE_STATE_HELD && i < request.items_count; i++) {
            const struct id provider = offer_head_of (call, &request.items[i].offer).provider;
            if (reserve_awaits_answer (call, &request, &provider))
                found.rows[found.count++] = (struct inbox_row){provider, INBOX_KIND_REQUEST, id};
        }
    } else if (source->b[0] == TABLE_CONVERSATION && service_load (call, source, &conversation_type, &conversation)) {
        found.since_ms = conversation.changed_ms;
        found.count += message_unread (call, &conversation, true, &found.rows[found.count]);
        found.count += message_unread (call, &conversation, false, &found.rows[found.count]);
    } else if (source->b[0] == TABLE_PAYMENT_STEP && payment_load (call, &id, &payment)) {
        found.since_ms = payment.step.since_ms;
        found.rows[0] = (struct inbox_row){payment.provider, INBOX_KIND_REFUND, id};
        found.count = payment.has_provider && payment_is_stuck (&payment);
    } else if (source->b[0] == TABLE_ORDER_OPEN && order_load (call, &id, &order)) {
        found.since_ms = order.created_ms;
        found.rows[0] = (struct inbox_row){order.provider, INBOX_KIND_ORDER, id};
        found.count = order_is_new (&order);
    }
    call->arena->used = mark;
    return found;
}

/* The row is absent before the first step, and empty after the last. */
bool inbox_is_complete (struct state *state)
{
    const struct key key = key_table (TABLE_INBOX_BACKFILL);
    struct bytes position;
    return state_get (state, key_of (&key), &position) && position.len == 0;
}

void inbox_backfill (struct service_call *call)
{
    struct key key = key_table (TABLE_INBOX_BACKFILL), at = {.len = 0};
    struct bytes position;
    if (call->rules < RULES_5 || inbox_is_complete (call->state) || !reserve_lookup_is_complete (call->state) ||
        !order_lookup_is_complete (call->state))
        return;
    if (state_get (call->state, key_of (&key), &position) && position.len < KEY_BYTES_MAX)
        key_bytes (&at, position);
    for (size_t seen = 0; seen < BACKFILL_ROWS; seen++) {
        if (!next_source (call->state, &at)) {
            service_mark (call, &key);
            return;
        }
        const struct expected expected = rows_of (call, &at);
        for (size_t i = 0; i < expected.count; i++)
            if (!inbox_index_load (call, expected.rows[i], &(uint64_t){0}))
                inbox_index_put (call, expected.rows[i], expected.since_ms);
    }
    state_put (call->state, key_of (&key), key_of (&at));
}

static void recount_row (struct service_call *call, struct recount *recount, struct inbox_row row)
{
    uint64_t since_ms = 0;
    uint8_t value[8];
    if (!inbox_index_load (call, row, &since_ms) && !inbox_is_complete (call->state))
        return;
    const struct key key = inbox_index_key (row), unmailed = inbox_index_unmailed_key (row, since_ms);
    bytes_put_u64 (value, since_ms);
    recount_index_value (recount, &key, bytes_of (value, sizeof value));
    if (service_exists (call, &unmailed))
        recount_index (recount, &unmailed);
}

void inbox_recount (struct service_call *call, struct recount *recount)
{
    const struct key key = key_table (TABLE_INBOX_BACKFILL);
    struct bytes position;
    if (state_get (call->state, key_of (&key), &position) && position.len != 0 && position.len <= ID_SIZE)
        recount_drift (recount, "the backfill of the inboxes has no valid position", NULL);
    recount_index_table (recount, TABLE_INBOX);
    recount_index_table (recount, TABLE_INBOX_UNMAILED);
    for (struct key at = {.len = 0}; call->rules >= RULES_5 && next_source (call->state, &at);) {
        const struct expected expected = rows_of (call, &at);
        for (size_t i = 0; i < expected.count; i++)
            recount_row (call, recount, expected.rows[i]);
    }
}
