/* The entry point of chaos_nemesis, and the command line of maitre chaos, whose help is in client/cli/chaos.
 */
#include <errno.h>
#include <limits.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/chaos/runner/runner.h"
#include "schemas/safeguard/safeguard.h"

#define FILE_BYTES_MAX (32U << 20)
#define SHRINK_RUNS_DEFAULT 20
#define SHRINK_RUNS_MAX 1000
#define FOLDERS_MAX 100000
#define FOLDER_PATH_MAX (NEMESIS_PATH - 128) /* leaves room for the names inside it */
#define INTERRUPTED 130

void runner_complain (const char *file, uint32_t line, const char *format, ...)
{
    char message[2 * SCRIPT_LINE_SIZE], text[sizeof message + NEMESIS_PATH];
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (message, sizeof message, format, arguments);
    va_end (arguments);
    if (line != 0)
        snprintf (text, sizeof text, "%.400s:%u: %s", file, line, message);
    else
        snprintf (text, sizeof text, "%.400s: %s", file, message);
    nemesis_wrap (stderr, 0, text);
}

const char *runner_shown (const char *path)
{
    char here[PATH_MAX];
    size_t len = getcwd (here, sizeof here) != NULL ? strlen (here) : 0;
    return len > 0 && strncmp (path, here, len) == 0 && path[len] == '/' ? path + len + 1 : path;
}

char *runner_load (const char *path, struct script *script)
{
    struct script_error error;
    script_init (script);
    char *text = malloc (FILE_BYTES_MAX + 1);
    FILE *file = text != NULL ? fopen (path, "re") : NULL;
    size_t len = file != NULL ? fread (text, 1, FILE_BYTES_MAX, file) : 0;
    bool parsed = false;
    if (file == NULL || ferror (file) != 0)
        runner_complain (path, 0, "cannot be read: %s", strerror (errno));
    else if (len == FILE_BYTES_MAX)
        runner_complain (path, 0, "is too large for a scenario");
    else if (!(parsed = script_parse (script, text, len, &error)))
        runner_complain (path, error.line, "%s", error.message);
    if (file != NULL)
        fclose (file);
    if (!parsed) {
        free (text);
        return NULL;
    }
    text[len] = '\0';
    return text;
}

/* ---- options */

static bool misused (const char *what, const char *word)
{
    runner_complain ("maitre chaos", 0, "%s%s; see maitre chaos --help", what, word);
    return false;
}

static bool parse_number (const char *text, uint64_t max, uint64_t *value)
{
    char *end = NULL;
    errno = 0;
    *value = strtoull (text, &end, 10);
    return text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0 && *value <= max;
}

static bool parse_value (struct runner_options *options, const char *name, const char *value)
{
    if (strcmp (name, "--seed") == 0) {
        options->has_seed = true;
        return parse_number (value, INT64_MAX, &options->seed) || misused ("--seed needs a number below 2^63", "");
    }
    if (strcmp (name, "--shrink") == 0) {
        options->has_shrink = true;
        return parse_number (value, SHRINK_RUNS_MAX, &options->shrink_runs) ||
               misused ("--shrink needs a number of runs from 0 to 1000", "");
    }
    if (strcmp (name, "--nodes") == 0)
        return (parse_number (value, SCRIPT_NODES_MAX, &options->nodes) && options->nodes >= 3) ||
               misused ("--nodes needs a number from 3 to 9", "");
    if (strcmp (name, "--port") == 0)
        return (parse_number (value, 65000, &options->port) && options->port >= 1024) ||
               misused ("--port needs a number from 1024 to 65000", "");
    if (strcmp (name, "--dir") != 0)
        return misused ("there is no option ", name);
    options->dir = value;
    return value[0] != '\0' || misused ("--dir needs a folder", "");
}

static bool parse_options (struct runner_options *options, bool plays, int argc, char **argv)
{
    for (int i = 0; i < argc; i++) {
        if (strcmp (argv[i], "--json") == 0) {
            options->json = true;
        } else if (strcmp (argv[i], "--keep") == 0) {
            options->keep = true;
        } else if (strcmp (argv[i], "--simulate") == 0) {
            options->simulate = true;
        } else if (argv[i][0] == '-') {
            if (!parse_value (options, argv[i], i + 1 < argc ? argv[i + 1] : ""))
                return false;
            i++;
        } else if (options->file != NULL) {
            return misused ("give only one scenario, not also ", argv[i]);
        } else {
            options->file = argv[i];
        }
    }
    if (plays)
        return (options->file == NULL && !options->json && !options->simulate && !options->has_shrink) ||
               misused ("play takes only --nodes, --dir, --port, --seed and --keep", "");
    if (options->nodes != 0)
        return misused ("--nodes is for play; a scenario has a 'cluster' line", "");
    return options->file != NULL || misused ("name a scenario file", "");
}

/* This program is BIN/test/chaos/chaos_nemesis, in a build and in an installation. */
static bool find_programs (char bin[NEMESIS_PATH])
{
    ssize_t len = readlink ("/proc/self/exe", bin, NEMESIS_PATH - 1);
    bin[len > 0 ? len : 0] = '\0';
    for (int i = 0; i < 3; i++) {
        char *slash = strrchr (bin, '/');
        if (slash == NULL) {
            nemesis_say ("error: cannot tell where this program is");
            return false;
        }
        *slash = '\0';
    }
    return true;
}

/* ---- running */

