/* Linked into a second maitred for other_rules.bats: a release with another price rule and other refusals. */
#include "node/services/inventory/stock/price.h"

#define SURCHARGE_MINOR 7

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker chooses these names */
typeof (price_list_at) __real_price_list_at, __wrap_price_list_at;
typeof (service_refuse) __real_service_refuse, __wrap_service_refuse;

uint64_t __wrap_price_list_at (const struct price_list *list, uint64_t bucket)
{
    return __real_price_list_at (list, bucket) + SURCHARGE_MINOR;
}

void __wrap_service_refuse (struct service_call *call, enum status status, const char *reason, const char *message,
    const struct refusal *refusal)
{
    __real_service_refuse (
        call, status, reason, service_text (call, "we are sorry: ", message, NULL, NULL, NULL, NULL), refusal);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
