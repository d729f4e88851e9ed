/* Made by maitred_codegen from schemas/catalog.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_CATALOG_H
#define MAITRED_SCHEMAS_GENERATED_CATALOG_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/address.h"

#define SLOT_MINUTES_MAX UINT64_C (30)
#define WEEKDAY_SET_MAX UINT64_C (127)

enum provider_kind {
    PROVIDER_KIND_HOTEL = 1,
    PROVIDER_KIND_RESTAURANT = 2,
    PROVIDER_KIND_BAND = 3,
    PROVIDER_KIND_SPORTS_CLUB = 4,
    PROVIDER_KIND_CONFERENCE_HALL = 5,
    PROVIDER_KIND_OTHER = 15,
};
extern const struct codec_enum provider_kind_enum;

enum offer_kind {
    OFFER_KIND_ROOM = 1,
    OFFER_KIND_DISH = 2,
    OFFER_KIND_SPORT = 3,
    OFFER_KIND_HALL = 4,
    OFFER_KIND_BAND = 5,
    OFFER_KIND_TABLE = 6,
    OFFER_KIND_SLOT = 7,
    OFFER_KIND_SEAT = 8,
    OFFER_KIND_QUOTA = 9,
    OFFER_KIND_OTHER = 15,
};
extern const struct codec_enum offer_kind_enum;

enum offer_state {
    OFFER_STATE_OPEN = 1,
    OFFER_STATE_PAUSED = 2,
    OFFER_STATE_CLOSED = 3,
};
extern const struct codec_enum offer_state_enum;

enum bucket_kind {
    BUCKET_KIND_SLOT = 1,
    BUCKET_KIND_POOL = 2,
    BUCKET_KIND_NIGHT = 3,
    BUCKET_KIND_HOUR = 4,
};
extern const struct codec_enum bucket_kind_enum;

enum weekday {
    WEEKDAY_MONDAY = 1,
    WEEKDAY_TUESDAY = 2,
    WEEKDAY_WEDNESDAY = 4,
    WEEKDAY_THURSDAY = 8,
    WEEKDAY_FRIDAY = 16,
    WEEKDAY_SATURDAY = 32,
    WEEKDAY_SUNDAY = 64,
};
extern const struct codec_enum weekday_enum;

enum catalog_what {
    CATALOG_WHAT_OFFERS = 1,
    CATALOG_WHAT_PROVIDERS = 2,
};
extern const struct codec_enum catalog_what_enum;

struct zone_change {
    uint64_t at_s; /* seconds since 1970 */
    int64_t offset_s; /* from then on */
};
#define ZONE_CHANGE_ENCODED_MAX 21
#define ZONE_CHANGE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type zone_change_type;

/* A time zone as its provider keeps it: replicas and clients read this, never zone files of their own. */
struct time_zone {
    struct bytes name; /* by the IANA: "Europe/London" */
    int64_t offset_s; /* ahead of UTC, before the first change */
    bool has_changes;
    struct zone_change *changes; /* 0..200; ascending */
    size_t changes_count;
};
#define TIME_ZONE_CHANGES_COUNT_MAX 200
#define TIME_ZONE_ENCODED_MAX 4281
#define TIME_ZONE_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (struct zone_change) + ARENA_ALIGNMENT)
extern const struct codec_type time_zone_type;

/* When a kitchen takes orders and guests take their tables, on the clocks of the provider's time zone. */
struct opening_time {
    bool has_days;
    uint64_t days; /* default: every day of the week */
    uint64_t from_minute; /* since midnight */
    uint64_t to_minute; /* above 1440: after midnight, of the day before */
};
#define OPENING_TIME_ENCODED_MAX 12
#define OPENING_TIME_ARENA_MAX (UINT64_C (0))
extern const struct codec_type opening_time_type;

struct opening {
    bool has_times;
    struct opening_time *times; /* 0..21; none: always */
    size_t times_count;
    bool has_last_orders_minutes;
    uint64_t last_orders_minutes; /* so long before it closes it takes the last order */
    bool has_ready_minutes;
    uint64_t ready_minutes; /* so long after the order it is promised, unless the kitchen says otherwise */
};
#define OPENING_TIMES_COUNT_MAX 21
#define OPENING_ENCODED_MAX 263
#define OPENING_ARENA_MAX (UINT64_C (0) \
    + 21 * sizeof (struct opening_time) + ARENA_ALIGNMENT)
