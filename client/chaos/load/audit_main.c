/* chaos_audit: asks the cluster what became of each write in a trace file of libmaitre.
 *
 * A node stores the outcome of a request atomically with its effect. So an acknowledged write whose request id has no
 * stored outcome, or a different one, was lost. This says nothing about whether the write's effect was correct.
 */
#include <maitre.h>
#include <stdlib.h>

#include "schemas/generated/cluster.h"
#include "schemas/generated/methods.h"
#include "client/chaos/history/retries.h"

#define IN_FLIGHT_MAX 64
#define DEADLINE_MS 30000

static const char usage[] = "usage: chaos_audit FILE SINCE_NS [GATEWAY_FILE]\n\n"
                            "Looks up the writes in a MAITRE_TRACE_FILE that ended at SINCE_NS or later, in\n"
                            "the cluster that MAITRE_CLUSTER and MAITRE_TOKEN (an operator's) name. Prints\n"
                            "their numbers as JSON, and each lost or duplicated write on standard error.\n"
                            "GATEWAY_FILE has the calls behind the HTTP requests in FILE.\n";

static struct {
    unsigned long long kept, lost, unchecked, retried, unknown, unknown_applied, first_lost_ns;
    unsigned long long compared, uncompared, duplicates, first_duplicate_ns;
    bool failed;
} totals;

static void say (const char *what, const struct trace_call *write)
{
    char request_id[ID_TEXT_LEN + 1], object[ID_TEXT_LEN + 1];
    id_format (&write->request_id, request_id);
    id_format (&write->object, object);
    fprintf (stderr, "%s: %s of %s with request id %s\n", what, write->method->name, object, request_id);
}

static void answered (struct maitre *client, uint64_t number, const struct maitre_reply *reply, void *user)
{
    struct trace_call *write = user;
    struct outcome_reply outcome = {0};
    struct arena arena;
    uint8_t room[64];
    (void) client;
    (void) number;
    arena_init (&arena, room, sizeof room);
    if (reply->status != MAITRE_OK || codec_decode (&outcome_reply_type, bytes_of (reply->body.data, reply->body.len),
                                          CODEC_STRICT, &arena, &outcome, NULL) != STATUS_OK) {
        say (reply->message, write);
        totals.failed = true;
        return;
    }
    write->applied = outcome.state == OUTCOME_STATE_APPLIED && outcome.status == MAITRE_OK;
    if (write->end == HISTORY_UNKNOWN) {
        totals.unknown_applied += write->applied ? 1 : 0;
        totals.uncompared += outcome.state == OUTCOME_STATE_TOO_OLD || !write->started ? 1 : 0;
    } else if (outcome.state == OUTCOME_STATE_TOO_OLD) {
        totals.unchecked++;
    } else if (write->applied) {
        totals.kept++;
    } else {
        say ("lost", write);
        if (totals.lost++ == 0 || write->end_ns < totals.first_lost_ns)
            totals.first_lost_ns = write->end_ns;
    }
}

/* A write to the system shard or the auth service can be answered without storing an outcome. */
static bool has_outcome (const struct method *method)
{
    return method != NULL && method->class == METHOD_WRITE && strncmp (method->name, "auth.", 5) != 0;
}

static void ask (struct maitre *client, struct trace_call *write)
{
    struct outcome_request request = {
        .request_id = write->request_id, .principal = write->principal, .has_principal = true};
    uint8_t body[OUTCOME_REQUEST_ENCODED_MAX];
    size_t len = 0;
    bool acknowledged = write->end == HISTORY_OK;
    if (!has_outcome (write->method) || id_is_zero (&write->request_id) || id_is_zero (&write->principal)) {
        totals.unchecked += acknowledged ? 1 : 0;
        totals.uncompared += !acknowledged && has_outcome (write->method) ? 1 : 0;
        return;
    }
    totals.unknown += acknowledged ? 0 : 1;
    if (codec_encode (&outcome_request_type, &request, body, sizeof body, &len) == STATUS_OK &&
        maitre_start (client, "call.Outcome", (struct maitre_bytes){body, len}, NULL, answered, write, NULL) ==
            MAITRE_OK)
        return;
    say (maitre_error (client)->message, write);
    totals.failed = true;
}

static void audit (struct maitre *client, struct trace *writes)
{
    for (size_t i = 0; i < writes->count && !totals.failed; i++) {
        totals.retried += writes->calls[i].retried ? 1 : 0;
        if (writes->calls[i].end != HISTORY_REFUSED)
            ask (client, &writes->calls[i]);
        while (maitre_outstanding (client) >= IN_FLIGHT_MAX)
            maitre_process (client, -1);
    }
    while (maitre_outstanding (client) > 0)
        maitre_process (client, -1);
    retries_find_duplicates (writes);
    for (size_t i = 0; i < writes->count; i++) {
        const struct trace_call *write = &writes->calls[i];
        totals.compared += write->applied && write->started ? 1 : 0;
        if (!write->duplicated)
            continue;
        say ("duplicated", write);
        if (totals.duplicates++ == 0 || write->begin_ns < totals.first_duplicate_ns)
            totals.first_duplicate_ns = write->begin_ns;
    }
}

int main (int argc, char **argv)
{
    struct maitre_options options;
    struct maitre *client = NULL;
    struct trace program = {0}, gateway = {0}, writes = {0};
    bool read = (argc == 3 || (argc == 4 && trace_load (&gateway, argv[3]))) && trace_load (&program, argv[1]);
    if (read)
        retries_collect (&program, &gateway, strtoull (argv[2], NULL, 10), &writes);
    trace_close (&program);
    trace_close (&gateway);
    if (!read) {
        fputs (usage, stderr);
        return 2;
    }
    maitre_options_init (&options);
    options.deadline_ms = DEADLINE_MS;
    totals.failed = maitre_new (&options, &client, NULL) != MAITRE_OK;
    if (totals.failed)
        fprintf (stderr, "%s\n", maitre_error (NULL)->message);
    else
        audit (client, &writes);
    maitre_destroy (&client);
    trace_close (&writes);
    printf ("{\"kept\":%llu,\"lost\":%llu,\"unchecked\":%llu,\"unknown\":%llu,\"unknown_applied\":%llu,"
            "\"retried\":%llu,\"first_lost\":%llu,\"compared\":%llu,\"uncompared\":%llu,\"duplicates\":%llu,"
            "\"first_duplicate\":%llu}\n",
        totals.kept, totals.lost, totals.unchecked, totals.unknown, totals.unknown_applied, totals.retried,
        totals.first_lost_ns, totals.compared, totals.uncompared, totals.duplicates, totals.first_duplicate_ns);
    return totals.failed ? 1 : 0;
}
