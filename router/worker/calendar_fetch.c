/* One fetch of a portal's feed. Its address is a secret, so no message repeats it. */
#include <stdlib.h>
#include <string.h>

#include "router/worker/calendar_feed.h"
#include "router/worker/calendars.h"

#define TIMEOUT_MS 20000 /* of all redirects together */
#define REDIRECTS_MAX 5
#define URL_SIZE 2048
#define PAST_DAYS 3 /* more than any time zone is behind UTC, so that a stay that ends today is still sent */

struct fetch {
    struct http_answer answer;
    struct calendar_feed feed;
    bool too_large;
    size_t len;
    char body[CALENDAR_FEED_BYTES_MAX];
};

static size_t take (char *data, size_t size, size_t count, void *user)
{
    struct fetch *fetch = user;
    size_t len = size * count;
    fetch->too_large = len > sizeof fetch->body - fetch->len;
    if (fetch->too_large)
        return 0; /* which ends the call */
    memcpy (fetch->body + fetch->len, data, len);
    fetch->len += len;
    return len;
}

static void take_body (CURL *curl, void *user)
{
    curl_easy_setopt (curl, CURLOPT_ACCEPT_ENCODING, "gzip");
    curl_easy_setopt (curl, CURLOPT_WRITEFUNCTION, take);
    curl_easy_setopt (curl, CURLOPT_WRITEDATA, user);
}

/* Follows redirects one by one, so that each address has to be allowed. False, with run->error set: there is no body. */
static bool download (struct run *run, const char *address, struct fetch *fetch)
{
    static const char *const headers[] = {"Accept: text/calendar, */*;q=0.5", NULL};
    const struct allow *allow = &run->worker->options.calendars;
    bool webcal = strncmp (address, "webcal:", strlen ("webcal:")) == 0;
    char url[URL_SIZE];
    snprintf (url, sizeof url, "%s%s", webcal ? "https" : "", address + (webcal ? strlen ("webcal") : 0));
    uint64_t end_ms = now_ms () + TIMEOUT_MS;
    for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
        uint64_t now = now_ms ();
        const struct http_request request = {.url = url,
            .headers = headers,
            .timeout_ms = now < end_ms ? (uint32_t) (end_ms - now) : 1,
            .allow = allow,
            .adjust = take_body,
            .user = fetch};
        const char *next = NULL;
        fetch->len = 0;
        if (!allow_url (allow, url)) {
            run_say (run, "%s; the operator can allow it with maitre-worker --calendars",
                redirects > 0 ? "the portal redirects to a host that is not allowed"
                              : "the portal's host is not allowed");
            return false;
        }
        if (!http_send (run, &request, &fetch->answer)) {
            if (fetch->too_large)
                run_say (run, "the calendar is larger than 4 MB");
            return false;
        }
        if (fetch->answer.code == 200)
            return true;
        curl_easy_getinfo (run->curl, CURLINFO_REDIRECT_URL, &next);
        if (next == NULL || strlen (next) >= sizeof url) {
            run_say (run, "the portal answered with HTTP status %ld", fetch->answer.code);
            return false;
        }
        snprintf (url, sizeof url, "%s", next);
    }
    run_say (run, "the portal redirects more than five times");
    return false;
}

/* A calendar that was changed or removed meanwhile needs no report. */
static enum task_end fail (struct run *run)
{
    const struct maitre_error *error = maitre_error (run->client);
    run_say (run, "%s", error->message);
    return error->status == MAITRE_NOT_FOUND || error->status == MAITRE_ABORTED ? TASK_DONE : TASK_AGAIN;
}

static enum task_end report (struct run *run, const struct maitred_calendar *calendar, const struct calendar_feed *feed)
{
    struct maitred_calendar_sync_request request = {.calendar = calendar->calendar,
        .revision = calendar->revision,
        .events = feed->count > 0 ? feed->events : NULL,
        .events_count = feed->count,
        .has_skipped = true,
        .skipped = feed->skipped,
        .error = feed->error[0] != '\0' ? feed->error : NULL,
        .complete_until = feed->complete_until,
        .has_complete_until = feed->complete_until > 0,
        .has_notify = true,
        .notify = run->worker->options.mail != NULL};
    do {
        struct maitred_calendar_sync_reply *reply = NULL;
        if (maitred_calendar_sync (run->client, &request, NULL, &reply) != MAITRE_OK)
            return fail (run);
        request.has_resume = request.resume = reply->more;
        free (reply);
    } while (request.resume && !run->worker->stopping);
    return TASK_DONE;
}

static enum task_end fetch_and_report (struct run *run, const struct maitred_calendar *calendar)
{
    struct fetch *fetch = calloc (1, sizeof *fetch);
    if (fetch == NULL) {
        run_say (run, "maitre-worker has no memory left");
        return TASK_AGAIN;
    }
    if (download (run, calendar->url, fetch))
        calendar_feed_read (&fetch->feed, fetch->body, fetch->len, (uint32_t) (wall_ms () / 86400000) - PAST_DAYS);
    else
        snprintf (fetch->feed.error, sizeof fetch->feed.error, "%s", run->error);
    enum task_end end = report (run, calendar, &fetch->feed);
    for (int version = 5;
         version >= 3 && end == TASK_AGAIN && strcmp (maitre_error (run->client)->reason, "UPGRADE_PENDING") == 0;
         version--) {
        /* Older cluster versions lack some fields, and the feed's other stays must not wait for the upgrade. */
        calendar_feed_downgrade (&fetch->feed, version);
        end = report (run, calendar, &fetch->feed);
    }
    if (end == TASK_AGAIN && !maitre_error (run->client)->retryable) {
        /* Without an error of its own, the calendar would seem to be in order. */
        snprintf (fetch->feed.error, sizeof fetch->feed.error, "the calendar could not be stored: %.160s", run->error);
        fetch->feed.count = fetch->feed.complete_until = 0;
        (void) report (run, calendar, &fetch->feed);
    }
    free (fetch);
    return end;
}

enum task_end calendar_fetch_run (struct run *run, const struct maitred_task *task)
{
    const struct maitred_calendar_request request = {.calendar = task->about};
    struct maitred_calendar_reply *found = NULL;
    if (!run->worker->leads)
        return TASK_DONE; /* it is still due for the worker that has taken over */
    if (maitred_calendar_get (run->client, &request, NULL, &found) != MAITRE_OK)
        return fail (run);
    const char *url = found->calendar.url;
    enum task_end end = url != NULL && url[0] != '\0' ? fetch_and_report (run, &found->calendar) : TASK_DONE;
    free (found);
    return end;
}
