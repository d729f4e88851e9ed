#include "client/cli/names/guest_note.h"

#include <stdlib.h>

#include "client/cli/formats/text.h"

#define MARK "Guest: "
#define END "; "
#define GUEST_TIME_MS UINT64_C (1577836800000) /* the same id for the same name, whenever */

struct id guest_id (const struct id *provider, const char *name)
{
    char text[ID_TEXT_LEN + 8 + GUEST_NAME_SIZE * 4], digits[ID_TEXT_LEN + 1];
    char *folded = text_fold (name);
    id_format (provider, digits);
    snprintf (text, sizeof text, "guest/%s/%s", digits, folded);
    free (folded);
    struct maitre_id id = maitre_id_derive (GUEST_TIME_MS, NULL, text);
    return cli_id_in (&id);
}

char *guest_note (const char *name, const char *note)
{
    struct text_pieces pieces;
    fprintf (text_begin (&pieces), MARK "%s%s%s", name, note != NULL ? END : "", note != NULL ? note : "");
    return text_end (&pieces);
}

const char *guest_of_note (const char *note, char name[GUEST_NAME_SIZE])
{
    name[0] = '\0';
    if (strncmp (note, MARK, sizeof MARK - 1) != 0)
        return note;
    note += sizeof MARK - 1;
    const char *end = strstr (note, END);
    size_t len = end != NULL ? (size_t) (end - note) : strlen (note);
    snprintf (name, GUEST_NAME_SIZE, "%.*s", (int) len, note);
    return end != NULL ? end + sizeof END - 1 : note + len;
}
