/* What a provider does with a booking: it answers requests, and says who has come, left or stayed away. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/plant.h"
#include "test/support/services_world.h"

#define DAY_MS UINT64_C (86400000)
#define CHECK_IN METHOD_NUMBER_RESERVE_CHECK_IN
#define CHECK_OUT METHOD_NUMBER_RESERVE_CHECK_OUT
#define NO_SHOW METHOD_NUMBER_RESERVE_NO_SHOW
#define CANCEL METHOD_NUMBER_RESERVE_CANCEL
#define RELEASE METHOD_NUMBER_RESERVE_RELEASE

static struct world world, *const w = &world;
static struct id hotel, band, room, suite, evening;
static struct principal alice, bob, desk, drummer, operator_;
static uint64_t today;

static struct id nights (const struct id *provider, uint64_t capacity, bool approval)
{
    struct put_offer_request request = world_offer_request (w, provider);
    request.has_bucket_kind = true;
    request.bucket_kind = BUCKET_KIND_NIGHT;
    request.first_bucket = today - 10;
    request.last_bucket = today + 100;
    request.capacity = capacity;
    request.has_policy = approval;
    request.policy = (struct policy){
        .has_approval = approval, .approval = approval, .has_answer_ttl_ms = true, .answer_ttl_ms = 2 * DAY_MS};
    return world_put_offer (w, &request);
}

static int setup (void **state)
{
    (void) state;
    world_init (w);
    today = w->now_ms / DAY_MS;
    hotel = world_provider (w);
    band = world_provider (w);
    room = nights (&hotel, 2, false);
    suite = nights (&hotel, 1, true);
    evening = nights (&band, 1, false);
    alice = world_principal (100, ROLE_CUSTOMER);
    bob = world_principal (200, ROLE_CUSTOMER);
    desk = world_principal (300, ROLE_CUSTOMER);
    drummer = world_principal (400, ROLE_CUSTOMER);
    operator_ = world_principal (500, ROLE_OPERATOR);
    world_member (w, &hotel, &desk, MEMBER_ROLE_STAFF);
    world_member (w, &band, &drummer, MEMBER_ROLE_OWNER);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static enum status attend (uint32_t number, const struct principal *who, const struct id *id)
{
    struct reserve_attend_request request = {.reservation = *id};
    return world_call (w, number, who, &request);
}

static enum status decide (const struct principal *who, const struct id *id, uint64_t decision)
{
    struct reserve_decide_request request = {.reservation = *id, .decision = decision};
    return world_call (w, METHOD_NUMBER_RESERVE_DECIDE, who, &request);
}

static uint64_t stage (const struct id *id)
{
    return world_reservation (w, id).stage;
}

/* ---- requests */

static void test_services_stage__a_request_keeps_its_place_until_it_is_answered (void **state)
{
    (void) state;
    struct reserve_item item = world_item (&suite, today + 5, 1, 1);
    assert_refused (
        world_reserve (w, &alice, RESERVE_MODE_HOLD, &item, 1, NULL), STATUS_FAILED_PRECONDITION, "NEEDS_APPROVAL");
    struct id first = world_take (w, &alice, RESERVE_MODE_REQUEST, &suite, today + 5, 1);
    assert_int_equal (stage (&first), RESERVE_STAGE_REQUESTED);
    assert_int_equal (world_reservation (w, &first).state, RESERVE_STATE_HELD);
    assert_int_equal (world_reservation (w, &first).hold_expires_ms, w->now_ms + 2 * DAY_MS);
    assert_refused (
        world_reserve (w, &bob, RESERVE_MODE_REQUEST, &item, 1, NULL), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_refused (
        world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &first), STATUS_FAILED_PRECONDITION, "REQUESTED");
    assert_refused (world_move (w, &alice, &first, &item, 1), STATUS_FAILED_PRECONDITION, "REQUESTED");
    assert_int_equal (decide (&desk, &first, RESERVE_DECISION_DECLINE), STATUS_OK);
    assert_int_equal (stage (&first), RESERVE_STAGE_DECLINED);
    assert_int_equal (world_reservation (w, &first).state, RESERVE_STATE_RELEASED);
    assert_refused (decide (&desk, &first, RESERVE_DECISION_APPROVE), STATUS_FAILED_PRECONDITION, "DECLINED");
    struct id second = world_take (w, &bob, RESERVE_MODE_REQUEST, &suite, today + 5, 1);
    assert_int_equal (decide (&desk, &second, RESERVE_DECISION_APPROVE), STATUS_OK);
    assert_int_equal (stage (&second), RESERVE_STAGE_CONFIRMED);
    assert_int_equal (world_bucket (w, &suite, today + 5).confirmed, 1);
    assert_int_equal (world_bucket (w, &suite, today + 5).held, 0);
    assert_refused (decide (&desk, &second, RESERVE_DECISION_DECLINE), STATUS_FAILED_PRECONDITION, "ALREADY_CONFIRMED");
}

