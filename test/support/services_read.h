/* A read of the services as a shard makes it: what a quote writes goes to a buffer that is discarded. */
#ifndef MAITRED_TEST_SUPPORT_SERVICES_READ_H
#define MAITRED_TEST_SUPPORT_SERVICES_READ_H

#include "node/services/services.h"
#include "node/shard/overlay.h"

/* `votes` may be NULL. Other reads get the state itself, so that a test notices if they write. */
static inline void test_services_read (const struct services_config *config, struct state *state,
    const struct method *method, const struct principal *principal, struct bytes body,
    const struct services_votes *votes, uint64_t time_ms, struct arena *arena, struct services_reply *reply)
{
    struct overlay buffer;
    overlay_init (&buffer, state);
    struct state *view = services_read_writes (method) ? &buffer.state : state;
    if (votes != NULL)
        services_read_voted (config, view, method, principal, body, votes, time_ms, arena, reply);
    else
        services_read (config, view, method, principal, body, time_ms, arena, reply);
    overlay_close (&buffer);
}

#endif
