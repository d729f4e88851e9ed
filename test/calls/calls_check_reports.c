/* A report equals a plain recomputation from all records of the shard, without indexes, windows or pages. */
#include <inttypes.h>
#include <stdio.h>

#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/billing/receipt/receipt.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/pricing/pricing_discount.h"
#include "schemas/zone/zone.h"
#include "node/services/billing/settlement/settlement.h"
#include "test/calls/calls.h"

#define FACTS_MAX 65536
#define MEASURES 6
#define DAYS_AROUND 12

/* What one night, party, line or receipt adds to a report. */
struct fact {
    uint64_t day, way, tax_rate;
    uint64_t tender; /* 0 for cash */
    struct id offer;
    struct bytes currency;
    int64_t amounts[MEASURES];
};

struct checking {
    struct calls_shard *shard;
    const struct provider *provider;
    uint64_t first_day, last_day, kind;
    bool by_offer;
    struct fact *facts;
    size_t count;
    bool too_large; /* some amounts are beyond what a report adds up */
};

static uint64_t local_day (const struct checking *checking, uint64_t time_s)
{
    return zone_day (checking->provider->has_zone ? &checking->provider->zone : NULL, (int64_t) time_s);
}

static void note (struct checking *checking, struct fact fact)
{
    maitre_assert (checking->count < FACTS_MAX);
    if (fact.day >= checking->first_day && fact.day <= checking->last_day)
        checking->facts[checking->count++] = fact;
}

static int64_t tax_in (int64_t amount, uint64_t rate)
{
    return (2 * amount * (int64_t) rate + 10000 + (int64_t) rate) / (2 * (10000 + (int64_t) rate));
}

/* The offer, if the report is about it. */
static const struct offer *reported (const struct checking *checking, const struct id *id)
{
    const struct offer *offer = calls_load (checking->shard->world, TABLE_OFFER, id);
    return id_equal (&offer->provider, &checking->provider->provider) && offer->kind == checking->kind ? offer : NULL;
}

static bool is_no_show (const struct reservation *booking, size_t i)
{
    return (booking->has_stages ? booking->stages[i] : booking->stage) == RESERVE_STAGE_NO_SHOW;
}

/* It counts only if the provider had the whole booking. */
static bool is_cancelled_no_show (const struct checking *checking, const struct reservation *booking)
{
    bool absent = false;
    for (size_t i = 0; booking->state == RESERVE_STATE_CANCELLED && i < booking->history_count; i++)
        if (booking->history[i].state != RESERVE_STATE_CANCELLED)
            absent = booking->history[i].stage == RESERVE_STAGE_NO_SHOW;
    for (size_t i = 0; absent && i < booking->items_count; i++) {
        const struct offer *offer = calls_load (checking->shard->world, TABLE_OFFER, &booking->items[i].offer);
        absent = id_equal (&offer->provider, &checking->provider->provider);
    }
    return absent;
}

static bool is_freed (const struct reservation *booking, size_t item, uint64_t night)
{
    for (size_t i = 0; i < booking->freed_count; i++)
        if (id_equal (&booking->freed[i].offer, &booking->items[item].offer) && night >= booking->freed[i].first &&
            night < reserve_item_end (&booking->freed[i]) &&
            (!booking->freed[i].has_number || booking->freed[i].number == reserve_item_number (booking->items, item)))
            return true;
    return false;
}

/* ---- the facts of one record */

/* In a total, a day of a hall or a court counts once for each resource that it takes. */
static int64_t counts_as (const struct checking *checking, const struct offer *offer)
{
    bool by_resource = !checking->by_offer && offer->kind != OFFER_KIND_ROOM && offer->use.resources_count > 0;
    return by_resource ? (int64_t) offer->use.resources_count : 1;
}

