/* Grids, series, closures and customer groups as tables. */
#include <ctype.h>
#include <stdlib.h>

#include "client/cli/requests/booking_find.h"
#include "client/cli/schedules/schedules.h"
#include "client/formats/text.h"
#include "schemas/formats/money.h"

struct table {
    struct grid *grid;
    struct directory *directory;
    const struct method *method;
    const json_t *request, *reply;
};

static uint64_t number_of (const json_t *object, const char *name)
{
    return (uint64_t) json_integer_value (json_object_get (object, name));
}

static const char *text_of (const json_t *object, const char *name)
{
    const char *text = json_string_value (json_object_get (object, name));
    return text != NULL ? text : "";
}

static void add_text (struct grid *grid, struct bytes text)
{
    grid_addf (grid, "%.*s", (int) text.len, text.len > 0 ? (const char *) text.data : "");
}

static void add_when (const struct table *table, const struct id *offer, uint64_t first, uint64_t count)
{
    const struct known *known = directory_get (table->directory, offer);
    show_when (grid_begin (table->grid), table->directory, known, first, count > 0 ? count : 1, ", ");
    grid_end (table->grid);
}

static void add_refused_start (const struct table *table, const struct grid_start *start)
{
    char when[DATE_TEXT_SIZE];
    struct id offer;
    bool named = id_parse (bytes_text (text_of (table->request, "offer")), &offer) == STATUS_OK;
    grid_add (table->grid, show_time (table->directory, named ? &offer : NULL, start->starts_ms, when));
    grid_add (table->grid, "");
    grid_add (table->grid, "");
    FILE *out = grid_begin (table->grid);
    for (size_t i = 0; i < start->reason.len; i++)
        fputc (start->reason.data[i] == '_' ? ' ' : tolower (start->reason.data[i]), out);
    grid_end (table->grid);
}

static void add_start (const struct table *table, const void *row)
{
    const struct grid_start *start = row;
    const struct avail_option *option = &start->option;
    if (!start->has_option) {
        add_refused_start (table, start);
        return;
    }
    add_when (table, &option->item.offer, option->item.first, option->item.count);
    show_money (table->grid, option->total_minor, option->currency);
    FILE *out = grid_begin (table->grid);
    if (start->units_count == 0)
        fprintf (out, "%llu", (unsigned long long) option->free);
    for (size_t i = 0; i < start->units_count; i++) {
        const json_t *name = json_array_get (json_object_get (table->reply, "units"), start->units[i]);
        fprintf (out, "%s%s", i > 0 ? ", " : "", name != NULL ? json_string_value (name) : "?");
    }
    grid_end (table->grid);
    out = grid_begin (table->grid);
    struct bytes plan = option->item.rate_plan;
    if (plan.len > 0)
        fprintf (out, "rate plan %.*s", (int) plan.len, (const char *) plan.data);
    if (option->mode != RESERVE_MODE_BOOK)
        fprintf (out, "%s%s", plan.len > 0 ? ", " : "", option->mode == RESERVE_MODE_HOLD ? "pay first" : "on request");
    grid_end (table->grid);
}

static bool is_quote (const struct method *method)
{
    return method->number == METHOD_NUMBER_SERIES_QUOTE || method->number == METHOD_NUMBER_SERIES_QUOTE_CHANGE;
}

static void add_date (const struct table *table, const void *row)
{
    const struct series_date *date = row;
    const char *currency = text_of (table->reply, "currency");
    char day[DATE_TEXT_SIZE], money[MONEY_TEXT_SIZE], reference[ID_TEXT_LEN + 1];
    if (date->has_item)
        add_when (table, &date->item.offer, date->item.first, date->item.count);
    else
        grid_add (table->grid, date_show_day (date->day, day));
    grid_add (table->grid, date->has_total_minor ? money_show (date->total_minor, currency, money) : "");
    grid_add (table->grid, date->has_reservation ? booking_reference (&date->reservation, reference) : "");
    FILE *out = grid_begin (table->grid);
    if (date->skipped)
        fputs ("skipped", out);
    else if (date->has_obstacle)
        fprintf (out, "%.*s", (int) date->obstacle.message.len, (const char *) date->obstacle.message.data);
    else if (date->has_stage)
        fputs (is_quote (table->method) ? "possible" : codec_enum_name (&reserve_stage_enum, date->stage), out);
    for (size_t i = 0; i < date->overrides_count; i++)
        fprintf (out, ", overrides %.*s", (int) date->overrides[i].len, (const char *) date->overrides[i].data);
    if (date->fee_minor > 0)
        fprintf (out, ", fee %s", money_show (date->fee_minor, currency, money));
    grid_end (table->grid);
}

static void add_booking (const struct table *table, const void *row)
{
    const struct closure_booking *booking = row;
    char digits[ID_TEXT_LEN + 1];
    add_when (table, &booking->offer, booking->first, booking->count);
    grid_add (table->grid, directory_name (table->directory, &booking->offer, digits));
    add_text (table->grid, booking->guest);
    add_text (table->grid, booking->reference);
    grid_addf (table->grid, "%s%s%.*s", codec_enum_name (&closure_outcome_enum, booking->outcome),
        booking->has_moved_to ? " to " : "", (int) booking->moved_to.len,
        booking->has_moved_to ? (const char *) booking->moved_to.data : "");
}

