/* The shards of a world, and the one place where log entries are applied and their changes are checked. */
#include <stdlib.h>

#include "schemas/generated/message.h"
#include "schemas/generated/work.h"
#include "schemas/runtime/placement_hash.h"
#include "test/calls/calls.h"
#include "test/support/services_world.h"

#define START_MS UINT64_C (1750000000000)
#define ARENA_BYTES ((size_t) 64 * 1024 * 1024)

const struct calls_person calls_node = {"node", {.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN}};

uint64_t calls_below (struct calls_world *world, uint64_t limit)
{
    return codec_random_next (&world->random) % limit;
}

bool calls_chance (struct calls_world *world, unsigned percent)
{
    return calls_below (world, 100) < percent;
}

struct id calls_new_id (struct calls_world *world, uint32_t hash)
{
    return id_make (world->now_ms, hash, codec_random_next (&world->random));
}

void *calls_zero (struct arena *arena, size_t size)
{
    void *memory = arena_alloc (arena, size);
    maitre_assert (memory != NULL);
    return memset (memory, 0, size);
}

struct calls_shard *calls_shard_of (struct calls_world *world, const struct id *id)
{
    return &world->shards[placement_shard (id_hash (id), CALLS_SHARDS)];
}

/* A copy whose data is not NULL even when it is empty. */
static struct bytes copy (struct arena *arena, struct bytes bytes)
{
    uint8_t *data = calls_zero (arena, bytes.len + 1);
    if (bytes.len > 0)
        memcpy (data, bytes.data, bytes.len);
    return bytes_of (data, bytes.len);
}

/* ---- rows */

static struct bytes read_row (struct calls_shard *shard, struct bytes key)
{
    struct bytes value;
    return state_get (&shard->rows, key, &value) ? copy (&shard->world->entry_arena, value) : (struct bytes){0};
}

static const struct calls_change *find_change (const struct calls_world *world, struct bytes key)
{
    for (size_t i = 0; i < world->changes_count; i++)
        if (bytes_equal (world->changes[i].key, key))
            return &world->changes[i];
    return NULL;
}

struct bytes calls_row (struct calls_shard *shard, struct key key)
{
    return read_row (shard, key_of (&key));
}

struct bytes calls_row_before (struct calls_shard *shard, struct key key)
{
    const struct calls_change *change = find_change (shard->world, key_of (&key));
    return change != NULL ? change->before : calls_row (shard, key);
}

void *calls_decode (struct calls_world *world, const struct codec_type *type, struct bytes value)
{
    if (value.data == NULL)
        return NULL;
    void *record = calls_zero (&world->entry_arena, type->size);
    if (codec_decode (type, value, CODEC_STRICT, &world->entry_arena, record, NULL) != STATUS_OK)
        calls_fail ("a stored record does not decode", NULL);
    return record;
}

const struct codec_type *calls_record_type (enum table table)
{
    static const struct codec_type *const types[UINT8_MAX + 1] = {[TABLE_PROVIDER] = &provider_type,
        [TABLE_OFFER] = &offer_type,
        [TABLE_PHOTO] = &photo_record_type,
        [TABLE_RESERVATION] = &reservation_type,
        [TABLE_ORDER] = &order_type,
        [TABLE_PAYMENT] = &payment_type,
        [TABLE_API_KEY] = &api_key_type,
        [TABLE_CONVERSATION] = &conversation_type,
        [TABLE_TASK] = &task_type,
        [TABLE_HOOK] = &hook_type};
    return types[table];
}

void *calls_load (struct calls_world *world, enum table table, const struct id *id)
{
    struct calls_shard *shard = table == TABLE_API_KEY ? &world->shards[0] : calls_shard_of (world, id);
    const struct codec_type *type = calls_record_type (table);
    return type != NULL ? calls_decode (world, type, calls_row (shard, key_entity (table, id))) : NULL;
}

