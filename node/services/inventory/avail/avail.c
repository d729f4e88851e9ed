#include "node/services/inventory/avail/avail.h"

#include "node/services/booking/reserve/restriction.h"
#include "node/services/inventory/avail/avail_option.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/stock/price.h"
#include "node/services/inventory/stock/sale_window.h"
#include "node/services/inventory/stock/schedule.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/units_join.h"
#include "node/services/inventory/stock/dish.h"
#include "schemas/generated/catalog.h"
#include "schemas/runtime/assert.h"

#define LIST_FREE_DEFAULT 100
#define COMMON_TRIES_MAX 1000

static_assert (LIST_FREE_DEFAULT <= AVAIL_LIST_FREE_REPLY_BUCKETS_COUNT_MAX, "the default is a list that may be given");
static_assert (2 * AVAIL_FIND_COMMON_REQUEST_OFFERS_COUNT_MAX <= COUNTER_DEMANDS_MAX, "each offer may draw on a quota");

/* The head of an offer of this shard; false after refusing. */
static bool open_offer (struct service_call *call, const struct id *offer, const char *field, struct offer_head *head)
{
    maitre_assert (field[0] != '\0');
    if (!service_is_local (call, offer)) {
        service_refuse_field (call, STATUS_UNIMPLEMENTED, "CROSS_SHARD",
            "the offers are on different shards; ask for those of each provider by themselves", field);
        return false;
    }
    if (offer_head_load (call, offer, head))
        return true;
    struct refusal refusal = {.has_field = true, .field = bytes_text (field), .has_offer = true, .offer = *offer};
    service_refuse (call, STATUS_NOT_FOUND, "NO_OFFER", "there is no such offer; check the id", &refusal);
    return false;
}

/* ---- Check */

/* The rows borrow `currency`, which has CURRENCY_TEXT_LEN_MAX bytes. */
static bool check_query (
    struct service_call *call, const struct avail_query *query, uint8_t *currency, struct avail_check_reply *reply)
{
    struct offer_head head;
    uint64_t count = query->has_count ? query->count : 1;
    maitre_assert (count >= 1);
    maitre_assert (count <= COUNTER_RUN_BUCKETS_MAX);
    if (!open_offer (call, &query->offer, "queries.offer", &head))
        return false;
    if (!offer_has_range (&head, query->first, count)) {
        bool ends_outside = offer_has_range (&head, query->first, 1) && head.last < BUCKET_NUMBER_MAX;
        struct refusal refusal = {.has_offer = true,
            .offer = head.offer,
            .has_bucket = true,
            .bucket = ends_outside ? head.last + 1 : query->first};
        service_refuse (call, STATUS_OUT_OF_RANGE, "OUT_OF_RANGE",
            "the offer has no such bucket; ask for one between its first and its last", &refusal);
        return false;
    }
    if (reply->rows_count + count > AVAIL_CHECK_REPLY_ROWS_COUNT_MAX) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "more buckets than one answer holds; ask for fewer, in several calls", "queries.count");
        return false;
    }
    struct counter_bucket *buckets = service_alloc (call, count * sizeof *buckets);
    uint32_t *waiting = service_alloc (call, count * sizeof *waiting);
    counter_read (call, &head, (uint32_t) query->first, (uint32_t) count, buckets);
    counter_waiting_units (call, &head.offer, query->first, count, waiting);
    uint32_t *left = service_alloc (call, count * sizeof *left);
    avail_units_left (call, &head, query->first, count, left);
    uint32_t *claimed = load_claimed (call, &head, (struct range){query->first, query->first + count});
    bool closed = !avail_is_open (call, &head);
    uint64_t first_open = calendar_first_open (call, &head, query->first);
    uint64_t sale_end = sale_window_end (call, &head);
    memcpy (currency, head.currency, sizeof head.currency);
    unsigned decimals = offer_decimals (bytes_of (currency, sizeof head.currency));
    maitre_assert (reply->rows_count + count <= AVAIL_CHECK_REPLY_ROWS_COUNT_MAX);
    maitre_assert (query->first + count - 1 <= head.last);
    struct price_list prices;
    struct hours hours;
    price_list_open (call, &head, &prices);
    hours_open (call, &head, &hours);
    struct restrictions *restrictions = restriction_open (call, &head);
    for (uint64_t i = 0; i < count; i++) {
        bool shut = !hours_is_open (&hours, query->first + i), past = query->first + i < first_open;
        bool early = query->first + i >= sale_end;
        reply->rows[reply->rows_count++] = (struct avail_row){
            .offer = head.offer,
            .bucket = query->first + i,
            .total = buckets[i].total - claimed[i],
            .held = buckets[i].held,
            .confirmed = buckets[i].confirmed,
            .waiting = waiting[i],
            .has_free = true,
            .free = past || closed || early ? 0 : left[i],
            .has_price_minor = head.has_prices,
            .price_minor = head.has_prices ? price_list_at (&prices, query->first + i) : 0,
            .has_shut = shut,
            .shut = shut,
            .has_past = past,
            .past = past,
            .has_not_yet_on_sale = early,
            .not_yet_on_sale = early,
            .has_closed = closed,
            .closed = closed,
            .has_currency = true,
            .currency = bytes_of (currency, sizeof head.currency),
            .has_decimals = true,
            .decimals = decimals,
        };
        restriction_describe (restrictions, &reply->rows[reply->rows_count - 1]);
    }
    return true;
}

