#include "node/services/inventory/avail/avail_index.h"

#include <stdlib.h>

#include "node/services/accounts/contact/contact_find.h"
#include "node/services/base/record_cache.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/avail/avail_bounds.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/counter_page.h"

#define HEADS_PER_BUDGET 8 /* listing so many offers is as much work as pricing one */
#define CACHE_LINE_BYTES 64

static_assert (COUNTER_RUN_BUCKETS_MAX / AVAIL_INDEX_NIGHTS + 2 <= AVAIL_INDEX_PAGES, "the longest stay has its pages");

struct avail_index *avail_index_new (size_t bytes_max)
{
    struct avail_index *self = calloc (1, sizeof *self);
    if (self != NULL)
        self->bytes_max = bytes_max;
    return self;
}

/* Keeps the pages with numbers in [first, end). */
static void drop_pages (struct avail_index *self, uint64_t first, uint64_t end)
{
    for (size_t i = 0; i < AVAIL_INDEX_PAGES; i++) {
        if (self->pages[i] == NULL || (self->pages[i]->number >= first && self->pages[i]->number < end))
            continue;
        free (self->pages[i]);
        self->pages[i] = NULL;
    }
}

static void free_index (struct avail_index *self)
{
    if (self == NULL)
        return;
    drop_pages (self, 0, 0);
    free (self->words);
    free (self->offers);
    free (self->records);
    free (self);
}

void avail_index_destroy (struct avail_index **self_p)
{
    if (*self_p != NULL)
        free_index ((*self_p)->hourly);
    free_index (*self_p);
    *self_p = NULL;
}

struct avail_index *avail_index_hourly (struct avail_index *self)
{
    if (self->hourly == NULL)
        self->hourly = avail_index_new (self->bytes_max);
    if (self->hourly != NULL)
        self->hourly->is_hourly = true;
    return self->hourly;
}

static void drop_records (struct avail_index *self)
{
    free (self->records);
    self->records = NULL;
}

struct record_cache *avail_index_records (struct avail_index *self)
{
    if (self->records != NULL && record_cache_is_full (self->records))
        drop_records (self);
    void *memory =
        self->records == NULL && RECORD_CACHE_BYTES <= self->bytes_max / 2 ? malloc (RECORD_CACHE_BYTES) : NULL;
    if (memory != NULL)
        self->records = record_cache_init (memory);
    return self->records;
}

/* ---- changes */

static bool *stale_at (struct avail_index_page *page, size_t position)
{
    return &page->blocks[position / AVAIL_INDEX_LANES].stale[position % AVAIL_INDEX_LANES];
}

static int compare_id (const void *id, const void *offer)
{
    return id_compare (id, &((const struct avail_index_offer *) offer)->head.offer);
}

static void mark_stale (struct avail_index *self, struct avail_index_offer *offer, struct bytes key)
{
    struct range pages = {0, UINT64_MAX};
    if (key.data[0] == TABLE_COUNTER)
        pages = avail_bounds_pages (&offer->head, counter_page_number (key));
    if (key.data[0] == TABLE_OFFER || key.data[0] == TABLE_PROVIDER)
        self->has_words = offer->has_words = false;
    for (uint64_t number = pages.begin; number < pages.end && number < pages.begin + AVAIL_INDEX_PAGES; number++) {
        struct avail_index_page *page = self->pages[number % AVAIL_INDEX_PAGES];
        if (page == NULL)
            continue;
        bool *stale = stale_at (page, offer->position);
        page->stale_count += !*stale;
        *stale = true;
    }
}

static void note_change (struct avail_index *self, struct bytes key)
{
    uint8_t table = key.data[0];
    struct id id;
    if (record_cache_takes (table))
        drop_records (self);
    if (table == TABLE_OFFER_HEAD || table == TABLE_SUSPENDED)
        self->listed = false;
    if (table != TABLE_COUNTER && table != TABLE_OFFER && table != TABLE_OFFER_HEAD && table != TABLE_OFFER_DAYS &&
        table != TABLE_PROVIDER)
        return;
    if (self->count == 0 || !key_read_id (key, 1, &id))
        return;
    for (size_t i = 0; table == TABLE_PROVIDER && i < self->count; i++)
        if (id_equal (&self->offers[i].head.provider, &id))
            mark_stale (self, &self->offers[i], key);
    struct avail_index_offer *found = bsearch (&id, self->offers, self->count, sizeof *found, compare_id);
    if (found != NULL)
        mark_stale (self, found, key);
}

void avail_index_changed (struct avail_index *self, struct bytes key)
{
    note_change (self, key);
    if (self->hourly != NULL)
        note_change (self->hourly, key);
}

/* ---- offers */

struct listing {
    struct avail_index *index;
    size_t count, seen;
};

/* The pages refer to the offers by number, so they end when the list differs from here on. */
static void cut_offers (struct avail_index *self, size_t count)
{
    drop_pages (self, 0, 0);
    self->count = count;
    free (self->words);
    self->words = NULL;
    self->arranged = self->has_words = false;
}

