/* An offer's rate plans, occupancy and extras, and a provider's promotion codes, for people. */
#include <stdlib.h>

#include "client/cli/catalog/catalog.h"
#include "client/cli/names/show.h"
#include "schemas/formats/money.h"

#define TEXT(bytes) (int) (bytes).len, (const char *) (bytes).data

static void print_wrapped (struct text_pieces *pieces)
{
    char *line = text_end (pieces);
    text_print_line (stdout, line != NULL ? line : "");
    free (line);
}

static void print_occupancy (const struct occupancy *occupancy, const char *currency)
{
    char money[MONEY_TEXT_SIZE];
    printf ("adults included in the price: %llu\n", (unsigned long long) occupancy->base_adults);
    if (occupancy->extra_adult_minor > 0)
        printf ("  each further adult: %s\n", money_show (occupancy->extra_adult_minor, currency, money));
    if (occupancy->single_reduction_minor > 0)
        printf ("  one adult alone: %s less\n", money_show (occupancy->single_reduction_minor, currency, money));
    for (size_t i = 0; i < occupancy->children_count; i++) {
        const struct child_band *band = &occupancy->children[i];
        printf ("  each child up to %llu: %s\n", (unsigned long long) band->max_age,
            band->price_minor > 0 ? money_show (band->price_minor, currency, money) : "free");
    }
}

static void print_plan (const struct rate_plan *plan, const char *currency)
{
    char money[MONEY_TEXT_SIZE];
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    fprintf (out, "rate plan %.*s: %.*s", TEXT (plan->code), TEXT (plan->name));
    if (plan->has_group)
        fprintf (out, ", for the group %.*s", TEXT (plan->group));
    if (plan->percent != 0)
        fprintf (out, ", %+lld %%", (long long) plan->percent);
    if (plan->amount_minor != 0)
        fprintf (out, ", %s %s", money_show ((uint64_t) llabs (plan->amount_minor), currency, money),
            plan->amount_minor > 0 ? "more" : "less");
    if (plan->adult_minor > 0)
        fprintf (out, ", %s more for each adult", money_show (plan->adult_minor, currency, money));
    for (size_t i = 0; i < plan->includes_count; i++)
        fprintf (out, ", %s%.*s", i == 0 ? "includes " : "", TEXT (plan->includes[i]));
    print_wrapped (&pieces);
}

static void print_extra (const struct extra *extra, bool nights, const char *currency)
{
    char money[MONEY_TEXT_SIZE];
    struct text_pieces pieces;
    const char *period = nights ? "night" : "hour or slot";
    FILE *out = text_begin (&pieces);
    fprintf (out, "extra %.*s: %.*s, %s per %s%s", TEXT (extra->code), TEXT (extra->name),
        money_show (extra->price_minor, currency, money),
        extra->per == EXTRA_BASIS_STAY     ? "stay"
        : extra->per == EXTRA_BASIS_PERSON ? "person"
        : extra->per == EXTRA_BASIS_NIGHT  ? ""
                                           : "person and ",
        extra->per == EXTRA_BASIS_NIGHT || extra->per == EXTRA_BASIS_PERSON_NIGHT ? period : "");
    if (extra->city_tax)
        fputs (", city tax", out);
    if (extra->rule.rate > 0)
        fprintf (out, ", plus %g %% of the net room price", (double) extra->rule.rate / 100);
    if (extra->rule.has_max_nights)
        fprintf (out, ", up to night %u", (unsigned) extra->rule.max_nights);
    if (extra->has_min_age)
        fprintf (out, ", from age %llu", (unsigned long long) extra->min_age);
    if (extra->tax_rate > 0)
        fprintf (out, ", VAT %g %%", (double) extra->tax_rate / 100);
    fputs (extra->mandatory ? ", mandatory" : "", out);
    print_wrapped (&pieces);
}

