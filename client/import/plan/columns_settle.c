/* Decides what the headings leave open, by the values and by the other columns. What stays open is asked. */
#include "client/formats/text.h"
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"

#define ROOM_NUMBER_MIN 100 /* a hotel is unlikely to have so many rooms of every type */
#define TAX_RATES_MAX 4

static bool is_dishes (const struct job *job)
{
    return job->kind == OFFER_KIND_DISH;
}

static void ignore (struct job *job, size_t column, const char *reason)
{
    columns_set (job, column, MEANING_IGNORE, reason);
}

static void ask (struct job *job, size_t column, enum meaning first, enum meaning second)
{
    json_t *choices =
        report_ask (job, pool_format (&job->pool, "What does the column \"%s\" mean?", job->columns[column].title));
    columns_choice (job, choices, column, first, meanings[first].label);
    if (second != MEANING_IGNORE)
        columns_choice (job, choices, column, second, meanings[second].label);
    columns_choice (job, choices, column, MEANING_IGNORE, "something else: ignore it");
    columns_set (job, column, MEANINGS, NULL);
}

/* ---- tests of values */

static bool is_kind (const char *text)
{
    uint64_t value;
    return offers_enum_value (&offer_kind_enum, text, &value);
}

static bool is_state (const char *text)
{
    uint64_t value;
    return offers_state (text, &value);
}

static bool is_options (const char *text)
{
    return strchr (text, ':') != NULL;
}

static bool is_tax_rate (const char *text)
{
    uint64_t rate;
    return amount_tax_rate (text, &rate);
}

static bool is_percentage (const char *text)
{
    return strchr (text, '%') != NULL;
}

static bool lacks_digits (const char *text)
{
    return strpbrk (text, "0123456789") == NULL;
}

static bool is_above_one (const char *text)
{
    return columns_is_price (text) && !columns_is_flag (text);
}

static bool is_room_list (const char *text)
{
    return strpbrk (text, ",-") != NULL && strspn (text, "0123456789,- ") == strlen (text);
}

bool columns_ascends (const struct job *job, size_t column, uint64_t least, bool by_one, uint64_t *first)
{
    uint64_t last = 0, number;
    size_t count = 0;
    for (size_t i = 0; i < job->rows_count; i++) {
        if (money_read_count (cell_at (&job->rows[i], column), MONEY_POINT_UNKNOWN, &number) != MONEY_FINE)
            continue;
        if (number < least || (count > 0 && (by_one ? number != last + 1 : number <= last)))
            return false;
        *first = count++ == 0 ? number : *first;
        last = number;
    }
    return count > 1;
}

bool columns_numbers_rows (const struct job *job, size_t column)
{
    uint64_t first = 0;
    return columns_ascends (job, column, 0, true, &first) && first <= 1;
}

/* ---- offers */

static uint64_t usual_kind (const struct job *job, const struct business *usual)
{
    bool dishes = false, rooms = false;
    for (size_t i = 0; i < job->columns_count; i++) {
        dishes = dishes || (job->columns[i].fit >= HEADING_CLOSE && heading_is_of_dishes (job->columns[i].heading));
        rooms = rooms || heading_is_of_rooms (job->columns[i].heading);
    }
    return dishes && !rooms ? OFFER_KIND_DISH : offers_usual_kind (usual->kind);
}

/* "AR" is the Hungarian word for a price, but may also head Arabic names. */
static bool has_only_texts (const struct job *job, size_t i)
{
    return !heading_mentions_price (job->columns[i].heading) && columns_mostly (job, i, lacks_digits) &&
           !columns_any (job, i, columns_is_price);
}

