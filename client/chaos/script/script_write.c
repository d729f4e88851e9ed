/* Writes a scenario as text that the parser accepts. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "client/chaos/script/script_words.h"

__attribute__ ((format (printf, 2, 3))) static void put (char out[SCRIPT_LINE_SIZE], const char *format, ...)
{
    size_t used = strlen (out);
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (out + used, SCRIPT_LINE_SIZE - used, format, arguments);
    va_end (arguments);
}

/* value / scale without trailing zeros. The scale is a power of ten. */
static void put_decimal (char out[SCRIPT_LINE_SIZE], int64_t value, int64_t scale, const char *unit)
{
    put (out, "%s%lld", value < 0 ? "-" : "", llabs (value) / scale);
    long long rest = llabs (value) % scale;
    if (rest != 0)
        put (out, ".");
    for (scale /= 10; rest != 0 && scale > 0; scale /= 10) {
        put (out, "%lld", rest / scale);
        rest %= scale;
    }
    put (out, "%s", unit);
}

static void put_time (char out[SCRIPT_LINE_SIZE], int64_t us)
{
    for (size_t i = 0; us != 0 && script_units[i].us > 1000000; i++)
        if (us % script_units[i].us == 0) {
            put_decimal (out, us / script_units[i].us, 1, script_units[i].name);
            return;
        }
    if (us == 0 || llabs (us) >= 1000000)
        put_decimal (out, us, 1000000, "s");
    else
        put_decimal (out, us, 1000, "ms");
}

static void put_target (char out[SCRIPT_LINE_SIZE], const char *before, const struct script_target *target)
{
    put (out, "%s", before);
    if (target->kind == SCRIPT_LEADER || target->kind == SCRIPT_FOLLOWER) {
        const char *name = target->provider;
        const char *quote = strpbrk (name, " \t,#") != NULL || strcmp (name, "shard") == 0 ? "\"" : "";
        put (out, " %s of ", target->kind == SCRIPT_LEADER ? "the leader" : "a follower");
        if (name[0] == '\0')
            put (out, "shard %u", target->shard);
        else
            put (out, "%s%s%s", quote, name, quote);
    } else if (target->kind != SCRIPT_LISTED) {
        static const char *const names[] = {[SCRIPT_ALL] = "all nodes",
            [SCRIPT_REST] = "the rest",
            [SCRIPT_RANDOM] = "a random node",
            [SCRIPT_GATEWAY] = "the gateway",
            [SCRIPT_WORKER] = "the worker",
            [SCRIPT_MAIN_COMMAND] = "the command",
            [SCRIPT_COORDINATOR] = "the coordinator",
            [SCRIPT_PARTICIPANT] = "a participant"};
        put (out, " %s", names[target->kind]);
        if (script_is_joint (target))
            put (out, " %s", script_joint_step_names[target->joint_step]);
    }
    for (uint32_t node = 1; node <= SCRIPT_NODES_MAX; node++)
        if ((target->set >> node & 1) != 0)
            put (out, " %u", node);
    if ((target->set & SCRIPT_CLIENTS) != 0)
        put (out, "%s the clients", target->kind == SCRIPT_LISTED && target->set == SCRIPT_CLIENTS ? "" : " and");
}

static void put_links (char out[SCRIPT_LINE_SIZE], const char *before, const struct script_target *target)
{
    put (out, "%s", before);
    if (target->kind != SCRIPT_ALL)
        put_target (out, " of", target);
}

static void put_loss (char out[SCRIPT_LINE_SIZE], const struct script_fault *fault)
{
    put (out, "lose ");
    put_decimal (out, fault->amount, 10, "%");
    put_links (out, " of packets", &fault->target);
    if (fault->spread != 0) {
        put (out, ", duplicate ");
        put_decimal (out, fault->spread, 10, "%");
    }
}

static void put_delay (char out[SCRIPT_LINE_SIZE], const struct script_fault *fault)
{
    put_links (out, "delay packets", &fault->target);
    put (out, " by ");
    put_time (out, fault->amount);
    if (fault->spread != 0) {
        put (out, ", jitter ");
        put_time (out, fault->spread);
    }
    if (fault->rate != 0)
        put (out, ", limit %lld bytes/s", (long long) fault->rate);
}

