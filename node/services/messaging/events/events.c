/* How events leave. */
#include "node/services/messaging/events/events.h"

#include "node/services/base/outcomes/outcomes.h"
#include "schemas/runtime/assert.h"

#define DROP_EVERY_MS 60000 /* events that have come of age leave together, about once a minute */

static_assert (FEED_EVENT_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "an event is a value of the state");
static_assert (FEED_EVENT_PROVIDERS_COUNT_MAX == 2 * RESERVATION_ITEMS_COUNT_MAX, "providers before and after a move");

bool events_load (struct service_call *call, uint64_t seq, struct feed_event *event)
{
    struct key key = event_key (seq);
    return service_load (call, &key, &feed_event_type, event);
}

void events_drop (struct service_call *call, uint64_t cut)
{
    struct service_meta *meta = call->meta;
    maitre_assert (meta->events_first >= 1);
    uint64_t last = cut < meta->events_last ? cut : meta->events_last;
    for (size_t i = 0; i < EVENTS_ROWS_MAX && meta->events_first <= last; i++) {
        struct key key = event_key (meta->events_first++);
        service_remove (call, &key);
    }
    maitre_assert (meta->events_first <= meta->events_last + 1);
}

bool events_forget (struct service_call *call, const struct id *person, uint64_t *next, uint64_t *emptied)
{
    const struct service_meta *meta = call->meta;
    uint64_t seq = *next > meta->events_first ? *next : meta->events_first;
    for (size_t i = 0; i < EVENTS_ROWS_MAX && seq <= meta->events_last && !call->damaged; i++, seq++) {
        size_t mark = call->arena->used;
        struct key key = event_key (seq);
        struct feed_event event;
        if (!events_load (call, seq, &event)) {
            service_damage (call);
            return false;
        }
        bool customer = event.has_customer && id_equal (&event.customer, person);
        bool actor = event.has_actor && id_equal (&event.actor, person);
        event.has_customer = event.has_customer && !customer;
        event.has_actor = event.has_actor && !actor;
        event.has_request = event.has_request && !actor;
        if (customer || actor) {
            service_store (call, &key, &feed_event_type, &event);
            ++*emptied;
        }
        call->arena->used = mark;
    }
    *next = seq;
    return seq > meta->events_last;
}

/* ---- when they leave: the leader's question */

static uint64_t most (const struct services_config *config)
{
    return config->events_max != 0 ? config->events_max : EVENTS_MAX_DEFAULT;
}

static uint64_t ttl_ms (const struct services_config *config)
{
    return config->event_ttl_ms != 0 ? config->event_ttl_ms : EVENTS_TTL_MS_DEFAULT;
}

/* Log time of an event; UINT64_MAX when it is not there or does not read, which the next check says. */
static uint64_t time_of (struct state *state, uint64_t seq)
{
    struct feed_event event;
    uint8_t memory[FEED_EVENT_ARENA_MAX + 64];
    struct arena arena;
    struct bytes stored;
    struct key key = event_key (seq);
    arena_init (&arena, memory, sizeof memory);
    if (!state_get (state, key_of (&key), &stored) ||
        codec_decode (&feed_event_type, stored, CODEC_STRICT, &arena, &event, NULL) != STATUS_OK)
        return UINT64_MAX;
    return event.at_ms;
}

uint64_t events_deadline (const struct services_config *config, struct state *state, const struct service_meta *meta)
{
    uint64_t count = meta->events_last + 1 - meta->events_first;
    if (count == 0)
        return UINT64_MAX;
    if (count > most (config))
        return 0;
    uint64_t at_ms = time_of (state, meta->events_first);
    return at_ms > UINT64_MAX - ttl_ms (config) - DROP_EVERY_MS ? UINT64_MAX : at_ms + ttl_ms (config) + DROP_EVERY_MS;
}

uint64_t events_cut (
    const struct services_config *config, struct state *state, const struct service_meta *meta, uint64_t time_ms)
{
    uint64_t count = meta->events_last + 1 - meta->events_first, cut = meta->events_first - 1;
    maitre_assert (meta->events_first >= 1);
    /* Full: a thirty-second part goes at once, so that not every call costs a second entry. */
    if (count > most (config))
        cut += count - most (config) + most (config) / 32;
    /* Times never go back: the last one of age is found by halves. */
    uint64_t low = cut, high = meta->events_last;
    if (high > meta->events_first - 1 + EVENTS_ROWS_MAX)
        high = meta->events_first - 1 + EVENTS_ROWS_MAX;
    while (low < high) {
        uint64_t middle = low + (high - low + 1) / 2, at_ms = time_of (state, middle);
        if (at_ms <= time_ms && time_ms - at_ms >= ttl_ms (config))
            low = middle;
        else
            high = middle - 1;
    }
    return low;
}
