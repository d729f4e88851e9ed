/* Parses a scenario line by line, and then checks that its lines agree with each other. */
#include <stdio.h>
#include <string.h>

#include "client/chaos/script/script_words.h"

#define RANDOM_DURATION_MS_MIN 5000

enum setting { CLUSTER, BUILD, NODE_OPTIONS, NETWORK, SEED, DURATION, LOAD, RANDOM, SETTINGS };

static bool parse_cluster (struct script_words *words, struct script *script)
{
    uint32_t replicas = 0;
    do {
        uint64_t count = 0;
        if (script_take (words, "in groups")) {
            script->groups = true;
            continue;
        }
        if (script_take (words, "a gateway") || script_take (words, "gateway")) {
            script->gateway = true;
            continue;
        }
        if (script_take (words, "a worker") || script_take (words, "worker")) {
            script->worker = true;
            if (!script_at_end (words) && words->rest[0] == '-' &&
                !script_shell (words, script->worker_options, sizeof script->worker_options))
                return false;
            continue;
        }
        if (!script_at_digit (words))
            return script_expected (
                words, "'N nodes', 'N shards', 'N replicas', 'in groups', 'a gateway' or 'a worker'");
        if (!script_number (words, "a number", 1, 4096, &count))
            return false;
        if (script_take (words, "nodes") || script_take (words, "node"))
            script->nodes = (uint32_t) count;
        else if (script_take (words, "shards") || script_take (words, "shard"))
            script->shards = (uint32_t) count;
        else if (script_take (words, "replicas") || script_take (words, "replica"))
            replicas = (uint32_t) count;
        else
            return script_expected (words, "'nodes', 'shards' or 'replicas'");
    } while (!script_at_end (words));
    if (script->nodes > SCRIPT_NODES_MAX)
        return script_mistake (words, "a scenario can have at most %d nodes", SCRIPT_NODES_MAX);
    if (replicas > script->nodes || replicas > 7)
        return script_mistake (words, "there can be at most 7 replicas, and no more than there are nodes");
    uint32_t usual = script->nodes < 3 ? script->nodes : 3;
    script->replicas = replicas != 0 ? replicas : usual;
    return !script->groups || script->replicas == 3 || script->replicas == 5 ||
           script_mistake (words, "groups need three or five replicas");
}

static bool parse_build (struct script_words *words, struct script *script)
{
    script->build_line = words->line;
    return script_build (words, script->build);
}

static bool parse_node_options (struct script_words *words, struct script *script)
{
    char *options = script->node_options;
    script->node_options_line = words->line;
    if (script_at_end (words) || words->rest[0] != '-')
        return script_expected (words, "options of maitred");
    if (!script_shell (words, options, sizeof script->node_options))
        return false;
    size_t len = strcspn (options, "#");
    while (options[len - 1] == ' ' || options[len - 1] == '\t')
        len--;
    options[len] = '\0';
    return true;
}

static bool parse_network (struct script_words *words, struct script *script)
{
    script->network_line = words->line;
    if (script_take (words, "proxy"))
        script->network = SCRIPT_NETWORK_PROXY;
    else if (script_take (words, "namespaces"))
        script->network = SCRIPT_NETWORK_NAMESPACES;
    else
        return script_expected (words, "'proxy' or 'namespaces'");
    return true;
}

static bool parse_seed (struct script_words *words, struct script *script)
{
    script->has_seed = true;
    return script_number (words, "a seed", 0, INT64_MAX, &script->seed);
}

static bool parse_duration (struct script_words *words, struct script *script)
{
    return script_time_ms (words, false, &script->duration_ms);
}

static bool take_workload (struct script_words *words, struct script *script)
{
    static const char *const names[] = {"slots", "pairs", "orders", "idempotence", "set", "reads", "across"};
    size_t used = strlen (script->workloads);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (!script_take (words, names[i]))
            continue;
        if (strstr (script->workloads, names[i]) == NULL)
            snprintf (script->workloads + used, sizeof script->workloads - used, "%s%s", used > 0 ? "," : "", names[i]);
        return true;
    }
    return false;
}

