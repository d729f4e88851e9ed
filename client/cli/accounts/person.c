/* maitre auth reset-link, export and erase: what is more than one call.
 */
#include <stdlib.h>
#include <sys/random.h>
#include <unistd.h>

#include "client/cli/accounts/accounts.h"
#include "client/cli/arguments/arguments.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/cli_json.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/person.h"

static int failed (const struct cli *cli, struct maitre *client)
{
    return cli_failed (cli, maitre_error (client));
}

static int usage (const struct cli *cli, const char *text)
{
    fputs (text, cli->help ? stdout : stderr);
    return cli->help ? CLI_OK : CLI_USAGE;
}

/* ---- reset-link */

/* The login as a part of an address. */
static void print_escaped (const char *text)
{
    for (; *text != '\0'; text++) {
        unsigned char c = (unsigned char) *text;
        bool plain = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || strchr ("-_.~", c);
        printf (plain ? "%c" : "%%%02X", c);
    }
}

int cli_reset_link (struct cli *cli)
{
    uint8_t random[16];
    char code[2 * sizeof random + 1];
    const char *site = getenv ("MAITRE_URL");
    void *memory;
    int exit_code;
    if (cli->help || cli->argc != 1)
        return usage (cli, "maitre auth reset-link LOGIN\n\n"
                           "Prints a password reset link. It works once, within a day, for anyone who\n"
                           "has it, so give it only to the account's owner. Set MAITRE_URL to the web\n"
                           "site's address. Requires the admin role.\n\n"
                           "Example: maitre auth reset-link alice\n");
    if (getrandom (random, sizeof random, 0) != (ssize_t) sizeof random)
        return cli_complain (CLI_FAILED, "the system gives no random bytes; try again");
    for (size_t i = 0; i < sizeof random; i++)
        sprintf (code + 2 * i, "%02x", random[i]);
    struct maitre *client = cli_client (cli, 0, &exit_code);
    if (client == NULL)
        return exit_code;
    struct allow_reset_request request = {.login = bytes_text (cli->argv[0]), .code = bytes_text (code)};
    if (request.login.len > LOGIN_LEN_MAX)
        exit_code = cli_complain (CLI_USAGE, "a login has at most %d bytes", LOGIN_LEN_MAX);
    else if (cli_ask (client, METHOD_NUMBER_AUTH_ALLOW_RESET, &request, NULL, &memory) != MAITRE_OK)
        exit_code = failed (cli, client);
    else {
        free (memory);
        if (cli->json) {
            cli_print_json (json_pack ("{s:s, s:s}", "login", cli->argv[0], "code", code));
        } else {
            printf ("%s/reset#", site != NULL ? site : "");
            print_escaped (cli->argv[0]);
            printf ("/%s\n", code);
        }
    }
    maitre_destroy (&client);
    return exit_code;
}

/* ---- who is meant, and all shards */

enum meaning { MEANS_ANY, MEANS_LOGIN, MEANS_CUSTOMER };

#define MEANING_HELP                                                                                                   \
    "  --exact-login  mean the account with this login, even if the text is\n"                                         \
    "                 somebody else's address or customer id\n"                                                        \
    "  --customer     mean the customer with this id, even if it is a login too\n"

static enum meaning take_meaning (struct cli *cli)
{
    return cli_take_flag (cli, "--exact-login") ? MEANS_LOGIN
           : cli_take_flag (cli, "--customer")  ? MEANS_CUSTOMER
                                                : MEANS_ANY;
}

