/* From "Double" and "2026-12-24" to an id and 20811.
 */
#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "client/formats/date_show.h"
#include "client/formats/json_value.h"
#include "client/formats/prices.h"
#include "client/formats/terms_text.h"
#include "client/formats/text.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/booking_find.h"
#include "client/formats/options_text.h"
#include "client/cli/requests/choices.h"
#include "client/cli/requests/order_words.h"
#include "client/cli/requests/resolve.h"
#include "schemas/generated/days.h"

static bool is_id (const char *text)
{
    struct id id;
    return text == NULL || id_parse (bytes_text (text), &id) == STATUS_OK;
}

static json_t *id_json (const struct id *id)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (id, digits);
    return json_string (digits);
}

/* The API key of that name which is not revoked. If there is none, `or_revoked` accepts a revoked one. */
static int find_key (struct directory *directory, const char *name, bool or_revoked, struct id *found)
{
    struct list_api_keys_request request = {.has_page_size = true, .page_size = CLI_PAGE_SIZE};
    struct cli_page page;
    size_t live = 0, revoked = 0;
    do {
        void *memory;
        if (cli_ask (directory->client, METHOD_NUMBER_AUTH_LIST_API_KEYS, &request, NULL, &memory) != MAITRE_OK)
            return cli_failed (directory->cli, maitre_error (directory->client));
        const struct list_api_keys_reply *reply = memory;
        for (size_t i = 0; i < reply->keys_count; i++) {
            char known[DIRECTORY_NAME_SIZE];
            snprintf (
                known, sizeof known, "%.*s", (int) reply->keys[i].name.len, (const char *) reply->keys[i].name.data);
            if (!text_same (known, name) || (reply->keys[i].revoked && (live > 0 || !or_revoked)))
                continue;
            *found = reply->keys[i].key;
            ++*(reply->keys[i].revoked ? &revoked : &live);
        }
        request.has_page_token = cli_next_page (&page, reply->has_page_token, reply->page_token);
        request.page_token = page.token;
        free (memory);
    } while (request.has_page_token);
    size_t matches = live > 0 ? live : revoked;
    if (matches == 1)
        return CLI_OK;
    return cli_complain (CLI_USAGE,
        matches == 0 ? "there is no API key %s; see maitre auth api-key list"
                     : "several API keys are called %s; write the digits of one, from maitre "
                       "auth api-key list",
        name);
}

/* The user with this login, or else the guest with this name. */
static int find_customer (struct directory *directory, const char *name, struct id *found)
{
    struct find_person_request request = {.login = bytes_text (name)};
    void *memory;
    if (request.login.len < LOGIN_LEN_MIN || request.login.len > LOGIN_LEN_MAX)
        return booking_find_guest (directory, name, found);
    if (cli_ask (directory->client, METHOD_NUMBER_MESSAGE_FIND_PERSON, &request, NULL, &memory) != MAITRE_OK) {
        const struct maitre_error *error = maitre_error (directory->client);
        return error->status == MAITRE_NOT_FOUND ? booking_find_guest (directory, name, found)
                                                 : cli_failed (directory->cli, error);
    }
    *found = ((const struct find_person_reply *) memory)->person;
    free (memory);
    return CLI_OK;
}

static int find_user (struct directory *directory, const char *login, struct id *found)
{
    struct find_person_request request = {.login = bytes_text (login)};
    void *memory;
    if (cli_ask (directory->client, METHOD_NUMBER_MESSAGE_FIND_PERSON, &request, NULL, &memory) != MAITRE_OK)
        return cli_failed (directory->cli, maitre_error (directory->client));
    *found = ((const struct find_person_reply *) memory)->person;
    free (memory);
    return CLI_OK;
}

/* Whose account: a provider's, or that of who has this login. */
static int find_owner (struct directory *directory, const char *name, struct id *found)
{
    struct find_person_request request = {.login = bytes_text (name)};
    const struct known *known;
    void *memory;
    if (request.login.len <= LOGIN_LEN_MAX &&
        cli_ask (directory->client, METHOD_NUMBER_MESSAGE_FIND_PERSON, &request, NULL, &memory) == MAITRE_OK) {
        *found = ((const struct find_person_reply *) memory)->person;
        free (memory);
        return CLI_OK;
    }
    if (strcmp (maitre_error (directory->client)->reason, "AMBIGUOUS_LOGIN") == 0)
        return cli_failed (directory->cli, maitre_error (directory->client));
    int code = directory_find (directory, DIRECTORY_PROVIDER, name, &known);
    if (code == CLI_OK)
        *found = known->id;
    return code;
}

