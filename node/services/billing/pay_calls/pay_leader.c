/* What a shard's leader asks for the payments of his shard: of wallets, which may be in any shard, and for tills. */
#include "node/services/billing/pay_calls/pay.h"

#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

#define KEY_BYTES sizeof ((struct pay_place *) NULL)->key
#define LOOKED_AT_MAX 256 /* steps at once */

struct looking {
    uint8_t keys[LOOKED_AT_MAX][KEY_BYTES];
    size_t count;
};

static bool step_visit (void *argument, struct bytes key, struct bytes value)
{
    struct looking *looking = argument;
    (void) value;
    if (key.len == KEY_BYTES)
        memcpy (looking->keys[looking->count++], key.data, KEY_BYTES);
    return looking->count < LOOKED_AT_MAX;
}

static struct pay_ask make_ask (const struct services_config *config, const struct id *to, uint32_t number,
    const void *request, struct arena *arena)
{
    const struct method *method = method_by_number (number);
    size_t len = 0, size = method->request->encoded_max;
    uint8_t *body = arena_alloc (arena, size);
    maitre_assert (body != NULL);
    enum status status = codec_encode (method->request, request, body, size, &len);
    maitre_assert (status == STATUS_OK);
    return (struct pay_ask){
        .shard = placement_shard (id_hash (to), config->shard_count), .method = number, .body = bytes_of (body, len)};
}

static struct pay_ask ask_for (const struct services_config *config, const struct payment *payment, struct arena *arena)
{
    struct pay_draw_request draw = {.wallet = payment->payer,
        .payment = payment->payment,
        .step = payment->step.number,
        .kind = payment->step.kind,
        .amount_minor = payment->step.amount_minor,
        .currency = payment->currency};
    struct pay_report_request done = {
        .payment = payment->payment, .step = payment->step.number, .result = PAY_RESULT_DONE};
    struct pay_ask ask = payment->way == PAY_WAY_WALLET
                             ? make_ask (config, &payment->payer, METHOD_NUMBER_PAY_DRAW, &draw, arena)
                             : make_ask (config, &payment->payment, METHOD_NUMBER_PAY_REPORT, &done, arena);
    ask.payment = payment->payment;
    ask.step = payment->step.number;
    return ask;
}

size_t pay_asks (const struct services_config *config, struct state *state, uint64_t now_ms, struct pay_place *place,
    struct arena *arena, struct pay_ask *asks, size_t max)
{
    static const uint8_t card = PAY_WAY_CARD; /* the ways before it are ours */
    struct services_reply reply = {0};
    struct service_call call = {.config = config, .state = state, .arena = arena, .reply = &reply};
    struct key from = key_table (TABLE_PAYMENT_STEP), to = from;
    struct looking looking = {.count = 0};
    size_t count = 0, i = 0;
    key_bytes (&to, bytes_of (&card, 1));
    if (place->started) {
        from.len = 0;
        key_bytes (&from, bytes_of (place->key, sizeof place->key));
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
    state_scan (state, key_of (&from), key_of (&to), false, step_visit, &looking);
    for (; i < looking.count && count < max; i++) {
        struct payment payment;
        struct id id;
        memcpy (id.b, looking.keys[i] + KEY_BYTES - ID_SIZE, ID_SIZE);
        memcpy (place->key, looking.keys[i], KEY_BYTES);
        if (bytes_get_u64 (looking.keys[i] + 2) > now_ms || !payment_load (&call, &id, &payment) || !payment.has_step)
            continue; /* not yet; or damage, which the next entry says */
        asks[count++] = ask_for (config, &payment, arena);
    }
    place->started = i < looking.count || looking.count == LOOKED_AT_MAX; /* else from the first one again */
    return count;
}

struct pay_ask pay_reported (
    const struct services_config *config, const struct pay_ask *asked, struct bytes answer, struct arena *arena)
{
    struct pay_draw_reply drawn = {0};
    enum status status = codec_decode (&pay_draw_reply_type, answer, CODEC_STRICT, arena, &drawn, NULL);
    maitre_assert (status == STATUS_OK);
    struct pay_report_request request = {.payment = asked->payment,
        .step = asked->step,
        .result = drawn.done || PLANTED (MONEY_STEP_FORGOTTEN) ? PAY_RESULT_DONE : PAY_RESULT_REFUSED,
        .has_problem = !drawn.done,
        .problem = BYTES_LITERAL ("there is not enough in the wallet")};
    struct pay_ask ask = make_ask (config, &asked->payment, METHOD_NUMBER_PAY_REPORT, &request, arena);
    ask.payment = asked->payment;
    ask.step = asked->step;
    return ask;
}
