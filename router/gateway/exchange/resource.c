#include "router/gateway/exchange/resource.h"

#include <stdio.h>
#include <string.h>

#include "router/gateway/json/fields.h"
#include "schemas/generated/methods.h"

enum resource_paging resource_paging (const struct web_route *route)
{
    switch (route->method) {
    case METHOD_NUMBER_AVAIL_LIST_FREE:
        return RESOURCE_PAGING_FREE;
    case METHOD_NUMBER_MESSAGE_READ:
        return RESOURCE_PAGING_MESSAGES;
    case METHOD_NUMBER_CATALOG_LIST_MEMBERS:
    case METHOD_NUMBER_CATALOG_LIST_MISSING_MEMBERS:
        return RESOURCE_PAGING_MEMBERS;
    default:
        return RESOURCE_PAGING_NONE;
    }
}

bool resource_is_report (const struct web_route *route)
{
    return strncmp (method_by_number (route->method)->name, "report.", strlen ("report.")) == 0;
}

bool resource_prints (const struct web_route *route)
{
    return route->method == METHOD_NUMBER_INVOICE_GET || route->method == METHOD_NUMBER_INVOICE_LIST;
}

bool resource_has_ics (const struct web_route *route)
{
    return route->method == METHOD_NUMBER_RESERVE_GET || route->method == METHOD_NUMBER_CALENDAR_EXPORT;
}

const struct web_route *resource_getter (const char *path)
{
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++)
        if (strcmp (web_routes[i].verb, "GET") == 0 && strcmp (web_routes[i].path, path) == 0)
            return &web_routes[i];
    return NULL;
}

const struct web_type *resource_type (const struct web_route *getter)
{
    uint32_t index;
    const struct codec_field *field = fields_find (getter->reply->codec, getter->result, &index);
    return field != NULL && !field->array ? getter->reply->fields[index].type : getter->reply;
}

static const struct web_route *find_written (const struct web_route *route)
{
    char path[80];
    size_t prefix = strlen ("/v1/");
    if (method_by_number (route->method)->class != METHOD_WRITE ||
        fields_named (resource_type (route), "id") == UINT32_MAX ||
        fields_named (resource_type (route), "version") == UINT32_MAX)
        return NULL;
    snprintf (path, sizeof path, "%.*s/{id}", (int) (prefix + strcspn (route->path + prefix, "/")), route->path);
    const struct web_route *getter = resource_getter (path);
    return getter != NULL && getter->result[0] != '\0' ? getter : NULL;
}

/* The answer is remembered, because every write asks, and finding it compares the paths of all routes. */
const struct web_route *resource_written (const struct web_route *route)
{
    static thread_local const struct web_route *asked, *getter;
    if (route != asked)
        getter = find_written (route);
    asked = route;
    return getter;
}

bool resource_is_offer (const struct codec_field *field, const struct web_field *web)
{
    return field->kind == CODEC_ID && (strcmp (web->name, "offer") == 0 || strcmp (web->name, "offers") == 0);
}

bool resource_is_provider (const struct codec_field *field, const struct web_field *web)
{
    return field->kind == CODEC_ID && (strcmp (web->name, "provider") == 0 || strcmp (web->name, "providers") == 0);
}

/* Whether the type, or only its field of this name, refers to an offer or a provider. */
static bool refers (const struct web_type *type, const char *only)
{
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        const struct codec_field *field = &type->codec->fields[i];
        const struct web_field *web = &type->fields[i];
        if (only[0] != '\0' && strcmp (field->name, only) != 0)
            continue;
        if (resource_is_offer (field, web) || resource_is_provider (field, web) ||
            (web->type != NULL && refers (web->type, "")))
            return true;
    }
    return false;
}

bool resource_expands (const struct web_route *route)
{
    const struct web_route *getter = resource_written (route), *shown = getter != NULL ? getter : route;
    if (strncmp (method_by_number (route->method)->name, "events.", strlen ("events.")) == 0)
        return false; /* the response may be a stream */
    return !resource_is_report (route) && refers (shown->reply, shown->result);
}
