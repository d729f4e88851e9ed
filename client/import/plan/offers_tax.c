/* The VAT rate of an offer: from the file, from the option, or that of the provider's other offers. */
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"

bool offers_heading_tax_rate (const struct job *job, size_t column, uint64_t *rate)
{
    char text[AMOUNT_TEXT_SIZE];
    const char *heading = job->columns[column].heading, *first = heading + strcspn (heading, "0123456789");
    snprintf (text, sizeof text, "%.*s", (int) strcspn (first, "%") + 1, first);
    return strchr (text, '%') != NULL && amount_tax_rate (text, rate);
}

static bool read_cell (struct job *job, struct offers_entry *entry)
{
    const char *text = cell_of (job, entry->row, MEANING_VAT);
    uint64_t *rate = &entry->want.tax_rate;
    entry->want.has_tax_rate = true;
    if ((words_mean_yes (text) || words_mean_no (text)) &&
        offers_heading_tax_rate (job, job->column_of[MEANING_VAT], rate)) {
        *rate = words_mean_yes (text) ? *rate : 0;
        return true;
    }
    return amount_tax_rate (text, rate) ||
           cell_refuse (job, entry->row, MEANING_VAT, "is not a tax rate; write it like 19%");
}

/* How many different rates the provider's offers of this kind state: 0, 1, or 2 for more. */
static size_t find_usual_rate (const struct offers_entry *entry, uint64_t *rate)
{
    size_t count = 0;
    for (size_t i = 0; i < entry->business->offers_count; i++) {
        const struct offer *offer = entry->business->offers[i];
        if (offer->kind != entry->want.kind || !offer->has_tax_rate)
            continue;
        if (count > 0 && offer->tax_rate != *rate)
            return 2;
        count = 1;
        *rate = offer->tax_rate;
    }
    return count;
}

bool offers_read_tax_rate (struct job *job, struct offers_entry *entry)
{
    struct put_offer_request *want = &entry->want;
    uint64_t rate = job->tax_rate;
    if (cell_says (job, entry->row, MEANING_VAT))
        return read_cell (job, entry);
    if (job->options->vat != NULL && !want->has_tax_rate) {
        want->has_tax_rate = true;
        want->tax_rate = rate;
    }
    if (want->has_tax_rate || entry->have != NULL || want->kind == OFFER_KIND_QUOTA)
        return true;
    /* An empty cell among others with a rate may mean that there is none. */
    size_t rates = job_has (job, MEANING_VAT) ? 0 : find_usual_rate (entry, &rate);
    want->has_tax_rate = rates == 1;
    want->tax_rate = rates == 1 ? rate : 0;
    report_add (job, "notes", job_has (job, MEANING_VAT) ? entry->row : NULL,
        rates == 1
            ? pool_format (&job->pool, "The file has no VAT rate, so new offers get %g %%, like your other ones.",
                  (double) rate / 100)
            : pool_format (&job->pool, "%s Name a rate%s if their prices include VAT.",
                  rates == 2 ? "The file has no VAT rate, and your other offers have several, so new offers get 0 %."
                             : "New offers without a VAT rate get 0 %.",
                  job->options->names_flags ? " with --vat" : ""));
    return true;
}
