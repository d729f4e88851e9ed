#include "node/services/frame/activity/activity.h"

#include "node/services/accounts/auth/auth.h"
#include "schemas/generated/backup.h"
#include "schemas/generated/work.h"

static void describe_worker (const struct work_lease *lease, uint64_t now_ms, struct activity_reply *reply)
{
    reply->has_worker_stopped = reply->worker_stopped = lease->has_stopped && lease->stopped;
    reply->worker_active = !reply->worker_stopped && lease->until_ms > now_ms;
    reply->has_worker_machine = lease->has_machine;
    reply->worker_machine = lease->machine;
    reply->has_worker_absent_ms = !reply->worker_active;
    reply->worker_absent_ms = now_ms > lease->until_ms ? now_ms - lease->until_ms : 0;
}

void activity_read (struct service_call *call)
{
    struct key lease_key = key_table (TABLE_WORK_LEASE), backup_key = key_table (TABLE_LAST_BACKUP);
    struct activity_reply reply = {0};
    struct work_lease lease;
    if (!service_is_operator (call)) {
        service_refuse (
            call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY", "only operators see workers and backups; ask one", NULL);
        return;
    }
    if (service_load (call, &lease_key, &work_lease_type, &lease))
        describe_worker (&lease, call->time_ms, &reply);
    reply.has_last_backup = service_load (call, &backup_key, &backup_note_type, &reply.last_backup);
    reply.has_backup_age_ms = reply.has_last_backup;
    if (reply.has_last_backup && call->time_ms > reply.last_backup.ended_ms)
        reply.backup_age_ms = call->time_ms - reply.last_backup.ended_ms;
    service_reply_ok (call, &activity_reply_type, &reply);
}

void activity_note_backup_apply (struct service_call *call)
{
    const struct note_backup_request *request = call->request;
    struct key key = key_table (TABLE_LAST_BACKUP);
    struct backup_note note = {0};
    if (call->principal.kind != PRINCIPAL_KIND_BACKUP_KEY &&
        !auth_is_admin (call, "only an administrator or a backup key saves backups; use one of them"))
        return;
    bool noted = service_load (call, &key, &backup_note_type, &note);
    if (call->damaged)
        return;
    if (request->bytes > 0 || !request->has_archived) {
        note.ended_ms = call->time_ms;
        note.bytes = request->bytes;
    } else if (!noted) { /* logs are of no use without a backup */
        service_reply_ok (call, &backup_note_type, &note);
        return;
    }
    if (request->has_every_ms) {
        note.has_every_ms = true;
        note.every_ms = request->every_ms;
    }
    if (request->has_archived) {
        note.has_archived_ms = request->archived;
        note.archived_ms = request->archived ? call->time_ms : 0;
        note.has_copied_ms = request->archived && request->has_copied_ms;
        note.copied_ms = request->copied_ms;
        note.has_gap = note.gap = request->archived && request->gap;
    }
    service_store (call, &key, &backup_note_type, &note);
    service_reply_ok (call, &backup_note_type, &note);
}
