/* Reports: their definitions, their pages, and their cost. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/billing/report/report.h"
#include "node/services/ordering/order/order_lookup.h"
#include "test/support/books_rig.h"
#include "test/support/desk_cost.h"

#define OCCUPANCY METHOD_NUMBER_REPORT_OCCUPANCY
#define SALES METHOD_NUMBER_REPORT_SALES
#define TAKINGS METHOD_NUMBER_REPORT_TAKINGS

static size_t pages, page_reads_max, all_reads;

/* Reads all pages, and joins their days in the reply. It is valid until the next report; the names of its days are not. */
static void read_report (uint32_t number, void *request, void *reply)
{
    static uint8_t token[REPORT_TOKEN_LEN_MAX];
    static uint64_t days[65536];
    const struct method *method = method_by_number (number);
    const struct codec_field *in = codec_field_by_name (method->request, BYTES_LITERAL ("page_token")),
                             *list = &method->reply->fields[0], *out = &method->reply->fields[2];
    const struct state_ops *plain = w->state.ops;
    struct state_ops counted = *plain;
    uint8_t *asked = request, *answer = reply;
    size_t count = 0, *page_count = (size_t *) (answer + list->count_offset);
    counted.get = counted_get;
    counted.scan = counted_scan;
    w->state.ops = &counted;
    pages = page_reads_max = all_reads = 0;
    do {
        rows_read = 0;
        assert_int_equal (world_read (w, number, &desk, request), STATUS_OK);
        world_reply (w, method->reply, reply);
        pages++;
        all_reads += rows_read;
        page_reads_max = rows_read > page_reads_max ? rows_read : page_reads_max;
        assert_true ((count + *page_count) * list->element_size <= sizeof days);
        if (*page_count > 0)
            memcpy ((uint8_t *) days + count * list->element_size, *(void **) (answer + list->offset),
                *page_count * list->element_size);
        count += *page_count;
        struct bytes next = *(struct bytes *) (answer + out->offset);
        asked[in->has_offset] = answer[out->has_offset];
        if (next.len > 0) {
            assert_int_equal (*(size_t *) (answer + method->reply->fields[1].count_offset), 0);
            *(struct bytes *) (asked + in->offset) = bytes_of (memcpy (token, next.data, next.len), next.len);
        }
    } while (asked[in->has_offset]);
    w->state.ops = plain;
    *(void **) (answer + list->offset) = days;
    *page_count = count;
}

static struct report_occupancy_reply occupancy (uint64_t first_day, uint64_t last_day, bool by_offer)
{
    struct report_bookings_request request = {hotel, first_day, last_day, .has_by_offer = true, .by_offer = by_offer};
    struct report_occupancy_reply reply;
    read_report (OCCUPANCY, &request, &reply);
    return reply;
}

static struct report_sales_reply sales (uint64_t first_day, uint64_t last_day, bool by_offer)
{
    struct report_sales_request request = {hotel, first_day, last_day, .has_by_offer = true, .by_offer = by_offer};
    struct report_sales_reply reply;
    read_report (SALES, &request, &reply);
    return reply;
}

static struct id put (struct put_offer_request request)
{
    return world_put_offer (w, &request);
}

static void test_report__counts_revenue_on_the_night_slept_without_tax (void **state)
{
    (void) state;
    (void) book (&alice, &twin, today + 6, 4); /* it spans two windows */
    patch_offer ((struct patch_offer_request){.offer = twin, .has_price_minor = true, .price_minor = 16500});
    (void) book (&alice, &twin, today + 8, 1);
    (void) book (&alice, &evening, today + 8, 1);
    (void) world_take (w, &alice, RESERVE_MODE_HOLD, &twin, today + 8, 1);
    struct id cancelled = book (&alice, &twin, today + 8, 1);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &cancelled), STATUS_OK);

    struct report_occupancy_reply report = occupancy (today, today + 8, false);
    assert_int_equal (report.days_count, 9);
    assert_false (report.days[0].has_adr_minor);
    assert_int_equal (report.days[8].day, today + 8);
    assert_int_equal (report.days[8].occupancy, 5000);
    assert_int_equal (report.days[8].adr_minor, 12500);
    assert_int_equal (report.totals_count, 1);
    assert_int_equal (report.totals[0].available, 36);
    assert_int_equal (report.totals[0].sold, 4);
    assert_int_equal (report.totals[0].revenue_minor, 45000);
    assert_int_equal (report.totals[0].occupancy, 1111);
    assert_int_equal (report.totals[0].adr_minor, 11250);
    assert_int_equal (report.totals[0].revpar_minor, 1250);
}

