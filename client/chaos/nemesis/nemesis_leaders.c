/* Follows the changes of leader and of gossip, and pauses at failpoints, in the nodes' logs. Unlike a client, the logs
 * are not affected by network faults.
 */
#include <string.h>
#include <strings.h>

#include "client/chaos/nemesis/nemesis.h"

struct reading {
    struct nemesis *run;
    uint32_t node;
};

static void set_leader (struct nemesis *run, uint32_t shard, uint32_t leader)
{
    char path[NEMESIS_PATH];
    run->shards[shard].leader = leader;
    FILE *file = nemesis_path (path, run->options.dir, "leaders.jsonl") ? fopen (path, "ae") : NULL;
    if (file == NULL)
        return;
    fprintf (file, "{\"t\":%llu,\"shard\":%u,\"leader\":%u,\"term\":%llu}\n", (unsigned long long) nemesis_now_ns (),
        shard, leader, (unsigned long long) run->shards[shard].term);
    fclose (file);
}

static void read_member (struct nemesis *run, uint32_t observer, const char *line)
{
    const char *field = strstr (line, "\"state\":");
    char name[16];
    if (field == NULL || sscanf (field, "\"state\":\"%15[A-Z]", name) != 1)
        return;
    for (enum script_member_state state = SCRIPT_ALIVE; state < SCRIPT_MEMBER_STATES; state++)
        if (strcasecmp (name, script_member_state_names[state]) == 0)
            opinions_note (&run->opinions, observer, (uint32_t) nemesis_json_number (line, "peer"), state);
}

static void read_line (char *line, void *user)
{
    const struct reading *reading = user;
    struct nemesis *run = reading->run;
    if (sscanf (line, "maitred: failpoint %63[^:]", run->nodes[reading->node].failpoint) == 1)
        return;
    if (strstr (line, "\"event\":\"member\"") != NULL)
        read_member (run, reading->node, line);
    if (strstr (line, "\"event\":\"leader\"") == NULL)
        return;
    uint64_t number = nemesis_json_number (line, "shard"), leader = nemesis_json_number (line, "leader");
    uint64_t term = nemesis_json_number (line, "term");
    if (number > run->options.shards || leader == 0 || leader > UINT16_MAX)
        return;
    struct nemesis_shard *shard = &run->shards[number];
    shard->replicas |= 1U << reading->node;
    if (term <= shard->term)
        return;
    shard->term = term;
    shard->previous = shard->last;
    shard->last = (uint32_t) leader;
    shard->since_ms = nemesis_now_ms ();
    set_leader (run, (uint32_t) number, (uint32_t) leader);
}

void nemesis_leaders_watch (struct nemesis *run)
{
    static off_t offsets[NEMESIS_NODES_MAX + 1];
    static uint32_t starts[NEMESIS_NODES_MAX + 1];
    for (uint32_t node = 1; node <= run->options.nodes; node++) {
        char name[32], path[NEMESIS_PATH];
        bool ended = run->nodes[node].state == NODE_DOWN || run->nodes[node].starts != starts[node];
        starts[node] = run->nodes[node].starts;
        for (uint32_t shard = 0; ended && shard <= run->options.shards; shard++)
            if (run->shards[shard].leader == node)
                set_leader (run, shard, 0);
        if (ended)
            memset (run->opinions.states[node], 0, sizeof run->opinions.states[node]);
        snprintf (name, sizeof name, "node-%u.log", node);
        if (nemesis_path (path, run->cluster, name))
            nemesis_tail (path, &offsets[node], read_line, &(struct reading){run, node});
    }
}
