/* Stripe's event lists. The operator's account and each connected one have a list of their own.
 *
 * Stripe rations reads, so a list is read once a round, and more often only while one of the account's payments waits.
 * The cluster keeps a mark for each account (pay.SaveMark), which moves only when all events before it were handled.
 */
#include <stdlib.h>
#include <string.h>

#include "router/worker/payments.h"

#define OWN "own"                /* the name of the key's account */
#define ACCOUNT_SIZE 81          /* card-account-text */
#define READS_MAX 4              /* at once; the other threads are left to the steps */
#define INTERVAL_MS_MIN 2000     /* between reads while a payment waits ... */
#define INTERVAL_DIVISOR 40      /* ... and later this part of its waiting time: about 200 reads in the first hour */
#define FAILED_MS 60000          /* the longest pause after a failure that may pass */
#define ALARM_FAILURES 10        /* reads in a row */
#define PROBE_ATTEMPTS 3         /* then the status warns, and a probe stops counting so that it is never abandoned */
#define PROBE_PAUSES 30          /* from then on it waits this many times the first pause of a task */
#define OVERLAP_S 300            /* an event can appear in the list later than newer ones */
#define NEW_ACCOUNT_MS 3600000   /* how far back a connected account's first read goes */
#define WAITING_MS_MAX 172800000 /* then a round is as frequent as any read */
#define UNUSED_MS 15552000000    /* 180 days: after that nothing is disputed any more */

struct account {
    struct account *next;
    char name[ACCOUNT_SIZE];
    uint64_t mark_ms, rewound_ms;
    bool marked; /* the cluster has its mark, and mark_ms was read from it */
    bool reading, failed, removed;
    unsigned failures;         /* in a row */
    bool alarmed;              /* a dead task reports them */
    uint64_t read_ms;          /* by now_ms (); 0: never */
    json_t *waiting;           /* payment id: since when, by wall_ms () */
    uint64_t youngest_ms;      /* the latest of these; 0: none */
    json_t *handled;           /* event id: its time in seconds. Only the thread that reads the list uses it */
    uint64_t handled_since_ms; /* the rewind after which these were handled; the same thread's */
};

/* Accounts are only added, so a pointer to one stays valid without the lock. */
struct payment_events {
    pthread_mutex_t lock;
    struct account *accounts;
    _Atomic bool wants_probe, probe_fails;
    unsigned reading; /* this and the rest belong to the main thread */
    uint64_t load_ms;
    bool loading;
};

/* With the lock. NULL: no memory. */
static struct account *find_account (struct payment_events *events, const char *name)
{
    struct account *account = events->accounts;
    while (account != NULL && strcmp (account->name, name) != 0)
        account = account->next;
    if (account != NULL)
        return account;
    account = calloc (1, sizeof *account);
    if (account == NULL)
        return NULL;
    snprintf (account->name, sizeof account->name, "%s", name);
    account->waiting = json_object ();
    account->handled = json_object ();
    account->next = events->accounts;
    events->accounts = account;
    return account;
}

bool payments_open (struct worker *worker)
{
    struct payment_events *events = calloc (1, sizeof *events);
    worker->payment_events = events;
    return events != NULL && pthread_mutex_init (&events->lock, NULL) == 0 && find_account (events, OWN) != NULL;
}

void payments_close (struct worker *worker)
{
    struct payment_events *events = worker->payment_events;
    while (events->accounts != NULL) {
        struct account *account = events->accounts;
        events->accounts = account->next;
        json_decref (account->waiting);
        json_decref (account->handled);
        free (account);
    }
    pthread_mutex_destroy (&events->lock);
    free (events);
    worker->payment_events = NULL;
}

/* ---- marks */

