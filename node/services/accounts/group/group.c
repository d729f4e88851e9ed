#include "node/services/accounts/group/group.h"

#include "node/services/base/amount.h"

struct group_customer group_load (struct service_call *call, const struct id *provider, const struct id *customer)
{
    struct key key = key_pair (TABLE_GROUP_CUSTOMER, provider, customer);
    struct group_customer stored;
    return service_load (call, &key, &group_customer_type, &stored)
               ? stored
               : (struct group_customer){.provider = *provider, .customer = *customer};
}

bool group_includes (const struct group_customer *customer, struct bytes group, uint64_t day)
{
    for (size_t i = 0; i < customer->groups_count; i++)
        if (bytes_equal (customer->groups[i].group, group))
            return !customer->groups[i].has_last_day || day <= customer->groups[i].last_day;
    return false;
}

struct group_rule group_rule_for (const struct offer *offer, const struct group_customer *customer, uint64_t day)
{
    struct group_rule own = {0}, others = {0};
    for (size_t i = 0; i < offer->group_rules_count; i++) {
        const struct group_rule *rule = &offer->group_rules[i];
        struct group_rule *best = rule->has_group ? &own : &others;
        if (rule->has_group && !group_includes (customer, rule->group, day))
            continue;
        best->has_group = rule->has_group;
        best->has_days_ahead = best->has_days_ahead || rule->has_days_ahead;
        best->days_ahead = amount_max (best->days_ahead, rule->days_ahead);
        best->has_max_bookings = best->has_max_bookings || rule->has_max_bookings;
        best->max_bookings = amount_max (best->max_bookings, rule->max_bookings);
    }
    if (own.has_days_ahead) {
        others.has_days_ahead = true;
        others.days_ahead = own.days_ahead;
    }
    if (own.has_max_bookings ||
        (own.has_group && others.max_bookings == 0)) { /* keeping others out does not keep members out */
        others.has_max_bookings = own.has_max_bookings;
        others.max_bookings = own.max_bookings;
    }
    return others;
}
