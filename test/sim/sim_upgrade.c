/* An upgrade under faults: nodes change from an older release to this one, one after the other, and back while it is held.
 * Around the pure cores it does what node/members/upgrade.c does.
 *
 * What must be true: nobody raises the rules while a node runs the older release, or ran it last; a node of that release never
 * meets the raise; and once every node runs this one, every shard follows. */
#include "test/sim/sim_upgrade.h"

#include "node/services/rules.h"

static bool held (const struct sim_node *node)
{
    return node->word % 2 == 1;
}

static uint64_t older_release (const struct sim *sim)
{
    return sim->options.seed % 2 == 0 ? RULES_1 : sim->options.seed % 4 == 1 ? RULES_3 : RULES_4;
}

void sim_upgrade_draw (struct sim *sim)
{
    if (!sim->options.families_set && sim->options.services && sim->options.seed % 3 == 2)
        sim->families |= SIM_UPGRADE;
}

void sim_upgrade_found (struct sim *sim)
{
    bool upgrades = sim->options.services && (sim->families & SIM_UPGRADE);
    for (uint32_t n = 1; n <= sim->nodes_count; n++)
        sim->nodes[n].release = upgrades ? older_release (sim) : RULES_NEWEST;
    sim->rules = RULES_1;
    if (upgrades && sim_chance (sim, 2)) /* kept in the folder by whoever runs this release first */
        for (uint32_t n = 1; n <= sim->nodes_count; n++)
            sim->nodes[n].word = 1;
}

uint64_t sim_upgrade_founding (const struct sim *sim, const struct sim_node *node)
{
    return node->epoch == 1 && !(sim->families & SIM_UPGRADE) ? RULES_NEWEST : 0;
}

void sim_upgrade_started (struct sim_node *node)
{
    node->ran = node->release;
}

uint64_t sim_upgrade_version (const struct sim_node *node)
{
    return node->release == RULES_1 ? 1 : gossip_version (node->release, node->word);
}

void sim_upgrade_perhaps (struct sim *sim)
{
    if (!sim->options.services || !(sim->families & SIM_UPGRADE) || !sim_chance (sim, 25))
        return;
    struct sim_node *node = &sim->nodes[sim_between (sim, 1, sim->nodes_count)];
    bool back = node->release == RULES_NEWEST;
    if (!node->alive || (back && !(held (node) && sim_chance (sim, 3))))
        return;
    sim_fault_count (sim, SIM_UPGRADE);
    sim_fault_dies (sim, node);
    node->release = back ? older_release (sim) : RULES_NEWEST;
    node->went_back = node->went_back || back;
    sim_trace (sim, "node %u: release %u from now on", node->index, (unsigned) node->release);
}

void sim_upgrade_finish (struct sim *sim, uint32_t stays_dead)
{
    bool told = false;
    for (uint32_t n = 1; n <= sim->nodes_count; n++) {
        struct sim_node *node = &sim->nodes[n];
        if (n == stays_dead)
            continue;
        if (node->release != RULES_NEWEST && node->alive)
            sim_node_crash (sim, node);
        node->release = RULES_NEWEST;
        if (!told && held (node)) /* one node is told, the others hear it from that one */
            node->word++;
        told = true;
    }
}

void sim_upgrade_learnt (struct sim *sim, const struct sim_replica *replica, uint64_t rules)
{
    if (rules <= sim->rules)
        return;
    sim_trace (sim, "%u.%u: rules %u", replica->node->index, replica->shard, (unsigned) rules);
    for (uint32_t n = 1; n <= sim->nodes_count; n++) {
        const struct sim_node *node = &sim->nodes[n];
        bool unheard = !node->alive && node->went_back; /* maybe nobody who lives knows that it did */
        if (node->ran < rules && !unheard)
            sim_fail (sim, "shard %u goes by the rules %u, and node %u runs or last ran an older release",
                replica->shard, (unsigned) rules, n);
    }
    sim->rules = rules;
}

void sim_upgrade_tick (struct sim_engine *engine, uint64_t now_ms)
{
    struct sim_node *node = engine->node;
    if (node->release == RULES_1)
        return;
    struct gossip_upgrade seen;
    gossip_upgrade (engine->gossip, engine->sim->nodes_count, NULL, &seen);
    node->word = seen.word > node->word ? seen.word : node->word;
    if (gossip_self (engine->gossip)->version != sim_upgrade_version (node))
        sim_engine_gossip_announce (engine, sim_upgrade_version (node), now_ms);
    uint64_t rules = engine->sim->rules; /* nodes take it from the system shard's log, here at once */
    for (size_t i = 0; i < node->replicas_count; i++)
        shard_rules_set (node->replicas[i]->shard_core->core,
            node->replicas[i]->shard == 0 ? gossip_upgrade_goal (&seen, rules, node->release) : rules);
}

bool sim_upgrade_settled (const struct sim *sim, const struct sim_replica *leader)
{
    struct shard_status status;
    if (!sim->options.services)
        return true;
    for (uint32_t n = 1; n <= sim->nodes_count; n++)
        if (!sim->nodes[n].alive)
            return true; /* what it could run may have been forgotten with those who had heard it */
    shard_status_get (leader->shard_core->core, &status);
    return sim->cut_from != 0 || status.rules == RULES_NEWEST;
}
