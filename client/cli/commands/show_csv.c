/* Lists for a spreadsheet: a line for each thing that was booked, ordered or is offered, with dates and amounts that it can reckon with.
 */
#include <csv.h>
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/accounting/accounting.h"
#include "client/cli/catalog/catalog.h"
#include "client/cli/catalog/show_menu.h"
#include "client/cli/commands/show_reply.h"
#include "client/cli/payments/payments.h"
#include "client/formats/date_show.h"
#include "schemas/formats/formula.h"
#include "schemas/formats/money.h"
#include "client/formats/prices.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/booking_find.h"
#include "client/cli/schedules/schedules.h"
#include "client/cli/units/units.h"
#include "schemas/generated/avail.h"

/* A text that a spreadsheet would take for a formula gets an apostrophe before it, which the reader of table.h takes off again. Lines stay
 * lines; what else would steer a terminal is made visible, since such files are looked at there, too. */
static void write_cell (FILE *out, const char *text)
{
    struct text_pieces pieces;
    FILE *cell = text_begin (&pieces);
    bool negative = text[0] == '-' && text[1] != '\0' && text[1 + strspn (text + 1, "0123456789.")] == '\0';
    fputs (!negative && formula_begins (bytes_text (text)) ? "'" : "", cell);
    char *copy = strdup (text), *rest = copy;
    for (const char *line; (line = strsep (&rest, "\n")) != NULL;) {
        text_print (cell, line);
        fputs (rest != NULL ? "\n" : "", cell);
    }
    free (copy);
    char *made = text_end (&pieces);
    if (made[strcspn (made, "\",\n';")] == '\0')
        fputs (made, out);
    else
        csv_fwrite (out, made, strlen (made));
    free (made);
}

static void write_grid (const struct grid *grid)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    for (size_t i = 0; i < grid->count; i++) {
        const char *cell = grid->cells[i] != NULL ? grid->cells[i] : "";
        if (grid->right[i % grid->columns] && cell[strspn (cell, "-.0123456789")] == '\0')
            fputs (cell, out); /* a negative number is no formula */
        else
            write_cell (out, cell);
        fputs ((i + 1) % grid->columns == 0 ? "\r\n" : ",", out);
    }
    char *text = text_end (&pieces);
    if (!isatty (STDOUT_FILENO)) {
        fputs ("\xef\xbb\xbf", stdout); /* so that a spreadsheet knows it for UTF-8 */
        fputs (text, stdout);
    } else {
        for (char *rest = text, *line; (line = strsep (&rest, "\n")) != NULL && rest != NULL;) {
            line[strlen (line) - 1] = '\0';
            text_print (stdout, line);
            putchar ('\n');
        }
    }
    free (text);
}

static void add_text (struct grid *grid, bool has, struct bytes text)
{
    grid_addf (grid, "%.*s", has ? (int) text.len : 0, (const char *) text.data);
}

static void add_number (struct grid *grid, uint64_t number)
{
    grid_addf (grid, "%llu", (unsigned long long) number);
}

static void add_amount (struct grid *grid, uint64_t minor, struct bytes currency)
{
    char code[4], text[MONEY_TEXT_SIZE];
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    grid_add (grid, money_write (minor, code, text));
}

static void add_bucket (struct grid *grid, const struct time_zone *zone, uint64_t kind, uint32_t bucket_s,
    uint32_t phase_s, uint64_t bucket)
{
    char text[DATE_TEXT_SIZE];
    struct date date = {.day = (long) bucket, .hour = -1};
    if (zone_on_clock (bucket_s))
        date = date_at (zone, (int64_t) (bucket * bucket_s + phase_s));
    if (bucket_s > 0)
        grid_add (grid, date_write (&date, text));
    else if (kind == BUCKET_KIND_SLOT)
        add_number (grid, bucket);
    else
        grid_add (grid, "");
}

