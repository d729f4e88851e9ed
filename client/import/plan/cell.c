/* A cell as the text, number, date or amount that its column needs. */
#include <ctype.h>

#include "client/import/cells/day.h"
#include "client/import/cells/local_currency.h"
#include "client/import/cells/words.h"
#include "client/import/plan/plausibility.h"
#include "schemas/runtime/currency.h"

#define THOUSANDS_BESIDE_MIN 50

const char *cell_at (const struct sheet_row *row, size_t column)
{
    const char *text = sheet_cell (row, column);
    return words_mean_nothing (text) ? "" : text;
}

const char *cell_of (const struct job *job, const struct sheet_row *row, enum meaning meaning)
{
    return cell_at (row, job->column_of[meaning]);
}

bool cell_says (const struct job *job, const struct sheet_row *row, enum meaning meaning)
{
    return cell_of (job, row, meaning)[0] != '\0';
}

bool cell_refuse (struct job *job, const struct sheet_row *row, enum meaning meaning, const char *why)
{
    if (job_has (job, meaning))
        return report_cell (job, row, job->column_of[meaning], why);
    report_add (job, "problems", row, pool_format (&job->pool, "a column for %s is missing", meanings[meaning].label));
    return false;
}

/* ---- how the file writes things */

static bool is_money (enum meaning meaning)
{
    return meaning == MEANING_PRICE || meaning == MEANING_SIZE_PRICE || meaning == MEANING_RATE_PLAN ||
           meaning == MEANING_WEEKEND_PRICE || meaning == MEANING_WEEKDAY_PRICE || meaning == MEANING_CANCEL_FEE ||
           (meaning >= MEANING_TOTAL && meaning <= MEANING_BALANCE);
}

/* Beside prices of 600 and 850, "1,250" is no fraction. */
static void study_sizes (struct job *job, const char *unclear, uint64_t least_clear)
{
    if (job->reads_thousands || unclear == NULL || least_clear == UINT64_MAX || least_clear < THOUSANDS_BESIDE_MIN)
        return;
    job->point = strchr (unclear, '.') != NULL ? MONEY_POINT_COMMA : MONEY_POINT_DOT;
    report_add (job, "notes", NULL,
        pool_format (&job->pool, "\"%s\" is read as a thousand or more, because no other price is below %d.", unclear,
            THOUSANDS_BESIDE_MIN));
}

static void study_amounts (struct job *job)
{
    bool seen[MONEY_POINT_STRICT] = {false}, grouped[MONEY_POINT_STRICT] = {false};
    const char *unclear = NULL;
    uint64_t least_clear = UINT64_MAX, whole = 0;
    for (size_t column = 0; column < job->columns_count; column++)
        for (size_t i = 0; i < job->rows_count && is_money (job->columns[column].meaning); i++) {
            struct amount amount;
            struct amount_list list;
            const char *text = cell_at (&job->rows[i], column);
            bool is_list = amount_list_parse (text, &list);
            for (unsigned k = 1; is_list && k < list.count; k++)
                if (amount_parse (list.parts[k].price, &amount))
                    grouped[amount_point_of_thousands (amount.digits)] = true;
            if (!amount_parse (is_list ? list.parts[0].price : text, &amount))
                continue;
            grouped[amount_point_of_thousands (amount.digits)] = true;
            seen[amount_point (&amount)] = true;
            if (job->sign.currencies == NULL)
                job->sign = amount;
            enum money_verdict verdict = money_read_count (amount.digits, MONEY_POINT_UNKNOWN, &whole);
            if (verdict == MONEY_AMBIGUOUS && unclear == NULL)
                unclear = text;
            else if (verdict == MONEY_FINE && whole < least_clear)
                least_clear = whole;
        }
    job->has_mixed_marks = grouped[MONEY_POINT_DOT] && grouped[MONEY_POINT_COMMA];
    if (job->point == MONEY_POINT_UNKNOWN && seen[MONEY_POINT_DOT] != seen[MONEY_POINT_COMMA])
        job->point = seen[MONEY_POINT_DOT] ? MONEY_POINT_DOT : MONEY_POINT_COMMA;
    else if (job->point == MONEY_POINT_UNKNOWN && !seen[MONEY_POINT_DOT] && job->options->table == HEADING_OFFERS)
        study_sizes (job, unclear, least_clear);
}

