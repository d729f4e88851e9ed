/* Made by maitred_codegen from schemas/schedule.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_SCHEDULE_H
#define MAITRED_SCHEMAS_GENERATED_SCHEDULE_H

#include "schemas/runtime/codec.h"

#define WEEKDAY_SET_MAX UINT64_C (127)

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

/* shortened: it keeps its other items. kept: the desk has to decide, for example because the guest has checked in */
enum closure_outcome {
    CLOSURE_OUTCOME_CANCELLED = 1,
    CLOSURE_OUTCOME_SHORTENED = 2,
    CLOSURE_OUTCOME_KEPT = 3,
};
extern const struct codec_enum closure_outcome_enum;

struct opening_period {
    uint64_t from_minute; /* since midnight */
    uint64_t to_minute; /* a value above 1440 means after midnight on the following day */
};
#define OPENING_PERIOD_ENCODED_MAX 9
#define OPENING_PERIOD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type opening_period_type;

/* A time that repeats every week, in the provider's time zone. It belongs to the day on which it begins. */
struct weekly_period {
    bool has_days;
    uint64_t days; /* default: every day of the week */
    uint64_t from_minute; /* since midnight */
    uint64_t to_minute; /* a value above 1440 means after midnight on the following day */
    bool has_first_day;
    uint64_t first_day; /* default: from the beginning */
    bool has_last_day;
    uint64_t last_day; /* inclusive; default: without end */
};
#define WEEKLY_PERIOD_ENCODED_MAX 24
#define WEEKLY_PERIOD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type weekly_period_type;

/* What a booking of an offer takes, and for how long. Offers that name the same resource share one calendar. */
struct resource_use {
    bool has_resources;
    struct bytes *resources; /* 0..64; all of these: any names, or the names of another offer's rooms, courts or tables */
    size_t resources_count;
    bool has_before_minutes;
    uint64_t before_minutes; /* the buffer before each booking */
    bool has_after_minutes;
    uint64_t after_minutes; /* the buffer after it */
    bool has_day_period;
    struct opening_period day_period; /* for an offer by the night or day: the hours that it takes. Default: noon to noon for a room, otherwise the whole day */
    bool has_sessions;
    struct weekly_period *sessions; /* 0..21; for a class: customers book exactly one of these times, and the resources are kept for them */
    size_t sessions_count;
};
#define RESOURCE_USE_RESOURCES_COUNT_MAX 64
#define RESOURCE_USE_SESSIONS_COUNT_MAX 21
#define RESOURCE_USE_ENCODED_MAX 3216
#define RESOURCE_USE_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 21 * sizeof (struct weekly_period) + ARENA_ALIGNMENT)
extern const struct codec_type resource_use_type;

/* Stored only: the offers of a provider that have a use. */
struct resource_user {
    struct id offer;
    struct resource_use use;
};
#define RESOURCE_USER_ENCODED_MAX 3236
#define RESOURCE_USER_ARENA_MAX (UINT64_C (0) \
    + 1 * RESOURCE_USE_ARENA_MAX)
extern const struct codec_type resource_user_type;

struct resource_users {
    struct resource_user *users; /* 1..64 */
    size_t users_count;
};
#define RESOURCE_USERS_USERS_COUNT_MAX 64
#define RESOURCE_USERS_ENCODED_MAX 207108
#define RESOURCE_USERS_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct resource_user) + ARENA_ALIGNMENT \
    + 64 * RESOURCE_USER_ARENA_MAX)
extern const struct codec_type resource_users_type;

/* A period in which customers cannot book an offer. */
struct offer_closure {
    uint64_t starts_ms;
    uint64_t ends_ms; /* the first moment after it */
    bool has_reason;
    struct bytes reason; /* public */
};
#define OFFER_CLOSURE_ENCODED_MAX 144
#define OFFER_CLOSURE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type offer_closure_type;

struct closure_request {
    struct id provider;
    uint64_t starts_ms;
    uint64_t ends_ms; /* the first moment after the closure, at most 366 days later */
    bool has_offers;
    struct id *offers; /* 1..64; default: all offers with dates or times, except rooms and dishes */
    size_t offers_count;
    bool has_reason;
    struct bytes reason; /* shown to customers, such as "Rain" */
    bool has_reopen;
    bool reopen; /* open this period again instead. No booking is restored */
};
#define CLOSURE_REQUEST_OFFERS_COUNT_MAX 64
#define CLOSURE_REQUEST_ENCODED_MAX 1255
#define CLOSURE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type closure_request_type;

struct closure_booking {
    struct id reservation;
    struct bytes reference;
    bool has_guest;
    struct bytes guest; /* the contact's name */
    struct id offer; /* of its first item in the period */
    uint64_t first;
    uint64_t count;
    uint64_t outcome; /* enum closure_outcome */
};
#define CLOSURE_BOOKING_ENCODED_MAX 180
#define CLOSURE_BOOKING_ARENA_MAX (UINT64_C (0))
extern const struct codec_type closure_booking_type;

struct closure_reply {
    struct closure_booking *bookings; /* 0..250; earliest first */
    size_t bookings_count;
    uint64_t remaining; /* further bookings to cancel or shorten: send the call again until it is 0 */
    uint64_t kept; /* all bookings in the period that are kept, also those that are not listed */
    bool has_dependents;
    struct id *dependents; /* 1..64; the offers that are closed too, because they need one of those named */
    size_t dependents_count;
};
#define CLOSURE_REPLY_BOOKINGS_COUNT_MAX 250
#define CLOSURE_REPLY_DEPENDENTS_COUNT_MAX 64
#define CLOSURE_REPLY_ENCODED_MAX 46115
#define CLOSURE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 250 * sizeof (struct closure_booking) + ARENA_ALIGNMENT \
    + 64 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type closure_reply_type;

#endif
