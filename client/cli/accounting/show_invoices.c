/* Invoices and credit notes on the terminal, and lists of them. The buyer gets the document of client/documents. */
#include <stdlib.h>

#include "client/cli/accounting/accounting.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/documents/document.h"
#include "schemas/formats/money.h"

#define PRINT_COLUMNS 80

void invoices_add_amount (struct grid *grid, int64_t minor, struct bytes currency)
{
    char code[4], text[MONEY_TEXT_SIZE];
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    grid_addf (grid, "%s%s", minor < 0 ? "-" : "",
        money_write (minor < 0 ? 0 - (uint64_t) minor : (uint64_t) minor, code, text));
}

void invoices_add_percent (struct grid *grid, uint64_t hundredths)
{
    grid_addf (grid, "%llu.%02llu", (unsigned long long) hundredths / 100, (unsigned long long) hundredths % 100);
}

static void add_text (struct grid *grid, struct bytes text)
{
    grid_addf (grid, "%.*s", (int) text.len, text.len > 0 ? (const char *) text.data : "");
}

/* An absent number is 0, which no invoice has. */
static void add_number (struct grid *grid, uint64_t number)
{
    if (number > 0)
        grid_addf (grid, "%llu", (unsigned long long) number);
    else
        grid_add (grid, "");
}

static void print_grid (struct grid *grid)
{
    size_t width = text_columns (stdout);
    grid_print (grid, stdout, width > 0 ? width : PRINT_COLUMNS);
    grid_close (grid);
}

/* ---- one invoice */

/* Each line of the text is indented, so that none can pass for a line of the invoice itself. */
static void print_indented (const char *label, struct bytes text)
{
    char *copy = text.len > 0 ? strndup ((const char *) text.data, text.len) : NULL, *rest = copy;
    for (const char *line; (line = strsep (&rest, "\n")) != NULL; label = "") {
        struct grid grid = {.columns = 1};
        grid_addf (&grid, "%s%s", label, line);
        print_grid (&grid);
    }
    free (copy);
}

static void print_party (const char *title, struct bytes name, struct bytes address, struct bytes tax_number)
{
    printf ("\n%s\n", title);
    print_indented ("", name);
    print_indented ("", address);
    print_indented ("Tax number: ", tax_number);
}

static void print_head (const struct invoice *invoice)
{
    char day[DATE_TEXT_SIZE], reference[8];
    if (invoice->has_number)
        printf ("%s %s\n", invoice->has_credits ? "Credit note" : "Invoice",
            document_label (invoice->label, invoice->number).s);
    else
        puts ("Preview of an invoice; nothing has been issued");
    snprintf (
        reference, sizeof reference, "%.*s", (int) invoice->reference.len, (const char *) invoice->reference.data);
    printf ("Date: %s\nBooking reference: ", date_show_day (invoice->day, day));
    text_print_line (stdout, reference);
    for (size_t i = 1; i < invoice->bookings_count; i++)
        print_indented ("and ", invoice->bookings[i].reference);
    if (invoice->has_credits)
        printf ("Reverses invoice %s\n", document_label (invoice->credits_label, invoice->credits).s);
    if (invoice->has_credited_by)
        printf ("Reversed by credit note %s\n", document_label (invoice->credited_by_label, invoice->credited_by).s);
    print_party ("From", invoice->seller_name, invoice->seller_address, invoice->seller_tax_number);
    print_party ("To", invoice->buyer_name, invoice->buyer_address, invoice->buyer_tax_number);
}

static void print_lines (const struct invoice *invoice)
{
    static const char *const titles[] = {"From", "To", "Description", "Qty", "VAT %", "Amount"};
    struct grid grid = {.right = {[3] = true, [4] = true, [5] = true}, .whole = {true, true}};
    char day[DATE_TEXT_SIZE];
    show_titles (&grid, titles, sizeof titles / sizeof *titles);
    for (size_t i = 0; i < invoice->lines_count; i++) {
        const struct invoice_line *line = &invoice->lines[i];
        grid_add (&grid, date_show_day (line->first_day, day));
        grid_add (&grid, line->last_day > line->first_day ? date_show_day (line->last_day, day) : "");
        add_text (&grid, line->name);
        add_number (&grid, line->quantity);
        invoices_add_percent (&grid, line->tax_rate);
        invoices_add_amount (&grid, line->amount_minor, invoice->currency);
    }
    putchar ('\n');
    print_grid (&grid);
}

static void add_settlement (struct grid *grid, const char *title, uint64_t minor, struct bytes currency)
{
    grid_add (grid, title);
    grid_add (grid, "");
    grid_add (grid, "");
    invoices_add_amount (grid, (int64_t) minor, currency);
}