static void add_known_bucket (
    struct grid *grid, struct directory *directory, const struct known *offer, uint64_t bucket)
{
    if (offer != NULL)
        add_bucket (grid, zone_on_clock (offer->bucket_s) ? directory_zone (directory, offer) : NULL,
            offer->bucket_kind, offer->bucket_s, offer->phase_s, bucket);
    else
        add_number (grid, bucket);
}

static void add_time (struct grid *grid, const struct time_zone *zone, uint64_t ms)
{
    char text[DATE_TEXT_SIZE];
    struct date date = date_at (zone, (int64_t) (ms / 1000));
    grid_add (grid, date_write (&date, text));
}

static void add_ref (struct grid *grid, const struct id *id)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (id, digits);
    grid_add (grid, digits);
}

static void add_guest (struct grid *grid, const struct contact *contact, struct bytes note)
{
    grid_addf (grid, "%.*s", (int) contact->name.len, contact->has_name ? (const char *) contact->name.data : "");
    grid_addf (grid, "%.*s", (int) note.len, note.len > 0 ? (const char *) note.data : "");
}

/* Units that cost the same: an item, or what the reservation says where an item has several prices. */
static struct reserve_rate rate_of (const struct reservation *row, size_t i)
{
    if (row->has_rates)
        return row->rates[i];
    const struct reserve_item *item = &row->items[i];
    return (struct reserve_rate){.offer = item->offer,
        .first = item->first,
        .count = item->has_count ? item->count : 1,
        .quantity = item->has_quantity ? item->quantity : 1,
        .price_minor = i < row->prices_minor_count ? row->prices_minor[i] : 0};
}

static void add_signed (struct grid *grid, int64_t minor, struct bytes currency)
{
    char code[4], text[MONEY_TEXT_SIZE];
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    grid_addf (grid, "%s%s", minor < 0 ? "-" : "", money_write ((uint64_t) llabs (minor), code, text));
}

/* A row that makes those of a booking add up to its total, or to its bill. */
static void add_rest (struct grid *grid, struct directory *directory, const struct reservation *row, const char *what,
    int64_t total_minor, int64_t due_minor)
{
    char digits[ID_TEXT_LEN + 1];
    const struct known *offer = directory_get (directory, &row->items[0].offer);

    add_known_bucket (grid, directory, offer, row->items[0].first);
    grid_add (grid, "");
    grid_add (grid, offer != NULL ? directory_name (directory, &offer->provider, digits) : "");
    grid_add (grid, what);
    grid_add (grid, "");
    grid_add (grid, "");
    add_signed (grid, total_minor, row->currency);
    add_amount (grid, 0, row->currency);
    add_signed (grid, due_minor, row->currency);
    add_text (grid, true, row->currency);
    grid_add (grid, show_stage (row));
    add_guest (grid, &row->contact, row->note);
    add_time (grid, directory_zone (directory, offer), row->created_ms);
    add_ref (grid, &row->reservation);
}

/* False if the bill could not be read. */
static bool add_correction (
    struct grid *grid, struct directory *directory, const struct reservation *row, uint64_t listed_minor)
{
    struct pay_bill_reply *replies[PAYMENT_BILLS_MAX];
    const struct bill *bills;
    int64_t difference = -(int64_t) listed_minor;
    size_t count = 0;
    if (row->state != RESERVE_STATE_CONFIRMED && row->state != RESERVE_STATE_CANCELLED)
        return true;
    if (!payment_bills (directory, &row->reservation, replies, &count))
        return false;
    while (count-- > 0) {
        for (size_t i = payment_bills_in (replies[count], &bills); i-- > 0;)
            difference += (int64_t) (bills[i].open ? bills[i].price_minor : bills[i].owed_minor) -
                          (int64_t) (bills[i].given_minor + bills[i].debt_minor);
        free (replies[count]);
    }
    if (difference != 0)
        add_rest (grid, directory, row, "Adjustment to the bill", 0, difference);
    return true;
}

