/* Sends calls that are started one after the other in one message to each node. This saves processor time in the
 * program and in the nodes, and suits a server that starts a call for each of many requests in one loop iteration.
 * Calls that callbacks start inside maitre_process are always sent in this way.
 *
 * Thread safety: as in maitre.h.
 */
#ifndef MAITRE_BATCH_H
#define MAITRE_BATCH_H

#include <maitre.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Calls that are started from now on may be held back until the batch ends. They remain independent calls, and their
 * deadlines run from their start. The batch ends with maitre_batch_end, maitre_process or any blocking function.
 * Under load, the last two may hold it for up to 2 ms more. Inside a callback, both functions do nothing. */
MAITRE_API void maitre_batch_begin (struct maitre *client);

/* Sends what was held back. It does nothing if no batch has begun. */
MAITRE_API void maitre_batch_end (struct maitre *client);

#ifdef __cplusplus
}
#endif

#endif
