/* maitred_sim: runs each seed twice, each time in a process of its own, and compares the traces. */
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "test/sim/seed/stages.h"
#include "test/sim/number.h"
#include "test/sim/planted.h"
#include "test/sim/raft/sim.h"

#define DURATION_MS 8000

struct command {
    struct sim_options options;
    uint64_t seeds;
    bool has_families, any, lasting, stats, once, draw, help;
};

static const char usage[] = "usage: maitred_sim --seed N [--seeds COUNT] [--duration MS] [--families HEX]\n"
                            "                   [--services | --any] [--trace] [--stats] [--once] [--draw]\n"
                            "\n"
                            "  --services      simulate whole nodes instead of Raft alone\n"
                            "  --any           let each seed choose between the two\n"
                            "  --lasting       whole nodes, and faults that stay, in every seed\n"
                            "  --archive       with --services: an archiver reads the logs\n"
                            "  --seed N        the first seed (0 to 999999999999999999)\n"
                            "  --seeds COUNT   the number of seeds (1 to 1000000000000)\n"
                            "  --duration MS   how long faults are injected (1 to 86400000, default: 8000)\n"
                            "  --families HEX  exactly these families of faults (0 to 1ffffffffff)\n"
                            "  --trace         print every step\n"
                            "  --stats         print one line of JSON for each seed\n"
                            "  --draw          print only what each seed chooses\n"
                            "  --once          leave out the second run, which must give the same trace\n"
                            "  --plant NAME    plant this bug; --plants lists them (-DMAITRED_PLANTED=ON)\n"
                            "\n"
                            "example: maitred_sim --services --seed 7 --trace\n";

static void print_stats (const struct sim_options *options, const struct simulation *run)
{
    printf ("{\"seed\":%" PRIu64 ",\"model\":\"%s\",\"duration_ms\":%" PRIu64 ",\"families\":\"%" PRIx64 "\"",
        options->seed, options->services ? "services" : "raft", options->duration_ms, options->families);
    if (run != NULL) {
        const struct sim_counts *counts = &run->counts;
        const struct {
            const char *name;
            uint64_t value;
        } figures[] = {{"nodes", counts->nodes}, {"shards", counts->shards}, {"simulated_ms", run->now_us / SIM_MS},
            {"settle_ms", counts->settle_us / SIM_MS}, {"noticed_ms", counts->noticed_us / SIM_MS},
            {"silent_ms", counts->silent_us / SIM_MS}, {"elections", counts->elections}, {"applied", counts->applied},
            {"writes", counts->writes}, {"reads", counts->reads}, {"unknown", counts->unknown},
            {"repeated", counts->repeated}, {"restores", counts->restores}, {"changes", counts->changes},
            {"together", counts->together}, {"lists", counts->lists}, {"places", counts->places}};
        for (size_t i = 0; i < SIM_COUNT (figures); i++)
            printf (",\"%s\":%" PRIu64, figures[i].name, figures[i].value);
        printf (",\"faults\":{");
        for (unsigned i = 0, some = 0; i < SIM_FAMILIES; i++)
            if (counts->faults[i] > 0)
                printf ("%s\"%s\":%" PRIu64, some++ > 0 ? "," : "", sim_family_names[i], counts->faults[i]);
        printf ("}");
    }
    printf ("}\n");
}

/* Returns the exit status, as a shell would. */
static int run_once (const struct sim_options *options, struct simulation *result)
{
    int status = 0;
    fflush (stdout);
    pid_t child = fork ();
    if (child == 0) {
        prctl (PR_SET_PDEATHSIG, SIGKILL);
        sim_begin (options);
        if (options->services)
            fleet_run ();
        else
            sim_raft_run ();
        *result = simulation;
        sim_exit (0);
    }
    if (child < 0 || waitpid (child, &status, 0) != child) {
        perror ("maitred_sim");
        return 3;
    }
    if (WIFSIGNALED (status))
        fprintf (stderr, "while running seed %" PRIu64 ": %s\n", options->seed, strsignal (WTERMSIG (status)));
    return WIFSIGNALED (status) ? 128 + WTERMSIG (status) : WEXITSTATUS (status);
}