/* A line for each price. `due` adds up to the bill before any payment. */
static bool add_reservation (struct grid *grid, struct directory *directory, const struct reservation *row)
{
    char digits[ID_TEXT_LEN + 1];
    bool open = row->state == RESERVE_STATE_HELD || row->state == RESERVE_STATE_CONFIRMED;
    uint64_t units_minor = 0;
    for (size_t i = 0; i < (row->has_rates ? row->rates_count : row->items_count); i++) {
        const struct reserve_rate rate = rate_of (row, i);
        const struct known *offer = directory_get (directory, &rate.offer);
        uint64_t total = rate.price_minor * rate.count * rate.quantity,
                 fee = i == 0 && row->has_fee_minor ? row->fee_minor : 0;
        add_known_bucket (grid, directory, offer, rate.first);
        add_number (grid, rate.count);
        grid_add (grid, offer != NULL ? directory_name (directory, &offer->provider, digits) : "");
        grid_add (grid, directory_name (directory, &rate.offer, digits));
        add_number (grid, rate.quantity);
        add_amount (grid, rate.price_minor, row->currency);
        add_amount (grid, total, row->currency);
        add_amount (grid, fee, row->currency);
        add_amount (grid, (open ? total : 0) + fee, row->currency);
        add_text (grid, true, row->currency);
        grid_add (grid, show_stage (row));
        add_guest (grid, &row->contact, row->note);
        add_time (grid, directory_zone (directory, offer), row->created_ms);
        add_ref (grid, &row->reservation);
        units_minor += total;
    }
    if (row->items_count == 0)
        return true;
    const int64_t rest_minor = (int64_t) row->total_minor - (int64_t) units_minor;
    if (rest_minor != 0)
        add_rest (grid, directory, row, "Extras, charges and discounts", rest_minor, open ? rest_minor : 0);
    return add_correction (grid, directory, row, (open ? row->total_minor : 0) + row->fee_minor);
}

static void add_order (struct grid *grid, struct directory *directory, const struct order *row)
{
    char digits[ID_TEXT_LEN + 1];
    for (size_t i = 0; i < row->lines_count; i++) {
        const struct order_line *line = &row->lines[i];
        uint64_t price = line->has_unit_price_minor ? line->unit_price_minor : 0;
        add_time (grid, directory_zone (directory, directory_get (directory, &row->provider)), row->created_ms);
        grid_add (grid, directory_name (directory, &row->provider, digits));
        if (line->has_name)
            add_text (grid, true, line->name);
        else
            grid_add (grid, directory_name (directory, &line->offer, digits));
        add_number (grid, line->quantity);
        add_amount (grid, price, row->currency);
        add_amount (grid, price * line->quantity, row->currency);
        add_text (grid, true, row->currency);
        grid_add (grid, codec_enum_name (&order_state_enum, row->state));
        add_guest (grid, &row->contact, row->note);
        add_text (grid, row->has_address, row->address);
        add_ref (grid, &row->order);
        if (row->has_number)
            add_number (grid, row->number);
        else
            grid_add (grid, "");
        add_time (grid, directory_zone (directory, directory_get (directory, &row->provider)),
            row->has_due_ms ? row->due_ms : row->created_ms);
        grid_add (grid, row->has_handover ? codec_enum_name (&handover_enum, row->handover) : "");
        add_text (grid, true, row->has_table ? row->table : BYTES_LITERAL (""));
        show_allergens (grid_begin (grid), line->has_allergens, line->allergens, line->allergens_incomplete);
        grid_end (grid);
        const uint64_t amounts[] = {row->discount_minor, row->delivery_minor, row->tip_minor, row->refunded_minor};
        for (size_t k = 0; k < sizeof amounts / sizeof *amounts; k++) /* in the first row, so that columns add up */
            add_amount (grid, i == 0 ? amounts[k] : 0, row->currency);
    }
}