/* Names of offers are those of the provider that the request or the user named. */
static int find_at_home (
    struct directory *directory, enum directory_what what, const char *name, const struct known **known)
{
    int code = directory_go_home (directory, false);
    return code == CLI_OK ? directory_find (directory, what, name, known) : code;
}

/* A series is named by one of its bookings. */
static int find_series (struct directory *directory, const char *name, struct id *found)
{
    struct reserve_get_request request;
    void *memory;
    int code = booking_find (directory, BOOKING_RESERVATION, name, &request.reservation);
    if (code != CLI_OK)
        return code;
    if (cli_ask (directory->client, METHOD_NUMBER_RESERVE_GET, &request, NULL, &memory) != MAITRE_OK)
        return cli_failed (directory->cli, maitre_error (directory->client));
    *found = ((const struct reserve_get_reply *) memory)->reservation.series;
    free (memory);
    return id_is_zero (found) ? cli_complain (CLI_NOT_FOUND, "the booking %s is not part of a series", name) : CLI_OK;
}

/* The id that a name in this field means. */
static int find_named (struct directory *directory, const char *field, const char *name, struct id *found)
{
    const struct known *known = NULL;
    int code;
    if (strcmp (field, "series") == 0)
        return find_series (directory, name, found);
    if (strcmp (field, "reservation") == 0 || strcmp (field, "replaces") == 0 || strcmp (field, "order") == 0)
        return booking_find (directory, field[0] == 'o' ? BOOKING_ORDER : BOOKING_RESERVATION, name, found);
    if (strcmp (field, "about") == 0 || strcmp (field, "also") == 0 || strcmp (field, "target") == 0)
        return booking_find (directory, BOOKING_ANY, name, found);
    if (strcmp (field, "payment") == 0)
        return payment_find (directory, name, found);
    if (strcmp (field, "owner") == 0)
        return find_owner (directory, name, found);
    if (strcmp (field, "key") == 0 || strcmp (field, "maker") == 0 || strcmp (field, "hand_over_to") == 0)
        return find_key (directory, name, true, found);
    if (strcmp (field, "member") == 0)
        return find_key (directory, name, false, found);
    if (strcmp (field, "user") == 0)
        return find_user (directory, name, found);
    if (strcmp (field, "customer") == 0)
        return find_customer (directory, name, found);
    if (strcmp (field, "provider") == 0)
        code = directory_find (directory, DIRECTORY_PROVIDER, name, &known);
    else if (strcmp (field, "offer") == 0 || strcmp (field, "offers") == 0 || strcmp (field, "quota") == 0)
        code = find_at_home (directory, DIRECTORY_OFFER, name, &known);
    else if (strcmp (field, "id") == 0)
        code = find_at_home (directory, DIRECTORY_ANY, name, &known);
    else
        return cli_complain (CLI_USAGE, "%s must be 32 hexadecimal digits, not %s", field, name);
    if (code == CLI_OK)
        *found = known->id;
    return code;
}

static int resolve_ids (struct directory *directory, const struct codec_field *field, json_t *object)
{
    json_t *value = json_object_get (object, field->name);
    size_t count = json_is_array (value) ? json_array_size (value) : 1;
    for (size_t i = 0; i < count; i++) {
        const char *text = json_string_value (json_is_array (value) ? json_array_get (value, i) : value);
        struct id id;
        if (is_id (text))
            continue;
        int code = find_named (directory, field->name, text, &id);
        if (code != CLI_OK)
            return code;
        if (json_is_array (value))
            json_array_set_new (value, i, id_json (&id));
        else
            json_object_set_new (object, field->name, id_json (&id));
    }
    return CLI_OK;
}

/* How the buckets of an offer are numbered. */
struct counting {
    const char *name; /* of the offer */
    uint64_t kind;
    uint32_t bucket_s, phase_s; /* zone.h */
    const struct time_zone *zone;
};

