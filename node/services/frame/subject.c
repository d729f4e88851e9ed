/* Which provider a request is about. */
#include "node/services/services.h"

#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"

static struct id provider_of_id (struct service_call *call, struct id id)
{
    struct reservation reservation;
    struct order order;
    struct offer_head head;
    struct key key = key_entity (TABLE_ORDER, &id);
    if (service_load (call, &key, &order_type, &order))
        return order.provider;
    key = key_entity (TABLE_RESERVATION, &id);
    if (service_load (call, &key, &reservation_type, &reservation) && reservation.items_count > 0)
        id = reservation.items[0].offer;
    if (offer_head_load (call, &id, &head))
        return head.provider;
    key = key_entity (TABLE_PROVIDER, &id);
    return service_exists (call, &key) ? id : (struct id){0};
}

/* The first id that leads to a provider. Of a list, only the first element counts. */
static struct id find_provider (struct service_call *call, const struct codec_type *type, const uint8_t *value)
{
    struct id provider = {0};
    for (uint32_t i = 0; i < type->field_count && id_is_zero (&provider); i++) {
        const struct codec_field *field = &type->fields[i];
        const void *at = value + field->offset;
        if (field->array && *(const size_t *) (const void *) (value + field->count_offset) == 0)
            continue;
        if (field->array)
            at = *(const void *const *) at;
        if (field->kind == CODEC_ID)
            provider = provider_of_id (call, *(const struct id *) at);
        else if (field->kind == CODEC_MAP)
            provider = find_provider (call, field->type, at);
    }
    return provider;
}

struct id services_provider_of (
    struct state *state, const struct method *method, struct bytes body, struct arena *arena)
{
    struct service_call call = {.state = state, .arena = arena, .rules = services_rules (state)};
    void *request = service_zero (&call, method->request->size);
    if (codec_decode (method->request, body, CODEC_STRICT, arena, request, NULL) != STATUS_OK)
        return (struct id){0};
    return find_provider (&call, method->request, request);
}
