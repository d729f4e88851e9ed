/* Searches for a small subset of a scenario's steps that still fails, by removing ever smaller groups of them. Pure.
 */
#ifndef MAITRED_CLIENT_CHAOS_SCRIPT_SHRINK_H
#define MAITRED_CLIENT_CHAOS_SCRIPT_SHRINK_H

#include "client/chaos/script/script.h"

enum script_trial { SCRIPT_TRIAL_FAILS, SCRIPT_TRIAL_PASSES, SCRIPT_TRIAL_STOP };
typedef enum script_trial script_trial_fn (const struct script *candidate, void *user);

/* Removes steps from a failing script whose steps do not refer to each other. The result is the last candidate that
 * failed. True: it also passed without each single step that is left. False: a trial said stop, or memory ran out. */
bool script_shrink (struct script *script, script_trial_fn *trial, void *user);

#endif