/* Of each posting in the folio. Before cluster version 5, a conversion has to guess it. */
static const uint64_t *goodwill_of (struct checking *checking, struct folio_booking booking, struct folio *folio)
{
    static alignas (max_align_t) uint8_t memory[SERVICES_ARENA_BYTES_MIN];
    struct calls_shard *shard = checking->shard;
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    struct service_call call = {
        .config = &shard->config, .state = &shard->rows, .arena = &arena, .rules = services_rules (&shard->rows)};
    uint64_t *given = service_zero (&call, FOLIO_LINES_MAX * sizeof *given);
    const struct account_state *account = &settlement_open (&call, booking, &checking->provider->provider)->account;
    folio_open (&call, booking, &checking->provider->provider, folio);
    for (size_t i = 0; i < account->lines_count; i++)
        given[account->lines[i]->position] += account->lines[i]->sold ? account_allowed (account->lines[i]) : 0;
    return given;
}

/* Of the posting of this kind that so many others precede, or with SIZE_MAX of all. */
static int64_t given_on (const uint64_t *given, const struct folio *folio, enum invoice_line_kind kind, size_t index)
{
    uint64_t sum = 0;
    for (size_t i = 0, seen = 0; i < folio->count; i++)
        if (folio->postings[i].line.kind == kind && (seen++ == index || index == SIZE_MAX))
            sum += given[i];
    return (int64_t) sum;
}

static uint64_t given_on_line (struct checking *checking, const struct reservation *booking,
    const struct reserve_line *lines, const struct reserve_line *line)
{
    struct folio folio;
    const uint64_t *given = goodwill_of (checking, (struct folio_booking){.reservation = booking}, &folio);
    size_t earlier = 0;
    for (; lines < line; lines++)
        earlier += lines->kind == RESERVE_LINE_KIND_ITEM && lines->item == line->item;
    for (size_t i = 0; i < folio.count; i++)
        if (folio.postings[i].line.kind == INVOICE_LINE_KIND_ITEM && folio.postings[i].sold->item == line->item &&
            earlier-- == 0)
            return given[i];
    return 0;
}

/* The lines alone say which nights were sold, where the report counts the items. */
static void note_nights (struct checking *checking, const void *record)
{
    const struct reservation *booking = record;
    struct calls_shard *shard = checking->shard;
    struct service_call call = {
        .config = &shard->config, .state = &shard->rows, .arena = &shard->world->entry_arena, .rules = RULES_NEWEST};
    struct reserve_line lines[RESERVE_PRICE_LINES_MAX];
    bool absent = is_cancelled_no_show (checking, booking);
    if (booking->state != RESERVE_STATE_CONFIRMED && !absent)
        return;
    size_t count = reserve_price_lines (&call, booking, lines);
    for (const struct reserve_line *line = lines; line < lines + count; line++) {
        const struct offer *offer = line->kind == RESERVE_LINE_KIND_ITEM ? reported (checking, &line->offer) : NULL;
        if (offer == NULL || offer->bucket_kind != BUCKET_KIND_NIGHT)
            continue;
        size_t item = line->item;
        while (!line->has_item && !id_equal (&booking->items[item].offer, &line->offer))
            item++;
        int64_t left = 0, rooms = (int64_t) line->quantity * counts_as (checking, offer);
        checking->too_large = checking->too_large || booking->total_minor > MINOR_UNITS_MAX;
        struct amount_split given = amount_split_of (
            given_on_line (checking, booking, lines, line), (uint64_t) line->amount_minor - line->discount_minor);
        int64_t earned = 0; /* by the nights that count on one day */
        for (int64_t nights = (int64_t) line->count; nights > 0 && !checking->too_large; nights--) {
            uint64_t day = line->first + line->count - (uint64_t) nights;
            struct pricing_run_price run = pricing_discount_run (
                &booking->promotion, &(struct offer_head){.bucket_kind = BUCKET_KIND_NIGHT}, line, day);
            left = day == run.first ? (int64_t) run.net_minor : left;
            int64_t gross = (left + (int64_t) (run.end - day) - 1) / (int64_t) (run.end - day);
            struct fact fact = {.day = day, .offer = line->offer, .currency = booking->currency};
            left -= gross;
            earned += gross - (int64_t) amount_split_next (&given, (uint64_t) gross);
            if (absent || is_no_show (booking, item)) {
                fact.amounts[1] = rooms;
            } else if (!is_freed (booking, item, fact.day)) {
                fact.amounts[0] = rooms;
            }
            note (checking, fact);
            if (absent || is_no_show (booking, item) || (nights > 1 && is_freed (booking, item, day)))
                continue;
            while (day > booking->items[item].first && is_freed (booking, item, day - 1))
                day--;
            note (checking, (struct fact){.day = day,
                                .offer = line->offer,
                                .currency = booking->currency,
                                .amounts[2] = earned - tax_in (earned, line->tax_rate)});
            earned = 0;
        }
    }
}

