/* The indexes give each offer the best rank that its results can have. Offers are priced in that order, until the next
 * one cannot come before the last result of a full ranking. */
#include "node/services/inventory/avail/avail_search.h"

#include "node/services/accounts/contact/contact_find.h"
#include "node/services/base/record_cache.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/avail/avail_index.h"
#include "node/services/inventory/avail/avail_option.h"
#include "node/services/inventory/units/units_join.h"

#define TOTAL_BITS 40
#define TOTAL_MAX ((UINT64_C (1) << TOTAL_BITS) - 1)
#define SHORTLIST_SPARE 4 /* beyond the ranking's size, for offers that a rule refuses */
#define SHORTLIST_GROWTH 4

static_assert (MINOR_UNITS_MAX < TOTAL_MAX, "a rank has room for every total");

struct candidate {
    uint64_t rank;
    struct id offer;
    const struct avail_source *source;
    const struct offer_head *head;
};

/* The first candidates of one pass over the indexes, in order. */
struct shortlist {
    const struct avail_search *search;
    uint64_t first, nights; /* or hours */
    uint64_t minutes;       /* 0 in a search for nights */
    struct trigram_query words;
    struct candidate cursor; /* the last result of the previous page */
    struct candidate done;   /* the last one of the previous pass */
    uint64_t rank_max;
    size_t count, limit;
    struct candidate *candidates;
};

bool avail_search_is_indexed (const struct avail_search_request *request)
{
    const char *field;
    return !request->has_provider && !(request->has_from_minute && request->sort == AVAIL_SORT_PRICE_DESCENDING) &&
           avail_search_fault (request, &field) == NULL;
}

static uint64_t rank_of (uint32_t currency, uint64_t total_minor, bool descending)
{
    uint64_t total = total_minor < TOTAL_MAX ? total_minor : TOTAL_MAX;
    return (uint64_t) currency << TOTAL_BITS | (descending ? TOTAL_MAX - total : total);
}

uint64_t avail_search_rank (const struct avail_ranking *ranking, const uint8_t key[AVAIL_KEY_BYTES])
{
    uint64_t total = bytes_get_u64 (key + CURRENCY_TEXT_LEN_MAX);
    return rank_of (avail_index_currency (key), ranking->descending ? ~total : total, ranking->descending);
}

static struct candidate candidate_of (const struct avail_ranking *ranking, const uint8_t key[AVAIL_KEY_BYTES])
{
    struct candidate candidate = {.rank = avail_search_rank (ranking, key)};
    memcpy (candidate.offer.b, key + CURRENCY_TEXT_LEN_MAX + sizeof (uint64_t), ID_SIZE);
    return candidate;
}

static bool is_before (const struct candidate *a, const struct candidate *b)
{
    return a->rank != b->rank ? a->rank < b->rank : id_compare (&a->offer, &b->offer) < 0;
}

/* ---- choosing candidates */

static void shortlist_add (struct shortlist *list, const struct candidate *candidate)
{
    if (list->count == list->limit && !is_before (candidate, &list->candidates[list->count - 1]))
        return;
    list->count += list->count < list->limit;
    size_t at = list->count - 1;
    for (; at > 0 && is_before (candidate, &list->candidates[at - 1]); at--)
        list->candidates[at] = list->candidates[at - 1];
    list->candidates[at] = *candidate;
    if (list->count == list->limit)
        list->rank_max = list->candidates[list->count - 1].rank;
}

/* For each offer of a block: what one unit costs at least for the stay, and how many are left at most. */
struct stay_bounds {
    uint64_t price_minor[AVAIL_INDEX_LANES];
    uint8_t left[AVAIL_INDEX_LANES];
};

/* In this form the compiler adds all lanes with a few vector instructions. */
static void add_night (struct stay_bounds *bounds, const struct avail_index_block *block, size_t night)
{
    uint32_t price_minor[AVAIL_INDEX_LANES];
    uint8_t left[AVAIL_INDEX_LANES];
    memcpy (price_minor, block->price_minor[night], sizeof price_minor);
    memcpy (left, block->left[night], sizeof left);
    for (size_t lane = 0; lane < AVAIL_INDEX_LANES; lane++) {
        bounds->price_minor[lane] += price_minor[lane];
        bounds->left[lane] = left[lane] < bounds->left[lane] ? left[lane] : bounds->left[lane];
    }
}

/* The indexes are larger than the processor's fast caches, and a search reads only a few lines of each block. */
static void prefetch (const struct shortlist *list, const struct avail_index *index, size_t number)
{
    const struct avail_index_block *block = &avail_index_page (index, list->first)->blocks[number];
    __builtin_prefetch (block->currency);
    __builtin_prefetch (block->people);
    __builtin_prefetch (block->offer);
    for (uint64_t night = list->first; night < list->first + list->nights; night++) {
        block = &avail_index_page (index, night)->blocks[number];
        __builtin_prefetch (block->price_minor[night % AVAIL_INDEX_NIGHTS]);
        __builtin_prefetch (block->left[night % AVAIL_INDEX_NIGHTS]);
    }
}

