/* Requests to the provider. */
#include "router/gateway/oidc/oidc.h"

#include <curl/curl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define TIMEOUT_MS 4000L
#define RESPONSE_BYTES_MAX 262144

json_t *oidc_fail (struct oidc_login *login, const char *reason, const char *format, ...)
{
    va_list args;
    if (login->reason != NULL)
        return NULL;
    login->reason = reason;
    va_start (args, format);
    vsnprintf (login->message, sizeof login->message, format, args);
    va_end (args);
    for (char *c = login->message; *c != '\0'; c++) /* it may quote the provider */
        if (*c < ' ' || *c > '~')
            *c = '?';
    return NULL;
}

const char *oidc_text (const json_t *object, const char *name)
{
    const char *text = json_string_value (json_object_get (object, name));
    return text != NULL ? text : "";
}

bool oidc_lists (const json_t *array, const char *text)
{
    for (size_t i = 0; i < json_array_size (array); i++) {
        const char *one = json_string_value (json_array_get (array, i));
        if (one != NULL && strcmp (one, text) == 0)
            return true;
    }
    return false;
}

bool oidc_url_is_safe (const char *url)
{
    CURLU *parsed = curl_url ();
    char *host = NULL;
    bool is_url = curl_url_set (parsed, CURLUPART_URL, url, CURLU_DISALLOW_USER) == CURLUE_OK &&
                  curl_url_get (parsed, CURLUPART_HOST, &host, 0) == CURLUE_OK;
    bool is_local =
        is_url && (strcmp (host, "127.0.0.1") == 0 || strcmp (host, "[::1]") == 0 || strcmp (host, "localhost") == 0);
    curl_free (host);
    curl_url_cleanup (parsed);
    return (is_url && strncmp (url, "https://", 8) == 0) || (is_local && strncmp (url, "http://", 7) == 0);
}

char *oidc_form (const char *const *pairs)
{
    char *form = NULL;
    size_t len = 0;
    FILE *out = open_memstream (&form, &len);
    if (out == NULL)
        return NULL;
    for (size_t i = 0; pairs[i] != NULL; i += 2) {
        char *value = curl_easy_escape (NULL, pairs[i + 1], 0);
        fprintf (out, "%s%s=%s", i > 0 ? "&" : "", pairs[i], value != NULL ? value : "");
        curl_free (value);
    }
    fclose (out);
    return form;
}

struct response {
    size_t len;
    char bytes[RESPONSE_BYTES_MAX];
};

static size_t receive (char *data, size_t size, size_t count, void *argument)
{
    struct response *response = argument;
    size_t len = size * count;
    if (len > sizeof response->bytes - response->len)
        return 0;
    memcpy (response->bytes + response->len, data, len);
    response->len += len;
    return len;
}

static int is_stopped (void *login, curl_off_t down_total, curl_off_t down, curl_off_t up_total, curl_off_t up)
{
    (void) down_total;
    (void) down;
    (void) up_total;
    (void) up;
    return atomic_load (&((struct oidc_login *) login)->stop);
}

/* RFC 6749, section 2.3.1: the id and the secret are encoded like a form's values first. */
static void set_escaped (CURL *curl, CURLoption option, const char *text)
{
    char *escaped = curl_easy_escape (curl, text, 0);
    curl_easy_setopt (curl, option, escaped);
    curl_free (escaped);
}

static CURLcode perform (CURL *curl, struct oidc_login *login, struct oidc_request request, struct response *response)
{
    response->len = 0;
    curl_easy_setopt (curl, CURLOPT_URL, request.url);
    curl_easy_setopt (curl, CURLOPT_USERAGENT, "maitre-gateway");
    curl_easy_setopt (curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt (curl, CURLOPT_TIMEOUT_MS, TIMEOUT_MS);
    curl_easy_setopt (curl, CURLOPT_WRITEFUNCTION, receive);
    curl_easy_setopt (curl, CURLOPT_WRITEDATA, response);
    curl_easy_setopt (curl, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt (curl, CURLOPT_XFERINFOFUNCTION, is_stopped);
    curl_easy_setopt (curl, CURLOPT_XFERINFODATA, login);
    if (strncmp (request.url, "http:", 5) == 0) /* it stays on this machine */
        curl_easy_setopt (curl, CURLOPT_PROXY, "");
    if (request.form != NULL)
        curl_easy_setopt (curl, CURLOPT_POSTFIELDS, request.form);
    if (request.as_client) {
        set_escaped (curl, CURLOPT_USERNAME, login->client->id);
        set_escaped (curl, CURLOPT_PASSWORD, login->client->secret);
    } else if (request.bearer != NULL) {
        curl_easy_setopt (curl, CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
        curl_easy_setopt (curl, CURLOPT_XOAUTH2_BEARER, request.bearer);
    }
    return curl_easy_perform (curl);
}

json_t *oidc_fetch (struct oidc_login *login, struct oidc_request request)
{
    CURL *curl = curl_easy_init ();
    struct response *response = malloc (sizeof *response);
    CURLcode code = curl != NULL && response != NULL ? perform (curl, login, request, response) : CURLE_OUT_OF_MEMORY;
    json_t *body = NULL;
    long status = 0;
    if (code == CURLE_OK) {
        curl_easy_getinfo (curl, CURLINFO_RESPONSE_CODE, &status);
        body = json_loadb (response->bytes, response->len, 0, NULL);
    }
    curl_easy_cleanup (curl);
    free (response);
    if (json_is_object (body) && (status == 200 || (request.form != NULL && status / 100 == 4)))
        return body;
    json_decref (body);
    if (code != CURLE_OK)
        return oidc_fail (login, "OIDC_UNAVAILABLE", "the identity provider does not answer (%s); try again later",
            curl_easy_strerror (code));
    return oidc_fail (login, "OIDC_UNAVAILABLE", "%.160s gave no usable answer (HTTP status %ld); try again later",
        request.url, status);
}

/* OpenID Connect Discovery 1.0, sections 4.1 and 4.3. */
json_t *oidc_discover (struct oidc_login *login)
{
    static const char *const endpoints[] = {
        "authorization_endpoint", "token_endpoint", "jwks_uri", "userinfo_endpoint"};
    const char *issuer = login->client->issuer;
    char url[OIDC_ID_BYTES_MAX + 40];
    int len = (int) strlen (issuer);
    snprintf (url, sizeof url, "%.*s/.well-known/openid-configuration", len - (issuer[len - 1] == '/'), issuer);
    json_t *provider = oidc_fetch (login, (struct oidc_request){.url = url});
    if (strcmp (oidc_text (provider, "issuer"), issuer) != 0)
        oidc_fail (login, "OIDC_TOKEN", "the identity provider names another issuer, \"%.160s\"; tell the operator",
            oidc_text (provider, "issuer"));
    for (size_t i = 0; i < sizeof endpoints / sizeof *endpoints; i++) {
        const char *endpoint = oidc_text (provider, endpoints[i]);
        bool is_left_out = endpoint[0] == '\0' && strcmp (endpoints[i], "userinfo_endpoint") == 0;
        bool has_same_scheme = strncmp (endpoint, issuer, strlen ("https")) == 0;
        if (!is_left_out && !(has_same_scheme && oidc_url_is_safe (endpoint)))
            oidc_fail (login, "OIDC_UNAVAILABLE", "the identity provider has no %s with HTTPS; tell the operator",
                endpoints[i]);
    }
    if (login->reason == NULL)
        return provider;
    json_decref (provider);
    return NULL;
}