static int run_seed (const struct command *command, struct simulation *result)
{
    struct sim_options options = command->options;
    int status = run_once (&options, result);
    uint64_t hash = result->hash;
    options.trace = false;
    if (status == 0 && !command->once && (run_once (&options, result) != 0 || result->hash != hash)) {
        fprintf (stderr, "seed %" PRIu64 ": two runs, two traces\n", options.seed);
        status = 1;
    }
    if (status != 0)
        fprintf (stderr,
            "again: maitred_sim --seed %" PRIu64 " --duration %" PRIu64 " --families %" PRIx64 "%s%s --trace\n",
            options.seed, options.duration_ms, options.families, options.services ? " --services" : "",
            options.archive ? " --archive" : "");
    return status;
}

static int run_seeds (struct command *command)
{
    struct simulation *result = mmap (NULL, sizeof *result, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    struct sim_options *options = &command->options;
    struct sim_counts total = {0};
    maitre_assert (result != MAP_FAILED);
    for (uint64_t i = 0; i < command->seeds; i++, options->seed++) {
        if (command->any)
            options->services = sim_random_next (&(uint64_t){options->seed ^ 0x5eed}) % 4 != 0;
        options->services = options->services || command->lasting;
        if (!command->has_families)
            options->families = sim_families_draw (options->seed, options->services);
        if (command->lasting)
            options->families = sim_families_lasting (options->families);
        int status = command->draw ? 0 : run_seed (command, result);
        if (status != 0)
            return status;
        if (command->draw || command->stats)
            print_stats (options, command->draw ? NULL : result);
        total.elections += result->counts.elections;
        total.writes += result->counts.writes;
        total.reads += result->counts.reads;
    }
    if (!command->draw && !command->stats)
        printf ("%" PRIu64 " seeds: elections %" PRIu64 ", writes %" PRIu64 ", reads %" PRIu64 "\n", command->seeds,
            total.elections, total.writes, total.reads);
    return 0;
}

static bool take_flag (struct command *command, const char *option)
{
    const struct {
        const char *name;
        bool *value;
    } flags[] = {{"--trace", &command->options.trace}, {"--services", &command->options.services},
        {"--archive", &command->options.archive}, {"--any", &command->any}, {"--lasting", &command->lasting},
        {"--stats", &command->stats}, {"--once", &command->once}, {"--draw", &command->draw},
        {"--help", &command->help}};
    for (size_t i = 0; i < SIM_COUNT (flags); i++)
        if (strcmp (option, flags[i].name) == 0)
            return *flags[i].value = true;
    return false;
}

/* False: it has said what is wrong. */
static bool take_value (struct command *command, const char *option, const char *text)
{
    if (text != NULL && strcmp (option, "--seed") == 0)
        return number_within (option, text, 10, 0, NUMBER_SEED_MAX, &command->options.seed);
    if (text != NULL && strcmp (option, "--seeds") == 0)
        return number_within (option, text, 10, 1, NUMBER_SEEDS_MAX, &command->seeds);
    if (text != NULL && strcmp (option, "--duration") == 0)
        return number_within (option, text, 10, 1, NUMBER_DURATION_MAX_MS, &command->options.duration_ms);
    if (text != NULL && strcmp (option, "--families") == 0)
        return command->has_families =
                   number_within (option, text, 16, 0, SIM_FAMILY (SIM_FAMILIES) - 1, &command->options.families);
    if (text != NULL && strcmp (option, "--plant") == 0)
        return command->once = planted_choose (text);
    fputs (usage, stderr);
    return false;
}

int main (int argc, char **argv)
{
    struct command command = {.options = {.seed = 1, .duration_ms = DURATION_MS}, .seeds = 1};
    setvbuf (stdout, NULL, _IOLBF, 0); /* a trace must be complete after an abort */
    for (int i = 1; i < argc; i++) {
        const char *option = argv[i];
        if (strcmp (option, "--plants") == 0)
            return planted_print () ? 0 : 1;
        if (!take_flag (&command, option) && !take_value (&command, option, argv[++i]))
            return 2;
    }
    if (command.help)
        fputs (usage, stdout);
    return command.help ? 0 : run_seeds (&command);
}
