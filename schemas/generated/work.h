/* Made by maitred_codegen from schemas/work.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_WORK_H
#define MAITRED_SCHEMAS_GENERATED_WORK_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/events.h"
#include "schemas/generated/link.h"

#define HOOK_URL_LEN_MAX 500
#define SECRET_HOOK_KEY_LEN_MAX 64

/* webhook: an event is told to an address; mail: an e-mail; postcode: one is looked up; payment: a card processor is asked */
enum task_kind {
    TASK_KIND_WEBHOOK = 1,
    TASK_KIND_MAIL = 2,
    TASK_KIND_POSTCODE = 3,
    TASK_KIND_PAYMENT = 4,
};
extern const struct codec_enum task_kind_enum;

struct task {
    struct id task; /* in its provider's shard; it has the time of the event that caused it, so that it is created only once */
    uint64_t kind; /* enum task_kind */
    struct id provider; /* the provider that it concerns */
    struct id about; /* tasks of one kind about the same object run in order */
    uint64_t due_ms; /* the earliest time of the next attempt */
    uint64_t attempts; /* the number of failed attempts */
    bool has_hook;
    struct id hook; /* the webhook, for a webhook task */
    bool has_data;
    struct bytes data; /* additional data, depending on the kind */
    bool has_error;
    struct bytes error; /* why the last attempt failed */
    bool has_dead;
    bool dead; /* abandoned: it needs manual attention */
};
#define TASK_ENCODED_MAX 2346
#define TASK_ARENA_MAX (UINT64_C (0))
extern const struct codec_type task_type;

/* One row a shard: how far its feed was read, and how many tasks there are. */
struct work_mark {
    uint64_t version; /* grows with every save */
    uint64_t tasks;
    uint64_t dead;
    bool has_cursor;
    struct bytes cursor;
    bool has_unread_ms;
    uint64_t unread_ms; /* no event behind the cursor is older than this */
    bool has_reminded_ms;
    uint64_t reminded_ms; /* the reminders that were due until then have become tasks */
};
#define WORK_MARK_ENCODED_MAX 122
#define WORK_MARK_ARENA_MAX (UINT64_C (0))
extern const struct codec_type work_mark_type;

/* Which of several workers works. The system shard keeps it. */
struct work_lease {
    struct id worker;
    uint64_t until_ms;
    bool has_machine;
    struct bytes machine;
    bool has_stopped;
    bool stopped; /* the worker gave the lease up; the row stays to show that one is expected */
    bool has_needs_mail;
    bool needs_mail; /* a worker with a mail server has asked for the lease, so none without one gets it */
};
#define WORK_LEASE_ENCODED_MAX 106
#define WORK_LEASE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type work_lease_type;

struct work_lead_request {
    struct id worker; /* random, made by a worker when it starts */
    uint64_t for_ms; /* from now on; 0: it gives the work up */
    bool has_machine;
    struct bytes machine; /* the worker's host name, for the cluster's status */
    bool has_retire;
    bool retire; /* with for_ms 0: the cluster no longer expects a worker */
    bool has_sends_mail;
    bool sends_mail; /* whether the worker has a mail server; absent: unknown */
};
#define WORK_LEAD_REQUEST_ENCODED_MAX 100
#define WORK_LEAD_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type work_lead_request_type;

struct work_lead_reply {
    bool leads; /* the caller does */
    uint64_t for_ms; /* so long it, or somebody else, leads */
    bool has_needs_mail;
    bool needs_mail; /* the caller cannot lead, because it has no mail server */
};
#define WORK_LEAD_REPLY_ENCODED_MAX 11
#define WORK_LEAD_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type work_lead_reply_type;

struct work_open_request {
    struct id about; /* any id of the shard: one with the hash n - 1 names shard n */
    bool has_after;
    struct id after; /* tasks behind this one */
};
#define WORK_OPEN_REQUEST_ENCODED_MAX 37
#define WORK_OPEN_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type work_open_request_type;

