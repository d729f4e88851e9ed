/* The proof of an address is its expiry and a keyed hash of the expiry and the address, in hexadecimal. */
#include "node/identity/identity_internal.h"

#define UNTIL_BYTES 8
#define MAC_BYTES 16

static_assert (IDENTITY_EMAIL_PROOF_SIZE == 2 * (UNTIL_BYTES + MAC_BYTES) + 1, "both in hexadecimal, and a NUL");

static void sign (const struct identity_keys *keys, const uint8_t *until, struct bytes email, uint8_t *mac)
{
    crypto_generichash_state state;
    crypto_generichash_init (&state, keys->email_key, sizeof keys->email_key, MAC_BYTES);
    crypto_generichash_update (&state, until, UNTIL_BYTES);
    crypto_generichash_update (&state, email.data, email.len);
    crypto_generichash_final (&state, mac, MAC_BYTES);
}

void identity_email_prove (
    const struct identity *identity, struct bytes email, uint64_t until_ms, char proof[IDENTITY_EMAIL_PROOF_SIZE])
{
    uint8_t raw[UNTIL_BYTES + MAC_BYTES];
    bytes_put_u64 (raw, until_ms);
    sign (identity_signing (identity), raw, email, raw + UNTIL_BYTES);
    sodium_bin2hex (proof, IDENTITY_EMAIL_PROOF_SIZE, raw, sizeof raw);
}

bool identity_email_verify (const struct identity *identity, struct bytes email, struct bytes proof, uint64_t now_ms)
{
    uint8_t raw[UNTIL_BYTES + MAC_BYTES], mac[MAC_BYTES];
    if (proof.len != 2 * sizeof raw ||
        sodium_hex2bin (raw, sizeof raw, (const char *) proof.data, proof.len, NULL, NULL, NULL) != 0 ||
        bytes_get_u64 (raw) <= now_ms)
        return false;
    for (uint32_t i = 0; i < identity->keys_count; i++) {
        sign (&identity->keys[i], raw, email, mac);
        if (sodium_memcmp (mac, raw + UNTIL_BYTES, MAC_BYTES) == 0)
            return true;
    }
    return false;
}
