#include "node/legacy/activity/activity.h"

#include "node/legacy/auth/auth.h"
#include "node/legacy/schemas/backup.h"
#include "node/legacy/schemas/work.h"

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
    }
    service_store (call, &key, &backup_note_type, &note);
    service_reply_ok (call, &backup_note_type, &note);
}
