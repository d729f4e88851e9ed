/* A hall and a band in one shard: answers, agreed prices, the conversation and erasure. test/calls/joint.h checks that two
 * shards do the same. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/base/keys.h"
#include "schemas/generated/business.h"
#include "test/support/venue_rig.h"

#define DAY_MS UINT64_C (86400000)

static struct id barn, quartet, hall, music;
static struct principal host, drummer;

static struct id open_business (struct principal *owner, uint64_t number, struct id *offer)
{
    *owner = world_principal (number, ROLE_CUSTOMER | ROLE_STAFF);
    hotel = world_provider (w);
    assert_ok (PATCH_CLUB (.has_owner = true, .owner = owner->id));
    *offer = venue (OFFER_KIND_HALL, 1440, 1);
    assert_ok (PATCH (*offer, .has_policy = true, .policy = {.has_approval = true, .approval = true}));
    return hotel;
}

static int setup_wedding (void **state)
{
    (void) setup (state);
    barn = open_business (&host, 501, &hall);
    quartet = open_business (&drummer, 502, &music);
    return 0;
}

static struct reservation seen_by (const struct principal *who, const struct id *id)
{
    struct reserve_get_reply reply;
    assert_ok (world_read (w, METHOD_NUMBER_RESERVE_GET, who, &(struct reserve_get_request){.reservation = *id}));
    world_reply (w, &reserve_get_reply_type, &reply);
    return reply.reservation;
}

static struct id ask_both (uint64_t day, const struct id *replaces)
{
    struct reserve_item items[] = {{.offer = hall, .first = day}, {.offer = music, .first = day}};
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_REQUEST,
        .items = items,
        .items_count = 2,
        .has_replaces = replaces != NULL,
        .replaces = replaces != NULL ? *replaces : hall,
        .has_contact = true,
        .contact = {.has_name = true, .name = BYTES_LITERAL ("Ann Daly")}};
    bytes_put_u32 (request.reservation.b + 6, id_hash (&hall));
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request));
    return request.reservation;
}

/* With the item 0, at no other price. */
static enum status approve (const struct principal *who, const struct id *id, uint64_t item)
{
    return world_call (w, METHOD_NUMBER_RESERVE_DECIDE, who,
        &(struct reserve_decide_request){.reservation = *id,
            .decision = RESERVE_DECISION_APPROVE,
            .has_prices = item > 0,
            .prices = &(struct item_price){item, 300},
            .prices_count = item > 0});
}

static struct id book_wedding (void)
{
    struct id id = ask_both (TUESDAY, NULL);
    assert_refused (approve (&drummer, &id, 1), STATUS_NOT_FOUND, "NO_ITEM");
    assert_ok (approve (&drummer, &id, 2));
    assert_ok (approve (&host, &id, 0));
    assert_int_equal (seen_by (&alice, &id).stage, RESERVE_STAGE_HELD);
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id));
    return id;
}

static void test_wedding__an_offered_price_outlasts_a_new_date (void **state)
{
    (void) state;
    struct id id = book_wedding (), later = ask_both (TUESDAY + 7, &id);
    assert_int_equal (seen_by (&alice, &id).answers->asked_minor, 500);
    assert_false (seen_by (&host, &id).has_answers);
    assert_int_equal (seen_by (&host, &id).providers_count, 2);
    assert_int_equal (seen_by (&drummer, &later).replaced.total_minor, 300);
    assert_int_equal (seen_by (&alice, &later).total_minor, 800);
    assert_ok (approve (&drummer, &later, 0));
    assert_ok (approve (&host, &later, 0));
    assert_ok (move (&host, &id, &hall, TUESDAY + 7, 1)); /* which leaves the band's approval */
    assert_ok (world_move (w, &alice, &id,
        (struct reserve_item[]){{.offer = hall, .first = TUESDAY + 7}, {.offer = music, .first = TUESDAY + 7}}, 2));
    assert_int_equal (seen_by (&alice, &id).total_minor, 800);
}