static bool parse_load_number (struct script_words *words, struct script *script)
{
    uint64_t count = 0;
    if (!script_at_digit (words))
        return script_expected (words, "'none', 'N clients', 'N calls/s', 'workloads' or 'pinned calls'");
    if (!script_number (words, "a number", 1, 1000000, &count))
        return false;
    if (script_take (words, "calls/s"))
        script->pace = (uint32_t) count;
    else if (script_take (words, "clients") || script_take (words, "client"))
        script->clients = (uint32_t) count;
    else
        return script_expected (words, "'clients' or 'calls/s'");
    return script->clients <= 256 || script_mistake (words, "the load can have at most 256 clients");
}

static bool parse_load (struct script_words *words, struct script *script)
{
    if (script_take (words, "none")) {
        script->clients = 0;
        return true;
    }
    do {
        if (script_take (words, "pinned calls")) {
            script->pinned = true;
        } else if (script_take (words, "workloads") || script_take (words, "workload")) {
            if (!take_workload (words, script))
                return script_expected (words, "slots, pairs, orders, idempotence, set, reads or across");
            while (take_workload (words, script))
                continue;
        } else if (!parse_load_number (words, script)) {
            return false;
        }
    } while (!script_at_end (words));
    return true;
}

static bool parse_random (struct script_words *words, struct script *script)
{
    script->random_line = words->line;
    do {
        uint32_t family = 0;
        if (!script_family (words, &family))
            return false;
        script->random_families |= 1U << family;
    } while (!script_at_end (words));
    return true;
}

static bool parse_node (struct script_words *words, uint32_t *node)
{
    uint64_t number = 0;
    (void) script_take (words, "node");
    bool parsed = script_number (words, "a node", 1, SCRIPT_NODES_MAX, &number);
    *node = (uint32_t) number;
    return parsed;
}

static bool parse_gossip (struct script_words *words, struct script_gossip *gossip, uint64_t *at_ms)
{
    if (script_take (words, "on") && !parse_node (words, &gossip->observer))
        return false;
    gossip->never = script_take (words, "never");
    if (!script_need (words, "says") || !parse_node (words, &gossip->node) ||
        !(script_take (words, "has") || script_need (words, "is")))
        return false;
    if (gossip->observer == gossip->node)
        return script_mistake (words, "a node always takes itself for alive: ask another one");
    for (gossip->state = SCRIPT_ALIVE; gossip->state < SCRIPT_MEMBER_STATES; gossip->state++)
        if (script_take (words, script_member_state_names[gossip->state]))
            return gossip->never || !script_take (words, "at") || script_time_ms (words, false, at_ms);
    return script_expected (words, "alive, suspect, dead or left");
}

static bool parse_expectation (struct script_words *words, struct script *script)
{
    struct script_expectation expectation = {.line = words->line};
    bool parsed = true;
    if (script_take (words, "nothing lost")) {
        expectation.kind = SCRIPT_NOTHING_LOST;
    } else if (script_take (words, "no duplicates")) {
        expectation.kind = SCRIPT_NO_DUPLICATES;
    } else if (script_take (words, "no gap over")) {
        expectation.kind = SCRIPT_NO_GAP;
        parsed = script_time_ms (words, false, &expectation.limit);
    } else if (script_take (words, "no failed writes")) {
        expectation.kind = SCRIPT_NO_FAILED_WRITES;
    } else if (script_take (words, "at least")) {
        expectation.kind = SCRIPT_WRITES_AT_LEAST;
        parsed = script_number (words, "a number of writes", 1, UINT32_MAX, &expectation.limit) &&
                 (script_take (words, "write") || script_need (words, "writes"));
    } else if (script_at_percentile (words)) {
        expectation.kind = SCRIPT_LATENCY;
        parsed = script_percentile (words, &expectation.percentile_ppm) && script_need (words, "under") &&
                 script_time_ms (words, false, &expectation.limit);
    } else if (script_take (words, "calls fail during the outage")) {
        expectation.kind = SCRIPT_CALLS_FAIL;
    } else if (script_take (words, "the command succeeds")) {
        expectation.kind = SCRIPT_COMMAND_SUCCEEDS;
    } else if (script_take (words, "gossip")) {
        expectation.kind = SCRIPT_GOSSIP;
        parsed = parse_gossip (words, &expectation.gossip, &expectation.limit);
    } else {
        return script_expected_phrase (words,
            "'nothing lost', 'no duplicates', 'no gap over TIME', "
            "'p99 under TIME', 'calls fail during the outage', 'gossip says N is dead', "
            "'no failed writes', 'at least N writes' or 'the command succeeds'");
    }
    if (script->expectations_count == SCRIPT_EXPECTATIONS_MAX)
        return script_mistake (words, "a scenario can have at most %d expectations", SCRIPT_EXPECTATIONS_MAX);
    script->expectations[script->expectations_count++] = expectation;
    return parsed;
}

