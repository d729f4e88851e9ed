/* The columns that only dishes have: section, position, allergens, daily stock, options and sizes. */
#include <stdlib.h>

#include "client/formats/json_value.h"
#include "client/formats/options_text.h"
#include "client/formats/text.h"
#include "client/formats/word_set.h"
#include "client/import/cells/allergens.h"
#include "client/import/cells/words.h"
#include "client/import/plan/offers.h"

#define POSITION_STEP 10                     /* between rows, which leaves room for dishes that are added later */
#define OPTIONS_BYTES_MAX ((size_t) 1 << 20) /* as JSON values they need a hundred times as much */
#define OPTIONS_CELL_BYTES_MAX 65536
#define CHOICES_MAX OFFER_OPTION_CHOICES_COUNT_MAX
#define OPTIONS_MAX PUT_OFFER_REQUEST_OPTIONS_COUNT_MAX

struct size {
    const char *name, *price;
};

static void clear_field (struct offers_entry *entry, const char *path)
{
    entry->want.has_clear = true;
    entry->want.clear = entry->clear;
    entry->clear[entry->want.clear_count++] = bytes_text (path);
}

/* ---- options */

static const char *write_options (
    struct job *job, const struct offer_option *options, size_t count, const char *currency)
{
    struct text_pieces pieces;
    options_text_write (text_begin (&pieces), options, count, currency);
    return pool_adopt (&job->pool, text_end (&pieces));
}

static bool states_allergens (const struct offer *offer)
{
    for (size_t i = 0; i < offer->options_count; i++)
        for (size_t k = 0; k < offer->options[i].choices_count; k++)
            if (offer->options[i].choices[k].has_allergens)
                return true;
    return false;
}

/* Any text with a colon has the form of an option, also "Note: contains nuts". */
static bool is_no_choice (const struct offer_option *option)
{
    return option->choices_count == 1 && option->least > 0;
}

/* "Size: Small, Large 3.00". A price in another form would end up in the name of a free choice, so it is not read. */
static bool read_named_options (struct job *job, struct offers_entry *entry, const char *text)
{
    char why[OPTIONS_TEXT_WHY_SIZE];
    json_t *given = options_text_read (text, entry->currency, why);
    if (given == NULL)
        return false;
    json_array_append_new (job->maps, given); /* the structs borrow its texts */
    size_t count = json_array_size (given);
    if (count > OPTIONS_MAX || (text[0] != '[' && offers_mentions_price (text, entry->currency)))
        return false;
    struct offer_option *options = pool_alloc (&job->pool, count * sizeof *options);
    for (size_t i = 0; i < count; i++) {
        struct arena arena;
        struct json_value_error error;
        json_t *option = json_array_get (given, i);
        size_t choices = json_array_size (json_object_get (option, "choices"));
        size_t size = (choices + 1) * sizeof (struct offer_choice);
        if (choices > CHOICES_MAX)
            return false;
        arena_init (&arena, pool_alloc (&job->pool, size), size);
        if (json_value_to (&offer_option_type, option, &arena, &options[i], &error) != STATUS_OK)
            return false;
    }
    for (size_t i = 0; i < count && text[0] != '['; i++)
        if (is_no_choice (&options[i])) {
            report_warn (job, entry->row,
                "An option has only one choice, which every customer must pick. If the text is a remark, move it to "
                "the description.");
            break;
        }
    entry->want.has_options = true;
    entry->want.options = options;
    entry->want.options_count = count;
    return true;
}

static void keep_options_as_text (struct job *job, struct offers_entry *entry, const struct sheet_row *row)
{
    if (offers_add_to_description (job, entry, row, job->column_of[MEANING_OPTIONS]))
        report_add (job, "notes", row,
            "The options cannot be read, so their text is added to the description, and no price in it is charged. "
            "Write them as \"Size: Small, Large 3.00\" or \"Bacon +2.00\".");
}

/* Whether an option that the cell has not replaced has a surcharge in a currency that the dish no longer has. */
static bool keeps_old_currency (const struct offers_entry *entry)
{
    const struct offer *have = entry->have;
    if (have == NULL || bytes_equal (have->currency, entry->want.currency))
        return false;
    for (size_t i = 0; i < have->options_count; i++)
        for (size_t k = 0; k < entry->want.options_count; k++)
            for (size_t n = 0; n < have->options[i].choices_count; n++)
                if (entry->want.options[k].choices == have->options[i].choices &&
                    have->options[i].choices[n].price_minor > 0)
                    return true;
    return false;
}

