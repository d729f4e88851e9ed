/* Invoices for a part of a booking or for several, their payments and settings, and the accountant's lines. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/formats/date.h"
#include "test/support/books_rig.h"

static struct invoice_create_request all_of (const struct id *about)
{
    return (struct invoice_create_request){
        .about = *about, .has_buyer_name = true, .buyer_name = BYTES_LITERAL ("Daly")};
}

static struct invoice_create_request room_only (const struct id *about)
{
    static uint64_t first = 1;
    struct invoice_create_request request = all_of (about);
    request.has_separate = request.separate = request.has_lines = true;
    request.lines = &first;
    request.lines_count = 1;
    return request;
}

static struct invoice_create_request together (struct id *ids, size_t count)
{
    struct invoice_create_request request = all_of (ids);
    request.has_also = true;
    request.also = ids + 1;
    request.also_count = count - 1;
    return request;
}

static enum status create (struct invoice_create_request request)
{
    return world_call (w, METHOD_NUMBER_INVOICE_CREATE, &desk, &request);
}

static enum status set (struct invoice_settings settings)
{
    settings.provider = hotel;
    return world_call (w, METHOD_NUMBER_INVOICE_SET_SETTINGS, &admin, &settings);
}

static enum status move_to (const struct id *stay, uint64_t night)
{
    struct reserve_item item = world_item (&twin, night, 1, 1);
    return world_move (w, &desk, stay, &item, 1);
}

/* The reply is valid until the next one is decoded. */
static void ask (uint32_t method, const void *request, void *reply)
{
    assert_int_equal (world_read (w, method, &desk, request), STATUS_OK);
    world_reply (w, method_by_number (method)->reply, reply);
}

static struct invoice get (uint64_t number)
{
    struct invoice_get_reply reply;
    ask (METHOD_NUMBER_INVOICE_GET, &(struct invoice_get_request){hotel, number}, &reply);
    return reply.invoice;
}

static struct payment payment_of (const struct id *id)
{
    struct pay_get_reply reply;
    ask (METHOD_NUMBER_PAY_GET, &(struct pay_get_request){*id}, &reply);
    return reply.payment;
}

static struct receipt last_receipt (const struct id *payment)
{
    struct pay_receipts_reply reply;
    ask (METHOD_NUMBER_PAY_RECEIPTS, &(struct pay_receipts_request){.about = *payment}, &reply);
    assert_true (reply.receipts[0].has_invoices);
    return reply.receipts[0];
}

/* The numbers of the unpaid invoices, as digits. */
static const char *unpaid (void)
{
    static char digits[10];
    struct invoice_list_reply reply;
    ask (METHOD_NUMBER_INVOICE_LIST,
        &(struct invoice_list_request){.has_provider = true, .provider = hotel, .has_unpaid = true, .unpaid = true},
        &reply);
    memset (digits, 0, sizeof digits);
    for (size_t i = 0; i < reply.invoices_count; i++)
        digits[i] = (char) ('0' + reply.invoices[i].number);
    return digits;
}

/* 0 stands for all that is unpaid. */
static enum status pay (uint64_t number, uint64_t amount_minor)
{
    struct invoice_pay_request request = {.provider = hotel,
        .number = number,
        .tender = PAY_TENDER_TRANSFER,
        .has_amount_minor = amount_minor > 0,
        .amount_minor = amount_minor};
    return world_call (w, METHOD_NUMBER_INVOICE_PAY, &desk, &request);
}

/* Also captures the payments, and returns the first. */
static struct id settle (uint64_t number, uint64_t amount_minor)
{
    struct invoice_pay_reply reply;
    struct id ids[INVOICE_BOOKINGS_COUNT_MAX];
    assert_int_equal (pay (number, amount_minor), STATUS_OK);
    world_reply (w, &invoice_pay_reply_type, &reply);
    memcpy (ids, reply.payments, reply.payments_count * sizeof *ids);
    for (size_t i = 0; i < 2 * reply.payments_count; i++)
        report_done (&ids[i / 2], 1 + i % 2);
    return ids[0];
}

static void hand_back (const struct id *payment)
{
    struct pay_resolve_request handed = {
        .payment = *payment, .step = payment_of (payment).step.number, .has_by_hand = true, .by_hand = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &desk, &handed), STATUS_OK);
}

