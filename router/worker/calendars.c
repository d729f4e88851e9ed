/* The rounds in which due calendars are found and handed to the threads. */
#include "router/worker/calendars.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "router/worker/queue.h"

#define PAGE_SIZE 64
#define ROUND_MS_MAX 30000
#define AGAIN_MS 1000

static void start_fetch (struct worker *worker, const struct maitred_calendar *calendar)
{
    struct calendar_round *round = &worker->calendars;
    char id[MAITRE_ID_TEXT_SIZE];
    maitre_id_format (&calendar->calendar, id);
    if (round->fetching == NULL)
        round->fetching = json_object ();
    bool has_job = json_object_get (round->fetching, id) != NULL;
    if (json_object_set_new (round->fetching, id, json_boolean (has_job && calendar->requested)) != 0 || has_job)
        return;
    const struct maitred_task task = {
        .kind = CALENDARS_TASK_KIND, .provider = calendar->provider, .about = calendar->calendar};
    struct job *job = job_new (&task, JOB_WAITING);
    if (job != NULL) {
        job->orphan = true;
        job->destination = queue_destination (calendar->url);
        if (job_run (worker, job))
            return;
    }
    free (job);
    json_object_del (round->fetching, id); /* it is still due in the next round */
}

static void listed (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct worker *worker = user;
    struct calendar_round *round = &worker->calendars;
    struct maitred_calendar_list_reply *result = NULL;
    (void) client;
    (void) call;
    round->asking = false;
    round->page_len = 0;
    if (reply->status != MAITRE_OK || maitred_calendar_list_result (reply, &result) != MAITRE_OK) {
        round->partial = reply->status != MAITRE_INVALID_ARGUMENT;
        round->next_ms = reply->retryable ? now_ms () + AGAIN_MS : round->next_ms;
        return;
    }
    for (size_t i = 0; i < result->calendars_count && worker->leads && !worker->stopping; i++)
        start_fetch (worker, &result->calendars[i]);
    if (result->page_token.len > 0 && result->page_token.len <= sizeof round->page) {
        round->page_len = result->page_token.len;
        memcpy (round->page, result->page_token.data, round->page_len);
    }
    free (result);
}

void calendars_tick (struct worker *worker, uint64_t now)
{
    struct calendar_round *round = &worker->calendars;
    uint32_t interval_s = worker->options.calendar_interval_s;
    if (round->asking || (round->page_len == 0 && now < round->next_ms))
        return;
    const struct maitred_calendar_list_request request = {.due_seconds = interval_s,
        .has_partial = round->partial,
        .partial = round->partial,
        .has_page_size = true,
        .page_size = PAGE_SIZE,
        .page_token = {round->page_len > 0 ? round->page : NULL, round->page_len}};
    uint64_t pause_ms = (uint64_t) interval_s * 1000 / 4;
    if (round->page_len == 0)
        round->next_ms = now + (pause_ms < ROUND_MS_MAX ? pause_ms : ROUND_MS_MAX);
    round->asking = maitred_calendar_list_start (worker->client, &request, NULL, listed, worker, NULL) == MAITRE_OK;
    if (!round->asking)
        round->page_len = 0;
}

void calendars_changed (struct worker *worker)
{
    worker->calendars.next_ms = 0;
}

void calendars_close (struct worker *worker)
{
    json_decref (worker->calendars.fetching);
}

void calendars_ended (struct worker *worker, const struct job *job)
{
    char id[MAITRE_ID_TEXT_SIZE];
    if (job->task.kind != CALENDARS_TASK_KIND)
        return;
    maitre_id_format (&job->task.about, id);
    if (job->end == TASK_DONE && json_is_true (json_object_get (worker->calendars.fetching, id)))
        calendars_changed (worker);
    json_object_del (worker->calendars.fetching, id);
    if (job->end != TASK_DONE)
        worker_say ("calendar %s was not imported, and is tried again: %s", id, job->error);
}
