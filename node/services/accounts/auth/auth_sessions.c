/* Login, Refresh, Revoke: the sessions of a user. A session's id is the request id of its login. */
#include "node/services/accounts/auth/auth.h"

#include "node/services/base/outcomes/outcomes.h"
#include "schemas/runtime/assert.h"

#define REFRESH_BYTES (1 + ID_SIZE + 8)
#define VERDICT_OURS 1

static_assert (VERDICT_OURS != 0, "a verdict of zeros is none of ours");
static_assert (AUTH_ACCESS_TTL_MS < AUTH_SESSION_TTL_MS, "a session outlives the access that follows from it");

static struct key session_key (const struct id *user, const struct id *session)
{
    return key_pair (TABLE_SESSION, user, session);
}

struct listing {
    struct list_sessions_reply reply;
    bool damaged;
};

static bool visit_session (void *argument, struct bytes key, struct bytes value)
{
    struct listing *list = argument;
    struct session_record record;
    struct id id;
    list->damaged = list->reply.sessions_count == AUTH_SESSIONS_MAX || !key_read_id (key, 1 + ID_SIZE, &id) ||
                    codec_decode (&session_record_type, value, CODEC_STRICT, NULL, &record, NULL) != STATUS_OK;
    if (!list->damaged)
        list->reply.sessions[list->reply.sessions_count++] = (struct session_row){.session = id,
            .refreshed_ms = record.issued_ms,
            .has_created_ms = record.has_created_ms,
            .created_ms = record.created_ms,
            .has_by_identity = record.has_by_identity,
            .by_identity = record.by_identity};
    return !list->damaged;
}

struct list_sessions_reply auth_load_sessions (struct service_call *call, const struct id *user)
{
    struct listing list = {.reply.sessions = service_alloc (call, AUTH_SESSIONS_MAX * sizeof (struct session_row))};
    struct key from = key_entity (TABLE_SESSION, user), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, visit_session, &list);
    if (list.damaged)
        service_damage (call);
    return list.reply;
}

uint64_t auth_remove_sessions (struct service_call *call, const struct id *user, const struct id *only)
{
    const struct list_sessions_reply all = auth_load_sessions (call, user);
    uint64_t removed = 0;
    for (size_t i = 0; i < all.sessions_count; i++) {
        if (only != NULL && !id_equal (only, &all.sessions[i].session))
            continue;
        struct key key = session_key (user, &all.sessions[i].session);
        service_remove (call, &key);
        removed++;
    }
    return removed;
}

void auth_list_sessions_read (struct service_call *call)
{
    const struct get_profile_request *request = call->request;
    struct user_record user;
    if (!auth_open_user (call, request->login, ROLE_OPERATOR | ROLE_ADMIN, &user))
        return;
    struct list_sessions_reply all = auth_load_sessions (call, &user.user), open = {.sessions = all.sessions};
    for (size_t i = 0; i < all.sessions_count; i++)
        if (call->time_ms <= all.sessions[i].refreshed_ms + AUTH_SESSION_TTL_MS)
            open.sessions[open.sessions_count++] = all.sessions[i];
    service_reply_ok (call, &list_sessions_reply_type, &open);
}

/* The reply of Login and Refresh; node/identity adds the tokens that follow from it. */
static void reply_session (struct service_call *call, const struct user_record *user, const struct id *session,
    const struct session_record *record)
{
    maitre_assert (record->sequence >= 1);
    maitre_assert (record->issued_ms <= call->time_ms);
    struct login_reply reply = {.user = user->user,
        .roles = user->roles,
        .session = *session,
        .has_second_factor = record->has_otp_digest,
        .second_factor = record->has_otp_digest,
        .sequence = record->sequence,
        .issued_ms = record->issued_ms,
        .access_expires_ms = record->issued_ms + AUTH_ACCESS_TTL_MS};
    service_reply_ok (call, &login_reply_type, &reply);
}

