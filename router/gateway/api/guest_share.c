#include "router/gateway/api/guest_share.h"

#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/exchange/calls.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"

#define BUCKETS 4096
#define CLAIMS_MAX 100000
#define CHECKS_MAX 16 /* bookings that one request reads again */
#define DAY_US UINT64_C (86400000000)

struct claim {
    TAILQ_ENTRY (claim) by_age, by_visitor;
    struct claims *bucket;
    struct id visitor, booking;
    struct id subject; /* an offer, or the provider of an order */
    struct id request; /* that has no reply yet; zero afterwards */
    uint64_t units, made_us;
    char token[]; /* that may read the booking */
};

TAILQ_HEAD (claims, claim);

struct guest_share {
    struct claims by_age, buckets[BUCKETS];
    size_t count;
};

struct demand {
    struct id booking;
    struct demand_part {
        struct id subject;
        uint64_t units, share;
    } parts[RESERVE_CREATE_REQUEST_ITEMS_COUNT_MAX];
    size_t count;
};

/* A read of a claim's booking. */
struct check {
    struct exchange *exchange;
    struct id booking, subject;
    char token[];
};

bool guest_share_init (struct gateway *gateway)
{
    struct guest_share *share = gateway->guest_share = calloc (1, sizeof *share);
    if (share == NULL)
        return false;
    TAILQ_INIT (&share->by_age);
    for (size_t i = 0; i < BUCKETS; i++)
        TAILQ_INIT (&share->buckets[i]);
    return true;
}

static void drop (struct guest_share *share, struct claim *claim)
{
    TAILQ_REMOVE (&share->by_age, claim, by_age);
    TAILQ_REMOVE (claim->bucket, claim, by_visitor);
    share->count--;
    free (claim);
}

static void drop_old (struct guest_share *share, uint64_t now_us)
{
    for (struct claim *claim = TAILQ_FIRST (&share->by_age), *next;
         claim != NULL && (share->count > CLAIMS_MAX || claim->made_us + DAY_US <= now_us); claim = next) {
        next = TAILQ_NEXT (claim, by_age);
        drop (share, claim);
    }
}

void guest_share_close (struct gateway *gateway)
{
    drop_old (gateway->guest_share, UINT64_MAX);
    free (gateway->guest_share);
}

static struct claims *bucket_of (const struct exchange *exchange)
{
    return &exchange->gateway->guest_share->buckets[visitor_hash (exchange) % BUCKETS];
}

static bool is_about (const struct claim *claim, const struct exchange *exchange, const struct id *subject)
{
    return id_equal (&claim->subject, subject) && id_equal (&claim->visitor, &exchange->visitor);
}

/* ---- what a request asks for */

static bool is_order (const struct exchange *exchange)
{
    return exchange->method->number == METHOD_NUMBER_ORDER_PLACE;
}

static bool applies (const struct exchange *exchange)
{
    uint32_t method = exchange->method->number;
    return exchange->gateway->options.guest_share < 100 && exchange->guest &&
           (is_order (exchange) || method == METHOD_NUMBER_RESERVE_CREATE || method == METHOD_NUMBER_RESERVE_MOVE);
}

static void add_part (struct exchange *exchange, struct demand *demand, const struct id *subject, uint64_t units)
{
    const struct kind *kind = fields_kind (&exchange->context, subject);
    size_t i = 0;
    if (kind == NULL || kind->guest_allowance == 0 || kind->no_offer != is_order (exchange))
        return; /* it is looked up first, or the cluster refuses it */
    while (i < demand->count && !id_equal (&demand->parts[i].subject, subject))
        i++;
    demand->count += i == demand->count;
    demand->parts[i].subject = *subject;
    demand->parts[i].units += units;
    demand->parts[i].share = (kind->guest_allowance * exchange->gateway->options.guest_share + 99) / 100;
}

