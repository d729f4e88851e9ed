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

void trace_failure (struct exchange *exchange, unsigned code, const char *reason)
{
    struct gateway *gateway = exchange->gateway;
    uint64_t now_us = gateway_now_us ();
    char id[ID_TEXT_LEN + 1] = "none", trace[TRACE_ID_LEN + 1] = "none";
    if (now_us >= gateway->failure_us + 1000000) {
        gateway->failure_us = now_us;
        gateway->failures = 0;
    }
    if (gateway->failures++ >= LINES_A_SECOND)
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
