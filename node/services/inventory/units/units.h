/* Named units: the rooms or tables of an offer, and which stay has which.
 *
 * Module: node/services/inventory/units, pure; internal to the services. Ownership: what is loaded lives in the call's arena.
 * The handlers of the units.* calls are in unit_calls/, and reserve/reserve_units.h connects reservations.
 *
 * A stay is one party in one unit, or in one combination of units, for consecutive buckets. An item for three rooms is
 * three stays, and adjoining items of one offer are one stay. The counters decide first what may be sold.
 *
 * Units, blocks and the stays of each reservation (TABLE_UNIT_BOOKING) are the stored facts. They are not part of the
 * reservation's record, so moving a guest changes no version and sends no mail. The other tables are indexes, from which
 * a sale reads one bitmap for each 32 buckets and then only the stays that it may have to move.
 *
 * Invariants
 *   1. A unit has at most one stay or block in each bucket.
 *   2. The stays of a reservation are those that its items need, and also those that a prepared move would need.
 *      One that was sold before its offer had units may lack them while units_are_adopting.
 *   3. A sale is accepted without a unit only if its offer allows overbooking and one of its buckets has no free unit.
 *      In none of its buckets do the stays without a unit then exceed the overbooking and the free units together.
 *      For tables, and where units are kept for walk-ins or have rivals, they do not exceed the overbooking alone.
 *   4. A stay that is locked or whose guest has arrived changes its units only by units.Assign.
 *   5. units_follow makes the same choices as the units_check before it, provided that no stay has changed in between.
 */
#ifndef MAITRED_NODE_SERVICES_UNITS_UNITS_H
#define MAITRED_NODE_SERVICES_UNITS_UNITS_H

#include "node/services/inventory/stock/schedule.h"
#include "node/services/base/recount/recount.h"
#include "node/services/inventory/stock/counter.h"
#include "schemas/generated/units.h"

#define UNITS_MAX (UNIT_NUMBER_MAX + 1) /* of one offer, including removed ones */
#define UNITS_SET_MAX UNIT_PLACE_NUMBERS_COUNT_MAX
#define UNITS_STAYS_MAX RESERVATION_ASSIGNMENTS_COUNT_MAX /* of one reservation */

/* Units of one offer that a stay takes together, by their numbers in ascending order. */
struct units_set {
    uint16_t count;
    uint16_t numbers[UNITS_SET_MAX];
};

/* ---- stored rows: units_store.c */

/* What the search needs to know of a unit. */
struct units_spec {
    uint16_t least_people, most_people; /* 0: no limit */
    bool walk_in, removed;
};

struct units_layout {
    uint64_t since_ms; /* stays that had ended by then have no unit; UINT64_MAX after the last unit was removed */
    size_t count;      /* including removed units */
    struct units_spec *specs;
};

enum units_flag {
    UNITS_FLAG_FIXED = 1, /* locked, over, or a unit that the guest has moved out of */
    UNITS_FLAG_ARRIVED = 2,
    UNITS_FLAG_WALK_IN = 4,
    UNITS_FLAG_BLOCK = 8,
};

/* A block, or a stay in one of its places. It has a row of TABLE_UNIT_OCCUPANT for each of its units. */
struct units_occupant {
    struct id reservation; /* zero for a block */
    uint64_t begin, end;   /* buckets; the end is exclusive */
    uint32_t people;
    uint8_t flags; /* enum units_flag */
    struct units_set units;
};

#define UNITS_OCCUPANT_BYTES_MAX (ID_SIZE + 4 + 4 + 1 + 2 * UNITS_SET_MAX)
#define UNITS_NAME_BYTES (ID_SIZE + 4)

struct key units_unit_key (enum table table, const struct id *offer, uint32_t number);
struct key units_period_key (enum table table, const struct id *offer, uint32_t number, uint64_t last);
struct key units_name_key (const struct id *provider, struct bytes name);
struct bytes units_name_pack (const struct id *offer, uint32_t number, uint8_t out[UNITS_NAME_BYTES]);
struct key units_unassigned_key (const struct id *offer, const struct units_occupant *occupant);

/* A unit that must exist: false only if stored data is corrupt. */
bool units_load (struct service_call *call, const struct id *offer, uint32_t number, struct unit *unit);
void units_store (struct service_call *call, uint32_t number, const struct unit *unit);

