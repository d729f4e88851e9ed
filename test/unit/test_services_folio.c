/* The folio: who changed what, taking back mistakes, taxes on fees, and what stays the same across shards. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/folio.h"
#include "node/services/base/keys.h"
#include "schemas/generated/invoice.h"
#include "schemas/generated/person.h"
#include "schemas/generated/report.h"
#include "test/support/sold_terms_rig.h"

static struct cancel_step half[] = {{false, 0, PERCENT, 50}};

static struct pay_folio_reply folio_of (const struct principal *who, struct bytes page_token)
{
    struct pay_folio_request request = {
        .about = booking, .has_page_token = page_token.len > 0, .page_token = page_token};
    struct pay_folio_reply reply;
    OK (world_read (w, METHOD_NUMBER_PAY_FOLIO, who, &request));
    world_reply (w, &pay_folio_reply_type, &reply);
    return reply;
}

static struct folio_entry last_entry (void)
{
    struct pay_folio_reply folio = folio_of (&clerk, (struct bytes){0});
    return folio.entries[folio.entries_count - 1];
}

/* Checks that the folio's lines add up to it. */
static uint64_t due (void)
{
    uint8_t token[PAGE_TOKEN_LEN_MAX];
    int64_t sum = 0;
    for (struct pay_folio_reply folio = folio_of (&clerk, (struct bytes){0});;) {
        for (size_t i = 0; i < folio.entries_count; i++)
            for (size_t k = 0; k < folio.entries[i].lines_count; k++)
                sum += folio.entries[i].lines[k].amount_minor;
        if (!folio.has_page_token)
            break;
        folio = folio_of (
            &clerk, bytes_of (memcpy (token, folio.page_token.data, folio.page_token.len), folio.page_token.len));
    }
    assert_int_equal (sum, bill_at (w, &booking).due_minor);
    return (uint64_t) sum;
}

static void finish_step (uint64_t step)
{
    struct principal admin = world_admin ();
    struct pay_report_request report = {.payment = payment, .step = step, .result = PAY_RESULT_DONE};
    OK (world_call (w, METHOD_NUMBER_PAY_REPORT, &admin, &report));
}

static void pay_at_desk (void)
{
    struct pay_create_request request = {.payment = payment = world_id (w), .about = booking, .way = PAY_WAY_DESK};
    OK (world_call (w, METHOD_NUMBER_PAY_CREATE, &clerk, &request));
    finish_step (1);
    finish_step (2);
}

static enum status reverse (const struct principal *who)
{
    return world_call (w, METHOD_NUMBER_PAY_REVERSE, who, &(struct pay_cancel_request){.payment = payment});
}

static void book_with_discount (struct reserve_item item, struct discount discount)
{
    struct put_promotion_request put = {.provider = hotel, .code = BYTES_LITERAL ("OFF"), .discount = discount};
    struct reserve_create_request request = {.reservation = booking = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_promotion_code = true,
        .promotion_code = put.code};
    put.discount.has_currency = discount.has_amount_minor;
    put.discount.currency = room_request (w).currency;
    OK (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROMOTION, &owner, &put));
    OK (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request));
}

static struct report_occupancy_row occupancy (uint64_t day)
{
    struct report_bookings_request request = {.provider = hotel, .first_day = TODAY + day, .last_day = TODAY + day};
    struct report_occupancy_reply reply;
    OK (world_read (w, METHOD_NUMBER_REPORT_OCCUPANCY, &owner, &request));
    world_reply (w, &report_occupancy_reply_type, &reply);
    return reply.days[0];
}

/* ---- the entries */

static void test_folio__says_who_changed_what (void **state)
{
    (void) state;
    OK (book (&alice, stay (open_room (w, (struct sale_terms){STEPS (half)}), 20, 3)));
    assert_true (last_entry ().opening && last_entry ().by_customer);
    OK (move (&clerk, stay (room, 20, 2)));
    struct folio_entry entry = last_entry ();
    assert_int_equal (entry.number, 2);
    assert_true (id_equal (&entry.actor, &clerk.id) && bytes_equal (entry.call, BYTES_LITERAL ("reserve.Move")));
    assert_true (entry.before.items[0].count == 3 && entry.after.items[0].count == 2 && !entry.after.has_stages);
    assert_true (entry.lines[0].reversal && entry.lines[2].kind == FOLIO_LINE_KIND_FEE);
    assert_int_equal (due (), 25000);
}

