/* The flight recorder: the last calls of a handle, for the day when something went wrong and nobody was watching. */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "client/src/client.h"
#include "schemas/generated/reserve.h"
#include "schemas/runtime/checksum.h"

/* Words that stand in JSON without escapes. */
static void plain (char *out, size_t size, const char *text)
{
    client_text (out, size, bytes_text (text));
    for (; *out != '\0'; out++)
        if (*out == '"' || *out == '\\')
            *out = '?';
}

enum status client_trace_open (struct maitre *client, struct maitre_error *error)
{
    const char *path = secure_getenv ("MAITRE_TRACE_FILE");
    if (path == NULL || path[0] == '\0')
        return STATUS_OK;
    client->trace_fd = open (path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | O_NONBLOCK | O_NOCTTY, 0600);
    client->trace_starts = secure_getenv ("MAITRE_TRACE_STARTS") != NULL;
    if (client->trace_fd >= 0)
        return STATUS_OK;
    return client_error (error, STATUS_INVALID_ARGUMENT, "BAD_OPTIONS",
        "cannot append to the file that MAITRE_TRACE_FILE names: %s; correct or unset the variable", strerror (errno));
}

void client_trace_close (struct maitre *client)
{
    if (client->trace_fd >= 0)
        close (client->trace_fd);
}

/* The id of the user or API key, with which a token's claims begin (schemas/token.cddl); "" for any other token. */
static void principal_of (const struct client_token *token, char text[MAITRE_ID_TEXT_SIZE])
{
    static const char head[] = "v4.public.";
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    enum { ID_AT = 3, DIGITS = 26 }; /* after the head of the map, the key 1 and the head of 16 bytes */
    uint8_t claims[DIGITS * 6 / 8] = {0};
    uint32_t bits = 0, bit_count = 0, len = 0;
    text[0] = '\0';
    if (token == NULL || token->len < sizeof head - 1 + DIGITS || memcmp (token->text, head, sizeof head - 1) != 0)
        return;
    for (size_t i = 0; i < DIGITS; i++) {
        const char *digit = memchr (digits, token->text[sizeof head - 1 + i], sizeof digits - 1);
        if (digit == NULL)
            return;
        bits = (bits & 0xff) << 6 | (uint32_t) (digit - digits);
        bit_count += 6;
        if (bit_count >= 8) {
            bit_count -= 8;
            claims[len++] = (uint8_t) (bits >> bit_count);
        }
    }
    struct maitre_id id;
    memcpy (id.b, claims + ID_AT, sizeof id.b);
    if (claims[1] == 0x01 && claims[2] == 0x50)
        maitre_id_format (&id, text);
}

/* One write for each line, so that several processes can share the file. A line that cannot be written is dropped. */
static void write_line (const struct maitre *client, const char *line, int len)
{
    while (write (client->trace_fd, line, (size_t) len) < 0 && errno == EINTR)
        continue;
}

/* A booking is the same whether or not it spells out its defaults. */
static void drop_defaults (const struct reserve_create_request *request)
{
    for (size_t i = 0; i < request->items_count; i++) {
        request->items[i].has_count = request->items[i].count > 1;
        request->items[i].has_quantity = request->items[i].quantity > 1;
    }
}

/* The id that a request begins with, and a checksum of a write's other fields without their secrets. Both stay as they
 * are if the request cannot be decoded. */
static void summarise (const struct call *call, struct bytes body, struct maitre_id *object, uint64_t *content)
{
    const struct codec_type *type = call->method->request;
    struct codec_print prints[64]; /* a type has a bit for each field */
    size_t size = (size_t) type->arena_max + type->size + ARENA_ALIGNMENT + ARENA_ALIGNMENT, count = 0;
    uint8_t *memory = type->field_count > 0 ? malloc (size + type->encoded_max) : NULL;
    if (memory == NULL)
        return;
    struct arena arena;
    arena_init (&arena, memory, size);
    uint8_t *request = arena_alloc (&arena, type->size);
    bool decoded = codec_decode (type, body, CODEC_LENIENT, &arena, request, NULL) == STATUS_OK;
    if (decoded && type == &reserve_create_request_type)
        drop_defaults ((void *) request);
    if (!decoded || codec_fingerprint (type, request, memory + size, type->encoded_max, prints,
                        sizeof prints / sizeof prints[0], &count) != STATUS_OK)
        count = 0;
    for (size_t i = 0; i < count; i++) {
        if (prints[i].key == type->fields->key && type->fields->kind == CODEC_ID && !type->fields->array)
            memcpy (object->b, request + type->fields->offset, sizeof object->b);
        else if (call->write)
            *content = checksum64 (*content + prints[i].key, bytes_of (&prints[i].hash, sizeof prints[i].hash));
    }
    free (memory);
}