/* Takes a meaning away that the values contradict. */
static void check_offer_values (struct job *job, size_t i)
{
    const struct column *column = &job->columns[i];
    enum meaning meaning = column->meaning;
    bool loose = column->fit < HEADING_EXACT;
    uint64_t rate;
    if ((meaning == MEANING_KIND && !columns_mostly (job, i, is_kind)) ||
        (meaning == MEANING_SECTION && !is_dishes (job) && !words_match ("section", column->heading)))
        columns_set (job, i, MEANING_OPEN_TYPE, NULL);
    else if (meaning == MEANING_PRICE_UNIT && !is_dishes (job) && words_match ("unit einheit unidad", column->heading))
        columns_set (job, i, MEANING_OPEN_ROOM, NULL);
    else if (meaning == MEANING_PRICE_UNIT && columns_mostly (job, i, columns_is_amount))
        columns_set (job, i, job_has (job, MEANING_PRICE) ? MEANING_IGNORE : MEANING_PRICE, "its values are numbers");
    else if (meaning == MEANING_PRICES && !job_has (job, MEANING_PRICE) && columns_mostly (job, i, columns_is_amount))
        columns_set (job, i, MEANING_PRICE, "its values are single prices");
    else if (meaning == MEANING_STATE && !columns_mostly (job, i, columns_is_flag) &&
             columns_mostly (job, i, columns_is_count))
        columns_set (job, i, MEANING_OPEN_QUANTITY, NULL);
    else if (meaning == MEANING_STATE && !is_dishes (job) && !columns_mostly (job, i, offers_is_state_name))
        ignore (job, i,
            columns_mostly (job, i, is_state) || columns_mostly (job, i, values_is_room_status)
                ? "it may only say which rooms are free today"
                : "it does not say open, paused or closed");
    else if (meaning == MEANING_PEOPLE && columns_mostly (job, i, values_is_room_status))
        ignore (job, i, "it says how the rooms are today");
    else if (meaning == MEANING_PEOPLE && columns_mostly (job, i, columns_is_words) &&
             !columns_any (job, i, columns_is_count) && columns_mostly (job, i, values_is_room_type))
        ignore (job, i, "its values are not numbers");
    else if (meaning == MEANING_PAUSED && !is_dishes (job))
        ignore (job, i, "it may be about one room, or only about today");
    else if (meaning == MEANING_UNITS && columns_mostly (job, i, is_room_list) &&
             !columns_mostly (job, i, columns_is_amount))
        columns_set (job, i, MEANING_ROOM, "its values are lists of rooms");
    else if (((meaning == MEANING_SIZE_PRICE || meaning == MEANING_RATE_PLAN) &&
                 (is_dishes (job) != (meaning == MEANING_SIZE_PRICE) ||
                     (columns_mostly (job, i, columns_is_flag) && !columns_any (job, i, is_above_one)))) ||
             ((meaning == MEANING_SIZE || meaning == MEANING_ALLERGEN) && !is_dishes (job)))
        ignore (job, i, NULL);
    else if (meaning == MEANING_STATE && !columns_mostly (job, i, is_state))
        ignore (job, i, "too few of its values say whether a dish is on sale");
    else if ((meaning == MEANING_ALLERGEN || meaning == MEANING_PAUSED) && !columns_mostly (job, i, columns_is_flag))
        ignore (job, i, "too few of its values are yes or no");
    else if (meaning == MEANING_OPTIONS && !is_dishes (job) && !columns_mostly (job, i, is_options))
        ignore (job, i, "only dishes have options");
    else if (meaning == MEANING_OPTIONS && !columns_mostly (job, i, is_options) &&
             !columns_any (job, i, offers_lists_choices))
        ignore (job, i, "it lists no choices with prices");
    else if (meaning == MEANING_VAT && !columns_mostly (job, i, is_percentage) &&
             !(offers_heading_tax_rate (job, i, &rate) && columns_mostly (job, i, columns_is_flag)) &&
             (!columns_mostly (job, i, is_tax_rate) || columns_distinct (job, i, TAX_RATES_MAX + 1) > TAX_RATES_MAX))
        ignore (job, i, "its values are not tax rates");
    else if ((meaning == MEANING_SIZE_PRICE || meaning == MEANING_RATE_PLAN ||
                 (meaning == MEANING_PRICE && (loose || has_only_texts (job, i)))) &&
             !columns_mostly (job, i, columns_is_price))
        ignore (job, i, has_only_texts (job, i) ? NULL : "too few of its values are plain prices");
    else if (meaning == MEANING_PRICE && column->fit == HEADING_DOUBTFUL)
        ignore (job, i, "it may not be the full price of one unit");
    else if (meaning == MEANING_NAME && columns_mostly (job, i, columns_is_count) && is_dishes (job))
        ignore (job, i, "its values are numbers");
    else if (meaning >= MEANING_OPEN_CAPACITY && meaning <= MEANING_OPEN_QUANTITY && meaning != MEANING_OPEN_NUMBER &&
             !columns_mostly (job, i, columns_is_count))
        ignore (job, i, "too few of its values are plain numbers");
}

