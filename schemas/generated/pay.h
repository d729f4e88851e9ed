/* Made by maitred_codegen from schemas/pay.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_PAY_H
#define MAITRED_SCHEMAS_GENERATED_PAY_H

#include "schemas/runtime/codec.h"

#define TAX_RATE_MAX UINT64_C (10000)
#define PAY_TEXT_LEN_MAX 200
#define INVOICE_LABEL_LEN_MAX 48
#define REVERSAL_REFERENCE_LEN_MAX 100
#define CARD_ACCOUNT_TEXT_LEN_MAX 80

enum pay_way {
    PAY_WAY_WALLET = 1,
    PAY_WAY_DESK = 2,
    PAY_WAY_CARD = 3,
};
extern const struct codec_enum pay_way_enum;

/* How a payment at the desk was made. terminal: at the provider's own card terminal; transfer: into its bank account;
 * imported: before the booking was imported from another system, so the takings leave it out */
enum pay_tender {
    PAY_TENDER_CASH = 1,
    PAY_TENDER_TERMINAL = 2,
    PAY_TENDER_TRANSFER = 3,
    PAY_TENDER_IMPORTED = 4,
};
extern const struct codec_enum pay_tender_enum;

enum pay_state {
    PAY_STATE_CREATED = 1,
    PAY_STATE_ACTION_REQUIRED = 2,
    PAY_STATE_AUTHORIZED = 3,
    PAY_STATE_CAPTURED = 4,
    PAY_STATE_VOIDED = 5,
    PAY_STATE_DECLINED = 6,
};
extern const struct codec_enum pay_state_enum;

enum bill_kind {
    BILL_KIND_RESERVATION = 1,
    BILL_KIND_ORDER = 2,
    BILL_KIND_WALLET = 3,
};
extern const struct codec_enum bill_kind_enum;

enum pay_step_kind {
    PAY_STEP_KIND_AUTHORIZE = 1,
    PAY_STEP_KIND_CAPTURE = 2,
    PAY_STEP_KIND_VOID = 3,
    PAY_STEP_KIND_REFUND = 4,
};
extern const struct codec_enum pay_step_kind_enum;

/* again: nothing is known yet; action: the customer has to do something; refused: it will not come about */
enum pay_result {
    PAY_RESULT_DONE = 1,
    PAY_RESULT_REFUSED = 2,
    PAY_RESULT_ACTION = 3,
    PAY_RESULT_AGAIN = 4,
};
extern const struct codec_enum pay_result_enum;

/* Money that was taken from a card payment at the processor, and not by a step: a refund in its dashboard, or a dispute. */
enum reversal_kind {
    REVERSAL_KIND_REFUND = 1,
    REVERSAL_KIND_DISPUTE = 2,
};
extern const struct codec_enum reversal_kind_enum;

enum mark_action {
    MARK_ACTION_ADD = 1,
    MARK_ACTION_ADVANCE = 2,
    MARK_ACTION_REMOVE = 3,
};
extern const struct codec_enum mark_action_enum;

/* held: authorised out of a wallet; card: with the processor; shards: on its way between shards; outside: paid in and out by operators
 * provider: what the operator holds for a provider; desk: what a provider took at its own till, which the operator never pays out
 * direct: what was paid by card into a provider's own account, which the operator never holds; from cluster version 3 on */
enum account_kind {
    ACCOUNT_KIND_WALLET = 1,
    ACCOUNT_KIND_HELD = 2,
    ACCOUNT_KIND_PROVIDER = 3,
    ACCOUNT_KIND_CARD = 4,
    ACCOUNT_KIND_DESK = 5,
    ACCOUNT_KIND_SHARDS = 6,
    ACCOUNT_KIND_OUTSIDE = 7,
    ACCOUNT_KIND_DIRECT = 8,
};
extern const struct codec_enum account_kind_enum;

/* An operation at the wallet, desk or card processor. The payment and number identify it permanently, so it is
 * idempotent. */
