/* One command, as its leader runs it: the frame around every command, and the housekeeping kinds. */
#include "node/services/services.h"

#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/accounts/places/places.h"
#include "node/services/accounts/signup/signup.h"
#include "node/services/actor.h"
#include "node/services/base/deleted/deleted.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/booking/txn/txn.h"
#include "node/services/booking/txn/txn_recovery.h"
#include "node/services/business/business.h"
#include "node/services/catalog/photo/photo.h"
#include "node/services/frame/admit.h"
#include "node/services/inventory/gate/final_check.h"
#include "node/services/billing/pay_calls/pay_move.h"
#include "node/services/inventory/portal/portal.h"
#include "node/services/inventory/stock/offer.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/messaging/events/events.h"
#include "node/services/messaging/inbox/inbox.h"
#include "node/services/messaging/message/message.h"
#include "node/services/ordering/order/order.h"
#include "node/services/ordering/order/order_lookup.h"
#include "schemas/runtime/assert.h"

static enum status apply_raise (struct service_call *call, const struct log_entry *entry)
{
    struct service_meta *meta = call->meta;
    if (!entry->has_rules)
        return STATUS_DATA_LOSS;
    if (entry->rules > meta->rules)
        meta->rules = entry->rules;
    return STATUS_OK;
}

static bool is_whole_command (const struct log_entry *entry)
{
    return entry->has_method && entry->has_request_id && entry->has_actor && entry->has_body;
}

/* A node dates these requests by the wall clocks. After all machines were paused, log time lags behind those until a client
 * writes to the shard, and a replacement must not wait for that. */
static bool is_cluster_upkeep (const struct service_call *call)
{
    static const char service[] = "cluster.";
    return service_is_node (call) && strncmp (call->method->name, service, sizeof service - 1) == 0;
}

static enum status apply_command (struct service_call *call, const struct log_entry *entry)
{
    if (!is_whole_command (entry))
        return STATUS_DATA_LOSS;
    call->method = method_by_number (entry->method);
    const struct service_method *handlers = dispatch_find (entry->method);
    if (call->method == NULL || handlers == NULL || handlers->apply == NULL)
        return STATUS_DATA_LOSS;
    maitre_assert (call->method->number == entry->method);
    maitre_assert (call->method->class == METHOD_WRITE || call->method->class == METHOD_SYSTEM_WRITE);
    call->principal = actor_principal (&entry->actor);
    call->request_id = entry->request_id;
    call->body = entry->body;
    call->prepared = entry->prepared;
    void *request = service_alloc (call, call->method->request->size);
    call->request = request;
    if (codec_decode (call->method->request, entry->body, CODEC_STRICT, call->arena, request, NULL) != STATUS_OK)
        return STATUS_DATA_LOSS;
    if (handlers->guard != NULL && !handlers->guard (call))
        return call->damaged ? STATUS_DATA_LOSS : STATUS_OK;
    maitre_assert (!call->answered);
    if (!handlers->between_shards && outcomes_answer (call, !is_cluster_upkeep (call)))
        return STATUS_OK;
    maitre_assert (!call->answered);
    maitre_assert (call->reply->body.len == 0);
    if (call_admit (call, handlers))
        handlers->apply (call);
    if (call->damaged)
        return STATUS_DATA_LOSS;
    maitre_assert (call->answered);
    maitre_assert (call->time_ms == call->meta->log_time_ms);
    if (!handlers->between_shards && !call->in_doubt && !PLANTED (X1_NOT_RECORDED))
        outcomes_record (call);
    return STATUS_OK;
}

/* Work that the node does within an entry, with its own rights. The entry's reply stays as it is. */
static void as_node (struct service_call *call, service_apply *work)
{
    struct services_reply reply = {0};
    struct service_call node = *call;
    node.principal = (struct principal){.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};
    node.reply = &reply;
    node.answered = node.in_doubt = false;
    work (&node);
    call->has_room = node.has_room;
    call->damaged = node.damaged;
    call->reply->news = call->reply->news || reply.news;
    call->reply->pays = call->reply->pays || reply.pays;
}

static enum status apply_housekeeping (struct service_call *call, const struct log_entry *entry)
{
    if (!entry->has_cut)
        return STATUS_DATA_LOSS;
    uint64_t cut_ms = entry->cut < call->time_ms ? entry->cut : call->time_ms;
    maitre_assert (cut_ms <= call->time_ms);
    if (entry->kind == LOG_KIND_EXPIRE) {
        uint64_t from_ms = entry->has_from ? entry->from : 0;
        hold_expire_shard (call, from_ms, cut_ms);
        order_expire_shard (call, from_ms, cut_ms);
        contact_retention_expire (call, from_ms, cut_ms);
        photo_expire (call, from_ms, cut_ms);
        signup_expire (call, from_ms, cut_ms);
    } else if (entry->kind == LOG_KIND_FOLLOWED) {
        txn_followed (call, entry->cut);
    } else if (entry->kind == LOG_KIND_DROP_EVENTS) {
        events_drop (call, entry->cut);
    } else if (entry->kind == LOG_KIND_INDEX_RESERVATIONS) {
        reserve_lookup_backfill (call);
        order_lookup_backfill (call);
        inbox_backfill (call);
    } else if (entry->kind == LOG_KIND_ADOPT_STAYS) {
        units_adoption_step (call);
        as_node (call, portal_convert_step);
    } else if (entry->kind == LOG_KIND_RECOVERY) {
        txn_recovery_step (call);
    } else if (entry->kind == LOG_KIND_TOLD) {
        places_told (call, entry->cut);
    } else if (entry->kind == LOG_KIND_DROP_MESSAGES) {
        message_drop (call, cut_ms);
    } else if (entry->kind == LOG_KIND_DROP_RECORDS) {
        outcomes_drop (call, entry->cut);
    } else if (entry->kind != LOG_KIND_COMPARE) {
        return STATUS_DATA_LOSS;
    }
    maitre_assert (!call->answered);
    return STATUS_OK;
}

