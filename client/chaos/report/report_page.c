/* The page: verdict, checks, timeline, violations, and the scenario with its command's output.
 */
#include <stdlib.h>

#include "client/chaos/report/report.h"

#define ROWS_MAX 100
#define FAULTS_OPEN_MAX 8 /* a longer list starts folded, so that the charts stay near the top */
#define SCENARIO_LINES_MAX 100
#define OUTPUT_BYTES_MAX 4000

/* The policy forbids scripts and every request, whatever the page contains. */
static const char head[] =
    "<!DOCTYPE html>\n<html lang=en>\n<meta charset=utf-8>\n"
    "<meta http-equiv=Content-Security-Policy content=\"default-src 'none'; style-src 'unsafe-inline'\">\n"
    "<meta name=viewport content=\"width=device-width, initial-scale=1\">\n<style>\n"
    "body{font:15px/1.45 system-ui,sans-serif;color:#1c2127;background:#fff;margin:0;overflow-wrap:anywhere}\n"
    "main{max-width:1120px;margin:auto;padding:8px 16px 48px}\n"
    "h1{font-size:22px;margin:16px 0 0}h2{font-size:18px;margin:28px 0 6px}h3{font-size:15px;margin:18px 0 2px}\n"
    "p{margin:6px 0}a{color:#14549c}summary{cursor:pointer;padding:4px 0}\n"
    ".note,.keys{color:#525b66;font-size:13px;margin:2px 0}.keys span{white-space:nowrap;margin-right:10px}\n"
    ".verdict{border-left:6px solid;padding:8px 14px;margin:12px 0}.verdict p{color:#1c2127}\n"
    ".verdict strong{font-size:19px}.passed{color:#146c36}.failed{color:#b3201a}.open{color:#7a5200}\n"
    ".verdict.passed{background:#e9f6ed}.verdict.failed{background:#fdecea}.verdict.open{background:#fff5dc}\n"
    "table{border-collapse:collapse;width:100%}th{font-size:13px;color:#525b66}td:last-child{width:100%}\n"
    "td,th{text-align:left;vertical-align:top;padding:4px 12px 4px 0;border-bottom:1px solid #dde1e6}\n"
    "th,td:not(:last-child){white-space:nowrap}td .note{display:block}\n"
    "pre,.operations{font:12.5px/1.45 ui-monospace,monospace}\n"
    "pre{white-space:pre-wrap;background:#f4f5f7;padding:10px;margin:4px 0}\n"
    ".operations{list-style:none;padding:0}.operations li{padding:3px 8px;border-left:4px solid #dde1e6}\n"
    ".operations .evidence{border-color:#b3201a;background:#fdecea}\n"
    ".chart{padding:8px 14px 0 56px}svg{display:block;overflow:visible}text{font-size:11px;fill:#1c2127}\n"
    ".left{text-anchor:end}.mid{text-anchor:middle}.grid{stroke:#1c2127;stroke-opacity:.13}\n"
    ".finding{stroke:#b3201a;stroke-width:1.5;stroke-dasharray:5 3}\n"
    "i{display:inline-block;width:11px;height:11px;margin-right:4px;background:var(--c)}path{fill:var(--c)}\n"
    ".line{fill:none;stroke:var(--c);stroke-width:1.5;vector-effect:non-scaling-stroke}\n"
    ".ok,.refused,.lost{shape-rendering:crispEdges}h3 .note{font-weight:400}\n"
    "path.none,.fault{stroke:var(--c);stroke-width:.7;vector-effect:non-scaling-stroke}\n"
    ".shade{--c:#ffedd0}.fault{--c:#c96a00}.ok,.median{--c:#2b6cb0}.refused{--c:#a9c7e8}.lost{--c:#d3302a}\n"
    ".slowest{--c:#9b4dab}.none{--c:#1c2127}.n1{--c:#9fcdf0}.n2{--c:#f5c877}.n3{--c:#93d6b8}.n4{--c:#e5b0d0}\n"
    ".n5{--c:#eee78a}.n6{--c:#f2a988}.n7{--c:#b9b4ee}.n8{--c:#c3ce9a}.n9{--c:#8fdde0}.n0{--c:#cfcfcf}\n"
    "</style>\n";

