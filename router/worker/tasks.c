/* The kinds of tasks: a new one is a line here, and a file with its function. */
#include "router/worker/calendars.h"
#include "router/worker/worker.h"

const struct task_type task_types[] = {
    {.kind = MAITRED_TASK_KIND_POSTCODE, .threads = 8, .run = postcode_run},
    {.kind = CALENDARS_TASK_KIND, .threads = 16, .run = calendar_fetch_run},
    {.kind = MAITRED_TASK_KIND_WEBHOOK, .threads = 24, .run = webhook_run, .hear = webhook_hear},
    {.kind = MAITRED_TASK_KIND_MAIL, .threads = 4, .run = mail_run, .hear = mail_hear},
    {.kind = MAITRED_TASK_KIND_PAYMENT,
        .threads = 12,
        .run = payment_run,
        .hear = payment_hear,
        .is_on = payments_are_on},
};
const size_t task_types_count = sizeof task_types / sizeof *task_types;
