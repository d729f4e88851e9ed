/* Runs the schedule of a failed run again with fewer and fewer faults. Real runs are not exactly repeatable, so the
 * result is a small schedule that has failed in the same way, which need not be the smallest.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/chaos/runner/runner.h"
#include "client/chaos/script/script_shrink.h"

#define REPRODUCE_RUNS 3 /* before it is given up */
#define CONFIRM_RUNS 2   /* of the result, to say how reliably it fails */
#define AFTER_LAST_FAULT_MS 2000

struct shrink {
    struct runner_options options;
    uint64_t failures; /* of the original run */
    uint64_t runs, runs_max;
    char trial[NEMESIS_PATH], best[NEMESIS_PATH];
};

/* Ends the run soon after its last fault, unless that could change what the scenario expects. */
static void shorten (struct script *script)
{
    uint64_t end_ms = 0;
    if (script->steps_count == 0 && script->duration_ms == 0 && script_main_command (script) == NULL)
        script->duration_ms = AFTER_LAST_FAULT_MS;
    for (uint32_t i = 0; i < script->expectations_count; i++)
        if (script->expectations[i].kind == SCRIPT_WRITES_AT_LEAST || script->expectations[i].kind == SCRIPT_LATENCY ||
            script->expectations[i].kind == SCRIPT_GOSSIP)
            return;
    for (uint32_t i = 0; i < script->commands_count; i++)
        if (script->commands[i].kind == SCRIPT_RUN || script->commands[i].kind == SCRIPT_CHECK)
            return;
    for (uint32_t i = 0; i < script->steps_count; i++) {
        const struct script_step *step = &script->steps[i];
        if (step->event != SCRIPT_START || step->duration_ms == 0)
            return;
        end_ms = step->delay_ms + step->duration_ms > end_ms ? step->delay_ms + step->duration_ms : end_ms;
    }
    if (end_ms != 0 && end_ms + AFTER_LAST_FAULT_MS < script->duration_ms)
        script->duration_ms = end_ms + AFTER_LAST_FAULT_MS;
}

/* Runs the candidate as its file reads, so that the line numbers of the results are that file's. */
static struct runner_outcome run_candidate (struct shrink *shrink, const struct script *candidate)
{
    static struct script shortened, script;
    struct runner_outcome outcome = {.code = NEMESIS_FAILED};
    struct script_error error;
    shortened = *candidate;
    shorten (&shortened);
    char *text = script_write (&shortened);
    shrink->options.text = text;
    if (text != NULL && script_parse (&script, text, strlen (text), &error) && mkdir (shrink->trial, 0700) == 0)
        outcome = runner_supervise (&shrink->options, &script, shrink->trial, true);
    script_close (&script);
    free (text);
    return outcome;
}

static enum script_trial trial (const struct script *candidate, void *user)
{
    struct shrink *shrink = user;
    if (shrink->runs >= shrink->runs_max || nemesis_interrupted)
        return SCRIPT_TRIAL_STOP;
    shrink->runs++;
    struct runner_outcome outcome = run_candidate (shrink, candidate);
    if (nemesis_interrupted)
        return SCRIPT_TRIAL_STOP;
    bool same = (outcome.failures & shrink->failures) != 0;
    const char *result = outcome.code == NEMESIS_FINE ? "passed" : "inconclusive";
    if (outcome.code == NEMESIS_VIOLATION)
        result = same ? "failed" : "failed, but in another way";
    nemesis_say ("  run %llu, with %u %s: %s", (unsigned long long) shrink->runs, candidate->steps_count,
        candidate->steps_count == 1 ? "fault" : "faults", result);
    if (same)
        nemesis_remove_tree (shrink->best);
    if (!same || rename (shrink->trial, shrink->best) != 0)
        nemesis_remove_tree (shrink->trial);
    return same ? SCRIPT_TRIAL_FAILS : SCRIPT_TRIAL_PASSES;
}

