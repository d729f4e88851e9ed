/* What receipts and credit notes list, and their VAT. services_check verifies the invariants of receipt.h after every entry. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>

#include "node/services/billing/receipt/receipt.h"
#include "schemas/generated/invoice.h"
#include "schemas/generated/report.h"
#include "test/support/books_rig.h"

static struct pay_receipts_reply receipts_of (const struct id *about)
{
    struct pay_receipts_reply reply;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &admin, &(struct pay_receipts_request){.about = *about}), STATUS_OK);
    world_reply (w, &pay_receipts_reply_type, &reply);
    return reply;
}

/* The documents from that number on, such as "+[2 Wine 4200@1900] -c[2~ Wine 700@1900]": receipt or credit note,
 * correction, and the lines, with ~ for a part. */
static const char *documents (const struct id *about, uint64_t first)
{
    static char text[2048];
    struct pay_receipts_reply reply = receipts_of (about);
    FILE *out = fmemopen (memset (text, 0, sizeof text), sizeof text, "w");
    for (size_t i = reply.receipts_count; i-- > 0;) {
        const struct receipt *receipt = &reply.receipts[i];
        if (receipt->number < first)
            continue;
        fprintf (
            out, "%s%c%s[", ftell (out) > 0 ? " " : "", receipt->refund ? '-' : '+', receipt->correction ? "c" : "");
        for (size_t k = 0; k < receipt->lines_count; k++) {
            const struct receipt_line *line = &receipt->lines[k];
            fprintf (out, "%s%u%s %.*s %u@%u", k > 0 ? ", " : "", (unsigned) line->quantity, line->partial ? "~" : "",
                (int) line->name.len, (const char *) line->name.data, (unsigned) line->amount_minor,
                (unsigned) line->tax_rate);
        }
        fputc (']', out);
    }
    fclose (out);
    return text;
}

static int64_t net_tax (const struct id *about)
{
    struct pay_receipts_reply reply = receipts_of (about);
    int64_t sum = 0;
    for (size_t i = 0; i < reply.receipts_count; i++)
        for (size_t k = 0; k < reply.receipts[i].taxes_count; k++)
            sum += (reply.receipts[i].refund ? -1 : 1) * (int64_t) reply.receipts[i].taxes[k].tax_minor;
    return sum;
}

static struct invoice_create_request invoice_for (const struct id *about)
{
    return (struct invoice_create_request){.about = *about, .has_buyer_name = true, .buyer_name = BYTES_LITERAL ("A")};
}

static void assert_tax_of_invoice (const struct id *about)
{
    struct invoice_create_request request = invoice_for (about);
    struct invoice_get_reply reply;
    int64_t tax_minor = net_tax (about);
    assert_int_equal (world_read (w, METHOD_NUMBER_INVOICE_PREVIEW, &desk, &request), STATUS_OK);
    world_reply (w, &invoice_get_reply_type, &reply);
    assert_int_equal (tax_minor, reply.invoice.tax_minor);
}

static uint64_t pending_step (const struct id *payment)
{
    struct pay_get_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_GET, &admin, &(struct pay_get_request){*payment}), STATUS_OK);
    world_reply (w, &pay_get_reply_type, &reply);
    assert_true (reply.payment.has_step);
    return reply.payment.step.number;
}

static void finish (const struct id *payment)
{
    report_done (payment, pending_step (payment));
}

static void refuse_step (const struct id *payment, uint64_t step)
{
    struct pay_report_request request = {.payment = *payment, .step = step, .result = PAY_RESULT_REFUSED};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REPORT, &admin, &request), STATUS_OK);
}

static void give_back (const struct id *payment, uint64_t amount_minor)
{
    struct pay_refund_request request = {.payment = *payment, .has_amount_minor = true, .amount_minor = amount_minor};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &desk, &request), STATUS_OK);
    finish (payment);
}

