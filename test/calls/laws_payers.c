/* Whose money it is: what the desk does about it, and the laws L21 to L23. */
#include "test/calls/laws.h"

#include <time.h>

#include "node/services/booking/stay/reserve_record.h"
#include "node/services/base/amount.h"
#include "schemas/generated/report.h"
#include "schemas/generated/till.h"

#define SET(field, value) .has_##field = true, .field = (value)
#define DO(name, type, ...) laws_account_call (story, METHOD_NUMBER_##name, &(struct type##_request){__VA_ARGS__})

bool laws_payers_have_ids (const struct laws_account *story)
{
    return services_rules (&calls_shard_of (story->world, &story->id)->rows) >= RULES_6;
}

static const struct pay_bill_reply *bill_for (struct laws_account *story, struct id about)
{
    return DO (PAY_BILL, pay_bill, .about = about, SET (with_lines, true));
}

/* ---- actions */

static void transfer (struct laws_account *story)
{
    struct calls_world *world = story->world;
    const bool leaves = calls_chance (world, 50);
    struct pay_transfer_request request = {.about = leaves ? story->id : story->previous,
        .target = leaves ? story->previous : story->id,
        SET (source, TRANSFER_SOURCE_CREDIT + calls_below (world, 4))};
    if (id_hash (&story->previous) != id_hash (&story->id))
        return;
    const struct pay_bill_reply *bill = bill_for (story, request.about);
    request.has_payment = request.source == TRANSFER_SOURCE_PAYMENT && bill != NULL && bill->payments_count > 0;
    if (request.has_payment)
        request.payment = bill->payments[calls_below (world, bill->payments_count)].payment;
    request.has_amount_minor = calls_chance (world, 40);
    request.amount_minor = 1 + calls_below (world, 3000);
    (void) laws_account_call (story, METHOD_NUMBER_PAY_TRANSFER, &request);
}

static void pay_for_line (struct laws_account *story, const struct bill_line *line)
{
    const struct id payment = calls_new_id (story->world, id_hash (&story->id));
    const struct pay_reply *reply =
        DO (PAY_CREATE, pay_create, .payment = payment, .about = story->id, .way = PAY_WAY_DESK,
            SET (payer_id, line->payer_id), SET (bill_lines, (uint64_t[]){line->number}), .bill_lines_count = 1);
    story->till_minor += reply != NULL ? (int64_t) line->due_minor : 0;
}

static void invoice_share (struct laws_account *story, const struct pay_bill_reply *bill)
{
    struct invoice_share share = {.line = 1 + calls_below (story->world, 2), .quantity = 1};
    share.has_quantity = calls_chance (story->world, 50);
    share.has_amount_minor = !share.has_quantity;
    share.amount_minor = 1 + calls_below (story->world, 9000);
    const size_t named = bill->payments_count > 0 && calls_chance (story->world, 50);
    (void) DO (INVOICE_CREATE, invoice_create, .about = story->id, SET (buyer_name, BYTES_LITERAL ("Acme")),
        SET (separate, true), SET (shares, &share), .shares_count = 1,
        SET (payments, named > 0 ? &bill->payments->payment : NULL), .payments_count = named);
}

/* A dispute, or a refund in the processor's dashboard. */
static void take_from_card (struct laws_account *story)
{
    struct calls_world *world = story->world;
    const struct payment *card =
        calls_load (world, TABLE_PAYMENT, &story->cards[calls_below (world, story->cards_count)]);
    const uint64_t kind = calls_chance (world, 50) ? REVERSAL_KIND_REFUND : REVERSAL_KIND_DISPUTE;
    if (card != NULL && card->captured_minor > 0)
        (void) DO (PAY_RECONCILE, pay_reconcile, card->payment, card->version, kind, BYTES_LITERAL ("dp_1"),
            1 + calls_below (world, card->captured_minor),
            SET (returned, card->reversals_count > 0 && card->reversals->kind == REVERSAL_KIND_DISPUTE));
}

void laws_payers_act (struct laws_account *story)
{
    if (!laws_payers_have_ids (story))
        return;
    const struct pay_bill_reply *bill = laws_account_bill (story);
    const uint64_t choice = calls_below (story->world, 8), any = calls_below (story->world, 3600);
    if (choice == 0 && bill->payments_count > 0)
        (void) DO (
            PAY_CORRECT, pay_correct, bill->payments[any % bill->payments_count].payment, PAY_TENDER_CASH + any / 1200);
    else if (choice == 1)
        (void) DO (PAY_WRITE_OFF, pay_write_off, .about = story->id,
            SET (payer_id, bill->payers[any % bill->payers_count].payer_id), .has_amount_minor = any > 1800,
            .amount_minor = any);
    else if (choice == 2 && bill->lines_count > 0)
        pay_for_line (story, &bill->lines[any % bill->lines_count]);
    else if (choice == 3)
        invoice_share (story, bill);
    else if (choice == 4 && story->cards_count > 0)
        take_from_card (story);
    else
        transfer (story);
}

