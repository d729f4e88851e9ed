#ifndef MAITRED_LEGACY_GENERATED_SHORT_NAME_H
#define MAITRED_LEGACY_GENERATED_SHORT_NAME_H

#include "schemas/runtime/codec.h"


/* Stored in the system shard for each name that is taken. */
struct short_name_record {
    struct id provider;
    uint64_t fence; /* the highest fence with which the provider claimed it */
    bool has_creator;
    struct id creator; /* the account whose limit it counts against */
};
#define SHORT_NAME_RECORD_ENCODED_MAX 47
#define SHORT_NAME_RECORD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type short_name_record_type;

/* Stored in a provider's shard. */
struct short_name_state {
    uint64_t fence; /* rises with every release of a name */
    bool has_creator;
    struct id creator; /* who created the provider, unless an operator did */
};
#define SHORT_NAME_STATE_ENCODED_MAX 29
#define SHORT_NAME_STATE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type short_name_state_type;

struct set_short_name_request {
    struct id provider;
    struct bytes short_name; /* 3 to 40 letters, digits and hyphens, such as "seaview-house" */
    bool has_name_fence;
    uint64_t name_fence; /* leave it out: the node sets it */
};
#define SET_SHORT_NAME_REQUEST_ENCODED_MAX 96
#define SET_SHORT_NAME_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_short_name_request_type;

struct release_short_name_request {
    struct id provider;
    struct bytes short_name;
    bool has_name_fence;
    uint64_t name_fence; /* leave it out: the node sets it */
};
#define RELEASE_SHORT_NAME_REQUEST_ENCODED_MAX 96
#define RELEASE_SHORT_NAME_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type release_short_name_request_type;

struct find_short_name_request {
    struct bytes short_name;
};
#define FIND_SHORT_NAME_REQUEST_ENCODED_MAX 68
#define FIND_SHORT_NAME_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type find_short_name_request_type;

struct find_short_name_reply {
    struct id provider;
};
#define FIND_SHORT_NAME_REPLY_ENCODED_MAX 19
#define FIND_SHORT_NAME_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type find_short_name_reply_type;

struct list_short_names_request {
    struct id provider;
};
#define LIST_SHORT_NAMES_REQUEST_ENCODED_MAX 19
#define LIST_SHORT_NAMES_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type list_short_names_request_type;

struct short_names_reply {
    struct bytes *short_names; /* 0..5; all names that lead to the provider, in alphabetical order */
    size_t short_names_count;
};
#define SHORT_NAMES_REPLY_SHORT_NAMES_COUNT_MAX 5
#define SHORT_NAMES_REPLY_ENCODED_MAX 333
#define SHORT_NAMES_REPLY_ARENA_MAX (UINT64_C (0) \
    + 5 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type short_names_reply_type;

struct prepare_short_name_request {
    struct id provider;
    struct bytes short_name;
    bool release;
};
#define PREPARE_SHORT_NAME_REQUEST_ENCODED_MAX 88
#define PREPARE_SHORT_NAME_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type prepare_short_name_request_type;

struct claim_short_name_request {
    struct id provider;
    struct bytes short_name;
    struct short_name_state state; /* the reply of catalog.PrepareShortName */
};
#define CLAIM_SHORT_NAME_REQUEST_ENCODED_MAX 116
#define CLAIM_SHORT_NAME_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type claim_short_name_request_type;

#endif
