/* `maitre replay hotels --units`: names the rooms of a replay, and verifies the plan at its end. */
#ifndef MAITRE_CLI_REPLAY_REPLAY_UNITS_H
#define MAITRE_CLI_REPLAY_REPLAY_UNITS_H

#include "client/cli/replay/replay.h"
#include "schemas/generated/units.h"

/* A booking that the plan must have. */
struct replay_stay {
    struct id reservation, offer;
    uint64_t first, count;
    char unit[UNIT_NAME_LEN_MAX + 1]; /* where the plan has it; empty until then */
};

/* Gives the offer rooms named TYPE.1, TYPE.2 and so on, where TYPE is a number. False after a complaint. */
bool replay_units_add (struct replay *replay, const struct id *offer, uint32_t type, uint32_t rooms);

/* Reads the providers' plans for these nights. Each stay must be there whole and in one room, no room may have two
 * guests, and there may be no other stay. Sorts the stays. False after a complaint. */
bool replay_units_verify (struct replay *replay, const struct id *providers, size_t providers_count,
    uint64_t first_night, uint64_t last_night, struct replay_stay *stays, size_t count);

#endif
