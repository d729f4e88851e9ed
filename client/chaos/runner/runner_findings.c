/* Evaluates a scenario's expectations, and the checks that every run has. Each finding says what was checked.
 */
#include <stdarg.h>
#include <string.h>

#include "client/chaos/runner/runner.h"

/* The kinds of findings that are not expectations. */
enum {
    KIND_HISTORY = SCRIPT_EXPECTATIONS_MAX,
    KIND_WRITES,
    KIND_COMMAND,
    KIND_CLUSTER,
    KIND_FAULTS,
    KIND_EMPTY,
    KIND_CHECK
};
static_assert (KIND_CHECK + SCRIPT_COMMANDS_MAX <= 64, "each kind has a bit");

typedef unsigned long long count_t;

__attribute__ ((format (printf, 2, 3))) static void describe (struct runner_finding *finding, const char *format, ...)
{
    size_t used = strlen (finding->detail);
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (finding->detail + used, sizeof finding->detail - used, format, arguments);
    va_end (arguments);
}

static struct runner_finding *add (struct runner *runner, uint32_t kind, uint32_t line, const char *text)
{
    struct runner_finding *finding = &runner->findings[runner->findings_count++];
    *finding = (struct runner_finding){.kind = kind, .line = line};
    snprintf (finding->text, sizeof finding->text, "%s", text);
    return finding;
}

static double seconds (const struct runner *runner, uint64_t ns)
{
    return ns > runner->tally.from_ns ? (double) (ns - runner->tally.from_ns) / 1e9 : 0;
}

static const char *writer (const struct runner *runner)
{
    return runner->main != NULL ? "the command" : "the load";
}

static count_t all_writes (const struct tally *tally)
{
    return tally->writes[HISTORY_OK] + tally->writes[HISTORY_REFUSED] + tally->writes[HISTORY_FAILED] +
           tally->writes[HISTORY_UNKNOWN];
}

/* An expectation fails then, but in a way of its own, which shrinking must not mistake for the real failure. */
static void nothing_to_judge (struct runner_finding *finding, const char *why)
{
    finding->result = finding->line != 0 ? RUNNER_FAILED : RUNNER_UNCHECKED;
    finding->kind = KIND_EMPTY;
    describe (finding, "nothing to judge: %s", why);
}

static bool has_seen (const struct runner *runner, struct runner_finding *finding, count_t count, const char *none)
{
    if (count > 0)
        return true;
    nothing_to_judge (finding, none);
    describe (finding, " of %s was seen", writer (runner));
    if (runner->main != NULL)
        describe (finding, "; only calls through libmaitre, maitre or $MAITRE_URL can be seen");
    return false;
}

static bool has_writes (const struct runner *runner, struct runner_finding *finding)
{
    return has_seen (runner, finding, all_writes (&runner->tally), "no write");
}

static void find_history (const struct runner *runner, struct runner_finding *finding)
{
    static char verdict[1 << 20];
    char path[NEMESIS_PATH];
    if (!nemesis_path (path, runner->nemesis.options.dir, "verdict.json") ||
        !nemesis_read_file (path, verdict, sizeof verdict))
        verdict[0] = '\0';
    const char *headline = strstr (verdict, "\"headline\":\"");
    if (runner->verdict.checked == NEMESIS_VIOLATION) {
        finding->result = RUNNER_FAILED;
        headline = headline != NULL ? headline + strlen ("\"headline\":\"") : "";
        describe (finding, "the checker found a violation, which is in verdict.json: %.*s",
            (int) strcspn (headline, "\""), headline);
    } else if (runner->verdict.checked != 0 || !runner->verdict.feed_judged) {
        finding->result = RUNNER_UNCHECKED;
        describe (finding, "the history could not be checked completely; see load.log, feed.log and verdict.txt");
    } else if (nemesis_json_number (verdict, "entities") == 0) {
        nothing_to_judge (finding, "the load made no booking and no order");
    } else {
        describe (finding,
            "the load's %llu calls are linearizable, including the final reads of its %llu bookings and orders; "
            "of %llu acknowledged bookings, %llu were lost and %llu double-sold",
            (count_t) nemesis_json_number (verdict, "operations"),
            (count_t) nemesis_json_number (verdict, "entities_read"),
            (count_t) nemesis_json_number (verdict, "bookings"), (count_t) nemesis_json_number (verdict, "lost"),
            (count_t) nemesis_json_number (verdict, "double_sold"));
    }
}

