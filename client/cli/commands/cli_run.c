/* From words to a request, from an answer to words.
 */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

#include "client/cli/accounting/accounting.h"
#include "client/cli/arguments/arguments.h"
#include "client/cli/calendars/calendars.h"
#include "client/cli/cluster/cluster_health.h"
#include "client/cli/cluster/cluster_stalled.h"
#include "client/cli/commands/cli_positions.h"
#include "client/cli/commands/cli_verbs.h"
#include "client/cli/commands/show_reply.h"
#include "client/cli/connection/connection.h"
#include "client/cli/requests/guest.h"
#include "schemas/formats/money.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/payments/payments.h"
#include "client/cli/requests/booking_find.h"
#include "client/cli/requests/cli_json.h"
#include "client/cli/requests/currency_check.h"
#include "client/cli/requests/joint.h"
#include "client/cli/requests/order_words.h"
#include "client/cli/requests/resolve.h"
#include "client/cli/requests/payer_question.h"
#include "client/cli/requests/zone_question.h"
#include "client/cli/schedules/schedules.h"
#include "client/cli/tasks/show_revocation.h"
#include "client/cli/units/units.h"
#include "schemas/formats/text_file.h"

static void set_id (json_t *request, const char *field, struct maitre_id id)
{
    char text[MAITRE_ID_TEXT_SIZE];
    maitre_id_format (&id, text);
    json_object_set_new (request, field, json_string (text));
}

/* The id at "provider" or "items.offer". */
static bool find_id (json_t *request, const char *path, struct maitre_id *id)
{
    char name[64];
    size_t len = strcspn (path, ".");
    snprintf (name, sizeof name, "%.*s", (int) len, path);
    json_t *value = json_object_get (request, name);
    if (path[len] == '.')
        value = json_object_get (json_is_array (value) ? json_array_get (value, 0) : value, path + len + 1);
    return json_is_string (value) && maitre_id_parse (json_string_value (value), id) == MAITRE_OK;
}

/* Adds the id that the verb makes, unless it is given or its parent is not. */
static void make_id (json_t *request, const char *make, const struct seed *seed)
{
    char field[64];
    size_t len = strcspn (make, "<");
    snprintf (field, sizeof field, "%.*s", (int) len, make);
    if (json_object_get (request, field) != NULL)
        return;
    uint64_t time_ms = id_time_ms (&seed->base);
    struct maitre_id parent;
    if (strcmp (field, "provider") == 0)
        set_id (request, field,
            maitre_id_derive_provider (time_ms, json_string_value (json_object_get (request, "group")), seed->name));
    else if (make[len + 1] == '\0')
        set_id (request, field, maitre_id_derive (time_ms, NULL, seed->name));
    else if (find_id (request, make + len + 1, &parent))
        set_id (request, field, maitre_id_derive (time_ms, &parent, seed->name));
}

/* What a health question answers, or that a list is incomplete, decides the exit code too. */
static int verdict (const struct method *method, const json_t *reply)
{
    if (method->number == METHOD_NUMBER_CLUSTER_STATUS)
        return json_is_true (json_object_get (reply, "healthy")) ? CLI_OK : CLI_FAILED;
    if (method->number == METHOD_NUMBER_HEALTH_CHECK) {
        const char *status = json_string_value (json_object_get (reply, "status"));
        return status != NULL && strcmp (status, "serving") == 0 ? CLI_OK : CLI_FAILED;
    }
    if (json_object_get (reply, "missing_shards") != NULL)
        return cli_complain (CLI_UNAVAILABLE,
            "this list is incomplete, because some businesses are unavailable; see maitre cluster status");
    return CLI_OK;
}

