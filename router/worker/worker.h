/* maitre-worker: does what the cluster asks of others. Nodes never wait for an outside service; this program does.
 *
 * Room: router/worker, a client on libmaitre like others. It keeps nothing: tasks, and how far each shard's feed was read, are in the
 * cluster (node/services/messaging/work). Run two: the one that has the lease works.
 *
 *   feed of a shard --hear--> tasks --saved with the cursor--> run, on threads of their kind --saved: done, again later, or given up
 *
 * The main thread talks to the cluster without waiting (shard.c, lead.c) and hands tasks out (jobs.c); the threads of a kind run one task at a
 * time and may block. Each has a handle of libmaitre and one of libcurl.
 *
 * Invariants
 *   1. A task runs only after it was saved, and is forgotten only after its end was.
 *   2. Of tasks of a kind about the same thing one runs at a time, in order; only a refused mail is overtaken.
 *   3. So everything is done at least once, and twice only when a worker ended in between: what must not happen twice carries run->key.
 */
#ifndef MAITRED_ROUTER_WORKER_WORKER_H
#define MAITRED_ROUTER_WORKER_WORKER_H

#include <curl/curl.h>
#include <maitred.h>
#include <pthread.h>
#include <stdatomic.h>

#include "router/worker/allow.h"
#include "router/worker/mail/mail.h"

#define WORKER_SERVICES_MAX 8
#define WORKER_ERROR_SIZE 200

/* ---- options: main.c */

struct postcode_service {
    const char *url;
    bool match; /* the form of "status": "match" */
};

/* --mail-tls */
enum mail_tls { MAIL_TLS_AUTO, MAIL_TLS_VERIFY, MAIL_TLS_ENCRYPT, MAIL_TLS_MAY, MAIL_TLS_NONE };

struct worker_options {
    const char *cluster_file, *endpoints, *pid_file;
    const char *token;
    const char *metrics; /* ADDRESS:PORT; NULL: none */
    struct postcode_service services[WORKER_SERVICES_MAX];
    size_t services_count;
    const char *outcodes;   /* a CSV file; NULL: none */
    struct allow allow;     /* where webhooks may go */
    struct allow calendars; /* where the feeds of portals may come from */
    uint32_t calendar_interval_s;
    const char *mail, *mail_from, *mail_login, *mail_ca;
    struct mail_sender mail_sender; /* mail_from, taken apart */
    enum mail_tls mail_tls;
    uint32_t digest_after_ms;
    bool check, attempts_given, until_idle;
    const char *site;                    /* the gateway's, for links in mails; NULL: none */
    const char *payments, *payments_key; /* the card processor */
    uint32_t lease_ms, retry_ms, attempts_max, round_ms;
};

/* ---- a task and its kind: tasks.c */

enum task_end {
    TASK_DONE,
    TASK_AGAIN, /* later, and not before run->later_ms; after attempts_max it is given up */
    TASK_DEAD,  /* given up at once: it would fail again */
    TASK_LATER, /* in run->later_ms; it has not failed */
};

/* What a task runs with, on a thread of its kind. */
struct run {
    const struct worker *worker;
    struct maitre *client;         /* calls may wait */
    CURL *curl;                    /* http_send, mail */
    char key[MAITRE_ID_TEXT_SIZE]; /* of this task, whoever runs it and however often: an idempotency key */
    char error[WORKER_ERROR_SIZE]; /* why it is not done: people read it */
    uint32_t later_ms;
    bool is_retry;
    bool recipient_failed; /* the operator's service works, but has refused this task */
    bool is_expendable;    /* it has refused the address of a mail that anybody can cause */
};

/* Sets run->error; what others said may be in it. */
void run_say (struct run *run, const char *format, ...) __attribute__ ((format (printf, 2, 3)));

/* A task that is new, for task_type.hear. */
struct heard {
    struct worker *worker;
    uint32_t shard;
    const struct maitred_feed_event *event;
    /* Makes one; ids and strings are copied. Its id and times are filled in. */
    void (*add) (struct heard *heard, const struct maitred_task *task);
    void *to; /* add's */
    unsigned made;
};

struct task_type {
    enum maitred_task_kind kind;
    unsigned threads; /* tasks at once; a slow kind delays no other */
    enum task_end (*run) (struct run *run, const struct maitred_task *task);
    void (*hear) (struct heard *heard);                   /* NULL: its tasks come from the cluster */
    bool (*is_on) (const struct worker_options *options); /* NULL: always */
};
extern const struct task_type task_types[];
extern const size_t task_types_count;

/* ---- jobs.c: tasks in memory, and the threads that run them */

enum job_state { JOB_NEW, JOB_WAITING, JOB_RUNNING, JOB_ENDED };

