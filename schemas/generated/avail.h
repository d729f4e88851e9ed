/* Made by maitred_codegen from schemas/avail.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_AVAIL_H
#define MAITRED_SCHEMAS_GENERATED_AVAIL_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/reserve.h"


enum avail_sort {
    AVAIL_SORT_PRICE = 1,
    AVAIL_SORT_PRICE_DESCENDING = 2,
};
extern const struct codec_enum avail_sort_enum;

/* A booking that the caller can make now. */
struct avail_option {
    struct reserve_item item; /* send it unchanged as an item of a new reservation */
    uint64_t mode; /* enum reserve_mode; how to reserve it: book, request (the provider must approve), or hold (it must be paid first) */
    uint64_t total_minor; /* the price of the whole item, including tax */
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals */
    uint64_t free; /* the units that are free for the whole time */
};
#define AVAIL_OPTION_ENCODED_MAX 327
#define AVAIL_OPTION_ARENA_MAX (UINT64_C (0) \
    + 1 * RESERVE_ITEM_ARENA_MAX)
extern const struct codec_type avail_option_type;

struct avail_search_request {
    uint64_t from; /* the day of arrival */
    bool has_to;
    uint64_t to; /* the day of departure; default: the next day */
    bool has_from_minute;
    uint64_t from_minute; /* search hours and slots instead of nights: the start, in minutes since midnight in each provider's time zone */
    bool has_minutes;
    uint64_t minutes; /* the length, with from_minute; default 60, or the turn time of a table */
    bool has_people;
    uint64_t people; /* the size of the party */
    bool has_quantity;
    uint64_t quantity; /* the units to book; default: one table, or the fewest other units that hold the party */
    bool has_kind;
    uint64_t kind; /* enum offer_kind */
    bool has_provider;
    struct id provider;
    bool has_text;
    struct bytes text; /* words that must all occur in the names, descriptions or address of the offer and its provider */
    bool has_price_min_minor;
    uint64_t price_min_minor; /* the lowest total */
    bool has_price_max_minor;
    uint64_t price_max_minor; /* the highest total */
    bool has_currency;
    struct bytes currency;
    bool has_sort;
    uint64_t sort; /* enum avail_sort; by total within each currency; default: price */
    bool has_page_size;
    uint64_t page_size; /* a page has at most 200 results */
    bool has_page_token;
    struct bytes page_token;
    bool has_adults;
    uint64_t adults; /* instead of `people`, with `children` */
    bool has_children;
    uint64_t *children; /* 0..16; the age of each child */
    size_t children_count;
    bool has_partial;
    bool partial; /* leave out shards that have lost their majority, instead of failing */
};
#define AVAIL_SEARCH_REQUEST_CHILDREN_COUNT_MAX 16
#define AVAIL_SEARCH_REQUEST_ENCODED_MAX 837
#define AVAIL_SEARCH_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type avail_search_request_type;

struct avail_result {
    struct bytes name; /* the offer's name */
    uint64_t kind; /* enum offer_kind */
    struct id provider;
    struct bytes provider_name;
    struct avail_option option;
    bool has_rate_plan_name;
    struct bytes rate_plan_name; /* absent for the standard rate. An offer has a result for that and for each rate plan */
    bool has_deposit_minor;
    uint64_t deposit_minor; /* the part of the total that a customer pays before it is confirmed */
    bool has_no_show_minor;
    uint64_t no_show_minor; /* what would be owed in place of the total after a no-show */
    bool has_cancellation;
    struct reserve_cancel_period *cancellation; /* 0..8; what cancelling would cost. After the last period, only the provider can cancel */
    size_t cancellation_count;
    bool has_photo;
    struct photo photo; /* the offer's cover photo */
    bool has_provider_photo;
    struct photo provider_photo; /* the provider's cover photo */
    bool has_provider_short_name;
    struct bytes provider_short_name;
};
#define AVAIL_RESULT_CANCELLATION_COUNT_MAX 8
#define AVAIL_RESULT_ENCODED_MAX 1468
#define AVAIL_RESULT_ARENA_MAX (UINT64_C (0) \
    + 1 * AVAIL_OPTION_ARENA_MAX \
    + 8 * sizeof (struct reserve_cancel_period) + ARENA_ALIGNMENT)
extern const struct codec_type avail_result_type;

struct avail_search_reply {
    struct avail_result *results; /* 0..1000 */
    size_t results_count;
    bool has_page_token;
    struct bytes page_token;
    bool has_missing_shards;
    uint64_t missing_shards; /* with `partial`: the number of shards that this page leaves out */
};
#define AVAIL_SEARCH_REPLY_RESULTS_COUNT_MAX 1000
#define AVAIL_SEARCH_REPLY_ENCODED_MAX 1468615
#define AVAIL_SEARCH_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct avail_result) + ARENA_ALIGNMENT \
    + 1000 * AVAIL_RESULT_ARENA_MAX)
extern const struct codec_type avail_search_reply_type;