static bool is_yes_or_no (const char *text)
{
    return is_state (text) && !columns_is_count (text);
}

/* The same for the meanings that a menu can do without. */
static void check_dish_values (struct job *job, size_t i)
{
    enum meaning meaning = job->columns[i].meaning;
    bool is_stock = meaning == MEANING_STOCK || meaning == MEANING_UNITS || meaning == MEANING_DAILY_STOCK;
    if (meaning == MEANING_STOCK &&
        (columns_mostly (job, i, is_yes_or_no) ||
            (words_match ("instock", job->columns[i].heading) && columns_mostly (job, i, columns_is_flag) &&
                !columns_any (job, i, is_above_one))))
        columns_set (job, i, MEANING_STATE, "its values are yes and no");
    else if ((is_stock || meaning == MEANING_POSITION || meaning == MEANING_PEOPLE) &&
             !columns_any (job, i, columns_is_count))
        ignore (job, i, "its values are not numbers");
    else if ((meaning == MEANING_FROM || meaning == MEANING_TO) && !job_has (job, MEANING_KIND) &&
             !job_has (job, MEANING_BY))
        ignore (job, i, "dishes have no days on sale");
    else if ((meaning == MEANING_SECTION || meaning == MEANING_OPEN_TYPE) && !job_has (job, MEANING_KIND) &&
             columns_mostly (job, i, columns_is_amount))
        ignore (job, i, "its values are numbers");
    else if (meaning == MEANING_NAME && job_has (job, MEANING_DESCRIPTION) && columns_mostly (job, i, values_is_code) &&
             !heading_mentions_name (job->columns[i].heading))
        ignore (job, i, "its values are codes");
}

static size_t find_open (const struct job *job, enum meaning meaning)
{
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].meaning == meaning)
            return i;
    return NO_COLUMN;
}

static bool names_an_offer (struct job *job, const struct business *business, size_t column)
{
    for (size_t i = 0; i < job->rows_count && i < SHEET_TITLE_ROWS_MAX; i++)
        if (business_offer (job, business, cell_at (&job->rows[i], column), NULL) != NULL)
            return true;
    return false;
}

/* A file may have a room's type, its name and its number. Guests book the type if the rooms can be told apart. */
static void settle_names (struct job *job, const struct business *usual)
{
    size_t room = find_open (job, MEANING_OPEN_ROOM), type = find_open (job, MEANING_OPEN_TYPE);
    size_t number = find_open (job, MEANING_OPEN_NUMBER);
    uint64_t first = 0;
    bool has_name = job_has (job, MEANING_NAME), counted = job_has (job, MEANING_UNITS);
    if (room != NO_COLUMN && !has_name && (type == NO_COLUMN || counted || names_an_offer (job, usual, room)))
        columns_set (job, room, MEANING_NAME, NULL);
    else if (room != NO_COLUMN && has_name && columns_mostly (job, room, columns_is_count))
        columns_set (job, room, MEANING_OPEN_NUMBER, NULL); /* "Zimmer" is also the plural */
    else if (room != NO_COLUMN)
        columns_set (job, room, MEANING_ROOM, NULL);
    number = number != NO_COLUMN ? number : find_open (job, MEANING_OPEN_NUMBER);
    if (number != NO_COLUMN && !is_dishes (job) && !job_has (job, MEANING_ROOM) &&
        columns_ascends (job, number, ROOM_NUMBER_MIN, false, &first))
        columns_set (job, number, MEANING_ROOM, "its values look like room numbers");
    if (type == NO_COLUMN)
        return;
    size_t name = job->column_of[MEANING_NAME];
    if (is_dishes (job) && name == NO_COLUMN && job_has (job, MEANING_SECTION)) {
        ignore (job, type, NULL); /* it may have the names */
    } else if (is_dishes (job) && !job_has (job, MEANING_SECTION)) {
        columns_set (job, type, MEANING_SECTION, NULL);
    } else if (!is_dishes (job) && name == NO_COLUMN) {
        columns_set (job, type, MEANING_NAME, NULL);
    } else if (!is_dishes (job) && job_has (job, MEANING_ROOM) && !job->columns[name].answered) {
        ignore (job, name, "guests book the room type");
        columns_set (job, type, MEANING_NAME, NULL);
    }
}