static const char *const result_classes[] = {"open", "passed", "failed", "open"};

static bool is_simulated (const struct report *report)
{
    return report->network != NULL && strcmp (report->network, "simulator") == 0;
}

static const char *plural (uint64_t count)
{
    return count == 1 ? "" : "s";
}

/* ---- the verdict */

static const struct report_expectation *first_with (const struct report *report, enum report_result result)
{
    for (size_t i = 0; i < report->expectations_count; i++)
        if (report->expectations[i].result == result)
            return &report->expectations[i];
    return NULL;
}

static enum report_result checker_result (const struct report *report)
{
    if (!report->checked)
        return REPORT_ABSENT;
    if (report->check.verdict == SEARCH_VIOLATION)
        return REPORT_FAILED;
    return report->check.verdict == SEARCH_FINE && !report->check.incomplete ? REPORT_PASSED : REPORT_INCONCLUSIVE;
}

enum report_result report_overall_result (const struct report *report)
{
    if (report->result == REPORT_FAILED || checker_result (report) == REPORT_FAILED || report->defects > 0 ||
        first_with (report, REPORT_FAILED) != NULL)
        return REPORT_FAILED;
    bool open = report->result == REPORT_INCONCLUSIVE || checker_result (report) == REPORT_INCONCLUSIVE;
    return open || report->problems_count > 0 ? REPORT_INCONCLUSIVE : REPORT_PASSED;
}

static void write_reason (FILE *out, const struct report *report, enum report_result result)
{
    const struct report_expectation *expectation = first_with (report, result);
    if (result == REPORT_PASSED) {
        fprintf (out, "%s, with %s fault%s injected.",
            first_with (report, REPORT_INCONCLUSIVE) == NULL ? "Every check passed" : "No check failed",
            report_count (report->faults_count).text, plural (report->faults_count));
    } else if (report->check.violations_count > 0) {
        fputs ("The checker found <a href=#violations>a violation</a>: ", out);
        report_html_text (out, report->check.violations[0].headline);
    } else if (expectation != NULL) {
        fputs (result == REPORT_FAILED ? "Not met: &ldquo;" : "Not checked: &ldquo;", out);
        report_html_text (out, expectation->text);
        fputs ("&rdquo;: ", out);
        report_html_text (out, expectation->detail);
    } else {
        fputs (result == REPORT_FAILED ? "The checks below say why." : "Nothing failed, but not all could be checked.",
            out);
    }
}

static void write_title (FILE *out, const struct report *report, const char *verdict)
{
    const char *name = report->scenario != NULL ? report->scenario : "Chaos run";
    fprintf (out, "<title>%s: ", verdict);
    report_html_text (out, name);
    fputs ("</title>\n<main>\n<h1>", out);
    report_html_text (out, name);
    fprintf (out, "</h1>\n<p class=note>%s %s", report_duration (report->end_ns - report->begin_ns).text,
        is_simulated (report) ? "in the simulator" : "on real nodes");
    if (report->nodes > 0)
        fprintf (out, " &middot; %u node%s, %u shard%s", (unsigned) report->nodes, plural (report->nodes),
            (unsigned) report->shards, plural (report->shards));
    if (report->seed != NULL) {
        fputs (" &middot; seed ", out);
        report_html_text (out, report->seed);
    } else if (report->history.begun) {
        fprintf (out, " &middot; seed %llu", (unsigned long long) report->history.seed);
    }
    fputs ("</p>\n", out);
}

static void write_verdict (FILE *out, const struct report *report)
{
    static const char *const words[] = {"", "Passed", "Failed", "Inconclusive"};
    enum report_result result = report_overall_result (report);
    write_title (out, report, words[result]);
    fprintf (out, "<div class=\"verdict %s\"><strong>%s</strong>\n<p>", result_classes[result], words[result]);
    write_reason (out, report, result);
    fputs ("</p></div>\n", out);
    if (report->problems_count == 0)
        return;
    fputs ("<div class=\"verdict open\"><strong>This report is partial</strong>\n", out);
    for (size_t i = 0; i < report->problems_count; i++) {
        fputs ("<p>", out);
        report_html_text (out, report->problems[i]);
        fputs ("</p>\n", out);
    }
    fputs ("</div>\n", out);
}

