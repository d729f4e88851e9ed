#include "router/gateway/oidc/oidc.h"

#include <cjose/cjose.h>
#include <curl/curl.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "schemas/formats/text_file.h"

#define CLOCK_SKEW_S 60
#define KEYS_MAX 64

const char *oidc_client_init (struct oidc_client *client)
{
    if (client->issuer == NULL && client->id == NULL && client->secret_file == NULL)
        return client->auth_method != NULL ? "--oidc-auth needs --oidc-issuer" : NULL;
    if (client->issuer == NULL || client->id == NULL || client->id[0] == '\0' || client->secret_file == NULL)
        return "--oidc-issuer, --oidc-client and --oidc-secret belong together";
    if (client->auth_method != NULL && strcmp (client->auth_method, "client_secret_basic") != 0 &&
        strcmp (client->auth_method, "client_secret_post") != 0)
        return "--oidc-auth must be client_secret_basic or client_secret_post";
    if (curl_global_init (CURL_GLOBAL_DEFAULT) != CURLE_OK)
        return "libcurl did not start";
    if (strlen (client->issuer) > OIDC_ID_BYTES_MAX || !oidc_url_is_safe (client->issuer))
        return "--oidc-issuer must be an https:// URL of at most 255 bytes";
    FILE *file = fopen (client->secret_file, "re");
    bool has_line = file != NULL && text_file_read_line (file, client->secret, sizeof client->secret);
    if (file != NULL)
        fclose (file);
    return has_line && client->secret[0] != '\0' ? NULL : "--oidc-secret must name a readable file that has the secret";
}

/* ---- the ID token: OpenID Connect Core 1.0, section 3.1.3.7 */

/* Neither "none" nor an algorithm with a shared key, for which a public key could pass. */
static bool is_accepted (const json_t *provider, const char *algorithm)
{
    static const char *const known[] = {
        "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512"};
    for (size_t i = 0; algorithm != NULL && i < sizeof known / sizeof *known; i++)
        if (strcmp (algorithm, known[i]) == 0)
            return oidc_lists (json_object_get (provider, "id_token_signing_alg_values_supported"), algorithm);
    return false;
}

static bool is_absent_or (const json_t *object, const char *name, const char *value)
{
    return json_object_get (object, name) == NULL || strcmp (oidc_text (object, name), value) == 0;
}

static bool is_signed_by (cjose_jws_t *token, const char *algorithm, json_t *key)
{
    const char *id = cjose_header_get (cjose_jws_get_protected (token), CJOSE_HDR_KID, NULL);
    if ((id != NULL && !is_absent_or (key, "kid", id)) || !is_absent_or (key, "alg", algorithm) ||
        !is_absent_or (key, "use", "sig") || strcmp (oidc_text (key, "kty"), algorithm[0] == 'E' ? "EC" : "RSA") != 0)
        return false;
    cjose_err error = {0};
    cjose_jwk_t *imported = cjose_jwk_import_json ((cjose_header_t *) key, &error);
    bool is_signed = imported != NULL && cjose_jws_verify (token, imported, &error);
    cjose_jwk_release (imported);
    return is_signed;
}

/* NULL unless one of the provider's keys has signed them. */
static json_t *signed_claims (
    struct oidc_login *login, const json_t *provider, cjose_jws_t *token, const char *algorithm)
{
    json_t *set = oidc_fetch (login, (struct oidc_request){.url = oidc_text (provider, "jwks_uri")});
    json_t *keys = json_object_get (set, "keys"), *claims = NULL;
    uint8_t *payload = NULL;
    size_t len = 0;
    for (size_t i = 0; i < json_array_size (keys) && i < KEYS_MAX && claims == NULL; i++)
        if (is_signed_by (token, algorithm, json_array_get (keys, i)) &&
            cjose_jws_get_plaintext (token, &payload, &len, NULL))
            claims = json_loadb ((const char *) payload, len, JSON_REJECT_DUPLICATES, NULL);
    json_decref (set);
    return claims;
}

/* NULL if all are right. */
static const char *wrong_claim (const struct oidc_login *login, const json_t *claims)
{
    const char *client = login->client->id;
    const json_t *audience = json_object_get (claims, "aud");
    double now = (double) time (NULL), issued = json_number_value (json_object_get (claims, "iat"));
    size_t subject_len = strlen (oidc_text (claims, "sub"));
    if (strcmp (oidc_text (claims, "iss"), login->client->issuer) != 0)
        return "issuer";
    if ((strcmp (oidc_text (claims, "aud"), client) != 0 && !oidc_lists (audience, client)) ||
        !is_absent_or (claims, "azp", client) ||
        (json_array_size (audience) > 1 && json_object_get (claims, "azp") == NULL))
        return "audience";
    if (strcmp (oidc_text (claims, "nonce"), login->nonce) != 0)
        return "nonce";
    if (json_number_value (json_object_get (claims, "exp")) < now - CLOCK_SKEW_S ||
        json_number_value (json_object_get (claims, "nbf")) > now + CLOCK_SKEW_S || issued > now + CLOCK_SKEW_S ||
        issued < now - OIDC_LOGIN_S - CLOCK_SKEW_S)
        return "period of validity";
    return subject_len == 0 || subject_len > OIDC_ID_BYTES_MAX ? "subject" : NULL;
}

