/* What a program did about writes with an unknown outcome, and whether that made duplicates. Pure.
 *
 * A write is duplicated if the cluster applied it, the program never learnt that, and the cluster also applied a later
 * write of the same caller with the same content under another request id. The id of a new object is not content.
 */
#ifndef MAITRED_CLIENT_CHAOS_RETRIES_H
#define MAITRED_CLIENT_CHAOS_RETRIES_H

#include "client/chaos/history/trace.h"

/* Fills the empty `writes` with one call for each request id, which has the end that the program saw. `gateway` has the
 * calls behind the HTTP requests of `program`. A write is `retried` if it was answered after an unknown outcome, and
 * `settled` if the program asked for its outcome or found the object that it creates. Changes `program`. */
void retries_collect (struct trace *program, const struct trace *gateway, uint64_t since_ns, struct trace *writes);
/* Sets `duplicated`, once the caller has set `applied`. Reorders `writes`. */
void retries_find_duplicates (struct trace *writes);

#endif