static void put_fault (char out[SCRIPT_LINE_SIZE], const struct script_fault *fault)
{
    static const char *const before_target[SCRIPT_INJECT + 1] = {[SCRIPT_KILL] = "kill",
        [SCRIPT_STOP] = "stop",
        [SCRIPT_PAUSE] = "pause",
        [SCRIPT_PARTITION] = "partition",
        [SCRIPT_BLOCK] = "block packets from",
        [SCRIPT_CLOCK_SHIFT] = "shift the clock of",
        [SCRIPT_CLOCK_DRIFT] = "drift the clock of",
        [SCRIPT_SLOW_DISK] = "slow the disk of",
        [SCRIPT_FAIL_SYNC] = "fail a sync of",
        [SCRIPT_FILL_DISK] = "fill the disk of",
        [SCRIPT_WIPE] = "wipe the disk of",
        [SCRIPT_UPGRADE] = "upgrade",
        [SCRIPT_REMOVE] = "remove"};
    if (before_target[fault->kind] != NULL)
        put_target (out, before_target[fault->kind], &fault->target);
    switch (fault->kind) {
    case SCRIPT_PARTITION:
    case SCRIPT_BLOCK:
        put_target (out, fault->kind == SCRIPT_BLOCK ? " to" : " from", &fault->other);
        break;
    case SCRIPT_LOSS:
        put_loss (out, fault);
        break;
    case SCRIPT_DELAY:
        put_delay (out, fault);
        break;
    case SCRIPT_RESET:
        put_links (out, "reset connections", &fault->target);
        break;
    case SCRIPT_CLOCK_SHIFT:
    case SCRIPT_SLOW_DISK:
        put (out, " by ");
        put_time (out, fault->amount);
        break;
    case SCRIPT_CLOCK_DRIFT:
        put (out, " by ");
        put_decimal (out, fault->amount, 10000, "%");
        break;
    case SCRIPT_FILL_DISK:
        put (out, ", leaving %lld MiB", (long long) fault->amount);
        break;
    case SCRIPT_POWER:
        put (out, "cut the power");
        break;
    case SCRIPT_ADD:
        put (out, "add a node");
        break;
    case SCRIPT_COMMAND:
        put (out, "run %s", fault->command);
        break;
    case SCRIPT_UPGRADE:
        if (fault->build[0] == '\0')
            put (out, " to this build");
        else
            put (out, " to \"%s\"", fault->build);
        break;
    case SCRIPT_INJECT:
        put (out, "inject %s", script_family_names[fault->family]);
        if (fault->seed != 0)
            put (out, ", seed %llu", (unsigned long long) fault->seed);
        break;
    default:
        break;
    }
}

void script_write_fault (const struct script_fault *fault, char out[SCRIPT_LINE_SIZE])
{
    out[0] = '\0';
    put_fault (out, fault);
}

void script_write_step (const struct script_step *step, char out[SCRIPT_LINE_SIZE])
{
    static const char *const events[] = {[SCRIPT_START] = "",
        [SCRIPT_EVERY] = "",
        [SCRIPT_PREVIOUS] = "after the previous fault ",
        [SCRIPT_RECOVERY] = "after recovery ",
        [SCRIPT_ELECTION] = "after the election "};
    snprintf (out, SCRIPT_LINE_SIZE, "%s", step->event == SCRIPT_START ? "at " : "");
    if (step->event == SCRIPT_EVERY)
        put (out, "every ");
    if (step->event == SCRIPT_START || step->delay_ms != 0) {
        put_time (out, (int64_t) step->delay_ms * 1000);
        put (out, " ");
    }
    if (step->event == SCRIPT_WRITES)
        put (out, "after %llu writes ", (unsigned long long) step->writes);
    else if (step->event == SCRIPT_OUTPUT)
        put (out, "after output \"%s\" ", step->text);
    else
        put (out, "%s", events[step->event]);
    put_fault (out, &step->fault);
    if (step->duration_ms != 0) {
        put (out, " for ");
        put_time (out, (int64_t) step->duration_ms * 1000);
    }
    if (step->fault.outage)
        put (out, " as an outage");
}

static void put_gossip (char out[SCRIPT_LINE_SIZE], const struct script_gossip *gossip, uint64_t at_ms)
{
    if (gossip->observer != 0)
        put (out, "on %u ", gossip->observer);
    put (out, "%ssays %u %s %s%s", gossip->never ? "never " : "", gossip->node,
        gossip->state == SCRIPT_LEFT ? "has" : "is", script_member_state_names[gossip->state],
        at_ms != 0 ? " at " : "");
    if (at_ms != 0)
        put_time (out, (int64_t) at_ms * 1000);
}

