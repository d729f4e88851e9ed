/* Checks of a write that need another shard than its own. The node that the client asked makes them, one read after the
 * other, and routes the write when all have passed.
 *
 *   catalog.AddMembers   each login belongs to a user; otherwise whoever registers it later would be a member
 *   auth.CreateApiKey    the id is not a user's or a provider's; otherwise the key would act as them
 */
#include <stdlib.h>
#include <string.h>

#include "node/calls/calls.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/members.h"
#include "schemas/runtime/placement_hash.h"

#define QUESTION_BYTES_MAX 128

_Static_assert(FIND_USER_REQUEST_ENCODED_MAX <= QUESTION_BYTES_MAX, "a login fits into a question");

struct question {
    uint32_t method, hash;
    size_t len;
    uint8_t body[QUESTION_BYTES_MAX];
};

struct lookup {
    struct lookup *next;
    uint64_t call; /* token of the write */
    uint32_t hops;
    bool must_exist, waiting;
    size_t asked, count;
    struct question questions[ADD_MEMBERS_REQUEST_MEMBERS_COUNT_MAX];
    size_t len;
    uint8_t body[]; /* of the write */
};

static void add_question (struct lookup *lookup, uint32_t method, uint32_t hash, const void *request)
{
    struct question *question = &lookup->questions[lookup->count++];
    *question = (struct question){.method = method, .hash = hash};
    enum status status = codec_encode (
        method_by_number (method)->request, request, question->body, sizeof question->body, &question->len);
    maitre_assert (status == STATUS_OK);
}

/* A request that is malformed gets no questions: its shard refuses it. */
static void add_questions (struct lookup *lookup, const struct method *method, struct bytes body, struct arena *arena)
{
    struct create_api_key_request key;
    struct add_members_request members;
    arena_reset (arena);
    if (method->number == METHOD_NUMBER_AUTH_CREATE_API_KEY) {
        if (codec_decode (method->request, body, CODEC_LENIENT, arena, &key, NULL) != STATUS_OK)
            return;
        struct get_user_request user = {.user = key.key};
        struct catalog_get_request provider = {.id = key.key};
        add_question (lookup, METHOD_NUMBER_AUTH_GET_USER, id_hash (&key.key), &user);
        add_question (lookup, METHOD_NUMBER_CATALOG_GET, id_hash (&key.key), &provider);
        return;
    }
    lookup->must_exist = true;
    if (codec_decode (method->request, body, CODEC_LENIENT, arena, &members, NULL) != STATUS_OK)
        return;
    for (size_t i = 0; i < members.members_count; i++) {
        uint8_t buffer[LOGIN_LEN_MAX];
        struct find_user_request user;
        if (members.members[i].has_login &&
            login_normalise (members.members[i].login, buffer, &user.login) == STATUS_OK)
            add_question (lookup, METHOD_NUMBER_AUTH_FIND_USER, placement_hash_user (user.login), &user);
    }
}

/* Callers whom the shard refuses anyway learn nothing about who exists. */
static bool needs_lookup (const struct calls *calls, const struct call *call)
{
    const struct principal *caller = &call->principal;
    if (call->method->number == METHOD_NUMBER_AUTH_CREATE_API_KEY)
        return (caller->roles & ROLE_ADMIN) != 0 && calls->core->rules >= RULES_2;
    return call->method->number == METHOD_NUMBER_CATALOG_ADD_MEMBERS && caller->kind != PRINCIPAL_KIND_ANONYMOUS &&
           caller->kind != PRINCIPAL_KIND_GUEST;
}

static void refuse_busy (struct calls *calls, struct call *call)
{
    call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
        "this node has as many calls in flight as it may; slow down and send the same request id again", 10);
}

bool lookups_start (struct calls *calls, struct call *call, struct bytes body, uint32_t hops)
{
    if (!needs_lookup (calls, call))
        return false;
    struct lookup *lookup = malloc (sizeof *lookup + body.len);
    if (lookup == NULL) {
        refuse_busy (calls, call);
        return true;
    }
    *lookup = (struct lookup){.next = calls->lookups, .call = call_token (calls, call), .hops = hops, .len = body.len};
    add_questions (lookup, call->method, body, &calls->core->arena);
    if (lookup->count == 0) {
        free (lookup);
        return false;
    }
    memcpy (lookup->body, body.data, body.len);
    calls->lookups = lookup;
    calls->lookups_due = true;
    return true;
}

static void answered (void *asker, struct call *own, const struct route_answer *answer)
{
    struct calls *calls = asker;
    struct lookup *lookup = calls->lookups;
    while (lookup != NULL && lookup->call != own->remote_call)
        lookup = lookup->next;
    maitre_assert (lookup != NULL); /* it stays while it waits */
    lookup->waiting = false;
    calls->lookups_due = true;
    struct call *call = call_find (calls, lookup->call);
    bool exists = answer->status == STATUS_OK;
    if (call == NULL)
        return;
    if (!exists && answer->status != STATUS_NOT_FOUND) /* without the hint at a leader, which is another shard's */
        call_refuse (calls, call, answer->status, answer->reason, answer->message, CALL_RETRY_MS);
    else if (lookup->must_exist && !exists)
        call_refuse (calls, call, STATUS_NOT_FOUND, "NO_USER",
            "no user has one of these logins; check the spelling, or have them register first", 0);
    else if (!lookup->must_exist && exists)
        call_refuse (calls, call, STATUS_ALREADY_EXISTS, "EXISTS",
            "a user, a provider or an offer has this id; make a new random one for the API key", 0);
}

/* Asks the next question, or routes the write. True when the lookup is over. */
static bool step (struct calls *calls, struct lookup *lookup)
{
    struct call *call = call_find (calls, lookup->call);
    if (call == NULL)
        return true;
    if (lookup->asked == lookup->count) {
        call_route (calls, call, bytes_of (lookup->body, lookup->len), lookup->hops);
        return true;
    }
    const struct question *question = &lookup->questions[lookup->asked++];
    struct call *own = call_own (calls, question->method, 0, answered, calls);
    if (own == NULL) {
        refuse_busy (calls, call);
        return true;
    }
    own->remote_call = lookup->call;
    own->deadline_ms = call->deadline_ms;
    own->shard = placement_shard (question->hash, calls->core->config.shards);
    lookup->waiting = true;
    call_route (calls, own, bytes_of (question->body, question->len), 0);
    return false;
}

void lookups_pump (struct calls *calls)
{
    if (!calls->lookups_due)
        return;
    calls->lookups_due = false;
    for (struct lookup **at = &calls->lookups; *at != NULL;) {
        struct lookup *lookup = *at;
        if (lookup->waiting || !step (calls, lookup)) {
            at = &lookup->next;
            continue;
        }
        *at = lookup->next;
        free (lookup);
    }
}

void lookups_close (struct calls *calls)
{
    while (calls->lookups != NULL) {
        struct lookup *next = calls->lookups->next;
        free (calls->lookups);
        calls->lookups = next;
    }
}
