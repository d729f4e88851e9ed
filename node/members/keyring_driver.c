/* The record of keys in this node (node/keyring): kept in files/keyring, taken from the system shard, acted on.
 *
 * Who holds a replica of shard 0 reads it there. The others, and whoever hears no leader, ask another node some times a second: which may
 * know it by a key that this one does not take any more. */
#include <stdlib.h>

#include "node/members/membership.h"
#include "schemas/runtime/checksum.h"

#define RECORD_FILE MEMBERS_KEYRING_FILE
#define ASK_MS 300
#define ASK_TIME_MS 1000
#define MEMORY_BYTES (KEYRING_ENCODED_MAX + 64 + KEYRING_ARENA_MAX + 64)

/* Into the half of the memory that the record in force does not use. */
static bool decode (struct keyring_state *state, struct bytes bytes, struct keyring *record)
{
    struct arena arena;
    arena_init (&arena, state->memory[!state->half], MEMORY_BYTES);
    uint8_t *copy = bytes.len <= KEYRING_ENCODED_MAX ? arena_alloc (&arena, bytes.len + 1) : NULL;
    if (copy == NULL)
        return false;
    if (bytes.len > 0)
        memcpy (copy, bytes.data, bytes.len); /* what is decoded borrows from it */
    return codec_decode (&keyring_type, bytes_of (copy, bytes.len), CODEC_STRICT, &arena, record, NULL) == STATUS_OK &&
           keyring_valid (record);
}

static void use (struct membership *membership, const struct keyring *record)
{
    struct keyring_state *state = &membership->keyring;
    state->record = *record;
    state->half = !state->half;
    membership->core->keys_number = record->number;
    identity_ring_use (membership->calls->identity, (uint32_t) record->signs, (uint32_t) record->oldest);
    keyring_overlay (membership);
}

/* What it changes of nodes.conf, and of what those brought who joined. The own key is the one that is in use. */
void keyring_overlay_nodes (struct cluster_nodes *nodes, const struct keyring *record, uint32_t own_node)
{
    for (size_t i = 0; i < record->nodes_count; i++) {
        const struct node_keys *row = &record->nodes[i];
        if (row->node > nodes->node_count)
            return;
        struct cluster_member *member = &nodes->nodes[row->node - 1];
        member->forbidden = row->has_forbidden;
        if (row->has_key && row->node != own_node)
            curve_key_encode (row->key.data, member->public_text);
        member->next_text[0] = '\0';
        if (row->has_next)
            curve_key_encode (row->next.data, member->next_text);
        if (strcmp (member->next_text, member->public_text) == 0)
            member->next_text[0] = '\0';
    }
}

void keyring_overlay (struct membership *membership)
{
    struct core *core = membership->core;
    keyring_overlay_nodes (&core->config.nodes, &membership->keyring.record, core->config.node);
}

bool keyring_load (struct membership *membership, struct node_error *error)
{
    struct keyring_state *state = &membership->keyring;
    struct core *core = membership->core;
    struct keyring record;
    uint8_t *content = NULL;
    size_t len = 0;
    state->record = keyring_none ();
    for (uint32_t i = 0; i < core->config.listed; i++)
        memcpy (state->listed[i], core->config.nodes.nodes[i].public_text, sizeof state->listed[i]);
    for (int i = 0; i < 2; i++) {
        state->memory[i] = malloc (MEMORY_BYTES);
        if (state->memory[i] == NULL)
            return node_fail (error, NODE_EXIT_RESOURCES, "out of memory");
    }
    if (!own_keys_load (membership, error))
        return false;
    enum status status = store_file_get (core->store, RECORD_FILE, &content, &len);
    if (status == STATUS_OK && decode (state, bytes_of (content, len), &record))
        use (membership, &record);
    else if (status != STATUS_NOT_FOUND)
        event_log (EVENT_LOG_WARN, "the kept record of keys does not read: it counts when the cluster tells it");
    free (content);
    core->kept_keys_number = core->keys_number;
    return true;
}

void keyring_close (struct membership *membership)
{
    free (membership->keyring.memory[0]);
    free (membership->keyring.memory[1]);
    own_keys_close (membership);
}

