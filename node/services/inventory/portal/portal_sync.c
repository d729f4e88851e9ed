/* calendar.Sync: maitre-worker reports what it has fetched. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/booking/reserve/hold.h"
#include "node/services/messaging/events/events.h"
#include "node/services/messaging/work/work.h"

/* The data of the mail tasks: MAIL_CONFLICTS and MAIL_FEED_FAILING of router/worker/mail/mail.h. */
#define CONFLICTS_MAIL BYTES_LITERAL ("K")
#define OVERLAPS_MAIL BYTES_LITERAL ("KO") /* the same, with the events that overlap a booking */
#define FAILING_MAIL BYTES_LITERAL ("F\0\0\0\0")
#define FAILING_MS 3600000 /* portals have short outages, which are worth no mail */

static void set_error (struct calendar *calendar, const char *text)
{
    calendar->has_error = true;
    calendar->error = bytes_text (text);
}

/* False if the worker has too many tasks. The next fetch then tries again. */
static bool add_mail (struct portal *portal, struct bytes data)
{
    struct service_call *call = portal->call;
    const struct services_reply unanswered = *call->reply;
    struct task task = {.kind = TASK_KIND_MAIL, .about = portal->calendar.calendar, .has_data = true, .data = data};
    bool added = work_add (call, &portal->calendar.provider, &task);
    *call->reply = unanswered;
    call->answered = false;
    return added;
}

/* One mail tells of all conflicts that are new, and one of an error that lasts. */
static void notify (struct portal *portal)
{
    struct calendar *calendar = &portal->calendar;
    struct calendar_import *import = &portal->import;
    bool fresh = false, overlaps = false;
    for (const struct calendar_stay *stay = import->stays; stay != NULL && stay < import->stays + import->stays_count;
         stay++) {
        fresh = fresh || ((portal_is_conflict (stay) || stay->overlaps) && !stay->mailed);
        overlaps = overlaps || stay->overlaps;
    }
    if (fresh && add_mail (portal, overlaps ? OVERLAPS_MAIL : CONFLICTS_MAIL))
        for (size_t i = 0; i < import->stays_count; i++)
            import->stays[i].mailed = true;
    if (calendar->has_failing_ms && !calendar->has_failure_mailed &&
        portal->call->time_ms >= calendar->failing_ms + FAILING_MS)
        calendar->has_failure_mailed = calendar->failure_mailed = add_mail (portal, FAILING_MAIL);
}

static void find_overlaps (struct portal *portal)
{
    struct calendar_import *import = &portal->import;
    for (struct calendar_stay *stay = import->stays; stay != NULL && stay < import->stays + import->stays_count;
         stay++) {
        const bool overlaps = portal_overlaps (portal, stay);
        if (overlaps && !stay->overlaps) {
            stay->mailed = false;
            stay->has_since_ms = true;
            stay->since_ms = portal->call->time_ms;
        }
        stay->has_overlaps = stay->overlaps = overlaps;
    }
}

/* The new stays are claimed before any is followed, so that no waiting customer gets what a cancellation frees for them. */
static void import_feed (
    struct portal *portal, const struct calendar_sync_request *request, struct calendar_sync_reply *reply)
{
    struct calendar *calendar = &portal->calendar;
    struct portal_match match = portal_match (portal, request);
    reply->more = match.is_postponed;
    if (reply->more)
        return;
    if (!request->resume)
        portal_review (portal);
    if (portal->import.converted)
        (void) portal_claims_follow (portal);
    portal_follow (portal, match.notes, reply);
    calendar->has_empty = calendar->empty = match.empty;
    if (match.has_unknown_zone && !calendar->has_error)
        set_error (calendar, "an event names a time zone that is not known, so its times were taken to be in yours");
    if (match.empty)
        set_error (calendar, "the calendar is suddenly empty, so nothing was freed");
    if (match.overflow)
        set_error (calendar, "the calendar has too many stays, and some were left out");
    if (!portal_claims_follow (portal) && !reply->more && (!calendar->has_error || request->has_complete_until))
        set_error (
            calendar, "the calendar blocks more than 3,660 nights or 200 periods, and the later ones stay on sale");
    if (!reply->more && portal->import.converted)
        find_overlaps (portal);
}

void portal_sync_apply (struct service_call *call)
{
    const struct calendar_sync_request *request = call->request;
    struct calendar_sync_reply reply = {0};
    struct calendar before;
    struct portal portal;
    if (!work_is_worker (call) || !portal_find (call, &request->calendar, RIGHT_MANAGE, &before))
        return;
    if (request->revision != before.revision || !before.has_url) {
        service_refuse_field (call, STATUS_ABORTED, "STALE_VERSION",
            "the calendar has changed since it was read; read it, and fetch its feed again", "revision");
        return;
    }
    if (!portal_open_to_change (call, &before, &portal) || !hold_open_offer (call, &before.offer, &portal.head))
        return;
    struct calendar *calendar = &portal.calendar;
    calendar->has_error = request->has_error;
    calendar->error = request->error;
    calendar->has_empty = false;
    if (portal.head.bucket_kind != BUCKET_KIND_NIGHT)
        set_error (calendar, "the offer is no longer sold by the night");
    else if (request->events_count > 0 || !request->has_error)
        import_feed (&portal, request, &reply);
    if (!reply.more) { /* until then it stays due, in case the worker stops */
        calendar->has_requested = calendar->has_accept_empty = false;
        calendar->has_fetched_ms = true;
        calendar->fetched_ms = call->time_ms;
        calendar->has_synced_ms = calendar->has_synced_ms || !calendar->has_error;
        calendar->synced_ms = calendar->has_error ? calendar->synced_ms : call->time_ms;
        calendar->failing_ms = calendar->has_failing_ms ? calendar->failing_ms : call->time_ms;
        calendar->has_failing_ms = calendar->has_error;
        calendar->has_failure_mailed = calendar->has_failure_mailed && calendar->has_error;
    }
    if (!reply.more && request->notify)
        notify (&portal);
    portal_store (&portal);
    if (calendar->conflicts != before.conflicts)
        events_note (call, &(struct feed_event){.kind = FEED_KIND_WORK, .entity = before.calendar}, &before.provider);
    reply.conflicts = calendar->conflicts;
    if (!call->damaged)
        service_reply_ok (call, &calendar_sync_reply_type, &reply);
}
