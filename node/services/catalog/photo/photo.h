/* Photos of providers and offers: uploading, ordering, reading and deleting them.
 *
 * Module: node/services/catalog/photo, pure; internal to the services.
 *
 * A file is stored in its provider's shard, one chunk per log entry, so bookings wait for one chunk at most. Each chunk is
 * checked as it arrives (schemas/formats/picture.h), and the last one publishes the photo. Chunks are bulk rows (state.h),
 * and no call scans them. No reply to a write and no event contains a chunk.
 *
 * Invariants
 *   1. A photo's id is made from the time and index of the log entry that began its upload, and a stored chunk never
 *      changes. So an id names one file for ever.
 *   2. A complete photo is in the gallery of its subject exactly once, and a gallery has only such photos.
 *   3. An incomplete upload has a row in TABLE_PHOTO_DUE, and is removed with its chunks at that time.
 *   4. TABLE_PHOTO_USAGE counts all records, for each provider, for the account that created it, and for the shard. An
 *      upload counts with its full size for the first two, but only with the chunks received for the shard: announcing
 *      a file takes no space from others.
 *   5. Every change of a gallery is a new version of its provider or offer.
 */
#ifndef MAITRED_NODE_SERVICES_PHOTO_PHOTO_H
#define MAITRED_NODE_SERVICES_PHOTO_PHOTO_H

#include "node/services/base/recount/recount.h"
#include "node/services/catalog/gallery/gallery.h"

#define PHOTO_CHUNK_BYTES PHOTO_CHUNK_LEN_MAX
#define PHOTO_UPLOAD_TTL_MS 900000
#define PHOTO_EXPIRED_MAX 8 /* uploads that one entry removes */
#define PHOTO_PROVIDER_COUNT_MAX 500
#define PHOTO_PROVIDER_BYTES_MAX (UINT64_C (256) << 20)
#define PHOTO_CREATOR_COUNT_MAX 5000 /* in one shard, for the providers that one account created */
#define PHOTO_CREATOR_BYTES_MAX (UINT64_C (512) << 20)
#define PHOTO_SHARD_BYTES_MAX (UINT64_C (2) << 30) /* a restore holds one shard in memory */

service_apply photo_create_apply;
service_apply photo_write_apply;
service_apply photo_update_apply;
service_apply photo_delete_apply;
service_apply photo_read_read;
service_recount photo_recount;

/* ---- photo_store.c */

struct photo_usage {
    uint64_t count, bytes;
};

/* Whose usage a row counts. A provider may have the id of an API key or of a deleted user, so the id alone does not say. */
enum photo_holder { PHOTO_HOLDER_SHARD, PHOTO_HOLDER_PROVIDER, PHOTO_HOLDER_CREATOR };

/* The id is NULL for the shard. */
struct key photo_usage_key (enum photo_holder holder, const struct id *id);
struct photo_usage photo_usage_of (struct service_call *call, enum photo_holder holder, const struct id *id);

bool photo_load (struct service_call *call, const struct id *id, struct photo_record *record);
struct key photo_chunk_key (const struct id *id, uint64_t offset);
struct key photo_due_key (const struct id *id, const struct photo_record *record);

/* The length of the chunk that begins at `offset`. */
size_t photo_chunk_len (const struct photo_record *record, uint64_t offset);

/* A chunk that has been received, borrowed until the state is used again. False after reporting damage. */
bool photo_chunk_load (struct service_call *call, const struct id *id, const struct photo_record *record,
    uint64_t offset, struct bytes *data);

/* Add and remove a record with everything but its place in a gallery. */
void photo_add (struct service_call *call, const struct id *id, const struct photo_record *record);
void photo_remove (struct service_call *call, const struct id *id, const struct photo_record *record);

/* Stores the next chunk of an upload. The caller stores the record. */
void photo_chunk_add (struct service_call *call, const struct id *id, uint64_t offset, struct bytes data);

/* When the first upload expires, from `from_ms` on; UINT64_MAX if there is none. */
uint64_t photo_next_deadline (struct state *state, uint64_t from_ms);

/* The uploads' part of an expire entry. */
void photo_expire (struct service_call *call, uint64_t from_ms, uint64_t cut_ms);

#endif
