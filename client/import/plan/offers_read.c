/* The cells that all kinds of offer have, as the request that would put the offer. */
#include <stdlib.h>

#include "client/formats/text.h"
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"
#include "schemas/runtime/merge.h"

#define PEOPLE_MAX 10000
#define DEFAULT_SALE_DAYS 3652 /* ten years */

static bool says (const struct job *job, const struct offers_entry *entry, enum meaning meaning)
{
    return cell_says (job, entry->row, meaning);
}

/* ---- kinds and states */

bool offers_enum_value (const struct codec_enum *names, const char *text, uint64_t *value)
{
    for (size_t i = 0; i < names->count; i++)
        if (words_match (names->values[i].name, text)) {
            *value = names->values[i].value;
            return true;
        }
    return false;
}

bool offers_is_state_name (const char *text)
{
    uint64_t state;
    return offers_enum_value (&offer_state_enum, text, &state);
}

bool offers_state (const char *text, uint64_t *state)
{
    bool open =
        words_mean_yes (text) ||
        words_match (
            "available active onsale instock lowstock limited seasonal live published enabled visible aktiv verfugbar "
            "disponible disponivel disponibile activo ativo attivo actif aktif tersedia",
            text);
    *state = open ? OFFER_STATE_OPEN : OFFER_STATE_PAUSED;
    return open || words_mean_no (text) || offers_enum_value (&offer_state_enum, text, state) ||
           words_match ("unavailable notavailable inactive notonsale soldout outofstock draft hidden disabled archived "
                        "discontinued inaktiv ausverkauft agotado nodisponible inactivo esgotado indisponivel inativo "
                        "esaurito epuise indisponible habis",
               text);
}

uint64_t offers_usual_kind (uint64_t provider_kind)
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

static bool read_enum (struct job *job, const struct offers_entry *entry, enum meaning meaning,
    const struct codec_enum *names, uint64_t *out)
{
    if (offers_enum_value (names, cell_of (job, entry->row, meaning), out))
        return true;
    const char *why = "must be one of";
    for (size_t i = 0; i < names->count; i++)
        why = pool_format (&job->pool, "%s%s %s", why, i > 0 ? "," : "", names->values[i].name);
    return cell_refuse (job, entry->row, meaning, why);
}

/* "night", or "30 minutes". */
static bool read_by (struct job *job, struct offers_entry *entry)
{
    struct put_offer_request *want = &entry->want;
    char *end;
    unsigned long minutes = strtoul (cell_of (job, entry->row, MEANING_BY), &end, 10);
    want->has_slot_minutes = minutes > 0 && minutes <= SLOT_MINUTES_MAX && text_same (end, "minutes");
    want->slot_minutes = want->has_slot_minutes ? minutes : 0;
    want->bucket_kind = BUCKET_KIND_SLOT;
    return want->has_slot_minutes || read_enum (job, entry, MEANING_BY, &bucket_kind_enum, &want->bucket_kind);
}

static bool read_state (struct job *job, struct offers_entry *entry)
{
    uint64_t *state = &entry->want.state;
    const char *paused = cell_of (job, entry->row, MEANING_PAUSED);
    if (words_mean_no (paused) && *state == OFFER_STATE_PAUSED)
        *state = OFFER_STATE_OPEN;
    if (says (job, entry, MEANING_STATE) && !offers_state (cell_of (job, entry->row, MEANING_STATE), state) &&
        !read_enum (job, entry, MEANING_STATE, &offer_state_enum, state))
        return false;
    if (words_mean_yes (paused) && *state == OFFER_STATE_OPEN)
        *state = OFFER_STATE_PAUSED;
    return true;
}