struct work_open_reply {
    uint64_t version;
    bool has_cursor;
    struct bytes cursor; /* absent: the feed was not read yet */
    struct task *tasks; /* 0..100; that are not dead */
    size_t tasks_count;
    bool more;
};
#define WORK_OPEN_REPLY_TASKS_COUNT_MAX 100
#define WORK_OPEN_REPLY_ENCODED_MAX 234683
#define WORK_OPEN_REPLY_ARENA_MAX (UINT64_C (0) \
    + 100 * sizeof (struct task) + ARENA_ALIGNMENT)
extern const struct codec_type work_open_reply_type;

/* All of it at once, or nothing: a worker that was replaced meanwhile is refused. */
struct work_save_request {
    struct id about;
    uint64_t version; /* that was read or saved last */
    bool has_cursor;
    struct bytes cursor;
    bool has_tasks;
    struct task *tasks; /* 1..100; new ones, and those that have failed */
    size_t tasks_count;
    bool has_done;
    struct id *done; /* 1..100 */
    size_t done_count;
    bool has_reminded_ms;
    uint64_t reminded_ms; /* `until_ms` of work.Reminders, once all its events have become tasks */
};
#define WORK_SAVE_REQUEST_TASKS_COUNT_MAX 100
#define WORK_SAVE_REQUEST_DONE_COUNT_MAX 100
#define WORK_SAVE_REQUEST_ENCODED_MAX 236414
#define WORK_SAVE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 100 * sizeof (struct task) + ARENA_ALIGNMENT \
    + 100 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type work_save_request_type;

struct work_save_reply {
    uint64_t version;
};
#define WORK_SAVE_REPLY_ENCODED_MAX 11
#define WORK_SAVE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type work_save_reply_type;

/* Work that the feed does not announce, a page at a time: node/services/messaging/sweep/sweep.h. */
struct work_sweep_request {
    struct id about; /* any id of the shard */
    bool has_position;
    struct bytes position; /* from the previous page, as is the next field */
    bool has_until_ms;
    uint64_t until_ms;
};
#define WORK_SWEEP_REQUEST_ENCODED_MAX 96
#define WORK_SWEEP_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type work_sweep_request_type;

struct work_sweep_reply {
    struct feed_event *events; /* 0..100; each has one provider, and the seq 0 */
    size_t events_count;
    bool has_position;
    struct bytes position; /* absent on the last page */
    uint64_t until_ms; /* the end of the period that is searched */
    bool has_since_ms;
    uint64_t since_ms; /* its beginning, if that is known */
    bool has_missed;
    uint64_t missed; /* of work.Missed: how many events were dropped unread */
};
#define WORK_SWEEP_REPLY_EVENTS_COUNT_MAX 100
#define WORK_SWEEP_REPLY_ENCODED_MAX 77601
#define WORK_SWEEP_REPLY_ARENA_MAX (UINT64_C (0) \
    + 100 * sizeof (struct feed_event) + ARENA_ALIGNMENT \
    + 100 * FEED_EVENT_ARENA_MAX)
extern const struct codec_type work_sweep_reply_type;

