#include "node/services/pricing/promotion.h"

#include "node/services/inventory/stock/offer.h"
#include "schemas/runtime/assert.h"

#define KEY_LEN (1 + ID_SIZE + PROMOTION_CODE_LEN_MAX)

struct key promotion_key (const struct id *provider, struct bytes code)
{
    uint8_t padded[PROMOTION_CODE_LEN_MAX] = {0};
    maitre_assert (code.len <= sizeof padded);
    for (size_t i = 0; i < code.len; i++) {
        uint8_t c = code.data[i];
        padded[i] = c >= 'a' && c <= 'z' ? (uint8_t) (c - 'a' + 'A') : c;
    }
    struct key key = key_entity (TABLE_PROMOTION, provider);
    key_bytes (&key, bytes_of (padded, sizeof padded));
    return key;
}

static bool has_use_left (struct service_call *call, const struct promotion *promotion)
{
    if (!promotion->has_max_uses || promotion->uses < promotion->max_uses)
        return true;
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "PROMOTION_USED_UP",
        "this promotion code has been used as often as it may be; book without it", "promotion_code");
    return false;
}

bool promotion_open (struct service_call *call, const struct id *provider, struct bytes code, struct promotion_use *use)
{
    struct key key = promotion_key (provider, code);
    struct promotion promotion;
    if (!service_load (call, &key, &promotion_type, &promotion) || call->time_ms < promotion.starts_ms ||
        (promotion.has_ends_ms && call->time_ms >= promotion.ends_ms)) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NO_PROMOTION",
            "the provider of the first item does not accept this promotion code now; check it, or book without it",
            "promotion_code");
        return false;
    }
    *use = (struct promotion_use){.provider = *provider,
        .code = promotion.code,
        .serial = promotion.serial,
        .name = promotion.has_name ? promotion.name : promotion.code,
        .discount = promotion.discount};
    return has_use_left (call, &promotion);
}

bool promotion_has_code (const struct promotion_use *use, struct bytes code)
{
    struct key own = promotion_key (&use->provider, use->code), other = promotion_key (&use->provider, code);
    return bytes_equal (key_of (&own), key_of (&other));
}

/* ---- uses */

bool promotion_applies (struct service_call *call, const struct reservation *reservation)
{
    struct offer_head head;
    for (size_t i = 0; reservation->has_promotion && i < reservation->items_count; i++)
        if (offer_head_load (call, &reservation->items[i].offer, &head) &&
            id_equal (&head.provider, &reservation->promotion.provider))
            return true;
    return false;
}

static bool takes_use (struct service_call *call, const struct reservation *reservation)
{
    return (reservation->state == RESERVE_STATE_HELD || reservation->state == RESERVE_STATE_CONFIRMED ||
               reservation->stage == RESERVE_STAGE_WAITING || reservation->promotion.spent) &&
           promotion_applies (call, reservation);
}

struct key promotion_use_key (const struct promotion_use *use, const struct id *booking)
{
    return key_pair (TABLE_PROMOTION_USE, &use->serial, booking);
}

/* False when it has been deleted. */
static bool load_used (struct service_call *call, const struct promotion_use *use, struct promotion *promotion)
{
    struct key key = promotion_key (&use->provider, use->code);
    return service_load (call, &key, &promotion_type, promotion) && id_equal (&promotion->serial, &use->serial);
}

bool promotion_may_resume (struct service_call *call, const struct reservation *reservation)
{
    struct promotion promotion;
    return !promotion_applies (call, reservation) || reservation->promotion.spent ||
           !load_used (call, &reservation->promotion, &promotion) || has_use_left (call, &promotion);
}

void promotion_follow (struct service_call *call, const struct reservation *reservation)
{
    promotion_set_use (call, &reservation->promotion, &reservation->reservation, takes_use (call, reservation));
}

void promotion_set_use (
    struct service_call *call, const struct promotion_use *use, const struct id *booking, bool takes)
{
    struct key key = promotion_use_key (use, booking);
    struct promotion promotion;
    if (takes == service_exists (call, &key))
        return;
    if (takes)
        service_mark (call, &key);
    else
        service_remove (call, &key);
    if (!load_used (call, use, &promotion))
        return;
    if (!takes && promotion.uses == 0) {
        service_damage (call);
        return;
    }
    promotion.uses = takes ? promotion.uses + 1 : promotion.uses - 1;
    maitre_assert (!promotion.has_max_uses || promotion.uses <= promotion.max_uses);
    key = promotion_key (&promotion.provider, promotion.code);
    service_store (call, &key, &promotion_type, &promotion);
}

/* ---- services_check */

void promotion_recount_use (struct service_call *call, const struct reservation *reservation, struct recount *recount)
{
    if (!takes_use (call, reservation))
        return;
    struct key key = promotion_use_key (&reservation->promotion, &reservation->reservation);
    recount_index (recount, &key);
}

static bool first_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    if (key.len == KEY_LEN)
        key_bytes (argument, key);
    return false;
}

static bool count_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    (*(uint64_t *) argument)++;
    return true;
}

static void recount_row (struct service_call *call, struct recount *recount, const struct key *key)
{
    struct promotion promotion;
    uint64_t uses = 0;
    if (!service_load (call, key, &promotion_type, &promotion)) {
        recount_drift (recount, "a promotion does not read", NULL);
        return;
    }
    struct key from = key_entity (TABLE_PROMOTION_USE, &promotion.serial), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, count_visit, &uses);
    if (uses != promotion.uses || (promotion.has_max_uses && uses > promotion.max_uses))
        recount_drift (
            recount, "a promotion's uses differ from its reservations, or exceed its limit", &promotion.provider);
}

void promotion_recount (struct service_call *call, struct recount *recount)
{
    struct key from = key_table (TABLE_PROMOTION), to = from;
    key_after_prefix (&to);
    recount_index_table (recount, TABLE_PROMOTION_USE);
    for (;;) {
        struct key next = {.len = 0};
        size_t mark = call->arena->used;
        state_scan (call->state, key_of (&from), key_of (&to), false, first_visit, &next);
        if (next.len == 0)
            return;
        recount_row (call, recount, &next);
        call->arena->used = mark;
        from = next;
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
}
