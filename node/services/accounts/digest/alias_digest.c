#include "node/services/accounts/digest/alias_digest.h"

#include <sodium/crypto_hash_sha256.h>
#include <sodium/utils.h>

#include "schemas/runtime/assert.h"

#define EMAIL_BYTES_MAX 254

/* What login_normalise trims, because an address is also tried as a login. */
static bool is_blank (uint8_t c)
{
    return c == ' ' || c == '\t';
}

struct bytes alias_digest_email (struct bytes email, uint8_t out[ALIAS_DIGEST_BYTES])
{
    uint8_t text[1 + EMAIL_BYTES_MAX] = {ALIAS_KIND_EMAIL};
    size_t len = 1;
    maitre_assert (email.len <= EMAIL_BYTES_MAX);
    for (size_t i = 0; i < email.len; i++) {
        uint8_t c = email.data[i];
        if (!is_blank (c) || len > 1)
            text[len++] = c >= 'A' && c <= 'Z' ? (uint8_t) (c - 'A' + 'a') : c;
    }
    while (is_blank (text[len - 1]))
        len--;
    crypto_hash_sha256 (out, text, len);
    return bytes_of (out, ALIAS_DIGEST_BYTES);
}

struct bytes alias_digest_identity (const struct external_identity *identity, uint8_t out[ALIAS_DIGEST_BYTES])
{
    uint8_t text[1 + EXTERNAL_IDENTITY_ENCODED_MAX] = {ALIAS_KIND_IDENTITY};
    size_t len = 0;
    enum status status = codec_encode (&external_identity_type, identity, text + 1, sizeof text - 1, &len);
    maitre_assert (status == STATUS_OK);
    crypto_hash_sha256 (out, text, 1 + len);
    return bytes_of (out, ALIAS_DIGEST_BYTES);
}

bool alias_same_email (struct bytes one, struct bytes other)
{
    uint8_t first[ALIAS_DIGEST_BYTES], second[ALIAS_DIGEST_BYTES];
    return bytes_equal (alias_digest_email (one, first), alias_digest_email (other, second));
}

bool alias_looks_like_email (struct bytes text)
{
    for (size_t i = 1; i + 1 < text.len; i++)
        if (text.data[i] == '@' && !is_blank (text.data[i - 1]) && !is_blank (text.data[i + 1]))
            return true;
    return false;
}

bool alias_link_name (struct bytes proof, uint8_t out[LINK_NAME_LEN_MAX])
{
    return proof.len == 2 * (size_t) LINK_NAME_LEN_MAX &&
           sodium_hex2bin (out, LINK_NAME_LEN_MAX, (const char *) proof.data, proof.len, NULL, NULL, NULL) == 0;
}
