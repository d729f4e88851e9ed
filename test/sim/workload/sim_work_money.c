/* Money: customers pay for what they book and order, from wallets in any shard and by card. After every entry the accounts of its shard add
 * up to nothing and no wallet is overdrawn; in the end nothing is on its way between shards, what was accepted is paid, and a card processor
 * with books of its own agrees to the penny, whatever was lost, repeated or came late.
 */
#include "test/sim/workload/sim_work.h"

#include <stdlib.h>
#include <string.h>

#include "node/services/base/keys.h"
#include "schemas/generated/order.h"
#include "schemas/generated/pay.h"
#include "schemas/runtime/placement_hash.h"
#include "test/support/rules_in_force.h"

#define CURRENCY BYTES_LITERAL ("GBP")

/* A payment, and what the processor knows of it. */
struct paid {
    struct id id;
    uint32_t shard;
    uint64_t step; /* the last one that was done, */
    enum pay_step_kind kind;
    enum pay_result result; /* and what came of it: the same for whoever asks again */
    uint64_t amount, captured, refunded;
    size_t report; /* request: place + 1 */
};

struct work_money {
    struct paid *paid;
    size_t count, size;
};

static struct work_money *money_of (void)
{
    struct sim_work *work = work_of ();
    if (!work->money)
        work->money = calloc (1, sizeof *work->money);
    maitre_assert (work->money != NULL);
    return work->money;
}

/* ---- asking ---- */

static size_t fill (uint32_t shard)
{
    struct principal who = work_admin ();
    for (uint64_t i = 0; i < WORK_CUSTOMERS; i++) {
        struct pay_enter_request value = {.owner = work_customer (i).id, .amount_minor = 3000, .currency = CURRENCY};
        if (placement_shard (id_hash (&value.owner), fleet.shards_count - 1) == shard && sim_chance (2))
            return work_request_new (WORK_FILL, shard, 0, &who, &value);
    }
    return 0;
}

static size_t pay (uint32_t shard, const struct work_thing *thing)
{
    struct work_money *money = money_of ();
    struct pay_create_request value = {
        .payment = work_new_id (shard), .about = thing->id, .way = sim_chance (2) ? PAY_WAY_CARD : PAY_WAY_WALLET};
    if (value.way == PAY_WAY_CARD) {
        sim_grow (&money->paid, &money->size, money->count, sizeof *money->paid);
        money->paid[money->count++] = (struct paid){.id = value.payment, .shard = shard};
    }
    return work_request_new (WORK_PAY, shard, 0, &thing->who, &value);
}

/* The processor's side: asks what is to be done, or says what was. */
static size_t look (struct paid *paid)
{
    struct principal who = work_admin ();
    struct pay_get_request value = {.payment = paid->id};
    if (paid->report != 0 && !sim_chance (3))
        return paid->report;
    return work_request_new (WORK_PAY_GET, paid->shard, 0, &who, &value);
}

size_t work_money_ask (uint32_t shard)
{
    struct sim_work *work = work_of ();
    struct work_money *money = money_of ();
    size_t recent = money->count < 30 ? money->count : 30;
    if (recent > 0 && sim_chance (2)) {
        struct paid *paid = &money->paid[money->count - 1 - sim_below (recent)];
        if (paid->shard == shard)
            return look (paid);
    }
    if (sim_chance (3))
        return fill (shard);
    for (size_t i = work->things_count; i > 0 && i + 10 > work->things_count; i--) {
        const struct work_thing *thing = &work->things[i - 1];
        if (thing->shard == shard && thing->created && thing->kind != WORK_API_KEY && sim_chance (2))
            return pay (shard, thing);
    }
    return 0;
}

/* ---- the processor ---- */

static struct paid *find (const struct id *id)
{
    struct work_money *money = money_of ();
    for (size_t i = 0; i < money->count; i++)
        if (id_equal (&money->paid[i].id, id))
            return &money->paid[i];
    return NULL;
}

