/* The replica's index for searches, and what lets a follower answer them (node/calls/read_barrier.h). */
#include "node/services/inventory/avail/avail_index.h"
#include "node/services/inventory/avail/avail_search.h"
#include "node/shard/shard_internal.h"

#define INDEXES_BYTES_MAX ((size_t) 64 * 1024 * 1024) /* of all shards together */
#define SEARCHED_MS 100

void shard_search_close (struct shard *self)
{
    avail_index_destroy (&self->search_index);
    if (self->find_index != NULL)
        find_index_forget (self->find_index, self->shard);
}

/* A replica that is never searched has no index to maintain. The source's index is NULL without memory. */
static struct avail_source source_at (struct shard *self, uint64_t time_ms)
{
    if (self->search_index == NULL)
        self->search_index = avail_index_new (INDEXES_BYTES_MAX / self->services.shard_count);
    return (struct avail_source){.config = &self->services,
        .state = &self->writes.state,
        .index = self->search_index,
        .rules = self->rules,
        .time_ms = time_ms};
}

static void write_position (const struct shard *self, uint64_t time_ms, uint8_t position[SHARD_POSITION_BYTES])
{
    bytes_put_u64 (position, self->applied);
    bytes_put_u64 (position + sizeof (uint64_t), time_ms);
}

static uint64_t leader_time_ms (const struct shard *self, uint64_t now_ms, uint64_t wall_median_ms)
{
    return shard_ready (self) ? log_time_now (&self->log_time, now_ms, wall_median_ms) : 0;
}

bool shard_search_report (
    const struct shard *self, uint64_t now_ms, uint64_t wall_median_ms, uint8_t report[SHARD_REPORT_BYTES])
{
    struct raft_log_end end;
    if (self->fatal || !raft_log_end (self->raft, &end))
        return false;
    bytes_put_u64 (report, end.replica);
    bytes_put_u64 (report + 8, end.term);
    bytes_put_u64 (report + 16, end.index);
    bytes_put_u64 (report + 24, end.life);
    bytes_put_u64 (report + 32, leader_time_ms (self, now_ms, wall_median_ms));
    return true;
}

bool shard_search_seems_current (const struct shard *self)
{
    return self->applied == self->status.last_index && raft_configuration (self->raft)->count == 3;
}

bool shard_search_is_current (const struct shard *self, const uint8_t report[SHARD_REPORT_BYTES], uint64_t now_ms,
    uint64_t wall_median_ms, uint8_t position[SHARD_POSITION_BYTES])
{
    struct raft_log_end other = {
        bytes_get_u64 (report), bytes_get_u64 (report + 8), bytes_get_u64 (report + 16), bytes_get_u64 (report + 24)};
    uint64_t time_ms = bytes_get_u64 (report + 32);
    if (time_ms == 0)
        time_ms = leader_time_ms (self, now_ms, wall_median_ms);
    write_position (self, time_ms, position);
    return time_ms != 0 && !self->fatal && raft_is_current (self->raft, self->applied, &other);
}

bool shard_search_asks_position (const struct shard_call *call)
{
    return call->method->number == METHOD_NUMBER_AVAIL_SEARCH && shard_is_nodes_own (&call->principal);
}

bool shard_search_is_indexed (struct shard *self, const struct shard_call *call)
{
    struct avail_search_request request;
    arena_reset (self->scratch);
    return call->method->number == METHOD_NUMBER_AVAIL_SEARCH &&
           codec_decode (&avail_search_request_type, call->body, CODEC_STRICT, self->scratch, &request, NULL) ==
               STATUS_OK &&
           avail_search_is_indexed (&request);
}

void shard_search_read (
    struct shard *self, const struct shard_call *call, uint64_t time_ms, struct services_reply *reply)
{
    if (shard_search_asks_position (call)) {
        uint8_t *position = arena_alloc (self->scratch, SHARD_POSITION_BYTES);
        maitre_assert (position != NULL);
        write_position (self, time_ms, position);
        *reply = (struct services_reply){.body = bytes_of (position, SHARD_POSITION_BYTES)};
        return;
    }
    struct avail_source source = source_at (self, time_ms);
    services_read_search (&source, &call->principal, call->body, self->scratch, reply);
}

bool shard_search_open (struct shard *self, const uint8_t position[SHARD_POSITION_BYTES], struct avail_source *source)
{
    self->searched_until_ms = self->now_ms + SEARCHED_MS;
    if (self->fatal || self->trust != SHARD_VERIFIED || self->rules < RULES_3 ||
        self->applied < bytes_get_u64 (position))
        return false;
    uint64_t time_ms = bytes_get_u64 (position + sizeof (uint64_t));
    shard_guard_begin (self, SHARD_STAGE_READ);
    *source = source_at (self, time_ms > self->log_time.last_ms ? time_ms : self->log_time.last_ms);
    return source->index != NULL;
}
