/* One part after the other becomes a page: its rows behind those of the parts before it. */
#include <stdlib.h>

#include "node/calls/fanout_internal.h"

#define PAGE_ENOUGH_BYTES (2 * 1024 * 1024)
#define PART_ARENA_BYTES_MIN (64 * 1024)

static bool append (struct fanout *fanout, const void *items_from)
{
    const struct codec_type *type = fanout->method->reply;
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *array = &type->fields[i];
        if (!array->array)
            continue;
        size_t more = *count_of (array, items_from), have = *count_of (array, fanout->reply);
        if (more == 0)
            continue;
        uint8_t *items = realloc (*items_of (array, fanout->reply), (have + more) * array->element_size);
        if (items == NULL)
            return false;
        memcpy (items + have * array->element_size, *items_of (array, items_from), more * array->element_size);
        *items_of (array, fanout->reply) = items;
        *count_of (array, fanout->reply) = have + more;
    }
    return true;
}

/* Decodes a part's body; the memory grows until the items fit. */
void *fanout_decode_part (const struct fanout *fanout, const struct part *part, void **memory)
{
    const struct codec_type *type = fanout->method->reply;
    size_t most = type->arena_max + type->size + ARENA_ALIGNMENT;
    for (size_t size = PART_ARENA_BYTES_MIN + type->size;; size *= 2) {
        if (size > most)
            size = most;
        *memory = malloc (size);
        if (*memory == NULL)
            return NULL;
        struct arena arena;
        arena_init (&arena, *memory, size);
        void *value = arena_alloc (&arena, type->size);
        enum status status =
            codec_decode (type, bytes_of (part->body, part->body_len), CODEC_STRICT, &arena, value, NULL);
        if (status == STATUS_OK)
            return value;
        free (*memory);
        *memory = NULL;
        if (status != STATUS_RESOURCE_EXHAUSTED || size == most)
            return NULL;
    }
}

static void begin_token_of (struct fanout *fanout, uint32_t shard)
{
    set_token (fanout->method->request, fanout->request, (struct bytes){0});
    fanout->next_token_len =
        services_page_begin (fanout->method, &fanout->principal, fanout->request, shard, fanout->next_token);
}

enum merge fanout_merge (struct fanout *fanout, struct part *part)
{
    const struct codec_type *type = fanout->method->reply;
    if (part->missing)
        return MERGE_NEXT;
    void *memory;
    void *value = fanout_decode_part (fanout, part, &memory);
    struct merged *merged = value == NULL ? NULL : malloc (sizeof *merged);
    if (merged == NULL) {
        if (value != NULL)
            free (memory);
        return MERGE_FAILED;
    }
    size_t count = items_count (type, value);
    if (count > fanout->remaining) {
        free (memory);
        free (merged);
        free (part->body);
        part->body = NULL;
        return MERGE_AGAIN;
    }
    *merged = (struct merged){.body = part->body, .memory = memory, .next = fanout->merged};
    fanout->merged = merged;
    fanout->bytes += part->body_len;
    part->body = NULL;
    if (!append (fanout, value))
        return MERGE_FAILED;
    fanout->remaining -= (uint32_t) count;
    fanout_sync_merge (fanout, value);
    struct bytes token = get_token (type, value);
    if (token.len > 0 && token.len <= sizeof fanout->next_token) {
        memcpy (fanout->next_token, token.data, token.len);
        fanout->next_token_len = token.len;
        return MERGE_FULL;
    }
    if ((fanout->remaining == 0 || fanout->bytes >= PAGE_ENOUGH_BYTES) && fanout->merge + 1 < fanout->shards_count) {
        begin_token_of (fanout, fanout->shards[fanout->merge + 1]);
        return MERGE_FULL;
    }
    return MERGE_NEXT;
}