static void test_folio__forgets_earlier_contacts_with_the_present_one (void **state)
{
    (void) state;
    struct reserve_update_request update = {.has_contact = true, .contact = {.has_name = true}};
    static const char *const names[] = {"Ann Daly", "Ann Okri"};
    OK (book (&alice, stay (open_room (w, (struct sale_terms){0}), 0, 1)));
    for (size_t i = 0; i < 2; i++) {
        update.reservation = booking;
        update.contact.name = bytes_text (names[i]);
        OK (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &clerk, &update));
    }
    assert_true (bytes_equal (last_entry ().before.contact.name, bytes_text (names[0])));
    struct principal admin = world_admin ();
    struct erase_request erase = {.about = hotel, .person = alice.id};
    struct erase_reply erased = {.has_cursor = true};
    for (uint8_t cursor[64]; erased.has_cursor; erase.has_cursor = true) {
        OK (world_call (w, METHOD_NUMBER_AUTH_ERASE, &admin, &erase));
        world_reply (w, &erase_reply_type, &erased);
        if (erased.has_cursor)
            erase.cursor = bytes_of (memcpy (cursor, erased.cursor.data, erased.cursor.len), erased.cursor.len);
    }
    assert_true (last_entry ().contact_changed);
    assert_false (last_entry ().before.has_contact || last_entry ().after.has_contact);
}

static void test_folio__shows_a_desk_only_its_own_entries (void **state)
{
    (void) state;
    struct principal rival = world_principal (303, ROLE_CUSTOMER);
    struct reserve_item items[] = {stay (open_room (w, (struct sale_terms){0}), 20, 1), stay (room, 20, 2)};
    hotel = open_hotel (w);
    world_member (w, &hotel, &rival, MEMBER_ROLE_STAFF);
    items[1].offer = open_room (w, (struct sale_terms){0});
    OK (create (&alice, RESERVE_MODE_BOOK, items, 2));
    items[0].count = 3;
    OK (move_all (&alice, items, 2, false));
    assert_int_equal (folio_of (&alice, (struct bytes){0}).entries_count, 3);
    assert_int_equal (folio_of (&rival, (struct bytes){0}).entries_count, 1);
}

static bool add_size (void *argument, struct bytes key, struct bytes value)
{
    *(size_t *) argument += key.len + value.len;
    return true;
}

static size_t size_of_table (enum table table)
{
    struct key from = key_table (table), to = from;
    size_t size = 0;
    key_after_prefix (&to);
    state_scan (&w->state, key_of (&from), key_of (&to), false, add_size, &size);
    return size;
}

static void test_folio__the_thousandth_change_writes_little_more_than_the_tenth (void **state)
{
    (void) state;
    size_t tenth = 0, written = 0;
    OK (book (&alice, stay (open_room (w, (struct sale_terms){STEPS (half)}), 1, 2)));
    for (uint64_t change = 1; change <= 1000; change++) {
        size_t before = size_of_table (TABLE_FOLIO);
        w->unchecked = change < 1000;
        OK (move (&alice, stay (room, 1 + change, 2)));
        written = size_of_table (TABLE_FOLIO) - before + size_of_table (TABLE_RESERVATION);
        tenth = change == 10 ? written : tenth;
    }
    assert_in_range (written, tenth, 2 * tenth);
    assert_int_equal (due (), 2 * NIGHT + 1000 * NIGHT / 2);
}

static struct invoice_reply issue_invoice (void)
{
    struct invoice_reply reply;
    OK (world_call (w, METHOD_NUMBER_INVOICE_CREATE, &clerk,
        &(struct invoice_create_request){
            .about = booking, .has_buyer_name = true, .buyer_name = BYTES_LITERAL ("Alice")}));
    world_reply (w, &invoice_reply_type, &reply);
    return reply;
}

