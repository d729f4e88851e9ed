/* In the end the shard of each customer, and of each owner, knows every other shard that has something of his: a list that asks only
 * those lacks nothing. */
#include "test/sim/workload/sim_work.h"

#include "node/services/base/feed/events_add.h"
#include "node/services/base/keys.h"
#include "schemas/runtime/placement_hash.h"

static bool knows (uint32_t shard, const struct id *who, uint32_t where)
{
    struct key key = key_entity (TABLE_PLACE, who);
    struct bytes value;
    key_u32 (&key, where);
    return state_get (history_state (shard), key_of (&key), &value);
}

/* Both run under the rules that the feed came with. */
static bool in_force (uint32_t shard)
{
    struct state state;
    state = *history_state (shard);
    return services_rules (&state) >= RULES_2;
}

static void check (const struct id *who, uint32_t where, const char *what)
{
    uint32_t home = placement_shard (id_hash (who), fleet.shards_count - 1);
    if (home == where || !in_force (home) || !in_force (where))
        return;
    simulation.counts.places++;
    if (!knows (home, who, where))
        sim_fail ("shard %u has %s of somebody, and his own shard %u does not know", where, what, home);
}

/* The next leader goes on behind the events that count as told, so their customers' shards must know by now. */
void work_places_committed (uint32_t shard)
{
    static uint64_t memory[FEED_EVENT_ARENA_MAX / sizeof (uint64_t) + 1];
    const struct services_config config = history_services (shard);
    uint64_t told, *checked = &work_of ()->shards[shard].told_checked;
    if (shard == 0 || !services_told (&config, history_state (shard), &told))
        return;
    while (*checked < told) {
        struct key key = event_key (++*checked);
        struct bytes stored;
        struct feed_event event;
        struct arena arena;
        arena_init (&arena, memory, sizeof memory);
        if (state_get (history_state (shard), key_of (&key), &stored) &&
            codec_decode (&feed_event_type, stored, CODEC_STRICT, &arena, &event, NULL) == STATUS_OK &&
            event.has_customer)
            check (&event.customer, shard, "reported an event");
    }
}

void work_places_final (void)
{
    const struct sim_work *work = work_of ();
    struct id owner = work_admin ().id;
    for (size_t i = 0; i < work->things_count; i++) {
        const struct work_thing *thing = &work->things[i];
        struct id customer = work_customer (thing->customer).id;
        if (thing->created && thing->kind != WORK_API_KEY)
            check (&customer, thing->shard, thing->kind == WORK_ORDER ? "an order" : "a reservation");
    }
    for (uint32_t shard = 1; shard < fleet.shards_count; shard++)
        if (work->shards[shard].provider)
            check (&owner, shard, "a provider");
}
