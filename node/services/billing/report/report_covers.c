/* report.Covers: parties and their guests, on the day on which their tables begin. */
#include "node/services/billing/report/report.h"

#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/counter_page.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/units/resource.h"

enum { PARTIES, COVERS, WITHOUT_SIZE, NO_SHOWS, NO_SHOW_COVERS, MINUTES };

/* An item of a booking that the report is about. */
struct sitting {
    const struct reserve_item *item;
    uint64_t begin_s, end_s, day;
    uint64_t days, minutes; /* a hire by the day has these minutes on each of its days */
    bool no_show;
};

static bool is_reported (const struct report *report, const struct offer_head *head)
{
    const struct report_bookings_request *request = report->call->request;
    return id_equal (&head->provider, &report->query.provider) && calendar_bucket_s (head) > 0 &&
           head->kind == (request->has_kind ? request->kind : OFFER_KIND_TABLE);
}

static void add (struct report *report, uint64_t day, const struct id *offer, const int64_t sums[REPORT_SUMS])
{
    const struct report_bookings_request *request = report->call->request;
    struct report_group group = report_group_of (request->by_offer ? offer : NULL, (struct bytes){0});
    report_add (report, day, &group, sums);
}

/* What one unit of one bucket adds to the time used. A session counts once, whatever its places: add_sessions. */
static uint64_t bucket_minutes (const struct resource_users *users, const struct offer_head *head)
{
    struct resource_use use = resource_use_of (users, &head->offer);
    if (use.sessions_count > 0)
        return 0;
    return use.has_day_period ? use.day_period.to_minute - use.day_period.from_minute : calendar_bucket_s (head) / 60;
}

static size_t find_sittings (struct report *report, const struct resource_users *users,
    const struct reservation *booking, struct sitting *sittings)
{
    size_t count = 0;
    bool cancelled = report_is_cancelled_no_show (report, booking);
    if (booking->state != RESERVE_STATE_CONFIRMED && !cancelled)
        return 0;
    for (size_t i = 0; i < booking->items_count; i++) {
        const struct reserve_item *item = &booking->items[i];
        struct offer_head head;
        if (!offer_head_load (report->call, &item->offer, &head) || !is_reported (report, &head))
            continue;
        uint32_t bucket_s = calendar_bucket_s (&head);
        uint64_t begin_s = calendar_start_s (&head, item->first),
                 days = zone_on_clock (bucket_s) ? 1 : reserve_item_count (item);
        sittings[count++] = (struct sitting){.item = item,
            .begin_s = begin_s,
            .end_s = begin_s + (uint64_t) reserve_item_count (item) * bucket_s,
            .day = zone_on_clock (bucket_s) ? hours_business_day (&report->provider, begin_s * 1000) : item->first,
            .days = days,
            .minutes =
                bucket_minutes (users, &head) * (reserve_item_count (item) / days) * reserve_item_quantity (item),
            .no_show = cancelled || reserve_item_stage (booking, i) == RESERVE_STAGE_NO_SHOW};
    }
    return count;
}

/* 0 if the item does not say. */
static int64_t guests_of (const struct reserve_item *item)
{
    return (int64_t) (item->has_people ? item->people : item->adults + item->children_count);
}

/* A party that stays on, or changes tables, has not arrived again. */
static bool continues (const struct sitting *sittings, size_t count, size_t i)
{
    for (size_t k = 0; k < count; k++)
        if (sittings[k].end_s == sittings[i].begin_s)
            return true;
    return false;
}

/* Items that begin together are one party, which counts for the offer of the first of them. */
static void add_booking (struct report *report, void *argument, const struct reservation *booking)
{
    struct sitting sittings[RESERVATION_ITEMS_COUNT_MAX];
    size_t count = find_sittings (report, argument, booking, sittings);
    for (size_t i = 0; i < count; i++) {
        const struct sitting *sitting = &sittings[i];
        bool first = !continues (sittings, count, i);
        int64_t guests = 0, sums[REPORT_SUMS] = {0};
        for (size_t k = 0; k < count; k++) {
            if (sittings[k].begin_s != sitting->begin_s)
                continue;
            first = first && k >= i;
            guests += guests_of (sittings[k].item);
        }
        for (uint64_t day = amount_max (sitting->day + 1, report->first_day);
             !sitting->no_show && day < sitting->day + sitting->days && day <= report->last_day; day++)
            add (report, day, &sitting->item->offer, (int64_t[REPORT_SUMS]){[MINUTES] = (int64_t) sitting->minutes});
        if (sitting->day < report->first_day || sitting->day > report->last_day)
            continue;
        sums[sitting->no_show ? NO_SHOWS : PARTIES] = first;
        sums[sitting->no_show ? NO_SHOW_COVERS : COVERS] = first ? guests : 0;
        sums[WITHOUT_SIZE] = first && !sitting->no_show && guests == 0;
        sums[MINUTES] = sitting->no_show ? 0 : (int64_t) sitting->minutes;
        add (report, sitting->day, &sitting->item->offer, sums);
    }
}

