/* Refusals name the dish that they are about, whichever rule or counter refused it. */
#include "node/services/ordering/order/order.h"

#include <stdio.h>

/* The dish of the lines that is this offer, or else the first that draws on it as a quota; NULL if there is none. */
static const struct id *find_dish (
    struct service_call *call, const struct order_line *lines, size_t count, const struct id *offer)
{
    struct offer_head head;
    for (size_t i = 0; i < count; i++)
        if (id_equal (&lines[i].offer, offer))
            return &lines[i].offer;
    for (size_t i = 0; i < count; i++)
        if (offer_head_load (call, &lines[i].offer, &head) && id_equal (&head.quota, offer))
            return &lines[i].offer;
    return NULL;
}

static uint64_t quantity_of (const struct order_line *lines, size_t count, const struct id *dish)
{
    uint64_t quantity = 0;
    for (size_t i = 0; i < count; i++)
        quantity += id_equal (&lines[i].offer, dish) ? lines[i].quantity : 0;
    return quantity;
}

static const char *message_of (
    struct service_call *call, const char *name, uint64_t wanted, const struct refusal *refusal)
{
    char left[24];
    if (strcmp (call->reply->reason, "SOLD_OUT") != 0 || !refusal->has_available)
        return service_text (call, name, ": ", call->reply->message, NULL, NULL, NULL);
    if (refusal->available == 0)
        return service_text (call, name, " is sold out; order something else", NULL, NULL, NULL, NULL);
    (void) snprintf (left, sizeof left, "%llu", (unsigned long long) refusal->available);
    if (wanted <= refusal->available) /* then it is short only together with other dishes of its quota */
        return service_text (call, name, " shares its stock with other dishes in this order: only ", left,
            " left for all of them; order fewer, or something else", NULL, NULL);
    return service_text (call, name, ": only ", left, " left; order fewer, or something else", NULL, NULL);
}

void order_name_dish (struct service_call *call, const struct order_line *lines, size_t count)
{
    struct services_reply *reply = call->reply;
    struct refusal refusal;
    struct offer offer;
    if (!call->answered || reply->status == STATUS_OK || call->damaged || call->in_doubt ||
        codec_decode (&refusal_type, reply->body, CODEC_STRICT, call->arena, &refusal, NULL) != STATUS_OK)
        return;
    const struct id *dish = refusal.has_offer ? find_dish (call, lines, count, &refusal.offer) : NULL;
    if (dish == NULL)
        return;
    struct key key = key_entity (TABLE_OFFER, dish);
    if (!service_load (call, &key, &offer_type, &offer))
        return;
    char *name = service_zero (call, offer.name.len + 1);
    memcpy (name, offer.name.data, offer.name.len);
    refusal.has_offer_name = true;
    refusal.offer_name = offer.name;
    reply->message = message_of (call, name, quantity_of (lines, count, dish), &refusal);
    reply->body = service_encode (call, &refusal_type, &refusal);
}
