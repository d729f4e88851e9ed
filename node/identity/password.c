#include "node/identity/password.h"

#include <string.h>

#include <sodium.h>

#define PASSWORD_PASSES 2
#define PASSWORD_MEMORY_BYTES ((size_t) 19456 * 1024)
#define DIGEST_BYTES 32

static_assert (PASSWORD_HASH_SIZE == crypto_pwhash_STRBYTES, "libsodium's string fits exactly");

enum status password_hash (struct bytes password, char hash[PASSWORD_HASH_SIZE])
{
    if (password.len == 0 || password.len > PASSWORD_BYTES_MAX)
        return STATUS_INVALID_ARGUMENT;
    if (sodium_init () < 0)
        return STATUS_INTERNAL;
    int failed = crypto_pwhash_str_alg (hash, (const char *) password.data, password.len, PASSWORD_PASSES,
        PASSWORD_MEMORY_BYTES, crypto_pwhash_ALG_ARGON2ID13);
    return failed != 0 ? STATUS_RESOURCE_EXHAUSTED : STATUS_OK;
}

/* Salt and digest of a string of ours: $argon2id$v=19$m=19456,t=2,p=1$SALT$DIGEST. Only strings with our own parameters are
 * verified: a stored string must not choose what it costs to check it. */
static bool take_apart (const char *text, uint8_t salt[crypto_pwhash_SALTBYTES], uint8_t digest[DIGEST_BYTES])
{
    if (crypto_pwhash_str_needs_rehash (text, PASSWORD_PASSES, PASSWORD_MEMORY_BYTES) != 0)
        return false;
    const int variant = sodium_base64_VARIANT_ORIGINAL_NO_PADDING;
    const char *last = strrchr (text, '$'), *before = last - 1;
    while (before > text && *before != '$')
        before--;
    size_t salt_len, digest_len;
    return sodium_base642bin (salt, crypto_pwhash_SALTBYTES, before + 1, (size_t) (last - before - 1), NULL, &salt_len,
               NULL, variant) == 0 &&
           sodium_base642bin (digest, DIGEST_BYTES, last + 1, strlen (last + 1), NULL, &digest_len, NULL, variant) ==
               0 &&
           salt_len == crypto_pwhash_SALTBYTES && digest_len == DIGEST_BYTES;
}

/* Not crypto_pwhash_str_verify: it calls a want of memory a wrong password. */
enum status password_verify (struct bytes password, struct bytes hash)
{
    if (password.len == 0 || password.len > PASSWORD_BYTES_MAX)
        return STATUS_UNAUTHENTICATED;
    if (sodium_init () < 0)
        return STATUS_INTERNAL;
    char text[PASSWORD_HASH_SIZE] = {0};
    uint8_t salt[crypto_pwhash_SALTBYTES] = {0}, digest[DIGEST_BYTES], out[DIGEST_BYTES];
    if (hash.len < sizeof text && memchr (hash.data, 0, hash.len) == NULL)
        memcpy (text, hash.data, hash.len);
    /* A string that is no hash costs an attempt too: how long an answer takes must not tell what is stored. */
    bool ours = take_apart (text, salt, digest);
    int failed = crypto_pwhash (out, sizeof out, (const char *) password.data, password.len, salt, PASSWORD_PASSES,
        PASSWORD_MEMORY_BYTES, crypto_pwhash_ALG_ARGON2ID13);
    bool same = failed == 0 && ours && sodium_memcmp (out, digest, sizeof out) == 0;
    sodium_memzero (out, sizeof out);
    return failed != 0 ? STATUS_RESOURCE_EXHAUSTED : same ? STATUS_OK : STATUS_UNAUTHENTICATED;
}
