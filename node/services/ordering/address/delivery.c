/* Where a provider brings orders, and for how much. */
#include "node/services/ordering/address/address.h"

#include "schemas/runtime/assert.h"

static bool is_on_earth (const struct location *place)
{
    return place->latitude_millionths >= -90000000 && place->latitude_millionths <= 90000000 &&
           place->longitude_millionths >= -180000000 && place->longitude_millionths <= 180000000;
}

bool delivery_is_valid (const struct delivery *delivery)
{
    for (size_t i = 1; i < delivery->areas_count; i++)
        if (delivery->areas[i].within_m <= delivery->areas[i - 1].within_m)
            return false;
    return is_on_earth (&delivery->place);
}

bool delivery_fee (const struct delivery *delivery, uint64_t distance_m, uint64_t *fee_minor)
{
    for (size_t i = 0; i < delivery->areas_count; i++) {
        if (distance_m > delivery->areas[i].within_m && !PLANTED (DELIVERED_TOO_FAR))
            continue;
        *fee_minor = delivery->areas[i].fee_minor;
        return true;
    }
    return false;
}

static void refuse (struct service_call *call, enum status status, const char *reason, const char *message)
{
    service_refuse_field (call, status, reason, message, "postcode");
}

bool delivery_has_areas (const struct provider *provider)
{
    return provider->menu.delivery_zones_count > 0 || provider->delivery.areas_count > 0;
}

bool delivery_is_by_zone (const struct provider *provider, const struct delivery_zone *zone)
{
    return zone != NULL || (provider->menu.delivery_zones_count > 0 && provider->delivery.areas_count == 0);
}

static bool deliver_by_distance (struct service_call *call, const struct provider *row, struct bytes text,
    struct bytes *postcode, uint64_t *fee_minor)
{
    struct postcode_record known;
    char *read = service_alloc (call, POSTCODE_SIZE);
    bool is_postcode = postcode_read (text, read), found = is_postcode && address_load (call, read, &known);
    *postcode = is_postcode ? bytes_text (read) : text;
    if (!row->has_delivery)
        refuse (call, STATUS_FAILED_PRECONDITION, "NOT_DELIVERED",
            "the provider does not say where it brings orders; leave the postcode out and collect it");
    else if (!is_postcode || (found && !known.asked && known.verdict == ADDRESS_VERDICT_INVALID))
        refuse (call, STATUS_INVALID_ARGUMENT, "BAD_POSTCODE", "there is no such postcode; check how it is spelled");
    else if (!found || (!known.has_place && known.asked))
        refuse (call, STATUS_FAILED_PRECONDITION, "NOT_LOOKED_UP",
            "nobody has looked up this postcode yet; have it validated, then try again");
    else if (!known.has_place ||
             (known.verdict != ADDRESS_VERDICT_VALID && !(row->delivery.has_unverified && row->delivery.unverified)))
        refuse (call, STATUS_FAILED_PRECONDITION, "UNVERIFIED",
            "nobody could confirm this postcode, and the provider wants that; ask it, or try again later");
    else if (!delivery_fee (&row->delivery, place_distance_m (&row->delivery.place, &known.place), fee_minor))
        refuse (call, STATUS_FAILED_PRECONDITION, "TOO_FAR",
            "the provider does not bring orders so far; leave the postcode out and collect it");
    return !call->answered;
}

bool address_deliver (
    struct service_call *call, const struct provider *provider, struct bytes text, struct order *order)
{
    order->has_postcode = order->has_delivery_minor = true;
    order->postcode = delivery_zone_postcode (call, text);
    const struct delivery_zone *zone = delivery_zone_find (provider, order->postcode);
    if (!delivery_is_by_zone (provider, zone))
        return deliver_by_distance (call, provider, text, &order->postcode, &order->delivery_minor);
    if (zone != NULL) {
        order->delivery_minor = zone->fee_minor;
        order->has_minimum_minor = zone->has_minimum_minor;
        order->minimum_minor = zone->minimum_minor;
    } else if (order->postcode.len == 0) {
        refuse (call, STATUS_INVALID_ARGUMENT, "BAD_POSTCODE", "there is no such postcode; check how it is spelled");
    } else {
        refuse (call, STATUS_FAILED_PRECONDITION, "TOO_FAR",
            "the provider does not deliver to this postcode; leave the postcode out and collect the order");
    }
    return zone != NULL;
}
