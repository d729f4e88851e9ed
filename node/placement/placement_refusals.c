/* The refusals of changes to the placement. Each names a way out. */
#include <stdio.h>

#include "node/placement/placement_internal.h"
#include "node/placement/placement_groups.h"
#include "schemas/runtime/assert.h"

static const struct placement_objection objections[] = {
    [PLACEMENT_RUNNING] = {STATUS_FAILED_PRECONDITION, "REPLACING", "another change is under way"},
    [PLACEMENT_NOT_INVITED] = {STATUS_UNAUTHENTICATED, "NOT_INVITED",
        "this cluster knows no such invitation: make one with maitre node invite, and copy all of it"},
    [PLACEMENT_INVITATION_USED] = {STATUS_UNAUTHENTICATED, "INVITATION_USED",
        "a node has joined by this invitation, and each works once: make another one with maitre node invite"},
    [PLACEMENT_INVITATION_EXPIRED] = {STATUS_UNAUTHENTICATED, "INVITATION_EXPIRED",
        "the time of this invitation is over: make another one with maitre node invite"},
    [PLACEMENT_TOO_MANY_INVITATIONS] = {STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_INVITATIONS",
        "16 invitations are open: use one of them, or wait until one expires"},
    [PLACEMENT_TOO_MANY_NODES] = {STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_NODES",
        "255 node numbers were given out, and none is given twice: restore a backup into a new cluster"},
    [PLACEMENT_ADDRESS_TAKEN] = {STATUS_ALREADY_EXISTS, "ADDRESS_TAKEN",
        "a node of this cluster has that address and port: give the new one others (--address)"},
    [PLACEMENT_NO_SUCH_NODE] = {STATUS_INVALID_ARGUMENT, "NO_SUCH_NODE",
        "the cluster has no such node: maitre node list has them"},
    [PLACEMENT_TOO_FEW_NODES] = {STATUS_FAILED_PRECONDITION, "TOO_FEW_NODES",
        "the nodes that are left could not hold as many copies as there are; add one first: maitre node invite "
        "(with --replaces N if the node is lost), or go from five copies to three"},
    [PLACEMENT_HAS_LEFT] = {STATUS_FAILED_PRECONDITION, "HAS_LEFT",
        "the removal is over, and the others have all that the node had: to have its machine again, let it join anew "
        "(maitre node invite)"},
    [PLACEMENT_FOLDER_LOST] = {STATUS_FAILED_PRECONDITION, "FOLDER_LOST",
        "the node has no data folder to stay with: let its removal end, then let the machine join anew (maitre node "
        "invite)"},
    [PLACEMENT_NOT_AWAITED] = {STATUS_FAILED_PRECONDITION, "NOT_AWAITED",
        "the node whose place is to be taken is not waiting for a replacement; see maitre node list, and create "
        "another invitation"},
    [PLACEMENT_IRREVERSIBLE] = {STATUS_FAILED_PRECONDITION, "CANNOT_CANCEL",
        "this replacement cannot be cancelled any more; start the node with its new data folder, or give its place to "
        "another machine with maitre node invite --replaces N"},
    [PLACEMENT_BAD_FIRST] = {STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
        "the entry node says who holds what: let maitre node remove or maitred join ask it"},
    [PLACEMENT_LEAVING] = {STATUS_FAILED_PRECONDITION, "REPLACING",
        "the node is leaving the cluster, which needs nothing from its disk; afterwards, let its machine join anew "
        "(maitre node invite)"},
    [PLACEMENT_BAD_FACTOR] = {STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
        "the replication factor can only change between 3 and 5; for another one, restore a backup into a new cluster"},
    [PLACEMENT_NEEDS_FIVE] = {STATUS_FAILED_PRECONDITION, "TOO_FEW_NODES",
        "five replicas need five nodes; add nodes first: maitre node invite"},
    [PLACEMENT_LESS_THAN_A_GROUP] = {STATUS_FAILED_PRECONDITION, "TOO_FEW_NODES",
        "a group needs a node for each replica; add nodes first: maitre node invite"},
    [PLACEMENT_NODES_DOWN] = {STATUS_UNAVAILABLE, "NODE_NOT_REACHED",
        "replicas are added or moved only while all nodes run; start or remove the nodes that maitre cluster status "
        "reports as "
        "down"},
    [PLACEMENT_TOO_MANY_SHARDS] = {STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
        "a cluster of more than 3332 shards cannot change its replication factor; restore a backup into a new cluster"},
    [PLACEMENT_NO_GROUPS] = {STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
        PLACEMENT_GROUPS_NEED "; restore a backup into such a cluster"},
    [PLACEMENT_OUTDATED] = {STATUS_UNAVAILABLE, "PLACEMENT_CHANGED",
        "replicas were moved or recovered meanwhile; repeat the command"},
    [PLACEMENT_NO_IDS] = {STATUS_RESOURCE_EXHAUSTED, "NO_MORE_IDS",
        "no replica ids are left in this cluster; report this"},
    [PLACEMENT_NO_MEMORY] = {STATUS_RESOURCE_EXHAUSTED, "NO_MEMORY", "the request is too large; report this"},
};

const struct placement_objection *placement_objection (enum placement_verdict verdict)
{
    maitre_assert (verdict != PLACEMENT_FINE && verdict < sizeof objections / sizeof *objections);
    return &objections[verdict];
}

void placement_explain (
    const struct placement *record, enum placement_verdict verdict, char message[PLACEMENT_MESSAGE_BYTES])
{
    const size_t size = PLACEMENT_MESSAGE_BYTES;
    unsigned node = (unsigned) record->running.node;
    const char *wait = record->paused ? "let it finish with maitre cluster pause-moves --resume"
                                      : "wait for it (maitre cluster status shows what it needs)";
    if (verdict != PLACEMENT_RUNNING)
        snprintf (message, size, "%s", placement_objection (verdict)->message);
    else if (placement_recovers (record))
        snprintf (message, size,
            "shards are being recovered; %s, or name a further lost node with maitre cluster recover", wait);
    else if (record->running.regroups)
        snprintf (message, size, "shards are being regrouped; %s", wait);
    else if (placement_resizes (record))
        snprintf (message, size, "the number of replicas is changing; %s", wait);
    else if (placement_leaves (record, node))
        snprintf (message, size, "node %u is being removed; %s, or cancel it: maitre node keep %u", node, wait, node);
    else if (!placement_replaces (record, node))
        snprintf (message, size, "node %u is joining; %s, or cancel it: maitre node remove %u", node, wait, node);
    else if (placement_node (record, node)->has_folder)
        snprintf (message, size, "node %u is being replaced; %s", node, wait);
    else
        snprintf (message, size,
            "node %u is being replaced; start it with an empty data folder, or give its place to another machine: "
            "maitre node invite --replaces %u",
            node, node);
}
