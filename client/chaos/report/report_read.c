/* A run's folder into a struct report. Each file is optional; client/manual/testing/chaos.md lists them.
 */
#include <stdlib.h>

#include "schemas/runtime/assert.h"
#include "client/chaos/history/history_reading.h"
#include "client/chaos/history/trace.h"
#include "client/chaos/report/report.h"

#define TIME_MAX_NS (UINT64_MAX >> 1)
#define SPAN_MIN_NS UINT64_C (100000000)

static char *text_or_empty (const struct json_line *line, const char *key)
{
    char *text = report_json_text (line, key);
    if (text == NULL)
        text = calloc (1, 1);
    maitre_assert (text != NULL);
    return text;
}

static void extend_to (struct report *report, uint64_t at_ns)
{
    if (at_ns != HISTORY_NEVER && at_ns > report->end_ns)
        report->end_ns = at_ns;
}

/* ---- result.json */

static enum report_result result_of (const struct json_line *line)
{
    if (report_json_is (line, "result", "passed"))
        return REPORT_PASSED;
    if (report_json_is (line, "result", "failed"))
        return REPORT_FAILED;
    bool open = report_json_is (line, "result", "inconclusive") || report_json_is (line, "result", "unchecked");
    return open ? REPORT_INCONCLUSIVE : REPORT_ABSENT;
}

static bool take_expectation (struct report *report, const struct json_line *line)
{
    struct report_expectation expectation = {.result = result_of (line), .period = {HISTORY_NEVER, HISTORY_NEVER}};
    if (expectation.result == REPORT_ABSENT)
        return false;
    report_json_u64 (line, "line", UINT32_MAX, &expectation.line);
    report_json_u64 (line, "from", TIME_MAX_NS, &expectation.period.begin_ns);
    report_json_u64 (line, "to", TIME_MAX_NS, &expectation.period.end_ns);
    expectation.text = text_or_empty (line, "text");
    expectation.detail = text_or_empty (line, "detail");
    report->expectations = reading_grown (
        report->expectations, &report->expectations_size, report->expectations_count, sizeof expectation);
    report->expectations[report->expectations_count++] = expectation;
    return true;
}

static bool take_provider (struct report *report, const struct json_line *line)
{
    struct report_provider provider = {0};
    if (!report_json_u64 (line, "shard", REPORT_SHARD_MAX, &provider.shard))
        return false;
    provider.name = text_or_empty (line, "name");
    report->providers =
        reading_grown (report->providers, &report->providers_size, report->providers_count, sizeof provider);
    report->providers[report->providers_count++] = provider;
    return true;
}

static bool take_objects (struct report *report, const struct json_field *array,
    bool (*take) (struct report *report, const struct json_line *line))
{
    struct json_cursor cursor;
    struct json_field element;
    struct json_line line;
    if (array == NULL || array->kind != JSON_ARRAY)
        return array == NULL;
    for (json_open (&cursor, array->text); json_next (&cursor, &element);)
        if (element.kind != JSON_OBJECT || json_read (element.text, &line) != NULL || !take (report, &line))
            return false;
    return true;
}

static bool take_result (struct report *report, const struct json_line *line)
{
    uint64_t end_ns = 0;
    if (report->result != REPORT_ABSENT || result_of (line) == REPORT_ABSENT)
        return false;
    report->result = result_of (line);
    report->scenario = report_json_text (line, "scenario");
    report->command = report_json_text (line, "command");
    report->network = report_json_text (line, "network");
    report->seed = report_json_text (line, "seed");
    report_json_u64 (line, "nodes", REPORT_NODE_MAX, &report->nodes);
    report_json_u64 (line, "shards", REPORT_SHARD_MAX, &report->shards);
    report_json_u64 (line, "end", TIME_MAX_NS, &end_ns);
    extend_to (report, end_ns);
    return take_objects (report, json_find (line, "expectations"), take_expectation) &&
           take_objects (report, json_find (line, "providers"), take_provider);
}

/* ---- nemesis.jsonl */

static void begin_fault (struct report *report, const struct json_line *line, uint64_t at_ns)
{
    struct report_fault fault = {
        .period = {at_ns, HISTORY_NEVER}, .kind = text_or_empty (line, "fault"), .what = text_or_empty (line, "what")};
    report_json_u64 (line, "line", UINT32_MAX, &fault.line);
    report->faults = reading_grown (report->faults, &report->faults_size, report->faults_count, sizeof fault);
    report->faults[report->faults_count++] = fault;
    extend_to (report, at_ns);
}