extern const struct codec_type opening_type;

struct provider {
    struct id provider;
    uint64_t kind; /* enum provider_kind */
    struct bytes name;
    bool has_description;
    struct bytes description;
    bool has_group;
    struct bytes group; /* placement group, fixed for ever; without one the provider stands alone */
    bool has_address;
    struct bytes address;
    bool has_owner;
    struct id owner; /* whose staff may change it */
    uint64_t version;
    uint64_t updated_ms;
    bool has_zone;
    struct time_zone zone; /* nights count in its calendar; without one in UTC's */
    bool has_opening;
    struct opening opening; /* absent: it takes orders at any time */
    bool has_delivery;
    struct delivery delivery; /* where it brings orders, and for how much */
    bool has_tax_number;
    struct bytes tax_number; /* stands on its receipts */
    bool has_members;
    uint64_t members; /* how many there are, only where it is stored; absent: it is older than memberships */
    bool has_mails_per_day;
    uint64_t mails_per_day; /* to one address; absent: 10 for guests without an account, 50 for users */
};
#define PROVIDER_ENCODED_MAX 7517
#define PROVIDER_ARENA_MAX (UINT64_C (0) \
    + 1 * TIME_ZONE_ARENA_MAX \
    + 1 * OPENING_ARENA_MAX \
    + 1 * DELIVERY_ARENA_MAX)
extern const struct codec_type provider_type;

struct policy {
    bool has_customer_limit;
    uint64_t customer_limit; /* units one customer may hold or have confirmed; 0 or absent: no limit */
    bool has_hold_ttl_ms;
    uint64_t hold_ttl_ms; /* default 600000 */
    bool has_cancel_window_buckets;
    uint64_t cancel_window_buckets; /* no cancelling when fewer buckets than these remain before the first one */
    bool has_cancel_window_ms;
    uint64_t cancel_window_ms; /* no cancelling later than this after the booking; 0 or absent: always */
    bool has_cancel_fee_minor;
    uint64_t cancel_fee_minor;
    bool has_overbooking;
    uint64_t overbooking; /* units above capacity that may be sold per bucket */
    bool has_approval;
    bool approval;
    bool has_sell_past;
    bool sell_past; /* customers may book nights and hours that are past; set for offers that are all past when they are put: these have numbers, not dates */
    bool has_least_buckets;
    uint64_t least_buckets; /* nights or hours in a row that a customer books at least */
    bool has_answer_ttl_ms;
    uint64_t answer_ttl_ms; /* how long a request waits for the provider, by default a day, and a place from the waiting list for its guest, by default an hour */
    bool has_cancel_hour;
    uint64_t cancel_hour; /* for nights: the cancellation window begins at this hour on the provider's clocks; default: at midnight after it */
    bool has_guests;
    bool guests; /* customers without an account may book, too */
    bool has_prepaid;
    bool prepaid; /* a customer's booking is confirmed, and his order accepted, once it is paid */
    bool has_guest_units;
    uint64_t guest_units; /* units in one booking without an account (a room for a night is one); default 30 */
    bool has_guest_daily_units;
    uint64_t guest_daily_units; /* unpaid units that all customers without an account together take in 24 hours; default: the capacity for 31 nights, or for 7 days of hours or slots, at least 100 */
    bool has_guest_percent;
    uint64_t guest_percent; /* the share of each night, hour or slot that they may have unpaid together, rounded up; default: no limit */
};
#define POLICY_ENCODED_MAX 80
#define POLICY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type policy_type;

/* What an offer costs on some days: a season, weekends. Of several prices that fit a day the last one counts. */
struct offer_price {
    uint64_t price_minor;
    bool has_first;
    uint64_t first; /* default: from the beginning */
    bool has_last;
    uint64_t last; /* inclusive; default: to the end */
    bool has_days;
    uint64_t days; /* default: every day of the week */
};
#define OFFER_PRICE_ENCODED_MAX 26
#define OFFER_PRICE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type offer_price_type;

