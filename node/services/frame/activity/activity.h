/* What the system shard knows of the programs around the cluster: whether a worker is active, and the last backup.
 *
 * Module: node/services/frame/activity, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_ACTIVITY_ACTIVITY_H
#define MAITRED_NODE_SERVICES_ACTIVITY_ACTIVITY_H

#include "node/services/base/service_call.h"

service_apply activity_read;
service_apply activity_note_backup_apply;

#endif
