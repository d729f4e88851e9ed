/* The checks as JUnit XML, for CI systems. It has a failure or an error exactly if the run did not pass.
 */
#include "client/chaos/report/report.h"

enum outcome { PASSED, FAILURE, ERROR, SKIPPED, OUTCOMES };

static enum outcome outcome_of (enum report_result result, enum report_result overall)
{
    if (result == REPORT_INCONCLUSIVE)
        return overall == REPORT_INCONCLUSIVE ? ERROR : SKIPPED;
    return result == REPORT_FAILED ? FAILURE : PASSED;
}

static void put_attribute (FILE *out, const char *name, const char *value)
{
    fprintf (out, " %s=\"", name);
    report_html_text (out, value);
    fputc ('"', out);
}

static void put_case (FILE *out, const char *suite, const char *name, enum outcome outcome, const char *detail)
{
    static const char *const elements[OUTCOMES] = {"system-out", "failure", "error", "skipped"};
    fputs ("    <testcase", out);
    put_attribute (out, "classname", suite);
    put_attribute (out, "name", name);
    fprintf (out, ">\n      <%s", elements[outcome]);
    if (outcome != PASSED)
        put_attribute (out, "message", detail);
    fputc ('>', out);
    report_html_text (out, detail);
    fprintf (out, "</%s>\n    </testcase>\n", elements[outcome]);
}

void report_junit_write (FILE *out, const struct report *report)
{
    const char *suite = report->scenario != NULL ? report->scenario : "chaos";
    enum report_result overall = report_overall_result (report);
    enum outcome whole = outcome_of (overall, overall);
    size_t counts[OUTCOMES] = {0};
    for (size_t i = 0; i < report->expectations_count; i++)
        counts[outcome_of (report->expectations[i].result, overall)]++;
    size_t extra = counts[whole] == 0 ? 1 : 0; /* no check explains the verdict, so the run itself is a case */
    counts[whole] += extra;
    fputs ("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n  <testsuite", out);
    put_attribute (out, "name", suite);
    fprintf (out, " tests=\"%zu\" failures=\"%zu\" errors=\"%zu\" skipped=\"%zu\" time=\"%.3f\">\n",
        report->expectations_count + extra, counts[FAILURE], counts[ERROR], counts[SKIPPED],
        (double) (report->end_ns - report->begin_ns) / 1e9);
    for (size_t i = 0; i < report->expectations_count; i++) {
        const struct report_expectation *check = &report->expectations[i];
        char name[REPORT_TEXT_MAX]; /* CI systems merge cases that have the same name */
        snprintf (name, sizeof name, "%s (line %u)", check->text, (unsigned) check->line);
        put_case (
            out, suite, check->line != 0 ? name : check->text, outcome_of (check->result, overall), check->detail);
    }
    if (extra > 0)
        put_case (
            out, suite, "the run passes", whole, report->problems_count > 0 ? report->problems[0] : "see report.html");
    fputs ("  </testsuite>\n</testsuites>\n", out);
}
