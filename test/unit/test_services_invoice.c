/* Invoices and credit notes. services_check verifies the invariants of invoice.h after every entry. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/accounts/auth/auth_id.h"
#include "node/services/billing/invoice/invoice.h"
#include "test/support/books_rig.h"

#define CREATE METHOD_NUMBER_INVOICE_CREATE

static struct invoice_create_request to_company (const struct id *about)
{
    return (struct invoice_create_request){.about = *about,
        .has_buyer_name = true,
        .buyer_name = BYTES_LITERAL (" Daly Tools Ltd "),
        .has_buyer_address = true,
        .buyer_address = BYTES_LITERAL ("4 Mill Road"),
        .has_buyer_tax_number = true,
        .buyer_tax_number = BYTES_LITERAL ("GB1")};
}

static enum status create (const struct principal *who, const struct id *about)
{
    struct invoice_create_request request = to_company (about);
    return world_call (w, CREATE, who, &request);
}

static enum status credit (const struct principal *who, uint64_t number)
{
    return world_call (w, METHOD_NUMBER_INVOICE_CREDIT, who, &(struct invoice_credit_request){hotel, number});
}

static enum status read_as (const struct principal *who, const struct id *provider, uint64_t number)
{
    return world_read (w, METHOD_NUMBER_INVOICE_GET, who, &(struct invoice_get_request){*provider, number});
}

/* Valid until the next reply is decoded. */
static struct invoice get_of (const struct id *provider, uint64_t number)
{
    struct invoice_get_reply reply;
    assert_int_equal (read_as (&admin, provider, number), STATUS_OK);
    world_reply (w, &invoice_get_reply_type, &reply);
    return reply.invoice;
}

static struct invoice get (uint64_t number)
{
    return get_of (&hotel, number);
}

static struct invoice issue (const struct id *about)
{
    struct invoice_reply reply;
    assert_int_equal (create (&desk, about), STATUS_OK);
    world_reply (w, &invoice_reply_type, &reply);
    return get (reply.number);
}

/* The numbers in all pages of a list, as digits. */
static const char *listed (const struct principal *who, struct invoice_list_request request)
{
    static char digits[64];
    uint8_t token[PAGE_TOKEN_LEN_MAX];
    struct invoice_list_reply reply;
    size_t count = 0;
    request.has_page_size = true;
    request.page_size = 2;
    do {
        assert_int_equal (world_read (w, METHOD_NUMBER_INVOICE_LIST, who, &request), STATUS_OK);
        world_reply (w, &invoice_list_reply_type, &reply);
        for (size_t i = 0; i < reply.invoices_count; i++)
            digits[count++] = (char) ('0' + reply.invoices[i].number);
        request.has_page_token = reply.has_page_token;
        if (reply.has_page_token)
            request.page_token =
                bytes_of (memcpy (token, reply.page_token.data, reply.page_token.len), reply.page_token.len);
    } while (request.has_page_token);
    digits[count] = '\0';
    return digits;
}

static void test_invoice__has_parties_dated_lines_subtotals_and_what_is_due (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 3);
    (void) take_payment (&stay, PAY_WAY_DESK, 10000);
    struct invoice_create_request request = to_company (&stay);
    struct invoice_get_reply preview;
    assert_int_equal (world_read (w, METHOD_NUMBER_INVOICE_PREVIEW, &desk, &request), STATUS_OK);
    world_reply (w, &invoice_get_reply_type, &preview);
    assert_false (preview.invoice.has_number);
    assert_int_equal (preview.invoice.total_minor, 33000);

    struct invoice invoice = issue (&stay);
    assert_int_equal (invoice.number, 1);
    assert_int_equal (invoice.day, today);
    assert_text (invoice.seller_address, "1 Quay");
    assert_text (invoice.buyer_name, "Daly Tools Ltd");
    assert_text (invoice.buyer_tax_number, "GB1");
    assert_int_equal (invoice.lines_count, 1);
    assert_text (invoice.lines[0].name, "Twin");
    assert_int_equal (invoice.lines[0].first_day, today + 10);
    assert_int_equal (invoice.lines[0].last_day, today + 12);
    assert_int_equal (invoice.lines[0].quantity, 3);
    assert_int_equal (invoice.taxes[0].net_minor, 30000);
    assert_int_equal (invoice.taxes[0].tax_minor, 3000);
    assert_int_equal (invoice.paid_minor, 10000);
    assert_int_equal (invoice.due_minor, 23000);
    assert_refused (create (&desk, &stay), STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED");
}

