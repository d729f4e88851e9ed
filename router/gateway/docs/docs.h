/* Serves the description of the API: openapi.json and /docs. */
#ifndef MAITRED_ROUTER_GATEWAY_DOCS_DOCS_H
#define MAITRED_ROUTER_GATEWAY_DOCS_DOCS_H

#include "router/gateway/exchange/gateway.h"

/* "reservations/{id}" of "/v1/reservations/{id}": what the documents sort by. */
static inline const char *route_part (const struct web_route *route)
{
    return strchr (route->path + 1, '/') + 1;
}

void openapi_answer (struct exchange *exchange);
/* False: the path is not one of /docs, and nothing was answered. */
bool docs_answer (struct exchange *exchange);

/* Makes gateway->openapi and gateway->docs, which the caller frees. False without memory. */
bool docs_prepare (struct gateway *gateway);

#endif
