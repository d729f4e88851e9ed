#include "node/services/base/service_call.h"

#include "node/services/base/record_cache.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

#define TEXT_BYTES_MAX 400
#define ALLOCATION_WORK 30
#define CODEC_BYTE_WORK 3
#define ZEROED_BYTES_PER_WORK 32

static_assert (KEY_BYTES_MAX <= STATE_KEY_BYTES_MAX, "our keys are keys of the state");
static_assert (
    SERVICE_PAGE_BYTES_MAX < SERVICES_ARENA_BYTES_MIN / 4, "a page and its encoding fit the arena of a read");
static_assert (REFUSAL_ENCODED_MAX <= SERVICES_ARENA_BYTES_MIN / 2, "there is always room to refuse");

typedef enum status encode_fn (
    const struct codec_type *type, const void *value, uint8_t *out, size_t out_size, size_t *out_len);

static struct bytes encode_with (
    struct service_call *call, encode_fn *encode, const struct codec_type *type, const void *value)
{
    uint8_t *out = service_alloc (call, 0);
    size_t room = call->arena->size - (size_t) (out - call->arena->base);
    size_t len = 0;
    enum status status = encode (type, value, out, room, &len);
    maitre_assert (status == STATUS_OK);
    maitre_assert (len <= type->encoded_max);
    maitre_assert (len <= room);
    call->arena->used = (size_t) (out - call->arena->base) + len;
    meter_add (len * CODEC_BYTE_WORK);
    return bytes_of (out, len);
}

void service_refuse (struct service_call *call, enum status status, const char *reason, const char *message,
    const struct refusal *refusal)
{
    maitre_assert (reason[0] != '\0');
    maitre_assert (strlen (reason) <= REASON_TEXT_LEN_MAX);
    maitre_assert (message[0] != '\0');
    maitre_assert (status != STATUS_OK);
    maitre_assert (!call->answered);
    call->answered = true;
    call->reply->status = status;
    call->reply->reason = reason;
    call->reply->message = message;
    static const struct refusal nothing = {0};
    call->reply->body = service_encode (call, &refusal_type, refusal != NULL ? refusal : &nothing);
}

void service_refuse_field (
    struct service_call *call, enum status status, const char *reason, const char *message, const char *field)
{
    maitre_assert (field[0] != '\0');
    struct refusal refusal = {.has_field = true, .field = bytes_text (field)};
    service_refuse (call, status, reason, message, &refusal);
}

static void reply_with (struct service_call *call, encode_fn *encode, const struct codec_type *type, const void *value)
{
    maitre_assert (type == call->method->reply);
    maitre_assert (!call->answered);
    maitre_assert (codec_within_rules (type, value, call->rules, NULL));
    call->answered = true;
    call->reply->status = STATUS_OK;
    call->reply->body = encode_with (call, encode, type, value);
}

void service_reply_ok (struct service_call *call, const struct codec_type *type, const void *value)
{
    reply_with (call, codec_encode_reply, type, value);
}

void service_reply_with_stored_fields (struct service_call *call, const struct codec_type *type, const void *value)
{
    reply_with (call, codec_encode, type, value);
}

struct last_number {
    size_t offset;
    uint64_t number;
};

static bool take_number (void *argument, struct bytes key, struct bytes value)
{
    struct last_number *last = argument;
    (void) value;
    for (size_t i = last->offset; i < key.len; i++)
        last->number = last->number << 8 | key.data[i];
    return false;
}

uint64_t service_last_number (struct service_call *call, struct key prefix)
{
    struct last_number last = {.offset = prefix.len};
    struct key end = prefix;
    key_after_prefix (&end);
    state_scan (call->state, key_of (&prefix), key_of (&end), true, take_number, &last);
    return last.number;
}

bool service_read_value (struct service_call *call, struct bytes stored, const struct codec_type *type, void *value)
{
    maitre_assert (type->size > 0);
    struct bytes copy = service_copy (call, stored);
    meter_charge (copy.len * CODEC_BYTE_WORK);
    enum status status = codec_decode (type, copy, CODEC_STRICT, call->arena, value, NULL);
    maitre_assert (status != STATUS_RESOURCE_EXHAUSTED);
    if (status != STATUS_OK)
        service_damage (call);
    return status == STATUS_OK;
}

