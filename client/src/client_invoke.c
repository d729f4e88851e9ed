/* Blocking calls, and the way from a typed request to a typed reply.
 */
#include <stdlib.h>

#include "client/src/client.h"

#define LIST_REQUEST_BYTES_MAX 512

/* An owned reply: the struct that users see, and behind it the texts and the body. */
struct owned_reply {
    struct maitre_reply reply;
    void *value; /* the decoded body, when somebody asked for it */
    char bytes[];
};

struct waiting_call {
    bool done;
    struct owned_reply *owned; /* NULL when done: no memory */
    bool write;
    bool done_there; /* what no memory was left for: the call happened, or may have */
    struct maitre_id request_id;
};

static bool is_write (const struct method *method)
{
    return method->class == METHOD_WRITE || method->class == METHOD_SYSTEM_WRITE;
}

static void keep_reply (struct maitre *client, uint64_t number, const struct maitre_reply *reply, void *user)
{
    (void) client;
    (void) number;
    struct waiting_call *waiting = user;
    size_t reason = strlen (reply->reason) + 1, message = strlen (reply->message) + 1;
    waiting->done = true;
    waiting->owned = malloc (sizeof *waiting->owned + reason + message + reply->body.len);
    waiting->done_there = reply->status == MAITRE_OK || reply->maybe_applied;
    waiting->request_id = reply->request_id;
    if (waiting->owned == NULL)
        return;
    char *at = waiting->owned->bytes;
    waiting->owned->value = NULL;
    waiting->owned->reply = *reply;
    waiting->owned->reply.reason = memcpy (at, reply->reason, reason);
    waiting->owned->reply.message = memcpy (at + reason, reply->message, message);
    waiting->owned->reply.body.data = at + reason + message;
    if (reply->body.len > 0)
        memcpy (at + reason + message, reply->body.data, reply->body.len);
}

void maitre_reply_destroy (struct maitre_reply **reply)
{
    if (reply == NULL || *reply == NULL)
        return;
    struct owned_reply *owned = (struct owned_reply *) (void *) *reply; /* its first member: see keep_reply */
    free (owned->value);
    free (owned);
    *reply = NULL;
}

static void remember_error (struct maitre *client, const struct maitre_reply *reply)
{
    struct maitre_error *error = &client->error;
    memset (error, 0, sizeof *error);
    error->status = reply->status;
    client_text (error->reason, sizeof error->reason, bytes_text (reply->reason));
    client_text (error->message, sizeof error->message, bytes_text (reply->message));
    error->retryable = reply->retryable;
    error->maybe_applied = reply->maybe_applied;
    error->retry_after_ms = reply->retry_after_ms;
    error->attempts = reply->attempts;
    error->request_id = reply->request_id;
    error->refusal = reply->refusal;
    client->refusal_len = reply->body.len <= sizeof client->refusal ? reply->body.len : 0;
    if (client->refusal_len > 0)
        memcpy (client->refusal, reply->body.data, client->refusal_len);
}

struct maitre_bytes client_refusal (const struct maitre *client)
{
    const struct maitre_error *error = maitre_error (client);
    bool answered = client != NULL && error == &client->error && error->attempts > 0; /* else it is of an earlier one */
    return (struct maitre_bytes){client == NULL ? NULL : client->refusal, answered ? client->refusal_len : 0};
}

bool maitre_failed_with (const struct maitre *client, const char *reason)
{
    const struct maitre_error *error = maitre_error (client);
    return reason != NULL && error->status != MAITRE_OK && strcmp (error->reason, reason) == 0;
}

bool maitre_next_free (const struct maitre *client, uint32_t *bucket)
{
    struct maitre_bytes body = client_refusal (client);
    struct refusal refusal = {0};
    if (body.len == 0 ||
        codec_decode (&refusal_type, bytes_of (body.data, body.len), CODEC_LENIENT, NULL, &refusal, NULL) != STATUS_OK)
        refusal.has_next_free = false;
    if (bucket != NULL)
        *bucket = refusal.has_next_free ? (uint32_t) refusal.next_free : 0;
    return refusal.has_next_free;
}

/* A write that was answered, but not to the caller, is one whose outcome the caller does not know. */
static enum maitre_status no_memory (struct maitre *client, const struct waiting_call *waiting)
{
    enum status status =
        client_error (&client->error, STATUS_RESOURCE_EXHAUSTED, "NO_MEMORY", "no memory for the reply");
    client->error.maybe_applied = waiting->write && waiting->done_there;
    client->error.request_id = waiting->request_id;
    return (enum maitre_status) status;
}

