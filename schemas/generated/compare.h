/* Made by maitred_codegen from schemas/compare.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_COMPARE_H
#define MAITRED_SCHEMAS_GENERATED_COMPARE_H

#include "schemas/runtime/codec.h"


enum compare_outcome {
    COMPARE_OUTCOME_EQUAL = 1,
    COMPARE_OUTCOME_DIFFERS = 2,
    COMPARE_OUTCOME_NO_MAJORITY = 3,
    COMPARE_OUTCOME_INCOMPLETE = 4,
    COMPARE_OUTCOME_ALONE = 5,
};
extern const struct codec_enum compare_outcome_enum;

enum replica_hash_progress {
    REPLICA_HASH_PROGRESS_BEHIND = 1,
    REPLICA_HASH_PROGRESS_HASHING = 2,
    REPLICA_HASH_PROGRESS_DONE = 3,
    REPLICA_HASH_PROGRESS_NONE = 4,
};
extern const struct codec_enum replica_hash_progress_enum;

/* Has every voter of a shard hash its state at one log index. The reply comes when the comparison has ended. */
struct compare_request {
    uint64_t shard;
};
#define COMPARE_REQUEST_ENCODED_MAX 5
#define COMPARE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type compare_request_type;

struct compared_voter {
    uint64_t node;
    bool hashed;
    bool differs; /* from the majority */
    bool has_kept_folder;
    uint64_t kept_folder; /* it is being refilled; its rows are in damaged-N, with this N */
};
#define COMPARED_VOTER_ENCODED_MAX 13
#define COMPARED_VOTER_ARENA_MAX (UINT64_C (0))
extern const struct codec_type compared_voter_type;

struct compare_reply {
    uint64_t outcome; /* enum compare_outcome; incomplete: too few hashes, which are equal; alone: the shard has one voter */
    uint64_t index;
    struct compared_voter *voters; /* 0..16 */
    size_t voters_count;
};
#define COMPARE_REPLY_VOTERS_COUNT_MAX 16
#define COMPARE_REPLY_ENCODED_MAX 223
#define COMPARE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct compared_voter) + ARENA_ALIGNMENT)
extern const struct codec_type compare_reply_type;

/* The leader asks a voter for its hash. */
struct replica_hash_request {
    uint64_t shard;
    uint64_t replica;
    uint64_t index;
};
#define REPLICA_HASH_REQUEST_ENCODED_MAX 25
#define REPLICA_HASH_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type replica_hash_request_type;

struct replica_hash_reply {
    uint64_t progress; /* enum replica_hash_progress; behind: it has not applied that index yet; none: it will have no hash */
    uint64_t hash;
    bool trusted; /* it is not suspect */
};
#define REPLICA_HASH_REPLY_ENCODED_MAX 15
#define REPLICA_HASH_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type replica_hash_reply_type;

/* The leader notifies a voter of the result. It repeats a request with `refill` until the reply is no longer `keeping`. */
struct replica_verdict_request {
    uint64_t shard;
    uint64_t replica;
    uint64_t index;
    uint64_t term;
    uint64_t hash; /* that the voter reported */
    uint64_t outcome; /* enum compare_outcome; for this voter: equal, differs or no_majority */
    bool refill;
};
#define REPLICA_VERDICT_REQUEST_ENCODED_MAX 49
#define REPLICA_VERDICT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type replica_verdict_request_type;

struct replica_verdict_reply {
    bool keeping; /* its rows are being saved */
    bool has_kept_folder;
    uint64_t kept_folder; /* they are saved, and the replica has left service */
};
#define REPLICA_VERDICT_REPLY_ENCODED_MAX 7
#define REPLICA_VERDICT_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type replica_verdict_reply_type;

#endif