/* ---- the checks */

static void open_check (FILE *out, enum report_result result)
{
    static const char *const words[] = {"not run", "passed", "failed", "not checked"};
    fprintf (out, "<tr><td class=%s><b>%s</b><td>", result_classes[result], words[result]);
}

static void write_checker (FILE *out, const struct report *report)
{
    const struct check_report *check = &report->check;
    open_check (out, checker_result (report));
    fputs ("The checker: every answer to the built-in load is consistent with all others<span class=note>", out);
    if (!report->checked)
        fputs ("There is no history that it could check.", out);
    else if (check->verdict == SEARCH_VIOLATION)
        fprintf (out, "It found <a href=#violations>%s violation%s</a> in %s operations.",
            report_count (check->violations_total).text, plural (check->violations_total),
            report_count (report->history.ops_count).text);
    else if (check->verdict == SEARCH_UNDECIDED)
        fputs ("It found no violation, but could not finish.", out);
    else if (check->incomplete)
        fputs ("It found no violation, but without the final reads a lost write can stay unnoticed.", out);
    else
        fprintf (out, "It checked %s operations, including the final reads of %s bookings and orders.",
            report_count (report->history.ops_count).text, report_count (check->entities_read).text);
    fputs ("</span>\n", out);
}

static void write_checks (FILE *out, const struct report *report)
{
    fputs ("<h2>Checks</h2>\n<table>\n<tr><th>Result<th>Check\n", out);
    for (size_t i = 0; i < report->expectations_count && i < ROWS_MAX; i++) {
        const struct report_expectation *expectation = &report->expectations[i];
        open_check (out, expectation->result);
        if (expectation->line != 0)
            fprintf (out, "Line %u: ", (unsigned) expectation->line);
        report_html_text (out, expectation->text);
        fputs ("<span class=note>", out);
        report_html_text (out, expectation->detail);
        fputs ("</span>\n", out);
    }
    /* A scenario's results include the checker's, so it gets a row of its own only if it has more to say. */
    if (report->result == REPORT_ABSENT || (report->history.lines > 0 && checker_result (report) != REPORT_PASSED))
        write_checker (out, report);
    for (size_t i = 0, shown = 0; i < report->events_count && shown < ROWS_MAX; i++) {
        if (!report->events[i].defect)
            continue;
        shown++;
        open_check (out, REPORT_FAILED);
        fprintf (out, "At %s: ", report_time (report, report->events[i].at_ns).text);
        report_html_text (out, report->events[i].what);
        fputc ('\n', out);
    }
    fputs ("</table>\n", out);
    report_html_omitted (out, ROWS_MAX, report->expectations_count, "expectations", "result.json");
    report_html_omitted (out, ROWS_MAX, report->defects, "defects", "nemesis.jsonl");
}

/* ---- the timeline */

static void write_faults (FILE *out, const struct report *report)
{
    fputs ("<h2>Faults</h2>\n", out);
    if (report->faults_count == 0) {
        fputs ("<p>No fault was recorded.</p>\n", out);
        return;
    }
    if (report->faults_count > FAULTS_OPEN_MAX)
        fprintf (out, "<details><summary>List of the %s faults</summary>\n", report_count (report->faults_count).text);
    fputs ("<table>\n<tr><th>No.<th>At<th>For<th>Fault\n", out);
    for (size_t i = 0; i < report->faults_count && i < ROWS_MAX; i++) {
        struct report_period period = report->faults[i].period;
        fprintf (out, "<tr><td>%zu<td>%s<td>%s<td>", i + 1, report_time (report, period.begin_ns).text,
            period.end_ns == HISTORY_NEVER ? "no end" : report_duration (period.end_ns - period.begin_ns).text);
        report_html_text (out, report->faults[i].what);
        fputc ('\n', out);
    }
    fputs ("</table>\n", out);
    report_html_omitted (out, ROWS_MAX, report->faults_count, "faults", "nemesis.jsonl");
    if (report->faults_count > FAULTS_OPEN_MAX)
        fputs ("</details>\n", out);
    report_chart_faults (out, report);
    fprintf (out, "<p class=note>The charts are shaded while a fault is active.%s</p>\n",
        report_overall_result (report) == REPORT_FAILED ? " Dashed red lines mark the failed checks that have a time."
                                                        : "");
}

