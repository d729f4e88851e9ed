/* What the desk is told after a check-in or reinstatement that could not be refused.
 *
 * Module: node/services/booking/reserve, pure; internal to the services. */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_WARNING_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_WARNING_H

#include "node/services/base/service_call.h"
#include "schemas/generated/reserve.h"

/* For the reply to this call about the stored reservation; NULL if there is nothing to say. The text is in the arena. */
const char *reserve_warning (struct service_call *call, const struct reservation *booked);

#endif
