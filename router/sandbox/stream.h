/* One direction of an unencrypted ZeroMQ connection (ZMTP 3, https://rfc.zeromq.org/spec/37/): bytes in, whole messages out.
 *
 * Pure. Thread safety: no shared state. The bytes come from outside, so nothing here asserts on them.
 */
#ifndef MAITRED_ROUTER_SANDBOX_STREAM_H
#define MAITRED_ROUTER_SANDBOX_STREAM_H

#include "schemas/runtime/bytes.h"

#define STREAM_GREETING_BYTES 64
#define STREAM_CALLS_MAX 32 /* in one message (client/manual/developers/protocol.md) */

/* A queue of bytes. All zero is an empty one. */
struct buffer {
    uint8_t *data;
    size_t start, end, size;
    bool failed; /* there was no memory for something that was added */
};

void buffer_add (struct buffer *buffer, struct bytes bytes);
void buffer_drop (struct buffer *buffer, size_t len);
void buffer_close (struct buffer *buffer);
struct bytes buffer_bytes (const struct buffer *buffer);

/* A call or a reply. */
struct stream_call {
    bool delimited; /* an empty frame comes first, as with a REQ socket */
    struct bytes header, body;
};

struct stream_message {
    struct bytes raw;
    size_t calls_count; /* 0: it is a command, such as a heartbeat, or it is not made of calls */
    struct stream_call calls[STREAM_CALLS_MAX];
};

/* Finds the message at the start of `bytes`, which it points into. False: it is not complete yet. */
bool stream_read (struct bytes bytes, struct stream_message *message);
/* Adds a message with one call or reply. */
void stream_write (struct buffer *buffer, const struct stream_call *call);

#endif
