/* Charges that the staff post to a stay, such as the minibar, and fees that they waive.
 *
 * Module: node/services/booking/charge, pure; internal to the services.
 *
 * Invariants
 *   1. A charge is a line of the reservation, or part of one, so its total, bill, receipts and invoices all include it.
 *   2. A charge is never changed or renumbered. Voiding sets its amount to 0, and leaves the line for all to see.
 *   3. A charge stays owed when the booking is cancelled, and can still be voided then.
 */
#ifndef MAITRED_NODE_SERVICES_CHARGE_CHARGE_H
#define MAITRED_NODE_SERVICES_CHARGE_CHARGE_H

#include "node/services/base/service_call.h"

service_apply charge_post_apply;
service_apply charge_tip_apply; /* the same, for a tip */
service_apply charge_tax_change_apply;
service_apply charge_void_apply;
service_apply charge_waive_fee_apply;

#endif
