/* What each problem is called, and what an operator is told to do about it. */
#include <stdio.h>
#include <string.h>

#include "node/health/health.h"

#define DURATION_BYTES 32
#define START_BYTES 48
#define SUBJECT_BYTES (HEALTH_MACHINE_BYTES + 24)

static const struct {
    const char *name, *advice;
} kinds[HEALTH_KINDS] = {
    [HEALTH_SHARDS_LEADERLESS] = {"shards_leaderless",
        "Start the nodes that are down. If all are running, see \"Shards have no leader\" in "
        "client/manual/operators/trouble.md."},
    [HEALTH_NODE_DOWN] = {"node_down", ""},
    [HEALTH_REPLICA_STALLED] = {"replica_stalled", "Restart that node. If the entry fails again, see \"A stalled "
                                                   "replica\" in client/manual/operators/failures.md."},
    [HEALTH_REPLICA_DIFFERS] = {"replica_differs", "It is refilled when all nodes of the shard are running, one of "
                                                   "them has a sound replica, and its disk has room "
                                                   "for a copy. If none is sound, or this is the only node, you must "
                                                   "act. See \"Wrong rows\" in client/manual/operators/corruption.md."},
    [HEALTH_REPLICA_REFILLED] = {"replica_refilled",
        "Test that machine's memory, and report it as a bug if the memory is sound. Move that folder out of the data "
        "folder to end this warning. See \"Wrong rows\" in client/manual/operators/corruption.md."},
    [HEALTH_REPLICAS_DISAGREE] = {"replicas_disagree",
        "Run \"maitre cluster reconcile\" to see which nodes agree. Then choose one with \"maitre cluster "
        "keep-replica\". "
        "See \"Replicas that differ\" in client/manual/operators/corruption.md."},
    [HEALTH_ROWS_CORRUPT] = {"rows_corrupt",
        "Test that machine's memory, and report it as a bug if the memory is sound. Restart the node to end this "
        "warning. See \"Wrong rows\" in client/manual/operators/corruption.md."},
    [HEALTH_SHARD_BLOCKED] = {"shard_blocked", "Start any node that is down, and deal with the replicas that are "
                                               "listed as stalled or corrupt. See \"A stalled "
                                               "replica\" in client/manual/operators/failures.md."},
    [HEALTH_DISK_FULL] = {"disk_full",
        "Enlarge the disk, or move backups and old log output off it; delete nothing in the data folder. See \"Freeing "
        "disk space\" in client/manual/operators/trouble.md."},
    [HEALTH_DISK_LOW] = {"disk_low",
        "Make room before the node refuses writes. See \"Freeing disk space\" in client/manual/operators/trouble.md."},
    [HEALTH_DISK_SLOW] = {"disk_slow", "Stop other programs that load that machine or its disk, and look for disk "
                                       "errors with dmesg. If it stays slow, "
                                       "move the node to a faster disk."},
    [HEALTH_DISK_CORRUPT] = {"disk_corrupt", "Replace that disk soon. See client/manual/operators/corruption.md."},
    [HEALTH_MEMORY_FULL] = {"memory_full", "If this lasts, reduce the load or raise limits/memory_mib on that node."},
    [HEALTH_REPLICAS_RECOVERING] = {"replicas_recovering",
        "Keep all other nodes running until this ends. If it lasts, see client/manual/operators/corruption.md."},
    [HEALTH_REPLICAS_BEHIND] = {"replicas_behind",
        "Keep all other nodes running until this ends. If it lasts, check that node's network and load."},
    [HEALTH_CLOCK_WRONG] = {"clock_wrong",
        "Check the time on that machine with timedatectl, and turn on NTP. If its time is right, correct the clocks of "
        "the other nodes."},
    [HEALTH_LOG_TIME_WRONG] = {"log_time_wrong",
        "First make sure that every node's clock is right. Log time then follows by 6 seconds a minute. If it is "
        "behind, stopping all nodes and starting them again corrects it at once."},
    [HEALTH_CALLER_CLOCK_WRONG] = {"caller_clock_wrong",
        "Check the time here with timedatectl. If it is right, correct the clocks of the nodes."},
    [HEALTH_WORKER_DOWN] = {"worker_down",
        "Start maitre-worker again and read its log (with the packages: \"systemctl start maitre-worker\", "
        "\"journalctl "
        "-u maitre-worker\"). If you no longer want a worker, run \"maitre work retire\"."},
    [HEALTH_ARCHIVE_STOPPED] = {"archive_stopped",
        "On the machine that takes the backups, read \"journalctl -u maitre-archive\", and start that unit or \"maitre "
        "snapshot archive\" again. If the machine is lost, run \"maitred setup --backups DIR\" on another one. Until "
        "then, "
        "later writes cannot be restored."},
    [HEALTH_ARCHIVE_GAP] = {"archive_gap",
        "Make sure that the archiver runs, and read \"journalctl -u maitre-archive\" on its machine. It closes the gap "
        "with a new backup."},
    [HEALTH_BACKUP_OLD] = {"backup_old",
        "Take a backup with \"maitre snapshot save\", and find out why the scheduled one did not run."},
    [HEALTH_TASKS_WAITING] = {"tasks_waiting",
        "Run \"maitre work list\" to see whose tasks wait and why. Repair or remove failing webhooks, and try the mail "
        "server with \"maitre-worker --check\". Then retry what \"maitre work list --dead\" shows."},
    [HEALTH_MAIL_FAILING] = {"mail_failing",
        "\"maitre work list\" shows the mail server's answers. After the repair, waiting mails go out within an hour. "
        "Retry or drop those in \"maitre work list --dead\" with \"maitre work retry\"."},
    [HEALTH_PAYMENTS_FAILING] = {"payments_failing",
        "\"maitre pay list --stuck\" shows refused steps, and \"maitre work list\" with and without --dead shows other "
        "errors. See client/manual/operators/cards.md."},
    [HEALTH_CALENDARS_FAILING] = {"calendars_failing",
        "\"maitre calendar list\" shows the errors. Allow the portal with \"maitre-worker --calendars\", or ask the "
        "business to correct or remove its calendar."},
    [HEALTH_TASKS_ABANDONED] = {"tasks_abandoned",
        "\"maitre work list --dead\" shows why. Repair the cause, then retry or drop them with \"maitre work retry\"."},
    [HEALTH_GATEWAY_DOWN] = {"gateway_down",
        "Start maitre-gateway on that machine and read its log (with the packages: \"systemctl start maitre-gateway\", "
        "\"journalctl -u maitre-gateway\"). A gateway that stays away is forgotten after an hour."},
    [HEALTH_LINK_BROKEN] = {"link_broken", "Check the firewalls and routes between these machines, in both directions. "
                                           "Keep the other nodes running meanwhile."},
    [HEALTH_NETWORK_SLOW] = {"network_slow",
        "Check that machine's network for lost packets and congestion. If the nodes are far apart, raise "
        "cluster/election_timeout_ms to ten round trips."},
    [HEALTH_NODE_SWITCHED_DOWN] = {"node_switched_down",
        "It comes back when its time is over, or with \"maitre node up\"."},
    [HEALTH_SHARDS_CLOSED] = {"shards_closed", "Check what is missing, as client/manual/operators/recovery.md "
                                               "describes, and then run \"maitre cluster open\"."},
    [HEALTH_LINKS_ENDED] = {"links_ended",
        "\"maitre hook list\" and \"maitre calendar list\" mark them as stopped. Hand them to another key with "
        "\"maitre auth api-key revoke OLD --hand-over-to NEW\", or remove them."},
};

