/* The calendar.* calls: iCalendar feeds of booking portals, and the feeds that staff subscribe to.
 *
 * Module: node/services/inventory/portal, pure; internal to the services. Ownership: what is loaded lives in the call's arena.
 * maitre-worker fetches and parses a feed, and the gateway writes one. Everything between is decided here.
 *
 * An imported stay is an ordinary reservation, which the handlers of reserve.Create, Move and Cancel change. Whatever
 * else a portal shows as taken is a claim (stock/claim.h). Before cluster version 6 it is a block: portal_blocks.c.
 *
 * Invariants
 *   1. Only a feed that was read completely, and has some event or is confirmed to have none, frees anything.
 *      One that lacks only its farthest repetitions counts as complete for the nights before them.
 *   2. A reservation follows its stay only when the portal changes that stay, so other changes by the desk are kept.
 *   3. An export has neither the stays of its own portal nor the dates that a portal has only blocked. Either would echo.
 *   4. A calendar's `conflicts` counts the stays of its import for which portal_is_conflict holds.
 *   5. Each night that a portal shows as taken belongs to a stay, a closure, a tentative event or an echo. Unless it has
 *      a booking from that portal, it is claimed, and closed in the exports for other
 *      portals. Only a dismissed conflict and `ignore_blocks` lift this.
 *   6. An echo is not exported to a portal that shows the night itself, nor anything withheld to one that has it in a
 *      closure. Otherwise two portals that echo would keep it closed for ever, with no conflict to show it.
 */
#ifndef MAITRED_NODE_SERVICES_PORTAL_PORTAL_H
#define MAITRED_NODE_SERVICES_PORTAL_PORTAL_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/rights.h"
#include "node/services/inventory/portal/night_set.h"
#include "node/services/inventory/stock/claim.h"
#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/calendar.h"

#define PORTAL_CALENDARS_MAX 500       /* of one provider */
#define PORTAL_OFFER_CALENDARS_MAX 200 /* of one offer, and the staff calendars of one provider */
#define PORTAL_UID_END "@maitred"
/* The `reason` of a stay that may have a booking here already: one of the first fetch, until it is settled. */
#define PORTAL_MAY_EXIST "EXISTS"

service_apply portal_add_apply, portal_update_apply, portal_remove_apply, portal_fetch_apply;
service_apply portal_get_read, portal_list_read;
service_apply portal_sync_apply, portal_dismiss_apply, portal_conflicts_read, portal_export_read;
service_recount portal_recount;

/* The coming stays that the provider's portals have sold, and for which no room is left. */
uint64_t portal_double_bookings (struct service_call *call, const struct id *provider);

/* A calendar with what was imported from it. */
struct portal {
    struct service_call *call;
    struct calendar calendar;
    struct calendar_import import;
    struct offer_head head;
    uint64_t today; /* in the provider's time zone */
};

/* ---- portal_store.c */

bool portal_load (struct service_call *call, const struct id *id, struct calendar *calendar);

/* Loads a calendar for whose provider the caller has the right. False after refusing (NO_CALENDAR). */
bool portal_find (struct service_call *call, const struct id *id, enum right right, struct calendar *calendar);
void portal_refuse_missing (struct service_call *call);

/* A calendar that has never been imported has an empty record. */
void portal_import_load (struct service_call *call, const struct id *calendar, struct calendar_import *import);

/* Loads the rest for a calendar that has an offer. False only if stored data is corrupt. */
bool portal_open (struct service_call *call, const struct calendar *calendar, struct portal *portal);

/* Counts the stays and conflicts, and stores both records. The caller has made the claims follow. */
void portal_store (struct portal *portal);
void portal_store_calendar (struct service_call *call, const struct calendar *calendar);

/* The provider's calendars in the order of their ids: those of one offer, or with NULL all. */
size_t portal_ids (struct service_call *call, const struct id *provider, const struct id *offer, struct id **ids);

/* The present name of the calendar's room. False if the room was removed. */
bool portal_unit_name (struct service_call *call, const struct calendar *calendar, struct bytes *name);

/* Runs another method's handler in this entry, and leaves the call unanswered. Returns NULL, or the reason code of its
 * refusal. */
const char *portal_run (struct service_call *call, uint32_t method, service_apply *apply, const void *request);

static inline bool portal_is_conflict (const struct calendar_stay *stay)
{
    return stay->has_conflict && !stay->dismissed;
}

