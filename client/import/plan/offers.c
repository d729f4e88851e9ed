/* Imports offers: plans all of them, then writes those that differ. */
#include "client/import/plan/offers.h"

#include <stdlib.h>

#include "client/import/cells/words.h"
#include "client/import/plan/plausibility.h"

#define OFFERS_MAX 5000
#define CENTS_MIN 200 /* dishes rarely cost so many euros, pounds or dollars */

static bool has_name_column (struct job *job)
{
    return (job_has (job, MEANING_ROOM) && job->headings != NULL) || columns_require (job, MEANING_NAME);
}

/* A file that only changes offers needs no prices, but those that it has must not be missed. */
static bool has_price_column (struct job *job)
{
    if (job_has (job, MEANING_PRICE_MINOR) || job_has (job, MEANING_SIZE_PRICE) || job_has (job, MEANING_PRICE))
        return true;
    bool has_values = false; /* in a bare list of names, none is a title */
    for (size_t i = 0; i < job->rows_count && !has_values; i++)
        has_values = cell_only_text (&job->rows[i]) == NULL;
    for (size_t i = 0; i < job->rows_count; i++) {
        const char *name = cell_of (job, &job->rows[i], MEANING_NAME);
        if ((has_values && cell_only_text (&job->rows[i]) != NULL) || totals_word (job, &job->rows[i]) != NULL)
            continue;
        if (job->distinct_providers < 2 && business_offer (job, job->businesses[0], name, NULL) == NULL)
            return columns_require (job, MEANING_PRICE);
    }
    return !columns_show_prices (job) || columns_require (job, MEANING_PRICE);
}

static bool may_be_cents (const char *text)
{
    return text[strspn (text, "0123456789")] == '\0' && strtoull (text, NULL, 10) >= CENTS_MIN;
}

/* MEANING_PRICE or MEANING_PRICE_MINOR if the prices of existing dishes fit only that reading. */
static enum meaning known_reading (struct job *job, size_t column, const char *currency)
{
    size_t as_cents = 0, as_units = 0;
    for (size_t i = 0; i < job->rows_count && i < COLUMNS_SAMPLE_ROWS; i++) {
        const char *text = cell_at (&job->rows[i], column), *name = cell_of (job, &job->rows[i], MEANING_NAME);
        const struct offer *have = business_offer (job, job->businesses[0], name, NULL);
        if (have == NULL || !may_be_cents (text) || !bytes_equal (have->currency, bytes_text (currency)))
            continue;
        uint64_t number = strtoull (text, NULL, 10);
        as_cents += have->price_minor == number;
        as_units += have->price_minor % 100 == 0 && have->price_minor / 100 == number;
    }
    return (as_cents > 0) == (as_units > 0) ? MEANING_IGNORE : as_cents > 0 ? MEANING_PRICE_MINOR : MEANING_PRICE;
}

/* Databases keep 3.30 as 330. */
static void check_for_cents (struct job *job)
{
    size_t column = job->column_of[MEANING_PRICE];
    const char *currency = job->currency[0] != '\0' ? job->currency : job->businesses[0]->currency;
    if (job->kind != OFFER_KIND_DISH || column == NO_COLUMN || job->columns[column].answered ||
        job->columns[column].sign.currencies != NULL || job_has (job, MEANING_CURRENCY) ||
        !words_match ("eur gbp usd chf cad aud nzd sgd pln brl", currency) ||
        !columns_mostly (job, column, may_be_cents))
        return;
    for (size_t i = 0; i < job->rows_count; i++) {
        const char *text = cell_at (&job->rows[i], column);
        if (columns_is_amount (text) && text[strspn (text, "0123456789")] != '\0')
            return;
    }
    enum meaning known = known_reading (job, column, currency);
    if (known != MEANING_IGNORE) {
        columns_set (job, column, known, "your dishes have these prices");
        return;
    }
    json_t *choices = report_ask (job, pool_format (&job->pool, "Are the prices in whole %s, or in cents?", currency));
    columns_choice (job, choices, column, MEANING_PRICE_MINOR, "in cents: 450 is 4.50");
    columns_choice (job, choices, column, MEANING_PRICE, "in whole units: 450 is 450.00");
}

static void plan_entry (struct job *job, struct offers_entry *entry, json_t *rooms)
{
    entry->refused = !offers_read (job, entry);
    if (!entry->refused && entry->have == NULL)
        offers_next_id (job, entry);
    entry->refused = entry->refused || !offers_read_rooms (job, entry, rooms);
    if (entry->refused) {
        for (size_t i = 0; i < entry->rows_count && entry->rows_count > 1; i++)
            report_add (job, "skipped", entry->rows[i],
                pool_format (&job->pool, "\"%s\" has a problem in one of these rows", report_clip (job, entry->name)));
        return;
    }
    if (entry->have == NULL && entry->want.price_minor == 0 && entry->want.kind != OFFER_KIND_QUOTA)
        report_add (job, "notes", entry->row, "These offers have a price of 0, so customers get them for nothing.");
    const char *words = offers_describe (job, entry);
    entry->change = report_change (
        job, entry->row, entry->name, &entry->want.offer, entry->have == NULL, words[0] != '\0' ? words : NULL);
}

/* Asks what the prices leave open while the column of the name or the price is still in question. */
static void ask_about_prices (struct job *job)
{
    size_t candidates[SHEET_COLUMNS_MAX], column = job->column_of[MEANING_PRICE];
    if (column == NO_COLUMN)
        column = job->column_of[MEANING_SIZE_PRICE];
    for (size_t i = 0; i < job->columns_count && column == NO_COLUMN; i++)
        if (job->columns[i].meaning == MEANINGS &&
            heading_read (HEADING_OFFERS, job->columns[i].heading).meaning == MEANING_PRICE)
            column = i;
    if (column == NO_COLUMN && !job_has (job, MEANING_PRICE_MINOR) && columns_price_candidates (job, candidates) > 0) {
        column = candidates[0];
        columns_require (job, MEANING_PRICE);
    }
    check_for_cents (job);
    cell_study (job);
    for (size_t i = 0; i < job->rows_count && i < COLUMNS_SAMPLE_ROWS; i++) {
        char currency[4] = "";
        uint64_t minor;
        if (columns_is_amount (cell_at (&job->rows[i], column)))
            cell_money (job, &job->rows[i], column, job->businesses[0], currency, &minor);
    }
}

/* It goes on after a question, so that one run finds all of them. */
void offers_import (struct job *job)
{
    struct offers_entry *entries = NULL;
    if (!job_goes_on (job))
        return;
    totals_skip (job);
    if (selection_ask (job) || columns_is_asked (job, MEANING_NAME) || !has_name_column (job) ||
        columns_is_asked (job, MEANING_PRICE) || !has_price_column (job)) {
        if (job_goes_on (job))
            ask_about_prices (job);
        return;
    }
    columns_infer_section (job);
    columns_infer_texts (job);
    columns_infer_numbers (job);
    check_for_cents (job);
    cell_study (job);
    size_t count = offers_gather (job, &entries);
    if (count > OFFERS_MAX)
        report_refuse (job, IMPORT_BAD_FILE, "the file has more than 5000 offers; split it");
    offers_find_description_parts (job);
    json_t *rooms = map_new (job);
    for (size_t i = 0; i < count && job_goes_on (job); i++)
        plan_entry (job, &entries[i], rooms);
    if (count > 0 && job_goes_on (job) && !report_has (job, "questions"))
        offers_note_unused_prices (job, entries[0].currency);
    plausibility_check_offers (job, entries, count);
    if (report_begin_writing (job))
        offers_write (job, entries, count);
}
