#include "node/calls/read_barrier.h"

#include <stdlib.h>

#include "schemas/generated/avail.h"

#define PATIENCE_MS 250 /* for a leader's answer; then each search asks that shard itself, until its own deadline */
#define ASKED_MAX 64
#define CALLS_SHARE 8 /* a round takes at most one in so many of the node's calls */

struct position {
    bool known;
    uint8_t bytes[SHARD_POSITION_BYTES];
};

struct read_barrier {
    /* A ring of the calls' tokens. The first `released` may go on; the first `covered` wait for the present round. */
    uint64_t *tokens;
    uint32_t first, count, released, covered;
    uint32_t next_shard, asked;
    struct position positions[]; /* by shard */
};

static struct read_barrier *barrier_new (const struct core *core)
{
    struct read_barrier *self = calloc (1, sizeof *self + (core->config.shards + 1) * sizeof *self->positions);
    if (self == NULL)
        return NULL;
    self->tokens = malloc (core->config.limits.calls * sizeof *self->tokens);
    if (self->tokens != NULL)
        return self;
    free (self);
    return NULL;
}

void read_barrier_close (struct calls *calls)
{
    if (calls->barrier != NULL)
        free (calls->barrier->tokens);
    free (calls->barrier);
    calls->barrier = NULL;
}

bool read_barrier_join (struct calls *calls, const struct call *call)
{
    uint32_t size = calls->core->config.limits.calls;
    if (calls->barrier == NULL)
        calls->barrier = barrier_new (calls->core);
    struct read_barrier *self = calls->barrier;
    if (self == NULL || self->count == size)
        return false;
    self->tokens[(self->first + self->count++) % size] = call_token (calls, call);
    calls->barrier_due = true;
    return true;
}

static void take_position (void *asker, struct call *call, const struct route_answer *answer)
{
    struct calls *calls = asker;
    struct position *position = &calls->barrier->positions[call->shard];
    position->known = answer->status == STATUS_OK && answer->body.len == sizeof position->bytes;
    if (position->known)
        memcpy (position->bytes, answer->body.data, sizeof position->bytes);
    calls->barrier->asked--;
    calls->barrier_due = true;
}

/* A leader answers a node's own avail.Search with its position: shard_search_open. */
static void ask_position (struct calls *calls, uint32_t shard, struct bytes body)
{
    calls->barrier->positions[shard].known = false;
    if (replica_of (calls->core, shard) == NULL || replica_majority_lost (calls->core, shard))
        return;
    struct call *call = call_own (calls, METHOD_NUMBER_AVAIL_SEARCH, PATIENCE_MS, take_position, calls);
    if (call == NULL)
        return;
    calls->barrier->asked++;
    call->shard = shard;
    call_route (calls, call, body, 0);
}

static void ask_positions (struct calls *calls)
{
    const struct node_config *config = &calls->core->config;
    struct read_barrier *self = calls->barrier;
    const struct avail_search_request request = {0};
    uint8_t body[AVAIL_SEARCH_REQUEST_ENCODED_MAX];
    size_t len;
    enum status status = codec_encode (&avail_search_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    while (self->next_shard <= config->shards && self->asked < ASKED_MAX &&
           self->asked < config->limits.calls / CALLS_SHARE)
        ask_position (calls, self->next_shard++, bytes_of (body, len));
}

void read_barrier_pump (struct calls *calls)
{
    struct read_barrier *self = calls->barrier;
    if (!calls->barrier_due)
        return;
    if (self->released == 0 && self->covered == 0) {
        self->covered = self->count;
        self->next_shard = 1;
    }
    if (self->covered > 0)
        ask_positions (calls);
    if (self->covered > 0 && self->asked == 0) {
        self->released = self->covered;
        self->covered = 0;
    }
    calls->barrier_due = self->released > 0;
}

struct call *read_barrier_take (struct calls *calls)
{
    struct read_barrier *self = calls->barrier;
    struct call *call = NULL;
    while (call == NULL && self != NULL && self->released > 0) {
        call = call_find (calls, self->tokens[self->first]);
        self->first = (self->first + 1) % calls->core->config.limits.calls;
        self->count--;
        self->released--;
    }
    return call;
}

const uint8_t *read_barrier_position (const struct calls *calls, uint32_t shard)
{
    const struct position *position = &calls->barrier->positions[shard];
    return position->known ? position->bytes : NULL;
}