void show_pricing (const struct offer *offer, const char *currency)
{
    char money[MONEY_TEXT_SIZE];
    if (offer->has_party_price)
        printf ("parties of %u or more: %s for each guest\n", (unsigned) offer->party_price.least_people,
            money_show (offer->party_price.person_minor, currency, money));
    if (offer->has_occupancy)
        print_occupancy (&offer->occupancy, currency);
    for (size_t i = 0; i < offer->rate_plans_count; i++)
        print_plan (&offer->rate_plans[i], currency);
    for (size_t i = 0; i < offer->extras_count; i++)
        print_extra (&offer->extras[i], offer->bucket_kind == BUCKET_KIND_NIGHT, currency);
    for (size_t i = 0; i < offer->tax_changes_count; i++) {
        const struct tax_change *change = &offer->tax_changes[i];
        char day[DATE_TEXT_SIZE];
        printf ("VAT%s%.*s from %s: %g %%\n", change->has_extra ? " of " : "",
            TEXT (change->has_extra ? change->extra : BYTES_LITERAL ("")),
            date_write (&(struct date){.day = (long) change->first_day, .hour = -1}, day),
            (double) change->tax_rate / 100);
    }
}

/* ---- promotion codes */

static void add_conditions (struct grid *grid, struct directory *directory, const struct promotion *promotion)
{
    const struct discount *discount = &promotion->discount;
    char when[DATE_TEXT_SIZE];
    const char *between = "";
    FILE *out = grid_begin (grid);
    if (discount->for_orders) {
        fputs ("also orders", out);
        between = "; ";
    }
    if (discount->has_first_day || discount->has_last_day) {
        fprintf (out, "%s%s", between, discount->has_first_day ? "stays from " : "stays");
        if (discount->has_first_day)
            show_bucket (out, directory, &promotion->provider, ZONE_DAY_S, discount->first_day);
        fputs (discount->has_last_day ? " up to " : "", out);
        if (discount->has_last_day)
            show_bucket (out, directory, &promotion->provider, ZONE_DAY_S, discount->last_day);
        between = "; ";
    }
    if (promotion->has_starts_ms || promotion->has_ends_ms)
        fprintf (out, "%sbooked", between);
    if (promotion->has_starts_ms)
        fprintf (out, " from %s", show_time (directory, &promotion->provider, promotion->starts_ms, when));
    if (promotion->has_ends_ms)
        fprintf (out, " before %s", show_time (directory, &promotion->provider, promotion->ends_ms, when));
    grid_end (grid);
}

static void add_promotion (struct grid *grid, struct directory *directory, const json_t *row)
{
    struct promotion *promotion = show_struct (&promotion_type, row);
    if (promotion == NULL)
        return;
    grid_addf (grid, "%.*s", TEXT (promotion->code));
    if (promotion->discount.has_percent)
        grid_addf (grid, "%llu %%", (unsigned long long) promotion->discount.percent);
    else
        show_money (grid, promotion->discount.amount_minor, promotion->discount.currency);
    if (promotion->has_max_uses)
        grid_addf (
            grid, "%llu of %llu", (unsigned long long) promotion->uses, (unsigned long long) promotion->max_uses);
    else
        grid_addf (grid, "%llu", (unsigned long long) promotion->uses);
    add_conditions (grid, directory, promotion);
    free (promotion);
}

void show_promotions (struct directory *directory, const json_t *reply)
{
    static const char *const titles[] = {"Code", "Off", "Used", "For"};
    struct grid grid = {.right = {[1] = true, [2] = true}, .whole = {[0] = true}};
    const json_t *rows = json_object_get (reply, "promotions");
    show_titles (&grid, titles, sizeof titles / sizeof *titles);
    if (rows == NULL)
        add_promotion (&grid, directory, json_object_get (reply, "promotion"));
    for (size_t i = 0; i < json_array_size (rows); i++)
        add_promotion (&grid, directory, json_array_get (rows, i));
    show_table (&grid, reply, "promotion codes");
}
