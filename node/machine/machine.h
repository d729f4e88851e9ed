/* A shard's state machine: chooses the rule set by the shard's cluster version, and applies committed entries.
 *
 * Module: node/machine, pure. Ownership and thread safety: as in node/services/services.h.
 *
 * Invariants
 *   1. Up to cluster version 3 a shard runs node/legacy, and its log holds commands. From version 4 on it runs
 *      node/services, and its log holds rows (entry.h). The entry that raises a shard to version 4 is its last command.
 *   2. Applying an entry of version 4 or later runs no business rule.
 *   3. node/services also answers, in any version, the reads that node/legacy lacks.
 */
#ifndef MAITRED_NODE_MACHINE_MACHINE_H
#define MAITRED_NODE_MACHINE_MACHINE_H

#include "node/machine/entry.h"
#include "node/services/rules.h"
#include "node/services/services.h"

/* The rule set of the version that is in force in this state. */
const struct rule_set *machine_rules (struct state *state);

/* The newest version that this release knows. */
uint64_t machine_version_known (const struct services_config *config);

/* Runs a command, as services_apply does. UNIMPLEMENTED: the state or the command needs a newer release. */
WARN_UNUSED enum status machine_execute (const struct services_config *config, struct state *state,
    struct bytes command, uint64_t index, struct arena *arena, struct services_reply *reply);

/* Applies a committed entry of any version. DATA_LOSS: it is corrupt, or does not fit its position. ABORTED: it patches
 * a row that differs from the leader's. UNIMPLEMENTED: it needs a newer release. After a failure the state may have some of its rows. */
WARN_UNUSED enum status machine_apply (const struct services_config *config, struct state *state,
    const struct committed_entry *entry, struct arena *arena, struct buffer *spare, struct entry_effects *effects);

/* services_read and services_prepare, by the rule set in force. */
void machine_read (
    const struct read_input *input, struct state *state, struct arena *arena, struct services_reply *reply);
void machine_prepare (const struct services_config *config, struct state *state, const struct method *method,
    const struct principal *principal, const struct id *request_id, struct bytes body, struct arena *arena,
    struct services_prepare *prepare, struct bytes *logged_body, struct services_reply *reply);

/* services_check, by the rule set in force and in memory of its own. */
bool machine_check (const struct services_config *config, struct state *state, char *drift, size_t drift_size);

#endif