static void test_report__has_revenue_after_discounts_and_without_extras (void **state)
{
    (void) state;
    (void) book_with_breakfast_and_code (today + 1);
    struct report_occupancy_reply report = occupancy (today, today + 1, false);
    assert_int_equal (report.totals[0].revenue_minor, 9000);
}

static void test_report__does_not_count_a_blocked_room_as_available (void **state)
{
    (void) state;
    struct new_unit rooms[] = {{.name = BYTES_LITERAL ("1")}, {.name = BYTES_LITERAL ("2")}};
    struct units_add_request named = {.offer = twin, .units = rooms, .units_count = 2};
    struct units_block_request block = {
        .offer = twin, .unit = rooms[0].name, .first = today + 1, .reason = BYTES_LITERAL ("Leak")};
    patch_offer ((struct patch_offer_request){.offer = twin, .has_capacity = true, .capacity = 2});
    assert_int_equal (world_call (w, METHOD_NUMBER_UNITS_ADD, &admin, &named), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_UNITS_BLOCK, &admin, &block), STATUS_OK);
    (void) book (&alice, &twin, today, 2);
    struct report_occupancy_reply report = occupancy (today, today + 1, false);
    assert_int_equal (report.days[0].occupancy, 5000);
    assert_int_equal (report.days[1].occupancy, 10000);
}

static void test_report__leaves_out_no_shows_and_nights_after_a_check_out (void **state)
{
    (void) state;
    struct id absent = book (&alice, &twin, today, 2), early = book (&alice, &twin, today, 3);
    assert_int_equal (attend (NO_SHOW, &desk, &absent), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &early), STATUS_OK);
    w->now_ms += DAY_MS;
    assert_int_equal (attend (CHECK_OUT, &desk, &early), STATUS_OK);
    struct report_occupancy_row total = occupancy (today, today + 2, false).totals[0];
    assert_int_equal (total.sold, 1);
    assert_int_equal (total.no_shows, 2);
    assert_int_equal (total.revenue_minor, 30000); /* all three are owed, as in the accounting lines */
    assert_int_equal (occupancy (today + 1, today + 1, false).totals[0].revenue_minor, 20000);
    assert_int_equal (attend (UNDO, &desk, &early), STATUS_OK);
    assert_int_equal (occupancy (today, today + 2, false).totals[0].sold, 3);
}

static void test_report__counts_each_room_once_and_only_while_it_is_for_sale (void **state)
{
    (void) state;
    struct put_offer_request request = twin_request ();
    request.policy = (struct policy){.has_overbooking = true, .overbooking = 2};
    request.capacity = 1;
    struct id attic = put (request);
    (void) world_take (w, &alice, RESERVE_MODE_BOOK, &attic, today, 3);
    assert_int_equal (occupancy (today, today, false).totals[0].available, 5);
    struct report_occupancy_reply report = occupancy (today, today, true);
    assert_int_equal (report.totals_count, 4);
    assert_true (id_equal (&report.totals[3].offer, &attic));
    assert_int_equal (report.totals[3].occupancy, 30000);

    request = twin_request (); /* the twin rooms again, for single use */
    request.has_quota = true;
    request.quota = twin;
    (void) put (request);
    assert_int_equal (occupancy (today, today, false).totals[0].available, 5);
    request = nights_request (&hotel, 6);
    request.kind = OFFER_KIND_QUOTA;
    struct id wing = put (request);
    for (int i = 0; i < 2; i++) {
        request = twin_request ();
        request.has_quota = true;
        request.quota = wing;
        (void) put (request);
    }
    assert_int_equal (occupancy (today, today, false).totals[0].available, 11);

    patch_offer ((struct patch_offer_request){.offer = attic, .has_state = true, .state = OFFER_STATE_CLOSED});
    report = occupancy (today - 1, today + 1, false);
    assert_int_equal (report.days[0].available, 11);
    assert_int_equal (report.days[1].available, 11);
    assert_int_equal (report.days[2].available, 10);
}

static void test_report__never_mixes_currencies (void **state)
{
    (void) state;
    struct put_offer_request request = twin_request ();
    request.currency = BYTES_LITERAL ("JPY");
    struct id tatami = put (request);
    (void) book (&alice, &tatami, today, 2);
    (void) book (&alice, &twin, today, 1);
    struct report_occupancy_reply report = occupancy (today, today + 1, false);
    assert_int_equal (report.totals_count, 2);
    assert_text (report.totals[1].currency, "JPY");
    assert_int_equal (report.totals[0].revenue_minor, 10000);
    assert_int_equal (report.totals[1].revenue_minor, 20000);
    assert_int_equal (report.totals[1].decimals, 0);
}

