/* Made by maitred_codegen from schemas/order.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_ORDER_H
#define MAITRED_SCHEMAS_GENERATED_ORDER_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/common.h"
#include "schemas/generated/pricing.h"

#define ORDER_NUMBER_MAX UINT64_C (4294967295)
#define TABLE_TEXT_LEN_MAX 40

enum order_state {
    ORDER_STATE_PLACED = 1,
    ORDER_STATE_ACCEPTED = 2,
    ORDER_STATE_DECLINED = 3,
    ORDER_STATE_CANCELLED = 4,
    ORDER_STATE_EXPIRED = 5,
    ORDER_STATE_PREPARING = 6,
    ORDER_STATE_READY = 7,
    ORDER_STATE_IN_TRANSIT = 8,
    ORDER_STATE_COLLECTED = 9,
    ORDER_STATE_DELIVERED = 10,
    ORDER_STATE_FAILED = 11,
    ORDER_STATE_RETURNED = 12,
};
extern const struct codec_enum order_state_enum;

enum order_event_kind {
    ORDER_EVENT_KIND_ACCEPT = 1,
    ORDER_EVENT_KIND_DECLINE = 2,
    ORDER_EVENT_KIND_CANCEL = 3,
    ORDER_EVENT_KIND_PREPARE = 4,
    ORDER_EVENT_KIND_READY = 5,
    ORDER_EVENT_KIND_PICK_UP = 6,
    ORDER_EVENT_KIND_COLLECT = 7,
    ORDER_EVENT_KIND_DELIVER = 8,
    ORDER_EVENT_KIND_FAIL = 9,
    ORDER_EVENT_KIND_RETURN = 10,
    ORDER_EVENT_KIND_CLAIM = 11,
};
extern const struct codec_enum order_event_kind_enum;

struct order_line {
    struct id offer;
    uint64_t quantity;
    bool has_bucket;
    uint64_t bucket; /* default: the offer's first bucket */
    bool has_unit_price_minor;
    uint64_t unit_price_minor; /* the price shown to the customer; refused with PRICE_CHANGED if the current price differs */
    bool has_name;
    struct bytes name; /* the offer's name at the time of ordering; ignored in requests */
    bool has_options;
    struct bytes *options; /* 1..16; the names of the choices; unit_price_minor includes their prices */
    size_t options_count;
    bool has_allergens;
    uint64_t allergens; /* of the dish and its choices as sold, ignored in requests; empty: none; absent: not stated */
    bool has_allergens_incomplete;
    bool allergens_incomplete; /* there may be more: the dish or a choice does not state its allergens */
    bool has_stock_day;
    uint64_t stock_day; /* the business day whose daily stock of the dish it takes; ignored in requests */
    bool has_quota_day;
    uint64_t quota_day; /* the same for the dish's quota */
    bool has_tax_rate;
    uint64_t tax_rate; /* the VAT rate at the time of ordering; ignored in requests */
    bool has_discount_minor;
    uint64_t discount_minor; /* its share of the order's discount; ignored in requests */
    bool has_refunded;
    uint64_t refunded; /* how many of its portions were refunded; ignored in requests */
};
#define ORDER_LINE_OPTIONS_COUNT_MAX 16
#define ORDER_LINE_ENCODED_MAX 2165
#define ORDER_LINE_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type order_line_type;

struct order_history {
    uint64_t at_ms;
    uint64_t state; /* enum order_state */
    struct id actor;
    bool has_note;
    struct bytes note;
    bool has_total_minor;
    uint64_t total_minor; /* the new total, if the lines were changed or refunded */
    bool has_version;
    uint64_t version; /* the order's version after this change; default: the entry's position, from 1 */
};
#define ORDER_HISTORY_ENCODED_MAX 255
#define ORDER_HISTORY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type order_history_type;

