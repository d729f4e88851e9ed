#include "node/machine/machine.h"

#include <stdlib.h>

#include "node/legacy/legacy.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/planted.h"

static const struct rule_set *rule_set_of (uint64_t version)
{
    return version >= RULES_4 ? &services_rule_set : &legacy_rule_set;
}

const struct rule_set *machine_rules (struct state *state)
{
    return rule_set_of (services_rules (state));
}

uint64_t machine_version_known (const struct services_config *config)
{
    return config->rules_known != 0 ? config->rules_known : RULES_NEWEST;
}

static enum status execute (const struct services_config *config, uint64_t version, struct state *state,
    struct bytes command, uint64_t index, struct arena *arena, struct services_reply *reply)
{
    struct services_config known = *config;
    known.rules_known = machine_version_known (config);
    if (version > known.rules_known)
        return STATUS_UNIMPLEMENTED;
    if (PLANTED (V1_RULES_OF_THE_BINARY))
        version = known.rules_known;
    return rule_set_of (version)->apply (&known, state, command, index, arena, reply);
}

enum status machine_execute (const struct services_config *config, struct state *state, struct bytes command,
    uint64_t index, struct arena *arena, struct services_reply *reply)
{
    return execute (config, services_rules (state), state, command, index, arena, reply);
}

enum status machine_apply (const struct services_config *config, struct state *state,
    const struct committed_entry *entry, struct arena *arena, struct buffer *spare, struct entry_effects *effects)
{
    uint64_t version = services_rules (state), known = machine_version_known (config);
    if (version >= RULES_4)
        return version > known ? STATUS_UNIMPLEMENTED : entry_apply (state, entry, known, arena, spare, effects);
    struct services_reply reply = {0};
    enum status status = execute (config, version, state, entry->payload, entry->index, arena, &reply);
    *effects = (struct entry_effects){.news = reply.news, .pays = reply.pays, .stamped = reply.stamped};
    return status;
}

/* The frozen code would take such a request for a malformed one. node/services refuses it as not yet in force. */
static bool is_newer_than_legacy (const struct method *method, struct bytes body, struct arena *arena)
{
    if (method->rules >= RULES_4 || method->request->rules < RULES_4)
        return method->rules >= RULES_4;
    size_t mark = arena->used;
    void *request = arena_alloc (arena, method->request->size);
    bool newer = request != NULL &&
                 codec_decode (method->request, body, CODEC_STRICT, arena, request, NULL) == STATUS_OK &&
                 !codec_within_rules (method->request, request, RULES_3, NULL);
    arena->used = mark;
    return newer;
}

static const struct rule_set *rule_set_for_call (
    struct state *state, const struct method *method, struct bytes body, struct arena *arena)
{
    const struct rule_set *rules = machine_rules (state);
    return rules == &legacy_rule_set && is_newer_than_legacy (method, body, arena) ? &services_rule_set : rules;
}

void machine_read (
    const struct read_input *input, struct state *state, struct arena *arena, struct services_reply *reply)
{
    if (!rule_set_for_call (state, input->method, input->body, arena)->read (input, state, arena, reply))
        (void) services_rule_set.read (input, state, arena, reply);
}

void machine_prepare (const struct services_config *config, struct state *state, const struct method *method,
    const struct principal *principal, const struct id *request_id, struct bytes body, struct arena *arena,
    struct services_prepare *prepare, struct bytes *logged_body, struct services_reply *reply)
{
    const struct rule_set *rules = rule_set_for_call (state, method, body, arena);
    rules->prepare (config, state, method, principal, request_id, body, arena, prepare, logged_body, reply);
}

bool machine_check (const struct services_config *config, struct state *state, char *drift, size_t drift_size)
{
    struct arena arena;
    uint8_t *memory = malloc (SERVICES_CHECK_ARENA_BYTES);
    maitre_assert (memory != NULL);
    arena_init (&arena, memory, SERVICES_CHECK_ARENA_BYTES);
    bool clean = machine_rules (state)->check (config, state, &arena, drift, drift_size);
    free (memory);
    return clean;
}
