/* Whose request it is: a token in Authorization, or the cookie of the site.
 *
 * The cookie holds what a login answered, so that any gateway can serve it: login, session, sequence, when the access token
 * ends, both tokens. No script can read it, and no other site's page can use it. When the access token has ended, the
 * request that finds out exchanges the refresh token first.
 */
#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/exchange/calls.h"
#include "router/gateway/json/base64.h"
#include "router/gateway/json/when.h"
#include "schemas/generated/alias.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/token.h"
#include "schemas/runtime/checksum.h"
#include "schemas/runtime/placement_hash.h"

#define COOKIE "maitre_session"
#define COOKIE_DAYS 30 /* as long as the cluster keeps a session that nobody uses */
#define CHECK_TIMEOUT_MS 1000
#define REFRESH_EARLY_MS 30000
#define CLAIMS_BYTES_MAX 512

struct session {
    char login[LOGIN_LEN_MAX + 1];
    struct id id;
    uint64_t sequence, expires_ms;
    char access[GATEWAY_TOKEN_MAX + 1], refresh[GATEWAY_TOKEN_MAX + 1];
    bool changed, ended;
};

/* ---- tokens */

/* Of a login: a JSON Web Token. */
static bool read_web_claims (const char *token, struct arena *arena, struct token_claims *claims)
{
    struct bytes raw;
    const char *begin = strchr (token, '.');
    if (begin == NULL || !base64_read (bytes_of (begin + 1, strcspn (begin + 1, ".")), arena, &raw))
        return false;
    json_t *json = json_loadb ((const char *) raw.data, raw.len, 0, NULL), *role;
    const char *subject = json_string_value (json_object_get (json, "sub"));
    size_t i;
    bool read = subject != NULL && id_parse (bytes_text (subject), &claims->principal) == STATUS_OK;
    json_array_foreach (json_object_get (json, "roles"), i, role)
    {
        uint64_t bit;
        if (json_is_string (role) &&
            codec_enum_value (&role_enum, bytes_text (json_string_value (role)), &bit) == STATUS_OK)
            claims->roles |= bit;
    }
    json_decref (json);
    return read;
}

/* What the token says of its owner. It is not verified here: the cluster does that, and answers a forged one with 401. */
static bool read_claims (const char *token, struct token_claims *claims)
{
    static const char head[] = "v4.public.";
    uint8_t room[CLAIMS_BYTES_MAX * 2];
    struct arena arena;
    struct bytes raw;
    arena_init (&arena, room, sizeof room);
    memset (claims, 0, sizeof *claims);
    if (strncmp (token, head, sizeof head - 1) != 0)
        return read_web_claims (token, &arena, claims);
    if (!base64_read (bytes_text (token + sizeof head - 1), &arena, &raw) || raw.len <= 64)
        return false;
    bool read = codec_decode (&token_claims_type, bytes_of (raw.data, raw.len - 64), CODEC_LENIENT, NULL, claims,
                    NULL) == STATUS_OK;
    claims->name = (struct bytes){0}; /* it borrowed from here */
    return read;
}

/* A program sends the same token with each request, so the latest one is read only once. */
static bool recall_claims (const char *token, struct token_claims *claims)
{
    static thread_local struct {
        char token[GATEWAY_TOKEN_MAX + 1];
        struct token_claims claims;
        bool read;
    } latest;
    const size_t len = strlen (token);
    if (len >= sizeof latest.token)
        return read_claims (token, claims);
    if (sodium_memcmp (latest.token, token, len + 1) != 0) {
        memcpy (latest.token, token, len + 1);
        latest.read = read_claims (token, &latest.claims);
    }
    *claims = latest.claims;
    return latest.read;
}

static void use_token (struct exchange *exchange, const char *token)
{
    struct token_claims claims;
    snprintf (exchange->token, sizeof exchange->token, "%s", token);
    exchange->guest = strncmp (token, "guest.", strlen ("guest.")) == 0;
    if (exchange->guest || !recall_claims (token, &claims))
        return;
    exchange->principal = claims.principal;
    exchange->guest = claims.kind == PRINCIPAL_KIND_GUEST;
    exchange->appointed = (claims.roles & ~(uint64_t) ROLE_CUSTOMER) != 0 || claims.kind == PRINCIPAL_KIND_API_KEY ||
                          claims.kind == PRINCIPAL_KIND_MEMBER_KEY;
}

