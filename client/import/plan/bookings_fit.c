/* Finds the bookings that do not fit, before any is made. A quote says whether the cluster would take one booking by
 * itself. Whether the file's bookings fit beside each other is counted here, in the order of the rows. */
#include <stdlib.h>

#include "client/import/plan/bookings.h"

#define WINDOW 32
#define CHUNK 256 /* buckets whose counts are read together */
#define CHUNKS_MAX 20000

struct fitting {
    struct job *job;
    struct booking *bookings;
    struct reserve_create_request request;
    struct reserve_item item;
    bool has_earlier_starts; /* the first days have been moved back */
    json_t *chunk_of;
    int64_t **chunks;
    size_t chunks_count;
};

bool bookings_needs_earlier_start (const struct booking *booking)
{
    const struct offer *offer = booking->offer;
    uint64_t first_day = offer->first_bucket * bookings_bucket_s (offer) / ZONE_DAY_S;
    return booking->item.first < offer->first_bucket && first_day <= booking->business->today &&
           !offer->policy.sell_past;
}

/* A stay before the offer's first day is tried on that day. */
static const void *quote_request (void *user, size_t index)
{
    struct fitting *fitting = user;
    const struct booking *booking = &fitting->bookings[index];
    if (!booking->creates || booking->is_quoted)
        return NULL;
    fitting->request = bookings_request (booking, &fitting->item);
    if (bookings_needs_earlier_start (booking) && !fitting->has_earlier_starts)
        fitting->item.first = booking->offer->first_bucket;
    return &fitting->request;
}

static void take_quote (void *user, size_t index, const struct maitre_reply *reply)
{
    struct fitting *fitting = user;
    struct job *job = fitting->job;
    struct booking *booking = &fitting->bookings[index];
    if (strcmp (reply->reason, "EXISTS") == 0) { /* it was moved to earlier dates than the list covered */
        booking->is_there = true;
        bookings_refuse (job, booking,
            "its reference is booked here with other dates; move it at the desk, or if it is new, give it another "
            "reference");
    } else if (reply->status != MAITRE_OK) {
        if (!bookings_needs_earlier_start (booking) || strcmp (reply->reason, "SOLD_OUT") != 0)
            booking->refusal = pool_format (&job->pool, "%s", reply->message);
    } else {
        struct reserve_quote_reply *quote = calls_decode (job, METHOD_NUMBER_RESERVE_QUOTE, reply);
        booking->is_quoted = true;
        if (quote != NULL && booking->has_total && quote->total_minor > booking->total_minor)
            bookings_take_extras (job, booking, quote->total_minor - booking->total_minor);
        free (quote);
    }
}

static int64_t *read_chunk (struct job *job, const struct offer *offer, uint64_t start)
{
    int64_t *free_units = pool_alloc (&job->pool, CHUNK * sizeof *free_units);
    uint64_t first = start > offer->first_bucket ? start : offer->first_bucket;
    uint64_t end = start + CHUNK <= offer->last_bucket ? start + CHUNK : offer->last_bucket + 1;
    for (size_t i = 0; i < CHUNK; i++)
        free_units[i] = (int64_t) (offer->capacity + offer->policy.overbooking);
    if (first >= end)
        return free_units;
    struct avail_query query = {.offer = offer->offer, .first = first, .has_count = true, .count = end - first};
    struct avail_check_reply *reply = calls_ask (
        job, METHOD_NUMBER_AVAIL_CHECK, &(struct avail_check_request){.queries = &query, .queries_count = 1});
    for (size_t i = 0; reply != NULL && i < reply->rows_count; i++) {
        const struct avail_row *row = &reply->rows[i];
        if (row->bucket >= first && row->bucket < end)
            free_units[row->bucket - start] = (int64_t) row->total - (int64_t) (row->held + row->confirmed);
    }
    free (reply);
    return free_units;
}

