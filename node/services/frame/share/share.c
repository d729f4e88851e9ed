#include "node/services/frame/share/share.h"

#include "node/services/accounts/auth/auth.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/catalog/short_name/short_name.h"
#include "node/services/messaging/events/events.h"
#include "node/services/messaging/work/work.h"
#include "schemas/generated/reserve.h"
#include "schemas/runtime/checksum.h"
#include "schemas/runtime/placement_hash.h"

#define CREATOR_HOOKS_MAX (WORK_HOOKS_MAX / 4)
#define LOGOUTS_PERIOD_MS 720000 /* how long the system shard lists an ended session */
#define RETRY_MARGIN_MS 1000     /* an HTTP request is two writes, and both must fit after the pause */
#define RETRY_MS_MAX 3600000

/* An idempotency key is stored with an outcome and has the same limits, so the share of outcomes covers the keys. */
enum resource { RESOURCE_OUTCOMES, RESOURCE_EVENTS, RESOURCE_RELEASES, RESOURCE_LOGOUTS, RESOURCE_COUNT };

static const char *const messages[RESOURCE_COUNT] = {
    [RESOURCE_OUTCOMES] = "you have used your share of the stored requests; wait and send the same request again",
    [RESOURCE_EVENTS] = "you have used your share of the event feed; wait and send the same request again",
    [RESOURCE_RELEASES] = "you have released too many holds; wait and send the same request again, or book at once",
    [RESOURCE_LOGOUTS] = "you have ended too many single sessions; wait and try again, or end all of your sessions",
};

/* What one write needs of a resource. A holder may use `burst` units at once, and regains `refill` in each period. */
struct demand {
    uint64_t units;
    bool refusable;
    uint64_t burst, refill, period_ms;
};

bool share_is_exempt (const struct principal *principal)
{
    return principal->kind == PRINCIPAL_KIND_API_KEY || (principal->roles & (ROLE_OPERATOR | ROLE_ADMIN)) != 0;
}

/* Most writes are admitted without decoding their request. */
static const void *request_of (struct service_call *call)
{
    if (call->request == NULL) {
        void *request = service_alloc (call, call->method->request->size);
        enum status status = codec_decode (call->method->request, call->body, CODEC_STRICT, call->arena, request, NULL);
        maitre_assert (status == STATUS_OK); /* services_prepare has decoded it */
        call->request = request;
    }
    return call->request;
}

/* ---- what a write costs */

/* The first half of a table is free. With the burst and the refill, one holder fills at most 13/16 of it. */
static struct demand table_demand (uint64_t added, uint64_t rows, uint64_t rows_max, uint64_t ttl_ms)
{
    bool counts = added > 0 && rows > rows_max / 2;
    return (struct demand){counts ? added : 0, counts, rows_max / 16, rows_max / 4, ttl_ms};
}

static void measure (
    struct service_call *call, const struct service_meta *before, bool succeeded, struct demand demands[RESOURCE_COUNT])
{
    const struct services_config *config = call->config;
    const struct service_meta *after = call->meta;
    uint32_t method = call->method->number;
    uint64_t events = after->events_last - before->events_last, releases_max = config->records_max / 100;
    demands[RESOURCE_OUTCOMES] =
        table_demand (after->records - before->records, after->records, config->records_max, config->record_ttl_ms);
    demands[RESOURCE_EVENTS] = table_demand (events, after->events_last + 1 - after->events_first,
        config->events_max != 0 ? config->events_max : EVENTS_MAX_DEFAULT,
        config->event_ttl_ms != 0 ? config->event_ttl_ms : EVENTS_TTL_MS_DEFAULT);
    /* A release frees inventory, so it is the next hold that waits. */
    bool releases = succeeded && method == METHOD_NUMBER_RESERVE_RELEASE && events > 0;
    bool holds = succeeded && method == METHOD_NUMBER_RESERVE_CREATE &&
                 ((const struct reserve_create_request *) request_of (call))->mode != RESERVE_MODE_BOOK;
    demands[RESOURCE_RELEASES] = (struct demand){releases, holds, releases_max, releases_max, config->record_ttl_ms};
    /* Ending all sessions always takes the same row. */
    bool logs_out = succeeded && method == METHOD_NUMBER_AUTH_REVOKE &&
                    ((const struct revoke_sessions_request *) request_of (call))->has_session;
    demands[RESOURCE_LOGOUTS] =
        (struct demand){logs_out, logs_out, AUTH_ENDED_TOKENS_MAX / 16, AUTH_ENDED_TOKENS_MAX / 16, LOGOUTS_PERIOD_MS};
}

/* ---- who is charged */

static struct id user_of_login (struct service_call *call)
{
    const struct codec_field *field = codec_field_by_name (call->method->request, BYTES_LITERAL ("login"));
    uint8_t buffer[LOGIN_LEN_MAX];
    struct bytes login, normalised;
    maitre_assert (field != NULL);
    memcpy (&login, (const uint8_t *) request_of (call) + field->offset, sizeof login);
    return login_normalise (login, buffer, &normalised) == STATUS_OK ? auth_user_id (normalised) : (struct id){{0}};
}

/* Guest keys cost nothing, so callers without an account are told apart by the provider or the login that they write to.
 * Their other writes are charged to the zero id. */
static struct id holder_of (struct service_call *call, const struct service_meta *before)
{
    struct feed_event event;
    if (call->principal.kind == PRINCIPAL_KIND_ANONYMOUS && call->method->route == ROUTE_LOGIN)
        return user_of_login (call);
    if (call->principal.kind != PRINCIPAL_KIND_GUEST)
        return call->principal.id;
    bool has_provider = call->meta->events_last > before->events_last &&
                        events_load (call, call->meta->events_last, &event) && event.providers_count > 0;
    return has_provider ? event.providers[0] : (struct id){{0}};
}

