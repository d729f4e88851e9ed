/* Checks of a write that need another shard than its own. The node that the client asked makes them, one read after the
 * other, and routes the write when all have passed.
 *
 *   catalog.AddMembers            each login is a user's; otherwise whoever registers it later would be a member
 *                                 a login that a deleted user had before has another id now, which goes into login_users
 *   groups.Add                    the same
 *   message.Start, AddPeople      the same; otherwise that person would read the messages
 *   auth.CreateApiKey             the id names nothing else; otherwise the key would act as that user or provider
 *   auth.DeleteUser               the account's application to open a business is deleted first, in the system shard
 *   reserve.Create, order.Place   the customer that a desk names is not a provider or an offer
 *                                 a user's own booking gets their profile as contact_defaults: the log entry then has
 *                                 it, and replicas need no other shard
 *   catalog.SetShortName,         the steps in node/services/catalog/short_name/short_name.h. The write always gets its
 *   catalog.ReleaseShortName      name_fence from here, whatever the client sent
 *   catalog.OpenProvider          the operator's policy lets this account open a business: node/services/accounts/signup/signup.h
 *   calendar.Export,              the account or API key of the link's maker: lookups_link.c
 *   catalog.CheckLink, AcceptInvitation
 *   privacy.Export, auth.CloseAccount, and every call with the link from a mail: lookups_privacy.c
 *   every call that names somebody else by a login that looks like an address: lookups_address.c
 */
#include <stdlib.h>
#include <string.h>

#include "node/calls/lookups_internal.h"
#include "node/services/accounts/auth/auth_id.h"
#include "schemas/runtime/witness.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/calendar.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/members.h"
#include "schemas/generated/message.h"
#include "schemas/generated/order.h"
#include "schemas/generated/pay.h"
#include "schemas/generated/person.h"
#include "schemas/generated/reserve.h"
#include "schemas/generated/short_name.h"
#include "schemas/generated/signup.h"
#include "schemas/runtime/checksum.h"
#include "schemas/runtime/placement_hash.h"

#define FIELD_KEY_BYTES_MAX 4
#define CUSTOMER_WAIT_MS_MAX 500 /* then the booking goes ahead: it must not depend on the customer's shard */

static_assert (FIND_USER_REQUEST_ENCODED_MAX <= QUESTION_BYTES_MAX, "a login fits into a question");
static_assert (CLAIM_SHORT_NAME_REQUEST_ENCODED_MAX <= QUESTION_BYTES_MAX, "and so does a short name");
static_assert (START_CONVERSATION_REQUEST_PEOPLE_COUNT_MAX <= QUESTIONS_MAX, "a question for each person");
static_assert (ADD_PEOPLE_REQUEST_PEOPLE_COUNT_MAX <= QUESTIONS_MAX, "a question for each person");

static void add_login (struct lookup *lookup, bool has_login, struct bytes login)
{
    uint8_t buffer[LOGIN_LEN_MAX];
    struct find_user_request user = {0};
    lookup->check = CHECK_LOGINS;
    if (has_login && login_normalise (login, buffer, &user.login) == STATUS_OK)
        add_question (lookup, METHOD_NUMBER_AUTH_FIND_USER, placement_hash_user (user.login), &user);
}

static void add_key (struct lookup *lookup, struct id key)
{
    uint32_t hash = id_hash (&key);
    lookup->check = CHECK_KEY;
    add_question (lookup, METHOD_NUMBER_AUTH_GET_USER, hash, &(struct get_user_request){.user = key});
    add_question (lookup, METHOD_NUMBER_CATALOG_GET, hash, &(struct catalog_get_request){.id = key});
    add_question (lookup, METHOD_NUMBER_RESERVE_GET, hash, &(struct reserve_get_request){.reservation = key});
    add_question (lookup, METHOD_NUMBER_ORDER_GET, hash, &(struct order_get_request){.order = key});
    add_question (lookup, METHOD_NUMBER_PAY_GET, hash, &(struct pay_get_request){.payment = key});
}

