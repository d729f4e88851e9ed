/* Likely requests about second factors, identities, invitations and the hand-over of links. */
#include <liboath/oath.h>

#include "schemas/generated/alias.h"
#include "schemas/generated/calendar.h"
#include "schemas/generated/work.h"
#include "test/calls/calls.h"

#define FACTOR_KEY "12345678901234567890"

static struct bytes draw_otp (struct calls_world *world)
{
    char *code = calls_zero (&world->step_arena, 8);
    if (oath_totp_generate (FACTOR_KEY, sizeof FACTOR_KEY - 1, (time_t) (world->now_ms / 1000), 30, 0, 6, code) !=
        OATH_OK)
        calls_fail ("no one-time code can be made", NULL);
    return bytes_text (code);
}

/* Names a provider that has an invitation, if there is one. Returns the invitation's id. */
static struct id draw_invitation (struct calls_world *world, struct id *provider)
{
    for (size_t i = 0; i < world->known_count; i++) {
        const struct staff_invitations *all = world->known[i].table != TABLE_PROVIDER
                                                  ? NULL
                                                  : calls_decode (world, &staff_invitations_type,
                                                        calls_row (calls_shard_of (world, &world->known[i].id),
                                                            key_entity (TABLE_INVITATIONS, &world->known[i].id)));
        if (all != NULL) {
            *provider = world->known[i].id;
            return all->invitations->invitation;
        }
    }
    return *provider;
}

static bool take_first_id (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    return !key_read_id (key, key.len - ID_SIZE, argument);
}

/* Names a webhook or a calendar, and its present maker. */
static void draw_hand_over (struct calls_world *world, struct hand_over_link_request *request)
{
    struct key from = key_table (calls_chance (world, 70) ? TABLE_CALENDAR : TABLE_HOOK), to = from;
    key_after_prefix (&to);
    for (size_t i = 1; i <= CALLS_SHARDS; i++)
        state_scan (&world->shards[i].rows, key_of (&from), key_of (&to), false, take_first_id, &request->link);
    struct calls_shard *shard = calls_shard_of (world, &request->link);
    const struct hook *hook = calls_load (world, TABLE_HOOK, &request->link);
    const struct calendar *calendar =
        calls_decode (world, &calendar_type, calls_row (shard, key_entity (TABLE_CALENDAR, &request->link)));
    if ((hook != NULL || calendar != NULL) && calls_chance (world, 90))
        request->key = hook != NULL ? hook->maker.who : calendar->maker.who;
}

/* Names a user who has asked to confirm an address, if there is one. */
static void draw_email_change (struct calls_world *world, struct change_email_request *request)
{
    for (size_t i = 0; i < CALLS_PEOPLE; i++) {
        struct key key = key_table (TABLE_USER);
        key_bytes (&key, bytes_text (world->people[i].name));
        const struct user_record *user = calls_decode (
            world, &user_record_type, calls_row (calls_shard_of (world, &world->people[i].principal.id), key));
        if (user != NULL && user->confirmation.open) {
            request->login = user->login;
            request->address.email = user->profile.email;
        }
    }
}

void calls_draw_accounts (struct calls_world *world, const struct method *method, void *request)
{
    static struct bytes recovery = {.data = (const uint8_t *) "K7QDM2XAP4ZTW6BN", .len = 16};
    struct enable_factor_request *enable = request;
    struct login_request *login = request;
    struct issue_invitation_request *issue = request;
    const struct external_identity identity = {BYTES_LITERAL ("https://id.example.com"), BYTES_LITERAL ("1")};
    switch (method->number) {
    case METHOD_NUMBER_AUTH_REGISTER_IDENTITY:
        ((struct register_identity_request *) request)->identity = identity;
        break;
    case METHOD_NUMBER_AUTH_LINK_IDENTITY:
        ((struct link_identity_request *) request)->identity = identity;
        break;
    case METHOD_NUMBER_AUTH_CHANGE_EMAIL:
        draw_email_change (world, request);
        break;
    case METHOD_NUMBER_AUTH_OPEN_SESSION:
        ((struct open_session_request *) request)->identity = identity;
        break;
    case METHOD_NUMBER_AUTH_ENABLE_FACTOR:
        if (calls_chance (world, 50))
            *enable = (struct enable_factor_request){.login = enable->login,
                .password = enable->password,
                .factor_key = BYTES_LITERAL ("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"),
                .otp = draw_otp (world),
                .recovery_codes = &recovery,
                .recovery_codes_count = 1};
        break;
    case METHOD_NUMBER_CATALOG_HAND_OVER_LINK:
        draw_hand_over (world, request);
        break;
    case METHOD_NUMBER_AUTH_LOGIN:
    case METHOD_NUMBER_AUTH_DISABLE_FACTOR:
        login->has_otp = login->has_otp || method->number == METHOD_NUMBER_AUTH_DISABLE_FACTOR;
        login->otp = BYTES_LITERAL ("000000");
        if (login->has_otp && calls_chance (world, 70))
            login->otp = calls_chance (world, 80) ? draw_otp (world) : recovery;
        break;
    case METHOD_NUMBER_CATALOG_REQUIRE_FACTOR: /* nobody has one, so the provider's members can do nothing from then on */
        ((struct require_factor_request *) request)->required = calls_chance (world, 10);
        break;
    case METHOD_NUMBER_CATALOG_ISSUE_INVITATION:
        issue->invitation = draw_invitation (world, &issue->provider);
        break;
    case METHOD_NUMBER_CATALOG_ACCEPT_INVITATION:
        (void) draw_invitation (world, &((struct accept_invitation_request *) request)->provider);
        break;
    default:
        break;
    }
}
