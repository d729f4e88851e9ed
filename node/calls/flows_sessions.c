/* The calls that end sessions in several steps. */
#include <string.h>

#include "node/calls/flows_internal.h"

/* ---- the access tokens of a former identity. If this fails, they expire within minutes and cannot be renewed. */

static void end_next_token (struct flow *flow)
{
    if (flow->refused || flow->ended.count == 0) {
        flow->step = flow->ended.then;
        return;
    }
    const struct id *session = &flow->ended.sessions[--flow->ended.count];
    struct end_tokens_request request = {
        .id = id_is_zero (session) ? flow->user : identity_session_name (&flow->user, session),
        .at_ms = flow->ended.at_ms,
        .ends = true};
    flow_try (flow, METHOD_NUMBER_AUTH_END_TOKENS, &request, end_next_token);
}

static void ended_read (struct flow *flow)
{
    struct get_aliases_reply account;
    if (!flow_read (flow, &get_aliases_reply_type, &account))
        return;
    if (account.has_ended_sessions)
        memcpy (flow->ended.sessions, account.ended_sessions.ids.data, account.ended_sessions.ids.len);
    flow->ended.count = account.ended_sessions.ids.len / ID_SIZE;
    flow->ended.at_ms = account.ended_sessions.at_ms;
    flow->step = end_next_token;
}

void flow_end_identity_tokens (struct flow *flow, flow_step *then)
{
    flow->ended.then = then;
    flow_ask (flow, METHOD_NUMBER_AUTH_GET_ALIASES, &(struct get_user_request){.user = flow->user}, NULL, ended_read);
}

static void user_found (struct flow *flow)
{
    struct get_user_reply found;
    if (!flow_read (flow, &get_user_reply_type, &found))
        return;
    flow->user = found.user;
    flow_end_identity_tokens (flow, flow_finish);
}

static void unlinked (struct flow *flow)
{
    flow_ask (flow, METHOD_NUMBER_AUTH_FIND_USER, &(struct find_user_request){.login = flow->request.unlink.login},
        NULL, user_found);
}

void flow_unlink_identity (struct flow *flow)
{
    flow_pass (flow, unlinked);
}

/* ---- auth.Revoke with a token that has ended. It may repeat the call that ended it, but must not end later sessions. */

static void outcome_read (struct flow *flow)
{
    struct outcome_reply outcome;
    if (!flow_read (flow, &outcome_reply_type, &outcome))
        return;
    if (outcome.state == OUTCOME_STATE_APPLIED)
        flow_pass (flow, flow_finish);
    else
        call_refuse (flow->calls, flow->call, STATUS_UNAUTHENTICATED, identity_reason_name (IDENTITY_TOKEN_REVOKED),
            identity_reason_message (IDENTITY_TOKEN_REVOKED), 0);
}

void flow_revoke_again (struct flow *flow)
{
    const struct call *call = flow->call;
    const struct outcome_request request = {
        .request_id = call->request_id, .has_principal = true, .principal = call->principal.id};
    if (flow->request.revoke.has_session && id_equal (&flow->request.revoke.session, &call->token_session))
        flow_pass (flow, flow_finish);
    else
        flow_ask (flow, METHOD_NUMBER_CALL_OUTCOME, &request, NULL, outcome_read);
}
