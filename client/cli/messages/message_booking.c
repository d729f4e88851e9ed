/* `message booking`: the conversation that the customer and the businesses of a booking share. */
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/connection/connection.h"
#include "client/cli/messages/message.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/booking_find.h"
#include "client/cli/requests/joint.h"

static const char usage[] = "maitre message booking BOOKING [TEXT...] [options]\n\n"
                            "Writes to the customer and all businesses of a booking. Without TEXT, it prints\n"
                            "their newest messages. BOOKING is a reference or a guest's name.\n\n"
                            "  --provider NAME  act as this business (default: MAITRE_PROVIDER)\n"
                            "  --limit N        how many messages to print (default: 20)\n\n"
                            "Example: maitre message booking 7KQ2MX 'We arrive at five.'\n";

static int open_conversation (struct directory *directory, const char *word, char digits[ID_TEXT_LEN + 1])
{
    struct open_booking_talk_request request = {0};
    char login[LOGIN_TEXT_LEN_MAX + 1] = "";
    struct id part;
    void *memory;
    bool is_id = id_parse (bytes_text (word), &request.reservation) == STATUS_OK;
    int code = is_id ? directory_go_home (directory, false)
                     : booking_find (directory, BOOKING_RESERVATION, word, &request.reservation);
    if (code == CLI_OK && directory->home == NULL)
        code = message_own_login (directory->cli, directory->client, login);
    if (code != CLI_OK)
        return code;
    request.has_login = login[0] != '\0';
    request.login = bytes_text (login);
    if (directory->home != NULL) {
        request.has_provider = true;
        request.provider = directory->home->id;
        if (is_id && joint_find_part (directory, &request.reservation, &part))
            request.reservation = part;
    }
    if (cli_ask (directory->client, METHOD_NUMBER_MESSAGE_OPEN_BOOKING, &request, NULL, &memory) != MAITRE_OK)
        return cli_failed (directory->cli, maitre_error (directory->client));
    id_format (&((const struct conversation_reply *) memory)->conversation, digits);
    free (memory);
    return CLI_OK;
}

int cli_message_booking (struct cli *cli)
{
    struct directory directory;
    char digits[ID_TEXT_LEN + 1];
    bool bad = false;
    int code;
    cli->provider = cli_take (cli, "--provider", &bad);
    if (cli->provider == NULL)
        cli->provider = getenv ("MAITRE_PROVIDER");
    if (cli->help || bad || cli->argc < 1)
        return message_usage (cli, usage);
    struct maitre *client = cli_client (cli, 16, &code);
    if (client == NULL)
        return code;
    char *word = cli->argv[0];
    directory_open (&directory, cli, client);
    code = open_conversation (&directory, word, digits);
    directory_close (&directory);
    maitre_destroy (&client);
    if (code != CLI_OK)
        return code;
    cli->argv[0] = digits;
    code = cli->argc == 1 || strncmp (cli->argv[1], "--", 2) == 0 ? cli_message_read (cli) : cli_message_send (cli);
    cli->argv[0] = word;
    return code;
}
