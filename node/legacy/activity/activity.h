/* What the system shard knows of the programs around the cluster: whether a worker is active, and the last backup.
 *
 * Module: node/services/activity, pure; internal to the services. From RULES_3 on.
 */
#ifndef MAITRED_LEGACY_ACTIVITY_ACTIVITY_H
#define MAITRED_LEGACY_ACTIVITY_ACTIVITY_H

#include "node/legacy/base/service_call.h"

service_apply activity_note_backup_apply;

#endif