/* ---- Login */

/* A repeat gets the tokens again, and a session's id is no secret. So it must bring the second factor again too. */
bool auth_login_guard (struct service_call *call)
{
    maitre_assert (!call->answered);
    const struct login_request *request = call->request;
    struct user_record user;
    struct request_record record;
    struct session_record session = {0};
    if (!auth_check_verdict (call, request->login, &user))
        return false;
    if (!user.has_factor || !outcomes_find (call, &call->request_id, &call->principal.id, &record) ||
        record.status != STATUS_OK)
        return true;
    struct key key = session_key (&user.user, &call->request_id);
    (void) service_load (call, &key, &session_record_type, &session);
    return auth_factor_check_repeat (call, &user, request->otp, session.otp_digest);
}

/* Session ids are request ids: in the order of their time. */
static void make_room_for_session (struct service_call *call, struct user_record *user)
{
    const struct list_sessions_reply all = auth_load_sessions (call, &user->user);
    if (all.sessions_count < AUTH_SESSIONS_MAX)
        return;
    struct key key = session_key (&user->user, &all.sessions[0].session);
    service_remove (call, &key);
    if (all.sessions[0].by_identity) {
        user->has_evicted_ms = true;
        user->evicted_ms = call->time_ms;
        auth_store_user (call, user);
    }
}

/* The guard has verified the caller; a request id stands for at most one session, because a repeat of it is replayed. */
void auth_login_apply (struct service_call *call)
{
    const struct login_request *request = call->request;
    struct user_record user;
    bool verified = auth_check_verdict (call, request->login, &user);
    maitre_assert (verified);
    maitre_assert (call->prepared.data[0] != 0);
    auth_begin_session (call, &user, request->otp, false);
}

void auth_begin_session (struct service_call *call, struct user_record *user, struct bytes otp, bool by_identity)
{
    if (!auth_factor_check (call, user, otp))
        return;
    make_room_for_session (call, user);
    struct session_record session = {.sequence = 1, .issued_ms = call->time_ms, .has_otp_digest = user->has_factor};
    session.has_created_ms = session.has_by_identity = call->rules >= RULES_6;
    session.created_ms = call->time_ms;
    session.by_identity = by_identity;
    if (user->has_factor)
        session.otp_digest = auth_digest (call, otp);
    struct key key = session_key (&user->user, &call->request_id);
    service_store (call, &key, &session_record_type, &session);
    reply_session (call, user, &call->request_id, &session);
}

/* ---- Refresh */

void auth_refresh_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    maitre_assert (prepare->kind == SERVICES_PREPARE_NONE);
    const struct refresh_request *request = call->request;
    struct refresh_request logged = *request;
    logged.refresh_token = AUTH_NO_SECRET;
    prepare->kind = SERVICES_PREPARE_REFRESH;
    prepare->password = request->refresh_token;
    *logged_body = service_encode (call, &refresh_request_type, &logged);
    maitre_assert (logged_body->data != call->body.data);
}

static void refuse_token (struct service_call *call)
{
    service_refuse (call, STATUS_UNAUTHENTICATED, "BAD_REFRESH_TOKEN",
        "the refresh token is not the one of this session and sequence; log in again", NULL);
}

/* The request names session and sequence openly, so that they are part of its fingerprint: a record is only replayed to who
 * has the token that it was made for. */
bool auth_refresh_guard (struct service_call *call)
{
    maitre_assert (!call->answered);
    const struct refresh_request *request = call->request;
    if (call->prepared.len != REFRESH_BYTES) {
        service_refuse (call, STATUS_INTERNAL, "NOT_PREPARED",
            "the node proposed this call without having read the token; report this, then try again", NULL);
        return false;
    }
    struct bytes session = bytes_of (call->prepared.data + 1, ID_SIZE);
    if (call->prepared.data[0] == VERDICT_OURS && bytes_equal (session, id_bytes (&request->session)) &&
        bytes_get_u64 (call->prepared.data + 1 + ID_SIZE) == request->sequence)
        return true;
    refuse_token (call);
    return false;
}

