/* maitre message chat: what others write appears at once, what is typed is sent line by line.
 *
 * The feed only says that there is something; then what is behind the last message is read. So whatever fails meanwhile, each message is
 * shown once and in order.
 */
#include <maitre_feed.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/connection/connection.h"
#include "client/cli/messages/message.h"
#include "client/cli/output/output.h"

#define PAGE 50

struct chat {
    const struct cli *cli;
    struct maitre *client;
    struct talk_found with;
    struct typed *typed;
    uint64_t last; /* that was shown */
    int day;
    bool news, over;
    int code;
    struct maitre_feed_options options;
};

static void on_event (
    struct maitre_feed *feed, const struct maitre_event *event, const struct maitre_error *error, void *user)
{
    struct chat *chat = user;
    (void) feed;
    chat->news = true;
    if (event == NULL && strcmp (error->reason, "COMPACTED") != 0) {
        typed_hide (chat->typed);
        chat->code = cli_failed (chat->cli, error);
        chat->over = true;
    }
}

/* Reads and shows a page; *more: there is another one. */
static int show_page (struct chat *chat, const struct read_messages_request *request, bool *more)
{
    void *memory;
    *more = false;
    if (cli_ask (chat->client, METHOD_NUMBER_MESSAGE_READ, request, NULL, &memory) != MAITRE_OK)
        return cli_failed (chat->cli, maitre_error (chat->client));
    const struct read_messages_reply *reply = memory;
    if (reply->messages_count > 0) {
        typed_hide (chat->typed);
        message_print (reply->messages, reply->messages_count, &chat->day);
        typed_show (chat->typed);
        fflush (stdout);
        chat->last = reply->messages[reply->messages_count - 1].number;
        *more = chat->last < reply->last;
    }
    if (chat->options.cursor.len == 0) {
        chat->options.cursor.len = reply->cursor.len;
        memcpy (chat->options.cursor.data, reply->cursor.data, reply->cursor.len);
    }
    bool unread = reply->read < chat->last;
    free (memory);
    struct ack_messages_request read = {.conversation = chat->with.id, .read = chat->last};
    if (!unread)
        return CLI_OK;
    if (cli_ask (chat->client, METHOD_NUMBER_MESSAGE_ACK, &read, NULL, &memory) != MAITRE_OK)
        return cli_failed (chat->cli, maitre_error (chat->client));
    free (memory);
    return CLI_OK;
}

static int show_news (struct chat *chat)
{
    int code = CLI_OK;
    chat->news = false;
    for (bool more = true; more && code == CLI_OK;) {
        struct read_messages_request request = {
            .conversation = chat->with.id, .has_after = true, .after = chat->last, .has_limit = true, .limit = PAGE};
        code = show_page (chat, &request, &more);
    }
    return code;
}

/* What is there already, and from where on to listen. */
static int open_chat (struct chat *chat, struct maitre_feed **feed)
{
    struct read_messages_request request = {.conversation = chat->with.id, .has_limit = true, .limit = 20};
    bool more;
    int code = message_start (chat->cli, chat->client, &chat->with);
    if (code == CLI_OK)
        code = show_page (chat, &request, &more);
    if (code != CLI_OK)
        return code;
    if (isatty (STDIN_FILENO) && chat->last == 0)
        printf ("nothing was written yet\n");
    chat->options.about = cli_id_out (&chat->with.id);
    if (maitre_feed_open (chat->client, &chat->options, feed) != MAITRE_OK ||
        maitre_feed_start (*feed, on_event, chat) != MAITRE_OK)
        return cli_failed (chat->cli, maitre_error (chat->client));
    return CLI_OK;
}

/* Lines go out one after the other: the next one once the last has its place. */
static void send_lines (struct chat *chat)
{
    typed_fill (chat->typed);
    for (const char *line; (line = typed_next (chat->typed)) != NULL;) {
        if (line[0] == '\0')
            continue;
        typed_hide (chat->typed);
        if (message_write (chat->cli, chat->client, &chat->with.id, line) != CLI_OK)
            fprintf (stderr, "not sent: %s\n", line);
        chat->news = true;
    }
    chat->over = chat->over || typed_over (chat->typed);
}

static void talk (struct chat *chat)
{
    while (!chat->over && chat->code == CLI_OK) {
        struct pollfd ready[2] = {
            {.fd = STDIN_FILENO, .events = POLLIN}, {.fd = maitre_fd (chat->client), .events = POLLIN}};
        if (poll (ready, 2, -1) < 0)
            continue;
        if (ready[1].revents != 0)
            maitre_process (chat->client, 0);
        if (ready[0].revents != 0 && !chat->over)
            send_lines (chat);
        while (chat->news && chat->code == CLI_OK) /* while it is read, more may come */
            chat->code = show_news (chat);
    }
}

int cli_message_chat (struct cli *cli)
{
    struct chat chat = {.cli = cli, .day = -1};
    struct maitre_feed *feed = NULL;
    if (cli->help || cli->argc != 1)
        return message_usage (cli, "maitre message chat NAME\n\n"
                                   "Opens a conversation in the terminal. New messages appear at once, and each\n"
                                   "line that you type is sent. Ctrl-D exits. NAME is a person's login or a\n"
                                   "group's title.\n\n"
                                   "Example: maitre message chat bob\n");
    maitre_feed_options_init (&chat.options);
    chat.client = cli_client (cli, 0, &chat.code);
    if (chat.client == NULL)
        return chat.code;
    chat.code = message_find (cli, chat.client, cli->argv[0], &chat.with);
    chat.typed = chat.code == CLI_OK ? typed_open () : NULL;
    if (chat.typed != NULL)
        chat.code = open_chat (&chat, &feed);
    if (chat.typed != NULL && chat.code == CLI_OK) {
        typed_show (chat.typed);
        talk (&chat);
    }
    typed_close (chat.typed);
    maitre_feed_close (&feed);
    maitre_destroy (&chat.client);
    return chat.code;
}
