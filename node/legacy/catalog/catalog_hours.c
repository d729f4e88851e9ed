/* catalog.SetHours: closes a provider on some dates, gives them other hours, or returns them to the weekly hours. */
#include "node/legacy/catalog/catalog.h"

#include "node/legacy/base/rights.h"
#include "node/legacy/formats/merge.h"
#include "node/legacy/formats/zone.h"

/* Each stored exception may be split in two. */
#define EXCEPTIONS_MAX (2 * OPENING_EXCEPTIONS_COUNT_MAX + SET_HOURS_REQUEST_TIMES_COUNT_MAX)

/* Inserts a copy for these days, in order of the first day. An empty range adds nothing. */
static void insert (struct opening *opening, struct opening_exception exception, uint64_t first_day, uint64_t end_day)
{
    if (first_day >= end_day)
        return;
    exception.first_day = first_day;
    exception.has_last_day = end_day - first_day > 1;
    exception.last_day = exception.has_last_day ? end_day - 1 : 0;
    size_t at = opening->exceptions_count++;
    for (; at > 0 && opening->exceptions[at - 1].first_day > first_day; at--)
        opening->exceptions[at] = opening->exceptions[at - 1];
    opening->exceptions[at] = exception;
}

/* Exceptions that ended before yesterday are dropped. Yesterday's hours may go on after midnight. */
static void change_exceptions (struct service_call *call, const struct provider *present, struct opening *opening)
{
    const struct set_hours_request *request = call->request;
    uint64_t first_day = request->first_day, end_day = (request->has_last_day ? request->last_day : first_day) + 1;
    uint64_t today = zone_day (present->has_zone ? &present->zone : NULL, (int64_t) (call->time_ms / 1000));
    opening->exceptions = service_alloc (call, EXCEPTIONS_MAX * sizeof *opening->exceptions);
    opening->exceptions_count = 0;
    for (size_t i = 0; i < present->opening.exceptions_count; i++) {
        const struct opening_exception *old = &present->opening.exceptions[i];
        uint64_t old_end = (old->has_last_day ? old->last_day : old->first_day) + 1;
        if (old_end < today)
            continue;
        insert (opening, *old, old->first_day, old_end < first_day ? old_end : first_day);
        insert (opening, *old, old->first_day > end_day ? old->first_day : end_day, old_end);
    }
    if (request->closed)
        insert (opening, (struct opening_exception){0}, first_day, end_day);
    for (size_t i = 0; i < request->times_count; i++)
        insert (opening,
            (struct opening_exception){.has_from_minute = true,
                .from_minute = request->times[i].from_minute,
                .has_to_minute = true,
                .to_minute = request->times[i].to_minute},
            first_day, end_day);
    opening->has_exceptions = opening->exceptions_count > 0;
}

/* False after refusing. */
static bool check_request (struct service_call *call, const struct set_hours_request *request)
{
    if (!rights_may (call, &request->provider, RIGHT_MANAGE))
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and operators may change its hours; ask one of them", NULL);
    else if (request->closed + request->usual + request->has_times != 1)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "the days are closed, have other times or have the usual hours; give exactly one of closed, times and "
            "usual",
            "times");
    else if (request->has_last_day && request->last_day < request->first_day)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "the last day must not be before the first; correct it", "last_day");
    return !call->answered;
}

void catalog_set_hours_apply (struct service_call *call)
{
    const struct set_hours_request *request = call->request;
    struct put_provider_request whole = {0};
    struct provider present;
    if (!catalog_provider_load (call, &request->provider, &present)) {
        if (!call->damaged)
            service_refuse_field (
                call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return;
    }
    if (!check_request (call, request))
        return;
    merge_fields (&put_provider_request_type, &whole, &provider_type, &present);
    change_exceptions (call, &present, &whole.opening);
    whole.has_opening = whole.has_opening || whole.opening.has_exceptions;
    if (whole.opening.exceptions_count <= OPENING_EXCEPTIONS_COUNT_MAX) {
        catalog_provider_replace (call, &whole);
        return;
    }
    struct refusal refusal = {.has_limit = true, .limit = OPENING_EXCEPTIONS_COUNT_MAX};
    service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
        "the provider has too many exceptions to its opening hours; return some days to the usual hours first",
        &refusal);
}
