#include "router/sandbox/stream.h"
#include "schemas/runtime/packed.h"

#include <stdlib.h>
#include <string.h>

#define FLAG_MORE 1U
#define FLAG_LONG 2U
#define FLAG_COMMAND 4U
#define FRAMES_MAX (2 * STREAM_CALLS_MAX + 1)

void buffer_add (struct buffer *buffer, struct bytes bytes)
{
    if (bytes.len == 0 || buffer->failed)
        return;
    if (buffer->size - buffer->end < bytes.len) {
        struct bytes kept = buffer_bytes (buffer);
        size_t size = 2 * (kept.len + bytes.len);
        uint8_t *data = malloc (size);
        buffer->failed = data == NULL;
        if (data == NULL)
            return;
        if (kept.len > 0)
            memcpy (data, kept.data, kept.len);
        free (buffer->data);
        *buffer = (struct buffer){.data = data, .end = kept.len, .size = size};
    }
    memcpy (buffer->data + buffer->end, bytes.data, bytes.len);
    buffer->end += bytes.len;
}

void buffer_drop (struct buffer *buffer, size_t len)
{
    buffer->start += len;
    if (buffer->start == buffer->end)
        buffer->start = buffer->end = 0;
}

void buffer_close (struct buffer *buffer)
{
    free (buffer->data);
    *buffer = (struct buffer){0};
}

struct bytes buffer_bytes (const struct buffer *buffer)
{
    return buffer->data != NULL ? bytes_of (buffer->data + buffer->start, buffer->end - buffer->start)
                                : bytes_of (NULL, 0);
}

static bool read_frame (struct bytes bytes, size_t *at, unsigned *flags, struct bytes *frame)
{
    size_t left = bytes.len - *at;
    if (left == 0)
        return false;
    const uint8_t *head = bytes.data + *at;
    size_t head_len = (head[0] & FLAG_LONG) != 0 ? 9 : 2;
    if (left < head_len)
        return false;
    uint64_t len = head_len == 9 ? bytes_get_u64 (head + 1) : head[1];
    if (len > left - head_len)
        return false;
    *flags = head[0];
    *frame = bytes_of (head + head_len, (size_t) len);
    *at += head_len + (size_t) len;
    return true;
}

bool stream_read (struct bytes bytes, struct stream_message *message)
{
    struct bytes frames[FRAMES_MAX] = {{0}};
    size_t at = 0, count = 0;
    bool command = false;
    for (unsigned flags = FLAG_MORE; (flags & FLAG_MORE) != 0; count++) {
        if (!read_frame (bytes, &at, &flags, &frames[count < FRAMES_MAX ? count : 0]))
            return false;
        command = command || (flags & FLAG_COMMAND) != 0;
    }
    size_t first = frames[0].len == 0;
    message->raw = bytes_of (bytes.data, at);
    message->calls_count = command || count > FRAMES_MAX || (count - first) % 2 != 0 ? 0 : (count - first) / 2;
    for (size_t i = 0; i < message->calls_count; i++)
        message->calls[i] = (struct stream_call){first == 1, frames[first + 2 * i], frames[first + 2 * i + 1]};
    if (!command && count == 1 && packed_is_valid (frames[0]))
        for (struct stream_call call = {0}; packed_take (&frames[0], &call.header, &call.body);)
            message->calls[message->calls_count++] = call;
    return true;
}

static void write_frame (struct buffer *buffer, unsigned flags, struct bytes frame)
{
    uint8_t head[9] = {(uint8_t) flags, (uint8_t) frame.len};
    if (frame.len > UINT8_MAX) {
        head[0] |= FLAG_LONG;
        bytes_put_u64 (head + 1, frame.len);
    }
    buffer_add (buffer, bytes_of (head, frame.len > UINT8_MAX ? 9 : 2));
    buffer_add (buffer, frame);
}

void stream_write (struct buffer *buffer, const struct stream_call *call)
{
    if (call->delimited)
        write_frame (buffer, FLAG_MORE, bytes_of (NULL, 0));
    write_frame (buffer, FLAG_MORE, call->header);
    write_frame (buffer, 0, call->body);
}
