/* The system shard's record of replaced nodes (node/placement), as calls.
 *
 * Room: node/services/frame/cluster, pure; internal to the services. One row, TABLE_PLACEMENT; no row: nothing was ever replaced.
 */
#ifndef MAITRED_NODE_SERVICES_CLUSTER_CLUSTER_H
#define MAITRED_NODE_SERVICES_CLUSTER_CLUSTER_H

#include "node/placement/placement.h"
#include "node/services/base/service_call.h"

void cluster_replace_node_apply (struct service_call *call);
void cluster_bind_folder_apply (struct service_call *call);
void cluster_note_moves_apply (struct service_call *call);
void cluster_placement_read (struct service_call *call);

/* cluster_members.c */
void cluster_invite_apply (struct service_call *call);
void cluster_join_apply (struct service_call *call);
void cluster_join_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body);
void cluster_remove_node_apply (struct service_call *call);
void cluster_keep_node_apply (struct service_call *call);
void cluster_pause_moves_apply (struct service_call *call);
void cluster_set_replication_apply (struct service_call *call);
void cluster_note_recovery_apply (struct service_call *call);
void cluster_open_shards_apply (struct service_call *call);
/* True after refusing the call, which it does unless the verdict is PLACEMENT_FINE. */
bool cluster_refused (struct service_call *call, enum placement_verdict verdict);

/* cluster_keys.c */
void cluster_change_keyring_apply (struct service_call *call);

/* The record as it stands; a fresh one where nothing was ever changed. */
struct placement cluster_record_load (struct service_call *call);
void cluster_record_store (struct service_call *call, const struct placement *record);

#endif
