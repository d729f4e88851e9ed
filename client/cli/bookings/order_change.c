/* maitre order change: says what other lines cost before they replace the present ones.
 */
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/bookings/bookings.h"
#include "client/cli/connection/connection.h"
#include "schemas/formats/money.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/cli_json.h"
#include "client/cli/requests/resolve.h"

struct change {
    struct directory directory;
    struct seed seed;
    json_t *request; /* of order.Change */
    bool yes;
};

/* The order's id and provider, and the lines by its menu. */
static int find_order (struct change *change, const char *name, char *const lines[], size_t count, json_t **quote)
{
    const struct method *get = method_by_number (METHOD_NUMBER_ORDER_GET);
    const struct codec_type *type = method_by_number (METHOD_NUMBER_ORDER_QUOTE)->request;
    struct json_value_error error;
    struct cli_answer answer = {0};
    json_t *asked = json_pack ("{s:s}", "order", name);
    int code = resolve_request (&change->directory, get->request, asked, NULL);
    if (code == CLI_OK)
        code = cli_call_json (&change->directory, get, asked, &change->seed, false, &answer);
    if (code == CLI_OK) {
        json_t *order = json_object_get (answer.object, "order");
        *quote = json_pack (
            "{s:O, s:O}", "provider", json_object_get (order, "provider"), "order", json_object_get (asked, "order"));
        for (size_t i = 0; i < count && code == CLI_OK; i++)
            if (!json_value_set (type, *quote, "lines", lines[i], &error))
                code = cli_complain (CLI_USAGE, "%s", error.text);
        if (code == CLI_OK)
            code = resolve_request (&change->directory, type, *quote, "order");
    }
    json_decref (answer.object);
    json_decref (asked);
    return code;
}

static bool is_wanted (const struct change *change, const json_t *quote)
{
    json_int_t difference = json_integer_value (json_object_get (quote, "difference_minor"));
    const char *currency = json_string_value (json_object_get (quote, "currency"));
    char answer[16] = "", money[MONEY_TEXT_SIZE];
    if (difference == 0)
        puts ("it costs the same as before");
    else
        printf ("%s %s than before\n",
            money_show ((uint64_t) (difference < 0 ? -difference : difference), currency, money),
            difference < 0 ? "less" : "more");
    if (change->yes)
        return true;
    if (!isatty (STDIN_FILENO) || !isatty (STDOUT_FILENO)) {
        puts ("nothing was changed; add --yes to do it");
        return false;
    }
    fputs ("Change the order? [y/N] ", stdout);
    fflush (stdout);
    return fgets (answer, sizeof answer, stdin) != NULL && (answer[0] == 'y' || answer[0] == 'Y');
}

static int change_order (struct change *change, const char *name, char *const lines[], size_t count)
{
    const struct method *quote = method_by_number (METHOD_NUMBER_ORDER_QUOTE);
    const struct method *set = method_by_number (METHOD_NUMBER_ORDER_CHANGE);
    struct cli_answer quoted = {0}, answer = {0};
    json_t *asked = NULL, *request = NULL;
    bool json = change->directory.cli->json;
    int code = find_order (change, name, lines, count, &asked);
    if (code == CLI_OK)
        code = cli_call_json (&change->directory, quote, asked, &change->seed, false, &quoted);
    if (code == CLI_OK && !json)
        show_bookings (&change->directory, quote, quoted.object);
    if (code == CLI_OK && (json ? change->yes : is_wanted (change, quoted.object))) {
        request = json_pack ("{s:O, s:O, s:O, s:O}", "order", json_object_get (asked, "order"), "lines",
            json_object_get (asked, "lines"), "version", json_object_get (quoted.object, "version"), "total_minor",
            json_object_get (quoted.object, "total_minor"));
        code = cli_call_json (&change->directory, set, request, &change->seed, false, &answer);
        if (code == CLI_OK && !json)
            show_bookings (&change->directory, set, answer.object);
    }
    if (code == CLI_OK && json)
        cli_print_json (json_incref (answer.object != NULL ? answer.object : quoted.object));
    json_decref (answer.object);
    json_decref (quoted.object);
    json_decref (request);
    json_decref (asked);
    return code;
}

int cli_order_change (struct cli *cli)
{
    struct change change = {.yes = cli_take_flag (cli, "--yes")};
    int code;
    if (cli->help || cli->argc < 2 || strncmp (cli->argv[1], "--", 2) == 0) {
        fputs ("maitre order change ORDER LINES... [--yes]\n\n"
               "Replaces all lines of an order, after showing the new total. Lines that stay\n"
               "keep their price. A customer can change an order until it is accepted. The\n"
               "kitchen can change it until it is cooked, but never to a higher price.\n\n"
               "  --yes   change it without asking; with --json, nothing changes without it\n\n"
               "Example: maitre order change 'Ann Daly' 'Onion Bhaji:3' 'Tea:1'\n",
            cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    struct maitre *client = cli_client (cli, 16, &code);
    if (client == NULL)
        return code;
    if (cli->provider == NULL)
        cli->provider = getenv ("MAITRE_PROVIDER");
    directory_open (&change.directory, cli, client);
    change.seed = cli_seed (cli, client);
    code = change_order (&change, cli->argv[0], cli->argv + 1, (size_t) cli->argc - 1);
    directory_close (&change.directory);
    maitre_destroy (&client);
    return code;
}
