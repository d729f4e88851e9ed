/* Steps through keys one at a time, for loops that read or write between two rows. Pure; internal to the services. */
#ifndef MAITRED_NODE_SERVICES_BASE_ROWS_H
#define MAITRED_NODE_SERVICES_BASE_ROWS_H

#include "node/services/base/keys.h"
#include "node/services/state.h"

static inline bool rows_take_key (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    key_bytes (argument, key);
    return false;
}

/* Moves *at to the next key that has the prefix. It may begin anywhere, or be empty. False if there is none. */
static inline bool rows_next (struct state *state, struct key prefix, struct key *at)
{
    struct key from = prefix, found = {.len = 0};
    if (bytes_compare (key_of (at), key_of (&prefix)) >= 0) {
        from = *at;
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
    key_after_prefix (&prefix);
    if (bytes_compare (key_of (&from), key_of (&prefix)) < 0)
        state_scan (state, key_of (&from), key_of (&prefix), false, rows_take_key, &found);
    if (found.len > 0)
        *at = found;
    return found.len > 0;
}

/* Moves *at to the key before it, unless that is before `first`. */
static inline bool rows_previous (struct state *state, const struct key *first, struct key *at)
{
    struct key found = {.len = 0};
    if (bytes_compare (key_of (first), key_of (at)) < 0)
        state_scan (state, key_of (first), key_of (at), true, rows_take_key, &found);
    if (found.len > 0)
        *at = found;
    return found.len > 0;
}

/* The id with which the key ends. */
static inline struct id rows_last_id (const struct key *key)
{
    struct id id;
    maitre_assert (key->len > ID_SIZE);
    memcpy (id.b, key->b + key->len - ID_SIZE, ID_SIZE);
    return id;
}

#endif
