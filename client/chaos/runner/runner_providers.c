/* Finds the shards of the providers that the steps name. The user's command can create a provider at any time, so the
 * missing ones are looked up in the background, where that does not delay a fault.
 */
#include <string.h>

#include "client/chaos/runner/runner.h"

#define ANSWER_FILE "provider.json"
#define TIMEOUT_MS "30000"
#define AGAIN_MS 200

/* The name at that position, if its shard is not known yet. */
static const char *missing_name (const struct runner *runner, uint32_t position)
{
    const struct runner_step *step = &runner->steps[position / 2];
    const struct script_target *target = position % 2 == 0 ? &step->line->fault.target : &step->line->fault.other;
    return target->provider[0] != '\0' && step->shards[position % 2] == 0 ? target->provider : NULL;
}

static void start (struct runner *runner, uint32_t position)
{
    runner->lookup.position = position;
    runner->lookup.pid =
        nemesis_where_start (&runner->nemesis, "--id", missing_name (runner, position), TIMEOUT_MS, ANSWER_FILE);
}

/* Waits for the lookup for at most wait_ms, and gives its answer to every step that names the same provider. */
static void finish (struct runner *runner, uint64_t wait_ms)
{
    int code = runner->lookup.pid == 0 ? -1 : nemesis_wait (runner->lookup.pid, wait_ms);
    if (code < 0)
        return;
    const char *name = missing_name (runner, runner->lookup.position);
    uint64_t shard = code == 0 ? nemesis_where_answer (&runner->nemesis, ANSWER_FILE, "shard") : 0;
    runner->lookup.pid = 0;
    runner->lookup.next_ms = nemesis_now_ms () + AGAIN_MS;
    for (uint32_t i = 0; i < 2 * runner->script->steps_count && shard <= runner->script->shards; i++)
        if (missing_name (runner, i) != NULL && strcmp (missing_name (runner, i), name) == 0)
            runner->steps[i / 2].shards[i % 2] = (uint32_t) shard;
}

bool runner_providers_open (struct runner *runner)
{
    for (uint32_t i = 0; i < 2 * runner->script->steps_count; i++) {
        if (missing_name (runner, i) == NULL)
            continue;
        start (runner, i);
        finish (runner, NEMESIS_READY_MS);
        runner_providers_close (runner);
        if (missing_name (runner, i) != NULL && runner->main == NULL) {
            runner_complain (runner->options->file, runner->steps[i / 2].line->line,
                "after the setup commands, there is no single provider named '%s'", missing_name (runner, i));
            return false;
        }
    }
    return true;
}

void runner_providers_advance (struct runner *runner)
{
    uint32_t positions = 2 * runner->script->steps_count;
    finish (runner, 0);
    if (nemesis_now_ms () < runner->lookup.next_ms)
        return;
    runner->lookup.next_ms = nemesis_now_ms () + AGAIN_MS;
    for (uint32_t i = 1; i <= positions && runner->lookup.pid == 0; i++)
        if (missing_name (runner, (runner->lookup.position + i) % positions) != NULL)
            start (runner, (runner->lookup.position + i) % positions);
}

void runner_providers_close (struct runner *runner)
{
    nemesis_end (&runner->lookup.pid);
}
