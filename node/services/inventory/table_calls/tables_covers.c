/* tables.Covers: the guests who arrive and are seated in each quarter hour of a day, at all of a provider's tables. */
#include "node/services/inventory/table_calls/table_calls.h"

#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/hours.h"

#define RESERVATIONS_MAX 50000 /* around the day, including cancelled ones */

struct count {
    struct tables_covers_reply reply;
    struct reserve_walk walk;
    uint64_t first; /* the day's first quarter hour, counted since 1970 */
    size_t seen;
};

static void add_item (
    struct count *count, const struct offer_head *head, const struct reserve_item *item, uint32_t taken)
{
    uint64_t guests = seating_party (head, item), end = count->first + count->reply.quarters_count;
    uint64_t arrival = calendar_start_s (head, item->first) / SEATING_QUARTER_S;
    uint64_t leaves_s = calendar_start_s (head, item->first + taken);
    if (arrival >= count->first && arrival < end) {
        count->reply.quarters[arrival - count->first].arriving += guests;
        count->reply.covers += guests;
    }
    for (uint64_t quarter = arrival > count->first ? arrival : count->first;
         taken > 0 && quarter < end && quarter * SEATING_QUARTER_S < leaves_s; quarter++)
        count->reply.quarters[quarter - count->first].seated += guests;
}

static enum service_row add_reservation (struct service_call *call, void *argument, const struct id *id)
{
    const struct tables_covers_request *request = call->request;
    struct count *count = argument;
    struct reservation reservation;
    if (count->seen++ == RESERVATIONS_MAX)
        return SERVICE_ROW_FULL;
    count->walk.scanned = 0; /* sums have no pages, so the limit of a page does not apply */
    if (!reserve_load (call, id, &reservation)) {
        service_damage (call);
        return SERVICE_ROW_SKIPPED;
    }
    bool counts = reservation.state == RESERVE_STATE_HELD || reservation.state == RESERVE_STATE_CONFIRMED;
    for (size_t i = 0; counts && i < reservation.items_count; i++) {
        const struct reserve_item *item = &reservation.items[i];
        struct offer_head head;
        if (offer_head_load (call, &item->offer, &head) && seating_is_table (&head) &&
            id_equal (&head.provider, &request->provider) &&
            reserve_item_stage (&reservation, i) != RESERVE_STAGE_NO_SHOW)
            add_item (count, &head, item, reserve_item_taken (&reservation, item));
    }
    return SERVICE_ROW_SKIPPED;
}

static void open_day (struct service_call *call, const struct provider *provider, struct count *count)
{
    const struct tables_covers_request *request = call->request;
    struct tables_covers_reply *reply = &count->reply;
    reply->day = request->has_day ? request->day : hours_business_day (provider, call->time_ms);
    reply->has_pacing = provider->seating.has_pacing;
    reply->pacing = provider->seating.pacing;
    reply->quarters = service_zero (call, TABLES_COVERS_REPLY_QUARTERS_COUNT_MAX * sizeof *reply->quarters);
    count->first = hours_first_of_day (provider, reply->day, SEATING_QUARTER_S, 0);
    uint64_t end = hours_first_of_day (provider, reply->day + 1, SEATING_QUARTER_S, 0);
    for (uint64_t at = count->first; at < end && reply->quarters_count < TABLES_COVERS_REPLY_QUARTERS_COUNT_MAX; at++) {
        uint64_t pacing = seating_rules_of (provider, 1, at * SEATING_QUARTER_S).pacing;
        reply->quarters[reply->quarters_count++] = (struct covers_quarter){.at_ms = at * SEATING_QUARTER_S * 1000,
            .has_pacing = pacing > 0 && call->rules >= RULES_4,
            .pacing = pacing};
    }
}

void tables_covers_read (struct service_call *call)
{
    const struct tables_covers_request *request = call->request;
    const struct service_page page = {.limit = 1};
    struct count count = {.walk = {.page = &page, .visit = add_reservation, .argument = &count}};
    struct provider provider;
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_BOOKINGS) ||
        !catalog_provider_load (call, &request->provider, &provider))
        return;
    if (!reserve_lookup_is_complete (call->state)) {
        service_refuse (call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING",
            "the existing reservations are still being indexed after the upgrade; try again in a minute", NULL);
        return;
    }
    open_day (call, &provider, &count);
    reserve_walk_days (call, &count.walk, &request->provider, count.reply.day, count.reply.day);
    if (count.walk.token.len > 0)
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "the provider has too many reservations around that day to add them up; list them instead",
            &(struct refusal){.has_limit = true, .limit = RESERVATIONS_MAX});
    else if (!call->damaged)
        service_reply_ok (call, &tables_covers_reply_type, &count.reply);
}