static bool make_room (struct avail_index *self)
{
    if (self->count < self->capacity)
        return true;
    size_t capacity = self->capacity + self->capacity / 4 + 8;
    struct avail_index_offer *offers =
        capacity * sizeof *offers <= self->bytes_max ? realloc (self->offers, capacity * sizeof *offers) : NULL;
    if (offers == NULL)
        return false;
    self->offers = offers;
    self->capacity = capacity;
    return true;
}

static enum service_row list_offer (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *listing = argument;
    struct avail_index *self = listing->index;
    struct offer_head head;
    listing->seen++;
    if (!offer_head_load (call, id, &head)) {
        service_damage (call);
        return SERVICE_ROW_SKIPPED;
    }
    if (head.state != OFFER_STATE_OPEN ||
        (self->is_hourly ? !zone_on_clock (calendar_bucket_s (&head)) : calendar_bucket_s (&head) != ZONE_DAY_S) ||
        offer_is_suspended (call, &head.provider))
        return SERVICE_ROW_SKIPPED;
    if (listing->count == self->count || !id_equal (&self->offers[listing->count].head.offer, id)) {
        cut_offers (self, listing->count);
        if (!make_room (self))
            return SERVICE_ROW_FULL;
        self->count++;
    }
    self->offers[listing->count++].head = head;
    return SERVICE_ROW_SKIPPED;
}

static void list_offers (struct avail_index *self, struct service_call *call, size_t *budget)
{
    size_t mark = call->arena->used;
    struct listing listing = {.index = self};
    struct service_page page = {.limit = 1};
    struct key prefix = key_table (TABLE_OFFER_HEAD);
    self->too_large = service_list (call, &page, &prefix, false, list_offer, &listing).len > 0;
    if (self->too_large || listing.count < self->count)
        cut_offers (self, self->too_large ? 0 : listing.count);
    self->listed = !call->damaged;
    *budget -= listing.seen / HEADS_PER_BUDGET < *budget ? listing.seen / HEADS_PER_BUDGET : *budget;
    call->arena->used = mark;
}

/* ---- pages */

struct sort_key {
    uint64_t currency, price_minor;
    size_t offer;
};

static int compare_prices (const void *left, const void *right)
{
    const struct sort_key *a = left, *b = right;
    if (a->currency != b->currency)
        return a->currency < b->currency ? -1 : 1;
    if (a->price_minor != b->price_minor)
        return a->price_minor < b->price_minor ? -1 : 1;
    return (a->offer > b->offer) - (a->offer < b->offer);
}

/* By their usual prices, so that most blocks have only dear offers. Any order gives the same results. */
static void arrange_offers (struct avail_index *self, struct service_call *call)
{
    size_t mark = call->arena->used;
    struct sort_key *keys = service_alloc (call, self->count * sizeof *keys);
    for (size_t i = 0; i < self->count; i++) {
        const struct offer_head *head = &self->offers[i].head;
        keys[i] = (struct sort_key){avail_index_currency (head->currency), head->price_minor, i};
    }
    qsort (keys, self->count, sizeof *keys, compare_prices);
    for (size_t i = 0; i < self->count; i++) {
        self->offers[keys[i].offer].position = i;
        self->offers[i].has_words = false;
    }
    self->arranged = true;
    call->arena->used = mark;
}

/* Where a page's blocks begin: so that the prices of a night fill one cache line. */
static size_t blocks_offset (const struct avail_index *self)
{
    size_t bytes = sizeof (struct avail_index_page) + avail_index_blocks (self) * sizeof (uint64_t);
    return (bytes + CACHE_LINE_BYTES - 1) / CACHE_LINE_BYTES * CACHE_LINE_BYTES;
}

static size_t page_bytes (const struct avail_index *self)
{
    return blocks_offset (self) + avail_index_blocks (self) * sizeof (struct avail_index_block);
}

static size_t pages_max (const struct avail_index *self)
{
    size_t others = self->capacity * sizeof *self->offers + avail_index_blocks (self) * sizeof *self->words;
    return amount_less (self->bytes_max, others) / page_bytes (self);
}

/* The page with this number, which is one of those in [first, end). NULL without memory. */
static struct avail_index_page *open_page (
    struct avail_index *self, struct service_call *call, uint64_t number, uint64_t first, uint64_t end)
{
    struct avail_index_page **slot = &self->pages[number % AVAIL_INDEX_PAGES];
    if (*slot != NULL && (*slot)->number == number)
        return *slot;
    size_t kept = 0;
    for (size_t i = 0; i < AVAIL_INDEX_PAGES; i++)
        kept += self->pages[i] != NULL;
    if (!self->arranged)
        arrange_offers (self, call);
    if (*slot == NULL && kept >= pages_max (self))
        drop_pages (self, first, end);
    if (*slot == NULL)
        *slot = malloc (page_bytes (self));
    struct avail_index_page *page = *slot;
    if (page == NULL)
        return NULL;
    memset (page, 0, page_bytes (self));
    page->number = number;
    page->stale_count = self->count;
    page->blocks = (struct avail_index_block *) (void *) ((uint8_t *) page + blocks_offset (self));
    memset (page->floors, UINT8_MAX, avail_index_blocks (self) * sizeof *page->floors);
    for (size_t i = 0; i < self->count; i++) {
        size_t position = self->offers[i].position;
        *stale_at (page, position) = true;
        page->blocks[position / AVAIL_INDEX_LANES].offer[position % AVAIL_INDEX_LANES] = (uint32_t) i;
    }
    return page;
}