static void note_parties (struct checking *checking, const void *record)
{
    const struct reservation *booking = record;
    uint64_t begins[RESERVATION_ITEMS_COUNT_MAX], ends[RESERVATION_ITEMS_COUNT_MAX], days[RESERVATION_ITEMS_COUNT_MAX];
    bool absent = is_cancelled_no_show (checking, booking);
    size_t count = booking->state == RESERVE_STATE_CONFIRMED || absent ? booking->items_count : 0;
    for (size_t i = 0; i < count; i++) {
        const struct reserve_item *item = &booking->items[i];
        const struct offer *offer = reported (checking, &item->offer);
        uint64_t seconds = offer != NULL ? zone_bucket_s (offer->bucket_kind, offer->slot_minutes) : 0;
        begins[i] = seconds > 0 ? item->first * seconds : UINT64_MAX;
        ends[i] = seconds > 0 ? begins[i] + (item->has_count ? item->count : 1) * seconds : UINT64_MAX;
        days[i] = seconds == ZONE_DAY_S || seconds == 0 ? item->first
                                                        : hours_business_day (checking->provider, begins[i] * 1000);
    }
    for (size_t i = 0; i < count; i++) {
        struct fact fact = {.day = days[i], .offer = booking->items[i].offer};
        bool arrives = begins[i] != UINT64_MAX;
        int64_t guests = 0;
        for (size_t k = 0; k < count; k++) {
            const struct reserve_item *item = &booking->items[k];
            arrives = arrives && ends[k] != begins[i] && (k >= i || begins[k] != begins[i]);
            if (begins[k] == begins[i])
                guests += (int64_t) (item->has_people ? item->people : item->adults + item->children_count);
        }
        bool no_show = absent || is_no_show (booking, i);
        fact.amounts[no_show ? 3 : 0] = 1;
        fact.amounts[no_show ? 4 : 1] = guests;
        fact.amounts[2] = guests == 0 && !no_show;
        if (arrives)
            note (checking, fact);
    }
}

/* A delivery fee keeps the VAT that it had in the whole order. The first refunded dish at its rate gets the difference. */
static void note_rounding (struct checking *checking, const struct order *order, const struct invoice_line *fee,
    const struct fact *dishes, const int64_t *rest)
{
    struct fact fact = {0};
    int64_t was = 0, now = 0;
    for (size_t i = order->lines_count; i-- > 0;) {
        const struct order_line *line = &order->lines[i];
        if (dishes[i].tax_rate != fee->tax_rate)
            continue;
        was += (int64_t) (line->unit_price_minor * line->quantity - line->discount_minor);
        now += rest[i];
        fact = line->refunded > 0 ? dishes[i] : fact;
    }
    fact.amounts[3] = tax_in (now + fee->amount_minor, fee->tax_rate) - tax_in (now, fee->tax_rate) -
                      tax_in (was + fee->amount_minor, fee->tax_rate) + tax_in (was, fee->tax_rate);
    fact.tax_rate = 0;
    if (fact.day != 0 && fact.amounts[3] != 0)
        note (checking, fact);
}

