#include "node/legacy/legacy.h"

#include "node/legacy/pay_calls/pay.h"
#include "node/legacy/schemas/log.h"
#include "node/legacy/txn/txn.h"

/* A caller's `struct method` describes the present schemas, so it is replaced by the frozen one of the same number. */
static void prepare (const struct services_config *config, struct state *state, const struct method *method,
    const struct principal *principal, const struct id *request_id, struct bytes body, struct arena *arena,
    struct services_prepare *work, struct bytes *logged_body, struct services_reply *reply)
{
    const struct method *frozen = method_by_number (method->number);
    services_prepare (
        config, state, frozen != NULL ? frozen : method, principal, request_id, body, arena, work, logged_body, reply);
}

static size_t asks (const struct services_config *config, struct state *state, const struct txn_call *from,
    uint64_t attempt, uint64_t *version, struct arena *arena, struct txn_ask *out)
{
    struct txn_call call = *from;
    call.method = method_by_number (from->method->number);
    return txn_asks (config, state, &call, attempt, version, arena, out);
}

static size_t timer (const struct services_config *config, struct state *state,
    const struct services_deferred *deferred, uint64_t time_ms, uint8_t out[RULE_SET_TIMER_BYTES_MAX])
{
    struct log_entry entry;
    size_t len = 0;
    if (!services_due_entry (config, state, deferred, time_ms, &entry))
        services_stamp_entry (deferred, time_ms, &entry);
    enum status status = codec_encode (&log_entry_type, &entry, out, RULE_SET_TIMER_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    return len;
}

static void defer (struct state *state, struct bytes failed_timer, struct services_deferred *deferred)
{
    struct log_entry entry;
    enum status status = codec_decode (&log_entry_type, failed_timer, CODEC_STRICT, NULL, &entry, NULL);
    maitre_assert (status == STATUS_OK);
    services_defer (state, &entry, deferred);
}

const struct rule_set legacy_rule_set = {.apply = services_apply,
    .prepare = prepare,
    .read = services_answer,
    .next_deadline = services_next_deadline_except,
    .timer = timer,
    .defer = defer,
    .txn_asks = asks,
    .txn_news = txn_news,
    .txn_doubts = txn_doubts,
    .txn_look = txn_look,
    .pay_asks = pay_asks,
    .restored = services_restored,
    .check = services_check_in};
