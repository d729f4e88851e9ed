/* What this node itself holds: its key pair, the next one while it changes, and the cluster's secrets. Those that have changed lie in the
 * data folder, since the files that the node was set up with may be read-only, and count before these.
 *
 * A new key pair: made here and kept -> the record has its public half as the next one -> others have had the time to hear of it -> it
 * takes the place of the old one on the disk, and the node starts again with it -> the record has it alone. At each point the disk and the
 * record say what comes next. */
#include <stdlib.h>

#include "node/members/membership.h"

#define KEYS_FILE "keys" /* the pair in use, and the next one: public and secret half in Z85 */
#define SECRETS_FILE MEMBERS_SECRETS_FILE
#define FRESH_FILE "secrets-made" /* one with a secret that this node has made; it counts once the record names it */
#define PAIR_BYTES (2 * CURVE_KEY_TEXT_LEN)
#define HEARD_MS 2500 /* nodes ask some times a second, and an idle client of a single node once a second */

/* ---- on the disk */

static void take_pair (const uint8_t *from, struct curve_keys *pair)
{
    memcpy (pair->public_text, from, CURVE_KEY_TEXT_LEN);
    memcpy (pair->secret_text, from + CURVE_KEY_TEXT_LEN, CURVE_KEY_TEXT_LEN);
    pair->public_text[CURVE_KEY_TEXT_LEN] = pair->secret_text[CURVE_KEY_TEXT_LEN] = '\0';
}

static size_t put_pair (const struct curve_keys *pair, uint8_t *to)
{
    memcpy (to, pair->public_text, CURVE_KEY_TEXT_LEN);
    memcpy (to + CURVE_KEY_TEXT_LEN, pair->secret_text, CURVE_KEY_TEXT_LEN);
    return PAIR_BYTES;
}

static void save_keys (struct core *core, const struct curve_keys *used, const struct curve_keys *next)
{
    uint8_t content[2 * PAIR_BYTES];
    size_t len = put_pair (used, content);
    if (next != NULL)
        len += put_pair (next, content + len);
    if (store_file_put (core->store, KEYS_FILE, bytes_of (content, len)) != STATUS_OK)
        node_halt ("the node's key cannot be written: check the disk");
    explicit_bzero (content, sizeof content);
}

static bool load_keys (struct membership *membership, struct node_error *error)
{
    struct core *core = membership->core;
    struct curve_keys *next = &membership->keyring.next;
    uint8_t *content = NULL;
    size_t len = 0;
    enum status status = store_file_get (core->store, KEYS_FILE, &content, &len);
    if (status == STATUS_NOT_FOUND)
        return true;
    bool good = status == STATUS_OK && (len == PAIR_BYTES || len == 2 * PAIR_BYTES);
    if (good)
        take_pair (content, &core->config.keys);
    if (good && len > PAIR_BYTES)
        take_pair (content + PAIR_BYTES, next);
    good = good && curve_keys_valid (&core->config.keys) && (next->public_text[0] == '\0' || curve_keys_valid (next));
    if (content != NULL)
        explicit_bzero (content, len);
    free (content);
    if (!good)
        return node_fail (error, NODE_EXIT_KEY,
            "%s/files/" KEYS_FILE
            " does not read, and the others take no other key of this node: let this machine join "
            "anew, then remove node %u",
            core->config.data, core->config.node);
    struct cluster_member *self = &core->config.nodes.nodes[core->config.node - 1];
    memcpy (self->public_text, core->config.keys.public_text, sizeof self->public_text);
    return true;
}

static bool load_ring (struct membership *membership, const char *name, uint8_t ring[IDENTITY_RING_BYTES])
{
    uint8_t *content = NULL;
    size_t len = 0;
    enum status status = store_file_get (membership->core->store, name, &content, &len);
    bool good = status == STATUS_OK && identity_ring_valid (bytes_of (content, len));
    if (good)
        memcpy (ring, content, IDENTITY_RING_BYTES);
    else if (status != STATUS_NOT_FOUND)
        event_log (EVENT_LOG_WARN, "the kept secrets of the cluster do not read: the other nodes have them");
    if (content != NULL)
        explicit_bzero (content, len);
    free (content);
    return good;
}

bool own_keys_load (struct membership *membership, struct node_error *error)
{
    uint8_t ring[IDENTITY_RING_BYTES];
    if (!membership->core->config.curve)
        return true;
    if (load_ring (membership, SECRETS_FILE, ring) &&
        identity_ring_take (membership->calls->identity, bytes_of (ring, sizeof ring)) != STATUS_OK)
        return node_fail (error, NODE_EXIT_KEY,
            "%s has the secrets of another cluster than %s: give the node the files of one cluster",
            membership->core->config.data, membership->core->config.secret_path);
    explicit_bzero (ring, sizeof ring);
    (void) load_ring (membership, FRESH_FILE, membership->keyring.fresh);
    return load_keys (membership, error);
}

void own_keys_close (struct membership *membership)
{
    curve_keys_close (&membership->keyring.next);
    explicit_bzero (membership->keyring.fresh, sizeof membership->keyring.fresh);
}

/* ---- the cluster's secrets */

static bool is_newest (const struct keyring *record, const uint8_t ring[IDENTITY_RING_BYTES])
{
    struct id print = identity_ring_print (ring);
    return identity_ring_newest (ring) == record->secret && (!record->has_print || id_equal (&print, &record->print));
}

bool own_keys_whole (const struct membership *membership)
{
    uint8_t ring[IDENTITY_RING_BYTES];
    identity_ring (membership->calls->identity, ring);
    bool whole = is_newest (&membership->keyring.record, ring);
    explicit_bzero (ring, sizeof ring);
    return whole;
}

