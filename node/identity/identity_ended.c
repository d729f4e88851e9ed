/* Tokens that ended early, as the system shard tells it. */
#include <stdlib.h>
#include <string.h>

#include "node/identity/identity_internal.h"
#include "schemas/runtime/assert.h"

static int order (const void *a, const void *b)
{
    const struct ended_tokens *left = a, *right = b;
    int by_id = id_compare (&left->id, &right->id);
    return by_id != 0 ? by_id : (left->said_ms < right->said_ms) - (left->said_ms > right->said_ms);
}

enum status identity_ended_put (
    struct identity *identity, const struct ended_tokens *rows, size_t count, uint64_t forget_ms)
{
    size_t all = identity->ended_count + count, kept = 0;
    struct ended_tokens *merged = malloc ((all + 1) * sizeof *merged);
    if (merged == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    if (identity->ended_count > 0)
        memcpy (merged, identity->ended, identity->ended_count * sizeof *merged);
    if (count > 0)
        memcpy (merged + identity->ended_count, rows, count * sizeof *merged);
    qsort (merged, all, sizeof *merged, order);
    /* Of each id the newest row comes first. */
    for (size_t i = 0; i < all; i++)
        if (merged[i].said_ms >= forget_ms && (kept == 0 || !id_equal (&merged[kept - 1].id, &merged[i].id)))
            merged[kept++] = merged[i];
    free (identity->ended);
    identity->ended = merged;
    identity->ended_count = kept;
    return STATUS_OK;
}

const struct ended_tokens *identity_ended (const struct identity *identity, size_t *count)
{
    *count = identity->ended_count;
    return identity->ended;
}

static int find (const void *id, const void *row)
{
    return id_compare (id, &((const struct ended_tokens *) row)->id);
}

static bool judge (const struct identity *identity, const struct id *id, struct identity_claims *claims)
{
    const struct ended_tokens *row = identity->ended_count == 0 ? NULL
                                                                : bsearch (id, identity->ended, identity->ended_count,
                                                                      sizeof *identity->ended, find);
    if (row == NULL)
        return true;
    if (row->has_roles && claims->issued_ms <= row->roles_ms)
        claims->roles &= row->roles;
    return !row->has_ended_ms || claims->issued_ms > row->ended_ms;
}

struct id identity_session_name (const struct id *user, const struct id *session)
{
    struct id name;
    int failed = crypto_generichash (name.b, ID_SIZE, session->b, ID_SIZE, user->b, ID_SIZE);
    maitre_assert (failed == 0);
    return name;
}

bool identity_ended_judge (const struct identity *identity, struct identity_claims *claims)
{
    if (!judge (identity, &claims->principal, claims))
        return false;
    if (identity->ended_count == 0 || claims->kind != PRINCIPAL_KIND_USER || id_is_zero (&claims->session))
        return true;
    /* Nodes of the second release end a session under its own id. */
    struct id name = identity_session_name (&claims->principal, &claims->session);
    return judge (identity, &name, claims) && judge (identity, &claims->session, claims);
}