/* ---- laws */

static int64_t paid_for (const struct pay_bill_reply *bill, uint64_t payer)
{
    int64_t sum = 0;
    for (size_t i = 0; i < bill->lines_count; i++)
        sum += bill->lines[i].payer_id == payer ? (int64_t) bill->lines[i].paid_minor : 0;
    return sum;
}

void laws_payers_try_invoice (struct laws_account *story)
{
    const struct invoice_list_reply *list = laws_account_invoices (story);
    const struct id provider = story->hotels.providers[0];
    if (!laws_payers_have_ids (story))
        return;
    const struct pay_bill_reply *was = laws_account_bill (story);
    if (list->invoices_count > 0 &&
        DO (INVOICE_CREDIT, invoice_credit, provider, list->invoices[list->invoices_count - 1].number) != NULL &&
        !story->has_code)
        for (size_t i = 0; i < was->payers_count; i++)
            laws_expect_equal (LAW_21, "a payer's money after a credit note",
                paid_for (laws_account_bill (story), was->payers[i].payer_id), paid_for (was, was->payers[i].payer_id));
    const struct invoice_reply *issued =
        DO (INVOICE_CREATE, invoice_create, .about = story->id, SET (buyer_name, BYTES_LITERAL ("Newcomer")),
            SET (separate, true), .has_payments = calls_chance (story->world, 50));
    if (issued == NULL || issued->has_warning)
        return;
    const struct invoice_get_reply *got = DO (INVOICE_GET, invoice_get, provider, issued->number);
    laws_expect_equal (LAW_21, "what others have paid of a newcomer's invoice",
        paid_for (laws_account_bill (story), got->invoice.payer_id), 0);
}

void laws_payers_try_pool (struct laws_account *story)
{
    const struct invoice_reply *issued =
        laws_payers_have_ids (story)
            ? DO (INVOICE_CREATE, invoice_create, .about = story->id, SET (buyer_name, BYTES_LITERAL ("Ann")),
                  SET (also, &story->previous), .also_count = 1)
            : NULL;
    if (issued == NULL)
        return;
    const struct invoice_get_reply *got = DO (INVOICE_GET, invoice_get, issued->provider, issued->number);
    laws_expect (LAW_22, "what is unpaid of a new invoice", 0, (int64_t) got->invoice.unpaid_minor,
        (int64_t) got->invoice.due_minor);
    (void) DO (PAY_CREATE, pay_create, .payment = calls_new_id (story->world, id_hash (&story->id)), .about = story->id,
        .way = PAY_WAY_DESK, SET (advance, true),
        SET (amount_minor, 1000 + bill_for (story, story->id)->bill.due_minor));
    got = DO (INVOICE_GET, invoice_get, issued->provider, issued->number);
    const uint64_t credit =
        bill_for (story, story->id)->payers->credit_minor + bill_for (story, story->previous)->payers->credit_minor;
    laws_expect_equal (
        LAW_22, "the credit beside an unpaid invoice", (int64_t) amount_min (credit, got->invoice.unpaid_minor), 0);
}

/* Some of the money that has moved to the booking is refunded, and perhaps handed back. */
static void refund_moved (struct laws_account *story, const struct id *source)
{
    const struct pay_bill_reply *bill = laws_account_bill (story);
    for (size_t i = 0; i < bill->payments_count; i++) {
        const struct payment *moved = &bill->payments[i];
        const struct pay_reply *reply =
            id_equal (&moved->moved_payment, source)
                ? DO (PAY_REFUND, pay_refund, moved->payment,
                      SET (amount_minor, 1 + calls_below (story->world, moved->amount_minor)))
                : NULL;
        if (reply == NULL || calls_chance (story->world, 50))
            continue;
        const struct payment *refunding = calls_load (story->world, TABLE_PAYMENT, &moved->payment);
        (void) DO (PAY_RESOLVE, pay_resolve, moved->payment, refunding->step.number, SET (by_hand, true));
    }
}

