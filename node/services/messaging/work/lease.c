/* work.Lead: of several workers one works. The lease is a row of the system shard, and ends by its log time.
 *
 * A worker without a mail server makes no mails of the events that it reads. So it does not get the lease once a worker
 * with one has asked for it, until the workers are retired. */
#include "schemas/runtime/assert.h"
#include "node/services/messaging/work/work.h"

void work_lead_apply (struct service_call *call)
{
    const struct work_lead_request *request = call->request;
    struct key key = key_table (TABLE_WORK_LEASE);
    struct work_lease lease = {0};
    if (!work_is_worker (call))
        return;
    bool exists = service_load (call, &key, &work_lease_type, &lease);
    bool taken = exists && (lease.until_ms > call->time_ms || PLANTED (WORK_LEASE_FOR_EVER));
    if (call->damaged)
        return;
    if (lease.needs_mail && request->for_ms > 0 && request->has_sends_mail && !request->sends_mail) {
        struct work_lead_reply reply = {.for_ms = request->for_ms, .has_needs_mail = true, .needs_mail = true};
        service_reply_ok (call, &work_lead_reply_type, &reply);
        return;
    }
    bool needs_mail = lease.needs_mail || (request->has_sends_mail && request->sends_mail);
    if (taken && !id_equal (&lease.worker, &request->worker)) {
        if (needs_mail && !lease.needs_mail) {
            lease.has_needs_mail = lease.needs_mail = true;
            service_store (call, &key, &work_lease_type, &lease);
        }
        uint64_t left = lease.until_ms > call->time_ms ? lease.until_ms - call->time_ms : 0;
        struct work_lead_reply reply = {.for_ms = left};
        service_reply_ok (call, &work_lead_reply_type, &reply);
        return;
    }
    if (request->for_ms > 0) {
        lease = (struct work_lease){.worker = request->worker,
            .until_ms = call->time_ms + request->for_ms,
            .has_machine = request->has_machine,
            .machine = request->machine,
            .has_no_site = request->has_no_site,
            .no_site = request->no_site,
            .has_needs_mail = needs_mail,
            .needs_mail = needs_mail};
        service_store (call, &key, &work_lease_type, &lease);
    } else if (request->has_retire && request->retire) {
        service_remove (call, &key);
    } else if (exists && id_equal (&lease.worker, &request->worker)) {
        lease.until_ms = taken ? call->time_ms : lease.until_ms;
        lease.has_stopped = lease.stopped = true;
        service_store (call, &key, &work_lease_type, &lease);
    }
    struct work_lead_reply reply = {.leads = request->for_ms > 0, .for_ms = request->for_ms};
    service_reply_ok (call, &work_lead_reply_type, &reply);
}
