/* A hotel with a prepaid room, three customers, and what pays: shared by the tests of money. A twin applies all of it. */
#ifndef MAITRED_TEST_SUPPORT_PAY_RIG_H
#define MAITRED_TEST_SUPPORT_PAY_RIG_H

#include "node/services/billing/pay_calls/pay.h"
#include "schemas/generated/events.h"
#include "test/support/services_rig.h"

#define PRICE 9000

static struct world rig, *w = &rig;
static struct principal ann, bob, boss, node, processor;
static struct id hotel, room;

static inline int set_up_under (uint64_t rules)
{
    world_init_under (w, rules);
    w->config.shard = w->config.shard_count = 1;
    world_add_twin (w);
    ann = world_principal (10, ROLE_CUSTOMER);
    bob = world_principal (11, ROLE_CUSTOMER);
    boss = world_principal (12, ROLE_CUSTOMER);
    node = (struct principal){.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};
    processor = world_principal (13, ROLE_OPERATOR);
    hotel = world_provider (w);
    world_member (w, &hotel, &boss, MEMBER_ROLE_OWNER);
    struct put_offer_request request = world_offer_request (w, &hotel);
    request.price_minor = PRICE;
    request.has_tax_rate = true;
    request.tax_rate = 2000;
    request.has_policy = true;
    request.policy =
        (struct policy){.has_prepaid = true, .prepaid = true, .has_hold_ttl_ms = true, .hold_ttl_ms = 600000};
    room = world_put_offer (w, &request);
    return 0;
}

static inline int set_up (void **state)
{
    (void) state;
    return set_up_under (RULES_NEWEST);
}

/* Receipts are mailed by their events: none is told of twice. */
static inline void check_receipts (void)
{
    struct events_read_request request = {
        .about = hotel, .has_oldest = true, .oldest = true, .has_limit = true, .limit = 1000};
    struct events_read_reply reply;
    uint64_t told = 0;
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, &node, &request), STATUS_OK);
    world_reply (w, &events_read_reply_type, &reply);
    for (size_t i = 0; i < reply.events_count; i++)
        if (reply.events[i].has_receipt && id_equal (&reply.events[i].providers[0], &hotel)) {
            assert_true (reply.events[i].receipt > told);
            told = reply.events[i].receipt;
        }
}

static inline int tear_down (void **state)
{
    (void) state;
    check_receipts ();
    world_close (w);
    return 0;
}

/* ---- calls */

static inline void send_ask (const struct pay_ask *ask)
{
    const struct method *method = method_by_number (ask->method);
    uint64_t memory[512], request[64];
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    assert_true (method->request->size <= sizeof request);
    assert_int_equal (codec_decode (method->request, ask->body, CODEC_STRICT, &arena, request, NULL), STATUS_OK);
    assert_int_equal (world_call (w, ask->method, &node, request), STATUS_OK);
}

/* What a shard's leader does, until nothing is left to do. */
static inline void lead (void)
{
    static uint64_t memory[65536];
    struct pay_place place = {0};
    struct pay_ask asks[4];
    struct arena arena;
    for (unsigned quiet = 0; quiet < 2;) {
        arena_init (&arena, memory, sizeof memory);
        size_t count = machine_rules (&w->state)->pay_asks (&w->config, &w->state, w->now_ms, &place, &arena, asks, 4);
        quiet = count > 0 ? 0 : quiet + 1;
        for (size_t i = 0; i < count; i++) {
            send_ask (&asks[i]);
            if (asks[i].method != METHOD_NUMBER_PAY_DRAW)
                continue;
            struct pay_ask report = pay_reported (&w->config, &asks[i], w->reply.body, &arena);
            send_ask (&asks[i]); /* heard twice */
            send_ask (&report);
            send_ask (&report);
        }
    }
}

static inline void fill (const struct principal *who, int64_t amount_minor)
{
    struct pay_enter_request request = {
        .owner = who->id, .amount_minor = amount_minor, .currency = BYTES_LITERAL ("GBP")};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_ENTER, &processor, &request), STATUS_OK);
}

static inline int64_t balance (const struct id *owner)
{
    struct pay_statement_request request = {.owner = *owner};
    struct pay_statement_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_STATEMENT, &node, &request), STATUS_OK);
    world_reply (w, &pay_statement_reply_type, &reply);
    return reply.accounts_count > 0 ? reply.accounts[0].balance_minor : 0;
}

static inline struct id hold (const struct principal *who)
{
    return world_take (w, who, RESERVE_MODE_HOLD, &room, 5, 1);
}

static struct id payment;

static inline enum status pay (const struct principal *who, const struct id *about, uint64_t way, uint64_t amount_minor)
{
    payment = id_make (w->now_ms, id_hash (about), ++w->serial);
    struct pay_create_request request = {.payment = payment,
        .about = *about,
        .way = way,
        .has_amount_minor = amount_minor > 0,
        .amount_minor = amount_minor};
    return world_call (w, METHOD_NUMBER_PAY_CREATE, who, &request);
}

static inline struct payment get (const struct id *id)
{
    struct pay_get_request request = {.payment = *id};
    struct pay_get_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_GET, &node, &request), STATUS_OK);
    world_reply (w, &pay_get_reply_type, &reply);
    return reply.payment;
}

static inline enum status report (const struct id *id, uint64_t step, uint64_t result)
{
    struct pay_report_request request = {.payment = *id, .step = step, .result = result};
    return world_call (w, METHOD_NUMBER_PAY_REPORT, &processor, &request);
}

/* The processor does what the payment waits for, if it is this. */
static inline void does (const struct id *id, uint64_t kind, uint64_t result)
{
    struct payment now = get (id);
    assert_true (now.has_step);
    assert_int_equal (now.step.kind, kind);
    assert_int_equal (report (id, now.step.number, result), STATUS_OK);
    assert_int_equal (report (id, now.step.number, result), STATUS_OK); /* a repeat changes nothing */
}

static inline enum status resolve (uint32_t number, const struct principal *who, const struct id *id)
{
    return world_resolve (w, number, who, id);
}

#endif
