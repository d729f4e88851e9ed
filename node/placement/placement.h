/* Who should hold what: the system shard's record of replaced nodes, and the moves that follow from it.
 *
 * Room: node/placement, pure. The record is changed by committed entries of shard 0 alone (services/frame/cluster/cluster.c);
 * every node keeps the last one that it heard of and acts on it. Ownership: records and what they point to belong to the
 * caller; what these functions add lies in the arena given. Thread safety: no shared state.
 * Source: client/manual/contributors/design.md "Placement and identities", R7 to R9, R11, R12, R16.
 *
 * How a node is replaced
 *   cluster.ReplaceNode   placement_begin: the node's folder is retired, all its replicas get new ids (epoch + 1)
 *   a new folder speaks   placement_bind: the number now belongs to that folder (epoch + 1); it learns the record, drops
 *                         what it took for its replicas and makes empty ones under the new ids
 *   every shard's leader  placement_plan, again and again: new replica as a learner -> filled -> joint configuration ->
 *                         old replica out. It looks at the shard's configuration as it is and takes the next step, so
 *                         a crash at any point, of anybody, loses nothing but time
 *   as it goes            placement_note: how far each shard is; the last one ends the replacement
 *   cluster.KeepNode      placement_undo: until a folder is bound no shard has moved, so the old ids and folder can return
 *   cluster.Join          with an invitation that names the node: a new number takes its place, and it has left
 * The members of a shard stand in its own Raft configuration and nowhere else (R16); the record says what they should be.
 *
 * How a node joins or leaves (placement_members.c)
 *   cluster.Join          an invitation is spent, and a number given: the rows of the shards name the newcomer
 *   cluster.RemoveNode    they name others in the place of the one that leaves
 *                         From there on it is as above: a folder is bound, leaders move their shards, a node drops a replica
 *                         once its row names it no more, and the last move ends the change
 *   cluster.KeepNode      takes a removal back: what has not left the node stays, and it gets its share of the rest anew
 *   nobody says anything  a node that most have missed for long leaves as if it were removed (placement_absence.h)
 *
 * A repair comes first
 *   cluster.ReplaceNode   interrupts a join, a removal or a resize (placement_resize.h), and inherits its unfinished moves.
 *                         When they are done, the joining node is a member, and the leaving node may stop
 *   cluster.RemoveNode    interrupts a resize in the same way
 *
 * Invariants
 *   1. next_replica never goes down, and is above every id ever given out: no id is given twice (R12).
 *   2. A number belongs to one folder at most; one that it belonged to is refused from then on, unless that
 *      replacement is cancelled before another folder was bound.
 *   3. One change at a time: a replacement, somebody who joins, somebody who leaves, a resize;
 *      beginning it again is a no-op until a folder came for it.
 *   4. A phase never goes back within a replacement.
 */
#ifndef MAITRED_NODE_PLACEMENT_PLACEMENT_H
#define MAITRED_NODE_PLACEMENT_PLACEMENT_H

#include "schemas/generated/placement.h"
#include "schemas/runtime/arena.h"
#include "schemas/runtime/status.h"

/* Before anything was ever replaced. */
#define PLACEMENT_EPOCH_FIRST 1
#define PLACEMENT_NO_NODE 65535 /* running.node of a resize */
#define PLACEMENT_RETIRED_MAX PLACED_NODE_RETIRED_COUNT_MAX

struct placement placement_none (void);

/* Whether a decoded record can be one of a cluster of that many user shards: what comes from a disk or a peer is asked. */
bool placement_valid (const struct placement *record, uint32_t shard_count);

/* Begins the replacement of request->node, whose optional fields the entry node filled in.
 * OK: the record is changed, or (begun already, invariant 3) as it was. INVALID_ARGUMENT: hosted does not fit the shards.
 * FAILED_PRECONDITION: placement_may_replace says why. RESOURCE_EXHAUSTED: too many nodes, or no ids are left. */
WARN_UNUSED enum status placement_begin (struct placement *record, const struct replace_node_request *request,
    uint32_t shard_count, uint64_t time_ms, struct arena *arena);

/* Gives the number to a folder. OK: done, or it was its already. NOT_FOUND: not that replacement.
 * FAILED_PRECONDITION: another folder has it, or this one was retired. */
WARN_UNUSED enum status placement_bind (
    struct placement *record, uint64_t node, uint64_t first_replica, const struct id *folder);

/* ---- who belongs to the cluster (placement_members.c) */

enum placement_verdict {
    PLACEMENT_FINE,
    PLACEMENT_RUNNING, /* another change is under way */
    PLACEMENT_NOT_INVITED,
    PLACEMENT_INVITATION_USED,
    PLACEMENT_INVITATION_EXPIRED,
    PLACEMENT_TOO_MANY_INVITATIONS,
    PLACEMENT_TOO_MANY_NODES,
    PLACEMENT_ADDRESS_TAKEN,
    PLACEMENT_NO_SUCH_NODE,
    PLACEMENT_TOO_FEW_NODES,
    PLACEMENT_HAS_LEFT,
    PLACEMENT_FOLDER_LOST,
    PLACEMENT_NOT_AWAITED,  /* the node is not waiting for a new folder */
    PLACEMENT_IRREVERSIBLE, /* its replacement cannot be cancelled any more */
    PLACEMENT_BAD_FIRST,    /* what the entry node says of the first placement makes no sense */
    PLACEMENT_LEAVING,      /* the node is being removed, or has been */
    PLACEMENT_BAD_FACTOR,
    PLACEMENT_NEEDS_FIVE,
    PLACEMENT_NODES_DOWN,
    PLACEMENT_TOO_MANY_SHARDS,
    PLACEMENT_NO_GROUPS,
    PLACEMENT_LESS_THAN_A_GROUP,
    PLACEMENT_OUTDATED, /* the request was made from an older record */
    PLACEMENT_NO_IDS,
    PLACEMENT_NO_MEMORY,
};

