/* maitre invoice save and maitre invoice logo. */
#include <errno.h>
#include <stdlib.h>

#include "client/cli/accounting/accounting.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/documents/document.h"

static int write_file (const struct cli *cli, const struct invoice *invoice, const char *path, bool as_ubl)
{
    const char *obstacle = as_ubl ? document_ubl_obstacle (invoice) : NULL;
    if (obstacle != NULL)
        return cli_failed_reply (
            cli, &(struct maitre_reply){
                     .status = MAITRE_FAILED_PRECONDITION, .reason = "NOT_ELECTRONIC", .message = obstacle});
    FILE *file = fopen (path, "wxe");
    if (file == NULL)
        return cli_complain (CLI_USAGE, "%s cannot be created: %s", path, strerror (errno));
    if (!as_ubl)
        document_html (file, invoice);
    bool good = (!as_ubl || document_ubl (file, invoice)) && !ferror (file);
    if (fclose (file) == 0 && good)
        return CLI_OK;
    int code = cli_complain (CLI_FAILED, "%s cannot be written: %s", path, strerror (errno));
    remove (path);
    return code;
}

static int save (struct cli *cli, struct maitre *client, const struct id *provider)
{
    char *end;
    const char *path = cli->argv[2], *ending = strrchr (path, '.');
    struct invoice_get_request request = {
        .provider = *provider, .number = strtoull (cli->argv[1], &end, 10), .has_with_logo = true, .with_logo = true};
    void *reply;
    if (*end != '\0' || request.number == 0 || request.number > INVOICE_NUMBER_MAX)
        return cli_complain (
            CLI_USAGE, "%s is not a number; give the digits that end the invoice's number", cli->argv[1]);
    if (ending == NULL || (strcmp (ending, ".xml") != 0 && strcmp (ending, ".html") != 0))
        return cli_complain (CLI_USAGE, "the file's name must end with .html or .xml");
    if (cli_ask (client, METHOD_NUMBER_INVOICE_GET, &request, NULL, &reply) != MAITRE_OK)
        return cli_failed (cli, maitre_error (client));
    int code =
        write_file (cli, &((const struct invoice_get_reply *) reply)->invoice, path, strcmp (ending, ".xml") == 0);
    free (reply);
    return code;
}

static int set_logo (struct cli *cli, struct maitre *client, const struct id *provider)
{
    uint8_t data[INVOICE_LOGO_LEN_MAX + 1];
    FILE *file = fopen (cli->argv[1], "rbe");
    void *reply;
    if (file == NULL)
        return cli_complain (CLI_USAGE, "%s cannot be read: %s", cli->argv[1], strerror (errno));
    size_t len = fread (data, 1, sizeof data, file);
    fclose (file);
    if (len == sizeof data)
        return cli_complain (CLI_USAGE, "a logo has at most 32 KiB; make it smaller, or choose it on the web site");
    if (len == 0)
        return cli_complain (CLI_USAGE, "%s is empty or cannot be read", cli->argv[1]);
    const struct invoice_settings request = {.provider = *provider, .has_logo = true, .logo = bytes_of (data, len)};
    if (cli_ask (client, METHOD_NUMBER_INVOICE_SET_SETTINGS, &request, NULL, &reply) != MAITRE_OK)
        return cli_failed (cli, maitre_error (client));
    free (reply);
    return CLI_OK;
}

static int run (
    struct cli *cli, int words, int (*verb) (struct cli *, struct maitre *, const struct id *), const char *usage)
{
    struct directory directory;
    const struct known *provider = NULL;
    int code = CLI_OK;
    if (cli->help) {
        fputs (usage, stdout);
        return CLI_OK;
    }
    if (cli->argc != words)
        return cli_complain (CLI_USAGE, "write %.*s", (int) strcspn (usage, "\n"), usage);
    struct maitre *client = cli_client (cli, 16, &code);
    if (client == NULL)
        return code;
    directory_open (&directory, cli, client);
    code = directory_find (&directory, DIRECTORY_PROVIDER, cli->argv[0], &provider);
    if (code == CLI_OK)
        code = verb (cli, client, &provider->id);
    if (code == CLI_OK && cli->json)
        cli_print_json (json_object ());
    directory_close (&directory);
    maitre_destroy (&client);
    return code;
}

int cli_invoice_save (struct cli *cli)
{
    return run (cli, 3, save,
        "maitre invoice save PROVIDER NUMBER FILE\n\n"
        "Writes an invoice or a credit note to a new file: a page for printing if FILE\n"
        "ends with .html, and an electronic invoice (EN 16931, UBL) if it ends with .xml.\n\n"
        "Example: maitre invoice save Seaview 12 invoice.xml\n");
}

int cli_invoice_logo (struct cli *cli)
{
    return run (cli, 2, set_logo,
        "maitre invoice logo PROVIDER FILE\n\n"
        "Sets the logo on invoices: a PNG, JPEG or WebP file of at most 32 KiB.\n"
        "maitre invoice set PROVIDER --logo '' removes it.\n\n"
        "Example: maitre invoice logo Seaview logo.png\n");
}
