/* maitre sandbox VERB: what a test asks of the sandbox that it runs in. */
#include <errno.h>
#include <maitre_sandbox.h>
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/names/directory.h"
#include "client/cli/output/output.h"
#include "client/cli/sandbox/sandbox.h"

#define ROOMS_DEFAULT 10

static const char help[] = "maitre sandbox [OPTION ...] -- COMMAND [ARGUMENT ...]\n"
                           "maitre sandbox VERB ...\n\n"
                           "The first form starts a temporary cluster, runs COMMAND with MAITRE_CLUSTER and\n"
                           "MAITRE_TOKEN set for it, removes the cluster, and exits with COMMAND's exit\n"
                           "code. COMMAND uses the second form to control that cluster.\n\n"
                           "Options\n"
                           "  --gateway            also run the HTTP API, at $MAITRE_URL\n"
                           "  --worker             also run a worker; its mails are files in $MAITRE_MAIL\n"
                           "  --worker-option ARG  pass ARG to the worker; may be repeated\n"
                           "  --shift-clock        let COMMAND's own time of day follow the sandbox's\n"
                           "  --nodes N            the number of nodes, 1 to 7 (default: 3)\n"
                           "  --shards N           the number of shards, 1 to 64 (default: 4)\n\n"
                           "Verbs\n"
                           "  add-hotel NAME       create a hotel with the offer Double, and print the ids\n"
                           "  advance TIME         move the clock forward, such as by 90s, 15m, 2h or 7d\n"
                           "  settle               wait until everything that is due has happened\n"
                           "  lose-answer          process the next write, but lose its answer\n"
                           "  delay TIME           delay calls, such as by 300ms or 2s\n"
                           "  refuse               refuse calls with UNAVAILABLE\n"
                           "  kill-leader [NAME]   kill the node that leads the shard of a provider, an\n"
                           "                       offer or an id (default: of the most recent write)\n"
                           "  restart              start the killed nodes again\n"
                           "  heal                 end all faults, and restart the killed nodes\n"
                           "  status               print the time, and how many calls faults have affected\n\n"
                           "Options of verbs\n"
                           "  --rooms N            how many rooms add-hotel creates (default: 10)\n"
                           "  --method METHOD      affect only this method, such as reserve.Create\n"
                           "  --calls N            delay or refuse only the next N calls (default: all,\n"
                           "                       until heal)\n"
                           "  --busy               refuse with RESOURCE_EXHAUSTED instead\n\n"
                           "Example: maitre sandbox --gateway -- pytest\n";

enum option { OPTION_ROOMS = 1, OPTION_METHOD = 2, OPTION_CALLS = 4, OPTION_BUSY = 8 };

struct invocation {
    struct cli *cli;
    struct maitre_sandbox *sandbox;
    const char *argument, *method; /* or NULL */
    uint32_t rooms, calls;
    bool busy;
    json_t *result; /* what is printed */
};

static int exit_code (const struct invocation *self, enum maitre_status status)
{
    return status == MAITRE_OK ? CLI_OK : cli_failed (self->cli, maitre_sandbox_error (self->sandbox));
}

static bool read_duration (const char *text, uint64_t *ms)
{
    static const struct {
        const char *name;
        uint64_t ms;
    } units[] = {{"ms", 1}, {"s", 1000}, {"m", 60000}, {"h", 3600000}, {"d", 86400000}};
    char *unit;
    errno = 0;
    unsigned long long count = strtoull (text, &unit, 10);
    for (size_t i = 0; i < sizeof units / sizeof *units && errno == 0 && text[0] >= '0' && text[0] <= '9'; i++) {
        if (strcmp (unit, units[i].name) == 0) {
            *ms = count <= UINT64_MAX / units[i].ms ? count * units[i].ms : UINT64_MAX;
            return true;
        }
    }
    cli_complain (CLI_USAGE, "write a time as 300ms, 90s, 15m, 2h or 7d, not as %s", text);
    return false;
}

static void add_id (struct invocation *self, const char *key, const struct maitre_id *id)
{
    char text[MAITRE_ID_TEXT_SIZE];
    maitre_id_format (id, text);
    json_object_set_new (self->result, key, json_string (text));
}

