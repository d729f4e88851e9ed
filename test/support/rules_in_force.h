/* Short forms of what a leader asks the rule set that is in force in a state. */
#ifndef MAITRED_TEST_SUPPORT_RULES_IN_FORCE_H
#define MAITRED_TEST_SUPPORT_RULES_IN_FORCE_H

#include "node/machine/machine.h"
#include "schemas/runtime/assert.h"

static inline void test_read (const struct services_config *config, struct state *state, const struct method *method,
    const struct principal *principal, struct bytes body, uint64_t time_ms, struct arena *arena,
    struct services_reply *reply)
{
    const struct read_input input = {
        .config = config, .method = method, .principal = *principal, .body = body, .time_ms = time_ms};
    machine_read (&input, state, arena, reply);
}

static inline uint64_t test_next_deadline (const struct services_config *config, struct state *state)
{
    return machine_rules (state)->next_deadline (config, state, &(struct services_deferred){0});
}

/* The timer command that is due. False when nothing is. */
static inline bool test_due_timer (const struct services_config *config, struct state *state, uint64_t time_ms,
    uint8_t *out, size_t out_size, size_t *out_len)
{
    maitre_assert (out_size >= RULE_SET_TIMER_BYTES_MAX);
    if (test_next_deadline (config, state) > time_ms)
        return false;
    *out_len = machine_rules (state)->timer (config, state, &(struct services_deferred){0}, time_ms, out);
    return true;
}

#endif
