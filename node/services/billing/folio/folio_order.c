/* An order's folio: its dishes and its delivery fee, once it is accepted. */
#include "node/services/billing/folio/folio_draft.h"

#include <string.h>

#include "schemas/runtime/checksum.h"

#define OPTION_SEPARATOR " + "
#define MORE_OPTIONS " + ..."

_Static_assert(2 * ORDER_LINES_COUNT_MAX < FOLIO_LINES_MAX, "an order's lines, and a delivery fee at each rate");
_Static_assert(NAME_TEXT_LEN_MAX + sizeof MORE_OPTIONS <= INVOICE_LINE_NAME_LEN_MAX, "a name is never cut");

static bool order_is_sold (const struct order *order)
{
    return order->state != ORDER_STATE_PLACED && order->state != ORDER_STATE_DECLINED &&
           order->state != ORDER_STATE_CANCELLED && order->state != ORDER_STATE_EXPIRED;
}

void order_owes (const struct order *order, struct bill *bill)
{
    bool ended = order->state == ORDER_STATE_DECLINED || order->state == ORDER_STATE_CANCELLED ||
                 order->state == ORDER_STATE_EXPIRED;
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

/* The delivery fee is taxed in proportion to the basket, so it has a line for each of the basket's rates. */
static void add_delivery (struct folio_draft *draft, uint64_t delivery_minor)
{
    const struct folio basket = *draft->folio;
    uint64_t total = (uint64_t) draft->positive_minor, before = 0, shared = 0;
    for (uint64_t rate = 0, next; rate != UINT64_MAX; rate = next) {
        struct folio_posting posting = {.line = basket.postings[0].line, .print = rate};
        bool occurs = false;
        next = UINT64_MAX;
        for (size_t i = 0; i < basket.count; i++) {
            const struct invoice_line *line = &basket.postings[i].line;
            occurs = occurs || line->tax_rate == rate;
            before += line->tax_rate == rate ? (uint64_t) line->amount_minor : 0;
            next = line->tax_rate > rate ? amount_min (next, line->tax_rate) : next;
        }
        uint64_t until = total > 0 ? amount_share (delivery_minor, before, total) : delivery_minor;
        if (!occurs || until == shared)
            continue;
        posting.line.kind = INVOICE_LINE_KIND_DELIVERY;
        posting.line.name = BYTES_LITERAL ("Delivery");
        posting.line.quantity = 1;
        posting.line.amount_minor = (int64_t) (until - shared);
        posting.line.tax_rate = rate;
        folio_draft_add (draft, posting);
        shared = until;
    }
}

void folio_draft_order (struct folio_draft *draft, const struct order *order)
{
    uint64_t day = order->has_day ? order->day : folio_day (draft->zone, order->created_ms / 1000);
    order_owes (order, &draft->folio->bill);
    if (!order_is_sold (order))
        return;
    for (size_t i = 0; i < order->lines_count; i++) {
        const struct order_line *sold = &order->lines[i];
        struct folio_posting posting = {.line = {.kind = INVOICE_LINE_KIND_ITEM,
                                            .name = dish_name (draft->call, sold),
                                            .first_day = day,
                                            .last_day = day,
                                            .quantity = sold->quantity,
                                            .amount_minor = (int64_t) (sold->unit_price_minor * sold->quantity),
                                            .tax_rate = order_line_tax_rate (draft->call, sold)},
            .print = checksum64 (0, id_bytes (&sold->offer)),
            .offer = &sold->offer};
        for (size_t k = 0; k < sold->options_count; k++)
            posting.print = checksum64 (posting.print, sold->options[k]);
        folio_draft_add (draft, posting);
    }
    if (order->has_delivery_minor)
        add_delivery (draft, order->delivery_minor);
}