static bool read_kinds (struct job *job, struct offers_entry *entry)
{
    struct put_offer_request *want = &entry->want;
    if (entry->have == NULL)
        want->kind = job->options->kind != NULL || entry->business->kind == job->businesses[0]->kind
                         ? job->kind
                         : offers_usual_kind (entry->business->kind);
    if (says (job, entry, MEANING_KIND) && !read_enum (job, entry, MEANING_KIND, &offer_kind_enum, &want->kind))
        return false;
    if (entry->have == NULL)
        want->bucket_kind = usual_bucket_kind (want->kind);
    return (!says (job, entry, MEANING_BY) || read_by (job, entry)) && read_state (job, entry);
}

/* ---- amounts */

static bool read_price (struct job *job, struct offers_entry *entry)
{
    struct put_offer_request *want = &entry->want;
    size_t column = offers_price_column (job, entry->row);
    if (entry->have != NULL)
        memcpy (entry->currency, entry->have->currency.data, 3);
    want->currency = bytes_of (entry->currency, 3);
    if (column != NO_COLUMN) {
        struct amount_list list;
        const char *text = cell_at (entry->row, column);
        if (want->kind == OFFER_KIND_DISH && entry->rows_count == 1 && amount_list_parse (text, &list))
            text = list.parts[0].price; /* the others are sizes */
        return offers_check_period (job, entry, column) &&
               cell_money_part (job, entry->row, column, text, entry->business, entry->currency, &want->price_minor);
    }
    if (entry->have != NULL)
        return true;
    return cell_refuse (job, entry->row,
        job_has (job, MEANING_PRICE)        ? MEANING_PRICE
        : job_has (job, MEANING_SIZE_PRICE) ? MEANING_SIZE_PRICE
                                            : MEANING_PRICE_MINOR,
        "is not a price");
}

/* A time of day limits a price as dates do. */
static bool has_dates (const struct offer_price *price)
{
    return price->has_first || price->has_last || price->has_from_minute || price->has_to_minute;
}

/* Whether the last price would replace the offer's own on every day. An export may repeat such a price. */
static bool hides_price (const struct offer *have, const struct offer_price *prices, size_t count)
{
    if (count == 0 || prices[count - 1].has_days || has_dates (&prices[count - 1]))
        return false;
    return have == NULL || have->prices_count != count || have->prices[count - 1].has_days ||
           has_dates (&have->prices[count - 1]);
}

static bool read_prices (struct job *job, struct offers_entry *entry)
{
    const struct prices_terms terms = offers_terms (entry);
    struct offer_price prices[PRICES_MAX] = {{0}};
    char why[PRICES_WHY_SIZE];
    if (!says (job, entry, MEANING_PRICES))
        return true;
    if (!prices_read (cell_of (job, entry->row, MEANING_PRICES), &terms, prices, &entry->want.prices_count, why))
        return cell_refuse (
            job, entry->row, MEANING_PRICES, codec_utf8_valid (bytes_text (why)) ? why : "is not a list of prices");
    if (hides_price (entry->have, prices, entry->want.prices_count))
        return cell_refuse (job, entry->row, MEANING_PRICES,
            "names no days, so it would apply on all of them; add the days, as in \"110.00 fri sat\", or make the "
            "column weekend_price");
    size_t size = entry->want.prices_count * sizeof *prices;
    entry->want.has_prices = true;
    entry->want.prices = memcpy (pool_alloc (&job->pool, size), prices, size);
    return true;
}

/* It replaces a price for the same days. A new one comes first, so that the prices of seasons still apply. */
static bool put_day_price (struct job *job, struct offers_entry *entry, size_t column, struct offer_price price)
{
    struct put_offer_request *want = &entry->want;
    size_t at = 0, count = want->prices_count;
    while (at < count && (want->prices[at].days != price.days || has_dates (&want->prices[at])))
        at++;
    bool adds = at == count;
    if (adds && price.price_minor == want->price_minor)
        return true;
    if (adds && count == PRICES_MAX)
        return report_cell (job, entry->row, column, "is one price more than an offer can have");
    struct offer_price *prices = pool_alloc (&job->pool, (count + 1) * sizeof *prices);
    for (size_t i = 0; i < count; i++)
        prices[i + adds] = want->prices[i];
    prices[adds ? 0 : at] = price;
    want->has_prices = true;
    want->prices = prices;
    want->prices_count = count + adds;
    return true;
}

