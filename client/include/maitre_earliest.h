/* Books the earliest bucket that is free in several offers (a hotel and a band, for example), and moves the booking
 * whenever an earlier bucket becomes free.
 *
 * The reservation is a confirmed booking. Each move is atomic, so the caller is never left with nothing, or with
 * only some of the offers. The library does not poll: the event feed notifies it when stock becomes free.
 */
#ifndef MAITRE_EARLIEST_H
#define MAITRE_EARLIEST_H

#include <maitre.h>

#ifdef __cplusplus
extern "C" {
#endif

enum maitre_earliest_step {
    MAITRE_EARLIEST_TAKEN = 1, /* `bucket` has been booked in all offers */
    MAITRE_EARLIEST_MOVED = 2, /* the booking has moved from `before` to the earlier `bucket` */
    MAITRE_EARLIEST_FULL = 3,  /* no bucket is free in all offers; the first to become free will be booked */
    /* Someone cancelled all or part of the booking. The rest is cancelled too, and the search starts again. */
    MAITRE_EARLIEST_LOST = 4,
    /* The cluster is not available; see maitre_error (). The booking is kept, and the library retries. */
    MAITRE_EARLIEST_TROUBLE = 5
};

/* Returns the name of a step, such as "moved", or "unknown". */
MAITRE_API const char *maitre_earliest_step_name (enum maitre_earliest_step step);

struct maitre_earliest_news {
    enum maitre_earliest_step step;
    struct maitre_id reservation;
    uint32_t bucket, before;
};

/* Called after each step, from inside maitre_earliest. It may call any function. Return false to stop. */
typedef bool maitre_earliest_fn (const struct maitre_earliest_news *news, void *user);

/* Zero the struct, set `size`, then set the members that you need. */
struct maitre_earliest_wish {
    size_t size;                /* sizeof (struct maitre_earliest_wish) */
    struct maitre_id offers[8]; /* 1 to 8, distinct */
    size_t offers_count;
    uint32_t first;               /* the earliest acceptable bucket; the search ends once it is booked */
    uint32_t count, quantity;     /* consecutive buckets, and units in each; 0: 1 */
    struct maitre_bytes note;     /* the reservation's note; empty: none */
    struct maitre_id reservation; /* in: a reservation of an earlier run to resume, or zero. Out: the booking */
    uint32_t bucket;              /* out: the booked bucket */
};

/* Books, watches the feed and moves the booking. It returns OK when the callback `news` returns false or no earlier
 * bucket is possible, and DEADLINE_EXCEEDED after timeout_ms (-1: no timeout). If the cluster refuses a call, it
 * returns that status, and maitre_error () has the details. An existing booking is kept in every case. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_earliest (
    struct maitre *client, struct maitre_earliest_wish *wanted, int timeout_ms, maitre_earliest_fn *news, void *user);

#ifdef __cplusplus
}
#endif

#endif
