/* Lists over all user shards, or those of them that have something: parts are asked in a window, merged in shard order into one page.
 *
 * Invariants
 *   1. A page holds whole parts, and of the last shard a prefix that the shard itself cut: its token says where to go on.
 *   2. Slots of the window cover shards[merge] .. shards[ask - 1]; each is asked or answered.
 *   3. avail.Search is the exception to 1: every page covers all shards, and fanout_search.c sorts their results.
 *   4. The first page of auth.Export begins with the system shard, which has the application to open a business.
 *   5. A page lacks a shard only if the caller has asked for `partial`, and then it says so.
 */
#include <stdio.h>
#include <stdlib.h>

#include "node/calls/fanout_internal.h"
#include "node/calls/list_where.h"
#include "node/calls/read_barrier.h"
#include "node/services/inventory/avail/avail_search.h"
#include "schemas/generated/events.h"
#include "schemas/runtime/placement_hash.h"

#define PAGE_SIZE_DEFAULT 100
#define SEARCHES_US_MAX 1000 /* no further search begins in a loop iteration after this time, so that bookings pass */
#define PLACES_MS_MAX 1000   /* so long a list waits to hear where somebody's things are: then it asks everywhere */

/* ---- life */

void fanout_drop (struct calls *calls, struct fanout **fanout_p)
{
    struct fanout *fanout = *fanout_p;
    if (fanout == NULL)
        return;
    *fanout_p = NULL;
    struct fanout **link = &calls->fanouts;
    while (*link != NULL && *link != fanout)
        link = &(*link)->next_queued;
    if (*link != NULL)
        *link = fanout->next_queued;
    struct call *places = fanout->places == 0 ? NULL : call_find (calls, fanout->places);
    if (places != NULL)
        places->fanout = NULL;
    free (fanout->shards);
    free (fanout->search);
    for (int i = 0; i < FANOUT_WINDOW; i++) {
        struct call *part = fanout->parts[i].token == 0 ? NULL : call_find (calls, fanout->parts[i].token);
        if (part != NULL)
            part->fanout = NULL; /* its late reply goes nowhere */
        free (fanout->parts[i].body);
    }
    while (fanout->merged != NULL) {
        struct merged *merged = fanout->merged;
        fanout->merged = merged->next;
        free (merged->body);
        free (merged->memory);
        free (merged);
    }
    if (fanout->reply != NULL) {
        for (uint32_t i = 0; i < fanout->method->reply->field_count; i++) {
            if (fanout->method->reply->fields[i].array)
                free (*items_of (&fanout->method->reply->fields[i], fanout->reply));
        }
    }
    free (fanout->reply);
    free (fanout->request_memory);
    free (fanout->request_body);
    free (fanout);
}

static struct call *list_call (struct calls *calls, const struct fanout *fanout)
{
    struct call *call = call_find (calls, fanout->list);
    maitre_assert (call != NULL);
    return call;
}

/* Says of a list of one's own how the next one need not ask everywhere. */
static void name_cursor (const struct calls *calls, struct fanout *fanout, uint8_t cursor[SERVICES_CURSOR_BYTES_MAX])
{
    const struct core *core = calls->core;
    const struct codec_field *known = field (fanout->method->reply, "cursor");
    struct list_where where;
    list_where (fanout->method, &fanout->principal, fanout->request, &where);
    if (known == NULL || !where.own || !places_known (calls))
        return;
    uint32_t home = placement_shard (id_hash (&where.id), core->config.shards);
    size_t len = services_cursor (home, bytes_get_u64 (core->config.nodes.cluster.b), cursor);
    *(bool *) (fanout->reply + known->has_offset) = true;
    *(struct bytes *) (void *) (fanout->reply + known->offset) = bytes_of (cursor, len);
}

static void finish (struct calls *calls, struct fanout *fanout)
{
    struct core *core = calls->core;
    const struct codec_type *type = fanout->method->reply;
    if (fanout->search != NULL)
        fanout_search_finish (fanout);
    fanout_sync_finish (fanout);
    if (fanout->missing > 0) {
        const struct codec_field *missing = field (type, "missing_shards");
        *(bool *) (fanout->reply + missing->has_offset) = true;
        *(uint64_t *) (void *) (fanout->reply + missing->offset) = fanout->missing;
    }
    set_token (type, fanout->reply, bytes_of (fanout->next_token, fanout->next_token_len));
    for (uint32_t i = 0; i < type->field_count; i++) {
        if (type->fields[i].array && type->fields[i].optional)
            *(bool *) (fanout->reply + type->fields[i].has_offset) = *count_of (&type->fields[i], fanout->reply) > 0;
    }
    size_t len;
    uint8_t cursor[SERVICES_CURSOR_BYTES_MAX];
    name_cursor (calls, fanout, cursor);
    struct call *call = list_call (calls, fanout);
    if (codec_encode (type, fanout->reply, core->page, CORE_PAGE_BYTES_MAX, &len) != STATUS_OK) {
        call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "PAGE_TOO_LARGE",
            "the page does not fit into a reply; ask for a smaller page_size", 0);
        return;
    }
    struct route_answer answer = {.status = STATUS_OK, .body = bytes_of (core->page, len)};
    call_answer (calls, call, &answer);
}

