/* Runs the schedule in a thread of its own.
 *
 * The class file has the schedule's text, its start time and the number of steps that are done, so a restarted server
 * goes on with it and first catches up on the steps that it missed. A step can be repeated without harm, which happens
 * if the server dies before it has saved its progress.
 */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "router/wedding/wedding.h"

#define RETRY_MS 1000

static uint64_t wall_ms (void)
{
    struct timespec now;
    clock_gettime (CLOCK_REALTIME, &now);
    return (uint64_t) now.tv_sec * 1000 + (uint64_t) now.tv_nsec / 1000000;
}

static bool save (struct wedding *wedding, const struct schedule_run *run)
{
    return class_set (wedding, "schedule",
        json_pack ("{s:s, s:I, s:I, s:b}", "text", run->text, "started_ms", (json_int_t) run->started_ms, "done",
            (json_int_t) run->done, "stopped", run->stopped));
}

static void run_close (struct schedule_run *run)
{
    schedule_close (&run->schedule);
    free (run->text);
    *run = (struct schedule_run){0};
}

static bool run_init (struct schedule_run *run, const char *text, uint32_t slots, char why[WHY_SIZE])
{
    *run = (struct schedule_run){.started_ms = wall_ms ()};
    if (!schedule_parse (&run->schedule, text, slots, why))
        return false;
    json_t *checked = json_string (text);
    run->text = checked != NULL ? strdup (text) : NULL;
    json_decref (checked);
    if (run->text != NULL) {
        schedule_normalise (run->text);
        return true;
    }
    snprintf (why, WHY_SIZE, "The schedule must be text in UTF-8.");
    run_close (run);
    return false;
}

static bool is_running (const struct schedule_run *run)
{
    return !run->stopped && run->done < run->schedule.count;
}

static uint64_t due_ms (const struct schedule_run *run)
{
    return run->started_ms + run->schedule.steps[run->done].at_s * 1000;
}

/* Applies the steps that are due. It stops at one that fails, because their order matters. The caller has the lock. */
static void catch_up (struct wedding *wedding)
{
    struct schedule_run *run = &wedding->scheduler.run;
    size_t done_before = run->done;
    run->failing = false;
    while (!run->failing && !wedding->scheduler.closing && is_running (run) && due_ms (run) <= wall_ms ()) {
        uint32_t held = 0;
        run->failing = slots_apply (wedding, &run->schedule.steps[run->done], &held) != MHD_HTTP_OK;
        run->done += run->failing ? 0 : 1;
    }
    if (run->done != done_before)
        save (wedding, run); /* it reports a failure itself */
}

static void *keep_time (void *user)
{
    struct wedding *wedding = user;
    struct scheduler *scheduler = &wedding->scheduler;
    pthread_mutex_lock (&scheduler->lock);
    while (!scheduler->closing) {
        if (is_running (&scheduler->run)) {
            uint64_t until_ms = scheduler->run.failing ? wall_ms () + RETRY_MS : due_ms (&scheduler->run);
            struct timespec until = {
                .tv_sec = (time_t) (until_ms / 1000), .tv_nsec = (long) (until_ms % 1000) * 1000000};
            pthread_cond_timedwait (&scheduler->changed, &scheduler->lock, &until);
        } else {
            pthread_cond_wait (&scheduler->changed, &scheduler->lock);
        }
        catch_up (wedding);
    }
    pthread_mutex_unlock (&scheduler->lock);
    return NULL;
}

bool scheduler_load (struct wedding *wedding, char why[WHY_SIZE])
{
    struct schedule_run *run = &wedding->scheduler.run;
    json_t *saved = json_object_get (wedding->file, "schedule");
    const char *text = NULL;
    json_int_t started_ms = 0, done = 0;
    int stopped = 0;
    if (saved == NULL)
        return true;
    if (json_unpack (saved, "{s:s, s:I, s:I, s:b}", "text", &text, "started_ms", &started_ms, "done", &done, "stopped",
            &stopped) != 0 ||
        started_ms < 0 || done < 0) {
        snprintf (why, WHY_SIZE, "It needs text, started_ms, done and stopped.");
        return false;
    }
    if (!run_init (run, text, wedding->slots, why))
        return false;
    run->started_ms = (uint64_t) started_ms;
    run->done = (uint64_t) done < run->schedule.count ? (size_t) done : run->schedule.count;
    run->stopped = stopped != 0;
    return true;
}

bool scheduler_init (struct wedding *wedding)
{
    catch_up (wedding);
    return pthread_create (&wedding->scheduler.thread, NULL, keep_time, wedding) == 0;
}

void scheduler_close (struct wedding *wedding)
{
    struct scheduler *scheduler = &wedding->scheduler;
    scheduler->closing = true;
    pthread_mutex_lock (&scheduler->lock);
    pthread_cond_signal (&scheduler->changed);
    pthread_mutex_unlock (&scheduler->lock);
    pthread_join (scheduler->thread, NULL);
    run_close (&scheduler->run);
}

unsigned scheduler_start (struct wedding *wedding, const char *text, char why[WHY_SIZE])
{
    struct scheduler *scheduler = &wedding->scheduler;
    struct schedule_run run;
    if (!run_init (&run, text, wedding->slots, why))
        return MHD_HTTP_BAD_REQUEST;
    pthread_mutex_lock (&scheduler->lock);
    bool saved = save (wedding, &run);
    if (saved) {
        run_close (&scheduler->run);
        scheduler->run = run;
        catch_up (wedding);
        pthread_cond_signal (&scheduler->changed);
    } else {
        run_close (&run);
        snprintf (why, WHY_SIZE, "The class file cannot be written, so the schedule was not started.");
    }
    pthread_mutex_unlock (&scheduler->lock);
    return saved ? MHD_HTTP_OK : MHD_HTTP_INTERNAL_SERVER_ERROR;
}

unsigned scheduler_stop (struct wedding *wedding, char why[WHY_SIZE])
{
    struct schedule_run *run = &wedding->scheduler.run;
    bool saved = true;
    pthread_mutex_lock (&wedding->scheduler.lock);
    if (is_running (run)) {
        run->stopped = true;
        saved = save (wedding, run);
    }
    pthread_mutex_unlock (&wedding->scheduler.lock);
    if (!saved)
        snprintf (
            why, WHY_SIZE, "The schedule has stopped, but the class file cannot be written. A restart resumes it.");
    return saved ? MHD_HTTP_OK : MHD_HTTP_INTERNAL_SERVER_ERROR;
}

void scheduler_progress (struct wedding *wedding, struct schedule_progress *progress)
{
    const struct schedule_run *run = &wedding->scheduler.run;
    pthread_mutex_lock (&wedding->scheduler.lock);
    *progress = (struct schedule_progress){
        .done = run->done, .count = run->schedule.count, .running = is_running (run), .failing = run->failing};
    snprintf (progress->text, sizeof progress->text, "%s", run->text != NULL ? run->text : "");
    if (progress->running) {
        uint64_t now_ms = wall_ms ();
        progress->next = run->schedule.steps[run->done];
        progress->next_in_s = due_ms (run) > now_ms ? (due_ms (run) - now_ms + 999) / 1000 : 0;
    }
    pthread_mutex_unlock (&wedding->scheduler.lock);
}
