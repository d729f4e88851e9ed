/* A violation in detail: the operations that contradict each other, the faults at that time, and the operations on
 * the same things just before and after.
 */
#include <stdlib.h>

#include "schemas/runtime/assert.h"
#include "client/chaos/report/report.h"

#define EVIDENCE_MAX 20 /* contradicting operations that are shown: the last ones */
#define NEIGHBOURS 4    /* related operations on each side of each of them */
#define FAULTS_MAX 8
#define FAULT_BEFORE_NS UINT64_C (2000000000) /* a fault that ended so shortly before may be the cause */

enum mark { MARK_NONE, MARK_NEIGHBOUR, MARK_EVIDENCE };

uint64_t report_violation_ns (const struct report *report, const struct check_violation *violation)
{
    for (size_t i = violation->count; i > 0; i--) {
        const struct history_op *op = &report->history.ops[violation->ops[i - 1]];
        if (!op->final)
            return op->end_ns == HISTORY_NEVER ? op->begin_ns : op->end_ns;
    }
    return HISTORY_NEVER;
}

static bool share_slot (const struct history *history, const struct history_op *a, const struct history_op *b)
{
    for (uint32_t i = 0; i < a->items_count; i++)
        for (uint32_t k = 0; k < b->items_count; k++) {
            const struct history_item *x = &history->items[a->items + i], *y = &history->items[b->items + k];
            if (x->offer == y->offer && x->first < (uint64_t) y->first + y->count &&
                y->first < (uint64_t) x->first + x->count)
                return true;
        }
    return false;
}

static bool same (uint32_t a, uint32_t b)
{
    return a != HISTORY_NONE && a == b;
}

static bool related (const struct history *history, const struct history_op *a, const struct history_op *b)
{
    return same (a->entity, b->entity) || same (a->id, b->id) || same (a->id, b->of) || same (a->of, b->id) ||
           share_slot (history, a, b);
}

static void mark_neighbours (const struct history *history, size_t centre, uint8_t *marks)
{
    const struct history_op *op = &history->ops[centre];
    for (int direction = -1; direction <= 1; direction += 2) {
        unsigned found = 0;
        /* Below 0 the index wraps around, which ends the loop too. */
        for (size_t i = centre + (size_t) direction; i < history->ops_count && found < NEIGHBOURS;
             i += (size_t) direction) {
            if (!related (history, op, &history->ops[i]))
                continue;
            found++;
            if (marks[i] == MARK_NONE)
                marks[i] = MARK_NEIGHBOUR;
        }
    }
}

static void write_operations (FILE *out, const struct history *history, const uint8_t *marks, enum mark least)
{
    static char sentence[HISTORY_LINE_MAX];
    fputs ("<ul class=operations>\n", out);
    for (size_t i = 0; i < history->ops_count; i++) {
        if (marks[i] < least)
            continue;
        check_tell (history, (uint32_t) i, sentence, sizeof sentence);
        fputs (marks[i] == MARK_EVIDENCE ? "<li class=evidence>" : "<li>", out);
        report_html_text (out, sentence);
        fputs ("</li>\n", out);
    }
    fputs ("</ul>\n", out);
}

static void write_faults (FILE *out, const struct report *report, uint64_t at_ns)
{
    size_t count = 0;
    for (size_t i = 0; i < report->faults_count; i++) {
        const struct report_fault *fault = &report->faults[i];
        bool over = at_ns > FAULT_BEFORE_NS && fault->period.end_ns < at_ns - FAULT_BEFORE_NS;
        if (fault->period.begin_ns > at_ns || over || ++count > FAULTS_MAX)
            continue;
        if (count == 1)
            fprintf (out, "<p>Faults at %s, or up to %s earlier:</p>\n<ul>\n", report_time (report, at_ns).text,
                report_duration (FAULT_BEFORE_NS).text);
        fprintf (out, "<li>Fault %zu, from %s: ", i + 1, report_time (report, fault->period.begin_ns).text);
        report_html_text (out, fault->what);
        fputs ("</li>\n", out);
    }
    if (count == 0)
        fprintf (out, "<p>No fault was active at %s, or up to %s earlier.</p>\n", report_time (report, at_ns).text,
            report_duration (FAULT_BEFORE_NS).text);
    else
        fputs ("</ul>\n", out);
    report_html_omitted (out, FAULTS_MAX, count, "faults of that time", "nemesis.jsonl");
}

static void write_violation (FILE *out, const struct report *report, size_t index)
{
    const struct history *history = &report->history;
    const struct check_violation *violation = &report->check.violations[index];
    size_t first = violation->count > EVIDENCE_MAX ? violation->count - EVIDENCE_MAX : 0;
    fprintf (out, "<h3>Violation %zu: ", index + 1);
    report_html_text (out, violation->headline);
    fputs ("</h3>\n", out);
    if (violation->count == 0)
        return;
    uint8_t *marks = calloc (history->ops_count, sizeof *marks);
    maitre_assert (marks != NULL);
    for (size_t i = first; i < violation->count; i++) {
        marks[violation->ops[i]] = MARK_EVIDENCE;
        mark_neighbours (history, violation->ops[i], marks);
    }
    fputs (
        "<p>A correct cluster cannot give these answers. Line numbers refer to <code>history.jsonl</code>.</p>\n", out);
    write_operations (out, history, marks, MARK_EVIDENCE);
    report_html_omitted (out, EVIDENCE_MAX, violation->count, "contradicting operations", "verdict.json");
    uint64_t at_ns = report_violation_ns (report, violation);
    if (at_ns != HISTORY_NEVER)
        write_faults (out, report, at_ns);
    fprintf (out,
        "<details%s><summary>The operations around them</summary>\n<p class=note>Up to %d operations before and after "
        "each one that concern the same booking, request id or slot.</p>\n",
        index == 0 ? " open" : "", NEIGHBOURS);
    write_operations (out, history, marks, MARK_NEIGHBOUR);
    fputs ("</details>\n", out);
    free (marks);
}

void report_violations_write (FILE *out, const struct report *report)
{
    const struct check_report *check = &report->check;
    if (check->violations_count == 0)
        return;
    fputs ("<h2 id=violations>Violations</h2>\n", out);
    for (size_t i = 0; i < check->violations_count; i++)
        write_violation (out, report, i);
    if (check->violations_total > check->violations_count)
        fprintf (out, "<p class=note>The checker found %s violations, and explains only the first %zu.</p>\n",
            report_count (check->violations_total).text, check->violations_count);
}