static void note_order (struct checking *checking, const void *record)
{
    const struct order *order = record;
    bool accepted = false;
    for (size_t i = 0; i < order->history_count; i++)
        accepted = accepted || order->history[i].state == ORDER_STATE_ACCEPTED;
    if (!accepted || order->state == ORDER_STATE_CANCELLED ||
        !id_equal (&order->provider, &checking->provider->provider))
        return;
    checking->too_large = checking->too_large || order->total_minor > MINOR_UNITS_MAX;
    uint64_t day = order->has_day ? order->day : local_day (checking, order->created_ms / 1000);
    struct fact sold[ORDER_LINES_COUNT_MAX], whole[ORDER_LINES_COUNT_MAX];
    int64_t rest[ORDER_LINES_COUNT_MAX];
    struct folio folio;
    const uint64_t *given = goodwill_of (checking, (struct folio_booking){.order = order}, &folio);
    size_t count = 0;
    for (size_t i = 0; i < order->lines_count && !checking->too_large; i++) {
        const struct order_line *line = &order->lines[i];
        const struct offer *dish = calls_load (checking->shard->world, TABLE_OFFER, &line->offer);
        uint64_t rate = line->has_tax_rate   ? line->tax_rate
                        : dish->has_original ? dish->original.tax_rate
                                             : dish->tax_rate;
        uint64_t left = line->quantity - line->refunded;
        uint64_t discount = (line->discount_minor * left + line->quantity - 1) / line->quantity;
        int64_t amount = (int64_t) (line->unit_price_minor * left - discount) -
                         given_on (given, &folio, INVOICE_LINE_KIND_ITEM, count),
                before = 0;
        bool first = true;
        whole[i] = (struct fact){.day = day, .offer = line->offer, .currency = order->currency, .tax_rate = rate};
        rest[i] = left > 0 ? amount : 0;
        if (left == 0)
            continue;
        for (size_t k = 0; k < count; k++) {
            first = first && checking->by_offer && !id_equal (&sold[k].offer, &line->offer);
            before += sold[k].tax_rate == rate ? sold[k].amounts[2] : 0;
        }
        sold[count] = (struct fact){.day = day,
            .offer = line->offer,
            .currency = order->currency,
            .amounts = {first, (int64_t) left, amount, tax_in (before + amount, rate) - tax_in (before, rate)}};
        note (checking, sold[count]);
        sold[count++].tax_rate = rate;
    }
    for (size_t i = 0; i < folio.count && !checking->too_large; i++) {
        struct invoice_line fee = folio.postings[i].line;
        fee.amount_minor -= (int64_t) given[i];
        if (fee.kind == INVOICE_LINE_KIND_DELIVERY)
            note_rounding (checking, order, &fee, whole, rest);
    }
    if (!checking->by_offer && !checking->too_large && order->delivery_minor + order->tip_minor > 0)
        note (checking,
            (struct fact){.day = day,
                .currency = order->currency,
                .amounts = {[4] = (int64_t) order->delivery_minor -
                                  given_on (given, &folio, INVOICE_LINE_KIND_DELIVERY, SIZE_MAX),
                    [5] = (int64_t) order->tip_minor - given_on (given, &folio, INVOICE_LINE_KIND_EXTRA, SIZE_MAX)}});
}

