/* Reports as tables: for people one for each currency, and for a spreadsheet one with a column for the currency. */
#include "client/cli/accounting/accounting.h"

#define COLUMNS_MAX 11

enum form { FORM_DAY, FORM_TEXT, FORM_COUNT, FORM_AMOUNT, FORM_PERCENT };

struct column {
    const char *field, *title, *csv_title;
    enum form form;
    bool optional; /* left out if no row has the field */
};

static const struct layout {
    uint32_t method;
    struct column columns[COLUMNS_MAX];
} layouts[] = {
    {METHOD_NUMBER_REPORT_OCCUPANCY,
        {{"day", "Night", "night", FORM_DAY}, {"name", "Type", "offer", FORM_TEXT, true},
            {"available", "Rooms", "available", FORM_COUNT}, {"sold", "Sold", "sold", FORM_COUNT},
            {"no_shows", "No-show", "no-shows", FORM_COUNT}, {"occupancy", "Occ. %", "occupancy", FORM_PERCENT},
            {"revenue_minor", "Revenue", "revenue", FORM_AMOUNT}, {"adr_minor", "ADR", "ADR", FORM_AMOUNT},
            {"revpar_minor", "RevPAR", "RevPAR", FORM_AMOUNT}}},
    {METHOD_NUMBER_REPORT_LINES,
        {{"day", "Day", "day", FORM_DAY}, {"reference", "Booking", "booking", FORM_TEXT},
            {"account", "Account", "account", FORM_TEXT}, {"kind", NULL, "kind", FORM_TEXT},
            {"name", "Description", "description", FORM_TEXT}, {"amount_minor", "Gross", "gross", FORM_AMOUNT},
            {"tax_rate", "VAT %", "VAT rate", FORM_PERCENT}, {"net_minor", NULL, "net", FORM_AMOUNT},
            {"tax_minor", "VAT", "VAT", FORM_AMOUNT}}},
    {METHOD_NUMBER_REPORT_COVERS,
        {{"day", "Day", "day", FORM_DAY}, {"name", "Offer", "offer", FORM_TEXT, true},
            {"parties", "Parties", "parties", FORM_COUNT}, {"covers", "Covers", "covers", FORM_COUNT},
            {"parties_without_size", "No size", "parties without size", FORM_COUNT},
            {"no_shows", "No-shows", "no-shows", FORM_COUNT},
            {"no_show_covers", "Lost covers", "no-show covers", FORM_COUNT},
            {"minutes", "Minutes", "minutes", FORM_COUNT, true}}},
    {METHOD_NUMBER_REPORT_GUESTS,
        {{"day", "Night", "night", FORM_DAY}, {"country", "Country", "country", FORM_TEXT, true},
            {"arrivals", "Arrivals", "arrivals", FORM_COUNT},
            {"person_nights", "Person-nights", "person-nights", FORM_COUNT},
            {"rooms_without_size", "No size", "rooms without size", FORM_COUNT},
            {"taxed_nights", "Taxed", "taxed person-nights", FORM_COUNT, true},
            {"city_tax_minor", "City tax", "city tax", FORM_AMOUNT, true}}},
    {METHOD_NUMBER_REPORT_SALES,
        {{"day", "Day", "day", FORM_DAY}, {"name", "Dish", "offer", FORM_TEXT, true},
            {"orders", "Orders", "orders", FORM_COUNT}, {"quantity", "Qty", "quantity", FORM_COUNT},
            {"net_minor", "Net", "net", FORM_AMOUNT}, {"tax_minor", "VAT", "VAT", FORM_AMOUNT},
            {"amount_minor", "Gross", "gross", FORM_AMOUNT},
            {"delivery_minor", "Delivery", "delivery", FORM_AMOUNT, true}, {"currency", NULL, "currency", FORM_TEXT},
            {"delivery_tax_minor", "Its VAT", "delivery VAT", FORM_AMOUNT, true},
            {"tips_minor", "Tips", "tips", FORM_AMOUNT, true}}},
    {METHOD_NUMBER_REPORT_TAKINGS,
        {{"day", "Day", "day", FORM_DAY}, {"way", "Method", "method", FORM_TEXT, true},
            {"tax_rate", "VAT %", "VAT rate", FORM_PERCENT, true},
            {"captured_minor", "Received", "received", FORM_AMOUNT},
            {"refunded_minor", "Refunded", "refunded", FORM_AMOUNT}, {"amount_minor", "Gross", "gross", FORM_AMOUNT},
            {"tax_minor", "VAT", "VAT", FORM_AMOUNT}, {"net_minor", "Net", "net", FORM_AMOUNT}}},
};

