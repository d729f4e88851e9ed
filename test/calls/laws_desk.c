/* Experiments at the desk: the laws L4, L8, L9 and L10. */
#include "test/calls/laws.h"

#include "node/services/billing/invoice/invoice.h"
#include "schemas/generated/report.h"

static void *desk_call (const struct laws_booking *booking, uint32_t method, void *request)
{
    return laws_call (booking->world, booking->desk, method, request);
}

static bool attend (const struct laws_booking *booking, uint32_t method)
{
    return desk_call (booking, method, &(struct reserve_attend_request){.reservation = booking->id}) != NULL;
}

/* Lets time pass until the day after the last arrival. False unless the booking has only nights. */
static bool await_arrival (const struct laws_booking *booking)
{
    struct calls_world *world = booking->world;
    for (const struct reserve_item *item = booking->items.list; item < booking->items.list + booking->items.count;
         item++) {
        const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
        if (offer->bucket_kind != BUCKET_KIND_NIGHT || item->first > world->now_ms / CALLS_DAY_MS + 1000)
            return false;
        if (world->now_ms < (item->first + 1) * CALLS_DAY_MS)
            world->now_ms = (item->first + 1) * CALLS_DAY_MS;
    }
    return true;
}

/* What is owed without the mandatory extras, or without only the city tax. */
static int64_t owed_without (const struct laws_booking *booking, bool only_city_tax)
{
    int64_t owed = booking->owed_minor;
    for (size_t i = 0; i < booking->shown->lines_count; i++) {
        const struct reserve_line *line = &booking->shown->lines[i];
        owed -= (only_city_tax ? line->city_tax : line->mandatory) && !line->included ? line->amount_minor : 0;
    }
    return owed;
}

void laws_try_no_show (const struct laws_booking *booking)
{
    if (!await_arrival (booking))
        return;
    struct calls_savepoint saved = calls_save (booking->world);
    int64_t cancelled = laws_cancel (booking, booking->desk) ? laws_owed (booking) : 0;
    laws_expect (LAW_9, "the bill after cancelling", 0, cancelled, owed_without (booking, false));
    calls_roll_back (booking->world, saved);
    if (!attend (booking, METHOD_NUMBER_RESERVE_NO_SHOW))
        return;
    laws_expect (LAW_4, "the bill of a no-show", cancelled, laws_owed (booking), INT64_MAX);
    if (laws_get (booking->world, &booking->id)->stage == RESERVE_STAGE_NO_SHOW)
        laws_expect (LAW_9, "the bill of a no-show", 0, laws_owed (booking), owed_without (booking, true));
}

/* ---- mistakes: each function makes one and takes it back, and is false if that is refused */

static bool mistake_payment (const struct laws_booking *booking)
{
    struct pay_create_request request = {
        .payment = calls_new_id (booking->world, id_hash (&booking->id)), .about = booking->id, .way = PAY_WAY_DESK};
    return desk_call (booking, METHOD_NUMBER_PAY_CREATE, &request) != NULL &&
           desk_call (booking, METHOD_NUMBER_PAY_REVERSE, &(struct pay_cancel_request){.payment = request.payment}) !=
               NULL;
}

static bool mistake_charge (const struct laws_booking *booking)
{
    struct reserve_post_charge_request post = {.reservation = booking->id,
        .has_name = true,
        .name = BYTES_LITERAL ("Minibar"),
        .has_price_minor = true,
        .price_minor = 450};
    struct reserve_void_charge_request request = {.reservation = booking->id};
    if (desk_call (booking, METHOD_NUMBER_RESERVE_POST_CHARGE, &post) == NULL)
        return false;
    const struct reservation *stored = calls_load (booking->world, TABLE_RESERVATION, &booking->id);
    for (size_t i = 0; i < stored->lines_count; i++)
        request.number = stored->lines[i].number > request.number ? stored->lines[i].number : request.number;
    return desk_call (booking, METHOD_NUMBER_RESERVE_VOID_CHARGE, &request) != NULL;
}

/* Goodwill above a price lapses for good, so only what is left during the mistake comes back. */
static uint64_t goodwill_left_minor;

static bool note_goodwill (const struct laws_booking *booking)
{
    const struct bill now = laws_bill (booking->world, &booking->id);
    laws_expect (LAW_8, "the goodwill that lapses", 0, (int64_t) goodwill_left_minor - (int64_t) now.given_minor,
        (int64_t) amount_less ((uint64_t) booking->owed_minor, now.owed_minor));
    goodwill_left_minor = now.given_minor;
    return true;
}

static bool mistake_price (const struct laws_booking *booking)
{
    struct laws_items items = booking->items;
    const struct reserve_item *first = booking->shown->items;
    for (size_t i = 0; i < items.count; i++)
        items.list[i].has_agreed_price_minor = i == 0 || first[i].has_agreed_price_minor;
    items.list->agreed_price_minor = calls_below (booking->world, 30000);
    if (!laws_move (booking, booking->desk, items))
        return false;
    laws_expect (LAW_8, "the fee after agreeing a price", 0,
        (int64_t) laws_get (booking->world, &booking->id)->fee_minor,
        (int64_t) booking->shown->fee_minor + LAWS_ROUNDING);
    items.list->agreed_price_minor = first->agreed_price_minor;
    return first->has_agreed_price_minor && note_goodwill (booking) && laws_move (booking, booking->desk, items);
}

