/* A row of the file as the offer that it wants.
 */
#include <ctype.h>
#include <stdlib.h>

#include "client/cli/catalog/import.h"
#include "client/cli/catalog/show_menu.h"
#include "client/cli/connection/connection.h"
#include "schemas/formats/money.h"
#include "client/cli/formats/prices.h"
#include "client/cli/formats/text.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "schemas/runtime/merge.h"

#define DESCRIPTION_MAX 2000 /* long-text of the schema */
#define PEOPLE_MAX 10000     /* of an offer, likewise */

static bool says (const struct change *change, enum import_column column)
{
    return table_cell (change->row, column)[0] != '\0';
}

static int find_provider (struct import *import, const struct change *change, const struct known **provider)
{
    if (!says (change, IMPORT_PROVIDER)) {
        int code = directory_go_home (&import->directory, true);
        *provider = import->directory.home;
        return code;
    }
    int code =
        directory_find (&import->directory, DIRECTORY_PROVIDER, table_cell (change->row, IMPORT_PROVIDER), provider);
    return code == CLI_OK ? code
                          : table_refuse (&import->table, change->row, IMPORT_PROVIDER,
                                "is no provider yet; maitre catalog put-provider makes one");
}

/* A cell with one of the names of an enumeration. */
static int read_enum (const struct import *import, const struct change *change, enum import_column column,
    const struct codec_enum *names, uint64_t *out)
{
    char why[200] = "must be one of";
    for (size_t i = 0; i < names->count; i++) {
        size_t used = strlen (why);
        if (table_is (change->row, column, names->values[i].name)) {
            *out = names->values[i].value;
            return CLI_OK;
        }
        snprintf (why + used, sizeof why - used, "%s %s", i > 0 ? "," : "", names->values[i].name);
    }
    return table_refuse (&import->table, change->row, column, why);
}

static void copy_offer (const struct offer *have, struct put_offer_request *want)
{
    *want = (struct put_offer_request){0};
    merge_fields (&put_offer_request_type, want, &offer_type, have);
}

/* What a provider of this kind mostly offers, and how that is booked. */
static uint64_t usual_kind (uint64_t provider_kind)
{
    switch ((enum provider_kind) provider_kind) {
    case PROVIDER_KIND_HOTEL:
        return OFFER_KIND_ROOM;
    case PROVIDER_KIND_RESTAURANT:
        return OFFER_KIND_DISH;
    case PROVIDER_KIND_BAND:
        return OFFER_KIND_BAND;
    case PROVIDER_KIND_SPORTS_CLUB:
        return OFFER_KIND_SPORT;
    case PROVIDER_KIND_CONFERENCE_HALL:
        return OFFER_KIND_HALL;
    default:
        return OFFER_KIND_OTHER;
    }
}

static uint64_t usual_bucket_kind (uint64_t offer_kind)
{
    switch ((enum offer_kind) offer_kind) {
    case OFFER_KIND_ROOM:
        return BUCKET_KIND_NIGHT;
    case OFFER_KIND_DISH:
    case OFFER_KIND_SEAT:
        return BUCKET_KIND_POOL;
    case OFFER_KIND_HALL:
    case OFFER_KIND_BAND:
    case OFFER_KIND_SPORT:
    case OFFER_KIND_TABLE:
        return BUCKET_KIND_HOUR;
    default:
        return BUCKET_KIND_SLOT;
    }
}

static int read_price (const struct import *import, struct change *change)
{
    struct put_offer_request *want = &change->want;
    const char *cell = table_cell (change->row, IMPORT_CURRENCY);
    if (cell[0] != '\0' && strlen (cell) != 3)
        return table_refuse (&import->table, change->row, IMPORT_CURRENCY, "must be three letters, such as GBP");
    if (cell[0] != '\0' || import->currency != NULL)
        snprintf (change->currency, sizeof change->currency, "%s", cell[0] != '\0' ? cell : import->currency);
    else
        snprintf (change->currency, sizeof change->currency, "%.*s", (int) want->currency.len,
            want->currency.len > 0 ? (const char *) want->currency.data : "");
    for (char *at = change->currency; *at != '\0'; at++)
        *at = (char) toupper ((unsigned char) *at);
    if (says (change, IMPORT_PRICE) || change->have == NULL) {
        if (!table_money (&import->table, change->row, IMPORT_PRICE, &want->price_minor, change->currency))
            return CLI_USAGE;
        if (change->currency[0] == '\0')
            return table_refuse (&import->table, change->row, IMPORT_PRICE,
                "has no currency; add it there, in a column currency, or with --currency GBP");
    }
    want->currency = bytes_text (change->currency);
    return CLI_OK;
}