/* The first row of a dish gives its options. */
static bool read_options (struct job *job, struct offers_entry *entry)
{
    const struct offer *have = entry->have;
    const char *text = cell_of (job, entry->row, MEANING_OPTIONS);
    job->options_bytes += strlen (text);
    if (job->options_bytes > OPTIONS_BYTES_MAX || strlen (text) > OPTIONS_CELL_BYTES_MAX)
        return report_refuse (
            job, IMPORT_BAD_FILE, "the file has more than 1 MiB of options, or 64 KiB for one dish; split it");
    bool is_settled =
        text[0] == '\0' ||
        (have != NULL && strcmp (text, write_options (job, have->options, have->options_count, entry->currency)) == 0);
    if (!is_settled &&
        !(offers_lists_choices (text) ? offers_read_choices (job, entry, text) : read_named_options (job, entry, text)))
        keep_options_as_text (job, entry, entry->row);
    if (!is_settled && keeps_old_currency (entry))
        return cell_refuse (
            job, entry->row, MEANING_OPTIONS, "leaves surcharges in the old currency; give all options");
    for (size_t i = 1; i < entry->rows_count; i++)
        if (cell_says (job, entry->rows[i], MEANING_OPTIONS) &&
            strcmp (cell_of (job, entry->rows[i], MEANING_OPTIONS), text) != 0)
            keep_options_as_text (job, entry, entry->rows[i]);
    return true;
}

/* "Price (small)" is the size "small". */
static const char *size_name (struct job *job, const struct column *column)
{
    if (column->meaning != MEANING_SIZE_PRICE)
        return "Regular";
    const char *heading = column->title;
    size_t len = strcspn (heading, " _(");
    struct heading first = heading_read (HEADING_OFFERS, pool_copy (&job->pool, heading, len));
    if (first.meaning != MEANING_PRICE && len > 0 && words_match ("price preis prix rate", heading + len))
        return pool_copy (&job->pool, heading, len);
    if (first.meaning != MEANING_PRICE || heading[len] == '\0')
        return heading;
    heading += len + strspn (heading + len, " _(-:");
    return heading[0] != '\0' ? pool_copy (&job->pool, heading, strcspn (heading, ")")) : column->title;
}

static bool add_size (struct job *job, const struct offers_entry *entry, const struct sheet_row *row, size_t column,
    struct size size, struct offer_option *sizes)
{
    size_t blamed = entry->rows_count > 1 ? job->column_of[MEANING_SIZE] : column;
    struct offer_choice choice = {.name = bytes_text (size.name), .has_price_minor = true};
    char currency[4];
    memcpy (currency, entry->currency, sizeof currency);
    if (!cell_money_part (job, row, column, size.price, NULL, currency, &choice.price_minor))
        return false;
    if (strcmp (currency, entry->currency) != 0)
        return report_cell (job, row, column, "is not in the currency of the dish's other sizes");
    for (size_t i = 0; i < sizes->choices_count; i++)
        if (bytes_equal (sizes->choices[i].name, choice.name))
            return report_cell (job, row, blamed, "is a size that the dish has already");
    if (sizes->choices_count == CHOICES_MAX || choice.name.len > NAME_TEXT_LEN_MAX)
        return report_cell (job, row, blamed, "is too long, or the dish has more than 24 sizes");
    sizes->choices[sizes->choices_count++] = choice;
    return true;
}

/* Fills `names` if the text has as many as the list has prices: "Half/Full", or "Noodles (Soup/Dry)". */
static bool split_names (struct job *job, const char *text, unsigned count, const char *names[AMOUNT_LIST_MAX])
{
    const char *bracket = strrchr (text, '('), *first = bracket != NULL ? bracket + 1 : text;
    char *rest = pool_copy (&job->pool, first, strcspn (first, ")"));
    const char *after = first + strlen (rest);
    if (strspn (after + strspn (after, ") "), "/|") > 0)
        return false; /* in "Dumplings (Veg / Tofu) / Chicken", the list goes on after the brackets */
    unsigned found = 0;
    while (rest != NULL && found < count) {
        names[found] = text_trim (strsep (&rest, "/|"));
        if (names[found++][0] == '\0')
            return false;
    }
    return rest == NULL && found == count;
}

