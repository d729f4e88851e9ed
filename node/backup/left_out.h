/* What happened after the time that is restored: the callers' requests, for the operator, and what the worker has sent.
 *
 * Module: node/backup, not pure: it writes the file LEFT_OUT_NAME. Thread safety: one thread.
 */
#ifndef MAITRED_NODE_BACKUP_LEFT_OUT_H
#define MAITRED_NODE_BACKUP_LEFT_OUT_H

#include <stdio.h>

#include "node/services/state.h"
#include "schemas/backup_files/backup_io.h"
#include "schemas/generated/log.h"
#include "schemas/generated/methods.h"

#define LEFT_OUT_NAME "left-out.csv"

struct left_out_totals {
    uint64_t requests;
    uint64_t by_method[METHOD_COUNT]; /* in the order of `methods` */
    uint64_t card_payments;           /* requests for new ones */
};

struct left_out {
    struct left_out_totals totals;
    uint64_t until_ms;
    char path[BACKUP_PATH_BYTES];
    FILE *file;
    struct id *sent; /* tasks */
    size_t sent_count, sent_capacity;
};

/* Creates the file in `dir`. INTERNAL, RESOURCE_EXHAUSTED. It needs left_out_close in any case. */
WARN_UNUSED enum status left_out_init (
    struct left_out *left_out, const char *dir, uint64_t until_ms, struct backup_error *error);
void left_out_close (struct left_out *left_out);

/* RESOURCE_EXHAUSTED. */
WARN_UNUSED enum status left_out_add (
    struct left_out *left_out, const struct log_entry *entry, struct backup_error *error);

/* Removes the mails and webhook deliveries that were sent later from a shard's tasks, and returns their number. */
uint64_t left_out_drop_sent (const struct left_out *left_out, struct state *state);

/* Syncs the file. INTERNAL. */
WARN_UNUSED enum status left_out_finish (struct left_out *left_out, struct backup_error *error);

#endif
