/* What an import would do to an offer, in words. An offer for which there are none is not written. */
#include "client/formats/options_text.h"
#include "client/formats/text.h"
#include "client/formats/word_set.h"
#include "client/import/plan/offers.h"

#define ROOMS_SHOWN 6

static FILE *next (FILE *out)
{
    fputs (ftell (out) > 0 ? ", " : "", out);
    return out;
}

static void write_units (FILE *out, uint64_t capacity)
{
    if (capacity == UNIT_COUNT_MAX)
        fputs ("unlimited", out);
    else
        fprintf (out, "%llu", (unsigned long long) capacity);
}

static void write_bucket (FILE *out, const struct offers_entry *entry, uint64_t bucket)
{
    char text[DATE_TEXT_SIZE];
    const struct prices_terms terms = offers_terms (entry);
    fputs (date_show_phased (terms.zone, terms.bucket_s, terms.phase_s, bucket, text), out);
}

static void write_bound (FILE *out, const struct offers_entry *entry, const char *title, uint64_t old, uint64_t now)
{
    char text[DATE_TEXT_SIZE];
    uint32_t bucket_s = zone_bucket_s (entry->have->bucket_kind, entry->have->slot_minutes);
    if (old == now)
        return;
    fprintf (next (out), "%s %s -> ", title,
        date_show_phased (
            entry->business->zone, bucket_s, zone_phase_s (bucket_s, entry->have->start_minute), old, text));
    write_bucket (out, entry, now);
}

static void write_new (FILE *out, const struct offers_entry *entry)
{
    const struct put_offer_request *want = &entry->want;
    char price[MONEY_TEXT_SIZE];
    fprintf (out, "%s, ", money_show (want->price_minor, entry->currency, price));
    write_units (out, want->capacity);
    fputs (want->capacity == 1 ? " unit" : " units", out);
    if (want->bucket_kind == BUCKET_KIND_POOL)
        return;
    write_bucket (next (out), entry, want->first_bucket);
    fputs (" to ", out);
    write_bucket (out, entry, want->last_bucket);
}

static void write_changed (FILE *out, const struct offers_entry *entry)
{
    const struct offer *have = entry->have;
    const struct put_offer_request *want = &entry->want;
    char was[MONEY_TEXT_SIZE], now[MONEY_TEXT_SIZE], code[4] = "";
    memcpy (code, have->currency.data, 3);
    if (have->price_minor != want->price_minor || strcmp (code, entry->currency) != 0)
        fprintf (out, "%s -> %s", money_show (have->price_minor, code, was),
            money_show (want->price_minor, entry->currency, now));
    if (have->capacity != want->capacity) {
        write_units (next (out), have->capacity);
        fputs (" -> ", out);
        write_units (out, want->capacity);
        fputs (" units", out);
    }
    write_bound (out, entry, "from", have->first_bucket, want->first_bucket);
    write_bound (out, entry, "to", have->last_bucket, want->last_bucket);
    if (have->kind != want->kind || have->bucket_kind != want->bucket_kind ||
        have->slot_minutes != want->slot_minutes) {
        fprintf (next (out), "%s by ", codec_enum_name (&offer_kind_enum, want->kind));
        if (want->slot_minutes > 0)
            fprintf (out, "%llu minutes", (unsigned long long) want->slot_minutes);
        else
            fputs (codec_enum_name (&bucket_kind_enum, want->bucket_kind), out);
    }
    if (want->has_description && !bytes_equal (have->description, want->description))
        fputs ("another description", next (out));
}

static const char *prices_text (
    struct job *job, const struct offers_entry *entry, const struct offer_price *prices, size_t count)
{
    struct text_pieces pieces;
    const struct prices_terms terms = offers_terms (entry);
    prices_write (text_begin (&pieces), &terms, prices, count);
    return pool_adopt (&job->pool, text_end (&pieces));
}

