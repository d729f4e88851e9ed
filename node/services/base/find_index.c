#include "node/services/base/find_index.h"

#include <stdlib.h>

#include "node/services/base/keys.h"

#define RECENT_CHANGES 256
#define SEARCHED_BLOCKS_MAX 256

struct range_of_block {
    struct id low, high;
    uint64_t generation;
    struct find_block *block;
};

struct change {
    struct id reservation;
    uint64_t generation;
};

struct find_provider {
    uint32_t shard;
    struct id provider;
    uint64_t used;
    struct range_of_block *ranges; /* descending */
    size_t count, capacity;
    uint64_t known_since; /* `recent` has all of the shard's changes after this generation */
    size_t changes;
    struct change recent[RECENT_CHANGES];
};

static struct find_provider *provider_of (const struct find_index *self, const struct id *provider)
{
    for (size_t i = 0; i < self->count; i++)
        if (id_equal (&self->providers[i]->provider, provider))
            return self->providers[i];
    return NULL;
}

static void drop_provider (struct find_index *self, size_t at)
{
    struct find_provider *own = self->providers[at];
    for (size_t i = 0; i < own->count; i++)
        free (own->ranges[i].block);
    self->blocks -= own->count;
    self->providers[at] = self->providers[--self->count];
    free (own->ranges);
    free (own);
}

static void drop_least_used (struct find_index *self)
{
    size_t least = 0;
    for (size_t i = 1; i < self->count; i++)
        least = self->providers[i]->used < self->providers[least]->used ? i : least;
    drop_provider (self, least);
}

void find_index_forget (struct find_index *self, uint32_t shard)
{
    for (size_t i = self->count; i-- > 0;)
        if (self->providers[i]->shard == shard)
            drop_provider (self, i);
}

void find_index_watch (struct find_index *self, uint32_t shard, const struct id *provider)
{
    struct find_provider *own = provider_of (self, provider) == NULL ? calloc (1, sizeof *own) : NULL;
    if (own == NULL)
        return;
    if (self->count == FIND_INDEX_PROVIDERS)
        drop_least_used (self);
    own->shard = shard;
    own->provider = *provider;
    own->used = ++self->uses;
    own->known_since = self->generation;
    self->providers[self->count++] = own;
}

/* The first range that begins below the id, or with `or_at` at it. */
static size_t first_below (const struct find_provider *own, const struct id *id, bool or_at)
{
    size_t begin = 0, end = own->count;
    while (begin < end) {
        size_t middle = (begin + end) / 2;
        int order = id_compare (&own->ranges[middle].low, id);
        if (order < 0 || (order == 0 && or_at))
            end = middle;
        else
            begin = middle + 1;
    }
    return begin;
}

static bool has_id (const struct find_ids *all, const struct id *id)
{
    for (size_t i = 0; i < all->count; i++)
        if (id_equal (&all->ids[i], id))
            return true;
    return false;
}

/* `joins`: it may be new to the provider. Otherwise it may be another provider's. */
static void note_change (struct find_index *self, struct find_provider *own, const struct id *id, bool joins)
{
    struct change *oldest = &own->recent[own->changes++ % RECENT_CHANGES];
    own->known_since = oldest->generation > 0 ? oldest->generation : own->known_since;
    *oldest = (struct change){*id, self->generation};
    size_t at = first_below (own, id, true);
    if (at == own->count || id_compare (id, &own->ranges[at].high) >= 0 ||
        (!joins && !has_id (&own->ranges[at].block->all, id)))
        return;
    free (own->ranges[at].block);
    memmove (&own->ranges[at], &own->ranges[at + 1], (--own->count - at) * sizeof *own->ranges);
    self->blocks--;
}