static const struct layout *layout_of (const struct method *method)
{
    for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++)
        if (layouts[i].method == method->number)
            return &layouts[i];
    return NULL;
}

bool reports_has_method (const struct method *method)
{
    return layout_of (method) != NULL;
}

/* Empty in a report without amounts. */
static const char *currency_of (const json_t *row)
{
    const char *currency = json_string_value (json_object_get (row, "currency"));
    return currency != NULL ? currency : "";
}

/* All rows of a report have the same breakdown, so the first total tells. */
static bool is_shown (const struct column *column, const json_t *reply, bool for_csv)
{
    const json_t *total = json_array_get (json_object_get (reply, "totals"), 0);
    return column->field != NULL && (for_csv || column->title != NULL) &&
           (!column->optional || json_object_get (total, column->field) != NULL);
}

static void add_cell (struct grid *grid, const struct column *column, const json_t *row)
{
    const json_t *value = json_object_get (row, column->field);
    json_int_t number = json_integer_value (value);
    char day[DATE_TEXT_SIZE];
    if (value == NULL)
        grid_add (grid, column->form == FORM_DAY ? "total" : "");
    else if (column->form == FORM_DAY)
        grid_add (grid, date_write (&(struct date){.day = (long) number, .hour = -1}, day));
    else if (strcmp (column->field, "way") == 0 && json_is_string (json_object_get (row, "tender")))
        grid_add (grid, json_string_value (json_object_get (row, "tender")));
    else if (column->form == FORM_TEXT)
        grid_add (grid, json_string_value (value));
    else if (column->form == FORM_AMOUNT)
        invoices_add_amount (grid, number, bytes_text (currency_of (row)));
    else if (column->form == FORM_PERCENT)
        invoices_add_percent (grid, (uint64_t) number);
    else
        grid_addf (grid, "%lld", (long long) number);
}

/* With a currency, a table for people of the rows in that currency. With NULL, all rows for a spreadsheet. */
static void fill (struct grid *grid, const struct layout *layout, const json_t *reply, const char *currency)
{
    static const char *const lists[] = {"lines", "days", "totals"};
    bool names_currency = currency == NULL && layout->method != METHOD_NUMBER_REPORT_COVERS &&
                          layout->method != METHOD_NUMBER_REPORT_SALES;
    const struct column *end = layout->columns + COLUMNS_MAX;
    for (const struct column *column = layout->columns; column < end; column++) {
        if (!is_shown (column, reply, currency == NULL))
            continue;
        grid->whole[grid->columns] = column->form == FORM_DAY;
        grid->right[grid->columns++] = column->form >= FORM_COUNT;
        grid_add (grid, currency != NULL ? column->title : column->csv_title);
    }
    if (names_currency) {
        grid->columns++;
        grid_add (grid, "currency");
    }
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        size_t index;
        json_t *row;
        json_array_foreach (json_object_get (reply, lists[i]), index, row)
        {
            if (currency != NULL && strcmp (currency, currency_of (row)) != 0)
                continue;
            for (const struct column *column = layout->columns; column < end; column++)
                if (is_shown (column, reply, currency == NULL))
                    add_cell (grid, column, row);
            if (names_currency)
                grid_add (grid, currency_of (row));
        }
    }
}

bool reports_fill_csv (struct grid *grid, const struct method *method, const json_t *reply)
{
    const struct layout *layout = layout_of (method);
    if (layout != NULL)
        fill (grid, layout, reply, NULL);
    return layout != NULL;
}

bool show_report (const struct method *method, const json_t *reply)
{
    const struct layout *layout = layout_of (method);
    const char *previous = NULL;
    size_t index;
    json_t *total;
    if (layout == NULL || json_object_get (reply, "page_token") != NULL) /* maitre call shows a single page */
        return false;
    json_t *shown = json_object (); /* its keys are currencies */
    json_array_foreach (
        json_object_get (reply, method->number == METHOD_NUMBER_REPORT_LINES ? "lines" : "totals"), index, total)
    {
        const char *currency = currency_of (total);
        struct grid grid = {0};
        if (json_object_get (shown, currency) != NULL)
            continue;
        json_object_set_new (shown, currency, json_true ());
        if (currency[0] != '\0') {
            fputs (previous != NULL ? "\nAmounts in " : "Amounts in ", stdout);
            text_print_line (stdout, currency);
        }
        fill (&grid, layout, reply, currency);
        grid_print (&grid, stdout, text_columns (stdout));
        grid_close (&grid);
        previous = currency;
    }
    json_decref (shown);
    if (previous == NULL)
        puts ("nothing to report for these days");
    return true;
}