static void tell_forbidden (const struct core *core, const struct keyring *record)
{
    for (size_t i = 0; i < record->nodes_count; i++) {
        const struct node_keys *row = &record->nodes[i];
        if (row->node <= core->config.nodes.node_count &&
            core->config.nodes.nodes[row->node - 1].forbidden != row->has_forbidden)
            event_log (EVENT_LOG_WARN,
                row->has_forbidden ? "the key of a node is forbidden: it is not heard any more"
                                   : "the key of a node is allowed again",
                event_log_u64 ("peer", row->node));
    }
}

void keyring_take (struct membership *membership, struct bytes bytes)
{
    struct core *core = membership->core;
    struct keyring record;
    struct node_error error;
    if (!decode (&membership->keyring, bytes, &record)) {
        core->counters.invalid++;
        event_log (EVENT_LOG_ERROR, "the record of keys cannot be read: it is left alone; update this node");
        return;
    }
    if (record.number <= membership->keyring.record.number)
        return;
    membership->keyring.ticket = file_writer_put (&core->files, RECORD_FILE, bytes, "the record of keys");
    tell_forbidden (core, &record);
    use (membership, &record);
    if (!roster_dial (membership, &error)) /* the others are dialled all the same */
        event_log (EVENT_LOG_ERROR, "a node cannot be dialled", event_log_text ("why", error.text));
}

/* ---- where it comes from */

/* What the own replica has applied is committed. */
static void look_here (struct membership *membership)
{
    struct replica *replica = membership->core->replicas[0];
    struct bytes bytes;
    if (!replica_is_readable (membership->core, replica) || !services_keyring (&replica->state, &bytes))
        return;
    uint64_t seen = checksum64 (bytes.len, bytes);
    if (seen == membership->keyring.seen)
        return;
    membership->keyring.seen = seen;
    keyring_take (membership, bytes);
}

/* In turn those who hold shard 0, and anybody. */
static uint32_t whom_to_ask (struct membership *membership)
{
    const struct core *core = membership->core;
    struct keyring_state *state = &membership->keyring;
    const struct route_shard *system = route_map_shard (&core->map, 0);
    uint32_t count = core->config.nodes.node_count, turn = state->asked_count++;
    for (uint32_t i = 0; turn % 2 == 0 && i < system->replicas_count; i++) {
        uint32_t node = system->replicas[(turn / 2 + i) % system->replicas_count].node;
        if (node != core->config.node && core->map.link_up[node])
            return node;
    }
    for (uint32_t i = 0; i < count; i++) {
        state->ask_node = state->ask_node % count + 1;
        if (state->ask_node != core->config.node && core->map.link_up[state->ask_node])
            return state->ask_node;
    }
    return 0;
}

static bool take_reply (struct membership *membership, const struct route_answer *answer)
{
    struct core *core = membership->core;
    struct keyring_reply reply;
    size_t len;
    if (answer->status != STATUS_OK)
        return false;
    arena_reset (&core->arena);
    if (codec_decode (&keyring_reply_type, answer->body, CODEC_STRICT, &core->arena, &reply, NULL) != STATUS_OK) {
        core->counters.invalid++;
        return false;
    }
    if (reply.has_keyring &&
        codec_encode (&keyring_type, &reply.keyring, core->encoded, CORE_PAGE_BYTES_MAX, &len) == STATUS_OK)
        keyring_take (membership, bytes_of (core->encoded, len));
    if (reply.has_secrets)
        own_keys_hear (membership, reply.secrets);
    return true;
}

static void take_answer (void *asker, struct call *call, const struct route_answer *answer)
{
    struct membership *membership = asker;
    (void) call;
    membership->keyring.asking = false;
    (void) take_reply (membership, answer);
}