static bool is_beds (const struct job *job, size_t column)
{
    return words_mention ("beds betten", job->columns[column].heading);
}

static bool has_other_capacity (const struct job *job)
{
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].meaning == MEANING_OPEN_CAPACITY && !is_beds (job, i))
            return true;
    return job_has (job, MEANING_PEOPLE) || find_open (job, MEANINGS) != NO_COLUMN;
}

static bool is_mostly_empty (const struct job *job, size_t column)
{
    size_t filled = 0;
    for (size_t i = 0; i < job->rows_count; i++)
        filled += cell_at (&job->rows[i], column)[0] != '\0';
    return 2 * filled < job->rows_count;
}

static void settle_number (struct job *job, size_t i)
{
    enum meaning meaning = job->columns[i].meaning, count = is_dishes (job) ? MEANING_STOCK : MEANING_UNITS;
    bool counted = job_has (job, MEANING_UNITS) || job_has (job, MEANING_STOCK) || job_has (job, MEANING_ROOM);
    uint64_t first = 0;
    if (meaning == MEANING_OPEN_CAPACITY && is_dishes (job) && !counted &&
        words_match ("capacity", job->columns[i].heading))
        columns_set (job, i, MEANING_UNITS, "a dish is not for a number of people");
    else if (meaning == MEANING_OPEN_CAPACITY && counted && !job_has (job, MEANING_PEOPLE) && !is_dishes (job) &&
             !is_beds (job, i))
        columns_set (job, i, MEANING_PEOPLE, "another column says which or how many rooms there are");
    else if (meaning == MEANING_OPEN_NUMBER && is_dishes (job) &&
             (columns_numbers_rows (job, i) || !columns_mostly (job, i, columns_is_count) ||
                 !words_match ("number num numer", job->columns[i].heading) ||
                 (columns_ascends (job, i, 0, false, &first) && (first <= 1 || job->rows_count > 4))))
        ignore (job, i, "it numbers the dishes");
    else if (meaning == MEANING_OPEN_NUMBER && columns_numbers_rows (job, i) &&
             !words_match ("number num numer numero nummer", job->columns[i].heading))
        ignore (job, i, "it numbers the rows");
    else if (meaning == MEANING_OPEN_QUANTITY && is_dishes (job) && is_mostly_empty (job, i))
        ignore (job, i, "most dishes have none, so it is not taken as a stock");
    else if (is_beds (job, i) && has_other_capacity (job))
        ignore (job, i, "another column says how many people fit");
    else if (counted && (meaning != MEANING_OPEN_CAPACITY || job_has (job, MEANING_PEOPLE)))
        ignore (job, i, "another column says how many there are");
    else if (meaning == MEANING_OPEN_QUANTITY && !is_dishes (job) && job->columns[i].fit == HEADING_EXACT)
        columns_set (job, i, MEANING_UNITS, NULL);
    else if (meaning == MEANING_OPEN_CAPACITY && job_has (job, MEANING_PEOPLE))
        ask (job, i, count, MEANING_IGNORE);
    else if (meaning == MEANING_OPEN_CAPACITY && job->kind == OFFER_KIND_ROOM && columns_counts_people (job, i))
        columns_set (job, i, MEANING_PEOPLE, "its numbers fit the names of the rooms");
    else if (meaning == MEANING_OPEN_CAPACITY)
        ask (job, i, MEANING_PEOPLE, counted ? MEANING_IGNORE : MEANING_UNITS);
    else
        ask (job, i, count,
            meaning == MEANING_OPEN_QUANTITY ? MEANING_IGNORE
            : is_dishes (job)                ? MEANING_POSITION
                                             : MEANING_ROOM);
}

