/* Tasks for maitre-worker: one worker works, nothing that was saved is lost, what was given up waits for a person. A twin applies every entry,
 * and services_check runs after each. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/messaging/events/events.h"
#include "node/services/messaging/work/work.h"
#include "schemas/formats/task_error.h"
#include "schemas/generated/calendar.h"
#include "test/support/plant.h"
#include "test/support/services_rig.h"

static struct world rig, *w = &rig;
static struct id provider, other;
static struct principal boss, owner, rival;

static int set_up (void **state)
{
    (void) state;
    rig_init (w, 1);
    world_add_twin (w);
    boss = world_principal (2, ROLE_OPERATOR);
    owner = world_principal (3, ROLE_CUSTOMER);
    rival = world_principal (4, ROLE_CUSTOMER);
    provider = rig_put_provider (w, &owner.id);
    other = rig_put_provider (w, &rival.id);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

/* ---- calls */

static struct work_open_reply shard;

static void look (void)
{
    struct work_open_request request = {.about = provider};
    assert_int_equal (world_read (w, METHOD_NUMBER_WORK_OPEN, &boss, &request), STATUS_OK);
    world_reply (w, &work_open_reply_type, &shard);
}

static struct task task (uint64_t number)
{
    struct id id = id_make (w->now_ms, id_hash (&provider), number);
    return (struct task){.task = id, .kind = TASK_KIND_MAIL, .provider = provider, .about = id, .due_ms = w->now_ms};
}

static enum status save (uint64_t version, struct task *tasks, size_t count, struct id *done, size_t done_count)
{
    struct work_save_request request = {.about = provider,
        .version = version,
        .has_tasks = count > 0,
        .tasks = tasks,
        .tasks_count = count,
        .has_done = done_count > 0,
        .done = done,
        .done_count = done_count};
    return world_call (w, METHOD_NUMBER_WORK_SAVE, &boss, &request);
}

static size_t count_listed (const struct principal *who, const struct id *of, bool dead)
{
    struct work_list_request request = {
        .has_provider = of != NULL, .provider = of != NULL ? *of : provider, .has_dead = dead, .dead = dead};
    struct work_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_WORK_LIST, who, &request), STATUS_OK);
    world_reply (w, &work_list_reply_type, &reply);
    return reply.tasks_count;
}

static struct work_lead_reply lead (uint64_t worker, uint64_t for_ms)
{
    struct work_lead_request request = {.worker = id_make (1, 1, worker), .for_ms = for_ms};
    struct work_lead_reply reply;
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_LEAD, &boss, &request), STATUS_OK);
    world_reply (w, &work_lead_reply_type, &reply);
    return reply;
}

/* ---- tests */

