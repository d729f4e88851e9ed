/* Reads of a recording's shards, and what they answered.
 *
 * A stored answer is the numbers and then the runs of bytes of struct answer, in the form of test/support/old_rows.h.
 * Thread safety: none.
 */
#ifndef MAITRED_TEST_COMPAT_ROWS_ANSWERS_H
#define MAITRED_TEST_COMPAT_ROWS_ANSWERS_H

#include "test/support/old_rows.h"

constexpr size_t ANSWER_PAGES_MAX = 1000;

struct answer {
    uint64_t position; /* of the shard in its recording */
    uint64_t method;
    uint64_t status;
    uint64_t is_early; /* not 0: the answer was the same before the timers ran */
    struct bytes request;
    struct bytes reply; /* all pages, each after its length; of a refusal only the reason, as its message may change */
};

/* The shards of a recording, raised to the newest cluster version. */
struct shards {
    size_t count;
    struct world worlds[OLD_ROWS_SHARDS_MAX];
    struct state_image pages; /* of the last reply */
};

/* ---- answers.c */

void shards_init (struct shards *shards, const struct old_rows *rows);
void shards_close (struct shards *shards);
/* Applies what is due at the recorded time, in each shard alone. False if something stays due. */
[[nodiscard]] bool shards_run_timers (struct shards *shards);

/* Makes the read as an administrator, and sets its status and reply. The reply is valid until the shards' next use.
 * False if the read needs a shard that was not recorded. */
[[nodiscard]] bool answer_ask (struct shards *shards, struct answer *answer);

void answer_append (struct state_image *answers, const struct answer *answer);
/* Takes the first answer of *rest, which it borrows from. False if there is none. */
bool answer_next (struct bytes *rest, struct answer *answer);
/* Takes the first page of the rest of a reply. */
struct bytes answer_next_page (struct bytes *rest);

/* ---- compare.c */

/* False if a recorded field is missing or has another value; `text` then says which. Pages may end elsewhere. */
[[nodiscard]] bool answer_is_kept (const struct answer *recorded, const struct answer *now, char *text, size_t size);

/* ---- record.c */

/* Writes the recording with this build's answers to all reads that follow from its rows. */
void record_answers (struct old_rows *rows, FILE *out);

#endif
