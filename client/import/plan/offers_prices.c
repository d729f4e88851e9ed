/* Cells that have more than one plain price: "6 - 12", "4/7", "from £9". One question settles all of them. */
#include "client/import/plan/offers.h"

#define HOUR_S 3600

unsigned offers_price_rank (const struct job *job, const struct amount_list *list, unsigned index)
{
    unsigned rank = 0;
    uint64_t own = cell_magnitude (job, list->parts[index].price, "EUR");
    for (unsigned i = 0; i < list->count; i++) {
        uint64_t other = cell_magnitude (job, list->parts[i].price, "EUR");
        rank += other < own || (other == own && i < index);
    }
    return rank;
}

static void ask (struct job *job, const struct sheet_row *row, size_t column, bool is_list)
{
    if (map_get (job->asked, "prices") != SIZE_MAX)
        return;
    map_set (job->asked, "prices", 0);
    json_t *choices = report_ask (job, pool_format (&job->pool, "How should prices such as \"%s\" in line %u be read?",
                                           report_clip (job, cell_at (row, column)), (unsigned) row->line));
    if (is_list && job->kind == OFFER_KIND_DISH)
        report_choice (choices, "as the prices of sizes", "prices", "sizes");
    report_choice (
        choices, is_list ? "take the lowest amount" : "take the amount without the words", "prices", "lowest");
    if (is_list)
        report_choice (choices, "take the highest amount", "prices", "highest");
    report_choice (choices, "leave these rows out", "prices", "skip");
}

static void replace (struct job *job, const struct sheet_row *row, size_t column, const char *price)
{
    row->cells[column] = pool_copy (&job->pool, price, strlen (price));
}

static bool settle_cell (struct job *job, struct offers_entry *entry, size_t column)
{
    const struct sheet_row *row = entry->row;
    const char *text = cell_at (row, column), *names[AMOUNT_LIST_MAX];
    struct amount_list list;
    struct amount_phrase phrase = {0};
    bool is_list = amount_list_parse (text, &list), is_dish = job->kind == OFFER_KIND_DISH;
    if (!is_list && !amount_phrase_parse (text, &phrase))
        return true;
    if (is_dish && is_list &&
        (list.parts[0].label[0] != '\0' || offers_find_size_names (job, row, column, list.count, names) ||
            job->prices == PRICES_SIZES))
        return true;
    if (is_dish && phrase.measure[0] != '\0' && !cell_says (job, row, MEANING_PRICE_UNIT)) {
        if (entry->name[0] != '\0' && column == offers_price_column (job, row))
            entry->name = pool_format (&job->pool, "%s (%s)", entry->name, phrase.measure);
        replace (job, row, column, phrase.price);
        return true;
    }
    if (job->prices == PRICES_LOWEST || job->prices == PRICES_HIGHEST) {
        const char *price = phrase.price;
        for (unsigned i = 0; is_list && i < list.count; i++)
            if (offers_price_rank (job, &list, i) == (job->prices == PRICES_LOWEST ? 0 : list.count - 1))
                price = list.parts[i].price;
        report_add (
            job, "notes", row, pool_format (&job->pool, "\"%s\" is read as %s.", report_clip (job, text), price));
        replace (job, row, column, price);
        return true;
    }
    if (job->prices == PRICES_SKIP)
        report_add (job, "skipped", row,
            pool_format (&job->pool, "\"%s\": \"%s\" is not one price", report_clip (job, entry->name),
                report_clip (job, text)));
    else if (job->prices == PRICES_UNDECIDED && !job->options->partial)
        ask (job, row, column, is_list);
    else
        report_cell (job, row, column, "is not one price for one unit; write an amount such as 12.50");
    /* The question about the currency must not wait for this answer. */
    if (report_has (job, "questions")) {
        char currency[4] = "";
        uint64_t minor;
        cell_money_part (
            job, row, column, is_list ? list.parts[0].price : phrase.price, entry->business, currency, &minor);
    }
    return false;
}

bool offers_settle_prices (struct job *job, struct offers_entry *entry)
{
    for (size_t i = 0; i < job->columns_count; i++)
        if ((job->columns[i].meaning == MEANING_PRICE || job->columns[i].meaning == MEANING_SIZE_PRICE) &&
            !settle_cell (job, entry, i))
            return false;
    return true;
}

bool offers_check_period (struct job *job, const struct offers_entry *entry, size_t column)
{
    uint32_t bucket_s = offers_bucket_s (&entry->want);
    enum amount_period period = amount_period (cell_at (entry->row, column));
    if (period == AMOUNT_PERIOD_NONE)
        period = amount_period (cell_of (job, entry->row, MEANING_PRICE_UNIT));
    if (period == AMOUNT_PERIOD_NONE && !job->columns[column].answered)
        period = amount_period (job->columns[column].heading);
    if (period == AMOUNT_PERIOD_NONE || bucket_s == 0 ||
        bucket_s == (period == AMOUNT_PERIOD_DAY ? ZONE_DAY_S : HOUR_S))
        return true;
    return report_cell (job, entry->row, column,
        pool_format (&job->pool,
            "is the price of %s, but that is not how this is booked; choose another kind of offer, or add a column "
            "\"by\"",
            period == AMOUNT_PERIOD_DAY ? "a day" : "an hour"));
}
