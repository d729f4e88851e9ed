/* The origin of a feed that starts "now": its first position in each of its shards.
 *
 * The handle finds the positions with probes, which are reads of its own, and holds back later writes meanwhile.
 * Thread safety: as the handle.
 *
 * Invariants
 *  1. A position comes from a read that started after the feed was opened. The first answer counts.
 *  2. A write to a shard of the feed is not sent before the position in that shard is known.
 *  3. A write that may reach that shard from another, as a joint booking does, waits only for a limited time, so that the
 *     outage of one shard does not stop the others. If it is sent first, the origin is `overtaken`, and the feed says so.
 *  4. A feed that the handle's token may not read holds nothing back, until the token changes.
 */
#ifndef MAITRE_CLIENT_ORIGIN_H
#define MAITRE_CLIENT_ORIGIN_H

#include <maitre.h>

#include "schemas/generated/events.h"

#define CLIENT_PROBES_MAX 16
#define CLIENT_ORIGIN_OVERTAKEN                                                                                        \
    "a write was sent before the feed could start, so events may be missing; read the current state again"

struct call;

/* A member of its feed. All zeros: the feed starts elsewhere. */
struct client_origin {
    struct maitre *client; /* not NULL while the origin lacks a position, and is in the handle's list */
    struct client_origin *next;
    uint64_t serial;
    const struct events_read_request *request; /* the feed's; with `visible` it reads all shards */
    uint64_t *positions;                       /* for each of its shards; 0: not known. NULL before the first one */
    uint32_t count, known;
    bool overtaken, refused;
    struct client_token *refused_token;
};

/* A member of the handle. */
struct client_origins {
    struct client_origin *first;
    uint64_t serial;     /* of the newest origin */
    uint32_t last_shard; /* shards are probed in turn */
    bool due;            /* client_origins_tick has work to do */
    struct client_probe {
        uint32_t shard; /* 0: the probe is free */
        uint32_t pause_ms;
        uint64_t serial, newest_serial; /* the origin whose request it has, and the newest one when it started */
        struct client_token *token;
    } probes[CLIENT_PROBES_MAX];
};

/* The request must outlive the origin. Fails only if the handle cannot be used. */
enum maitre_status client_origin_init (
    struct client_origin *origin, struct maitre *client, const struct events_read_request *request);
void client_origin_close (struct client_origin *origin);
/* Returns where the feed starts in a shard, given the position that a read without a cursor has returned. */
uint64_t client_origin_settle (struct client_origin *origin, uint32_t shard, uint64_t position);

/* For a write that is about to be sent: until when it must wait, or 0. */
uint64_t client_origins_hold_us (struct maitre *client, struct call *call, uint64_t now_us);
/* Starts the probes that are needed, and sends the writes that need not wait any longer. */
void client_origins_tick (struct maitre *client, uint64_t now_us);

#endif