/* Only the user's own booking gets their profile: otherwise a desk could read any profile by booking for its user. */
static void add_customer (struct lookup *lookup, const struct call *call, struct id customer, uint64_t rules)
{
    bool own = id_equal (&customer, &call->principal.id);
    lookup->check = own ? CHECK_PROFILE : CHECK_CUSTOMER;
    if (!own)
        add_question (
            lookup, METHOD_NUMBER_CATALOG_GET, id_hash (&customer), &(struct catalog_get_request){.id = customer});
    else if (call->principal.kind == PRINCIPAL_KIND_USER && rules >= RULES_3)
        add_question (lookup, METHOD_NUMBER_AUTH_GET_CONTACT, id_hash (&customer),
            &(struct get_contact_request){.user = customer});
}

/* The questions of CHECK_SHORT_NAME. The first is the write itself, without a fence. */
enum { SHORT_NAME_PROBE, SHORT_NAME_PREPARE, SHORT_NAME_CLAIM };

static void add_short_name (struct lookup *lookup, struct id provider, struct bytes name, bool release)
{
    lookup->check = CHECK_SHORT_NAME;
    if (release)
        add_question (lookup, METHOD_NUMBER_CATALOG_RELEASE_SHORT_NAME, 0,
            &(struct release_short_name_request){.provider = provider, .short_name = name});
    else
        add_question (lookup, METHOD_NUMBER_CATALOG_SET_SHORT_NAME, id_hash (&provider),
            &(struct set_short_name_request){.provider = provider, .short_name = name});
    add_question (lookup, METHOD_NUMBER_CATALOG_PREPARE_SHORT_NAME, id_hash (&provider),
        &(struct prepare_short_name_request){.provider = provider, .short_name = name, .release = release});
}

/* The request of SHORT_NAME_PREPARE; its name borrows from the lookup. */
static struct prepare_short_name_request short_name_of (const struct lookup *lookup)
{
    const struct question *question = &lookup->questions[SHORT_NAME_PREPARE];
    struct prepare_short_name_request request;
    enum status status = codec_decode (
        &prepare_short_name_request_type, bytes_of (question->body, question->len), CODEC_STRICT, NULL, &request, NULL);
    maitre_assert (status == STATUS_OK);
    return request;
}

static void short_name_answered (
    struct calls *calls, struct lookup *lookup, struct call *call, const struct route_answer *answer)
{
    struct prepare_short_name_request asked = short_name_of (lookup);
    struct claim_short_name_request claim = {.provider = asked.provider, .short_name = asked.short_name};
    size_t question = lookup->asked - 1;
    if (question == SHORT_NAME_PROBE && !answer->replayed && answer->reason != NULL &&
        strcmp (answer->reason, "SHORT_NAME_CHANGED") == 0)
        return; /* the request id is new */
    if (question == SHORT_NAME_PROBE || answer->status != STATUS_OK) {
        struct route_answer passed = {.status = answer->status,
            .reason = answer->reason,
            .message = answer->message,
            .body = answer->body,
            .replayed = question == SHORT_NAME_PROBE && answer->replayed,
            .retry_after_ms = answer->retry_after_ms}; /* without the hint at a leader, which may be another shard's */
        call_answer (calls, call, &passed);
        return;
    }
    if (question == SHORT_NAME_CLAIM)
        return;
    if (codec_decode (&short_name_state_type, answer->body, CODEC_LENIENT, NULL, &claim.state, NULL) != STATUS_OK) {
        call_refuse (calls, call, STATUS_UNAVAILABLE, "NO_LEADER",
            "the provider's shard gave no usable answer; send the same request id again", CALL_RETRY_MS);
        return;
    }
    lookup->name_fence = claim.state.fence;
    if (!asked.release)
        add_question (lookup, METHOD_NUMBER_CATALOG_CLAIM_SHORT_NAME, 0, &claim);
}