static struct id seat (const struct id *table, uint64_t hour, uint64_t people)
{
    struct reserve_item items[] = {world_item (table, hour, 1, 1), world_item (table, hour + 1, 1, 1)};
    items[0].has_people = items[1].has_people = people > 0;
    items[0].people = items[1].people = people;
    return book_items (&desk, items, 2);
}

static void test_report__counts_a_party_once_on_its_local_day (void **state)
{
    (void) state;
    struct id table = hours (&hotel, 10);
    patch_offer ((struct patch_offer_request){.offer = table, .has_kind = true, .kind = OFFER_KIND_TABLE});
    patch_provider ((struct patch_provider_request){
        .provider = hotel, .has_zone = true, .zone = {.name = BYTES_LITERAL ("Asia/Tokyo"), .offset_s = 9 * 3600}});
    (void) seat (&table, today * 24 + 14, 4); /* 23:00 to 01:00 */
    (void) seat (&table, today * 24 + 15, 2);
    (void) seat (&table, today * 24 + 15, 0);
    struct id absent = seat (&table, today * 24 + 10, 6);
    assert_int_equal (attend (NO_SHOW, &desk, &absent), STATUS_OK);
    struct report_covers_reply report;
    read_report (METHOD_NUMBER_REPORT_COVERS, &(struct report_bookings_request){hotel, today - 3, today + 3}, &report);
    assert_int_equal (report.days_count, 2);
    assert_int_equal (report.days[0].covers, 4);
    assert_int_equal (report.days[0].no_show_covers, 6);
    assert_int_equal (report.days[1].day, today + 1);
    assert_int_equal (report.days[1].parties_without_size, 1);
    assert_int_equal (report.totals[0].parties, 3);
    assert_int_equal (report.totals[0].covers, 6);
    assert_int_equal (report.totals[0].no_shows, 1);

    struct id called_off = seat (&table, today * 24 + 16, 3);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &called_off), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &absent), STATUS_OK);
    read_report (METHOD_NUMBER_REPORT_COVERS, &(struct report_bookings_request){hotel, today - 3, today + 3}, &report);
    assert_int_equal (report.totals[0].parties, 3);
    assert_int_equal (report.totals[0].no_show_covers, 6);
}

static void test_report__has_sales_by_dish_at_the_rates_they_were_sold_with (void **state)
{
    (void) state;
    (void) dine (3);
    (void) place (5);
    struct id cancelled = dine (7);
    advance (&cancelled, ORDER_EVENT_KIND_CANCEL);
    w->now_ms += DAY_MS;
    patch_offer ((struct patch_offer_request){.offer = soup, .has_tax_rate = true, .tax_rate = 0});
    (void) dine (1);
    struct report_sales_reply report = sales (today, today + 1, true);
    assert_int_equal (report.days_count, 4);
    assert_text (report.totals[0].name, "Soup");
    assert_int_equal (report.totals[0].quantity, 4);
    assert_int_equal (report.totals[0].amount_minor, 2800);
    assert_int_equal (report.totals[0].tax_minor, 137);
    report = sales (today + 1, today + 1, false);
    assert_int_equal (report.totals[0].orders, 1);
    assert_int_equal (report.totals[0].net_minor, 2800 - 335);
}

static void test_report__includes_orders_from_before_the_upgrade (void **state)
{
    (void) state;
    (void) books_setup_under (RULES_2);
    w->unchecked = true;
    for (size_t i = 0; i < ORDER_LOOKUP_BACKFILL_ROWS + 10; i++)
        (void) dine (1);
    world_raise (w, RULES_3);
    w->unchecked = false;
    (void) dine (1);
    while (!order_lookup_is_complete (&w->state)) {
        assert_refused (world_read (w, SALES, &desk, (&(struct report_sales_request){hotel, today, today})),
            STATUS_UNIMPLEMENTED, "UPGRADE_PENDING");
        assert_true (world_tick (w));
    }
    assert_int_equal (sales (today, today, false).totals[0].orders, ORDER_LOOKUP_BACKFILL_ROWS + 11);
}

