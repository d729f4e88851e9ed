/* The calls of a run in numbers. */
#include "client/chaos/history/tally.h"

static uint64_t earlier (uint64_t at_ns, uint64_t failing_ns)
{
    return failing_ns != 0 && failing_ns < at_ns ? failing_ns : at_ns;
}

static void add_wait (struct tally *tally, uint64_t from_ns, uint64_t to_ns)
{
    tally->calls_during_faults += from_ns <= tally->faults_to_ns && to_ns >= tally->faults_from_ns ? 1 : 0;
    if (to_ns >= from_ns && to_ns - from_ns > tally->gap_to_ns - tally->gap_from_ns) {
        tally->gap_from_ns = from_ns;
        tally->gap_to_ns = to_ns;
    }
}

static bool is_counted (const struct tally *tally, const struct trace_call *call)
{
    return call->end_ns >= tally->from_ns && !call->waits;
}

static void add (struct tally *tally, struct tally_client *client, const struct trace_call *call)
{
    bool answered = trace_is_answered (call->end);
    if (!is_counted (tally, call))
        return;
    uint64_t from_ns = earlier (call->begin_ns, client->calls_failing_ns);
    client->calls_failing_ns = answered ? 0 : from_ns;
    client->abandoned = !call->ended;
    tally->calls++;
    if (tally->timings != NULL && call->ended)
        timings_add_call (tally->timings, (struct timings_call){call->begin_ns, call->end_ns, .failed = !answered,
                                              .wrote = call->write && call->end == HISTORY_OK});
    if (call->write) {
        from_ns = earlier (from_ns, client->writes_failing_ns);
        client->writes_failing_ns = answered ? 0 : from_ns;
        tally->writes[call->end]++;
        tally->last_write_ns = call->end_ns;
        if (!answered && tally->first_failure_ns == 0)
            tally->first_failure_ns = call->end_ns;
    }
    add_wait (tally, from_ns, call->end_ns);
}

void tally_add_call (struct tally *tally, const struct trace_call *call)
{
    add (tally, &tally->clients[0], call);
}

static int by_request (const void *left, const void *right)
{
    const struct trace_call *a = left, *b = right;
    int order = memcmp (&a->request_id, &b->request_id, sizeof a->request_id);
    return order != 0 ? order : memcmp (&a->principal, &b->principal, sizeof a->principal);
}

void tally_count_replays (struct tally *tally, struct trace *trace)
{
    const struct trace_call *previous = NULL;
    trace_sort (trace, by_request);
    tally->replays = 0;
    for (size_t i = 0; i < trace->count; i++) {
        const struct trace_call *call = &trace->calls[i];
        if (!is_counted (tally, call) || !call->write || call->end != HISTORY_OK || id_is_zero (&call->request_id))
            continue;
        tally->replays += previous != NULL && by_request (previous, call) == 0 ? 1 : 0;
        previous = call;
    }
}

void tally_finish (struct tally *tally, uint64_t end_ns)
{
    if (tally->clients[0].abandoned)
        add_wait (tally, tally->clients[0].calls_failing_ns, end_ns);
}

static bool is_write (const struct json_line *line)
{
    for (int f = 0; f < HISTORY_F_COUNT; f++)
        if (json_says (line, "f", history_f_name ((enum history_f) f)))
            return history_is_write ((enum history_f) f) && f != HISTORY_OUTCOME;
    return false;
}

void tally_add_history (struct tally *tally, const char *line)
{
    struct json_line json;
    uint64_t time_ns = 0, number = 0;
    if (json_read (bytes_text (line), &json) != NULL || !json_number_of (&json, "t", &time_ns) ||
        !json_number_of (&json, "c", &number) || number >= TALLY_CLIENTS_MAX)
        return;
    struct tally_client *client = &tally->clients[number];
    if (json_says (&json, "type", "invoke")) {
        client->sent_ns = json_find (&json, "pinned") != NULL || json_says (&json, "w", "final") ? 0 : time_ns;
        client->writing = is_write (&json);
        return;
    }
    struct trace_call call = {.begin_ns = client->sent_ns, .end_ns = time_ns, .ended = true, .write = client->writing};
    if (json_says (&json, "type", "fail"))
        call.end = json_says (&json, "decided", "true") ? HISTORY_REFUSED : HISTORY_FAILED;
    else
        call.end = json_says (&json, "type", "ok") ? HISTORY_OK : HISTORY_UNKNOWN;
    if (client->sent_ns != 0)
        add (tally, client, &call);
    client->sent_ns = 0;
}
