/* The fees that a reservation has been charged: by recipient, cause and VAT rate.
 *
 * Module: node/services/booking/stay, pure; internal to the services. No function writes to an array that the reservation
 * shares with a copy of it.
 *
 * Invariants
 *   1. The fees add up to the reservation's fee_minor.
 *   2. For each recipient, fee_charged and fee_waived only grow. Shards exchange these two sums, so their messages may
 *      arrive late or twice.
 */
#ifndef MAITRED_NODE_SERVICES_STAY_FEE_H
#define MAITRED_NODE_SERVICES_STAY_FEE_H

#include "node/services/booking/stay/reserve_record.h"

#define FEE_ANY_CAUSE 0

/* What is owed to a provider or to a part in another shard. Here and below, NULL stands for all recipients. */
uint64_t fee_of (const struct reservation *reservation, const struct id *to);

/* What was charged and dropped again. */
uint64_t fee_waived (const struct reservation *reservation, const struct id *to);

/* The sum of both. */
uint64_t fee_charged (const struct reservation *reservation, const struct id *to);

/* The fee that was charged between two versions of a reservation; 0 if more was dropped than charged. */
uint64_t fee_since (const struct reservation *before, const struct reservation *after);

void fee_add (struct service_call *call, struct reservation *reservation, struct reservation_fee fee);

/* Lowers the recipient's fees with that cause by at most `most_minor`, and returns by how much. */
uint64_t fee_waive (struct service_call *call, struct reservation *reservation, const struct id *to, uint64_t cause,
    uint64_t most_minor);
/* Drops the fee at that position. */
void fee_void (struct service_call *call, struct reservation *reservation, size_t at);

/* Amounts by VAT rate, in ascending order of the rates. It begins zeroed. */
#define FEE_RATES_MAX 32
struct fee_rates {
    size_t count;
    struct {
        uint64_t tax_rate;
        int64_t amount_minor;
    } list[FEE_RATES_MAX];
};

void fee_rates_add (struct fee_rates *rates, uint64_t tax_rate, int64_t amount_minor);
int64_t fee_rates_sum (const struct fee_rates *rates);

/* Charges the positive amounts, and takes the negative ones off the provider's fees with that cause. */
void fee_post (struct service_call *call, struct reservation *reservation, const struct id *provider,
    enum fee_cause cause, const struct fee_rates *rates);

/* False after refusing (NOT_YOURS) a waiver by somebody who is not the desk. */
bool fee_check_waiver (struct service_call *call, bool is_desk);

/* The posted charges of providers that have left. They are stored with the fees, and are not shown as such. */
uint64_t fee_of_charges (const struct reservation *reservation);

/* Lowers the charges that have lost their numbers, and so cannot be voided. Returns by how much. */
uint64_t fee_waive_unnumbered (
    struct service_call *call, struct reservation *reservation, const struct id *to, uint64_t most_minor);

#endif
