/* reserve.ListDay: the front desk's three lists of one day. Each call counts and sorts the whole day, and returns one page. */
#include <stdlib.h>

#include "node/services/accounts/contact/contact_find.h"
#include "node/services/base/rights.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve_find.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/hours.h"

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

/* Reduces the booking to the provider's dated items at that stage. Lowers *start_s to their start. */
static struct reservation share_of (struct service_call *call, const struct id *provider,
    const struct reservation *booking, enum reserve_stage stage, uint64_t *start_s)
{
    struct reservation share = *booking;
    share.items = service_alloc (call, booking->items_count * sizeof *share.items);
    share.items_count = 0;
    for (size_t i = 0; i < booking->items_count; i++) {
        struct offer_head head;
        if (reserve_item_stage (booking, i) != stage || !offer_head_load (call, &booking->items[i].offer, &head) ||
            !id_equal (&head.provider, provider) || calendar_bucket_s (&head) == 0)
            continue;
        share.items[share.items_count++] = reserve_item_copy (booking->items, i);
        *start_s = amount_min (*start_s, calendar_start_s (&head, booking->items[i].first));
    }
    return share;
}

/* From `first_day` to the day of the lists. */
static bool has_guests (struct service_call *call, const struct desk_day *day, const struct reservation *booking,
    uint64_t guests, uint64_t first_day)
{
    struct reserve_list_request request = {
        .has_provider = true, .provider = *day->provider, .has_guests = true, .guests = guests};
    struct reserve_find find = day->find;
    find.request = &request;
    find.first_day = first_day;
    find.last_day = day->reply.day;
    return reserve_find_fits (call, &find, booking);
}

/* The lines of the requested extra for the night before the day, if the guests sleep that night. Returns their number. */
static size_t find_extras (struct service_call *call, const struct desk_day *day, const struct reservation *booking,
    struct reserve_line **lines)
{
    const struct reserve_list_day_request *request = call->request;
    const uint64_t night = day->reply.day - 1;
    size_t count = 0;
    *lines = request->has_extra ? service_alloc (call, booking->lines_count * sizeof **lines) : NULL;
    for (size_t i = 0; request->has_extra && i < booking->lines_count; i++) {
        const struct reserve_line *line = &booking->lines[i];
        if (line->kind != RESERVE_LINE_KIND_EXTRA || night - line->first >= line->count ||
            !bytes_equal (line->code, request->extra))
            continue;
        const struct reserve_item *item = &booking->items[line->item];
        struct offer_head head = offer_head_of (call, &line->offer);
        if (id_equal (&head.provider, day->provider) && night < item->first + reserve_item_taken (booking, item) &&
            reserve_item_stage (booking, line->item) != RESERVE_STAGE_NO_SHOW)
            (*lines)[count++] = *line;
    }
    return count;
}

static void show (struct service_call *call, const struct desk_day *day, struct reservation *booking)
{
    struct reserve_part part = reserve_part (call, booking, RIGHT_BOOKINGS);
    struct reserve_line *extras;
    size_t count = find_extras (call, day, booking, &extras);
    for (size_t i = 0; i < count; i++) /* its position among the items that are shown */
        extras[i].item = (uint64_t) __builtin_popcount (part.items & RESERVE_ALL_ITEMS (extras[i].item));
    reserve_show_part (call, booking, &part);
    reserve_show_row (call, booking);
    booking->has_lines = count > 0;
    booking->lines = extras;
    booking->lines_count = count;
}

static void add_entry (struct service_call *call, struct desk_day *day, struct reservation *booking, uint64_t start_s)
{
    struct entry *entry = &day->entries[day->count++];
    *entry = (struct entry){.reservation = booking->reservation};
    show (call, day, booking);
    if (day->list == RESERVE_DAY_LIST_ARRIVALS)
        bytes_put_u64 (entry->start_s, start_s);
    else if (booking->assignments_count > 0 && booking->assignments[0].units_count > 0)
        contact_find_sort_key (call, booking->assignments[0].units[0], entry->unit, sizeof entry->unit);
    if (booking->has_contact && booking->contact.has_name)
        contact_find_sort_key (call, booking->contact.name, entry->name, sizeof entry->name);
}