/* The columns are those of maitre catalog import. */
static void add_offer (struct grid *grid, struct directory *directory, const struct offer *row)
{
    char digits[ID_TEXT_LEN + 1], by[DATE_TEXT_SIZE];
    uint32_t bucket_s = zone_bucket_s (row->bucket_kind, row->slot_minutes);
    uint32_t phase_s = zone_phase_s (bucket_s, row->start_minute);
    grid_add (grid, directory_name (directory, &row->provider, digits));
    add_text (grid, true, row->name);
    grid_add (grid, codec_enum_name (&offer_kind_enum, row->kind));
    grid_add (grid, show_by (row->bucket_kind, row->slot_minutes, by));
    add_amount (grid, row->price_minor, row->currency);
    add_text (grid, true, row->currency);
    const struct time_zone *zone = directory_zone (directory, directory_get (directory, &row->provider));
    char units[SHOW_MENU_UNITS_SIZE];
    grid_add (grid, show_menu_units (row->capacity, units));
    add_bucket (grid, zone, row->bucket_kind, bucket_s, phase_s, row->first_bucket);
    add_bucket (grid, zone, row->bucket_kind, bucket_s, phase_s, row->last_bucket);
    if (row->has_policy && row->policy.has_cancel_window_buckets)
        add_number (grid, row->policy.cancel_window_buckets);
    else
        grid_add (grid, "");
    if (row->has_policy && row->policy.has_cancel_fee_minor)
        add_amount (grid, row->policy.cancel_fee_minor, row->currency);
    else
        grid_add (grid, "");
    grid_add (grid, codec_enum_name (&offer_state_enum, row->state));
    add_text (grid, row->has_description, row->description);
    if (row->has_policy && row->policy.has_least_buckets)
        add_number (grid, row->policy.least_buckets);
    else
        grid_add (grid, "");
    char currency[4];
    snprintf (currency, sizeof currency, "%.*s", (int) row->currency.len, (const char *) row->currency.data);
    prices_write (
        grid_begin (grid), &(struct prices_terms){bucket_s, zone, currency, phase_s}, row->prices, row->prices_count);
    grid_end (grid);
    if (row->has_people)
        add_number (grid, row->people);
    else
        grid_add (grid, "");
    show_menu_add_cells (grid, row);
    if (row->has_tax_rate)
        grid_addf (grid, "%g%%", (double) row->tax_rate / 100);
    else
        grid_add (grid, "");
}

static void add_avail (struct grid *grid, struct directory *directory, const struct avail_row *row)
{
    char digits[ID_TEXT_LEN + 1];
    const struct known *offer = directory_get (directory, &row->offer);
    grid_add (grid, directory_name (directory, &row->offer, digits));
    add_known_bucket (grid, directory, offer, row->bucket);
    if (row->has_free)
        add_number (grid, row->free);
    else /* a node of an earlier release has answered */
        grid_add (grid, "");
    add_number (grid, row->total);
    add_number (grid, row->held);
    add_number (grid, row->confirmed);
}