static void test_services_work__one_worker_leads_at_a_time (void **state)
{
    (void) state;
    w->config.shard = 0; /* the system shard */
    assert_true (lead (1, 5000).leads);
    w->now_ms += 3000;
    assert_false (lead (2, 5000).leads);
    assert_int_equal (lead (2, 5000).for_ms, 2000);
    assert_true (lead (1, 5000).leads);
    w->now_ms += 4999;
    assert_false (lead (2, 5000).leads);
    w->now_ms += 1;
    assert_true (lead (2, 5000).leads);
    assert_false (lead (1, 5000).leads);
    assert_false (lead (1, 0).leads); /* gives up what it has not */
    assert_false (lead (1, 5000).leads);
    assert_false (lead (2, 0).leads);
    assert_true (lead (1, 5000).leads);
    struct work_lead_request request = {.worker = owner.id, .for_ms = 1};
    assert_refused (
        world_call (w, METHOD_NUMBER_WORK_LEAD, &owner, &request), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
}

static void test_services_work__who_was_replaced_saves_nothing (void **state)
{
    (void) state;
    struct task tasks[] = {task (1), task (2)};
    look ();
    assert_int_equal (shard.version, 0);
    assert_int_equal (save (0, tasks, 2, NULL, 0), STATUS_OK);
    assert_refused (save (0, NULL, 0, &tasks[0].task, 1), STATUS_ABORTED, "STALE_VERSION");
    assert_int_equal (w->refusal.version, 1);
    look ();
    assert_int_equal (shard.tasks_count, 2);
    assert_int_equal (save (1, NULL, 0, &tasks[0].task, 1), STATUS_OK);
    assert_int_equal (save (2, NULL, 0, &tasks[0].task, 1), STATUS_OK); /* done is done */
    look ();
    assert_int_equal (shard.tasks_count, 1);
    assert_true (id_equal (&shard.tasks[0].task, &tasks[1].task));
    struct work_save_request request = {.about = provider, .version = 3};
    assert_refused (
        world_call (w, METHOD_NUMBER_WORK_SAVE, &owner, &request), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
    request.has_cursor = true;
    request.cursor = BYTES_LITERAL ("nonsense");
    assert_refused (world_call (w, METHOD_NUMBER_WORK_SAVE, &boss, &request), STATUS_INVALID_ARGUMENT, "BAD_CURSOR");
}

static void test_services_work__a_feed_goes_on_from_where_it_was_saved (void **state)
{
    (void) state;
    struct events_read_request read = {
        .about = provider, .has_all = true, .all = true, .has_oldest = true, .oldest = true};
    struct events_read_reply events;
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, &boss, &read), STATUS_OK);
    world_reply (w, &events_read_reply_type, &events);
    uint8_t cursor[64];
    size_t len = events.cursor.len;
    memcpy (cursor, events.cursor.data, len);
    struct work_save_request request = {.about = provider, .has_cursor = true, .cursor = bytes_of (cursor, len)};
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_SAVE, &boss, &request), STATUS_OK);
    assert_int_equal (save (1, NULL, 0, NULL, 0), STATUS_OK); /* keeps it */
    look ();
    assert_true (shard.has_cursor);
    assert_memory_equal (shard.cursor.data, cursor, len);
}

static void test_services_work__what_was_given_up_waits_for_a_person (void **state)
{
    (void) state;
    struct task tasks[] = {task (1), task (2)};
    assert_int_equal (save (0, tasks, 2, NULL, 0), STATUS_OK);
    tasks[0].attempts = 7;
    tasks[0].has_error = tasks[0].has_dead = tasks[0].dead = true;
    tasks[0].error = BYTES_LITERAL ("nobody answered");
    assert_int_equal (save (1, tasks, 1, NULL, 0), STATUS_OK);
    assert_int_equal (count_listed (&boss, NULL, false), 1);
    assert_int_equal (count_listed (&owner, &provider, true), 1);
    assert_int_equal (count_listed (&rival, &other, true), 0);
    struct work_list_request list = {.has_provider = true, .provider = provider};
    assert_refused (world_read (w, METHOD_NUMBER_WORK_LIST, &rival, &list), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    list.has_provider = false;
    assert_refused (world_read (w, METHOD_NUMBER_WORK_LIST, &owner, &list), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    struct work_retry_request retry = {.task = tasks[0].task};
    assert_refused (world_call (w, METHOD_NUMBER_WORK_RETRY, &rival, &retry), STATUS_NOT_FOUND, "NO_TASK");
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_RETRY, &owner, &retry), STATUS_OK);
    assert_refused (world_call (w, METHOD_NUMBER_WORK_RETRY, &owner, &retry), STATUS_NOT_FOUND, "NO_TASK");
    look ();
    assert_int_equal (shard.tasks_count, 2);
    assert_int_equal (shard.tasks[0].attempts, 0);
    assert_int_equal (save (2, tasks, 1, NULL, 0), STATUS_OK);
    retry.has_drop = retry.drop = true;
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_RETRY, &owner, &retry), STATUS_OK);
    assert_int_equal (count_listed (&boss, NULL, true), 0);
}