static void note_receipt (struct checking *checking, const void *record)
{
    const struct receipt *receipt = record;
    bool paid_earlier =
        receipt->tender == PAY_TENDER_IMPORTED && (!receipt->refund || receipt->mistake) && !receipt->correction;
    if (paid_earlier || !id_equal (&receipt->provider, &checking->provider->provider))
        return;
    struct fact rest = {.day = local_day (checking, receipt->at_ms / 1000),
        .way = receipt->way,
        .tender = receipt->tender != PAY_TENDER_CASH ? receipt->tender : 0,
        .currency = receipt->currency};
    size_t measure = receipt->refund && !receipt->correction && !receipt->mistake && !receipt->moved;
    int64_t sign = receipt->refund && measure == 0 ? -1 : 1;
    rest.amounts[measure] = sign * (int64_t) receipt->amount_minor;
    for (size_t i = 0; i < receipt->taxes_count; i++) {
        struct fact fact = rest;
        fact.tax_rate = receipt->taxes[i].tax_rate;
        fact.amounts[measure] = sign * (int64_t) receipt->taxes[i].amount_minor;
        fact.amounts[2] = (receipt->refund ? -1 : 1) * (int64_t) receipt->taxes[i].tax_minor;
        rest.amounts[measure] -= fact.amounts[measure];
        note (checking, fact);
    }
    note (checking, rest);
}

static const struct kind {
    uint32_t method;
    enum table table;
    const struct codec_type *type;
    void (*note) (struct checking *checking, const void *record);
    const char *measures[MEASURES];
} kinds[] = {
    {METHOD_NUMBER_REPORT_OCCUPANCY, TABLE_RESERVATION, &reservation_type, note_nights,
        {"sold", "no_shows", "revenue_minor"}},
    {METHOD_NUMBER_REPORT_COVERS, TABLE_RESERVATION, &reservation_type, note_parties,
        {"parties", "covers", "parties_without_size", "no_shows", "no_show_covers"}},
    {METHOD_NUMBER_REPORT_SALES, TABLE_ORDER, &order_type, note_order,
        {"orders", "quantity", "amount_minor", "tax_minor", "delivery_minor", "tips_minor"}},
    {METHOD_NUMBER_REPORT_TAKINGS, TABLE_RECEIPT, &receipt_type, note_receipt,
        {"captured_minor", "refunded_minor", "tax_minor"}},
};

static bool take_key (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    key_bytes (argument, key);
    return false;
}

