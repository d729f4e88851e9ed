/* Choices with prices, but without the name of an option: "Small $2.49 • Large $4.99", "Add bacon +2.00". */
#include "client/formats/text.h"
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/plan/plausibility.h"

#define CHOICES_MAX OFFER_OPTION_CHOICES_COUNT_MAX
#define PART_SIZE (NAME_TEXT_LEN_MAX + 1)

struct choice {
    char name[PART_SIZE];
    struct amount amount;
    bool is_surcharge, has_colon;
};

struct choices {
    struct choice items[CHOICES_MAX];
    size_t count;
};

/* Without a currency, or while the question about it is open, every sign fits. */
static bool fits_currency (const struct amount *amount, const char *currency)
{
    return amount->currencies == NULL || currency == NULL || strcmp (currency, UNDECIDED_CURRENCY) == 0 ||
           amount_may_be_in (amount, currency);
}

/* "Large 4.99", "Large: 4.99" or "Bacon (+2.00)". The name is as short as it can be, so that the price keeps its sign. */
static bool parse_choice (const char *text, size_t len, const char *currency, struct choice *choice)
{
    char *name = choice->name;
    if (len >= PART_SIZE)
        return false;
    snprintf (name, PART_SIZE, "%.*s", (int) len, text);
    len = strlen (text_trim (name));
    if (len > 0 && name[len - 1] == ')')
        name[--len] = '\0';
    for (size_t at = 1; at < len; at++) {
        if (strchr (" :=+(", name[at - 1]) == NULL || strpbrk (name + at, "0123456789") == NULL ||
            !amount_parse (name + at, &choice->amount) || !fits_currency (&choice->amount, currency))
            continue;
        size_t end = at;
        while (end > 0 && strchr (" :=+(-", name[end - 1]) != NULL)
            end--;
        choice->is_surcharge = memchr (name + end, '+', at - end) != NULL;
        choice->has_colon = memchr (name + end, ':', at - end) != NULL;
        name[end] = '\0';
        return end > 0 && strpbrk (name, ":+") == NULL;
    }
    return false;
}

/* The first separator that the text has divides it. A comma needs a space, because it may be a decimal mark. */
static bool parse_choices (const char *text, const char *currency, struct choices *list)
{
    static const char *const separators[] = {"\n", "•", "·", "|", ";", " / ", ", ", " or "};
    const char *separator = separators[0];
    for (size_t i = 1; i < sizeof separators / sizeof *separators && strstr (text, separator) == NULL; i++)
        separator = separators[i];
    for (list->count = 0; text != NULL && *text != '\0'; list->count++) {
        const char *end = strstr (text, separator);
        struct choice *choice = &list->items[list->count];
        if (list->count == CHOICES_MAX ||
            !parse_choice (text, end != NULL ? (size_t) (end - text) : strlen (text), currency, choice) ||
            choice->has_colon != list->items[0].has_colon)
            return false;
        text = end != NULL ? end + strlen (separator) : NULL;
    }
    return list->count > 0;
}

bool offers_lists_choices (const char *text)
{
    struct choices list;
    return parse_choices (text, NULL, &list);
}

bool offers_mentions_price (const char *text, const char *currency)
{
    struct amount amount;
    char words[AMOUNT_TEXT_SIZE];
    for (; *text != '\0'; text += strspn (text, " \n(")) {
        size_t len = strcspn (text, " \n("), plus = text[0] == '+';
        size_t lens[] = {len, text[len] == ' ' ? len + 1 + strcspn (text + len + 1, " \n(") : len};
        for (size_t i = 0; i < 2; i++) {
            size_t end = lens[i];
            while (end > plus && strchr (".,;)", text[end - 1]) != NULL)
                end--;
            snprintf (words, sizeof words, "%.*s", (int) (end - plus), text + plus);
            if (amount_parse (words, &amount) && fits_currency (&amount, currency) &&
                (amount.currencies != NULL || (plus && amount_point (&amount) != MONEY_POINT_UNKNOWN)))
                return true;
        }
        text += len;
    }
    return false;
}

static bool add_choice (
    struct job *job, const struct choice *choice, const struct offers_entry *entry, struct offer_option *option)
{
    const char *currency = entry->currency;
    struct offer_choice added = {
        .name = bytes_text (pool_copy (&job->pool, choice->name, strlen (choice->name))), .has_price_minor = true};
    for (size_t i = 0; i < option->choices_count; i++)
        if (bytes_equal (option->choices[i].name, added.name))
            return false;
    /* A name with a price in it is several choices with an unknown separator. */
    if (offers_mentions_price (choice->name, currency) ||
        amount_minor (&choice->amount, currency, cell_point (job, choice->amount.digits), &added.price_minor) !=
            MONEY_FINE)
        return false;
    plausibility_add_amount (
        job, entry->row, job->column_of[MEANING_OPTIONS], &choice->amount, currency, added.price_minor);
    option->choices[option->choices_count++] = added;
    return true;
}

/* Amounts without a plus sign could also be surcharges, so they count as full prices only if one is that of the dish. */
static bool are_full_prices (const struct job *job, const struct offers_entry *entry, const struct offer_option *sizes)
{
    if (sizes->choices_count < 2 || job_has (job, MEANING_SIZE_PRICE) || cell_says (job, entry->row, MEANING_SIZE) ||
        !columns_is_amount (cell_at (entry->row, offers_price_column (job, entry->row))))
        return false;
    for (size_t i = 0; i < sizes->choices_count; i++)
        if (sizes->choices[i].price_minor == entry->want.price_minor)
            return true;
    return false;
}

bool offers_read_choices (struct job *job, struct offers_entry *entry, const char *text)
{
    struct choices list;
    if (!parse_choices (text, entry->currency, &list))
        return false;
    struct offer_option sizes = {.name = BYTES_LITERAL (SIZE_OPTION), .has_least = true, .least = 1};
    struct offer_option extras = {.name = BYTES_LITERAL ("Extras"), .has_most = true};
    sizes.choices = pool_alloc (&job->pool, list.count * sizeof *sizes.choices);
    extras.choices = pool_alloc (&job->pool, list.count * sizeof *extras.choices);
    bool extras_are_sizes = true;
    for (size_t i = 0; i < list.count; i++) {
        const struct choice *choice = &list.items[i];
        bool is_size = values_is_size (choice->name);
        bool is_extra = choice->is_surcharge || (!is_size && words_mention ("add extra", choice->name));
        if (!add_choice (job, choice, entry, is_extra ? &extras : &sizes))
            return false;
        extras_are_sizes = extras_are_sizes && (!is_extra || is_size);
    }
    if (sizes.choices_count > 0 && !are_full_prices (job, entry, &sizes))
        return false;
    extras.most = extras_are_sizes ? 1 : extras.choices_count;
    if (extras.choices_count > 0)
        offers_put_option (job, &entry->want, &extras);
    if (sizes.choices_count > 0)
        offers_put_sizes (job, entry, &sizes);
    return true;
}