static void route_short_name (struct calls *calls, struct call *call, const struct lookup *lookup)
{
    struct prepare_short_name_request asked = short_name_of (lookup);
    struct set_short_name_request set = {.provider = asked.provider,
        .short_name = asked.short_name,
        .has_name_fence = true,
        .name_fence = lookup->name_fence};
    struct release_short_name_request release = {.provider = asked.provider,
        .short_name = asked.short_name,
        .has_name_fence = true,
        .name_fence = lookup->name_fence};
    uint8_t body[QUESTION_BYTES_MAX];
    size_t len = 0;
    enum status status = codec_encode (
        call->method->request, asked.release ? (void *) &release : (void *) &set, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    call_route (calls, call, bytes_of (body, len), lookup->hops);
}

/* A request that is malformed gets no questions: its shard refuses it. */
static void add_questions (struct lookup *lookup, const struct call *call, struct bytes body, struct core *core)
{
    struct arena *arena = &core->arena;
    union {
        struct create_api_key_request key;
        struct delete_user_request deletion;
        struct check_link_request link;
        struct accept_invitation_request invitation;
        struct calendar_export_request export;
        struct add_members_request members;
        struct groups_add_request group;
        struct start_conversation_request start;
        struct add_people_request people;
        struct set_short_name_request set_name;
        struct release_short_name_request release_name;
        struct open_provider_request opening;
        struct reserve_create_request reservation;
        struct series_create_request series;
        struct order_place_request order;
    } request;
    arena_reset (arena);
    if (codec_decode (call->method->request, body, CODEC_LENIENT, arena, &request, NULL) != STATUS_OK)
        return;
    switch (call->method->number) {
    case METHOD_NUMBER_AUTH_CREATE_API_KEY:
        add_key (lookup, request.key.key);
        break;
    case METHOD_NUMBER_AUTH_DELETE_USER:
        add_login (lookup, true, request.deletion.login);
        lookup->check = CHECK_DELETION;
        break;
    case METHOD_NUMBER_CATALOG_CHECK_LINK:
    case METHOD_NUMBER_CALENDAR_EXPORT:
    case METHOD_NUMBER_CATALOG_ACCEPT_INVITATION:
        lookups_link_begin (lookup, call, &request);
        break;
    case METHOD_NUMBER_CATALOG_SET_SHORT_NAME:
        add_short_name (lookup, request.set_name.provider, request.set_name.short_name, false);
        break;
    case METHOD_NUMBER_CATALOG_RELEASE_SHORT_NAME:
        add_short_name (lookup, request.release_name.provider, request.release_name.short_name, true);
        break;
    case METHOD_NUMBER_CATALOG_OPEN_PROVIDER:
        lookup->check = CHECK_SIGNUP;
        add_question (lookup, METHOD_NUMBER_CATALOG_CLAIM_OPENING, 0,
            &(struct claim_opening_request){.user = call->principal.id, .provider = request.opening.provider});
        break;
    case METHOD_NUMBER_CATALOG_ADD_MEMBERS:
        for (size_t i = 0; i < request.members.members_count; i++)
            add_login (lookup, request.members.members[i].has_login, request.members.members[i].login);
        break;
    case METHOD_NUMBER_GROUPS_ADD:
        for (size_t i = 0; i < request.group.logins_count; i++)
            add_login (lookup, true, request.group.logins[i]);
        break;
    case METHOD_NUMBER_SERIES_CREATE:
        add_customer (
            lookup, call, request.series.has_customer ? request.series.customer : call->principal.id, core->rules);
        break;
    case METHOD_NUMBER_MESSAGE_START:
        for (size_t i = 0; i < request.start.people_count; i++)
            add_login (lookup, request.start.people[i].has_login, request.start.people[i].login);
        break;
    case METHOD_NUMBER_MESSAGE_ADD_PEOPLE:
        for (size_t i = 0; i < request.people.people_count; i++)
            add_login (lookup, request.people.people[i].has_login, request.people.people[i].login);
        break;
    case METHOD_NUMBER_RESERVE_CREATE:
        add_customer (lookup, call,
            request.reservation.has_customer ? request.reservation.customer : call->principal.id, core->rules);
        break;
    case METHOD_NUMBER_RESERVE_QUOTE: /* needs no profile */
        if (request.reservation.has_customer && !id_equal (&request.reservation.customer, &call->principal.id))
            add_customer (lookup, call, request.reservation.customer, core->rules);
        break;
    case METHOD_NUMBER_ORDER_PLACE:
        add_customer (
            lookup, call, request.order.has_customer ? request.order.customer : call->principal.id, core->rules);
        break;
    default:
        break;
    }
}

/* Callers whom the shard refuses anyway learn nothing about who exists. */
static bool needs_lookup (const struct calls *calls, const struct call *call)
{
    const struct principal *caller = &call->principal;
    if (call_is_by_mail_link (call))
        return calls->core->rules >= RULES_3; /* a shard may have version 4 before this node learns of it */
    switch (call->method->number) {
    case METHOD_NUMBER_PRIVACY_EXPORT:
    case METHOD_NUMBER_AUTH_CLOSE_ACCOUNT:
        return caller->kind != PRINCIPAL_KIND_ANONYMOUS && caller->kind != PRINCIPAL_KIND_GUEST;
    case METHOD_NUMBER_AUTH_CREATE_API_KEY:
        return (caller->roles & ROLE_ADMIN) != 0 && calls->core->rules >= RULES_2;
    case METHOD_NUMBER_AUTH_DELETE_USER:
        return (caller->roles & ROLE_ADMIN) != 0 && calls->core->rules >= RULES_3;
    case METHOD_NUMBER_CATALOG_ACCEPT_INVITATION:
        return caller->kind == PRINCIPAL_KIND_USER && calls->core->rules >= RULES_6;
    case METHOD_NUMBER_CATALOG_CHECK_LINK:
        return caller->kind != PRINCIPAL_KIND_ANONYMOUS;
    case METHOD_NUMBER_CALENDAR_EXPORT:
    case METHOD_NUMBER_CATALOG_SET_SHORT_NAME:
    case METHOD_NUMBER_CATALOG_RELEASE_SHORT_NAME:
        return true;
    case METHOD_NUMBER_CATALOG_OPEN_PROVIDER:
        return caller->kind == PRINCIPAL_KIND_USER && (caller->roles & ROLE_CUSTOMER) != 0 &&
               (caller->roles & (ROLE_STAFF | ROLE_OPERATOR | ROLE_ADMIN)) == 0;
    case METHOD_NUMBER_CATALOG_ADD_MEMBERS:
    case METHOD_NUMBER_GROUPS_ADD:
    case METHOD_NUMBER_MESSAGE_START:
    case METHOD_NUMBER_MESSAGE_ADD_PEOPLE:
        return caller->kind != PRINCIPAL_KIND_ANONYMOUS && caller->kind != PRINCIPAL_KIND_GUEST;
    case METHOD_NUMBER_RESERVE_CREATE:
    case METHOD_NUMBER_SERIES_CREATE:
    case METHOD_NUMBER_RESERVE_QUOTE:
    case METHOD_NUMBER_ORDER_PLACE:
        /* A key for all providers names a customer in every booking, and is trusted: it does not pay for a second shard. */
        return caller->kind == PRINCIPAL_KIND_USER || caller->kind == PRINCIPAL_KIND_MEMBER_KEY;
    default:
        return false;
    }
}

static void refuse_busy (struct calls *calls, struct call *call)
{
    call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
        "this node has as many calls in flight as it may; slow down and send the same request id again", 10);
}