static json_t *verify (struct oidc_login *login, const json_t *provider, const char *text)
{
    cjose_err error = {0};
    cjose_jws_t *token = cjose_jws_import (text, strlen (text), &error);
    cjose_header_t *header = token != NULL ? cjose_jws_get_protected (token) : NULL;
    const char *algorithm = header != NULL ? cjose_header_get (header, CJOSE_HDR_ALG, NULL) : NULL;
    const char *wrong = "algorithm or format";
    json_t *claims = NULL;
    if (is_accepted (provider, algorithm) && json_object_get ((json_t *) header, "crit") == NULL) {
        claims = signed_claims (login, provider, token, algorithm);
        wrong = claims != NULL ? wrong_claim (login, claims) : "signature";
    }
    cjose_jws_release (token);
    if (wrong == NULL)
        return claims;
    json_decref (claims);
    return oidc_fail (login, "OIDC_TOKEN", "the ID token has the wrong %s; log in again, or tell the operator", wrong);
}

/* ---- the steps */

json_t *oidc_authorize (struct oidc_login *login)
{
    uint8_t digest[crypto_hash_sha256_BYTES];
    char challenge[OIDC_RANDOM_SIZE];
    json_t *provider = oidc_discover (login);
    if (provider == NULL)
        return NULL;
    crypto_hash_sha256 (digest, (const uint8_t *) login->verifier, strlen (login->verifier));
    sodium_bin2base64 (challenge, sizeof challenge, digest, sizeof digest, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
    char *query = oidc_form ((const char *const[]){"response_type", "code", "scope", "openid profile email",
        "client_id", login->client->id, "redirect_uri", login->redirect_uri, "state", login->state, "nonce",
        login->nonce, "code_challenge", challenge, "code_challenge_method", "S256", NULL});
    const char *endpoint = oidc_text (provider, "authorization_endpoint");
    json_t *result = json_pack ("{s:s++}", "url", endpoint, strchr (endpoint, '?') != NULL ? "&" : "?", query);
    free (query);
    json_decref (provider);
    return result;
}

static bool sends_secret_in_form (const struct oidc_client *client, const json_t *provider)
{
    if (client->auth_method != NULL)
        return strcmp (client->auth_method, "client_secret_post") == 0;
    const json_t *methods = json_object_get (provider, "token_endpoint_auth_methods_supported");
    return oidc_lists (methods, "client_secret_post") && !oidc_lists (methods, "client_secret_basic");
}

static json_t *fetch_tokens (struct oidc_login *login, const json_t *provider)
{
    bool in_form = sends_secret_in_form (login->client, provider);
    char *form = oidc_form ((const char *const[]){"grant_type", "authorization_code", "code",
        oidc_text (login->input, "code"), "redirect_uri", login->redirect_uri, "code_verifier", login->verifier,
        in_form ? "client_id" : NULL, login->client->id, "client_secret", login->client->secret, NULL});
    struct oidc_request request = {.url = oidc_text (provider, "token_endpoint"), .form = form, .as_client = !in_form};
    json_t *tokens = form != NULL ? oidc_fetch (login, request) : NULL;
    free (form);
    if (json_object_get (tokens, "id_token") != NULL)
        return tokens;
    const char *error = oidc_text (tokens, "error");
    if (strcmp (error, "invalid_grant") == 0)
        oidc_fail (login, "OIDC_CODE", "the authorization code was used already or has expired; log in again");
    else
        oidc_fail (
            login, "OIDC_UNAVAILABLE", "the identity provider gave no ID token (%.60s); tell the operator", error);
    json_decref (tokens);
    return NULL;
}

/* Section 5.4: in this flow, a provider may give the name and the address only there. A login works without them. */
static void add_user_info (struct oidc_login *login, const json_t *provider, const json_t *tokens, json_t *claims)
{
    struct oidc_request request = {
        .url = oidc_text (provider, "userinfo_endpoint"), .bearer = oidc_text (tokens, "access_token")};
    if (request.url[0] == '\0' || (oidc_text (claims, "name")[0] != '\0' && oidc_text (claims, "email")[0] != '\0'))
        return;
    json_t *info = oidc_fetch (login, request);
    if (strcmp (oidc_text (info, "sub"), oidc_text (claims, "sub")) == 0)
        json_object_update_missing (claims, info);
    json_decref (info);
}

/* RFC 9207, section 2.4: `iss` may be absent only if the provider does not announce it. */
static bool check_response_issuer (struct oidc_login *login, const json_t *provider)
{
    if (!is_absent_or (login->input, "iss", login->client->issuer))
        oidc_fail (login, "OIDC_TOKEN", "the code comes from the wrong issuer; log in again");
    else if (json_object_get (login->input, "iss") == NULL &&
             json_is_true (json_object_get (provider, "authorization_response_iss_parameter_supported")))
        oidc_fail (login, "OIDC_TOKEN", "the code comes without its issuer (iss); log in again, or tell the operator");
    return login->reason == NULL;
}

json_t *oidc_redeem (struct oidc_login *login)
{
    json_t *provider = oidc_discover (login), *result = NULL;
    json_t *tokens =
        provider != NULL && check_response_issuer (login, provider) ? fetch_tokens (login, provider) : NULL;
    json_t *claims = tokens != NULL ? verify (login, provider, oidc_text (tokens, "id_token")) : NULL;
    if (claims != NULL) {
        add_user_info (login, provider, tokens, claims);
        result = json_pack ("{s:s, s:s, s:s}", "id_token", oidc_text (tokens, "id_token"), "name",
            oidc_text (claims, "name"), "email", oidc_text (claims, "email"));
    }
    json_decref (claims);
    json_decref (tokens);
    json_decref (provider);
    return result;
}

json_t *oidc_verify (struct oidc_login *login)
{
    json_t *provider = oidc_discover (login);
    json_t *claims = provider != NULL ? verify (login, provider, oidc_text (login->input, "id_token")) : NULL;
    json_decref (provider);
    return claims;
}