static void test_services_work__there_is_an_end_to_what_waits (void **state)
{
    (void) state;
    struct task tasks[100];
    uint64_t version = 0, number = 0;
    w->unchecked = true;
    for (; number + 100 <= WORK_TASKS_MAX; version++) {
        for (size_t i = 0; i < 100; i++)
            tasks[i] = task (++number);
        assert_int_equal (save (version, tasks, 100, NULL, 0), STATUS_OK);
    }
    struct task last = tasks[0];
    for (size_t i = 0; i < 100; i++)
        tasks[i] = task (++number);
    assert_refused (save (version, tasks, 100, NULL, 0), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_TASKS");
    assert_int_equal (save (version++, &last, 1, NULL, 0), STATUS_OK); /* one that is there may fail again */
    /* The provider with the most dead tasks loses its oldest. The very first one is a neighbour's. */
    for (size_t done = 0; done < WORK_DEAD_MAX + 100; done += 100, version++) {
        for (size_t i = 0; i < 100; i++) {
            tasks[i] = task (done + i + 1);
            tasks[i].has_dead = tasks[i].dead = true;
        }
        if (done == 0)
            tasks[0].provider = rig_id (w, id_hash (&provider));
        assert_int_equal (save (version, tasks, 100, NULL, 0), STATUS_OK);
    }
    w->unchecked = false;
    rig_check (w);
    struct work_list_request request = {.has_dead = true, .dead = true, .has_page_size = true, .page_size = 1000};
    struct work_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_WORK_LIST, &boss, &request), STATUS_OK);
    world_reply (w, &work_list_reply_type, &reply);
    assert_int_equal (reply.tasks_count, WORK_DEAD_MAX);
    struct task neighbours = task (1), oldest = task (102);
    assert_true (id_equal (&reply.tasks[0].task, &neighbours.task));
    assert_true (id_equal (&reply.tasks[1].task, &oldest.task));
}

static void test_services_work__a_lost_payment_outlasts_other_abandoned_tasks (void **state)
{
    (void) state;
    struct task lost = task (0), tasks[WORK_SAVE_REQUEST_TASKS_COUNT_MAX];
    const size_t count = sizeof tasks / sizeof *tasks;
    lost.kind = TASK_KIND_PAYMENT;
    lost.has_data = lost.has_dead = lost.dead = true;
    lost.data = BYTES_LITERAL ("lost");
    assert_int_equal (save (0, &lost, 1, NULL, 0), STATUS_OK);
    for (uint64_t version = 1; version <= WORK_DEAD_MAX / count; version++) {
        for (size_t i = 0; i < count; i++) {
            tasks[i] = task (version * count + i);
            tasks[i].has_dead = tasks[i].dead = true;
        }
        assert_int_equal (save (version, tasks, count, NULL, 0), STATUS_OK);
    }
    struct work_retry_request retry = {.task = lost.task};
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_RETRY, &owner, &retry), STATUS_OK);
}

static enum status put_hook (const struct principal *who, const struct id *id, const struct id *of, const char *url)
{
    struct put_hook_request request = {.hook = *id, .provider = *of, .url = bytes_text (url)};
    return world_call (w, METHOD_NUMBER_HOOK_PUT, who, &request);
}

