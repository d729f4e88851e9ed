/* Made by maitred_codegen from schemas/invoice.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_INVOICE_H
#define MAITRED_SCHEMAS_GENERATED_INVOICE_H

#include "schemas/runtime/codec.h"

#define INVOICE_NUMBER_MAX UINT64_C (9007199254740991)
#define INVOICE_LINE_NAME_LEN_MAX 240

enum invoice_kind {
    INVOICE_KIND_INVOICE = 1,
    INVOICE_KIND_CREDIT_NOTE = 2,
};
extern const struct codec_enum invoice_kind_enum;

enum invoice_line_kind {
    INVOICE_LINE_KIND_ITEM = 1,
    INVOICE_LINE_KIND_EXTRA = 2,
    INVOICE_LINE_KIND_CHARGE = 3,
    INVOICE_LINE_KIND_DISCOUNT = 4,
    INVOICE_LINE_KIND_DELIVERY = 5,
    INVOICE_LINE_KIND_FEE = 6,
};
extern const struct codec_enum invoice_line_kind_enum;

struct invoice_line {
    uint64_t kind; /* enum invoice_line_kind */
    struct bytes name;
    uint64_t first_day; /* the first night, or the day of the service */
    uint64_t last_day; /* the last night, or the last day of the service */
    uint64_t quantity; /* two rooms for three nights are 6 */
    int64_t amount_minor; /* including VAT; negative for a discount */
    uint64_t tax_rate;
};
#define INVOICE_LINE_ENCODED_MAX 282
#define INVOICE_LINE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_line_type;

/* The subtotal of the lines with one tax rate. */
struct invoice_tax {
    uint64_t tax_rate;
    int64_t net_minor; /* without VAT */
    int64_t tax_minor;
    int64_t amount_minor; /* including VAT */
};
#define INVOICE_TAX_ENCODED_MAX 35
#define INVOICE_TAX_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_tax_type;

/* An invoice, or a credit note that reverses one with the opposite amounts. Neither is ever changed. Each provider's
 * invoices and credit notes are numbered together from 1, without gaps. A restore begins a new series at a higher number. */
struct invoice {
    struct id provider;
    bool has_number;
    uint64_t number; /* absent in a preview */
    uint64_t kind; /* enum invoice_kind */
    uint64_t day; /* the date of issue, in the provider's time zone */
    uint64_t issued_ms;
    struct id about; /* the reservation or order */
    bool has_whole;
    struct id whole; /* the reservation in another shard that `about` is a part of */
    struct bytes reference; /* the booking reference */
    struct id customer;
    struct bytes seller_name;
    struct bytes seller_address;
    bool has_seller_tax_number;
    struct bytes seller_tax_number;
    struct bytes buyer_name;
    bool has_buyer_address;
    struct bytes buyer_address;
    bool has_buyer_tax_number;
    struct bytes buyer_tax_number;
    int64_t net_minor; /* the total without VAT */
    int64_t tax_minor;
    int64_t total_minor; /* the sum of the lines, including VAT */
    bool has_paid_minor;
    uint64_t paid_minor; /* how much of the total was paid when the invoice was issued, plus any pending refund; absent in a credit note */
    bool has_due_minor;
    uint64_t due_minor; /* the rest of the total; absent in a credit note */
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
    bool has_credits;
    uint64_t credits; /* in a credit note: the invoice that it reverses */
    bool has_credited_by;
    uint64_t credited_by; /* in replies only: the credit note that has reversed this invoice */
    bool has_note;
    struct bytes note;
    struct invoice_tax *taxes; /* 1..200; by ascending tax rate */
    size_t taxes_count;
    struct invoice_line *lines; /* 1..200 */
    size_t lines_count;
    bool has_refunding_minor;
    uint64_t refunding_minor; /* the part of paid_minor whose refund was pending; absent: nothing */
};
#define INVOICE_TAXES_COUNT_MAX 200
#define INVOICE_LINES_COUNT_MAX 200
#define INVOICE_ENCODED_MAX 65052
#define INVOICE_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (struct invoice_tax) + ARENA_ALIGNMENT \
    + 200 * sizeof (struct invoice_line) + ARENA_ALIGNMENT)
extern const struct codec_type invoice_type;

