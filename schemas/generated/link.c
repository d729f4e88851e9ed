/* Made by maitred_codegen from schemas/link.cddl. Do not edit: change that file, build codegen_run. */
#include "schemas/generated/link.h"

static const struct codec_enum_value link_right_values[] = {
    {"member", 1},
    {"operator_account", 2},
    {"operator_key", 3},
};
const struct codec_enum link_right_enum = {"link_right", link_right_values, 3};

static const struct codec_field link_maker_fields[] = {
    {.name = "who", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct link_maker, who), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "right", .key = 2, .kind = CODEC_ENUM,
     .expected = "must be one of member, operator_account, operator_key",
     .offset = offsetof (struct link_maker, right), .element_size = sizeof (uint64_t),
     .min = 1, .max = 3, .enumeration = &link_right_enum},
    {.name = "member_since_ms", .key = 3, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct link_maker, member_since_ms), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct link_maker, has_member_since_ms),
     .only = CODEC_STORED_ONLY,
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
};
const struct codec_type link_maker_type = {
    .name = "link_maker",
    .fields = link_maker_fields,
    .field_count = 3,
    .size = sizeof (struct link_maker),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = LINK_MAKER_ENCODED_MAX,
    .arena_max = LINK_MAKER_ARENA_MAX,
};

static const struct codec_field check_link_request_fields[] = {
    {.name = "link", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct check_link_request, link), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type check_link_request_type = {
    .name = "check_link_request",
    .fields = check_link_request_fields,
    .field_count = 1,
    .size = sizeof (struct check_link_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = CHECK_LINK_REQUEST_ENCODED_MAX,
    .arena_max = CHECK_LINK_REQUEST_ARENA_MAX,
};

static const struct codec_field check_link_reply_fields[] = {
    {.name = "maker", .key = 1, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct check_link_reply, maker), .element_size = sizeof (struct link_maker),
     .optional = true, .has_offset = offsetof (struct check_link_reply, has_maker),
     .type = &link_maker_type},
};
const struct codec_type check_link_reply_type = {
    .name = "check_link_reply",
    .fields = check_link_reply_fields,
    .field_count = 1,
    .size = sizeof (struct check_link_reply),
    .depth = 2,
    .required = UINT64_C (0x0),
    .encoded_max = CHECK_LINK_REPLY_ENCODED_MAX,
    .arena_max = CHECK_LINK_REPLY_ARENA_MAX,
};