static void read_nights (
    struct service_call *call, const struct offer_head *head, struct avail_index_page *page, size_t position)
{
    size_t mark = call->arena->used;
    struct avail_bound bounds[AVAIL_INDEX_NIGHTS];
    avail_bounds_read (call, head, page->number, bounds);
    struct avail_index_block *block = &page->blocks[position / AVAIL_INDEX_LANES];
    size_t lane = position % AVAIL_INDEX_LANES;
    block->currency[lane] = avail_index_currency (head->currency);
    block->people[lane] = head->people;
    block->kind[lane] = head->kind;
    bool by_slots = zone_on_clock (calendar_bucket_s (head)) && head->kind != OFFER_KIND_TABLE;
    block->slot_minutes[lane] = by_slots ? (uint8_t) (calendar_bucket_s (head) / 60) : 0;
    for (size_t i = 0; i < AVAIL_INDEX_NIGHTS && !call->damaged; i++) {
        block->price_minor[i][lane] = (uint32_t) amount_min (bounds[i].price_minor, UINT32_MAX);
        block->left[i][lane] = (uint8_t) amount_min (bounds[i].left, UINT8_MAX);
        uint64_t price = (uint64_t) block->currency[lane] << 32 | block->price_minor[i][lane];
        if (bounds[i].left > 0 && price < page->floors[position / AVAIL_INDEX_LANES])
            page->floors[position / AVAIL_INDEX_LANES] = price;
    }
    call->arena->used = mark;
}

static bool refresh_page (
    const struct avail_index *self, struct service_call *call, struct avail_index_page *page, size_t *budget)
{
    for (size_t i = 0; page->stale_count > 0 && *budget > 0; i++) {
        const struct avail_index_offer *offer = &self->offers[i];
        if (!*stale_at (page, offer->position))
            continue;
        read_nights (call, &offer->head, page, offer->position);
        if (call->damaged)
            return false;
        *stale_at (page, offer->position) = false;
        page->stale_count--;
        (*budget)--;
    }
    return page->stale_count == 0;
}

bool avail_index_prepare (
    struct avail_index *self, struct service_call *call, uint64_t first, uint64_t count, size_t *budget)
{
    maitre_assert (count >= 1 && count <= COUNTER_RUN_BUCKETS_MAX);
    uint64_t begin = first / AVAIL_INDEX_NIGHTS, end = (first + count - 1) / AVAIL_INDEX_NIGHTS + 1;
    if (!self->listed && *budget > 0)
        list_offers (self, call, budget);
    if (!self->listed || self->too_large)
        return false;
    for (uint64_t number = begin; number < end && self->count > 0; number++) {
        struct avail_index_page *page =
            end - begin <= pages_max (self) ? open_page (self, call, number, begin, end) : NULL;
        if (page == NULL || !refresh_page (self, call, page, budget))
            return false;
    }
    return true;
}

/* ---- words */

static void read_words (struct avail_index *self, struct service_call *call, struct avail_index_offer *listed)
{
    size_t mark = call->arena->used;
    struct trigram_set set = {{0}};
    struct offer offer = {0};
    struct provider provider = {0};
    if (catalog_offer_load (call, &listed->head.offer, &offer))
        (void) catalog_provider_load (call, &offer.provider, &provider);
    const struct bytes texts[] = AVAIL_SEARCHED_TEXTS (&offer, &provider);
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        contact_find_add_text (call, texts[i], &set);
    call->arena->used = mark;
    uint16_t *lanes = self->words[listed->position / AVAIL_INDEX_LANES].lanes;
    const uint16_t own = (uint16_t) (1U << listed->position % AVAIL_INDEX_LANES);
    for (size_t hash = 0; hash < TRIGRAM_HASHES; hash++)
        lanes[hash] &= (uint16_t) ~own;
    for (unsigned hash = 0; (hash = trigram_set_take (&set, hash)) < TRIGRAM_HASHES;)
        lanes[hash] |= own;
    listed->has_words = !call->damaged;
}

bool avail_index_prepare_words (struct avail_index *self, struct service_call *call, size_t *budget)
{
    if (self->has_words || self->count == 0)
        return true;
    if (self->words == NULL)
        self->words = calloc (avail_index_blocks (self), sizeof *self->words);
    for (size_t i = 0; i < self->count; i++) {
        if (!self->offers[i].has_words && self->words != NULL && *budget > 0) {
            read_words (self, call, &self->offers[i]);
            (*budget)--;
        }
        if (!self->offers[i].has_words)
            return false;
    }
    self->has_words = true;
    return true;
}
