/* Made by maitred_codegen from schemas/business.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_BUSINESS_H
#define MAITRED_SCHEMAS_GENERATED_BUSINESS_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/pricing.h"


enum change_kind {
    CHANGE_KIND_CANCELLATION = 1,
    CHANGE_KIND_PRICES = 2,
    CHANGE_KIND_DAY_PRICES = 3,
};
extern const struct codec_enum change_kind_enum;

enum price_part {
    PRICE_PART_BASE = 1,
    PRICE_PART_SEASON = 2,
    PRICE_PART_CHOICE = 3,
    PRICE_PART_PLAN_AMOUNT = 4,
    PRICE_PART_PLAN_PERCENT = 5,
    PRICE_PART_PLAN_ADULT = 6,
    PRICE_PART_EXTRA_ADULT = 7,
    PRICE_PART_SINGLE_REDUCTION = 8,
    PRICE_PART_CHILD = 9,
    PRICE_PART_EXTRA = 10,
    PRICE_PART_PARTY = 11,
    PRICE_PART_DAYS = 12,
};
extern const struct codec_enum price_part_enum;

enum undo_outcome {
    UNDO_OUTCOME_UNDONE = 1,
    UNDO_OUTCOME_PARTLY = 2,
    UNDO_OUTCOME_CONFLICT = 3,
};
extern const struct codec_enum undo_outcome_enum;

/* checking: nothing has changed yet. marking: it takes no more writes. sweeping: no call sees it any more */
enum deletion_stage {
    DELETION_STAGE_CHECKING = 1,
    DELETION_STAGE_MARKING = 2,
    DELETION_STAGE_SWEEPING = 3,
    DELETION_STAGE_DONE = 4,
};
extern const struct codec_enum deletion_stage_enum;

/* The fields of an offer that have prices. */
struct offer_prices {
    bool has_price_minor;
    uint64_t price_minor;
    bool has_prices;
    struct offer_price *prices; /* 0..64 */
    size_t prices_count;
    bool has_options;
    struct offer_option *options; /* 0..12 */
    size_t options_count;
    bool has_rate_plans;
    struct rate_plan *rate_plans; /* 0..8 */
    size_t rate_plans_count;
    bool has_occupancy;
    struct occupancy occupancy;
    bool has_extras;
    struct extra *extras; /* 0..16 */
    size_t extras_count;
    bool has_party_price;
    struct party_price party_price;
};
#define OFFER_PRICES_PRICES_COUNT_MAX 64
#define OFFER_PRICES_OPTIONS_COUNT_MAX 12
#define OFFER_PRICES_RATE_PLANS_COUNT_MAX 8
#define OFFER_PRICES_EXTRAS_COUNT_MAX 16
#define OFFER_PRICES_ENCODED_MAX 56726
#define OFFER_PRICES_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct offer_price) + ARENA_ALIGNMENT \
    + 12 * sizeof (struct offer_option) + ARENA_ALIGNMENT \
    + 12 * OFFER_OPTION_ARENA_MAX \
    + 8 * sizeof (struct rate_plan) + ARENA_ALIGNMENT \
    + 8 * RATE_PLAN_ARENA_MAX \
    + 1 * OCCUPANCY_ARENA_MAX \
    + 16 * sizeof (struct extra) + ARENA_ALIGNMENT)
extern const struct codec_type offer_prices_type;

struct day_price_change {
    uint64_t day;
    bool has_before_minor;
    uint64_t before_minor; /* absent: the day had no price of its own */
    bool has_after_minor;
    uint64_t after_minor;
};
#define DAY_PRICE_CHANGE_ENCODED_MAX 27
#define DAY_PRICE_CHANGE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type day_price_change_type;

/* Stored for each cancellation by a provider's own side, and for each change of its prices. */
struct change_record {
    uint64_t kind; /* enum change_kind */
    uint64_t at_ms;
    struct id actor;
    struct id subject; /* the reservation or offer */
    struct bytes currency;
    bool has_before;
    struct offer_prices before; /* only the fields in which a price changed */
    bool has_after;
    struct offer_prices after;
    bool has_days;
    struct day_price_change *days; /* 1..3660; ascending */
    size_t days_count;
    bool has_undone_ms;
    uint64_t undone_ms;
    bool has_old_currency;
    struct bytes old_currency; /* of `before`, if it is another one */
    bool has_is_undo;
    bool is_undo; /* catalog.UndoChanges made it, and does not undo it */
};
#define CHANGE_RECORD_DAYS_COUNT_MAX 3660
#define CHANGE_RECORD_ENCODED_MAX 212349
#define CHANGE_RECORD_ARENA_MAX (UINT64_C (0) \
    + 1 * OFFER_PRICES_ARENA_MAX \
    + 1 * OFFER_PRICES_ARENA_MAX \
    + 3660 * sizeof (struct day_price_change) + ARENA_ALIGNMENT)
extern const struct codec_type change_record_type;

struct changed_price {
    uint64_t part; /* enum price_part */
    bool has_name;
    struct bytes name; /* of the choice, rate plan or extra */
    bool has_number;
    uint64_t number; /* the season's position from 1, the child's highest age, or how many days changed */
    bool has_before;
    int64_t before; /* in minor units, or for plan_percent in percent; absent: there was no such price */
    bool has_after;
    int64_t after; /* absent: it was removed */
    bool has_first_day;
    uint64_t first_day; /* of the days that changed */
    bool has_last_day;
    uint64_t last_day;
};
#define CHANGED_PRICE_ENCODED_MAX 168
#define CHANGED_PRICE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type changed_price_type;

