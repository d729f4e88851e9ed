/* Who talks with whom: message.FindPerson, Start, ContactProvider, AddPeople, Leave. */
#include "node/services/messaging/message/message.h"

#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/accounts/auth/auth.h"
#include "node/services/base/ids.h"
#include "node/services/base/rights.h"
#include "schemas/runtime/assert.h"

void message_find_person_read (struct service_call *call)
{
    const struct find_person_request *request = call->request;
    struct bytes normalised;
    struct user_record user;
    if (!rights_has_account (call) || !auth_normalise (call, request->login, &normalised))
        return;
    if (!auth_load_user (call, normalised, &user)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_USER", "nobody has this login; check how it is spelled", "login");
        return;
    }
    struct find_person_reply reply = {.person = user.user,
        .login = user.login,
        /* Release 0.5.0 stored whatever name an identity's provider gave. */
        .has_name = user.has_display_name && !(user.has_identity && alias_looks_like_email (user.display_name)),
        .name = user.display_name,
        .conversation = message_pair_id (&call->principal.id, &user.user)};
    service_reply_ok (call, &find_person_reply_type, &reply);
}

/* ---- who is meant */

static void refuse_person (struct service_call *call, const char *message, const char *field)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_PERSON", message, field);
}

static struct id user_of (const struct service_call *call, struct bytes normalised)
{
    const struct start_conversation_request *start = call->request;
    const struct add_people_request *more = call->request;
    if (call->method->number == METHOD_NUMBER_MESSAGE_START)
        return auth_login_user (normalised, start->login_users, start->login_users_count);
    if (call->method->number == METHOD_NUMBER_MESSAGE_ADD_PEOPLE)
        return auth_login_user (normalised, more->login_users, more->login_users_count);
    return auth_user_id (normalised);
}

/* Fills in who and login; false after refusing. */
static bool choose (struct service_call *call, const struct new_talker *wanted, struct talker *talker)
{
    if (!wanted->has_login && !wanted->has_person) {
        refuse_person (call, "each is named by a login, or by the id of an API key; give one of the two", "people");
        return false;
    }
    if (wanted->has_login && !auth_normalise (call, wanted->login, &talker->login))
        return false;
    talker->has_login = wanted->has_login;
    talker->person = wanted->has_person ? wanted->person : user_of (call, talker->login);
    /* Nobody talks under another's name. */
    if (!wanted->has_login || auth_login_among (talker->login, &talker->person, 1) != NULL)
        return true;
    refuse_person (call, "this login is not that person's; ask message.FindPerson who has it", "people");
    return false;
}

static struct talker *find (struct talker *talkers, size_t count, const struct id *person)
{
    for (size_t i = 0; i < count; i++)
        if (id_equal (&talkers[i].person, person))
            return &talkers[i];
    return NULL;
}

/* Whoever is new or comes back reads what is written from now on. False after refusing; nothing is stored yet. */
static bool add (struct service_call *call, struct conversation *conversation, struct talker *talkers, size_t *count,
    const struct new_talker *wanted)
{
    struct talker talker = {.first = conversation->last + 1,
        .read = conversation->last,
        .since_ms = call->time_ms,
        .added_by = call->principal.id};
    if (!choose (call, wanted, &talker))
        return false;
    struct talker *present = find (talkers, *count, &talker.person);
    if (present != NULL && !present->left)
        return true;
    if (present == NULL && *count == MESSAGE_PEOPLE_MAX) {
        struct refusal refusal = {.has_limit = true, .limit = MESSAGE_PEOPLE_MAX};
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_PEOPLE",
            "too many people are or were in this conversation; start another one", &refusal);
        return false;
    }
    *(present != NULL ? present : &talkers[(*count)++]) = talker;
    conversation->people++;
    return true;
}

static void reply (struct service_call *call, const struct conversation *conversation)
{
    struct conversation_reply reply = {.conversation = conversation->conversation,
        .version = conversation->version,
        .last = conversation->last,
        .people = conversation->people};
    service_reply_ok (call, &conversation_reply_type, &reply);
}