static void describe_unknown (const struct runner *runner, struct runner_finding *finding)
{
    const struct runner_audit *audit = &runner->audit;
    if (runner->tally.writes[HISTORY_UNKNOWN] + audit->retried + audit->unknown == 0)
        return;
    describe (finding,
        "; attempts with an unknown outcome: %llu; distinct writes among them that were sent to the cluster: %llu, of "
        "which %llu were retried under the same request id until they were answered",
        (count_t) runner->tally.writes[HISTORY_UNKNOWN], (count_t) (audit->retried + audit->unknown),
        (count_t) audit->retried);
    if (audit->unknown > 0)
        describe (finding, "; the cluster applied %llu of the other %llu", (count_t) audit->unknown_applied,
            (count_t) audit->unknown);
    if (audit->duplicates > 0)
        describe (finding, ". Some look duplicated, which fails 'expect no duplicates'");
}

static void find_command_writes (const struct runner *runner, struct runner_finding *finding)
{
    const struct runner_audit *audit = &runner->audit;
    if (!has_writes (runner, finding))
        return;
    if (audit->lost > 0) {
        finding->result = RUNNER_FAILED;
        finding->from_ns = finding->to_ns = audit->first_lost_ns;
        describe (finding,
            "the cluster has no record of %llu of the writes that it acknowledged to the command, the first at %.3f s; "
            "audit.log lists them",
            (count_t) audit->lost, seconds (runner, audit->first_lost_ns));
    } else if (!audit->complete) {
        finding->result = RUNNER_UNCHECKED;
        describe (finding, "the command's writes could not be looked up in the cluster");
        return;
    } else if (audit->kept == 0) {
        nothing_to_judge (finding, "the command has no acknowledged write that can be looked up");
    } else {
        describe (finding, "%llu writes that were acknowledged to the command were found again by their request ids",
            (count_t) audit->kept);
    }
    if (audit->unchecked > 0) {
        if (audit->kept > 0)
            snprintf (finding->text + strlen (finding->text), 40, " among those that were checked");
        describe (finding, "; writes that cannot be looked up, such as logins and calls without a token: %llu",
            (count_t) audit->unchecked);
    }
    describe_unknown (runner, finding);
}

static void find_duplicates (const struct runner *runner, struct runner_finding *finding)
{
    const struct runner_audit *audit = &runner->audit;
    count_t unknown = runner->tally.writes[HISTORY_UNKNOWN];
    if (!has_writes (runner, finding))
        return;
    if (audit->duplicates > 0) {
        finding->result = RUNNER_FAILED;
        finding->from_ns = finding->to_ns = audit->first_duplicate_ns;
        describe (finding,
            "%llu of the command's writes took effect although it got no answer, and again when it sent the "
            "same under a new request id or Idempotency-Key; audit.log lists them",
            (count_t) audit->duplicates);
    } else if (!audit->complete || audit->uncompared > 0) {
        finding->result = RUNNER_UNCHECKED;
        describe (finding, "not all of the command's writes could be looked up in the cluster");
    } else if (audit->compared == 0) {
        nothing_to_judge (finding, "the command has no applied write that can be looked up and compared");
    } else if (unknown == 0) {
        nothing_to_judge (finding, "no write had an unknown outcome, so the command's retries were not tested; block "
                                   "its answers for longer than its timeout");
    } else {
        describe (finding,
            "none of %llu applied writes repeats an unanswered one; %llu attempts had an unknown outcome",
            (count_t) audit->compared, unknown);
    }
}

static void find_gap (const struct runner *runner, struct runner_finding *finding, uint64_t limit_ms)
{
    const struct tally *tally = &runner->tally;
    if (!has_seen (runner, finding, tally->calls, "no call"))
        return;
    if (tally->calls_during_faults == 0 && tally->faults_to_ns > tally->faults_from_ns + limit_ms * 1000000) {
        nothing_to_judge (finding, "the command made no call during the faults");
        return;
    }
    finding->from_ns = tally->gap_from_ns;
    finding->to_ns = tally->gap_to_ns;
    uint64_t gap_ns = tally->gap_to_ns - tally->gap_from_ns;
    finding->result = gap_ns > limit_ms * 1000000 ? RUNNER_FAILED : RUNNER_PASSED;
    describe (finding, "the longest wait among %s's %llu calls was %.1f ms, from %.3f s", writer (runner),
        (count_t) tally->calls, (double) gap_ns / 1e6, seconds (runner, tally->gap_from_ns));
}

static void conclude (struct runner_finding *finding, struct timings_verdict verdict)
{
    finding->result = verdict.result == TIMINGS_PASSED ? RUNNER_PASSED : RUNNER_FAILED;
    if (verdict.result == TIMINGS_NOTHING_TO_JUDGE)
        nothing_to_judge (finding, verdict.detail);
    else
        describe (finding, "%s", verdict.detail);
}

static void find_timing (const struct runner *runner, struct runner_finding *finding, struct timings_verdict verdict)
{
    if (has_seen (runner, finding, runner->tally.calls, "no call"))
        conclude (finding, verdict);
}

