#ifndef MAITRED_LEGACY_GENERATED_DAYS_H
#define MAITRED_LEGACY_GENERATED_DAYS_H

#include "schemas/runtime/codec.h"


/* The values of one day in the provider's time zone. Restrictions bind customers, not the provider's staff. */
struct offer_day {
    uint64_t day;
    bool has_price_minor;
    uint64_t price_minor; /* the price of one unit for that night, or for each hour or slot of that day */
    bool has_closed;
    bool closed; /* no stay may include this day */
    bool has_closed_to_arrival;
    bool closed_to_arrival; /* no stay may begin on this day */
    bool has_min_stay;
    uint64_t min_stay; /* the fewest nights, hours or slots of a stay that begins on this day */
    bool has_max_stay;
    uint64_t max_stay; /* the most */
    bool has_min_notice_minutes;
    uint64_t min_notice_minutes; /* such a stay is booked at least this long before it begins; for nights, before the end of this day */
    bool has_max_notice_days;
    uint64_t max_notice_days; /* and at most this many days before this day */
};
#define OFFER_DAY_ENCODED_MAX 39
#define OFFER_DAY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type offer_day_type;

/* Stored: the days that have values, out of 32 consecutive days, in ascending order. */
struct offer_days_page {
    struct offer_day *days; /* 1..32 */
    size_t days_count;
};
#define OFFER_DAYS_PAGE_DAYS_COUNT_MAX 32
#define OFFER_DAYS_PAGE_ENCODED_MAX 1252
#define OFFER_DAYS_PAGE_ARENA_MAX (UINT64_C (0) \
    + 32 * sizeof (struct offer_day) + ARENA_ALIGNMENT)
extern const struct codec_type offer_days_page_type;

/* Absent values stay as they are. */
struct set_days_request {
    struct id offer;
    uint64_t first_day;
    bool has_last_day;
    uint64_t last_day; /* inclusive; default: the first day */
    bool has_weekdays;
    uint64_t weekdays; /* default: every day of the week */
    bool has_price_minor;
    uint64_t price_minor; /* the price of one unit for the night, or for each hour or slot of the day */
    bool has_currency;
    struct bytes currency; /* must be the offer's currency */
    bool has_closed;
    bool closed; /* no stay may include these days */
    bool has_closed_to_arrival;
    bool closed_to_arrival; /* no stay may begin on these days */
    bool has_min_stay;
    uint64_t min_stay; /* the fewest nights, hours or slots of a stay that begins on one of these days */
    bool has_max_stay;
    uint64_t max_stay; /* the most */
    bool has_min_notice_minutes;
    uint64_t min_notice_minutes; /* such a stay is booked at least this long before it begins; for nights, before the end of the day of arrival */
    bool has_max_notice_days;
    uint64_t max_notice_days; /* and at most this many days before the day of arrival */
    bool has_clear;
    struct bytes *clear; /* 1..8; the values to remove before the others are applied */
    size_t clear_count;
    bool has_reset;
    bool reset; /* remove all values before the others are applied */
    bool has_version;
    uint64_t version; /* refuse with STALE_VERSION unless this is the offer's current version */
};
#define SET_DAYS_REQUEST_CLEAR_COUNT_MAX 8
#define SET_DAYS_REQUEST_ENCODED_MAX 741
#define SET_DAYS_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type set_days_request_type;

struct get_days_request {
    struct id offer;
    uint64_t first_day;
    bool has_last_day;
    uint64_t last_day; /* inclusive, and at most 731 days after the first; default: 30 days after it */
};
#define GET_DAYS_REQUEST_ENCODED_MAX 31
#define GET_DAYS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type get_days_request_type;

struct offer_day_row {
    struct offer_day effective; /* what applies: the day's own values, or else the offer's. For hours and slots, only the day's own price is shown */
    bool has_own;
    struct offer_day own; /* the values that were set for this day */
};
#define OFFER_DAY_ROW_ENCODED_MAX 81
#define OFFER_DAY_ROW_ARENA_MAX (UINT64_C (0))
extern const struct codec_type offer_day_row_type;

struct get_days_reply {
    struct offer_day_row *days; /* 1..732 */
    size_t days_count;
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals */
};
#define GET_DAYS_REPLY_DAYS_COUNT_MAX 732
#define GET_DAYS_REPLY_ENCODED_MAX 59304
#define GET_DAYS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 732 * sizeof (struct offer_day_row) + ARENA_ALIGNMENT)
extern const struct codec_type get_days_reply_type;

#endif