/* False when the provider has no unit of this name. */
bool units_find (
    struct service_call *call, const struct id *provider, struct bytes name, struct unit *unit, uint32_t *number);

/* The same without reading the unit. */
bool units_locate (
    struct service_call *call, const struct id *provider, struct bytes name, struct id *offer, uint32_t *number);

struct units_spec units_spec_of (const struct unit *unit);

/* An offer that never had units has an empty layout. `specs` has room for `spare` more. */
void units_layout_load (struct service_call *call, const struct id *offer, size_t spare, struct units_layout *layout);
void units_layout_store (struct service_call *call, const struct id *offer, const struct units_layout *layout);

/* Stays that end before this bucket get no unit. */
uint64_t units_first_bucket (struct service_call *call, const struct offer_head *head);

/* OFFER_HAS_UNITS remains after the last unit was removed, for the sake of past stays. */
static inline bool units_offer_has_some (struct service_call *call, const struct offer_head *head)
{
    return (head->features & OFFER_HAS_UNITS) != 0 && units_first_bucket (call, head) != UINT64_MAX;
}

/* Whether any of the offer's units has a stay or block at any time. The counters do not know of lent tables. */
bool units_are_in_use (struct service_call *call, const struct id *offer);

/* Whether reservations of the provider still wait for their first units: unit_calls/units_adopt.c. */
bool units_are_adopting (struct service_call *call, const struct id *provider);

/* The first bucket that is not past; 0 if the offer has no past. */
uint64_t units_past_before (struct service_call *call, const struct offer_head *head);

struct bytes units_occupant_pack (const struct units_occupant *occupant, uint8_t out[UNITS_OCCUPANT_BYTES_MAX]);
bool units_occupant_parse (struct bytes key, struct bytes value, struct units_occupant *occupant);

/* The unit's first stored occupants in [begin, end), found with one scan. Returns their number. */
size_t units_occupants_in (struct service_call *call, const struct id *offer, uint32_t number, uint64_t begin,
    uint64_t end, struct units_occupant *occupants, size_t most);

/* The first stored occupant of the unit that has this bucket or a later one. False when there is none. */
bool units_occupant_next (struct service_call *call, const struct id *offer, uint32_t number, uint64_t bucket,
    struct units_occupant *occupant);

/* Whether the stay's latest place is this unit. */
bool units_stay_is_in (const struct unit_stay *stay, const struct id *offer, uint64_t unit);

/* Of the stays in a room that end by `now`, the last one whose guest has arrived. */
struct units_last_guest {
    struct units_occupant stay;
    bool is_due;  /* there is one, and the guest has not checked out */
    bool goes_on; /* its reservation goes on in other rooms, so this one counts as left */
    size_t steps;
};
struct units_last_guest units_last_guest (
    struct service_call *call, const struct id *offer, uint32_t unit, uint64_t now);

/* Whether tomorrow's guest is checked in already, as after a new time zone has turned the date back. */
bool units_has_early_guest (
    struct service_call *call, const struct id *offer, uint32_t unit, uint64_t now, const struct id *besides);

/* The buckets around now whose parties may be at their table or court, early or late. */
struct range units_seating_hours (struct service_call *call, const struct offer_head *head);

/* The party that sits at the table of this name now. False if there is none. */
bool units_party_at (struct service_call *call, const struct id *provider, struct bytes table, struct id *reservation);
/* Another reservation of those buckets that is checked in to one of these units, or NULL. Its id is in the arena. */
const struct id *units_overstayer (
    struct service_call *call, const struct offer_head *head, const struct units_set *units, const struct id *besides);

/* The stay's place number `place` as an occupant. It has no buckets (begin == end) if the stay does not reach it. */
struct units_occupant units_occupant_of (const struct id *reservation, const struct unit_stay *stay, size_t place);

/* The next reservation with a stay of the offer that has no unit, after the row *cursor, which advances. A cursor with
 * no bytes starts at the stays that end after `bucket`. Only `reservation`, `begin` and `end` are set. */
bool units_unassigned_next (struct service_call *call, const struct id *offer, uint64_t bucket, struct key *cursor,
    struct units_occupant *occupant);

/* A reservation without a stored record has no stays. */
void units_booking_load (struct service_call *call, const struct id *reservation, struct unit_booking *booking);

/* A copy whose stays and places can be changed, with room for one more place in each stay. */
struct unit_booking units_booking_copy (struct service_call *call, const struct unit_booking *booking);

