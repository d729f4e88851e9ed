/* Made by maitred_codegen from schemas/folio.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_FOLIO_H
#define MAITRED_SCHEMAS_GENERATED_FOLIO_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/common.h"
#include "schemas/generated/invoice.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"


enum folio_line_kind {
    FOLIO_LINE_KIND_ITEM = 1,
    FOLIO_LINE_KIND_EXTRA = 2,
    FOLIO_LINE_KIND_CHARGE = 3,
    FOLIO_LINE_KIND_DISCOUNT = 4,
    FOLIO_LINE_KIND_DELIVERY = 5,
    FOLIO_LINE_KIND_FEE = 6,
    FOLIO_LINE_KIND_GOODWILL = 7,
    FOLIO_LINE_KIND_PAYMENT = 8,
    FOLIO_LINE_KIND_REFUND = 9,
};
extern const struct codec_enum folio_line_kind_enum;

struct folio_line {
    uint64_t kind; /* enum folio_line_kind */
    struct bytes name;
    uint64_t first_day; /* the first night, or the day of the service */
    uint64_t last_day; /* the last night, or the last day of the service */
    uint64_t quantity; /* two rooms for three nights are 6 */
    int64_t amount_minor; /* including VAT; negative if it lowers what is due */
    struct bytes currency;
    bool has_tax_rate;
    uint64_t tax_rate; /* absent for payments, refunds and the goodwill of earlier releases: their receipts have the rates */
    bool has_reversal;
    bool reversal; /* it takes back an earlier line of this kind */
    bool has_payment;
    struct id payment; /* of a payment or refund */
    bool has_number;
    uint64_t number; /* of a charge: names it in reserve.VoidCharge */
    bool has_tax_minor;
    int64_t tax_minor; /* with tax_rate: the VAT in it. As on an invoice, the booking's sum for that rate is rounded, not the line */
};
#define FOLIO_LINE_ENCODED_MAX 321
#define FOLIO_LINE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type folio_line_type;

/* Stored only: the sums of the goodwill lines in one provider's entries. */
struct goodwill_share {
    bool has_tax_rate;
    uint64_t tax_rate; /* absent for that of an opening entry, which comes first */
    int64_t amount_minor; /* negative */
    int64_t tax_minor;
};
#define GOODWILL_SHARE_ENCODED_MAX 25
#define GOODWILL_SHARE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type goodwill_share_type;

struct posted_goodwill {
    struct bytes currency;
    struct goodwill_share *shares; /* 0..200 */
    size_t shares_count;
};
#define POSTED_GOODWILL_SHARES_COUNT_MAX 200
#define POSTED_GOODWILL_ENCODED_MAX 5009
#define POSTED_GOODWILL_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (struct goodwill_share) + ARENA_ALIGNMENT)
extern const struct codec_type posted_goodwill_type;

/* What a change has replaced, or has put in its place. Fields that stayed the same are absent. */
struct folio_values {
    bool has_stages;
    uint64_t *stages; /* 0..16; enum reserve_stage; of a reservation: that of each of the provider's items, or one if all are the same */
    size_t stages_count;
    bool has_order_state;
    uint64_t order_state; /* enum order_state */
    bool has_items;
    struct reserve_item *items; /* 0..16; the provider's items */
    size_t items_count;
    bool has_price_minor;
    uint64_t price_minor; /* as in the provider's bill */
    bool has_contact;
    struct contact contact; /* in replies only: absent once it has been erased, and for all but the last 32 changes of it */
};
#define FOLIO_VALUES_STAGES_COUNT_MAX 16
#define FOLIO_VALUES_ITEMS_COUNT_MAX 16
#define FOLIO_VALUES_ENCODED_MAX 5546
#define FOLIO_VALUES_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (uint64_t) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX)
extern const struct codec_type folio_values_type;

