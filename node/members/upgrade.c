/* Every node announces in gossip what it can run, and repeats the operator's newest word. The leader of the system shard raises
 * that shard's rules once every node can run them: they are the cluster's version. The leaders of the other shards follow. */
#include <stdlib.h>

#include "node/members/membership.h"

#define HEARSAY_MS 3000     /* after its start a node has heard of the others */
#define WORD_FILE "upgrade" /* the operator's newest word on it, 8 bytes */
#define ROLES_OPERATING (ROLE_OPERATOR | ROLE_ADMIN)

static_assert (STORE_FORMAT == RULES_NEWEST, "a folder's format is the rules that were in force");

bool upgrade_load (struct membership *membership, struct node_error *error)
{
    struct core *core = membership->core;
    uint8_t *content = NULL;
    size_t len = 0;
    core->rules = store_format (core->store);
    core->upgrading = core->rules < core->config.newest_version;
    enum status status = store_file_get (core->store, WORD_FILE, &content, &len);
    bool fine = status == STATUS_NOT_FOUND || (status == STATUS_OK && len == 8);
    if (fine && status == STATUS_OK)
        membership->upgrade_word = bytes_get_u64 (content);
    free (content);
    return fine || node_fail (error, NODE_EXIT_DAMAGE,
                       "%s/files/" WORD_FILE
                       " cannot be read: remove it, then say again whether the upgrade is to be held: maitre cluster "
                       "upgrade --hold",
                       core->config.data);
}

uint64_t upgrade_version (const struct membership *membership)
{
    return gossip_version (membership->core->config.newest_version, membership->upgrade_word);
}

void upgrade_learn (struct core *core, uint64_t rules)
{
    if (rules <= core->rules)
        return;
    if (rules > core->config.newest_version)
        node_halt ("the cluster was upgraded to a newer release than this one: start that release here");
    /* Before anything is written back by them: an older release is to say so at its start, and not to meet it. */
    if (store_format_set (core->store, (uint32_t) rules) != STATUS_OK)
        node_halt ("the format of the data folder cannot be written: check the disk");
    core->rules = rules;
    event_log (EVENT_LOG_INFO, "the cluster has a newer version: older releases cannot run in it any more",
        event_log_u64 ("cluster_version", rules));
}

/* Nothing of it is told before it is kept. */
static void take_word (struct membership *membership, uint64_t word)
{
    uint8_t content[8];
    bytes_put_u64 (content, word);
    if (store_file_put (membership->core->store, WORD_FILE, bytes_of (content, sizeof content)) != STATUS_OK)
        node_halt ("files of the data folder cannot be written: check the disk");
    membership->upgrade_word = word;
    gossip_driver_announce (membership, upgrade_version (membership));
    event_log (EVENT_LOG_INFO, word % 2 == 1 ? "the upgrade of the cluster is held" : "the upgrade may be finished");
}

/* Who left, and who was invited and never came. */
static void note_gone (const struct membership *membership, bool gone[CLUSTER_NODES_MAX + 1])
{
    const struct placement *record = &membership->placement.record;
    memset (gone, 0, CLUSTER_NODES_MAX + 1);
    for (uint32_t node = 1; node <= record->members_count; node++) {
        uint64_t state = placement_member_state (record, node);
        gone[node] =
            state == STANDING_LEFT || (state == STANDING_JOINING && !placement_node (record, node)->has_folder);
    }
}

void upgrade_tick (struct membership *membership)
{
    struct core *core = membership->core;
    struct gossip_upgrade seen;
    bool gone[CLUSTER_NODES_MAX + 1];
    note_gone (membership, gone);
    gossip_upgrade (membership->gossip, core->config.nodes.node_count, gone, &seen);
    if (seen.word > membership->upgrade_word)
        take_word (membership, seen.word);
    uint64_t rules = core->rules, goal = gossip_upgrade_goal (&seen, rules, core->config.newest_version);
    core->upgrading = goal > rules || (seen.rules == 0 && core->now_ms < core->started_ms + HEARSAY_MS);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        if (core->replicas[shard] != NULL)
            shard_rules_set (core->replicas[shard]->core, shard == 0 ? goal : rules);
    }
}

/* ---- cluster.Upgrade */

static uint32_t shards_behind (const struct core *core)
{
    uint32_t behind = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct shard_status status;
        if (core->replicas[shard] == NULL)
            continue;
        shard_status_get (core->replicas[shard]->core, &status);
        behind += status.rules < core->rules;
    }
    return behind;
}

void upgrade_answer (struct membership *membership, struct call *call, const struct upgrade_request *request)
{
    struct core *core = membership->core;
    if (request->has_word && (call->principal.roles & ROLES_OPERATING) == 0) {
        call_refuse (membership->calls, call, STATUS_PERMISSION_DENIED, "NOT_ALLOWED",
            "holding and finishing an upgrade take the role operator or admin", 0);
        return;
    }
    bool held = membership->upgrade_word % 2 == 1;
    if (request->has_word && held != (request->word == UPGRADE_WORD_HOLD))
        take_word (membership, membership->upgrade_word + 1);
    uint32_t count = 0;
    bool gone[CLUSTER_NODES_MAX + 1];
    note_gone (membership, gone);
    struct upgrade_node *nodes = arena_alloc (&core->arena, core->config.nodes.node_count * sizeof *nodes);
    maitre_assert (nodes != NULL);
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
        if (gone[node])
            continue;
        struct upgrade_node *row = &nodes[count++];
        *row = (struct upgrade_node){.node = node, .state = NODE_STATE_DEAD};
        if (member == NULL)
            continue;
        row->state = (uint64_t) member->state;
        row->has_newest = true;
        row->newest = gossip_version_rules (member->version);
    }
    struct upgrade_reply reply = {
        .cluster_version = core->rules,
        .newest = core->config.newest_version,
        .held = membership->upgrade_word % 2 == 1,
        .nodes = nodes,
        .nodes_count = count,
        .shards_behind = shards_behind (core),
    };
    call_answer_value (membership->calls, call, &reply);
}
