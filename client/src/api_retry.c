/* maitre_retry and maitre_retry_async: repeat a call under one request id until its outcome is known. */
#include "client/src/client.h"

#define TIMEOUT_MS_DEFAULT 60000
#define PAUSE_MS_MIN 50

/* Whether waiting can help. A limit that names no time, such as a quota, does not pass by itself. */
static bool is_transient (const struct maitre_reply *error)
{
    return error->status == MAITRE_UNAVAILABLE || error->status == MAITRE_DEADLINE_EXCEEDED ||
           (error->status == MAITRE_RESOURCE_EXHAUSTED && error->retry_after_ms > 0) ||
           strcmp (error->reason, "IN_DOUBT") == 0;
}

/* Whether the cluster refused the request itself, which it would not do had an earlier attempt been applied. */
bool client_reply_is_refusal (const struct maitre_reply *error)
{
    return error->attempts > 0 && !error->maybe_applied && !is_transient (error) && error->status != MAITRE_CANCELLED &&
           !client_answer_is_inconclusive ((enum status) error->status, bytes_text (error->reason));
}

/* The handle's other calls go on meanwhile. */
static bool pause_until (struct maitre *client, uint64_t until_us)
{
    for (uint64_t now_us; (now_us = client_now_us ()) < until_us;)
        if (maitre_process (client, (int) ((until_us - now_us + 999) / 1000)) < 0)
            return false;
    return true;
}

/* The pause before the next call, or 0 if there is none. The first failure sets *until_us. */
static uint64_t next_pause_ms (
    struct maitre *client, const struct maitre_reply *error, uint32_t timeout_ms, uint64_t *until_us)
{
    uint64_t now_us = client_now_us ();
    if (*until_us == 0)
        *until_us = now_us + (timeout_ms != 0 ? timeout_ms : TIMEOUT_MS_DEFAULT) * UINT64_C (1000);
    uint64_t pause_ms = error->retry_after_ms > PAUSE_MS_MIN ? error->retry_after_ms : PAUSE_MS_MIN;
    pause_ms += client_random (client) % (pause_ms / 4);
    return is_transient (error) && now_us + pause_ms * 1000 < *until_us ? pause_ms : 0;
}

static bool after_failure (struct maitre *client, struct maitre_retry_state *retry)
{
    struct maitre_error *error = &client->error;
    const struct maitre_reply reply = {.status = error->status,
        .reason = error->reason,
        .maybe_applied = error->maybe_applied,
        .retry_after_ms = error->retry_after_ms,
        .attempts = error->attempts};
    if (!maitre_id_is_zero (&error->request_id))
        retry->options.request_id = error->request_id;
    retry->unknown = error->maybe_applied || (retry->unknown && !client_reply_is_refusal (&reply));
    error->maybe_applied = retry->unknown;
    error->request_id = retry->options.request_id;
    uint64_t pause_ms = next_pause_ms (client, &reply, retry->timeout_ms, &retry->until_us);
    return pause_ms > 0 && pause_until (client, client_now_us () + pause_ms * 1000);
}

bool maitre_retry (struct maitre *client, struct maitre_retry_state *retry, enum maitre_status status)
{
    bool again = false;
    if (retry == NULL)
        return false;
    if (status == MAITRE_OK) {
        retry->unknown = false;
    } else if (client_enter (client, true) == MAITRE_OK) {
        again = client->error.status == status && after_failure (client, retry);
        client_leave (client);
    }
    if (!again)
        retry->until_us = 0;
    if (!again && !retry->unknown)
        retry->options.request_id = (struct maitre_id){{0}};
    return again;
}

static bool start_again (struct maitre *client, struct failed_call *failed, uint32_t timeout_ms, uint64_t *number)
{
    struct call *call = &failed->call;
    struct maitre_call_options options = {.deadline_ms = call->deadline_ms,
        .attempts_max = call->attempts_max,
        .node = call->pinned,
        .traceparent = call->traceparent[0] != '\0' ? call->traceparent : NULL,
        .address = call->address};
    struct call_start start = {.method = call->method,
        .name = call->name,
        .body = bytes_of (zmq_msg_data (&call->body), zmq_msg_size (&call->body)),
        .options = &options,
        .has_request_id = call->has_request_id,
        .request_id = call->request_id,
        .delay_ms = (uint32_t) next_pause_ms (client, failed->reply, timeout_ms, &call->retry_until_us),
        .repeats = call,
        .answer = call->answer,
        .user = call->user};
    call->retry_unknown = failed->reply->maybe_applied;
    if (start.delay_ms == 0 || client_call_start (client, &start, number) != STATUS_OK)
        return false;
    failed->reply = NULL;
    return true;
}

bool maitre_retry_async (struct maitre *client, const struct maitre_reply *reply, uint32_t timeout_ms, uint64_t *call)
{
    bool again = false;
    if (reply == NULL || reply->status == MAITRE_OK || client_enter (client, false) != MAITRE_OK)
        return false;
    if (client->failed != NULL && client->failed->reply == reply)
        again = start_again (client, client->failed, timeout_ms, call);
    else
        client_refuse (client, MAITRE_INVALID_ARGUMENT, "reply",
            "call maitre_retry_async once, inside the callback, with the reply that the callback received");
    client_leave (client);
    return again;
}
