/* services_check: one line per service, and the frame around them. */
#include "node/services/pricing/promotion.h"
#include "node/services/base/deleted/deleted.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/services.h"

#include "node/services/accounts/auth/auth.h"
#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/accounts/members/members.h"
#include "node/services/accounts/places/places.h"
#include "node/services/accounts/signup/signup.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/recount/recount.h"
#include "node/services/billing/invoice/invoice.h"
#include "node/services/billing/pay_calls/pay.h"
#include "node/services/billing/receipt/receipt.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/txn/txn.h"
#include "node/services/catalog/catalog.h"
#include "node/services/catalog/photo/photo.h"
#include "node/services/catalog/short_name/short_name.h"
#include "node/services/inventory/portal/portal.h"
#include "node/services/inventory/table_calls/table_calls.h"
#include "node/services/inventory/units/units.h"
#include "node/services/messaging/events/events.h"
#include "node/services/messaging/message/message.h"
#include "node/services/messaging/work/work.h"
#include "node/services/ordering/address/address.h"
#include "node/services/ordering/menu/menu.h"
#include "node/services/ordering/order/order.h"
#include "schemas/runtime/assert.h"

static service_recount *const parts[] = {outcomes_recount, outcomes_keys_recount, auth_recount, members_recount,
    catalog_recount, photo_recount, short_name_recount, signup_recount, contact_retention_recount, reserve_recount,
    units_recount, resource_recount, portal_recount, tables_recount, promotion_recount, txn_recount, order_recount,
    money_recount, account_recount, invoice_recount, receipt_recount, message_recount, events_recount, places_recount,
    work_recount, menu_recount, address_recount};

bool services_check (
    const struct services_config *config, struct state *state, struct arena *arena, char *drift, size_t drift_size)
{
    maitre_assert (arena->size - arena->used >= SERVICES_CHECK_ARENA_BYTES);
    struct services_reply reply = {0};
    struct service_meta meta;
    struct deleted_view view;
    struct service_call call = {
        .config = config, .state = deleted_view_open (&view, state), .arena = arena, .reply = &reply, .meta = &meta};
    call.damaged = !outcomes_meta_load (state, &meta); /* the parts read it */
    call.rules = meta.rules;
    call.time_ms = meta.log_time_ms;
    return recount_run (&call, parts, call.damaged ? 0 : sizeof parts / sizeof *parts, drift, drift_size);
}