static void explain (const struct script *script, uint32_t before, bool minimal, uint32_t failed, uint32_t runs)
{
    char line[SCRIPT_LINE_SIZE];
    if (script->steps_count == 0)
        nemesis_say ("\nIt also fails without any fault.");
    else
        nemesis_say ("\nIt still fails with %u of the %u faults:", script->steps_count, before);
    for (uint32_t i = 0; i < script->steps_count; i++) {
        script_write_step (&script->steps[i], line);
        nemesis_wrap (stderr, fprintf (stderr, "    "), line);
    }
    const char *limit = minimal ? "It was also run once without each of these faults, and did not fail then. Real runs "
                                  "vary, so fewer faults may fail too."
                                : "The search stopped early, so fewer faults may fail too.";
    snprintf (line, sizeof line, "This scenario failed in %u of %u runs. %s", failed, runs,
        script->steps_count > 0 ? limit : "");
    nemesis_wrap (stderr, 0, line);
}

/* False: the script did not fail again. */
static bool search (struct shrink *shrink, struct script *script)
{
    uint64_t limit = shrink->runs_max, earlier = shrink->runs;
    uint32_t before = script->steps_count;
    enum script_trial result = SCRIPT_TRIAL_PASSES;
    while (result == SCRIPT_TRIAL_PASSES && shrink->runs < earlier + REPRODUCE_RUNS)
        result = trial (script, shrink);
    if (result != SCRIPT_TRIAL_FAILS)
        return false;
    uint32_t failed = 1, runs = (uint32_t) (shrink->runs - earlier);
    shrink->runs_max = limit > earlier + REPRODUCE_RUNS + 2 * CONFIRM_RUNS ? limit - CONFIRM_RUNS : limit;
    bool minimal = script_shrink (script, trial, shrink);
    shrink->runs_max = limit;
    runs = script->steps_count < before ? 1 : runs;
    for (uint32_t i = 0; i < CONFIRM_RUNS && (result = trial (script, shrink)) != SCRIPT_TRIAL_STOP; i++) {
        runs++;
        failed += result == SCRIPT_TRIAL_FAILS ? 1 : 0;
    }
    explain (script, before, minimal, failed, runs);
    nemesis_say ("Scenario: %s/scenario.chaos", runner_shown (shrink->best));
    if (!nemesis_interrupted && runner_report (&shrink->options, shrink->best))
        nemesis_say ("Report: %s/report.html", runner_shown (shrink->best));
    return true;
}

/* Providers and leaders are on other nodes in each run. So if the scenario aims at a leader, that is tried first, and
 * the nodes that were hit only if the failure does not come back. */
void runner_shrink (const struct runner_options *options, const char *folder, uint64_t failures)
{
    static const char *const files[] = {RUNNER_ROLES_FILE, "schedule.chaos"};
    static struct script script;
    struct shrink shrink = {.options = *options, .failures = failures, .runs_max = options->shrink_runs};
    char path[NEMESIS_PATH];
    bool found = false;
    shrink.options.file = "scenario.chaos";
    shrink.options.json = false;
    if (!nemesis_path (shrink.trial, folder, "trial") || !nemesis_path (shrink.best, folder, "shrunk"))
        return;
    for (size_t i = 0; i < sizeof files / sizeof files[0] && !found && !nemesis_interrupted; i++) {
        if (shrink.runs >= shrink.runs_max || !nemesis_path (path, folder, files[i]) || access (path, F_OK) != 0)
            continue;
        char *text = runner_load (path, &script);
        if (text != NULL && script.steps_count > 0) {
            if (shrink.runs == 0)
                nemesis_say ("\nLooking for the fewest faults that still fail, in at most %llu runs.",
                    (unsigned long long) shrink.runs_max);
            else
                nemesis_say ("Trying again with the nodes that were hit, instead of leaders and followers.");
            found = search (&shrink, &script);
        }
        free (text);
        script_close (&script);
    }
    if (!found && shrink.runs > 0 && !nemesis_interrupted)
        nemesis_say ("The same faults did not cause the failure again, so they were not shrunk.");
}
