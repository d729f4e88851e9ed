/* Made by maitred_codegen from schemas/privacy.cddl. Do not edit: change that file, build codegen_run. */
#include "schemas/generated/privacy.h"

static const struct codec_enum_value privacy_action_values[] = {
    {"list_export", 1},
    {"guest_export", 2},
    {"guest_erasure", 3},
};
const struct codec_enum privacy_action_enum = {"privacy_action", privacy_action_values, 3};

static const struct codec_field legal_texts_fields[] = {
    {.name = "revision", .key = 1, .kind = CODEC_UINT,
     .expected = "must be 1..500",
     .offset = offsetof (struct legal_texts, revision), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct legal_texts, has_revision),
     .min = UINT64_C (1), .max = UINT64_C (500)},
    {.name = "published_ms", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct legal_texts, published_ms), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct legal_texts, has_published_ms),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "imprint", .key = 3, .kind = CODEC_TEXT,
     .expected = "must be a text of 0..2000 bytes",
     .offset = offsetof (struct legal_texts, imprint), .element_size = sizeof (struct bytes),
     .min = UINT64_C (0), .max = UINT64_C (2000)},
    {.name = "privacy_notice", .key = 4, .kind = CODEC_TEXT,
     .expected = "must be a text of 0..24000 bytes",
     .offset = offsetof (struct legal_texts, privacy_notice), .element_size = sizeof (struct bytes),
     .min = UINT64_C (0), .max = UINT64_C (24000)},
    {.name = "conditions", .key = 5, .kind = CODEC_TEXT,
     .expected = "must be a text of 0..24000 bytes",
     .offset = offsetof (struct legal_texts, conditions), .element_size = sizeof (struct bytes),
     .min = UINT64_C (0), .max = UINT64_C (24000)},
};
const struct codec_type legal_texts_type = {
    .name = "legal_texts",
    .fields = legal_texts_fields,
    .field_count = 5,
    .size = sizeof (struct legal_texts),
    .depth = 1,
    .required = UINT64_C (0x1c),
    .encoded_max = LEGAL_TEXTS_ENCODED_MAX,
    .arena_max = LEGAL_TEXTS_ARENA_MAX,
};

static const struct codec_field set_legal_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct set_legal_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "imprint", .key = 2, .kind = CODEC_TEXT,
     .expected = "must be a text of 0..2000 bytes",
     .offset = offsetof (struct set_legal_request, imprint), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct set_legal_request, has_imprint),
     .min = UINT64_C (0), .max = UINT64_C (2000)},
    {.name = "privacy_notice", .key = 3, .kind = CODEC_TEXT,
     .expected = "must be a text of 0..24000 bytes",
     .offset = offsetof (struct set_legal_request, privacy_notice), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct set_legal_request, has_privacy_notice),
     .min = UINT64_C (0), .max = UINT64_C (24000)},
    {.name = "conditions", .key = 4, .kind = CODEC_TEXT,
     .expected = "must be a text of 0..24000 bytes",
     .offset = offsetof (struct set_legal_request, conditions), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct set_legal_request, has_conditions),
     .min = UINT64_C (0), .max = UINT64_C (24000)},
};
const struct codec_type set_legal_request_type = {
    .name = "set_legal_request",
    .fields = set_legal_request_fields,
    .field_count = 4,
    .size = sizeof (struct set_legal_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = SET_LEGAL_REQUEST_ENCODED_MAX,
    .arena_max = SET_LEGAL_REQUEST_ARENA_MAX,
};

static const struct codec_field set_legal_reply_fields[] = {
    {.name = "revision", .key = 1, .kind = CODEC_UINT,
     .expected = "must be 1..500",
     .offset = offsetof (struct set_legal_reply, revision), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct set_legal_reply, has_revision),
     .min = UINT64_C (1), .max = UINT64_C (500)},
};
const struct codec_type set_legal_reply_type = {
    .name = "set_legal_reply",
    .fields = set_legal_reply_fields,
    .field_count = 1,
    .size = sizeof (struct set_legal_reply),
    .depth = 1,
    .required = UINT64_C (0x0),
    .encoded_max = SET_LEGAL_REPLY_ENCODED_MAX,
    .arena_max = SET_LEGAL_REPLY_ARENA_MAX,
};

