#include "client/src/client_origin.h"

#include <stdlib.h>

#include "client/src/client.h"
#include "schemas/generated/reserve.h"
#include "schemas/runtime/feed_cursor.h"

#define PROBE_MS 2000
#define PAUSE_MS_MIN 50
#define OTHER_SHARD_US_MAX 3000000 /* enough for an election */

static bool is_refused (const struct client_origin *origin)
{
    return origin->refused && origin->refused_token == origin->client->token;
}

/* Whether an origin in the handle's list lacks its position in the shard. */
static bool lacks (const struct client_origin *origin, uint32_t shard)
{
    uint32_t count = origin->client->map.shard_count;
    if (shard == 0 || shard > count)
        return false;
    if (!origin->request->visible)
        return shard == placement_shard (id_hash (&origin->request->about), count);
    return origin->positions == NULL || (shard <= origin->count && origin->positions[shard - 1] == 0);
}

static void leave_list (struct client_origin *origin)
{
    struct client_origin **link = &origin->client->origins.first;
    while (*link != origin)
        link = &(*link)->next;
    *link = origin->next;
    origin->client->origins.due = true;
    origin->client = NULL;
}

uint64_t client_origin_settle (struct client_origin *origin, uint32_t shard, uint64_t position)
{
    if (origin->client != NULL && origin->positions == NULL) {
        origin->count = origin->request->visible ? origin->client->map.shard_count : 1;
        origin->positions = calloc (origin->count, sizeof *origin->positions);
    }
    if (origin->positions == NULL)
        return position;
    uint32_t index = origin->request->visible ? shard - 1 : 0;
    if (index >= origin->count)
        return position;
    if (origin->client != NULL && origin->positions[index] == 0) {
        origin->positions[index] = position;
        origin->client->origins.due = true;
        if (++origin->known == origin->count)
            leave_list (origin);
    }
    return origin->positions[index] < position ? origin->positions[index] : position;
}

/* ---- probes */

static bool read_position (const struct maitre_reply *reply, struct feed_cursor *cursor)
{
    struct events_read_reply page;
    struct arena arena;
    uint64_t memory[8]; /* a read that starts now has no events */
    arena_init (&arena, memory, sizeof memory);
    return reply->status == MAITRE_OK &&
           codec_decode (&events_read_reply_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, &arena,
               &page, NULL) == STATUS_OK &&
           feed_cursor_read (page.cursor, cursor);
}

static void probe_answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct client_probe *probe = user;
    struct feed_cursor cursor = {0};
    (void) call;
    bool found = read_position (reply, &cursor);
    bool transient = reply->status == MAITRE_UNAVAILABLE || reply->status == MAITRE_DEADLINE_EXCEEDED ||
                     reply->status == MAITRE_RESOURCE_EXHAUSTED;
    for (struct client_origin *origin = client->origins.first, *next; origin != NULL; origin = next) {
        next = origin->next;
        if (found && origin->serial <= probe->newest_serial && lacks (origin, probe->shard)) {
            client_origin_settle (origin, probe->shard, cursor.next);
        } else if (!found && !transient && origin->serial == probe->serial) { /* the feed's own read reports why */
            origin->refused = true;
            origin->overtaken |= reply->status != MAITRE_UNAUTHENTICATED && reply->status != MAITRE_PERMISSION_DENIED;
            client_token_release (&origin->refused_token);
            origin->refused_token = client_token_share (probe->token);
        }
    }
    client_token_release (&probe->token);
    probe->shard = 0;
    probe->pause_ms = transient ? PAUSE_MS_MIN + reply->retry_after_ms : 0;
    client->origins.due = true;
}

static void probe_start (struct client_probe *probe, const struct client_origin *origin, uint32_t shard)
{
    struct maitre *client = origin->client;
    uint8_t body[EVENTS_READ_REQUEST_ENCODED_MAX];
    struct events_read_request request = {
        .about = origin->request->visible ? id_make (0, shard - 1, 1) : origin->request->about,
        .has_limit = true,
        .limit = 1};
    struct call_start start = {.method = method_by_number (METHOD_NUMBER_EVENTS_READ),
        .name = "events.Read",
        .body = {.data = body},
        .options = &(struct maitre_call_options){.deadline_ms = PROBE_MS},
        .delay_ms = probe->pause_ms,
        .own = true,
        .answer = probe_answered,
        .user = probe};
    if (codec_encode (&events_read_request_type, &request, body, sizeof body, &start.body.len) != STATUS_OK ||
        client_call_start (client, &start, NULL) != STATUS_OK) {
        client->origins.due = true;
        return;
    }
    client->origins.last_shard = shard;
    *probe = (struct client_probe){.shard = shard,
        .serial = origin->serial,
        .newest_serial = client->origins.serial,
        .token = client_token_share (client->token)};
}

/* One probe serves all feeds of its shard. */
static void probe_shard (struct maitre *client, uint32_t shard)
{
    struct client_probe *unused = NULL, *probes = client->origins.probes;
    for (size_t i = 0; i < CLIENT_PROBES_MAX; i++) {
        if (probes[i].shard == shard)
            return;
        if (probes[i].shard == 0)
            unused = &probes[i];
    }
    const struct client_origin *origin = unused != NULL ? client->origins.first : NULL;
    while (origin != NULL && (is_refused (origin) || !lacks (origin, shard)))
        origin = origin->next;
    if (origin != NULL)
        probe_start (unused, origin, shard);
}