static void refund (const struct id *payment, uint64_t amount_minor)
{
    struct pay_refund_request request = {.payment = *payment, .has_amount_minor = true, .amount_minor = amount_minor};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &desk, &request), STATUS_OK);
    hand_back (payment);
}

/* One invoice has the room, and the next a charge of 6.00. */
static struct id split_stay (void)
{
    struct id stay = book (&alice, &twin, today, 2);
    struct reserve_post_charge_request charge = {.reservation = stay,
        .has_name = true,
        .name = BYTES_LITERAL ("Minibar"),
        .has_price_minor = true,
        .price_minor = 600};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_POST_CHARGE, &desk, &charge), STATUS_OK);
    assert_int_equal (create (room_only (&stay)), STATUS_OK);
    assert_int_equal (create (all_of (&stay)), STATUS_OK);
    return stay;
}

/* The sums of the accounts "0" to "3". */
static void assert_accounts (uint64_t first_day, uint64_t last_day, const int64_t expected[4])
{
    struct report_lines_request request = {.provider = hotel, .first_day = first_day, .last_day = last_day};
    struct report_lines_reply reply;
    uint8_t token[PAGE_TOKEN_LEN_MAX];
    int64_t sums[4] = {0};
    do {
        ask (METHOD_NUMBER_REPORT_LINES, &request, &reply);
        for (size_t i = 0; i < reply.lines_count; i++)
            sums[reply.lines[i].account.data[0] - '0'] += reply.lines[i].amount_minor;
        request.has_page_token = reply.has_page_token;
        if (reply.has_page_token)
            request.page_token =
                bytes_of (memcpy (token, reply.page_token.data, reply.page_token.len), reply.page_token.len);
    } while (reply.has_page_token);
    for (size_t i = 0; i < 4; i++)
        assert_int_equal (sums[i], expected[i]);
}

static void test_invoices__give_the_room_to_a_company_and_the_extras_to_the_guest (void **state)
{
    (void) state;
    struct id stay = book_with_breakfast_and_code (today + 10);
    (void) take_payment (&stay, PAY_WAY_DESK, 1000);
    assert_int_equal (create (room_only (&stay)), STATUS_OK);
    assert_int_equal (get (1).total_minor, 19800); /* with its share of the discount */
    assert_int_equal (get (1).due_minor, 19800);
    assert_int_equal (create (all_of (&stay)), STATUS_OK);
    assert_int_equal (get (2).total_minor, 2160);
    assert_int_equal (get (2).due_minor, 1160);
    assert_string_equal (unpaid (), "12");
    assert_refused (pay (1, 19801), STATUS_FAILED_PRECONDITION, "TOO_MUCH");
    struct id transfer = settle (1, 9000);
    assert_int_equal (get (1).unpaid_minor, 10800);
    assert_int_equal (get (2).unpaid_minor, 1160);
    struct receipt receipt = last_receipt (&transfer);
    assert_int_equal (receipt.lines_count, 1);
    assert_text (receipt.lines[0].name, "Twin");
    assert_text (receipt.invoices[0], "1");
    (void) take_payment (&stay, PAY_WAY_DESK, 1160);
    assert_string_equal (unpaid (), "1");
    (void) settle (1, 0);
    assert_string_equal (unpaid (), "");
    assert_int_equal (
        world_call (w, METHOD_NUMBER_PAY_REVERSE, &desk, &(struct pay_cancel_request){transfer}), STATUS_OK);
    assert_string_equal (unpaid (), "1");
    assert_int_equal (get (1).unpaid_minor, 9000);
}

static void test_invoices__keep_a_companys_money_for_the_corrected_invoice (void **state)
{
    (void) state;
    struct id stay = split_stay (), transfer = settle (1, 0);
    assert_int_equal (
        world_call (w, METHOD_NUMBER_INVOICE_CREDIT, &desk, &(struct invoice_credit_request){hotel, 1}), STATUS_OK);
    assert_int_equal (get (2).unpaid_minor, 600);
    assert_int_equal (create (room_only (&stay)), STATUS_OK);
    assert_int_equal (get (4).due_minor, 0);
    assert_int_equal (payment_of (&transfer).invoice, 4);
    assert_string_equal (unpaid (), "2");
}

