/* What the total of an order, or of its quote, is made of. */
#include <stdlib.h>

#include "client/cli/bookings/bookings.h"
#include "client/cli/names/show.h"
#include "schemas/formats/money.h"

static void print_amount (const char *name, uint64_t minor, struct bytes currency)
{
    char code[4] = "", money[MONEY_TEXT_SIZE];
    memcpy (code, currency.data, sizeof code - 1);
    if (minor > 0)
        printf ("  %s: %s\n", name, money_show (minor, code, money));
}

void show_order_amounts (const struct order *order)
{
    print_amount ("less discount", order->discount_minor, order->currency);
    print_amount ("delivery", order->delivery_minor, order->currency);
    print_amount ("tip", order->tip_minor, order->currency);
    print_amount ("less refunded dishes", order->refunded_minor, order->currency);
}

static void add_amount (struct grid *grid, const char *name, uint64_t minor, struct bytes currency)
{
    if (minor == 0)
        return;
    grid_add (grid, name);
    grid_add (grid, "");
    show_money (grid, minor, currency);
    grid_add (grid, "");
    grid_add (grid, "");
}

void show_order_quote (struct directory *directory, const json_t *reply)
{
    static const char *const titles[] = {"What", "Each", "Total", "Left", ""};
    struct grid grid = {.right = {[1] = true, [2] = true, [3] = true}};
    struct order_quote_reply *quote = show_struct (&order_quote_reply_type, reply);
    char digits[ID_TEXT_LEN + 1];
    show_titles (&grid, titles, 5);
    for (size_t i = 0; quote != NULL && i < quote->lines_count; i++) {
        const struct order_quote_line *line = &quote->lines[i];
        FILE *out = grid_begin (&grid);
        fprintf (
            out, "%llu x %s", (unsigned long long) line->quantity, directory_name (directory, &line->offer, digits));
        show_options (out, line->options, line->options_count);
        grid_end (&grid);
        show_money (&grid, line->unit_price_minor, quote->currency);
        show_money (&grid, line->line_minor, quote->currency);
        if (line->unlimited)
            grid_add (&grid, "");
        else
            grid_addf (&grid, "%llu", (unsigned long long) line->available);
        grid_add (&grid, line->orderable ? "" : "not to be had");
    }
    if (quote != NULL) {
        add_amount (&grid, "less discount", quote->discount_minor, quote->currency);
        add_amount (&grid, "delivery", quote->delivery_minor, quote->currency);
        add_amount (&grid, "tip", quote->tip_minor, quote->currency);
        grid_add (&grid, quote->orderable ? "all" : "all, which cannot be ordered");
        grid_add (&grid, "");
        show_money (&grid, quote->total_minor, quote->currency);
    }
    show_table (&grid, reply, "lines");
    free (quote);
}
