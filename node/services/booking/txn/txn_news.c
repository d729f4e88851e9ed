/* The news that a leader owes other shards, and the entry that says they were heard. */
#include "node/services/booking/txn/txn_part.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/messaging/message/message.h"
#include "schemas/generated/log.h"
#include "schemas/runtime/assert.h"

#define NEWS_KEY_BYTES (1 + 4 + 8 + ID_SIZE)
#define NEWS_ARENA_BYTES_LEFT (4 * STATE_VALUE_BYTES_MAX) /* for one more reservation, and the request */

static struct key news_key (uint32_t shard, uint64_t index, const struct id *reservation)
{
    struct key key = key_table (TABLE_NEWS);
    key_u32 (&key, shard);
    key_u64 (&key, index);
    key_id (&key, reservation);
    return key;
}

struct row {
    uint64_t index;
    struct id reservation, other;
};

struct rows {
    struct row row[TXN_FOLLOW_REQUEST_NEWS_COUNT_MAX + 1];
    size_t count, max;
    uint32_t shard; /* of the first */
};

static bool news_visit (void *argument, struct bytes key, struct bytes value)
{
    struct rows *rows = argument;
    if (key.len != NEWS_KEY_BYTES || value.len != ID_SIZE)
        return false; /* the next apply of it says what is wrong */
    if (rows->count == 0)
        rows->shard = bytes_get_u32 (key.data + 1);
    struct row *row = &rows->row[rows->count++];
    row->index = bytes_get_u64 (key.data + 5);
    memcpy (row->reservation.b, key.data + 13, ID_SIZE);
    memcpy (row->other.b, value.data, ID_SIZE);
    return rows->count < rows->max;
}

uint32_t txn_news_shard (struct state *state, uint32_t shard)
{
    static const struct id none = {0};
    struct rows rows = {.max = 1};
    struct key from = news_key (shard, 0, &none), to = key_table (TABLE_NEWS);
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, news_visit, &rows);
    return rows.shard;
}

/* For the whole: a part as its provider has made it. */
static bool describe (struct service_call *call, const struct reservation *part, struct txn_follow_request *request)
{
    struct offer_head *heads = txn_room (call->arena, part->items_count * sizeof *heads);
    for (size_t i = 0; i < part->items_count; i++)
        if (!offer_head_load (call, &part->items[i].offer, &heads[i]))
            return false;
    request->has_part = true;
    reserve_parts_describe (call, part, heads, 0, &request->part); /* the whole knows the attempt */
    struct reservation shown = *part;
    resource_kept_show (call, &shown);
    request->part.has_hours = shown.has_hours;
    request->part.hours = shown.hours;
    request->part.hours_count = shown.hours_count;
    if (request->part.rates_count > RESERVATION_PART_RATES_COUNT_MAX) { /* the total and the mean prices remain */
        request->part.has_rates = false;
        request->part.rates_count = 0;
    }
    return true;
}

/* News that is longer is sent by itself: what a provider has changed or answered, what may not be there, and who waits. */
static bool is_unsure (const struct reservation *reservation, const struct id *other)
{
    const struct reservation_part *part = reserve_parts_find (reservation->parts, reservation->parts_count, other);
    return reservation->state < RESERVE_STATE_RELEASED && part != NULL && part->has_version && part->version == 0;
}

static bool goes_alone (const struct reservation *reservation, const struct id *other)
{
    return (reservation->has_whole && (reservation->state < RESERVE_STATE_RELEASED || reservation->has_answers)) ||
           reservation->stage == RESERVE_STAGE_WAITING || is_unsure (reservation, other);
}

/* False if stored data is corrupt: the next apply says so. */
static bool add_news (struct service_call *call, struct reservation *reservation, const struct id *other,
    struct txn_follow_request *request)
{
    struct txn_news *news = &request->news[request->news_count++];
    bool live = reservation->state < RESERVE_STATE_RELEASED, waits = reservation->stage == RESERVE_STAGE_WAITING;
    *news = txn_news_of (reservation, other);
    news->has_paid = news->paid = !live && reservation->has_whole && txn_has_money (call, reservation);
    news->has_rest = call->rules >= RULES_5 && !reservation->has_whole &&
                     (waits || reserve_parts_find (reservation->parts, reservation->parts_count, other) != NULL);
    if (news->has_rest)
        news->rest = joint_rest (call, reservation, other);
    if (reserve_parts_asks_elsewhere (call, reservation) &&
        reserve_parts_shard_of (call, other) == reserve_parts_shard_of (call, &reservation->replaces)) {
        news->has_replaces = news->has_requester = true;
        news->replaces = reservation->replaces;
        news->requester = reservation->customer;
    }
    if (waits)
        txn_queue_describe (call, reservation, request);
    if (is_unsure (reservation, other)) {
        news->has_customer = request->has_part = true;
        news->customer = reservation->customer;
        request->part = *reserve_parts_find (reservation->parts, reservation->parts_count, other);
    }
    if (!reservation->has_whole)
        return true;
    request->has_answers = reservation->has_answers;
    request->answers = reservation->answers;
    request->answers_count = reservation->answers_count;
    if (live)
        stay_upgrade (call, reservation);
    return !live || describe (call, reservation, request);
}

