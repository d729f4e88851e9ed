/* One caller cannot use up what a shard stores for everybody. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/auth.h"
#include "schemas/generated/work.h"
#include "test/support/shard_world.h"

#define ROWS 320
#define SHARE (ROWS / 2 + ROWS / 16)

static struct shard_world world, *const w = &world;
static struct principal ann, ben;
static struct id offer, reservation;
static struct shard_world_call last;

static void start (uint64_t rows)
{
    shard_world_init (
        w, &(struct shard_world_options){.nodes = 1, .founding_rules = RULES_NEWEST, .shared_rows = rows});
    offer = shard_world_offer (w, 10000);
    ann = world_principal (100, ROLE_CUSTOMER | ROLE_STAFF);
    ben = world_principal (101, ROLE_CUSTOMER | ROLE_STAFF);
}

static int tear_down (void **state)
{
    (void) state;
    shard_world_close (w);
    return 0;
}

static bool finish (uint64_t token)
{
    shard_world_run (w, 1);
    (void) shard_world_run_jobs (w);
    last = *shard_world_wait (w, token);
    return last.status == STATUS_OK;
}

static bool call (uint32_t method, struct principal who, const void *request)
{
    return finish (shard_world_call (w, 1, method, &who, NULL, request));
}

static bool repeat (struct shard_world_call sent)
{
    return finish (shard_world_call_raw (w, 1, sent.method->number, &sent.principal, &sent.request_id, sent.sent, 0));
}

static bool take_key (struct principal who)
{
    return call (METHOD_NUMBER_CALL_TAKE_KEY, who, &(struct take_key_request){.key = world_id (&w->ids)});
}

static bool reserve (struct principal who, struct id what, uint64_t mode)
{
    struct reserve_item item = world_item (&what, 5, 1, 1);
    reservation = world_id (&w->ids);
    return call (METHOD_NUMBER_RESERVE_CREATE, who,
        &(struct reserve_create_request){.reservation = reservation, .mode = mode, .items = &item, .items_count = 1});
}

static bool release (struct principal who, struct id hold)
{
    return call (METHOD_NUMBER_RESERVE_RELEASE, who, &(struct reserve_release_request){.reservation = hold});
}

static struct principal new_guest (void)
{
    return (struct principal){world_id (&w->ids), PRINCIPAL_KIND_GUEST, ROLE_CUSTOMER};
}

static struct id new_provider (struct principal owner)
{
    struct put_provider_request request = {.provider = world_id (&w->ids),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("Inn"),
        .has_group = true,
        .group = world_group (WORLD_SHARD)};
    assert_true (call (METHOD_NUMBER_CATALOG_PUT_PROVIDER, owner, &request));
    return request.provider;
}

static struct id new_guest_offer (struct principal owner)
{
    struct id provider = new_provider (owner);
    struct put_offer_request request = world_offer_request (&w->ids, &provider);
    request.capacity = 10000;
    request.has_policy = request.policy.has_guests = request.policy.guests = true;
    assert_true (call (METHOD_NUMBER_CATALOG_PUT_OFFER, owner, &request));
    return request.offer;
}

static void test_shard_shares__refused_writes_do_not_evict_the_outcomes_of_others (void **state)
{
    (void) state;
    start (ROWS);
    assert_true (reserve (ben, offer, RESERVE_MODE_BOOK));
    struct shard_world_call bens = last;
    assert_true (reserve (ann, offer, RESERVE_MODE_BOOK));
    struct shard_world_call anns = last;
    for (size_t i = 0; i < ROWS; i++)
        assert_false (release (ann, world_id (&w->ids)));
    assert_string_equal (last.reason, "RATE_LIMIT");
    assert_int_equal (shard_world_entries (w, 1, LOG_KIND_COMMAND), SHARE);
    assert_true (repeat (bens) && last.replayed);
    assert_true (repeat (anns) && last.replayed);
    assert_true (reserve (ben, offer, RESERVE_MODE_BOOK));

    assert_false (reserve (ann, offer, RESERVE_MODE_BOOK));
    w->step_ms = 100;
    shard_world_run (w, last.retry_after_ms);
    assert_true (repeat (last) && !last.replayed);
    assert_false (reserve (ann, offer, RESERVE_MODE_BOOK));
}

static void test_shard_shares__guests_have_a_share_of_events_for_each_provider (void **state)
{
    (void) state;
    start (ROWS);
    struct id busy = new_guest_offer (ann), quiet = new_guest_offer (ben);
    struct state stored = state_map_state (&w->nodes[1].map);
    uint64_t first_event, last_event;
    for (size_t i = 0; i < ROWS; i++)
        (void) reserve (new_guest (), busy, RESERVE_MODE_BOOK);
    assert_string_equal (last.reason, "RATE_LIMIT");
    assert_true (services_feed (&stored, &first_event, &last_event));
    assert_in_range (last_event, SHARE - 1, SHARE + 1); /* a booking has two events */
    assert_true (take_key (new_guest ()));
    assert_true (reserve (new_guest (), quiet, RESERVE_MODE_BOOK));
    assert_true (reserve (ben, busy, RESERVE_MODE_BOOK));
}

static void test_shard_shares__new_guest_keys_leave_idempotency_keys_for_accounts (void **state)
{
    (void) state;
    start (ROWS);
    for (size_t i = 0; i < ROWS; i++)
        (void) take_key (new_guest ());
    assert_string_equal (last.reason, "RATE_LIMIT");
    assert_true (take_key (ann));
}