/* What a customer chooses of a dish: one size, up to three extras. */
struct offer_choice {
    struct bytes name; /* no two of an offer are called alike */
    bool has_price_minor;
    uint64_t price_minor; /* on top of the offer's */
    bool has_gone;
    bool gone; /* not today */
};
#define OFFER_CHOICE_ENCODED_MAX 136
#define OFFER_CHOICE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type offer_choice_type;

struct offer_option {
    struct bytes name;
    bool has_least;
    uint64_t least; /* so many of them; default: none has to be */
    bool has_most;
    uint64_t most; /* default 1 */
    struct offer_choice *choices; /* 1..24 */
    size_t choices_count;
};
#define OFFER_OPTION_CHOICES_COUNT_MAX 24
#define OFFER_OPTION_ENCODED_MAX 3395
#define OFFER_OPTION_ARENA_MAX (UINT64_C (0) \
    + 24 * sizeof (struct offer_choice) + ARENA_ALIGNMENT)
extern const struct codec_type offer_option_type;

struct offer {
    struct id offer; /* its placement hash is the provider's */
    struct id provider;
    uint64_t kind; /* enum offer_kind */
    struct bytes name;
    bool has_description;
    struct bytes description;
    uint64_t price_minor; /* for one unit in one bucket */
    struct bytes currency;
    uint64_t state; /* enum offer_state */
    uint64_t bucket_kind; /* enum bucket_kind */
    uint64_t first_bucket;
    uint64_t last_bucket; /* inclusive */
    uint64_t capacity; /* default of every bucket; AdjustCapacity overrides single ones */
    bool has_policy;
    struct policy policy;
    bool has_quota;
    struct id quota; /* another offer of the same provider whose buckets are drawn on as well */
    uint64_t version;
    uint64_t updated_ms;
    bool has_prices;
    struct offer_price *prices; /* 0..64; on other days price_minor */
    size_t prices_count;
    bool has_options;
    struct offer_option *options; /* 0..12; of a dish */
    size_t options_count;
    bool has_tax_rate;
    uint64_t tax_rate; /* its prices have that tax in them; default: none */
    bool has_slot_minutes;
    uint64_t slot_minutes; /* absent: its slots have no place in time */
    bool has_people;
    uint64_t people; /* for whom one unit is, such as a table; absent: nobody counts them */
};
#define OFFER_PRICES_COUNT_MAX 64
#define OFFER_OPTIONS_COUNT_MAX 12
#define OFFER_ENCODED_MAX 44742
#define OFFER_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct offer_price) + ARENA_ALIGNMENT \
    + 12 * sizeof (struct offer_option) + ARENA_ALIGNMENT \
    + 12 * OFFER_OPTION_ARENA_MAX)
extern const struct codec_type offer_type;

struct put_provider_request {
    struct id provider;
    uint64_t kind; /* enum provider_kind */
    struct bytes name;
    bool has_description;
    struct bytes description;
    bool has_group;
    struct bytes group;
    bool has_address;
    struct bytes address;
    bool has_owner;
    struct id owner;
    bool has_version;
    uint64_t version; /* the version that is replaced; 0 or absent: it must be new */
    bool has_zone;
    struct time_zone zone; /* absent: the present one stays. No booking moves by it */
    bool has_opening;
    struct opening opening; /* absent: the present one stays */
    bool has_delivery;
    struct delivery delivery; /* absent: the present one stays */
    bool has_tax_number;
    struct bytes tax_number; /* absent: the present one stays */
    bool has_mails_per_day;
    uint64_t mails_per_day; /* at most so many mails a day to one address; absent: the present limit stays */
};
#define PUT_PROVIDER_REQUEST_ENCODED_MAX 7497
#define PUT_PROVIDER_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 1 * TIME_ZONE_ARENA_MAX \
    + 1 * OPENING_ARENA_MAX \
    + 1 * DELIVERY_ARENA_MAX)
extern const struct codec_type put_provider_request_type;

struct put_reply {
    struct id id;
    uint64_t version;
    bool has_cursor;
    struct bytes cursor; /* behind this change in the feed: a list that names it as `after` knows of it */
};
#define PUT_REPLY_ENCODED_MAX 97
#define PUT_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type put_reply_type;

