/* photo.Create, Write, Update, Delete and Read. */
#include "node/services/catalog/photo/photo.h"

#include "node/services/base/ids.h"
#include "node/services/base/rights.h"
#include "node/services/catalog/catalog.h"
#include "node/services/catalog/short_name/short_name.h"
#include "schemas/formats/picture.h"
#include "schemas/runtime/assert.h"

#define PHOTO_SHARD_COUNT_MAX 100000 /* so that tiny files cannot fill a shard with records */

static_assert (PICTURE_BYTES_MAX == PHOTO_SIZE_MAX, "a record can describe every accepted file");
static_assert ((int) PICTURE_JPEG == PHOTO_FORMAT_JPEG && (int) PICTURE_PNG == PHOTO_FORMAT_PNG &&
                   (int) PICTURE_WEBP == PHOTO_FORMAT_WEBP,
    "formats are numbered alike");

static void refuse_no_photo (struct service_call *call)
{
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_PHOTO",
        "there is no such photo: it was deleted, or its upload was not completed; check the id", "photo");
}

static void refuse_picture (struct service_call *call, enum picture_verdict verdict)
{
    service_refuse (call, STATUS_INVALID_ARGUMENT, picture_reason (verdict), picture_message (verdict), NULL);
}

static bool refuse_limit (struct service_call *call, const char *reason, const char *message, uint64_t limit)
{
    struct refusal refusal = {.has_limit = true, .limit = limit};
    service_refuse (call, STATUS_FAILED_PRECONDITION, reason, message, &refusal);
    return false;
}

/* ---- checks; each returns false after refusing */

static bool may_manage (struct service_call *call, const struct id *provider)
{
    if (rights_may (call, provider, RIGHT_MANAGE))
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the provider's owner and operators may change its photos; ask one of them", NULL);
    return false;
}

static bool open_photo (struct service_call *call, const struct id *id, struct photo_record *record)
{
    if (photo_load (call, id, record))
        return may_manage (call, &record->provider);
    refuse_no_photo (call);
    return false;
}

/* An id that old data gives to both an offer and a provider would give them one gallery. */
static bool find_provider (struct service_call *call, const struct id *subject, struct id *provider)
{
    const unsigned offer = 1U << ID_KIND_OFFER, own = 1U << ID_KIND_PROVIDER;
    unsigned kinds = ids_kinds (call, subject) & (offer | own);
    struct offer_head head = {.provider = *subject};
    if (kinds == own || (kinds == offer && offer_head_load (call, subject, &head))) {
        *provider = head.provider;
        return true;
    }
    service_refuse_field (
        call, STATUS_NOT_FOUND, "NOT_FOUND", "there is no such provider or offer; check the id", "subject");
    return false;
}

static bool gallery_has_room (struct service_call *call, const struct photo_gallery *gallery)
{
    return gallery->photos_count < GALLERY_PHOTOS_MAX ||
           refuse_limit (call, "TOO_MANY_PHOTOS", "a provider or an offer has at most 20 photos; delete one first",
               GALLERY_PHOTOS_MAX);
}

static bool refuse_shard_full (struct service_call *call)
{
    return refuse_limit (call, "PHOTO_STORAGE_FULL",
        "the photo storage of this provider's shard is full; delete some photos, or ask an operator",
        PHOTO_SHARD_BYTES_MAX);
}

static bool shard_has_room (struct service_call *call, uint64_t size)
{
    return photo_usage_of (call, PHOTO_HOLDER_SHARD, NULL).bytes + size <= PHOTO_SHARD_BYTES_MAX ||
           refuse_shard_full (call);
}