struct order {
    struct id order;
    struct id provider;
    uint64_t state; /* enum order_state */
    struct id customer;
    struct order_line *lines; /* 1..64; with the prices that were charged */
    size_t lines_count;
    uint64_t total_minor;
    struct bytes currency;
    uint64_t version;
    uint64_t created_ms;
    bool has_courier;
    struct id courier;
    bool has_address;
    struct bytes address;
    bool has_note;
    struct bytes note;
    struct id actor;
    struct order_history *history; /* 0..24 */
    size_t history_count;
    bool has_accept_by_ms;
    uint64_t accept_by_ms; /* log time at which it expires unless accepted; absent: never */
    bool keeps_stock; /* false once its units have been returned to stock */
    bool has_promised_ms;
    uint64_t promised_ms; /* when it is promised to be ready or delivered */
    bool has_postcode;
    struct bytes postcode; /* the delivery postcode, within the provider's delivery areas */
    bool has_delivery_minor;
    uint64_t delivery_minor; /* the delivery fee, included in the total */
    bool has_prepaid;
    bool prepaid; /* the order is accepted only once it is paid */
    bool has_contact;
    struct contact contact; /* who ordered, and how to reach them */
    bool has_metadata;
    struct metadata_entry *metadata; /* 0..20; in replies only: the caller's own keys and values: the provider and the customer have theirs */
    size_t metadata_count;
    bool has_updates;
    uint64_t updates; /* stored only: how many versions changed nothing but the contact or metadata */
    bool has_due_minor;
    uint64_t due_minor; /* in replies only: what is left to pay of the total */
    bool has_decimals;
    uint64_t decimals; /* in replies only: the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
    bool has_number;
    uint64_t number; /* absent: the order is older than order numbers */
    bool has_day;
    uint64_t day; /* the business day that it is for, and to which its number belongs */
    bool has_handover;
    uint64_t handover; /* enum handover; stored records leave out a collection that the request did not name */
    bool has_table;
    struct bytes table; /* the table to which it is brought */
    bool has_wanted_ms;
    uint64_t wanted_ms; /* the time that the customer chose; absent: as soon as possible */
    bool has_due_ms;
    uint64_t due_ms; /* in replies only: the promised time, or else the time of ordering */
    bool has_guest;
    bool guest; /* placed by a customer without an account */
    bool has_tip_minor;
    uint64_t tip_minor; /* included in the total */
    bool has_promotion;
    struct promotion_use promotion; /* the promotion code that it was placed with */
    bool has_discount_minor;
    uint64_t discount_minor; /* what that code takes off the lines; deducted from the total */
    bool has_refunded_minor;
    uint64_t refunded_minor; /* what its refunded portions cost after the discount; deducted from the total */
    bool has_minimum_minor;
    uint64_t minimum_minor; /* the minimum order of its delivery zone at the time of ordering */
    bool has_readdressed_ms;
    uint64_t readdressed_ms; /* stored only: when its e-mail address was last replaced, which ended the links in earlier mails */
    bool has_accepted_terms;
    struct accepted_terms *accepted_terms; /* 1..16; the providers' legal texts that the customer accepted */
    size_t accepted_terms_count;
};
#define ORDER_LINES_COUNT_MAX 64
#define ORDER_HISTORY_COUNT_MAX 24
#define ORDER_METADATA_COUNT_MAX 20
#define ORDER_ACCEPTED_TERMS_COUNT_MAX 16
#define ORDER_ENCODED_MAX 158397
#define ORDER_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct order_line) + ARENA_ALIGNMENT \
    + 64 * ORDER_LINE_ARENA_MAX \
    + 24 * sizeof (struct order_history) + ARENA_ALIGNMENT \
    + 20 * sizeof (struct metadata_entry) + ARENA_ALIGNMENT \
    + 1 * PROMOTION_USE_ARENA_MAX \
    + 16 * sizeof (struct accepted_terms) + ARENA_ALIGNMENT)
extern const struct codec_type order_type;