static void take_ring (struct membership *membership, struct bytes ring)
{
    const struct keyring *record = &membership->keyring.record;
    membership->keyring.ticket = file_writer_put (&membership->core->files, SECRETS_FILE, ring, "the cluster's secret");
    if (identity_ring_take (membership->calls->identity, ring) != STATUS_OK) {
        event_log (EVENT_LOG_ERROR, "another node has the secret of another cluster: compare their cluster.secret");
        return;
    }
    identity_ring_use (membership->calls->identity, (uint32_t) record->signs, (uint32_t) record->oldest);
}

void own_keys_hear (struct membership *membership, struct bytes ring)
{
    if (!identity_ring_valid (ring) || own_keys_whole (membership) ||
        !is_newest (&membership->keyring.record, ring.data))
        return;
    take_ring (membership, ring);
    event_log (EVENT_LOG_INFO, "this node has the cluster's new secret",
        event_log_u64 ("secret", membership->keyring.record.secret));
}

void own_keys_renew_secret (struct membership *membership)
{
    struct keyring_state *state = &membership->keyring;
    const uint32_t number = (uint32_t) state->record.secret + 1;
    if (state->fresh_signs == state->record.signs && identity_ring_newest (state->fresh) == number)
        return;
    state->fresh_signs = state->record.signs;
    identity_ring_renew (membership->calls->identity, number, state->fresh);
    state->ticket = file_writer_put (
        &membership->core->files, FRESH_FILE, bytes_of (state->fresh, IDENTITY_RING_BYTES), "the cluster's secret");
}

/* ---- the own key pair */

bool own_keys_renew (struct membership *membership)
{
    struct core *core = membership->core;
    struct curve_keys *next = &membership->keyring.next;
    if (next->public_text[0] != '\0')
        return true; /* it is under way */
    if (curve_keys_make (next) != STATUS_OK)
        return false;
    save_keys (core, &core->config.keys, next);
    return true;
}

static void change_over (struct membership *membership)
{
    struct core *core = membership->core;
    save_keys (core, &membership->keyring.next, NULL);
    core->renewed = true;
    event_log (EVENT_LOG_INFO, "this node starts again, with its new key");
}

static bool has (bool there, struct bytes key, const char *text)
{
    char own[CURVE_KEY_TEXT_LEN + 1];
    if (there)
        curve_key_encode (key.data, own);
    return there && strcmp (own, text) == 0;
}

bool own_keys_lost (const struct membership *membership)
{
    const struct core *core = membership->core;
    const struct node_keys *row = keyring_node (&membership->keyring.record, core->config.node);
    const char *used = core->config.keys.public_text;
    return row != NULL && (row->has_key || row->has_next) && !has (row->has_key, row->key, used) &&
           !has (row->has_next, row->next, used);
}

/* True: the record is to be told of a key. */
static bool key_step (struct membership *membership, struct change_keyring_request *request, uint8_t *key)
{
    struct core *core = membership->core;
    struct keyring_state *state = &membership->keyring;
    const struct node_keys *row = keyring_node (&state->record, core->config.node);
    const char *next = state->next.public_text, *used = core->config.keys.public_text;
    /* The record has room for one next key. While that is the one in use, another would lock this node out. */
    bool over = row != NULL && has (row->has_next, row->next, used), changes = next[0] != '\0' && !over;
    if (core->renewed || (row != NULL && row->has_forbidden))
        return false;
    if (changes && row != NULL && has (row->has_next, row->next, next)) {
        const bool is_refused = row->has_key && !has (true, row->key, used); /* so its restart stops nothing */
        if (state->heard_ms == 0)
            state->heard_ms = core->now_ms;
        else if (core->now_ms >= state->heard_ms + HEARD_MS && (is_refused || key_restart_is_due (membership)))
            change_over (membership);
        return false;
    }
    enum status status = curve_key_decode (bytes_text (changes ? next : used), key);
    maitre_assert (status == STATUS_OK);
    request->step = changes ? KEYRING_STEP_ADD_KEY : KEYRING_STEP_TAKE_KEY;
    request->has_key = true;
    request->key = bytes_of (key, CURVE_KEY_BYTES);
    return changes || over;
}

/* Who left before it had the newest secret needs none. */
static uint32_t gone (const struct membership *membership)
{
    const struct core *core = membership->core;
    const struct keyring *record = &membership->keyring.record;
    bool leads = core->replicas[0] != NULL && core->replicas[0]->leader_node == core->config.node;
    for (size_t i = 0; leads && i < record->awaited_count; i++) {
        uint64_t node = record->awaited[i];
        if (node <= core->config.nodes.node_count && core->config.nodes.nodes[node - 1].left)
            return (uint32_t) node;
    }
    return 0;
}

bool own_keys_step (struct membership *membership, struct change_keyring_request *request, uint8_t key[CURVE_KEY_BYTES])
{
    const struct core *core = membership->core;
    const struct keyring *record = &membership->keyring.record;
    uint32_t node = core->config.node;
    own_keys_hear (membership, bytes_of (membership->keyring.fresh, IDENTITY_RING_BYTES));
    if (!file_writer_has_written (&core->files, membership->keyring.ticket))
        return false;
    if (!keyring_awaits (record, node) || !own_keys_whole (membership))
        node = gone (membership);
    if (node != 0) {
        *request = (struct change_keyring_request){.step = KEYRING_STEP_HAS_SECRET,
            .has_node = true,
            .node = node,
            .has_secret = true,
            .secret = record->secret};
        return true;
    }
    *request = (struct change_keyring_request){.has_node = true, .node = core->config.node};
    return key_step (membership, request, key);
}
