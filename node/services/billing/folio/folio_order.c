/* An order's folio: its dishes, discount, delivery fee and tip, once it is accepted. */
#include "node/services/billing/folio/folio_draft.h"

#include <string.h>

#include "schemas/runtime/checksum.h"

#define OPTION_SEPARATOR " + "
#define MORE_OPTIONS " + ..."

static_assert (3 * ORDER_LINES_COUNT_MAX + 1 < FOLIO_LINES_MAX, "the lines, a discount and a fee at each rate, a tip");
static_assert (NAME_TEXT_LEN_MAX + sizeof MORE_OPTIONS <= INVOICE_LINE_NAME_LEN_MAX, "a name is never cut");

bool folio_order_is_void (const struct order *order)
{
    return order->state == ORDER_STATE_DECLINED || order->state == ORDER_STATE_CANCELLED ||
           order->state == ORDER_STATE_EXPIRED;
}

uint64_t folio_order_lines_minor (const struct order *order)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < order->lines_count; i++)
        sum += order->lines[i].unit_price_minor * order->lines[i].quantity;
    return sum;
}

uint64_t folio_order_refunded_discount (const struct order_line *line)
{
    return amount_share (line->discount_minor, line->refunded, line->quantity);
}

void order_owes (const struct order *order, struct bill *bill)
{
    bool ended = folio_order_is_void (order);
    bool cooks = order->state == ORDER_STATE_ACCEPTED || order->state == ORDER_STATE_PREPARING ||
                 order->state == ORDER_STATE_READY || order->state == ORDER_STATE_IN_TRANSIT;
    uint64_t price = order->total_minor < MINOR_UNITS_MAX ? order->total_minor : MINOR_UNITS_MAX;
    *bill = (struct bill){.about = order->order,
        .kind = BILL_KIND_ORDER,
        .has_provider = true,
        .provider = order->provider,
        .customer = order->customer,
        .currency = order->currency,
        .price_minor = ended ? 0 : price,
        .owed_minor = ended || order->state == ORDER_STATE_PLACED ? 0 : price,
        .open = cooks || order->state == ORDER_STATE_PLACED};
    for (size_t i = 0; i < order->debts_count; i++)
        bill->price_minor = bill->owed_minor =
            amount_min (bill->owed_minor + order->debts[i].amount_minor, MINOR_UNITS_MAX);
}

/* A line from before cluster version 3 has the rate that its offer had at the upgrade. */
static uint64_t order_line_tax_rate (struct service_call *call, const struct order_line *line)
{
    if (line->has_tax_rate)
        return line->tax_rate;
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_OFFER, &line->offer);
    struct offer offer = {0};
    if (!service_load (call, &key, &offer_type, &offer))
        service_damage (call); /* offers are never deleted */
    call->arena->used = mark;
    return offer.has_original ? offer.original.tax_rate : offer.tax_rate;
}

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

/* The order's lines by ascending VAT rate. */
struct basket {
    struct subtotal {
        uint64_t tax_rate;
        uint64_t price_minor;    /* as ordered, so that a refund does not move the VAT of the delivery fee */
        uint64_t discount_minor; /* of the portions that are not refunded */
    } rates[ORDER_LINES_COUNT_MAX];
    size_t count, dishes_count;
    uint64_t dishes[ORDER_LINES_COUNT_MAX]; /* the code of each line so far */
    uint64_t day;
};

static struct subtotal *subtotal_at (struct basket *basket, uint64_t tax_rate)
{
    size_t at = 0;
    while (at < basket->count && basket->rates[at].tax_rate < tax_rate)
        at++;
    struct subtotal *subtotal = &basket->rates[at];
    if (at == basket->count || subtotal->tax_rate != tax_rate) {
        memmove (subtotal + 1, subtotal, (basket->count++ - at) * sizeof *subtotal);
        *subtotal = (struct subtotal){.tax_rate = tax_rate};
    }
    return subtotal;
}

