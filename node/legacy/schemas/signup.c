#include "node/legacy/schemas/signup.h"

static const struct codec_enum_value signup_policy_values[] = {
    {"closed", 1},
    {"approval", 2},
    {"open", 3},
};
const struct codec_enum signup_policy_enum = {"signup_policy", signup_policy_values, 3};

static const struct codec_enum_value application_state_values[] = {
    {"pending", 1},
    {"approved", 2},
    {"declined", 3},
};
const struct codec_enum application_state_enum = {"application_state", application_state_values, 3};

static const struct codec_enum_value application_decision_values[] = {
    {"approve", 1},
    {"decline", 2},
    {"delete", 3},
};
const struct codec_enum application_decision_enum = {"application_decision", application_decision_values, 3};

static const struct codec_field application_fields[] = {
    {.name = "user", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct application, user), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "kind", .key = 2, .kind = CODEC_ENUM,
     .expected = "must be one of hotel, restaurant, band, sports_club, conference_hall, other",
     .offset = offsetof (struct application, kind), .element_size = sizeof (uint64_t),
     .min = 1, .max = 15, .enumeration = &provider_kind_enum},
    {.name = "name", .key = 3, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..120 bytes",
     .offset = offsetof (struct application, name), .element_size = sizeof (struct bytes),
     .min = UINT64_C (1), .max = UINT64_C (120)},
    {.name = "note", .key = 4, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..1000 bytes",
     .offset = offsetof (struct application, note), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct application, has_note),
     .min = UINT64_C (1), .max = UINT64_C (1000)},
    {.name = "state", .key = 5, .kind = CODEC_ENUM,
     .expected = "must be one of pending, approved, declined",
     .offset = offsetof (struct application, state), .element_size = sizeof (uint64_t),
     .min = 1, .max = 3, .enumeration = &application_state_enum},
    {.name = "applied_ms", .key = 6, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct application, applied_ms), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "decided_ms", .key = 7, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct application, decided_ms), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct application, has_decided_ms),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "answer", .key = 8, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..1000 bytes",
     .offset = offsetof (struct application, answer), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct application, has_answer),
     .min = UINT64_C (1), .max = UINT64_C (1000)},
};
const struct codec_type application_type = {
    .name = "application",
    .fields = application_fields,
    .field_count = 8,
    .size = sizeof (struct application),
    .depth = 1,
    .required = UINT64_C (0x37),
    .encoded_max = APPLICATION_ENCODED_MAX,
    .arena_max = APPLICATION_ARENA_MAX,
};

static const struct codec_field signup_settings_fields[] = {
    {.name = "policy", .key = 1, .kind = CODEC_ENUM,
     .expected = "must be one of closed, approval, open",
     .offset = offsetof (struct signup_settings, policy), .element_size = sizeof (uint64_t),
     .min = 1, .max = 3, .enumeration = &signup_policy_enum},
    {.name = "accounts", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct signup_settings, accounts), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "pending", .key = 3, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct signup_settings, pending), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
};
const struct codec_type signup_settings_type = {
    .name = "signup_settings",
    .fields = signup_settings_fields,
    .field_count = 3,
    .size = sizeof (struct signup_settings),
    .depth = 1,
    .required = UINT64_C (0x7),
    .encoded_max = SIGNUP_SETTINGS_ENCODED_MAX,
    .arena_max = SIGNUP_SETTINGS_ARENA_MAX,
};

static const struct codec_field signup_account_fields[] = {
    {.name = "providers", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct signup_account, providers), .element_size = sizeof (struct id),
     .array = true, .count_offset = offsetof (struct signup_account, providers_count),
     .count_min = 0, .count_max = 10,
     .count_expected = "must have 0..10 elements",
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "application", .key = 2, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct signup_account, application), .element_size = sizeof (struct application),
     .optional = true, .has_offset = offsetof (struct signup_account, has_application),
     .type = &application_type},
};
const struct codec_type signup_account_type = {
    .name = "signup_account",
    .fields = signup_account_fields,
    .field_count = 2,
    .size = sizeof (struct signup_account),
    .depth = 2,
    .required = UINT64_C (0x1),
    .encoded_max = SIGNUP_ACCOUNT_ENCODED_MAX,
    .arena_max = SIGNUP_ACCOUNT_ARENA_MAX,
};

