#include "client/cli/requests/choices.h"

#include <stdlib.h>

#include "client/formats/text.h"

#define BETWEEN " + " /* a dish and what is chosen of it */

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