static void settle_offers (struct job *job, const struct business *usual)
{
    uint64_t first = 0;
    if (job->kind == 0)
        job->kind = usual_kind (job, usual);
    for (size_t i = 0; i < job->columns_count; i++)
        if (!job->columns[i].answered && columns_distinct (job, i, 1) > 0)
            check_offer_values (job, i);
        else if (!job->columns[i].answered &&
                 (job->columns[i].meaning > MEANINGS || job->columns[i].fit < HEADING_EXACT))
            ignore (job, i, "it is empty");
    for (size_t i = 0; i < job->columns_count && is_dishes (job); i++)
        if (!job->columns[i].answered && columns_distinct (job, i, 1) > 0)
            check_dish_values (job, i);
    if (!is_dishes (job))
        columns_infer_type (job);
    settle_names (job, usual);
    columns_infer_allergens (job);
    columns_infer_name (job);
    if (is_dishes (job))
        columns_infer_size (job);
    else
        columns_infer_room (job);
    size_t units = job->column_of[MEANING_UNITS];
    if (units != NO_COLUMN && !job->columns[units].answered && heading_is_of_rooms (job->columns[units].heading) &&
        !job_has (job, MEANING_ROOM) && columns_ascends (job, units, ROOM_NUMBER_MIN + 1, false, &first))
        ask (job, units, MEANING_UNITS, MEANING_ROOM);
    static const enum meaning numbers[] = {MEANING_OPEN_QUANTITY, MEANING_OPEN_NUMBER, MEANING_OPEN_CAPACITY};
    for (size_t k = 0; k < sizeof numbers / sizeof *numbers; k++)
        for (size_t i = 0; i < job->columns_count; i++)
            if (job->columns[i].meaning == numbers[k])
                settle_number (job, i);
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].meaning > MEANINGS ||
            (job->columns[i].meaning == MEANING_AREA && !job_has (job, MEANING_ROOM)))
            ignore (job, i, NULL);
}

static bool is_day_or_flag (const char *text)
{
    return text[0] >= '0' && text[0] <= '7' && text[1] == '\0';
}

static bool is_day_price (enum meaning meaning)
{
    return meaning == MEANING_WEEKEND_PRICE || meaning == MEANING_WEEKDAY_PRICE;
}

/* Without another price, that of weekdays is the offer's own. */
static void settle_day_prices (struct job *job)
{
    bool has_price = job_has (job, MEANING_PRICE) || job_has (job, MEANING_PRICE_MINOR);
    for (size_t i = 0; i < job->columns_count; i++) {
        const struct column *column = &job->columns[i];
        enum meaning named = heading_read (HEADING_OFFERS, column->heading).meaning;
        if (column->meaning == MEANING_PRICES && is_day_price (named) && columns_mostly (job, i, columns_is_amount))
            columns_set (job, i, named, "its heading names the days");
        if (!is_day_price (column->meaning))
            continue;
        if (!column->answered &&
            (!columns_mostly (job, i, columns_is_amount) ||
                (!heading_mentions_price (column->heading) && columns_mostly (job, i, is_day_or_flag))))
            ignore (job, i, "too few of its values are plain prices");
        else if (column->meaning == MEANING_WEEKDAY_PRICE && !has_price)
            columns_set (job, i, MEANING_PRICE, "on days without another price");
        else if (!column->answered && is_dishes (job))
            ignore (job, i, "a dish has the same price on all days");
    }
}

/* ---- bookings */

static void settle_bookings (struct job *job, const struct business *usual)
{
    for (size_t i = 0; i < job->columns_count; i++) {
        const struct column *column = &job->columns[i];
        if (column->answered)
            continue;
        if (column->meaning == MEANING_OPEN_ROOM && !job_has (job, MEANING_OFFER))
            columns_set (job, i, MEANING_OFFER, NULL); /* it may name an offer or a room */
        else if (column->meaning == MEANING_OPEN_ROOM)
            columns_set (job, i, MEANING_ROOM, NULL);
        else if (column->meaning == MEANING_REFERENCE && columns_numbers_rows (job, i))
            ignore (job, i, "it numbers the rows");
        else if (column->meaning == MEANING_PEOPLE && !columns_mostly (job, i, columns_is_count))
            columns_set (
                job, i, job_has (job, MEANING_GUEST) ? MEANING_IGNORE : MEANING_GUEST, "its values are not numbers");
        else if (column->meaning == MEANING_OPEN_PRICE &&
                 (job_has (job, MEANING_TOTAL) || job_has (job, MEANING_NIGHTLY_PRICE)))
            ignore (job, i, "another column has the price");
        else if (column->meaning == MEANING_OPEN_PRICE && !columns_mostly (job, i, columns_is_amount))
            ignore (job, i, "its values are not prices");
        else if (column->meaning == MEANING_OPEN_PRICE)
            ask (job, i, MEANING_TOTAL, MEANING_NIGHTLY_PRICE);
    }
    for (size_t i = 0; i < job->columns_count && !job_has (job, MEANING_OFFER); i++)
        if (job->columns[i].meaning == MEANING_IGNORE && !job->columns[i].answered && names_an_offer (job, usual, i))
            columns_set (job, i, MEANING_OFFER, "its values are names of offers");
}

