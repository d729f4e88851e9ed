/* A provider's reservations that a word may match, the newest first, from the blocks of find_index.h. */
#include "node/services/booking/reserve/reserve_find.h"

#include "node/services/accounts/contact/contact_guests.h"
#include "node/services/accounts/contact/contact_find.h"
#include "node/services/booking/lookup/reserve_lookup.h"

#define BLOCK_WORK 60

struct finder {
    struct service_call *call;
    const struct id *provider;
    struct find_query query;
    struct id high; /* those from here on are done */
    struct find_ids likely;
    struct find_block block;
};

static bool collect (void *argument, struct bytes key, struct bytes value)
{
    struct find_ids *all = argument;
    (void) value;
    all->count += key_read_id (key, 1 + ID_SIZE, &all->ids[all->count]);
    return all->count < FIND_LANES;
}

/* Of all that any caller may see. A guest in the house is also found by their room, and so is always likely. */
static struct trigram_set trigrams_of (struct service_call *call, const struct id *id)
{
    struct trigram_set set = {{0}};
    struct reservation row;
    if (!reserve_load (call, id, &row) || reserve_find_is_in_house (&row)) {
        memset (&set, UINT8_MAX, sizeof set);
        return set;
    }
    contact_find_add_reservation (call, &row, &set);
    for (size_t i = 0; i < row.items_count; i++) {
        struct id provider = offer_head_of (call, &row.items[i].offer).provider;
        struct guest_list list = contact_guests_load (call, id, &provider);
        for (size_t k = 0; k < list.guests_count; k++)
            contact_find_add_text (call, list.guests[k].name, &set);
    }
    return set;
}

/* Reads the next reservations of a gap in the index. A block ends below a reservation, so that new ones leave it alone,
 * and the newest get none until they fill one. */
static void read_gap (struct finder *self, bool is_newest)
{
    struct service_call *call = self->call;
    struct find_ids *all = &self->block.all;
    struct key from = key_pair (TABLE_PROVIDER_RESERVATION, self->provider, &self->likely.low);
    struct key to = key_pair (TABLE_PROVIDER_RESERVATION, self->provider, &self->high);
    all->count = 0;
    state_scan (call->state, key_of (&from), key_of (&to), true, collect, all);
    all->low = all->count == FIND_LANES ? all->ids[FIND_LANES - 1] : self->likely.low;
    self->likely = *all;
    if (all->count == FIND_LANES)
        find_index_watch (call->find.index, call->config->shard, self->provider);
    if (is_newest && all->count == FIND_LANES) {
        self->likely.count = 1;
        self->likely.low = all->ids[0];
    }
    if (is_newest)
        return;
    memset (self->block.lanes, 0, sizeof self->block.lanes);
    for (size_t i = 0, mark = call->arena->used; i < all->count; i++, call->arena->used = mark) {
        struct trigram_set set = trigrams_of (call, &all->ids[i]);
        for (unsigned hash = 0; (hash = trigram_set_take (&set, hash)) < TRIGRAM_HASHES;)
            self->block.lanes[hash % FIND_HASHES] |= UINT64_C (1) << i;
    }
    if (!call->damaged && !state_failed (call->state))
        find_index_add (call->find, self->provider, &self->high, &self->block);
    find_block_search (&self->block, &self->high, &self->query, &self->likely);
}

/* False when the page is full. The rows of a provider that is being deleted are hidden before they change. */
static bool visit_likely (struct finder *self, struct reserve_walk *walk)
{
    struct service_call *call = self->call;
    for (const struct id *id = self->likely.ids; id < self->likely.ids + self->likely.count; id++, walk->scanned++) {
        struct key key = key_pair (TABLE_PROVIDER_RESERVATION, self->provider, id);
        size_t mark = call->arena->used;
        enum service_row row =
            service_exists (call, &key) ? walk->visit (call, walk->argument, id) : SERVICE_ROW_SKIPPED;
        if (row == SERVICE_ROW_FULL)
            return false;
        if (row == SERVICE_ROW_SKIPPED)
            call->arena->used = mark;
        self->high = *id;
    }
    self->high = self->likely.low;
    return true;
}

bool reserve_find_walk (
    struct service_call *call, struct reserve_walk *walk, const struct id *provider, struct bytes word)
{
    if (call->find.index == NULL)
        return false;
    struct finder *self = service_alloc (call, sizeof *self);
    self->call = call;
    self->provider = provider;
    if (!contact_find_readings (call, word, &self->query))
        return false;
    bool is_newest = !key_read_id (walk->page->cursor, 0, &self->high), has_room = true;
    if (is_newest)
        memset (&self->high, UINT8_MAX, sizeof self->high);
    for (; has_room && !id_is_zero (&self->high) && walk->scanned < SERVICE_PAGE_SCANNED_MAX; is_newest = false) {
        size_t blocks = find_index_search (call->find, provider, &self->high, &self->query, &self->likely);
        meter_charge (blocks * self->query.count * BLOCK_WORK);
        if (blocks == 0) {
            read_gap (self, is_newest);
            walk->scanned += FIND_LANES;
        }
        has_room = visit_likely (self, walk);
    }
    if (!id_is_zero (&self->high))
        walk->token = service_page_token (call, walk->page, id_bytes (&self->high));
    return true;
}