struct order_place_request {
    struct id order; /* generated by the client, with the provider's placement hash */
    struct id provider;
    struct order_line *lines; /* 1..64 */
    size_t lines_count;
    bool has_customer;
    struct id customer;
    bool has_address;
    struct bytes address;
    bool has_note;
    struct bytes note;
    bool has_postcode;
    struct bytes postcode; /* deliver to this postcode; the total then includes the delivery fee */
    bool has_delivery_minor;
    uint64_t delivery_minor; /* the fee shown to the customer; refused with PRICE_CHANGED if the current fee differs */
    bool has_contact;
    struct contact contact; /* who orders; for a user's own booking or order, the default is their profile */
    bool has_contact_defaults;
    struct contact contact_defaults; /* leave it out: the node sets it from the caller's profile */
    bool has_metadata;
    struct metadata_entry *metadata; /* 0..20; keys and values for the caller's own use */
    size_t metadata_count;
    bool has_expected_total_minor;
    uint64_t expected_total_minor; /* the total that was shown; refuse (PRICE_CHANGED) if it is different now */
    bool has_handover;
    uint64_t handover; /* enum handover; default: delivery with an address or postcode, table with a table, otherwise collection */
    bool has_wanted_ms;
    uint64_t wanted_ms; /* when it should be ready or delivered; default: as soon as possible */
    bool has_table;
    struct bytes table; /* the name or number of the table to which it is brought */
    bool has_tip_minor;
    uint64_t tip_minor; /* added to the total, without VAT */
    bool has_promotion_code;
    struct bytes promotion_code; /* reduces the lines, but not the delivery fee or the tip */
    bool has_accepted_terms;
    struct accepted_terms *accepted_terms; /* 1..16; the legal texts that were shown; refuse (TERMS_CHANGED) if there are newer ones */
    size_t accepted_terms_count;
};
#define ORDER_PLACE_REQUEST_LINES_COUNT_MAX 64
#define ORDER_PLACE_REQUEST_METADATA_COUNT_MAX 20
#define ORDER_PLACE_REQUEST_ACCEPTED_TERMS_COUNT_MAX 16
#define ORDER_PLACE_REQUEST_ENCODED_MAX 152327
#define ORDER_PLACE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct order_line) + ARENA_ALIGNMENT \
    + 64 * ORDER_LINE_ARENA_MAX \
    + 20 * sizeof (struct metadata_entry) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct accepted_terms) + ARENA_ALIGNMENT)
extern const struct codec_type order_place_request_type;

struct order_quote_request {
    struct id provider;
    struct order_line *lines; /* 1..64 */
    size_t lines_count;
    bool has_order;
    struct id order; /* quote these lines as a replacement for this order's; lines that stay keep their price */
    bool has_postcode;
    struct bytes postcode; /* include the delivery fee for this postcode */
    bool has_handover;
    uint64_t handover; /* enum handover; default: delivery with a postcode, otherwise collection */
    bool has_wanted_ms;
    uint64_t wanted_ms; /* when it should be ready or delivered; default: as soon as possible */
    bool has_tip_minor;
    uint64_t tip_minor; /* added to the total, without VAT */
    bool has_promotion_code;
    struct bytes promotion_code; /* reduces the lines, but not the delivery fee or the tip */
};
#define ORDER_QUOTE_REQUEST_LINES_COUNT_MAX 64
#define ORDER_QUOTE_REQUEST_ENCODED_MAX 138673
#define ORDER_QUOTE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct order_line) + ARENA_ALIGNMENT \
    + 64 * ORDER_LINE_ARENA_MAX)
extern const struct codec_type order_quote_request_type;