static void add_option (struct grid *grid, struct directory *directory, const struct avail_option *option)
{
    const struct known *offer = directory_get (directory, &option->item.offer);
    char currency[4], total[MONEY_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
    snprintf (currency, sizeof currency, "%.*s", (int) option->currency.len, (const char *) option->currency.data);
    grid_add (grid, offer != NULL ? directory_name (directory, &offer->provider, digits) : "");
    fputs (directory_name (directory, &option->item.offer, digits), grid_begin (grid));
    if (option->item.has_rate_plan)
        fprintf (
            grid->pieces.out, " (%.*s)", (int) option->item.rate_plan.len, (const char *) option->item.rate_plan.data);
    grid_end (grid);
    add_known_bucket (grid, directory, offer, option->item.first);
    add_number (grid, option->item.count);
    add_number (grid, option->item.has_quantity ? option->item.quantity : 1);
    add_number (grid, option->free);
    grid_add (grid, money_write (option->total_minor, currency, total));
    grid_add (grid, currency);
    grid_add (grid, codec_enum_name (&reserve_mode_enum, option->mode));
    id_format (&option->item.offer, digits);
    grid_add (grid, digits);
}

static void add_dish (struct grid *grid, const struct menu_dish *dish)
{
    add_text (grid, true, dish->has_section ? dish->section : BYTES_LITERAL (""));
    add_text (grid, true, dish->name);
    add_amount (grid, dish->price_minor, dish->currency);
    add_text (grid, true, dish->currency);
    show_allergens (grid_begin (grid), dish->has_allergens, dish->allergens, false);
    grid_end (grid);
    show_menu_options (grid_begin (grid), dish->options, dish->options_count, dish->currency);
    grid_end (grid);
    grid_add (grid, dish->orderable ? "on sale" : dish->sold_out ? "sold out" : "not on sale");
    if (dish->has_available)
        add_number (grid, dish->available);
    else
        grid_add (grid, "unlimited");
}

static const char *const dish_titles[] = {
    "section", "dish", "price", "currency", "allergens", "options", "state", "left"};
static const char *const option_titles[] = {
    "provider", "what", "from", "length", "units", "free", "total", "currency", "mode", "id"};
static const char *const reservation_titles[] = {"from", "length", "provider", "what", "units", "price", "total", "fee",
    "due", "currency", "state", "guest", "note", "booked", "id"};
static const char *const order_titles[] = {"ordered", "provider", "what", "units", "price", "total", "currency",
    "state", "guest", "note", "address", "id", "number", "due", "handover", "table", "allergens", "discount",
    "delivery", "tip", "refunded"};
static const char *const offer_titles[] = {"provider", "offer", "kind", "by", "price", "currency", "units", "from",
    "to", "cancel before", "cancel fee", "state", "description", "at least", "prices", "people", "section", "position",
    "allergens", "daily stock", "options", "vat"};
static const char *const avail_titles[] = {"what", "date", "free", "total", "held", "booked"};

/* Lists that have a form of their own. */
static const struct list {
    const char *field;
    const struct codec_type *type;
    const char *const *titles;
    size_t columns;
} lists[] = {
    {"reservations", &reservation_type, reservation_titles, sizeof reservation_titles / sizeof *reservation_titles},
    {"orders", &order_type, order_titles, sizeof order_titles / sizeof *order_titles},
    {"offers", &offer_type, offer_titles, sizeof offer_titles / sizeof *offer_titles},
    {"dishes", &menu_dish_type, dish_titles, sizeof dish_titles / sizeof *dish_titles},
    {"results", &avail_result_type, option_titles, sizeof option_titles / sizeof *option_titles},
    {"times", &avail_option_type, option_titles, sizeof option_titles / sizeof *option_titles},
    {"rows", &avail_row_type, avail_titles, sizeof avail_titles / sizeof *avail_titles},
};

static bool add_struct (struct grid *grid, struct directory *directory, const struct codec_type *type, const void *row)
{
    if (type == &reservation_type)
        return add_reservation (grid, directory, row);
    if (type == &order_type)
        add_order (grid, directory, row);
    else if (type == &offer_type)
        add_offer (grid, directory, row);
    else if (type == &menu_dish_type)
        add_dish (grid, row);
    else if (type == &avail_result_type)
        add_option (grid, directory, &((const struct avail_result *) row)->option);
    else if (type == &avail_option_type)
        add_option (grid, directory, row);
    else
        add_avail (grid, directory, row);
    return true;
}

/* The free days of one offer. */
static void add_free (struct grid *grid, struct directory *directory, const struct known *offer, const json_t *buckets)
{
    static const char *const titles[] = {"what", "date"};
    size_t index;
    json_t *bucket;
    show_titles (grid, titles, 2);
    json_array_foreach (buckets, index, bucket)
    {
        grid_add (grid, offer != NULL ? offer->name : "");
        add_known_bucket (grid, directory, offer, (uint64_t) json_integer_value (bucket));
    }
}

static const struct list *list_named (const char *field)
{
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        if (strcmp (lists[i].field, field) == 0)
            return &lists[i];
    return NULL;
}

/* A reply may leave an empty list out. Returns the field for it, preferably one with headings, or NULL. */
static const char *absent_list (const struct codec_type *reply)
{
    const char *found = NULL;
    for (uint32_t i = 0; i < reply->field_count; i++)
        if (reply->fields[i].array && (found == NULL || list_named (found) == NULL))
            found = reply->fields[i].name;
    return found;
}

/* Replaces the times within a value by texts in that zone. */
static json_t *with_local_times (const struct time_zone *zone, const json_t *value)
{
    json_t *copy = json_is_array (value)    ? json_array ()
                   : json_is_object (value) ? json_object ()
                                            : json_deep_copy (value),
           *inner;
    char title[64], text[DATE_TEXT_SIZE];
    const char *name;
    for (size_t i = 0; i < json_array_size (value); i++)
        json_array_append_new (copy, with_local_times (zone, json_array_get (value, i)));
    json_object_foreach ((json_t *) value, name, inner)
    {
        const char *spelled = strcmp (name, "uptime_ms") != 0 ? cli_spell_name (name, inner, title) : name;
        bool is_time = strcmp (spelled, name) != 0;
        json_object_set_new (copy, spelled,
            is_time ? json_string (date_show_ms (zone, (uint64_t) json_integer_value (inner), text))
                    : with_local_times (zone, inner));
    }
    return copy;
}

/* A row that names a provider has its times in that provider's zone. */
static void add_rows (struct grid *grid, struct directory *directory, const json_t *rows)
{
    json_t *local = json_array ();
    for (size_t i = 0; i < json_array_size (rows); i++) {
        const json_t *row = json_array_get (rows, i);
        const char *provider = json_string_value (json_object_get (row, "provider"));
        struct id id = directory->home_id;
        bool known = provider != NULL ? id_parse (bytes_text (provider), &id) == STATUS_OK : directory->has_home_id;
        json_array_append_new (
            local, with_local_times (known ? directory_zone (directory, directory_get (directory, &id)) : NULL, row));
    }
    cli_fill_grid (grid, local, false);
    json_decref (local);
}

int show_csv (struct directory *directory, const struct method *method, const json_t *request, const json_t *reply)
{
    struct grid grid = {0};
    const char *name, *field = NULL;
    json_t *value, *row, *rows = NULL;
    size_t index;
    json_object_foreach ((json_t *) reply, name, value) /* the first list */
    {
        if (rows != NULL || !json_is_array (value))
            continue;
        field = name;
        rows = value;
    }
    if (field == NULL)
        field = absent_list (method->reply);
    if (field == NULL)
        return cli_complain (CLI_USAGE, "--csv is for lists; leave it away, or take --json");
    const struct list *list = list_named (field);
    if (invoices_fill_csv (&grid, method, reply) || reports_fill_csv (&grid, method, reply) ||
        units_fill_csv (&grid, directory, method, reply) ||
        show_schedules_fill (&grid, directory, method, request, reply)) {
        /* They have columns of their own. */
    } else if (strcmp (field, "buckets") == 0) {
        add_free (&grid, directory, show_asked_offer (directory, request), rows);
    } else if (list == NULL) {
        add_rows (&grid, directory, rows);
    } else {
        show_titles (&grid, list->titles, list->columns);
        json_array_foreach (rows, index, row)
        {
            void *memory = show_struct (list->type, row);
            const bool is_complete = memory == NULL || add_struct (&grid, directory, list->type, memory);
            free (memory);
            if (!is_complete) {
                grid_close (&grid);
                return cli_failed (directory->cli, maitre_error (directory->client));
            }
        }
    }
    write_grid (&grid);
    grid_close (&grid);
    return CLI_OK;
}
