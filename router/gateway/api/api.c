/* A request of the API: JSON to the contract's struct, the call, and its answer as JSON. */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/api/guest_share.h"
#include "router/gateway/api/once.h"
#include "router/gateway/exchange/calls.h"
#include "router/gateway/exchange/problem_text.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/cluster.h"
#include "schemas/generated/methods.h"
#include "schemas/zone/guest_allowance.h"

static void step (struct exchange *exchange);

bool api_owns (const char *path)
{
    return strncmp (path, "/v1/", 4) == 0 || strncmp (path, "/.well-known/", 13) == 0;
}

/* ---- calls */

/* Whoever brings a password says by it who he is, and needs no token: his may have ended when he repeats the call. */
static bool takes_password (const char *method)
{
    static const char *const names[] = {"auth.Login", "auth.Register", "auth.ChangePassword", "auth.ForgotPassword",
        "auth.EnableFactor", "auth.DisableFactor", "auth.CheckPassword", "auth.LoginByEmail", "auth.ForgotByEmail",
        "auth.LoginByIdentity", "auth.LinkIdentity", "auth.UnlinkIdentity", "auth.StartRegistration",
        "auth.ChangeEmail"};
    for (size_t i = 0; method[0] == 'a' && i < sizeof names / sizeof *names; i++)
        if (strcmp (method, names[i]) == 0)
            return true;
    return false;
}

bool api_call (struct exchange *exchange, const char *method, struct bytes body, const char *token,
    const struct id *request_id, maitre_reply_fn *answer)
{
    struct maitre_call_options options;
    char address[VISITOR_TEXT_SIZE];
    maitre_call_options_init (&options);
    options.token = token;
    if (takes_password (method) && exchange->gateway->key[0] != '\0') {
        visitor_text (exchange, address);
        options.token = exchange->gateway->key;
        options.address = address;
    }
    options.node = exchange->node;
    options.traceparent = exchange->traceparent[0] != '\0' ? exchange->traceparent : NULL;
    if (request_id != NULL)
        memcpy (options.request_id.b, request_id->b, ID_SIZE);
    if (calls_start (exchange, method, body, &options, answer, exchange))
        return true;
    if (!related_give_up (exchange))
        problem_answer (exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory");
    return false;
}

/* ---- offers, whose buckets have to be understood */

static void remember (struct exchange *exchange, const struct kind *kind)
{
    if (exchange->context.known_count == exchange->known_size) {
        size_t size = exchange->known_size * 2 + FIELDS_WANTED_MAX;
        struct kind *grown = realloc (exchange->known, size * sizeof *grown);
        if (grown == NULL)
            return;
        exchange->known = grown;
        exchange->known_size = size;
        exchange->context.known = grown;
    }
    exchange->known[exchange->context.known_count++] = *kind;
}

/* What is to be remembered of an offer or a provider. */
static struct kind kind_of (struct kinds *kinds, const struct catalog_get_reply *found)
{
    struct kind kind = {.offer = found->provider.provider,
        .no_offer = true,
        .zone = found->has_provider && found->provider.has_zone ? kinds_zone (kinds, &found->provider.zone) : NULL};
    if (found->has_offer)
        kind = (struct kind){.offer = found->offer.offer,
            .provider = found->offer.provider,
            .bucket_s = zone_bucket_s (found->offer.bucket_kind, found->offer.slot_minutes),
            .start_minute = (uint8_t) found->offer.start_minute,
            .pool = found->offer.bucket_kind == BUCKET_KIND_POOL,
            .first = (uint32_t) found->offer.first_bucket};
    kind.guest_allowance = found->has_offer
                               ? guest_allowance (&found->offer.policy, kind.bucket_s, found->offer.capacity)
                               : found->provider.menu.guest_orders;
    kind.until_ms = gateway_now_ms () + (found->has_offer ? KINDS_GOOD_MS : KINDS_PROVIDER_GOOD_MS);
    return kind;
}

static void looked_up (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    struct catalog_get_reply found;
    struct arena arena;
    (void) client;
    (void) call;
    exchange->lookups--;
    budget_spend (reply->body.len * BUDGET_DECODED_BYTE);
    arena_init (&arena, exchange->gateway->room, exchange->gateway->room_size);
    if (reply->status == MAITRE_OK &&
        codec_decode (&catalog_get_reply_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, &arena,
            &found, NULL) == STATUS_OK &&
        (found.has_offer || found.has_provider)) {
        struct kind kind = kind_of (exchange->gateway->kinds, &found);
        kinds_put (exchange->gateway->kinds, &kind);
        remember (exchange, &kind);
    } else if (reply->status != MAITRE_OK && reply->status != MAITRE_NOT_FOUND && !related_give_up (exchange)) {
        exchange->context.wanted_count = 0;
        problem_from (exchange, reply);
    }
    if (exchange->lookups > 0)
        return;
    /* One that is not there counts slots. Unless it comes with a date, the call itself will say that it is not there. */
    for (size_t i = 0; i < exchange->context.wanted_count; i++) {
        struct kind none = {.offer = exchange->context.wanted[i], .no_offer = true};
        remember (exchange, &none);
    }
    if (exchange->stream != NULL)
        events_continue (exchange);
    else if (exchange->response == NULL && exchange->kept != NULL)
        show_reply (exchange, &exchange->kept->reply);
    else if (exchange->response == NULL)
        step (exchange);
}

void api_look_up (struct exchange *exchange)
{
    uint8_t body[CATALOG_GET_REQUEST_ENCODED_MAX];
    size_t len;
    exchange->lookups = 1; /* a failure to start one must not end the round */
    for (size_t i = 0; i < exchange->context.wanted_count && exchange->response == NULL; i++) {
        struct catalog_get_request request = {.id = exchange->context.wanted[i]};
        if (codec_encode (&catalog_get_request_type, &request, body, sizeof body, &len) == STATUS_OK &&
            api_call (exchange, "catalog.Get", bytes_of (body, len), "", NULL, looked_up))
            exchange->lookups++;
    }
    exchange->lookups--;
}

/* ---- the call itself */

/* A change to an offer or provider may change how its dates are written. */
static void forget_changed (struct exchange *exchange)
{
    const char *text = json_string_value (json_object_get (exchange->input, "id"));
    struct id id;
    if (exchange->method->reply == &put_reply_type && text != NULL && id_parse (bytes_text (text), &id) == STATUS_OK) {
        kinds_forget (exchange->gateway->kinds, &id);
        exchange->context.known_count = 0;
    }
}

static void answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    (void) client;
    (void) call;
    if (events_show (exchange, reply) || photos_answered (exchange, reply))
        return;
    guest_share_settle (exchange, reply);
    watch_hears (exchange, reply);
    forget_changed (exchange);
    show_reply (exchange, reply);
}