static enum status void_charge (uint64_t number)
{
    return world_call (w, METHOD_NUMBER_RESERVE_VOID_CHARGE, &clerk,
        &(struct reserve_void_charge_request){.reservation = booking, .number = number});
}

static void test_folio__takes_a_thousand_charges (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    uint64_t sum = 2 * NIGHT, invoiced = 0;
    OK (book (&alice, stay (open_room (w, (struct sale_terms){0}), 1, 2)));
    OK (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &admin,
        &(struct patch_provider_request){
            .provider = hotel, .has_address = true, .address = BYTES_LITERAL ("1 High Street")}));
    for (uint64_t number = 1; number <= 1000; number++) {
        w->unchecked = number % 96 != 0;
        OK (world_call (w, METHOD_NUMBER_RESERVE_POST_CHARGE, &clerk,
            &(struct reserve_post_charge_request){.reservation = booking,
                .has_name = true,
                .name = BYTES_LITERAL ("Bar"),
                .has_price_minor = true,
                .price_minor = number,
                .has_tax_rate = true,
                .tax_rate = number % 3 * 700}));
        sum += number;
        if (number % 191 == 0) {
            struct invoice_reply invoice = issue_invoice ();
            invoiced += (uint64_t) invoice.total_minor;
            assert_int_equal (invoice.number, number / 191); /* none has been credited */
            assert_int_equal (invoiced, sum);
            pay_at_desk ();
        }
        if (number == 191) { /* the lines are full, and all are invoiced */
            struct reserve_item both[] = {stay (room, 1, 2), stay (room, 10, 1)};
            struct reserve_move_request request = {.reservation = booking, .items = both, .items_count = 2};
            OK (world_read (w, METHOD_NUMBER_RESERVE_QUOTE_MOVE, &alice, &request));
            OK (world_call (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request));
            sum += NIGHT;
        }
    }
    w->unchecked = false;
    assert_int_equal (due (), sum - invoiced);
    struct pay_receipts_reply receipts;
    OK (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &clerk, &(struct pay_receipts_request){.about = booking}));
    world_reply (w, &pay_receipts_reply_type, &receipts);
    assert_int_equal (receipts.receipts_count, 5);
    OK (void_charge (400));
    NOT_NOW (void_charge (400), "ALREADY_VOIDED");
    assert_refused (void_charge (1001), STATUS_NOT_FOUND, "NO_CHARGE");
    uint64_t third_invoice = (383 + 573) * 191 / 2; /* had that charge, and is credited */
    assert_int_equal (issue_invoice ().total_minor, sum - invoiced + third_invoice - 400);
    assert_int_equal (due (), sum - invoiced - 400);
    OK (world_resolve (w, CANCEL, &alice, &booking));
    assert_int_equal (owed (), sum - 3 * NIGHT - 400);
}

static void test_fee__is_that_of_the_room_which_is_given_up (void **state)
{
    (void) state;
    OK (book (&alice, stay (open_room (w, (struct sale_terms){STEPS (half)}), 1, 3)));
    struct reserve_item rooms[] = {stay (room, 1, 3), stay (room, 1, 3), stay (room, 1, 3)};
    struct reserve_move_request request = {.reservation = booking, .items = rooms, .items_count = 2};
    OK (world_call (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request));
    struct principal admin = world_admin ();
    OK (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin,
        &(struct patch_offer_request){.offer = room, .has_price_minor = true, .price_minor = NIGHT * 7 / 10}));
    for (request.items_count = 3; request.items_count > 1; request.items_count--)
        OK (world_call (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request));
    assert_int_equal (fees (), 3 * NIGHT / 2);
}

/* ---- mistakes */