/* Whether the row's dates exist in this order, and agree with its number of nights. */
static bool fits_order (const struct job *job, const struct sheet_row *row, enum date_order order)
{
    bool offers = job->options->table == HEADING_OFFERS;
    struct date first, last;
    uint64_t nights;
    enum date_verdict begins = day_read (cell_of (job, row, offers ? MEANING_FROM : MEANING_ARRIVAL), order, &first);
    enum meaning end = offers ? MEANING_TO : job_has (job, MEANING_DEPARTURE) ? MEANING_DEPARTURE : MEANING_LAST_NIGHT;
    enum date_verdict ends = day_read (cell_of (job, row, end), order, &last);
    if (begins == DATE_FINE && ends == DATE_FINE &&
        money_read_count (cell_of (job, row, MEANING_NIGHTS), job->point, &nights) == MONEY_FINE)
        return last.day - first.day + (end == MEANING_LAST_NIGHT) == (long) nights;
    return begins != DATE_IMPOSSIBLE && ends != DATE_IMPOSSIBLE;
}

static void study_dates (struct job *job)
{
    const struct sheet_row *day_first = NULL, *month_first = NULL;
    for (size_t i = 0; i < job->rows_count && job->dates == DATE_ORDER_UNKNOWN; i++) {
        const struct sheet_row *row = &job->rows[i];
        bool as_day = fits_order (job, row, DATE_DAY_FIRST), as_month = fits_order (job, row, DATE_MONTH_FIRST);
        day_first = day_first == NULL && as_day && !as_month ? row : day_first;
        month_first = month_first == NULL && as_month && !as_day ? row : month_first;
    }
    if ((day_first == NULL) == (month_first == NULL))
        return;
    job->dates = day_first != NULL ? DATE_DAY_FIRST : DATE_MONTH_FIRST;
    report_add (job, "notes", NULL,
        pool_format (&job->pool, "Dates are read with the %s first, because line %u allows no other order.",
            day_first != NULL ? "day" : "month", (unsigned) (day_first != NULL ? day_first : month_first)->line));
}

static bool is_whole_with_point (const char *text)
{
    size_t digits = strspn (text, "0123456789");
    return digits > 0 && strcmp (text + digits, ".0") == 0;
}

static bool has_other_point (const char *text)
{
    return strchr (text, '.') != NULL && !is_whole_with_point (text);
}

/* Some programs write room 101 as 101.0. Beside 1.1 and 1.2, however, 1.0 is a name. */
static void trim_room_numbers (struct job *job, size_t column)
{
    if (column == NO_COLUMN || columns_any (job, column, has_other_point))
        return;
    for (size_t i = 0; i < job->rows_count; i++) {
        const char *text = sheet_cell (&job->rows[i], column);
        if (is_whole_with_point (text) && business_unit (job, job->businesses[0], text) == NULL)
            job->rows[i].cells[column] = pool_copy (&job->pool, text, strlen (text) - 2);
    }
}

void cell_study (struct job *job)
{
    trim_room_numbers (job, job->column_of[MEANING_ROOM]);
    trim_room_numbers (job, job->column_of[MEANING_OFFER]);
    study_amounts (job);
    study_dates (job);
}

enum money_point cell_point (const struct job *job, const char *digits)
{
    return job->reads_thousands ? amount_point_of_thousands (digits) : job->point;
}

uint64_t cell_magnitude (const struct job *job, const char *text, const char *currency)
{
    struct amount amount;
    uint64_t minor = 0;
    if (amount_parse (text, &amount) &&
        amount_minor (&amount, currency, cell_point (job, amount.digits), &minor) != MONEY_FINE)
        amount_minor (
            &amount, currency, strchr (amount.digits, '.') != NULL ? MONEY_POINT_COMMA : MONEY_POINT_DOT, &minor);
    return minor;
}

/* ---- rows */

const char *cell_only_text (const struct sheet_row *row)
{
    const char *text = NULL;
    for (size_t i = 0; i < row->count; i++) {
        if (cell_at (row, i)[0] == '\0')
            continue;
        if (text != NULL)
            return NULL;
        text = row->cells[i];
    }
    return text != NULL && !columns_is_amount (text) ? text : NULL;
}