/* The column of offers may name rooms in their place. */
static void settle_booked_rooms (struct job *job)
{
    size_t column = job->column_of[MEANING_OFFER];
    if (column == NO_COLUMN || job->columns[column].answered || job_has (job, MEANING_ROOM) ||
        columns_find_own_room (job, column) == NULL)
        return;
    bool only_rooms = job->options->offers_count == 0 && job->distinct_providers <= 1;
    for (size_t i = 0; i < job->rows_count && only_rooms; i++) {
        const char *text = cell_at (&job->rows[i], column);
        only_rooms = text[0] == '\0' || (business_unit (job, job->businesses[0], text) != NULL &&
                                            business_offer (job, job->businesses[0], text, NULL) == NULL);
    }
    columns_set (job, column, only_rooms ? MEANING_ROOM : MEANING_OFFER,
        only_rooms ? "its values are your rooms" : "or the room, where it names one");
}

/* ---- several columns with one meaning */

static bool may_repeat (enum meaning meaning)
{
    return meaning == MEANING_IGNORE || meaning == MEANING_SIZE_PRICE || meaning == MEANING_RATE_PLAN ||
           meaning == MEANING_ALLERGEN || meaning == MEANING_DETAIL || meaning == MEANING_DESCRIPTION_PART ||
           meaning == MEANING_NAME_PART;
}

/* Where a wrong choice would only lose a text or a detail, the first column is taken. */
static bool needs_answer (enum meaning meaning)
{
    static const enum meaning minor[] = {MEANING_DESCRIPTION, MEANING_SECTION, MEANING_AREA, MEANING_NOTE,
        MEANING_TELEPHONE, MEANING_EMAIL, MEANING_PROVIDER, MEANING_SIZE, MEANING_POSITION, MEANING_PAUSED,
        MEANING_OPTIONS};
    for (size_t i = 0; i < sizeof minor / sizeof *minor; i++)
        if (minor[i] == meaning)
            return false;
    return true;
}

/* What speaks for or against a column beside others with its meaning. */
static int weigh_rivals (const struct job *job, size_t i, size_t most_names)
{
    const struct column *column = &job->columns[i];
    if (column->meaning == MEANING_PRICE &&
        (heading_is_of_costs (column->heading) || words_mention ("amount rate", column->heading)))
        return -3; /* beside a price: what the business pays, a quantity, or a rating */
    if (column->meaning == MEANING_PRICE && !columns_mostly (job, i, columns_is_price))
        return -1;
    if (column->meaning == MEANING_PRICE)
        return job->currency[0] != '\0' && amount_may_be_in (&column->sign, job->currency);
    if (column->meaning == MEANING_UNITS || column->meaning == MEANING_DESCRIPTION)
        return words_mention ("available ingredients zutaten ingredientes", column->heading) ? -1 : 0;
    if (column->meaning == MEANING_NAME && 2 * columns_distinct (job, i, COLUMNS_SAMPLE_ROWS) <= most_names)
        return -3; /* "Menu" beside "Item" */
    return 0;
}

static size_t count_most_names (const struct job *job)
{
    size_t most = 0;
    for (size_t i = 0; i < job->columns_count; i++) {
        size_t names = job->columns[i].meaning == MEANING_NAME ? columns_distinct (job, i, COLUMNS_SAMPLE_ROWS) : 0;
        most = names > most ? names : most;
    }
    return most;
}

/* A text in the language of the name fits better than its translation. */
static int rank_of (const struct job *job, size_t i, size_t most_names)
{
    const struct column *column = &job->columns[i];
    const char *name = job_has (job, MEANING_NAME) ? job->columns[job->column_of[MEANING_NAME]].heading : "";
    size_t len = strlen (column->heading), name_len = strlen (name);
    bool same_language = !needs_answer (column->meaning) && len > 3 && name_len > 3 &&
                         strcmp (column->heading + len - 3, name + name_len - 3) == 0;
    bool only_date = words_match ("date datum fecha data", column->heading); /* beside "Arrival", the day of booking */
    if (column->answered)
        return 100;
    if (columns_distinct (job, i, 1) == 0)
        return 0;
    return 8 + 2 * (int) column->fit + same_language - 4 * only_date + weigh_rivals (job, i, most_names);
}

