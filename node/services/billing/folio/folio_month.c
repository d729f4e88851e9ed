/* Cuts the nights of a stay at the end of each month, so that the accounting lines of a month have the nights that its
 * reports have. */
#include "node/services/billing/folio/folio.h"

/* Years are counted from 1 March of the year 0, so that a leap day is the last of its year. */
static uint64_t last_of_month (uint64_t day)
{
    const uint64_t of_era = (day + 719468) % 146097,
                   year = (of_era - of_era / 1460 + of_era / 36524 - of_era / 146096) / 365,
                   of_year = of_era - (365 * year + year / 4 - year / 100), month = (5 * of_year + 2) / 153;
    const bool is_leap = year % 4 == 3 && (year % 100 != 99 || year == 399);
    return day - of_year + (month == 11 ? 364U + is_leap : (153 * (month + 1) + 2) / 5 - 1);
}

/* Hours and slots have far higher numbers than nights. */
bool folio_crosses_month (const struct reservation *reservation)
{
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        if (item->count > 1 && item->first < UINT16_MAX && reserve_item_end (item) - 1 > last_of_month (item->first))
            return true;
    }
    return false;
}

/* Nights after an early check-out count on the day of departure. */
static bool crosses_month (const struct folio_posting *posting)
{
    return (posting->source.traits & FOLIO_NIGHTLY) != 0 &&
           last_of_month (posting->line.first_day) <
               (posting->last_used_day > 0 ? posting->last_used_day : posting->line.last_day);
}

/* Takes the nights of its first month off the posting, and returns them. */
static struct folio_posting cut (struct folio_posting *rest)
{
    struct folio_posting first = *rest;
    first.month = first.line.last_day = last_of_month (rest->line.first_day);
    const uint64_t nights = first.month - rest->line.first_day + 1,
                   all = rest->line.last_day - rest->line.first_day + 1;
    first.last_used_day = 0;
    first.line.amount_minor = rest->line.amount_minor * (int64_t) nights / (int64_t) all;
    rest->line.amount_minor -= first.line.amount_minor;
    rest->line.first_day = first.month + 1;
    if (rest->line.kind != INVOICE_LINE_KIND_DISCOUNT) {
        first.line.quantity = rest->line.quantity * nights / all;
        rest->line.quantity -= first.line.quantity;
        rest->print += first.month; /* it is another line than the whole was */
    }
    return first;
}

/* How much of the discount counts on these days. *next is the first day from `first_day` on that may have some. */
static uint64_t discount_on (struct folio_booking booking, const struct folio *folio,
    const struct folio_posting *discount, uint64_t first_day, uint64_t last_day, uint64_t *next)
{
    uint64_t sum = 0;
    *next = DAY_NUMBER_MAX;
    meter_charge (8 * folio->count);
    for (const struct folio_posting *sold = folio->postings; sold < folio->postings + folio->count; sold++) {
        if (sold->discount_minor == 0 || sold->line.tax_rate != discount->line.tax_rate ||
            !id_equal (sold->offer, discount->offer))
            continue;
        const uint64_t share = folio_amounts_on (booking, sold, first_day, last_day).discount_minor,
                       begins = (sold->source.traits & FOLIO_NIGHTLY) != 0 ? sold->line.first_day : sold->line.last_day;
        sum += share;
        if (share > 0)
            *next = amount_min (*next,
                amount_max (first_day, sold->departure_day > 0 ? amount_min (begins, sold->departure_day) : begins));
    }
    return sum;
}

/* Each month's share counts on its first night in that month. */
static void cut_discounts (struct folio_booking booking, struct folio *folio)
{
    for (uint64_t i = 0, from = 0, day; i < folio->count; i++) {
        struct folio_posting *discount = &folio->postings[i];
        if (discount->line.kind != INVOICE_LINE_KIND_DISCOUNT ||
            discount_on (booking, folio, discount, from, DAY_NUMBER_MAX, &day) == 0) {
            from = 0;
            continue;
        }
        discount->line.first_day = discount->line.last_day = day;
        discount->month = last_of_month (day);
        const int64_t share = (int64_t) discount_on (booking, folio, discount, from, discount->month, &day);
        from = share < -discount->line.amount_minor && folio->count < FOLIO_LINES_MAX ? discount->month + 1 : 0;
        if (from > 0 && share == 0) {
            i--;
        } else if (from > 0) {
            memmove (discount + 1, discount, (folio->count++ - i) * sizeof *discount);
            discount->line.amount_minor = -share;
            discount[1].line.amount_minor += share;
        }
    }
}

void folio_open_by_month (
    struct service_call *call, struct folio_booking booking, const struct id *provider, struct folio *folio)
{
    folio_open (call, booking, provider, folio);
    if (booking.order == NULL && booking.reservation->discount_by_month)
        cut_discounts (booking, folio);
    for (size_t i = 0;
         booking.order == NULL && booking.reservation->by_month && i < folio->count && folio->count < FOLIO_LINES_MAX;
         i++) {
        if (!crosses_month (&folio->postings[i]))
            continue;
        memmove (&folio->postings[i + 1], &folio->postings[i], (folio->count++ - i) * sizeof *folio->postings);
        folio->postings[i] = cut (&folio->postings[i + 1]);
    }
}
