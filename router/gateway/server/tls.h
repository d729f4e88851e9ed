/* The certificate that new connections get: read at the start, and again when the program is told to (SIGHUP).
 *
 * Room: router/gateway/server (GnuTLS, which libmicrohttpd uses). Thread safety: none; one certificate a process.
 */
#ifndef MAITRED_ROUTER_GATEWAY_TLS_H
#define MAITRED_ROUTER_GATEWAY_TLS_H

#include <gnutls/abstract.h>

/* RFC 8996 forbids TLS 1.0 and 1.1. RSA key exchange has no forward secrecy, and uses the key a round trip after
 * tls_choose, when tls_load may have freed it. */
#define TLS_PRIORITIES "NORMAL:-VERS-TLS1.0:-VERS-TLS1.1:-RSA"

/* Reads both files; after a failure the present certificate stays. NULL, or what is wrong (static storage). */
const char *tls_load (const char *cert_path, const char *key_path);
void tls_unload (void);

/* For MHD_OPTION_HTTPS_CERT_CALLBACK. */
int tls_choose (gnutls_session_t session, const gnutls_datum_t *authorities, int authorities_count,
    const gnutls_pk_algorithm_t *algorithms, int algorithms_count, gnutls_pcert_st **chain, unsigned *chain_count,
    gnutls_privkey_t *key);

#endif
