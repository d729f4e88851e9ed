#include "node/legacy/placement/keyring.h"

#include <string.h>

#include "schemas/runtime/assert.h"

static const struct keyring_objection objections[] = {
    [KEYRING_BAD_REQUEST] = {STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
        "a node says which key or secret it means: let maitre node and maitre cluster ask it"},
    [KEYRING_FORBIDDEN] = {STATUS_FAILED_PRECONDITION, "NODE_FORBIDDEN",
        "the node's key is forbidden: allow it first, with maitre node forbid --undo"},
    [KEYRING_OVERTAKEN] = {STATUS_FAILED_PRECONDITION, "CHANGED_MEANWHILE",
        "somebody else changed the same: look at it again, and then decide"},
    [KEYRING_SPREADING] = {STATUS_FAILED_PRECONDITION, "NODES_AWAITED",
        "not every node has the new secret yet: start those that are down, or forbid the key of one that is lost"},
    [KEYRING_FORMER_COUNTS] = {STATUS_FAILED_PRECONDITION, "FORMER_SECRET_COUNTS",
        "tokens of the former secret still count: end them first, with maitre cluster rotate-secret --end-old"},
    [KEYRING_NO_MEMORY] = {STATUS_RESOURCE_EXHAUSTED, "NO_MEMORY", "the request is too large; report this"},
};

const struct keyring_objection *keyring_objection (enum keyring_verdict verdict)
{
    maitre_assert (verdict != KEYRING_FINE && verdict < sizeof objections / sizeof *objections);
    return &objections[verdict];
}

struct keyring keyring_none (void)
{
    return (struct keyring){.secret = 1, .signs = 1, .oldest = 1};
}

bool keyring_valid (const struct keyring *record)
{
    for (size_t i = 1; i < record->nodes_count; i++) {
        if (record->nodes[i - 1].node >= record->nodes[i].node)
            return false;
    }
    return record->oldest <= record->signs && record->signs <= record->secret &&
           (record->signs < record->secret) == (record->awaited_count > 0);
}

const struct node_keys *keyring_node (const struct keyring *record, uint64_t node)
{
    for (size_t i = 0; i < record->nodes_count; i++) {
        if (record->nodes[i].node == node)
            return &record->nodes[i];
    }
    return NULL;
}

bool keyring_awaits (const struct keyring *record, uint64_t node)
{
    for (size_t i = 0; i < record->awaited_count; i++) {
        if (record->awaited[i] == node)
            return true;
    }
    return false;
}

/* ---- nodes */

/* The node's row in a copy of the array, made where there is none. NULL: no memory. */
static struct node_keys *own_row (struct keyring *record, uint64_t node, struct arena *arena)
{
    struct node_keys *nodes = arena_alloc (arena, (record->nodes_count + 1) * sizeof *nodes);
    size_t at = 0;
    if (nodes == NULL)
        return NULL;
    while (at < record->nodes_count && record->nodes[at].node < node)
        at++;
    bool there = at < record->nodes_count && record->nodes[at].node == node;
    if (at > 0)
        memcpy (nodes, record->nodes, at * sizeof *nodes);
    if (at < record->nodes_count)
        memcpy (nodes + at + !there, record->nodes + at, (record->nodes_count - at) * sizeof *nodes);
    if (!there)
        nodes[at] = (struct node_keys){.node = node};
    record->nodes = nodes;
    record->nodes_count += !there;
    return &nodes[at];
}

/* The last one that everybody waited for: the new secret signs from now on. */
static enum keyring_verdict await_no_more (struct keyring *record, uint64_t node, struct arena *arena)
{
    size_t kept = 0;
    if (!keyring_awaits (record, node))
        return KEYRING_FINE;
    uint64_t *awaited = arena_alloc (arena, record->awaited_count * sizeof *awaited);
    if (awaited == NULL)
        return KEYRING_NO_MEMORY;
    for (size_t i = 0; i < record->awaited_count; i++) {
        if (record->awaited[i] != node)
            awaited[kept++] = record->awaited[i];
    }
    record->awaited = awaited;
    record->awaited_count = kept;
    if (kept == 0)
        record->signs = record->secret;
    record->number++;
    return KEYRING_FINE;
}

static enum keyring_verdict forbid (struct keyring *record, uint64_t node, bool forbidden, struct arena *arena)
{
    const struct node_keys *now = keyring_node (record, node);
    if ((now != NULL && now->has_forbidden) == forbidden)
        return KEYRING_FINE;
    struct node_keys *row = own_row (record, node, arena);
    if (row == NULL)
        return KEYRING_NO_MEMORY;
    row->has_forbidden = row->forbidden = forbidden;
    record->number++;
    return forbidden ? await_no_more (record, node, arena) : KEYRING_FINE;
}

