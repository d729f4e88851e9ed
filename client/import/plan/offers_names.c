/* Gives rows that share a name, but cannot be one offer, names of their own. */
#include <strings.h>

#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"

#define DETAIL_BYTES_MAX 40
#define SUFFIX_BYTES (sizeof " (... 123456)" - 1) /* around a shortened description */
#define KNOWN_NUMBERS_MAX 50

/* What the rows with one name have in common. */
struct namesakes {
    const struct offers_entry *first;
    bool prices_differ, sections_differ, sizes_differ;
    bool hides_prices; /* they differ in a price that is not read, so they must not become offers */
    size_t detail;     /* a column that tells them apart, or NO_COLUMN */
    const char *price; /* the key of the first price */
};

const char *offers_key (struct job *job, const struct offers_entry *entry)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (&entry->business->id, digits);
    return pool_format (&job->pool, "%s %s", digits, map_key (job, entry->name));
}

const char *offers_price_key (struct job *job, const struct sheet_row *row)
{
    struct amount amount;
    uint64_t minor = 0;
    const char *text = cell_at (row, offers_price_column (job, row));
    if (!amount_parse (text, &amount) ||
        amount_minor (&amount, "KWD", cell_point (job, amount.digits), &minor) != MONEY_FINE)
        return text;
    return pool_format (
        &job->pool, "%.3s %llu", amount.currencies != NULL ? amount.currencies : "", (unsigned long long) minor);
}

bool offers_is_detail (const char *text)
{
    return strlen (text) <= DETAIL_BYTES_MAX &&
           (text[0] == '\0' || values_is_measure (text) || (columns_is_words (text) && !values_is_code (text)));
}

/* A column that is not used otherwise, such as "Variety", in which the rows have different short texts. */
static size_t find_detail (const struct job *job, const struct sheet_row *a, const struct sheet_row *b)
{
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].meaning == MEANING_DETAIL && job->columns[i].answered &&
            strcmp (cell_at (a, i), cell_at (b, i)) != 0)
            return offers_is_detail (cell_at (a, i)) && offers_is_detail (cell_at (b, i)) ? i : NO_COLUMN;
    for (size_t i = 0; i < job->columns_count; i++)
        if ((job->columns[i].meaning == MEANING_DETAIL ||
                (job->columns[i].meaning == MEANING_IGNORE && !job->columns[i].answered)) &&
            strcmp (cell_at (a, i), cell_at (b, i)) != 0 && offers_is_detail (cell_at (a, i)) &&
            offers_is_detail (cell_at (b, i)))
            return i;
    return NO_COLUMN;
}

static bool differ_in_other_price (const struct job *job, const struct sheet_row *a, const struct sheet_row *b)
{
    for (size_t i = 0; i < job->columns_count && a != b; i++)
        if (job->columns[i].meaning == MEANING_IGNORE && strcmp (cell_at (a, i), cell_at (b, i)) != 0 &&
            heading_mentions_price (job->columns[i].heading))
            return true;
    return false;
}

bool offers_are_variants (struct job *job, const struct sheet_row *a, const struct sheet_row *b)
{
    return differ_in_other_price (job, a, b) && strcmp (offers_price_key (job, a), offers_price_key (job, b)) == 0;
}

/* Returns the group of each row. */
static struct namesakes **find_groups (struct job *job, const struct offers_entry *rows, size_t count)
{
    struct namesakes **groups = pool_alloc (&job->pool, count * sizeof (struct namesakes *));
    json_t *by_name = map_new (job);
    for (size_t i = 0; i < count; i++) {
        const char *key = offers_key (job, &rows[i]), *price = offers_price_key (job, rows[i].row);
        if (map_get (by_name, key) == SIZE_MAX) {
            map_set (by_name, key, i);
            groups[i] = pool_alloc (&job->pool, sizeof *groups[i]);
            *groups[i] = (struct namesakes){.first = &rows[i], .detail = NO_COLUMN, .price = price};
        }
        struct namesakes *group = groups[i] = groups[map_get (by_name, key)];
        group->sections_differ = group->sections_differ || strcmp (group->first->section, rows[i].section) != 0;
        group->prices_differ = group->prices_differ || (price[0] != '\0' && strcmp (group->price, price) != 0);
        group->sizes_differ = group->sizes_differ || strcmp (cell_of (job, group->first->row, MEANING_SIZE),
                                                         cell_of (job, rows[i].row, MEANING_SIZE)) != 0;
        group->hides_prices = group->hides_prices || differ_in_other_price (job, group->first->row, rows[i].row);
        if (group->detail == NO_COLUMN)
            group->detail = find_detail (job, group->first->row, rows[i].row);
    }
    return groups;
}

