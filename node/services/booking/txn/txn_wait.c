/* Who waits for items of several shards. His reservation is in the shard of the first one. The leader
 * there looks at one such reservation after the other: whether its own items are free, then asks the others (txn.Look, which no log has).
 * Once all say yes it tries the whole, like a new booking (txn.Try): all of it is held, or nothing.
 */
#include "node/services/booking/txn/txn_part.h"

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/rows.h"
#include "node/services/booking/reserve/waiting.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

static bool load (struct service_call *call, const struct id *id, struct reservation *waiting)
{
    struct key key = key_entity (TABLE_WAITING_APART, id);
    return service_exists (call, &key) && reserve_load (call, id, waiting) && waiting->has_wanted;
}

/* ---- in the other shards */

void txn_look_read (struct service_call *call)
{
    const struct txn_look_request *request = call->request;
    struct reservation wanted = {.customer = request->customer,
        .items = request->items,
        .items_count = request->items_count,
        .guest = request->has_guest && request->guest};
    struct txn_look_reply reply = {.free = true};
    struct offer_head head;
    if (!txn_from_node (call))
        return;
    for (size_t i = 0; i < request->items_count; i++)
        reply.free =
            reply.free && offer_head_load (call, &request->items[i].offer, &head) && (head.guests || !wanted.guest);
    reply.free = reply.free && waiting_fits (call, &wanted);
    service_reply_ok (call, &txn_look_reply_type, &reply);
}

/* ---- in its own */

void txn_try_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct txn_try_request *request = call->request;
    struct reservation waiting;
    (void) logged_body;
    if (!txn_from_node (call) || !load (call, &request->reservation, &waiting))
        return;
    prepare->kind = SERVICES_PREPARE_PARTS;
    prepare->whole = request->reservation;
}

void txn_try_apply (struct service_call *call)
{
    const struct txn_try_request *request = call->request;
    struct reservation waiting, held;
    struct reserve_shares shares;
    struct offer_head head;
    struct txn_try_reply reply = {.held = false};
    if (!txn_from_node (call))
        return;
    if (!load (call, &request->reservation, &waiting) || waiting.waits_until_ms <= call->time_ms) {
        call->reply->waits = true;
        service_reply_ok (call, &txn_try_reply_type, &reply);
        return;
    }
    if (!reserve_parts_open (call, waiting.wanted, waiting.wanted_count, false, &shares))
        return;
    if (shares.parts_count == 0 || shares.version != waiting.version) {
        reserve_parts_doubt (call);
        return;
    }
    for (size_t i = 0; i < waiting.items_count; i++)
        if (!hold_open_offer (call, &waiting.items[i].offer, &head)) {
            service_damage (call); /* offers are never deleted */
            return;
        }
    if (!load (call, &request->reservation, &waiting)) { /* opening the offers may have begun or ended its turn */
        reserve_parts_doubt (call);
        return;
    }
    reply.held = waiting_take (call, &waiting, &shares, &held);
    if (reply.held)
        service_reply_ok (call, &txn_try_reply_type, &reply);
}

/* ---- its leader */

static bool first_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    (void) key_read_id (key, 1, argument);
    return false;
}

bool txn_has_turns (struct state *state)
{
    return rows_next (state, key_table (TABLE_WAITING_TURN), &(struct key){.len = 0});
}

/* While some have their turn, only these are looked at. */
bool txn_next_waiting (struct state *state, struct id *behind)
{
    bool has_turns = false;
    for (struct key at = {.len = 0};
         rows_next (state, key_table (TABLE_WAITING_TURN), &at) && !PLANTED (WAITING_APART_FORGOTTEN);) {
        const struct id id = rows_last_id (&at);
        const struct key whole = key_entity (TABLE_WAITING_APART, &id);
        if (!state_get (state, key_of (&whole), &(struct bytes){0}))
            continue;
        has_turns = true;
        if (id_compare (&id, behind) > 0) {
            *behind = id;
            return true;
        }
    }
    struct key from = key_entity (TABLE_WAITING_APART, behind), to = key_table (TABLE_WAITING_APART);
    *behind = (struct id){{0}};
    key_bytes (&from, BYTES_LITERAL ("\0"));
    key_after_prefix (&to);
    if (!has_turns)
        state_scan (state, key_of (&from), key_of (&to), false, first_visit, behind);
    return !id_is_zero (behind) && !PLANTED (WAITING_APART_FORGOTTEN);
}

/* The first shard behind that one which has some of it; 0: none. */
static uint32_t next_shard (const struct services_config *config, const struct reservation *waiting, uint32_t behind)
{
    uint32_t next = 0;
    for (size_t i = 0; i < waiting->wanted_count; i++) {
        uint32_t shard = placement_shard (id_hash (&waiting->wanted[i].offer), config->shard_count);
        if (shard > behind && (next == 0 || shard < next))
            next = shard;
    }
    return next;
}

bool txn_look (const struct services_config *config, struct state *state, const struct id *id, uint32_t behind,
    uint64_t time_ms, struct arena *arena, struct txn_ask *ask)
{
    struct service_meta meta;
    struct service_call call = {.config = config,
        .state = state,
        .arena = arena,
        .time_ms = time_ms,
        .rules = services_rules (state),
        .meta = &meta};
    struct reservation waiting;
    if (!outcomes_meta_load (state, &meta) || !load (&call, id, &waiting) ||
        (behind == 0 && !waiting_fits (&call, &waiting)))
        return false;
    uint32_t shard = next_shard (config, &waiting, behind);
    if (shard == 0) {
        struct txn_try_request request = {.reservation = *id};
        *ask = (struct txn_ask){.shard = config->shard,
            .method = METHOD_NUMBER_TXN_TRY,
            .about = *id,
            .body = txn_encode (arena, &txn_try_request_type, &request)};
        return true;
    }
    struct txn_look_request request = {
        .customer = waiting.customer, .items = service_alloc (&call, waiting.wanted_count * sizeof *request.items)};
    request.has_guest = request.guest = waiting.guest;
    for (size_t i = 0; i < waiting.wanted_count; i++)
        if (placement_shard (id_hash (&waiting.wanted[i].offer), config->shard_count) == shard)
            request.items[request.items_count++] = waiting.wanted[i];
    *ask = (struct txn_ask){.shard = shard,
        .method = METHOD_NUMBER_TXN_LOOK,
        .about = *id,
        .body = txn_encode (arena, &txn_look_request_type, &request)};
    return true;
}
