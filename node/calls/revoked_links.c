/* The answer to auth.RevokeApiKey names the key's webhooks and calendar links, which are in other shards.
 *
 * The system shard revokes the key first, so that no other shard can prevent it. The node that the client asked then
 * holds the answer back, lists the links page by page, and with `hand_over_to` asks each link's shard to hand it over.
 *
 * Invariants
 *   1. The answer stays a success, and is sent within a fixed time.
 *   2. `links_complete` is true only if every shard has listed all its links, and the answer has them all.
 *   3. Each step can be repeated, so revoking the key again continues an incomplete hand-over.
 */
#include <stdlib.h>

#include "node/calls/calls.h"
#include "schemas/generated/calendar.h"
#include "schemas/generated/work.h"
#include "schemas/runtime/checksum.h"
#include "schemas/runtime/placement_hash.h"

#define LINKS_MAX REVOKE_API_KEY_REPLY_LINKS_COUNT_MAX
#define LIST_MS_MAX 350 /* less than a client's first attempt, whose repetition the revoked key itself could not send */
#define HAND_OVER_MS_MAX 2000 /* less than the longer attempt that libmaitre gives this call */
#define ERROR_LEN_MAX 200     /* as key-link in schemas/link.cddl */
#define REQUEST_BYTES_MAX (CALENDAR_LIST_REQUEST_ENCODED_MAX + LIST_HOOKS_REQUEST_ENCODED_MAX)

static_assert (REVOKE_API_KEY_REPLY_ENCODED_MAX <= CORE_PAGE_BYTES_MAX, "the answer fits into a page");
static_assert (HAND_OVER_LINK_REQUEST_ENCODED_MAX <= REQUEST_BYTES_MAX, "every request fits");

struct revocation {
    struct revocation *next;
    struct calls *calls;
    call_answered *send;
    void *asker;
    struct call call; /* a copy of the client's, which has left the table */
    bool replayed, waiting;
    uint64_t deadline_ms;
    enum { LIST_HOOKS, LIST_CALENDARS, LISTED } stage;
    uint8_t page_token[SERVICES_PAGE_TOKEN_BYTES_MAX];
    size_t page_token_len;
    size_t tried; /* links for which a hand-over was asked */
    struct revoke_api_key_reply reply;
    struct key_link links[LINKS_MAX];
    struct {
        uint8_t name[HOOK_URL_LEN_MAX], error[ERROR_LEN_MAX];
    } texts[LINKS_MAX];
};

static void resume (struct revocation *self)
{
    self->waiting = false;
    self->calls->revocations_due = true;
}

/* ---- listing */

static void add_link (struct revocation *self, uint64_t kind, struct id link, struct id provider, struct bytes name)
{
    if (self->reply.links_count == LINKS_MAX) {
        self->reply.links_complete = false;
        self->stage = LISTED;
        return;
    }
    size_t at = self->reply.links_count++;
    maitre_assert (name.len <= sizeof self->texts[at].name);
    name = bytes_of (memcpy (self->texts[at].name, name.data, name.len), name.len);
    self->links[at] = (struct key_link){.link = link, .kind = kind, .provider = provider, .name = name};
}

static void end_page (struct revocation *self, struct bytes token, bool lacks_shards)
{
    bool fits = token.len <= sizeof self->page_token;
    self->reply.links_complete = self->reply.links_complete && !lacks_shards && fits;
    self->page_token_len = fits ? token.len : 0;
    if (self->page_token_len > 0)
        memcpy (self->page_token, token.data, token.len);
    else
        self->stage = self->stage == LIST_HOOKS ? LIST_CALENDARS : LISTED;
}

