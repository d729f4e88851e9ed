/* The rows that a command wrote, as the log holds them.
 *
 * Module: node/machine, pure. The format is part of cluster version 4. Numbers are unsigned LEB128.
 *
 *   rows   = row*
 *   row    = number (4 * length of the key + operation), key, and then by the operation:
 *            0 remove: nothing;  1 put: number (length), value;  2 patch: number (length), patch
 *   patch  = number (length of the old value), edit*
 *   edit   = number (bytes kept), number (bytes dropped), number (bytes added), the added bytes
 *
 * Only release 0.4.0 writes patches. What follows the last edit in the old value is kept. A patch is valid only on the
 * value that its leader saw, whereas a whole row applies to any replica.
 */
#ifndef MAITRED_NODE_MACHINE_ROWS_H
#define MAITRED_NODE_MACHINE_ROWS_H

#include "node/machine/buffer.h"
#include "node/services/state.h"
#include "schemas/runtime/arena.h"
#include "schemas/runtime/status.h"

/* Each key is added at most once. */
void rows_add_put (struct buffer *rows, struct bytes key, struct bytes value);
void rows_add_remove (struct buffer *rows, struct bytes key);

/* Writes the rows to the state. The arena needs STATE_VALUE_BYTES_MAX. DATA_LOSS: the rows are malformed.
 * ABORTED: a patch is for another value than the stored one. The rows before that one are written. */
WARN_UNUSED enum status rows_apply (struct state *state, struct bytes rows, struct arena *arena);

#endif
