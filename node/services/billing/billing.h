/* Billing: what is due for a booking, the state of each payment, and the ledger. The calls pay.* are in ../pay_calls.
 *
 * Room: node/services/billing, pure; internal to the services, and below those that book: they tell it what a booking costs, it never asks.
 *
 *   pay.Create                     each arrow is a step that somebody outside has done and reported (pay.Report): maitre-worker at a card
 *     |                            processor, the shard's leader in the wallet of who pays (node/shard/shard_pay.c), people at a till
 *     v      authorize, refused
 *   CREATED -------------------> DECLINED
 *     |  ^ `-- action --> ACTION_REQUIRED    the customer has something to do; the step stays, and is asked about again
 *     | authorize    void            |
 *     v          ------------> VOIDED <----- the booking is over
 *   AUTHORIZED --'
 *     | capture: once, of all or a part; the rest is released
 *     v
 *   CAPTURED --. refund, again and again, up to what was captured
 *       ^------'
 *
 * Nobody commands captures and refunds. A bill says what a provider is owed for a booking by now: nothing for a hold, the price once
 * it is confirmed, the fee when it was cancelled late. Its account (account/account.h) decides which steps follow from that.
 *
 * Invariants (money_recount)
 *   1. A payment has one step at a time. Its number names it for ever, so that doing or reporting it again changes nothing.
 *   2. refunded <= captured <= amount.
 *   3. The sum over all accounts of a shard is zero in each currency, after every entry. What is on its way to another shard is in the
 *      account `shards`, and the sum of these over all shards is what is done and not reported yet.
 *   4. An account's balance is the sum of its entries, which are numbered without a gap.
 *   5. No step begins by itself for a booking whose id is shared (base/ids.h): its bills may be another's. Nothing
 *      counts as paid for it, and it takes no new payment. People still cancel and refund its payments one by one.
 */
#ifndef MAITRED_NODE_SERVICES_BILLING_BILLING_H
#define MAITRED_NODE_SERVICES_BILLING_BILLING_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/pay.h"

#define PAYMENTS_MAX PAY_BILL_REPLY_PAYMENTS_COUNT_MAX /* of one booking */
#define PAYMENT_ACTION_MS_MAX 86400000 /* so long a customer may take at the processor, where no hold ends before */

/* ---- payments: payment.c */

bool payment_load (struct service_call *call, const struct id *id, struct payment *payment);

/* A new one, and its first step. */
void payment_add (struct service_call *call, struct payment *payment);

/* Gives it a version, tells the feed, and stores it. `was` is the step that it had when it was loaded, or NULL. */
void payment_store (struct service_call *call, struct payment *payment, const struct pay_step *was);

/* The same for a change that is no step. Its event names the receipt, unless that is 0, so that the customer gets it by mail,
 * and alerts the provider to a new dispute. */
void payment_store_reversal (
    struct service_call *call, struct payment *payment, const struct pay_step *was, uint64_t receipt, bool disputed);

/* The next step. Precondition: it has none. */
void payment_begin (struct service_call *call, struct payment *payment, enum pay_step_kind kind, uint64_t amount_minor);

/* The step has come to its end, and is kept with what came of it. */
void payment_end (
    struct service_call *call, struct payment *payment, enum pay_result result, uint64_t receipt, struct bytes problem);

/* True when a person has to look at the step: it was refused, or is to be done by hand. */
bool payment_is_stuck (const struct payment *payment);

/* Its pending refund, and the one that is queued behind it. */
uint64_t payment_refunding (const struct payment *payment);

/* Captured or being captured, less what has been refunded. */
uint64_t payment_held (const struct payment *payment);
/* The same, less what is to be refunded. */
uint64_t payment_kept (const struct payment *payment);
/* Its pending refund at the desk, if that may still shrink. */
uint64_t payment_credit (const struct payment *payment);
/* Whether the step only moves money between two bookings. */
static inline bool payment_only_moves (const struct payment *payment, const struct pay_step *step)
{
    return step->has_moved_to || (payment->has_moved_from && step->kind <= PAY_STEP_KIND_CAPTURE);
}
/* True when the person made the payment, or it was made for their booking. */
bool payment_is_of_person (const struct payment *payment, const struct id *person);

/* The payments for one booking or wallet, the oldest first, at most PAYMENTS_MAX of them; in the arena. */
size_t payments_of (struct service_call *call, const struct id *about, enum bill_kind kind, struct payment **payments);

/* Those to the bill's provider. */
size_t payments_to (struct service_call *call, const struct bill *bill, struct payment **payments);

/* ---- bills: bill.c. A booking has one for each provider that somebody has paid for it. */

/* True when somebody pays for it, or did. */
bool bills_exist (struct service_call *call, const struct id *about);

/* As they are stored, with room for one more; false and none where nobody pays. */
bool bills_load (struct service_call *call, const struct id *about, struct bills *bills);

void bills_store (struct service_call *call, struct bills *bills);

/* The provider's among them; NULL: he was never paid. */
struct bill *bill_of (const struct bills *bills, const struct id *provider);

/* Sets what its payments make of it, down to due_minor, refunding_minor and credit_minor, but none of their flags. */
void bill_count (struct service_call *call, struct bill *bill);

/* What is missing to that price, for a booking that may have no bill, or is about to change its price or currency. */
uint64_t bill_due (struct service_call *call, const struct id *about, const struct id *provider, uint64_t price_minor,
    struct bytes currency);

/* What replies report as due_minor. Only the bill's booking, provider, price and currency are read. */
uint64_t bill_left_to_pay (struct service_call *call, const struct bill *bill);

/* False after refusing (TOTAL_TOO_LARGE) a booking that costs more than a bill can hold. */
bool bill_check_total (struct service_call *call, uint64_t total_minor, const char *field);

/* False after refusing (ID_SHARED) to move money for an id that names several things. */
bool bill_check_id (struct service_call *call, const struct id *id, const char *field);

/* ---- the ledger: ledger.c */

struct ledger_side {
    enum account_kind kind;
    struct id owner; /* zero: the shard's own */
};
#define LEDGER_SHARD(kind) ((struct ledger_side){(kind), {{0}}})

/* True for the kinds of account that a person has; the others are a provider's or the shard's. */
static inline bool ledger_is_personal (uint64_t kind)
{
    return kind == ACCOUNT_KIND_WALLET || kind == ACCOUNT_KIND_HELD;
}

/* Takes from one account what it gives to the other. payment may be NULL. */
void ledger_move (struct service_call *call, struct ledger_side from, struct ledger_side to, uint64_t amount_minor,
    struct bytes currency, const struct id *payment);

int64_t ledger_balance (struct service_call *call, struct ledger_side side, struct bytes currency);

/* What the payment has taken from the shard's account for cards or for the desk. */
int64_t ledger_collected (const struct payment *payment);

/* The key of an entry, and of all of an account. */
struct key ledger_prefix (struct ledger_side side, struct bytes currency);
struct key ledger_key (struct ledger_side side, struct bytes currency, uint64_t number);

/* Enters what a step that is done has moved: captures and refunds. */
void ledger_enter_step (struct service_call *call, const struct payment *payment, const struct pay_step *step);

/* A card refund that is entered was paid out of the provider's till, so the processor still has the money. A negative amount
 * takes that back. The caller stores the payment. */
void ledger_enter_till_refund (struct service_call *call, struct payment *payment, int64_t amount_minor);

/* ---- wallet.c: in the shard of who pays */

service_apply pay_draw_apply;

service_recount money_recount;

#endif