struct job {
    struct maitred_task task; /* what it points to is behind it */
    enum job_state state;
    enum task_end end;
    bool saving, orphan;   /* in the save that is under way; its shard was given up while it ran */
    uint64_t due_ms;       /* by now_ms () */
    uint32_t later_ms;     /* run->later_ms */
    uint64_t duration_ms;  /* of its last attempt */
    uint64_t destination;  /* queue_destination; 0: a service of the operator's */
    bool recipient_failed; /* run->recipient_failed */
    bool is_expendable;    /* run->is_expendable */
    bool stuck;            /* its recipient has failed, or that of the task in front of it */
    struct job *next;      /* in a line */
    char error[WORKER_ERROR_SIZE];
    uint8_t data[];
};

struct pool;

bool jobs_open (struct worker *worker); /* starts the threads; false: no memory */
/* Waits for what runs, and leaves the rest to the next worker. */
void jobs_close (struct worker *worker);
/* A copy of the task; NULL: no memory. */
struct job *job_new (const struct maitred_task *task, enum job_state state);
/* Hands it to the threads of its kind; false: there are none. */
bool job_run (struct worker *worker, struct job *job);
/* Takes it back if it still waits for a thread. False: a thread has it. */
bool job_recall (struct worker *worker, struct job *job);
/* Those that have ended since, in a line. */
struct job *jobs_ended (struct worker *worker);

/* ---- shard.c */

#define SHARD_CURSOR_MAX 64

/* A search by sweep.c. */
struct sweep {
    bool asking, finished;
    uint64_t next_ms, until_ms; /* no call before; the end of the period, from the first page */
    unsigned found;
    size_t position_len; /* 0: the first page is next */
    uint8_t position[64];
};

struct shard {
    struct worker *worker;
    uint32_t number;
    struct maitre_id about;
    bool open, stale;                   /* its tasks are known; something has changed them */
    bool stale_again;                   /* it has done so since their first page was asked for */
    bool opening, saving, reading;      /* calls under way; never the first two at once */
    bool full;                          /* of tasks: nothing new is saved for a while */
    bool missed;                        /* an event became no task: there was no memory */
    bool lost;                          /* events left unheard: it begins with the oldest that is there */
    uint64_t version, call_ms, read_ms; /* no calls, no reading before */
    uint64_t unsaved, unsaved_sent;     /* events read since the cursor was saved; those in the save under way */
    uint64_t saved_ms;                  /* when the cursor was last saved */
    uint64_t read_round, empty_round;   /* worker->round at the start of the last read, and of the last empty one */
    bool catching_up;                   /* with what it lost, before it reads on */
    struct sweep catch_up, reminders, inboxes;
    uint64_t reminded_ms,
        reminded_sent; /* to be saved once the reminders' tasks are, or 0; the same in the save under way */
    size_t cursor_len;
    uint8_t cursor[SHARD_CURSOR_MAX];
    bool reads_ahead; /* the read under way is for payments alone, because the feed waits */
    size_t ahead_len; /* how far such reads have come; 0: no further than the cursor */
    uint8_t ahead[SHARD_CURSOR_MAX];
    uint64_t ahead_seq, ahead_ms; /* the last event that they have read; no such read before */
    bool hooks_known;             /* the worker has its present webhooks */
    uint64_t hooks_seq;           /* the webhooks are loaded again after this event, so earlier changes need no load */
    struct maitre_id opened;      /* the last task of the page before */
    struct job **jobs;            /* in order */
    size_t jobs_count, jobs_size;
    uint64_t due_ms; /* the next time that something may be run; 0: look */
    unsigned generation;
};

void shard_tick (struct shard *shard, uint64_t now);
/* Forgets everything: another worker has it. */
void shard_drop (struct shard *shard);
/* A task has ended: what will be saved of it. */
void shard_ended (const struct worker *worker, struct job *job);
/* Something that no event told of is to be done, unless a task is at it. False: the shard does not hear events yet. */
bool shard_take_up (struct shard *shard, const struct maitred_task *task);
/* It has so many tasks that its feed waits. */
bool shard_is_blocked (const struct shard *shard);
/* Nothing waits to be saved. */
bool shard_is_idle (const struct shard *shard);
/* For --until-idle: the feed and the reminders are read, and no task runs or is due. */
bool shard_is_done (const struct shard *shard, uint64_t now);
/* Makes tasks of events that are not in the feed, by `only` or else by all kinds. False: the shard was dropped. */
bool shard_hear_made_up (
    struct shard *shard, const struct maitred_feed_event *events, size_t count, void (*only) (struct heard *heard));
/* Saves a task that is dead from the start, with its error. */
void shard_add_dead (struct shard *shard, const struct maitred_task *task);

