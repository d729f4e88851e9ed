/* Made by maitred_codegen from schemas/cluster.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_CLUSTER_H
#define MAITRED_SCHEMAS_GENERATED_CLUSTER_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/backup.h"

#define NODE_NUMBER_MAX UINT64_C (65535)

enum node_state {
    NODE_STATE_ALIVE = 1,
    NODE_STATE_SUSPECT = 2,
    NODE_STATE_DEAD = 3,
    NODE_STATE_LEFT = 4,
};
extern const struct codec_enum node_state_enum;

enum shard_role {
    SHARD_ROLE_FOLLOWER = 1,
    SHARD_ROLE_CANDIDATE = 2,
    SHARD_ROLE_LEADER = 3,
    SHARD_ROLE_LEARNER = 4,
};
extern const struct codec_enum shard_role_enum;

/* joining: it is being filled, and does not vote yet; leaving: it is removed once its successor votes */
enum replica_phase {
    REPLICA_PHASE_JOINING = 1,
    REPLICA_PHASE_LEAVING = 2,
};
extern const struct codec_enum replica_phase_enum;

/* error: something does not work, or the next failure causes an outage; warning: it needs attention if it lasts */
enum problem_severity {
    PROBLEM_SEVERITY_ERROR = 1,
    PROBLEM_SEVERITY_WARNING = 2,
};
extern const struct codec_enum problem_severity_enum;

/* The upgrade of the cluster to a newer release: held, finished, or only looked at. */
enum upgrade_word {
    UPGRADE_WORD_HOLD = 1,
    UPGRADE_WORD_FINISH = 2,
};
extern const struct codec_enum upgrade_word_enum;

enum health_status {
    HEALTH_STATUS_SERVING = 1,
    HEALTH_STATUS_NOT_SERVING = 2,
};
extern const struct codec_enum health_status_enum;

enum outcome_state {
    OUTCOME_STATE_APPLIED = 1,
    OUTCOME_STATE_IN_FLIGHT = 2,
    OUTCOME_STATE_FENCED = 3,
    OUTCOME_STATE_TOO_OLD = 4,
};
extern const struct codec_enum outcome_state_enum;

struct cluster_node {
    uint64_t node; /* numbered from 1 */
    struct id uuid;
    uint64_t state; /* enum node_state; as the answering node knows it from gossip */
    struct bytes client_endpoint;
    struct bytes peer_endpoint;
    uint64_t incarnation;
    uint64_t leads; /* the number of shards that it leads, according to the latest hints */
    uint64_t replicas;
    bool has_version;
    struct bytes version;
    bool has_zone;
    struct bytes zone;
    bool has_moves;
    uint64_t moves; /* while it is being replaced: the number of shards for which it gets a new replica */
    bool has_moves_done;
    uint64_t moves_done; /* the number of those shards in which it already votes */
    bool has_awaited;
    bool awaited; /* it must be started with an empty data folder */
    bool has_public_key;
    struct bytes public_key; /* absent without CURVE */
    bool has_next_key;
    struct bytes next_key; /* the key that it is changing to */
    bool has_forbidden;
    bool forbidden; /* all of its keys are refused: use the other nodes */
    bool has_bytes;
    uint64_t bytes; /* the approximate amount of data to move */
    bool has_bytes_done;
    uint64_t bytes_done; /* the amount moved so far */
    bool has_bytes_per_s;
    uint64_t bytes_per_s; /* the average rate since the answering node began to observe the move */
    bool has_waits;
    struct bytes waits; /* what its moves are waiting for, as text */
    bool has_stored_bytes;
    uint64_t stored_bytes; /* the size of its state on disk */
    bool has_free_bytes;
    uint64_t free_bytes; /* how much more its disk takes before it refuses writes */
    bool has_clock_ahead_ms;
    int64_t clock_ahead_ms; /* how far its clock is ahead of the answering node's, less the network delay */
};
#define CLUSTER_NODE_ENCODED_MAX 670
#define CLUSTER_NODE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type cluster_node_type;

struct cluster_replica {
    uint64_t node;
    uint64_t replica;
    bool has_phase;
    uint64_t phase; /* enum replica_phase; only with `observations`, from the leader */
    bool has_lag;
    uint64_t lag; /* likewise: the committed log entries that it lacks, if it has answered this leader */
};
#define CLUSTER_REPLICA_ENCODED_MAX 23
#define CLUSTER_REPLICA_ARENA_MAX (UINT64_C (0))
extern const struct codec_type cluster_replica_type;

