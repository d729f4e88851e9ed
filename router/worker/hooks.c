/* The webhooks of the whole cluster: few, so that no event asks for them. */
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
            hook->kinds |= 1U << from->kinds[j];
    }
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
    if (good && result->page_token.len > 0) {
        good = ask (worker, result->page_token);
    } else if (good) {
        free (worker->hooks);
        worker->hooks = worker->hooks_new;
        worker->hooks_count = worker->hooks_new_count;
        worker->hooks_new = NULL;
        worker->hooks_new_count = 0;
        worker->hooks_known = !worker->hooks_again;
    }
    if (!good) {
        forget_page (worker);
        worker->hooks_next_ms = now_ms () + AGAIN_MS;
    }
    free (result);
}

static bool ask (struct worker *worker, struct maitre_bytes page)
{
    struct maitred_list_hooks_request request = {.has_page_size = true, .page_size = 500, .page_token = page};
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

void hooks_changed (struct worker *worker)
{
    calendars_changed (worker); /* the same event announces both */
    worker->hooks_known = false;
    worker->hooks_again = worker->hooks_asking;
}

void hooks_load (struct worker *worker)
{
    if (worker->hooks_known || worker->hooks_asking || now_ms () < worker->hooks_next_ms)
        return;
    forget_page (worker);
    worker->hooks_again = false;
    if (!ask (worker, (struct maitre_bytes){NULL, 0}))
        worker->hooks_next_ms = now_ms () + AGAIN_MS;
}
