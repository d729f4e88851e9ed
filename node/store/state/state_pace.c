#include "node/store/state/state_pace.h"

#include <time.h>

#include "node/store/state/state_internal.h"

#define SLICE_BYTES ((size_t) 256 * 1024) /* a millisecond or two of work */
#define SECOND_NS UINT64_C (1000000000)
#define WRITE_BACK_PAUSE_NS_MAX (SECOND_NS / 5)

size_t state_pace_bytes_per_s (int files, int trigger)
{
    if (files <= trigger)
        return STATE_PACE_BYTES_PER_S_MIN;
    if (files / STATE_PACE_FACTOR_MAX >= trigger)
        return STATE_PACE_BYTES_PER_S_MIN * STATE_PACE_FACTOR_MAX;
    return (size_t) ((uint64_t) STATE_PACE_BYTES_PER_S_MIN * (uint64_t) files / (uint64_t) trigger);
}

static uint64_t now_ns (void)
{
    struct timespec now;
    clock_gettime (CLOCK_MONOTONIC, &now);
    return (uint64_t) now.tv_sec * SECOND_NS + (uint64_t) now.tv_nsec;
}

static void sleep_ns (uint64_t ns)
{
    nanosleep (&(struct timespec){.tv_sec = (time_t) (ns / SECOND_NS), .tv_nsec = (long) (ns % SECOND_NS)}, NULL);
}

void state_pace_write_back (size_t bytes)
{
    uint64_t ns = bytes * SECOND_NS / STATE_PACE_WRITE_BACK_BYTES_PER_S;
    sleep_ns (ns < WRITE_BACK_PAUSE_NS_MAX ? ns : WRITE_BACK_PAUSE_NS_MAX);
}

/* A slice that was late earns no credit, so no burst follows a pause. */
static void pace (struct database *state, size_t bytes)
{
    static thread_local uint64_t slice_bytes, slice_begun_ns;
    slice_bytes += bytes;
    if (slice_bytes < SLICE_BYTES)
        return;
    uint64_t due_ns = slice_begun_ns + slice_bytes * SECOND_NS / atomic_load (&state->pace_bytes_per_s);
    uint64_t at_ns = now_ns ();
    if (at_ns < due_ns)
        sleep_ns (due_ns - at_ns);
    slice_begun_ns = at_ns < due_ns ? due_ns : at_ns;
    slice_bytes = 0;
}

/* Returns whether the row is removed. */
static unsigned char filter_row (void *state, int level, const char *key, size_t key_len, const char *value,
    size_t value_len, char **new_value, size_t *new_value_len, unsigned char *changed)
{
    (void) level;
    (void) key;
    (void) value;
    *new_value = NULL;
    *new_value_len = 0;
    *changed = false;
    pace (state, key_len + value_len);
    return false;
}

static const char *filter_name (void *state)
{
    (void) state;
    return "maitred.pace";
}

static void filter_destroy (void *state)
{
    (void) state; /* it belongs to the store */
}

void state_pace_init (struct store *store)
{
    struct database *state = &store->state;
    atomic_store (&state->pace_bytes_per_s, STATE_PACE_BYTES_PER_S_MIN);
    state->pace = rocksdb_compactionfilter_create (state, filter_destroy, filter_row, filter_name);
    rocksdb_options_set_compaction_filter (state->options, state->pace);
}

void state_pace_update (struct store *store)
{
    struct database *state = &store->state;
    int trigger = rocksdb_options_get_level0_file_num_compaction_trigger (state->options);
    atomic_store (&state->pace_bytes_per_s, state_pace_bytes_per_s (database_level0_files (state), trigger));
}
