/* Logging in through an OpenID Connect provider. The site's page makes three requests below /v1/session/oidc:
 *
 *   start    sets a cookie with a random seed, and returns the provider's URL
 *   redeem   exchanges the code for the ID token. A code works once, and the last step may have to be repeated
 *   finish   verifies the token, and logs in with it; or with `link`, connects it to the user who is logged in
 *
 * The state, the nonce and the PKCE verifier are derived from the seed, and for a link from the user too. So the gateway keeps
 * nothing, and a code or an ID token is useless in another browser or for another purpose.
 *
 * Each request waits for the provider in a thread, which touches only its task and the exchange's input.
 */
#include <pthread.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>

#include "router/gateway/api/api.h"
#include "schemas/generated/alias.h"
#include "schemas/generated/methods.h"

#define PREFIX "/v1/session/oidc/"
#define COOKIE "maitre_oidc"
#define SECURE_COOKIE "__Host-" COOKIE /* which a neighbouring host cannot set */
#define TASKS_MAX 64
#define VISITOR_TASKS_MAX 16

struct oidc_task {
    struct work_step step; /* that answers; first, so that the step is the task */
    struct oidc_task *next;
    struct exchange *exchange;
    pthread_t thread;
    int ended_fd;
    atomic_bool ended;
    oidc_step *run;
    char seed[OIDC_RANDOM_SIZE];
    struct oidc_login login;
    json_t *result;
};

static oidc_step *step_of (const struct exchange *exchange)
{
    return strcmp (exchange->path, PREFIX "start") == 0    ? oidc_authorize
           : strcmp (exchange->path, PREFIX "redeem") == 0 ? oidc_redeem
           : strcmp (exchange->path, PREFIX "finish") == 0 ? oidc_verify
                                                           : NULL;
}

static bool is_link (const struct exchange *exchange)
{
    return json_is_true (json_object_get (exchange->input, "link"));
}

static const char *cookie_name (const struct exchange *exchange)
{
    return visitor_uses_tls (exchange) ? SECURE_COOKIE : COOKIE;
}

static void set_cookie (struct exchange *exchange, const char *seed)
{
    answer_header (exchange, MHD_HTTP_HEADER_SET_COOKIE, "%s=%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Strict%s",
        cookie_name (exchange), seed, seed[0] != '\0' ? OIDC_LOGIN_S : 0,
        visitor_uses_tls (exchange) ? "; Secure" : "");
}

/* ---- after the provider has answered */

static void finished (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    (void) client;
    (void) call;
    if (reply->status != MAITRE_OK && strcmp (reply->reason, "OTP_REQUIRED") != 0)
        trace_oidc_failure (exchange, reply->reason, "the cluster did not accept it");
    if (reply->status == MAITRE_OK && is_link (exchange))
        session_tell (exchange);
    else
        session_begin (exchange, reply);
    if (reply->status == MAITRE_OK)
        set_cookie (exchange, "");
}

/* False if the input has no such text. */
static bool take_text (const struct exchange *exchange, const char *name, struct bytes *text)
{
    *text = bytes_text (oidc_text (exchange->input, name));
    return text->len > 0;
}

static void vouch (struct exchange *exchange, const char *subject)
{
    struct identity_login_request login = {.has_profile = true,
        .identity = {.issuer = bytes_text (exchange->gateway->options.oidc.issuer), .subject = bytes_text (subject)}};
    struct link_identity_request link = {.login = bytes_text (session_login (exchange)), .identity = login.identity};
    struct profile *profile = &login.profile;
    uint8_t body[IDENTITY_LOGIN_REQUEST_ENCODED_MAX];
    struct codec_error why;
    size_t len;
    profile->has_name = take_text (exchange, "name", &profile->name) && profile->name.len <= NAME_TEXT_LEN_MAX;
    profile->has_email = take_text (exchange, "email", &profile->email) && profile->email.len <= EMAIL_TEXT_LEN_MAX;
    profile->has_language = take_text (exchange, "language", &profile->language);
    login.has_otp = take_text (exchange, "otp", &login.otp);
    login.has_reset_code = take_text (exchange, "reset_code", &login.reset_code);
    link.has_otp = take_text (exchange, "otp", &link.otp);
    (void) take_text (exchange, "password", &link.password);
    bool links = is_link (exchange);
    const struct method *method =
        method_by_number (links ? METHOD_NUMBER_AUTH_LINK_IDENTITY : METHOD_NUMBER_AUTH_LOGIN_BY_IDENTITY);
    struct id request_id = id_make (gateway_now_ms (), 0, gateway_random ());
    if (codec_encode_explained (
            method->request, links ? (void *) &link : (void *) &login, body, sizeof body, &len, &why) == STATUS_OK)
        api_call (exchange, method->name, bytes_of (body, len), "", links ? NULL : &request_id, finished);
    else
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", why.path, "%s %s", why.path, why.message);
}

/* Never with a 5xx, which would make a load balancer drop a healthy gateway, and a page send a used code again. */
static void refuse (struct exchange *exchange, const char *reason, const char *message)
{
    unsigned code = strcmp (reason, "OIDC_UNAVAILABLE") == 0 ? MHD_HTTP_FAILED_DEPENDENCY : MHD_HTTP_BAD_REQUEST;
    problem_answer (exchange, code, reason, NULL, "%s", message);
    trace_oidc_failure (exchange, reason, message);
}

