/* Who the cluster's members are, and where replicas belong: gossip, the folders behind node numbers, the record of replaced nodes.
 *
 * Room: node/members, not pure. It may touch node/core and node/calls, and what it decides by: node/gossip, node/placement.
 * Who calls it: node/engine in each turn, node/upkeep when a node starts or is made from a backup.
 * Thread safety: the reactor's thread alone.
 */
#ifndef MAITRED_NODE_MEMBERS_MEMBERSHIP_H
#define MAITRED_NODE_MEMBERS_MEMBERSHIP_H

#include "node/calls/calls.h"
#include "node/gossip/gossip.h"
#include "node/health/health.h"
#include "node/keyring/keyring.h"
#include "node/placement/placement.h"

/* Files of the data folder that saved_view.c reads as well. */
#define MEMBERS_MAP_FILE "map"
#define MEMBERS_KEYRING_FILE "keyring"
#define MEMBERS_SECRETS_FILE "secrets" /* a ring: node/identity/identity.h */
#define MEMBERS_NEW_FILE "new"         /* not empty: new_folder.c is still waiting */

struct peer_state {
    struct id uuid;                      /* bound at first contact, kept on disk; zero: never met */
    struct id told;                      /* the last folder that is none of its; told so whenever there is a link */
    bool awaited;                        /* ... and may become this node's: a replacement waits for a new folder */
    struct id seen;                      /* ... namely this one */
    uint64_t told_ms;                    /* when it was last told so */
    uint64_t sought_until_ms;            /* a removed node is looked for until then, to be told */
    uint64_t denied_since_ms, denied_ms; /* when it first and last said that of this node; 0: never */
    uint64_t dialled_ms;                 /* when it was last looked for at another address, or reached */
    bool elsewhere;                      /* at that which it has told itself */
};

/* The record of replaced nodes (node/placement), and what this node does about it. */
struct placement_state {
    struct placement record; /* its arrays in memory[half] */
    uint8_t *memory[2];
    bool half;
    bool on_disk;    /* there is files/map */
    bool pinned;     /* files/shape says so */
    bool founded;    /* this node's replicas by the record were made */
    uint64_t made;   /* with rows: but for those from this id on, which may not be */
    bool settling;   /* replicas are to be made or dropped (upkeep/settle.c) */
    uint64_t ticket; /* of the file writer, for files/map */
    uint64_t seen;   /* checksum of what the own replica of shard 0 last said */
    bool asking;     /* the leader of shard 0, in a call of this node's own */
    uint64_t asked_ms;
    uint32_t asked_count, ask_node;
    uint64_t foreign_ms; /* when it was last said that the others are not of this cluster */
    bool telling;        /* the system shard: a folder, or phases */
    uint64_t told_ms;
};

/* What the log holds of this node's replicas, for placement_record_found. */
struct held_replica {
    uint32_t shard;
    uint64_t replica;
    bool lost; /* its log is broken */
};
struct held_replicas {
    const uint64_t *own; /* by shard: the id that the map gives to this node, 0: the log does not hold it */
    const struct held_replica *others;
    size_t others_count;
};

/* The record of keys (node/keyring), and what this node itself holds. */
struct keyring_state {
    struct keyring record; /* its arrays in memory[half] */
    uint8_t *memory[2];
    bool half;
    uint64_t seen;   /* checksum of what the own replica of shard 0 last said */
    uint64_t ticket; /* of the file writer, for the record and the secrets */
    bool asking;     /* another node */
    uint64_t asked_ms;
    uint32_t asked_count, ask_node;
    bool telling; /* the system shard, of a step of this node's own */
    uint64_t told_ms;
    uint64_t client_call;               /* that waits for a change; 0: none */
    bool waits_for_disk;                /* that call, until the fresh secret is written */
    struct curve_keys next;             /* the pair that this node goes over to; empty: none */
    uint64_t heard_ms;                  /* since when the record has it */
    uint8_t fresh[IDENTITY_RING_BYTES]; /* of a secret made here; zero: none */
    uint64_t fresh_signs;               /* the secret that signed when it was made; 0: made before this start */
    bool confirming, confirmed;         /* keyring_confirm */
    /* By node - 1: the key of nodes.conf, whatever the record has changed since; "" for nodes that it does not list. */
    char listed[CLUSTER_NODES_MAX][CURVE_KEY_TEXT_LEN + 1];
};

/* The wait for the system shard after a start (catch_up.c). */
struct catch_up {
    uint64_t begun_ms;
    uint64_t unreached_ms; /* when no majority of that shard was last in reach */
};