void *calls_read (struct calls_shard *shard, uint32_t number, const void *request)
{
    static alignas (max_align_t) uint8_t memory[SERVICES_ARENA_BYTES_MIN];
    struct calls_world *world = shard->world;
    const struct method *method = method_by_number (number);
    uint8_t *body = arena_alloc (&world->entry_arena, method->request->encoded_max);
    struct services_reply reply;
    struct arena arena;
    size_t len = 0;
    enum status status = codec_encode (method->request, request, body, method->request->encoded_max, &len);
    maitre_assert (status == STATUS_OK);
    arena_init (&arena, memory, sizeof memory);
    test_read (&shard->config, &shard->rows, method, &calls_node.principal, bytes_of (body, len), world->now_ms, &arena,
        &reply);
    if (reply.status != STATUS_OK)
        calls_fail (reply.message, NULL);
    return calls_decode (world, method->reply, copy (&world->entry_arena, reply.body));
}

/* ---- the state that the services get */

struct calls_undo {
    struct calls_undo *earlier;
    struct calls_shard *shard;
    struct bytes key, before;
};

static void put_back (struct calls_shard *shard, struct bytes key, struct bytes before)
{
    if (before.data != NULL)
        state_put (&shard->rows, key, before);
    else
        state_remove (&shard->rows, key);
}

struct calls_savepoint calls_save (struct calls_world *world)
{
    world->savepoints++;
    return (struct calls_savepoint){world->undo, world->now_ms, world->favours_count};
}

void calls_roll_back (struct calls_world *world, struct calls_savepoint saved)
{
    for (; world->undo != saved.undo; world->undo = world->undo->earlier)
        put_back (world->undo->shard, world->undo->key, world->undo->before);
    world->now_ms = saved.now_ms;
    world->favours_count = saved.favours_count;
    world->savepoints--;
    calls_report_roll_back ();
}

static void note_change (struct calls_shard *shard, struct bytes key)
{
    struct calls_world *world = shard->world;
    if (world->savepoints > 0) { /* the entry arena is not reset meanwhile */
        struct calls_undo *undo = calls_zero (&world->entry_arena, sizeof *undo);
        *undo = (struct calls_undo){world->undo, shard, copy (&world->entry_arena, key), read_row (shard, key)};
        world->undo = undo;
        return;
    }
    bool checked = key.data[0] >= TABLE_PROVIDER && key.data[0] != TABLE_EVENT; /* not request records or the feed */
    if ((!checked && !shard->config.screening) || find_change (world, key) != NULL)
        return;
    maitre_assert (world->changes_count < CALLS_CHANGES_MAX);
    world->changes[world->changes_count++] =
        (struct calls_change){.key = copy (&world->entry_arena, key), .before = read_row (shard, key)};
}

static bool watched_get (void *context, struct bytes key, struct bytes *value)
{
    return state_get (&((struct calls_shard *) context)->rows, key, value);
}

static void watched_scan (
    void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    state_scan (&((struct calls_shard *) context)->rows, from, to, reverse, visit, argument);
}

static void watched_put (void *context, struct bytes key, struct bytes value)
{
    note_change (context, key);
    state_put (&((struct calls_shard *) context)->rows, key, value);
}

static void watched_remove (void *context, struct bytes key)
{
    note_change (context, key);
    state_remove (&((struct calls_shard *) context)->rows, key);
}

static bool watched_failed (void *context)
{
    (void) context;
    return false;
}

/* ---- entries */

/* Remembers the id of a record or session, for later requests. */
static void learn (struct calls_world *world, const struct calls_change *change)
{
    struct calls_known found = {.table = change->key.data[0]};
    if (change->after.data == NULL || (calls_record_type (found.table) == NULL && found.table != TABLE_SESSION) ||
        !key_read_id (change->key, change->key.len - ID_SIZE, &found.id) ||
        (world->hidden_hash != 0 && id_hash (&found.id) == world->hidden_hash))
        return;
    size_t i = 0;
    while (
        i < world->known_count && (world->known[i].table != found.table || !id_equal (&world->known[i].id, &found.id)))
        i++;
    if (found.table == TABLE_OFFER)
        found.provider = ((const struct offer *) calls_decode (world, &offer_type, change->after))->provider;
    maitre_assert (i < CALLS_KNOWN_MAX);
    world->known_count += i == world->known_count;
    world->known[i] = found;
    world->latest[found.table] = &world->known[i];
}