static void add_items (struct exchange *exchange, struct demand *demand, const struct reserve_item *items, size_t count)
{
    static_assert (RESERVE_MOVE_REQUEST_ITEMS_COUNT_MAX == RESERVE_CREATE_REQUEST_ITEMS_COUNT_MAX, "parts has room");
    for (size_t i = 0; i < count; i++)
        add_part (exchange, demand, &items[i].offer,
            (items[i].has_count ? items[i].count : 1) * (items[i].has_quantity ? items[i].quantity : 1));
}

static void read_demand (struct exchange *exchange, const void *request, struct demand *demand)
{
    if (is_order (exchange)) {
        const struct order_place_request *order = request;
        demand->booking = order->order;
        add_part (exchange, demand, &order->provider, 1);
    } else if (exchange->method->number == METHOD_NUMBER_RESERVE_CREATE) {
        const struct reserve_create_request *create = request;
        demand->booking = create->reservation;
        add_items (exchange, demand, create->items, create->items_count);
    } else {
        const struct reserve_move_request *move = request;
        demand->booking = move->reservation;
        add_items (exchange, demand, move->items, move->items_count);
    }
}

/* ---- reading bookings again */

static bool is_over (struct exchange *exchange, const struct maitre_reply *reply)
{
    const struct codec_type *type = is_order (exchange) ? &order_get_reply_type : &reserve_get_reply_type;
    struct arena arena;
    arena_init (&arena, exchange->gateway->room, exchange->gateway->room_size);
    void *value = arena_alloc (&arena, type->size);
    if (reply->status != MAITRE_OK || codec_decode (type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT,
                                          &arena, value, NULL) != STATUS_OK)
        return false;
    if (is_order (exchange))
        return ((const struct order_get_reply *) value)->order.state != ORDER_STATE_PLACED;
    const struct reservation *booking = &((const struct reserve_get_reply *) value)->reservation;
    uint64_t stage = booking->has_stage ? booking->stage : booking->state;
    return booking->state != RESERVE_STATE_HELD && stage != RESERVE_STAGE_CONFIRMED && stage != RESERVE_STAGE_WAITING;
}

static void checked (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct check *check = user;
    struct exchange *exchange = check->exchange;
    bool over = is_over (exchange, reply);
    (void) client;
    (void) call;
    for (struct claim *claim = TAILQ_FIRST (bucket_of (exchange)), *next; over && claim != NULL; claim = next) {
        next = TAILQ_NEXT (claim, by_visitor);
        if (id_equal (&claim->booking, &check->booking) && is_about (claim, exchange, &check->subject))
            drop (exchange->gateway->guest_share, claim);
    }
    free (check);
    if (--exchange->lookups == 0)
        api_again (exchange);
}

static void start_check (struct exchange *exchange, const struct claim *claim)
{
    uint8_t body[RESERVE_GET_REQUEST_ENCODED_MAX + ORDER_GET_REQUEST_ENCODED_MAX];
    size_t len, token_size = strlen (claim->token) + 1;
    struct maitre_call_options options;
    enum status status = is_order (exchange)
                             ? codec_encode (&order_get_request_type, &(struct order_get_request){claim->booking}, body,
                                   sizeof body, &len)
                             : codec_encode (&reserve_get_request_type, &(struct reserve_get_request){claim->booking},
                                   body, sizeof body, &len);
    struct check *check = status == STATUS_OK ? malloc (sizeof *check + token_size) : NULL;
    if (check == NULL)
        return;
    *check = (struct check){.exchange = exchange, .booking = claim->booking, .subject = claim->subject};
    maitre_call_options_init (&options);
    options.token = memcpy (check->token, claim->token, token_size);
    if (calls_start (exchange, is_order (exchange) ? "order.Get" : "reserve.Get", bytes_of (body, len), &options,
            checked, check))
        exchange->lookups++;
    else
        free (check);
}

