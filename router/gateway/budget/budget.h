/* Runs a function in slices of counted work. The function has a stack of its own (it is a coroutine), so it can pause
 * wherever it counts work, even inside jansson.
 *
 * Work is counted in units of roughly one nanosecond. Every allocation of jansson's and every value of a JSON writer
 * is counted already. Only a long loop that uses neither has to call budget_spend.
 *
 * Thread safety: a task belongs to one thread. Outside a task, nothing is counted and nothing pauses.
 *
 * The caller's duties
 *  1. Other requests run during a pause. Keep no pointer into data that they change while you make or free JSON.
 *  2. A task does not run another task.
 */
#ifndef MAITRED_ROUTER_GATEWAY_BUDGET_BUDGET_H
#define MAITRED_ROUTER_GATEWAY_BUDGET_BUDGET_H

#include <stddef.h>
#include <stdint.h>

#define BUDGET_SLICE 1000000

/* What things cost. */
#define BUDGET_ALLOCATION 50
#define BUDGET_VALUE 15
#define BUDGET_DECODED_BYTE 6
#define BUDGET_PRINTED_BYTE 10
#define BUDGET_COMPRESSED_BYTE 10
#define BUDGET_CALL 5000

struct budget_task;

/* Call it before any other function of jansson. */
void budget_count_json (void);

/* NULL without memory. A task that is destroyed must not be paused. */
struct budget_task *budget_task_new (size_t scratch_bytes);
void budget_task_destroy (struct budget_task **task);
uint8_t *budget_task_scratch (const struct budget_task *task);

/* Calls the function, or continues it if the task is paused, and subtracts its work from *left. True: it has returned.
 * False: it is paused, because *left is used up. */
bool budget_task_run (struct budget_task *task, void (*function) (void *), void *argument, int64_t *left);

/* memcpy that counts its work. */
void budget_copy (void *to, const void *from, size_t len);

/* Both are only for budget_spend. */
extern thread_local int64_t budget_left;
void budget_pause (void);

static inline void budget_spend (size_t units)
{
    budget_left -= (int64_t) units;
    if (budget_left < 0)
        budget_pause ();
}

#endif
