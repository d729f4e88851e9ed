/* The webhooks of the whole cluster: few, so that no event asks for them. They are listed all at once. If that fails,
 * they are listed shard by shard, so that a lost shard holds up no other; that needs cluster version 4. */
#include <stdlib.h>
#include <string.h>

#include "router/worker/calendars.h"
#include "router/worker/queue.h"

#define AGAIN_MS 500

static bool ask (struct worker *worker, struct maitre_bytes page);

static void forget_page (struct worker *worker)
{
    free (worker->hooks_new);
    worker->hooks_new = NULL;
    worker->hooks_new_count = 0;
}

static bool take (struct worker *worker, const struct maitred_list_hooks_reply *reply)
{
    size_t count = worker->hooks_new_count + reply->hooks_count;
    struct hook *hooks = realloc (worker->hooks_new, (count + 1) * sizeof *hooks);
    if (hooks == NULL)
        return false;
    worker->hooks_new = hooks;
    for (size_t i = 0; i < reply->hooks_count; i++) {
        const struct maitred_hook *from = &reply->hooks[i];
        if (from->has_disabled_ms)
            continue;
        struct hook *hook = &hooks[worker->hooks_new_count++];
        *hook =
            (struct hook){.hook = from->hook, .provider = from->provider, .destination = queue_destination (from->url)};
        for (size_t j = 0; j < from->kinds_count; j++)
            hook->kinds |= webhook_kind_bit (from->kinds[j]);
    }
    return true;
}

static bool is_asked (const struct worker *worker, uint32_t shard_index)
{
    return worker->hooks_shard == NULL || worker->hooks_shard == &worker->shards[shard_index];
}

/* The new list takes the place of what was known of its shards. False without memory. */
static bool replace (struct worker *worker)
{
    size_t count = worker->hooks_new_count;
    struct hook *hooks = realloc (worker->hooks_new, (count + worker->hooks_count + 1) * sizeof *hooks);
    if (hooks == NULL)
        return false;
    for (size_t i = 0; i < worker->hooks_count; i++)
        if (!is_asked (worker, maitre_id_hash (&worker->hooks[i].provider) % worker->shards_count))
            hooks[count++] = worker->hooks[i];
    free (worker->hooks);
    worker->hooks = hooks;
    worker->hooks_count = count;
    worker->hooks_new = NULL;
    worker->hooks_new_count = 0;
    for (uint32_t i = 0; i < worker->shards_count && !worker->hooks_again; i++)
        worker->shards[i].hooks_known = worker->shards[i].hooks_known || is_asked (worker, i);
    return true;
}

static void answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct worker *worker = user;
    struct maitred_list_hooks_reply *result = NULL;
    (void) client;
    (void) call;
    worker->hooks_asking = false;
    bool good =
        reply->status == MAITRE_OK && maitred_hook_list_result (reply, &result) == MAITRE_OK && take (worker, result);
    if (good)
        good = result->page_token.len > 0 ? ask (worker, result->page_token) : replace (worker);
    if (!good) {
        worker->hooks_by_shard = !worker->hooks_by_shard;
        forget_page (worker);
        worker->hooks_next_ms = now_ms () + AGAIN_MS;
    }
    free (result);
}

static bool ask (struct worker *worker, struct maitre_bytes page)
{
    struct maitred_list_hooks_request request = {.has_page_size = true, .page_size = 500, .page_token = page};
    if (worker->hooks_shard != NULL)
        request.in_shard_of = worker->hooks_shard->about;
    worker->hooks_asking =
        maitred_hook_list_start (worker->client, &request, NULL, answered, worker, NULL) == MAITRE_OK;
    return worker->hooks_asking;
}

uint64_t hooks_destination (const struct worker *worker, const struct maitre_id *hook)
{
    for (size_t i = 0; i < worker->hooks_count; i++)
        if (maitre_id_equal (&worker->hooks[i].hook, hook))
            return worker->hooks[i].destination;
    return 0;
}

void hooks_changed (struct shard *shard)
{
    struct worker *worker = shard->worker;
    calendars_changed (worker); /* the same event announces both */
    shard->hooks_known = false;
    worker->hooks_again = worker->hooks_asking;
}

/* In turns, because a shard may have been lost since it was opened. */
static struct shard *next_unknown (struct worker *worker)
{
    for (uint32_t i = 0; i < worker->shards_count; i++) {
        struct shard *shard = &worker->shards[(worker->hooks_turn + i) % worker->shards_count];
        if (shard->open && !shard->hooks_known)
            return shard;
    }
    return NULL;
}

void hooks_load (struct worker *worker)
{
    struct shard *shard = worker->hooks_asking || now_ms () < worker->hooks_next_ms ? NULL : next_unknown (worker);
    if (shard == NULL)
        return;
    worker->hooks_shard = worker->hooks_by_shard ? shard : NULL;
    worker->hooks_turn = worker->hooks_by_shard ? shard->number : worker->hooks_turn;
    forget_page (worker);
    worker->hooks_again = false;
    if (!ask (worker, (struct maitre_bytes){NULL, 0}))
        worker->hooks_next_ms = now_ms () + AGAIN_MS;
}