/* Anybody can register a login that spells a customer's id. */
static int check_no_customer (const struct cli *cli, struct maitre *client, struct id id)
{
    struct export_request request = {.has_person = true, .person = id, .has_page_size = true, .page_size = 1};
    void *before = NULL, *memory = NULL;
    int code = CLI_OK;
    do {
        enum maitre_status status = cli_ask (client, METHOD_NUMBER_AUTH_EXPORT, &request, NULL, &memory);
        free (before);
        if (status != MAITRE_OK)
            return status == MAITRE_PERMISSION_DENIED ? CLI_OK : failed (cli, client);
        const struct export_reply *page = before = memory;
        if (page->rows_count > 0)
            code = cli_complain (CLI_USAGE, "this is a login and a customer id; add --exact-login or --customer");
        request.has_page_token = page->page_token.len > 0;
        request.page_token = page->page_token;
    } while (code == CLI_OK && request.has_page_token);
    free (before);
    return code;
}

/* By the login, or for a guest without an account by the customer id of their booking. */
static int find_user (
    const struct cli *cli, struct maitre *client, enum meaning meaning, struct id *user, bool *has_account)
{
    struct find_user_request request = {.login = bytes_text (cli->argv[0]),
        .has_exact_login = meaning == MEANS_LOGIN,
        .exact_login = meaning == MEANS_LOGIN};
    const bool is_id = meaning != MEANS_LOGIN && id_parse (request.login, user) == STATUS_OK;
    void *memory;
    *has_account = false;
    if (meaning == MEANS_CUSTOMER)
        return is_id ? CLI_OK : cli_complain (CLI_USAGE, "a customer id has 32 hexadecimal digits");
    if (request.login.len > LOGIN_LEN_MAX)
        return cli_complain (CLI_USAGE, "a login has at most %d bytes", LOGIN_LEN_MAX);
    *has_account = cli_ask (client, METHOD_NUMBER_AUTH_FIND_USER, &request, NULL, &memory) == MAITRE_OK;
    if (!*has_account)
        return maitre_error (client)->status == MAITRE_NOT_FOUND && is_id ? CLI_OK : failed (cli, client);
    int code = is_id ? check_no_customer (cli, client, *user) : CLI_OK;
    *user = ((struct get_user_reply *) memory)->user;
    free (memory);
    return code;
}

/* ---- export */

int cli_person_export (struct cli *cli)
{
    const struct method *method = method_by_number (METHOD_NUMBER_AUTH_EXPORT);
    struct directory directory;
    struct cli_answer answer = {0};
    struct id user;
    char digits[ID_TEXT_LEN + 1];
    bool has_account;
    int code;
    const enum meaning meaning = take_meaning (cli);
    if (cli->help || cli->argc > 1)
        return usage (cli, "maitre auth export [LOGIN | CUSTOMER]\n\n"
                           "Prints all data stored about you as JSON: account, bookings, orders,\n"
                           "invoices, memberships and messages. Only administrators may export someone\n"
                           "else's data. For a guest without an account, give the customer id from their\n"
                           "booking.\n\n" MEANING_HELP "\n"
                           "Example: maitre auth export >me.json\n");
    struct maitre *client = cli_client (cli, 16, &code);
    if (client == NULL)
        return code;
    json_t *request = json_object ();
    if (cli->argc == 1)
        code = find_user (cli, client, meaning, &user, &has_account);
    if (code == CLI_OK && cli->argc == 1) {
        id_format (&user, digits);
        json_object_set_new (request, "person", json_string (digits));
    }
    directory_open (&directory, cli, client);
    struct seed seed = cli_seed (cli, client);
    if (code == CLI_OK)
        code = cli_call_json (&directory, method, request, &seed, true, &answer);
    if (code == CLI_OK)
        cli_print_json (answer.object);
    json_decref (request);
    directory_close (&directory);
    maitre_destroy (&client);
    return code;
}

/* ---- erase */

