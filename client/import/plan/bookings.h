/* The import of existing bookings: rows are read, compared with the bookings that are there, tried, and then written.
 *
 * Invariants
 *   1. A booking's id follows from its provider and its reference. Without a reference, it follows from the offer, the
 *      dates and the guest. Rows that agree in these are numbered in the order of the file, cancelled ones too.
 *   2. The id of its payment follows from that, so neither is ever made twice.
 *   3. The dates and price of a booking that is there are never changed. It only gets the steps that an interrupted
 *      import did not reach. Every other difference is reported.
 */
#ifndef MAITRE_IMPORT_BOOKINGS_H
#define MAITRE_IMPORT_BOOKINGS_H

#include "client/import/plan/job.h"
#include "schemas/zone/zone.h"

struct booking {
    const struct sheet_row *row;
    struct business *business;
    const struct offer *offer;
    const struct unit *unit; /* NULL: any */
    const char *guest, *reference;
    struct id id;
    struct reserve_item item;
    struct contact contact;
    struct bytes note;
    bool has_total, includes_extras;
    uint64_t extras_minor; /* the mandatory extras in total_minor, once it is quoted */
    uint64_t total_minor, paid_minor;
    bool has_balance;         /* paid_minor follows from a balance */
    enum reserve_stage stage; /* confirmed, checked in, completed or cancelled */

    bool repeats_amount;      /* of an earlier row with its reference */
    bool has_taken_reference; /* another guest's booking has it */
    bool is_there, is_unfit, is_quoted;
    const char *refusal; /* of its quote, or NULL */
    bool creates, assigns, pays, checks_in, checks_out;
};

static inline uint32_t bookings_bucket_s (const struct offer *offer)
{
    return zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
}

/* ---- bookings_read.c */

size_t bookings_read (struct job *job, struct booking **bookings);
/* An id of the booking's shard that follows from `name`. */
struct id bookings_derive_id (const struct business *business, const char *name);

/* ---- bookings_money.c */

/* `seen` is a map that all rows share. False after a problem or a question. */
bool bookings_read_money (struct job *job, struct booking *booking, json_t *seen);
/* Makes room for the mandatory extras of a new booking, so that the file's total and balance stay as they are. */
void bookings_take_extras (struct job *job, struct booking *booking, uint64_t extras_minor);

/* ---- bookings_match.c */

/* Finds the bookings that are there, and sets the steps of all. */
struct bookings_matching *bookings_match (struct job *job, struct booking *bookings, size_t count);
/* After bookings_fit: gives a room that two stays want to one of them. */
void bookings_match_rooms (struct bookings_matching *matching);

/* ---- bookings_differences.c */

/* Warns of what the row says, but the booking neither has nor gets by the row's steps. Amounts are not compared. */
void bookings_report_differences (struct job *job, const struct booking *booking, const struct reservation *there);

/* ---- bookings_portal.c */

/* A booking that a portal's calendar has made, and that no row has claimed by its id. */
struct portal_stay {
    struct id offer;
    uint64_t first, end;
    const struct unit *unit; /* NULL: any */
    const char *name;
    bool paired;
};

void bookings_match_portals (
    struct job *job, struct booking *bookings, size_t count, struct portal_stay *stays, size_t stays_count);

/* ---- bookings_fit.c */

/* Asks the cluster about each new booking, and counts them against what is free. */
void bookings_fit (struct job *job, struct booking *bookings, size_t count);
/* Once the first days are moved back: quotes the stays that could not be quoted before. */
void bookings_quote_rest (struct job *job, struct booking *bookings, size_t count);
/* Whether the stay begins before the offer's first day, and that day may be moved back without selling anything. */
bool bookings_needs_earlier_start (const struct booking *booking);

/* ---- bookings.c */

struct reserve_create_request bookings_request (const struct booking *booking, struct reserve_item *item);
void bookings_refuse (struct job *job, struct booking *booking, const char *why);
const char *bookings_show_bucket (struct job *job, const struct booking *booking, uint64_t bucket);

#endif