struct invoice_covered {
    struct id provider;
    uint64_t number;
    uint64_t total_minor;
    uint64_t fee_minor; /* the part of the total that is fees */
    struct bytes currency;
    uint64_t *prints; /* 0..200; a fingerprint of each other line */
    size_t prints_count;
    bool has_asked_until_minor;
    uint64_t asked_until_minor; /* it is paid once the booking's payments and goodwill have reached this sum */
};
#define INVOICE_COVERED_PRINTS_COUNT_MAX 200
#define INVOICE_COVERED_ENCODED_MAX 1869
#define INVOICE_COVERED_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type invoice_covered_type;

/* Stored for a booking: its invoices that no credit note has reversed, the oldest first. */
struct invoice_coverage {
    struct invoice_covered *invoices; /* 1..32 */
    size_t invoices_count;
};
#define INVOICE_COVERAGE_INVOICES_COUNT_MAX 32
#define INVOICE_COVERAGE_ENCODED_MAX 59812
#define INVOICE_COVERAGE_ARENA_MAX (UINT64_C (0) \
    + 32 * sizeof (struct invoice_covered) + ARENA_ALIGNMENT \
    + 32 * INVOICE_COVERED_ARENA_MAX)
extern const struct codec_type invoice_coverage_type;

struct invoice_create_request {
    struct id about; /* a reservation or an order */
    bool has_provider;
    struct id provider; /* the seller, if the caller works for several providers of the reservation */
    bool has_buyer_name;
    struct bytes buyer_name; /* a person or a company; default: the name in the booking's contact */
    bool has_buyer_address;
    struct bytes buyer_address;
    bool has_buyer_tax_number;
    struct bytes buyer_tax_number;
    bool has_note;
    struct bytes note; /* printed on the invoice: payment terms, or the buyer's order number */
    bool has_fee_tax_rate;
    uint64_t fee_tax_rate; /* the VAT rate included in cancellation and no-show fees, also on the booking's receipts and later invoices; default: that of what each fee replaces */
};
#define INVOICE_CREATE_REQUEST_ENCODED_MAX 1015
#define INVOICE_CREATE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_create_request_type;

struct invoice_credit_request {
    struct id provider;
    uint64_t number; /* the invoice to reverse */
    bool has_note;
    struct bytes note; /* the reason, printed on the credit note */
};
#define INVOICE_CREDIT_REQUEST_ENCODED_MAX 533
#define INVOICE_CREDIT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_credit_request_type;

struct invoice_reply {
    struct id provider;
    uint64_t number; /* the number of the new invoice or credit note */
    int64_t total_minor;
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals */
};
#define INVOICE_REPLY_ENCODED_MAX 46
#define INVOICE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_reply_type;

struct invoice_get_request {
    struct id provider;
    uint64_t number;
};
#define INVOICE_GET_REQUEST_ENCODED_MAX 29
#define INVOICE_GET_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_get_request_type;

struct invoice_get_reply {
    struct invoice invoice;
};
#define INVOICE_GET_REPLY_ENCODED_MAX 65054
#define INVOICE_GET_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * INVOICE_ARENA_MAX)
extern const struct codec_type invoice_get_reply_type;

struct invoice_list_request {
    bool has_customer;
    struct id customer; /* default: the caller, unless `provider` or `about` is given */
    bool has_provider;
    struct id provider;
    bool has_about;
    struct id about; /* only those of this reservation or order, with all its parts */
    bool has_first_day;
    uint64_t first_day; /* only those issued on this day or later */
    bool has_last_day;
    uint64_t last_day; /* only those issued on this day or earlier */
    bool has_first_number;
    uint64_t first_number; /* only those with this number or a higher one */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define INVOICE_LIST_REQUEST_ENCODED_MAX 685
#define INVOICE_LIST_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_list_request_type;

struct invoice_list_reply {
    struct invoice *invoices; /* 0..1000; each provider's by ascending number */
    size_t invoices_count;
    bool has_page_token;
    struct bytes page_token;
};
#define INVOICE_LIST_REPLY_INVOICES_COUNT_MAX 1000
#define INVOICE_LIST_REPLY_ENCODED_MAX 65052609
#define INVOICE_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct invoice) + ARENA_ALIGNMENT \
    + 1000 * INVOICE_ARENA_MAX)
extern const struct codec_type invoice_list_reply_type;

#endif