const char *health_kind_name (enum health_kind kind)
{
    return kinds[kind].name;
}

static void write_duration (uint64_t ms, char text[DURATION_BYTES])
{
    static const struct {
        uint64_t ms;
        const char *name;
    } units[] = {{86400000, "days"}, {3600000, "h"}, {60000, "min"}, {1000, "s"}, {1, "ms"}};
    size_t unit = 0;
    while (units[unit].ms > 1 && ms < 2 * units[unit].ms)
        unit++;
    uint64_t rounded = ms / units[unit].ms + (2 * (ms % units[unit].ms) >= units[unit].ms);
    snprintf (text, DURATION_BYTES, "%llu %s", (unsigned long long) rounded, units[unit].name);
}

/* A worker names its own machine, so the name is reduced to what is safe in a message and in a metric's label. */
static void write_machine (struct bytes name, char text[HEALTH_MACHINE_BYTES])
{
    size_t len = name.len < HEALTH_MACHINE_BYTES ? name.len : HEALTH_MACHINE_BYTES - 1;
    for (size_t i = 0; i < len; i++) {
        uint8_t byte = name.data[i];
        text[i] = (char) (byte > ' ' && byte <= '~' && byte != '"' && byte != '\\' ? byte : '?');
    }
    text[len] = '\0';
}

