/* menu.Get: the dishes, their stock and the kitchen's hours, for now or for a chosen time. */
#include "node/services/ordering/menu/menu.h"

#include "node/services/catalog/gallery/gallery.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/price.h"
#include "node/services/ordering/order/order.h"

#define STEPS_MAX 800 /* more than three days of steps and of openings between them */
#define CURSOR_BYTES (4 + 4 + ID_SIZE)

/* ---- times */

/* The quarter hours for which the kitchen starts an order on that business day. */
static void list_times (
    struct service_call *call, const struct order_kitchen *kitchen, uint64_t day, struct menu_get_reply *reply)
{
    reply->times = service_alloc (call, MENU_GET_REPLY_TIMES_COUNT_MAX * sizeof *reply->times);
    if (day < kitchen->today || day > kitchen->last_day)
        return;
    uint64_t before_ms = day > 0 ? (day - 1) * ZONE_DAY_S * 1000 : 0; /* no zone is a day ahead of UTC */
    uint64_t from_ms = before_ms > call->time_ms ? before_ms : call->time_ms;
    for (unsigned step = 0; step < STEPS_MAX && reply->times_count < MENU_GET_REPLY_TIMES_COUNT_MAX; step++) {
        uint64_t wanted_ms = (from_ms + kitchen->ready_ms + ORDER_QUARTER_MS - 1) / ORDER_QUARTER_MS * ORDER_QUARTER_MS;
        struct order_timing timing = order_timing_of (call, kitchen, &wanted_ms);
        uint64_t opens_ms = order_timing_opens (kitchen, &timing);
        if (timing.day > day || opens_ms == UINT64_MAX)
            return;
        if (timing.day == day && opens_ms == timing.start_ms &&
            !order_board_is_full (call, &kitchen->provider, wanted_ms))
            reply->times[reply->times_count++] = wanted_ms;
        from_ms = opens_ms == timing.start_ms ? opens_ms + 1 : opens_ms;
    }
}

/* Fills in all that depends on the time alone, and returns the timing of an order from this menu. */
static struct order_timing describe_kitchen (
    struct service_call *call, const struct order_kitchen *kitchen, struct menu_get_reply *reply)
{
    const struct menu_get_request *request = call->request;
    struct order_timing timing = order_timing_of (call, kitchen, request->has_wanted_ms ? &request->wanted_ms : NULL);
    reply->day = request->has_day ? request->day : timing.day;
    list_times (call, kitchen, reply->day, reply);
    if (reply->day != timing.day && reply->times_count > 0)
        timing = order_timing_of (call, kitchen, &reply->times[0]);
    const char *reason = reply->day == timing.day         ? order_timing_obstacle (call, kitchen, &timing)
                         : reply->day < kitchen->today    ? "PAST"
                         : reply->day > kitchen->last_day ? "TOO_FAR_AHEAD"
                                                          : "SHUT";
    timing.day = reply->day;
    reply->last_day = kitchen->last_day;
    reply->open = reason == NULL;
    reply->has_reason = reason != NULL;
    reply->reason = bytes_text (reason != NULL ? reason : "");
    reply->opens_ms = order_kitchen_opens (kitchen, call->time_ms);
    reply->has_opens_ms = reply->opens_ms > call->time_ms && reply->opens_ms != UINT64_MAX;
    reply->has_promised_ms = reply->open && timing.has_promise;
    reply->promised_ms = timing.promised_ms;
    reply->handovers = order_handovers (&kitchen->provider);
    return timing;
}

/* ---- dishes */

/* Marks the choices that are sold out on that day. False if an option that must be chosen has none left. */
static bool show_options (struct offer *offer, uint64_t day)
{
    bool complete = true;
    for (size_t i = 0; i < offer->options_count; i++) {
        bool any = false;
        for (size_t k = 0; k < offer->options[i].choices_count; k++) {
            struct offer_choice *choice = &offer->options[i].choices[k];
            choice->has_gone = choice->gone = dish_choice_is_gone (choice, day);
            choice->has_sold_out_day = false;
            any = any || !choice->gone;
        }
        complete = complete && (any || offer->options[i].least == 0);
    }
    return complete;
}

static bool is_for_sale (struct service_call *call, const struct offer_head *head, uint64_t bucket)
{
    const struct order_line line = {.offer = head->offer, .quantity = 1, .has_bucket = true, .bucket = bucket};
    struct service_call guest = *call;
    guest.principal = (struct principal){.kind = PRINCIPAL_KIND_ANONYMOUS};
    bool allowed = order_is_for_sale (&guest, &line, head);
    if (guest.damaged)
        service_damage (call);
    return allowed;
}

