/* Made by maitred_codegen from schemas/invoice.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_INVOICE_H
#define MAITRED_SCHEMAS_GENERATED_INVOICE_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/pay.h"

#define INVOICE_NUMBER_MAX UINT64_C (9007199254740991)
#define INVOICE_LINE_NAME_LEN_MAX 240
#define INVOICE_LOGO_LEN_MAX 32768
#define EXCHANGE_MILLIONTHS_MAX UINT64_C (100000000000)
#define INVOICE_ADDRESS_LEN_MAX 254
#define INVOICE_POSITION_MAX UINT64_C (6400)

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

/* What EU law asks of a full invoice, or EN 16931 of an electronic one */
enum invoice_content {
    INVOICE_CONTENT_SELLER_TAX_NUMBER = 1,
    INVOICE_CONTENT_SELLER_COUNTRY = 2,
    INVOICE_CONTENT_BUYER_ADDRESS = 3,
    INVOICE_CONTENT_EXEMPTION_NOTE = 4,
    INVOICE_CONTENT_EXCHANGE_RATE = 5,
};
extern const struct codec_enum invoice_content_enum;

/* What was sold, or from `cash` on how it was paid */
enum posting_kind {
    POSTING_KIND_ITEM = 1,
    POSTING_KIND_EXTRA = 2,
    POSTING_KIND_CHARGE = 3,
    POSTING_KIND_DISCOUNT = 4,
    POSTING_KIND_DELIVERY = 5,
    POSTING_KIND_FEE = 6,
    POSTING_KIND_GOODWILL = 7,
    POSTING_KIND_CASH = 8,
    POSTING_KIND_TERMINAL = 9,
    POSTING_KIND_TRANSFER = 10,
    POSTING_KIND_IMPORTED = 11,
    POSTING_KIND_CARD = 12,
    POSTING_KIND_WALLET = 13,
};
extern const struct codec_enum posting_kind_enum;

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

/* One booking of an invoice that has several. */
struct invoice_booking {
    struct id about;
    bool has_whole;
    struct id whole;
    struct bytes reference;
    uint64_t line_count; /* its lines follow those of the previous booking */
};
#define INVOICE_BOOKING_ENCODED_MAX 48
#define INVOICE_BOOKING_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_booking_type;

/* An invoice, or a credit note that reverses one with the opposite amounts. Neither is ever changed. Each provider's
 * invoices and credit notes are numbered together from 1, without gaps. A restore begins a new series at a higher number. */
struct invoice {
    struct id provider;
    bool has_number;
    uint64_t number; /* absent in a preview */
    uint64_t kind; /* enum invoice_kind */
    uint64_t day; /* the date of issue, in the provider's time zone */
    uint64_t issued_ms;
    struct id about; /* the reservation or order; of several, the first */
    bool has_whole;
    struct id whole; /* the reservation in another shard that `about` is a part of */
    struct bytes reference; /* the booking reference */
    struct id customer; /* all zeros if its bookings have different customers */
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
    bool has_label;
    struct bytes label; /* the number as it is printed; absent: the bare number */
    bool has_credits_label;
    struct bytes credits_label;
    bool has_credits_day;
    uint64_t credits_day; /* the date of the invoice that it reverses */
    bool has_credited_by_label;
    struct bytes credited_by_label; /* in replies only */
    bool has_bookings;
    struct invoice_booking *bookings; /* 2..32 */
    size_t bookings_count;
    bool has_separate;
    bool separate; /* the buyer pays separately from the guest */
    bool has_language;
    struct bytes language;
    bool has_seller_country;
    struct bytes seller_country;
    bool has_buyer_country;
    struct bytes buyer_country;
    bool has_buyer_reference;
    struct bytes buyer_reference;
    bool has_due_day;
    uint64_t due_day;
    bool has_iban;
    struct bytes iban;
    bool has_bic;
    struct bytes bic;
    bool has_footer;
    struct bytes footer;
    bool has_exemption_note;
    struct bytes exemption_note; /* why the lines at 0 % have no VAT */
    bool has_tax_currency;
    struct bytes tax_currency; /* in which the seller declares VAT, if that is another currency */
    bool has_exchange_millionths;
    uint64_t exchange_millionths;
    bool has_converted_tax_minor;
    int64_t converted_tax_minor; /* the VAT in tax_currency */
    bool has_missing;
    uint64_t *missing; /* 1..8; enum invoice_content; required content that it lacks */
    size_t missing_count;
    bool has_unpaid_minor;
    uint64_t unpaid_minor; /* in replies only: what is left to pay now; only in an invoice that is not reversed */
    bool has_mailed_to;
    struct bytes *mailed_to; /* 1..64; in replies only: for the desk: the addresses of invoice.Send, until the guest's data is erased */
    size_t mailed_to_count;
    bool has_logo;
    struct bytes logo; /* in replies only: the provider's present one, if with_logo is set */
};
#define INVOICE_TAXES_COUNT_MAX 200
#define INVOICE_LINES_COUNT_MAX 200
#define INVOICE_BOOKINGS_COUNT_MAX 32
#define INVOICE_MISSING_COUNT_MAX 8
#define INVOICE_MAILED_TO_COUNT_MAX 64
#define INVOICE_ENCODED_MAX 116900
#define INVOICE_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (struct invoice_tax) + ARENA_ALIGNMENT \
    + 200 * sizeof (struct invoice_line) + ARENA_ALIGNMENT \
    + 32 * sizeof (struct invoice_booking) + ARENA_ALIGNMENT \
    + 8 * sizeof (uint64_t) + ARENA_ALIGNMENT \
    + 64 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type invoice_type;