/* True if the call is a read right behind the write of the newest lookup. It is routed after that write. */
static bool keep_follower (struct calls *calls, const struct call *call, struct bytes body, uint32_t hops)
{
    struct lookup *lookup = calls->lookups;
    const struct call *write = lookup != NULL && !call->write ? call_find (calls, lookup->call) : NULL;
    if (write == NULL || !write->write || lookup->follower.call != 0 || hops != lookup->hops ||
        body.len > sizeof lookup->follower.body || !id_equal (&call->request_id, &write->request_id))
        return false;
    /* A read with a mail's link shares only the check of the same link. */
    if (call_is_by_mail_link (call) &&
        (lookup->check != CHECK_MAIL_LINK || call->method->class == METHOD_FANOUT ||
            !id_equal (&call->token_session, &write->token_session) || call->token_issued_ms != write->token_issued_ms))
        return false;
    lookup->follower.call = call_token (calls, call);
    lookup->follower.len = body.len;
    if (body.len > 0)
        memcpy (lookup->follower.body, body.data, body.len);
    return true;
}

/* The body may have a password. */
static void destroy (struct lookup *lookup)
{
    explicit_bzero (lookup->body, lookup->len);
    free (lookup);
}

bool lookups_start (struct calls *calls, struct call *call, struct bytes body, uint32_t hops)
{
    const bool has_checks = needs_lookup (calls, call), names_others = lookups_address_applies (calls, call);
    if (!has_checks && !names_others)
        return keep_follower (calls, call, body, hops);
    if (call_is_by_mail_link (call) && keep_follower (calls, call, body, hops))
        return true;
    struct lookup *lookup = malloc (sizeof *lookup + body.len);
    if (lookup == NULL) {
        refuse_busy (calls, call);
        return true;
    }
    *lookup = (struct lookup){.next = calls->lookups, .call = call_token (calls, call), .hops = hops, .len = body.len};
    lookups_privacy_begin (lookup, call, body, calls->core->rules);
    if (has_checks && lookup->count == 0)
        add_questions (lookup, call, body, calls->core);
    if (body.len > 0)
        memcpy (lookup->body, body.data, body.len);
    if (names_others)
        lookups_address_next (lookup, call, &calls->core->arena);
    if (lookup->count == 0 && lookup->address.question.method == 0) {
        destroy (lookup);
        if (call->method->number != METHOD_NUMBER_CATALOG_OPEN_PROVIDER)
            return false;
        /* Its shard relies on the claim, so it must never get there without one. */
        call_refuse (calls, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "the request does not follow the schema of catalog.OpenProvider; correct it", 0);
        return true;
    }
    calls->lookups = lookup;
    calls->lookups_due = true;
    return true;
}

