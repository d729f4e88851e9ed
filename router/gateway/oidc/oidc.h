/* An OpenID Connect relying party: the authorization code flow with PKCE (OpenID Connect Core 1.0, section 3.1; RFC 7636).
 *
 * Module: router/gateway/oidc (libcurl, cjose, jansson). Thread safety: a login belongs to one thread. The steps block until the
 * provider has answered, so they must not run in the gateway's loop.
 *
 * Invariants
 *   1. Nothing is kept between steps. Each reads the provider's configuration and keys anew, so any gateway can run it, and a
 *      rotated or withdrawn key counts at once.
 *   2. The provider is reached over verified TLS, unless it is on this machine. Redirects are not followed.
 */
#ifndef MAITRED_ROUTER_GATEWAY_OIDC_OIDC_H
#define MAITRED_ROUTER_GATEWAY_OIDC_OIDC_H

#include <jansson.h>
#include <stdatomic.h>

#define OIDC_RANDOM_SIZE 65   /* 256 bits in hexadecimal */
#define OIDC_LOGIN_S 600      /* how long a login may take */
#define OIDC_ID_BYTES_MAX 255 /* of an issuer, and of a subject */

struct oidc_client {
    const char *issuer; /* NULL: there is no provider */
    const char *id, *secret_file;
    const char *auth_method; /* as registered at the provider; NULL: chosen from those that it lists */
    char secret[1024];
};

struct oidc_login {
    const struct oidc_client *client;
    char redirect_uri[320];
    char state[OIDC_RANDOM_SIZE], nonce[OIDC_RANDOM_SIZE], verifier[OIDC_RANDOM_SIZE];
    const json_t *input; /* the browser's request */
    atomic_bool stop;    /* another thread may set it */
    const char *reason;  /* of the first failure; NULL: none */
    char message[320];
};

/* Checks the options and reads the secret, before any thread runs. NULL, or what is wrong. */
const char *oidc_client_init (struct oidc_client *client);

/* Each returns a new object, or NULL after a failure. */
typedef json_t *oidc_step (struct oidc_login *login);
oidc_step oidc_authorize; /* the `url` that the browser opens */
oidc_step
    oidc_redeem; /* for the input's `code`: the `id_token`, and a `name` and an `email` if the provider has them */
oidc_step oidc_verify; /* the claims of the input's `id_token` */

/* ---- oidc_http.c, for the steps */

/* Returns NULL. */
json_t *oidc_fail (struct oidc_login *login, const char *reason, const char *format, ...)
    __attribute__ ((format (printf, 3, 4)));

/* "" if the object has no such text. */
const char *oidc_text (const json_t *object, const char *name);
bool oidc_lists (const json_t *array, const char *text);
bool oidc_url_is_safe (const char *url);

/* Encodes pairs of a name and a value, which end with NULL. The caller frees it. NULL: no memory. */
char *oidc_form (const char *const *pairs);

struct oidc_request {
    const char *url;
    const char *form;   /* NULL: a GET */
    const char *bearer; /* or NULL */
    bool as_client;     /* send the client's id and secret (client_secret_basic) */
};

/* The JSON object of a successful response, or of a form's error response. NULL after a failure. */
json_t *oidc_fetch (struct oidc_login *login, struct oidc_request request);
/* The provider's configuration. NULL after a failure. */
json_t *oidc_discover (struct oidc_login *login);

#endif
