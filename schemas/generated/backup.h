/* Made by maitred_codegen from schemas/backup.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_BACKUP_H
#define MAITRED_SCHEMAS_GENERATED_BACKUP_H

#include "schemas/runtime/codec.h"


/* One transfer is named by who saves and the shard. Opened again under the same name it begins anew. */
struct snapshot_open_request {
    struct id save; /* made by the client for one save */
    uint64_t shard;
};
#define SNAPSHOT_OPEN_REQUEST_ENCODED_MAX 23
#define SNAPSHOT_OPEN_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type snapshot_open_request_type;

struct snapshot_open_reply {
    struct id cluster;
    uint64_t shard_count;
    uint64_t index; /* everything applied up to here, and nothing later */
    uint64_t term;
    uint64_t log_time_ms; /* not before that of the image */
    struct bytes version;
    bool has_webhook_key;
    struct bytes webhook_key; /* with shard 0: see identity_hook_key */
};
#define SNAPSHOT_OPEN_REPLY_ENCODED_MAX 137
#define SNAPSHOT_OPEN_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type snapshot_open_reply_type;

struct snapshot_read_request {
    struct id save;
    uint64_t shard;
    uint64_t piece; /* from 0, in order; the last one may be asked for again */
};
#define SNAPSHOT_READ_REQUEST_ENCODED_MAX 33
#define SNAPSHOT_READ_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type snapshot_read_request_type;

struct snapshot_read_reply {
    uint64_t index; /* of the image, so that two cannot be mixed up */
    bool last;
    struct bytes data;
};
#define SNAPSHOT_READ_REPLY_ENCODED_MAX 131091
#define SNAPSHOT_READ_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type snapshot_read_reply_type;

/* Has the node that holds the image recount it: counters, limits and indexes against the reservations and orders. Its pieces are then read. */
struct snapshot_recount_request {
    struct id save;
    uint64_t shard;
    bool has_behind;
    struct id behind; /* only the next people, of the same recount */
};
#define SNAPSHOT_RECOUNT_REQUEST_ENCODED_MAX 41
#define SNAPSHOT_RECOUNT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type snapshot_recount_request_type;

struct snapshot_recount_reply {
    uint64_t rows;
    bool has_drift;
    struct bytes drift; /* what differs first; absent: nothing does */
    struct id *people; /* 0..4096; that have something in the shard, ascending: their own shards know, events.Tell */
    size_t people_count;
};
#define SNAPSHOT_RECOUNT_REPLY_PEOPLE_COUNT_MAX 4096
#define SNAPSHOT_RECOUNT_REPLY_ENCODED_MAX 70051
#define SNAPSHOT_RECOUNT_REPLY_ARENA_MAX (UINT64_C (0) \
    + 4096 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type snapshot_recount_reply_type;

struct snapshot_close_request {
    struct id save;
    uint64_t shard;
};
#define SNAPSHOT_CLOSE_REQUEST_ENCODED_MAX 23
#define SNAPSHOT_CLOSE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type snapshot_close_request_type;

struct snapshot_close_reply {
    uint8_t unused; /* C has no empty struct */
};
#define SNAPSHOT_CLOSE_REPLY_ENCODED_MAX 1
#define SNAPSHOT_CLOSE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type snapshot_close_reply_type;

struct log_position {
    uint64_t index;
    uint64_t term;
};
#define LOG_POSITION_ENCODED_MAX 21
#define LOG_POSITION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type log_position_type;

/* Committed entries of a shard's log, from its leader. If the log no longer reaches back to `after`, or the request has none, the
 * reply has no entries and names the present end of the log. */
struct read_log_request {
    uint64_t shard;
    bool has_after;
    struct log_position after;
};
#define READ_LOG_REQUEST_ENCODED_MAX 27
#define READ_LOG_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type read_log_request_type;

struct log_part {
    uint64_t shard;
    struct log_position after; /* of the entry before the first one */
    struct log_position last; /* the same if there are no entries */
    uint64_t bytes; /* of the entries */
};
#define LOG_PART_ENCODED_MAX 55
#define LOG_PART_ARENA_MAX (UINT64_C (0))
extern const struct codec_type log_part_type;

struct read_log_reply {
    struct log_part part;
    struct bytes entries; /* each: term u64, length u32, payload; the payload is empty unless it is a command */
    uint64_t applied; /* at least everything that was applied anywhere before the call arrived */
    uint64_t log_time_ms; /* now */
    uint64_t secret; /* the number of the cluster's secret that signs */
};
#define READ_LOG_REPLY_ENCODED_MAX 524381
#define READ_LOG_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type read_log_reply_type;

