/* Parses a step: its event, its fault and its duration. */
#include "client/chaos/script/script_words.h"

#define DELAY_US_MAX INT64_C (10000000)
#define SYNC_US_MAX INT64_C (60000000)
#define SHIFT_US_MAX (INT64_C (7305) * 86400 * 1000000) /* twenty years */
#define LEFT_MIB_DEFAULT 32

static bool parse_shard (struct script_words *words, struct script_target *target)
{
    uint64_t shard = 0;
    if (!script_need (words, "of"))
        return false;
    if (!script_take (words, "shard"))
        return script_name (words, "a provider's name, or 'shard' and a number", target->provider);
    if (!script_number (words, "a shard", 0, 4096, &shard))
        return false;
    target->shard = (uint32_t) shard;
    return true;
}

static bool take_clients (struct script_words *words)
{
    return script_take (words, "the clients") || script_take (words, "clients");
}

static bool parse_list (struct script_words *words, struct script_target *target)
{
    uint64_t node = 0;
    bool named = script_take (words, "nodes") || script_take (words, "node");
    if (!named && !script_at_digit (words))
        return script_expected (
            words, "node numbers, 'all nodes', 'a random node', 'the leader of ...' or 'a follower of ...'");
    for (;;) {
        if (!script_number (words, "a node", 1, SCRIPT_NODES_MAX, &node))
            return false;
        target->set |= 1U << node;
        struct script_words ahead = *words;
        script_take (&ahead, "and");
        if (!script_at_digit (&ahead))
            return true;
        *words = ahead;
    }
}

static bool parse_nodes (struct script_words *words, struct script_target *target)
{
    if (script_take (words, "the leader")) {
        target->kind = SCRIPT_LEADER;
        return parse_shard (words, target);
    }
    if (script_take (words, "a follower")) {
        target->kind = SCRIPT_FOLLOWER;
        return parse_shard (words, target);
    }
    if (script_take (words, "a random node")) {
        target->kind = SCRIPT_RANDOM;
        return true;
    }
    if (!script_take (words, "all nodes") && !script_take (words, "all"))
        return parse_list (words, target);
    target->kind = SCRIPT_ALL;
    return true;
}

/* One side of a partition or a block. */
static bool parse_side (struct script_words *words, struct script_target *target, bool may_be_rest)
{
    if (take_clients (words)) {
        target->set = SCRIPT_CLIENTS;
        if (!script_take (words, "and"))
            return true;
    }
    if (may_be_rest && script_take (words, "the rest"))
        target->kind = SCRIPT_REST;
    else if (!parse_nodes (words, target))
        return false;
    if (script_take (words, "and the clients") || script_take (words, "and clients"))
        target->set |= SCRIPT_CLIENTS;
    return true;
}

static bool parse_sides (struct script_words *words, struct script_fault *fault, const char *between)
{
    if (!parse_side (words, &fault->target, false) || !script_need (words, between) ||
        !parse_side (words, &fault->other, true))
        return false;
    return (fault->target.set & fault->other.set) == 0 ||
           script_mistake (words, "the same node, or the clients, cannot be on both sides");
}

static bool parse_of (struct script_words *words, const char *phrase, struct script_target *target)
{
    return script_need (words, phrase) && parse_nodes (words, target);
}

/* Without "of", a network fault affects every link. */
static bool parse_links (struct script_words *words, const char *noun, struct script_target *target)
{
    if (!script_need (words, noun))
        return false;
    if (script_take (words, "of"))
        return parse_nodes (words, target);
    target->kind = SCRIPT_ALL;
    return true;
}

static bool parse_joint_step (struct script_words *words, struct script_target *target)
{
    for (target->joint_step = 0; target->joint_step < SCRIPT_JOINT_STEPS; target->joint_step++)
        if (script_take (words, script_joint_step_names[target->joint_step]))
            return true;
    return script_expected_phrase (words, "'before the prepare', 'after the prepare' or 'after the decision'");
}

static bool parse_process (struct script_words *words, struct script_fault *fault)
{
    if (script_take (words, "the gateway"))
        fault->target.kind = SCRIPT_GATEWAY;
    else if (script_take (words, "the worker"))
        fault->target.kind = SCRIPT_WORKER;
    else if (script_take (words, "the command"))
        fault->target.kind = SCRIPT_MAIN_COMMAND;
    else if (script_take (words, "the coordinator"))
        fault->target.kind = SCRIPT_COORDINATOR;
    else if (script_take (words, "a participant"))
        fault->target.kind = SCRIPT_PARTICIPANT;
    else
        return parse_nodes (words, &fault->target);
    if (fault->kind != SCRIPT_KILL && !script_is_service (&fault->target))
        return script_mistake (words, "only 'kill' takes the command, the coordinator or a participant");
    return !script_is_joint (&fault->target) || parse_joint_step (words, &fault->target);
}

