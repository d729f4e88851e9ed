/* services_check: one line per service, and the frame around them. */
#include "node/services/pricing/promotion.h"
#include "node/services/base/deleted/deleted.h"
#include "node/services/base/rows.h"
#include "node/services/booking/conflicts/conflicts.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/services.h"

#include "node/services/accounts/alias/alias.h"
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
#include "node/services/billing/till/till.h"
#include "node/services/inventory/portal/portal.h"
#include "node/services/inventory/table_calls/table_calls.h"
#include "node/services/inventory/units/units.h"
#include "node/services/messaging/events/events.h"
#include "node/services/messaging/inbox/inbox.h"
#include "node/services/messaging/message/message.h"
#include "node/services/messaging/work/work.h"
#include "node/services/ordering/address/address.h"
#include "node/services/ordering/menu/menu.h"
#include "node/services/ordering/order/order.h"
#include "schemas/runtime/assert.h"

#include <inttypes.h>
#include <stdio.h>

static service_recount *const parts[] = {outcomes_recount, outcomes_keys_recount, auth_recount, members_recount,
    catalog_recount, photo_recount, short_name_recount, signup_recount, alias_recount, contact_retention_recount,
    reserve_recount, units_recount, resource_recount, portal_recount, tables_recount, promotion_recount, txn_recount,
    order_recount, money_recount, account_recount, invoice_recount, receipt_recount, till_recount, message_recount,
    events_recount, places_recount, work_recount, menu_recount, address_recount, inbox_recount};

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

bool services_check_inventory (
    const struct services_config *config, struct state *state, struct arena *arena, char *report, size_t report_size)
{
    struct service_meta meta;
    struct deleted_view view;
    struct service_call call = {.config = config,
        .state = deleted_view_open (&view, state),
        .arena = arena,
        .reply = &(struct services_reply){0},
        .meta = &meta};
    uint64_t conflicts = 0, forgotten = 0;
    char provider[ID_TEXT_LEN + 1] = "", waiting[ID_TEXT_LEN + 1] = "";
    if (!outcomes_meta_load (state, &meta) || meta.rules < RULES_5)
        return true;
    call.rules = meta.rules;
    call.time_ms = meta.log_time_ms;
    size_t mark = arena->used;
    for (struct key at = {.len = 0}; rows_next (call.state, key_table (TABLE_PROVIDER), &at);) {
        const struct id id = rows_last_id (&at);
        uint64_t count = conflicts_count (&call, &id) + portal_double_bookings (&call, &id);
        conflicts += count;
        if (count > 0)
            id_format (&id, provider);
    }
    for (struct key at = {.len = 0};
         hold_first_due (state) > 0 && rows_next (call.state, key_table (TABLE_HOLD_DUE), &at); arena->used = mark) {
        const struct id id = rows_last_id (&at);
        struct reservation row;
        if (!reserve_load (&call, &id, &row) || row.stage != RESERVE_STAGE_WAITING || row.has_wanted || row.has_whole ||
            row.waits_until_ms <= call.time_ms || !waiting_fits (&call, &row))
            continue;
        forgotten++;
        id_format (&id, waiting);
    }
    if (conflicts + forgotten > 0)
        snprintf (report, report_size, "%" PRIu64 " booked twice%s%s; %" PRIu64 " waiting for what is free%s%s",
            conflicts, conflicts > 0 ? ", such as at provider " : "", provider, forgotten,
            forgotten > 0 ? ", such as " : "", waiting);
    return conflicts + forgotten == 0;
}