/* ---- the cookie */

static bool take_part (char **rest, char *out, size_t size)
{
    const char *part = strsep (rest, "~");
    if (part == NULL || strlen (part) >= size)
        return false;
    memcpy (out, part, strlen (part) + 1);
    return true;
}

static struct session *read_cookie (struct exchange *exchange)
{
    const char *cookie = MHD_lookup_connection_value (exchange->connection, MHD_COOKIE_KIND, COOKIE);
    struct session *session = cookie == NULL || cookie[0] == '\0' ? NULL : calloc (1, sizeof *session);
    char login[LOGIN_LEN_MAX * 2 + 1], id[ID_TEXT_LEN + 1], sequence[24], expires[24], *copy, *rest;
    uint8_t room[sizeof login];
    struct arena arena;
    struct bytes name;
    if (session == NULL)
        return NULL;
    copy = rest = strdup (cookie);
    arena_init (&arena, room, sizeof room);
    bool good = copy != NULL && take_part (&rest, login, sizeof login) && take_part (&rest, id, sizeof id) &&
                take_part (&rest, sequence, sizeof sequence) && take_part (&rest, expires, sizeof expires) &&
                take_part (&rest, session->access, sizeof session->access) &&
                take_part (&rest, session->refresh, sizeof session->refresh) &&
                base64_read (bytes_text (login), &arena, &name) && name.len < sizeof session->login &&
                id_parse (bytes_text (id), &session->id) == STATUS_OK;
    free (copy);
    if (!good) {
        free (session);
        return NULL;
    }
    memcpy (session->login, name.data, name.len);
    session->sequence = strtoull (sequence, NULL, 10);
    session->expires_ms = strtoull (expires, NULL, 10);
    return session;
}

void session_finish (struct exchange *exchange)
{
    struct session *session = exchange->session;
    /* The proxy in front says so where it does TLS: over plain HTTP a browser would drop the cookie. */
    const char *secure = visitor_uses_tls (exchange) ? "; Secure" : "";
    char id[ID_TEXT_LEN + 1];
    if (session == NULL)
        return;
    /* This call may have ended the cookie's own session. Nodes learn that a moment later, but a refresh finds out at once. */
    if (exchange->route != NULL && exchange->route->method == METHOD_NUMBER_AUTH_UNLINK_IDENTITY &&
        exchange->code < MHD_HTTP_MULTIPLE_CHOICES) {
        session->expires_ms = 0;
        session->changed = true;
    }
    if (!session->changed)
        return;
    if (session->ended) {
        answer_header (
            exchange, MHD_HTTP_HEADER_SET_COOKIE, COOKIE "=; Path=/; Max-Age=0; HttpOnly; SameSite=Strict%s", secure);
        return;
    }
    json_t *login = base64_json (bytes_text (session->login));
    id_format (&session->id, id);
    answer_header (exchange, MHD_HTTP_HEADER_SET_COOKIE,
        COOKIE "=%s~%s~%" PRIu64 "~%" PRIu64 "~%s~%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Strict%s",
        json_string_value (login), id, session->sequence, session->expires_ms, session->access, session->refresh,
        COOKIE_DAYS * 86400, secure);
    json_decref (login);
}

/* A page of another site can make a browser send the cookie along; the browser then says whose page it was. */
static bool from_elsewhere (struct exchange *exchange)
{
    const char *site = exchange_header (exchange, "Sec-Fetch-Site"),
               *host = exchange_header (exchange, MHD_HTTP_HEADER_HOST);
    const char *origin = exchange_header (exchange, MHD_HTTP_HEADER_ORIGIN);
    const char *name = origin != NULL ? strstr (origin, "://") : NULL;
    bool elsewhere = site != NULL
                         ? strcmp (site, "same-origin") != 0 && strcmp (site, "none") != 0
                         : origin != NULL && (name == NULL || host == NULL || strcasecmp (name + 3, host) != 0);
    if (!elsewhere)
        return false;
    exchange->gateway->counters.refused_sites++;
    problem_answer (exchange, MHD_HTTP_FORBIDDEN, "OTHER_SITE", NULL,
        "a page of another site cannot use this site's login; use a token");
    return true;
}

