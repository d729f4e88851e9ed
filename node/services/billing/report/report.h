/* Reports: sums over a provider's stored reservations, orders and receipts for a range of days.
 *
 * Module: node/services/billing/report, pure; internal to the services. A report lives in the arena of its call.
 *
 * Nothing is stored for a report, so a booking pays nothing for it. A report works through its range in windows of one
 * or a few days. A source reads a window's records from an index and adds them to cells, each of which has the sums of
 * one row. A call does a bounded amount of this work, and its page token carries the position and the cells to the next.
 *
 * Invariants
 *   1. The rows of a day are returned once its window is complete, and the totals once the last window is.
 *   2. A total is the sum of its days, exactly: amounts are rounded before they are added, and ratios after.
 *   3. What does not fit, in the number of cells or in the size of a sum, is refused. Nothing is left out.
 *   4. A call begins a window only early in its budget, so a window of up to REPORT_STEPS_MAX - REPORT_STEPS_BEGIN records
 *      is read from one state of the shard.
 */
#ifndef MAITRED_NODE_SERVICES_REPORT_REPORT_H
#define MAITRED_NODE_SERVICES_REPORT_REPORT_H

#include "node/services/booking/reserve/reserve.h"
#include "schemas/generated/report.h"
#include "schemas/zone/zone.h"

#define REPORT_DAYS_MAX 1100
#define REPORT_WINDOW_DAYS_MAX 8
#define REPORT_CELLS_MAX 1024  /* of one window, and of the totals */
#define REPORT_STEPS_BEGIN 500 /* a step is a record that is read, or a row that is returned */
#define REPORT_STEPS_MAX 2500
#define REPORT_SUMS 7

service_apply report_occupancy_read;
service_apply report_covers_read;
service_apply report_guests_read;
service_apply report_lines_read;
service_apply report_sales_read;
service_apply report_takings_read;

/* In a group's `way`, this plus a tender stands for payments at the desk that are not cash. */
#define REPORT_WAY_TENDER 128

/* What a row is about. Fields that a report is not broken down by are zero. */
struct report_group {
    struct id offer;
    uint8_t currency[3];
    uint8_t way;
    union {
        uint16_t tax_rate;
        uint16_t country; /* its two letters in base 27; 0: not known */
    };
};

struct report_cell {
    uint32_t day; /* 0 in a total */
    struct report_group group;
    int64_t sums[REPORT_SUMS];
};

/* Ordered by day and then by group. */
struct report_cells {
    struct report_cell *cells;
    size_t count;
};

/* The fields that all requests have. */
struct report_query {
    struct id provider;
    uint64_t first_day, last_day;
    bool totals_only;
    uint64_t options; /* the request's other fields in any encoding, to which the page token is bound */
    struct bytes page_token;
};

#define REPORT_QUERY(request, other_fields)                                                                            \
    ((struct report_query){(request)->provider, (request)->first_day, (request)->last_day,                             \
        (request)->has_totals_only && (request)->totals_only, other_fields,                                            \
        (request)->has_page_token ? (request)->page_token : (struct bytes){0}})

struct report {
    struct service_call *call;
    struct report_query query;
    struct provider provider;
    const struct time_zone *zone; /* NULL: UTC */
    uint64_t first_day, last_day; /* of the window */
    struct key position;          /* where the source goes on in the window; empty at its beginning */
    struct report_cells window, totals;
    size_t steps;
    bool too_large;

    /* The page, once report_run has returned true. */
    struct report_cells days;
    struct bytes page_token; /* empty on the last page. Before that, `totals` is empty */
};

/* Adds the window's records from report->position on. True when it has added all. It stops earlier, sets
 * the position and returns false when the call has done enough: at the latest after REPORT_STEPS_MAX steps. */
typedef bool report_source (struct report *report, void *argument);

/* ---- report.c */

/* Checks the caller's rights and the request, and reads the page token. NULL after refusing. */
struct report *report_open (struct service_call *call, struct report_query query);

/* Works out the next page. False after refusing. */
bool report_run (struct report *report, uint64_t window_days, report_source *source, void *argument);

/* Adds to the sums of a day in the window, and to the totals. */
void report_add (
    struct report *report, uint64_t day, const struct report_group *group, const int64_t sums[REPORT_SUMS]);

/* The time at which a day begins for the provider. */
uint64_t report_day_begins_ms (const struct report *report, uint64_t day);

/* A group with this currency, and with the offer unless that is NULL. */
struct report_group report_group_of (const struct id *offer, struct bytes currency);

/* The present name of one of the provider's offers, in the arena. Empty if it has no such offer. */
struct bytes report_offer_name (const struct report *report, const struct id *offer);

/* dividend * factor / divisor, rounded to the nearest number and away from zero. Precondition: divisor > 0. */
int64_t report_ratio (int64_t dividend, int64_t factor, int64_t divisor);

/* ---- report_token.c */

struct bytes report_token_write (const struct report *report);

/* Restores the window, the position and the cells. False if the token is not from this report. */
bool report_token_read (struct report *report);

/* Adds to the sums of a cell, or inserts it. False when the cells are full or a sum is too large. */
bool report_cells_add (struct report_cells *cells, const struct report_cell *cell);

/* ---- report_bookings.c */

typedef void report_booking_visit (struct report *report, void *argument, const struct reservation *booking);

/* False after refusing (UPGRADE_PENDING) while the reservations from before an upgrade are being indexed. */
bool report_check_index (struct service_call *call, bool complete);

/* A source's work for the confirmed and cancelled reservations that may include a day of the window. */
bool report_bookings_walk (struct report *report, report_booking_visit *visit, void *argument);

/* Whether the booking was a no-show of this provider when it was cancelled, as it is when the desk frees its room. The
 * history does not say whose no-show it was, so that holds only for a booking that has no other provider's items. */
bool report_is_cancelled_no_show (const struct report *report, const struct reservation *booking);

/* The query of a request for occupancy or covers. */
struct report_query report_bookings_query (const struct report_bookings_request *request);

#endif
