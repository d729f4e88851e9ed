/* Connects reservations to named units (units/units.h).
 *
 * Module: node/services/booking/reserve, pure; internal to the services. For offers without units, nothing here reads more than
 * their heads.
 *
 * Invariants
 *   1. Every path that takes stock for a reservation calls reserve_units_check or reserve_units_fit before it writes.
 *   2. reserve_store calls reserve_units_follow, so every change of items or stages reaches the inventory.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_UNITS_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_UNITS_H

#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/units/units.h"

/* Whether one of its items is of an offer that has units. */
bool reserve_units_concern (struct service_call *call, const struct reservation *reservation);

/* Whether the items of the reservation, as it would be stored, get their units. Precondition: they fit the counters. */
bool reserve_units_fit (
    struct service_call *call, const struct reservation *reservation, struct units_problem *problem);

/* The same, but false after refusing. */
bool reserve_units_check (struct service_call *call, const struct reservation *reservation);

/* Whether the guests of the reservation, as it would be stored after a check-in or an undone check-out, find their
 * rooms vacant. False after refusing. */
bool reserve_units_check_in (struct service_call *call, const struct reservation *reservation);

/* As reserve_units_check, for a part that is prepared for another shard. `present` has no items unless the part is being moved. */
bool reserve_units_check_prepared (
    struct service_call *call, const struct reservation *present, const struct reservation *prepared);

/* Before a plan that changes a stored reservation into this one is checked: counts its upgrades where they are. */
void reserve_units_plan (struct service_call *call, struct counter_plan *plan, const struct reservation *reservation);

/* Before the reservation is stored: gives it its inventory in place of what was held. */
void reserve_units_follow (struct service_call *call, struct counter_runs held, const struct reservation *reservation);

/* Gives it only its units, ahead of a stage in which it could no longer change them. */
void reserve_units_arrange (struct service_call *call, const struct reservation *reservation);

/* The same for a reservation that is older than the units of its offer. */
void reserve_units_adopt (struct service_call *call, const struct reservation *reservation);

/* After a prepared part was stored or dropped. `taken` has the items that it takes beyond the stored part. */
void reserve_units_follow_prepared (struct service_call *call, const struct reservation *taken, bool is_dropped);

/* The stays of the providers whose desk the caller is. The list is in the arena. */
size_t reserve_units_assignments (
    struct service_call *call, const struct id *reservation, bool is_own, struct unit_assignment **assignments);

/* For a read: sets `assignments` and `hours`. */
void reserve_units_show (struct service_call *call, struct reservation *reservation);

void reserve_units_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount);

/* What a stored reservation needs. False when it has nothing to do with units or resources. */
bool reserve_units_demand (
    struct service_call *call, const struct reservation *reservation, struct units_demand *demand);

/* Whether the caller may choose among the offer's units. Customers see those of such an offer that are locked. */
bool reserve_units_may_choose (struct service_call *call, const struct offer_head *head);

/* The name of the unit that the call asks for; empty if there is none. */
struct bytes reserve_units_chosen_name (const struct service_call *call, const struct id *reservation);

/* False after refusing (BAD_UNIT) the `unit` of the call's request. */
bool reserve_units_check_choice (struct service_call *call, const struct reservation *reservation);

/* The units to which the stays of a reinstated reservation were locked when it was cancelled. It forgets them. */
size_t reserve_units_take_locked (
    struct service_call *call, const struct id *reservation, struct unit_assignment **assignments);

#endif