/* A handler has forgotten its own check, or differs from the load. The failed assertion is logged, and ends this command. */
static void check_growth (struct final_check *check, struct service_call *call)
{
    if (call->damaged || final_check_passes (check, call))
        return;
    final_check_close (check);
    const bool nothing_is_given_out_beyond_its_limit = call->damaged;
    maitre_assert (nothing_is_given_out_beyond_its_limit);
}

/* What the entry has freed goes to the portals that show it as taken, and then to the waiting lists. */
static void settle_inventory (struct service_call *call, struct final_check *check, bool is_timer)
{
    const struct freed_offers *freed = call->freed;
    check_growth (check, call);
    if (freed->count + freed->portal_bookings_count > 0 || !id_is_zero (&freed->set_up) ||
        !id_is_zero (&freed->rezoned))
        as_node (call, portal_claim_freed);
    final_check_restart (check);
    if (!call->has_room && !is_timer)
        return;
    waiting_serve (call, is_timer);
    check_growth (check, call);
}

enum status services_apply (const struct services_config *config, struct state *state, struct bytes payload,
    uint64_t index, struct arena *arena, struct services_reply *reply)
{
    maitre_assert (index > 0);
    maitre_assert (config->shard <= config->shard_count);
    maitre_assert (arena->size - arena->used >= SERVICES_ARENA_BYTES_MIN);
    *reply = (struct services_reply){0};
    struct log_entry entry;
    if (codec_decode (&log_entry_type, payload, CODEC_STRICT, arena, &entry, NULL) != STATUS_OK)
        return STATUS_DATA_LOSS;
    struct service_meta meta;
    if (!outcomes_meta_load (state, &meta))
        return STATUS_DATA_LOSS;
    /* Log time never goes back, whatever a leader stamped (X4). */
    if (entry.time_ms > meta.log_time_ms)
        meta.log_time_ms = entry.time_ms;
    maitre_assert (meta.log_time_ms >= entry.time_ms);
    struct offer_head recent_head = {0};
    struct freed_offers freed = {0};
    struct linked_accounts linked;
    linked.count = linked.done = 0;
    struct deleted_view view;
    struct final_check check;
    final_check_init (&check, state, arena);
    const bool is_checked = entry.kind == LOG_KIND_COMMAND && final_check_applies ((uint32_t) entry.method);
    struct service_call call = {
        .config = config,
        .state = deleted_view_open (&view, is_checked ? &check.state : state),
        .arena = arena,
        .reply = reply,
        .time_ms = meta.log_time_ms,
        .index = index,
        .meta = &meta,
        .rules = meta.rules,
        .recent_head = &recent_head,
        .freed = &freed,
        .linked = &linked,
    };
    txn_recovery_begin (&call);
    uint64_t events_before = meta.events_last;
    enum status status = entry.kind == LOG_KIND_COMMAND ? apply_command (&call, &entry)
                         : entry.kind == LOG_KIND_RAISE ? apply_raise (&call, &entry)
                                                        : apply_housekeeping (&call, &entry);
    if (status == STATUS_OK && events_before == 0 && meta.events_last > 0)
        inbox_backfill (&call); /* a new shard needs no entry for it */
    if (status == STATUS_OK)
        settle_inventory (&call, &check, entry.kind == LOG_KIND_EXPIRE);
    if (status == STATUS_OK && linked.count > 0)
        as_node (&call, pay_move_linked);
    final_check_close (&check);
    if (status == STATUS_OK)
        business_note_events (&call, events_before);
    maitre_assert (meta.log_time_ms == call.time_ms);
    maitre_assert (status != STATUS_OK || call.answered == (entry.kind == LOG_KIND_COMMAND));
    if (status == STATUS_OK && call.damaged)
        status = STATUS_DATA_LOSS;
    if (status == STATUS_OK)
        outcomes_meta_store (state, &meta);
    reply->stamped = entry.time_ms != 0;
    return status;
}

enum status services_encode_command (const struct method *method, const struct principal *principal,
    const struct id *request_id, uint64_t time_ms, struct bytes body, struct bytes prepared, uint8_t *out,
    size_t out_size, size_t *out_len)
{
    maitre_assert (method->class == METHOD_WRITE || method->class == METHOD_SYSTEM_WRITE);
    struct log_entry entry = {
        .kind = LOG_KIND_COMMAND,
        .time_ms = time_ms,
        .has_method = true,
        .method = method->number,
        .has_request_id = true,
        .request_id = *request_id,
        .has_actor = true,
        .actor = actor_of (principal),
        .has_body = true,
        .body = body,
        .has_prepared = prepared.len > 0,
        .prepared = prepared,
    };
    return codec_encode (&log_entry_type, &entry, out, out_size, out_len);
}

enum status services_encode_raise (uint64_t rules, uint8_t *out, size_t out_size, size_t *out_len)
{
    struct log_entry entry = {.kind = LOG_KIND_RAISE, .has_rules = true, .rules = rules};
    return codec_encode (&log_entry_type, &entry, out, out_size, out_len);
}

enum status services_encode_told (uint64_t time_ms, uint64_t seq, uint8_t *out, size_t out_size, size_t *out_len)
{
    struct log_entry entry = {.kind = LOG_KIND_TOLD, .time_ms = time_ms, .has_cut = true, .cut = seq};
    return codec_encode (&log_entry_type, &entry, out, out_size, out_len);
}
