/* The final check of a command: nothing that it has given out exceeds its limit, whichever handler wrote it.
 *
 * Module: inventory/gate, pure; internal to the services. Ownership: a check keeps its notes at the far end of the arena,
 * which is smaller until final_check_close.
 *
 * It watches the rows that reach the state, so it knows nothing of handlers, trials or drafts. Only what has grown over
 * the whole command is checked, so an old conflict stops nothing else. */
#ifndef MAITRED_NODE_SERVICES_INVENTORY_GATE_FINAL_CHECK_H
#define MAITRED_NODE_SERVICES_INVENTORY_GATE_FINAL_CHECK_H

#include "node/services/base/service_call.h"
#include "schemas/generated/reserve.h"

struct final_check {
    struct state state; /* to be written in place of `below` */
    struct state *below;
    struct arena *arena;
    size_t arena_size;
    struct counter_note *counters;
    struct unit_note *units;
    struct party_note *parties;
    bool adds_unassigned; /* a stay was left without a unit */
};

/* False for a method that only releases, converts, or follows a decision that was made elsewhere. It must not fail. */
bool final_check_applies (uint32_t method);

void final_check_init (struct final_check *self, struct state *below, struct arena *arena);

/* Whether what has grown since the start, or since final_check_restart, fits. */
bool final_check_passes (struct final_check *self, struct service_call *call);
void final_check_restart (struct final_check *self);

/* Whether these items fit beside all that is given out now. A waiting customer is asked so before they get their place. */
bool final_check_has_room (struct service_call *call, const struct reserve_item *items, size_t count);

void final_check_close (struct final_check *self);

#endif
