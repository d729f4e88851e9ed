#include "node/services/base/record_cache.h"

#define LOOKUP_WORK 30
#define DECODED_BYTE_WORK 3
#define SLOTS 256

struct cached_record {
    const struct codec_type *type; /* NULL: the slot is empty */
    struct id id;
    const void *value;
};

struct record_cache {
    struct state view;
    struct state *below;
    struct arena records; /* once it is full, further records are not cached */
    bool is_full;
    struct cached_record slots[SLOTS];
    uint64_t memory[];
};

static bool view_get (void *context, struct bytes key, struct bytes *value)
{
    return state_get (((struct record_cache *) context)->below, key, value);
}

static void view_scan (
    void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    state_scan (((struct record_cache *) context)->below, from, to, reverse, visit, argument);
}

static void view_remove (void *context, struct bytes key)
{
    (void) context;
    (void) key;
    maitre_assert (!"a record cache is read-only");
}

static void view_put (void *context, struct bytes key, struct bytes value)
{
    (void) value;
    view_remove (context, key);
}

static bool view_failed (void *context)
{
    return state_failed (((struct record_cache *) context)->below);
}

static const struct state_ops view_ops = {
    .get = view_get, .scan = view_scan, .put = view_put, .remove = view_remove, .failed = view_failed};

struct record_cache *record_cache_init (void *memory)
{
    struct record_cache *self = memset (memory, 0, sizeof *self);
    self->view = (struct state){.ops = &view_ops, .context = self};
    arena_init (&self->records, self->memory, RECORD_CACHE_BYTES - sizeof *self);
    return self;
}

struct record_cache *record_cache_new (struct service_call *call)
{
    return record_cache_init (service_alloc (call, RECORD_CACHE_BYTES));
}

bool record_cache_takes (uint8_t table)
{
    return table == TABLE_OFFER || table == TABLE_PROVIDER;
}

bool record_cache_is_full (const struct record_cache *self)
{
    return self->is_full;
}

struct state *record_cache_over (struct record_cache *self, struct state *below)
{
    self->below = below;
    return &self->view;
}

/* NULL when it is missing or corrupt, or there is no room for it. */
static const void *decode (struct record_cache *self, const struct key *key, const struct codec_type *type)
{
    struct bytes stored;
    void *value = arena_alloc (&self->records, type->size);
    if (value == NULL || !state_get (self->below, key_of (key), &stored))
        return NULL;
    meter_add (stored.len * DECODED_BYTE_WORK);
    const uint8_t *copy = arena_copy (&self->records, stored.data, stored.len);
    return copy != NULL && codec_decode (type, bytes_of (copy, stored.len), CODEC_STRICT, &self->records, value,
                               NULL) == STATUS_OK
               ? value
               : NULL;
}

bool record_cache_load (struct state *state, const struct key *key, const struct codec_type *type, void *value)
{
    struct id id;
    if (state->ops != &view_ops || !record_cache_takes (key->b[0]) || !key_read_id (key_of (key), 1, &id))
        return false;
    meter_charge (LOOKUP_WORK);
    struct record_cache *self = state->context;
    struct cached_record *slot = &self->slots[(id.b[ID_SIZE - 1] ^ id.b[ID_SIZE - 2]) % SLOTS];
    if (slot->type != type || !id_equal (&slot->id, &id)) {
        const void *decoded = decode (self, key, type);
        self->is_full = self->is_full || decoded == NULL;
        if (decoded == NULL)
            return false;
        *slot = (struct cached_record){.type = type, .id = id, .value = decoded};
    }
    memcpy (value, slot->value, type->size);
    return true;
}