/* Providers cost nothing to create, so their own limits would not stop one account from filling the shard. */
static bool creator_has_room (struct service_call *call, const struct id *provider, uint64_t size)
{
    struct id creator;
    if (!short_name_creator_of (call, provider, &creator))
        return true;
    struct photo_usage usage = photo_usage_of (call, PHOTO_HOLDER_CREATOR, &creator);
    if (usage.count >= PHOTO_CREATOR_COUNT_MAX)
        return refuse_limit (call, "TOO_MANY_PHOTOS",
            "the providers that one account created have at most 5000 photos in a shard; delete some first",
            PHOTO_CREATOR_COUNT_MAX);
    return usage.bytes + size <= PHOTO_CREATOR_BYTES_MAX ||
           refuse_limit (call, "PHOTO_STORAGE_FULL",
               "the providers that one account created have at most 512 MiB of photos in a shard; delete some first",
               PHOTO_CREATOR_BYTES_MAX);
}

static bool storage_has_room (struct service_call *call, const struct id *provider, uint64_t size)
{
    struct photo_usage own = photo_usage_of (call, PHOTO_HOLDER_PROVIDER, provider),
                       all = photo_usage_of (call, PHOTO_HOLDER_SHARD, NULL);
    if (own.count >= PHOTO_PROVIDER_COUNT_MAX)
        return refuse_limit (call, "TOO_MANY_PHOTOS",
            "a provider has at most 500 photos, with those of its offers and uploads under way; delete some first",
            PHOTO_PROVIDER_COUNT_MAX);
    if (own.bytes + size > PHOTO_PROVIDER_BYTES_MAX)
        return refuse_limit (call, "PHOTO_STORAGE_FULL",
            "a provider's photos take at most 256 MiB in all; delete some, or upload smaller ones",
            PHOTO_PROVIDER_BYTES_MAX);
    if (!creator_has_room (call, provider, size))
        return false;
    return all.count < PHOTO_SHARD_COUNT_MAX ? shard_has_room (call, size) : refuse_shard_full (call);
}

static bool check_offset (struct service_call *call, uint64_t offset, uint64_t end)
{
    if (offset % PHOTO_CHUNK_BYTES == 0 && offset < end)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CHUNK",
        "chunks begin at multiples of 65536 within the file, and are written in order; correct the offset", "offset");
    return false;
}

/* ---- galleries */

/* The version of the provider or offer, after raising it if its gallery has `changed`. */
static uint64_t subject_version (struct service_call *call, const struct photo_record *record, bool changed)
{
    struct provider provider;
    struct offer offer;
    if (id_equal (&record->subject, &record->provider) && catalog_provider_load (call, &record->subject, &provider)) {
        if (changed)
            catalog_provider_store_next (call, &provider);
        return provider.version;
    }
    if (!catalog_offer_load (call, &record->subject, &offer)) {
        service_damage (call); /* providers and offers are never deleted */
        return 0;
    }
    if (changed) {
        catalog_offer_touch (call, &offer);
        catalog_offer_store (call, &offer);
    }
    return offer.version;
}

static void answer_gallery (
    struct service_call *call, const struct photo_record *record, const struct photo_gallery *gallery, bool changed)
{
    struct photo_gallery_reply reply = {
        .subject = record->subject, .photos = gallery->photos, .photos_count = gallery->photos_count};
    if (changed)
        gallery_store (call, &record->subject, gallery);
    reply.subject_version = subject_version (call, record, changed);
    service_reply_ok (call, &photo_gallery_reply_type, &reply);
}

/* The index of a complete photo in its gallery. False after reporting damage. */
static bool find_in_gallery (struct service_call *call, const struct id *id, const struct photo_record *record,
    struct photo_gallery *gallery, size_t *index)
{
    *gallery = gallery_load (call, &record->subject);
    *index = gallery_find (gallery, id);
    if (*index == gallery->photos_count)
        service_damage (call);
    return !call->damaged;
}

/* ---- uploads */

