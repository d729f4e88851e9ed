/* Made by maitred_codegen from schemas/overview.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_OVERVIEW_H
#define MAITRED_SCHEMAS_GENERATED_OVERVIEW_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/cluster.h"

#define OVERVIEW_TEXT_LEN_MAX 400

/* unlinked: alive according to gossip, but not connected; unknown: it has not heard of that node */
enum peer_belief {
    PEER_BELIEF_UNLINKED = 1,
    PEER_BELIEF_SUSPECT = 2,
    PEER_BELIEF_DEAD = 3,
    PEER_BELIEF_LEFT = 4,
    PEER_BELIEF_UNKNOWN = 5,
};
extern const struct codec_enum peer_belief_enum;

/* led: the leader answers; leaderless: a majority of the replicas answers and has no leader; unknown: neither */
enum leadership {
    LEADERSHIP_LED = 1,
    LEADERSHIP_LEADERLESS = 2,
    LEADERSHIP_UNKNOWN = 3,
};
extern const struct codec_enum leadership_enum;

struct overview_doubt {
    uint64_t node;
    uint64_t belief; /* enum peer_belief */
};
#define OVERVIEW_DOUBT_ENCODED_MAX 7
#define OVERVIEW_DOUBT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type overview_doubt_type;

struct overview_node {
    uint64_t node;
    struct bytes endpoint;
    bool answers;
    uint64_t leads;
    uint64_t replicas;
    bool has_doubts;
    struct overview_doubt *doubts; /* 0..256; the nodes that it does not see as alive and connected; absent if it does not answer */
    size_t doubts_count;
    bool has_traffic;
    struct node_traffic traffic;
    bool has_uptime_ms;
    uint64_t uptime_ms;
};
#define OVERVIEW_NODE_DOUBTS_COUNT_MAX 256
#define OVERVIEW_NODE_ENCODED_MAX 1972
#define OVERVIEW_NODE_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct overview_doubt) + ARENA_ALIGNMENT)
extern const struct codec_type overview_node_type;

struct overview_replica {
    uint64_t node;
    bool has_role;
    uint64_t role; /* enum shard_role; as it says itself; absent if it does not answer */
    bool has_phase;
    uint64_t phase; /* enum replica_phase */
    bool has_lag;
    uint64_t lag; /* committed log entries that it lacks; absent if no leader knows */
};
#define OVERVIEW_REPLICA_ENCODED_MAX 15
#define OVERVIEW_REPLICA_ARENA_MAX (UINT64_C (0))
extern const struct codec_type overview_replica_type;

struct overview_shard {
    uint64_t shard;
    uint64_t state; /* enum leadership */
    bool has_leader;
    uint64_t leader; /* in the state unknown: the leader that a follower names */
    uint64_t term;
    struct overview_replica *replicas; /* 0..9 */
    size_t replicas_count;
};
#define OVERVIEW_SHARD_REPLICAS_COUNT_MAX 9
#define OVERVIEW_SHARD_ENCODED_MAX 158
#define OVERVIEW_SHARD_ARENA_MAX (UINT64_C (0) \
    + 9 * sizeof (struct overview_replica) + ARENA_ALIGNMENT)
extern const struct codec_type overview_shard_type;

/* Elections that replaced the same leader at about the same time. */
struct overview_election {
    uint64_t age_ms; /* since the last of them */
    bool has_previous;
    uint64_t previous; /* absent: the replicas had known no leader since they started */
    uint64_t *leaders; /* 0..256 */
    size_t leaders_count;
    uint64_t *shards; /* 0..4097 */
    size_t shards_count;
    bool handover; /* the previous leader asked for them */
    bool has_pause_ms;
    uint64_t pause_ms; /* the longest time for which one of the shards had no leader */
};
#define OVERVIEW_ELECTION_LEADERS_COUNT_MAX 256
#define OVERVIEW_ELECTION_SHARDS_COUNT_MAX 4097
#define OVERVIEW_ELECTION_ENCODED_MAX 13094
#define OVERVIEW_ELECTION_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (uint64_t) + ARENA_ALIGNMENT \
    + 4097 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type overview_election_type;

struct cluster_overview {
    struct bytes summary;
    struct bytes *notes; /* 0..4; what cannot be known at present, and why */
    size_t notes_count;
    struct overview_node *nodes; /* 0..256 */
    size_t nodes_count;
    struct overview_shard *shards; /* 0..4097 */
    size_t shards_count;
    struct overview_election *elections; /* 0..64; newest first */
    size_t elections_count;
    bool elections_omitted; /* there were earlier ones */
    struct cluster_problem *problems; /* 0..2048; according to the node that reaches the most leaders */
    size_t problems_count;
};
#define CLUSTER_OVERVIEW_NOTES_COUNT_MAX 4
#define CLUSTER_OVERVIEW_NODES_COUNT_MAX 256
#define CLUSTER_OVERVIEW_SHARDS_COUNT_MAX 4097
#define CLUSTER_OVERVIEW_ELECTIONS_COUNT_MAX 64
#define CLUSTER_OVERVIEW_PROBLEMS_COUNT_MAX 2048
#define CLUSTER_OVERVIEW_ENCODED_MAX 3542546
#define CLUSTER_OVERVIEW_ARENA_MAX (UINT64_C (0) \
    + 4 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 256 * sizeof (struct overview_node) + ARENA_ALIGNMENT \
    + 256 * OVERVIEW_NODE_ARENA_MAX \
    + 4097 * sizeof (struct overview_shard) + ARENA_ALIGNMENT \
    + 4097 * OVERVIEW_SHARD_ARENA_MAX \
    + 64 * sizeof (struct overview_election) + ARENA_ALIGNMENT \
    + 64 * OVERVIEW_ELECTION_ARENA_MAX \
    + 2048 * sizeof (struct cluster_problem) + ARENA_ALIGNMENT)
extern const struct codec_type cluster_overview_type;

#endif