void script_write_expectation (const struct script_expectation *expectation, char out[SCRIPT_LINE_SIZE])
{
    static const char *const phrases[] = {[SCRIPT_NOTHING_LOST] = "nothing lost",
        [SCRIPT_NO_GAP] = "no gap over ",
        [SCRIPT_NO_FAILED_WRITES] = "no failed writes",
        [SCRIPT_WRITES_AT_LEAST] = "at least ",
        [SCRIPT_NO_DUPLICATES] = "no duplicates",
        [SCRIPT_LATENCY] = "p",
        [SCRIPT_CALLS_FAIL] = "calls fail during the outage",
        [SCRIPT_COMMAND_SUCCEEDS] = "the command succeeds",
        [SCRIPT_GOSSIP] = "gossip "};
    snprintf (out, SCRIPT_LINE_SIZE, "%s", phrases[expectation->kind]);
    if (expectation->kind == SCRIPT_GOSSIP)
        put_gossip (out, &expectation->gossip, expectation->limit);
    if (expectation->kind == SCRIPT_LATENCY)
        put_decimal (out, expectation->percentile_ppm, 10000, " under ");
    if (expectation->kind == SCRIPT_NO_GAP || expectation->kind == SCRIPT_LATENCY)
        put_time (out, (int64_t) expectation->limit * 1000);
    else if (expectation->kind == SCRIPT_WRITES_AT_LEAST)
        put (out, "%llu writes", (unsigned long long) expectation->limit);
}

static void write_settings (FILE *file, const struct script *script)
{
    char time[SCRIPT_LINE_SIZE] = "";
    fprintf (file, "cluster %u nodes, %u shards, %u replicas%s%s%s%s%s\n", script->nodes, script->shards,
        script->replicas, script->groups ? ", in groups" : "", script->gateway ? ", a gateway" : "",
        script->worker ? ", a worker" : "", script->worker_options[0] != '\0' ? " " : "", script->worker_options);
    if (script->build[0] != '\0')
        fprintf (file, "build \"%s\"\n", script->build);
    if (script->node_options[0] != '\0')
        fprintf (file, "node options %s\n", script->node_options);
    if (script->network != SCRIPT_NETWORK_DEFAULT)
        fprintf (file, "network %s\n", script->network == SCRIPT_NETWORK_PROXY ? "proxy" : "namespaces");
    if (script->has_seed)
        fprintf (file, "seed %llu\n", (unsigned long long) script->seed);
    put_time (time, (int64_t) script->duration_ms * 1000);
    if (script->duration_ms != 0)
        fprintf (file, "duration %s\n", time);
    if (script->clients == 0)
        fputs ("load none\n", file);
    else
        fprintf (file, "load %u clients, %u calls/s%s%s%s\n", script->clients, script->pace,
            script->pinned ? ", pinned calls" : "", script->workloads[0] != '\0' ? ", workloads " : "",
            script->workloads);
}

char *script_write (const struct script *script)
{
    static const char *const commands[] = {
        [SCRIPT_SETUP] = "setup", [SCRIPT_RUN] = "run", [SCRIPT_REPEAT] = "repeat", [SCRIPT_CHECK] = "check"};
    char *text = NULL, line[SCRIPT_LINE_SIZE];
    size_t len = 0;
    FILE *file = open_memstream (&text, &len);
    if (file == NULL)
        return NULL;
    write_settings (file, script);
    for (uint32_t i = 0; i < script->commands_count; i++)
        fprintf (file, "%s %s\n", commands[script->commands[i].kind], script->commands[i].text);
    if (script->random_families != 0) {
        fputs ("\nrandom", file);
        for (uint32_t family = 0; family < SCRIPT_FAMILIES; family++)
            if ((script->random_families >> family & 1) != 0)
                fprintf (file, " %s", script_family_names[family]);
        fputs ("\n", file);
    }
    for (uint32_t i = 0; i < script->steps_count; i++) {
        script_write_step (&script->steps[i], line);
        fprintf (file, "%s%s\n", i == 0 ? "\n" : "", line);
    }
    for (uint32_t i = 0; i < script->expectations_count; i++) {
        script_write_expectation (&script->expectations[i], line);
        fprintf (file, "%sexpect %s\n", i == 0 ? "\n" : "", line);
    }
    bool failed = ferror (file) != 0;
    if (fclose (file) == 0 && !failed)
        return text;
    free (text);
    return NULL;
}