static bool is_majority_alive (const struct health_facts *facts)
{
    uint32_t alive = 0;
    for (uint32_t i = 0; i < facts->nodes_count; i++)
        alive += facts->nodes[i].presence == HEALTH_ALIVE;
    return 2 * alive > facts->nodes_count;
}

static void describe_node_down (
    const struct health_facts *facts, const struct health_node *node, const char *subject, struct health_text *text)
{
    char *advice = text->advice;
    const size_t size = sizeof text->advice;
    const char *state = node->presence == HEALTH_FORBIDDEN      ? "is forbidden"
                        : node->presence == HEALTH_WRONG_FOLDER ? "runs with another data folder than before"
                        : node->presence == HEALTH_STOPPED      ? "was shut down"
                                                                : "does not answer";
    char start[START_BYTES] = "Start maitred";
    if (facts->start_command != NULL)
        snprintf (start, sizeof start, "Run \"%s%u\"", facts->start_command, node->node);
    snprintf (text->message, sizeof text->message, "Node %s %s.", subject, state);
    if (node->leaving && facts->leaderless == 0)
        snprintf (advice, size, "It is being removed, and this problem ends with that. Keep the other nodes running.");
    else if (node->presence == HEALTH_FORBIDDEN)
        snprintf (advice, size,
            "Let another machine take its place: \"maitred setup --invite --replaces %u\", or without the packages "
            "\"maitre node invite --replaces %u\". See \"A stolen machine\" in client/manual/operators/security.md.",
            node->node, node->node);
    else if (node->awaited)
        snprintf (advice, size,
            "The cluster is waiting for it. Start it with an empty data folder, or join the machine that was invited "
            "in "
            "its place. %s on that machine, or \"maitred setup\" if you installed it with that.",
            start);
    else if (node->presence == HEALTH_WRONG_FOLDER)
        snprintf (
            advice, size, "Put the right folder back. If it is lost, run \"maitre node replace %u\".", node->node);
    else
        snprintf (advice, size, "%s on that machine. If the node is running, check the network. If %s.", start,
            facts->leaderless > 0 && facts->writes_wait && facts->may_recover
                ? "the machines are gone, see client/manual/operators/recovery.md"
            : facts->leaderless == 0 || is_majority_alive (facts)
                ? "the machine is gone, see \"One node is down\" in client/manual/operators/trouble.md"
                : "the machines are gone, salvage and restore the data: see \"When most nodes are lost\" in "
                  "client/manual/operators/backups.md");
}

