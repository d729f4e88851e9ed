#include "node/services/booking/charge/charge_further.h"

#include <string.h>

#include "node/services/billing/invoice/invoice.h"

static struct key charge_key (const struct id *reservation, uint64_t number)
{
    struct key key = key_entity (TABLE_CHARGE, reservation);
    key_u32 (&key, (uint32_t) number);
    return key;
}

uint64_t charge_further_last (struct service_call *call, const struct id *reservation)
{
    return service_last_number (call, key_entity (TABLE_CHARGE, reservation));
}

bool charge_further_load (
    struct service_call *call, const struct id *reservation, uint64_t number, struct reserve_line *charge)
{
    struct key key = charge_key (reservation, number);
    return service_load (call, &key, &reserve_line_type, charge);
}

void charge_further_store (struct service_call *call, const struct id *reservation, const struct reserve_line *charge)
{
    struct key key = charge_key (reservation, charge->number);
    service_store (call, &key, &reserve_line_type, charge);
}

struct reserve_line *charge_further_sum (
    struct service_call *call, const struct reservation *booked, const struct reserve_line *charge)
{
    const struct id provider = offer_head_of (call, &charge->offer).provider;
    for (struct reserve_line *line = booked->lines; line < booked->lines + booked->lines_count; line++) {
        if (!reserve_line_is_sum (line) || line->tax_rate != charge->tax_rate)
            continue;
        struct offer_head head = offer_head_of (call, &line->offer);
        if (id_equal (&head.provider, &provider))
            return line;
    }
    return NULL;
}

static bool add (struct service_call *call, struct reservation *booked, const struct reserve_line *charge)
{
    struct reserve_line *sum = charge_further_sum (call, booked, charge);
    if (sum == NULL && booked->lines_count == RESERVE_PRICE_LINES_MAX)
        return false;
    if (sum == NULL) {
        sum = &booked->lines[booked->lines_count++];
        *sum = (struct reserve_line){.kind = RESERVE_LINE_KIND_CHARGE,
            .name = BYTES_LITERAL ("Further charges"),
            .offer = charge->offer,
            .first = charge->first,
            .count = 1,
            .quantity = 1,
            .tax_rate = charge->tax_rate,
            .has_posted_ms = true};
    }
    sum->amount_minor += charge->amount_minor;
    sum->unit_price_minor = (uint64_t) sum->amount_minor;
    sum->posted_ms = amount_max (sum->posted_ms, charge->posted_ms);
    return true;
}

/* Moves the provider's latest charges into the sums. Those on an open invoice stay, or it would be credited. */
static void make_room (
    struct service_call *call, struct reservation *booked, struct id provider, struct charge_further *added)
{
    size_t mark = call->arena->used;
    struct invoice_coverage coverage;
    struct folio rest;
    folio_open (call, (struct folio_booking){.reservation = booked}, &provider, &rest);
    invoice_coverage_load (call, &booked->reservation, &coverage);
    for (size_t i = 0; i < coverage.invoices_count; i++)
        if (id_equal (&coverage.invoices[i].provider, &provider))
            (void) invoice_coverage_match (call, &rest, &coverage.invoices[i]);
    for (size_t i = rest.count; i-- > 0 && added->count < CHARGE_FURTHER_MOVED_MAX;) {
        const struct reserve_line *sold = rest.postings[i].sold;
        if (sold == NULL || !sold->has_number)
            continue;
        size_t at = (size_t) (sold - booked->lines);
        added->list[added->count++] = *sold;
        memmove (&booked->lines[at], sold + 1, (--booked->lines_count - at) * sizeof *sold);
    }
    call->arena->used = mark;
    for (size_t i = added->count; i-- > 0;)
        (void) add (call, booked, &added->list[i]); /* each has left a line free */
}

bool charge_further_add (struct service_call *call, struct reservation *booked, const struct reserve_line *charge,
    struct charge_further *added)
{
    if (booked->lines_count == RESERVE_PRICE_LINES_MAX)
        make_room (call, booked, offer_head_of (call, &charge->offer).provider, added);
    added->list[added->count++] = *charge;
    return add (call, booked, charge);
}