static enum maitre_status wait_for (struct maitre *client, struct waiting_call *waiting, struct maitre_reply **reply)
{
    while (!waiting->done)
        if (maitre_process (client, -1) < 0)
            return MAITRE_FAILED_PRECONDITION;
    if (waiting->owned == NULL)
        return no_memory (client, waiting);
    struct maitre_reply *got = &waiting->owned->reply;
    enum maitre_status status = got->status;
    if (status != MAITRE_OK)
        remember_error (client, got);
    if (reply != NULL)
        *reply = got;
    else
        maitre_reply_destroy (&got);
    return status;
}

enum maitre_status maitre_call (struct maitre *client, const char *method, struct maitre_bytes body,
    const struct maitre_call_options *options, struct maitre_reply **reply)
{
    const struct method *known = method == NULL ? NULL : method_by_name (bytes_text (method));
    struct waiting_call waiting = {.write = known != NULL && is_write (known)};
    if (reply != NULL)
        *reply = NULL;
    enum maitre_status status = client_enter (client, true);
    if (status != MAITRE_OK)
        return status;
    status = maitre_start (client, method, body, options, keep_reply, &waiting, NULL);
    if (status == MAITRE_OK)
        status = wait_for (client, &waiting, reply);
    client_leave (client);
    return status;
}

/* The request id that routes the request. All zeros are no id: a program that forgot one learns which. */
static enum status route (
    struct maitre *client, const struct method *method, const void *request, struct id *request_id)
{
    uint32_t hash = 0;
    struct id routed = {{1}};
    /* Checked by the codec but for one thing: a login that is too short once it is trimmed. */
    if (method->route != ROUTE_NONE && method_routing_hash (method, request, &hash) != STATUS_OK)
        return (enum status) client_refuse (client, MAITRE_INVALID_ARGUMENT, method->route_path,
            "the %s of %s is not valid; mend it and try again", method->route_path, method->name);
    if (method->route == ROUTE_ID && hash == 0)
        routed = method_routing_id (method, request);
    if (id_is_zero (&routed))
        return (enum status) client_refuse (client, MAITRE_INVALID_ARGUMENT, method->route_path,
            "the %s of %s is missing (all zeros); give its id", method->route_path, method->name);
    *request_id = client_call_request_id (client, hash);
    return STATUS_OK;
}

static enum status invoke_start (struct maitre *client, const struct method *method, const void *request,
    const struct maitre_call_options *options, uint32_t delay_ms, maitre_reply_fn *answer, void *user, uint64_t *number)
{
    struct codec_error why;
    struct bytes cursors[CLIENT_SEEN_MAX];
    uint64_t copy[LIST_REQUEST_BYTES_MAX / 8];
    size_t len = 0;
    uint8_t *out = client_scratch (client, (size_t) method->request->encoded_max);
    if (answer == NULL)
        return (enum status) client_refuse (client, MAITRE_INVALID_ARGUMENT, "answer", "a call needs a callback");
    if (out == NULL)
        return (enum status) client_refuse (client, MAITRE_RESOURCE_EXHAUSTED, "", "no memory for the request");
    maitre_assert (method->class != METHOD_FANOUT || method->request->size <= sizeof copy);
    request = client_seen_name (client, method, request, copy, cursors);
    if (codec_encode_explained (method->request, request, out, (size_t) method->request->encoded_max, &len, &why) !=
        STATUS_OK)
        return (enum status) client_refuse (client, MAITRE_INVALID_ARGUMENT, why.path,
            "%s of %s %s; mend it and try again", why.path, method->name, why.message);
    struct call_start start = {.method = method,
        .name = method->name,
        .body = bytes_of (out, len),
        .options = options,
        .delay_ms = delay_ms,
        .answer = answer,
        .user = user};
    if (options != NULL && !maitre_id_is_zero (&options->request_id)) {
        start.has_request_id = true;
        start.request_id = client_id_in (&options->request_id);
    } else if (method->route != ROUTE_NONE || is_write (method)) {
        start.has_request_id = true;
        enum status status = route (client, method, request, &start.request_id);
        if (status != STATUS_OK)
            return status;
    }
    return client_call_start (client, &start, number);
}

enum maitre_status client_invoke_start (struct maitre *client, uint32_t method_number, const void *request,
    const struct maitre_call_options *options, maitre_reply_fn *answer, void *user, uint64_t *number)
{
    return client_invoke_later (client, method_number, request, options, 0, answer, user, number);
}

enum maitre_status client_invoke_later (struct maitre *client, uint32_t method_number, const void *request,
    const struct maitre_call_options *options, uint32_t delay_ms, maitre_reply_fn *answer, void *user, uint64_t *number)
{
    const struct method *method = method_by_number (method_number);
    enum maitre_status status = client_enter (client, false);
    if (status != MAITRE_OK)
        return status;
    maitre_assert (method != NULL);
    status = (enum maitre_status) invoke_start (client, method, request, options, delay_ms, answer, user, number);
    client_leave (client);
    return status;
}