/* One change to what a customer has at one provider. It is never changed. */
struct folio_entry {
    uint64_t number; /* within the booking */
    struct id provider;
    uint64_t version; /* of the booking after the change */
    uint64_t at_ms;
    uint64_t day; /* the day of posting, in the provider's time zone */
    bool has_actor;
    struct id actor; /* absent if the cluster made the change by itself */
    bool has_call;
    struct bytes call; /* such as reserve.Move */
    bool has_opening;
    bool opening; /* the booking as it was made, or as an earlier release left it */
    bool has_contact_changed;
    bool contact_changed;
    struct bytes currency;
    struct folio_values before;
    struct folio_values after;
    struct folio_line *lines; /* 0..400 */
    size_t lines_count;
    bool has_by_customer;
    bool by_customer; /* in replies only: the actor is the booking's customer */
    bool has_actor_login;
    struct bytes actor_login; /* in replies only: for the desk, while the actor is a member of the provider */
};
#define FOLIO_ENTRY_LINES_COUNT_MAX 400
#define FOLIO_ENTRY_ENCODED_MAX 139696
#define FOLIO_ENTRY_ARENA_MAX (UINT64_C (0) \
    + 1 * FOLIO_VALUES_ARENA_MAX \
    + 1 * FOLIO_VALUES_ARENA_MAX \
    + 400 * sizeof (struct folio_line) + ARENA_ALIGNMENT)
extern const struct codec_type folio_entry_type;

/* Stored apart from the entries, so that erasure removes one row. */
struct contact_change {
    uint64_t version;
    struct contact before;
    struct contact after;
};
#define CONTACT_CHANGE_ENCODED_MAX 1437
#define CONTACT_CHANGE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type contact_change_type;

struct contact_changes {
    struct contact_change *changes; /* 1..32 */
    size_t changes_count;
};
#define CONTACT_CHANGES_CHANGES_COUNT_MAX 32
#define CONTACT_CHANGES_ENCODED_MAX 45988
#define CONTACT_CHANGES_ARENA_MAX (UINT64_C (0) \
    + 32 * sizeof (struct contact_change) + ARENA_ALIGNMENT)
extern const struct codec_type contact_changes_type;

struct pay_folio_request {
    struct id about; /* a reservation or an order */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define PAY_FOLIO_REQUEST_ENCODED_MAX 627
#define PAY_FOLIO_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pay_folio_request_type;

struct pay_folio_reply {
    struct folio_entry *entries; /* 0..1000; the oldest first */
    size_t entries_count;
    bool has_page_token;
    struct bytes page_token;
};
#define PAY_FOLIO_REPLY_ENTRIES_COUNT_MAX 1000
#define PAY_FOLIO_REPLY_ENCODED_MAX 139696609
#define PAY_FOLIO_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct folio_entry) + ARENA_ALIGNMENT \
    + 1000 * FOLIO_ENTRY_ARENA_MAX)
extern const struct codec_type pay_folio_reply_type;

struct report_lines_request {
    struct id provider;
    uint64_t first_day;
    uint64_t last_day; /* inclusive; a report covers at most 1100 days */
    bool has_page_token;
    struct bytes page_token; /* not used over HTTP, where the response has the whole report */
};
#define REPORT_LINES_REQUEST_ENCODED_MAX 635
#define REPORT_LINES_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_lines_request_type;

struct report_line {
    uint64_t day; /* the last day of the service, or the day of posting if that is later */
    struct bytes reference; /* the booking reference */
    bool has_account;
    struct bytes account; /* absent if none of the provider's rules fits */
    uint64_t kind; /* enum posting_kind */
    struct bytes name;
    int64_t amount_minor; /* including VAT; positive for a sale or refund, negative for a payment */
    bool has_tax_rate;
    uint64_t tax_rate; /* this and the next two are absent for payments and refunds */
    bool has_net_minor;
    int64_t net_minor;
    bool has_tax_minor;
    int64_t tax_minor;
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
};
#define REPORT_LINE_ENCODED_MAX 323
#define REPORT_LINE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_line_type;

struct report_lines_reply {
    struct report_line *lines; /* 0..1500; by day */
    size_t lines_count;
    bool has_page_token;
    struct bytes page_token;
};
#define REPORT_LINES_REPLY_LINES_COUNT_MAX 1500
#define REPORT_LINES_REPLY_ENCODED_MAX 485109
#define REPORT_LINES_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1500 * sizeof (struct report_line) + ARENA_ALIGNMENT)
extern const struct codec_type report_lines_reply_type;

#endif