static void test_shard_shares__anonymous_writes_are_charged_to_their_login (void **state)
{
    (void) state;
    const struct principal nobody = {0};
    char logins[2][32];
    start (ROWS);
    for (unsigned found = 0, i = 0; found < 2; i++) {
        (void) snprintf (logins[found], sizeof logins[found], "user%u", i);
        found += placement_shard (placement_hash_user (bytes_text (logins[found])), w->ids.config.shard_count) ==
                 WORLD_SHARD;
    }
    struct forgot_password_request request = {.login = bytes_text (logins[0])};
    for (size_t i = 0; i < ROWS; i++)
        (void) call (METHOD_NUMBER_AUTH_FORGOT_PASSWORD, nobody, &request);
    assert_string_equal (last.reason, "RATE_LIMIT");
    request.login = bytes_text (logins[1]);
    assert_true (call (METHOD_NUMBER_AUTH_FORGOT_PASSWORD, nobody, &request));
}

static void test_shard_shares__a_user_who_logs_out_too_often_can_still_end_all_sessions (void **state)
{
    (void) state;
    char login[32];
    struct register_reply made;
    start (100000);
    for (unsigned i = 0;; i++) {
        (void) snprintf (login, sizeof login, "user%u", i);
        if (placement_shard (placement_hash_user (bytes_text (login)), w->ids.config.shard_count) == WORLD_SHARD)
            break;
    }
    assert_true (call (METHOD_NUMBER_AUTH_REGISTER, (struct principal){0},
        &(struct register_request){.login = bytes_text (login), .password = BYTES_LITERAL ("open sesame")}));
    shard_world_reply (w, &last, &register_reply_type, &made);
    ann.id = made.user;
    struct revoke_sessions_request request = {.login = bytes_text (login), .has_session = true, .session = ben.id};
    for (size_t i = 0; i <= 64; i++)
        assert_int_equal (call (METHOD_NUMBER_AUTH_REVOKE, ann, &request), i < 64);
    assert_string_equal (last.reason, "RATE_LIMIT");
    request.has_session = false;
    assert_true (call (METHOD_NUMBER_AUTH_REVOKE, ann, &request));
}

static void test_shard_shares__a_key_for_all_providers_has_no_share_and_takes_none_from_others (void **state)
{
    (void) state;
    start (ROWS);
    struct principal partner = {world_id (&w->ids), PRINCIPAL_KIND_API_KEY, ROLE_CUSTOMER};
    for (size_t i = 0; i < ROWS; i++)
        assert_true (reserve (partner, offer, RESERVE_MODE_BOOK));
    for (size_t i = 0; i <= ROWS / 16 / 2; i++)
        assert_int_equal (reserve (ann, offer, RESERVE_MODE_BOOK), i < ROWS / 16 / 2);
    /* More callers than the ledger has slots for. */
    for (uint64_t i = 0; i < 300; i++)
        assert_true (reserve (world_principal (1000 + i, ROLE_CUSTOMER), offer, RESERVE_MODE_BOOK));
    assert_false (reserve (ann, offer, RESERVE_MODE_BOOK));
}

static void test_shard_shares__released_holds_delay_only_new_holds (void **state)
{
    (void) state;
    start (ROWS);
    assert_true (reserve (ann, offer, RESERVE_MODE_HOLD));
    struct id kept = reservation;
    for (size_t i = 0; i < ROWS / 100; i++) {
        assert_true (reserve (ann, offer, RESERVE_MODE_HOLD));
        assert_true (release (ann, reservation));
    }
    assert_false (reserve (ann, offer, RESERVE_MODE_HOLD));
    assert_string_equal (last.reason, "RATE_LIMIT");
    assert_true (release (ann, kept));
    assert_true (reserve (ann, offer, RESERVE_MODE_BOOK));
    assert_true (reserve (ben, offer, RESERVE_MODE_HOLD));
}

static void test_shard_shares__the_providers_of_one_account_have_a_quarter_of_the_webhooks (void **state)
{
    (void) state;
    start (100000);
    struct put_hook_request request = {.url = BYTES_LITERAL ("https://hooks.example/")};
    for (size_t i = 0; i < 250; i++) {
        if (i % 8 == 0)
            request.provider = new_provider (ann);
        request.hook = world_id (&w->ids);
        assert_true (call (METHOD_NUMBER_HOOK_PUT, ann, &request));
    }
    assert_true (call (METHOD_NUMBER_HOOK_PUT, ann, &request)); /* changes the last one */
    request.hook = world_id (&w->ids);
    assert_false (call (METHOD_NUMBER_HOOK_PUT, ann, &request));
    assert_string_equal (last.reason, "TOO_MANY_HOOKS");
    request.provider = new_provider (ben);
    assert_true (call (METHOD_NUMBER_HOOK_PUT, ben, &request));
}

#define TEST(name) cmocka_unit_test_teardown (name, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_shard_shares__refused_writes_do_not_evict_the_outcomes_of_others),
        TEST (test_shard_shares__guests_have_a_share_of_events_for_each_provider),
        TEST (test_shard_shares__new_guest_keys_leave_idempotency_keys_for_accounts),
        TEST (test_shard_shares__anonymous_writes_are_charged_to_their_login),
        TEST (test_shard_shares__a_user_who_logs_out_too_often_can_still_end_all_sessions),
        TEST (test_shard_shares__a_key_for_all_providers_has_no_share_and_takes_none_from_others),
        TEST (test_shard_shares__released_holds_delay_only_new_holds),
        TEST (test_shard_shares__the_providers_of_one_account_have_a_quarter_of_the_webhooks),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