static void test_services_work__a_provider_says_whom_its_events_are_told_to (void **state)
{
    (void) state;
    static const char *const bad[] = {"example.com/x", "ftp://example.com", "https://", "https:///x", "http://a b",
        "https://me:secret@example.com/", "https://example.com/\n", "file:///etc/passwd"};
    struct id id = rig_id (w, id_hash (&provider)), elsewhere = rig_id (w, id_hash (&provider) + 1);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_refused (put_hook (&owner, &id, &provider, bad[i]), STATUS_INVALID_ARGUMENT, "BAD_URL");
    assert_refused (put_hook (&rival, &id, &provider, "https://example.com/"), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (
        put_hook (&owner, &elsewhere, &provider, "https://example.com/"), STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT");
    assert_int_equal (put_hook (&owner, &id, &provider, "https://example.com/a"), STATUS_OK);
    assert_int_equal (put_hook (&owner, &id, &provider, "https://example.com/b"), STATUS_OK); /* in its place */
    for (size_t i = 1; i < WORK_HOOKS_OF_ONE_MAX; i++) {
        struct id next = rig_id (w, id_hash (&provider));
        assert_int_equal (put_hook (&owner, &next, &provider, "https://example.com/"), STATUS_OK);
    }
    struct id more = rig_id (w, id_hash (&provider));
    assert_refused (
        put_hook (&owner, &more, &provider, "https://example.com/"), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_HOOKS");
    struct list_hooks_request list = {.has_provider = true, .provider = provider};
    struct list_hooks_reply reply;
    assert_refused (world_read (w, METHOD_NUMBER_HOOK_LIST, &rival, &list), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_read (w, METHOD_NUMBER_HOOK_LIST, &owner, &list), STATUS_OK);
    world_reply (w, &list_hooks_reply_type, &reply);
    assert_int_equal (reply.hooks_count, WORK_HOOKS_OF_ONE_MAX);
    assert_true (bytes_equal (reply.hooks[0].url, BYTES_LITERAL ("https://example.com/b")));
    struct remove_hook_request gone = {.hook = id};
    assert_refused (world_call (w, METHOD_NUMBER_HOOK_REMOVE, &rival, &gone), STATUS_NOT_FOUND, "NO_HOOK");
    assert_int_equal (world_call (w, METHOD_NUMBER_HOOK_REMOVE, &owner, &gone), STATUS_OK);
    assert_refused (world_call (w, METHOD_NUMBER_HOOK_REMOVE, &owner, &gone), STATUS_NOT_FOUND, "NO_HOOK");
}

static size_t count_kinds (const struct put_hook_request *request)
{
    struct put_hook_reply reply;
    assert_int_equal (world_call (w, METHOD_NUMBER_HOOK_PUT, &owner, request), STATUS_OK);
    world_reply (w, &put_hook_reply_type, &reply);
    return reply.hook.kinds_count;
}

static void test_services_work__a_webhook_that_is_saved_again_keeps_its_kinds (void **state)
{
    (void) state;
    struct put_hook_request request = {.hook = id_make (w->now_ms, id_hash (&provider), 7001),
        .provider = provider,
        .url = BYTES_LITERAL ("https://example.com/"),
        .has_kinds = true,
        .kinds = (uint64_t[]){FEED_KIND_RESERVATION},
        .kinds_count = 1};
    assert_int_equal (count_kinds (&request), 1);
    request.has_kinds = false;
    assert_int_equal (count_kinds (&request), 1);
    request.has_all_kinds = request.all_kinds = true;
    assert_int_equal (count_kinds (&request), 0);
}

static void test_services_work__all_abandoned_events_of_a_webhook_are_retried_at_once (void **state)
{
    (void) state;
    struct task tasks[6];
    for (uint64_t i = 0; i < 6; i++) {
        tasks[i] = task (i + 1);
        tasks[i].has_dead = tasks[i].dead = tasks[i].has_hook = true;
        tasks[i].kind = i == 3 ? TASK_KIND_MAIL : TASK_KIND_WEBHOOK;
        tasks[i].hook = id_make (1, 1, i == 4 ? 2 : 1);
    }
    tasks[5].provider = other;
    assert_int_equal (save (0, tasks, 6, NULL, 0), STATUS_OK);
    struct work_retry_request retry = {.task = tasks[1].task, .has_similar = true, .similar = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_RETRY, &owner, &retry), STATUS_OK);
    assert_int_equal (count_listed (&boss, NULL, false), 3);
    assert_int_equal (count_listed (&boss, NULL, true), 3);
}

static void test_services_work__a_webhook_shares_its_id_with_nothing (void **state)
{
    (void) state;
    struct id id = rig_id (w, id_hash (&provider));
    assert_refused (put_hook (&owner, &provider, &provider, "https://example.com/"), STATUS_ALREADY_EXISTS, "EXISTS");
    assert_int_equal (put_hook (&owner, &id, &provider, "https://example.com/"), STATUS_OK);
    struct put_offer_request offer = world_offer_request (w, &provider);
    offer.offer = id;
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &owner, &offer), STATUS_ALREADY_EXISTS, "EXISTS");
}

