/* Made by maitred_codegen from schemas/compare.cddl. Do not edit: change that file, build codegen_run. */
#include "schemas/generated/compare.h"

static const struct codec_enum_value compare_outcome_values[] = {
    {"equal", 1},
    {"differs", 2},
    {"no_majority", 3},
    {"incomplete", 4},
    {"alone", 5},
};
const struct codec_enum compare_outcome_enum = {"compare_outcome", compare_outcome_values, 5};

static const struct codec_enum_value replica_hash_progress_values[] = {
    {"behind", 1},
    {"hashing", 2},
    {"done", 3},
    {"none", 4},
};
const struct codec_enum replica_hash_progress_enum = {"replica_hash_progress", replica_hash_progress_values, 4};

static const struct codec_field compare_request_fields[] = {
    {.name = "shard", .key = 1, .kind = CODEC_UINT,
     .expected = "must be 0..4096",
     .offset = offsetof (struct compare_request, shard), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (4096)},
};
const struct codec_type compare_request_type = {
    .name = "compare_request",
    .fields = compare_request_fields,
    .field_count = 1,
    .size = sizeof (struct compare_request),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = COMPARE_REQUEST_ENCODED_MAX,
    .arena_max = COMPARE_REQUEST_ARENA_MAX,
};

static const struct codec_field compare_reply_fields[] = {
    {.name = "outcome", .key = 1, .kind = CODEC_ENUM,
     .expected = "must be one of equal, differs, no_majority, incomplete, alone",
     .offset = offsetof (struct compare_reply, outcome), .element_size = sizeof (uint64_t),
     .min = 1, .max = 5, .enumeration = &compare_outcome_enum},
    {.name = "index", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct compare_reply, index), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "voters", .key = 3, .kind = CODEC_MAP,
     .expected = "must be a map",
     .offset = offsetof (struct compare_reply, voters), .element_size = sizeof (struct compared_voter),
     .array = true, .count_offset = offsetof (struct compare_reply, voters_count),
     .count_min = 0, .count_max = 16,
     .count_expected = "must have 0..16 elements",
     .type = &compared_voter_type},
};
const struct codec_type compare_reply_type = {
    .name = "compare_reply",
    .fields = compare_reply_fields,
    .field_count = 3,
    .size = sizeof (struct compare_reply),
    .depth = 2,
    .required = UINT64_C (0x7),
    .encoded_max = COMPARE_REPLY_ENCODED_MAX,
    .arena_max = COMPARE_REPLY_ARENA_MAX,
};

static const struct codec_field compared_voter_fields[] = {
    {.name = "node", .key = 1, .kind = CODEC_UINT,
     .expected = "must be 1..65535",
     .offset = offsetof (struct compared_voter, node), .element_size = sizeof (uint64_t),
     .min = UINT64_C (1), .max = UINT64_C (65535)},
    {.name = "hashed", .key = 2, .kind = CODEC_BOOL,
     .expected = "must be true or false",
     .offset = offsetof (struct compared_voter, hashed), .element_size = sizeof (bool),
     .min = UINT64_C (0), .max = UINT64_C (1)},
    {.name = "differs", .key = 3, .kind = CODEC_BOOL,
     .expected = "must be true or false",
     .offset = offsetof (struct compared_voter, differs), .element_size = sizeof (bool),
     .min = UINT64_C (0), .max = UINT64_C (1)},
    {.name = "kept_folder", .key = 4, .kind = CODEC_UINT,
     .expected = "must be 1..65535",
     .offset = offsetof (struct compared_voter, kept_folder), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct compared_voter, has_kept_folder),
     .min = UINT64_C (1), .max = UINT64_C (65535)},
};
const struct codec_type compared_voter_type = {
    .name = "compared_voter",
    .fields = compared_voter_fields,
    .field_count = 4,
    .size = sizeof (struct compared_voter),
    .depth = 1,
    .required = UINT64_C (0x7),
    .encoded_max = COMPARED_VOTER_ENCODED_MAX,
    .arena_max = COMPARED_VOTER_ARENA_MAX,
};

static const struct codec_field replica_hash_request_fields[] = {
    {.name = "shard", .key = 1, .kind = CODEC_UINT,
     .expected = "must be 0..4096",
     .offset = offsetof (struct replica_hash_request, shard), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (4096)},
    {.name = "replica", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct replica_hash_request, replica), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "index", .key = 3, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct replica_hash_request, index), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
};
const struct codec_type replica_hash_request_type = {
    .name = "replica_hash_request",
    .fields = replica_hash_request_fields,
    .field_count = 3,
    .size = sizeof (struct replica_hash_request),
    .depth = 1,
    .required = UINT64_C (0x7),
    .encoded_max = REPLICA_HASH_REQUEST_ENCODED_MAX,
    .arena_max = REPLICA_HASH_REQUEST_ARENA_MAX,
};

