/* report.Guests: who sleeps in the provider's rooms, where they live, and the city tax in their folios. */
#include "node/services/billing/report/report.h"

#include "node/services/accounts/contact/contact_guests.h"
#include "node/services/billing/folio/folio.h"
#include "node/services/booking/lookup/reserve_lookup.h"

#define LETTERS 27    /* A to Z are 1 to 26 */
#define WINDOW_DAYS 4 /* every country has a row on each of them */

enum { ARRIVALS, PERSON_NIGHTS, WITHOUT_SIZE, TAXED, CITY_TAX };

struct visit {
    struct report *report;
    const struct reservation *booking;
    uint32_t items, rooms; /* the provider's items, and those of them that are rooms */
    struct guest_list list;
    struct folio folio;
};

static uint16_t code_of (struct bytes country)
{
    return country.len == 2 ? (uint16_t) ((country.data[0] - 'A' + 1) * LETTERS + country.data[1] - 'A' + 1) : 0;
}

static bool is_slept (const struct visit *visit, size_t i, uint64_t night)
{
    const struct reserve_item *item = &visit->booking->items[i];
    return reserve_has_item (visit->rooms, i) && night - item->first < reserve_item_taken (visit->booking, item) &&
           reserve_item_stage (visit->booking, i) != RESERVE_STAGE_NO_SHOW;
}

/* Fills in the countries of the item's registered guests, and returns their number. The others, and those without a
 * country, live where the item's first guest does, or else the lead guest: that is the entry after the last. */
static size_t find_countries (const struct visit *visit, size_t i, uint16_t *countries)
{
    size_t count = 0;
    countries[0] = visit->list.guests_count > 0 ? code_of (visit->list.guests[0].country) : 0;
    meter_charge (visit->list.guests_count * visit->booking->items_count);
    for (size_t k = 0; k < visit->list.guests_count; k++) {
        const struct registered_guest *guest = &visit->list.guests[k];
        uint16_t country = guest->has_country ? code_of (guest->country) : countries[0];
        if (contact_guests_item (visit->booking, visit->items, guest) == i)
            countries[count++] = country;
    }
    countries[count] = countries[0];
    return count;
}

static uint64_t people_in (const struct visit *visit, size_t i)
{
    uint16_t countries[GUEST_LIST_GUESTS_COUNT_MAX + 1];
    return visit->booking->items[i].has_people ? visit->booking->items[i].people : find_countries (visit, i, countries);
}

static void add_tax (const struct visit *visit, size_t i, uint64_t night, int64_t sums[REPORT_SUMS])
{
    uint64_t liable = amount_less (people_in (visit, i), visit->booking->items[i].tax_exempt), taxed = 0;
    meter_charge (visit->folio.count);
    for (size_t k = 0; k < visit->folio.count; k++) {
        const struct reserve_line *tax = visit->folio.postings[k].sold;
        if (tax == NULL || !tax->city_tax || tax->item != i || night - tax->first >= tax->count ||
            tax->unit_price_minor == 0)
            continue;
        sums[CITY_TAX] += (int64_t) (tax->unit_price_minor * tax->quantity);
        taxed += tax->per == EXTRA_BASIS_PERSON_NIGHT || tax->per == EXTRA_BASIS_PERSON ? tax->quantity : liable;
    }
    sums[TAXED] = (int64_t) (liable > 0 ? amount_min (taxed, liable) : taxed);
}

static void add_item (const struct visit *visit, size_t i, uint64_t night, uint64_t arrivals)
{
    const struct report_guests_request *request = visit->report->call->request;
    struct report_group group = report_group_of (NULL, visit->booking->currency);
    uint16_t countries[GUEST_LIST_GUESTS_COUNT_MAX + 1] = {0};
    uint64_t people = people_in (visit, i);
    size_t named = request->by_country ? find_countries (visit, i, countries) : 0;
    for (size_t k = 0; k <= named && (k == 0 || k < people); k++) {
        uint64_t persons = k < named ? 1 : people - k;
        int64_t sums[REPORT_SUMS] = {[ARRIVALS] = (int64_t) amount_min (persons, amount_less (arrivals, k)),
            [PERSON_NIGHTS] = (int64_t) persons,
            [WITHOUT_SIZE] = people == 0 ? reserve_item_quantity (&visit->booking->items[i]) : 0};
        if (!request->by_country)
            add_tax (visit, i, night, sums);
        group.country = countries[k];
        report_add (visit->report, night, &group, sums);
    }
}

