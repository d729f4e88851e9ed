#include "node/backup/left_out.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/backup/carry_over.h"

#define TASK_AHEAD_MS 3600000 /* a task's id has a time, but the worker's clock may have made it */

enum status left_out_init (struct left_out *left_out, const char *dir, uint64_t until_ms, struct backup_error *error)
{
    *left_out = (struct left_out){.until_ms = until_ms};
    snprintf (left_out->path, sizeof left_out->path, "%s/" LEFT_OUT_NAME, dir);
    int file = open (left_out->path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    left_out->file = file < 0 ? NULL : fdopen (file, "w");
    if (left_out->file == NULL) {
        enum status status = backup_fail_file (error, left_out->path, "made");
        if (file >= 0)
            close (file);
        return status;
    }
    fputs ("time,call,caller,id,note\n", left_out->file);
    return STATUS_OK;
}

void left_out_close (struct left_out *left_out)
{
    if (left_out->file != NULL)
        fclose (left_out->file);
    free (left_out->sent);
    *left_out = (struct left_out){0};
}

enum status left_out_finish (struct left_out *left_out, struct backup_error *error)
{
    bool written = fflush (left_out->file) == 0 && ferror (left_out->file) == 0 && fsync (fileno (left_out->file)) == 0;
    return written ? STATUS_OK : backup_fail_file (error, left_out->path, "written");
}

static enum status add_sent (struct left_out *left_out, const struct log_entry *save, struct backup_error *error)
{
    for (size_t i = 0; i < save->tasks_done_count; i++) {
        uint64_t made_ms = id_time_ms (&save->tasks_done[i]);
        if (made_ms > TASK_AHEAD_MS && made_ms - TASK_AHEAD_MS > left_out->until_ms)
            continue;
        if (left_out->sent_count == left_out->sent_capacity) {
            size_t capacity = 2 * left_out->sent_capacity + 64;
            struct id *grown = realloc (left_out->sent, capacity * sizeof *grown);
            if (grown == NULL)
                return backup_fail_memory (error);
            left_out->sent = grown;
            left_out->sent_capacity = capacity;
        }
        left_out->sent[left_out->sent_count++] = save->tasks_done[i];
    }
    return STATUS_OK;
}

uint64_t left_out_drop_sent (const struct left_out *left_out, struct state *state)
{
    uint64_t dropped = 0;
    for (size_t i = 0; i < left_out->sent_count; i++)
        dropped += carry_over_sent_task (state, &left_out->sent[i]);
    return dropped;
}

/* What programs send by themselves, whether or not anybody books. */
static bool is_routine (const struct log_entry *entry)
{
    switch (entry->method) {
    case METHOD_NUMBER_WORK_MAIL_INBOXES:
    case METHOD_NUMBER_WORK_LEAD:
    case METHOD_NUMBER_PAY_SAVE_MARK:
    case METHOD_NUMBER_CLUSTER_NOTE_BACKUP:
    case METHOD_NUMBER_CALL_TAKE_KEY:
    case METHOD_NUMBER_CALL_OUTCOME:
    case METHOD_NUMBER_AUTH_LOGIN:
    case METHOD_NUMBER_AUTH_REFRESH:
        return true;
    default:
        return id_is_zero (&entry->actor.principal) && entry->actor.roles == ROLE_ADMIN; /* a node */
    }
}

enum status left_out_add (struct left_out *left_out, const struct log_entry *entry, struct backup_error *error)
{
    char time[DATE_TEXT_SIZE], caller[ID_TEXT_LEN + 1], object[ID_TEXT_LEN + 1] = "";
    const struct method *method = entry->has_method ? method_by_number ((uint32_t) entry->method) : NULL;
    if (method == NULL || !entry->has_actor || is_routine (entry))
        return STATUS_OK;
    if (method->number == METHOD_NUMBER_WORK_SAVE)
        return add_sent (left_out, entry, error);
    if (entry->has_object)
        id_format (&entry->object, object);
    id_format (&entry->actor.principal, caller);
    fprintf (left_out->file, "%s.%03uZ,%s,%s,%s,%s\n",
        date_format ((int64_t) (entry->time_ms / 1000), "%Y-%m-%dT%H:%M:%S", time), (unsigned) (entry->time_ms % 1000),
        method->name, caller, object, entry->card ? "card" : "");
    left_out->totals.requests++;
    left_out->totals.by_method[method - methods]++;
    left_out->totals.card_payments += entry->card;
    return STATUS_OK;
}
