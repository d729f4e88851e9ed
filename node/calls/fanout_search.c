/* A page of avail.Search: every shard names its first results after the previous page, and the first of all these are
 * the page. Shards are read at different moments, and an offer whose price changes between two pages may be on both
 * or on neither.
 *
 * An indexed search first reads the replicas on this node that are up to date (read_barrier.h), all in one ranking.
 * Only the other shards are asked, and only for results that come before the last one of that ranking. */
#include <stdlib.h>

#include "node/calls/fanout_internal.h"
#include "node/calls/read_barrier.h"
#include "node/services/inventory/avail/avail_search.h"

#define TOKEN_SHARD 1 /* a client's token names the shard at which every page starts */

struct fanout_search {
    struct avail_ranking ranking;
    size_t page_size;
    uint8_t after[AVAIL_KEY_BYTES]; /* the key in the client's token; zeros on the first page */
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
    struct fanout_search *search = fanout->search = malloc (sizeof *search); /* too large to clear for each search */
    maitre_assert (search != NULL);
    memset (search->after, 0, sizeof search->after);
    search->resume_len = 0;
    search->page_size = fanout->remaining < AVAIL_PAGE_MAX ? fanout->remaining : AVAIL_PAGE_MAX;
    avail_ranking_init (&search->ranking, fanout->request, search->page_size + 1);
    if (fanout->token.len == 0)
        return true;
    uint8_t head[SERVICES_PAGE_TOKEN_BYTES_MAX];
    size_t len = write_token (fanout, TOKEN_SHARD, bytes_of (NULL, 0), head);
    if (fanout->token.len != len + AVAIL_KEY_BYTES || memcmp (fanout->token.data, head, len) != 0)
        return false;
    memcpy (search->after, fanout->token.data + len, AVAIL_KEY_BYTES);
    return true;
}

struct local_search {
    struct avail_search search;
    const struct principal *principal;
    struct avail_source *sources;
    size_t count;
    struct arena *arena;
    bool complete;
};

static void run_local (void *argument)
{
    struct local_search *local = argument;
    local->complete =
        avail_search_sources (&local->search, local->principal, local->sources, local->count, local->arena);
}

void fanout_search_here (struct calls *calls, struct fanout *fanout)
{
    struct core *core = calls->core;
    struct fanout_search *search = fanout->search;
    arena_reset (&core->arena);
    struct local_search local = {
        .search = {.request = fanout->request, .ranking = &search->ranking, .rank_max = UINT64_MAX},
        .principal = &fanout->principal,
        .sources = arena_alloc (&core->arena, core->config.shards * sizeof *local.sources),
        .arena = &core->arena};
    fanout->shards = malloc (core->config.shards * sizeof *fanout->shards);
    maitre_assert (local.sources != NULL && fanout->shards != NULL);
    memcpy (local.search.cursor, search->after, AVAIL_KEY_BYTES);
    for (uint32_t shard = 1; shard <= core->config.shards; shard++) {
        struct replica *replica = replica_of (core, shard);
        const uint8_t *position = read_barrier_position (calls, shard);
        if (position != NULL && replica != NULL && !replica->dead && !replica->damaged &&
            shard_search_open (replica->core, position, &local.sources[local.count]))
            local.count++;
    }
    /* A search that is too long for one stretch goes to the leaders, where it can pause. So does one that fails a check: if
     * it fails there too, they report it and refuse the call. */
    struct guard_failure failure;
    uint64_t mark = meter_begin (SHARD_INDEX_WORK, NULL, NULL);
    if (!guard_run (run_local, &local, &failure)) {
        search->ranking.count = 0;
        event_log (
            EVENT_LOG_DEBUG, "a search of this node's replicas was abandoned", event_log_text ("check", failure.check));
    }
    struct shard_call call = {.method = fanout->method, .principal = fanout->principal};
    call_queue_charge (core->read_queue, 0, &call, meter_end (mark), core->now_ms);
    const struct avail_source *source = local.sources, *end = source + (local.complete ? local.count : 0);
    for (uint32_t shard = 1; shard <= core->config.shards; shard++) {
        bool here = source < end && source->config->shard == shard;
        if (!here || !source->searched)
            fanout->shards[fanout->shards_count++] = (uint16_t) shard;
        source += here;
    }
}

void fanout_search_ask (struct fanout *fanout, uint32_t at, uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX])
{
    const struct fanout_search *search = fanout->search;
    const struct avail_ranking *ranking = &search->ranking;
    uint8_t cursor[AVAIL_KEY_BYTES + AVAIL_RANK_BYTES];
    memcpy (cursor, search->after, AVAIL_KEY_BYTES);
    bytes_put_u64 (cursor + AVAIL_KEY_BYTES, ranking->count == ranking->limit
                                                 ? avail_search_rank (ranking, ranking->order[ranking->count - 1]->key)
                                                 : UINT64_MAX);
    struct bytes asked =
        at == fanout->merge && search->resume_len > 0
            ? bytes_of (search->resume, search->resume_len)
            : bytes_of (token, write_token (fanout, fanout->shards[at], bytes_of (cursor, sizeof cursor), token));
    set_token (fanout->method->request, fanout->request, asked);
    set_size (fanout->method->request, fanout->request, search->ranking.limit);
}

void fanout_search_finish (struct fanout *fanout)
{
    const struct fanout_search *search = fanout->search;
    const struct avail_ranking *ranking = &search->ranking;
    struct avail_search_reply *reply = (struct avail_search_reply *) (void *) fanout->reply;
    reply->results = malloc (search->page_size * sizeof *reply->results);
    maitre_assert (reply->results != NULL);
    for (; reply->results_count < ranking->count && reply->results_count < search->page_size; reply->results_count++)
        reply->results[reply->results_count] = ranking->order[reply->results_count]->result;
    set_token (fanout->method->request, fanout->request, bytes_of (NULL, 0)); /* it borrowed from the last ask */
    if (ranking->count > search->page_size)
        fanout->next_token_len = write_token (fanout, TOKEN_SHARD,
            bytes_of (ranking->order[search->page_size - 1]->key, AVAIL_KEY_BYTES), fanout->next_token);
}

enum merge fanout_search_merge (struct fanout *fanout, struct part *part)
{
    struct fanout_search *search = fanout->search;
    if (part->missing) {
        search->resume_len = 0;
        return MERGE_NEXT;
    }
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
    return search->resume_len > 0 ? MERGE_AGAIN : MERGE_NEXT;
}
