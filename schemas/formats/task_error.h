/* The errors of tasks that a node recognises. maitre-worker writes them and the shards store them, so they never
 * change. */
#ifndef MAITRED_SCHEMAS_FORMATS_TASK_ERROR_H
#define MAITRED_SCHEMAS_FORMATS_TASK_ERROR_H

/* The event was not sent, because its webhook had stopped. */
#define TASK_ERROR_LINK_ENDED "the webhook's maker had lost the right to it"

/* A mail's error names its kind, and continues after ": ". This continuation begins a failure of that one address. */
#define TASK_ERROR_ADDRESS "the address "
/* And this one says that the operator has not set up such mail. */
#define TASK_ERROR_MAIL_OFF "maitre-worker needs --mail and --site to send it"

#endif
