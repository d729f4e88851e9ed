/* Dates and hours as people write them, and as they like to read them.
 *
 * Room: client/cli/formats (the schema's words and the table reader use it). Thread safety: nothing is shared. Hours and times are those of a
 * time zone; a NULL one is UTC.
 *
 * Understood: 2026-12-24, 2026/12/24, 20261224, 24 Dec 2026, Dec 24, 2026, 24-Dec-26, 24.12.2026, 24/12/2026, a weekday before it,
 * and a time behind it: T09, 09:00, 09:00:00, 9:00 pm, with Z or +0100 for clocks so far ahead of UTC. Which of 03/04/2027 is the month, only `order` can say.
 */
#ifndef MAITRE_DATE_H
#define MAITRE_DATE_H

#include <stdbool.h>
#include <stdint.h>

#include "schemas/zone/zone.h"

enum date_order { DATE_ORDER_UNKNOWN, DATE_DAY_FIRST, DATE_MONTH_FIRST, DATE_YEAR_FIRST };

enum date_verdict {
    DATE_FINE,
    DATE_NONE,       /* this is no date */
    DATE_IMPOSSIBLE, /* 30 February */
    DATE_AMBIGUOUS,  /* 03/04/2027 without an order */
};

struct date {
    long day;    /* since 1970-01-01 */
    int hour;    /* -1: none is given */
    int seconds; /* past the hour */
    bool has_offset;
    long offset; /* seconds ahead of UTC, where the text says so */
};

enum date_verdict date_read (const char *text, enum date_order order, struct date *date);
/* The verdict as the end of a sentence that begins with the text. */
const char *date_why (enum date_verdict verdict);

/* Days since 1970-01-01; -1 when there is no such date. */
long date_days (int year, unsigned month, unsigned day);

#define DATE_TEXT_SIZE 32

/* "24 Dec 2026", in out. */
const char *date_show_day (uint64_t day, char out[DATE_TEXT_SIZE]);
/* "28 Mar 2027 09:00", of milliseconds since 1970; an hour that autumn repeats has its offset behind it: "31 Oct 2027 01:00 +0100". */
const char *date_show_ms (const struct time_zone *zone, uint64_t ms, char out[DATE_TEXT_SIZE]);
/* A bucket that lasts bucket_s seconds (zone.h), or "slot 12". */
const char *date_show_bucket (
    const struct time_zone *zone, uint32_t bucket_s, uint64_t bucket, char out[DATE_TEXT_SIZE]);
/* "2026-12-24", or "2027-03-28 09:00" with an hour: what every spreadsheet and every command here reads. */
const char *date_write (const struct date *date, char out[DATE_TEXT_SIZE]);

/* The date and hour that clocks show in that second. */
struct date date_at (const struct time_zone *zone, int64_t time);
/* The bucket of bucket_s seconds that begins at the date's time; of a day alone its first one, or its last. NULL, or why there is none, as the
 * end of a sentence that begins with the date. */
const char *date_bucket (
    const struct time_zone *zone, const struct date *date, uint32_t bucket_s, bool last, uint64_t *bucket);

#endif