static void fail (
    struct fanout *fanout, enum status status, const char *reason, const char *message, uint32_t retry_after_ms)
{
    if (fanout->failure.status != STATUS_OK)
        return;
    fanout->failure = (struct route_answer){.status = status, .retry_after_ms = retry_after_ms};
    snprintf (fanout->failure_reason, sizeof fanout->failure_reason, "%s", reason == NULL ? "PART_FAILED" : reason);
    snprintf (fanout->failure_message, sizeof fanout->failure_message, "%s", message == NULL ? "" : message);
}

static void answer_failure (struct calls *calls, struct fanout *fanout)
{
    struct route_answer answer = fanout->failure;
    char reason[sizeof fanout->failure_reason], message[sizeof fanout->failure_message];
    strcpy (reason, fanout->failure_reason);
    strcpy (message, fanout->failure_message);
    answer.reason = reason;
    answer.message = message;
    call_answer (calls, list_call (calls, fanout), &answer);
}

/* ---- asking */

static struct part *part_of (struct fanout *fanout, uint32_t at)
{
    return &fanout->parts[at % FANOUT_WINDOW];
}

static void enqueue (struct calls *calls, struct fanout *fanout)
{
    if (fanout->queued)
        return;
    fanout->queued = true;
    fanout->next_queued = calls->fanouts;
    calls->fanouts = fanout;
}

bool fanout_take_partial (const struct method *method, void *request)
{
    const struct codec_field *partial = method->class == METHOD_FANOUT ? field (method->request, "partial") : NULL;
    if (partial == NULL)
        return false;
    bool *has = (bool *) request + partial->has_offset, asked = *has && *((bool *) request + partial->offset);
    *has = false;
    return asked;
}

/* A node that is cut off refuses instead, so that the client asks one that can give the whole list. */
static bool may_leave_out (const struct calls *calls, const struct fanout *fanout, uint32_t shard)
{
    return fanout->partial && replica_majority_lost (calls->core, shard) && !core_in_minority (calls->core);
}

/* May start further parts, never this one. */
static void take_part (void *asker, struct call *call, const struct route_answer *answer)
{
    struct calls *calls = asker;
    struct fanout *fanout = call->fanout;
    if (fanout == NULL)
        return; /* the list was answered meanwhile */
    struct part *part = part_of (fanout, call->part);
    maitre_assert (part->token == call_token (calls, call));
    part->token = 0;
    call->fanout = NULL;
    if (answer->status == STATUS_OK) {
        part->body = malloc (answer->body.len + 1);
        part->body_len = answer->body.len;
        maitre_assert (part->body != NULL);
        if (answer->body.len > 0)
            memcpy (part->body, answer->body.data, answer->body.len);
    } else if (answer->status == STATUS_UNAVAILABLE && may_leave_out (calls, fanout, call->shard)) {
        part->missing = true;
    } else {
        bool first = fanout->failure.status == STATUS_OK;
        fail (fanout, answer->status, answer->reason, answer->message, answer->retry_after_ms);
        if (first && answer->body.len > 0 && answer->body.len <= sizeof fanout->failure_body)
            fanout->failure.body =
                bytes_of (memcpy (fanout->failure_body, answer->body.data, answer->body.len), answer->body.len);
    }
    enqueue (calls, fanout);
}