/* Before cluster version 3 a leader tries a command with that version's checks, and takes its writes back. */
static bool passes_screening (struct calls_shard *shard, struct bytes payload, struct calls_call *call)
{
    struct calls_world *world = shard->world;
    shard->config.screening = true;
    if (machine_execute (
            &shard->config, &shard->state, payload, shard->index + 1, &world->service_arena, &call->reply) != STATUS_OK)
        calls_fail ("a command halts its shard when it is screened", NULL);
    shard->config.screening = false;
    for (size_t i = 0; i < world->changes_count; i++)
        put_back (shard, world->changes[i].key, world->changes[i].before);
    world->changes_count = 0;
    if (call->reply.status != STATUS_OK)
        return false;
    arena_reset (&world->service_arena);
    return true;
}

static enum status apply_next (
    struct calls_shard *shard, struct state *state, struct bytes payload, struct services_reply *reply)
{
    return machine_execute (&shard->config, state, payload, ++shard->index, &shard->world->service_arena, reply);
}

static void raise_version (struct calls_shard *shard, uint64_t version)
{
    uint8_t payload[32];
    size_t len = 0;
    struct services_reply reply;
    arena_reset (&shard->world->service_arena);
    if (services_encode_raise (version, payload, sizeof payload, &len) != STATUS_OK ||
        apply_next (shard, shard->world->savepoints > 0 ? &shard->state : &shard->rows, bytes_of (payload, len),
            &reply) != STATUS_OK)
        calls_fail ("the cluster version cannot be raised", NULL);
}

static void read_changes (struct calls_shard *shard)
{
    struct calls_world *world = shard->world;
    for (size_t i = 0; i < world->changes_count; i++)
        world->changes[i].after = read_row (shard, world->changes[i].key);
}

static void check_changes (struct calls_shard *shard, const struct calls_call *call)
{
    struct calls_world *world = shard->world;
    for (size_t i = 0; i < world->changes_count; i++) {
        const struct calls_change *change = &world->changes[i];
        if ((change->before.data == NULL) == (change->after.data == NULL) &&
            bytes_equal (change->before, change->after))
            continue;
        learn (world, change);
        calls_check_invoices (shard, call, change);
        calls_check_receipts (shard, change);
        calls_check_calendars (shard, change);
        calls_check_offers (shard, change);
        calls_check_menus (shard, change);
        calls_check_orders (shard, change);
        calls_check_tables (shard, change);
        calls_check_money (shard, call, change);
        calls_check_terms (shard, change);
        calls_check_contacts (shard, change);
        calls_check_prices (shard, call, change);
        calls_check_holds (shard->world, change);
        calls_check_rights (shard, change);
        calls_check_units (shard, change);
        calls_check_presentation (shard, change);
    }
    if (world->savepoints == 0)
        calls_check_venues (shard);
    world->changes_count = 0;
}

void calls_apply (struct calls_shard *shard, struct bytes payload, struct calls_call *call)
{
    struct calls_world *world = shard->world;
    struct services_reply reply;
    if (world->savepoints == 0)
        arena_reset (&world->entry_arena);
    arena_reset (&world->service_arena);
    if (call != NULL && services_rules (&shard->rows) < RULES_3 && !passes_screening (shard, payload, call))
        return;
    if (apply_next (shard, &shard->state, payload, &reply) != STATUS_OK)
        calls_fail ("an entry halts its shard", NULL);
    if (call != NULL)
        call->reply = reply;
    else if (reply.status != STATUS_OK)
        calls_fail ("a housekeeping entry fails", NULL);
    if (world->savepoints > 0)
        return;
    read_changes (shard);
    calls_check_entries (shard, payload);
    check_changes (shard, call);
}

void calls_follow (struct calls_shard *shard, const struct committed_entry *entry, const struct calls_call *call,
    const struct calls_call *cause)
{
    static struct buffer spare;
    struct calls_world *world = shard->world;
    if (world->savepoints == 0)
        arena_reset (&world->entry_arena);
    arena_reset (&world->service_arena);
    world->cause = cause;
    if (call != NULL && call == cause)
        calls_note_favours (world, call);
    if (machine_apply (&shard->config, &shard->state, entry, &world->service_arena, &spare,
            &(struct entry_effects){0}) != STATUS_OK)
        calls_fail ("an entry halts its shard", NULL);
    read_changes (shard);
    check_changes (shard, call);
    world->cause = NULL;
}