struct cluster_shard {
    uint64_t shard;
    uint64_t leader; /* the leader's node number; 0 if unknown */
    uint64_t term;
    struct cluster_replica *replicas; /* 0..9 */
    size_t replicas_count;
    bool has_role;
    uint64_t role; /* enum shard_role; the answering node's role, if it has a replica */
    bool has_last_index;
    uint64_t last_index;
    bool has_commit_index;
    uint64_t commit_index;
    bool has_applied_index;
    uint64_t applied_index;
    bool has_log_time_ms;
    uint64_t log_time_ms;
    bool has_suspect;
    bool suspect;
    bool has_log_time_off;
    bool log_time_off; /* more than a minute away from the median of the members' clocks */
    bool has_settled_ms;
    uint64_t settled_ms;
};
#define CLUSTER_SHARD_REPLICAS_COUNT_MAX 9
#define CLUSTER_SHARD_ENCODED_MAX 286
#define CLUSTER_SHARD_ARENA_MAX (UINT64_C (0) \
    + 9 * sizeof (struct cluster_replica) + ARENA_ALIGNMENT)
extern const struct codec_type cluster_shard_type;

/* A committed log entry that a replica cannot apply, because a check in a service fails. It is never skipped. */
struct stalled_shard {
    uint64_t shard;
    uint64_t node;
    uint64_t index; /* the index of the log entry */
    struct bytes check; /* file, line and condition */
};
#define STALLED_SHARD_ENCODED_MAX 222
#define STALLED_SHARD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type stalled_shard_type;

/* Something that is wrong with the cluster, and what to do about it. */
struct cluster_problem {
    struct bytes kind; /* such as disk_full; client/manual/operators/monitoring.md lists the kinds, and later releases may add more */
    uint64_t severity; /* enum problem_severity */
    bool has_node;
    uint64_t node;
    bool has_machine;
    struct bytes machine; /* the host name or address of that node, or of the worker */
    struct bytes message;
    struct bytes advice;
};
#define CLUSTER_PROBLEM_ENCODED_MAX 757
#define CLUSTER_PROBLEM_ARENA_MAX (UINT64_C (0))
extern const struct codec_type cluster_problem_type;

/* An election that the answering node won or voted in. */
struct shard_election {
    uint64_t shard;
    uint64_t term;
    uint64_t leader;
    uint64_t age_ms;
    bool handover; /* the previous leader asked for it */
    bool has_previous;
    uint64_t previous; /* absent: the replica had known no leader since it started */
    bool has_pause_ms;
    uint64_t pause_ms; /* from the last contact with the previous leader until the new one was known */
};
#define SHARD_ELECTION_ENCODED_MAX 45
#define SHARD_ELECTION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type shard_election_type;

/* The calls of a node's own clients in the last one to two seconds. */
struct node_traffic {
    uint64_t reads_per_s;
    uint64_t writes_per_s;
    uint64_t errors_per_s; /* unavailable, too late or too busy */
    bool has_p50_us;
    uint64_t p50_us; /* the median duration, rounded up to a histogram bucket; absent without calls */
    bool has_p99_us;
    uint64_t p99_us;
};
#define NODE_TRAFFIC_ENCODED_MAX 51
#define NODE_TRAFFIC_ARENA_MAX (UINT64_C (0))
extern const struct codec_type node_traffic_type;

struct node_observations {
    struct shard_election *elections; /* 0..512; since the node started, newest first */
    size_t elections_count;
    bool elections_omitted; /* there were earlier ones */
    uint64_t *unlinked; /* 0..256; the nodes to which it has no connection */
    size_t unlinked_count;
    bool has_traffic;
    struct node_traffic traffic; /* for operators */
};
#define NODE_OBSERVATIONS_ELECTIONS_COUNT_MAX 512
#define NODE_OBSERVATIONS_UNLINKED_COUNT_MAX 256
#define NODE_OBSERVATIONS_ENCODED_MAX 23871
#define NODE_OBSERVATIONS_ARENA_MAX (UINT64_C (0) \
    + 512 * sizeof (struct shard_election) + ARENA_ALIGNMENT \
    + 256 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type node_observations_type;

