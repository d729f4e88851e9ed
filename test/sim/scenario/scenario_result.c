/* The result of a simulated scenario, and the files of its folder. They have the formats of a run on real nodes
 * (client/manual/testing/chaos.md), with simulated times, so that chaos_report reads them.
 */
#include <errno.h>
#include <limits.h>
#include <spawn.h>
#include <stdarg.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "test/sim/scenario/scenario.h"

#define DETAIL_SIZE 512
#define LISTED_MAX 10 /* faults that are named in one detail */

enum outcome { PASSED, UNCHECKED, FAILED }; /* the worst is the run's */

struct finding {
    uint32_t line;
    enum outcome outcome;
    char text[SCRIPT_LINE_SIZE], detail[DETAIL_SIZE];
    uint64_t from_us, to_us; /* 0: it has no time */
};

/* ---- files */

static FILE *create (const struct scenario *self, const char *name)
{
    char path[PATH_MAX];
    snprintf (path, sizeof path, "%s/%s", self->dir, name);
    FILE *file = fopen (path, "we");
    if (file == NULL)
        fprintf (stderr, "error: %s cannot be written: %s\n", path, strerror (errno));
    return file;
}

static bool close_file (const struct scenario *self, FILE *file)
{
    bool written = ferror (file) == 0;
    written = fclose (file) == 0 && written;
    if (!written)
        fprintf (stderr, "error: a file in %s cannot be written: %s\n", self->dir, strerror (errno));
    return written;
}

bool scenario_files_open (struct scenario *self, const char *text, size_t len)
{
    if (self->dir == NULL)
        return true;
    if (mkdir (self->dir, 0700) != 0 && (rmdir (self->dir) != 0 || mkdir (self->dir, 0700) != 0)) {
        fprintf (stderr, "error: %s cannot be created: %s; give a new or empty folder\n", self->dir, strerror (errno));
        return false;
    }
    FILE *copy = create (self, "scenario.chaos");
    if (copy == NULL)
        return false;
    fwrite (text, 1, len, copy);
    self->journal = create (self, "nemesis.jsonl");
    self->leaders_file = create (self, "leaders.jsonl");
    self->calls_file = create (self, "calls.jsonl");
    return close_file (self, copy) && self->journal != NULL && self->leaders_file != NULL && self->calls_file != NULL;
}

static void put_text (FILE *out, const char *text)
{
    fputc ('"', out);
    for (; *text != '\0'; text++)
        if (*text == '"' || *text == '\\' || (unsigned char) *text < ' ')
            fprintf (out, "\\u%04x", (unsigned) *text);
        else
            fputc (*text, out);
    fputc ('"', out);
}

static double seconds (const struct scenario *self, uint64_t at_us)
{
    return ((double) at_us - (double) self->zero_us) / 1e6;
}

void scenario_note (struct scenario *self, const char *event, const char *fault, uint32_t line, const char *what)
{
    sim_trace ("scenario: %s: %s", event, what);
    fprintf (stderr, "%8.3f s  %-5s %s\n", seconds (self, simulation.now_us), event, what);
    if (self->journal == NULL)
        return;
    fprintf (self->journal, "{\"t\":%llu000,\"event\":\"%s\",\"fault\":\"%s\",\"line\":%u,\"what\":",
        (unsigned long long) simulation.now_us, event, fault, line);
    put_text (self->journal, what);
    fputs ("}\n", self->journal);
}

/* ---- findings */

__attribute__ ((format (printf, 3, 4))) static void conclude (
    struct finding *finding, enum outcome outcome, const char *format, ...)
{
    size_t used = strlen (finding->detail);
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (finding->detail + used, sizeof finding->detail - used, format, arguments);
    va_end (arguments);
    finding->outcome = outcome;
}

static void check_invariants (const struct scenario *self, const char *violation, struct finding *finding)
{
    *finding = (struct finding){.text = "the simulator's invariants hold"};
    if (violation == NULL) {
        conclude (finding, PASSED, "checked after every step, and all data at the end");
        return;
    }
    conclude (finding, FAILED, "%s", violation);
    if (self->zero_us != 0 && self->end_us == 0) {
        conclude (finding, FAILED, ", at %.3f s", seconds (self, simulation.now_us));
        finding->from_us = finding->to_us = simulation.now_us;
    }
}

