#include "client/cli/requests/currency_check.h"

#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/runtime/currency.h"

int currency_note (struct cli *cli, const json_t *request, const char *currency)
{
    if (currency[0] == '\0') {
        cli->has_bare_amount = true;
        return CLI_OK;
    }
    const char *others[] = {cli->expected_currency, json_string_value (json_object_get (request, "currency"))};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        if (others[i] != NULL && others[i][0] != '\0' && strcmp (others[i], currency) != 0)
            return cli_complain (CLI_USAGE, "the options name both %s and %s; use one currency", currency, others[i]);
    snprintf (cli->expected_currency, sizeof cli->expected_currency, "%s", currency);
    return CLI_OK;
}

/* Of a list, the field of its first element. */
static bool read_id (const json_t *object, const char *field, struct id *id)
{
    const char *digits =
        json_string_value (json_object_get (json_is_array (object) ? json_array_get (object, 0) : object, field));
    return digits != NULL && id_parse (bytes_text (digits), id) == STATUS_OK;
}

static struct bytes currency_of (uint32_t method, const void *reply)
{
    if (method == METHOD_NUMBER_CATALOG_GET)
        return ((const struct catalog_get_reply *) reply)->offer.currency;
    if (method == METHOD_NUMBER_RESERVE_GET)
        return ((const struct reserve_get_reply *) reply)->reservation.currency;
    if (method == METHOD_NUMBER_PAY_GET)
        return ((const struct pay_get_reply *) reply)->payment.currency;
    if (method == METHOD_NUMBER_INVOICE_GET)
        return ((const struct invoice_get_reply *) reply)->invoice.currency;
    const struct pay_bill_reply *billed = reply;
    return billed->has_bills ? billed->bills[0].currency : billed->bill.currency;
}

static int check_decimals (const struct cli *cli, struct bytes currency)
{
    char code[4] = "";
    if (currency.len == 3)
        memcpy (code, currency.data, 3);
    if (!cli->has_bare_amount || currency_decimals (code) == 2)
        return CLI_OK;
    return cli_complain (CLI_USAGE, "write each amount in %s with its currency, as in \"%s 500\"", code, code);
}

/* Without a named currency, a refusal is left to the call itself, which may need other rights. */
static int lookup_failed (struct directory *directory)
{
    const struct maitre_error *error = maitre_error (directory->client);
    bool refused = error->status == MAITRE_NOT_FOUND || error->status == MAITRE_PERMISSION_DENIED;
    return refused && directory->cli->expected_currency[0] == '\0' ? CLI_OK : cli_failed (directory->cli, error);
}

static int compare (struct directory *directory, const char *what, uint32_t method, const void *request)
{
    const char *named = directory->cli->expected_currency;
    void *reply;
    if (cli_ask (directory->client, method, request, NULL, &reply) != MAITRE_OK)
        return lookup_failed (directory);
    struct bytes currency = currency_of (method, reply);
    int code = check_decimals (directory->cli, currency);
    if (code == CLI_OK && named[0] != '\0' && currency.len > 0 && !bytes_equal (currency, bytes_text (named)))
        code = cli_complain (CLI_USAGE, "the amount is in %s, but the %s is in %.*s", named, what, (int) currency.len,
            (const char *) currency.data);
    free (reply);
    return code;
}

static int compare_calendar (struct directory *directory, struct id id)
{
    void *reply;
    if (cli_ask (directory->client, METHOD_NUMBER_CALENDAR_GET, &(struct calendar_request){.calendar = id}, NULL,
            &reply) != MAITRE_OK)
        return lookup_failed (directory);
    struct catalog_get_request offer = {.id = ((const struct calendar_reply *) reply)->calendar.offer};
    free (reply);
    return id_is_zero (&offer.id) ? CLI_OK : compare (directory, "offer", METHOD_NUMBER_CATALOG_GET, &offer);
}

int currency_check (struct directory *directory, const struct method *method, const json_t *request)
{
    static const char *const lists[] = {"items", "item", "lines"};
    const char *named = directory->cli->expected_currency;
    struct id id;
    const char *own = json_string_value (json_object_get (request, "currency"));
    if (own != NULL) /* the node checks that one */
        return check_decimals (directory->cli, bytes_text (own));
    if (named[0] == '\0' && !directory->cli->has_bare_amount)
        return CLI_OK;
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        if (read_id (json_object_get (request, lists[i]), "offer", &id))
            return compare (directory, "booking", METHOD_NUMBER_CATALOG_GET, &(struct catalog_get_request){.id = id});
    if (read_id (request, "offer", &id))
        return compare (directory, "offer", METHOD_NUMBER_CATALOG_GET, &(struct catalog_get_request){.id = id});
    if (read_id (request, "reservation", &id))
        return compare (
            directory, "booking", METHOD_NUMBER_RESERVE_GET, &(struct reserve_get_request){.reservation = id});
    if (read_id (request, "about", &id))
        return compare (directory, "bill", METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){.about = id});
    if (read_id (request, "payment", &id))
        return compare (directory, "payment", METHOD_NUMBER_PAY_GET, &(struct pay_get_request){.payment = id});
    if (method->number == METHOD_NUMBER_CALENDAR_UPDATE && read_id (request, "calendar", &id))
        return compare_calendar (directory, id);
    if (method->number == METHOD_NUMBER_INVOICE_PAY && read_id (request, "provider", &id)) {
        struct invoice_get_request invoice = {
            .provider = id, .number = (uint64_t) json_integer_value (json_object_get (request, "number"))};
        return compare (directory, "invoice", METHOD_NUMBER_INVOICE_GET, &invoice);
    }
    if (named[0] == '\0')
        return CLI_OK;
    return cli_complain (CLI_OK, "only the number of the amount is used here, not its currency %s", named);
}
