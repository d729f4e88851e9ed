#include "client/overview/overview.h"

#include <stdio.h>
#include <stdlib.h>

#include "schemas/runtime/assert.h"

#define SUMMARY_BYTES 160
#define ARENA_BYTES (CLUSTER_OVERVIEW_ARENA_MAX + SUMMARY_BYTES + ARENA_ALIGNMENT) /* no allocation can fail */

struct bytes overview_request (uint8_t buffer[STATUS_REQUEST_ENCODED_MAX])
{
    const struct status_request request = {
        .has_shards = true, .shards = true, .has_observations = true, .observations = true};
    size_t len;
    enum status status = codec_encode (&status_request_type, &request, buffer, STATUS_REQUEST_ENCODED_MAX, &len);
    maitre_assert (status == STATUS_OK);
    return bytes_of (buffer, len);
}

bool overview_add (struct overview *overview, struct bytes body, uint64_t now_ms)
{
    size_t size = body.len + STATUS_REPLY_ARENA_MAX + ARENA_ALIGNMENT;
    struct status_reply *reply = body.len > 0 ? malloc (sizeof *reply + size) : NULL;
    struct arena arena;
    if (reply == NULL)
        return false;
    arena_init (&arena, reply + 1, size);
    body.data = arena_copy (&arena, body.data, body.len);
    bool valid = codec_decode (&status_reply_type, body, CODEC_LENIENT, &arena, reply, NULL) == STATUS_OK &&
                 reply->node <= OVERVIEW_NODE_MAX;
    for (size_t i = 0; valid && i < reply->nodes_count; i++)
        valid = reply->nodes[i].node <= OVERVIEW_NODE_MAX;
    if (!valid) {
        free (reply);
        return false;
    }
    free (overview->sources[reply->node].reply);
    overview->sources[reply->node] = (struct overview_source){.reply = reply, .at_ms = now_ms, .answers = true};
    return true;
}

static bool knows_more (const struct overview_source *a, const struct overview_source *b)
{
    if (a->answers != b->answers)
        return a->answers;
    if (a->reply->epoch != b->reply->epoch)
        return a->reply->epoch > b->reply->epoch;
    return a->reply->leaderless < b->reply->leaderless;
}

const struct status_reply *overview_best_reply (const struct overview *overview)
{
    const struct overview_source *best = NULL;
    for (size_t node = 1; node <= OVERVIEW_NODE_MAX; node++) {
        const struct overview_source *source = &overview->sources[node];
        if (source->reply != NULL && (best == NULL || knows_more (source, best)))
            best = source;
    }
    return best != NULL ? best->reply : NULL;
}

static const struct status_reply *reply_of (const struct overview *overview, uint64_t node)
{
    return node <= OVERVIEW_NODE_MAX && overview->sources[node].answers ? overview->sources[node].reply : NULL;
}

/* ---- shards */

/* What a node says of its own replica, or NULL. What it says of other shards is hearsay. */
static const struct cluster_shard *replica_on (const struct overview *overview, uint64_t node, size_t shard)
{
    const struct status_reply *reply = reply_of (overview, node);
    return reply != NULL && shard < reply->shards_count && reply->shards[shard].has_role ? &reply->shards[shard] : NULL;
}

/* Only the highest term counts: a leader that is cut off takes a moment to notice. */
static void find_leader (
    const struct overview *overview, const struct cluster_shard *placed, struct overview_shard *out)
{
    size_t answering = 0;
    for (size_t i = 0; i < placed->replicas_count; i++) {
        const struct cluster_shard *own = replica_on (overview, placed->replicas[i].node, out->shard);
        answering += own != NULL;
        if (own != NULL && (own->term > out->term || (own->term == out->term && own->leader != 0))) {
            out->term = own->term;
            out->leader = own->leader;
        }
    }
    const struct cluster_shard *leader = replica_on (overview, out->leader, out->shard);
    if (leader != NULL && leader->role != SHARD_ROLE_LEADER)
        out->leader = 0;
    out->has_leader = out->leader != 0;
    if (out->has_leader)
        out->state = leader != NULL ? LEADERSHIP_LED : LEADERSHIP_UNKNOWN;
    else
        out->state = 2 * answering > placed->replicas_count ? LEADERSHIP_LEADERLESS : LEADERSHIP_UNKNOWN;
}

static struct overview_shard shard_row (struct overview *overview, const struct cluster_shard *placed, size_t shard)
{
    struct overview_shard out = {.shard = shard};
    find_leader (overview, placed, &out);
    bool led = out.state == LEADERSHIP_LED;
    if (led)
        placed = replica_on (overview, out.leader, shard);
    out.replicas_count = placed->replicas_count;
    out.replicas = arena_alloc (&overview->arena, out.replicas_count * sizeof *out.replicas);
    for (size_t i = 0; i < out.replicas_count; i++) {
        const struct cluster_replica *replica = &placed->replicas[i];
        const struct cluster_shard *own = replica_on (overview, replica->node, shard);
        out.replicas[i] = (struct overview_replica){.node = replica->node,
            .has_role = own != NULL,
            .role = own != NULL ? own->role : 0,
            .has_phase = led && replica->has_phase,
            .phase = led ? replica->phase : 0,
            .has_lag = led && replica->has_lag,
            .lag = led ? replica->lag : 0};
    }
    return out;
}

/* ---- nodes */

