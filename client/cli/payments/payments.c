/* Payments to several providers of one booking, and those that somebody has to look at.
 */
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/connection/connection.h"
#include "schemas/formats/money.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/payments/payments.h"
#include "client/cli/requests/cli_json.h"

#define PART_TRIES 20 /* a part is there a moment after the booking */

static struct pay_bill_reply *ask_bill (struct directory *directory, const struct id *about)
{
    struct pay_bill_request request = {.about = *about};
    void *memory = NULL;
    return cli_ask (directory->client, METHOD_NUMBER_PAY_BILL, &request, NULL, &memory) == MAITRE_OK ? memory : NULL;
}

bool payment_bills (
    struct directory *directory, const struct id *about, struct pay_bill_reply *bills[PAYMENT_BILLS_MAX], size_t *count)
{
    struct pay_bill_reply *whole = ask_bill (directory, about);
    *count = 0;
    if (whole == NULL)
        return false;
    bills[(*count)++] = whole;
    for (size_t i = 0; i < whole->parts_count; i++) {
        struct pay_bill_reply *part = ask_bill (directory, &whole->parts[i]);
        for (int tries = 1; part == NULL && tries < PART_TRIES; tries++) {
            cli_pause_ms (100);
            part = ask_bill (directory, &whole->parts[i]);
        }
        if (part != NULL)
            bills[(*count)++] = part;
        else
            cli_complain (CLI_FAILED, "what another shard has of this booking is not in the bill: %s",
                maitre_error (directory->client)->message);
    }
    return true;
}

size_t payment_bills_in (const struct pay_bill_reply *reply, const struct bill **bills)
{
    *bills = reply->has_bills ? reply->bills : &reply->bill;
    return reply->has_bills ? reply->bills_count : reply->bill.has_provider;
}

/* One provider. */
static int pay_bill (struct directory *directory, const struct bill *bill, const json_t *request, json_t *payments)
{
    const struct method *method = method_by_number (METHOD_NUMBER_PAY_CREATE);
    struct maitre_id about = cli_id_out (&bill->about), made = maitre_id_beside (directory->client, &about);
    struct id payment = cli_id_in (&made);
    struct seed seed = cli_seed (directory->cli, directory->client);
    struct cli_answer answer = {0};
    char digits[3][ID_TEXT_LEN + 1], name[ID_TEXT_LEN + 1];
    id_format (&payment, digits[0]);
    id_format (&bill->about, digits[1]);
    id_format (&bill->provider, digits[2]);
    json_t *one = json_pack ("{s:s, s:s, s:s, s:O, s:O*, s:O*}", "payment", digits[0], "about", digits[1], "provider",
        digits[2], "way", json_object_get (request, "way"), "tender", json_object_get (request, "tender"), "guest_only",
        json_object_get (request, "guest_only"));
    int code = cli_call_json (directory, method, one, &seed, false, &answer);
    if (code == CLI_OK && !directory->cli->json) {
        text_print (stdout, directory_name (directory, &bill->provider, name));
        fputs (": ", stdout);
        show_payments (directory, method, answer.object);
    }
    if (code == CLI_OK)
        json_array_append_new (payments, answer.object);
    json_decref (one);
    return code;
}

/* All that are due; when none is, the cluster says so of the first. */
static int pay_all (struct directory *directory, struct pay_bill_reply **replies, size_t count, const json_t *request)
{
    const struct bill *bills, *first = NULL;
    int code = CLI_OK;
    json_t *payments = json_array ();
    for (size_t i = 0; i < count; i++) {
        size_t rows = payment_bills_in (replies[i], &bills);
        for (size_t k = 0; k < rows && code == CLI_OK; k++) {
            first = first != NULL ? first : &bills[k];
            /* Before cluster version 3, bills do not say what is due. Then those without a payment are paid. */
            if (bills[k].has_due_minor ? bills[k].due_minor > 0 : bills[k].price_minor > 0 && bills[k].payments == 0)
                code = pay_bill (directory, &bills[k], request, payments);
        }
    }
    if (first != NULL && code == CLI_OK && json_array_size (payments) == 0)
        code = pay_bill (directory, first, request, payments);
    if (code == CLI_OK && directory->cli->json)
        cli_print_json (json_pack ("{s:O}", "payments", payments));
    json_decref (payments);
    return code;
}

bool payment_each (struct directory *directory, const json_t *request, int *exit_code)
{
    const char *digits = json_string_value (json_object_get (request, "about"));
    struct pay_bill_reply *replies[PAYMENT_BILLS_MAX];
    struct id about;
    size_t count = 0;
    if (digits == NULL || id_parse (bytes_text (digits), &about) != STATUS_OK ||
        json_object_get (request, "provider") || json_object_get (request, "amount_minor") ||
        !payment_bills (directory, &about, replies, &count))
        return false;
    bool several = replies[0]->has_bills || replies[0]->has_parts;
    const char *single = directory->cli->has_request_id            ? "--request-id"
                         : json_object_get (request, "tip_minor")  ? "--tip"
                         : json_object_get (request, "payer_id")   ? "--payer-id"
                         : json_object_get (request, "bill_lines") ? "--bill-lines"
                                                                   : NULL;
    if (several && single != NULL)
        *exit_code = cli_complain (
            CLI_USAGE, "this booking is paid to several providers: %s goes with one of them, --provider NAME", single);
    else if (several)
        *exit_code = pay_all (directory, replies, count, request);
    while (count > 0)
        free (replies[--count]);
    return several;
}

void payment_warn_of_payers (struct directory *directory, const json_t *request)
{
    struct pay_create_request *asked = directory->cli->json ? NULL : show_struct (&pay_create_request_type, request);
    void *memory = NULL;
    if (asked != NULL && asked->has_amount_minor && !asked->has_guest_only &&
        cli_ask (directory->client, METHOD_NUMBER_PAY_BILL,
            &(struct pay_bill_request){.about = asked->about, .has_with_lines = true, .with_lines = true}, NULL,
            &memory) == MAITRE_OK) {
        const struct pay_bill_reply *bill = memory;
        for (size_t i = 0; bill->has_payers && i < bill->payments_count; i++) {
            const struct payment *made = &bill->payments[i];
            if (id_equal (&made->payment, &asked->payment) && !made->guest_only && !made->has_payer_id)
                (void) cli_complain (CLI_OK,
                    "warning: this is more than the guest owes, and the rest pays what others owe; if it was change or "
                    "a firm's money, reverse the payment, and enter it with --guest-only or --payer-id");
        }
        free (memory);
    }
    free (asked);
}

int payment_stuck_request (struct cli *cli, json_t **request)
{
    bool bad = false;
    cli->provider = cli_take (cli, "--provider", &bad);
    if (cli->help || cli->argc > 0 || bad) {
        fputs ("maitre pay stuck [--provider NAME]\n\n"
               "Lists payments that need attention: steps that the card processor refused,\n"
               "refunds to be paid out at the desk, and steps that have taken more than ten\n"
               "minutes (these are still retried automatically). Operators see all of them;\n"
               "a provider's desk sees its own. Use maitre pay resolve to settle one.\n",
            cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    *request = json_pack ("{s:b}", "stuck", 1);
    if (cli->provider == NULL)
        cli->provider = getenv ("MAITRE_PROVIDER");
    if (cli->provider != NULL)
        json_object_set_new (*request, "provider", json_string (cli->provider));
    cli->all = true;
    return CLI_OK;
}
