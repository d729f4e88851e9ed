/* The rows of photos: records, chunks, usage, expiry, and their part of services_check. */
#include "node/services/catalog/photo/photo.h"

#include "node/services/catalog/short_name/short_name.h"
#include "schemas/runtime/assert.h"

#define USAGE_BYTES 16
#define DUE_KEY_BYTES (1 + 8 + ID_SIZE)

static_assert (TABLE_PHOTO_CHUNK == STATE_BULK_TAG, "chunks are bulk rows");

bool photo_load (struct service_call *call, const struct id *id, struct photo_record *record)
{
    struct key key = key_entity (TABLE_PHOTO, id);
    return service_load (call, &key, &photo_record_type, record);
}

struct key photo_chunk_key (const struct id *id, uint64_t offset)
{
    struct key key = key_entity (TABLE_PHOTO_CHUNK, id);
    key_u32 (&key, (uint32_t) (offset / PHOTO_CHUNK_BYTES));
    return key;
}

struct key photo_due_key (const struct id *id, const struct photo_record *record)
{
    struct key key = key_table (TABLE_PHOTO_DUE);
    key_u64 (&key, record->upload.expires_ms);
    key_id (&key, id);
    return key;
}

size_t photo_chunk_len (const struct photo_record *record, uint64_t offset)
{
    maitre_assert (offset < record->size);
    return record->size - offset < PHOTO_CHUNK_BYTES ? record->size - offset : PHOTO_CHUNK_BYTES;
}

bool photo_chunk_load (struct service_call *call, const struct id *id, const struct photo_record *record,
    uint64_t offset, struct bytes *data)
{
    struct key key = photo_chunk_key (id, offset);
    if (state_get (call->state, key_of (&key), data) && data->len == photo_chunk_len (record, offset))
        return true;
    service_damage (call);
    return false;
}

static uint64_t stored_bytes (const struct photo_record *record)
{
    return record->has_upload ? record->upload.received : record->size;
}

/* ---- usage */

struct key photo_usage_key (enum photo_holder holder, const struct id *id)
{
    const uint8_t tag = (uint8_t) holder;
    struct key key = key_table (TABLE_PHOTO_USAGE);
    key_bytes (&key, bytes_of (&tag, 1));
    key_id (&key, id != NULL ? id : &(struct id){{0}});
    return key;
}

struct photo_usage photo_usage_of (struct service_call *call, enum photo_holder holder, const struct id *id)
{
    struct key key = photo_usage_key (holder, id);
    struct bytes value;
    if (!state_get (call->state, key_of (&key), &value))
        return (struct photo_usage){0};
    if (value.len == USAGE_BYTES)
        return (struct photo_usage){bytes_get_u64 (value.data), bytes_get_u64 (value.data + 8)};
    service_damage (call);
    return (struct photo_usage){0};
}

static void change_usage (
    struct service_call *call, enum photo_holder holder, const struct id *id, struct photo_usage change, bool adds)
{
    struct photo_usage usage = photo_usage_of (call, holder, id);
    struct key key = photo_usage_key (holder, id);
    uint8_t value[USAGE_BYTES];
    bytes_put_u64 (value, adds ? usage.count + change.count : usage.count - change.count);
    bytes_put_u64 (value + 8, adds ? usage.bytes + change.bytes : usage.bytes - change.bytes);
    if (!adds && (usage.count < change.count || usage.bytes < change.bytes))
        service_damage (call);
    else if (!adds && usage.count == change.count)
        service_remove (call, &key);
    else
        state_put (call->state, key_of (&key), bytes_of (value, sizeof value));
}

static void count_record (struct service_call *call, const struct photo_record *record, bool adds)
{
    struct id creator;
    change_usage (call, PHOTO_HOLDER_PROVIDER, &record->provider, (struct photo_usage){1, record->size}, adds);
    if (short_name_creator_of (call, &record->provider, &creator))
        change_usage (call, PHOTO_HOLDER_CREATOR, &creator, (struct photo_usage){1, record->size}, adds);
    change_usage (call, PHOTO_HOLDER_SHARD, NULL, (struct photo_usage){1, stored_bytes (record)}, adds);
}

void photo_chunk_add (struct service_call *call, const struct id *id, uint64_t offset, struct bytes data)
{
    struct key key = photo_chunk_key (id, offset);
    state_put (call->state, key_of (&key), data);
    change_usage (call, PHOTO_HOLDER_SHARD, NULL, (struct photo_usage){.bytes = data.len}, true);
}

void photo_add (struct service_call *call, const struct id *id, const struct photo_record *record)
{
    struct key key = key_entity (TABLE_PHOTO, id), due = photo_due_key (id, record);
    service_store (call, &key, &photo_record_type, record);
    service_mark (call, &due);
    count_record (call, record, true);
}