static const struct codec_field get_legal_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct get_legal_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "revision", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 1..500",
     .offset = offsetof (struct get_legal_request, revision), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct get_legal_request, has_revision),
     .min = UINT64_C (1), .max = UINT64_C (500)},
};
const struct codec_type get_legal_request_type = {
    .name = "get_legal_request",
    .fields = get_legal_request_fields,
    .field_count = 2,
    .size = sizeof (struct get_legal_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = GET_LEGAL_REQUEST_ENCODED_MAX,
    .arena_max = GET_LEGAL_REQUEST_ARENA_MAX,
};

static const struct codec_field privacy_request_fields[] = {
    {.name = "about", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct privacy_request, about), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type privacy_request_type = {
    .name = "privacy_request",
    .fields = privacy_request_fields,
    .field_count = 1,
    .size = sizeof (struct privacy_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = PRIVACY_REQUEST_ENCODED_MAX,
    .arena_max = PRIVACY_REQUEST_ARENA_MAX,
};

static const struct codec_field privacy_export_reply_fields[] = {
    {.name = "reservation", .key = 1, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct privacy_export_reply, reservation), .element_size = sizeof (struct reservation),
     .optional = true, .has_offset = offsetof (struct privacy_export_reply, has_reservation),
     .type = &reservation_type},
    {.name = "order", .key = 2, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct privacy_export_reply, order), .element_size = sizeof (struct order),
     .optional = true, .has_offset = offsetof (struct privacy_export_reply, has_order),
     .type = &order_type},
    {.name = "contact_changes", .key = 3, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct privacy_export_reply, contact_changes), .element_size = sizeof (struct contact_changes),
     .optional = true, .has_offset = offsetof (struct privacy_export_reply, has_contact_changes),
     .type = &contact_changes_type},
};
const struct codec_type privacy_export_reply_type = {
    .name = "privacy_export_reply",
    .fields = privacy_export_reply_fields,
    .field_count = 3,
    .size = sizeof (struct privacy_export_reply),
    .depth = 5,
    .rules = 4,
    .required = UINT64_C (0x0),
    .encoded_max = PRIVACY_EXPORT_REPLY_ENCODED_MAX,
    .arena_max = PRIVACY_EXPORT_REPLY_ARENA_MAX,
};

static const struct codec_field privacy_erase_reply_fields[] = {
    {.name = "parts", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct privacy_erase_reply, parts), .element_size = sizeof (struct id),
     .optional = true, .has_offset = offsetof (struct privacy_erase_reply, has_parts),
     .array = true, .count_offset = offsetof (struct privacy_erase_reply, parts_count),
     .count_min = 1, .count_max = 7,
     .count_expected = "must have 1..7 elements",
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type privacy_erase_reply_type = {
    .name = "privacy_erase_reply",
    .fields = privacy_erase_reply_fields,
    .field_count = 1,
    .size = sizeof (struct privacy_erase_reply),
    .depth = 1,
    .required = UINT64_C (0x0),
    .encoded_max = PRIVACY_ERASE_REPLY_ENCODED_MAX,
    .arena_max = PRIVACY_ERASE_REPLY_ARENA_MAX,
};

static const struct codec_field privacy_entry_fields[] = {
    {.name = "action", .key = 1, .kind = CODEC_ENUM,
     .expected = "must be one of list_export, guest_export, guest_erasure",
     .offset = offsetof (struct privacy_entry, action), .element_size = sizeof (uint64_t),
     .min = 1, .max = 3, .enumeration = &privacy_action_enum},
    {.name = "at_ms", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct privacy_entry, at_ms), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "actor", .key = 3, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct privacy_entry, actor), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "reservation", .key = 4, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct privacy_entry, reservation), .element_size = sizeof (struct id),
     .optional = true, .has_offset = offsetof (struct privacy_entry, has_reservation),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "order", .key = 5, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct privacy_entry, order), .element_size = sizeof (struct id),
     .optional = true, .has_offset = offsetof (struct privacy_entry, has_order),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "rows", .key = 6, .kind = CODEC_UINT,
     .expected = "must be 0..4294967295",
     .offset = offsetof (struct privacy_entry, rows), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct privacy_entry, has_rows),
     .min = UINT64_C (0), .max = UINT64_C (4294967295)},
    {.name = "actor_login", .key = 7, .kind = CODEC_TEXT,
     .expected = "must be a text of 3..64 bytes",
     .offset = offsetof (struct privacy_entry, actor_login), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct privacy_entry, has_actor_login),
     .only = CODEC_REPLY_ONLY,
     .min = UINT64_C (3), .max = UINT64_C (64)},
};
const struct codec_type privacy_entry_type = {
    .name = "privacy_entry",
    .fields = privacy_entry_fields,
    .field_count = 7,
    .size = sizeof (struct privacy_entry),
    .depth = 1,
    .required = UINT64_C (0x7),
    .encoded_max = PRIVACY_ENTRY_ENCODED_MAX,
    .arena_max = PRIVACY_ENTRY_ARENA_MAX,
};

