/* What the kitchen changes during service: menu.SetSoldOut, menu.SetStock and menu.Pause. */
#include "node/services/ordering/menu/menu.h"

#include "node/services/base/rights.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/dish.h"

#define MINUTE_MS 60000

/* False after refusing. */
static bool open_dish (struct service_call *call, const struct id *id, struct offer *offer)
{
    if (!catalog_offer_open (call, id, 0, offer))
        return false;
    if (offer->kind == OFFER_KIND_DISH || offer->kind == OFFER_KIND_QUOTA)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_DISH",
        "this offer is not a dish or a quota; pause it or adjust its capacity instead", "offer");
    return false;
}

static void store_dish (struct service_call *call, struct offer *offer)
{
    const struct dish *dish = &offer->dish;
    offer->has_dish = dish->has_section || dish->has_position || dish->has_allergens || dish->has_daily_stock ||
                      dish->has_sold_out_day;
    catalog_offer_touch (call, offer);
    catalog_offer_store (call, offer);
    catalog_answer (call, &offer->offer, offer->version);
}

void menu_set_sold_out_apply (struct service_call *call)
{
    const struct menu_set_sold_out_request *request = call->request;
    struct offer offer;
    if (!open_dish (call, &request->offer, &offer))
        return;
    struct offer_choice *choice =
        request->has_choice ? dish_find_choice (offer.options, offer.options_count, request->choice) : NULL;
    if (request->has_choice && choice == NULL) {
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "BAD_OPTION", "the dish has no such choice; check its name", "choice");
        return;
    }
    uint64_t today = dish_today (call, &offer.provider);
    if (choice != NULL) {
        choice->has_sold_out_day = !request->undo;
        choice->sold_out_day = today;
    } else {
        offer.dish.has_sold_out_day = !request->undo;
        offer.dish.sold_out_day = today;
    }
    store_dish (call, &offer);
}

/* The capacity counts all portions ever sold, so it is what is taken plus what should be left. */
static uint64_t capacity_leaving (const struct offer_head *head, const struct counter_bucket *units, uint64_t portions)
{
    uint64_t capacity = (uint64_t) units->held + units->confirmed + portions - head->overbooking;
    return capacity < UNIT_COUNT_MAX ? capacity : UNIT_COUNT_MAX;
}

void menu_set_stock_apply (struct service_call *call)
{
    const struct menu_set_stock_request *request = call->request;
    struct offer offer;
    struct offer_head head;
    struct counter_bucket units;
    struct counter_shortage shortage;
    if (!open_dish (call, &request->offer, &offer))
        return;
    if (request->has_portions == (request->stock == MENU_STOCK_UNLIMITED)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "daily stock and what is left need a number of portions, and unlimited stock has none; correct it",
            "portions");
        return;
    }
    offer_head_make (&offer, &head);
    if (head.first != head.last || calendar_bucket_s (&head) > 0) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_DISH",
            "this dish is sold by date or slot; adjust its capacity instead", "offer");
        return;
    }
    counter_read (call, &head, head.first, 1, &units);
    if (request->stock == MENU_STOCK_LEFT &&
        (uint64_t) units.held + units.confirmed + request->portions < head.overbooking) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_DISH",
            "the dish's overbooking alone allows more portions than that; lower its overbooking first", "portions");
        return;
    }
    offer.capacity =
        request->stock == MENU_STOCK_LEFT ? capacity_leaving (&head, &units, request->portions) : UNIT_COUNT_MAX;
    offer.dish.has_daily_stock = request->stock == MENU_STOCK_DAILY;
    offer.dish.daily_stock = request->portions;
    /* AdjustCapacity may have given the one bucket a capacity of its own, which would hide the new one. */
    offer_head_make (&offer, &head);
    counter_read (call, &head, head.first, 1, &units);
    uint64_t total = offer.capacity + head.overbooking;
    if (units.total != (total < UNIT_COUNT_MAX ? total : UNIT_COUNT_MAX) &&
        !counter_set_capacity (call, &head, head.first, 1, head.capacity, &shortage)) {
        catalog_refuse_committed (call, &shortage);
        return;
    }
    store_dish (call, &offer);
}

void menu_pause_apply (struct service_call *call)
{
    const struct menu_pause_request *request = call->request;
    struct provider provider;
    if (!catalog_provider_load (call, &request->provider, &provider)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return;
    }
    if (!rights_may (call, &request->provider, RIGHT_STOCK)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner, staff and kitchen may pause its orders; ask one of them", "provider");
        return;
    }
    provider.has_menu = true;
    provider.menu.has_paused_until_ms = request->minutes > 0;
    provider.menu.paused_until_ms = call->time_ms + request->minutes * MINUTE_MS;
    catalog_provider_store_next (call, &provider);
    catalog_answer (call, &provider.provider, provider.version);
}