static const struct codec_field signup_reply_fields[] = {
    {.name = "policy", .key = 1, .kind = CODEC_ENUM,
     .expected = "must be one of closed, approval, open",
     .offset = offsetof (struct signup_reply, policy), .element_size = sizeof (uint64_t),
     .min = 1, .max = 3, .enumeration = &signup_policy_enum},
    {.name = "may_open", .key = 2, .kind = CODEC_BOOL,
     .expected = "must be true or false",
     .offset = offsetof (struct signup_reply, may_open), .element_size = sizeof (bool),
     .min = UINT64_C (0), .max = UINT64_C (1)},
    {.name = "application", .key = 3, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct signup_reply, application), .element_size = sizeof (struct application),
     .optional = true, .has_offset = offsetof (struct signup_reply, has_application),
     .type = &application_type},
    {.name = "pending", .key = 4, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct signup_reply, pending), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct signup_reply, has_pending),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
};
const struct codec_type signup_reply_type = {
    .name = "signup_reply",
    .fields = signup_reply_fields,
    .field_count = 4,
    .size = sizeof (struct signup_reply),
    .depth = 2,
    .required = UINT64_C (0x3),
    .encoded_max = SIGNUP_REPLY_ENCODED_MAX,
    .arena_max = SIGNUP_REPLY_ARENA_MAX,
};

static const struct codec_field set_signup_request_fields[] = {
    {.name = "policy", .key = 1, .kind = CODEC_ENUM,
     .expected = "must be one of closed, approval, open",
     .offset = offsetof (struct set_signup_request, policy), .element_size = sizeof (uint64_t),
     .min = 1, .max = 3, .enumeration = &signup_policy_enum},
};
const struct codec_type set_signup_request_type = {
    .name = "set_signup_request",
    .fields = set_signup_request_fields,
    .field_count = 1,
    .size = sizeof (struct set_signup_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = SET_SIGNUP_REQUEST_ENCODED_MAX,
    .arena_max = SET_SIGNUP_REQUEST_ARENA_MAX,
};

static const struct codec_field apply_request_fields[] = {
    {.name = "kind", .key = 1, .kind = CODEC_ENUM,
     .expected = "must be one of hotel, restaurant, band, sports_club, conference_hall, other",
     .offset = offsetof (struct apply_request, kind), .element_size = sizeof (uint64_t),
     .min = 1, .max = 15, .enumeration = &provider_kind_enum},
    {.name = "name", .key = 2, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..120 bytes",
     .offset = offsetof (struct apply_request, name), .element_size = sizeof (struct bytes),
     .min = UINT64_C (1), .max = UINT64_C (120)},
    {.name = "note", .key = 3, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..1000 bytes",
     .offset = offsetof (struct apply_request, note), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct apply_request, has_note),
     .min = UINT64_C (1), .max = UINT64_C (1000)},
};
const struct codec_type apply_request_type = {
    .name = "apply_request",
    .fields = apply_request_fields,
    .field_count = 3,
    .size = sizeof (struct apply_request),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = APPLY_REQUEST_ENCODED_MAX,
    .arena_max = APPLY_REQUEST_ARENA_MAX,
};

static const struct codec_field decide_application_request_fields[] = {
    {.name = "user", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct decide_application_request, user), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "decision", .key = 2, .kind = CODEC_ENUM,
     .expected = "must be one of approve, decline, delete",
     .offset = offsetof (struct decide_application_request, decision), .element_size = sizeof (uint64_t),
     .min = 1, .max = 3, .enumeration = &application_decision_enum},
    {.name = "answer", .key = 3, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..1000 bytes",
     .offset = offsetof (struct decide_application_request, answer), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct decide_application_request, has_answer),
     .min = UINT64_C (1), .max = UINT64_C (1000)},
};
const struct codec_type decide_application_request_type = {
    .name = "decide_application_request",
    .fields = decide_application_request_fields,
    .field_count = 3,
    .size = sizeof (struct decide_application_request),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = DECIDE_APPLICATION_REQUEST_ENCODED_MAX,
    .arena_max = DECIDE_APPLICATION_REQUEST_ARENA_MAX,
};

static const struct codec_field decide_application_reply_fields[] = {
    {.name = "application", .key = 1, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct decide_application_reply, application), .element_size = sizeof (struct application),
     .optional = true, .has_offset = offsetof (struct decide_application_reply, has_application),
     .type = &application_type},
};
const struct codec_type decide_application_reply_type = {
    .name = "decide_application_reply",
    .fields = decide_application_reply_fields,
    .field_count = 1,
    .size = sizeof (struct decide_application_reply),
    .depth = 2,
    .required = UINT64_C (0x0),
    .encoded_max = DECIDE_APPLICATION_REPLY_ENCODED_MAX,
    .arena_max = DECIDE_APPLICATION_REPLY_ARENA_MAX,
};

