/* Messages and conversations for people. */
#include "client/cli/arguments/arguments.h"
#include "client/cli/connection/connection.h"
#include "client/formats/json_value.h"
#include "client/cli/messages/message.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"

#include <stdlib.h>
#include <time.h>

static void take_text (struct bytes text, char *out, size_t size)
{
    snprintf (out, size, "%.*s", (int) text.len, (const char *) text.data);
}

static void print_text (struct bytes text, size_t indent, size_t columns)
{
    char *copy = strndup ((const char *) text.data, text.len);
    size_t room = columns > indent + 20 ? columns - indent : columns > 0 ? 20 : SIZE_MAX / 2;
    for (char *line = copy, *next = copy; next != NULL; line = next) {
        next = strchr (line, '\n');
        if (next != NULL)
            *next++ = '\0';
        for (const char *at = line;;) {
            text_print_part (stdout, &at, room, false);
            putchar ('\n');
            if (*at == '\0')
                break;
            printf ("%*s", (int) indent, "");
        }
        if (next != NULL)
            printf ("%*s", (int) indent, "");
    }
    free (copy);
}

void message_print (const struct message *messages, size_t count, int *day)
{
    for (size_t i = 0; i < count; i++) {
        const struct message *message = &messages[i];
        time_t at = (time_t) (message->at_ms / 1000);
        struct tm local;
        char when[32], who[MESSAGE_NAME_SIZE] = "a machine";
        localtime_r (&at, &local);
        if (local.tm_yday + 400 * local.tm_year != *day) {
            strftime (when, sizeof when, "%e %b %Y", &local);
            printf ("%s\n", when + (when[0] == ' '));
        }
        *day = local.tm_yday + 400 * local.tm_year;
        if (message->has_business)
            take_text (message->business, who, sizeof who);
        else if (message->has_login)
            take_text (message->login, who, sizeof who);
        strftime (when, sizeof when, "%H:%M", &local);
        printf ("  %s  ", when);
        text_print (stdout, who);
        fputs (": ", stdout);
        print_text (message->text, 11 + text_width (who), text_columns (stdout));
    }
}

/* ---- the inbox */

struct inbox {
    json_t *rows;
    struct row {
        uint64_t changed_ms, unread;
        char name[MESSAGE_NAME_SIZE], latest[200];
    } * shown;
    size_t count;
};

static void add_row (const struct talk *talk, const char *name, void *user)
{
    struct inbox *inbox = user;
    json_array_append_new (inbox->rows, json_value_from (&talk_type, talk));
    struct row *shown = realloc (inbox->shown, (inbox->count + 1) * sizeof *shown);
    if (shown == NULL)
        return;
    inbox->shown = shown;
    struct row *row = &shown[inbox->count++];
    *row = (struct row){.changed_ms = talk->changed_ms, .unread = talk->unread};
    snprintf (row->name, sizeof row->name, "%s%s",
        talk->is_order      ? "order "
        : talk->has_booking ? "booking "
                            : "",
        name);
    if (talk->has_latest)
        take_text (talk->latest.text, row->latest, sizeof row->latest);
}

static int newest_first (const void *a, const void *b)
{
    const struct row *x = a, *y = b;
    return (x->changed_ms < y->changed_ms) - (x->changed_ms > y->changed_ms);
}

static void print_inbox (struct inbox *inbox)
{
    static const char *const titles[] = {"with", "unread", "last", "message"};
    struct grid grid = {.right = {false, true}, .whole = {true, true, true}};
    if (inbox->count > 0)
        qsort (inbox->shown, inbox->count, sizeof *inbox->shown, newest_first);
    show_titles (&grid, titles, 4);
    for (size_t i = 0; i < inbox->count; i++) {
        const struct row *row = &inbox->shown[i];
        time_t at = (time_t) (row->changed_ms / 1000);
        struct tm local;
        char when[32], latest[sizeof row->latest];
        localtime_r (&at, &local);
        strftime (when, sizeof when, "%e %b %H:%M", &local);
        snprintf (latest, sizeof latest, "%s", row->latest);
        for (char *c = latest; (c = strchr (c, '\n')) != NULL;)
            *c = ' ';
        grid_add (&grid, row->name);
        if (row->unread > 0)
            grid_addf (&grid, "%lu", (unsigned long) row->unread);
        else
            grid_add (&grid, NULL);
        grid_add (&grid, when);
        grid_add (&grid, latest);
    }
    show_table (&grid, NULL, "conversations; begin one with maitre message chat LOGIN");
}

int cli_message_list (struct cli *cli)
{
    struct inbox inbox = {0};
    int code;
    bool bad = false;
    cli->provider = cli_take (cli, "--provider", &bad);
    if (cli->help || bad || cli->argc != 0)
        return message_usage (cli, "maitre message list [--provider NAME]\n\n"
                                   "Lists your conversations, newest first, with the number of unread messages.\n"
                                   "With --provider, it lists those of that business.\n");
    struct maitre *client = cli_client (cli, 0, &code);
    if (client == NULL)
        return code;
    inbox.rows = json_array ();
    code = message_each (cli, client, add_row, &inbox);
    if (code == CLI_OK && cli->json)
        cli_print_json (json_pack ("{s:O}", "conversations", inbox.rows));
    else if (code == CLI_OK)
        print_inbox (&inbox);
    json_decref (inbox.rows);
    free (inbox.shown);
    maitre_destroy (&client);
    return code;
}