struct put_offer_request {
    struct id offer;
    struct id provider;
    uint64_t kind; /* enum offer_kind */
    struct bytes name;
    bool has_description;
    struct bytes description;
    uint64_t price_minor;
    struct bytes currency;
    bool has_state;
    uint64_t state; /* enum offer_state; default: open when new, else unchanged */
    bool has_bucket_kind;
    uint64_t bucket_kind; /* enum bucket_kind; default: slot */
    uint64_t first_bucket;
    uint64_t last_bucket;
    uint64_t capacity;
    bool has_policy;
    struct policy policy;
    bool has_quota;
    struct id quota;
    bool has_version;
    uint64_t version;
    bool has_prices;
    struct offer_price *prices; /* 0..64; on some days */
    size_t prices_count;
    bool has_options;
    struct offer_option *options; /* 0..12; of a dish */
    size_t options_count;
    bool has_tax_rate;
    uint64_t tax_rate; /* its prices have that tax in them */
    bool has_slot_minutes;
    uint64_t slot_minutes; /* default: the present one, while the kind of bucket stays */
    bool has_people;
    uint64_t people; /* for whom one unit is */
};
#define PUT_OFFER_REQUEST_PRICES_COUNT_MAX 64
#define PUT_OFFER_REQUEST_OPTIONS_COUNT_MAX 12
#define PUT_OFFER_REQUEST_ENCODED_MAX 44732
#define PUT_OFFER_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct offer_price) + ARENA_ALIGNMENT \
    + 12 * sizeof (struct offer_option) + ARENA_ALIGNMENT \
    + 12 * OFFER_OPTION_ARENA_MAX)
extern const struct codec_type put_offer_request_type;

struct set_offer_state_request {
    struct id offer;
    uint64_t state; /* enum offer_state */
    bool has_version;
    uint64_t version;
};
#define SET_OFFER_STATE_REQUEST_ENCODED_MAX 31
#define SET_OFFER_STATE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_offer_state_request_type;

struct adjust_capacity_request {
    struct id offer;
    uint64_t capacity;
    bool has_first;
    uint64_t first; /* absent: the default of all buckets */
    bool has_count;
    uint64_t count; /* default 1 */
};
#define ADJUST_CAPACITY_REQUEST_ENCODED_MAX 35
#define ADJUST_CAPACITY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type adjust_capacity_request_type;

struct catalog_get_request {
    struct id id; /* a provider's or an offer's */
};
#define CATALOG_GET_REQUEST_ENCODED_MAX 19
#define CATALOG_GET_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type catalog_get_request_type;

struct catalog_get_reply {
    bool has_provider;
    struct provider provider;
    bool has_offer;
    struct offer offer;
};
#define CATALOG_GET_REPLY_ENCODED_MAX 52262
#define CATALOG_GET_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * PROVIDER_ARENA_MAX \
    + 1 * OFFER_ARENA_MAX)
extern const struct codec_type catalog_get_reply_type;

struct catalog_list_request {
    bool has_what;
    uint64_t what; /* enum catalog_what; default: offers */
    bool has_kind;
    uint64_t kind; /* provider-kind or offer-kind */
    bool has_provider;
    struct id provider;
    bool has_state;
    uint64_t state; /* enum offer_state */
    bool has_price_min_minor;
    uint64_t price_min_minor;
    bool has_price_max_minor;
    uint64_t price_max_minor;
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
    bool has_mine;
    bool mine; /* only of providers that the caller is a member of */
    bool has_after;
    struct bytes *after; /* 1..16; cursors of one's own changes: a list of one's own then asks only the shards that have something, and these */
    size_t after_count;
};
#define CATALOG_LIST_REQUEST_AFTER_COUNT_MAX 16
#define CATALOG_LIST_REQUEST_ENCODED_MAX 1722
#define CATALOG_LIST_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type catalog_list_request_type;