static void ask (struct calls *calls, struct fanout *fanout, uint32_t at)
{
    uint32_t shard = fanout->shards[at];
    part_of (fanout, at)->missing = may_leave_out (calls, fanout, shard);
    if (part_of (fanout, at)->missing)
        return;
    struct call *call = call_new (calls, CALL_PART, take_part, calls);
    if (call == NULL) {
        fail (fanout, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
            "this node has as many calls in flight as it may; slow down and try again", 10);
        return;
    }
    const struct codec_type *type = fanout->method->request;
    uint8_t begin[SERVICES_PAGE_TOKEN_BYTES_MAX];
    struct bytes token = fanout->token;
    if (shard != fanout->first_shard || token.len == 0) {
        set_token (type, fanout->request, (struct bytes){0});
        size_t len = services_page_begin (fanout->method, &fanout->principal, fanout->request, shard, begin);
        token = bytes_of (begin, len);
    }
    set_token (type, fanout->request, token);
    set_size (type, fanout->request, fanout->remaining);
    if (fanout->search != NULL)
        fanout_search_ask (fanout, at, begin);
    const struct call *list = list_call (calls, fanout);
    call->method = fanout->method;
    call->principal = fanout->principal;
    call->deadline_ms = list->deadline_ms;
    call->shard = shard;
    call->part = at;
    call->fanout = fanout;
    part_of (fanout, at)->token = call_token (calls, call);
    size_t len;
    uint8_t *body = calls->core->page; /* call_route encodes into core->encoded */
    enum status status = codec_encode (type, fanout->request, body, CORE_PAGE_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    call_route (calls, call, bytes_of (body, len), 0);
}

/* ---- which shards */

/* list_shards leaves room for it. */
static void begin_with_system_shard (struct fanout *fanout)
{
    memmove (fanout->shards + 1, fanout->shards, fanout->shards_count++ * sizeof *fanout->shards);
    fanout->shards[0] = 0;
    fanout->first_shard = 0;
}

/* By what the shard of the list's subject says; NULL: it says nothing, or nobody is asked. */
static void choose (struct calls *calls, struct fanout *fanout, const struct events_places_reply *places)
{
    struct list_where where;
    list_where (fanout->method, &fanout->principal, fanout->request, &where);
    if (where.kind == LIST_OF_SOMEBODY && places == NULL)
        where.kind = LIST_EVERYWHERE;
    fanout->partial = fanout->partial && where.kind != LIST_AT_PROVIDER; /* nothing would be left of that list */
    fanout->shards = list_shards (calls->core, &where, places, &fanout->shards_count);
    if (fanout->shards == NULL)
        fail (fanout, STATUS_INVALID_ARGUMENT, "BAD_CURSOR",
            "a cursor in `after` is none, or of another cluster; use them as replies gave them, or leave them out", 0);
    else if (fanout->method->number == METHOD_NUMBER_AUTH_EXPORT && fanout->token.len == 0 &&
             calls->core->rules >= RULES_3)
        begin_with_system_shard (fanout);
    /* A token of a page that went on elsewhere: with the next one that has something. */
    while (fanout->ask < fanout->shards_count && fanout->shards[fanout->ask] < fanout->first_shard)
        fanout->merge = ++fanout->ask;
}

static void take_places (void *asker, struct call *call, const struct route_answer *answer)
{
    struct calls *calls = asker;
    struct fanout *fanout = call->fanout;
    struct events_places_reply places;
    if (fanout == NULL)
        return; /* the list was answered meanwhile */
    call->fanout = NULL;
    fanout->places = 0;
    arena_reset (&calls->core->arena);
    bool heard = answer->status == STATUS_OK && codec_decode (&events_places_reply_type, answer->body, CODEC_STRICT,
                                                    &calls->core->arena, &places, NULL) == STATUS_OK;
    choose (calls, fanout, heard ? &places : NULL);
    enqueue (calls, fanout);
}

/* True when the answer is waited for. */
static bool ask_places (struct calls *calls, struct fanout *fanout)
{
    struct list_where where;
    list_where (fanout->method, &fanout->principal, fanout->request, &where);
    if (where.kind != LIST_OF_SOMEBODY || !places_known (calls))
        return false;
    struct call *call = call_own (calls, METHOD_NUMBER_EVENTS_PLACES, PLACES_MS_MAX, take_places, calls);
    if (call == NULL)
        return false;
    struct events_places_request request = {.principal = where.id};
    uint8_t body[EVENTS_PLACES_REQUEST_ENCODED_MAX];
    size_t len;
    enum status status = codec_encode (&events_places_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    call->source = CALL_PART;
    call->shard = placement_shard (id_hash (&where.id), calls->core->config.shards);
    call->fanout = fanout;
    fanout->places = call_token (calls, call);
    call_route (calls, call, bytes_of (body, len), 0);
    return true;
}

/* The only place that answers the list, and so frees the fanout. It steps shards, so it runs from the top of the reactor
 * alone, never while some shard's effects are carried out. */
static void pump (struct calls *calls, struct fanout *fanout)
{
    for (;;) {
        if (fanout->failure.status != STATUS_OK) {
            answer_failure (calls, fanout);
            return;
        }
        if (fanout->shards == NULL) {
            if (fanout->places != 0 || ask_places (calls, fanout))
                return;
            choose (calls, fanout, NULL);
            continue;
        }
        if (fanout->merge == fanout->shards_count) {
            finish (calls, fanout);
            return;
        }
        if (fanout->ask < fanout->shards_count && fanout->ask < fanout->merge + FANOUT_WINDOW) {
            ask (calls, fanout, fanout->ask++);
            continue;
        }
        struct part *part = part_of (fanout, fanout->merge);
        if (part->token != 0)
            return; /* the next one in order is still asked */
        fanout->missing += part->missing;
        enum merge merged = fanout->search != NULL ? fanout_search_merge (fanout, part) : fanout_merge (fanout, part);
        switch (merged) {
        case MERGE_NEXT:
            fanout->merge++;
            break;
        case MERGE_AGAIN:
            ask (calls, fanout, fanout->merge);
            break;
        case MERGE_FULL:
            finish (calls, fanout);
            return;
        case MERGE_FAILED:
            fail (fanout, STATUS_INTERNAL, "BAD_PART",
                "a part of the list could not be read; try again, and report it if it happens again", 0);
            break;
        }
    }
}

static void pump_searches (struct calls *calls)
{
    if (!calls->barrier_due)
        return;
    read_barrier_pump (calls);
    if (calls->long_calls.reads.credit_us <= 0)
        return;
    uint64_t until_us = clock_us () + SEARCHES_US_MAX;
    for (struct call *call; clock_us () < until_us && (call = read_barrier_take (calls)) != NULL;) {
        fanout_search_here (calls, call->fanout);
        pump (calls, call->fanout);
    }
}

void fanouts_pump (struct calls *calls)
{
    pump_searches (calls);
    while (calls->fanouts != NULL) {
        struct fanout *fanout = calls->fanouts;
        calls->fanouts = fanout->next_queued;
        fanout->queued = false;
        pump (calls, fanout);
    }
}

void fanout_start (struct calls *calls, struct call *call, struct bytes body)
{
    const struct codec_type *type = call->method->request;
    struct fanout *fanout = calloc (1, sizeof *fanout);
    size_t memory_size = type->size + type->arena_max + 2 * ARENA_ALIGNMENT;
    maitre_assert (fanout != NULL);
    fanout->request_body = malloc (body.len + 1);
    fanout->request_memory = malloc (memory_size);
    fanout->reply = calloc (1, call->method->reply->size);
    maitre_assert (fanout->request_body != NULL && fanout->request_memory != NULL && fanout->reply != NULL);
    if (body.len > 0)
        memcpy (fanout->request_body, body.data, body.len);
    fanout->method = call->method;
    fanout->principal = call->principal;
    fanout->list = call_token (calls, call);
    call->fanout = fanout;
    struct arena arena;
    arena_init (&arena, fanout->request_memory, memory_size);
    fanout->request = arena_alloc (&arena, type->size);
    struct codec_error error;
    if (codec_decode (type, bytes_of (fanout->request_body, body.len), CODEC_LENIENT, &arena, fanout->request,
            &error) != STATUS_OK) {
        call_refuse (calls, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", error.message, 0);
        return;
    }
    fanout->partial = fanout_take_partial (call->method, fanout->request);
    uint64_t size = get_size (type, fanout->request);
    fanout->remaining = size == 0 ? PAGE_SIZE_DEFAULT : size > PAGE_SIZE_MAX ? PAGE_SIZE_MAX : (uint32_t) size;
    fanout->token = get_token (type, fanout->request);
    fanout_sync_open (fanout);
    uint32_t first = 1;
    bool valid = fanout->token.len == 0 || (services_page_shard (fanout->token, &first) == STATUS_OK && first >= 1 &&
                                               first <= calls->core->config.shards);
    if (!valid || (call->method->number == METHOD_NUMBER_AVAIL_SEARCH && !fanout_search_open (fanout))) {
        call_refuse (calls, call, STATUS_INVALID_ARGUMENT, "INVALID_PAGE_TOKEN",
            "this page token is not of this list; start again without one", 0);
        return;
    }
    fanout->first_shard = first;
    if (fanout->search == NULL || !avail_search_is_indexed (fanout->request) || !read_barrier_join (calls, call))
        enqueue (calls, fanout);
}
