/* The errors of tasks that a node recognises. maitre-worker writes them and the shards store them, so they never
 * change. */
#ifndef MAITRED_SCHEMAS_FORMATS_TASK_ERROR_H
#define MAITRED_SCHEMAS_FORMATS_TASK_ERROR_H

/* The event was not sent, because its webhook had stopped. */
#define TASK_ERROR_LINK_ENDED "the webhook's maker had lost the right to it"

#endif