static void show_dish (
    struct service_call *call, const struct id *id, const struct order_timing *timing, struct menu_dish *dish)
{
    struct key key = key_entity (TABLE_OFFER, id);
    struct offer offer;
    struct offer_head head;
    struct price_list prices;
    if (!service_load (call, &key, &offer_type, &offer) || !offer_head_load (call, id, &head)) {
        service_damage (call);
        return;
    }
    size_t mark = call->arena->used;
    uint64_t bucket = order_timing_bucket (call, &head, timing);
    uint32_t left = order_stock_left (call, &head, bucket, timing->day);
    bool offered = offer_has_range (&head, bucket, 1), has_choices = show_options (&offer, timing->day);
    price_list_open (call, &head, &prices);
    *dish = (struct menu_dish){.offer = *id,
        .name = offer.name,
        .has_description = offer.has_description,
        .description = offer.description,
        .has_section = offer.dish.has_section,
        .section = offer.dish.section,
        .price_minor = price_list_at (&prices, bucket),
        .currency = offer.currency,
        .decimals = offer_decimals (offer.currency),
        .has_allergens = offer.dish.has_allergens,
        .allergens = offer.dish.allergens,
        .has_options = offer.has_options,
        .options = offer.options,
        .options_count = offer.options_count,
        .orderable = left > 0 && has_choices && is_for_sale (call, &head, bucket),
        .sold_out = offered && (left == 0 || !has_choices),
        .has_available = left == 0 || !dish_is_unlimited (call, &head, bucket),
        .available = left,
        .has_prepaid = head.prepaid,
        .prepaid = head.prepaid,
        .has_bucket = calendar_bucket_s (&head) > 0,
        .bucket = bucket};
    call->arena->used = mark;
    dish->has_photo = gallery_cover (call, id, &dish->photo);
}

/* ---- pages: the cursor is the first dish of the next one */

static size_t first_of_page (struct bytes cursor, const struct menu_entry *entries, size_t count)
{
    if (cursor.len != CURSOR_BYTES)
        return 0;
    struct menu_entry next = {.rank = bytes_get_u32 (cursor.data), .position = bytes_get_u32 (cursor.data + 4)};
    memcpy (next.offer.b, cursor.data + 8, ID_SIZE);
    size_t first = 0;
    while (first < count && menu_entry_compare (&entries[first], &next) < 0)
        first++;
    return first;
}

static struct bytes token_at (struct service_call *call, const struct service_page *page, const struct menu_entry *next)
{
    uint8_t cursor[CURSOR_BYTES];
    bytes_put_u32 (cursor, next->rank);
    bytes_put_u32 (cursor + 4, next->position);
    memcpy (cursor + 8, next->offer.b, ID_SIZE);
    return service_page_token (call, page, bytes_of (cursor, sizeof cursor));
}

void menu_get_read (struct service_call *call)
{
    const struct menu_get_request *request = call->request;
    struct order_kitchen kitchen;
    struct service_page page;
    struct menu_entry *entries = NULL;
    size_t count = 0;
    if (request->has_day && request->has_wanted_ms) {
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", "a time has its own day; give only one of the two", "day");
        return;
    }
    if (!order_kitchen_load (call, &request->provider, &kitchen)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return;
    }
    if (!service_page_open (call, &page) || !menu_sort (call, &kitchen.provider, &entries, &count))
        return;
    struct menu_get_reply reply = {.dishes = service_alloc (call, page.limit * sizeof *reply.dishes),
        .sections = service_alloc (call, page.limit * sizeof *reply.sections),
        .has_times = page.cursor.len == 0};
    struct order_timing timing = describe_kitchen (call, &kitchen, &reply);
    size_t next = first_of_page (page.cursor, entries, count);
    for (; next < count && reply.dishes_count < page.limit; next++) {
        struct menu_dish *dish = &reply.dishes[reply.dishes_count];
        size_t before = call->arena->used;
        show_dish (call, &entries[next].offer, &timing, dish);
        if (call->damaged)
            return;
        if (!service_page_room (&page, reply.dishes_count, call->arena->used - before))
            break;
        reply.dishes_count++;
        if (dish->has_section && (next == 0 || entries[next - 1].rank != entries[next].rank))
            reply.sections[reply.sections_count++] = dish->section;
    }
    reply.has_page_token = next < count;
    if (reply.has_page_token)
        reply.page_token = token_at (call, &page, &entries[next]);
    service_reply_ok (call, &menu_get_reply_type, &reply);
}
