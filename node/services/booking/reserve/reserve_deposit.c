#include "node/services/booking/reserve/reserve_deposit.h"

#include "node/services/base/rights.h"
#include "node/services/billing/billing.h"
#include "schemas/runtime/assert.h"
#include "node/services/booking/reserve/reserve.h"

bool reserve_deposit_is_asked (
    struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    return reserve_has_prepaid_offer (call, reservation, provider) || stay_deposits (call, reservation, provider) > 0;
}

uint64_t reserve_deposit_unpaid (
    struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    uint64_t deposit =
        amount_less (stay_deposits (call, reservation, provider), folio_used_deposit (reservation, provider));
    if (deposit == 0)
        return 0;
    uint64_t needed = deposit + fee_of (reservation, provider);
    needed = needed < MINOR_UNITS_MAX ? needed : MINOR_UNITS_MAX;
    return bill_due (call, &reservation->reservation, provider, needed, reservation->currency);
}

bool reserve_deposit_grows (struct service_call *call, const struct reservation *moved, const struct id *provider)
{
    size_t mark = call->arena->used;
    struct reservation stored;
    uint64_t before = reserve_load (call, &moved->reservation, &stored) ? stay_deposits (call, &stored, provider) : 0;
    call->arena->used = mark;
    return stay_deposits (call, moved, provider) > before;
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
        struct bill bill = {.price_minor = stay_deposits (call, reservation, &payees[i])};
        if (reserve_has_prepaid_offer (call, reservation, &payees[i]))
            reserve_owes (call, &unpaid, &payees[i], &bill);
        sum += bill.price_minor;
        call->arena->used = mark;
    }
    return sum + reserve_deposit_of_parts (reservation);
}

/* ---- what must be paid before it is booked */

static bool has_prepaid (struct service_call *call, const struct reservation *reservation)
{
    struct offer_head head;
    for (size_t i = 0; i < reservation->items_count; i++)
        if (offer_head_load (call, &reservation->items[i].offer, &head) && head.prepaid)
            return true;
    return false;
}

static uint64_t total_with_fees (const struct reservation *reservation)
{
    uint64_t total_minor, fee_minor = reservation->has_fee_minor ? reservation->fee_minor : 0;
    if (__builtin_add_overflow (reservation->total_minor, fee_minor, &total_minor))
        total_minor = UINT64_MAX;
    return total_minor;
}

bool reserve_can_be_paid (struct service_call *call, const struct reservation *reservation)
{
    return bill_check_total (call, total_with_fees (reservation), "items");
}

static bool adds_to (const struct reserve_basket *basket, const struct id *provider)
{
    for (size_t i = 0; i < basket->count; i++)
        if (basket->adds[i] && id_equal (&basket->heads[i].provider, provider))
            return true;
    return false;
}

/* With `exempts_desk`, a provider for whom the caller may approve bookings asks for nothing. */
static uint64_t prepayment (struct service_call *call, const struct reservation *reservation,
    const struct reserve_basket *basket, bool exempts_desk, struct refusal *first)
{
    struct id payees[RESERVE_PAYEES_MAX];
    uint64_t due_minor = 0;
    if ((!reservation->has_stays && !has_prepaid (call, reservation)) || PLANTED (MONEY_FOR_NOTHING))
        return 0;
    struct reservation booked = *reservation;
    booked.state = RESERVE_STATE_CONFIRMED;
    size_t count = reserve_payees (call, reservation, payees);
    for (size_t i = 0; i < count; i++) {
        if (exempts_desk &&
            (!reserve_pays_first (call, reservation, &payees[i]) ||
                (reserve_answer_of (call->approved, &payees[i]).deposit_later &&
                    (call->rules < RULES_6 || reserve_items_at (call, call->approved, &payees[i]) != 0))))
            continue;
        bool adds = basket == NULL || adds_to (basket, &payees[i]);
        if (!reserve_has_prepaid_offer (call, reservation, &payees[i])) {
            if (adds || reserve_deposit_grows (call, reservation, &payees[i]))
                due_minor += reserve_deposit_unpaid (call, reservation, &payees[i]);
        } else if (adds) {
            struct bill bill;
            reserve_owes (call, &booked, &payees[i], &bill);
            due_minor += bill_due (call, &reservation->reservation, &payees[i], bill.price_minor, bill.currency);
        }
        if (first != NULL && !first->has_provider && due_minor > 0 && call->rules >= RULES_5) {
            first->has_provider = first->has_about = first->has_provider_due_minor = true;
            first->provider = payees[i];
            first->about = reservation->reservation;
            first->provider_due_minor = due_minor;
        }
    }
    return due_minor;
}

struct refusal reserve_unpaid (
    struct service_call *call, const struct reservation *reservation, const struct reserve_basket *basket)
{
    struct refusal refusal = {.has_due_minor = true};
    refusal.due_minor = prepayment (call, reservation, basket, true, &refusal);
    return refusal;
}

uint64_t reserve_prepayment (
    struct service_call *call, const struct reservation *reservation, const struct reserve_basket *basket)
{
    return prepayment (call, reservation, basket, true, NULL);
}

bool reserve_customer_has_paid (struct service_call *call, const struct reservation *reservation)
{
    return total_with_fees (reservation) <= MINOR_UNITS_MAX && prepayment (call, reservation, NULL, false, NULL) == 0;
}

/* ---- parts in other shards */

uint64_t reserve_deposit_of_parts (const struct reservation *whole)
{
    uint64_t sum = 0;
    for (size_t i = 0; whole->has_parts && i < whole->parts_count; i++)
        sum += whole->parts[i].deposit_minor;
    return sum;
}

/* Any payment books a hold that lacks no deposit, so the whole has to hear of it. */
static bool has_payment (struct service_call *call, const struct reservation *part)
{
    struct id payees[RESERVE_PAYEES_MAX];
    const size_t count = call->rules >= RULES_6 ? reserve_payees (call, part, payees) : 0;
    for (size_t i = 0; i < count; i++)
        if (bill_due (call, &part->reservation, &payees[i], 1, part->currency) == 0)
            return true;
    return false;
}

void reserve_deposit_describe (
    struct service_call *call, const struct reservation *part, struct reservation_part *described)
{
    uint64_t not_owed = folio_saved_by_no_show (call, part);
    described->deposit_minor = amount_min (reserve_deposit_total (call, part), MINOR_UNITS_MAX);
    described->has_deposit_minor = described->deposit_minor > 0;
    described->has_deposit_paid = described->deposit_paid =
        part->pay_later && part->state == RESERVE_STATE_HELD &&
        (described->has_deposit_minor ? reserve_customer_has_paid (call, part) : has_payment (call, part));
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

bool reserve_has_prepaid_offer (
    struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    struct offer_head head;
    for (size_t i = 0; i < reservation->items_count; i++)
        if (offer_head_load (call, &reservation->items[i].offer, &head) && head.prepaid &&
            id_equal (&head.provider, provider))
            return true;
    return false;
}

bool reserve_pays_first (struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    return reserve_deposit_is_asked (call, reservation, provider) && !rights_may (call, provider, RIGHT_APPROVE);
}

/* A part's word is enough: once its provider has approved, its payments cannot be cancelled. */
bool reserve_deposits_are_paid (struct service_call *call, const struct reservation *whole)
{
    for (size_t i = 0; i < whole->parts_count; i++)
        if (whole->parts[i].has_deposit_minor && !whole->parts[i].deposit_paid)
            return false;
    return reserve_customer_has_paid (call, whole);
}
