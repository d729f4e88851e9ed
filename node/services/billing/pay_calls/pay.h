/* The calls about money: who may pay for what, what became of it outside, receipts. How payments go on stands in billing/billing.h.
 *
 * Room: node/services/billing/pay_calls, pure; internal to the services. Ownership: as service_call.h says.
 */
#ifndef MAITRED_NODE_SERVICES_PAY_CALLS_PAY_H
#define MAITRED_NODE_SERVICES_PAY_CALLS_PAY_H

#include "node/services/billing/billing.h"
#include "node/services/billing/invoice/invoice.h"
#include "node/services/billing/settlement/settlement.h"
#include "node/services/billing/receipt/receipt.h"
#include "node/services/booking/reserve/reserve.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"

#define PAY_HOLD_MS 1200000 /* so long a hold lasts at least once somebody pays for it */
#define PAY_STUCK_MS 600000 /* what takes longer is listed for people */

service_apply pay_create_apply;
service_apply pay_cancel_apply;
service_apply pay_refund_apply;
service_apply pay_reverse_apply;
service_apply pay_correct_apply;
service_apply pay_transfer_apply;
service_apply pay_write_off_apply;
service_apply pay_resolve_apply;
service_apply pay_report_apply;
service_apply pay_reconcile_apply;
service_apply pay_set_card_account_apply;
service_apply pay_get_card_account_read;
service_apply pay_save_mark_apply;
service_apply pay_list_marks_read;
service_apply pay_enter_apply;
service_apply pay_get_read;
service_apply pay_bill_read;
service_apply pay_part_bills_read;
service_apply pay_folio_read;
service_apply pay_list_read;
service_apply pay_receipts_read;
service_apply pay_statement_read;
service_apply invoice_create_apply;
service_apply invoice_preview_read;
service_apply invoice_credit_apply;
service_apply invoice_get_read;
service_apply invoice_list_read;
service_apply invoice_pay_apply;
service_apply invoice_send_apply;
service_apply invoice_set_settings_apply;
service_apply invoice_get_settings_read;

/* ---- invoice_details.c */

/* Trims an optional text. One of white space alone counts as absent. */
bool invoice_trim (bool has, struct bytes text, struct bytes *out);

/* These two refuse (NOT_YOURS, BAD_INVOICE_DETAIL), and return false. */
bool invoice_refuse_not_desk (struct service_call *call, const char *field);
bool invoice_refuse_detail (struct service_call *call, const char *field, const char *message);

/* Which kinds of line at 0 % an invoice has. A fee that only has the rate of what it replaces counts as a sale. */
struct invoice_untaxed {
    bool sales, fees, tips;
};

/* Gives an invoice that has its lines everything else, from the request, the provider and its first booking. False
 * after refusing. */
bool invoice_set_details (
    struct service_call *call, struct folio_booking booking, struct invoice_untaxed untaxed, struct invoice *invoice);

void invoice_answer (struct service_call *call, const struct invoice *issued, const char *warning /* or NULL */);
/* The one that the request names, or else the name in the booking. Empty if there is none. */
struct bytes invoice_buyer_name (struct service_call *call, const struct invoice *invoice, uint64_t kind);

/* ---- for leaders: pay_leader.c. A shard's own leader sees to what needs nobody outside (node/shard/shard_pay.c) */

/* Steps that are due, each as a call: to the shard of the wallet, or with what is clear already to this one. */
size_t pay_asks (const struct services_config *config, struct state *state, uint64_t now_ms, struct pay_place *place,
    struct arena *arena, struct pay_ask *asks, size_t max);

/* The report of what a wallet answered. */
struct pay_ask pay_reported (
    const struct services_config *config, const struct pay_ask *asked, struct bytes answer, struct arena *arena);

/* ---- pay_about.c: what is paid for */

#define PAY_PAYEES_MAX (RESERVE_PAYEES_MAX + BILLS_BILLS_COUNT_MAX + RESERVATION_WITHDRAWN_COUNT_MAX)

struct pay_about {
    struct id id;
    enum bill_kind kind;
    struct reservation reservation;
    struct order order;
    bool customer;                    /* the caller is its customer, or who made it for him */
    bool desk;                        /* he is of one of its providers, or an operator */
    struct id payees[PAY_PAYEES_MAX]; /* the providers of this shard that are or were to be paid; of a wallet none */
    size_t payees_count;
    /* The providers that a request can name. Behind the payees come those of the caller that have withdrawn and have no
     * bill, because a transfer can still reach them. */
    size_t parties_count;
};

