/* Dates, times and buckets in a provider's time zone, as the command line shows them. A NULL zone is UTC.
 *
 * Thread safety: no state.
 */
#ifndef MAITRE_DATE_SHOW_H
#define MAITRE_DATE_SHOW_H

#include "schemas/formats/date.h"
#include "schemas/zone/zone.h"

/* "24 Dec 2026", in out. */
const char *date_show_day (uint64_t day, char out[DATE_TEXT_SIZE]);
/* "28 Mar 2027 09:00", of milliseconds since 1970; an hour that autumn repeats has its offset behind it: "31 Oct 2027 01:00 +0100". */
const char *date_show_ms (const struct time_zone *zone, uint64_t ms, char out[DATE_TEXT_SIZE]);
/* A bucket that lasts bucket_s seconds (zone.h), or "slot 12". */
const char *date_show_bucket (
    const struct time_zone *zone, uint32_t bucket_s, uint64_t bucket, char out[DATE_TEXT_SIZE]);
/* The same for a bucket that has a phase. */
const char *date_show_phased (
    const struct time_zone *zone, uint32_t bucket_s, uint32_t phase_s, uint64_t bucket, char out[DATE_TEXT_SIZE]);
/* "2026-12-24", or "2027-03-28 09:00" with an hour: what every spreadsheet and every command here reads. */
const char *date_write (const struct date *date, char out[DATE_TEXT_SIZE]);

/* The date and hour that clocks show in that second. */
struct date date_at (const struct time_zone *zone, int64_t time);
/* The bucket of bucket_s seconds that begins at the date's time; of a day alone its first one, or its last. NULL, or why there is none, as the
 * end of a sentence that begins with the date. */
const char *date_bucket (
    const struct time_zone *zone, const struct date *date, uint32_t bucket_s, bool last, uint64_t *bucket);
/* The same for buckets that have a phase (zone.h). */
const char *date_phased_bucket (const struct time_zone *zone, const struct date *date, uint32_t bucket_s,
    uint32_t phase_s, bool last, uint64_t *bucket);
/* The start minute of a new offer whose first hour or slot begins at the date's time, or with its day. */
uint64_t date_start_minute (const struct time_zone *zone, const struct date *date, uint32_t bucket_s);

#endif