static void consider (
    struct shortlist *list, const struct offer_head *head, uint64_t total_minor, const struct avail_source *source)
{
    const struct avail_search_request *request = list->search->request;
    bool descending = list->search->ranking->descending;
    bool exact = list->minutes == 0 && total_minor < UINT32_MAX && (head->features & OFFER_HAS_PRICING) == 0;
    struct candidate candidate = {.rank = rank_of (avail_index_currency (head->currency),
                                      descending && !exact ? TOTAL_MAX : total_minor, descending),
        .offer = head->offer,
        .source = source,
        .head = head};
    if (candidate.rank > list->rank_max || !is_before (&list->done, &candidate) ||
        (exact && !is_before (&list->cursor, &candidate)) || !avail_search_matches (request, head) ||
        (request->has_price_max_minor && total_minor > request->price_max_minor) ||
        (exact && request->has_price_min_minor && total_minor < request->price_min_minor))
        return;
    if (request->has_quantity && !units_are_tables (head)) {
        struct reserve_item item = avail_search_item (request, head);
        if (!reserve_has_room (&item, head))
            return;
    }
    shortlist_add (list, &candidate);
}

/* Each slot of a booking overlaps one of its hours, and so costs at least as much as the cheapest of them. */
static void price_slots (
    const struct shortlist *list, const struct avail_index *index, size_t number, struct stay_bounds *bounds)
{
    const struct avail_index_block *block = &avail_index_page (index, list->first)->blocks[number];
    for (uint64_t hour = list->first; hour < list->first + list->nights; hour++) {
        const uint32_t *prices = avail_index_page (index, hour)->blocks[number].price_minor[hour % AVAIL_INDEX_NIGHTS];
        for (size_t lane = 0; lane < AVAIL_INDEX_LANES; lane++)
            bounds->price_minor[lane] = amount_min (bounds->price_minor[lane], prices[lane]);
    }
    for (size_t lane = 0; lane < AVAIL_INDEX_LANES; lane++)
        if (block->slot_minutes[lane] > 0)
            bounds->price_minor[lane] *= (uint32_t) (list->minutes - 1) / block->slot_minutes[lane] + 1;
}

static unsigned lanes_with_words (const struct shortlist *list, const struct avail_index *index, size_t number)
{
    unsigned lanes = UINT16_MAX;
    for (size_t i = 0; i < list->words.count && lanes != 0; i++)
        lanes &= index->words[number].lanes[list->words.hashes[i]];
    return lanes;
}

/* Most offers cost too much, and are ruled out without a look at their heads. */
static void collect_block (struct shortlist *list, const struct avail_source *source, size_t number)
{
    const struct avail_index *index = source->index;
    const struct avail_index_block *block = &avail_index_page (index, list->first)->blocks[number];
    bool descending = list->search->ranking->descending;
    struct stay_bounds bounds = {0};
    memset (bounds.left, UINT8_MAX, sizeof bounds.left);
    for (uint64_t night = list->first; night < list->first + list->nights; night++)
        add_night (&bounds, &avail_index_page (index, night)->blocks[number], night % AVAIL_INDEX_NIGHTS);
    if (list->minutes > 0)
        price_slots (list, index, number, &bounds);
    unsigned lanes = lanes_with_words (list, index, number);
    for (size_t lane = 0; lane < AVAIL_INDEX_LANES; lane++) {
        uint64_t price_minor = bounds.price_minor[lane];
        if ((!descending && rank_of (block->currency[lane], price_minor, false) > list->rank_max) ||
            bounds.left[lane] == 0 || (lanes >> lane & 1) == 0)
            continue;
        uint64_t quantity = avail_search_quantity (list->search->request, block->kind[lane], block->people[lane]);
        uint64_t total_minor = price_minor * quantity; /* below 2^32 * 2^9 * 2^20 */
        if ((descending || rank_of (block->currency[lane], total_minor, false) <= list->rank_max) &&
            (bounds.left[lane] >= quantity || bounds.left[lane] == UINT8_MAX))
            consider (list, &index->offers[block->offer[lane]].head, total_minor, source);
    }
}

static bool may_have_candidates (const struct shortlist *list, const struct avail_index *index, size_t number)
{
    uint64_t least = UINT64_MAX, last = list->first + list->nights - 1;
    for (uint64_t page = list->first / AVAIL_INDEX_NIGHTS; page <= last / AVAIL_INDEX_NIGHTS; page++) {
        uint64_t price = avail_index_page (index, page * AVAIL_INDEX_NIGHTS)->floors[number];
        if (price == UINT64_MAX)
            return false; /* nothing is free */
        least = price < least ? price : least;
    }
    uint64_t total_minor =
        list->search->ranking->descending ? TOTAL_MAX : (least & UINT32_MAX) * (list->minutes > 0 ? 1 : list->nights);
    return rank_of ((uint32_t) (least >> 32), total_minor, list->search->ranking->descending) <= list->rank_max;
}