/* Step by step through one shard; *emptied counts. */
static int erase_shard (
    const struct cli *cli, struct maitre *client, uint32_t shard, const struct id *person, uint64_t *emptied)
{
    uint8_t cursor[ERASE_CURSOR_LEN_MAX];
    struct erase_request request = {.about = id_make (0, shard - 1, 0), .person = *person};
    do {
        void *memory;
        if (cli_ask (client, METHOD_NUMBER_AUTH_ERASE, &request, NULL, &memory) != MAITRE_OK)
            return failed (cli, client);
        const struct erase_reply *reply = memory;
        *emptied += reply->emptied;
        request.has_cursor = reply->has_cursor;
        request.cursor = bytes_of (cursor, reply->has_cursor ? reply->cursor.len : 0);
        if (reply->has_cursor)
            memcpy (cursor, reply->cursor.data, reply->cursor.len);
        free (memory);
    } while (request.has_cursor);
    return CLI_OK;
}

static bool is_sure (const char *login, bool yes)
{
    char answer[16] = "";
    if (yes)
        return true;
    if (!isatty (STDIN_FILENO)) {
        fputs ("nothing was erased; add --yes to do it\n", stderr);
        return false;
    }
    fprintf (stderr, "Erase %s for ever: account, messages, and the name on all bookings? [y/N] ", login);
    return fgets (answer, sizeof answer, stdin) != NULL && (answer[0] == 'y' || answer[0] == 'Y');
}

/* The account is locked first, so that nothing new comes, and deleted last, so that whoever is interrupted can begin again. */
static int erase (const struct cli *cli, struct maitre *client, enum meaning meaning, uint64_t *emptied)
{
    const char *login = cli->argv[0];
    const bool exact = meaning == MEANS_LOGIN;
    struct lock_request lock = {.login = bytes_text (login), .has_exact_login = exact, .exact_login = exact};
    struct delete_user_request delete = {.login = bytes_text (login), .has_exact_login = exact, .exact_login = exact};
    struct cli_cluster cluster;
    struct id user;
    void *memory = NULL;
    bool has_account;
    int code = find_user (cli, client, meaning, &user, &has_account);
    if (code != CLI_OK)
        return code;
    if (has_account && cli_ask (client, METHOD_NUMBER_AUTH_LOCK, &lock, NULL, &memory) != MAITRE_OK)
        return failed (cli, client);
    free (memory);
    if (cli_cluster_get (client, &cluster) != MAITRE_OK)
        return failed (cli, client);
    for (uint32_t shard = 1; shard <= cluster.shard_count && code == CLI_OK; shard++)
        code = erase_shard (cli, client, shard, &user, emptied);
    if (code != CLI_OK)
        return cli_complain (code, "not all of %s is erased: say it again", login);
    if (!has_account)
        return CLI_OK;
    if (cli_ask (client, METHOD_NUMBER_AUTH_DELETE_USER, &delete, NULL, &memory) != MAITRE_OK)
        return failed (cli, client);
    free (memory);
    return CLI_OK;
}

int cli_person_erase (struct cli *cli)
{
    bool yes = cli_take_flag (cli, "--yes");
    const enum meaning meaning = take_meaning (cli);
    uint64_t emptied = 0;
    int code;
    if (cli->help || cli->argc != 1)
        return usage (cli, "maitre auth erase LOGIN | CUSTOMER [--yes]\n\n"
                           "Deletes an account and erases the person's details from bookings, orders,\n"
                           "messages, memberships and events. Bookings and payments are kept under the\n"
                           "customer id. Backups keep the details until they are deleted. For a guest\n"
                           "without an account, give the customer id from their booking. Requires the\n"
                           "admin role.\n\n" MEANING_HELP "  --yes          erase without asking for confirmation\n\n"
                           "Example: maitre auth erase alice\n");
    if (!is_sure (cli->argv[0], yes))
        return CLI_FAILED;
    struct maitre *client = cli_client (cli, 0, &code);
    if (client == NULL)
        return code;
    code = erase (cli, client, meaning, &emptied);
    if (code == CLI_OK && cli->json)
        cli_print_json (json_pack ("{s:I}", "emptied", (json_int_t) emptied));
    else if (code == CLI_OK)
        printf ("%s is erased: %llu records were emptied\n", cli->argv[0], (unsigned long long) emptied);
    maitre_destroy (&client);
    return code;
}
