/* A request of the API: its route, its session, the call to the cluster and the response. */
#ifndef MAITRED_ROUTER_GATEWAY_API_API_H
#define MAITRED_ROUTER_GATEWAY_API_API_H

#include "router/gateway/exchange/gateway.h"
#include "schemas/formats/picture.h"

/* ---- route.c */

/* Finds the route of verb and path, and says so if there is none. The path's fields go into exchange->input. */
bool route_find (struct exchange *exchange);
/* Answers a request whose path takes only the `allowed` verbs. */
void route_refuse_verb (struct exchange *exchange, const char *allowed);
/* Adds query, body and headers to exchange->input; answers what is wrong. */
bool route_input (struct exchange *exchange);

/* ---- api.c */

/* Whether the path belongs to the API. */
bool api_owns (const char *path);
void api_begin (struct exchange *exchange);
/* Who calls is known now: goes on. */
void api_go_on (struct exchange *exchange);
/* Looks up the offers that context->wanted names, and goes on after that. */
void api_look_up (struct exchange *exchange);
/* Starts a call for the exchange; answers it when that fails. request_id may be NULL. */
bool api_call (struct exchange *exchange, const char *method, struct bytes body, const char *token,
    const struct id *request_id, maitre_reply_fn *answer);
/* The same call once more. */
void api_again (struct exchange *exchange);
/* Goes on with the bookings and orders whose turn has come in gateway->queue. */
void api_admit_queued (struct gateway *gateway);

/* ---- ids.c */

/* Fills in the id that the route makes. */
void ids_make (struct exchange *exchange, void *request);

/* ---- reply.c */

/* Answers with what the cluster said, or has offers looked up first. */
void show_reply (struct exchange *exchange, const struct maitre_reply *reply);
/* Answers that the caller has the present answer: the one with exchange->watch.tag. */
void show_unchanged (struct exchange *exchange);

/* ---- update.c */

/* Drops the read-only fields of a PUT, and turns the nulls of a PATCH into the field `clear`. */
void update_input (struct exchange *exchange);

/* ---- paging.c */

/* Translates page_size and page_token for a call that does not have them. False: the request was refused. */
bool paging_input (struct exchange *exchange);
/* Adds the token of the next page to the response of such a call. */
void paging_output (const struct exchange *exchange, json_t *body);

/* ---- related.c */

/* Takes `expand` and the Prefer header. False: the request was refused. */
bool related_input (struct exchange *exchange);
bool related_expands (const struct exchange *exchange);
/* Call it right after the write was started: asks at once for the booking, order or payment that it creates. This
 * overwrites the gateway's room. */
void related_read_early (struct exchange *exchange, const void *request);
/* Adds the whole object and the expansions. False: the response is an error, or has to wait for reads that were started
 * here or for the offers in context.wanted. If `text` is not NULL, it may get the response in place of the body. */
bool related_output (struct exchange *exchange, json_t *body, struct writer *text);
/* Call it when a read has failed. True: the read was only for additions to a successful write, which are now left out. */
bool related_give_up (struct exchange *exchange);

/* ---- photos.c */

/* Whether the body is a picture, which has its own size limit. This is known before the route is. */
bool photos_is_upload (const struct exchange *exchange);
void photos_refuse (struct exchange *exchange, enum picture_verdict verdict);
void photos_refuse_busy (struct exchange *exchange);
/* Checks the body of an upload, removes its metadata and adds its size to exchange->input. False: it was refused. */
bool photos_take_file (struct exchange *exchange);
/* True: the reply begins an upload or a download, which is answered or under way. */
bool photos_answered (struct exchange *exchange, const struct maitre_reply *reply);

/* ---- imports.c */

/* False if there is no descriptor for gateway->imports_fd. */
bool imports_init (struct gateway *gateway);
/* Stops the imports that are under way, and answers them. */
void imports_close (struct gateway *gateway);
/* Whether the request is an import, whose body has its own size limit. */
bool imports_owns (const struct exchange *exchange);
/* In place of route_find. */
bool imports_route (struct exchange *exchange);
/* The caller is known: checks their rights, then starts the import. */
void imports_go_on (struct exchange *exchange);
/* Answers the imports that have ended. */
void imports_collect (struct gateway *gateway);

/* ---- cluster_overview.c: like the three functions for imports */

bool cluster_overview_owns (const struct exchange *exchange);
bool cluster_overview_route (struct exchange *exchange);
void cluster_overview_go_on (struct exchange *exchange);

/* ---- collect.c */

/* False: the request was refused. */
bool collect_input (struct exchange *exchange);
/* Puts the rows of the earlier pages into the body of the last one. False: the response is an error, or this is not the
 * last page and exchange->collected.goes_on is set. */
bool collect_output (struct exchange *exchange, json_t *body, size_t reply_bytes);

/* ---- print.c */

/* Answers with an invoice, or a list of them, as a page for printing or as UBL. */
void print_answer (struct exchange *exchange, json_t *body);

/* ---- ics.c */

/* Answers with a calendar's export, or with a reservation whose offers and providers are expanded, as iCalendar. */
void ics_answer (struct exchange *exchange, const json_t *body);

/* ---- csv.c */

void csv_answer (struct exchange *exchange, const json_t *rows);

/* ---- session.c */

/* Whose request it is: exchange->token and ->principal. False: it was answered, or api_go_on follows. */
bool session_open (struct exchange *exchange);
/* Whether the request has a token or the site's cookie, valid or not. */
bool session_has_credentials (const struct exchange *exchange);
/* /v1/session: the site's cookie. True: it was that, and is answered or under way. */
bool session_route (struct exchange *exchange);
/* Adds the cookie when it has changed. */
void session_finish (struct exchange *exchange);
/* Reads the cookie without refreshing it. False after refusing a page of another site. */
bool session_open_cookie (struct exchange *exchange);
/* As the cookie says, unverified; "" without one. */
const char *session_login (const struct exchange *exchange);
/* Answers with the outcome of a login, whose tokens go into the cookie. */
void session_begin (struct exchange *exchange, const struct maitre_reply *reply);
void session_tell (struct exchange *exchange);

/* ---- session_oidc.c */

/* Like session_route. */
bool session_oidc_route (struct exchange *exchange);
/* Goes on with the requests that the provider has answered. Call it after imports_collect. */
void session_oidc_collect (struct gateway *gateway);
/* Call it before imports_close. */
void session_oidc_close (struct gateway *gateway);

/* ---- watch.c */

/* What an exchange asks, and what it is answered. */
void watch_asks (struct exchange *exchange, struct bytes request);
void watch_hears (struct exchange *exchange, const struct maitre_reply *reply);
/* The answer is the one that the caller has: true when it will be looked for again, and there is no answer yet. */
bool watch_waits (struct exchange *exchange);
/* Looks again where it is time; returns when the next time is. */
uint64_t watch_tick (struct gateway *gateway, uint64_t now_us);

/* ---- events.c */

/* Prepares a request for events. True: it is for the cluster feed, and is answered or under way. */
bool events_input (struct exchange *exchange);
/* True: the reply is the first page of a stream, or the call is being repeated. */
bool events_show (struct exchange *exchange, const struct maitre_reply *reply);
/* Goes on with the page of exchange->stream, after its offers were looked up. */
void events_continue (struct exchange *exchange);
/* Ends all streams: their browsers go elsewhere. */
void events_drain (struct gateway *gateway);

#endif
