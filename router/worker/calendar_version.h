/* How the events of a feed that share a UID belong together. A higher SEQUENCE supersedes a lower one (RFC 5545,
 * 3.8.7.4), and an event with a RECURRENCE-ID replaces one repetition of a series (3.8.4.4).
 *
 * Module: router/worker; reads tzdata through calendar_zone.h. Thread safety: that of the zones.
 *
 * Some portals reuse UIDs for different stays. So an event without a SEQUENCE is never superseded and supersedes none,
 * and all events with the highest SEQUENCE stay.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDAR_VERSION_H
#define MAITRED_ROUTER_WORKER_CALENDAR_VERSION_H

#include "router/worker/calendar_event.h"

/* What is kept of each event while the whole feed is compared. */
struct calendar_version {
    struct calendar_lines lines;
    uint64_t uid_hash;
    int64_t sequence;
    bool is_series, is_replacement;
    bool has_time;
    struct calendar_time time; /* the RECURRENCE-ID of a replacement, or else the start */

    /* calendar_versions_compare sets the rest. */
    bool is_superseded;
    int64_t key;                            /* of the repetition that a replacement names */
    const struct calendar_version *series;  /* of a replacement; NULL if the feed lacks it */
    struct calendar_version **replacements; /* of a series, including superseded ones */
    size_t replacements_count;
};

/* Fills all but the results of the comparison. `event` is not kept. */
void calendar_version_init (struct calendar_version *version, const struct calendar_event *event);

/* Compares all events of a feed. It sorts `versions`, which must outlive them, because the series point into it. */
void calendar_versions_compare (struct calendar_version **versions, size_t count);

/* The repetition that a replacement names, on the clock of its series. */
struct calendar_time calendar_version_repetition (const struct calendar_version *replacement);

#endif
