/* Made by maitred_codegen from all CDDL files. Do not edit: change those files, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_WEB_H
#define MAITRED_SCHEMAS_GENERATED_WEB_H

#include "schemas/runtime/web.h"

#define WEB_ROUTE_COUNT 220
extern const struct web_route web_routes[WEB_ROUTE_COUNT];

/* The body of what was refused. */
extern const struct web_type *const web_refusal;

/* Computed by the gateway. */
extern const struct web_type *const web_cluster_overview;

#endif
