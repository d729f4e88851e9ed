/* What a reservation or an order owes one provider, as the lines of an invoice. */
#include "node/legacy/invoice/invoice.h"

#include "node/legacy/base/wide.h"
#include "node/legacy/order/order_lookup.h"
#include "node/legacy/reserve/change_fee.h"
#include "node/legacy/reserve/reserve_fee_tax.h"
#include "node/legacy/reserve/reserve_price.h"
#include "node/legacy/stock/calendar.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"

#define OPTION_SEPARATOR " + "
#define MORE_OPTIONS " + ..."

_Static_assert(RESERVE_PRICE_LINES_MAX < INVOICE_LINES_COUNT_MAX, "an invoice holds a reservation's lines and its fee");
_Static_assert(2 * ORDER_LINES_COUNT_MAX < INVOICE_LINES_COUNT_MAX, "and an order's, with a delivery fee at each rate");
_Static_assert(NAME_TEXT_LEN_MAX + sizeof MORE_OPTIONS <= INVOICE_LINE_NAME_LEN_MAX, "a name is never cut");

static uint64_t day_at (const struct time_zone *zone, uint64_t time_s)
{
    uint64_t day = zone_day (zone, (int64_t) time_s);
    return day < DAY_NUMBER_MAX ? day : DAY_NUMBER_MAX;
}

static uint64_t print_number (uint64_t print, uint64_t number)
{
    uint8_t packed[8];
    bytes_put_u64 (packed, number);
    return checksum64 (print, bytes_of (packed, sizeof packed));
}

/* `print` says what was sold. It must not depend on anything that can change without the booking, such as a time zone. */
static void add_line (struct invoice_sale *sale, const struct invoice_line *line, uint64_t print)
{
    maitre_assert (sale->count + 1 < INVOICE_LINES_COUNT_MAX);
    print = print_number (print_number (print_number (print, line->kind), line->quantity), line->tax_rate);
    sale->prints[sale->count] = print_number (print, (uint64_t) line->amount_minor);
    sale->lines[sale->count++] = *line;
}

/* ---- reservations */

static enum invoice_line_kind kind_of (const struct reserve_line *line)
{
    switch ((enum reserve_line_kind) line->kind) {
    case RESERVE_LINE_KIND_EXTRA:
        return INVOICE_LINE_KIND_EXTRA;
    case RESERVE_LINE_KIND_CHARGE:
        return INVOICE_LINE_KIND_CHARGE;
    case RESERVE_LINE_KIND_DISCOUNT:
        return INVOICE_LINE_KIND_DISCOUNT;
    case RESERVE_LINE_KIND_ITEM:
        break;
    }
    return INVOICE_LINE_KIND_ITEM;
}

/* What has no date, such as a ticket, is dated by its sale. */
static void set_days (const struct time_zone *zone, const struct offer_head *head, const struct reserve_line *sold,
    uint64_t sold_ms, struct invoice_line *line)
{
    uint32_t bucket_s = calendar_bucket_s (head);
    if (bucket_s == 0) {
        line->first_day = line->last_day = day_at (zone, (sold->has_posted_ms ? sold->posted_ms : sold_ms) / 1000);
        return;
    }
    const struct time_zone *clock = zone_on_clock (bucket_s) ? zone : NULL;
    line->first_day = day_at (clock, calendar_start_s (head, sold->first));
    line->last_day = day_at (clock, calendar_start_s (head, sold->first + sold->count) - 1);
}

static void add_reserve_line (const struct time_zone *zone, const struct reservation *reservation,
    const struct offer_head *head, const struct reserve_line *sold, struct invoice_sale *sale)
{
    struct invoice_line line = {.kind = kind_of (sold),
        .name = sold->name,
        .quantity = sold->kind == RESERVE_LINE_KIND_DISCOUNT ? 1 : sold->count * sold->quantity,
        .amount_minor = sold->amount_minor,
        .tax_rate = sold->tax_rate};
    set_days (zone, head, sold, reservation->created_ms, &line);
    uint64_t print = sold->number; /* a charge stays the same one when the stay moves */
    if (sold->kind != RESERVE_LINE_KIND_CHARGE) {
        print = checksum64 (checksum64 (0, id_bytes (&sold->offer)), sold->code);
        print = print_number (print_number (print, sold->first), sold->count);
    }
    add_line (sale, &line, print);
    sale->discounts_minor[sale->count - 1] = sold->discount_minor;
}

