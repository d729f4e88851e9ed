#include "node/identity/identity_internal.h"

#include <string.h>

#include "schemas/generated/auth.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/reserve.h"
#include "schemas/generated/saved.h"
#include "schemas/generated/work.h"
#include "schemas/runtime/assert.h"

#define HOOK_KEY_HEAD "whsec_" /* as https://www.standardwebhooks.com writes it */
#define HOOK_KEY_BYTES 24
#define HOOK_KEY_SIZE (sizeof HOOK_KEY_HEAD + HOOK_KEY_BYTES / 3 * 4)

static_assert (HOOK_KEY_SIZE == IDENTITY_HOOK_SECRET_SIZE, "the prefix, the key in base64, and a NUL");
static_assert (IDENTITY_HOOK_KEY_BYTES == 4 + crypto_generichash_KEYBYTES, "the secret's number, and the key");

/* Encodes what was added to; the arena keeps only what the encoding took. */
static enum status encode_reply (
    const struct codec_type *type, const void *value, size_t room, struct arena *arena, struct bytes *out)
{
    uint8_t *bytes = arena_alloc (arena, room);
    size_t len = 0;
    if (bytes == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    enum status status = codec_encode (type, value, bytes, room, &len);
    if (status == STATUS_OK)
        *out = bytes_of (bytes, len);
    return status;
}

static enum status finish_login (
    const struct identity *identity, bool web, struct bytes body, struct arena *arena, struct bytes *out)
{
    struct login_reply reply;
    if (codec_decode (&login_reply_type, body, CODEC_STRICT, NULL, &reply, NULL) != STATUS_OK)
        return STATUS_DATA_LOSS;
    struct identity_claims claims = {.principal = reply.user,
        .kind = PRINCIPAL_KIND_USER,
        .roles = reply.roles,
        .issued_ms = reply.issued_ms,
        .expires_ms = reply.access_expires_ms,
        .session = reply.session,
        .second_factor = reply.second_factor};
    char access[IDENTITY_TOKEN_SIZE], web_access[IDENTITY_WEB_TOKEN_SIZE], refresh[IDENTITY_REFRESH_TOKEN_SIZE];
    if (identity_token_make (identity, &claims, access) != STATUS_OK ||
        (web && identity_web_token_make (identity, &claims, web_access) != STATUS_OK))
        return STATUS_DATA_LOSS;
    identity_refresh_make (identity, &reply.session, reply.sequence, refresh);
    reply.has_access_token = reply.has_refresh_token = true;
    reply.access_token = bytes_text (access);
    reply.refresh_token = bytes_text (refresh);
    reply.has_web_token = web;
    if (web)
        reply.web_token = bytes_text (web_access);
    return encode_reply (
        &login_reply_type, &reply, body.len + sizeof access + sizeof web_access + sizeof refresh + 16, arena, out);
}

static enum status finish_api_key (
    const struct identity *identity, struct bytes body, struct arena *arena, struct bytes *out)
{
    struct create_api_key_reply reply;
    if (codec_decode (&create_api_key_reply_type, body, CODEC_STRICT, NULL, &reply, NULL) != STATUS_OK)
        return STATUS_DATA_LOSS;
    char token[IDENTITY_TOKEN_SIZE];
    static const uint64_t kinds[] = {[KEY_SCOPE_ALL_PROVIDERS] = PRINCIPAL_KIND_API_KEY,
        [KEY_SCOPE_MEMBERSHIPS] = PRINCIPAL_KIND_MEMBER_KEY,
        [KEY_SCOPE_GATEWAY] = PRINCIPAL_KIND_GATEWAY_KEY,
        [KEY_SCOPE_BACKUP] = PRINCIPAL_KIND_BACKUP_KEY};
    struct identity_claims claims = {.principal = reply.key,
        .kind = kinds[reply.has_scope ? reply.scope : KEY_SCOPE_ALL_PROVIDERS],
        .roles = reply.roles,
        .issued_ms = reply.issued_ms,
        .expires_ms = reply.expires_ms};
    if (reply.name.len > IDENTITY_NAME_BYTES_MAX)
        return STATUS_DATA_LOSS;
    if (reply.name.len > 0)
        memcpy (claims.name, reply.name.data, reply.name.len);
    if (identity_token_make (identity, &claims, token) != STATUS_OK)
        return STATUS_DATA_LOSS;
    reply.has_token = true;
    reply.token = bytes_text (token);
    return encode_reply (&create_api_key_reply_type, &reply, body.len + sizeof token + 16, arena, out);
}

/* Opens this one booking (identity_link.c), until its address is corrected or the secret that signs it ends. */
static enum status make_link (const struct identity *identity, struct id booking, struct id customer,
    uint64_t readdressed_ms, char token[IDENTITY_TOKEN_SIZE])
{
    const struct identity_claims claims = {.principal = customer,
        .kind = PRINCIPAL_KIND_GUEST,
        .roles = ROLE_CUSTOMER,
        .issued_ms = readdressed_ms,
        .session = booking};
    return identity_token_make (identity, &claims, token);
}

static enum status finish_saved_bookings (
    const struct identity *identity, struct bytes body, struct arena *arena, struct bytes *out)
{
    struct saved_bookings reply;
    if (codec_decode (&saved_bookings_type, body, CODEC_STRICT, arena, &reply, NULL) != STATUS_OK)
        return STATUS_DATA_LOSS;
    for (size_t i = 0; i < reply.bookings_count; i++) {
        struct saved_booking *saved = &reply.bookings[i];
        char *token = arena_alloc (arena, IDENTITY_TOKEN_SIZE);
        if (token == NULL ||
            make_link (identity, saved->booking, saved->customer, saved->readdressed_ms, token) != STATUS_OK)
            return STATUS_RESOURCE_EXHAUSTED;
        saved->has_token = true;
        saved->token = bytes_text (token);
    }
    return encode_reply (
        &saved_bookings_type, &reply, body.len + reply.bookings_count * (IDENTITY_TOKEN_SIZE + 8), arena, out);
}

static enum status finish_guest_key (
    const struct identity *identity, struct bytes body, struct arena *arena, struct bytes *out)
{
    struct reserve_guest_key_reply reply;
    char token[IDENTITY_TOKEN_SIZE];
    if (codec_decode (&reserve_guest_key_reply_type, body, CODEC_STRICT, NULL, &reply, NULL) != STATUS_OK)
        return STATUS_DATA_LOSS;
    if (make_link (identity, reply.reservation, reply.customer, reply.readdressed_ms, token) != STATUS_OK)
        return STATUS_DATA_LOSS;
    reply.has_token = true;
    reply.token = bytes_text (token);
    return encode_reply (&reserve_guest_key_reply_type, &reply, body.len + sizeof token + 16, arena, out);
}

static void pack_hook_key (const struct identity_keys *keys, uint8_t key[IDENTITY_HOOK_KEY_BYTES])
{
    bytes_put_u32 (key, keys->number);
    memcpy (key + 4, keys->hook_key, sizeof keys->hook_key);
}

void identity_hook_key (const struct identity *identity, uint8_t key[IDENTITY_HOOK_KEY_BYTES])
{
    pack_hook_key (identity_signing (identity), key);
}

struct bytes identity_hook_secret (
    const uint8_t key[IDENTITY_HOOK_KEY_BYTES], const struct hook *hook, char secret[IDENTITY_HOOK_SECRET_SIZE])
{
    uint8_t raw[HOOK_KEY_BYTES], name[ID_SIZE + 8];
    if (hook->has_secret && bytes_get_u32 (key) == 1)
        return hook->secret;
    memcpy (name, hook->hook.b, ID_SIZE);
    bytes_put_u64 (name + ID_SIZE, hook->serial);
    int failed = crypto_generichash (
        raw, sizeof raw, name, hook->has_serial ? sizeof name : ID_SIZE, key + 4, crypto_generichash_KEYBYTES);
    maitre_assert (failed == 0);
    memcpy (secret, HOOK_KEY_HEAD, sizeof HOOK_KEY_HEAD);
    sodium_bin2base64 (secret + sizeof HOOK_KEY_HEAD - 1, HOOK_KEY_SIZE - sizeof HOOK_KEY_HEAD + 1, raw, sizeof raw,
        sodium_base64_VARIANT_ORIGINAL);
    return bytes_text (secret);
}

static struct bytes hook_secret (const struct identity_keys *keys, const struct hook *hook, char secret[HOOK_KEY_SIZE])
{
    uint8_t key[IDENTITY_HOOK_KEY_BYTES];
    pack_hook_key (keys, key);
    struct bytes text = identity_hook_secret (key, hook, secret);
    sodium_memzero (key, sizeof key);
    return text;
}

/* Whoever checks the signature may have the former secret still. */
static void add_secrets (const struct identity *identity, struct hook *hook, char secrets[2][HOOK_KEY_SIZE])
{
    const struct hook stored = *hook;
    hook->has_secret = true;
    hook->secret = hook_secret (identity_signing (identity), &stored, secrets[0]);
    hook->has_former_secret = identity->signs + 1 < identity->keys_count;
    if (hook->has_former_secret)
        hook->former_secret = hook_secret (&identity->keys[identity->signs + 1], &stored, secrets[1]);
}

static enum status finish_hook (
    const struct identity *identity, struct bytes body, struct arena *arena, struct bytes *out)
{
    struct put_hook_reply reply;
    char secrets[2][HOOK_KEY_SIZE];
    if (codec_decode (&put_hook_reply_type, body, CODEC_STRICT, arena, &reply, NULL) != STATUS_OK)
        return STATUS_DATA_LOSS;
    add_secrets (identity, &reply.hook, secrets);
    return encode_reply (&put_hook_reply_type, &reply, body.len + sizeof secrets + 16, arena, out);
}

static enum status finish_hooks (
    const struct identity *identity, struct bytes body, struct arena *arena, struct bytes *out)
{
    struct list_hooks_reply reply;
    if (codec_decode (&list_hooks_reply_type, body, CODEC_STRICT, arena, &reply, NULL) != STATUS_OK)
        return STATUS_DATA_LOSS;
    char (*secrets)[2][HOOK_KEY_SIZE] = arena_alloc (arena, (reply.hooks_count + 1) * sizeof *secrets);
    if (secrets == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    for (size_t i = 0; i < reply.hooks_count; i++)
        add_secrets (identity, &reply.hooks[i], secrets[i]);
    return encode_reply (
        &list_hooks_reply_type, &reply, body.len + reply.hooks_count * (sizeof *secrets + 8) + 16, arena, out);
}

bool identity_finishes (const struct method *method)
{
    switch (method->number) {
    case METHOD_NUMBER_AUTH_LOGIN:
    case METHOD_NUMBER_AUTH_LOGIN_BY_EMAIL:
    case METHOD_NUMBER_AUTH_LOGIN_BY_IDENTITY:
    case METHOD_NUMBER_AUTH_REFRESH:
    case METHOD_NUMBER_AUTH_CREATE_API_KEY:
    case METHOD_NUMBER_HOOK_PUT:
    case METHOD_NUMBER_HOOK_LIST:
    case METHOD_NUMBER_RESERVE_GUEST_KEY:
    case METHOD_NUMBER_AUTH_LIST_SAVED_BOOKINGS:
        return true;
    default:
        return false;
    }
}

enum status identity_finish_reply (const struct identity *identity, const struct method *method, bool web,
    struct bytes body, struct arena *arena, struct bytes *out)
{
    switch (method->number) {
    case METHOD_NUMBER_AUTH_LOGIN:
    case METHOD_NUMBER_AUTH_LOGIN_BY_EMAIL:
    case METHOD_NUMBER_AUTH_LOGIN_BY_IDENTITY:
    case METHOD_NUMBER_AUTH_REFRESH:
        return finish_login (identity, web, body, arena, out);
    case METHOD_NUMBER_AUTH_CREATE_API_KEY:
        return finish_api_key (identity, body, arena, out);
    case METHOD_NUMBER_HOOK_PUT:
        return finish_hook (identity, body, arena, out);
    case METHOD_NUMBER_HOOK_LIST:
        return finish_hooks (identity, body, arena, out);
    case METHOD_NUMBER_RESERVE_GUEST_KEY:
        return finish_guest_key (identity, body, arena, out);
    case METHOD_NUMBER_AUTH_LIST_SAVED_BOOKINGS:
        return finish_saved_bookings (identity, body, arena, out);
    default:
        *out = body;
        return STATUS_OK;
    }
}
