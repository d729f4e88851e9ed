/* report.Occupancy: nights available from the counters, nights sold and their revenue from the folios. */
#include "node/services/billing/report/report.h"

#include "node/services/billing/settlement/settlement.h"

#include "node/services/billing/folio/folio.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/stock/price.h"
#include "node/services/inventory/stock/supply.h"
#include "node/services/pricing/pricing_discount.h"

#define WHOLE 10000 /* hundredths of a percent */

enum { AVAILABLE, SOLD, NO_SHOWS, REVENUE };

/* An offer that the report is about. */
struct room_type {
    struct offer_head head;
    uint32_t closed_day;     /* supply.h */
    uint32_t takes;          /* the named rooms of other types that it is made of, as a whole house is */
    struct resource_use use; /* of a band or a hall, which counts as the resources that it takes */
};

struct hotel {
    struct report *report;
    const struct report_bookings_request *request;
    struct room_type *types; /* in the order of their ids */
    size_t count;
    struct resource_users users;
};

/* ---- the room types */

static uint32_t rooms_taken (struct service_call *call, const struct offer_head *head)
{
    const struct resources *resources = resources_open (call, head, NULL);
    uint32_t rooms = 0;
    for (const struct resource_rival *rival = resources != NULL ? resources->rivals : NULL; rival != NULL;
         rival = rival->next)
        rooms += rival->unit < UNITS_MAX && rival->side->former == NULL && rival->side->head.kind == head->kind &&
                 rival->side->head.bucket_kind == BUCKET_KIND_NIGHT;
    return rooms;
}

static enum service_row gather_type (struct service_call *call, void *argument, const struct id *id)
{
    struct hotel *hotel = argument;
    struct offer_head head;
    if (!offer_head_load (call, id, &head) || head.bucket_kind != BUCKET_KIND_NIGHT ||
        head.kind != (hotel->request->has_kind ? hotel->request->kind : OFFER_KIND_ROOM))
        return SERVICE_ROW_SKIPPED;
    if (hotel->count == REPORT_CELLS_MAX)
        return SERVICE_ROW_FULL;
    struct room_type *type = &hotel->types[hotel->count++];
    *type = (struct room_type){
        head, supply_closed_day (call, &head), hotel->request->by_offer ? 0 : rooms_taken (call, &head)};
    if (!hotel->request->by_offer && type->takes == 0 && head.kind != OFFER_KIND_ROOM)
        type->use = resource_use_of (&hotel->users, id);
    return SERVICE_ROW_SKIPPED; /* the list takes its memory back */
}

