/* services_check: everything that is counted or indexed, counted again from the entities themselves.
 *
 * Room: node/services/base/recount, pure; internal to the services. Slow by design: tests, the simulator, cluster.Reconcile.
 */
#ifndef MAITRED_NODE_SERVICES_RECOUNT_RECOUNT_H
#define MAITRED_NODE_SERVICES_RECOUNT_RECOUNT_H

#include "node/services/base/service_call.h"

/* Where a service's check reports to. */
struct recount;

/* Units that an entity keeps, in each of count buckets of the offer's counter and of its quota's, for a customer's
 * usage. */
void recount_units (struct recount *recount, const struct id *offer, uint64_t first, uint64_t count, uint64_t held,
    uint64_t confirmed, const struct id *customer);

/* Blocked units and upgraded stays in each of count buckets of one counter. */
void recount_named_units (
    struct recount *recount, const struct id *counter, uint64_t first, uint64_t count, unsigned blocked, int upgrades);

/* Portions that an order keeps of a row of TABLE_DISH_DAY. */
void recount_portions (struct recount *recount, const struct key *key, uint64_t portions);

/* One photo in a row of TABLE_PHOTO_USAGE. */
void recount_photo_usage (struct recount *recount, struct key key, uint64_t bytes);

/* An index row (with an empty value) that must exist. Naming it twice is the same as once. */
void recount_index (struct recount *recount, const struct key *key);

/* The same of one that has a value. */
void recount_index_value (struct recount *recount, const struct key *key, struct bytes value);

/* Declares a table whose rows must be exactly those that recount_index names. */
void recount_index_table (struct recount *recount, enum table table);

/* Calls `row` for every id of a table whose keys are tag and id. What it allocates is taken back after each. */
void recount_each (struct service_call *call, struct recount *recount, enum table table,
    void (*row) (struct service_call *call, struct recount *recount, const struct id *id));

/* Says what is wrong; id may be NULL. Only the first report is kept. */
void recount_drift (struct recount *recount, const char *what, const struct id *id);

/* One service's part of the check, over call->state; listed in frame/check.c. */
typedef void service_recount (struct service_call *call, struct recount *recount);

/* Runs the parts and compares. False, with what differs in `drift` (NUL-terminated, cut at size). */
bool recount_run (
    struct service_call *call, service_recount *const *parts, size_t parts_count, char *drift, size_t drift_size);

#endif