static void add_time (struct invocation *self)
{
    char text[32];
    struct tm parts;
    time_t now = (time_t) (maitre_now_ms (maitre_sandbox_client (self->sandbox)) / 1000);
    strftime (text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", gmtime_r (&now, &parts));
    json_object_set_new (self->result, "now", json_string (text));
}

static int add_hotel (struct invocation *self)
{
    struct maitre_sandbox_hotel hotel;
    char date[MAITRE_TEXT_SIZE];
    enum maitre_status status = maitre_sandbox_add_hotel (self->sandbox, self->argument, self->rooms, &hotel);
    if (status == MAITRE_OK) {
        add_id (self, "provider", &hotel.provider);
        add_id (self, "offer", &hotel.offer);
        json_object_set_new (
            self->result, "tonight", json_string (maitre_bucket_format (MAITRE_BUCKET_NIGHT, hotel.tonight, date)));
    }
    return exit_code (self, status);
}

static int advance (struct invocation *self)
{
    uint64_t by_ms = 0;
    if (!read_duration (self->argument, &by_ms))
        return CLI_USAGE;
    enum maitre_status status = maitre_sandbox_advance (self->sandbox, by_ms);
    add_time (self);
    return exit_code (self, status);
}

static int settle (struct invocation *self)
{
    return exit_code (self, maitre_sandbox_settle (self->sandbox));
}

static int lose_answer (struct invocation *self)
{
    return exit_code (self, maitre_sandbox_lose_answer (self->sandbox, self->method));
}

static int delay (struct invocation *self)
{
    uint64_t ms = 0;
    if (!read_duration (self->argument, &ms))
        return CLI_USAGE;
    return exit_code (self,
        maitre_sandbox_delay (self->sandbox, self->method, self->calls, ms < UINT32_MAX ? (uint32_t) ms : UINT32_MAX));
}

static int refuse (struct invocation *self)
{
    enum maitre_status status = self->busy ? MAITRE_RESOURCE_EXHAUSTED : MAITRE_UNAVAILABLE;
    return exit_code (self, maitre_sandbox_refuse (self->sandbox, self->method, self->calls, status));
}

static int find_id (struct invocation *self, struct maitre_id *id)
{
    struct directory directory;
    const struct known *found = NULL;
    if (maitre_id_parse (self->argument, id) == MAITRE_OK)
        return CLI_OK;
    directory_open (&directory, self->cli, maitre_sandbox_client (self->sandbox));
    int code = directory_find (&directory, DIRECTORY_ANY, self->argument, &found);
    if (code == CLI_OK)
        *id = cli_id_out (&found->id);
    directory_close (&directory);
    return code;
}

static int kill_leader (struct invocation *self)
{
    struct maitre_id about;
    uint32_t node = 0;
    int code = self->argument != NULL ? find_id (self, &about) : CLI_OK;
    if (code != CLI_OK)
        return code;
    enum maitre_status status =
        maitre_sandbox_kill_leader (self->sandbox, self->argument != NULL ? &about : NULL, &node);
    json_object_set_new (self->result, "killed_node", json_integer (node));
    return exit_code (self, status);
}

static int restart (struct invocation *self)
{
    return exit_code (self, maitre_sandbox_restart (self->sandbox));
}

static int heal (struct invocation *self)
{
    return exit_code (self, maitre_sandbox_heal (self->sandbox));
}

static int show_status (struct invocation *self)
{
    uint64_t calls = 0;
    enum maitre_status status = maitre_sandbox_affected (self->sandbox, &calls);
    add_time (self);
    json_object_set_new (self->result, "affected_calls", json_integer ((json_int_t) calls));
    return exit_code (self, status);
}

static const struct verb {
    const char *name;
    int arguments_min, arguments_max;
    unsigned options;
    int (*run) (struct invocation *self);
} verbs[] = {
    {"add-hotel", 1, 1, OPTION_ROOMS, add_hotel},
    {"advance", 1, 1, 0, advance},
    {"settle", 0, 0, 0, settle},
    {"lose-answer", 0, 0, OPTION_METHOD, lose_answer},
    {"delay", 1, 1, OPTION_METHOD | OPTION_CALLS, delay},
    {"refuse", 0, 0, OPTION_METHOD | OPTION_CALLS | OPTION_BUSY, refuse},
    {"kill-leader", 0, 1, 0, kill_leader},
    {"restart", 0, 0, 0, restart},
    {"heal", 0, 0, 0, heal},
    {"status", 0, 0, 0, show_status},
};

static int take_arguments (const struct verb *verb, struct invocation *self)
{
    struct cli *cli = self->cli;
    bool bad = false;
    if ((verb->options & OPTION_ROOMS) != 0)
        self->rooms = (uint32_t) cli_take_number (cli, "--rooms", ROOMS_DEFAULT, 1, UINT32_MAX, &bad);
    if ((verb->options & OPTION_METHOD) != 0)
        self->method = cli_take (cli, "--method", &bad);
    if ((verb->options & OPTION_CALLS) != 0)
        self->calls = (uint32_t) cli_take_number (cli, "--calls", 0, 1, UINT32_MAX, &bad);
    self->busy = (verb->options & OPTION_BUSY) != 0 && cli_take_flag (cli, "--busy");
    if (bad)
        return CLI_USAGE;
    for (int i = 1; i < cli->argc; i++)
        if (i > verb->arguments_max || strncmp (cli->argv[i], "--", 2) == 0)
            return cli_complain (
                CLI_USAGE, "sandbox %s does not take %s; see maitre help sandbox", verb->name, cli->argv[i]);
    if (cli->argc - 1 < verb->arguments_min)
        return cli_complain (CLI_USAGE, "sandbox %s needs an argument; see maitre help sandbox", verb->name);
    self->argument = cli->argc > 1 ? cli->argv[1] : NULL;
    return CLI_OK;
}

static void print_lines (json_t *result)
{
    const char *key;
    json_t *value;
    json_object_foreach (result, key, value)
    {
        if (json_is_string (value))
            printf ("%-15s %s\n", key, json_string_value (value));
        else
            printf ("%-15s %" JSON_INTEGER_FORMAT "\n", key, json_integer_value (value));
    }
}

static int run_verb (struct cli *cli, const struct verb *verb)
{
    struct invocation self = {.cli = cli};
    int code = take_arguments (verb, &self);
    if (code != CLI_OK)
        return code;
    if (maitre_sandbox_attach (NULL, &self.sandbox, NULL) != MAITRE_OK)
        return cli_failed (cli, maitre_sandbox_error (NULL));
    self.result = json_object ();
    code = verb->run (&self);
    if (code == CLI_OK && cli->json)
        cli_print_json (json_incref (self.result));
    else if (code == CLI_OK)
        print_lines (self.result);
    json_decref (self.result);
    maitre_sandbox_stop (&self.sandbox);
    return code;
}

int cli_sandbox (struct cli *cli)
{
    if (cli->help || cli->argc == 0) {
        fputs (help, cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    if (cli->cluster_file != NULL || cli->endpoints != NULL)
        return cli_complain (CLI_USAGE, "sandbox works only on its own cluster; leave out --cluster and --endpoints");
    for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
        if (strcmp (cli->argv[0], verbs[i].name) == 0)
            return run_verb (cli, &verbs[i]);
    return sandbox_run (cli);
}
