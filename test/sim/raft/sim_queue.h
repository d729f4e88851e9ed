/* What happens when: the simulated future, in order of time.
 *
 * Room: test/sim. Two happenings of one moment come in the order in which they were pushed.
 */
#ifndef MAITRED_TEST_SIM_SIM_QUEUE_H
#define MAITRED_TEST_SIM_SIM_QUEUE_H

#include <stddef.h>
#include <stdint.h>

enum sim_happening_kind {
    SIM_WAKE = 1, /* node: a turn is due */
    SIM_DELIVER,  /* node: bytes of one message */
    SIM_LINK,     /* node: link to `peer` is up or down */
    SIM_DISK,     /* node: the batch under way is synced */
    SIM_SNAPSHOT, /* node: a snapshot arrives */
    SIM_SENT,     /* node: how a snapshot transfer ended */
    SIM_CLIENT,   /* client `value` asks */
    SIM_FAULT,    /* the next fault */
    SIM_RESTART,  /* node comes back */
    SIM_ADMIN,    /* the membership script goes on */
    SIM_STRIKE,   /* node: dies in the middle of its first steps as a leader */
};

struct sim_happening {
    uint64_t time_us, order;
    enum sim_happening_kind kind;
    uint32_t node, peer;
    uint64_t epoch; /* life of the node it is meant for, 0 = any */
    uint64_t value;
    bool up;
    bool late;     /* SIM_LINK: a silent cut that is noticed after a while */
    uint8_t *data; /* owned */
    size_t len;
};

struct sim_queue {
    struct sim_happening *heap;
    size_t count, size;
    uint64_t order;
};
void sim_queue_push (struct sim_queue *queue, struct sim_happening happening);
bool sim_queue_pop (struct sim_queue *queue, struct sim_happening *out);

#endif