static inline struct folio_booking pay_about_booking (const struct pay_about *about)
{
    return about->kind == BILL_KIND_ORDER ? (struct folio_booking){.order = &about->order}
                                          : (struct folio_booking){.reservation = &about->reservation};
}

/* Finds it, and what the caller is to it. False after refusing (NO_BOOKING) when there is none, or none that he may see. */
bool pay_about_open (struct service_call *call, const struct id *id, struct pay_about *about);

/* The same for a stored booking, whoever asks. */
struct pay_about *pay_about_load (struct service_call *call, const struct id *id);
/* The one provider of the booking whose desk the caller is. `named` may be NULL. False after refusing. */
bool pay_choose_provider (
    struct service_call *call, const struct pay_about *about, const struct id *named, struct id *provider);
/* False after refusing (NO_PAYER). */
bool pay_check_payer (const struct settlement *settlement, uint64_t payer, const char *field);
/* The amount that the request names, or with 0 the most. 0 after refusing (TOO_MUCH). */
uint64_t pay_choose_amount (struct service_call *call, uint64_t wanted_minor, uint64_t most_minor, const char *message);
/* Answers with the amount, and with what the booking has left to pay. */
void pay_answer_amount (
    struct service_call *call, const struct id *about, const struct id *provider, uint64_t amount_minor);
/* The bill is there from the first payment or write-off on. */
void pay_keep_bill (struct service_call *call, const struct pay_about *about, const struct bill *bill);
/* Lists a decision of the desk among the provider's changes, with the name of its call. */
void pay_record_change (struct service_call *call, struct change_record change, const struct id *provider,
    uint64_t before_minor, uint64_t after_minor);
/* For a payment that the node makes. */
struct id pay_new_id (struct service_call *call, const struct id *about);
/* What the booking costs at one of its providers, and what he was paid. */
void pay_about_bill (
    struct service_call *call, const struct pay_about *about, const struct id *provider, struct bill *bill);

/* What is left to pay of the provider's deposit for a hold or request; 0 for anything else. */
uint64_t pay_deposit_due (struct service_call *call, const struct pay_about *about, const struct id *provider);

/* Whether the caller may see what the provider gets: its desk, and who books. */
bool pay_may_see (struct service_call *call, const struct pay_about *about, const struct id *provider);

/* Whether the caller takes and gives back the provider's money: its owner and staff, and operators. A kitchen only sees it. */
bool pay_may_handle (struct service_call *call, const struct pay_about *about, const struct id *provider);

/* False after refusing (NOT_YOURS) a caller who is neither the customer nor handles the provider's money. */
bool pay_check_party (
    struct service_call *call, const struct pay_about *about, const struct id *provider, const char *field);

/* pay_about_open by one of its payments (NO_PAYMENT); who made the payment may see it, too. `desk`: he is of the provider that was paid. */
bool pay_open (struct service_call *call, const struct id *id, struct payment *payment, struct pay_about *about);

/* The same for what only the provider's desk does: NOT_YOURS. */
bool pay_open_desk (struct service_call *call, const struct id *id, struct payment *payment, struct pay_about *about);

void pay_answer (struct service_call *call, const struct payment *payment);

/* The account of a payment that is about to change. NULL for one that fills a wallet. */
struct settlement *pay_settlement (struct service_call *call, const struct payment *payment);
/* After the payment was stored: goes on with what it is for, and brings *payment up to date. */
void pay_settle (struct service_call *call, struct settlement *settlement, struct payment *payment);
/* What payers with separate invoices have yet to pay the provider. */
uint64_t pay_separate_due (
    struct service_call *call, const struct pay_about *about, const struct id *provider, bool with_bad_debts);

/* ---- pay_create.c, pay_tip.c */

/* Runs pay.Create within another call, for a desk payment without change. It gives the request its id. `invoice` may be 0. */
struct services_reply pay_create_at_desk (
    struct service_call *call, struct pay_create_request *request, uint64_t invoice);
/* Adds the tip of a new payment to its booking. False after refusing. */
bool pay_tip_add (struct service_call *call, struct pay_about *about, struct payment *payment);
void pay_tip_remove (struct service_call *call, struct pay_about *about, const struct payment *payment);

