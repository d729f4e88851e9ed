/* Made by maitred_codegen from schemas/placement.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_PLACEMENT_H
#define MAITRED_SCHEMAS_GENERATED_PLACEMENT_H

#include "schemas/runtime/codec.h"


enum placement_phase {
    PLACEMENT_PHASE_NONE = 0,
    PLACEMENT_PHASE_WAITING = 1,
    PLACEMENT_PHASE_FILLING = 2,
    PLACEMENT_PHASE_JOINING = 3,
    PLACEMENT_PHASE_DONE = 4,
};
extern const struct codec_enum placement_phase_enum;

enum standing {
    STANDING_JOINING = 1,
    STANDING_MEMBER = 2,
    STANDING_LEAVING = 3,
    STANDING_LEFT = 4,
};
extern const struct codec_enum standing_enum;

struct placed_node {
    uint64_t node;
    uint64_t first_replica; /* of shard 0; that of shard S is first_replica + S */
    bool has_folder;
    struct id folder; /* the data folder that the number belongs to; absent: the next new one */
    struct id *retired; /* 0..8; folders that it belonged to, the newest last */
    size_t retired_count;
};
#define PLACED_NODE_RETIRED_COUNT_MAX 8
#define PLACED_NODE_ENCODED_MAX 171
#define PLACED_NODE_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type placed_node_type;

/* What a node had before its replacement began, so that the replacement can be cancelled. */
struct replaced_state {
    bool has_first_replica;
    uint64_t first_replica; /* of its placed-node; absent if it had none */
    bool has_folder;
    struct id folder; /* of its placed-node */
    bool has_replicas;
    struct bytes replicas; /* with rows: 32 bits for each shard, the id as the row stored it */
};
#define REPLACED_STATE_ENCODED_MAX 16421
#define REPLACED_STATE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type replaced_state_type;

/* The moves that are under way: each shard's leader carries out its own, and notes here how far it came. */
struct replacement {
    uint64_t node; /* 65535: no node, the number of replicas changes */
    uint64_t first_replica;
    struct bytes phases; /* placement-phase of each shard; none: the node has no replica of it */
    uint64_t since_ms;
    bool has_ended;
    bool ended; /* the node that leaves needs nobody to answer it any more */
    bool has_automatic;
    bool automatic; /* nobody heard of it for too long: it may stay if it comes back */
    bool has_before;
    struct replaced_state before; /* only of a replacement that interrupted no other change */
    bool has_inherited;
    uint64_t inherited; /* it also makes the moves of an interrupted change, whose ids begin here */
};
#define REPLACEMENT_ENCODED_MAX 20566
#define REPLACEMENT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type replacement_type;

struct placed_member {
    uint64_t node; /* from 1 on, without gaps: no number is given twice */
    uint64_t state; /* enum standing */
    struct bytes client_endpoint;
    struct bytes peer_endpoint;
    struct bytes gossip_endpoint;
    bool has_zone;
    struct bytes zone;
    bool has_public_key;
    struct bytes public_key; /* absent without CURVE */
};
#define PLACED_MEMBER_ENCODED_MAX 373
#define PLACED_MEMBER_ARENA_MAX (UINT64_C (0))
extern const struct codec_type placed_member_type;

/* To whoever knows the secret of which this is the hash a node number is given, once. */
struct invitation {
    struct id hash;
    uint64_t expires_ms;
    bool has_node;
    uint64_t node; /* who has used it */
    bool has_replaces;
    uint64_t replaces; /* the lost node whose place the new one takes */
};
#define INVITATION_ENCODED_MAX 37
#define INVITATION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invitation_type;

