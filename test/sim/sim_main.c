/* maitred_sim --seed N [--seeds COUNT] ...: the command line of the simulator; each seed runs twice. */
#include "test/sim/sim.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "test/sim/number.h"
#include "test/sim/planted.h"

static struct sim_options running; /* for whoever reads of an abort */

/* The process is ending: what may not work in a handler does no more harm. */
static void on_abort (int number)
{
    char text[240];
    fflush (stdout); /* NOLINT(bugprone-signal-handler) */
    /* NOLINTNEXTLINE(bugprone-signal-handler) */
    size_t len = (size_t) snprintf (text, sizeof text, "while running seed %lu\n", (unsigned long) running.seed);
    sim_again (&running, text + len, sizeof text - len); /* NOLINT(bugprone-signal-handler) */
    ssize_t written = write (2, text, strlen (text));
    (void) written;
    (void) number;
}

/* ---- the command line ---- */

static void usage (FILE *out)
{
    fprintf (out,
        "usage: maitred_sim --seed N [--seeds COUNT] [--duration MS] [--families HEX] [--services | --any]\n"
        "                   [--trace] [--stats] [--once] [--draw]\n"
        "\n"
        "  --services      whole nodes with their services instead of bare Raft groups\n"
        "  --any           the seed draws which of the two\n"
        "  --archive       with --services: nodes keep their logs for an archiver that pauses\n"
        "  --seed N        the first one, 0 to 999999999999999999; --seeds COUNT: so many, 1 to 1000000000000\n"
        "  --duration MS   of the faults, before everything heals (1 to 86400000, default 8000)\n"
        "  --families HEX  exactly these fault families instead of those that the seed draws (0 to 3fffffff)\n"
        "  --trace         every step; --stats: one JSON line a seed; --draw: only what the seed draws\n"
        "  --once          without the second run, which must give the same trace\n"
        "  --plant NAME    with that guard of the product missing; --plants lists them (-DMAITRED_PLANTED=ON)\n"
        "\n"
        "example: maitred_sim --services --seed 7 --trace\n");
}

static void add (struct sim_counts *total, const struct sim_counts *counts)
{
    const uint64_t *from = (const uint64_t *) counts;
    uint64_t *to = (uint64_t *) total;
    for (size_t i = 0; i < sizeof *total / sizeof *to; i++)
        to[i] += from[i];
}

static void print_stats (const struct sim_options *options, const struct sim_result *result, bool ran)
{
    const struct sim_counts *c = &result->counts;
    printf ("{\"seed\":%lu,\"model\":\"%s\",\"duration_ms\":%lu,\"families\":\"%x\"", (unsigned long) options->seed,
        options->services ? "services" : "raft", (unsigned long) options->duration_ms, result->families);
    if (ran) {
        printf (
            ",\"nodes\":%u,\"shards\":%u,\"simulated_ms\":%lu,\"settle_ms\":%lu,\"noticed_ms\":%lu,\"silent_ms\":%lu",
            result->nodes, result->shards, (unsigned long) (result->simulated_us / 1000),
            (unsigned long) (result->settle_us / 1000), (unsigned long) (result->noticed_us / 1000),
            (unsigned long) (result->silent_us / 1000));
        printf (",\"elections\":%lu,\"applied\":%lu,\"writes\":%lu,\"reads\":%lu,\"unknown\":%lu,\"repeated\":%lu"
                ",\"restores\":%lu,\"changes\":%lu,\"together\":%lu,\"lists\":%lu,\"places\":%lu,\"faults\":{",
            (unsigned long) c->elections, (unsigned long) c->applied, (unsigned long) c->writes,
            (unsigned long) c->reads, (unsigned long) c->unknown, (unsigned long) c->repeated,
            (unsigned long) c->restores, (unsigned long) c->changes, (unsigned long) c->together,
            (unsigned long) c->lists, (unsigned long) c->places);
        for (unsigned i = 0, some = 0; i < SIM_FAMILIES; i++)
            if (c->faults[i] > 0)
                printf ("%s\"%s\":%lu", some++ ? "," : "", sim_family_names[i], (unsigned long) c->faults[i]);
        printf ("}");
    }
    printf ("}\n");
    fflush (stdout);
}

/* splitmix64 of the seed: independent of what the run draws. */
static bool draws_services (uint64_t seed)
{
    struct sim_random random = {seed ^ UINT64_C (0x5eed)};
    return sim_random_next (&random) % 4 != 0;
}