/* A table's deposit of 40.00 is deducted, and turns out never to have come. */
void laws_payers_try_deposit (struct laws_account *story)
{
    struct calls_world *world = story->world;
    const uint64_t hash = id_hash (&story->id), hour = world->now_ms / CALLS_DAY_MS * 24 + 48;
    const struct id tables = calls_new_id (world, hash), table = calls_new_id (world, hash),
                    payment = calls_new_id (world, hash);
    const uint64_t due_minor = laws_account_bill (story)->bill.due_minor;
    if (!laws_payers_have_ids (story))
        return;
    (void) DO (CATALOG_PUT_OFFER, put_offer, .offer = tables, .provider = story->hotels.providers[0],
        .kind = OFFER_KIND_TABLE, .name = BYTES_LITERAL ("Table"), .currency = BYTES_LITERAL ("GBP"),
        SET (bucket_kind, BUCKET_KIND_HOUR), .first_bucket = hour, .last_bucket = hour + 9, .capacity = 1,
        SET (people, 4), .has_party_price = true, .party_price = {.least_people = 2, .person_minor = 1000});
    (void) DO (RESERVE_CREATE, reserve_create, .reservation = table, .mode = RESERVE_MODE_BOOK,
        .items = &(struct reserve_item){tables, hour, SET (people, 4)}, .items_count = 1);
    (void) DO (PAY_CREATE, pay_create, .payment = payment, .about = table, .way = PAY_WAY_DESK);
    const struct pay_amount_reply *moved = DO (PAY_TRANSFER, pay_transfer, table, story->id,
        SET (source, TRANSFER_SOURCE_DEPOSIT), SET (amount_minor, 1 + calls_below (world, 4000)));
    if (calls_chance (world, 50))
        refund_moved (story, &payment);
    (void) DO (PAY_REVERSE, pay_cancel, payment, SET (with_refunds, true));
    laws_expect_equal (LAW_18, "what is due for the table", (int64_t) bill_for (story, table)->bill.due_minor,
        4000 - (moved != NULL ? (int64_t) moved->amount_minor : 0));
    laws_expect_equal (LAW_18, "the amount due without the deposit",
        (int64_t) laws_account_bill (story)->bill.due_minor, (int64_t) due_minor);
}

/* A hotel leaves a booking with the ferry, in the ferry's shard or in another. */
void laws_payers_try_withdrawal (struct laws_account *story)
{
    struct calls_world *world = story->world;
    const uint64_t night = world->now_ms / CALLS_DAY_MS + 20, hotel = calls_below (world, 2),
                   paid = 1 + calls_below (world, 9000);
    const struct id whole = calls_new_id (world, id_hash (&story->hotels.ferry));
    struct reserve_item items[] = {
        {story->hotels.ferry, night}, {story->hotels.rooms[hotel][0], night, SET (adults, 1)}};
    if (!laws_payers_have_ids (story) ||
        laws_call (world, &world->people[LAWS_GUEST], METHOD_NUMBER_RESERVE_CREATE,
            &(struct reserve_create_request){
                .reservation = whole, .mode = RESERVE_MODE_BOOK, .items = items, .items_count = 2}) == NULL)
        return;
    const struct reservation *stored = calls_load (world, TABLE_RESERVATION, &whole);
    story->id = stored->parts_count > 0 ? stored->parts->reservation : whole;
    (void) laws_account_charge (story, "Wine", 5000);
    (void) DO (PAY_CREATE, pay_create, .payment = calls_new_id (world, id_hash (&story->id)), .about = story->id,
        .way = PAY_WAY_DESK, SET (amount_minor, paid), SET (provider, story->hotels.providers[hotel]));
    (void) DO (RESERVE_CANCEL, reserve_cancel, .reservation = story->id);
    (void) DO (RESERVE_WAIVE_FEE, reserve_waive_fee, .reservation = story->id);
    const struct bill left = bill_for (story, story->id)->bill;
    laws_expect_equal (LAW_20, "the balance after a withdrawal",
        (int64_t) left.due_minor - (int64_t) left.refunding_minor, 5000 - (int64_t) paid);
    laws_expect_equal (LAW_5, "the fee after a withdrawal", (int64_t) laws_get (world, &whole)->fee_minor, 0);
    (void) DO (RESERVE_VOID_CHARGE, reserve_void_charge, .reservation = story->id, .number = story->charges);
    laws_expect_equal (LAW_5, "the credit once the charge is voided",
        (int64_t) bill_for (story, story->id)->bill.refunding_minor, (int64_t) paid);
}

