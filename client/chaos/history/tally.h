/* Counts the writes of a run, and finds their longest gap, from the lines of history.jsonl or of calls.jsonl. Pure.
 *
 * A gap lasts from sending a write until the cluster acknowledges or refuses it. If the write fails instead, the gap
 * goes on until the same client's next write is answered. All calls of calls.jsonl count as those of one client.
 */
#ifndef MAITRED_CLIENT_CHAOS_TALLY_H
#define MAITRED_CLIENT_CHAOS_TALLY_H

#include "client/chaos/history/history.h"

#define TALLY_CLIENTS_MAX 256

/* One line of the file that libmaitre writes if MAITRE_TRACE_FILE is set. The texts are borrowed from the line. */
struct tally_call {
    uint64_t begin_ns, end_ns;
    enum history_end end;
    struct bytes method, request_id, principal; /* the principal is empty if it is not known */
};

struct tally {
    uint64_t from_ns;                     /* writes that ended earlier are ignored */
    uint64_t writes[HISTORY_UNKNOWN + 1]; /* by enum history_end */
    uint64_t gap_from_ns, gap_to_ns;
    uint64_t first_failure_ns;
    struct {
        uint64_t sent_ns;    /* of the write that is under way; 0: none */
        uint64_t waiting_ns; /* since when its writes have failed; 0: the last one was answered */
    } clients[TALLY_CLIENTS_MAX];
};

/* False: the line is not about a write. */
bool tally_parse_call (const char *line, struct tally_call *call);
void tally_add_call (struct tally *tally, const char *line);
/* Ignores calls that are pinned to a node, which fail whenever that node is down, and the final reads. */
void tally_add_history (struct tally *tally, const char *line);

#endif
