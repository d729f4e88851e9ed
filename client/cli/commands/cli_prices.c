/* The commands that change one part of an offer or provider, and the options that choose rate plans and extras. */
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/arguments/option_help.h"
#include "client/cli/commands/cli_verbs.h"
#include "client/cli/connection/connection.h"
#include "client/formats/terms_text.h"
#include "client/cli/names/directory.h"
#include "client/cli/output/output.h"
#include "schemas/formats/money.h"

/* An amount in that currency, perhaps with a minus sign. NULL after a complaint. */
static json_t *read_amount (const char *option, const char *word, const char *currency)
{
    char typed[4];
    uint64_t minor = 0;
    bool negative = word[0] == '-';
    snprintf (typed, sizeof typed, "%s", currency);
    enum money_verdict verdict = money_read (word + negative, MONEY_POINT_DOT, &minor, typed);
    if (verdict != MONEY_FINE)
        cli_complain (CLI_USAGE, "--%s: %s %s; write %s 12.50", option, word, money_why (verdict), currency);
    else if (strcmp (typed, currency) != 0)
        cli_complain (CLI_USAGE, "--%s is in %s, but the offer is in %s", option, typed, currency);
    else if (minor > MINOR_UNITS_MAX)
        cli_complain (CLI_USAGE, "--%s: %s is too large", option, word);
    else
        return json_integer (negative ? -(json_int_t) minor : (json_int_t) minor);
    return NULL;
}

json_t *cli_read_rate (const char *what, const char *word)
{
    char digits[16], hundredths[4] = "GBP"; /* as pence are of a pound */
    uint64_t rate = 0;
    size_t len = strcspn (word, "%");
    snprintf (digits, sizeof digits, "%.*s", (int) len, word);
    if (strcmp (word + len, "%") == 0 && len < sizeof digits &&
        money_read (digits, MONEY_POINT_DOT, &rate, hundredths) == MONEY_FINE && rate <= TAX_RATE_MAX)
        return json_integer ((json_int_t) rate);
    cli_complain (CLI_USAGE, "%s must be a percentage such as 19%%, not %s", what, word);
    return NULL;
}

/* "2:0,11:15.00". NULL after a complaint. */
static json_t *read_bands (const char *word, const char *currency)
{
    json_t *bands = json_array ();
    char *copy = strdup (word), *rest = copy;
    while (bands != NULL && rest != NULL && word[0] != '\0') {
        char *band = strsep (&rest, ","), *colon;
        long age = strtol (band, &colon, 10);
        json_t *price = colon != band && *colon == ':' ? read_amount ("children", colon + 1, currency) : NULL;
        if (colon == band || *colon != ':')
            cli_complain (CLI_USAGE, "--children takes AGE:PRICE for each band, such as 2:0,11:15.00");
        if (price != NULL) {
            json_array_append_new (bands, json_pack ("{s:I,s:o}", "max_age", (json_int_t) age, "price_minor", price));
        } else {
            json_decref (bands);
            bands = NULL;
        }
    }
    free (copy);
    return bands;
}

/* A deposit, cancellation steps or a no-show fee, of the terms or of a rate plan. False after a complaint. */
static bool set_terms (
    const struct codec_type *type, json_t *object, const char *name, const char *word, const char *currency)
{
    struct json_value_error error;
    const char *field = "";
    if (!json_value_set (type, object, name, word, &error))
        return cli_complain (CLI_USAGE, "%s", error.text) == CLI_OK;
    json_t *terms = type == &sale_terms_type ? object : json_object_get (object, "terms");
    const char *why = terms_text_resolve (terms, currency, &field);
    return why == NULL || cli_complain (CLI_USAGE, "--%s %s", name, why) == CLI_OK;
}