struct order_quote_line {
    struct id offer;
    uint64_t quantity;
    uint64_t unit_price_minor;
    uint64_t line_minor;
    uint64_t available;
    bool orderable;
    bool has_options;
    struct bytes *options; /* 1..16 */
    size_t options_count;
    bool has_allergens;
    uint64_t allergens; /* of the dish and its choices; empty: none; absent: not stated */
    bool has_allergens_incomplete;
    bool allergens_incomplete; /* there may be more: the dish or a choice does not state its allergens */
    bool has_name;
    struct bytes name;
    bool has_unlimited;
    bool unlimited; /* the dish has no limit, so `available` is not worth showing */
};
#define ORDER_QUOTE_LINE_OPTIONS_COUNT_MAX 16
#define ORDER_QUOTE_LINE_ENCODED_MAX 2142
#define ORDER_QUOTE_LINE_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type order_quote_line_type;

struct order_quote_reply {
    struct order_quote_line *lines; /* 1..64 */
    size_t lines_count;
    uint64_t total_minor;
    struct bytes currency;
    bool orderable;
    bool has_difference_minor;
    int64_t difference_minor; /* the difference from that order's current total */
    bool has_version;
    uint64_t version; /* the version of that order */
    bool has_opens_ms;
    uint64_t opens_ms; /* no orders are taken before this time */
    bool has_delivery_minor;
    uint64_t delivery_minor; /* the delivery fee, included in the total */
    bool has_decimals;
    uint64_t decimals; /* the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
    bool has_reason;
    struct bytes reason; /* the reason code with which placing or changing the order would be refused */
    bool has_message;
    struct bytes message; /* the message of that refusal */
    bool has_promised_ms;
    uint64_t promised_ms; /* the time that a new order would be promised for */
    bool has_tip_minor;
    uint64_t tip_minor; /* included in the total */
    bool has_discount_minor;
    uint64_t discount_minor; /* what the promotion code takes off; deducted from the total */
    bool has_minimum_minor;
    uint64_t minimum_minor; /* the minimum order for this postcode */
};
#define ORDER_QUOTE_REPLY_LINES_COUNT_MAX 64
#define ORDER_QUOTE_REPLY_ENCODED_MAX 137748
#define ORDER_QUOTE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct order_quote_line) + ARENA_ALIGNMENT \
    + 64 * ORDER_QUOTE_LINE_ARENA_MAX)
extern const struct codec_type order_quote_reply_type;

/* Replaces all lines of an order. */
struct order_change_request {
    struct id order;
    uint64_t version; /* the version of the order that the change is based on */
    struct order_line *lines; /* 1..64 */
    size_t lines_count;
    uint64_t total_minor; /* the quoted total; refused with PRICE_CHANGED if the total now differs */
};
#define ORDER_CHANGE_REQUEST_LINES_COUNT_MAX 64
#define ORDER_CHANGE_REQUEST_ENCODED_MAX 138602
#define ORDER_CHANGE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct order_line) + ARENA_ALIGNMENT \
    + 64 * ORDER_LINE_ARENA_MAX)
extern const struct codec_type order_change_request_type;

struct order_reply {
    struct id order;
    uint64_t state; /* enum order_state */
    uint64_t version;
    bool has_total_minor;
    uint64_t total_minor;
    bool has_currency;
    struct bytes currency;
    bool has_cursor;
    struct bytes cursor; /* the feed position after this change: a list that passes it as `after` includes the change */
    bool has_due_minor;
    uint64_t due_minor; /* what is left to pay of the total */
    bool has_decimals;
    uint64_t decimals; /* the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
    bool has_number;
    uint64_t number; /* absent: the order is older than order numbers */
    bool has_day;
    uint64_t day; /* the business day that it is for, and to which its number belongs */
    bool has_promised_ms;
    uint64_t promised_ms; /* when it is promised to be ready or delivered */
};
#define ORDER_REPLY_ENCODED_MAX 153
#define ORDER_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type order_reply_type;

