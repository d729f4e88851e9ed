#include "node/store/folder/ends.h"

#include <stdlib.h>

#include "schemas/runtime/assert.h"

#define FILE_NAME "ends"
#define WHOSE_BYTES 24
#define HEAD_BYTES (WHOSE_BYTES + 2)

static void write_whose (uint8_t out[WHOSE_BYTES], const struct ends_of *of)
{
    bytes_put_u32 (out, of->shard);
    bytes_put_u64 (out + 4, of->replica);
    bytes_put_u32 (out + 12, of->generation);
    bytes_put_u64 (out + 16, of->index);
}

static size_t item_bytes (const uint8_t *item)
{
    return HEAD_BYTES + (size_t) bytes_get_u16 (item + WHOSE_BYTES);
}

/* Gives a replica's record its item of the file. */
static void keep (struct store *store, const uint8_t whose[WHOSE_BYTES], struct bytes ends)
{
    uint8_t *item = malloc (HEAD_BYTES + ends.len);
    if (item == NULL)
        return;
    memcpy (item, whose, WHOSE_BYTES);
    bytes_put_u16 (item + WHOSE_BYTES, (uint16_t) ends.len);
    memcpy (item + HEAD_BYTES, ends.data, ends.len);
    pthread_mutex_lock (&store->lock);
    struct registry_record *record = registry_find (&store->registry, bytes_get_u32 (whose), bytes_get_u64 (whose + 4));
    free (record != NULL ? record->ends : item);
    if (record != NULL)
        record->ends = item;
    pthread_mutex_unlock (&store->lock);
}

void ends_set (struct store *store, const struct ends_of *of, struct bytes ends)
{
    maitre_assert (ends.data != NULL && ends.len <= UINT16_MAX);
    uint8_t whose[WHOSE_BYTES];
    write_whose (whose, of);
    keep (store, whose, ends);
}

/* The items of all replicas, as far as a file takes them; out NULL: only their length. Lock held. */
static size_t write_items (const struct registry *registry, uint8_t *out)
{
    size_t len = 0;
    for (size_t i = 0; i < registry->count; i++) {
        const struct registry_record *record = registry->records[i];
        if (record->removed || record->ends == NULL || len + item_bytes (record->ends) > STORE_FILE_BYTES_MAX)
            continue;
        if (out != NULL)
            memcpy (out + len, record->ends, item_bytes (record->ends));
        len += item_bytes (record->ends);
    }
    return len;
}

void ends_save (struct store *store)
{
    pthread_mutex_lock (&store->lock);
    size_t len = write_items (&store->registry, NULL);
    uint8_t *content = len == 0 ? NULL : malloc (len);
    if (content != NULL)
        write_items (&store->registry, content);
    pthread_mutex_unlock (&store->lock);
    enum status status = content == NULL ? STATUS_OK : store_file_put (store, FILE_NAME, bytes_of (content, len));
    (void) status; /* what stays there is of other applied indexes */
    free (content);
}

void ends_load (struct store *store)
{
    uint8_t *content = NULL;
    size_t len = 0;
    if (store_file_get (store, FILE_NAME, &content, &len) != STATUS_OK)
        return;
    for (size_t at = 0; len - at >= HEAD_BYTES && len - at >= item_bytes (content + at);
         at += item_bytes (content + at))
        keep (store, content + at, bytes_of (content + at + HEAD_BYTES, item_bytes (content + at) - HEAD_BYTES));
    free (content);
}

bool ends_get (struct store *store, const struct ends_of *of, uint8_t *out, size_t size, size_t *len)
{
    uint8_t whose[WHOSE_BYTES];
    write_whose (whose, of);
    pthread_mutex_lock (&store->lock);
    const struct registry_record *record = registry_find (&store->registry, of->shard, of->replica);
    const uint8_t *item = record == NULL ? NULL : record->ends;
    bool known = item != NULL && memcmp (item, whose, WHOSE_BYTES) == 0 && item_bytes (item) - HEAD_BYTES <= size;
    *len = known ? item_bytes (item) - HEAD_BYTES : 0;
    if (known)
        memcpy (out, item + HEAD_BYTES, *len);
    pthread_mutex_unlock (&store->lock);
    return known;
}