/* Sets the field that the option names. False after a complaint. */
static bool set_option (
    const struct codec_type *type, json_t *object, const char *name, const char *word, const char *currency)
{
    char amount[80];
    struct json_value_error error;
    snprintf (amount, sizeof amount, "%.60s_minor", name);
    const struct codec_field *field = json_value_field (type, name), *money = json_value_field (type, amount);
    json_t *value;
    if (money != NULL) {
        field = money;
        value = read_amount (name, word, currency);
    } else if (field != NULL && strcmp (field->name, "tax_rate") == 0) {
        value = cli_read_rate ("--tax-rate", word);
    } else if (type == &extra_type && strcmp (name, "rate") == 0) {
        if (json_object_get (object, "rule") == NULL)
            json_object_set_new (object, "rule", json_object ());
        return json_object_set_new (json_object_get (object, "rule"), name, cli_read_rate ("--rate", word)) == 0;
    } else if (field != NULL && field->type == &child_band_type) {
        value = read_bands (word, currency);
    } else if (field != NULL && (field->type == &terms_charge_type || field->type == &cancel_step_type)) {
        return set_terms (type, object, name, word, currency);
    } else if (field != NULL && field->type == &sale_terms_type) {
        json_object_del (object, field->name);
        return word[0] == '\0' || cli_complain (CLI_USAGE, "--terms takes only \"\", which removes them") == CLI_OK;
    } else if (field != NULL && field->array && word[0] == '\0') {
        value = json_array ();
    } else if (field != NULL && field->optional && word[0] == '\0' && (field->kind != CODEC_TEXT || field->min > 0) &&
               codec_field_by_name (type, bytes_text (field->name)) == field) {
        json_object_del (object, field->name);
        return true;
    } else {
        if (field != NULL)
            json_object_del (object, field->name);
        return json_value_set (type, object, name, word, &error) ||
               cli_complain (CLI_USAGE, "%s", error.text) == CLI_OK;
    }
    return value != NULL && json_object_set_new (object, field->name, value) == 0;
}

/* ---- the commands */

struct part {
    const char *field; /* of the offer, or for shifts of the provider's seating */
    const struct codec_type *type;
    const char *key; /* if the field is a list: what names an element. The empty name means the one without it */
    const char *help;
    const struct option_help *options;
    const char *example;
};

static void print_usage (FILE *out, const struct part *part)
{
    fputs (part->help, out);
    option_help_list (out, part->type, part->options);
    if (part->type == &resource_use_type)
        option_help_print (out, &patch_offer_request_type, &(struct option_help){.name = "bookings-follow"});
    fprintf (out, "\nExample: %s\n", part->example);
}

static bool is_repeated (const struct cli *cli, int at)
{
    size_t len = strcspn (cli->argv[at], "=");
    for (int i = 0; i < at; i++)
        if (strcspn (cli->argv[i], "=") == len && strncmp (cli->argv[i], cli->argv[at], len) == 0)
            return true;
    return false;
}

/* Applies the options from argv[first] on. False after a complaint. */
static bool set_options (
    const struct cli *cli, int first, const struct part *part, json_t *object, const char *currency)
{
    for (int i = first; i < cli->argc; i++) {
        char name[64];
        const char *word = cli->argv[i];
        if (strncmp (word, "--", 2) != 0)
            return cli_complain (CLI_USAGE, "%s is one word too many; see --help", word) == CLI_OK;
        size_t len = strcspn (word + 2, "=");
        snprintf (name, sizeof name, "%.*s", (int) len, word + 2);
        const struct codec_field *field = json_value_field (part->type, name);
        if (part->type == &resource_use_type && is_repeated (cli, i)) /* a lost resource could be sold twice */
            return cli_complain (CLI_USAGE, "give --%s once, with commas between its values", name) == CLI_OK;
        bool is_flag = field != NULL && field->kind == CODEC_BOOL;
        if (word[2 + len] != '=' && !is_flag && i + 1 == cli->argc)
            return cli_complain (CLI_USAGE, "%s needs a value; see --help", word) == CLI_OK;
        const char *value = word[2 + len] == '=' ? word + 3 + len : is_flag ? "true" : cli->argv[++i];
        if (!set_option (part->type, object, name, value, currency))
            return false;
    }
    return true;
}

