#include "node/services/base/trial/trial.h"

#include "node/services/base/outcomes/outcomes.h"
#include "schemas/runtime/assert.h"

bool services_read_writes (const struct method *method)
{
    return method->number == METHOD_NUMBER_RESERVE_QUOTE || method->number == METHOD_NUMBER_RESERVE_QUOTE_MOVE ||
           method->number == METHOD_NUMBER_RESERVE_QUOTE_CANCEL || method->number == METHOD_NUMBER_TXN_QUOTE ||
           method->number == METHOD_NUMBER_ORDER_QUOTE || method->number == METHOD_NUMBER_TXN_BILLS ||
           method->number == METHOD_NUMBER_CATALOG_LIST_CHANGES;
}

struct service_call *trial_begin (struct service_call *read, uint32_t method, const void *request)
{
    maitre_assert (services_read_writes (read->method));
    struct service_call *trial = service_alloc (read, sizeof *trial);
    *trial = *read;
    trial->method = method_by_number (method);
    trial->request = request;
    trial->reply = service_zero (read, sizeof *trial->reply);
    trial_allow_writes (trial);
    return trial;
}

void trial_allow_writes (struct service_call *trial)
{
    trial->meta = service_zero (trial, sizeof *trial->meta);
    trial->index = 1; /* any index but 0 allows writes */
    trial->is_trial = true;
    if (!outcomes_meta_load (trial->state, trial->meta))
        service_damage (trial);
    if (trial->meta->log_time_ms > trial->time_ms)
        trial->time_ms = trial->meta->log_time_ms;
    trial->meta->log_time_ms = trial->time_ms;
}

bool trial_passed (struct service_call *read, const struct service_call *trial)
{
    if (trial->damaged) {
        service_damage (read);
        return false;
    }
    maitre_assert (trial->answered);
    const struct services_reply *reply = trial->reply;
    if (reply->status == STATUS_OK)
        return true;
    *read->reply = (struct services_reply){.status = reply->status,
        .reason = reply->reason,
        .message = reply->message,
        .retry_after_ms = reply->retry_after_ms,
        .body = reply->body};
    read->answered = true;
    return false;
}