/* Guests whose item ends as another begins have changed rooms, and do not arrive again. */
static void add_night (const struct visit *visit, uint64_t night)
{
    uint64_t changing = 0;
    for (size_t i = 0; i < visit->booking->items_count; i++)
        changing += is_slept (visit, i, night - 1) && !is_slept (visit, i, night) ? people_in (visit, i) : 0;
    for (size_t i = 0; i < visit->booking->items_count; i++) {
        if (!is_slept (visit, i, night))
            continue;
        uint64_t beginning = night == visit->booking->items[i].first ? people_in (visit, i) : 0;
        add_item (visit, i, night, amount_less (beginning, changing));
        changing = amount_less (changing, beginning);
    }
}

static void add_booking (struct report *report, void *argument, const struct reservation *booking)
{
    const struct id *provider = &report->query.provider;
    struct visit visit = {report, booking, reserve_items_at (report->call, booking, provider)};
    (void) argument;
    for (size_t i = 0; i < booking->items_count && booking->state == RESERVE_STATE_CONFIRMED; i++) {
        struct offer_head head = offer_head_of (report->call, &booking->items[i].offer);
        visit.rooms |= visit.items & (uint32_t) (head.kind == OFFER_KIND_ROOM && head.bucket_kind == BUCKET_KIND_NIGHT)
                                         << i;
    }
    if (visit.rooms == 0)
        return;
    visit.list = contact_guests_countries (report->call, &booking->reservation, provider);
    folio_open_in (report->call, (struct folio_booking){.reservation = booking}, provider, report->zone, &visit.folio);
    for (uint64_t night = report->first_day; night <= report->last_day; night++)
        add_night (&visit, night);
    report->steps += (visit.folio.count + visit.list.guests_count) / 4;
}

static bool add_window (struct report *report, void *argument)
{
    return report_bookings_walk (report, add_booking, argument);
}

static struct report_guests_row *make_rows (const struct report *report, const struct report_cells *cells)
{
    const struct report_guests_request *request = report->call->request;
    struct report_guests_row *rows = service_alloc (report->call, cells->count * sizeof *rows);
    for (size_t i = 0; i < cells->count; i++) {
        const struct report_cell *cell = &cells->cells[i];
        struct bytes currency = bytes_of (cell->group.currency, sizeof cell->group.currency);
        const unsigned code = cell->group.country;
        const uint8_t letters[] = {
            (uint8_t) ('A' - 1 + code / LETTERS % LETTERS), (uint8_t) ('A' - 1 + code % LETTERS)};
        rows[i] = (struct report_guests_row){.has_day = cells == &report->days,
            .day = cell->day,
            .has_country = request->by_country,
            .country = service_copy (report->call, bytes_of (letters, code > 0 ? sizeof letters : 0)),
            .arrivals = (uint64_t) cell->sums[ARRIVALS],
            .person_nights = (uint64_t) cell->sums[PERSON_NIGHTS],
            .rooms_without_size = (uint64_t) cell->sums[WITHOUT_SIZE],
            .has_taxed_nights = !request->by_country,
            .taxed_nights = (uint64_t) cell->sums[TAXED],
            .has_city_tax_minor = !request->by_country,
            .city_tax_minor = cell->sums[CITY_TAX],
            .currency = currency,
            .decimals = offer_decimals (currency)};
    }
    return rows;
}

void report_guests_read (struct service_call *call)
{
    const struct report_guests_request *request = call->request;
    struct report *report = report_open (call, REPORT_QUERY (request, request->by_country));
    if (report == NULL || !report_check_index (call, reserve_lookup_is_complete (call->state)) ||
        !report_run (report, WINDOW_DAYS, add_window, NULL))
        return;
    struct report_guests_reply reply = {.days = make_rows (report, &report->days),
        .days_count = report->days.count,
        .totals = make_rows (report, &report->totals),
        .totals_count = report->totals.count,
        .has_page_token = report->page_token.len > 0,
        .page_token = report->page_token};
    service_reply_ok (call, &report_guests_reply_type, &reply);
}
