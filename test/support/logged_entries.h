/* The entries that a leader of cluster version 4 logs for a command, for tests that have no shard. One at a time. */
#ifndef MAITRED_TEST_SUPPORT_LOGGED_ENTRIES_H
#define MAITRED_TEST_SUPPORT_LOGGED_ENTRIES_H

#include "node/shard/overlay.h"
#include "schemas/generated/log.h"
#include "test/support/rules_in_force.h"

struct logged_entries {
    uint64_t index, term; /* of the first */
    struct bytes *payloads;
    size_t count;
    struct buffer memory, spare;
    struct arena arena;
};

static inline struct arena logged_entries_arena (void)
{
    static alignas (16) uint8_t memory[2 * SERVICES_ARENA_BYTES_MIN];
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    return arena;
}

static inline void logged_entries_of_rows (struct logged_entries *self, struct bytes command, struct bytes rows,
    uint64_t index, uint64_t term, size_t part_bytes)
{
    struct log_entry header;
    *self = (struct logged_entries){.index = index, .term = term, .arena = logged_entries_arena ()};
    bool described = entry_describe (command, &self->arena, &header);
    maitre_assert (described);
    header.index = index;
    header.term = term;
    self->count = entry_encode (&header, rows, part_bytes, &self->memory, &self->arena, &self->payloads);
}

/* Runs the command, and leaves the state as it is. */
static inline void logged_entries_of_command (struct logged_entries *self, const struct services_config *config,
    struct state *state, struct bytes command, uint64_t index, uint64_t term, size_t part_bytes)
{
    struct arena arena = logged_entries_arena ();
    struct overlay writes;
    struct services_reply reply;
    struct buffer rows = {0};
    struct bytes key, value;
    overlay_init (&writes, state);
    enum status status = machine_execute (config, &writes.state, command, index, &arena, &reply);
    maitre_assert (status == STATUS_OK);
    for (size_t i = 0; i < writes.count; i++) {
        if (overlay_row_at (&writes, i, &key, &value))
            rows_add_put (&rows, key, value);
        else
            rows_add_remove (&rows, key);
    }
    logged_entries_of_rows (self, command, bytes_of (rows.data, rows.len), index, term, part_bytes);
    buffer_close (&rows);
    overlay_close (&writes);
}

static inline enum status logged_entries_apply (struct logged_entries *self, size_t number, struct state *state)
{
    const struct committed_entry entry = {self->index + number, self->term, self->payloads[number]};
    struct arena arena = self->arena;
    struct entry_effects effects;
    return entry_apply (state, &entry, RULES_NEWEST, &arena, &self->spare, &effects);
}

static inline void logged_entries_close (struct logged_entries *self)
{
    buffer_close (&self->memory);
    buffer_close (&self->spare);
}

#endif
