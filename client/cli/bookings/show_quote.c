/* The quote for a booking, a move or a cancellation, for people. */
#include <stdlib.h>

#include "client/cli/bookings/bookings.h"
#include "client/cli/names/show.h"
#include "schemas/formats/money.h"

static void add_when (struct grid *grid, struct directory *directory, const struct reserve_line *line)
{
    const struct known *offer = directory_get (directory, &line->offer);
    FILE *out = grid_begin (grid);
    if (line->kind == RESERVE_LINE_KIND_ITEM || line->per == EXTRA_BASIS_NIGHT || line->per == EXTRA_BASIS_PERSON_NIGHT)
        show_when (out, directory, offer, line->first, line->count, ", ");
    else if (line->kind == RESERVE_LINE_KIND_CHARGE && offer != NULL && offer->bucket_s > 0)
        show_bucket (out, directory, &offer->id, offer->bucket_s, line->first);
    grid_end (grid);
}

/* A promotion has one line for each offer and VAT rate. */
static void add_discount (
    struct grid *grid, struct directory *directory, const struct reserve_line *line, struct bytes currency)
{
    char code[4], money[MONEY_TEXT_SIZE];
    const struct known *offer = directory_get (directory, &line->offer);
    FILE *out = grid_begin (grid);
    fprintf (out, "discount %.*s", (int) line->name.len, (const char *) line->name.data);
    if (offer != NULL)
        fprintf (out, " on %s", offer->name);
    if (line->tax_rate > 0)
        fprintf (out, " (VAT %g %%)", (double) line->tax_rate / 100);
    grid_end (grid);
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    grid_add (grid, "");
    grid_addf (grid, "-%s", money_show (line->unit_price_minor, code, money));
}

static void add_line (
    struct grid *grid, struct directory *directory, const struct reserve_line *line, struct bytes currency)
{
    add_when (grid, directory, line);
    if (line->kind == RESERVE_LINE_KIND_DISCOUNT) {
        add_discount (grid, directory, line, currency);
        return;
    }
    FILE *out = grid_begin (grid);
    if (line->has_number)
        fprintf (out, "charge %llu: ", (unsigned long long) line->number);
    fprintf (out, "%llu x ", (unsigned long long) line->quantity);
    fprintf (out, "%.*s%s", (int) line->name.len, (const char *) line->name.data,
        line->included ? " (included)"
        : line->agreed ? " (agreed)"
                       : "");
    if (line->party_minor > 0)
        fputs (" (with the party price)", out);
    grid_end (grid);
    show_money (grid, line->unit_price_minor, currency);
    if (line->has_voided_ms)
        grid_add (grid, "voided");
    else
        show_money (grid, (uint64_t) line->amount_minor, currency);
}

void show_priced_lines (
    struct directory *directory, const struct reserve_line *lines, size_t count, struct bytes currency)
{
    static const char *const titles[] = {"When", "What", "Each", "Amount"};
    struct grid grid = {.right = {[2] = true, [3] = true}, .whole = {[0] = true}};
    show_titles (&grid, titles, 4);
    for (size_t i = 0; i < count; i++)
        add_line (&grid, directory, &lines[i], currency);
    show_table (&grid, NULL, "lines");
}

static void print_price (struct directory *directory, const struct reserve_quote_reply *quote, const char *currency)
{
    char money[MONEY_TEXT_SIZE];
    show_priced_lines (directory, quote->lines, quote->lines_count, quote->currency);
    printf ("total: %s\n", money_show (quote->total_minor, currency, money));
    for (size_t i = 0; i < quote->taxes_count; i++)
        if (quote->taxes[i].tax_rate > 0)
            printf ("  including VAT at %g %%: %s\n", (double) quote->taxes[i].tax_rate / 100,
                money_show (quote->taxes[i].tax_minor, currency, money));
}

static void print_terms (struct directory *directory, const struct id *first_offer,
    const struct reserve_quote_reply *quote, const char *currency)
{
    const struct known *offer = directory_get (directory, first_offer);
    char money[MONEY_TEXT_SIZE], when[DATE_TEXT_SIZE];
    size_t count = quote->cancellation_count;
    if (quote->deposit_minor > 0)
        printf ("deposit: %s\n", money_show (quote->deposit_minor, currency, money));
    if (quote->has_no_show_minor && quote->no_show_minor != quote->total_minor)
        printf ("owed after a no-show: %s\n", money_show (quote->no_show_minor, currency, money));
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

void show_reservation_terms (struct directory *directory, const struct reservation *reservation)
{
    char currency[4];
    const struct reserve_quote_reply terms = {.total_minor = reservation->total_minor,
        .deposit_minor = reservation->deposit_minor,
        .has_no_show_minor = reservation->has_no_show_minor,
        .no_show_minor = reservation->no_show_minor,
        .cancellation = reservation->cancellation,
        .cancellation_count = reservation->cancellation_count};
    snprintf (
        currency, sizeof currency, "%.*s", (int) reservation->currency.len, (const char *) reservation->currency.data);
    if (reservation->has_cancellation && reservation->items_count > 0)
        print_terms (directory, &reservation->items[0].offer, &terms, currency);
}

bool show_reserve_quote (struct directory *directory, const json_t *reply)
{
    struct reserve_quote_reply *quote = show_struct (&reserve_quote_reply_type, reply);
    char currency[4], money[MONEY_TEXT_SIZE];
    if (quote == NULL)
        return false;
    snprintf (currency, sizeof currency, "%.*s", (int) quote->currency.len, (const char *) quote->currency.data);
    if (quote->lines_count > 0)
        print_price (directory, quote, currency);
    if (quote->fee_minor > 0 || quote->stage == RESERVE_STAGE_CANCELLED)
        printf ("fee: %s\n", money_show (quote->fee_minor, currency, money));
    if (quote->has_due_minor)
        printf ("left to pay: %s\n", money_show (quote->due_minor, currency, money));
    if (quote->prepay_minor > 0)
        printf ("  before it is confirmed: %s\n", money_show (quote->prepay_minor, currency, money));
    for (size_t i = 0; i < quote->overrides_count; i++)
        printf ("a customer would be refused: %.*s\n", (int) quote->overrides[i].len,
            (const char *) quote->overrides[i].data);
    if (quote->stage == RESERVE_STAGE_WAITING)
        puts ("it is sold out, and would join the waiting list");
    else if (quote->lines_count > 0)
        print_terms (directory, &quote->lines[0].offer, quote, currency);
    free (quote);
    return true;
}