/* The shard of the write can derive only the id of a login's first user. */
static void note_login_user (struct lookup *lookup, struct bytes answer)
{
    struct get_user_reply found;
    if (codec_decode (&get_user_reply_type, answer, CODEC_LENIENT, NULL, &found, NULL) != STATUS_OK)
        return;
    struct id first = auth_user_id (found.login);
    if (!id_equal (&first, &found.user))
        lookup->login_users[lookup->login_users_count++] = found.user;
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
    if (call != NULL && lookup->address.question.method != 0) {
        lookups_address_answered (calls, lookup, call, answer);
        return;
    }
    if (call != NULL && lookup->check == CHECK_SHORT_NAME) {
        short_name_answered (calls, lookup, call, answer);
        return;
    }
    if (call != NULL && lookup->check == CHECK_SIGNUP) {
        if (answer->status != STATUS_OK)
            pass_refusal (calls, call, answer);
        return;
    }
    if (call != NULL &&
        (lookup->check == CHECK_DELETION || lookup->check == CHECK_MAIL_LINK || lookup->check == CHECK_EXPORT)) {
        lookups_privacy_answered (calls, lookup, call, answer);
        return;
    }
    if (call != NULL && lookup->check == CHECK_LINK) {
        lookups_link_answered (calls, lookup, call, answer);
        return;
    }
    bool exists = answer->status == STATUS_OK;
    if (lookup->check == CHECK_LOGINS && exists && calls->core->rules >= RULES_3)
        note_login_user (lookup, answer->body);
    if (lookup->check == CHECK_PROFILE && exists && answer->body.len <= sizeof lookup->profile) {
        memcpy (lookup->profile, answer->body.data, answer->body.len);
        lookup->profile_len = answer->body.len;
    }
    if (call == NULL || lookup->check == CHECK_PROFILE || (lookup->check == CHECK_CUSTOMER && !exists))
        return;
    if (!exists && answer->status != STATUS_NOT_FOUND) /* without the hint at a leader, which is another shard's */
        call_refuse (calls, call, answer->status, answer->reason, answer->message, CALL_RETRY_MS);
    else if (lookup->check == CHECK_LOGINS && !exists)
        call_refuse (calls, call, STATUS_NOT_FOUND, "NO_USER",
            "no user has one of these logins; check the spelling, or have them register first", 0);
    else if (lookup->check == CHECK_KEY && exists)
        call_refuse (calls, call, STATUS_ALREADY_EXISTS, "EXISTS",
            "something else has this id already; make a new random one for the API key", 0);
    else if (lookup->check == CHECK_CUSTOMER)
        call_refuse (calls, call, STATUS_INVALID_ARGUMENT, "BAD_ID",
            "the customer has the id of a provider or an offer; name a person, or leave the field out", 0);
}

