/* The only way to take or release inventory. scripts/check forbids any other.
 *
 * Module: inventory/gate, pure; internal to the services. Ownership: a change borrows what it points to.
 *
 * A caller says what was held and what is wanted. Counters, quotas, named units, resources and the event feed follow.
 * Whatever becomes free goes to overbooked stays at once, and to the waiting lists before the log entry ends. */
#ifndef MAITRED_NODE_SERVICES_INVENTORY_GATE_INVENTORY_H
#define MAITRED_NODE_SERVICES_INVENTORY_GATE_INVENTORY_H

#include "node/services/inventory/stock/counter.h"
#include "node/services/inventory/units/resource.h"

struct inventory_change {
    struct id customer;
    struct counter_runs held, wanted;
    const struct id *reservation;      /* a stored one whose items the runs are; or NULL */
    bool may_return;                   /* what it releases, by a cancellation or check-out that can be undone */
    const struct units_demand *demand; /* the units and resources that a reservation is to have; or NULL */
    bool is_recorded; /* its offer has a new `use`: the demand keeps its units, and no event tells of it */
    struct units_change *arrangement;      /* solved by the caller; or NULL. It is freed, with all later allocations */
    const struct id *set_up;               /* a provider whose stored set-up may now allow more; or NULL */
    bool frees_units;                      /* that set-up concerns named units, resources or sessions */
    const struct resources *former_rivals; /* of an offer whose `use` has changed; or NULL */
};

/* What the runs would do to the counters, for asking whether they fit. Blocks are left out. */
struct counter_plan *inventory_plan (struct service_call *call, const struct inventory_change *change);

/* Precondition: the change fits. Returns the number of other stays that the arrangement has moved. */
size_t inventory_move (struct service_call *call, const struct inventory_change *change);

/* Has the offer's waiting list asked again before the entry ends, although nothing was released. */
void inventory_ask_waiting (struct service_call *call, const struct id *offer);

/* Replaces the claims of a calendar on this offer, whose head may get a flag. They need not fit. */
void inventory_claim (struct service_call *call, struct offer_head *head, const struct claims *claims);

/* After a change of the provider's set-up: flags the quotas whose counters alone do not tell what is left. */
void inventory_flag_quotas (struct service_call *call, const struct id *provider);

#endif