static bool parse_upgrade (struct script_words *words, struct script_fault *fault)
{
    return parse_nodes (words, &fault->target) && script_need (words, "to") && script_build (words, fault->build);
}

static bool parse_partition (struct script_words *words, struct script_fault *fault)
{
    return parse_sides (words, fault, "from");
}

static bool parse_block (struct script_words *words, struct script_fault *fault)
{
    return script_need (words, "packets from") && parse_sides (words, fault, "to");
}

static bool parse_loss (struct script_words *words, struct script_fault *fault)
{
    return script_percent (words, false, 1000, &fault->amount) && parse_links (words, "of packets", &fault->target) &&
           (!script_take (words, "duplicate") || script_percent (words, false, 1000, &fault->spread));
}

static bool parse_delay (struct script_words *words, struct script_fault *fault)
{
    uint64_t rate = 0;
    if (!parse_links (words, "packets", &fault->target) || !script_need (words, "by") ||
        !script_time_us (words, false, DELAY_US_MAX, &fault->amount) ||
        (script_take (words, "jitter") && !script_time_us (words, false, DELAY_US_MAX, &fault->spread)))
        return false;
    if (script_take (words, "limit") &&
        (!script_number (words, "a rate", 1000, 1000000000, &rate) || !script_need (words, "bytes/s")))
        return false;
    fault->rate = (int64_t) rate;
    return true;
}

static bool parse_reset (struct script_words *words, struct script_fault *fault)
{
    return parse_links (words, "connections", &fault->target);
}

static bool parse_shift (struct script_words *words, struct script_fault *fault)
{
    return parse_of (words, "the clock of", &fault->target) && script_need (words, "by") &&
           script_time_us (words, true, SHIFT_US_MAX, &fault->amount);
}

static bool parse_drift (struct script_words *words, struct script_fault *fault)
{
    return parse_of (words, "the clock of", &fault->target) && script_need (words, "by") &&
           script_percent (words, true, 1000000, &fault->amount);
}

static bool parse_slow (struct script_words *words, struct script_fault *fault)
{
    return parse_of (words, "the disk of", &fault->target) && script_need (words, "by") &&
           script_time_us (words, false, SYNC_US_MAX, &fault->amount);
}

static bool parse_fail (struct script_words *words, struct script_fault *fault)
{
    return parse_of (words, "a sync of", &fault->target);
}

static bool parse_fill (struct script_words *words, struct script_fault *fault)
{
    uint64_t left_mib = LEFT_MIB_DEFAULT;
    if (!parse_of (words, "the disk of", &fault->target))
        return false;
    if (script_take (words, "leaving") &&
        (!script_number (words, "a number of MiB", 16, 512, &left_mib) || !script_need (words, "MiB")))
        return false;
    fault->amount = (int64_t) left_mib;
    return true;
}

static bool parse_power (struct script_words *words, struct script_fault *fault)
{
    fault->target.kind = SCRIPT_ALL;
    return script_need (words, "the power");
}

static bool parse_one_node (struct script_words *words, struct script_fault *fault)
{
    const struct script_target *target = &fault->target;
    if (!parse_nodes (words, &fault->target))
        return false;
    return (target->kind != SCRIPT_ALL && (target->set & (target->set - 1)) == 0) ||
           script_mistake (words, "this fault takes only one node at a time");
}

static bool parse_wipe (struct script_words *words, struct script_fault *fault)
{
    return script_need (words, "the disk of") && parse_one_node (words, fault);
}

static bool parse_add (struct script_words *words, struct script_fault *fault)
{
    (void) fault;
    return script_need (words, "a node");
}

static bool parse_run (struct script_words *words, struct script_fault *fault)
{
    return script_shell (words, fault->command, sizeof fault->command);
}

static bool parse_inject (struct script_words *words, struct script_fault *fault)
{
    return script_family (words, &fault->family) &&
           (!script_take (words, "seed") || script_number (words, "a seed", 0, UINT64_MAX, &fault->seed));
}

