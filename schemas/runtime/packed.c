#include "schemas/runtime/packed.h"

#include "schemas/runtime/assert.h"
#include "schemas/runtime/codec_item.h"

static size_t put_part (uint8_t *out, struct bytes part)
{
    maitre_assert (part.len <= UINT32_MAX);
    size_t head = codec_head_write (out, CODEC_ITEM_BYTES, part.len);
    if (part.len > 0)
        memcpy (out + head, part.data, part.len);
    return head + part.len;
}

size_t packed_put (uint8_t *out, struct bytes header, struct bytes body)
{
    size_t len = put_part (out, header);
    return len + put_part (out + len, body);
}

static bool take_part (struct bytes *rest, struct bytes *part)
{
    uint64_t len;
    size_t head = codec_head_read (rest->data, rest->len, CODEC_ITEM_BYTES, &len);
    if (head == 0 || len > rest->len - head)
        return false;
    *part = bytes_of (rest->data + head, len);
    *rest = bytes_of (part->data + len, rest->len - head - len);
    return true;
}

bool packed_take (struct bytes *rest, struct bytes *header, struct bytes *body)
{
    return take_part (rest, header) && take_part (rest, body);
}

bool packed_is_valid (struct bytes frame)
{
    struct bytes header, body;
    for (int i = 0; i < PACKED_CALLS_MAX && packed_take (&frame, &header, &body); i++)
        if (frame.len == 0)
            return true;
    return false;
}
