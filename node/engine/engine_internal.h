/* The whole node, and what the files of this room share: the turn, the doors for clients and other nodes, and the planned stop.
 *
 * Room: node/engine, not pure. It may touch every room of the node; nobody but its own files includes this header.
 * Thread safety: the reactor's thread alone, but for stop_requests and the page of the metrics.
 */
#ifndef MAITRED_NODE_ENGINE_INTERNAL_H
#define MAITRED_NODE_ENGINE_INTERNAL_H

#include <stdatomic.h>

#include "node/engine/engine.h"
#include "node/engine/observer.h"
#include "node/engine/slow_calls.h"
#include "node/identity/password_throttle.h"
#include "node/upkeep/upkeep.h"
#include "router/front/zap.h"
#include "router/metrics/metrics_page.h"
#include "router/route/route_admission.h"

struct engine {
    struct core core;
    struct calls calls;
    struct membership membership;
    struct upkeep upkeep;
    struct slow_calls slow_calls;
    struct observer observer;

    struct zap *zap;
    struct front *front;
    struct route_admission *admission;
    struct password_throttle *throttle;
    struct identity_claims claims; /* of the request that is being started */
    struct metrics_server *metrics;

    uint64_t load_since_us;
    uint64_t slow_tick_ms;
    uint64_t published_ms;
    bool published_ready;
    uint64_t traced_ms; /* when a second began, and lines of trace.c since */
    uint32_t traced, traced_refusals;
    uint64_t refused_keys, refused_keys_ms; /* as of the last word in the log, and when that was */
    bool ready;
    uint64_t led_ms; /* when every shard last had a leader that could be reached */
    bool refusing;   /* draining, and nothing is led here any more */
    uint64_t drain_until_ms;
    uint64_t down_since_ms, down_until_ms, down_checked_ms;
    bool deaf; /* down, and no client is connected any more */
    atomic_int stop_requests;
    int stop_fd;

    struct raft_entry *entries;           /* RAFT_MESSAGE_ENTRIES_MAX */
    struct raft_wire_entry *wire_entries; /* RAFT_MESSAGE_ENTRIES_MAX */
    struct store_entry *store_entries;    /* RAFT_MESSAGE_ENTRIES_MAX */
};

/* cluster_calls.c */
bool cluster_answer (struct engine *engine, struct call *call, struct bytes body);
void cluster_leader_changed (struct calls *calls, struct replica *replica);

/* diagnostics.c */
void diagnostics_answer (struct engine *engine, struct call *call);

/* door.c */
void door_drain (struct engine *engine);
void door_forwarded (struct engine *engine, uint32_t node, struct bytes item);

/* backup_key.c */
/* False if the token is a backup key and the method is not one for backups: the caller is then anonymous. */
bool backup_key_allows (const struct identity_claims *claims, const struct method *method);

/* new_credentials.c */
/* False: the method would take a login or password that is no good, and *refusal says why. */
bool new_credentials_fine (
    struct core *core, const struct method *method, struct bytes body, struct route_answer *refusal);

/* down.c */
void down_answer (struct engine *engine, struct call *call, struct bytes body);
void down_step (struct engine *engine); /* once a turn */

/* drain.c */
void drain_begin (struct engine *engine);
bool drain_over (struct engine *engine);
bool drain_serves (const struct engine *engine); /* what /readyz and health.Check say */

/* fault_calls.c */
void faults_answer (struct calls *calls, struct call *call, const struct inject_fault_request *request);

/* local_calls.c */
void local_answer (struct engine *engine, struct call *call, struct bytes body);

/* metrics.c */
#define METRICS_PAGE_BYTES 524288 /* enough for HEALTH_PROBLEMS_MAX problems */
/* `text` has METRICS_PAGE_BYTES bytes. */
struct metrics_page metrics_write (struct engine *engine, char *text);
bool metrics_open (struct engine *engine, struct node_error *error);
void metrics_publish (struct engine *engine);
void metrics_close (struct engine *engine);

/* peer_frames.c */
void peer_links_drain (struct membership *membership);
void peer_frames_drain (struct engine *engine);

/* turn_end.c */
void turn_end_all (struct engine *engine);

/* ---- pulse.c */

void pulse_send (struct engine *engine);
/* False: the item is no pulse. */
bool pulse_receive (struct engine *engine, uint32_t node, struct bytes item);

/* trace.c */
void trace_take (struct call *call, struct bytes traceparent);
/* For a request that is refused before it becomes a call. */
void trace_refused (struct engine *engine, const struct request_header *header, const struct route_answer *answer);
void trace_answered (struct engine *engine, const struct call *call, const struct route_answer *answer);

#endif
