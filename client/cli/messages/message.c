/* maitre message: what is done in one go. */
#include "client/cli/messages/message.h"

#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/connection/connection.h"
#include "client/formats/json_value.h"
#include "client/cli/output/output.h"

static int failed (const struct cli *cli, struct maitre *client)
{
    return cli_failed (cli, maitre_error (client));
}

int message_write (const struct cli *cli, struct maitre *client, const struct id *id, const char *text)
{
    struct send_message_request request = {.conversation = *id, .text = bytes_text (text)};
    struct maitre_call_options options;
    void *memory;
    if (request.text.len > MESSAGE_TEXT_LEN_MAX)
        return cli_complain (CLI_USAGE, "a message has at most %d bytes; write it in parts", MESSAGE_TEXT_LEN_MAX);
    maitre_call_options_init (&options);
    options.request_id = cli->request_id;
    if (cli_ask (client, METHOD_NUMBER_MESSAGE_SEND, &request, cli->has_request_id ? &options : NULL, &memory) !=
        MAITRE_OK)
        return failed (cli, client);
    if (cli->json)
        cli_print_json (json_value_from (&send_message_reply_type, memory));
    free (memory);
    return CLI_OK;
}

int cli_message_send (struct cli *cli)
{
    struct talk_found found;
    char text[MESSAGE_TEXT_LEN_MAX + 2] = "";
    size_t used = 0;
    int code;
    if (cli->help || cli->argc < 2)
        return message_usage (cli, "maitre message send NAME TEXT...\n\n"
                                   "Sends a message. NAME is a person's login or a group's title.\n\n"
                                   "Example: maitre message send bob 'The hall is open from six.'\n");
    for (int i = 1; i < cli->argc && used < sizeof text; i++)
        used += (size_t) snprintf (text + used, sizeof text - used, "%s%s", i > 1 ? " " : "", cli->argv[i]);
    struct maitre *client = cli_client (cli, 0, &code);
    if (client == NULL)
        return code;
    code = message_find (cli, client, cli->argv[0], &found);
    if (code == CLI_OK)
        code = message_start (cli, client, &found);
    if (code == CLI_OK)
        code = message_write (cli, client, &found.id, text);
    maitre_destroy (&client);
    return code;
}

int cli_message_read (struct cli *cli)
{
    struct talk_found found;
    bool bad = false;
    int code, day = -1;
    uint64_t limit = cli_take_number (cli, "--limit", 20, 1, 200, &bad);
    if (cli->help || bad || cli->argc != 1)
        return message_usage (cli, "maitre message read NAME [--limit 20]\n\n"
                                   "Prints the newest messages, and marks them as read.\n\n"
                                   "  --limit N  how many messages to print (default: 20)\n\n"
                                   "Example: maitre message read bob\n");
    struct maitre *client = cli_client (cli, 0, &code);
    if (client == NULL)
        return code;
    code = message_find (cli, client, cli->argv[0], &found);
    struct read_messages_request request = {.conversation = found.id, .has_limit = true, .limit = limit};
    void *memory = NULL;
    if (code == CLI_OK && cli_ask (client, METHOD_NUMBER_MESSAGE_READ, &request, NULL, &memory) != MAITRE_OK) {
        bool unwritten = !id_is_zero (&found.person) && message_status_is (client, MAITRE_NOT_FOUND);
        code = unwritten ? cli_complain (CLI_NOT_FOUND, "you and %s have not written to each other", found.name)
                         : failed (cli, client);
    }
    if (code == CLI_OK) {
        const struct read_messages_reply *reply = memory;
        struct ack_messages_request read = {.conversation = found.id, .read = reply->last};
        void *ignored = NULL;
        if (cli->json)
            cli_print_json (json_value_from (&read_messages_reply_type, reply));
        else if (reply->messages_count == 0)
            puts ("no messages");
        else
            message_print (reply->messages, reply->messages_count, &day);
        if (reply->read < reply->last &&
            cli_ask (client, METHOD_NUMBER_MESSAGE_ACK, &read, NULL, &ignored) != MAITRE_OK)
            code = failed (cli, client);
        free (ignored);
    }
    free (memory);
    maitre_destroy (&client);
    return code;
}

/* ---- groups */

#define PEOPLE_MAX START_CONVERSATION_REQUEST_PEOPLE_COUNT_MAX

