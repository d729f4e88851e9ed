#include "client/cli/catalog/show_menu.h"

#include <stdlib.h>

#include "client/formats/word_set.h"
#include "client/formats/options_text.h"
#include "schemas/generated/menu.h"

static void write_text (FILE *out, struct bytes text)
{
    fprintf (out, "%.*s", (int) text.len, (const char *) text.data);
}

void show_menu_options (FILE *out, const struct offer_option *options, size_t count, struct bytes currency)
{
    char code[4];
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    options_text_write (out, options, count, code);
}

static void show_surcharges (FILE *out, const struct offer_option *options, size_t count, struct bytes currency)
{
    char code[4];
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    options_text_show (out, options, count, code);
}

static void print_pieces (struct text_pieces *pieces)
{
    char *line = text_end (pieces);
    text_print_line (stdout, line);
    free (line);
}

/* ---- the menu */

static void print_kitchen (const struct time_zone *zone, const struct menu_get_reply *menu)
{
    char when[DATE_TEXT_SIZE];
    printf ("menu for %s: %s", date_show_day (menu->day, when), menu->open ? "taking orders" : "not taking orders");
    if (menu->has_reason)
        printf (" (%.*s)", (int) menu->reason.len, (const char *) menu->reason.data);
    if (menu->has_promised_ms)
        printf (" for %s", date_show_ms (zone, menu->promised_ms, when));
    putchar ('\n');
    if (menu->has_opens_ms)
        printf ("the kitchen opens: %s\n", date_show_ms (zone, menu->opens_ms, when));
    if (menu->times_count > 0) {
        printf ("times to choose: %s", date_show_ms (zone, menu->times[0], when));
        printf (" to %s\n", date_show_ms (zone, menu->times[menu->times_count - 1], when));
    }
}

static void add_dish (struct grid *grid, const struct menu_dish *dish, bool begins_section)
{
    FILE *out = grid_begin (grid);
    if (begins_section)
        write_text (out, dish->has_section ? dish->section : BYTES_LITERAL ("-"));
    grid_end (grid);
    out = grid_begin (grid);
    write_text (out, dish->name);
    if (dish->options_count > 0) {
        fputs (" (", out);
        show_surcharges (out, dish->options, dish->options_count, dish->currency);
        fputc (')', out);
    }
    grid_end (grid);
    show_money (grid, dish->price_minor, dish->currency);
    out = grid_begin (grid);
    if (dish->has_allergens)
        word_set_write (out, &allergen_enum, dish->allergens, ", ");
    else
        fputs ("not stated", out);
    grid_end (grid);
    if (!dish->orderable)
        grid_add (grid, dish->sold_out ? "sold out" : "not on sale");
    else if (dish->has_available)
        grid_addf (grid, "%llu left", (unsigned long long) dish->available);
    else
        grid_add (grid, "");
}

bool show_menu (struct directory *directory, const json_t *request, const json_t *reply)
{
    static const char *const titles[] = {"Section", "Dish", "Price", "Allergens", "Stock"};
    struct grid grid = {.right = {[2] = true}, .whole = {[4] = true}};
    const char *digits = json_string_value (json_object_get (request, "provider")), *section = "";
    struct id provider;
    /* All pages together may have more dishes than one reply can, so they are read one by one. */
    json_t *rest = json_copy ((json_t *) reply), *row;
    json_object_set_new (rest, "dishes", json_array ());
    json_object_set_new (rest, "sections", json_array ());
    struct menu_get_reply *menu = show_struct (&menu_get_reply_type, rest);
    bool fine = menu != NULL && digits != NULL && id_parse (bytes_text (digits), &provider) == STATUS_OK;
    if (fine)
        print_kitchen (directory_zone (directory, directory_get (directory, &provider)), menu);
    free (menu);
    json_decref (rest);
    if (!fine)
        return false;
    size_t index;
    show_titles (&grid, titles, 5);
    json_array_foreach (json_object_get (reply, "dishes"), index, row)
    {
        struct menu_dish *dish = show_struct (&menu_dish_type, row);
        const char *own = json_string_value (json_object_get (row, "section"));
        if (dish != NULL)
            add_dish (&grid, dish, strcmp (section, own != NULL ? own : "") != 0);
        section = own != NULL ? own : "";
        free (dish);
    }
    show_table (&grid, reply, "dishes");
    return true;
}

/* ---- one dish, one restaurant */

const char *show_menu_units (uint64_t capacity, char out[SHOW_MENU_UNITS_SIZE])
{
    if (capacity == UNIT_COUNT_MAX)
        return "unlimited";
    snprintf (out, SHOW_MENU_UNITS_SIZE, "%llu", (unsigned long long) capacity);
    return out;
}

