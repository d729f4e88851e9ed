/* Whom a name means: a login, else the title of a group. */
#include "client/cli/connection/connection.h"
#include "client/formats/text.h"
#include "client/cli/messages/message.h"
#include "client/cli/names/directory.h"
#include "client/cli/output/output.h"

#include <stdlib.h>

#include "schemas/generated/auth.h"

static void take_text (struct bytes text, char *out, size_t size)
{
    snprintf (out, size, "%.*s", (int) text.len, (const char *) text.data);
}

/* "The wedding", or the others' logins where a group has no title. */
static void name_talk (const struct talk *talk, char *out, size_t size)
{
    size_t used = 0;
    if (talk->has_title) {
        take_text (talk->title, out, size);
        return;
    }
    snprintf (out, size, "%s", "nobody");
    for (size_t i = 0; i < talk->logins_count && used < size; i++)
        used += (size_t) snprintf (out + used, size - used, "%s%.*s", i > 0 ? ", " : "", (int) talk->logins[i].len,
            (const char *) talk->logins[i].data);
    if (talk->people > talk->logins_count + 1 && used < size)
        snprintf (out + used, size - used, ", ...");
}

int message_each (const struct cli *cli, struct maitre *client, message_visit *visit, void *user)
{
    struct cli_page page = {0};
    struct directory directory;
    directory_open (&directory, cli, client);
    int code = directory_go_home (&directory, false);
    const struct id provider = directory.home != NULL ? directory.home->id : (struct id){{0}};
    directory_close (&directory);
    if (code != CLI_OK)
        return code;
    for (bool more = true; more;) {
        struct list_conversations_request request = {.has_page_size = true,
            .page_size = CLI_PAGE_SIZE,
            .has_provider = !id_is_zero (&provider),
            .provider = provider,
            .has_page_token = page.token.len > 0,
            .page_token = page.token};
        char name[MESSAGE_NAME_SIZE];
        void *memory;
        if (cli_ask (client, METHOD_NUMBER_MESSAGE_LIST, &request, NULL, &memory) != MAITRE_OK)
            return cli_failed (cli, maitre_error (client));
        const struct list_conversations_reply *reply = memory;
        for (size_t i = 0; i < reply->conversations_count; i++) {
            name_talk (&reply->conversations[i], name, sizeof name);
            visit (&reply->conversations[i], name, user);
        }
        more = cli_next_page (&page, reply->has_page_token, reply->page_token);
        free (memory);
    }
    return CLI_OK;
}

struct search {
    const char *name;
    struct talk_found *found;
    size_t count;
};

static void match (const struct talk *talk, const char *name, void *user)
{
    struct search *search = user;
    if (!talk->has_title || !text_same (name, search->name))
        return;
    search->count++;
    search->found->id = talk->conversation;
    snprintf (search->found->name, sizeof search->found->name, "%s", name);
}

int message_find (const struct cli *cli, struct maitre *client, const char *name, struct talk_found *found)
{
    struct find_person_request request = {.login = bytes_text (name)};
    struct search search = {.name = name, .found = found};
    void *memory;
    *found = (struct talk_found){0};
    snprintf (found->name, sizeof found->name, "%s", name);
    if (id_parse (bytes_text (name), &found->id) == STATUS_OK)
        return CLI_OK;
    /* A login first: nobody takes a person's place by calling a group like him. */
    if (strlen (name) <= LOGIN_TEXT_LEN_MAX &&
        cli_ask (client, METHOD_NUMBER_MESSAGE_FIND_PERSON, &request, NULL, &memory) == MAITRE_OK) {
        const struct find_person_reply *person = memory;
        found->id = person->conversation;
        found->person = person->person;
        take_text (person->login, found->name, sizeof found->name);
        free (memory);
        return CLI_OK;
    }
    if (strlen (name) <= LOGIN_TEXT_LEN_MAX && !message_status_is (client, MAITRE_NOT_FOUND) &&
        !message_status_is (client, MAITRE_INVALID_ARGUMENT))
        return cli_failed (cli, maitre_error (client));
    int code = message_each (cli, client, match, &search);
    if (code != CLI_OK || search.count == 1)
        return code;
    if (search.count > 1)
        return cli_complain (CLI_USAGE,
            "you are in %zu groups called %s; name one by its digits: maitre message list --json", search.count, name);
    return cli_complain (
        CLI_NOT_FOUND, "nobody has the login %s, and you are in no group of that name; see maitre message list", name);
}

int message_own_login (const struct cli *cli, struct maitre *client, char login[LOGIN_TEXT_LEN_MAX + 1])
{
    struct who_request who = {0};
    void *memory;
    login[0] = '\0';
    if (cli_ask (client, METHOD_NUMBER_AUTH_WHO_AM_I, &who, NULL, &memory) != MAITRE_OK)
        return cli_failed (cli, maitre_error (client));
    struct get_user_request self = {.user = ((struct who_reply *) memory)->principal};
    bool user = ((struct who_reply *) memory)->kind == PRINCIPAL_KIND_USER;
    free (memory);
    if (!user)
        return CLI_OK;
    if (cli_ask (client, METHOD_NUMBER_AUTH_GET_USER, &self, NULL, &memory) != MAITRE_OK)
        return cli_failed (cli, maitre_error (client));
    take_text (((struct get_user_reply *) memory)->login, login, LOGIN_TEXT_LEN_MAX + 1);
    free (memory);
    return CLI_OK;
}

int message_begin (const struct cli *cli, struct maitre *client, const struct id *id, const char *title,
    struct new_talker *people, size_t count)
{
    char login[LOGIN_TEXT_LEN_MAX + 1];
    void *memory;
    int code = message_own_login (cli, client, login);
    if (code != CLI_OK)
        return code;
    struct start_conversation_request request = {.conversation = *id,
        .people = people,
        .people_count = count,
        .has_title = title != NULL,
        .has_login = login[0] != '\0',
        .login = bytes_text (login)};
    if (title != NULL)
        request.title = bytes_text (title);
    if (cli_ask (client, METHOD_NUMBER_MESSAGE_START, &request, NULL, &memory) != MAITRE_OK)
        return cli_failed (cli, maitre_error (client));
    free (memory);
    return CLI_OK;
}

int message_start (const struct cli *cli, struct maitre *client, const struct talk_found *found)
{
    struct new_talker other = {
        .has_login = true, .login = bytes_text (found->name), .has_person = true, .person = found->person};
    return id_is_zero (&found->person) ? CLI_OK : message_begin (cli, client, &found->id, NULL, &other, 1);
}