bool service_load (struct service_call *call, const struct key *key, const struct codec_type *type, void *value)
{
    maitre_assert (key->len >= 1);
    struct bytes stored;
    if (record_cache_load (call->state, key, type, value))
        return true;
    if (!state_get (call->state, key_of (key), &stored))
        return false;
    return service_read_value (call, stored, type, value);
}

void service_store (struct service_call *call, const struct key *key, const struct codec_type *type, const void *value)
{
    /* Only an entry changes the state: neither a read nor a look ahead of the log does. */
    maitre_assert (call->index > 0);
    maitre_assert (codec_within_rules (type, value, call->rules, NULL));
    size_t mark = call->arena->used;
    struct bytes encoded = encode_with (call, codec_encode_stored, type, value);
    maitre_assert (encoded.len <= STATE_VALUE_BYTES_MAX);
    state_put (call->state, key_of (key), encoded);
    call->arena->used = mark;
}

void service_mark (struct service_call *call, const struct key *key)
{
    maitre_assert (call->index > 0);
    state_put (call->state, key_of (key), bytes_of (NULL, 0));
}

void service_remove (struct service_call *call, const struct key *key)
{
    maitre_assert (call->index > 0);
    state_remove (call->state, key_of (key));
}

bool service_exists (struct service_call *call, const struct key *key)
{
    struct bytes ignored;
    return state_get (call->state, key_of (key), &ignored);
}

void service_damage (struct service_call *call)
{
    call->damaged = true;
}

void *service_alloc (struct service_call *call, size_t size)
{
    meter_charge (ALLOCATION_WORK);
    void *memory = arena_alloc (call->arena, size);
    maitre_assert (memory != NULL);
    return memory;
}

void *service_zero (struct service_call *call, size_t size)
{
    meter_add (size / ZEROED_BYTES_PER_WORK);
    return memset (service_alloc (call, size), 0, size);
}

struct bytes service_copy (struct service_call *call, struct bytes bytes)
{
    uint8_t *copy = service_alloc (call, bytes.len);
    if (bytes.len > 0)
        memcpy (copy, bytes.data, bytes.len);
    return bytes_of (copy, bytes.len);
}

struct bytes service_encode (struct service_call *call, const struct codec_type *type, const void *value)
{
    return encode_with (call, codec_encode, type, value);
}

const char *service_text (
    struct service_call *call, const char *a, const char *b, const char *c, const char *d, const char *e, const char *f)
{
    const char *parts[] = {a, b, c, d, e, f};
    char *text = service_alloc (call, TEXT_BYTES_MAX + 1);
    size_t len = 0;
    for (size_t i = 0; i < sizeof parts / sizeof *parts && parts[i] != NULL; i++) {
        size_t part = strlen (parts[i]);
        if (part > TEXT_BYTES_MAX - len)
            part = TEXT_BYTES_MAX - len;
        memcpy (text + len, parts[i], part);
        len += part;
    }
    maitre_assert (len <= TEXT_BYTES_MAX);
    text[len] = '\0';
    return text;
}

bool service_is_operator (const struct service_call *call)
{
    return (call->principal.roles & (ROLE_OPERATOR | ROLE_ADMIN)) != 0;
}

bool service_is_node (const struct service_call *call)
{
    return (call->principal.roles & ROLE_ADMIN) != 0 && id_is_zero (&call->principal.id);
}

bool service_is_local (const struct service_call *call, const struct id *id)
{
    maitre_assert (call->config->shard <= call->config->shard_count);
    return placement_shard (id_hash (id), call->config->shard_count) == call->config->shard;
}

void *service_clone (struct service_call *call, const void *array, size_t count, size_t more, size_t size)
{
    void *copy = service_alloc (call, (count + more) * size);
    return count > 0 ? memcpy (copy, array, count * size) : copy;
}
