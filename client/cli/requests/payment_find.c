/* Finds a payment by the name of the guest who booked. */
#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "schemas/formats/money.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/booking_find.h"
#include "schemas/generated/pay.h"

static bool counts (const struct payment *payment)
{
    return payment->has_step || (payment->state != PAY_STATE_VOIDED && payment->state != PAY_STATE_DECLINED);
}

static bool is_unused (const struct payment *payment)
{
    return payment->state < PAY_STATE_CAPTURED ||
           (payment->has_step && payment->step.amount_minor == payment->amount_minor);
}

static void list (const struct pay_bill_reply *bill)
{
    char digits[ID_TEXT_LEN + 1], money[MONEY_TEXT_SIZE], code[4];
    for (size_t i = 0; i < bill->payments_count; i++) {
        const struct payment *payment = &bill->payments[i];
        snprintf (code, sizeof code, "%.*s", (int) payment->currency.len, (const char *) payment->currency.data);
        id_format (&payment->payment, digits);
        fprintf (stderr, "  %s  %s, %s\n", digits, money_show (payment->amount_minor, code, money),
            codec_enum_name (&pay_state_enum, payment->state));
    }
}

static int choose (
    const struct directory *directory, struct pay_bill_reply *const *bills, const char *word, struct id *found)
{
    size_t count = 0;
    bool only_uncaptured = false;
    for (size_t k = 0; bills[k] != NULL && directory->uncaptured_first; k++)
        for (size_t i = 0; i < bills[k]->payments_count; i++)
            only_uncaptured = only_uncaptured || is_unused (&bills[k]->payments[i]);
    for (size_t k = 0; bills[k] != NULL; k++)
        for (size_t i = 0; i < bills[k]->payments_count; i++) {
            const struct payment *payment = &bills[k]->payments[i];
            if (!counts (payment) || (only_uncaptured && !is_unused (payment)))
                continue;
            *found = payment->payment;
            count++;
        }
    if (count == 1)
        return CLI_OK;
    cli_complain (CLI_USAGE,
        count == 0 ? "nobody has paid for that booking of %s" : "%s has several payments; write the id of one:", word);
    for (size_t k = 0; bills[k] != NULL; k++)
        list (bills[k]);
    return CLI_USAGE;
}

int payment_find (struct directory *directory, const char *word, struct id *found)
{
    struct pay_bill_reply *bills[PAY_BILL_REPLY_PARTS_COUNT_MAX + 2] = {0}; /* the whole, its parts, and NULL */
    struct pay_bill_request request = {0};
    int code = booking_find (directory, BOOKING_ANY, word, &request.about);
    for (size_t i = 0; code == CLI_OK; i++) {
        void *memory;
        if (cli_ask (directory->client, METHOD_NUMBER_PAY_BILL, &request, NULL, &memory) != MAITRE_OK) {
            code = cli_failed (directory->cli, maitre_error (directory->client));
            break;
        }
        bills[i] = memory;
        if (i == bills[0]->parts_count)
            break;
        request.about = bills[0]->parts[i];
    }
    if (code == CLI_OK)
        code = choose (directory, bills, word, found);
    for (size_t i = 0; bills[i] != NULL; i++)
        free (bills[i]);
    return code;
}
