/* Of several workers one works: the one with the lease, which a row of the system shard keeps (node/services/messaging/work/lease.c). Who cannot renew
 * it in time stops by his own clock, a little before the cluster's lets another one in. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "router/program/program_log.h"
#include "router/worker/worker.h"

#define UNNAMED_MS 60000
#define MACHINE_BYTES 65

static void answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct worker *worker = user;
    struct maitred_work_lead_reply *result = NULL;
    uint64_t now = now_ms (), third = worker->options.lease_ms / 3;
    (void) client;
    (void) call;
    worker->lead_asking = false;
    worker->lead_next_ms = now + third;
    if (reply->reason != NULL && strcmp (reply->reason, "UPGRADE_PENDING") == 0 &&
        now >= worker->lead_unnamed_until_ms) {
        if (now < worker->lead_mail_unknown_until_ms) /* the newer field is left out first */
            worker->lead_unnamed_until_ms = now + UNNAMED_MS;
        worker->lead_mail_unknown_until_ms = now + UNNAMED_MS;
        worker->lead_next_ms = now;
        return;
    }
    if (reply->status != MAITRE_OK || maitred_work_lead_result (reply, &result) != MAITRE_OK) {
        static uint64_t said_ms;
        if (reply->status != MAITRE_CANCELLED && now - said_ms > 10000) {
            said_ms = now;
            worker_say ("the cluster does not say who works: %s", reply->message);
        }
        worker->lead_next_ms = now + third / 2;
        return;
    }
    if (result->needs_mail && !worker->lead_lacks_mail)
        worker_say (
            "this worker waits, because the cluster sends mail and it has no --mail. Give it the mail settings; "
            "to send no more mail, stop the workers that have them and run maitre work retire");
    worker->lead_lacks_mail = result->needs_mail;
    worker->lead_answered_ms = result->needs_mail ? 0 : now; /* it is not ready to take over */
    if (result->needs_mail)
        worker->lead_until_ms = 0;
    else if (result->leads)
        worker->lead_until_ms = worker->lead_asked_ms + result->for_ms * 4 / 5;
    else if (result->for_ms < third) /* it ends soon */
        worker->lead_next_ms = now + result->for_ms + 1;
    free (result);
}

/* NULL if it has none. */
static const char *host_name (char name[MACHINE_BYTES])
{
    if (gethostname (name, MACHINE_BYTES) != 0 || name[0] == '\0')
        return NULL;
    for (char *c = name; *c != '\0'; c++)
        if (*c <= ' ' || *c > '~')
            *c = '?';
    return name;
}

bool lead_tick (struct worker *worker, uint64_t now)
{
    if (!worker->lead_asking && now >= worker->lead_next_ms) {
        struct maitred_work_lead_request request = {.worker = worker->id, .for_ms = worker->options.lease_ms};
        struct maitre_call_options options;
        char machine[MACHINE_BYTES];
        request.machine = now >= worker->lead_unnamed_until_ms ? host_name (machine) : NULL;
        request.has_sends_mail = now >= worker->lead_mail_unknown_until_ms;
        request.sends_mail = request.has_sends_mail && worker->options.mail != NULL;
        request.has_no_site = request.no_site = request.sends_mail && worker->options.site == NULL;
        maitre_call_options_init (&options);
        options.deadline_ms = worker->options.lease_ms / 2;
        worker->lead_asked_ms = now;
        worker->lead_next_ms = now + worker->options.lease_ms / 3;
        worker->lead_asking =
            maitred_work_lead_start (worker->client, &request, &options, answered, worker, NULL) == MAITRE_OK;
    }
    bool leads = now < worker->lead_until_ms;
    if (leads != worker->leads)
        program_log (PROGRAM_LOG_INFO, leads ? "this worker works" : "another worker may work: this one waits");
    worker->leads = leads;
    return leads;
}

void lead_give_up (struct worker *worker)
{
    struct maitred_work_lead_request request = {.worker = worker->id};
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.deadline_ms = 1000;
    bool may_hold = worker->leads || worker->lead_asking || now_ms () < worker->lead_until_ms;
    if (may_hold && maitred_work_lead (worker->client, &request, &options, NULL) != MAITRE_OK)
        worker_say ("another worker takes over within %u ms", worker->options.lease_ms);
}
