/* Made by maitred_codegen from schemas/photo.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_PHOTO_H
#define MAITRED_SCHEMAS_GENERATED_PHOTO_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/catalog.h"

#define PHOTO_CHUNK_LEN_MAX 65536

struct photo_upload {
    uint64_t received;
    uint64_t expires_ms;
    struct bytes scan; /* the packed state of the file check: formats/picture.h */
    bool has_caption;
    struct bytes caption;
};
#define PHOTO_UPLOAD_ENCODED_MAX 355
#define PHOTO_UPLOAD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type photo_upload_type;

/* Stored for each photo, from the start of its upload. */
struct photo_record {
    struct id subject; /* the provider or offer that it shows */
    struct id provider;
    uint64_t size;
    bool has_format;
    uint64_t format; /* enum photo_format; present once the upload is complete */
    bool has_upload;
    struct photo_upload upload; /* present until then */
};
#define PHOTO_RECORD_ENCODED_MAX 401
#define PHOTO_RECORD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type photo_record_type;

/* Stored for each provider and offer that has photos. */
struct photo_gallery {
    struct photo *photos; /* 1..20 */
    size_t photos_count;
};
#define PHOTO_GALLERY_PHOTOS_COUNT_MAX 20
#define PHOTO_GALLERY_ENCODED_MAX 4843
#define PHOTO_GALLERY_ARENA_MAX (UINT64_C (0) \
    + 20 * sizeof (struct photo) + ARENA_ALIGNMENT)
extern const struct codec_type photo_gallery_type;

struct photo_create_request {
    struct id subject; /* the provider or offer */
    uint64_t size; /* of the file, in bytes */
    bool has_caption;
    struct bytes caption; /* describes the picture, also for people who cannot see it */
};
#define PHOTO_CREATE_REQUEST_ENCODED_MAX 228
#define PHOTO_CREATE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type photo_create_request_type;

struct photo_write_request {
    struct id photo;
    uint64_t offset; /* a multiple of 65536 */
    struct bytes data; /* 65536 bytes, or the rest of the file */
};
#define PHOTO_WRITE_REQUEST_ENCODED_MAX 65567
#define PHOTO_WRITE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type photo_write_request_type;

struct photo_upload_reply {
    struct id upload; /* the id that the photo will have */
    uint64_t received; /* the offset of the next chunk */
    bool has_photo;
    struct photo photo; /* present once the last chunk is stored */
};
#define PHOTO_UPLOAD_REPLY_ENCODED_MAX 268
#define PHOTO_UPLOAD_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type photo_upload_reply_type;

struct photo_update_request {
    struct id photo;
    bool has_caption;
    struct bytes caption; /* an empty text removes the caption */
    bool has_position;
    uint64_t position; /* 1 makes it the cover photo; a number past the end makes it the last */
    bool has_logo;
    bool logo; /* makes a provider's photo its only logo, or an ordinary photo again */
};
#define PHOTO_UPDATE_REQUEST_ENCODED_MAX 228
#define PHOTO_UPDATE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type photo_update_request_type;

struct photo_delete_request {
    struct id photo;
};
#define PHOTO_DELETE_REQUEST_ENCODED_MAX 19
#define PHOTO_DELETE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type photo_delete_request_type;

struct photo_gallery_reply {
    struct id subject; /* the provider or offer */
    uint64_t subject_version; /* its version after the change */
    struct photo *photos; /* 0..20; all its photos, in order */
    size_t photos_count;
};
#define PHOTO_GALLERY_REPLY_PHOTOS_COUNT_MAX 20
#define PHOTO_GALLERY_REPLY_ENCODED_MAX 4871
#define PHOTO_GALLERY_REPLY_ARENA_MAX (UINT64_C (0) \
    + 20 * sizeof (struct photo) + ARENA_ALIGNMENT)
extern const struct codec_type photo_gallery_reply_type;

struct photo_read_request {
    struct id photo;
    bool has_offset;
    uint64_t offset; /* a multiple of 65536; absent: return no data */
};
#define PHOTO_READ_REQUEST_ENCODED_MAX 25
#define PHOTO_READ_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type photo_read_request_type;

struct photo_read_reply {
    uint64_t format; /* enum photo_format */
    uint64_t size;
    bool has_data;
    struct bytes data;
};
#define PHOTO_READ_REPLY_ENCODED_MAX 65551
#define PHOTO_READ_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type photo_read_reply_type;

#endif