static void change_to (const struct id *order, struct order_line *lines, size_t count, uint64_t total_minor)
{
    struct order_get_reply now;
    world_member (w, &hotel, &alice, MEMBER_ROLE_STAFF); /* only the customer makes an order dearer */
    assert_int_equal (
        world_read (w, METHOD_NUMBER_ORDER_GET, &desk, &(struct order_get_request){.order = *order}), STATUS_OK);
    world_reply (w, &order_get_reply_type, &now);
    struct order_change_request request = {.order = *order,
        .version = now.order.version,
        .lines = lines,
        .lines_count = count,
        .total_minor = total_minor};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_CHANGE, &alice, &request), STATUS_OK);
}

static void change_to_soups (const struct id *order, uint64_t soups)
{
    change_to (order, &(struct order_line){.offer = soup, .quantity = soups}, 1, soups * 700);
}

static void post_parking (const struct id *stay)
{
    struct reserve_post_charge_request request = {.reservation = *stay,
        .has_name = true,
        .name = BYTES_LITERAL ("Parking"),
        .has_price_minor = true,
        .price_minor = 1200,
        .has_tax_rate = true,
        .tax_rate = 2000};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_POST_CHARGE, &desk, &request), STATUS_OK);
}

/* ---- orders */

static void test_receipt__credits_only_what_was_taken_off (void **state)
{
    (void) state;
    struct id order = dine (3), payment = take_payment (&order, PAY_WAY_CARD, 4200);
    change_to_soups (&order, 2);
    finish (&payment);
    assert_string_equal (
        documents (&order, 1), "+[3 Soup 2100@700, 1 Wine 2100@1900] -[1 Soup 700@700, 1 Wine 2100@1900]");
    assert_tax_of_invoice (&order);
}

static void test_receipt__is_corrected_when_no_money_moves (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    change_to_soups (&order, 4);
    assert_string_equal (documents (&order, 2), "-c[1 Wine 2100@1900] +c[3 Soup 2100@700]");
    assert_tax_of_invoice (&order);
    assert_int_equal (receipts_of (&payment).receipts_count, 1);

    struct report_takings_request request = {
        .provider = hotel, .first_day = today, .last_day = today, .has_by_tax_rate = true, .by_tax_rate = true};
    struct report_takings_reply takings;
    assert_int_equal (world_read (w, METHOD_NUMBER_REPORT_TAKINGS, &admin, &request), STATUS_OK);
    world_reply (w, &report_takings_reply_type, &takings);
    for (size_t i = 0; i < takings.totals_count; i++) {
        assert_int_equal (takings.totals[i].captured_minor, takings.totals[i].tax_rate == 700 ? 2800 : 0);
        assert_int_equal (takings.totals[i].tax_minor, takings.totals[i].tax_rate == 700 ? 183 : 0);
        assert_int_equal (takings.totals[i].refunded_minor, 0);
    }
    assert_true (takings.totals_count > 0);

    advance (&order, ORDER_EVENT_KIND_CANCEL);
    finish (&payment);
    assert_string_equal (documents (&order, 4), "-[4 Soup 2800@700]");
    assert_int_equal (net_tax (&order), 0);
}

static void test_receipt__keeps_what_is_being_refunded_out_of_a_correction (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    change_to_soups (&order, 1);
    change_to_soups (&order, 2);
    finish (&payment);
    (void) take_payment (&order, PAY_WAY_DESK, 700);
    assert_string_equal (documents (&order, 2), "-[1 Wine 2100@1900] +[1 Soup 700@700]");
}

static void test_receipt__reverses_the_credit_note_of_a_returned_refund (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    change_to_soups (&order, 1);
    finish (&payment);
    refuse_step (&payment, 3);
    struct pay_resolve_request by_hand = {.payment = payment, .step = 4, .has_by_hand = true, .by_hand = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &desk, &by_hand), STATUS_OK);
    assert_string_equal (documents (&payment, 2), "-[1 Wine 2100@1900] +[1 Wine 2100@1900] -[1 Wine 2100@1900]");
    assert_tax_of_invoice (&order);
}

