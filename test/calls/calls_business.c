/* Invariant 15 of calls.h: undoing changes, and the deletion of a provider with which each world ends. */
#include <stdio.h>

#include "node/services/base/recount/tables.h"
#include "node/services/base/rows.h"
#include "schemas/generated/business.h"
#include "schemas/runtime/checksum.h"
#include "test/calls/calls.h"
#include "schemas/generated/work.h"

#define DRAWN_CALLS 60
#define DELETE_CALLS_MAX 200

static struct calls_call operate (struct calls_world *world, uint32_t number, void *request)
{
    struct calls_call call = {.method = method_by_number (number), .caller = &world->people[1], .request = request};
    calls_send (world, &call);
    calls_coverage_count (&call, 0);
    return call;
}

static void *must (struct calls_world *world, uint32_t number, void *request)
{
    struct calls_call call = operate (world, number, request);
    if (call.reply.status != STATUS_OK)
        calls_fail (call.reply.message, NULL);
    struct bytes body = call.reply.body;
    body.data = memcpy (calls_zero (&world->step_arena, body.len), body.data, body.len);
    return calls_decode (world, call.method->reply, body);
}

static void undo_as_previewed (struct calls_world *world, const struct id *provider)
{
    struct list_changes_request list = {.provider = *provider};
    const struct changes_reply *all = must (world, METHOD_NUMBER_CATALOG_LIST_CHANGES, &list);
    if (all->changes_count == 0)
        return;
    list.has_actor = list.has_preview = list.preview = true;
    list.actor = all->changes[calls_below (world, all->changes_count)].actor;
    struct undo_changes_request undo = {.provider = *provider, .actor = list.actor, .ends_ms = UINT64_MAX};
    const struct changes_reply *preview = must (world, METHOD_NUMBER_CATALOG_LIST_CHANGES, &list),
                               *done = must (world, METHOD_NUMBER_CATALOG_UNDO_CHANGES, &undo);
    for (size_t i = 0; i < done->changes_count; i++)
        if (i == preview->changes_count || preview->changes[i].outcome != done->changes[i].outcome)
            calls_fail ("an undo differs from its preview", &done->changes[i].subject);
}

static bool contains (struct bytes bytes, const struct id *id)
{
    for (size_t i = 0; i + ID_SIZE <= bytes.len; i++)
        if (bytes.data[i + ID_SIZE - 1] == id->b[ID_SIZE - 1] && memcmp (bytes.data + i, id->b, ID_SIZE) == 0)
            return true;
    return false;
}

/* A checksum of the provider's export, which must not name the stranger. Of a reservation it takes the total, and it
 * leaves out folios, which go with a booking that the provider has left, and stays, which get numbers when rewritten. */
static uint64_t export_sum (struct calls_world *world, const struct id *provider, const struct id *stranger)
{
    struct export_provider_request request = {.provider = *provider};
    uint64_t sum = 0;
    do {
        const struct export_provider_reply *page = must (world, METHOD_NUMBER_CATALOG_EXPORT_PROVIDER, &request);
        for (const struct exported_record *row = page->records; row < page->records + page->records_count; row++) {
            if (bytes_equal (row->type, BYTES_LITERAL ("reservation"))) {
                const struct reservation *booked = calls_decode (world, &reservation_type, row->data);
                sum += booked->total_minor + booked->fee_minor;
                for (size_t i = 0; i < booked->items_count; i++)
                    if (contains (calls_row (calls_shard_of (world, provider),
                                      key_entity (TABLE_OFFER, &booked->items[i].offer)),
                            stranger))
                        calls_fail ("an export has another provider's item", &row->of);
            } else if (!bytes_equal (row->type, BYTES_LITERAL ("folio_entry")) &&
                       !bytes_equal (row->type, BYTES_LITERAL ("unit_booking"))) {
                sum += checksum64 (1, row->data);
            }
        }
        request.has_page_token = page->has_page_token;
        request.page_token = page->page_token;
    } while (request.has_page_token);
    return sum;
}

