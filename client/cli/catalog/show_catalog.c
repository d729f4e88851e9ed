/* Answers about providers, offers and what is free, for people.
 */
#include <stdlib.h>

#include "client/cli/catalog/catalog.h"
#include "client/cli/catalog/show_menu.h"
#include "client/cli/catalog/show_terms.h"
#include "client/cli/connection/connection.h"
#include "client/formats/date_show.h"
#include "schemas/formats/money.h"
#include "client/formats/prices.h"
#include "client/cli/names/show.h"

static void add_bytes (struct grid *grid, bool has, struct bytes text)
{
    grid_addf (grid, "%.*s", has ? (int) text.len : 0, (const char *) text.data);
}

static uint32_t offer_bucket_s (const struct offer *offer)
{
    return zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
}

static uint32_t offer_phase_s (const struct offer *offer)
{
    return zone_phase_s (offer_bucket_s (offer), offer->start_minute);
}

static void write_bucket (FILE *out, struct directory *directory, const struct offer *offer, uint64_t bucket)
{
    char text[DATE_TEXT_SIZE];
    const struct time_zone *zone = directory_zone (directory, directory_get (directory, &offer->provider));
    fputs (date_show_phased (zone, offer_bucket_s (offer), offer_phase_s (offer), bucket, text), out);
}

static const char *state_name (const struct offer *offer)
{
    return offer->has_archived ? "archived" : codec_enum_name (&offer_state_enum, offer->state);
}

static void add_bucket (struct grid *grid, struct directory *directory, const struct offer *offer, uint64_t bucket)
{
    FILE *out = grid_begin (grid);
    if (offer->bucket_kind != BUCKET_KIND_POOL)
        write_bucket (out, directory, offer, bucket);
    grid_end (grid);
}

static void add_known_bucket (
    struct grid *grid, struct directory *directory, const struct known *offer, uint64_t bucket)
{
    FILE *out = grid_begin (grid);
    if (offer == NULL || offer->bucket_kind != BUCKET_KIND_POOL)
        show_bucket (out, directory, offer != NULL ? &offer->id : NULL, offer != NULL ? offer->bucket_s : 0, bucket);
    grid_end (grid);
}

/* Whose offers they are is said only where it is not all one provider's. */
static void show_offers (struct directory *directory, const json_t *reply)
{
    static const char *const titles[] = {"Offer", "Price", "Units", "From", "To", "State", "Of"};
    struct grid grid = {.right = {[1] = true, [2] = true}, .whole = {[3] = true, [4] = true, [5] = true}};
    char digits[ID_TEXT_LEN + 1];
    size_t index;
    json_t *row, *rows = json_object_get (reply, "offers");
    const char *first = json_string_value (json_object_get (json_array_get (rows, 0), "provider"));
    bool several = false;
    json_array_foreach (rows, index, row)
    {
        const char *provider = json_string_value (json_object_get (row, "provider"));
        several = several || first == NULL || provider == NULL || strcmp (first, provider) != 0;
    }
    show_titles (&grid, titles, several ? 7 : 6);
    json_array_foreach (rows, index, row)
    {
        struct offer *offer = show_struct (&offer_type, row);
        if (offer == NULL)
            continue;
        add_bytes (&grid, true, offer->name);
        show_money (&grid, offer->price_minor, offer->currency);
        char units[SHOW_MENU_UNITS_SIZE];
        if (offer->dish.has_daily_stock)
            grid_addf (&grid, "%llu a day", (unsigned long long) offer->dish.daily_stock);
        else
            grid_add (&grid, show_menu_units (offer->capacity, units));
        add_bucket (&grid, directory, offer, offer->first_bucket);
        add_bucket (&grid, directory, offer, offer->last_bucket);
        grid_add (&grid, state_name (offer));
        if (several)
            grid_add (&grid, directory_name (directory, &offer->provider, digits));
        free (offer);
    }
    show_table (&grid, reply, "offers");
}

