/* reserve.ListDay: the front desk's three lists of one day. Each call counts and sorts the whole day, and returns one page. */
#include <stdlib.h>

#include "node/services/accounts/contact/contact_find.h"
#include "node/services/base/rights.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve_find.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/stock/calendar.h"

#define OVERDUE_DAYS 14 /* the most that the schema allows */
#define ENTRIES_MAX                                                                                                    \
    (2 * (size_t) SERVICE_PAGE_SCANNED_MAX) /* of the walk for the day, and of that for overdue guests */

/* Entries are ordered by their bytes. The stage is not among them, so that a check-in moves no row. */
struct entry {
    uint8_t start_s[8], unit[24], name[40];
    struct id reservation;
};

struct desk_day {
    const struct id *provider;
    uint64_t list;
    bool is_today;
    struct reserve_find find; /* for the days that are being walked */
    struct reserve_list_day_reply reply;
    struct entry *entries; /* of the requested list */
    size_t count;
};

/* The provider's share of a booking. */
struct share {
    enum reserve_stage stage;
    uint64_t start_s;
};

static struct share share_of (struct service_call *call, const struct id *provider, const struct reservation *booking)
{
    struct share share = {.stage = RESERVE_STAGE_CONFIRMED, .start_s = UINT64_MAX};
    for (size_t i = 0; i < booking->items_count; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &booking->items[i].offer, &head) || !id_equal (&head.provider, provider) ||
            calendar_bucket_s (&head) == 0 || calendar_start_s (&head, booking->items[i].first) >= share.start_s)
            continue;
        share = (struct share){reserve_item_stage (booking, i), calendar_start_s (&head, booking->items[i].first)};
    }
    return share;
}

static bool has_guests (
    struct service_call *call, const struct desk_day *day, const struct reservation *booking, uint64_t guests)
{
    struct reserve_list_request request = {
        .has_provider = true, .provider = *day->provider, .has_guests = true, .guests = guests};
    struct reserve_find find = day->find;
    find.request = &request;
    return reserve_find_fits (call, &find, booking);
}

static void show (struct service_call *call, struct reservation *booking)
{
    struct reserve_part part = reserve_part (call, booking, RIGHT_BOOKINGS);
    reserve_show_part (call, booking, &part);
    reserve_show_row (call, booking);
}

static void add_entry (struct service_call *call, struct desk_day *day, struct reservation *booking, uint64_t start_s)
{
    struct entry *entry = &day->entries[day->count++];
    *entry = (struct entry){.reservation = booking->reservation};
    show (call, booking);
    if (day->list == RESERVE_DAY_LIST_ARRIVALS)
        bytes_put_u64 (entry->start_s, start_s);
    else if (booking->assignments_count > 0 && booking->assignments[0].units_count > 0)
        contact_find_sort_key (call, booking->assignments[0].units[0], entry->unit, sizeof entry->unit);
    if (booking->has_contact && booking->contact.has_name)
        contact_find_sort_key (call, booking->contact.name, entry->name, sizeof entry->name);
}

/* In which lists a booking is. */
struct lists {
    bool arrivals, in_house, departures;
};

static struct lists lists_of (
    struct service_call *call, const struct desk_day *day, const struct reservation *booking, enum reserve_stage stage)
{
    bool checked_in = stage == RESERVE_STAGE_CHECKED_IN, absent = stage == RESERVE_STAGE_NO_SHOW;
    bool leaves = has_guests (call, day, booking, RESERVE_GUESTS_LEAVING);
    if (day->find.last_day < day->reply.day) { /* an overdue guest, unless the walk for the day has counted them */
        struct desk_day today = *day;
        today.find.first_day = today.find.last_day = day->reply.day;
        bool overdue = checked_in && leaves && !has_guests (call, &today, booking, RESERVE_GUESTS_ARRIVING) &&
                       !has_guests (call, &today, booking, RESERVE_GUESTS_STAYING) &&
                       !has_guests (call, &today, booking, RESERVE_GUESTS_LEAVING);
        return (struct lists){.in_house = overdue, .departures = overdue};
    }
    bool arrives = has_guests (call, day, booking, RESERVE_GUESTS_ARRIVING);
    bool stays = has_guests (call, day, booking, RESERVE_GUESTS_STAYING);
    bool late = day->is_today && stage == RESERVE_STAGE_CONFIRMED && (stays || leaves);
    return (struct lists){.arrivals = arrives || late,
        .in_house = day->is_today ? checked_in && (arrives || stays || leaves) : !absent && (arrives || stays),
        .departures = leaves && !absent};
}

