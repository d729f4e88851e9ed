#include "node/services/booking/stay/reserve_record.h"

#include "schemas/runtime/assert.h"
#include "schemas/runtime/reference.h"

/* The state is a coarser view of the stage. */
static const uint8_t state_of[] = {
    [RESERVE_STAGE_HELD] = RESERVE_STATE_HELD,
    [RESERVE_STAGE_REQUESTED] = RESERVE_STATE_HELD,
    [RESERVE_STAGE_CONFIRMED] = RESERVE_STATE_CONFIRMED,
    [RESERVE_STAGE_CHECKED_IN] = RESERVE_STATE_CONFIRMED,
    [RESERVE_STAGE_COMPLETED] = RESERVE_STATE_CONFIRMED,
    [RESERVE_STAGE_NO_SHOW] = RESERVE_STATE_CONFIRMED,
    [RESERVE_STAGE_RELEASED] = RESERVE_STATE_RELEASED,
    [RESERVE_STAGE_DECLINED] = RESERVE_STATE_RELEASED,
    [RESERVE_STAGE_WAITING] = RESERVE_STATE_RELEASED,
    [RESERVE_STAGE_LEFT] = RESERVE_STATE_RELEASED,
    [RESERVE_STAGE_EXPIRED] = RESERVE_STATE_EXPIRED,
    [RESERVE_STAGE_CANCELLED] = RESERVE_STATE_CANCELLED,
};

/* A state is the stage of the same number. */
static_assert ((int) RESERVE_STAGE_HELD == (int) RESERVE_STATE_HELD, "held");
static_assert ((int) RESERVE_STAGE_CONFIRMED == (int) RESERVE_STATE_CONFIRMED, "confirmed");
static_assert ((int) RESERVE_STAGE_RELEASED == (int) RESERVE_STATE_RELEASED, "released");
static_assert ((int) RESERVE_STAGE_EXPIRED == (int) RESERVE_STATE_EXPIRED, "expired");
static_assert ((int) RESERVE_STAGE_CANCELLED == (int) RESERVE_STATE_CANCELLED, "cancelled");

enum reserve_state reserve_state_of (uint64_t stage)
{
    maitre_assert (stage < sizeof state_of);
    return (enum reserve_state) state_of[stage];
}

void reserve_stage_follow (struct reservation *reservation)
{
    reservation->has_stage = true;
    if (reservation->state != RESERVE_STATE_CONFIRMED) {
        reservation->has_freed = false;
        reservation->freed_count = 0;
    }
    if (reserve_state_of (reservation->stage) == (enum reserve_state) reservation->state)
        return;
    reservation->stage = reservation->state;
    reservation->has_stages = false;
    reservation->stages_count = 0;
}

enum reserve_stage reserve_item_stage (const struct reservation *reservation, size_t i)
{
    maitre_assert (i < reservation->items_count);
    return (enum reserve_stage) (reservation->has_stages ? reservation->stages[i] : reservation->stage);
}

struct bytes reserve_reference (struct service_call *call, const struct id *id)
{
    char *text = service_alloc (call, REFERENCE_LEN + 1);
    reference_write (id, text);
    return bytes_of ((const uint8_t *) text, REFERENCE_LEN);
}

uint32_t reserve_items_at (struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    uint32_t items = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct offer_head head = offer_head_of (call, &reservation->items[i].offer);
        items |= id_equal (&head.provider, provider) ? UINT32_C (1) << i : 0;
    }
    return items;
}

size_t reserve_find_unextended (const struct reservation *before, const struct reservation *after, size_t i)
{
    const struct reserve_item *item = &after->items[i];
    for (size_t k = 0; k < before->items_count; k++) {
        const struct reserve_item *old = &before->items[k];
        if (reserve_item_number (before->items, k) == reserve_item_number (after->items, i) &&
            id_equal (&old->offer, &item->offer) && item->first >= old->first &&
            reserve_item_end (item) <= reserve_item_end (old) &&
            reserve_item_quantity (item) <= reserve_item_quantity (old))
            return k;
    }
    return before->items_count;
}

struct provider_answer reserve_answer_of (const struct reservation *request, const struct id *provider)
{
    for (size_t i = 0; request != NULL && i < request->answers_count; i++)
        if (id_equal (&request->answers[i].provider, provider))
            return request->answers[i];
    return (struct provider_answer){0};
}
