/* Made by maitred_codegen from schemas/pricing.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_PRICING_H
#define MAITRED_SCHEMAS_GENERATED_PRICING_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/terms.h"

#define PRICE_CODE_LEN_MAX 16
#define RATE_PLAN_CHOICE_LEN_MAX 16
#define CHILD_AGE_MAX UINT64_C (17)
#define PROMOTION_CODE_LEN_MAX 24

/* What an extra is charged for. "night" also means an hour or a slot; it and "stay" count for each unit. */
enum extra_basis {
    EXTRA_BASIS_NIGHT = 1,
    EXTRA_BASIS_PERSON_NIGHT = 2,
    EXTRA_BASIS_STAY = 3,
    EXTRA_BASIS_PERSON = 4,
};
extern const struct codec_enum extra_basis_enum;

/* Another way to buy an offer, such as "flexible with breakfast". It shares the offer's stock. Its price for one unit and
 * one night, hour or slot is the offer's price, plus the percentage of that, plus the amounts. */
struct rate_plan {
    struct bytes code;
    struct bytes name;
    bool has_description;
    struct bytes description;
    bool has_percent;
    int64_t percent; /* negative for a reduction */
    bool has_amount_minor;
    int64_t amount_minor; /* for each unit; negative for a reduction */
    bool has_adult_minor;
    uint64_t adult_minor; /* for each adult */
    bool has_includes;
    struct bytes *includes; /* 0..4; nightly extras that the price includes; their value is shown at their own VAT rate */
    size_t includes_count;
    bool has_terms;
    struct sale_terms terms; /* its deposit, cancellation steps and no-show fee, where they differ from the offer's */
    bool has_group;
    struct bytes group; /* only customers in this group may choose it. In an update, empty: anybody; absent: as before */
};
#define RATE_PLAN_INCLUDES_COUNT_MAX 4
#define RATE_PLAN_ENCODED_MAX 889
#define RATE_PLAN_ARENA_MAX (UINT64_C (0) \
    + 4 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 1 * SALE_TERMS_ARENA_MAX)
extern const struct codec_type rate_plan_type;

/* The price of a child up to an age. */
struct child_band {
    uint64_t max_age; /* inclusive */
    uint64_t price_minor; /* for each night, hour or slot */
};
#define CHILD_BAND_ENCODED_MAX 13
#define CHILD_BAND_ARENA_MAX (UINT64_C (0))
extern const struct codec_type child_band_type;

/* How the price of one unit depends on its guests. All amounts are for one night, hour or slot. */
struct occupancy {
    uint64_t base_adults; /* the number of adults that the offer's price includes */
    bool has_extra_adult_minor;
    uint64_t extra_adult_minor; /* added for each further adult */
    bool has_single_reduction_minor;
    uint64_t single_reduction_minor; /* deducted for a unit with one adult, if the price includes more */
    bool has_children;
    struct child_band *children; /* 0..6; by ascending age. A child that is older than the last band counts as an adult */
    size_t children_count;
};
#define OCCUPANCY_CHILDREN_COUNT_MAX 6
#define OCCUPANCY_ENCODED_MAX 105
#define OCCUPANCY_ARENA_MAX (UINT64_C (0) \
    + 6 * sizeof (struct child_band) + ARENA_ALIGNMENT)
extern const struct codec_type occupancy_type;

/* A price for each guest of a large party, once for the booking. With a deposit of 100 %, it is a deposit for each person. */
struct party_price {
    uint64_t least_people; /* smaller parties do not pay it */
    uint64_t person_minor;
};
#define PARTY_PRICE_ENCODED_MAX 11
#define PARTY_PRICE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type party_price_type;

/* How a city tax differs from a fixed price for every night. */
struct city_tax_rule {
    bool has_rate;
    uint64_t rate; /* adds this share of the room's price, after discounts and without VAT and extras. Only with `per` night */
    bool has_max_nights;
    uint64_t max_nights; /* later nights of a stay are free */
};
#define CITY_TAX_RULE_ENCODED_MAX 9
#define CITY_TAX_RULE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type city_tax_rule_type;

/* Something that is sold with an offer, such as breakfast, parking or a city tax. */
struct extra {
    struct bytes code;
    struct bytes name;
    uint64_t price_minor;
    uint64_t per; /* enum extra_basis */
    bool has_tax_rate;
    uint64_t tax_rate; /* the VAT rate included in its price; default: none */
    bool has_mandatory;
    bool mandatory; /* every booking has it, and promotion codes do not reduce it */
    bool has_min_age;
    uint64_t min_age; /* younger children are not counted as persons */
    bool has_city_tax;
    bool city_tax; /* it is not owed for nights that the guest does not sleep; absent in an update: as before */
    bool has_rule;
    struct city_tax_rule rule; /* of a nightly city tax. An update without `city_tax` keeps it */
};
#define EXTRA_ENCODED_MAX 178
#define EXTRA_ARENA_MAX (UINT64_C (0))
extern const struct codec_type extra_type;

struct extra_choice {
    struct bytes code;
    bool has_quantity;
    uint64_t quantity; /* default: one for each unit, or for each person */
};
#define EXTRA_CHOICE_ENCODED_MAX 23
#define EXTRA_CHOICE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type extra_choice_type;

/* The name and VAT rate of an offer. */
struct offer_label {
    struct bytes name;
    uint64_t tax_rate;
};
#define OFFER_LABEL_ENCODED_MAX 128
#define OFFER_LABEL_ARENA_MAX (UINT64_C (0))
extern const struct codec_type offer_label_type;

