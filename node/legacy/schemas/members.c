#include "node/legacy/schemas/members.h"

static const struct codec_enum_value member_role_values[] = {
    {"owner", 1},
    {"staff", 2},
    {"kitchen", 3},
    {"courier", 4},
};
const struct codec_enum member_role_enum = {"member_role", member_role_values, 4};

static const struct codec_field member_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct member, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "member", .key = 2, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct member, member), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "role", .key = 3, .kind = CODEC_ENUM,
     .expected = "must be one of owner, staff, kitchen, courier",
     .offset = offsetof (struct member, role), .element_size = sizeof (uint64_t),
     .min = 1, .max = 4, .enumeration = &member_role_enum},
    {.name = "login", .key = 4, .kind = CODEC_TEXT,
     .expected = "must be a text of 3..64 bytes",
     .offset = offsetof (struct member, login), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct member, has_login),
     .min = UINT64_C (3), .max = UINT64_C (64)},
    {.name = "since_ms", .key = 5, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct member, since_ms), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "added_by", .key = 6, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct member, added_by), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type member_type = {
    .name = "member",
    .fields = member_fields,
    .field_count = 6,
    .size = sizeof (struct member),
    .depth = 1,
    .required = UINT64_C (0x37),
    .encoded_max = MEMBER_ENCODED_MAX,
    .arena_max = MEMBER_ARENA_MAX,
};

static const struct codec_field new_member_fields[] = {
    {.name = "login", .key = 1, .kind = CODEC_TEXT,
     .expected = "must be a text of 3..64 bytes",
     .offset = offsetof (struct new_member, login), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct new_member, has_login),
     .min = UINT64_C (3), .max = UINT64_C (64)},
    {.name = "role", .key = 2, .kind = CODEC_ENUM,
     .expected = "must be one of owner, staff, kitchen, courier",
     .offset = offsetof (struct new_member, role), .element_size = sizeof (uint64_t),
     .min = 1, .max = 4, .enumeration = &member_role_enum},
    {.name = "member", .key = 3, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct new_member, member), .element_size = sizeof (struct id),
     .optional = true, .has_offset = offsetof (struct new_member, has_member),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type new_member_type = {
    .name = "new_member",
    .fields = new_member_fields,
    .field_count = 3,
    .size = sizeof (struct new_member),
    .depth = 1,
    .required = UINT64_C (0x2),
    .encoded_max = NEW_MEMBER_ENCODED_MAX,
    .arena_max = NEW_MEMBER_ARENA_MAX,
};

static const struct codec_field add_members_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct add_members_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "members", .key = 2, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct add_members_request, members), .element_size = sizeof (struct new_member),
     .array = true, .count_offset = offsetof (struct add_members_request, members_count),
     .count_min = 1, .count_max = 64,
     .count_expected = "must have 1..64 elements",
     .type = &new_member_type},
    {.name = "login_users", .key = 360, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct add_members_request, login_users), .element_size = sizeof (struct id),
     .optional = true, .has_offset = offsetof (struct add_members_request, has_login_users),
     .array = true, .count_offset = offsetof (struct add_members_request, login_users_count),
     .count_min = 1, .count_max = 64,
     .count_expected = "must have 1..64 elements",
     .rules = 3,
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type add_members_request_type = {
    .name = "add_members_request",
    .fields = add_members_request_fields,
    .field_count = 3,
    .size = sizeof (struct add_members_request),
    .depth = 2,
    .rules = 3,
    .required = UINT64_C (0x3),
    .encoded_max = ADD_MEMBERS_REQUEST_ENCODED_MAX,
    .arena_max = ADD_MEMBERS_REQUEST_ARENA_MAX,
};

static const struct codec_field add_members_reply_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct add_members_reply, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "members", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct add_members_reply, members), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
};
const struct codec_type add_members_reply_type = {
    .name = "add_members_reply",
    .fields = add_members_reply_fields,
    .field_count = 2,
    .size = sizeof (struct add_members_reply),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = ADD_MEMBERS_REPLY_ENCODED_MAX,
    .arena_max = ADD_MEMBERS_REPLY_ARENA_MAX,
};

