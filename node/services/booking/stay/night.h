/* One night of a booking: the rooms that it has, set against the rooms that the guest is committed to.
 *
 * Module: node/services/booking/stay, pure; internal to that folder.
 */
#ifndef MAITRED_NODE_SERVICES_STAY_NIGHT_H
#define MAITRED_NODE_SERVICES_STAY_NIGHT_H

#include "node/services/booking/stay/stay.h"

#define NIGHT_MICRO UINT64_C (1000000)
/* Each line is a kind of room, and each chain can divide one line of each item. */
#define NIGHT_ROOMS_MAX (RESERVATION_LINES_COUNT_MAX + 2 * RESERVATION_ITEMS_COUNT_MAX)

/* Equal rooms of a stay. */
struct night_room {
    struct commitment own; /* what its terms alone would commit the guest to */
    size_t stay;
    bool agreed;
    uint64_t net_micro;  /* its price after the discount */
    uint64_t most_micro; /* the highest charge that it can bear: only a fixed discount gives way */
};

/* Stays with their present charges. */
struct night_source {
    const struct stay_list *list;
    struct stay_charge *charges[STAYS_MAX]; /* of each chain */
    struct night_room rooms[NIGHT_ROOMS_MAX];
    size_t count;
    uint64_t price_minor; /* of all these rooms */
    bool repriced;        /* the rooms are the old ones, so those with an unchanged price keep their commitments */
};

struct night_source *night_source_new (const struct stay_list *list);

/* Reads that night's rooms of the offers that are like `pool`. Lowers *end to the next night that may differ. */
void night_read (struct night_source *source, const struct offer_head *pool, uint64_t night, uint64_t *end);

/* So many rooms are set against so many commitments. Either may be NULL. */
struct night_pair {
    const struct commitment *commitment;
    const struct night_room *room;
    uint64_t quantity;
    /* For each of them: */
    uint64_t fee_micro;     /* what the guest pays for the commitment */
    uint64_t covered_micro; /* the charges that the room stands for */
};

/* Pairs the commitments with the rooms that were read, and finds the night's fee. The pairs are in the arena. */
size_t night_weigh (
    const struct night_source *source, const struct commitment *commitments, size_t count, struct night_pair **pairs);

/* The fee for one commitment by itself, while the guest has this room or with NULL none. */
uint64_t night_fee_micro (const struct commitment *commitment, const struct night_room *room);

/* A total order that ignores dates and quantities. The highest charge comes first. */
int night_compare (const void *a, const void *b);

#endif