static bool one_seed (const struct sim_options *options, bool once, bool stats, struct sim_counts *total)
{
    struct sim_result result;
    running = *options;
    uint64_t first = sim_run (options, &result);
    add (total, &result.counts);
    if (!once) {
        struct sim_options quiet = *options;
        quiet.trace = false;
        if (sim_run (&quiet, NULL) != first) {
            char text[200];
            fprintf (stderr, "seed %lu: two runs, two traces\n%s", (unsigned long) options->seed,
                sim_again (options, text, sizeof text));
            return false;
        }
    }
    if (stats)
        print_stats (options, &result, true);
    return true;
}

static bool flag (const char *argument, const char *name, bool *value)
{
    bool is = strcmp (argument, name) == 0;
    *value = *value || is;
    return is;
}

static bool is_number (const char *option)
{
    return strcmp (option, "--seed") == 0 || strcmp (option, "--seeds") == 0 || strcmp (option, "--duration") == 0 ||
           strcmp (option, "--families") == 0;
}

static bool take_number (struct sim_options *options, uint64_t *seeds, const char *option, const char *text)
{
    uint64_t families = 0;
    if (strcmp (option, "--seed") == 0)
        return number_within (option, text, 10, 0, NUMBER_SEED_MAX, &options->seed);
    if (strcmp (option, "--seeds") == 0)
        return number_within (option, text, 10, 1, NUMBER_SEEDS_MAX, seeds);
    if (strcmp (option, "--duration") == 0)
        return number_within (option, text, 10, 1, NUMBER_DURATION_MAX_MS, &options->duration_ms);
    if (!number_within (option, text, 16, 0, (UINT64_C (1) << SIM_FAMILIES) - 1, &families))
        return false;
    options->families = (uint32_t) families;
    options->families_set = true;
    return true;
}

int main (int argc, char **argv)
{
    struct sim_options options = {.seed = 1, .duration_ms = 8000};
    struct sim_counts total = {0};
    uint64_t seeds = 1;
    bool any = false, stats = false, once = false, draw = false, help = false;
    for (int i = 1; i < argc; i++) {
        bool more = i + 1 < argc;
        if (flag (argv[i], "--trace", &options.trace) || flag (argv[i], "--services", &options.services) ||
            flag (argv[i], "--any", &any) || flag (argv[i], "--stats", &stats) || flag (argv[i], "--once", &once) ||
            flag (argv[i], "--draw", &draw) || flag (argv[i], "--archive", &options.archive) ||
            flag (argv[i], "--help", &help)) {
            continue;
        } else if (strcmp (argv[i], "--plants") == 0) {
            return planted_print () ? 0 : 1;
        } else if (more && strcmp (argv[i], "--plant") == 0) {
            if (!planted_choose (argv[++i]))
                return 2;
            once = true;
        } else if (more && is_number (argv[i])) {
            if (!take_number (&options, &seeds, argv[i], argv[i + 1]))
                return 2;
            i++;
        } else {
            usage (stderr);
            return 2;
        }
    }
    if (help) {
        usage (stdout);
        return 0;
    }
    signal (SIGABRT, on_abort);
    for (uint64_t i = 0; i < seeds; i++, options.seed++) {
        if (any)
            options.services = draws_services (options.seed);
        if (draw)
            print_stats (&options, &(struct sim_result){.families = sim_draw (&options)}, false);
        else if (!one_seed (&options, once, stats, &total))
            return 1;
    }
    if (draw || stats)
        return 0;
    printf (
        "%lu seeds: elections %lu, applied %lu, writes %lu, reads %lu, unknown %lu, repeated %lu, refused %lu, "
        "snapshots %lu, restores %lu, rotten %lu, cleared %lu, changes %lu, behind holes %lu whole %lu doubtful %lu "
        "emptied, twins %lu\n",
        (unsigned long) seeds, (unsigned long) total.elections, (unsigned long) total.applied,
        (unsigned long) total.writes, (unsigned long) total.reads, (unsigned long) total.unknown,
        (unsigned long) total.repeated, (unsigned long) total.refused, (unsigned long) total.snapshots,
        (unsigned long) total.restores, (unsigned long) total.suspects, (unsigned long) total.cleared,
        (unsigned long) total.changes, (unsigned long) total.certain, (unsigned long) total.doubtful,
        (unsigned long) total.emptied, (unsigned long) total.twins);
    return 0;
}