bool columns_are_copies (const struct job *job, const size_t *columns, size_t count)
{
    for (size_t k = 1; k < count; k++)
        for (size_t i = 0; i < job->rows_count; i++)
            if (strcmp (cell_at (&job->rows[i], columns[0]), cell_at (&job->rows[i], columns[k])) != 0)
                return false;
    return true;
}

size_t columns_keep_known_names (struct job *job, size_t *columns, size_t count)
{
    size_t most = 0, second = 0, best = 0;
    for (size_t k = 0; k < count; k++) {
        size_t known = 0;
        for (size_t i = 0; i < job->rows_count && i < COLUMNS_SAMPLE_ROWS; i++)
            known += business_offer (job, job->businesses[0], cell_at (&job->rows[i], columns[k]), NULL) != NULL;
        if (known > most) {
            second = most;
            most = known;
            best = k;
        } else if (known > second) {
            second = known;
        }
    }
    if (most <= 2 * second + 1)
        return count; /* "Pizza" is the same in many languages */
    columns[0] = columns[best];
    columns_set (job, columns[0], MEANING_NAME, "your offers have these names");
    return 1;
}

static void choose_one (struct job *job, enum meaning meaning)
{
    size_t best[SHEET_COLUMNS_MAX], count = 0;
    size_t most_names = meaning == MEANING_NAME ? count_most_names (job) : 0;
    int best_rank = -1;
    for (size_t i = 0; i < job->columns_count; i++) {
        int rank = job->columns[i].meaning == meaning ? rank_of (job, i, most_names) : -2;
        count = rank > best_rank ? 0 : count;
        best_rank = rank > best_rank ? rank : best_rank;
        if (rank == best_rank)
            best[count++] = i;
    }
    if (count == 0)
        return;
    if (meaning == MEANING_NAME && count > 1 && !job->columns[best[0]].answered)
        count = columns_keep_known_names (job, best, count);
    bool asks = count > 1 && best_rank > 0 && needs_answer (meaning) && !columns_are_copies (job, best, count);
    bool may_be_sizes = asks && meaning == MEANING_PRICE && is_dishes (job) && !job->columns[best[0]].answered;
    if (may_be_sizes && job->prices == PRICES_SIZES) {
        for (size_t i = 0; i < job->columns_count; i++)
            if (job->columns[i].meaning == meaning)
                ignore (job, i, NULL);
        for (size_t i = 0; i < count; i++)
            columns_set (job, best[i], MEANING_SIZE_PRICE, "as answered");
        return;
    }
    if (asks && job->columns[best[0]].answered)
        report_refuse (job, IMPORT_BAD_OPTION,
            pool_format (&job->pool, "two columns are given as %s; choose one", meanings[meaning].label));
    json_t *choices =
        asks ? report_ask (job, pool_format (&job->pool, "Which column has %s?", meanings[meaning].label)) : NULL;
    for (size_t i = 0; i < count && asks; i++)
        columns_choice (job, choices, best[i], meaning, NULL);
    if (may_be_sizes)
        report_choice (choices, "each has the price of a size", "prices", "sizes");
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].meaning == meaning && asks)
            columns_set (job, i, MEANINGS, NULL);
        else if (job->columns[i].meaning == meaning && i != best[0])
            ignore (job, i,
                columns_distinct (job, i, 1) == 0
                    ? "it is empty"
                    : pool_format (&job->pool, "\"%s\" has %s", job->columns[best[0]].title, meanings[meaning].label));
}

void columns_settle (struct job *job, const struct business *usual)
{
    if (job->options->table == HEADING_OFFERS)
        settle_offers (job, usual);
    else
        settle_bookings (job, usual);
    if (job->options->table == HEADING_OFFERS) {
        settle_day_prices (job);
        columns_settle_marks (job);
    }
    for (enum meaning meaning = 0; meaning < MEANINGS; meaning++)
        if (!may_repeat (meaning))
            choose_one (job, meaning);
    settle_booked_rooms (job);
    size_t price = job->column_of[MEANING_PRICE], minor = job->column_of[MEANING_PRICE_MINOR];
    if (price != NO_COLUMN && minor != NO_COLUMN && columns_distinct (job, price, 1) > 0)
        ignore (job, job->columns[minor].answered ? price : minor, "another column has the price");
}