static void note_all (struct checking *checking, const struct kind *kind)
{
    struct key from = key_table (kind->table), to = from;
    key_after_prefix (&to);
    for (;;) {
        struct key next = {.len = 0};
        state_scan (&checking->shard->rows, key_of (&from), key_of (&to), false, take_key, &next);
        if (next.len == 0)
            return;
        kind->note (checking, calls_decode (checking->shard->world, kind->type, calls_row (checking->shard, next)));
        from = next;
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
}

/* ---- comparing */

/* NULL if the type has no such field, or the value does not have it. */
static void *field_of (const struct codec_type *type, void *value, const char *name)
{
    const struct codec_field *field = name != NULL ? codec_field_by_name (type, bytes_text (name)) : NULL;
    bool has = field != NULL && (!field->optional || *(bool *) ((uint8_t *) value + field->has_offset));
    return has ? (uint8_t *) value + field->offset : NULL;
}

static bool belongs (const struct codec_type *type, void *row, const struct fact *fact)
{
    const uint64_t *day = field_of (type, row, "day"), *way = field_of (type, row, "way"),
                   *tax_rate = field_of (type, row, "tax_rate");
    const struct id *offer = field_of (type, row, "offer");
    const struct bytes *currency = field_of (type, row, "currency");
    const uint64_t *tender = field_of (type, row, "tender");
    return (day == NULL || *day == fact->day) &&
           (way == NULL || (*way == fact->way && (tender != NULL ? *tender : 0) == fact->tender)) &&
           (tax_rate == NULL || *tax_rate == fact->tax_rate) && (offer == NULL || id_equal (offer, &fact->offer)) &&
           (currency == NULL || bytes_equal (*currency, fact->currency));
}

/* Checks each row of a list in a reply, and adds its measures to `sums`. */
static void compare_rows (const struct checking *checking, const struct kind *kind, const struct codec_field *list,
    uint8_t *reply, int64_t sums[MEASURES])
{
    for (size_t i = 0; i < *(size_t *) (reply + list->count_offset); i++) {
        uint8_t *row = *(uint8_t **) (reply + list->offset) + i * list->element_size;
        int64_t expected[MEASURES] = {0};
        for (const struct fact *fact = checking->facts; fact < checking->facts + checking->count; fact++)
            for (size_t m = 0; m < MEASURES && belongs (list->type, row, fact); m++)
                expected[m] += fact->amounts[m];
        for (size_t m = 0; m < MEASURES; m++) {
            const int64_t *reported_amount = field_of (list->type, row, kind->measures[m]);
            if (expected[m] != (reported_amount != NULL ? *reported_amount : 0)) {
                fprintf (stderr, "%s is %" PRId64 ", not %" PRId64 "\n", kind->measures[m],
                    reported_amount != NULL ? *reported_amount : 0, expected[m]);
                calls_fail ("a row of a report differs from its recomputation", &checking->provider->provider);
            }
            sums[m] += expected[m];
        }
    }
}

static void compare_pages (const struct checking *checking, const struct kind *kind, uint8_t *request)
{
    const struct method *method = method_by_number (kind->method);
    const struct codec_field *token = codec_field_by_name (method->request, BYTES_LITERAL ("page_token"));
    const bool *totals_only = field_of (method->request, request, "totals_only");
    int64_t days[MEASURES] = {0}, totals[MEASURES] = {0};
    const struct bytes *next = NULL;
    do {
        *(bool *) (request + token->has_offset) = next != NULL;
        *(struct bytes *) (request + token->offset) = next != NULL ? *next : (struct bytes){0};
        uint8_t *reply = calls_read (checking->shard, kind->method, request);
        compare_rows (checking, kind, &method->reply->fields[0], reply, days);
        compare_rows (checking, kind, &method->reply->fields[1], reply, totals);
        next = field_of (method->reply, reply, "page_token");
    } while (next != NULL);
    for (size_t m = 0; m < MEASURES; m++) {
        int64_t all = 0;
        for (size_t i = 0; i < checking->count; i++)
            all += checking->facts[i].amounts[m];
        if (totals[m] != all || days[m] != (totals_only != NULL && *totals_only ? 0 : all))
            calls_fail ("a report leaves something out", &checking->provider->provider);
    }
}

void calls_check_report (struct calls_world *world, const struct calls_call *call)
{
    static struct fact facts[FACTS_MAX];
    const struct kind *kind = kinds;
    while (kind < kinds + CALLS_COUNT (kinds) && kind->method != call->method->number)
        kind++;
    if (kind == kinds + CALLS_COUNT (kinds) || call->reply.status != STATUS_OK)
        return;
    const struct codec_type *type = call->method->request;
    const struct id *provider = field_of (type, call->request, "provider");
    const uint64_t *offer_kind = field_of (type, call->request, "kind");
    const bool *by_offer = field_of (type, call->request, "by_offer");
    uint64_t usual_kind = kind->method == METHOD_NUMBER_REPORT_COVERS ? OFFER_KIND_TABLE : OFFER_KIND_ROOM;
    arena_reset (&world->entry_arena);
    struct checking checking = {.shard = calls_shard_of (world, provider),
        .provider = calls_load (world, TABLE_PROVIDER, provider),
        .first_day = world->now_ms / CALLS_DAY_MS - calls_below (world, DAYS_AROUND),
        .last_day = world->now_ms / CALLS_DAY_MS + calls_below (world, DAYS_AROUND),
        .kind = offer_kind != NULL ? *offer_kind : usual_kind,
        .by_offer = by_offer != NULL && *by_offer,
        .facts = facts};
    *(uint64_t *) field_of (type, call->request, "first_day") = checking.first_day;
    *(uint64_t *) field_of (type, call->request, "last_day") = checking.last_day;
    note_all (&checking, kind);
    if (!checking.too_large)
        compare_pages (&checking, kind, call->request);
}