static void test_reverse__makes_the_price_due_again (void **state)
{
    (void) state;
    OK (book (&alice, stay (open_room (w, (struct sale_terms){STEPS (three_steps)}), 20, 3)));
    for (int refunded_first = 0; refunded_first < 2; refunded_first++) {
        pay_at_desk ();
        assert_int_equal (due (), 0);
        if (refunded_first)
            OK (world_call (w, METHOD_NUMBER_PAY_REFUND, &clerk, &(struct pay_refund_request){.payment = payment}));
        assert_refused (reverse (&alice), STATUS_PERMISSION_DENIED, "NOT_YOURS");
        OK (reverse (&clerk));
        assert_int_equal (due (), 3 * NIGHT);
        NOT_NOW (reverse (&clerk), "WRONG_STATE");
    }
    (void) pay (0);
    NOT_NOW (reverse (&clerk), "BAD_WAY");
}

static void test_goodwill__for_a_fee_lapses_with_it_and_that_for_the_stay_does_not (void **state)
{
    (void) state;
    struct pay_refund_request refund = {.has_amount_minor = true, .amount_minor = 3000};
    OK (book (&alice, stay (open_room (w, (struct sale_terms){STEPS (non_refundable)}), 20, 2)));
    (void) pay (0);
    finish_step (2);
    refund.payment = payment;
    for (uint64_t step = 3; step <= 4; step++) {
        OK (world_call (w, METHOD_NUMBER_PAY_REFUND, &clerk, &refund));
        finish_step (step);
        OK (step == 3 ? world_resolve (w, CANCEL, &alice, &booking) : attend (METHOD_NUMBER_RESERVE_REINSTATE));
    }
    assert_int_equal (due (), 3000);
}

static void test_waived__nights_that_come_back_drop_no_other_fee (void **state)
{
    (void) state;
    OK (book (&alice, stay (open_room (w, (struct sale_terms){STEPS (half)}), 20, 3)));
    OK (move (&alice, stay (room, 20, 2)));
    struct reserve_item shorter = stay (room, 21, 1);
    OK (move_all (&clerk, &shorter, 1, true));
    OK (move (&alice, stay (room, 20, 2)));
    assert_int_equal (fees (), NIGHT / 2);
    OK (move (&alice, stay (room, 20, 3)));
    assert_int_equal (fees (), 0);
}

/* ---- taxes and discounts */

static void test_fee__is_taxed_as_what_it_replaces (void **state)
{
    (void) state;
    struct reserve_item items[2];
    for (size_t i = 0; i < 2; i++) {
        struct put_offer_request request = room_with (w, (struct sale_terms){STEPS (half)});
        request.has_tax_rate = true;
        request.tax_rate = i == 0 ? 700 : 1900;
        items[i] = stay (world_put_offer (w, &request), 20, 1);
    }
    OK (create (&alice, RESERVE_MODE_BOOK, items, 2));
    OK (move (&alice, items[0]));
    assert_int_equal (last_entry ().lines[1].tax_rate, 1900);
    OK (world_resolve (w, CANCEL, &alice, &booking));
    assert_int_equal (last_entry ().lines[1].tax_rate, 700);
}

static void test_city_tax__is_owed_only_for_nights_that_are_slept (void **state)
{
    (void) state;
    struct extra tax = {.code = BYTES_LITERAL ("tax"),
        .name = BYTES_LITERAL ("City tax"),
        .price_minor = 300,
        .per = EXTRA_BASIS_NIGHT,
        .has_mandatory = true,
        .mandatory = true,
        .has_city_tax = true,
        .city_tax = true};
    struct patch_offer_request patch = {
        .offer = open_room (w, (struct sale_terms){0}), .has_extras = true, .extras = &tax, .extras_count = 1};
    for (int i = 0; i < 2; i++, tax.has_city_tax = false) /* the second is an older program's */
        OK (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch));
    OK (book (&alice, stay (room, 0, 3)));
    OK (attend (NO_SHOW));
    assert_int_equal (due (), 3 * NIGHT);
    OK (attend (METHOD_NUMBER_RESERVE_CHECK_IN));
    assert_int_equal (due (), 3 * NIGHT + 900);
    set_time (1, 0);
    OK (attend (METHOD_NUMBER_RESERVE_CHECK_OUT));
    assert_int_equal (due (), 3 * NIGHT + 300);
}

