/* Invariant 12. A read in slices gets copies of its rows, which are freed as early as node/services/state.h allows. */
#include "test/calls/calls.h"
#include "test/support/services_read.h"

#define SLICED_ONE_IN 3 /* by count, so that a seed draws the same calls whatever is sliced */

static bool same_text (const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp (a, b) == 0;
}

static bool same_reply (const struct services_reply *a, const struct services_reply *b)
{
    return a->status == b->status && same_text (a->reason, b->reason) && same_text (a->message, b->message) &&
           bytes_equal (a->body, b->body) && a->needs_votes == b->needs_votes && a->watch.next == b->watch.next &&
           a->watch.wait_ms == b->watch.wait_ms;
}

void calls_read_checked (struct calls_shard *shard, const struct read_input *input, struct services_reply *reply)
{
    struct calls_world *world = shard->world;
    struct long_read *read = world->long_read;
    struct row_history history = {0};
    bool sliced = ++world->reads % SLICED_ONE_IN == 0, ended = !sliced;
    if (sliced) {
        long_read_start (read, input, &shard->rows, &history, shard->index);
        ended = long_read_run (read, world->reads * 97 % 4000);
    }
    /* This runs while the other one is paused, so it would overwrite any memory that they share. */
    test_services_read (input->config, &shard->state, input->method, &input->principal, input->body, input->votes,
        input->time_ms, &world->service_arena, reply);
    if (!sliced)
        return;
    for (uint64_t work = 100; !ended; work *= 2)
        ended = long_read_run (read, work);
    if (read->failed)
        calls_fail (read->cause.check, NULL);
    if (!same_reply (reply, &read->reply))
        calls_fail ("a read gives another reply when it runs in slices", NULL);
    long_read_stop (read);
}