/* Scripted faults of one kind can overlap, and differ in their line. Random ones cannot. */
static void end_fault (struct report *report, const struct json_line *line, uint64_t at_ns)
{
    uint64_t number = 0;
    report_json_u64 (line, "line", UINT32_MAX, &number);
    for (size_t i = report->faults_count; i > 0; i--) {
        struct report_fault *fault = &report->faults[i - 1];
        if (fault->line != number || (number == 0 && !report_json_is (line, "fault", fault->kind)))
            continue;
        if (fault->period.end_ns == HISTORY_NEVER && at_ns >= fault->period.begin_ns)
            fault->period.end_ns = at_ns;
        extend_to (report, at_ns);
        return;
    }
}

static void add_event (struct report *report, const struct json_line *line, uint64_t at_ns)
{
    char *name = text_or_empty (line, "event"), *what = text_or_empty (line, "what");
    struct report_event event = {.at_ns = at_ns, .defect = strcmp (name, "broken") == 0};
    int len = event.defect ? asprintf (&event.what, "%s", what) : asprintf (&event.what, "%s: %s", name, what);
    maitre_assert (len >= 0);
    free (name);
    free (what);
    report->defects += event.defect ? 1 : 0;
    report->events = reading_grown (report->events, &report->events_size, report->events_count, sizeof event);
    report->events[report->events_count++] = event;
}

static bool take_nemesis (struct report *report, const struct json_line *line)
{
    uint64_t at_ns = 0;
    if (!report_json_u64 (line, "t", TIME_MAX_NS, &at_ns) || json_find (line, "event") == NULL)
        return false;
    if (report_json_is (line, "event", "begin")) {
        begin_fault (report, line, at_ns);
    } else if (report_json_is (line, "event", "end")) {
        end_fault (report, line, at_ns);
    } else if (report_json_is (line, "event", "zero")) {
        report->begin_ns = at_ns;
    } else if (!report_json_is (line, "event", "phase") && !report_json_is (line, "event", "check")) {
        add_event (report, line, at_ns);
    }
    if (report_json_is (line, "event", "heal")) {
        report->healed_ns = at_ns;
        extend_to (report, at_ns);
    }
    return true;
}

/* ---- leaders.jsonl */

static bool take_leader (struct report *report, const struct json_line *line)
{
    uint64_t at_ns = 0, shard = 0, node = 0;
    if (!report_json_u64 (line, "t", TIME_MAX_NS, &at_ns) ||
        !report_json_u64 (line, "shard", REPORT_SHARD_MAX, &shard) ||
        !report_json_u64 (line, "leader", REPORT_NODE_MAX, &node))
        return false;
    size_t newest = report->newest_terms[shard];
    struct report_term term = {
        .period = {at_ns, HISTORY_NEVER}, .shard = (uint32_t) shard, .node = (uint32_t) node, .first = newest == 0};
    if (newest != 0) {
        struct report_term *previous = &report->terms[newest - 1];
        if (previous->node == node)
            return true; /* it was elected again */
        if (at_ns < previous->period.begin_ns)
            term.period.begin_ns = previous->period.begin_ns;
        previous->period.end_ns = term.period.begin_ns;
        term.previous = previous->node;
    }
    report->terms = reading_grown (report->terms, &report->terms_size, report->terms_count, sizeof term);
    report->terms[report->terms_count++] = term;
    report->newest_terms[shard] = report->terms_count;
    report->nodes_seen = term.node > report->nodes_seen ? term.node : report->nodes_seen;
    report->shards_seen = term.shard >= report->shards_seen ? term.shard + 1 : report->shards_seen;
    return true;
}

/* ---- calls.jsonl and history.jsonl */

static void add_call (struct report *report, struct report_series *series, struct report_call call)
{
    series->calls = reading_grown (series->calls, &series->calls_size, series->calls_count, sizeof call);
    series->calls[series->calls_count++] = call;
    extend_to (report, call.period.end_ns);
}

static bool take_call (struct report *report, const struct json_line *line)
{
    struct trace_call call;
    if (!trace_parse (line, &call) || call.end_ns > TIME_MAX_NS)
        return false;
    if (call.ended)
        add_call (report, &report->own, (struct report_call){{call.begin_ns, call.end_ns}, call.end});
    return true;
}

