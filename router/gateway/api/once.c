#include "router/gateway/api/once.h"

#include <sodium.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "schemas/generated/log.h"
#include "schemas/generated/methods.h"
#include "schemas/runtime/checksum.h"

bool once_open (struct once *once, const char *text)
{
    struct bytes key = bytes_text (text);
    if (key.len >= 2 && key.data[0] == '"' && key.data[key.len - 1] == '"')
        key = bytes_of (key.data + 1, key.len - 2);
    *once = (struct once){.given = true, .text = key};
    return key.len > 0 && key.len <= ONCE_KEY_MAX;
}

uint64_t once_random (const struct once *once, enum once_id which)
{
    return checksum64 ((uint64_t) which, id_bytes (&once->request));
}

/* Where the cluster keeps the key. Those who have no token yet share it only where they speak of the same login. A guest's
 * principal is known only to the cluster, but their key must have one place, whichever provider they turn to. */
static struct id place_of (const struct exchange *exchange, uint32_t login_hash)
{
    struct id place;
    uint8_t scope[sizeof login_hash];
    bool guest = strncmp (exchange->token, "guest.", strlen ("guest.")) == 0;
    bytes_put_u32 (scope, id_is_zero (&exchange->principal) && !guest ? login_hash : 0);
    crypto_generichash_state state;
    crypto_generichash_init (&state, NULL, 0, sizeof place.b);
    crypto_generichash_update (&state, exchange->principal.b, ID_SIZE);
    crypto_generichash_update (&state, scope, sizeof scope);
    crypto_generichash_update (&state, exchange->once.text.data, exchange->once.text.len);
    crypto_generichash_final (&state, place.b, sizeof place.b);
    return place;
}

/* Whether this gateway is still at the request that took the key. */
static bool still_runs (const struct exchange *exchange)
{
    const struct exchange *other = exchange->gateway->firsts;
    while (other != NULL && !id_equal (&other->once.request, &exchange->once.request))
        other = other->once.next;
    return other != NULL;
}

static void begin (struct exchange *exchange)
{
    struct once *once = &exchange->once;
    if (!once->first)
        return;
    once->link = &exchange->gateway->firsts;
    once->next = *once->link;
    if (once->next != NULL)
        once->next->once.link = &once->next;
    *once->link = exchange;
}

void once_end (struct exchange *exchange)
{
    struct once *once = &exchange->once;
    if (!once->first)
        return;
    *once->link = once->next;
    if (once->next != NULL)
        once->next->once.link = once->link;
    once->first = false;
}

static void taken (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    struct once *once = &exchange->once;
    struct take_key_reply answer;
    struct id own = once->request;
    (void) client;
    (void) call;
    if (reply->status != MAITRE_OK) {
        struct maitre_reply refusal = *reply;
        refusal.body.len = 0; /* it speaks of another request than the caller's */
        problem_from (exchange, &refusal);
    } else if (codec_decode (&take_key_reply_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, NULL,
                   &answer, NULL) != STATUS_OK) {
        problem_answer (exchange, MHD_HTTP_BAD_GATEWAY, "BAD_REPLY", NULL, "a node's answer is not understood");
    } else {
        once->request = answer.request;
        once->taken = true;
        once->first = id_equal (&own, &answer.request);
        if (!once->first && still_runs (exchange)) {
            problem_answer (exchange, MHD_HTTP_CONFLICT, "STILL_RUNNING", NULL,
                "the first request with this Idempotency-Key has no answer yet; send it again in a second");
            answer_header (exchange, MHD_HTTP_HEADER_RETRY_AFTER, "1");
        } else {
            begin (exchange);
            api_again (exchange);
        }
    }
}

bool once_take (struct exchange *exchange, const void *request, uint8_t *scratch, size_t scratch_size)
{
    const struct method *method = exchange->method;
    struct codec_print prints[REQUEST_RECORD_FIELDS_COUNT_MAX];
    size_t count, len;
    uint32_t hash = 0;
    uint8_t body[TAKE_KEY_REQUEST_ENCODED_MAX];
    if (codec_fingerprint (method->request, request, scratch, scratch_size, prints, REQUEST_RECORD_FIELDS_COUNT_MAX,
            &count) != STATUS_OK ||
        (method->route != ROUTE_NONE && method_routing_hash (method, request, &hash) != STATUS_OK))
        return false;
    struct take_key_request take = {.key = place_of (exchange, hash), .print = method->number};
    for (size_t i = 0; i < count; i++) {
        uint8_t packed[sizeof prints[i].hash];
        bytes_put_u64 (packed, prints[i].hash);
        take.print = checksum64 (take.print + prints[i].key, bytes_of (packed, sizeof packed));
    }
    if (method->number == METHOD_NUMBER_PHOTO_CREATE) /* the file is not a field of the call */
        take.print = checksum64 (take.print, bytes_of (exchange->body, exchange->body_len));
    exchange->once.request = id_make (gateway_now_ms (), id_hash (&take.key), gateway_random ());
    if (codec_encode (&take_key_request_type, &take, body, sizeof body, &len) == STATUS_OK)
        api_call (exchange, "call.TakeKey", bytes_of (body, len), exchange->token, &exchange->once.request, taken);
    return true;
}
