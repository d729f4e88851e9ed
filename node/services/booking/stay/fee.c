#include "node/services/booking/stay/fee.h"

#include <string.h>

/* Beyond so many fees, posted charges lose their names and numbers, so that there is room for other recipients. */
#define NAMED_FEES_MAX (RESERVATION_FEES_COUNT_MAX / 2)

static bool goes_to (const struct reservation_fee *fee, const struct id *to)
{
    return to == NULL || id_equal (&fee->to, to);
}

uint64_t fee_of (const struct reservation *reservation, const struct id *to)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < reservation->fees_count; i++)
        sum += goes_to (&reservation->fees[i], to) ? reservation->fees[i].fee_minor : 0;
    return amount_min (sum, MINOR_UNITS_MAX);
}

uint64_t fee_waived (const struct reservation *reservation, const struct id *to)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < reservation->fees_count; i++)
        sum += goes_to (&reservation->fees[i], to) ? reservation->fees[i].waived_minor : 0;
    return amount_min (sum, MINOR_UNITS_MAX);
}

uint64_t fee_charged (const struct reservation *reservation, const struct id *to)
{
    return amount_min (fee_of (reservation, to) + fee_waived (reservation, to), MINOR_UNITS_MAX);
}

uint64_t fee_of_charges (const struct reservation *reservation)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < reservation->fees_count; i++)
        sum += reservation->fees[i].cause == FEE_CAUSE_CHARGE ? reservation->fees[i].fee_minor : 0;
    return sum;
}

uint64_t fee_since (const struct reservation *before, const struct reservation *after)
{
    return amount_less (fee_of (after, NULL) + fee_of_charges (before), fee_of (before, NULL) + fee_of_charges (after));
}

static void begin_edit (struct service_call *call, struct reservation *reservation, size_t more)
{
    reservation->fees =
        service_clone (call, reservation->fees, reservation->fees_count, more, sizeof *reservation->fees);
}

static void end_edit (struct reservation *reservation)
{
    reservation->has_fees = reservation->fees_count > 0;
    reservation->fee_minor = fee_of (reservation, NULL);
    reservation->has_fee_minor = reservation->fee_minor > 0;
}

/* The entry to which the fee is added. If the list is full, that is the recipient's last one. */
static struct reservation_fee *entry_for (struct reservation *reservation, struct reservation_fee fee)
{
    size_t nearest = RESERVATION_FEES_COUNT_MAX - 1;
    if (reservation->fees_count >= NAMED_FEES_MAX) {
        fee.name = (struct bytes){0};
        fee.number = 0;
        fee.has_posted = false;
    }
    for (size_t i = 0; i < reservation->fees_count; i++) {
        struct reservation_fee *entry = &reservation->fees[i];
        if (!goes_to (entry, &fee.to))
            continue;
        if (entry->cause == fee.cause && entry->has_tax_rate == fee.has_tax_rate && entry->tax_rate == fee.tax_rate &&
            bytes_equal (entry->name, fee.name) && entry->number == fee.number && entry->tip == fee.tip)
            return entry;
        nearest = i;
    }
    if (reservation->fees_count == RESERVATION_FEES_COUNT_MAX)
        return &reservation->fees[nearest];
    fee.has_cause = true;
    fee.has_number = fee.number > 0;
    fee.has_tip = fee.tip;
    fee.has_name = fee.name.len > 0;
    fee.fee_minor = 0;
    reservation->fees[reservation->fees_count] = fee;
    return &reservation->fees[reservation->fees_count++];
}

static void add (struct reservation *reservation, struct reservation_fee fee)
{
    struct reservation_fee *entry = entry_for (reservation, fee);
    entry->fee_minor = amount_min (entry->fee_minor + fee.fee_minor, MINOR_UNITS_MAX);
}

void fee_add (struct service_call *call, struct reservation *reservation, struct reservation_fee fee)
{
    if (fee.fee_minor == 0)
        return;
    begin_edit (call, reservation, 1);
    add (reservation, fee);
    end_edit (reservation);
}

