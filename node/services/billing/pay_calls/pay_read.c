/* pay.Get, pay.List. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/rights.h"
#include "schemas/runtime/assert.h"

#define STEP_KEY_BYTES (1 + 1 + 8 + ID_SIZE) /* way, due, payment: TABLE_PAYMENT_STEP */

void pay_get_read (struct service_call *call)
{
    const struct pay_get_request *request = call->request;
    struct pay_get_reply reply;
    struct pay_about about;
    if (pay_open (call, &request->payment, &reply.payment, &about))
        service_reply_ok (call, &pay_get_reply_type, &reply);
}

/* ---- steps that are under way */

struct steps {
    uint8_t keys[PAGE_SIZE_MAX][STEP_KEY_BYTES];
    size_t count;
};

static bool step_visit (void *argument, struct bytes key, struct bytes value)
{
    struct steps *steps = argument;
    (void) value;
    if (key.len != STEP_KEY_BYTES)
        return false;
    memcpy (steps->keys[steps->count++], key.data, STEP_KEY_BYTES);
    return steps->count < PAGE_SIZE_MAX;
}

/* ---- pay.List */

struct listing {
    const struct pay_list_request *request;
    struct service_page page;
    struct pay_list_reply reply;
};

bool pay_is_open_advance (struct service_call *call, const struct payment *payment)
{
    struct reservation booked;
    if (payment_credit (payment) > 0 && payment->kind == BILL_KIND_RESERVATION &&
        reserve_load (call, &payment->about, &booked))
        for (uint32_t items = reserve_items_at (call, &booked, &payment->provider); items != 0; items &= items - 1)
            if (reserve_item_stage (&booked, (size_t) __builtin_ctz (items)) == RESERVE_STAGE_CHECKED_IN)
                return true;
    struct bills bills;
    const struct bill *bill =
        payment->advance && payment_credit (payment) > 0 && bills_load (call, &payment->about, &bills)
            ? bill_of (&bills, &payment->provider)
            : NULL;
    return bill != NULL && bill->open;
}

static bool takes_long (struct service_call *call, const struct payment *payment)
{
    if (pay_is_open_advance (call, payment))
        return false;
    return payment_is_stuck (payment) ||
           (payment->has_step && payment->state != PAY_STATE_ACTION_REQUIRED &&
               call->time_ms > payment->step.since_ms && call->time_ms - payment->step.since_ms > PAY_STUCK_MS);
}

static bool matches (struct service_call *call, const struct listing *list, const struct payment *payment)
{
    const struct pay_list_request *request = list->request;
    bool cards = request->has_cards && request->cards;
    bool own = !request->has_customer && !request->has_provider && !(request->has_stuck && request->stuck);
    if (own && !payment_is_of_person (payment, &call->principal.id))
        return false;
    return (!request->has_customer || id_equal (&request->customer, &payment->customer)) &&
           (!request->has_provider || (payment->has_provider && id_equal (&request->provider, &payment->provider))) &&
           (cards ? payment->way == PAY_WAY_CARD && payment->has_step && !payment_is_stuck (payment)
                  : !request->has_stuck || !request->stuck || takes_long (call, payment));
}

static enum service_row list_row (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    size_t count = list->reply.payments_count, before = call->arena->used;
    if (count == list->page.limit)
        return SERVICE_ROW_FULL;
    if (!payment_load (call, id, &list->reply.payments[count])) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if (!matches (call, list, &list->reply.payments[count]))
        return SERVICE_ROW_SKIPPED;
    if (!service_page_room (&list->page, count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    list->reply.payments_count++;
    return SERVICE_ROW_TAKEN;
}

/* Everybody's that are stuck are among those that have something to do. */
static struct bytes list_steps (struct service_call *call, struct listing *list)
{
    struct steps *steps = service_zero (call, sizeof *steps);
    struct key from = key_table (TABLE_PAYMENT_STEP), to = from;
    key_after_prefix (&to);
    if (list->page.cursor.len == STEP_KEY_BYTES) {
        from.len = 0;
        key_bytes (&from, list->page.cursor);
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
    state_scan (call->state, key_of (&from), key_of (&to), false, step_visit, steps);
    for (size_t i = 0; i < steps->count; i++) {
        struct id id;
        size_t mark = call->arena->used;
        memcpy (id.b, steps->keys[i] + 10, ID_SIZE);
        enum service_row row = list_row (call, list, &id);
        if (row == SERVICE_ROW_SKIPPED)
            call->arena->used = mark;
        if (row == SERVICE_ROW_FULL)
            return i == 0 ? (struct bytes){0}
                          : service_page_token (call, &list->page, bytes_of (steps->keys[i - 1], STEP_KEY_BYTES));
    }
    return steps->count < PAGE_SIZE_MAX
               ? (struct bytes){0}
               : service_page_token (call, &list->page, bytes_of (steps->keys[steps->count - 1], STEP_KEY_BYTES));
}

/* One's own, one's provider's, or anybody's for operators. The shards that are not the provider's have nothing to say. */
static bool may_list (struct service_call *call, const struct pay_list_request *request)
{
    if (service_is_operator (call) || (request->has_customer && id_equal (&request->customer, &call->principal.id)) ||
        (request->has_provider &&
            (!service_is_local (call, &request->provider) || rights_may (call, &request->provider, RIGHT_REPORTS))) ||
        (!request->has_customer && !request->has_provider && !(request->has_stuck && request->stuck)))
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the provider's owner and staff, and operators list others' payments; name a provider of yours, or leave "
        "the filters out to list your own",
        NULL);
    return false;
}

void pay_list_read (struct service_call *call)
{
    const struct pay_list_request *request = call->request;
    struct listing list = {.request = request};
    if (!may_list (call, request) || !service_page_open (call, &list.page))
        return;
    const struct id *who = request->has_customer   ? &request->customer
                           : request->has_provider ? &request->provider
                                                   : &call->principal.id;
    struct key prefix = key_entity (TABLE_PAYMENT_OF, who);
    bool everybody = request->has_stuck && request->stuck && !request->has_customer && !request->has_provider;
    list.reply.payments = service_alloc (call, (list.page.limit + 1) * sizeof *list.reply.payments);
    list.reply.page_token =
        everybody ? list_steps (call, &list) : service_list (call, &list.page, &prefix, true, list_row, &list);
    list.reply.has_page_token = list.reply.page_token.len > 0;
    if (!call->damaged)
        service_reply_ok (call, &pay_list_reply_type, &list.reply);
}