static int show (
    struct directory *directory, const struct method *method, const json_t *request, const struct cli_answer *answer)
{
    json_t *object = answer->object;
    bool write = method->class == METHOD_WRITE || method->class == METHOD_SYSTEM_WRITE;
    if (method->number == METHOD_NUMBER_CLUSTER_STATUS && directory->cli->node == 0)
        cluster_stalled_collect (directory->client, object);
    int code = method->number == METHOD_NUMBER_AUTH_REVOKE_API_KEY ? revocation_verdict (request, object)
                                                                   : verdict (method, object);
    if (write)
        set_id (object, "request_id", answer->request_id);
    if (answer->replayed)
        json_object_set_new (object, "replayed", json_true ());
    if (directory->cli->json) {
        cli_print_json (object);
        return code;
    }
    if (directory->cli->csv) {
        int shown = show_csv (directory, method, request, object);
        code = shown == CLI_OK && method->class == METHOD_FANOUT ? code : shown;
        json_decref (object);
        return code;
    }
    if (!show_reply (directory, method, request, object))
        cli_print_people (object);
    const char *token = json_string_value (json_object_get (object, "access_token"));
    if (token != NULL)
        printf ("\nto use it: export MAITRE_TOKEN=%s\n", token);
    json_decref (object);
    return code;
}

/* Turns what was typed after a verb into the method's request. Returns the exit code. */
static int complete_request (
    struct directory *directory, const struct method *method, json_t *request, const struct verb *verb)
{
    int code = units_fill_request (directory, method, request);
    if (code == CLI_OK)
        code = calendars_fill_request (directory, method, request);
    if (code == CLI_OK)
        code = resolve_request (directory, method->request, request, verb->make);
    if (code == CLI_OK && (method->number == METHOD_NUMBER_PAY_REFUND || method->number == METHOD_NUMBER_ORDER_STRIKE))
        code = order_words_resolve_line (directory, request);
    if (method->request == &series_change_request_type && json_object_get (request, "item") != NULL &&
        json_object_get (request, "only_changes") == NULL) {
        directory->newer_field = "only_changes";
        json_object_set_new (request, directory->newer_field, json_true ());
    }
    directory->finds_part = verb->make == NULL && method->number != METHOD_NUMBER_RESERVE_REINSTATE;
    return code == CLI_OK ? joint_prepare (directory, method, request) : code;
}

static int call_verb (struct directory *directory, const struct method *method, json_t *request,
    const struct seed *seed, struct cli_answer *answer)
{
    if (payer_question_applies (directory->cli, method, request))
        return payer_question_call (directory, method, request, seed, answer);
    if (zone_question_applies (directory->cli, method, request))
        return zone_question_call (directory, method, request, seed, answer);
    if (method->reply == &series_reply_type && json_object_get (request, "skip") != NULL)
        return series_skip_call (directory, method, request, seed, answer);
    return cli_call_json (directory, method, request, seed, directory->cli->all, answer);
}

int cli_invoke (struct cli *cli, const struct method *method, json_t *request, const struct verb *verb)
{
    int code = CLI_OK;
    if (method->number == METHOD_NUMBER_CLUSTER_INJECT_FAULT && cli->node == 0) /* only that node itself takes it */
        cli->node = (uint32_t) json_integer_value (json_object_get (request, "node"));
    struct maitre *client = cli_client (cli, 16, &code);
    if (client != NULL) {
        struct directory directory;
        struct cli_answer answer = {0};
        directory_open (&directory, cli, client);
        directory.archived_first = method->number == METHOD_NUMBER_CATALOG_RESTORE_OFFER;
        directory.uncaptured_first = method->number == METHOD_NUMBER_PAY_CANCEL;
        struct seed seed = cli_seed (cli, client);
        if (verb != NULL)
            code = complete_request (&directory, method, request, verb);
        if (code == CLI_OK)
            code = currency_check (&directory, method, request);
        if (verb != NULL && method->number == METHOD_NUMBER_CLUSTER_STATUS)
            cluster_health_add_time (request);
        if (code == CLI_OK && cli->guest != NULL)
            code = guest_add (request, cli->guest, &seed);
        bool paid = code == CLI_OK && verb != NULL && method->number == METHOD_NUMBER_PAY_CREATE &&
                    payment_each (&directory, request, &code);
        if (code == CLI_OK && !paid && verb != NULL && verb->make != NULL)
            make_id (request, verb->make, &seed);
        if (code == CLI_OK && !paid)
            code = verb != NULL ? call_verb (&directory, method, request, &seed, &answer)
                                : cli_call_json (&directory, method, request, &seed, cli->all, &answer);
        if (code == CLI_OK && verb != NULL && method->number == METHOD_NUMBER_PAY_RECEIPTS)
            code = joint_add_receipts (&directory, request, answer.object);
        if (code == CLI_OK && verb != NULL && method->number == METHOD_NUMBER_PAY_CREATE)
            payment_warn_of_payers (&directory, request);
        if (code == CLI_OK && !paid)
            code = show (&directory, method, request, &answer);
        else
            json_decref (answer.object);
        directory_close (&directory);
        maitre_destroy (&client);
    }
    json_decref (request);
    return code;
}

