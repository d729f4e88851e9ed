#include "node/services/base/outcomes/outcomes.h"

#include "schemas/runtime/assert.h"
#include "node/services/services.h"

/* The row has its second form from cluster version 2 on, with the version, what came ahead of time and the feed's ends.
 * The first form is still read, because the row says which rule set a shard needs. */
#define META_VERSION 1
#define META_VERSION_RULES 2
#define META_BYTES 49
#define META_BYTES_RULES (META_BYTES + 56)
#define AHEAD_SHARE 4 /* of the table */

static_assert (META_BYTES <= STATE_VALUE_BYTES_MAX, "and so is the bookkeeping");
static_assert (REQUEST_RECORD_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a record is a value of the state");
static_assert (META_BYTES == 1 + 4 * sizeof (uint64_t) + ID_SIZE, "a version, four numbers and the horizon");

bool outcomes_meta_load (struct state *state, struct service_meta *meta)
{
    *meta = (struct service_meta){.next_deadline_ms = UINT64_MAX, .rules = RULES_1, .events_first = 1};
    struct key key = key_table (TABLE_META);
    struct bytes stored;
    if (!state_get (state, key_of (&key), &stored))
        return true;
    bool has_rules = stored.len == META_BYTES_RULES && stored.data[0] == META_VERSION_RULES;
    if (!has_rules && (stored.len != META_BYTES || stored.data[0] != META_VERSION))
        return false;
    if (has_rules) {
        meta->ahead = bytes_get_u64 (stored.data + META_BYTES);
        meta->ahead_before = bytes_get_u64 (stored.data + META_BYTES + 8);
        meta->ahead_since_ms = bytes_get_u64 (stored.data + META_BYTES + 16);
        meta->events_first = bytes_get_u64 (stored.data + META_BYTES + 24);
        meta->events_last = bytes_get_u64 (stored.data + META_BYTES + 32);
        meta->rules = bytes_get_u64 (stored.data + META_BYTES + 48);
        meta->keys = bytes_get_u64 (stored.data + META_BYTES + 40);
    }
    meta->log_time_ms = bytes_get_u64 (stored.data + 1);
    meta->records = bytes_get_u64 (stored.data + 9);
    meta->next_deadline_ms = bytes_get_u64 (stored.data + 17);
    meta->last_drop_ms = bytes_get_u64 (stored.data + 25);
    memcpy (meta->horizon.b, stored.data + 33, ID_SIZE);
    return true;
}

void outcomes_meta_store (struct state *state, const struct service_meta *meta)
{
    uint8_t packed[META_BYTES_RULES] = {META_VERSION_RULES};
    bytes_put_u64 (packed + 1, meta->log_time_ms);
    bytes_put_u64 (packed + 9, meta->records);
    bytes_put_u64 (packed + 17, meta->next_deadline_ms);
    bytes_put_u64 (packed + 25, meta->last_drop_ms);
    memcpy (packed + 33, meta->horizon.b, ID_SIZE);
    bytes_put_u64 (packed + META_BYTES, meta->ahead);
    bytes_put_u64 (packed + META_BYTES + 8, meta->ahead_before);
    bytes_put_u64 (packed + META_BYTES + 16, meta->ahead_since_ms);
    bytes_put_u64 (packed + META_BYTES + 24, meta->events_first);
    bytes_put_u64 (packed + META_BYTES + 32, meta->events_last);
    bytes_put_u64 (packed + META_BYTES + 48, meta->rules);
    bytes_put_u64 (packed + META_BYTES + 40, meta->keys);
    struct key key = key_table (TABLE_META);
    state_put (state, key_of (&key), bytes_of (packed, sizeof packed));
}

static struct key record_key (const struct id *request_id, const struct id *principal)
{
    return key_pair (TABLE_RECORD, request_id, principal);
}

/* The node that receives a change of the members adds its own view, which may be another one at a retry. */
static bool is_view_of_node (const struct service_call *call, uint64_t key)
{
    static const char *const names[] = {"down", "first", "first_free", "hosted", "known_folder"};
    if (call->rules < RULES_5 || strncmp (call->method->name, "cluster.", strlen ("cluster.")) != 0)
        return false;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        const struct codec_field *field = codec_field_by_name (call->method->request, bytes_text (names[i]));
        if (field != NULL && field->key == key)
            return true;
    }
    return false;
}