/* The write with the profile as its contact_defaults, on the heap. NULL: there is nothing to add, or no memory. */
static uint8_t *add_profile (struct arena *arena, const struct call *call, const struct lookup *lookup, size_t *len)
{
    union {
        struct reserve_create_request reservation;
        struct series_create_request series;
        struct order_place_request order;
    } request;
    struct get_contact_reply reply;
    const struct contact *contact = &reply.contact;
    const struct codec_type *type = call->method->request;
    arena_reset (arena);
    if (lookup->profile_len == 0 ||
        codec_decode (&get_contact_reply_type, bytes_of (lookup->profile, lookup->profile_len), CODEC_LENIENT, arena,
            &reply, NULL) != STATUS_OK ||
        !(contact->has_name || contact->has_telephone || contact->has_email || contact->has_language) ||
        codec_decode (type, bytes_of (lookup->body, lookup->len), CODEC_LENIENT, arena, &request, NULL) != STATUS_OK)
        return NULL;
    if (call->method->number == METHOD_NUMBER_RESERVE_CREATE) {
        request.reservation.has_contact_defaults = true;
        request.reservation.contact_defaults = *contact;
    } else if (call->method->number == METHOD_NUMBER_SERIES_CREATE) {
        request.series.has_contact_defaults = true;
        request.series.contact_defaults = *contact;
    } else {
        request.order.has_contact_defaults = true;
        request.order.contact_defaults = *contact;
    }
    size_t size = lookup->len + GET_CONTACT_REPLY_ENCODED_MAX + FIELD_KEY_BYTES_MAX;
    uint8_t *body = malloc (size);
    if (body != NULL && codec_encode (type, &request, body, size, len) == STATUS_OK)
        return body;
    free (body);
    return NULL;
}

/* The write with its login_users, on the heap. NULL: no memory. */
static uint8_t *add_login_users (struct arena *arena, const struct call *call, struct lookup *lookup, size_t *len)
{
    union {
        struct add_members_request members;
        struct groups_add_request group;
        struct start_conversation_request start;
        struct add_people_request people;
    } request;
    const struct codec_type *type = call->method->request;
    arena_reset (arena);
    enum status status =
        codec_decode (type, bytes_of (lookup->body, lookup->len), CODEC_LENIENT, arena, &request, NULL);
    maitre_assert (status == STATUS_OK); /* add_questions has read it */
    if (call->method->number == METHOD_NUMBER_CATALOG_ADD_MEMBERS) {
        request.members.has_login_users = true;
        request.members.login_users = lookup->login_users;
        request.members.login_users_count = lookup->login_users_count;
    } else if (call->method->number == METHOD_NUMBER_GROUPS_ADD) {
        request.group.has_login_users = true;
        request.group.login_users = lookup->login_users;
        request.group.login_users_count = lookup->login_users_count;
    } else if (call->method->number == METHOD_NUMBER_MESSAGE_START) {
        request.start.has_login_users = true;
        request.start.login_users = lookup->login_users;
        request.start.login_users_count = lookup->login_users_count;
    } else {
        request.people.has_login_users = true;
        request.people.login_users = lookup->login_users;
        request.people.login_users_count = lookup->login_users_count;
    }
    size_t size = lookup->len + 2 * sizeof lookup->login_users;
    uint8_t *body = malloc (size);
    if (body != NULL && codec_encode (type, &request, body, size, len) == STATUS_OK)
        return body;
    free (body);
    return NULL;
}

static void route_write (struct calls *calls, struct call *call, struct lookup *lookup)
{
    size_t len = 0;
    struct arena *arena = &calls->core->arena;
    bool has_users = lookup->login_users_count > 0;
    uint8_t *body = has_users ? add_login_users (arena, call, lookup, &len) : add_profile (arena, call, lookup, &len);
    if (has_users && body == NULL)
        refuse_busy (calls, call);
    else
        call_route (
            calls, call, body != NULL ? bytes_of (body, len) : bytes_of (lookup->body, lookup->len), lookup->hops);
    free (body);
}