static bool is_named (const struct part *part, const json_t *element, const char *name)
{
    const char *own = json_string_value (json_object_get (element, part->key));
    return strcmp (own != NULL ? own : "", name) == 0;
}

/* Puts the changed list into the request. False after a complaint. */
static bool change_list (
    const struct cli *cli, const struct part *part, bool removes, json_t *offer, json_t *request, const char *currency)
{
    json_t *list = json_object_get (offer, part->field);
    const char *code = cli->argv[1];
    size_t at = 0;
    json_object_set_new (request, part->field, list != NULL ? json_incref (list) : json_array ());
    list = json_object_get (request, part->field);
    while (at < json_array_size (list) && !is_named (part, json_array_get (list, at), code))
        at++;
    if (removes)
        return json_array_remove (list, at) == 0 ||
               cli_complain (CLI_USAGE, "%s has nothing with the %s %s", cli->argv[0], part->key, code) == CLI_OK;
    if (at == json_array_size (list) &&
        json_array_append_new (list, code[0] != '\0' ? json_pack ("{s:s}", part->key, code) : json_object ()) != 0)
        return cli_complain (CLI_USAGE, "the %s must be UTF-8", part->key) == CLI_OK;
    return set_options (cli, 2, part, json_array_get (list, at), currency);
}

static bool change_map (
    const struct cli *cli, const struct part *part, bool removes, json_t *offer, json_t *request, const char *currency)
{
    json_t *map = json_object_get (offer, part->field);
    if (removes)
        return json_object_set_new (request, "clear", json_pack ("[s]", part->field)) == 0;
    json_t *changed = map != NULL ? json_copy (map) : json_object (), *cleared = json_array ();
    bool fine = set_options (cli, 1, part, changed, currency);
    for (void *at = json_object_iter (map); at != NULL; at = json_object_iter_next (map, at))
        if (json_object_get (changed, json_object_iter_key (at)) == NULL)
            json_array_append_new (cleared, json_sprintf ("%s.%s", part->field, json_object_iter_key (at)));
    if (json_array_size (cleared) > 0)
        json_object_set (request, "clear", cleared);
    json_decref (cleared);
    json_object_set_new (request, part->field, changed);
    return fine;
}

/* The reply of catalog.Get for what argv[0] names, as JSON; NULL after a complaint. */
static json_t *read_named (struct cli *cli, enum directory_what what, int *code)
{
    struct directory directory;
    const struct known *known = NULL;
    void *memory = NULL;
    json_t *reply = NULL;
    struct maitre *client = cli_client (cli, 16, code);
    if (client == NULL)
        return NULL;
    directory_open (&directory, cli, client);
    *code = directory_go_home (&directory, false);
    if (*code == CLI_OK)
        *code = directory_find (&directory, what, cli->argv[0], &known);
    if (*code == CLI_OK) {
        const struct catalog_get_request request = {.id = known->id};
        if (cli_ask (client, METHOD_NUMBER_CATALOG_GET, &request, NULL, &memory) == MAITRE_OK)
            reply = json_value_from (&catalog_get_reply_type, memory);
        else
            *code = cli_failed (cli, maitre_error (client));
    }
    free (memory);
    directory_close (&directory);
    maitre_destroy (&client);
    return reply;
}

