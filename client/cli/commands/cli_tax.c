/* `catalog change-tax`: as many calls as the offer's bookings take. */
#include "client/cli/arguments/arguments.h"
#include "client/cli/commands/cli_verbs.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/cli_json.h"
#include "client/cli/requests/resolve.h"

static const char usage[] = "maitre catalog change-tax OFFER DAY RATE [--extra CODE]\n\n"
                            "Changes the VAT rate of an offer from a day on, also in existing bookings.\n"
                            "Prices include VAT, and stay the same.\n\n"
                            "  --extra CODE  change the rate of this extra instead\n\n"
                            "Example: maitre catalog change-tax Double 2028-01-01 7% --extra breakfast\n";

static int apply (struct cli *cli, struct directory *directory, json_t *request)
{
    json_t *failed = json_array ();
    json_int_t changed = 0;
    int code = resolve_request (directory, &change_tax_request_type, request, NULL);
    for (bool goes_on = true; code == CLI_OK && goes_on;) {
        struct seed seed = cli_seed (cli, directory->client);
        struct cli_answer answer = {0};
        code = cli_call_json (
            directory, method_by_number (METHOD_NUMBER_CATALOG_CHANGE_TAX), request, &seed, false, &answer);
        if (code != CLI_OK)
            break;
        cli->has_request_id = false; /* the same id would only repeat the first reply */
        changed += json_integer_value (json_object_get (answer.object, "changed"));
        json_array_extend (failed, json_object_get (answer.object, "failed"));
        goes_on = json_object_set (request, "resume", json_object_get (answer.object, "resume")) == 0;
        json_decref (answer.object);
    }
    if (code == CLI_OK && cli->json)
        cli_print_json (json_pack ("{s:I,s:O}", "changed", changed, "failed", failed));
    else if (code == CLI_OK)
        printf ("the change is entered; bookings with the new rate: %lld\n", (long long) changed);
    for (size_t i = 0; i < json_array_size (failed); i++)
        code = cli_complain (CLI_FAILED, "booking %s has too many lines, and keeps the old rate",
            json_string_value (json_array_get (failed, i)));
    json_decref (failed);
    return code;
}

static bool set_field (json_t *request, const char *name, const char *word)
{
    struct json_value_error error;
    return word == NULL || json_value_set (&change_tax_request_type, request, name, word, &error) ||
           cli_complain (CLI_USAGE, "%s", error.text) == CLI_OK;
}

int cli_change_tax (struct cli *cli)
{
    bool bad = false;
    int code = CLI_USAGE;
    const char *extra = cli_take (cli, "--extra", &bad);
    if (cli->help || bad || cli->argc != 3) {
        fputs (usage, cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    json_t *request = json_object ();
    bool valid = set_field (request, "offer", cli->argv[0]) && set_field (request, "first_day", cli->argv[1]) &&
                 set_field (request, "extra", extra) &&
                 json_object_set_new (request, "tax_rate", cli_read_rate ("RATE", cli->argv[2])) == 0;
    struct maitre *client = valid ? cli_client (cli, 16, &code) : NULL;
    if (client != NULL) {
        struct directory directory;
        directory_open (&directory, cli, client);
        code = apply (cli, &directory, request);
        directory_close (&directory);
        maitre_destroy (&client);
    }
    json_decref (request);
    return code;
}
