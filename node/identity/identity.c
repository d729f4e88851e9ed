#include "node/identity/identity.h"

#include <stdlib.h>
#include <string.h>

#include "node/identity/identity_internal.h"
#include "schemas/runtime/assert.h"

#define SECRET_FILE_HEAD "maitre-cluster-secret 1\n"
#define RING_FILE_HEAD "maitre-cluster-secret 2\n"

static_assert (IDENTITY_PUBLIC_KEY_BYTES == crypto_sign_PUBLICKEYBYTES, "Ed25519");
static_assert (IDENTITY_SIGNATURE_BYTES == crypto_sign_BYTES, "Ed25519");

struct id identity_cluster_of_key (const uint8_t public_key[IDENTITY_PUBLIC_KEY_BYTES])
{
    struct id cluster;
    int failed = crypto_generichash (cluster.b, sizeof cluster.b, public_key, IDENTITY_PUBLIC_KEY_BYTES, NULL, 0);
    maitre_assert (failed == 0);
    return cluster;
}

enum status identity_new_ring (struct bytes ring, uint32_t cache_max, struct identity **identity)
{
    *identity = NULL;
    if (sodium_init () < 0)
        return STATUS_INTERNAL;
    if (!identity_ring_valid (ring))
        return STATUS_INVALID_ARGUMENT;
    struct identity *made = calloc (1, sizeof *made);
    if (made == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    pthread_mutex_init (&made->lock, NULL);
    made->cache = recent_new (
        cache_max == 0 ? IDENTITY_CACHE_MAX : cache_max, sizeof (struct identity_verified), IDENTITY_TOKEN_HASH_BYTES);
    if (made->cache == NULL) {
        identity_destroy (&made);
        return STATUS_RESOURCE_EXHAUSTED;
    }
    identity_ring_open (made, ring.data);
    *identity = made;
    return STATUS_OK;
}

enum status identity_new (const uint8_t secret[IDENTITY_SECRET_BYTES], uint32_t cache_max, struct identity **identity)
{
    uint8_t ring[IDENTITY_RING_BYTES];
    *identity = NULL;
    if (sodium_init () < 0)
        return STATUS_INTERNAL;
    identity_ring_found (secret, ring);
    enum status status = identity_new_ring (bytes_of (ring, sizeof ring), cache_max, identity);
    sodium_memzero (ring, sizeof ring);
    return status;
}

/* The head, that many bytes in hexadecimal digits, and a newline. */
static bool parse (const char *text, size_t len, const char *head, uint8_t *out, size_t out_len)
{
    size_t head_len = strlen (head), got = 0;
    return len == head_len + 2 * out_len + 1 && memcmp (text, head, head_len) == 0 && text[len - 1] == '\n' &&
           sodium_hex2bin (out, out_len, text + head_len, 2 * out_len, NULL, &got, NULL) == 0 && got == out_len;
}

static enum status open_text (const char *text, size_t len, uint32_t cache_max, struct identity **identity)
{
    uint8_t secret[IDENTITY_RING_BYTES];
    enum status status = STATUS_INVALID_ARGUMENT;
    if (parse (text, len, SECRET_FILE_HEAD, secret, IDENTITY_SECRET_BYTES))
        status = identity_new (secret, cache_max, identity);
    else if (parse (text, len, RING_FILE_HEAD, secret, IDENTITY_RING_BYTES))
        status = identity_new_ring (bytes_of (secret, sizeof secret), cache_max, identity);
    sodium_memzero (secret, sizeof secret);
    return status;
}

enum status identity_open (
    const char *secret_path, uint32_t cache_max, struct identity **identity, struct identity_error *error)
{
    char *text = NULL;
    size_t len = 0;
    *identity = NULL;
    enum status status = identity_file_read_text (secret_path, true, &text, &len, error);
    if (status != STATUS_OK)
        return status;
    status = open_text (text, len, cache_max, identity);
    identity_file_free (&text, len);
    if (status == STATUS_INVALID_ARGUMENT)
        identity_error_set (error,
            "%s is not a cluster secret file; copy cluster.secret from another node of the cluster", secret_path);
    else if (status != STATUS_OK)
        identity_error_set (
            error, "the keys cannot be set up (%s); free some memory and start again", status_name (status));
    return status;
}

struct id identity_invitation_hash (const struct id *secret)
{
    struct id hash;
    crypto_generichash (hash.b, sizeof hash.b, secret->b, sizeof secret->b, NULL, 0);
    return hash;
}

void identity_destroy (struct identity **identity)
{
    if (*identity == NULL)
        return;
    recent_destroy (&(*identity)->cache);
    pthread_mutex_destroy (&(*identity)->lock);
    free ((*identity)->revoked);
    free ((*identity)->ended);
    sodium_memzero (*identity, sizeof **identity);
    free (*identity);
    *identity = NULL;
}

void identity_check (const struct identity *identity)
{
    recent_check (identity->cache, NULL, NULL);
    for (size_t i = 1; i < identity->revoked_count; i++)
        maitre_assert (id_compare (&identity->revoked[i - 1], &identity->revoked[i]) < 0);
}

const struct id *identity_cluster (const struct identity *identity)
{
    return &identity->cluster;
}

void identity_cluster_key (const struct identity *identity, uint8_t public_key[IDENTITY_PUBLIC_KEY_BYTES])
{
    memcpy (public_key, identity->cluster_public, IDENTITY_PUBLIC_KEY_BYTES);
}

void identity_sign (const struct identity *identity, struct bytes text, uint8_t signature[IDENTITY_SIGNATURE_BYTES])
{
    int failed = crypto_sign_detached (signature, NULL, text.data, text.len, identity->cluster_secret);
    maitre_assert (failed == 0);
}

bool identity_signed (const uint8_t public_key[IDENTITY_PUBLIC_KEY_BYTES], struct bytes text,
    const uint8_t signature[IDENTITY_SIGNATURE_BYTES])
{
    return sodium_init () >= 0 && crypto_sign_verify_detached (signature, text.data, text.len, public_key) == 0;
}