void laws_payers_try_reports (struct laws_account *story)
{
    const struct id provider = story->hotels.providers[0];
    const uint64_t today = story->world->now_ms / CALLS_DAY_MS;
    const struct till_list_reply *till = DO (TILL_LIST, till_list, provider);
    struct laws_sums against_lines = {0};
    if (till->shifts_count == 0 || till->shifts->opened_ms / CALLS_DAY_MS + 100 < today)
        return;
    for (const struct till_line *line = till->shifts->lines; line < till->shifts->lines + till->shifts->lines_count;
         line++)
        laws_sums_add (&against_lines, line->tender, line->amount_minor);
    struct laws_sums against_takings = against_lines;
    struct report_lines_request request = {provider, till->shifts->opened_ms / CALLS_DAY_MS - 1, today + 1};
    do {
        const struct report_lines_reply *page = laws_account_call (story, METHOD_NUMBER_REPORT_LINES, &request);
        if (page == NULL) /* its index is being built */
            return;
        for (size_t i = 0; i < page->lines_count; i++) {
            const struct report_line *line = &page->lines[i];
            if (line->kind >= POSTING_KIND_CASH && !line->written_off)
                laws_sums_add (&against_lines,
                    line->kind >= POSTING_KIND_CARD ? 0 : line->kind - POSTING_KIND_CASH + PAY_TENDER_CASH,
                    line->amount_minor);
        }
        request.has_page_token = page->has_page_token;
        request.page_token = page->page_token;
    } while (request.has_page_token);
    const struct report_takings_reply *takings =
        DO (REPORT_TAKINGS, report_takings, provider, request.first_day, request.last_day, SET (by_way, true));
    for (size_t i = 0; i < takings->totals_count; i++)
        laws_sums_add (&against_takings,
            takings->totals[i].way == PAY_WAY_DESK ? amount_max (takings->totals[i].tender, PAY_TENDER_CASH) : 0,
            -takings->totals[i].amount_minor);
    laws_expect_zero (LAW_23, "the difference between the till and the accounting lines", &against_lines);
    if (!takings->has_page_token)
        laws_expect_zero (LAW_23, "the difference between the till and the takings", &against_takings);
}

/* Room revenue and sales, less the accounting lines of the same things without their VAT, for each month of the range. */
static void add_months (struct laws_account *story, struct report_lines_request request, struct laws_sums *months)
{
    for (uint64_t day = request.first_day, last = request.last_day; day <= last; day++) {
        struct tm date;
        const uint64_t month = (uint64_t) gmtime_r (&(time_t){(time_t) day * 86400}, &date)->tm_mon;
        const struct report_lines_reply *page = DO (REPORT_LINES, report_lines, request.provider, day, day);
        const struct report_occupancy_reply *rooms = DO (REPORT_OCCUPANCY, report_bookings, request.provider, day, day);
        const struct report_sales_reply *sales = DO (REPORT_SALES, report_sales, request.provider, day, day);
        if (page == NULL || rooms == NULL || sales == NULL) /* an index is being built */
            return;
        laws_sums_add (months, month,
            (rooms->totals_count > 0 ? rooms->totals->revenue_minor : 0) +
                (sales->totals_count > 0 ? sales->totals->net_minor : 0));
        for (size_t i = 0; i < page->lines_count; i++)
            laws_sums_add (months, month, page->lines[i].has_net_minor ? -page->lines[i].net_minor : 0);
    }
}

/* A discounted stay, wherever a month ends in it, and a meal of which a part is refunded. */
void laws_payers_try_sales (struct laws_account *story)
{
    struct calls_world *world = story->world;
    const uint64_t today = world->now_ms / CALLS_DAY_MS, hash = id_hash (&story->id);
    const struct id provider = story->hotels.providers[0], order = calls_new_id (world, hash),
                    payment = calls_new_id (world, hash);
    struct reserve_item item = {.offer = story->hotels.rooms[0][0],
        .first = today + calls_below (world, 12),
        SET (count, 1 + calls_below (world, 8)),
        SET (adults, 2)};
    const struct report_lines_request range = {provider, today - 1, reserve_item_end (&item)};
    struct laws_sums before = {0}, after = {0};
    if (!laws_payers_have_ids (story) || !story->hotels.plain)
        return;
    add_months (story, range, &before);
    (void) DO (RESERVE_CREATE, reserve_create, .reservation = calls_new_id (world, hash), .mode = RESERVE_MODE_BOOK,
        .items = &item, .items_count = 1, SET (promotion_code, BYTES_LITERAL ("SPRING")));
    (void) DO (ORDER_PLACE, order_place, .order = order, .provider = provider,
        .lines = &(struct order_line){story->dishes[1], 2}, .lines_count = 1);
    (void) DO (ORDER_ADVANCE, order_advance, .order = order, .event = ORDER_EVENT_KIND_ACCEPT);
    (void) DO (PAY_CREATE, pay_create, .payment = payment, .about = order, .way = PAY_WAY_DESK);
    (void) DO (PAY_REFUND, pay_refund, .payment = payment, SET (amount_minor, 1 + calls_below (world, 3000)));
    add_months (story, range, &after);
    for (size_t i = 0; i < before.count; i++) /* VAT is rounded for each night */
        laws_expect (LAW_23, "a month's revenue less its accounting lines", -(int64_t) item.count,
            after.amounts_minor[i] - before.amounts_minor[i], (int64_t) item.count);
}