void units_place_set (struct service_call *call, struct unit_place *place, const struct units_set *units);

/* The stay's latest place. */
static inline struct unit_place *units_place_of (const struct unit_stay *stay)
{
    return &stay->places[stay->places_count - 1];
}

bool units_is_upgraded (const struct unit_stay *stay);

/* ---- following a reservation: units_follow.c */

/* An item of an offer that has units or takes resources. */
struct units_item {
    struct id offer;
    uint64_t number;
    uint64_t begin, end;
    uint64_t taken; /* buckets from its beginning; fewer than all after an early check-out */
    uint32_t quantity, people;
    bool arrived, left;
    bool has_use; /* OFFER_HAS_USE */
};

/* What a reservation needs. */
struct units_demand {
    struct id reservation;
    bool is_new;    /* it has no stays yet */
    bool is_direct; /* it is being booked in one step, as a walk-in is */
    bool is_part;   /* of a booking over several shards */
    bool is_prepared;
    bool is_chosen;          /* the desk has said which item is which */
    bool is_adopted;         /* it was sold before this call gave its offer the first units */
    bool is_counted;         /* the counters have its items already */
    struct units_set choice; /* the unit that the caller wants for its only stay; or empty */
    size_t count, prepared_count;
    struct units_item items[RESERVATION_ITEMS_COUNT_MAX];
    struct units_item prepared[RESERVATION_ITEMS_COUNT_MAX]; /* what it will have if another shard decides so */
};

/* The items that it is to have in the end. */
static inline const struct units_item *units_demand_wanted (const struct units_demand *demand, size_t *count)
{
    *count = demand->is_prepared ? demand->prepared_count : demand->count;
    return demand->is_prepared ? demand->prepared : demand->items;
}

enum units_verdict {
    UNITS_FITS,
    UNITS_NONE_FREE,     /* no arrangement gives the stay a unit, or the search found none within its limits */
    UNITS_NONE_FITS,     /* no unit has the size for the party */
    UNITS_FIXED_IS_USED, /* the stay must keep its unit, which is not free */
    UNITS_UPGRADED,      /* only the provider may extend an upgraded stay */
    UNITS_TOO_MANY,
    UNITS_RESOURCE_TAKEN, /* by another offer, or by a buffer */
    UNITS_CHOICE_TAKEN,
    UNITS_OUTGROWN,   /* the stay must keep its room, which is too small for the larger party */
    UNITS_OCCUPIED,   /* a guest would move into a room whose last guest has not checked out */
    UNITS_REOCCUPIED, /* a check-out would be undone although the next guest is in the room */
};

struct units_problem {
    enum units_verdict verdict;
    struct id offer;
    uint64_t bucket;
    uint32_t unit; /* of UNITS_OCCUPIED and UNITS_REOCCUPIED */
};

/* Whether the demand can be met. It writes nothing and does not answer the call. */
bool units_check (struct service_call *call, const struct units_demand *demand, struct units_problem *problem);

/* Refuses a sale with SOLD_OUT, TOO_SMALL, UPGRADED, UNIT_OCCUPIED or TOO_MANY_UNITS. */
void units_refuse (struct service_call *call, const struct units_problem *problem);

/* Makes the reservation's stays those of the demand, and offers what becomes free to overbooked stays. It cannot fail: a
 * stay for which no unit is found has none. */
void units_follow (struct service_call *call, const struct units_demand *demand);

/* Lets the plan count how the demand changes the reservation's upgrades. */
void units_plan_upgrades (struct service_call *call, struct counter_plan *plan, const struct units_demand *demand);

/* For the recount: whether the stored stays are those of the demand. */
bool units_are_current (struct service_call *call, const struct units_demand *demand);

/* Whether the stays without a unit would fit this head's overbooking, where rivals take units that the counters think free. */
bool units_fit_overbooking (
    struct service_call *call, const struct offer_head *head, struct counter_shortage *shortage);

/* ---- the log of moves by the desk: units_moves.c */

struct units_change;

/* Before a change by the desk is committed: logs the stays that its edits give other units. */
void units_moves_log (struct units_change *change);

/* The logged moves at providers whose desk the caller is. The list is in the arena. */
size_t units_moves_read (struct service_call *call, const struct id *reservation, struct unit_move **moves);

/* ---- units_recount.c */

service_recount units_recount;

#endif
