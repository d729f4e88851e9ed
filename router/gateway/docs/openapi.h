/* The contract as OpenAPI 3.1, made of the table of schemas/generated/web.h.
 *
 * Room: router/gateway/docs (jansson). Thread safety: no shared state.
 */
#ifndef MAITRED_ROUTER_GATEWAY_OPENAPI_H
#define MAITRED_ROUTER_GATEWAY_OPENAPI_H

#include <jansson.h>

#include "schemas/runtime/web.h"

/* NULL: no memory. */
json_t *openapi_document (void);

/* JSON Schema of one field. */
json_t *openapi_field (const struct codec_field *field, const struct web_field *web);

/* responses.c: adds the route's responses to its operation. Takes over the schema of a successful response. */
void responses_add (json_t *operation, const struct web_route *route, json_t *schema);
/* The same for a route that the gateway serves itself. */
void responses_add_plain (json_t *operation, json_t *schema);
/* Adds the shared responses and headers, the CSV routes and the webhooks, and returns the document. */
json_t *responses_complete (json_t *document);

/* examples.c: writes an example into each parameter and the body of an operation, where the route has one. */
void examples_add (const char *route, json_t *operation);

/* Adds what the gateway itself does for a route, such as `expand`, to the finished description. */
void openapi_add_conventions (json_t *document);

/* Adds the routes and the report of api/imports.c to a description that has its shared responses. */
void openapi_add_imports (json_t *document);

/* Replaces the JSON bodies in the operation of a route that takes or returns a picture file. */
void openapi_describe_photos (json_t *operation, const struct web_route *route);

#endif