static bool is_key (bool has, struct bytes key, struct bytes other)
{
    return has && bytes_equal (key, other);
}

static enum keyring_verdict add_key (struct keyring *record, uint64_t node, struct bytes key, struct arena *arena)
{
    const struct node_keys *now = keyring_node (record, node);
    if (now != NULL && now->has_forbidden)
        return KEYRING_FORBIDDEN;
    if (now != NULL && (is_key (now->has_key, now->key, key) || is_key (now->has_next, now->next, key)))
        return KEYRING_FINE;
    struct node_keys *row = own_row (record, node, arena);
    if (row == NULL)
        return KEYRING_NO_MEMORY;
    row->has_next = true;
    row->next = key;
    record->number++;
    return KEYRING_FINE;
}

static enum keyring_verdict take_key (struct keyring *record, uint64_t node, struct bytes key, struct arena *arena)
{
    const struct node_keys *now = keyring_node (record, node);
    if (now != NULL && now->has_forbidden)
        return KEYRING_FORBIDDEN;
    if (now != NULL && is_key (now->has_key, now->key, key) && !now->has_next)
        return KEYRING_FINE;
    if ((now == NULL || !is_key (now->has_next, now->next, key)))
        return KEYRING_OVERTAKEN;
    struct node_keys *row = own_row (record, node, arena);
    if (row == NULL)
        return KEYRING_NO_MEMORY;
    *row = (struct node_keys){.node = node, .has_key = true, .key = key};
    record->number++;
    return KEYRING_FINE;
}

/* ---- the secret */

/* One that not every node has yet has signed nothing: another one may take its place. */
static enum keyring_verdict add_secret (struct keyring *record, const struct change_keyring_request *request)
{
    bool same = record->secret == request->secret && record->has_print && id_equal (&record->print, &request->print);
    if (same)
        return KEYRING_FINE;
    if (request->secret != record->secret + 1)
        return KEYRING_OVERTAKEN;
    if (record->oldest < record->signs)
        return KEYRING_FORMER_COUNTS;
    record->secret = request->secret;
    record->has_print = true;
    record->print = request->print;
    record->awaited = request->awaited;
    record->awaited_count = request->awaited_count;
    record->number++;
    return KEYRING_FINE;
}

static enum keyring_verdict end_secret (struct keyring *record)
{
    if (record->signs < record->secret)
        return KEYRING_SPREADING;
    record->number += record->oldest < record->signs;
    record->oldest = record->signs;
    return KEYRING_FINE;
}

static bool is_whole (const struct change_keyring_request *request)
{
    switch (request->step) {
    case KEYRING_STEP_FORBID:
    case KEYRING_STEP_ALLOW:
        return request->has_node;
    case KEYRING_STEP_ADD_KEY:
    case KEYRING_STEP_TAKE_KEY:
        return request->has_node && request->has_key;
    case KEYRING_STEP_ADD_SECRET:
        return request->has_secret && request->has_print && request->has_awaited;
    case KEYRING_STEP_HAS_SECRET:
        return request->has_node && request->has_secret;
    default:
        return true;
    }
}

enum keyring_verdict keyring_change (
    struct keyring *record, const struct change_keyring_request *request, struct arena *arena)
{
    struct keyring changed = *record;
    enum keyring_verdict verdict = KEYRING_FINE;
    if (!is_whole (request))
        return KEYRING_BAD_REQUEST;
    switch (request->step) {
    case KEYRING_STEP_FORBID:
    case KEYRING_STEP_ALLOW:
        verdict = forbid (&changed, request->node, request->step == KEYRING_STEP_FORBID, arena);
        break;
    case KEYRING_STEP_ADD_KEY:
        verdict = add_key (&changed, request->node, request->key, arena);
        break;
    case KEYRING_STEP_TAKE_KEY:
        verdict = take_key (&changed, request->node, request->key, arena);
        break;
    case KEYRING_STEP_ADD_SECRET:
        verdict = add_secret (&changed, request);
        break;
    case KEYRING_STEP_HAS_SECRET:
        if (request->secret == changed.secret)
            verdict = await_no_more (&changed, request->node, arena);
        break;
    default:
        verdict = end_secret (&changed);
        break;
    }
    if (verdict != KEYRING_FINE)
        return verdict;
    *record = changed;
    maitre_assert (keyring_valid (record));
    return KEYRING_FINE;
}
