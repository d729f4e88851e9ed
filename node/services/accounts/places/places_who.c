/* Who has something in this shard: by the feed as it goes on, or by the tables where the feed does not reach back. */
#include "node/services/accounts/places/places.h"

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/messaging/events/events.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"
#include "schemas/runtime/assert.h"

struct found {
    struct id *who;
    size_t count, most;
};

static void add (struct found *found, const struct id *who)
{
    for (size_t i = 0; i < found->count; i++)
        if (id_equal (&found->who[i], who))
            return;
    if (found->count < found->most && !id_is_zero (who))
        found->who[found->count++] = *who;
}

static bool member_visit (void *argument, struct bytes key, struct bytes value)
{
    struct id who;
    (void) value;
    if (key_read_id (key, 1 + ID_SIZE, &who))
        add (argument, &who);
    return true;
}

/* A provider's owner and members. */
static void add_members (struct service_call *call, const struct id *id, struct found *found)
{
    struct provider provider;
    struct key key = key_entity (TABLE_PROVIDER, id), from = key_entity (TABLE_MEMBER, id), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, member_visit, found);
    if (service_load (call, &key, &provider_type, &provider) && provider.has_owner)
        add (found, &provider.owner);
}

/* auth.Erase takes a person out of the feed, perhaps before their shard was notified. The order still names them. */
static void add_parties (struct service_call *call, const struct id *id, struct found *found)
{
    struct order order;
    struct key key = key_entity (TABLE_ORDER, id);
    if (!service_load (call, &key, &order_type, &order))
        return;
    add (found, &order.customer);
    if (order.has_courier)
        add (found, &order.courier);
}

bool services_concerned (
    struct state *state, uint64_t *seq, struct arena *arena, struct id who[SERVICES_CONCERNED_MAX], size_t *count)
{
    struct service_meta meta;
    struct services_reply reply;
    struct service_call call = {.state = state, .arena = arena, .reply = &reply};
    struct found found = {.who = who, .most = SERVICES_CONCERNED_MAX};
    struct feed_event event;
    if (!outcomes_meta_load (state, &meta) || *seq < meta.events_first || *seq > meta.events_last ||
        !events_load (&call, *seq, &event))
        return false;
    if (event.kind == FEED_KIND_PROVIDER || event.kind == FEED_KIND_MEMBERS)
        add_members (&call, &event.entity, &found);
    struct reservation part;
    struct key key = key_entity (TABLE_RESERVATION, &event.entity);
    if (event.has_customer)
        add (&found, &event.customer);
    else if (event.kind == FEED_KIND_RESERVATION && service_load (&call, &key, &reservation_type, &part))
        add (&found, &part.customer);                     /* he hears of the whole, in another shard */
    if (event.kind == FEED_KIND_ORDER && event.has_actor) /* its courier, among others */
        add (&found, &event.actor);
    if (event.kind == FEED_KIND_ORDER && (!event.has_customer || !event.has_actor))
        add_parties (&call, &event.entity, &found);
    *count = found.count;
    return true;
}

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
