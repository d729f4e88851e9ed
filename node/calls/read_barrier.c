#include "node/calls/read_barrier.h"

#include <stdlib.h>

#include "schemas/generated/avail.h"

#define PATIENCE_MS 250 /* for a leader's answer; then each search asks that shard itself, until its own deadline */
#define REPORT_PATIENCE_MS 50                 /* then the leaders are asked, */
#define REPORTS_PAUSE_MS 2000                 /* and for so long only they */
#define REPORT_BYTES (2 + SHARD_REPORT_BYTES) /* behind the shard's number */
#define ASKED_MAX 64
#define CALLS_SHARE 8 /* each kind of a round's calls takes at most one in so many of the node's calls */

struct position {
    bool known;
    bool awaits_report;
    uint8_t bytes[SHARD_POSITION_BYTES];
};

struct read_barrier {
    /* A ring of the calls' tokens. The first `released` may go on; the first `covered` wait for the present round. */
    uint64_t *tokens;
    uint32_t first, count, released, covered;
    uint32_t next_shard, asked;
    uint32_t reports_asked;
    uint64_t reports_from_ms;
    bool after_reports;          /* the round asks for the shards that the reports have left open */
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

/* ---- one call for each peer: a node's own avail.Search for shard 0, from cluster version 5 on */

static struct shard *sound_shard (struct core *core, uint32_t shard)
{
    const struct replica *replica = replica_of (core, shard);
    return replica != NULL && !replica->dead && !replica->damaged ? replica->core : NULL;
}

bool read_barrier_report (struct calls *calls, struct call *call)
{
    struct core *core = calls->core;
    if (call->method->number != METHOD_NUMBER_AVAIL_SEARCH || call->shard != 0 ||
        !shard_is_nodes_own (&call->principal))
        return false;
    arena_reset (&core->arena);
    uint8_t *reports = arena_alloc (&core->arena, (size_t) core->config.shards * REPORT_BYTES), *at = reports;
    maitre_assert (reports != NULL);
    for (uint32_t number = 1; number <= core->config.shards; number++) {
        const struct shard *shard = sound_shard (core, number);
        bytes_put_u16 (at, (uint16_t) number);
        if (shard != NULL && shard_search_report (shard, core->now_ms, core->wall_median_ms, at + 2))
            at += REPORT_BYTES;
    }
    call_answer (calls, call, &(struct route_answer){.body = bytes_of (reports, (size_t) (at - reports))});
    return true;
}

static void take_reports (void *asker, struct call *call, const struct route_answer *answer)
{
    struct calls *calls = asker;
    struct core *core = calls->core;
    (void) call;
    if (answer->status != STATUS_OK)
        calls->barrier->reports_from_ms = core->now_ms + REPORTS_PAUSE_MS;
    for (size_t at = 0; answer->status == STATUS_OK && at + REPORT_BYTES <= answer->body.len; at += REPORT_BYTES) {
        uint32_t number = bytes_get_u16 (answer->body.data + at);
        const struct shard *shard = sound_shard (core, number);
        struct position *position = shard != NULL ? &calls->barrier->positions[number] : NULL;
        if (position != NULL && position->awaits_report && !position->known)
            position->known = shard_search_is_current (
                shard, answer->body.data + at + 2, core->now_ms, core->wall_median_ms, position->bytes);
    }
    calls->barrier->reports_asked--;
    calls->barrier_due = true;
}

static void ask_report (struct calls *calls, uint32_t node)
{
    struct call *call = call_own (calls, METHOD_NUMBER_AVAIL_SEARCH, REPORT_PATIENCE_MS, take_reports, calls);
    if (call != NULL && forward_send (calls, call, BYTES_LITERAL ("\xa0"), node, 1))
        calls->barrier->reports_asked++;
    else if (call != NULL)
        call_free (calls, call);
}

/* The peers that lead this node's replicas mostly follow its leaders, too. */
static void begin_round (struct calls *calls)
{
    struct core *core = calls->core;
    struct read_barrier *self = calls->barrier;
    bool leads[CLUSTER_NODES_MAX + 1] = {false};
    self->covered = self->count;
    self->next_shard = 1;
    self->after_reports = false;
    for (uint32_t number = 1; number <= core->config.shards; number++) {
        const struct shard *shard = sound_shard (core, number);
        bool awaits = core->rules >= RULES_5 && core->now_ms >= self->reports_from_ms && shard != NULL &&
                      shard_search_seems_current (shard);
        self->positions[number] = (struct position){.awaits_report = awaits};
        if (awaits && core->replicas[number]->leader_node <= CLUSTER_NODES_MAX)
            leads[core->replicas[number]->leader_node] = true;
    }
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++)
        if (leads[node] && node != core->config.node && self->reports_asked < core->config.limits.calls / CALLS_SHARE)
            ask_report (calls, node);
}

/* ---- one call for each of the other shards */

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
    const struct position *position = &calls->barrier->positions[shard];
    if (position->known || position->awaits_report != calls->barrier->after_reports ||
        replica_of (calls->core, shard) == NULL || replica_majority_lost (calls->core, shard))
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
    if (self->released == 0 && self->covered == 0 && self->count > 0)
        begin_round (calls);
    if (self->covered > 0)
        ask_positions (calls);
    if (self->covered > 0 && !self->after_reports && self->reports_asked == 0 &&
        self->next_shard > calls->core->config.shards) {
        self->after_reports = true;
        self->next_shard = 1;
        ask_positions (calls);
    }
    if (self->covered > 0 && self->asked == 0 && self->reports_asked == 0) {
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
