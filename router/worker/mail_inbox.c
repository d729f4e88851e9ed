/* Mails about what waits in an inbox. The shard decides which are due and creates their tasks, when the worker asks. */
#include <stdlib.h>
#include <string.h>

#include "router/worker/worker.h"

#define ASK_EVERY_MS 20000
#define AGAIN_MS 1000
#define LINK_SIZE 1536

static void answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct shard *shard = user;
    struct maitred_work_mail_inboxes_reply *result = NULL;
    uint32_t delay_ms = shard->worker->options.digest_after_ms;
    (void) client;
    (void) call;
    bool good = reply->status == MAITRE_OK && maitred_work_mail_inboxes_result (reply, &result) == MAITRE_OK;
    bool finished = good ? result->tasks == 0 : !reply->retryable || reply->status == MAITRE_UNIMPLEMENTED;
    uint32_t pause_ms = finished ? (delay_ms < ASK_EVERY_MS ? delay_ms : ASK_EVERY_MS) : good ? 0 : AGAIN_MS;
    shard->inboxes = (struct sweep){.finished = finished, .next_ms = now_ms () + pause_ms};
    shard->worker->round += good && !finished; /* the feed announces the new tasks */
    free (result);
}

void mail_inbox_tick (struct shard *shard, uint64_t now)
{
    const struct worker *worker = shard->worker;
    const struct maitred_work_mail_inboxes_request request = {
        .about = shard->about, .delay_ms = worker->options.digest_after_ms};
    if (worker->options.mail == NULL || shard->cursor_len == 0 || shard->inboxes.asking || now < shard->inboxes.next_ms)
        return;
    shard->inboxes.next_ms = now + AGAIN_MS;
    shard->inboxes.asking =
        maitred_work_mail_inboxes_start (worker->client, &request, NULL, answered, shard, NULL) == MAITRE_OK;
}

static enum task_end fail (struct run *run)
{
    const struct maitre_error *error = maitre_error (run->client);
    run_say (run, "%s", error->message);
    return error->status == MAITRE_NOT_FOUND ? TASK_DONE : TASK_AGAIN;
}

/* NULL without a site. */
static const char *link_to (
    const struct run *run, const char *folder, const struct maitre_id *id, const char *rest, char link[LINK_SIZE])
{
    char text[MAITRE_ID_TEXT_SIZE];
    if (run->worker->options.site == NULL)
        return NULL;
    maitre_id_format (id, text);
    snprintf (link, LINK_SIZE, "%s/%s/%s%s", run->worker->options.site, folder, text, rest);
    return link;
}

static enum task_end send_digest (struct run *run, const struct maitred_task *task, struct mail_about about)
{
    char link[LINK_SIZE];
    struct maitred_inbox_reply *inbox = NULL;
    if (maitred_message_inbox (
            run->client, &(struct maitred_inbox_request){.provider = task->provider}, NULL, &inbox) != MAITRE_OK)
        return fail (run);
    about.inbox = inbox;
    about.link = link_to (run, "staff", &task->provider, "/messages", link);
    enum task_end end = inbox->total + inbox->messages > 0 ? mail_deliver_to_business (run, &about) : TASK_DONE;
    free (inbox);
    return end;
}

/* The task is about a booking or an order, or else about a conversation. */
static enum task_end send_notice (
    struct run *run, const struct maitred_task *task, const struct maitre_id *customer, struct mail_about about)
{
    char link[LINK_SIZE];
    struct maitred_reserve_get_reply *found = NULL;
    struct maitred_order_get_reply *ordered = NULL;
    enum maitre_status status = maitred_reserve_get (
        run->client, &(struct maitred_reserve_get_request){.reservation = task->about}, NULL, &found);
    if (status == MAITRE_NOT_FOUND)
        status =
            maitred_order_get (run->client, &(struct maitred_order_get_request){.order = task->about}, NULL, &ordered);
    if (found != NULL)
        about.reservation = &found->reservation;
    else if (ordered != NULL)
        about.order = &ordered->order;
    else if (status == MAITRE_NOT_FOUND)
        about.link = link_to (run, "messages", &task->about, "", link);
    else
        return fail (run);
    enum task_end end = mail_deliver_to_customer (run, customer, &about);
    free (found);
    free (ordered);
    return end;
}

enum task_end mail_inbox_run (struct run *run, const struct maitred_task *task, enum mail_news news)
{
    struct {
        struct maitre_id business, customer;
    } parties = {.business = task->provider};
    struct mail_about about = {.news = news};
    if (task->data.len == 1 + sizeof parties)
        memcpy (&parties, (const uint8_t *) task->data.data + 1, sizeof parties);
    if (maitred_catalog_get (run->client, &(struct maitred_catalog_get_request){.id = parties.business}, NULL,
            &about.provider) != MAITRE_OK)
        return fail (run);
    enum task_end end =
        news == MAIL_DIGEST ? send_digest (run, task, about) : send_notice (run, task, &parties.customer, about);
    free (about.provider);
    return end;
}
