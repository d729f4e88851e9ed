/* avail.FindTable: for each time, the smallest table that seats the party and can be booked for the whole stay. */
#include "node/services/inventory/avail/avail.h"

#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/avail/avail_option.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/units/units_join.h"
#include "schemas/runtime/assert.h"

#define MINUTE_MS 60000
#define AROUND_MINUTES 180
#define WINDOW_MINUTES_MAX (50 * 60) /* a day on which a time zone crosses the date line has 48 hours */
#define AT_MS_MAX ((uint64_t) DAY_NUMBER_MAX * ZONE_DAY_S * 1000)
#define SIZE_UNKNOWN (UINT16_MAX + 1) /* a table that is known to fit is preferred */
#define NEAREST_MAX AVAIL_FIND_TABLE_REPLY_NEAREST_MS_COUNT_MAX

/* Slots of 5 to 30 minutes that divide an hour start at 28 different minutes of it, whatever their phases. */
static_assert (WINDOW_MINUTES_MAX / 60 * 28 <= AVAIL_FIND_TABLE_REPLY_TIMES_COUNT_MAX, "every start fits in a reply");

/* The smallest table so far for one time. */
struct choice {
    uint32_t size; /* avail_table_rank; 0: none */
    uint8_t currency[CURRENCY_TEXT_LEN_MAX];
    struct avail_option option;
};

struct finder {
    const struct avail_find_table_request *request;
    struct provider provider;
    uint64_t from_minute, to_minute; /* since 1970: the starts that are listed, without the last */
    struct choice *times;            /* one for each of these minutes */
    struct choice requested;
    struct offer_head blamed; /* the table whose refusal explains why the requested time has none */
    bool has_blamed, blamed_is_free;
    struct id last_seen;
    bool is_second_pass;
    struct units_failures failures;
};

static uint32_t size_of (const struct offer_head *head)
{
    return head->people > 0 ? head->people : SIZE_UNKNOWN;
}

bool avail_table_seats (struct service_call *call, const struct offer_head *head, uint64_t people)
{
    return units_are_tables (head) ? units_tables_seat (call, head, people)
                                   : head->people == 0 || people <= head->people;
}

static struct seating_rules rules_at (const struct finder *finder, uint64_t start_s)
{
    return seating_rules_of (&finder->provider, finder->request->people, start_s);
}

static uint64_t minutes_of (const struct finder *finder, struct seating_rules rules)
{
    return finder->request->has_minutes ? finder->request->minutes : seating_stay_minutes (&rules);
}

static struct reserve_item item_at (const struct finder *finder, const struct offer_head *head, uint64_t start_ms)
{
    struct reserve_item item = {.offer = head->offer, .has_people = true, .people = finder->request->people};
    struct seating_rules rules = rules_at (finder, calendar_start_s (head, calendar_slot_at (head, start_ms / 1000)));
    avail_item_seat (head, &rules, start_ms, minutes_of (finder, rules), &item);
    if (!finder->request->has_minutes)
        avail_item_lengthen (head, &item);
    return item;
}

static void consider (struct service_call *call, struct finder *finder, const struct offer_head *head,
    const struct reserve_item *item, struct choice *choice)
{
    struct avail_option option;
    /* Of equal tables, the first offer has it. */
    uint32_t best =
        choice->size != 0 ? choice->size + (id_compare (&head->offer, &choice->option.item.offer) < 0) : UINT32_MAX;
    /* No table is smaller than the party, and without names all tables of an offer are alike. */
    uint32_t least =
        units_table_rank (units_are_tables (head) ? item->people : head->people, 1, units_are_tables (head));
    uint32_t rank = best > least ? avail_option_make_table (call, head, item, best, &finder->failures, &option) : best;
    if (rank >= best)
        return;
    choice->size = rank;
    choice->option = option;
    choice->option.currency =
        bytes_of (memcpy (choice->currency, head->currency, sizeof choice->currency), sizeof choice->currency);
}

