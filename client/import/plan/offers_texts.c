/* What no field of an offer can take: texts are added to its description, and unused prices get a note. */
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"

#define JOINT " · "
#define DIGITS "0123456789"
#define LABEL_BYTES 24

static bool is_unused (const struct column *column)
{
    return column->meaning == MEANING_IGNORE && !column->answered;
}

static bool is_label (const char *text)
{
    return text[strspn (text, "0123456789., ")] != '\0' && !columns_is_flag (text) && !words_match ("unlimited", text);
}

void offers_find_description_parts (struct job *job)
{
    bool has_options = job_has (job, MEANING_OPTIONS); /* a second column is usually a translation */
    for (size_t i = 0; i < job->columns_count && job->kind == OFFER_KIND_DISH; i++) {
        enum meaning named = heading_read (HEADING_OFFERS, job->columns[i].heading).meaning;
        if (is_unused (&job->columns[i]) && columns_mostly (job, i, is_label) &&
            (named == MEANING_OPEN_QUANTITY || (named == MEANING_OPTIONS && !has_options)))
            columns_set (job, i, MEANING_DESCRIPTION_PART,
                named == MEANING_OPTIONS ? "it lists no choices with prices" : "its values are portions");
        has_options = has_options || (named == MEANING_OPTIONS && job->columns[i].meaning != MEANING_IGNORE);
    }
}

bool offers_add_to_description (struct job *job, struct offers_entry *entry, const struct sheet_row *row, size_t column)
{
    struct bytes *description = &entry->want.description;
    const char *text = cell_at (row, column);
    const char *old =
        description->len > 0 ? pool_copy (&job->pool, (const char *) description->data, description->len) : "";
    if (strstr (old, text) != NULL)
        return true;
    if (description->len + strlen (JOINT) + strlen (text) > LONG_TEXT_LEN_MAX) {
        report_add (job, "notes", row,
            pool_format (&job->pool, "The text in \"%s\" is left out, because the description would be too long.",
                job->columns[column].title));
        return false;
    }
    entry->want.has_description = true;
    *description = bytes_text (pool_format (&job->pool, "%s%s%s", old, old[0] != '\0' ? JOINT : "", text));
    return true;
}

void offers_read_description_parts (struct job *job, struct offers_entry *entry)
{
    for (size_t column = 0; column < job->columns_count; column++)
        for (size_t i = 0; i < entry->rows_count && job->columns[column].meaning == MEANING_DESCRIPTION_PART; i++)
            offers_add_to_description (job, entry, entry->rows[i], column);
}

bool offers_has_description (const struct offer *offer, const char *text)
{
    size_t len = strlen (text), joint = strlen (JOINT);
    struct bytes stored = offer->description;
    if (stored.len > len + joint && memcmp (stored.data + len, JOINT, joint) == 0)
        stored.len = len;
    return bytes_equal (stored, bytes_text (text));
}

/* 0 unless the text is an amount. *decimals is the number of digits behind its mark. */
static uint64_t cents_of (const char *text, size_t *decimals)
{
    struct amount amount;
    uint64_t cents = 0;
    if (!amount_parse (text, &amount) || amount_minor (&amount, "EUR", MONEY_POINT_UNKNOWN, &cents) != MONEY_FINE)
        return 0;
    const char *mark = strpbrk (amount.digits, ".,");
    *decimals = mark != NULL ? strlen (mark + 1) : 0;
    return cents;
}

/* Whether nearly all values are written like their row's price and are close to it, as a special offer is. */
static bool follows_prices (const struct job *job, size_t column)
{
    bool may_be_whole = column > job->column_of[MEANING_PRICE] && !heading_denies_price (job->columns[column].heading);
    size_t filled = 0, close = 0;
    for (size_t i = 0; i < job->rows_count && filled < COLUMNS_SAMPLE_ROWS; i++) {
        const char *text = cell_at (&job->rows[i], column);
        size_t decimals = 0, own_decimals = 0;
        uint64_t own = text[0] != '\0' ? cents_of (cell_of (job, &job->rows[i], MEANING_PRICE), &own_decimals) : 0;
        if (own == 0)
            continue;
        uint64_t cents = cents_of (text, &decimals);
        filled++;
        close += decimals == own_decimals && (decimals == 2 || may_be_whole) && cents <= 2 * own && own <= 2 * cents;
    }
    return 5 * close > 4 * filled;
}

static bool has_prices (const struct job *job, size_t column)
{
    const char *heading = job->columns[column].heading;
    enum meaning use = columns_suggest (job, column);
    return use == MEANING_PRICE || use == MEANING_RATE_PLAN ||
           (!heading_is_of_costs (heading) && follows_prices (job, column)) ||
           (heading_mentions_price (heading) && !words_mention ("id", heading) &&
               columns_mostly (job, column, columns_is_price) && !columns_mostly (job, column, columns_is_flag));
}

/* A number in a text is a price if it has a currency, follows a word for "price", or is listed with the row's price. */
static bool hides_prices (const struct job *job, const struct sheet_row *row, const char *text, const char *currency)
{
    const char *own = cell_of (job, row, MEANING_PRICE);
    struct amount_list list;
    char before[LABEL_BYTES + 1];
    if (strpbrk (text, DIGITS) == NULL)
        return false;
    bool is_list = amount_list_parse (text, &list) && !columns_is_date (text);
    for (unsigned i = 0; is_list && i < list.count; i++)
        if (strcmp (list.parts[i].price, own) == 0)
            return true;
    for (const char *at = text; (at = strpbrk (at, DIGITS)) != NULL; at += strspn (at, DIGITS)) {
        const char *from = at;
        while (from > text && at - from < LABEL_BYTES && strchr (DIGITS ",;", from[-1]) == NULL)
            from--;
        while (((unsigned char) *from & 0xc0) == 0x80)
            from++;
        snprintf (before, sizeof before, "%.*s", (int) (at - from), from);
        if (strpbrk (before, ":=") != NULL && heading_mentions_price (before))
            return true;
    }
    return offers_mentions_price (text, currency);
}

void offers_note_unused_prices (struct job *job, const char *currency)
{
    for (size_t column = 0; column < job->columns_count; column++) {
        if (!is_unused (&job->columns[column]))
            continue;
        const char *note = pool_format (
            &job->pool, "The column \"%s\" seems to have prices. They are not imported.", job->columns[column].title);
        bool is_plain = has_prices (job, column), found = is_plain;
        for (size_t i = 0; i < job->rows_count && (found || i < COLUMNS_SAMPLE_ROWS); i++)
            if (is_plain ? columns_is_price (cell_at (&job->rows[i], column))
                         : hides_prices (job, &job->rows[i], cell_at (&job->rows[i], column), currency)) {
                report_warn (job, &job->rows[i], note);
                found = true;
            }
        job->columns[column].is_doubted = found;
    }
}