/* ---- the links of a revoked API key */

static const struct principal node = {.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};

static struct principal api_key (uint64_t number)
{
    return (struct principal){.id = id_make (2, 2, number), .kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_OPERATOR};
}

static struct id hook_of (struct principal maker)
{
    struct id id = rig_id (w, id_hash (&provider));
    assert_int_equal (put_hook (&maker, &id, &provider, "https://example.com/"), STATUS_OK);
    return id;
}

static struct id calendar_of (struct principal maker)
{
    struct calendar_add_request request = {.calendar = rig_id (w, id_hash (&provider)),
        .provider = provider,
        .name = BYTES_LITERAL ("Mine"),
        .has_key = true,
        .key = BYTES_LITERAL ("0123456789abcdef0123456789abcdef")};
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_ADD, &maker, &request), STATUS_OK);
    return request.calendar;
}

/* From one api_key to another. */
static enum status hand_over (struct id link, uint64_t from, uint64_t to, uint64_t right)
{
    struct hand_over_link_request request = {
        .link = link, .key = api_key (from).id, .successor = api_key (to).id, .right = right};
    return world_call (w, METHOD_NUMBER_CATALOG_HAND_OVER_LINK, &node, &request);
}

static struct list_hooks_reply hooks_of (uint64_t key)
{
    struct list_hooks_request request = {.has_maker = true, .maker = api_key (key).id};
    struct list_hooks_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_HOOK_LIST, &boss, &request), STATUS_OK);
    world_reply (w, &list_hooks_reply_type, &reply);
    return reply;
}

static size_t count_calendars_of (uint64_t key)
{
    struct calendar_list_request request = {.has_maker = true, .maker = api_key (key).id};
    struct calendar_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_CALENDAR_LIST, &boss, &request), STATUS_OK);
    world_reply (w, &calendar_list_reply_type, &reply);
    return reply.calendars_count;
}

static struct task abandoned_event (uint64_t number, struct id hook, const char *error)
{
    struct task made = task (number);
    made.kind = TASK_KIND_WEBHOOK;
    made.has_hook = made.has_dead = made.dead = made.has_error = true;
    made.hook = hook;
    made.error = bytes_text (error);
    return made;
}

static void test_services_work__a_link_is_handed_only_to_a_key_that_could_make_it (void **state)
{
    (void) state;
    struct principal admin = world_admin (), member = api_key (2);
    struct id hook = hook_of (api_key (1)), calendar = calendar_of (api_key (1));
    struct hand_over_link_request request = {
        .link = hook, .key = api_key (1).id, .successor = member.id, .right = LINK_RIGHT_OPERATOR_KEY};
    uint64_t serial = hooks_of (1).hooks->serial;
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_HAND_OVER_LINK, &admin, &request), STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
    assert_refused (hand_over (hook, 3, 2, LINK_RIGHT_OPERATOR_KEY), STATUS_NOT_FOUND, "NO_LINK");
    assert_refused (hand_over (calendar, 1, 2, LINK_RIGHT_MEMBER), STATUS_INVALID_ARGUMENT, "BAD_SUCCESSOR");
    world_member (w, &provider, &member, MEMBER_ROLE_STAFF);
    assert_refused (hand_over (hook, 1, 2, LINK_RIGHT_MEMBER), STATUS_INVALID_ARGUMENT, "BAD_SUCCESSOR");
    assert_int_equal (hand_over (calendar, 1, 2, LINK_RIGHT_MEMBER), STATUS_OK);
    world_member (w, &provider, &member, MEMBER_ROLE_OWNER);
    assert_int_equal (hand_over (hook, 1, 2, LINK_RIGHT_MEMBER), STATUS_OK);
    assert_int_equal (hooks_of (1).hooks_count + count_calendars_of (1), 0);
    assert_int_equal (hooks_of (2).hooks_count + count_calendars_of (2), 2);
    assert_int_equal (hooks_of (2).hooks->serial, serial);                   /* from which its secret is derived */
    assert_int_equal (hand_over (hook, 1, 2, LINK_RIGHT_MEMBER), STATUS_OK); /* by a repeated revocation */
}