static bool read_day_price (struct job *job, struct offers_entry *entry, enum meaning meaning)
{
    size_t column = job->column_of[meaning];
    bool nightly = entry->want.bucket_kind == BUCKET_KIND_NIGHT;
    uint64_t weekend = WEEKDAY_SATURDAY | (nightly ? WEEKDAY_FRIDAY : WEEKDAY_SUNDAY);
    struct offer_price price = {
        .has_days = true, .days = meaning == MEANING_WEEKEND_PRICE ? weekend : WEEKDAY_SET_MAX & ~weekend};
    if (!says (job, entry, meaning))
        return true;
    if (offers_bucket_s (&entry->want) == 0)
        return report_cell (job, entry->row, column, "is for certain days, but this is not booked by date");
    if (!cell_money_in (job, entry->row, column, entry->currency, &price.price_minor))
        return false;
    if (price.price_minor < entry->want.price_minor / 2)
        return report_cell (
            job, entry->row, column, "is less than half the usual price; write the whole price, or ignore the column");
    report_add (job, "notes", NULL,
        nightly ? "The weekend is Friday night and Saturday night." : "The weekend is Saturday and Sunday.");
    return put_day_price (job, entry, column, price);
}

/* Until when cancelling is free, and what it costs then; how many nights there must be. */
static bool read_policy (struct job *job, struct offers_entry *entry)
{
    struct policy *policy = &entry->want.policy;
    if (says (job, entry, MEANING_AT_LEAST)) {
        entry->want.has_policy = policy->has_least_buckets = true;
        if (!cell_count (job, entry->row, MEANING_AT_LEAST, 1, 366, &policy->least_buckets))
            return false;
    }
    if (says (job, entry, MEANING_CANCEL_BEFORE)) {
        entry->want.has_policy = policy->has_cancel_window_buckets = true;
        if (!cell_count (job, entry->row, MEANING_CANCEL_BEFORE, 0, 100000, &policy->cancel_window_buckets))
            return false;
    }
    if (!says (job, entry, MEANING_CANCEL_FEE))
        return true;
    entry->want.has_policy = policy->has_cancel_fee_minor = true;
    return cell_money_in (
        job, entry->row, job->column_of[MEANING_CANCEL_FEE], entry->currency, &policy->cancel_fee_minor);
}

/* The request repeats all that the offer has, so the cluster cannot tell which amounts are still in the old currency. */
static bool check_new_currency (struct job *job, const struct offers_entry *entry)
{
    const struct offer *have = entry->have;
    if (have == NULL || bytes_equal (have->currency, entry->want.currency))
        return true;
    bool kept = (have->prices_count > 0 && !says (job, entry, MEANING_PRICES)) ||
                (have->policy.cancel_fee_minor > 0 && !says (job, entry, MEANING_CANCEL_FEE)) ||
                have->extras_count > 0 || have->has_occupancy || have->rate_plans_count > 0 || have->has_terms;
    for (size_t i = 0; i < have->options_count && !says (job, entry, MEANING_OPTIONS); i++)
        for (size_t k = 0; k < have->options[i].choices_count; k++)
            kept = kept || have->options[i].choices[k].price_minor > 0;
    return !kept || report_cell (job, entry->row, offers_price_column (job, entry->row),
                        "changes the currency, but the offer has other amounts in the old one; give all of them, or "
                        "use put-offer");
}

/* ---- dates */