struct work_list_request {
    bool has_provider;
    struct id provider; /* default: all providers (for operators) */
    bool has_dead;
    bool dead; /* list abandoned tasks; default: pending tasks */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define WORK_LIST_REQUEST_ENCODED_MAX 629
#define WORK_LIST_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type work_list_request_type;

struct work_list_reply {
    struct task *tasks; /* 0..1000 */
    size_t tasks_count;
    bool has_page_token;
    struct bytes page_token;
};
#define WORK_LIST_REPLY_TASKS_COUNT_MAX 1000
#define WORK_LIST_REPLY_ENCODED_MAX 2346609
#define WORK_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct task) + ARENA_ALIGNMENT)
extern const struct codec_type work_list_reply_type;

struct work_retry_request {
    struct id task; /* an abandoned task */
    bool has_drop;
    bool drop; /* delete the task instead of retrying it */
    bool has_similar;
    bool similar; /* also the provider's other abandoned tasks of the same kind and webhook */
};
#define WORK_RETRY_REQUEST_ENCODED_MAX 25
#define WORK_RETRY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type work_retry_request_type;

struct work_retry_reply {
    struct id task;
    bool has_count;
    uint64_t count; /* with `similar`: the number of tasks that were retried or deleted */
};
#define WORK_RETRY_REPLY_ENCODED_MAX 31
#define WORK_RETRY_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type work_retry_reply_type;

/* A webhook: a URL that receives a provider's events. */
struct hook {
    struct id hook;
    struct id provider;
    struct bytes url;
    bool has_kinds;
    uint64_t *kinds; /* 1..8; enum feed_kind; default: all of the provider's events */
    size_t kinds_count;
    uint64_t since_ms;
    bool has_secret;
    struct bytes secret; /* the secret that signs deliveries; it is derived, and stored only by a restore */
    bool has_former_secret;
    struct bytes former_secret; /* in replies only: also signs deliveries while the cluster's previous secret is still valid */
    bool has_serial;
    uint64_t serial; /* the secret is derived from this and the id; absent: from the id alone */
    bool has_disabled_ms;
    uint64_t disabled_ms; /* when its URL answered 410 Gone. It gets no events until it is saved again */
    bool has_maker;
    struct link_maker maker; /* who saved it last. Absent: unknown, so it works until it is removed */
};
#define HOOK_KINDS_COUNT_MAX 8
#define HOOK_ENCODED_MAX 751
#define HOOK_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type hook_type;

struct put_hook_request {
    struct id hook; /* in the provider's shard */
    struct id provider;
    struct bytes url;
    bool has_kinds;
    uint64_t *kinds; /* 1..8; enum feed_kind; default: those that the webhook has; for a new one, all */
    size_t kinds_count;
    bool has_all_kinds;
    bool all_kinds; /* without `kinds`: the webhook gets all events again */
};
#define PUT_HOOK_REQUEST_KINDS_COUNT_MAX 8
#define PUT_HOOK_REQUEST_ENCODED_MAX 555
#define PUT_HOOK_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type put_hook_request_type;

struct put_hook_reply {
    struct hook hook;
};
#define PUT_HOOK_REPLY_ENCODED_MAX 753
#define PUT_HOOK_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * HOOK_ARENA_MAX)
extern const struct codec_type put_hook_reply_type;

struct remove_hook_request {
    struct id hook;
};
#define REMOVE_HOOK_REQUEST_ENCODED_MAX 19
#define REMOVE_HOOK_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type remove_hook_request_type;

struct remove_hook_reply {
    struct id hook;
};
#define REMOVE_HOOK_REPLY_ENCODED_MAX 19
#define REMOVE_HOOK_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type remove_hook_reply_type;

struct disable_hook_request {
    struct id hook;
    struct bytes url; /* that answered; a webhook that has another URL by now stays enabled */
};
#define DISABLE_HOOK_REQUEST_ENCODED_MAX 523
#define DISABLE_HOOK_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type disable_hook_request_type;

struct list_hooks_request {
    bool has_provider;
    struct id provider; /* default: all providers (for operators) */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
    bool has_in_shard_of;
    struct id in_shard_of; /* without provider: only those in the shard of this id */
};
#define LIST_HOOKS_REQUEST_ENCODED_MAX 645
#define LIST_HOOKS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type list_hooks_request_type;

struct list_hooks_reply {
    struct hook *hooks; /* 0..1000 */
    size_t hooks_count;
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_HOOKS_REPLY_HOOKS_COUNT_MAX 1000
#define LIST_HOOKS_REPLY_ENCODED_MAX 751609
#define LIST_HOOKS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct hook) + ARENA_ALIGNMENT \
    + 1000 * HOOK_ARENA_MAX)
extern const struct codec_type list_hooks_reply_type;

#endif