struct placement {
    uint64_t epoch; /* grows with every change of what is in `nodes` */
    uint64_t next_replica; /* every id from here on is unused */
    struct placed_node *nodes; /* 0..256; those that were ever replaced, ascending */
    size_t nodes_count;
    bool has_running;
    struct replacement running;
    bool has_origin;
    uint64_t origin; /* where the ids of the first placement begin, if not at 1: in a cluster made */
    bool has_members;
    struct placed_member *members; /* 1..255 */
    size_t members_count;
    bool has_rows;
    struct bytes rows;
    bool has_invitations;
    struct invitation *invitations; /* 1..16; the newest last */
    size_t invitations_count;
    bool has_paused;
    bool paused; /* no move begins */
    bool has_replication;
    uint64_t replication; /* the replication factor; absent: as many as a row has room for */
};
#define PLACEMENT_NODES_COUNT_MAX 256
#define PLACEMENT_MEMBERS_COUNT_MAX 255
#define PLACEMENT_INVITATIONS_COUNT_MAX 16
#define PLACEMENT_ENCODED_MAX 260101
#define PLACEMENT_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct placed_node) + ARENA_ALIGNMENT \
    + 256 * PLACED_NODE_ARENA_MAX \
    + 255 * sizeof (struct placed_member) + ARENA_ALIGNMENT \
    + 16 * sizeof (struct invitation) + ARENA_ALIGNMENT)
extern const struct codec_type placement_type;

/* files/map of a data folder: the last committed placement that this node has heard of. */
struct placement_file {
    bool founded; /* this node's replicas by it were made: one that is missing now is lost */
    struct placement placement;
    bool has_made;
    uint64_t made; /* with rows: replicas of this node from this id on may not be made yet */
};
#define PLACEMENT_FILE_ENCODED_MAX 260115
#define PLACEMENT_FILE_ARENA_MAX (UINT64_C (0) \
    + 1 * PLACEMENT_ARENA_MAX)
extern const struct codec_type placement_file_type;

/* The entry node adds what the system shard cannot know: where the first placement put replicas, and the known folder. */
struct replace_node_request {
    uint64_t node;
    bool has_known_folder;
    struct id known_folder; /* filled in by the entry node, as are the next two */
    bool has_first_free;
    uint64_t first_free; /* above every replica id of the first placement */
    bool has_hosted;
    struct bytes hosted; /* a byte a shard: 1 where the node has a replica */
};
#define REPLACE_NODE_REQUEST_ENCODED_MAX 4134
#define REPLACE_NODE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type replace_node_request_type;

struct replace_node_reply {
    uint64_t node;
    uint64_t epoch;
    uint64_t first_replica;
    uint64_t moves; /* shards of which it gets a new replica */
};
#define REPLACE_NODE_REPLY_ENCODED_MAX 29
#define REPLACE_NODE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type replace_node_reply_type;

/* The system shard's leader binds the number to the first folder that speaks for it and is not retired. */
struct bind_folder_request {
    uint64_t node;
    uint64_t first_replica; /* of which replacement */
    struct id folder;
};
#define BIND_FOLDER_REQUEST_ENCODED_MAX 33
#define BIND_FOLDER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type bind_folder_request_type;

struct bind_folder_reply {
    uint64_t epoch;
};
#define BIND_FOLDER_REPLY_ENCODED_MAX 11
#define BIND_FOLDER_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type bind_folder_reply_type;

struct placement_move {
    uint64_t shard;
    uint64_t phase; /* enum placement_phase */
};
#define PLACEMENT_MOVE_ENCODED_MAX 7
#define PLACEMENT_MOVE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type placement_move_type;

struct note_moves_request {
    uint64_t node;
    uint64_t first_replica; /* of which replacement; those of another change nothing */
    struct placement_move *moves; /* 1..256 */
    size_t moves_count;
    bool has_ended;
    bool ended; /* the node that leaves has ended, or cannot be reached any more */
};
#define NOTE_MOVES_REQUEST_MOVES_COUNT_MAX 256
#define NOTE_MOVES_REQUEST_ENCODED_MAX 1813
#define NOTE_MOVES_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct placement_move) + ARENA_ALIGNMENT)
extern const struct codec_type note_moves_request_type;

struct note_moves_reply {
    uint64_t left; /* moves that are not done */
};
#define NOTE_MOVES_REPLY_ENCODED_MAX 5
#define NOTE_MOVES_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type note_moves_reply_type;

/* The entry node adds it while the record has no rows: what the written configuration says. */
struct first_placement {
    struct placed_member *members; /* 1..255 */
    size_t members_count;
    uint64_t replication; /* that is wanted */
    struct bytes nodes; /* who holds each replica, shard by shard, a byte each */
};
#define FIRST_PLACEMENT_MEMBERS_COUNT_MAX 255
#define FIRST_PLACEMENT_ENCODED_MAX 123804
#define FIRST_PLACEMENT_ARENA_MAX (UINT64_C (0) \
    + 255 * sizeof (struct placed_member) + ARENA_ALIGNMENT)