/* A data folder that has not been in contact with the system shard yet (new_folder.c). */
struct new_folder {
    bool waiting;
    bool accepts_introductions;
};

/* This node's connection to a node that is joining or being replaced (introduction_send.c). */
struct introducer {
    void *socket;    /* a zsock_t; NULL: none */
    uint64_t change; /* that it was opened for */
    uint64_t heard_ms, sent_ms;
    uint32_t attempts;
};

/* What this node has seen of the change that is under way. */
struct move_watch {
    uint64_t change; /* its first replica id */
    uint64_t looked_ms, since_ms;
    uint64_t replica_bytes; /* 0: not known yet */
    uint32_t done_before;
    uint64_t missed_ms; /* when it was last looked for who is missing */
};

/* What is known of another life of this data folder (twin.c). Each number is 0 until one was heard. */
struct twin {
    bool has_moved;        /* the folder last served at another address */
    bool reached;          /* a frame from another node has arrived in this life */
    uint64_t contact_ms;   /* when the first gossip did */
    uint64_t heard;        /* the highest number */
    uint64_t heard_ms;     /* when the last one came */
    uint64_t later;        /* that of the last later life that was reported */
    uint64_t answer;       /* the last answer of an earlier life */
    uint64_t outlived;     /* the answer after which that life fell silent */
    uint64_t answered_ms;  /* since when its answers have kept coming */
    uint64_t first_events; /* one more than its shards had when it began to serve; 0: not counted yet */
};

/* Why a node may not stop now. All zeros: it may. */
struct stop_obstacle {
    uint32_t node;       /* that must recover first */
    const char *until;   /* as in struct health_handicap */
    bool lacks_replicas; /* a shard needs the node however sound the others are */
};

struct membership {
    struct core *core;
    struct calls *calls;
    struct gossip *gossip;
    struct gossip_effects *gossip_effects;
    uint64_t gossip_next_ms, gossip_joined_ms;
    uint32_t gossip_joins;
    uint64_t wall_base_ms, wall_checked_ms;
    struct twin twin;
    struct recovery_call *recovery;                             /* NULL: no cluster.Recover is under way here */
    struct stop_obstacle stop_obstacles[CLUSTER_NODES_MAX + 1]; /* as of the last diagnosis */
    uint64_t suspended_ms, woke_ms; /* the machine was suspended, in all; end of the last time */
    uint64_t watched_ms;            /* when that was last checked */
    uint64_t watched_wall_ms;       /* the time of day then: by the members' clocks, or else by its own */
    uint64_t recalled_ms;           /* when the others were last told of the own log, and what they told was kept */
    struct peer_state peers[CLUSTER_NODES_MAX + 1];
    uint64_t heard[STORE_HEARD_MAX]; /* as of the start: the last turns that other folders told of their logs */
    struct placement_state placement;
    struct keyring_state keyring;
    struct catch_up catch_up;
    struct new_folder new_folder;
    struct introducer introducer;
    bool in;               /* what this node has to say about joining is said */
    struct lookup *lookup; /* whereabouts.c; NULL: no name was ever looked up */
    struct move_watch moves;
    uint64_t resize_checked_ms, resize_counted_epoch;
    uint32_t resize_left; /* at that epoch, once its change had ended */
    uint64_t progress_ms;
    uint32_t progress_done;
    uint64_t moved_ms;     /* when nothing was in the way, or that was last said */
    uint64_t upgrade_word; /* count of the operator's words on the upgrade (gossip.h): odd: it is held */
};

/* first_placement.c */
/* The map of the written configuration alone, and the members that a shard's group is founded with by the map. */
bool first_placement_build (struct core *core, struct node_error *error);
uint64_t first_placement_replica (const struct core *core, uint32_t shard, uint32_t position);
void first_placement_members (const struct core *core, uint32_t shard, struct raft_configuration *members);

/* gossip_driver.c */
WARN_UNUSED bool gossip_driver_open (struct membership *membership, struct node_error *error);
void gossip_driver_drain (struct membership *membership);
void gossip_driver_tick (struct membership *membership);
void gossip_driver_hint_again (struct membership *membership); /* who leads what, after the map has changed */
void gossip_driver_link_down (struct membership *membership, uint32_t node);
void gossip_driver_forget_replaced (struct membership *membership); /* dead folders that the record has given up */
void gossip_driver_announce (struct membership *membership, uint64_t version);
void gossip_driver_leave (struct membership *membership);
void gossip_driver_join (struct membership *membership);

