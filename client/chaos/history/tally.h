/* Counts the writes of a run, and finds the longest gap in its calls. Pure.
 *
 * A gap lasts from sending a call until the cluster acknowledges or refuses it. If a write fails instead, the gap goes
 * on until the same client's next write is answered, and if a read fails, until any call is. All calls of a user's
 * program count as those of one client.
 */
#ifndef MAITRED_CLIENT_CHAOS_TALLY_H
#define MAITRED_CLIENT_CHAOS_TALLY_H

#include "client/chaos/history/timings.h"
#include "client/chaos/history/trace.h"

#define TALLY_CLIENTS_MAX 256

struct tally {
    uint64_t from_ns;                      /* calls that ended earlier are ignored */
    uint64_t faults_from_ns, faults_to_ns; /* from the first fault to the last; 0: not known */
    uint64_t writes[HISTORY_UNKNOWN + 1];  /* by enum history_end */
    uint64_t calls, calls_during_faults, last_write_ns;
    uint64_t gap_from_ns, gap_to_ns;
    uint64_t replays; /* acknowledged writes that repeat an acknowledged request id */
    uint64_t first_failure_ns;
    struct timings *timings; /* gets each counted call that has ended; or NULL */
    struct tally_client {
        uint64_t sent_ns; /* of the load's call that is under way; 0: none */
        bool writing;
        bool abandoned;                               /* its last call has no end */
        uint64_t writes_failing_ns, calls_failing_ns; /* since when; 0: the last one was answered */
    } clients[TALLY_CLIENTS_MAX];
};

/* For a program's calls, in the order of their ends. */
void tally_add_call (struct tally *tally, const struct trace_call *call);
/* Sets `replays` from all of a program's calls, which it reorders. */
void tally_count_replays (struct tally *tally, struct trace *trace);
/* If the program's last call has no end, it counts as waiting until then. */
void tally_finish (struct tally *tally, uint64_t end_ns);
/* For a line of the load. Ignores calls that are pinned to a node, which fail whenever that node is down, and the final
 * reads. */
void tally_add_history (struct tally *tally, const char *line);

#endif
