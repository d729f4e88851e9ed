/* chaos_audit: asks the cluster what became of each write in a trace file of libmaitre.
 *
 * A node stores the outcome of a request atomically with its effect. So an acknowledged write whose request id has no
 * stored outcome, or a different one, was lost. This says nothing about whether the write's effect was correct.
 */
#include <maitre.h>
#include <search.h>
#include <stdlib.h>

#include "schemas/generated/cluster.h"
#include "schemas/generated/methods.h"
#include "client/chaos/history/tally.h"

#define IN_FLIGHT_MAX 64
#define DEADLINE_MS 30000

static const char usage[] = "usage: chaos_audit FILE SINCE_NS\n\n"
                            "Looks up the writes in a MAITRE_TRACE_FILE that ended at SINCE_NS or later, in\n"
                            "the cluster that MAITRE_CLUSTER and MAITRE_TOKEN (an operator's) name. Prints\n"
                            "their numbers as JSON, and each lost write on standard error.\n";

static struct {
    unsigned long long kept, lost, unchecked, retried, unknown, unknown_applied, first_lost_ns;
    bool failed;
} totals;

struct question {
    bool acknowledged;
    uint64_t end_ns;
    char write[128];
};

static void answered (struct maitre *client, uint64_t number, const struct maitre_reply *reply, void *user)
{
    struct question *question = user;
    struct outcome_reply outcome = {0};
    struct arena arena;
    uint8_t room[64];
    (void) client;
    (void) number;
    arena_init (&arena, room, sizeof room);
    if (reply->status != MAITRE_OK || codec_decode (&outcome_reply_type, bytes_of (reply->body.data, reply->body.len),
                                          CODEC_STRICT, &arena, &outcome, NULL) != STATUS_OK) {
        fprintf (stderr, "no answer about %s: %s\n", question->write, reply->message);
        totals.failed = true;
    } else if (!question->acknowledged) {
        totals.unknown_applied += outcome.state == OUTCOME_STATE_APPLIED && outcome.status == MAITRE_OK ? 1 : 0;
    } else if (outcome.state == OUTCOME_STATE_TOO_OLD) {
        totals.unchecked++;
    } else if (outcome.state == OUTCOME_STATE_APPLIED && outcome.status == MAITRE_OK) {
        totals.kept++;
    } else {
        fprintf (stderr, "lost: %s\n", question->write);
        if (totals.lost++ == 0 || question->end_ns < totals.first_lost_ns)
            totals.first_lost_ns = question->end_ns;
    }
    free (question);
}

static bool parse_id (struct bytes text, struct id *id)
{
    char copy[MAITRE_ID_TEXT_SIZE + 1];
    struct maitre_id parsed;
    snprintf (copy, sizeof copy, "%.*s", (int) text.len, (const char *) text.data);
    if (maitre_id_parse (copy, &parsed) != MAITRE_OK)
        return false;
    memcpy (id->b, parsed.b, sizeof id->b);
    return true;
}

/* call.Outcome does not reach the system shard, and the auth service can answer without storing an outcome. */
static bool has_outcome (struct bytes name)
{
    const struct method *method = method_by_name (name);
    return method != NULL && method->class == METHOD_WRITE && strncmp (method->name, "auth.", 5) != 0;
}

static void ask (struct maitre *client, const struct tally_call *call)
{
    struct outcome_request request = {.has_principal = true};
    uint8_t body[OUTCOME_REQUEST_ENCODED_MAX];
    size_t len = 0;
    bool acknowledged = call->end == HISTORY_OK;
    if (!has_outcome (call->method) || !parse_id (call->request_id, &request.request_id) ||
        !parse_id (call->principal, &request.principal)) {
        totals.unchecked += acknowledged ? 1 : 0;
        return;
    }
    totals.unknown += acknowledged ? 0 : 1;
    struct question *question = malloc (sizeof *question);
    if (question == NULL) {
        totals.failed = true;
        return;
    }
    *question = (struct question){.acknowledged = acknowledged, .end_ns = call->end_ns};
    snprintf (question->write, sizeof question->write, "%.*s with request id %.*s", (int) call->method.len,
        (const char *) call->method.data, (int) call->request_id.len, (const char *) call->request_id.data);
    if (codec_encode (&outcome_request_type, &request, body, sizeof body, &len) == STATUS_OK &&
        maitre_start (client, "call.Outcome", (struct maitre_bytes){body, len}, NULL, answered, question, NULL) ==
            MAITRE_OK)
        return;
    fprintf (stderr, "cannot ask about %s: %s\n", question->write, maitre_error (client)->message);
    totals.failed = true;
    free (question);
}

