/* Who may act for a provider: members, and on providers that are older than memberships whom the first release let. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/accounts/auth/auth.h"
#include "test/support/services_rig.h"

static struct world rig, *w = &rig;
static struct id provider;
static struct put_offer_request soup, room;
static struct principal owner, rival, ann, machine;

static void open_restaurant (void)
{
    owner = world_principal (10, ROLE_STAFF);
    rival = world_principal (11, ROLE_STAFF | ROLE_COURIER);
    ann = world_principal (12, ROLE_CUSTOMER);
    machine = world_principal (13, ROLE_STAFF);
    machine.kind = PRINCIPAL_KIND_API_KEY;
    provider = rig_put_provider (w, &owner.id);
    soup = rig_dish (w, &provider, 450, 10000);
    room = rig_dish (w, &provider, 9000, 10000);
    room.has_policy = true;
    room.policy = (struct policy){.has_approval = true, .approval = true};
    rig_put_offer (w, &soup);
    rig_put_offer (w, &room);
}

static int set_up (void **state)
{
    (void) state;
    rig_init (w, 1);
    open_restaurant ();
    return 0;
}

static int set_up_older (void **state)
{
    (void) state;
    world_init_under (w, RULES_1);
    w->config.shard_count = 1;
    open_restaurant ();
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    rig_check (w);
    world_close (w);
    return 0;
}

/* ---- what somebody tries; each in one letter, so that a test reads as a table */

static struct id order_of_ann (void)
{
    struct order_line lines[] = {{.offer = soup.offer, .quantity = 1}};
    struct order_place_request request = {
        .order = rig_id (w, id_hash (&provider)), .provider = provider, .lines = lines, .lines_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &request), STATUS_OK);
    return request.order;
}

static struct id booking_of_ann (void)
{
    struct reserve_item item = world_item (&soup.offer, 0, 1, 1);
    struct reserve_create_request request = {
        .reservation = rig_id (w, id_hash (&provider)), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &ann, &request), STATUS_OK);
    return request.reservation;
}

static bool books (const struct principal *who, const struct put_offer_request *offer, const struct principal *customer)
{
    struct reserve_item item = world_item (&offer->offer, 0, 1, 1);
    struct reserve_create_request request = {.reservation = rig_id (w, id_hash (&provider)),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_customer = customer != NULL};
    if (customer != NULL)
        request.customer = customer->id;
    return world_call (w, METHOD_NUMBER_RESERVE_CREATE, who, &request) == STATUS_OK;
}

static bool tries (const struct principal *who, char what)
{
    struct id order = order_of_ann (), booking = booking_of_ann ();
    struct order_get_request see = {.order = order};
    struct order_advance_request accept = {.order = order, .event = ORDER_EVENT_KIND_ACCEPT};
    struct order_advance_request claim = {.order = order, .event = ORDER_EVENT_KIND_CLAIM};
    struct order_list_request orders = {.has_provider = true, .provider = provider};
    struct reserve_get_request see_booking = {.reservation = booking};
    struct reserve_list_request bookings = {.has_provider = true, .provider = provider};
    struct set_offer_state_request state = {.offer = soup.offer, .state = OFFER_STATE_OPEN};
    struct put_offer_request price = rig_dish (w, &provider, 1, 1);
    struct principal admin = world_admin ();
    switch (what) {
    case 'o': /* reads an order */
        return world_read (w, METHOD_NUMBER_ORDER_GET, who, &see) == STATUS_OK;
    case 'a': /* accepts it */
        return world_call (w, METHOD_NUMBER_ORDER_ADVANCE, who, &accept) == STATUS_OK;
    case 'l': /* lists orders */
        return world_read (w, METHOD_NUMBER_ORDER_LIST, who, &orders) == STATUS_OK;
    case 'd': /* delivers */
        assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &admin, &accept), STATUS_OK);
        return world_call (w, METHOD_NUMBER_ORDER_ADVANCE, who, &claim) == STATUS_OK;
    case 'b': /* reads a booking */
        return world_read (w, METHOD_NUMBER_RESERVE_GET, who, &see_booking) == STATUS_OK;
    case 'c': /* cancels it */
        return world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, who, &booking) == STATUS_OK;
    case 'g': /* lists bookings */
        return world_read (w, METHOD_NUMBER_RESERVE_LIST, who, &bookings) == STATUS_OK;
    case 'f': /* books for a customer */
        return books (who, &soup, &ann);
    case 'p': /* books what needs approval */
        return books (who, &room, NULL);
    case 's': /* pauses and opens */
        return world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, who, &state) == STATUS_OK;
    default: /* 'm': manages: offers and prices */
        return world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, who, &price) == STATUS_OK;
    }
}

