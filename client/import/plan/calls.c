/* Calls to the cluster: one at a time, or many in flight. */
#include <stdlib.h>

#include "client/import/plan/job.h"
#include "schemas/runtime/codec.h"

#define POLL_MS 200 /* how soon a stop is noticed */

struct flight {
    struct job *job;
    const struct calls_batch *batch;
    size_t index;
};

static void fail (struct job *job, enum maitre_status status, const char *reason, const char *message)
{
    struct maitre_error *error = &job->result->error;
    if (!job_goes_on (job))
        return;
    error->status = status;
    snprintf (error->reason, sizeof error->reason, "%s", reason);
    report_refuse (job, IMPORT_FAILED, message);
}

static void fail_with (struct job *job, const struct maitre_reply *reply)
{
    if (job_goes_on (job))
        job->result->error = (struct maitre_error){.retryable = reply->retryable,
            .maybe_applied = reply->maybe_applied,
            .retry_after_ms = reply->retry_after_ms,
            .request_id = reply->request_id};
    fail (job, reply->status, reply->reason, reply->message);
}

static void fail_to_start (struct job *job)
{
    const struct maitre_error *error = maitre_error (job->client);
    fail (job, error->status, error->reason, error->message);
}

static bool may_call (struct job *job)
{
    if (job->options->stop != NULL && atomic_load (job->options->stop))
        fail (job, MAITRE_UNAVAILABLE, "NODE_BUSY", "the import was interrupted; repeat it, and it goes on");
    return job_goes_on (job);
}

/* Returns NULL, or why the request is not valid. `buffer` has the largest size of such a request. */
static const char *encode (
    struct job *job, const struct method *method, const void *request, uint8_t *buffer, struct maitre_bytes *body)
{
    struct codec_error why;
    *body = (struct maitre_bytes){buffer, 0};
    if (codec_encode_explained (
            method->request, request, buffer, (size_t) method->request->encoded_max, &body->len, &why) == STATUS_OK)
        return NULL;
    return pool_format (&job->pool, "%s %s", why.path, why.message);
}

void *calls_decode (struct job *job, uint32_t method, const struct maitre_reply *reply)
{
    const struct codec_type *type = method_by_number (method)->reply;
    size_t used = (type->size + reply->body.len) / 16 * 16 + 16;
    enum status status = STATUS_RESOURCE_EXHAUSTED;
    /* The worst case of a list is far larger than any real page. */
    for (size_t room = 32 * reply->body.len + 4096; status == STATUS_RESOURCE_EXHAUSTED; room *= 8) {
        struct arena arena;
        uint8_t *memory = malloc (used + room);
        if (memory == NULL)
            break;
        if (reply->body.len > 0)
            memcpy (memory + type->size, reply->body.data, reply->body.len);
        arena_init (&arena, memory + used, room);
        status =
            codec_decode (type, bytes_of (memory + type->size, reply->body.len), CODEC_LENIENT, &arena, memory, NULL);
        if (status == STATUS_OK)
            return memory;
        free (memory);
        if (room > type->arena_max)
            break;
    }
    fail (job, MAITRE_INTERNAL, "BAD_REPLY", "a node's answer is not understood");
    return NULL;
}

void *calls_ask (struct job *job, uint32_t number, const void *request)
{
    const struct method *method = method_by_number (number);
    struct maitre_reply *reply = NULL;
    struct maitre_bytes body;
    struct pool scratch = {0};
    void *value = NULL;
    if (!may_call (job))
        return NULL;
    const char *why =
        encode (job, method, request, pool_alloc (&scratch, (size_t) method->request->encoded_max), &body);
    if (why != NULL)
        fail (job, MAITRE_INVALID_ARGUMENT, "BAD_REQUEST", why);
    else if (maitre_call (job->client, method->name, body, NULL, &reply) == MAITRE_OK)
        value = calls_decode (job, number, reply);
    else if (reply != NULL)
        fail_with (job, reply);
    else
        fail_to_start (job);
    maitre_reply_destroy (&reply);
    pool_close (&scratch);
    return value;
}

static void on_reply (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    const struct flight *flight = user;
    (void) client;
    (void) call;
    switch (reply->status) {
    case MAITRE_OK:
    case MAITRE_INVALID_ARGUMENT:
    case MAITRE_NOT_FOUND:
    case MAITRE_ALREADY_EXISTS:
    case MAITRE_FAILED_PRECONDITION:
    case MAITRE_OUT_OF_RANGE:
    case MAITRE_ABORTED:
        flight->batch->reply (flight->batch->user, flight->index, reply);
        break;
    default:
        fail_with (flight->job, reply);
    }
}

void calls_run (struct job *job, const struct calls_batch *batch)
{
    const struct method *method = method_by_number (batch->method);
    struct pool scratch = {0};
    struct flight *flights = pool_alloc (&scratch, batch->count * sizeof *flights);
    uint8_t *buffer = pool_alloc (&scratch, (size_t) method->request->encoded_max);
    for (size_t i = 0; i < batch->count; i++) {
        while (maitre_outstanding (job->client) >= batch->window)
            maitre_process (job->client, POLL_MS);
        if (!may_call (job))
            break;
        const void *request = batch->request (batch->user, i);
        if (request == NULL)
            continue;
        struct maitre_bytes body;
        const char *why = encode (job, method, request, buffer, &body);
        flights[i] = (struct flight){job, batch, i};
        if (why != NULL)
            batch->reply (batch->user, i,
                &(struct maitre_reply){.status = MAITRE_INVALID_ARGUMENT, .reason = "BAD_REQUEST", .message = why});
        else if (maitre_start (job->client, method->name, body, NULL, on_reply, &flights[i], NULL) != MAITRE_OK)
            fail_to_start (job);
    }
    while (maitre_outstanding (job->client) > 0)
        maitre_process (job->client, POLL_MS);
    pool_close (&scratch);
}