struct pay_step {
    uint64_t number;
    uint64_t kind; /* enum pay_step_kind */
    uint64_t amount_minor;
    uint64_t since_ms;
    uint64_t due_ms; /* when the step will be attempted; for a finished step, when it was done. Absent over HTTP if no attempt is planned */
    bool has_result;
    uint64_t result; /* enum pay_result; absent: not known yet */
    bool has_receipt;
    uint64_t receipt; /* the number of its receipt */
    bool has_problem;
    struct bytes problem; /* why it was refused; a refused refund needs manual attention */
    bool has_by_hand;
    bool by_hand; /* a card refund that the desk has marked as handed back */
};
#define PAY_STEP_ENCODED_MAX 256
#define PAY_STEP_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_step_type;

struct pay_reversal {
    uint64_t kind; /* enum reversal_kind */
    struct bytes reference; /* the processor's id for the refund or dispute */
    uint64_t amount_minor; /* what the processor took */
    uint64_t booked_minor; /* the part that was entered as refunded: at most what was left of the payment */
    uint64_t at_ms;
    bool has_receipt;
    uint64_t receipt; /* the number of its refund receipt */
    bool has_returned_ms;
    uint64_t returned_ms; /* when the money came back, because the refund failed or the dispute was won */
    bool has_lost;
    bool lost; /* the cluster itself made this refund, and a restore lost it */
};
#define PAY_REVERSAL_ENCODED_MAX 160
#define PAY_REVERSAL_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_reversal_type;

struct payment {
    struct id payment;
    struct id about; /* the reservation or order; for a top-up, the wallet's owner */
    uint64_t kind; /* enum bill_kind */
    bool has_provider;
    struct id provider; /* the provider that is paid */
    struct id customer;
    struct id payer; /* the user who made the payment, and whose wallet is charged */
    uint64_t way; /* enum pay_way */
    uint64_t state; /* enum pay_state */
    uint64_t amount_minor; /* the most that may be captured */
    struct bytes currency;
    uint64_t captured_minor;
    uint64_t refunded_minor; /* the refunded part of the captured amount */
    uint64_t version;
    uint64_t created_ms;
    bool has_step;
    struct pay_step step; /* the step in progress */
    struct pay_step *steps; /* 0..64; the finished steps, in order */
    size_t steps_count;
    bool has_reference;
    struct bytes reference; /* the card processor's id for the payment */
    bool has_action_url;
    struct bytes action_url; /* where to send the customer while action is required */
    bool has_ends_ms;
    uint64_t ends_ms; /* when the authorisation expires at the processor */
    bool has_in_till;
    bool in_till;
    bool has_return_url;
    struct bytes return_url; /* where the customer goes after the processor's page; kept until then */
    bool has_card_account;
    struct bytes card_account; /* the provider's own Stripe account; absent: the operator's */
    bool has_reversals;
    struct pay_reversal *reversals; /* 1..32; refunds that were made at the processor, and disputes */
    size_t reversals_count;
    bool has_confirm;
    bool confirm; /* the hold is confirmed as soon as this payment is authorised */
    bool has_tender;
    uint64_t tender; /* enum pay_tender; with the method desk: how it was paid; absent: in cash */
    bool has_written_off;
    bool written_off; /* stored only: its provider is being deleted, and the shard's accounts no longer count it */
    bool has_reversed_ms;
    uint64_t reversed_ms; /* when the desk took it back as a mistake */
    bool has_given_minor;
    uint64_t given_minor; /* stored only: its voluntary refunds */
    bool has_from_till_minor;
    uint64_t from_till_minor; /* stored only: card refunds that the desk paid out of its till */
    bool has_queued_minor;
    uint64_t queued_minor; /* stored only: a further refund, which begins when the pending one is done */
    bool has_taken_minor;
    uint64_t taken_minor; /* stored only: of a desk payment: what was due then, so it is no change */
    bool has_invoice;
    uint64_t invoice; /* the number of the invoice that it is for */
};
#define PAYMENT_STEPS_COUNT_MAX 64
#define PAYMENT_REVERSALS_COUNT_MAX 32
#define PAYMENT_ENCODED_MAX 25313
#define PAYMENT_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct pay_step) + ARENA_ALIGNMENT \
    + 32 * sizeof (struct pay_reversal) + ARENA_ALIGNMENT)
