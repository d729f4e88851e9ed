/* A disk that does not answer a read, once or a few times, and holds everything all the same.
 *
 * On the node whose files are damaged in this run: what cannot be read counts as lost and comes from the others.
 */
#include "client/chaos/nemesis/nemesis.h"

uint64_t nemesis_badread_on (struct nemesis *run)
{
    uint32_t number = nemesis_unlucky (run), reads = 1 + nemesis_draw (run, 3);
    struct nemesis_node *node = &run->nodes[number];
    bool start =
        nemesis_draw (run, 3) != 0; /* where it reads everything; else the scrubber and its followers' snapshots do */
    if (node->owner >= 0 || node->state != NODE_RUNNING)
        return 0;
    node->owner = FAMILY_BADREAD;
    node->may_refuse = true;
    if (start)
        nemesis_node_kill (run, number);
    atomic_store (&node->chaos->read_fail, reads);
    if (start)
        nemesis_node_start (run, number);
    nemesis_note (run, "begin", FAMILY_BADREAD, "%u reads of node %u's sorted files fail%s", reads, number,
        start ? ", from its start on" : "");
    return nemesis_between (run, 1500, 5000);
}

void nemesis_badread_off (struct nemesis *run)
{
    struct nemesis_node *node = &run->nodes[nemesis_unlucky (run)];
    atomic_store (&node->chaos->read_fail, 0);
    if (node->owner == FAMILY_BADREAD)
        node->owner = -1;
    nemesis_note (run, "end", FAMILY_BADREAD, "the disk answers; %llu reads have failed so far",
        (unsigned long long) atomic_load (&node->chaos->read_failed));
}
