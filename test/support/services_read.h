/* A read of the services as a shard makes it: what a quote writes goes to a buffer that is discarded. */
#ifndef MAITRED_TEST_SUPPORT_SERVICES_READ_H
#define MAITRED_TEST_SUPPORT_SERVICES_READ_H

#include "node/shard/overlay.h"
#include "test/support/rules_in_force.h"

/* `votes` may be NULL. Other reads get the state itself, so that a test notices if they write. */
static inline void test_services_read (const struct services_config *config, struct state *state,
    const struct method *method, const struct principal *principal, struct bytes body,
    const struct services_votes *votes, uint64_t time_ms, struct arena *arena, struct services_reply *reply)
{
    struct overlay buffer;
    overlay_init (&buffer, state);
    struct state *view = services_read_writes (method) ? &buffer.state : state;
    const struct read_input input = {
        .config = config, .method = method, .principal = *principal, .body = body, .votes = votes, .time_ms = time_ms};
    machine_read (&input, view, arena, reply);
    overlay_close (&buffer);
}

#endif
