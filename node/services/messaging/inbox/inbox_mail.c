/* work.MailInboxes. A row leaves TABLE_INBOX_UNMAILED in the entry that creates its task, so it is mailed once, whichever
 * node or worker fails. Without a worker that sends mail, no tasks pile up. */
#include "node/services/messaging/inbox/inbox.h"

#include "node/services/base/rows.h"
#include "node/services/billing/billing.h"
#include "node/services/messaging/message/message.h"
#include "node/services/messaging/work/work.h"

#define ROWS_MAX 500
#define TASKS_MAX 100
#define TASK_DIGEST 'G' /* enum mail_news of the worker */
#define TASK_MESSAGE 'M'

/* The task's data has the business that wrote, and the customer. */
static bool mail_guest (struct service_call *call, const struct id *id)
{
    struct key key = key_entity (TABLE_CONVERSATION, id);
    struct conversation conversation;
    struct talker guest;
    struct message latest;
    uint8_t data[1 + 2 * ID_SIZE] = {TASK_MESSAGE};
    if (!service_load (call, &key, &conversation_type, &conversation))
        return false;
    const struct key last = message_key (id, conversation.last);
    key = key_pair (TABLE_TALKER, id, &conversation.started_by);
    if (!service_load (call, &key, &talker_type, &guest) || guest.left ||
        !service_load (call, &last, &message_type, &latest) || id_equal (&latest.from, &guest.person))
        return false;
    memcpy (data + 1, latest.from.b, ID_SIZE);
    memcpy (data + 1 + ID_SIZE, guest.person.b, ID_SIZE);
    struct task task = {.kind = TASK_KIND_MAIL,
        .about = conversation.has_booking ? conversation.booking : *id,
        .has_data = true,
        .data = bytes_of (data, sizeof data)};
    key = key_entity (TABLE_PROVIDER, &latest.from);
    return work_add (call, service_exists (call, &key) ? &latest.from : id, &task);
}

/* A business with an address has had a mail about a request or a failed card refund already. */
static bool wants_digest (struct service_call *call, struct inbox_row row)
{
    const struct key key = key_entity (TABLE_PROVIDER, &row.reader);
    struct provider provider;
    struct payment payment;
    if (!service_load (call, &key, &provider_type, &provider) || provider.notify == PROVIDER_NOTIFY_NONE ||
        (provider.notify == PROVIDER_NOTIFY_REQUESTS && row.kind != INBOX_KIND_REQUEST))
        return false;
    bool has_own_mail =
        row.kind == INBOX_KIND_REQUEST ||
        (row.kind == INBOX_KIND_REFUND && payment_load (call, &row.subject, &payment) && payment.way == PAY_WAY_CARD);
    return !(has_own_mail && provider.has_email) && inbox_describe (call, row, &(struct inbox_item){0});
}

static bool mail_business (struct service_call *call, struct inbox_row row)
{
    static const uint8_t data[] = {TASK_DIGEST};
    struct task task = {
        .kind = TASK_KIND_MAIL, .about = row.reader, .has_data = true, .data = bytes_of (data, sizeof data)};
    return wants_digest (call, row) && work_add (call, &row.reader, &task);
}

static bool is_among (const struct id *id, const struct id *ids, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (id_equal (id, &ids[i]))
            return true;
    return false;
}

void inbox_mail_apply (struct service_call *call)
{
    const struct work_mail_inboxes_request *request = call->request;
    struct work_mail_inboxes_reply reply = {0};
    struct id mailed[TASKS_MAX];
    struct key at = {.len = 0};
    if (!work_is_worker (call))
        return;
    bool has_room = work_load_mark (call).tasks + TASKS_MAX <= WORK_TASKS_MAX;
    for (size_t seen = 0, mark = call->arena->used;
         has_room && seen < ROWS_MAX && rows_next (call->state, key_table (TABLE_INBOX_UNMAILED), &at); seen++) {
        struct inbox_row row = {.kind = at.b[1 + 8 + ID_SIZE], .subject = rows_last_id (&at)};
        memcpy (row.reader.b, at.b + 1 + 8, ID_SIZE);
        /* A digest also counts what is not due yet, which so needs no second one. */
        if (!is_among (&row.reader, mailed, reply.tasks)) {
            if (reply.tasks == TASKS_MAX || bytes_get_u64 (at.b + 1) + request->delay_ms > call->time_ms)
                continue;
            if (inbox_index_is_for_guest (row) ? mail_guest (call, &row.subject) : mail_business (call, row))
                mailed[reply.tasks++] = row.reader;
        }
        service_remove (call, &at);
        call->arena->used = mark;
    }
    if (!call->damaged)
        service_reply_ok (call, &work_mail_inboxes_reply_type, &reply);
}

/* The worker asks all the time, and an idle shard should write nothing. */
void inbox_mail_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    (void) prepare;
    (void) logged_body;
    if (work_is_worker (call) && !rows_next (call->state, key_table (TABLE_INBOX_UNMAILED), &(struct key){.len = 0}))
        service_reply_ok (call, &work_mail_inboxes_reply_type, &(struct work_mail_inboxes_reply){0});
}