/* ---- portal_calls.c */

/* Makes the worker fetch the calendar now. The caller stores it. */
void portal_request_fetch (struct service_call *call, struct calendar *calendar);

/* Answers with the calendar as the caller may see it. */
void portal_answer (struct service_call *call, struct calendar calendar);

/* ---- portal_match.c */

struct portal_match {
    struct bytes *notes;   /* for each stay: the description of its event */
    bool empty;            /* the feed has no event, and stays or blocks were kept because of that */
    bool has_unknown_zone; /* the times of an event were taken to be in the provider's zone */
    bool overflow;         /* some new stays found no room in the record */
    bool is_postponed;     /* this log entry was used up by restoring the stays of a removed calendar */
};

/* Gives the stored stays and blocks the dates of the feed, and marks what changes as pending. A
 * second run on the same feed changes nothing. */
struct portal_match portal_match (struct portal *portal, const struct calendar_sync_request *request);

/* ---- portal_adopt.c */

/* Whether a booking is the one that the portal has sold. */
enum portal_identity { PORTAL_OTHER, PORTAL_UNCERTAIN, PORTAL_SAME };

/* Makes the booking that of the stay. */
void portal_adopt (struct portal *portal, struct calendar_stay *stay, const struct id *id);

/* When an import ends: leaves the stays' present UIDs and dates on their bookings. */
void portal_adopt_prepare (struct portal *portal);

/* For a stay of the first fetch that is about to be booked. Where equal dates may be another guest's, the desk decides. */
enum portal_identity portal_adopt_by_dates (struct portal *portal, struct calendar_stay *stay, size_t *scanned);

/* ---- portal_follow.c */

bool portal_names_guest (const struct portal *portal, const struct reservation *booked);

/* Whether the stay has a reservation that is still confirmed. */
bool portal_is_booked (struct service_call *call, const struct calendar_stay *stay);

/* Whether money was taken for the stay, and its guest has yet to arrive. */
bool portal_is_prepaid (const struct portal *portal, const struct calendar_stay *stay);

/* Whether an event with another UID and other dates, which arrives on that day, must be taken for another guest. */
bool portal_is_other_guest (
    const struct portal *portal, const struct calendar_stay *stay, uint64_t arrival, bool has_other_note);

/* The desk has dismissed the stay, or its guest has left or did not come. Another event on its nights is another guest. */
bool portal_is_finished (const struct portal *portal, const struct calendar_stay *stay);

/* Whether the stay's booking takes this night. */
bool portal_has_night (const struct portal *portal, const struct calendar_stay *stay, uint64_t night);

/* The night for which a room's guest arrives now: today's, or in the small hours still yesterday's. */
uint64_t portal_tonight (const struct portal *portal);

/* At the start of a fetch: marks unsettled stays for another attempt, and notices cancellations by the desk. */
void portal_review (struct portal *portal);

/* The same for one settled stay: it is a conflict while its booking lacks some of its nights. */
void portal_review_settled (const struct portal *portal, struct calendar_stay *stay);

/* Books, moves and cancels some of the pending stays, and counts them in *reply. */
void portal_follow (struct portal *portal, const struct bytes *notes, struct calendar_sync_reply *reply);

/* Whether the times of a booked stay overlap another booking. */
bool portal_overlaps (const struct portal *portal, const struct calendar_stay *stay);

/* ---- portal_claims.c */

/* portal_open for a change. From cluster version 6 on, it first converts the calendar's blocks into claims. */
bool portal_open_to_change (struct service_call *call, const struct calendar *calendar, struct portal *portal);

/* Makes the calendar's claims, or its blocks, follow the import, which the caller stores. False if the limits left some
 * nights on sale. */
bool portal_claims_follow (struct portal *portal);

/* For the recount: whether the claims of the calendar's guests are those of its import. */
bool portal_claims_are_current (const struct portal *portal);

/* ---- portal_times.c */

/* Stores these claims of the calendar, together with the times of its bookings. */
void portal_times_store (struct portal *portal, struct claims others);

/* Moves the times that this calendar has for the booking to the booking's present offer and calendar. */
void portal_times_follow (struct service_call *call, const struct id *calendar, const struct reservation *booked);

/* ---- portal_freed.c */