/* What a caller is told. */
struct placement_objection {
    enum status status;
    const char *reason, *message;
};
const struct placement_objection *placement_objection (enum placement_verdict verdict);

/* The message of a refusal. For PLACEMENT_RUNNING it names the change that is in the way, and how to end it. */
#define PLACEMENT_MESSAGE_BYTES 300
void placement_explain (
    const struct placement *record, enum placement_verdict verdict, char message[PLACEMENT_MESSAGE_BYTES]);

enum placement_verdict placement_may_replace (const struct placement *record, uint64_t node);

/* Each changes the record wholly, or not at all. */
WARN_UNUSED enum placement_verdict placement_invite (
    struct placement *record, const struct invite_request *request, uint64_t time_ms, struct arena *arena);
WARN_UNUSED enum placement_verdict placement_join (struct placement *record, const struct join_request *request,
    uint32_t shard_count, uint64_t time_ms, struct arena *arena);
/* Also takes back a join that is not over. Asked again, it changes nothing. */
WARN_UNUSED enum placement_verdict placement_remove (struct placement *record,
    const struct remove_node_request *request, uint32_t shard_count, uint64_t time_ms, struct arena *arena);

/* Takes back the removal that is under way. Asked again, or of a node that is not leaving, it changes nothing. */
WARN_UNUSED enum placement_verdict placement_keep (struct placement *record, const struct keep_node_request *request,
    uint32_t shard_count, uint64_t time_ms, struct arena *arena);

/* ---- cancelling a replacement (placement_undo.c) */

/* Whether the change that is under way replaces this node, which is a member. */
bool placement_replaces (const struct placement *record, uint64_t node);
/* After placement_begin has turned `before` into `record`: keeps what placement_undo needs. False: no memory. */
WARN_UNUSED bool placement_remember (
    struct placement *record, const struct placement *before, uint32_t shard_count, struct arena *arena);
/* Gives the node its old folder and replica ids back. Pre: placement_replaces. */
WARN_UNUSED enum placement_verdict placement_undo (struct placement *record, uint32_t shard_count, struct arena *arena);

/* No move begins until they are resumed; those that shards are in the middle of are finished. */
void placement_pause (struct placement *record, bool paused);

/* What the removal that is under way means. False: no memory. */
WARN_UNUSED bool placement_removal (const struct placement *record, uint64_t node, uint32_t shard_count,
    struct arena *arena, struct remove_node_reply *reply);

/* Zero: not known, for the record has no rows yet. */
uint64_t placement_member_state (const struct placement *record, uint64_t node);

/* Notes phases; those of another replacement, of shards without a move and earlier ones change nothing. */
void placement_note (struct placement *record, const struct note_moves_request *request, struct arena *arena);

/* ---- questions */

/* Whether the change that is under way adds or drops replicas, and concerns no single node. */
bool placement_resizes (const struct placement *record);

/* Whether it is a recovery (placement_recover.h), for which placement_resizes holds too. */
bool placement_recovers (const struct placement *record);

/* The replicas from this id on may still be empty. Pre: has_running. */
uint64_t placement_first_unfilled (const struct placement *record);

/* NULL: the node was never replaced. */
const struct placed_node *placement_node (const struct placement *record, uint64_t node);

/* The id of the node's replica of the shard; 0: that of the first placement. */
uint64_t placement_replica (const struct placement *record, uint64_t node, uint32_t shard);

enum placement_folder {
    PLACEMENT_FOLDER_UNSAID,  /* never replaced: the first folder that spoke for the number has it */
    PLACEMENT_FOLDER_OWNER,   /* the number belongs to it */
    PLACEMENT_FOLDER_AWAITED, /* a new one, while a new one is waited for */
    PLACEMENT_FOLDER_REFUSED, /* retired, or the number has another */
};

enum placement_folder placement_folder_of (const struct placement *record, uint64_t node, const struct id *folder);

/* The phase of the shard's move; PLACEMENT_PHASE_NONE: nothing of it moves. */
enum placement_phase placement_phase_of (const struct placement *record, uint32_t shard);

/* Which change the shard's leader has to carry out now, by an id (no two have the same): the folder has come, and the shard's
 * move is not done. 0: none. With rows there always is one: members that are not those of the row are put right. */
uint64_t placement_moves_for (const struct placement *record, uint32_t shard);

/* Whether the change that is under way still has to do something there. */
bool placement_moves (const struct placement *record, uint32_t shard);

/* Moves of the running replacement, and how many of them are done. */
void placement_count (const struct placement *record, uint32_t *moves, uint32_t *done);

/* Asserts the invariants that one record can show. */
void placement_check (const struct placement *record, uint32_t shard_count);

#endif