static void test_wedding__terms_apply_to_a_higher_price_that_was_offered (void **state)
{
    (void) state;
    assert_ok (PATCH (music, .has_price_minor = true, .price_minor = 100, .has_terms = true,
        .terms = {.has_cancellation = true,
            .cancellation = &(struct cancel_step){false, 0, TERMS_CHARGE_KIND_PERCENT, 50},
            .cancellation_count = 1}));
    const struct id id = book_wedding ();
    assert_ok (world_resolve (w, CANCEL, &alice, &id));
    assert_int_equal (seen_by (&alice, &id).fee_minor, 150);
}

static void test_wedding__an_approval_can_waive_the_fee_for_the_move (void **state)
{
    (void) state;
    struct sale_terms terms = {.has_cancellation = true,
        .cancellation = &(struct cancel_step){false, 0, TERMS_CHARGE_KIND_PERCENT, 50},
        .cancellation_count = 1};
    assert_ok (PATCH (hall, .has_terms = true, .terms = terms));
    assert_ok (PATCH (music, .has_terms = true, .terms = terms));
    struct id id = book_wedding (), later = ask_both (TUESDAY + 7, &id);
    assert_int_equal (seen_by (&drummer, &later).replaced.fee_minor, 150);
    assert_int_equal (seen_by (&host, &later).replaced.fee_minor, 250);
    assert_ok (approve (&drummer, &later, 0));
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_DECIDE, &host,
        &(struct reserve_decide_request){
            .reservation = later, .decision = RESERVE_DECISION_APPROVE, .has_waive_fee = true, .waive_fee = true}));
    assert_ok (world_move (w, &alice, &id,
        (struct reserve_item[]){{.offer = hall, .first = TUESDAY + 7}, {.offer = music, .first = TUESDAY + 7}}, 2));
    assert_int_equal (seen_by (&alice, &id).fee_minor, 150);
}

static void test_wedding__a_price_that_was_only_asked_for_binds_nobody (void **state)
{
    (void) state;
    assert_ok (PATCH (music, .has_terms = true,
        .terms = {.has_cancellation = true,
            .cancellation = &(struct cancel_step){false, 0, TERMS_CHARGE_KIND_PERCENT, 50},
            .cancellation_count = 1}));
    const struct id id = book_wedding ();
    const struct reserve_item dearer = {
        .offer = music, .first = TUESDAY, .has_agreed_price_minor = true, .agreed_price_minor = 400};
    assert_ok (world_move (w, &drummer, &id, &dearer, 1));
    assert_ok (world_resolve (w, CANCEL, &alice, &id));
    assert_int_equal (seen_by (&alice, &id).fee_minor, 150);
}

static void test_wedding__a_band_that_approves_joins_before_its_deposit (void **state)
{
    (void) state;
    struct id id = book_wedding ();
    struct reserve_item items[] = {{.offer = music, .first = TUESDAY}, {.offer = hall, .first = TUESDAY}};
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_REQUEST,
        .items = items,
        .items_count = 1,
        .has_replaces = true,
        .replaces = id,
        .has_pay_later = true,
        .pay_later = true};
    bytes_put_u32 (request.reservation.b + 6, id_hash (&music));
    assert_ok (world_resolve (w, CANCEL, &drummer, &id));
    assert_ok (PATCH (music, .has_policy = true, .policy = {.has_approval = true}, .has_terms = true,
        .terms = {.has_deposit = true, .deposit = {TERMS_CHARGE_KIND_PERCENT, 25}}));
    assert_refused (world_move (w, &alice, &id, items, 2), REFUSED, "NOT_PAID");
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request));
    assert_int_not_equal (world_move (w, &alice, &id, items, 2), STATUS_OK);
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_DECIDE, &drummer,
        &(struct reserve_decide_request){.reservation = request.reservation, .decision = RESERVE_DECISION_APPROVE}));
    assert_refused (move (&alice, &request.reservation, &music, TUESDAY + 1, 1), REFUSED, "ANSWERED");
    assert_ok (world_move (w, &alice, &id, items, 2));
    assert_int_equal (seen_by (&drummer, &id).due_minor, 300); /* as agreed before it withdrew */
}

