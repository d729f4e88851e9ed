/* Which keys of nodes, and which of the cluster's secrets, count: one record, changed step by step while the cluster serves.
 *
 * Room: node/keyring, pure. Committed entries of shard 0 change it (node/services/frame/cluster/cluster_keys.c); every node keeps the last one
 * that it heard of and goes by it (node/members/keyring_driver.c). Ownership: records and what they point to belong to the caller;
 * what a step adds lies in the arena given. Thread safety: no shared state.
 *
 * A node's key    add_key: both count -> the node starts with the new one -> take_key: that one alone counts
 * The secret      add_secret: nodes fetch it from each other -> has_secret of the last one: it signs; what the former one signed counts
 *                 on -> end_secret: no more
 * Whoever dies in between: the next step follows from the record and from what the node holds, and each can be taken again.
 *
 * Invariants
 *   1. `number` grows with each change, and what changes nothing leaves it.
 *   2. oldest <= signs <= secret; a secret signs once no node is awaited.
 *   3. No key of a forbidden node counts, and nobody waits for it.
 */
#ifndef MAITRED_NODE_KEYRING_KEYRING_H
#define MAITRED_NODE_KEYRING_KEYRING_H

#include "schemas/generated/keyring.h"
#include "schemas/runtime/arena.h"
#include "schemas/runtime/status.h"

enum keyring_verdict {
    KEYRING_FINE,
    KEYRING_BAD_REQUEST,
    KEYRING_FORBIDDEN, /* the node */
    KEYRING_OVERTAKEN, /* by another change of the same */
    KEYRING_SPREADING, /* not every node has the newest secret */
    KEYRING_FORMER_COUNTS,
    KEYRING_NO_MEMORY,
};

/* What a caller is told. */
struct keyring_objection {
    enum status status;
    const char *reason, *message;
};
const struct keyring_objection *keyring_objection (enum keyring_verdict verdict);

/* As the files say. */
struct keyring keyring_none (void);

/* Whether a decoded record can be one. */
bool keyring_valid (const struct keyring *record);

/* Changes the record wholly, or not at all. */
WARN_UNUSED enum keyring_verdict keyring_change (
    struct keyring *record, const struct change_keyring_request *request, struct arena *arena);

/* NULL: nothing was ever changed of it. */
const struct node_keys *keyring_node (const struct keyring *record, uint64_t node);
bool keyring_awaits (const struct keyring *record, uint64_t node);

#endif