/* 0: alive and connected. */
static uint64_t belief_about (const struct status_reply *reply, uint64_t node)
{
    size_t at = 0;
    while (at < reply->nodes_count && reply->nodes[at].node != node)
        at++;
    switch (at < reply->nodes_count ? reply->nodes[at].state : 0) {
    case NODE_STATE_ALIVE:
        for (size_t i = 0; i < reply->observations.unlinked_count; i++)
            if (reply->observations.unlinked[i] == node)
                return PEER_BELIEF_UNLINKED;
        return 0;
    case NODE_STATE_SUSPECT:
        return PEER_BELIEF_SUSPECT;
    case NODE_STATE_DEAD:
        return PEER_BELIEF_DEAD;
    case NODE_STATE_LEFT:
        return PEER_BELIEF_LEFT;
    default:
        return PEER_BELIEF_UNKNOWN;
    }
}

static struct overview_node node_row (
    struct overview *overview, const struct status_reply *best, const struct cluster_node *member)
{
    const struct status_reply *own = reply_of (overview, member->node);
    struct overview_node out = {.node = member->node,
        .endpoint = member->client_endpoint,
        .replicas = member->replicas,
        .has_group = member->has_group,
        .group = member->group};
    if (own == NULL)
        return out;
    out.answers = out.has_doubts = out.has_uptime_ms = true;
    out.uptime_ms = own->uptime_ms;
    out.has_traffic = own->observations.has_traffic;
    out.traffic = own->observations.traffic;
    for (size_t i = 0; i < overview->view.shards_count; i++)
        out.leads += overview->view.shards[i].leader == out.node;
    out.doubts = arena_alloc (&overview->arena, best->nodes_count * sizeof *out.doubts);
    for (size_t i = 0; i < best->nodes_count; i++) {
        struct overview_doubt doubt = {best->nodes[i].node, belief_about (own, best->nodes[i].node)};
        if (doubt.belief != 0)
            out.doubts[out.doubts_count++] = doubt;
    }
    return out;
}

/* ---- in words */

static void add_note (struct cluster_overview *view, const char *text)
{
    view->notes[view->notes_count++] = bytes_text (text);
}

static void describe (struct overview *overview)
{
    struct cluster_overview *view = &overview->view;
    size_t answering = 0, older = 0, with_traffic = 0, shards[LEADERSHIP_UNKNOWN + 1] = {0};
    for (size_t i = 0; i < view->nodes_count; i++) {
        const struct status_reply *own = reply_of (overview, view->nodes[i].node);
        answering += own != NULL;
        older += own != NULL && !own->has_observations;
        with_traffic += view->nodes[i].has_traffic;
    }
    for (size_t i = 0; i < view->shards_count; i++)
        shards[view->shards[i].state]++;
    view->notes = arena_alloc (&overview->arena, CLUSTER_OVERVIEW_NOTES_COUNT_MAX * sizeof *view->notes);
    if (answering == 0) {
        view->summary = BYTES_LITERAL ("No node answers.");
        add_note (view, "The nodes may be down, or only unreachable from here.");
        return;
    }
    char *text = arena_alloc (&overview->arena, SUMMARY_BYTES);
    size_t len = (size_t) snprintf (
        text, SUMMARY_BYTES, "%zu of %zu nodes answer%s. ", answering, view->nodes_count, answering == 1 ? "s" : "");
    if (shards[LEADERSHIP_LED] == view->shards_count)
        snprintf (text + len, SUMMARY_BYTES - len, "All %zu shards have a leader.", view->shards_count);
    else
        snprintf (text + len, SUMMARY_BYTES - len, "Shards: %zu with a leader, %zu without, %zu unknown.",
            shards[LEADERSHIP_LED], shards[LEADERSHIP_LEADERLESS], shards[LEADERSHIP_UNKNOWN]);
    view->summary = bytes_text (text);
    if (shards[LEADERSHIP_UNKNOWN] > 0)
        add_note (view, "The silent nodes may be down, or may serve the unknown shards out of reach.");
    if (older > 0)
        add_note (view, "Nodes of an older release report no elections, lag or requests.");
    if (with_traffic + older < answering)
        add_note (view, with_traffic > 0 ? "Some nodes cannot verify tokens yet, so their requests are not shown."
                                         : "Requests and latency need a valid token of an operator.");
}

const struct cluster_overview *overview_compute (struct overview *overview, uint64_t now_ms)
{
    struct cluster_overview *view = &overview->view;
    const struct status_reply *best = overview_best_reply (overview);
    void *memory = overview->arena.base != NULL ? overview->arena.base : malloc (ARENA_BYTES);
    if (memory == NULL)
        return NULL;
    arena_init (&overview->arena, memory, ARENA_BYTES);
    *view = (struct cluster_overview){.nodes_count = 0};
    if (best != NULL) {
        view->shards = arena_alloc (&overview->arena, best->shards_count * sizeof *view->shards);
        for (size_t i = 0; i < best->shards_count; i++)
            view->shards[view->shards_count++] = shard_row (overview, &best->shards[i], i);
        view->nodes = arena_alloc (&overview->arena, best->nodes_count * sizeof *view->nodes);
        for (size_t i = 0; i < best->nodes_count; i++)
            view->nodes[view->nodes_count++] = node_row (overview, best, &best->nodes[i]);
        view->problems = best->problems;
        view->problems_count = overview->sources[best->node].answers ? best->problems_count : 0;
    }
    describe (overview);
    return overview_elections (overview, now_ms) ? view : NULL;
}

void overview_close (struct overview *overview)
{
    for (size_t node = 1; node <= OVERVIEW_NODE_MAX; node++)
        free (overview->sources[node].reply);
    free (overview->arena.base);
    memset (overview, 0, sizeof *overview);
}