/* In which lists and counts a booking is. */
struct lists {
    bool arrivals, in_house, departures, to_check_in, to_check_out;
    bool is_of_day; /* it has guests on the day itself */
    uint64_t start_s;
};

static void add_stage (struct service_call *call, const struct desk_day *day, const struct reservation *booking,
    enum reserve_stage stage, struct lists *in)
{
    const struct reservation share = share_of (call, day->provider, booking, stage, &in->start_s);
    const uint64_t today = day->reply.day;
    if (share.items_count == 0)
        return;
    bool checked_in = stage == RESERVE_STAGE_CHECKED_IN, absent = stage == RESERVE_STAGE_NO_SHOW,
         expected = stage == RESERVE_STAGE_CONFIRMED;
    bool arrives = has_guests (call, day, &share, RESERVE_GUESTS_ARRIVING, today);
    bool stays = has_guests (call, day, &share, RESERVE_GUESTS_STAYING, today);
    bool leaves = has_guests (call, day, &share, RESERVE_GUESTS_LEAVING, today), present = arrives || stays || leaves;
    bool overdue = day->is_today && checked_in && !present &&
                   has_guests (call, day, &share, RESERVE_GUESTS_LEAVING, amount_less (today, OVERDUE_DAYS));
    bool late = day->is_today && expected && present;
    in->is_of_day = in->is_of_day || present;
    in->arrivals = in->arrivals || arrives || late;
    in->in_house = in->in_house || overdue || (day->is_today ? checked_in && present : !absent && (arrives || stays));
    in->departures = in->departures || overdue || (leaves && !absent);
    in->to_check_in = in->to_check_in || late || (arrives && expected);
    in->to_check_out = in->to_check_out || overdue || (leaves && checked_in);
}

static enum service_row visit (struct service_call *call, void *argument, const struct id *id)
{
    static const enum reserve_stage stages[] = {
        RESERVE_STAGE_CONFIRMED, RESERVE_STAGE_CHECKED_IN, RESERVE_STAGE_COMPLETED, RESERVE_STAGE_NO_SHOW};
    struct desk_day *day = argument;
    struct reservation booking;
    struct lists in = {.start_s = UINT64_MAX};
    bool seeks_overdue = day->find.last_day < day->reply.day;
    if (!reserve_load (call, id, &booking)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if (booking.state != RESERVE_STATE_CONFIRMED ||
        (seeks_overdue && !booking.has_stages && booking.stage != RESERVE_STAGE_CHECKED_IN))
        return SERVICE_ROW_SKIPPED;
    for (size_t i = 0; i < sizeof stages / sizeof *stages; i++)
        add_stage (call, day, &booking, stages[i], &in);
    if (in.is_of_day == seeks_overdue) /* the other walk counts it */
        return SERVICE_ROW_SKIPPED;
    day->reply.arrivals += in.arrivals;
    day->reply.in_house += in.in_house;
    day->reply.departures += in.departures;
    day->reply.to_check_in += in.to_check_in;
    day->reply.to_check_out += in.to_check_out;
    struct reserve_line *extras;
    size_t extras_count = find_extras (call, day, &booking, &extras);
    for (size_t i = 0; i < extras_count; i++)
        day->reply.portions += extras[i].quantity;
    if (day->reply.has_portions                  ? extras_count > 0
        : day->list == RESERVE_DAY_LIST_ARRIVALS ? in.arrivals
        : day->list == RESERVE_DAY_LIST_IN_HOUSE ? in.in_house
                                                 : in.departures)
        add_entry (call, day, &booking, in.start_s);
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
        show (call, day, row);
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
        .reply.has_portions = request->has_extra,
        .list = request->has_extra  ? RESERVE_DAY_LIST_IN_HOUSE
                : request->has_list ? request->list
                                    : RESERVE_DAY_LIST_ARRIVALS,
        .find = {.by_days = true, .provider = *provider}};
    uint64_t today = hours_today (provider, call->time_ms);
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