/* ---- logging in, refreshing */

/* False: the answer is not understood. */
static bool take_tokens (struct exchange *exchange, const struct maitre_reply *reply)
{
    struct login_reply tokens;
    struct session *session = exchange->session;
    if (codec_decode (&login_reply_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, NULL, &tokens,
            NULL) != STATUS_OK ||
        !tokens.has_access_token || !tokens.has_refresh_token)
        return false;
    if (tokens.has_login)
        snprintf (
            session->login, sizeof session->login, "%.*s", (int) tokens.login.len, (const char *) tokens.login.data);
    session->id = tokens.session;
    session->sequence = tokens.sequence;
    session->expires_ms = tokens.access_expires_ms;
    struct bytes access = tokens.has_web_token ? tokens.web_token : tokens.access_token;
    snprintf (session->access, sizeof session->access, "%.*s", (int) access.len, (const char *) access.data);
    snprintf (session->refresh, sizeof session->refresh, "%.*s", (int) tokens.refresh_token.len,
        (const char *) tokens.refresh_token.data);
    session->changed = true;
    use_token (exchange, session->access);
    return true;
}

/* Who is logged in: what a page needs to greet somebody. */
void session_tell (struct exchange *exchange)
{
    struct token_claims claims = {0};
    const struct session *session = exchange->session;
    char id[ID_TEXT_LEN + 1], own[ID_TEXT_LEN + 1], until[WHEN_TEXT_SIZE];
    int cards = exchange->gateway->options.cards;
    const char *issuer = exchange->gateway->options.oidc.issuer;
    if (session == NULL || session->ended || !read_claims (session->access, &claims)) {
        answer_json (exchange, MHD_HTTP_OK,
            json_pack ("{s:n, s:[], s:b, s:s*}", "login", "roles", "cards", cards, "oidc_issuer", issuer),
            "application/json");
        answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
        return;
    }
    json_t *roles = json_array ();
    for (size_t i = 0; i < role_enum.count; i++) {
        if ((claims.roles & role_enum.values[i].value) != 0)
            json_array_append_new (roles, json_string (role_enum.values[i].name));
    }
    id_format (&claims.principal, id);
    id_format (&session->id, own);
    when_write (session->expires_ms, until);
    answer_json (exchange, MHD_HTTP_OK,
        json_pack ("{s:s, s:s, s:s, s:o, s:s, s:b, s:s*}", "login", session->login, "user", id, "session", own, "roles",
            roles, "access_expires_at", until, "cards", cards, "oidc_issuer", issuer),
        "application/json");
    answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
}

void session_begin (struct exchange *exchange, const struct maitre_reply *reply)
{
    if (exchange->session == NULL)
        exchange->session = calloc (1, sizeof *exchange->session);
    exchange->method = method_by_number (METHOD_NUMBER_AUTH_LOGIN);
    if (reply->status != MAITRE_OK)
        problem_from (exchange, reply);
    else if (exchange->session != NULL && take_tokens (exchange, reply))
        session_tell (exchange);
    else
        problem_answer (exchange, MHD_HTTP_BAD_GATEWAY, "BAD_REPLY", NULL, "a node's answer is not understood");
}

static void end_session (struct exchange *exchange);

static void refreshed (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    (void) client;
    (void) call;
    if (reply->status == MAITRE_OK ? !take_tokens (exchange, reply) : reply->status == MAITRE_UNAUTHENTICATED)
        exchange->session->ended = exchange->session->changed = true;
    else if (reply->status != MAITRE_OK)
        problem_from (exchange, reply);
    if (exchange->response == NULL && exchange->route == NULL && strcmp (exchange->verb, "DELETE") == 0)
        end_session (exchange);
    else if (exchange->response == NULL && exchange->route == NULL)
        session_tell (exchange);
    else if (exchange->response == NULL)
        api_go_on (exchange); /* as nobody, when the session has ended */
}