/* The patch names the version that was read, so a colleague's change in between is not overwritten. */
static int change_part (struct cli *cli, const struct part *part)
{
    bool bad = false, removes = cli_take_flag (cli, "--remove");
    bool follow = part->type == &resource_use_type && cli_take_flag (cli, "--bookings-follow");
    int code = CLI_OK, words = part->key != NULL ? 2 : 1;
    cli->provider = cli_take_last (cli, "--provider", &bad);
    if (cli->provider == NULL)
        cli->provider = getenv ("MAITRE_PROVIDER");
    if (cli->help || bad || cli->argc < words || (removes && cli->argc > words) ||
        strncmp (cli->argv[words - 1], "--", 2) == 0) {
        print_usage (cli->help ? stdout : stderr, part);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    bool of_provider = part->type == &seating_shift_type;
    json_t *reply = read_named (cli, of_provider ? DIRECTORY_PROVIDER : DIRECTORY_OFFER, &code);
    if (reply == NULL)
        return code;
    const char *name = of_provider ? "provider" : "offer";
    uint32_t method = of_provider ? METHOD_NUMBER_CATALOG_PATCH_PROVIDER : METHOD_NUMBER_CATALOG_PATCH_OFFER;
    json_t *stored = json_object_get (reply, name);
    json_t *request =
        json_pack ("{s:O,s:O}", name, json_object_get (stored, name), "version", json_object_get (stored, "version"));
    json_t *changed = request;
    if (follow)
        json_object_set_new (request, "bookings_follow", json_true ());
    if (of_provider) {
        stored = json_object_get (stored, "seating");
        changed = stored != NULL ? json_copy (stored) : json_object ();
        json_object_set_new (request, "seating", changed);
    }
    bool fine = (part->key != NULL ? change_list : change_map) (cli, part, removes, stored, changed,
        of_provider ? "" : json_string_value (json_object_get (stored, "currency")));
    json_decref (reply);
    if (fine)
        return cli_invoke (cli, method_by_number (method), request, NULL);
    json_decref (request);
    return CLI_USAGE;
}

int cli_rate_plan (struct cli *cli)
{
    static const struct option_help options[] = {{"name", NULL, "A new plan needs it."}, {"description"}, {"percent"},
        {"amount", "an amount, such as 5.00 or -5.00"}, {"adult"}, {"includes"}, {"group"}, {"deposit"},
        {"cancellation"}, {"deadline-hour"}, {"no-show"},
        {"terms", "\"\"", "The empty value gives the plan the offer's terms again."},
        {"remove", NULL, "Stop selling the plan; bookings keep it."}, {0}};
    static const struct part part = {"rate_plans", &rate_plan_type, "code",
        "maitre catalog rate-plan OFFER CODE [options]\n\n"
        "Adds a rate plan to an offer, or changes the given options of one.\n\n",
        options, "maitre catalog rate-plan Double saver --name Saver --percent -10"};
    return change_part (cli, &part);
}

int cli_extra (struct cli *cli)
{
    static const struct option_help options[] = {{"name"}, {"price"}, {"per"}, {"tax-rate"}, {"mandatory"}, {"min-age"},
        {"city-tax"}, {"rate"}, {"max-nights"}, {"rule", "\"\"", "The empty value removes --rate and --max-nights."},
        {"remove", NULL, "Stop selling the extra; bookings keep it."}, {0}};
    static const struct part part = {"extras", &extra_type, "code",
        "maitre catalog extra OFFER CODE [options]\n\n"
        "Adds an extra to an offer, or changes the given options of one. A new extra\n"
        "needs --name, --price and --per.\n\n",
        options, "maitre catalog extra Double dog --name Dog --price 9.00 --per night"};
    return change_part (cli, &part);
}

int cli_occupancy (struct cli *cli)
{
    static const struct option_help options[] = {{"base-adults", NULL, "It is needed the first time."}, {"extra-adult"},
        {"single-reduction"}, {"children", "AGE:PRICE, such as 2:0,11:15.00"},
        {"remove", NULL, "Charge the same for any guests again."}, {0}};
    static const struct part part = {"occupancy", &occupancy_type, NULL,
        "maitre catalog occupancy OFFER [options]\n\n"
        "Makes an offer's price depend on the guests. Amounts are for one night.\n\n",
        options, "maitre catalog occupancy Double --base-adults 2 --extra-adult 25.00"};
    return change_part (cli, &part);
}

int cli_terms (struct cli *cli)
{
    static const struct option_help options[] = {{"deposit"}, {"cancellation"}, {"deadline-hour"}, {"no-show"},
        {"remove", NULL, "Remove all terms; bookings keep theirs."}, {0}};
    static const struct part part = {"terms", &sale_terms_type, NULL,
        "maitre catalog terms OFFER [options]\n\n"
        "Changes the given terms of an offer.\n\n",
        options, "maitre catalog terms Double --deposit 30% --no-show \"1 night\""};
    return change_part (cli, &part);
}

int cli_use (struct cli *cli)
{
    static const struct option_help options[] = {{"resources"}, {"before-minutes"}, {"after-minutes"}, {"day-period"},
        {"sessions", NULL, "For a limited period, write \"sat 09:00-10:00 from 1 May 2027 until 31 Jul 2027\"."},
        {"remove", NULL, "Remove the resources, buffers, hours and sessions."}, {0}};
    static const struct part part = {"use", &resource_use_type, NULL,
        "maitre catalog use OFFER [options]\n\n"
        "Changes what a booking of an offer takes. Offers that name the same resource\n"
        "share one calendar. Write no space after a comma. \"\" removes a setting.\n\n",
        options, "maitre catalog use Hall --resources East,West --after-minutes 30"};
    return change_part (cli, &part);
}

int cli_group_rule (struct cli *cli)
{
    static const struct option_help options[] = {
        {"days-ahead"}, {"max-bookings"}, {"remove", NULL, "Remove this group's rule from the offer."}, {0}};
    static const struct part part = {"group_rules", &group_rule_type, "group",
        "maitre catalog group-rule OFFER GROUP [options]\n\n"
        "Adds or changes an offer's rule for a customer group. The group \"\" has the\n"
        "defaults for all customers. \"\" as a value removes that limit.\n\n",
        options, "maitre catalog group-rule Tennis Members --days-ahead 14"};
    return change_part (cli, &part);
}

int cli_party_price (struct cli *cli)
{
    static const struct option_help options[] = {{"least-people"}, {"person"},
        {"remove", NULL, "Stop charging for each guest; bookings keep their price."}, {0}};
    static const struct part part = {"party_price", &party_price_type, NULL,
        "maitre catalog party-price OFFER [options]\n\n"
        "Makes each guest of a large party pay an amount, once. To take it as a deposit,\n"
        "also run maitre catalog terms OFFER --deposit 100%.\n\n",
        options, "maitre catalog party-price Terrace --least-people 6 --person 10.00"};
    return change_part (cli, &part);
}

int cli_shift (struct cli *cli)
{
    static const struct option_help options[] = {{"period", NULL, "A new shift needs it."},
        {"turn-times", "PEOPLE:MINUTES up to each size, such as 2:60,6:90"}, {"pacing"},
        {"remove", NULL, "Remove the shift, so that the general rules apply in its period."}, {0}};
    static const struct part part = {"shifts", &seating_shift_type, "name",
        "maitre catalog shift PROVIDER NAME [options]\n\n"
        "Adds a shift to a restaurant, or changes the given options of one. It applies\n"
        "to parties that arrive in its period. \"\" removes a setting.\n\n",
        options, "maitre catalog shift Bistro Lunch --period 12:00-15:00 --pacing 8"};
    return change_part (cli, &part);
}

/* ---- the options of bookings */

/* The command does not know the booking's currency yet, and the decimals depend on it. NULL after a complaint. */
static json_t *read_with_currency (struct cli *cli, const char *option, const char *word)
{
    char currency[4] = "";
    uint64_t minor;
    if (money_read (word, MONEY_POINT_DOT, &minor, currency) == MONEY_NONE || currency[0] == '\0') {
        cli_complain (CLI_USAGE, "--%s needs an amount with its currency, such as \"GBP 80.00\"", option);
        return NULL;
    }
    memcpy (cli->expected_currency, currency, sizeof currency);
    return read_amount (option, word, currency);
}

static bool has_items (const struct codec_type *type)
{
    return type == &reserve_create_request_type || type == &reserve_move_request_type ||
           type == &series_create_request_type || type == &series_change_request_type;
}

/* "2,0,3". NULL after a complaint. */
static json_t *read_numbers (const char *text)
{
    json_t *numbers = json_array ();
    for (char *end; *text >= '0' && *text <= '9'; text = end + (*end == ',')) {
        json_array_append_new (numbers, json_integer (strtoll (text, &end, 10)));
        if (*end == '\0')
            return numbers;
    }
    json_decref (numbers);
    cli_complain (CLI_USAGE, "--numbers needs the number of each item, such as 1,3");
    return NULL;
}

/* joint_prepare turns the request's "agreed_price" into one of its prices. False after a complaint. */
static bool take_offered_price (struct cli *cli, json_t *request)
{
    bool bad = false;
    const char *word = cli_take_last (cli, "--agreed-price", &bad);
    if (word == NULL)
        return !bad;
    uint64_t number = cli_take_number (cli, "--number", 0, 1, ITEM_NUMBER_MAX, &bad);
    json_t *price = json_object ();
    json_object_set_new (request, "agreed_price", price);
    if (number > 0)
        json_object_set_new (price, "number", json_integer ((json_int_t) number));
    return !bad &&
           json_object_set_new (price, "agreed_price_minor", read_with_currency (cli, "agreed-price", word)) == 0;
}

json_t *cli_prices_take (struct cli *cli, const struct codec_type *type, json_t *request)
{
    static const char *const options[] = {"--rate-plan", "--adults", "--children", "--extras", "--tax-exempt"};
    json_t *choices = json_object ();
    bool bad = false, charges = type == &reserve_post_charge_request_type;
    for (size_t i = 0; has_items (type) && i < sizeof options / sizeof *options; i++) {
        const char *word = cli_take_last (cli, options[i], &bad);
        bad = bad || (word != NULL && !set_option (&reserve_item_type, choices, options[i] + 2, word, ""));
    }
    const char *numbers = type == &reserve_move_request_type ? cli_take_last (cli, "--numbers", &bad) : NULL;
    if (numbers != NULL)
        bad = bad || json_object_set_new (choices, "numbers", read_numbers (numbers)) != 0;
    const char *option = charges ? "--price" : "--agreed-price";
    const char *price = charges || has_items (type) ? cli_take_last (cli, option, &bad) : NULL;
    if (price != NULL)
        bad = bad || json_object_set_new (charges ? request : choices, charges ? "price_minor" : "agreed_price_minor",
                         read_with_currency (cli, option + 2, price)) != 0;
    if (!bad && (type != &reserve_decide_request_type || take_offered_price (cli, request)))
        return choices;
    json_decref (choices);
    return NULL;
}

void cli_prices_give (json_t *choices, json_t *request)
{
    json_t *items = json_object_get (request, "items");
    if (json_object_get (request, "item") != NULL)
        json_object_update_missing (json_object_get (request, "item"), choices);
    for (size_t i = 0; i < json_array_size (items); i++) {
        json_t *item = json_array_get (items, i), *number = json_array_get (json_object_get (choices, "numbers"), i);
        json_object_update_missing (item, choices);
        json_object_del (item, "numbers");
        if (json_integer_value (number) > 0)
            json_object_set (item, "number", number);
    }
}

void cli_prices_help (const struct codec_type *type, bool with_heading)
{
    static const struct option_help items[] = {{"rate-plan"}, {"adults"}, {"children"},
        {"extras", "CODE or CODE:QUANTITY, such as breakfast,parking:2"}, {"tax-exempt"}, {"agreed-price"}, {0}};
    static const struct option_help approval[] = {
        {"agreed-price"}, {"number", NULL, "It is needed if you have several."}, {0}};
    static const struct option_help numbers = {
        "numbers", "item numbers, such as 1,3", "For staff: which of the old items each new item continues."};
    if (has_items (type)) {
        if (with_heading)
            puts ("\nOptions for all the items (a move keeps what you leave out; \"\" removes it)");
        option_help_list (stdout, &reserve_item_type, items);
    }
    if (type == &reserve_move_request_type)
        option_help_print (stdout, NULL, &numbers);
    if (type == &reserve_decide_request_type) {
        puts ("\nApproving at another price, which the customer then has to accept");
        option_help_list (stdout, &item_price_type, approval);
    }
}