/* The user and the live session of a request. False after refusing. */
static bool open_session (struct service_call *call, const struct refresh_request *request, struct user_record *user,
    struct session_record *session)
{
    struct bytes normalised;
    if (!auth_normalise (call, request->login, &normalised))
        return false;
    if (!auth_load_user (call, normalised, user)) {
        refuse_token (call);
        return false;
    }
    maitre_assert (!call->answered);
    struct key key = session_key (&user->user, &request->session);
    if (!service_load (call, &key, &session_record_type, session)) {
        service_refuse (
            call, STATUS_UNAUTHENTICATED, "SESSION_ENDED", "the session was revoked or has ended; log in again", NULL);
        return false;
    }
    return true;
}

void auth_refresh_apply (struct service_call *call)
{
    const struct refresh_request *request = call->request;
    struct user_record user;
    struct session_record session;
    if (!open_session (call, request, &user, &session))
        return;
    struct key key = session_key (&user.user, &request->session);
    /* Whoever lost the answer, or had several requests under way at once, gets the same tokens again. */
    if (request->sequence + 1 == session.sequence && call->time_ms - session.issued_ms <= AUTH_REFRESH_AGAIN_MS) {
        reply_session (call, &user, &request->session, &session);
        return;
    }
    if (request->sequence != session.sequence) {
        /* An old token: either the owner's or a thief's, and nobody can tell which. Both must log in again. */
        service_remove (call, &key);
        const struct refusal ended = {.has_user = true,
            .user = user.user,
            .has_session = true,
            .session = request->session,
            .has_ended_ms = true,
            .ended_ms = call->time_ms};
        service_refuse (call, STATUS_UNAUTHENTICATED, "REFRESH_REUSED",
            "this refresh token was used before, so the session has been revoked; log in again",
            call->rules >= RULES_6 ? &ended : NULL);
        return;
    }
    if (call->time_ms - session.issued_ms > AUTH_SESSION_TTL_MS) {
        service_refuse (
            call, STATUS_UNAUTHENTICATED, "SESSION_ENDED", "the session was not used for too long; log in again", NULL);
        return;
    }
    maitre_assert (session.sequence == request->sequence);
    session.sequence++;
    session.issued_ms = call->time_ms;
    service_store (call, &key, &session_record_type, &session);
    reply_session (call, &user, &request->session, &session);
}

/* ---- Revoke */

void auth_revoke_apply (struct service_call *call)
{
    const struct revoke_sessions_request *request = call->request;
    struct bytes normalised;
    struct user_record user;
    if (!auth_normalise (call, request->login, &normalised))
        return;
    bool known = auth_load_user (call, normalised, &user);
    struct id id = known ? user.user : auth_user_id (normalised);
    if (!id_equal (&id, &call->principal.id) && !service_is_operator (call)) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the user and operators revoke a user's sessions; log in as that user", NULL);
        return;
    }
    if (!known) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_USER", "there is no user with this login; check its spelling", "login");
        return;
    }
    struct revoke_sessions_reply reply = {.user = user.user};
    reply.revoked = auth_remove_sessions (call, &user.user, request->has_session ? &request->session : NULL);
    /* Nodes end the tokens that the reply names. An id that is not a session of this user names none. */
    bool foreign = request->has_session && reply.revoked == 0 && !PLANTED (LOGOUT_ENDS_OTHERS);
    if (!foreign) {
        reply.has_changed_ms = true;
        reply.changed_ms = call->time_ms;
        reply.has_session = request->has_session;
        reply.session = request->session;
    }
    maitre_assert (reply.revoked <= AUTH_SESSIONS_MAX);
    maitre_assert (!request->has_session || reply.revoked <= 1);
    service_reply_ok (call, &revoke_sessions_reply_type, &reply);
}
