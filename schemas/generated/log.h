/* Made by maitred_codegen from schemas/log.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_LOG_H
#define MAITRED_SCHEMAS_GENERATED_LOG_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/auth.h"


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
    LOG_KIND_COMPARE = 11,
    LOG_KIND_PART = 12,
    LOG_KIND_ADOPT_STAYS = 13,
};
extern const struct codec_enum log_kind_enum;

/* A row that an entry of another shard must have written first. node/backup/cut.h explains the kinds. */
enum cause_kind {
    CAUSE_KIND_PREPARED = 0,
    CAUSE_KIND_VERSION = 1,
    CAUSE_KIND_ENDED = 2,
    CAUSE_KIND_PAYMENT_STEP = 3,
    CAUSE_KIND_WALLET_STEP = 4,
};
extern const struct codec_enum cause_kind_enum;

struct actor {
    struct id principal;
    uint64_t kind; /* enum principal_kind */
    uint64_t roles;
    bool has_second_factor;
    bool second_factor; /* the user logged in with a second factor */
};
#define ACTOR_ENCODED_MAX 28
#define ACTOR_ARENA_MAX (UINT64_C (0))
extern const struct codec_type actor_type;

struct log_cause {
    uint64_t kind; /* enum cause_kind */
    struct id id; /* of the reservation or payment */
    uint64_t number; /* the attempt, version or step */
    bool has_other;
    struct id other; /* ended: the reservation that receives the news */
};
#define LOG_CAUSE_ENCODED_MAX 49
#define LOG_CAUSE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type log_cause_type;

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
    bool has_index;
    uint64_t index; /* with the term: the only position in the log at which the rows are valid */
    bool has_term;
    uint64_t term;
    bool has_rows;
    struct bytes rows; /* node/machine/rows.h. Those of all parts together are one LZ4 block */
    bool has_part;
    uint64_t part; /* how many entries of the kind part have the earlier rows of this command */
    bool has_object;
    struct id object; /* what the call is about */
    bool has_causes;
    struct log_cause *causes; /* 1..64 */
    size_t causes_count;
    bool has_tasks_done;
    struct id *tasks_done; /* 1..100; work.Save: what a restore must not send again */
    size_t tasks_done_count;
    bool has_card;
    bool card; /* pay.Create by card: money may move outside the cluster */
    bool has_news;
    bool news; /* the leader has other shards to notify */
    bool has_pays;
    bool pays; /* the leader has a step of a payment to carry out */
    bool has_rows_bytes;
    uint64_t rows_bytes; /* the length of the command's rows before compression; absent in a part */
};
#define LOG_ENTRY_CAUSES_COUNT_MAX 64
#define LOG_ENTRY_TASKS_DONE_COUNT_MAX 100
#define LOG_ENTRY_ENCODED_MAX 660368
#define LOG_ENTRY_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct log_cause) + ARENA_ALIGNMENT \
    + 100 * sizeof (struct id) + ARENA_ALIGNMENT)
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