static void write_series (FILE *out, const struct report *report, const struct report_series *series, const char *name)
{
    if (series->calls_count == 0)
        return;
    fprintf (out, "<h2>%s</h2>\n<p>%s call%s: %s succeeded, %s refused, %s failed, %s with an unknown outcome.", name,
        report_count (series->calls_count).text, plural (series->calls_count),
        report_count (series->by_end[HISTORY_OK]).text, report_count (series->by_end[HISTORY_REFUSED]).text,
        report_count (series->by_end[HISTORY_FAILED]).text, report_count (series->by_end[HISTORY_UNKNOWN]).text);
    if (series->latency.count > 0)
        fprintf (out, " Latency: median %s, p99 %s, slowest %s.", report_duration (series->latency.median_ns).text,
            report_duration (series->latency.p99_ns).text, report_duration (series->latency.max_ns).text);
    if (series == &report->load && report->history.ops_count > series->calls_count)
        fprintf (out, " The final reads are not shown; with them, the checker saw %s calls.",
            report_count (report->history.ops_count).text);
    fprintf (out, "</p>\n<h3>Throughput <span class=note>calls per second, in steps of %s</span></h3>\n",
        report_duration (series->interval_ns).text);
    report_chart_throughput (out, report, series);
    if (series->latency.count == 0)
        return;
    fputs ("<h3>Latency <span class=note>of answered calls, by the time when they were sent</span></h3>\n", out);
    report_chart_latency (out, report, series);
}

static bool is_change (const struct report *report, const struct report_term *term)
{
    return !term->first && term->period.begin_ns >= report->begin_ns && term->period.begin_ns <= report->end_ns;
}

static void write_change (FILE *out, const struct report *report, const struct report_term *term)
{
    fprintf (out, "<tr><td>%s<td>%u<td>", report_time (report, term->period.begin_ns).text, term->shard);
    if (term->node != 0 && term->previous != 0)
        fprintf (out, "node %u replaces node %u\n", term->node, term->previous);
    else if (term->node != 0)
        fprintf (out, "node %u is elected\n", term->node);
    else if (term->period.end_ns == HISTORY_NEVER)
        fprintf (out, "node %u is gone, and no other leader follows\n", term->previous);
    else
        fprintf (out, "node %u is gone: no leader for %s\n", term->previous,
            report_duration (term->period.end_ns - term->period.begin_ns).text);
}

static void write_leaders (FILE *out, const struct report *report)
{
    fputs ("<h2>Leaders</h2>\n", out);
    if (report->terms_count == 0) {
        fputs ("<p>No leader was recorded in <code>leaders.jsonl</code>.</p>\n", out);
        return;
    }
    fputs ("<p>Each shard holds a part of the data, and only its leader accepts writes.", out);
    for (size_t i = 0; i < report->providers_count && i < ROWS_MAX; i++) {
        fputs (" <b>", out);
        report_html_text (out, report->providers[i].name);
        fprintf (out, "</b> is on shard %u.", (unsigned) report->providers[i].shard);
    }
    fputs ("</p>\n", out);
    report_html_omitted (out, ROWS_MAX, report->providers_count, "providers", "result.json");
    report_chart_leaders (out, report);
    size_t changes = 0;
    for (size_t i = 0; i < report->terms_count; i++) {
        if (!is_change (report, &report->terms[i]) || ++changes > ROWS_MAX)
            continue;
        if (changes == 1)
            fputs ("<details><summary>List of the changes</summary>\n<table>\n<tr><th>At<th>Shard<th>Change\n", out);
        write_change (out, report, &report->terms[i]);
    }
    if (changes == 0)
        return;
    fputs ("</table>\n", out);
    report_html_omitted (out, ROWS_MAX, changes, "changes", "leaders.jsonl");
    fputs ("</details>\n", out);
}

/* ---- other files */