static void do_step (struct paid *paid, const struct pay_step *step)
{
    bool waits = step->kind == PAY_STEP_KIND_AUTHORIZE && sim_chance (3);
    paid->result = waits ? PAY_RESULT_ACTION : PAY_RESULT_DONE;
    if (step->kind == PAY_STEP_KIND_AUTHORIZE && sim_chance (6))
        paid->result = PAY_RESULT_REFUSED;
    if (step->kind == PAY_STEP_KIND_AUTHORIZE)
        paid->amount = step->amount_minor;
    if (step->kind == PAY_STEP_KIND_CAPTURE)
        paid->captured += step->amount_minor;
    if (step->kind == PAY_STEP_KIND_REFUND)
        paid->refunded += step->amount_minor;
    if (paid->captured > paid->amount || paid->refunded > paid->captured)
        sim_fail ("shard %u: a card is charged more than was allowed, or given back more than was taken", paid->shard);
}

void work_money_answered (const struct work_request *request, const struct sim_answer *answer)
{
    static uint64_t memory[4096];
    struct principal who = work_admin ();
    struct pay_get_reply reply;
    struct arena arena;
    (void) request;
    if (answer->status != STATUS_OK)
        return; /* it was not made, or not yet */
    arena_init (&arena, memory, sizeof memory);
    if (codec_decode (&pay_get_reply_type, answer->body, CODEC_STRICT, &arena, &reply, NULL) != STATUS_OK)
        sim_fail ("a reply to pay.Get does not decode");
    struct paid *paid = find (&reply.payment.payment);
    const struct pay_step *step = &reply.payment.step;
    if (!paid || !reply.payment.has_step || step->number < paid->step)
        return;
    /* A customer has come back, or somebody asks again what became of it. */
    if (step->number > paid->step || paid->result == PAY_RESULT_ACTION)
        do_step (paid, step);
    paid->step = step->number;
    paid->kind = (enum pay_step_kind) step->kind;
    struct pay_report_request report = {.payment = paid->id, .step = paid->step, .result = paid->result};
    paid->report = work_request_new (WORK_REPORT, paid->shard, 0, &who, &report);
}

/* ---- after every entry ---- */

struct sums {
    uint32_t shard;
    int64_t all, shards;
};

static bool account_visit (void *argument, struct bytes key, struct bytes value)
{
    struct sums *sums = argument;
    struct account account;
    uint64_t memory[16];
    struct arena arena;
    (void) key;
    arena_init (&arena, memory, sizeof memory);
    if (codec_decode (&account_type, value, CODEC_STRICT, &arena, &account, NULL) != STATUS_OK)
        sim_fail ("a stored account does not decode");
    sums->all += account.balance_minor;
    sums->shards += account.kind == ACCOUNT_KIND_SHARDS ? account.balance_minor : 0;
    if (account.balance_minor < 0 && (account.kind == ACCOUNT_KIND_WALLET || account.kind == ACCOUNT_KIND_HELD))
        sim_fail ("shard %u: a wallet is overdrawn", sums->shard);
    return true;
}

static int64_t add_up (uint32_t shard, struct state *state)
{
    struct sums sums = {.shard = shard};
    struct key from = key_table (TABLE_ACCOUNT), to = from;
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, account_visit, &sums);
    if (sums.all != 0)
        sim_fail ("shard %u: the accounts add up to %ld", shard, (long) sums.all);
    return sums.shards;
}

void work_money_committed (uint32_t shard, const struct committed_entry *entry UNUSED)
{
    (void) add_up (shard, history_state (shard));
}

/* ---- in the end ---- */

static bool step_visit (void *argument, struct bytes key, struct bytes value)
{
    struct sums *sums = argument;
    (void) value;
    if (key.data[1] != PAY_WAY_CARD)
        sim_fail ("shard %u: in the end a payment from a wallet is under way", sums->shard);
    return true;
}