static void listed (void *asker, struct call *call, const struct route_answer *answer)
{
    struct revocation *self = asker;
    const struct codec_type *type = call->method->reply;
    size_t size = (size_t) type->arena_max + ARENA_ALIGNMENT;
    uint8_t *memory = answer->status == STATUS_OK ? malloc (size) : NULL;
    struct arena arena;
    union {
        struct list_hooks_reply hooks;
        struct calendar_list_reply calendars;
    } page;
    resume (self);
    if (memory != NULL)
        arena_init (&arena, memory, size);
    if (memory == NULL || codec_decode (type, answer->body, CODEC_STRICT, &arena, &page, NULL) != STATUS_OK) {
        end_page (self, (struct bytes){0}, true);
    } else if (type == &list_hooks_reply_type) {
        for (size_t i = 0; i < page.hooks.hooks_count; i++) {
            const struct hook *hook = &page.hooks.hooks[i];
            add_link (self, LINK_KIND_WEBHOOK, hook->hook, hook->provider, hook->url);
        }
        end_page (self, page.hooks.page_token, page.hooks.has_missing_shards);
    } else {
        for (size_t i = 0; i < page.calendars.calendars_count; i++) {
            const struct calendar *calendar = &page.calendars.calendars[i];
            add_link (self, LINK_KIND_CALENDAR, calendar->calendar, calendar->provider, calendar->name);
        }
        end_page (self, page.calendars.page_token, page.calendars.has_missing_shards);
    }
    free (memory);
}

/* NULL if the time is up, or this node is busy. */
static struct call *new_call (struct revocation *self, uint32_t method, call_answered *answered)
{
    uint64_t now_ms = self->calls->core->now_ms;
    struct call *call =
        now_ms < self->deadline_ms ? call_own (self->calls, method, self->deadline_ms - now_ms, answered, self) : NULL;
    self->waiting = call != NULL;
    return call;
}

