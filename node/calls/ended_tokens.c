/* Tokens that ended before they expired: told to the system shard after a change of a user, and read from it twice a second. */
#include <stdio.h>
#include <stdlib.h>

#include "node/calls/calls.h"
#include "schemas/generated/auth.h"
#include "schemas/runtime/checksum.h"

#define POLL_MS 400
#define TELL_MS 2000
#define KEPT_MS 900000 /* longer than any token lives that ends by itself */
#define ENDED_FILE "ended"
#define BODY_BYTES_MAX 256

/* ---- what the system shard says */

/* For the next start. Rare: only after something ended. */
static void keep (struct calls *calls)
{
    struct core *core = calls->core;
    size_t len;
    struct list_ended_tokens_reply all = {.now_ms = calls->ended_since_ms};
    all.ended = (struct ended_tokens *) identity_ended (calls->identity, &all.ended_count);
    if (all.ended_count > LIST_ENDED_TOKENS_REPLY_ENDED_COUNT_MAX ||
        codec_encode (&list_ended_tokens_reply_type, &all, core->page, CORE_PAGE_BYTES_MAX, &len) != STATUS_OK)
        event_log (EVENT_LOG_WARN, "the list of ended tokens could not be kept for the next start");
    else
        file_writer_note (&core->files, ENDED_FILE, bytes_of (core->page, len));
}

/* False: it does not read. */
static bool take (struct calls *calls, struct bytes body)
{
    struct core *core = calls->core;
    struct list_ended_tokens_reply reply;
    arena_reset (&core->arena);
    if (codec_decode (&list_ended_tokens_reply_type, body, CODEC_STRICT, &core->arena, &reply, NULL) != STATUS_OK)
        return false;
    uint64_t forget_ms = reply.now_ms > KEPT_MS ? reply.now_ms - KEPT_MS : 0;
    /* Its last rows come again until something newer was said. */
    bool news = false;
    for (size_t i = 0; i < reply.ended_count; i++)
        news = news || reply.ended[i].said_ms > calls->ended_since_ms;
    if (identity_ended_put (calls->identity, reply.ended, reply.ended_count, forget_ms) != STATUS_OK)
        return true; /* without memory: the same rows once more */
    for (size_t i = 0; i < reply.ended_count; i++)
        if (reply.ended[i].said_ms > calls->ended_since_ms)
            calls->ended_since_ms = reply.ended[i].said_ms;
    if (news)
        keep (calls);
    return true;
}

static void heard (void *asker, struct call *call, const struct route_answer *answer)
{
    struct calls *calls = asker;
    (void) call;
    calls->ended_asked = false;
    if (answer->status == STATUS_OK || answer->status == STATUS_UNIMPLEMENTED) /* cluster version 1 has no such list */
        calls->ended_due = false;
    if (answer->status == STATUS_OK && !take (calls, answer->body))
        event_log (EVENT_LOG_ERROR, "the system shard's list of ended tokens does not read; report this");
}