static void test_receipt__names_options_and_cuts_a_long_name (void **state)
{
    (void) state;
    char long_name[2 * 59 + 1] = "";
    for (size_t i = 0; i < 59; i++)
        memcpy (long_name + 2 * i, "\xc3\xa4", 2);
    struct offer_choice choices[] = {{.name = BYTES_LITERAL ("Large"), .has_price_minor = true, .price_minor = 200},
        {.name = bytes_text (long_name)}};
    struct offer_option size = {.name = BYTES_LITERAL ("Size"), .choices = choices, .choices_count = 2};
    patch_offer (
        (struct patch_offer_request){.offer = soup, .has_options = true, .options = &size, .options_count = 1});
    struct order_line lines[] = {
        {.offer = soup, .quantity = 2, .has_options = true, .options = &choices[0].name, .options_count = 1},
        {.offer = soup, .quantity = 1, .has_options = true, .options = &choices[1].name, .options_count = 1}};
    struct order_place_request request = {.order = world_id (w), .provider = hotel, .lines = lines, .lines_count = 2};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &alice, &request), STATUS_OK);
    advance (&request.order, ORDER_EVENT_KIND_ACCEPT);
    (void) take_payment (&request.order, PAY_WAY_DESK, 2500);
    char expected[256];
    snprintf (expected, sizeof expected, "+[2 Soup + Large 1800@700, 1 Soup + %.110s... 700@700]", long_name);
    assert_string_equal (documents (&request.order, 1), expected);
}

static void test_receipt__continues_after_sixteen_rates (void **state)
{
    (void) state;
    struct order_line lines[20];
    for (size_t i = 0; i < 20; i++) {
        char name[16];
        snprintf (name, sizeof name, "Dish %zu", i);
        lines[i] = (struct order_line){.offer = dish (name, 1000, 100 * i), .quantity = 1};
    }
    struct id order = dine (1);
    change_to (&order, lines, 20, 20000);
    struct id payment = take_payment (&order, PAY_WAY_DESK, 20000);
    assert_int_equal (receipts_of (&payment).receipts_count, 2);
    assert_tax_of_invoice (&order);
}

/* ---- stays */

static void test_receipt__has_a_deposit_the_rest_and_what_is_added (void **state)
{
    (void) state;
    struct id stay = book_with_breakfast_and_code (today + 10);
    (void) take_payment (&stay, PAY_WAY_CARD, 7320);
    (void) take_payment (&stay, PAY_WAY_DESK, 14640);
    post_parking (&stay);
    (void) take_payment (&stay, PAY_WAY_DESK, 1200);
    assert_string_equal (documents (&stay, 1), "+[2~ Twin 6600@1000, 2~ Breakfast 720@2000] "
                                               "+[2~ Twin 13200@1000, 2~ Breakfast 1440@2000] +[1 Parking 1200@2000]");
    assert_tax_of_invoice (&stay);
    struct receipt last = receipts_of (&stay).receipts[0];
    assert_true (last.first_day == today + 10 && last.last_day == today + 11 && last.reference.len == 6);
}

static void test_receipt__rounds_tax_once_over_many_payments (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 1);
    for (size_t i = 0; i < 10; i++)
        (void) take_payment (&stay, PAY_WAY_DESK, 5);
    (void) take_payment (&stay, PAY_WAY_DESK, 10950);
    assert_int_equal (net_tax (&stay), 1000);
}

static void test_receipt__does_not_charge_again_what_was_refunded_as_goodwill (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 2), payment = take_payment (&stay, PAY_WAY_CARD, 22000);
    give_back (&payment, 1100);
    post_parking (&stay);
    (void) take_payment (&stay, PAY_WAY_DESK, 1200);
    assert_int_equal (move (&desk, &stay, &twin, today + 20, 3), STATUS_OK);
    (void) take_payment (&stay, PAY_WAY_DESK, 11000);
    assert_string_equal (documents (&stay, 2), "-[2~ Twin 1100@1000] +[1 Parking 1200@2000] +[1 Twin 11000@1000]");
}

static void test_receipt__keeps_the_rates_of_goodwill_when_a_stay_is_shortened (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 2);
    post_parking (&stay);
    struct id payment = take_payment (&stay, PAY_WAY_CARD, 23200);
    give_back (&payment, 2320);
    assert_int_equal (move (&desk, &stay, &twin, today + 10, 1), STATUS_OK);
    assert_int_equal (net_tax (&stay), 1800 + 180);
    finish (&payment);
    assert_int_equal (net_tax (&stay), 800 + 180);
    assert_tax_of_invoice (&stay);
}

