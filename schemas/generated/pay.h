/* Made by maitred_codegen from schemas/pay.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_PAY_H
#define MAITRED_SCHEMAS_GENERATED_PAY_H

#include "schemas/runtime/codec.h"

#define TAX_RATE_MAX UINT64_C (10000)
#define PAY_TEXT_LEN_MAX 200

enum pay_way {
    PAY_WAY_WALLET = 1,
    PAY_WAY_DESK = 2,
    PAY_WAY_CARD = 3,
};
extern const struct codec_enum pay_way_enum;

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

/* held: authorised out of a wallet; card: with the processor; shards: on its way between shards; outside: paid in and out by operators
 * provider: what the operator holds for a provider; desk: what a provider took at its own till, which the operator never pays out */
enum account_kind {
    ACCOUNT_KIND_WALLET = 1,
    ACCOUNT_KIND_HELD = 2,
    ACCOUNT_KIND_PROVIDER = 3,
    ACCOUNT_KIND_CARD = 4,
    ACCOUNT_KIND_DESK = 5,
    ACCOUNT_KIND_SHARDS = 6,
    ACCOUNT_KIND_OUTSIDE = 7,
};
extern const struct codec_enum account_kind_enum;

/* Something to be done where the money is. Payment and number name it for ever: done twice it is done once. */
struct pay_step {
    uint64_t number;
    uint64_t kind; /* enum pay_step_kind */
    uint64_t amount_minor;
    uint64_t since_ms;
    uint64_t due_ms; /* when it is to be tried; in what was done: when that was */
    bool has_result;
    uint64_t result; /* enum pay_result; absent: not known yet */
    bool has_receipt;
    uint64_t receipt; /* the number of its receipt */
    bool has_problem;
    struct bytes problem; /* why it was refused: with a refund a person has to look at it */
};
#define PAY_STEP_ENCODED_MAX 252
#define PAY_STEP_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_step_type;

struct payment {
    struct id payment;
    struct id about; /* the reservation or order; of a wallet its owner */
    uint64_t kind; /* enum bill_kind */
    bool has_provider;
    struct id provider; /* who is paid */
    struct id customer;
    struct id payer; /* who made it, and whose wallet pays */
    uint64_t way; /* enum pay_way */
    uint64_t state; /* enum pay_state */
    uint64_t amount_minor; /* at most */
    struct bytes currency;
    uint64_t captured_minor;
    uint64_t refunded_minor; /* of that */
    uint64_t version;
    uint64_t created_ms;
    bool has_step;
    struct pay_step step; /* what is being done */
    struct pay_step *steps; /* 0..64; what was done, in order */
    size_t steps_count;
    bool has_reference;
    struct bytes reference; /* its name at the processor */
    bool has_action_url;
    struct bytes action_url; /* where the customer goes on while action is required */
    bool has_ends_ms;
    uint64_t ends_ms; /* the processor keeps the authorisation until then */
    bool has_in_till;
    bool in_till;
};
#define PAYMENT_STEPS_COUNT_MAX 64
#define PAYMENT_ENCODED_MAX 18755
#define PAYMENT_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct pay_step) + ARENA_ALIGNMENT)
extern const struct codec_type payment_type;

/* What is due to a provider for a booking. */
struct bill {
    struct id about;
    uint64_t kind; /* enum bill_kind */
    bool has_provider;
    struct id provider;
    struct id customer;
    struct bytes currency;
    uint64_t price_minor; /* what it costs, or would once it is confirmed */
    uint64_t owed_minor; /* of that, by now: nothing for what is only held, the fee for what was cancelled late */
    bool open; /* false: it is over, and what is authorised beyond that is voided */
    uint64_t given_minor; /* what the provider gave back of its own accord: it is taken off what is owed */
    uint64_t paid_minor; /* captured and not given back; this and what follows is counted when it is asked for */
    uint64_t authorized_minor; /* ready to be captured */
    uint64_t payments;
};
#define BILL_ENCODED_MAX 124
#define BILL_ARENA_MAX (UINT64_C (0))
extern const struct codec_type bill_type;

/* Stored: of a booking that somebody pays for, one for each provider that is or was paid. */
struct bills {
    struct bill *bills; /* 1..32 */
    size_t bills_count;
};
#define BILLS_BILLS_COUNT_MAX 32
#define BILLS_ENCODED_MAX 3972
#define BILLS_ARENA_MAX (UINT64_C (0) \
    + 32 * sizeof (struct bill) + ARENA_ALIGNMENT)
extern const struct codec_type bills_type;

struct receipt_line {
    struct bytes name;
    uint64_t quantity;
    uint64_t amount_minor;
    uint64_t tax_rate;
};
#define RECEIPT_LINE_ENCODED_MAX 148
#define RECEIPT_LINE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type receipt_line_type;

struct receipt_tax {
    uint64_t tax_rate;
    uint64_t amount_minor; /* with the tax */
    uint64_t tax_minor;
};
#define RECEIPT_TAX_ENCODED_MAX 25
#define RECEIPT_TAX_ARENA_MAX (UINT64_C (0))
extern const struct codec_type receipt_tax_type;

