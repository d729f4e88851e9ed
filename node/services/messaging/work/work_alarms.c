/* Finds outside work that keeps failing or was abandoned, for the cluster's status. */
#include "node/services/base/deleted/deleted.h"
#include "node/services/messaging/work/work.h"
#include "node/services/services.h"
#include "schemas/formats/task_error.h"
#include "schemas/generated/calendar.h"
#include "schemas/generated/pay.h"

#define FAILING_ATTEMPTS 3
#define CALENDAR_FAILING_MS 3600000
#define MAIL_RESET 'P' /* of router/worker/mail/mail.h */

static const enum table tables[] = {TABLE_TASK, TABLE_TASK_DEAD, TABLE_CALENDAR, TABLE_PAYMENT_STEP};

struct walk {
    struct services_alarm_search *search;
    uint64_t now_ms;
    size_t rows_left;
    bool paused;
};

static bool has_cause (const struct task *task, struct bytes cause)
{
    size_t at = 0;
    while (at < task->error.len && task->error.data[at] != ':')
        at++;
    return at + 2 + cause.len <= task->error.len &&
           bytes_equal (bytes_of (task->error.data + at + 2, cause.len), cause);
}

static bool is_reset (const struct task *task)
{
    return task->data.len > 0 && task->data.data[0] == MAIL_RESET;
}

/* A wrong address is for the desk to correct, and anybody can ask to reset an account that has none. */
static unsigned alarm_of_mail (const struct task *task)
{
    if (has_cause (task, BYTES_LITERAL (TASK_ERROR_ADDRESS)) || has_cause (task, BYTES_LITERAL (TASK_ERROR_MAIL_OFF)))
        return 0;
    if (task->attempts >= FAILING_ATTEMPTS)
        return SERVICES_ALARM_MAIL;
    return task->dead && !is_reset (task) ? SERVICES_ALARM_ABANDONED : 0;
}

static unsigned alarm_of_task (struct bytes value)
{
    struct task task;
    if (codec_decode (&task_type, value, CODEC_LENIENT, NULL, &task, NULL) != STATUS_OK)
        return 0;
    if (task.kind == TASK_KIND_MAIL)
        return alarm_of_mail (&task);
    if (task.kind == TASK_KIND_PAYMENT)
        return task.dead || task.attempts >= FAILING_ATTEMPTS ? SERVICES_ALARM_PAYMENTS : 0;
    return task.dead ? SERVICES_ALARM_ABANDONED : 0;
}

static unsigned alarm_of_calendar (struct bytes value, uint64_t now_ms)
{
    struct calendar calendar;
    bool fails = codec_decode (&calendar_type, value, CODEC_LENIENT, NULL, &calendar, NULL) == STATUS_OK &&
                 calendar.has_url && calendar.has_failing_ms && now_ms >= calendar.failing_ms + CALENDAR_FAILING_MS;
    return fails ? SERVICES_ALARM_CALENDARS : 0;
}

static bool visit (void *argument, struct bytes key, struct bytes value)
{
    struct walk *walk = argument;
    enum table table = tables[walk->search->step];
    if (walk->rows_left == 0) {
        walk->paused = key_read_id (key, key.len - ID_SIZE, &walk->search->next);
        return false;
    }
    walk->rows_left--;
    walk->search->found |= table == TABLE_PAYMENT_STEP ? SERVICES_ALARM_PAYMENTS
                           : table == TABLE_CALENDAR   ? alarm_of_calendar (value, walk->now_ms)
                                                       : alarm_of_task (value);
    return true;
}

/* Of the payments' steps, only those of cards that are never due: they were refused, and wait for a person. */
static struct key prefix_of (enum table table)
{
    static const uint8_t card = PAY_WAY_CARD;
    struct key key = key_table (table);
    if (table == TABLE_PAYMENT_STEP) {
        key_bytes (&key, bytes_of (&card, 1));
        key_u64 (&key, UINT64_MAX);
    }
    return key;
}

bool services_search_alarms (
    struct state *state, uint64_t now_ms, size_t *rows_left, struct services_alarm_search *search)
{
    struct walk walk = {.search = search, .now_ms = now_ms, .rows_left = *rows_left};
    struct deleted_view view;
    state = deleted_view_open (&view, state);
    for (; search->step < sizeof tables / sizeof *tables; search->step++) {
        struct key from = prefix_of (tables[search->step]), to = from;
        key_id (&from, &search->next);
        key_after_prefix (&to);
        state_scan (state, key_of (&from), key_of (&to), false, visit, &walk);
        if (walk.paused)
            break;
        search->next = (struct id){0};
    }
    *rows_left = walk.rows_left;
    return !walk.paused;
}
