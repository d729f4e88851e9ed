/* The cluster's refusals in the terms of the HTTP API. The cluster names fields and calls as the binary protocol does,
 * and the texts of released cluster versions are frozen, so the gateway translates them.
 *
 * Module: router/gateway/exchange. Thread safety: calls share nothing.
 */
#ifndef MAITRED_ROUTER_GATEWAY_PROBLEM_TEXT_H
#define MAITRED_ROUTER_GATEWAY_PROBLEM_TEXT_H

#include "schemas/generated/web.h"

#define PROBLEM_FIELD_SIZE 256
#define PROBLEM_DETAIL_SIZE 800

/* The name under which the caller of this route sends a field: "items[0].first" becomes "items[0].from", and
 * "queries[0].count" in a query string becomes "to". Returns the field, or NULL if the request has none at this path,
 * which is then copied unchanged. */
const struct web_field *problem_text_field (
    const struct web_route *route, const char *path, char out[PROBLEM_FIELD_SIZE]);

/* The message with nights, hours and slots in place of buckets, and routes in place of calls and commands. */
void problem_text_detail (const char *message, char out[PROBLEM_DETAIL_SIZE]);

#endif
