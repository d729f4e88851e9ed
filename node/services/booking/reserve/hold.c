#include "node/services/booking/reserve/hold.h"

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/stock/counter.h"
#include "schemas/runtime/assert.h"

_Static_assert(
    HOLD_EXPIRE_ROWS_MAX *ID_SIZE <= SERVICES_ARENA_BYTES_MIN / 2, "the rows of one entry leave room to expire them");

void hold_limit (struct hold_limits *limits, const struct offer_head *head)
{
    uint64_t usual_ms = head->hold_ttl_ms > 0 ? head->hold_ttl_ms : OFFER_HOLD_TTL_MS_DEFAULT;
    uint64_t most_ms = head->hold_ttl_ms > 0 ? head->hold_ttl_ms : OFFER_HOLD_TTL_MS_MAX;
    limits->usual_ms = usual_ms < limits->usual_ms ? usual_ms : limits->usual_ms;
    limits->most_ms = most_ms < limits->most_ms ? most_ms : limits->most_ms;
    maitre_assert (limits->usual_ms <= limits->most_ms);
}

void hold_limit_answer (struct hold_limits *limits, const struct offer_head *head, uint64_t default_ms)
{
    uint64_t ttl_ms = head->answer_ttl_ms > 0 ? head->answer_ttl_ms : default_ms;
    limits->usual_ms = limits->most_ms = ttl_ms < limits->most_ms ? ttl_ms : limits->most_ms;
}

uint64_t hold_request_most_ms (const struct offer_head *heads, size_t count)
{
    struct hold_limits limits = HOLD_LIMITS_NONE;
    for (size_t i = 0; i < count; i++)
        if (!heads[i].approval)
            hold_limit (&limits, &heads[i]);
    return limits.most_ms;
}

bool hold_shorten (struct service_call *call, struct reservation *held, uint64_t most_ms)
{
    if (!held->has_hold_expires_ms || held->hold_expires_ms <= call->time_ms ||
        held->hold_expires_ms - call->time_ms <= most_ms)
        return false;
    held->hold_expires_ms = call->time_ms + most_ms;
    return true;
}

/* ---- the two indexes */

static struct key due_key (uint64_t expires_ms, const struct id *reservation)
{
    struct key key = key_table (TABLE_HOLD_DUE);
    key_u64 (&key, expires_ms);
    key_id (&key, reservation);
    maitre_assert (key.len == 1 + 8 + ID_SIZE);
    return key;
}

static struct key counter_key (enum table table, const struct id *offer, uint64_t time_ms, const struct id *reservation)
{
    struct key key = key_entity (table, offer);
    key_u64 (&key, time_ms);
    key_id (&key, reservation);
    maitre_assert (key.len == 1 + ID_SIZE + 8 + ID_SIZE);
    return key;
}

static bool waits (const struct reservation *reservation)
{
    return reservation->stage == RESERVE_STAGE_WAITING;
}

static uint64_t due_ms (const struct reservation *reservation)
{
    maitre_assert (waits (reservation) || reservation->state == RESERVE_STATE_HELD);
    return waits (reservation) ? reservation->waits_until_ms : reservation->hold_expires_ms;
}

/* Calls `row` with every row of a held or waiting reservation, those of one counter perhaps more than once. */
static void each_row (struct service_call *call, const struct reservation *reservation,
    void (*row) (struct service_call *call, void *argument, const struct key *key, struct bytes value), void *argument)
{
    maitre_assert (reservation->items_count >= 1 || reservation->has_parts);
    maitre_assert (reservation->items_count <= RESERVATION_ITEMS_COUNT_MAX);
    if (reservation->has_whole)
        return; /* it ends with its whole */
    enum table table = waits (reservation) ? TABLE_COUNTER_WAITING : TABLE_COUNTER_HOLD;
    uint64_t time_ms = waits (reservation) ? reservation->created_ms : reservation->hold_expires_ms;
    struct key key = due_key (due_ms (reservation), &reservation->reservation);
    struct bytes wants = {0};
    row (call, argument, &key, wants);
    if (reservation->has_wanted) {
        key = key_entity (TABLE_WAITING_APART, &reservation->reservation);
        row (call, argument, &key, wants);
    }
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &reservation->items[i].offer, &head)) {
            service_damage (call);
            return;
        }
        key = counter_key (table, &head.offer, time_ms, &reservation->reservation);
        if (waits (reservation))
            wants = counter_waiting_wants (call, reservation, &head.offer);
        row (call, argument, &key, wants);
        if (id_is_zero (&head.quota))
            continue;
        key = counter_key (table, &head.quota, time_ms, &reservation->reservation);
        if (waits (reservation))
            wants = counter_waiting_wants (call, reservation, &head.quota);
        row (call, argument, &key, wants);
    }
}

static void row_put (struct service_call *call, void *argument, const struct key *key, struct bytes value)
{
    (void) argument;
    state_put (call->state, key_of (key), value);
}

static void row_remove (struct service_call *call, void *argument, const struct key *key, struct bytes value)
{
    (void) argument;
    (void) value;
    service_remove (call, key);
}

static void row_recount (struct service_call *call, void *argument, const struct key *key, struct bytes value)
{
    (void) call;
    recount_index_value (argument, key, value);
}

static bool first_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    if (key.len == 1 + 8 + ID_SIZE)
        *(uint64_t *) argument = bytes_get_u64 (key.data + 1);
    return false;
}

/* Somebody who waits for a counter with room is asked at once. */
static bool freed_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    *(uint64_t *) argument = 0;
    return false;
}

uint64_t hold_first_due (struct state *state)
{
    uint64_t first = UINT64_MAX;
    struct key from = key_table (TABLE_COUNTER_FREED), to = from;
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, freed_visit, &first);
    return first == 0 ? first : hold_next_due (state, 0);
}

