/* The errors of tasks that a node recognises. maitre-worker writes them and the shards store them, so they never
 * change. */
#ifndef MAITRED_SCHEMAS_FORMATS_TASK_ERROR_H
#define MAITRED_SCHEMAS_FORMATS_TASK_ERROR_H

/* The event was not sent, because its webhook had stopped. */
#define TASK_ERROR_LINK_ENDED "the webhook's maker had lost the right to it"

/* A mail's error names its kind, and continues after ": ". This continuation begins a failure of that one address. */
#define TASK_ERROR_ADDRESS "the address "
#define TASK_ERROR_ADDRESS_REFUSED TASK_ERROR_ADDRESS "was refused"
/* And this one says that the operator has not set up such mail. */
#define TASK_ERROR_MAIL_OFF "maitre-worker needs --mail and --site to send it"

/* Begins the error of a portal's feed that lacks nothing but its farthest repetitions. YYYY-MM-DD follows. */
#define TASK_ERROR_FEED_CUT "repetitions beyond the limit of 400 events are left out from "

#endif