/* A retry of the call gives each step the same request id, so a step that was applied is replayed and changes nothing.
 * The caller is part of the id because outcomes are stored by principal, and the node claims names as itself. */
static struct id step_request_id (const struct call *call, const struct question *question)
{
    uint64_t caller = checksum64 (question->method, id_bytes (&call->principal.id));
    /* A step for one provider or alias must not answer for another. */
    if (question->method == METHOD_NUMBER_CATALOG_CLAIM_OPENING || question->method == METHOD_NUMBER_AUTH_PUT_ALIAS)
        caller = checksum64 (caller, bytes_of (question->body, question->len));
    return id_make (id_time_ms (&call->request_id), question->hash, checksum64 (caller, id_bytes (&call->request_id)));
}

/* Asks the next question, or routes the write. True when the lookup is over. */
static bool step (struct calls *calls, struct lookup *lookup)
{
    struct call *call = call_find (calls, lookup->call);
    if (call == NULL)
        return true;
    const bool checks_address = lookup->address.question.method != 0;
    if (!checks_address && lookup->asked == lookup->count) {
        if (lookup->check == CHECK_SHORT_NAME)
            route_short_name (calls, call, lookup);
        else if (call->method->class == METHOD_FANOUT)
            fanout_start (calls, call, bytes_of (lookup->body, lookup->len));
        else
            route_write (calls, call, lookup);
        return true;
    }
    const struct question *question = checks_address ? &lookup->address.question : &lookup->questions[lookup->asked++];
    struct call *own = call_own (calls, question->method, 0, answered, calls);
    if (own == NULL) {
        refuse_busy (calls, call);
        return true;
    }
    own->remote_call = lookup->call;
    own->deadline_ms = call->deadline_ms;
    if (lookup->check == CHECK_CUSTOMER && own->deadline_ms > calls->core->now_ms + CUSTOMER_WAIT_MS_MAX)
        own->deadline_ms = calls->core->now_ms + CUSTOMER_WAIT_MS_MAX;
    if (lookup->check == CHECK_PROFILE) { /* the write keeps at least half of its time */
        uint64_t wait_ms = call_remaining_ms (calls->core, call) / 2;
        own->deadline_ms = calls->core->now_ms + (wait_ms < CUSTOMER_WAIT_MS_MAX ? wait_ms : CUSTOMER_WAIT_MS_MAX);
    }
    bool is_probe = question->method == call->method->number;
    bool is_trial = question->method == METHOD_NUMBER_AUTH_CLOSE_ACCOUNT;
    /* These check the caller's rights. */
    if (is_probe || lookup->check == CHECK_EXPORT || question->method == METHOD_NUMBER_CATALOG_PREPARE_SHORT_NAME)
        own->principal = call->principal;
    if (lookup->check == CHECK_EXPORT) /* not derived from the caller's, which would replay an earlier record */
        own->request_id = witness_deny (id_make (
            id_time_ms (&own->request_id), question->hash, checksum64 (lookup->call, id_bytes (&own->request_id))));
    else if (own->write)
        own->request_id = is_probe && !is_trial ? call->request_id : step_request_id (call, question);
    own->shard = own->method->route == ROUTE_NONE ? 0 : placement_shard (question->hash, calls->core->config.shards);
    lookup->waiting = true;
    uint8_t trial[CLOSE_ACCOUNT_REQUEST_ENCODED_MAX];
    call_route (
        calls, own, is_trial ? lookups_privacy_trial (lookup, trial) : bytes_of (question->body, question->len), 0);
    if (is_trial)
        explicit_bzero (trial, sizeof trial);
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
        struct call *follower = call_find (calls, lookup->follower.call);
        if (follower != NULL && lookup->check == CHECK_MAIL_LINK && !lookup->link_works)
            refuse_busy (calls, follower); /* its retry is checked by itself */
        else if (follower != NULL)
            call_route (calls, follower, bytes_of (lookup->follower.body, lookup->follower.len), lookup->hops);
        destroy (lookup);
    }
}

void lookups_close (struct calls *calls)
{
    while (calls->lookups != NULL) {
        struct lookup *next = calls->lookups->next;
        destroy (calls->lookups);
        calls->lookups = next;
    }
}