static void test_invoice__refuses_what_is_not_owed_and_missing_parties (void **state)
{
    (void) state;
    struct id held = world_take (w, &alice, RESERVE_MODE_HOLD, &twin, today + 10, 1), order = place (1);
    struct id free_of_charge = book (&alice, &twin, today + 10, 1), show = book (&alice, &evening, today + 10, 1);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &free_of_charge), STATUS_OK);
    assert_refused (create (&desk, &held), STATUS_FAILED_PRECONDITION, "NOTHING_TO_INVOICE");
    assert_refused (create (&desk, &order), STATUS_FAILED_PRECONDITION, "NOTHING_TO_INVOICE");
    assert_refused (create (&desk, &free_of_charge), STATUS_FAILED_PRECONDITION, "NOTHING_TO_INVOICE");
    assert_refused (create (&drummer, &show), STATUS_FAILED_PRECONDITION, "NO_SELLER_ADDRESS");
    assert_refused (create (&admin, &hotel), STATUS_NOT_FOUND, "NO_BOOKING");

    struct id stay = book (&alice, &twin, today + 10, 1);
    struct invoice_create_request nameless = {.about = stay, .has_buyer_name = true, .buyer_name = BYTES_LITERAL (" ")};
    assert_refused (world_call (w, CREATE, &desk, &nameless), STATUS_INVALID_ARGUMENT, "NO_BUYER");
    struct reserve_update_request named = {
        .reservation = stay, .has_contact = true, .contact = {.has_name = true, .name = BYTES_LITERAL ("Alice Moor")}};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &alice, &named), STATUS_OK);
    assert_int_equal (world_call (w, CREATE, &desk, &nameless), STATUS_OK);
    assert_text (get (1).buyer_name, "Alice Moor"); /* and no refusal has used a number */
}

static void test_invoice__is_corrected_by_one_credit_note_and_issued_again (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 3);
    (void) issue (&stay);
    assert_int_equal (credit (&desk, 1), STATUS_OK);
    struct invoice note = get (2);
    assert_int_equal (note.kind, INVOICE_KIND_CREDIT_NOTE);
    assert_int_equal (note.credits, 1);
    assert_int_equal (note.lines[0].amount_minor, -33000);
    assert_int_equal (note.tax_minor, -3000);
    assert_false (note.has_due_minor);
    assert_int_equal (get (1).credited_by, 2);
    assert_refused (credit (&desk, 1), STATUS_FAILED_PRECONDITION, "ALREADY_CREDITED");
    assert_refused (credit (&desk, 2), STATUS_FAILED_PRECONDITION, "ALREADY_CREDITED");
    assert_refused (credit (&desk, 3), STATUS_NOT_FOUND, "NO_INVOICE");
    assert_int_equal (issue (&stay).total_minor, 33000);
}

static void test_invoice__is_reversed_by_a_move_but_not_by_an_addition (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 2);
    (void) take_payment (&stay, PAY_WAY_DESK, 25000);
    (void) issue (&stay);
    struct reserve_item items[] = {world_item (&twin, today + 10, 2, 1), world_item (&twin, today + 20, 1, 1)};
    assert_int_equal (world_move (w, &alice, &stay, items, 2), STATUS_OK);
    assert_false (get (1).has_credited_by);
    struct invoice second = issue (&stay);
    assert_int_equal (second.number, 2);
    assert_int_equal (second.total_minor, 11000);
    assert_int_equal (second.lines[0].first_day, today + 20);
    assert_int_equal (second.due_minor, 11000);

    items[0].first++; /* the same price, but other nights */
    struct reserve_move_request quote = {.reservation = stay, .items = items, .items_count = 2};
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_QUOTE_MOVE, &alice, &quote), STATUS_OK);
    assert_false (get (1).has_credited_by);
    assert_int_equal (world_move (w, &alice, &stay, items, 2), STATUS_OK);
    assert_int_equal (get (1).credited_by, 3);
    assert_false (get (2).has_credited_by);
    assert_int_equal (issue (&stay).total_minor, 22000);
}