static void refresh (struct exchange *exchange)
{
    const struct session *session = exchange->session;
    uint8_t body[REFRESH_REQUEST_ENCODED_MAX], buffer[LOGIN_LEN_MAX];
    struct refresh_request request = {.login = bytes_text (session->login),
        .session = session->id,
        .sequence = session->sequence,
        .refresh_token = bytes_text (session->refresh)};
    struct bytes login;
    size_t len;
    if (login_normalise (request.login, buffer, &login) != STATUS_OK ||
        codec_encode (&refresh_request_type, &request, body, sizeof body, &len) != STATUS_OK) {
        exchange->session->ended = exchange->session->changed = true;
        problem_answer (
            exchange, MHD_HTTP_UNAUTHORIZED, "BAD_COOKIE", NULL, "the session's cookie is damaged; log in again");
        return;
    }
    /* Several requests may come with this cookie at once, over several gateways: all get the same tokens. */
    if (limits_admit_login (exchange))
        api_call (exchange, "auth.Refresh", bytes_of (body, len), "", NULL, refreshed);
}

bool session_has_credentials (const struct exchange *exchange)
{
    return exchange_header (exchange, MHD_HTTP_HEADER_AUTHORIZATION) != NULL ||
           MHD_lookup_connection_value (exchange->connection, MHD_COOKIE_KIND, COOKIE) != NULL;
}

bool session_open (struct exchange *exchange)
{
    const char *authorization = exchange_header (exchange, MHD_HTTP_HEADER_AUTHORIZATION);
    if (authorization != NULL) {
        const char *token = authorization + strcspn (authorization, " ");
        token += strspn (token, " ");
        if (strncasecmp (authorization, "Bearer ", 7) != 0 || *token == '\0' || strlen (token) > GATEWAY_TOKEN_MAX) {
            problem_answer (exchange, MHD_HTTP_UNAUTHORIZED, "BAD_AUTHORIZATION", NULL,
                "write Authorization: Bearer and the token of a login or an API key");
            return false;
        }
        use_token (exchange, token);
        return true;
    }
    exchange->session = read_cookie (exchange);
    if (exchange->session == NULL)
        return true;
    bool reads = strcmp (exchange->verb, "GET") == 0 || strcmp (exchange->verb, "HEAD") == 0;
    if (!reads && from_elsewhere (exchange))
        return false;
    if (exchange->session->expires_ms > gateway_now_ms () + REFRESH_EARLY_MS) {
        use_token (exchange, exchange->session->access);
        return true;
    }
    refresh (exchange);
    return false;
}

bool session_open_cookie (struct exchange *exchange)
{
    exchange->session = read_cookie (exchange);
    return !from_elsewhere (exchange);
}

const char *session_login (const struct exchange *exchange)
{
    return exchange->session != NULL ? exchange->session->login : "";
}

/* ---- /v1/session */

static void log_in (struct exchange *exchange, bool may_be_email);

static void logged_in (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    (void) client;
    (void) call;
    session_begin (user, reply);
}

/* A login that looks like an address also works before cluster version 5. */
static void logged_in_by_email (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    if (reply->status == MAITRE_UNIMPLEMENTED)
        log_in (user, false);
    else
        logged_in (client, call, reply, user);
}

static void log_in (struct exchange *exchange, bool may_be_email)
{
    struct login_request request;
    uint8_t body[EMAIL_LOGIN_REQUEST_ENCODED_MAX];
    size_t len;
    json_t *input = json_loadb (exchange->body, exchange->body_len, JSON_REJECT_DUPLICATES, NULL);
    const char *login = json_string_value (json_object_get (input, "login"));
    const char *password = json_string_value (json_object_get (input, "password"));
    request.login = bytes_text (login != NULL ? login : "");
    request.password = bytes_text (password != NULL ? password : "");
    const char *otp = json_string_value (json_object_get (input, "otp"));
    request.otp = bytes_text (otp != NULL ? otp : "");
    request.has_otp = request.otp.len > 0;
    struct email_login_request by_email = {
        .email = request.login, .password = request.password, .has_otp = request.has_otp, .otp = request.otp};
    if (may_be_email && login != NULL && strchr (login, '@') != NULL &&
        codec_encode (&email_login_request_type, &by_email, body, sizeof body, &len) == STATUS_OK) {
        struct id request_id = id_make (gateway_now_ms (), 0, gateway_random ());
        api_call (exchange, "auth.LoginByEmail", bytes_of (body, len), "", &request_id, logged_in_by_email);
    } else if (codec_encode (&login_request_type, &request, body, sizeof body, &len) != STATUS_OK) {
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", login == NULL ? "login" : NULL,
            "send a login of %d to %d characters and a password as JSON", LOGIN_LEN_MIN, LOGIN_LEN_MAX);
    } else {
        exchange->session = calloc (1, sizeof *exchange->session);
        if (exchange->session != NULL)
            snprintf (exchange->session->login, sizeof exchange->session->login, "%s", login);
        if (exchange->session != NULL)
            api_call (exchange, "auth.Login", bytes_of (body, len), "", NULL, logged_in);
        else
            problem_answer (exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory");
    }
    json_decref (input);
}

