/* How a node with a new data folder learns the cluster's members and keys. Its own files may name only nodes that have left or
 * changed their keys since, so it cannot ask anybody. The running nodes know its address, and tell it.
 *
 * Room: node/members, not pure. Thread safety: the reactor's thread alone.
 *
 * While a node is joining or being replaced, every node that has no contact with it sends an `introduction` to its gossip port.
 * With CURVE the sender uses a key that is derived from the cluster key, and expects the key of the receiver's node-N.secret. If
 * that key has been rotated since, the receiver generates a new one and returns it, signed with the cluster key. The sender
 * proposes it to the system shard, and the change of key goes on as after `maitre node rekey` (own_keys.c).
 *
 * Invariants
 *   1. Only a folder that has never reached the system shard accepts introductions (new_folder.c).
 *   2. An introduction holds no secret, and gives no replica and no vote: the system shard still has to bind the folder.
 *   3. A new key is proposed only while the node's number waits for a folder, and only with a signature for that very change.
 */
#ifndef MAITRED_NODE_MEMBERS_INTRODUCTION_H
#define MAITRED_NODE_MEMBERS_INTRODUCTION_H

#include "node/members/membership.h"

/* The first byte of the message. Gossip begins with the head of a CBOR map, which this is not. */
#define INTRODUCTION_MARK 'I'
#define INTRODUCTION_CLAIM_BYTES 64

/* ---- introduction_receive.c */

/* Decodes a message into the arena. False: it is not a valid introduction for the node of this configuration. */
bool introduction_read (
    const struct node_config *config, struct bytes message, struct arena *arena, struct introduction *introduction);
/* What is signed in a reply with a new key. */
struct bytes introduction_claim (
    uint64_t node, uint64_t change, struct bytes key, uint8_t out[INTRODUCTION_CLAIM_BYTES]);

/* At a start, after the placement record: the members of the last introduction. */
void introduction_load (struct membership *membership);
/* At a start, once the ports are open. False: error tells. */
bool introduction_start_accepting (struct membership *membership, struct node_error *error);
void introduction_stop_accepting (struct membership *membership);
/* A message at the gossip port. False: it is gossip. */
bool introduction_receive (struct membership *membership, uint32_t sender, struct bytes message);

/* ---- introduction_send.c */

void introduction_tick (struct membership *membership); /* about ten times a second */
void introduction_close (struct membership *membership);

/* ---- introduction_await.c */

/* Listens at the gossip port of a node that is not running. True: within that time a node of its cluster has introduced itself,
 * so the cluster is waiting for this node's new folder. The process must start anew before it runs a node. */
bool introduction_await (const struct node_config *config, uint32_t wait_ms);

#endif
