/* What the two clients do differently. planner.c has the rest. */
#ifndef PLANNER_H
#define PLANNER_H

#include <maitred.h>

#define PLANNER_DEADLINE_MS 1000

/* Gives the booking an id, and sends it. `name` and `since_ms` are the same when the planner repeats this booking after
 * a crash. */
enum maitre_status planner_book (
    struct maitre *client, struct maitred_reserve_create_request booking, const char *name, uint64_t since_ms);

#endif
