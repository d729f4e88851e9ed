/* report.Sales: the orders that are owed for, on the business day that they were for. */
#include "node/services/billing/report/report.h"

#include "node/services/billing/settlement/settlement.h"
#include "node/services/inventory/stock/price.h"
#include "node/services/ordering/order/order_lookup.h"

#define BATCH_ROWS 64

static_assert (TABLE_ORDER_NUMBER < TABLE_ORDER_TIME, "one position serves both indexes, which are read in this order");

enum { ORDERS, QUANTITY, AMOUNT, TAX, DELIVERY, DELIVERY_TAX, TIPS };

struct batch {
    struct key keys[BATCH_ROWS];
    struct id orders[BATCH_ROWS];
    size_t count;
};

static bool is_first_of_dish (const struct folio *folio, size_t i)
{
    for (size_t k = 0; k < i; k++)
        if (id_equal (folio->postings[k].offer, folio->postings[i].offer))
            return false;
    return true;
}

static int64_t price_of (const struct folio_posting *posting)
{
    return (int64_t) folio_amounts_on ((struct folio_booking){0}, posting, 0, DAY_NUMBER_MAX).net_minor;
}

/* What the line adds to the order's VAT at its rate, which is rounded once, as on the receipts. */
static int64_t tax_of (const struct folio *folio, size_t i)
{
    uint64_t rate = folio->postings[i].line.tax_rate;
    int64_t before = 0;
    for (size_t k = 0; k < i; k++)
        before += folio->postings[k].line.tax_rate == rate ? price_of (&folio->postings[k]) : 0;
    return price_tax_signed (before + price_of (&folio->postings[i]), rate) - price_tax_signed (before, rate);
}

/* The delivery fee keeps the VAT with which it was posted. The rounding of a refund belongs to the refunded dish. */
static void keep_delivery_tax (struct report *report, const struct order *order, const struct folio *now)
{
    const struct report_sales_request *request = report->call->request;
    struct order whole = *order;
    struct folio sold;
    whole.lines = service_clone (report->call, order->lines, order->lines_count, 0, sizeof *order->lines);
    for (size_t i = 0; i < whole.lines_count; i++)
        whole.lines[i].refunded = 0;
    folio_open_in (report->call, (struct folio_booking){.order = &whole}, &order->provider, report->zone, &sold);
    for (size_t back = 1; back <= now->count; back++) { /* both folios end with the same fees and tip */
        const struct invoice_line *fee = &now->postings[now->count - back].line;
        sold.postings[sold.count - back].allowed_minor = now->postings[now->count - back].allowed_minor;
        int64_t rounding = fee->kind == INVOICE_LINE_KIND_DELIVERY
                               ? tax_of (now, now->count - back) - tax_of (&sold, sold.count - back)
                               : 0;
        for (size_t i = 0; i < order->lines_count && rounding != 0; i++) {
            if (order->lines[i].refunded == 0 || sold.postings[i].line.tax_rate != fee->tax_rate)
                continue;
            struct report_group group =
                report_group_of (request->by_offer ? &order->lines[i].offer : NULL, order->currency);
            report_add (report, report->first_day, &group,
                (int64_t[REPORT_SUMS]){[TAX] = rounding, [DELIVERY_TAX] = -rounding});
            break;
        }
    }
}

static void add_order (struct report *report, const struct order *order)
{
    const struct report_sales_request *request = report->call->request;
    struct folio folio;
    folio_open_in (report->call, (struct folio_booking){.order = order}, &order->provider, report->zone, &folio);
    if (!PLANTED (LAW_23_REFUND_STAYS_IN_SALES))
        report->steps += settlement_add_goodwill (report->call, (struct folio_booking){.order = order}, &folio);
    report->too_large = report->too_large || (folio.count > 0 && order->total_minor > MINOR_UNITS_MAX);
    for (size_t i = 0; i < folio.count && !report->too_large; i++) {
        const struct invoice_line *line = &folio.postings[i].line;
        struct report_group group =
            report_group_of (request->by_offer ? folio.postings[i].offer : NULL, order->currency);
        if (line->kind == INVOICE_LINE_KIND_ITEM)
            report_add (report, report->first_day, &group,
                (int64_t[REPORT_SUMS]){[ORDERS] = request->by_offer ? is_first_of_dish (&folio, i) : i == 0,
                    [QUANTITY] = (int64_t) line->quantity,
                    [AMOUNT] = price_of (&folio.postings[i]),
                    [TAX] = tax_of (&folio, i)});
        else if (!request->by_offer && line->kind == INVOICE_LINE_KIND_DELIVERY)
            report_add (report, report->first_day, &group,
                (int64_t[REPORT_SUMS]){
                    [DELIVERY] = price_of (&folio.postings[i]), [DELIVERY_TAX] = tax_of (&folio, i)});
        else if (!request->by_offer && line->kind == INVOICE_LINE_KIND_EXTRA)
            report_add (
                report, report->first_day, &group, (int64_t[REPORT_SUMS]){[TIPS] = price_of (&folio.postings[i])});
    }
    if (order->refunded_minor > 0 && order->delivery_minor > 0 && !report->too_large)
        keep_delivery_tax (report, order, &folio);
}