void ended_tokens_poll (struct calls *calls)
{
    struct core *core = calls->core;
    if (calls->ended_asked || (!calls->ended_due && core->now_ms < calls->ended_checked_ms + POLL_MS))
        return;
    const uint64_t patience_ms = calls->ended_due ? call_starting_patience_ms (core) : TELL_MS;
    struct call *call = call_own (calls, METHOD_NUMBER_AUTH_LIST_ENDED_TOKENS, patience_ms, heard, calls);
    if (call == NULL)
        return;
    calls->ended_checked_ms = core->now_ms;
    calls->ended_asked = true;
    struct list_ended_tokens_request request = {.has_since_ms = true, .since_ms = calls->ended_since_ms};
    uint8_t body[LIST_ENDED_TOKENS_REQUEST_ENCODED_MAX];
    size_t len;
    enum status status = codec_encode (&list_ended_tokens_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    call_route (calls, call, bytes_of (body, len), 0);
}

void ended_tokens_load (struct calls *calls)
{
    uint8_t *content;
    size_t len;
    if (store_file_get (calls->core->store, ENDED_FILE, &content, &len) != STATUS_OK)
        return;
    calls->ended_since_ms = UINT64_MAX; /* nothing of it is news */
    if (!take (calls, bytes_of (content, len)))
        event_log (EVENT_LOG_WARN, "the kept list of ended tokens does not read: it counts when the cluster tells it");
    calls->ended_since_ms = 0; /* and the system shard says all that it has once more */
    free (content);
}

static struct identity_claims claims_of (const struct call *call)
{
    return (struct identity_claims){.principal = call->principal.id,
        .kind = call->principal.kind,
        .roles = call->principal.roles,
        .issued_ms = call->token_issued_ms,
        .session = call->token_session};
}

bool ended_tokens_has (const struct calls *calls, const struct call *call)
{
    struct identity_claims claims = claims_of (call);
    return claims.kind == PRINCIPAL_KIND_USER && !identity_ended_judge (calls->identity, &claims);
}

void ended_tokens_check_reader (const struct calls *calls, const struct call *call, struct route_answer *answer)
{
    struct identity_claims claims = claims_of (call);
    if (!identity_ended_judge (calls->identity, &claims))
        *answer = (struct route_answer){.status = STATUS_UNAUTHENTICATED,
            .reason = identity_reason_name (IDENTITY_TOKEN_REVOKED),
            .message = identity_reason_message (IDENTITY_TOKEN_REVOKED)};
    else if (claims.roles != call->principal.roles) /* clients repeat the read, with the roles that are left */
        *answer = (struct route_answer){.status = STATUS_UNAVAILABLE,
            .reason = "NO_LEADER",
            .message = "your roles changed while the read waited; send it again",
            .retry_after_ms = 1};
}

/* ---- what it is told */

struct late {
    struct calls *calls;
    call_answered *send;
    void *asker;
    struct call call;
    struct route_answer answer;
    uint8_t body[BODY_BYTES_MAX];
    char reason[BODY_BYTES_MAX], message[BODY_BYTES_MAX]; /* of a refusal */
};

static bool read_answer (const struct call *call, const struct route_answer *answer, struct end_tokens_request *request)
{
    struct set_role_reply roles;
    struct change_password_reply password;
    struct revoke_sessions_reply sessions;
    struct refusal reused;
    const enum status ends_with =
        call->method->number == METHOD_NUMBER_AUTH_REFRESH ? STATUS_UNAUTHENTICATED : STATUS_OK;
    if (answer->status != ends_with || answer->body.len > BODY_BYTES_MAX)
        return false;
    switch (call->method->number) {
    case METHOD_NUMBER_AUTH_REFRESH:
        if (codec_decode (&refusal_type, answer->body, CODEC_STRICT, NULL, &reused, NULL) != STATUS_OK)
            return false;
        *request = (struct end_tokens_request){
            .id = identity_session_name (&reused.user, &reused.session), .at_ms = reused.ended_ms, .ends = true};
        return reused.has_ended_ms;
    case METHOD_NUMBER_AUTH_SET_ROLE:
    case METHOD_NUMBER_AUTH_LOCK:
    case METHOD_NUMBER_AUTH_DELETE_USER:
    case METHOD_NUMBER_AUTH_CLOSE_ACCOUNT:
        if (codec_decode (&set_role_reply_type, answer->body, CODEC_STRICT, NULL, &roles, NULL) != STATUS_OK)
            return false;
        *request = (struct end_tokens_request){.id = roles.user,
            .at_ms = roles.changed_ms,
            .ends = roles.roles == 0 && call->method->number != METHOD_NUMBER_AUTH_SET_ROLE,
            .has_roles = true,
            .roles = roles.roles};
        return roles.has_changed_ms;
    case METHOD_NUMBER_AUTH_CHANGE_PASSWORD:
    case METHOD_NUMBER_AUTH_RESET_PASSWORD:
    case METHOD_NUMBER_AUTH_REDEEM_RESET:
    case METHOD_NUMBER_AUTH_ENABLE_FACTOR:
    case METHOD_NUMBER_AUTH_DISABLE_FACTOR:
    case METHOD_NUMBER_AUTH_RESET_FACTOR:
        if (codec_decode (&change_password_reply_type, answer->body, CODEC_STRICT, NULL, &password, NULL) != STATUS_OK)
            return false;
        *request = (struct end_tokens_request){.id = password.user, .at_ms = password.changed_ms, .ends = true};
        return password.has_changed_ms;
    case METHOD_NUMBER_AUTH_REVOKE:
        if (codec_decode (&revoke_sessions_reply_type, answer->body, CODEC_STRICT, NULL, &sessions, NULL) != STATUS_OK)
            return false;
        *request = (struct end_tokens_request){
            .id = sessions.has_session ? identity_session_name (&sessions.user, &sessions.session) : sessions.user,
            .at_ms = sessions.changed_ms,
            .ends = true};
        return sessions.has_changed_ms;
    default:
        return false;
    }
}

static void told (void *asker, struct call *call, const struct route_answer *answer)
{
    struct late *late = asker;
    (void) call;
    if (answer->status != STATUS_OK)
        event_log (EVENT_LOG_WARN,
            "the system shard does not hear that tokens ended: they end by themselves, in minutes",
            event_log_text ("reason", answer->reason != NULL ? answer->reason : ""));
    late->calls->ended_checked_ms = 0; /* heard here at once */
    late->send (late->asker, &late->call, &late->answer);
    free (late);
}

bool ended_tokens_tell (
    struct calls *calls, const struct call *call, const struct route_answer *answer, call_answered *send, void *asker)
{
    struct end_tokens_request request;
    if (!read_answer (call, answer, &request))
        return false;
    struct late *late = malloc (sizeof *late);
    struct call *own = late != NULL ? call_own (calls, METHOD_NUMBER_AUTH_END_TOKENS, TELL_MS, told, late) : NULL;
    if (own == NULL) {
        free (late);
        return false;
    }
    *late = (struct late){.calls = calls, .send = send, .asker = asker, .call = *call, .answer = *answer};
    late->call.attempt = NULL;
    memcpy (late->body, answer->body.data, answer->body.len);
    late->answer.body = bytes_of (late->body, answer->body.len);
    if (answer->status != STATUS_OK) {
        snprintf (late->reason, sizeof late->reason, "%s", answer->reason != NULL ? answer->reason : "");
        snprintf (late->message, sizeof late->message, "%s", answer->message != NULL ? answer->message : "");
        late->answer.reason = late->reason;
        late->answer.message = late->message;
    }
    /* The same change told twice is one: the id follows from it. */
    own->request_id = id_make (
        request.at_ms, id_hash (&call->request_id), checksum64 (call->method->number, id_bytes (&call->request_id)));
    uint8_t body[END_TOKENS_REQUEST_ENCODED_MAX];
    size_t len;
    enum status status = codec_encode (&end_tokens_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    call_route (calls, own, bytes_of (body, len), 0);
    return true;
}
