/* The calls whose mail has to be queued in another shard, because the system shard has no tasks. */
#include <string.h>

#include "node/calls/flows_internal.h"

/* Only the worker learns whether the address has an account. */
void flow_start_registration (struct flow *flow)
{
    struct queue_mail_request request = {.has_registration = true, .registration = flow->request.start};
    memcpy (request.about.b, alias_digest_email (request.registration.email, flow->alias.digest).data, ID_SIZE);
    flow_ask (flow, METHOD_NUMBER_AUTH_QUEUE_MAIL, &request, NULL, flow_finish);
}

static void decided (struct flow *flow)
{
    struct decide_application_reply reply;
    if (!flow_read (flow, &decide_application_reply_type, &reply))
        return;
    struct queue_mail_request request = {
        .about = reply.application.user, .has_application = true, .application = reply.application};
    if (reply.has_application)
        flow_try (flow, METHOD_NUMBER_AUTH_QUEUE_MAIL, &request, flow_finish);
    else
        flow_finish (flow);
}

void flow_decide_application (struct flow *flow)
{
    flow_pass (flow, decided);
}