static void test_services_stage__nobody_answers_and_a_request_runs_out (void **state)
{
    (void) state;
    struct id id = world_take (w, &alice, RESERVE_MODE_REQUEST, &suite, today + 5, 1);
    w->now_ms += 2 * DAY_MS;
    assert_refused (decide (&desk, &id, RESERVE_DECISION_APPROVE), STATUS_FAILED_PRECONDITION, "EXPIRED");
    assert_int_equal (stage (&id), RESERVE_STAGE_EXPIRED);
    assert_int_equal (world_bucket (w, &suite, today + 5).held, 0);
    id = world_take (w, &alice, RESERVE_MODE_REQUEST, &suite, today + 5, 1);
    assert_int_equal (world_resolve (w, RELEASE, &alice, &id), STATUS_OK); /* thought better of it */
    assert_int_equal (stage (&id), RESERVE_STAGE_RELEASED);
}

static void test_services_stage__only_the_provider_decides_on_what_it_has_read (void **state)
{
    (void) state;
    struct id id = world_take (w, &alice, RESERVE_MODE_REQUEST, &suite, today + 5, 1);
    assert_refused (decide (&alice, &id, RESERVE_DECISION_APPROVE), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (decide (&bob, &id, RESERVE_DECISION_APPROVE), STATUS_NOT_FOUND, "NO_RESERVATION");
    assert_refused (decide (&drummer, &id, RESERVE_DECISION_APPROVE), STATUS_NOT_FOUND, "NO_RESERVATION");
    struct reserve_decide_request request = {
        .reservation = id, .decision = RESERVE_DECISION_APPROVE, .has_version = true, .version = 2};
    assert_refused (world_call (w, METHOD_NUMBER_RESERVE_DECIDE, &desk, &request), STATUS_ABORTED, "STALE_VERSION");
    assert_int_equal (w->refusal.version, 1);
    request.version = 1;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_DECIDE, &desk, &request), STATUS_OK);
}

/* A replica of the first release could not read the mode: it never reaches the log. */
static void test_services_stage__older_rules_know_no_requests (void **state)
{
    (void) state;
    struct world old;
    struct services_prepare prepare;
    struct services_reply reply;
    uint8_t body[256];
    size_t len = 0;
    world_init_under (&old, RULES_1);
    struct reserve_item item = world_item (&room, 5, 1, 1);
    struct id request_id = world_id (&old);
    struct reserve_create_request request = {
        .reservation = world_id (&old), .mode = RESERVE_MODE_REQUEST, .items = &item, .items_count = 1};
    const struct method *method = method_by_number (METHOD_NUMBER_RESERVE_CREATE);
    assert_int_equal (codec_encode (method->request, &request, body, sizeof body, &len), STATUS_OK);
    struct bytes logged;
    machine_prepare (&old.config, &old.state, method, &alice, &request_id, bytes_of (body, len), &old.arena, &prepare,
        &logged, &reply);
    assert_int_equal (prepare.kind, SERVICES_PREPARE_DONE);
    assert_string_equal (reply.reason, "UPGRADE_PENDING");
    world_close (&old);
}

/* ---- who has come */

static void test_services_stage__a_stay_from_the_door_to_the_door (void **state)
{
    (void) state;
    struct id id = world_take (w, &alice, RESERVE_MODE_BOOK, &room, today, 1);
    assert_refused (attend (CHECK_OUT, &desk, &id), STATUS_FAILED_PRECONDITION, "NOT_CHECKED_IN");
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    assert_int_equal (stage (&id), RESERVE_STAGE_CHECKED_IN);
    assert_int_equal (world_reservation (w, &id).state, RESERVE_STATE_CONFIRMED);
    assert_refused (attend (CHECK_IN, &desk, &id), STATUS_FAILED_PRECONDITION, "CHECKED_IN");
    assert_refused (attend (NO_SHOW, &desk, &id), STATUS_FAILED_PRECONDITION, "CHECKED_IN");
    assert_refused (world_resolve (w, CANCEL, &alice, &id), STATUS_FAILED_PRECONDITION, "CHECKED_IN");
    /* He stays a night longer: that is arranged at the desk. */
    struct reserve_item longer = world_item (&room, today, 2, 1);
    assert_refused (world_move (w, &alice, &id, &longer, 1), STATUS_FAILED_PRECONDITION, "CHECKED_IN");
    assert_int_equal (world_move (w, &desk, &id, &longer, 1), STATUS_OK);
    assert_int_equal (stage (&id), RESERVE_STAGE_CHECKED_IN);
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    assert_int_equal (stage (&id), RESERVE_STAGE_COMPLETED);
    assert_refused (attend (CHECK_IN, &desk, &id), STATUS_FAILED_PRECONDITION, "COMPLETED");
    longer.count++;
    assert_refused (world_move (w, &desk, &id, &longer, 1), STATUS_FAILED_PRECONDITION, "COMPLETED");
    assert_refused (world_resolve (w, CANCEL, &desk, &id), STATUS_FAILED_PRECONDITION, "COMPLETED");
    assert_int_equal (world_bucket (w, &room, today + 1).confirmed, 0); /* the guest left early */
    assert_int_equal (world_reservation (w, &id).history[1].stage, RESERVE_STAGE_CHECKED_IN);
}

