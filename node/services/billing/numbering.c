#include "node/services/billing/numbering.h"

#define EPOCH_MS UINT64_C (1767225600000) /* 2026-01-01, which keeps the numbers short */
#define NUMBERS_PER_S 10
#define WRONG_CLOCK_STEP 1000000
#define PENDING 0

static struct key series_key (uint64_t first)
{
    struct key key = key_table (TABLE_NUMBER_SERIES);
    key_u64 (&key, first);
    return key;
}

static bool series_exists (struct service_call *call, uint64_t first)
{
    struct key key = series_key (first);
    return service_exists (call, &key);
}

/* 0 for the original series. */
static uint64_t newest_series (struct service_call *call)
{
    return service_last_number (call, key_table (TABLE_NUMBER_SERIES));
}

struct numbering numbering_of (struct service_call *call, enum table table, const struct id *provider)
{
    return (struct numbering){
        .call = call, .prefix = key_entity (table, provider), .has_gaps = newest_series (call) > 0};
}

static bool take_number (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    *(uint64_t *) argument = bytes_get_u64 (key.data + key.len - 8);
    return false;
}

uint64_t numbering_seek (const struct numbering *series, uint64_t number)
{
    struct key from = series->prefix, to = from;
    uint64_t found = number;
    key_u64 (&from, number);
    if (!series->has_gaps || service_exists (series->call, &from))
        return number;
    key_after_prefix (&to);
    state_scan (series->call->state, key_of (&from), key_of (&to), false, take_number, &found);
    return series_exists (series->call, found) ? found : number;
}

uint64_t numbering_next_number (struct service_call *call, uint64_t last)
{
    uint64_t first = newest_series (call);
    if (series_exists (call, PENDING)) {
        uint64_t by_time = call->time_ms > EPOCH_MS ? (call->time_ms - EPOCH_MS) / 1000 * NUMBERS_PER_S + 1 : 0;
        first = by_time > first ? by_time : first + WRONG_CLOCK_STEP;
        struct key pending = series_key (PENDING), begun = series_key (first);
        service_remove (call, &pending);
        service_mark (call, &begun);
    }
    return last < first ? first : last + 1;
}

void numbering_restart (struct service_call *call)
{
    struct key key = series_key (PENDING);
    service_mark (call, &key);
}

bool numbering_was_restored (struct service_call *call)
{
    return newest_series (call) > 0 || series_exists (call, PENDING);
}
