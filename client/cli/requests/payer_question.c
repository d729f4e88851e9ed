#include "client/cli/requests/payer_question.h"

#include <ctype.h>
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "schemas/formats/money.h"
#include "schemas/generated/invoice.h"

#define WHOSE "WHOSE_PAYMENT"

bool payer_question_applies (const struct cli *cli, const struct method *method, const json_t *request)
{
    return method->number == METHOD_NUMBER_INVOICE_CREATE && json_object_get (request, "payments") == NULL &&
           json_object_get (request, "ask_first") == NULL && !cli->json && !cli->has_request_id &&
           isatty (STDIN_FILENO) && isatty (STDOUT_FILENO);
}

/* 'y', 'n', or 'c' to cancel. */
static int ask_person (
    struct directory *directory, const struct invoice *invoice, const struct unclear_payment *payment)
{
    char line[64], currency[4], money[MONEY_TEXT_SIZE], when[DATE_TEXT_SIZE];
    snprintf (currency, sizeof currency, "%.*s", (int) invoice->currency.len, (const char *) invoice->currency.data);
    printf ("%s was paid on %s (%s).\n", money_show (payment->amount_minor, currency, money),
        show_time (directory, &invoice->provider, payment->created_ms, when),
        payment->has_tender ? codec_enum_name (&pay_tender_enum, payment->tender)
                            : codec_enum_name (&pay_way_enum, payment->way));
    for (;;) {
        fputs ("Is that this buyer's money? If not, it stays its payer's. [y/n/C] ", stdout);
        fflush (stdout);
        const int choice = fgets (line, sizeof line, stdin) != NULL ? tolower ((unsigned char) line[0]) : 'c';
        if (choice == 'y' || choice == 'n' || choice == 'c' || choice == '\n')
            return choice == '\n' ? 'c' : choice;
    }
}

static int name_payments (struct directory *directory, json_t *request)
{
    struct cli_answer preview = {0};
    int code =
        cli_call_json_anew (directory, method_by_number (METHOD_NUMBER_INVOICE_PREVIEW), request, NULL, &preview);
    if (code != CLI_OK)
        return code;
    struct invoice *invoice = show_struct (&invoice_type, json_object_get (preview.object, "invoice"));
    json_t *payments = json_array ();
    int choice = invoice != NULL ? 'n' : 'c';
    for (size_t i = 0; choice != 'c' && i < invoice->unclear_payments_count; i++) {
        char digits[ID_TEXT_LEN + 1];
        id_format (&invoice->unclear_payments[i].payment, digits);
        choice = ask_person (directory, invoice, &invoice->unclear_payments[i]);
        if (choice == 'y')
            json_array_append_new (payments, json_string (digits));
    }
    json_object_set_new (request, "payments", payments);
    json_decref (preview.object);
    free (invoice);
    return choice == 'c' ? cli_complain (CLI_FAILED, "no invoice was issued") : CLI_OK;
}

int payer_question_call (struct directory *directory, const struct method *method, json_t *request,
    const struct seed *seed, struct cli_answer *answer)
{
    json_object_set_new (request, "ask_first", json_true ());
    int code = cli_call_json_expecting (
        directory, method, request, seed, (const char *[]){WHOSE, "UPGRADE_PENDING", NULL}, answer);
    json_object_del (request, "ask_first");
    if (code != CLI_CALL_EXPECTED)
        return code;
    code = strcmp (maitre_error (directory->client)->reason, WHOSE) == 0 ? name_payments (directory, request) : CLI_OK;
    return code == CLI_OK ? cli_call_json_anew (directory, method, request, NULL, answer) : code;
}