/* At the end of an entry: claims what a portal's booking has given up, and has calendars fetched whose stays may fit now. */
service_apply portal_claim_freed;
/* Claims the nights that a waiting guest's booking has lost. The calendar's stays follow at its next fetch. */
void portal_claim_lacking (struct service_call *call, const struct id *booking);

/* units.Unblock, which also lifts a portal's block of the unit until the next fetch. */
service_apply portal_unblock_apply;

/* ---- portal_convert.c: the timer that converts each calendar once, after the upgrade to cluster version 6 */

bool portal_convert_is_due (struct state *state);
service_apply portal_convert_step;

/* ---- portal_titles.c */

/* Takes over the owner's choices. False after refusing. */
bool portal_titles_choose (
    struct service_call *call, struct calendar *calendar, const struct calendar_title *choices, size_t count);

/* What the event is taken for. `nights` is its length. */
enum calendar_meaning portal_meaning (
    const struct calendar *calendar, const struct portal_event *event, uint64_t nights);

/* The owner has said that such events take nothing, so they do not even keep the booking that was made for them. */
bool portal_is_ignored (const struct calendar *calendar, const struct portal_event *event);

/* Replaces the titles that the calendar shows by those of these events, each of which has one meaning. */
void portal_titles_show (struct service_call *call, struct calendar *calendar, const struct portal_event *events,
    const enum calendar_meaning *meanings, size_t count);

/* ---- portal_blocks.c: only for calendars that are not converted */

#define PORTAL_STAY_NIGHTS_MAX 90 /* of a stay that is only shown as taken */
#define PORTAL_BLOCKS_MAX CALENDAR_IMPORT_BLOCKED_COUNT_MAX

/* The nights that a calendar has blocked, one room for each period. `import` is used only if it has no unit, and then
 * the periods may overlap. */
size_t portal_blocks_held (struct service_call *call, const struct calendar *calendar,
    const struct calendar_import *import, struct calendar_nights held[PORTAL_BLOCKS_MAX]);

/* Blocks the wanted, awaited and withheld nights that are free, except those of `spared` (may be NULL), and releases
 * all others, or all for a converted calendar. The caller stores the import. False if the limits left some nights on sale. */
bool portal_blocks_follow (struct portal *portal, const struct calendar_nights *spared);

/* Releases the calendar's own blocks on these nights. Returns whether it had any; portal_blocks_follow blocks them again. */
bool portal_blocks_spare (struct portal *portal, const struct calendar_nights *nights);

/* The calendars whose blocks have yielded to a stay. */
struct portal_yield {
    size_t count;
    struct id calendars[8];
};

/* Releases the portals' blocks that may be in the way of these nights, and afterwards blocks again what is still free. */
struct portal_yield portal_blocks_yield (struct portal *portal, const struct calendar_nights *nights);
void portal_blocks_restore (struct portal *portal, const struct portal_yield *yield);

/* Blocks the freed nights that the portal shows as taken. Returns whether it has blocked more than before. */
bool portal_blocks_extend (struct portal *portal);

/* ---- portal_awaited.c */

/* Whether the stay's guest needs nights that they have no booking for. */
bool portal_is_waiting (const struct portal *portal, const struct calendar_stay *stay);

/* The nights of a stay that its booking lacks, from today on. Returns the number of periods. */
size_t portal_unbooked (
    const struct portal *portal, const struct calendar_stay *stay, struct calendar_nights lacking[2]);

/* Those of all stays that wait for them, in no order. `awaited` has room for two periods of each stay. */
size_t portal_awaited (const struct portal *portal, struct calendar_nights *awaited);

/* The taken nights that belong to no stay, without the echoes in `unless_echo`. */
struct night_set portal_withheld (const struct portal *portal, struct night_set unless_echo);

/* False if no night is awaited or withheld. */
bool portal_may_await (const struct portal *portal);

/* ---- portal_nights.c, portal_staff.c: the events of an export. Both return false after refusing */

bool portal_nights_export (
    struct service_call *call, const struct calendar *calendar, struct calendar_export_reply *reply);
bool portal_staff_export (
    struct service_call *call, const struct calendar *calendar, struct calendar_export_reply *reply);

/* The nights of a portal's export, as far as its limits allow. It never refuses. */
struct night_set portal_nights_closed (struct service_call *call, const struct calendar *calendar);

/* "ID-NUMBER@maitred", in the arena: portal_export.c. */
struct bytes portal_uid (struct service_call *call, const struct id *id, uint64_t number);

#endif
