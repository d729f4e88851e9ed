#include "client/cli/tasks/show_revocation.h"

#include <stdlib.h>

#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/tasks/show_tasks.h"
#include "schemas/generated/auth.h"

static size_t count_ended (const json_t *reply)
{
    const json_t *links = json_object_get (reply, "links");
    size_t count = 0;
    for (size_t i = 0; i < json_array_size (links); i++)
        count += !json_is_true (json_object_get (json_array_get (links, i), "handed_over"));
    return count;
}

int revocation_verdict (const json_t *request, const json_t *reply)
{
    if (json_object_get (request, "hand_over_to") == NULL)
        return CLI_OK;
    if (json_object_get (reply, "successor") == NULL) /* a node of an earlier release skips what it does not know */
        return cli_complain (CLI_FAILED, "nothing was handed over; repeat this once the cluster's upgrade is finished");
    return count_ended (reply) > 0 || !json_is_true (json_object_get (reply, "links_complete")) ? CLI_FAILED : CLI_OK;
}

static void print_link (struct directory *directory, const struct key_link *link)
{
    char digits[ID_TEXT_LEN + 1];
    printf ("\n%s %s\n", link->kind == LINK_KIND_WEBHOOK ? "webhook" : "calendar link",
        link->handed_over ? "handed over" : "ended");
    show_tasks_field (link->kind == LINK_KIND_WEBHOOK ? "url" : "name", link->name);
    show_tasks_field ("provider", bytes_text (directory_name (directory, &link->provider, digits)));
    show_tasks_field ("not handed over", link->error);
    id_format (&link->link, digits);
    show_tasks_field ("id", bytes_text (digits));
}

bool show_revocation (struct directory *directory, const struct method *method, const json_t *reply)
{
    const json_t *links = json_object_get (reply, "links"), *complete = json_object_get (reply, "links_complete");
    const char *key = json_string_value (json_object_get (reply, "key"));
    if (method->number != METHOD_NUMBER_AUTH_REVOKE_API_KEY || key == NULL)
        return false;
    printf ("API key %s is revoked.\n", key);
    for (size_t i = 0; i < json_array_size (links); i++) {
        struct key_link *link = show_struct (&key_link_type, json_array_get (links, i));
        if (link != NULL)
            print_link (directory, link);
        free (link);
    }
    if (json_array_size (links) > 0)
        printf ("\n%zu handed over, %zu ended.\n", json_array_size (links) - count_ended (reply), count_ended (reply));
    if (complete == NULL)
        puts ("The cluster cannot name the key's webhooks and calendar links until its upgrade\n"
              "is finished. maitre hook list and maitre calendar list mark those that stopped.");
    else if (json_is_false (complete))
        puts ("\nThe list of its webhooks and calendar links is incomplete: a shard did not\n"
              "answer in time, or there are over 1,000. Repeat a hand-over to continue it.\n"
              "maitre hook list and maitre calendar list show all with --all --maker KEY.");
    else if (json_array_size (links) == 0)
        puts ("It has no webhooks or calendar links left.");
    if (count_ended (reply) > 0 && json_object_get (reply, "successor") != NULL)
        puts ("Each link that has ended says above why it was not handed over.");
    else if (count_ended (reply) > 0)
        printf ("\nRemove the links that have ended, or hand them to another API key:\n"
                "  maitre auth api-key revoke %s --hand-over-to KEY\n",
            key);
    return true;
}