void photo_create_apply (struct service_call *call)
{
    const struct photo_create_request *request = call->request;
    uint8_t scan[PICTURE_SCAN_PACKED_BYTES] = {0};
    struct photo_record record = {.subject = request->subject,
        .size = request->size,
        .has_upload = true,
        .upload = {.expires_ms = call->time_ms + PHOTO_UPLOAD_TTL_MS,
            .scan = bytes_of (scan, sizeof scan),
            .has_caption = request->has_caption && request->caption.len > 0,
            .caption = request->caption}};
    if (!find_provider (call, &request->subject, &record.provider) || !may_manage (call, &record.provider))
        return;
    if (request->size > PICTURE_BYTES_MAX) {
        refuse_picture (call, PICTURE_TOO_MANY_BYTES);
        return;
    }
    struct photo_gallery gallery = gallery_load (call, &request->subject);
    if (!gallery_has_room (call, &gallery) || !storage_has_room (call, &record.provider, request->size))
        return;
    struct photo_upload_reply reply = {.upload = id_make (call->time_ms, id_hash (&request->subject), call->index)};
    photo_add (call, &reply.upload, &record);
    service_reply_ok (call, &photo_upload_reply_type, &reply);
}

static void answer_upload (struct service_call *call, const struct id *id, const struct photo_record *record)
{
    struct photo_upload_reply reply = {.upload = *id, .received = record->upload.received};
    struct photo_gallery gallery;
    size_t index;
    if (!record->has_upload) {
        if (!find_in_gallery (call, id, record, &gallery, &index))
            return;
        reply.received = record->size;
        reply.has_photo = true;
        reply.photo = gallery.photos[index];
    }
    service_reply_ok (call, &photo_upload_reply_type, &reply);
}

/* A client that resumes an upload may repeat a chunk, but cannot replace it. */
static void repeat_chunk (struct service_call *call, const struct photo_record *record)
{
    const struct photo_write_request *request = call->request;
    struct bytes stored;
    if (!photo_chunk_load (call, &request->photo, record, request->offset, &stored))
        return;
    if (bytes_equal (stored, request->data))
        answer_upload (call, &request->photo, record);
    else
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CHUNK",
            "this chunk is already stored with other content; begin a new upload for another file", "data");
}

/* Adds the photo to its gallery and marks the record as complete. False after refusing. */
static bool publish (
    struct service_call *call, const struct id *id, struct photo_record *record, const struct picture *picture)
{
    struct photo_gallery gallery = gallery_load (call, &record->subject);
    struct photo photos[GALLERY_PHOTOS_MAX];
    if (!gallery_has_room (call, &gallery))
        return false;
    for (size_t i = 0; i < gallery.photos_count; i++)
        photos[i] = gallery.photos[i];
    photos[gallery.photos_count++] = (struct photo){.photo = *id,
        .format = picture->format,
        .width = picture->width,
        .height = picture->height,
        .size = record->size,
        .has_caption = record->upload.has_caption,
        .caption = record->upload.caption};
    gallery.photos = photos;
    gallery_store (call, &record->subject, &gallery);
    struct key due = photo_due_key (id, record);
    service_remove (call, &due);
    record->has_upload = false;
    record->has_format = true;
    record->format = picture->format;
    (void) subject_version (call, record, true);
    return true;
}

static void append_chunk (struct service_call *call, struct photo_record *record)
{
    const struct photo_write_request *request = call->request;
    struct picture_scan scan;
    struct picture picture = {0};
    uint8_t *packed = service_alloc (call, PICTURE_SCAN_PACKED_BYTES);
    if (!picture_scan_unpack (record->upload.scan, &scan)) {
        service_damage (call);
        return;
    }
    record->upload.received += request->data.len;
    bool last = record->upload.received == record->size;
    enum picture_verdict verdict = picture_scan_feed (&scan, request->data);
    if (verdict == PICTURE_FINE && last)
        verdict = picture_scan_end (&scan, &picture);
    if (verdict != PICTURE_FINE) {
        refuse_picture (call, verdict);
        return;
    }
    if (!shard_has_room (call, request->data.len) || (last && !publish (call, &request->photo, record, &picture)))
        return;
    picture_scan_pack (&scan, packed);
    record->upload.scan = bytes_of (packed, PICTURE_SCAN_PACKED_BYTES);
    struct key key = key_entity (TABLE_PHOTO, &request->photo);
    service_store (call, &key, &photo_record_type, record);
    photo_chunk_add (call, &request->photo, request->offset, request->data);
    answer_upload (call, &request->photo, record);
}

