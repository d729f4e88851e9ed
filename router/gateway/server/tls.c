#include "router/gateway/server/tls.h"

#include <string.h>

#define CHAIN_MAX 8

static struct certificate {
    gnutls_pcert_st chain[CHAIN_MAX];
    unsigned count;
    gnutls_privkey_t key;
} present;

static void release (struct certificate *certificate)
{
    for (unsigned i = 0; i < certificate->count; i++)
        gnutls_pcert_deinit (&certificate->chain[i]);
    if (certificate->key != NULL)
        gnutls_privkey_deinit (certificate->key);
    memset (certificate, 0, sizeof *certificate);
}

static bool read_key (const char *path, gnutls_privkey_t *key)
{
    gnutls_datum_t text;
    if (gnutls_load_file (path, &text) != GNUTLS_E_SUCCESS)
        return false;
    bool read = gnutls_privkey_init (key) == GNUTLS_E_SUCCESS &&
                gnutls_privkey_import_x509_raw (*key, &text, GNUTLS_X509_FMT_PEM, NULL, 0) == GNUTLS_E_SUCCESS;
    gnutls_memset (text.data, 0, text.size);
    gnutls_free (text.data);
    return read;
}

/* A certificate without its key would fail at every handshake. */
static bool belong (struct certificate *certificate)
{
    unsigned char a[64], b[64];
    size_t a_len = sizeof a, b_len = sizeof b;
    gnutls_pubkey_t public_key;
    if (gnutls_pubkey_init (&public_key) != GNUTLS_E_SUCCESS)
        return false;
    bool same = gnutls_pubkey_import_privkey (public_key, certificate->key, 0, 0) == GNUTLS_E_SUCCESS &&
                gnutls_pubkey_get_key_id (public_key, 0, a, &a_len) == GNUTLS_E_SUCCESS &&
                gnutls_pubkey_get_key_id (certificate->chain[0].pubkey, 0, b, &b_len) == GNUTLS_E_SUCCESS &&
                a_len == b_len && memcmp (a, b, a_len) == 0;
    gnutls_pubkey_deinit (public_key);
    return same;
}

const char *tls_load (const char *cert_path, const char *key_path)
{
    struct certificate next = {.count = CHAIN_MAX};
    gnutls_datum_t text;
    const char *why = NULL;
    if (gnutls_load_file (cert_path, &text) != GNUTLS_E_SUCCESS)
        return "the file of --tls-cert cannot be read";
    if (gnutls_pcert_list_import_x509_raw (next.chain, &next.count, &text, GNUTLS_X509_FMT_PEM, 0) !=
            GNUTLS_E_SUCCESS ||
        next.count == 0) {
        next.count = 0;
        why = "the file of --tls-cert holds no certificate in PEM, or more than 8";
    } else if (!read_key (key_path, &next.key)) {
        why = "the file of --tls-key cannot be read, or holds no private key in PEM";
    } else if (!belong (&next)) {
        why = "the key of --tls-key does not belong to the certificate of --tls-cert";
    }
    gnutls_free (text.data);
    if (why != NULL) {
        release (&next);
        return why;
    }
    release (&present);
    present = next;
    return NULL;
}

void tls_unload (void)
{
    release (&present);
}

int tls_choose (gnutls_session_t session, const gnutls_datum_t *authorities, int authorities_count,
    const gnutls_pk_algorithm_t *algorithms, int algorithms_count, gnutls_pcert_st **chain, unsigned *chain_count,
    gnutls_privkey_t *key)
{
    (void) session;
    (void) authorities;
    (void) authorities_count;
    (void) algorithms;
    (void) algorithms_count;
    *chain = present.chain;
    *chain_count = present.count;
    *key = present.key;
    return 0;
}