static void show_providers (const json_t *reply)
{
    static const char *const titles[] = {"Provider", "Kind", "Address", "Description"};
    struct grid grid = {.whole = {[1] = true}};
    size_t index;
    json_t *row;
    show_titles (&grid, titles, 4);
    json_array_foreach (json_object_get (reply, "providers"), index, row)
    {
        struct provider *provider = show_struct (&provider_type, row);
        if (provider == NULL)
            continue;
        add_bytes (&grid, true, provider->name);
        grid_add (&grid, codec_enum_name (&provider_kind_enum, provider->kind));
        add_bytes (&grid, provider->has_address, provider->address);
        add_bytes (&grid, provider->has_description, provider->description);
        free (provider);
    }
    show_table (&grid, reply, "providers");
}

/* ---- what is free */

static void add_free (struct grid *grid, const struct avail_row *row)
{
    const char *note = row->closed            ? "closed, "
                       : row->past            ? "past, "
                       : row->not_yet_on_sale ? "not on sale yet, "
                       : row->shut            ? "shut, "
                       : row->no_arrival      ? "no arrival, "
                                              : "";
    if (row->has_free)
        grid_addf (grid, "%s%llu of %llu", note, (unsigned long long) row->free, (unsigned long long) row->total);
    else /* a node of an earlier release has answered */
        grid_addf (grid, "%s? of %llu", note, (unsigned long long) row->total);
}

/* One offer: a line a day with the breakdown. */
static void show_one_offer (struct directory *directory, const struct avail_check_reply *reply)
{
    static const char *const titles[] = {"", "Free", "Held", "Booked"};
    struct grid grid = {.right = {[1] = true, [2] = true, [3] = true}};
    const struct known *offer = directory_get (directory, &reply->rows[0].offer);
    show_titles (&grid, titles, 4);
    for (size_t i = 0; i < reply->rows_count; i++) {
        const struct avail_row *row = &reply->rows[i];
        add_known_bucket (&grid, directory, offer, row->bucket);
        add_free (&grid, row);
        grid_addf (&grid, "%llu", (unsigned long long) row->held);
        grid_addf (&grid, "%llu", (unsigned long long) row->confirmed);
    }
    show_table (&grid, NULL, "rows");
}

static size_t column_of (struct id offers[GRID_COLUMNS_MAX], size_t *count, const struct id *offer)
{
    size_t at = 0;
    while (at < *count && !id_equal (&offers[at], offer))
        at++;
    if (at == *count && at < GRID_COLUMNS_MAX - 1)
        offers[(*count)++] = *offer;
    return at;
}

/* Several offers beside each other, a line a day. The rows come offer by offer. */
static void show_offers_beside (struct directory *directory, const struct avail_check_reply *reply)
{
    struct grid grid = {0};
    struct id offers[GRID_COLUMNS_MAX];
    char digits[ID_TEXT_LEN + 1];
    size_t count = 0;
    bool more = false;
    for (size_t i = 0; i < reply->rows_count; i++)
        more = column_of (offers, &count, &reply->rows[i].offer) == GRID_COLUMNS_MAX - 1 || more;
    grid.columns = count + 1;
    grid_add (&grid, "Free");
    for (size_t i = 0; i < count; i++) {
        grid.right[i + 1] = true;
        grid_add (&grid, directory_name (directory, &offers[i], digits));
    }
    for (uint64_t next = 0; next != UINT64_MAX;) { /* the next bucket that any row has */
        uint64_t bucket = UINT64_MAX;
        for (size_t i = 0; i < reply->rows_count; i++)
            if (reply->rows[i].bucket >= next && reply->rows[i].bucket < bucket)
                bucket = reply->rows[i].bucket;
        next = bucket == UINT64_MAX ? UINT64_MAX : bucket + 1;
        if (bucket == UINT64_MAX)
            break;
        const struct known *first = directory_get (directory, &offers[0]);
        add_known_bucket (&grid, directory, first, bucket);
        for (size_t column = 0; column < count; column++) {
            const struct avail_row *found = NULL;
            for (size_t i = 0; i < reply->rows_count && found == NULL; i++)
                if (reply->rows[i].bucket == bucket && id_equal (&reply->rows[i].offer, &offers[column]))
                    found = &reply->rows[i];
            if (found != NULL)
                add_free (&grid, found);
            else
                grid_add (&grid, "");
        }
    }
    show_table (&grid, NULL, "rows");
    if (more)
        puts ("there are more offers: ask for them by name, or add --csv");
}