void calls_shard_recount (struct calls_shard *shard)
{
    char drift[300];
    struct arena *arena = &shard->world->service_arena;
    arena_reset (arena);
    if (!machine_rules (&shard->rows)->check (&shard->config, &shard->rows, arena, drift, sizeof drift))
        calls_fail (drift, NULL);
}

void calls_world_recount (struct calls_world *world)
{
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        calls_shard_recount (&world->shards[i]);
}

/* ---- the life of a world */

static void arena_new (struct arena *arena, size_t bytes)
{
    void *memory = malloc (bytes);
    maitre_assert (memory != NULL);
    arena_init (arena, memory, bytes);
}

struct calls_world *calls_world_new (void)
{
    struct calls_world *world = calloc (1, sizeof *world);
    maitre_assert (world != NULL);
    arena_new (&world->step_arena, ARENA_BYTES);
    arena_new (&world->entry_arena, ARENA_BYTES);
    arena_new (&world->service_arena, (size_t) SERVICES_CHECK_ARENA_BYTES);
    world->long_read = long_read_new (world->service_arena.size);
    maitre_assert (world->long_read != NULL);
    world->read = calls_read_checked;
    world->apply = calls_apply;
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        state_map_init (&world->shards[i].map);
    return world;
}

void calls_world_destroy (struct calls_world **world)
{
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        state_map_close (&(*world)->shards[i].map);
    free ((*world)->step_arena.base);
    free ((*world)->entry_arena.base);
    free ((*world)->service_arena.base);
    long_read_destroy (&(*world)->long_read);
    free (*world);
    *world = NULL;
}

void calls_world_reset (struct calls_world *world, uint64_t seed)
{
    static const struct state_ops ops = {.get = watched_get,
        .scan = watched_scan,
        .put = watched_put,
        .remove = watched_remove,
        .failed = watched_failed};
    world->random = (struct codec_random){.state = seed, .arena = &world->step_arena, .length_max = 20};
    world->random.state = codec_random_next (&world->random);
    world->now_ms = START_MS + calls_below (world, 7 * CALLS_DAY_MS);
    world->attempts = world->reads = world->known_count = world->favours_count = 0;
    world->hidden_hash = 0;
    world->edit_request = NULL;
    world->latest_login = "ann";
    memset ((void *) world->latest, 0, sizeof world->latest);
    arena_reset (&world->step_arena);
    uint64_t recent = seed % 8 == 3 ? RULES_4 : seed % 8 == 7 ? RULES_5 : seed % 8 == 5 ? RULES_6 : RULES_NEWEST;
    uint64_t rules = !calls_chance (world, 25) ? recent : calls_chance (world, 50) ? RULES_2 : RULES_3;
    world->first_rules = rules;
    if (calls_position.portals)
        rules = seed % 2 == 0 ? RULES_5 : RULES_NEWEST;
    for (uint32_t i = 0; i <= CALLS_SHARDS; i++) {
        struct calls_shard *shard = &world->shards[i];
        state_map_close (&shard->map);
        *shard = (struct calls_shard){.world = world,
            .config = {.shard = i,
                .shard_count = CALLS_SHARDS,
                .records_max = 1000000,
                .record_ttl_ms = CALLS_DAY_MS,
                .event_ttl_ms = 2 * CALLS_DAY_MS,
                .message_ttl_ms = 2 * CALLS_DAY_MS},
            .state = {.ops = &ops, .context = shard}};
        state_map_init (&shard->map);
        shard->rows = state_map_state (&shard->map);
        if (world->cluster == NULL)
            raise_version (shard, rules);
    }
}

void calls_upgrade (struct calls_shard *shard)
{
    if (services_rules (&shard->rows) < RULES_NEWEST)
        raise_version (shard, RULES_NEWEST);
}
