/* The identifiers and codes that an electronic invoice (EN 16931) may have.
 *
 * Module: node/services/billing/invoice, pure.
 */
#ifndef MAITRED_NODE_SERVICES_INVOICE_INVOICE_CODES_H
#define MAITRED_NODE_SERVICES_INVOICE_INVOICE_CODES_H

#include "node/services/base/service_call.h"

/* The VAT identifier in a tax number as somebody has typed it, in the call's arena; empty if it has none. */
struct bytes invoice_codes_vat_id (struct service_call *call, struct bytes typed);

/* Whether it is a current code of ISO 4217 (BR-CL-04) with at most two decimals. */
bool invoice_codes_is_currency (struct bytes code);

#endif