/* Keeps the provider's lines, without voided charges, and returns their number. */
static size_t keep_own (struct service_call *call, const struct id *provider, struct reserve_line *lines, size_t count)
{
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        struct offer_head head;
        if (!lines[i].has_voided_ms && offer_head_load (call, &lines[i].offer, &head) &&
            id_equal (&head.provider, provider))
            lines[kept++] = lines[i];
    }
    return kept;
}

static int64_t sum_of (const struct reserve_line *lines, size_t count)
{
    int64_t sum = 0;
    for (size_t i = 0; i < count; i++)
        sum += lines[i].amount_minor;
    return sum;
}

/* Keeps the lines that a no-show fee does not replace. Their shares of a discount are deducted from them. */
static size_t drop_no_shows (const struct reservation *reservation, struct reserve_line *lines, size_t count)
{
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        struct reserve_line line = lines[i];
        line.amount_minor -= (int64_t) line.discount_minor;
        line.discount_minor = 0;
        bool absent = line.has_item && line.item < reservation->items_count &&
                      reserve_item_stage (reservation, line.item) == RESERVE_STAGE_NO_SHOW;
        if (line.kind != RESERVE_LINE_KIND_DISCOUNT && !absent)
            lines[kept++] = line;
    }
    return kept;
}

static size_t keep_charges (struct reserve_line *lines, size_t count)
{
    size_t kept = 0;
    for (size_t i = 0; i < count; i++)
        if (lines[i].kind == RESERVE_LINE_KIND_CHARGE)
            lines[kept++] = lines[i];
    return kept;
}

/* The fees for late moves, which are all that the booking would owe without its items. */
static int64_t change_fees (struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    struct reservation ended = *reservation;
    struct bill bill;
    ended.state = RESERVE_STATE_CANCELLED;
    reserve_owes (call, &ended, provider, &bill);
    return (int64_t) bill.owed_minor - (int64_t) change_fee_charges (call, reservation, provider);
}

/* The bill says what is owed. Whatever of that the lines do not explain is a fee. */
static void open_reservation (struct service_call *call, const struct time_zone *zone,
    const struct reservation *reservation, struct invoice_sale *sale)
{
    const struct id *provider = &sale->bill.provider;
    const int64_t owed_minor = (int64_t) sale->bill.owed_minor;
    struct reserve_line *sold = service_alloc (call, RESERVE_PRICE_LINES_MAX * sizeof *sold);
    size_t count = keep_own (call, provider, sold, reserve_price_lines (call, reservation, sold));
    sale->fee.tax_rate =
        reserve_fee_tax_rate (call, &reservation->reservation, provider, count > 0 ? sold[0].tax_rate : 0);
    sale->fee.name = BYTES_LITERAL ("Fee for a late change");
    if (reservation->state != RESERVE_STATE_CONFIRMED || count == 0) {
        sale->fee.name = BYTES_LITERAL ("Cancellation fee");
        count = keep_charges (sold, count);
    } else if (owed_minor < sum_of (sold, count) + change_fees (call, reservation, provider)) {
        sale->fee.name = BYTES_LITERAL ("No-show fee");
        count = drop_no_shows (reservation, sold, count);
    }
    if (sum_of (sold, count) > owed_minor) /* an invoice never lists more than is owed */
        count = 0;
    for (size_t i = 0; i < count; i++) {
        struct offer_head head;
        if (offer_head_load (call, &sold[i].offer, &head))
            add_reserve_line (zone, reservation, &head, &sold[i], sale);
    }
    sale->fee.amount_minor = owed_minor - sum_of (sold, count);
    sale->fee.first_day = sale->fee.last_day =
        day_at (zone, reservation->history[reservation->history_count - 1].at_ms / 1000);
}

/* ---- orders */