static bool read_back (uint32_t shard, uint32_t number, const void *request, struct services_reply *reply)
{
    static uint64_t memory[SERVICES_ARENA_BYTES_MIN / 8 + 1024];
    struct services_config config = history_services (shard);
    struct state state = *history_state (shard);
    struct principal who = work_admin ();
    struct arena arena;
    uint8_t body[64];
    size_t len;
    enum status status = codec_encode (method_by_number (number)->request, request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    arena_init (&arena, memory, sizeof memory);
    test_read (&config, &state, method_by_number (number), &who, bytes_of (body, len), services_log_time (&state),
        &arena, reply);
    return reply->status == STATUS_OK;
}

/* A kitchen has begun with this order: then it is paid, or will be at once. */
static void check_order (const struct work_thing *thing)
{
    static uint64_t memory[4096];
    struct order_get_request get = {.order = thing->id};
    struct pay_bill_request ask = {.about = thing->id};
    struct order_get_reply order;
    struct pay_bill_reply bill;
    struct services_reply reply;
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    if (!read_back (thing->shard, METHOD_NUMBER_ORDER_GET, &get, &reply))
        return;
    if (codec_decode (&order_get_reply_type, reply.body, CODEC_STRICT, &arena, &order, NULL) != STATUS_OK)
        sim_fail ("a reply to order.Get does not decode");
    if (!order.order.prepaid || order.order.state != ORDER_STATE_ACCEPTED)
        return;
    if (!read_back (thing->shard, METHOD_NUMBER_PAY_BILL, &ask, &reply) ||
        codec_decode (&pay_bill_reply_type, reply.body, CODEC_STRICT, &arena, &bill, NULL) != STATUS_OK)
        sim_fail ("an order has no bill");
    if (bill.bill.paid_minor + bill.bill.authorized_minor < order.order.total_minor)
        sim_fail ("shard %u: a kitchen cooks what nobody has paid for", thing->shard);
}

static void check_paid (struct state *state, const struct paid *paid)
{
    static uint64_t memory[4096];
    struct key key = key_entity (TABLE_PAYMENT, &paid->id);
    struct payment payment;
    struct arena arena;
    struct bytes stored;
    if (!state_get (state, key_of (&key), &stored)) {
        if (paid->step != 0)
            sim_fail ("shard %u: a card was charged for a payment that is gone", paid->shard);
        return;
    }
    arena_init (&arena, memory, sizeof memory);
    if (codec_decode (&payment_type, stored, CODEC_STRICT, &arena, &payment, NULL) != STATUS_OK)
        sim_fail ("a stored payment does not decode");
    /* What was done and not reported yet. */
    bool late = payment.has_step && payment.step.number == paid->step && paid->result == PAY_RESULT_DONE;
    uint64_t captured = payment.captured_minor, refunded = payment.refunded_minor;
    captured += late && paid->kind == PAY_STEP_KIND_CAPTURE ? payment.step.amount_minor : 0;
    refunded += late && paid->kind == PAY_STEP_KIND_REFUND ? payment.step.amount_minor : 0;
    if (captured != paid->captured || refunded != paid->refunded)
        sim_fail ("shard %u: the processor took %lu and gave back %lu, the cluster's books say %lu and %lu",
            paid->shard, (unsigned long) paid->captured, (unsigned long) paid->refunded, (unsigned long) captured,
            (unsigned long) refunded);
}

void work_money_final (void)
{
    const struct work_money *money = money_of ();
    int64_t between = 0;
    for (uint32_t shard = 1; shard < fleet.shards_count; shard++) {
        struct sums sums = {.shard = shard};
        struct state state = *history_state (shard);
        between += add_up (shard, &state);
        struct key from = key_table (TABLE_PAYMENT_STEP), to = from;
        key_after_prefix (&to);
        state_scan (&state, key_of (&from), key_of (&to), false, step_visit, &sums);
        for (size_t i = 0; i < work_of ()->things_count; i++)
            if (work_of ()->things[i].kind == WORK_ORDER && work_of ()->things[i].shard == shard)
                check_order (&work_of ()->things[i]);
        for (size_t i = 0; i < money->count; i++)
            if (money->paid[i].shard == shard)
                check_paid (&state, &money->paid[i]);
    }
    if (between != 0)
        sim_fail ("in the end %ld are on their way between shards", (long) between);
}
