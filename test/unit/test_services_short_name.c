/* Short names: the steps on a provider's shard and on the system shard, in every order in which they can meet. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/catalog/short_name/short_name.h"
#include "test/support/services_world.h"

static struct world home, registry, *w; /* w: the one that answered last */
static struct principal owner, rival, anyone;
static const struct principal node = {.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};
static struct id hotel, other;

static struct id new_provider (const struct principal *who)
{
    struct put_provider_request request = {.provider = world_id (&home),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("Seaview"),
        .has_group = true,
        .group = world_group (WORLD_SHARD)};
    assert_int_equal (world_call (&home, METHOD_NUMBER_CATALOG_PUT_PROVIDER, who, &request), STATUS_OK);
    return request.provider;
}

static int setup (void **state)
{
    (void) state;
    world_init (&home);
    world_init (&registry);
    registry.config.shard = 0;
    owner = world_principal (2, ROLE_STAFF);
    rival = world_principal (3, ROLE_STAFF);
    hotel = new_provider (&owner);
    other = new_provider (&rival);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    world_close (&home);
    world_close (&registry);
    return 0;
}

/* A set or a release that a node has begun. */
struct change {
    const struct principal *who;
    struct id provider;
    struct bytes name;
    bool release;
    unsigned steps;
    enum status status;
    struct short_name_state state;
};

static bool is_over (const struct change *change)
{
    return change->status != STATUS_OK || change->steps == (change->release ? 2U : 3U);
}

static void step (struct change *change)
{
    unsigned number = change->steps++;
    w = number == 1 ? &registry : &home;
    if (number == 0) {
        struct prepare_short_name_request request = {change->provider, change->name, change->release};
        change->status = world_call (w, METHOD_NUMBER_CATALOG_PREPARE_SHORT_NAME, change->who, &request);
        if (change->status == STATUS_OK)
            world_reply (w, &short_name_state_type, &change->state);
    } else if (change->release) {
        struct release_short_name_request request = {change->provider, change->name, true, change->state.fence};
        change->status = world_call (w, METHOD_NUMBER_CATALOG_RELEASE_SHORT_NAME, change->who, &request);
    } else if (number == 1) {
        struct claim_short_name_request request = {change->provider, change->name, change->state};
        change->status = world_call (w, METHOD_NUMBER_CATALOG_CLAIM_SHORT_NAME, &node, &request);
    } else {
        struct set_short_name_request request = {change->provider, change->name, true, change->state.fence};
        change->status = world_call (w, METHOD_NUMBER_CATALOG_SET_SHORT_NAME, change->who, &request);
    }
}

static enum status run (const struct principal *who, const struct id *provider, const char *name, bool release)
{
    struct change change = {.who = who, .provider = *provider, .name = bytes_text (name), .release = release};
    while (!is_over (&change))
        step (&change);
    return change.status;
}

static enum status set (const struct principal *who, const struct id *provider, const char *name)
{
    return run (who, provider, name, false);
}

static bool leads_to (const char *name, const struct id *provider)
{
    struct find_short_name_request request = {.short_name = bytes_text (name)};
    struct find_short_name_reply reply;
    if (world_read (&registry, METHOD_NUMBER_CATALOG_FIND_SHORT_NAME, &anyone, &request) != STATUS_OK)
        return false;
    world_reply (&registry, &find_short_name_reply_type, &reply);
    return id_equal (&reply.provider, provider);
}

static bool shows (const struct id *provider, const char *name)
{
    struct catalog_get_reply reply;
    assert_int_equal (
        world_read (&home, METHOD_NUMBER_CATALOG_GET, &anyone, &(struct catalog_get_request){.id = *provider}),
        STATUS_OK);
    world_reply (&home, &catalog_get_reply_type, &reply);
    return reply.provider.has_short_name && bytes_equal (reply.provider.short_name, bytes_text (name));
}