bool offers_find_size_names (
    struct job *job, const struct sheet_row *row, size_t column, unsigned count, const char *names[AMOUNT_LIST_MAX])
{
    if (split_names (job, cell_of (job, row, MEANING_SIZE), count, names) ||
        (strchr (job->columns[column].heading, '(') != NULL &&
            split_names (job, job->columns[column].heading, count, names)))
        return true;
    for (size_t i = 0; i < job->columns_count; i++) {
        const char *text = cell_at (row, i);
        bool may_name = job->columns[i].meaning == MEANING_NAME
                            ? strchr (text, '(') != NULL
                            : words_match ("quantity qty options menge", job->columns[i].heading);
        if (!may_name || !split_names (job, text, count, names))
            continue;
        if (job->columns[i].meaning == MEANING_IGNORE && !job->columns[i].answered)
            columns_set (job, i, MEANING_DETAIL, "it names the sizes");
        return true;
    }
    return false;
}

/* In "Tea / Coffee (Hot / Iced)", the prices may belong to either list. */
static bool has_two_lists (const char *name)
{
    const char *open = strrchr (name, '('), *close = open != NULL ? strchr (open, ')') : NULL;
    return close != NULL && open + strcspn (open, "/|") < close &&
           (name + strcspn (name, "/|") < open || strpbrk (close, "/|") != NULL);
}

/* "130/229" */
static bool add_listed_sizes (struct job *job, const struct offers_entry *entry, size_t column,
    const struct amount_list *list, struct offer_option *sizes)
{
    static const char *const usual[] = {"Small", "Medium", "Large"};
    const char *names[AMOUNT_LIST_MAX];
    bool labelled = list->parts[0].label[0] != '\0';
    bool named = labelled || offers_find_size_names (job, entry->row, column, list->count, names);
    for (unsigned i = 0; i < list->count; i++) {
        unsigned rank = offers_price_rank (job, list, i);
        const char *name = labelled           ? pool_format (&job->pool, "%s", list->parts[i].label)
                           : named            ? names[i]
                           : list->count <= 3 ? usual[rank + 1 == list->count ? 2 : rank]
                                              : pool_format (&job->pool, "Size %u", rank + 1);
        if (!add_size (job, entry, entry->row, column, (struct size){name, list->parts[i].price}, sizes))
            return false;
    }
    report_add (job, "notes", entry->row,
        named ? "Several prices in one cell are taken as sizes."
              : "Several prices in one cell are taken as sizes. The file does not name them, so check their names.");
    if (named && !labelled && has_two_lists (cell_of (job, entry->row, MEANING_NAME)))
        report_warn (job, entry->row, "Check the sizes of these dishes, whose names have two lists of choices.");
    return true;
}

static bool add_sizes (struct job *job, const struct offers_entry *entry, const struct sheet_row *row, size_t column,
    struct offer_option *sizes)
{
    struct amount_list list;
    struct size size = {size_name (job, &job->columns[column]), cell_at (row, column)};
    if (job->columns[column].meaning == MEANING_SIZE_PRICE && entry->section_row != NULL &&
        cell_at (entry->section_row, column)[0] != '\0')
        size.name = cell_at (entry->section_row, column);
    if (entry->rows_count == 1 && amount_list_parse (size.price, &list))
        return add_listed_sizes (job, entry, column, &list, sizes);
    if (cell_says (job, row, MEANING_SIZE) &&
        (entry->rows_count > 1 || job->columns[column].meaning != MEANING_SIZE_PRICE))
        size.name = cell_of (job, row, MEANING_SIZE);
    return add_size (job, entry, row, column, size, sizes);
}

/* Programs write 0 for a size that is not sold. */
static void drop_unpriced_sizes (struct job *job, struct offers_entry *entry, struct offer_option *sizes)
{
    size_t kept = 0;
    for (size_t i = 0; i < sizes->choices_count; i++)
        if (sizes->choices[i].price_minor > 0)
            sizes->choices[kept++] = sizes->choices[i];
    if (kept > 0 && kept < sizes->choices_count) {
        entry->want.price_minor = sizes->choices[0].price_minor;
        report_add (job, "notes", entry->row, "A size with a price of 0 is taken as not sold.");
    }
    sizes->choices_count = kept;
}

