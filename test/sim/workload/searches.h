/* Checks that searches on followers are linearizable. */
#ifndef MAITRED_TEST_SIM_WORKLOAD_SEARCHES_H
#define MAITRED_TEST_SIM_WORKLOAD_SEARCHES_H

/* A thread of the clients' process. It rests while the bool at `paused` is true. */
void *searches_run (void *paused);

#endif
