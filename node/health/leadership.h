/* The one rule for which replica of a shard should lead.
 *
 * Module: node/health, pure. Thread safety: no shared state.
 *
 * Voters are compared by their obstacle, then by their delay, then by their broken links, and last by the rank that the
 * placement gives them.
 *
 * Invariants
 *   1. A leader hands over only to a voter that is clearly better, or to the preferred one if that is about as good as the
 *      best. So equally bad nodes keep what they lead, and no two handovers undo each other.
 *   2. All inputs are hints. A handover is always safe, so a wrong one costs only time.
 */
#ifndef MAITRED_NODE_HEALTH_LEADERSHIP_H
#define MAITRED_NODE_HEALTH_LEADERSHIP_H

#include <stddef.h>
#include <stdint.h>

#define LEADERSHIP_NODES_MAX 255
#define LEADERSHIP_NOISE_MS 10 /* a delay up to this is as good as none */

/* In ascending order of weight. */
enum leadership_obstacle {
    LEADERSHIP_NO_OBSTACLE,
    LEADERSHIP_DISK_FULL, /* it can still serve reads */
    LEADERSHIP_CUT_OFF,   /* the shard lacks room, and it does not reach a replica that may have some */
    LEADERSHIP_WITHDRAWN, /* it is switched down, or reports that it is stopping */
    LEADERSHIP_UNABLE,    /* the leader itself is about to stop serving, so any other voter is better */
};

struct leadership_node {
    enum leadership_obstacle obstacle;
    uint32_t sync_ms, network_ms; /* their sum is its delay */
    uint32_t broken_links;        /* to nodes that are running */
    uint32_t far_end;             /* of the first of them */
    bool is_full, is_unreachable;
    bool is_silent;  /* gossip does not take it for alive */
    bool has_left;   /* it was removed, or is forbidden */
    bool disk_hangs; /* the present sync takes much longer than its usual ones; known only of the own node */
};

/* What still holds of a node that has stopped reporting. */
struct leadership_node leadership_disk_of (const struct leadership_node *node);

/* What a node knows of all nodes. All zeros means that nothing is wrong. */
struct leadership_view {
    struct leadership_node nodes[LEADERSHIP_NODES_MAX + 1]; /* by number */
    bool has_trouble;                                       /* some node is worse than a sound one */
};

/* A voter to which Raft could hand the leadership now. */
struct leadership_candidate {
    uint64_t replica;
    const struct leadership_node *node;
    uint8_t rank;
    uint64_t lag; /* entries that it has yet to store or apply; 0 if it keeps up */
};

enum leadership_reason {
    LEADERSHIP_STAYS,
    LEADERSHIP_PREFERRED, /* the placement wants the successor to lead */
    LEADERSHIP_BETTER,    /* the leader hands over if this lasts */
    LEADERSHIP_URGENT,    /* it hands over at once */
};

struct leadership_choice {
    enum leadership_reason reason;
    const struct leadership_candidate *successor; /* NULL if the leader stays */
};

struct leadership_choice leadership_choose (
    const struct leadership_node *leader, const struct leadership_candidate *candidates, size_t count);

/* Whether a delay is about as short as the shortest one. */
bool leadership_is_quick (uint64_t delay_ms, uint64_t least_ms);
bool leadership_is_troubled (const struct leadership_node *node);

#endif