/* As a worker that has sent a mail. */
static void finish_task (struct calls_world *world, struct id task)
{
    struct calls_call opened = operate (world, METHOD_NUMBER_WORK_OPEN, &(struct work_open_request){.about = task});
    if (opened.reply.status != STATUS_OK)
        return;
    const struct work_open_reply *reply = calls_decode (world, opened.method->reply, opened.reply.body);
    (void) operate (world, METHOD_NUMBER_WORK_SAVE,
        &(struct work_save_request){task, reply->version, .has_done = true, .done = &task, .done_count = 1});
}

/* Does what a refusal asks of the operator. */
static void clear_obstacle (struct calls_world *world, const struct id *provider, const char *message)
{
    struct calls_shard *shard = calls_shard_of (world, provider);
    struct key at = {.len = 0};
    struct id id = {{0}};
    if (id_parse (bytes_of (strchr (message, ' ') + 1, ID_TEXT_LEN), &id) != STATUS_OK)
        while (rows_next (&shard->rows, key_entity (TABLE_ACCOUNT, provider), &at)) {
            const struct account *account = calls_decode (world, &account_type, calls_row (shard, at));
            if (account->kind == ACCOUNT_KIND_PROVIDER)
                (void) operate (world, METHOD_NUMBER_PAY_ENTER,
                    &(struct pay_enter_request){
                        .owner = *provider, .amount_minor = -account->balance_minor, .currency = account->currency});
        }
    if (calls_row (shard, key_entity (TABLE_TASK, &id)).data != NULL)
        finish_task (world, id);
    const struct payment *payment = calls_load (world, TABLE_PAYMENT, &id);
    if (payment != NULL && payment->has_step)
        (void) operate (world, METHOD_NUMBER_PAY_REPORT,
            &(struct pay_report_request){.payment = id, .step = payment->step.number, .result = PAY_RESULT_DONE});
    if (payment != NULL) {
        (void) operate (world, METHOD_NUMBER_PAY_RESOLVE,
            &(struct pay_resolve_request){.payment = id,
                .step = payment->step.number + !payment->has_step,
                .by_hand = true,
                .has_by_hand = true});
        (void) operate (world, METHOD_NUMBER_PAY_CANCEL, &(struct pay_cancel_request){.payment = id});
    }
    for (size_t i = 0; calls_load (world, TABLE_ORDER, &id) != NULL && i < order_event_kind_enum.count; i++)
        (void) operate (world, METHOD_NUMBER_ORDER_ADVANCE,
            &(struct order_advance_request){.order = id, .event = order_event_kind_enum.values[i].value});
    if (calls_load (world, TABLE_RESERVATION, &id) != NULL) {
        (void) operate (world, METHOD_NUMBER_RESERVE_CHECK_IN, &(struct reserve_attend_request){.reservation = id});
        (void) operate (world, METHOD_NUMBER_RESERVE_CHECK_OUT, &(struct reserve_attend_request){.reservation = id});
        (void) operate (world, METHOD_NUMBER_RESERVE_RELEASE, &(struct reserve_release_request){.reservation = id});
        (void) operate (world, METHOD_NUMBER_RESERVE_CANCEL, &(struct reserve_cancel_request){.reservation = id});
    }
    calls_background (shard);
    calls_settle (world);
}

/* An operator may name any id as the customer of another provider's order or reservation. */
static bool buys_elsewhere (struct calls_shard *shard, const struct id *customer)
{
    static const enum table tables[][2] = {
        {TABLE_CUSTOMER_ORDER, TABLE_ORDER}, {TABLE_CUSTOMER_RESERVATION, TABLE_RESERVATION}};
    for (size_t i = 0; i < CALLS_COUNT (tables); i++) {
        struct key at = {.len = 0};
        if (!rows_next (&shard->rows, key_entity (tables[i][0], customer), &at))
            continue;
        const struct id bought = rows_last_id (&at);
        if (calls_load (shard->world, tables[i][1], &bought) != NULL)
            return true;
    }
    return false;
}