static uint32_t bucket_s_of (const struct put_offer_request *want)
{
    return zone_bucket_s (want->bucket_kind, want->slot_minutes);
}

static uint32_t phase_s_of (const struct put_offer_request *want)
{
    return zone_phase_s (bucket_s_of (want), want->start_minute);
}

/* A new offer's hours or slots are aligned with its first day or hour. */
static int read_start_minute (struct import *import, struct change *change, const struct known *provider)
{
    struct put_offer_request *want = &change->want;
    struct date date;
    if (change->have != NULL || !zone_on_clock (bucket_s_of (want)))
        return CLI_OK;
    if (!table_date (&import->table, change->row, IMPORT_FROM, &date))
        return CLI_USAGE;
    want->start_minute = date_start_minute (directory_zone (&import->directory, provider), &date, bucket_s_of (want));
    want->has_start_minute = want->start_minute > 0;
    return CLI_OK;
}

static struct prices_terms terms_of (struct import *import, const struct change *change)
{
    const struct known *provider = directory_get (&import->directory, &change->want.provider);
    return (struct prices_terms){bucket_s_of (&change->want), directory_zone (&import->directory, provider),
        change->currency, phase_s_of (&change->want)};
}

static int read_prices (struct import *import, struct change *change)
{
    const struct prices_terms terms = terms_of (import, change);
    char why[PRICES_WHY_SIZE];
    if (!says (change, IMPORT_PRICES))
        return CLI_OK;
    change->prices = calloc (PRICES_MAX, sizeof *change->prices);
    if (change->prices == NULL)
        return cli_complain (CLI_FAILED, "no memory for the prices");
    if (!prices_read (table_cell (change->row, IMPORT_PRICES), &terms, change->prices, &change->want.prices_count, why))
        return table_refuse (&import->table, change->row, IMPORT_PRICES, why);
    change->want.has_prices = true;
    change->want.prices = change->prices;
    return CLI_OK;
}

/* Until when cancelling is free, and what it costs then; how many nights there must be. */
static int read_policy (const struct import *import, struct change *change)
{
    struct policy *policy = &change->want.policy;
    if (says (change, IMPORT_LEAST)) {
        if (!table_count (&import->table, change->row, IMPORT_LEAST, 1, 366, &policy->least_buckets))
            return CLI_USAGE;
        change->want.has_policy = policy->has_least_buckets = true;
    }
    if (says (change, IMPORT_CANCEL_BEFORE)) {
        if (!table_count (&import->table, change->row, IMPORT_CANCEL_BEFORE, 0, 100000, &policy->cancel_window_buckets))
            return CLI_USAGE;
        change->want.has_policy = policy->has_cancel_window_buckets = true;
    }
    if (says (change, IMPORT_CANCEL_FEE)) {
        char currency[4];
        memcpy (currency, change->currency, sizeof currency);
        if (!table_money (&import->table, change->row, IMPORT_CANCEL_FEE, &policy->cancel_fee_minor, currency))
            return CLI_USAGE;
        if (strcmp (currency, change->currency) != 0)
            return table_refuse (
                &import->table, change->row, IMPORT_CANCEL_FEE, "must be in the currency of the price");
        change->want.has_policy = policy->has_cancel_fee_minor = true;
    }
    return CLI_OK;
}

/* How many of a dish are left now; what was sold stays counted. */
static int read_stock (struct import *import, struct change *change)
{
    struct put_offer_request *want = &change->want;
    uint64_t stock;
    if (want->bucket_kind != BUCKET_KIND_POOL)
        return table_refuse (
            &import->table, change->row, IMPORT_STOCK, "is a stock, but this is booked by date; name the column units");
    if (!table_count (&import->table, change->row, IMPORT_STOCK, 0, UINT32_MAX, &stock))
        return CLI_USAGE;
    if (change->have == NULL) {
        want->capacity = stock;
        return CLI_OK;
    }
    struct avail_query query = {.offer = want->offer, .first = want->first_bucket};
    struct avail_check_request request = {.queries = &query, .queries_count = 1};
    void *memory;
    if (cli_ask (import->directory.client, METHOD_NUMBER_AVAIL_CHECK, &request, NULL, &memory) != MAITRE_OK)
        return cli_failed (import->directory.cli, maitre_error (import->directory.client));
    const struct avail_check_reply *reply = memory;
    if (reply->rows_count > 0)
        want->capacity = stock + reply->rows[0].held + reply->rows[0].confirmed;
    free (memory);
    return CLI_OK;
}

