/* The table of calls in flight: each has one reply due, none waits beyond its deadline. */
#include <stdlib.h>

#include "node/calls/calls.h"
#include "node/services/frame/share/share.h"
#include "schemas/runtime/checksum.h"
#include "node/calls/read_barrier.h"

#define STARTING_PATIENCE_MS_MAX 3000

enum status calls_open (struct calls *calls)
{
    calls->callers_seed = (uint64_t) calls->core->random_state[0] << 32 | calls->core->random_state[1];
    struct core *core = calls->core;
    uint32_t count = core->config.limits.calls;
    calls->table = calloc (count, sizeof *calls->table);
    if (calls->table == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    for (uint32_t i = count; i > 0; i--) {
        calls->table[i - 1].next = calls->free_first;
        /* Elsewhere at each start: a late reply to a call of an earlier life must find none of this one. */
        calls->table[i - 1].generation = core->random_state[1] + i * UINT32_C (0x9e3779b9);
        calls->free_first = i;
    }
    return STATUS_OK;
}

void calls_close (struct calls *calls)
{
    asks_close (calls);
    commons_close (calls);
    lookups_close (calls);
    flows_close (calls);
    revoked_links_close (calls);
    read_barrier_close (calls);
    free (calls->linkless.ids);
    free (calls->linkless_next.ids);
    if (calls->table == NULL)
        return;
    for (uint32_t i = 0; i < calls->core->config.limits.calls; i++) {
        free (calls->table[i].attempt);
        free (calls->table[i].held);
        if (calls->table[i].source != CALL_FREE && calls->table[i].source != CALL_PART)
            fanout_drop (calls, &calls->table[i].fanout);
    }
    free (calls->table);
    calls->table = NULL;
}

struct call *call_new (struct calls *calls, enum call_source source, call_answered *answered, void *asker)
{
    if (calls->free_first == 0)
        return NULL;
    struct call *call = &calls->table[calls->free_first - 1];
    calls->free_first = call->next;
    calls->used++;
    uint32_t generation = call->generation;
    memset (call, 0, offsetof (struct call, client));
    call->generation = generation;
    call->source = source;
    call->answered = answered;
    call->asker = asker;
    call->started_us = calls->core->now_us;
    return call;
}

/* The seed is of this start; the clock and the call's token make it another one each time. */
static struct id fresh_id (const struct core *core, uint64_t token)
{
    uint64_t random = token ^ token >> 16;
    for (int i = 0; i < 4; i++)
        random = random * UINT64_C (0x9e3779b97f4a7c15) + core->random_state[i] + core->now_us;
    return id_make (core->wall_median_ms != 0 ? core->wall_median_ms : clock_wall_ms (), 0, random);
}

struct call *call_own (struct calls *calls, uint32_t method, uint64_t patience_ms, call_answered *answered, void *asker)
{
    struct call *call = call_new (calls, CALL_OWN, answered, asker);
    if (call == NULL)
        return NULL;
    call->method = method_by_number (method);
    call->write = call->method->class == METHOD_WRITE || call->method->class == METHOD_SYSTEM_WRITE;
    call->principal = (struct principal){.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};
    call->deadline_ms = calls->core->now_ms + patience_ms;
    if (call->write)
        call->request_id = fresh_id (calls->core, call_token (calls, call));
    return call;
}

/* Guest keys cost nothing, so all readers without an account count as one caller. The other calls of such callers are
 * not counted, or one visitor could stop all logins and guest bookings. */
static uint32_t *caller_count (struct calls *calls, const struct call *call)
{
    const struct principal *caller = &call->principal;
    if (share_is_exempt (caller))
        return NULL;
    if (caller->kind == PRINCIPAL_KIND_GUEST || caller->kind == PRINCIPAL_KIND_ANONYMOUS)
        return call->reader ? &calls->callers[true][0] : NULL;
    uint64_t hash = checksum64 (calls->callers_seed, id_bytes (&caller->id));
    return &calls->callers[call->reader][1 + hash % (CALL_CALLER_SLOTS - 1)];
}

bool call_admit_share (struct calls *calls, struct call *call)
{
    uint32_t calls_max = calls->core->config.limits.calls;
    call->reader = call->method->number == METHOD_NUMBER_EVENTS_READ;
    calls->readers += call->reader;
    call->caller_count = caller_count (calls, call);
    bool exceeded = call->caller_count != NULL && ++*call->caller_count > calls_max / CALL_CALLER_SHARE;
    if (call->reader && (exceeded || calls->readers > calls_max / CALL_READERS_SHARE))
        call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_READERS",
            "too many readers wait for events at this node; ask another one, or come back later", 1000);
    else if (exceeded)
        call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
            "you have too many calls in flight at this node; slow down and send the same request id again", 10);
    else
        return true;
    return false;
}

void calls_end_readers (struct calls *calls)
{
    for (uint32_t i = 0; i < calls->core->config.limits.calls && calls->readers > 0; i++)
        if (calls->table[i].source != CALL_FREE && calls->table[i].reader)
            call_refuse (calls, &calls->table[i], STATUS_UNAVAILABLE, "DRAINING",
                "this node is about to stop; go on from the same cursor at another node", 1);
}

void call_free (struct calls *calls, struct call *call)
{
    maitre_assert (call->source != CALL_FREE && calls->used > 0);
    calls->readers -= call->reader;
    if (call->caller_count != NULL)
        --*call->caller_count;
    call_held_drop (calls, call);
    free (call->attempt);
    call->attempt = NULL;
    call->source = CALL_FREE;
    call->generation++;
    call->next = calls->free_first;
    calls->free_first = (uint32_t) (call - calls->table) + 1;
    calls->used--;
}

