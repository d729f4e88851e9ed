/* avail.Search with the help of the replicas' indexes (avail_index.h), over one shard or several at once.
 *
 * Module: node/services/inventory/avail, pure; node/shard and node/calls use it too. Nothing here writes.
 *
 * Invariants
 *   1. The results are those of the plain scan in avail_search.c, which also prices them. An index only leaves out offers
 *      that are sold out or too small, or that cannot come before the last result.
 *   2. A rank is the currency and total of a key (avail_ranking.h) in one number. Ranks are in the order of the keys.
 */
#ifndef MAITRED_NODE_SERVICES_AVAIL_AVAIL_SEARCH_H
#define MAITRED_NODE_SERVICES_AVAIL_AVAIL_SEARCH_H

#include "node/services/inventory/avail/avail_ranking.h"
#include "node/services/services.h"

struct avail_index;  /* avail_index.h */
struct offer_head;   /* stock/offer.h */
struct service_call; /* base/service_call.h */

#define AVAIL_OFFERS_PER_READ_MAX 1000 /* other calls get their turn before a search goes on */
#define AVAIL_RANK_BYTES 8

/* One shard's state as a search reads it. */
struct avail_source {
    const struct services_config *config;
    struct state *state;
    struct avail_index *index;
    uint64_t rules, time_ms;
    bool searched; /* set by the search: the ranking has this shard's results */
};

struct avail_search {
    const struct avail_search_request *request;
    struct avail_ranking *ranking;
    uint8_t cursor[AVAIL_KEY_BYTES + ID_SIZE]; /* invariant 2 of avail_ranking.h */
    uint64_t rank_max;                         /* results beyond it may be left out */
    size_t offers_seen;
};

static inline uint64_t avail_search_minutes (const struct avail_search_request *request)
{
    return request->has_minutes ? request->minutes : 60;
}

/* ---- avail_search_indexed.c */

/* Whether indexes help with this request: a valid one without a provider, and not for the dearest hours. */
bool avail_search_is_indexed (const struct avail_search_request *request);

uint64_t avail_search_rank (const struct avail_ranking *ranking, const uint8_t key[AVAIL_KEY_BYTES]);

/* Fills the empty ranking from the sources whose indexes are ready. False, with an empty ranking, when too many
 * offers would have to be priced or a state is corrupt.
 * Precondition: avail_search_is_indexed. */
bool avail_search_sources (struct avail_search *search, const struct principal *principal, struct avail_source *sources,
    size_t count, struct arena *arena);

/* ---- avail_search.c */

/* The handler of a shard's part. The index may be NULL. */
void avail_search_answer (struct service_call *call, struct avail_index *index);

/* What is wrong with the request, and in which field; NULL when it is valid. */
const char *avail_search_fault (const struct avail_search_request *request, const char **field);

bool avail_search_matches (const struct avail_search_request *request, const struct offer_head *head);

/* The units that the party needs of an offer of this kind, whose units are for so many people. */
uint64_t avail_search_quantity (const struct avail_search_request *request, uint64_t kind, uint64_t people);

/* What the party would book of an offer by the night. */
struct reserve_item avail_search_item (const struct avail_search_request *request, const struct offer_head *head);

/* Adds the offer's results to the ranking. False when a record is missing. */
bool avail_search_offer (struct service_call *call, struct avail_search *search, const struct id *id);

/* ---- frame/read.c */

/* services_read for avail.Search. */
void services_read_search (const struct avail_source *source, const struct principal *principal, struct bytes body,
    struct arena *arena, struct services_reply *reply);

#endif