static bool parse_command (struct script_words *words, struct script *script, enum script_command_kind kind)
{
    const struct script_command *earlier = script_main_command (script);
    if (earlier != NULL && (kind == SCRIPT_RUN || kind == SCRIPT_REPEAT))
        return script_mistake (words, "there can be only one 'run' or 'repeat', and line %u has it", earlier->line);
    if (script->commands_count == SCRIPT_COMMANDS_MAX)
        return script_mistake (words, "a scenario can have at most %d commands", SCRIPT_COMMANDS_MAX);
    struct script_command *command = &script->commands[script->commands_count++];
    command->line = words->line;
    command->kind = kind;
    return script_shell (words, command->text, sizeof command->text);
}

static bool parse_statement (struct script_words *words, struct script *script, uint32_t lines[SETTINGS])
{
    static const struct {
        const char *word;
        bool (*parse) (struct script_words *words, struct script *script);
    } settings[SETTINGS] = {[CLUSTER] = {"cluster", parse_cluster},
        [BUILD] = {"build", parse_build},
        [NODE_OPTIONS] = {"node options", parse_node_options},
        [NETWORK] = {"network", parse_network},
        [SEED] = {"seed", parse_seed},
        [DURATION] = {"duration", parse_duration},
        [LOAD] = {"load", parse_load},
        [RANDOM] = {"random", parse_random}};
    static const char *const commands[] = {
        [SCRIPT_SETUP] = "setup", [SCRIPT_RUN] = "run", [SCRIPT_REPEAT] = "repeat", [SCRIPT_CHECK] = "check"};
    for (size_t i = 0; i < SETTINGS; i++) {
        if (!script_take (words, settings[i].word))
            continue;
        if (lines[i] != 0)
            return script_mistake (words, "'%s' was already given on line %u", settings[i].word, lines[i]);
        lines[i] = words->line;
        return settings[i].parse (words, script);
    }
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++)
        if (script_take (words, commands[i]))
            return parse_command (words, script, (enum script_command_kind) i);
    if (script_take (words, "expect"))
        return parse_expectation (words, script);
    struct script_words ahead = *words;
    struct script_step step;
    if (!script_take (&ahead, "at") && !script_take (&ahead, "every") && !script_take (&ahead, "after") &&
        !script_at_digit (&ahead))
        return script_expected (words, "cluster, build, node options, network, seed, duration, load, setup, run, "
                                       "repeat, check, at, every, after, random or expect");
    return script_parse_step (words, &step) &&
           (script_add_step (script, &step) ||
               script_mistake (words, "a scenario can have at most %d faults", SCRIPT_STEPS_MAX));
}

static bool parse_line (
    struct script_words *words, struct script *script, const char *text, size_t len, uint32_t lines[SETTINGS])
{
    char line[SCRIPT_LINE_SIZE];
    while (len > 0 && (text[len - 1] == '\r' || text[len - 1] == ' ' || text[len - 1] == '\t'))
        len--;
    if (len >= sizeof line)
        return script_mistake (words, "a line can have at most %d bytes", SCRIPT_LINE_SIZE - 1);
    for (size_t i = 0; i < len; i++)
        if (((unsigned char) text[i] < ' ' && text[i] != '\t') || text[i] == 0x7f)
            return script_mistake (words, "the line has a control character; a scenario is plain text");
    memcpy (line, text, len);
    line[len] = '\0';
    struct script_words own = {.rest = line, .line = words->line, .error = words->error};
    return script_at_end (&own) || (parse_statement (&own, script, lines) &&
                                       (script_at_end (&own) || script_expected (&own, "the end of the line")));
}

/* ---- checks across lines */