/* ---- pay_manage.c */

void pay_refuse_state (struct service_call *call, const struct payment *payment, enum status status, const char *reason,
    const char *message);
/* False after refusing: something is under way outside, and cannot be called back. */
bool pay_is_idle (struct service_call *call, const struct payment *payment);
struct change_record pay_change_of (const struct payment *payment, enum change_kind kind);

/* ---- pay_lines.c */

/* What a new payment can pay, less the payments that are under way. */
struct pay_left {
    uint64_t due_minor, claim_minor; /* the claim includes bad debts */
};

/* Gives a new payment the payer and lines that its request names, and finds what they have left. False after refusing. */
bool pay_lines_choose (
    struct service_call *call, const struct pay_about *about, struct payment *payment, struct pay_left *left);

/* ---- invoice_payer.c */

/* Whose the lines of a new invoice become in one booking. */
struct invoice_payer {
    bool frees_money; /* that goes back to a card or wallet without anybody's hand */
    uint64_t payer;
    size_t named;     /* payments that the request names */
    bool takes_lines; /* of another payer, in an account that has several */
    bool is_unclear[ACCOUNT_FUNDS_MAX];
};
/* Adds the invoice, whose number its lines have, to the account. With `stores`, the named payments keep their new payer. */
struct invoice_payer invoice_payer_enter (
    struct settlement *settlement, const struct invoice_covered *covered, struct bytes buyer_name, bool stores);

/* ---- pay_confirm.c */

/* After a report: confirms the payment's hold if the payment asks for that and enough is paid, and then loads it again. */
void pay_confirm_hold (struct service_call *call, struct payment *payment);

/* ---- pay_report.c, pay_reconcile.c, pay_refusal.c, pay_reversal.c */

/* A refused authorisation ends the payment. Any other refused step waits for the desk. */
void pay_step_refused (struct service_call *call, struct payment *payment, const struct pay_report_request *report);

/* The step is done: state, ledger, receipt. The caller stores. */
void pay_done (struct service_call *call, struct settlement *settlement, struct payment *payment);

/* Takes one of its finished refunds out of the payment and the ledger. settlement_money_moved must follow. */
void pay_refund_came_back (struct service_call *call, struct payment *payment, struct pay_step *refund);

/* False after refusing (OPERATORS_ONLY) a caller who may not speak for the card processor. */
bool pay_check_reporter (struct service_call *call);

/* A refund has come back, and is left to the desk as a refused step. Precondition: the payment has no step, or a stuck refund. */
void pay_owe_refund (struct service_call *call, struct payment *payment, uint64_t amount_minor, struct bytes problem);

/* Books as much of the reversal's rest as the payment has left. */
void pay_book_reversal (
    struct service_call *call, struct settlement *settlement, struct payment *payment, struct pay_reversal *reversal);
/* After money has come back: books what the reversals could not take before. The caller stores. */
void pay_book_reversals (struct service_call *call, struct settlement *settlement, struct payment *payment);

/* ---- pay_lost.c */

/* Answers a pay.Report that has `lost`. */
void pay_lost_report (struct service_call *call, const struct pay_report_request *report);

/* False if no lost payment with this id waits to be settled. */
bool pay_lost_load (struct service_call *call, const struct id *payment, struct lost_payment *lost);

/* For pay.Create: false after refusing to enter it on this bill. */
bool pay_lost_check (
    struct service_call *call, const struct lost_payment *lost, const struct pay_about *about, const struct bill *bill);

/* Makes the new payment that one. The worker then finds its steps done at the processor. */
void pay_lost_enter (struct service_call *call, const struct lost_payment *lost, struct payment *payment);

/* ---- pay_card_account.c */

/* Gives a new card payment the account that its provider has now. It keeps that account for life. */
void pay_card_account_assign (struct service_call *call, struct payment *payment);

/* Whether the text has the form of a Stripe account's id, and is therefore safe in an HTTP header. */
bool pay_card_account_is_valid (struct bytes account);

/* Nobody has to hand back an advance for an open booking, or the credit of a guest who is in the house. */
bool pay_is_open_advance (struct service_call *call, const struct payment *payment);

/* Shards have lost their writes since that time, so the worker must read the later events of cards again. */
void pay_marks_rewind (struct service_call *call, uint64_t since_ms);

#endif