#define EVERYTHING "oaldbcgfpsm"

static void assert_may (const struct principal *who, const char *may)
{
    for (const char *what = EVERYTHING; *what != '\0'; what++) {
        bool expected = strchr (may, *what) != NULL;
        if (tries (who, *what) != expected)
            fail_msg ("'%c' should be %s", *what, expected ? "allowed" : "refused");
    }
}

static enum status add (const struct principal *who, struct new_member *members, size_t count)
{
    struct add_members_request request = {.provider = provider, .members = members, .members_count = count};
    return world_call (w, METHOD_NUMBER_CATALOG_ADD_MEMBERS, who, &request);
}

static struct list_members_reply list (const struct principal *who)
{
    struct list_members_request request = {.provider = provider};
    struct list_members_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_LIST_MEMBERS, who, &request), STATUS_OK);
    world_reply (w, &list_members_reply_type, &reply);
    return reply;
}

/* ---- members */

static void test_services_members__each_role_does_its_work (void **state)
{
    (void) state;
    static const char *const may[] = {
        [MEMBER_ROLE_OWNER] = "oalbcgfpsm",
        [MEMBER_ROLE_STAFF] = "oalbcgfps",
        [MEMBER_ROLE_KITCHEN] = "oals",
        [MEMBER_ROLE_COURIER] = "old", /* what may be claimed, once it is accepted */
    };
    assert_may (&owner, may[MEMBER_ROLE_OWNER]);
    for (uint64_t role = MEMBER_ROLE_OWNER; role <= MEMBER_ROLE_KITCHEN; role++) {
        struct principal member = world_principal (100 + role, ROLE_CUSTOMER);
        world_member (w, &provider, &member, role);
        assert_may (&member, may[role]);
    }
    struct principal courier = world_principal (110, ROLE_CUSTOMER);
    world_member (w, &provider, &courier, MEMBER_ROLE_COURIER);
    assert_may (&courier, "ld");
}

/* The role staff opens providers; it is worth nothing at those of others. */
static void test_services_members__a_rival_gets_nothing (void **state)
{
    (void) state;
    assert_may (&rival, "");
    struct principal customer = world_principal (20, ROLE_CUSTOMER);
    assert_may (&customer, "");
    struct order_list_request of_ann = {.has_customer = true, .customer = ann.id};
    struct order_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_LIST, &rival, &of_ann), STATUS_OK);
    world_reply (w, &order_list_reply_type, &reply);
    assert_int_equal (reply.orders_count, 0);
}

static void test_services_members__who_leaves_can_do_nothing_from_then_on (void **state)
{
    (void) state;
    struct new_member bob = {.has_login = true, .login = BYTES_LITERAL ("Bob "), .role = MEMBER_ROLE_STAFF};
    struct principal clerk = {
        .id = auth_user_id (BYTES_LITERAL ("bob")), .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
    struct remove_member_request leave = {.provider = provider, .has_login = true, .login = BYTES_LITERAL ("bob")};
    assert_int_equal (add (&owner, &bob, 1), STATUS_OK);
    assert_true (books (&clerk, &soup, &ann));
    struct id made = id_make (w->now_ms, id_hash (&provider), w->serial - 1); /* the booking just made */
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_REMOVE_MEMBER, &clerk, &leave), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &clerk, &made), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_REMOVE_MEMBER, &owner, &leave), STATUS_OK);
    assert_refused (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &clerk, &made), STATUS_NOT_FOUND, "NO_RESERVATION");
    assert_may (&clerk, "");
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_REMOVE_MEMBER, &owner, &leave), STATUS_NOT_FOUND, "NO_MEMBER");
}

