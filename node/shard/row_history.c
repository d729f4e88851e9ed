#include "node/shard/row_history.h"

#include <stdlib.h>

#include "schemas/runtime/assert.h"

/* A position between two versions. */
struct position {
    struct row_version *before;
    struct row_version **links[ROW_HISTORY_LEVELS]; /* at each level, the link that crosses it */
};

/* The position after all lower keys, and after this key's versions up to `index`. Without a key: the end. */
static struct position seek (struct row_history *self, const struct bytes *key, uint64_t index)
{
    struct position position = {0};
    struct row_version **next = self->first;
    for (size_t level = ROW_HISTORY_LEVELS; level-- > 0;) {
        while (next[level] != NULL) {
            int order = key != NULL ? bytes_compare (next[level]->key, *key) : -1;
            if (order > 0 || (order == 0 && next[level]->index > index))
                break;
            position.before = next[level];
            next = position.before->next;
        }
        position.links[level] = &next[level];
    }
    return position;
}

/* Each level has about a quarter of the versions of the one below. */
static size_t draw_levels (struct row_history *self)
{
    size_t levels = 1 + (size_t) __builtin_clzll (++self->added * UINT64_C (0x9e3779b97f4a7c15) | 1) / 2;
    return levels < ROW_HISTORY_LEVELS ? levels : ROW_HISTORY_LEVELS;
}

static size_t size_of (const struct row_version *version)
{
    return (size_t) (version->value.data - (const uint8_t *) version) + version->value.len;
}

void row_history_add (struct row_history *self, struct state *state, struct bytes key, uint64_t index)
{
    maitre_assert (index > 0);
    maitre_assert (self->newest == NULL || self->newest->index <= index);
    struct bytes value;
    bool existed = state_get (state, key, &value);
    size_t levels = draw_levels (self), value_len = existed ? value.len : 0;
    struct row_version *version =
        malloc (sizeof *version + levels * sizeof (struct row_version *) + key.len + value_len);
    maitre_assert (version != NULL);
    uint8_t *data = (uint8_t *) (version->next + levels);
    *version = (struct row_version){.index = index,
        .key = bytes_of (memcpy (data, key.data, key.len), key.len),
        .value = bytes_of (data + key.len, value_len),
        .existed = existed};
    if (value_len > 0)
        memcpy (data + key.len, value.data, value_len);
    struct position position = seek (self, &key, index);
    for (size_t level = 0; level < levels; level++) {
        version->next[level] = *position.links[level];
        *position.links[level] = version;
    }
    *(self->newest != NULL ? &self->newest->newer : &self->oldest) = version;
    self->newest = version;
    self->bytes += size_of (version);
}

const struct row_version *row_history_at (struct row_history *self, struct bytes key, uint64_t index)
{
    if (self->newest == NULL || self->newest->index <= index)
        return NULL;
    const struct row_version *version = *seek (self, &key, index).links[0];
    return version != NULL && bytes_equal (version->key, key) ? version : NULL;
}

const struct row_version *row_history_first (struct row_history *self, struct bytes from, struct bytes to, bool reverse)
{
    const struct row_version *version =
        reverse ? seek (self, to.len > 0 ? &to : NULL, 0).before : *seek (self, &from, 0).links[0];
    if (version == NULL || bytes_compare (version->key, from) < 0)
        return NULL;
    return to.len == 0 || bytes_compare (version->key, to) < 0 ? version : NULL;
}

void row_history_drop (struct row_history *self, uint64_t index, size_t most)
{
    for (; most > 0 && self->oldest != NULL && self->oldest->index <= index; most--) {
        struct row_version *version = self->oldest;
        struct position position = seek (self, &version->key, 0);
        maitre_assert (*position.links[0] == version);
        for (size_t level = 0; level < ROW_HISTORY_LEVELS && *position.links[level] == version; level++)
            *position.links[level] = version->next[level];
        self->oldest = version->newer;
        self->bytes -= size_of (version);
        free (version);
    }
    if (self->oldest == NULL)
        self->newest = NULL;
}
