#include "client/cli/tasks/show_tasks.h"

#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "client/formats/text.h"
#include "client/cli/names/show.h"
#include "client/cli/names/show_link.h"
#include "schemas/generated/work.h"

#define TEXT_COLUMNS 78 /* behind the indentation */

static void print_indented (const char *text)
{
    while (*text != '\0') {
        fputs ("  ", stdout);
        text_print_part (stdout, &text, TEXT_COLUMNS, false);
        putchar ('\n');
    }
}

void show_tasks_field (const char *label, struct bytes value)
{
    struct text_pieces pieces;
    if (value.len == 0)
        return;
    fprintf (text_begin (&pieces), "%s: %.*s", label, (int) value.len, (const char *) value.data);
    char *line = text_end (&pieces);
    print_indented (line);
    free (line);
}

static void print_id (const struct id *id)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (id, digits);
    printf ("  id: %s\n", digits);
}

static void print_end (const json_t *reply, const char *what)
{
    if (json_array_size (json_object_get (reply, what)) == 0)
        printf ("no %s\n", what);
    if (json_string_length (json_object_get (reply, "page_token")) > 0)
        puts ("the list goes on: add --all");
}

/* ---- tasks */

static void print_reservation (struct directory *directory, const struct reservation *reservation)
{
    struct text_pieces pieces;
    show_reservation (text_begin (&pieces), directory, reservation);
    char *line = text_end (&pieces);
    print_indented (line);
    free (line);
}

/* Most tasks are about a reservation. The others show the id of their subject. */
static void print_subject (struct directory *directory, const struct task *task)
{
    struct reserve_get_request request = {.reservation = task->about};
    char digits[ID_TEXT_LEN + 1];
    void *memory = NULL;
    if (cli_ask (directory->client, METHOD_NUMBER_RESERVE_GET, &request, NULL, &memory) != MAITRE_OK) {
        id_format (&task->about, digits);
        show_tasks_field ("about", bytes_text (digits));
        return;
    }
    const struct reservation *reservation = &((const struct reserve_get_reply *) memory)->reservation;
    print_reservation (directory, reservation);
    if (task->kind == TASK_KIND_MAIL)
        show_tasks_field ("guest's address", reservation->contact.email);
    free (memory);
}

static void print_task (struct directory *directory, const struct task *task)
{
    char when[DATE_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
    printf ("%s, ", codec_enum_name (&task_kind_enum, task->kind));
    if (task->dead)
        fputs ("abandoned", stdout);
    else
        printf ("due %s", show_time (directory, &task->provider, task->due_ms, when));
    printf (", failed attempts: %llu\n", (unsigned long long) task->attempts);
    show_tasks_field ("provider", bytes_text (directory_name (directory, &task->provider, digits)));
    print_subject (directory, task);
    if (task->has_hook) {
        id_format (&task->hook, digits);
        show_tasks_field ("webhook", bytes_text (digits));
    }
    show_tasks_field ("error", task->error);
    print_id (&task->task);
}

static void show_list (struct directory *directory, const json_t *reply)
{
    const json_t *rows = json_object_get (reply, "tasks");
    for (size_t i = 0; i < json_array_size (rows); i++) {
        struct task *task = show_struct (&task_type, json_array_get (rows, i));
        if (task != NULL)
            print_task (directory, task);
        free (task);
    }
    print_end (reply, "tasks");
}

/* ---- webhooks */

/* Only the worker knows whether a URL may be called and answers, and it reports that in the tasks. */
static void print_failures (struct directory *directory, const struct hook *hook, bool dead)
{
    struct work_list_request request = {.has_provider = true,
        .provider = hook->provider,
        .has_dead = true,
        .dead = dead,
        .has_page_size = true,
        .page_size = PAGE_SIZE_MAX};
    void *memory = NULL;
    if (cli_ask (directory->client, METHOD_NUMBER_WORK_LIST, &request, NULL, &memory) != MAITRE_OK)
        return;
    const struct work_list_reply *list = memory;
    struct bytes error = {0};
    size_t count = 0;
    char label[80];
    for (size_t i = 0; i < list->tasks_count; i++) {
        if (!id_equal (&list->tasks[i].hook, &hook->hook))
            continue;
        count++;
        error = list->tasks[i].error.len > 0 ? list->tasks[i].error : error;
    }
    snprintf (label, sizeof label, "%s events (%zu%s)", dead ? "abandoned" : "waiting", count,
        list->has_page_token ? " or more" : "");
    show_tasks_field (label, error);
    free (memory);
}

static void print_stopped (const struct link_maker *maker)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (&maker->who, digits);
    if (maker->right != LINK_RIGHT_OPERATOR_KEY)
        puts ("  stopped: its maker has lost access; take it over: maitre hook put --hook ID");
    else
        printf ("  stopped: its API key was revoked or has expired; hand it over:\n"
                "  maitre auth api-key revoke %s --hand-over-to KEY\n",
            digits);
}

static void print_hook (struct directory *directory, const struct hook *hook)
{
    char text[HOOK_URL_LEN_MAX + 1], when[DATE_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
    snprintf (text, sizeof text, "%.*s", (int) hook->url.len, (const char *) hook->url.data);
    text_print_line (stdout, text);
    show_tasks_field ("provider", bytes_text (directory_name (directory, &hook->provider, digits)));
    fputs (hook->kinds_count > 0 ? "  kinds: " : "  kinds: all", stdout);
    for (size_t i = 0; i < hook->kinds_count; i++)
        printf ("%s%s", i > 0 ? "," : "", codec_enum_name (&feed_kind_enum, hook->kinds[i]));
    putchar ('\n');
    if (hook->has_disabled_ms)
        printf ("  disabled since %s, because it answered 410\n",
            show_time (directory, &hook->provider, hook->disabled_ms, when));
    print_failures (directory, hook, false);
    print_failures (directory, hook, true);
    show_tasks_field (
        "maker", bytes_text (hook->has_maker ? show_link_maker (directory, &hook->provider, &hook->maker.who, text)
                                             : "unknown, so it works until it is removed"));
    if (hook->has_maker && show_link_has_stopped (directory, &hook->hook))
        print_stopped (&hook->maker);
    show_tasks_field ("secret", hook->secret);
    show_tasks_field ("former secret", hook->former_secret);
    print_id (&hook->hook);
}

static void show_hook (struct directory *directory, const json_t *object)
{
    struct hook *hook = show_struct (&hook_type, object);
    if (hook != NULL)
        print_hook (directory, hook);
    free (hook);
}

bool show_tasks (struct directory *directory, const struct method *method, const json_t *reply)
{
    const json_t *hooks = json_object_get (reply, "hooks");
    switch (method->number) {
    case METHOD_NUMBER_WORK_LIST:
        show_list (directory, reply);
        return true;
    case METHOD_NUMBER_HOOK_LIST:
        for (size_t i = 0; i < json_array_size (hooks); i++)
            show_hook (directory, json_array_get (hooks, i));
        print_end (reply, "hooks");
        return true;
    case METHOD_NUMBER_HOOK_PUT:
        show_hook (directory, json_object_get (reply, "hook"));
        puts ("Events are sent only if your operator has allowed this host. After the first\n"
              "event, maitre hook list shows any problem.");
        return true;
    default:
        return false;
    }
}