static void name_by_section (struct job *job, struct offers_entry *entry, const struct namesakes *group)
{
    const struct offer *have = business_offer (job, entry->business, entry->name, entry->section);
    bool in_its_section = have != NULL && bytes_equal (have->dish.section, bytes_text (entry->section));
    if (group->prices_differ && cell_says (job, entry->row, MEANING_ROOM))
        return;
    if (group->sections_differ && entry->section[0] != '\0' && !in_its_section) {
        entry->name = pool_format (&job->pool, "%s (%s)", entry->name, entry->section);
        report_add (job, "notes", entry->row,
            "Dishes in different sections have the same name, so the section is added to it.");
    }
}

static void name_by_detail (struct job *job, struct offers_entry *entry, const struct namesakes *group)
{
    const char *detail = cell_at (entry->row, group->detail);
    if (group->sections_differ || (group->hides_prices && !group->prices_differ) || detail[0] == '\0' ||
        !offers_is_detail (detail) || job_has (job, MEANING_SIZE))
        return;
    entry->name = pool_format (&job->pool, "%s (%s)", entry->name, detail);
    if (job->columns[group->detail].meaning == MEANING_IGNORE)
        columns_set (job, group->detail, MEANING_DETAIL, NULL);
    report_add (job, "notes", entry->row,
        pool_format (&job->pool, "These dishes have the same name, so the column \"%s\" is added to it.",
            job->columns[group->detail].title));
}

/* "Gyros (with chips and...)". The checksum tells descriptions apart that begin alike, in any order of the rows. */
static const char *described_name (struct job *job, const char *name, const char *description, bool with_checksum)
{
    size_t used = strlen (name) + SUFFIX_BYTES, room = used < NAME_TEXT_LEN_MAX ? NAME_TEXT_LEN_MAX - used : 0;
    size_t len = strnlen (description, room < DETAIL_BYTES_MAX ? room : DETAIL_BYTES_MAX), end = len;
    bool is_cut = description[len] != '\0';
    while (is_cut && end > 0 && description[end] != ' ')
        end--;
    len = end > 0 ? end : len;
    while (is_cut && len > 0 && (((unsigned char) description[len] & 0xc0) == 0x80 || description[len - 1] == ','))
        len--;
    char *start = pool_copy (&job->pool, description, len);
    for (char *at = start; (at = strpbrk (at, "\r\n\t")) != NULL;)
        *at = ' ';
    if (!with_checksum)
        return pool_format (&job->pool, "%s (%s%s)", name, start, is_cut ? "..." : "");
    uint64_t sum = 0;
    for (const char *at = description; *at != '\0'; at++)
        sum = (sum * 257 + (unsigned char) *at) % 999983;
    return pool_format (&job->pool, "%s (%s... %u)", name, start, (unsigned) sum);
}

/* The name of a dish that exists with this description, under the plain name or with a number; or NULL. */
static const char *known_name (struct job *job, const struct offers_entry *entry, const char *description)
{
    for (unsigned number = 1; number <= KNOWN_NUMBERS_MAX; number++) {
        const char *name = number == 1 ? entry->name : pool_format (&job->pool, "%s (%u)", entry->name, number);
        const struct offer *have = business_offer (job, entry->business, name, entry->section);
        if (have == NULL)
            break;
        if (offers_has_description (have, description))
            return name;
    }
    return NULL;
}

/* Notes the first row with the key. True if that row has another description. */
static bool clashes (struct job *job, json_t *firsts, const char *key, const char **descriptions, size_t index)
{
    size_t first = map_get (firsts, key);
    if (first == SIZE_MAX)
        map_set (firsts, key, index);
    return first != SIZE_MAX && strcmp (map_key (job, descriptions[first]), map_key (job, descriptions[index])) != 0;
}

