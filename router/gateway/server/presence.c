#include "router/gateway/server/presence.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "schemas/generated/cluster.h"

#define REPORT_US 5000000
#define DEADLINE_MS 1000

/* A report that fails is not repeated, because the next one follows. */
static void start (
    struct presence *self, const char *method, uint32_t node, struct maitre_bytes body, maitre_reply_fn *answered)
{
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.token = self->gateway->key;
    options.node = node;
    options.deadline_ms = DEADLINE_MS;
    if (maitre_start (self->gateway->client, method, body, &options, answered, self, NULL) == MAITRE_OK)
        self->calls++;
}

static void reported (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct presence *self = user;
    (void) client;
    (void) call;
    (void) reply;
    self->calls--;
}

static void report (struct presence *self, const struct members_reply *members)
{
    char host[HOST_NAME_MAX + 1] = "", address[HOST_NAME_MAX + 8];
    uint8_t body[NOTE_GATEWAY_REQUEST_ENCODED_MAX];
    size_t len;
    if (gethostname (host, sizeof host) != 0)
        return;
    snprintf (address, sizeof address, "%s:%u", host, self->gateway->options.port);
    struct note_gateway_request request = {
        .address = bytes_text (address), .has_stopping = self->stopping, .stopping = self->stopping};
    if (codec_encode (&note_gateway_request_type, &request, body, sizeof body, &len) != STATUS_OK)
        return;
    for (size_t i = 0; i < members->nodes_count; i++) {
        if (members->nodes[i].state == NODE_STATE_ALIVE || members->nodes[i].state == NODE_STATE_SUSPECT)
            start (self, "cluster.NoteGateway", (uint32_t) members->nodes[i].node, (struct maitre_bytes){body, len},
                reported);
    }
}

static void listed (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct members_reply members;
    struct arena arena;
    reported (client, call, reply, user);
    void *memory = reply->status == MAITRE_OK ? malloc (MEMBERS_REPLY_ARENA_MAX) : NULL;
    if (memory == NULL)
        return;
    arena_init (&arena, memory, MEMBERS_REPLY_ARENA_MAX);
    if (codec_decode (&members_reply_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, &arena,
            &members, NULL) == STATUS_OK)
        report (user, &members);
    free (memory);
}

static void begin_round (struct presence *self)
{
    static const uint8_t nothing[] = {0xa0};
    uint32_t connected;
    maitre_nodes (self->gateway->client, &connected);
    if (self->gateway->key[0] == '\0' || connected == 0)
        return;
    self->due_us = gateway_now_us () + REPORT_US;
    start (self, "cluster.Members", 0, (struct maitre_bytes){nothing, sizeof nothing}, listed);
}

void presence_tick (struct presence *self, uint64_t now_us)
{
    if (now_us >= self->due_us)
        begin_round (self);
}

void presence_stop (struct presence *self)
{
    self->stopping = true;
    begin_round (self);
    while (self->calls > 0)
        maitre_process (self->gateway->client, 10);
}