static void test_wedding__a_concession_covers_only_what_was_approved (void **state)
{
    (void) state;
    struct id singers = venue (OFFER_KIND_HALL, 1440, 9), lights = venue (OFFER_KIND_HALL, 1440, 9);
    assert_ok (PATCH (lights, .has_terms = true,
        .terms = {.has_cancellation = true,
            .cancellation = &(struct cancel_step){false, 0, TERMS_CHARGE_KIND_PERCENT, 50},
            .cancellation_count = 1}));
    struct reserve_item items[] = {{.offer = singers, .first = TUESDAY}, {.offer = singers, .first = TUESDAY},
        {.offer = lights, .first = TUESDAY, .has_quantity = true, .quantity = 5}};
    struct reserve_create_request request = {
        .reservation = world_id (w), .mode = RESERVE_MODE_REQUEST, .items = items, .items_count = 3};
    bytes_put_u32 (request.reservation.b + 6, id_hash (&singers));
    const struct id id = request.reservation;
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request));
    assert_ok (approve (&drummer, &id, 2));
    assert_ok (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &id));
    request.reservation.b[10] ^= 1;
    request.has_replaces = true;
    request.replaces = id;
    request.items_count = 2;
    items[0].first = items[1].first = TUESDAY + 7;
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request));
    assert_int_equal (seen_by (&alice, &request.reservation).total_minor, 800);
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_DECIDE, &drummer,
        &(struct reserve_decide_request){.reservation = request.reservation,
            .decision = RESERVE_DECISION_APPROVE,
            .has_waive_fee = true,
            .waive_fee = true}));
    items[2].quantity = 1;
    assert_ok (world_move (w, &alice, &id, items, 3));
    assert_int_equal (seen_by (&alice, &id).total_minor, 1300);
    assert_int_equal (seen_by (&alice, &id).fee_minor, 1000);
}

static void test_wedding__an_approved_date_is_no_further_day_and_ends_with_a_withdrawal (void **state)
{
    (void) state;
    struct id id = book_wedding ();
    for (uint64_t day = TUESDAY + 1; day <= TUESDAY + 2; day++) {
        struct id later = ask_both (day, &id);
        assert_ok (approve (&drummer, &later, 0));
        assert_ok (approve (&host, &later, 0));
    }
    struct reserve_item items[] = {
        {.offer = hall, .first = TUESDAY + 1}, {.offer = music, .first = TUESDAY, .has_count = true, .count = 2}};
    assert_ok (world_move (w, &alice, &id, items, 2));
    assert_int_equal (seen_by (&drummer, &id).total_minor, 800);
    assert_ok (world_resolve (w, CANCEL, &drummer, &id));
    items[0].first = items[1].first = TUESDAY + 2;
    items[1].count = 1;
    assert_refused (world_move (w, &alice, &id, items, 2), REFUSED, "NEEDS_APPROVAL");
    assert_ok (world_move (w, &alice, &id, items, 1));
}

static void test_wedding__an_approved_date_counts_beside_a_band_that_was_not_asked (void **state)
{
    (void) state;
    struct id id = book_wedding (), later = ask_both (TUESDAY + 1, &id);
    struct reserve_item items[] = {{.offer = hall, .first = TUESDAY + 1}, {.offer = music, .first = TUESDAY + 1}};
    assert_ok (approve (&host, &later, 0));
    assert_ok (approve (&drummer, &later, 0));
    assert_ok (world_resolve (w, CANCEL, &drummer, &id));
    assert_refused (world_move (w, &alice, &id, items, 2), REFUSED, "NEEDS_APPROVAL");
    assert_ok (PATCH (music, .has_clear = true, .clear = &BYTES_LITERAL ("policy"), .clear_count = 1));
    assert_ok (world_move (w, &alice, &id, items, 2));
}

static void test_wedding__a_band_that_returns_to_a_hold_has_no_old_offer (void **state)
{
    (void) state;
    struct id id = ask_both (TUESDAY, NULL);
    struct reserve_item items[] = {{.offer = hall, .first = TUESDAY}, {.offer = music, .first = TUESDAY}};
    assert_ok (approve (&drummer, &id, 2));
    assert_ok (approve (&host, &id, 0));
    assert_true (seen_by (&drummer, &id).has_answers);
    assert_ok (world_move (w, &alice, &id, items, 1));
    assert_ok (world_move (w, &admin, &id, items, 2));
    assert_false (seen_by (&drummer, &id).has_answers);
}