/* A new offer's hours or slots are aligned with its first day or hour. */
static bool read_start_minute (struct job *job, struct offers_entry *entry)
{
    struct put_offer_request *want = &entry->want;
    struct date date = {.day = (long) entry->business->today, .hour = -1};
    if (entry->have != NULL || !zone_on_clock (offers_bucket_s (want)))
        return true;
    if (says (job, entry, MEANING_FROM) && !cell_date (job, entry->row, MEANING_FROM, &date))
        return false;
    want->start_minute = date_start_minute (entry->business->zone, &date, offers_bucket_s (want));
    want->has_start_minute = want->start_minute > 0;
    return true;
}

static bool read_bound (struct job *job, const struct offers_entry *entry, enum meaning meaning, uint64_t *bucket)
{
    const struct prices_terms terms = offers_terms (entry);
    bool given = says (job, entry, meaning), last = meaning == MEANING_TO;
    struct date date = {.day = (long) entry->business->today, .hour = -1};
    if (entry->want.bucket_kind == BUCKET_KIND_POOL || (!given && entry->have != NULL))
        return true;
    if (terms.bucket_s == 0)
        return cell_count (job, entry->row, meaning, 0, UINT32_MAX, bucket);
    if (given && !cell_date (job, entry->row, meaning, &date))
        return false;
    if (!given && last) {
        long first = (long) (entry->want.first_bucket * terms.bucket_s / ZONE_DAY_S);
        date.day = (first > date.day ? first : date.day) + DEFAULT_SALE_DAYS;
    }
    if (!given)
        report_add (job, "notes", NULL,
            last ? "New offers without a last day are on sale for ten years."
                 : "New offers without a first day are on sale from today.");
    if (terms.bucket_s == ZONE_DAY_S)
        date.hour = -1; /* spreadsheets like to put midnight there */
    const char *why = date_phased_bucket (terms.zone, &date, terms.bucket_s, terms.phase_s, last, bucket);
    if (why == NULL && last && *bucket < entry->want.first_bucket)
        why = "is before the first day on sale";
    return why == NULL || cell_refuse (job, entry->row, meaning, why);
}

/* ---- how many */

/* How many of a dish are left now; what was sold stays counted. */
static bool read_stock (struct job *job, struct offers_entry *entry)
{
    struct put_offer_request *want = &entry->want;
    if (want->bucket_kind != BUCKET_KIND_POOL)
        return cell_refuse (
            job, entry->row, MEANING_STOCK, "is a stock, but this is booked by date; name the column units");
    if (!cell_count (job, entry->row, MEANING_STOCK, 0, UINT32_MAX, &want->capacity))
        return false;
    if (entry->have == NULL)
        return true;
    struct avail_query query = {.offer = want->offer, .first = want->first_bucket};
    struct avail_check_reply *reply = calls_ask (
        job, METHOD_NUMBER_AVAIL_CHECK, &(struct avail_check_request){.queries = &query, .queries_count = 1});
    if (reply != NULL && reply->rows_count > 0)
        want->capacity += reply->rows[0].held + reply->rows[0].confirmed;
    free (reply);
    return job_goes_on (job);
}

static bool read_units (struct job *job, struct offers_entry *entry)
{
    struct put_offer_request *want = &entry->want;
    enum meaning meaning = says (job, entry, MEANING_STOCK) ? MEANING_STOCK : MEANING_UNITS;
    if (words_match ("unlimited", cell_of (job, entry->row, meaning))) {
        want->capacity = UNIT_COUNT_MAX;
        return true;
    }
    if (meaning == MEANING_STOCK)
        return read_stock (job, entry);
    if (says (job, entry, MEANING_ROOM))
        return true; /* the rooms are counted by their names */
    if (says (job, entry, MEANING_UNITS) ||
        (entry->have == NULL && job_has (job, MEANING_UNITS) && want->kind != OFFER_KIND_DISH))
        return cell_count (job, entry->row, MEANING_UNITS, 0, UINT32_MAX, &want->capacity);
    if (want->kind == OFFER_KIND_DISH) {
        want->capacity = entry->have == NULL ? UNIT_COUNT_MAX : want->capacity;
    } else if (entry->have == NULL || entry->rows_count > 1) {
        want->capacity = entry->rows_count;
        report_add (job, "notes", NULL, "No column says how many there are, so each row counts as one.");
    }
    return true;
}