static void post (const struct id *stay, uint64_t price_minor)
{
    struct reserve_post_charge_request request = {.reservation = *stay,
        .has_name = true,
        .name = BYTES_LITERAL ("Minibar"),
        .has_price_minor = true,
        .price_minor = price_minor,
        .has_tax_rate = true,
        .tax_rate = 2000};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_POST_CHARGE, &desk, &request), STATUS_OK);
}

static void test_invoice__lists_a_later_charge_once (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today, 2);
    (void) issue (&stay);
    for (uint64_t number = 2; number <= INVOICE_COVERAGE_INVOICES_COUNT_MAX; number++) {
        post (&stay, 600);
        struct invoice invoice = issue (&stay);
        assert_int_equal (invoice.number, number);
        assert_int_equal (invoice.lines_count, 1);
        assert_int_equal (invoice.lines[0].kind, INVOICE_LINE_KIND_CHARGE);
        assert_int_equal (invoice.tax_minor, 100);
    }
    post (&stay, 1200);
    assert_refused (create (&desk, &stay), STATUS_FAILED_PRECONDITION, "TOO_MANY_INVOICES");
    struct reserve_void_charge_request second = {.reservation = stay, .number = 2};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_VOID_CHARGE, &desk, &second), STATUS_OK);
    assert_int_equal (get (INVOICE_COVERAGE_INVOICES_COUNT_MAX + 1).credits, 3);
    assert_int_equal (issue (&stay).total_minor, 1200);
}

static void test_invoice__has_extras_and_discounts_at_their_rates (void **state)
{
    (void) state;
    struct id stay = book_with_breakfast_and_code (today + 10);
    struct invoice invoice = issue (&stay);
    assert_int_equal (invoice.lines[1].kind, INVOICE_LINE_KIND_EXTRA);
    assert_int_equal (invoice.lines[invoice.lines_count - 1].kind, INVOICE_LINE_KIND_DISCOUNT);
    assert_int_equal (invoice.taxes_count, 2);
    assert_int_equal (invoice.taxes[0].net_minor, 18000);
    assert_int_equal (invoice.taxes[1].net_minor, 1800);
}

static void test_invoice__stays_open_through_the_stay_and_changes_of_the_catalogue (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today, 3), order = dine (1);
    (void) issue (&stay);
    (void) issue (&order);
    patch_offer ((struct patch_offer_request){.offer = twin, .has_tax_rate = true, .tax_rate = 2000});
    patch_offer ((struct patch_offer_request){.offer = soup, .has_tax_rate = true, .tax_rate = 2000});
    patch_provider ((struct patch_provider_request){
        .provider = hotel, .has_zone = true, .zone = {.name = BYTES_LITERAL ("Far/East"), .offset_s = 12 * 3600}});
    assert_int_equal (attend (CHECK_IN, &desk, &stay), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &stay), STATUS_OK);
    advance (&order, ORDER_EVENT_KIND_PREPARE);
    assert_string_equal (listed (&alice, (struct invoice_list_request){0}), "12");

    assert_int_equal (credit (&desk, 1), STATUS_OK);
    assert_int_equal (get (3).day, today + 1);
    patch_provider ((struct patch_provider_request){
        .provider = hotel, .has_zone = true, .zone = {.name = BYTES_LITERAL ("Far/West"), .offset_s = -11 * 3600}});
    struct invoice again = issue (&stay);
    assert_int_equal (again.day, today + 1);
    assert_int_equal (again.taxes[0].tax_rate, 1000);
}

