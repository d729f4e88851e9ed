/* Work that the feed does not announce: reminders, and what happened in events that were dropped before any worker read
 * them. The shard answers with made-up events (node/services/messaging/sweep/sweep.h), a page at a time. */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"

#define REMINDERS_EVERY_MS 300000
#define AGAIN_MS 1000

struct asked {
    struct shard *shard;
    unsigned generation;
    bool missed;
};

static const char *minute_text (uint64_t time_ms, char out[20])
{
    time_t time = (time_t) (time_ms / 1000);
    struct tm parts;
    strftime (out, 20, "%Y-%m-%d %H:%M", gmtime_r (&time, &parts));
    return out;
}

/* In the log, and as a dead task, which stays until an operator has seen it. `reply` is NULL before cluster version 3. */
static void report_missed (struct shard *shard, const struct maitred_work_sweep_reply *reply)
{
    static const uint8_t data[MAIL_TASK_BYTES] = {MAIL_MISSED};
    char text[WORKER_ERROR_SIZE], since[20], until[20];
    if (reply != NULL && reply->has_since_ms)
        snprintf (text, sizeof text,
            "no worker read %llu events from %s to %s UTC. Changes to upcoming bookings were made up for (%u); "
            "other mails and webhooks are lost",
            (unsigned long long) reply->missed, minute_text (reply->since_ms, since),
            minute_text (reply->until_ms, until), shard->catch_up.found);
    else
        snprintf (
            text, sizeof text, "events were dropped before a worker read them; their mails and webhooks are lost");
    worker_say ("shard %u: %s", shard->number, text);
    struct maitred_task task = {.kind = MAITRED_TASK_KIND_MAIL,
        .provider = shard->about,
        .about = shard->about,
        .data = {data, sizeof data},
        .error = text};
    shard_add_dead (shard, &task);
}

/* `reply` is NULL if the cluster does not know the call yet. */
static void finish (struct shard *shard, bool missed, const struct maitred_work_sweep_reply *reply)
{
    uint32_t round_ms = shard->worker->options.round_ms;
    if (missed) {
        report_missed (shard, reply);
        shard->catching_up = false;
        shard->catch_up = (struct sweep){0};
        return;
    }
    if (reply != NULL && shard->reminders.found > 0)
        shard->reminded_ms = reply->until_ms;
    shard->reminders = (struct sweep){
        .finished = true, .next_ms = now_ms () + (round_ms < REMINDERS_EVERY_MS ? round_ms : REMINDERS_EVERY_MS)};
}

static void take_page (struct shard *shard, bool missed, const struct maitred_work_sweep_reply *reply)
{
    struct sweep *sweep = missed ? &shard->catch_up : &shard->reminders;
    if (!shard_hear_made_up (shard, reply->events, reply->events_count, missed ? NULL : mail_hear_reminder))
        return;
    sweep->found += (unsigned) reply->events_count;
    sweep->until_ms = reply->until_ms;
    sweep->position_len = reply->position.len <= sizeof sweep->position ? reply->position.len : 0;
    if (sweep->position_len > 0)
        memcpy (sweep->position, reply->position.data, sweep->position_len);
    else
        finish (shard, missed, reply);
}

static void answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct asked asked = *(struct asked *) user;
    struct shard *shard = asked.shard;
    struct sweep *sweep = asked.missed ? &shard->catch_up : &shard->reminders;
    struct maitred_work_sweep_reply *result = NULL;
    (void) client;
    (void) call;
    free (user);
    if (asked.generation != shard->generation)
        return;
    sweep->asking = false;
    if (reply->status == MAITRE_OK &&
        (asked.missed ? maitred_work_missed_result : maitred_work_reminders_result) (reply, &result) == MAITRE_OK)
        take_page (shard, asked.missed, result);
    else if (reply->status == MAITRE_UNIMPLEMENTED)
        finish (shard, asked.missed, NULL);
    else
        sweep->next_ms = now_ms () + AGAIN_MS;
    free (result);
}

static void ask (struct shard *shard, struct sweep *sweep, uint64_t now)
{
    if (sweep->asking || now < sweep->next_ms)
        return;
    bool missed = sweep == &shard->catch_up, continues = sweep->position_len > 0;
    struct maitred_work_sweep_request request = {.about = shard->about,
        .position = {continues ? sweep->position : NULL, sweep->position_len},
        .has_until_ms = continues,
        .until_ms = sweep->until_ms};
    struct asked *asked = malloc (sizeof *asked);
    if (asked != NULL) {
        *asked = (struct asked){shard, shard->generation, missed};
        sweep->asking = (missed ? maitred_work_missed_start : maitred_work_reminders_start) (
                            shard->worker->client, &request, NULL, answered, asked, NULL) == MAITRE_OK;
    }
    if (!sweep->asking) {
        free (asked);
        sweep->next_ms = now + AGAIN_MS;
    }
}

void sweep_tick (struct shard *shard, uint64_t now)
{
    if (shard->catching_up)
        ask (shard, &shard->catch_up, now);
    else if (shard->worker->options.mail != NULL && shard->cursor_len > 0 && shard->reminded_ms == 0)
        ask (shard, &shard->reminders, now); /* the shard must know what the last search found */
}