/* The VAT rate of what is provided from a day on. Prices include VAT, and stay the same. */
struct tax_change {
    uint64_t first_day;
    uint64_t tax_rate;
    bool has_extra;
    struct bytes extra; /* default: the offer itself */
};
#define TAX_CHANGE_ENCODED_MAX 29
#define TAX_CHANGE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type tax_change_type;

struct change_tax_request {
    struct id offer;
    uint64_t first_day; /* today or later. It replaces the changes that were entered for this day or later */
    uint64_t tax_rate;
    bool has_extra;
    struct bytes extra; /* default: the offer itself */
    bool has_resume;
    struct bytes resume; /* from the previous reply */
};
#define CHANGE_TAX_REQUEST_ENCODED_MAX 146
#define CHANGE_TAX_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type change_tax_request_type;

struct change_tax_reply {
    uint64_t changed; /* the bookings that this call has given the new rate */
    struct id *failed; /* 0..50; bookings that keep the old rate, because they would have too many lines */
    size_t failed_count;
    bool has_resume;
    struct bytes resume; /* there are further bookings: send the call again with this */
};
#define CHANGE_TAX_REPLY_FAILED_COUNT_MAX 50
#define CHANGE_TAX_REPLY_ENCODED_MAX 963
#define CHANGE_TAX_REPLY_ARENA_MAX (UINT64_C (0) \
    + 50 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type change_tax_reply_type;

/* What a promotion code takes off: a percentage or an amount. */
struct discount {
    bool has_percent;
    uint64_t percent;
    bool has_amount_minor;
    uint64_t amount_minor; /* once for the booking, and at most the price */
    bool has_currency;
    struct bytes currency; /* required with an amount */
    bool has_first_day;
    uint64_t first_day; /* only nights, hours and slots from this day on are reduced */
    bool has_last_day;
    uint64_t last_day; /* and only up to this day, inclusive */
    bool has_for_orders;
    bool for_orders; /* it also reduces the lines of orders */
};
#define DISCOUNT_ENCODED_MAX 34
#define DISCOUNT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type discount_type;

struct promotion {
    struct id provider;
    struct bytes code; /* in capitals */
    bool has_name;
    struct bytes name; /* the name of the discount's lines; default: the code */
    struct discount discount;
    bool has_starts_ms;
    uint64_t starts_ms; /* the code is accepted from this time on */
    bool has_ends_ms;
    uint64_t ends_ms; /* the first moment at which it is no longer accepted */
    bool has_max_uses;
    uint64_t max_uses; /* absent: no limit */
    uint64_t uses; /* the bookings, orders, holds, requests and waiting-list entries that have it now */
    uint64_t version;
    struct id serial; /* distinguishes it from a deleted promotion with the same code */
    bool has_decimals;
    uint64_t decimals; /* in replies only: the currency's number of decimals */
};
#define PROMOTION_ENCODED_MAX 270
#define PROMOTION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type promotion_type;

/* The nights before `end_day` have this share of their price as discount, in billionths. */
struct discount_period {
    uint64_t end_day;
    uint64_t rate;
};
#define DISCOUNT_PERIOD_ENCODED_MAX 17
#define DISCOUNT_PERIOD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type discount_period_type;

/* A promotion as it was when a reservation took it. */
struct promotion_use {
    struct id provider;
    struct bytes code;
    struct id serial;
    struct bytes name;
    struct discount discount;
    bool has_periods;
    struct discount_period *periods; /* 1..16; of an amount that was shared out again after some nights were past */
    size_t periods_count;
};
#define PROMOTION_USE_PERIODS_COUNT_MAX 16
#define PROMOTION_USE_ENCODED_MAX 498
#define PROMOTION_USE_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct discount_period) + ARENA_ALIGNMENT)
extern const struct codec_type promotion_use_type;

struct put_promotion_request {
    struct id provider;
    struct bytes code;
    bool has_name;
    struct bytes name; /* the name of the discount's lines; default: the code */
    struct discount discount;
    bool has_starts_ms;
    uint64_t starts_ms; /* the code is accepted from this time on */
    bool has_ends_ms;
    uint64_t ends_ms; /* the first moment at which it is no longer accepted */
    bool has_max_uses;
    uint64_t max_uses; /* absent: no limit */
    bool has_version;
    uint64_t version; /* refuse unless this is the current version; 0: unless the code is new */
};
#define PUT_PROMOTION_REQUEST_ENCODED_MAX 240
#define PUT_PROMOTION_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type put_promotion_request_type;

struct put_promotion_reply {
    struct promotion promotion;
};
#define PUT_PROMOTION_REPLY_ENCODED_MAX 272
#define PUT_PROMOTION_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type put_promotion_reply_type;

struct delete_promotion_request {
    struct id provider;
    struct bytes code;
};
#define DELETE_PROMOTION_REQUEST_ENCODED_MAX 46
#define DELETE_PROMOTION_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type delete_promotion_request_type;

struct list_promotions_request {
    struct id provider;
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_PROMOTIONS_REQUEST_ENCODED_MAX 627
#define LIST_PROMOTIONS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type list_promotions_request_type;

struct list_promotions_reply {
    struct promotion *promotions; /* 0..1000; in the order of their codes */
    size_t promotions_count;
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_PROMOTIONS_REPLY_PROMOTIONS_COUNT_MAX 1000
#define LIST_PROMOTIONS_REPLY_ENCODED_MAX 270609
#define LIST_PROMOTIONS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct promotion) + ARENA_ALIGNMENT)
extern const struct codec_type list_promotions_reply_type;

#endif
