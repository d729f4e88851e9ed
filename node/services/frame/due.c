/* Which timer entry is due next, and what is set aside after one has failed. */
#include "node/services/services.h"

#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/accounts/signup/signup.h"
#include "node/services/base/deleted/deleted.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/txn/txn_recovery.h"
#include "node/services/catalog/photo/photo.h"
#include "node/services/inventory/portal/portal.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/messaging/events/events.h"
#include "node/services/messaging/inbox/inbox.h"
#include "node/services/messaging/message/message.h"
#include "node/services/ordering/order/order.h"
#include "node/services/ordering/order/order_lookup.h"

static const uint64_t timer_kinds[] = {LOG_KIND_EXPIRE, LOG_KIND_RECOVERY, LOG_KIND_DROP_RECORDS, LOG_KIND_DROP_EVENTS,
    LOG_KIND_DROP_MESSAGES, LOG_KIND_INDEX_RESERVATIONS, LOG_KIND_ADOPT_STAYS}; /* by priority */

#define TIMER_KINDS_COUNT (sizeof timer_kinds / sizeof *timer_kinds)

static uint64_t earlier (uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

/* When the earliest hold or order runs out, or a contact is to be removed, from `from_ms` on. */
static uint64_t expire_deadline (struct state *state, const struct service_meta *meta, uint64_t from_ms)
{
    uint64_t others_ms = earlier (order_next_deadline (state, from_ms), contact_retention_deadline (state, from_ms));
    others_ms = earlier (others_ms, photo_next_deadline (state, from_ms));
    others_ms = earlier (others_ms, signup_next_deadline (state, from_ms));
    return earlier (others_ms, from_ms == 0 ? meta->next_deadline_ms : hold_next_due (state, from_ms));
}

static uint64_t deadline_of (const struct services_config *config, struct state *state, const struct service_meta *meta,
    const struct services_deferred *deferred, uint64_t kind)
{
    if (deferred->kinds & (1U << kind))
        return UINT64_MAX;
    switch (kind) {
    case LOG_KIND_EXPIRE:
        return expire_deadline (state, meta, deferred->expire_from_ms);
    case LOG_KIND_DROP_RECORDS:
        return outcomes_deadline (config, state, meta);
    case LOG_KIND_INDEX_RESERVATIONS:
        if (meta->rules >= RULES_5 && meta->events_last > 0)
            return inbox_is_complete (state) ? UINT64_MAX : 0; /* it comes after the other two */
        return reserve_lookup_is_complete (state) && order_lookup_is_complete (state) ? UINT64_MAX : 0;
    case LOG_KIND_ADOPT_STAYS:
        return units_adoption_is_due (state) || portal_convert_is_due (state) ? 0 : UINT64_MAX;
    case LOG_KIND_RECOVERY:
        return txn_recovery_is_due (config, state) ? 0 : UINT64_MAX;
    case LOG_KIND_DROP_EVENTS:
        return events_deadline (config, state, meta);
    default:
        return message_deadline (config, deleted_view_open (&(struct deleted_view){0}, state));
    }
}

uint64_t services_next_deadline (
    const struct services_config *config, struct state *state, const struct services_deferred *deferred)
{
    struct service_meta meta;
    uint64_t due_ms = UINT64_MAX;
    if (!outcomes_meta_load (state, &meta))
        return due_ms; /* the next apply reports the damage */
    for (size_t i = 0; i < TIMER_KINDS_COUNT; i++)
        due_ms = earlier (due_ms, deadline_of (config, state, &meta, deferred, timer_kinds[i]));
    return due_ms;
}

static void stamp_entry (const struct services_deferred *deferred, uint64_t time_ms, struct log_entry *entry)
{
    *entry = (struct log_entry){.kind = LOG_KIND_EXPIRE,
        .time_ms = time_ms,
        .has_cut = true,
        .cut = time_ms,
        .has_from = deferred->expire_from_ms != 0,
        .from = deferred->expire_from_ms};
}

static bool due_entry (const struct services_config *config, struct state *state,
    const struct services_deferred *deferred, uint64_t time_ms, struct log_entry *entry)
{
    struct service_meta meta;
    if (!outcomes_meta_load (state, &meta))
        return false;
    for (size_t i = 0; i < TIMER_KINDS_COUNT; i++) {
        uint64_t kind = timer_kinds[i], due_ms = deadline_of (config, state, &meta, deferred, kind);
        if (due_ms > time_ms)
            continue;
        if (kind == LOG_KIND_EXPIRE) {
            stamp_entry (deferred, time_ms, entry);
            if (due_ms < deferred->singly_before_ms)
                entry->cut = due_ms;
            return true;
        }
        *entry = (struct log_entry){.kind = kind, .time_ms = time_ms, .has_cut = true};
        if (kind == LOG_KIND_INDEX_RESERVATIONS || kind == LOG_KIND_ADOPT_STAYS || kind == LOG_KIND_RECOVERY)
            return true;
        entry->cut = kind == LOG_KIND_DROP_RECORDS  ? outcomes_cut (config, state, &meta, time_ms)
                     : kind == LOG_KIND_DROP_EVENTS ? events_cut (config, state, &meta, time_ms)
                                                    : message_cut (config, time_ms);
        return true;
    }
    return false;
}

size_t services_timer (const struct services_config *config, struct state *state,
    const struct services_deferred *deferred, uint64_t time_ms, uint8_t out[RULE_SET_TIMER_BYTES_MAX])
{
    struct log_entry entry;
    size_t len = 0;
    if (!due_entry (config, state, deferred, time_ms, &entry))
        stamp_entry (deferred, time_ms, &entry);
    enum status status = codec_encode (&log_entry_type, &entry, out, RULE_SET_TIMER_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    return len;
}

void services_defer (struct state *state, struct bytes failed_timer, struct services_deferred *deferred)
{
    struct log_entry failed;
    enum status status = codec_decode (&log_entry_type, failed_timer, CODEC_STRICT, NULL, &failed, NULL);
    maitre_assert (status == STATUS_OK);
    struct service_meta meta;
    uint64_t first_ms = failed.kind == LOG_KIND_EXPIRE && outcomes_meta_load (state, &meta)
                            ? expire_deadline (state, &meta, deferred->expire_from_ms)
                            : UINT64_MAX;
    if (first_ms == UINT64_MAX || first_ms > failed.cut)
        deferred->kinds |= 1U << failed.kind;
    else if (first_ms < failed.cut)
        deferred->singly_before_ms = failed.cut + 1;
    else
        deferred->expire_from_ms = first_ms + 1;
}