static void test_invoice__follows_a_late_cancellation_and_its_reinstatement (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 1, 2);
    (void) issue (&stay);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &stay), STATUS_OK);
    assert_int_equal (get (2).total_minor, -22000);
    struct invoice fee = issue (&stay);
    assert_int_equal (fee.lines_count, 1);
    assert_int_equal (fee.lines[0].kind, INVOICE_LINE_KIND_FEE);
    assert_int_equal (fee.total_minor, 2200);
    assert_int_equal (fee.tax_minor, 200);
    assert_refused (create (&desk, &stay), STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED");

    struct invoice_create_request untaxed = to_company (&stay);
    untaxed.has_fee_tax_rate = true;
    assert_int_equal (credit (&desk, 3), STATUS_OK);
    assert_int_equal (world_call (w, CREATE, &desk, &untaxed), STATUS_OK);
    assert_int_equal (get (5).tax_minor, 0);
    assert_int_equal (attend (REINSTATE, &desk, &stay), STATUS_OK);
    assert_int_equal (get (5).credited_by, 6);
    assert_int_equal (issue (&stay).total_minor, 22000);
}

static void test_invoice__has_the_no_show_fee_in_place_of_the_stay (void **state)
{
    (void) state;
    patch_offer ((struct patch_offer_request){.offer = twin,
        .has_terms = true,
        .terms = {.has_no_show = true, .no_show = {.kind = TERMS_CHARGE_KIND_NIGHTS, .value = 1}}});
    struct id stay = book (&alice, &twin, today, 3);
    post (&stay, 600);
    (void) issue (&stay);
    assert_int_equal (attend (NO_SHOW, &desk, &stay), STATUS_OK);
    assert_int_equal (get (1).credited_by, 2);
    struct invoice invoice = issue (&stay);
    assert_int_equal (invoice.lines_count, 2);
    assert_text (invoice.lines[1].name, "No-show fee");
    assert_int_equal (invoice.lines[1].amount_minor, 11000);
    assert_int_equal (attend (CHECK_IN, &desk, &stay), STATUS_OK);
    assert_int_equal (issue (&stay).total_minor, 33600);

    stay = book (&alice, &twin, today, 3);
    assert_int_equal (attend (NO_SHOW, &desk, &stay), STATUS_OK);
    assert_int_equal (
        world_call (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &(struct reserve_cancel_request){.reservation = stay}),
        STATUS_OK);
    invoice = issue (&stay);
    assert_text (invoice.lines[0].name, "No-show fee");
}

static void test_invoice__of_an_order_has_a_subtotal_for_each_rate (void **state)
{
    (void) state;
    struct id order = dine (3);
    struct invoice invoice = issue (&order);
    assert_int_equal (invoice.taxes_count, 2);
    assert_int_equal (invoice.taxes[0].tax_rate, 700);
    assert_int_equal (invoice.taxes[0].tax_minor, 137);
    assert_int_equal (invoice.taxes[1].tax_minor, 335);
    assert_int_equal (invoice.total_minor, 4200);
    advance (&order, ORDER_EVENT_KIND_CANCEL);
    assert_int_equal (get (2).tax_minor, -472);
}

static void test_invoice__shares_a_delivery_fee_in_proportion_to_the_basket (void **state)
{
    (void) state;
    struct order_line lines[] = {{.offer = soup, .quantity = 1, .unit_price_minor = 700},
        {.offer = wine, .quantity = 1, .unit_price_minor = 2100}};
    struct order order = {.provider = hotel,
        .state = ORDER_STATE_DELIVERED,
        .lines = lines,
        .lines_count = 2,
        .has_delivery_minor = true,
        .delivery_minor = 301,
        .total_minor = 3101};
    struct folio sale;
    arena_reset (&w->arena);
    folio_open (&(struct service_call){.state = &w->state, .arena = &w->arena}, (struct folio_booking){.order = &order},
        &hotel, &sale);
    assert_int_equal (sale.count, 4);
    assert_int_equal (sale.postings[2].line.kind, INVOICE_LINE_KIND_DELIVERY);
    assert_int_equal (sale.postings[2].line.tax_rate, 700);
    assert_int_equal (sale.postings[2].line.amount_minor, 75);
    assert_int_equal (sale.postings[3].line.amount_minor, 226);
}