static struct conversation_reply open_talk (const struct principal *who, const struct id *id, const struct id *provider)
{
    struct conversation_reply reply;
    assert_ok (world_call (w, METHOD_NUMBER_MESSAGE_OPEN_BOOKING, who,
        &(struct open_booking_talk_request){.reservation = *id, .has_provider = who != &alice, .provider = *provider}));
    world_reply (w, &conversation_reply_type, &reply);
    return reply;
}

static enum status say (const struct principal *who, struct id conversation)
{
    return world_call (w, METHOD_NUMBER_MESSAGE_SEND, who,
        &(struct send_message_request){.conversation = conversation, .text = BYTES_LITERAL ("At six?")});
}

static void test_wedding__all_share_a_conversation_until_one_withdraws (void **state)
{
    (void) state;
    struct id id = book_wedding (), bands = open_talk (&drummer, &id, &quartet).conversation;
    assert_ok (say (&drummer, bands));
    assert_ok (say (&alice, open_talk (&alice, &id, &id).conversation));
    assert_int_equal (open_talk (&host, &id, &barn).last, 2);
    assert_refused (say (&host, bands), STATUS_NOT_FOUND, "NO_CONVERSATION");
    assert_ok (world_resolve (w, CANCEL, &drummer, &id));
    assert_int_equal (seen_by (&alice, &id).answers->kind, ANSWER_KIND_WITHDREW);
    assert_refused (say (&drummer, bands), REFUSED, "NOBODY_THERE");
}

static struct id reinstate_after_a_withdrawal (void)
{
    const struct id id = book_wedding ();
    assert_ok (world_resolve (w, CANCEL, &drummer, &id));
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_CANCEL, &host,
        &(struct reserve_cancel_request){.reservation = id, .has_reason = true, .reason = BYTES_LITERAL ("Flooded")}));
    assert_ok (
        world_call (w, METHOD_NUMBER_RESERVE_REINSTATE, &host, &(struct reserve_attend_request){.reservation = id}));
    return id;
}

static bool has_withdrawn (struct reservation booking, const struct id *provider)
{
    for (size_t i = 0; i < booking.answers_count; i++)
        if (booking.answers[i].kind == ANSWER_KIND_WITHDREW && id_equal (&booking.answers[i].provider, provider))
            return true;
    return false;
}

static void test_wedding__a_withdrawal_ends_when_the_booking_is_reinstated (void **state)
{
    (void) state;
    const struct id id = reinstate_after_a_withdrawal ();
    assert_ok (world_resolve (w, CANCEL, &alice, &id));
    assert_true (has_withdrawn (seen_by (&alice, &id), &quartet));
    assert_false (has_withdrawn (seen_by (&alice, &id), &barn));
}

static void test_wedding__an_export_has_a_withdrawal_that_version_5_kept (void **state)
{
    (void) state;
    struct privacy_export_reply reply;
    const struct id id = reinstate_after_a_withdrawal ();
    assert_false (has_withdrawn (seen_by (&alice, &id), &barn));
    assert_ok (world_read (w, METHOD_NUMBER_PRIVACY_EXPORT, &alice, &(struct privacy_request){.about = id}));
    world_reply (w, &privacy_export_reply_type, &reply);
    assert_true (has_withdrawn (reply.reservation, &barn));
}

static void pass_days (uint64_t day)
{
    w->now_ms = day * DAY_MS;
    for (size_t i = 0; world_tick (w); i++)
        assert_true (i < 1000);
}