static const struct codec_field replica_hash_reply_fields[] = {
    {.name = "progress", .key = 1, .kind = CODEC_ENUM,
     .expected = "must be one of behind, hashing, done, none",
     .offset = offsetof (struct replica_hash_reply, progress), .element_size = sizeof (uint64_t),
     .min = 1, .max = 4, .enumeration = &replica_hash_progress_enum},
    {.name = "hash", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct replica_hash_reply, hash), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "trusted", .key = 3, .kind = CODEC_BOOL,
     .expected = "must be true or false",
     .offset = offsetof (struct replica_hash_reply, trusted), .element_size = sizeof (bool),
     .min = UINT64_C (0), .max = UINT64_C (1)},
};
const struct codec_type replica_hash_reply_type = {
    .name = "replica_hash_reply",
    .fields = replica_hash_reply_fields,
    .field_count = 3,
    .size = sizeof (struct replica_hash_reply),
    .depth = 1,
    .required = UINT64_C (0x7),
    .encoded_max = REPLICA_HASH_REPLY_ENCODED_MAX,
    .arena_max = REPLICA_HASH_REPLY_ARENA_MAX,
};

static const struct codec_field replica_verdict_request_fields[] = {
    {.name = "shard", .key = 1, .kind = CODEC_UINT,
     .expected = "must be 0..4096",
     .offset = offsetof (struct replica_verdict_request, shard), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (4096)},
    {.name = "replica", .key = 2, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct replica_verdict_request, replica), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "index", .key = 3, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct replica_verdict_request, index), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "term", .key = 4, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct replica_verdict_request, term), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "hash", .key = 5, .kind = CODEC_UINT,
     .expected = "must be an unsigned integer",
     .offset = offsetof (struct replica_verdict_request, hash), .element_size = sizeof (uint64_t),
     .min = UINT64_C (0), .max = UINT64_C (18446744073709551615)},
    {.name = "outcome", .key = 6, .kind = CODEC_ENUM,
     .expected = "must be one of equal, differs, no_majority, incomplete, alone",
     .offset = offsetof (struct replica_verdict_request, outcome), .element_size = sizeof (uint64_t),
     .min = 1, .max = 5, .enumeration = &compare_outcome_enum},
    {.name = "refill", .key = 7, .kind = CODEC_BOOL,
     .expected = "must be true or false",
     .offset = offsetof (struct replica_verdict_request, refill), .element_size = sizeof (bool),
     .min = UINT64_C (0), .max = UINT64_C (1)},
};
const struct codec_type replica_verdict_request_type = {
    .name = "replica_verdict_request",
    .fields = replica_verdict_request_fields,
    .field_count = 7,
    .size = sizeof (struct replica_verdict_request),
    .depth = 1,
    .required = UINT64_C (0x7f),
    .encoded_max = REPLICA_VERDICT_REQUEST_ENCODED_MAX,
    .arena_max = REPLICA_VERDICT_REQUEST_ARENA_MAX,
};

static const struct codec_field replica_verdict_reply_fields[] = {
    {.name = "keeping", .key = 1, .kind = CODEC_BOOL,
     .expected = "must be true or false",
     .offset = offsetof (struct replica_verdict_reply, keeping), .element_size = sizeof (bool),
     .min = UINT64_C (0), .max = UINT64_C (1)},
    {.name = "kept_folder", .key = 2, .kind = CODEC_UINT,
     .expected = "must be 1..65535",
     .offset = offsetof (struct replica_verdict_reply, kept_folder), .element_size = sizeof (uint64_t),
     .optional = true, .has_offset = offsetof (struct replica_verdict_reply, has_kept_folder),
     .min = UINT64_C (1), .max = UINT64_C (65535)},
};
const struct codec_type replica_verdict_reply_type = {
    .name = "replica_verdict_reply",
    .fields = replica_verdict_reply_fields,
    .field_count = 2,
    .size = sizeof (struct replica_verdict_reply),
    .depth = 1,
    .required = UINT64_C (0x1),
    .encoded_max = REPLICA_VERDICT_REPLY_ENCODED_MAX,
    .arena_max = REPLICA_VERDICT_REPLY_ARENA_MAX,
};
