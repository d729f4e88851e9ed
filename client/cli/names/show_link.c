#include "client/cli/names/show_link.h"

#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "schemas/generated/link.h"
#include "schemas/generated/members.h"

#define DIGITS_SHOWN 6

bool show_link_has_stopped (struct directory *directory, const struct id *link)
{
    struct check_link_request request = {.link = *link};
    void *reply = NULL;
    enum maitre_status status = cli_ask (directory->client, METHOD_NUMBER_CATALOG_CHECK_LINK, &request, NULL, &reply);
    free (reply);
    return status == MAITRE_NOT_FOUND;
}

const char *show_link_maker (
    struct directory *directory, const struct id *provider, const struct id *who, char out[DIRECTORY_NAME_SIZE])
{
    struct list_members_request request = {.provider = *provider};
    char digits[ID_TEXT_LEN + 1];
    void *reply = NULL;
    id_format (who, digits);
    snprintf (out, DIRECTORY_NAME_SIZE, "...%s", digits + ID_TEXT_LEN - DIGITS_SHOWN);
    if (cli_ask (directory->client, METHOD_NUMBER_CATALOG_LIST_MEMBERS, &request, NULL, &reply) != MAITRE_OK)
        return out;
    const struct list_members_reply *list = reply;
    for (size_t i = 0; i < list->members_count; i++) {
        const struct member *member = &list->members[i];
        if (id_equal (&member->member, who) && member->has_login)
            snprintf (out, DIRECTORY_NAME_SIZE, "%.*s", (int) member->login.len, (const char *) member->login.data);
    }
    free (reply);
    return out;
}
