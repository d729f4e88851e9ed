/* Access tokens that others can read, too: JSON Web Tokens (RFC 9068) with a key of their own, whose public half is told to everybody.
 *
 * The nodes read back only what they have written: after the signature the claims stand where they always do, and what a newer release
 * adds comes behind them. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "node/identity/identity_internal.h"
#include "schemas/runtime/assert.h"

#define BASE64 sodium_base64_VARIANT_URLSAFE_NO_PADDING
#define CLAIMS_BYTES_MAX 384
#define SECOND_FACTOR ",\"amr\":[\"otp\"]" /* RFC 8176 */
#define SIGNATURE_TEXT_LEN (sodium_base64_ENCODED_LEN (crypto_sign_BYTES, BASE64) - 1)

static_assert (
    IDENTITY_WEB_TOKEN_SIZE >=
        IDENTITY_WEB_HEAD_SIZE + sodium_base64_ENCODED_LEN (CLAIMS_BYTES_MAX, BASE64) + SIGNATURE_TEXT_LEN + 2,
    "every token fits its buffer");

void identity_web_open (struct identity_keys *keys)
{
    uint8_t digest[IDENTITY_KEY_ID_LEN / 2];
    char head[80];
    int failed = crypto_generichash (digest, sizeof digest, keys->web_public, sizeof keys->web_public, NULL, 0);
    maitre_assert (failed == 0);
    sodium_bin2hex (keys->web_key_id, sizeof keys->web_key_id, digest, sizeof digest);
    int len = snprintf (head, sizeof head, "{\"alg\":\"EdDSA\",\"typ\":\"at+jwt\",\"kid\":\"%s\"}", keys->web_key_id);
    maitre_assert (len > 0 && len < (int) sizeof head);
    sodium_bin2base64 (keys->web_head, sizeof keys->web_head, (const uint8_t *) head, (size_t) len, BASE64);
}

size_t identity_web_keys (const struct identity *identity, struct identity_web_key keys[IDENTITY_SECRETS_MAX])
{
    for (uint32_t i = 0; i < identity->keys_count; i++) {
        const struct identity_keys *from = &identity->keys[i];
        memcpy (keys[i].id, from->web_key_id, sizeof keys[i].id);
        sodium_bin2base64 (keys[i].x, sizeof keys[i].x, from->web_public, sizeof from->web_public, BASE64);
    }
    return identity->keys_count;
}

/* ["customer","staff"] */
static void write_roles (uint64_t roles, char out[64])
{
    size_t len = 0;
    for (size_t i = 0; i < role_enum.count; i++) {
        if ((roles & role_enum.values[i].value) != 0)
            len += (size_t) snprintf (out + len, 64 - len, "%s\"%s\"", len > 0 ? "," : "", role_enum.values[i].name);
        maitre_assert (len < 64);
    }
    out[len] = '\0';
}

enum status identity_web_seal (
    const struct identity *identity, struct bytes claims, char token[IDENTITY_WEB_TOKEN_SIZE])
{
    uint8_t signature[crypto_sign_BYTES];
    if (claims.len > CLAIMS_BYTES_MAX)
        return STATUS_INVALID_ARGUMENT;
    size_t len = (size_t) snprintf (token, IDENTITY_WEB_TOKEN_SIZE, "%s.", identity_signing (identity)->web_head);
    sodium_bin2base64 (token + len, IDENTITY_WEB_TOKEN_SIZE - len, claims.data, claims.len, BASE64);
    len += strlen (token + len);
    int failed =
        crypto_sign_detached (signature, NULL, (const uint8_t *) token, len, identity_signing (identity)->web_secret);
    maitre_assert (failed == 0);
    token[len++] = '.';
    sodium_bin2base64 (token + len, IDENTITY_WEB_TOKEN_SIZE - len, signature, sizeof signature, BASE64);
    return STATUS_OK;
}