static void append (uint8_t *text, size_t *len, struct bytes more)
{
    memcpy (text + *len, more.data, more.len);
    *len += more.len;
}

/* "Pizza + Large + Olives" */
static struct bytes dish_name (struct service_call *call, const struct order_line *line)
{
    uint8_t *name = service_alloc (call, INVOICE_LINE_NAME_LEN_MAX);
    size_t mark = call->arena->used, len = 0;
    struct key key = key_entity (TABLE_OFFER, &line->offer);
    struct offer offer = {.name = line->name};
    if (!line->has_name && !service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* offers are never deleted */
        return BYTES_LITERAL ("?");
    }
    append (name, &len, offer.name);
    call->arena->used = mark;
    for (size_t i = 0; i < line->options_count; i++) {
        if (len + sizeof OPTION_SEPARATOR + line->options[i].len + sizeof MORE_OPTIONS > INVOICE_LINE_NAME_LEN_MAX) {
            append (name, &len, BYTES_LITERAL (MORE_OPTIONS));
            break;
        }
        append (name, &len, BYTES_LITERAL (OPTION_SEPARATOR));
        append (name, &len, line->options[i]);
    }
    return bytes_of (name, len);
}

/* The delivery fee is taxed in proportion to the basket, so it has a line for each of the basket's rates. */
static void add_delivery (struct service_call *call, uint64_t delivery_minor, struct invoice_sale *sale)
{
    struct invoice basket = {.lines = sale->lines, .lines_count = sale->count};
    uint64_t before = 0, shared = 0;
    invoice_add_up (call, &basket);
    for (size_t i = 0; i < basket.taxes_count; i++) {
        before += (uint64_t) basket.taxes[i].amount_minor;
        uint64_t until = basket.total_minor > 0
                             ? (uint64_t) ((wide) delivery_minor * before / (uint64_t) basket.total_minor)
                             : delivery_minor;
        struct invoice_line line = {.kind = INVOICE_LINE_KIND_DELIVERY,
            .name = BYTES_LITERAL ("Delivery"),
            .first_day = sale->lines[0].first_day,
            .last_day = sale->lines[0].last_day,
            .quantity = 1,
            .amount_minor = (int64_t) (until - shared),
            .tax_rate = basket.taxes[i].tax_rate};
        if (until > shared)
            add_line (sale, &line, line.tax_rate);
        shared = until;
    }
}

static void open_order (
    struct service_call *call, const struct time_zone *zone, const struct order *order, struct invoice_sale *sale)
{
    uint64_t day = order->has_day ? order->day : day_at (zone, order->created_ms / 1000);
    if (!order_is_sold (order))
        return;
    for (size_t i = 0; i < order->lines_count; i++) {
        const struct order_line *sold = &order->lines[i];
        struct invoice_line line = {.kind = INVOICE_LINE_KIND_ITEM,
            .name = dish_name (call, sold),
            .first_day = day,
            .last_day = day,
            .quantity = sold->quantity,
            .amount_minor = (int64_t) (sold->unit_price_minor * sold->quantity),
            .tax_rate = order_line_tax_rate (call, sold)};
        uint64_t print = checksum64 (0, id_bytes (&sold->offer));
        for (size_t k = 0; k < sold->options_count; k++)
            print = checksum64 (print, sold->options[k]);
        add_line (sale, &line, print);
    }
    if (order->has_delivery_minor)
        add_delivery (call, order->delivery_minor, sale);
}

void invoice_sale_open (
    struct service_call *call, const struct pay_about *about, const struct id *provider, struct invoice_sale *sale)
{
    struct key key = key_entity (TABLE_PROVIDER, provider);
    struct provider seller = {0};
    *sale = (struct invoice_sale){.lines = service_alloc (call, INVOICE_LINES_COUNT_MAX * sizeof *sale->lines),
        .prints = service_alloc (call, INVOICE_LINES_COUNT_MAX * sizeof *sale->prints),
        .discounts_minor = service_zero (call, INVOICE_LINES_COUNT_MAX * sizeof *sale->discounts_minor),
        .covered = service_zero (call, INVOICE_LINES_COUNT_MAX * sizeof *sale->covered),
        .fee = {.kind = INVOICE_LINE_KIND_FEE, .quantity = 1}};
    if (!service_load (call, &key, &provider_type, &seller))
        service_damage (call); /* providers are never deleted */
    const struct time_zone *zone = seller.has_zone ? &seller.zone : NULL;
    if (about->kind == BILL_KIND_RESERVATION) {
        reserve_owes (call, &about->reservation, provider, &sale->bill);
        open_reservation (call, zone, &about->reservation, sale);
    } else {
        order_owes (&about->order, &sale->bill);
        open_order (call, zone, &about->order, sale);
    }
}