struct log_round {
    uint64_t earliest_ms; /* no shard's log time was earlier when it was read */
    uint64_t latest_ms; /* and none was later */
};
#define LOG_ROUND_ENCODED_MAX 21
#define LOG_ROUND_ARENA_MAX (UINT64_C (0))
extern const struct codec_type log_round_type;

/* The header of one record in an archive's log files: schemas/backup_files/archive_log.h. */
struct log_record {
    struct id cluster;
    uint64_t shard_count;
    uint64_t run; /* the number of the first file since which the log has no gap */
    struct log_part *parts; /* 0..4097; in the order of their entries */
    size_t parts_count;
    bool has_round;
    struct log_round round; /* this record ends a round in which every shard was read to its end */
    bool has_encrypted_to;
    struct bytes encrypted_to;
};
#define LOG_RECORD_PARTS_COUNT_MAX 4097
#define LOG_RECORD_ENCODED_MAX 225425
#define LOG_RECORD_ARENA_MAX (UINT64_C (0) \
    + 4097 * sizeof (struct log_part) + ARENA_ALIGNMENT)
extern const struct codec_type log_record_type;

struct backup_image {
    uint64_t shard; /* in the file shard-NNNN */
    uint64_t index;
    uint64_t term;
    uint64_t log_time_ms;
    uint64_t bytes;
    struct bytes digest; /* BLAKE2b-256 of the file */
    uint64_t node; /* that it was read from */
};
#define BACKUP_IMAGE_ENCODED_MAX 84
#define BACKUP_IMAGE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type backup_image_type;

/* The file MANIFEST of a backup: "MAITRE-BACKUP 1" and a newline, this map, and BLAKE2b-256 of all in front of it. The number is 2
 * if the map has one of its optional fields. */
struct backup_manifest {
    struct id cluster; /* that was saved */
    uint64_t shard_count;
    uint64_t nodes; /* of that cluster */
    uint64_t begun_ms; /* by the clock of who saved: all that was acknowledged before is in it */
    uint64_t ended_ms;
    struct bytes version; /* of the nodes */
    struct backup_image *images; /* 1..4097; of shard 0, 1, ... in order */
    size_t images_count;
    bool has_encrypted_to;
    struct bytes encrypted_to; /* the public key to which the images and webhook_key are sealed */
    bool has_webhook_key;
    struct bytes webhook_key;
    bool has_origin;
    struct bytes origin; /* if it was not saved from a running cluster: how it was made, and what it may lack */
};
#define BACKUP_MANIFEST_IMAGES_COUNT_MAX 4097
#define BACKUP_MANIFEST_ENCODED_MAX 344774
#define BACKUP_MANIFEST_ARENA_MAX (UINT64_C (0) \
    + 4097 * sizeof (struct backup_image) + ARENA_ALIGNMENT)
extern const struct codec_type backup_manifest_type;

/* The last backup that `maitre snapshot save` completed. The system shard stores it. */
struct backup_note {
    uint64_t ended_ms;
    uint64_t bytes;
    bool has_every_ms;
    uint64_t every_ms; /* the interval of scheduled backups, if there are any */
    bool has_archived_ms;
    uint64_t archived_ms; /* when an archiver last reported that it has all logs */
    bool has_copied_ms;
    uint64_t copied_ms; /* the archiver needs no entry from before this log time; the nodes keep later ones */
    bool has_gap;
    bool gap; /* the archive lacks entries, and no backup has closed that gap yet */
};
#define BACKUP_NOTE_ENCODED_MAX 61
#define BACKUP_NOTE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type backup_note_type;

struct note_backup_request {
    uint64_t bytes; /* 0 with `archived`: no backup has ended */
    bool has_every_ms;
    uint64_t every_ms;
    bool has_archived;
    bool archived; /* true: all logs are archived; false: the archiver does not keep logs */
    bool has_copied_ms;
    uint64_t copied_ms; /* with `archived`: as in the note */
    bool has_gap;
    bool gap; /* likewise */
};
#define NOTE_BACKUP_REQUEST_ENCODED_MAX 43
#define NOTE_BACKUP_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type note_backup_request_type;

struct activity_reply {
    bool worker_active; /* a maitre-worker is sending mail, webhooks and card payments */
    bool has_last_backup;
    struct backup_note last_backup;
    bool has_worker_machine;
    struct bytes worker_machine; /* the host name of the worker that is or was active */
    bool has_worker_absent_ms;
    uint64_t worker_absent_ms; /* for how long none has been active; absent if one is, or none is expected */
    bool has_worker_stopped;
    bool worker_stopped; /* the last one was shut down, and did not fail */
    bool has_backup_age_ms;
    uint64_t backup_age_ms;
};
#define ACTIVITY_REPLY_ENCODED_MAX 162
#define ACTIVITY_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type activity_reply_type;

#endif
