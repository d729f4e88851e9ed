/* What identity.c and identity_token.c share: the derived keys, the cache, the revoked set.
 *
 * Room: node/identity, internal.
 */
#ifndef MAITRED_NODE_IDENTITY_IDENTITY_INTERNAL_H
#define MAITRED_NODE_IDENTITY_IDENTITY_INTERNAL_H

#include <pthread.h>

#include <sodium.h>

#include "node/identity/identity.h"
#include "schemas/generated/auth.h"
#include "schemas/runtime/recent.h"

#define IDENTITY_REFRESH_MAC_BYTES 32
#define IDENTITY_TOKEN_HASH_BYTES 32
#define IDENTITY_WEB_HEAD_SIZE 80

/* A token that has verified, so that a signature is checked once and not at every call. Found by a hash of the whole token:
 * two tokens never share one. */
struct identity_verified {
    uint8_t hash[IDENTITY_TOKEN_HASH_BYTES];
    struct identity_claims claims;
};

/* What follows from one of the cluster's secrets. */
struct identity_keys {
    uint32_t number; /* of the secret */
    uint8_t secret[IDENTITY_SECRET_BYTES];
    uint8_t token_secret[crypto_sign_SECRETKEYBYTES];
    uint8_t token_public[crypto_sign_PUBLICKEYBYTES];
    uint8_t refresh_key[crypto_generichash_KEYBYTES];
    uint8_t hook_key[crypto_generichash_KEYBYTES];
    uint8_t email_key[crypto_generichash_KEYBYTES];
    uint8_t web_secret[crypto_sign_SECRETKEYBYTES];
    uint8_t web_public[crypto_sign_PUBLICKEYBYTES];
    char web_key_id[IDENTITY_KEY_ID_LEN + 1];
    char web_head[IDENTITY_WEB_HEAD_SIZE]; /* what all web tokens begin with */
};

struct identity {
    struct id cluster;
    uint8_t cluster_seed[crypto_sign_SEEDBYTES];
    uint8_t cluster_secret[crypto_sign_SECRETKEYBYTES];
    uint8_t cluster_public[crypto_sign_PUBLICKEYBYTES];
    pthread_mutex_t lock;                            /* of the keys: password workers read refresh tokens */
    struct identity_keys keys[IDENTITY_SECRETS_MAX]; /* the newest first */
    uint32_t keys_count, signs;                      /* which of them */
    struct recent *cache;                            /* of struct identity_verified */
    uint64_t cache_hits;
    struct id *revoked; /* ascending */
    size_t revoked_count;
    struct ended_tokens *ended; /* ascending ids */
    size_t ended_count;
};

/* Base64url without padding; every run of bytes has one spelling. */
WARN_UNUSED bool identity_base64 (uint8_t *out, size_t out_size, struct bytes text, size_t *len);

/* ---- identity_web.c */

/* Makes what follows from the key. */
void identity_web_open (struct identity_keys *keys);
/* Signs any claims: for the tests, too. INVALID_ARGUMENT: they are longer than those of a user can be. */
WARN_UNUSED enum status identity_web_seal (
    const struct identity *identity, struct bytes claims, char token[IDENTITY_WEB_TOKEN_SIZE]);
/* Everything that a web token proves by itself; false: it is none of this cluster. */
WARN_UNUSED bool identity_web_token_read (const struct identity *identity, const struct identity_keys *keys,
    struct bytes token, struct identity_claims *claims);

/* ---- identity_ring.c */

/* The ring of a new cluster. */
void identity_ring_found (const uint8_t secret[IDENTITY_SECRET_BYTES], uint8_t ring[IDENTITY_RING_BYTES]);
/* Derives everything from a valid ring. */
void identity_ring_open (struct identity *identity, const uint8_t ring[IDENTITY_RING_BYTES]);
/* The keys that sign. */
static inline const struct identity_keys *identity_signing (const struct identity *identity)
{
    return &identity->keys[identity->signs];
}

/* token = "v4.public." + base64url (message + signature). The PASETO v4.public form with no footer and no implicit
 * assertion, on any message; INVALID_ARGUMENT when it does not fit. For the tests against PASETO's own vectors too. */
WARN_UNUSED enum status identity_seal (
    const uint8_t secret[crypto_sign_SECRETKEYBYTES], struct bytes message, char *token, size_t token_size);

/* Opens one into message (its length to *message_len). UNAUTHENTICATED: malformed or not signed by that key. */
WARN_UNUSED enum status identity_unseal (const uint8_t public_key[crypto_sign_PUBLICKEYBYTES], struct bytes token,
    uint8_t *message, size_t message_size, size_t *message_len);

#endif