/* The verb that the words begin with; *used is how many words its name took. */
static const struct verb *find_verb (const struct cli *cli, const char *group, int *used)
{
    char two[64] = "";
    if (cli->argc >= 2)
        snprintf (two, sizeof two, "%s %s", cli->argv[0], cli->argv[1]);
    for (size_t i = 0; i < verbs_count; i++) {
        if (strcmp (verbs[i].group, group) != 0)
            continue;
        *used = strchr (verbs[i].name, ' ') != NULL ? 2 : 1;
        if (strcmp (verbs[i].name, *used == 2 ? two : cli->argv[0]) == 0)
            return &verbs[i];
    }
    return NULL;
}

/* --price "GBP 90.00" is --price-minor 9000 --currency GBP. False: there is no such field, or a complaint in *error. */
static bool set_price (
    const struct codec_type *type, json_t *request, const char *name, const char *value, struct json_value_error *error)
{
    char field[80], currency[4] = "";
    uint64_t minor;
    const char *given = json_string_value (json_object_get (request, "currency"));
    const struct codec_field *prices = json_value_field (type, name);
    if (prices != NULL &&
        (prices->type == &offer_price_type ||
            prices->type == &offer_option_type)) /* words until the offer's currency and days are known */
        return json_object_set_new (request, prices->name, json_string (value)) == 0;
    bool is_rate = prices != NULL && strstr (prices->name, "tax_rate") != NULL;
    if (is_rate && value[0] > '0' && strlen (value) <= 2 && value[strspn (value, "0123456789")] == '\0')
        cli_complain (CLI_OK, "--%s %s means hundredths of a percent; did you mean %s%%?", name, value, value);
    if (is_rate && value[strcspn (value, "%")] == '%') {
        snprintf (field, sizeof field, "%.*s", (int) strcspn (value, "%"), value);
        strcpy (currency, "GBP"); /* hundredths of a percent, as pence are of a pound */
        if (money_read (field, MONEY_POINT_DOT, &minor, currency) != MONEY_FINE) {
            snprintf (error->text, sizeof error->text, "%.60s must be a percentage such as 5.5%%", name);
            return false;
        }
        snprintf (field, sizeof field, "%llu", (unsigned long long) minor);
        return json_value_set (type, request, name, field, error);
    }
    snprintf (field, sizeof field, "%.60s_minor", name);
    if (json_value_field (type, field) == NULL)
        return json_value_set (type, request, name, value, error);
    if (given != NULL)
        snprintf (currency, sizeof currency, "%s", given);
    enum money_verdict verdict = money_read (value, MONEY_POINT_DOT, &minor, currency);
    if (verdict != MONEY_FINE) {
        snprintf (
            error->text, sizeof error->text, "%.60s: %.80s %s; write GBP 90.00", name, value, money_why (verdict));
        return false;
    }
    if (currency[0] != '\0' && json_value_field (type, "currency") != NULL &&
        !json_value_set (type, request, "currency", currency, error))
        return false;
    char digits[24];
    snprintf (digits, sizeof digits, "%llu", (unsigned long long) minor);
    return json_value_set (type, request, field, digits, error); /* the field may be in a nested map */
}

/* Keeps the currency that each amount names, by its field, so that an overridden amount does not count. It is empty
 * for one that was read without any, unless the node only compares it. */
