/* The entries that an earlier release applied, on standard input, applied once more under the rules of that release: the same
 * state and the same answers, byte for byte. In the middle of an upgrade replicas of both releases apply one log.
 *
 * Exit 0: the same; 1: not. Made by the unit tests of the services and the all-calls generator of that release. */
#include "test/compat/entry_record.h"
#include "test/support/reply_hash.h"
#include "test/support/services_world.h"

static uint8_t payload[STATE_VALUE_BYTES_MAX + 4096];

static const char *method_name (struct arena *arena, struct bytes bytes)
{
    struct log_entry entry;
    arena_reset (arena);
    if (codec_decode (&log_entry_type, bytes, CODEC_STRICT, arena, &entry, NULL) != STATUS_OK || !entry.has_method)
        return "housekeeping";
    const struct method *method = method_by_number ((uint32_t) entry.method);
    return method != NULL ? method->name : "an unknown method";
}

int main (void)
{
    struct world world, *w = &world;
    struct entry_record record;
    unsigned long same = 0, shards = 0, other = 0;
    uint64_t hash = 0;
    bool open = false, follows = false;
    while (entry_record_read (stdin, &record, payload, sizeof payload)) {
        if (record.index == 1) {
            if (open)
                world_close (w);
            world_init_under (w, record.rules);
            open = follows = true;
            hash = world_hash (w->map.tree, false);
            shards++;
        }
        w->config = (struct services_config){.shard = (uint32_t) record.shard,
            .shard_count = (uint32_t) record.shard_count,
            .records_max = record.records_max,
            .record_ttl_ms = record.record_ttl_ms};
        follows = follows && hash == record.before;
        if (!follows) /* its test had changed the state by hand, or an entry before this one already did something else */
            continue;
        arena_reset (&w->arena);
        struct bytes bytes = bytes_of (payload, record.len);
        enum status status = machine_execute (&w->config, &w->state, bytes, record.index, &w->arena, &w->reply);
        hash = world_hash (w->map.tree, false);
        bool state = hash == record.after;
        if (status == STATUS_OK && state && reply_hash (&w->reply) == record.reply) {
            same++;
            continue;
        }
        other++;
        follows = false;
        fprintf (stderr, "shard %lu, entry %lu: %s now answers %d %s (%s) and leaves %s state\n", shards,
            (unsigned long) record.index, method_name (&w->read_arena, bytes), (int) w->reply.status,
            w->reply.reason != NULL ? w->reply.reason : "", w->reply.message != NULL ? w->reply.message : "",
            state ? "the same" : "another");
    }
    if (open)
        world_close (w);
    printf ("%lu entries of %lu shards did the same, %lu something else\n", same, shards, other);
    return same > 0 && other == 0 ? 0 : 1;
}
