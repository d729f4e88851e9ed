/* The HTTP server: connections, static files and the health and metrics endpoints. */
#ifndef MAITRED_ROUTER_GATEWAY_SERVER_SERVER_H
#define MAITRED_ROUTER_GATEWAY_SERVER_SERVER_H

#include "router/gateway/exchange/gateway.h"

/* ---- http.c */

enum status http_open (struct gateway *gateway, const char **why) WARN_UNUSED;
void http_close (struct gateway *gateway);
/* Ends connections that take too long to say what they want. */
void http_sweep (struct gateway *gateway, uint64_t now_us);

/* ---- site.c */

/* The folder that was installed with this program; NULL: none. */
const char *site_installed (void);
void site_answer (struct exchange *exchange);

/* ---- metrics.c: /livez, /readyz, /metrics. False: none of them. */

bool metrics_answer (struct exchange *exchange);

#endif
