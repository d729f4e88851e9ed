#include "router/gateway/exchange/calls.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/generated/methods.h"

#define READS_PER_REQUEST 32 /* so many reads count as one more request of the address */
#define QUICK_US 100000      /* a client that only closes its sending side still gets a quick response */

struct call {
    struct work_step step; /* first, so that the step is the call */
    struct exchange *exchange;
    LIST_ENTRY (call) link;
    const struct method *method;
    struct maitre_call_options options;
    maitre_reply_fn *answer;
    void *user;
    struct provider_ticket ticket; /* in gateway->reads */
    uint64_t number;               /* in libmaitre; 0: it is not in flight */
    struct kept_reply *reply;
    size_t len;
    uint8_t body[];
};

static const struct maitre_reply cancelled = {
    .status = MAITRE_CANCELLED, .reason = "", .message = "the request was cancelled; send it again"};

struct kept_reply *calls_copy_reply (const struct maitre_reply *reply)
{
    size_t reason = strlen (reply->reason) + 1, message = strlen (reply->message) + 1;
    struct kept_reply *kept = malloc (sizeof *kept + reason + message + reply->body.len);
    if (kept == NULL)
        return NULL;
    kept->reply = *reply;
    kept->reply.reason = memcpy (kept->bytes, reply->reason, reason);
    kept->reply.message = memcpy (kept->bytes + reason, reply->message, message);
    kept->reply.body.data = kept->bytes + reason + message;
    if (reply->body.len > 0)
        memcpy (kept->bytes + reason + message, reply->body.data, reply->body.len);
    return kept;
}

static bool is_read (const struct method *method)
{
    return method->class == METHOD_READ || method->class == METHOD_SYSTEM_READ || method->class == METHOD_FANOUT;
}

static bool only_reads (const struct exchange *exchange)
{
    return strcmp (exchange->verb, "GET") == 0 || strcmp (exchange->verb, "HEAD") == 0 ||
           (exchange->method != NULL && is_read (exchange->method));
}

static bool is_dropped (const struct call *call)
{
    return call->exchange->gone && is_read (call->method);
}

static void deliver (struct exchange *exchange, struct work_step *step)
{
    struct call *call = (struct call *) step;
    const struct maitre_reply lost = {.status = MAITRE_UNAVAILABLE,
        .reason = "NO_MEMORY",
        .message = "the gateway has no memory for the answer",
        .maybe_applied = !is_read (call->method)};
    const struct maitre_reply *reply = call->reply != NULL ? &call->reply->reply : &lost;
    LIST_REMOVE (call, link);
    budget_spend (BUDGET_CALL + reply->body.len);
    call->answer (exchange->gateway->client, 0, is_dropped (call) ? &cancelled : reply, call->user);
    free (call->reply);
    free (call);
}

static void finish (struct call *call, const struct maitre_reply *reply)
{
    provider_queue_leave (&call->exchange->gateway->reads, &call->ticket);
    call->number = 0;
    call->reply = calls_copy_reply (reply);
    work_add (call->exchange, &call->step);
}

static void fail (struct call *call, enum maitre_status status, const char *reason, const char *message)
{
    finish (
        call, &(struct maitre_reply){.status = status, .reason = reason, .message = message, .retry_after_ms = 1000});
}

static void arrived (struct maitre *client, uint64_t number, const struct maitre_reply *reply, void *user)
{
    (void) client;
    (void) number;
    finish (user, reply);
}

static void send_call (struct call *call)
{
    struct gateway *gateway = call->exchange->gateway;
    if (gateway->closing || is_dropped (call)) {
        finish (call, &cancelled);
        return;
    }
    gateway->counters.calls++;
    if (maitre_start (gateway->client, call->method->name, (struct maitre_bytes){call->body, call->len}, &call->options,
            arrived, call, &call->number) == MAITRE_OK)
        return;
    const struct maitre_error *error = maitre_error (gateway->client);
    fail (call, error->status, error->reason, error->message);
}

/* The read that is sent together with a write has the write's request id, and must not fall behind it. */
static bool is_limited (const struct call *call)
{
    const struct exchange *exchange = call->exchange;
    bool with_write = !only_reads (exchange) && !id_is_zero (&exchange->request_id) &&
                      memcmp (call->options.request_id.b, exchange->request_id.b, ID_SIZE) == 0;
    return is_read (call->method) && call->method->number != METHOD_NUMBER_EVENTS_READ && !with_write &&
           call->options.address == NULL && !exchange->gateway->closing;
}

bool calls_start (struct exchange *exchange, const char *method, struct bytes body,
    const struct maitre_call_options *options, maitre_reply_fn *answer, void *user)
{
    struct gateway *gateway = exchange->gateway;
    struct call *call = malloc (sizeof *call + body.len);
    if (call == NULL)
        return false;
    *call = (struct call){.step.run = deliver,
        .exchange = exchange,
        .method = method_by_name (bytes_text (method)),
        .options = *options,
        .answer = answer,
        .user = user,
        .len = body.len};
    memcpy (call->body, body.data, body.len);
    LIST_INSERT_HEAD (&exchange->calls, call, link);
    bool limited = is_limited (call);
    if (limited && ++exchange->reads % READS_PER_REQUEST == 0 && !limits_charge_address (exchange))
        fail (call, MAITRE_RESOURCE_EXHAUSTED, "ADDRESS_RATE",
            "the requests from your address read too much; wait, or ask for less at once");
    else if (!limited ||
             provider_queue_enter (&gateway->reads, &call->ticket, visitor_hash (exchange), gateway_now_us (), call))
        send_call (call);
    else
        gateway->counters.queued_reads++;
    return true;
}

void calls_admit_queued (struct gateway *gateway)
{
    uint64_t now_us = gateway_now_us ();
    uint64_t patience_us = gateway->closing ? 0 : gateway->options.deadline_ms * UINT64_C (1000);
    for (struct call *call; (call = provider_queue_next (&gateway->reads, now_us, patience_us)) != NULL;) {
        if (now_us < call->ticket.since_us + patience_us)
            send_call (call);
        else
            fail (call, MAITRE_UNAVAILABLE, "NODE_BUSY",
                "earlier requests from your address are still waiting for the cluster; try again");
    }
}

void calls_cancel (struct exchange *exchange)
{
    struct call *call = LIST_FIRST (&exchange->calls);
    while (call != NULL) {
        bool ended = call->number != 0 && is_read (call->method) &&
                     maitre_cancel (exchange->gateway->client, call->number) == MAITRE_OK;
        call = ended ? LIST_FIRST (&exchange->calls) : LIST_NEXT (call, link); /* a callback changes the list */
    }
}

void calls_drop_if_gone (struct exchange *exchange)
{
    /* Other requests may be waiting for the photo that this one loads. */
    if (exchange->gone || !only_reads (exchange) || exchange->photo.file != NULL ||
        gateway_now_us () < exchange->received_us + QUICK_US)
        return;
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info (exchange->connection, MHD_CONNECTION_INFO_CONNECTION_FD);
    struct pollfd polled = {.fd = info != NULL ? info->connect_fd : -1, .events = POLLRDHUP};
    if (poll (&polled, 1, 0) <= 0)
        return;
    exchange->gone = true;
    exchange->gateway->counters.dropped++;
    calls_cancel (exchange);
}