/* The account of the lines that have all these fields. A name counts more than a kind, and a kind more than a rate. */
struct account_rule {
    struct bytes account;
    bool has_kind;
    uint64_t kind; /* enum posting_kind; default: anything that is sold */
    bool has_tax_rate;
    uint64_t tax_rate;
    bool has_name;
    struct bytes name;
};
#define ACCOUNT_RULE_ENCODED_MAX 272
#define ACCOUNT_RULE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type account_rule_type;

/* A provider's settings for new invoices. In a request, an absent field stays as it is, and an empty one is removed. */
struct invoice_settings {
    struct id provider;
    bool has_legal_name;
    struct bytes legal_name; /* default: the provider's name */
    bool has_country;
    struct bytes country; /* ISO 3166, such as DE */
    bool has_number_prefix;
    struct bytes number_prefix; /* such as RE-{year}-; it must not end with a digit or the year */
    bool has_number_digits;
    uint64_t number_digits; /* shorter numbers get leading zeros */
    bool has_payment_days;
    uint64_t payment_days; /* an invoice is due this long after its date; default 0 */
    bool has_iban;
    struct bytes iban;
    bool has_bic;
    struct bytes bic;
    bool has_footer;
    struct bytes footer; /* such as the company register, or a bank account without an IBAN */
    bool has_exemption_note;
    struct bytes exemption_note; /* why lines at 0 % have no VAT */
    bool has_tax_currency;
    struct bytes tax_currency; /* in which the provider declares VAT; default: that of each invoice */
    bool has_logo;
    struct bytes logo;
    bool has_accounts;
    struct account_rule *accounts; /* 0..64; for report.Lines */
    size_t accounts_count;
};
#define INVOICE_SETTINGS_ACCOUNTS_COUNT_MAX 64
#define INVOICE_SETTINGS_ENCODED_MAX 51132
#define INVOICE_SETTINGS_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct account_rule) + ARENA_ALIGNMENT)
extern const struct codec_type invoice_settings_type;

struct invoice_mail {
    struct id provider;
    uint64_t number;
    struct bytes email;
};
#define INVOICE_MAIL_ENCODED_MAX 286
#define INVOICE_MAIL_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_mail_type;

struct invoice_mails {
    struct invoice_mail *mails; /* 1..64 */
    size_t mails_count;
};
#define INVOICE_MAILS_MAILS_COUNT_MAX 64
#define INVOICE_MAILS_ENCODED_MAX 18308
#define INVOICE_MAILS_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct invoice_mail) + ARENA_ALIGNMENT)
extern const struct codec_type invoice_mails_type;

struct invoice_covered {
    struct id provider;
    uint64_t number;
    uint64_t total_minor;
    uint64_t fee_minor; /* the part of the total that is fees */
    struct bytes currency;
    uint64_t *prints; /* 0..200; a fingerprint of each other line */
    size_t prints_count;
    bool has_goodwill_minor;
    uint64_t goodwill_minor; /* what the invoice deducts from the total */
    bool has_passed_minor;
    uint64_t passed_minor; /* what had been paid for other things when it was issued unpaid */
    bool has_separate;
    bool separate; /* as in the invoice */
    bool has_kept_minor;
    uint64_t kept_minor; /* with separate: its share of the payments that name no invoice */
};
#define INVOICE_COVERED_PRINTS_COUNT_MAX 200
#define INVOICE_COVERED_ENCODED_MAX 1897
#define INVOICE_COVERED_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type invoice_covered_type;

