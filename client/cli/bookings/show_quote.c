/* The quote for a booking, a move or a cancellation, for people. */
#include <stdlib.h>

#include "client/cli/bookings/bookings.h"
#include "client/cli/names/show.h"
#include "schemas/formats/money.h"

static void add_line (
    struct grid *grid, struct directory *directory, const struct reserve_line *line, struct bytes currency)
{
    show_when (grid_begin (grid), directory, directory_get (directory, &line->offer), line->first, line->count, ", ");
    grid_end (grid);
    grid_addf (
        grid, "%llu x %.*s", (unsigned long long) line->quantity, (int) line->name.len, (const char *) line->name.data);
    show_money (grid, line->unit_price_minor, currency);
    show_money (grid, (uint64_t) line->amount_minor, currency);
}

static void print_price (
    struct directory *directory, const json_t *reply, const struct reserve_quote_reply *quote, const char *currency)
{
    static const char *const titles[] = {"When", "What", "Each", "Amount"};
    struct grid grid = {.right = {[2] = true, [3] = true}, .whole = {[0] = true}};
    char money[MONEY_TEXT_SIZE];
    show_titles (&grid, titles, 4);
    for (size_t i = 0; i < quote->lines_count; i++)
        add_line (&grid, directory, &quote->lines[i], quote->currency);
    show_table (&grid, reply, "lines");
    printf ("total: %s\n", money_show (quote->total_minor, currency, money));
    for (size_t i = 0; i < quote->taxes_count; i++)
        if (quote->taxes[i].tax_rate > 0)
            printf ("  including VAT at %g %%: %s\n", (double) quote->taxes[i].tax_rate / 100,
                money_show (quote->taxes[i].tax_minor, currency, money));
}

static void print_terms (struct directory *directory, const struct reserve_quote_reply *quote, const char *currency)
{
    const struct known *offer = directory_get (directory, &quote->lines[0].offer);
    char money[MONEY_TEXT_SIZE], when[DATE_TEXT_SIZE];
    size_t count = quote->cancellation_count;
    puts ("cancelling:");
    for (size_t i = 0; i < count; i++) {
        const struct reserve_cancel_period *period = &quote->cancellation[i];
        printf ("  %s%s", i > 0 ? "then " : "",
            period->fee_minor > 0 ? money_show (period->fee_minor, currency, money) : "free");
        if (period->has_ends_ms)
            printf (" until %s%s",
                show_time (directory, offer != NULL ? &offer->provider : NULL, period->ends_ms, when),
                directory_zone (directory, offer) != NULL ? "" : " UTC");
        putchar ('\n');
    }
    if (count == 0 || quote->cancellation[count - 1].has_ends_ms)
        printf ("  %sonly by the provider\n", count > 0 ? "then " : "");
}

bool show_reserve_quote (struct directory *directory, const json_t *reply)
{
    struct reserve_quote_reply *quote = show_struct (&reserve_quote_reply_type, reply);
    char currency[4], money[MONEY_TEXT_SIZE];
    if (quote == NULL)
        return false;
    snprintf (currency, sizeof currency, "%.*s", (int) quote->currency.len, (const char *) quote->currency.data);
    if (quote->lines_count > 0)
        print_price (directory, reply, quote, currency);
    if (quote->fee_minor > 0 || quote->stage == RESERVE_STAGE_CANCELLED)
        printf ("fee: %s\n", money_show (quote->fee_minor, currency, money));
    if (quote->has_due_minor)
        printf ("left to pay: %s\n", money_show (quote->due_minor, currency, money));
    if (quote->prepay_minor > 0)
        printf ("  before it is confirmed: %s\n", money_show (quote->prepay_minor, currency, money));
    if (quote->stage == RESERVE_STAGE_WAITING)
        puts ("it is sold out, and would join the waiting list");
    else if (quote->lines_count > 0)
        print_terms (directory, quote, currency);
    free (quote);
    return true;
}
