/* The writes of a run in numbers. */
#include "client/chaos/history/tally.h"

#include <string.h>

static struct bytes text_of (const struct json_line *line, const char *key)
{
    const struct json_field *field = json_find (line, key);
    return field != NULL ? field->text : BYTES_LITERAL ("");
}

static bool is (const struct json_line *line, const char *key, const char *value)
{
    return bytes_equal (text_of (line, key), bytes_text (value));
}

static bool is_true (const struct json_line *line, const char *key)
{
    const struct json_field *field = json_find (line, key);
    return field != NULL && field->kind == JSON_TRUE;
}

static bool number_of (const struct json_line *line, const char *key, uint64_t *value)
{
    const struct json_field *field = json_find (line, key);
    return field != NULL && json_u64 (field, value);
}

static void add (struct tally *tally, uint64_t client, uint64_t begin_ns, uint64_t end_ns, enum history_end end)
{
    uint64_t *waiting_ns = &tally->clients[client].waiting_ns;
    bool answered = end == HISTORY_OK || end == HISTORY_REFUSED;
    if (end_ns < tally->from_ns || end_ns < begin_ns)
        return;
    tally->writes[end]++;
    if (*waiting_ns != 0 && *waiting_ns < begin_ns)
        begin_ns = *waiting_ns;
    if (end_ns - begin_ns > tally->gap_to_ns - tally->gap_from_ns) {
        tally->gap_from_ns = begin_ns;
        tally->gap_to_ns = end_ns;
    }
    *waiting_ns = answered ? 0 : begin_ns;
    if (!answered && tally->first_failure_ns == 0)
        tally->first_failure_ns = end_ns;
}

static enum history_end call_end (const struct json_line *line)
{
    static const char *const failures[] = {
        "UNAVAILABLE", "DEADLINE_EXCEEDED", "RESOURCE_EXHAUSTED", "CANCELLED", "INTERNAL", "UNKNOWN", "DATA_LOSS"};
    if (is (line, "status", "OK"))
        return HISTORY_OK;
    if (is_true (line, "maybe_applied"))
        return HISTORY_UNKNOWN;
    for (size_t i = 0; i < sizeof failures / sizeof failures[0]; i++)
        if (is (line, "status", failures[i]))
            return HISTORY_FAILED;
    return HISTORY_REFUSED;
}

bool tally_parse_call (const char *line, struct tally_call *call)
{
    struct json_line json;
    uint64_t end_ns = 0, latency_us = 0;
    if (json_read (bytes_text (line), &json) != NULL || !is_true (&json, "write") || !number_of (&json, "t", &end_ns) ||
        !number_of (&json, "latency_us", &latency_us) || latency_us > end_ns / 1000 ||
        is (&json, "method", "call.Outcome") || is (&json, "method", "call.TakeKey"))
        return false;
    *call = (struct tally_call){.begin_ns = end_ns - latency_us * 1000,
        .end_ns = end_ns,
        .end = call_end (&json),
        .method = text_of (&json, "method"),
        .request_id = text_of (&json, "request_id"),
        .principal = text_of (&json, "principal")};
    return true;
}

void tally_add_call (struct tally *tally, const char *line)
{
    struct tally_call call;
    if (tally_parse_call (line, &call))
        add (tally, 0, call.begin_ns, call.end_ns, call.end);
}

static bool is_counted (const struct json_line *line)
{
    if (json_find (line, "pinned") != NULL || is (line, "w", "final"))
        return false;
    for (int f = 0; f < HISTORY_F_COUNT; f++)
        if (is (line, "f", history_f_name ((enum history_f) f)))
            return history_is_write ((enum history_f) f) && f != HISTORY_OUTCOME;
    return false;
}

void tally_add_history (struct tally *tally, const char *line)
{
    struct json_line json;
    uint64_t time_ns = 0, client = 0;
    if (json_read (bytes_text (line), &json) != NULL || !number_of (&json, "t", &time_ns) ||
        !number_of (&json, "c", &client) || client >= TALLY_CLIENTS_MAX)
        return;
    uint64_t sent_ns = tally->clients[client].sent_ns;
    bool invokes = is (&json, "type", "invoke");
    tally->clients[client].sent_ns = invokes && is_counted (&json) ? time_ns : 0;
    if (invokes || sent_ns == 0)
        return;
    enum history_end end = is_true (&json, "decided") ? HISTORY_REFUSED : HISTORY_FAILED;
    if (!is (&json, "type", "fail"))
        end = is (&json, "type", "ok") ? HISTORY_OK : HISTORY_UNKNOWN;
    add (tally, client, sent_ns, time_ns, end);
}