static struct bytes encode (const struct call *call, const void *request, uint8_t body[REQUEST_BYTES_MAX])
{
    size_t len = 0;
    enum status status = codec_encode (call->method->request, request, body, REQUEST_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    return bytes_of (body, len);
}

static bool ask_for_page (struct revocation *self)
{
    bool of_hooks = self->stage == LIST_HOOKS;
    struct call *call = new_call (self, of_hooks ? METHOD_NUMBER_HOOK_LIST : METHOD_NUMBER_CALENDAR_LIST, listed);
    struct bytes token = bytes_of (self->page_token, self->page_token_len);
    struct list_hooks_request hooks = {.has_maker = true,
        .maker = self->reply.key,
        .has_partial = true,
        .partial = true,
        .has_page_token = token.len > 0,
        .page_token = token};
    struct calendar_list_request calendars = {.has_maker = true,
        .maker = self->reply.key,
        .has_partial = true,
        .partial = true,
        .has_page_token = token.len > 0,
        .page_token = token};
    uint8_t body[REQUEST_BYTES_MAX];
    if (call != NULL)
        fanout_start (self->calls, call, encode (call, of_hooks ? (void *) &hooks : (void *) &calendars, body));
    return call != NULL;
}

/* ---- handing over */

static void set_error (struct revocation *self, size_t at, const char *message)
{
    size_t len = strnlen (message, sizeof self->texts[at].error);
    self->links[at].has_error = len > 0;
    self->links[at].error = bytes_of (memcpy (self->texts[at].error, message, len), len);
}

static void handed_over (void *asker, struct call *call, const struct route_answer *answer)
{
    struct revocation *self = asker;
    size_t at = self->tried - 1;
    bool is_unanswered = answer->status == STATUS_UNAVAILABLE || answer->status == STATUS_DEADLINE_EXCEEDED;
    (void) call;
    resume (self);
    self->links[at].handed_over = answer->status == STATUS_OK;
    if (is_unanswered || (answer->status != STATUS_OK && answer->message == NULL))
        set_error (self, at, "its shard did not answer in time; revoke the key again");
    else if (answer->status != STATUS_OK)
        set_error (self, at, answer->message);
}

/* A retry gets the stored answer, which names the successor as it was at the first attempt. */
static bool has_successor_ended (const struct revocation *self)
{
    const struct key_ids *ended = &self->calls->linkless;
    bool found = false;
    for (size_t i = 0; self->replayed && i < ended->count && !found; i++)
        found = id_equal (&ended->ids[i], &self->reply.successor.who);
    return found;
}

static bool ask_to_hand_over (struct revocation *self)
{
    if (has_successor_ended (self)) {
        set_error (
            self, self->tried++, "the other key has ended meanwhile; revoke the key again, and name a valid one");
        return true;
    }
    struct call *call = new_call (self, METHOD_NUMBER_CATALOG_HAND_OVER_LINK, handed_over);
    if (call == NULL)
        return false;
    struct hand_over_link_request request = {.link = self->links[self->tried++].link,
        .key = self->reply.key,
        .successor = self->reply.successor.who,
        .right = self->reply.successor.right};
    uint32_t hash = id_hash (&request.link);
    uint8_t body[REQUEST_BYTES_MAX];
    /* Several of these can be made in one loop iteration, in which call_own makes the same id. */
    call->request_id = id_make (id_time_ms (&call->request_id), hash,
        checksum64 (bytes_get_u64 (call->request_id.b + 8), id_bytes (&request.link)));
    call->shard = placement_shard (hash, self->calls->core->config.shards);
    call_route (self->calls, call, encode (call, &request, body), 0);
    return true;
}

/* ---- the steps */

static void finish (struct revocation *self)
{
    struct core *core = self->calls->core;
    size_t len = 0;
    self->reply.links_complete = self->reply.links_complete && self->stage == LISTED;
    for (size_t i = self->tried; self->reply.has_successor && i < self->reply.links_count; i++)
        set_error (self, i, "there was no time left for it; revoke the key again");
    enum status status = codec_encode (&revoke_api_key_reply_type, &self->reply, core->page, CORE_PAGE_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    self->send (self->asker, &self->call,
        &(struct route_answer){.status = STATUS_OK, .body = bytes_of (core->page, len), .replayed = self->replayed});
}

/* False when nothing more can be asked. Each page is handed over before the next is listed, so that a call which runs
 * out of time has made progress. */
static bool ask_next (struct revocation *self)
{
    if (self->reply.has_successor && self->tried < self->reply.links_count)
        return ask_to_hand_over (self);
    return self->stage != LISTED && ask_for_page (self);
}

void revoked_links_pump (struct calls *calls)
{
    if (!calls->revocations_due)
        return;
    calls->revocations_due = false;
    for (struct revocation **at = &calls->revocations; *at != NULL;) {
        struct revocation *self = *at;
        if (self->waiting || ask_next (self)) {
            at = &self->next;
            continue;
        }
        *at = self->next;
        finish (self);
        free (self);
    }
}

bool revoked_links_start (
    struct calls *calls, const struct call *call, const struct route_answer *answer, call_answered *send, void *asker)
{
    struct revoke_api_key_reply reply;
    if (call->method->number != METHOD_NUMBER_AUTH_REVOKE_API_KEY || answer->status != STATUS_OK ||
        calls->core->rules < RULES_5 ||
        codec_decode (&revoke_api_key_reply_type, answer->body, CODEC_STRICT, NULL, &reply, NULL) != STATUS_OK)
        return false;
    struct revocation *self = calloc (1, sizeof *self), **last = &calls->revocations;
    if (self == NULL)
        return false;
    uint64_t wait_ms = call_remaining_ms (calls->core, call) / 2;
    uint64_t wait_ms_max = reply.has_successor ? HAND_OVER_MS_MAX : LIST_MS_MAX;
    self->calls = calls;
    self->send = send;
    self->asker = asker;
    self->call = *call;
    self->replayed = answer->replayed;
    self->deadline_ms = calls->core->now_ms + (wait_ms < wait_ms_max ? wait_ms : wait_ms_max);
    self->reply = reply;
    self->reply.links = self->links;
    self->reply.has_links = self->reply.has_links_complete = self->reply.links_complete = true;
    while (*last != NULL) /* at the end, because revoked_links_pump may be walking the list */
        last = &(*last)->next;
    *last = self;
    calls->revocations_due = true;
    return true;
}

void revoked_links_close (struct calls *calls)
{
    while (calls->revocations != NULL) {
        struct revocation *next = calls->revocations->next;
        free (calls->revocations);
        calls->revocations = next;
    }
}