static void test_receipt__has_a_fee_at_the_rate_of_its_invoice (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 1, 2), payment = take_payment (&stay, PAY_WAY_CARD, 22000);
    patch_offer ((struct patch_offer_request){.offer = twin, .has_tax_rate = true, .tax_rate = 500});
    assert_int_equal (world_resolve (w, CANCEL, &alice, &stay), STATUS_OK);
    finish (&payment);
    assert_string_equal (
        documents (&stay, 2), "-c[2~ Twin 2200@1000] +c[1 Cancellation fee 2200@1000] -[2~ Twin 19800@1000]");
    assert_tax_of_invoice (&stay);
    struct invoice_create_request untaxed = invoice_for (&stay);
    untaxed.has_fee_tax_rate = true;
    assert_int_equal (world_call (w, METHOD_NUMBER_INVOICE_CREATE, &desk, &untaxed), STATUS_OK);
    assert_string_equal (documents (&stay, 5), "-c[1 Cancellation fee 2200@1000] +c[1 Cancellation fee 2200@0]");
    assert_int_equal (net_tax (&stay), 0);
}

static void test_receipt__has_the_fee_of_a_provider_that_was_left (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 1, 2);
    assert_int_equal (move (&alice, &stay, &evening, today + 1, 1), STATUS_OK);
    struct pay_create_request request = {
        .payment = world_id (w), .about = stay, .way = PAY_WAY_DESK, .has_provider = true, .provider = hotel};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, &request), STATUS_OK);
    finish (&request.payment);
    finish (&request.payment);
    assert_string_equal (documents (&stay, 1), "+[1 Cancellation fee 2200@1000]");
}

static void test_receipt__says_how_long_a_slot_is (void **state)
{
    (void) state;
    struct put_offer_request request = nights_request (&hotel, 1);
    request.kind = OFFER_KIND_SLOT;
    request.bucket_kind = BUCKET_KIND_SLOT;
    request.has_slot_minutes = true;
    request.slot_minutes = 30;
    request.first_bucket *= 48;
    request.last_bucket *= 48;
    struct id court = world_put_offer (w, &request), game = book (&alice, &court, (today + 1) * 48, 2);
    take_payment (&game, PAY_WAY_CARD, 2 * request.price_minor);
    struct receipt_line line = receipts_of (&game).receipts[0].lines[0];
    assert_int_equal (line.quantity, 2);
    assert_int_equal (line.slot_minutes, 30);
    assert_false (line.has_period);
}

static struct id park_twice (void)
{
    patch_offer ((struct patch_offer_request){
        .offer = twin, .has_name = true, .name = BYTES_LITERAL ("Parking"), .has_tax_rate = true, .tax_rate = 2000});
    struct id stay = book (&alice, &twin, today + 10, 2);
    post_parking (&stay);
    post_parking (&stay);
    return stay;
}

static void test_receipt__counts_no_charge_among_the_nights_of_its_name (void **state)
{
    (void) state;
    struct id stay = park_twice (), payment = take_payment (&stay, PAY_WAY_CARD, 24400);
    assert_string_equal (documents (&stay, 1), "+[2 Parking 22000@2000, 2 Parking 2400@2000]");
    const struct receipt_line *lines = receipts_of (&stay).receipts[0].lines;
    assert_true (lines[0].has_period && !lines[1].has_period);
    assert_int_equal (move (&desk, &stay, &twin, today + 10, 1), STATUS_OK);
    finish (&payment);
    assert_string_equal (documents (&stay, 2), "-[1 Parking 11000@2000]");
    assert_tax_of_invoice (&stay);
}

static void test_receipt__has_a_no_show_fee_in_place_of_the_stay (void **state)
{
    (void) state;
    patch_offer ((struct patch_offer_request){.offer = twin,
        .has_terms = true,
        .terms = {.has_no_show = true, .no_show = {.kind = TERMS_CHARGE_KIND_NIGHTS, .value = 1}}});
    struct id stay = book (&alice, &twin, today, 3), payment = take_payment (&stay, PAY_WAY_CARD, 33000);
    assert_int_equal (attend (NO_SHOW, &desk, &stay), STATUS_OK);
    finish (&payment);
    assert_string_equal (
        documents (&stay, 2), "-c[1 Twin 11000@1000] +c[1 No-show fee 11000@1000] -[2 Twin 22000@1000]");
}

