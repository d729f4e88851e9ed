/* A leader tells other shards of whom there is something here (node/services/accounts/places), from the feed and in its own time.
 *
 * Whom an event concerns waits in `pending` until his shard has answered. Everything before the oldest of them has been told; that is
 * kept by an entry now and then, and the next leader goes on from there. Where the feed does not reach back so far (an upgrade, a
 * restore, a shard that nobody heard for long) the tables are walked first. Nothing here is lost by forgetting it, only said twice.
 */
#include <stdlib.h>

#include "node/shard/shard_tasks.h"
#include "schemas/generated/events.h"
#include "schemas/runtime/placement_hash.h"

#define EVERY_MS 200 /* so long what happens is gathered: nobody waits for it */
#define BUSY_EVERY_MS 400
#define PATIENCE_MS 5000
#define AGAIN_MS 1000 /* after a shard did not answer */
#define EVENTS_A_TURN 500
#define KEEP_EVENTS 500 /* how far it came is kept so often, */
#define KEEP_MS 1000    /* or after so long */
#define RECENT 256      /* who was told lately is not told again: a power of two */
#define PENDING_MAX 512

static_assert (PENDING_MAX > SERVICES_CONCERNED_MAX, "one event's people always fit");

struct shard_pending {
    struct id who;
    uint64_t seq;
    uint32_t shard;
    bool asked;
};

/* The same moment in all shards of a node, which joins their asks (node/calls/asks.c). */
static uint64_t next_round_ms (const struct shard *self)
{
    return shard_next_check_ms (self, shard_is_busy (self) ? BUSY_EVERY_MS : EVERY_MS);
}

static size_t slot_of (const struct id *who)
{
    return bytes_get_u32 (who->b + ID_SIZE - 4) % RECENT;
}

static bool pending_add (struct shard *self, const struct id *who, uint64_t seq)
{
    struct shard_places *places = &self->places;
    uint32_t shard = placement_shard (id_hash (who), self->services.shard_count);
    if (shard == self->shard || id_equal (&places->recent[slot_of (who)], who))
        return false; /* his own shard is always asked */
    for (size_t i = 0; i < places->count; i++)
        if (id_equal (&places->pending[i].who, who))
            return false;
    maitre_assert (places->count < PENDING_MAX);
    places->pending[places->count++] = (struct shard_pending){.who = *who, .seq = seq, .shard = shard};
    return true;
}

/* Where this leadership begins. */
static bool open_places (struct shard *self, uint64_t first, uint64_t last)
{
    struct shard_places *places = &self->places;
    uint64_t told;
    if (places->pending == NULL) {
        places->pending = calloc (PENDING_MAX, sizeof *places->pending);
        places->recent = calloc (RECENT, sizeof *places->recent);
    }
    if (places->pending == NULL || places->recent == NULL)
        return false; /* later */
    bool known = services_told (&self->services, &self->state, &told);
    places->open = true;
    places->kept = told;
    places->kept_ms = self->now_ms;
    places->walking = (!known || told + 1 < first) && !PLANTED (PLACES_TABLES_SKIPPED);
    places->walk = (struct services_walk){0};
    places->next = places->walking ? last + 1 : told + 1;
    return true;
}

/* The feed's next events, or the tables' next people, as far as there is room. */
static void gather (struct shard *self, uint64_t first, uint64_t last)
{
    struct shard_places *places = &self->places;
    struct id who[SERVICES_CONCERNED_MAX];
    size_t count;
    if (places->next < first) { /* what was not told has left the feed */
        places->walking = true;
        places->walk = (struct services_walk){0};
        places->next = last + 1;
    }
    for (unsigned i = 0; i < EVENTS_A_TURN && places->walking && places->count < PENDING_MAX; i++) {
        places->walking = services_somebody (&self->state, &places->walk, who);
        if (places->walking)
            pending_add (self, who, 0);
    }
    for (unsigned i = 0; i < EVENTS_A_TURN && !places->walking && places->next <= last; i++) {
        if (places->count + SERVICES_CONCERNED_MAX > PENDING_MAX)
            return;
        if (!shard_task_concerned (self, who, &count))
            return; /* damage, which the next entry says */
        for (size_t p = 0; p < count; p++)
            pending_add (self, &who[p], places->next);
        places->next++;
    }
}

static bool is_asked (const struct shard_places *places, uint32_t shard)
{
    for (size_t i = 0; i < places->count; i++)
        if (places->pending[i].asked && places->pending[i].shard == shard)
            return true;
    return false;
}

/* The leadership, and who is asked: one question at a time to a shard. */
static uint64_t token_of (const struct shard *self, uint32_t shard)
{
    return (uint64_t) SHARD_ASK_PLACES << 56 | (self->status.term & UINT32_MAX) << 16 | shard;
}