static void print_sums (const struct invoice *invoice)
{
    static const char *const titles[] = {"VAT %", "Net", "VAT", "Gross"};
    struct grid grid = {.right = {true, true, true, true}};
    show_titles (&grid, titles, sizeof titles / sizeof *titles);
    for (size_t i = 0; i < invoice->taxes_count; i++) {
        invoices_add_percent (&grid, invoice->taxes[i].tax_rate);
        invoices_add_amount (&grid, invoice->taxes[i].net_minor, invoice->currency);
        invoices_add_amount (&grid, invoice->taxes[i].tax_minor, invoice->currency);
        invoices_add_amount (&grid, invoice->taxes[i].amount_minor, invoice->currency);
    }
    grid_addf (&grid, "Total in %.*s", (int) invoice->currency.len, (const char *) invoice->currency.data);
    invoices_add_amount (&grid, invoice->net_minor, invoice->currency);
    invoices_add_amount (&grid, invoice->tax_minor, invoice->currency);
    invoices_add_amount (&grid, invoice->total_minor, invoice->currency);
    if (invoice->has_paid_minor) {
        add_settlement (&grid, "Paid", invoice->paid_minor, invoice->currency);
        if (invoice->has_refunding_minor)
            add_settlement (&grid, "Refund pending", invoice->refunding_minor, invoice->currency);
        add_settlement (&grid, "Due", invoice->due_minor, invoice->currency);
        if (invoice->has_unpaid_minor && invoice->unpaid_minor != invoice->due_minor)
            add_settlement (&grid, "Unpaid now", invoice->unpaid_minor, invoice->currency);
    }
    putchar ('\n');
    print_grid (&grid);
}

static void print_missing (const struct invoice *invoice)
{
    static const char *const texts[] = {
        "required content", [INVOICE_CONTENT_SELLER_TAX_NUMBER] = "the provider's tax number",
        [INVOICE_CONTENT_SELLER_COUNTRY] = "the provider's country (invoice set --country)",
        [INVOICE_CONTENT_BUYER_ADDRESS] = "the buyer's address (--buyer-address)",
        [INVOICE_CONTENT_EXEMPTION_NOTE] = "the reason for 0 % VAT (invoice set --exemption-note)",
        [INVOICE_CONTENT_EXCHANGE_RATE] = "the VAT in the tax currency (--exchange-millionths)",
        [INVOICE_CONTENT_VALID_CURRENCY] = "a currency that electronic invoices allow",
        [INVOICE_CONTENT_VALID_TAX_RATE] = "a VAT rate that electronic invoices allow (0, or from 0.5 %)"};
    fflush (stdout);
    for (size_t i = 0; i < invoice->missing_count && !invoice->has_credits && !invoice->has_credited_by; i++)
        fprintf (stderr, "warning: it lacks %s\n",
            texts[invoice->missing[i] < sizeof texts / sizeof *texts ? invoice->missing[i] : 0]);
}

static void print_invoice (const struct invoice *invoice)
{
    print_head (invoice);
    print_lines (invoice);
    print_sums (invoice);
    if (invoice->has_note) {
        puts ("\nNote");
        print_indented ("", invoice->note);
    }
    print_missing (invoice);
}

/* Reads what has just been issued. False if that fails: the caller then prints its number. */
static bool show_issued (struct directory *directory, const json_t *reply)
{
    struct invoice_get_request request = {.number = (uint64_t) json_integer_value (json_object_get (reply, "number"))};
    const char *provider = json_string_value (json_object_get (reply, "provider"));
    void *memory;
    if (provider == NULL || id_parse (bytes_text (provider), &request.provider) != STATUS_OK ||
        cli_ask (directory->client, METHOD_NUMBER_INVOICE_GET, &request, NULL, &memory) != MAITRE_OK)
        return false;
    print_invoice (&((const struct invoice_get_reply *) memory)->invoice);
    free (memory);
    return true;
}

static bool show_one (const json_t *reply)
{
    struct invoice *invoice = show_struct (&invoice_type, json_object_get (reply, "invoice"));
    if (invoice == NULL)
        return false;
    print_invoice (invoice);
    free (invoice);
    return true;
}

static bool show_settings (const json_t *reply)
{
    json_t *shown = json_deep_copy (reply);
    if (shown == NULL)
        return false;
    json_object_set_new (shown, "logo", json_boolean (json_object_get (reply, "logo") != NULL));
    cli_print_people (shown);
    json_decref (shown);
    return true;
}

/* ---- lists */

static void add_listed (struct grid *grid, const struct invoice *invoice)
{
    char day[DATE_TEXT_SIZE];
    grid_add (grid, document_label (invoice->label, invoice->number).s);
    grid_add (grid, date_show_day (invoice->day, day));
    add_text (grid, invoice->seller_name);
    add_text (grid, invoice->buyer_name);
    invoices_add_amount (grid, invoice->total_minor, invoice->currency);
    add_text (grid, invoice->currency);
    if (invoice->has_credits)
        grid_addf (grid, "reverses %llu", (unsigned long long) invoice->credits);
    else if (invoice->has_credited_by)
        grid_addf (grid, "reversed by %llu", (unsigned long long) invoice->credited_by);
    else if (invoice->unpaid_minor > 0)
        grid_addf (
            grid, "%s unpaid", document_decimal ((int64_t) invoice->unpaid_minor, (unsigned) invoice->decimals).s);
    else
        grid_add (grid, invoice->has_written_off_minor ? "written off" : "");
}