/* A row of TABLE_ORDER_NUMBER has the order's id as its value, and one of TABLE_ORDER_TIME at the end of its key. */
static bool batch_visit (void *argument, struct bytes key, struct bytes value)
{
    struct batch *batch = argument;
    struct bytes holder = value.len > 0 ? value : key;
    if (key.len >= KEY_BYTES_MAX || holder.len < ID_SIZE)
        return true;
    batch->keys[batch->count].len = 0;
    key_bytes (&batch->keys[batch->count], key);
    memcpy (batch->orders[batch->count++].b, holder.data + holder.len - ID_SIZE, ID_SIZE);
    return batch->count < BATCH_ROWS;
}

static void add_row (struct report *report, const struct id *id)
{
    struct service_call *call = report->call;
    size_t mark = call->arena->used;
    struct order order;
    if (order_load (call, id, &order)) {
        add_order (report, &order);
        report->steps += 1 + order.lines_count / 4;
    } else {
        service_damage (call);
    }
    call->arena->used = mark;
}

/* Adds the orders of the index rows in [from, to) that earlier pages have not added. */
static bool add_range (struct report *report, struct key from, struct key to)
{
    struct batch batch = {.count = BATCH_ROWS};
    if (bytes_compare (key_of (&report->position), key_of (&from)) > 0)
        from = report->position;
    while (batch.count == BATCH_ROWS && bytes_compare (key_of (&from), key_of (&to)) < 0) {
        batch.count = 0;
        state_scan (report->call->state, key_of (&from), key_of (&to), false, batch_visit, &batch);
        for (size_t i = 0; i < batch.count; i++) {
            report->position = from = batch.keys[i];
            if (report->steps >= REPORT_STEPS_MAX || report->call->damaged)
                return false;
            add_row (report, &batch.orders[i]);
            key_bytes (&from, BYTES_LITERAL ("\0"));
        }
    }
    return true;
}

static bool add_day (struct report *report, void *argument)
{
    const struct id *provider = &report->query.provider;
    struct key numbered = key_entity (TABLE_ORDER_NUMBER, provider), end = numbered;
    (void) argument;
    key_u32 (&numbered, (uint32_t) report->first_day);
    key_u32 (&end, (uint32_t) report->first_day + 1);
    return add_range (report, numbered, end) &&
           add_range (report, order_lookup_key (provider, report_day_begins_ms (report, report->first_day)),
               order_lookup_key (provider, report_day_begins_ms (report, report->first_day + 1)));
}

static struct report_sales_row *make_rows (const struct report *report, const struct report_cells *cells)
{
    struct report_sales_row *rows = service_alloc (report->call, cells->count * sizeof *rows);
    for (size_t i = 0; i < cells->count; i++) {
        const struct report_cell *cell = &cells->cells[i];
        struct bytes name = report_offer_name (report, &cell->group.offer);
        struct bytes currency = bytes_of (cell->group.currency, sizeof cell->group.currency);
        rows[i] = (struct report_sales_row){.has_day = cells == &report->days,
            .day = cell->day,
            .has_offer = name.len > 0,
            .offer = cell->group.offer,
            .has_name = name.len > 0,
            .name = name,
            .orders = (uint64_t) cell->sums[ORDERS],
            .quantity = (uint64_t) cell->sums[QUANTITY],
            .net_minor = cell->sums[AMOUNT] - cell->sums[TAX],
            .tax_minor = cell->sums[TAX],
            .amount_minor = cell->sums[AMOUNT],
            .has_delivery_minor = name.len == 0,
            .delivery_minor = cell->sums[DELIVERY],
            .has_delivery_tax_minor = name.len == 0 && report->call->rules >= RULES_4,
            .delivery_tax_minor = cell->sums[DELIVERY_TAX],
            .has_tips_minor = name.len == 0 && report->call->rules >= RULES_4,
            .tips_minor = cell->sums[TIPS],
            .currency = currency,
            .decimals = offer_decimals (currency)};
    }
    return rows;
}

void report_sales_read (struct service_call *call)
{
    const struct report_sales_request *request = call->request;
    struct report *report = report_open (call, REPORT_QUERY (request, request->by_offer));
    if (report == NULL || !report_check_index (call, order_lookup_is_complete (call->state)) ||
        !report_run (report, 1, add_day, NULL))
        return;
    struct report_sales_reply reply = {.days = make_rows (report, &report->days),
        .days_count = report->days.count,
        .totals = make_rows (report, &report->totals),
        .totals_count = report->totals.count,
        .has_page_token = report->page_token.len > 0,
        .page_token = report->page_token};
    service_reply_ok (call, &report_sales_reply_type, &reply);
}
