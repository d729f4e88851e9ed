#include "node/services/booking/reserve/reserve_charges.h"

#include <string.h>

#include "node/services/billing/settlement/settlement.h"
#include "node/services/billing/receipt/receipt.h"
#include "node/services/booking/stay/stay_upgrade.h"

#define SUM_NAME BYTES_LITERAL ("Earlier charges")

static struct key charge_key (const struct id *reservation, uint64_t number)
{
    struct key key = key_entity (TABLE_CHARGE, reservation);
    key_u32 (&key, (uint32_t) number);
    return key;
}

uint64_t reserve_charges_last (struct service_call *call, const struct id *reservation)
{
    return service_last_number (call, key_entity (TABLE_CHARGE, reservation));
}

struct reserve_line *reserve_charges_load (
    struct service_call *call, const struct reservation *booked, uint64_t number, struct reserve_line *charge)
{
    struct key key = charge_key (&booked->reservation, number);
    if (!service_load (call, &key, &reserve_line_type, charge))
        return NULL;
    for (size_t i = 0; i < booked->lines_count; i++)
        if (booked->lines[i].sum == charge->sum)
            return &booked->lines[i];
    return NULL;
}

void reserve_charges_store (struct service_call *call, const struct id *reservation, const struct reserve_line *charge)
{
    struct key key = charge_key (reservation, charge->number);
    service_store (call, &key, &reserve_line_type, charge);
}

/* ---- summing */

static void add_to_sum (
    struct service_call *call, struct reservation *booked, struct settlement *settlement, struct reserve_line charge)
{
    const uint64_t group = settlement_charge_group (settlement, &charge);
    struct reserve_line *sum = booked->lines, *end = sum + booked->lines_count;
    while (sum < end && (!sum->has_sum || sum->tax_rate != charge.tax_rate || !id_equal (&sum->offer, &charge.offer) ||
                            (!charge.has_voided_ms && settlement_charge_group (settlement, sum) != group)))
        sum++;
    if (sum == end)
        booked->lines[booked->lines_count++] = (struct reserve_line){.kind = RESERVE_LINE_KIND_CHARGE,
            .name = SUM_NAME,
            .offer = charge.offer,
            .first = charge.first,
            .count = 1,
            .quantity = 1,
            .tax_rate = charge.tax_rate,
            .has_posted_ms = true,
            .has_sum = true,
            .sum = charge.number};

    sum->amount_minor += charge.amount_minor;
    sum->unit_price_minor = (uint64_t) sum->amount_minor;
    sum->posted_ms = charge.posted_ms;
    settlement_sum_charge (settlement, &charge, sum);
    charge.has_sum = true;
    charge.sum = sum->sum;
    reserve_charges_store (call, &booked->reservation, &charge);
}

static void sum_oldest (struct service_call *call, struct reservation *booked, const struct id *provider)
{
    struct settlement *settlement = settlement_open (call, (struct folio_booking){.reservation = booked}, provider);
    size_t count = booked->lines_count, summed = 0;
    booked->lines_count = 0;
    for (size_t i = 0; i < count; i++) {
        const struct reserve_line line = booked->lines[i];
        const struct offer_head head = offer_head_of (call, &line.offer);
        if (line.has_number && !line.tip && id_equal (&head.provider, provider) &&
            summed++ < RESERVE_CHARGES_SUMMED_MAX)
            add_to_sum (call, booked, settlement, line);
        else
            booked->lines[booked->lines_count++] = line;
    }
    reserve_put (call, booked);
    receipt_follow (call, settlement->booking, &settlement->account, SUM_NAME);
    settlement_close (settlement);
}

/* Few charges are not what fills the lines. */
static bool has_many_charges (const struct reservation *booked)
{
    size_t count = 0;
    for (size_t i = 0; i < booked->lines_count; i++)
        count += booked->lines[i].has_number;
    return count >= (booked->lines_count == RESERVE_PRICE_LINES_MAX ? 2 : RESERVE_CHARGES_SUMMED_MAX);
}

void reserve_charges_with_room (struct service_call *call, const struct id *reservation, service_apply *handler)
{
    const struct services_reply unanswered = *call->reply;
    size_t mark = call->arena->used;
    struct reservation booked;
    handler (call);
    if (!call->answered || call->reply->status == STATUS_OK || strcmp (call->reply->reason, "TOO_MANY_PRICES") != 0 ||
        !reserve_load (call, reservation, &booked) || !has_many_charges (&booked))
        return;
    struct id payees[RESERVE_PAYEES_MAX];
    for (size_t i = reserve_payees (call, &booked, payees); i-- > 0;) {
        call->arena->used = mark;
        if (reserve_load (call, reservation, &booked))
            sum_oldest (call, &booked, &payees[i]);
    }
    call->arena->used = mark;
    call->answered = false;
    *call->reply = unanswered;
    handler (call);
}