extern const struct codec_type payment_type;

/* The amount due to a provider for a booking. */
struct bill {
    struct id about;
    uint64_t kind; /* enum bill_kind */
    bool has_provider;
    struct id provider;
    struct id customer;
    struct bytes currency;
    uint64_t price_minor; /* the price, or for a hold the price once confirmed */
    uint64_t owed_minor; /* the amount owed now: nothing for a hold, the fee after a late cancellation */
    bool open; /* false: the booking has ended, and any authorisation above the amount owed is voided */
    uint64_t given_minor; /* voluntary refunds by the provider, which are deducted from the amount owed */
    uint64_t paid_minor; /* captured and not refunded; this and the following fields are computed on request */
    uint64_t authorized_minor; /* authorised and not yet captured */
    uint64_t payments;
    bool has_due_minor;
    uint64_t due_minor; /* in replies only: what is left to pay of the price */
    bool has_decimals;
    uint64_t decimals; /* in replies only: the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
    bool has_deposit_due_minor;
    uint64_t deposit_due_minor; /* in replies only: what is left to pay of the deposit of a hold or request; absent: nothing */
    bool has_refunding_minor;
    uint64_t refunding_minor; /* in replies only: the part of paid_minor whose refund is pending; absent: nothing */
    bool has_fees_minor;
    uint64_t fees_minor; /* stored only: the part of owed_minor that is fees; computed on request */
    bool has_fees_given_minor;
    uint64_t fees_given_minor; /* stored only: the part of given_minor that was for fees */
};
#define BILL_ENCODED_MAX 185
#define BILL_ARENA_MAX (UINT64_C (0))
extern const struct codec_type bill_type;

/* Stored: of a booking that somebody pays for, one for each provider that is or was paid. */
struct bills {
    struct bill *bills; /* 1..32 */
    size_t bills_count;
};
#define BILLS_BILLS_COUNT_MAX 32
#define BILLS_ENCODED_MAX 5924
#define BILLS_ARENA_MAX (UINT64_C (0) \
    + 32 * sizeof (struct bill) + ARENA_ALIGNMENT)
extern const struct codec_type bills_type;

struct receipt_line {
    struct bytes name;
    uint64_t quantity;
    uint64_t amount_minor;
    uint64_t tax_rate;
    bool has_partial;
    bool partial; /* the amount is only a part of the price of that quantity */
};
#define RECEIPT_LINE_ENCODED_MAX 151
#define RECEIPT_LINE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type receipt_line_type;

struct receipt_tax {
    uint64_t tax_rate;
    uint64_t amount_minor; /* including VAT */
    uint64_t tax_minor;
};
#define RECEIPT_TAX_ENCODED_MAX 25
#define RECEIPT_TAX_ARENA_MAX (UINT64_C (0))
extern const struct codec_type receipt_tax_type;

/* The receipt for one capture, refund or correction, with the details as they were then. Each provider's receipts are
 * numbered from 1, without gaps. A restore begins a new series at a higher number. */