static void test_services_short_name__earlier_names_stay_until_they_are_released (void **state)
{
    (void) state;
    assert_int_equal (set (&owner, &hotel, "SeaView"), STATUS_OK);
    assert_true (shows (&hotel, "seaview") && leads_to ("SEAVIEW", &hotel));
    assert_int_equal (set (&owner, &hotel, "seaview-house"), STATUS_OK);
    struct patch_provider_request patch = {
        .provider = hotel, .has_telephone = true, .telephone = BYTES_LITERAL ("112")};
    assert_int_equal (world_call (&home, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &owner, &patch), STATUS_OK);
    assert_true (shows (&hotel, "seaview-house") && leads_to ("seaview", &hotel));

    assert_refused (set (&rival, &other, "seaview"), STATUS_ALREADY_EXISTS, "SHORT_NAME_TAKEN");
    assert_refused (set (&rival, &hotel, "awful"), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (run (&rival, &hotel, "seaview", true), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (run (&rival, &other, "seaview", true), STATUS_NOT_FOUND, "NO_SHORT_NAME");

    assert_int_equal (run (&owner, &hotel, "seaview", true), STATUS_OK);
    assert_int_equal (set (&rival, &other, "seaview"), STATUS_OK);
    assert_true (shows (&hotel, "seaview-house") && leads_to ("seaview", &other));
    struct principal operator= world_principal (4, ROLE_OPERATOR);
    assert_int_equal (run (&operator, & other, "seaview", true), STATUS_OK);
    assert_false (shows (&other, "seaview") || leads_to ("seaview", &other));
}

static void test_services_short_name__refuses_malformed_and_reserved_names (void **state)
{
    static const char *const malformed[] = {"ab", "-inn", "inn-", "xn--inn", "the inn", "a/b", "a.b", "caf\xc3\xa9",
        "this-name-is-one-letter-longer-than-forty"};
    static const char *const reserved[] = {"docs", "Metrics", "livez", "admin", "0197f3c0a8005be1c0d2a4b6c8e0f213"};
    (void) state;
    for (size_t i = 0; i < sizeof malformed / sizeof *malformed; i++)
        assert_refused (set (&owner, &hotel, malformed[i]), STATUS_INVALID_ARGUMENT, "BAD_SHORT_NAME");
    for (size_t i = 0; i < sizeof reserved / sizeof *reserved; i++)
        assert_refused (set (&owner, &hotel, reserved[i]), STATUS_INVALID_ARGUMENT, "SHORT_NAME_RESERVED");
}

static void test_services_short_name__nobody_hoards_names (void **state)
{
    struct principal helper = world_principal (5, ROLE_CUSTOMER), admin = world_admin ();
    char name[24];
    (void) state;
    for (unsigned i = 0; i < SHORT_NAME_CREATOR_MAX; i++) {
        (void) snprintf (name, sizeof name, "inn-%u", i);
        assert_int_equal (set (&owner, &hotel, name), STATUS_OK);
        if ((i + 1) % SHORT_NAME_PROVIDER_MAX != 0)
            continue;
        assert_refused (set (&owner, &hotel, "one-more"), STATUS_FAILED_PRECONDITION, "TOO_MANY_SHORT_NAMES");
        assert_int_equal (w->refusal.limit, SHORT_NAME_PROVIDER_MAX);
        assert_int_equal (set (&owner, &hotel, name), STATUS_OK);
        hotel = new_provider (&owner);
    }
    world_member (&home, &hotel, &helper, MEMBER_ROLE_OWNER);
    assert_refused (set (&helper, &hotel, "one-more"), STATUS_FAILED_PRECONDITION, "TOO_MANY_SHORT_NAMES");
    assert_int_equal (w->refusal.limit, SHORT_NAME_CREATOR_MAX);
    assert_int_equal (set (&admin, &hotel, "one-more"), STATUS_OK);
    struct claim_short_name_request claim = {.provider = hotel, .short_name = BYTES_LITERAL ("direct")};
    w = &registry;
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_CLAIM_SHORT_NAME, &admin, &claim), STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
}

/* The owner sets and releases a name while a rival wants it. Each prefix of an order is also a crash. */
static void test_services_short_name__is_unique_in_every_order_of_steps (void **state)
{
    size_t orders = 0, won = 0;
    for (unsigned code = 0; code < 6561; code++) { /* eight steps, each of one of three changes */
        unsigned counts[3] = {0};
        for (unsigned i = 0, rest = code; i < 8; i++, rest /= 3)
            counts[rest % 3]++;
        if (counts[0] != 3 || counts[1] != 2)
            continue;
        teardown (state);
        setup (state);
        home.unchecked = registry.unchecked = true;
        if (orders++ % 2 == 0)
            assert_int_equal (set (&owner, &hotel, "inn"), STATUS_OK);
        struct change changes[3] = {{&owner, hotel, BYTES_LITERAL ("inn")},
            {&owner, hotel, BYTES_LITERAL ("inn"), true}, {&rival, other, BYTES_LITERAL ("inn")}};
        for (unsigned i = 0, rest = code; i < 8; i++, rest /= 3) {
            if (!is_over (&changes[rest % 3]))
                step (&changes[rest % 3]);
            assert_true (!shows (&hotel, "inn") || leads_to ("inn", &hotel));
            assert_true (!shows (&other, "inn") || leads_to ("inn", &other));
        }
        won += shows (&other, "inn");
    }
    assert_int_equal (orders, 560);
    assert_in_range (won, 1, orders - 1);
}

static void test_services_short_name__a_restore_follows_the_registry (void **state)
{
    (void) state;
    struct id third = new_provider (&owner);
    assert_int_equal (set (&owner, &hotel, "kept"), STATUS_OK);
    assert_int_equal (set (&owner, &third, "passed-on"), STATUS_OK);
    /* The registry was saved later, when the name had gone to a provider that this shard does not know yet. */
    struct change release = {&owner, third, BYTES_LITERAL ("passed-on"), true, 1, .state = {.fence = WORLD_START_MS}};
    struct change claim = {&rival, world_id (&home), BYTES_LITERAL ("passed-on"), false, 1};
    step (&release);
    step (&claim);
    assert_true (shows (&third, "passed-on") && leads_to ("passed-on", &claim.provider));
    arena_reset (&home.arena);
    services_restored_short_names (&home.state, &registry.state, &home.arena);
    assert_true (shows (&hotel, "kept"));
    assert_false (shows (&third, "passed-on"));
    struct principal admin = world_admin ();
    assert_int_equal (run (&admin, &claim.provider, "passed-on", true), STATUS_OK);
    assert_int_equal (set (&owner, &third, "passed-on"), STATUS_OK);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_services_short_name__earlier_names_stay_until_they_are_released, setup, teardown),
        cmocka_unit_test_setup_teardown (
            test_services_short_name__refuses_malformed_and_reserved_names, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_short_name__nobody_hoards_names, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_short_name__is_unique_in_every_order_of_steps, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_short_name__a_restore_follows_the_registry, setup, teardown),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