static void test_invoice__is_each_providers_own_in_a_joint_booking (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&twin, today + 10, 1, 1), world_item (&evening, today + 10, 1, 1)};
    struct id wedding = book_items (&alice, items, 2);
    struct principal bob = world_principal (101, ROLE_CUSTOMER), cook = world_principal (102, ROLE_CUSTOMER);
    world_member (w, &hotel, &cook, MEMBER_ROLE_KITCHEN);
    patch_provider (
        (struct patch_provider_request){.provider = band, .has_address = true, .address = BYTES_LITERAL ("A van")});
    assert_refused (create (&admin, &wedding), STATUS_INVALID_ARGUMENT, "SEVERAL_PROVIDERS");
    assert_refused (create (&alice, &wedding), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (create (&bob, &wedding), STATUS_NOT_FOUND, "NO_BOOKING");
    assert_int_equal (issue (&wedding).total_minor, 11000);
    assert_int_equal (create (&drummer, &wedding), STATUS_OK);
    assert_int_equal (get_of (&band, 1).total_minor, 500);

    const struct invoice_list_request of_booking = {.has_about = true, .about = wedding};
    assert_string_equal (listed (&alice, of_booking), "11");
    assert_string_equal (listed (&drummer, of_booking), "1");
    assert_string_equal (listed (&bob, of_booking), "");
    assert_int_equal (read_as (&alice, &hotel, 1), STATUS_OK);
    assert_refused (read_as (&drummer, &hotel, 1), STATUS_NOT_FOUND, "NO_INVOICE");
    assert_refused (read_as (&cook, &hotel, 1), STATUS_NOT_FOUND, "NO_INVOICE");
    assert_refused (credit (&drummer, 1), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (credit (&alice, 1), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (world_read (w, METHOD_NUMBER_INVOICE_LIST, &drummer,
                        (&(struct invoice_list_request){.has_provider = true, .provider = hotel})),
        STATUS_PERMISSION_DENIED, "NOT_YOURS");

    assert_int_equal (world_resolve (w, CANCEL, &drummer, &wedding), STATUS_OK);
    assert_int_equal (get_of (&band, 1).credited_by, 2);
    assert_false (get (1).has_credited_by);
}

static void test_invoice__lists_by_dates_and_numbers (void **state)
{
    (void) state;
    for (uint64_t i = 0; i < 9; i++) {
        struct id stay = book (&alice, &twin, today + 100 + i, 1);
        (void) issue (&stay);
        w->now_ms += i % 3 == 2 ? 2 * DAY_MS : 0;
    }
    struct invoice_list_request request = {.has_provider = true, .provider = hotel};
    assert_string_equal (listed (&desk, request), "123456789");
    request.has_first_day = true;
    request.first_day = today + 1;
    assert_string_equal (listed (&desk, request), "456789");
    request.has_last_day = true;
    request.last_day = today + 2;
    assert_string_equal (listed (&desk, request), "456");
    request.has_first_number = true;
    request.first_number = 5;
    assert_string_equal (listed (&desk, request), "56");
    request.has_provider = false;
    assert_string_equal (listed (&alice, request), "56");
    request.last_day = today;
    assert_refused (world_read (w, METHOD_NUMBER_INVOICE_LIST, &alice, &request), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
}

static void test_invoice__is_exported_after_groups_on_pages_of_any_size (void **state)
{
    (void) state;
    struct bytes login = BYTES_LITERAL ("alice");
    uint8_t cursor[PAGE_TOKEN_LEN_MAX];
    alice.id = auth_user_id (login);
    const struct id stay = book (&alice, &twin, today + 10, 1);
    const struct groups_add_request add = {.provider = hotel, .group = login, .logins = &login, .logins_count = 1};
    (void) issue (&stay);
    assert_int_equal (world_call (w, METHOD_NUMBER_GROUPS_ADD, &desk, &add), STATUS_OK);
    world_member (w, &hotel, &alice, MEMBER_ROLE_KITCHEN);
    for (uint64_t size = 1; size <= 4; size++) {
        struct export_request request = {.has_page_size = true, .page_size = size};
        size_t found = 0;
        for (int page = 0; page == 0 || request.has_page_token; page++) {
            struct export_reply reply;
            assert_true (page < 10);
            assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_EXPORT, &alice, &request), STATUS_OK);
            world_reply (w, &export_reply_type, &reply);
            found += reply.invoices_count + reply.groups_count;
            request.has_page_token = reply.has_page_token;
            if (reply.has_page_token)
                request.page_token =
                    bytes_of (memcpy (cursor, reply.page_token.data, reply.page_token.len), reply.page_token.len);
        }
        assert_int_equal (found, 2);
    }
}

static void test_invoice__is_exported_and_outlives_erasure (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 1);
    uint8_t cursor[PAGE_TOKEN_LEN_MAX];
    (void) issue (&stay);
    assert_int_equal (credit (&desk, 1), STATUS_OK);
    struct erase_request erase = {.about = hotel, .person = alice.id};
    do {
        struct erase_reply reply;
        assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_ERASE, &admin, &erase), STATUS_OK);
        world_reply (w, &erase_reply_type, &reply);
        erase.has_cursor = reply.has_cursor;
        if (reply.has_cursor)
            erase.cursor = bytes_of (memcpy (cursor, reply.cursor.data, reply.cursor.len), reply.cursor.len);
    } while (erase.has_cursor);

    struct export_request request = {.has_page_size = true, .page_size = 1};
    uint64_t number = 0;
    do {
        struct export_reply reply;
        assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_EXPORT, &alice, &request), STATUS_OK);
        world_reply (w, &export_reply_type, &reply);
        assert_true (reply.rows_count + reply.invoices_count <= 1);
        if (reply.has_invoices) {
            assert_int_equal (reply.invoices[0].number, ++number);
            assert_text (reply.invoices[0].buyer_address, "4 Mill Road");
        }
        request.has_page_token = reply.has_page_token;
        if (reply.has_page_token)
            request.page_token =
                bytes_of (memcpy (cursor, reply.page_token.data, reply.page_token.len), reply.page_token.len);
    } while (request.has_page_token);
    assert_int_equal (number, 2);
}

