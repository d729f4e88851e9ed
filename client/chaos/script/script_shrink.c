/* Delta debugging over the steps of a scenario. */
#include "client/chaos/script/script_shrink.h"

#include <stdlib.h>
#include <string.h>

/* Tries the script without `count` steps from `first` on, and adopts that if it fails. */
static enum script_trial try_without (
    struct script *script, uint32_t first, uint32_t count, script_trial_fn *trial, void *user)
{
    struct script candidate = *script;
    candidate.steps = malloc (script->steps_count * sizeof *candidate.steps);
    if (candidate.steps == NULL)
        return SCRIPT_TRIAL_STOP;
    candidate.steps_count = 0;
    candidate.steps_capacity = script->steps_count;
    for (uint32_t i = 0; i < script->steps_count; i++)
        if (i < first || i - first >= count)
            candidate.steps[candidate.steps_count++] = script->steps[i];
    enum script_trial result = trial (&candidate, user);
    if (result == SCRIPT_TRIAL_FAILS) {
        script_close (script);
        *script = candidate;
    } else {
        script_close (&candidate);
    }
    return result;
}

bool script_shrink (struct script *script, script_trial_fn *trial, void *user)
{
    /* The first trial has no faults at all. Later ones keep a step, because that trial has passed. */
    enum script_trial result =
        script->steps_count == 0 ? SCRIPT_TRIAL_FAILS : try_without (script, 0, script->steps_count, trial, user);
    uint32_t size = (script->steps_count + 1) / 2;
    while (result != SCRIPT_TRIAL_STOP && script->steps_count > 1) {
        bool removed = false;
        for (uint32_t end = script->steps_count; end > 0 && result != SCRIPT_TRIAL_STOP;) {
            uint32_t count = size < end ? size : end;
            end -= count; /* late faults go first, because that also shortens the runs */
            if (count == script->steps_count)
                break;
            result = try_without (script, end, count, trial, user);
            removed = removed || result == SCRIPT_TRIAL_FAILS;
        }
        if (size == 1 && !removed)
            break;
        size = (size + 1) / 2;
    }
    return result != SCRIPT_TRIAL_STOP;
}