/* Unless its request has a start minute, a stored offer keeps its own, and a new one takes it from its first day or hour. */
static uint32_t find_phase (struct directory *directory, json_t *offer, const struct counting *counting)
{
    const char *digits = json_string_value (json_object_get (offer, "offer"));
    const char *first = json_string_value (json_object_get (offer, "first_bucket"));
    const json_t *given = json_object_get (offer, "start_minute");
    struct date date;
    struct id id;
    if (given != NULL || !zone_on_clock (counting->bucket_s))
        return zone_phase_s (counting->bucket_s, (uint64_t) json_integer_value (given));
    const struct known *stored =
        digits != NULL && id_parse (bytes_text (digits), &id) == STATUS_OK ? directory_get (directory, &id) : NULL;
    if (stored != NULL && zone_on_clock (stored->bucket_s))
        return zone_phase_s (counting->bucket_s, stored->start_minute);
    if (first == NULL || date_read (first, DATE_ORDER_UNKNOWN, &date) != DATE_FINE)
        return 0;
    uint64_t minute = date_start_minute (counting->zone, &date, counting->bucket_s);
    if (minute > 0)
        json_object_set_new (offer, "start_minute", json_integer ((json_int_t) minute));
    return zone_phase_s (counting->bucket_s, minute);
}

/* Of the object's offer; a new offer says so itself. */
static int find_counting (struct directory *directory, json_t *object, struct counting *counting)
{
    const char *given = json_string_value (json_object_get (object, "bucket_kind"));
    const char *digits = json_string_value (json_object_get (object, "offer"));
    struct id id;
    int code = CLI_OK;
    *counting = (struct counting){.name = "the offer", .kind = BUCKET_KIND_SLOT};
    if (json_object_get (object, "capacity") != NULL && json_object_get (object, "price_minor") != NULL) {
        const char *provider = json_string_value (json_object_get (object, "provider"));
        if (given != NULL && codec_enum_value (&bucket_kind_enum, bytes_text (given), &counting->kind) != STATUS_OK)
            return cli_complain (CLI_USAGE, "bucket_kind must be slot, pool, night or hour, not %s", given);
        counting->bucket_s =
            zone_bucket_s (counting->kind, (uint64_t) json_integer_value (json_object_get (object, "slot_minutes")));
        if (zone_on_clock (counting->bucket_s) && provider != NULL &&
            id_parse (bytes_text (provider), &id) == STATUS_OK)
            code = directory_look_up_zone (directory, &id, &counting->zone);
        if (code == CLI_OK)
            counting->phase_s = find_phase (directory, object, counting);
        return code;
    }
    if (digits == NULL)
        digits = json_string_value (json_array_get (json_object_get (object, "offers"), 0));
    if (digits == NULL || id_parse (bytes_text (digits), &id) != STATUS_OK)
        return cli_complain (CLI_USAGE, "a date needs an offer, which says what is booked by the night or by the hour");
    const struct known *offer;
    code = directory_look_up (directory, &id, &offer);
    if (code != CLI_OK)
        return code;
    if (offer == NULL)
        return cli_complain (CLI_NOT_FOUND, "there is no offer %s to which the date could belong", digits);
    *counting = (struct counting){
        .name = offer->name, .kind = offer->bucket_kind, .bucket_s = offer->bucket_s, .phase_s = offer->phase_s};
    if (zone_on_clock (offer->bucket_s))
        code = directory_look_up_zone (directory, &offer->provider, &counting->zone);
    return code;
}

/* The number of the date; `last`: of a whole day the last hour. */
static int number_date (const struct date *date, const char *text, const struct counting *counting, bool whole_day,
    bool last, json_int_t *out)
{
    uint64_t bucket = 0;
    if (!zone_on_clock (counting->bucket_s)) {
        *out = date->day;
        return date->hour < 0
                   ? CLI_OK
                   : cli_complain (CLI_USAGE, "%s is not given by the hour: write the date alone", counting->name);
    }
    if (date->hour < 0 && !whole_day)
        return cli_complain (
            CLI_USAGE, "%s is given by the hour: write one with the date, such as 2027-03-28T09", counting->name);
    const char *why = date_phased_bucket (counting->zone, date, counting->bucket_s, counting->phase_s, last, &bucket);
    if (why != NULL)
        return cli_complain (CLI_USAGE, "%s %s", text, why);
    *out = (json_int_t) bucket;
    return CLI_OK;
}