void avail_check_read (struct service_call *call)
{
    const struct avail_check_request *request = call->request;
    struct avail_check_reply reply = {0};
    reply.rows = service_alloc (call, AVAIL_CHECK_REPLY_ROWS_COUNT_MAX * sizeof *reply.rows);
    for (size_t i = 0; i < request->queries_count; i++) {
        uint8_t *currency = service_alloc (call, CURRENCY_TEXT_LEN_MAX);
        size_t mark = call->arena->used;
        if (!check_query (call, &request->queries[i], currency, &reply))
            return;
        call->arena->used = mark;
    }
    maitre_assert (reply.rows_count >= request->queries_count);
    maitre_assert (reply.rows_count <= AVAIL_CHECK_REPLY_ROWS_COUNT_MAX);
    service_reply_ok (call, &avail_check_reply_type, &reply);
}

/* ---- ListFree */

/* Leaves out the buckets in which no customer's booking may begin. */
static size_t filter_by_hours (
    struct service_call *call, const struct offer_head *head, uint32_t *buckets, size_t count)
{
    size_t kept = 0;
    struct hours hours;
    hours_open (call, head, &hours);
    struct restrictions *restrictions = restriction_open (call, head);
    for (size_t i = 0; i < count; i++)
        if (hours_is_open (&hours, buckets[i]) && restriction_allows_arrival (restrictions, buckets[i]))
            buckets[kept++] = buckets[i];
    return kept;
}

void avail_list_free_read (struct service_call *call)
{
    const struct avail_list_free_request *request = call->request;
    struct avail_list_free_reply reply = {0};
    struct offer_head head;
    if (!open_offer (call, &request->offer, "offer", &head))
        return;
    size_t limit = request->has_limit ? request->limit : LIST_FREE_DEFAULT;
    maitre_assert (limit >= 1);
    maitre_assert (limit <= AVAIL_LIST_FREE_REPLY_BUCKETS_COUNT_MAX);
    uint32_t quantity = request->has_quantity ? (uint32_t) request->quantity : 1;
    uint32_t *found = service_alloc (call, limit * sizeof *found);
    uint64_t next = UINT64_MAX;
    size_t count = 0;
    uint64_t first = calendar_first_open (call, &head, request->has_first ? request->first : head.first);
    uint64_t sale_end = sale_window_end (call, &head);
    if (sale_end <= head.last)
        head.last = (uint32_t) (sale_end - 1);
    /* What is paused or closed is not free, whatever its counters say. */
    if (avail_is_open (call, &head))
        count = counter_list_free (call, &head, (uint32_t) first,
            request->has_last ? (uint32_t) request->last : head.last, quantity, found, limit, &next);
    count = filter_by_hours (call, &head, found, count);
    maitre_assert (count <= limit);
    maitre_assert (count < 2 || found[0] < found[count - 1]);
    maitre_assert (count == 0 || next > found[count - 1]);
    reply.buckets = service_alloc (call, limit * sizeof *reply.buckets);
    reply.has_free = true;
    reply.free = service_alloc (call, limit * sizeof *reply.free);
    for (size_t i = 0; i < count; i++) {
        reply.buckets[reply.buckets_count] = found[i];
        reply.free[reply.buckets_count] = avail_units_throughout (call, &head, found[i], 1);
        reply.buckets_count += reply.free[reply.buckets_count] >= quantity; /* its resources may be taken */
    }
    reply.free_count = reply.has_free ? reply.buckets_count : 0;
    reply.has_next = next != UINT64_MAX;
    reply.next = reply.has_next ? next : 0;
    service_reply_ok (call, &avail_list_free_reply_type, &reply);
}

/* ---- FindCommon */

struct demands {
    struct counter_demand list[2 * AVAIL_FIND_COMMON_REQUEST_OFFERS_COUNT_MAX];
    size_t count;
    bool open;
    struct offer_head heads[AVAIL_FIND_COMMON_REQUEST_OFFERS_COUNT_MAX]; /* of the offers, without their quotas */
    size_t heads_count;
};

static void demand (struct demands *demands, const struct offer_head *head, uint32_t quantity)
{
    maitre_assert (quantity >= 1);
    demands->open = demands->open && head->state == OFFER_STATE_OPEN;
    for (size_t i = 0; i < demands->count; i++) {
        if (!id_equal (&demands->list[i].head.offer, &head->offer))
            continue;
        demands->list[i].quantity += quantity;
        return;
    }
    maitre_assert (demands->count < sizeof demands->list / sizeof *demands->list);
    demands->list[demands->count++] = (struct counter_demand){.head = *head, .quantity = quantity};
}

