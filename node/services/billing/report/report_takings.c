/* report.Takings: the provider's receipts. They are numbered in the order of their times, so they need no index. */
#include "node/services/billing/report/report.h"

#include "node/services/billing/numbering.h"
#include "schemas/generated/pay.h"

enum { CAPTURED, REFUNDED, TAX };

struct takings {
    struct numbering series;
    uint64_t last_number;
    uint64_t next; /* the first receipt that is not added yet; 0: it has not been looked for */
};

static bool load_receipt (const struct report *report, uint64_t number, struct receipt *receipt)
{
    struct key key = key_entity (TABLE_RECEIPT, &report->query.provider);
    key_u64 (&key, number);
    if (service_load (report->call, &key, &receipt_type, receipt))
        return true;
    service_damage (report->call); /* a series has no gaps */
    return false;
}

/* The number after that of the last receipt before that time, by binary search. */
static uint64_t first_since (const struct report *report, const struct takings *takings, uint64_t time_ms)
{
    uint64_t last = takings->last_number, low = 1, high = last + 1;
    while (low < high) {
        size_t mark = report->call->arena->used;
        uint64_t middle = low + (high - low) / 2;
        struct receipt receipt;
        if (!load_receipt (report, numbering_seek (&takings->series, middle), &receipt))
            return last + 1;
        if (receipt.at_ms < time_ms)
            low = middle + 1;
        else
            high = middle;
        report->call->arena->used = mark;
    }
    return low;
}

static void add_part (struct report *report, const struct receipt *receipt, const struct receipt_tax *part)
{
    const struct report_takings_request *request = report->call->request;
    struct report_group group = report_group_of (NULL, receipt->currency);
    int64_t sums[REPORT_SUMS] = {[TAX] = receipt->refund ? -(int64_t) part->tax_minor : (int64_t) part->tax_minor};
    if (receipt->refund && (receipt->correction || receipt->mistake || receipt->moved)) /* nothing was paid back */
        sums[CAPTURED] = -(int64_t) part->amount_minor;
    else
        sums[receipt->refund ? REFUNDED : CAPTURED] = (int64_t) part->amount_minor;
    if (request->by_way)
        group.way = (uint8_t) (receipt->tender > PAY_TENDER_CASH ? REPORT_WAY_TENDER + receipt->tender : receipt->way);
    group.tax_rate = request->by_tax_rate ? (uint16_t) part->tax_rate : 0;
    if (part->amount_minor > 0)
        report_add (report, report->first_day, &group, sums);
}

/* A receipt without lines has no tax rates. Its amount counts at the rate 0. */
static void add_receipt (struct report *report, const struct receipt *receipt)
{
    /* The other system has counted that money on its own day. A refund of it does leave the till now. */
    if (receipt->tender == PAY_TENDER_IMPORTED && (!receipt->refund || receipt->mistake) && !receipt->correction)
        return;
    for (size_t i = 0; i < receipt->taxes_count; i++)
        add_part (report, receipt, &receipt->taxes[i]);
    if (receipt->taxes_count == 0)
        add_part (report, receipt, &(struct receipt_tax){.amount_minor = receipt->amount_minor});
}

static bool add_day (struct report *report, void *argument)
{
    struct takings *takings = argument;
    uint64_t end_ms = report_day_begins_ms (report, report->first_day + 1);
    if (report->position.len == 8)
        takings->next = bytes_get_u64 (report->position.b);
    if (takings->next == 0)
        takings->next = first_since (report, takings, report_day_begins_ms (report, report->first_day));
    for (; takings->next <= takings->last_number; takings->next++, report->steps++) {
        size_t mark = report->call->arena->used;
        struct receipt receipt;
        if (report->steps >= REPORT_STEPS_MAX) {
            report->position.len = 0;
            key_u64 (&report->position, takings->next);
            return false;
        }
        takings->next = numbering_seek (&takings->series, takings->next);
        bool today = load_receipt (report, takings->next, &receipt) && receipt.at_ms < end_ms;
        if (today)
            add_receipt (report, &receipt);
        report->call->arena->used = mark;
        if (!today)
            break;
    }
    return true;
}

static struct report_takings_row *make_rows (const struct report *report, const struct report_cells *cells)
{
    const struct report_takings_request *request = report->call->request;
    struct report_takings_row *rows = service_alloc (report->call, cells->count * sizeof *rows);
    for (size_t i = 0; i < cells->count; i++) {
        const struct report_cell *cell = &cells->cells[i];
        struct bytes currency = bytes_of (cell->group.currency, sizeof cell->group.currency);
        int64_t amount_minor = cell->sums[CAPTURED] - cell->sums[REFUNDED];
        bool has_tender = cell->group.way > REPORT_WAY_TENDER;
        rows[i] = (struct report_takings_row){.has_day = cells == &report->days,
            .day = cell->day,
            .has_way = cell->group.way != 0,
            .way = has_tender ? PAY_WAY_DESK : cell->group.way,
            .has_tender = has_tender,
            .tender = has_tender ? cell->group.way - REPORT_WAY_TENDER : 0,
            .has_tax_rate = request->by_tax_rate,
            .tax_rate = cell->group.tax_rate,
            .captured_minor = cell->sums[CAPTURED],
            .refunded_minor = cell->sums[REFUNDED],
            .amount_minor = amount_minor,
            .tax_minor = cell->sums[TAX],
            .net_minor = amount_minor - cell->sums[TAX],
            .currency = currency,
            .decimals = offer_decimals (currency)};
    }
    return rows;
}

void report_takings_read (struct service_call *call)
{
    const struct report_takings_request *request = call->request;
    struct report *report =
        report_open (call, REPORT_QUERY (request, (request->by_way ? 1U : 0U) | (request->by_tax_rate ? 2U : 0U)));
    if (report == NULL)
        return;
    struct takings takings = {.series = numbering_of (call, TABLE_RECEIPT, &report->query.provider)};
    takings.last_number = service_last_number (call, takings.series.prefix);
    if (!report_run (report, 1, add_day, &takings))
        return;
    struct report_takings_reply reply = {.days = make_rows (report, &report->days),
        .days_count = report->days.count,
        .totals = make_rows (report, &report->totals),
        .totals_count = report->totals.count,
        .has_page_token = report->page_token.len > 0,
        .page_token = report->page_token};
    service_reply_ok (call, &report_takings_reply_type, &reply);
}
