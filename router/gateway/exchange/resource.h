/* Which of the API's conventions apply to a route. The code that serves a route and the code that describes it both
 * ask here.
 *
 * Module: router/gateway/exchange. Thread safety: reads only the immutable route table.
 */
#ifndef MAITRED_ROUTER_GATEWAY_RESOURCE_H
#define MAITRED_ROUTER_GATEWAY_RESOURCE_H

#include "schemas/generated/web.h"

/* How the gateway gives page_size and page_token to a list whose call does not have them. */
enum resource_paging {
    RESOURCE_PAGING_NONE,     /* the call has them, or it is not a list */
    RESOURCE_PAGING_FREE,     /* by limit, from and next */
    RESOURCE_PAGING_MESSAGES, /* by limit, after and before */
    RESOURCE_PAGING_MEMBERS,  /* the call returns all rows, and the gateway selects a page of them */
};

enum resource_paging resource_paging (const struct web_route *route);

/* True for a report, whose pages the gateway joins into one response. */
bool resource_is_report (const struct web_route *route);

/* True if the route is also served as a page for printing, at its path with ".html" appended. */
bool resource_prints (const struct web_route *route);

/* True if the route is also served as an iCalendar file, at its path with ".ics" appended. */
bool resource_has_ics (const struct web_route *route);

/* The route that gets the object at this path, or NULL. */
const struct web_route *resource_getter (const char *path);

/* The type of the object that such a route returns. */
const struct web_type *resource_type (const struct web_route *getter);

/* For a write that answers with an object's id and version: the route that gets this object. Otherwise NULL. */
const struct web_route *resource_written (const struct web_route *route);

/* Whether the field holds the ids of offers, or of providers, other than the object's own id. */
bool resource_is_offer (const struct codec_field *field, const struct web_field *web);
bool resource_is_provider (const struct codec_field *field, const struct web_field *web);

/* Whether the route's response can refer to offers or providers, and so takes the parameter `expand`. */
bool resource_expands (const struct web_route *route);

#endif