/* NULL if the report is not about that offer. */
static const struct room_type *find_type (const struct hotel *hotel, const struct id *offer)
{
    size_t low = 0, high = hotel->count;
    while (low < high) {
        size_t middle = (low + high) / 2;
        int order = id_compare (&hotel->types[middle].head.offer, offer);
        if (order == 0)
            return &hotel->types[middle];
        if (order < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return NULL;
}

static void add (const struct hotel *hotel, uint64_t day, const struct id *offer, struct bytes currency,
    const int64_t sums[REPORT_SUMS])
{
    struct report_group group = report_group_of (hotel->request->by_offer ? offer : NULL, currency);
    report_add (hotel->report, day, &group, sums);
}

/* ---- nights available */

/* The rooms of each night in the window; -1 where the offer has no such night. */
struct rooms {
    int64_t of[REPORT_WINDOW_DAYS_MAX];
};

static struct rooms read_rooms (const struct report *report, const struct offer_head *head, uint32_t closed_day)
{
    uint64_t first = report->first_day > head->first ? report->first_day : head->first;
    uint64_t last = report->last_day < head->last ? report->last_day : head->last;
    struct rooms rooms;
    for (size_t i = 0; i < REPORT_WINDOW_DAYS_MAX; i++)
        rooms.of[i] = -1;
    const size_t mark = report->call->arena->used;
    const uint32_t *claimed = load_claimed (report->call, head, (struct range){first, last + 1});
    for (uint64_t day = first; day <= last; day++) {
        struct supply supply = supply_on (report->call, head, closed_day, day);
        struct offer_head then = *head;
        struct counter_bucket bucket;
        then.capacity = supply.capacity;
        counter_read (report->call, &then, (uint32_t) day, 1, &bucket);
        uint64_t count = amount_less (bucket.total, head->overbooking), unsold = amount_less (count, bucket.confirmed);
        rooms.of[day - report->first_day] =
            (int64_t) (count - (supply.closed ? unsold : amount_min (supply.blocked + claimed[day - first], unsold)));
    }
    report->call->arena->used = mark;
    return rooms;
}

/* Room types that draw on one quota are the same rooms, sold in different ways. */
static void limit_to_quota (const struct report *report, const struct id *quota, struct rooms *rooms)
{
    struct offer_head head;
    if (!offer_head_load (report->call, quota, &head)) {
        service_damage (report->call); /* offers are never deleted */
        return;
    }
    struct rooms most = read_rooms (report, &head, UINT32_MAX);
    for (size_t i = 0; i < REPORT_WINDOW_DAYS_MAX; i++)
        rooms->of[i] = most.of[i] < rooms->of[i] ? most.of[i] : rooms->of[i];
}

static bool share_rooms (const struct offer_head *a, const struct offer_head *b)
{
    return id_equal (&a->quota, &b->quota) && memcmp (a->currency, b->currency, sizeof a->currency) == 0;
}

/* Adds the rooms of the later types that share the quota of type i, and marks these types as done. */
static void add_sharing (const struct hotel *hotel, size_t i, bool *done, struct rooms *rooms)
{
    for (size_t k = i + 1; k < hotel->count; k++) {
        const struct room_type *other = &hotel->types[k];
        if (!share_rooms (&hotel->types[i].head, &other->head))
            continue;
        struct rooms more = read_rooms (hotel->report, &other->head, other->closed_day);
        for (size_t day = 0; day < REPORT_WINDOW_DAYS_MAX; day++)
            if (more.of[day] >= 0)
                rooms->of[day] = more.of[day] + (rooms->of[day] > 0 ? rooms->of[day] : 0);
        done[k] = true;
    }
}

/* What type i can sell. In a total, that includes the later types of its quota. */
static struct rooms rooms_of (const struct hotel *hotel, size_t i, bool *done)
{
    const struct offer_head *head = &hotel->types[i].head;
    struct rooms rooms = read_rooms (hotel->report, head, hotel->types[i].closed_day);
    if (id_is_zero (&head->quota))
        return rooms;
    if (!hotel->request->by_offer)
        add_sharing (hotel, i, done, &rooms);
    limit_to_quota (hotel->report, &head->quota, &rooms);
    return rooms;
}

/* Each resource is available once, on the days on which any offer sells it. */
static void add_resources (const struct hotel *hotel)
{
    struct report *report = hotel->report;
    size_t mark = report->call->arena->used, count = 0;
    bool done[REPORT_CELLS_MAX] = {false};
    struct {
        struct bytes name;
        struct rooms counted;
    } *seen = service_zero (report->call, hotel->users.users_count > 0 ? RESOURCE_NAMES_MAX * sizeof *seen : 0);
    for (const struct room_type *type = hotel->types; type < hotel->types + hotel->count; type++) {
        if (type->use.resources_count == 0 || done[type - hotel->types])
            continue;
        const struct rooms rooms = rooms_of (hotel, (size_t) (type - hotel->types), done);
        for (size_t i = 0; i < type->use.resources_count; i++, report->steps++) {
            size_t at = 0;
            while (at < count && !bytes_equal (seen[at].name, type->use.resources[i]))
                at++;
            maitre_assert (at < RESOURCE_NAMES_MAX);
            seen[at].name = type->use.resources[i];
            count += at == count;
            for (size_t day = 0; day < REPORT_WINDOW_DAYS_MAX; day++) {
                int64_t sums[REPORT_SUMS] = {[AVAILABLE] = rooms.of[day] - seen[at].counted.of[day]};
                if (sums[AVAILABLE] < 0)
                    continue;
                add (hotel, report->first_day + day, &type->head.offer,
                    bytes_of (type->head.currency, sizeof type->head.currency), sums);
                seen[at].counted.of[day] = rooms.of[day];
            }
        }
    }
    report->call->arena->used = mark;
}

static void add_available (const struct hotel *hotel)
{
    struct report *report = hotel->report;
    bool done[REPORT_CELLS_MAX] = {false}, by_offer = hotel->request->by_offer;
    for (size_t i = 0; i < hotel->count; i++, report->steps++) {
        const struct offer_head *head = &hotel->types[i].head;
        bool shares = !id_is_zero (&head->quota);
        /* If the quota is itself a room type, it has all these rooms. */
        if (done[i] || hotel->types[i].takes > 0 || hotel->types[i].use.resources_count > 0 ||
            (shares && !by_offer && find_type (hotel, &head->quota) != NULL))
            continue;
        struct rooms rooms = rooms_of (hotel, i, done);
        for (uint64_t day = report->first_day; day <= report->last_day; day++) {
            int64_t sums[REPORT_SUMS] = {[AVAILABLE] = rooms.of[day - report->first_day]};
            if (sums[AVAILABLE] >= 0)
                add (hotel, day, &head->offer, bytes_of (head->currency, sizeof head->currency), sums);
        }
    }
}

/* ---- nights sold */

/* The night after the last one that the guests of item i sleep. */
static uint64_t slept_until (const struct reservation *booking, size_t i)
{
    const struct reserve_item *item = &booking->items[i];
    bool came = reserve_item_stage (booking, i) != RESERVE_STAGE_NO_SHOW;
    return item->first + (came ? reserve_item_taken (booking, item) : 0);
}

/* A cancelled booking gets here only if it was a no-show. */
static void add_nights (const struct hotel *hotel, const struct reservation *booking, size_t i)
{
    const struct report *report = hotel->report;
    const struct reserve_item *item = &booking->items[i];
    bool no_show =
        booking->state == RESERVE_STATE_CANCELLED || reserve_item_stage (booking, i) == RESERVE_STAGE_NO_SHOW;
    uint64_t end = no_show ? item->first + reserve_item_count (item) : slept_until (booking, i);
    int64_t sums[REPORT_SUMS] = {0};
    const struct room_type *type = find_type (hotel, &item->offer);
    sums[no_show ? NO_SHOWS : SOLD] =
        (int64_t) (reserve_item_quantity (item) * amount_max (type->takes + type->use.resources_count, 1));
    for (uint64_t day = report->first_day; day <= report->last_day; day++)
        if (day >= item->first && day < end)
            add (hotel, day, &item->offer, booking->currency, sums);
}

static void add_revenue (
    const struct hotel *hotel, const struct reservation *booking, const struct folio_posting *posting)
{
    if (reserve_item_stage (booking, posting->sold->item) == RESERVE_STAGE_NO_SHOW)
        return;
    for (uint64_t day = hotel->report->first_day; day <= hotel->report->last_day; day++) {
        const int64_t gross =
            (int64_t) folio_amounts_on ((struct folio_booking){.reservation = booking}, posting, day, day).net_minor;
        int64_t sums[REPORT_SUMS] = {[REVENUE] = gross - price_tax_signed (gross, posting->line.tax_rate)};
        if (gross > 0)
            add (hotel, day, posting->offer, booking->currency, sums);
    }
}

static void add_booking (struct report *report, void *argument, const struct reservation *booking)
{
    const struct hotel *hotel = argument;
    bool has_rooms = false;
    if (booking->state != RESERVE_STATE_CONFIRMED && !report_is_cancelled_no_show (report, booking))
        return;
    for (size_t i = 0; i < booking->items_count; i++) {
        if (find_type (hotel, &booking->items[i].offer) == NULL)
            continue;
        add_nights (hotel, booking, i);
        has_rooms = booking->state == RESERVE_STATE_CONFIRMED;
    }
    if (has_rooms && booking->total_minor > MINOR_UNITS_MAX) /* possible before cluster version 3 */
        report->too_large = true;
    if (!has_rooms || report->too_large)
        return;
    struct folio folio;
    folio_open_in (
        report->call, (struct folio_booking){.reservation = booking}, &report->query.provider, report->zone, &folio);
    report->steps += settlement_add_goodwill (report->call, (struct folio_booking){.reservation = booking}, &folio);
    for (const struct folio_posting *posting = folio.postings; posting < folio.postings + folio.count; posting++)
        if (posting->line.kind == INVOICE_LINE_KIND_ITEM && find_type (hotel, posting->offer) != NULL)
            add_revenue (hotel, booking, posting);
    report->steps += folio.count / 4;
}

static bool add_window (struct report *report, void *argument)
{
    if (!report_bookings_walk (report, add_booking, argument))
        return false;
    add_available (argument);
    add_resources (argument);
    return true;
}

/* ---- the reply */

static struct report_occupancy_row *make_rows (const struct report *report, const struct report_cells *cells)
{
    struct report_occupancy_row *rows = service_alloc (report->call, cells->count * sizeof *rows);
    for (size_t i = 0; i < cells->count; i++) {
        const struct report_cell *cell = &cells->cells[i];
        struct bytes name = report_offer_name (report, &cell->group.offer);
        struct bytes currency = bytes_of (cell->group.currency, sizeof cell->group.currency);
        int64_t available = cell->sums[AVAILABLE], sold = cell->sums[SOLD], revenue_minor = cell->sums[REVENUE];
        rows[i] = (struct report_occupancy_row){.has_day = cells == &report->days,
            .day = cell->day,
            .has_offer = name.len > 0,
            .offer = cell->group.offer,
            .has_name = name.len > 0,
            .name = name,
            .available = (uint64_t) available,
            .sold = (uint64_t) sold,
            .no_shows = (uint64_t) cell->sums[NO_SHOWS],
            .has_occupancy = available > 0,
            .occupancy = available > 0 ? (uint64_t) report_ratio (sold, WHOLE, available) : 0,
            .revenue_minor = revenue_minor,
            .has_adr_minor = sold > 0,
            .adr_minor = sold > 0 ? report_ratio (revenue_minor, 1, sold) : 0,
            .has_revpar_minor = available > 0,
            .revpar_minor = available > 0 ? report_ratio (revenue_minor, 1, available) : 0,
            .currency = currency,
            .decimals = offer_decimals (currency)};
    }
    return rows;
}

/* A window's rows must fit its cells. */
static uint64_t window_days (const struct hotel *hotel)
{
    uint64_t days = REPORT_CELLS_MAX / (hotel->request->by_offer && hotel->count > 0 ? hotel->count : 1);
    return days < REPORT_WINDOW_DAYS_MAX ? days : REPORT_WINDOW_DAYS_MAX;
}

void report_occupancy_read (struct service_call *call)
{
    struct report *report = report_open (call, report_bookings_query (call->request));
    if (report == NULL || !report_check_index (call, reserve_lookup_is_complete (call->state)))
        return;
    struct hotel hotel = {.report = report,
        .request = call->request,
        .types = service_alloc (call, REPORT_CELLS_MAX * sizeof *hotel.types)};
    struct key offers = key_entity (TABLE_PROVIDER_OFFER, &report->query.provider);
    const struct service_page all = {.limit = PAGE_SIZE_MAX};
    resource_users_load (call, &report->query.provider, &hotel.users);
    report->too_large = service_list (call, &all, &offers, false, gather_type, &hotel).len > 0;
    if (!report_run (report, window_days (&hotel), add_window, &hotel))
        return;
    struct report_occupancy_reply reply = {.days = make_rows (report, &report->days),
        .days_count = report->days.count,
        .totals = make_rows (report, &report->totals),
        .totals_count = report->totals.count,
        .has_page_token = report->page_token.len > 0,
        .page_token = report->page_token};
    service_reply_ok (call, &report_occupancy_reply_type, &reply);
}
