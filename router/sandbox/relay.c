#include "router/sandbox/relay.h"

#include <stdlib.h>

#include "schemas/runtime/sandbox.h"

#define RETRY_AFTER_MS 100

struct relay_delayed {
    struct relay_delayed *next;
    uint64_t due_ms;
    struct buffer message;
};

static void send_failure (struct relay *relay, bool delimited, struct reply_header *header)
{
    uint8_t encoded[REPLY_HEADER_ENCODED_MAX];
    size_t len = 0;
    header->protocol = 1;
    header->has_reason = header->has_message = true;
    if (codec_encode (&reply_header_type, header, encoded, sizeof encoded, &len) == STATUS_OK)
        stream_write (&relay->to[RELAY_CLIENT], &(struct stream_call){delimited, bytes_of (encoded, len), {0}});
}

/* ---- calls */

static void refuse (
    struct relay *relay, const struct stream_call *call, uint64_t number, const struct fault_verdict *verdict)
{
    uint64_t status = verdict->values[FAULT_REFUSE];
    struct reply_header header = {.call = number,
        .status = status,
        .reason = bytes_text (status == STATUS_UNAVAILABLE ? "NO_LEADER" : "NODE_BUSY"),
        .message = bytes_text (SANDBOX_FAULT_PREFIX "the test refused this attempt; send the same request again"),
        .has_maybe_applied = verdict->never_passed, /* an explicit "no", which covers libmaitre's earlier attempts */
        .has_retry_after_ms = true,
        .retry_after_ms = RETRY_AFTER_MS};
    send_failure (relay, call->delimited, &header);
}

static void delay (struct relay *relay, const struct stream_call *call, uint64_t due_ms)
{
    struct relay_delayed *delayed = calloc (1, sizeof *delayed), **at = &relay->delayed;
    if (delayed == NULL) {
        relay->to[RELAY_NODE].failed = true;
        return;
    }
    while (*at != NULL && (*at)->due_ms <= due_ms)
        at = &(*at)->next;
    *delayed = (struct relay_delayed){.next = *at, .due_ms = due_ms};
    *at = delayed;
    stream_write (&delayed->message, call);
    relay->to[RELAY_NODE].failed |= delayed->message.failed;
    relay->delayed_bytes += delayed->message.size;
}

uint64_t relay_send_due (struct relay *relay, uint64_t now_ms)
{
    while (relay->delayed != NULL && relay->delayed->due_ms <= now_ms) {
        struct relay_delayed *delayed = relay->delayed;
        relay->delayed = delayed->next;
        relay->delayed_bytes -= delayed->message.size;
        buffer_add (&relay->to[RELAY_NODE], buffer_bytes (&delayed->message));
        buffer_close (&delayed->message);
        free (delayed);
    }
    return relay->delayed != NULL ? relay->delayed->due_ms : UINT64_MAX;
}

static void pass_calls (
    struct relay *relay, struct faults *faults, const struct stream_message *message, uint64_t now_ms)
{
    struct fault_verdict verdicts[STREAM_CALLS_MAX] = {0};
    uint64_t numbers[STREAM_CALLS_MAX] = {0};
    bool split = false;
    for (size_t i = 0; i < message->calls_count; i++) {
        struct request_header header;
        if (codec_decode (&request_header_type, message->calls[i].header, CODEC_LENIENT, NULL, &header, NULL) !=
            STATUS_OK)
            continue;
        numbers[i] = header.call;
        verdicts[i] = faults_decide (faults, &header);
        split = split || verdicts[i].values[FAULT_REFUSE] != 0 || verdicts[i].values[FAULT_DELAY] != 0;
        if (verdicts[i].values[FAULT_LOSE_ANSWER] != 0)
            relay->losing[relay->losing_count++ % RELAY_LOSING_MAX] = header.call + 1;
    }
    if (!split)
        buffer_add (&relay->to[RELAY_NODE], message->raw);
    for (size_t i = 0; split && i < message->calls_count; i++) {
        if (verdicts[i].values[FAULT_REFUSE] != 0)
            refuse (relay, &message->calls[i], numbers[i], &verdicts[i]);
        else if (verdicts[i].values[FAULT_DELAY] != 0)
            delay (relay, &message->calls[i], now_ms + verdicts[i].values[FAULT_DELAY]);
        else
            stream_write (&relay->to[RELAY_NODE], &message->calls[i]);
    }
}

/* ---- replies */