/* The claims that are read move to the end, so that the next request reads others. */
static void start_checks (struct exchange *exchange, const struct id *subject)
{
    struct claims *bucket = bucket_of (exchange), read = TAILQ_HEAD_INITIALIZER (read);
    for (struct claim *claim = TAILQ_FIRST (bucket), *next; claim != NULL && exchange->lookups < CHECKS_MAX;
         claim = next) {
        next = TAILQ_NEXT (claim, by_visitor);
        if (!is_about (claim, exchange, subject) || !id_is_zero (&claim->request))
            continue;
        start_check (exchange, claim);
        TAILQ_REMOVE (bucket, claim, by_visitor);
        TAILQ_INSERT_TAIL (&read, claim, by_visitor);
    }
    TAILQ_CONCAT (bucket, &read, by_visitor);
}

/* ---- claims */

/* Lowers the part by what the booking has claimed before, so that a retry or a move claims only what it adds. */
static bool fits (const struct exchange *exchange, const struct id *booking, struct demand_part *part)
{
    uint64_t others = 0;
    for (struct claim *claim = TAILQ_FIRST (bucket_of (exchange)); claim != NULL;
         claim = TAILQ_NEXT (claim, by_visitor)) {
        if (!is_about (claim, exchange, &part->subject))
            continue;
        if (!id_equal (&claim->booking, booking))
            others += claim->units;
        else if (id_is_zero (&claim->request))
            part->units -= claim->units < part->units ? claim->units : part->units;
    }
    return part->units == 0 || others < part->share;
}

static void add_claim (struct exchange *exchange, const struct id *booking, const struct demand_part *part)
{
    struct guest_share *share = exchange->gateway->guest_share;
    size_t token_size = strlen (exchange->token) + 1;
    struct claim *claim = part->units > 0 ? malloc (sizeof *claim + token_size) : NULL;
    if (claim == NULL)
        return;
    *claim = (struct claim){.bucket = bucket_of (exchange),
        .visitor = exchange->visitor,
        .booking = *booking,
        .subject = part->subject,
        .request = exchange->request_id,
        .units = part->units,
        .made_us = gateway_now_us ()};
    memcpy (claim->token, exchange->token, token_size);
    TAILQ_INSERT_TAIL (&share->by_age, claim, by_age);
    TAILQ_INSERT_TAIL (claim->bucket, claim, by_visitor);
    share->count++;
}

bool guest_share_admit (struct exchange *exchange, const void *request)
{
    if (!applies (exchange))
        return true;
    struct demand demand = {0};
    bool admitted = true;
    read_demand (exchange, request, &demand);
    if (exchange->context.wanted_count > 0) {
        api_look_up (exchange);
        return false;
    }
    drop_old (exchange->gateway->guest_share, gateway_now_us ());
    for (size_t i = 0; i < demand.count; i++) {
        if (fits (exchange, &demand.booking, &demand.parts[i]))
            continue;
        admitted = false;
        if (!exchange->claims_checked)
            start_checks (exchange, &demand.parts[i].subject);
    }
    exchange->claims_checked = true;
    for (size_t i = 0; admitted && i < demand.count; i++)
        add_claim (exchange, &demand.booking, &demand.parts[i]);
    if (!admitted && exchange->lookups == 0)
        problem_answer (exchange, MHD_HTTP_CONFLICT, "GUEST_LIMIT", NULL,
            "no more of this is sold to your network address without an account; log in or register, or ask the "
            "provider");
    return admitted;
}

void guest_share_settle (struct exchange *exchange, const struct maitre_reply *reply)
{
    if (!applies (exchange))
        return;
    for (struct claim *claim = TAILQ_FIRST (bucket_of (exchange)), *next; claim != NULL; claim = next) {
        next = TAILQ_NEXT (claim, by_visitor);
        if (!id_equal (&claim->request, &exchange->request_id))
            continue;
        claim->request = (struct id){0};
        if (reply->status != MAITRE_OK && !reply->maybe_applied)
            drop (exchange->gateway->guest_share, claim);
    }
}