static void test_discount__is_given_once_and_belongs_to_its_nights (void **state)
{
    (void) state;
    open_room (w, (struct sale_terms){STEPS (non_refundable)});
    book_with_discount (stay (room, 20, 3), (struct discount){.has_amount_minor = true, .amount_minor = 6000});
    OK (move (&alice, stay (room, 20, 1)));
    assert_int_equal (due (), 24000);
    book_with_discount (stay (room, 30, 3),
        (struct discount){.has_percent = true, .percent = 50, .has_first_day = true, .first_day = TODAY + 31});
    assert_int_equal (occupancy (30).revenue_minor, NIGHT);
    OK (move (&alice, stay (room, 31, 2)));
    assert_int_equal (fees (), NIGHT);
}

static void test_report__of_a_past_night_stays_as_it_is (void **state)
{
    (void) state;
    book_with_discount (stay (open_room (w, (struct sale_terms){0}), 0, 3),
        (struct discount){.has_amount_minor = true, .amount_minor = 6000});
    set_time (2, 0);
    uint64_t available = occupancy (1).available;
    OK (move (&clerk, stay (room, 0, 6)));
    struct patch_offer_request patch = {.offer = room, .has_capacity = true, .capacity = available + 1};
    OK (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch));
    assert_true (occupancy (1).available == available && occupancy (2).available == available + 1);
    assert_true (occupancy (1).revenue_minor == 8000 && occupancy (2).revenue_minor == 9500);
}

/* ---- across shards */

static void book_both (uint64_t mode, struct sale_terms terms, struct reserve_item items[2])
{
    items[0] = stay (open_room (w, terms), 20, 1);
    items[1] = stay (open_room (o, terms), 20, 2);
    OK (create (&alice, mode, items, 2));
}

static void test_part__is_cancelled_with_its_fee_at_the_guests_wish_or_if_it_is_alone (void **state)
{
    (void) state;
    for (int variant = 0; variant < 3; variant++) {
        struct reserve_item items[2];
        book_both (RESERVE_MODE_BOOK, (struct sale_terms){STEPS (half)}, items);
        if (variant == 2)
            OK (move (&alice, items[1]));
        uint64_t before = fees ();
        struct reserve_cancel_request request = {
            .reservation = part, .has_guests_wish = true, .guests_wish = variant == 1};
        OK (world_call (o, CANCEL, &clerk, &request));
        tell (o, w);
        assert_int_equal (bill_at (o, &part).owed_minor, variant == 0 ? 0 : NIGHT);
        assert_int_equal (fees () - before, variant == 0 ? 0 : NIGHT);
    }
}

static enum status approve (struct world *world, const struct id *id)
{
    struct reserve_decide_request request = {.reservation = *id, .decision = RESERVE_DECISION_APPROVE};
    return world_call (world, METHOD_NUMBER_RESERVE_DECIDE, &clerk, &request);
}

static void test_request__to_several_providers_needs_each_deposit (void **state)
{
    (void) state;
    struct reserve_item items[2];
    book_both (RESERVE_MODE_REQUEST, (struct sale_terms){DEPOSIT (PERCENT, 50)}, items);
    assert_int_equal (approve (o, &part), STATUS_FAILED_PRECONDITION);
    assert_int_equal (pay_at (o, &part, &far_hotel, 0), NIGHT);
    OK (approve (o, &part));
    assert_int_equal (
        world_call (o, METHOD_NUMBER_PAY_CANCEL, &alice, &(struct pay_cancel_request){.payment = payment}),
        STATUS_FAILED_PRECONDITION);
    tell (o, w);
    NOT_NOW (approve (w, &booking), "NOT_PAID");
    assert_int_equal (pay (0), NIGHT / 2);
    OK (approve (w, &booking));
    assert_int_equal (world_reservation (w, &booking).stage, RESERVE_STAGE_CONFIRMED);
}

/* ---- detours */