/* ---- goodwill refunds */

struct key invoice_balance_key (const struct bill *bill)
{
    struct key key = key_entity (TABLE_RECEIPT_BALANCE, &bill->about);
    key_bytes (&key, bytes_of (&(uint8_t){(uint8_t) bill->kind}, 1));
    key_id (&key, &bill->provider);
    key_bytes (&key, bill->currency);
    return key;
}

static int64_t least (int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static int64_t refunded_at (
    const struct receipt_balance *balance, const struct invoice_line *fee, uint64_t fee_tax_rate, uint64_t tax_rate)
{
    int64_t sum = 0;
    for (size_t i = 0; i < balance->lines_count; i++) {
        const struct receipt_balance_line *line = &balance->lines[i];
        bool is_fee = line->tax_rate == fee->tax_rate && bytes_equal (line->name, fee->name);
        sum += (is_fee ? fee_tax_rate : line->tax_rate) == tax_rate ? (int64_t) line->waived_minor : 0;
    }
    return sum;
}

static int64_t covered_at (const struct invoice_sale *sale, uint64_t fee_tax_rate, uint64_t tax_rate)
{
    int64_t sum = 0, fees = (int64_t) sale->covered_minor;
    for (size_t i = 0; i < sale->count; i++) {
        int64_t amount_minor = sale->covered[i] ? sale->lines[i].amount_minor : 0;
        fees -= amount_minor;
        sum += sale->lines[i].tax_rate == tax_rate ? amount_minor : 0;
    }
    sum += fee_tax_rate == tax_rate ? fees : 0;
    return sum > 0 ? sum : 0;
}

size_t invoice_sale_goodwill (
    struct service_call *call, const struct invoice_sale *sale, uint64_t fee_tax_rate, struct invoice_line **lines)
{
    struct key key = invoice_balance_key (&sale->bill);
    struct receipt_balance balance;
    struct invoice rest = {.lines = service_alloc (call, (sale->count + 1) * sizeof *rest.lines)};
    size_t count = 0;
    *lines = service_alloc (call, (sale->count + 1) * sizeof **lines);
    if (!call->balance_after_refunds (call, &sale->bill, &balance) &&
        !service_load (call, &key, &receipt_balance_type, &balance))
        return 0;
    for (size_t i = 0; i < sale->count; i++)
        if (!sale->covered[i])
            rest.lines[rest.lines_count++] = sale->lines[i];
    rest.lines[rest.lines_count] = sale->fee;
    rest.lines[rest.lines_count++].tax_rate = fee_tax_rate;
    invoice_add_up (call, &rest);
    for (size_t i = 0; i < rest.taxes_count; i++) {
        uint64_t rate = rest.taxes[i].tax_rate;
        int64_t refunded =
            refunded_at (&balance, &sale->fee, fee_tax_rate, rate) - covered_at (sale, fee_tax_rate, rate);
        int64_t amount_minor = least (refunded, least (rest.taxes[i].amount_minor, rest.total_minor));
        if (amount_minor <= 0)
            continue;
        rest.total_minor -= amount_minor;
        (*lines)[count++] = (struct invoice_line){.kind = INVOICE_LINE_KIND_DISCOUNT,
            .name = BYTES_LITERAL ("Goodwill refund"),
            .first_day = rest.lines[0].first_day,
            .last_day = rest.lines[0].last_day,
            .quantity = 1,
            .amount_minor = -amount_minor,
            .tax_rate = rate};
    }
    return count;
}