/* ---- the ledger */

/* Returns the slot for the bucket, and sets its time from that slot if the ledger has it. */
static struct share_bucket *find_slot (struct share_ledger *ledger, struct share_bucket *bucket)
{
    /* The resources have separate sets, because their times are not comparable. */
    uint64_t group = checksum64 (bucket->holder_kind, id_bytes (&bucket->holder)) % (SHARE_SETS / RESOURCE_COUNT);
    struct share_bucket *set = ledger->sets[group * RESOURCE_COUNT + bucket->resource], *lightest = set;
    for (struct share_bucket *slot = set; slot < set + SHARE_SET_SIZE; slot++) {
        if (slot->holder_kind == bucket->holder_kind && id_equal (&slot->holder, &bucket->holder)) {
            if (slot->full_at_us > bucket->full_at_us)
                bucket->full_at_us = slot->full_at_us;
            return slot;
        }
        if (slot->full_at_us < lightest->full_at_us)
            lightest = slot;
    }
    return lightest;
}

/* Charges all demands or none. A bucket may go into debt, so that a write of any size can be admitted. */
static bool charge (struct share_ledger *ledger, const struct share_trial *trial, struct id holder,
    const struct demand demands[RESOURCE_COUNT], struct services_reply *refusal)
{
    struct share_bucket buckets[RESOURCE_COUNT], *slots[RESOURCE_COUNT];
    uint64_t now_us = trial->now_ms * 1000;
    for (size_t i = 0; i < RESOURCE_COUNT; i++) {
        const struct demand *demand = &demands[i];
        uint64_t unit_us = demand->period_ms * 1000 / (demand->refill > 0 ? demand->refill : 1);
        uint64_t empty_us = now_us + demand->burst * unit_us;
        buckets[i] = (struct share_bucket){holder, (uint8_t) trial->principal.kind, (uint8_t) i, now_us};
        slots[i] = find_slot (ledger, &buckets[i]);
        if (demand->refusable && buckets[i].full_at_us + unit_us > empty_us) {
            uint64_t wait_ms = (buckets[i].full_at_us + unit_us - empty_us) / 1000 + RETRY_MARGIN_MS;
            *refusal = (struct services_reply){.status = STATUS_RESOURCE_EXHAUSTED,
                .reason = "RATE_LIMIT",
                .message = messages[i],
                .retry_after_ms = (uint32_t) (wait_ms < RETRY_MS_MAX ? wait_ms : RETRY_MS_MAX)};
            return false;
        }
        buckets[i].full_at_us += demand->units * unit_us;
    }
    for (size_t i = 0; i < RESOURCE_COUNT; i++)
        if (demands[i].units > 0)
            *slots[i] = buckets[i];
    return true;
}

/* ---- webhooks do not expire, so they are counted in the state */

struct hooks {
    struct id creator;
    size_t count;
};

static enum service_row count_hook (struct service_call *call, void *argument, const struct id *id)
{
    struct hooks *hooks = argument;
    struct key key = key_entity (TABLE_HOOK, id);
    struct hook hook;
    struct id creator;
    hooks->count += service_load (call, &key, &hook_type, &hook) &&
                    short_name_creator_of (call, &hook.provider, &creator) && id_equal (&creator, &hooks->creator);
    return SERVICE_ROW_SKIPPED;
}

/* Providers cost nothing to create, so their own limit would not stop one account from filling the shard. */
static bool admit_hook (struct service_call *call, struct state *before, struct services_reply *refusal)
{
    const struct put_hook_request *request = request_of (call);
    struct key key = key_entity (TABLE_HOOK, &request->hook), table = key_table (TABLE_HOOK);
    struct hooks hooks = {0};
    struct bytes stored;
    if (state_get (before, key_of (&key), &stored) || !short_name_creator_of (call, &request->provider, &hooks.creator))
        return true;
    (void) service_list (call, &(struct service_page){.limit = PAGE_SIZE_MAX}, &table, false, count_hook, &hooks);
    if (hooks.count <= CREATOR_HOOKS_MAX)
        return true;
    *refusal = (struct services_reply){.status = STATUS_RESOURCE_EXHAUSTED,
        .reason = "TOO_MANY_HOOKS",
        .message = "the providers that one account created have at most 250 webhooks in a shard; remove one first"};
    return false;
}

bool share_admit (struct share_ledger *ledger, const struct share_trial *trial, struct services_reply *refusal)
{
    struct service_meta before, after;
    struct demand demands[RESOURCE_COUNT];
    if (!outcomes_meta_load (trial->before, &before) || !outcomes_meta_load (trial->after, &after) ||
        after.records == before.records)
        return true;
    struct service_call call = {.config = trial->config,
        .state = trial->after,
        .arena = trial->arena,
        .method = trial->method,
        .principal = trial->principal,
        .body = trial->body,
        .meta = &after,
        .rules = after.rules};
    if (trial->succeeded && trial->method->number == METHOD_NUMBER_HOOK_PUT &&
        !admit_hook (&call, trial->before, refusal))
        return false;
    measure (&call, &before, trial->succeeded, demands);
    for (size_t i = 0; i < RESOURCE_COUNT; i++)
        if (demands[i].units > 0 || demands[i].refusable)
            return charge (ledger, trial, holder_of (&call, &before), demands, refusal);
    return true;
}
