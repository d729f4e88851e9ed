/* The handlers of the units.* calls. The rules and the stored form are in units/units.h.
 *
 * Module: node/services/inventory/unit_calls, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_UNIT_CALLS_UNIT_CALLS_H
#define MAITRED_NODE_SERVICES_UNIT_CALLS_UNIT_CALLS_H

#include "node/services/base/rights.h"
#include "node/services/inventory/units/units_join.h"

service_apply units_add_apply;
service_apply units_update_apply;
service_apply units_remove_apply;
service_apply units_clean_apply;
service_apply units_assign_apply;
service_apply units_lock_apply;
service_apply units_block_apply;
service_apply units_unblock_apply;
service_apply units_list_read;
service_apply units_plan_read;

/* ---- unit_calls.c. Each function that returns false has refused the call */

/* No reservation of the provider waits for its first units. A block or lock could otherwise take what it needs. */
bool unit_calls_plan_is_whole (struct service_call *call, const struct id *provider);

/* The provider exists, the caller has this right for it, and its plan is whole. */
bool unit_calls_open_provider (struct service_call *call, const struct id *provider, enum right right);

/* The same for an offer's provider. It expires the holds that are due on the offer. */
bool unit_calls_open_offer (
    struct service_call *call, const struct id *offer, enum right right, struct offer_head *head);

bool unit_calls_find (struct service_call *call, const struct id *provider, struct bytes name, const char *field,
    struct unit *unit, uint32_t *number);

/* Refuses with UNIT_TAKEN. */
void unit_calls_refuse_taken (struct service_call *call, const struct units_problem *problem, const char *message);

/* Publishes a stock event, so that open plans are read again. */
void unit_calls_publish (struct service_call *call, const struct id *offer, uint64_t begin, uint64_t end);

/* ---- unit_calls_set.c. Each function that returns false has refused the call */

/* The units with these names, which are all different. The set has no party sizes. */
bool unit_calls_find_set (struct service_call *call, const struct id *provider, const struct bytes *names, size_t count,
    const char *field, struct joined_tables *set);

/* The set is a single unit, or tables that are sold in the same slots. */
bool unit_calls_can_join (struct service_call *call, const struct joined_tables *set, const char *field);

/* ---- units_block.c */

/* The unit's next period from this bucket on that a portal claims and no occupant has, without the unit's name. */
bool units_claimed_block (
    struct service_call *call, const struct offer_head *head, uint32_t number, uint64_t from, struct unit_block *block);

/* ---- units_adopt.c */

/* The reservations that need a unit when an offer gets its first ones, earliest arrival first. */
struct units_adoption {
    size_t count;
    struct units_adopted *reservations;
};

/* False after refusing. Those that ended before `since_ms` are left out. */
bool units_adoption_plan (
    struct service_call *call, const struct offer_head *head, uint64_t since_ms, struct units_adoption *adoption);

/* Returns the number of reservations that are left to units_adoption_step. Precondition: the units are stored. */
size_t units_adoption_commit (
    struct service_call *call, const struct id *provider, const struct units_adoption *adoption);

/* The timer that goes on with unfinished adoptions. */
bool units_adoption_is_due (struct state *state);
void units_adoption_step (struct service_call *call);

service_apply units_reinstate_apply;
/* The same, with the stages of reserve_reinstate. */
void units_reinstate (struct service_call *call, uint64_t *stages);

/* After a reservation was reinstated: its locked stays get their units again. */
void units_restore_locked (struct service_call *call, const struct id *reservation);

/* Sets OFFER_HAS_LOOSE_QUOTA where the counters alone do not protect the offer's quotas. */
void units_mark_loose_quotas (struct service_call *call, const struct offer_head *head, bool has_blocks);

#endif