static void test_services_stage__who_did_not_come_may_still_come (void **state)
{
    (void) state;
    struct id id = world_take (w, &alice, RESERVE_MODE_BOOK, &room, today, 1);
    struct id later = world_take (w, &alice, RESERVE_MODE_BOOK, &room, today + 1, 1);
    assert_refused (attend (NO_SHOW, &desk, &later), STATUS_FAILED_PRECONDITION, "TOO_EARLY");
    assert_refused (attend (CHECK_IN, &desk, &later), STATUS_FAILED_PRECONDITION, "TOO_EARLY");
    assert_int_equal (attend (NO_SHOW, &desk, &id), STATUS_OK);
    assert_int_equal (stage (&id), RESERVE_STAGE_NO_SHOW);
    assert_refused (world_resolve (w, CANCEL, &alice, &id), STATUS_FAILED_PRECONDITION, "NO_SHOW");
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK); /* at three in the morning */
    struct id held = world_take (w, &alice, RESERVE_MODE_HOLD, &room, today + 2, 1);
    assert_refused (attend (CHECK_IN, &desk, &held), STATUS_FAILED_PRECONDITION, "NOT_CONFIRMED");
}

static void test_services_stage__only_the_desk_says_who_has_come (void **state)
{
    (void) state;
    struct id id = world_take (w, &alice, RESERVE_MODE_BOOK, &room, today, 1);
    const uint32_t numbers[] = {CHECK_IN, CHECK_OUT, NO_SHOW};
    for (size_t i = 0; i < 3; i++) {
        assert_refused (attend (numbers[i], &alice, &id), STATUS_PERMISSION_DENIED, "NOT_YOURS");
        assert_refused (attend (numbers[i], &bob, &id), STATUS_NOT_FOUND, "NO_RESERVATION");
        assert_refused (attend (numbers[i], &drummer, &id), STATUS_NOT_FOUND, "NO_RESERVATION");
        struct reserve_attend_request stale = {.reservation = id, .has_version = true, .version = 7};
        assert_refused (world_call (w, numbers[i], &desk, &stale), STATUS_ABORTED, "STALE_VERSION");
    }
    assert_int_equal (attend (CHECK_IN, &operator_, &id), STATUS_OK);
}

/* The couple has moved in; the band plays tomorrow, and can still be called off. */
static void test_services_stage__each_provider_speaks_for_itself (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&room, today, 2, 1), world_item (&evening, today, 1, 1)};
    struct id id;
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_BOOK, items, 2, &id), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    struct reservation stored = world_reservation (w, &id);
    assert_int_equal (stored.stage, RESERVE_STAGE_CONFIRMED);
    assert_int_equal (stored.stages_count, 2);
    assert_int_equal (stored.stages[0], RESERVE_STAGE_CHECKED_IN);
    assert_int_equal (stored.stages[1], RESERVE_STAGE_CONFIRMED);
    assert_refused (world_resolve (w, CANCEL, &alice, &id), STATUS_FAILED_PRECONDITION, "CHECKED_IN");
    struct reserve_item shorter = world_item (&room, today, 1, 1);
    assert_int_equal (world_move (w, &desk, &id, &shorter, 1), STATUS_OK);
    assert_int_equal (
        world_reservation (w, &id).stages[1], RESERVE_STAGE_CHECKED_IN); /* the others' items come first */
    assert_int_equal (attend (NO_SHOW, &drummer, &id), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &drummer, &id), STATUS_OK);
    assert_int_equal (stage (&id), RESERVE_STAGE_CHECKED_IN); /* all of them */
    assert_int_equal (world_reservation (w, &id).stages_count, 0);
    struct reserve_get_request get = {.reservation = id};
    struct reserve_get_reply seen;
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GET, &drummer, &get), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &seen);
    assert_int_equal (seen.reservation.stage, RESERVE_STAGE_CHECKED_IN);
    assert_false (seen.reservation.has_stages);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_stage__a_request_keeps_its_place_until_it_is_answered),
        TEST (test_services_stage__nobody_answers_and_a_request_runs_out),
        TEST (test_services_stage__only_the_provider_decides_on_what_it_has_read),
        TEST (test_services_stage__older_rules_know_no_requests),
        TEST (test_services_stage__a_stay_from_the_door_to_the_door),
        TEST (test_services_stage__who_did_not_come_may_still_come),
        TEST (test_services_stage__only_the_desk_says_who_has_come),
        TEST (test_services_stage__each_provider_speaks_for_itself),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