/* A free table that a rule forbids says more than one that is taken. */
static void consider_blame (
    struct service_call *call, struct finder *finder, const struct offer_head *head, const struct reserve_item *item)
{
    bool is_free = avail_units_throughout (call, head, item->first, item->count) > 0;
    if (finder->has_blamed && (!is_free || (finder->blamed_is_free && size_of (&finder->blamed) <= size_of (head))))
        return;
    finder->blamed = *head;
    finder->has_blamed = true;
    finder->blamed_is_free = is_free;
}

/* Staff may book the past and outside opening hours, but such times are suggested to nobody. */
static void consider_times (struct service_call *call, struct finder *finder, const struct offer_head *head)
{
    uint64_t step = calendar_bucket_s (head) / 60, phase = calendar_phase_s (head) / 60;
    uint64_t first = (finder->from_minute + step - 1 - phase) / step * step + phase;
    struct hours hours;
    hours_open (call, head, &hours);
    for (uint64_t minute = first; minute < finder->to_minute; minute += step) {
        struct reserve_item item = item_at (finder, head, minute * MINUTE_MS);
        if (minute * MINUTE_MS >= call->time_ms && hours_is_open (&hours, item.first))
            consider (call, finder, head, &item, &finder->times[minute - finder->from_minute]);
    }
}

static enum service_row visit_offer (struct service_call *call, void *argument, const struct id *id)
{
    struct finder *finder = argument;
    struct offer_head head;
    finder->last_seen = *id;
    if (!offer_head_load (call, id, &head)) {
        service_damage (call);
        return SERVICE_ROW_SKIPPED;
    }
    if (!seating_is_table (&head) || head.state != OFFER_STATE_OPEN || offer_is_suspended (call, &head.provider))
        return SERVICE_ROW_SKIPPED;
    struct reserve_item item = item_at (finder, &head, finder->request->at_ms);
    if (!avail_table_seats (call, &head, item.people))
        return SERVICE_ROW_SKIPPED;
    if (!finder->is_second_pass)
        consider_blame (call, finder, &head, &item);
    /* Joining small tables needs the longest searches, and a table of the right size makes most of them needless. */
    if ((size_of (&head) < item.people) != finder->is_second_pass)
        return SERVICE_ROW_SKIPPED;
    if (finder->request->has_at_ms)
        consider (call, finder, &head, &item, &finder->requested);
    consider_times (call, finder, &head);
    return SERVICE_ROW_SKIPPED; /* a choice has its own copy */
}

static void visit_offers (struct service_call *call, struct finder *finder)
{
    struct key prefix = key_entity (TABLE_PROVIDER_OFFER, &finder->request->provider);
    struct service_page page = {.limit = 1};
    while (service_list (call, &page, &prefix, false, visit_offer, finder).len > 0)
        page.cursor = id_bytes (&finder->last_seen);
}

/* Sets the minutes in which a listed stay may start. False after refusing. */
static bool open_window (struct service_call *call, struct finder *finder)
{
    const struct avail_find_table_request *request = finder->request;
    if (request->has_at_ms == request->has_day) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "a search for a table needs either a time of arrival or a day; give exactly one of them", "day");
        return false;
    }
    if (request->at_ms > AT_MS_MAX) {
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", "that time is too far ahead; check the year", "at_ms");
        return false;
    }
    if (!catalog_provider_load (call, &request->provider, &finder->provider)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return false;
    }
    if (request->has_at_ms) {
        uint64_t minute = request->at_ms / MINUTE_MS;
        finder->from_minute = minute > AROUND_MINUTES ? minute - AROUND_MINUTES : 0;
        finder->to_minute = minute + AROUND_MINUTES + 1;
        return true;
    }
    uint64_t from = hours_first_of_day (&finder->provider, request->day, 60, 0),
             to = hours_first_of_day (&finder->provider, request->day + 1, 60, 0);
    finder->from_minute = from;
    finder->to_minute = to < from ? from : to - from > WINDOW_MINUTES_MAX ? from + WINDOW_MINUTES_MAX : to;
    return true;
}