static bool show_check (struct directory *directory, const json_t *json)
{
    struct avail_check_reply *reply = show_struct (&avail_check_reply_type, json);
    if (reply == NULL)
        return false;
    bool several = false;
    for (size_t i = 1; i < reply->rows_count; i++)
        several = several || !id_equal (&reply->rows[i].offer, &reply->rows[0].offer);
    if (reply->rows_count == 0)
        puts ("nothing is offered there");
    else if (several)
        show_offers_beside (directory, reply);
    else
        show_one_offer (directory, reply);
    free (reply);
    return true;
}

/* The free buckets in runs: "24 Dec 2026, 3 nights". */
static bool show_free (struct directory *directory, const struct known *offer, const json_t *json)
{
    struct avail_list_free_reply *reply = show_struct (&avail_list_free_reply_type, json);
    if (reply == NULL)
        return false;
    for (size_t i = 0, count; i < reply->buckets_count; i += count) {
        for (count = 1; i + count < reply->buckets_count && reply->buckets[i + count] == reply->buckets[i] + count;
             count++)
            ;
        fputs ("  ", stdout);
        show_when (stdout, directory, offer, reply->buckets[i], count, ", ");
        putchar ('\n');
    }
    if (reply->buckets_count == 0)
        puts (reply->has_next ? "nothing is free so far" : "nothing is free");
    if (reply->has_next) {
        fputs ("the list goes on: add --first ", stdout);
        if (offer != NULL && offer->bucket_s > 0) {
            putchar ('"');
            show_bucket (stdout, directory, &offer->id, offer->bucket_s, reply->next);
            puts ("\"");
        } else {
            printf ("%llu\n", (unsigned long long) reply->next);
        }
    }
    free (reply);
    return true;
}

static bool show_common (
    struct directory *directory, const struct known *offer, const json_t *reply, const json_t *request)
{
    json_int_t count = json_integer_value (json_object_get (request, "count"));
    if (!json_is_true (json_object_get (reply, "found"))) {
        puts ("they are never free together");
        return true;
    }
    fputs ("free together: ", stdout);
    show_when (stdout, directory, offer, (uint64_t) json_integer_value (json_object_get (reply, "first")),
        count > 0 ? (uint64_t) count : 1, ", ");
    putchar ('\n');
    return true;
}

/* ---- one provider, one offer */

static void print_field (const char *title, bool has, struct bytes text)
{
    char *line = has && text.len > 0 ? strndup ((const char *) text.data, text.len) : NULL;
    if (line == NULL)
        return;
    printf ("%s: ", title);
    text_print (stdout, line);
    putchar ('\n');
    free (line);
}

static void print_id (const struct id *id, uint64_t version)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (id, digits);
    printf ("version: %llu\nid: %s\n", (unsigned long long) version, digits);
}