static enum service_row visit (struct service_call *call, void *argument, const struct id *id)
{
    struct desk_day *day = argument;
    struct reservation booking;
    if (!reserve_load (call, id, &booking)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if (booking.state != RESERVE_STATE_CONFIRMED)
        return SERVICE_ROW_SKIPPED;
    struct share share = share_of (call, day->provider, &booking);
    if (day->find.last_day < day->reply.day && share.stage != RESERVE_STAGE_CHECKED_IN)
        return SERVICE_ROW_SKIPPED;
    struct lists in = lists_of (call, day, &booking, share.stage);
    day->reply.arrivals += in.arrivals;
    day->reply.in_house += in.in_house;
    day->reply.departures += in.departures;
    day->reply.to_check_in += in.arrivals && share.stage == RESERVE_STAGE_CONFIRMED;
    day->reply.to_check_out += in.departures && share.stage == RESERVE_STAGE_CHECKED_IN;
    if (day->list == RESERVE_DAY_LIST_ARRIVALS   ? in.arrivals
        : day->list == RESERVE_DAY_LIST_IN_HOUSE ? in.in_house
                                                 : in.departures)
        add_entry (call, day, &booking, share.start_s);
    return SERVICE_ROW_SKIPPED; /* the walk takes its memory back */
}

/* Adds the bookings of these days. If they are too many, it adds none and returns false. */
static bool add_days (struct service_call *call, struct desk_day *day, uint64_t first_day, uint64_t last_day)
{
    struct desk_day next = *day;
    struct reserve_walk walk = {.page = &(struct service_page){0}, .visit = visit, .argument = &next};
    next.find.first_day = first_day;
    next.find.last_day = last_day;
    reserve_walk_days (call, &walk, day->provider, first_day, last_day);
    if (walk.token.len == 0)
        *day = next;
    return walk.token.len == 0;
}

/* A business with too many bookings for the whole search still sees yesterday's. */
static void add_overdue (struct service_call *call, struct desk_day *day)
{
    uint64_t today = day->reply.day;
    if (!day->is_today || today < OVERDUE_DAYS)
        return;
    if (add_days (call, day, today - OVERDUE_DAYS, today - 1))
        day->reply.overdue_days = OVERDUE_DAYS;
    else if (add_days (call, day, today - 1, today - 1))
        day->reply.overdue_days = 1;
}

static int compare (const void *a, const void *b)
{
    return memcmp (a, b, sizeof (struct entry));
}

/* The page's cursor is the position of its first row. The entries' memory is reused for the rows. */
static void fill_page (struct service_call *call, struct desk_day *day, struct service_page *page, size_t mark)
{
    const struct reserve_list_day_request *request = call->request;
    struct reserve_list_day_reply *reply = &day->reply;
    struct id ids[PAGE_SIZE_MAX];
    size_t first = page->cursor.len == 4 ? bytes_get_u32 (page->cursor.data) : request->offset, count = 0;
    for (; count < page->limit && first + count < day->count; count++)
        ids[count] = day->entries[first + count].reservation;
    call->arena->used = mark;
    reply->reservations = service_alloc (call, count * sizeof *reply->reservations);
    for (; reply->reservations_count < count; reply->reservations_count++) {
        struct reservation *row = &reply->reservations[reply->reservations_count];
        size_t before = call->arena->used;
        if (!reserve_load (call, &ids[reply->reservations_count], row))
            break;
        show (call, row);
        if (!service_page_room (page, reply->reservations_count, call->arena->used - before))
            break;
    }
    uint8_t next[4];
    bytes_put_u32 (next, (uint32_t) (first + reply->reservations_count));
    reply->has_page_token = first + reply->reservations_count < day->count;
    reply->page_token = service_page_token (call, page, bytes_of (next, sizeof next));
}

/* False after refusing. */
static bool open_day (struct service_call *call, struct desk_day *day)
{
    const struct reserve_list_day_request *request = call->request;
    struct key key = key_entity (TABLE_PROVIDER, &request->provider);
    struct provider *provider = service_alloc (call, sizeof *provider);
    if (!service_load (call, &key, &provider_type, provider))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    else if (!rights_may (call, &request->provider, RIGHT_BOOKINGS))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators list its guests; ask at the desk", "provider");
    else if (!reserve_lookup_is_complete (call->state))
        service_refuse (call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING",
            "the bookings from before the upgrade are still being indexed; try again in a minute", NULL);
    if (call->answered)
        return false;
    *day = (struct desk_day){.provider = &request->provider,
        .list = request->has_list ? request->list : RESERVE_DAY_LIST_ARRIVALS,
        .find = {.by_days = true, .zone = provider->has_zone ? &provider->zone : NULL}};
    uint64_t today = zone_day (day->find.zone, (int64_t) (call->time_ms / 1000));
    day->reply.day = request->has_day ? request->day : today;
    day->is_today = day->reply.day == today;
    return true;
}

void reserve_list_day_read (struct service_call *call)
{
    struct service_page page;
    struct desk_day day;
    if (!open_day (call, &day) || !service_page_open (call, &page))
        return;
    size_t mark = call->arena->used;
    day.entries = service_alloc (call, ENTRIES_MAX * sizeof *day.entries);
    if (!add_days (call, &day, day.reply.day, day.reply.day)) {
        if (!call->damaged)
            service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY",
                "there are too many bookings around this day to sort them; use the list of all bookings instead",
                &(struct refusal){.has_limit = true, .limit = SERVICE_PAGE_SCANNED_MAX});
        return;
    }
    add_overdue (call, &day);
    qsort (day.entries, day.count, sizeof *day.entries, compare);
    fill_page (call, &day, &page, mark);
    if (!call->damaged)
        service_reply_ok (call, &reserve_list_day_reply_type, &day.reply);
}