/* *pending is set until `answered` is called. */
static void ask (struct membership *membership, uint32_t node, call_answered *answered, bool *pending)
{
    struct calls *calls = membership->calls;
    struct keyring_request request = {.has_known = true, .known = membership->keyring.record.number};
    uint8_t body[KEYRING_REQUEST_ENCODED_MAX];
    size_t len;
    struct call *call =
        node == 0 ? NULL : call_own (calls, METHOD_NUMBER_CLUSTER_KEYRING, ASK_TIME_MS, answered, membership);
    if (call == NULL)
        return;
    enum status status = codec_encode (&keyring_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    *pending = true;
    if (!forward_send (calls, call, bytes_of (body, len), node, 1))
        call_refuse (calls, call, STATUS_UNAVAILABLE, "NODE_NOT_REACHED", "try again", 0);
}

static void take_confirmation (void *asker, struct call *call, const struct route_answer *answer)
{
    struct membership *membership = asker;
    (void) call;
    membership->keyring.confirming = false;
    /* A leader of the first release does not know the call, and under its rules no key ever changes. */
    membership->keyring.confirmed = take_reply (membership, answer) || answer->status == STATUS_UNIMPLEMENTED;
}

void keyring_confirm (struct membership *membership)
{
    const struct core *core = membership->core;
    struct keyring_state *state = &membership->keyring;
    uint32_t leader = replica_leader (core, 0);
    if (!core->config.curve || state->confirmed)
        return;
    if (leader == core->config.node) {
        look_here (membership);
        state->confirmed = true;
    } else if (!state->confirming) {
        ask (membership, leader, take_confirmation, &state->confirming);
    }
}

void keyring_answer (struct membership *membership, struct call *call, const struct keyring_request *request)
{
    const struct core *core = membership->core;
    const struct keyring *record = &membership->keyring.record;
    uint8_t ring[IDENTITY_RING_BYTES];
    if ((call->principal.roles & ROLE_ADMIN) == 0) {
        call_refuse (membership->calls, call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "only an administrator sees which keys count; ask one, or use an administrator's API key", 0);
        return;
    }
    if (core->config.curve)
        look_here (membership); /* keyring_confirm relies on the leader's answer being current */
    /* Frames of those who are none of the cluster any more do not get here. */
    bool node = core->config.curve && call->source == CALL_PEER && id_is_zero (&call->principal.id);
    struct keyring_reply reply = {
        .has_keyring = !request->has_known || request->known < record->number, .keyring = *record, .has_secrets = node};
    if (node) {
        identity_ring (membership->calls->identity, ring);
        reply.secrets = bytes_of (ring, sizeof ring);
    }
    call_answer_value (membership->calls, call, &reply);
    explicit_bzero (ring, sizeof ring);
}

/* ---- the own steps */

static void told (void *asker, struct call *call, const struct route_answer *answer)
{
    struct membership *membership = asker;
    (void) call;
    membership->keyring.telling = false;
    if (answer->status != STATUS_OK && answer->status != STATUS_UNAVAILABLE)
        event_log (EVENT_LOG_DEBUG, "the system shard did not take a change of keys",
            event_log_text ("why", answer->reason != NULL ? answer->reason : status_name (answer->status)));
}

bool keyring_tell (
    struct membership *membership, const struct change_keyring_request *request, call_answered *answered, uint64_t ms)
{
    uint8_t body[CHANGE_KEYRING_REQUEST_ENCODED_MAX];
    size_t len;
    struct call *call = call_own (membership->calls, METHOD_NUMBER_CLUSTER_CHANGE_KEYRING, ms, answered, membership);
    if (call == NULL)
        return false;
    enum status status = codec_encode (&change_keyring_request_type, request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    call_route (membership->calls, call, bytes_of (body, len), 0);
    return true;
}

void keyring_tick (struct membership *membership)
{
    struct core *core = membership->core;
    struct keyring_state *state = &membership->keyring;
    struct change_keyring_request request;
    uint8_t key[CURVE_KEY_BYTES];
    if (file_writer_has_written (&core->files, state->ticket))
        core->kept_keys_number = core->keys_number;
    /* A node without replicas learns the cluster version from the leader of shard 0, whose key may have changed. */
    if ((core->rules < RULES_2 && core->replicas_count > 0) || !core->config.curve)
        return;
    look_here (membership);
    bool hears = core->replicas[0] != NULL && core->replicas[0]->leader_node != 0 && own_keys_whole (membership);
    if (!hears && !state->asking && core->now_ms >= state->asked_ms + ASK_MS) {
        state->asked_ms = core->now_ms;
        ask (membership, whom_to_ask (membership), take_answer, &state->asking);
    }
    if (state->telling || core->now_ms < state->told_ms + ASK_MS || !own_keys_step (membership, &request, key))
        return;
    state->told_ms = core->now_ms;
    state->telling = true;
    if (!keyring_tell (membership, &request, told, ASK_TIME_MS))
        state->telling = false;
}
