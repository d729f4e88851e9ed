/* The VAT rate of a reservation's fees: that of the provider's first item when the first fee arose, or the one that an
 * invoice has given them. It is stored, because the item may leave the reservation while its fee stays.
 *
 * Module: node/services/reserve, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_FEE_TAX_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_FEE_TAX_H

#include "node/services/base/service_call.h"

/* The stored rate, or `otherwise` if there is none. */
uint64_t reserve_fee_tax_rate (
    struct service_call *call, const struct id *reservation, const struct id *provider, uint64_t otherwise);

void reserve_fee_tax_set (
    struct service_call *call, const struct id *reservation, const struct id *provider, uint64_t tax_rate);

/* Before the reservation is stored: keeps the rates of its new fees. */
void reserve_fee_tax_follow (struct service_call *call, const struct reservation *reservation);

#endif
