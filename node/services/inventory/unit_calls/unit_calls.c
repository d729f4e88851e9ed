/* What the handlers of the units.* calls share. */
#include "node/services/inventory/unit_calls/unit_calls.h"

#include "node/services/booking/reserve/hold.h"

bool unit_calls_plan_is_whole (struct service_call *call, const struct id *provider)
{
    if (!units_are_adopting (call, provider))
        return true;
    service_refuse (call, STATUS_ABORTED, "IN_DOUBT",
        "the existing bookings are still getting their rooms or tables; send the same request again", NULL);
    call->in_doubt = true;
    call->reply->retry_after_ms = 200;
    return false;
}

static bool has_right (struct service_call *call, const struct id *provider, enum right right, const char *field)
{
    if (rights_may (call, provider, right))
        return unit_calls_plan_is_whole (call, provider);
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        right == RIGHT_MANAGE
            ? "only the provider's owner and operators may do this; ask one of them"
            : "only the provider's owner and staff, and operators work with its units; ask at the desk",
        field);
    return false;
}

bool unit_calls_open_provider (struct service_call *call, const struct id *provider, enum right right)
{
    struct key key = key_entity (TABLE_PROVIDER, provider);
    if (service_exists (call, &key))
        return has_right (call, provider, right, "provider");
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    return false;
}

bool unit_calls_open_offer (
    struct service_call *call, const struct id *offer, enum right right, struct offer_head *head)
{
    if (offer_head_load (call, offer, head))
        return has_right (call, &head->provider, right, "offer") && hold_open_offer (call, offer, head);
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_OFFER", "there is no such offer; check the id", "offer");
    return false;
}

bool unit_calls_find (struct service_call *call, const struct id *provider, struct bytes name, const char *field,
    struct unit *unit, uint32_t *number)
{
    if (units_find (call, provider, name, unit, number))
        return true;
    service_refuse_field (
        call, STATUS_NOT_FOUND, "NO_UNIT", "the provider has no room or table with this name; check the name", field);
    return false;
}

void unit_calls_refuse_taken (struct service_call *call, const struct units_problem *problem, const char *message)
{
    struct refusal refusal = {
        .has_offer = true, .offer = problem->offer, .has_bucket = true, .bucket = problem->bucket};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "UNIT_TAKEN", message, &refusal);
}

void unit_calls_publish (struct service_call *call, const struct id *offer, uint64_t begin, uint64_t end)
{
    struct offer_head head;
    if (!offer_head_load (call, offer, &head))
        return;
    uint64_t first = begin > head.first ? begin : head.first, last = end - 1 < head.last ? end - 1 : head.last;
    if (begin < end && first <= last)
        counter_publish (call, &head, false, (uint32_t) first, (uint32_t) last);
}