extern const struct codec_type first_placement_type;

struct invite_request {
    struct id hash; /* of a secret that only the one who is invited gets */
    uint64_t for_ms; /* how long it can be used */
    bool has_replaces;
    uint64_t replaces; /* the new node takes the place of this one, whose replacement must be waiting */
};
#define INVITE_REQUEST_ENCODED_MAX 30
#define INVITE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invite_request_type;

struct invite_reply {
    uint64_t expires_ms;
};
#define INVITE_REPLY_ENCODED_MAX 11
#define INVITE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invite_reply_type;

struct join_request {
    bool has_secret;
    struct id secret; /* of the invitation */
    bool has_hash;
    struct id hash; /* by the entry node, in place of it, as the next */
    bool has_first;
    struct first_placement first;
    struct bytes client_endpoint;
    struct bytes peer_endpoint;
    struct bytes gossip_endpoint;
    bool has_zone;
    struct bytes zone;
    struct bytes public_key;
};
#define JOIN_REQUEST_ENCODED_MAX 124209
#define JOIN_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 1 * FIRST_PLACEMENT_ARENA_MAX)
extern const struct codec_type join_request_type;

struct join_reply {
    uint64_t node;
    uint64_t moves; /* shards of which it gets a replica */
    bool has_cluster;
    struct id cluster; /* by the entry node, as the next */
    bool has_shards;
    uint64_t shards;
    bool has_replication;
    uint64_t replication;
    bool has_members;
    struct placed_member *members; /* 1..255 */
    size_t members_count;
    bool has_cluster_secret;
    struct bytes cluster_secret; /* sealed for that key: */
    bool has_public_key;
    struct bytes public_key;
    bool has_bytes;
    uint64_t bytes; /* by the entry node: about how much it gets */
};
#define JOIN_REPLY_MEMBERS_COUNT_MAX 255
#define JOIN_REPLY_ENCODED_MAX 95358
#define JOIN_REPLY_ARENA_MAX (UINT64_C (0) \
    + 255 * sizeof (struct placed_member) + ARENA_ALIGNMENT)
extern const struct codec_type join_reply_type;

struct remove_node_request {
    uint64_t node;
    bool has_dry_run;
    bool dry_run; /* only says what would happen */
    bool has_known_folder;
    struct id known_folder; /* filled in by the entry node, as is the next */
    bool has_first;
    struct first_placement first;
    bool has_automatic;
    bool automatic; /* by the nodes themselves */
    bool has_down;
    uint64_t *down; /* 1..255; by the entry node: other nodes that are down */
    size_t down_count;
};
#define REMOVE_NODE_REQUEST_DOWN_COUNT_MAX 255
#define REMOVE_NODE_REQUEST_ENCODED_MAX 124600
#define REMOVE_NODE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 1 * FIRST_PLACEMENT_ARENA_MAX \
    + 255 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type remove_node_request_type;

struct remove_node_reply {
    uint64_t node;
    uint64_t moves; /* shards of which others get its replica */
    uint64_t first_replica; /* names the change; 0 in a dry run */
    uint64_t *takers; /* 0..255 */
    size_t takers_count;
    bool has_bytes;
    uint64_t bytes; /* by the entry node: about how much that is */
    bool has_spare;
    uint64_t spare; /* so many nodes, whichever, may fail when it is over */
    bool has_ends_zone_protection;
    bool ends_zone_protection; /* in a dry run: any one zone may fail now, but not afterwards */
};
#define REMOVE_NODE_REPLY_TAKERS_COUNT_MAX 255
#define REMOVE_NODE_REPLY_ENCODED_MAX 801
#define REMOVE_NODE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 255 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type remove_node_reply_type;

struct set_replication_request {
    bool has_replication;
    uint64_t replication; /* 3 or 5; absent: the next step towards the present factor */
    bool has_dry_run;
    bool dry_run; /* only says what would happen */
    bool has_first;
    struct first_placement first; /* filled in by the entry node, as is the next */
    bool has_down;
    uint64_t *down; /* 1..255 */
    size_t down_count;
};
#define SET_REPLICATION_REQUEST_DOWN_COUNT_MAX 255
#define SET_REPLICATION_REQUEST_ENCODED_MAX 124578
#define SET_REPLICATION_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 1 * FIRST_PLACEMENT_ARENA_MAX \
    + 255 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type set_replication_request_type;

