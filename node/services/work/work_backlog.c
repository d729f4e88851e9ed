#include "node/services/work/work_backlog.h"

#include "node/services/work/work.h"

uint64_t work_backlog (struct state *state)
{
    struct key key = key_table (TABLE_WORK_MARK);
    struct bytes stored;
    struct work_mark mark;
    if (!state_get (state, key_of (&key), &stored) ||
        codec_decode (&work_mark_type, stored, CODEC_LENIENT, NULL, &mark, NULL) != STATUS_OK)
        return 0;
    return mark.tasks;
}
