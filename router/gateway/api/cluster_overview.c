/* GET /v1/cluster/overview: asks any node for the caller's roles and the members, then each member for its status. */
#include <stdlib.h>
#include <string.h>

#include "client/overview/overview.h"
#include "router/gateway/api/api.h"
#include "router/gateway/exchange/calls.h"
#include "schemas/generated/methods.h"

struct survey {
    struct exchange *exchange;
    struct overview overview;
    uint32_t awaited;
    bool asked[OVERVIEW_NODE_MAX + 1];
};

bool cluster_overview_owns (const struct exchange *exchange)
{
    return strcmp (exchange->path, "/v1/cluster/overview") == 0;
}

bool cluster_overview_route (struct exchange *exchange)
{
    if (strcmp (exchange->verb, "GET") != 0 && strcmp (exchange->verb, "HEAD") != 0) {
        route_refuse_verb (exchange, "GET, HEAD");
        return false;
    }
    exchange->method = method_by_number (METHOD_NUMBER_CLUSTER_STATUS);
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++)
        if (web_routes[i].method == METHOD_NUMBER_CLUSTER_STATUS)
            exchange->route = &web_routes[i];
    exchange->input = json_object ();
    return true;
}

static void finish (struct survey *survey)
{
    struct exchange *exchange = survey->exchange;
    const struct cluster_overview *view = overview_compute (&survey->overview, gateway_now_us () / 1000);
    answer_json (exchange, MHD_HTTP_OK,
        view != NULL ? fields_write (&exchange->context, web_cluster_overview, view) : NULL, "application/json");
    answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
    overview_close (&survey->overview);
    free (survey);
}

static maitre_reply_fn answered;

/* 0 is any node. */
static void ask (struct survey *survey, uint64_t node)
{
    uint8_t buffer[STATUS_REQUEST_ENCODED_MAX];
    struct maitre_call_options options = {
        .node = (uint32_t) node, .deadline_ms = node != 0 ? OVERVIEW_WAIT_MS : 0, .token = survey->exchange->token};
    survey->awaited +=
        calls_start (survey->exchange, "cluster.Status", overview_request (buffer), &options, answered, survey);
}

static void answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct survey *survey = user;
    (void) client;
    (void) call;
    if (reply->status == MAITRE_OK)
        overview_add (&survey->overview, bytes_of (reply->body.data, reply->body.len), gateway_now_us () / 1000);
    budget_spend (reply->body.len * BUDGET_DECODED_BYTE);
    const struct status_reply *best = overview_best_reply (&survey->overview);
    for (size_t i = 0; best != NULL && i < best->nodes_count; i++) {
        uint64_t node = best->nodes[i].node;
        if (!survey->asked[node] && !survey->overview.sources[node].answers)
            ask (survey, node);
        survey->asked[node] = true;
    }
    if (--survey->awaited == 0)
        finish (survey);
}

/* One request costs a call to every node, so it is not for anybody. */
static void identified (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    struct who_reply who;
    (void) client;
    (void) call;
    if (reply->status != MAITRE_OK) {
        problem_from (exchange, reply);
        return;
    }
    if (codec_decode (&who_reply_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, NULL, &who, NULL) !=
            STATUS_OK ||
        (who.roles & (ROLE_OPERATOR | ROLE_ADMIN)) == 0) {
        problem_answer (exchange, MHD_HTTP_FORBIDDEN, "OPERATORS_ONLY", NULL,
            "the overview requires the role operator or admin; GET /v1/cluster requires none");
        return;
    }
    struct survey *survey = calloc (1, sizeof *survey);
    if (survey != NULL) {
        survey->exchange = exchange;
        ask (survey, 0);
    }
    if (survey == NULL || survey->awaited == 0) {
        free (survey);
        problem_answer (exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory");
    }
}

void cluster_overview_go_on (struct exchange *exchange)
{
    static const uint8_t empty_map[] = {0xa0};
    const char *query = strchr (exchange->uri, '?');
    if (query != NULL && query[1] != '\0')
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", NULL, "the overview takes no parameters");
    else if (limits_admit_token (exchange))
        api_call (exchange, "auth.WhoAmI", bytes_of (empty_map, sizeof empty_map), exchange->token, NULL, identified);
}
