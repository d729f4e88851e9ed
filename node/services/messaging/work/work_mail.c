/* Finds mail that keeps failing, for the cluster's status. A mail that was refused for its address is abandoned at the first
 * attempt, and so does not count. */
#include "node/services/messaging/work/work.h"
#include "node/services/services.h"

#define FAILING_ATTEMPTS 3

struct search {
    size_t rows;
    bool found;
};

static bool visit (void *argument, struct bytes key, struct bytes value)
{
    struct search *search = argument;
    struct task task;
    (void) key;
    search->found = codec_decode (&task_type, value, CODEC_LENIENT, NULL, &task, NULL) == STATUS_OK &&
                    task.kind == TASK_KIND_MAIL && task.attempts >= FAILING_ATTEMPTS;
    return !search->found && ++search->rows < WORK_DEAD_MAX;
}

static bool has_failing_mail (struct state *state, struct key from)
{
    struct search search = {0};
    struct key to = from;
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, visit, &search);
    return search.found;
}

bool services_mail_fails (struct state *state)
{
    return has_failing_mail (state, key_table (TABLE_TASK)) || has_failing_mail (state, key_table (TABLE_TASK_DEAD));
}

bool services_has_tasks (struct state *state)
{
    struct key key = key_table (TABLE_WORK_MARK);
    struct bytes stored;
    struct work_mark mark;
    return state_get (state, key_of (&key), &stored) &&
           codec_decode (&work_mark_type, stored, CODEC_LENIENT, NULL, &mark, NULL) == STATUS_OK &&
           mark.tasks + mark.dead > 0;
}