struct set_replication_reply {
    uint64_t replication;
    uint64_t moves; /* replicas that are still to be added or dropped */
    uint64_t epoch; /* of the placement that has this factor */
    bool has_ends_zone_protection;
    bool ends_zone_protection; /* in a dry run: any one zone may fail now, but not afterwards */
};
#define SET_REPLICATION_REPLY_ENCODED_MAX 25
#define SET_REPLICATION_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_replication_reply_type;

/* Cancels a removal that is not over, or a replacement for which no new data folder has come yet. */
struct keep_node_request {
    uint64_t node;
    bool has_automatic;
    bool automatic; /* by the nodes themselves: only what they began themselves */
};
#define KEEP_NODE_REQUEST_ENCODED_MAX 6
#define KEEP_NODE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type keep_node_request_type;

struct keep_node_reply {
    uint64_t node;
    uint64_t moves; /* shards that it takes its part in again; 0: it was not leaving */
    bool has_restored;
    bool restored; /* its replacement was cancelled: its old data folder counts again */
};
#define KEEP_NODE_REPLY_ENCODED_MAX 12
#define KEEP_NODE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type keep_node_reply_type;

struct pause_moves_request {
    bool has_resume;
    bool resume; /* they go on */
};
#define PAUSE_MOVES_REQUEST_ENCODED_MAX 3
#define PAUSE_MOVES_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pause_moves_request_type;

struct pause_moves_reply {
    bool paused;
};
#define PAUSE_MOVES_REPLY_ENCODED_MAX 3
#define PAUSE_MOVES_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type pause_moves_reply_type;

struct placement_request {
    uint8_t unused; /* C has no empty struct */
};
#define PLACEMENT_REQUEST_ENCODED_MAX 1
#define PLACEMENT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type placement_request_type;

struct placement_reply {
    struct placement placement;
    bool has_cluster_version;
    uint64_t cluster_version; /* in force */
};
#define PLACEMENT_REPLY_ENCODED_MAX 260107
#define PLACEMENT_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * PLACEMENT_ARENA_MAX)
extern const struct codec_type placement_reply_type;

/* What running nodes send to a node with a new data folder, whose own files may be outdated (node/members/introduction.h). */
struct introduction {
    struct id cluster;
    uint64_t node; /* the receiver */
    uint64_t change; /* the first replica id of its join or replacement */
    uint64_t cluster_version;
    struct placed_member *members; /* 1..255 */
    size_t members_count;
    bool has_keyring;
    struct bytes keyring; /* the encoded record of keys, if any key was ever changed */
};
#define INTRODUCTION_MEMBERS_COUNT_MAX 255
#define INTRODUCTION_ENCODED_MAX 115158
#define INTRODUCTION_ARENA_MAX (UINT64_C (0) \
    + 255 * sizeof (struct placed_member) + ARENA_ALIGNMENT)
extern const struct codec_type introduction_type;

struct introduction_reply {
    bool has_key;
    struct bytes key; /* a new public key, because the node's rotated key was lost with its folder */
    bool has_signature;
    struct bytes signature; /* by the cluster key, over the node, the change and that key */
};
#define INTRODUCTION_REPLY_ENCODED_MAX 103
#define INTRODUCTION_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type introduction_reply_type;

struct invitation_node {
    struct bytes endpoint;
    bool has_public_key;
    struct bytes public_key;
};
#define INVITATION_NODE_ENCODED_MAX 143
#define INVITATION_NODE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invitation_node_type;

/* What maitre node invite prints: "mj1." and this in base64url, four bytes of its checksum behind it. */
struct invitation_text {
    struct id secret;
    struct id cluster;
    struct invitation_node *nodes; /* 1..3; that can be asked */
    size_t nodes_count;
    bool has_client_secret;
    struct bytes client_secret; /* the clients' key in Z85, with CURVE */
};
#define INVITATION_TEXT_NODES_COUNT_MAX 3
#define INVITATION_TEXT_ENCODED_MAX 511
#define INVITATION_TEXT_ARENA_MAX (UINT64_C (0) \
    + 3 * sizeof (struct invitation_node) + ARENA_ALIGNMENT)
extern const struct codec_type invitation_text_type;

#endif
