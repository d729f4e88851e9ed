/* Answers about money, for people: bills, payments, receipts as they are printed, accounts.
 */
#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "schemas/formats/money.h"
#include "client/cli/names/show.h"
#include "client/cli/payments/payments.h"
#include "client/cli/requests/booking_find.h"

#define PATIENCE_MS 5000 /* for what a payment becomes, which is known in a moment or takes long */

static const char *money_of (uint64_t minor, struct bytes currency, char out[MONEY_TEXT_SIZE])
{
    char code[4];
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    return money_show (minor, code, out);
}

static const char *method_of (uint64_t way, uint64_t tender)
{
    static const char *const ways[] = {
        [PAY_WAY_WALLET] = "from the wallet", [PAY_WAY_DESK] = "at the desk", [PAY_WAY_CARD] = "by card"};
    return tender == PAY_TENDER_TERMINAL   ? "by terminal"
           : tender == PAY_TENDER_TRANSFER ? "by bank transfer"
           : tender == PAY_TENDER_IMPORTED ? "(imported payment)"
                                           : ways[way];
}

/* What somebody typed, or a processor said. */
static void print_text (const char *before, struct bytes text, const char *after)
{
    char *copy = strndup ((const char *) text.data, text.len);
    fputs (before, stdout);
    text_print (stdout, copy != NULL ? copy : "");
    fputs (after, stdout);
    free (copy);
}

/* ---- payments */

/* "refund of GBP 5.00, refused: the card is closed (step 4)" */
static void print_step (const struct pay_step *step, struct bytes currency)
{
    char money[MONEY_TEXT_SIZE];
    printf (
        "%s of %s", codec_enum_name (&pay_step_kind_enum, step->kind), money_of (step->amount_minor, currency, money));
    if (step->has_result)
        printf (", %s", codec_enum_name (&pay_result_enum, step->result));
    if (step->has_problem)
        print_text (": ", step->problem, "");
}

/* An excess authorisation of a card lapses by itself. Cash is in the till until somebody hands it back. */
static void print_change (const struct payment *payment)
{
    char given[MONEY_TEXT_SIZE], change[MONEY_TEXT_SIZE];
    if (payment->way != PAY_WAY_DESK)
        return;
    if (payment->state == PAY_STATE_CAPTURED && payment->captured_minor < payment->amount_minor)
        printf ("  change: %s of the %s given was not due and is not recorded\n",
            money_of (payment->amount_minor - payment->captured_minor, payment->currency, change),
            money_of (payment->amount_minor, payment->currency, given));
    else if (payment->has_step && payment->step.credit)
        puts ("  until it is handed back, that is credit, which pays for later charges");
    else if (payment->state == PAY_STATE_AUTHORIZED && !payment->has_step)
        puts ("  nothing is owed now, so this is held as an advance and has no receipt yet;\n"
              "  to hand it back, run maitre pay cancel with the id below");
    else if (payment->has_step && payment->step.kind == PAY_STEP_KIND_VOID)
        printf ("  hand %s back, then run maitre pay resolve ID %llu --by-hand\n",
            money_of (payment->amount_minor, payment->currency, given), (unsigned long long) payment->step.number);
}

static void print_reversal (const struct pay_reversal *reversal, struct bytes currency)
{
    char money[MONEY_TEXT_SIZE];
    bool refund = reversal->kind == REVERSAL_KIND_REFUND;
    printf ("  %s %s", money_of (reversal->amount_minor, currency, money), refund ? "refunded at Stripe" : "disputed");
    print_text (" (", reversal->reference, ")");
    puts (!reversal->has_returned_ms ? "" : refund ? ", failed" : ", won");
    if (!reversal->has_returned_ms && reversal->booked_minor < reversal->amount_minor)
        printf ("    %s of that exceeds the payment, and is not in the ledger\n",
            money_of (reversal->amount_minor - reversal->booked_minor, currency, money));
}

