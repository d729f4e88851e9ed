/* Two workers that save tasks, of which one has been replaced and does not know it: what it says changes nothing. In the end the tasks are
 * there that were saved and not done, and no others.
 */
#include "test/sim/workload/sim_work.h"

#include <stdlib.h>

#include "node/services/base/keys.h"
#include "schemas/generated/common.h"
#include "schemas/generated/work.h"

enum save_end { SAVE_UNKNOWN, SAVE_MADE, SAVE_REFUSED };

struct save {
    size_t request; /* place + 1 */
    uint32_t shard;
    uint64_t version;
    struct id task, done; /* done zero: none */
    enum save_end end;
};

struct work_tasks {
    struct save *saves;
    size_t count, size;
    uint64_t versions[FLEET_SHARDS_MAX]; /* the newest that was heard of */
};

static struct work_tasks *tasks_of (void)
{
    struct sim_work *work = work_of ();
    if (!work->tasks)
        work->tasks = calloc (1, sizeof *work->tasks);
    maitre_assert (work->tasks != NULL);
    return work->tasks;
}

/* A task of the shard that was saved, and that nobody has tried to end. */
static struct id to_do (const struct work_tasks *tasks, uint32_t shard)
{
    for (size_t i = tasks->count; i > 0; i--) {
        const struct save *save = &tasks->saves[i - 1];
        bool tried = save->shard != shard || save->end != SAVE_MADE;
        for (size_t j = i; j < tasks->count && !tried; j++)
            tried = id_equal (&tasks->saves[j].done, &save->task);
        if (!tried)
            return save->task;
    }
    return (struct id){{0}};
}

size_t work_tasks_ask (uint32_t shard)
{
    struct work_tasks *tasks = tasks_of ();
    struct principal who = work_admin ();
    struct save save = {.shard = shard, .version = tasks->versions[shard], .task = work_new_id (shard)};
    if (save.version > 0 && sim_chance (4))
        save.version--; /* the one that was replaced */
    if (sim_chance (2))
        save.done = to_do (tasks, shard);
    struct task task = {.task = save.task,
        .kind = TASK_KIND_MAIL,
        .provider = work_of ()->shards[shard].provider_id,
        .about = save.task};
    struct work_save_request value = {.about = save.task,
        .version = save.version,
        .has_tasks = true,
        .tasks = &task,
        .tasks_count = 1,
        .has_done = !id_is_zero (&save.done),
        .done = &save.done,
        .done_count = 1};
    save.request = work_request_new (WORK_SAVE, shard, 0, &who, &value);
    sim_grow (&tasks->saves, &tasks->size, tasks->count, sizeof *tasks->saves);
    tasks->saves[tasks->count++] = save;
    return save.request;
}

void work_tasks_settled (size_t place, const struct sim_answer *answer)
{
    struct work_tasks *tasks = tasks_of ();
    struct work_save_reply reply;
    struct refusal refusal;
    size_t at = 0;
    while (tasks->saves[at].request != place)
        at++;
    struct save *save = &tasks->saves[at];
    uint64_t *newest = &tasks->versions[save->shard], version = 0;
    save->end = answer->status == STATUS_OK ? SAVE_MADE : SAVE_REFUSED;
    if (answer->status != STATUS_OK) {
        if (codec_decode (&refusal_type, answer->body, CODEC_STRICT, NULL, &refusal, NULL) == STATUS_OK &&
            refusal.has_version)
            version = refusal.version;
    } else if (codec_decode (&work_save_reply_type, answer->body, CODEC_STRICT, NULL, &reply, NULL) != STATUS_OK) {
        sim_fail ("a reply to work.Save does not decode");
    } else if (reply.version != save->version + 1) {
        sim_fail ("shard %u: a worker that was replaced saves on", save->shard);
    } else {
        version = reply.version;
    }
    *newest = version > *newest ? version : *newest;
}

void work_tasks_final (void)
{
    const struct work_tasks *tasks = tasks_of ();
    for (size_t i = 0; i < tasks->count; i++) {
        const struct save *save = &tasks->saves[i];
        enum save_end done = SAVE_REFUSED;
        if (save->end != SAVE_MADE)
            continue;
        for (size_t j = i + 1; j < tasks->count; j++)
            if (id_equal (&tasks->saves[j].done, &save->task) && tasks->saves[j].end != SAVE_REFUSED)
                done = tasks->saves[j].end;
        struct state state = *history_state (save->shard);
        struct key key = key_entity (TABLE_TASK, &save->task);
        struct bytes stored;
        bool there = state_get (&state, key_of (&key), &stored);
        if (done != SAVE_UNKNOWN && there != (done == SAVE_REFUSED))
            sim_fail ("shard %u: a task that was %s", save->shard, there ? "done is still there" : "saved is gone");
    }
}