static void add_customer (const struct table *table, const void *row)
{
    const struct group_customer *customer = row;
    char day[DATE_TEXT_SIZE];
    for (size_t i = 0; i < customer->groups_count; i++) {
        const struct group_membership *membership = &customer->groups[i];
        add_text (table->grid, customer->login);
        add_text (table->grid, membership->group);
        grid_add (table->grid, membership->has_last_day ? date_show_day (membership->last_day, day) : "");
    }
}

static const struct layout {
    const struct codec_type *reply, *row;
    const char *list; /* the reply's field */
    void (*add) (const struct table *table, const void *row);
    const char *titles[5];
    struct grid grid;
} layouts[] = {
    {&avail_grid_reply_type, &grid_start_type, "starts", add_start, {"When", "Total", "Free", "Note"},
        {.columns = 4, .whole = {true}, .right = {[1] = true}}},
    {&series_reply_type, &series_date_type, "dates", add_date, {"When", "Total", "Ref", "State"},
        {.columns = 4, .whole = {true}, .right = {[1] = true}}},
    {&closure_reply_type, &closure_booking_type, "bookings", add_booking, {"When", "What", "Guest", "Ref", "Outcome"},
        {.columns = 5, .whole = {true, [4] = true}}},
    {&groups_list_reply_type, &group_customer_type, "customers", add_customer, {"Login", "Group", "Last day"},
        {.columns = 3, .whole = {[2] = true}}},
};

static const struct layout *layout_of (const struct method *method)
{
    const struct codec_type *reply = method->reply == &groups_add_reply_type ? &groups_list_reply_type : method->reply;
    for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++)
        if (layouts[i].reply == reply)
            return &layouts[i];
    return NULL;
}

bool show_schedules_fill (struct grid *grid, struct directory *directory, const struct method *method,
    const json_t *request, const json_t *reply)
{
    const struct layout *layout = layout_of (method);
    const struct table table = {grid, directory, method, request, reply};
    if (layout == NULL)
        return false;
    const json_t *rows = json_object_get (reply, layout->list);
    *grid = layout->grid;
    show_titles (grid, layout->titles, grid->columns);
    for (size_t i = 0; i < json_array_size (rows); i++) {
        void *row = show_struct (layout->row, json_array_get (rows, i));
        if (row != NULL)
            layout->add (&table, row);
        free (row);
    }
    return true;
}

static void print_series_summary (const struct method *method, const json_t *reply)
{
    const json_t *dates = json_object_get (reply, "dates");
    const char *currency = text_of (reply, "currency");
    char money[MONEY_TEXT_SIZE], day[DATE_TEXT_SIZE];
    size_t obstacles = 0;
    printf ("total: %s\n", money_show (number_of (reply, "total_minor"), currency, money));
    if (number_of (reply, "fee_minor") > 0)
        printf ("fees: %s\n", money_show (number_of (reply, "fee_minor"), currency, money));
    for (size_t i = 0; i < json_array_size (dates); i++) {
        const json_t *date = json_array_get (dates, i);
        if (json_object_get (date, "obstacle") == NULL || json_is_true (json_object_get (date, "skipped")))
            continue;
        if (obstacles == 0)
            fputs ("to leave out the dates that are not possible, add:", stdout);
        printf ("%s%s", obstacles++ % 6 == 0 ? "\n  --skip " : ",",
            date_write (&(struct date){.day = (long) number_of (date, "day"), .hour = -1}, day));
    }
    if (obstacles > 0)
        putchar ('\n');
    if (is_quote (method))
        puts ("this is a quote; nothing has changed");
}

bool show_schedules (
    struct directory *directory, const struct method *method, const json_t *request, const json_t *reply)
{
    const struct layout *layout = layout_of (method);
    struct grid grid;
    if (method->number == METHOD_NUMBER_GROUPS_REMOVE) {
        puts ("the customer is no longer in the group; their bookings stay");
        return true;
    }
    if (layout == NULL || !show_schedules_fill (&grid, directory, method, request, reply))
        return false;
    show_table (&grid, reply, layout->list);
    if (method->reply == &series_reply_type)
        print_series_summary (method, reply);
    const json_t *dependents = json_object_get (reply, "dependents");
    for (size_t i = 0; i < json_array_size (dependents); i++) {
        char digits[ID_TEXT_LEN + 1];
        struct id offer;
        if (id_parse (bytes_text (json_string_value (json_array_get (dependents, i))), &offer) != STATUS_OK)
            continue;
        fputs ("the closure includes: ", stdout);
        text_print_line (stdout, directory_name (directory, &offer, digits));
    }
    const json_t *still_open = json_object_get (reply, "still_open");
    for (size_t i = 0; i < json_array_size (still_open); i++) {
        fputs ("not closed for the whole period: ", stdout);
        text_print_line (stdout, json_string_value (json_array_get (still_open, i)));
    }
    if (number_of (reply, "remaining") > 0)
        printf ("further bookings to cancel or shorten: %llu\n", (unsigned long long) number_of (reply, "remaining"));
    if (number_of (reply, "kept") > 0)
        printf ("bookings that are kept, for you to decide: %llu\n", (unsigned long long) number_of (reply, "kept"));
    return true;
}