static void keep_currency (
    const struct codec_type *type, const json_t *request, json_t *currencies, const char *name, const char *value)
{
    char field[80], currency[4] = "";
    uint64_t minor;
    snprintf (field, sizeof field, "%.60s_minor", name);
    const struct codec_field *amount = json_value_field (type, field);
    if (amount != NULL && money_read (value, MONEY_POINT_DOT, &minor, currency) == MONEY_FINE &&
        (currency[0] != '\0' ||
            (minor > 0 && strncmp (name, "expected", 8) != 0 && json_object_get (request, "currency") == NULL)))
        json_object_set_new (currencies, amount->name, json_string (currency));
    else
        json_object_del (currencies, (amount != NULL ? amount : json_value_field (type, name))->name);
}

/* The field whose earlier value was replaced by a different one, or NULL. A list only grows. */
static const char *find_overridden (json_t *before, const json_t *after)
{
    const char *field;
    json_t *value;
    json_object_foreach (before, field, value)
    {
        const json_t *now = json_object_get (after, field);
        if (json_is_object (value) ? find_overridden (value, now) != NULL
                                   : !json_is_array (value) && !json_equal (value, now))
            return field;
    }
    return NULL;
}

static bool set_field (const struct codec_type *type, json_t *request, const char *name, const char *value)
{
    struct json_value_error error;
    json_t *before = json_deep_copy (request);
    json_object_del (before, "partial"); /* a default of cli_verb */
    const struct codec_field *field = json_value_field (type, name);
    bool set = field != NULL && field->type == &calendar_title_type
                   ? calendars_add_title (field, request, value, &error)
                   : set_price (type, request, name, value, &error);
    const char *overridden = find_overridden (before, request);
    if (!set)
        cli_complain (CLI_USAGE, "%s", error.text);
    else if (overridden != NULL)
        cli_complain (CLI_OK, "--%s overrides an earlier, different %s", name,
            strcmp (overridden, "currency") == 0 ? "currency" : "value");
    json_decref (before);
    return set;
}

static bool read_words (const struct cli *cli, const struct verb *verb, json_t *request, json_t *currencies)
{
    const struct codec_type *type = method_by_number (verb->method)->request;
    const char *words = verb->words;
    for (int i = 0; i < cli->argc; i++) {
        char name[CLI_POSITIONS_NAME_SIZE];
        const char *word = cli->argv[i], *value = word;
        if (strncmp (word, "--", 2) == 0) {
            value = cli_positions_option (cli, type, &i, name);
            const struct codec_field *field = json_value_field (type, name);
            if (value == NULL && field != NULL && field->kind != CODEC_BOOL) {
                cli_complain (CLI_USAGE, "%s needs a value; see --help", word);
                return false;
            }
            if (value == NULL)
                value = field != NULL ? "true" : word;
        } else {
            enum cli_position position = cli_positions_word (cli, type, i, &words, name);
            if (position == CLI_POSITION_REPEATED)
                continue;
            if (position == CLI_POSITION_SURPLUS) {
                cli_complain (
                    CLI_USAGE, "%s is one word too many; see maitre %s %s --help", word, verb->group, verb->name);
                return false;
            }
        }
        if (!set_field (type, request, name, value))
            return false;
        keep_currency (type, request, currencies, name, value);
    }
    return true;
}

static bool fill_request (struct cli *cli, const struct verb *verb, json_t *request)
{
    const struct codec_type *type = method_by_number (verb->method)->request;
    json_t *currencies = json_object ();
    if (cli->expected_currency[0] != '\0') /* from cli_prices_take */
        json_object_set_new (currencies, "price", json_string (cli->expected_currency));
    bool fine = read_words (cli, verb, request, currencies);
    for (void *at = json_object_iter (currencies); fine && at != NULL; at = json_object_iter_next (currencies, at))
        fine = currency_note (cli, request, json_string_value (json_object_iter_value (at))) == CLI_OK;
    json_decref (currencies);
    if (!fine)
        return false;
    if (type == &put_offer_request_type)
        order_words_complete_dish (request);
    if (type == &reserve_create_request_type && json_object_get (request, "mode") == NULL) {
        bool asks =
            json_is_true (json_object_get (request, "pay_later")) || json_object_get (request, "replaces") != NULL;
        json_object_set_new (request, "mode", json_string (asks ? "request" : "book"));
    }
    return true;
}