void client_trace_start (struct maitre *client, const struct call *call, struct bytes body)
{
    char line[512], method[CLIENT_NAME_MAX + 1];
    char id[MAITRE_ID_TEXT_SIZE], principal[MAITRE_ID_TEXT_SIZE], object_text[MAITRE_ID_TEXT_SIZE];
    struct maitre_id request_id = client_id_out (&call->request_id), object = {0};
    uint64_t content = 0;
    if (call->method != NULL)
        summarise (call, body, &object, &content);
    plain (method, sizeof method, call->name);
    maitre_id_format (&request_id, id);
    maitre_id_format (&object, object_text);
    principal_of (call->token, principal);
    int len = snprintf (line, sizeof line,
        "{\"began\":%" PRIu64 ",\"pid\":%ld,\"method\":\"%s\",\"request_id\":\"%s\",\"principal\":\"%s\","
        "\"object\":\"%s\",\"content\":%" PRIu64 ",\"write\":%s,\"waits\":%s}\n",
        call->started_us * 1000, (long) client->maker, method, id, principal, object_text, content >> 1,
        call->write ? "true" : "false", call->wait_us > 0 ? "true" : "false");
    write_line (client, line, len);
}

static void append (
    struct maitre *client, const struct call *call, const struct maitre_trace *entry, bool maybe_applied)
{
    char line[640], id[MAITRE_ID_TEXT_SIZE], principal[MAITRE_ID_TEXT_SIZE];
    maitre_id_format (&entry->request_id, id);
    principal_of (call->token, principal);
    int len = snprintf (line, sizeof line,
        "{\"t\":%" PRIu64 ",\"pid\":%ld,\"method\":\"%s\",\"request_id\":\"%s\",\"principal\":\"%s\","
        "\"latency_us\":%" PRIu32 ",\"node\":%" PRIu32 ",\"attempts\":%" PRIu32 ",\"status\":\"%s\",\"reason\":\"%s\","
        "\"write\":%s,\"maybe_applied\":%s,\"began\":%" PRIu64 "}\n",
        client_now_us () * 1000, (long) client->maker, entry->method, id, principal, entry->latency_us, entry->node,
        entry->attempts, maitre_status_name (entry->status), entry->reason, call->write ? "true" : "false",
        maybe_applied ? "true" : "false", call->started_us * 1000);
    write_line (client, line, len);
}

const struct maitre_trace *client_trace_add (
    struct maitre *client, const struct call *call, const struct maitre_reply *reply)
{
    struct maitre_trace *entry = &client->trace[client->trace_count++ % CLIENT_TRACE_MAX];
    plain (entry->method, sizeof entry->method, call->name);
    entry->request_id = reply->request_id;
    entry->latency_us = reply->latency_us;
    entry->started_ms = maitre_now_ms (client) - reply->latency_us / 1000;
    entry->node = call->node == 0 ? 0 : client->nodes[call->node - 1].number;
    entry->attempts = reply->attempts;
    entry->status = reply->status;
    plain (entry->reason, sizeof entry->reason, reply->reason);
    if (client->trace_fd >= 0)
        append (client, call, entry, reply->maybe_applied);
    return entry;
}

size_t maitre_trace (const struct maitre *client, struct maitre_trace *entries, size_t max)
{
    if (client == NULL || entries == NULL)
        return 0;
    size_t count = client->trace_count < CLIENT_TRACE_MAX ? (size_t) client->trace_count : CLIENT_TRACE_MAX;
    if (count > max)
        count = max;
    for (size_t i = 0; i < count; i++)
        entries[i] = client->trace[(client->trace_count - count + i) % CLIENT_TRACE_MAX];
    return count;
}

void maitre_trace_dump (const struct maitre *client, FILE *out)
{
    if (client == NULL || out == NULL)
        return;
    size_t count = client->trace_count < CLIENT_TRACE_MAX ? (size_t) client->trace_count : CLIENT_TRACE_MAX;
    for (size_t i = 0; i < count; i++) {
        const struct maitre_trace *entry = &client->trace[(client->trace_count - count + i) % CLIENT_TRACE_MAX];
        char id[MAITRE_ID_TEXT_SIZE];
        maitre_id_format (&entry->request_id, id);
        fprintf (out,
            "{\"method\":\"%s\",\"request_id\":\"%s\",\"started_ms\":%" PRIu64 ",\"latency_us\":%" PRIu32
            ",\"node\":%" PRIu32 ",\"attempts\":%" PRIu32 ",\"status\":\"%s\",\"reason\":\"%s\"}\n",
            entry->method, id, entry->started_ms, entry->latency_us, entry->node, entry->attempts,
            maitre_status_name (entry->status), entry->reason);
    }
}