/* The cookie goes at once, and the session in the cluster with it. */
static void logged_out (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    (void) client;
    (void) call;
    exchange->method = method_by_number (METHOD_NUMBER_AUTH_REVOKE);
    exchange->session->ended = exchange->session->changed = true;
    bool is_deleted = reply->status == MAITRE_NOT_FOUND || reply->status == MAITRE_PERMISSION_DENIED; /* the account */
    if (reply->status == MAITRE_OK || reply->status == MAITRE_UNAUTHENTICATED || is_deleted)
        session_tell (exchange);
    else
        problem_from (exchange, reply);
}

static void end_session (struct exchange *exchange)
{
    uint8_t body[REVOKE_SESSIONS_REQUEST_ENCODED_MAX];
    size_t len;
    if (exchange->session->ended) {
        session_tell (exchange);
        return;
    }
    struct revoke_sessions_request request = {
        .login = bytes_text (exchange->session->login), .has_session = true, .session = exchange->session->id};
    if (!limits_admit_login (exchange))
        return;
    if (codec_encode (&revoke_sessions_request_type, &request, body, sizeof body, &len) == STATUS_OK)
        api_call (exchange, "auth.Revoke", bytes_of (body, len), exchange->session->access, NULL, logged_out);
    else
        problem_answer (
            exchange, MHD_HTTP_BAD_REQUEST, "BAD_COOKIE", NULL, "the session's cookie is damaged; log in again");
}

static void log_out (struct exchange *exchange)
{
    exchange->session = read_cookie (exchange);
    if (exchange->session == NULL)
        session_tell (exchange);
    else if (exchange->session->expires_ms <= gateway_now_ms () + REFRESH_EARLY_MS)
        refresh (exchange); /* without a good token it cannot end the session */
    else
        end_session (exchange);
}

/* The cookie decides while no node answers, so that pages load during an outage. */
static void token_checked (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    (void) client;
    (void) call;
    if (reply->status == MAITRE_UNAUTHENTICATED)
        refresh (user);
    else
        session_tell (user);
}

static bool check_token (struct exchange *exchange)
{
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.token = exchange->session->access;
    options.deadline_ms = CHECK_TIMEOUT_MS;
    return calls_start (exchange, "auth.WhoAmI", BYTES_LITERAL ("\xa0"), &options, token_checked, exchange);
}

bool session_route (struct exchange *exchange)
{
    if (strcmp (exchange->path, "/v1/session") != 0)
        return false;
    bool reads = strcmp (exchange->verb, "GET") == 0 || strcmp (exchange->verb, "HEAD") == 0;
    if (!reads && from_elsewhere (exchange))
        return true;
    if (reads) {
        exchange->session = read_cookie (exchange);
        if (exchange->session != NULL && exchange->session->expires_ms <= gateway_now_ms () + REFRESH_EARLY_MS)
            refresh (exchange);
        else if (exchange->session == NULL || !check_token (exchange))
            session_tell (exchange);
    } else if (strcmp (exchange->verb, "POST") == 0) {
        if (limits_admit_login (exchange))
            log_in (exchange, true);
    } else if (strcmp (exchange->verb, "DELETE") == 0) {
        log_out (exchange);
    } else {
        problem_answer (
            exchange, MHD_HTTP_METHOD_NOT_ALLOWED, "METHOD_NOT_ALLOWED", NULL, "this path takes GET, POST and DELETE");
        answer_header (exchange, MHD_HTTP_HEADER_ALLOW, "GET, HEAD, POST, DELETE");
    }
    return true;
}
