/* What a joining node has asked for, kept on disk until its files are complete. An interrupted `maitred join` repeats
 * the same request and gets the stored reply, instead of finding its invitation used.
 *
 * Module: node/daemon. Errors are printed on standard error.
 *
 * Invariants
 *  1. A request is in the journal before it is sent.
 *  2. The journal is written only into an empty folder. While it is there and no node-N.conf is, the other files in
 *     the folder are from the interrupted join.
 */
#ifndef MAITRED_NODE_DAEMON_JOIN_JOURNAL_H
#define MAITRED_NODE_DAEMON_JOIN_JOURNAL_H

#include "node/identity/curve_keys.h"
#include "schemas/runtime/ids.h"

/* It is stored as it is: the same machine reads it again. */
struct join_journal {
    struct id invitation; /* the hash of its secret */
    struct id request;    /* zero: none yet */
    struct curve_keys keys;
};

/* Removes the files of an interrupted join from the folder, except the journal. Returns whether the folder is now
 * empty but for that. */
bool join_journal_clean (const char *folder);

/* Reads the folder's journal if it is for this invitation, and otherwise begins one with new keys. */
bool join_journal_init (struct join_journal *journal, const char *folder, const struct id *invitation_secret);

/* Creates the folder if necessary. */
bool join_journal_save (const struct join_journal *journal, const char *folder);

void join_journal_remove (const char *folder);

#endif
