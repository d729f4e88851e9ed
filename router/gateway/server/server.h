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

/* Scripts, styles and data from here alone, and nothing inline. The sites that may frame the page follow it. */
#define SITE_POLICY                                                                                                    \
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src "     \
    "'self'; manifest-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors "

/* The folder that was installed with this program; NULL: none. */
const char *site_installed (void);
void site_answer (struct exchange *exchange);

/* ---- site_page.c */

/* Answers with the site's index.html, at once or after reading the business that the path names. Copies `index`.
 * False: it has no page marker, and nothing was answered. */
bool site_page_answer (struct exchange *exchange, const char *index);

/* ---- metrics.c: /livez, /readyz, /metrics. False: none of them. */

bool metrics_answer (struct exchange *exchange);
/* Starts the listener of --metrics, if there is one. Returns NULL, or the reason why not in words that follow the option. */
const char *metrics_open (struct gateway *gateway);
void metrics_close (struct gateway *gateway);
/* Gives that listener a fresh page, a few times a second. */
void metrics_publish (struct gateway *gateway, uint64_t now_us);
/* Adds an answered API request to the latency histograms. */
void metrics_count_duration (const struct exchange *exchange);
/* Call it when the response is ready. */
void metrics_count_slow (struct exchange *exchange);

#endif
