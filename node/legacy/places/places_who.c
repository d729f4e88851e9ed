/* Who has something in this shard: by the feed as it goes on, or by the tables where the feed does not reach back. */
#include "node/legacy/places/places.h"

#include "node/legacy/events/events.h"
#include "node/legacy/outcomes/outcomes.h"
#include "node/legacy/schemas/catalog.h"
#include "node/legacy/schemas/order.h"
#include "node/legacy/schemas/reserve.h"
#include "schemas/runtime/assert.h"

struct found {
    struct id *who;
    size_t count, most;
};

/* ---- by the tables */

struct first {
    struct services_walk *walk;
    struct id *who;
    bool found;
};

static const struct {
    enum table table;
    size_t at; /* of the principal in the key */
} tables[] = {
    {TABLE_MEMBER, 1 + ID_SIZE},
    {TABLE_CUSTOMER_RESERVATION, 1},
    {TABLE_CUSTOMER_ORDER, 1},
    {TABLE_COURIER_ORDER, 1},
};
#define TABLES (sizeof tables / sizeof *tables)

static bool first_visit (void *argument, struct bytes key, struct bytes value)
{
    struct first *first = argument;
    size_t at = tables[first->walk->table].at;
    (void) value;
    first->found = key_read_id (key, at, first->who);
    maitre_assert (key.len <= sizeof first->walk->behind);
    first->walk->len = at + ID_SIZE;
    memcpy (first->walk->behind, key.data, first->walk->len);
    return false;
}

static bool owner_visit (void *argument, struct bytes key, struct bytes value)
{
    struct first *first = argument;
    struct provider provider;
    uint64_t memory[(PROVIDER_ARENA_MAX + 64) / 8];
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    first->walk->len = key.len < sizeof first->walk->behind ? key.len : sizeof first->walk->behind;
    memcpy (first->walk->behind, key.data, first->walk->len);
    first->found =
        codec_decode (&provider_type, value, CODEC_STRICT, &arena, &provider, NULL) == STATUS_OK && provider.has_owner;
    if (first->found)
        *first->who = provider.owner;
    return !first->found;
}

bool services_somebody (struct state *state, struct services_walk *walk, struct id *who)
{
    struct first first = {.walk = walk, .who = who};
    for (; walk->table <= TABLES; walk->table++, walk->len = 0) {
        bool owners = walk->table == TABLES;
        struct key from = key_table (owners ? TABLE_PROVIDER : tables[walk->table].table), to = from;
        key_after_prefix (&to);
        if (walk->len > 0) {
            from.len = 0;
            key_bytes (&from, bytes_of (walk->behind, walk->len));
            key_after_prefix (&from);
        }
        if (bytes_compare (key_of (&from), key_of (&to)) < 0)
            state_scan (state, key_of (&from), key_of (&to), false, owners ? owner_visit : first_visit, &first);
        if (first.found)
            return true;
    }
    return false;
}