static const struct codec_field privacy_record_request_fields[] = {
    {.name = "about", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct privacy_record_request, about), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "rows", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 0..4294967295",
     .offset = offsetof (struct privacy_record_request, rows), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct privacy_record_request, has_rows),
     .min = UINT64_C (0), .max = UINT64_C (4294967295)},
};
const struct codec_type privacy_record_request_type = {
    .name = "privacy_record_request",
    .fields = privacy_record_request_fields,
    .field_count = 2,
    .size = sizeof (struct privacy_record_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = PRIVACY_RECORD_REQUEST_ENCODED_MAX,
    .arena_max = PRIVACY_RECORD_REQUEST_ARENA_MAX,
};

static const struct codec_field privacy_log_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct privacy_log_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "page_size", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 0..1000",
     .offset = offsetof (struct privacy_log_request, page_size), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct privacy_log_request, has_page_size),
     .min = UINT64_C (0), .max = UINT64_C (1000)},
    {.name = "page_token", .key = 3, .kind = CODEC_BYTES,
     .expected = "must be 0..600 bytes",
     .offset = offsetof (struct privacy_log_request, page_token), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct privacy_log_request, has_page_token),
     .min = UINT64_C (0), .max = UINT64_C (600)},
};
const struct codec_type privacy_log_request_type = {
    .name = "privacy_log_request",
    .fields = privacy_log_request_fields,
    .field_count = 3,
    .size = sizeof (struct privacy_log_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = PRIVACY_LOG_REQUEST_ENCODED_MAX,
    .arena_max = PRIVACY_LOG_REQUEST_ARENA_MAX,
};

static const struct codec_field privacy_log_reply_fields[] = {
    {.name = "entries", .key = 1, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct privacy_log_reply, entries), .element_size = sizeof (struct privacy_entry),
     .array = true, .count_offset = offsetof (struct privacy_log_reply, entries_count),
     .count_min = 0, .count_max = 1000,
     .count_expected = "must have 0..1000 elements",
     .type = &privacy_entry_type},
    {.name = "page_token", .key = 2, .kind = CODEC_BYTES,
     .expected = "must be 0..600 bytes",
     .offset = offsetof (struct privacy_log_reply, page_token), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct privacy_log_reply, has_page_token),
     .min = UINT64_C (0), .max = UINT64_C (600)},
};
const struct codec_type privacy_log_reply_type = {
    .name = "privacy_log_reply",
    .fields = privacy_log_reply_fields,
    .field_count = 2,
    .size = sizeof (struct privacy_log_reply),
    .depth = 2,
    .required = UINT64_C (0x1),
    .encoded_max = PRIVACY_LOG_REPLY_ENCODED_MAX,
    .arena_max = PRIVACY_LOG_REPLY_ARENA_MAX,
};
