#include "client/formats/options_text.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "client/formats/json_value.h"
#include "client/formats/text.h"
#include "client/formats/word_set.h"
#include "schemas/formats/money.h"
#include "schemas/runtime/digits.h"

static json_t *refuse (char why[OPTIONS_TEXT_WHY_SIZE], const char *part, const char *what)
{
    snprintf (why, OPTIONS_TEXT_WHY_SIZE, "%.100s %s", part, what);
    return NULL;
}

/* The last word of the text, cut off; NULL when there is but one. */
static char *last_word (char *text)
{
    char *space = strrchr (text, ' ');
    if (space == NULL)
        return NULL;
    *space = '\0';
    text_trim (text);
    return space + 1;
}

/* Takes "[milk eggs]" or "[none]" out of the text. False if the brackets have other words. */
static bool take_allergens (char *text, json_t *choice)
{
    char *open = strrchr (text, '['), *close = open != NULL ? strchr (open, ']') : NULL;
    uint64_t set;
    if (close == NULL)
        return true;
    *close = '\0';
    if (!word_set_read (&allergen_enum, open + 1, &set)) {
        *close = ']';
        return false;
    }
    json_object_set_new (choice, "allergens", json_integer ((json_int_t) set));
    memmove (open, close + 1, strlen (close + 1) + 1);
    return true;
}

/* Cuts the next choice off. A comma between brackets separates allergens. */
static char *next_choice (char **rest)
{
    char *choice = *rest, *at = choice;
    for (; *at != '\0' && *at != ','; at++)
        if (*at == '[' && strchr (at, ']') != NULL)
            at = strchr (at, ']');
    *rest = *at == ',' ? at + 1 : NULL;
    *at = '\0';
    return choice;
}

/* "Large 3.00", "Ham 1.50 [none] gone" */
static json_t *read_choice (char *text, const char *currency, char why[OPTIONS_TEXT_WHY_SIZE])
{
    json_t *choice = json_object ();
    char code[4], copy[NAME_TEXT_LEN_MAX + 1];
    uint64_t minor;
    if (!take_allergens (text, choice)) {
        json_decref (choice);
        return refuse (why, text, "has an unknown allergen in its brackets; write Cheese 1.00 [milk], or [none]");
    }
    text = text_trim (text);
    snprintf (copy, sizeof copy, "%s", text);
    char *word = last_word (copy);
    if (word != NULL && strcmp (word, "gone") == 0) {
        json_object_set_new (choice, "gone", json_true ());
        last_word (text);
        word = last_word (copy);
    }
    if (word != NULL && isdigit ((unsigned char) word[0])) {
        snprintf (code, sizeof code, "%s", currency);
        if (money_read (word, MONEY_POINT_DOT, &minor, code) != MONEY_FINE) {
            json_decref (choice);
            return refuse (why, word, "is no amount; write Large 3.00");
        }
        json_object_set_new (choice, "price_minor", json_integer ((json_int_t) minor));
        last_word (text);
    }
    json_object_set_new (choice, "name", json_string (text));
    if (text[0] != '\0')
        return choice;
    json_decref (choice);
    return refuse (why, "a choice", "has no name; write Size: Small, Large 3.00");
}

/* "Extras 0-3: Cheese 1.00, Olives" */
static json_t *read_option (char *text, const char *currency, char why[OPTIONS_TEXT_WHY_SIZE])
{
    char *rest = strchr (text, ':');
    char low[3], high[3];
    uint64_t least = 1, most = 1;
    int end = 0;
    if (rest == NULL)
        return refuse (why, text, "has no colon before its choices; write Size: Small, Large 3.00");
    *rest++ = '\0';
    char *numbers = strrchr (text_trim (text), ' ');
    if (numbers != NULL && sscanf (numbers, " %2[0-9]-%2[0-9]%n", low, high, &end) == 2 && numbers[end] == '\0' &&
        digits_parse (low, "", 99, &least) && digits_parse (high, "", 99, &most))
        *numbers = '\0';
    else
        least = most = 1;
    json_t *choices = json_array ();
    while (rest != NULL) {
        json_t *choice = read_choice (next_choice (&rest), currency, why);
        if (choice == NULL) {
            json_decref (choices);
            return NULL;
        }
        json_array_append_new (choices, choice);
    }
    return json_pack (
        "{s:s, s:i, s:i, s:o}", "name", text_trim (text), "least", (int) least, "most", (int) most, "choices", choices);
}