static bool check_target (
    struct script_words *words, const struct script *script, uint32_t nodes, const struct script_target *target)
{
    if (script_is_service (target) && !(target->kind == SCRIPT_GATEWAY ? script->gateway : script->worker))
        return script_mistake (
            words, "add 'a %s' to the 'cluster' line", target->kind == SCRIPT_GATEWAY ? "gateway" : "worker");
    for (uint32_t node = nodes + 1; node <= SCRIPT_NODES_MAX; node++)
        if ((target->set >> node & 1) != 0)
            return script_mistake (words, "there is no node %u: the cluster has %u", node, nodes);
    if (target->shard > script->shards)
        return script_mistake (words, "there is no shard %u: the cluster has %u", target->shard, script->shards);
    if (target->kind == SCRIPT_FOLLOWER && script->replicas == 1)
        return script_mistake (words, "a shard with one replica has no follower");
    if (target->provider[0] != '\0' && script->commands_count == 0)
        return script_mistake (
            words, "nothing creates the provider '%s': add a 'setup' command, or name a shard", target->provider);
    return true;
}

static bool check_joint (struct script_words *words, const struct script *script)
{
    bool load_spans =
        script->clients > 0 && (script->workloads[0] == '\0' || strstr (script->workloads, "across") != NULL);
    bool has_command = script_main_command (script) != NULL;
    if (script->shards == 1)
        return script_mistake (words, "only a booking across shards has these steps, and the cluster has one shard");
    if (has_command && load_spans)
        return script_mistake (words, "this could hit a booking of the built-in load instead of the command's: write "
                                      "'load none', or list workloads without 'across'");
    return has_command || load_spans ||
           script_mistake (words, "nothing books across shards: add the workload 'across'");
}

static bool check_every (struct script_words *words, const struct script *script, const struct script_step *step)
{
    const struct script_command *command = script_main_command (script);
    if (step->fault.kind == SCRIPT_ADD || step->fault.kind == SCRIPT_REMOVE)
        return script_mistake (words, "'every' cannot add or remove nodes; write a line for each");
    if (!script_ends_by_itself (&step->fault) && (step->duration_ms == 0 || step->duration_ms >= step->delay_ms))
        return script_mistake (words, "a fault that repeats needs a 'for' that is shorter than its interval");
    return script->duration_ms != 0 || (command != NULL && command->kind == SCRIPT_RUN) ||
           script_mistake (words, "'every' never ends, so the scenario needs a 'duration' or a 'run' command");
}

/* *nodes is the highest number that a node can get. */
static bool check_members (struct script_words *words, const struct script *script, uint32_t *nodes)
{
    bool resizes = script_count_faults (script, SCRIPT_ADD) + script_count_faults (script, SCRIPT_REMOVE) > 0;
    *nodes = script->nodes;
    for (uint32_t i = 0; resizes && i < script->steps_count; i++) {
        enum script_fault_kind kind = script->steps[i].fault.kind;
        words->line = script->steps[i].line;
        if (kind == SCRIPT_ADD && ++*nodes > SCRIPT_NODES_MAX)
            return script_mistake (words, "a scenario can have at most %d nodes", SCRIPT_NODES_MAX);
        if (kind == SCRIPT_FILL_DISK || kind == SCRIPT_POWER || kind == SCRIPT_WIPE || kind == SCRIPT_INJECT)
            return script_mistake (words, "this fault cannot be in a scenario that adds or removes nodes");
    }
    return true;
}