/* After the other replies the client tries again (client/manual/developers/protocol.md), and it is that attempt's
 * answer which is lost. */
static bool is_outcome (const struct reply_header *header)
{
    return header->status != STATUS_UNAVAILABLE && header->status != STATUS_DEADLINE_EXCEEDED &&
           !(header->has_maybe_applied && header->maybe_applied) &&
           !(header->has_reason && bytes_equal (header->reason, BYTES_LITERAL ("IN_DOUBT")));
}

/* True if this reply is to be lost; *number is then its call. */
static bool take_losing (struct relay *relay, const struct stream_call *reply, uint64_t *number)
{
    struct reply_header header;
    if (relay->losing_count == 0 ||
        codec_decode (&reply_header_type, reply->header, CODEC_LENIENT, NULL, &header, NULL) != STATUS_OK)
        return false;
    for (size_t i = 0; i < RELAY_LOSING_MAX; i++) {
        if (relay->losing[i] == 0 || relay->losing[i] != header.call + 1)
            continue;
        relay->losing[i] = 0;
        *number = header.call;
        return is_outcome (&header);
    }
    return false;
}

static void lose (struct relay *relay, const struct stream_call *reply, uint64_t number)
{
    struct reply_header header = {.call = number,
        .status = STATUS_DEADLINE_EXCEEDED,
        .reason = bytes_text ("OUTCOME_UNKNOWN"),
        .message = bytes_text (SANDBOX_FAULT_PREFIX "the answer was lost; send the same request id again"),
        .has_maybe_applied = true,
        .maybe_applied = true};
    send_failure (relay, reply->delimited, &header);
}

static void pass_replies (struct relay *relay, const struct stream_message *message)
{
    uint64_t numbers[STREAM_CALLS_MAX] = {0};
    bool lost[STREAM_CALLS_MAX] = {false}, split = false;
    for (size_t i = 0; i < message->calls_count; i++) {
        lost[i] = take_losing (relay, &message->calls[i], &numbers[i]);
        split = split || lost[i];
    }
    if (!split)
        buffer_add (&relay->to[RELAY_CLIENT], message->raw);
    for (size_t i = 0; split && i < message->calls_count; i++) {
        if (lost[i])
            lose (relay, &message->calls[i], numbers[i]);
        else
            stream_write (&relay->to[RELAY_CLIENT], &message->calls[i]);
    }
}

/* ---- the connection */

static enum relay_side other (enum relay_side side)
{
    return side == RELAY_CLIENT ? RELAY_NODE : RELAY_CLIENT;
}

void relay_receive (
    struct relay *relay, struct faults *faults, enum relay_side side, struct bytes bytes, uint64_t now_ms)
{
    /* Each side sends the rest of its greeting only after it has seen the start of the other's. */
    size_t greeting_len = STREAM_GREETING_BYTES - relay->greeted[side];
    greeting_len = greeting_len < bytes.len ? greeting_len : bytes.len;
    relay->greeted[side] += greeting_len;
    buffer_add (&relay->to[other (side)], bytes_of (bytes.data, greeting_len));
    buffer_add (&relay->from[side], bytes_of (bytes.data + greeting_len, bytes.len - greeting_len));

    struct stream_message message;
    while (stream_read (buffer_bytes (&relay->from[side]), &message)) {
        if (side == RELAY_CLIENT)
            pass_calls (relay, faults, &message, now_ms);
        else
            pass_replies (relay, &message);
        buffer_drop (&relay->from[side], message.raw.len);
    }
}

bool relay_accepts (const struct relay *relay, enum relay_side side)
{
    size_t held = buffer_bytes (&relay->to[RELAY_CLIENT]).len; /* a client's calls can cause refusals */
    if (side == RELAY_CLIENT)
        held += buffer_bytes (&relay->to[RELAY_NODE]).len + relay->delayed_bytes;
    return held < RELAY_BYTES_MAX;
}

bool relay_is_broken (const struct relay *relay)
{
    for (size_t side = 0; side < RELAY_SIDES; side++)
        if (relay->from[side].failed || relay->to[side].failed ||
            buffer_bytes (&relay->from[side]).len > RELAY_BYTES_MAX)
            return true;
    return false;
}

void relay_close (struct relay *relay)
{
    relay_send_due (relay, UINT64_MAX);
    for (size_t side = 0; side < RELAY_SIDES; side++) {
        buffer_close (&relay->from[side]);
        buffer_close (&relay->to[side]);
    }
}