bool txn_news (const struct services_config *config, struct state *state, uint32_t shard, struct txn_place *place,
    uint64_t *heard, uint32_t *told, struct arena *arena, struct txn_ask *ask)
{
    struct key from = news_key (shard, place->index, &place->reservation), to = key_table (TABLE_NEWS);
    struct rows *rows = txn_room (arena, sizeof *rows);
    struct txn_follow_request request = {
        .news = txn_room (arena, TXN_FOLLOW_REQUEST_NEWS_COUNT_MAX * sizeof (struct txn_news))};
    key_bytes (&from, BYTES_LITERAL ("\0"));
    key_u32 (&to, shard);
    key_after_prefix (&to);
    rows->count = 0;
    rows->max = TXN_FOLLOW_REQUEST_NEWS_COUNT_MAX + 1;
    state_scan (state, key_of (&from), key_of (&to), false, news_visit, rows);
    if (rows->count == 0)
        return false;
    struct service_call call = {.config = config, .state = state, .arena = arena, .rules = services_rules (state)};
    size_t count = rows->count < rows->max ? rows->count : rows->max - 1;
    for (size_t i = 0; i < count; i++) {
        struct reservation reservation;
        struct key key = key_entity (TABLE_RESERVATION, &rows->row[i].reservation);
        if (request.news_count > 0 && arena->size - arena->used < NEWS_ARENA_BYTES_LEFT) {
            count = i; /* news borrow from their reservations, which may be large: the rest goes in the next batch */
            break;
        }
        const struct row *row = &rows->row[i];
        bool is_booking = service_load (&call, &key, &reservation_type, &reservation) && reservation.history_count > 0;
        if (!is_booking && !message_is_pair (&row->reservation))
            continue;
        if (!is_booking || goes_alone (&reservation, &row->other))
            count = request.news_count > 0 ? i : i + 1;
        if (i == count)
            break;
        if (!is_booking) {
            request.news[request.news_count++] = (struct txn_news){.to = row->other, .from = row->reservation};
            request.has_message = message_booking_load (&call, &row->reservation, &row->other, &request.message);
        } else if (!add_news (&call, &reservation, &row->other, &request)) {
            return false;
        }
    }
    if (request.news_count == 0)
        return false; /* damaged: the next apply says so */
    const struct row *last = &rows->row[count - 1];
    *place = (struct txn_place){last->index, last->reservation};
    *told = (uint32_t) count;
    *heard = count < rows->count && rows->row[count].index == last->index ? last->index - 1 : last->index;
    *ask = (struct txn_ask){.shard = shard,
        .method = METHOD_NUMBER_TXN_FOLLOW,
        .body = txn_encode (arena, &txn_follow_request_type, &request)};
    return true;
}

/* ---- heard */

enum status txn_encode_followed (
    uint32_t shard, uint64_t index, uint64_t time_ms, uint8_t *out, size_t out_size, size_t *out_len)
{
    maitre_assert (shard <= UINT16_MAX && index >> 48 == 0);
    struct log_entry entry = {
        .kind = LOG_KIND_FOLLOWED, .time_ms = time_ms, .has_cut = true, .cut = (uint64_t) shard << 48 | index};
    return codec_encode (&log_entry_type, &entry, out, out_size, out_len);
}

struct heard {
    struct key keys[TXN_ROWS_MAX];
    size_t count;
};

static bool heard_visit (void *argument, struct bytes key, struct bytes value)
{
    struct heard *heard = argument;
    (void) value;
    heard->keys[heard->count].len = 0;
    key_bytes (&heard->keys[heard->count++], key);
    return heard->count < TXN_ROWS_MAX;
}

void txn_followed (struct service_call *call, uint64_t cut)
{
    struct heard *heard = service_alloc (call, sizeof *heard);
    struct key from = key_table (TABLE_NEWS), to = from;
    heard->count = 0;
    key_u32 (&from, (uint32_t) (cut >> 48));
    key_u32 (&to, (uint32_t) (cut >> 48));
    key_u64 (&to, cut & ((UINT64_C (1) << 48) - 1));
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, heard_visit, heard);
    for (size_t i = 0; i < heard->count; i++)
        service_remove (call, &heard->keys[i]);
}