struct catalog_list_reply {
    bool has_providers;
    struct provider *providers; /* 0..1000 */
    size_t providers_count;
    bool has_offers;
    struct offer *offers; /* 0..1000 */
    size_t offers_count;
    bool has_page_token;
    struct bytes page_token;
    bool has_cursor;
    struct bytes cursor; /* of a list of one's own: named as `after`, the next one asks only where something is */
};
#define CATALOG_LIST_REPLY_PROVIDERS_COUNT_MAX 1000
#define CATALOG_LIST_REPLY_OFFERS_COUNT_MAX 1000
#define CATALOG_LIST_REPLY_ENCODED_MAX 52259681
#define CATALOG_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct provider) + ARENA_ALIGNMENT \
    + 1000 * PROVIDER_ARENA_MAX \
    + 1000 * sizeof (struct offer) + ARENA_ALIGNMENT \
    + 1000 * OFFER_ARENA_MAX)
extern const struct codec_type catalog_list_reply_type;

struct avail_query {
    struct id offer;
    uint64_t first;
    bool has_count;
    uint64_t count; /* default 1 */
};
#define AVAIL_QUERY_ENCODED_MAX 29
#define AVAIL_QUERY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_query_type;

struct avail_row {
    struct id offer;
    uint64_t bucket;
    uint64_t total; /* capacity and overbooking */
    uint64_t held;
    uint64_t confirmed;
    uint64_t waiting;
    bool has_price_minor;
    uint64_t price_minor; /* of one unit, where the offer has prices for some days */
    bool has_free;
    uint64_t free; /* units that can be had, where a quota leaves fewer than total, held and confirmed say */
    bool has_shut;
    bool shut; /* no customer's booking begins then: the provider's opening hours */
};
#define AVAIL_ROW_ENCODED_MAX 67
#define AVAIL_ROW_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_row_type;

struct avail_check_request {
    struct avail_query *queries; /* 1..64; of one placement group */
    size_t queries_count;
};
#define AVAIL_CHECK_REQUEST_QUERIES_COUNT_MAX 64
#define AVAIL_CHECK_REQUEST_ENCODED_MAX 1860
#define AVAIL_CHECK_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct avail_query) + ARENA_ALIGNMENT)
extern const struct codec_type avail_check_request_type;

struct avail_check_reply {
    struct avail_row *rows; /* 0..4096 */
    size_t rows_count;
};
#define AVAIL_CHECK_REPLY_ROWS_COUNT_MAX 4096
#define AVAIL_CHECK_REPLY_ENCODED_MAX 274437
#define AVAIL_CHECK_REPLY_ARENA_MAX (UINT64_C (0) \
    + 4096 * sizeof (struct avail_row) + ARENA_ALIGNMENT)
extern const struct codec_type avail_check_reply_type;

struct avail_list_free_request {
    struct id offer;
    bool has_first;
    uint64_t first; /* default: the offer's first */
    bool has_last;
    uint64_t last; /* default: the offer's last */
    bool has_quantity;
    uint64_t quantity; /* default 1 */
    bool has_limit;
    uint64_t limit; /* default 100 */
};
#define AVAIL_LIST_FREE_REQUEST_ENCODED_MAX 41
#define AVAIL_LIST_FREE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_list_free_request_type;

struct avail_list_free_reply {
    uint64_t *buckets; /* 0..1000 */
    size_t buckets_count;
    bool has_next;
    uint64_t next; /* go on from here; absent at the end */
};
#define AVAIL_LIST_FREE_REPLY_BUCKETS_COUNT_MAX 1000
#define AVAIL_LIST_FREE_REPLY_ENCODED_MAX 5011
#define AVAIL_LIST_FREE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type avail_list_free_reply_type;

struct avail_find_common_request {
    struct id *offers; /* 1..8; of one placement group */
    size_t offers_count;
    bool has_first;
    uint64_t first;
    bool has_count;
    uint64_t count; /* consecutive buckets; default 1 */
    bool has_quantity;
    uint64_t quantity;
};
#define AVAIL_FIND_COMMON_REQUEST_OFFERS_COUNT_MAX 8
#define AVAIL_FIND_COMMON_REQUEST_ENCODED_MAX 155
#define AVAIL_FIND_COMMON_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type avail_find_common_request_type;

struct avail_find_common_reply {
    bool found;
    bool has_first;
    uint64_t first;
};
#define AVAIL_FIND_COMMON_REPLY_ENCODED_MAX 9
#define AVAIL_FIND_COMMON_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_find_common_reply_type;

#endif
