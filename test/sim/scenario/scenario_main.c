/* chaos_simulate: the command line. `maitre chaos run --simulate` runs this program.
 */
#include <limits.h>
#include <signal.h>
#include <unistd.h>

#include "schemas/safeguard/safeguard.h"
#include "test/sim/number.h"
#include "test/sim/planted.h"
#include "test/sim/scenario/scenario.h"
#include "test/sim/seed/stages.h"

#define FILE_BYTES_MAX (1 << 20)
#define NAME_MAX_BYTES 32 /* of the files in the run's folder */

static const char usage[] = "usage: chaos_simulate FILE [--seed N] [--dir DIR] [--json] [--trace]\n"
                            "                      [--plant NAME]\n"
                            "\n"
                            "Runs a chaos scenario in the deterministic simulator, and names each line that\n"
                            "cannot be simulated. The same file and seed always give the same run.\n"
                            "\n"
                            "  --seed N      instead of the file's seed (default: 1)\n"
                            "  --dir DIR     write the run's files and its report into this new folder\n"
                            "  --json        print the result as one JSON object\n"
                            "  --trace       print every step of the simulator\n"
                            "  --plant NAME  with this planted bug; needs a build with -DMAITRED_PLANTED=ON\n"
                            "\n"
                            "Exit status: 0 passed; 9 failed; 1 inconclusive, because a fault or expectation\n"
                            "was left out, or the run was not possible; 2 usage error or a mistake in FILE.\n";

static struct scenario scenario;

static int on_violation (const char *message)
{
    return scenario_finish (&scenario, message);
}

/* A failed assertion is a violation like any other. The process has one thread, and called abort itself. */
static void on_abort (int number)
{
    (void) number;
    /* NOLINTNEXTLINE(bugprone-signal-handler,cert-sig30-c) */
    sim_exit (scenario_finish (&scenario, "an assertion failed; standard error names it"));
}

/* False: it has said what is wrong. */
static bool parse_options (int argc, char **argv, bool *has_seed, bool *trace)
{
    for (int i = 1; i < argc; i++) {
        bool more = i + 1 < argc;
        if (strcmp (argv[i], "--json") == 0) {
            scenario.json = true;
        } else if (strcmp (argv[i], "--trace") == 0) {
            *trace = true;
        } else if (more && strcmp (argv[i], "--dir") == 0 && strlen (argv[i + 1]) + NAME_MAX_BYTES < PATH_MAX) {
            scenario.dir = argv[++i];
        } else if (more && strcmp (argv[i], "--seed") == 0) {
            *has_seed = true;
            if (!number_within ("--seed", argv[++i], 10, 0, UINT64_MAX, &scenario.seed))
                return false;
        } else if (more && strcmp (argv[i], "--plant") == 0) {
            if (!planted_choose (argv[++i]))
                return false;
        } else if (argv[i][0] != '-' && scenario.path == NULL) {
            scenario.path = argv[i];
        } else {
            fprintf (stderr, "error: '%s' is not understood; see chaos_simulate --help\n", argv[i]);
            return false;
        }
    }
    if (scenario.path == NULL)
        fputs (usage, stderr);
    return scenario.path != NULL;
}

/* False: it has said what is wrong. */
static bool read_script (char text[FILE_BYTES_MAX + 1], size_t *len)
{
    struct script_error error;
    FILE *file = fopen (scenario.path, "re");
    *len = file != NULL ? fread (text, 1, FILE_BYTES_MAX + 1, file) : 0;
    bool read = file != NULL && ferror (file) == 0;
    if (!read)
        fprintf (stderr, "error: %s cannot be read: %s\n", scenario.path, strerror (errno));
    else if (*len > FILE_BYTES_MAX)
        fprintf (stderr, "error: %s is larger than 1 MiB, which is too much for the simulator\n", scenario.path);
    if (file != NULL)
        fclose (file);
    if (!read || *len > FILE_BYTES_MAX)
        return false;
    if (script_parse (&scenario.script, text, *len, &error))
        return true;
    if (error.line != 0)
        fprintf (stderr, "%s:%u: %s\n", scenario.path, error.line, error.message);
    else
        fprintf (stderr, "%s: %s\n", scenario.path, error.message);
    return false;
}

[[noreturn]] static void simulate (bool trace)
{
    sim_begin (&(struct sim_options){.seed = scenario.seed, .trace = trace, .services = true});
    simulation.on_failure = on_violation;
    signal (SIGABRT, on_abort);
    scenario_play (&scenario);
    fleet_recover ();
    fleet_verify ();
    sim_exit (scenario_finish (&scenario, NULL));
}

int main (int argc, char **argv)
{
    static char text[FILE_BYTES_MAX + 1];
    bool has_seed = false, trace = false;
    size_t len = 0;
    safeguard_program (2);
    if (argc == 2 && (strcmp (argv[1], "--help") == 0 || strcmp (argv[1], "-h") == 0)) {
        fputs (usage, stdout);
        return 0;
    }
    enum scenario_exit code = SCENARIO_USAGE;
    if (parse_options (argc, argv, &has_seed, &trace) && read_script (text, &len)) {
        if (!has_seed)
            scenario.seed = scenario.script.has_seed ? scenario.script.seed : 1;
        bool ready = scenario_plan (&scenario, text) && scenario_files_open (&scenario, text, len);
        if (ready)
            simulate (trace);
        code = SCENARIO_INCONCLUSIVE;
    }
    free (scenario.steps);
    script_close (&scenario.script);
    return (int) code;
}