void find_index_changed (struct find_index *self, uint32_t shard, struct bytes key)
{
    bool joins = key.data[0] == TABLE_PROVIDER_RESERVATION;
    struct id id;
    if ((!joins && key.data[0] != TABLE_RESERVATION && key.data[0] != TABLE_GUEST_LIST) ||
        !key_read_id (key, joins ? 1 + ID_SIZE : 1, &id))
        return;
    self->generation++;
    for (size_t i = 0; i < self->count; i++) {
        struct find_provider *own = self->providers[i];
        if (own->shard == shard && (!joins || memcmp (key.data + 1, own->provider.b, ID_SIZE) == 0))
            note_change (self, own, &id, joins);
    }
}

void find_block_search (
    const struct find_block *block, const struct id *high, const struct find_query *query, struct find_ids *found)
{
    uint64_t likely = 0;
    for (const struct trigram_query *reading = query->readings; reading < query->readings + query->count; reading++) {
        uint64_t lanes = UINT64_MAX;
        for (size_t i = 0; i < reading->count && lanes != 0; i++)
            lanes &= block->lanes[reading->hashes[i] % FIND_HASHES];
        likely |= lanes;
    }
    found->count = 0;
    for (size_t i = 0; likely != 0 && i < block->all.count; i++)
        if ((likely >> i & 1) != 0 && id_compare (&block->all.ids[i], high) < 0)
            found->ids[found->count++] = block->all.ids[i];
}

size_t find_index_search (struct find_view view, const struct id *provider, const struct id *high,
    const struct find_query *query, struct find_ids *found)
{
    struct find_provider *own = provider_of (view.index, provider);
    size_t searched = 0;
    found->count = 0;
    found->low = (struct id){{0}};
    if (own == NULL)
        return 0;
    own->used = ++view.index->uses;
    for (size_t at = first_below (own, high, false);
         at < own->count && found->count == 0 && searched < SEARCHED_BLOCKS_MAX; at++, searched++) {
        const struct range_of_block *range = &own->ranges[at];
        bool has_gap = id_compare (&range->high, high) < 0;
        if (has_gap || range->generation > view.generation) {
            if (searched == 0)
                found->low = has_gap ? range->high : range->low;
            break;
        }
        find_block_search (range->block, high, query, found);
        found->low = range->low;
        high = &range->low;
    }
    return searched;
}

static bool is_unchanged (const struct find_provider *own, const struct range_of_block *range)
{
    for (const struct change *change = own->recent; change < own->recent + RECENT_CHANGES; change++)
        if (change->generation > range->generation && id_compare (&change->reservation, &range->low) >= 0 &&
            id_compare (&change->reservation, &range->high) < 0)
            return false;
    return range->generation >= own->known_since;
}

static bool make_room (struct find_index *self, struct find_provider *own)
{
    const size_t most = FIND_INDEX_BYTES_MAX / sizeof (struct find_block);
    own->used = ++self->uses;
    while (self->blocks >= most && own->count < most)
        drop_least_used (self);
    if (own->count == own->capacity) {
        struct range_of_block *ranges = realloc (own->ranges, (2 * own->capacity + 4) * sizeof *ranges);
        if (ranges == NULL)
            return false;
        own->ranges = ranges;
        own->capacity = 2 * own->capacity + 4;
    }
    return self->blocks < most;
}

void find_index_add (
    struct find_view view, const struct id *provider, const struct id *high, const struct find_block *block)
{
    struct find_provider *own = provider_of (view.index, provider);
    struct range_of_block range = {.low = block->all.low, .high = *high, .generation = view.generation};
    if (own == NULL || !is_unchanged (own, &range))
        return;
    size_t at = first_below (own, high, false);
    if ((at < own->count && id_compare (&own->ranges[at].high, &range.low) > 0) || !make_room (view.index, own))
        return;
    range.block = malloc (sizeof *block);
    if (range.block == NULL)
        return;
    *range.block = *block;
    memmove (&own->ranges[at + 1], &own->ranges[at], (own->count++ - at) * sizeof *own->ranges);
    own->ranges[at] = range;
    view.index->blocks++;
}