static int read_units (struct import *import, struct change *change)
{
    bool new_dish = change->have == NULL && change->want.kind == OFFER_KIND_DISH;
    if (table_is (change->row, says (change, IMPORT_STOCK) ? IMPORT_STOCK : IMPORT_UNITS, "unlimited") ||
        (new_dish && !says (change, IMPORT_STOCK) && !says (change, IMPORT_UNITS))) {
        change->want.capacity = UNIT_COUNT_MAX;
        return CLI_OK;
    }
    if (says (change, IMPORT_STOCK))
        return read_stock (import, change);
    if (!says (change, IMPORT_UNITS) && change->have != NULL)
        return CLI_OK;
    return table_count (&import->table, change->row, IMPORT_UNITS, 0, UINT32_MAX, &change->want.capacity) ? CLI_OK
                                                                                                          : CLI_USAGE;
}

/* A bound of the time in which it is offered. */
static int read_bound (struct import *import, const struct change *change, enum import_column column, uint64_t *bucket)
{
    const struct known *provider = directory_get (&import->directory, &change->want.provider);
    uint32_t bucket_s = bucket_s_of (&change->want);
    struct date date;
    if (change->want.bucket_kind == BUCKET_KIND_POOL || (!says (change, column) && change->have != NULL))
        return CLI_OK;
    if (bucket_s == 0)
        return table_count (&import->table, change->row, column, 0, UINT32_MAX, bucket) ? CLI_OK : CLI_USAGE;
    if (!table_date (&import->table, change->row, column, &date))
        return CLI_USAGE;
    if (bucket_s == ZONE_DAY_S)
        date.hour = -1; /* spreadsheets like to put midnight there */
    const char *why = date_phased_bucket (directory_zone (&import->directory, provider), &date, bucket_s,
        phase_s_of (&change->want), column == IMPORT_TO, bucket);
    return why == NULL ? CLI_OK : table_refuse (&import->table, change->row, column, why);
}

/* "night", or "30 minutes". */
static int read_by (const struct import *import, struct change *change)
{
    struct put_offer_request *want = &change->want;
    char *end;
    unsigned long minutes = strtoul (table_cell (change->row, IMPORT_BY), &end, 10);
    want->has_slot_minutes = minutes > 0 && minutes <= SLOT_MINUTES_MAX && text_same (end, "minutes");
    want->slot_minutes = want->has_slot_minutes ? minutes : 0;
    want->bucket_kind = BUCKET_KIND_SLOT;
    return want->has_slot_minutes ? CLI_OK
                                  : read_enum (import, change, IMPORT_BY, &bucket_kind_enum, &want->bucket_kind);
}

static int read_kinds (const struct import *import, struct change *change, const struct known *provider)
{
    struct put_offer_request *want = &change->want;
    int code = CLI_OK;
    if (change->have == NULL)
        want->kind = usual_kind (provider->kind);
    if (says (change, IMPORT_KIND))
        code = read_enum (import, change, IMPORT_KIND, &offer_kind_enum, &want->kind);
    if (change->have == NULL)
        want->bucket_kind = usual_bucket_kind (want->kind);
    if (code == CLI_OK && says (change, IMPORT_BY))
        code = read_by (import, change);
    if (code == CLI_OK && says (change, IMPORT_STATE))
        code = read_enum (import, change, IMPORT_STATE, &offer_state_enum, &want->state);
    return code;
}

/* ---- in words */

static void write_bucket (FILE *out, struct directory *directory, const struct put_offer_request *want, uint64_t bucket)
{
    char text[DATE_TEXT_SIZE];
    const struct time_zone *zone = directory_zone (directory, directory_get (directory, &want->provider));
    fputs (date_show_phased (zone, bucket_s_of (want), phase_s_of (want), bucket, text), out);
}

