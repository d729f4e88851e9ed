#include "client/cli/requests/guest.h"

#include <stdio.h>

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
