#include "node/services/reserve/reserve_fee_tax.h"

#include "node/services/reserve/reserve.h"
#include "node/services/reserve/reserve_price.h"
#include "schemas/generated/pay.h"

uint64_t reserve_fee_tax_rate (
    struct service_call *call, const struct id *reservation, const struct id *provider, uint64_t otherwise)
{
    struct key key = key_pair (TABLE_FEE_TAX_RATE, reservation, provider);
    struct bytes stored;
    if (!state_get (call->state, key_of (&key), &stored))
        return otherwise;
    if (stored.len == 8 && bytes_get_u64 (stored.data) <= TAX_RATE_MAX)
        return bytes_get_u64 (stored.data);
    service_damage (call);
    return otherwise;
}

void reserve_fee_tax_set (
    struct service_call *call, const struct id *reservation, const struct id *provider, uint64_t tax_rate)
{
    struct key key = key_pair (TABLE_FEE_TAX_RATE, reservation, provider);
    uint8_t packed[8];
    bytes_put_u64 (packed, tax_rate);
    state_put (call->state, key_of (&key), bytes_of (packed, sizeof packed));
}

/* The stored reservation still has the items for which the fee is charged. */
static void keep_rate (struct service_call *call, const struct id *id, const struct id *provider)
{
    struct reservation stored;
    if (!reserve_load (call, id, &stored))
        return;
    struct reserve_line *lines = service_alloc (call, RESERVE_PRICE_LINES_MAX * sizeof *lines);
    size_t count = reserve_price_lines (call, &stored, lines);
    for (size_t i = 0; i < count; i++) {
        struct offer_head head;
        if (offer_head_load (call, &lines[i].offer, &head) && id_equal (&head.provider, provider)) {
            reserve_fee_tax_set (call, id, provider, lines[i].tax_rate);
            return;
        }
    }
}

void reserve_fee_tax_follow (struct service_call *call, const struct reservation *reservation)
{
    for (size_t i = 0; i < reservation->fees_count; i++) {
        const struct id *provider = &reservation->fees[i].to;
        struct key key = key_pair (TABLE_FEE_TAX_RATE, &reservation->reservation, provider);
        size_t mark = call->arena->used;
        if (service_is_local (call, provider) && !service_exists (call, &key))
            keep_rate (call, &reservation->reservation, provider);
        call->arena->used = mark;
    }
}