/* Rows with one name and size, but different descriptions, are different dishes, whatever they cost. */
static void name_by_description (struct job *job, struct offers_entry *rows, size_t count)
{
    const char **keys = pool_alloc (&job->pool, count * sizeof *keys);
    const char **descriptions = pool_alloc (&job->pool, count * sizeof *descriptions);
    json_t *sizes = map_new (job), *differing = map_new (job), *names = map_new (job), *alike = map_new (job);
    for (size_t i = 0; i < count; i++) {
        const char *size = cell_of (job, rows[i].row, MEANING_SIZE);
        keys[i] = pool_format (&job->pool, "%s\n%s", offers_key (job, &rows[i]), rows[i].section);
        descriptions[i] = cell_of (job, rows[i].row, MEANING_DESCRIPTION);
        if (descriptions[i][0] == '\0' && size[0] != '\0' && i > 0 && strcmp (keys[i], keys[i - 1]) == 0)
            descriptions[i] = descriptions[i - 1]; /* a further size of the dish above */
        if (clashes (job, sizes, pool_format (&job->pool, "%s\n%s", keys[i], size), descriptions, i))
            map_set (differing, keys[i], i);
    }
    for (size_t i = 0; i < count; i++) {
        if (map_get (differing, keys[i]) == SIZE_MAX || descriptions[i][0] == '\0') {
            keys[i] = NULL;
            continue;
        }
        keys[i] = map_key (job, described_name (job, rows[i].name, descriptions[i], false));
        if (clashes (job, names, keys[i], descriptions, i))
            map_set (alike, keys[i], i);
    }
    for (size_t i = 0; i < count; i++) {
        if (keys[i] == NULL)
            continue;
        const char *known = known_name (job, &rows[i], descriptions[i]);
        const char *summed = described_name (job, rows[i].name, descriptions[i], true);
        if (known != NULL) {
            rows[i].name = known;
            continue;
        }
        bool needs_sum =
            map_get (alike, keys[i]) != SIZE_MAX || business_offer (job, rows[i].business, summed, NULL) != NULL;
        rows[i].name = needs_sum ? summed : described_name (job, rows[i].name, descriptions[i], false);
        report_add (job, "notes", rows[i].row, "These dishes have the same name, so the description is added to it.");
    }
}

/* Nothing but the price tells them apart. A name with the price in it would not survive the next change of prices. */
static void number_namesakes (struct job *job, struct offers_entry *rows, size_t count)
{
    struct namesakes **groups = find_groups (job, rows, count);
    json_t *numbers = map_new (job);
    for (size_t i = 0; i < count; i++) {
        struct offers_entry *entry = &rows[i];
        if (!groups[i]->prices_differ || groups[i]->sections_differ)
            continue;
        const char *size = cell_of (job, entry->row, MEANING_SIZE);
        const char *of_size = pool_format (&job->pool, "%s\n%s", offers_key (job, entry), size);
        const char *of_price = pool_format (&job->pool, "%s\n%s", of_size, offers_price_key (job, entry->row));
        if (map_get (numbers, of_price) == SIZE_MAX) {
            size_t before = map_get (numbers, of_size);
            map_set (numbers, of_size, before == SIZE_MAX ? 1 : before + 1);
            map_set (numbers, of_price, map_get (numbers, of_size));
        }
        if (map_get (numbers, of_price) == 1)
            continue;
        entry->name = pool_format (&job->pool, "%s (%zu)", entry->name, map_get (numbers, of_price));
        report_add (job, "notes", entry->row,
            "These rows have the name of an earlier one, but another price, so a number is added to it.");
    }
}

/* "Cola 0.5 l" ends with "0.5 l". */
static bool ends_with (const char *name, const char *words)
{
    size_t len = strlen (name), tail = strlen (words);
    return len > tail && name[len - tail - 1] == ' ' && strcasecmp (name + len - tail, words) == 0;
}

