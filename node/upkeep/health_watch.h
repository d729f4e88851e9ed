/* Collects the facts for the diagnosis (node/health), spreads this node's own condition by gossip, and logs problems when
 * they begin and end.
 *
 * Module: node/upkeep, not pure. Thread safety: the reactor's thread alone. All zeros is the initial state.
 */
#ifndef MAITRED_NODE_UPKEEP_HEALTH_WATCH_H
#define MAITRED_NODE_UPKEEP_HEALTH_WATCH_H

#include "node/health/gateways.h"
#include "node/health/health.h"
#include "node/services/services.h"

#define HEALTH_WATCH_LAG_ENTRIES 256 /* more than what is under way to a follower that keeps up */

struct upkeep;

/* A problem of one kind and node, as the log has seen it. */
struct health_episode {
    uint8_t checks;   /* consecutive ones that disagree with `severity` */
    uint8_t severity; /* that was logged last; 0: none */
};

struct health_watch {
    /* As of the last check, for the metrics. */
    uint64_t checked_ms;
    struct health_facts facts;
    struct health_report report;
    int spare_nodes;
    struct node_condition condition; /* of this node, as it reports it */

    uint64_t lagging_from_ms[HEALTH_NODES_MAX + 1]; /* by node: when its lag counts; 0: it keeps up */
    struct health_episode episodes[HEALTH_KINDS][HEALTH_NODES_MAX + 1]; /* by node; 0: the whole cluster */

    struct gateways gateways;
    uint8_t alarms[STATUS_REPLY_SHARDS_COUNT_MAX]; /* services_alarm by shard, of those that this node leads */
    uint32_t alarms_shard;                         /* in which alarm_search is under way */
    struct services_alarm_search alarm_search;
    bool links_ended[STATUS_REPLY_SHARDS_COUNT_MAX]; /* by shard, of those that this node leads */
    uint32_t links_shard;                            /* in which link_search is under way */
    struct services_link_search link_search;

    /* The system shard's last answer to cluster.Activity. `activity` points into `activity_body`. */
    struct activity_reply activity;
    uint8_t activity_body[ACTIVITY_REPLY_ENCODED_MAX];
    uint64_t activity_asked_ms, activity_ms;
    bool activity_asking;
    uint64_t worker_missed_since_ms; /* 0: the last answer showed no absent worker */
};

void health_watch_tick (struct upkeep *upkeep); /* about ten times a second */

/* Diagnoses the cluster now, and sets healthy, survives, problems and activity, in the core's arena. Only operators learn
 * the gateways, the worker's machine and anything about backups. */
void health_watch_fill_status (
    struct upkeep *upkeep, const struct status_request *request, bool for_operator, struct status_reply *reply);

#endif