static void test_receipt__has_no_tax_on_a_capture_that_came_too_late (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 1);
    struct pay_create_request request = {.payment = world_id (w), .about = stay, .way = PAY_WAY_CARD};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &alice, &request), STATUS_OK);
    finish (&request.payment);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &stay), STATUS_OK);
    finish (&request.payment);
    finish (&request.payment);
    assert_string_equal (documents (&stay, 1), "+[1 Overpayment 11000@0] -[1 Overpayment 11000@0]");
}

static void test_receipt__is_issued_at_the_desk_after_32_declined_payments (void **state)
{
    (void) state;
    struct pay_create_request request = {.about = book (&alice, &twin, today + 10, 1), .way = PAY_WAY_CARD};
    for (size_t i = 0; i < PAYMENTS_MAX; i++) {
        request.payment = world_id (w);
        assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &alice, &request), STATUS_OK);
        refuse_step (&request.payment, 1);
    }
    request.payment = world_id (w);
    assert_refused (
        world_call (w, METHOD_NUMBER_PAY_CREATE, &alice, &request), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_PAYMENTS");
    (void) take_payment (&request.about, PAY_WAY_DESK, 11000);
    assert_string_equal (documents (&request.about, 1), "+[1 Twin 11000@1000]");
}

static uint64_t below (uint64_t *seed, uint64_t limit)
{
    *seed = *seed * 6364136223846793005U + 1442695040888963407U;
    return (*seed >> 33) % limit;
}

/* Finishes the steps in progress, each with that chance. Returns the bill. */
static struct bill finish_some (const struct id *order, uint64_t *seed, unsigned percent)
{
    struct pay_bill_reply reply;
    for (size_t i = 0;; i++) {
        assert_int_equal (
            world_read (w, METHOD_NUMBER_PAY_BILL, &admin, &(struct pay_bill_request){*order}), STATUS_OK);
        world_reply (w, &pay_bill_reply_type, &reply);
        if (i == reply.payments_count)
            return reply.bill;
        if (reply.payments[i].has_step && below (seed, 100) < percent) {
            struct id payment = reply.payments[i].payment;
            finish (&payment);
            i = percent == 100 ? SIZE_MAX : i;
        }
    }
}

static void test_receipt__agree_with_the_invoice_after_random_changes (void **state)
{
    (void) state;
    const struct id dishes[] = {soup, wine, dish ("Bread", 333, 0), dish ("Beer", 457, 1900)};
    const uint64_t prices[] = {700, 2100, 333, 457};
    w->unchecked = true;
    for (uint64_t round = 0, seed = 1; round < 40; round++) {
        struct id order = dine (1);
        for (size_t step = 0; step < 10; step++) {
            struct order_line lines[4];
            uint64_t total_minor = 0;
            size_t count = 0;
            for (size_t i = 0; i < 4; i++) {
                lines[count] = (struct order_line){.offer = dishes[i], .quantity = below (&seed, 3) + (i == step % 4)};
                total_minor += prices[i] * lines[count].quantity;
                count += lines[count].quantity > 0;
            }
            change_to (&order, lines, count, total_minor);
            struct bill bill = finish_some (&order, &seed, step == 9 ? 100 : 50);
            struct pay_create_request request = {.payment = world_id (w),
                .about = order,
                .way = PAY_WAY_CARD,
                .has_amount_minor = true,
                .amount_minor = step == 9 ? bill.price_minor : 1 + below (&seed, bill.price_minor)};
            assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, &request), STATUS_OK);
            (void) finish_some (&order, &seed, step == 9 ? 100 : 70);
        }
        assert_tax_of_invoice (&order);
        advance (&order, ORDER_EVENT_KIND_CANCEL);
        (void) finish_some (&order, &seed, 100);
        assert_int_equal (net_tax (&order), 0);
    }
    w->unchecked = false;
    (void) dine (1); /* recounts */
}

/* ---- the upgrade */

static int setup_old (void **state)
{
    (void) state;
    return books_setup_under (RULES_2);
}