struct order_advance_request {
    struct id order;
    uint64_t event; /* enum order_event_kind */
    bool has_note;
    struct bytes note;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
    bool has_promised_ms;
    uint64_t promised_ms; /* set by the provider: when the order will be ready */
};
#define ORDER_ADVANCE_REQUEST_ENCODED_MAX 244
#define ORDER_ADVANCE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type order_advance_request_type;

struct order_update_request {
    struct id order;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
    bool has_contact;
    struct contact contact; /* the fields to change; an empty text removes one */
    bool has_metadata;
    struct metadata_entry *metadata; /* 0..20; the keys to change; an empty value removes one */
    size_t metadata_count;
    bool has_address;
    struct bytes address; /* corrects the address of a delivery. Its postcode and fee stay. The customer can do so only while the order is `placed` */
};
#define ORDER_UPDATE_REQUEST_METADATA_COUNT_MAX 20
#define ORDER_UPDATE_REQUEST_ENCODED_MAX 12010
#define ORDER_UPDATE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 20 * sizeof (struct metadata_entry) + ARENA_ALIGNMENT)
extern const struct codec_type order_update_request_type;

struct order_get_request {
    struct id order;
};
#define ORDER_GET_REQUEST_ENCODED_MAX 19
#define ORDER_GET_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type order_get_request_type;

struct order_get_reply {
    struct order order;
};
#define ORDER_GET_REPLY_ENCODED_MAX 158399
#define ORDER_GET_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * ORDER_ARENA_MAX)
extern const struct codec_type order_get_reply_type;

struct order_list_request {
    bool has_customer;
    struct id customer; /* default: the caller */
    bool has_provider;
    struct id provider;
    bool has_courier;
    struct id courier;
    bool has_state;
    uint64_t state; /* enum order_state */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
    bool has_after;
    struct bytes *after; /* 1..16; cursors of the caller's recent writes: a list of the caller's own data then queries only their shards and those known to hold such data */
    size_t after_count;
    bool has_find;
    struct bytes find; /* an order number, a reference, or part of the contact's name, telephone number or e-mail address, or of the note */
};
#define ORDER_LIST_REQUEST_AFTER_COUNT_MAX 16
#define ORDER_LIST_REQUEST_ENCODED_MAX 1848
#define ORDER_LIST_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type order_list_request_type;

struct order_list_reply {
    struct order *orders; /* 0..1000 */
    size_t orders_count;
    bool has_page_token;
    struct bytes page_token;
    bool has_cursor;
    struct bytes cursor; /* for a list of the caller's own data: pass it as `after`, and the next list queries only the relevant shards */
};
#define ORDER_LIST_REPLY_ORDERS_COUNT_MAX 1000
#define ORDER_LIST_REPLY_ENCODED_MAX 158397677
#define ORDER_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct order) + ARENA_ALIGNMENT \
    + 1000 * ORDER_ARENA_MAX)
extern const struct codec_type order_list_reply_type;

struct order_list_due_request {
    struct id provider;
    bool has_day;
    uint64_t day; /* only the orders for this business day */
    bool has_state;
    uint64_t state; /* enum order_state */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define ORDER_LIST_DUE_REQUEST_ENCODED_MAX 635
#define ORDER_LIST_DUE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type order_list_due_request_type;

struct order_list_due_reply {
    struct order *orders; /* 0..1000 */
    size_t orders_count;
    bool has_page_token;
    struct bytes page_token;
};
#define ORDER_LIST_DUE_REPLY_ORDERS_COUNT_MAX 1000
#define ORDER_LIST_DUE_REPLY_ENCODED_MAX 158397609
#define ORDER_LIST_DUE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct order) + ARENA_ALIGNMENT \
    + 1000 * ORDER_ARENA_MAX)
extern const struct codec_type order_list_due_reply_type;

struct order_find_request {
    struct id provider;
    uint64_t number;
    bool has_day;
    uint64_t day; /* default: the present business day */
};
#define ORDER_FIND_REQUEST_ENCODED_MAX 31
#define ORDER_FIND_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type order_find_request_type;

#endif
