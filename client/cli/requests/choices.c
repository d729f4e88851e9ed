#include "client/cli/requests/choices.h"

#include <ctype.h>
#include <stdlib.h>

#include "schemas/formats/money.h"
#include "client/cli/formats/text.h"

#define BETWEEN " + " /* a dish and what is chosen of it */

static json_t *refuse (char why[CHOICES_WHY_SIZE], const char *part, const char *what)
{
    snprintf (why, CHOICES_WHY_SIZE, "%.100s %s", part, what);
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

/* "Large 3.00", "Ham 1.50 gone" */
static json_t *read_choice (char *text, const char *currency, char why[CHOICES_WHY_SIZE])
{
    json_t *choice = json_object ();
    char code[4], copy[DIRECTORY_NAME_SIZE];
    uint64_t minor;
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
static json_t *read_option (char *text, const char *currency, char why[CHOICES_WHY_SIZE])
{
    char *rest = strchr (text, ':');
    unsigned least = 1, most = 1;
    int end = 0;
    if (rest == NULL)
        return refuse (why, text, "has no colon before its choices; write Size: Small, Large 3.00");
    *rest++ = '\0';
    char *numbers = strrchr (text_trim (text), ' ');
    if (numbers != NULL && sscanf (numbers, " %2u-%2u%n", &least, &most, &end) == 2 && numbers[end] == '\0')
        *numbers = '\0';
    else
        least = most = 1;
    json_t *choices = json_array ();
    while (rest != NULL) {
        json_t *choice = read_choice (strsep (&rest, ","), currency, why);
        if (choice == NULL) {
            json_decref (choices);
            return NULL;
        }
        json_array_append_new (choices, choice);
    }
    return json_pack (
        "{s:s, s:i, s:i, s:o}", "name", text_trim (text), "least", (int) least, "most", (int) most, "choices", choices);
}

json_t *choices_read (const char *text, const char *currency, char why[CHOICES_WHY_SIZE])
{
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

/* Whether an offer is called like that, plus signs and all. */
static int is_offer (struct directory *directory, const char *name, bool *is)
{
    int code = directory_go_home (directory, false);
    if (code == CLI_OK)
        code = directory_load (directory, DIRECTORY_OFFER, directory->home);
    *is = false;
    for (size_t i = 0; i < directory->count && code == CLI_OK; i++)
        *is = *is || (directory->known[i]->is_offer && text_same (directory->known[i]->name, name));
    return code;
}

int choices_split (struct directory *directory, json_t *line)
{
    const char *name = json_string_value (json_object_get (line, "offer"));
    bool whole;
    if (name == NULL || strstr (name, BETWEEN) == NULL || json_object_get (line, "options") != NULL)
        return CLI_OK;
    int code = is_offer (directory, name, &whole);
    if (code != CLI_OK || whole)
        return code;
    char *copy = strdup (name), *next = copy != NULL ? strstr (copy, BETWEEN) : NULL;
    json_t *options = json_array ();
    while (next != NULL) {
        char *choice = next + strlen (BETWEEN);
        *next = '\0';
        next = strstr (choice, BETWEEN);
        if (next != NULL)
            *next = '\0';
        json_array_append_new (options, json_string (text_trim (choice)));
    }
    json_object_set_new (line, "options", options);
    json_object_set_new (line, "offer", json_string (text_trim (copy)));
    free (copy);
    return CLI_OK;
}