static void describe_link (const struct health_problem *problem, const char *subject, struct health_text *text)
{
    char machine[HEALTH_MACHINE_BYTES], more[24] = "";
    write_machine (bytes_text (problem->other->machine), machine);
    if (problem->node->condition.broken_links > 1)
        snprintf (more, sizeof more, " and %u more", (unsigned) problem->node->condition.broken_links - 1);
    snprintf (text->message, sizeof text->message, "Node %s has a broken link to node %u (%s)%s.", subject,
        problem->other->node, machine, more);
}

static void describe_of_node (const struct health_facts *facts, const struct health_problem *problem,
    const char *duration, struct health_text *text)
{
    char subject[SUBJECT_BYTES], *message = text->message;
    const size_t size = sizeof text->message;
    write_machine (bytes_text (problem->node->machine), text->machine);
    snprintf (subject, sizeof subject, "%u (%s)", problem->node->node, text->machine);
    switch (problem->kind) {
    case HEALTH_NODE_DOWN:
        describe_node_down (facts, problem->node, subject, text);
        break;
    case HEALTH_LINK_BROKEN:
        describe_link (problem, subject, text);
        break;
    case HEALTH_NETWORK_SLOW:
        snprintf (message, size, "The network of node %s is slow or loses packets: a round trip takes %s.", subject,
            duration);
        break;
    case HEALTH_NODE_SWITCHED_DOWN:
        snprintf (message, size, "Node %s is switched down, so it answers no client.", subject);
        break;
    case HEALTH_REPLICA_STALLED:
        snprintf (message, size, "Node %s has a replica that cannot apply a log entry.", subject);
        break;
    case HEALTH_REPLICA_DIFFERS:
        snprintf (message, size, "The replica of shard %u on node %s has wrong rows.",
            (unsigned) problem->node->condition.differing_shard, subject);
        break;
    case HEALTH_REPLICA_REFILLED:
        snprintf (message, size,
            "The replica of shard %u on node %s had wrong rows and was refilled. Its rows are kept in "
            "damaged-%u in that node's data folder.",
            (unsigned) problem->node->condition.refilled_shard, subject,
            (unsigned) problem->node->condition.kept_folder);
        break;
    case HEALTH_ROWS_CORRUPT:
        snprintf (message, size, "Node %s has found data that had changed in its memory or on its disk.", subject);
        break;
    case HEALTH_DISK_FULL:
        snprintf (message, size, "The disk of node %s is full, so the node stores no writes.", subject);
        break;
    case HEALTH_DISK_LOW:
        snprintf (message, size, "The disk of node %s is running out of space.", subject);
        break;
    case HEALTH_DISK_SLOW:
        snprintf (message, size, "The disk of node %s is slow: a synced write takes %s.", subject, duration);
        break;
    case HEALTH_DISK_CORRUPT:
        snprintf (message, size, "Node %s has read corrupt data from its disk since it started.", subject);
        break;
    case HEALTH_MEMORY_FULL:
        snprintf (message, size, "The memory of node %s is full, so writes wait for a flush.", subject);
        break;
    case HEALTH_REPLICAS_RECOVERING:
        snprintf (message, size, "Node %s has replicas that are being checked or resynchronised.", subject);
        break;
    case HEALTH_REPLICAS_BEHIND:
        snprintf (message, size, "Node %s has replicas that are far behind their leader, or cut off from it.", subject);
        break;
    default:
        snprintf (message, size, "The clock of node %s is %s %s the cluster's time.", subject, duration,
            problem->behind ? "behind" : "ahead of");
    }
}

static void describe_worker (const struct activity_reply *activity, const char *duration, struct health_text *text)
{
    if (activity->has_worker_machine)
        write_machine (activity->worker_machine, text->machine);
    snprintf (text->message, sizeof text->message,
        "The worker%s%s %s %s ago. Mail, webhooks, card payments and calendars are waiting.",
        text->machine[0] != '\0' ? " on " : "", text->machine,
        activity->has_worker_stopped && activity->worker_stopped ? "was shut down" : "stopped responding", duration);
}

