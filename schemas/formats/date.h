/* Dates and hours as people write them, and as they like to read them.
 *
 * The only parser of dates: libmaitre, the command line and the gateway call it. Thread safety: no state.
 *
 * Understood: 2026-12-24, 2026/12/24, 20261224, 24 Dec 2026, Dec 24, 2026, 24-Dec-26, 24.12.2026, 24/12/2026, a weekday before it,
 * and a time behind it: T09, 09:00, 09:00:00, 9:00 pm, with Z or +0100 for clocks so far ahead of UTC. Which of 03/04/2027 is the month, only `order` can say.
 *
 * The order DATE_ISO_ONLY is for programs. It accepts YYYY-MM-DD, optionally followed by T or a space, HH[:MM[:SS]],
 * a fraction of a second, and Z, +HH or +HH:MM.
 */
#ifndef MAITRED_SCHEMAS_FORMATS_DATE_H
#define MAITRED_SCHEMAS_FORMATS_DATE_H

#include <stdint.h>

enum date_order { DATE_ORDER_UNKNOWN, DATE_DAY_FIRST, DATE_MONTH_FIRST, DATE_YEAR_FIRST, DATE_ISO_ONLY };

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
    int milliseconds;
    bool has_offset;
    long offset; /* seconds ahead of UTC, where the text says so */
};

enum date_verdict date_read (const char *text, enum date_order order, struct date *date);
/* Milliseconds since 1970 in UTC; negative before that. A date without an offset is taken to be in UTC. */
int64_t date_utc_ms (const struct date *date);
/* The verdict as the end of a sentence that begins with the text. */
const char *date_why (enum date_verdict verdict);

/* Days since 1970-01-01; -1 when there is no such date. */
long date_days (int year, unsigned month, unsigned day);

#define DATE_TEXT_SIZE 32

/* Formats a time, given in seconds since 1970 on the clock to be shown, with a format of strftime. Returns the text,
 * which lies in `out`, without the space that a leading %e adds; "?" if the time is out of range. */
const char *date_format (int64_t local, const char *format, char out[DATE_TEXT_SIZE]);

#endif