uint64_t hold_next_due (struct state *state, uint64_t from_ms)
{
    uint64_t first = UINT64_MAX;
    struct key from = key_table (TABLE_HOLD_DUE), to = from;
    key_u64 (&from, from_ms);
    key_after_prefix (&to);
    maitre_assert (bytes_compare (key_of (&from), key_of (&to)) < 0);
    state_scan (state, key_of (&from), key_of (&to), false, first_visit, &first);
    return first;
}

void hold_add (struct service_call *call, const struct reservation *reservation)
{
    each_row (call, reservation, row_put, NULL);
    if (!reservation->has_whole && due_ms (reservation) < call->meta->next_deadline_ms)
        call->meta->next_deadline_ms = due_ms (reservation);
    maitre_assert (reservation->has_whole || call->meta->next_deadline_ms <= due_ms (reservation));
}

void hold_remove (struct service_call *call, const struct reservation *reservation)
{
    each_row (call, reservation, row_remove, NULL);
    if (due_ms (reservation) == call->meta->next_deadline_ms)
        call->meta->next_deadline_ms = hold_first_due (call->state);
}

void hold_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount)
{
    each_row (call, reservation, row_recount, recount);
}

/* ---- expiry */

void hold_expire (struct service_call *call, struct reservation *reservation)
{
    maitre_assert (reservation->state == RESERVE_STATE_HELD);
    static const struct id nobody = {0};
    struct counter_plan *plan = counter_plan_new (call, &reservation->customer);
    if (!reserve_plan_items (call, plan, reservation, -1))
        return;
    counter_plan_commit (plan);
    if (PLANTED (HOLD_EXPIRES_TWICE))
        counter_plan_commit (plan);
    hold_remove (call, reservation);
    reserve_enter (call, reservation, RESERVE_STATE_EXPIRED, &nobody);
    reserve_store (call, reservation);
    maitre_assert (reservation->state == RESERVE_STATE_EXPIRED);
}

struct due {
    struct id *ids;
    size_t count, max;
    bool damaged;
};

static bool due_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    struct due *due = argument;
    if (key.len < 1 + 8 + ID_SIZE) {
        due->damaged = true;
        return false;
    }
    maitre_assert (due->count < due->max);
    memcpy (due->ids[due->count++].b, key.data + key.len - ID_SIZE, ID_SIZE);
    return due->count < due->max;
}

static size_t pages_of (const struct reservation *reservation)
{
    size_t pages = 0;
    for (size_t i = 0; i < reservation->items_count; i++)
        pages += reserve_item_count (&reservation->items[i]) / COUNTER_PAGE_BUCKETS + 2;
    maitre_assert (pages >= 2 * reservation->items_count);
    return pages;
}

/* Expires the holds of the rows in [from, to). */
static void expire_rows (struct service_call *call, const struct key *from, const struct key *to)
{
    static const struct id nobody = {0};
    maitre_assert (bytes_compare (key_of (from), key_of (to)) < 0);
    size_t mark = call->arena->used;
    struct due due = {.max = HOLD_EXPIRE_ROWS_MAX};
    due.ids = service_alloc (call, due.max * sizeof *due.ids);
    state_scan (call->state, key_of (from), key_of (to), false, due_visit, &due);
    if (due.damaged)
        service_damage (call);
    maitre_assert (due.count <= HOLD_EXPIRE_ROWS_MAX);
    size_t pages = 0;
    for (size_t i = 0; i < due.count && pages < HOLD_EXPIRE_PAGES_MAX && !call->damaged; i++) {
        size_t row_mark_used = call->arena->used;
        struct reservation reservation;
        if (!reserve_load (call, &due.ids[i], &reservation) ||
            (reservation.state != RESERVE_STATE_HELD && !waits (&reservation))) {
            service_damage (call);
            break;
        }
        pages += pages_of (&reservation);
        if (waits (&reservation))
            waiting_end (call, &reservation, &nobody);
        else
            hold_expire (call, &reservation);
        maitre_assert (call->damaged || (reservation.state != RESERVE_STATE_HELD && !waits (&reservation)));
        maitre_assert (row_mark_used <= call->arena->used);
        call->arena->used = row_mark_used;
    }
    call->arena->used = mark;
}

void hold_expire_shard (struct service_call *call, uint64_t from_ms, uint64_t cut_ms)
{
    maitre_assert (cut_ms <= call->time_ms);
    if (from_ms > cut_ms)
        return;
    struct key from = key_table (TABLE_HOLD_DUE), to = from;
    key_u64 (&from, from_ms);
    key_u64 (&to, cut_ms);
    key_after_prefix (&to);
    expire_rows (call, &from, &to);
}

void hold_expire_counter (struct service_call *call, const struct id *offer)
{
    maitre_assert (call->index > 0);
    struct key from = key_entity (TABLE_COUNTER_HOLD, offer), to = from;
    key_u64 (&to, call->time_ms);
    key_after_prefix (&to);
    expire_rows (call, &from, &to);
}

bool hold_open_offer (struct service_call *call, const struct id *offer, struct offer_head *head)
{
    if (!offer_head_load (call, offer, head))
        return false;
    maitre_assert (call->index > 0);
    if (call->meta->next_deadline_ms <= call->time_ms) {
        hold_expire_counter (call, offer);
        if (!id_is_zero (&head->quota))
            hold_expire_counter (call, &head->quota);
        /* Whoever waits comes before this call. */
        waiting_serve_counter (call, offer);
        waiting_serve_counter (call, &head->quota);
    }
    return !call->damaged;
}