static void test_invoices__keep_the_companys_lines_off_the_guests_receipt (void **state)
{
    (void) state;
    struct id stay = split_stay (), cash = take_payment (&stay, PAY_WAY_DESK, 600);
    struct pay_receipts_reply reply;
    ask (METHOD_NUMBER_PAY_RECEIPTS, &(struct pay_receipts_request){.about = cash}, &reply);
    assert_int_equal (reply.receipts[0].lines_count, 1);
    assert_text (reply.receipts[0].lines[0].name, "Minibar");
}

static void test_invoices__refund_both_parties_when_both_are_reversed (void **state)
{
    (void) state;
    struct id stay = book_with_breakfast_and_code (today + 10);
    assert_int_equal (create (room_only (&stay)), STATUS_OK);
    assert_int_equal (create (all_of (&stay)), STATUS_OK);
    struct id guests = settle (2, 0), companys = settle (1, 0);
    assert_int_equal (move_to (&stay, today + 10), STATUS_OK);
    assert_int_equal (payment_of (&companys).step.amount_minor, 9900);
    assert_int_equal (payment_of (&guests).step.amount_minor, 1080);
}

static void test_invoices__stay_paid_when_more_is_sold (void **state)
{
    (void) state;
    struct id stay = split_stay ();
    struct reserve_item items[] = {world_item (&twin, today, 2, 1), world_item (&twin, today + 20, 1, 1)};
    (void) take_payment (&stay, PAY_WAY_DESK, 22600);
    assert_int_equal (world_move (w, &desk, &stay, items, 2), STATUS_OK);
    assert_int_equal (create (all_of (&stay)), STATUS_OK);
    assert_string_equal (unpaid (), "3");
}

static void test_invoices__refund_whoever_paid_for_what_is_given_up (void **state)
{
    (void) state;
    struct id stay = split_stay (), guests = settle (2, 0), companys = settle (1, 0);
    struct reserve_void_charge_request minibar = {.reservation = stay, .number = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_VOID_CHARGE, &desk, &minibar), STATUS_OK);
    assert_false (payment_of (&companys).has_step);
    assert_int_equal (payment_of (&guests).step.amount_minor, 600);

    minibar.reservation = split_stay (); /* the company has not paid */
    guests = settle (5, 0);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_VOID_CHARGE, &desk, &minibar), STATUS_OK);
    assert_int_equal (payment_of (&guests).step.amount_minor, 600);
    assert_int_equal (get (4).unpaid_minor, 22000);

    stay = split_stay (); /* the guest has not paid */
    companys = settle (7, 0);
    struct reserve_item shorter = world_item (&twin, today, 1, 1);
    struct reserve_move_request request = {
        .reservation = stay, .items = &shorter, .items_count = 1, .has_waive_fee = true, .waive_fee = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_MOVE, &desk, &request), STATUS_OK);
    assert_int_equal (payment_of (&companys).step.amount_minor, 11000);
    assert_int_equal (get (8).unpaid_minor, 600);
}

static void test_invoices__combine_bookings_and_are_reversed_with_any_of_them (void **state)
{
    (void) state;
    struct id ids[INVOICE_BOOKINGS_COUNT_MAX];
    for (size_t i = 0; i < INVOICE_BOOKINGS_COUNT_MAX; i++)
        ids[i] = book (i == 5 ? &desk : &alice, &twin, today + 10 + i / 4, 1);
    (void) take_payment (&ids[3], PAY_WAY_DESK, 2000);
    assert_int_equal (create (together (ids, INVOICE_BOOKINGS_COUNT_MAX)), STATUS_OK);
    assert_int_equal (get (1).due_minor, 350000);
    assert_refused (world_read (w, METHOD_NUMBER_INVOICE_GET, &alice, &(struct invoice_get_request){hotel, 1}),
        STATUS_NOT_FOUND, "NO_INVOICE");
    assert_refused (create (all_of (&ids[7])), STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED");
    (void) settle (1, 15000);
    assert_int_equal (get (1).unpaid_minor, 335000);
    assert_int_equal (pay (1, 0), STATUS_OK);
    assert_refused (pay (1, 0), STATUS_FAILED_PRECONDITION, "NOTHING_DUE");
    assert_int_equal (move_to (&ids[9], today + 25), STATUS_OK);
    assert_int_equal (get (2).total_minor, -352000);
    assert_int_equal (create (together (ids, 2)), STATUS_OK);
    assert_int_equal (get (3).paid_minor, 15000);
    assert_int_equal (
        world_read (w, METHOD_NUMBER_INVOICE_GET, &alice, &(struct invoice_get_request){hotel, 3}), STATUS_OK);
}

static void test_invoices__refuse_wrong_lines_and_bookings (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 1), show = book (&alice, &evening, today + 10, 1);
    assert_refused (create (together ((struct id[]){stay, stay}, 2)), STATUS_INVALID_ARGUMENT, "BAD_INVOICE_DETAIL");
    assert_refused (create (together ((struct id[]){stay, show}, 2)), STATUS_NOT_FOUND, "NO_BOOKING");
    struct invoice_create_request request = room_only (&stay);
    request.lines = (uint64_t[]){1, 2};
    request.lines_count = 2;
    assert_refused (create (request), STATUS_INVALID_ARGUMENT, "BAD_INVOICE_DETAIL");
    request = all_of (&stay);
    request.has_expected_total_minor = true;
    assert_refused (create (request), STATUS_ABORTED, "PRICE_CHANGED");
}