static void probe_all (struct maitre *client)
{
    for (uint32_t i = 0, last = client->origins.last_shard; i < client->map.shard_count; i++)
        probe_shard (client, (last + i) % client->map.shard_count + 1);
}

void client_origins_tick (struct maitre *client, uint64_t now_us)
{
    client_retry_waiting (client, now_us);
    client->origins.due = client->origins.first != NULL && client->map.shard_count == 0;
    probe_all (client);
}

/* ---- feeds and writes */

enum maitre_status client_origin_init (
    struct client_origin *origin, struct maitre *client, const struct events_read_request *request)
{
    enum maitre_status status = client_enter (client, false);
    if (status != MAITRE_OK)
        return status;
    struct client_origins *origins = &client->origins;
    *origin = (struct client_origin){
        .client = client, .next = origins->first, .serial = ++origins->serial, .request = request};
    origins->first = origin;
    origins->due = true;
    if (request->visible)
        probe_all (client);
    else if (client->map.shard_count != 0)
        probe_shard (client, placement_shard (id_hash (&request->about), client->map.shard_count));
    client_leave (client);
    return MAITRE_OK;
}

void client_origin_close (struct client_origin *origin)
{
    if (origin->client != NULL) {
        if (client_alive (origin->client))
            client_loop_touched (origin->client);
        leave_list (origin);
    }
    client_token_release (&origin->refused_token);
    free (origin->positions);
    *origin = (struct client_origin){0};
}

/* These writes make no event, and the feed may need their token. */
static bool obtains_token (const struct call *call)
{
    uint32_t method = call->method != NULL ? call->method->number : 0;
    return method == METHOD_NUMBER_AUTH_REGISTER || method == METHOD_NUMBER_AUTH_LOGIN ||
           method == METHOD_NUMBER_AUTH_REFRESH;
}

/* Whether all events of the write are in its own shard. Any write that can change an existing reservation or its bill
 * is missing here, because the request does not show whether that is a joint booking. */
static bool stays_in_shard (const struct call *call)
{
    static const char *const prefixes[] = {"order.", "menu.", "photo.", "hook.", "groups.", "till.", "address.",
        "catalog.Put", "catalog.Patch", "catalog.AdjustCapacity", "catalog.SetOfferState", "catalog.SetDays",
        "catalog.SetHours", "catalog.SetLegal", "catalog.AddMembers", "catalog.RemoveMember", "units.Add",
        "units.Clean", "auth.Set", "auth.Revoke", "auth.CreateApiKey", "auth.ChangePassword", "call.TakeKey"};
    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++)
        if (strncmp (call->name, prefixes[i], strlen (prefixes[i])) == 0)
            return true;
    return false;
}

static bool booking_may_reach (const struct client_origin *origin, struct call *call)
{
    struct reserve_create_request request;
    struct arena arena;
    void *memory = malloc (RESERVE_CREATE_REQUEST_ARENA_MAX);
    if (memory == NULL)
        return true;
    arena_init (&arena, memory, RESERVE_CREATE_REQUEST_ARENA_MAX);
    struct bytes body = bytes_of (zmq_msg_data (&call->body), zmq_msg_size (&call->body));
    bool reaches =
        codec_decode (&reserve_create_request_type, body, CODEC_LENIENT, &arena, &request, NULL) != STATUS_OK;
    for (size_t i = 0; !reaches && i < request.items_count; i++)
        reaches = lacks (origin, placement_shard (id_hash (&request.items[i].offer), origin->client->map.shard_count));
    free (memory);
    return reaches;
}

/* Whether the write may make an event in a shard in which the origin lacks its position. */
static bool may_reach (const struct client_origin *origin, struct call *call, uint32_t shard)
{
    if (shard == UINT32_MAX || lacks (origin, shard))
        return true;
    return call->method->number == METHOD_NUMBER_RESERVE_CREATE ? booking_may_reach (origin, call)
                                                                : !stays_in_shard (call);
}

uint64_t client_origins_hold_us (struct maitre *client, struct call *call, uint64_t now_us)
{
    uint32_t shard = client_map_shard (client, call);
    uint64_t until_us = 0;
    if (call->attempts > 0 || obtains_token (call))
        return 0;
    if (call->feed_wait_us == 0) {
        uint64_t half_us = call->deadline_us > now_us ? (call->deadline_us - now_us) / 2 : 0;
        call->feed_wait_us = now_us + (half_us < OTHER_SHARD_US_MAX ? half_us : OTHER_SHARD_US_MAX);
    }
    for (const struct client_origin *origin = client->origins.first; origin != NULL; origin = origin->next) {
        if (is_refused (origin) || origin->serial > call->origin_serial)
            continue;
        client->origins.due = true;
        if (client->map.shard_count == 0 || lacks (origin, shard))
            return call->deadline_us;
        if (!origin->overtaken && now_us < call->feed_wait_us && may_reach (origin, call, shard))
            until_us = call->feed_wait_us;
    }
    for (struct client_origin *origin = client->origins.first; until_us == 0 && origin != NULL; origin = origin->next)
        if (origin->serial <= call->origin_serial && (!is_refused (origin) || call->token != client->token) &&
            may_reach (origin, call, shard))
            origin->overtaken = true;
    return until_us;
}