/* A gateway that has reported to the answering node within the last hour. */
struct cluster_gateway {
    struct bytes address; /* its host name and port */
    uint64_t silent_ms; /* the time since its last report */
    bool down; /* that time is too long for a running gateway */
};
#define CLUSTER_GATEWAY_ENCODED_MAX 112
#define CLUSTER_GATEWAY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type cluster_gateway_type;

struct note_gateway_request {
    struct bytes address;
    bool has_stopping;
    bool stopping; /* it is being shut down, and is no longer expected */
};
#define NOTE_GATEWAY_REQUEST_ENCODED_MAX 102
#define NOTE_GATEWAY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type note_gateway_request_type;

struct status_request {
    bool has_shards;
    bool shards; /* include a row for every shard */
    bool has_caller_time_ms;
    uint64_t caller_time_ms; /* the caller's clock, to be compared with the cluster's */
    bool has_observations;
    bool observations; /* include recent elections, traffic and the replicas' lag */
};
#define STATUS_REQUEST_ENCODED_MAX 19
#define STATUS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type status_request_type;

struct status_reply {
    struct id cluster;
    uint64_t node; /* the answering node */
    struct bytes version;
    uint64_t epoch;
    uint64_t shard_count;
    struct cluster_node *nodes; /* 0..256 */
    size_t nodes_count;
    struct cluster_shard *shards; /* 0..4097 */
    size_t shards_count;
    uint64_t leaderless; /* shards without a known leader */
    uint64_t uptime_ms;
    bool has_healthy;
    bool healthy; /* none of the problems is an error */
    bool has_cluster_version;
    uint64_t cluster_version; /* the version in effect; newer features wait until every node runs a release that has them */
    bool has_survives;
    struct bytes survives; /* which failures the cluster can currently survive, as text */
    bool has_stalled;
    struct stalled_shard *stalled; /* 0..4097; among the replicas of the answering node */
    size_t stalled_count;
    bool has_problems;
    struct cluster_problem *problems; /* 0..2064; errors first */
    size_t problems_count;
    bool has_activity;
    struct activity_reply activity; /* the worker and the last backup, for operators; about a second old */
    bool has_observations;
    struct node_observations observations;
    bool has_survives_zone;
    bool survives_zone; /* whether any one zone may fail now; absent if no node has a zone */
    bool has_replication;
    uint64_t replication; /* the replication factor */
    bool has_resizing;
    struct bytes resizing; /* while shards gain or lose replicas: what is left, as text */
    bool has_gateways;
    struct cluster_gateway *gateways; /* 1..256; for operators */
    size_t gateways_count;
};
#define STATUS_REPLY_NODES_COUNT_MAX 256
#define STATUS_REPLY_SHARDS_COUNT_MAX 4097
#define STATUS_REPLY_STALLED_COUNT_MAX 4097
#define STATUS_REPLY_PROBLEMS_COUNT_MAX 2064
#define STATUS_REPLY_GATEWAYS_COUNT_MAX 256
#define STATUS_REPLY_ENCODED_MAX 3868596
#define STATUS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct cluster_node) + ARENA_ALIGNMENT \
    + 4097 * sizeof (struct cluster_shard) + ARENA_ALIGNMENT \
    + 4097 * CLUSTER_SHARD_ARENA_MAX \
    + 4097 * sizeof (struct stalled_shard) + ARENA_ALIGNMENT \
    + 2064 * sizeof (struct cluster_problem) + ARENA_ALIGNMENT \
    + 1 * NODE_OBSERVATIONS_ARENA_MAX \
    + 256 * sizeof (struct cluster_gateway) + ARENA_ALIGNMENT)
extern const struct codec_type status_reply_type;

struct diagnostics_reply {
    uint64_t node;
    struct bytes settings; /* the limits in effect */
    struct bytes metrics; /* as at /metrics */
    struct bytes log; /* its latest log output, one JSON object per line */
};
#define DIAGNOSTICS_REPLY_ENCODED_MAX 787477
#define DIAGNOSTICS_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type diagnostics_reply_type;

struct members_request {
    uint8_t unused; /* C has no empty struct */
};
#define MEMBERS_REQUEST_ENCODED_MAX 1
#define MEMBERS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type members_request_type;

