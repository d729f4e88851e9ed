#include "node/legacy/reserve/reserve_deposit.h"

#include "node/legacy/base/rights.h"
#include "node/legacy/billing/billing.h"
#include "node/legacy/reserve/sold_terms.h"
#include "schemas/runtime/assert.h"

bool reserve_deposit_applies (
    struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    return sold_terms_deposit (call, reservation, provider) > 0 && !rights_may (call, provider, RIGHT_APPROVE);
}

uint64_t reserve_deposit_unpaid (
    struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    uint64_t deposit = sold_terms_deposit (call, reservation, provider);
    if (deposit == 0)
        return 0;
    uint64_t needed = deposit + reserve_fee_of (reservation, provider);
    needed = needed < MINOR_UNITS_MAX ? needed : MINOR_UNITS_MAX;
    return bill_due (call, &reservation->reservation, provider, needed, reservation->currency);
}

bool reserve_deposit_grows (struct service_call *call, const struct reservation *moved, const struct id *provider)
{
    size_t mark = call->arena->used;
    struct reservation stored;
    uint64_t before =
        reserve_load (call, &moved->reservation, &stored) ? sold_terms_deposit (call, &stored, provider) : 0;
    call->arena->used = mark;
    return sold_terms_deposit (call, moved, provider) > before;
}

uint64_t reserve_deposit_total (struct service_call *call, const struct reservation *reservation)
{
    size_t mark = call->arena->used;
    struct id payees[RESERVE_PAYEES_MAX];
    struct reservation unpaid = *reservation;
    uint64_t sum = 0;
    unpaid.state = RESERVE_STATE_HELD;
    unpaid.has_fee_minor = false;
    unpaid.fees_count = 0;
    size_t count = reserve_payees (call, &unpaid, payees);
    for (size_t i = 0; i < count; i++) {
        struct bill bill = {.price_minor = sold_terms_deposit (call, reservation, &payees[i])};
        if (reserve_has_prepaid_offer (call, reservation, &payees[i]))
            reserve_owes (call, &unpaid, &payees[i], &bill);
        sum += bill.price_minor;
        call->arena->used = mark;
    }
    return sum + reserve_deposit_of_parts (reservation);
}

/* ---- parts in other shards */

uint64_t reserve_deposit_of_parts (const struct reservation *whole)
{
    uint64_t sum = 0;
    for (size_t i = 0; whole->has_parts && i < whole->parts_count; i++)
        sum += whole->parts[i].deposit_minor;
    return sum;
}

void reserve_deposit_describe (
    struct service_call *call, const struct reservation *part, struct reservation_part *described)
{
    if (!part->has_sold_terms)
        return;
    uint64_t not_owed = sold_terms_not_owed_if_absent (call, part);
    described->deposit_minor = sold_terms_deposit (call, part, NULL);
    described->has_deposit_minor = described->deposit_minor > 0;
    described->has_no_show_minor = not_owed > 0 && part->total_minor <= MINOR_UNITS_MAX;
    described->no_show_minor = described->has_no_show_minor ? part->total_minor - not_owed : 0;
}

bool reserve_deposit_is_elsewhere (const struct reservation *held)
{
    for (size_t i = 0; i < held->parts_count; i++)
        if (held->parts[i].has_deposit_minor)
            return true;
    return false;
}

size_t reserve_deposit_all_items (
    struct service_call *call, const struct reservation *whole, struct reserve_item **items)
{
    size_t count = 0;
    *items = service_alloc (call, RESERVATION_ITEMS_COUNT_MAX * sizeof **items);
    for (; count < whole->items_count; count++)
        (*items)[count] = whole->items[count];
    for (size_t i = 0; i < whole->parts_count; i++)
        for (size_t k = 0; k < whole->parts[i].items_count; k++) {
            maitre_assert (count < RESERVATION_ITEMS_COUNT_MAX);
            (*items)[count++] = whole->parts[i].items[k];
        }
    return count;
}

bool reserve_deposit_check_part (struct service_call *call, const struct txn_prepare_request *request,
    const struct reservation *part, const struct reserve_basket *basket)
{
    if (!part->has_sold_terms)
        return true;
    for (size_t i = 0; basket->asks && i < basket->count; i++)
        if (reserve_deposit_applies (call, part, &basket->heads[i].provider)) {
            reserve_refuse_joint_request (call);
            return false;
        }
    if (request->hold)
        return !request->confirms || reserve_is_paid (call, part);
    return request->has_present ? reserve_move_is_paid (call, part, basket) : reserve_is_paid (call, part);
}
