#include "node/legacy/schemas/terms.h"

static const struct codec_enum_value terms_charge_kind_values[] = {
    {"amount", 1},
    {"percent", 2},
    {"nights", 3},
};
const struct codec_enum terms_charge_kind_enum = {"terms_charge_kind", terms_charge_kind_values, 3};

static const struct codec_field terms_charge_fields[] = {
    {.name = "kind", .key = 1, .kind = CODEC_ENUM,
     .expected = "must be one of amount, percent, nights",
     .offset = offsetof (struct terms_charge, kind), .element_size = sizeof (uint64_t),
     .min = 1, .max = 3, .enumeration = &terms_charge_kind_enum},
    {.name = "value", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 0..1000000000000",
     .offset = offsetof (struct terms_charge, value), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (1000000000000)},
};
const struct codec_type terms_charge_type = {
    .name = "terms_charge",
    .fields = terms_charge_fields,
    .field_count = 2,
    .size = sizeof (struct terms_charge),
    .depth = 1,
    .required = UINT64_C (0x3),
    .encoded_max = TERMS_CHARGE_ENCODED_MAX,
    .arena_max = TERMS_CHARGE_ARENA_MAX,
};

static const struct codec_field cancel_step_fields[] = {
    {.name = "hours_before", .key = 1, .kind = CODEC_UINT,
     .expected = "must be 0..17568",
     .offset = offsetof (struct cancel_step, hours_before), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct cancel_step, has_hours_before),
     .min = UINT64_C (0), .max = UINT64_C (17568)},
    {.name = "kind", .key = 2, .kind = CODEC_ENUM,
     .expected = "must be one of amount, percent, nights",
     .offset = offsetof (struct cancel_step, kind), .element_size = sizeof (uint64_t),
     .min = 1, .max = 3, .enumeration = &terms_charge_kind_enum},
    {.name = "value", .key = 3, .kind = CODEC_UINT,
     .expected = "must be 0..1000000000000",
     .offset = offsetof (struct cancel_step, value), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (1000000000000)},
};
const struct codec_type cancel_step_type = {
    .name = "cancel_step",
    .fields = cancel_step_fields,
    .field_count = 3,
    .size = sizeof (struct cancel_step),
    .depth = 1,
    .required = UINT64_C (0x6),
    .encoded_max = CANCEL_STEP_ENCODED_MAX,
    .arena_max = CANCEL_STEP_ARENA_MAX,
};

static const struct codec_field sale_terms_fields[] = {
    {.name = "deposit", .key = 1, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct sale_terms, deposit), .element_size = sizeof (struct terms_charge),
     .optional = true, .has_offset = offsetof (struct sale_terms, has_deposit),
     .type = &terms_charge_type},
    {.name = "cancellation", .key = 2, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct sale_terms, cancellation), .element_size = sizeof (struct cancel_step),
     .optional = true, .has_offset = offsetof (struct sale_terms, has_cancellation),
     .array = true, .count_offset = offsetof (struct sale_terms, cancellation_count),
     .count_min = 0, .count_max = 4,
     .count_expected = "must have 0..4 elements",
     .type = &cancel_step_type},
    {.name = "no_show", .key = 3, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct sale_terms, no_show), .element_size = sizeof (struct terms_charge),
     .optional = true, .has_offset = offsetof (struct sale_terms, has_no_show),
     .type = &terms_charge_type},
    {.name = "deadline_hour", .key = 4, .kind = CODEC_UINT,
     .expected = "must be 0..24",
     .offset = offsetof (struct sale_terms, deadline_hour), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct sale_terms, has_deadline_hour),
     .min = UINT64_C (0), .max = UINT64_C (24)},
};
const struct codec_type sale_terms_type = {
    .name = "sale_terms",
    .fields = sale_terms_fields,
    .field_count = 4,
    .size = sizeof (struct sale_terms),
    .depth = 2,
    .required = UINT64_C (0x0),
    .encoded_max = SALE_TERMS_ENCODED_MAX,
    .arena_max = SALE_TERMS_ARENA_MAX,
};