struct remains {
    struct calls_world *world;
    struct id ids[CALLS_KNOWN_MAX], provider;
    size_t count;
};

/* At cluster version 2, a booking that moved away left no trace at its provider. It keeps that id as the only reader of its note. */
static bool only_guards_note (const struct remains *gone, struct bytes key, struct bytes value)
{
    if (gone->world->first_rules > RULES_2 || key.data[0] != TABLE_RESERVATION)
        return false;
    const struct reservation *moved = calls_decode (gone->world, &reservation_type, value);
    size_t count = 0;
    for (size_t at = 0; at + ID_SIZE <= value.len; at++)
        count += memcmp (value.data + at, gone->provider.b, ID_SIZE) == 0;
    return count == 1 && id_equal (&moved->note_for, &gone->provider);
}

/* It ignores what the layouts say of owners, so it finds a table whose layout lacks one. */
static bool check_row (void *argument, struct bytes key, struct bytes value)
{
    /* Ids in queues that run out, in customers' wallets, and where a caller may name any id as a person. */
    static const uint8_t may_name[] = {TABLE_DELETED, TABLE_CONTACT_DUE, TABLE_NEWS, TABLE_WALLET_HOLD,
        TABLE_RESERVATION_REMOVED, TABLE_SESSION, TABLE_PLACE, TABLE_MEMBER, TABLE_TALKER, TABLE_PERSON_CONVERSATION,
        TABLE_TASK, TABLE_TASK_DEAD, TABLE_SERIES, TABLE_SAVED_BOOKINGS};
    const struct remains *gone = argument;
    const struct codec_type *type = table_type (key.data[0]);
    if (memchr (may_name, key.data[0], sizeof may_name) != NULL)
        return true;
    for (size_t i = 0; i < gone->count; i++)
        if (contains (key, &gone->ids[i]) ||
            (i == 0 && type != NULL && key.data[0] != TABLE_EVENT && key.data[0] != TABLE_PROVIDER &&
                key.data[0] != TABLE_CALENDAR && key.data[0] != TABLE_HOOK && /* their maker may be any id */
                contains (value, &gone->provider) && !only_guards_note (gone, key, value))) {
            static char what[80];
            snprintf (what, sizeof what, "a row of table %u remains of a deleted provider", key.data[0]);
            calls_fail (what, &gone->ids[i]);
        }
    return true;
}

static void check_nothing_remains (struct calls_shard *shard, const struct id *provider)
{
    struct remains *gone = calls_zero (&shard->world->step_arena, sizeof *gone);
    struct key at = {.len = 0}, first = key_table (TABLE_PROVIDER);
    gone->provider = *provider;
    gone->world = shard->world;
    while (rows_next (&shard->rows, key_table (TABLE_DELETED), &at)) {
        gone->ids[gone->count] = rows_last_id (&at);
        gone->count += !buys_elsewhere (shard, &gone->ids[gone->count]);
    }
    state_scan (&shard->rows, key_of (&first), (struct bytes){0}, false, check_row, gone);
}

static void send_drawn (struct calls_world *world, const struct calls_call *drawn, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct calls_call call = drawn[calls_below (world, DRAWN_CALLS)];
        calls_send (world, &call);
    }
}

