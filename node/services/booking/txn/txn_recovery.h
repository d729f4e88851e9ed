/* What the shards do after some of them have lost their last writes (node/placement/placement_recover.h).
 *
 * Module: node/services/booking/txn, pure; internal to the services.
 *
 * An affected shard begins new series of events and documents with its first command. Then every shard walks through
 * its reservations, and tells again what it shares with an affected one, as after a restore (txn_restore.c).
 */
#ifndef MAITRED_NODE_SERVICES_TXN_TXN_RECOVERY_H
#define MAITRED_NODE_SERVICES_TXN_TXN_RECOVERY_H

#include "node/services/base/service_call.h"

void txn_recovery_begin (struct service_call *call); /* before each command */
bool txn_recovery_is_due (const struct services_config *config, struct state *state);
void txn_recovery_step (struct service_call *call);
void txn_recovery_forget (struct service_call *call); /* a restored cluster counts its recoveries anew */

#endif