json_t *options_text_read (const char *text, const char *currency, char why[OPTIONS_TEXT_WHY_SIZE])
{
    if (strncmp (text, "[{", 2) == 0) {
        json_t *given = json_loads (text, JSON_REJECT_DUPLICATES, NULL);
        return given != NULL ? given : refuse (why, "the text", "begins as JSON, but is not valid");
    }
    char *copy = strdup (text), *rest = copy;
    json_t *options = json_array ();
    while (copy != NULL && rest != NULL) {
        char *part = text_trim (strsep (&rest, ";"));
        json_t *option = part[0] != '\0' ? read_option (part, currency, why) : NULL;
        if (option != NULL) {
            json_array_append_new (options, option);
        } else if (part[0] != '\0') {
            json_decref (options);
            options = NULL;
            break;
        }
    }
    free (copy);
    return options;
}

/* An option as read_option makes it: with its limits, and without what is absent or zero in its choices. */
static json_t *option_json (const struct offer_option *option)
{
    json_t *choices = json_array ();
    for (size_t i = 0; i < option->choices_count; i++) {
        struct offer_choice choice = option->choices[i];
        choice.has_price_minor = choice.price_minor > 0;
        choice.has_gone = choice.gone;
        choice.has_sold_out_day = false;
        json_array_append_new (choices, json_value_from (&offer_choice_type, &choice));
    }
    return json_pack ("{s:s%, s:i, s:i, s:o}", "name", (const char *) option->name.data, option->name.len, "least",
        (int) option->least, "most", option->has_most ? (int) option->most : 1, "choices", choices);
}

static void write_option (FILE *out, const struct offer_option *option, const char *currency, const char *sign)
{
    char amount[MONEY_TEXT_SIZE];
    unsigned most = option->has_most ? (unsigned) option->most : 1;
    fprintf (out, "%.*s", (int) option->name.len, (const char *) option->name.data);
    if (option->least != 1 || most != 1)
        fprintf (out, " %u-%u", (unsigned) option->least, most);
    for (size_t i = 0; i < option->choices_count; i++) {
        const struct offer_choice *choice = &option->choices[i];
        fprintf (out, "%s%.*s", i > 0 ? ", " : ": ", (int) choice->name.len, (const char *) choice->name.data);
        if (choice->price_minor > 0)
            fprintf (out, " %s%s", sign, money_write (choice->price_minor, currency, amount));
        if (choice->has_allergens) {
            fputs (" [", out);
            word_set_write (out, &allergen_enum, choice->allergens, " ");
            fputc (']', out);
        }
        fputs (choice->gone ? " gone" : "", out);
    }
}

void options_text_write (FILE *out, const struct offer_option *options, size_t count, const char *currency)
{
    char why[OPTIONS_TEXT_WHY_SIZE];
    struct text_pieces pieces;
    json_t *meant = json_array ();
    FILE *words = text_begin (&pieces);
    for (size_t i = 0; i < count; i++) {
        fputs (i > 0 ? "; " : "", words);
        write_option (words, &options[i], currency, "");
        json_array_append_new (meant, option_json (&options[i]));
    }
    char *text = text_end (&pieces);
    json_t *read = options_text_read (text, currency, why);
    if (json_equal (read, meant))
        fputs (text, out);
    else
        json_dumpf (meant, out, JSON_COMPACT);
    json_decref (read);
    json_decref (meant);
    free (text);
}

void options_text_show (FILE *out, const struct offer_option *options, size_t count, const char *currency)
{
    for (size_t i = 0; i < count; i++) {
        fputs (i > 0 ? "; " : "", out);
        write_option (out, &options[i], currency, "+");
    }
}