static void test_report__has_takings_by_day_method_and_rate (void **state)
{
    (void) state;
    struct id before = dine (1), stay = book (&alice, &twin, today + 10, 1), order = dine (3);
    (void) take_payment (&before, PAY_WAY_DESK, 2800);
    w->now_ms += DAY_MS;
    struct id card = take_payment (&stay, PAY_WAY_CARD, 11000);
    (void) take_payment (&order, PAY_WAY_DESK, 4200);
    w->now_ms += 2 * DAY_MS;
    struct pay_refund_request refund = {.payment = card, .has_amount_minor = true, .amount_minor = 1100};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &desk, &refund), STATUS_OK);
    report_done (&card, 3);

    struct report_takings_request request = {hotel, today + 1, today + 5};
    struct report_takings_reply report;
    read_report (TAKINGS, &request, &report);
    assert_int_equal (report.days_count, 2);
    assert_int_equal (report.days[0].captured_minor, 15200);
    assert_int_equal (report.days[1].day, today + 3);
    assert_int_equal (report.days[1].amount_minor, -1100);
    assert_int_equal (report.totals[0].tax_minor, 900 + 137 + 335);
    request.has_by_way = request.by_way = request.has_by_tax_rate = request.by_tax_rate = true;
    read_report (TAKINGS, &request, &report);
    assert_int_equal (report.totals_count, 3);
    assert_int_equal (report.totals[1].tax_rate, 1900);
    assert_int_equal (report.totals[2].way, PAY_WAY_CARD);
    assert_int_equal (report.totals[2].net_minor, 9000);
}

static void test_report__shows_the_card_terminal_apart_from_cash (void **state)
{
    (void) state;
    struct id cash = dine (1), order = dine (3);
    (void) take_payment (&cash, PAY_WAY_DESK, 2800);
    struct pay_create_request pay = {.payment = world_id (w),
        .about = order,
        .way = PAY_WAY_CARD,
        .has_tender = true,
        .tender = PAY_TENDER_TERMINAL};
    assert_refused (world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, &pay), STATUS_INVALID_ARGUMENT, "BAD_WAY");
    pay.way = PAY_WAY_DESK;
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, &pay), STATUS_OK);
    report_done (&pay.payment, 1);
    report_done (&pay.payment, 2);

    struct report_takings_request request = {hotel, today, today, .has_by_way = true, .by_way = true};
    struct report_takings_reply report;
    read_report (TAKINGS, &request, &report);
    assert_int_equal (report.totals_count, 2);
    assert_false (report.totals[0].has_tender);
    assert_int_equal (report.totals[0].amount_minor, 2800);
    assert_true (report.totals[1].tender == PAY_TENDER_TERMINAL && report.totals[1].way == PAY_WAY_DESK);
    assert_int_equal (report.totals[1].amount_minor, 4200);
}

static enum status pay_at_desk (const struct id *about, uint64_t tender, uint64_t amount_minor, struct id *payment)
{
    struct pay_create_request pay = {.payment = *payment = world_id (w),
        .about = *about,
        .way = PAY_WAY_DESK,
        .has_amount_minor = true,
        .amount_minor = amount_minor,
        .has_tender = true,
        .tender = tender};
    enum status status = world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, &pay);
    for (uint64_t step = 1; status == STATUS_OK && step <= 2; step++)
        report_done (payment, step);
    return status;
}

static void test_report__has_transfers_apart_and_leaves_out_what_was_paid_before_an_import (void **state)
{
    (void) state;
    struct reserve_item item = world_item (&twin, today + 10, 2, 1);
    struct reserve_create_request import = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_imported = true,
        .imported = true};
    struct id ordinary = book (&alice, &twin, today + 10, 1), earlier, payment;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &desk, &import), STATUS_OK);
    assert_refused (pay_at_desk (&ordinary, PAY_TENDER_IMPORTED, 500, &payment), STATUS_INVALID_ARGUMENT, "BAD_WAY");
    assert_int_equal (pay_at_desk (&import.reservation, PAY_TENDER_IMPORTED, 11000, &earlier), STATUS_OK);
    assert_int_equal (world_reservation (w, &import.reservation).due_minor, 11000);
    struct report_takings_request request = {hotel, today, today, .has_by_way = true, .by_way = true};
    struct report_takings_reply report;
    read_report (TAKINGS, &request, &report);
    assert_int_equal (report.totals_count, 0);

    assert_int_equal (pay_at_desk (&import.reservation, PAY_TENDER_CASH, 3000, &payment), STATUS_OK);
    assert_int_equal (pay_at_desk (&import.reservation, PAY_TENDER_TRANSFER, 8000, &payment), STATUS_OK);
    (void) take_payment (&ordinary, PAY_WAY_DESK, 500);
    struct pay_refund_request refund = {.payment = earlier, .has_amount_minor = true, .amount_minor = 1100};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_REFUND, &desk, &refund), STATUS_OK);
    struct pay_resolve_request handed_back = {.payment = earlier, .step = 3, .has_by_hand = true, .by_hand = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_RESOLVE, &desk, &handed_back), STATUS_OK);
    read_report (TAKINGS, &request, &report);
    assert_int_equal (report.totals_count, 3);
    assert_false (report.totals[0].has_tender);
    assert_int_equal (report.totals[0].amount_minor, 3500);
    assert_int_equal (report.totals[1].tender, PAY_TENDER_TRANSFER);
    assert_int_equal (report.totals[1].amount_minor, 8000);
    assert_int_equal (report.totals[2].tender, PAY_TENDER_IMPORTED);
    assert_int_equal (report.totals[2].amount_minor, -1100);
}

