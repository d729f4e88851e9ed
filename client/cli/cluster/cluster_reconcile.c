/* maitre cluster reconcile: has every shard's leader compare the replicas and recount an image, while calls go on. */
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "client/cli/cluster/cluster.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/generated/backup.h"
#include "schemas/generated/cluster.h"
#include "schemas/generated/compare.h"
#include "schemas/generated/events.h"
#include "schemas/runtime/placement_hash.h"

#define CALL_MS 10000
#define OPEN_MS 30000 /* a slow disk has to write the state back first */
#define COUNT_MS 600000
#define TRIES 100 /* with a pause between them: a shard that changes its leader */

struct reconcile {
    struct cli *cli;
    struct maitre *client;
    struct maitre *patient; /* for calls whose one attempt takes longer with a large shard or a slow disk */
    struct maitre *last;    /* the one of the two that made the last call */
    struct id save;
    uint32_t shard_count, node; /* node: that holds the image */
    uint64_t rows, people, drifts;
    uint32_t compared, uncompared; /* shards with several replicas: all of them were compared, or not */
    bool cannot_compare;           /* the cluster's version is too old */
    json_t *found;
};

static int help (bool asked)
{
    fputs ("maitre cluster reconcile [options]\n\n"
           "Checks every shard while the cluster keeps serving. It recomputes the held\n"
           "and sold units, limits and indexes from the reservations and orders, and\n"
           "checks that each person's own shard records which shards hold their data. It\n"
           "also reports ids that name several objects, which earlier releases allowed.\n"
           "It compares the replicas of each shard, and has one refilled that fails a\n"
           "check of its own rows. A node needs extra memory equal to the size of its\n"
           "largest shard. Requires the admin role.\n\n"
           "Exit codes: 0 everything matches; 1 there are differences (they are listed);\n"
           "6 a shard was unreachable\n\n"
           "Example: maitre cluster reconcile\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static void note (struct reconcile *all, uint32_t shard, const char *text)
{
    all->drifts++;
    if (all->cli->json)
        json_array_append_new (all->found, json_pack ("{s:i, s:s}", "shard", (int) shard, "drift", text));
    else
        printf ("shard %u: %s\n", shard, text);
}

static enum maitre_status ask (
    struct reconcile *all, uint32_t method, const void *request, uint32_t node, uint32_t deadline_ms, void **reply)
{
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.deadline_ms = deadline_ms;
    options.node = node;
    options.attempts_max = node != 0;
    bool is_slow = method == METHOD_NUMBER_CLUSTER_SNAPSHOT_OPEN || method == METHOD_NUMBER_CLUSTER_SNAPSHOT_RECOUNT ||
                   method == METHOD_NUMBER_CLUSTER_COMPARE;
    all->last = is_slow ? all->patient : all->client;
    return cli_ask (all->last, method, request, &options, reply);
}

static enum maitre_status find_leader (struct reconcile *all, uint32_t shard)
{
    struct where_request where = {.has_shard = true, .shard = shard};
    struct where_reply *leader;
    enum maitre_status status = ask (all, METHOD_NUMBER_CLUSTER_WHERE, &where, 0, CALL_MS, (void **) &leader);
    if (status != MAITRE_OK)
        return status;
    all->node = (uint32_t) leader->leader;
    free (leader);
    return all->node == 0 ? MAITRE_UNAVAILABLE : MAITRE_OK;
}

static bool is_transient (enum maitre_status status)
{
    return status == MAITRE_UNAVAILABLE || status == MAITRE_RESOURCE_EXHAUSTED || status == MAITRE_NOT_FOUND ||
           status == MAITRE_ABORTED || status == MAITRE_DEADLINE_EXCEEDED;
}

/* ---- comparing the replicas */

/* Names the nodes that agree, as in "nodes 1, 3 against 2". Before cluster version 5 the hashes are not known. */
static void note_dispute (struct reconcile *all, uint32_t shard, const struct compare_reply *reply)
{
    char text[400] = "the replicas differ, and none is replaced";
    size_t len = strlen (text), groups = 0;
    for (size_t first = 0; first < reply->voters_count; first++) {
        const struct compared_voter *voters = reply->voters;
        bool listed = !voters[first].has_hash;
        for (size_t i = 0; i < first; i++)
            listed = listed || (voters[i].has_hash && voters[i].hash == voters[first].hash);
        for (size_t i = first; i < reply->voters_count && !listed; i++) {
            const char *before = i > first ? ", " : groups++ > 0 ? " against " : ": nodes ";
            if (voters[i].has_hash && voters[i].hash == voters[first].hash)
                len += (size_t) snprintf (text + len, sizeof text - len, "%s%u", before, (unsigned) voters[i].node);
        }
    }
    note (all, shard, text);
}

static void note_comparison (struct reconcile *all, uint32_t shard, const struct compare_reply *reply)
{
    char text[160];
    bool complete = true;
    if (reply->outcome == COMPARE_OUTCOME_ALONE)
        return;
    if (reply->outcome == COMPARE_OUTCOME_NO_MAJORITY)
        note_dispute (all, shard, reply);
    for (const struct compared_voter *voter = reply->voters; voter < reply->voters + reply->voters_count; voter++) {
        complete = complete && voter->hashed;
        if (!voter->differs)
            continue;
        if (voter->has_kept_folder)
            snprintf (text, sizeof text, "node %u differs and is refilled; its rows are kept in damaged-%u",
                (unsigned) voter->node, (unsigned) voter->kept_folder);
        else
            snprintf (text, sizeof text, "node %u differs and cannot be refilled yet", (unsigned) voter->node);
        note (all, shard, text);
    }
    all->compared += complete;
    all->uncompared += !complete;
}

static int compare_shard (struct reconcile *all, uint32_t shard)
{
    struct compare_request request = {.shard = shard};
    for (unsigned tries = 0;; tries++) {
        struct compare_reply *reply;
        enum maitre_status status = find_leader (all, shard);
        if (status == MAITRE_OK)
            status = ask (all, METHOD_NUMBER_CLUSTER_COMPARE, &request, all->node, COUNT_MS, (void **) &reply);
        if (status == MAITRE_OK) {
            note_comparison (all, shard, reply);
            free (reply);
            return CLI_OK;
        }
        if (status == MAITRE_UNIMPLEMENTED) {
            all->cannot_compare = true;
            all->uncompared++;
            return CLI_OK;
        }
        if (!is_transient (status) || tries == TRIES)
            return cli_failed (all->cli, maitre_error (all->last));
        cli_pause_ms (100);
    }
}

static void print_comparisons (const struct reconcile *all)
{
    if (all->compared > 0)
        printf ("%u shards had all their replicas compared\n", all->compared);
    if (all->uncompared > 0)
        printf ("%u shards %s\n", all->uncompared,
            all->cannot_compare ? "were not compared: that needs cluster version 4"
                                : "have a replica that was not compared: it is down or behind");
}

/* ---- recounting an image */

static enum maitre_status open_image (struct reconcile *all, uint32_t shard)
{
    struct snapshot_open_request open = {.save = all->save, .shard = shard};
    void *reply;
    enum maitre_status status = find_leader (all, shard);
    if (status != MAITRE_OK)
        return status;
    status = ask (all, METHOD_NUMBER_CLUSTER_SNAPSHOT_OPEN, &open, all->node, OPEN_MS, &reply);
    if (status == MAITRE_OK)
        free (reply);
    return status;
}

/* Each person's own shard is told once more: it must have known. */
static enum maitre_status check_people (
    struct reconcile *all, uint32_t shard, const struct id *people, size_t count, uint64_t *news)
{
    struct id batch[EVENTS_TELL_REQUEST_PRINCIPALS_COUNT_MAX];
    enum maitre_status status = MAITRE_OK;
    for (uint32_t home = 1; home <= all->shard_count && status == MAITRE_OK; home++) {
        struct events_tell_request tell = {.shard = shard, .principals = batch};
        for (size_t i = 0; i <= count && status == MAITRE_OK; i++) {
            if (i < count && home != shard && placement_shard (id_hash (&people[i]), all->shard_count) == home)
                batch[tell.principals_count++] = people[i];
            if (tell.principals_count == 0 || (i < count && tell.principals_count < sizeof batch / sizeof *batch))
                continue;
            struct events_tell_reply *reply;
            tell.to = batch[0];
            status = ask (all, METHOD_NUMBER_EVENTS_TELL, &tell, 0, CALL_MS, (void **) &reply);
            if (status != MAITRE_OK)
                break;
            *news += reply->news;
            free (reply);
            tell.principals_count = 0;
        }
    }
    return status;
}

static enum maitre_status recount (struct reconcile *all, uint32_t shard)
{
    struct snapshot_recount_request request = {.save = all->save, .shard = shard};
    struct snapshot_recount_reply *reply = NULL;
    uint64_t news = 0;
    enum maitre_status status;
    do {
        status = ask (all, METHOD_NUMBER_CLUSTER_SNAPSHOT_RECOUNT, &request, all->node, COUNT_MS, (void **) &reply);
        if (status != MAITRE_OK)
            return status;
        if (!request.has_behind) {
            char text[401];
            snprintf (text, sizeof text, "%.*s", (int) reply->drift.len, (const char *) reply->drift.data);
            if (reply->has_drift)
                note (all, shard, text);
            if (reply->has_conflicts)
                fprintf (stderr, "maitre: warning: shard %u: %.*s\n", shard, (int) reply->conflicts.len,
                    (const char *) reply->conflicts.data);
            all->rows += reply->rows;
        }
        all->people += reply->people_count;
        status = check_people (all, shard, reply->people, reply->people_count, &news);
        request.has_behind = reply->people_count == SNAPSHOT_RECOUNT_REPLY_PEOPLE_COUNT_MAX;
        if (request.has_behind)
            request.behind = reply->people[reply->people_count - 1];
        free (reply);
    } while (status == MAITRE_OK && request.has_behind);
    if (news > 0) {
        char text[160];
        snprintf (text, sizeof text, "this shard was missing from the lists of %llu users; it has been added",
            (unsigned long long) news);
        note (all, shard, text);
    }
    return status;
}

static int reconcile_shard (struct reconcile *all, uint32_t shard)
{
    struct snapshot_close_request close = {.save = all->save, .shard = shard};
    for (unsigned tries = 0;; tries++) {
        enum maitre_status status = open_image (all, shard);
        if (status == MAITRE_OK)
            status = recount (all, shard);
        struct maitre_error why = *maitre_error (all->last);
        void *reply;
        if (all->node != 0 &&
            ask (all, METHOD_NUMBER_CLUSTER_SNAPSHOT_CLOSE, &close, all->node, CALL_MS, &reply) == MAITRE_OK)
            free (reply);
        if (status == MAITRE_OK)
            return CLI_OK;
        if (!is_transient (status) || tries == TRIES)
            return cli_failed (all->cli, &why);
        cli_pause_ms (100);
    }
}

int cli_cluster_reconcile (struct cli *cli)
{
    if (cli->help)
        return help (true);
    if (cli->argc != 0)
        return help (false);
    int code;
    struct cli_cluster cluster;
    struct reconcile all = {.cli = cli, .client = cli_client (cli, 0, &code), .found = json_array ()};
    if (all.client == NULL)
        return code;
    randombytes_buf (all.save.b, sizeof all.save.b);
    code = cli_cluster_get (all.client, &cluster) == MAITRE_OK ? CLI_OK : cli_failed (cli, maitre_error (all.client));
    struct cli patient = *cli;
    patient.attempt_ms = COUNT_MS;
    if (code == CLI_OK)
        all.patient = cli_client (&patient, 0, &code);
    all.shard_count = code == CLI_OK ? cluster.shard_count : 0;
    for (uint32_t shard = 0; code == CLI_OK && shard <= all.shard_count; shard++)
        code = compare_shard (&all, shard);
    for (uint32_t shard = 0; code == CLI_OK && shard <= all.shard_count; shard++)
        code = reconcile_shard (&all, shard);
    if (code == CLI_OK && !cli->json)
        print_comparisons (&all);
    if (code == CLI_OK && cli->json)
        cli_print_json (json_pack ("{s:i, s:I, s:I, s:i, s:i, s:O}", "shards", (int) all.shard_count + 1, "rows",
            (json_int_t) all.rows, "people", (json_int_t) all.people, "compared", (int) all.compared, "uncompared",
            (int) all.uncompared, "drifts", all.found));
    else if (code == CLI_OK)
        printf ("%u shards, %llu rows recounted: %s\n", all.shard_count + 1, (unsigned long long) all.rows,
            all.drifts == 0 ? "all is as it should be"
                            : "what differs is named above; report it, and keep the nodes' logs");
    json_decref (all.found);
    maitre_destroy (&all.client);
    maitre_destroy (&all.patient);
    return code == CLI_OK && all.drifts > 0 ? CLI_FAILED : code;
}