static bool repeats_headings (const struct job *job, const struct sheet_row *row)
{
    size_t same = 0;
    for (size_t i = 0; i < job->columns_count; i++)
        same += job->columns[i].heading[0] != '\0' && strcmp (sheet_cell (row, i), job->columns[i].heading) == 0;
    return same > 1;
}

static bool is_digits (const char *text, size_t least, size_t most)
{
    size_t len = strspn (text, "0123456789");
    return text[len] == '\0' && len >= least && len <= most;
}

static bool is_wider_than_others (const struct job *job, const struct sheet_row *row)
{
    for (size_t i = 0; i < job->rows_count && i < SHEET_TITLE_ROWS_MAX; i++)
        if (job->rows[i].count < row->count && cell_says (job, &job->rows[i], MEANING_PRICE))
            return true;
    return false;
}

/* "Soup,6,50" has a price of 6 and a description of 50. */
static bool has_split_price (const struct job *job, const struct sheet_row *row)
{
    size_t price = job->column_of[MEANING_PRICE];
    if (job->sheet.separator != ',' || price == NO_COLUMN || price + 1 >= job->columns_count)
        return false;
    const struct column *next = &job->columns[price + 1];
    if (job->headings == NULL && !is_wider_than_others (job, row))
        return false;
    return (next->heading[0] == '\0' || next->meaning == MEANING_DESCRIPTION || next->meaning == MEANING_SECTION) &&
           is_digits (sheet_cell (row, price), 1, 9) && is_digits (sheet_cell (row, price + 1), 2, 3);
}

/* What a person knows the row by. */
static const char *label_of (const struct job *job, const struct sheet_row *row)
{
    const char *label = cell_of (job, row, job->options->table == HEADING_OFFERS ? MEANING_NAME : MEANING_GUEST);
    for (size_t i = 0; i < row->count && label[0] == '\0'; i++)
        label = row->cells[i];
    return label;
}

/* A column with a known heading may have been ignored only because of such cells. */
static size_t find_uncalculated (const struct job *job, const struct sheet_row *row)
{
    for (size_t i = 0; i < job->columns_count; i++) {
        const struct column *column = &job->columns[i];
        if (strcmp (sheet_cell (row, i), SHEET_NOT_CALCULATED) == 0 &&
            (column->meaning != MEANING_IGNORE || (!column->answered && column->fit != HEADING_UNKNOWN)))
            return i;
    }
    return NO_COLUMN;
}

bool cell_row_has_data (struct job *job, const struct sheet_row *row, bool may_be_total)
{
    const char *total = may_be_total ? totals_word (job, row) : NULL;
    size_t uncalculated = find_uncalculated (job, row);
    bool too_wide = false;
    for (size_t i = job->columns_count; i < row->count; i++)
        too_wide = too_wide || row->cells[i][0] != '\0';
    if (repeats_headings (job, row))
        report_add (job, "skipped", row, "the headings again");
    else if (total != NULL)
        report_add (
            job, "skipped", row, pool_format (&job->pool, "\"%s\" is a total of other rows", report_clip (job, total)));
    else if (too_wide)
        report_add (job, "problems", row,
            pool_format (&job->pool,
                "\"%s\": there are more cells than column names; a text with a separator in it needs quotes around it",
                report_clip (job, label_of (job, row))));
    else if (uncalculated != NO_COLUMN)
        report_cell (job, row, uncalculated,
            "is a formula without a result; open the file in a spreadsheet program, recalculate it and save it");
    else if (has_split_price (job, row))
        cell_refuse (
            job, row, MEANING_PRICE, "seems to go on in the next cell; a price with a comma needs quotes around it");
    else
        return true;
    return false;
}

/* ---- texts, numbers and dates */

bool cell_text (struct job *job, const struct sheet_row *row, enum meaning meaning, size_t bytes_max, struct bytes *out)
{
    *out = bytes_text (cell_of (job, row, meaning));
    return out->len <= bytes_max ||
           cell_refuse (job, row, meaning,
               pool_format (&job->pool, "is too long: it has %zu bytes, and the limit is %zu", out->len, bytes_max));
}