static void refuse_field (struct exchange *exchange, const char *field, const char *why)
{
    problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", field[0] != '\0' ? field : NULL, "%s %s",
        field[0] != '\0' ? field : "the request", why);
}

/* Refuses what fields_read did not accept. A query string has no nesting, so "queries[0].from" is its "from". */
static void refuse_input (struct exchange *exchange)
{
    const struct fields_context *context = &exchange->context;
    const char *nested = strcmp (exchange->route->verb, "GET") == 0 ? strstr (context->field, "[0].") : NULL;
    const char *field = nested != NULL ? nested + strlen ("[0].") : context->field;
    if (context->no_offer)
        problem_answer (exchange, MHD_HTTP_NOT_FOUND, "NO_OFFER", field, "there is no such offer; check the id");
    else
        refuse_field (exchange, field, context->why);
}

/* Refuses a field that is named as in the schema. */
static void refuse_schema_field (struct exchange *exchange, const char *path, const char *why)
{
    char name[PROBLEM_FIELD_SIZE];
    const struct web_field *field = problem_text_field (exchange->route, path, name);
    if (field != NULL && field->form == WEB_TO_BY_COUNT)
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", name,
            "%s is too far after from: the number of nights, hours or slots %s", name, why);
    else
        refuse_field (exchange, name, why);
}

/* False: the request waits for api_admit_queued. Payments and confirmations do not queue behind new customers. */
static bool is_admitted (struct exchange *exchange, const void *request)
{
    const struct method *method = exchange->method;
    uint32_t hash;
    return (method->number != METHOD_NUMBER_RESERVE_CREATE && method->number != METHOD_NUMBER_SERIES_CREATE &&
               method->number != METHOD_NUMBER_ORDER_PLACE) ||
           exchange->gateway->draining || method_routing_hash (method, request, &hash) != STATUS_OK ||
           provider_queue_enter (&exchange->gateway->queue, &exchange->ticket, hash, gateway_now_us (), exchange);
}

void api_admit_queued (struct gateway *gateway)
{
    uint64_t now_us = gateway_now_us ();
    uint64_t patience_us = gateway->draining ? 0 : gateway->options.deadline_ms * UINT64_C (1000);
    for (struct exchange *exchange; (exchange = provider_queue_next (&gateway->queue, now_us, patience_us)) != NULL;)
        work_run (exchange, api_again);
}

static bool is_write (const struct method *method)
{
    return method->class == METHOD_WRITE || method->class == METHOD_SYSTEM_WRITE;
}