static void add_subtotal (struct grid *grid, const struct invoice *invoice, const char *kind, struct invoice_tax tax)
{
    char day[DATE_TEXT_SIZE];
    add_number (grid, invoice->number);
    grid_add (grid, kind);
    grid_add (grid, date_write (&(struct date){.day = (long) invoice->day, .hour = -1}, day));
    add_text (grid, invoice->seller_name);
    add_text (grid, invoice->buyer_name);
    add_text (grid, invoice->buyer_address);
    add_text (grid, invoice->buyer_tax_number);
    add_text (grid, invoice->reference);
    invoices_add_percent (grid, tax.tax_rate);
    invoices_add_amount (grid, tax.net_minor, invoice->currency);
    invoices_add_amount (grid, tax.tax_minor, invoice->currency);
    invoices_add_amount (grid, tax.amount_minor, invoice->currency);
    add_text (grid, invoice->currency);
    add_number (grid, invoice->credits);
    add_number (grid, invoice->credited_by);
    grid_add (grid, document_label (invoice->label, invoice->number).s);
}

/* Debts are no sales, so they get a row of their own without a net amount. */
static void add_subtotals (struct grid *grid, const struct invoice *invoice)
{
    int64_t debts = 0;
    for (size_t i = 0; i < invoice->lines_count; i++)
        debts += invoice->lines[i].debt ? invoice->lines[i].amount_minor : 0;
    for (size_t i = 0; i < invoice->taxes_count; i++) {
        struct invoice_tax tax = invoice->taxes[i];
        tax.net_minor -= tax.tax_rate == 0 ? debts : 0;
        tax.amount_minor -= tax.tax_rate == 0 ? debts : 0;
        if (debts == 0 || tax.amount_minor != 0)
            add_subtotal (grid, invoice, codec_enum_name (&invoice_kind_enum, invoice->kind), tax);
    }
    if (debts != 0)
        add_subtotal (grid, invoice, "debt", (struct invoice_tax){.amount_minor = debts});
}

static void add_all (struct grid *grid, const json_t *reply, void (*add) (struct grid *, const struct invoice *))
{
    size_t index;
    json_t *row;
    json_array_foreach (json_object_get (reply, "invoices"), index, row)
    {
        struct invoice *invoice = show_struct (&invoice_type, row);
        if (invoice != NULL)
            add (grid, invoice);
        free (invoice);
    }
}

bool invoices_fill_csv (struct grid *grid, const struct method *method, const json_t *reply)
{
    static const char *const titles[] = {"number", "kind", "date", "seller", "buyer", "buyer address",
        "buyer tax number", "booking", "VAT rate", "net", "VAT", "gross", "currency", "reverses", "reversed by",
        "printed number"};
    if (method->number != METHOD_NUMBER_INVOICE_LIST)
        return false;
    show_titles (grid, titles, sizeof titles / sizeof *titles);
    grid->right[9] = grid->right[10] = grid->right[11] = true;
    add_all (grid, reply, add_subtotals);
    return true;
}

bool show_invoices (struct directory *directory, const struct method *method, const json_t *reply)
{
    static const char *const titles[] = {"No.", "Date", "Seller", "Buyer", "Total", "", ""};
    struct grid grid = {.right = {[0] = true, [4] = true}, .whole = {[1] = true, [5] = true}};
    switch (method->number) {
    case METHOD_NUMBER_INVOICE_CREATE:
    case METHOD_NUMBER_INVOICE_CREDIT:
        return show_issued (directory, reply);
    case METHOD_NUMBER_INVOICE_PREVIEW:
    case METHOD_NUMBER_INVOICE_GET:
        return show_one (reply);
    case METHOD_NUMBER_INVOICE_GET_SETTINGS:
        return show_settings (reply);
    case METHOD_NUMBER_INVOICE_SET_SETTINGS:
        puts ("the settings are saved");
        return true;
    case METHOD_NUMBER_INVOICE_SEND:
        puts ("maitre-worker will send the mail");
        return true;
    case METHOD_NUMBER_INVOICE_PAY:
        printf ("%s is recorded\n",
            money_show ((uint64_t) json_integer_value (json_object_get (reply, "amount_minor")),
                json_string_value (json_object_get (reply, "currency")), (char[MONEY_TEXT_SIZE]){0}));
        return true;
    case METHOD_NUMBER_INVOICE_LIST:
        show_titles (&grid, titles, sizeof titles / sizeof *titles);
        add_all (&grid, reply, add_listed);
        show_table (&grid, reply, "invoices");
        return true;
    default:
        return false;
    }
}