/* An update that repeats the prices without their times of day keeps those times, unless it clears the list. */
static int clear_price_times (struct directory *directory, json_t *request)
{
    const char *digits = json_string_value (json_object_get (request, "offer"));
    struct catalog_get_request get;
    bool has_times = false;
    void *memory;
    if (json_integer_value (json_object_get (request, "version")) == 0 || digits == NULL ||
        id_parse (bytes_text (digits), &get.id) != STATUS_OK)
        return CLI_OK;
    if (cli_ask (directory->client, METHOD_NUMBER_CATALOG_GET, &get, NULL, &memory) != MAITRE_OK)
        return cli_failed (directory->cli, maitre_error (directory->client));
    const struct offer *stored = &((const struct catalog_get_reply *) memory)->offer;
    for (size_t i = 0; i < stored->prices_count; i++)
        has_times = has_times || stored->prices[i].has_from_minute;
    free (memory);
    struct json_value_error error;
    if (has_times && !json_value_set (&put_offer_request_type, request, "clear", "prices", &error))
        return cli_complain (CLI_FAILED, "%s", error.text);
    return CLI_OK;
}

/* The words of --prices, by what the new offer says of itself. */
static int resolve_prices (struct directory *directory, json_t *request)
{
    static const char field[] = "prices";
    const char *text = json_string_value (json_object_get (request, field));
    const char *currency = json_string_value (json_object_get (request, "currency"));
    struct offer_price prices[PRICES_MAX];
    struct counting counting;
    char why[PRICES_WHY_SIZE];
    size_t count;
    if (text == NULL)
        return CLI_OK;
    int code = find_counting (directory, request, &counting);
    if (code != CLI_OK)
        return code;
    const struct prices_terms terms = {
        counting.bucket_s, counting.zone, currency != NULL ? currency : "", counting.phase_s};
    if (!prices_read (text, &terms, prices, &count, why))
        return cli_complain (CLI_USAGE, "prices: %s", why);
    json_t *array = json_array ();
    for (size_t i = 0; i < count; i++)
        json_array_append_new (array, json_value_from (&offer_price_type, &prices[i]));
    json_object_set_new (request, field, array);
    return clear_price_times (directory, request);
}

/* The words of --options, likewise. */
static int resolve_options (json_t *request)
{
    const char *text = json_string_value (json_object_get (request, "options"));
    const char *currency = json_string_value (json_object_get (request, "currency"));
    char why[OPTIONS_TEXT_WHY_SIZE];
    json_t *options = text != NULL ? options_text_read (text, currency != NULL ? currency : "", why) : NULL;
    if (options != NULL)
        json_object_set_new (request, "options", options);
    return text == NULL || options != NULL ? CLI_OK : cli_complain (CLI_USAGE, "options: %s", why);
}

/* The words of --deposit, --cancellation and --no-show, likewise. */
static int resolve_terms (json_t *request)
{
    const char *currency = json_string_value (json_object_get (request, "currency")), *field = "";
    const char *why = terms_text_resolve (json_object_get (request, "terms"), currency != NULL ? currency : "", &field);
    return why == NULL ? CLI_OK : cli_complain (CLI_USAGE, "%s %s", field, why);
}

/* An update of an offer need not repeat how it is sold, but its dates are read by that. */
static int resolve_unit (struct directory *directory, json_t *request)
{
    struct id id;
    if (json_object_get (request, "version") == NULL || json_object_get (request, "offer") == NULL)
        return CLI_OK;
    int code = resolve_ids (directory, json_value_field (&put_offer_request_type, "offer"), request);
    const char *digits = json_string_value (json_object_get (request, "offer"));
    if (code != CLI_OK || digits == NULL || id_parse (bytes_text (digits), &id) != STATUS_OK)
        return code;
    const struct known *offer;
    code = directory_look_up (directory, &id, &offer);
    if (code != CLI_OK)
        return code;
    const char *kind = offer != NULL ? codec_enum_name (&bucket_kind_enum, offer->bucket_kind) : NULL;
    const char *given = json_string_value (json_object_get (request, "bucket_kind"));
    if (kind == NULL || (given != NULL && strcmp (given, kind) != 0))
        return CLI_OK;
    json_object_set_new (request, "bucket_kind", json_string (kind));
    const json_t *clear = json_object_get (request, "clear");
    for (size_t i = 0; i < json_array_size (clear); i++)
        if (strcmp (json_string_value (json_array_get (clear, i)), "slot_minutes") == 0)
            return CLI_OK;
    if (offer->bucket_kind == BUCKET_KIND_SLOT && offer->bucket_s > 0 &&
        json_object_get (request, "slot_minutes") == NULL)
        json_object_set_new (request, "slot_minutes", json_integer (offer->bucket_s / 60));
    return CLI_OK;
}

