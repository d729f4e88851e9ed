#ifndef MAITRED_LEGACY_GENERATED_LOG_H
#define MAITRED_LEGACY_GENERATED_LOG_H

#include "schemas/runtime/codec.h"
#include "node/legacy/schemas/auth.h"


enum log_kind {
    LOG_KIND_COMMAND = 1,
    LOG_KIND_EXPIRE = 2,
    LOG_KIND_DROP_RECORDS = 3,
    LOG_KIND_RAISE = 4,
    LOG_KIND_DROP_EVENTS = 5,
    LOG_KIND_DROP_MESSAGES = 6,
    LOG_KIND_TOLD = 7,
    LOG_KIND_FOLLOWED = 8,
    LOG_KIND_INDEX_RESERVATIONS = 10,
};
extern const struct codec_enum log_kind_enum;

struct actor {
    struct id principal;
    uint64_t kind; /* enum principal_kind */
    uint64_t roles;
};
#define ACTOR_ENCODED_MAX 24
#define ACTOR_ARENA_MAX (UINT64_C (0))
extern const struct codec_type actor_type;

struct log_entry {
    uint64_t kind; /* enum log_kind */
    uint64_t time_ms; /* log time, stamped by the leader; never goes back */
    bool has_method;
    uint64_t method;
    bool has_request_id;
    struct id request_id;
    bool has_actor;
    struct actor actor;
    bool has_body;
    struct bytes body; /* the re-encoded request without its secret fields */
    bool has_prepared;
    struct bytes prepared; /* made before the log: a password hash, the verdict on one, or txn-votes */
    bool has_cut;
    uint64_t cut; /* expire, drop_records, drop_events, drop_messages: what leaves, up to and including; told: the last event; followed: shard << 48 | index; index_reservations: 0 */
    bool has_rules;
    uint64_t rules; /* raise: the number of rules in force from the next entry on */
    bool has_from;
    uint64_t from; /* expire: what was due before this time stays, because expiring it fails */
};
#define LOG_ENTRY_ENCODED_MAX 393312
#define LOG_ENTRY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type log_entry_type;

struct field_print {
    uint64_t key;
    uint64_t print;
};
#define FIELD_PRINT_ENCODED_MAX 15
#define FIELD_PRINT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type field_print_type;

/* A stored outcome of one request id (exactly once). */
struct request_record {
    uint64_t status;
    bool has_reason;
    struct bytes reason;
    bool has_message;
    struct bytes message;
    bool has_body;
    struct bytes body;
    uint64_t method;
    struct field_print *fields; /* 0..32 */
    size_t fields_count;
    uint64_t time_ms;
};
#define REQUEST_RECORD_FIELDS_COUNT_MAX 32
#define REQUEST_RECORD_ENCODED_MAX 66589
#define REQUEST_RECORD_ARENA_MAX (UINT64_C (0) \
    + 32 * sizeof (struct field_print) + ARENA_ALIGNMENT)
extern const struct codec_type request_record_type;

/* A key that call.TakeKey gave out, until a day after its request id's own time. */
struct key_record {
    struct id request;
    uint64_t print;
};
#define KEY_RECORD_ENCODED_MAX 29
#define KEY_RECORD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type key_record_type;

#endif
