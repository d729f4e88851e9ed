/* The indexes from which a provider's reservations are listed by their days and by their last change.
 *
 * Module: node/services/booking/reserve, pure; internal to the services.
 *
 * A reservation has two rows for each of its providers in this shard:
 *   - TABLE_RESERVATION_DAYS is ordered by a length class and then by the last day. A stay of class c lasts at most 4^c
 *     days, so those that include a day end within 4^c days after it. A search never reads what ended before that day.
 *     Hours and slots get a day's margin on each side, so the rows do not depend on the provider's time zone.
 *   - TABLE_RESERVATION_CHANGED is ordered by the time of the last change. Its value repeats the days, so that the other
 *     row can be found and removed even after an unused offer has got another kind of bucket.
 *
 * Invariants
 *   1. A reservation has exactly these rows, unless it is at or behind the position in TABLE_RESERVATION_BACKFILL and has
 *      not changed since the upgrade. Then it has none.
 *   2. Among all shards, exactly one row of TABLE_RESERVATION_CHANGED stands for a booking: that of the provider of its
 *      first item, or of the zero id if its own shard has no item left. The value of only that row begins with 1.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_LOOKUP_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_LOOKUP_H

#include "node/services/base/recount/recount.h"
#include "node/services/booking/stay/stay_upgrade.h"

#define RESERVE_LOOKUP_CLASSES 12        /* 4^11 days are more than the calendar has */
#define RESERVE_LOOKUP_CHANGED_BYTES 9   /* stands for the booking u8, first day u32, last day u32 */
#define RESERVE_LOOKUP_BACKFILL_ROWS 500 /* reservations that one entry indexes */

/* ---- writing: reserve_lookup.c */

uint64_t reserve_lookup_changed_ms (const struct reservation *reservation);

/* Writes the record as changed now, and its rows. It publishes nothing: that is reserve_store. */
void reserve_lookup_store (struct service_call *call, const struct reservation *reservation);

/* Applies an index_reservations entry. */
void reserve_lookup_backfill (struct service_call *call);

bool reserve_lookup_is_complete (struct state *state);

void reserve_lookup_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount);

static inline uint64_t reserve_lookup_class_days (unsigned length_class)
{
    return UINT64_C (1) << (2 * length_class);
}

static inline struct key reserve_lookup_days_key (const struct id *provider, unsigned length_class, uint64_t last_day)
{
    struct key key = key_entity (TABLE_RESERVATION_DAYS, provider);
    key.b[key.len++] = (uint8_t) length_class;
    key_u32 (&key, (uint32_t) last_day);
    return key;
}

static inline struct key reserve_lookup_time_key (enum table table, const struct id *provider, uint64_t time_ms)
{
    struct key key = key_entity (table, provider);
    key_u64 (&key, time_ms);
    return key;
}

/* ---- reading: reserve_walk.c */

/* One page of a list, as service_list reads it. The page's cursor is the key of the next index row. */
struct reserve_walk {
    const struct service_page *page;
    service_row_visit *visit;
    void *argument;
    size_t scanned;
    struct bytes token; /* of the next page; empty while this one has room */
};

/* Visits the provider's reservations that may include one of these days. */
void reserve_walk_days (struct service_call *call, struct reserve_walk *walk, const struct id *provider,
    uint64_t first_day, uint64_t last_day);

/* Visits the reservations that changed at that time or later: the provider's, or with NULL every booking once. */
void reserve_walk_changed (
    struct service_call *call, struct reserve_walk *walk, const struct id *provider, uint64_t since_ms);

/* Visits the reservations in which the provider lost its last item at that time or later. They end a list. */
void reserve_walk_removed (
    struct service_call *call, struct reserve_walk *walk, const struct id *provider, uint64_t since_ms);
bool reserve_walk_is_at_removed (const struct service_page *page);

struct reserve_ids {
    struct id *ids; /* in the arena */
    size_t count, count_max;
};

/* Lists the provider's reservations, in any state, that may not be past. False after refusing a change of `field` with
 * TOO_MANY or UPGRADE_PENDING. */
bool reserve_lookup_coming (struct service_call *call, const struct id *provider, size_t count_max, const char *field,
    struct reserve_ids *coming);

/* The same without refusing: false if the list, of at most count_max + 1 reservations, may not have all of them. */
bool reserve_lookup_first_coming (
    struct service_call *call, const struct id *provider, size_t count_max, struct reserve_ids *coming);

#endif
