/* Runs a conformance program as the only process of a simulated machine. */
#include <stdio.h>
#include <stdlib.h>

#include "test/sim/os/os.h"

int simulated_main (int argc, char **argv);

static void *run (void *seed)
{
    char name[] = "simulated", folder[] = "/database";
    sim_exit (simulated_main (3, (char *[]){name, seed, folder, NULL}));
}

int main (int argc, char **argv)
{
    maitre_assert (argc == 3);
    sim_begin (&(struct sim_options){.seed = strtoull (argv[1], NULL, 10)});
    os_call (os_process_new (1, "conformance"), run, argv[1]);
    return 1;
}