static bool take_mark (struct run *run, const struct maitred_card_mark *mark, bool stored)
{
    struct payment_events *events = run->worker->payment_events;
    pthread_mutex_lock (&events->lock);
    struct account *account = find_account (events, mark->account);
    if (account != NULL && mark->rewound_ms >= account->rewound_ms) {
        if (mark->rewound_ms > account->rewound_ms)
            account->mark_ms = account->read_ms = 0;
        account->rewound_ms = mark->rewound_ms;
        account->mark_ms = mark->read_ms > account->mark_ms ? mark->read_ms : account->mark_ms;
        account->marked = account->marked || stored;
        account->removed = false;
    }
    pthread_mutex_unlock (&events->lock);
    if (account == NULL)
        run_say (run, "maitre-worker has no memory left");
    return account != NULL;
}

/* Before cluster version 3 there are no marks, and only the key's own account. */
static bool awaits_upgrade (struct run *run)
{
    return strcmp (maitre_error (run->client)->reason, "UPGRADE_PENDING") == 0;
}

static bool save_mark (
    struct run *run, const char *name, uint64_t mark_ms, uint64_t rewound_ms, enum maitred_mark_action action)
{
    struct maitred_pay_save_mark_request request = {
        .account = name, .read_ms = mark_ms, .action = action, .rewound_ms = rewound_ms};
    struct maitred_card_mark *mark = NULL;
    bool stored = maitred_pay_save_mark (run->client, &request, NULL, &mark) == MAITRE_OK;
    if (!stored && !awaits_upgrade (run)) {
        (void) payment_retry (run);
        return false;
    }
    bool taken =
        take_mark (run, stored ? mark : &(struct maitred_card_mark){.account = name, .read_ms = mark_ms}, stored);
    free (mark);
    return taken;
}

bool payment_events_follow (struct run *run, const char *account)
{
    struct payment_events *events = run->worker->payment_events;
    const char *name = account != NULL ? account : OWN;
    pthread_mutex_lock (&events->lock);
    const struct account *known = find_account (events, name);
    bool marked = known != NULL && known->marked;
    pthread_mutex_unlock (&events->lock);
    /* The key's own account may have payments of an earlier release, so all its events count. */
    return marked ||
           save_mark (run, name, account != NULL ? wall_ms () - NEW_ACCOUNT_MS : 0, 0, MAITRED_MARK_ACTION_ADD);
}

static enum task_end load_marks (struct run *run)
{
    char after[ACCOUNT_SIZE] = "";
    for (bool more = true; more;) {
        struct maitred_pay_list_marks_request request = {.after = after[0] != '\0' ? after : NULL};
        struct maitred_pay_list_marks_reply *reply = NULL;
        if (maitred_pay_list_marks (run->client, &request, NULL, &reply) != MAITRE_OK)
            return awaits_upgrade (run) ? TASK_DONE : payment_retry (run);
        bool taken = true;
        for (size_t i = 0; i < reply->marks_count && taken; i++) {
            taken = take_mark (run, &reply->marks[i], true);
            snprintf (after, sizeof after, "%s", reply->marks[i].account);
        }
        more = reply->more;
        free (reply);
        if (!taken)
            return TASK_AGAIN;
    }
    return TASK_DONE;
}

/* ---- payments that wait */

/* Removes the entries whose number is below `least`, and returns the highest. */
static uint64_t prune (json_t *numbers, uint64_t least)
{
    uint64_t highest = 0;
    for (void *at = json_object_iter (numbers), *next; at != NULL; at = next) {
        uint64_t number = (uint64_t) json_integer_value (json_object_iter_value (at));
        next = json_object_iter_next (numbers, at);
        if (number < least)
            json_object_del (numbers, json_object_iter_key (at));
        else if (number > highest)
            highest = number;
    }
    return highest;
}

void payment_events_expect (const struct payment_visit *visit)
{
    struct payment_events *events = visit->stripe.run->worker->payment_events;
    pthread_mutex_lock (&events->lock);
    struct account *account = find_account (events, visit->stripe.account != NULL ? visit->stripe.account : OWN);
    if (account != NULL) {
        if (visit->waits)
            json_object_set_new (
                account->waiting, visit->id, json_integer ((json_int_t) visit->payment->step->since_ms));
        else
            json_object_del (account->waiting, visit->id);
        account->youngest_ms = prune (account->waiting, wall_ms () - WAITING_MS_MAX);
    }
    pthread_mutex_unlock (&events->lock);
}

