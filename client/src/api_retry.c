/* maitre_retry: repeats a call under one request id until its outcome is known. */
#include "client/src/client.h"

#define TIMEOUT_MS_DEFAULT 60000
#define PAUSE_MS_MIN 50

/* Whether waiting can help. A limit that names no time, such as a quota, does not pass by itself. */
static bool is_transient (const struct maitre_error *error)
{
    return error->status == MAITRE_UNAVAILABLE || error->status == MAITRE_DEADLINE_EXCEEDED ||
           (error->status == MAITRE_RESOURCE_EXHAUSTED && error->retry_after_ms > 0) ||
           strcmp (error->reason, "IN_DOUBT") == 0;
}

/* Whether the cluster refused the request itself, which it would not do had an earlier attempt been applied. */
static bool is_refusal (const struct maitre_error *error)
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

static bool after_failure (struct maitre *client, struct maitre_retry_state *retry)
{
    struct maitre_error *error = &client->error;
    uint64_t now_us = client_now_us ();
    if (retry->until_us == 0)
        retry->until_us = now_us + (retry->timeout_ms != 0 ? retry->timeout_ms : TIMEOUT_MS_DEFAULT) * UINT64_C (1000);
    if (!maitre_id_is_zero (&error->request_id))
        retry->options.request_id = error->request_id;
    retry->unknown = error->maybe_applied || (retry->unknown && !is_refusal (error));
    error->maybe_applied = retry->unknown;
    error->request_id = retry->options.request_id;
    uint64_t pause_ms = error->retry_after_ms > PAUSE_MS_MIN ? error->retry_after_ms : PAUSE_MS_MIN;
    uint64_t next_us = now_us + pause_ms * 1000 + client_random (client) % (pause_ms * 250);
    return is_transient (error) && next_us < retry->until_us && pause_until (client, next_us);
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
