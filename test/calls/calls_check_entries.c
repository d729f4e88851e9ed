/* Every command's rows survive the log: encoded as a leader does and applied as a follower does, they are the same. */
#include "test/calls/calls.h"

#include "test/support/logged_entries.h"
#include "test/support/state_map.h"

#define PART_BYTES 700 /* so that many commands have several entries */

void calls_check_entries (struct calls_shard *shard, struct bytes command)
{
    const struct calls_world *world = shard->world;
    struct state_map map;
    struct logged_entries logged;
    struct buffer rows = {0};
    state_map_init (&map);
    struct state follower = state_map_state (&map);
    for (size_t i = 0; i < world->changes_count; i++) {
        const struct calls_change *change = &world->changes[i];
        if (change->before.data != NULL)
            state_put (&follower, change->key, change->before);
        if (change->after.data != NULL)
            rows_add_put (&rows, change->key, change->after);
        else
            rows_add_remove (&rows, change->key);
    }
    logged_entries_of_rows (&logged, command, bytes_of (rows.data, rows.len), shard->index, 1, PART_BYTES);
    for (size_t i = 0; i < logged.count; i++)
        if (logged_entries_apply (&logged, i, &follower) != STATUS_OK)
            calls_fail ("a follower cannot apply a command's entry", NULL);
    for (size_t i = 0; i < world->changes_count; i++) {
        const struct calls_change *change = &world->changes[i];
        struct bytes value;
        bool found = state_get (&follower, change->key, &value);
        if (found != (change->after.data != NULL) || (found && !bytes_equal (value, change->after)))
            calls_fail ("a follower has another row than its leader", NULL);
    }
    logged_entries_close (&logged);
    buffer_close (&rows);
    state_map_close (&map);
}