void photo_remove (struct service_call *call, const struct id *id, const struct photo_record *record)
{
    struct key key = key_entity (TABLE_PHOTO, id);
    service_remove (call, &key);
    for (uint64_t offset = 0; offset < stored_bytes (record); offset += PHOTO_CHUNK_BYTES) {
        key = photo_chunk_key (id, offset);
        service_remove (call, &key);
    }
    if (record->has_upload) {
        key = photo_due_key (id, record);
        service_remove (call, &key);
    }
    count_record (call, record, false);
}

/* ---- expiry */

struct due {
    uint64_t at_ms;
    struct id photo;
};

static bool due_visit (void *argument, struct bytes key, struct bytes value)
{
    struct due *due = argument;
    (void) value;
    due->at_ms = key.len == DUE_KEY_BYTES && key_read_id (key, 1 + 8, &due->photo) ? bytes_get_u64 (key.data + 1) : 0;
    return false;
}

static struct due first_due (struct state *state, uint64_t from_ms)
{
    struct due due = {.at_ms = UINT64_MAX};
    struct key from = key_table (TABLE_PHOTO_DUE), to = from;
    key_u64 (&from, from_ms);
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, due_visit, &due);
    return due;
}

uint64_t photo_next_deadline (struct state *state, uint64_t from_ms)
{
    return first_due (state, from_ms).at_ms;
}

void photo_expire (struct service_call *call, uint64_t from_ms, uint64_t cut_ms)
{
    for (unsigned i = 0; i < PHOTO_EXPIRED_MAX && !call->damaged; i++) {
        struct due due = first_due (call->state, from_ms);
        struct photo_record record;
        if (due.at_ms > cut_ms)
            return;
        if (photo_load (call, &due.photo, &record) && record.has_upload)
            photo_remove (call, &due.photo, &record);
        else
            service_damage (call);
    }
}

/* ---- services_check */

static void recount_photo (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct photo_record record;
    struct bytes data;
    struct id creator;
    if (!photo_load (call, id, &record) || record.has_upload == record.has_format ||
        (record.has_upload && record.upload.received >= record.size)) {
        recount_drift (recount, "a photo does not read", id);
        return;
    }
    struct photo_gallery gallery = gallery_load (call, &record.subject);
    if (record.has_upload == (gallery_find (&gallery, id) < gallery.photos_count))
        recount_drift (recount, "a photo and its gallery disagree", id);
    for (uint64_t offset = 0; offset < stored_bytes (&record); offset += PHOTO_CHUNK_BYTES)
        if (!photo_chunk_load (call, id, &record, offset, &data))
            recount_drift (recount, "a photo lacks a chunk", id);
    recount_photo_usage (recount, photo_usage_key (PHOTO_HOLDER_PROVIDER, &record.provider), record.size);
    if (short_name_creator_of (call, &record.provider, &creator))
        recount_photo_usage (recount, photo_usage_key (PHOTO_HOLDER_CREATOR, &creator), record.size);
    recount_photo_usage (recount, photo_usage_key (PHOTO_HOLDER_SHARD, NULL), stored_bytes (&record));
    if (record.has_upload) {
        struct key due = photo_due_key (id, &record);
        recount_index (recount, &due);
    }
}

static void recount_gallery (struct service_call *call, struct recount *recount, const struct id *subject)
{
    struct photo_gallery gallery = gallery_load (call, subject);
    for (size_t i = 0; i < gallery.photos_count; i++) {
        const struct photo *photo = &gallery.photos[i];
        struct photo_record record;
        if (!photo_load (call, &photo->photo, &record) || !id_equal (&record.subject, subject) ||
            record.size != photo->size || record.format != photo->format || gallery_find (&gallery, &photo->photo) != i)
            recount_drift (recount, "a gallery names a photo that is not its own", subject);
    }
}

static bool chunk_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    *(uint64_t *) argument += value.len;
    return true;
}

/* Each photo has its chunks and is counted with them (recount_photo), so any further bytes belong to none. */
static void recount_chunks (struct service_call *call, struct recount *recount)
{
    struct key from = key_table (TABLE_PHOTO_CHUNK), to = from;
    uint64_t bytes = 0;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, chunk_visit, &bytes);
    if (bytes != photo_usage_of (call, PHOTO_HOLDER_SHARD, NULL).bytes)
        recount_drift (recount, "the chunks of photos differ from the shard's usage", NULL);
}

void photo_recount (struct service_call *call, struct recount *recount)
{
    recount_index_table (recount, TABLE_PHOTO_DUE);
    recount_each (call, recount, TABLE_PHOTO, recount_photo);
    recount_each (call, recount, TABLE_PHOTO_GALLERY, recount_gallery);
    recount_chunks (call, recount);
}