static void test_receipt__from_before_the_upgrade_is_credited_by_line (void **state)
{
    (void) state;
    struct id order = dine (3), payment = take_payment (&order, PAY_WAY_CARD, 4200);
    world_raise (w, RULES_3);
    change_to_soups (&order, 3);
    finish (&payment);
    assert_string_equal (documents (&order, 1), "+[3 Soup 2100@700, 1 Wine 2100@1900] -[1 Wine 2100@1900]");
    assert_int_equal (net_tax (&order), 137);
}

static void test_receipt__that_has_merged_two_units_needs_no_correction (void **state)
{
    (void) state;
    world_raise (w, RULES_5);
    struct id stay = park_twice ();
    (void) take_payment (&stay, PAY_WAY_CARD, 24400);
    world_raise (w, RULES_6);
    post_parking (&stay);
    assert_string_equal (documents (&stay, 1), "+[4 Parking 24400@2000]");
}

static void test_receipt__with_wrong_tax_from_before_the_upgrade_is_corrected (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2800);
    change_to_soups (&order, 2);
    finish (&payment); /* credits 14.00 of soup, of which 7.00 were paid */
    assert_int_equal (net_tax (&order), 289);
    world_raise (w, RULES_3);
    advance (&order, ORDER_EVENT_KIND_CANCEL);
    finish (&payment);
    assert_int_equal (net_tax (&order), 0);
}

static void test_receipt__of_a_booking_are_listed_page_by_page (void **state)
{
    (void) state;
    struct id order = dine (1);
    (void) take_payment (&order, PAY_WAY_CARD, 2800);
    world_raise (w, RULES_3);
    change_to_soups (&order, 5);
    (void) take_payment (&order, PAY_WAY_CARD, 700);
    struct pay_receipts_request request = {.about = order, .has_page_size = true, .page_size = 1};
    uint8_t token[PAGE_TOKEN_LEN_MAX];
    for (uint64_t number = 4; number > 0; number--) {
        struct pay_receipts_reply reply;
        assert_int_equal (world_read (w, METHOD_NUMBER_PAY_RECEIPTS, &alice, &request), STATUS_OK);
        world_reply (w, &pay_receipts_reply_type, &reply);
        assert_true (reply.receipts_count == 1 && reply.receipts[0].number == number);
        assert_int_equal (reply.has_page_token, number > 1);
        request.has_page_token = true;
        if (reply.has_page_token)
            request.page_token =
                bytes_of (memcpy (token, reply.page_token.data, reply.page_token.len), reply.page_token.len);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_receipt__##name, books_setup, teardown)
#define OLD_TEST(name) cmocka_unit_test_setup_teardown (test_receipt__##name, setup_old, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (credits_only_what_was_taken_off),
        TEST (is_corrected_when_no_money_moves),
        TEST (keeps_what_is_being_refunded_out_of_a_correction),
        TEST (reverses_the_credit_note_of_a_returned_refund),
        TEST (names_options_and_cuts_a_long_name),
        TEST (continues_after_sixteen_rates),
        TEST (has_a_deposit_the_rest_and_what_is_added),
        TEST (rounds_tax_once_over_many_payments),
        TEST (does_not_charge_again_what_was_refunded_as_goodwill),
        TEST (keeps_the_rates_of_goodwill_when_a_stay_is_shortened),
        TEST (has_a_fee_at_the_rate_of_its_invoice),
        TEST (has_the_fee_of_a_provider_that_was_left),
        TEST (says_how_long_a_slot_is),
        TEST (counts_no_charge_among_the_nights_of_its_name),
        TEST (has_a_no_show_fee_in_place_of_the_stay),
        TEST (has_no_tax_on_a_capture_that_came_too_late),
        TEST (is_issued_at_the_desk_after_32_declined_payments),
        TEST (agree_with_the_invoice_after_random_changes),
        OLD_TEST (from_before_the_upgrade_is_credited_by_line),
        OLD_TEST (that_has_merged_two_units_needs_no_correction),
        OLD_TEST (with_wrong_tax_from_before_the_upgrade_is_corrected),
        OLD_TEST (of_a_booking_are_listed_page_by_page),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