static void test_invoices__have_numbers_that_name_one_document (void **state)
{
    (void) state;
    static const char *const wrong[] = {"A1", "{year}", "{month}-", "<b>"};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++)
        assert_refused (
            set ((struct invoice_settings){.has_number_prefix = true, .number_prefix = bytes_text (wrong[i])}),
            STATUS_INVALID_ARGUMENT, "BAD_INVOICE_DETAIL");
    assert_int_equal (
        set ((struct invoice_settings){.has_number_prefix = true, .number_prefix = BYTES_LITERAL ("R{year}/")}),
        STATUS_OK);
    assert_int_equal (set ((struct invoice_settings){.has_number_digits = true, .number_digits = 3}), STATUS_OK);
    struct id stay = book (&alice, &twin, today + 10, 1), payment = take_payment (&stay, PAY_WAY_DESK, 11000);
    char text[DATE_TEXT_SIZE];
    const char *label = date_format ((int64_t) today * 86400, "R%Y/001", text);
    assert_int_equal (create (all_of (&stay)), STATUS_OK);
    assert_text (get (1).label, label);
    refund (&payment, 1100);
    label = date_format ((int64_t) today * 86400, "R%Y/003", text);
    assert_text (last_receipt (&payment).invoices[0], label);
    assert_int_equal (set ((struct invoice_settings){.has_number_prefix = true}), STATUS_OK);
    assert_int_equal (move_to (&stay, today + 12), STATUS_OK);
    assert_text (get (4).credits_label, label);
    assert_text (get (3).credited_by_label, "004");
}

static void test_invoices__say_what_they_lack (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 1), other = book (&alice, &twin, today + 10, 1);
    assert_refused (set ((struct invoice_settings){.has_iban = true, .iban = BYTES_LITERAL ("DE89370400440532013001")}),
        STATUS_INVALID_ARGUMENT, "BAD_INVOICE_DETAIL");
    assert_refused (set ((struct invoice_settings){.has_country = true, .country = BYTES_LITERAL ("UK")}),
        STATUS_INVALID_ARGUMENT, "BAD_INVOICE_DETAIL");
    assert_refused (set ((struct invoice_settings){.has_logo = true, .logo = BYTES_LITERAL ("<svg></svg>")}),
        STATUS_INVALID_ARGUMENT, "BAD_PICTURE");
    assert_int_equal (
        set ((struct invoice_settings){.has_tax_currency = true, .tax_currency = BYTES_LITERAL ("JPY")}), STATUS_OK);
    assert_int_equal (create (all_of (&stay)), STATUS_OK);
    const uint64_t lacks[] = {INVOICE_CONTENT_SELLER_TAX_NUMBER, INVOICE_CONTENT_SELLER_COUNTRY,
        INVOICE_CONTENT_BUYER_ADDRESS, INVOICE_CONTENT_EXCHANGE_RATE};
    assert_int_equal (get (1).missing_count, 4);
    assert_memory_equal (get (1).missing, lacks, sizeof lacks);
    patch_provider (
        (struct patch_provider_request){.provider = hotel, .has_tax_number = true, .tax_number = BYTES_LITERAL ("T1")});
    assert_int_equal (set ((struct invoice_settings){.has_country = true, .country = BYTES_LITERAL ("JP")}), STATUS_OK);
    struct invoice_create_request request = all_of (&other);
    request.has_buyer_address = request.has_exchange_millionths = true;
    request.buyer_address = BYTES_LITERAL ("4 Mill Road");
    request.exchange_millionths = 190250000;
    assert_int_equal (create (request), STATUS_OK);
    assert_false (get (2).has_missing);
    assert_int_equal (get (2).converted_tax_minor, 1903);
}

