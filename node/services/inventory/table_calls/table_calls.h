/* The handlers of the tables.* calls. The rules are in seating/seating.h and units/units_join.h.
 *
 * Module: node/services/inventory/table_calls, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_TABLE_CALLS_TABLE_CALLS_H
#define MAITRED_NODE_SERVICES_TABLE_CALLS_TABLE_CALLS_H

#include "node/services/inventory/unit_calls/unit_calls.h"

service_apply tables_combine_apply;
service_apply tables_separate_apply;
service_apply tables_combinations_read;
service_apply tables_seat_apply;
service_apply tables_covers_read;
service_recount tables_recount;

#endif