/* ---- reading a list */

struct reading {
    struct stripe stripe;
    struct account *account;
    json_t *visited; /* the payments that were visited since the first page was read */
    uint64_t newest_s;
    bool incomplete;
    char abandoned[WORKER_ERROR_SIZE]; /* why a payment could not be compared, or empty */
};

/* False: try again. *id stays zero if the object is not one of ours. */
static bool find_payment (struct reading *reading, const json_t *object, struct maitre_id *id)
{
    const char *text = stripe_text (object, "client_reference_id"), *intent_id = stripe_text (object, "payment_intent");
    json_t *intent = NULL;
    enum stripe_result result = STRIPE_OK;
    if (*text == '\0')
        text = stripe_text (json_object_get (object, "metadata"), "payment");
    if (*text == '\0' && *intent_id != '\0') {
        struct stripe_request request = {.collection = "payment_intents", .id = intent_id};
        result = stripe_send (&reading->stripe, &request, &intent);
        text = stripe_text (json_object_get (intent, "metadata"), "payment");
    }
    if (maitre_id_parse (text, id) != MAITRE_OK)
        *id = (struct maitre_id){{0}};
    json_decref (intent);
    return result == STRIPE_OK || stripe_is_final (result);
}

static bool handle (struct reading *reading, const json_t *object)
{
    struct run *run = reading->stripe.run;
    struct maitre_id id;
    char digits[MAITRE_ID_TEXT_SIZE];
    if (!find_payment (reading, object, &id))
        return false;
    if (!maitre_id_is_zero (&id) && payment_find_lost (&reading->stripe, &id, object) == TASK_AGAIN)
        return false;
    maitre_id_format (&id, digits);
    if (maitre_id_is_zero (&id) || json_object_get (reading->visited, digits) != NULL)
        return true;
    enum task_end end = payment_refresh (run, &id, reading->stripe.account);
    if (end == TASK_DEAD) {
        worker_say ("payment %s may differ from Stripe's records: %s", digits, run->error);
        snprintf (reading->abandoned, sizeof reading->abandoned, "payment %s may differ: %.130s", digits, run->error);
    }
    if (end != TASK_AGAIN)
        json_object_set_new (reading->visited, digits, json_true ());
    return end != TASK_AGAIN;
}

static void visit_event (void *argument, json_t *event)
{
    struct reading *reading = argument;
    const char *id = stripe_text (event, "id");
    uint64_t created_s = stripe_number (event, "created");
    reading->newest_s = created_s > reading->newest_s ? created_s : reading->newest_s;
    if (json_object_get (reading->account->handled, id) != NULL)
        return;
    if (!reading->stripe.run->worker->stopping &&
        handle (reading, json_object_get (json_object_get (event, "data"), "object")))
        json_object_set_new (reading->account->handled, id, json_integer ((json_int_t) created_s));
    else
        reading->incomplete = true;
}

static void fill_filter (struct stripe_form *filter, uint64_t from_s)
{
    static const char *const types[] = {"checkout.session.completed", "checkout.session.expired",
        "payment_intent.amount_capturable_updated", "payment_intent.canceled", "refund.created", "refund.updated",
        "refund.failed", "charge.dispute.created", "charge.dispute.closed", "charge.dispute.funds_withdrawn",
        "charge.dispute.funds_reinstated"};
    for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
        char name[32];
        snprintf (name, sizeof name, "types[%zu]", i);
        stripe_form_add (filter, name, types[i]);
    }
    if (from_s > 0)
        stripe_form_add_number (filter, "created[gte]", from_s);
}

/* An account that was disconnected long ago is not read any more. Its next payment would add it again. */
static enum task_end give_up (struct run *run, struct account *account, uint64_t mark_ms)
{
    struct payment_events *events = run->worker->payment_events;
    if (strcmp (account->name, OWN) != 0 && mark_ms + UNUSED_MS < wall_ms () &&
        save_mark (run, account->name, 0, 0, MAITRED_MARK_ACTION_REMOVE)) {
        pthread_mutex_lock (&events->lock);
        account->marked = false;
        account->removed = true;
        pthread_mutex_unlock (&events->lock);
    }
    return TASK_DEAD;
}

