#include "client/cli/requests/guest.h"

#include <stdio.h>
#include <stdlib.h>

#include "client/cli/names/show.h"
#include "client/cli/output/output.h"

struct maitre_id guest_new_id (const struct seed *seed)
{
    char name[sizeof seed->name + sizeof "/guest"];
    snprintf (name, sizeof name, "%s/guest", seed->name);
    return maitre_id_derive (id_time_ms (&seed->base), NULL, name);
}

int guest_add (json_t *request, const char *name, const struct seed *seed)
{
    if (json_object_get (request, "contact") == NULL)
        json_object_set_new (request, "contact", json_object ());
    json_t *contact = json_object_get (request, "contact");
    if (json_object_get (contact, "name") != NULL)
        return cli_complain (CLI_USAGE, "--for and --name both name the guest; give only one of them");
    if (json_object_set_new (contact, "name", json_string (name)) != 0)
        return cli_complain (CLI_USAGE, "--for must be a name in UTF-8");
    if (json_object_get (request, "customer") == NULL) {
        char digits[MAITRE_ID_TEXT_SIZE];
        struct maitre_id customer = guest_new_id (seed);
        maitre_id_format (&customer, digits);
        json_object_set_new (request, "customer", json_string (digits));
    }
    return CLI_OK;
}

bool guest_contact_is_refused (const struct maitre *client)
{
    const struct maitre_error *error = maitre_error (client);
    /* A node that still runs the previous release does not know the field at all. */
    bool unknown = strcmp (error->reason, "BAD_REQUEST") == 0 && strstr (error->message, "unknown key") != NULL;
    return !error->maybe_applied && (unknown || strcmp (error->reason, "UPGRADE_PENDING") == 0);
}

/* "Guest: NAME; NOTE", which the caller frees. note may be NULL. */
static char *guest_note (const char *name, const char *note)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    fprintf (out, GUEST_NOTE_MARK "%s", name);
    if (note != NULL && note[0] != '\0')
        fprintf (out, GUEST_NOTE_END "%s", note);
    return text_end (&pieces);
}

bool guest_move_to_note (json_t *request)
{
    const json_t *contact = json_object_get (request, "contact");
    const char *name = json_string_value (json_object_get (contact, "name"));
    if (name == NULL || json_object_size (contact) != 1)
        return false;
    char *note = guest_note (name, json_string_value (json_object_get (request, "note")));
    bool moved = json_object_set_new (request, "note", json_string (note)) == 0;
    free (note);
    return moved && json_object_del (request, "contact") == 0;
}
