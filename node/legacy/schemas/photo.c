#include "node/legacy/schemas/photo.h"

static const struct codec_field photo_record_fields[] = {
    {.name = "subject", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct photo_record, subject), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "provider", .key = 2, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct photo_record, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "size", .key = 3, .kind = CODEC_UINT,
     .expected = "must be 1..8388608",
     .offset = offsetof (struct photo_record, size), .element_size = sizeof (uint64_t),
     .min = UINT64_C (1), .max = UINT64_C (8388608)},
    {.name = "format", .key = 4, .kind = CODEC_ENUM,
     .expected = "must be one of jpeg, png, webp",
     .offset = offsetof (struct photo_record, format), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct photo_record, has_format),
     .min = 1, .max = 3, .enumeration = &photo_format_enum},
    {.name = "upload", .key = 5, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct photo_record, upload), .element_size = sizeof (struct photo_upload),
     .optional = true, .has_offset = offsetof (struct photo_record, has_upload),
     .type = &photo_upload_type},
};
const struct codec_type photo_record_type = {
    .name = "photo_record",
    .fields = photo_record_fields,
    .field_count = 5,
    .size = sizeof (struct photo_record),
    .depth = 2,
    .required = UINT64_C (0x7),
    .encoded_max = PHOTO_RECORD_ENCODED_MAX,
    .arena_max = PHOTO_RECORD_ARENA_MAX,
};

static const struct codec_field photo_upload_fields[] = {
    {.name = "received", .key = 1, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct photo_upload, received), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "expires_ms", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct photo_upload, expires_ms), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "scan", .key = 3, .kind = CODEC_BYTES,
     .expected = "must be 1..128 bytes",
     .offset = offsetof (struct photo_upload, scan), .element_size = sizeof (struct bytes),
     .min = UINT64_C (1), .max = UINT64_C (128)},
    {.name = "caption", .key = 4, .kind = CODEC_TEXT,
     .expected = "must be a text of 0..200 bytes",
     .offset = offsetof (struct photo_upload, caption), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct photo_upload, has_caption),
     .min = UINT64_C (0), .max = UINT64_C (200)},
};
const struct codec_type photo_upload_type = {
    .name = "photo_upload",
    .fields = photo_upload_fields,
    .field_count = 4,
    .size = sizeof (struct photo_upload),
    .depth = 1,
    .required = UINT64_C (0x7),
    .encoded_max = PHOTO_UPLOAD_ENCODED_MAX,
    .arena_max = PHOTO_UPLOAD_ARENA_MAX,
};

static const struct codec_field photo_gallery_fields[] = {
    {.name = "photos", .key = 1, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct photo_gallery, photos), .element_size = sizeof (struct photo),
     .array = true, .count_offset = offsetof (struct photo_gallery, photos_count),
     .count_min = 1, .count_max = 20,
     .count_expected = "must have 1..20 elements",
     .type = &photo_type},
};
const struct codec_type photo_gallery_type = {
    .name = "photo_gallery",
    .fields = photo_gallery_fields,
    .field_count = 1,
    .size = sizeof (struct photo_gallery),
    .depth = 2,
    .required = UINT64_C (0x1),
    .encoded_max = PHOTO_GALLERY_ENCODED_MAX,
    .arena_max = PHOTO_GALLERY_ARENA_MAX,
};

static const struct codec_field photo_create_request_fields[] = {
    {.name = "subject", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct photo_create_request, subject), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "size", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 1..4294967295",
     .offset = offsetof (struct photo_create_request, size), .element_size = sizeof (uint64_t),
     .min = UINT64_C (1), .max = UINT64_C (4294967295)},
    {.name = "caption", .key = 3, .kind = CODEC_TEXT,
     .expected = "must be a text of 0..200 bytes",
     .offset = offsetof (struct photo_create_request, caption), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct photo_create_request, has_caption),
     .min = UINT64_C (0), .max = UINT64_C (200)},
};
const struct codec_type photo_create_request_type = {
    .name = "photo_create_request",
    .fields = photo_create_request_fields,
    .field_count = 3,
    .size = sizeof (struct photo_create_request),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = PHOTO_CREATE_REQUEST_ENCODED_MAX,
    .arena_max = PHOTO_CREATE_REQUEST_ARENA_MAX,
};

static const struct codec_field photo_write_request_fields[] = {
    {.name = "photo", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct photo_write_request, photo), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "offset", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 0..4294967295",
     .offset = offsetof (struct photo_write_request, offset), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (4294967295)},
    {.name = "data", .key = 3, .kind = CODEC_BYTES,
     .expected = "must be 1..65536 bytes",
     .offset = offsetof (struct photo_write_request, data), .element_size = sizeof (struct bytes),
     .min = UINT64_C (1), .max = UINT64_C (65536)},
};
const struct codec_type photo_write_request_type = {
    .name = "photo_write_request",
    .fields = photo_write_request_fields,
    .field_count = 3,
    .size = sizeof (struct photo_write_request),
    .depth = 1,
    .required = UINT64_C (0x7),
    .encoded_max = PHOTO_WRITE_REQUEST_ENCODED_MAX,
    .arena_max = PHOTO_WRITE_REQUEST_ARENA_MAX,
};

