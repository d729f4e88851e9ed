/* The result of a run: result.json for programs and for the report, and a summary for the terminal.
 */
#include <string.h>

#include "client/chaos/runner/runner.h"

#define PROVIDERS_MAX 64

static const char *result_name (enum nemesis_exit code)
{
    if (code == NEMESIS_FINE)
        return "passed";
    return code == NEMESIS_VIOLATION ? "failed" : "inconclusive";
}

static void put_member (FILE *out, const char *before, const char *text)
{
    fputs (before, out);
    nemesis_put_json (out, text);
}

static void put_providers (FILE *out, const struct runner *runner)
{
    const char *names[PROVIDERS_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < 2 * runner->script->steps_count && count < PROVIDERS_MAX; i++) {
        const struct runner_step *step = &runner->steps[i / 2];
        const char *name = (i % 2 == 0 ? &step->line->fault.target : &step->line->fault.other)->provider;
        bool listed = name[0] == '\0' || step->shards[i % 2] == 0;
        for (uint32_t k = 0; k < count && !listed; k++)
            listed = strcmp (names[k], name) == 0;
        if (listed)
            continue;
        put_member (out, count == 0 ? "{\"name\":" : ",{\"name\":", name);
        fprintf (out, ",\"shard\":%u}", step->shards[i % 2]);
        names[count++] = name;
    }
}

static void put_finding (FILE *out, const struct runner_finding *finding)
{
    static const char *const results[] = {
        [RUNNER_PASSED] = "passed", [RUNNER_FAILED] = "failed", [RUNNER_UNCHECKED] = "unchecked"};
    fprintf (out, "{\"line\":%u", finding->line);
    put_member (out, ",\"text\":", finding->text);
    put_member (out, ",\"result\":", results[finding->result]);
    put_member (out, ",\"detail\":", finding->detail);
    if (finding->to_ns != 0)
        fprintf (out, ",\"from\":%llu,\"to\":%llu", (unsigned long long) finding->from_ns,
            (unsigned long long) finding->to_ns);
    fputc ('}', out);
}

static void put_result (FILE *out, const struct runner *runner, enum nemesis_exit code)
{
    const struct nemesis_options *options = &runner->nemesis.options;
    put_member (out, "{\"result\":", result_name (code));
    put_member (out, ",\"scenario\":", runner->options->file);
    put_member (out, ",\"folder\":", options->dir);
    fprintf (out, ",\"seed\":%llu,\"nodes\":%u,\"shards\":%u,\"network\":\"%s\",\"zero\":%llu,\"end\":%llu",
        (unsigned long long) options->seed, options->nodes, options->shards,
        options->network == NETWORK_NETNS ? "netns" : "proxy", (unsigned long long) runner->tally.from_ns,
        (unsigned long long) runner->end_ns);
    if (runner->main != NULL)
        put_member (out, ",\"command\":", runner->main->line->text);
    else
        fputs (",\"command\":null", out);
    fputs (",\"providers\":[", out);
    put_providers (out, runner);
    fputs ("],\"expectations\":[", out);
    for (uint32_t i = 0; i < runner->findings_count; i++) {
        fputs (i > 0 ? "," : "", out);
        put_finding (out, &runner->findings[i]);
    }
    fputs ("]}\n", out);
}

static void print_summary (const struct runner *runner, enum nemesis_exit code)
{
    static const char *const results[] = {
        [RUNNER_PASSED] = "passed", [RUNNER_FAILED] = "FAILED", [RUNNER_UNCHECKED] = "NOT CHECKED"};
    putchar ('\n');
    for (uint32_t i = 0; i < runner->findings_count; i++) {
        const struct runner_finding *finding = &runner->findings[i];
        printf ("%-12s %s", results[finding->result], finding->text);
        if (finding->line != 0)
            printf (" (line %u)", finding->line);
        nemesis_wrap (stdout, printf ("\n%15s", "") - 1, finding->detail);
    }
    printf ("\nResult: %s\n", result_name (code));
}

struct runner_outcome runner_result (struct runner *runner)
{
    struct runner_outcome outcome = {.code = NEMESIS_FINE};
    char path[NEMESIS_PATH];
    for (uint32_t i = 0; i < runner->findings_count; i++) {
        const struct runner_finding *finding = &runner->findings[i];
        if (finding->result == RUNNER_FAILED)
            outcome.failures |= UINT64_C (1) << finding->kind;
        if (finding->result == RUNNER_UNCHECKED && !finding->optional)
            outcome.code = NEMESIS_FAILED;
    }
    if (outcome.failures != 0)
        outcome.code = NEMESIS_VIOLATION;
    FILE *file = nemesis_path (path, runner->nemesis.options.dir, "result.json") ? fopen (path, "we") : NULL;
    if (file != NULL)
        put_result (file, runner, outcome.code);
    if (file == NULL || fclose (file) != 0)
        nemesis_say ("error: %s could not be written", path);
    if (runner->options->json)
        put_result (stdout, runner, outcome.code);
    else
        print_summary (runner, outcome.code);
    fflush (stdout);
    return outcome;
}
