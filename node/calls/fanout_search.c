/* A page of avail.Search: every shard names its first results after the previous page, and the first of all these are
 * the page. Shards are read at different moments, and an offer whose price changes between two pages may be on both
 * or on neither. */
#include <stdlib.h>

#include "node/calls/fanout_internal.h"
#include "node/services/avail/avail_ranking.h"

#define TOKEN_SHARD 1 /* a client's token names the shard at which every page starts */

struct fanout_search {
    struct avail_ranking ranking;
    size_t page_size;
    struct bytes after; /* the key in the client's token; empty on the first page */
    /* The token with which the shard that is being merged is asked for the rest of its offers. */
    uint8_t resume[SERVICES_PAGE_TOKEN_BYTES_MAX];
    size_t resume_len;
};

static size_t write_token (
    const struct fanout *fanout, uint32_t shard, struct bytes key, uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX])
{
    size_t len = services_page_begin (fanout->method, &fanout->principal, fanout->request, shard, token);
    maitre_assert (len + key.len <= SERVICES_PAGE_TOKEN_BYTES_MAX);
    if (key.len > 0)
        memcpy (token + len, key.data, key.len);
    return len + key.len;
}

bool fanout_search_open (struct fanout *fanout)
{
    struct fanout_search *search = fanout->search = calloc (1, sizeof *search);
    maitre_assert (search != NULL);
    search->page_size = fanout->remaining < AVAIL_PAGE_MAX ? fanout->remaining : AVAIL_PAGE_MAX;
    avail_ranking_init (&search->ranking, fanout->request, search->page_size + 1);
    if (fanout->token.len == 0)
        return true;
    uint8_t head[SERVICES_PAGE_TOKEN_BYTES_MAX];
    size_t len = write_token (fanout, TOKEN_SHARD, bytes_of (NULL, 0), head);
    if (fanout->token.len != len + AVAIL_KEY_BYTES || memcmp (fanout->token.data, head, len) != 0)
        return false;
    search->after = bytes_of (fanout->token.data + len, AVAIL_KEY_BYTES);
    return true;
}

void fanout_search_ask (struct fanout *fanout, uint32_t at, uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX])
{
    const struct fanout_search *search = fanout->search;
    struct bytes asked = at == fanout->merge && search->resume_len > 0
                             ? bytes_of (search->resume, search->resume_len)
                             : bytes_of (token, write_token (fanout, fanout->shards[at], search->after, token));
    set_token (fanout->method->request, fanout->request, asked);
    set_size (fanout->method->request, fanout->request, search->ranking.limit);
}

static enum merge write_page (struct fanout *fanout)
{
    const struct fanout_search *search = fanout->search;
    const struct avail_ranking *ranking = &search->ranking;
    struct avail_search_reply *reply = (struct avail_search_reply *) (void *) fanout->reply;
    reply->results = malloc (search->page_size * sizeof *reply->results);
    if (reply->results == NULL)
        return MERGE_FAILED;
    for (; reply->results_count < ranking->count && reply->results_count < search->page_size; reply->results_count++)
        reply->results[reply->results_count] = ranking->order[reply->results_count]->result;
    set_token (fanout->method->request, fanout->request, bytes_of (NULL, 0)); /* it borrowed from the last ask */
    if (ranking->count > search->page_size)
        fanout->next_token_len = write_token (fanout, TOKEN_SHARD,
            bytes_of (ranking->order[search->page_size - 1]->key, AVAIL_KEY_BYTES), fanout->next_token);
    return MERGE_FULL;
}

enum merge fanout_search_merge (struct fanout *fanout, struct part *part)
{
    struct fanout_search *search = fanout->search;
    void *memory;
    const struct avail_search_reply *reply = fanout_decode_part (fanout, part, &memory);
    if (reply == NULL)
        return MERGE_FAILED;
    for (size_t i = 0; i < reply->results_count; i++)
        avail_ranking_add (&search->ranking, &reply->results[i]);
    struct bytes token = get_token (fanout->method->reply, reply);
    bool fits = token.len <= sizeof search->resume;
    search->resume_len = fits ? token.len : 0;
    if (search->resume_len > 0)
        memcpy (search->resume, token.data, token.len);
    free (memory);
    free (part->body);
    part->body = NULL;
    if (!fits)
        return MERGE_FAILED;
    if (search->resume_len > 0)
        return MERGE_AGAIN;
    return fanout->merge + 1 < fanout->shards_count ? MERGE_NEXT : write_page (fanout);
}