/* roster.c */
void roster_take (struct membership *membership); /* the record has changed */
/* Adds those of the members that `nodes` lacks, and notes who has left. Pre: they are numbered from 1 without gaps. */
void roster_extend (struct cluster_nodes *nodes, bool curve, const struct placed_member *members, size_t count);
/* The first `count` nodes as this one knows them now, in the core's arena. */
struct placed_member *roster_describe (struct core *core, uint32_t count);
/* Dials whom it does not dial yet, and hangs up on those who left. False: error tells. */
WARN_UNUSED bool roster_dial (struct membership *membership, struct node_error *error);
void roster_dial_left (struct membership *membership, uint32_t node); /* to tell one so that does not know it */
uint32_t roster_count (const struct core *core);                      /* without those who left */
/* Whether a member is neither connected nor alive by gossip, or runs with a folder that is not its own. */
bool roster_is_down (const struct membership *membership, uint32_t node);
/* Those members, apart from `except`, in the core's arena. */
uint64_t *roster_down (const struct membership *membership, uint64_t except, size_t *count);
/* The keys that count of it, and how many: none where they are forbidden. */
size_t roster_keys (const struct cluster_member *member, uint8_t keys[TRANSPORT_KEYS_MAX][CURVE_KEY_BYTES]);

/* suspension.c: once a turn, before anything of it is done */
void suspension_watch (struct membership *membership);

/* peer_identity.c */
void peer_identity_bind (struct membership *membership, uint32_t node, const struct id *uuid);
void peer_identity_rumour (
    struct membership *membership, uint32_t node, const struct id *uuid, bool alive); /* by gossip */
void peer_identity_unlinked (struct membership *membership, uint32_t node);
void peer_identity_notice (
    struct membership *membership, uint32_t node, struct bytes item); /* of whom that node knows */
void peer_identity_tick (struct membership *membership);              /* about ten times a second */
bool peer_identity_load (struct membership *membership, struct node_error *error);
void peer_identity_judge (struct membership *membership); /* the record of replaced nodes has changed */

/* placement_record.c */
/* The node that is giving up its replica of the shard; 0: none. */
uint32_t placement_record_leaving (const struct membership *membership, uint32_t shard);
bool placement_record_load (struct membership *membership, struct node_error *error);
void placement_record_close (struct membership *membership);
/* Puts the record in force over the map of the written configuration. */
void placement_record_overlay (struct membership *membership);
/* Writes files/map, with core->page. INTERNAL: the disk refuses. */
WARN_UNUSED enum status placement_record_save (
    struct core *core, const struct placement *record, bool founded, uint64_t made);
/* The members that the shard should have. */
void placement_record_members (const struct membership *membership, uint32_t shard, struct raft_configuration *members);
/* A replica that waits to be filled, in the turn. */
WARN_UNUSED enum status placement_record_make (struct store_turn *turn, uint32_t shard, uint64_t replica);
/* All replicas that the record gives to this node are made. */
void placement_record_settled (struct membership *membership);
/* After a record gave this node new replicas: makes them, empty, and drops its old ones. False: error tells. */
bool placement_record_found (struct membership *membership, const struct held_replicas *held, struct node_error *error);
void placement_record_take (struct membership *membership, struct bytes record);
/* To a node that asks where shard 0 is not led: the record that this one goes by. False: go on as with any call. */
bool placement_record_tell (struct membership *membership, struct call *call);
/* The system shard's state may have changed: before anybody is answered, who starts at once may be the replaced one. */
void placement_record_applied (struct membership *membership);
void placement_record_tick (struct membership *membership); /* about ten times a second, as the next */

/* replacement.c */
void replacement_tick (struct membership *membership);
/* A call of this node's own to the system shard, as its cluster, for that listens to admins alone; one at a time
 * (placement.telling). False: there is no room for it now. */
bool replacement_tell (struct membership *membership, uint32_t number, const void *request);
/* cluster.ReplaceNode of a client: checked here, completed and sent to the system shard. */
void replacement_start (struct membership *membership, struct call *call, struct bytes body, uint32_t hops);

/* joining.c */
/* cluster.Join, RemoveNode and KeepNode of a client: checked or completed here, and sent to the system shard. */
void joining_start (struct membership *membership, struct call *call, struct bytes body, uint32_t hops);
void joining_remove (struct membership *membership, struct call *call, struct bytes body, uint32_t hops);
void joining_keep (struct membership *membership, struct call *call, struct bytes body, uint32_t hops);
/* What the newcomer needs besides: the other nodes, and the cluster's secret, sealed for it. False: the reply does not read. */
WARN_UNUSED bool joining_finish (struct membership *membership, struct route_answer *answer);
/* About how much a removal moves. False: as above. */
WARN_UNUSED bool joining_removed (struct membership *membership, struct route_answer *answer);

