#include "node/upkeep/self_check.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/upkeep/upkeep.h"
#include "schemas/runtime/planted.h"

#define RESTART_FILE "memory" /* not empty while the node starts again because of its memory */
#define SLICE_US 1000
#define PIECE_BYTES ((size_t) 32 * 1024)
#define RETRY_MS 1000
#define COMPARE_ADOPTED_MS 10000

static void set_trust (struct upkeep *upkeep, struct replica *replica, enum shard_trust trust)
{
    replica->unchecked = false;
    replica_step (upkeep->core, replica, &(struct shard_event){.type = SHARD_EVENT_TRUST, .trust = trust});
    if (replica->shard == 0)
        placement_record_applied (upkeep->membership);
}

/* ---- failures */

void self_check_fail (struct upkeep *upkeep, struct replica *replica, enum check_failure failure)
{
    if (failure > replica->check_failure)
        replica->check_failure = failure;
    upkeep->self_check.failed = true;
    if (failure != CHECK_FAILED_IN_MEMORY)
        return;
    replica->dead = true;
    replica->deadline_ms = UINT64_MAX;
    flush_forget (upkeep, replica);
}

void self_check_restart (struct upkeep *upkeep, const char *why)
{
    struct core *core = upkeep->core;
    event_log (EVENT_LOG_ERROR,
        "data has changed in memory: the node starts again from its disk; test this machine's memory",
        event_log_text ("why", why));
    enum status status = store_file_put (core->store, RESTART_FILE, BYTES_LITERAL ("1"));
    (void) status; /* then only the log has the finding */
    core->renewed = true;
}

static void act_on_failures (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    upkeep->self_check.failed = false;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica == NULL || replica->check_failure == CHECK_PASSED)
            continue;
        replica->was_corrupt = true;
        if (replica->check_failure == CHECK_FAILED_IN_MEMORY) {
            char why[80];
            snprintf (why, sizeof why, "a row or log entry of shard %u does not match its checksum", shard);
            self_check_restart (upkeep, why);
            quarantine_take_out (upkeep->calls, replica);
        } else {
            event_log (EVENT_LOG_ERROR,
                "this replica's rows are not those that were written; see client/manual/operators/corruption.md",
                event_log_u64 ("shard", shard));
            set_trust (upkeep, replica, SHARD_CORRUPT);
        }
        replica->check_failure = CHECK_PASSED;
    }
}

/* ---- the check after a start */

static bool needs_check (const struct replica *replica)
{
    return replica != NULL && replica->unchecked && !replica->damaged && !replica->dead;
}

/* Calls wait for a replica that leads, so it goes first. */
static struct replica *next_replica (const struct core *core)
{
    struct replica *first = NULL;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (!needs_check (replica))
            continue;
        if (shard == 0 || replica->leader_node == core->config.node)
            return replica;
        first = first != NULL ? first : replica;
    }
    return first;
}

static void finish (struct upkeep *upkeep, struct replica *replica, enum status status, const char *why)
{
    struct self_check *self = &upkeep->self_check;
    struct state_sum sum;
    if (status == STATUS_NOT_FOUND || (status == STATUS_ABORTED && PLANTED (NODE_WRONG_ROW_ON_DISK))) {
        if (!table_sum (replica->table, &sum)) { /* only the other replicas can show what was wrong before */
            table_set_sum (replica->table, store_cursor_sum (self->cursor));
            replica->compared.again_ms = upkeep->core->now_ms + COMPARE_ADOPTED_MS;
        }
        set_trust (upkeep, replica, SHARD_VERIFIED);
    } else if (status == STATUS_ABORTED) {
        replica->unchecked = false;
        self_check_fail (upkeep, replica, CHECK_FAILED);
    } else if (status == STATUS_DATA_LOSS) {
        set_trust (upkeep, replica, SHARD_CORRUPT);
        quarantine_begin (upkeep, replica, why);
    } else {
        event_log (EVENT_LOG_WARN, "a replica's state cannot be checked now, so it does not serve yet",
            event_log_u64 ("shard", replica->shard), event_log_text ("why", why));
        self->retry_ms = upkeep->core->now_ms + RETRY_MS;
    }
    store_cursor_close (&self->cursor);
}

static void read_piece (struct upkeep *upkeep)
{
    struct self_check *self = &upkeep->self_check;
    struct core *core = upkeep->core;
    struct store_error error = {.text = "out of memory"};
    enum status status = STATUS_OK;
    uint64_t bytes;
    struct replica *replica = core->replicas[self->shard];
    if (self->cursor == NULL || !needs_check (replica) || replica->id != self->replica ||
        replica->generation != self->generation) {
        store_cursor_close (&self->cursor);
        replica = next_replica (core);
        self->unchecked = replica != NULL;
        if (replica == NULL)
            return;
        self->shard = replica->shard;
        self->replica = replica->id;
        self->generation = replica->generation;
        status = store_cursor_open_checking (core->store, self->shard, self->replica, self->generation, &self->cursor);
    }
    if (status == STATUS_OK)
        status = store_cursor_skip (self->cursor, PIECE_BYTES, &bytes, &error);
    if (status != STATUS_OK)
        finish (upkeep, replica, status, error.text);
}

static bool can_read (const struct upkeep *upkeep)
{
    const struct self_check *self = &upkeep->self_check;
    return self->unchecked && upkeep->mending != MEND_COPIED && upkeep->core->now_ms >= self->retry_ms;
}

bool self_check_is_due (const struct upkeep *upkeep)
{
    return upkeep->self_check.failed || can_read (upkeep);
}

void self_check_step (struct upkeep *upkeep)
{
    struct self_check *self = &upkeep->self_check;
    if (can_read (upkeep)) {
        uint64_t until_us = clock_us () + SLICE_US;
        do
            read_piece (upkeep);
        while (can_read (upkeep) && clock_us () < until_us);
        if (!self->unchecked)
            event_log (EVENT_LOG_INFO, "the stored state has been checked",
                event_log_u64 ("after_ms", upkeep->core->now_ms - upkeep->core->started_ms));
    }
    if (upkeep->mending == MEND_COPIED) /* the database under the cursor goes away */
        store_cursor_close (&self->cursor);
    if (self->failed)
        act_on_failures (upkeep);
}

void self_check_start (struct upkeep *upkeep)
{
    struct store *store = upkeep->core->store;
    uint8_t *content = NULL;
    size_t len = 0;
    upkeep->self_check.has_restarted = store_file_get (store, RESTART_FILE, &content, &len) == STATUS_OK && len > 0;
    free (content);
    enum status status =
        upkeep->self_check.has_restarted ? store_file_put (store, RESTART_FILE, bytes_of (NULL, 0)) : STATUS_OK;
    (void) status; /* the warning then lasts for one more start */
}

void self_check_stop (struct upkeep *upkeep)
{
    store_cursor_close (&upkeep->self_check.cursor);
}