static void test_lines__have_each_sale_and_payment_once_with_its_account (void **state)
{
    (void) state;
    struct account_rule rules[] = {{.account = BYTES_LITERAL ("0")},
        {.account = BYTES_LITERAL ("1"), .has_tax_rate = true, .tax_rate = 1000},
        {.account = BYTES_LITERAL ("2"), .has_kind = true, .kind = POSTING_KIND_CASH},
        {.account = BYTES_LITERAL ("3"), .has_name = true, .name = BYTES_LITERAL ("Wine")}};
    assert_int_equal (
        set ((struct invoice_settings){.has_accounts = true, .accounts = rules, .accounts_count = 4}), STATUS_OK);
    (void) book (&alice, &twin, today + 9, 2); /* never changed */
    (void) book (&alice, &soup, 0, 1);         /* without a date */
    (void) dine (2);
    struct id moved = book (&alice, &twin, today + 8, 1), payment = take_payment (&moved, PAY_WAY_DESK, 11000);
    assert_int_equal (move_to (&moved, today + 20), STATUS_OK);
    refund (&payment, 1100);
    assert_accounts (today, today + 9, (int64_t[]){2100, -1100, -9900, 2100});
    assert_accounts (today + 10, today + 19, (int64_t[]){0, 22000, 0, 0});
    assert_accounts (today, today + 999, (int64_t[]){2100, 31900, -9900, 2100});
}

static struct report_line sum_of_sales (uint64_t first_day, uint64_t last_day)
{
    struct report_lines_reply reply;
    struct report_line sum = {0};
    ask (METHOD_NUMBER_REPORT_LINES,
        &(struct report_lines_request){.provider = hotel, .first_day = first_day, .last_day = last_day}, &reply);
    for (size_t i = 0; i < reply.lines_count; i++) {
        sum.amount_minor += reply.lines[i].amount_minor;
        sum.tax_minor += reply.lines[i].tax_minor;
    }
    return sum;
}

static void test_lines__have_the_vat_of_the_invoice (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today, 2);
    struct reserve_post_charge_request charge = {.reservation = stay,
        .has_name = true,
        .name = BYTES_LITERAL ("Water"),
        .has_price_minor = true,
        .price_minor = 115,
        .has_tax_rate = true,
        .tax_rate = 1000};
    for (size_t i = 0; i < 9; i++)
        assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_POST_CHARGE, &desk, &charge), STATUS_OK);
    struct reserve_void_charge_request first = {.reservation = stay, .number = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_VOID_CHARGE, &desk, &first), STATUS_OK);
    assert_int_equal (create (all_of (&stay)), STATUS_OK);
    assert_int_equal (get (1).tax_minor, 2084);
    assert_int_equal (sum_of_sales (today, today + 9).tax_minor, 2084);
}

static void test_lines__count_an_early_departure_on_its_day (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today, 5);
    assert_int_equal (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &desk, &stay), STATUS_OK);
    assert_int_equal (attend (METHOD_NUMBER_RESERVE_CHECK_OUT, &desk, &stay), STATUS_OK);
    assert_int_equal (sum_of_sales (today, today).amount_minor, 55000);
    assert_int_equal (sum_of_sales (today + 1, today + 9).amount_minor, 0);
    assert_int_equal (attend (METHOD_NUMBER_RESERVE_UNDO, &desk, &stay), STATUS_OK);
    assert_int_equal (sum_of_sales (today, today).amount_minor, 0);
    assert_int_equal (sum_of_sales (today + 4, today + 4).amount_minor, 55000);
}

static struct report_line sum_of_goodwill (uint64_t tax_rate)
{
    struct report_lines_reply reply;
    struct report_line sum = {0};
    ask (METHOD_NUMBER_REPORT_LINES,
        &(struct report_lines_request){.provider = hotel, .first_day = today, .last_day = today}, &reply);
    for (const struct report_line *line = reply.lines; line < reply.lines + reply.lines_count; line++)
        if (line->kind == POSTING_KIND_GOODWILL && line->tax_rate == tax_rate) {
            sum.amount_minor += line->amount_minor;
            sum.tax_minor += line->tax_minor;
        }
    return sum;
}

