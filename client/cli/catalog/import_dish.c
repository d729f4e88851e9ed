/* The columns of a row that only dishes have: section, position, allergens, daily stock and options.
 */
#include <stdlib.h>

#include "client/cli/catalog/import.h"
#include "client/cli/formats/text.h"
#include "client/cli/formats/word_set.h"
#include "client/cli/names/show.h"
#include "client/cli/requests/choices.h"

#define POSITION_STEP 10 /* between rows, which leaves room for dishes that are added later */

static const char *cell_of (const struct change *change, enum import_column column)
{
    return table_cell (change->row, column);
}

static void clear_field (struct change *change, const char *path)
{
    change->want.has_clear = true;
    change->want.clear = change->clear;
    change->clear[change->want.clear_count++] = bytes_text (path);
}

static char *options_text (const struct offer_option *options, size_t count, const char *currency)
{
    struct text_pieces pieces;
    choices_write (text_begin (&pieces), options, count, currency);
    return text_end (&pieces);
}

static bool has_same_options (const struct change *change, const struct offer_option *options, size_t count)
{
    if (change->have == NULL)
        return false;
    char *had = options_text (change->have->options, change->have->options_count, change->currency);
    char *wanted = options_text (options, count, change->currency);
    bool same = strcmp (had, wanted) == 0;
    free (had);
    free (wanted);
    return same;
}

static bool states_allergens (const struct offer *offer)
{
    for (size_t i = 0; i < offer->options_count; i++)
        for (size_t k = 0; k < offer->options[i].choices_count; k++)
            if (offer->options[i].choices[k].has_allergens)
                return true;
    return false;
}

/* Options that say the same as the stored ones are left alone, so that a choice stays sold out for today. */
static int read_options (struct import *import, struct change *change)
{
    char why[CHOICES_WHY_SIZE];
    json_t *options = choices_read (cell_of (change, IMPORT_OPTIONS), change->currency, why);
    if (options == NULL)
        return table_refuse (&import->table, change->row, IMPORT_OPTIONS, why);
    json_t *object = json_pack ("{s:s, s:o}", "offer", "00000000000000000000000000000000", "options", options);
    struct patch_offer_request *read = show_struct (&patch_offer_request_type, object);
    change->options_json = object;
    change->options = read;
    if (read == NULL)
        return table_refuse (&import->table, change->row, IMPORT_OPTIONS,
            "has more than 12 options or 24 choices in one, or a name or a limit that a dish cannot have");
    if (has_same_options (change, read->options, read->options_count))
        return CLI_OK;
    if (change->have != NULL && states_allergens (change->have))
        clear_field (change, "options"); /* or a choice without brackets would keep its allergens */
    change->want.has_options = true;
    change->want.options = read->options;
    change->want.options_count = read->options_count;
    return CLI_OK;
}

static int read_position (struct import *import, struct change *change)
{
    struct dish *dish = &change->want.dish;
    if (cell_of (change, IMPORT_SECTION)[0] != '\0') {
        if (!table_text (&import->table, change->row, IMPORT_SECTION, NAME_TEXT_LEN_MAX))
            return CLI_USAGE;
        dish->has_section = true;
        dish->section = bytes_text (cell_of (change, IMPORT_SECTION));
    }
    if (cell_of (change, IMPORT_POSITION)[0] != '\0') {
        dish->has_position = true;
        return table_count (&import->table, change->row, IMPORT_POSITION, 0, DISH_POSITION_MAX, &dish->position)
                   ? CLI_OK
                   : CLI_USAGE;
    }
    if (change->have == NULL && dish->has_section && !import->table.has[IMPORT_POSITION]) {
        uint64_t position = change->row->line * POSITION_STEP;
        dish->has_position = true;
        dish->position = position < DISH_POSITION_MAX ? position : DISH_POSITION_MAX;
    }
    return CLI_OK;
}

static int read_daily_stock (struct import *import, struct change *change)
{
    struct put_offer_request *want = &change->want;
    if (cell_of (change, IMPORT_DAILY_STOCK)[0] == '\0')
        return CLI_OK;
    if (table_is (change->row, IMPORT_DAILY_STOCK, "unlimited")) {
        if (want->dish.has_daily_stock)
            clear_field (change, "dish.daily_stock");
        want->dish.has_daily_stock = false;
        return CLI_OK;
    }
    want->dish.has_daily_stock = true;
    return table_count (&import->table, change->row, IMPORT_DAILY_STOCK, 0, PORTION_COUNT_MAX, &want->dish.daily_stock)
               ? CLI_OK
               : CLI_USAGE;
}

int import_dish_read (struct import *import, struct change *change)
{
    struct put_offer_request *want = &change->want;
    struct dish *dish = &want->dish;
    char why[WORD_SET_WHY_SIZE];
    if (want->kind != OFFER_KIND_DISH && want->kind != OFFER_KIND_QUOTA)
        return CLI_OK; /* a hall's file may have a column "section" that means something else */
    int code = read_position (import, change);
    if (code == CLI_OK)
        code = read_daily_stock (import, change);
    if (code == CLI_OK && cell_of (change, IMPORT_OPTIONS)[0] != '\0')
        code = read_options (import, change);
    if (code == CLI_OK && cell_of (change, IMPORT_ALLERGENS)[0] != '\0') {
        dish->has_allergens = true;
        if (!word_set_read (&allergen_enum, cell_of (change, IMPORT_ALLERGENS), &dish->allergens))
            code = table_refuse (&import->table, change->row, IMPORT_ALLERGENS, word_set_why (&allergen_enum, why));
    }
    want->has_dish =
        want->has_dish || dish->has_section || dish->has_position || dish->has_allergens || dish->has_daily_stock;
    return code;
}

static FILE *next (FILE *out)
{
    fputs (ftell (out) > 0 ? ", " : "", out);
    return out;
}

void import_dish_write (FILE *out, const struct change *change)
{
    static const struct offer nothing = {0};
    const struct offer *have = change->have != NULL ? change->have : &nothing;
    const struct dish *was = &have->dish, *now = &change->want.dish;
    if (now->has_section && !(was->has_section && bytes_equal (was->section, now->section)))
        fprintf (next (out), "in %.*s", (int) now->section.len, (const char *) now->section.data);
    if (change->have != NULL && now->has_position && !(was->has_position && was->position == now->position))
        fprintf (next (out), "position %llu", (unsigned long long) now->position);
    if (now->has_allergens && !(was->has_allergens && was->allergens == now->allergens)) {
        fputs ("allergens: ", next (out));
        word_set_write (out, &allergen_enum, now->allergens, " ");
    }
    if (now->has_daily_stock && !(was->has_daily_stock && was->daily_stock == now->daily_stock))
        fprintf (next (out), "%llu a day", (unsigned long long) now->daily_stock);
    if (was->has_daily_stock && !now->has_daily_stock)
        fputs ("no daily limit", next (out));
    if (change->want.has_options && change->want.options != have->options) {
        fputs ("options: ", next (out));
        choices_write (out, change->want.options, change->want.options_count, change->currency);
    }
}
