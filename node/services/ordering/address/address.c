/* address.Validate, Report: what a shard knows of postcodes. */
#include "node/services/ordering/address/address.h"

#include "node/services/messaging/work/work.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

#define DAY_MS UINT64_C (86400000)
#define VALID_FOR_MS (90 * DAY_MS)
#define INVALID_FOR_MS DAY_MS            /* new ones are made */
#define UNVERIFIED_FOR_MS (DAY_MS / 144) /* ten minutes: the services may be back */

static struct key slot_key (const char *postcode)
{
    struct key key = key_table (TABLE_POSTCODE);
    key_u32 (&key, (uint32_t) (siphash24 (0, 0, bytes_text (postcode)) % ADDRESS_SLOTS));
    return key;
}

bool address_load (struct service_call *call, const char *postcode, struct postcode_record *record)
{
    struct key key = slot_key (postcode);
    return service_load (call, &key, &postcode_record_type, record) &&
           bytes_equal (record->postcode, bytes_text (postcode));
}

static void store (struct service_call *call, const char *postcode, const struct postcode_record *record)
{
    struct key key = slot_key (postcode);
    service_store (call, &key, &postcode_record_type, record);
}

static bool is_fresh (const struct service_call *call, const struct postcode_record *record)
{
    uint64_t for_ms = record->asked || record->verdict == ADDRESS_VERDICT_UNVERIFIED ? UNVERIFIED_FOR_MS
                      : record->verdict == ADDRESS_VERDICT_VALID                     ? VALID_FOR_MS
                                                                                     : INVALID_FOR_MS;
    return call->time_ms - record->at_ms < for_ms;
}

static bool open_provider (struct service_call *call, const struct id *id, struct provider *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, id);
    if (service_load (call, &key, &provider_type, provider))
        return true;
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    return false;
}

static void answer (struct service_call *call, const struct provider *provider, const struct postcode_record *record)
{
    struct address_reply reply = {.postcode = record->postcode,
        .verdict = record->verdict,
        .asked = record->asked,
        .has_place = record->has_place,
        .place = record->place,
        .has_source = record->has_source,
        .source = record->source};
    if (record->has_place && provider->has_delivery) {
        const struct delivery *delivery = &provider->delivery;
        reply.has_distance_m = true;
        reply.distance_m = place_distance_m (&delivery->place, &record->place);
        reply.has_fee_minor =
            (record->verdict == ADDRESS_VERDICT_VALID ||
                (record->verdict == ADDRESS_VERDICT_UNVERIFIED && delivery->has_unverified && delivery->unverified)) &&
            delivery_fee (delivery, reply.distance_m, &reply.fee_minor);
    }
    service_reply_ok (call, &address_reply_type, &reply);
}

/* False if the postcode has to be looked up instead. */
static bool validate_by_zone (struct service_call *call, const struct provider *provider, struct address_reply *reply)
{
    const struct address_validate_request *request = call->request;
    struct bytes postcode = delivery_zone_postcode (call, request->postcode);
    const struct delivery_zone *zone = delivery_zone_find (provider, postcode);
    *reply = (struct address_reply){.postcode = postcode.len > 0 ? postcode : request->postcode,
        .verdict = postcode.len > 0 ? ADDRESS_VERDICT_VALID : ADDRESS_VERDICT_INVALID,
        .has_source = true,
        .source = BYTES_LITERAL ("its form")};
    if (zone != NULL) {
        reply->has_fee_minor = true;
        reply->fee_minor = zone->fee_minor;
        reply->has_minimum_minor = zone->has_minimum_minor;
        reply->minimum_minor = zone->minimum_minor;
    }
    return delivery_is_by_zone (provider, zone);
}

void address_validate_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct address_validate_request *request = call->request;
    struct postcode_record record;
    char postcode[POSTCODE_SIZE];
    struct key key = key_entity (TABLE_PROVIDER, &request->provider);
    struct provider provider;
    struct address_reply reply;
    (void) prepare;
    (void) logged_body;
    if (service_load (call, &key, &provider_type, &provider) && validate_by_zone (call, &provider, &reply))
        return;
    if (postcode_read (request->postcode, postcode) &&
        !(address_load (call, postcode, &record) && is_fresh (call, &record)))
        work_check_share (call, &request->provider, TASK_KIND_POSTCODE, 1);
}

void address_validate_apply (struct service_call *call)
{
    const struct address_validate_request *request = call->request;
    struct provider provider;
    struct postcode_record record;
    char postcode[POSTCODE_SIZE];
    struct address_reply reply;
    if (!open_provider (call, &request->provider, &provider))
        return;
    if (validate_by_zone (call, &provider, &reply)) {
        service_reply_ok (call, &address_reply_type, &reply);
        return;
    }
    if (!postcode_read (request->postcode, postcode)) {
        record = (struct postcode_record){.postcode = request->postcode,
            .verdict = ADDRESS_VERDICT_INVALID,
            .has_source = true,
            .source = BYTES_LITERAL ("its form")};
        answer (call, &provider, &record);
        return;
    }
    bool known = address_load (call, postcode, &record);
    if (call->damaged)
        return;
    if (!known || !is_fresh (call, &record)) {
        struct task task = {.kind = TASK_KIND_POSTCODE, .has_data = true, .data = bytes_text (postcode)};
        if (!known)
            record = (struct postcode_record){.postcode = bytes_text (postcode), .verdict = ADDRESS_VERDICT_UNVERIFIED};
        if (!work_add (call, &request->provider, &task))
            return;
        record.asked = true;
        record.at_ms = call->time_ms;
        store (call, postcode, &record);
    }
    answer (call, &provider, &record);
}

void address_report_apply (struct service_call *call)
{
    const struct address_report_request *request = call->request;
    struct provider provider;
    char postcode[POSTCODE_SIZE];
    if (!work_is_worker (call) || !open_provider (call, &request->provider, &provider))
        return;
    if (!postcode_read (request->postcode, postcode)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_POSTCODE",
            "this has not the form of a postcode; report what was asked for", "postcode");
        return;
    }
    struct postcode_record record = {.postcode = bytes_text (postcode),
        .verdict = request->verdict,
        .at_ms = call->time_ms,
        .has_place = request->has_place,
        .place = request->place,
        .has_source = true,
        .source = request->source};
    store (call, postcode, &record);
    answer (call, &provider, &record);
}

/* ---- counted afresh */

struct checking {
    struct service_call *call;
    struct recount *recount;
};

static bool check_visit (void *argument, struct bytes key, struct bytes value)
{
    struct checking *checking = argument;
    struct postcode_record record;
    char postcode[POSTCODE_SIZE];
    size_t mark = checking->call->arena->used;
    bool reads = service_read_value (checking->call, value, &postcode_record_type, &record) &&
                 postcode_read (record.postcode, postcode);
    struct key slot = reads ? slot_key (postcode) : key_table (TABLE_POSTCODE);
    if (!bytes_equal (key, key_of (&slot)))
        recount_drift (checking->recount, "a postcode is not in its place", NULL);
    checking->call->arena->used = mark;
    return true;
}

void address_recount (struct service_call *call, struct recount *recount)
{
    struct checking checking = {.call = call, .recount = recount};
    struct key from = key_table (TABLE_POSTCODE), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, check_visit, &checking);
}
