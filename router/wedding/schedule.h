/* The text of a schedule, which says when slots are blocked and released. README.md describes it.
 *
 * The functions have no state. After a failure, `why` has a sentence for the teacher, and the schedule is empty.
 */
#ifndef MAITRED_ROUTER_WEDDING_SCHEDULE_H
#define MAITRED_ROUTER_WEDDING_SCHEDULE_H

#include <stddef.h>
#include <stdint.h>

#define SERVICES 2
#define SCHEDULE_BYTES_MAX 8000
#define SCHEDULE_STEPS_MAX 4000
#define WHY_SIZE 200

extern const char *const service_names[SERVICES]; /* "hotel", "band" */

/* Blocks or releases a range of slots. */
struct step {
    uint64_t at_s;  /* since the start of the schedule */
    uint32_t order; /* its position in the text, which decides between steps at the same time */
    bool block;
    size_t service; /* SERVICES: both */
    uint32_t first, last;
};

struct schedule {
    struct step *steps; /* in the order in which they are due */
    size_t count;
};

/* Parses a whole schedule for the slots 1 to `slots`. */
bool schedule_parse (struct schedule *schedule, const char *text, uint32_t slots, char why[WHY_SIZE]);
/* Parses one action without a time, such as "block hotel 1-20, 35". */
bool schedule_parse_action (struct schedule *schedule, const char *text, uint32_t slots, char why[WHY_SIZE]);
/* Removes carriage returns, so that a file and the same text from a browser compare as equal. */
void schedule_normalise (char *text);
void schedule_close (struct schedule *schedule);

#endif
