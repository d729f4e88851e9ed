/* The cluster's secrets: the newest one, and the one before it as long as its tokens count. */
#include <stdlib.h>
#include <string.h>

#include "node/identity/identity_internal.h"
#include "schemas/runtime/assert.h"

#define KDF_CONTEXT "maitreID"
#define SLOT_BYTES (4 + IDENTITY_SECRET_BYTES)

static_assert (IDENTITY_SECRET_BYTES == crypto_kdf_KEYBYTES, "the secret is the root of the derivation");
static_assert (IDENTITY_RING_BYTES == crypto_sign_SEEDBYTES + IDENTITY_SECRETS_MAX * SLOT_BYTES, "seed, secrets");
static_assert (IDENTITY_SEALED_BYTES == IDENTITY_RING_BYTES + crypto_box_SEALBYTES, "a sealed ring");

enum derived {
    DERIVED_TOKEN_SEED = 1,
    DERIVED_REFRESH_KEY = 2,
    DERIVED_CLUSTER_SEED = 3,
    DERIVED_WEB_SEED = 4,
    DERIVED_HOOK_KEY = 5,
    DERIVED_INTRODUCER_KEY = 6, /* from the cluster key's seed */
    DERIVED_EMAIL_KEY = 7
};

static void derive (const uint8_t *secret, enum derived which, uint8_t *out, size_t out_len)
{
    int failed = crypto_kdf_derive_from_key (out, out_len, (uint64_t) which, KDF_CONTEXT, secret);
    maitre_assert (failed == 0);
}

static void pair_of (const uint8_t seed[crypto_sign_SEEDBYTES], uint8_t *public_key, uint8_t *secret_key)
{
    int failed = crypto_sign_seed_keypair (public_key, secret_key, seed);
    maitre_assert (failed == 0);
}

static void derive_pair (const uint8_t *secret, enum derived which, uint8_t *public_key, uint8_t *secret_key)
{
    uint8_t seed[crypto_sign_SEEDBYTES];
    derive (secret, which, seed, sizeof seed);
    pair_of (seed, public_key, secret_key);
    sodium_memzero (seed, sizeof seed);
}

/* ---- a ring as bytes: the seed of the cluster's own key, then number and secret of each, zero where there is none */

void identity_ring_found (const uint8_t secret[IDENTITY_SECRET_BYTES], uint8_t ring[IDENTITY_RING_BYTES])
{
    memset (ring, 0, IDENTITY_RING_BYTES);
    derive (secret, DERIVED_CLUSTER_SEED, ring, crypto_sign_SEEDBYTES);
    bytes_put_u32 (ring + crypto_sign_SEEDBYTES, 1);
    memcpy (ring + crypto_sign_SEEDBYTES + 4, secret, IDENTITY_SECRET_BYTES);
}

static const uint8_t *slot (const uint8_t ring[IDENTITY_RING_BYTES], size_t at)
{
    return ring + crypto_sign_SEEDBYTES + at * SLOT_BYTES;
}

bool identity_ring_valid (struct bytes ring)
{
    return ring.len == IDENTITY_RING_BYTES && bytes_get_u32 (slot (ring.data, 0)) > bytes_get_u32 (slot (ring.data, 1));
}

uint32_t identity_ring_newest (const uint8_t ring[IDENTITY_RING_BYTES])
{
    return bytes_get_u32 (slot (ring, 0));
}

struct id identity_ring_print (const uint8_t ring[IDENTITY_RING_BYTES])
{
    struct id print;
    int failed = crypto_generichash (print.b, sizeof print.b, slot (ring, 0), SLOT_BYTES, NULL, 0);
    maitre_assert (failed == 0);
    return print;
}

void identity_ring (const struct identity *identity, uint8_t ring[IDENTITY_RING_BYTES])
{
    memset (ring, 0, IDENTITY_RING_BYTES);
    memcpy (ring, identity->cluster_seed, crypto_sign_SEEDBYTES);
    for (uint32_t i = 0; i < identity->keys_count; i++) {
        uint8_t *to = ring + crypto_sign_SEEDBYTES + i * SLOT_BYTES;
        bytes_put_u32 (to, identity->keys[i].number);
        memcpy (to + 4, identity->keys[i].secret, IDENTITY_SECRET_BYTES);
    }
}

