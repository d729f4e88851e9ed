/* A cache of one replica's offers by the night: for each night, a price that no booking undercuts and a number of units
 * that no booking exceeds. A search uses it to decide which offers are worth pricing. Results come from the rules.
 * A second one has the offers by the hour or slot: its "nights" are the hours of each provider's own clock.
 *
 * Module: node/services/inventory/avail, pure. One thread at a time. The index owns its heap memory at every moment, so a failed
 * check may abandon any of these functions.
 *
 * Invariants
 *   1. The owner reports every row that is written to the state, and destroys the index when the state is replaced.
 *   2. After avail_index_prepare, the offers and the pages of those nights agree with the state.
 *   3. Prices and units come from the functions that bookings use, and depend neither on the caller nor on the time.
 *   4. Offers, words and pages take at most bytes_max in each of the two. Decoded records take at most half as much.
 */
#ifndef MAITRED_NODE_SERVICES_AVAIL_AVAIL_INDEX_H
#define MAITRED_NODE_SERVICES_AVAIL_AVAIL_INDEX_H

#include "node/services/base/trigrams.h"
#include "node/services/inventory/stock/counter.h"

#define AVAIL_INDEX_NIGHTS COUNTER_PAGE_BUCKETS /* of a page */
#define AVAIL_INDEX_PAGES 64
#define AVAIL_INDEX_LANES 16 /* offers in a block */

/* A page's nights for offers of similar price, arranged so that a search adds up their prices side by side. The largest
 * price and number mean "this much or more". A lane without an offer has no units left. */
struct avail_index_block {
    uint32_t currency[AVAIL_INDEX_LANES]; /* avail_index_currency */
    uint16_t people[AVAIL_INDEX_LANES];
    uint8_t kind[AVAIL_INDEX_LANES];
    uint8_t slot_minutes[AVAIL_INDEX_LANES]; /* 0 for nights, and for tables, whose turn times set the length */
    bool stale[AVAIL_INDEX_LANES];
    uint32_t offer[AVAIL_INDEX_LANES]; /* in `offers` */
    /* Of one unit; exact unless the offer has OFFER_HAS_PRICING. */
    uint32_t price_minor[AVAIL_INDEX_NIGHTS][AVAIL_INDEX_LANES];
    uint8_t left[AVAIL_INDEX_NIGHTS][AVAIL_INDEX_LANES];
};

struct avail_index_page {
    uint64_t number;
    size_t stale_count;
    struct avail_index_block *blocks;
    uint64_t floors[]; /* of each block: no free night has a lower currency << 32 | price_minor */
};

struct avail_index_offer {
    struct offer_head head;
    size_t position; /* its block and lane in all pages */
    bool has_words;
};

/* For each trigram: a bit for each lane of a block whose offer or provider has it in a text. */
struct avail_index_words {
    uint16_t lanes[TRIGRAM_HASHES];
};

struct avail_index {
    size_t bytes_max;
    bool is_hourly;
    struct avail_index *hourly;      /* NULL until a search needs it; so are the words */
    struct avail_index_words *words; /* of each block */
    bool has_words;                  /* of all offers */
    struct record_cache *records;    /* NULL until an offer is priced */
    bool arranged;
    bool listed;                      /* no head was written since `offers` was filled */
    bool too_large;                   /* the shard has more offers than can be listed or kept */
    struct avail_index_offer *offers; /* the open ones, in the order of their ids */
    size_t count, capacity;
    struct avail_index_page *pages[AVAIL_INDEX_PAGES]; /* by number, modulo their count */
};

/* An empty index; NULL without memory. */
struct avail_index *avail_index_new (size_t bytes_max);
void avail_index_destroy (struct avail_index **self_p);

/* The row with this key is being put or removed. */
void avail_index_changed (struct avail_index *self, struct bytes key);

/* Brings these nights up to date, and takes one from *budget for each offer and page that it reads. False when the
 * budget or the memory does not suffice; the next call continues the work.
 * Precondition: 1 <= count <= COUNTER_RUN_BUCKETS_MAX. */
bool avail_index_prepare (
    struct avail_index *self, struct service_call *call, uint64_t first, uint64_t count, size_t *budget);

/* The same for the words, after avail_index_prepare. */
bool avail_index_prepare_words (struct avail_index *self, struct service_call *call, size_t *budget);

/* NULL without memory. */
struct avail_index *avail_index_hourly (struct avail_index *self);

/* Decoded offers and providers, which last from one search to the next. Each call may drop them. NULL without room. */
struct record_cache *avail_index_records (struct avail_index *self);

static inline size_t avail_index_blocks (const struct avail_index *self)
{
    return (self->count + AVAIL_INDEX_LANES - 1) / AVAIL_INDEX_LANES;
}

/* Precondition: the night is prepared, and the index has offers. */
static inline const struct avail_index_page *avail_index_page (const struct avail_index *self, uint64_t night)
{
    return self->pages[night / AVAIL_INDEX_NIGHTS % AVAIL_INDEX_PAGES];
}

static inline uint32_t avail_index_currency (const uint8_t letters[CURRENCY_TEXT_LEN_MAX])
{
    return (uint32_t) letters[0] << 16 | (uint32_t) letters[1] << 8 | letters[2];
}

#endif
