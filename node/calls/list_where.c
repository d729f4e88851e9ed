#include "node/calls/list_where.h"

#include <stdlib.h>

#include "schemas/generated/events.h"
#include "schemas/runtime/placement_hash.h"

#define POLL_MS 20
#define AGAIN_MS 1000
#define PATIENCE_MS 2000

/* The value of an optional field; NULL: there is no such field, or it is absent. */
static const void *value_of (
    const struct method *method, const void *request, const char *name, const struct codec_field **field)
{
    *field = codec_field_by_name (method->request, bytes_text (name));
    if (*field == NULL || !*(const bool *) ((const uint8_t *) request + (*field)->has_offset))
        return NULL;
    return (const uint8_t *) request + (*field)->offset;
}

void list_where (
    const struct method *method, const struct principal *principal, const void *request, struct list_where *where)
{
    static const char *const people[] = {"customer", "courier"};
    const struct codec_field *field;
    const struct id *provider = value_of (method, request, "provider", &field);
    if (provider == NULL)
        provider = value_of (method, request, "in_shard_of", &field);
    *where = (struct list_where){.kind = LIST_EVERYWHERE, .id = principal->id};
    if (provider != NULL) {
        *where = (struct list_where){.kind = LIST_AT_PROVIDER, .id = *provider};
        return;
    }
    const bool *everybody = value_of (method, request, "all_providers", &field);
    if (everybody != NULL && *everybody)
        return;
    const bool *mine = value_of (method, request, "mine", &field);
    where->own = field == NULL || (mine != NULL && *mine);
    for (size_t i = 0; i < sizeof people / sizeof *people; i++) {
        const struct id *who = value_of (method, request, people[i], &field);
        if (who != NULL)
            where->id = *who;
    }
    const struct bytes *const *cursors = value_of (method, request, "after", &field);
    if (!where->own || cursors == NULL)
        return;
    where->kind = LIST_OF_SOMEBODY;
    where->cursors = *cursors;
    where->cursors_count = *(const size_t *) (const void *) ((const uint8_t *) request + field->count_offset);
}

static int compare (const void *a, const void *b)
{
    return *(const uint16_t *) a - *(const uint16_t *) b;
}

/* Adds the shards of what he has changed; false: a cursor is none, or shard 0's, wherever the list goes. One of another cluster (a
 * restored one, say) says nothing: then everything is asked. */
static bool add_seen (const struct core *core, struct list_where *where, uint16_t *out, uint32_t *count)
{
    uint64_t cluster = bytes_get_u64 (core->config.nodes.cluster.b);
    for (size_t i = 0; i < where->cursors_count; i++) {
        uint32_t shard = 0;
        enum status status = services_cursor_shard (where->cursors[i], cluster, &shard);
        if (status == STATUS_NOT_FOUND)
            where->kind = LIST_EVERYWHERE;
        else if (status != STATUS_OK || shard < 1 || shard > core->config.shards)
            return false;
        out[(*count)++] = (uint16_t) shard;
    }
    return true;
}

uint16_t *list_shards (
    const struct core *core, struct list_where *where, const struct events_places_reply *places, uint32_t *count)
{
    uint32_t shards = core->config.shards, all = 0;
    uint16_t *out = malloc ((2 * shards + 1 + where->cursors_count) * sizeof *out);
    if (out == NULL || !add_seen (core, where, out, &all)) {
        free (out);
        return NULL;
    }
    if (where->kind == LIST_EVERYWHERE)
        for (all = 0; all < shards; all++)
            out[all] = (uint16_t) (all + 1);
    else
        out[all++] = (uint16_t) placement_shard (id_hash (&where->id), shards);
    for (size_t i = 0; where->kind == LIST_OF_SOMEBODY && i < places->shards_count && i < shards; i++)
        out[all++] = (uint16_t) places->shards[i];
    qsort (out, all, sizeof *out, compare);
    *count = 0;
    for (uint32_t i = 0; i < all; i++)
        if (i == 0 || out[i] != out[i - 1])
            out[(*count)++] = out[i];
    return out;
}

/* ---- does every shard say so? */

bool places_known (const struct calls *calls)
{
    return calls->places_next > calls->core->config.shards;
}

static void answered (void *asker, struct call *call, const struct route_answer *answer)
{
    struct calls *calls = asker;
    struct events_places_reply reply;
    (void) call;
    arena_reset (&calls->core->arena);
    bool told = answer->status == STATUS_OK &&
                codec_decode (&events_places_reply_type, answer->body, CODEC_STRICT, &calls->core->arena, &reply,
                    NULL) == STATUS_OK &&
                reply.told;
    calls->places_asked = false;
    calls->places_next += told;
    calls->places_due_ms = calls->core->now_ms + (told ? POLL_MS : AGAIN_MS);
}

void places_poll (struct calls *calls)
{
    struct core *core = calls->core;
    if (places_known (calls) || calls->places_asked || core->now_ms < calls->places_due_ms || core->rules < RULES_2)
        return;
    if (calls->places_next == 0)
        calls->places_next = 1;
    struct call *call = call_own (calls, METHOD_NUMBER_EVENTS_PLACES, PATIENCE_MS, answered, calls);
    if (call == NULL)
        return;
    calls->places_asked = true;
    call->shard = calls->places_next;
    /* Any id of that shard will do. */
    struct events_places_request request = {.principal = id_make (0, call->shard - 1, 0)};
    uint8_t body[EVENTS_PLACES_REQUEST_ENCODED_MAX];
    size_t len;
    enum status status = codec_encode (&events_places_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    call_route (calls, call, bytes_of (body, len), 0);
}