static const struct codec_field photo_upload_reply_fields[] = {
    {.name = "upload", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct photo_upload_reply, upload), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "received", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 0..4294967295",
     .offset = offsetof (struct photo_upload_reply, received), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (4294967295)},
    {.name = "photo", .key = 3, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct photo_upload_reply, photo), .element_size = sizeof (struct photo),
     .optional = true, .has_offset = offsetof (struct photo_upload_reply, has_photo),
     .type = &photo_type},
};
const struct codec_type photo_upload_reply_type = {
    .name = "photo_upload_reply",
    .fields = photo_upload_reply_fields,
    .field_count = 3,
    .size = sizeof (struct photo_upload_reply),
    .depth = 2,
    .required = UINT64_C (0x3),
    .encoded_max = PHOTO_UPLOAD_REPLY_ENCODED_MAX,
    .arena_max = PHOTO_UPLOAD_REPLY_ARENA_MAX,
};

static const struct codec_field photo_update_request_fields[] = {
    {.name = "photo", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct photo_update_request, photo), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "caption", .key = 2, .kind = CODEC_TEXT,
     .expected = "must be a text of 0..200 bytes",
     .offset = offsetof (struct photo_update_request, caption), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct photo_update_request, has_caption),
     .min = UINT64_C (0), .max = UINT64_C (200)},
    {.name = "position", .key = 3, .kind = CODEC_UINT,
     .expected = "must be 1..20",
     .offset = offsetof (struct photo_update_request, position), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct photo_update_request, has_position),
     .min = UINT64_C (1), .max = UINT64_C (20)},
};
const struct codec_type photo_update_request_type = {
    .name = "photo_update_request",
    .fields = photo_update_request_fields,
    .field_count = 3,
    .size = sizeof (struct photo_update_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = PHOTO_UPDATE_REQUEST_ENCODED_MAX,
    .arena_max = PHOTO_UPDATE_REQUEST_ARENA_MAX,
};

static const struct codec_field photo_delete_request_fields[] = {
    {.name = "photo", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct photo_delete_request, photo), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type photo_delete_request_type = {
    .name = "photo_delete_request",
    .fields = photo_delete_request_fields,
    .field_count = 1,
    .size = sizeof (struct photo_delete_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = PHOTO_DELETE_REQUEST_ENCODED_MAX,
    .arena_max = PHOTO_DELETE_REQUEST_ARENA_MAX,
};

static const struct codec_field photo_gallery_reply_fields[] = {
    {.name = "subject", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct photo_gallery_reply, subject), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "subject_version", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct photo_gallery_reply, subject_version), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "photos", .key = 3, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct photo_gallery_reply, photos), .element_size = sizeof (struct photo),
     .array = true, .count_offset = offsetof (struct photo_gallery_reply, photos_count),
     .count_min = 0, .count_max = 20,
     .count_expected = "must have 0..20 elements",
     .type = &photo_type},
};
const struct codec_type photo_gallery_reply_type = {
    .name = "photo_gallery_reply",
    .fields = photo_gallery_reply_fields,
    .field_count = 3,
    .size = sizeof (struct photo_gallery_reply),
    .depth = 2,
    .required = UINT64_C (0x7),
    .encoded_max = PHOTO_GALLERY_REPLY_ENCODED_MAX,
    .arena_max = PHOTO_GALLERY_REPLY_ARENA_MAX,
};

static const struct codec_field photo_read_request_fields[] = {
    {.name = "photo", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct photo_read_request, photo), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "offset", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 0..4294967295",
     .offset = offsetof (struct photo_read_request, offset), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct photo_read_request, has_offset),
     .min = UINT64_C (0), .max = UINT64_C (4294967295)},
};
const struct codec_type photo_read_request_type = {
    .name = "photo_read_request",
    .fields = photo_read_request_fields,
    .field_count = 2,
    .size = sizeof (struct photo_read_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = PHOTO_READ_REQUEST_ENCODED_MAX,
    .arena_max = PHOTO_READ_REQUEST_ARENA_MAX,
};

static const struct codec_field photo_read_reply_fields[] = {
    {.name = "format", .key = 1, .kind = CODEC_ENUM,
     .expected = "must be one of jpeg, png, webp",
     .offset = offsetof (struct photo_read_reply, format), .element_size = sizeof (uint64_t),
     .min = 1, .max = 3, .enumeration = &photo_format_enum},
    {.name = "size", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 1..8388608",
     .offset = offsetof (struct photo_read_reply, size), .element_size = sizeof (uint64_t),
     .min = UINT64_C (1), .max = UINT64_C (8388608)},
    {.name = "data", .key = 3, .kind = CODEC_BYTES,
     .expected = "must be 1..65536 bytes",
     .offset = offsetof (struct photo_read_reply, data), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct photo_read_reply, has_data),
     .min = UINT64_C (1), .max = UINT64_C (65536)},
};
const struct codec_type photo_read_reply_type = {
    .name = "photo_read_reply",
    .fields = photo_read_reply_fields,
    .field_count = 3,
    .size = sizeof (struct photo_read_reply),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = PHOTO_READ_REPLY_ENCODED_MAX,
    .arena_max = PHOTO_READ_REPLY_ARENA_MAX,
};