static void test_services_work__a_hand_over_revives_no_link_that_the_provider_has_ended (void **state)
{
    (void) state;
    struct principal vendor = api_key (1);
    vendor.roles = ROLE_CUSTOMER;
    world_member (w, &provider, &vendor, MEMBER_ROLE_OWNER);
    struct id hook = hook_of (vendor), calendar = calendar_of (vendor);
    struct remove_member_request removal = {.provider = provider, .has_member = true, .member = vendor.id};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_REMOVE_MEMBER, &boss, &removal), STATUS_OK);
    assert_refused (hand_over (hook, 1, 2, LINK_RIGHT_OPERATOR_KEY), STATUS_NOT_FOUND, "NO_LINK");
    assert_refused (hand_over (calendar, 1, 2, LINK_RIGHT_OPERATOR_KEY), STATUS_NOT_FOUND, "NO_LINK");
}

static void test_services_work__a_hand_over_retries_the_events_that_were_missed_and_no_others (void **state)
{
    (void) state;
    struct id hook = hook_of (api_key (1)), another = hook_of (api_key (1));
    struct task tasks[] = {abandoned_event (1, hook, TASK_ERROR_LINK_ENDED), abandoned_event (2, hook, "no answer"),
        abandoned_event (3, another, TASK_ERROR_LINK_ENDED)};
    assert_int_equal (save (0, tasks, 3, NULL, 0), STATUS_OK);
    assert_int_equal (hand_over (hook, 1, 2, LINK_RIGHT_OPERATOR_KEY), STATUS_OK);
    look ();
    assert_int_equal (shard.tasks_count, 1);
    assert_true (id_equal (&shard.tasks->task, &tasks[0].task));
    /* An attempt that began before the hand-over is reported after it. */
    assert_int_equal (save (1, tasks, 1, NULL, 0), STATUS_OK);
    assert_int_equal (count_listed (&boss, NULL, false), 1);
    w->now_ms += 60000;
    assert_int_equal (save (2, tasks, 1, NULL, 0), STATUS_OK);
    assert_int_equal (count_listed (&boss, NULL, false), 0);
}

/* Searches one row at a time. */
static bool finds_link_of (uint64_t key)
{
    struct id keys[] = {api_key (0).id, api_key (key).id};
    struct services_link_search search = {0};
    for (unsigned steps = 0; !services_search_links (&w->state, keys, 2, &(size_t){1}, &search); steps++)
        assert_true (steps < 5);
    return search.found;
}

static void test_services_work__the_status_finds_a_link_of_an_ended_key_in_steps (void **state)
{
    (void) state;
    hook_of (api_key (1));
    struct id hook = hook_of (api_key (2));
    calendar_of (api_key (1));
    calendar_of (api_key (3));
    assert_true (finds_link_of (2) && finds_link_of (3));
    assert_false (finds_link_of (4));
    assert_int_equal (hand_over (hook, 2, 1, LINK_RIGHT_OPERATOR_KEY), STATUS_OK);
    assert_false (finds_link_of (2));
}

