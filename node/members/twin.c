/* Two lives of one data folder: a copy of it was started beside the original, or a virtual machine that was restored. Both
 * acknowledge and vote under one identity, and neither has what the other one promised (R12).
 *
 * A life's number is the wall clock of its start (core/incarnation.c). Who hears of a higher one for its own folder tells the
 * next number after that. So a number far above the own one is of a life that began later, and one just above it is an
 * earlier life's answer to this one.
 *
 * The one that stops is, in this order: one whose folder has not yet served at its new address; one that the other nodes' frames
 * do not reach; the later one. */
#include <stdlib.h>

#include "node/members/membership.h"

#define ANSWER_MAX 100         /* lives that began within a tenth of a second: one of them ends, whichever */
#define UNREACHED_MS 2000      /* other nodes connect, and send a frame each second */
#define BOTH_REACHED_MS 4000   /* by then an earlier life that is not reached has stopped */
#define SETTLED_MS 600000      /* after this time at a new address, even an idle folder has moved for good */
#define ADDRESS_FILE "address" /* the peer address at which this folder last served */

static const char *own_address (const struct core *core)
{
    return core->config.nodes.nodes[core->config.node - 1].peer_endpoint;
}

static void keep_address (struct membership *membership)
{
    /* If it is lost, the other two rules remain. */
    file_writer_note (&membership->core->files, ADDRESS_FILE, bytes_text (own_address (membership->core)));
    membership->twin.has_moved = false;
}

void twin_open (struct membership *membership)
{
    uint8_t *kept = NULL;
    size_t len = 0;
    if (store_file_get (membership->core->store, ADDRESS_FILE, &kept, &len) == STATUS_OK)
        membership->twin.has_moved = !bytes_equal (bytes_of (kept, len), bytes_text (own_address (membership->core)));
    else
        keep_address (membership);
    free (kept);
}

/* Whether its shards have got new events in this life. */
static bool has_served (const struct core *core, struct twin *twin)
{
    uint64_t events = 1;
    if (core->now_ms >= core->started_ms + SETTLED_MS)
        return true;
    for (uint32_t shard = 1; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        uint64_t first = 0, last = 0;
        if (replica != NULL && (!replica_is_readable (core, replica) || replica->holds_backlog))
            return false;
        events += replica != NULL && services_feed (&replica->state, &first, &last) ? last : 0;
    }
    twin->first_events = twin->first_events != 0 ? twin->first_events : events;
    return events > twin->first_events;
}

void twin_tick (struct membership *membership)
{
    struct core *core = membership->core;
    struct twin *twin = &membership->twin;
    /* Once its leaders count on it again, it gets writes that the old machine lacks. */
    bool is_alone = twin->contact_ms != 0 && core->now_ms >= twin->contact_ms + UNREACHED_MS &&
                    (twin->heard == 0 || core->now_ms >= twin->heard_ms + BOTH_REACHED_MS);
    if (twin->has_moved && twin->reached && core->suspects == 0 && has_served (core, twin) && is_alone)
        keep_address (membership);
    /* An earlier life has fallen silent. Leaders may know it by a number above this one's, and would ignore this one. */
    if (twin->answer > twin->outlived && core->now_ms >= twin->heard_ms + UNREACHED_MS) {
        twin->outlived = twin->answer;
        twin_doubt (core, (twin->answer > core->life ? twin->answer : core->life) + UINT64_C (2) * ANSWER_MAX);
    }
}

static void stop (struct core *core)
{
    event_log (EVENT_LOG_ERROR,
        "the node stops: another node runs with the same identity, because a data folder was copied; keep that one "
        "running, and disable this one",
        event_log_text ("data", core->config.data));
    if (store_suspect_set (core->store, "a copy of this folder was in use at the same time") != STATUS_OK)
        node_halt ("the suspect mark cannot be written");
    core->exit = NODE_EXIT_FOLDER;
    core->exit_reason = "another node runs with the same identity";
}

void twin_doubt (struct core *core, uint64_t life)
{
    core->life = life;
    if (incarnation_keep (core, life) != STATUS_OK)
        node_halt ("the incarnation cannot be written: check the disk");
    struct shard_event event = {.type = SHARD_EVENT_DOUBT, .life = life};
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        if (core->replicas[shard] != NULL)
            replica_step (core, core->replicas[shard], &event);
    }
}

static bool is_unreached (const struct membership *membership)
{
    return !membership->twin.reached && membership->core->now_ms >= membership->twin.contact_ms + UNREACHED_MS;
}

void twin_heard (struct membership *membership, uint64_t incarnation)
{
    struct core *core = membership->core;
    struct twin *twin = &membership->twin;
    if (core->exit != NODE_EXIT_OK)
        return;
    bool answers = incarnation < (twin->answer > core->incarnation ? twin->answer : core->incarnation) + ANSWER_MAX;
    /* The first number may be the memory of a life that is over. One that lives goes on to higher ones. */
    bool lives = twin->heard != 0 && incarnation > twin->heard;
    if (core->now_ms >= twin->heard_ms + UNREACHED_MS) /* the other one may have been paused */
        twin->answered_ms = core->now_ms;
    twin->heard_ms = core->now_ms;
    twin->heard = incarnation > twin->heard ? incarnation : twin->heard;
    if (lives && (twin->has_moved || is_unreached (membership) ||
                     (answers && core->now_ms >= twin->answered_ms + BOTH_REACHED_MS))) {
        stop (core);
    } else if (answers) {
        if (twin->answer == 0) {
            twin->answered_ms = core->now_ms;
            twin_doubt (core, core->life + 1);
        }
        twin->answer = incarnation;
    } else if (incarnation >= twin->later + ANSWER_MAX) { /* else the same one goes on talking */
        twin->later = incarnation;
        event_log (EVENT_LOG_ERROR,
            "a copy of this node's data folder was started: one of the two will stop; until leaders have filled this "
            "node's replicas again they are suspect");
        twin_doubt (core, incarnation + ANSWER_MAX); /* above all numbers that the other one may have used */
    }
}
