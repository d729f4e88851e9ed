/* Tokens that end early. A token is good by its signature until it expires, minutes later; what happened to its user meanwhile stands in
 * these rows of the system shard, which all nodes read all the time. */
#include "node/services/accounts/auth/auth.h"

#include "schemas/runtime/assert.h"

/* As long as a node may take a token: its life, and the slack for clocks that differ; twice that, for clocks of shards do, too. */
#define KEPT_MS (2 * (AUTH_ACCESS_TTL_MS + 60000))

static_assert (LIST_ENDED_TOKENS_REPLY_ENDED_COUNT_MAX >= AUTH_ENDED_TOKENS_MAX, "a list holds all rows");

struct rows {
    struct service_call *call;
    uint64_t since_ms;
    struct ended_tokens *rows; /* said at or after since_ms; NULL: only what is over is looked for */
    struct id *over;
    size_t count, over_count, all;
    bool damaged;
};

static bool visit (void *argument, struct bytes key, struct bytes value)
{
    struct rows *rows = argument;
    struct ended_tokens row;
    (void) key;
    if (codec_decode (&ended_tokens_type, value, CODEC_STRICT, NULL, &row, NULL) != STATUS_OK ||
        rows->all == AUTH_ENDED_TOKENS_MAX) {
        rows->damaged = true;
        return false;
    }
    rows->all++;
    if (rows->rows != NULL && row.said_ms >= rows->since_ms)
        rows->rows[rows->count++] = row;
    if (rows->over != NULL && rows->call->time_ms > row.said_ms + KEPT_MS)
        rows->over[rows->over_count++] = row.id;
    return true;
}

static void look (struct service_call *call, struct rows *rows)
{
    struct key from = key_table (TABLE_ENDED_TOKENS), to = from;
    key_after_prefix (&to);
    rows->call = call;
    state_scan (call->state, key_of (&from), key_of (&to), false, visit, rows);
    if (rows->damaged)
        service_damage (call);
}

/* Makes room for one more; false: there are too many, and the token ends by itself. What administrators say has room that users cannot
 * fill. */
static bool make_room (struct service_call *call, bool administrators)
{
    struct rows rows = {.over = service_alloc (call, AUTH_ENDED_TOKENS_MAX * sizeof *rows.over)};
    look (call, &rows);
    for (size_t i = 0; i < rows.over_count; i++) {
        struct key key = key_entity (TABLE_ENDED_TOKENS, &rows.over[i]);
        service_remove (call, &key);
    }
    return rows.all - rows.over_count < AUTH_ENDED_TOKENS_MAX / (administrators ? 1 : 2);
}

static bool end_tokens (struct service_call *call, const struct end_tokens_request *request)
{
    struct key key = key_entity (TABLE_ENDED_TOKENS, &request->id);
    struct ended_tokens row;
    bool room = make_room (call, request->has_roles);
    if (!service_load (call, &key, &ended_tokens_type, &row)) {
        if (!room)
            return false;
        row = (struct ended_tokens){.id = request->id};
    }
    row.said_ms = call->time_ms;
    if (request->ends && request->at_ms > row.ended_ms) {
        row.has_ended_ms = true;
        row.ended_ms = request->at_ms;
    }
    if (request->has_roles && request->at_ms >= row.roles_ms) {
        row.has_roles_ms = row.has_roles = true;
        row.roles_ms = request->at_ms;
        row.roles = request->roles;
    }
    service_store (call, &key, &ended_tokens_type, &row);
    return true;
}

void auth_end_tokens_apply (struct service_call *call)
{
    const struct end_tokens_request *request = call->request;
    if (!auth_is_admin (call, "nodes say this after a change of a user; call auth.Revoke or auth.Lock instead"))
        return;
    if (!end_tokens (call, request)) {
        struct refusal refusal = {.has_limit = true, .limit = AUTH_ENDED_TOKENS_MAX};
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_ENDED",
            "too many tokens ended in the last minutes; this one ends by itself", &refusal);
        return;
    }
    struct end_tokens_reply reply = {.id = request->id};
    service_reply_ok (call, &end_tokens_reply_type, &reply);
}

void auth_end_key (struct service_call *call, const struct id *key)
{
    struct end_tokens_request request = {.id = *key, .at_ms = call->time_ms, .ends = true};
    (void) end_tokens (call, &request); /* without room: nodes read the whole list of keys, too */
}

uint64_t auth_present_roles (struct service_call *call)
{
    struct key key = key_entity (TABLE_ENDED_TOKENS, &call->principal.id);
    struct ended_tokens row;
    if (!service_load (call, &key, &ended_tokens_type, &row) || !row.has_roles)
        return call->principal.roles;
    return call->principal.roles & row.roles;
}

void auth_list_ended_tokens_read (struct service_call *call)
{
    const struct list_ended_tokens_request *request = call->request;
    if (!auth_is_admin (call, "nodes ask this; see auth.ListApiKeys for keys"))
        return;
    struct rows rows = {.since_ms = request->has_since_ms ? request->since_ms : 0,
        .rows = service_alloc (call, AUTH_ENDED_TOKENS_MAX * sizeof *rows.rows)};
    look (call, &rows);
    if (call->damaged)
        return;
    struct list_ended_tokens_reply reply = {.ended = rows.rows, .ended_count = rows.count};
    /* Rows of the last entry's time may still be added to: the next question begins there. */
    reply.now_ms = services_log_time (call->state);
    service_reply_ok (call, &list_ended_tokens_reply_type, &reply);
}
