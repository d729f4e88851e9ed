#include "node/core/machine_memory.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static uint64_t min_u64 (uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

/* Of one group; "max", and what is not there, is no limit. */
static uint64_t read_limit (const char *path)
{
    char text[32] = "";
    FILE *file = fopen (path, "re");
    if (file == NULL)
        return UINT64_MAX;
    bool got = fgets (text, sizeof text, file) != NULL;
    fclose (file);
    char *end;
    errno = 0;
    unsigned long long bytes = strtoull (text, &end, 10);
    return got && end != text && errno == 0 ? bytes : UINT64_MAX;
}

/* The least of a group and those above it: each of them holds for all below. In a container the group may be named as the host
 * sees it; then only its last ancestor, the mount itself, is found. */
static uint64_t least_limit (const char *root, const char *mount, char *group, const char *file)
{
    uint64_t least = UINT64_MAX;
    char path[PATH_MAX];
    for (;;) {
        if (snprintf (path, sizeof path, "%s%s%s/%s", root, mount, group, file) < (int) sizeof path)
            least = min_u64 (least, read_limit (path));
        char *last = strrchr (group, '/');
        if (last == NULL)
            return least;
        *last = '\0';
    }
}

/* A line of /proc/self/cgroup: "0::/path" of version 2, "4:memory:/path" of version 1. */
static uint64_t limit_of_line (const char *root, char *line)
{
    line[strcspn (line, "\n")] = '\0';
    char *controllers = strchr (line, ':'), *group = controllers == NULL ? NULL : strchr (controllers + 1, ':');
    if (group == NULL)
        return UINT64_MAX;
    *group++ = '\0';
    controllers++;
    if (*controllers == '\0')
        return least_limit (root, "/sys/fs/cgroup", group, "memory.max");
    char *rest = NULL;
    for (const char *name = strtok_r (controllers, ",", &rest); name != NULL; name = strtok_r (NULL, ",", &rest)) {
        if (strcmp (name, "memory") == 0)
            return least_limit (root, "/sys/fs/cgroup/memory", group, "memory.limit_in_bytes");
    }
    return UINT64_MAX;
}

uint64_t machine_memory_bytes (const char *root)
{
    long pages = sysconf (_SC_PHYS_PAGES), page_bytes = sysconf (_SC_PAGESIZE);
    uint64_t bytes = pages > 0 && page_bytes > 0 ? (uint64_t) pages * (uint64_t) page_bytes : UINT64_MAX;
    char path[PATH_MAX], line[PATH_MAX];
    if (snprintf (path, sizeof path, "%s/proc/self/cgroup", root) >= (int) sizeof path)
        return bytes;
    FILE *file = fopen (path, "re");
    if (file == NULL)
        return bytes;
    while (fgets (line, sizeof line, file) != NULL)
        bytes = min_u64 (bytes, limit_of_line (root, line));
    fclose (file);
    return bytes;
}