static bool parse_fault (struct script_words *words, struct script_fault *fault)
{
    static const struct {
        const char *verb;
        enum script_fault_kind kind;
        bool (*parse) (struct script_words *words, struct script_fault *fault);
    } verbs[] = {{"kill", SCRIPT_KILL, parse_process}, {"stop", SCRIPT_STOP, parse_process},
        {"pause", SCRIPT_PAUSE, parse_process}, {"partition", SCRIPT_PARTITION, parse_partition},
        {"block", SCRIPT_BLOCK, parse_block}, {"lose", SCRIPT_LOSS, parse_loss}, {"delay", SCRIPT_DELAY, parse_delay},
        {"reset", SCRIPT_RESET, parse_reset}, {"shift", SCRIPT_CLOCK_SHIFT, parse_shift},
        {"drift", SCRIPT_CLOCK_DRIFT, parse_drift}, {"slow", SCRIPT_SLOW_DISK, parse_slow},
        {"fail", SCRIPT_FAIL_SYNC, parse_fail}, {"fill", SCRIPT_FILL_DISK, parse_fill},
        {"cut", SCRIPT_POWER, parse_power}, {"wipe", SCRIPT_WIPE, parse_wipe}, {"add", SCRIPT_ADD, parse_add},
        {"remove", SCRIPT_REMOVE, parse_one_node}, {"run", SCRIPT_COMMAND, parse_run},
        {"upgrade", SCRIPT_UPGRADE, parse_upgrade}, {"inject", SCRIPT_INJECT, parse_inject}};
    for (size_t i = 0; i < sizeof verbs / sizeof verbs[0]; i++)
        if (script_take (words, verbs[i].verb)) {
            fault->kind = verbs[i].kind;
            return verbs[i].parse (words, fault);
        }
    return script_expected (words, "a fault (kill, stop, pause, partition, block, lose, delay, reset, shift, drift, "
                                   "slow, fail, fill, cut, wipe, add, remove, upgrade, run or inject)");
}

static bool parse_event (struct script_words *words, struct script_step *step)
{
    if (script_take (words, "at"))
        return script_time_ms (words, true, &step->delay_ms);
    if (script_take (words, "every")) {
        step->event = SCRIPT_EVERY;
        return script_time_ms (words, false, &step->delay_ms);
    }
    if ((script_at_digit (words) && !script_time_ms (words, true, &step->delay_ms)) || !script_need (words, "after"))
        return false;
    if (script_at_digit (words)) {
        struct script_words ahead = *words;
        if (script_time_ms (&ahead, true, &step->writes))
            return script_mistake (words, "write 'at' before a time, or name an event: '2s after the previous fault'");
        step->event = SCRIPT_WRITES;
        return script_number (words, "a number of writes", 1, UINT32_MAX, &step->writes) &&
               (script_take (words, "write") || script_need (words, "writes"));
    }
    if (script_take (words, "output")) {
        step->event = SCRIPT_OUTPUT;
        return script_name (words, "the text to wait for", step->text);
    }
    if (script_take (words, "the previous fault"))
        step->event = SCRIPT_PREVIOUS;
    else if (script_take (words, "recovery"))
        step->event = SCRIPT_RECOVERY;
    else if (script_take (words, "the election"))
        step->event = SCRIPT_ELECTION;
    else
        return script_expected (
            words, "'N writes', 'output \"TEXT\"', 'the previous fault', 'recovery' or 'the election'");
    return true;
}

bool script_parse_step (struct script_words *words, struct script_step *step)
{
    *step = (struct script_step){.line = words->line};
    if (!parse_event (words, step) || !parse_fault (words, &step->fault))
        return false;
    if (!script_take (words, "for")) {
        step->fault.outage = script_take (words, "as an outage");
        bool named = step->fault.target.provider[0] != '\0' || step->fault.other.provider[0] != '\0';
        return script_at_end (words) ||
               script_expected (words, named ? "'for' and a time (put a name with spaces in double quotes)"
                                             : "'for' and a time, or the end of the line");
    }
    if (step->fault.kind == SCRIPT_UPGRADE)
        return script_mistake (words, "an upgrade has no 'for': it ends when its last node has caught up");
    if (script_ends_by_itself (&step->fault))
        return script_mistake (words, "this fault has no 'for': it ends when the replicas have been copied");
    if (!script_time_ms (words, false, &step->duration_ms))
        return false;
    step->fault.outage = script_take (words, "as an outage");
    return true;
}