struct members_reply {
    struct cluster_node *nodes; /* 0..256 */
    size_t nodes_count;
};
#define MEMBERS_REPLY_NODES_COUNT_MAX 256
#define MEMBERS_REPLY_ENCODED_MAX 171525
#define MEMBERS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct cluster_node) + ARENA_ALIGNMENT)
extern const struct codec_type members_reply_type;

struct ring_request {
    uint8_t unused; /* C has no empty struct */
};
#define RING_REQUEST_ENCODED_MAX 1
#define RING_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type ring_request_type;

struct ring_reply {
    uint64_t epoch;
    uint64_t shard_count;
    struct cluster_node *nodes; /* 0..256 */
    size_t nodes_count;
    struct cluster_shard *shards; /* 0..4097 */
    size_t shards_count;
};
#define RING_REPLY_NODES_COUNT_MAX 256
#define RING_REPLY_SHARDS_COUNT_MAX 4097
#define RING_REPLY_ENCODED_MAX 1343285
#define RING_REPLY_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct cluster_node) + ARENA_ALIGNMENT \
    + 4097 * sizeof (struct cluster_shard) + ARENA_ALIGNMENT \
    + 4097 * CLUSTER_SHARD_ARENA_MAX)
extern const struct codec_type ring_reply_type;

struct where_request {
    bool has_id;
    struct id id;
    bool has_login;
    struct bytes login;
    bool has_group;
    struct bytes group;
    bool has_shard;
    uint64_t shard;
    bool has_without;
    uint64_t *without; /* 0..256; report what would lose its quorum without these nodes */
    size_t without_count;
};
#define WHERE_REQUEST_WITHOUT_COUNT_MAX 256
#define WHERE_REQUEST_ENCODED_MAX 985
#define WHERE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type where_request_type;

struct where_reply {
    uint64_t shard;
    uint64_t leader;
    struct cluster_replica *replicas; /* 0..9 */
    size_t replicas_count;
    struct bytes leader_endpoint;
    bool has_loses_quorum;
    bool loses_quorum;
};
#define WHERE_REPLY_REPLICAS_COUNT_MAX 9
#define WHERE_REPLY_ENCODED_MAX 319
#define WHERE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 9 * sizeof (struct cluster_replica) + ARENA_ALIGNMENT)
extern const struct codec_type where_reply_type;

struct transfer_leader_request {
    uint64_t shard;
    bool has_node;
    uint64_t node; /* default: the most caught-up follower */
};
#define TRANSFER_LEADER_REQUEST_ENCODED_MAX 9
#define TRANSFER_LEADER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type transfer_leader_request_type;

struct transfer_leader_reply {
    uint64_t shard;
    uint64_t leader;
};
#define TRANSFER_LEADER_REPLY_ENCODED_MAX 9
#define TRANSFER_LEADER_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type transfer_leader_reply_type;

struct upgrade_request {
    bool has_word;
    uint64_t word; /* enum upgrade_word; takes the role operator or admin */
};
#define UPGRADE_REQUEST_ENCODED_MAX 3
#define UPGRADE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type upgrade_request_type;

struct upgrade_node {
    uint64_t node;
    uint64_t state; /* enum node_state */
    bool has_newest;
    uint64_t newest; /* the newest cluster version that it can run; absent: never heard of */
};
#define UPGRADE_NODE_ENCODED_MAX 11
#define UPGRADE_NODE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type upgrade_node_type;

struct upgrade_reply {
    uint64_t cluster_version; /* in force */
    uint64_t newest; /* that the answering node can run */
    bool held; /* the version stays until the upgrade is finished */
    struct upgrade_node *nodes; /* 0..256 */
    size_t nodes_count;
    uint64_t shards_behind; /* of those that the answering node has: they follow within a second or so */
};
#define UPGRADE_REPLY_NODES_COUNT_MAX 256
#define UPGRADE_REPLY_ENCODED_MAX 2835
#define UPGRADE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct upgrade_node) + ARENA_ALIGNMENT)
extern const struct codec_type upgrade_reply_type;

/* Makes a node appear switched off to clients while it keeps voting. This ends after the given time or on a restart. */
struct set_down_request {
    uint64_t node;
    uint64_t for_ms; /* counted from now; 0 brings the node back up */
};
#define SET_DOWN_REQUEST_ENCODED_MAX 11
#define SET_DOWN_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_down_request_type;

struct set_down_reply {
    uint64_t node;
    uint64_t for_ms; /* the remaining time */
};
#define SET_DOWN_REPLY_ENCODED_MAX 11
#define SET_DOWN_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_down_reply_type;

