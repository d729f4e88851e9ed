/* A call, mostly about an account, that the receiving node answers by making other calls, one after the other. Unlike a lookup, it
 * chooses each from the previous answer. Internal to flows.c and flows_*.c.
 *
 * Invariants
 *   1. A step either asks once or answers the client. Steps run in flows_pump, never inside a callback.
 *   2. A retry of the call gives each write in a user's shard the same request id, so it is replayed.
 */
#ifndef MAITRED_NODE_CALLS_FLOWS_INTERNAL_H
#define MAITRED_NODE_CALLS_FLOWS_INTERNAL_H

#include "node/calls/calls.h"
#include "node/services/accounts/digest/alias_digest.h"
#include "schemas/generated/saved.h"
#include "schemas/generated/signup.h"

struct flow;
typedef void flow_step (struct flow *flow);

struct flow {
    struct flow *next;
    struct calls *calls;
    uint64_t token;    /* of the client's call */
    struct call *call; /* valid during a step, until it answers */
    flow_step *step;   /* that runs next; NULL: the flow is over */
    bool waiting;
    const char *tolerated; /* the reason of a refusal that the next step handles; any other goes to the client */
    bool optional;         /* the next step follows any refusal */
    bool refused;          /* with that reason */
    bool written;          /* a write has succeeded, so a failure leaves the outcome unknown */
    bool replayed;         /* the client's own write was a repetition */
    union {
        struct email_login_request email_login;
        struct email_forgot_request email_forgot;
        struct identity_login_request identity_login;
        struct link_identity_request link;
        struct confirm_email_request confirm;
        struct get_user_request claim;
        struct save_booking_request save;
        struct register_request registration;
        struct start_registration_request start;
        struct change_email_request change;
        struct prove_email_request prove;
        struct decide_application_request decide;
        struct login_request unlink;
        struct revoke_sessions_request revoke;
        struct outcome_request outcome;
    } request;
    size_t answer_len;
    uint8_t answer[2048]; /* the last one that was not of the type `empty` */

    struct {
        uint64_t kind;
        uint8_t digest[ALIAS_DIGEST_BYTES];
        struct alias_entry entry;
        bool is_held;          /* by the entry's user, whose login is in `login` */
        struct bytes claimant; /* the login that asks for it */
        flow_step *resolved, *claimed;
        bool has_link;
        uint8_t link[LINK_NAME_LEN_MAX]; /* that proves the address */
    } alias;
    struct {
        struct id sessions[LIST_SESSIONS_REPLY_SESSIONS_COUNT_MAX];
        size_t count;
        uint64_t at_ms;
        flow_step *then;
    } ended;
    struct id user;
    char login[LOGIN_LEN_MAX + 1];
    unsigned conflicts;
    struct claim_aliases_reply claims;
    struct identity_claims guest; /* of a booking's key */

    alignas (ARENA_ALIGNMENT) uint8_t lists[IDENTITY_LOGIN_REQUEST_ARENA_MAX];
    size_t len;
    uint8_t body[]; /* that `request` borrows from */
};

/* Makes a call as this node. `tolerated` may be NULL. */
void flow_ask (struct flow *flow, uint32_t method, const void *request, const char *tolerated, flow_step *then);
/* The same for a call that the client's does not depend on. It waits only briefly. */
void flow_try (struct flow *flow, uint32_t method, const void *request, flow_step *then);
/* Makes the client's own write, as the client and with their request id. */
void flow_pass (struct flow *flow, flow_step *then);
/* The same in the system shard. If that does not take the call, as before cluster version 6, the last answer stays. */
void flow_pass_to_system (struct flow *flow, flow_step *then);
/* Decodes the last answer, which the value borrows from until the next question. False after refusing. */
bool flow_read (struct flow *flow, const struct codec_type *type, void *value);
/* Answers the client with the last answer. */
flow_step flow_finish;

/* Ends the access tokens of the sessions that flow->user's former identity had. */
void flow_end_identity_tokens (struct flow *flow, flow_step *then);

/* The first steps. */
flow_step flow_login_by_email, flow_forgot_by_email, flow_confirm_email, flow_claim_aliases, flow_login_by_identity,
    flow_link_identity, flow_save_booking, flow_prove_email, flow_register, flow_change_email, flow_start_registration,
    flow_decide_application, flow_unlink_identity, flow_revoke_again, flow_outcome;

#endif
