/* The shifts of a till. */
#include <stdlib.h>

#include "client/cli/accounting/accounting.h"
#include "schemas/formats/money.h"

static void add_clerk (struct grid *grid, const struct id *clerk, struct bytes login)
{
    char digits[ID_TEXT_LEN + 1] = "";
    if (!id_is_zero (clerk))
        id_format (clerk, digits);
    if (login.len > 0)
        grid_addf (grid, "%.*s", (int) login.len, (const char *) login.data);
    else
        grid_add (grid, digits);
}

static void print_lines (const struct till_shift *shift)
{
    static const char *const titles[] = {"Clerk", "Method", "Received", "Refunded", "Reversed", "Takings"};
    struct grid grid = {.right = {false, false, true, true, true, true}};
    show_titles (&grid, titles, sizeof titles / sizeof *titles);
    for (size_t i = 0; i < shift->lines_count; i++) {
        const struct till_line *line = &shift->lines[i];
        add_clerk (&grid, &line->clerk, line->login);
        grid_add (&grid, line->has_tender ? codec_enum_name (&pay_tender_enum, line->tender)
                                          : codec_enum_name (&pay_way_enum, line->way));
        invoices_add_amount (&grid, line->received_minor, shift->currency);
        invoices_add_amount (&grid, line->refunded_minor, shift->currency);
        invoices_add_amount (&grid, line->reversed_minor, shift->currency);
        invoices_add_amount (&grid, line->amount_minor, shift->currency);
    }
    show_table (&grid, NULL, "takings");
}

static void print_cash (const struct till_shift *shift)
{
    static const char *const titles[] = {"Float", "Cash", "Expected", "Counted", "Difference", "Next float", "By"};
    const int64_t amounts[] = {(int64_t) shift->float_minor, shift->cash_minor, shift->expected_minor,
        (int64_t) shift->counted_minor, shift->difference_minor, (int64_t) shift->next_float_minor};
    size_t count = shift->has_number ? sizeof amounts / sizeof *amounts : 3;
    struct grid grid = {.right = {true, true, true, true, true, true}};
    show_titles (&grid, titles, count + shift->has_number);
    for (size_t i = 0; i < count; i++)
        invoices_add_amount (&grid, amounts[i], shift->currency);
    if (shift->has_number)
        add_clerk (&grid, &shift->clerk, shift->login);
    show_table (&grid, NULL, "cash");
}

static void print_shift (struct directory *directory, const json_t *object)
{
    char from[DATE_TEXT_SIZE], to[DATE_TEXT_SIZE];
    struct till_shift *shift = show_struct (&till_shift_type, object);
    if (shift == NULL)
        return;
    const char *currency = (const char *) shift->currency.data;
    const char *opened = show_time (directory, &shift->provider, shift->opened_ms, from);
    if (shift->has_number)
        printf ("Shift %llu in %.3s, %s to %s\n", (unsigned long long) shift->number, currency, opened,
            show_time (directory, &shift->provider, shift->closed_ms, to));
    else
        printf ("Open shift in %.3s, since %s\n", currency, opened);
    print_lines (shift);
    putchar ('\n');
    print_cash (shift);
    if (shift->has_inherited_minor) {
        char code[4], money[MONEY_TEXT_SIZE];
        snprintf (code, sizeof code, "%.3s", currency);
        printf ("The float was changed: the last shift left %s.\n", money_show (shift->inherited_minor, code, money));
    }
    free (shift);
}

bool show_till (struct directory *directory, const struct method *method, const json_t *reply)
{
    if (method->number == METHOD_NUMBER_TILL_CLOSE) {
        print_shift (directory, json_object_get (reply, "shift"));
        return true;
    }
    if (method->number != METHOD_NUMBER_TILL_LIST)
        return false;
    const json_t *shifts = json_object_get (reply, "shifts");
    for (size_t i = 0; i < json_array_size (shifts); i++) {
        if (i > 0)
            putchar ('\n');
        print_shift (directory, json_array_get (shifts, i));
    }
    if (json_array_size (shifts) == 0)
        puts ("no shifts");
    if (json_string_length (json_object_get (reply, "page_token")) > 0)
        puts ("the list goes on: add --all");
    return true;
}