/* The cheapest blocks of all sources come first, because they rule out the most. Each is fetched one block ahead. */
static void collect (struct shortlist *list, const struct avail_source *sources, size_t count)
{
    for (size_t number = 0, blocks = 1; number < blocks; number++) {
        const struct avail_source *fetched = NULL;
        for (const struct avail_source *source = sources; source < sources + count; source++) {
            size_t own = source->searched ? avail_index_blocks (source->index) : 0;
            blocks = own > blocks ? own : blocks;
            if (number >= own || !may_have_candidates (list, source->index, number) ||
                lanes_with_words (list, source->index, number) == 0)
                continue;
            prefetch (list, source->index, number);
            if (fetched != NULL)
                collect_block (list, fetched, number);
            fetched = source;
        }
        if (fetched != NULL)
            collect_block (list, fetched, number);
    }
}

/* ---- pricing them */

struct reader {
    struct service_call call;
    struct offer_head recent_head;
    struct record_cache *records; /* for indexes that have no room for their own */
    struct avail_source *sources;
    size_t count;
};

static struct service_call *read_from (struct reader *reader, const struct avail_source *source)
{
    reader->call.config = source->config;
    reader->call.state = source->state;
    reader->call.rules = source->rules;
    reader->call.time_ms = source->time_ms;
    return &reader->call;
}

static struct service_call *read_cached (struct reader *reader, const struct avail_source *source)
{
    struct service_call *call = read_from (reader, source);
    struct record_cache *kept = avail_index_records (source->index);
    call->state = record_cache_over (kept != NULL ? kept : reader->records, source->state);
    return call;
}

static bool is_too_late (const struct avail_ranking *ranking, const struct candidate *candidate)
{
    if (ranking->count < ranking->limit)
        return false;
    struct candidate last = candidate_of (ranking, ranking->order[ranking->count - 1]->key);
    return is_before (&last, candidate);
}

/* False when it gives up. */
static bool rank_candidates (struct reader *reader, struct avail_search *search, struct shortlist *list)
{
    struct arena *arena = reader->call.arena;
    for (list->limit = search->ranking->limit + SHORTLIST_SPARE;; list->limit *= SHORTLIST_GROWTH) {
        list->limit = list->limit < AVAIL_OFFERS_PER_READ_MAX ? list->limit : AVAIL_OFFERS_PER_READ_MAX;
        list->rank_max = search->rank_max;
        list->count = 0;
        collect (list, reader->sources, reader->count);
        for (size_t i = 0; i < list->count; i++) {
            size_t mark = arena->used;
            list->done = list->candidates[i];
            if (is_too_late (search->ranking, &list->done))
                return true;
            reader->recent_head = *list->done.head;
            if (search->offers_seen++ >= AVAIL_OFFERS_PER_READ_MAX ||
                !avail_search_offer (read_cached (reader, list->done.source), search, &list->done.offer))
                return false;
            arena->used = mark;
        }
        if (list->count < list->limit)
            return true;
    }
}

static void prepare_sources (struct reader *reader, struct shortlist *list)
{
    const struct avail_search_request *request = list->search->request;
    size_t budget = AVAIL_OFFERS_PER_READ_MAX;
    if (request->has_text)
        list->words = contact_find_trigrams (&reader->call, request->text);
    if (request->has_from_minute) {
        list->minutes = avail_search_minutes (request);
        list->first = request->from * 24 + request->from_minute / 60;
        list->nights = (request->from_minute % 60 + list->minutes - 1) / 60 + 1;
    }
    for (struct avail_source *source = reader->sources; source < reader->sources + reader->count; source++) {
        struct service_call *call = read_from (reader, source);
        source->index = list->minutes > 0 ? avail_index_hourly (source->index) : source->index;
        source->searched = source->index != NULL &&
                           avail_index_prepare (source->index, call, list->first, list->nights, &budget) &&
                           (list->words.count == 0 || avail_index_prepare_words (source->index, call, &budget));
    }
}

bool avail_search_sources (struct avail_search *search, const struct principal *principal, struct avail_source *sources,
    size_t count, struct arena *arena)
{
    const struct avail_search_request *request = search->request;
    struct avail_ranking *ranking = search->ranking;
    size_t mark = arena->used;
    struct services_reply unused;
    struct reader reader = {.sources = sources, .count = count};
    reader.call = (struct service_call){.arena = arena,
        .reply = &unused,
        .method = method_by_number (METHOD_NUMBER_AVAIL_SEARCH),
        .principal = *principal,
        .request = request,
        .recent_head = &reader.recent_head};
    struct shortlist list = {.search = search,
        .first = request->from,
        .nights = request->has_to ? request->to - request->from : 1,
        .cursor = candidate_of (ranking, search->cursor),
        .candidates = service_alloc (&reader.call, AVAIL_OFFERS_PER_READ_MAX * sizeof *list.candidates)};
    prepare_sources (&reader, &list);
    reader.records = record_cache_new (&reader.call);
    bool complete = !reader.call.damaged && rank_candidates (&reader, search, &list);
    complete = complete && !reader.call.damaged;
    for (size_t i = 0; i < count; i++)
        complete = complete && !state_failed (sources[i].state);
    if (!complete)
        ranking->count = 0;
    arena->used = mark;
    return complete;
}