static void test_report__keeps_a_no_show_whose_room_was_freed (void **state)
{
    (void) state;
    struct id absent = book (&alice, &twin, today, 2), undone = book (&alice, &twin, today, 3);
    assert_int_equal (attend (NO_SHOW, &desk, &absent), STATUS_OK);
    assert_int_equal (attend (NO_SHOW, &desk, &undone), STATUS_OK);
    assert_int_equal (attend (UNDO, &desk, &undone), STATUS_OK);
    assert_int_equal (world_resolve (w, CANCEL, &desk, &absent), STATUS_OK);
    assert_int_equal (world_resolve (w, CANCEL, &desk, &undone), STATUS_OK);
    struct report_occupancy_row total = occupancy (today, today + 2, false).totals[0];
    assert_int_equal (total.no_shows, 2);
    assert_int_equal (total.sold, 0);
    assert_int_equal (total.revenue_minor, 0);
    assert_int_equal (attend (METHOD_NUMBER_RESERVE_REINSTATE, &desk, &absent), STATUS_OK);
    total = occupancy (today, today + 2, false).totals[0];
    assert_int_equal (total.no_shows, 0);
    assert_int_equal (total.sold, 2);
}

static void test_report__reads_a_year_of_150_rooms_in_bounded_pages (void **state)
{
    (void) state;
    w->unchecked = true;
    patch_offer ((struct patch_offer_request){.offer = twin, .has_capacity = true, .capacity = 150});
    (void) occupancy (today + 400, today + 406, false);
    size_t week_reads = all_reads;
    for (uint64_t i = 0; i < 150; i++)
        for (uint64_t night = 0, nights_count = 1 + i % 6; night < 365; night += nights_count)
            (void) book (&desk, &twin, today - 400 + night, nights_count);
    struct report_occupancy_reply report = occupancy (today - 400, today - 36, false);
    print_message ("a year: %zu pages, %zu rows read, at most %zu for a page\n", pages, all_reads, page_reads_max);
    assert_int_equal (report.days_count, 365);
    assert_int_equal (report.totals[0].sold, 150 * 365);
    assert_int_equal (report.totals[0].occupancy, 10000);
    assert_int_equal (report.totals[0].adr_minor, 10000);
    assert_true (page_reads_max < (size_t) 4 * REPORT_STEPS_MAX);
    (void) occupancy (today + 400, today + 406, false);
    assert_int_equal (all_reads, week_reads); /* the history costs nothing */
}

static void test_report__goes_on_within_a_day_that_is_larger_than_a_page (void **state)
{
    (void) state;
    const size_t count = REPORT_STEPS_MAX + 100;
    w->unchecked = true;
    patch_offer ((struct patch_offer_request){.offer = twin, .has_capacity = true, .capacity = count});
    for (size_t i = 0; i < count; i++) {
        struct id order = dine (1);
        (void) take_payment (&order, PAY_WAY_CARD, 2800);
        (void) book (&desk, &twin, today, 1);
    }
    struct report_occupancy_reply nights_report = occupancy (today, today + 1, false);
    assert_int_equal (pages, 2);
    assert_int_equal (nights_report.days_count, 2);
    assert_int_equal (nights_report.days[0].sold, count);
    assert_int_equal (nights_report.days[0].available, count);
    struct report_sales_reply sold = sales (today, today + 1, true);
    assert_int_equal (pages, 2);
    assert_int_equal (sold.days_count, 2);
    assert_int_equal (sold.days[1].quantity, count);
    struct report_takings_reply taken;
    read_report (TAKINGS, &(struct report_takings_request){hotel, today, today + 1}, &taken);
    assert_int_equal (pages, 2);
    assert_int_equal (taken.days_count, 1);
    assert_int_equal (taken.totals[0].captured_minor, count * 2800);
}