static void test_discount__neither_pays_a_charge_nor_spreads_to_an_added_stay (void **state)
{
    (void) state;
    book_with_discount (stay (open_room (w, (struct sale_terms){STEPS (half)}), 20, 3),
        (struct discount){.has_amount_minor = true, .amount_minor = 15000});
    struct reserve_item items[] = {stay (room, 20, 3), stay (room, 30, 20)};
    items[1].offer = open_room (w, (struct sale_terms){0});
    struct reserve_move_request request = {.reservation = booking, .items = items, .items_count = 2};
    OK (world_call (w, METHOD_NUMBER_RESERVE_MOVE, &alice, &request));
    assert_int_equal (cancel_fee (), 7500);
    OK (move (&alice, stay (items[0].offer, 20, 1)));
    assert_int_equal (fees () + cancel_fee (), 7500);
}

static void test_discount__does_not_pay_the_charge_of_a_downgrade (void **state)
{
    (void) state;
    book_with_discount (stay (open_room (w, (struct sale_terms){STEPS (half)}), 20, 3),
        (struct discount){.has_amount_minor = true, .amount_minor = 15000});
    struct put_offer_request single = room_with (w, (struct sale_terms){STEPS (half)});
    single.price_minor = 6000;
    OK (move (&alice, stay (world_put_offer (w, &single), 20, 1)));
    assert_int_equal (due (), 7500);
}

static void test_discount__in_percent_also_lowers_the_loss_under_a_flat_charge (void **state)
{
    (void) state;
    struct cancel_step flat[] = {{.kind = TERMS_CHARGE_KIND_AMOUNT, .value = 3000}};
    book_with_discount (stay (open_room (w, (struct sale_terms){STEPS (flat)}), 20, 1),
        (struct discount){.has_percent = true, .percent = 10});
    OK (move (&alice, at_rate (stay (room, 20, 1), "saver")));
    assert_int_equal (due (), NIGHT * 9 / 10);
}

static void test_desk__takes_back_a_mistake_and_the_terms_remain (void **state)
{
    (void) state;
    OK (book (&alice, stay (open_room (w, (struct sale_terms){STEPS (non_refundable)}), 20, 3)));
    struct reserve_item item = stay (room, 20, 3);
    item.has_agreed_price_minor = true;
    for (item.agreed_price_minor = NIGHT / 10; item.agreed_price_minor <= NIGHT; item.agreed_price_minor *= 10)
        OK (move (&clerk, item));
    assert_int_equal (cancel_fee (), 3 * NIGHT);
    OK (move (&clerk, stay (room, 20, 12)));
    OK (move (&clerk, stay (room, 20, 3)));
    assert_int_equal (due (), 3 * NIGHT);
    OK (move (&clerk, stay (room, 30, 3)));
    OK (world_call (
        w, METHOD_NUMBER_RESERVE_WAIVE_FEE, &clerk, &(struct reserve_waive_fee_request){.reservation = booking}));
    assert_int_equal (cancel_fee (), 3 * NIGHT);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_folio__says_who_changed_what),
        TEST (test_folio__forgets_earlier_contacts_with_the_present_one),
        TEST (test_folio__shows_a_desk_only_its_own_entries),
        TEST (test_folio__the_thousandth_change_writes_little_more_than_the_tenth),
        TEST (test_reverse__makes_the_price_due_again),
        TEST (test_goodwill__for_a_fee_lapses_with_it_and_that_for_the_stay_does_not),
        TEST (test_waived__nights_that_come_back_drop_no_other_fee),
        TEST (test_fee__is_taxed_as_what_it_replaces),
        TEST (test_folio__takes_a_thousand_charges),
        TEST (test_fee__is_that_of_the_room_which_is_given_up),
        TEST (test_city_tax__is_owed_only_for_nights_that_are_slept),
        TEST (test_discount__is_given_once_and_belongs_to_its_nights),
        TEST (test_report__of_a_past_night_stays_as_it_is),
        TEST (test_part__is_cancelled_with_its_fee_at_the_guests_wish_or_if_it_is_alone),
        TEST (test_request__to_several_providers_needs_each_deposit),
        TEST (test_discount__neither_pays_a_charge_nor_spreads_to_an_added_stay),
        TEST (test_discount__does_not_pay_the_charge_of_a_downgrade),
        TEST (test_discount__in_percent_also_lowers_the_loss_under_a_flat_charge),
        TEST (test_desk__takes_back_a_mistake_and_the_terms_remain),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
