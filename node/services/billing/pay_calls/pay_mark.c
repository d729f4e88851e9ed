/* pay.SaveMark and pay.ListMarks: the accounts at the card processor whose events the worker reads, and how far it has read.
 * An account stays listed when its provider changes to another one, because its payments can still be disputed. */
#include "node/services/billing/pay_calls/pay.h"

#define MARKS_MAX 10000
#define EVENTS_KEPT_MS (UINT64_C (30) * 86400000) /* by Stripe */

static struct key mark_key (struct bytes account)
{
    struct key key = key_table (TABLE_CARD_MARK);
    key_bytes (&key, account);
    return key;
}

static void scan_from (struct service_call *call, const struct key *from, state_visit *visit, void *argument)
{
    struct key to = key_table (TABLE_CARD_MARK);
    key_after_prefix (&to);
    state_scan (call->state, key_of (from), key_of (&to), false, visit, argument);
}

static bool count_visit (void *argument, struct bytes key, struct bytes value)
{
    size_t *count = argument;
    (void) key;
    (void) value;
    return ++*count < MARKS_MAX;
}

static bool check_new (struct service_call *call, struct bytes account)
{
    struct key first = key_table (TABLE_CARD_MARK);
    size_t count = 0;
    scan_from (call, &first, count_visit, &count);
    if (!pay_card_account_is_valid (account) && !bytes_equal (account, BYTES_LITERAL ("own")))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ACCOUNT",
            "this names no Stripe account; give its id, which begins with acct_, or own", "account");
    else if (count == MARKS_MAX)
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_ACCOUNTS",
            "the events of too many Stripe accounts are read; remove the mark of one that is no longer used",
            &(struct refusal){.has_limit = true, .limit = MARKS_MAX});
    return !call->answered;
}

/* The latest rewind, which takes effect on a mark when that is read. */
static struct card_mark load_rewind (struct service_call *call)
{
    const struct key key = key_table (TABLE_CARD_REWIND);
    struct card_mark rewind;
    return service_load (call, &key, &card_mark_type, &rewind) ? rewind : (struct card_mark){0};
}

static void apply_rewind (const struct card_mark *rewind, struct card_mark *mark)
{
    if (mark->rewound_ms >= rewind->rewound_ms)
        return;
    mark->has_rewound_ms = true;
    mark->rewound_ms = rewind->rewound_ms;
    mark->read_ms = rewind->read_ms < mark->read_ms ? rewind->read_ms : mark->read_ms;
}

void pay_marks_rewind (struct service_call *call, uint64_t since_ms)
{
    const struct key key = key_table (TABLE_CARD_REWIND);
    const struct card_mark earlier = load_rewind (call); /* some account may not have been read since */
    bool still_counts = earlier.has_rewound_ms && call->time_ms < earlier.rewound_ms + EVENTS_KEPT_MS;
    service_store (call, &key, &card_mark_type,
        &(struct card_mark){.account = BYTES_LITERAL ("own"),
            .read_ms = still_counts && earlier.read_ms < since_ms ? earlier.read_ms : since_ms,
            .has_rewound_ms = true,
            .rewound_ms = call->time_ms});
}

void pay_save_mark_apply (struct service_call *call)
{
    const struct pay_save_mark_request *request = call->request;
    struct key key = mark_key (request->account);
    struct card_mark mark;
    if (!pay_check_reporter (call))
        return;
    bool exists = service_load (call, &key, &card_mark_type, &mark), removes = request->action == MARK_ACTION_REMOVE;
    if (call->damaged || (!exists && !removes && !check_new (call, request->account)))
        return;
    const struct card_mark rewind = load_rewind (call);
    if (!exists)
        mark = (struct card_mark){.account = request->account, .read_ms = request->read_ms};
    apply_rewind (&rewind, &mark);
    if (request->action == MARK_ACTION_ADVANCE && request->rewound_ms == mark.rewound_ms &&
        request->read_ms > mark.read_ms)
        mark.read_ms = request->read_ms;
    if (!removes)
        service_store (call, &key, &card_mark_type, &mark);
    else if (exists)
        service_remove (call, &key);
    service_reply_ok (call, &card_mark_type, &mark);
}

struct listing {
    struct service_call *call;
    struct pay_list_marks_reply reply;
};

static bool list_visit (void *argument, struct bytes key, struct bytes value)
{
    struct listing *list = argument;
    (void) key;
    list->reply.more = list->reply.marks_count == PAY_LIST_MARKS_REPLY_MARKS_COUNT_MAX;
    return !list->reply.more &&
           service_read_value (list->call, value, &card_mark_type, &list->reply.marks[list->reply.marks_count++]);
}

void pay_list_marks_read (struct service_call *call)
{
    const struct pay_list_marks_request *request = call->request;
    struct listing list = {.call = call};
    struct key from = key_table (TABLE_CARD_MARK);
    if (!pay_check_reporter (call))
        return;
    if (request->has_after) {
        from = mark_key (request->after);
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
    list.reply.marks = service_alloc (call, PAY_LIST_MARKS_REPLY_MARKS_COUNT_MAX * sizeof *list.reply.marks);
    scan_from (call, &from, list_visit, &list);
    const struct card_mark rewind = load_rewind (call);
    for (size_t i = 0; i < list.reply.marks_count && !call->damaged; i++)
        apply_rewind (&rewind, &list.reply.marks[i]);
    if (!call->damaged)
        service_reply_ok (call, &pay_list_marks_reply_type, &list.reply);
}
