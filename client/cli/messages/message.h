/* maitre message: people write to each other. message.c has the commands, message_names.c whom they mean, message_show.c what is printed,
 * message_chat.c the conversation in a terminal, message_line.c the line that is being typed there.
 *
 * Room: client/cli/messages.
 */
#ifndef MAITRE_CLI_MESSAGE_H
#define MAITRE_CLI_MESSAGE_H

#include "client/cli/base/cli.h"
#include "schemas/generated/common.h"
#include "schemas/generated/message.h"

#define MESSAGE_NAME_SIZE 121

/* The verbs. */
int cli_message_chat (struct cli *cli);
int cli_message_send (struct cli *cli);
int cli_message_read (struct cli *cli);
int cli_message_list (struct cli *cli);
int cli_message_booking (struct cli *cli);
int cli_message_group (struct cli *cli);
int cli_message_add (struct cli *cli);
int cli_message_leave (struct cli *cli);

/* Prints how a verb is used, to who asked for it or made a mistake; returns the exit code. */
static inline int message_usage (const struct cli *cli, const char *text)
{
    fputs (text, cli->help ? stdout : stderr);
    return cli->help ? CLI_OK : CLI_USAGE;
}

/* Whether the last call ended so. */
static inline bool message_status_is (struct maitre *client, enum maitre_status status)
{
    return maitre_error (client)->status == status;
}

struct talk_found {
    struct id id;
    char name[MESSAGE_NAME_SIZE]; /* the login, or the group's title */
    struct id person;             /* zero: a group */
};

/* The conversation with that login, of the group with that title, or of these digits. CLI_OK, else an exit code after a complaint. */
int message_find (const struct cli *cli, struct maitre *client, const char *name, struct talk_found *found);

/* Calls back with each of the conversations of the caller or of cli->provider, and its name. */
typedef void message_visit (const struct talk *talk, const char *name, void *user);
int message_each (const struct cli *cli, struct maitre *client, message_visit *visit, void *user);

/* The caller's own login; empty for an API key. Returns the exit code. */
int message_own_login (const struct cli *cli, struct maitre *client, char login[LOGIN_TEXT_LEN_MAX + 1]);

/* Starts one with these people; title may be NULL. */
int message_begin (const struct cli *cli, struct maitre *client, const struct id *id, const char *title,
    struct new_talker *people, size_t count);
/* Makes sure that the one with a person is there. */
int message_start (const struct cli *cli, struct maitre *client, const struct talk_found *found);

/* Writes a message. *number may be NULL. */
int message_write (const struct cli *cli, struct maitre *client, const struct id *id, const char *text);

/* Prints messages as "18:41  ann: good evening", folded to the terminal, and the date before each day's first. *day is of the last one, -1: none. */
void message_print (const struct message *messages, size_t count, int *day);

/* ---- message_line.c: a line that is typed while others write. Without a terminal lines are read as they come. */
struct typed;

struct typed *typed_open (void);
/* Reads what there is, once something is there; then the lines that are whole by now, NULL: no other. */
void typed_fill (struct typed *typed);
const char *typed_next (struct typed *typed);
/* True when nothing more will come. */
bool typed_over (const struct typed *typed);
/* Takes what is typed off the screen, and puts it back. */
void typed_hide (struct typed *typed);
void typed_show (struct typed *typed);
void typed_close (struct typed *typed);

#endif