/* As joining_remove, of a node that is missed for too long. */
void joining_give_up (struct membership *membership, uint32_t node);

/* What the written configuration says, in the core's arena. Pre: the record has no rows. */
struct first_placement joining_first_placement (struct membership *membership);
/* False after refusing the call: this node was invited, and has not heard from the others yet. */
bool joining_knows_cluster (struct membership *membership, struct call *call);
void joining_refuse (struct membership *membership, struct call *call, enum placement_verdict verdict);

/* resize.c */
/* cluster.SetReplication of a client: checked and completed here, and sent to the system shard. */
void resize_start (struct membership *membership, struct call *call, struct bytes body, uint32_t hops);
void resize_tick (struct membership *membership); /* about ten times a second */
uint32_t resize_factor (const struct membership *membership);
/* Sets `replication` and `resizing`, in the core's arena. */
void resize_fill_status (const struct membership *membership, struct status_reply *reply);

/* absence.c */
void absence_tick (struct membership *membership); /* about ten times a second */

/* keyring_driver.c */
/* What the folder knows, before sockets are opened: the own key may be another than that of the files. False: error tells. */
bool keyring_load (struct membership *membership, struct node_error *error);
void keyring_close (struct membership *membership);
/* Puts the record in force over the keys of the written configuration. */
void keyring_overlay (struct membership *membership);
void keyring_overlay_nodes (struct cluster_nodes *nodes, const struct keyring *record, uint32_t own_node);
/* An encoded record from another node: saved and put in force if it is newer. */
void keyring_take (struct membership *membership, struct bytes bytes);
/* Asks the system shard's leader for its record, until keyring.confirmed is set. */
void keyring_confirm (struct membership *membership);
/* cluster.Keyring */
void keyring_answer (struct membership *membership, struct call *call, const struct keyring_request *request);
/* Sends a change to the system shard, in the name of the cluster. False: no room. */
bool keyring_tell (
    struct membership *membership, const struct change_keyring_request *request, call_answered *answered, uint64_t ms);
void keyring_tick (struct membership *membership); /* about ten times a second */

/* own_keys.c */
bool own_keys_load (struct membership *membership, struct node_error *error);
void own_keys_close (struct membership *membership);
bool own_keys_whole (const struct membership *membership);             /* this node has the newest secret */
void own_keys_hear (struct membership *membership, struct bytes ring); /* a ring of somebody's: taken if it has that */
/* Makes and queues the next secret, `fresh`. A repeat keeps it, because the first try may still commit. */
void own_keys_renew_secret (struct membership *membership);
/* Begins to change this node's key pair. False: none could be made. */
bool own_keys_renew (struct membership *membership);
/* Whether the record expects a rotated key of this node that this data folder does not have. */
bool own_keys_lost (const struct membership *membership);
/* True: this is to be told to the system shard; it may borrow `key`. */
bool own_keys_step (
    struct membership *membership, struct change_keyring_request *request, uint8_t key[CURVE_KEY_BYTES]);

/* key_calls.c: cluster.ChangeKeys; token_secret: the number of the secret that signed the caller's token */
void key_calls_change (struct membership *membership, struct call *call, struct bytes body, uint32_t token_secret);
void key_calls_tick (struct membership *membership);

/* new_folder.c: a node with a new data folder has the secret and the members of its files, which may be years old, and no list of
 * revoked keys. It accepts no token until the system shard's leader has brought it up to date. */
bool new_folder_load (struct membership *membership, struct node_error *error); /* before the incarnation is stored */
void new_folder_tick (struct membership *membership);                           /* about ten times a second */

/* catch_up.c */
void catch_up_begin (struct membership *membership); /* when the node begins to serve */
void catch_up_tick (struct membership *membership);  /* about ten times a second */
bool catch_up_is_over (const struct membership *membership);
/* Whether the node may judge tokens. False also while it lacks the secret that signs. */
bool catch_up_knows_tokens (const struct membership *membership);

/* whereabouts.c */
void whereabouts_tick (struct membership *membership); /* about ten times a second */
void whereabouts_close (struct membership *membership);

/* survives.c */
#define SURVIVES_BYTES 200
/* Which losses cost nothing now, in words that go on from "it survives". */
void survives_write (
    const struct membership *membership, const struct health_handicap *handicaps, char text[SURVIVES_BYTES]);
