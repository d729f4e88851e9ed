/* The round: looks now and then for card payments that wait without a task. They were made before their shard's feed was
 * first read, or their task was given up, or they wait for Stripe. */
#include <stdlib.h>

#include "router/worker/payments.h"

#define AGAIN_MS 1000

/* ---- payments that wait, and have no task. On the main thread */

static bool ask (struct worker *worker, struct maitre_bytes page);

static void answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct worker *worker = user;
    struct maitred_pay_list_reply *result = NULL;
    (void) client;
    (void) call;
    worker->waiting_asking = false;
    bool good = reply->status == MAITRE_OK && maitred_pay_list_result (reply, &result) == MAITRE_OK, taken = true;
    for (size_t i = 0; good && worker->leads && i < result->payments_count; i++) {
        const struct maitred_payment *payment = &result->payments[i];
        struct maitred_task task = {.task = maitre_id_beside (worker->client, &payment->payment),
            .kind = MAITRED_TASK_KIND_PAYMENT,
            .provider = maitre_id_is_zero (&payment->provider) ? payment->payment : payment->provider,
            .about = payment->payment};
        uint32_t shard = maitre_id_hash (&payment->payment) % worker->shards_count;
        taken = shard_take_up (&worker->shards[shard], &task) && taken; /* else it does not hear yet what comes next */
    }
    if (!good) /* a lost shard must hold up no other, but cluster version 3 refuses `partial` */
        worker->waiting_partial = reply->status != MAITRE_INVALID_ARGUMENT;
    taken = taken && good && result->missing_shards == 0;
    if (good && result->page_token.len > 0)
        good = ask (worker, result->page_token);
    if (!good || !taken)
        worker->waiting_ms = now_ms () + AGAIN_MS;
    free (result);
}

static bool ask (struct worker *worker, struct maitre_bytes page)
{
    struct maitred_pay_list_request request = {.has_stuck = true,
        .stuck = true,
        .has_cards = true,
        .cards = true,
        .has_partial = worker->waiting_partial,
        .partial = worker->waiting_partial,
        .has_page_size = true,
        .page_size = 200,
        .page_token = page};
    worker->waiting_asking =
        maitred_pay_list_start (worker->client, &request, NULL, answered, worker, NULL) == MAITRE_OK;
    return worker->waiting_asking;
}

void payments_missed (struct worker *worker)
{
    worker->waiting_ms = 0;
    payment_events_reload (worker);
}

void payments_tick (struct worker *worker, uint64_t now)
{
    if (!payments_are_on (&worker->options))
        return;
    if (now >= worker->waiting_ms && !worker->waiting_asking) {
        worker->waiting_ms = now + worker->options.round_ms;
        if (!ask (worker, (struct maitre_bytes){NULL, 0}))
            worker->waiting_ms = now + AGAIN_MS;
    }
    payment_events_tick (worker, now);
}