/* One question at a time to a shard, about all who wait for it. */
static void ask (struct shard *self, uint32_t shard)
{
    struct shard_places *places = &self->places;
    struct id who[EVENTS_TELL_REQUEST_PRINCIPALS_COUNT_MAX];
    struct events_tell_request request = {.shard = self->shard, .principals = who};
    for (size_t i = 0; i < places->count && request.principals_count < EVENTS_TELL_REQUEST_PRINCIPALS_COUNT_MAX; i++) {
        if (places->pending[i].shard != shard)
            continue;
        places->pending[i].asked = true;
        if (PLANTED (PLACES_ASKED_IS_TOLD))
            places->pending[i].seq = UINT64_MAX;
        who[request.principals_count++] = places->pending[i].who;
    }
    request.to = who[0];
    size_t len;
    uint8_t *body = output_alloc (&self->output, EVENTS_TELL_REQUEST_ENCODED_MAX);
    enum status status =
        codec_encode (&events_tell_request_type, &request, body, EVENTS_TELL_REQUEST_ENCODED_MAX, &len);
    maitre_assert (status == STATUS_OK);
    output_reserve (&self->asks, &self->asks_size, self->asks_count + 1, sizeof *self->asks);
    self->asks[self->asks_count++] = (struct shard_ask){.token = token_of (self, shard),
        .shard = shard,
        .patience_ms = PATIENCE_MS,
        .method = method_by_number (METHOD_NUMBER_EVENTS_TELL),
        .body = bytes_of (body, len)};
}

/* Everybody whom this event and those before it concern has been told. */
static uint64_t told (const struct shard_places *places)
{
    uint64_t seq = places->next - 1;
    for (size_t i = 0; i < places->count; i++)
        if (places->pending[i].seq <= seq && !PLANTED (PLACES_TOLD_EARLY))
            seq = places->pending[i].seq > 0 ? places->pending[i].seq - 1 : 0;
    return seq;
}

/* Has the next leader go on from here. */
static void keep (struct shard *self)
{
    struct shard_places *places = &self->places;
    uint8_t payload[64];
    size_t len;
    uint64_t seq = told (places), never;
    bool first = !places->walking && places->count == 0 && !services_told (&self->services, &self->state, &never);
    if (!first && (places->walking || seq <= places->kept ||
                      (seq < places->kept + KEEP_EVENTS && self->now_ms < places->kept_ms + KEEP_MS)))
        return;
    uint64_t time_ms = log_time_stamp (&self->log_time, self->now_ms, self->wall_median_ms);
    enum status status = services_encode_told (time_ms, seq, payload, sizeof payload, &len);
    maitre_assert (status == STATUS_OK);
    if (shard_propose (self, bytes_of (payload, len), NULL, NULL) != STATUS_OK)
        return;
    places->kept = seq;
    places->kept_ms = self->now_ms;
}

void shard_places_step (struct shard *self)
{
    struct shard_places *places = &self->places;
    uint64_t first, last;
    if (self->now_ms < places->next_ms)
        return;
    if (!shard_ready (self)) {
        places->next_ms = self->now_ms + EVERY_MS;
        return;
    }
    places->next_ms = UINT64_MAX; /* until something happens */
    if (!services_feed (&self->state, &first, &last) || (!places->open && !open_places (self, first, last)))
        return;
    gather (self, first, last);
    for (size_t i = 0; i < places->count; i++)
        if (!places->pending[i].asked && !is_asked (places, places->pending[i].shard))
            ask (self, places->pending[i].shard);
    keep (self);
    if (places->walking || places->next <= last)
        places->next_ms = shard_next_check_ms (self, EVERY_MS);
    else if (told (places) > places->kept)
        places->next_ms = next_round_ms (self);
}

void shard_places_look (struct shard *self)
{
    uint64_t soon_ms = next_round_ms (self);
    if (self->status.role == RAFT_LEADER && self->shard != 0 && soon_ms < self->places.next_ms)
        self->places.next_ms = soon_ms;
}

void shard_places_answered (struct shard *self, const struct shard_event *event)
{
    struct shard_places *places = &self->places;
    uint32_t shard = (uint32_t) (event->answered.token & UINT16_MAX);
    enum status status = event->answered.status;
    size_t left = 0;
    if (event->answered.token != token_of (self, shard) || !places->open)
        return; /* of an earlier leadership */
    for (size_t i = 0; i < places->count; i++) {
        struct shard_pending *pending = &places->pending[i];
        bool heard = pending->asked && pending->shard == shard;
        if (heard && (status == STATUS_OK || PLANTED (PLACES_REFUSAL_HEARD))) {
            places->recent[slot_of (&pending->who)] = pending->who;
            continue;
        }
        pending->asked = pending->asked && !heard;
        places->pending[left++] = *pending;
    }
    places->count = left;
    uint64_t next_ms = status == STATUS_OK ? next_round_ms (self) : self->now_ms + AGAIN_MS;
    if (next_ms < places->next_ms)
        places->next_ms = next_ms;
}

void shard_places_close (struct shard *self)
{
    free (self->places.pending);
    free (self->places.recent);
    self->places = (struct shard_places){.next_ms = UINT64_MAX};
}
