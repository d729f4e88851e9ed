/* The days on which a recurrence rule (RFC 5545, 3.3.10) repeats an event. libical evaluates the rule.
 *
 * Module: router/worker, pure. Thread safety: no shared state. Days count from 1970.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDAR_RULE_H
#define MAITRED_ROUTER_WORKER_CALENDAR_RULE_H

#include <libical/ical.h>
#include <stdbool.h>
#include <stdint.h>

#define CALENDAR_RULE_STEPS_MAX 200000 /* for all rules of one feed */

struct calendar_rule {
    const char *text;            /* the value of RRULE */
    struct icaltimetype start;   /* a valid DTSTART */
    int64_t first_day, last_day; /* of the repetitions that are wanted */
    void (*visit) (void *user, int64_t day);
    void *user;
};

/* Visits the repetitions after the start, and subtracts its work from *steps_left. Returns NULL, or what is wrong. */
const char *calendar_rule_expand (const struct calendar_rule *rule, int64_t *steps_left);

/* The day of the repetition that `time` names, as it would be written in `start`. */
int64_t calendar_rule_day (struct icaltimetype start, struct icaltimetype time);

#endif