/* The status is the codec's. *value is NULL if there was no memory. */
static enum status decode_into (
    const struct codec_type *type, struct maitre_bytes body, size_t arena_size, void **value)
{
    size_t size = type->size + arena_size + 2 * ARENA_ALIGNMENT;
    struct arena arena;
    *value = malloc (size);
    if (*value == NULL)
        return STATUS_INTERNAL;
    arena_init (&arena, *value, size);
    void *first = arena_alloc (&arena, type->size);
    maitre_assert (first == *value);
    return codec_decode (type, bytes_of (body.data, body.len), CODEC_NEWER, &arena, first, NULL);
}

enum maitre_status client_decode (const struct codec_type *type, struct maitre_bytes body, void **value)
{
    enum status status = decode_into (type, body, (size_t) type->arena_max, value);
    if (status == STATUS_RESOURCE_EXHAUSTED) {
        free (*value);
        status = decode_into (type, body, (size_t) type->arena_max + CLIENT_LONGER_LISTS_BYTES, value);
    }
    if (status == STATUS_OK)
        return MAITRE_OK;
    enum maitre_status failure = *value == NULL ? MAITRE_RESOURCE_EXHAUSTED : MAITRE_INTERNAL;
    free (*value);
    *value = NULL;
    return failure;
}

enum maitre_status client_unread (
    struct maitre *client, const struct method *method, const struct maitre_reply *reply, enum maitre_status status)
{
    const struct waiting_call waiting = {
        .write = is_write (method), .done_there = true, .request_id = reply->request_id};
    if (status == MAITRE_RESOURCE_EXHAUSTED)
        return no_memory (client, &waiting);
    return (enum maitre_status) client_error (&client->error, STATUS_INTERNAL, "BAD_REPLY",
        "the node's reply is not understood; is the node newer than this library?");
}

static enum maitre_status invoke (struct maitre *client, const struct method *method, const void *request,
    const struct maitre_call_options *options, struct maitre_reply **reply, void *value)
{
    struct waiting_call waiting = {.write = is_write (method)};
    enum maitre_status status =
        client_invoke_start (client, method->number, request, options, keep_reply, &waiting, NULL);
    if (status == MAITRE_OK)
        status = wait_for (client, &waiting, reply);
    if (status != MAITRE_OK || value == NULL)
        return status;
    maitre_assert (reply != NULL);
    status = client_decode (method->reply, (*reply)->body, &waiting.owned->value);
    if (status != MAITRE_OK)
        return client_unread (client, method, *reply, status);
    memcpy (value, waiting.owned->value, method->reply->size);
    return MAITRE_OK;
}

enum maitre_status client_invoke (struct maitre *client, uint32_t method_number, const void *request,
    const struct maitre_call_options *options, struct maitre_reply **reply, void *value)
{
    if (reply != NULL)
        *reply = NULL;
    enum maitre_status status = client_enter (client, true);
    if (status != MAITRE_OK)
        return status;
    status = invoke (client, method_by_number (method_number), request, options, reply, value);
    client_leave (client);
    return status;
}

static void connected (struct maitre *client, uint64_t number, const struct maitre_reply *reply, void *user)
{
    (void) client;
    (void) number;
    struct waiting_call *waiting = user;
    waiting->done = true;
    waiting->owned = NULL;
    if (reply->status != MAITRE_OK)
        remember_error (client, reply);
}

static enum maitre_status connect_now (struct maitre *client, uint32_t timeout_ms)
{
    struct waiting_call waiting = {0};
    struct health_request request = {0};
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.deadline_ms = timeout_ms == 0 ? client->deadline_ms : timeout_ms;
    uint64_t until_us = client_now_us () + (uint64_t) options.deadline_ms * 1000;
    client->error.status = MAITRE_OK;
    enum maitre_status status =
        client_invoke_start (client, METHOD_NUMBER_HEALTH_CHECK, &request, &options, connected, &waiting, NULL);
    while (status == MAITRE_OK && !waiting.done)
        if (maitre_process (client, -1) < 0)
            status = MAITRE_FAILED_PRECONDITION;
    if (status == MAITRE_OK)
        status = client->error.status;
    /* The map makes the next calls quick, but a cluster that cannot say it still answers. */
    while (status == MAITRE_OK && !client->map.answered && client_now_us () < until_us)
        if (maitre_process (client, 10) < 0)
            status = MAITRE_FAILED_PRECONDITION;
    return status;
}

enum maitre_status maitre_connect (struct maitre *client, uint32_t timeout_ms)
{
    enum maitre_status status = client_enter (client, true);
    if (status != MAITRE_OK)
        return status;
    status = connect_now (client, timeout_ms);
    client_leave (client);
    return status;
}