static bool has_table (const struct finder *finder, uint64_t minute)
{
    return minute >= finder->from_minute && minute < finder->to_minute &&
           finder->times[minute - finder->from_minute].size != 0;
}

/* Of two times that are equally far from the requested one, the earlier is taken first. */
static size_t find_nearest (const struct finder *finder, uint64_t nearest_ms[NEAREST_MAX])
{
    uint64_t at = finder->request->at_ms / MINUTE_MS;
    size_t count = 0;
    for (uint64_t away = 0; away <= AROUND_MINUTES; away++) {
        if (count < NEAREST_MAX && away <= at && has_table (finder, at - away)) {
            memmove (nearest_ms + 1, nearest_ms, count++ * sizeof *nearest_ms);
            nearest_ms[0] = (at - away) * MINUTE_MS;
        }
        if (count < NEAREST_MAX && away > 0 && has_table (finder, at + away))
            nearest_ms[count++] = (at + away) * MINUTE_MS;
    }
    return count;
}

static struct avail_obstacle find_obstacle (struct service_call *call, const struct finder *finder)
{
    if (!finder->has_blamed)
        return (struct avail_obstacle){.status = STATUS_FAILED_PRECONDITION,
            .reason = BYTES_LITERAL ("TOO_SMALL"),
            .message = bytes_text (rights_may (call, &finder->request->provider, RIGHT_BOOKINGS)
                                       ? "there is no table for a party of that size; list a combination for it, or "
                                         "book one table and assign more"
                                       : "there is no table for a party of that size; ask the restaurant")};
    if (!finder->blamed_is_free)
        return (struct avail_obstacle){.status = STATUS_FAILED_PRECONDITION,
            .reason = BYTES_LITERAL ("SOLD_OUT"),
            .message = BYTES_LITERAL ("no table is free then; take another time")};
    struct reserve_item item = item_at (finder, &finder->blamed, finder->request->at_ms);
    return avail_option_obstacle (call, &finder->blamed, &item);
}

static void find_table (struct service_call *call)
{
    const struct avail_find_table_request *request = call->request;
    struct finder finder = {.request = request};
    uint64_t nearest_ms[NEAREST_MAX];
    if (!open_window (call, &finder))
        return;
    size_t window = finder.to_minute - finder.from_minute;
    finder.times = service_zero (call, (window + 1) * sizeof *finder.times);
    visit_offers (call, &finder);
    finder.is_second_pass = true;
    visit_offers (call, &finder);

    struct avail_find_table_reply reply = {
        .minutes = minutes_of (
            &finder, rules_at (&finder, request->has_at_ms ? request->at_ms / 1000 : finder.from_minute * 60)),
        .has_table = finder.requested.size != 0,
        .table = finder.requested.option,
        .times = service_alloc (call, AVAIL_FIND_TABLE_REPLY_TIMES_COUNT_MAX * sizeof *reply.times),
        .nearest_ms = nearest_ms};
    for (size_t i = 0; i < window; i++)
        if (finder.times[i].size != 0)
            reply.times[reply.times_count++] = finder.times[i].option;
    reply.has_obstacle = !finder.has_blamed || (request->has_at_ms && !reply.has_table);
    if (reply.has_obstacle) {
        reply.obstacle = find_obstacle (call, &finder);
        reply.nearest_ms_count = find_nearest (&finder, nearest_ms);
    }
    if (!call->damaged)
        service_reply_ok (call, &avail_find_table_reply_type, &reply);
}

void avail_find_table_read (struct service_call *call)
{
    const struct avail_find_table_request *request = call->request;
    avail_answer (call, request->has_reservation ? &request->reservation : NULL, find_table);
}