static void write_range (FILE *out, struct directory *directory, const struct put_offer_request *want)
{
    if (want->bucket_kind == BUCKET_KIND_POOL)
        return;
    fputs (", ", out);
    write_bucket (out, directory, want, want->first_bucket);
    fputs (" to ", out);
    write_bucket (out, directory, want, want->last_bucket);
}

static void write_bound (FILE *out, struct directory *directory, const char *title, const struct change *change,
    uint64_t old, uint64_t now, const char **between)
{
    const struct offer *have = change->have;
    if (old == now)
        return;
    fprintf (out, "%s%s ", *between, title);
    show_bucket (out, directory, &have->offer, zone_bucket_s (have->bucket_kind, have->slot_minutes), old);
    fputs (" -> ", out);
    write_bucket (out, directory, &change->want, now);
    *between = ", ";
}

/* Whether both say the same in words. */
static bool same_prices (const struct prices_terms *terms, const struct offer_price *prices, size_t count,
    const struct put_offer_request *want)
{
    struct text_pieces pieces;
    prices_write (text_begin (&pieces), terms, prices, count);
    char *had = text_end (&pieces);
    prices_write (text_begin (&pieces), terms, want->prices, want->prices_count);
    char *wanted = text_end (&pieces);
    bool same = strcmp (had, wanted) == 0;
    free (had);
    free (wanted);
    return same;
}

static void write_changes (
    FILE *out, struct directory *directory, const struct prices_terms *terms, const struct change *change)
{
    const struct offer *have = change->have;
    const struct put_offer_request *want = &change->want;
    char was[MONEY_TEXT_SIZE], now[MONEY_TEXT_SIZE], code[4];
    const char *between = "";
    snprintf (code, sizeof code, "%.*s", (int) have->currency.len, (const char *) have->currency.data);
    if (have->price_minor != want->price_minor || strcmp (code, change->currency) != 0) {
        fprintf (out, "%s -> %s", money_show (have->price_minor, code, was),
            money_show (want->price_minor, change->currency, now));
        between = ", ";
    }
    if (have->capacity != want->capacity) {
        char had[SHOW_MENU_UNITS_SIZE], wanted[SHOW_MENU_UNITS_SIZE];
        fprintf (out, "%s%s -> %s units", between, show_menu_units (have->capacity, had),
            show_menu_units (want->capacity, wanted));
        between = ", ";
    }
    write_bound (out, directory, "from", change, have->first_bucket, want->first_bucket, &between);
    write_bound (out, directory, "to", change, have->last_bucket, want->last_bucket, &between);
    if (have->state != want->state) {
        fprintf (out, "%s%s", between, codec_enum_name (&offer_state_enum, want->state));
        between = ", ";
    }
    if (have->kind != want->kind || have->bucket_kind != want->bucket_kind ||
        have->slot_minutes != want->slot_minutes) {
        char by[DATE_TEXT_SIZE];
        fprintf (out, "%s%s by %s", between, codec_enum_name (&offer_kind_enum, want->kind),
            show_by (want->bucket_kind, want->slot_minutes, by));
        between = ", ";
    }
    if (have->people != want->people) {
        fprintf (out, "%sfor %llu people", between, (unsigned long long) want->people);
        between = ", ";
    }
    if (want->policy.least_buckets != have->policy.least_buckets) {
        fprintf (out, "%sat least %llu", between, (unsigned long long) want->policy.least_buckets);
        between = ", ";
    }
    if (change->prices != NULL && !same_prices (terms, have->prices, have->prices_count, want)) {
        fprintf (out, "%sprices ", between);
        prices_write (out, terms, want->prices, want->prices_count);
        between = ", ";
    }
    if (want->policy.cancel_fee_minor != have->policy.cancel_fee_minor ||
        want->policy.cancel_window_buckets != have->policy.cancel_window_buckets) {
        fprintf (out, "%scancel before %llu, else %s", between, (unsigned long long) want->policy.cancel_window_buckets,
            money_show (want->policy.cancel_fee_minor, change->currency, now));
        between = ", ";
    }
    if (want->has_description && !(have->has_description && bytes_equal (have->description, want->description)))
        fprintf (out, "%sanother description", between);
}

static void write_new (FILE *out, struct directory *directory, const struct change *change)
{
    char price[MONEY_TEXT_SIZE], units[SHOW_MENU_UNITS_SIZE];
    fprintf (out, "%s, %s units", money_show (change->want.price_minor, change->currency, price),
        show_menu_units (change->want.capacity, units));
    write_range (out, directory, &change->want);
}