static bool judge (struct job *job, const struct sheet_row *row, size_t column, enum money_verdict verdict)
{
    if (verdict != MONEY_AMBIGUOUS)
        return verdict == MONEY_FINE ||
               report_cell (job, row, column, verdict == MONEY_NONE ? "is not a number" : "has too many decimals");
    if (map_get (job->asked, "decimal") != SIZE_MAX)
        return false;
    map_set (job->asked, "decimal", 0);
    const char *text = cell_at (row, column);
    bool dot = strchr (text, '.') != NULL;
    json_t *choices =
        report_ask (job, pool_format (&job->pool, "Is \"%s\" in line %u a thousand or more, or a fraction?", text,
                             (unsigned) row->line));
    report_choice (choices, "a thousand or more", "decimal", job->has_mixed_marks ? "mixed" : dot ? "comma" : "point");
    report_choice (choices, "a fraction", "decimal", dot ? "point" : "comma");
    return false;
}

bool cell_count (
    struct job *job, const struct sheet_row *row, enum meaning meaning, uint64_t min, uint64_t max, uint64_t *out)
{
    if (!job_has (job, meaning))
        return cell_refuse (job, row, meaning, "");
    const char *text = cell_of (job, row, meaning);
    enum money_verdict verdict = amount_count (text, cell_point (job, text), meaning == MEANING_PEOPLE, out);
    return judge (job, row, job->column_of[meaning], verdict) &&
           ((*out >= min && *out <= max) || cell_refuse (job, row, meaning,
                                                pool_format (&job->pool, "must be %llu to %llu",
                                                    (unsigned long long) min, (unsigned long long) max)));
}

bool cell_date (struct job *job, const struct sheet_row *row, enum meaning meaning, struct date *out)
{
    const char *text = cell_of (job, row, meaning);
    enum date_verdict verdict = day_read (text, job->dates, out);
    if (verdict != DATE_AMBIGUOUS)
        return verdict == DATE_FINE || cell_refuse (job, row, meaning, date_why (verdict));
    if (map_get (job->asked, "dates") != SIZE_MAX)
        return false;
    map_set (job->asked, "dates", 0);
    json_t *choices = report_ask (job, pool_format (&job->pool, "What comes first in the date \"%s\" in line %u?",
                                           report_clip (job, text), (unsigned) row->line));
    report_choice (choices, "the day", "dates", "day-first");
    report_choice (choices, "the month", "dates", "month-first");
    return false;
}

/* ---- amounts */

static void ask_currency (struct job *job, const struct amount *sign, char currency[4])
{
    const struct amount common = {.currencies = "EUR GBP USD CHF", .currencies_count = 4};
    const struct amount *offered = sign->currencies != NULL ? sign : &common;
    json_t *choices = report_ask (job, "In which currency are the prices? Any three-letter ISO code works.");
    const struct time_zone *zone = job->businesses_count > 0 ? job->businesses[0]->zone : NULL;
    const char *local =
        zone != NULL ? local_currency (pool_copy (&job->pool, (const char *) zone->name.data, zone->name.len)) : "";
    if (choices != NULL && local[0] != '\0' && (sign->currencies == NULL || amount_may_be_in (sign, local)))
        report_choice (choices, local, "currency", local);
    for (size_t i = 0; i < offered->currencies_count && choices != NULL; i++) {
        const char *code = pool_copy (&job->pool, offered->currencies + 4 * i, 3);
        if (strcmp (code, local) != 0)
            report_choice (choices, code, "currency", code);
    }
    memcpy (currency, UNDECIDED_CURRENCY, 4);
}

/* The row's currency cell: a sign, or any three letters, which go to `code`. */
static bool read_currency_cell (struct job *job, const struct sheet_row *row, struct amount *sign, char code[4])
{
    const char *text = cell_of (job, row, MEANING_CURRENCY);
    if (text[0] == '\0')
        return true;
    if (amount_currency_is (text, sign)) {
        if (sign->currencies_count == 1)
            memcpy (code, sign->currencies, 3);
        return true;
    }
    for (size_t i = 0; i < 3 && isalpha ((unsigned char) text[i]); i++)
        code[i] = (char) toupper ((unsigned char) text[i]);
    return (code[2] != '\0' && text[3] == '\0') ||
           cell_refuse (job, row, MEANING_CURRENCY, "must be three letters, such as GBP");
}