struct receipt {
    struct id provider;
    uint64_t number;
    uint64_t at_ms;
    struct id payment;
    struct id about;
    uint64_t kind; /* enum bill_kind */
    uint64_t way; /* enum pay_way */
    bool refund; /* true for a refund receipt */
    uint64_t amount_minor;
    struct bytes currency;
    struct bytes name; /* the provider's name */
    bool has_address;
    struct bytes address;
    bool has_tax_number;
    struct bytes tax_number;
    struct receipt_line *lines; /* 0..192; what was paid for or refunded; they add up to the amount. Before cluster version 3: everything that was booked */
    size_t lines_count;
    struct receipt_tax *taxes; /* 0..16; the VAT included in the amount */
    size_t taxes_count;
    bool has_customer_name;
    struct bytes customer_name; /* in replies only: the name in the contact of the booking or order, as it is now */
    bool has_correction;
    bool correction;
    bool has_reference;
    struct bytes reference; /* the booking reference */
    bool has_first_day;
    uint64_t first_day; /* the booking's first night, or the day of the service */
    bool has_last_day;
    uint64_t last_day; /* its last night, or the last day of the service */
    bool has_tender;
    uint64_t tender; /* enum pay_tender; with the method desk: how it was paid; absent: in cash */
    bool has_departure;
    uint64_t departure; /* of a stay: the day after its last night */
    bool has_mistake;
    bool mistake; /* a refund receipt for a payment that was entered by mistake: no money moved */
    bool has_invoices;
    struct bytes *invoices; /* 1..32; the invoice that was paid, or those that a refund corrects */
    size_t invoices_count;
};
#define RECEIPT_LINES_COUNT_MAX 192
#define RECEIPT_TAXES_COUNT_MAX 16
#define RECEIPT_INVOICES_COUNT_MAX 32
#define RECEIPT_ENCODED_MAX 31735
#define RECEIPT_ARENA_MAX (UINT64_C (0) \
    + 192 * sizeof (struct receipt_line) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct receipt_tax) + ARENA_ALIGNMENT \
    + 32 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type receipt_type;

struct receipt_balance_line {
    struct bytes name;
    uint64_t tax_rate;
    int64_t paid_minor; /* on receipts less on refund receipts; negative only through those from before cluster version 3 */
    uint64_t waived_minor; /* its share of the voluntary refunds */
    uint64_t quantity; /* as it was sold when it was last on a receipt or refund receipt */
    uint64_t price_minor; /* of that quantity */
    int64_t rounding_minor; /* VAT that documents from before cluster version 3 have in excess */
};
#define RECEIPT_BALANCE_LINE_ENCODED_MAX 178
#define RECEIPT_BALANCE_LINE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type receipt_balance_line_type;

/* Stored: what a booking's receipts less its refund receipts list, for one provider and currency. */
struct receipt_balance {
    struct receipt_balance_line *lines; /* 0..400 */
    size_t lines_count;
    struct id payment; /* the last one with a receipt; corrections name it */
    uint64_t way; /* enum pay_way */
    bool has_first_day;
    uint64_t first_day; /* of the booking, when it last had any */
    bool has_last_day;
    uint64_t last_day;
    bool has_tender;
    uint64_t tender; /* enum pay_tender; of that payment */
    bool has_departure;
    uint64_t departure; /* as in a receipt */
};
#define RECEIPT_BALANCE_LINES_COUNT_MAX 400
#define RECEIPT_BALANCE_ENCODED_MAX 71249
#define RECEIPT_BALANCE_ARENA_MAX (UINT64_C (0) \
    + 400 * sizeof (struct receipt_balance_line) + ARENA_ALIGNMENT)
extern const struct codec_type receipt_balance_type;

struct pay_create_request {
    struct id payment; /* generated by the client, with the placement hash of `about` */
    struct id about; /* a reservation or an order, or the caller's own id to top up their wallet */
    uint64_t way; /* enum pay_way */
    bool has_amount_minor;
    uint64_t amount_minor; /* default: the unpaid part of a hold's deposit, or else of the booking's price */
    bool has_currency;
    struct bytes currency; /* must match the booking's currency, if there is a booking */
    bool has_provider;
    struct id provider; /* the provider to pay, if the reservation has several */
    bool has_return_url;
    struct bytes return_url;
    bool has_confirm;
    bool confirm;
    bool has_tender;
    uint64_t tender; /* enum pay_tender; with the method desk: how it was paid; default: in cash */
};
#define PAY_CREATE_REQUEST_ENCODED_MAX 1085
#define PAY_CREATE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_create_request_type;

struct pay_reply {
    struct id payment;
    uint64_t state; /* enum pay_state */
    uint64_t version;
    uint64_t amount_minor;
    struct bytes currency;
    bool has_action_url;
    struct bytes action_url;
    bool has_cursor;
    struct bytes cursor; /* the feed position after this change */
};
#define PAY_REPLY_ENCODED_MAX 2118
#define PAY_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_reply_type;

struct pay_cancel_request {
    struct id payment;
};
#define PAY_CANCEL_REQUEST_ENCODED_MAX 19
#define PAY_CANCEL_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_cancel_request_type;