static void test_services_work__only_a_wrong_address_is_abandoned_without_an_alarm (void **state)
{
    static const struct {
        uint64_t kind, attempts;
        const char *error;
        bool dead;
        unsigned alarm;
    } cases[] = {{TASK_KIND_MAIL, 2, "", false, 0}, {TASK_KIND_MAIL, 3, "", false, SERVICES_ALARM_MAIL},
        {TASK_KIND_MAIL, 1, "receipt: " TASK_ERROR_ADDRESS "was refused", true, 0},
        {TASK_KIND_MAIL, 0, "too many tasks", true, SERVICES_ALARM_ABANDONED}, {TASK_KIND_WEBHOOK, 9, "", false, 0},
        {TASK_KIND_WEBHOOK, 1, "", true, SERVICES_ALARM_ABANDONED},
        {TASK_KIND_PAYMENT, 3, "", false, SERVICES_ALARM_PAYMENTS},
        {TASK_KIND_PAYMENT, 1, "", true, SERVICES_ALARM_PAYMENTS}};
    struct task tasks[] = {task (1), task (2), task (3)}, *last = &tasks[2];
    (void) state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct services_alarm_search search = {0};
        last->kind = cases[i].kind;
        last->attempts = cases[i].attempts;
        last->has_dead = last->dead = cases[i].dead;
        last->has_error = true;
        last->error = bytes_text (cases[i].error);
        assert_int_equal (save (i, tasks, 3, NULL, 0), STATUS_OK);
        assert_false (services_search_alarms (&w->state, w->now_ms, &(size_t){2}, &search));
        assert_true (services_search_alarms (&w->state, w->now_ms, &(size_t){2}, &search));
        assert_int_equal (search.found, cases[i].alarm);
    }
}

static void test_services_work__the_desk_lists_the_failed_mails_of_one_booking (void **state)
{
    const struct work_failed_mails_request request = {.provider = provider, .about = task (99).task};
    struct work_failed_mails_reply reply;
    struct task tasks[16];
    (void) state;
    for (size_t i = 0; i < 16; i++) {
        tasks[i] = task (i + 1);
        tasks[i].about = request.about;
        tasks[i].attempts = 1;
    }
    tasks[0].attempts = 0;
    tasks[1].kind = TASK_KIND_WEBHOOK;
    tasks[2].provider = other;
    tasks[3].about = other;
    tasks[4].has_dead = tasks[4].dead = true;
    assert_int_equal (save (0, tasks, 16, NULL, 0), STATUS_OK);
    assert_int_equal (world_read (w, METHOD_NUMBER_WORK_FAILED_MAILS, &rival, &request), STATUS_PERMISSION_DENIED);
    assert_int_equal (world_read (w, METHOD_NUMBER_WORK_FAILED_MAILS, &owner, &request), STATUS_OK);
    world_reply (w, &work_failed_mails_reply_type, &reply);
    assert_int_equal (reply.total, 12);
    assert_int_equal (reply.tasks_count, 10);
    assert_true (reply.tasks[0].dead && id_equal (&reply.tasks[1].task, &tasks[15].task));
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_work__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (one_worker_leads_at_a_time),
        TEST (who_was_replaced_saves_nothing),
        TEST (a_feed_goes_on_from_where_it_was_saved),
        TEST (what_was_given_up_waits_for_a_person),
        TEST (there_is_an_end_to_what_waits),
        TEST (a_lost_payment_outlasts_other_abandoned_tasks),
        TEST (a_provider_says_whom_its_events_are_told_to),
        TEST (a_webhook_shares_its_id_with_nothing),
        TEST (a_webhook_that_is_saved_again_keeps_its_kinds),
        TEST (all_abandoned_events_of_a_webhook_are_retried_at_once),
        TEST (a_link_is_handed_only_to_a_key_that_could_make_it),
        TEST (a_hand_over_revives_no_link_that_the_provider_has_ended),
        TEST (a_hand_over_retries_the_events_that_were_missed_and_no_others),
        TEST (the_status_finds_a_link_of_an_ended_key_in_steps),
        TEST (only_a_wrong_address_is_abandoned_without_an_alarm),
        TEST (the_desk_lists_the_failed_mails_of_one_booking),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