static void test_report__refuses_bad_ranges_tokens_and_strangers (void **state)
{
    (void) state;
    struct report_bookings_request request = {hotel, today, today - 1};
    struct report_occupancy_reply first;
    uint8_t token[512];
    assert_refused (world_read (w, OCCUPANCY, &desk, &request), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    request.last_day = today + REPORT_DAYS_MAX;
    assert_refused (world_read (w, OCCUPANCY, &desk, &request), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    request.last_day--;
    assert_refused (world_read (w, OCCUPANCY, &alice, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_read (w, OCCUPANCY, &desk, &request), STATUS_OK);
    world_reply (w, &report_occupancy_reply_type, &first);
    assert_in_range (first.page_token.len, 1, sizeof token);
    request.has_page_token = true;
    request.page_token = bytes_of (memcpy (token, first.page_token.data, first.page_token.len), first.page_token.len);
    assert_int_equal (world_read (w, OCCUPANCY, &desk, &request), STATUS_OK);
    assert_refused (world_read (w, OCCUPANCY, &drummer, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (
        world_read (w, METHOD_NUMBER_REPORT_COVERS, &desk, &request), STATUS_INVALID_ARGUMENT, "INVALID_PAGE_TOKEN");
    request.has_by_offer = request.by_offer = true;
    assert_refused (world_read (w, OCCUPANCY, &desk, &request), STATUS_INVALID_ARGUMENT, "INVALID_PAGE_TOKEN");
    request.by_offer = false;
    token[request.page_token.len - 1]++;
    assert_refused (world_read (w, OCCUPANCY, &desk, &request), STATUS_INVALID_ARGUMENT, "INVALID_PAGE_TOKEN");
    request.provider = twin;
    assert_refused (world_read (w, OCCUPANCY, &admin, &request), STATUS_NOT_FOUND, "NO_PROVIDER");
}

static void test_report__holds_the_most_offers_and_refuses_more (void **state)
{
    (void) state;
    char name[NAME_TEXT_LEN_MAX];
    memset (name, 'x', sizeof name);
    w->unchecked = true;
    for (size_t i = 3; i < REPORT_CELLS_MAX; i++) {
        struct put_offer_request request = twin_request ();
        request.name = bytes_of (name, sizeof name);
        (void) put (request);
    }
    struct report_occupancy_reply report = occupancy (today, today + 1, true);
    assert_int_equal (report.days_count, 2 * REPORT_CELLS_MAX);
    assert_int_equal (report.totals_count, REPORT_CELLS_MAX);
    (void) put (twin_request ());
    assert_refused (world_read (w, OCCUPANCY, &desk, (&(struct report_bookings_request){hotel, today, today})),
        STATUS_FAILED_PRECONDITION, "REPORT_TOO_LARGE");
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, books_setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_report__counts_revenue_on_the_night_slept_without_tax),
        TEST (test_report__has_revenue_after_discounts_and_without_extras),
        TEST (test_report__does_not_count_a_blocked_room_as_available),
        TEST (test_report__leaves_out_no_shows_and_nights_after_a_check_out),
        TEST (test_report__counts_each_room_once_and_only_while_it_is_for_sale),
        TEST (test_report__never_mixes_currencies),
        TEST (test_report__counts_a_party_once_on_its_local_day),
        TEST (test_report__has_sales_by_dish_at_the_rates_they_were_sold_with),
        cmocka_unit_test_teardown (test_report__includes_orders_from_before_the_upgrade, teardown),
        TEST (test_report__has_takings_by_day_method_and_rate),
        TEST (test_report__shows_the_card_terminal_apart_from_cash),
        TEST (test_report__has_transfers_apart_and_leaves_out_what_was_paid_before_an_import),
        TEST (test_report__keeps_a_no_show_whose_room_was_freed),
        TEST (test_report__reads_a_year_of_150_rooms_in_bounded_pages),
        TEST (test_report__goes_on_within_a_day_that_is_larger_than_a_page),
        TEST (test_report__refuses_bad_ranges_tokens_and_strangers),
        TEST (test_report__holds_the_most_offers_and_refuses_more),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