/* Stored for a booking: its invoices that no credit note has reversed, the oldest first. */
struct invoice_coverage {
    struct invoice_covered *invoices; /* 1..32 */
    size_t invoices_count;
};
#define INVOICE_COVERAGE_INVOICES_COUNT_MAX 32
#define INVOICE_COVERAGE_ENCODED_MAX 60708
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
    bool has_also;
    struct id *also; /* 1..31; further bookings of the same provider and currency */
    size_t also_count;
    bool has_lines;
    uint64_t *lines; /* 1..200; only these lines of the full preview, counted from 1 without its discounts */
    size_t lines_count;
    bool has_separate;
    bool separate; /* payments that do not name this invoice count for the rest of the booking first */
    bool has_expected_total_minor;
    uint64_t expected_total_minor; /* refuse any other total */
    bool has_language;
    struct bytes language; /* default: the guest's, or else the provider's */
    bool has_buyer_country;
    struct bytes buyer_country; /* ISO 3166; default: the seller's */
    bool has_buyer_reference;
    struct bytes buyer_reference; /* the buyer's order number or cost centre */
    bool has_exchange_millionths;
    uint64_t exchange_millionths; /* the worth of one unit of the currency in the provider's tax currency: 850000 is 0.85 */
};
#define INVOICE_CREATE_REQUEST_ALSO_COUNT_MAX 31
#define INVOICE_CREATE_REQUEST_LINES_COUNT_MAX 200
#define INVOICE_CREATE_REQUEST_ENCODED_MAX 2311
#define INVOICE_CREATE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 31 * sizeof (struct id) + ARENA_ALIGNMENT \
    + 200 * sizeof (uint64_t) + ARENA_ALIGNMENT)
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
    bool has_label;
    struct bytes label; /* the number as it is printed */
    bool has_missing;
    uint64_t *missing; /* 1..8; enum invoice_content; required content that it lacks */
    size_t missing_count;
};
#define INVOICE_REPLY_MISSING_COUNT_MAX 8
#define INVOICE_REPLY_ENCODED_MAX 111
#define INVOICE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type invoice_reply_type;

struct invoice_pay_request {
    struct id provider;
    uint64_t number;
    uint64_t tender; /* enum pay_tender */
    bool has_amount_minor;
    uint64_t amount_minor; /* default: all that is unpaid */
};
#define INVOICE_PAY_REQUEST_ENCODED_MAX 41
#define INVOICE_PAY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_pay_request_type;

struct invoice_pay_reply {
    struct id *payments; /* 1..32; one for each booking that got some of the amount */
    size_t payments_count;
    uint64_t amount_minor;
    struct bytes currency;
};
#define INVOICE_PAY_REPLY_PAYMENTS_COUNT_MAX 32
#define INVOICE_PAY_REPLY_ENCODED_MAX 563
#define INVOICE_PAY_REPLY_ARENA_MAX (UINT64_C (0) \
    + 32 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type invoice_pay_reply_type;

struct invoice_send_request {
    struct id provider;
    uint64_t number;
    struct bytes email;
};
#define INVOICE_SEND_REQUEST_ENCODED_MAX 286
#define INVOICE_SEND_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_send_request_type;

struct invoice_send_reply {
    struct id task; /* the worker's task */
};
#define INVOICE_SEND_REPLY_ENCODED_MAX 19
#define INVOICE_SEND_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_send_reply_type;

struct invoice_seller {
    struct id provider;
};
#define INVOICE_SELLER_ENCODED_MAX 19
#define INVOICE_SELLER_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_seller_type;

struct invoice_get_request {
    struct id provider;
    uint64_t number;
    bool has_with_logo;
    bool with_logo;
};
#define INVOICE_GET_REQUEST_ENCODED_MAX 33
#define INVOICE_GET_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_get_request_type;

struct invoice_get_reply {
    struct invoice invoice;
};
#define INVOICE_GET_REPLY_ENCODED_MAX 116902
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
    bool has_unpaid;
    bool unpaid; /* only invoices of which something is left to pay */
    bool has_with_logo;
    bool with_logo; /* a provider's first document on each page has its logo */
    bool has_to_replace;
    bool to_replace; /* only reversed invoices for which no new one is issued yet, although something is left to invoice */
};
#define INVOICE_LIST_REQUEST_ENCODED_MAX 697
#define INVOICE_LIST_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invoice_list_request_type;

struct invoice_list_reply {
    struct invoice *invoices; /* 0..1000; each provider's by ascending number */
    size_t invoices_count;
    bool has_page_token;
    struct bytes page_token;
};
#define INVOICE_LIST_REPLY_INVOICES_COUNT_MAX 1000
#define INVOICE_LIST_REPLY_ENCODED_MAX 116900609
#define INVOICE_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct invoice) + ARENA_ALIGNMENT \
    + 1000 * INVOICE_ARENA_MAX)
extern const struct codec_type invoice_list_reply_type;

#endif