/* The rules of an offer, those that it has. */
static void print_policy (const struct offer *offer, const char *currency)
{
    const struct policy *policy = &offer->policy;
    uint32_t bucket_s = offer_bucket_s (offer);
    const char *unit = bucket_s == ZONE_DAY_S ? "nights" : bucket_s == ZONE_HOUR_S ? "hours" : "slots";
    char fee[MONEY_TEXT_SIZE];
    if (policy->cancel_window_buckets > 0)
        printf ("cancelling: until %llu %s before", (unsigned long long) policy->cancel_window_buckets, unit);
    else if (policy->cancel_window_ms > 0)
        printf (
            "cancelling: for %llu minutes after the booking", (unsigned long long) policy->cancel_window_ms / 60000);
    if (policy->cancel_window_buckets > 0 || policy->cancel_window_ms > 0)
        printf (policy->cancel_fee_minor > 0 ? ", then for %s\n" : ", then no more\n",
            money_show (policy->cancel_fee_minor, currency, fee));
    if (policy->least_buckets > 1)
        printf ("customers book at least: %llu %s\n", (unsigned long long) policy->least_buckets, unit);
    if (policy->customer_limit > 0)
        printf ("for one customer: at most %llu\n", (unsigned long long) policy->customer_limit);
    if (policy->has_hold_ttl_ms)
        printf ("a hold lasts: %llu s\n", (unsigned long long) policy->hold_ttl_ms / 1000);
    if (policy->overbooking > 0)
        printf ("sold beyond the units: %llu\n", (unsigned long long) policy->overbooking);
    if (policy->sell_past)
        puts ("customers may book what is past");
    if (policy->has_opening_hours)
        puts (
            policy->opening_hours ? "customers book: within the opening hours" : "customers book: at any time of day");
    if (policy->approval)
        puts ("bookings need approval");
    if (policy->prepaid)
        puts ("customers pay in advance");
    if (policy->guests)
        puts ("customers may book without an account");
    if (policy->has_guest_units)
        printf ("without an account, in one booking: at most %llu\n", (unsigned long long) policy->guest_units);
    if (policy->has_guest_daily_units)
        printf ("without an account, in 24 hours: at most %llu\n", (unsigned long long) policy->guest_daily_units);
    if (policy->has_guest_percent)
        printf ("without an account, of the units: at most %llu %%\n", (unsigned long long) policy->guest_percent);
}

static void print_offer (struct directory *directory, const struct offer *offer)
{
    uint32_t bucket_s = offer_bucket_s (offer);
    char each[24] = "", digits[ID_TEXT_LEN + 1], code[4], price[MONEY_TEXT_SIZE];
    struct text_pieces pieces;
    if (bucket_s > 0 && bucket_s < ZONE_HOUR_S)
        snprintf (each, sizeof each, " for %u minutes", bucket_s / 60);
    else if (bucket_s > 0)
        snprintf (each, sizeof each, bucket_s == ZONE_DAY_S ? " a night" : " an hour");
    snprintf (code, sizeof code, "%.*s", (int) offer->currency.len, (const char *) offer->currency.data);
    char units[SHOW_MENU_UNITS_SIZE];
    fprintf (text_begin (&pieces), "%.*s of %s: %s, %s%s, %s unit%s", (int) offer->name.len,
        (const char *) offer->name.data, directory_name (directory, &offer->provider, digits),
        codec_enum_name (&offer_kind_enum, offer->kind), money_show (offer->price_minor, code, price), each,
        show_menu_units (offer->capacity, units), offer->capacity == 1 ? "" : "s");
    if (offer->has_people)
        fprintf (pieces.out, ", %sfor %llu %s", offer->capacity == 1 ? "" : "each ", (unsigned long long) offer->people,
            offer->people == 1 ? "person" : "people");
    char *line = text_end (&pieces);
    text_print (stdout, line);
    free (line);
    printf ("\nstate: %s", state_name (offer));
    if (offer->bucket_kind != BUCKET_KIND_POOL) {
        fputs (", ", stdout);
        write_bucket (stdout, directory, offer, offer->first_bucket);
        fputs (" to ", stdout);
        write_bucket (stdout, directory, offer, offer->last_bucket);
    }
    putchar ('\n');
    print_field ("description", offer->has_description, offer->description);
    if (offer->has_sale_days)
        printf ("on sale to customers: the next %llu days\n", (unsigned long long) offer->sale_days);
    if (offer->photos_count > 0)
        printf ("photos: %zu\n", offer->photos_count);
    if (offer->prices_count > 0) {
        const struct prices_terms terms = {bucket_s,
            directory_zone (directory, directory_get (directory, &offer->provider)), code, offer_phase_s (offer)};
        fputs ("other prices: ", text_begin (&pieces));
        prices_write (pieces.out, &terms, offer->prices, offer->prices_count);
        line = text_end (&pieces);
        text_print_line (stdout, line);
        free (line);
    }
    if (offer->has_tax_rate)
        printf ("VAT: %g %%, included in the price\n", (double) offer->tax_rate / 100);
    show_pricing (offer, code);
    show_use (directory, offer);
    if (offer->has_policy)
        print_policy (offer, code);
    show_menu_dish (offer);
    show_terms_of_offer (offer);
    print_id (&offer->offer, offer->version);
    show_terms_warnings (offer);
}

