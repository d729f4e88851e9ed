/* Money that moves between two accounts of a provider: a refund in one and a payment in the other, in one log entry.
 *
 * Module: node/services/billing/pay_calls, pure; internal to the services.
 *
 * Invariants
 *   1. The two sides cancel out in the ledger, the takings and the accounting lines. The till has neither.
 *   2. Money that a booking does not have leaves it as a debt: a line that is owed, but is no sale.
 *   3. What is refunded of a payment that another booking owes lowers that debt.
 *   4. The payer of a collective invoice has no credit in one of its bookings while it is unpaid in another. */
#ifndef MAITRED_NODE_SERVICES_BILLING_PAY_CALLS_PAY_MOVE_H
#define MAITRED_NODE_SERVICES_BILLING_PAY_CALLS_PAY_MOVE_H

#include "node/services/billing/pay_calls/pay.h"

#define PAY_MOVES_MAX 64 /* that one reversal follows; the money of further ones becomes a debt */

struct pay_move {
    struct id provider, from, to;
    uint64_t payer, target_payer;
    uint64_t invoice; /* that the money is for, or 0 */
    bool is_deposit;
};

/* ---- pay_move.c */

/* The same payer in another booking. */
uint64_t pay_payer_in (const struct settlement *source, uint64_t payer, const struct id *target);
/* The guest, if the fund has several. */
uint64_t pay_payer_of (const struct settlement *settlement, size_t fund);
/* False after refusing a booking that cannot take so many payments of that sum. */
bool pay_move_check (
    struct service_call *call, const struct pay_move *move, struct bytes currency, size_t count, uint64_t amount_minor);
void pay_move_payment (
    struct service_call *call, const struct pay_move *move, const struct id *id, uint64_t amount_minor);
/* Returns how much it has moved. */
uint64_t pay_move_credit (struct service_call *call, const struct pay_move *move, uint64_t most_minor);
void pay_move_onto_bill (struct service_call *call, const struct pay_move *move, uint64_t amount_minor);
/* Returns all of a payment to the booking that it came from, or refuses. */
void pay_move_back (struct service_call *call, const struct payment *payment);
/* Stores the payment with that method, for the refunds that are still to come. `receipt` is 0 or goes to the customer. */
void pay_set_tender (struct service_call *call, struct payment *payment, uint64_t tender, uint64_t receipt);
/* Lists the payment, and then all that its money has reached. Returns how many. */
size_t pay_move_trace (struct service_call *call, const struct payment *source, struct id list[PAY_MOVES_MAX]);
/* Gives its method to what other bookings have of its money. */
void pay_move_correct_all (struct service_call *call, const struct payment *source);
/* Takes back what other bookings still have of its money. */
void pay_move_undo_all (struct service_call *call, const struct payment *source);
/* The processor takes money of a card that has moved on. The booking gets it back as a debt. It loads the payment again. */
void pay_move_recall (struct service_call *call, struct payment *payment, uint64_t amount_minor);

/* The provider's tables cost so much less, at most their deposit, which becomes credit. It may be negative. */
void pay_use_deposit (
    struct service_call *call, const struct id *about, const struct id *provider, int64_t amount_minor);

/* ---- pay_pool.c */

void pay_move_pool (struct service_call *call, const struct invoice_ref *ref);
/* Restores invariants 3 and 4 for call->linked. */
service_apply pay_move_linked;
/* Ends call->holds_credit, and refunds what the booking has left. */
void pay_release_credit (struct service_call *call, const struct id *about, const struct id *provider);

/* ---- pay_debt.c. Of a payment, these read the provider and the currency */

bool pay_debt_fits (
    struct service_call *call, const struct pay_about *about, const struct payment *payment, uint64_t amount_minor);
/* The same, but false after refusing. */
bool pay_debt_check (
    struct service_call *call, const struct pay_about *about, const struct payment *payment, uint64_t amount_minor);
/* Adds the amount, which may be negative, to the booking's debt for that payment. */
void pay_debt_post (struct service_call *call, const struct id *id, struct booking_debt debt, int64_t amount_minor);

#endif