static void refund (const struct id *payment, uint64_t amount_minor)
{
    struct pay_get_reply reply;
    struct pay_refund_request request = {.payment = *payment, .has_amount_minor = true, .amount_minor = amount_minor};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &desk, &request), STATUS_OK);
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_GET, &admin, &(struct pay_get_request){*payment}), STATUS_OK);
    world_reply (w, &pay_get_reply_type, &reply);
    assert_true (reply.payment.has_step);
    report_done (payment, reply.payment.step.number);
}

static void test_invoice__deducts_a_goodwill_refund_at_the_rates_of_its_credit_note (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2000);
    refund (&payment, 400);
    struct invoice invoice = issue (&order);
    assert_int_equal (invoice.lines_count, 4);
    assert_text (invoice.lines[2].name, "Goodwill refund");
    assert_int_equal (invoice.lines[2].amount_minor, -100);
    assert_int_equal (invoice.lines[2].tax_rate, 700);
    assert_int_equal (invoice.lines[3].amount_minor, -300);
    assert_int_equal (invoice.lines[3].tax_rate, 1900);
    assert_int_equal (invoice.total_minor, 2400);
    assert_int_equal (invoice.paid_minor, 1600);
    assert_int_equal (invoice.due_minor, 800);
    assert_refused (create (&desk, &order), STATUS_FAILED_PRECONDITION, "ALREADY_INVOICED");
}

static struct bill bill_for (const struct id *about)
{
    struct pay_bill_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_PAY_BILL, &desk, &(struct pay_bill_request){*about}), STATUS_OK);
    world_reply (w, &pay_bill_reply_type, &reply);
    return reply.bill;
}

static void test_invoice__deducts_and_shows_a_goodwill_refund_that_is_pending (void **state)
{
    (void) state;
    struct id order = dine (1), payment = take_payment (&order, PAY_WAY_CARD, 2000);
    struct pay_refund_request request = {.payment = payment, .has_amount_minor = true, .amount_minor = 400};
    struct invoice_create_request asked = to_company (&order);
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &desk, &request), STATUS_OK);
    assert_int_equal (bill_for (&order).refunding_minor, 400);
    assert_int_equal (world_read (w, METHOD_NUMBER_INVOICE_PREVIEW, &desk, &asked), STATUS_OK);
    struct invoice pending = issue (&order);
    assert_int_equal (pending.total_minor, 2400);
    assert_int_equal (pending.paid_minor, 2000);
    assert_int_equal (pending.refunding_minor, 400);
    assert_int_equal (pending.due_minor, 800);

    report_done (&payment, 3);
    assert_false (bill_for (&order).has_refunding_minor);
    assert_int_equal (credit (&desk, 1), STATUS_OK);
    assert_false (get (2).has_refunding_minor);
    struct invoice done = issue (&order);
    assert_int_equal (done.tax_minor, pending.tax_minor);
    assert_int_equal (done.paid_minor, 1600);
    assert_false (done.has_refunding_minor);
}