enum status identity_web_token_make (
    const struct identity *identity, const struct identity_claims *claims, char token[IDENTITY_WEB_TOKEN_SIZE])
{
    char cluster[ID_TEXT_LEN + 1], subject[ID_TEXT_LEN + 1], session[ID_TEXT_LEN + 1], roles[64] = "";
    char text[CLAIMS_BYTES_MAX + 1];
    if (claims->kind != PRINCIPAL_KIND_USER || claims->roles > ROLE_SET_MAX)
        return STATUS_INVALID_ARGUMENT;
    id_format (&identity->cluster, cluster);
    id_format (&claims->principal, subject);
    id_format (&claims->session, session);
    write_roles (claims->roles, roles);
    int len = snprintf (text, sizeof text,
        "{\"iss\":\"maitred:%s\",\"aud\":\"maitred:%s\",\"sub\":\"%s\",\"client_id\":\"maitred\",\"iat\":%" PRIu64
        ",\"exp\":%" PRIu64 ",\"jti\":\"%s.%" PRIu64 "\",\"roles\":[%s]%s}",
        cluster, cluster, subject, claims->issued_ms / 1000, claims->expires_ms / 1000, session, claims->issued_ms,
        roles, claims->second_factor ? SECOND_FACTOR : "");
    maitre_assert (len > 0 && len < (int) sizeof text);
    return identity_web_seal (identity, bytes_of (text, (size_t) len), token);
}

/* ---- reading one */

static bool take (const char **at, const char *text)
{
    size_t len = strlen (text);
    if (strncmp (*at, text, len) != 0)
        return false;
    *at += len;
    return true;
}

static bool take_id (const char **at, struct id *id)
{
    size_t len = strnlen (*at, ID_TEXT_LEN);
    if (id_parse (bytes_of (*at, len), id) != STATUS_OK)
        return false;
    *at += ID_TEXT_LEN;
    return true;
}

static bool take_number (const char **at, uint64_t *number)
{
    const char *begin = *at;
    for (*number = 0; **at >= '0' && **at <= '9' && *at - begin < 15; ++*at)
        *number = *number * 10 + (uint64_t) (**at - '0');
    return *at > begin;
}

static bool take_roles (const char **at, uint64_t *roles)
{
    *roles = 0;
    while (take (at, "\"")) {
        size_t len = strcspn (*at, "\"");
        uint64_t role;
        if (codec_enum_value (&role_enum, bytes_of (*at, len), &role) != STATUS_OK)
            return false;
        *roles |= role;
        *at += len;
        if (!take (at, "\""))
            return false;
        (void) take (at, ",");
    }
    return take (at, "]");
}

static bool read_claims (const struct identity *identity, const char *at, struct identity_claims *claims)
{
    struct id issuer, audience;
    uint64_t issued_s, expires_s;
    *claims = (struct identity_claims){.kind = PRINCIPAL_KIND_USER};
    bool reads = take (&at, "{\"iss\":\"maitred:") && take_id (&at, &issuer) && take (&at, "\",\"aud\":\"maitred:") &&
                 take_id (&at, &audience) && take (&at, "\",\"sub\":\"") && take_id (&at, &claims->principal) &&
                 take (&at, "\",\"client_id\":\"maitred\",\"iat\":") && take_number (&at, &issued_s) &&
                 take (&at, ",\"exp\":") && take_number (&at, &expires_s) && take (&at, ",\"jti\":\"") &&
                 take_id (&at, &claims->session) && take (&at, ".") && take_number (&at, &claims->issued_ms) &&
                 take (&at, "\",\"roles\":[") && take_roles (&at, &claims->roles);
    claims->second_factor = reads && take (&at, SECOND_FACTOR);
    claims->expires_ms = reads ? expires_s * 1000 : 0;
    return reads && claims->expires_ms != 0 && id_equal (&audience, &identity->cluster);
}

bool identity_web_token_read (const struct identity *identity, const struct identity_keys *keys, struct bytes token,
    struct identity_claims *claims)
{
    const char *text = (const char *) token.data;
    size_t head = strlen (keys->web_head), len = 0, signed_len = token.len - SIGNATURE_TEXT_LEN - 1;
    uint8_t signature[crypto_sign_BYTES];
    char json[CLAIMS_BYTES_MAX + 1];
    if (token.len <= head + 1 + SIGNATURE_TEXT_LEN + 1 || memcmp (text, keys->web_head, head) != 0 ||
        text[head] != '.' || text[signed_len] != '.')
        return false;
    struct bytes claimed = bytes_of (token.data + head + 1, signed_len - head - 1);
    if (!identity_base64 (
            signature, sizeof signature, bytes_of (token.data + signed_len + 1, SIGNATURE_TEXT_LEN), &len) ||
        crypto_sign_verify_detached (signature, token.data, signed_len, keys->web_public) != 0 ||
        !identity_base64 ((uint8_t *) json, sizeof json - 1, claimed, &len))
        return false;
    json[len] = '\0';
    return read_claims (identity, json, claims);
}