void photo_write_apply (struct service_call *call)
{
    const struct photo_write_request *request = call->request;
    struct photo_record record;
    if (!open_photo (call, &request->photo, &record) ||
        !check_offset (call, request->offset, record.has_upload ? record.upload.received + 1 : record.size))
        return;
    if (request->data.len != photo_chunk_len (&record, request->offset))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CHUNK",
            "a chunk has 65536 bytes, and the last one has the rest of the file; correct its length", "data");
    else if (record.has_upload && request->offset == record.upload.received)
        append_chunk (call, &record);
    else
        repeat_chunk (call, &record);
}

/* ---- stored photos */

void photo_update_apply (struct service_call *call)
{
    const struct photo_update_request *request = call->request;
    struct photo_record record;
    struct photo_gallery gallery;
    size_t from;
    if (!open_photo (call, &request->photo, &record))
        return;
    if (record.has_upload) {
        refuse_no_photo (call);
        return;
    }
    if (!find_in_gallery (call, &request->photo, &record, &gallery, &from))
        return;
    struct photo photo = gallery.photos[from];
    size_t to = !request->has_position                     ? from
                : request->position < gallery.photos_count ? request->position - 1
                                                           : gallery.photos_count - 1;
    bool changed = to != from || (request->has_caption && !bytes_equal (request->caption, photo.caption));
    if (request->has_caption) {
        photo.has_caption = request->caption.len > 0;
        photo.caption = request->caption;
    }
    if (request->logo && !id_equal (&record.subject, &record.provider)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PHOTO", "this photo is an offer's; upload the logo for the provider", "logo");
        return;
    }
    if (request->has_logo && request->logo != photo.logo) {
        for (size_t i = 0; i < gallery.photos_count; i++)
            gallery.photos[i].has_logo = gallery.photos[i].logo = false;
        photo.has_logo = photo.logo = request->logo;
        changed = true;
    }
    for (; from < to; from++)
        gallery.photos[from] = gallery.photos[from + 1];
    for (; from > to; from--)
        gallery.photos[from] = gallery.photos[from - 1];
    gallery.photos[to] = photo;
    answer_gallery (call, &record, &gallery, changed);
}

void photo_delete_apply (struct service_call *call)
{
    const struct photo_delete_request *request = call->request;
    struct photo_record record;
    if (!open_photo (call, &request->photo, &record))
        return;
    struct photo_gallery gallery = gallery_load (call, &record.subject);
    size_t kept = 0;
    for (size_t i = 0; i < gallery.photos_count; i++)
        if (!id_equal (&gallery.photos[i].photo, &request->photo))
            gallery.photos[kept++] = gallery.photos[i];
    gallery.photos_count = kept;
    photo_remove (call, &request->photo, &record);
    answer_gallery (call, &record, &gallery, !record.has_upload);
}

void photo_read_read (struct service_call *call)
{
    const struct photo_read_request *request = call->request;
    struct photo_record record;
    if (!photo_load (call, &request->photo, &record) || record.has_upload) {
        refuse_no_photo (call);
        return;
    }
    struct photo_read_reply reply = {.format = record.format, .size = record.size, .has_data = request->has_offset};
    if (!request->has_offset || (check_offset (call, request->offset, record.size) &&
                                    photo_chunk_load (call, &request->photo, &record, request->offset, &reply.data)))
        service_reply_ok (call, &photo_read_reply_type, &reply);
}