/* The largest room of a type says how many people the type is for. */
static bool read_people (struct job *job, struct offers_entry *entry)
{
    uint64_t most = 0, people = 0;
    for (size_t i = 0; i < entry->rows_count; i++) {
        if (!cell_says (job, entry->rows[i], MEANING_PEOPLE))
            continue;
        if (!cell_count (job, entry->rows[i], MEANING_PEOPLE, 1, PEOPLE_MAX, &people))
            return false;
        most = people > most ? people : most;
    }
    if (most > 0) {
        entry->want.has_people = true;
        entry->want.people = most;
    }
    return true;
}

/* Whether an offer has one value for this, although it may have a row for each room or size. */
static bool is_shared (enum meaning meaning)
{
    return meaning == MEANING_CURRENCY || meaning == MEANING_RATE_PLAN ||
           (meaning >= MEANING_VAT && meaning <= MEANING_BY);
}

/* Only the first row's cell is read, so the others must not contradict it. */
static bool check_rows_agree (struct job *job, const struct offers_entry *entry)
{
    for (size_t column = 0; column < job->columns_count; column++)
        for (size_t i = 1; i < entry->rows_count && is_shared (job->columns[column].meaning); i++) {
            const char *text = cell_at (entry->rows[i], column);
            if (text[0] != '\0' && !text_same (text, cell_at (entry->row, column)))
                return report_cell (job, entry->rows[i], column,
                    pool_format (
                        &job->pool, "differs from line %u, which is the same offer", (unsigned) entry->row->line));
        }
    return true;
}

bool offers_check_name (struct job *job, const struct offers_entry *entry)
{
    size_t len = strlen (entry->name);
    return len <= NAME_TEXT_LEN_MAX ||
           cell_refuse (job, entry->row, job_has (job, MEANING_NAME) ? MEANING_NAME : MEANING_ROOM,
               pool_format (&job->pool,
                   "is too long: a name has at most %d bytes (%d Greek or Cyrillic letters), and this has %zu; shorten "
                   "it",
                   NAME_TEXT_LEN_MAX, NAME_TEXT_LEN_MAX / 2, len));
}

bool offers_read (struct job *job, struct offers_entry *entry)
{
    struct put_offer_request *want = &entry->want;
    if (entry->have != NULL)
        merge_fields (&put_offer_request_type, want, &offer_type, entry->have);
    else
        *want = (struct put_offer_request){.provider = entry->business->id,
            .name = bytes_text (entry->name),
            .has_state = true,
            .state = OFFER_STATE_OPEN,
            .has_bucket_kind = true};
    if (!offers_check_name (job, entry) || !check_rows_agree (job, entry))
        return false;
    if (says (job, entry, MEANING_DESCRIPTION)) {
        want->has_description = true;
        if (!cell_text (job, entry->row, MEANING_DESCRIPTION, LONG_TEXT_LEN_MAX, &want->description))
            return false;
    }
    offers_read_description_parts (job, entry);
    return read_kinds (job, entry) && read_people (job, entry) && read_price (job, entry) &&
           read_start_minute (job, entry) && read_prices (job, entry) &&
           read_day_price (job, entry, MEANING_WEEKEND_PRICE) && read_day_price (job, entry, MEANING_WEEKDAY_PRICE) &&
           read_policy (job, entry) && offers_read_tax_rate (job, entry) && check_new_currency (job, entry) &&
           read_bound (job, entry, MEANING_FROM, &want->first_bucket) &&
           read_bound (job, entry, MEANING_TO, &want->last_bucket) && read_units (job, entry) &&
           offers_read_dish (job, entry) && offers_read_rate_plans (job, entry);
}
