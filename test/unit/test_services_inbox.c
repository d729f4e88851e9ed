/* What waits for a business, the mails about it, and returning guests. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/books_rig.h"

#define DELAY_MS 180000
#define MUST(method, who, type, ...)                                                                                   \
    assert_int_equal (world_call (w, METHOD_NUMBER_##method, who, &(struct type##_request){__VA_ARGS__}), STATUS_OK)

static struct inbox_reply inbox_of (const struct principal *who, struct id provider)
{
    struct inbox_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_MESSAGE_INBOX, who, &(struct inbox_request){provider}), STATUS_OK);
    world_reply (w, &inbox_reply_type, &reply);
    return reply;
}

static uint64_t mails_after (uint64_t passed_ms)
{
    struct work_mail_inboxes_reply reply;
    w->now_ms += passed_ms;
    MUST (WORK_MAIL_INBOXES, &admin, work_mail_inboxes, .about = hotel, .delay_ms = DELAY_MS);
    world_reply (w, &work_mail_inboxes_reply_type, &reply);
    return reply.tasks;
}

static struct id order_soup (void)
{
    const struct id id = world_id (w);
    MUST (ORDER_PLACE, &alice, order_place, .order = id, .provider = hotel,
        .lines = &(struct order_line){.offer = soup, .quantity = 1}, .lines_count = 1);
    return id;
}

static struct id request_both (void)
{
    const struct reserve_item items[] = {{.offer = twin, .first = today + 9}, {.offer = evening, .first = today + 9}};
    struct id id;
    for (size_t i = 0; i < 2; i++)
        MUST (CATALOG_PATCH_OFFER, &admin, patch_offer, .offer = items[i].offer, .has_policy = true,
            .policy = {.has_approval = true, .approval = true});
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_REQUEST, items, 2, &id), STATUS_OK);
    return id;
}

static struct id say (const struct principal *who, struct id booking)
{
    struct conversation_reply talk;
    MUST (MESSAGE_OPEN_BOOKING, who, open_booking_talk, .reservation = booking, .has_provider = who == &desk,
        .provider = hotel);
    world_reply (w, &conversation_reply_type, &talk);
    MUST (MESSAGE_SEND, who, send_message, .conversation = talk.conversation, .text = BYTES_LITERAL ("At six?"));
    return talk.conversation;
}

static void test_inbox__each_role_counts_what_it_can_act_on (void **state)
{
    (void) state;
    const struct principal cook = world_principal (700, ROLE_CUSTOMER), outsider = world_principal (701, ROLE_OPERATOR);
    const struct id request = request_both ();
    world_member (w, &hotel, &cook, MEMBER_ROLE_KITCHEN);
    (void) order_soup ();
    (void) say (&alice, request);
    assert_int_equal (inbox_of (&desk, hotel).total, 3);
    assert_int_equal (inbox_of (&cook, hotel).total, 1);
    assert_int_equal (inbox_of (&outsider, hotel).items_count, 2);
    assert_int_equal (
        world_read (w, METHOD_NUMBER_MESSAGE_INBOX, &alice, &(struct inbox_request){hotel}), STATUS_PERMISSION_DENIED);
    MUST (RESERVE_DECIDE, &desk, reserve_decide, .reservation = request, .decision = RESERVE_DECISION_APPROVE);
    assert_int_equal (inbox_of (&desk, hotel).requests, 0);
    assert_int_equal (inbox_of (&drummer, band).requests, 1);
}

static void test_inbox__the_kitchen_reads_the_messages_on_orders_only (void **state)
{
    (void) state;
    const struct principal cook = world_principal (700, ROLE_CUSTOMER);
    const struct id about[] = {order_soup (), request_both ()};
    world_member (w, &hotel, &cook, MEMBER_ROLE_KITCHEN);
    for (size_t i = 0; i < 2; i++) {
        const struct read_messages_request request = {say (&desk, about[i])};
        (void) say (&alice, about[i]);
        assert_int_equal (
            world_read (w, METHOD_NUMBER_MESSAGE_READ, &cook, &request), i == 0 ? STATUS_OK : STATUS_NOT_FOUND);
    }
    assert_int_equal (inbox_of (&cook, hotel).messages, 1);
    assert_int_equal (inbox_of (&desk, hotel).messages, 2);
}

static void test_inbox__one_digest_covers_what_is_still_waiting (void **state)
{
    (void) state;
    const struct id accepted = order_soup ();
    MUST (ORDER_ADVANCE, &desk, order_advance, .order = accepted, .event = ORDER_EVENT_KIND_ACCEPT);
    assert_int_equal (mails_after (DELAY_MS), 0);
    (void) order_soup ();
    assert_int_equal (mails_after (DELAY_MS - 1000), 0);
    (void) order_soup ();
    assert_int_equal (mails_after (1000), 1);
    assert_int_equal (mails_after (DELAY_MS), 0);
    MUST (CATALOG_PATCH_PROVIDER, &admin, patch_provider, .provider = hotel, .has_notify = true,
        .notify = PROVIDER_NOTIFY_NONE);
    (void) order_soup ();
    assert_int_equal (mails_after (DELAY_MS), 0);
}

static void test_inbox__a_guest_gets_one_mail_for_unread_messages_also_after_cancelling (void **state)
{
    (void) state;
    const struct id booking = world_take (w, &alice, RESERVE_MODE_BOOK, &twin, today + 9, 1);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &booking), STATUS_OK);
    const struct id own = say (&alice, booking), desks = say (&desk, booking);
    MUST (MESSAGE_ACK, &alice, ack_messages, .conversation = own, .read = 2);
    MUST (MESSAGE_ACK, &desk, ack_messages, .conversation = desks, .read = 2);
    assert_int_equal (mails_after (DELAY_MS), 0);
    (void) say (&desk, booking);
    assert_int_equal (mails_after (0), 1);
    (void) say (&desk, booking);
    assert_int_equal (mails_after (DAY_MS), 0);
    (void) say (&desk, booking);
    assert_int_equal (mails_after (0), 1);
}

static void test_inbox__deleting_a_business_deletes_the_customers_copy (void **state)
{
    (void) state;
    struct delete_provider_reply reply = {0};
    const struct id booking = world_take (w, &alice, RESERVE_MODE_BOOK, &twin, today + 9, 1);
    const struct read_messages_request own = {say (&alice, booking)};
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &booking), STATUS_OK);
    MUST (CATALOG_SUSPEND, &admin, suspend, hotel);
    for (int i = 0; i < 100 && reply.stage != DELETION_STAGE_DONE; i++) {
        MUST (CATALOG_DELETE_PROVIDER, &admin, delete_provider, hotel);
        world_reply (w, &delete_provider_reply_type, &reply);
    }
    assert_int_equal (world_read (w, METHOD_NUMBER_MESSAGE_READ, &alice, &own), STATUS_NOT_FOUND);
}

static void test_inbox__an_upgrade_finds_what_waits_and_a_long_list_says_so (void **state)
{
    (void) state;
    world_close (w);
    (void) books_setup_under (RULES_4);
    (void) request_both ();
    w->unchecked = true;
    for (size_t i = 0; i < 260; i++) {
        if (i % 20 == 0)
            soup = dish ("Soup", 700, 700);
        (void) order_soup ();
    }
    w->unchecked = false;
    world_raise (w, RULES_5);
    for (size_t i = 0; world_tick (w); i++)
        assert_true (i < 10);
    const struct inbox_reply inbox = inbox_of (&desk, hotel);
    assert_true (inbox.requests == 1 && inbox.orders == 200 && inbox.more);
    assert_int_equal (mails_after (DELAY_MS), 0);
}

static void test_inbox__returning_guests_go_by_address_or_telephone (void **state)
{
    static const struct {
        const char *email, *telephone;
        int guest;
    } all[] = {{"jo@example.com", "", 1}, {"JO@Example.com", "+44 (0)1632 960002", 1}, {"", "01632-960002", 1},
        {"", "+49 1632 960002", 2}, {"", "", 3}, {"", "", 4}, {"a@example.com", "020 7946 0000", 5},
        {"b@example.com", "020 7946 0000", 6}, {"", "020 7946 0000", 7}, {"", "02079460000", 7}};
    const size_t count = sizeof all / sizeof *all;
    struct reserve_list_reply list;
    (void) state;
    for (size_t i = count; i-- > 0; w->now_ms++)
        MUST (RESERVE_CREATE, &desk, reserve_create, .reservation = world_id (w), .mode = RESERVE_MODE_BOOK,
            .items = &(struct reserve_item){.offer = twin, .first = today + 1 + i}, .items_count = 1,
            .has_contact = true,
            .contact = {.has_name = true,
                .name = BYTES_LITERAL ("Jo Sample"),
                .has_email = true,
                .email = bytes_text (all[i].email),
                .has_telephone = true,
                .telephone = bytes_text (all[i].telephone)});
    const struct reserve_list_request request = {
        .has_provider = true, .provider = hotel, .has_by_guest = true, .by_guest = true};
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, &desk, &request), STATUS_OK);
    world_reply (w, &reserve_list_reply_type, &list);
    assert_int_equal (list.reservations_count, count);
    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < i; k++)
            assert_int_equal (id_equal (&list.reservations[i].same_guest, &list.reservations[k].same_guest),
                all[i].guest == all[k].guest);
}

static void test_inbox__a_prepaid_order_waits_only_once_it_is_paid (void **state)
{
    (void) state;
    struct id last = {{0}};
    w->unchecked = true;
    for (size_t i = 0; i < 201; i++) {
        if (i % 20 == 0) {
            soup = dish ("Soup", 700, 700);
            MUST (CATALOG_PATCH_OFFER, &admin, patch_offer, .offer = soup, .has_policy = true,
                .policy = {.has_prepaid = true, .prepaid = true});
        }
        const struct id id = order_soup ();
        if (memcmp (id.b, last.b, ID_SIZE) > 0)
            last = id;
    }
    w->unchecked = false;
    assert_int_equal (mails_after (DELAY_MS), 0);
    const struct id payment = world_id (w);
    MUST (PAY_CREATE, &desk, pay_create, .payment = payment, .about = last, .way = PAY_WAY_DESK);
    report_done (&payment, 1);
    assert_int_equal (mails_after (DELAY_MS), 1);
    const struct inbox_reply inbox = inbox_of (&desk, hotel);
    assert_true (inbox.orders == 1 && !inbox.more);
}

static void test_inbox__the_desks_own_reply_is_not_listed (void **state)
{
    (void) state;
    const struct id booking = world_take (w, &alice, RESERVE_MODE_BOOK, &twin, today + 9, 1);
    (void) say (&alice, booking);
    assert_int_equal (inbox_of (&desk, hotel).items_count, 1);
    (void) say (&desk, booking);
    assert_int_equal (inbox_of (&desk, hotel).items_count, 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_inbox__##name, books_setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (each_role_counts_what_it_can_act_on),
        TEST (the_kitchen_reads_the_messages_on_orders_only),
        TEST (the_desks_own_reply_is_not_listed),
        TEST (one_digest_covers_what_is_still_waiting),
        TEST (a_guest_gets_one_mail_for_unread_messages_also_after_cancelling),
        TEST (deleting_a_business_deletes_the_customers_copy),
        TEST (an_upgrade_finds_what_waits_and_a_long_list_says_so),
        TEST (returning_guests_go_by_address_or_telephone),
        TEST (a_prepaid_order_waits_only_once_it_is_paid),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