/* --clear takes the names of options, such as cancel-fee. The call takes paths, such as policy.cancel_fee_minor. */
static int resolve_clear (const struct codec_type *type, json_t *names)
{
    for (size_t i = 0; i < json_array_size (names); i++) {
        const char *name = json_string_value (json_array_get (names, i)), *map = NULL;
        char amount[80];
        snprintf (amount, sizeof amount, "%.60s_minor", name);
        const struct codec_field *field = json_value_field (type, name);
        if (field == NULL)
            field = json_value_field (type, amount);
        if (field == NULL)
            return cli_complain (CLI_USAGE, "--clear takes the name of an option, such as tax-rate, not %s", name);
        for (uint32_t k = 0; k < type->field_count; k++)
            if (json_value_is_open (&type->fields[k]) &&
                codec_field_by_name (type->fields[k].type, bytes_text (field->name)) == field)
                map = type->fields[k].name;
        json_array_set_new (
            names, i, map != NULL ? json_sprintf ("%s.%s", map, field->name) : json_string (field->name));
    }
    return CLI_OK;
}

/* Without its currency, a price may have been read with the wrong number of decimals. */
static int resolve_days (json_t *request)
{
    if (json_object_get (request, "price_minor") != NULL && json_object_get (request, "currency") == NULL)
        return cli_complain (CLI_USAGE, "the price needs its currency; write --price \"GBP 90.00\"");
    return resolve_clear (&set_days_request_type, json_object_get (request, "clear"));
}

/* Who names no date means the one bucket of a pool; anything else needs one. */
static int add_first (struct directory *directory, const struct codec_type *type, json_t *object)
{
    struct counting counting;
    const char *digits = json_string_value (json_object_get (object, "offer"));
    struct id id;
    if ((type != &reserve_item_type && type != &avail_query_type) || json_object_get (object, "first") != NULL)
        return CLI_OK;
    int code = find_counting (directory, object, &counting);
    if (code == CLI_OK && counting.kind != BUCKET_KIND_POOL)
        code = cli_complain (CLI_USAGE, "%s needs a date: %s:2026-12-24", counting.name, counting.name);
    if (code == CLI_OK && id_parse (bytes_text (digits), &id) == STATUS_OK)
        json_object_set_new (object, "first", json_integer ((json_int_t) directory_get (directory, &id)->first_bucket));
    return code;
}

/* Dates among the buckets of one object. A day without an hour is whole where it bounds a range, or where a number of hours could be named and is
 * not. */
static int resolve_dates (struct directory *directory, const struct codec_type *type, json_t *object)
{
    struct counting counting = {0};
    const struct codec_field *count = codec_field_by_name (type, BYTES_LITERAL ("count"));
    bool taken = strcmp (type->name, "reserve_item") == 0 || strcmp (type->name, "order_line") == 0 ||
                 strcmp (type->name, "avail_find_common_request") == 0;
    bool whole_day = !taken && (count == NULL || json_object_get (object, "count") == NULL);
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        const char *text = json_string_value (json_object_get (object, field->name));
        struct date date;
        json_int_t number = 0;
        if (text == NULL || !json_value_is_bucket (field) || date_read (text, DATE_ORDER_UNKNOWN, &date) != DATE_FINE ||
            strspn (text, "0123456789") == strlen (text))
            continue;
        int code = counting.name == NULL ? find_counting (directory, object, &counting) : CLI_OK;
        if (code == CLI_OK)
            code = number_date (&date, text, &counting, whole_day, strncmp (field->name, "last", 4) == 0, &number);
        if (code != CLI_OK)
            return code;
        json_object_set_new (object, field->name, json_integer (number));
        if (zone_on_clock (counting.bucket_s) && date.hour < 0 && count != NULL) {
            uint64_t next =
                zone_first_phased (counting.zone, (uint64_t) date.day + 1, counting.bucket_s, counting.phase_s);
            json_object_set_new (object, "count", json_integer ((json_int_t) next - number));
        }
    }
    return CLI_OK;
}

static int by_name (const struct known *a, const struct known *b)
{
    int names = strcmp (a->name, b->name);
    return names != 0 ? names : memcmp (a->id.b, b->id.b, sizeof a->id.b);
}

/* The provider's offer that comes next by its name; after NULL the first. */
static const struct known *next_offer (
    const struct directory *directory, const struct known *provider, const struct known *after)
{
    const struct known *next = NULL;
    for (size_t i = 0; i < directory->count; i++) {
        const struct known *offer = directory->known[i];
        if (offer->is_offer && !offer->archived && id_equal (&offer->provider, &provider->id) &&
            (after == NULL || by_name (offer, after) > 0) && (next == NULL || by_name (offer, next) < 0))
            next = offer;
    }
    return next;
}