/* ---- writes with an unknown outcome */

static void *unanswered; /* a tree of the request ids of those that no later attempt got an answer for */

static int compare_ids (const void *a, const void *b)
{
    return memcmp (a, b, sizeof (struct id));
}

/* False: its request id is not in the tree. */
static bool remove_unanswered (const struct tally_call *call)
{
    struct id id;
    struct id **node = parse_id (call->request_id, &id) ? (struct id **) tfind (&id, &unanswered, compare_ids) : NULL;
    if (node == NULL)
        return false;
    struct id *stored = *node;
    tdelete (&id, &unanswered, compare_ids);
    free (stored);
    return true;
}

static void follow_retries (const struct tally_call *call)
{
    struct id id;
    if (call->end == HISTORY_OK || call->end == HISTORY_REFUSED)
        totals.retried += remove_unanswered (call) ? 1 : 0;
    if (call->end != HISTORY_UNKNOWN || !parse_id (call->request_id, &id) ||
        tfind (&id, &unanswered, compare_ids) != NULL)
        return;
    struct id *stored = malloc (sizeof *stored);
    if (stored != NULL)
        *stored = id;
    if (stored == NULL || tsearch (stored, &unanswered, compare_ids) == NULL) {
        totals.failed = true;
        free (stored);
    }
}

/* ---- the file */

static bool parse_write (char *line, uint64_t since_ns, struct tally_call *call)
{
    line[strcspn (line, "\n")] = '\0';
    return tally_parse_call (line, call) && call->end_ns >= since_ns;
}

static void audit (struct maitre *client, FILE *file, uint64_t since_ns)
{
    char *line = NULL;
    size_t size = 0;
    struct tally_call call;
    while (getline (&line, &size, file) > 0)
        if (parse_write (line, since_ns, &call))
            follow_retries (&call);
    if (fseek (file, 0, SEEK_SET) != 0)
        totals.failed = true;
    while (!totals.failed && getline (&line, &size, file) > 0) {
        if (parse_write (line, since_ns, &call) &&
            (call.end == HISTORY_OK || (call.end == HISTORY_UNKNOWN && remove_unanswered (&call))))
            ask (client, &call);
        while (maitre_outstanding (client) >= IN_FLIGHT_MAX)
            maitre_process (client, -1);
    }
    free (line);
    while (maitre_outstanding (client) > 0)
        maitre_process (client, -1);
}

int main (int argc, char **argv)
{
    struct maitre_options options;
    struct maitre *client = NULL;
    FILE *file = argc == 3 ? fopen (argv[1], "re") : NULL;
    if (file == NULL) {
        fputs (usage, stderr);
        return 2;
    }
    maitre_options_init (&options);
    options.deadline_ms = DEADLINE_MS;
    totals.failed = maitre_new (&options, &client, NULL) != MAITRE_OK;
    if (totals.failed)
        fprintf (stderr, "%s\n", maitre_error (NULL)->message);
    else
        audit (client, file, strtoull (argv[2], NULL, 10));
    maitre_destroy (&client);
    fclose (file);
    printf ("{\"kept\":%llu,\"lost\":%llu,\"unchecked\":%llu,\"unknown\":%llu,\"unknown_applied\":%llu,"
            "\"retried\":%llu,\"first_lost\":%llu}\n",
        totals.kept, totals.lost, totals.unchecked, totals.unknown, totals.unknown_applied, totals.retried,
        totals.first_lost_ns);
    return totals.failed ? 1 : 0;
}