static void answer (struct exchange *exchange, struct work_step *step)
{
    struct oidc_task *task = (struct oidc_task *) step;
    const struct oidc_login *login = &task->login;
    if (task->result != NULL && task->run == oidc_verify) {
        vouch (exchange, oidc_text (task->result, "sub"));
    } else if (task->result != NULL || login->reason == NULL) {
        answer_json (exchange, MHD_HTTP_OK, json_incref (task->result), "application/json");
        answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
        set_cookie (exchange, task->seed);
    } else {
        refuse (exchange, login->reason, login->message);
    }
    json_decref (task->result);
    free (task);
}

static void join (struct oidc_task **at)
{
    struct oidc_task *task = *at;
    pthread_join (task->thread, NULL);
    *at = task->next;
    work_add (task->exchange, &task->step);
}

void session_oidc_collect (struct gateway *gateway)
{
    for (struct oidc_task **at = &gateway->oidc_tasks; *at != NULL;)
        if (atomic_load (&(*at)->ended))
            join (at);
        else
            at = &(*at)->next;
}

void session_oidc_close (struct gateway *gateway)
{
    for (struct oidc_task *task = gateway->oidc_tasks; task != NULL; task = task->next)
        atomic_store (&task->login.stop, true);
    while (gateway->oidc_tasks != NULL)
        join (&gateway->oidc_tasks);
}

/* ---- beginning */

static void *run (void *argument)
{
    struct oidc_task *task = argument;
    task->result = task->run (&task->login);
    atomic_store (&task->ended, true);
    eventfd_write (task->ended_fd, 1);
    return NULL;
}

static void derive (const struct oidc_task *task, const char *use, char out[OIDC_RANDOM_SIZE])
{
    uint8_t digest[OIDC_RANDOM_SIZE / 2];
    char text[LOGIN_LEN_MAX + 16];
    snprintf (text, sizeof text, "%s:%s", use, is_link (task->exchange) ? session_login (task->exchange) : "");
    crypto_generichash (digest, sizeof digest, (const uint8_t *) text, strlen (text), (const uint8_t *) task->seed,
        OIDC_RANDOM_SIZE - 1);
    sodium_bin2hex (out, OIDC_RANDOM_SIZE, digest, sizeof digest);
}

/* False if this browser has not begun this login. */
static bool open_seed (struct oidc_task *task)
{
    const struct exchange *exchange = task->exchange;
    const char *cookie = MHD_lookup_connection_value (exchange->connection, MHD_COOKIE_KIND, cookie_name (exchange));
    uint8_t seed[OIDC_RANDOM_SIZE / 2];
    if (task->run == oidc_authorize)
        randombytes_buf (seed, sizeof seed);
    else if (cookie == NULL || strlen (cookie) != 2 * sizeof seed ||
             sodium_hex2bin (seed, sizeof seed, cookie, strlen (cookie), NULL, NULL, NULL) != 0)
        return false;
    sodium_bin2hex (task->seed, sizeof task->seed, seed, sizeof seed);
    derive (task, "state", task->login.state);
    derive (task, "nonce", task->login.nonce);
    derive (task, "verifier", task->login.verifier);
    return task->run != oidc_redeem || strcmp (oidc_text (exchange->input, "state"), task->login.state) == 0;
}

static bool has_room (const struct exchange *exchange)
{
    size_t all = 0, own = 0;
    for (const struct oidc_task *task = exchange->gateway->oidc_tasks; task != NULL; task = task->next) {
        all++;
        own += id_equal (&task->exchange->visitor, &exchange->visitor);
    }
    return all < TASKS_MAX && own < VISITOR_TASKS_MAX && !exchange->gateway->closing;
}

static void start (struct exchange *exchange, const char *origin)
{
    struct gateway *gateway = exchange->gateway;
    struct oidc_task *task = has_room (exchange) ? malloc (sizeof *task) : NULL;
    if (task == NULL) {
        refuse (exchange, "OIDC_UNAVAILABLE", "too many logins are waiting for the identity provider; try again later");
        return;
    }
    *task = (struct oidc_task){.step.run = answer,
        .next = gateway->oidc_tasks,
        .exchange = exchange,
        .ended_fd = gateway->imports_fd,
        .run = step_of (exchange),
        .login = {.client = &gateway->options.oidc, .input = exchange->input}};
    /* The provider accepts only the addresses that the operator has registered there. */
    snprintf (task->login.redirect_uri, sizeof task->login.redirect_uri, "%s/login/return", origin);
    if (!open_seed (task)) {
        refuse (exchange, "OIDC_STATE",
            "this login was not begun in this browser, has expired or is finished; log in again");
    } else if (pthread_create (&task->thread, NULL, run, task) != 0) {
        refuse (exchange, "OIDC_UNAVAILABLE", "the gateway cannot ask the identity provider now; try again later");
    } else {
        gateway->oidc_tasks = task;
        return;
    }
    free (task);
}

bool session_oidc_route (struct exchange *exchange)
{
    if (exchange->gateway->options.oidc.issuer == NULL || step_of (exchange) == NULL)
        return false;
    if (strcmp (exchange->verb, "POST") != 0) {
        route_refuse_verb (exchange, "POST");
        return true;
    }
    if (!session_open_cookie (exchange) || !limits_admit_login (exchange))
        return true;
    const char *origin = exchange_header (exchange, MHD_HTTP_HEADER_ORIGIN);
    exchange->input = json_loadb (exchange->body, exchange->body_len, JSON_REJECT_DUPLICATES, NULL);
    if (!json_is_object (exchange->input) || origin == NULL)
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", NULL, "send a JSON object and an Origin header");
    else if (is_link (exchange) && exchange->session == NULL)
        problem_answer (exchange, MHD_HTTP_UNAUTHORIZED, "NO_TOKEN", NULL, "log in before you connect an identity");
    else
        start (exchange, origin);
    return true;
}