/* Stores who is in it, all of them: those who were there before are as they were. */
static void finish (
    struct service_call *call, struct conversation *conversation, const struct talker *talkers, size_t count)
{
    for (size_t i = 0; i < count; i++)
        message_store_talker (call, &conversation->conversation, &talkers[i]);
    message_change (call, conversation);
    message_unread_index (call, conversation, false);
    reply (call, conversation);
}

/* ---- Start */

static bool count_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    return ++*(size_t *) argument < MESSAGE_TALKS_MAX;
}

/* False after refusing: whoever starts conversations without end fills the shard for all. */
static bool may_start (struct service_call *call)
{
    struct key from = key_entity (TABLE_PERSON_CONVERSATION, &call->principal.id), to = from;
    size_t count = 0;
    if (!rights_has_account (call) || !rights_may_buy (call))
        return false;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, count_visit, &count);
    if (count < MESSAGE_TALKS_MAX)
        return true;
    struct refusal refusal = {.has_limit = true, .limit = MESSAGE_TALKS_MAX};
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_CONVERSATIONS",
        "you are in too many conversations already; go on in one of them", &refusal);
    return false;
}

/* False after refusing. */
static bool add_caller (struct service_call *call, struct conversation *conversation, struct talker *talkers,
    size_t *count, bool has_login, struct bytes login)
{
    struct new_talker self = {.has_login = has_login, .login = login, .has_person = true, .person = call->principal.id};
    if (!has_login && call->principal.kind == PRINCIPAL_KIND_USER) {
        refuse_person (call, "the others must know who writes; say your own login", "login");
        return false;
    }
    return add (call, conversation, talkers, count, &self);
}

/* Who will be in it; false after refusing. The id of a pair is theirs alone: a stranger learns nothing from it, and takes it from nobody. */
static bool invite (struct service_call *call, struct conversation *conversation, struct talker *talkers, size_t *count)
{
    const struct start_conversation_request *request = call->request;
    if (!add_caller (call, conversation, talkers, count, request->has_login, request->login))
        return false;
    for (size_t i = 0; i < request->people_count; i++)
        if (!add (call, conversation, talkers, count, &request->people[i]))
            return false;
    if (*count == 1) {
        refuse_person (call, "nobody but you would be in it; name somebody else", "people");
        return false;
    }
    struct id pair = message_pair_id (&talkers[0].person, &talkers[1].person);
    if (!conversation->pair || (*count == 2 && !request->has_title && id_equal (&pair, &request->conversation)))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ID",
        "this id is for a conversation between two people, and not for these; ask message.FindPerson for theirs, or "
        "make a new id for a group",
        "conversation");
    return false;
}

/* The one between two is there for both, whoever began it; and who had left it comes back. */
static void start_again (struct service_call *call, struct conversation *conversation)
{
    struct key row = key_pair (TABLE_TALKER, &conversation->conversation, &call->principal.id);
    struct talker caller;
    if (!conversation->pair) {
        service_refuse_field (call, STATUS_ALREADY_EXISTS, "EXISTS",
            "there is a conversation with this id; make a new id for a new group", "conversation");
        return;
    }
    if (!service_load (call, &row, &talker_type, &caller)) {
        service_damage (call); /* both are in it from the beginning */
        return;
    }
    if (!caller.left) {
        reply (call, conversation); /* what the caller wants is so */
        return;
    }
    caller.left = caller.has_left = false;
    caller.first = conversation->last + 1;
    caller.read = conversation->last;
    conversation->people++;
    finish (call, conversation, &caller, 1);
}

void message_start_apply (struct service_call *call)
{
    const struct start_conversation_request *request = call->request;
    struct key key = key_entity (TABLE_CONVERSATION, &request->conversation);
    struct talker *talkers = service_alloc (call, MESSAGE_PEOPLE_MAX * sizeof *talkers);
    size_t count = 0;
    struct conversation present, conversation = {.conversation = request->conversation,
                                     .pair = message_is_pair (&request->conversation),
                                     .has_title = request->has_title,
                                     .title = request->title,
                                     .started_by = call->principal.id,
                                     .created_ms = call->time_ms,
                                     .first = 1};
    if (!may_start (call) || !invite (call, &conversation, talkers, &count))
        return;
    if (service_load (call, &key, &conversation_type, &present))
        start_again (call, &present);
    else if (ids_claim (call, &request->conversation, ID_KIND_CONVERSATION))
        finish (call, &conversation, talkers, count);
}