static void check_faults (const struct scenario *self, struct finding *finding)
{
    const struct script *script = &self->script;
    uint32_t missing = 0;
    *finding = (struct finding){.text = "every fault happened"};
    for (uint32_t i = 0; i < script->steps_count; i++) {
        const struct scenario_step *step = &self->steps[i];
        if ((step->began_us == SCENARIO_NEVER || step->unsynced != 0) && ++missing <= LISTED_MAX)
            conclude (finding, UNCHECKED, "%sline %u %s", missing > 1 ? "; " : "", step->script->line,
                step->state == SCENARIO_SKIPPED ? "is not simulated" : "did not happen in time");
    }
    for (uint32_t family = 0; family < SCRIPT_FAMILIES; family++)
        if ((script->random_families >> family & 1) != 0 && self->random_counts[family] == 0 && ++missing <= LISTED_MAX)
            conclude (finding, UNCHECKED, "%s%s in line %u %s", missing > 1 ? "; " : "", script_family_names[family],
                script->random_line, scenario_families (family) == 0 ? "is not simulated" : "was never drawn");
    if (missing > LISTED_MAX)
        conclude (finding, UNCHECKED, "; and %u more", missing - LISTED_MAX);
    if (missing == 0 && script->random_families != 0)
        conclude (finding, PASSED, "each kind was drawn at least once");
    else if (missing == 0)
        conclude (finding, PASSED, "%u of %u", script->steps_count, script->steps_count);
}

static void conclude_timing (struct finding *finding, struct timings_verdict verdict)
{
    conclude (finding, verdict.result == TIMINGS_PASSED ? PASSED : FAILED, "%s%s",
        verdict.result == TIMINGS_NOTHING_TO_JUDGE ? "nothing to judge: " : "", verdict.detail);
}

static void check_expectation (
    struct scenario *self, const struct script_expectation *expectation, const char *violation, struct finding *finding)
{
    unsigned long long answered = self->answered;
    *finding = (struct finding){.line = expectation->line};
    script_write_expectation (expectation, finding->text);
    if (violation != NULL) {
        conclude (finding, UNCHECKED, "the run ended at the violation");
        return;
    }
    if (answered + self->failed == 0 && expectation->kind != SCRIPT_COMMAND_SUCCEEDS) {
        conclude (finding, FAILED, "nothing to judge: the load made no write");
        return;
    }
    switch (expectation->kind) {
    case SCRIPT_NO_DUPLICATES:
        conclude (finding, PASSED, "each request of the simulated load had one outcome, however often it was sent");
        break;
    case SCRIPT_NOTHING_LOST:
        conclude (finding, PASSED, "every acknowledged write is on every replica");
        break;
    case SCRIPT_NO_GAP:
        conclude (finding, self->gap_us > expectation->limit * 1000 ? FAILED : PASSED,
            "the longest gap was %.1f ms, at %.3f s", (double) self->gap_us / 1000, seconds (self, self->gap_began_us));
        finding->from_us = self->gap_began_us;
        finding->to_us = self->gap_began_us + self->gap_us;
        break;
    case SCRIPT_LATENCY:
        conclude_timing (
            finding, timings_check_latency (&self->timings, expectation->percentile_ppm, expectation->limit));
        break;
    case SCRIPT_CALLS_FAIL:
        conclude_timing (finding, timings_check_outages (&self->timings));
        break;
    case SCRIPT_GOSSIP:
        conclude_timing (
            finding, opinions_check (&self->opinions, (uint32_t) (expectation - self->script.expectations)));
        break;
    case SCRIPT_NO_FAILED_WRITES:
        conclude (finding, self->failed > 0 ? FAILED : PASSED, "%llu of %llu writes got no answer in time",
            (unsigned long long) self->failed, answered + self->failed);
        break;
    case SCRIPT_WRITES_AT_LEAST:
        conclude (finding, answered < expectation->limit ? FAILED : PASSED, "%llu writes were answered", answered);
        break;
    case SCRIPT_COMMAND_SUCCEEDS:
        conclude (finding, UNCHECKED, "commands need real nodes");
        break;
    }
}

/* ---- the result */

static const char *const outcome_words[] = {"passed", "unchecked", "failed"};
static const char *const result_words[] = {"passed", "inconclusive", "failed"};

/* Each provider once, however many steps name it. */
static void write_providers (FILE *out, const struct scenario *self)
{
    const char *names[2 * SCENARIO_STEPS_MAX];
    size_t count = 0;
    for (uint32_t i = 0; i < 2 * self->script.steps_count; i++) {
        const struct script_fault *fault = &self->script.steps[i / 2].fault;
        const struct script_target *target = i % 2 == 0 ? &fault->target : &fault->other;
        size_t known = 0;
        while (known < count && strcmp (names[known], target->provider) != 0)
            known++;
        if (known < count || target->provider[0] == '\0')
            continue;
        names[count++] = target->provider;
        fputs (count > 1 ? ",{\"name\":" : "{\"name\":", out);
        put_text (out, target->provider);
        fprintf (out, ",\"shard\":%u}", scenario_shard (self, target));
    }
}