static enum task_end read_events (struct run *run, const char *name)
{
    struct payment_events *events = run->worker->payment_events;
    struct reading reading = {.stripe = {run, strcmp (name, OWN) != 0 ? name : NULL}};
    struct stripe_form filter = {0};
    if (!payment_events_follow (run, reading.stripe.account))
        return TASK_AGAIN;
    pthread_mutex_lock (&events->lock);
    reading.account = find_account (events, name);
    uint64_t mark_s = reading.account != NULL ? reading.account->mark_ms / 1000 : 0;
    uint64_t rewound_ms = reading.account != NULL ? reading.account->rewound_ms : 0;
    pthread_mutex_unlock (&events->lock);
    if (reading.account == NULL)
        return TASK_AGAIN;
    uint64_t from_s = mark_s > OVERLAP_S ? mark_s - OVERLAP_S : 0;
    (void) prune (reading.account->handled, rewound_ms == reading.account->handled_since_ms ? from_s : UINT64_MAX);
    reading.account->handled_since_ms = rewound_ms;
    fill_filter (&filter, from_s);
    reading.visited = json_object ();
    enum stripe_result result = stripe_list (&reading.stripe, "events", &filter, visit_event, &reading);
    json_decref (reading.visited);
    if (result == STRIPE_FORBIDDEN)
        return give_up (run, reading.account, mark_s * 1000);
    if (reading.abandoned[0] != '\0') { /* the next read skips its event, and advances the mark */
        run_say (run, "%s", reading.abandoned);
        return TASK_DEAD;
    }
    if (result != STRIPE_OK || reading.incomplete)
        return TASK_AGAIN;
    bool saved = reading.newest_s <= mark_s ||
                 save_mark (run, name, reading.newest_s * 1000, rewound_ms, MAITRED_MARK_ACTION_ADVANCE);
    return saved ? TASK_DONE : TASK_AGAIN;
}

/* The task's data is the name of the account. Without one it loads the marks. */
enum task_end payment_events_run (struct run *run, const struct maitred_task *task)
{
    return task->data.len > 0 ? read_events (run, (const char *) task->data.data) : load_marks (run);
}

/* ---- the probe */

void payment_probe_request (const struct worker *worker)
{
    worker->payment_events->wants_probe = true;
}

enum task_end payment_probe_run (struct run *run, const struct maitred_task *task)
{
    struct stripe_form form = {0};
    stripe_form_add_number (&form, "limit", 1);
    const struct stripe_request request = {.collection = "events", .form = &form};
    enum stripe_result result = stripe_send (&(struct stripe){run, NULL}, &request, NULL);
    bool fails = result != STRIPE_OK && !stripe_is_final (result);
    run->worker->payment_events->probe_fails = fails;
    fails = fails || !payment_pages_work (run);
    if (!fails || task->attempts < PROBE_ATTEMPTS)
        return fails ? TASK_AGAIN : TASK_DONE;
    run->later_ms = PROBE_PAUSES * run->worker->options.retry_ms;
    return TASK_LATER;
}

/* ---- the schedule, on the main thread */

static bool start_probe (struct shard *shard)
{
    const struct maitred_task task = {
        .task = shard->about, .kind = MAITRED_TASK_KIND_PAYMENT, .provider = shard->about, .about = shard->about};
    return shard_take_up (shard, &task);
}

static bool start (struct worker *worker, const char *name)
{
    struct maitred_task task = {.kind = MAITRED_TASK_KIND_PAYMENT, .data = {(const uint8_t *) name, strlen (name)}};
    struct job *job = job_new (&task, JOB_WAITING);
    if (job == NULL)
        return false;
    job->orphan = true;
    if (job_run (worker, job))
        return true;
    free (job);
    return false;
}