/* NULL ends the import. */
static int64_t *free_at (struct fitting *fitting, const struct offer *offer, uint64_t bucket)
{
    char key[ID_TEXT_LEN + 24];
    id_format (&offer->offer, key);
    snprintf (key + ID_TEXT_LEN, sizeof key - ID_TEXT_LEN, "%llu", (unsigned long long) (bucket / CHUNK));
    size_t index = map_get (fitting->chunk_of, key);
    if (index == SIZE_MAX) {
        if (fitting->chunks_count == CHUNKS_MAX) {
            report_refuse (fitting->job, IMPORT_BAD_FILE,
                "the bookings are spread over too many years and offers; split the file");
            return NULL;
        }
        index = fitting->chunks_count++;
        fitting->chunks = pool_grow (&fitting->job->pool, fitting->chunks, index, sizeof *fitting->chunks);
        fitting->chunks[index] = read_chunk (fitting->job, offer, bucket / CHUNK * CHUNK);
        map_set (fitting->chunk_of, key, index);
    }
    return &fitting->chunks[index][bucket % CHUNK];
}

/* Returns the first bucket that has too few units, or UINT64_MAX. With `takes`, it counts them as taken. */
static uint64_t walk (struct fitting *fitting, const struct offer *offer, const struct reserve_item *item, bool takes)
{
    int64_t *left = NULL;
    for (uint64_t bucket = item->first; offer != NULL && bucket < item->first + item->count; bucket++) {
        left = left != NULL && bucket % CHUNK != 0 ? left + 1 : free_at (fitting, offer, bucket);
        if (left == NULL || *left < (int64_t) item->quantity)
            return bucket;
        *left -= takes ? (int64_t) item->quantity : 0;
    }
    return UINT64_MAX;
}

/* False after refusing the booking. */
static bool is_in_range (struct job *job, struct booking *booking, const struct offer *offer, bool may_start_earlier)
{
    const struct reserve_item *item = &booking->item;
    if ((item->first >= offer->first_bucket || may_start_earlier) &&
        item->first + item->count - 1 <= offer->last_bucket)
        return true;
    bookings_refuse (job, booking,
        pool_format (&job->pool, "%.*s is on sale only from %s to %s; change its dates first", (int) offer->name.len,
            (const char *) offer->name.data, bookings_show_bucket (job, booking, offer->first_bucket),
            bookings_show_bucket (job, booking, offer->last_bucket)));
    return false;
}

static void count_booking (struct fitting *fitting, struct booking *booking)
{
    struct job *job = fitting->job;
    const struct offer *offer = booking->offer;
    const struct offer *quota = offer->has_quota ? business_offer_by_id (booking->business, &offer->quota) : NULL;
    const struct reserve_item *item = &booking->item;
    const char *name = pool_copy (&job->pool, offer->name.data, offer->name.len);
    if (!is_in_range (job, booking, offer, bookings_needs_earlier_start (booking)) ||
        (quota != NULL && !is_in_range (job, booking, quota, false)))
        return;
    uint64_t full = walk (fitting, offer, item, false);
    full = full != UINT64_MAX ? full : walk (fitting, quota, item, false);
    if (full != UINT64_MAX) {
        bookings_refuse (job, booking,
            pool_format (&job->pool, "%s is fully booked on %s", name, bookings_show_bucket (job, booking, full)));
    } else if (booking->refusal != NULL) {
        bookings_refuse (job, booking, booking->refusal);
    } else {
        walk (fitting, offer, item, true);
        walk (fitting, quota, item, true);
    }
}

void bookings_quote_rest (struct job *job, struct booking *bookings, size_t count)
{
    struct fitting fitting = {.job = job, .bookings = bookings, .has_earlier_starts = true};
    calls_run (
        job, &(struct calls_batch){METHOD_NUMBER_RESERVE_QUOTE, count, WINDOW, quote_request, take_quote, &fitting});
}

void bookings_fit (struct job *job, struct booking *bookings, size_t count)
{
    struct fitting fitting = {.job = job, .bookings = bookings, .chunk_of = map_new (job)};
    calls_run (
        job, &(struct calls_batch){METHOD_NUMBER_RESERVE_QUOTE, count, WINDOW, quote_request, take_quote, &fitting});
    for (size_t i = 0; i < count && job_goes_on (job); i++)
        if (bookings[i].creates)
            count_booking (&fitting, &bookings[i]);
}
