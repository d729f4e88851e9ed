/* Invariant 6 of calls.h: nobody's rights change by a stranger's call, and an id names one thing. */
#include "test/calls/calls.h"

#include "node/services/rules.h"

bool calls_is_operator (const struct calls_person *person)
{
    return (person->principal.roles & (ROLE_OPERATOR | ROLE_ADMIN)) != 0;
}

uint64_t calls_role_at (struct calls_world *world, const struct id *provider, const struct calls_person *person)
{
    struct key key = key_pair (TABLE_MEMBER, provider, &person->principal.id);
    const struct member *member =
        calls_decode (world, &member_type, calls_row_before (calls_shard_of (world, provider), key));
    return member != NULL ? member->role : 0;
}

static bool is_admin (const struct calls_call *cause)
{
    return (cause->caller->principal.roles & ROLE_ADMIN) != 0;
}

/* Whether the caller is that user: by a token, or by the password or refresh token in the call itself. */
static bool is_user (struct calls_world *world, const struct id *user)
{
    const struct calls_call *cause = world->cause;
    uint32_t hash = 0;
    return id_equal (user, &cause->caller->principal.id) ||
           (cause->proved && method_routing_hash (cause->method, cause->request, &hash) == STATUS_OK &&
               hash == id_hash (user));
}

/* The caller joins in the role of an invitation that was mailed. */
static bool is_invited (struct calls_shard *shard, const struct member *member)
{
    const struct staff_invitations *all = calls_decode (shard->world, &staff_invitations_type,
        calls_row_before (shard, key_entity (TABLE_INVITATIONS, &member->provider)));
    for (size_t i = 0; all != NULL && i < all->invitations_count; i++)
        if (all->invitations[i].has_digest && all->invitations[i].role == member->role &&
            all->invitations[i].job == member->job)
            return shard->world->cause->method->number == METHOD_NUMBER_CATALOG_ACCEPT_INVITATION &&
                   is_user (shard->world, &member->member);
    return false;
}

static void check_member (struct calls_shard *shard, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    const struct calls_person *caller = world->cause->caller;
    const struct member *before = calls_decode (world, &member_type, change->before),
                        *after = calls_decode (world, &member_type, change->after),
                        *member = after != NULL ? after : before;
    bool founded = calls_row_before (shard, key_entity (TABLE_PROVIDER, &member->provider)).data == NULL;
    bool leaves = after == NULL && is_user (world, &member->member);
    bool same = before != NULL && after != NULL && before->role == after->role && before->job == after->job;
    bool joins = before == NULL && is_invited (shard, member);
    if (!founded && !leaves && !joins && !same && !calls_is_operator (caller) &&
        calls_role_at (world, &member->provider, caller) != MEMBER_ROLE_OWNER)
        calls_fail ("a stranger changes who works for a provider", &member->provider);
}

/* Anybody may ask for a reset link, and an operator may then set its code, except for those who run the cluster. */
static bool is_reset_by_mail (
    const struct calls_call *cause, const struct user_record *before, const struct user_record *after)
{
    bool asks = cause->method->number == METHOD_NUMBER_AUTH_FORGOT_PASSWORD && before->version == after->version &&
                bytes_equal (before->code_hash, after->code_hash) && before->code_until_ms == after->code_until_ms;
    bool issues = cause->method->number == METHOD_NUMBER_AUTH_ISSUE_RESET && calls_is_operator (cause->caller) &&
                  before->mail_reset.open;
    return (asks || issues) && (before->roles & (ROLE_OPERATOR | ROLE_ADMIN)) == 0 && before->roles == after->roles &&
           !before->locked && !after->locked && !after->deleted && bytes_equal (before->hash, after->hash) &&
           before->profile_version == after->profile_version;
}

/* An operator sets the code of a confirmation that the user has asked for, and nothing else. */
static bool is_confirmation (
    const struct calls_call *cause, struct bytes row, const struct user_record *before, struct user_record after)
{
    uint8_t rest[USER_RECORD_ENCODED_MAX];
    size_t len = 0;
    after.confirmation = before->confirmation;
    return calls_is_operator (cause->caller) && before->confirmation.open &&
           codec_encode (&user_record_type, &after, rest, sizeof rest, &len) == STATUS_OK &&
           bytes_equal (row, bytes_of (rest, len));
}

static void check_user (struct calls_world *world, const struct calls_change *change)
{
    const struct user_record *before = calls_decode (world, &user_record_type, change->before),
                             *after = calls_decode (world, &user_record_type, change->after);
    if (is_admin (world->cause))
        return;
    if (after == NULL)
        calls_fail ("the row of a user is removed", &before->user);
    if (before == NULL || before->deleted) {
        if ((after->roles & ~(uint64_t) ROLE_CUSTOMER) != 0)
            calls_fail ("a new user has more roles than a customer", &after->user);
        return;
    }
    if (!is_user (world, &before->user) && !is_reset_by_mail (world->cause, before, after) &&
        !is_confirmation (world->cause, change->before, before, *after))
        calls_fail ("a stranger changes a user", &before->user);
    if (before->has_factor && !after->has_factor && !after->deleted &&
        world->cause->method->number != METHOD_NUMBER_AUTH_DISABLE_FACTOR)
        calls_fail ("a second factor is lost", &before->user);
    if ((after->roles & ~before->roles) != 0 || (before->locked && !after->locked && !after->deleted))
        calls_fail ("a user gains rights without an administrator", &before->user);
}