static void write_events (FILE *out, const struct report *report)
{
    if (report->events_count == 0)
        return;
    fputs ("<details><summary>Other events</summary>\n<table>\n<tr><th>At<th>Event\n", out);
    for (size_t i = 0; i < report->events_count && i < ROWS_MAX; i++) {
        fprintf (out, "<tr><td>%s<td>", report_time (report, report->events[i].at_ns).text);
        report_html_text (out, report->events[i].what);
        fputc ('\n', out);
    }
    fputs ("</table>\n", out);
    report_html_omitted (out, ROWS_MAX, report->events_count, "events", "nemesis.jsonl");
    fputs ("</details>\n", out);
}

/* A line of a file that can hold any bytes. */
static void write_line (FILE *out, char *line, size_t len)
{
    while (len > 0 && (line[len - 1] == '\n' || line[len - 1] == '\r'))
        line[--len] = '\0';
    for (size_t i = 0; i < len; i++)
        if (line[i] == '\0')
            line[i] = '\x7f'; /* shown as any other control character */
    report_html_text (out, line);
    fputc ('\n', out);
}

static void write_scenario (FILE *out, FILE *file, const char *name, const char *title)
{
    char *line = NULL;
    size_t size = 0, count = 0;
    fprintf (out, "<details><summary>%s</summary>\n<pre>\n", title);
    for (ssize_t len; (len = getline (&line, &size, file)) > 0;)
        if (++count <= SCENARIO_LINES_MAX) {
            fprintf (out, "%3zu  ", count);
            write_line (out, line, (size_t) len);
        }
    fputs ("</pre>\n", out);
    report_html_omitted (out, SCENARIO_LINES_MAX, count, "lines", name);
    fputs ("</details>\n", out);
    free (line);
}

static void write_output (FILE *out, FILE *file, const char *name, const char *title)
{
    char tail[OUTPUT_BYTES_MAX + 1];
    long size = fseek (file, 0, SEEK_END) == 0 ? ftell (file) : 0;
    if (size <= 0 || fseek (file, size > OUTPUT_BYTES_MAX ? size - OUTPUT_BYTES_MAX : 0, SEEK_SET) != 0)
        return;
    size_t len = fread (tail, 1, OUTPUT_BYTES_MAX, file);
    fprintf (out, "<details><summary>%s</summary>\n", title);
    if (size > OUTPUT_BYTES_MAX)
        fprintf (out, "<p class=note>This is the end of <code>%s</code>, which has %s bytes.</p>\n", name,
            report_count ((uint64_t) size).text);
    fputs ("<pre>\n", out);
    for (size_t from = 0, to = 0; from < len; from = to + 1) {
        for (to = from; to < len && tail[to] != '\n';)
            to++;
        tail[to] = '\0';
        write_line (out, tail + from, to - from);
    }
    fputs ("</pre></details>\n", out);
}

static void write_files (FILE *out, const struct report *report)
{
    static const struct {
        const char *name, *title;
        void (*write) (FILE *out, FILE *file, const char *name, const char *title);
    } files[] = {{"scenario.chaos", "The scenario", write_scenario},
        {"schedule.chaos", "The faults as they happened, as a scenario", write_scenario},
        {"setup.log", "Output of the setup commands", write_output},
        {"command.log", "Output of your command", write_output},
        {"check.log", "Output of the check commands", write_output}};
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        char path[REPORT_PATH_SIZE];
        snprintf (path, sizeof path, "%s/%s", report->dir, files[i].name);
        FILE *file = fopen (path, "re");
        if (file == NULL)
            continue;
        files[i].write (out, file, files[i].name, files[i].title);
        fclose (file);
    }
}

void report_page_write (FILE *out, const struct report *report)
{
    fputs (head, out);
    write_verdict (out, report);
    write_checks (out, report);
    write_faults (out, report);
    write_series (
        out, report, &report->own, is_simulated (report) ? "Writes of the simulated clients" : "Your command");
    if (report->command != NULL && report->own.calls_count == 0)
        fputs ("<h2>Your command</h2>\n<p>No call of it was recorded in <code>calls.jsonl</code>.</p>\n", out);
    write_series (out, report, &report->load, "The built-in load");
    write_leaders (out, report);
    report_violations_write (out, report);
    fputs ("<h2>Details</h2>\n", out);
    write_files (out, report);
    write_events (out, report);
    fputs ("<p class=note>The run's folder has the complete records and logs.</p>\n</main>\n</html>\n", out);
}
