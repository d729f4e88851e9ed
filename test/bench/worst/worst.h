/* Measures every method on the largest data, in a world of the all-calls generator. largest.txt describes its scripts.
 *
 * Thread safety: none. A mistake in a script ends the process.
 */
#ifndef MAITRED_TEST_BENCH_WORST_WORST_H
#define MAITRED_TEST_BENCH_WORST_WORST_H

#include "test/calls/calls.h"

#define WORST_GROUP "large" /* puts all the data into one shard */

/* ---- worst_parse.c: each function reads from `at`, and skips the white space that follows */

struct worst_parser {
    struct calls_world *world;
    const char *at;
    unsigned line;
    int64_t repetition, element; /* `i` and `#` */
};

__attribute__ ((noreturn)) void worst_parse_fail (const struct worst_parser *self, const char *what);
bool worst_parse_accept (struct worst_parser *self, const char *text);
struct bytes worst_parse_name (struct worst_parser *self);
int64_t worst_parse_number (struct worst_parser *self);
struct id worst_parse_id (struct worst_parser *self);
/* NULL, with nothing read, if no person's name follows. */
const struct calls_person *worst_parse_person (struct worst_parser *self);
/* `map` is zeroed. Texts and arrays are put into the step arena. */
void worst_parse_fields (struct worst_parser *self, const struct codec_type *type, uint8_t *map);
void worst_parse_define (struct bytes name, int64_t value);

/* ---- worst_draw.c */

/* Draws so many requests of each method about the world's known ids, and sends each as several callers. */
void worst_draw (struct calls_world *world, int64_t count);

/* ---- worst_measure.c */

/* Measures the world's calls from now on, as those of this line of a script. */
void worst_measure (struct calls_world *world, unsigned line, bool keep_writes);
/* The processor time of the latest call. */
uint64_t worst_measure_last_ns (void);
/* Without a method: for the timers, and all methods that have no ceiling of their own. */
void worst_measure_ceiling (const struct method *method, uint64_t work);
/* False if a call failed, a method never ran, or the counted work of a call or a slice was too much. */
bool worst_measure_report (void);

#endif
