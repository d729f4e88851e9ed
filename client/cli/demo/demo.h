/* maitre demo evening: the sample town lives an evening, and its books are balanced at midnight.
 *
 * Room: client/cli/demo (libmaitre's typed calls alone, as any program could). demo_evening.c runs the evening, guest.c is what one guest
 * does, midnight.c looks through everybody's books. Thread safety: a guest is a thread with a handle of its own; what is common is fixed
 * before they come, but for the tally, which has a lock.
 */
#ifndef MAITRE_DEMO_H
#define MAITRE_DEMO_H

#include <maitred.h>
#include <pthread.h>

#include "client/cli/base/cli.h"
#include "client/cli/names/directory.h"

#define DEMO_GUESTS_MAX 24
#define DEMO_DISHES_MAX 8
#define DEMO_BILLS_MAX 200
#define DEMO_CALL_MS 20000 /* a node may die meanwhile */

/* What everybody in the town may ask for. */
struct demo_town {
    const struct known *room, *band, *table, *kitchen, *dishes[DEMO_DISHES_MAX];
    size_t dishes_count;
};

struct demo_tally {
    uint32_t booked, moved, cancelled, seated, waited, ordered, changed, written, refused;
};

struct demo {
    struct cli *cli;
    struct demo_town town;
    uint64_t begin_ms, end_ms, seed;
    pthread_mutex_t lock; /* of the tally and of standard output */
    struct demo_tally tally;
};

struct demo_guest {
    struct demo *demo;
    struct maitre *client;
    struct maitre_id id;
    char name[24], login[40], password[40];
    uint64_t random;
    struct maitre_id bills[DEMO_BILLS_MAX]; /* whatever may have been paid for */
    size_t bills_count;
    struct maitre_id booking, table; /* the newest; zero: none */
    size_t booking_items;
    bool failed;
};

/* One line with the evening's time before it: midnight is end_ms. */
void demo_say (struct demo *demo, const char *who, const char *format, ...) __attribute__ ((format (printf, 3, 4)));
void demo_count (struct demo *demo, uint32_t *what);

/* Lives until midnight. A thread's function: the argument is a struct demo_guest. */
void *demo_guest_run (void *guest);

/* Waits until nothing is under way any more, and compares. `entered_minor` is what each guest had in his wallet. Returns an exit code. */
int demo_midnight (
    struct demo *demo, struct maitre *client, const struct demo_guest *guests, uint32_t count, uint64_t entered_minor);

int cli_demo (struct cli *cli);

#endif
