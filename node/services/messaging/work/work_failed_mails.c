/* work.FailedMails: the mails about one booking or order that did not go out. It reads every task of the shard. */
#include "node/services/base/rights.h"
#include "node/services/messaging/work/work.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"

struct failure {
    struct id task, about;
};

struct search {
    struct service_call *call;
    struct failure *found; /* the provider's failed mails */
    size_t count;
};

static bool visit (void *argument, struct bytes key, struct bytes value)
{
    struct search *search = argument;
    const struct work_failed_mails_request *request = search->call->request;
    size_t mark = search->call->arena->used;
    struct task task;
    (void) key;
    if (!service_read_value (search->call, value, &task_type, &task))
        return false;
    if (task.kind == TASK_KIND_MAIL && (task.dead || task.attempts > 0) &&
        id_equal (&task.provider, &request->provider))
        search->found[search->count++] = (struct failure){task.task, task.about};
    search->call->arena->used = mark;
    return search->count < WORK_TASKS_MAX;
}

/* When the guest's address was last replaced, or 0. */
static uint64_t readdressed_ms (struct service_call *call, const struct id *about)
{
    struct key booked = key_entity (TABLE_RESERVATION, about), ordered = key_entity (TABLE_ORDER, about);
    struct reservation reservation;
    struct order order;
    if (service_load (call, &booked, &reservation_type, &reservation))
        return reservation.readdressed_ms;
    return service_load (call, &ordered, &order_type, &order) ? order.readdressed_ms : 0;
}

/* Adds the tasks of one table, from `since_ms` on. A receipt's task is about its payment. */
static void collect (struct search search, enum table table, uint64_t since_ms, struct work_failed_mails_reply *reply)
{
    struct service_call *call = search.call;
    const struct work_failed_mails_request *request = call->request;
    struct key from = key_table (table), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, visit, &search);
    while (search.count > 0) {
        const struct failure *failure = &search.found[--search.count];
        struct key key = key_entity (table, &failure->task),
                   payment = key_pair (TABLE_PAYMENT_OF, &request->about, &failure->about);
        if (id_time_ms (&failure->task) < since_ms ||
            (!id_equal (&failure->about, &request->about) && !service_exists (call, &payment)))
            continue;
        if (++reply->total <= WORK_FAILED_MAILS_REPLY_TASKS_COUNT_MAX)
            reply->tasks_count += service_load (call, &key, &task_type, &reply->tasks[reply->tasks_count]);
    }
}

void work_failed_mails_read (struct service_call *call)
{
    const struct work_failed_mails_request *request = call->request;
    if (!rights_may (call, &request->provider, RIGHT_BOOKINGS)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "this is for the provider's desk, and for operators; name a provider of yours", "provider");
        return;
    }
    const struct search search = {.call = call, .found = service_alloc (call, WORK_TASKS_MAX * sizeof *search.found)};
    struct work_failed_mails_reply reply = {
        .tasks = service_alloc (call, WORK_FAILED_MAILS_REPLY_TASKS_COUNT_MAX * sizeof *reply.tasks)};
    collect (search, TABLE_TASK_DEAD, readdressed_ms (call, &request->about), &reply);
    collect (search, TABLE_TASK, 0, &reply);
    if (!call->damaged)
        service_reply_ok (call, &work_failed_mails_reply_type, &reply);
}