struct pay_refund_request {
    struct id payment;
    bool has_amount_minor;
    uint64_t amount_minor; /* default: everything that has not been refunded yet */
    bool has_line;
    uint64_t line; /* instead of an amount: refund this line of the order, counted from 1, and take it off the bill */
    bool has_quantity;
    uint64_t quantity; /* how many portions of that line; default 1 */
};
#define PAY_REFUND_REQUEST_ENCODED_MAX 42
#define PAY_REFUND_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_refund_request_type;

struct pay_resolve_request {
    struct id payment;
    uint64_t step; /* the number of the stuck step */
    bool has_by_hand;
    bool by_hand; /* the step was settled manually; default: retry it */
};
#define PAY_RESOLVE_REQUEST_ENCODED_MAX 25
#define PAY_RESOLVE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_resolve_request_type;

struct pay_get_request {
    struct id payment;
};
#define PAY_GET_REQUEST_ENCODED_MAX 19
#define PAY_GET_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_get_request_type;

struct pay_get_reply {
    struct payment payment;
};
#define PAY_GET_REPLY_ENCODED_MAX 25315
#define PAY_GET_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * PAYMENT_ARENA_MAX)
extern const struct codec_type pay_get_reply_type;

struct pay_bill_request {
    struct id about;
    bool has_joint;
    bool joint; /* include the bills of the parts in other shards, in place of `parts`. Their payments are not listed */
};
#define PAY_BILL_REQUEST_ENCODED_MAX 23
#define PAY_BILL_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_bill_request_type;

struct pay_bill_reply {
    struct bill bill; /* with several providers: the combined bill */
    struct payment *payments; /* 0..32 */
    size_t payments_count;
    bool has_bills;
    struct bill *bills; /* 1..64; with several providers: one bill for each */
    size_t bills_count;
    bool has_parts;
    struct id *parts; /* 1..32; the booking's parts in other shards; they have their own bills, which are not included here */
    size_t parts_count;
};
#define PAY_BILL_REPLY_PAYMENTS_COUNT_MAX 32
#define PAY_BILL_REPLY_BILLS_COUNT_MAX 64
#define PAY_BILL_REPLY_PARTS_COUNT_MAX 32
#define PAY_BILL_REPLY_ENCODED_MAX 822596
#define PAY_BILL_REPLY_ARENA_MAX (UINT64_C (0) \
    + 32 * sizeof (struct payment) + ARENA_ALIGNMENT \
    + 32 * PAYMENT_ARENA_MAX \
    + 64 * sizeof (struct bill) + ARENA_ALIGNMENT \
    + 32 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type pay_bill_reply_type;

struct pay_list_request {
    bool has_customer;
    struct id customer; /* default: the caller */
    bool has_provider;
    struct id provider;
    bool has_stuck;
    bool stuck; /* only payments that need manual attention; operators get those of all providers */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
    bool has_cards;
    bool cards; /* only payments that are waiting for the card processor, however briefly */
    bool has_partial;
    bool partial; /* leave out shards that have lost their majority, instead of failing */
};
#define PAY_LIST_REQUEST_ENCODED_MAX 653
#define PAY_LIST_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_list_request_type;

struct pay_list_reply {
    struct payment *payments; /* 0..1000 */
    size_t payments_count;
    bool has_page_token;
    struct bytes page_token;
    bool has_missing_shards;
    uint64_t missing_shards; /* with `partial`: the number of shards that this page leaves out */
};
#define PAY_LIST_REPLY_PAYMENTS_COUNT_MAX 1000
#define PAY_LIST_REPLY_ENCODED_MAX 25313615
#define PAY_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct payment) + ARENA_ALIGNMENT \
    + 1000 * PAYMENT_ARENA_MAX)
extern const struct codec_type pay_list_reply_type;

