#include "node/legacy/schemas/short_name.h"

static const struct codec_field short_name_record_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct short_name_record, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "fence", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct short_name_record, fence), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "creator", .key = 3, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct short_name_record, creator), .element_size = sizeof (struct id),
     .optional = true, .has_offset = offsetof (struct short_name_record, has_creator),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type short_name_record_type = {
    .name = "short_name_record",
    .fields = short_name_record_fields,
    .field_count = 3,
    .size = sizeof (struct short_name_record),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = SHORT_NAME_RECORD_ENCODED_MAX,
    .arena_max = SHORT_NAME_RECORD_ARENA_MAX,
};

static const struct codec_field short_name_state_fields[] = {
    {.name = "fence", .key = 1, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct short_name_state, fence), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "creator", .key = 2, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct short_name_state, creator), .element_size = sizeof (struct id),
     .optional = true, .has_offset = offsetof (struct short_name_state, has_creator),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type short_name_state_type = {
    .name = "short_name_state",
    .fields = short_name_state_fields,
    .field_count = 2,
    .size = sizeof (struct short_name_state),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = SHORT_NAME_STATE_ENCODED_MAX,
    .arena_max = SHORT_NAME_STATE_ARENA_MAX,
};

static const struct codec_field set_short_name_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct set_short_name_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "short_name", .key = 2, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..64 bytes",
     .offset = offsetof (struct set_short_name_request, short_name), .element_size = sizeof (struct bytes),
     .min = UINT64_C (1), .max = UINT64_C (64)},
    {.name = "name_fence", .key = 3, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct set_short_name_request, name_fence), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct set_short_name_request, has_name_fence),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
};
const struct codec_type set_short_name_request_type = {
    .name = "set_short_name_request",
    .fields = set_short_name_request_fields,
    .field_count = 3,
    .size = sizeof (struct set_short_name_request),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = SET_SHORT_NAME_REQUEST_ENCODED_MAX,
    .arena_max = SET_SHORT_NAME_REQUEST_ARENA_MAX,
};

static const struct codec_field release_short_name_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct release_short_name_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "short_name", .key = 2, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..64 bytes",
     .offset = offsetof (struct release_short_name_request, short_name), .element_size = sizeof (struct bytes),
     .min = UINT64_C (1), .max = UINT64_C (64)},
    {.name = "name_fence", .key = 3, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct release_short_name_request, name_fence), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct release_short_name_request, has_name_fence),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
};
const struct codec_type release_short_name_request_type = {
    .name = "release_short_name_request",
    .fields = release_short_name_request_fields,
    .field_count = 3,
    .size = sizeof (struct release_short_name_request),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = RELEASE_SHORT_NAME_REQUEST_ENCODED_MAX,
    .arena_max = RELEASE_SHORT_NAME_REQUEST_ARENA_MAX,
};

static const struct codec_field find_short_name_request_fields[] = {
    {.name = "short_name", .key = 1, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..64 bytes",
     .offset = offsetof (struct find_short_name_request, short_name), .element_size = sizeof (struct bytes),
     .min = UINT64_C (1), .max = UINT64_C (64)},
};
const struct codec_type find_short_name_request_type = {
    .name = "find_short_name_request",
    .fields = find_short_name_request_fields,
    .field_count = 1,
    .size = sizeof (struct find_short_name_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = FIND_SHORT_NAME_REQUEST_ENCODED_MAX,
    .arena_max = FIND_SHORT_NAME_REQUEST_ARENA_MAX,
};

static const struct codec_field find_short_name_reply_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct find_short_name_reply, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type find_short_name_reply_type = {
    .name = "find_short_name_reply",
    .fields = find_short_name_reply_fields,
    .field_count = 1,
    .size = sizeof (struct find_short_name_reply),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = FIND_SHORT_NAME_REPLY_ENCODED_MAX,
    .arena_max = FIND_SHORT_NAME_REPLY_ARENA_MAX,
};

static const struct codec_field list_short_names_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct list_short_names_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type list_short_names_request_type = {
    .name = "list_short_names_request",
    .fields = list_short_names_request_fields,
    .field_count = 1,
    .size = sizeof (struct list_short_names_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = LIST_SHORT_NAMES_REQUEST_ENCODED_MAX,
    .arena_max = LIST_SHORT_NAMES_REQUEST_ARENA_MAX,
};

static const struct codec_field short_names_reply_fields[] = {
    {.name = "short_names", .key = 1, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..64 bytes",
     .offset = offsetof (struct short_names_reply, short_names), .element_size = sizeof (struct bytes),
     .array = true, .count_offset = offsetof (struct short_names_reply, short_names_count),
     .count_min = 0, .count_max = 5,
     .count_expected = "must have 0..5 elements",
     .min = UINT64_C (1), .max = UINT64_C (64)},
};
const struct codec_type short_names_reply_type = {
    .name = "short_names_reply",
    .fields = short_names_reply_fields,
    .field_count = 1,
    .size = sizeof (struct short_names_reply),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = SHORT_NAMES_REPLY_ENCODED_MAX,
    .arena_max = SHORT_NAMES_REPLY_ARENA_MAX,
};

static const struct codec_field prepare_short_name_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct prepare_short_name_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "short_name", .key = 2, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..64 bytes",
     .offset = offsetof (struct prepare_short_name_request, short_name), .element_size = sizeof (struct bytes),
     .min = UINT64_C (1), .max = UINT64_C (64)},
    {.name = "release", .key = 3, .kind = CODEC_BOOL,
     .expected = "must be true or false",
     .offset = offsetof (struct prepare_short_name_request, release), .element_size = sizeof (bool),
     .min = UINT64_C (0), .max = UINT64_C (1)},
};
const struct codec_type prepare_short_name_request_type = {
    .name = "prepare_short_name_request",
    .fields = prepare_short_name_request_fields,
    .field_count = 3,
    .size = sizeof (struct prepare_short_name_request),
    .depth = 1,
    .required = UINT64_C (0x7),
    .encoded_max = PREPARE_SHORT_NAME_REQUEST_ENCODED_MAX,
    .arena_max = PREPARE_SHORT_NAME_REQUEST_ARENA_MAX,
};

static const struct codec_field claim_short_name_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct claim_short_name_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "short_name", .key = 2, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..64 bytes",
     .offset = offsetof (struct claim_short_name_request, short_name), .element_size = sizeof (struct bytes),
     .min = UINT64_C (1), .max = UINT64_C (64)},
    {.name = "state", .key = 3, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct claim_short_name_request, state), .element_size = sizeof (struct short_name_state),
     .type = &short_name_state_type},
};
const struct codec_type claim_short_name_request_type = {
    .name = "claim_short_name_request",
    .fields = claim_short_name_request_fields,
    .field_count = 3,
    .size = sizeof (struct claim_short_name_request),
    .depth = 2,
    .required = UINT64_C (0x7),
    .encoded_max = CLAIM_SHORT_NAME_REQUEST_ENCODED_MAX,
    .arena_max = CLAIM_SHORT_NAME_REQUEST_ARENA_MAX,
};