/* The nearest statement counts: the cell, the row, the heading, the option, the offer, the other rows, the provider. */
static bool choose_currency (struct job *job, const struct sheet_row *row, size_t column, const struct amount *amount,
    const char *usual, char currency[4])
{
    struct amount of_row = {0};
    char row_code[4] = "", of_offer[4];
    memcpy (of_offer, currency, 4);
    if (!read_currency_cell (job, row, &of_row, row_code))
        return false;
    const struct amount *sign = amount->currencies != NULL                         ? amount
                                : of_row.currencies != NULL || row_code[0] != '\0' ? &of_row
                                                                                   : &job->columns[column].sign;
    if (sign->currencies == NULL && row_code[0] == '\0' && job->currency[0] == '\0' && of_offer[0] == '\0')
        sign = &job->sign;
    const char *hints[] = {row_code, job->currency, of_offer, usual}, *chosen = NULL;
    for (size_t i = 0; i < sizeof hints / sizeof *hints && chosen == NULL; i++)
        if (hints[i][0] != '\0' && (sign->currencies == NULL || amount_may_be_in (sign, hints[i])))
            chosen = hints[i];
    if (chosen == NULL && sign->currencies != NULL && (sign->currencies_count == 1 || amount_may_be_in (sign, "JPY")))
        chosen = sign->currencies;
    if (chosen == NULL && job->currency[0] != '\0')
        return report_cell (job, row, column, pool_format (&job->pool, "is not in %s", job->currency));
    if (chosen == NULL) {
        ask_currency (job, sign, currency);
        return true;
    }
    memcpy (currency, chosen, 3);
    if (chosen == usual && sign->currencies_count != 1)
        report_add (job, "notes", NULL,
            pool_format (&job->pool, "Prices are read as %s, like those of the other offers.", currency));
    else if (chosen == sign->currencies && (sign->currencies_count > 1 || job->currency[0] != '\0'))
        report_add (job, "notes", row, pool_format (&job->pool, "The file gives these prices in %s.", currency));
    return true;
}

/* They have decimals, but nothing is priced in them. */
static const char small_currencies[] = "ARS COP CRC HUF IDR IRR KHR KZT LAK LBP LKR MMK MNT NGN PKR RSD TZS UZS";

static bool read_minor (struct job *job, const struct sheet_row *row, size_t column, struct amount amount,
    const char *currency, uint64_t *minor)
{
    if (job->columns[column].meaning == MEANING_PRICE_MINOR)
        return judge (job, row, column, money_read_count (amount.digits, cell_point (job, amount.digits), minor));
    /* The currency may settle what "45.000" is, so that question waits for the answer. */
    if (strcmp (currency, UNDECIDED_CURRENCY) == 0 && report_has (job, "questions") &&
        amount_minor (&amount, currency, MONEY_POINT_UNKNOWN, minor) == MONEY_AMBIGUOUS)
        return amount_minor (&amount, currency,
                   strchr (amount.digits, '.') != NULL ? MONEY_POINT_COMMA : MONEY_POINT_DOT, minor) == MONEY_FINE;
    if (job->options->decimal == NULL && strstr (small_currencies, currency) != NULL &&
        amount_minor (&amount, currency, MONEY_POINT_UNKNOWN, minor) == MONEY_AMBIGUOUS &&
        (job->point == MONEY_POINT_UNKNOWN ||
            strchr (amount.digits, job->point == MONEY_POINT_DOT ? '.' : ',') == NULL)) {
        report_add (job, "notes", NULL,
            pool_format (&job->pool, "In %s, a point or comma before three digits is read as thousands.", currency));
        enum money_point point = strchr (amount.digits, '.') != NULL ? MONEY_POINT_COMMA : MONEY_POINT_DOT;
        return judge (job, row, column, amount_minor (&amount, currency, point, minor));
    }
    /* Among prices such as 6.50, "50.000" is written in another way, so they say nothing about it. */
    if (currency_decimals (currency) == 2 && job->options->decimal == NULL &&
        strchr (amount.digits, job->point == MONEY_POINT_DOT ? '.' : ',') != NULL &&
        amount_minor (&amount, currency, job->point, minor) == MONEY_FINE)
        return judge (job, row, column, amount_minor (&amount, currency, MONEY_POINT_UNKNOWN, minor));
    if (currency_decimals (currency) > 0 || job->options->decimal != NULL)
        return judge (job, row, column, amount_minor (&amount, currency, cell_point (job, amount.digits), minor));
    /* Without decimals, "800,000" is never 800, however the other rows are written. */
    const char *last = amount.digits + strlen (amount.digits);
    if (strchr (amount.digits, '.') != NULL && strchr (amount.digits, ',') != NULL && last - amount.digits > 4 &&
        (last[-4] == '.' || last[-4] == ','))
        return report_cell (job, row, column, "has both points and commas between its thousands; use one of them");
    return judge (job, row, column, amount_minor (&amount, currency, MONEY_POINT_UNKNOWN, minor));
}

