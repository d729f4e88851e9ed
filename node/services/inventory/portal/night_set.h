/* Sets of nights. Pure; results live in the call's arena, and arguments are never changed.
 *
 * Invariant: the runs of a set ascend, are not empty and do not touch. Only a stored set has a limit on their number.
 */
#ifndef MAITRED_NODE_SERVICES_PORTAL_NIGHT_SET_H
#define MAITRED_NODE_SERVICES_PORTAL_NIGHT_SET_H

#include "node/services/base/service_call.h"
#include "schemas/generated/calendar.h"

/* Sorts and joins any periods in place. The set points to them. */
struct night_set night_set_of (struct calendar_nights *periods, size_t count);

struct night_set night_set_union (struct service_call *call, struct night_set a, struct night_set b);
struct night_set night_set_minus (struct service_call *call, struct night_set a, struct night_set b);
struct night_set night_set_common (struct service_call *call, struct night_set a, struct night_set b);

/* Whether the set has all nights from `begin` up to, but not including, `end`. */
bool night_set_covers (struct night_set set, uint64_t begin, uint64_t end);

/* The day after its last night; 0 if it is empty. */
static inline uint64_t night_set_end (struct night_set set)
{
    return set.runs_count > 0 ? set.runs[set.runs_count - 1].end : 0;
}

#endif