/* ---- dispatch.c */

/* Hands the shard's due tasks to the threads, and sets shard->due_ms. */
void dispatch_due (struct shard *shard, uint64_t now);

/* ---- overflow.c */

/* If the shard is crowded, abandons tasks of the providers that are furthest above their share. No save may be
 * under way. */
void overflow_shed (struct shard *shard);

/* ---- sweep.c */

void sweep_tick (struct shard *shard, uint64_t now);

/* ---- hooks.c: which webhooks there are, as the main thread knows them */

struct hook {
    struct maitre_id hook, provider;
    uint32_t kinds; /* a bit for each; 0: all */
    uint64_t destination;
};
/* For job.destination; 0: there is no such webhook. */
uint64_t hooks_destination (const struct worker *worker, const struct maitre_id *hook);
void hooks_load (struct worker *worker);
void hooks_changed (struct shard *shard);

/* ---- lead.c */

/* Keeps the lease, or waits for it; true while it has it. */
bool lead_tick (struct worker *worker, uint64_t now);
void lead_give_up (struct worker *worker);

/* ---- the program */

struct worker {
    struct worker_options options;
    struct maitre *client; /* the main thread's; does not wait */
    struct maitre_id id;
    int wake;             /* an eventfd: a task has ended */
    atomic_bool stopping; /* threads look at it, too */
    struct shard *shards;
    uint32_t shards_count;
    uint64_t round; /* from 1; grows when a task ends, which may have caused events */
    /* lead.c */
    uint64_t lead_until_ms, lead_next_ms, lead_asked_ms, lead_answered_ms;
    uint64_t lead_unnamed_until_ms;      /* the cluster cannot take the name of this machine before its upgrade */
    uint64_t lead_mail_unknown_until_ms; /* nor whether this worker sends mail */
    bool lead_lacks_mail;                /* the last answer refused this worker for that */
    bool lead_asking;
    atomic_bool leads;
    /* hooks.c */
    struct hook *hooks, *hooks_new;
    size_t hooks_count, hooks_new_count;
    struct shard *hooks_shard;                      /* whose webhooks were asked for last; NULL: those of all shards */
    bool hooks_by_shard, hooks_asking, hooks_again; /* again: they have changed while they were asked for */
    uint64_t hooks_next_ms;
    uint32_t hooks_turn; /* the index of the shard that is next */
    /* payments_round.c: when it looks again, and whether it does just now */
    uint64_t waiting_ms;
    bool waiting_asking, waiting_partial;
    struct payment_events *payment_events;
    struct calendar_round { /* calendars.c */
        uint64_t next_ms;
        struct json_t *fetching; /* by the id of each calendar that has a job: whether it was requested meanwhile */
        bool partial;            /* a shard has been unavailable. Nodes before release 0.4.0 refuse this field */
        bool asking;
        size_t page_len; /* of the token of the round's next page; 0: the round is over */
        uint8_t page[600];
    } calendars;
    struct monitor *monitor; /* NULL without --metrics */
    struct pool *pools;      /* one a type */
    pthread_mutex_t lock;
    struct job *ended;
    struct postcodes *postcodes;
    struct mail_limit *mail_limit;
};

uint64_t now_ms (void);  /* CLOCK_MONOTONIC */
uint64_t wall_ms (void); /* since 1970 */
/* Logs a warning. */
void worker_say (const char *format, ...) __attribute__ ((format (printf, 1, 2)));

/* ---- check.c */

/* --check; returns the exit status. */
int check_run (const struct worker *worker);

/* ---- http.c */

struct http_request {
    const char *url, *body;                  /* body NULL: GET */
    const char *const *headers;              /* NULL ends them */
    void (*adjust) (CURL *curl, void *user); /* sets further options, such as another place for the body; or NULL */
    void *user;
    uint32_t timeout_ms;
    const struct allow *allow; /* NULL: the operator named the address himself */
    bool status_only;          /* the answer's body is not read */
};
struct http_answer {
    long code;              /* 0: none came */
    uint64_t retry_after_s; /* 0: it names no time */
    size_t len;
    char body[131072]; /* and a NUL; a longer answer is none */
};
/* Sends it; follows no redirect, goes through no proxy. False, with run->error set: there is no answer. */
bool http_send (struct run *run, const struct http_request *request, struct http_answer *answer);