/* A row repeats all that the offer has, so the cluster cannot tell which amounts are still in the old currency. */
static int check_new_currency (const struct import *import, const struct change *change)
{
    const struct offer *have = change->have;
    if (have == NULL || bytes_equal (have->currency, change->want.currency))
        return CLI_OK;
    bool kept = (have->price_minor > 0 && !says (change, IMPORT_PRICE)) ||
                (have->prices_count > 0 && !says (change, IMPORT_PRICES)) ||
                (have->policy.cancel_fee_minor > 0 && !says (change, IMPORT_CANCEL_FEE));
    for (size_t i = 0; i < have->options_count && !says (change, IMPORT_OPTIONS); i++)
        for (size_t k = 0; k < have->options[i].choices_count; k++)
            kept = kept || have->options[i].choices[k].price_minor > 0;
    if (!kept)
        return CLI_OK;
    return table_refuse (&import->table, change->row, says (change, IMPORT_CURRENCY) ? IMPORT_CURRENCY : IMPORT_PRICE,
        "changes the currency, but the offer has other amounts in the old one; give all of them, or use put-offer");
}

int import_row (struct import *import, struct change *change)
{
    struct put_offer_request *want = &change->want;
    const struct known *provider;
    if (!table_text (&import->table, change->row, IMPORT_OFFER, DIRECTORY_NAME_SIZE - 1))
        return CLI_USAGE;
    int code = find_provider (import, change, &provider);
    if (code == CLI_OK)
        code = import_load (import, provider);
    if (code != CLI_OK)
        return code;
    const char *name = table_cell (change->row, IMPORT_OFFER);
    for (size_t i = 0; i < import->offer_count && change->have == NULL; i++) {
        char known[DIRECTORY_NAME_SIZE];
        const struct offer *offer = import->offers[i];
        snprintf (known, sizeof known, "%.*s", (int) offer->name.len, (const char *) offer->name.data);
        if (id_equal (&offer->provider, &provider->id) && text_same (known, name))
            change->have = offer;
    }
    if (change->have != NULL) {
        copy_offer (change->have, want);
    } else {
        struct maitre_id parent = cli_id_out (&provider->id);
        struct maitre_id id = maitre_id_beside (import->directory.client, &parent);
        *want = (struct put_offer_request){.offer = cli_id_in (&id),
            .provider = provider->id,
            .name = bytes_text (name),
            .has_state = true,
            .state = OFFER_STATE_OPEN,
            .has_bucket_kind = true};
    }
    code = read_kinds (import, change, provider);
    if (code == CLI_OK && says (change, IMPORT_PEOPLE)) {
        want->has_people = true;
        if (!table_count (&import->table, change->row, IMPORT_PEOPLE, 1, PEOPLE_MAX, &want->people))
            code = CLI_USAGE;
    }
    if (code == CLI_OK)
        code = read_price (import, change);
    if (code == CLI_OK)
        code = read_start_minute (import, change, provider);
    if (code == CLI_OK)
        code = read_prices (import, change);
    if (code == CLI_OK)
        code = read_policy (import, change);
    if (code == CLI_OK)
        code = check_new_currency (import, change);
    if (code == CLI_OK)
        code = read_bound (import, change, IMPORT_FROM, &want->first_bucket);
    if (code == CLI_OK)
        code = read_bound (import, change, IMPORT_TO, &want->last_bucket);
    if (code == CLI_OK)
        code = read_units (import, change);
    if (code == CLI_OK)
        code = import_dish_read (import, change);
    if (code != CLI_OK)
        return code;
    if (says (change, IMPORT_DESCRIPTION)) {
        if (!table_text (&import->table, change->row, IMPORT_DESCRIPTION, DESCRIPTION_MAX))
            return CLI_USAGE;
        want->has_description = true;
        want->description = bytes_text (table_cell (change->row, IMPORT_DESCRIPTION));
    }
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    const struct prices_terms terms = terms_of (import, change);
    if (change->have != NULL)
        write_changes (out, &import->directory, &terms, change);
    else
        write_new (out, &import->directory, change);
    import_dish_write (out, change);
    change->words = text_end (&pieces);
    return CLI_OK;
}
