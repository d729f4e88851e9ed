/* The steps that both kinds of import share: the options, the file and its columns. */
#include <ctype.h>

#include "client/formats/text.h"
#include "client/import/plan/job.h"
#include "schemas/runtime/codec.h"

static bool is (const char *option, const char *value)
{
    return option != NULL && strcmp (option, value) == 0;
}

static bool are_texts (const char *const *texts, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (texts[i] != NULL && !codec_utf8_valid (bytes_text (texts[i])))
            return false;
    return true;
}

static bool take_options (struct job *job)
{
    const struct import_options *options = job->options;
    const char *const texts[] = {options->provider, options->encoding, options->sheet, options->only};
    if (!are_texts (texts, 4) || !are_texts (options->columns, options->columns_count) ||
        !are_texts (options->offers, options->offers_count) || !are_texts (options->statuses, options->statuses_count))
        return report_refuse (job, IMPORT_BAD_OPTION, "the options must be texts in UTF-8");
    for (size_t i = 0; options->currency != NULL && i < 3 && isalpha ((unsigned char) options->currency[i]); i++)
        job->currency[i] = (char) toupper ((unsigned char) options->currency[i]);
    if (options->currency != NULL && (job->currency[2] == '\0' || options->currency[3] != '\0'))
        return report_refuse (job, IMPORT_BAD_OPTION, "the currency must be three letters, such as GBP");
    job->dates = is (options->dates, "day-first")     ? DATE_DAY_FIRST
                 : is (options->dates, "month-first") ? DATE_MONTH_FIRST
                                                      : DATE_ORDER_UNKNOWN;
    if (options->dates != NULL && job->dates == DATE_ORDER_UNKNOWN)
        return report_refuse (job, IMPORT_BAD_OPTION, "the option dates must be day-first or month-first");
    job->point = is (options->decimal, "point")   ? MONEY_POINT_DOT
                 : is (options->decimal, "comma") ? MONEY_POINT_COMMA
                                                  : MONEY_POINT_UNKNOWN;
    job->reads_thousands = is (options->decimal, "mixed");
    if (options->decimal != NULL && job->point == MONEY_POINT_UNKNOWN && !job->reads_thousands)
        return report_refuse (job, IMPORT_BAD_OPTION, "the option decimal must be point, comma or mixed");
    if (options->outliers != NULL && !is (options->outliers, "keep"))
        return report_refuse (job, IMPORT_BAD_OPTION, "the option outliers must be keep");
    static const char *const prices[] = {[PRICES_SIZES] = "sizes",
        [PRICES_LOWEST] = "lowest",
        [PRICES_HIGHEST] = "highest",
        [PRICES_SEPARATE] = "separate",
        [PRICES_SKIP] = "skip"};
    for (enum several_prices i = PRICES_SIZES; i <= PRICES_SKIP; i++)
        if (is (options->prices, prices[i]))
            job->prices = i;
    if (options->prices != NULL && job->prices == PRICES_UNDECIDED)
        return report_refuse (
            job, IMPORT_BAD_OPTION, "the option prices must be sizes, lowest, highest, separate or skip");
    if (options->vat != NULL && !amount_tax_rate (options->vat, &job->tax_rate))
        return report_refuse (job, IMPORT_BAD_OPTION, "the VAT rate must be a percentage, such as 19 or 5.5");
    for (size_t i = 0; i < offer_kind_enum.count; i++)
        if (is (options->kind, offer_kind_enum.values[i].name))
            job->kind = offer_kind_enum.values[i].value;
    return options->kind == NULL || job->kind != 0 ||
           report_refuse (job, IMPORT_BAD_OPTION, "the option kind must be a kind of offer, such as room or dish");
}

static bool read_file (struct job *job, struct bytes file)
{
    const struct sheet *sheet = &job->sheet;
    const struct sheet_options options = {job->options->encoding, job->options->sheet, columns_score, job};
    if (!sheet_read (&job->sheet, &job->pool, file, &options))
        return report_refuse (job, IMPORT_BAD_FILE, sheet->error);
    if (sheet->guessed != NULL)
        report_add (job, "notes", NULL,
            pool_format (&job->pool,
                "The file is not UTF-8: read as windows-1252, so that it says \"%s\". If that is wrong, name its "
                "encoding.",
                sheet->guessed));
    for (size_t i = 0; i < sheet->tabs_count; i++)
        json_array_append_new (json_object_get (job->report, "sheets"), json_string (sheet->tabs[i]));
    if (sheet->tabs_count > 1 && options.tab == NULL)
        report_add (job, "notes", NULL,
            pool_format (&job->pool, "Only the sheet \"%s\" is read. The file has %zu; name a sheet to import another.",
                report_clip (job, sheet->tab), sheet->tabs_count));
    return true;
}

void import_run (
    struct maitre *client, struct bytes file, const struct import_options *options, struct import_result *result)
{
    struct job job = {.client = client, .options = options, .result = result};
    *result = (struct import_result){.outcome = IMPORT_REPORTED};
    report_init (&job);
    bool has_rows = take_options (&job) && read_file (&job, file) && columns_read (&job) && selection_apply (&job);
    if (has_rows && options->table == HEADING_BOOKINGS) {
        exports_recognise (&job);
        totals_skip (&job); /* before a title counts as a provider, a status or a room */
    }
    const struct business *usual = has_rows ? business_usual (&job) : NULL;
    if (usual != NULL) {
        if (options->table == HEADING_OFFERS)
            surplus_join (&job);
        columns_settle (&job, usual);
        if (options->table == HEADING_OFFERS)
            offers_import (&job);
        else
            bookings_import (&job);
    }
    columns_report (&job);
    report_close (&job);
    pool_close (&job.pool);
}
