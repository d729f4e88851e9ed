/* maitred_calls: options, and the loop over worlds. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "test/calls/credentials.h"
#include "test/calls/laws.h"
#include "test/calls/joint.h"
#include "test/calls/manor.h"
#include "test/calls/privacy.h"
#include "test/calls/things.h"
#include "test/sim/planted.h"

#define PORTAL_WORLD_STEPS 100
#define WORLD_STEPS 500
#define RECOUNT_STEPS 125

static const char usage[] =
    "usage: maitred_calls [--seed N] [--steps N | --seeds N] [--laws N | --stories] [--plant NAME] [--trace] "
    "[--counts]\n"
    "\n"
    "Makes any call of the schemas, as any kind of caller, to the services of a few shards in memory, and checks\n"
    "invariants that hold for every feature. Each seed is a world of 500 steps; the next world has the next seed.\n"
    "\n"
    "  --seed N      the seed of the first world (default 1)\n"
    "  --steps N     how many steps in all (default 100000)\n"
    "  --seeds N     the same, counted in worlds\n"
    "  --laws N      the percentage of steps that also test the laws of money (default 3)\n"
    "  --stories     in place of random calls, each world tells stories of inventory, joint bookings and accounts\n"
    "  --portals     in place of random calls, each world of 100 steps is a business that also sells through portals\n"
    "  --plant NAME  with that planted bug; needs a build with -DMAITRED_PLANTED=ON\n"
    "  --trace       print every call, and recount the stock after every step\n"
    "  --counts      print how often each call was made, and how often it succeeded\n"
    "\n"
    "Exit 1 when an invariant does not hold, 2 for wrong options.\n";

struct options {
    uint64_t seed, steps, seeds;
    bool counts;
};

static bool read_number (const char *text, uint64_t *number)
{
    char *end = NULL;
    errno = 0;
    if (text == NULL || text[0] < '0' || text[0] > '9')
        return false;
    *number = strtoull (text, &end, 10);
    return errno == 0 && *end == '\0' && *number <= UINT64_MAX / WORLD_STEPS;
}

static bool read_options (char **words, struct options *options)
{
    for (; *words != NULL; words++) {
        const char *word = *words;
        bool fine = true;
        if (strcmp (word, "--trace") == 0) {
            calls_position.trace = true;
        } else if (strcmp (word, "--stories") == 0) {
            calls_position.stories = true;
        } else if (strcmp (word, "--portals") == 0) {
            calls_position.portals = true;
        } else if (strcmp (word, "--counts") == 0) {
            options->counts = true;
        } else if (strcmp (word, "--seed") == 0) {
            fine = read_number (*++words, &options->seed);
        } else if (strcmp (word, "--laws") == 0) {
            fine = read_number (*++words, &calls_position.laws) && calls_position.laws <= 100;
        } else if (strcmp (word, "--steps") == 0) {
            fine = read_number (*++words, &options->steps);
        } else if (strcmp (word, "--seeds") == 0) {
            fine = read_number (*++words, &options->seeds);
        } else if (strcmp (word, "--plant") == 0 && words[1] != NULL) {
            calls_position.plant = *++words;
        } else {
            fine = false;
        }
        if (!fine) {
            fprintf (stderr, "maitred_calls: error: '%s' is unknown or lacks its value; see --help\n", word);
            return false;
        }
    }
    return calls_position.plant == NULL || planted_choose (calls_position.plant);
}

static void tell_stories (struct calls_world *world)
{
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        calls_upgrade (&world->shards[i]);
    world->reliable = true;
    things_story (world);
    privacy_begin (world);
    joint_story (world);
    world->edit_request = NULL;
    credentials_story (world);
    calls_world_recount (world);
}

static void run_world (struct calls_world *world, uint64_t seed, uint64_t steps)
{
    calls_report_world (seed);
    calls_world_reset (world, seed);
    if (calls_position.portals) {
        world->reliable = true;
        manor_story (world, steps);
        calls_world_recount (world);
        return;
    }
    calls_populate (world);
    if (calls_position.stories) {
        tell_stories (world);
        return;
    }
    if (seed % 3 == 0)
        privacy_begin (world);
    laws_begin ();
    laws_account_begin ();
    while (calls_position.step < steps) {
        calls_position.step++;
        calls_step (world);
        if (calls_chance (world, (unsigned) calls_position.laws))
            laws_step (world);
        if (calls_position.trace || calls_position.step % RECOUNT_STEPS == 0 || calls_position.step == steps)
            calls_world_recount (world);
    }
    for (size_t i = 0; i < CALLS_PEOPLE && world->edit_request != NULL; i++) {
        if (calls_name_in (world->people[i].name, "ann bob guest"))
            privacy_check_person (world, &world->people[i]);
        else if (world->people[i].principal.kind == PRINCIPAL_KIND_USER && world->people[i].principal.roles != 0)
            privacy_check_export (world, &world->people[i]);
        if (world->people[i].principal.kind == PRINCIPAL_KIND_GUEST)
            privacy_check_bookings (world, &world->people[i]);
    }
    if (steps == WORLD_STEPS)
        calls_end_business (world);
}

int main (int argc, char **argv)
{
    struct options options = {.seed = 1, .steps = 100000};
    calls_position.laws = 3;
    if (argc == 2 && (strcmp (argv[1], "--help") == 0 || strcmp (argv[1], "-h") == 0)) {
        fputs (usage, stdout);
        return 0;
    }
    calls_position.program = argv[0];
    if (!read_options (argv + 1, &options))
        return 2;
    const uint64_t world_steps = calls_position.portals ? PORTAL_WORLD_STEPS : WORLD_STEPS;
    options.steps = options.seeds > 0 ? options.seeds * world_steps : options.steps;
    calls_report_init ();
    struct calls_world *world = calls_world_new ();
    for (uint64_t done = 0, seed = options.seed; done < options.steps; done += world_steps, seed++)
        run_world (world, seed, options.steps - done < world_steps ? options.steps - done : world_steps);
    calls_world_destroy (&world);
    if (!calls_position.stories && !calls_position.portals) {
        calls_coverage_print (options.counts);
        laws_print ();
        printf ("%" PRIu64 " providers deleted\n", calls_position.deletions);
    }
    printf ("%" PRIu64 " steps from seed %" PRIu64 ": every invariant held\n", options.steps, options.seed);
    return 0;
}