/* Takes at most like.fee_minor off the fees that match it, the latest first. Returns how much. */
static uint64_t lower (struct reservation *reservation, struct reservation_fee like)
{
    uint64_t left = like.fee_minor;
    for (size_t i = reservation->fees_count; i-- > 0;) {
        struct reservation_fee *fee = &reservation->fees[i];
        if (!goes_to (fee, &like.to) || (like.cause != FEE_ANY_CAUSE && fee->cause != like.cause) ||
            (like.has_tax_rate && fee->tax_rate != like.tax_rate))
            continue;
        uint64_t taken = amount_min (fee->fee_minor, left);
        fee->fee_minor -= taken;
        left -= taken;
    }
    return like.fee_minor - left;
}

static void count_waived (struct reservation *reservation, const struct id *to, uint64_t waived_minor)
{
    for (size_t i = 0; i < reservation->fees_count && waived_minor > 0; i++) {
        struct reservation_fee *fee = &reservation->fees[i];
        if (!goes_to (fee, to))
            continue;
        fee->has_waived_minor = true;
        fee->waived_minor = amount_min (fee->waived_minor + waived_minor, MINOR_UNITS_MAX);
        return;
    }
}

uint64_t fee_waive (struct service_call *call, struct reservation *reservation, const struct id *to, uint64_t cause,
    uint64_t most_minor)
{
    begin_edit (call, reservation, 0);
    uint64_t waived = lower (reservation, (struct reservation_fee){.to = *to, .cause = cause, .fee_minor = most_minor});
    count_waived (reservation, to, waived);
    end_edit (reservation);
    return waived;
}

uint64_t fee_waive_unnumbered (
    struct service_call *call, struct reservation *reservation, const struct id *to, uint64_t most_minor)
{
    uint64_t waived = 0;
    begin_edit (call, reservation, 0);
    for (size_t i = reservation->fees_count; i-- > 0;) {
        struct reservation_fee *fee = &reservation->fees[i];
        if (goes_to (fee, to) && fee->cause == FEE_CAUSE_CHARGE && !fee->has_number)
            (void) amount_move (&fee->fee_minor, &waived, most_minor - waived);
    }
    count_waived (reservation, to, waived);
    end_edit (reservation);
    return waived;
}

void fee_void (struct service_call *call, struct reservation *reservation, size_t at)
{
    begin_edit (call, reservation, 0);
    (void) amount_move (&reservation->fees[at].fee_minor, &reservation->fees[at].waived_minor, UINT64_MAX);
    reservation->fees[at].has_waived_minor = true;
    end_edit (reservation);
}

void fee_rates_add (struct fee_rates *rates, uint64_t tax_rate, int64_t amount_minor)
{
    size_t at = 0;
    if (amount_minor == 0)
        return;
    while (at < rates->count && at + 1 < FEE_RATES_MAX && rates->list[at].tax_rate < tax_rate)
        at++;
    if (rates->count < FEE_RATES_MAX && (at == rates->count || rates->list[at].tax_rate != tax_rate)) {
        memmove (&rates->list[at + 1], &rates->list[at], (rates->count++ - at) * sizeof *rates->list);
        rates->list[at].tax_rate = tax_rate;
        rates->list[at].amount_minor = 0;
    }
    rates->list[at].amount_minor += amount_minor;
}

int64_t fee_rates_sum (const struct fee_rates *rates)
{
    int64_t sum = 0;
    for (size_t i = 0; i < rates->count; i++)
        sum += rates->list[i].amount_minor;
    return sum;
}

void fee_post (struct service_call *call, struct reservation *reservation, const struct id *provider,
    enum fee_cause cause, const struct fee_rates *rates)
{
    uint64_t before = fee_of (reservation, provider);
    if (rates->count == 0)
        return;
    begin_edit (call, reservation, rates->count);
    for (size_t i = 0; i < rates->count; i++) {
        int64_t amount = rates->list[i].amount_minor;
        struct reservation_fee fee = {.to = *provider,
            .cause = cause,
            .has_tax_rate = true,
            .tax_rate = rates->list[i].tax_rate,
            .fee_minor = (uint64_t) (amount < 0 ? -amount : amount)};
        if (amount > 0)
            add (reservation, fee);
        else
            (void) lower (reservation, fee);
    }
    count_waived (reservation, provider, amount_less (before, fee_of (reservation, provider)));
    end_edit (reservation);
}

bool fee_check_waiver (struct service_call *call, bool is_desk)
{
    if (!is_desk)
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff waive its fee; leave waive_fee out, or ask them", "waive_fee");
    return is_desk;
}
