/* Chooses how an answer is printed for people.
 */
#include <stdlib.h>

#include "client/cli/accounting/accounting.h"
#include "client/cli/bookings/bookings.h"
#include "client/cli/catalog/catalog.h"
#include "client/cli/calendars/calendars.h"
#include "client/cli/cluster/cluster_show.h"
#include "client/cli/commands/show_reply.h"
#include "client/cli/names/show.h"
#include "client/cli/payments/payments.h"
#include "client/cli/schedules/schedules.h"
#include "client/cli/tasks/show_revocation.h"
#include "client/cli/tasks/show_tasks.h"
#include "client/cli/units/units.h"

/* What became of a write, in words. */
static bool show_outcome (const json_t *reply)
{
    const char *state = json_string_value (json_object_get (reply, "state"));
    const char *reason = json_string_value (json_object_get (reply, "reason"));
    json_int_t status = json_integer_value (json_object_get (reply, "status"));
    if (state == NULL)
        return false;
    if (strcmp (state, "applied") == 0 && status == MAITRE_OK)
        puts ("it was done");
    else if (strcmp (state, "applied") == 0)
        printf ("it was refused and changed nothing: %s%s%s\n", maitre_status_name ((enum maitre_status) status),
            reason != NULL ? " " : "", reason != NULL ? reason : "");
    else if (strcmp (state, "in_flight") == 0)
        puts ("it is under way: ask again in a moment");
    else if (strcmp (state, "fenced") == 0)
        puts ("it was never done, and cannot be any more: send it anew, without --request-id");
    else
        puts ("nobody remembers: it is older than what the cluster keeps; look at what it should have changed");
    return true;
}

static bool show_result (
    struct directory *directory, const struct method *method, const json_t *request, const json_t *reply)
{
    if (method->number == METHOD_NUMBER_CALL_OUTCOME)
        return show_outcome (reply);
    const char *owner = json_string_value (json_object_get (request, "owner"));
    if (method->number == METHOD_NUMBER_PAY_STATEMENT && owner != NULL) /* its times are in the provider's zone */
        directory->has_home_id = id_parse (bytes_text (owner), &directory->home_id) == STATUS_OK;
    if (show_units (directory, method, reply) || show_restaurant (directory, method, request, reply))
        return true;
    if (show_calendars (directory, method, reply) || show_tasks (directory, method, reply) ||
        show_revocation (directory, method, reply) || show_till (directory, method, reply))
        return true;
    if (show_invoices (directory, method, reply) || show_report (method, reply) ||
        show_schedules (directory, method, request, reply))
        return true;
    return cluster_show (method, reply) || show_payments (directory, method, reply) ||
           show_bookings (directory, method, reply) || show_catalog (directory, method, request, reply);
}

bool show_reply (struct directory *directory, const struct method *method, const json_t *request, const json_t *reply)
{
    if (!show_result (directory, method, request, reply))
        return false;
    if (method->reply != &put_reply_type) /* show_catalog prints that one, unless the offer repeats it */
        show_warning (reply);
    return true;
}