/* The prints of the present request, as a record keeps them. */
static void request_prints (struct service_call *call, struct field_print **fields, size_t *count)
{
    struct codec_print prints[REQUEST_RECORD_FIELDS_COUNT_MAX];
    size_t mark = call->arena->used;
    uint8_t *scratch = service_alloc (call, 0);
    size_t room = call->arena->size - (size_t) (scratch - call->arena->base);
    enum status status = codec_fingerprint (
        call->method->request, call->request, scratch, room, prints, REQUEST_RECORD_FIELDS_COUNT_MAX, count);
    maitre_assert (status == STATUS_OK);
    maitre_assert (*count <= REQUEST_RECORD_FIELDS_COUNT_MAX);
    maitre_assert (*count < 2 || prints[0].key < prints[*count - 1].key);
    call->arena->used = mark;
    *fields = service_alloc (call, *count * sizeof **fields);
    /* A node adds contact_defaults from the caller's profile, so a retry of the same request may have others. */
    const struct codec_field *added = codec_field_by_name (call->method->request, BYTES_LITERAL ("contact_defaults"));
    if (added == NULL) /* likewise */
        added = codec_field_by_name (call->method->request, BYTES_LITERAL ("name_fence"));
    if (added == NULL)
        added = codec_field_by_name (call->method->request, BYTES_LITERAL ("login_users"));
    size_t kept = 0;
    for (size_t i = 0; i < *count; i++)
        if ((added == NULL || prints[i].key != added->key) &&
            (call->config->shard != 0 || !is_view_of_node (call, prints[i].key)))
            (*fields)[kept++] = (struct field_print){.key = prints[i].key, .print = prints[i].hash};
    *count = kept;
}

/* The first field, by key, in which two sets of prints differ: false when they are the same. */
static bool prints_differ (
    const struct field_print *a, size_t a_count, const struct field_print *b, size_t b_count, uint64_t *key)
{
    size_t i = 0;
    while (i < a_count && i < b_count && a[i].key == b[i].key && a[i].print == b[i].print)
        i++;
    if ((i == a_count && i == b_count) || PLANTED (X3_BODY_NOT_COMPARED))
        return false;
    maitre_assert (i < a_count || i < b_count);
    if (i == a_count)
        *key = b[i].key;
    else if (i == b_count)
        *key = a[i].key;
    else
        *key = a[i].key < b[i].key ? a[i].key : b[i].key;
    return true;
}

static const char *text_of (struct service_call *call, struct bytes text)
{
    maitre_assert (text.len <= STATE_VALUE_BYTES_MAX);
    char *copy = service_alloc (call, text.len + 1);
    if (text.len > 0)
        memcpy (copy, text.data, text.len);
    copy[text.len] = '\0';
    return copy;
}

bool outcomes_is_fence (const struct request_record *record)
{
    return record->status == STATUS_ABORTED && bytes_equal (record->reason, BYTES_LITERAL (OUTCOMES_FENCED));
}

static void replay (struct service_call *call, const struct request_record *record)
{
    maitre_assert (!call->answered);
    maitre_assert (call->reply->body.len == 0);
    struct services_reply *reply = call->reply;
    reply->status = (enum status) record->status;
    reply->reason = record->has_reason ? text_of (call, record->reason) : NULL;
    reply->message = record->has_message ? text_of (call, record->message) : NULL;
    reply->body = record->body;
    reply->replayed = true;
    call->answered = true;
}

static void refuse_reused (struct service_call *call, const char *field)
{
    service_refuse_field (call, STATUS_ALREADY_EXISTS, "KEY_REUSED",
        service_text (call, "this request id was used with another value of ", field,
            "; repeat a call with the same body, and give a new call a new id", NULL, NULL, NULL),
        field);
}

static void answer_from_record (struct service_call *call, const struct request_record *record)
{
    maitre_assert (!call->answered);
    uint64_t key = 0;
    struct field_print *fields;
    size_t count;
    if (outcomes_is_fence (record)) {
        replay (call, record);
        return;
    }
    if (record->method != call->method->number) {
        refuse_reused (call, "method");
        return;
    }
    request_prints (call, &fields, &count);
    if (prints_differ (record->fields, record->fields_count, fields, count, &key))
        refuse_reused (call, codec_field_name (call->method->request, key));
    else
        replay (call, record);
}

bool outcomes_find (
    struct service_call *call, const struct id *request_id, const struct id *principal, struct request_record *record)
{
    struct key key = record_key (request_id, principal);
    return service_load (call, &key, &request_record_type, record);
}

bool outcomes_too_old (const struct service_call *call, const struct id *request_id)
{
    return !PLANTED (X2_NO_HORIZON) && !id_is_zero (&call->meta->horizon) &&
           id_compare (request_id, &call->meta->horizon) <= 0;
}

static bool is_ahead (const struct service_call *call, const struct id *request_id, uint64_t by_ms)
{
    return id_time_ms (request_id) > call->time_ms && id_time_ms (request_id) - call->time_ms > by_ms;
}

/* Counts by windows as long as an id may be ahead. */
static void note_ahead (struct service_call *call)
{
    struct service_meta *meta = call->meta;
    uint64_t since_ms = call->time_ms - meta->ahead_since_ms;
    if (since_ms >= OUTCOMES_AHEAD_MS_MAX) {
        meta->ahead_before = since_ms < 2 * OUTCOMES_AHEAD_MS_MAX ? meta->ahead : 0;
        meta->ahead = 0;
        meta->ahead_since_ms = call->time_ms;
    }
    meta->ahead++;
}

/* Records leave oldest id first. Were all of a full table ahead of time, the horizon would be too, and every honest call too
 * old: who runs ahead that much is refused himself. */