static void test_invoice__shows_the_refund_for_a_shorter_stay_behind_another_pending_one (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 3), payment = take_payment (&stay, PAY_WAY_DESK, 33000);
    struct pay_refund_request request = {.payment = payment, .has_amount_minor = true, .amount_minor = 1000};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &desk, &request), STATUS_OK);
    assert_int_equal (move (&desk, &stay, &twin, today + 10, 2), STATUS_OK);
    assert_int_equal (bill_for (&stay).refunding_minor, 12000);
    struct invoice invoice = issue (&stay);
    assert_int_equal (invoice.total_minor, 21000);
    assert_int_equal (invoice.paid_minor, 33000);
    assert_int_equal (invoice.refunding_minor, 12000);
    assert_int_equal (invoice.due_minor, 0);
}

static void test_invoice__is_replaced_after_a_refund_by_one_that_deducts_it (void **state)
{
    (void) state;
    struct id stay = book (&alice, &twin, today + 10, 2), payment = take_payment (&stay, PAY_WAY_CARD, 22000);
    (void) issue (&stay);
    refund (&payment, 1100);
    assert_int_equal (get (1).credited_by, 2);
    assert_int_equal (get (3).total_minor, 20900);
    struct reserve_item items[] = {world_item (&twin, today + 10, 2, 1), world_item (&twin, today + 20, 1, 1)};
    assert_int_equal (world_move (w, &desk, &stay, items, 2), STATUS_OK);
    assert_int_equal (issue (&stay).total_minor, 11000); /* the refund was for the first invoice */
    assert_int_equal (credit (&desk, 3), STATUS_OK);
    assert_int_equal (credit (&desk, 4), STATUS_OK);
    struct invoice invoice = issue (&stay);
    assert_int_equal (invoice.total_minor, 31900);
    assert_int_equal (invoice.tax_minor, 2900);
    assert_int_equal (invoice.paid_minor, 20900);
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, books_setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_invoice__has_parties_dated_lines_subtotals_and_what_is_due),
        TEST (test_invoice__refuses_what_is_not_owed_and_missing_parties),
        TEST (test_invoice__is_corrected_by_one_credit_note_and_issued_again),
        TEST (test_invoice__is_reversed_by_a_move_but_not_by_an_addition),
        TEST (test_invoice__lists_a_later_charge_once),
        TEST (test_invoice__has_extras_and_discounts_at_their_rates),
        TEST (test_invoice__stays_open_through_the_stay_and_changes_of_the_catalogue),
        TEST (test_invoice__follows_a_late_cancellation_and_its_reinstatement),
        TEST (test_invoice__has_the_no_show_fee_in_place_of_the_stay),
        TEST (test_invoice__of_an_order_has_a_subtotal_for_each_rate),
        TEST (test_invoice__shares_a_delivery_fee_in_proportion_to_the_basket),
        TEST (test_invoice__is_each_providers_own_in_a_joint_booking),
        TEST (test_invoice__deducts_a_goodwill_refund_at_the_rates_of_its_credit_note),
        TEST (test_invoice__deducts_and_shows_a_goodwill_refund_that_is_pending),
        TEST (test_invoice__shows_the_refund_for_a_shorter_stay_behind_another_pending_one),
        TEST (test_invoice__is_replaced_after_a_refund_by_one_that_deducts_it),
        TEST (test_invoice__lists_by_dates_and_numbers),
        TEST (test_invoice__is_exported_and_outlives_erasure),
        TEST (test_invoice__is_exported_after_groups_on_pages_of_any_size),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