static void test_wedding__each_business_keeps_the_guest_for_its_own_period (void **state)
{
    (void) state;
    struct id id = book_wedding ();
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &host,
        &(struct reserve_update_request){.reservation = id,
            .has_guests = true,
            .guests = &(struct registered_guest){.name = BYTES_LITERAL ("Ann")},
            .guests_count = 1}));
    assert_ok (PATCH_CLUB (.has_contact_days = true, .contact_days = 1));
    hotel = barn;
    assert_ok (PATCH_CLUB (.has_contact_days = true, .contact_days = 30));
    const struct id talk = open_talk (&drummer, &id, &quartet).conversation;
    struct read_messages_reply read;
    assert_ok (say (&drummer, talk));
    pass_days (TUESDAY + 5);
    assert_ok (
        world_read (w, METHOD_NUMBER_MESSAGE_READ, &drummer, &(struct read_messages_request){.conversation = talk}));
    world_reply (w, &read_messages_reply_type, &read);
    assert_true (read.messages_count == 1 && read.messages->text.len == 0);
    assert_false (seen_by (&drummer, &id).has_contact);
    assert_ok (world_call (w, METHOD_NUMBER_PRIVACY_ERASE, &drummer, &(struct privacy_request){.about = id}));
    assert_true (seen_by (&host, &id).has_contact && seen_by (&host, &id).has_guests);
    struct delete_provider_reply deletion = {0};
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_SUSPEND, &admin, &(struct suspend_request){.provider = quartet}));
    for (int i = 0; i < 100 && deletion.stage != DELETION_STAGE_DONE; i++) {
        assert_ok (
            world_call (w, METHOD_NUMBER_CATALOG_DELETE_PROVIDER, &admin, &(struct delete_provider_request){quartet}));
        world_reply (w, &delete_provider_reply_type, &deletion);
    }
    const struct key key = key_entity (TABLE_RESERVATION, &id);
    struct bytes stored;
    assert_true (state_get (&w->state, key_of (&key), &stored));
    for (size_t at = 0; at + ID_SIZE <= stored.len; at++)
        assert_memory_not_equal (stored.data + at, quartet.b, ID_SIZE);
    pass_days (TUESDAY + 35);
    assert_false (seen_by (&admin, &id).has_contact || seen_by (&host, &id).has_guests);
}

static void test_wedding__an_erasure_spares_guests_that_another_business_registered_again (void **state)
{
    (void) state;
    const struct id id = book_wedding ();
    const struct privacy_request about = {.about = id};
    pass_days (TUESDAY + 5);
    assert_ok (world_call (w, METHOD_NUMBER_PRIVACY_ERASE, &host, &about));
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &host,
        &(struct reserve_update_request){.reservation = id,
            .has_guests = true,
            .guests = &(struct registered_guest){.name = BYTES_LITERAL ("Ann")},
            .guests_count = 1}));
    assert_ok (world_call (w, METHOD_NUMBER_PRIVACY_ERASE, &drummer, &about));
    pass_days (TUESDAY + 6);
    assert_true (seen_by (&host, &id).has_guests);
    assert_ok (world_call (w, METHOD_NUMBER_PRIVACY_ERASE, &host, &about));
    assert_false (seen_by (&admin, &id).has_contact || seen_by (&host, &id).has_guests);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_wedding__##name, setup_wedding, teardown)

static void report_done (const struct id *payment, uint64_t step)
{
    assert_ok (world_call (w, METHOD_NUMBER_PAY_REPORT, &admin,
        &(struct pay_report_request){.payment = *payment, .step = step, .result = PAY_RESULT_DONE}));
}

static void test_wedding__a_deletion_finishes_although_a_cancellation_begins_a_refund (void **state)
{
    (void) state;
    struct id id = book_wedding (), payment = world_id (w);
    assert_ok (world_call (w, METHOD_NUMBER_PAY_CREATE, &drummer,
        &(struct pay_create_request){
            .payment = payment, .about = id, .way = PAY_WAY_DESK, .has_provider = true, .provider = quartet}));
    report_done (&payment, 1);
    report_done (&payment, 2);
    pass_days (TUESDAY + 5);
    struct delete_provider_reply deletion = {0};
    assert_ok (world_call (w, METHOD_NUMBER_CATALOG_SUSPEND, &admin, &(struct suspend_request){.provider = quartet}));
    for (int i = 0; i < 100 && deletion.stage != DELETION_STAGE_DONE; i++) {
        assert_ok (
            world_call (w, METHOD_NUMBER_CATALOG_DELETE_PROVIDER, &admin, &(struct delete_provider_request){quartet}));
        world_reply (w, &delete_provider_reply_type, &deletion);
        if (deletion.stage == DELETION_STAGE_MARKING && world_reservation (w, &id).state == RESERVE_STATE_CONFIRMED)
            assert_ok (world_call (
                w, METHOD_NUMBER_RESERVE_CANCEL, &admin, &(struct reserve_cancel_request){.reservation = id}));
    }
    assert_int_equal (deletion.stage, DELETION_STAGE_DONE);
}