static bool check_step (struct script_words *words, const struct script *script, uint32_t nodes, uint32_t index)
{
    const struct script_step *step = &script->steps[index], *previous = index > 0 ? step - 1 : NULL;
    bool after_end = step->event == SCRIPT_PREVIOUS || step->event == SCRIPT_RECOVERY;
    words->line = step->line;
    if (script->random_families != 0)
        return script_mistake (words, "a scenario with 'random' (line %u) cannot list faults", script->random_line);
    if (previous == NULL && (after_end || step->event == SCRIPT_ELECTION))
        return script_mistake (words, "this event refers to the previous fault, but this is the first one");
    if (previous != NULL && previous->event == SCRIPT_EVERY && (after_end || step->event == SCRIPT_ELECTION))
        return script_mistake (words, "this event refers to the previous fault, but that one repeats");
    if (step->event == SCRIPT_EVERY && !check_every (words, script, step))
        return false;
    if (previous != NULL && after_end && previous->duration_ms == 0 && !script_ends_by_itself (&previous->fault))
        return script_mistake (words, "the fault on line %u never ends: give it a 'for'", previous->line);
    if (step->fault.target.kind == SCRIPT_MAIN_COMMAND && script_main_command (script) == NULL)
        return script_mistake (words, "there is no 'run' or 'repeat' command to kill");
    if (step->fault.target.kind == SCRIPT_MAIN_COMMAND && step->duration_ms == 0)
        return script_mistake (words, "say with 'for' when the command starts again");
    if (script_is_joint (&step->fault.target) && !check_joint (words, script))
        return false;
    if (step->fault.outage && !script_expects (script, SCRIPT_CALLS_FAIL))
        return script_mistake (words, "nothing checks this outage: add 'expect calls fail during the outage'");
    if (step->event == SCRIPT_OUTPUT && script_main_command (script) == NULL)
        return script_mistake (words, "there is no 'run' or 'repeat' command that could print this");
    if (script->duration_ms != 0 && step->delay_ms >= script->duration_ms)
        return script_mistake (words, "this fault would begin after the scenario's duration");
    return check_target (words, script, nodes, &step->fault.target) &&
           check_target (words, script, nodes, &step->fault.other);
}

static bool has_outage (const struct script *script)
{
    for (uint32_t i = 0; i < script->steps_count; i++)
        if (script->steps[i].fault.outage)
            return true;
    return false;
}

static bool check_gossip (struct script_words *words, const struct script *script, uint32_t nodes,
    const struct script_expectation *expectation)
{
    const struct script_target named = {.set = 1U << expectation->gossip.node | 1U << expectation->gossip.observer};
    if (script->duration_ms != 0 && expectation->limit >= script->duration_ms)
        return script_mistake (words, "this time is not within the scenario's duration");
    return check_target (words, script, nodes, &named);
}

static bool check_script (struct script_words *words, const struct script *script, const uint32_t lines[SETTINGS])
{
    bool has_command = script_main_command (script) != NULL;
    uint32_t nodes = 0;
    if (!check_members (words, script, &nodes))
        return false;
    for (uint32_t i = 0; i < script->steps_count; i++)
        if (!check_step (words, script, nodes, i))
            return false;
    for (uint32_t i = 0; i < script->expectations_count; i++) {
        words->line = script->expectations[i].line;
        if (script->expectations[i].kind == SCRIPT_GOSSIP &&
            !check_gossip (words, script, nodes, &script->expectations[i]))
            return false;
        if (script->expectations[i].kind == SCRIPT_CALLS_FAIL && !has_outage (script))
            return script_mistake (words, "say which fault is meant: 'at 2s kill 1 2 for 8s as an outage'");
        if (script->expectations[i].kind == SCRIPT_COMMAND_SUCCEEDS && !has_command)
            return script_mistake (words, "there is no 'run' or 'repeat' command");
    }
    words->line = lines[LOAD];
    if (script->clients == 0 && !has_command)
        return script_mistake (words, "without the built-in load, a scenario needs a 'run' or 'repeat' command");
    words->line = lines[RANDOM];
    if (script->random_families != 0 && script->duration_ms < RANDOM_DURATION_MS_MIN)
        return script_mistake (words, "random faults need a 'duration' of at least 5s");
    words->line = 0;
    if (script->steps_count == 0 && script->duration_ms == 0 && !has_command)
        return script_mistake (words, "the scenario has no fault, no command and no duration");
    return true;
}

bool script_parse (struct script *script, const char *text, size_t len, struct script_error *error)
{
    struct script_words words = {.rest = "", .error = error};
    uint32_t lines[SETTINGS] = {0};
    script_init (script);
    *error = (struct script_error){0};
    size_t at = len >= 3 && memcmp (text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    while (at < len) {
        const char *end = memchr (text + at, '\n', len - at);
        size_t line_len = end != NULL ? (size_t) (end - (text + at)) : len - at;
        words.line++;
        if (!parse_line (&words, script, text + at, line_len, lines))
            return false;
        at += line_len + 1;
    }
    return check_script (&words, script, lines);
}