void identity_ring_renew (const struct identity *identity, uint32_t number, uint8_t ring[IDENTITY_RING_BYTES])
{
    const struct identity_keys *signing = identity_signing (identity);
    uint8_t *to = ring + crypto_sign_SEEDBYTES;
    maitre_assert (number > signing->number);
    memcpy (ring, identity->cluster_seed, crypto_sign_SEEDBYTES);
    bytes_put_u32 (to, number);
    randombytes_buf (to + 4, IDENTITY_SECRET_BYTES);
    bytes_put_u32 (to + SLOT_BYTES, signing->number);
    memcpy (to + SLOT_BYTES + 4, signing->secret, IDENTITY_SECRET_BYTES);
}

enum status identity_ring_seal (
    const struct identity *identity, const uint8_t public_key[32], uint8_t sealed[IDENTITY_SEALED_BYTES])
{
    uint8_t ring[IDENTITY_RING_BYTES];
    identity_ring (identity, ring);
    int failed = crypto_box_seal (sealed, ring, sizeof ring, public_key);
    sodium_memzero (ring, sizeof ring);
    return failed == 0 ? STATUS_OK : STATUS_INVALID_ARGUMENT;
}

/* ---- in use */

uint32_t identity_newest_secret (const struct identity *identity)
{
    return identity->keys[0].number;
}

void identity_introducer_keys (const struct identity *identity, uint8_t public_key[32], uint8_t secret_key[32])
{
    derive (identity->cluster_seed, DERIVED_INTRODUCER_KEY, secret_key, crypto_scalarmult_SCALARBYTES);
    int failed = crypto_scalarmult_base (public_key, secret_key);
    maitre_assert (failed == 0);
}

static void derive_keys (struct identity_keys *keys, const uint8_t *from)
{
    keys->number = bytes_get_u32 (from);
    memcpy (keys->secret, from + 4, IDENTITY_SECRET_BYTES);
    derive_pair (keys->secret, DERIVED_TOKEN_SEED, keys->token_public, keys->token_secret);
    derive_pair (keys->secret, DERIVED_WEB_SEED, keys->web_public, keys->web_secret);
    derive (keys->secret, DERIVED_REFRESH_KEY, keys->refresh_key, sizeof keys->refresh_key);
    derive (keys->secret, DERIVED_HOOK_KEY, keys->hook_key, sizeof keys->hook_key);
    derive (keys->secret, DERIVED_EMAIL_KEY, keys->email_key, sizeof keys->email_key);
    identity_web_open (keys);
}

void identity_ring_open (struct identity *identity, const uint8_t ring[IDENTITY_RING_BYTES])
{
    memcpy (identity->cluster_seed, ring, crypto_sign_SEEDBYTES);
    pair_of (identity->cluster_seed, identity->cluster_public, identity->cluster_secret);
    identity->cluster = identity_cluster_of_key (identity->cluster_public);
    identity->keys_count = 0;
    for (size_t i = 0; i < IDENTITY_SECRETS_MAX && bytes_get_u32 (slot (ring, i)) != 0; i++)
        derive_keys (&identity->keys[identity->keys_count++], slot (ring, i));
    identity->signs = identity->keys_count - 1; /* until it is known that every node has the newest one */
}

enum status identity_ring_take (struct identity *identity, struct bytes ring)
{
    if (!identity_ring_valid (ring))
        return STATUS_INVALID_ARGUMENT;
    if (sodium_memcmp (ring.data, identity->cluster_seed, crypto_sign_SEEDBYTES) != 0)
        return STATUS_PERMISSION_DENIED;
    pthread_mutex_lock (&identity->lock);
    identity_ring_open (identity, ring.data);
    pthread_mutex_unlock (&identity->lock);
    return STATUS_OK;
}

void identity_ring_use (struct identity *identity, uint32_t signs, uint32_t oldest)
{
    pthread_mutex_lock (&identity->lock);
    while (identity->keys_count > 1 && identity->keys[identity->keys_count - 1].number < oldest)
        sodium_memzero (&identity->keys[--identity->keys_count], sizeof *identity->keys);
    identity->signs = 0;
    while (identity->signs + 1 < identity->keys_count && identity->keys[identity->signs].number > signs)
        identity->signs++;
    pthread_mutex_unlock (&identity->lock);
}