static const struct codec_field list_applications_request_fields[] = {
    {.name = "state", .key = 1, .kind = CODEC_ENUM,
     .expected = "must be one of pending, approved, declined",
     .offset = offsetof (struct list_applications_request, state), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct list_applications_request, has_state),
     .min = 1, .max = 3, .enumeration = &application_state_enum},
    {.name = "page_size", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 0..1000",
     .offset = offsetof (struct list_applications_request, page_size), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct list_applications_request, has_page_size),
     .min = UINT64_C (0), .max = UINT64_C (1000)},
    {.name = "page_token", .key = 3, .kind = CODEC_BYTES,
     .expected = "must be 0..600 bytes",
     .offset = offsetof (struct list_applications_request, page_token), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct list_applications_request, has_page_token),
     .min = UINT64_C (0), .max = UINT64_C (600)},
};
const struct codec_type list_applications_request_type = {
    .name = "list_applications_request",
    .fields = list_applications_request_fields,
    .field_count = 3,
    .size = sizeof (struct list_applications_request),
    .depth = 1,
    .required = UINT64_C (0x0),
    .encoded_max = LIST_APPLICATIONS_REQUEST_ENCODED_MAX,
    .arena_max = LIST_APPLICATIONS_REQUEST_ARENA_MAX,
};

static const struct codec_field list_applications_reply_fields[] = {
    {.name = "applications", .key = 1, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct list_applications_reply, applications), .element_size = sizeof (struct application),
     .array = true, .count_offset = offsetof (struct list_applications_reply, applications_count),
     .count_min = 0, .count_max = 1000,
     .count_expected = "must have 0..1000 elements",
     .type = &application_type},
    {.name = "page_token", .key = 2, .kind = CODEC_BYTES,
     .expected = "must be 0..600 bytes",
     .offset = offsetof (struct list_applications_reply, page_token), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct list_applications_reply, has_page_token),
     .min = UINT64_C (0), .max = UINT64_C (600)},
};
const struct codec_type list_applications_reply_type = {
    .name = "list_applications_reply",
    .fields = list_applications_reply_fields,
    .field_count = 2,
    .size = sizeof (struct list_applications_reply),
    .depth = 2,
    .required = UINT64_C (0x1),
    .encoded_max = LIST_APPLICATIONS_REPLY_ENCODED_MAX,
    .arena_max = LIST_APPLICATIONS_REPLY_ARENA_MAX,
};

static const struct codec_field open_provider_request_fields[] = {
    {.name = "provider", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct open_provider_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "kind", .key = 2, .kind = CODEC_ENUM,
     .expected = "must be one of hotel, restaurant, band, sports_club, conference_hall, other",
     .offset = offsetof (struct open_provider_request, kind), .element_size = sizeof (uint64_t),
     .min = 1, .max = 15, .enumeration = &provider_kind_enum},
    {.name = "name", .key = 3, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..120 bytes",
     .offset = offsetof (struct open_provider_request, name), .element_size = sizeof (struct bytes),
     .min = UINT64_C (1), .max = UINT64_C (120)},
    {.name = "group", .key = 4, .kind = CODEC_TEXT,
     .expected = "must be a text of 1..120 bytes",
     .offset = offsetof (struct open_provider_request, group), .element_size = sizeof (struct bytes),
     .optional = true, .has_offset = offsetof (struct open_provider_request, has_group),
     .min = UINT64_C (1), .max = UINT64_C (120)},
    {.name = "zone", .key = 5, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct open_provider_request, zone), .element_size = sizeof (struct time_zone),
     .optional = true, .has_offset = offsetof (struct open_provider_request, has_zone),
     .type = &time_zone_type},
};
const struct codec_type open_provider_request_type = {
    .name = "open_provider_request",
    .fields = open_provider_request_fields,
    .field_count = 5,
    .size = sizeof (struct open_provider_request),
    .depth = 3,
    .required = UINT64_C (0x7),
    .encoded_max = OPEN_PROVIDER_REQUEST_ENCODED_MAX,
    .arena_max = OPEN_PROVIDER_REQUEST_ARENA_MAX,
};

static const struct codec_field claim_opening_request_fields[] = {
    {.name = "user", .key = 1, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct claim_opening_request, user), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
    {.name = "provider", .key = 2, .kind = CODEC_ID,
     .expected = "must be an id of 16 bytes",
     .offset = offsetof (struct claim_opening_request, provider), .element_size = sizeof (struct id),
     .min = UINT64_C (16), .max = UINT64_C (16)},
};
const struct codec_type claim_opening_request_type = {
    .name = "claim_opening_request",
    .fields = claim_opening_request_fields,
    .field_count = 2,
    .size = sizeof (struct claim_opening_request),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = CLAIM_OPENING_REQUEST_ENCODED_MAX,
    .arena_max = CLAIM_OPENING_REQUEST_ARENA_MAX,
};