/* Who has these logins: each must be there. */
static int find_people (
    const struct cli *cli, struct maitre *client, char *const logins[], size_t count, struct new_talker *people)
{
    for (size_t i = 0; i < count; i++) {
        struct find_person_request request = {.login = bytes_text (logins[i])};
        void *memory;
        if (request.login.len > LOGIN_TEXT_LEN_MAX)
            return cli_complain (CLI_USAGE, "%s is longer than a login may be", logins[i]);
        if (cli_ask (client, METHOD_NUMBER_MESSAGE_FIND_PERSON, &request, NULL, &memory) != MAITRE_OK)
            return message_status_is (client, MAITRE_NOT_FOUND)
                       ? cli_complain (CLI_NOT_FOUND, "nobody has the login %s; check how it is spelled", logins[i])
                       : failed (cli, client);
        people[i] = (struct new_talker){.has_login = true,
            .login = request.login,
            .has_person = true,
            .person = ((struct find_person_reply *) memory)->person};
        free (memory);
    }
    return CLI_OK;
}

int cli_message_group (struct cli *cli)
{
    struct new_talker people[PEOPLE_MAX];
    int code;
    if (cli->help || cli->argc < 2 || cli->argc - 1 > PEOPLE_MAX)
        return message_usage (cli, "maitre message group TITLE LOGIN...\n\n"
                                   "Creates a group. To write to it, use its title as the name.\n\n"
                                   "Example: maitre message group 'The wedding' bob carol\n");
    struct maitre *client = cli_client (cli, 0, &code);
    if (client == NULL)
        return code;
    struct maitre_id made = maitre_id_beside (client, NULL);
    struct id id = cli_id_in (&made);
    code = find_people (cli, client, cli->argv + 1, (size_t) cli->argc - 1, people);
    if (code == CLI_OK)
        code = message_begin (cli, client, &id, cli->argv[0], people, (size_t) cli->argc - 1);
    if (code == CLI_OK && cli->json) {
        char digits[ID_TEXT_LEN + 1];
        id_format (&id, digits);
        cli_print_json (json_pack ("{s:s}", "conversation", digits));
    } else if (code == CLI_OK) {
        printf ("started; write with: maitre message chat '%s'\n", cli->argv[0]);
    }
    maitre_destroy (&client);
    return code;
}

int cli_message_add (struct cli *cli)
{
    struct new_talker people[PEOPLE_MAX];
    struct talk_found found;
    int code;
    if (cli->help || cli->argc < 2 || cli->argc - 1 > PEOPLE_MAX)
        return message_usage (cli, "maitre message add TITLE LOGIN...\n\n"
                                   "Adds people to a group. They can read only messages sent after they join.\n");
    struct maitre *client = cli_client (cli, 0, &code);
    if (client == NULL)
        return code;
    code = message_find (cli, client, cli->argv[0], &found);
    if (code == CLI_OK)
        code = find_people (cli, client, cli->argv + 1, (size_t) cli->argc - 1, people);
    if (code == CLI_OK) {
        struct add_people_request request = {
            .conversation = found.id, .people = people, .people_count = (size_t) cli->argc - 1};
        void *memory;
        if (cli_ask (client, METHOD_NUMBER_MESSAGE_ADD_PEOPLE, &request, NULL, &memory) != MAITRE_OK)
            code = failed (cli, client);
        free (memory);
    }
    maitre_destroy (&client);
    return code;
}

int cli_message_leave (struct cli *cli)
{
    struct talk_found found;
    int code;
    if (cli->help || cli->argc != 1)
        return message_usage (cli, "maitre message leave NAME\n\n"
                                   "Leaves a conversation. If NAME is a person, they cannot write to you until\n"
                                   "you write to them again.\n");
    struct maitre *client = cli_client (cli, 0, &code);
    if (client == NULL)
        return code;
    code = message_find (cli, client, cli->argv[0], &found);
    if (code == CLI_OK) {
        struct leave_conversation_request request = {.conversation = found.id};
        void *memory;
        if (cli_ask (client, METHOD_NUMBER_MESSAGE_LEAVE, &request, NULL, &memory) != MAITRE_OK)
            code = failed (cli, client);
        free (memory);
    }
    maitre_destroy (&client);
    return code;
}