static void describe_gateways (const struct health_facts *facts, struct health_text *text)
{
    write_machine (bytes_text (facts->silent_gateway), text->machine);
    if (facts->silent_gateways == 1)
        snprintf (text->message, sizeof text->message, "The gateway at %s has stopped reporting.", text->machine);
    else
        snprintf (text->message, sizeof text->message, "%u gateways have stopped reporting, among them the one at %s.",
            facts->silent_gateways, text->machine);
}

void health_describe (const struct health_facts *facts, const struct health_problem *problem, struct health_text *text)
{
    char duration[DURATION_BYTES], *message = text->message;
    const size_t size = sizeof text->message;
    const char *direction = problem->behind ? "behind" : "ahead of";
    write_duration (problem->amount, duration);
    text->machine[0] = '\0';
    snprintf (text->advice, sizeof text->advice, "%s", kinds[problem->kind].advice);
    if (problem->node != NULL)
        describe_of_node (facts, problem, duration, text);
    else if (problem->kind == HEALTH_WORKER_DOWN)
        describe_worker (&facts->activity, duration, text);
    else if (problem->kind == HEALTH_GATEWAY_DOWN)
        describe_gateways (facts, text);
    else if (problem->kind == HEALTH_MAIL_FAILING)
        snprintf (message, size, "Some mail has failed three times or more.");
    else if (problem->kind == HEALTH_PAYMENTS_FAILING)
        snprintf (message, size, "Some card payments or refunds are stuck, or keep failing.");
    else if (problem->kind == HEALTH_CALENDARS_FAILING)
        snprintf (message, size, "A portal's calendar has failed for an hour, so its nights can be sold twice.");
    else if (problem->kind == HEALTH_TASKS_ABANDONED)
        snprintf (message, size, "Some webhooks, mails or other tasks were abandoned.");
    else if (problem->kind == HEALTH_LINKS_ENDED)
        snprintf (message, size, "Some webhooks or calendar links have ended with a revoked or expired API key.");
    else if (problem->kind == HEALTH_SHARD_BLOCKED)
        snprintf (message, size, "A shard takes no writes, because too many of its replicas are stalled or corrupt.");
    else if (problem->kind == HEALTH_SHARDS_LEADERLESS)
        snprintf (message, size, "%u %s no leader, so requests to %s fail.", (unsigned) problem->amount,
            problem->amount == 1 ? "shard has" : "shards have", problem->amount == 1 ? "it" : "them");
    else if (problem->kind == HEALTH_SHARDS_CLOSED)
        snprintf (message, size, "%u recovered %s no writes yet.", (unsigned) problem->amount,
            problem->amount == 1 ? "shard takes" : "shards take");
    else if (problem->kind == HEALTH_REPLICAS_DISAGREE)
        snprintf (message, size, "The replicas of shard %u differ, and it is not known which one is right.",
            (unsigned) problem->amount);
    else if (problem->kind == HEALTH_LOG_TIME_WRONG)
        snprintf (message, size,
            "Log time is %s %s the nodes' clocks. Logins and requests may be refused, and holds expire at the wrong "
            "time.",
            duration, direction);
    else if (problem->kind == HEALTH_CALLER_CLOCK_WRONG)
        snprintf (message, size, "The clock of the machine that you are using is %s %s the cluster's time.", duration,
            direction);
    else if (problem->kind == HEALTH_TASKS_WAITING)
        snprintf (message, size, "So many tasks wait in a shard that %s.",
            problem->is_error ? "its new mails and webhooks are delayed"
                              : "those above a provider's share may be abandoned");
    else if (problem->kind == HEALTH_ARCHIVE_STOPPED)
        snprintf (message, size, "The logs have not been archived for %s.", duration);
    else if (problem->kind == HEALTH_ARCHIVE_GAP)
        snprintf (message, size, "The archive has a gap, so the latest writes cannot be restored.");
    else
        snprintf (message, size, "The last backup is %s old.", duration);
}
