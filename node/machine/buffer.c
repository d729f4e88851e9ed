#include "node/machine/buffer.h"

#include <stdlib.h>

#include "schemas/runtime/assert.h"

#define KEPT_BYTES 8192

uint8_t *buffer_reserve (struct buffer *self, size_t len)
{
    if (self->data == NULL || len > self->size - self->len) {
        size_t size = 2 * self->len + len < KEPT_BYTES ? KEPT_BYTES : 2 * self->len + len;
        uint8_t *grown = realloc (self->data, size);
        maitre_assert (grown != NULL);
        self->data = grown;
        self->size = size;
    }
    return self->data + self->len;
}

void buffer_append (struct buffer *self, struct bytes bytes)
{
    if (bytes.len > 0)
        memcpy (buffer_reserve (self, bytes.len), bytes.data, bytes.len);
    self->len += bytes.len;
}

void buffer_clear (struct buffer *self)
{
    if (self->size > KEPT_BYTES)
        buffer_close (self);
    self->len = 0;
}

void buffer_close (struct buffer *self)
{
    free (self->data);
    *self = (struct buffer){0};
}