/* How many nodes, whichever they are, may fail now. -1: a shard has no majority that can write. */
int survives_count (const struct membership *membership, const struct health_handicap *handicaps);
/* The one check of whether a node may stop now. `obstacles` is indexed by node number. */
void survives_stop (const struct membership *membership, const struct health_handicap *handicaps,
    struct stop_obstacle obstacles[CLUSTER_NODES_MAX + 1]);
/* Whether any one zone may fail now. A node without a zone is a zone of its own. */
bool survives_zone (const struct membership *membership, const struct health_handicap *handicaps);
bool survives_has_zones (const struct membership *membership);
/* Whether, with all nodes up, any one zone may fail now but not under the rows of `after`. */
bool survives_zone_ends (const struct membership *membership, const struct placement *after);
/* Now, or under the rows of `after` if that is not NULL. False: there is only one node. */
bool survives_pairs (const struct membership *membership, const struct placement *after, struct stopping_pairs *result);

/* key_restart.c */
/* False if a new key for this node would have to wait for a node that is down. */
bool key_restart_is_possible (const struct membership *membership, char why[SURVIVES_BYTES]);
/* Pre: the record has this node's next key. */
bool key_restart_is_due (const struct membership *membership);

/* moves.c */
#define MOVES_WAITS_BYTES 200
#define MOVES_PAUSED "moves are paused, until maitre cluster pause-moves --resume"
struct moves_view {
    uint32_t moves, done;
    uint64_t bytes, bytes_done, bytes_per_s; /* 0: not known */
    char waits[MOVES_WAITS_BYTES];           /* what for, in words; "": for nothing */
};
void moves_tick (struct membership *membership); /* about ten times a second */
/* Of the change that is under way; all zero: there is none. */
void moves_look (const struct membership *membership, struct moves_view *view);

/* Whether the running operation waits for that node to start with a new data folder. */
bool moves_awaits (const struct membership *membership, uint32_t node);
/* About how large a replica is; 0: not known. */
uint64_t moves_replica_bytes (const struct membership *membership);
/* Whether everybody's disk takes what the record, one with rows, would give them. False: the text says whose does not. */
WARN_UNUSED bool moves_have_room (
    const struct membership *membership, const struct placement *after, char text[MOVES_WAITS_BYTES]);
/* Whether the moves of that record can finish with the nodes that are up. False: the text says what they need. */
WARN_UNUSED bool moves_are_possible (
    const struct membership *membership, const struct placement *after, char text[MOVES_WAITS_BYTES]);

/* progress.c */
void progress_tick (struct membership *membership); /* about ten times a second */

/* upgrade.c */
/* What the folder knows. False: error tells. */
bool upgrade_load (struct membership *membership, struct node_error *error);
uint64_t upgrade_version (const struct membership *membership); /* what this node announces in gossip */
/* These rules are in force in a shard, and so in the cluster. */
void upgrade_learn (struct core *core, uint64_t rules);
void upgrade_tick (struct membership *membership); /* about ten times a second */
/* cluster.Upgrade. The request is in the core's arena. */
void upgrade_answer (struct membership *membership, struct call *call, const struct upgrade_request *request);

/* shape.c */
bool shape_check (struct membership *membership, bool *pinned, struct node_error *error);
bool shape_pin (struct core *core, struct node_error *error);
bool shape_placed (struct membership *membership, struct node_error *error); /* pins that there is a files/map */
void shape_queue_placed (struct membership *membership);                     /* the same, while the node runs */

/* twin.c: somebody told `incarnation` for this node's folder, and it was not this life. One of the two stops. */
void twin_heard (struct membership *membership, uint64_t incarnation);
void twin_open (struct membership *membership);
void twin_tick (struct membership *membership);
/* What another life of this folder acknowledged may be missing here: all replicas are suspect, under a new life. */
void twin_doubt (struct core *core, uint64_t life);

/* older_image.c: whether this folder still holds what it told the others (node/transport/transport_recall.h) */
void older_image_open (struct membership *membership); /* before the peers are dialled */
void older_image_meet (struct membership *membership, uint32_t node);
/* A frame of a node that is none of an impostor's, before anything else of it counts. */
void older_image_frame (struct membership *membership, uint32_t node, const struct peer_frame *frame);
void older_image_greet (struct membership *membership, uint32_t node); /* its link is up */
void older_image_tick (struct membership *membership);                 /* about ten times a second */

#endif