struct pay_receipts_request {
    struct id about; /* a booking, a payment, or a provider (for all its receipts). The newest come first */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define PAY_RECEIPTS_REQUEST_ENCODED_MAX 627
#define PAY_RECEIPTS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_receipts_request_type;

struct pay_receipts_reply {
    struct receipt *receipts; /* 0..1000 */
    size_t receipts_count;
    bool has_page_token;
    struct bytes page_token;
};
#define PAY_RECEIPTS_REPLY_RECEIPTS_COUNT_MAX 1000
#define PAY_RECEIPTS_REPLY_ENCODED_MAX 31735609
#define PAY_RECEIPTS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct receipt) + ARENA_ALIGNMENT \
    + 1000 * RECEIPT_ARENA_MAX)
extern const struct codec_type pay_receipts_reply_type;

/* Money that the card processor has for a payment that a restore has lost. It is the data of an abandoned task. */
struct lost_payment {
    struct bytes reference; /* the processor's id for the payment */
    uint64_t amount_minor; /* captured, or else authorised */
    struct bytes currency;
    bool has_provider;
    struct id provider; /* the provider that was paid, according to the processor */
    bool has_card_account;
    struct bytes card_account; /* the account that has the money; absent: the operator's */
};
#define LOST_PAYMENT_ENCODED_MAX 320
#define LOST_PAYMENT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type lost_payment_type;

struct pay_report_request {
    struct id payment;
    uint64_t step; /* a refund may be refused after it was done: it has failed later */
    uint64_t result; /* enum pay_result */
    bool has_reference;
    struct bytes reference;
    bool has_action_url;
    struct bytes action_url; /* with action */
    bool has_again_ms;
    uint64_t again_ms; /* with again and action: try so much later */
    bool has_ends_ms;
    uint64_t ends_ms; /* of an authorisation */
    bool has_problem;
    struct bytes problem;
    bool has_captured_minor;
    uint64_t captured_minor; /* with refused, for a card's capture or void: the processor has captured this amount instead */
    bool has_lost;
    struct lost_payment lost; /* reports no step, but lists this payment as an abandoned task, which `problem` describes */
};
#define PAY_REPORT_REQUEST_ENCODED_MAX 2784
#define PAY_REPORT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_report_request_type;

struct pay_reconcile_request {
    struct id payment;
    uint64_t version; /* of the payment, read before the processor was asked */
    uint64_t kind; /* enum reversal_kind */
    struct bytes reference;
    uint64_t amount_minor;
    bool has_returned;
    bool returned; /* the refund has failed, or the dispute was won */
    bool has_lost;
    bool lost; /* the cluster itself made this refund, and a restore has lost it: it is not voluntary */
};
#define PAY_RECONCILE_REQUEST_ENCODED_MAX 150
#define PAY_RECONCILE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_reconcile_request_type;

/* How far the worker has read the events of one account at the processor. The system shard keeps it. */
struct card_mark {
    struct bytes account; /* "own" for the account of the worker's key */
    uint64_t read_ms; /* by the processor's clock */
};
#define CARD_MARK_ENCODED_MAX 94
#define CARD_MARK_ARENA_MAX (UINT64_C (0))
extern const struct codec_type card_mark_type;

struct pay_save_mark_request {
    struct bytes account;
    uint64_t read_ms;
    uint64_t action; /* enum mark_action */
};
#define PAY_SAVE_MARK_REQUEST_ENCODED_MAX 96
#define PAY_SAVE_MARK_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_save_mark_request_type;

struct pay_list_marks_request {
    bool has_after;
    struct bytes after;
};
#define PAY_LIST_MARKS_REQUEST_ENCODED_MAX 84
#define PAY_LIST_MARKS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_list_marks_request_type;

struct pay_list_marks_reply {
    struct card_mark *marks; /* 0..100 */
    size_t marks_count;
    bool more;
};
#define PAY_LIST_MARKS_REPLY_MARKS_COUNT_MAX 100
#define PAY_LIST_MARKS_REPLY_ENCODED_MAX 9406
#define PAY_LIST_MARKS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 100 * sizeof (struct card_mark) + ARENA_ALIGNMENT)
extern const struct codec_type pay_list_marks_reply_type;