static void test_services_members__the_zero_id_cannot_own_a_provider (void **state)
{
    (void) state;
    struct patch_provider_request request = {.provider = provider, .has_owner = true};
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &owner, &request), STATUS_INVALID_ARGUMENT, "BAD_ID");
}

static void test_services_members__the_owner_decides_who (void **state)
{
    (void) state;
    struct new_member bad = {.role = MEMBER_ROLE_STAFF}, self = {.role = MEMBER_ROLE_OWNER, .has_member = true};
    struct new_member demoted = {.role = MEMBER_ROLE_STAFF, .has_member = true, .member = owner.id};
    struct remove_member_request leave = {.provider = provider, .has_member = true, .member = owner.id};
    self.member = rival.id;
    assert_refused (add (&rival, &self, 1), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (add (&machine, &self, 1), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (add (&owner, &bad, 1), STATUS_INVALID_ARGUMENT, "BAD_MEMBER");
    assert_refused (add (&owner, &demoted, 1), STATUS_FAILED_PRECONDITION, "OWNER_STAYS");
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_REMOVE_MEMBER, &owner, &leave), STATUS_FAILED_PRECONDITION, "OWNER_STAYS");
    struct list_members_reply members = list (&owner);
    assert_int_equal (members.members_count, 1);
    assert_false (members.any_staff);
    /* A new owner: the one before has left with it. */
    struct put_provider_request put = {.provider = provider,
        .kind = PROVIDER_KIND_RESTAURANT,
        .name = BYTES_LITERAL ("The Rig"),
        .has_owner = true,
        .owner = ann.id,
        .has_version = true,
        .version = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &owner, &put), STATUS_OK);
    assert_refused (add (&owner, &self, 1), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (add (&ann, &self, 1), STATUS_OK);
    assert_int_equal (list (&rival).members_count, 2);
}

static void test_services_members__there_is_room_for_so_many (void **state)
{
    (void) state;
    struct new_member many[64];
    for (uint64_t n = 0; n < 4; n++) {
        for (uint64_t i = 0; i < 64; i++)
            many[i] = (struct new_member){
                .role = MEMBER_ROLE_STAFF, .has_member = true, .member = id_make (5, 5, 64 * n + i + 1)};
        if (n < 3)
            assert_int_equal (add (&owner, many, 64), STATUS_OK);
    }
    assert_refused (add (&owner, many, 64), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_MEMBERS"); /* with the owner 257 */
    assert_int_equal (add (&owner, many, 63), STATUS_OK);
    assert_int_equal (add (&owner, many, 63), STATUS_OK); /* they are members already */
    assert_int_equal (list (&owner).members_count, 256);
}

static void test_services_members__keys_of_memberships_do_what_members_do (void **state)
{
    (void) state;
    assert_may (&machine, "oalfp"); /* of all providers, as in the first release */
    struct principal till = {.id = id_make (3, 3, 3), .kind = PRINCIPAL_KIND_MEMBER_KEY, .roles = ROLE_CUSTOMER};
    assert_may (&till, "");
    world_member (w, &provider, &till, MEMBER_ROLE_KITCHEN);
    assert_may (&till, "oals");
}

static void test_services_members__one_finds_ones_own (void **state)
{
    (void) state;
    struct principal boss = world_principal (1, ROLE_CUSTOMER);
    struct catalog_list_request mine = {
        .has_what = true, .what = CATALOG_WHAT_PROVIDERS, .has_mine = true, .mine = true};
    struct catalog_list_reply reply;
    rig_put_provider (w, &boss.id);
    const struct principal *people[] = {&owner, &rival};
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_LIST, people[i], &mine), STATUS_OK);
        world_reply (w, &catalog_list_reply_type, &reply);
        assert_int_equal (reply.providers_count, i == 0);
    }
}

