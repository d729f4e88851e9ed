/* Bytes on the heap that grow at their end.
 *
 * Module: node/machine, pure. A zeroed buffer is empty. A failed allocation fails an assertion.
 */
#ifndef MAITRED_NODE_MACHINE_BUFFER_H
#define MAITRED_NODE_MACHINE_BUFFER_H

#include "schemas/runtime/bytes.h"

struct buffer {
    uint8_t *data;
    size_t len, size;
};

/* Makes room for `len` more bytes and returns where they begin. The caller adds what it writes to self->len. */
uint8_t *buffer_reserve (struct buffer *self, size_t len);

void buffer_append (struct buffer *self, struct bytes bytes);

/* Empties it, and frees its memory unless that is small. */
void buffer_clear (struct buffer *self);

void buffer_close (struct buffer *self);

#endif
