/* Anybody can register a login that looks like somebody else's address or id. A call that names another person by such a text
 * is refused if it leads to a different account too. This check comes before a lookup's own questions. */
#include "node/calls/lookups_internal.h"
#include "node/services/accounts/auth/auth_id.h"
#include "schemas/generated/groups.h"
#include "schemas/generated/message.h"
#include "schemas/runtime/placement_hash.h"

bool lookups_address_applies (const struct calls *calls, const struct call *call)
{
    const struct principal *caller = &call->principal;
    if (calls->core->rules < RULES_5)
        return false;
    switch (call->method->number) {
    case METHOD_NUMBER_MESSAGE_FIND_PERSON:
    case METHOD_NUMBER_MESSAGE_START:
    case METHOD_NUMBER_MESSAGE_ADD_PEOPLE:
    case METHOD_NUMBER_CATALOG_ADD_MEMBERS:
    case METHOD_NUMBER_GROUPS_ADD:
    case METHOD_NUMBER_CATALOG_REMOVE_MEMBER:
        return caller->kind != PRINCIPAL_KIND_ANONYMOUS && caller->kind != PRINCIPAL_KIND_GUEST;
    default:
        return calls->core->rules >= RULES_6 && call->method->route == ROUTE_LOGIN &&
               (caller->roles & (ROLE_OPERATOR | ROLE_ADMIN)) != 0 &&
               codec_field_by_name (call->method->request, BYTES_LITERAL ("exact_login")) != NULL;
    }
}

/* Returns their number. A person who is named by an id has an empty one. */
static size_t named_logins (const struct method *method, const void *request, struct bytes logins[QUESTIONS_MAX])
{
    const struct start_conversation_request *start = request;
    const struct add_people_request *more = request;
    const struct add_members_request *staff = request;
    const struct groups_add_request *group = request;
    const struct codec_field *exact = codec_field_by_name (method->request, BYTES_LITERAL ("exact_login"));
    size_t count = 0;
    switch (method->number) {
    case METHOD_NUMBER_MESSAGE_START:
        for (; count < start->people_count; count++)
            logins[count] = start->people[count].has_person ? (struct bytes){0} : start->people[count].login;
        return count;
    case METHOD_NUMBER_MESSAGE_ADD_PEOPLE:
        for (; count < more->people_count; count++)
            logins[count] = more->people[count].has_person ? (struct bytes){0} : more->people[count].login;
        return count;
    case METHOD_NUMBER_CATALOG_ADD_MEMBERS:
        for (; count < staff->members_count; count++)
            logins[count] = staff->members[count].login;
        return count;
    case METHOD_NUMBER_GROUPS_ADD:
        for (; count < group->logins_count; count++)
            logins[count] = group->logins[count];
        return count;
    default:
        memcpy (logins,
            (const uint8_t *) request + codec_field_by_name (method->request, BYTES_LITERAL ("login"))->offset,
            sizeof *logins);
        return exact == NULL || ((const uint8_t *) request)[exact->offset] == 0;
    }
}

void lookups_address_next (struct lookup *lookup, const struct call *call, struct arena *arena)
{
    struct bytes logins[QUESTIONS_MAX];
    uint8_t buffer[LOGIN_LEN_MAX];
    lookup->address.question.method = 0;
    arena_reset (arena);
    void *request = arena_alloc (arena, call->method->request->size);
    maitre_assert (request != NULL);
    if (codec_decode (call->method->request, bytes_of (lookup->body, lookup->len), CODEC_LENIENT, arena, request,
            NULL) != STATUS_OK)
        return; /* its shard refuses it */
    for (size_t count = named_logins (call->method, request, logins); lookup->address.checked < count;) {
        struct find_user_request user = {.login = logins[lookup->address.checked++]};
        lookup->address.is_id =
            call->method->route != ROUTE_LOGIN && id_parse (user.login, &lookup->address.id) == STATUS_OK;
        if ((!alias_looks_like_email (user.login) && !lookup->address.is_id) ||
            login_normalise (user.login, buffer, &user.login) != STATUS_OK ||
            auth_login_among (user.login, &call->principal.id, 1) != NULL)
            continue;
        (void) alias_digest_email (user.login, lookup->address.digest);
        set_question (&lookup->address.question, METHOD_NUMBER_AUTH_FIND_USER, placement_hash_user (user.login), &user);
        return;
    }
}

static bool answers (const struct question *question, const struct route_answer *answer, uint32_t method, void *reply)
{
    return question->method == method && answer->status == STATUS_OK &&
           codec_decode (method_by_number (method)->reply, answer->body, CODEC_LENIENT, NULL, reply, NULL) == STATUS_OK;
}

/* The login comes first: unless somebody has it, the answer must not depend on the address. */
void lookups_address_answered (
    struct calls *calls, struct lookup *lookup, struct call *call, const struct route_answer *answer)
{
    const struct bytes digest = bytes_of (lookup->address.digest, ALIAS_DIGEST_BYTES);
    struct question *question = &lookup->address.question;
    struct get_user_reply user;
    struct alias_entry entry;
    struct get_aliases_reply owner;
    if (answer->status != STATUS_OK && answer->status != STATUS_NOT_FOUND)
        pass_refusal (calls, call, answer);
    else if (lookup->address.is_id && answers (question, answer, METHOD_NUMBER_AUTH_FIND_USER, &user))
        set_question (question, METHOD_NUMBER_AUTH_GET_ALIASES, id_hash (&lookup->address.id),
            &(struct get_user_request){.user = lookup->address.id});
    else if (lookup->address.is_id && answer->status == STATUS_OK)
        call_refuse (calls, call, STATUS_FAILED_PRECONDITION, "AMBIGUOUS_LOGIN",
            "this is one account's login and another's id; name the person by their own login", 0);
    else if (answers (question, answer, METHOD_NUMBER_AUTH_FIND_USER, &user))
        set_question (question, METHOD_NUMBER_AUTH_FIND_ALIAS, 0, &(struct find_alias_request){.alias = digest});
    else if (answers (question, answer, METHOD_NUMBER_AUTH_FIND_ALIAS, &entry) && entry.version != 0)
        set_question (question, METHOD_NUMBER_AUTH_GET_ALIASES, id_hash (&entry.user),
            &(struct get_user_request){.user = entry.user});
    else if (answers (question, answer, METHOD_NUMBER_AUTH_GET_ALIASES, &owner) && bytes_equal (owner.email, digest) &&
             !bytes_equal (alias_digest_email (owner.login, (uint8_t[ALIAS_DIGEST_BYTES]){0}), digest))
        call_refuse (calls, call, STATUS_FAILED_PRECONDITION, "AMBIGUOUS_LOGIN",
            "this is one account's login and another's address; invite the address, or name the person by their own "
            "login (operators mean the login with exact_login, where the call has it)",
            0);
    else
        lookups_address_next (lookup, call, &calls->core->arena);
}
