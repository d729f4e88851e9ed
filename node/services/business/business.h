/* One provider as a whole: undoing its changes, and suspending, exporting and deleting it.
 *
 * Module: node/services/business, pure; internal to the services.
 *
 * A provider's data is its objects (business_objects.c), and the rows that belong to these by the layouts of their
 * tables (base/recount/tables.h). Only a reservation can be shared with another provider.
 */
#ifndef MAITRED_NODE_SERVICES_BUSINESS_BUSINESS_H
#define MAITRED_NODE_SERVICES_BUSINESS_BUSINESS_H

#include "node/services/base/rows.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/business.h"
#include "schemas/generated/reserve.h"

service_apply business_list_changes_read, business_undo_apply;
service_apply business_suspend_apply, business_export_read, business_delete_apply;

/* False after refusing a write that concerns a provider which is being deleted (base/deleted/deleted.h). */
bool business_admit (struct service_call *call);

/* After a command, whose events follow `events_before`: one at a provider that is being checked restarts that check. */
void business_note_events (struct service_call *call, uint64_t events_before);

/* ---- business_objects.c */

/* False after refusing somebody who is no operator, or a provider that does not exist. */
bool business_open (struct service_call *call, const struct id *id, struct provider *provider);

/* Moves *at, which begins empty, to the next key that may end with the id of one of the provider's objects. Its table
 * tells the kind of object. False after the last one. */
bool business_next_object (struct service_call *call, const struct id *provider, struct key *at);

/* Whether that key exists, and does name one of the provider's objects. */
bool business_owns (struct service_call *call, const struct id *provider, const struct key *at);

/* Moves *at, which begins empty, to the next row that has a record and whose key begins with the object's id. */
bool business_next_record (struct service_call *call, const struct id *object, struct key *at);

/* One side of what providers share. */
struct business_side {
    const struct id *provider;
    bool others; /* all providers but this one */
};

/* Removes from a record whatever names a provider or an offer of the other side. False if nothing is left of it. */
bool business_keep_side (
    struct service_call *call, struct business_side side, const struct codec_type *type, void *record);

/* The reservation with only that side's items, prices and fees. */
struct reservation business_side_of (
    struct service_call *call, struct business_side side, const struct reservation *booked);

/* ---- business_leave.c */

/* Takes the provider out of a reservation. False if no other provider has a share in it, so that it can be deleted. */
bool business_leave (struct service_call *call, const struct id *provider, const struct reservation *booked);

#endif
