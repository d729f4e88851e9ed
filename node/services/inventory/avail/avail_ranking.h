/* The first results of a search in their sort order. A shard ranks its offers with it, and the node that received the
 * call ranks the shards' results.
 *
 * Module: node/services/inventory/avail, pure; node/calls uses it too. Ownership: a ranking keeps copies of what is added.
 *
 * Invariants
 *   1. The order is that of the keys' bytes: currency, total, offer id, rate plan. No two results have the same key.
 *   2. The cursor in a client's page token is the key of the last result on the previous page. A shard that has not looked
 *      at all its offers yet returns that key (zeros on the first page) followed by the id of the last one it looked at.
 *      A node that has a full ranking already sends that key followed by the rank of its last result (avail_search.h).
 */
#ifndef MAITRED_NODE_SERVICES_AVAIL_AVAIL_RANKING_H
#define MAITRED_NODE_SERVICES_AVAIL_AVAIL_RANKING_H

#include "schemas/generated/avail.h"
#include "schemas/generated/common.h"

#define AVAIL_PAGE_MAX 200
#define AVAIL_RANKING_MAX (AVAIL_PAGE_MAX + 1) /* one more shows that there is a next page */
#define AVAIL_KEY_BYTES (CURRENCY_TEXT_LEN_MAX + 8 + ID_SIZE + PRICE_CODE_LEN_MAX)

struct avail_ranked {
    uint8_t key[AVAIL_KEY_BYTES];
    struct avail_result result; /* its texts point into this struct */
    uint8_t name[NAME_TEXT_LEN_MAX], provider_name[NAME_TEXT_LEN_MAX];
    struct reserve_cancel_period cancellation[AVAIL_RESULT_CANCELLATION_COUNT_MAX];
    uint8_t rate_plan_name[NAME_TEXT_LEN_MAX];
    uint64_t children[RESERVE_ITEM_CHILDREN_COUNT_MAX];
    uint8_t short_name[SHORT_NAME_TEXT_LEN_MAX], caption[PHOTO_CAPTION_LEN_MAX],
        provider_caption[PHOTO_CAPTION_LEN_MAX];
};

struct avail_ranking {
    bool descending;
    size_t limit, count;
    struct avail_ranked *order[AVAIL_RANKING_MAX]; /* the first result first */
    struct avail_ranked slots[AVAIL_RANKING_MAX];
};

/* An empty ranking that keeps `limit` results, at most AVAIL_RANKING_MAX. It must not be moved afterwards. */
void avail_ranking_init (struct avail_ranking *ranking, const struct avail_search_request *request, size_t limit);

void avail_ranking_key (
    const struct avail_ranking *ranking, const struct avail_option *option, uint8_t key[AVAIL_KEY_BYTES]);

/* Whether a result with this key would be kept. */
bool avail_ranking_admits (const struct avail_ranking *ranking, const uint8_t key[AVAIL_KEY_BYTES]);

/* Adds the result if it is admitted; the last one drops out of a full ranking. */
void avail_ranking_add (struct avail_ranking *ranking, const struct avail_result *result);

#endif
