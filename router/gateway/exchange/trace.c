/* What ties a request to others: the caller's W3C trace context, which goes on to the node as it came, and a line in the log
 * for each answer that there was none. */
#include <stdio.h>
#include <string.h>

#include "router/gateway/exchange/gateway.h"
#include "router/program/program_log.h"

#define LINES_A_SECOND 10 /* an outage concerns every request */

/* "00-" trace "-" parent "-" flags, in lower case; all zeros are none. A later version may add to it. */
void trace_take (struct exchange *exchange)
{
    static const char form[] = "hh-hhhhhhhhhhhhhhhhhhhhhhhhhhhhhhhh-hhhhhhhhhhhhhhhh-hh";
    const char *text = exchange_header (exchange, "traceparent");
    size_t len = text != NULL ? strlen (text) : 0;
    if (len < TRACEPARENT_LEN || strncmp (text, "ff", 2) == 0 ||
        (len > TRACEPARENT_LEN && (strncmp (text, "00", 2) == 0 || text[TRACEPARENT_LEN] != '-')))
        return;
    for (size_t i = 0; i < TRACEPARENT_LEN; i++) {
        if (form[i] == 'h' ? strchr ("0123456789abcdef", text[i]) == NULL : text[i] != '-')
            return;
    }
    if (strspn (text + 3, "0") >= 32 || strspn (text + 36, "0") >= 16)
        return;
    memcpy (exchange->traceparent, text, TRACEPARENT_LEN);
}

static bool may_log (struct log_allowance *allowance)
{
    uint64_t now_us = gateway_now_us ();
    if (now_us >= allowance->since_us + 1000000)
        *allowance = (struct log_allowance){.since_us = now_us};
    return allowance->lines++ < LINES_A_SECOND;
}

/* The provider that the request names, itself or through an offer. Zero: none is known. */
static struct id provider_of (const struct exchange *exchange)
{
    const char *named = json_string_value (json_object_get (exchange->input, "provider"));
    struct id id;
    if (named != NULL && id_parse (bytes_text (named), &id) == STATUS_OK)
        return id;
    if (strncmp (exchange->path, "/v1/providers/", strlen ("/v1/providers/")) == 0)
        return exchange->subject;
    const struct kind *kind = kinds_find (exchange->gateway->kinds, &exchange->context.about, 0);
    return kind != NULL ? kind->provider : (struct id){0};
}

static const char *id_or_none (struct id id, char text[ID_TEXT_LEN + 1])
{
    id_format (&id, text);
    return id_is_zero (&id) ? "none" : text;
}

void trace_slow (struct exchange *exchange, uint64_t duration_us)
{
    struct gateway *gateway = exchange->gateway;
    struct slow_request *last = &gateway->counters.last_slow;
    char text[ID_TEXT_LEN + 1], address[VISITOR_TEXT_SIZE];
    size_t index = 0;
    while (index < WEB_ROUTE_COUNT && exchange->route != &web_routes[index])
        index++;
    gateway->counters.slow_requests[index]++;
    *last = (struct slow_request){.route = index, .duration_us = duration_us};
    snprintf (last->provider, sizeof last->provider, "%s", id_or_none (provider_of (exchange), text));
    snprintf (last->caller, sizeof last->caller, "%s", id_or_none (exchange->principal, text));
    if (!may_log (&gateway->slow_log))
        return;
    const char *verb = exchange->route != NULL ? exchange->route->verb : "";
    const char *route = exchange->route != NULL ? exchange->route->path : "another path";
    unsigned duration_ms = (unsigned) (duration_us / 1000), slices = exchange->work.pauses + 1;
    visitor_text (exchange, address);
    const char *object = id_or_none (exchange->subject, text);
    json_t *fields = json_pack ("{s:s, s:s, s:I, s:I, s:s, s:s, s:s, s:s}", "method", verb, "route", route, "ms",
        (json_int_t) duration_ms, "slices", (json_int_t) slices, "provider", last->provider, "caller", last->caller,
        "address", address, "object", object);
    program_log_fields (PROGRAM_LOG_WARN, fields,
        "slow request: %s %s took %u ms and %u slices, provider %s, caller %s at %s, object %s", verb, route,
        duration_ms, slices, last->provider, last->caller, address, object);
}

void trace_failure (struct exchange *exchange, unsigned code, const char *reason)
{
    uint64_t now_us = gateway_now_us ();
    char id[ID_TEXT_LEN + 1] = "none", trace[TRACE_ID_LEN + 1] = "none";
    if (exchange->gone || !may_log (&exchange->gateway->failure_log))
        return;
    if (!id_is_zero (&exchange->request_id))
        id_format (&exchange->request_id, id);
    const char *verb = exchange->route != NULL ? exchange->route->verb : "";
    const char *route = exchange->route != NULL ? exchange->route->path : "a page";
    unsigned duration_ms = (unsigned) ((now_us - exchange->started_us) / 1000);
    if (exchange->traceparent[0] != '\0')
        snprintf (trace, sizeof trace, "%.*s", TRACE_ID_LEN, TRACE_ID (exchange));
    json_t *fields = json_pack ("{s:i, s:s, s:s, s:s, s:I, s:s, s:s}", "status", (int) code, "reason", reason, "method",
        verb, "route", route, "ms", (json_int_t) duration_ms, "request_id", id, "trace_id", trace);
    program_log_fields (PROGRAM_LOG_WARN, fields, "%u %s: %s %s after %u ms, request %s, trace %s", code, reason, verb,
        route, duration_ms, id, trace);
}

void trace_oidc_failure (struct exchange *exchange, const char *reason, const char *message)
{
    if (may_log (&exchange->gateway->oidc_log))
        program_log_fields (PROGRAM_LOG_WARN, json_pack ("{s:s}", "reason", reason),
            "an OpenID Connect login failed with %s: %s", reason, message);
}