uint64_t call_token (const struct calls *calls, const struct call *call)
{
    return (uint64_t) call->generation << 32 | ((uint64_t) (call - calls->table) + 1);
}

struct call *call_find (struct calls *calls, uint64_t token)
{
    uint32_t number = (uint32_t) token;
    if (number == 0 || number > calls->core->config.limits.calls)
        return NULL;
    struct call *call = &calls->table[number - 1];
    if (call->source == CALL_FREE || call->generation != (uint32_t) (token >> 32))
        return NULL;
    return call;
}

uint64_t call_starting_patience_ms (const struct core *core)
{
    const uint64_t least_ms = core->config.election_timeout_ms / 2, grown_ms = (core->now_ms - core->started_ms) / 4;
    return least_ms + (grown_ms < STARTING_PATIENCE_MS_MAX ? grown_ms : STARTING_PATIENCE_MS_MAX);
}

uint64_t call_remaining_ms (const struct core *core, const struct call *call)
{
    return call->deadline_ms > core->now_ms ? call->deadline_ms - core->now_ms : 0;
}

/* ---- answers */

void call_answer (struct calls *calls, struct call *call, const struct route_answer *answer)
{
    maitre_assert (call->source != CALL_FREE);
    call->answered (call->asker, call, answer);
    if (call->fanout != NULL && call->source != CALL_PART)
        fanout_drop (calls, &call->fanout);
    call_free (calls, call);
}

void call_answer_value (struct calls *calls, struct call *call, const void *value)
{
    struct core *core = calls->core;
    size_t len;
    enum status status = codec_encode (call->method->reply, value, core->page, CORE_PAGE_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    struct route_answer answer = {.status = STATUS_OK, .body = bytes_of (core->page, len)};
    call_answer (calls, call, &answer);
}

void call_refuse (struct calls *calls, struct call *call, enum status status, const char *reason, const char *message,
    uint32_t retry_after_ms)
{
    struct route_answer answer = {
        .status = status, .reason = reason, .message = message, .retry_after_ms = retry_after_ms};
    call_answer (calls, call, &answer);
}

/* ---- calls that must not wait longer */

void calls_expire (struct calls *calls)
{
    struct core *core = calls->core;
    if (core->now_ms < calls->checked_ms + 20)
        return;
    calls->checked_ms = core->now_ms;
    uint32_t left = calls->used;
    for (uint32_t i = 0; i < core->config.limits.calls && left > 0; i++) {
        struct call *call = &calls->table[i];
        if (call->source == CALL_FREE)
            continue;
        left--;
        if (core->now_ms < call->deadline_ms)
            continue;
        struct route_answer answer = {.status = STATUS_DEADLINE_EXCEEDED,
            .reason = "DEADLINE",
            .message = call->write && call->started
                           ? "no answer came in time; send the same request id again, or ask call.Outcome"
                           : "no answer came in time; try again with more time",
            .maybe_applied = call->write && call->started};
        call_answer (calls, call, &answer);
    }
}

void calls_link_lost (struct calls *calls, uint32_t node)
{
    for (uint32_t i = 0; i < calls->core->config.limits.calls; i++) {
        struct call *call = &calls->table[i];
        if (call->source == CALL_FREE)
            continue;
        if (call->source == CALL_PEER && call->peer_node == node) {
            /* Nobody is there to take the reply; a shard's late one finds no call. */
            fanout_drop (calls, &call->fanout);
            call_free (calls, call);
            continue;
        }
        if (call->forwarded_to != node)
            continue;
        struct route_answer answer = {.status = STATUS_UNAVAILABLE,
            .reason = "LINK_LOST",
            .message = "the connection to the shard's leader broke; send the same request id again",
            .retry_after_ms = 1, /* it waits here for the next one */
            .maybe_applied = call->write};
        call_answer (calls, call, &answer);
    }
}

void calls_moved (struct calls *calls)
{
    struct core *core = calls->core;
    if (!core->leaders_changed)
        return;
    core->leaders_changed = false;
    calls->held_again = calls->held > 0;
    uint32_t left = calls->used;
    for (uint32_t i = 0; i < core->config.limits.calls && left > 0; i++) {
        struct call *call = &calls->table[i];
        if (call->source == CALL_FREE)
            continue;
        left--;
        if (call->forwarded_term == 0)
            continue;
        const struct route_shard *route = route_map_shard (&core->map, call->shard);
        maitre_assert (route != NULL);
        if (route->leader_node == 0 || route->leader_node == call->forwarded_to ||
            route->leader_term <= call->forwarded_term)
            continue;
        struct route_answer answer = {.status = STATUS_UNAVAILABLE,
            .reason = "LEADER_LOST",
            .message = "another node leads the shard meanwhile; send the same request id again",
            .leader_node = route->leader_node,
            .maybe_applied = call->write};
        call_answer (calls, call, &answer);
    }
}

void calls_shard_lost (struct calls *calls, uint32_t shard)
{
    for (uint32_t i = 0; i < calls->core->config.limits.calls; i++) {
        struct call *call = &calls->table[i];
        if (call->source == CALL_FREE || call->shard != shard || !call->started || call->forwarded_to != 0 ||
            (call->fanout != NULL && call->source != CALL_PART))
            continue;
        struct route_answer answer = {.status = STATUS_UNAVAILABLE,
            .reason = "LEADER_LOST",
            .message = "the shard's state on its leader is damaged and filled anew; send the same request id again",
            .retry_after_ms = CALL_RETRY_MS,
            .maybe_applied = call->write};
        call_answer (calls, call, &answer);
    }
}