static const struct codec_field remove_member_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct remove_member_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "login", .key = 2, .kind = CODEC_TEXT,
     .expected = "must be a text of 3..64 bytes",
     .offset = offsetof (struct remove_member_request, login), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct remove_member_request, has_login),
     .min = UINT64_C (3), .max = UINT64_C (64)},
    {.name = "member", .key = 3, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct remove_member_request, member), .element_size = sizeof (struct id),
     .optional = true, .has_offset = offsetof (struct remove_member_request, has_member),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type remove_member_request_type = {
    .name = "remove_member_request",
    .fields = remove_member_request_fields,
    .field_count = 3,
    .size = sizeof (struct remove_member_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = REMOVE_MEMBER_REQUEST_ENCODED_MAX,
    .arena_max = REMOVE_MEMBER_REQUEST_ARENA_MAX,
};

static const struct codec_field list_members_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct list_members_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type list_members_request_type = {
    .name = "list_members_request",
    .fields = list_members_request_fields,
    .field_count = 1,
    .size = sizeof (struct list_members_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = LIST_MEMBERS_REQUEST_ENCODED_MAX,
    .arena_max = LIST_MEMBERS_REQUEST_ARENA_MAX,
};

static const struct codec_field list_members_reply_fields[] = {
    {.name = "members", .key = 1, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct list_members_reply, members), .element_size = sizeof (struct member),
     .array = true, .count_offset = offsetof (struct list_members_reply, members_count),
     .count_min = 0, .count_max = 256,
     .count_expected = "must have 0..256 elements",
     .type = &member_type},
    {.name = "any_staff", .key = 2, .kind = CODEC_BOOL,
     .expected = "must be true or false",
     .offset = offsetof (struct list_members_reply, any_staff), .element_size = sizeof (bool),
     .min = UINT64_C (0), .max = UINT64_C (1)},
};
const struct codec_type list_members_reply_type = {
    .name = "list_members_reply",
    .fields = list_members_reply_fields,
    .field_count = 2,
    .size = sizeof (struct list_members_reply),
    .depth = 2,
    .required = UINT64_C (0x3),
    .encoded_max = LIST_MEMBERS_REPLY_ENCODED_MAX,
    .arena_max = LIST_MEMBERS_REPLY_ARENA_MAX,
};

static const struct codec_field missing_member_fields[] = {
    {.name = "member", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct missing_member, member), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "role", .key = 2, .kind = CODEC_ENUM,
     .expected = "must be one of owner, staff, kitchen, courier",
     .offset = offsetof (struct missing_member, role), .element_size = sizeof (uint64_t),
     .min = 1, .max = 4, .enumeration = &member_role_enum},
    {.name = "last_ms", .key = 3, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct missing_member, last_ms), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "times", .key = 4, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct missing_member, times), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
};
const struct codec_type missing_member_type = {
    .name = "missing_member",
    .fields = missing_member_fields,
    .field_count = 4,
    .size = sizeof (struct missing_member),
    .depth = 1,
    .required = UINT64_C (0xf),
    .encoded_max = MISSING_MEMBER_ENCODED_MAX,
    .arena_max = MISSING_MEMBER_ARENA_MAX,
};

static const struct codec_field list_missing_members_reply_fields[] = {
    {.name = "members", .key = 1, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct list_missing_members_reply, members), .element_size = sizeof (struct missing_member),
     .array = true, .count_offset = offsetof (struct list_missing_members_reply, members_count),
     .count_min = 0, .count_max = 64,
     .count_expected = "must have 0..64 elements",
     .type = &missing_member_type},
};
const struct codec_type list_missing_members_reply_type = {
    .name = "list_missing_members_reply",
    .fields = list_missing_members_reply_fields,
    .field_count = 1,
    .size = sizeof (struct list_missing_members_reply),
    .depth = 2,
    .required = UINT64_C (0x1),
    .encoded_max = LIST_MISSING_MEMBERS_REPLY_ENCODED_MAX,
    .arena_max = LIST_MISSING_MEMBERS_REPLY_ARENA_MAX,
};
