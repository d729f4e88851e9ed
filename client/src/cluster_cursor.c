#include "client/src/cluster_cursor.h"

#include <stdlib.h>
#include <string.h>

#include "schemas/runtime/checksum.h"

#define PREFIX 'c'
#define DIGIT_BITS 5
#define CONTINUES (1u << DIGIT_BITS)
#define NUMBER_LEN_MAX 13

static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

static char *write_number (char *at, uint64_t number)
{
    for (; number >= CONTINUES; number >>= DIGIT_BITS)
        *at++ = digits[CONTINUES + number % CONTINUES];
    *at++ = digits[number];
    return at;
}

static bool read_number (const char **at, uint64_t *number)
{
    *number = 0;
    for (unsigned shift = 0; shift < 64 && **at != '\0'; shift += DIGIT_BITS) {
        const char *found = strchr (digits, *(*at)++);
        if (found == NULL)
            return false;
        uint64_t digit = (uint64_t) (found - digits);
        *number |= digit % CONTINUES << shift;
        if (digit < CONTINUES)
            return true;
    }
    return false;
}

static uint32_t sum_of (const char *text, const char *end)
{
    return (uint32_t) checksum64 (0, bytes_of (text, (size_t) (end - text)));
}

char *cluster_cursor_write (const struct cluster_cursor *cursor)
{
    char *text = malloc (((size_t) cursor->shard_count + 3) * NUMBER_LEN_MAX + 2), *at = text;
    if (text == NULL)
        return NULL;
    *at++ = PREFIX;
    at = write_number (at, cursor->cluster);
    at = write_number (at, cursor->shard_count);
    for (uint32_t i = 0; i < cursor->shard_count; i++)
        at = write_number (at, cursor->next[i]);
    at = write_number (at, sum_of (text, at));
    *at++ = '\0';
    char *fitted = realloc (text, (size_t) (at - text));
    return fitted != NULL ? fitted : text;
}

bool cluster_cursor_read (const char *text, struct cluster_cursor *cursor)
{
    const char *at = text;
    uint64_t count, sum;
    *cursor = (struct cluster_cursor){0};
    if (*at++ != PREFIX || !read_number (&at, &cursor->cluster) || !read_number (&at, &count) || count == 0 ||
        count > CLUSTER_CURSOR_SHARDS_MAX)
        return false;
    cursor->shard_count = (uint32_t) count;
    cursor->next = calloc (count, sizeof *cursor->next);
    if (cursor->next == NULL)
        return false;
    for (uint32_t i = 0; i < count; i++)
        if (!read_number (&at, &cursor->next[i]) || cursor->next[i] == 0)
            return false;
    uint32_t expected = sum_of (text, at);
    return read_number (&at, &sum) && sum == expected && *at == '\0';
}