/* ---- handing a provider over */

static struct principal add_owner (const struct principal *by, uint64_t kind)
{
    struct principal added = {.id = world_id (w), .kind = kind};
    struct new_member member = {.role = MEMBER_ROLE_OWNER, .has_member = true, .member = added.id};
    assert_int_equal (add (by, &member, 1), STATUS_OK);
    return added;
}

static enum status hand_over (const struct principal *by, const struct principal *to)
{
    struct patch_provider_request request = {.provider = provider, .has_owner = true, .owner = to->id};
    return world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, by, &request);
}

static void test_services_members__keys_of_the_main_owner_and_of_operators_hand_over (void **state)
{
    (void) state;
    struct principal staff = world_principal (20, ROLE_OPERATOR), partner = add_owner (&staff, PRINCIPAL_KIND_USER);
    assert_refused (hand_over (&partner, &partner), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    for (uint64_t kind = PRINCIPAL_KIND_API_KEY; kind <= PRINCIPAL_KIND_MEMBER_KEY; kind++) {
        struct principal operators_key = add_owner (&staff, kind), sellers_key = add_owner (&owner, kind);
        struct principal partners_key = add_owner (&partner, kind);
        assert_refused (hand_over (&partners_key, &partner), STATUS_PERMISSION_DENIED, "NOT_YOURS");
        assert_int_equal (hand_over (&sellers_key, &ann), STATUS_OK);
        assert_refused (hand_over (&sellers_key, &owner), STATUS_PERMISSION_DENIED, "NOT_YOURS");
        assert_int_equal (hand_over (&operators_key, &owner), STATUS_OK);
    }
}

/* An older row cannot tell an operator from an owner who has left. */
static void test_services_members__an_upgrade_lets_no_key_hand_over_until_it_is_added_again (void **state)
{
    (void) state;
    world_close (w);
    world_init_under (w, RULES_5);
    w->config.shard_count = 1;
    open_restaurant ();
    struct principal staff = world_principal (20, ROLE_OPERATOR), partner = add_owner (&staff, PRINCIPAL_KIND_USER);
    struct principal key = add_owner (&partner, PRINCIPAL_KIND_MEMBER_KEY);
    struct remove_member_request leave = {.provider = provider, .has_member = true, .member = partner.id};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_REMOVE_MEMBER, &partner, &leave), STATUS_OK);
    assert_refused (hand_over (&key, &partner), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    world_raise (w, RULES_6);
    assert_refused (hand_over (&key, &partner), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    struct new_member again = {.role = MEMBER_ROLE_OWNER, .has_member = true, .member = key.id};
    assert_int_equal (add (&staff, &again, 1), STATUS_OK);
    assert_int_equal (hand_over (&key, &ann), STATUS_OK);
}

/* ---- providers that are older */

/* Before the raise, after it, and until somebody is added. */
static void test_services_members__an_upgrade_locks_nobody_out (void **state)
{
    (void) state;
    struct new_member cook = {.role = MEMBER_ROLE_KITCHEN, .has_login = true, .login = BYTES_LITERAL ("cook")};
    for (uint64_t rules = RULES_1; rules <= RULES_2; rules++) {
        if (rules == RULES_2)
            world_raise (w, rules);
        assert_may (&owner, "oalbcgfpsm"); /* with the role staff */
        assert_may (&rival, "oaldfp");
        assert_may (&machine, "oalfp");
        if (rules == RULES_1)
            assert_refused (add (&owner, &cook, 1), STATUS_UNIMPLEMENTED, "UPGRADE_PENDING");
    }
    assert_true (list (&owner).any_staff);
    assert_refused (add (&rival, &cook, 1), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    /* A change of the provider's name adds nobody. */
    struct put_provider_request put = {.provider = provider,
        .kind = PROVIDER_KIND_RESTAURANT,
        .name = BYTES_LITERAL ("The New Rig"),
        .has_version = true,
        .version = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &owner, &put), STATUS_OK);
    assert_true (list (&owner).any_staff);
    assert_int_equal (add (&owner, &cook, 1), STATUS_OK);
    assert_may (&rival, "");
    assert_may (&owner, "oalbcgfpsm");
    assert_may (&machine, "oalfp");
    struct principal kitchen = {
        .id = auth_user_id (BYTES_LITERAL ("cook")), .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
    assert_may (&kitchen, "oals");
    assert_int_equal (list (&owner).members_count, 2);
}

static void test_services_members__who_is_missing_is_found_by_his_work (void **state)
{
    (void) state;
    struct principal cook = world_principal (30, ROLE_STAFF), clerk = world_principal (31, ROLE_STAFF);
    struct principal courier = world_principal (32, ROLE_COURIER);
    struct id order = order_of_ann ();
    struct order_advance_request accept = {.order = order, .event = ORDER_EVENT_KIND_ACCEPT};
    struct order_advance_request claim = {.order = order, .event = ORDER_EVENT_KIND_CLAIM};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &cook, &accept), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &courier, &claim), STATUS_OK);
    assert_true (books (&clerk, &soup, &ann));
    assert_true (books (&clerk, &soup, &ann));
    booking_of_ann ();
    world_raise (w, RULES_2);
    struct list_members_request request = {.provider = provider};
    struct list_missing_members_reply reply;
    assert_refused (world_read (w, METHOD_NUMBER_CATALOG_LIST_MISSING_MEMBERS, &rival, &request),
        STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_LIST_MISSING_MEMBERS, &owner, &request), STATUS_OK);
    world_reply (w, &list_missing_members_reply_type, &reply);
    const struct {
        const struct principal *who;
        uint64_t role, times;
    } missing[] = {{&cook, MEMBER_ROLE_KITCHEN, 1}, {&courier, MEMBER_ROLE_COURIER, 1}, {&clerk, MEMBER_ROLE_STAFF, 2}};
    assert_int_equal (reply.members_count, 3);
    struct new_member all[3];
    for (size_t i = 0; i < 3; i++) {
        assert_true (id_equal (&reply.members[i].member, &missing[i].who->id));
        assert_int_equal (reply.members[i].role, missing[i].role);
        assert_int_equal (reply.members[i].times, missing[i].times);
        all[i] =
            (struct new_member){.role = reply.members[i].role, .has_member = true, .member = reply.members[i].member};
    }
    assert_int_equal (add (&owner, all, 3), STATUS_OK);
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_LIST_MISSING_MEMBERS, &owner, &request), STATUS_OK);
    world_reply (w, &list_missing_members_reply_type, &reply);
    assert_int_equal (reply.members_count, 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, set_up, tear_down)
#define TEST_OLDER(name) cmocka_unit_test_setup_teardown (name, set_up_older, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_services_members__each_role_does_its_work),
        TEST (test_services_members__a_rival_gets_nothing),
        TEST (test_services_members__who_leaves_can_do_nothing_from_then_on),
        TEST (test_services_members__the_zero_id_cannot_own_a_provider),
        TEST (test_services_members__the_owner_decides_who),
        TEST (test_services_members__keys_of_the_main_owner_and_of_operators_hand_over),
        TEST (test_services_members__an_upgrade_lets_no_key_hand_over_until_it_is_added_again),
        TEST (test_services_members__there_is_room_for_so_many),
        TEST (test_services_members__keys_of_memberships_do_what_members_do),
        TEST (test_services_members__one_finds_ones_own),
        TEST_OLDER (test_services_members__an_upgrade_locks_nobody_out),
        TEST_OLDER (test_services_members__who_is_missing_is_found_by_his_work),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
