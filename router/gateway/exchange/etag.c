#include "router/gateway/exchange/etag.h"

#include <stdlib.h>
#include <string.h>

/* What follows the name of a content coding, if one is appended here. */
static const char *skip_coding (const char *at)
{
    return *at == '-' ? at + strspn (at, "-abcdefghijklmnopqrstuvwxyz") : at;
}

bool etag_is_listed (const char *header, const char *tag)
{
    const char *quoted = strchr (tag, '"');
    if (header == NULL || quoted == NULL)
        return false;
    size_t len = strlen (quoted) - 1;
    for (const char *at = header; (at = strchr (at, '"')) != NULL; at++)
        if (strncmp (at, quoted, len) == 0 && *skip_coding (at + len) == '"')
            return true;
    return false;
}

/* RFC 9110 lets no weak tag match, but a version means the same in every encoding. */
uint64_t etag_version (const char *header)
{
    const char *quoted = header + (strncmp (header, "W/", 2) == 0 ? 2 : 0);
    char *end;
    if (quoted[0] != '"')
        return 0;
    uint64_t version = strtoull (quoted + 1, &end, 10);
    return strcmp (skip_coding (end), "\"") == 0 ? version : 0;
}