/* Tries to turn bookings that are over into obstacles again, between two steps of the deletion. */
static void reopen_some (struct calls_world *world, const struct id *provider)
{
    struct calls_shard *shard = calls_shard_of (world, provider);
    struct key at = {.len = 0};
    while (rows_next (&shard->rows, key_entity (TABLE_PROVIDER_RESERVATION, provider), &at))
        if (calls_chance (world, 40))
            (void) operate (
                world, METHOD_NUMBER_RESERVE_UNDO, &(struct reserve_attend_request){.reservation = rows_last_id (&at)});
    for (at.len = 0; rows_next (&shard->rows, key_entity (TABLE_PAYMENT_OF, provider), &at);)
        if (calls_chance (world, 40))
            (void) operate (
                world, METHOD_NUMBER_PAY_REFUND, &(struct pay_refund_request){.payment = rows_last_id (&at)});
}

/* Other calls come between its steps if `drawn` is not NULL. False if an obstacle could not be cleared. */
static bool delete (
    struct calls_world *world, const struct id *provider, const struct id *other, const struct calls_call *drawn)
{
    struct calls_shard *shard = calls_shard_of (world, provider);
    uint64_t stage = DELETION_STAGE_CHECKING, sum = 0;
    for (size_t i = 0; i < DELETE_CALLS_MAX && stage != DELETION_STAGE_DONE; i++) {
        struct calls_call call =
            operate (world, METHOD_NUMBER_CATALOG_DELETE_PROVIDER, &(struct delete_provider_request){*provider});
        if (call.reply.status != STATUS_OK) {
            if (stage != DELETION_STAGE_CHECKING && strstr (call.reply.message, "try again in a minute") == NULL)
                calls_fail ("a deletion is refused after it has begun", provider);
            if (drawn != NULL && i < DELETE_CALLS_MAX / 2)
                reopen_some (world, provider);
            clear_obstacle (world, provider, call.reply.message);
            i += 4;
            sum = 0;
            continue;
        }
        stage = ((struct delete_provider_reply *) calls_decode (world, call.method->reply, call.reply.body))->stage;
        if (drawn != NULL && calls_chance (world, 30))
            reopen_some (world, provider);
        if (stage == DELETION_STAGE_CHECKING)
            continue;
        if (drawn != NULL)
            send_drawn (world, drawn, 8);
        else if (sum == 0)
            sum = export_sum (world, other, provider);
        calls_shard_recount (shard);
    }
    if (sum != 0 && sum != export_sum (world, other, provider))
        calls_fail ("a deletion changes another provider's data", other);
    return stage == DELETION_STAGE_DONE;
}

void calls_end_business (struct calls_world *world)
{
    struct id providers[4];
    struct calls_call drawn[DRAWN_CALLS];
    for (size_t i = 0, count = 0; count < CALLS_COUNT (providers); i++)
        if (world->known[i].table == TABLE_PROVIDER)
            providers[count++] = world->known[i].id;
    size_t chosen = calls_below (world, CALLS_COUNT (providers));
    const struct id *provider = &providers[chosen];
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        calls_upgrade (&world->shards[i]);
    for (size_t i = 0; i < DRAWN_CALLS; i++)
        drawn[i] = calls_draw_call (world);
    struct calls_savepoint saved = calls_save (world); /* the checks of single entries know nothing of deletions */
    undo_as_previewed (world, provider);
    (void) must (world, METHOD_NUMBER_CATALOG_SUSPEND, &(struct suspend_request){.provider = *provider});
    if (world->cluster == NULL || calls_chance (world, 30)) /* a cluster has few enough bookings to cancel them all */
        world->now_ms += 40 * CALLS_DAY_MS;
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        calls_background (&world->shards[i]);
    if (delete (world, provider, &providers[chosen ^ 1],
            calls_chance (world, 60) || world->cluster != NULL ? drawn : NULL)) {
        calls_position.deletions++;
        check_nothing_remains (calls_shard_of (world, provider), provider);
        send_drawn (world, drawn, DRAWN_CALLS);
        world->now_ms += 400 * CALLS_DAY_MS;
        for (size_t i = 0; i <= CALLS_SHARDS; i++)
            calls_background (&world->shards[i]);
        calls_world_recount (world);
    }
    if (world->cluster == NULL)
        calls_roll_back (world, saved);
}