static void check_session (struct calls_world *world, const struct calls_change *change)
{
    struct id user;
    if (key_read_id (change->key, 1, &user) && !is_user (world, &user) && !calls_is_operator (world->cause->caller))
        calls_fail ("a stranger begins or ends a session of a user", &user);
}

/* Nodes refuse every token whose user, key or session has the id of such a row. */
static void check_ended (struct calls_world *world, const struct calls_change *change)
{
    const struct ended_tokens *ended = calls_decode (world, &ended_tokens_type, change->after);
    if (ended == NULL || calls_is_operator (world->cause->caller) || is_user (world, &ended->id))
        return;
    for (size_t i = 0; i < CALLS_PEOPLE; i++) {
        const struct id *person = &world->people[i].principal.id;
        struct key session = key_pair (TABLE_SESSION, person, &ended->id);
        if (!is_user (world, person) && !id_is_zero (person) &&
            (id_equal (person, &ended->id) || calls_row (calls_shard_of (world, person), session).data != NULL))
            calls_fail ("a stranger ends somebody's tokens", person);
    }
}

/* No two things that own money or rights have the same id. */
static void check_new_id (struct calls_shard *shard, const struct calls_change *change)
{
    static const enum table tables[] = {TABLE_PROVIDER, TABLE_RESERVATION, TABLE_ORDER, TABLE_USER_ID};
    struct id id;
    size_t own = 0, all = 0;
    if (change->before.data != NULL || change->key.len != 1 + ID_SIZE || !key_read_id (change->key, 1, &id))
        return;
    for (size_t i = 0; i < CALLS_COUNT (tables); i++)
        own += tables[i] == change->key.data[0];
    for (size_t i = 0; own > 0 && i < CALLS_COUNT (tables); i++)
        all += calls_row (shard, key_entity (tables[i], &id)).data != NULL;
    if (all > 1)
        calls_fail ("one id names two things", &id);
}

static uint64_t units_booked (const struct reservation *booking, const struct id *offer)
{
    uint64_t units = 0;
    for (size_t i = 0; booking->state == RESERVE_STATE_CONFIRMED && i < booking->items_count; i++) {
        const struct reserve_item *item = &booking->items[i];
        if (id_equal (&item->offer, offer))
            units += (item->has_count ? item->count : 1) * (item->has_quantity ? item->quantity : 1);
    }
    return units;
}

/* Whoever made a booking, a desk gives back no items of a provider for which it does not work. */
static void check_booking (struct calls_shard *shard, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    const struct calls_person *caller = world->cause->caller;
    const struct reservation *before = calls_decode (world, &reservation_type, change->before),
                             *after = calls_decode (world, &reservation_type, change->after);
    if (before == NULL || after == NULL || before->has_whole || services_rules (&shard->rows) < RULES_3 ||
        calls_is_operator (caller) || caller->principal.kind == PRINCIPAL_KIND_API_KEY ||
        id_equal (&caller->principal.id, &before->customer))
        return;
    for (size_t i = 0; i < before->items_count; i++) {
        const struct id *id = &before->items[i].offer;
        if (units_booked (after, id) >= units_booked (before, id))
            continue;
        const struct offer *offer = calls_load (world, TABLE_OFFER, id);
        const struct provider *provider = calls_load (world, TABLE_PROVIDER, &offer->provider);
        if (provider->has_members && calls_role_at (world, &offer->provider, caller) == 0)
            calls_fail ("a desk gives back another provider's items", &before->reservation);
    }
}

void calls_check_rights (struct calls_shard *shard, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    enum table table = change->key.data[0];
    check_new_id (shard, change);
    if (table == TABLE_RESERVATION && world->cause != NULL)
        check_booking (shard, change);
    if (table != TABLE_MEMBER && table != TABLE_USER && table != TABLE_SESSION && table != TABLE_ENDED_TOKENS &&
        table != TABLE_API_KEY)
        return;
    if (world->cause == NULL)
        calls_fail ("rights change without a call", NULL);
    if (table == TABLE_MEMBER)
        check_member (shard, change);
    else if (table == TABLE_USER)
        check_user (world, change);
    else if (table == TABLE_SESSION)
        check_session (world, change);
    else if (table == TABLE_ENDED_TOKENS)
        check_ended (world, change);
    else if (!is_admin (world->cause))
        calls_fail ("somebody who is no administrator changes an API key", NULL);
}