/* The largest quantity that a request could have asked for and still have found this run. */
static uint64_t common_free (
    struct service_call *call, const struct demands *demands, uint32_t quantity, uint32_t first, uint32_t count)
{
    uint32_t most = UINT32_MAX;
    for (size_t i = 0; i < demands->count; i++) {
        struct offer_head counter = demands->list[i].head;
        counter.quota = (struct id){0}; /* a quota is a demand of its own */
        uint32_t units = avail_units_throughout (call, &counter, first, count) / (demands->list[i].quantity / quantity);
        most = units < most ? units : most;
    }
    return most;
}

/* restriction_search finds one free unit of each offer. It does not know of tables that are joined or kept for walk-ins,
 * nor of dishes that are sold out. */
static bool needs_second_look (struct service_call *call, const struct demands *demands)
{
    for (const struct counter_demand *one = demands->list; one < demands->list + demands->count; one++) {
        const struct offer_head host = taken_host (call, &one->head);
        if (one->quantity > 1 || units_are_tables (&host) || dish_has_day_limits (call, &one->head))
            return true;
    }
    return false;
}

static bool search_common (struct service_call *call, const struct demands *demands, uint32_t quantity, uint32_t from,
    uint32_t count, uint32_t *first)
{
    struct restriction_query query = {.demands = demands->list,
        .demands_count = demands->count,
        .heads = demands->heads,
        .heads_count = demands->heads_count,
        .count = count};
    for (unsigned tries = 0; tries < COMMON_TRIES_MAX; tries++, from = *first + 1) {
        size_t mark = call->arena->used;
        if (!restriction_search (call, &query, from, first))
            return false;
        call->arena->used = mark;
        if (!needs_second_look (call, demands) || common_free (call, demands, quantity, *first, count) >= quantity)
            return true;
        if (*first == UINT32_MAX)
            break;
    }
    return false;
}

/* Each search goes on where the last one ended. Precondition: the reply has the earliest run. */
static void list_postponements (struct service_call *call, const struct demands *demands, uint32_t quantity,
    uint32_t count, uint64_t end, struct avail_find_common_reply *reply)
{
    const struct avail_find_common_request *request = call->request;
    const struct offer_head *head = &demands->heads[0];
    struct key key = key_entity (TABLE_PROVIDER, &head->provider);
    struct provider provider;
    bool has_zone = service_load (call, &key, &provider_type, &provider) && provider.has_zone;
    uint32_t found = (uint32_t) reply->first;
    reply->postponements = service_alloc (call, request->within_days * sizeof *reply->postponements);
    for (uint64_t days = 0, bucket; days < request->within_days; days++) {
        if (!schedule_postpone (head, has_zone ? &provider.zone : NULL, request->first, days, &bucket) ||
            bucket < found)
            continue;
        if (bucket > UINT32_MAX || bucket + count > end ||
            (bucket > found && !search_common (call, demands, quantity, (uint32_t) bucket, count, &found)))
            break;
        if (bucket == found)
            reply->postponements[reply->postponements_count++] = days;
    }
}

void avail_find_common_read (struct service_call *call)
{
    const struct avail_find_common_request *request = call->request;
    struct avail_find_common_reply reply = {0};
    struct demands demands = {.open = true};
    uint32_t quantity = request->has_quantity ? (uint32_t) request->quantity : 1;
    uint32_t count = request->has_count ? (uint32_t) request->count : 1;
    uint64_t from = request->has_first ? request->first : 0, end = SALE_WINDOW_ENDLESS;
    for (size_t i = 0; i < request->offers_count; i++) {
        struct offer_head head;
        if (!open_offer (call, &request->offers[i], "offers", &head))
            return;
        const struct taken_stocks stocks = taken_stocks (call, &head);
        for (size_t k = 0; k < stocks.count; k++)
            demand (&demands, &stocks.heads[k], quantity);
        demands.open = demands.open && !offer_is_suspended (call, &head.provider);
        demands.heads[demands.heads_count++] = head;
        from = calendar_first_open (call, &head, from);
        end = sale_window_narrow (call, &head, end);
    }
    if (request->has_within_days && (!request->has_first || calendar_bucket_s (&demands.heads[0]) == 0)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "only a date or a time can be postponed by days; give one, or leave within_days out", "within_days");
        return;
    }
    maitre_assert (demands.count >= 1);
    maitre_assert (demands.count <= COUNTER_DEMANDS_MAX);
    uint32_t first = 0;
    reply.found = demands.open && search_common (call, &demands, quantity, (uint32_t) from, count, &first);
    reply.found = reply.found && (uint64_t) first + count <= end;
    maitre_assert (!reply.found || !request->has_first || first >= request->first);
    maitre_assert (!reply.found || first >= demands.list[0].head.first);
    reply.has_first = reply.found;
    reply.first = reply.found ? first : 0;
    reply.has_free = reply.found;
    reply.free = reply.has_free ? common_free (call, &demands, quantity, first, count) : 0;
    reply.has_postponements = request->has_within_days;
    if (reply.has_postponements && reply.found)
        list_postponements (call, &demands, quantity, count, end, &reply);
    service_reply_ok (call, &avail_find_common_reply_type, &reply);
}