static bool is_due (const struct account *account, uint64_t round_ms, uint64_t now)
{
    uint64_t interval_ms = account->failed && round_ms > FAILED_MS ? FAILED_MS : round_ms;
    if (account->youngest_ms > 0) {
        uint64_t wall = wall_ms (), waited_ms = wall > account->youngest_ms ? wall - account->youngest_ms : 0;
        uint64_t soon_ms =
            waited_ms / INTERVAL_DIVISOR > INTERVAL_MS_MIN ? waited_ms / INTERVAL_DIVISOR : INTERVAL_MS_MIN;
        interval_ms = soon_ms < interval_ms ? soon_ms : interval_ms;
    }
    return !account->reading && !account->removed && (account->read_ms == 0 || now >= account->read_ms + interval_ms);
}

/* Accounts with a waiting payment go first, and among equals the one that was read longest ago. */
static struct account *next_due (const struct worker *worker, uint64_t now)
{
    struct account *best = NULL;
    for (struct account *account = worker->payment_events->accounts; account != NULL; account = account->next) {
        if (!is_due (account, worker->options.round_ms, now))
            continue;
        int urgency = best == NULL ? 1 : (account->youngest_ms > 0) - (best->youngest_ms > 0);
        if (urgency > 0 || (urgency == 0 && account->read_ms < best->read_ms))
            best = account;
    }
    return best;
}

void payment_events_tick (struct worker *worker, uint64_t now)
{
    struct payment_events *events = worker->payment_events;
    for (uint32_t i = 0; events->wants_probe && i < worker->shards_count; i++)
        events->wants_probe = !start_probe (&worker->shards[i]);
    if (!events->loading && now >= events->load_ms) {
        events->loading = start (worker, "");
        events->load_ms = now + worker->options.round_ms;
    }
    pthread_mutex_lock (&events->lock);
    while (events->reading < READS_MAX) {
        struct account *account = next_due (worker, now);
        if (account == NULL || !start (worker, account->name))
            break;
        account->reading = true;
        events->reading++;
    }
    pthread_mutex_unlock (&events->lock);
}

void payment_events_reload (struct worker *worker)
{
    worker->payment_events->load_ms = 0;
}

/* A read is not stored as a task, so a dead one reports its failure. It names no payment, so a retry only removes it. */
static bool raise_alarm (struct worker *worker, const char *name, const char *error)
{
    char text[WORKER_ERROR_SIZE];
    snprintf (text, sizeof text, "events of the Stripe account '%.30s': %.135s", name, error);
    for (struct shard *shard = worker->shards; shard < worker->shards + worker->shards_count; shard++)
        if (shard->open) {
            shard_add_dead (shard,
                &(struct maitred_task){
                    .kind = MAITRED_TASK_KIND_PAYMENT, .provider = shard->about, .about = shard->about, .error = text});
            return true;
        }
    return false;
}

void payments_ended (struct worker *worker, const struct job *job)
{
    struct payment_events *events = worker->payment_events;
    const char *name = (const char *) job->data;
    if (job->task.kind != MAITRED_TASK_KIND_PAYMENT || !maitre_id_is_zero (&job->task.about))
        return;
    if (*name == '\0') {
        events->loading = false;
        if (job->end != TASK_DONE)
            events->load_ms = now_ms () + INTERVAL_MS_MIN;
        return;
    }
    if (job->end != TASK_DONE && !worker->stopping)
        worker_say ("the events of the Stripe account '%s' cannot be read: %s", name, job->error);
    events->reading--;
    pthread_mutex_lock (&events->lock);
    struct account *account = find_account (events, name);
    if (account != NULL) {
        account->reading = false;
        account->failed = job->end == TASK_AGAIN;
        if (account->failed)
            payment_probe_request (worker);
        account->failures = job->end == TASK_DONE || events->probe_fails ? 0 : account->failures + 1;
        bool lasts = job->end == TASK_DEAD || account->failures >= ALARM_FAILURES;
        if (!account->alarmed || job->end == TASK_DONE)
            account->alarmed = lasts && !account->removed && raise_alarm (worker, name, job->error);
        account->read_ms = now_ms ();
    }
    pthread_mutex_unlock (&events->lock);
}