static void write_result (
    FILE *out, const struct scenario *self, enum outcome result, const struct finding *findings, size_t count)
{
    const char *slash = strrchr (self->path, '/');
    fprintf (out, "{\"result\":\"%s\",\"scenario\":", result_words[result]);
    put_text (out, slash != NULL ? slash + 1 : self->path);
    fprintf (out,
        ",\"seed\":%llu,\"nodes\":%u,\"shards\":%u,\"network\":\"simulator\",\"zero\":%llu,\"end\":%llu,"
        "\"command\":null,\"providers\":[",
        (unsigned long long) self->seed, self->script.nodes, self->script.shards,
        (unsigned long long) self->zero_us * 1000, (unsigned long long) self->end_us * 1000);
    write_providers (out, self);
    fputs ("],\"expectations\":[", out);
    for (size_t i = 0; i < count; i++) {
        const struct finding *finding = &findings[i];
        fprintf (out, "%s{\"line\":%u,\"text\":", i > 0 ? "," : "", finding->line);
        put_text (out, finding->text);
        fprintf (out, ",\"result\":\"%s\",\"detail\":", outcome_words[finding->outcome]);
        put_text (out, finding->detail);
        if (finding->from_us != 0)
            fprintf (out, ",\"from\":%llu000,\"to\":%llu000", (unsigned long long) finding->from_us,
                (unsigned long long) finding->to_us);
        fputc ('}', out);
    }
    fputs ("]}\n", out);
}

static void print_result (
    const struct scenario *self, enum outcome result, const struct finding *findings, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        printf ("%-10s ", outcome_words[findings[i].outcome]);
        if (findings[i].line != 0)
            printf ("line %u: ", findings[i].line);
        printf ("%s\n%-10s %s\n", findings[i].text, "", findings[i].detail);
    }
    printf ("%s in the simulator, with seed %llu\n", result_words[result], (unsigned long long) self->seed);
}

/* chaos_report is in the folder of this program. */
static bool write_report (const struct scenario *self)
{
    static const char name[] = "chaos_report";
    char program[PATH_MAX] = "", dir[PATH_MAX];
    ssize_t len = readlink ("/proc/self/exe", program, sizeof program - sizeof name);
    char *slash = len > 0 ? strrchr (program, '/') : NULL;
    memcpy (slash != NULL ? slash + 1 : program, name, sizeof name);
    snprintf (dir, sizeof dir, "%s%s", self->dir[0] == '-' ? "./" : "", self->dir);
    char *const argv[] = {program, dir, NULL};
    pid_t pid = 0;
    int status = 1;
    if (posix_spawn (&pid, program, NULL, NULL, argv, environ) != 0 || waitpid (pid, &status, 0) != pid ||
        status != 0) {
        fprintf (stderr, "error: %s did not write the report\n", program);
        return false;
    }
    fprintf (stderr, "report: %s/report.html\n", self->dir);
    return true;
}

static bool close_files (struct scenario *self, enum outcome result, const struct finding *findings, size_t count)
{
    FILE *file = create (self, "result.json");
    if (file == NULL)
        return false;
    write_result (file, self, result, findings, count);
    FILE *const files[] = {file, self->journal, self->leaders_file, self->calls_file};
    bool written = true;
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++)
        written = close_file (self, files[i]) && written;
    return written && write_report (self);
}

enum scenario_exit scenario_finish (struct scenario *self, const char *violation)
{
    static struct finding findings[SCRIPT_EXPECTATIONS_MAX + 2];
    size_t count = 0;
    for (; count < self->script.expectations_count; count++)
        check_expectation (self, &self->script.expectations[count], violation, &findings[count]);
    timings_close (&self->timings);
    check_invariants (self, violation, &findings[count++]);
    if (violation == NULL)
        check_faults (self, &findings[count++]);
    if (self->end_us == 0)
        self->end_us = simulation.now_us;
    enum outcome result = PASSED;
    for (size_t i = 0; i < count; i++)
        result = findings[i].outcome > result ? findings[i].outcome : result;
    if (self->json)
        write_result (stdout, self, result, findings, count);
    else
        print_result (self, result, findings, count);
    fflush (stdout);
    bool written = self->dir == NULL || close_files (self, result, findings, count);
    if (result == FAILED)
        return SCENARIO_FAILED;
    return result == PASSED && written ? SCENARIO_PASSED : SCENARIO_INCONCLUSIVE;
}
