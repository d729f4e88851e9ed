#include "router/gateway/server/uploads.h"

#include <stdlib.h>

#include "router/gateway/api/api.h"

#define UPLOAD_BYTES_MAX ((size_t) 128 << 20)

struct upload_sender {
    struct upload_sender *next;
    struct id address;
    size_t bytes;
    struct exchange *uploads; /* the newest is first */
};

/* False if there is no memory. */
static bool join_sender (struct exchange *exchange)
{
    struct id address = visitor_address (exchange);
    struct upload_sender **at = &exchange->gateway->upload_senders;
    while (*at != NULL && !id_equal (&(*at)->address, &address))
        at = &(*at)->next;
    if (*at == NULL)
        *at = calloc (1, sizeof **at);
    struct upload_sender *sender = *at;
    if (sender == NULL)
        return false;
    sender->address = address;
    exchange->upload.sender = sender;
    exchange->upload.next = sender->uploads;
    sender->uploads = exchange;
    return true;
}

void uploads_received (struct exchange *exchange)
{
    struct upload_sender *sender = exchange->upload.sender;
    if (sender == NULL)
        return;
    struct exchange **upload = &sender->uploads;
    while (*upload != exchange)
        upload = &(*upload)->upload.next;
    *upload = exchange->upload.next;
    exchange->upload.sender = NULL;
    sender->bytes -= exchange->upload.bytes;
    if (sender->uploads != NULL)
        return;
    struct upload_sender **at = &exchange->gateway->upload_senders;
    while (*at != sender)
        at = &(*at)->next;
    *at = sender->next;
    free (sender);
}

void uploads_release (struct exchange *exchange)
{
    uploads_received (exchange);
    if (exchange->upload.bytes == 0)
        return;
    exchange->gateway->upload_bytes -= exchange->upload.bytes;
    exchange->upload.bytes = 0;
    free (exchange->body);
    exchange->body = NULL;
    exchange->body_len = 0;
}

/* The newest upload of the address that holds the most: its older ones are nearer to their end. */
static struct exchange *upload_to_refuse (const struct exchange *exchange)
{
    const struct upload_sender *largest = exchange->upload.sender;
    for (const struct upload_sender *other = exchange->gateway->upload_senders; other != NULL; other = other->next)
        if (other->bytes > largest->bytes)
            largest = other;
    return largest->uploads;
}

bool uploads_reserve (struct exchange *exchange, size_t len)
{
    struct gateway *gateway = exchange->gateway;
    if (!session_has_credentials (exchange)) {
        problem_answer (exchange, MHD_HTTP_UNAUTHORIZED, "NO_TOKEN", NULL, "an upload needs a token; log in first");
        return false;
    }
    if (exchange->upload.sender == NULL && !join_sender (exchange)) {
        photos_refuse_busy (exchange);
        return false;
    }
    while (gateway->upload_bytes + len > UPLOAD_BYTES_MAX) {
        struct exchange *refused = upload_to_refuse (exchange);
        photos_refuse_busy (refused);
        uploads_release (refused);
        if (refused == exchange)
            return false;
    }
    exchange->upload.bytes += len;
    exchange->upload.sender->bytes += len;
    gateway->upload_bytes += len;
    return true;
}