void show_menu_dish (const struct offer *offer)
{
    const struct dish *dish = &offer->dish;
    char day[DATE_TEXT_SIZE];
    struct text_pieces pieces;
    if (dish->has_section) {
        fputs ("section: ", text_begin (&pieces));
        write_text (pieces.out, dish->section);
        print_pieces (&pieces);
    }
    if (dish->has_position)
        printf ("position: %llu\n", (unsigned long long) dish->position);
    if (dish->has_allergens) {
        fputs ("allergens: ", text_begin (&pieces));
        word_set_write (pieces.out, &allergen_enum, dish->allergens, ", ");
        print_pieces (&pieces);
    }
    if (offer->options_count > 0) {
        fputs ("options: ", text_begin (&pieces));
        show_menu_options (pieces.out, offer->options, offer->options_count, offer->currency);
        print_pieces (&pieces);
    }
    if (dish->has_eat_in_tax_rate)
        printf ("VAT at a table: %g%%\n", (double) dish->eat_in_tax_rate / 100);
    if (dish->has_daily_stock)
        printf ("daily stock: %llu\n", (unsigned long long) dish->daily_stock);
    if (dish->has_sold_out_day)
        printf ("sold out on: %s\n", date_show_day (dish->sold_out_day, day));
    for (size_t i = 0; i < offer->options_count; i++) {
        for (size_t k = 0; k < offer->options[i].choices_count; k++) {
            const struct offer_choice *choice = &offer->options[i].choices[k];
            if (!choice->has_sold_out_day)
                continue;
            write_text (text_begin (&pieces), choice->name);
            fprintf (pieces.out, " sold out on: %s", date_show_day (choice->sold_out_day, day));
            print_pieces (&pieces);
        }
    }
}

/* A provider has no currency of its own. */
static void print_zone (const struct delivery_zone *zone)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    for (size_t i = 0; i < zone->prefixes_count; i++) {
        fputs (i > 0 ? ", " : "delivers to ", out);
        write_text (out, zone->prefixes[i]);
    }
    fprintf (out, ": fee %llu, minimum order %llu (in minor units)", (unsigned long long) zone->fee_minor,
        (unsigned long long) zone->minimum_minor);
    print_pieces (&pieces);
}

void show_menu_settings (const struct provider *provider)
{
    const struct menu_settings *menu = &provider->menu;
    char when[DATE_TEXT_SIZE];
    struct text_pieces pieces;
    if (menu->sections_count > 0) {
        FILE *out = text_begin (&pieces);
        for (size_t i = 0; i < menu->sections_count; i++) {
            fputs (i > 0 ? ", " : "sections: ", out);
            write_text (out, menu->sections[i]);
        }
        print_pieces (&pieces);
    }
    if (menu->has_handovers) {
        fputs ("orders for: ", stdout);
        word_set_write (stdout, &handover_enum, menu->handovers, ", ");
        putchar ('\n');
    }
    for (size_t i = 0; i < menu->delivery_zones_count; i++)
        print_zone (&menu->delivery_zones[i]);
    if (menu->has_orders_per_quarter)
        printf ("orders for each quarter hour: %llu\n", (unsigned long long) menu->orders_per_quarter);
    if (menu->has_guest_orders)
        printf ("orders without an account that may wait: %llu\n", (unsigned long long) menu->guest_orders);
    if (menu->has_days_ahead)
        printf ("days that customers may order ahead: %llu\n", (unsigned long long) menu->days_ahead);
    if (menu->day_start_minute > 0)
        printf ("the business day begins: %02u:%02u\n", (unsigned) menu->day_start_minute / 60,
            (unsigned) menu->day_start_minute % 60);
    if (menu->has_paused_until_ms)
        printf ("orders paused until: %s\n",
            date_show_ms (provider->has_zone ? &provider->zone : NULL, menu->paused_until_ms, when));
}

/* ---- export */

static void add_count (struct grid *grid, bool has, uint64_t count)
{
    if (has)
        grid_addf (grid, "%llu", (unsigned long long) count);
    else
        grid_add (grid, "");
}

void show_menu_add_cells (struct grid *grid, const struct offer *offer)
{
    const struct dish *dish = &offer->dish;
    write_text (grid_begin (grid), dish->has_section ? dish->section : BYTES_LITERAL (""));
    grid_end (grid);
    add_count (grid, dish->has_position, dish->position);
    FILE *out = grid_begin (grid);
    if (dish->has_allergens)
        word_set_write (out, &allergen_enum, dish->allergens, " ");
    grid_end (grid);
    add_count (grid, dish->has_daily_stock, dish->daily_stock);
    show_menu_options (grid_begin (grid), offer->options, offer->options_count, offer->currency);
    grid_end (grid);
}
