#include "node/store/state/store_batch.h"

#include <stdlib.h>
#include <string.h>

#include "schemas/runtime/assert.h"

#define BLOCK_BYTES_FIRST ((size_t) 4 * 1024) /* a round has a batch for each of up to a thousand shards */
#define BLOCK_BYTES_MOST ((size_t) 256 * 1024)
#define ROWS_AHEAD 4 /* rows are read in the order of their keys, and lie in that of their changes */
#define BYTES_AHEAD 512

/* Changes lie in blocks that never move: growing by copying would stall the reactor when a batch is large. */
struct batch_block {
    struct batch_block *next;
    size_t used, size;
    uint8_t data[];
};

struct batch_row {
    const uint8_t *key; /* the value follows */
    uint64_t prefix;    /* the key's first eight bytes, for the sort */
    uint32_t value_len;
    uint16_t key_len;
    bool removed;
};

struct store_batch {
    uint32_t shard, generation;
    uint64_t replica, applied_index, applied_term;
    struct batch_block *blocks;
    struct batch_row *rows;
    size_t count, room, bytes;
    struct state_sum sum;
    struct state_sum noted; /* of the changes */
    struct bytes ends;      /* in a block */
    bool has_sum, sorted;
};

struct store_batch *store_batch_new (
    uint32_t shard, uint64_t replica, uint32_t generation, uint64_t applied_index, uint64_t applied_term)
{
    struct store_batch *batch = malloc (sizeof *batch);
    if (batch != NULL) {
        *batch = (struct store_batch){.shard = shard,
            .generation = generation,
            .replica = replica,
            .applied_index = applied_index,
            .applied_term = applied_term};
    }
    return batch;
}

void store_batch_destroy (struct store_batch **batch_at)
{
    struct store_batch *batch = *batch_at;
    if (batch == NULL)
        return;
    while (batch->blocks != NULL) {
        struct batch_block *next = batch->blocks->next;
        free (batch->blocks);
        batch->blocks = next;
    }
    free (batch->rows);
    free (batch);
    *batch_at = NULL;
}

static uint8_t *take_room (struct store_batch *batch, size_t len)
{
    struct batch_block *block = batch->blocks;
    if (block == NULL || block->size - block->used < len) {
        size_t size = block == NULL ? BLOCK_BYTES_FIRST : 2 * block->size;
        size = size < BLOCK_BYTES_MOST ? size : BLOCK_BYTES_MOST;
        size = size > len ? size : len;
        block = malloc (sizeof *block + size);
        if (block == NULL)
            return NULL;
        *block = (struct batch_block){.next = batch->blocks, .size = size};
        batch->blocks = block;
    }
    uint8_t *room = block->data + block->used;
    block->used += len;
    return room;
}

static enum status add (struct store_batch *batch, struct bytes key, struct bytes value, bool removed)
{
    maitre_assert (key.len <= UINT16_MAX && value.len <= UINT32_MAX);
    maitre_assert (!batch->sorted);
    if (batch->count == batch->room) {
        size_t room = batch->room == 0 ? 256 : batch->room * 2;
        struct batch_row *grown = realloc (batch->rows, room * sizeof *grown);
        if (grown == NULL)
            return STATUS_RESOURCE_EXHAUSTED;
        batch->rows = grown;
        batch->room = room;
    }
    uint8_t *copy = take_room (batch, key.len + value.len);
    if (copy == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    uint8_t head[8] = {0};
    if (key.len > 0) {
        memcpy (copy, key.data, key.len);
        memcpy (head, key.data, key.len < sizeof head ? key.len : sizeof head);
    }
    if (value.len > 0)
        memcpy (copy + key.len, value.data, value.len);
    batch->rows[batch->count++] = (struct batch_row){.key = copy,
        .prefix = bytes_get_u64 (head),
        .value_len = (uint32_t) value.len,
        .key_len = (uint16_t) key.len,
        .removed = removed};
    batch->bytes += key.len + value.len;
    return STATUS_OK;
}

enum status store_batch_put (struct store_batch *batch, struct bytes key, struct bytes value)
{
    return add (batch, key, value, false);
}

enum status store_batch_remove (struct store_batch *batch, struct bytes key)
{
    return add (batch, key, (struct bytes){0}, true);
}

size_t store_batch_count (const struct store_batch *batch)
{
    return batch->count;
}

size_t store_batch_bytes (const struct store_batch *batch)
{
    return batch->bytes;
}

uint32_t store_batch_shard (const struct store_batch *batch)
{
    return batch->shard;
}

uint64_t store_batch_replica (const struct store_batch *batch)
{
    return batch->replica;
}

uint32_t store_batch_generation (const struct store_batch *batch)
{
    return batch->generation;
}

uint64_t store_batch_applied_index (const struct store_batch *batch)
{
    return batch->applied_index;
}

uint64_t store_batch_applied_term (const struct store_batch *batch)
{
    return batch->applied_term;
}

static struct bytes row_key (const struct batch_row *row)
{
    return bytes_of (row->key, row->key_len);
}

static int row_order (const void *a, const void *b)
{
    const struct batch_row *x = a, *y = b;
    if (x->prefix != y->prefix)
        return x->prefix < y->prefix ? -1 : 1;
    return bytes_compare (row_key (x), row_key (y));
}

void store_batch_set_sum (struct store_batch *batch, struct state_sum sum)
{
    batch->sum = sum;
    batch->has_sum = true;
}

bool store_batch_sum (const struct store_batch *batch, struct state_sum *sum)
{
    *sum = batch->sum;
    return batch->has_sum;
}

void store_batch_note_hash (struct store_batch *batch, uint64_t row_hash)
{
    state_sum_add (&batch->noted, row_hash);
}

bool store_batch_is_intact (const struct store_batch *batch, struct state_sum changes)
{
    return batch->noted.rows == 0 || (batch->noted.rows == changes.rows && batch->noted.hash == changes.hash);
}

void store_batch_set_ends (struct store_batch *batch, struct bytes ends)
{
    uint8_t *copy = take_room (batch, ends.len);
    if (copy == NULL)
        return;
    memcpy (copy, ends.data, ends.len);
    batch->ends = bytes_of (copy, ends.len);
}

struct bytes store_batch_ends (const struct store_batch *batch)
{
    return batch->ends;
}

void store_batch_sort (struct store_batch *batch)
{
    if (batch->sorted)
        return;
    if (batch->count > 0)
        qsort (batch->rows, batch->count, sizeof *batch->rows, row_order);
    for (size_t i = 1; i < batch->count; i++)
        maitre_assert (row_order (&batch->rows[i - 1], &batch->rows[i]) < 0);
    batch->sorted = true;
}

void store_batch_at (const struct store_batch *batch, size_t i, struct bytes *key, struct bytes *value, bool *removed)
{
    maitre_assert (batch->sorted);
    maitre_assert (i < batch->count);
    const struct batch_row *row = &batch->rows[i], *soon = i + ROWS_AHEAD < batch->count ? row + ROWS_AHEAD : row;
    for (size_t at = 0; at < soon->key_len + soon->value_len && at < BYTES_AHEAD; at += 64)
        __builtin_prefetch (soon->key + at);
    *key = row_key (row);
    *value = bytes_of (row->key + row->key_len, row->value_len);
    *removed = row->removed;
}