/* Whether the mark separates thousands in an amount that has been read as `minor`. */
static bool groups_digits (const struct amount *amount, char mark, const char *currency, uint64_t minor)
{
    enum money_point point = mark == '.' ? MONEY_POINT_DOT : MONEY_POINT_COMMA;
    uint64_t thousandths = 0;
    if (strchr (amount->digits, mark) == NULL)
        return false;
    if (amount_point (amount) != MONEY_POINT_UNKNOWN)
        return amount_point (amount) != point;
    for (unsigned i = currency_decimals (currency); i > 0; i--)
        minor /= 10;
    return minor > 0 && amount_minor (amount, "KWD", point, &thousandths) == MONEY_FINE && minor == thousandths;
}

static bool has_decimal_mark (const struct job *job, const char *text, char mark)
{
    enum money_point point = mark == '.' ? MONEY_POINT_DOT : MONEY_POINT_COMMA;
    struct amount amount;
    if (!amount_parse (text, &amount) || strchr (amount.digits, mark) == NULL)
        return false;
    return amount_point (&amount) == point ||
           (amount_point (&amount) == MONEY_POINT_UNKNOWN && job->options->decimal != NULL &&
               cell_point (job, amount.digits) == point);
}

/* The mark separates thousands in this row. Names the cells of the column in which it is a decimal mark, once. */
static void note_decimal_marks (struct job *job, const struct sheet_row *row, size_t column, char mark)
{
    const char *key = pool_format (&job->pool, "mark %c %zu", mark, column), *note = NULL;
    if (map_get (job->asked, key) != SIZE_MAX)
        return;
    map_set (job->asked, key, 0);
    for (size_t i = 0; i < job->rows_count; i++) {
        const char *text = cell_at (&job->rows[i], column);
        struct amount_list list;
        bool is_decimal = has_decimal_mark (job, text, mark), is_list = amount_list_parse (text, &list);
        for (unsigned k = 0; is_list && k < list.count; k++)
            is_decimal = is_decimal || has_decimal_mark (job, list.parts[k].price, mark);
        if (!is_decimal)
            continue;
        if (note == NULL)
            note = pool_format (&job->pool,
                "Check these prices. Their %s is read as a decimal mark, as in \"%s\", but it separates thousands in "
                "\"%s\" in line %u.",
                mark == '.' ? "point" : "comma", report_clip (job, text), report_clip (job, cell_at (row, column)),
                (unsigned) row->line);
        report_add (job, "notes", &job->rows[i], note);
    }
}

bool cell_money_part (struct job *job, const struct sheet_row *row, size_t column, const char *text,
    const struct business *business, char currency[4], uint64_t *minor)
{
    struct amount amount;
    if (!amount_parse (text, &amount))
        return report_cell (job, row, column, "is not one price for one unit; write an amount such as 12.50");
    if (!choose_currency (job, row, column, &amount, business != NULL ? business->currency : "", currency) ||
        !read_minor (job, row, column, amount, currency, minor))
        return false;
    plausibility_add_amount (job, row, column, &amount, currency, *minor);
    for (const char *mark = ".,"; *mark != '\0' && strcmp (currency, UNDECIDED_CURRENCY) != 0; mark++)
        if (groups_digits (&amount, *mark, currency, *minor))
            note_decimal_marks (job, row, column, *mark);
    return true;
}

bool cell_money (struct job *job, const struct sheet_row *row, size_t column, const struct business *business,
    char currency[4], uint64_t *minor)
{
    return cell_money_part (job, row, column, cell_at (row, column), business, currency, minor);
}

bool cell_money_in (struct job *job, const struct sheet_row *row, size_t column, const char *currency, uint64_t *minor)
{
    char found[4];
    snprintf (found, sizeof found, "%s", currency);
    return cell_money (job, row, column, NULL, found, minor) &&
           (strcmp (found, currency) == 0 ||
               report_cell (
                   job, row, column, pool_format (&job->pool, "must be in %s, the currency of the offer", currency)));
}