/* One size makes no option, so the name shows it. A dish that is known without it keeps its name. */
static void name_by_only_size (struct job *job, struct offers_entry *entry, const struct namesakes *group)
{
    const char *size = cell_of (job, entry->row, MEANING_SIZE);
    if (group->sizes_differ || size[0] == '\0' || ends_with (entry->name, size) ||
        words_match ("regular standard normal default defaulttitle onesize", size) ||
        !columns_is_amount (cell_at (entry->row, offers_price_column (job, entry->row))) ||
        business_offer (job, entry->business, entry->name, NULL) != NULL)
        return;
    const char *name = pool_format (&job->pool, "%s (%s)", entry->name, size);
    if (strlen (name) > NAME_TEXT_LEN_MAX)
        return;
    entry->name = name;
    report_add (job, "notes", entry->row, "These dishes have only one size, so it is added to the name.");
}

/* ---- room lists without room numbers */

static bool could_name_rooms (const struct job *job, size_t column)
{
    for (size_t i = 0; i < job->rows_count; i++) {
        const char *text = cell_at (&job->rows[i], column);
        if (strlen (text) > UNIT_NAME_LEN_MAX || strpbrk (text, "/,.") != NULL)
            return false;
    }
    return columns_distinct (job, column, job->rows_count) == job->rows_count;
}

bool offers_ask_about_namesakes (struct job *job, const struct sheet_row *first, const struct sheet_row *row)
{
    if (map_get (job->asked, "namesakes") != SIZE_MAX)
        return map_get (job->asked, "namesakes") > 0;
    json_t *choices = json_array ();
    for (size_t i = 0; i < job->columns_count; i++) {
        const char *one = cell_at (first, i), *other = cell_at (row, i), *title = job->columns[i].title;
        if (job->columns[i].meaning != MEANING_IGNORE || job->columns[i].answered || strcmp (one, other) == 0)
            continue;
        if (could_name_rooms (job, i) && !values_is_room_status (other) && !columns_is_flag (other))
            columns_choice (job, choices, i, MEANING_ROOM,
                pool_format (&job->pool, "%s has the numbers or names of the rooms", title));
        if (offers_is_detail (one) && offers_is_detail (other) && !values_is_room_status (other))
            columns_choice (
                job, choices, i, MEANING_DETAIL, pool_format (&job->pool, "%s is added to the name", title));
    }
    if (job->prices == PRICES_UNDECIDED && strcmp (offers_price_key (job, first), offers_price_key (job, row)) != 0)
        report_choice (choices, "each row is one room, and each price makes an offer", "prices", "separate");
    size_t count = json_array_size (choices);
    map_set (job->asked, "namesakes", count);
    if (count > 0)
        json_array_extend (
            report_ask (
                job, pool_format (&job->pool, "Lines %u and %u have the same name, but differ. What tells them apart?",
                         (unsigned) first->line, (unsigned) row->line)),
            choices);
    json_decref (choices);
    return count > 0;
}

/* After an answer to that question. */
static void separate_rows (struct job *job, struct offers_entry *rows, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (cell_says (job, rows[i].row, MEANING_DETAIL))
            rows[i].name =
                pool_format (&job->pool, "%s (%s)", rows[i].name, cell_of (job, rows[i].row, MEANING_DETAIL));
    number_namesakes (job, rows, count);
}

void offers_tell_apart (struct job *job, struct offers_entry *rows, size_t count)
{
    struct namesakes **groups = find_groups (job, rows, count);
    for (size_t i = 0; i < count; i++)
        name_by_section (job, &rows[i], groups[i]);
    offers_name_rooms (job, rows, count);
    /* Two rows for one room type may be two seasons, and two offers would sell its rooms twice. */
    if (job->kind != OFFER_KIND_DISH && !job_has (job, MEANING_ROOM) &&
        (job->prices == PRICES_SEPARATE || job_has (job, MEANING_DETAIL)))
        separate_rows (job, rows, count);
    if (job->kind != OFFER_KIND_DISH || job_has (job, MEANING_KIND))
        return;
    groups = find_groups (job, rows, count);
    for (size_t i = 0; i < count; i++)
        name_by_detail (job, &rows[i], groups[i]);
    offers_name_by_answer (job, rows, count);
    if (job_has (job, MEANING_DESCRIPTION))
        name_by_description (job, rows, count);
    offers_name_by_number (job, rows, count);
    number_namesakes (job, rows, count);
    if (!job_has (job, MEANING_SIZE))
        return;
    groups = find_groups (job, rows, count);
    for (size_t i = 0; i < count; i++)
        name_by_only_size (job, &rows[i], groups[i]);
}