static void read_history (struct report *report, uint64_t limit_ns)
{
    struct history *history = &report->history;
    char path[REPORT_PATH_SIZE];
    FILE *file = report_file_open (report, "history.jsonl");
    if (file == NULL)
        return;
    fclose (file);
    report->files++;
    snprintf (path, sizeof path, "%s/history.jsonl", report->dir);
    const char *nothing = NULL;
    if (!history_read (history, path)) {
        report_problem (report, "history.jsonl is corrupt at line %llu (%s). Only the calls before it are shown.",
            (unsigned long long) history->error_line, history->error);
    } else if ((nothing = check_nothing (history)) != NULL) {
        report_problem (report, "history.jsonl cannot be checked: %s.", nothing);
    } else {
        history->origin_ns = report->begin_ns == HISTORY_NEVER ? 0 : report->begin_ns;
        check_history (history, &(struct check_options){.limit_ns = limit_ns}, &report->check);
        report->checked = true;
        if (history->error[0] != '\0')
            report_problem (report, "history.jsonl cannot be checked: %s.", history->error);
        else if (history->torn || !history->final)
            report_problem (
                report, "history.jsonl ends %s.", history->torn ? "within a line" : "before the final reads");
    }
    for (size_t i = 0; i < history->ops_count; i++) {
        const struct history_op *op = &history->ops[i];
        uint64_t end_ns = op->end_ns == HISTORY_NEVER ? op->begin_ns : op->end_ns;
        if (!op->final)
            add_call (report, &report->load, (struct report_call){{op->begin_ns, end_ns}, op->end});
    }
}

/* ---- the whole folder */

static bool has_file (struct report *report, const char *name)
{
    FILE *file = report_file_open (report, name);
    if (file != NULL)
        fclose (file);
    return file != NULL;
}

/* Without a start in nemesis.jsonl, the timeline begins with the first call. */
static void settle_timeline (struct report *report)
{
    if (report->begin_ns == HISTORY_NEVER && report->load.calls_count > 0)
        report->begin_ns = report->load.calls[0].period.begin_ns;
    if (report->begin_ns == HISTORY_NEVER && report->own.calls_count > 0)
        report->begin_ns = report->own.calls[0].period.begin_ns;
    if (report->begin_ns == HISTORY_NEVER)
        report->begin_ns = report->faults_count > 0 ? report->faults[0].period.begin_ns : report->end_ns;
    if (report->begin_ns == 0 && report->events_count > 0 && report->end_ns == 0)
        report->begin_ns = report->events[0].at_ns;
    extend_to (report, report->begin_ns + SPAN_MIN_NS);
    for (size_t i = 0; i < report->faults_count; i++) {
        struct report_period *period = &report->faults[i].period;
        if (period->end_ns == HISTORY_NEVER && report->healed_ns >= period->begin_ns)
            period->end_ns = report->healed_ns;
    }
    report_series_compute (report, &report->load);
    report_series_compute (report, &report->own);
}

struct report *report_new (const char *dir, uint64_t limit_ns)
{
    struct report *report = calloc (1, sizeof *report);
    maitre_assert (report != NULL);
    report->dir = dir;
    report->begin_ns = report->healed_ns = HISTORY_NEVER;
    bool has_result = report_file_lines (report, "result.json", take_result);
    if (report->result == REPORT_ABSENT && (has_result || has_file (report, "scenario.chaos")))
        report_problem (report, "There is no valid result.json, so the results of the expectations are not known.");
    if (!report_file_lines (report, "nemesis.jsonl", take_nemesis))
        report_problem (report, "There is no nemesis.jsonl, so the faults are not known.");
    else if (report->healed_ns == HISTORY_NEVER && report->result != REPORT_FAILED)
        report_problem (report, "nemesis.jsonl ends before the faults were healed.");
    report_file_lines (report, "leaders.jsonl", take_leader);
    report_file_lines (report, "calls.jsonl", take_call);
    unsigned files = report->files;
    read_history (report, limit_ns);
    if (report->files == files && (!has_result || has_file (report, "verdict.json")))
        report_problem (report, "There is no history.jsonl, so the checker did not run.");
    settle_timeline (report);
    return report;
}

void report_destroy (struct report **pointer)
{
    struct report *report = *pointer;
    for (size_t i = 0; i < report->expectations_count; i++) {
        free (report->expectations[i].text);
        free (report->expectations[i].detail);
    }
    for (size_t i = 0; i < report->faults_count; i++) {
        free (report->faults[i].kind);
        free (report->faults[i].what);
    }
    for (size_t i = 0; i < report->providers_count; i++)
        free (report->providers[i].name);
    for (size_t i = 0; i < report->events_count; i++)
        free (report->events[i].what);
    void *const owned[] = {report->scenario, report->command, report->network, report->seed, report->expectations,
        report->providers, report->faults, report->events, report->terms, report->load.calls, report->own.calls};
    for (size_t i = 0; i < sizeof owned / sizeof owned[0]; i++)
        free (owned[i]);
    check_report_close (&report->check);
    history_close (&report->history);
    free (report);
    *pointer = NULL;
}
