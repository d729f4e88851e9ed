/* Is something sold out, or only as long as another shard has not decided? */
#include "node/services/inventory/stock/counter.h"

#include "node/services/inventory/stock/taken.h"
#include "schemas/generated/txn.h"
#include "schemas/runtime/assert.h"

#define ROWS_MAX 256 /* undecided ones that are looked at; more of them are a doubt by themselves */

struct rows {
    struct id ids[ROWS_MAX];
    size_t count;
};

static bool gather (void *argument, struct bytes key, struct bytes value)
{
    struct rows *rows = argument;
    (void) value;
    if (rows->count < ROWS_MAX && key_read_id (key, 1, &rows->ids[rows->count]))
        rows->count++;
    return rows->count < ROWS_MAX;
}

static bool has_units (
    struct service_call *call, const struct reservation *part, const struct counter_shortage *shortage)
{
    for (size_t i = 0; i < part->items_count; i++) {
        const struct reserve_item *item = &part->items[i];
        struct offer_head head;
        if (!offer_head_load (call, &item->offer, &head) || !taken_from (&head, &shortage->offer))
            continue;
        if (shortage->verdict == COUNTER_USER_LIMIT
                ? id_equal (&part->customer, &shortage->customer)
                : shortage->bucket >= item->first &&
                      shortage->bucket - item->first < (item->has_count ? item->count : 1))
            return true;
    }
    return false;
}

bool counter_in_doubt (struct service_call *call, const struct counter_shortage *shortage)
{
    if (call->index == 0 || shortage->verdict == COUNTER_OUT_OF_RANGE || PLANTED (TXN_DOUBT_REFUSES))
        return false;
    size_t mark = call->arena->used;
    struct rows *rows = service_alloc (call, sizeof *rows);
    struct key from = key_table (TABLE_PREPARED), to = from;
    rows->count = 0;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, gather, rows);
    bool doubt = rows->count == ROWS_MAX, older = false;
    for (size_t i = 0; i < rows->count; i++) {
        struct txn_prepared row;
        size_t row_mark = call->arena->used;
        struct key key = key_entity (TABLE_PREPARED, &rows->ids[i]);
        if (service_load (call, &key, &txn_prepared_type, &row) && has_units (call, &row.part, shortage)) {
            doubt = true;
            older = older || (call->order != NULL && !PLANTED (TXN_NOBODY_GIVES_WAY) &&
                                 id_compare (&row.request_id, call->order) < 0);
        }
        call->arena->used = row_mark;
    }
    call->arena->used = mark;
    if (!doubt)
        return false;
    call->in_doubt = true;
    service_refuse (call, STATUS_ABORTED, older ? "GIVE_WAY" : "IN_DOUBT",
        "the last units are being booked together with something else, which is not decided yet; send the same request "
        "id again",
        NULL);
    call->reply->retry_after_ms = 5;
    return true;
}