static size_t count_messages (const struct principal *who, const struct id *id)
{
    struct privacy_export_reply page = {.has_next_message = true};
    size_t count = 0;
    for (int pages = 0; page.has_next_message && pages < 9; pages++) {
        assert_ok (world_read (w, METHOD_NUMBER_PRIVACY_EXPORT, who,
            &(struct privacy_request){.about = *id, .has_from_message = true, .from_message = page.next_message}));
        world_reply (w, &privacy_export_reply_type, &page);
        count += page.messages_count;
    }
    return count;
}

static void test_wedding__an_export_has_each_message_once (void **state)
{
    (void) state;
    const struct id id = book_wedding (), talk = open_talk (&drummer, &id, &quartet).conversation;
    w->unchecked = true;
    for (int i = 0; i < 210; i++)
        assert_ok (say (&drummer, talk));
    assert_int_equal (count_messages (&alice, &id), 210);
    assert_int_equal (count_messages (&host, &id), 210);
    assert_int_equal (count_messages (&admin, &id), 0);
}

static int setup_version_5 (void **state)
{
    (void) state;
    setup_under (RULES_5, 5);
    barn = open_business (&host, 501, &hall);
    quartet = open_business (&drummer, 502, &music);
    return 0;
}

static void test_wedding__an_erasure_reaches_a_replaced_business (void **state)
{
    (void) state;
    const struct id id = book_wedding (), talk = open_talk (&drummer, &id, &quartet).conversation;
    struct read_messages_reply read;
    assert_ok (say (&alice, open_talk (&alice, &id, &id).conversation));
    assert_ok (world_call (w, METHOD_NUMBER_RESERVE_MOVE, &alice,
        &(struct reserve_move_request){
            .reservation = id, .items = &(struct reserve_item){.offer = hall, .first = TUESDAY}, .items_count = 1}));
    if (services_rules (&w->state) < RULES_6)
        world_raise (w, RULES_6);
    pass_days (TUESDAY + 5);
    assert_ok (world_call (w, METHOD_NUMBER_PRIVACY_ERASE, &admin, &(struct privacy_request){.about = id}));
    assert_ok (
        world_read (w, METHOD_NUMBER_MESSAGE_READ, &drummer, &(struct read_messages_request){.conversation = talk}));
    world_reply (w, &read_messages_reply_type, &read);
    assert_true (read.messages_count == 1 && read.messages->text.len == 0);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (an_offered_price_outlasts_a_new_date),
        TEST (a_band_that_returns_to_a_hold_has_no_old_offer),
        TEST (an_approved_date_counts_beside_a_band_that_was_not_asked),
        TEST (terms_apply_to_a_higher_price_that_was_offered),
        TEST (an_approval_can_waive_the_fee_for_the_move),
        TEST (a_price_that_was_only_asked_for_binds_nobody),
        TEST (a_band_that_approves_joins_before_its_deposit),
        TEST (a_concession_covers_only_what_was_approved),
        TEST (an_approved_date_is_no_further_day_and_ends_with_a_withdrawal),
        TEST (all_share_a_conversation_until_one_withdraws),
        TEST (each_business_keeps_the_guest_for_its_own_period),
        TEST (a_deletion_finishes_although_a_cancellation_begins_a_refund),
        TEST (an_erasure_spares_guests_that_another_business_registered_again),
        TEST (an_export_has_each_message_once),
        TEST (an_erasure_reaches_a_replaced_business),
        TEST (a_withdrawal_ends_when_the_booking_is_reinstated),
        cmocka_unit_test_setup_teardown (
            test_wedding__an_export_has_a_withdrawal_that_version_5_kept, setup_version_5, teardown),
        cmocka_unit_test_setup_teardown (
            test_wedding__an_erasure_reaches_a_replaced_business, setup_version_5, teardown),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
