/* The local times at which a recurrence rule (RFC 5545, 3.3.10) repeats. It knows nothing of time zones.
 *
 * Module: router/worker, pure. Thread safety: no shared state. Days and seconds count from 1970.
 *
 * Invariants
 *   1. A supported rule repeats at most once a day, and agrees with python-dateutil (test/differential).
 *   2. The work is bounded by steps. A step is one repetition, or a search of at most a month that finds none.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDAR_RULE_H
#define MAITRED_ROUTER_WORKER_CALENDAR_RULE_H

#include "router/worker/calendar_line.h"

#define CALENDAR_RULE_UNSUPPORTED "repeats in a way that is not supported"
#define CALENDAR_RULE_TOO_MANY "has more repetitions than one feed may have"
#define CALENDAR_RULE_NUMBER_MAX 366

enum calendar_frequency { CALENDAR_WITHIN_DAY, CALENDAR_DAILY, CALENDAR_WEEKLY, CALENDAR_MONTHLY, CALENDAR_YEARLY };

/* The numbers of one BY part. Negative ones count from the end. */
struct calendar_numbers {
    int count;
    bool has[2 * CALENDAR_RULE_NUMBER_MAX + 1];
};

struct calendar_rule {
    bool is_supported;
    int64_t start_s;    /* the local time of DTSTART */
    int64_t second;     /* of the day, at which each repetition starts */
    bool has_own_times; /* it may repeat at another time of day than the start's */
    bool has_until;
    struct calendar_stamp until;
    enum calendar_frequency frequency;
    int64_t interval, count; /* a count of 0: none */
    int week_start;          /* 0: Monday */
    bool has_weekdays, has_ordinals;
    struct calendar_numbers weekdays[7]; /* the ordinals of each weekday in BYDAY; 0: every one */
    struct calendar_numbers months, weeks, year_days, month_days, positions;
};

/* Reads the value of RRULE, and overwrites the text. False if it is no valid rule. */
bool calendar_rule_read (struct calendar_rule *rule, char *text, const struct calendar_stamp *start);

/* Visits the repetitions after the start and up to `last_day`, in their order. The rule must be supported, and the
 * caller must apply UNTIL to `last_day`. Subtracts its work from *steps_left, and returns false if they run out. */
bool calendar_rule_expand (const struct calendar_rule *rule, int64_t last_day, int64_t *steps_left,
    void (*visit) (void *user, int64_t local_s), void *user);

#endif
