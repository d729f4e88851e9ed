/* Opening a business: likely requests, the node's step before catalog.OpenProvider, and what the policy promises. */
#include "schemas/generated/signup.h"
#include "schemas/runtime/placement_hash.h"
#include "test/calls/calls.h"

static const void *system_row (struct calls_world *world, struct key key, const struct codec_type *type)
{
    return calls_decode (world, type, calls_row (&world->shards[0], key));
}

static const struct signup_account *account_of (struct calls_world *world, const struct id *user)
{
    return system_row (world, key_entity (TABLE_SIGNUP_ACCOUNT, user), &signup_account_type);
}

void calls_draw_signup (struct calls_world *world, const struct method *method, void *request)
{
    if (method->number == METHOD_NUMBER_CATALOG_OPEN_PROVIDER && calls_chance (world, 70)) {
        struct open_provider_request *open = request;
        open->provider = calls_new_id (world, 0);
        bytes_put_u32 (open->provider.b + 6,
            open->has_group ? placement_hash_group (open->group) : placement_hash_provider (&open->provider));
    }
    for (size_t i = 0; method->number == METHOD_NUMBER_CATALOG_DECIDE_APPLICATION && i < CALLS_PEOPLE; i++) {
        const struct id *user = &world->people[i].principal.id;
        const struct signup_account *account = account_of (world, user);
        if (account != NULL && account->has_application && calls_chance (world, 70))
            ((struct decide_application_request *) request)->user = *user;
    }
}

static bool is_allowed (struct calls_world *world, const struct id *user)
{
    const struct signup_settings *settings = system_row (world, key_table (TABLE_SIGNUP), &signup_settings_type);
    const struct signup_account *account = account_of (world, user);
    bool approved =
        account != NULL && account->has_application && account->application.state == APPLICATION_STATE_APPROVED;
    return settings != NULL &&
           (settings->policy == SIGNUP_POLICY_OPEN || (settings->policy == SIGNUP_POLICY_APPROVAL && approved));
}

bool calls_signup_step (struct calls_world *world, struct calls_call *call)
{
    const struct principal *caller = &call->caller->principal;
    if (call->method->number != METHOD_NUMBER_CATALOG_OPEN_PROVIDER || caller->kind != PRINCIPAL_KIND_USER ||
        (caller->roles & (ROLE_CUSTOMER | ROLE_STAFF | ROLE_OPERATOR | ROLE_ADMIN)) != ROLE_CUSTOMER)
        return true;
    const struct open_provider_request *open = call->request;
    struct claim_opening_request claim = {.user = caller->id, .provider = open->provider};
    struct calls_call step = {
        .method = method_by_number (METHOD_NUMBER_CATALOG_CLAIM_OPENING), .caller = &calls_node, .request = &claim};
    calls_send (world, &step);
    call->reply = step.reply;
    if (step.reply.status == STATUS_OK && !is_allowed (world, &caller->id))
        calls_fail ("an account opens a business against the policy", &caller->id);
    return step.reply.status == STATUS_OK;
}