struct avail_find_table_request {
    struct id provider;
    uint64_t people; /* the size of the party */
    bool has_at_ms;
    uint64_t at_ms; /* the time of arrival; times up to three hours earlier or later are listed too */
    bool has_day;
    uint64_t day; /* instead of a time: list all times of this day */
    bool has_minutes;
    uint64_t minutes; /* the length of the stay; default: the party's turn time, or 90 */
    bool has_reservation;
    struct id reservation; /* a booking of the caller's that is to be changed: its own table counts as free */
};
#define AVAIL_FIND_TABLE_REQUEST_ENCODED_MAX 65
#define AVAIL_FIND_TABLE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_find_table_request_type;

/* Why there is no table at the requested time: the refusal that a booking would get. */
struct avail_obstacle {
    uint64_t status; /* the gRPC status code */
    struct bytes reason;
    struct bytes message;
};
#define AVAIL_OBSTACLE_ENCODED_MAX 450
#define AVAIL_OBSTACLE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_obstacle_type;

struct avail_find_table_reply {
    uint64_t minutes; /* the length of the stay */
    bool has_table;
    struct avail_option table; /* the smallest table that can be booked at the requested time */
    bool has_obstacle;
    struct avail_obstacle obstacle; /* present if a time was requested and has no table, or if no table seats the party */
    struct avail_option *times; /* 0..1400; the smallest table for each future time within opening hours, earliest first */
    size_t times_count;
    uint64_t *nearest_ms; /* 0..4; with an obstacle: the starts in `times` that are nearest to the requested time, earliest first */
    size_t nearest_ms_count;
};
#define AVAIL_FIND_TABLE_REPLY_TIMES_COUNT_MAX 1400
#define AVAIL_FIND_TABLE_REPLY_NEAREST_MS_COUNT_MAX 4
#define AVAIL_FIND_TABLE_REPLY_ENCODED_MAX 458626
#define AVAIL_FIND_TABLE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * AVAIL_OPTION_ARENA_MAX \
    + 1400 * sizeof (struct avail_option) + ARENA_ALIGNMENT \
    + 1400 * AVAIL_OPTION_ARENA_MAX \
    + 4 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type avail_find_table_reply_type;

struct avail_sessions_request {
    struct id offer;
    uint64_t day; /* the first day on which a session may begin */
    bool has_days;
    uint64_t days; /* default 1 */
};
#define AVAIL_SESSIONS_REQUEST_ENCODED_MAX 28
#define AVAIL_SESSIONS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_sessions_request_type;

struct dated_session {
    uint64_t starts_ms;
    uint64_t ends_ms;
    bool has_displaced;
    bool displaced; /* it does not take place, because what it needs is blocked or booked */
};
#define DATED_SESSION_ENCODED_MAX 23
#define DATED_SESSION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type dated_session_type;

struct avail_sessions_reply {
    struct dated_session *sessions; /* 0..945; by day, without the closed ones */
    size_t sessions_count;
};
#define AVAIL_SESSIONS_REPLY_SESSIONS_COUNT_MAX 945
#define AVAIL_SESSIONS_REPLY_ENCODED_MAX 21740
#define AVAIL_SESSIONS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 945 * sizeof (struct dated_session) + ARENA_ALIGNMENT)
extern const struct codec_type avail_sessions_reply_type;

struct avail_grid_request {
    struct id offer; /* sold by the hour or in timed slots */
    bool has_day;
    uint64_t day; /* the first business day; default: today */
    bool has_days;
    uint64_t days; /* default 1 */
    bool has_minutes;
    uint64_t minutes; /* the length of a booking; default: the shortest allowed. A session has its own */
    bool has_people;
    uint64_t people;
    bool has_rate_plan;
    struct bytes rate_plan; /* default: the cheapest of the standard rate and the plans of the caller's groups */
    bool has_reservation;
    struct id reservation; /* a booking of the caller's that is to be moved: its own time counts as free */
};
#define AVAIL_GRID_REQUEST_ENCODED_MAX 71
#define AVAIL_GRID_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type avail_grid_request_type;

struct grid_start {
    uint64_t day; /* its business day */
    uint64_t starts_ms;
    bool has_option;
    struct avail_option option; /* absent if the caller cannot book it */
    bool has_reason;
    struct bytes reason; /* without an option: the reason code that a booking would get */
    bool has_units;
    uint64_t *units; /* 0..100; with an option: the positions in `units` of those that can be chosen */
    size_t units_count;
};
#define GRID_START_UNITS_COUNT_MAX 100
#define GRID_START_ENCODED_MAX 691
#define GRID_START_ARENA_MAX (UINT64_C (0) \
    + 1 * AVAIL_OPTION_ARENA_MAX \
    + 100 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type grid_start_type;

struct avail_grid_reply {
    uint64_t day;
    struct bytes *units; /* 0..100; empty if the caller cannot choose a unit of this offer */
    size_t units_count;
    struct grid_start *starts; /* 0..720; every start within the opening hours, or every session, that is not past */
    size_t starts_count;
};
#define AVAIL_GRID_REPLY_UNITS_COUNT_MAX 100
#define AVAIL_GRID_REPLY_STARTS_COUNT_MAX 720
#define AVAIL_GRID_REPLY_ENCODED_MAX 501734
#define AVAIL_GRID_REPLY_ARENA_MAX (UINT64_C (0) \
    + 100 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 720 * sizeof (struct grid_start) + ARENA_ALIGNMENT \
    + 720 * GRID_START_ARENA_MAX)
extern const struct codec_type avail_grid_reply_type;

#endif