static void find_failed_writes (const struct runner *runner, struct runner_finding *finding)
{
    const struct tally *tally = &runner->tally;
    if (!has_writes (runner, finding))
        return;
    if (tally->first_failure_ns == 0 && tally->last_write_ns < tally->faults_from_ns) {
        nothing_to_judge (finding, "the command made its last write before the first fault");
        return;
    }
    describe (finding,
        "of %s's writes, %llu were acknowledged, %llu were refused, %llu failed and %llu had an unknown outcome",
        writer (runner), (count_t) tally->writes[HISTORY_OK], (count_t) tally->writes[HISTORY_REFUSED],
        (count_t) tally->writes[HISTORY_FAILED], (count_t) tally->writes[HISTORY_UNKNOWN]);
    if (tally->first_failure_ns == 0)
        return;
    finding->result = RUNNER_FAILED;
    finding->from_ns = finding->to_ns = tally->first_failure_ns;
    describe (finding, "; the first failure was at %.3f s", seconds (runner, tally->first_failure_ns));
}

static void find_write_count (const struct runner *runner, struct runner_finding *finding, uint64_t least)
{
    count_t replays = runner->tally.replays, writes = runner->tally.writes[HISTORY_OK] - replays;
    finding->result = writes < least ? RUNNER_FAILED : RUNNER_PASSED;
    describe (finding, "%llu writes were acknowledged to %s", writes, writer (runner));
    if (replays > 0)
        describe (finding, "; repeats of a request id, which do not count: %llu", replays);
}

static void find_exit (
    const struct runner *runner, struct runner_finding *finding, const struct runner_command *command)
{
    const struct runner_progress *progress = command->progress;
    char failure[RUNNER_DETAIL_SIZE];
    bool repeats = command->line->kind == SCRIPT_REPEAT;
    if (progress == NULL) {
        finding->result = RUNNER_UNCHECKED;
        describe (finding, "it was not run, because the cluster did not recover");
    } else if (progress->failures > 0 || command->timed_out) {
        finding->result = RUNNER_FAILED;
        finding->from_ns = finding->to_ns = progress->first_ns;
        runner_command_failure (command, failure, sizeof failure);
        if (repeats && progress->failures > 0)
            describe (finding, "%u of its %u runs failed; the first, at %.3f s, %s", progress->failures, progress->runs,
                seconds (runner, progress->first_ns), failure);
        else
            describe (finding, "it %s", failure);
    } else if (repeats) {
        describe (finding, "all of its %u runs exited with status 0", progress->runs);
    } else if (progress->stopped) {
        finding->optional = true;
        nothing_to_judge (
            finding, "it was still running after the duration and was stopped by SIGTERM, so it has no exit status");
    } else {
        describe (finding, "it exited with status 0%s", command->terminated ? " after it was sent SIGTERM" : "");
    }
}

static void find_cluster (const struct runner *runner, struct runner_finding *finding)
{
    const struct nemesis *run = &runner->nemesis;
    finding->result = run->broken > 0 ? RUNNER_FAILED : RUNNER_PASSED;
    if (run->broken > 0)
        describe (finding, "%s%s", run->why_broken, run->broken > 1 ? " (nemesis.jsonl has more)" : "");
    else
        describe (
            finding, "no node crashed, all became ready again, and a recount of the inventory found no difference");
}

static void describe_missed (
    const struct runner *runner, struct runner_finding *finding, const struct runner_step *step)
{
    bool awaits_output = step->state == STEP_WAITING && step->line->event == SCRIPT_OUTPUT;
    if (step->missing != NULL)
        describe (finding, "no single provider was named '%s'", step->missing);
    else if (awaits_output)
        describe (finding, "the command had not printed '%s'", step->line->text);
    else
        describe (finding, "%s", step->obstacle != NULL ? step->obstacle : "its time had not come");
    if (step->state != STEP_MISSED)
        describe (finding, " when %s, at %.3f s", runner->end_reason, seconds (runner, runner->end_ns));
    if (step->missing != NULL)
        describe (finding, ". Check the spelling, and that exactly one provider has that name");
    else if (awaits_output)
        describe (finding, ". Compare the text with command.log, and check that the command flushes its output");
    else if (runner->main != NULL && runner->main->line->kind == SCRIPT_RUN && !runner->main->terminated)
        describe (finding, ". To start a short command again and again, use 'repeat' instead of 'run'");
}

/* A random partition that also cuts off the clients is one fault, but two lines of the schedule. */
static uint32_t count_injected (const struct runner *runner)
{
    uint32_t drawn = 0;
    for (uint32_t family = 0; family < FAMILY_COUNT; family++)
        drawn += runner->nemesis.counts[family];
    return runner->script->random_families != 0 ? drawn : runner->nemesis.schedule.steps_count;
}