static const char *state_of (const struct payment *payment)
{
    return payment->has_reversed_ms ? "reversed" : codec_enum_name (&pay_state_enum, payment->state);
}

static bool waits_for_customer (const struct payment *payment)
{
    return payment->state == PAY_STATE_ACTION_REQUIRED && payment->step.kind == PAY_STEP_KIND_AUTHORIZE;
}

static void print_payment (struct directory *directory, const struct payment *payment, bool details)
{
    char money[MONEY_TEXT_SIZE], when[DATE_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
    const struct id *provider = payment->has_provider ? &payment->provider : NULL;
    printf ("%s: %s %s", state_of (payment),
        money_of (payment->state == PAY_STATE_CAPTURED ? payment->captured_minor : payment->amount_minor,
            payment->currency, money),
        payment->on_bill          ? "on the bill of "
        : payment->has_moved_from ? "moved from "
                                  : method_of (payment->way, payment->tender));
    if (payment->has_moved_from)
        fputs (booking_reference (&payment->moved_from, digits), stdout);
    if (payment->moved_minor > 0)
        printf (", %s of it moved", money_of (payment->moved_minor, payment->currency, money));
    if (payment->tip_minor > 0)
        printf (", with a tip of %s", money_of (payment->tip_minor, payment->currency, money));
    if (payment->has_reversed_ms)
        fputs (", entered by mistake", stdout);
    else if (payment->refunded_minor > payment->moved_minor)
        printf (
            ", %s of it refunded", money_of (payment->refunded_minor - payment->moved_minor, payment->currency, money));
    putchar ('\n');
    if (payment->has_action_url)
        print_text ("  the customer must continue at ", payment->action_url, "\n");
    for (size_t i = 0; details && i < payment->steps_count; i++) {
        printf ("  %s  ", show_time (directory, provider, payment->steps[i].due_ms, when));
        print_step (&payment->steps[i], payment->currency);
        putchar ('\n');
    }
    for (size_t i = 0; i < payment->reversals_count; i++)
        print_reversal (&payment->reversals[i], payment->currency);
    if (details && payment->has_card_account)
        print_text ("  into the Stripe account ", payment->card_account, "\n");
    if (payment->has_step && !waits_for_customer (payment)) {
        printf ("  to do (step %llu): ", (unsigned long long) payment->step.number);
        print_step (&payment->step, payment->currency);
        putchar ('\n');
    }
    print_change (payment);
    id_format (&payment->payment, digits);
    printf ("  id: %s\n", digits);
}

/* After a write: waits a moment for what becomes of it. */
static bool show_written (struct directory *directory, const json_t *reply)
{
    struct pay_get_request request;
    const char *digits = json_string_value (json_object_get (reply, "payment"));
    void *memory = NULL;
    if (digits == NULL || id_parse (bytes_text (digits), &request.payment) != STATUS_OK)
        return false;
    for (unsigned waited_ms = 0; waited_ms <= PATIENCE_MS; waited_ms += 50) {
        free (memory);
        if (cli_ask (directory->client, METHOD_NUMBER_PAY_GET, &request, NULL, &memory) != MAITRE_OK)
            return false;
        const struct payment *payment = &((const struct pay_get_reply *) memory)->payment;
        bool waits = payment->has_step && !payment->step.has_result && payment->step.due_ms != UINT64_MAX;
        if (!waits || waits_for_customer (payment))
            break;
        cli_pause_ms (50);
    }
    print_payment (directory, &((const struct pay_get_reply *) memory)->payment, false);
    free (memory);
    return true;
}

#define FIRST_TITLED_COLUMN 4 /* the earlier ones explain themselves */

/* For a narrow terminal: the ids leave too little room for a table, so each payment is a paragraph. */
static void print_paragraphs (const struct grid *grid)
{
    for (size_t row = grid->columns; row + grid->columns <= grid->count; row += grid->columns) {
        struct text_pieces pieces;
        FILE *out = text_begin (&pieces);
        fputs (grid->cells[row], out);
        for (size_t i = 1; i + 1 < grid->columns; i++)
            if (grid->cells[row + i][0] != '\0')
                fprintf (out, ", %s%s%s", i >= FIRST_TITLED_COLUMN ? grid->cells[i] : "",
                    i >= FIRST_TITLED_COLUMN ? ": " : "", grid->cells[row + i]);
        char *line = text_end (&pieces);
        text_print_line (stdout, line);
        free (line);
        printf ("  id: %s\n", grid->cells[row + grid->columns - 1]);
    }
}

static void show_list (struct directory *directory, const json_t *reply)
{
    static const char *const titles[] = {"When", "Amount", "Method", "State", "To do", "Step", "Booking", "Id"};
    struct grid grid = {.right = {[1] = true, [5] = true}, .whole = {[1] = true, [7] = true}};
    char when[DATE_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
    size_t index;
    json_t *row;
    show_titles (&grid, titles, 8);
    json_array_foreach (json_object_get (reply, "payments"), index, row)
    {
        struct payment *payment = show_struct (&payment_type, row);
        if (payment == NULL)
            continue;
        const struct pay_step *step = &payment->step;
        grid_add (
            &grid, show_time (directory, payment->has_provider ? &payment->provider : NULL, payment->created_ms, when));
        show_money (&grid, payment->has_step ? step->amount_minor : payment->amount_minor, payment->currency);
        grid_add (&grid, payment->has_moved_from ? "moved" : method_of (payment->way, payment->tender));
        grid_add (&grid, state_of (payment));
        if (!payment->has_step)
            grid_add (&grid, "");
        else
            grid_addf (&grid, "%s%s%.*s", codec_enum_name (&pay_step_kind_enum, step->kind),
                step->has_problem ? ": " : "", (int) (step->has_problem ? step->problem.len : 0),
                (const char *) step->problem.data);
        if (payment->has_step)
            grid_addf (&grid, "%llu", (unsigned long long) step->number);
        else
            grid_add (&grid, "");
        grid_add (&grid, payment->kind == BILL_KIND_WALLET ? "wallet" : booking_reference (&payment->about, digits));
        id_format (&payment->payment, digits);
        grid_add (&grid, digits);
        free (payment);
    }
    size_t columns = text_columns (stdout);
    if (grid.count <= grid.columns || columns == 0 || grid_width (&grid) <= columns) {
        show_table (&grid, reply, "payments");
        return;
    }
    print_paragraphs (&grid);
    if (json_string_length (json_object_get (reply, "page_token")) > 0)
        puts ("the list goes on: add --all");
    grid_close (&grid);
}

static void print_due (const struct bill *bill)
{
    char money[MONEY_TEXT_SIZE];
    printf (", due %s\n", bill->has_due_minor ? money_of (bill->due_minor, bill->currency, money)
                                              : "unknown until the upgrade is finished");
    if (bill->separate_due_minor > 0)
        printf ("  of which %s from payers with their own invoices\n",
            money_of (bill->separate_due_minor, bill->currency, money));
    if (bill->has_deposit_due_minor)
        printf ("  of which a deposit of %s before it is confirmed\n",
            money_of (bill->deposit_due_minor, bill->currency, money));
}

static void print_bill (const struct bill *bill)
{
    char money[MONEY_TEXT_SIZE];
    printf ("price %s", money_of (bill->price_minor, bill->currency, money));
    printf (", paid %s", money_of (bill->paid_minor, bill->currency, money));
    if (bill->given_minor > 0)
        printf (", goodwill %s", money_of (bill->given_minor, bill->currency, money));
    if (bill->written_off_minor > 0)
        printf (", written off %s", money_of (bill->written_off_minor, bill->currency, money));
    if (bill->authorized_minor > 0)
        printf (", authorised %s", money_of (bill->authorized_minor, bill->currency, money));
    if (bill->credit_minor > 0)
        printf (", credit %s", money_of (bill->credit_minor, bill->currency, money));
    if (bill->refunding_minor > bill->credit_minor)
        printf (", refund pending %s", money_of (bill->refunding_minor - bill->credit_minor, bill->currency, money));
    print_due (bill);
}

/* All together, then each provider. */
static void print_several (struct directory *directory, struct pay_bill_reply **replies, size_t count)
{
    struct bill all = {.currency = replies[0]->bill.currency, .has_due_minor = true};
    char digits[ID_TEXT_LEN + 1], money[MONEY_TEXT_SIZE];
    const struct bill *bills;
    for (size_t i = 0; i < count; i++)
        for (size_t k = payment_bills_in (replies[i], &bills); k-- > 0;) {
            all.price_minor += bills[k].price_minor;
            all.due_minor += bills[k].due_minor;
            all.has_due_minor = all.has_due_minor && bills[k].has_due_minor;
        }
    printf ("price %s", money_of (all.price_minor, all.currency, money));
    print_due (&all);
    for (size_t i = 0; i < count; i++) {
        size_t rows = payment_bills_in (replies[i], &bills);
        for (size_t k = 0; k < rows; k++) {
            text_print (stdout, directory_name (directory, &bills[k].provider, digits));
            fputs (": ", stdout);
            print_bill (&bills[k]);
            for (size_t j = 0; j < replies[i]->payments_count; j++)
                if (id_equal (&replies[i]->payments[j].provider, &bills[k].provider))
                    print_payment (directory, &replies[i]->payments[j], false);
        }
    }
}

static void print_lines (const struct pay_bill_reply *reply)
{
    static const char *const titles[] = {"Line", "Item", "Payer", "Amount", "Goodwill", "Due"};
    struct grid grid = {
        .right = {true, false, false, true, true, true}, .whole = {true, false, false, true, true, true}};
    show_titles (&grid, titles, sizeof titles / sizeof *titles);
    for (size_t i = 0; i < reply->lines_count; i++) {
        const struct bill_line *line = &reply->lines[i];
        const struct bytes payer = line->has_payer ? line->payer : BYTES_LITERAL ("guest");
        grid_addf (&grid, "%llu", (unsigned long long) line->number);
        grid_addf (&grid, "%llu x %.*s", (unsigned long long) line->quantity, (int) line->name.len,
            (const char *) line->name.data);
        grid_addf (&grid, "%.*s", (int) payer.len, (const char *) payer.data);
        show_money (&grid, line->amount_minor, reply->bill.currency);
        show_money (&grid, line->given_minor, reply->bill.currency);
        show_money (&grid, line->due_minor, reply->bill.currency);
    }
    show_table (&grid, NULL, "lines");
    for (size_t i = 0; i < reply->payers_count && reply->payers_count > 1; i++) {
        const struct bill_payer *payer = &reply->payers[i];
        char due[MONEY_TEXT_SIZE], credit[MONEY_TEXT_SIZE];
        printf ("payer %llu", (unsigned long long) payer->payer_id);
        print_text (", ", payer->has_name ? payer->name : BYTES_LITERAL ("guest"), ": ");
        printf ("due %s, credit %s\n", money_of (payer->due_minor, reply->bill.currency, due),
            money_of (payer->credit_minor, reply->bill.currency, credit));
    }
}

static bool show_bill (struct directory *directory, const json_t *reply)
{
    struct pay_bill_reply *answer = show_struct (&pay_bill_reply_type, reply), *replies[PAYMENT_BILLS_MAX];
    size_t count = 0;
    if (answer == NULL)
        return false;
    if (answer->has_lines)
        print_lines (answer);
    if ((answer->has_bills || answer->has_parts) && payment_bills (directory, &answer->bill.about, replies, &count)) {
        print_several (directory, replies, count);
    } else {
        print_bill (&answer->bill);
        for (size_t i = 0; i < answer->payments_count; i++)
            print_payment (directory, &answer->payments[i], false);
    }
    while (count > 0)
        free (replies[--count]);
    free (answer);
    return true;
}

/* ---- receipts */

static void print_receipt (struct directory *directory, const struct receipt *receipt)
{
    char when[DATE_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
    struct grid grid = {.columns = 2, .right = {[1] = true}, .whole = {[1] = true}};
    print_text ("", receipt->name, "\n");
    if (receipt->has_address)
        print_text ("", receipt->address, "\n");
    if (receipt->has_tax_number)
        print_text ("Tax number ", receipt->tax_number, "\n");
    printf ("%s %llu, %s, booking %s\n\n",
        receipt->mistake || (receipt->refund && receipt->correction) ? "Receipt correction"
        : receipt->refund                                            ? "Refund receipt"
                                                                     : "Receipt",
        (unsigned long long) receipt->number, show_time (directory, &receipt->provider, receipt->at_ms, when),
        booking_reference (&receipt->about, digits));
    for (size_t i = 0; i < receipt->invoices_count; i++)
        print_text ("For invoice ", receipt->invoices[i], "\n");
    if (receipt->has_first_day) {
        printf ("Booked for %s", date_show_day (receipt->first_day, when));
        uint64_t end = receipt->has_departure ? receipt->departure : receipt->last_day;
        if (end > receipt->first_day)
            printf (" to %s", date_show_day (end, when));
        fputs (receipt->has_customer_name ? "\n" : "\n\n", stdout);
    }
    if (receipt->has_customer_name)
        print_text ("For ", receipt->customer_name, "\n\n");
    grid_add (&grid, "Item");
    grid_add (&grid, "Amount");
    for (size_t i = 0; i < receipt->lines_count; i++) {
        const struct receipt_line *line = &receipt->lines[i];
        const char *period = line->period == RECEIPT_PERIOD_NIGHT  ? " night"
                             : line->period == RECEIPT_PERIOD_DAY  ? " day"
                             : line->period == RECEIPT_PERIOD_HOUR ? " hour"
                                                                   : "";
        char slot[32] = "";
        if (line->has_slot_minutes)
            snprintf (slot, sizeof slot, ", %u min", (unsigned) line->slot_minutes);
        grid_addf (&grid, "%llu%s%s x %.*s%s%s", (unsigned long long) line->quantity, period,
            period[0] != '\0' && line->quantity != 1 ? "s" : "", (int) line->name.len, (const char *) line->name.data,
            slot, line->partial ? " (in part)" : "");
        show_money (&grid, line->amount_minor, receipt->currency);
    }
    if (receipt->correction)
        grid_add (&grid, receipt->refund ? "correction: moved to the next receipt" : "correction: paid earlier");
    else if (receipt->moved)
        grid_add (&grid, receipt->refund ? "moved to another booking" : "moved from another booking");
    else if (receipt->mistake)
        grid_add (&grid, "entered by mistake; no money moved");
    else
        grid_addf (&grid, "%s %s", receipt->refund ? "refunded" : "paid", method_of (receipt->way, receipt->tender));
    show_money (&grid, receipt->amount_minor, receipt->currency);
    for (size_t i = 0; i < receipt->taxes_count; i++) {
        const struct receipt_tax *tax = &receipt->taxes[i];
        if (tax->tax_rate == 0)
            continue;
        grid_addf (&grid, "  including VAT at %llu.%02llu %%", (unsigned long long) tax->tax_rate / 100,
            (unsigned long long) tax->tax_rate % 100);
        show_money (&grid, tax->tax_minor, receipt->currency);
    }
    grid_print (&grid, stdout, text_columns (stdout));
    grid_close (&grid);
}

static void show_receipts (struct directory *directory, const json_t *reply)
{
    size_t index;
    json_t *row;
    json_array_foreach (json_object_get (reply, "receipts"), index, row)
    {
        struct receipt *receipt = show_struct (&receipt_type, row);
        if (index > 0)
            putchar ('\n');
        if (receipt != NULL)
            print_receipt (directory, receipt);
        free (receipt);
    }
    if (index == 0)
        puts ("no receipts: nothing has been paid yet");
}

/* ---- accounts */

static void add_signed (struct grid *grid, int64_t minor, struct bytes currency)
{
    char money[MONEY_TEXT_SIZE];
    grid_addf (grid, "%s%s", minor < 0 ? "-" : "", money_of ((uint64_t) (minor < 0 ? -minor : minor), currency, money));
}

static void show_statement (struct directory *directory, const json_t *reply)
{
    static const char *const titles[] = {"When", "Amount", "Balance", "Account", "From or to"};
    struct grid grid = {.right = {[1] = true, [2] = true}, .whole = {[1] = true, [2] = true}};
    char when[DATE_TEXT_SIZE];
    size_t index;
    json_t *row;
    show_titles (&grid, titles, 5);
    json_array_foreach (json_object_get (reply, "entries"), index, row)
    {
        struct ledger_entry *entry = show_struct (&ledger_entry_type, row);
        if (entry == NULL)
            continue;
        grid_add (
            &grid, show_time (directory, directory->has_home_id ? &directory->home_id : NULL, entry->at_ms, when));
        add_signed (&grid, entry->amount_minor, entry->currency);
        add_signed (&grid, entry->balance_minor, entry->currency);
        grid_add (&grid, codec_enum_name (&account_kind_enum, entry->kind));
        grid_add (&grid, codec_enum_name (&account_kind_enum, entry->other));
        free (entry);
    }
    show_table (&grid, reply, "entries");
}

static void show_card_account (const json_t *reply)
{
    const char *account = json_string_value (json_object_get (reply, "account"));
    if (account != NULL)
        print_text ("new card payments go to the Stripe account ", bytes_text (account), "\n");
    else
        puts ("new card payments go to the operator, who holds the money for the provider");
}

static bool show_amount (const struct method *method, const json_t *reply)
{
    struct pay_amount_reply *done = show_struct (&pay_amount_reply_type, reply);
    char amount[MONEY_TEXT_SIZE], due[MONEY_TEXT_SIZE];
    if (done == NULL)
        return false;
    printf (method->number == METHOD_NUMBER_PAY_TRANSFER ? "%s moved; the other booking has %s due\n"
                                                         : "%s posted; %s is due\n",
        money_of (done->amount_minor, done->currency, amount), money_of (done->due_minor, done->currency, due));
    free (done);
    return true;
}

bool show_payments (struct directory *directory, const struct method *method, const json_t *reply)
{
    struct payment *payment;
    switch (method->number) {
    case METHOD_NUMBER_PAY_TRANSFER:
    case METHOD_NUMBER_PAY_WRITE_OFF:
        return show_amount (method, reply);
    case METHOD_NUMBER_PAY_CREATE:
    case METHOD_NUMBER_PAY_CORRECT:
    case METHOD_NUMBER_PAY_CANCEL:
    case METHOD_NUMBER_PAY_REFUND:
    case METHOD_NUMBER_PAY_REVERSE:
    case METHOD_NUMBER_PAY_RESOLVE:
        return show_written (directory, reply);
    case METHOD_NUMBER_PAY_GET:
        payment = show_struct (&payment_type, json_object_get (reply, "payment"));
        if (payment != NULL)
            print_payment (directory, payment, true);
        free (payment);
        return true;
    case METHOD_NUMBER_PAY_LIST:
        show_list (directory, reply);
        return true;
    case METHOD_NUMBER_PAY_BILL:
        return show_bill (directory, reply);
    case METHOD_NUMBER_PAY_FOLIO:
        show_folio (directory, reply);
        return true;
    case METHOD_NUMBER_PAY_RECEIPTS:
        show_receipts (directory, reply);
        return true;
    case METHOD_NUMBER_PAY_SET_CARD_ACCOUNT:
    case METHOD_NUMBER_PAY_GET_CARD_ACCOUNT:
        show_card_account (reply);
        return true;
    case METHOD_NUMBER_PAY_STATEMENT:
        show_statement (directory, reply);
        return true;
    default:
        return false;
    }
}