static bool mistake_no_show (const struct laws_booking *booking)
{
    return await_arrival (booking) && attend (booking, METHOD_NUMBER_RESERVE_NO_SHOW) && note_goodwill (booking) &&
           attend (booking, METHOD_NUMBER_RESERVE_UNDO);
}

static bool mistake_cancellation (const struct laws_booking *booking)
{
    return laws_cancel (booking, booking->desk) && note_goodwill (booking) &&
           attend (booking, METHOD_NUMBER_RESERVE_REINSTATE);
}

void laws_try_mistakes (const struct laws_booking *booking)
{
    static bool (*const mistakes[]) (const struct laws_booking *) = {
        mistake_payment, mistake_charge, mistake_price, mistake_no_show, mistake_cancellation};
    struct bill before = laws_bill (booking->world, &booking->id);
    for (size_t i = 0; i < CALLS_COUNT (mistakes); i++) {
        struct calls_savepoint saved = calls_save (booking->world);
        goodwill_left_minor = before.given_minor;
        if (mistakes[i](booking)) {
            struct bill after = laws_bill (booking->world, &booking->id);
            laws_expect_equal (
                LAW_8, "the bill after taking a mistake back", (int64_t) after.owed_minor, booking->owed_minor);
            laws_expect_equal (LAW_8, "the goodwill after taking a mistake back", (int64_t) after.given_minor,
                (int64_t) goodwill_left_minor);
        }
        calls_roll_back (booking->world, saved);
    }
}

/* ---- documents and reports */

void laws_try_invoice (const struct laws_booking *booking)
{
    struct calls_world *world = booking->world;
    const struct offer *offer = calls_load (world, TABLE_OFFER, &booking->items.list->offer);
    struct invoice_create_request request = {.about = booking->id,
        .has_provider = true,
        .provider = offer->provider,
        .has_buyer_name = true,
        .buyer_name = BYTES_LITERAL ("Ann")};
    struct laws_sums sums = {0};
    if (desk_call (booking, METHOD_NUMBER_INVOICE_CREATE, &request) == NULL)
        return;
    (void) (calls_chance (world, 25) ? laws_cancel (booking, booking->desk)
                                     : laws_move (booking, booking->desk, laws_items_vary (world, booking->items)));
    if (desk_call (booking, METHOD_NUMBER_INVOICE_CREATE, &request) == NULL &&
        !calls_name_in (laws_refusal, "NOTHING_TO_INVOICE ALREADY_INVOICED"))
        return;
    struct invoice_list_request all = {.has_about = true, .about = booking->id};
    const struct invoice_list_reply *list =
        calls_read (calls_shard_of (world, &booking->id), METHOD_NUMBER_INVOICE_LIST, &all);
    for (size_t i = 0; i < list->invoices_count; i++) {
        struct invoice *invoice = &list->invoices[i];
        invoice_narrow (invoice, &booking->id); /* it may have other bookings too */
        for (size_t k = 0; k < invoice->lines_count && id_equal (&invoice->provider, &offer->provider); k++)
            if (!bytes_equal (invoice->lines[k].name, BYTES_LITERAL ("Goodwill refund")))
                laws_sums_add (&sums, invoice->lines[k].tax_rate, invoice->lines[k].amount_minor);
    }
    laws_sums_add_folio (world, &sums, &booking->id, &offer->provider, -1);
    laws_expect_zero (LAW_9, "the difference between invoices and folio", &sums);
}

void laws_try_past_report (const struct laws_booking *booking)
{
    struct calls_world *world = booking->world;
    const struct reserve_item *item = booking->items.list;
    const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
    struct report_bookings_request report = {
        .provider = offer->provider, .first_day = item->first, .last_day = item->first};
    struct patch_offer_request patch = {
        .offer = item->offer, .has_price_minor = true, .price_minor = 44400, .has_tax_rate = true, .tax_rate = 1234};
    struct adjust_capacity_request more = {.offer = item->offer, .capacity = offer->capacity % 1000 + 7};
    if (!await_arrival (booking))
        return;
    world->now_ms += CALLS_DAY_MS; /* in every time zone */
    const struct report_occupancy_reply *before = desk_call (booking, METHOD_NUMBER_REPORT_OCCUPANCY, &report);
    (void) desk_call (booking, METHOD_NUMBER_CATALOG_PATCH_OFFER, &patch);
    (void) desk_call (booking, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &more);
    const struct report_occupancy_reply *after = desk_call (booking, METHOD_NUMBER_REPORT_OCCUPANCY, &report);
    if (before == NULL || after == NULL)
        return;
    laws_expect_equal (
        LAW_10, "the number of rows of a past night", (int64_t) after->days_count, (int64_t) before->days_count);
    for (size_t i = 0; i < before->days_count; i++) {
        laws_expect_equal (LAW_10, "the capacity of a past night", (int64_t) after->days[i].available,
            (int64_t) before->days[i].available);
        laws_expect_equal (LAW_10, "the revenue of a past night", (int64_t) after->days[i].revenue_minor,
            (int64_t) before->days[i].revenue_minor);
    }
}
