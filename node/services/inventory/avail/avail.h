/* Availability: what is free, by offer, by bucket, and in several offers at once. Answers are true when given and promise nothing:
 * only reserve.Create decides. Room: node/services/inventory/avail, pure; internal to the services. */
#ifndef MAITRED_NODE_SERVICES_AVAIL_AVAIL_H
#define MAITRED_NODE_SERVICES_AVAIL_AVAIL_H

#include "node/services/base/service_call.h"

service_apply avail_check_read;
service_apply avail_list_free_read;
service_apply avail_find_common_read;
service_apply avail_search_read;
service_apply avail_find_table_read;
service_apply avail_grid_read;
service_apply avail_sessions_read;

#endif