/* Of one capture or refund, as things were then. Each provider counts its own from 1, without a gap. */
struct receipt {
    struct id provider;
    uint64_t number;
    uint64_t at_ms;
    struct id payment;
    struct id about;
    uint64_t kind; /* enum bill_kind */
    uint64_t way; /* enum pay_way */
    bool refund; /* money given back */
    uint64_t amount_minor;
    struct bytes currency;
    struct bytes name; /* of the provider */
    bool has_address;
    struct bytes address;
    bool has_tax_number;
    struct bytes tax_number;
    struct receipt_line *lines; /* 0..128; all that was booked; the amount may be a part of it */
    size_t lines_count;
    struct receipt_tax *taxes; /* 0..16; of the amount */
    size_t taxes_count;
};
#define RECEIPT_LINES_COUNT_MAX 128
#define RECEIPT_TAXES_COUNT_MAX 16
#define RECEIPT_ENCODED_MAX 19915
#define RECEIPT_ARENA_MAX (UINT64_C (0) \
    + 128 * sizeof (struct receipt_line) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct receipt_tax) + ARENA_ALIGNMENT)
extern const struct codec_type receipt_type;

struct pay_create_request {
    struct id payment; /* made by the client; its hash is that of `about` */
    struct id about; /* a reservation or an order; oneself: one's wallet is filled */
    uint64_t way; /* enum pay_way */
    bool has_amount_minor;
    uint64_t amount_minor; /* default: what the booking costs and is not paid yet */
    bool has_currency;
    struct bytes currency; /* of the booking where there is one: another refuses */
    bool has_provider;
    struct id provider; /* who is paid, where a reservation is of several */
};
#define PAY_CREATE_REQUEST_ENCODED_MAX 72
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
    struct bytes cursor; /* behind this change in the feed */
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
    uint64_t amount_minor; /* default: all that is left of it */
};
#define PAY_REFUND_REQUEST_ENCODED_MAX 29
#define PAY_REFUND_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_refund_request_type;

struct pay_resolve_request {
    struct id payment;
    uint64_t step; /* the one that is stuck */
    bool has_by_hand;
    bool by_hand; /* it was done otherwise; default: try it again */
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
#define PAY_GET_REPLY_ENCODED_MAX 18757
#define PAY_GET_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * PAYMENT_ARENA_MAX)
extern const struct codec_type pay_get_reply_type;

struct pay_bill_request {
    struct id about;
};
#define PAY_BILL_REQUEST_ENCODED_MAX 19
#define PAY_BILL_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_bill_request_type;

struct pay_bill_reply {
    struct bill bill; /* of several providers: all together */
    struct payment *payments; /* 0..32 */
    size_t payments_count;
    bool has_bills;
    struct bill *bills; /* 1..64; of several: one for each */
    size_t bills_count;
    bool has_parts;
    struct id *parts; /* 1..32; what other shards have of it: reservations with bills of their own, not counted here */
    size_t parts_count;
};
#define PAY_BILL_REPLY_PAYMENTS_COUNT_MAX 32
#define PAY_BILL_REPLY_BILLS_COUNT_MAX 64
#define PAY_BILL_REPLY_PARTS_COUNT_MAX 32
#define PAY_BILL_REPLY_ENCODED_MAX 608775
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
    bool stuck; /* those alone that a person has to look at; for operators of everybody */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
    bool has_cards;
    bool cards; /* with stuck, for operators: those alone that wait for a card processor, from the first moment on */
};
#define PAY_LIST_REQUEST_ENCODED_MAX 649
#define PAY_LIST_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_list_request_type;

struct pay_list_reply {
    struct payment *payments; /* 0..1000 */
    size_t payments_count;
    bool has_page_token;
    struct bytes page_token;
};
#define PAY_LIST_REPLY_PAYMENTS_COUNT_MAX 1000
#define PAY_LIST_REPLY_ENCODED_MAX 18755609
#define PAY_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct payment) + ARENA_ALIGNMENT \
    + 1000 * PAYMENT_ARENA_MAX)
extern const struct codec_type pay_list_reply_type;

struct pay_receipts_request {
    struct id about; /* a booking, a payment, or a provider: all of its receipts. The newest first */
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
#define PAY_RECEIPTS_REPLY_ENCODED_MAX 19915609
#define PAY_RECEIPTS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct receipt) + ARENA_ALIGNMENT \
    + 1000 * RECEIPT_ARENA_MAX)
extern const struct codec_type pay_receipts_reply_type;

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
};
#define PAY_REPORT_REQUEST_ENCODED_MAX 2451
#define PAY_REPORT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_report_request_type;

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
    uint64_t number; /* of the account, from 1 without a gap */
    uint64_t at_ms;
    int64_t amount_minor; /* into the account; out of it: below zero */
    int64_t balance_minor; /* since then */
    uint64_t other; /* enum account_kind; where it came from, or went */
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
    struct ledger_entry *entries; /* 0..1000; account by account, the newest first */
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
    int64_t amount_minor; /* paid in; paid out: below zero */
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