static bool is_crowded (const struct service_call *call)
{
    const struct service_meta *meta = call->meta;
    uint64_t since_ms = call->time_ms - meta->ahead_since_ms;
    uint64_t ahead = since_ms >= 2 * OUTCOMES_AHEAD_MS_MAX ? 0
                     : since_ms >= OUTCOMES_AHEAD_MS_MAX   ? meta->ahead
                                                           : meta->ahead + meta->ahead_before;
    return ahead >= call->config->records_max / AHEAD_SHARE;
}

bool outcomes_ahead (const struct service_call *call, const struct id *request_id)
{
    return is_ahead (call, request_id, is_crowded (call) ? OUTCOMES_AHEAD_MS_CROWDED : OUTCOMES_AHEAD_MS_MAX);
}

bool outcomes_answer (struct service_call *call, bool check_future)
{
    maitre_assert (!call->answered);
    maitre_assert (call->time_ms == call->meta->log_time_ms);
    const bool asks_system = call->config->shard == 0 && call->method->number == METHOD_NUMBER_CALL_OUTCOME;
    if (call->method->class == METHOD_WRITE && !asks_system && !service_is_local (call, &call->request_id)) {
        service_refuse (call, STATUS_INVALID_ARGUMENT, "WRONG_SHARD",
            "the request id's placement hash belongs to another shard; make the id with the hash of what the call is "
            "about",
            NULL);
        return true;
    }
    struct request_record record;
    if (outcomes_find (call, &call->request_id, &call->principal.id, &record)) {
        answer_from_record (call, &record);
        return true;
    }
    if (outcomes_too_old (call, &call->request_id)) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "REQUEST_TOO_OLD",
            "the record of a request id this old has been dropped; read the present state, then call with a new id",
            NULL);
        return true;
    }
    if (check_future && outcomes_ahead (call, &call->request_id)) {
        service_refuse (call, STATUS_INVALID_ARGUMENT, "REQUEST_FROM_FUTURE",
            "the request id's time is too far ahead of the cluster's (10 minutes, or 10 s "
            "while many are); set the "
            "client's clock, then make a new id",
            NULL);
        return true;
    }
    return false;
}

static void record_put (struct service_call *call, const struct id *request_id, const struct id *principal,
    const struct request_record *record)
{
    maitre_assert (call->time_ms == record->time_ms);
    maitre_assert (record->has_body);
    struct key key = record_key (request_id, principal);
    service_store (call, &key, &request_record_type, record);
    call->meta->records++;
    if (is_ahead (call, request_id, OUTCOMES_AHEAD_MS_CROWDED))
        note_ahead (call);
}

void outcomes_record (struct service_call *call)
{
    maitre_assert (call->answered);
    maitre_assert (!call->reply->replayed);
    maitre_assert ((call->reply->status == STATUS_OK) == (call->reply->reason == NULL));
    maitre_assert ((call->reply->reason == NULL) == (call->reply->message == NULL));
    const struct services_reply *reply = call->reply;
    maitre_assert (reply->body.len <= OUTCOMES_REPLY_BYTES_MAX);
    struct request_record record = {
        .status = (uint64_t) reply->status,
        .has_reason = reply->reason != NULL,
        .has_message = reply->message != NULL,
        .has_body = true,
        .body = reply->body,
        .method = call->method->number,
        .time_ms = call->time_ms,
    };
    if (record.has_reason)
        record.reason = bytes_text (reply->reason);
    if (record.has_message)
        record.message = bytes_text (reply->message);
    size_t mark = call->arena->used;
    request_prints (call, &record.fields, &record.fields_count);
    record_put (call, &call->request_id, &call->principal.id, &record);
    call->arena->used = mark;
}

void outcomes_fence (struct service_call *call, const struct id *request_id, const struct id *principal)
{
    maitre_assert (!call->answered);
    struct request_record record = {
        .status = STATUS_ABORTED,
        .has_reason = true,
        .reason = BYTES_LITERAL (OUTCOMES_FENCED),
        .has_message = true,
        .message = BYTES_LITERAL ("this request id was given up after its outcome was asked for; call with a new id"),
        .has_body = true,
        .body = BYTES_LITERAL ("\xa0"), /* an empty refusal */
        .method = call->method->number,
        .time_ms = call->time_ms,
    };
    record_put (call, request_id, principal, &record);
}

uint64_t services_log_time (struct state *state)
{
    struct service_meta meta;
    return outcomes_meta_load (state, &meta) ? meta.log_time_ms : 0;
}

uint64_t services_rules (struct state *state)
{
    struct service_meta meta;
    return outcomes_meta_load (state, &meta) ? meta.rules : 0;
}

bool services_feed (struct state *state, uint64_t *first, uint64_t *last)
{
    struct service_meta meta;
    if (!outcomes_meta_load (state, &meta) || meta.rules < RULES_2)
        return false;
    *first = meta.events_first;
    *last = meta.events_last;
    return true;
}