static void add_dish (struct folio_draft *draft, struct basket *basket, const struct order_line *sold)
{
    uint64_t quantity = sold->quantity - sold->refunded;
    struct folio_posting posting = {.line = {.kind = INVOICE_LINE_KIND_ITEM,
                                        .name = dish_name (draft->call, sold),
                                        .first_day = basket->day,
                                        .last_day = basket->day,
                                        .quantity = quantity,
                                        .amount_minor = (int64_t) (sold->unit_price_minor * quantity),
                                        .tax_rate = order_line_tax_rate (draft->call, sold)},
        .print = checksum64 (0, id_bytes (&sold->offer)),
        .discount_minor = sold->discount_minor - folio_order_refunded_discount (sold),
        .offer = &sold->offer};
    for (size_t k = 0; k < sold->options_count; k++)
        posting.print = checksum64 (posting.print, sold->options[k]);
    posting.source.code = basket->dishes[basket->dishes_count++] = posting.print;
    for (size_t k = 0; k < basket->dishes_count; k++)
        posting.source.item += basket->dishes[k] == posting.source.code;
    if (quantity > 0)
        folio_draft_add (draft, posting);
    struct subtotal *subtotal = subtotal_at (basket, posting.line.tax_rate);
    subtotal->price_minor += sold->unit_price_minor * sold->quantity;
    subtotal->discount_minor += posting.discount_minor;
}

static void add_amount (struct folio_draft *draft, const struct basket *basket, struct invoice_line line)
{
    line.first_day = line.last_day = basket->day;
    line.quantity = 1;
    if (line.amount_minor != 0)
        folio_draft_add (draft, (struct folio_posting){.line = line,
                                    .print = line.tax_rate,
                                    .source.traits = line.kind == INVOICE_LINE_KIND_EXTRA ? FOLIO_TIP : 0});
}

/* The delivery fee is taxed in proportion to the basket, so it has a line for each of the basket's rates. */
static void add_delivery (struct folio_draft *draft, const struct basket *basket, const struct order *order)
{
    uint64_t total = folio_order_lines_minor (order), before = 0, shared = 0;
    for (size_t i = 0; i < basket->count; i++) {
        before += basket->rates[i].price_minor;
        uint64_t until = total > 0 ? amount_share (order->delivery_minor, before, total) : order->delivery_minor;
        add_amount (draft, basket,
            (struct invoice_line){.kind = INVOICE_LINE_KIND_DELIVERY,
                .name = BYTES_LITERAL ("Delivery"),
                .amount_minor = (int64_t) (until - shared),
                .tax_rate = basket->rates[i].tax_rate});
        shared = until;
    }
}

static void add_sales (struct folio_draft *draft, const struct order *order)
{
    struct basket basket = {.day = order->has_day ? order->day : folio_day (draft->zone, order->created_ms / 1000)};

    for (size_t i = 0; i < order->lines_count; i++)
        add_dish (draft, &basket, &order->lines[i]);
    for (size_t i = 0; i < basket.count; i++)
        add_amount (draft, &basket,
            (struct invoice_line){.kind = INVOICE_LINE_KIND_DISCOUNT,
                .name = order->promotion.name,
                .amount_minor = -(int64_t) basket.rates[i].discount_minor,
                .tax_rate = basket.rates[i].tax_rate});
    add_delivery (draft, &basket, order);
    add_amount (draft, &basket,
        (struct invoice_line){.kind = INVOICE_LINE_KIND_EXTRA,
            .name = BYTES_LITERAL ("Tip"),
            .amount_minor = (int64_t) order->tip_minor});
}

void folio_draft_order (struct folio_draft *draft, const struct order *order)
{
    order_owes (order, &draft->folio->bill);
    if (order->state != ORDER_STATE_PLACED && !folio_order_is_void (order))
        add_sales (draft, order);
    folio_draft_debts (draft, order->debts, order->debts_count);
}
