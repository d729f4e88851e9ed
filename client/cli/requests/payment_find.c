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

int payment_find (struct directory *directory, const char *word, struct id *found)
{
    struct pay_bill_request request = {0};
    void *memory;
    size_t count = 0;
    int code = booking_find (directory, BOOKING_ANY, word, &request.about);
    if (code != CLI_OK)
        return code;
    if (cli_ask (directory->client, METHOD_NUMBER_PAY_BILL, &request, NULL, &memory) != MAITRE_OK)
        return cli_failed (directory->cli, maitre_error (directory->client));
    const struct pay_bill_reply *bill = memory;
    bool only_uncaptured = false;
    for (size_t i = 0; i < bill->payments_count && directory->uncaptured_first; i++)
        only_uncaptured = only_uncaptured || is_unused (&bill->payments[i]);
    for (size_t i = 0; i < bill->payments_count; i++) {
        if (!counts (&bill->payments[i]) || (only_uncaptured && !is_unused (&bill->payments[i])))
            continue;
        *found = bill->payments[i].payment;
        count++;
    }
    if (count != 1) {
        code = cli_complain (CLI_USAGE,
            count == 0 ? "nobody has paid for that booking of %s" : "%s has several payments; write the id of one:",
            word);
        list (bill);
    }
    free (memory);
    return code;
}