static void test_lines__take_goodwill_back_with_the_sale (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 20, 1), payment = take_payment (&stay, PAY_WAY_DESK, 11000);
    struct reserve_cancel_request request = {.reservation = stay, .has_waive_fee = true, .waive_fee = true};
    refund (&payment, 1100);
    assert_int_equal (sum_of_goodwill (1000).tax_minor, -100);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &request), STATUS_OK);
    hand_back (&payment);
    assert_int_equal (sum_of_sales (today, today + 30).amount_minor, 0);
    assert_int_equal (sum_of_sales (today, today + 30).tax_minor, 0);
}

static void test_invoices__keep_pending_goodwill_with_its_party (void **state)
{
    (void) state;
    struct id stay = book_with_breakfast_and_code (today + 10);
    assert_int_equal (create (room_only (&stay)), STATUS_OK);
    assert_int_equal (create (all_of (&stay)), STATUS_OK);
    const uint64_t rate = get (2).lines[0].tax_rate;
    struct id guests = settle (2, 0);
    (void) settle (1, 5000);
    struct pay_refund_request request = {.payment = guests, .has_amount_minor = true, .amount_minor = 500};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &desk, &request), STATUS_OK);
    assert_int_equal (sum_of_goodwill (rate).amount_minor, -500);
    assert_int_equal (move_to (&stay, today + 10), STATUS_OK);
    assert_int_equal (create (room_only (&stay)), STATUS_OK);
    assert_int_equal (create (all_of (&stay)), STATUS_OK);
    assert_int_equal (get (7).total_minor, 9900);
    assert_int_equal (get (8).total_minor, 580);
    hand_back (&guests);
    assert_int_equal (payment_of (&guests).step.amount_minor, 1080);
    hand_back (&guests);
    assert_int_equal (get (7).unpaid_minor, 4900);
    assert_int_equal (get (8).unpaid_minor, 0);
    assert_int_equal (sum_of_goodwill (rate).amount_minor, -500);
}

static void test_lines__of_one_day_fill_several_pages (void **state)
{
    (void) state;
    struct account_rule all = {.account = BYTES_LITERAL ("0")};
    struct reserve_item items[16];
    char name[NAME_TEXT_LEN_MAX];
    assert_int_equal (
        set ((struct invoice_settings){.has_accounts = true, .accounts = &all, .accounts_count = 1}), STATUS_OK);
    for (size_t i = 0; i < 16; i++) {
        struct put_offer_request request = nights_request (&hotel, 70);
        request.name = bytes_of (memset (name, 'a' + (int) i, sizeof name), sizeof name);
        request.price_minor = 1;
        struct id offer = world_put_offer (w, &request);
        items[i] = world_item (&offer, today, 1, 1);
    }
    for (size_t i = 0; i < 70; i++) {
        struct id stay = book_items (&alice, items, 16);
        if (i % 2 == 0) /* this stores its entries */
            assert_int_equal (attend (METHOD_NUMBER_RESERVE_CHECK_IN, &desk, &stay), STATUS_OK);
    }
    assert_accounts (today, today, (int64_t[]){1120, 0, 0, 0});
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, books_setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_invoices__give_the_room_to_a_company_and_the_extras_to_the_guest),
        TEST (test_invoices__keep_a_companys_money_for_the_corrected_invoice),
        TEST (test_invoices__keep_the_companys_lines_off_the_guests_receipt),
        TEST (test_invoices__refund_both_parties_when_both_are_reversed),
        TEST (test_invoices__stay_paid_when_more_is_sold),
        TEST (test_invoices__refund_whoever_paid_for_what_is_given_up),
        TEST (test_invoices__combine_bookings_and_are_reversed_with_any_of_them),
        TEST (test_invoices__refuse_wrong_lines_and_bookings),
        TEST (test_invoices__have_numbers_that_name_one_document),
        TEST (test_invoices__say_what_they_lack),
        TEST (test_invoices__keep_pending_goodwill_with_its_party),
        TEST (test_lines__take_goodwill_back_with_the_sale),
        TEST (test_lines__have_the_vat_of_the_invoice),
        TEST (test_lines__count_an_early_departure_on_its_day),
        TEST (test_lines__of_one_day_fill_several_pages),
        TEST (test_lines__have_each_sale_and_payment_once_with_its_account),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