/* Each period as --times takes it. */
static void print_opening (const struct opening *opening)
{
    for (size_t i = 0; i < opening->times_count; i++) {
        const struct opening_time *time = &opening->times[i];
        unsigned from = (unsigned) time->from_minute, to = (unsigned) time->to_minute;
        fputs (i == 0 ? "opening hours: " : "               ", stdout);
        for (size_t k = 0; time->has_days && k < weekday_enum.count; k++)
            if ((time->days & weekday_enum.values[k].value) != 0)
                printf ("%.3s ", weekday_enum.values[k].name);
        printf ("%02u:%02u-%02u:%02u\n", from / 60, from % 60, to == 1440 ? 24 : to / 60 % 24, to % 60);
    }
    show_exceptions (opening);
    if (opening->last_orders_minutes > 0)
        printf ("last orders: %llu minutes before closing\n", (unsigned long long) opening->last_orders_minutes);
    if (opening->has_ready_minutes)
        printf ("orders are ready in: %llu minutes\n", (unsigned long long) opening->ready_minutes);
}

static bool show_one (struct directory *directory, const json_t *reply)
{
    json_t *json = json_object_get (reply, "offer");
    struct offer *offer = json != NULL ? show_struct (&offer_type, json) : NULL;
    struct provider *provider = json == NULL ? show_struct (&provider_type, json_object_get (reply, "provider")) : NULL;
    if (offer != NULL)
        print_offer (directory, offer);
    if (provider != NULL) {
        char *name = strndup ((const char *) provider->name.data, provider->name.len);
        text_print (stdout, name != NULL ? name : "");
        free (name);
        printf (", %s\n", codec_enum_name (&provider_kind_enum, provider->kind));
        print_field ("address", provider->has_address, provider->address);
        print_field ("telephone", provider->has_telephone, provider->telephone);
        print_field ("short name", provider->has_short_name, provider->short_name);
        print_field ("state", provider->has_suspended_ms, BYTES_LITERAL ("suspended by an operator"));
        if (provider->photos_count > 0)
            printf ("photos: %zu\n", provider->photos_count);
        print_field ("description", provider->has_description, provider->description);
        print_field ("group", provider->has_group, provider->group);
        print_field ("time zone", provider->has_zone, provider->zone.name);
        print_field ("tax number", provider->has_tax_number, provider->tax_number);
        if (provider->has_opening)
            print_opening (&provider->opening);
        show_seating (&provider->seating);
        show_menu_settings (provider);
        print_id (&provider->provider, provider->version);
    }
    bool fine = offer != NULL || provider != NULL;
    free (offer);
    free (provider);
    return fine;
}

static bool has_warning (const json_t *offer, const json_t *message)
{
    const json_t *warnings = json_object_get (offer, "warnings");
    for (size_t i = 0; i < json_array_size (warnings); i++)
        if (json_equal (json_object_get (json_array_get (warnings, i), "message"), message))
            return true;
    return false;
}