/* ---- the kinds */
enum task_end postcode_run (struct run *run, const struct maitred_task *task);
bool postcodes_open (struct worker *worker);
void postcodes_close (struct worker *worker);
/* Asks for a postcode that exists. False, with run->error set: the service does not work. */
bool postcode_check (struct run *run, const struct postcode_service *service);
enum task_end webhook_run (struct run *run, const struct maitred_task *task);
/* The bit of a kind in hook.kinds. All kinds that are newer than this worker share one, and are never delivered. */
uint32_t webhook_kind_bit (enum maitred_feed_kind kind);
void webhook_hear (struct heard *heard);
enum task_end mail_run (struct run *run, const struct maitred_task *task);
/* Sends a mail about an account within the limits. */
enum task_end mail_deliver (struct run *run, const struct maitred_task *task, const char *to, bool is_confirmed,
    const struct mail_about *about);
enum task_end mail_account_run (struct run *run, const struct maitred_task *task, enum mail_news news);
/* Writes the mail, with its business's logo and legal texts if it goes to a guest. NULL: run->error says why. */
char *mail_branded_text (struct run *run, const struct mail_about *content);
/* Adds the dates of a series to a mail about a reservation. It may replace the reservation and the news, also by
 * MAIL_NONE. False: the cluster did not answer. In either case, mail_related_free must follow. */
bool mail_related_find (struct run *run, const struct maitred_task *task, struct mail_about *about);
void mail_related_free (struct mail_about *about);
/* Sets the amount that a cancellation refunds. False: the cluster did not answer. */
bool mail_related_find_refund (struct run *run, struct mail_about *about);
/* Sets due_minor if other shards have bills for the booking. It stays 0 if one of them is unavailable. */
void mail_related_find_due (struct run *run, struct maitred_reservation *reservation);
/* mail_joint.c: the withdrawal that made this version of the reservation, or NULL. */
const struct maitred_provider_answer *mail_joint_withdrawal (const struct mail_about *about, uint32_t version);
/* Fills about->joint. False: the cluster did not answer. In either case, mail_joint_close must follow. */
bool mail_joint_find (struct run *run, struct mail_about *about);
/* Corrects about->news for the desk of about->provider, also to MAIL_NONE. False: the cluster did not answer. */
bool mail_joint_check_notification (struct run *run, struct mail_about *about, uint32_t version);
void mail_joint_close (struct mail_joint *joint);
/* Fills about->joint.joined. False: the cluster did not answer. */
bool mail_joint_find_joined (struct run *run, const struct maitred_task *task, struct mail_about *about);
struct mail_invoice {
    const struct invoice *invoice;
    char to[MAIL_ADDRESS_SIZE], language[36];
};
/* Sets *found, which the caller frees, or returns how the task ends without a mail. */
enum task_end mail_invoice_find (struct run *run, const struct maitred_task *task, struct mail_invoice **found);
void mail_hear (struct heard *heard);
void mail_hear_reminder (struct heard *heard);
void mail_inbox_tick (struct shard *shard, uint64_t now);
enum task_end mail_inbox_run (struct run *run, const struct maitred_task *task, enum mail_news news);
/* Only if the customer can open the link: they have an account, or made about->reservation themselves. */
enum task_end mail_deliver_to_customer (
    struct run *run, const struct maitre_id *customer, const struct mail_about *about);
/* To the address of the business, or else to that of its owner. */
enum task_end mail_deliver_to_business (struct run *run, const struct mail_about *about);
bool mail_task_is_notification (const struct maitred_task *task);
/* Through the operator's server, to this address. */
enum task_end mail_send (struct run *run, const char *to, const char *text, bool anybody_can_cause);
/* Sets the removed items of a mail about a reservation. False: the cluster did not answer. */
bool mail_removed_find (struct run *run, struct mail_about *about);
/* Begins a mail and abandons it. False, with run->error set: the server does not take mail. */
bool mail_check (struct run *run);
enum task_end payment_run (struct run *run, const struct maitred_task *task);
void payment_hear (struct heard *heard);
bool payments_are_on (const struct worker_options *options);
/* For --check: tries the key, and with run->client the providers' own accounts. run->error describes either result. */
bool payments_check (struct run *run);

/* ---- auto_move.c */

enum auto_move { AUTO_MOVE_UNWANTED, AUTO_MOVE_DONE, AUTO_MOVE_REFUSED, AUTO_MOVE_FAILED /* for now */ };
/* For a request that has been approved, before the mail that asks its customer to confirm the move. */
enum auto_move auto_move_run (struct run *run, const struct maitre_id *request);

/* ---- payments_round.c */

void payments_tick (struct worker *worker, uint64_t now);
/* A feed begins: there may be payments from before. */
void payments_missed (struct worker *worker);

/* ---- payments_events.c */

bool payments_open (struct worker *worker); /* false: no memory */
void payments_close (struct worker *worker);
/* A job of no shard has ended: maybe a read of Stripe's events. */
void payments_ended (struct worker *worker, const struct job *job);

#endif