/* One line of standard input into a field. */
static bool read_secret (json_t *request, const char *field)
{
    char line[512];
    if (fgets (line, sizeof line, stdin) == NULL) {
        cli_complain (CLI_USAGE, "there is no %s on standard input; pipe it in, on a line of its own", field);
        return false;
    }
    line[strcspn (line, "\r\n")] = '\0';
    json_object_set_new (request, field, json_string (line));
    return true;
}

static bool read_password (const struct codec_type *type, json_t *request)
{
    if (codec_field_by_name (type, BYTES_LITERAL ("old_password")) != NULL)
        return read_secret (request, "old_password") && read_secret (request, "new_password");
    if (codec_field_by_name (type, BYTES_LITERAL ("password")) != NULL)
        return read_secret (request, "password");
    cli_complain (CLI_USAGE, "--password-stdin is no option here; see --help");
    return false;
}

/* Options that are no fields of the request. */
static bool take_verb_options (struct cli *cli, const struct codec_type *type)
{
    bool bad = false;
    cli->csv = cli_take_flag (cli, "--csv");
    cli->all = cli_take_flag (cli, "--all") || cli->csv; /* a file that ends early would look whole */
    if (codec_field_by_name (type, BYTES_LITERAL ("customer")) != NULL &&
        codec_field_by_name (type, BYTES_LITERAL ("note")) != NULL && !cli_take_guest (cli))
        return false;
    if (codec_field_by_name (type, BYTES_LITERAL ("provider")) == NULL)
        cli->provider = cli_take_last (cli, "--provider", &bad);
    if (cli->provider == NULL)
        cli->provider = getenv ("MAITRE_PROVIDER");
    return !bad;
}

/* A list that names nobody is that of MAITRE_PROVIDER. */
static void add_provider (const struct cli *cli, const struct codec_type *type, json_t *request)
{
    static const char *const others[] = {"provider", "customer", "courier", "what", "all_providers"};
    const struct codec_field *field = codec_field_by_name (type, BYTES_LITERAL ("provider"));
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        if (json_object_get (request, others[i]) != NULL)
            return;
    if (cli->provider != NULL && field != NULL && field->optional)
        json_object_set_new (request, "provider", json_string (cli->provider));
}

/* Names what is missing, as it is typed. */
static bool is_complete (const struct verb *verb, const json_t *request)
{
    const struct codec_type *type = method_by_number (verb->method)->request;
    char missing[400] = "";
    size_t used = 0;
    for (uint32_t i = 0; i < type->field_count; i++) {
        const char *name = type->fields[i].name, *word = strstr (verb->words, name);
        bool made = verb->make != NULL && strncmp (verb->make, name, strlen (name)) == 0;
        if (type->fields[i].optional || made || json_object_get (request, name) != NULL ||
            units_finds_field (method_by_number (verb->method), name) ||
            calendars_finds_field (method_by_number (verb->method), name))
            continue;
        used += (size_t) snprintf (
            missing + used, sizeof missing - used, "%s%s", used > 0 ? ", " : "", word != NULL ? "" : "--");
        for (; *name != '\0' && used + 1 < sizeof missing; name++)
            missing[used++] = *name == '_' ? '-' : (char) (word != NULL ? toupper ((unsigned char) *name) : *name);
        missing[used] = '\0';
    }
    if (used > 0)
        cli_complain (CLI_USAGE, "%s %s needs %s; for example: %s", verb->group, verb->name, missing, verb->example);
    return used == 0;
}