static void write_terms (struct job *job, FILE *out, const struct offers_entry *entry, const struct offer *have)
{
    const struct put_offer_request *want = &entry->want;
    char amount[MONEY_TEXT_SIZE];
    if (have->state != want->state)
        fputs (codec_enum_name (&offer_state_enum, want->state), next (out));
    if (have->people != want->people)
        fprintf (next (out), "for %llu %s", (unsigned long long) want->people, want->people == 1 ? "person" : "people");
    if (want->policy.least_buckets != have->policy.least_buckets)
        fprintf (next (out), "at least %llu", (unsigned long long) want->policy.least_buckets);
    const char *prices =
        want->prices != have->prices ? prices_text (job, entry, want->prices, want->prices_count) : NULL;
    if (prices != NULL && strcmp (prices, prices_text (job, entry, have->prices, have->prices_count)) != 0)
        fprintf (next (out), "prices %s", prices);
    if (want->policy.cancel_fee_minor != have->policy.cancel_fee_minor ||
        want->policy.cancel_window_buckets != have->policy.cancel_window_buckets)
        fprintf (next (out), "cancel before %llu, else %s", (unsigned long long) want->policy.cancel_window_buckets,
            money_show (want->policy.cancel_fee_minor, entry->currency, amount));
    if (want->tax_rate != have->tax_rate)
        fprintf (next (out), "VAT %g %%", (double) want->tax_rate / 100);
    for (size_t i = 0; i < want->rate_plans_count; i++) {
        const struct rate_plan *plan = &want->rate_plans[i];
        if (i >= have->rate_plans_count || plan->amount_minor != have->rate_plans[i].amount_minor)
            fprintf (next (out), "%.*s %s", (int) plan->name.len, (const char *) plan->name.data,
                money_show ((uint64_t) ((int64_t) want->price_minor + plan->amount_minor), entry->currency, amount));
    }
}

static void write_dish (FILE *out, const struct offers_entry *entry, const struct offer *have)
{
    const struct dish *was = &have->dish, *now = &entry->want.dish;
    if (now->has_section && !bytes_equal (was->section, now->section))
        fprintf (next (out), "in %.*s", (int) now->section.len, (const char *) now->section.data);
    if (entry->have != NULL && now->has_position && !(was->has_position && was->position == now->position))
        fprintf (next (out), "position %llu", (unsigned long long) now->position);
    if (now->has_allergens && !(was->has_allergens && was->allergens == now->allergens)) {
        fputs ("allergens: ", next (out));
        word_set_write (out, &allergen_enum, now->allergens, " ");
    }
    if (now->has_daily_stock && !(was->has_daily_stock && was->daily_stock == now->daily_stock))
        fprintf (next (out), "%llu a day", (unsigned long long) now->daily_stock);
    if (was->has_daily_stock && !now->has_daily_stock)
        fputs ("no daily limit", next (out));
    if (entry->want.has_options && entry->want.options != have->options) {
        fputs ("options: ", next (out));
        options_text_show (out, entry->want.options, entry->want.options_count, entry->currency);
    }
}

const char *offers_describe (struct job *job, struct offers_entry *entry)
{
    static const struct offer nothing = {.state = OFFER_STATE_OPEN};
    const struct offer *have = entry->have != NULL ? entry->have : &nothing;
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    if (entry->have == NULL)
        write_new (out, entry);
    else
        write_changed (out, entry);
    write_terms (job, out, entry, have);
    write_dish (out, entry, have);
    entry->puts = ftell (out) > 0;
    for (size_t i = 0; i < entry->units_count && i < ROOMS_SHOWN; i++)
        fprintf (next (out), "%s%.*s",
            i > 0                    ? ""
            : entry->units_count > 1 ? "rooms "
                                     : "room ",
            (int) entry->units[i].name.len, (const char *) entry->units[i].name.data);
    if (entry->units_count > ROOMS_SHOWN)
        fprintf (out, " and %zu more", entry->units_count - ROOMS_SHOWN);
    if (entry->have != NULL && entry->units_count > 0 && have->units == 0 && have->capacity != entry->units_count)
        fprintf (out, " in place of %llu units", (unsigned long long) have->capacity);
    return pool_adopt (&job->pool, text_end (&pieces));
}