void offers_put_option (struct job *job, struct put_offer_request *want, struct offer_option *option)
{
    struct offer_option *options = pool_alloc (&job->pool, (want->options_count + 1) * sizeof *options);
    size_t count = 0;
    options[count++] = *option;
    for (size_t i = 0; i < want->options_count; i++) {
        const struct offer_option *old = &want->options[i];
        if (!bytes_equal (old->name, option->name)) {
            options[count++] = *old;
            continue;
        }
        for (size_t k = 0; k < old->choices_count; k++)
            for (size_t n = 0; n < option->choices_count; n++)
                if (bytes_equal (old->choices[k].name, option->choices[n].name)) {
                    option->choices[n].has_allergens = old->choices[k].has_allergens;
                    option->choices[n].allergens = old->choices[k].allergens;
                }
    }
    want->has_options = true;
    want->options = options;
    want->options_count = count;
}

void offers_put_sizes (struct job *job, struct offers_entry *entry, struct offer_option *sizes)
{
    uint64_t least = UINT64_MAX;
    for (size_t i = 0; i < sizes->choices_count; i++)
        least = sizes->choices[i].price_minor < least ? sizes->choices[i].price_minor : least;
    for (size_t i = 0; i < sizes->choices_count; i++)
        sizes->choices[i].price_minor -= least;
    entry->want.price_minor = least;
    offers_put_option (job, &entry->want, sizes);
}

/* Whether the file names the only size of a dish that has sizes. Their surcharges must not stay on top of its price. */
static bool replaces_sizes (const struct job *job, const struct offers_entry *entry)
{
    size_t column = offers_price_column (job, entry->row);
    if (!cell_says (job, entry->row, MEANING_SIZE) &&
        (column == NO_COLUMN || job->columns[column].meaning != MEANING_SIZE_PRICE))
        return false;
    for (size_t i = 0; i < entry->want.options_count; i++)
        if (bytes_equal (entry->want.options[i].name, bytes_text (SIZE_OPTION)))
            return true;
    return false;
}

static bool read_sizes (struct job *job, struct offers_entry *entry)
{
    struct offer_choice choices[CHOICES_MAX];
    struct offer_option sizes = {
        .name = BYTES_LITERAL (SIZE_OPTION), .has_least = true, .least = 1, .choices = choices};
    if (entry->rows_count > 1 && !job_has (job, MEANING_SIZE))
        return true;
    for (size_t i = 0; i < entry->rows_count; i++)
        for (size_t column = 0; column < job->columns_count; column++) {
            enum meaning meaning = job->columns[column].meaning;
            bool is_price = meaning == MEANING_PRICE || meaning == MEANING_PRICE_MINOR || meaning == MEANING_SIZE_PRICE;
            if (is_price && cell_at (entry->rows[i], column)[0] != '\0' &&
                !add_sizes (job, entry, entry->rows[i], column, &sizes))
                return false;
        }
    drop_unpriced_sizes (job, entry, &sizes);
    if (sizes.choices_count == 0 || (sizes.choices_count == 1 && !replaces_sizes (job, entry)))
        return true;
    size_t size = sizes.choices_count * sizeof *choices;
    sizes.choices = memcpy (pool_alloc (&job->pool, size), choices, size);
    offers_put_sizes (job, entry, &sizes);
    return true;
}

/* Options that say the same as the stored ones are left alone, so that a choice stays sold out for today. */
static void compare_options (struct job *job, struct offers_entry *entry)
{
    const struct offer *have = entry->have;
    struct put_offer_request *want = &entry->want;
    if (have == NULL || want->options == have->options)
        return;
    if (strcmp (write_options (job, have->options, have->options_count, entry->currency),
            write_options (job, want->options, want->options_count, entry->currency)) == 0)
        want->options = have->options;
    else if (states_allergens (have))
        clear_field (entry, "options"); /* or a choice without brackets would keep its allergens */
}

/* ---- the dish itself */