static void describe_cut_short (const struct runner *runner, struct runner_finding *finding)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < runner->script->steps_count; i++) {
        const struct runner_step *step = &runner->steps[i];
        uint64_t lasted_ms = step->ended_ms - step->began_ms;
        if (step->state == STEP_ENDED && lasted_ms < step->line->duration_ms && count++ == 0)
            describe (finding, "; the fault on line %u was cut short after %.1f of %.1f s, because %s",
                step->line->line, (double) lasted_ms / 1e3, (double) step->line->duration_ms / 1e3, runner->end_reason);
    }
    if (count > 1)
        describe (finding, "; %u faults were cut short in all", count);
}

static void find_faults (const struct runner *runner, struct runner_finding *finding)
{
    const struct runner_step *first = NULL;
    uint32_t missed = 0, injected = count_injected (runner), lines = runner->nemesis.schedule.steps_count;
    for (uint32_t i = 0; i < runner->script->steps_count; i++) {
        const struct runner_step *step = &runner->steps[i];
        if (step->failure[0] != '\0') {
            finding->result = RUNNER_FAILED;
            describe (finding, "on line %u, %s", step->line->line, step->failure);
            return;
        }
        if ((step->times == 0 || step->state == STEP_MISSED) && missed++ == 0)
            first = step;
    }
    if (first != NULL || injected == 0)
        finding->result = RUNNER_UNCHECKED;
    describe (finding, "%u %s injected", injected, injected == 1 ? "fault was" : "faults were");
    if (lines > injected)
        describe (finding, "; schedule.chaos needs %u lines for that", lines);
    if (first != NULL) {
        describe (finding, ", and %u did not happen. For the one on line %u, ", missed, first->line->line);
        describe_missed (runner, finding, first);
    }
    describe_cut_short (runner, finding);
}

static void find_expected (struct runner *runner, uint32_t index)
{
    const struct script_expectation *expectation = &runner->script->expectations[index];
    char text[SCRIPT_LINE_SIZE];
    script_write_expectation (expectation, text);
    struct runner_finding *finding = add (runner, index, expectation->line, text);
    switch (expectation->kind) {
    case SCRIPT_NOTHING_LOST:
        (runner->main != NULL ? find_command_writes : find_history) (runner, finding);
        break;
    case SCRIPT_NO_DUPLICATES:
        (runner->main != NULL ? find_duplicates : find_history) (runner, finding);
        break;
    case SCRIPT_NO_GAP:
        find_gap (runner, finding, expectation->limit);
        break;
    case SCRIPT_LATENCY:
        find_timing (
            runner, finding, timings_check_latency (&runner->timings, expectation->percentile_ppm, expectation->limit));
        break;
    case SCRIPT_CALLS_FAIL:
        find_timing (runner, finding, timings_check_outages (&runner->timings));
        break;
    case SCRIPT_GOSSIP:
        conclude (finding, opinions_check (&runner->nemesis.opinions, index));
        break;
    case SCRIPT_NO_FAILED_WRITES:
        find_failed_writes (runner, finding);
        break;
    case SCRIPT_WRITES_AT_LEAST:
        find_write_count (runner, finding, expectation->limit);
        break;
    case SCRIPT_COMMAND_SUCCEEDS:
        find_exit (runner, finding, runner->main);
        break;
    }
}

void runner_find (struct runner *runner)
{
    const struct script *script = runner->script;
    for (uint32_t i = 0; i < script->expectations_count; i++)
        find_expected (runner, i);
    if (runner->main != NULL && !script_expects (script, SCRIPT_COMMAND_SUCCEEDS))
        find_exit (runner, add (runner, KIND_COMMAND, 0, "the command succeeds"), runner->main);
    if (runner->main != NULL && !script_expects (script, SCRIPT_NOTHING_LOST)) {
        struct runner_finding *finding = add (runner, KIND_WRITES, 0, "the command's writes are kept");
        finding->optional = true;
        find_command_writes (runner, finding);
    }
    for (uint32_t i = 0; i < script->commands_count; i++)
        if (script->commands[i].kind == SCRIPT_CHECK)
            find_exit (runner, add (runner, KIND_CHECK + i, script->commands[i].line, "the check succeeds"),
                &runner->commands[i]);
    if (script->clients > 0 && (runner->main != NULL || !script_expects (script, SCRIPT_NOTHING_LOST)))
        find_history (runner, add (runner, KIND_HISTORY, 0, "the built-in load sees consistent data"));
    find_cluster (runner, add (runner, KIND_CLUSTER, 0, "the cluster recovers"));
    if (script->steps_count > 0 || script->random_families != 0)
        find_faults (runner, add (runner, KIND_FAULTS, 0, "the faults happen"));
}