struct provider_change {
    uint64_t kind; /* enum change_kind */
    uint64_t at_ms;
    struct id actor;
    bool has_actor_login;
    struct bytes actor_login; /* if the actor was added as a member by a login */
    struct id subject; /* the reservation or offer */
    bool has_name;
    struct bytes name; /* of the guest or the offer */
    bool has_reference;
    struct bytes reference; /* of the booking */
    struct bytes currency;
    bool has_old_currency;
    struct bytes old_currency; /* of the prices before, if it is another one */
    bool has_prices;
    struct changed_price *prices; /* 1..100 */
    size_t prices_count;
    bool has_more_prices;
    uint64_t more_prices; /* further prices that changed. They are undone too */
    bool has_undone_ms;
    uint64_t undone_ms; /* when an earlier call undid it */
    bool has_outcome;
    uint64_t outcome; /* enum undo_outcome; in an undo and its preview */
    bool has_reason;
    struct bytes reason; /* why it, or a part of it, cannot be undone */
    bool has_message;
    struct bytes message;
};
#define PROVIDER_CHANGE_PRICES_COUNT_MAX 100
#define PROVIDER_CHANGE_ENCODED_MAX 17629
#define PROVIDER_CHANGE_ARENA_MAX (UINT64_C (0) \
    + 100 * sizeof (struct changed_price) + ARENA_ALIGNMENT)
extern const struct codec_type provider_change_type;

struct list_changes_request {
    struct id provider;
    bool has_actor;
    struct id actor; /* only the changes by this user or API key */
    bool has_starts_ms;
    uint64_t starts_ms;
    bool has_ends_ms;
    uint64_t ends_ms; /* the first moment after the period */
    bool has_preview;
    bool preview; /* say what an undo would do with each change; needs `actor` */
    bool has_page_size;
    uint64_t page_size; /* at most 100 are returned */
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_CHANGES_REQUEST_ENCODED_MAX 667
#define LIST_CHANGES_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type list_changes_request_type;

struct undo_changes_request {
    struct id provider;
    struct id actor; /* the user or API key whose changes are undone */
    uint64_t starts_ms;
    uint64_t ends_ms; /* the first moment after the period */
    bool has_page_token;
    struct bytes page_token; /* from the last reply: repeat the call until the reply has none */
};
#define UNDO_CHANGES_REQUEST_ENCODED_MAX 661
#define UNDO_CHANGES_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type undo_changes_request_type;

struct changes_reply {
    struct provider_change *changes; /* 0..100; newest first */
    size_t changes_count;
    bool has_page_token;
    struct bytes page_token;
};
#define CHANGES_REPLY_CHANGES_COUNT_MAX 100
#define CHANGES_REPLY_ENCODED_MAX 1763508
#define CHANGES_REPLY_ARENA_MAX (UINT64_C (0) \
    + 100 * sizeof (struct provider_change) + ARENA_ALIGNMENT \
    + 100 * PROVIDER_CHANGE_ARENA_MAX)
extern const struct codec_type changes_reply_type;

struct suspend_request {
    struct id provider;
    bool has_resume;
    bool resume; /* end the suspension instead */
};
#define SUSPEND_REQUEST_ENCODED_MAX 21
#define SUSPEND_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type suspend_request_type;

struct export_provider_request {
    struct id provider;
    bool has_page_token;
    struct bytes page_token;
};
#define EXPORT_PROVIDER_REQUEST_ENCODED_MAX 623
#define EXPORT_PROVIDER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type export_provider_request_type;

struct exported_record {
    struct bytes type; /* its type in the schemas, such as "reservation"; or "photo_chunk" */
    struct id of; /* the provider, offer, booking or other object that it belongs to */
    struct bytes data; /* the record in CBOR, or the next bytes of a photo's file */
};
#define EXPORTED_RECORD_ENCODED_MAX 262236
#define EXPORTED_RECORD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type exported_record_type;

struct export_provider_reply {
    struct exported_record *records; /* 0..200 */
    size_t records_count;
    bool has_page_token;
    struct bytes page_token;
};
#define EXPORT_PROVIDER_REPLY_RECORDS_COUNT_MAX 200
#define EXPORT_PROVIDER_REPLY_ENCODED_MAX 52447808
#define EXPORT_PROVIDER_REPLY_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (struct exported_record) + ARENA_ALIGNMENT)
extern const struct codec_type export_provider_reply_type;

/* Stored while a shard deletes a provider. */
struct deletion_record {
    struct id provider;
    uint64_t stage; /* enum deletion_stage */
    struct bytes position; /* the last key that this stage has finished */
    uint64_t hashes; /* bit n: a marked id has a placement hash of n modulo 61 */
};
#define DELETION_RECORD_ENCODED_MAX 130
#define DELETION_RECORD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type deletion_record_type;

struct delete_provider_request {
    struct id provider;
};
#define DELETE_PROVIDER_REQUEST_ENCODED_MAX 19
#define DELETE_PROVIDER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type delete_provider_request_type;

struct delete_provider_reply {
    uint64_t stage; /* enum deletion_stage; repeat the call until it is `done` */
};
#define DELETE_PROVIDER_REPLY_ENCODED_MAX 3
#define DELETE_PROVIDER_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type delete_provider_reply_type;

#endif