static bool read_position (struct job *job, struct offers_entry *entry)
{
    struct dish *dish = &entry->want.dish;

    if (entry->section[0] != '\0') {
        dish->has_section = true;
        dish->section = bytes_text (entry->section);
    }
    if (cell_says (job, entry->row, MEANING_POSITION)) {
        dish->has_position = true;
        return cell_count (job, entry->row, MEANING_POSITION, 0, DISH_POSITION_MAX, &dish->position);
    }
    if (entry->have == NULL && dish->has_section && !job_has (job, MEANING_POSITION)) {
        uint64_t position = (uint64_t) entry->row->line * POSITION_STEP;
        dish->has_position = true;
        dish->position = position < DISH_POSITION_MAX ? position : DISH_POSITION_MAX;
    }
    return true;
}

static bool read_daily_stock (struct job *job, struct offers_entry *entry)
{
    struct dish *dish = &entry->want.dish;
    if (!cell_says (job, entry->row, MEANING_DAILY_STOCK))
        return true;
    if (words_match ("unlimited", cell_of (job, entry->row, MEANING_DAILY_STOCK))) {
        if (dish->has_daily_stock)
            clear_field (entry, "dish.daily_stock");
        dish->has_daily_stock = false;
        return true;
    }
    dish->has_daily_stock = true;
    return cell_count (job, entry->row, MEANING_DAILY_STOCK, 0, PORTION_COUNT_MAX, &dish->daily_stock);
}

/* A dish may leave its allergens unstated, but must not keep a list that the file has replaced. */
static bool skip_allergens (struct job *job, const struct offers_entry *entry, const struct sheet_row *row)
{
    char why[WORD_SET_WHY_SIZE];
    if (entry->want.dish.has_allergens || offers_price_column (job, entry->row) == NO_COLUMN)
        return cell_refuse (job, row, MEANING_ALLERGENS, word_set_why (&allergen_enum, why));
    report_add (job, "notes", row,
        "The allergens of these dishes stay unstated, because the file has codes or other words than the names of the "
        "14 allergens. Write names such as \"gluten, milk\", and import it again.");
    return true;
}

/* A dish has the allergens of all its sizes. Columns for single allergens state that it has none only if the file has
 * all fourteen. */
static bool read_allergens (struct job *job, struct offers_entry *entry)
{
    uint64_t set = 0, covered = 0, one;
    bool listed = false;
    for (size_t k = 0; k < entry->rows_count; k++) {
        if (!cell_says (job, entry->rows[k], MEANING_ALLERGENS))
            continue;
        if (!allergens_read (cell_of (job, entry->rows[k], MEANING_ALLERGENS), &one))
            return skip_allergens (job, entry, entry->rows[k]);
        listed = true;
        set |= one;
    }
    for (size_t i = 0; i < job->columns_count; i++) {
        if (job->columns[i].meaning != MEANING_ALLERGEN)
            continue;
        if (!allergens_read (job->columns[i].heading, &one))
            return report_refuse (job, IMPORT_BAD_OPTION, "the heading of an allergen's column must name the allergen");
        covered |= one;
        for (size_t k = 0; k < entry->rows_count; k++) {
            const char *mark = cell_at (entry->rows[k], i);
            if (mark[0] != '\0' && !columns_is_flag (mark))
                return report_cell (job, entry->rows[k], i, "must be yes or no");
            set |= words_mean_yes (mark) ? one : 0;
        }
    }
    if (!listed && covered != 0 && covered != ALLERGEN_SET_MAX) {
        set |= entry->want.dish.allergens & ~covered;
        report_add (job, "notes", NULL,
            "The file has columns for only some of the 14 allergens; check the dishes for the others.");
    }
    if (listed || set != 0 || covered == ALLERGEN_SET_MAX) {
        entry->want.dish.has_allergens = true;
        entry->want.dish.allergens = set;
    }
    return true;
}

bool offers_read_dish (struct job *job, struct offers_entry *entry)
{
    struct put_offer_request *want = &entry->want;
    const struct dish *dish = &want->dish;
    if (want->kind != OFFER_KIND_DISH && want->kind != OFFER_KIND_QUOTA)
        return true; /* a hall's file may have a column "section" that means something else */
    if (!read_position (job, entry) || !read_daily_stock (job, entry) || !read_allergens (job, entry) ||
        !read_options (job, entry) || !read_sizes (job, entry))
        return false;
    compare_options (job, entry);
    want->has_dish =
        want->has_dish || dish->has_section || dish->has_position || dish->has_allergens || dish->has_daily_stock;
    return true;
}
