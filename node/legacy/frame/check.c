/* services_check: one line per service, and the frame around them. */
#include "node/legacy/pricing/promotion.h"
#include "node/legacy/services.h"

#include <stdlib.h>

#include "node/legacy/address/address.h"
#include "node/legacy/auth/auth.h"
#include "node/legacy/catalog/catalog.h"
#include "node/legacy/contact/contact_retention.h"
#include "node/legacy/events/events.h"
#include "node/legacy/invoice/invoice.h"
#include "node/legacy/receipt/receipt.h"
#include "node/legacy/members/members.h"
#include "node/legacy/menu/menu.h"
#include "node/legacy/message/message.h"
#include "node/legacy/order/order.h"
#include "node/legacy/outcomes/outcomes.h"
#include "node/legacy/pay_calls/pay.h"
#include "node/legacy/photo/photo.h"
#include "node/legacy/places/places.h"
#include "node/legacy/portal/portal.h"
#include "node/legacy/recount/recount.h"
#include "node/legacy/reserve/reserve.h"
#include "node/legacy/short_name/short_name.h"
#include "node/legacy/signup/signup.h"
#include "node/legacy/table_calls/table_calls.h"
#include "node/legacy/txn/txn.h"
#include "node/legacy/units/units.h"
#include "node/legacy/work/work.h"
#include "schemas/runtime/assert.h"

static service_recount *const parts[] = {outcomes_recount, outcomes_keys_recount, auth_recount, members_recount,
    catalog_recount, photo_recount, short_name_recount, signup_recount, contact_retention_recount, reserve_recount,
    units_recount, portal_recount, tables_recount, promotion_recount, txn_recount, order_recount, money_recount,
    pay_recount, invoice_recount, receipt_recount, message_recount, events_recount, places_recount, work_recount,
    menu_recount, address_recount};

bool services_check_in (
    const struct services_config *config, struct state *state, struct arena *arena, char *drift, size_t drift_size)
{
    maitre_assert (arena->size - arena->used >= SERVICES_CHECK_ARENA_BYTES);
    struct services_reply reply = {0};
    struct service_meta meta;
    struct service_call call = {.config = config, .state = state, .arena = arena, .reply = &reply, .meta = &meta};
    call.damaged = !outcomes_meta_load (state, &meta); /* the parts read it */
    call.rules = meta.rules;
    call.time_ms = meta.log_time_ms;
    return recount_run (&call, parts, call.damaged ? 0 : sizeof parts / sizeof *parts, drift, drift_size);
}
