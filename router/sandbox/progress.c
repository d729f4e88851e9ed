/* Waits for a state of the cluster by asking each running node for its status. */
#include "router/sandbox/sandbox.h"
#include "schemas/generated/cluster.h"

#define STATUS_MS 2000

/* What the running nodes say about one shard. */
struct view {
    uint32_t leader;      /* the node that says that it leads, in the newest term; 0: none */
    uint64_t term;        /* that leader's */
    uint64_t settled_ms;  /* that leader's */
    uint64_t last_index;  /* that leader's */
    uint64_t applied_min; /* of all replicas */
    bool unsure;          /* a replica knows no leader, may not vote, or has a clock that is not the cluster's */
};

static void add_row (struct view *view, uint32_t node, const struct cluster_shard *row)
{
    if (!row->has_role)
        return;
    view->unsure = view->unsure || row->leader == 0 || row->has_suspect || row->has_log_time_off;
    if (row->applied_index < view->applied_min)
        view->applied_min = row->applied_index;
    if (row->role == SHARD_ROLE_LEADER && row->term >= view->term) {
        view->leader = node;
        view->term = row->term;
        view->settled_ms = row->has_settled_ms ? row->settled_ms : 0;
        view->last_index = row->last_index;
    }
}

static bool ask_node (struct sandbox *sandbox, uint32_t node, struct view *views)
{
    static alignas (max_align_t) uint8_t memory[STATUS_REPLY_ARENA_MAX];
    struct status_request request = {.has_shards = true, .shards = true};
    struct maitre_call_options options = {.size = sizeof options, .node = node, .deadline_ms = STATUS_MS};
    struct maitre_reply *reply = NULL;
    struct status_reply status = {0};
    struct arena arena;
    uint8_t body[STATUS_REQUEST_ENCODED_MAX];
    size_t len = 0;
    arena_init (&arena, memory, sizeof memory);
    bool answered = codec_encode (&status_request_type, &request, body, sizeof body, &len) == STATUS_OK &&
                    maitre_call (sandbox->client, "cluster.Status", (struct maitre_bytes){body, len}, &options,
                        &reply) == MAITRE_OK &&
                    codec_decode (&status_reply_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT,
                        &arena, &status, NULL) == STATUS_OK;
    for (size_t i = 0; answered && i < status.shards_count; i++)
        if (status.shards[i].shard <= sandbox->options.shards)
            add_row (&views[status.shards[i].shard], node, &status.shards[i]);
    maitre_reply_destroy (&reply);
    return answered;
}

/* False if a running node did not answer. */
static bool ask_all (struct sandbox *sandbox, struct view views[SANDBOX_SHARDS_MAX + 1])
{
    for (uint32_t shard = 0; shard <= SANDBOX_SHARDS_MAX; shard++)
        views[shard] = (struct view){.applied_min = UINT64_MAX};
    for (uint32_t i = 0; i < sandbox->options.nodes; i++)
        if (sandbox->nodes[i].pid != 0 && !ask_node (sandbox, i + 1, views))
            return false;
    return true;
}

bool progress_find_leader (struct sandbox *sandbox, uint32_t shard, uint32_t *node)
{
    struct view views[SANDBOX_SHARDS_MAX + 1];
    uint64_t deadline_ms = system_deadline_ms ();
    while (!ask_all (sandbox, views) || views[shard].leader == 0)
        if (!system_wait (sandbox, deadline_ms, "a leader"))
            return false;
    *node = views[shard].leader;
    return true;
}

bool progress_await_elections (struct sandbox *sandbox)
{
    struct view views[SANDBOX_SHARDS_MAX + 1];
    uint64_t deadline_ms = system_deadline_ms ();
    do {
        bool answered = ask_all (sandbox, views), done = answered;
        for (uint32_t shard = 0; shard <= sandbox->options.shards; shard++)
            done = done && views[shard].settled_ms != 0; /* only a leader that accepts writes reports it */
        if (done)
            return true;
        if (answered)
            time_control_hurry (sandbox);
    } while (system_wait (sandbox, deadline_ms, "the first elections"));
    return false;
}

bool progress_await_replicas (struct sandbox *sandbox)
{
    struct view views[SANDBOX_SHARDS_MAX + 1];
    /* What each leader had when it was first seen, so that a test that keeps writing does not keep this waiting. */
    struct view first[SANDBOX_SHARDS_MAX + 1] = {{0}};
    uint64_t deadline_ms = system_deadline_ms ();
    do {
        bool done = ask_all (sandbox, views);
        for (uint32_t shard = 0; shard <= sandbox->options.shards; shard++) {
            const struct view *view = &views[shard];
            if (view->term != first[shard].term)
                first[shard] = *view;
            done = done && view->leader != 0 && !view->unsure && view->applied_min >= first[shard].last_index;
        }
        if (done)
            return true;
    } while (system_wait (sandbox, deadline_ms, "the replicas to catch up"));
    return false;
}

bool progress_await_deadlines (struct sandbox *sandbox, uint64_t until_ms)
{
    struct view views[SANDBOX_SHARDS_MAX + 1];
    uint64_t deadline_ms = system_deadline_ms ();
    do {
        bool done = ask_all (sandbox, views);
        for (uint32_t shard = 0; shard <= sandbox->options.shards; shard++)
            done = done && !views[shard].unsure && views[shard].settled_ms >= until_ms;
        if (done)
            return true;
    } while (system_wait (sandbox, deadline_ms, "the shards to process their deadlines"));
    return false;
}