/* After a write: what there is now. */
static bool show_put (struct directory *directory, const json_t *reply, const char *id_field)
{
    struct catalog_get_request request;
    const char *digits = json_string_value (json_object_get (reply, id_field));
    void *memory;
    if (digits == NULL || id_parse (bytes_text (digits), &request.id) != STATUS_OK ||
        cli_ask (directory->client, METHOD_NUMBER_CATALOG_GET, &request, NULL, &memory) != MAITRE_OK)
        return false;
    json_t *now = json_value_from (&catalog_get_reply_type, memory);
    bool fine = show_one (directory, now);
    if (fine && !has_warning (json_object_get (now, "offer"), json_object_get (reply, "warning")))
        show_warning (reply);
    json_decref (now);
    free (memory);
    return fine;
}

const struct known *show_asked_offer (struct directory *directory, const json_t *request)
{
    struct id id;
    const char *digits = json_string_value (json_object_get (request, "offer"));
    if (digits == NULL)
        digits = json_string_value (json_array_get (json_object_get (request, "offers"), 0));
    return digits != NULL && id_parse (bytes_text (digits), &id) == STATUS_OK ? directory_get (directory, &id) : NULL;
}

bool show_catalog (struct directory *directory, const struct method *method, const json_t *request, const json_t *reply)
{
    switch (method->number) {
    case METHOD_NUMBER_CATALOG_LIST:
        if (json_object_get (reply, "providers") != NULL)
            show_providers (reply);
        else
            show_offers (directory, reply);
        return true;
    case METHOD_NUMBER_CATALOG_GET:
        return show_one (directory, reply);
    case METHOD_NUMBER_MENU_GET:
        return show_menu (directory, request, reply);
    case METHOD_NUMBER_MENU_SET_SOLD_OUT:
    case METHOD_NUMBER_MENU_SET_STOCK:
    case METHOD_NUMBER_MENU_PAUSE:
    case METHOD_NUMBER_CATALOG_PUT_PROVIDER:
    case METHOD_NUMBER_CATALOG_PATCH_PROVIDER:
    case METHOD_NUMBER_CATALOG_OPEN_PROVIDER:
    case METHOD_NUMBER_CATALOG_SET_HOURS:
    case METHOD_NUMBER_CATALOG_PUT_OFFER:
    case METHOD_NUMBER_CATALOG_PATCH_OFFER:
    case METHOD_NUMBER_CATALOG_SET_OFFER_STATE:
    case METHOD_NUMBER_CATALOG_ARCHIVE_OFFER:
    case METHOD_NUMBER_CATALOG_RESTORE_OFFER:
    case METHOD_NUMBER_CATALOG_SET_SHORT_NAME:
    case METHOD_NUMBER_CATALOG_SET_DAYS:
    case METHOD_NUMBER_CATALOG_ADJUST_CAPACITY:
        return show_put (directory, reply, "id");
    case METHOD_NUMBER_CATALOG_COPY_TO_ALL:
        printf ("offers changed: %zu\n", json_array_size (json_object_get (reply, "offers")));
        return true;
    case METHOD_NUMBER_CATALOG_FIND_SHORT_NAME:
        return show_put (directory, reply, "provider");
    case METHOD_NUMBER_CATALOG_PUT_PROMOTION:
    case METHOD_NUMBER_CATALOG_LIST_PROMOTIONS:
        show_promotions (directory, reply);
        return true;
    case METHOD_NUMBER_CATALOG_DELETE_PROMOTION:
        puts ("the promotion code is deleted; bookings that have it keep their discount");
        return true;
    case METHOD_NUMBER_CATALOG_GET_DAYS:
        return show_terms_days (reply);
    case METHOD_NUMBER_AVAIL_CHECK:
        return show_check (directory, reply);
    case METHOD_NUMBER_AVAIL_SEARCH:
        show_search (reply);
        return true;
    case METHOD_NUMBER_AVAIL_FIND_TABLE:
        return show_tables (directory, reply);
    case METHOD_NUMBER_AVAIL_LIST_FREE:
        return show_free (directory, show_asked_offer (directory, request), reply);
    case METHOD_NUMBER_AVAIL_FIND_COMMON:
        return show_common (directory, show_asked_offer (directory, request), reply, request);
    default:
        return false;
    }
}