/* "Seaview:2026-12-24:7" asks about all that Seaview offers: a query for each. */
static int expand_queries (struct directory *directory, json_t *queries)
{
    for (size_t i = 0; i < json_array_size (queries); i++) {
        json_t *query = json_array_get (queries, i);
        const char *name = json_string_value (json_object_get (query, "offer"));
        const struct known *known;
        if (is_id (name))
            continue;
        int code = find_at_home (directory, DIRECTORY_ANY, name, &known);
        if (code != CLI_OK)
            return code;
        if (known->is_offer) {
            json_object_set_new (query, "offer", id_json (&known->id));
            continue;
        }
        code = directory_load (directory, DIRECTORY_OFFER, known);
        if (code != CLI_OK)
            return code;
        size_t at = i;
        for (const struct known *offer = NULL; (offer = next_offer (directory, known, offer)) != NULL;) {
            json_t *one = json_copy (query);
            json_object_set_new (one, "offer", id_json (&offer->id));
            json_array_insert_new (queries, ++at, one);
        }
        if (at == i)
            return cli_complain (CLI_USAGE, "%s offers nothing yet", known->name);
        json_array_remove (queries, i);
    }
    return CLI_OK;
}

static int resolve_where (struct directory *directory, json_t *request)
{
    const char *word = json_string_value (json_object_get (request, "id"));
    struct id id;
    if (is_id (word))
        return CLI_OK;
    int code = booking_find_anything (directory, word, &id);
    if (code == CLI_OK)
        json_object_set_new (request, "id", id_json (&id));
    return code;
}

/* An id that the request gives to something new is no name. */
static bool is_new (const char *made, const char *field)
{
    static const char *const fresh[] = {"reservation", "order", "key", "payment", "series"};
    for (size_t i = 0; made != NULL && i < sizeof fresh / sizeof *fresh; i++)
        if (strcmp (field, fresh[i]) == 0 && strncmp (made, field, strlen (field)) == 0)
            return true;
    return false;
}

int resolve_request (struct directory *directory, const struct codec_type *type, json_t *request, const char *made)
{
    static const char provider[] = "provider";
    int code = CLI_OK;
    const struct codec_field *first = codec_field_by_name (type, BYTES_LITERAL (provider));
    if (type == &where_request_type)
        return resolve_where (directory, request);
    if (type == &avail_check_request_type)
        code = expand_queries (directory, json_object_get (request, "queries"));
    if (first != NULL && json_object_get (request, provider) != NULL)
        code = resolve_ids (directory, first, request);
    const char *home = first != NULL ? json_string_value (json_object_get (request, provider)) : NULL;
    if (code == CLI_OK && home != NULL && id_parse (bytes_text (home), &directory->home_id) == STATUS_OK)
        directory->has_home_id = true;
    if (code == CLI_OK && (type == &put_offer_request_type || type == &put_provider_request_type))
        code = resolve_clear (type, json_object_get (request, "clear"));
    if (code == CLI_OK && type == &put_offer_request_type)
        code = resolve_unit (directory, request);
    if (code == CLI_OK && type == &put_offer_request_type)
        code = resolve_prices (directory, request);
    if (code == CLI_OK && type == &put_offer_request_type)
        code = resolve_options (request);
    if (code == CLI_OK && type == &put_offer_request_type)
        code = resolve_terms (request);
    if (code == CLI_OK && type == &set_days_request_type)
        code = resolve_days (request);
    if (code == CLI_OK && type == &order_line_type)
        code = choices_split (directory, request);
    for (uint32_t i = 0; i < type->field_count && code == CLI_OK; i++) {
        const struct codec_field *field = &type->fields[i];
        json_t *value = json_object_get (request, field->name), *element;
        size_t index;
        if (value == NULL || is_new (made, field->name))
            continue;
        if (field->kind == CODEC_ID)
            code = resolve_ids (directory, field, request);
        else if (field->kind == CODEC_MAP && json_is_object (value))
            code = resolve_request (directory, field->type, value, NULL);
        else if (field->kind == CODEC_MAP)
            json_array_foreach (value, index, element)
            {
                if (code == CLI_OK)
                    code = resolve_request (directory, field->type, element, NULL);
            }
    }
    if (code == CLI_OK)
        code = order_words_resolve_times (directory, type, request);
    if (code == CLI_OK)
        code = add_first (directory, type, request);
    return code != CLI_OK ? code : resolve_dates (directory, type, request);
}