struct inject_fault_request {
    uint64_t node; /* must be the node that receives the request; it is not forwarded */
    bool has_point;
    struct bytes point; /* a failpoint; absent: only list them */
    bool has_action;
    struct bytes action; /* the action; node/failpoint/failpoint.h lists them */
    bool has_list;
    bool list; /* return all failpoints, not only this one */
};
#define INJECT_FAULT_REQUEST_ENCODED_MAX 141
#define INJECT_FAULT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type inject_fault_request_type;

struct fault_point {
    struct bytes name;
    struct bytes setting;
    uint64_t hits; /* how often it was reached since the node started */
    uint64_t fired; /* how often it was triggered */
    struct bytes may; /* what it can do besides exiting and delaying: pass, error or drop */
    struct bytes what;
};
#define FAULT_POINT_ENCODED_MAX 288
#define FAULT_POINT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type fault_point_type;

struct inject_fault_reply {
    uint64_t node;
    struct fault_point *points; /* 0..256 */
    size_t points_count;
};
#define INJECT_FAULT_REPLY_POINTS_COUNT_MAX 256
#define INJECT_FAULT_REPLY_ENCODED_MAX 73737
#define INJECT_FAULT_REPLY_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct fault_point) + ARENA_ALIGNMENT)
extern const struct codec_type inject_fault_reply_type;

struct health_request {
    uint8_t unused; /* C has no empty struct */
};
#define HEALTH_REQUEST_ENCODED_MAX 1
#define HEALTH_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type health_request_type;

struct health_reply {
    uint64_t status; /* enum health_status */
    uint64_t node;
};
#define HEALTH_REPLY_ENCODED_MAX 7
#define HEALTH_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type health_reply_type;

struct reflect_request {
    uint8_t unused; /* C has no empty struct */
};
#define REFLECT_REQUEST_ENCODED_MAX 1
#define REFLECT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reflect_request_type;

struct reflect_method {
    struct bytes name;
    uint64_t number;
    struct bytes request;
    struct bytes reply;
    struct bytes class;
    struct bytes route;
};
#define REFLECT_METHOD_ENCODED_MAX 291
#define REFLECT_METHOD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reflect_method_type;

struct reflect_reply {
    struct bytes cddl;
    struct reflect_method *methods; /* 0..256 */
    size_t methods_count;
    bool has_more_methods;
    struct reflect_method *more_methods; /* 1..4096; the rest: released clients accept only 256 in `methods` */
    size_t more_methods_count;
};
#define REFLECT_REPLY_METHODS_COUNT_MAX 256
#define REFLECT_REPLY_MORE_METHODS_COUNT_MAX 4096
#define REFLECT_REPLY_ENCODED_MAX 1528591
#define REFLECT_REPLY_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct reflect_method) + ARENA_ALIGNMENT \
    + 4096 * sizeof (struct reflect_method) + ARENA_ALIGNMENT)
extern const struct codec_type reflect_reply_type;

struct outcome_request {
    struct id request_id;
    bool has_principal;
    struct id principal; /* operators may look up another caller's request */
};
#define OUTCOME_REQUEST_ENCODED_MAX 37
#define OUTCOME_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type outcome_request_type;

struct outcome_reply {
    uint64_t state; /* enum outcome_state */
    bool has_status;
    uint64_t status; /* the status of the original reply, if the request was applied */
    bool has_reason;
    struct bytes reason;
    bool has_body;
    struct bytes body; /* absent when the call was call.Outcome itself */
};
#define OUTCOME_REPLY_ENCODED_MAX 65590
#define OUTCOME_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type outcome_reply_type;

/* A name that a caller gives to a request, as HTTP's Idempotency-Key: whoever of his comes with it again learns which request it was. */
struct take_key_request {
    struct id key; /* 16 bytes of a hash of caller and name; they choose the shard */
    uint64_t print; /* of what is asked for */
};
#define TAKE_KEY_REQUEST_ENCODED_MAX 29
#define TAKE_KEY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type take_key_request_type;

struct take_key_reply {
    struct id request; /* that took the key: the id of what is asked for derives from it */
};
#define TAKE_KEY_REPLY_ENCODED_MAX 19
#define TAKE_KEY_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type take_key_reply_type;

#endif
