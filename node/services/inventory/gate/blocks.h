/* Blocks of named units. A block is an occupant that cannot be moved, and lowers its offer's capacity.
 *
 * Module: inventory/gate, pure; internal to the services. `number` is that of the block's unit. */
#ifndef MAITRED_NODE_SERVICES_INVENTORY_GATE_BLOCKS_H
#define MAITRED_NODE_SERVICES_INVENTORY_GATE_BLOCKS_H

#include "node/services/inventory/units/units.h"

/* Whether the offer's guests, those of portals included, fit with one unit less. Fills the bucket and limit of *shortage. */
bool blocks_fit_stock (struct service_call *call, const struct offer_head *head, const struct unit_block *block,
    struct counter_shortage *shortage);

/* Stores the block, and sets *moved to the number of stays that have made way. False if one cannot; then nothing is written. */
bool blocks_add (struct service_call *call, uint32_t number, const struct unit_block *block,
    struct units_problem *problem, size_t *moved);

/* Removes a stored block from this bucket on. */
void blocks_remove (struct service_call *call, uint32_t number, const struct unit_block *block, uint64_t from);

#endif