struct card_account {
    struct id provider;
    bool has_account;
    struct bytes account; /* a Stripe account that is connected to the operator's; absent: the operator is paid */
};
#define CARD_ACCOUNT_ENCODED_MAX 102
#define CARD_ACCOUNT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type card_account_type;

struct pay_set_card_account_request {
    struct id provider;
    bool has_account;
    struct bytes account; /* such as acct_1Nv0FGQ9RKHgCVdK */
    bool has_remove;
    bool remove; /* instead of an account: new payments go to the operator again */
};
#define PAY_SET_CARD_ACCOUNT_REQUEST_ENCODED_MAX 104
#define PAY_SET_CARD_ACCOUNT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_set_card_account_request_type;

struct pay_get_card_account_request {
    struct id provider;
};
#define PAY_GET_CARD_ACCOUNT_REQUEST_ENCODED_MAX 19
#define PAY_GET_CARD_ACCOUNT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_get_card_account_request_type;

struct account {
    uint64_t kind; /* enum account_kind */
    struct bytes currency;
    int64_t balance_minor;
    uint64_t entries;
};
#define ACCOUNT_ENCODED_MAX 28
#define ACCOUNT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type account_type;

struct ledger_entry {
    uint64_t kind; /* enum account_kind */
    struct bytes currency;
    uint64_t number; /* the entry's number in the account, from 1 and without gaps */
    uint64_t at_ms;
    int64_t amount_minor; /* positive into the account, negative out of it */
    int64_t balance_minor; /* the balance after this entry */
    uint64_t other; /* enum account_kind; the account on the other side of the transfer */
    bool has_payment;
    struct id payment;
    bool has_note;
    struct bytes note;
};
#define LEDGER_ENTRY_ENCODED_MAX 271
#define LEDGER_ENTRY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type ledger_entry_type;

struct pay_statement_request {
    struct id owner; /* a person or a provider */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define PAY_STATEMENT_REQUEST_ENCODED_MAX 627
#define PAY_STATEMENT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_statement_request_type;

struct pay_statement_reply {
    struct account *accounts; /* 0..64 */
    size_t accounts_count;
    struct ledger_entry *entries; /* 0..1000; grouped by account, newest first */
    size_t entries_count;
    bool has_page_token;
    struct bytes page_token;
};
#define PAY_STATEMENT_REPLY_ACCOUNTS_COUNT_MAX 64
#define PAY_STATEMENT_REPLY_ENTRIES_COUNT_MAX 1000
#define PAY_STATEMENT_REPLY_ENCODED_MAX 273404
#define PAY_STATEMENT_REPLY_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct account) + ARENA_ALIGNMENT \
    + 1000 * sizeof (struct ledger_entry) + ARENA_ALIGNMENT)
extern const struct codec_type pay_statement_reply_type;

struct pay_enter_request {
    struct id owner;
    int64_t amount_minor; /* positive for a deposit, negative for a payout */
    struct bytes currency;
    bool has_note;
    struct bytes note;
};
#define PAY_ENTER_REQUEST_ENCODED_MAX 237
#define PAY_ENTER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_enter_request_type;

struct pay_enter_reply {
    int64_t balance_minor;
};
#define PAY_ENTER_REPLY_ENCODED_MAX 11
#define PAY_ENTER_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_enter_reply_type;

/* What a wallet did for a payment of another shard, or of its own. */
struct wallet_hold {
    struct id payment;
    uint64_t step; /* the last one */
    bool done; /* false: it was refused */
    uint64_t held_minor;
    struct bytes currency;
};
#define WALLET_HOLD_ENCODED_MAX 40
#define WALLET_HOLD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type wallet_hold_type;

struct pay_draw_request {
    struct id wallet;
    struct id payment;
    uint64_t step;
    uint64_t kind; /* enum pay_step_kind */
    uint64_t amount_minor;
    struct bytes currency;
};
#define PAY_DRAW_REQUEST_ENCODED_MAX 58
#define PAY_DRAW_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_draw_request_type;

struct pay_draw_reply {
    bool done;
};
#define PAY_DRAW_REPLY_ENCODED_MAX 3
#define PAY_DRAW_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_draw_reply_type;

#endif