/* ---- ContactProvider */

void message_contact_provider_apply (struct service_call *call)
{
    const struct contact_provider_request *request = call->request;
    struct key provider_key = key_entity (TABLE_PROVIDER, &request->provider);
    struct provider provider;
    if (!may_start (call))
        return;
    if (!service_load (call, &provider_key, &provider_type, &provider) ||
        id_equal (&request->provider, &call->principal.id)) {
        if (!call->damaged)
            service_refuse_field (
                call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return;
    }
    struct conversation present,
        conversation = {.conversation = ids_of_desk_talk (&call->principal.id, &request->provider),
            .pair = true,
            .has_provider = true,
            .provider = request->provider,
            .has_title = true,
            .title = provider.name,
            .started_by = call->principal.id,
            .created_ms = call->time_ms,
            .first = 1};
    struct new_talker desk = {.has_person = true, .person = request->provider};
    struct talker talkers[2];
    size_t count = 0;
    if (!add_caller (call, &conversation, talkers, &count, request->has_login, request->login) ||
        !add (call, &conversation, talkers, &count, &desk))
        return;
    struct key key = key_entity (TABLE_CONVERSATION, &conversation.conversation);
    if (service_load (call, &key, &conversation_type, &present))
        start_again (call, &present);
    else if (ids_claim (call, &conversation.conversation, ID_KIND_CONVERSATION))
        finish (call, &conversation, talkers, count);
}

/* ---- AddPeople, Leave */

static void refuse_pair (struct service_call *call)
{
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "PAIR_FIXED",
        "this conversation is between two people for ever; start a group with the others", "conversation");
}

void message_add_people_apply (struct service_call *call)
{
    const struct add_people_request *request = call->request;
    struct conversation conversation;
    struct talker caller, *talkers = service_alloc (call, MESSAGE_PEOPLE_MAX * sizeof *talkers);
    if (!rights_has_account (call) || !message_open (call, &request->conversation, &conversation, &caller))
        return;
    if (conversation.pair) {
        refuse_pair (call);
        return;
    }
    size_t count = message_gather (call, &request->conversation, talkers);
    uint64_t before = conversation.people;
    for (size_t i = 0; i < request->people_count; i++)
        if (!add (call, &conversation, talkers, &count, &request->people[i]))
            return;
    if (conversation.people == before)
        reply (call, &conversation); /* all are in it */
    else
        finish (call, &conversation, talkers, count);
}

void message_leave_apply (struct service_call *call)
{
    const struct leave_conversation_request *request = call->request;
    struct conversation conversation;
    struct talker leaver;
    if (!message_open (call, &request->conversation, &conversation, &leaver))
        return;
    if (conversation.has_booking || !id_equal (&leaver.person, &call->principal.id)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            conversation.has_booking ? "nobody leaves the conversation on a booking; mark it as read instead"
                                     : "a provider's desk cannot leave a conversation; mark it as read instead",
            "conversation");
        return;
    }
    if (request->has_person && !id_equal (&request->person, &call->principal.id)) {
        struct key row = key_pair (TABLE_TALKER, &request->conversation, &request->person);
        if (conversation.pair || !id_equal (&conversation.started_by, &call->principal.id)) {
            service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
                "only who started a group takes others out of it; leave it yourself, or ask him", "person");
            return;
        }
        if (!service_load (call, &row, &talker_type, &leaver) || leaver.left) {
            service_refuse_field (
                call, STATUS_NOT_FOUND, "NO_PERSON", "this person is not in the conversation; read who is", "person");
            return;
        }
    }
    maitre_assert (conversation.people >= 1);
    leaver.has_left = leaver.left = true;
    conversation.people--;
    finish (call, &conversation, &leaver, 1);
}
