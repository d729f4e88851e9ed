/* Puts a number of rules (node/services/rules.h) in force in a shard's state, by the entry that does it in a log. */
#ifndef MAITRED_TEST_SUPPORT_RAISE_H
#define MAITRED_TEST_SUPPORT_RAISE_H

#include "test/support/rules_in_force.h"

/* pre: rules is not below what is in force. */
static inline void raise_rules (
    const struct services_config *config, struct state *state, struct arena *arena, uint64_t rules)
{
    uint8_t payload[32];
    size_t len = 0;
    struct services_reply reply;
    if (rules == RULES_1)
        return;
    enum status status = services_encode_raise (rules, payload, sizeof payload, &len);
    maitre_assert (status == STATUS_OK);
    arena_reset (arena);
    status = machine_execute (config, state, bytes_of (payload, len), 1, arena, &reply);
    maitre_assert (status == STATUS_OK);
    maitre_assert (services_rules (state) == rules);
}

#endif