/* Creates --dir, or the first of NAME-1, NAME-2 and so on that does not exist. */
static bool make_folder (const struct runner_options *options, char folder[PATH_MAX])
{
    char path[PATH_MAX];
    const char *slash = strrchr (options->file, '/'), *name = slash != NULL ? slash + 1 : options->file;
    const char *dot = strrchr (name, '.');
    int name_len = (int) (dot != NULL && dot != name ? (size_t) (dot - name) : strlen (name)), made = -1;
    if (options->dir != NULL) {
        snprintf (path, sizeof path, "%s", options->dir);
        rmdir (path); /* an empty one will do */
        made = mkdir (path, 0700);
    }
    for (uint32_t i = 1; options->dir == NULL && i <= FOLDERS_MAX && made != 0 && (i == 1 || errno == EEXIST); i++) {
        snprintf (path, sizeof path, "%.*s-%u", name_len, name, i);
        made = mkdir (path, 0700);
    }
    if (made == 0 && realpath (path, folder) != NULL && strlen (folder) < FOLDER_PATH_MAX)
        return true;
    runner_complain (path, 0, "cannot be the run's folder: %s; name a new folder with --dir",
        made == 0 ? "its path is too long" : strerror (errno));
    if (made == 0)
        rmdir (path);
    return false;
}

static int simulate (const struct runner_options *options)
{
    char program[NEMESIS_PATH], folder[PATH_MAX], seed[24];
    const char *argv[8] = {program, options->file, "--dir"};
    size_t count = 4;
    if (options->keep || options->has_shrink || options->port != 0) {
        misused ("--port, --keep and --shrink are for real nodes, not for --simulate", "");
        return NEMESIS_USAGE;
    }
    snprintf (seed, sizeof seed, "%llu", (unsigned long long) options->seed);
    if (options->has_seed) {
        argv[count++] = "--seed";
        argv[count++] = seed;
    }
    if (options->json)
        argv[count++] = "--json";
    if (!nemesis_path (program, options->bin, "test/chaos/chaos_simulate") || !make_folder (options, folder))
        return NEMESIS_FAILED;
    argv[3] = runner_shown (folder);
    execv (program, (char *const *) argv);
    runner_complain (program, 0, "cannot be started: %s", strerror (errno));
    return NEMESIS_FAILED;
}

static int run (struct runner_options *options, struct script *script)
{
    char folder[PATH_MAX];
    if (options->has_seed || !script->has_seed)
        script->seed = options->has_seed ? options->seed : nemesis_now_ns () % 1000000;
    if (!options->has_shrink && script->random_families != 0)
        options->shrink_runs = SHRINK_RUNS_DEFAULT;
    nemesis_catch_signals ();
    if (!make_folder (options, folder))
        return NEMESIS_FAILED;
    nemesis_say ("Starting a cluster of %u, with seed %llu.", script->nodes, (unsigned long long) script->seed);
    struct runner_outcome outcome = runner_supervise (options, script, folder, false);
    runner_screen_close ();
    if (nemesis_interrupted) {
        nemesis_say ("Interrupted. The cluster and its folder have been removed.");
        return INTERRUPTED;
    }
    FILE *out = options->json ? stderr : stdout;
    if (runner_report (options, folder))
        fprintf (out, "Report: %s/report.html\n", runner_shown (folder));
    else
        fprintf (out, "Logs: %s\n", runner_shown (folder));
    if (script->random_families != 0 && outcome.code != NEMESIS_FAILED)
        fprintf (out, "The faults, as a scenario: %s/schedule.chaos\n", runner_shown (folder));
    if (options->driver != NULL && outcome.code != NEMESIS_FAILED)
        fprintf (out, "Replay: maitre chaos run %s/scenario.chaos\n", runner_shown (folder));
    fflush (out);
    if (outcome.code == NEMESIS_VIOLATION && options->shrink_runs > 0)
        runner_shrink (options, folder, outcome.failures);
    return nemesis_interrupted ? INTERRUPTED : (int) outcome.code;
}

static int play (struct runner_options *options, struct script *script)
{
    if (!runner_screen_init ()) {
        misused ("play needs a terminal; in a script, use run", "");
        return NEMESIS_USAGE;
    }
    int code = runner_play_open (options, script) ? run (options, script) : NEMESIS_FAILED;
    script_close (script);
    return code;
}

/* With the arguments after "maitre chaos". */
static int scenario_main (int argc, char **argv)
{
    static struct runner_options options;
    static struct script script;
    bool only_check = argc > 0 && strcmp (argv[0], "check") == 0;
    bool plays = argc > 0 && strcmp (argv[0], "play") == 0;
    if (argc == 0 || (!only_check && !plays && strcmp (argv[0], "run") != 0)) {
        misused ("the verb must be run, check or play", "");
        return NEMESIS_USAGE;
    }
    if (!parse_options (&options, plays, argc - 1, argv + 1))
        return NEMESIS_USAGE;
    if (!find_programs (options.bin))
        return NEMESIS_FAILED;
    if (plays)
        return play (&options, &script);
    char *text = runner_load (options.file, &script);
    int code = NEMESIS_FINE;
    options.text = text;
    if (text == NULL)
        code = NEMESIS_USAGE;
    else if (options.simulate && !only_check)
        code = simulate (&options);
    else if (!runner_is_possible (&options, &script))
        code = NEMESIS_FAILED;
    else if (!only_check)
        code = run (&options, &script);
    else
        puts (options.json ? "{\"valid\":true}" : "The scenario is valid, and its faults are possible here.");
    free (text);
    script_close (&script);
    return code;
}

int main (int argc, char **argv)
{
    safeguard_program (NEMESIS_FAILED);
    if (argc > 1 && strcmp (argv[1], "scenario") == 0)
        return scenario_main (argc - 2, argv + 2);
    return nemesis_main (argc, argv);
}