/* Encodes and sends; request is one that fields_read has made. */
static void send_request (struct exchange *exchange, void *request, uint8_t *out, size_t out_size)
{
    const struct method *method = exchange->method;
    struct codec_error why;
    size_t len;
    uint32_t hash = 0;
    bool write = is_write (method);
    if (!is_admitted (exchange, request))
        return;
    if (write && exchange->once.given && !exchange->once.taken && once_take (exchange, request, out, out_size))
        return; /* and here again, once it is known which request this is */
    if (exchange->makes)
        ids_make (exchange, request);
    if (codec_encode_explained (method->request, request, out, out_size, &len, &why) != STATUS_OK) {
        refuse_schema_field (exchange, why.path, why.message);
        return;
    }
    if (method->route != ROUTE_NONE && method_routing_hash (method, request, &hash) != STATUS_OK) {
        refuse_schema_field (exchange, method->route_path, "is not valid");
        return;
    }
    exchange->request_id = exchange->once.taken ? id_make (id_time_ms (&exchange->once.request), hash,
                                                      once_random (&exchange->once, ONCE_WRITE))
                                                : id_make (gateway_now_ms (), hash, gateway_random ());
    if (method->number == METHOD_NUMBER_CLUSTER_INJECT_FAULT) /* it is not passed on */
        exchange->node = (uint32_t) ((const struct inject_fault_request *) request)->node;
    if (method->route == ROUTE_ID)
        exchange->subject = method_routing_id (method, request);
    exchange->context.about = fields_offer (method->request, request);
    if (!guest_share_admit (exchange, request))
        return;
    watch_asks (exchange, bytes_of (out, len));
    if (api_call (exchange, method->name, bytes_of (out, len), exchange->token, &exchange->request_id, answered))
        related_read_early (exchange, request);
    if (!write)
        exchange->request_id = (struct id){0}; /* it only carried the hash */
}

/* From the fields to the call, or to what has to be known first: it begins anew each time. */
static void step (struct exchange *exchange)
{
    struct gateway *gateway = exchange->gateway;
    struct fields_context *context = &exchange->context;
    const struct codec_type *type = exchange->method->request;
    struct arena arena;
    arena_init (&arena, gateway->room, gateway->room_size);
    uint8_t *request = arena_alloc (&arena, type->size), *out = arena_alloc (&arena, (size_t) type->encoded_max);
    context->now_ms = gateway_now_ms ();
    context->wanted_count = 0;
    context->field[0] = '\0';
    context->no_offer = false;
    enum status status = fields_read (context, exchange->route->request, exchange->input, &arena, request);
    if (status == STATUS_INVALID_ARGUMENT)
        refuse_input (exchange);
    else if (status != STATUS_OK)
        problem_answer (
            exchange, MHD_HTTP_CONTENT_TOO_LARGE, "TOO_LARGE", NULL, "the request is too large; send less at once");
    else if (context->wanted_count > 0)
        api_look_up (exchange);
    else
        send_request (exchange, request, out, (size_t) type->encoded_max);
}

void api_again (struct exchange *exchange)
{
    free (exchange->kept);
    exchange->kept = NULL;
    step (exchange);
}

void api_go_on (struct exchange *exchange)
{
    const char *key = exchange_header (exchange, "Idempotency-Key");
    static const char none[] = "00000000000000000000000000000000";
    if (imports_owns (exchange)) {
        imports_go_on (exchange);
        return;
    }
    if (cluster_overview_owns (exchange)) {
        cluster_overview_go_on (exchange);
        return;
    }
    if (!limits_admit_token (exchange) || !route_input (exchange) || !related_input (exchange) ||
        !paging_input (exchange) || !collect_input (exchange))
        return;
    update_input (exchange);
    if (events_input (exchange))
        return;
    if (key != NULL && strcmp (exchange->route->verb, "GET") != 0 && !once_open (&exchange->once, key)) {
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_IDEMPOTENCY_KEY", NULL,
            "an Idempotency-Key has 1 to %d bytes, for example a UUID", ONCE_KEY_MAX);
        return;
    }
    if (takes_password (exchange->method->name)) {
        exchange->token[0] = '\0';
        exchange->principal = (struct id){0};
        exchange->appointed = false;
    }
    uint32_t number = exchange->method->number;
    bool causes_write = number == METHOD_NUMBER_PRIVACY_EXPORT || number == METHOD_NUMBER_AUTH_LOGIN_BY_EMAIL ||
                        number == METHOD_NUMBER_AUTH_FORGOT_BY_EMAIL || number == METHOD_NUMBER_AUTH_START_REGISTRATION;
    if ((is_write (exchange->method) || causes_write) && !limits_admit_write (exchange))
        return;
    exchange->makes = exchange->route->made != NULL && json_object_get (exchange->input, "id") == NULL;
    if (exchange->makes)
        json_object_set_new (exchange->input, "id", json_string (none)); /* until ids_make */
    step (exchange);
}

static bool find_route (struct exchange *exchange)
{
    if (cluster_overview_owns (exchange))
        return cluster_overview_route (exchange);
    return imports_owns (exchange) ? imports_route (exchange) : route_find (exchange);
}

void api_begin (struct exchange *exchange)
{
    exchange->context = (struct fields_context){.kinds = exchange->gateway->kinds};
    trace_take (exchange);
    if (!limits_admit_address (exchange) || session_route (exchange) || session_oidc_route (exchange) ||
        !find_route (exchange))
        return;
    /* Shared caches keep photos, so their responses must neither depend on a login nor renew its cookie. */
    if (exchange->method->number == METHOD_NUMBER_PHOTO_READ || session_open (exchange))
        api_go_on (exchange);
}
