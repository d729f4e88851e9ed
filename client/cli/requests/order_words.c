#include "client/cli/requests/order_words.h"

#include <stdlib.h>
#include <time.h>

#include "client/cli/connection/connection.h"
#include "client/formats/date_show.h"
#include "client/cli/output/output.h"
#include "client/formats/text.h"
#include "schemas/generated/pay.h"

bool order_words_is_number (const char *word, uint64_t *number)
{
    const char *digits = word + (word[0] == '#');
    size_t len = strspn (digits, "0123456789");
    *number = strtoull (digits, NULL, 10);
    return digits[len] == '\0' && len <= (word[0] == '#' ? 9 : 5) && *number > 0;
}

int order_words_find (struct directory *directory, uint64_t number, long day, struct id *found)
{
    struct order_find_request request = {
        .provider = directory->home->id, .number = number, .has_day = day >= 0, .day = day >= 0 ? (uint64_t) day : 0};
    void *memory;
    if (cli_ask (directory->client, METHOD_NUMBER_ORDER_FIND, &request, NULL, &memory) != MAITRE_OK)
        return cli_failed (directory->cli, maitre_error (directory->client));
    *found = ((const struct order_get_reply *) memory)->order.order;
    free (memory);
    return CLI_OK;
}

/* The zone of the request's provider, or of the provider of its order. */
static int find_zone (struct directory *directory, const json_t *request, const struct time_zone **zone)
{
    const char *provider = json_string_value (json_object_get (request, "provider"));
    const char *digits = provider != NULL ? provider : json_string_value (json_object_get (request, "order"));
    struct id id;
    void *memory;
    if (digits == NULL || id_parse (bytes_text (digits), &id) != STATUS_OK)
        return cli_complain (CLI_USAGE, "a time needs a provider or an order, on whose clocks it is read");
    if (provider == NULL) {
        struct order_get_request get = {.order = id};
        if (cli_ask (directory->client, METHOD_NUMBER_ORDER_GET, &get, NULL, &memory) != MAITRE_OK)
            return cli_failed (directory->cli, maitre_error (directory->client));
        id = ((const struct order_get_reply *) memory)->order.provider;
        free (memory);
    }
    return directory_look_up_zone (directory, &id, zone);
}

/* A time without a date is the next time that the clocks show it. */
static bool read_time (const struct time_zone *zone, const char *text, struct date *date)
{
    char dated[80];
    if (date_read (text, DATE_ORDER_UNKNOWN, date) == DATE_FINE)
        return date->hour >= 0;
    snprintf (dated, sizeof dated, "2000-01-01 %.60s", text);
    if (date_read (dated, DATE_ORDER_UNKNOWN, date) != DATE_FINE || date->hour < 0 || date->has_offset)
        return false;
    struct date now = date_at (zone, (int64_t) (cli_clock_ms (CLOCK_REALTIME) / 1000));
    date->day = now.day + (date->hour * 3600 + date->seconds < now.hour * 3600 + now.seconds ? 1 : 0);
    return true;
}

int order_words_resolve_times (struct directory *directory, const struct codec_type *type, json_t *request)
{
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        const char *text = json_string_value (json_object_get (request, field->name));
        const struct time_zone *zone = NULL;
        struct date date;
        if (text == NULL || !(json_value_is_local_time (field) || json_value_is_time (field)))
            continue;
        int code = find_zone (directory, request, &zone);
        if (code != CLI_OK)
            return code;
        if (json_value_is_time (field) && date_read (text, DATE_ORDER_UNKNOWN, &date) != DATE_FINE)
            return cli_complain (CLI_USAGE, "--%s must be a date or time such as \"2027-03-28 19:30\", not %s",
                json_value_local_option (field), text);
        if (json_value_is_local_time (field) && !read_time (zone, text, &date))
            return cli_complain (CLI_USAGE, "--at must be a time such as 19:30 or \"2027-03-28 19:30\", not %s", text);
        uint64_t minute = 0;
        const char *why = date_bucket (zone, &date, 60, false, &minute);
        if (why != NULL)
            return cli_complain (CLI_USAGE, "%s %s", text, why);
        json_object_set_new (request, field->name, json_integer ((json_int_t) minute * 60000));
    }
    return CLI_OK;
}

static int find_line (const struct order *order, const char *name, json_t *request)
{
    size_t found = 0, count = 0;
    for (size_t i = 0; i < order->lines_count; i++) {
        char sold[NAME_TEXT_LEN_MAX + 1] = "";
        if (order->lines[i].has_name)
            memcpy (sold, order->lines[i].name.data, order->lines[i].name.len);
        if (text_same (sold, name)) {
            found = i + 1;
            count++;
        }
    }
    if (count != 1)
        return cli_complain (CLI_USAGE, "the order has %s %s; give the line's position in maitre order get",
            count == 0 ? "no" : "several lines of", name);
    json_object_set_new (request, "line", json_integer ((json_int_t) found));
    return CLI_OK;
}

int order_words_resolve_line (struct directory *directory, json_t *request)
{
    const char *name = json_string_value (json_object_get (request, "line"));
    const json_t *payment = json_object_get (request, "payment");
    const char *digits = json_string_value (payment != NULL ? payment : json_object_get (request, "order"));
    struct order_get_request order = {0};
    void *memory;
    if (name == NULL || digits == NULL || id_parse (bytes_text (digits), &order.order) != STATUS_OK)
        return CLI_OK;
    if (payment != NULL) {
        if (cli_ask (directory->client, METHOD_NUMBER_PAY_GET, &(struct pay_get_request){order.order}, NULL, &memory) !=
            MAITRE_OK)
            return cli_failed (directory->cli, maitre_error (directory->client));
        order.order = ((const struct pay_get_reply *) memory)->payment.about;
        free (memory);
    }
    if (cli_ask (directory->client, METHOD_NUMBER_ORDER_GET, &order, NULL, &memory) != MAITRE_OK)
        return cli_failed (directory->cli, maitre_error (directory->client));
    int code = find_line (&((const struct order_get_reply *) memory)->order, name, request);
    free (memory);
    return code;
}

void order_words_complete_dish (json_t *request)
{
    const char *kind = json_string_value (json_object_get (request, "kind"));
    const char *by = json_string_value (json_object_get (request, "bucket_kind"));
    bool is_ingredient = kind != NULL && strcmp (kind, "quota") == 0 &&
                         json_object_get (json_object_get (request, "dish"), "daily_stock") != NULL;
    if (kind == NULL || (strcmp (kind, "dish") != 0 && !is_ingredient) || json_object_get (request, "version") != NULL)
        return;
    if (json_object_get (request, "capacity") == NULL)
        json_object_set_new (request, "capacity", json_integer (UNIT_COUNT_MAX));
    if (json_object_get (request, "first_bucket") != NULL || json_object_get (request, "last_bucket") != NULL ||
        (by != NULL && strcmp (by, "pool") != 0))
        return;
    json_object_set_new (request, "bucket_kind", json_string ("pool"));
    json_object_set_new (request, "first_bucket", json_integer (0));
    json_object_set_new (request, "last_bucket", json_integer (0));
}