/* The time in which anybody has booked a place of the class. */
static void add_sessions (struct report *report, const struct offer_head *head)
{
    uint32_t bucket_s = calendar_bucket_s (head), phase_s = calendar_phase_s (head);
    for (uint64_t day = report->first_day; day <= report->last_day; day++, report->steps++) {
        uint64_t first = amount_max (hours_first_of_day (&report->provider, day, bucket_s, phase_s), head->first);
        uint64_t end =
            amount_min (hours_first_of_day (&report->provider, day + 1, bucket_s, phase_s), head->last + UINT64_C (1));
        int64_t sums[REPORT_SUMS] = {0};
        struct counter_page page = {0};
        for (uint64_t bucket = first; bucket < end; bucket++) {
            if (bucket == first || bucket % COUNTER_PAGE_BUCKETS == 0)
                counter_page_load (report->call, &head->offer, (uint32_t) (bucket / COUNTER_PAGE_BUCKETS), &page);
            sums[MINUTES] += counter_page_confirmed (&page, bucket % COUNTER_PAGE_BUCKETS) > 0 ? bucket_s / 60 : 0;
        }
        if (sums[MINUTES] > 0)
            add (report, day, &head->offer, sums);
    }
}

/* A class with several tickets counts once, under its quota. */
static bool is_reported_class (struct report *report, const struct resource_users *users, const struct offer_head *head)
{
    for (size_t i = 0; i < users->users_count && id_is_zero (&head->quota); i++) {
        const struct offer_head ticket = offer_head_of (report->call, &users->users[i].offer);
        if (taken_from (&ticket, &head->offer) && is_reported (report, &ticket))
            return true;
    }
    return false;
}

static bool add_window (struct report *report, void *argument)
{
    const struct resource_users *users = argument;
    if (!report_bookings_walk (report, add_booking, argument))
        return false;
    for (size_t i = 0; i < users->users_count; i++) {
        struct offer_head head = offer_head_of (report->call, &users->users[i].offer);
        if (users->users[i].use.sessions_count > 0 && is_reported_class (report, users, &head))
            add_sessions (report, &head);
    }
    return true;
}

static struct report_covers_row *make_rows (const struct report *report, const struct report_cells *cells)
{
    struct report_covers_row *rows = service_alloc (report->call, cells->count * sizeof *rows);
    for (size_t i = 0; i < cells->count; i++) {
        const struct report_cell *cell = &cells->cells[i];
        struct bytes name = report_offer_name (report, &cell->group.offer);
        rows[i] = (struct report_covers_row){.has_day = cells == &report->days,
            .day = cell->day,
            .has_offer = name.len > 0,
            .offer = cell->group.offer,
            .has_name = name.len > 0,
            .name = name,
            .parties = (uint64_t) cell->sums[PARTIES],
            .covers = (uint64_t) cell->sums[COVERS],
            .parties_without_size = (uint64_t) cell->sums[WITHOUT_SIZE],
            .has_minutes = report->call->rules >= RULES_4,
            .minutes = (uint64_t) cell->sums[MINUTES],
            .no_shows = (uint64_t) cell->sums[NO_SHOWS],
            .no_show_covers = (uint64_t) cell->sums[NO_SHOW_COVERS]};
    }
    return rows;
}

void report_covers_read (struct service_call *call)
{
    struct report *report = report_open (call, report_bookings_query (call->request));
    if (report == NULL || !report_check_index (call, reserve_lookup_is_complete (call->state)))
        return;
    struct resource_users users;
    resource_users_load (call, &report->query.provider, &users);
    if (!report_run (report, REPORT_WINDOW_DAYS_MAX / 2, add_window, &users))
        return;
    struct report_covers_reply reply = {.days = make_rows (report, &report->days),
        .days_count = report->days.count,
        .totals = make_rows (report, &report->totals),
        .totals_count = report->totals.count,
        .has_page_token = report->page_token.len > 0,
        .page_token = report->page_token};
    service_reply_ok (call, &report_covers_reply_type, &reply);
}