int cli_verb (struct cli *cli, const char *group)
{
    int used = 1;
    if (cli->argc == 0) {
        cli_help_group (group, !cli->help);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    const struct verb *verb = find_verb (cli, group, &used);
    if (verb == NULL)
        return cli_complain (CLI_USAGE, "%s has no verb %s; see maitre %s --help", group, cli->argv[0], group);
    cli->argv += used;
    cli->argc -= used;
    if (verb->run != NULL)
        return verb->run (cli);
    if (cli->help) {
        cli_help_verb (verb);
        return CLI_OK;
    }
    if (!take_verb_options (cli, method_by_number (verb->method)->request))
        return CLI_USAGE;
    cli->all = cli->all || verb->method == METHOD_NUMBER_UNITS_PLAN; /* a part of a plan would look like free rooms */
    bool from_stdin = cli_take_flag (cli, "--password-stdin");
    cli->all = cli->all || reports_has_method (method_by_number (verb->method));
    json_t *request = json_object ();
    if (strcmp (verb->group, "series") == 0 && strstr (verb->name, "cancel") != NULL)
        json_object_set_new (request, "cancel", json_true ());
    if ((verb->method == METHOD_NUMBER_AVAIL_SEARCH || verb->method == METHOD_NUMBER_CATALOG_LIST) && !cli->json &&
        !cli->csv)
        json_object_set_new (request, "partial", json_true ()); /* a program has to ask for it */
    if (verb->method == METHOD_NUMBER_UNITS_LOCK && strcmp (verb->name, "unlock") == 0)
        json_object_set_new (request, "unlock", json_true ());
    json_t *choices = cli_prices_take (cli, method_by_number (verb->method)->request, request);
    if (choices == NULL || (from_stdin && !read_password (method_by_number (verb->method)->request, request)) ||
        !fill_request (cli, verb, request) || !is_complete (verb, request)) {
        json_decref (choices);
        json_decref (request);
        return CLI_USAGE;
    }
    cli_prices_give (choices, request);
    json_decref (choices);
    add_provider (cli, method_by_number (verb->method)->request, request);
    return cli_invoke (cli, method_by_number (verb->method), request, verb);
}

int cli_call (struct cli *cli)
{
    if (cli->argc > 0 && strcmp (cli->argv[0], "outcome") == 0)
        return cli_verb (cli, "call");
    if (cli->help || cli->argc < 1 || cli->argc > 2) {
        fprintf (cli->help ? stdout : stderr,
            "maitre call METHOD [JSON]       call any method; - reads the JSON from stdin\n"
            "maitre call outcome REQUEST_ID  look up the outcome of a write\n\n"
            "maitre methods lists the methods, and maitre methods NAME their fields.\n\n"
            "Example: maitre call avail.ListFree '{\"offer\":\"018f...\",\"limit\":5}'\n");
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    const struct method *method = method_by_name (bytes_text (cli->argv[0]));
    if (method == NULL)
        return cli_complain (CLI_USAGE, "there is no method %s; see maitre methods", cli->argv[0]);
    json_error_t error;
    json_t *request;
    if (cli->argc < 2)
        request = json_object ();
    else if (strcmp (cli->argv[1], "-") == 0)
        request = json_loadf (text_file_skip_mark (stdin), JSON_REJECT_DUPLICATES, &error);
    else
        request = json_loads (cli->argv[1], JSON_REJECT_DUPLICATES, &error);
    if (!json_is_object (request)) {
        json_decref (request);
        return cli_complain (CLI_USAGE, "the request is no JSON object: %s; quote it: '{\"field\":1}'",
            request == NULL ? error.text : "it is another value");
    }
    return cli_invoke (cli, method, request, NULL);
}

int cli_pay_stuck (struct cli *cli)
{
    static const struct verb verb = {"pay", "stuck", METHOD_NUMBER_PAY_LIST, "", NULL, NULL, NULL, NULL};
    json_t *request = NULL;
    int code = payment_stuck_request (cli, &request);
    return request != NULL ? cli_invoke (cli, method_by_number (verb.method), request, &verb) : code;
}

int cli_units_add (struct cli *cli)
{
    static const struct verb verb = {"units", "add", METHOD_NUMBER_UNITS_ADD, "", NULL, NULL, NULL, NULL};
    json_t *request = NULL;
    int code = units_add_request (cli, &request);
    return request != NULL ? cli_invoke (cli, method_by_number (verb.method), request, &verb) : code;
}
